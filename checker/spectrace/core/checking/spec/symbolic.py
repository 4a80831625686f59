"""Checks an instance on decision diagrams (`--engine symbolic`).

engines/symbolic/ finds the reachable states, and among them those in which a property, a step or
the check for deadlocks fails. The reference interpreter then examines the nearest of these as its
own search would, so the failure and the length of its trace are those of the other engines. The
temporal properties follow in their order, once all else holds.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from functools import partial
from itertools import accumulate, islice

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    enforce_limits,
    memory_limit,
    seconds_left,
)
from spectrace.core.base.errors import Disagreement, UnsupportedError, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.audit_diagram import CycleAudit, audit_diagram
from spectrace.core.checking.spec.conclusion import SpecConclusion, copy_failure
from spectrace.core.checking.spec.search import add_vacuous
from spectrace.core.engines.liveness import (
    conclude_liveness,
    mark_unfinished,
    replay_lasso,
    report_liveness_violation,
)
from spectrace.core.engines.native.kernels.diagrams import diagram_fields as d
from spectrace.core.engines.native.vacuous import find_antecedents
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.replay import confirm_trace, replay_trace
from spectrace.core.engines.results import UNMEASURED, Progress, Result, Trace, Verdict
from spectrace.core.engines.symbolic.conditions import UNDEFINED, Conditions, find_violating_steps
from spectrace.core.engines.symbolic.cycles import Cycles, find_unrecoverable
from spectrace.core.engines.symbolic.graph import GUARD, Graph
from spectrace.core.engines.symbolic.lassos import LassoSearch
from spectrace.core.engines.symbolic.planning import Planner
from spectrace.core.engines.symbolic.steps import CUT, ERROR, Run
from spectrace.core.engines.vacuity import IDLE, NOT_WITH_REDUCTION
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.liveness import quantifier_cases
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.symmetry import skip_symmetric
from spectrace.core.spec.typed.values import Value
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import address_space_left, available_memory, memory_in_use

POLL_SECONDS = 0.05  # between two looks at the memory, and two reports of progress
QUIET_SECONDS = 0.5  # a shorter check shows no progress
MEMORY_SHARE = 0.7  # of what is free, if the user sets no limit
LEFT_OUT = "--engine symbolic checks neither nested formulas nor refinement"


def refuse_unsupported(instance: Instance, options: SearchOptions) -> None:
    """Raises UsageError or UnsupportedError for what needs a list of the states."""
    if flags := options.list_state_flags():
        raise UsageError(f"{flags[0]} cannot be combined with --engine symbolic")
    if instance.view:
        place = instance.model.place(instance.model.instances[instance.name].view[0])
        raise UnsupportedError(f"{place}: --engine symbolic takes no `view`", "remove the view")


def search_symbolic(
    instance: Instance, options: SearchOptions, end: float | None
) -> SpecConclusion:
    refuse_unsupported(instance, options)
    if options.reduce:
        hint = "--reduce alone tries both, and takes the first verdict"
        raise UsageError("--reduce cannot be combined with --engine symbolic", hint)
    simple = tuple(x for x in instance.temporal if x.kind != "nested")
    nested = [x.name for x in instance.temporal if x.kind == "nested"]
    conclusion = SymbolicCheck(
        replace(instance, temporal=simple, refinements=()), options, end
    ).run()
    places = instance.model.locate_behavioural()
    for name in (*nested, *(x.name for x in instance.refinements)):
        remedy = "check it with another engine"
        conclusion.result.omit(
            NotChecked(
                Unchecked.PROPERTY,
                name,
                LEFT_OUT,
                remedy,
                Weight.GAP,
                Cause.UNSUPPORTED,
                places[name],
            )
        )
    return conclusion


class SymbolicCheck:
    """The check of an instance without refinements. A nested formula raises UnsupportedError.

    `on_safety` is told what holds so far, before each temporal property.
    """

    def __init__(self, instance: Instance, options: SearchOptions, end: float | None) -> None:
        self.given = instance
        self.instance = with_unlimited_capacities(instance)
        self.options = options
        self.end = end
        free = MEMORY_SHARE * min(available_memory(), address_space_left())
        self.memory = int(min(free, options.limits.max_memory or free))
        self.has_rival = False  # a search, which finds near failures and takes the hopeless cases
        self.on_safety: Callable[[SpecConclusion], None] = lambda _: None
        self._safety: Result | None = None
        self._suspects = d.EMPTY
        self.result = Result(Verdict.UNKNOWN, engine="symbolic", exhaustive=False)
        self.planner: Planner | None = None
        self._has_failed = False
        self._started = self._polled = perf_counter()
        self._memory_before = memory_in_use()

    @with_deep_stack
    @phase("search")
    def run(self) -> SpecConclusion:
        cpu_started = time.thread_time()
        try:
            with enforce_limits(self.end, memory_limit(self.memory)):
                result = self._decide()
        except STOPS as stop:
            result = Result(Verdict.UNKNOWN, engine="symbolic", exhaustive=False)
            result = result if self._safety is None else self._safety
            result = mark_unfinished(result, name_stop(stop))
            result.peak_memory_bytes = self.result.peak_memory_bytes
            if self._has_failed:
                warning = "the diagram has a failure, whose trace was not found yet"
                result.warnings = [*result.warnings, warning]
        finally:
            if self.planner:
                self.planner.search.forest.close()
        result.safety = self._safety
        result.seconds = {"explore": perf_counter() - self._started}
        result.cpu_seconds = time.thread_time() - cpu_started
        return SpecConclusion(result, self.given, self.instance, self.end)

    def _poll(self) -> None:
        """Keeps to the limits in any thread, and reports the progress."""
        if perf_counter() < self._polled + POLL_SECONDS:
            return
        seconds_left(self.end)
        used = max(0, memory_in_use() - self._memory_before)
        if used > self.memory or (self.has_rival and self.planner and self.planner.is_hopeless()):
            raise MemoryLimitExceeded
        self.result.peak_memory_bytes = max(self.result.peak_memory_bytes, used)
        if self.options.progress and perf_counter() > self._started + QUIET_SECONDS:
            nodes = self.planner.search.forest.fields[d.MADE] if self.planner else 0
            seconds = perf_counter() - self._started
            self.options.progress(Progress(0, 0, 0, 0, seconds, used, nodes=nodes))
        self._polled = perf_counter()

    def _decide(self) -> Result:
        initial = []
        for state in initial_states(self.instance):
            self._poll()
            if is_within_bound(self.instance, state):
                initial.append(state)
            else:
                self.result.excluded += 1
        if not initial:
            return self.result.concluded(())
        self.planner = Planner(self.instance, initial, self.memory, self._poll)
        states = self.planner.find_states(self._fails_early)
        self._adopt_search()
        if states is not None and not self._has_suspects(states):
            self.has_rival = False  # it is too late to give up
            result = self._report_success(states)
            if result.verdict is Verdict.HOLDS and self.instance.temporal:
                return self._check_liveness(states, result)
            return result
        if self._suspects:
            return self._report_failure(lambda layer: self.forest.select(layer, self._suspects))
        return self._report_failure(self._select_errors)

    def _adopt_search(self) -> None:
        assert self.planner
        self.search = self.planner.search
        self.forest = self.search.forest
        self.conditions = Conditions(self.search)

    def _has_suspects(self, states: int) -> bool:
        self._suspects = self.forest.unite_all(self._list_suspects(states))
        return bool(self._suspects)

    def _fails_early(self) -> bool:
        """Searches breadth first, and checks the properties whenever the depth has doubled."""
        if self.has_rival:
            return False
        self._adopt_search()
        seen = accumulate(self.search.list_layers(), self.forest.unite)
        return any(self._has_suspects(x) for depth, x in enumerate(seen) if depth.bit_count() == 1)

    def _select(self, condition: ir.Expr, states: int, *values: Value) -> int:
        rewritten = self.search.steps.reader.rewrite(condition)
        return self.conditions.select(rewritten, {}, states, *values)

    def _select_errors(self, states: int) -> int:
        failing = (run for run in self.search.finished if run.end == ERROR)
        return self.forest.select(states, self.search.make_guards(failing))

    def _list_suspects(self, states: int) -> Iterator[int]:
        """Yields the states that fail, in a set for each way to do so. Some sets are empty."""
        search = self.search
        yield self._select_errors(states)
        for prop, _ in self.instance.asked():
            yield self._select(prop.expr, states, UNDEFINED)
            if prop.kind in ("invariant", "lemma"):
                yield self._select(prop.expr, states, False)
        steps = [run for run in search.finished if run.end != ERROR]
        for prop in self.instance.properties:
            if prop.kind == "step":
                rewritten = search.steps.reader.rewrite(prop.expr)
                yield from find_violating_steps(search, rewritten, steps, states)
        if self.options.deadlock and self.instance.terminal != TRUE:
            own = (run for run in search.finished if run.action.is_own)
            stuck = self.forest.reject(states, search.make_guards(own))
            yield self._select(self.instance.terminal, stuck, False)

    def _list_layers(self, select: Callable[[int], int], further: int = 0) -> list[int]:
        """The layers up to the first in which `select` finds a state, and some further ones."""
        layers = []
        following = self.search.list_layers()
        for layer in following:
            layers.append(layer)
            if select(layer):
                return [*layers, *islice(following, further)]
        raise Disagreement("the diagram has a state to which no trace leads")

    def _trace(self, layers: list[int], last: tuple[int, ...]) -> Trace:
        trace = replay_trace(self.instance, self.search.trace_back(layers, last))
        confirm_trace(self.instance, trace)
        return trace

    def _trace_to_nearest(self, states: int) -> Trace:
        select = partial(self.forest.select, patterns=states)
        *layers, last = self._list_layers(select)
        return self._trace(layers, next(self.forest.list_paths(select(last))))

    def _report_failure(self, select: Callable[[int], int]) -> Result:
        self._has_failed = True
        # An invariant that fails after a step takes precedence over a property of that step.
        layers = self._list_layers(select, further=1)
        seen = self.forest.unite_all(layers)
        nearest = {}
        for suspects in filter(None, self._list_suspects(seen)):
            found = (self.forest.select(layer, suspects) for layer in layers)
            depth, states = next(pair for pair in enumerate(found) if pair[1])
            nearest[next(self.forest.list_paths(states))] = depth
        starts = [(self.search.cells.join_state(path), depth) for path, depth in nearest.items()]
        failure = ReferenceSearch(self.instance, None, self.options.deadlock).examine(starts)
        if failure.trace is None:
            raise Disagreement("the reference interpreter finds no failure where the diagram does")
        last = next(self.forest.list_paths(self.search.encode(failure.trace.initial)))
        before = self._trace(layers[: nearest[last]], last)
        trace = Trace(before.initial, (*before, *failure.trace), failure.trace.fault)
        result = copy_failure(self.result, failure.with_(trace=trace))
        return result.with_(distinct_states=self.forest.count(seen), stopped_by=StopCause.EVENT)

    def _happens(self, runs: list[Run], states: int) -> bool:
        """A reachable state has given each answer, so only a run without any needs a test."""
        if any(run.known for run in runs):
            return True
        return bool(self.forest.select(states, self.search.make_guards(runs)))

    def _report_success(self, states: int) -> Result:
        result = self.result
        runs = self.search.finished
        result.distinct_states = self.forest.count(states)
        result.cut = int(self._happens([run for run in runs if run.end == CUT], states))
        result.exhaustive = not (result.cut or result.excluded)
        for name in (action.name for action in self.instance.actions):
            own = [run for run in runs if run.action.name == name]
            own = [run for run in own if run.action.is_own or run.end != CUT]
            result.fired[name] = int(self._happens(own, states))
        goals = {x.name: x.expr for x in self.instance.properties if x.kind == "reachable"}
        witnesses = {name: self._select(goal, states, True) for name, goal in goals.items()}
        result.witnesses = {name: UNMEASURED for name, own in witnesses.items() if own}
        for name in filter(witnesses.get, self.options.witnesses):
            trace = self._trace_to_nearest(witnesses[name])
            result.witness_traces[name], result.witnesses[name] = trace, len(trace)
        result = result.concluded(goals)
        if result.verdict is Verdict.HOLDS and not self.options.reduce:
            self._add_vacuous(result, self.instance, states)
        elif self.options.reduce and any(find_antecedents(replace(self.given, temporal=()))):
            result.omit(NOT_WITH_REDUCTION)  # as the reduced search would, if it had won
        if self.options.deadlock and self.instance.may_idle and self._has_idle_state(states):
            result.omit(IDLE)
        if self.options.audit:
            result.audit = audit_diagram(self.search, states, witnesses, self.options, self.end)
        return result

    def _has_idle_state(self, states: int) -> bool:
        graph = Graph(self.search, states, self.instance.idle_ghosts)
        own = (step for step in (*graph.steps, *graph.cut) if step.run.action.is_own)
        idle = self.forest.reject(states, graph.unite(own, GUARD))
        return bool(self._select(self.instance.terminal, idle, False))

    def _add_vacuous(self, result: Result, instance: Instance, states: int) -> None:
        add_vacuous(result, instance, lambda e: bool(self._select(e, states, True, UNDEFINED)))

    def _check_liveness(self, states: int, safety: Result) -> Result:
        instance, options = self.instance, self.options
        result = safety.with_()
        cycles = None
        audit = CycleAudit(self.search, states, options, self.end)
        for prop in instance.temporal:
            self._safety = safety
            self.on_safety(SpecConclusion(safety, self.given, instance, self.end))
            if prop.kind == "nested":
                raise UnsupportedError(LEFT_OUT)
            cycles = cycles or Cycles(Graph(self.search, states), self.conditions)
            if (trace := self._find_counterexample(cycles, prop)) is not None:
                return report_liveness_violation(instance, result.with_(audit=None), prop, trace)
            result.audit = result.audit and audit.run(prop, result.audit)
            if safety.exhaustive and not instance.unhidden:  # see hidden_ghosts.py
                safety = safety.with_(holding=(*safety.holding, prop.name))
        if options.reduce and options.strict:  # the rules of the reduced search for liveness
            result.omissions = []  # it had only the entry that vacuity is skipped
            self._add_vacuous(result, instance, states)
        elif options.reduce:
            self._add_vacuous(result, replace(instance, properties=()), states)
        return conclude_liveness(result)

    def _find_counterexample(self, cycles: Cycles, prop: Temporal) -> Trace | None:
        if prop.kind == "recoverable":
            goals = self._select(prop.first, cycles.graph.states, True)
            lost = find_unrecoverable(cycles.graph, goals)
            self._has_failed = bool(lost)
            return self._trace_to_nearest(lost) if lost else None
        cases = quantifier_cases(prop)
        if self.options.symmetry:
            cases = skip_symmetric(self.instance, cases, lambda env: tuple(env.values()))
        for env in cases:
            if violation := cycles.find_violation(prop, env):
                self._has_failed = True
                lasso = LassoSearch(cycles, violation).run()
                return replay_lasso(self.instance, lasso, self.search.decode)
        return None
