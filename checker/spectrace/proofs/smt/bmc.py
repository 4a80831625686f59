"""Bounded model checking: are there counterexamples of 0, 1, 2, … steps?

The queries come in the order of a breadth-first search, so the first violation is the one that a
search reports. All steps but the last must change the state, as in every shortest counterexample.
If no behaviour of this kind has more steps, all have been checked, and the properties hold.

One incremental solver holds the path, and gets a copy of the transition relation (template.py) for
each further step. A violation is asked for under an assumption literal, so that the question does
not stay in the solver. Two things save work: paths that differ only by a renaming of identities are
mostly excluded (order.py), and properties that turn out to be inductive are not checked further.
"""

from __future__ import annotations

from collections.abc import Callable

import z3

from spectrace.core.interface.errors import STOPS, Disagreement, StopCause, name_stop
from spectrace.core.interface.runtime import (
    Progress,
    TimeLimitExceeded,
    cap_timeout,
    dataclass,
    enforce_deadline,
    perf_counter,
)
from spectrace.core.interface.search import (
    Finding,
    Result,
    Trace,
    Verdict,
    evaluate_property,
    find_errors,
    is_deadlock,
    replay_trace,
)
from spectrace.core.interface.spec import Instance, State, lower
from spectrace.proofs.smt import timeouts
from spectrace.proofs.smt.bits import all_of, both, is_true_in, negation, term
from spectrace.proofs.smt.cti import find_property
from spectrace.proofs.smt.initial import check_initial_values
from spectrace.proofs.smt.order import Order
from spectrace.proofs.smt.plan import NO_START
from spectrace.proofs.smt.template import Bad, Template

INDUCTIVE_AT = 2  # the path length at which inductive properties are dropped
MAX_CONFLICTS = 5000  # the solver's budget for finding the inductive properties


@dataclass(frozen=True)
class BmcFinding:
    """A violation, with the states and actions of the path to it."""

    bad: Bad
    states: list[State]
    actions: list[int]


