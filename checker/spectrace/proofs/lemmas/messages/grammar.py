"""Builds the atoms over some variables, each with a cost that says how far-fetched it is.

Atoms compare terms (building.py) of one class (flows.py), ask for a matching message or element,
relate sums (sums.py), or are *phrases*: conditions of the spec, such as that a set is a quorum.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, cached_property, partial, reduce
from itertools import chain, combinations, islice, product

from spectrace.core.interface.spec import (
    Instance,
    Model,
    ir,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.messages import terms as t
from spectrace.proofs.lemmas.messages.building import (
    MAX_CHOICES,
    MAX_TERM_COST,
    TermBuilder,
    has_all,
    is_like,
    outline_type,
)
from spectrace.proofs.lemmas.messages.flows import ITEM, ValueClass
from spectrace.proofs.lemmas.messages.phrases import compile_phrase, list_quorum_tests
from spectrace.proofs.lemmas.messages.sums import list_balances
from spectrace.proofs.lemmas.messages.tables import Samples
from spectrace.proofs.lemmas.messages.terms import Application, Term, Variable
from spectrace.proofs.lemmas.messages.variables import (
    POSITION,
    RECEIVER,
    SENDER,
    find_channel,
)
from spectrace.proofs.lemmas.patterns import is_unbounded, slot_text

UNLIKE_COST = 4  # of an equation between numbers that never meet in the spec

ByClass = dict[ValueClass | None, list[Term]]


class Grammar(TermBuilder):
    """is_ordered: may atoms order messages?"""

    def __init__(
        self, model: Model, instances: Sequence[Instance], samples: Samples, is_ordered: bool
    ) -> None:
        super().__init__(model, instances, samples, is_ordered)
        self._is_consumed = model.network.kind != "set"  # is a message gone once it is received?
        self._quorums = [
            (sort, compile_phrase(x, instances)[0]) for sort, x in list_quorum_tests(model)
        ]
        # A further message makes no state safer, unless the spec looks for it or it blocks others.
        claims = (x.expr for x in model.properties if x.kind != "reachable")
        nodes = list(walk_with_definitions(model, *claims, *model.actions))
        self.awaited = {
            x.message for x in nodes if isinstance(x, ir.Sent | ir.SentCount | ir.SentCopies)
        }
        if is_ordered or any(isinstance(x, ir.InFlight) for x in nodes):
            self.awaited = set(model.messages)
        self._get_atoms = cache(self._list_own_atoms)

    def list_atoms(self, variables: tuple[Variable, ...]) -> list[Term]:
        subsets = (x for n in range(len(variables) + 1) for x in combinations(variables, n))
        return [atom for subset in subsets for atom in self._get_atoms(subset)]

    def test_members(self, term: Term, members: Sequence[str]) -> Term:
        """Returns the atom that a term is one of some members of its enum."""

        def write(names: Sequence[str]) -> str:
            return "{} == " + names[0] if len(names) == 1 else "{} in {{" + ", ".join(names) + "}}"

        assert isinstance(term.type, types.Enum)
        others = [x for x in term.type.members if x not in members]
        opposite = write(others) if all(map(self._can_name, others)) else ""
        return self.test(t.make_test(write(members), opposite, members.__contains__), term)

    def _can_name(self, member: str) -> bool:
        """Beside channel ghosts, the name of a message means its record, and no waiting step."""
        return not (self.is_ordered and member in self.model.messages)

    def _list_own_atoms(self, variables: tuple[Variable, ...]) -> list[Term]:
        """Returns the atoms that have all of these variables."""
        terms = self.get_terms(variables)
        by_class: ByClass = defaultdict(list)
        for term in terms:
            by_class[term.kind].append(term)
        atoms = [x for term in terms if has_all(variables, term) for x in self._examine(term)]
        for a, b in (pair for group in by_class.values() for pair in combinations(group, 2)):
            if has_all(variables, a, b) and a.cost + b.cost <= MAX_TERM_COST:
                atoms += self._compare(a, b)
        atoms += self._find_members(terms)
        atoms += [self.test(t.NOT, x) for x in atoms if x.guards]
        plain: ByClass = defaultdict(list)
        for kind, group in by_class.items():
            plain[kind] = [x for x in group if not (x.guards or x.cost)][:MAX_CHOICES]
        if len(variables) <= 1:
            atoms += self._count_quorums(variables, plain)
            atoms += self._compare_across([x for group in plain.values() for x in group])
        if len(variables) <= 1 or (len(variables) == 2 and variables[1].is_key):
            for bound in self.bound:
                atoms += self._match(bound, variables, plain)
        if len(variables) <= 1 and self._is_consumed:
            atoms += self._count_exchanges(variables)
        if len(variables) <= 1 and all(x.is_key for x in variables):
            atoms += list_balances(self, variables, self._get_tests)
        if self.is_ordered:
            atoms += self._order(variables)
            if len(variables) == 1 and variables[0].message:
                table = self.samples.get_table(variables)
                numbered = self._number_stream(variables[0], plain)
                atoms += [x for x in numbered if (table.evaluate(x) == 1).all()]
        return [x for x in dict.fromkeys(atoms) if has_all(variables, x)]

    def _get_tests(self, variables: tuple[Variable, ...]) -> list[Term]:
        """Returns the plainest atoms that have the last of these variables, and their negations."""
        terms = [x for x in self.get_terms(variables) if not x.cost]
        flags = (x for x in terms if not isinstance(x.type, types.Int))
        atoms = [*chain.from_iterable(map(self._examine, flags)), *self._find_members(terms)]
        atoms = [x for x in atoms if x.reads or not all(v.is_key for v in x.variables)]
        atoms = [x for x in atoms if not x.cost and set(variables[-1:]) <= set(x.variables)]
        return atoms + [self.test(t.NOT, x) for x in atoms]

    def _find_members(self, terms: list[Term]) -> Iterator[Term]:
        for whole in terms:
            if isinstance(whole.type, types.Set | types.Seq) and whole.kind:
                kind = whole.kind[ITEM]
                items = (x for x in terms if x.kind is kind and is_like(x, whole.type.elem))
                built = self._construct(whole.type.elem, kind, terms)
                yield from (self.test(t.MEMBER, x, whole) for x in (*items, *built))

    def _construct(self, record: types.Type, kind: ValueClass, terms: list[Term]) -> Iterator[Term]:
        """Yields records or tuples of plain terms, such as `(c, m.block)`."""
        if isinstance(record, types.Record | types.Tuple):
            choices = [
                [x for x in terms if x.kind is kind[i] and x.type == field and not x.cost]
                for i, field in enumerate(types.children(record))
            ]
            for fields in islice(product(*choices), 4 * MAX_CHOICES):
                yield self.apply(t.make_constructor(record), fields, record, kind)

    def _examine(self, term: Term) -> Iterator[Term]:
        match term.type:
            case types.Bool():
                yield term
            case types.Option():
                yield self.test(t.PRESENT, term)
            case types.Union(records):
                yield from (self.test(t.make_variant(x)[0], term) for x in records)
            case types.Set():
                yield self.test(t.EMPTY, term, cost=1)
            case types.Enum(_, members):
                for member in filter(self._can_name, members):
                    yield self.test(t.EQUAL, term, self.make_constant(term.type, member))
            case types.Int() if term.kind:
                for value in sorted(term.kind.constants | {0}, key=str):
                    constant = self.make_constant(types.INT, value)
                    if value == getattr(term.type.hi, "name", None):
                        # Mostly the end of a range matters only in small instances.
                        yield self.test(t.LESS, term, constant, cost=4)
                        continue
                    cost = (1 if value == 0 or isinstance(value, str) else 2) - term.kind.is_summed
                    yield self.test(t.LESS, constant, term, cost=cost)
                    yield self.test(t.LESS, term, constant, cost=cost + 2 * isinstance(value, str))
                    if is_unbounded(term.type) or value != 0:
                        yield self.test(t.EQUAL, term, constant, cost=cost + isinstance(value, str))

    def _compare(self, a: Term, b: Term) -> Iterator[Term]:
        assert a.kind is not None
        is_unwrapped = any(isinstance(x, Application) and x.operator is t.THE for x in (a, b))
        if not is_unwrapped and _can_equal(a.type, b.type):
            is_flag = isinstance(a.type, types.Bool | types.Enum)
            yield self.test(t.EQUAL, a, b, cost=3 * (is_flag and bool(a.reads & b.reads)))
        if isinstance(a.type, types.Set | types.MapOf) and a.type == b.type:
            yield self.test(t.EQUAL, a, b, cost=2)
        for x, y in ((a, b), (b, a)) if is_like(a, b.type) else ():
            if isinstance(a.type, types.Seq):
                yield self.test(t.PREFIX, x, y)
            elif isinstance(a.type, types.Set):
                yield self.test(t.make_subset(a.type), x, y, cost=1)
            elif isinstance(a.type, types.Int):
                is_name = a.kind in self.identities and not a.kind.is_ordered
                yield self.test(t.LESS, x, y, cost=4 * is_name)
                for offset in sorted(a.kind.offsets, key=str):
                    yield self.test(
                        t.LESS, self.shift(t.PLUS, x, offset), y, cost=2 * (offset == 1)
                    )
                    yield self.test(t.EQUAL, self.shift(t.PLUS, x, offset), y, cost=1)
                    if offset != 1:
                        yield self.test(t.LESS, y, self.shift(t.PLUS, x, offset))
            elif a.kind.is_ordered and isinstance(a.type, types.Record | types.Tuple | types.Enum):
                yield self.test(t.make_less(a.type), x, y)

    def _compare_across(self, terms: list[Term]) -> Iterator[Term]:
        """Compares numbers that never meet in the spec, but may grow together."""
        numbers = [
            x for x in terms if isinstance(x.type, types.Int) and x.kind not in self.identities
        ]
        for a, b in combinations(numbers, 2):
            if a.kind is not b.kind:
                yield self.test(t.EQUAL, a, b, cost=UNLIKE_COST)
                yield self.test(t.LESS, a, b, cost=UNLIKE_COST + 1)
                yield self.test(t.LESS, b, a, cost=UNLIKE_COST + 1)
            elif a.kind and a.kind.is_summed:
                total = self.apply(t.PLUS, (a, b), types.INT, None, 3)
                limits = [self.read(x) for x in self.model.params if x in a.kind.constants]
                for c in [x for x in numbers if x.kind is a.kind and x not in (a, b)] + limits:
                    yield self.test(t.EQUAL, total, c)
                    yield self.test(t.LESS, c, total)
        for number, items in product(numbers, terms):
            if isinstance(items.type, types.Set):
                size = self.apply(t.LENGTH, (items,), types.INT, None)
                yield self.test(t.EQUAL, number, size, cost=UNLIKE_COST)

    def _match(
        self, bound: Variable, variables: tuple[Variable, ...], plain: ByClass
    ) -> Iterator[Term]:
        """Yields atoms that say that some message, element or process matches other terms."""
        fields = [x for x in bound.parts.values() if x.kind]
        if not bound.message:
            own = (x for x in self.get_terms((bound,)) if x.variables and not (x.cost or x.guards))
            fields = [x for x in own if bool(x.reads) == bound.is_key or bound.source in x.reads]
        choices = [list(self._constrain(bound, field, plain)) for field in fields]
        sizes = (0, 1, 2, 3) if bound.message else (1,) if bound.is_key else (1, 2)
        for chosen in (x for size in sizes for x in combinations(choices, size)):
            for conditions in product(*chosen):
                count = self.count(bound, *conditions)
                stored = sum(
                    bool(x.reads - {bound.source} and (not bound.is_key or x.args[-1].reads))
                    for x in conditions
                )
                is_pending = any(_is_later(bound, x) for x in conditions)
                most = 3 if is_pending or (bound.message and self._is_consumed) else 2
                if count.cost > 1 or stored > 1 or not has_all(variables, count):
                    continue
                if (
                    stored + len(variables) + (variables[1:] > () and not variables[0].is_key)
                    > most
                ):
                    continue
                is_own = not count.cost and all(x.source == bound.source for x in variables)
                if not (variables and is_own and bound.message and not stored):
                    yield self.test(
                        t.SOME, count, cost=1 if is_pending else 1 + stored + (not bound.message)
                    )
                if bound.message and is_own and not stored and self._is_consumed:
                    yield self.test(t.SEVERAL, count, cost=len(conditions) > 1)

    def _constrain(self, bound: Variable, field: Term, plain: ByClass) -> Iterator[Application]:
        is_consumed = bool(bound.message) and self._is_consumed
        for other in plain[field.kind]:
            if is_like(other, field.type) and _can_equal(other.type, field.type):
                yield self.test(t.EQUAL, field, other)
                if _is_index(bound, field):
                    yield self.test(t.NOT, self.test(t.LESS, field, other))
                    yield self.test(t.LESS, other, field)
                elif bound.is_key and isinstance(field.type, types.Int):
                    yield self.test(t.NOT, self.test(t.LESS, field, other))
                elif (
                    (is_consumed or not bound.message)
                    and isinstance(field.type, types.Int)
                    and field.kind not in self.identities
                ):
                    yield self.test(t.LESS, other, field, cost=1)
            elif not bound.message and _can_equal(other.type, field.type):  # one is optional
                yield self.test(t.EQUAL, field, other)
        if is_consumed and isinstance(field.type, types.Bool | types.Enum):
            for value in types.values(field.type):
                yield self.test(t.EQUAL, field, self.make_constant(field.type, value))
        if bound.is_key and isinstance(field.type, types.Set) and field.kind:
            items = (x for x in plain[field.kind[ITEM]] if is_like(x, field.type.elem))
            yield from (self.test(t.MEMBER, x, field) for x in items)

    def _count_quorums(self, variables: tuple[Variable, ...], plain: ByClass) -> Iterator[Term]:
        """Yields atoms that say that the processes with some condition contain a quorum."""
        for (sort, operator), bound in product(self._quorums, self.bound):
            if not bound.is_key or slot_text(bound.parts[0].type) != sort:
                continue
            tests = self._get_tests((*variables, bound))
            for field in self.get_terms((*variables, bound)):
                if bound in field.variables and field.reads and not field.cost:
                    tests += self._constrain(bound, field, plain)
            for test in (x for x in tests if not x.guards and has_all((*variables, bound), x)):
                voters = types.Set(bound.parts[0].type)
                members = t.Members(
                    voters, None, 2, variables, test.reads, (), bound, (test,), None
                )
                yield self.test(operator, members, self.read(t.INSTANCE))

    def _count_exchanges(self, variables: tuple[Variable, ...]) -> Iterator[Term]:
        """Yields atoms about a request and its replies, of which at most one is in transit."""
        if not all(x.is_key for x in variables):
            return
        table = self.samples.get_table(variables)
        counts = [(x.message, self.count(x)) for x in self.bound if x.message]
        for key in (x.parts[0] for x in variables):
            counts = [
                (bound.message, self.count(bound, self.test(t.EQUAL, field, key)))
                for bound in self.bound
                for field in bound.parts.values()
                if bound.message and field.kind is key.kind and is_like(field, key.type)
            ]
        single = [x for x in counts if not table.test(self.test(t.SEVERAL, x[1]))]
        rows = {count: table.test(self.test(t.SOME, count)) for _, count in single}
        groups: list[set[Term]] = []
        for start in single:
            group = [start]
            for request, _ in group:
                for reply, count in single:
                    is_reply = rows[count] and (request, reply) in self._replies
                    if is_reply and not any(rows[count] & rows[x] for _, x in group):
                        group.append((reply, count))
            members = [count for _, count in group]
            if len(group) > 1 and not any(set(members) <= other for other in groups):
                groups.append(set(members))
                add = partial(self.apply, t.COUNT_BOTH, result=types.INT, kind=None)
                total = reduce(lambda a, b: add((a, b)), members)
                yield self.test(t.SEVERAL, total, cost=-1)
                yield self.test(t.SOME, total, cost=-1)

    @cached_property
    def _replies(self) -> set[tuple[str, str]]:
        return {
            (action.receive.message, s.message)
            for action in self.model.actions
            for s in statements(action.body)
            if action.receive and isinstance(s, ir.Send)
        }

    def _order(self, variables: tuple[Variable, ...]) -> Iterator[Term]:
        """Yields atoms that say that a message is ahead of another in the same channel."""
        pairs = product(variables, self.bound) if len(variables) == 1 else [variables]
        for a, b in pairs if len(variables) in (1, 2) else ():
            channel = find_channel(self.model, a.message)
            if not channel or channel != find_channel(self.model, b.message):
                continue
            places = [i for i in (POSITION, RECEIVER, SENDER) if i in a.parts]
            for pair in (a, b), (b, a):
                args = [x.parts[i] for i in places for x in pair]
                ahead = self.test(t.make_ahead(t.LESS, len(places)), *args)
                if b in variables:
                    yield ahead
                    yield self.test(t.make_ahead(t.IS_NEXT, len(places)), *args, cost=1)
                else:
                    yield self.test(t.SOME, self.count(b, ahead), cost=2)
                    for x, y in product(a.parts.values(), b.parts.values()):
                        if (
                            x not in args
                            and y not in args
                            and x.kind is y.kind
                            and _can_equal(x.type, y.type)
                        ):
                            yield self.test(
                                t.SOME, self.count(b, ahead, self.test(t.EQUAL, y, x)), cost=2
                            )
                    yield self.test(t.IS_FIRST, a.parts[POSITION], cost=1)

    def _number_stream(self, message: Variable, plain: ByClass) -> Iterator[Term]:
        """Yields atoms that say that a channel has the next numbers or items that are due."""
        stored = [x for group in plain.values() for x in group if x.reads]
        for counter in (x for x in stored if isinstance(x.type, types.Int)):
            args = message.parts[POSITION], counter
            number = self.apply(t.PLUS_POSITION, args, types.INT, counter.kind)
            values = [number, self.shift(t.PLUS, number, 1)]
            for log in (x for x in stored if isinstance(x.type, types.Seq)):
                values += self._look_up(log, number)
            for field, value in product(message.parts.values(), values):
                if field.kind is value.kind and is_like(field, value.type):
                    yield self.test(t.EQUAL, field, value)


def _is_index(bound: Variable, term: Term) -> bool:
    """Is the term the position of an item of a stored sequence?"""
    return not bound.message and term.type is types.INT and term in bound.parts.values()


def _is_later(bound: Variable, condition: Application) -> bool:
    """Does it select the items of a log from some position on, such as those not yet applied?"""
    operands = (
        getattr(condition.args[0], "args", ()) if condition.operator is t.NOT else condition.args
    )
    return condition.operator is not t.EQUAL and any(_is_index(bound, x) for x in operands)


def _can_equal(a: types.Type, b: types.Type) -> bool:
    """Sets and maps are compared by their elements instead."""
    a, b = (x.elem if isinstance(x, types.Option) else x for x in (a, b))
    is_plain = not any(isinstance(x, types.Set | types.MapOf) for x in types.walk_type(a))
    return is_plain and outline_type(a) == outline_type(b)
