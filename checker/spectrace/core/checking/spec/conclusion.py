"""The outcome of a search or of random walks in an instance of a `.spec` file, and its report.

Capacities are enlarged when a value overflows them. So the outcome keeps the instance as it ended
up, for decoding and explaining traces.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from spectrace.core.base.deadline import enforce_limits, memory_limit
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.field_tables import read_fields
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.interface import Conclusion
from spectrace.core.checking.options import shorten_limits
from spectrace.core.engines.results import Limits, Result, Verdict

if TYPE_CHECKING:
    from spectrace.core.base.command_result import CommandResult
    from spectrace.core.report.crosscheck import CrossCheck
    from spectrace.core.report.watch import WatchedExpressions
    from spectrace.core.spec.typed.instance import Instance

SCENARIO_STATES = 200_000


@dataclass
class SpecConclusion(Conclusion):
    instance: Instance
    """The instance, with the capacities that were needed."""
    shown: Instance | None = None
    """The instance of the counterexample, if that needs other capacities or hidden variables."""
    end: float | None = None
    """The time limit, which also applies to the explanation."""

    @property
    def has_failure(self) -> bool:
        return self.result.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN)

    @property
    def has_safety_failure(self) -> bool:
        return self.result.trace is not None and self.result.trace.loop is None


def add_scenarios(conclusion: SpecConclusion, limits: Limits, end: float | None) -> Result:
    """Returns the result after the scenarios, which are checked if nothing else has failed."""
    from spectrace.core.engines.order import nothing_failed

    instance, result = conclusion.instance, conclusion.result
    if not (instance.scenarios and nothing_failed(result)):
        return result
    from spectrace.core.models.spec.scenarios import check_scenarios

    if result.is_renumbered and not limits.max_states:  # scenarios have the real, endless numbers
        limits = replace(limits, max_states=SCENARIO_STATES)
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            return check_scenarios(instance, result, shorten_limits(limits, end))
    except STOPS as stop:
        safety = result if result.verdict is Verdict.HOLDS else result.safety
        return result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop), safety=safety)


def copy_failure(result: Result, failure: Result) -> Result:
    """The counts of one result, with the verdict and the counterexample of another."""
    names = ("verdict", "property", "message", "place", "error_kind", "trace")
    return result.with_(**{name: getattr(failure, name) for name in names})


@dataclass(frozen=True)
class SpecReporter:
    """Makes the report of a result when it is first read: the explanation may take a while."""

    instance: Instance
    deadlock: bool
    threads: int
    limits: Limits
    witnesses: tuple[str, ...]
    end: float | None
    cross: CrossCheck | None
    watched: WatchedExpressions | None

    def __call__(self, result: Result) -> CommandResult:
        from spectrace.core.report.spec import SpecReport

        settings = {name: getattr(self, name) for name in read_fields(type(self))}
        return SpecReport(result=result, **settings)
