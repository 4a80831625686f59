"""The lowered program from which native code and solver terms are generated: total expressions,
choices, conditions, Checks and assignments to finite variables. See lowering.py.
"""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass
from spectrace.base.source import Span
from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.types import Type


@dataclass(frozen=True)
class ErrorSite:
    """A place where a spec fault can happen."""

    text: str
    span: Span | None
    kind: ir.ErrorKind = ir.ErrorKind.UNDEFINED

    @staticmethod
    def of(check: ir.Check) -> ErrorSite:
        return ErrorSite(check.fault, check.span, check.kind)


@dataclass(frozen=True)
class StateCheck:
    """A total condition on a state that the search reports when it is true. kind: "invariant"
    (`expr` is its negation), "fault" (`expr` says that the property `name` faults), "reachable".
    `index`: the rank, see Instance.asked.
    """

    kind: str
    name: str
    index: int
    expr: ir.Expr
    site: ErrorSite | None = None


@dataclass(frozen=True)
class StepCheck:
    """A step property over a state and the next one.

    `checks`: conditions without which it faults. `expr`: total.
    """

    name: str
    checks: tuple[ir.Check, ...]
    expr: ir.Expr


@dataclass(frozen=True)
class ProgramAction:
    """An action whose `body` has a choice for everything, parameters included. `way`: the locals
    that distinguish its instances for fairness: the process, the parameters and the message (in a
    fifo network: the sender).
    """

    name: str
    body: tuple[ir.Stmt, ...]
    way: tuple[ir.Local, ...] = ()


@dataclass(frozen=True)
class Program:
    """A lowered instance.

    `initial`: the statements that make an initial state. `steps`: the step properties.
    """

    instance: Instance
    vars: dict[str, Type]
    initial: tuple[ir.Stmt, ...]
    actions: tuple[ProgramAction, ...]
    predicates: tuple[StateCheck, ...]
    steps: tuple[StepCheck, ...]
    bound: ir.Expr | None
    terminal: ir.Expr
