"""Bounded model checking: are there counterexamples of 0, 1, 2, … steps?

The queries come in the order of a breadth-first search, so the first violation is the one that a
search reports.  All steps but the last must change the state, as in every shortest counterexample.
If no behaviour of this kind has more steps, all have been checked, and the properties hold.
"""

from __future__ import annotations

import time
from collections.abc import Callable

import z3

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    seconds_left,
)
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.lowering import lower
from spectrace.core.typed.instance import Instance
from spectrace.engines.replay import (
    Disagreement,
    evaluate_property,
    find_errors,
    is_deadlock,
    replay_trace,
)
from spectrace.engines.results import Finding, Progress, Result, State, Trace, Verdict
from spectrace.engines.smt.bits import all_of, both, negation
from spectrace.engines.smt.cti import named
from spectrace.engines.smt.initial import check_initial_values
from spectrace.engines.smt.order import Order
from spectrace.engines.smt.plan import NO_START
from spectrace.engines.smt.template import Bad, Template, term

INDUCTIVE_AT = 2  # the path length at which inductive properties are dropped
MAX_CONFLICTS = 5000  # the solver's budget for finding the inductive properties


class Stopped(Exception):
    """The solver gave up at the time limit."""


@dataclass(frozen=True)
class BmcFinding:
    """A violation, with the states and actions of the path to it."""

    bad: Bad
    states: list[State]
    actions: list[int]


