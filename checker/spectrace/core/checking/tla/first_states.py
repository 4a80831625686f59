"""Looks for a failure among the first states of a TLA+ model, and on a few walks.

`prove` does that for the properties that it cannot prove. Each search has a budget of work. That
spent by the reference evaluator tells what a state costs, and so how many machine code may search.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from copy import copy

from spectrace.core.base.deadline import enforce_limits, memory_limit, raise_if_stopped
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import Meter
from spectrace.core.checking.auditing.budget import limit_first_states
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.checking.walk_options import WalkOptions
from spectrace.core.engines.python import tla as reference
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.tla.semantics.context import Statistics
from spectrace.core.tla.semantics.model import Model

REFERENCE_UNITS = 200_000
REFERENCE_DEPTH = 100  # since the units of an operator do not grow with its operands
LASSO_FACTOR = 10  # by which a state costs more in a search for lassos
WALK_DEPTH = 100


class StateMeter(Meter):
    """Also counts the work for each state, by its position in the search from 1."""

    def __init__(self, statistics: Statistics) -> None:
        super().__init__(REFERENCE_UNITS)
        self.costs = Counter[int]()
        self._statistics = statistics

    def spend(self, units: int) -> None:
        self.costs[self._statistics.distinct - self._statistics.queue] += units
        super().spend(units)


def find_early_failure(
    opened: OpenModel, model: Model, limits: Limits, end: float, compiles: bool = True
) -> Result | None:
    """Searches `model`, which is that of `opened` with fewer claims.

    compiles: whether machine code and walks go on where the evaluator ends.

    Returns None if the evaluator fails or cannot expand a state, since a proof takes more.
    Raises TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt and the errors of `check`.
    """
    result = None
    for conclusion in _search(opened, model, limits, end, compiles):
        if conclusion.failure:
            is_error = conclusion.failure.error is not None
            return None if is_error else _open(opened, model).report(conclusion, SearchOptions())
        raise_if_stopped(conclusion.result.stopped_by)
        result = conclusion.result
    return result


def _open(opened: OpenModel, model: Model) -> TlaModel:
    opened = copy(opened)
    opened.evaluator = opened.evaluator.copy(quiet=True)
    opened.model = opened.evaluator.model = model
    return TlaModel(opened, {})


def _search(
    opened: OpenModel, model: Model, limits: Limits, end: float, compiles: bool
) -> Iterator[TlaConclusion]:
    safety = replace(model, temporal_properties=())
    evaluator = _open(opened, safety).opened.evaluator
    max_depth = REFERENCE_DEPTH if limits.max_depth is None else limits.max_depth
    meter = StateMeter(evaluator.statistics)
    with enforce_limits(end, memory_limit(limits.max_memory)), meter.running():
        found = reference.search(evaluator, reference.TlaSearchOptions(max_depth=max_depth))
    raise_if_stopped(found.stopped_by)
    is_large = found.stopped_by in (StopCause.WORK, StopCause.DEPTH)
    expanded = found.distinct - evaluator.statistics.queue - is_large  # the last may be unfinished
    if is_large and (expanded < 1 or not compiles):
        return

    def choose_options(cost: int) -> SearchOptions:
        if not is_large:
            return SearchOptions(replace(limits, max_states=found.distinct + 1), engine="python")
        costs = [cost * meter.costs[number] for number in range(1, expanded + 1)]
        brief = limit_first_states(limits, found.states, costs, found.depth)
        return SearchOptions(brief, engine="compiled")

    if found.outcome == "complete":
        yield TlaConclusion(Result(Verdict.HOLDS))
    elif not is_large or model.safety_properties or model.check_deadlock:
        yield (searched := _open(opened, safety).search(choose_options(1), end))
        if searched.result.stopped_by is None and not model.temporal_properties:
            return
    if model.temporal_properties:
        lasso = _open(opened, model).find_lasso(choose_options(LASSO_FACTOR), end)
        yield from filter(None, [lasso])
    if is_large:
        depth = min(WALK_DEPTH, 2 * expanded, limits.max_depth or WALK_DEPTH)
        walks = WalkOptions(0, 2 * expanded // depth, depth, model.check_deadlock, limits)
        yield _open(opened, model).walk_with_reference(replace(walks, swarm=False), end)[0]
