"""Calls functions on the machines of a Ray cluster, with a limit on concurrent calls.

`test --ray` and sweeps use it to run independent checks in parallel. A call whose process dies, or
that overruns its time limit, gives a `CallFailure`, so the other calls go on. An exception that the
function itself raises is raised in the caller.
"""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from spectrace.distributed.cluster import RayCluster

# extra seconds after a call's time limit, since its process may have to start first
GRACE_SECONDS = 60.0
POLL_SECONDS = 0.5  # between checks of the time limits


@dataclass(frozen=True)
class RemoteCall:
    """A call of a module-level function, whose arguments may be Ray object references.

    key: identifies the call among the results.
    limit: its time limit in seconds.
    """

    key: Any
    function: Callable[..., Any]
    args: tuple[Any, ...]
    limit: float | None = None


@dataclass(frozen=True)
class CallFailure:
    """A call that gave no result. late: it overran its time limit."""

    seconds: float
    late: bool
    why: str


@dataclass
class CallPool:
    """The calls in progress. most: the maximum number of concurrent calls."""

    cluster: RayCluster
    most: int
    # For the Ray reference of each result: the call, and when it was started.
    running: dict[Any, tuple[RemoteCall, float]] = field(default_factory=dict)

    def results(self, calls: Iterable[RemoteCall]) -> Iterator[tuple[Any, Any]]:
        """Yields the key of each call with its result or `CallFailure`, in order of completion."""
        ray = self.cluster.ray
        waiting = deque(calls)
        remote = ray.remote(num_cpus=1, max_retries=0, scheduling_strategy="SPREAD")(_call)
        try:
            while waiting or self.running:
                while waiting and len(self.running) < self.most:
                    call = waiting.popleft()
                    self.running[remote.remote(call.function, *call.args)] = call, time.monotonic()
                done, _ = ray.wait(list(self.running), timeout=POLL_SECONDS)
                for ref in done:
                    call, started = self.running.pop(ref)
                    yield call.key, self._fetch_result(ref, started)
                for ref, (call, started) in list(self.running.items()):
                    seconds = time.monotonic() - started
                    if call.limit is not None and seconds > call.limit * 1.1 + GRACE_SECONDS:
                        self._cancel(ref)
                        reason = "it did not end at the time limit"
                        yield call.key, CallFailure(seconds, True, reason)
        finally:
            for ref in list(self.running):
                self._cancel(ref)

    def _fetch_result(self, ref: Any, started: float) -> Any:
        ray = self.cluster.ray
        try:
            return ray.get(ref)
        except ray.exceptions.RayTaskError as error:
            raise error.cause from None
        except ray.exceptions.RayError as error:
            lines = str(error).splitlines() or [type(error).__name__]
            return CallFailure(time.monotonic() - started, False, f"its process ended: {lines[0]}")

    def _cancel(self, ref: Any) -> None:
        del self.running[ref]
        self.cluster.ray.cancel(ref, force=True)


def _call(function: Callable[..., Any], *args: Any) -> Any:
    return function(*args)
