"""The portfolio (rival.py) of a check without `--reduce`: adds a symbolic and a reduced search.

Most checks are short, so these start only if the growth of the levels predicts a long one.
"""

from __future__ import annotations

from spectrace.core.base.exits import StopCause
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.reach import estimate_seconds_to_end
from spectrace.core.checking.scheduler import SHARES, Method
from spectrace.core.checking.spec.rival import Race, allows_rivals
from spectrace.core.engines.results import Result
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import NetworkKind

LONG_SECONDS = 4.0  # a check that will take less in all has no rivals
LIVENESS_FACTOR = 2.5  # a check with liveness takes about this many times as long as its search


def wants_rivals(instance: Instance, options: SearchOptions) -> bool:
    same_counts = set() if instance.temporal else {"length"}  # a rival's lasso may be longer
    expects_counts = instance.expect and instance.expect.counts.keys() - same_counts
    needs_search = options.rivals is None or expects_counts or instance.refinements
    if instance.declared_backlog:  # which the diagrams would exceed
        return False
    return not (needs_search or options.reduce) and allows_rivals(instance, options)


def _may_reduce(instance: Instance) -> bool:
    """Could a reduced search win? Without a saving, it is a plain one with less time."""
    if instance.model.limited:  # a reduction would hide that the network overflows
        return False
    return instance.network is not NetworkKind.TCP and any(x.process for x in instance.actions)


class PlainRace(Race):
    def __init__(self, instance: Instance, options: SearchOptions, end: float | None) -> None:
        super().__init__(instance, options, end)
        self.methods = [Method.DIAGRAMS]
        if _may_reduce(instance):
            self.methods.append(Method.REDUCTION)

    def _is_due(self) -> bool:
        """Does the forecast say that the check will be long? A short one gets not even a thread."""
        seconds = self.scheduler.clock.elapsed
        if self.rivals or seconds < SHARES[Method.DIAGRAMS].start:
            return False
        total = seconds + estimate_seconds_to_end(self.scheduler.progress)
        return total * (LIVENESS_FACTOR if self.instance.temporal else 1) >= LONG_SECONDS

    def poll(self) -> None:
        if self._is_due():
            self._start_rivals()
        super().poll()

    def _finish_alone(self, stopped: Result) -> None:
        if stopped.stopped_by != StopCause.SIZE:  # more memory would not help an endless model
            self._start_rivals()
        super()._finish_alone(stopped)
