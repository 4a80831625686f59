"""The data of symbolic execution in a proof for any size: steps, and the paths through them.

A *step* is an action of the spec, or a fault such as a crash or a lost message. steps.py runs each
from an arbitrary state, and forks at branches. A *path* is one outcome: the conditions under which
it is taken, and the state at its end, as terms over the first state.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Action, InstanceDecl, Model, ir
from spectrace.proofs.smt.unbounded.terms.formula import Formula, is_true
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import Env, Value
from spectrace.proofs.smt.unbounded.theories.byzantine import list_forgeries


@dataclass(frozen=True)
class ActionPath:
    """One path through an action."""

    guards: tuple[Formula, ...]  # the path condition
    state: dict[str, Value]  # the variables at its end
    net: Net  # the network at its end
    env: Env  # the local names
    chosen: tuple[Any, ...] = ()  # the constants for its parameters and choices

    def assume(self, condition: Formula) -> ActionPath:
        """The path with a further condition."""
        if is_true(condition):
            return self
        return replace(self, guards=(*self.guards, condition))

    def assign(self, var: str, value: Value) -> ActionPath:
        """The path with a new value for a variable."""
        return replace(self, state={**self.state, var: value})

    def bind(self, name: str, value: Value, constants: Sequence[Any] = ()) -> ActionPath:
        """The path with a further local name, whose value may be built from fresh constants."""
        return replace(self, env={**self.env, name: value}, chosen=(*self.chosen, *constants))


class StepPaths(NamedTuple):
    """All paths through one step."""

    completed: list[ActionPath]
    failing: list[ActionPath]  # those that end in an evaluation error


@dataclass(frozen=True)
class SymbolicStep(ir.Node):
    """An action of the model, or a fault of a process or of messages.

    kind: "action", or the kind of the fault.
    """

    name: str
    kind: str
    action: Action | None = None
    process: str | None = None
    messages: tuple[str, ...] = ()
    budget: ir.Expr | None = None  # how often an instance allows this fault


def list_steps(model: Model, decl: InstanceDecl) -> list[SymbolicStep]:
    """All steps, with the names that they have in an instance (spec/instantiate/bind.py).

    A process that stops changes no variable, but `step` properties are checked there, too.
    """
    result = [
        SymbolicStep(action.name, "action", action, action.process, span=action.span)
        for action in model.actions
    ]
    for fault in decl.faults:
        if fault.kind in ("crash", "stop"):
            result.append(
                SymbolicStep(
                    f"{fault.kind} {fault.target}",
                    fault.kind,
                    None,
                    fault.target,
                    (),
                    fault.budget,
                    span=fault.span,
                )
            )
        elif fault.kind in ("loss", "duplication"):
            name = f"{fault.kind} of {fault.target}" if fault.target else fault.kind
            messages = (fault.target,) if fault.target else tuple(model.messages)
            result.append(
                SymbolicStep(name, fault.kind, None, None, messages, fault.budget, span=fault.span)
            )
        else:
            assert fault.kind == "byzantine" and fault.target
            result += [
                SymbolicStep(action.name, fault.kind, action, fault.target, span=fault.span)
                for action in list_forgeries(model, fault.target)
            ]
    return result
