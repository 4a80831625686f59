"""Removes the messages that their handlers `discard` from the network of a proof for any size.

After a step, a message remains if it was there or was sent, and some possible receiver does not
discard it.

Invariant: a step removes the same messages as in an instance (spec/instantiate/discard.py).
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.interface.spec import Action, Model, ir, statements, walk_with_definitions
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.paths import SymbolicStep
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    implies,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.shapes import Env, NotEncodable, Value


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
            if any(isinstance(node, ir.Sent | ir.InFlight) for node in nodes):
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
