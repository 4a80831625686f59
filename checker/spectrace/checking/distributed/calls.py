"""Calls functions on the machines of a cluster, with a limit on concurrent calls."""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from spectrace.checking.distributed.cluster import RayCluster

# extra seconds after a call's time limit, since its process may have to start first
GRACE_SECONDS = 60.0
POLL_SECONDS = 0.5  # between checks of the time limits


@dataclass(frozen=True)
class RemoteCall:
    """A module-level function, its arguments (which may be Ray object references), and its time
    limit in seconds. `key` identifies the call among the results.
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
    running: dict[Any, tuple[RemoteCall, float]] = field(default_factory=dict)

    def results(self, calls: Iterable[RemoteCall]) -> Iterator[tuple[Any, Any]]:
        """Yields the key of each call with its result or Failure, in order of completion."""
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
                    call, since = self.running.pop(ref)
                    yield call.key, self._result(ref, since)
                for ref, (call, since) in list(self.running.items()):
                    if (
                        call.limit is not None
                        and time.monotonic() - since > call.limit * 1.1 + GRACE_SECONDS
                    ):
                        self._end(ref)
                        yield (
                            call.key,
                            CallFailure(
                                time.monotonic() - since, True, "it did not end at the time limit"
                            ),
                        )
        finally:
            for ref in list(self.running):
                self._end(ref)

    def _result(self, ref: Any, since: float) -> Any:
        ray = self.cluster.ray
        try:
            return ray.get(ref)
        except ray.exceptions.RayTaskError as why:
            raise why.cause from None
        except ray.exceptions.RayError as why:
            lines = str(why).splitlines() or [type(why).__name__]
            return CallFailure(time.monotonic() - since, False, f"its process ended: {lines[0]}")

    def _end(self, ref: Any) -> None:
        del self.running[ref]
        self.cluster.ray.cancel(ref, force=True)


def _call(function: Callable[..., Any], *args: Any) -> Any:
    return function(*args)


__all__ = ["CallFailure", "CallPool", "RemoteCall"]
