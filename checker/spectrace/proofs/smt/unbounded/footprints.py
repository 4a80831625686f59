"""Tells which paths through an action can change a property, so that a proof can skip the others.

A path is one way through the branches of an action. If it changes no variable and no kind of
message that an invariant reads, it preserves that invariant, and the solver is not asked. Symbolic
execution makes a new object for whatever it writes, so "unchanged" is a test of identity. In doubt,
as for `enabled`, the answer is that the property may change.
"""

from __future__ import annotations

from spectrace.core.interface.spec import Model, Property, ir, statements, walk_with_definitions
from spectrace.proofs.smt.unbounded.paths import ActionPath, SymbolicStep
from spectrace.proofs.smt.unbounded.removal import Discarded
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import Value


class Footprints:
    """Compares what properties read with what paths from one state change."""

    def __init__(self, model: Model, state: dict[str, Value], net: Net) -> None:
        self.model = model
        self.state = state
        self.net = net
        self.discarded = Discarded(model)
        stateful = (ir.Read, ir.Sent, ir.InFlight, ir.Enabled, ir.Byzantine)
        self.reads = {
            prop.name: [
                x for x in walk_with_definitions(model, prop.expr) if isinstance(x, stateful)
            ]
            for prop in model.properties
        }

    def may_falsify(self, prop: Property, step: SymbolicStep, path: ActionPath) -> bool:
        """Can the property be false after this path, even if all invariants were true before?"""
        return prop.kind == "step" or any(
            self._changes(x, step, path) for x in self.reads[prop.name]
        )

    def _changes(self, read: ir.Expr, step: SymbolicStep, path: ActionPath) -> bool:
        """Can the path change what a property reads here: a variable, or a kind of message?"""
        if isinstance(read, ir.Read):
            return path.state[read.var] is not self.state[read.var]
        if not isinstance(read, ir.Sent):
            return True
        if path.net is self.net:
            return False
        if step.kind != "action" or step.action is None:
            return True
        # The network is a single object, so the action's text tells which messages may change.
        changed = {s.message for s in statements(step.action.body) if isinstance(s, ir.Send)}
        changed.update(self.discarded.affected_by(step))
        if step.action.receive and self.model.network.kind != "set":
            changed.add(step.action.receive.message)
        return read.message in changed
