"""Evaluates single states with the terms that proofs use, for `check --crosscheck`.

A bug in the Boolean encoding could prove something false. To expose one, this fixes all bits of a
concrete state, and reads from the solver which predicates are true there, which actions are
enabled, and whether one has an evaluation error. proofs/crosscheck.py compares that with the
compiled machine code. A *predicate* is a condition that a search looks for, such as that an
invariant is violated.
"""

from __future__ import annotations

import z3

from spectrace.core.interface.runtime import TimeLimitExceeded, dataclass, enforce_deadline
from spectrace.core.interface.spec import Instance, State, lower
from spectrace.proofs.smt.bits import Bit, any_of, is_true_in, term
from spectrace.proofs.smt.direct import variable
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.template import Template
from spectrace.proofs.smt.timeouts import is_satisfiable


@dataclass(frozen=True)
class SymbolicEvaluation:
    """What the solver's terms say about one state."""

    hits: list[bool]  # the value of each encoded predicate
    enabled: list[bool]  # whether each action is enabled
    faulty: bool  # whether some action has an evaluation error


class NotAState(Exception):
    """The solver's encoding rejects a state as invalid."""


class SymbolicEvaluator:
    """Evaluates the terms of one instance. Raises TooLarge if they are too large.

    Encoding stops at the deadline `end`, leaving out some properties or all actions.
    """

    def __init__(self, instance: Instance, end: float | None = None) -> None:
        self.template = t = Template(lower(instance))
        # The predicates, then whether each action is enabled, and last whether one has an error.
        conditions: list[Bit] = []
        self.predicates = 0  # how many are encoded
        try:
            with enforce_deadline(end):
                for p in t.program.predicates:
                    conditions.append(t.predicate(p))
                    self.predicates = len(conditions)
                guards = [
                    any_of(r.guard for r in t.rules if r.action == i)
                    for i in range(len(t.program.actions))
                ]
                conditions += [*guards, any_of(f.guard for f in t.faults)]
        except TimeLimitExceeded:
            del conditions[self.predicates :]
        self.actions = max(0, len(conditions) - self.predicates - 1)
        self.names = [variable(f"asked {i}") for i in range(len(conditions))]
        self.negated = [z3.Not(b) for b in t.pre.bits]
        self.solver = z3.SolverFor("QF_FD")
        self.solver.add(
            term(t.is_state), *(n == term(a) for n, a in zip(self.names, conditions, strict=True))
        )

    def __call__(self, state: State, end: float | None = None) -> SymbolicEvaluation:
        """Evaluates the encoded predicates and actions in a state.

        Raises NotAState, and TimeLimitExceeded if there is no answer by `end`.
        """
        bits = zip(self.template.pre.bits, self.negated, self._encode(state), strict=True)
        if not is_satisfiable(self.solver, end, [b if on else off for b, off, on in bits]):
            raise NotAState
        model = self.solver.model()
        values = [is_true_in(model, name) for name in self.names]
        of_actions = values[self.predicates :]  # empty if the actions were not encoded
        return SymbolicEvaluation(values[: self.predicates], of_actions[:-1], any(of_actions[-1:]))

    def _encode(self, state: State) -> list[Bit]:
        """The bits of a state in the template."""
        here = FiniteExpressions({})
        t = self.template
        return [
            b
            for v, kind in t.program.vars.items()
            for b in t.pre.write(v, kind, here.constant(kind, state[v]))
        ]