class Bmc:
    """Paths of one instance, of increasing length."""

    def __init__(
        self, instance: Instance, deadlock: bool = True, time_limit: float | None = None
    ) -> None:
        self.started = time.perf_counter()
        self.instance = instance
        self.end = None if time_limit is None else self.started + time_limit
        self.template = t = Template(lower(instance))
        self.bad_states = [
            b for b in t.bad_states if b.when is not False and (deadlock or b.rank != "deadlock")
        ]
        self.bad_steps = [b for b in t.bad_steps if b.when is not False]
        self.solver = z3.SolverFor("QF_FD")
        self.witnesses: dict[str, Trace] = {}
        self.length = self.literals = 0
        self.cut = False  # does the bound exclude a reachable state?
        self.relation = z3.And([term(b) for b in t.relation])
        self.order = Order(t)
        self.solver.add(t.at(t.is_initial, 0), *self.order.start())
        self.compiled = time.perf_counter() - self.started

    def run(self, depth: int, progress: Callable[[Progress], None] | None = None) -> Result:
        """Checks behaviours of up to `depth` steps.

        Verdict.HOLDS only if no behaviour has more steps.
        """
        done = -1
        stopped = None
        found = None
        complete = False
        try:
            with enforce_deadline(self.end):
                if not check_initial_values(self.template.program, cap_timeout(self.end, None)):
                    raise Stopped
                for n in range(depth + 1):
                    found = self._level(n)
                    if found or not self._sat():
                        complete = not found
                        break
                    self._look_for_witnesses(n)
                    done = n
                    if progress:
                        progress(Progress(0, 0, 0, n, time.perf_counter() - self.started, 0))
        except (Stopped, TimeLimitExceeded):
            stopped = "time"
        except MemoryLimitExceeded:
            stopped = "memory"
        except KeyboardInterrupt:
            stopped = "interrupt"
        stopped = stopped or ("event" if found else None if complete else "depth")
        return self._result(done, stopped, found)

    # one level

    def _level(self, n: int) -> BmcFinding | None:
        """The first violation after n steps.  If there is none, asserts that state n is within the
        bound and differs from the one before.
        """
        t = self.template
        if n == INDUCTIVE_AT:
            self._drop_inductive()
        goes = z3.And(t.at(t.inside, n), t.at(t.changes, n - 1) if self._extend(n - 1) else True)
        self.cut = self.cut or (
            t.inside is not True and self._sat(self._literal_for(t.at(negation(t.inside), n)))
        )
        asked = [(b, z3.And(goes, t.at(b.when, n))) for b in self.bad_states]
        if n:
            asked += [
                (b, t.at(both(b.when, t.moves), n - 1)) for b in self.bad_steps if b.rank == "step"
            ]
        asked += [
            (b, z3.And(goes, t.at(both(b.when, t.moves), n)))
            for b in self.bad_steps
            if b.rank != "step" and self._extend(n)
        ]
        found = self._first(asked, n)
        self.solver.add(goes)
        return found

    def _drop_inductive(self) -> None:
        """Drops violations that no step from a good state reaches: they need not be checked at
        greater lengths.

        All violations are candidates at first.  Those that occur in a model are taken off the list,
        until there is no model.
        """
        t = self.template
        solver = z3.SolverFor("QF_FD")
        solver.set("max_conflicts", MAX_CONFLICTS)
        if self.end is not None:
            solver.set("timeout", max(1, int(seconds_left(self.end) * 1000)))
        fine = all_of([t.is_state, t.inside, *(negation(b.when) for b in self.bad_states)])
        solver.add(t.at(fine, 0), t.at(self.relation, 0))
        goes = z3.And(t.at(t.changes, 0), t.at(t.inside, 1))
        bad = {b: z3.And(goes, t.at(b.when, 1)) for b in self.bad_states}
        bad |= {b: t.at(both(b.when, t.moves), 0) for b in self.bad_steps}
        while bad:
            solver.add(z3.Or(list(bad.values())))  # implies the disjunctions before it
            answer = solver.check()
            if answer == z3.unsat:
                break
            if answer == z3.unknown:
                return
            model = solver.model()
            bad = {
                b: x for b, x in bad.items() if not z3.is_true(model.eval(x, model_completion=True))
            }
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

    def _first(self, asked: list[tuple[Bad, z3.BoolRef]], n: int) -> BmcFinding | None:
        """The violation to report.

        If there is none, their negations are asserted, which helps with the next level.
        """
        if not asked:
            return None
        some = self._literal_for(z3.Or([x for _, x in asked]))
        if not self._sat(some):
            self.solver.add(z3.Not(some), *(z3.Not(x) for _, x in asked))
            return None
        for b, x in sorted(asked, key=lambda a: (Finding.RANKS[a[0].rank], a[0].index)):
            if self._sat(self._literal_for(x)):
                return BmcFinding(b, *self._path(n))
        raise AssertionError("a disjunction is satisfiable, but none of its parts")

    def _look_for_witnesses(self, n: int) -> None:
        for name, bit in self.template.reachable.items():
            if (
                name not in self.witnesses
                and bit is not False
                and self._sat(self._literal_for(self.template.at(bit, n)))
            ):
                self.witnesses[name] = replay_trace(self.instance, *self._path(n))

    # the solver

    def _sat(self, *asked: z3.BoolRef) -> bool:
        if self.end is not None:
            self.solver.set("timeout", max(1, int(seconds_left(self.end) * 1000)))
        answer = self.solver.check(*asked)
        if answer == z3.unknown:
            if self.solver.reason_unknown() in ("interrupted", "interrupted from keyboard"):
                raise KeyboardInterrupt
            raise Stopped
        return bool(answer == z3.sat)

    def _literal_for(self, x: z3.BoolRef) -> z3.BoolRef:
        """A literal that implies a term, to be assumed in a check."""
        self.literals += 1
        name = z3.Bool(f"ask {self.literals}")
        self.solver.add(z3.Implies(name, x))
        return name

    def _path(self, n: int) -> tuple[list[State], list[int]]:
        """The states of the path in the model, and the actions taken."""
        t = self.template
        model = self.solver.model()
        actions = []
        for i in range(n):
            chosen = (
                r for r, s in zip(t.rules, t.selected(i), strict=True) if z3.is_true(model.eval(s))
            )
            actions.append(next(chosen).action)
        return [t.state(model, i) for i in range(n + 1)], actions

    # the result

    def _result(self, depth: int, stopped: str | None, found: BmcFinding | None) -> Result:
        total = time.perf_counter() - self.started
        result = Result(Verdict.UNKNOWN, engine="smt", depth=depth, stopped_by=stopped)
        result.exhaustive = stopped is None and not self.cut
        result.seconds = {
            "compile": self.compiled,
            "explore": total - self.compiled,
            "total": total,
        }
        result.witnesses = {n: len(t) for n, t in self.witnesses.items()}
        result.witness_traces = self.witnesses
        if found:
            return self._report(result, found)
        if stopped is not None:
            return result
        missing = [n for n in self.template.reachable if n not in self.witnesses]
        # a witness may lie beyond the bound, or no state is within it
        if self.cut and (missing or depth < 0):
            return result.with_(stopped_by="bound")
        if depth < 0:
            return result.with_(message=NO_START)
        if missing:
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=missing[0],
                message="no reachable state is a witness",
            )
        return result.with_(verdict=Verdict.HOLDS)

    def _report(self, result: Result, f: BmcFinding) -> Result:
        """The result for a violation, confirmed by replay in `meaning`.  Raises Disagreement."""
        trace = replay_trace(self.instance, f.states, f.actions)
        last = f.states[-1]
        prop = named(self.instance, f.bad.property)
        if f.bad.rank == "deadlock":
            agreed = is_deadlock(self.instance, last)
            result = result.with_(verdict=Verdict.DEADLOCK, trace=trace)
        elif f.bad.rank == "fault":
            found = find_errors(self.instance, last, prop)
            agreed = bool(found)
            place = None
            if f.bad.site and f.bad.site.span:
                place = self.instance.model.place(f.bad.site)  # type: ignore[arg-type]
            same_place = [error for error in found if error.place == place]
            if found:
                result = result.with_error((same_place or found)[0], trace)
        else:
            assert prop
            states = [last] if prop.kind != "step" else f.states[-2:]
            agreed = evaluate_property(self.instance, prop, *states) is False
            result = result.with_(verdict=Verdict.VIOLATED, property=prop.name, trace=trace)
        if not agreed:
            raise Disagreement(f"the solver's {f.bad.rank} {f.bad.property or ''} does not replay")
        return result


def check(
    instance: Instance,
    depth: int,
    deadlock: bool = True,
    time_limit: float | None = None,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Checks the behaviours of an instance of up to `depth` steps, within a time limit.

    Raises BindError if an initial value has an error, and Disagreement (a bug)."""
    started = time.perf_counter()
    try:
        with enforce_deadline(None if time_limit is None else started + time_limit):
            search = Bmc(instance, deadlock, time_limit)
    except (TimeLimitExceeded, MemoryLimitExceeded) as over:
        spent = time.perf_counter() - started
        seconds = {"compile": spent, "explore": 0.0, "total": spent}
        why = "memory" if isinstance(over, MemoryLimitExceeded) else "time"
        return Result(
            Verdict.UNKNOWN,
            engine="smt",
            depth=-1,
            stopped_by=why,
            exhaustive=False,
            seconds=seconds,
        )
    return search.run(depth, progress)
