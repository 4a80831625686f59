"""Expressions as text, with slots (`$0`, `$1`, …) for the variables of a lemma.

`votes[$0] == $1` with the slots `Node` and `Value` stands for that condition on any node and value.
Patterns are text because lemmas end up as text, and because the spec's own type checker can then
discard those that make no sense (atoms.py).

A *guard* is the condition under which a pattern is defined, such as `$0 in indices(log)` for
`log[$0]`. The *cost* grows with each operator, so that simple lemmas are found first.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, count, product
from string import ascii_letters

from spectrace.core.interface.spec import RESERVED, Model, OpenSize, ir, types

ANY_INT = "int"  # the type of a slot for positions and for numbers without bounds
ELEMENT = "in "  # followed by a set, the type of a slot for its elements (elements.py)
MAX_COMBINATIONS = 64  # of values for the fields of a record or message
STAND_IN = 999983  # a size that no spec has
OPEN_INT = re.compile(rf"\b{ANY_INT}\b")
OPEN_SEQUENCE = re.compile(r"\bseq\[((?:[^][(),]|\([^][]*\))*)\]")  # it has no capacity


@dataclass(frozen=True)
class Pattern:
    """An expression as text, with typed slots."""

    text: str
    slots: tuple[str, ...] = ()  # the type of each slot, as text
    cost: int = 1  # a measure of its complexity; cheaper atoms are preferred
    guard: str = ""  # the condition under which it is defined, followed by `and`

    def shift_slots(self, n: int) -> Pattern:
        """The pattern with its slots numbered from n."""
        text, guard = (
            re.sub(r"\$(\d+)", lambda m: f"${int(m[1]) + n}", x) for x in (self.text, self.guard)
        )
        return replace(self, text=text, guard=guard)

    def fill(self, names: Iterable[str]) -> str:
        """The text with names in its slots."""
        given = list(names)
        return re.sub(r"\$(\d+)", lambda m: given[int(m[1])], self.text)


@dataclass(frozen=True)
class TermTemplate(Pattern):
    """A pattern with a value of some type."""

    type: types.Type = types.Bool()


def type_text(t: types.Type) -> str | None:
    """Returns the text of a sort, a range, an enum or `int`, and None for other types."""
    match t:
        case types.Sort(name, _) | types.Enum(name, _):
            return name
        case types.Int(_, _, str(name)) if not is_unbounded(t):
            return name
        case types.Int() if is_unbounded(t):
            return ANY_INT
        case types.Int(lo, hi, None) if lo is not None and hi is not None:
            low = _bound_text(lo)
            high = _bound_text(hi)
            return f"{low}..{high}" if low and high else None
    return None


def slot_text(t: types.Type) -> str | None:
    """Like `type_text`, but also for tuples, records and collections whose values can be listed."""
    parts = [slot_text(part) or "" for part in types.children(t)]
    has_open_size = any(part != with_stand_in(part) for part in parts)
    if not all(parts) or (has_open_size and isinstance(t, types.Record)):
        return None
    match t:
        case types.Bool() | types.Record():
            return types.show(t)
        case types.Option():
            return f"({parts[0]})?"
        case types.Tuple():
            return f"({', '.join(parts)})"
        case types.MapOf():
            return f"map {parts[0]} -> {parts[1]}"
        case types.Set():
            return f"set[{parts[0]}]"
        case types.Seq(_, cap):
            size = None if cap is None or isinstance(cap, OpenSize) else _bound_text(cap)
            return f"seq[{parts[0]}, {size}]" if size else f"seq[{parts[0]}]"
    return type_text(t)


def with_stand_in(text: str) -> str:
    """Returns the text of a lemma with the size STAND_IN for each `int` and unbounded sequence.

    A spec cannot quantify over these, so the type checker would reject the text as it is.
    integers.py removes the size again afterwards.
    """
    text = OPEN_SEQUENCE.sub(rf"seq[\1, {STAND_IN}]", text)
    return OPEN_INT.sub(f"-{STAND_IN}..{STAND_IN}", text)


def is_collection(kind: str) -> bool:
    """Is this slot type a set, sequence or map? A slot's type is given as text, called `kind`."""
    return kind.startswith(("set[", "seq[", "map "))


