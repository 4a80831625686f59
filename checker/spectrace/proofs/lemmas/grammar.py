"""Builds the atoms over some variables, each with a cost that says how far-fetched it is.

Beside those of comparisons.py, quorums.py, joins.py and sums.py, these are:

    a match      sent Put(m.key, _) to n                     some message or element fits
    an exchange  len(sent Get from c) + len(sent Got to c) > 1
    an order     i < j, for two positions in one channel
    a copy       queue[i] == log[done + i], or log == stored + queue
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, cached_property, partial, reduce
from itertools import chain, combinations, islice, permutations, product, starmap

from spectrace.core.interface.spec import (
    Instance,
    Model,
    ir,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import MAX_CHOICES, can_equal, has_all, is_like
from spectrace.proofs.lemmas.comparisons import ByClass, Comparisons
from spectrace.proofs.lemmas.flows import ITEM
from spectrace.proofs.lemmas.joins import list_joins
from spectrace.proofs.lemmas.quantities import is_length
from spectrace.proofs.lemmas.quorums import QuorumAtoms
from spectrace.proofs.lemmas.sums import Balances, has_balances
from spectrace.proofs.lemmas.tables import Samples, Table
from spectrace.proofs.lemmas.terms import Application, Term, Variable
from spectrace.proofs.lemmas.variables import POSITION, RECEIVER, SENDER, find_channel, is_index

# Beside LITERAL_COST (costs.py), which is 2. So -1 makes two messages as cheap to mention as one.
EXCHANGE_COST = -1
AHEAD_COST = 2  # for "some other message is ahead", which hides a second variable
MAX_ORDERS = 100  # in which parts of a log are tried; only empty parts fit in many
MAX_MATCHED = 3  # fields that an `exists` gives of a message; an element gets one less, a key two


class Grammar(Comparisons):
    """is_ordered: may atoms order messages?"""

    def __init__(
        self, model: Model, instances: Sequence[Instance], samples: Samples, is_ordered: bool
    ) -> None:
        super().__init__(model, instances, samples, is_ordered)
        self._is_consumed = model.network.kind != "set"  # is a message gone once it is received?
        self.quorums = QuorumAtoms(self, instances)
        # A further message makes no state safer, unless the spec looks for it or it blocks others.
        claims = (x.expr for x in model.properties if x.kind != "reachable")
        nodes = list(walk_with_definitions(model, *claims, *model.actions))
        self.awaited = {
            x.message for x in nodes if isinstance(x, ir.Sent | ir.SentCount | ir.SentCopies)
        }
        if is_ordered or any(isinstance(x, ir.InFlight) for x in nodes):
            self.awaited = set(model.messages)
        self.balances: dict[tuple[Variable, ...], list[Term]] = {}  # of the scopes so far
        self._get_atoms = cache(self._list_own_atoms)

    def extend(self) -> None:
        self.is_extended = True
        self.quorums.forget_atoms()
        self._get_atoms.cache_clear()

    def list_atoms(self, variables: tuple[Variable, ...]) -> list[Term]:
        subsets = (x for n in range(len(variables) + 1) for x in combinations(variables, n))
        return [atom for subset in subsets for atom in self._get_atoms(subset)]

    def _list_own_atoms(self, variables: tuple[Variable, ...]) -> list[Term]:
        """Returns the atoms that have all of these variables."""
        atoms = self.list_comparisons(variables)
        plain: ByClass = defaultdict(list)
        for x in self.get_terms(variables):
            if not (x.guards or x.cost) and len(plain[x.kind]) < MAX_CHOICES:
                plain[x.kind].append(x)
        atoms += self.quorums.get_atoms(variables)
        if len(variables) <= 1:
            atoms += self._compare_across([x for group in plain.values() for x in group])
        if len(variables) <= 1 or (len(variables) == 2 and variables[1].is_key):
            for bound in self.bound:
                atoms += self._match(bound, variables, plain)
        atoms += *list_joins(self, variables, 1), *list_joins(self, variables, 2)
        if not variables:
            atoms += [x for bound in self.bound for x in self._scan(bound, plain)]
        if len(variables) <= 1 and self._is_consumed:
            atoms += self._count_exchanges(variables)
        if has_balances(self, variables):
            self.balances[variables] = [*Balances(self, variables).list_atoms()]
            atoms += self.balances[variables]
        if len(variables) == 2 and variables[0].source == variables[1].source:
            atoms += self._link_neighbours(*variables)
        if self.is_ordered:
            atoms += self._order(variables)
        if len(variables) <= 1:
            table = self.few_samples.get_table(variables)
            stored = [x for group in plain.values() for x in group if x.reads]
            copies = chain(
                self._concatenate(stored, table), *(self._number(x, stored) for x in variables)
            )
            for x in copies:
                if has_all(variables, x) and (table.evaluate(x) == 1).all():
                    x.cost = 0  # it holds in every sample, so MAX_ATOMS must not cut it off
                    atoms.append(x)
        return [x for x in dict.fromkeys(atoms) if has_all(variables, x)]

    def _match(
        self, bound: Variable, variables: tuple[Variable, ...], plain: ByClass
    ) -> Iterator[Term]:
        """Yields atoms that say that some message, element or process matches other terms."""
        fields = [x for x in bound.parts.values() if x.kind]
        if not bound.message:
            own = (x for x in self.get_terms((bound,)) if x.variables and not (x.cost or x.guards))
            fields = [x for x in own if bool(x.reads) == bound.is_key or bound.source in x.reads]
        choices = [list(self._constrain(bound, field, plain)) for field in fields]
        most = MAX_MATCHED - (not bound.message) - bound.is_key
        for size in range(not bound.message, most + 1):
            for conditions in chain.from_iterable(starmap(product, combinations(choices, size))):
                yield from self._quantify(bound, conditions, variables)

    def _scan(self, bound: Variable, plain: ByClass) -> Iterator[Term]:
        """Yields atoms that say that some numbered process up to a position, or after it, is so."""
        key = bound.last
        if not (bound.is_key and isinstance(key.type, types.Int) and key.kind in self.identities):
            return
        positions = (x for x in plain[key.kind] if is_like(x, key.type))
        for position, test in product(positions, self.get_tests((bound,))):
            is_after = self.test(t.LESS, position, key)
            for side in is_after, self.test(t.NOT, is_after):
                yield self.test(t.SOME, self.count(bound, side, test), cost=1)

    def _quantify(
        self, bound: Variable, conditions: tuple[Application, ...], variables: tuple[Variable, ...]
    ) -> Iterator[Term]:
        """Yields that one value meets the conditions, and that several do, if that is plausible."""
        count = self.count(bound, *conditions)
        stored = sum(_reads_elsewhere(bound, x) for x in conditions)
        if count.cost > 1 or stored > 1 or not has_all(variables, count):
            return
        # A match mostly links two things. Work that is still to be done may link a third.
        is_pending = any(_is_later(bound, x) for x in conditions)
        is_in_transit = bool(bound.message) and self._is_consumed
        links = stored + len(variables) + (len(variables) > 1 and not variables[0].is_key)
        if links > 2 + (is_pending or is_in_transit):
            return
        is_own = not (count.cost or stored) and all(x.source == bound.source for x in variables)
        if not (variables and is_own and bound.message):  # a message would match itself
            cost = 1 if is_pending else 1 + stored + (not bound.message)
            yield self.test(t.SOME, count, cost=cost)
        if is_own and is_in_transit:
            yield self.test(t.SEVERAL, count, cost=len(conditions) > 1)

    def _constrain(self, bound: Variable, field: Term, plain: ByClass) -> Iterator[Application]:
        is_consumed = bool(bound.message) and self._is_consumed
        for other in plain[field.kind]:
            if is_like(other, field.type) and can_equal(other.type, field.type):
                yield self.test(t.EQUAL, field, other)
                if is_index(bound, field):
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
            elif not bound.message and can_equal(other.type, field.type):  # one is optional
                yield self.test(t.EQUAL, field, other)
        if is_consumed and isinstance(field.type, types.Bool | types.Enum):
            for value in types.values(field.type):
                yield self.test(t.EQUAL, field, self.make_constant(field.type, value))
        if bound.is_key and isinstance(field.type, types.Set) and field.kind:
            items = (x for x in plain[field.kind[ITEM]] if is_like(x, field.type.elem))
            yield from (self.test(t.MEMBER, x, field) for x in items)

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
                yield self.test(t.SEVERAL, total, cost=EXCHANGE_COST)
                yield self.test(t.SOME, total, cost=EXCHANGE_COST)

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
                    yield self.test(t.SOME, self.count(b, ahead), cost=AHEAD_COST)
                    for x, y in product(a.parts.values(), b.parts.values()):
                        if (
                            x not in args
                            and y not in args
                            and x.kind is y.kind
                            and can_equal(x.type, y.type)
                        ):
                            yield self.test(
                                t.SOME,
                                self.count(b, ahead, self.test(t.EQUAL, y, x)),
                                cost=AHEAD_COST,
                            )
                    yield self.test(t.IS_FIRST, a.parts[POSITION], cost=1)

    def _link_neighbours(self, a: Variable, b: Variable) -> Iterator[Term]:
        """Yields that an entry of a queue follows another, though the spec counts no positions."""
        if is_index(a, a.last) and a.last.kind and 1 not in a.last.kind.offsets:
            yield self.test(t.IS_NEXT, a.last, b.last, cost=1)

    def _concatenate(self, stored: list[Term], table: Table) -> Iterator[Term]:
        """Yields atoms that say that a log consists of others, as in `all == done + queue`."""
        logs = [x for x in stored if isinstance(x.type, types.Seq)]
        for whole in logs:
            alike = [x for x in logs if x is not whole and x.kind is whole.kind]
            orders = [[x] for x in alike]
            for parts in islice(orders, MAX_ORDERS):
                start = reduce(
                    lambda a, b: self.apply(t.CONCATENATE, (a, b), a.type, a.kind), parts
                )
                if (table.evaluate(self.test(t.PREFIX, whole, start)) == 1).all():
                    orders += [[*parts, x] for x in alike if x not in parts]
                    yield from [self.test(t.EQUAL, whole, start)] if parts[1:] else ()

    def _number(self, item: Variable, stored: list[Term]) -> Iterator[Term]:
        """Yields atoms that say that a channel or queue has the next numbers or items of a log."""
        if item.message and self.is_ordered:
            plus, fields = t.PLUS_POSITION, list(item.parts.values())
        elif is_index(item, item.last):
            plus, fields = t.PLUS, [x for x in stored if x.variables and item.source in x.reads]
        else:
            return
        counters = [x for x in stored if isinstance(x.type, types.Int)]
        for a, b in permutations(filter(is_length, counters), 2):  # a queue may be the end of a log
            if item.source in b.reads and a.kind is b.kind:
                counters.append(self.apply(t.MINUS, (a, b), types.INT, a.kind))
        numbers = [x for x in fields if x in counters]  # an item may name its place in the log
        numbers += [self.apply(plus, (item.last, x), types.INT, x.kind) for x in counters]
        for number in numbers:
            values = [] if number in fields else [number, self.shift(t.PLUS, number, 1)]
            for log in (x for x in stored if isinstance(x.type, types.Seq)):
                values += self._look_up(log, number)
            for field, value in product(fields, values):
                if field.kind is value.kind and is_like(field, value.type):
                    yield self.test(t.EQUAL, field, value)


def _reads_elsewhere(bound: Variable, condition: Application) -> bool:
    """Does it compare with stored state, other than that of the bound value itself?"""
    return bool(condition.reads - {bound.source} and (not bound.is_key or condition.args[-1].reads))


def _is_later(bound: Variable, condition: Application) -> bool:
    """Does it select the items of a log from some position on, such as those not yet applied?"""
    operands = (
        getattr(condition.args[0], "args", ()) if condition.operator is t.NOT else condition.args
    )
    return condition.operator is not t.EQUAL and any(is_index(bound, x) for x in operands)
