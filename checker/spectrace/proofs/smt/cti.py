"""Finds the smallest counterexample to induction (CTI), and replays it.

Smallest means that numbers are negative only as far as they must be, and then that the first state
has the fewest facts (elements of sets, options that are not none, true booleans); ties go to the
earliest values of enums and numbers. The reference interpreter confirms that the last step or state
shows the failure, and that the states in the induction hypothesis satisfy all lemmas and
invariants.

A CTI is a step that breaks a property, from a state that satisfies all properties but may be
unreachable. The user has to read that state to see which lemma is missing, and the solver's first
model is full of irrelevant values. So the model is shrunk by further queries, as long as time
allows.
"""

from __future__ import annotations

import z3

from spectrace.core.interface.errors import Disagreement
from spectrace.core.interface.runtime import dataclass, perf_counter, replace
from spectrace.core.interface.search import (
    LocatedError,
    Trace,
    evaluate_property,
    find_errors,
    is_deadlock,
    replay_steps,
)
from spectrace.core.interface.spec import Instance, Property, ir
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bits import is_true_in
from spectrace.proofs.smt.cells import FACT, NEGATIVE
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.timeouts import check


@dataclass(frozen=True)
class Cti:
    """A counterexample to induction."""

    query: Query
    trace: Trace  # starts in a state that satisfies the query's hypothesis
    minimal: bool  # whether no counterexample has fewer facts
    fault: LocatedError | None = None  # the evaluation error in the last state


class Minimiser:
    """Looks for the smallest model of one refuted query."""

    def __init__(self, induction: Induction, query: Query, seconds: float) -> None:
        self.induction = induction
        self.query = query
        self.end = perf_counter() + seconds
        self.solver = induction.make_solver()
        self.solver.add(induction.condition(query))
        t = induction.template
        self.row = t.row(0)
        # The bits of the first state, by kind (cells.py). A number or enum has a bit for each of
        # its values, in ascending order. These are the `others`, and `negative` has those for
        # numbers below 0.
        self.facts = [b for b, kind in zip(self.row, t.pre.kinds, strict=True) if kind == FACT]
        self.others = [b for b, kind in zip(self.row, t.pre.kinds, strict=True) if kind != FACT]
        self.negative = [b for b, k in zip(self.row, t.pre.kinds, strict=True) if k == NEGATIVE]
        self.model: z3.ModelRef | None = None

    def run(self) -> tuple[z3.ModelRef | None, bool]:
        """A model (None if there was no time), and whether it is known to be the smallest."""
        if not self._sat():
            return None, False
        # Each stage fixes its result for the next. The lowest numbers are avoided first, and in the
        # end the earliest action is preferred.
        minimal = (
            self._prefer_false(self.negative[::-1])
            and self._minimise_facts()
            and self._prefer_false(self.facts)
            and self._prefer_false(self.others)
            and self._prefer_false(self.induction.template.selected(self.induction.k - 1))
        )
        return self.model, minimal

    def _sat(self, *more: z3.BoolRef) -> bool | None:
        """Solves under more assumptions, and keeps the model. None if there is no answer."""
        left = self.end - perf_counter()
        if left <= 0:
            return None
        answer = check(self.solver, left, *more, end=self.end)
        if answer == z3.sat:
            self.model = self.solver.model()
        return None if answer == z3.unknown else bool(answer == z3.sat)

    def _is_true(self, b: z3.BoolRef) -> bool:
        return is_true_in(self.model, b)

    def _minimise_facts(self) -> bool:
        """Minimises the number of facts, and asserts it."""
        while n := sum(map(self._is_true, self.facts)):
            fewer = z3.Bool(f"fewer than {n}")
            self.solver.add(z3.Implies(fewer, z3.PbLe([(b, 1) for b in self.facts], n - 1)))
            answer = self._sat(fewer)
            if answer is None:
                return False
            if not answer:
                self.solver.add(z3.PbLe([(b, 1) for b in self.facts], n))
                return True
        self.solver.add([z3.Not(b) for b in self.facts])
        return True

    def _prefer_false(self, bits: list[z3.BoolRef]) -> bool:
        """Makes as many bits false as possible, from the last to the first."""
        for b in reversed(bits):
            answer = not self._is_true(b) or self._sat(z3.Not(b))
            if answer is None:
                return False
            self.solver.add(z3.Not(b) if answer else b)
        return True


def find_cti(
    induction: Induction, query: Query, seconds: float = 10.0, *assumed: z3.BoolRef
) -> Cti | None:
    """The smallest counterexample that can be found in this time. Raises Disagreement (a bug)."""
    minimiser = Minimiser(induction, query, seconds)
    minimiser.solver.add(*assumed)
    model, minimal = minimiser.run()
    if model is None:
        return None
    template = induction.template
    k = induction.k
    # The number of steps to show. An error or deadlock is in the last state of the hypothesis.
    length = {p.INITIALLY: 0, p.IMPLIED: 0, p.PRESERVED: k, p.STEP: k}.get(query.kind, k - 1)
    states = [template.state(model, i) for i in range(length + 1)]
    actions = [template.action_taken(model, i) for i in range(length)]
    trace = replay_steps(induction.instance, states, actions)
    return confirm_cti(induction.instance, Cti(query, trace, minimal))


def confirm_cti(instance: Instance, cti: Cti) -> Cti:
    """Checks a counterexample with the reference interpreter, and adds its error, if it has one.

    Raises Disagreement.
    """
    query = cti.query
    states = cti.trace.states
    if query.kind in (p.PRESERVED, p.STEP):
        assumed_states = states[:-1]
    elif query.kind in (p.INITIALLY, p.IMPLIED):
        assumed_states = []
    else:
        assumed_states = states
    hypotheses = [x for x in instance.properties if x.kind in ("invariant", "lemma")]
    for state in assumed_states:
        for lemma in hypotheses:
            if evaluate_property(instance, lemma, state) is not True:
                raise Disagreement(f"{lemma.name} should hold before the step, but does not")

    prop = find_property(instance, query.target)
    errors = []
    if query.kind == p.FAULT:
        errors = find_errors(instance, states[-1], None)
        confirmed = bool(errors)
    elif query.kind == p.DEADLOCK:
        confirmed = is_deadlock(instance, states[-1])
    elif prop is None:
        confirmed = False
    elif query.kind == p.STEP:
        confirmed = evaluate_property(instance, prop, states[-2], states[-1]) is not True
    elif query.kind == p.DEFINED:
        confirmed = not isinstance(evaluate_property(instance, prop, states[-1]), bool)
    else:
        confirmed = evaluate_property(instance, prop, states[-1]) is not True
    if not confirmed:
        raise Disagreement(
            f"the solver refutes {query.kind} {query.target or ''}, "
            "the reference interpreter does not"
        )
    return replace(cti, fault=errors[0] if errors else None)


def find_property(instance: Instance, name: str | None) -> Property | None:
    """The property of this name; `bound` and `terminal` count as properties.

    For a refinement it is an expression that has an error wherever one of its mappings has."""
    parts = [x for x in instance.properties if x.name == name]
    parts = parts or [x for x, _ in instance.asked() if x.name == name]
    if not parts:
        return None
    expr = parts[-1].expr
    for part in reversed(parts[:-1]):
        expr = ir.Let(expr.type, "#mapping", part.expr, expr)
    return replace(parts[0], expr=expr)
