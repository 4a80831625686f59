"""The terms of lemmas, and their values in one state.

An operator has three meanings: its text, a function on values, and one on the solver's symbolic
values. A partial term such as `log[i]` has guards, under which it is defined. An atom is a
Boolean term, and is false where a guard is.

A snapshot is a state as a dict. Beside the spec's variables it has the parameters, the number of
its instance, and for each kind of message the tuples (*fields, receiver, sender, position).
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import lru_cache, partial
from itertools import product
from typing import Any, NamedTuple

from spectrace.core.interface.spec import Rec, Value, types
from spectrace.proofs.lemmas.flows import ValueClass
from spectrace.proofs.smt import terms as symbolic
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation, same
from spectrace.proofs.smt.terms import FiniteSequence, Maybe, Sym
from spectrace.proofs.smt.values import SymbolicOperations

Snapshot = dict[str, Value]
INSTANCE = "#instance"
PARENT = "#parent"  # in a sample, the snapshot before the step that led to it
UNDEFINED = object()
ZERO = symbolic.OneHot({0: True})
OPERATIONS = SymbolicOperations()


class Operator(NamedTuple):
    form: str  # a format string for the texts of the operands
    compute: Callable[..., Value]
    encode: Callable[..., Sym]
    opposite: str = ""  # the form of its negation, if there is a better one than `not …`
    field: int | None = None  # the index of the field that it reads, if that is all it does


@dataclass(eq=False)
class Variable:
    """A quantified variable. Each of its values is a tuple, with a term in `parts` for each item.

    It ranges over a kind of message, over a type, or over the elements of a stored collection. The
    parts of an element are the keys that lead to the collection, and then the element or its index.
    """

    source: str  # the entry of a snapshot that decides its values
    list_values: Callable[[Value], list[tuple[Value, ...]]]
    message: str = ""
    variant: str = ""  # in a set of several kinds of record, the kind over which it ranges
    is_wide: bool = False  # has it too many values to be combined with another variable?
    is_spare: bool = False  # is it left out until the others have failed (`Pool.extend`)?
    has_collection: bool = False  # has its message or item a set or map, into which a key may look?
    parts: dict[int, Term] = field(default_factory=dict)

    @property
    def last(self) -> Term:
        return [*self.parts.values()][-1]

    @property
    def is_record(self) -> bool:
        """Does it range over the records or tuples in a stored set?"""
        return not self.is_key and isinstance(self.last.type, types.Record | types.Tuple)

    @property
    def is_key(self) -> bool:
        """Does it range over a type?"""
        return self.source == INSTANCE

    @property
    def is_record_key(self) -> bool:
        return self.is_key and not types.is_scalar(self.parts[0].type)


@dataclass(eq=False)
class Term:
    """Base of terms. Equal terms are the same object."""

    type: types.Type
    kind: ValueClass | None
    cost: int
    variables: tuple[Variable, ...]
    reads: frozenset[str]
    guards: tuple[Term, ...]


@dataclass(eq=False)
class Entry(Term):
    """An entry of the snapshot."""

    name: str


@dataclass(eq=False)
class Part(Term):
    """A part of the value of a variable."""

    index: int


@dataclass(eq=False)
class Application(Term):
    operator: Operator
    args: tuple[Term, ...]


@dataclass(eq=False)
class Count(Term):
    """For how many values of `bound` all conditions hold. More than two count as two.

    With a weight, it is instead the exact sum of that term over these values.
    """

    bound: Variable
    conditions: tuple[Term, ...]
    weight: Term | None

    @property
    def pattern(self) -> dict[Term, Term] | None:
        """The value of each given part, if it can be written like `sent Put(k, _) to n`."""
        equations = (
            x.args for x in self.conditions if isinstance(x, Application) and x.operator is EQUAL
        )
        given: dict[Term, Term] = {
            a: b
            for a, b in equations
            if a in self.bound.parts.values() and type(a.type) is type(b.type)
        }
        return given if self.bound.message and len(given) == len(self.conditions) else None


class Members(Count):
    """The set of the keys that are counted."""


@dataclass(eq=False)
class Either(Term):
    """Some atom has the truth value that is paired with it, as in a clause."""

    args: tuple[Term, ...]
    signs: tuple[bool, ...]


class Clause(NamedTuple):
    """For all values of the variables, some atom has the truth value that is paired with it."""

    variables: tuple[Variable, ...]
    literals: tuple[tuple[Term, bool], ...]
    cost: int

    @property
    def reads(self) -> set[str]:
        return {x.source for x in self.variables}.union(*(x.reads for x, _ in self.literals))


def walk(terms: Iterable[Term]) -> Iterator[Term]:
    for term in terms:
        yield term
        yield from walk(getattr(term, "args", ()) or getattr(term, "conditions", ()))
        if isinstance(term, Count) and term.weight:
            yield from walk([term.weight])


def split_enum_test(atom: Term) -> tuple[Term, str] | None:
    """Returns both sides of an atom such as `phase[n] == idle`."""
    match atom:
        case Application(args=(Term(types.Enum()) as term, Application(args=()) as member)) if (
            atom.operator is EQUAL
        ):
            return term, member.operator.form
    return None


def rank(t: types.Type, value: Value) -> Any:
    """Returns a key by which Python orders values as a spec does."""
    match t:
        case types.Option():
            return () if value is None else (rank(t.elem, value),)
        case types.Enum():
            return t.members.index(value)
        case types.Record() | types.Tuple():
            return tuple(map(rank, types.children(t), list_fields(value)))
    return value


def list_fields(value: Value) -> Value:
    return value.values if isinstance(value, Rec) else value


def _look_up(collection: Value, key: Value) -> Value:
    keys = range(len(collection)) if isinstance(collection, tuple) else collection
    return collection[key] if key in keys else UNDEFINED


def _encode_equal(a: Sym, b: Sym) -> Bit:
    if isinstance(a, Maybe) == isinstance(b, Maybe):
        return symbolic.equal(a, b)
    return symbolic.equal(_lift(a), _lift(b))


def _lift(x: Sym) -> Sym:
    return x if isinstance(x, Maybe) else Maybe(True, x)


def _encode_member(x: Sym, collection: Sym) -> Bit:
    if isinstance(collection, FiniteSequence):
        items = ((collection.longer(i), item) for i, item in enumerate(collection.items))
        return symbolic.occurs(x, items)
    return OPERATIONS.set_member(x, collection)


def _encode_prefix(whole: Sym, start: Sym) -> Bit:
    pairs = enumerate(zip(whole.items, start.items, strict=False))
    agree = all_of(either(negation(start.longer(i)), symbolic.equal(*pair)) for i, pair in pairs)
    return both(agree, negation(LESS.encode(whole.length, start.length)))


def _encode_concatenation(a: Sym, b: Sym) -> Sym:
    return OPERATIONS.seq_concat(types.Seq(a.elem, len(a.items) + len(b.items)), a, b)


def make_count(one: Bit, two: Bit) -> Sym:
    """Returns a count, given whether it is at least 1 and at least 2."""
    return symbolic.OneHot({0: negation(one), 1: both(one, negation(two)), 2: two})


def _add_counts(a: Sym, b: Sym) -> Sym:
    some = negation(a.cases[0]), negation(b.cases[0])
    return make_count(any_of(some), any_of([a.cases[2], b.cases[2], all_of(some)]))


def make_constant(t: types.Type, value: Value, text: str) -> Operator:
    return Operator(text, lambda: value, lambda: OPERATIONS.constant(t, value))


def make_field(form: str, index: int) -> Operator:
    return Operator(form, lambda x: list_fields(x)[index], lambda x: x.parts[index], field=index)


def make_common_field(t: types.Union, name: str) -> Operator:
    """Returns the operator for a field that all records of a union have."""
    places = {record.name: record.index(name) for record in t.variants}

    def encode(union: Sym) -> Sym:
        value = OPERATIONS.project(t.variants[0], union, t.variants[0].name)
        value = value.parts[places[value.name]]
        for tag, record in union.variants.values():
            value = symbolic.merge(tag, record.parts[places[record.name]], value)
        return value

    return Operator("{}." + name, lambda x: x.values[places[x.name]], encode)


def make_constructor(t: types.Record | types.Tuple) -> Operator:
    name = t.name if isinstance(t, types.Record) else None
    return Operator(
        f"{name or ''}({', '.join('{}' for _ in types.children(t))})",
        lambda *fields: Rec(name, fields) if name else fields,
        lambda *fields: symbolic.Product(name, fields),
    )


@lru_cache(maxsize=16)
def make_less(t: types.Type) -> Operator:
    key = lru_cache(maxsize=1024)(partial(rank, t))
    return Operator(
        "{0} < {1}",
        lambda a, b: key(a) < key(b),
        lambda a, b: OPERATIONS.less(t, a, b),
        "{1} <= {0}",
    )


@lru_cache(maxsize=16)
def make_entry(t: types.Type) -> tuple[Operator, Operator]:
    """Returns the test that a dictionary has a key, and the operator for the value of that key."""
    pairs = types.pairs_of(t)

    def list_matches(d: Sym, key: Sym) -> list[tuple[Bit, Sym]]:
        each = OPERATIONS.each(pairs, d.parts[0])
        return [(both(there, _encode_equal(x.parts[0], key)), x.parts[1]) for there, x in each]

    def encode(d: Sym, key: Sym) -> Sym:
        (_, value), *others = list_matches(d, key)
        for is_match, other in others:
            value = symbolic.merge(is_match, other, value)
        return value

    return (
        Operator(
            "{1} in {0}",
            lambda d, key: key in dict(d.values[0]),
            lambda d, key: any_of(is_match for is_match, _ in list_matches(d, key)),
            "{1} not in {0}",
        ),
        Operator("{}[{}]", lambda d, key: _look_up(dict(d.values[0]), key), encode),
    )


def make_subset(t: types.Type) -> Operator:
    def encode(a: Sym, b: Sym) -> Bit:
        elements = OPERATIONS.each(t, a)
        return all_of(either(negation(there), _encode_member(x, b)) for there, x in elements)

    return Operator("{} subset {}", operator.le, encode)


def make_variant(t: types.Record) -> tuple[Operator, Operator]:
    """Returns the test that a union holds this record, and the operator that takes it as one."""
    name = t.name
    return (
        Operator(
            "{} in " + name, lambda x: x.name == name, partial(OPERATIONS.is_variant, name=name)
        ),
        Operator(
            "{}",
            lambda x: x if x.name == name else UNDEFINED,
            partial(OPERATIONS.project, t, name=name),
        ),
    )


def make_ahead(order: Operator, pairs: int) -> Operator:
    """Returns the test that two positions are in order, and the further pairs of ends are equal."""
    return Operator(
        order.form + "".join(f" and {{{2 * i}}} == {{{2 * i + 1}}}" for i in range(1, pairs)),
        lambda i, j, *ends: order.compute(i, j) and ends[::2] == ends[1::2],
        lambda i, j, *ends: all_of(
            [order.encode(i, j), *map(symbolic.equal, ends[::2], ends[1::2])]
        ),
    )


def make_test(form: str, opposite: str, test: Callable[[Value], bool]) -> Operator:
    """Returns the operator for a test of one number or member of an enum."""
    return Operator(
        form, test, lambda x: any_of(bit for case, bit in x.cases.items() if test(case)), opposite
    )


EQUAL = Operator("{} == {}", operator.eq, _encode_equal, "{} != {}")
LESS = make_less(types.INT)
LESS_OR_NONE = LESS._replace(  # none is below every number
    compute=lambda a, b: b is not None and (a is None or a < b),
    encode=lambda a, b: OPERATIONS.less(types.Option(types.INT), _lift(a), _lift(b)),
)
NOT = Operator("not {}", operator.not_, negation)
PLUS = Operator("{} + {}", operator.add, lambda a, b: OPERATIONS.arith("add", a, b))
TIMES = Operator("{} * {}", operator.mul, partial(OPERATIONS.arith, "mul"))
REMAINDER = Operator("{} % {}", lambda a, b: a % b if b else 0, partial(OPERATIONS.arith, "mod"))
REMAINDER_OF_SUM = REMAINDER._replace(form="({}) % {}")
CONCATENATE = Operator("{} + {}", operator.add, _encode_concatenation)
WHEN = Operator("({} if {} else 0)", operator.mul, lambda x, test: symbolic.merge(test, x, ZERO))
COUNT_BOTH = Operator("{} + {}", operator.add, _add_counts)
MINUS = Operator("{} - {}", operator.sub, lambda a, b: OPERATIONS.arith("sub", a, b))
PRESENT = Operator("{} != none", lambda x: x is not None, lambda x: x.present, "{} == none")
THE = Operator("the({})", lambda x: UNDEFINED if x is None else x, OPERATIONS.payload)
INDEX = Operator("{}[{}]", _look_up, OPERATIONS.index)
LENGTH = Operator("len({})", len, OPERATIONS.length)
OCCURRENCES = Operator(
    "count({}, {})",
    lambda bag, x: bag.get(x, 0),
    lambda bag, x: symbolic.count(both(there, symbolic.equal(x, y)) for there, y in bag.items),
)
MEMBER = Operator("{} in {}", lambda x, items: x in items, _encode_member, "{} not in {}")
PREFIX = Operator("starts_with({}, {})", lambda a, b: a[: len(b)] == b, _encode_prefix)
EMPTY = Operator(
    "{} == {{}}", operator.not_, lambda x: OPERATIONS.length(x).cases.get(0, False), "{} != {{}}"
)
HAS_INDEX = Operator(
    "{1} in indices({0})",
    lambda items, i: 0 <= i < len(items),
    lambda items, i: any_of(both(x, items.longer(n)) for n, x in i.cases.items() if n >= 0),
)
HAS_KEY = Operator(
    "",  # the text names the type of the keys
    operator.contains,
    lambda table, key: any_of(bit for n, bit in key.cases.items() if n in table.cells),
)
HEAD = "#head"  # writing.py replaces it by the head of the first operand's channel
IS_FIRST = make_test("{} == " + HEAD, "{} != " + HEAD, operator.not_)
PLUS_POSITION = PLUS._replace(form="{1} + {0} - " + HEAD)
IS_NEXT = Operator(
    "{1} == {0} + 1",
    lambda i, j: j == i + 1,
    lambda i, j: symbolic.equal(j, PLUS.encode(i, symbolic.OneHot({1: True}))),
)
SOME = Operator("{} > 0", bool, lambda n: negation(n.cases[0]))
SEVERAL = make_test("{} > 1", "{} <= 1", lambda n: n > 1)

Scope = tuple[Variable, ...]
Assignment = dict[Variable, int]  # for each variable, the index of its value


class Evaluator:
    """Evaluates terms in one snapshot, and remembers the results."""

    def __init__(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot
        self._domains: dict[Variable, list[tuple[Value, ...]]] = {}
        self._values: dict[tuple[object, ...], Value] = {}

    def get_domain(self, variable: Variable) -> list[tuple[Value, ...]]:
        if variable not in self._domains:
            self._domains[variable] = self._list_values(variable)
        return self._domains[variable]

    def list_assignments(self, variables: tuple[Variable, ...]) -> Iterator[Assignment]:
        for indices in product(*(range(len(self.get_domain(x))) for x in variables)):
            yield dict(zip(variables, indices, strict=True))

    def evaluate(self, term: Term, at: Assignment) -> Value:
        key = term, *map(at.get, term.variables)
        if key not in self._values:
            self._values[key] = self._compute(term, at)
        return self._values[key]

    def _compute(self, term: Term, at: Assignment) -> Value:
        if isinstance(term, Application):
            return self._apply(term.operator, [self.evaluate(x, at) for x in term.args])
        if isinstance(term, Part):
            (variable,) = term.variables
            return self.get_domain(variable)[at[variable]][term.index]
        if isinstance(term, Count):
            size = len(self.get_domain(term.bound))
            return self._count(term, [{**at, term.bound: i} for i in range(size)])
        if isinstance(term, Either):
            return any_of(map(same, (self.test(x, at) for x in term.args), term.signs))
        assert isinstance(term, Entry)
        return self.snapshot.get(term.name)  # instances may differ in the variables of the network

    def test(self, atom: Term, at: Assignment) -> Bit:
        return self.evaluate(atom, at) is True

    def test_all(self, groups: list[tuple[Term, ...]], at: Assignment) -> tuple[bool, ...]:
        """Tests groups of atoms. Those of a group have the same variables."""
        row: tuple[bool, ...] = ()
        for group in groups:
            key = group, *map(at.get, group[0].variables)
            if key not in self._values:
                self._values[key] = tuple([self.evaluate(atom, at) is True for atom in group])
            row += self._values[key]
        return row

    def satisfies(self, clause: Clause) -> Bit:
        return all(
            any(self.test(atom, at) == sign for atom, sign in clause.literals)
            for at in self.list_assignments(clause.variables)
        )

    def _list_values(self, variable: Variable) -> list[tuple[Value, ...]]:
        return variable.list_values(self.snapshot[variable.source])

    def _apply(self, applied: Operator, args: list[Value]) -> Value:
        return UNDEFINED if UNDEFINED in args else applied.compute(*args)

    def _count(self, term: Count, cases: list[Assignment]) -> Value:
        matches = [at for at in cases if all(self.test(x, at) for x in term.conditions)]
        if isinstance(term, Members):
            return frozenset(self.evaluate(term.bound.parts[0], at) for at in matches)
        if term.weight:
            return sum(self.evaluate(term.weight, at) for at in matches)
        return min(2, len(matches))
