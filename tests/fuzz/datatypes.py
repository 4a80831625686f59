"""The types of generated specs, with their literals.  All have very few values."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import product

from fuzz.tree import either

MAX_LENGTH = 2  # of sequences and bags


@dataclass(frozen=True)
class Type:
    """kind: bool, number (0..2), rank (a range without arithmetic, which can be shifted), sort,
    enum, record, union, tuple, option, set, seq, bag or map."""

    kind: str
    name: str = ""
    parts: tuple[Type, ...] = ()
    text: str = field(default="", compare=False)
    literals: tuple[str, ...] = field(default=(), compare=False)  # all values, or none
    fields: tuple[str, ...] = field(default=(), compare=False)
    wide: bool = field(default=False, compare=False)  # a number that may exceed 2 within a step

    @property
    def item(self) -> Type:
        return self.parts[-1]

    @property
    def empty(self) -> str | None:
        """The literal that has no type of its own."""
        return {"option": "none", "set": "{}", "seq": "[]", "bag": "{}"}.get(self.kind)


BOOL = Type("bool", text="bool", literals=("false", "true"))
NUMBER = Type("number", text="0..2", literals=("0", "1", "2"))
WIDE_NUMBER = Type(
    "number", text=either("capacity left out", "0..9", "int"), literals=NUMBER.literals, wide=True
)


def named(kind: str, name: str, literals: tuple[str, ...] = ()) -> Type:
    return Type(kind, name, text=name, literals=literals)


def rank(name: str, size: int, first: int, shifted_first: int) -> Type:
    literals = (
        either("ranges shifted", f"{first + i}", f"{shifted_first + i}") for i in range(size)
    )
    return named("rank", name, tuple(literals))


def reorderable(items: list[str], switch: str = "fields reordered") -> str:
    """A list with commas, which the switch reverses."""
    return either(switch, ", ".join(items), ", ".join(reversed(items)))


def record(name: str, fields: dict[str, Type]) -> Type:
    literals = []
    for values in product(*(t.literals for t in fields.values())):
        literals.append(f"{name}({', '.join(f'{f} = {v}' for f, v in zip(fields, values))})")
    return Type("record", name, tuple(fields.values()), name, tuple(literals), tuple(fields))


def field_list(t: Type) -> str:
    return reorderable([f"{name}: {part.text}" for name, part in zip(t.fields, t.parts)])


def union(name: str, first: Type, second: Type) -> Type:
    return Type("union", name, (first, second), name, first.literals + second.literals)


def pair(first: Type, second: Type) -> Type:
    literals = tuple(f"({a}, {b})" for a, b in product(first.literals, second.literals))
    return Type("tuple", "", (first, second), f"({first.text}, {second.text})", literals)


def option(item: Type) -> Type:
    return Type("option", "", (item,), f"({item.text})?")


def set_of(item: Type, with_capacity: bool = False) -> Type:
    capacity = either("capacity left out", ", 3", "") if with_capacity else ""
    return Type("set", "", (item,), f"set[{item.text}{capacity}]")


def list_of(kind: str, item: Type) -> Type:
    """A sequence or a bag."""
    capacity = either("capacity left out", f", {MAX_LENGTH}", "")
    return Type(kind, "", (item,), f"{kind}[{item.text}{capacity}]")


def map_of(key: Type, item: Type) -> Type:
    return Type("map", "", (key, item), f"map {key.text} -> {item.text}")
