"""Checks each mutant of a TLA+ model, and finds all properties that notice it.

This is `spectrace weaken` for TLA+. A mutant is the model with one small edit (tla_changes.py), and
a property *notices* it by failing. The original is searched first, and must hold. If a mutant holds
too, its state graph is compared with the original's (tla_search.py): it is "same" if they are
equal, and otherwise "unnoticed", which hints at a missing property. At a limit it is "undecided".

A search ends at its first failure. If only that counted, `TypeOK` or a deadlock would take the
credit for most changes, and a good property would seem to notice nothing. So the search is repeated
without what has failed, until the rest holds.
"""

from __future__ import annotations

from collections.abc import Generator
from copy import copy
from dataclasses import replace
from functools import cache, lru_cache, reduce
from itertools import pairwise

from spectrace.core.base.deadline import cap_timeout, raise_if_stopped
from spectrace.core.base.errors import UsageError
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.assumptions import check_assumptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.interface.errors import StopCause
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.replay import Failure, Inspector, silence
from spectrace.core.tla.semantics.errors import AssertionFailed
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.values import State
from spectrace.experiments.mutants.tla_changes import TlaMutant
from spectrace.experiments.mutants.tla_search import Graph, GraphSearch
from spectrace.experiments.mutants.trials import MutantOutcome
from spectrace.experiments.mutants.verdicts import JudgeOptions

# Without types, a dropped guard often makes a model infinite, and its values ever larger. So the
# number of states alone does not bound the work. These limits are relative to the original.
DEPTH_FACTOR = 10
STATES_PER_LEVEL = 100  # a search may always have one level for so many of `max_states`
TIME_FACTOR = 50
MIN_SECONDS = 30
# Once a change is noticed, the search for further properties that notice it is shorter.
FURTHER_FACTOR = 3
FURTHER_STATES = 1_000
# How many canonical forms of states are cached. Most mutants have the same states, and
# canonicalizing under a symmetry is costly.
MAX_KEYS = 200_000


