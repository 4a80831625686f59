"""Counts the messages in transit, in a proof for any size.

Most lemmas only need "at most one". That takes no integers: two messages match a pattern if two
different ones do, or one that has two copies. "Has at least k copies" is a relation for each k that
is asked for, so such queries stay decidable. A `send` of m shifts these relations at m: there are
k copies if there were k - 1. A reception shifts them back.

Any other use of `len(sent …)` or `in_flight` is an integer function for each pattern. Steps add to
it and subtract from it, and axioms tie the values 0, 1 and "more" to the relations.

Only the kinds of message that the spec counts get all this (`Relations.counted`). For any other, no
hypothesis can tell one copy from two, so a reception may or may not remove the last one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from itertools import product
from typing import Any

import z3

from spectrace.core.interface.spec import (
    InstanceDecl,
    Model,
    ir,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    any_of,
    both,
    choose,
    either,
    equivalent,
    every,
    fresh_const,
    implies,
    lift,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD, Net, Pattern, is_finer
from spectrace.proofs.smt.unbounded.terms.points import assume_value, list_equations, mentions
from spectrace.proofs.smt.unbounded.terms.shapes import Members, Numeral, Parts, Term, Value
from spectrace.proofs.smt.unbounded.theories.parameters import is_finite
from spectrace.proofs.smt.unbounded.theories.theory import Theory


def find_counted(model: Model, decl: InstanceDecl) -> list[str]:
    """Returns the kinds of message whose copies have to be followed through a step."""
    if model.network.kind == "set":
        return []
    roots: list[ir.Node] = [x.expr for x in model.properties if x.kind != "reachable"]
    roots += [*model.actions, *(s for x in model.processes.values() for s in x.on_restart)]
    nodes = list(walk_with_definitions(model, *roots, *([decl.steps] if decl.steps else [])))
    counted = {node.message for node in nodes if isinstance(node, ir.SentCount | ir.SentCopies)}
    counts_all = any(isinstance(node, ir.InFlight) for node in nodes)
    return [name for name in model.messages if counts_all or name in counted]


def is_sent_finitely(theory: Theory, net: Net, message: str) -> bool:
    """Do the formulas of a step add finitely many such messages, even where it is undefined?"""
    kind = MessageKind(theory, message)
    # If a field has no term, as for `max(s) + 1`, every number may match it where it is undefined.
    if not kind.exists(net, lambda _: TRUE).plain:
        return False
    model = theory.model
    roots = [*model.actions, *(s for x in model.processes.values() for s in x.on_restart)]
    loops = (x for x in walk_with_definitions(model, *roots) if isinstance(x, ir.For))
    return all(
        is_finite(theory, types.children(loop.domain.type)[0])
        for loop in loops
        if any(isinstance(s, ir.Send) and s.message == message for s in statements(loop.body))
    )


class Copies(MessageKind):
    """Reads and changes the numbers of the messages of one kind."""

    def has_at_least(self, net: Net, n: int, pattern: Pattern, terms: list[Any]) -> Formula:
        """Do at least n messages match? n is 1 or 2, and copies count."""
        if n == 1:
            return net(self.message, pattern, terms)

        def has_other(first: list[Value]) -> Formula:
            return self.exists(net, lambda x: negation(self.matcher(first)(x)), pattern, terms)

        def has_two_copies(message: str, whole: Pattern, fields: list[Any]) -> Formula:
            return net.has_copies(message, whole, fields, 2)

        cases = [self.exists(net, has_other, pattern, terms)] if WILDCARD in pattern else []
        if self.theory.model.network.kind != "set":
            cases.append(self.exists(has_two_copies, lambda _: TRUE, pattern, terms))
        return any_of(cases)

    def count(self, net: Net, pattern: Pattern, terms: list[Any]) -> Value:
        """Returns the number of matching messages. Raises NeedsIntegers."""
        theory = self.theory
        if theory.model.network.kind != "set":
            return net.count(self.message, pattern, terms)
        if WILDCARD not in pattern:
            return theory.one_if(net(self.message, pattern, terms))

        def has(message: Parts) -> Formula:
            values = list(message.values)
            return both(self.matches(values, pattern, terms), self.is_in(net, values))

        return theory.size(Members(types.Tuple(tuple(t for _, t in self.fields)), has))

    def count_matching(self, net: Net, values: list[Value]) -> Value:
        """Returns the number of messages with these fields. One that is None may be anything."""
        total: Value = Numeral(0)
        for guard, pattern, scalars in self.list_patterns(values):
            count = self.theory.with_terms(scalars, partial(self.count, net, pattern))
            total = self.theory.merge(guard, count, total)
        return total

    def add(self, old: Net, values: list[Value]) -> Net:
        """Returns the network with one more copy. A receiver that is None stands for all."""
        matches = partial(self.matches, values)

        def has_copies(pattern: Pattern, terms: list[Any], n: int) -> Formula:
            had = partial(old.has_copies, self.message, pattern, terms)
            return either(had(n), both(matches(pattern, terms), had(n - 1)))

        def count(pattern: Pattern, terms: list[Any]) -> Value:
            added: Value = Numeral(1)
            for value, tag, (_, t) in zip(values, pattern, self.fields, strict=True):
                if value is None and tag == WILDCARD:
                    added = self.theory.size(self.theory.all_values(t))
            added = self.theory.merge(matches(pattern, terms), added, Numeral(0))
            return self.theory.plus(old.count(self.message, pattern, terms), added)

        return old.with_kind(self.message, has_copies, count)

    def add_all(self, old: Net, senders: Callable[[Pattern, list[Any]], Members]) -> Net:
        """Returns the network after a loop, given the iterations that send a matching message."""
        theory = self.theory

        def has_copies(pattern: Pattern, terms: list[Any], n: int) -> Formula:
            had = partial(old.has_copies, self.message, pattern, terms)
            adds = partial(theory.at_least, senders(pattern, terms))
            return any_of(both(had(n - new), adds(new)) for new in range(n + 1))

        def count(pattern: Pattern, terms: list[Any]) -> Value:
            added = _count_iterations(theory, senders(pattern, terms))
            return theory.plus(old.count(self.message, pattern, terms), added)

        return old.with_kind(self.message, has_copies, count)

    def take(self, old: Net, values: list[Value]) -> Net:
        """Returns the network without one copy of a message that it has."""

        def has_copies(pattern: Pattern, terms: list[Any], n: int) -> Formula:
            if WILDCARD in pattern:
                return self.exists(new, lambda _: TRUE, pattern, terms)
            had = partial(old.has_copies, self.message, pattern, terms)
            return choose(self.matches(values, pattern, terms), had(n + 1), had(n))

        def count(pattern: Pattern, terms: list[Any]) -> Value:
            taken = self.theory.one_if(self.matches(values, pattern, terms))
            return self.theory.minus(old.count(self.message, pattern, terms), taken)

        new = old.with_kind(self.message, has_copies, count)
        return new


def _count_iterations(theory: Theory, iterations: Members) -> Value:
    """Returns the size of a set, without counting if it can have only one element.

    That is so for the iterations of `for p in S` that `send M to p` to a given receiver.
    """
    if isinstance(iterations.elem, types.Sort | types.Int):
        x = fresh_const(theory.sort(iterations.elem))
        condition = iterations.has(Term(x)).pos
        for equation, left, point in list_equations(condition):
            is_point = left.eq(x) and not mentions(point, x)
            if is_point and z3.is_false(assume_value(condition, equation, False)):
                return theory.one_if(iterations.has(Term(point)))
    return theory.size(iterations)


def list_copy_axioms(theory: Theory, net: Net) -> Iterator[Any]:
    """Yields what is true of the numbers that the formulas so far have asked for."""
    relations = theory.relations
    for message in relations.counted:
        yield Copies(theory, message).are_well_typed(net).pos
    for (message, pattern), function in relations.counts.items():
        terms = [fresh_const(sort) for sort in relations.sorts(message, pattern)]
        yield every(terms, lift(function(*terms) >= 0)).pos
        for n in (1, 2):
            are_there = Copies(theory, message).has_at_least(net, n, pattern, terms)
            yield every(terms, equivalent(lift(function(*terms) >= n), are_there)).pos
    for (message, fine), (other, coarse) in product(relations.counts, repeat=2):
        if message == other and is_finer(fine, coarse):
            terms = [fresh_const(sort) for sort in relations.sorts(message, fine)]
            whole = net.count(message, coarse, relations.project(message, fine, coarse, terms))
            yield every(terms, lift(net.count(message, fine, terms).term <= whole.term)).pos
    for message, pattern, n in list(relations.repeated):
        terms = [fresh_const(sort) for sort in relations.sorts(message, pattern)]
        has = partial(net.has_copies, message, pattern, terms)
        yield every(terms, implies(has(n), has(n - 1))).pos
