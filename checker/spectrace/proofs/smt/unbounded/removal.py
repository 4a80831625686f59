"""Removes messages that are received, lost or discarded from the network of a proof for any size.

The network is modelled as a set: the number and order of copies matter only to `in_flight`. So a
receive from a bag or channel may or may not remove the last copy. A handler may also declare a
`discard` condition. After a step, a message remains if it was there or was sent, and some possible
receiver does not discard it.

A `Net` is a function that gives the formula "there is a message like this" (terms/network.py). It
takes a *pattern*, which has a wildcard or the form of the value for each field, and the terms of
the fields that are given. Removal wraps that function. Whether a message is removed depends on all
its fields, so wildcards are filled in: `sent M(a, _)` becomes "for some b, M(a, b) was there and is
not removed".

Invariant: a step removes the same messages as in an instance (spec/instantiate/discard.py).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from spectrace.core.interface.spec import Action, Model, ir, statements, walk_with_definitions
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.paths import SymbolicStep
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    all_of,
    any_of,
    both,
    equivalent,
    every,
    fresh_const,
    implies,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD, Net, Pattern, is_finer
from spectrace.proofs.smt.unbounded.terms.shapes import Env, NotEncodable, Value
from spectrace.proofs.smt.unbounded.theories.theory import Theory


class MessageKind:
    """Builds formulas about the messages of one kind, from conditions on their fields."""

    def __init__(self, theory: Theory, message: str) -> None:
        self.theory = theory
        self.message = message
        self.fields = theory.relations.fields(message)

    def without(self, old: Net, is_removed: Callable[[list[Value]], Formula]) -> Net:
        """The network without the messages whose fields satisfy `is_removed`."""

        def net(message: str, pattern: Pattern, terms: list[Any]) -> Formula:
            if message != self.message:
                return old(message, pattern, terms)
            cases = []
            for full_pattern, fresh, all_terms in self._completions(pattern, terms):
                stays = negation(is_removed(self._field_values(full_pattern, all_terms)))
                cases.append(some(fresh, both(old(message, full_pattern, all_terms), stays)))
            return any_of(cases)

        return net

    def exists(self, net: Net, condition: Callable[[list[Value]], Formula]) -> Formula:
        """Is there a message whose fields satisfy `condition`?"""
        cases = []
        for pattern, fresh, terms in self._completions((WILDCARD,) * len(self.fields), []):
            present = net(self.message, pattern, terms)
            cases.append(some(fresh, both(present, condition(self._field_values(pattern, terms)))))
        return any_of(cases)

    def equals(self, net: Net, condition: Callable[[list[Value]], Formula]) -> Formula:
        """Are the messages exactly those whose fields satisfy `condition`?"""
        cases = []
        for pattern, fresh, terms in self._completions((WILDCARD,) * len(self.fields), []):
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


class Discarded:
    """The `discard` conditions of a model. They apply only to messages with a single handler."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self.handlers: dict[str, Action] = {}  # by message
        self.variables_read: dict[str, set[str]] = {}  # by the condition of each message
        handled = [action.receive.message for action in model.actions if action.receive]
        for action in model.actions:
            receive = action.receive
            if not (action.process and receive and receive.discard is not None):
                continue
            if handled.count(receive.message) != 1:
                continue
            nodes = list(walk_with_definitions(model, receive.discard))
            if any(isinstance(node, ir.Sent) for node in nodes):
                raise NotEncodable(
                    "`discard` that depends on what was sent",
                    "use a variable of the process instead",
                    action,
                )
            self.handlers[receive.message] = action
            self.variables_read[receive.message] = {
                node.var for node in nodes if isinstance(node, ir.Read)
            }

    def affected_by(self, step: SymbolicStep) -> list[str]:
        """The messages that a step may send, or whose `discard` condition it may change."""
        if not self.handlers:
            return []
        body = step.action.body if step.action else ()
        written: set[str] = set()
        if step.kind == "crash" and step.process:
            body = self.model.processes[step.process].on_restart
            written = {var.name for var in self.model.vars.values() if var.process == step.process}
        written |= {s.var for s in statements(body) if isinstance(s, ir.Assign)}
        sent = {s.message for s in statements(body) if isinstance(s, ir.Send)}
        return [
            name for name, read in self.variables_read.items() if name in sent or read & written
        ]


class DiscardCondition(MessageKind):
    """The `discard` condition of one kind of message, in one state."""

    def __init__(self, here: UnboundedExpressions, handler: Action) -> None:
        assert handler.receive and handler.receive.discard and handler.process
        super().__init__(here.theory, handler.receive.message)
        self.here = here
        self.condition = handler.receive.discard
        self.receive = handler.receive
        self.ident = self.theory.model.processes[handler.process].ident
        self.is_addressed = self.theory.model.messages[self.message].to is not None

    def is_discarded(self, fields: list[Value]) -> Formula:
        """Do all possible receivers discard the message?"""
        return self._for_all_receivers(fields, lambda env: self.here.formula(self.condition, env))

    def is_undefined(self, fields: list[Value]) -> Formula:
        """Is the condition undefined for some receiver?"""
        defined = self._for_all_receivers(
            fields, lambda env: self.here.defined(self.condition, env)
        )
        return negation(defined)

    def _for_all_receivers(self, fields: list[Value], body: Callable[[Env], Formula]) -> Formula:
        """Does `body` hold for every process that can receive the message?"""
        # The declared fields come first, then the receiver and the sender, if the message has them.
        env: Env = dict(zip(self.receive.fields, fields, strict=False))
        if self.receive.sender:
            env[self.receive.sender] = fields[-1]
        ident = self.ident
        if ident is None:
            return body(env)
        if self.is_addressed:
            return body({**env, "self": fields[len(self.receive.fields)]})
        return self.theory.for_all(
            ident, lambda x: implies(self.theory.fits(ident, x), body({**env, "self": x}))
        )
