"""Evaluates single states with the solver terms that proofs use (template.py), to compare them with
another engine.
"""

from __future__ import annotations

import z3

from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline, seconds_left
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.lowering import lower
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Const
from spectrace.engines.results import State
from spectrace.engines.smt.bits import Bit, any_of
from spectrace.engines.smt.direct import variable
from spectrace.engines.smt.expr import FiniteExpressions
from spectrace.engines.smt.template import Template, term


@dataclass(frozen=True)
class Judged:
    """hits: is each encoded predicate true?

    enabled: has each action a step?  faulty: does some action run into a spec fault?
    """

    hits: list[bool]
    enabled: list[bool]
    faulty: bool


class NotAState(Exception):
    """The solver's encoding rejects a state as invalid."""


class SymbolicEvaluator:
    """Evaluates the terms of one instance.  Encoding stops at the deadline `end`, leaving out some
    properties or all actions.  Raises TooLarge if the terms are too large.
    """

    def __init__(self, instance: Instance, end: float | None = None) -> None:
        self.template = t = Template(lower(instance))
        asked: list[Bit] = []
        self.predicates = 0  # how many are encoded
        try:
            with enforce_deadline(end):
                for p in t.program.predicates:
                    asked.append(t.predicate(p))
                    self.predicates = len(asked)
                guards = [
                    any_of(r.guard for r in t.rules if r.action == i)
                    for i in range(len(t.program.actions))
                ]
                asked += [*guards, any_of(f.guard for f in t.faults)]
        except TimeLimitExceeded:
            del asked[self.predicates :]
        self.actions = max(0, len(asked) - self.predicates - 1)
        self.names = [variable(f"asked {i}") for i in range(len(asked))]
        self.negated = [z3.Not(b) for b in t.pre.bits]
        self.solver = z3.SolverFor("QF_FD")
        self.solver.add(
            term(t.is_state), *(n == term(a) for n, a in zip(self.names, asked, strict=True))
        )

    def __call__(self, state: State, end: float | None = None) -> Judged:
        """Raises NotAState, and Late if there is no answer by `end`."""
        bits = zip(self.template.pre.bits, self.negated, self.bits(state), strict=True)
        if end is not None:
            self.solver.set("timeout", max(1, int(1000 * seconds_left(end))))
        answer = self.solver.check([b if on else off for b, off, on in bits])
        if answer == z3.unknown:
            if "keyboard" in self.solver.reason_unknown():
                raise KeyboardInterrupt
            raise TimeLimitExceeded
        if answer == z3.unsat:
            raise NotAState
        model = self.solver.model()
        said = [bool(z3.is_true(model.eval(n))) for n in self.names]
        return Judged(
            said[: self.predicates], said[self.predicates : -1], any(said[self.predicates :][-1:])
        )

    def bits(self, state: State) -> list[Bit]:
        """The bits of a state in the template."""
        here = FiniteExpressions({})
        t = self.template
        return [
            b
            for v, kind in t.program.vars.items()
            for b in t.pre.write(v, kind, here.value(Const(kind, state[v]), {}))
        ]
