r"""The types that are inferred for TLA+ values, so that `prove` can store them in a typed language.

A type is a set of *cases*, no two of which share a value: `Node \cup {Nil}` is a `Sort` and a
`Literal`. The empty type is that of an expression that never has a value. The bounds of a range
are linear in the constants, such as `N - 1`. `Nat` is translated as `0..GREATEST`, where GREATEST
is one more constant, for all of whose large values the proof holds (bounds.py).

inference.py joins the types of all values that a variable may get. To keep the cases disjoint, a
join merges those that may share a value, and all numbers. Tuples, sequences, records and functions
can be equal in TLA+, so for example:

    0..1 and 3..5                             0..5
    <<>> and Seq(Node)                        Seq(Node)
    Node \X Node and Seq(Node)                Seq(Node)
    [A -> T] and [B -> T]                     a partial function on A \cup B
    two records with different field names    stay two cases

A partial function is a `Function` whose values include the marker ABSENT.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from spectrace.core.interface.tla import ModelValue, Value, show
from spectrace.proofs.tla.translation.bounds import GREATEST, ONE, ZERO, Bounds, Linear

type Type = frozenset[Case]


class Case:
    @property
    def type(self) -> Type:
        """The type with only this case."""
        return frozenset([self])


@dataclass(frozen=True)
class Boolean(Case):
    pass


@dataclass(frozen=True)
class Literal(Case):
    """One string or model value, `<<>>` or `{}`. The only number among them is MINUS_ONE."""

    value: Value


@dataclass(frozen=True)
class Range(Case):
    """A range of integers that is not empty, whatever the constants are. Without bounds, `Int`."""

    low: Linear | None = None
    high: Linear | None = None


@dataclass(frozen=True)
class Sort(Case):
    """The elements of an arbitrary constant set."""

    name: str


@dataclass(frozen=True)
class Set(Case):
    item: Type


@dataclass(frozen=True)
class Seq(Case):
    item: Type


@dataclass(frozen=True)
class Function(Case):
    """A function whose domain is all of `key`, except where its value is ABSENT."""

    key: Type
    item: Type


@dataclass(frozen=True)
class Product(Case):
    """A tuple with the keys 1, 2, …, or a record with its field names sorted."""

    keys: tuple[int | str, ...]
    items: tuple[Type, ...]

    @property
    def is_tuple(self) -> bool:
        return self.keys[0] == 1

    @property
    def fields(self) -> dict[int | str, Type]:
        return dict(zip(self.keys, self.items, strict=True))


NOTHING: Type = frozenset()
BOOL = Boolean().type
INT = Range().type
NAT = Range(ZERO, GREATEST)
ABSENT = Literal(ModelValue("(absent)"))
NO_ELEMENTS = Literal(frozenset())
NO_ITEMS = Literal(())
# -1 is a case of its own only beside NAT. Ballots in `Nat \cup {-1}` can then be stored as an
# option, and need only an order, without arithmetic.
MINUS_ONE = Literal(-1)


def set_of(item: Type) -> Type:
    return (Set(item) if item else NO_ELEMENTS).type


def seq_of(item: Type) -> Type:
    return (Seq(item) if item else NO_ITEMS).type


def product_of(fields: dict[int | str, Type]) -> Type:
    """Returns the type of a tuple or record. A tuple of less than two items is a sequence."""
    if not all(fields.values()):
        return NOTHING
    if fields.keys() <= {1}:
        return seq_of(fields.get(1, NOTHING))
    keys = tuple(sorted(fields))
    return Product(keys, tuple(fields[key] for key in keys)).type


def type_of_key(key: int | str) -> Type:
    return (Literal(key) if isinstance(key, str) else Range(Linear(key), Linear(key))).type


def only_case(type: Type) -> Case | None:
    return next(iter(type)) if len(type) == 1 else None


def list_cases(type: Type) -> list[Case]:
    """Returns the cases of a type in the same order in every run, with the literals first."""
    return sorted(type, key=lambda case: (not isinstance(case, Literal), describe(case)))


def list_parts(case: Case) -> tuple[Type, ...]:
    """Returns the types directly inside a case: those of its keys, elements or fields."""
    if isinstance(case, Function):
        return case.key, case.item
    if isinstance(case, Set | Seq):
        return (case.item,)
    return case.items if isinstance(case, Product) else ()


def is_finite(type: Type) -> bool:
    """Has a type no `Int` and no sequence in it? NAT is finite, since it ends at GREATEST."""
    return all(
        case != Range() and not isinstance(case, Seq) and all(map(is_finite, list_parts(case)))
        for case in type
    )


def depth_of(type: Type) -> int:
    return max((1 + depth_of(part) for case in type for part in list_parts(case)), default=0)


def is_table(case: Case | None) -> bool:
    """Is a case a function with unbounded keys, such as a bag of messages?

    Such a *table* is stored as a set of pairs.
    """
    return isinstance(case, Function) and not is_finite(case.key)


def entry_of(table: Function) -> Type:
    """Returns the type of the (key, value) pairs of a table."""
    return product_of({1: table.key, 2: table.item - {ABSENT}})


def is_record(case: Case) -> bool:
    return isinstance(case, Product) and not case.is_tuple


def name_kinds(type: Type) -> set[str]:
    """Returns the kinds of a type's values: "boolean", "number", "string", "set" or "function".

    TLA+ does not say whether values of two kinds are equal. A model value has no kind.
    """
    kinds = {Boolean: "boolean", Range: "number", int: "number", str: "string"}
    kinds |= {Set: "set", frozenset: "set", Sort: "", ModelValue: ""}
    examples = [case.value if isinstance(case, Literal) else case for case in type]
    return {kinds.get(example.__class__, "function") for example in examples} - {""}


def describe(case: Case) -> str:
    """The values of a case as a set in TLA+, for messages."""
    parts = [" \\cup ".join(sorted(map(describe, part - {ABSENT}))) for part in list_parts(case)]
    match case:
        case Literal(value):
            return f"{{{show(value)}}}"
        case Range(low, high):
            return f"{low.show()}..{high.show()}" if low and high else "Int"
        case Sort(name):
            return name
        case Set() | Seq():
            return f"{'SUBSET ' if isinstance(case, Set) else 'Seq'}({parts[0]})"
        case Function():
            return f"[{parts[0]} -> {parts[1]}]"
        case Product(is_tuple=True):
            return " \\X ".join(f"({part})" for part in parts)
        case Product(keys):
            return f"[{', '.join(map('{} : {}'.format, keys, parts))}]"
    return "BOOLEAN"


class Lattice:
    """Joins and compares types, given what is known about the constants in their bounds.

    `bounds.is_ordered(a, b, gap)` says whether `a + gap <= b` is certain. `bounds.lower(a, b)` and
    `bounds.upper(a, b)` return a bound below or above both, or None if none is known.
    """

    def __init__(self, bounds: Bounds) -> None:
        self.bounds = bounds

    def range(self, low: Linear | None, high: Linear | None) -> Type:
        """Returns a type that has the numbers from `low` to `high`, and perhaps more.

        It is `Int` if a bound is missing, or if no range is certain to have them and not to be
        empty. A range from a natural number up to GREATEST is widened to NAT.
        """
        # A `Range` must not be empty, so `low` is lowered to a bound of both ends: `1..N` becomes
        # `0..N` if N may be 0. If no such bound is known, as for `1..N - F`, `high` is raised
        # first.
        if low and high and high != GREATEST and not self.bounds.lower(low, high):
            high = self.bounds.upper(low, high)
        if low is None or high is None or (low := self.bounds.lower(low, high)) is None:
            return INT
        if high == GREATEST and low == Linear(-1):
            return frozenset([MINUS_ONE, NAT])
        is_natural = high == GREATEST and self.bounds.is_ordered(ZERO, low)
        return (NAT if is_natural else Range(low, high)).type

    def numbers_of(self, type: Type) -> Range | None:
        """Returns the range of the numbers in a type, or None if it has none."""
        if MINUS_ONE in type:
            return Range(Linear(-1), GREATEST if NAT in type else Linear(-1))
        return next((case for case in type if isinstance(case, Range)), None)

    def includes(self, whole: Type, part: Type) -> bool:
        return part <= whole or self.join(whole, part) == whole

    def join(self, *types: Type) -> Type:
        """Returns a type with the values of all these types, and perhaps more."""
        if len(set(types)) == 1:
            return types[0]
        cases: list[Case] = []
        for case in list_cases(NOTHING.union(*types)):
            cases = self._add(cases, case)
        # `range` restores the normal forms: a merged `-1..GREATEST` is MINUS_ONE and NAT again.
        parts = (self.range(x.low, x.high) if isinstance(x, Range) else x.type for x in cases)
        return NOTHING.union(*parts)

    def _add(self, cases: list[Case], new: Case) -> list[Case]:
        """Adds a case to disjoint ones. The result of a merge may overlap others, so it repeats."""
        for old in cases:
            if merged := self.merge(old, new):
                return self._add([case for case in cases if case is not old], merged)
        return [*cases, new]

    def may_overlap(self, one: Case, other: Case) -> bool:
        """May two cases share a value? Unlike `merge`, this tells disjoint ranges apart."""
        first = self.numbers_of(one.type)
        second = self.numbers_of(other.type)
        if first and second:
            gaps = [(first.high, second.low), (second.high, first.low)]
            return not any(self.bounds.is_ordered(below, above, 1) for below, above in gaps)
        return self.merge(one, other) is not None

    def merge(self, one: Case, other: Case) -> Case | None:
        """Returns a case with the values of both, or None if they can stay separate cases.

        None is returned only if they have no value in common. Numbers are always merged.
        """
        if one == other:
            return one
        first = self.numbers_of(one.type)
        second = self.numbers_of(other.type)
        if not (first and second):
            return self._merge_ordered(one, other) or self._merge_ordered(other, one)
        if not (first.low and first.high and second.low and second.high):
            return Range()
        low = self.bounds.lower(first.low, second.low)
        high = self.bounds.upper(first.high, second.high)
        return Range(low, high) if low and high else Range()

    def _merge_ordered(self, one: Case, other: Case) -> Case | None:
        """Merges two cases that are not numbers. `merge` tries both orders of the arguments."""
        match one, other:
            case Set(first), Set(second):
                return Set(self.join(first, second))
            case Set(), Literal(frozenset()):
                return one
            case Product(keys, firsts), Product(others, seconds) if keys == others:
                return Product(keys, tuple(map(self.join, firsts, seconds)))
            # The other is a function, tuple or record that has a value at exactly these keys.
            case Function(key, item), _ if self.keys_of(other) == key and _is_total(other):
                return Function(key, self.join(item, self.items_of([other])))
            case Seq() | Function(), _ if is_sequence(one) and is_sequence(other):
                return Seq(self.items_of([one, other]))
            case Function(), Function() | Product() | Seq() | Literal(tuple()):
                assert isinstance(one, Function)
                return self._merge_functions(one, other)
        return None

    def _merge_functions(self, one: Function, other: Case) -> Case | None:
        """Merges functions with different domains into a partial one.

        A record or tuple whose keys are all different from the function's stays a case of its own.
        """
        keys = self.join(one.key, self.keys_of(other))
        # If the join has as many cases as its two sides together, it has merged none of them.
        are_disjoint = len(keys) == len(one.key) + len(self.keys_of(other))
        if are_disjoint and isinstance(other, Product):
            return None
        return Function(keys, self.items_of([one, other]) | {ABSENT})

    def keys_of(self, case: Case) -> Type:
        """Returns the type of the keys of a function, tuple, record or sequence; else NOTHING."""
        if isinstance(case, Product):
            return self.join(*map(type_of_key, case.keys))
        if isinstance(case, Function):
            return case.key
        return INT if isinstance(case, Seq) else NOTHING

    def items_of(self, cases: Iterable[Case]) -> Type:
        """Returns the join of what these cases hold: elements, fields and values, without
        ABSENT."""
        items: list[Type] = []
        for case in cases:
            items += [case.item - {ABSENT}] if isinstance(case, Function) else list_parts(case)
        return self.join(*items)


def _is_total(case: Case) -> bool:
    return isinstance(case, Product) or (isinstance(case, Function) and ABSENT not in case.item)


def is_sequence(case: Case) -> bool:
    """Are all values of a case sequences: tuples, `<<>>`, or total functions on some `1..n`?"""
    if isinstance(case, Function):
        key = only_case(case.key)
        return isinstance(key, Range) and key.low == ONE and _is_total(case)
    return case.is_tuple if isinstance(case, Product) else isinstance(case, Seq) or case == NO_ITEMS
