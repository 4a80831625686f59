"""Builds formulas about the messages of one kind, in a proof for any size.

A `Net` gives the formula "there is a message like this" (terms/network.py). It takes a *pattern*,
which has a wildcard or the form of the value for each field, and the terms of the fields that are
given. A condition on a message may depend on all its fields, so wildcards are filled in: after a
removal, `sent M(a, _)` becomes "for some b, M(a, b) was there and is not removed".
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

import z3

from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    any_of,
    both,
    equivalent,
    every,
    fresh_const,
    is_false,
    lift,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD, Net, Pattern, Presence, is_finer
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Pick,
    Term,
    Value,
)
from spectrace.proofs.smt.unbounded.theories.theory import Theory


class MessageKind:
    """Builds formulas about the messages of one kind, from conditions on their fields."""

    def __init__(self, theory: Theory, message: str) -> None:
        self.theory = theory
        self.message = message
        self.fields = theory.relations.fields(message)
        self.wildcards = (WILDCARD,) * len(self.fields)

    def without(self, old: Net, is_removed: Callable[[list[Value]], Formula]) -> Net:
        """The network without the messages whose fields satisfy `is_removed`."""

        def has(message: str, pattern: Pattern, terms: list[Any], n: int) -> Formula:
            if message != self.message:
                return old.at_least(message, pattern, terms, n)
            assert n == 1  # only a set network discards, and counted messages leave by `take`
            return self.exists(old, lambda x: negation(is_removed(x)), pattern, terms)

        return Net(has, old.count)

    def exists(
        self,
        net: Presence,
        condition: Callable[[list[Value]], Formula],
        pattern: Pattern = (),
        terms: Sequence[Any] = (),
    ) -> Formula:
        """Is there a message whose fields satisfy `condition`, and that matches any pattern?"""
        cases = []
        for whole, fresh, fields in self._completions(pattern or self.wildcards, list(terms)):
            present = net(self.message, whole, fields)
            cases.append(some(fresh, both(present, condition(self._field_values(whole, fields)))))
        return any_of(cases)

    def equals(self, net: Net, condition: Callable[[list[Value]], Formula]) -> Formula:
        """Are the messages exactly those whose fields satisfy `condition`?"""
        cases = []
        for pattern, fresh, terms in self._completions(self.wildcards, []):
            expected = condition(self._field_values(pattern, terms))
            cases.append(every(fresh, equivalent(net(self.message, pattern, terms), expected)))
        return all_of(cases)

    def _completions(
        self, pattern: Pattern, terms: list[Any]
    ) -> Iterator[tuple[Pattern, list[Any], list[Any]]]:
        """Yields each way to fill in the wildcards of a pattern that has these terms.

        Each is a pattern without wildcards, the fresh constants for the fields that were filled in,
        and the terms of all fields.
        """
        for full_pattern in self.theory.relations.whole(self.message):
            if full_pattern != pattern and not is_finer(full_pattern, pattern):
                continue
            remaining = iter(terms)
            fresh = []
            all_terms = []
            for (_, t), tag, old_tag in zip(self.fields, full_pattern, pattern, strict=True):
                sorts = self.theory.alternative(t, tag).sorts
                if old_tag == WILDCARD:
                    constants = [fresh_const(sort) for sort in sorts]
                    fresh += constants
                    all_terms += constants
                else:
                    all_terms += [next(remaining) for _ in sorts]
            yield full_pattern, fresh, all_terms

    def _field_values(self, pattern: Pattern, terms: list[Any]) -> list[Value]:
        """The fields of the message that a pattern without wildcards and its terms stand for."""
        by_field = self.theory.relations.split(self.message, pattern, terms)
        return [
            self.theory.alternative(t, tag).make(field_terms)
            for (_, t), tag, field_terms in zip(self.fields, pattern, by_field, strict=True)
        ]

    def matcher(self, values: list[Value]) -> Callable[[list[Value]], Formula]:
        """The predicate that the fields of a message equal `values`."""
        return lambda fields: all_of(
            self.theory.equal(x, y) for x, y in zip(fields, values, strict=True)
        )

    def is_in(self, net: Net, values: list[Value]) -> Formula:
        """Has the network a message with these fields? One that is None may be anything."""
        return self.ask(values, partial(net, self.message))

    def ask(self, values: list[Value], test: Callable[[Pattern, list[Any]], Formula]) -> Formula:
        """Applies a test to the pattern and the terms of these fields."""
        return any_of(
            both(guard, self.theory.with_terms(scalars, partial(test, pattern)))
            for guard, pattern, scalars in self.list_patterns(values)
        )

    def list_patterns(self, values: list[Value]) -> list[tuple[Formula, Pattern, list[Value]]]:
        """Returns each pattern that some fields can have, with its condition and its scalars.

        For an optional ballot b, `[b, None]` has two: b is none, with the pattern `("none", "_")`
        and no scalar; or b is present, with another pattern and the ballot as its scalar.
        """
        cases: list[tuple[Formula, Pattern, list[Value]]] = [(TRUE, (), [])]
        for value, (_, t) in zip(values, self.fields, strict=True):
            if value is None:
                cases = [(guard, (*pattern, WILDCARD), xs) for guard, pattern, xs in cases]
                continue
            # The value's type may be wider than the field's.
            possible, narrowed = self.theory.narrow(t, value)
            forms = [] if is_false(possible) else self.theory.decompose(t, narrowed)
            cases = [
                (
                    all_of((guard, possible, form.condition)),
                    (*pattern, form.tag),
                    scalars + list(map(_with_box, form.scalars)),
                )
                for guard, pattern, scalars in cases
                for form in forms
            ]
        return cases

    def are_well_typed(self, net: Net) -> Formula:
        """Do all fields fit their types? To send any other message is an evaluation error."""

        def is_malformed(values: list[Value]) -> Formula:
            pairs = zip(self.fields, values, strict=True)
            return negation(all_of(self.theory.fits(t, value) for (_, t), value in pairs))

        return negation(self.exists(net, is_malformed))

    def matches(self, values: list[Value], pattern: Pattern, terms: list[Any]) -> Formula:
        """Does the message with these fields match a pattern and its terms?"""
        by_field = self.theory.relations.split(self.message, pattern, terms)
        condition = TRUE
        for (_, t), value, tag, field_terms in zip(
            self.fields, values, pattern, by_field, strict=True
        ):
            if tag == WILDCARD:
                continue
            if value is None:  # a broadcast reaches the processes, not every integer
                receiver = self.theory.alternative(t, tag).make(field_terms)
                condition = both(condition, self.theory.fits(t, receiver))
                continue
            form = next((f for f in self.theory.decompose(t, value) if f.tag == tag), None)
            if form is None:
                return FALSE
            pairs = zip(form.scalars, field_terms, strict=True)
            equalities = [self.theory.equal(scalar, _as_value(term)) for scalar, term in pairs]
            condition = all_of([condition, form.condition, *equalities])
        return condition


def _as_value(x: Any) -> Value:
    return lift(x) if z3.is_bool(x) else Term(x)


def _with_box(scalar: Value) -> Value:
    """Marks a sequence in `sent` so that the formula also asserts that it has a box.

    A box is the solver's term for a whole collection (terms/boxes.py). Without one, no formula
    could name the message.
    """
    is_sequence = isinstance(scalar, Pick) and scalar.is_sequence
    return Pick(scalar.sort, scalar.at, is_box=True) if is_sequence else scalar
