"""The steps of a model (actions and faults) and the paths through them, for any size."""

from __future__ import annotations

from typing import Any, NamedTuple

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import ir
from spectrace.core.typed.model import Action, InstanceDecl, Model
from spectrace.engines.smt.unbounded.expr import Env
from spectrace.engines.smt.unbounded.formula import F, is_true
from spectrace.engines.smt.unbounded.shapes import NotEncodable, Value
from spectrace.engines.smt.unbounded.state import Net


@dataclass(frozen=True)
class ActionPath:
    """One path through an action."""

    guards: tuple[F, ...]  # the path condition
    state: dict[str, Value]  # the variables at its end
    net: Net  # the network at its end
    env: Env  # the local names
    chosen: tuple[Any, ...] = ()  # the constants for its parameters and choices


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


def steps(model: Model, decl: InstanceDecl) -> list[SymbolicStep]:
    """All steps, with the names that they have in an instance (core/instantiate/bind.py).

    A process that stops changes no variable, but `step` properties are checked there, too.
    """
    result = [SymbolicStep(a.name, "action", a, a.process, span=a.span) for a in model.actions]
    for f in decl.faults:
        if f.kind in ("crash", "stop"):
            result.append(SymbolicStep(f"{f.kind} {f.target}", f.kind, None, f.target, span=f.span))
        elif f.kind in ("loss", "duplication"):
            name = f"{f.kind} of {f.target}" if f.target else f.kind
            messages = (f.target,) if f.target else tuple(model.messages)
            result.append(SymbolicStep(name, f.kind, None, None, messages, span=f.span))
        else:
            raise NotEncodable(f"the fault {f.kind}", "it can only be checked in an instance", f)
    return result


def add(guards: tuple[F, ...], g: F) -> tuple[F, ...]:
    return guards if is_true(g) else (*guards, g)