class TlaMutantRunner:
    """Tries changes of a TLA+ model. Creating it raises UsageError and SpecErrors."""

    def __init__(self, loading: TlaOptions, options: JudgeOptions) -> None:
        self.options = options
        self.opened = _open_model(loading, options.deadlock)
        self.model = self.opened.model
        self._original = TlaConclusion(Result(Verdict.UNKNOWN, stopped_by=StopCause.TIME))
        self._seconds: float | None = None  # for one search

    def report_original(self) -> TlaReport:
        """Returns the report of `check` for the unchanged model."""
        result = TlaModel(self.opened, {}).report(self._original, SearchOptions())
        report = result.reporter and result.reporter(result)
        assert isinstance(report, TlaReport)
        return report

    def run(self, mutants: list[TlaMutant]) -> Generator[MutantOutcome]:
        """Searches the original, and then yields the outcome of each mutant.

        Raises UsageError if the original does not hold, and an exception at the overall limits.
        """
        evaluator = silence(self.opened.evaluator)
        limits = Limits(self.options.max_states)
        check_assumptions(self.opened, limits, may_compile=True)
        canonicalizer = cache(lambda: Canonicalizer(evaluator))  # the search reports its errors
        graph = Graph(lru_cache(MAX_KEYS)(lambda state: canonicalizer().key(state)))
        started = perf_counter()
        self._original = self._search(self._prepare(None), limits, graph)
        self._check_original()
        self._seconds = max(MIN_SECONDS, TIME_FACTOR * (perf_counter() - started))
        if limits.max_states:
            depth = DEPTH_FACTOR * (self._original.result.depth + 1)
            limits = replace(limits, max_depth=max(depth, limits.max_states // STATES_PER_LEVEL))
        for mutant in mutants:
            yield self._judge(mutant, limits, graph)

    def _check_original(self) -> None:
        """Raises UsageError unless the unchanged model holds and has states."""
        name = " · ".join(self.report_original().names)
        result = self._original.result
        if result.stopped_by == StopCause.STATES:
            hint = "choose smaller constants with --config or -D, or raise --max-states"
            raise UsageError(f"{name} has more than {self.options.max_states:,} states", hint)
        if failure := self._original.failure:
            problem = f"does not hold ({_name_failure(failure)})"
        elif not self._original.holds:
            problem = "has no verdict"
        elif not result.distinct_states:
            problem = "has no initial state"
        else:
            return
        hint = "`spectrace check` shows why"
        raise UsageError(f"{name} {problem}, so no change can be noticed", hint)

    def _prepare(self, mutant: TlaMutant | None, asserts: bool = True) -> TlaModel:
        """Returns the model with a mutant's change, or for None the original.

        Its evaluator is a copy, with the `TLCSet` registers that the assumptions have left.
        asserts: do the `Assert`s in its actions stay?
        """
        opened = copy(self.opened)
        template = copy(opened.evaluator)
        opened.model = template.model = mutant.apply(self.model, asserts) if mutant else self.model
        opened.evaluator = template.copy()
        return TlaModel(opened, {})

    def _search(self, model: TlaModel, limits: Limits, graph: Graph | None) -> TlaConclusion:
        """Checks a model within the limits, and fills `graph` if one is given."""
        seconds = cap_timeout(self.options.end, self._seconds)
        end = None if seconds is None else perf_counter() + seconds
        options = SearchOptions(replace(limits, time_limit=seconds))
        search = GraphSearch(model.opened, options, end)
        search.graph = graph
        conclusion = model.complete(search.run(), options, end)
        # The time limit of one search only leaves a mutant undecided. The overall one ends the run.
        is_own_limit = conclusion.result.stopped_by == StopCause.TIME and seconds == self._seconds
        if not is_own_limit:
            raise_if_stopped(conclusion.result.stopped_by)
        return conclusion

    def _judge(self, mutant: TlaMutant, limits: Limits, original: Graph) -> MutantOutcome:
        model = self._prepare(mutant)
        graph = Graph(original.key, original)
        conclusion = self._search(model, limits, graph)
        if conclusion.failure:
            most = FURTHER_FACTOR * len(original.states) + FURTHER_STATES
            limits = replace(limits, max_states=min(most, limits.max_states or most))
            names = self._list_failures(mutant, model, conclusion, limits)
            return MutantOutcome(mutant, "noticed", names)
        if not conclusion.holds:
            return MutantOutcome(mutant, "undecided")
        if graph.states == original.states and graph.edges == original.edges:
            return MutantOutcome(mutant, "same")
        more = bool(graph.path_to_new)
        less = not graph.states >= original.states
        steps = _label_steps(model.opened, graph.path_to_new)
        outcome = MutantOutcome(mutant, "unnoticed", more=more, less=less, steps=steps)
        outcome.joins_old_states = not graph.edges <= original.edges
        return outcome

    def _list_failures(
        self, mutant: TlaMutant, model: TlaModel, found: TlaConclusion, limits: Limits
    ) -> list[str]:
        """Returns the names of the failure in `found`, and of those that it has hidden.

        Each round turns off what has just failed (a property, the deadlock check, or all
        assertions), and searches again.
        """
        names = []
        asserts = True
        dropped: list[TlaConclusion] = []
        while failure := found.failure:
            names.append(_name_failure(failure))
            if failure.kind == "deadlock" or failure.formula in model.opened.model.properties:
                dropped.append(found)
                model = model.drop_failure(found)
            elif asserts and isinstance(failure.error, AssertionFailed):
                asserts = False
                # Removing the assertions starts from a fresh model, so drop the earlier failures
                # again.
                model = reduce(TlaModel.drop_failure, dropped, self._prepare(mutant, asserts))
            else:
                break  # no search gets past another error in an action
            if not (model.opened.model.properties or model.opened.model.check_deadlock):
                break
            found = self._search(model, limits, None)
        return list(dict.fromkeys(names))


def _open_model(loading: TlaOptions, deadlock: bool) -> OpenModel:
    """Loads the model. PlusCal is translated anew if that gives the same model, so that changes can
    be reported at the lines of the algorithm."""
    opened = OpenModel(loading, deadlock=deadlock)
    if opened.model.next is None:
        hint = "add a SPECIFICATION, or INIT and NEXT"
        raise UsageError("the configuration names no behaviour, so nothing can be changed", hint)
    algorithms = opened.model.algorithms
    is_same = all(each.translation == "matches" and not each.flags for each in algorithms)
    if algorithms and is_same and loading.pluscal is None:
        return OpenModel(replace(loading, pluscal="algorithm"), deadlock=deadlock)
    return opened


def _name_failure(failure: Failure) -> str:
    if failure.formula:
        return failure.formula.name
    return "deadlock" if failure.kind == "deadlock" else "spec fault"


def _label_steps(opened: OpenModel, path: list[State]) -> list[str]:
    """Returns the label of the action that takes each step of a path."""
    inspector = Inspector(opened.model, opened.evaluator)
    display = TlaDisplay(opened.model, opened.evaluator.order)
    labels = []
    for level, (before, after) in enumerate(pairwise(path), 1):
        steps = (step for step in inspector.list_steps(before, level) if step.state == after)
        labels.append(next(map(display.label, steps), "a random step"))
    return labels