def is_element(kind: str) -> bool:
    return kind.startswith(ELEMENT)


def is_unbounded(t: types.Type) -> bool:
    """Is the type `int`?"""
    return isinstance(t, types.Int) and (t.lo is None or isinstance(t.lo, OpenSize))


def _bound_text(b: object) -> str | None:
    match b:
        case int() | ir.Const(value=int()):
            return str(b if isinstance(b, int) else b.value)
        case ir.Param(name=name):
            return name
        case ir.Apply(op="neg", args=(ir.Const(value=int(n)),)):
            return str(-n)
        case ir.Size(sort=sort):
            return f"len({sort})"
        case ir.Apply(op=("add" | "sub") as op, args=(x, ir.Const() | ir.Param() | ir.Size() as y)):
            left = _bound_text(x)
            right = _bound_text(y)
            if left and right:
                return f"{left} {'+' if op == 'add' else '-'} {right}"
    return None


def declared_names(model: Model) -> set[str]:
    """The names that a quantified variable must not have."""
    enums = [t for t in model.types.values() if isinstance(t, types.Enum)]
    return {
        *RESERVED,
        *model.vars,
        *(name.rsplit(".", 1)[-1] for name in model.vars),
        *model.params,
        *model.types,
        *model.messages,
        *model.defs,
        *model.quorums,
        *model.processes,
        *model.sorts,
        *(member for enum in enums for member in enum.members),
        *(prop.name for prop in model.properties),
        *(action.name for action in model.actions),
    }


def fresh_name(type_name: str, taken: Collection[str]) -> str:
    """A name for a variable: the initial of its type, with a number if that is taken."""
    type_name = type_name.removeprefix(ELEMENT).removeprefix("union(")
    initial = type_name[0].lower() if type_name[0] in ascii_letters else "n"
    names = chain([initial], (f"{initial}{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


def with_guard(pattern: Pattern) -> Pattern:
    """Returns the pattern as `(guard and text)`, so that it is false where it is undefined.

    The field `guard` stays, so that writing.py can take the text apart again.
    """
    if not pattern.guard:
        return pattern
    return replace(pattern, text=f"({pattern.guard}{pattern.text})")


def followed_by(t: Pattern, what: str) -> Pattern:
    return Pattern(f"{t.text} {what}", t.slots, t.cost + 1, t.guard)


def join(a: Pattern, between: str, b: Pattern, cost: int) -> Pattern:
    """Returns `a`, `between` and `b` as one pattern. The slots of `b` follow those of `a`."""
    b = b.shift_slots(len(a.slots))
    slots = (*a.slots, *b.slots)
    guard = a.guard if a.guard == b.guard else a.guard + b.guard
    return Pattern(a.text + between + b.text, slots, a.cost + b.cost + cost, guard)


def compose(form: str, guard: str, *operands: Pattern) -> Pattern:
    """Fills the format strings of a text and a guard. Each operand keeps slots of its own."""
    texts = []
    slots: tuple[str, ...] = ()
    for operand in operands:
        texts.append(operand.shift_slots(len(slots)).text)
        slots += operand.slots
    return Pattern(form.format(*texts), slots, 2, guard.format(*texts))


def combine(head: str, fields: list[list[Pattern]]) -> Iterator[Pattern]:
    """The cheapest combinations of values for the fields of a record, tuple or message."""
    patterns = [Pattern(head, (), 0)]
    for i, values in enumerate(fields):
        pairs = list(product(patterns, values))
        cheapest = sorted(range(len(pairs)), key=lambda n: sum(x.cost for x in pairs[n]))
        kept = (pairs[n] for n in sorted(cheapest[:MAX_COMBINATIONS]))
        patterns = [join(start, ", " if i else "", value, 0) for start, value in kept]
    return (replace(pattern, text=pattern.text + ")") for pattern in patterns)
