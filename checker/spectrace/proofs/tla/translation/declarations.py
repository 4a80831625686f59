r"""Decides how TLA+ values are stored in the prover's typed language, and converts them back.

`prove` translates a TLA+ module into the language of `.spec` files. An inferred TLA+ type is a set
of disjoint *cases* (types.py), where a *literal* is a case with one value, such as a string or
`Nil`. The typed language has no such free unions, so each type gets a layout:

    cases                            example                stored as
    only literals                    {"idle", "busy"}       an enum
    one literal, and others          Node \cup {Nil}        an option, whose `none` is the literal
    several others                   two kinds of message   a union of records
    a function with unbounded keys   [Int -> Node]          the set of its (key, value) pairs

In a union, a case that is no record is wrapped in one. A field that is always the same literal (a
*tag*), such as the type of a message, is not stored.

Every generated name is a stem and a number, such as `Node_2`, so none can clash. `meanings` maps
each back to what it stands for, so that counterexamples, lemmas and messages can be shown in TLA+.

An *arbitrary set* (`t.Sort`) is a constant such as `Node`, whose size the proof leaves open. A
`Type` is a frozenset of cases, `case.type` is the type with that case alone, and `t.only_case`
gives None for a type with several. Parameters named `text` are source text in the typed language.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

from spectrace.core.interface.tla import Value, boolean, make_function
from spectrace.proofs.tla.translation import code
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.bounds import Bounds, Linear
from spectrace.proofs.tla.translation.forms import symbol
from spectrace.proofs.tla.translation.types import Case, Type


class Member(NamedTuple):
    """A member of an enum."""

    enum: Type
    case: t.Literal


class Field(NamedTuple):
    """A field of a record. That of a wrapper has no key."""

    key: int | str | None
    type: Type


class Variant(NamedTuple):
    """A record, or the wrapper of a part of a union."""

    type: Type

    @property
    def fields(self) -> list[Field]:
        """The stored fields: those of a record without its tags, or the one field of a wrapper."""
        case = t.only_case(self.type)
        if not isinstance(case, t.Product) or case.is_tuple:
            return [Field(None, self.type)]
        fields = [Field(key, type) for key, type in case.fields.items()]
        return [field for field in fields if not isinstance(t.only_case(field.type), t.Literal)]


class Layout(NamedTuple):
    """How a type is stored: the literal that `none` stands for, if any, and the other parts."""

    none: t.Literal | None
    parts: list[Type]
    """Each is an enum or has one case. Several form a union."""


@cache
def layout_of(type: Type) -> Layout:
    literals = [case for case in type if isinstance(case, t.Literal)]
    others = [case.type for case in t.list_cases(type.difference(literals))]
    if len(literals) == 1 and others:
        return Layout(literals[0], others)
    return Layout(None, [frozenset(literals), *others] if literals else others)


class Declarations:
    """Declares names when they are first needed. `lines` collects the text of the declarations."""

    def __init__(self, bounds: Bounds) -> None:
        self.bounds = bounds
        self.lines: list[str] = []
        # For each generated name, what it stands for: a Type, Member, Field or Variant, the term of
        # a constant, or whatever else a caller has passed to `name`.
        self.meanings: dict[str, Any] = {}
        self._names: dict[Hashable, str] = {}

    def name(
        self, meaning: Hashable, stem: object, line: Callable[[str], str] | None = None
    ) -> str:
        """Returns the one name for `meaning`, which is made from `stem` on first use.

        `line` then makes its declaration from the name.
        """
        if meaning not in self._names:
            letters = re.sub(r"^[^A-Za-z]+|[^A-Za-z0-9]", "", str(stem)) or "x"
            name = f"{letters}_{len(self.meanings)}"
            # The name takes its number first, since `line` may declare further names. Their lines
            # then come before this one.
            self.meanings[name] = meaning
            if line:
                self.lines.append(line(name))
            self._names[meaning] = name
        return self._names[meaning]

    def constant(self, name: str) -> str:
        return self.name(symbol(name), name)

    def bound(self, bound: Linear) -> str:
        """Writes the lower or upper end of an integer range, a linear expression over constants.

        In it, the name of an arbitrary set stands for its size.
        """

        def write_size(name: str) -> str:
            return (
                f"len({self.constant(name)})" if name in self.bounds.sorts else self.constant(name)
            )

        text = bound.show(write_size)
        # Marking the text as a sum gives it parentheses where it is an operand.
        return code.Operation(text, "+") if " " in text or "-" in text else text

    def field(self, field: Field) -> str:
        return self.name(field, field.key or "value")

    def record(self, type: Type) -> str:
        """Returns the name of the record or wrapper for a type, which it declares on first use."""

        def declare(name: str) -> str:
            fields = [f"{self.field(x)}: {self.type(x.type)}" for x in Variant(type).fields]
            return f"record {name}({', '.join(fields)})"

        return self.name(Variant(type), "Record", declare)

    def type(self, type: Type) -> str:
        """Returns the name of a type, which it declares on first use."""
        case = t.only_case(type)
        if type in (t.BOOL, t.INT):
            return "bool" if type == t.BOOL else "int"
        if isinstance(case, t.Sort):
            return self.constant(case.name)
        if case and t.is_record(case):
            return self.record(type)
        literals = [case for case in t.list_cases(type) if isinstance(case, t.Literal)]
        if len(literals) == len(type):
            members = ", ".join(self.name(Member(type, case), case.value) for case in literals)
            return self.name(type, "Enum", lambda name: f"enum {name} = {members}")
        stem = "Number" if isinstance(case, t.Range) else "Type"
        return self.name(type, stem, lambda name: f"type {name} = {self._define(type)}")

    def _define(self, type: Type) -> str:
        """Writes the right side of a `type` declaration."""
        match case := t.only_case(type):
            case t.Range(Linear() as low, Linear() as high):
                return f"{self.bound(low)}..{self.bound(high)}"
            case t.Set(item):
                return f"set[{self.type(item)}]"
            case t.Seq(item):
                return f"seq[{self.type(item)}]"
            case t.Product(_, items):
                return f"({', '.join(map(self.type, items))})"
            case t.Function() if t.is_table(case):
                return f"set[{self.type(t.entry_of(case))}]"
            case t.Function(key, item):
                return f"map {self.type(key)} -> {self.type(item)}"
        none, parts = layout_of(type)
        return f"{self.type(type - {none})}?" if none else " or ".join(map(self.record, parts))

    def inject(self, text: str, case: Case, type: Type) -> str:
        """Writes a value of one case as a value of the whole type. A literal needs no `text`."""
        none, parts = layout_of(type)
        if case == none:
            return "none"
        part = next(part for part in parts if case in part)
        if isinstance(case, t.Literal):
            # This call declares the enum, whose name is not needed here.
            self.type(part)
            text = self.name(Member(part, case), case.value)
        # Only a union, which has several parts, needs a wrapper. An option needs no constructor.
        return f"{self.record(part)}({text})" if parts[1:] and not t.is_record(case) else text

    def project(self, text: str, case: Case, type: Type) -> tuple[str, str]:
        """Returns the test that a value is of one case, and its text as a value of that case.

        This is the inverse of `inject`. For a record or `Nil`, it gives `m != none` and `the(m)`.
        """
        if isinstance(case, t.Literal):
            return code.infix("==", text, self.inject("", case, type)), ""
        none, parts = layout_of(type)
        tests = []
        if none:
            tests.append(code.infix("!=", text, "none"))
            text = f"the({text})"
        if parts[1:]:
            tests.append(code.infix("in", text, self.record(case.type)))
            if not t.is_record(case):
                text = f"{text}.{self.field(Field(None, case.type))}"
        return code.all_of(tests), text

    def decode(self, value: Any, type: Type, members: Mapping[str, Sequence[Value]]) -> Value:
        """Returns the TLA+ value for a value of the typed language.

        `members` has the TLA+ elements of each arbitrary set.
        """

        def decode(value: Any, type: Type) -> Value:
            none, parts = layout_of(type)
            if none and value is None:
                return none.value
            case = next(iter(parts[0]))
            if parts[1:] or t.is_record(case):
                return decode_variant(value.values, self.meanings[value.name])
            match case:
                case t.Literal():
                    return self.meanings[value].case.value
                case t.Boolean():
                    return boolean(value)
                case t.Sort(name):
                    return members[name][value.index]
                case t.Set(item):
                    return frozenset(decode(element, item) for element in value)
                case t.Seq(item):
                    return tuple(decode(element, item) for element in value)
                case t.Product(_, items):
                    return tuple(map(decode, value, items))
                case t.Function() if t.is_table(case):
                    return make_function(dict(decode(entry, t.entry_of(case)) for entry in value))
                case t.Function(key, item):
                    pairs = [(decode(k, key), decode(v, item)) for k, v in value.items()]
                    # A map has all keys of its type. ABSENT marks those outside the function's
                    # domain.
                    return make_function({k: v for k, v in pairs if v is not t.ABSENT.value})
            return value

        # The key None marks a wrapper. A record gets its tags back.
        def decode_variant(values: Sequence[Any], variant: Variant) -> Value:
            pairs = zip(variant.fields, values, strict=True)
            stored = {field.key: decode(value, field.type) for field, value in pairs}
            return (
                stored[None] if None in stored else make_function(list_tags(variant.type) | stored)
            )

        return decode(value, type)


def list_tags(record: Type) -> dict[Any, Value]:
    """The fields that are not stored, with their values."""
    (case,) = record
    assert isinstance(case, t.Product)
    cases = {key: t.only_case(type) for key, type in case.fields.items()}
    return {key: tag.value for key, tag in cases.items() if isinstance(tag, t.Literal)}