class Bmc:
    """Checks the paths of one instance, of increasing length.

    The terms come from a `Template`: `t.at(x, n)` is x in state or step n of the path, `t.inside`
    says that a state is within the `bound` of the instance, `t.moves` that a step takes an action,
    and `t.changes` that it changes the state. A `Bad` is a possible violation, and its `rank` is
    the kind: "invariant", "step" (a property of steps), "fault" (an evaluation error) or
    "deadlock", by falling priority. Its condition `when` is about a state in `bad_states`, and
    about a step in `bad_steps`. A condition is a term, or Python's True or False if it is constant.

    Step n leads from state n to state n + 1. It may also take no action and change nothing, so
    adding it to the solver does not exclude a deadlock in state n. *Level* n is the check of the
    paths with n steps.
    """

    def __init__(
        self, instance: Instance, deadlock: bool = True, time_limit: float | None = None
    ) -> None:
        self.started = perf_counter()
        self.instance = instance
        self.end = None if time_limit is None else self.started + time_limit
        self.template = t = Template(lower(instance))
        self.bad_states = [
            b for b in t.bad_states if b.when is not False and (deadlock or b.rank != "deadlock")
        ]
        self.bad_steps = [b for b in t.bad_steps if b.when is not False]
        self.solver = z3.SolverFor("QF_FD")  # finite domains, which Z3 solves by SAT
        self.witnesses: dict[str, Trace] = {}  # for each `reachable` property that is met
        self.length = 0  # the number of steps in the solver's path
        self.literals = 0  # the number of assumption literals so far
        self.cut = False  # does the bound exclude a reachable state?
        self.relation = z3.And([term(b) for b in t.relation])
        self.order = Order(t)
        self.solver.add(t.at(t.is_initial, 0), *self.order.start())
        self.compiled = perf_counter() - self.started

    def run(self, depth: int, progress: Callable[[Progress], None] | None = None) -> Result:
        """Checks behaviours of up to `depth` steps.

        Verdict.HOLDS only if no behaviour has more steps.
        """
        checked_depth = -1
        stopped_by: StopCause | None = StopCause.DEPTH
        finding = None
        try:
            with enforce_deadline(self.end):
                if not check_initial_values(self.template.program, cap_timeout(self.end, None)):
                    raise TimeLimitExceeded
                for n in range(depth + 1):
                    finding = self._check_level(n)
                    if finding:
                        stopped_by = StopCause.EVENT
                        break
                    if not self._sat():  # no behaviour has n steps
                        stopped_by = None
                        break
                    self._find_witnesses(n)
                    checked_depth = n
                    if progress:
                        progress(Progress(0, 0, 0, n, perf_counter() - self.started, 0))
        except STOPS as stop:
            stopped_by = name_stop(stop)
        return self._build_result(checked_depth, stopped_by, finding)

    # one level

    def _check_level(self, n: int) -> BmcFinding | None:
        """Returns the first violation after n steps, or None.

        It extends the solver's path as needed, and sets `cut` if state n can be outside the bound.
        Last, it asserts that state n is within the bound and differs from the one before. So the
        solver becomes unsatisfiable once no behaviour has n such steps.
        """
        t = self.template
        if n == INDUCTIVE_AT:
            self._drop_inductive()
        inside = t.at(t.inside, n)
        # This adds the step into state n. The initial state has none.
        changes = t.at(t.changes, n - 1) if self._extend(n - 1) else True
        advances = z3.And(inside, changes)
        if not self.cut and t.inside is not True:
            self.cut = self._sat(self._literal_for(t.at(negation(t.inside), n)))
        candidates = [(bad, z3.And(advances, t.at(bad.when, n))) for bad in self.bad_states]
        for bad in self.bad_steps:  # step properties are about the step into state n
            if n and bad.rank == "step":
                candidates.append((bad, t.at(both(bad.when, t.moves), n - 1)))
        for bad in self.bad_steps:  # evaluation errors are about a step from it
            if bad.rank != "step":
                self._extend(n)
                candidates.append((bad, z3.And(advances, t.at(both(bad.when, t.moves), n))))
        finding = self._first(candidates, n)
        self.solver.add(advances)
        return finding

    def _drop_inductive(self) -> None:
        """Stops checking the violations that no step from a good state reaches.

        A *good* state is any state within the bound that has none of the `bad_states`, reachable or
        not. A path goes on only from good states, so such a violation cannot be the first.

        `bad` begins with all violations. Those that a step reaches in a model of the solver leave
        it, until there is no model. The rest are dropped. If the solver gives up, none is.
        """
        t = self.template
        solver = z3.SolverFor("QF_FD")
        solver.set("max_conflicts", MAX_CONFLICTS)
        good = all_of([t.is_state, t.inside, *(negation(b.when) for b in self.bad_states)])
        solver.add(t.at(good, 0), t.at(self.relation, 0))
        advances = z3.And(t.at(t.changes, 0), t.at(t.inside, 1))
        bad = {b: z3.And(advances, t.at(b.when, 1)) for b in self.bad_states}
        bad |= {b: t.at(both(b.when, t.moves), 0) for b in self.bad_steps}
        while bad:
            solver.add(z3.Or(list(bad.values())))  # implies the disjunctions before it
            answer = timeouts.check(solver, cap_timeout(self.end, None), end=self.end)
            if answer == z3.unsat:
                break
            if answer == z3.unknown:
                return
            model = solver.model()
            bad = {b: x for b, x in bad.items() if not is_true_in(model, x)}
        self.bad_states = [b for b in self.bad_states if b not in bad]
        self.bad_steps = [b for b in self.bad_steps if b not in bad]

    def _extend(self, n: int) -> bool:
        """Adds step n to the path unless it is there already.

        Returns whether there is such a step: n >= 0.
        """
        if n >= self.length:
            self.solver.add(self.template.at(self.relation, n), self.order.at(n))
            self.length = n + 1
        return n >= 0

    def _first(self, candidates: list[tuple[Bad, z3.BoolRef]], n: int) -> BmcFinding | None:
        """Returns the candidate violation of the highest priority that can occur, or None.

        If there is none, their negations are asserted, which helps with the next level.
        """
        if not candidates:
            return None
        any_violation = self._literal_for(z3.Or([x for _, x in candidates]))
        if not self._sat(any_violation):
            self.solver.add(z3.Not(any_violation), *(z3.Not(x) for _, x in candidates))
            return None
        for b, x in sorted(candidates, key=lambda a: (Finding.RANKS[a[0].rank], a[0].index)):
            if self._sat(self._literal_for(x)):
                return BmcFinding(b, *self._path(n))
        raise AssertionError("a disjunction is satisfiable, but none of its parts")

    def _find_witnesses(self, n: int) -> None:
        for name, bit in self.template.reachable.items():
            if (
                name not in self.witnesses
                and bit is not False
                and self._sat(self._literal_for(self.template.at(bit, n)))
            ):
                self.witnesses[name] = replay_trace(self.instance, *self._path(n))

    # the solver

    def _sat(self, *assumptions: z3.BoolRef) -> bool:
        return timeouts.is_satisfiable(self.solver, self.end, *assumptions)

    def _literal_for(self, x: z3.BoolRef) -> z3.BoolRef:
        """A literal that implies a term, to be assumed in a check."""
        self.literals += 1
        name = z3.Bool(f"ask {self.literals}")
        self.solver.add(z3.Implies(name, x))
        return name

    def _path(self, n: int) -> tuple[list[State], list[int]]:
        """The states of the path in the model, and the actions taken."""
        model = self.solver.model()
        actions = [self.template.action_taken(model, i) for i in range(n)]
        return [self.template.state(model, i) for i in range(n + 1)], actions

    # the result

    def _build_result(
        self, depth: int, stopped: StopCause | None, finding: BmcFinding | None
    ) -> Result:
        """Returns the result of a run that has checked the paths of up to `depth` steps.

        depth: -1 if not even an initial state has passed.
        stopped: None if no behaviour is longer.
        """
        total = perf_counter() - self.started
        result = Result(Verdict.UNKNOWN, engine="smt", depth=depth, stopped_by=stopped)
        result.exhaustive = stopped is None and not self.cut
        result.seconds = {
            "compile": self.compiled,
            "explore": total - self.compiled,
            "total": total,
        }
        result.witnesses = {n: len(t) for n, t in self.witnesses.items()}
        result.witness_traces = self.witnesses
        if finding:
            return self._confirm(result, finding)
        if stopped is not None:
            return result
        missing = [n for n in self.template.reachable if n not in self.witnesses]
        # There is no verdict if a missing witness may lie beyond the bound, or if no initial state
        # is within it.
        if self.cut and (missing or depth < 0):
            return result.with_(stopped_by=StopCause.BOUND)
        if depth < 0:
            return result.with_(message=NO_START)
        if missing:
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=missing[0],
                message="no reachable state is a witness",
            )
        return result.with_(verdict=Verdict.HOLDS)

    def _confirm(self, result: Result, finding: BmcFinding) -> Result:
        """Replays a violation in the reference interpreter. Raises Disagreement."""
        bad = finding.bad
        trace = replay_trace(self.instance, finding.states, finding.actions)
        last = finding.states[-1]
        prop = find_property(self.instance, bad.property)
        if bad.rank == "deadlock":
            if is_deadlock(self.instance, last):
                return result.with_(verdict=Verdict.DEADLOCK, trace=trace)
        elif bad.rank == "fault":
            errors = find_errors(self.instance, last, prop)
            location = None
            if bad.site and bad.site.span:
                location = self.instance.model.place(bad.site)  # type: ignore[arg-type]
            if errors:
                error = next((error for error in errors if error.place == location), errors[0])
                return result.with_error(error, trace)
        else:
            assert prop
            states = finding.states[-2:] if prop.kind == "step" else [last]
            if evaluate_property(self.instance, prop, *states) is False:
                return result.with_(verdict=Verdict.VIOLATED, property=prop.name, trace=trace)
        raise Disagreement(f"the solver's {bad.rank} {bad.property or ''} does not replay")


def check(
    instance: Instance,
    depth: int,
    deadlock: bool = True,
    time_limit: float | None = None,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Checks the behaviours of an instance of up to `depth` steps, within a time limit.

    Raises BindError if an initial value has an error, and Disagreement (a bug)."""
    started = perf_counter()
    try:
        with enforce_deadline(None if time_limit is None else started + time_limit):
            search = Bmc(instance, deadlock, time_limit)
    except STOPS as stop:
        spent = perf_counter() - started
        seconds = {"compile": spent, "explore": 0.0, "total": spent}
        result = Result(Verdict.UNKNOWN, engine="smt", depth=-1, stopped_by=name_stop(stop))
        return result.with_(exhaustive=False, seconds=seconds)
    return search.run(depth, progress)
