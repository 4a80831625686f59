"""The search of `check --ray`: it starts here, and moves to a cluster once it has many states.

Small levels are faster without a network. So the search runs here until it has LOCAL_STATES states
or its memory is full, and many searches end before that. Otherwise it hands its levels over to the
workers, and continues from there (__init__.py). A search that resumes from a checkpoint goes to the
cluster at once.

A property that needs the whole state graph, such as liveness, cannot be checked on the cluster. If
there is one, a search that finds no violation there gives `unknown`.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial, reduce
from operator import or_
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.checkpoint import SHARED, SearchFolder
from spectrace.core.engines.native.searching.external import SearchClock
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.search import MemorySearch, SearchOutcome
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.system.clocks import perf_counter
from spectrace.distributed.cluster import RayCluster
from spectrace.distributed.copies import remove_stale_copies
from spectrace.distributed.search import DistributedSearch, ShareLost, StatesLost
from spectrace.distributed.worker import SpecWorker, Workers, WorkerTask

LOCAL_STATES = 1 << 20  # states found locally before the workers take over


def run_locally(
    make_search: Callable[[Limits], MemorySearch], limits: Limits
) -> tuple[MemorySearch, SearchOutcome, bool]:
    """Searches the first levels on this machine.

    Returns the search, its outcome, and whether that is final. If not, the cluster continues.
    """
    stays_local = limits.max_states is not None and limits.max_states <= LOCAL_STATES
    local = make_search(limits if stays_local else replace(limits, max_states=LOCAL_STATES))
    outcome = local.run()
    # The cluster takes over only finished levels (`has_levels`), and only if nothing was found.
    if outcome.stopped_by == StopCause.MEMORY and local.has_levels and not outcome.events:
        return local, outcome, False
    if stays_local or outcome.stopped_by != StopCause.STATES:
        return local, outcome, True
    if local.has_levels:
        return local, outcome, False
    local = make_search(replace(limits, max_depth=0))  # the initial states exceed LOCAL_STATES
    outcome = local.run()
    return local, outcome, outcome.stopped_by != StopCause.DEPTH


@contextmanager
def reporting_losses() -> Iterator[None]:
    """Turns the loss of a worker that cannot be made good into an error for the user."""
    try:
        yield
    except ShareLost as error:
        reason = str(error) or "a worker ended before it had saved anything"
        hint = "if their memory was full: --max-memory SIZE is for each worker"
        raise StatesLost(reason, hint) from None


def write_checkpoint(
    cluster: RayCluster,
    folder: SearchFolder,
    layout_hash: str,
    sizes: list[int],
    counters: SearchCounters,
    **more: Any,
) -> None:
    """Writes what a search needs to resume, besides the copies of the shares (copies.py).

    sizes: the number of states in each level. more: further entries, for TLA+.
    Raises UsageError if a worker's copy is not in the folder, as the machines then do not share it.
    """
    owners = len(cluster.places)
    for me, place in enumerate(cluster.places):
        if not (folder.path / f"{me}-of-{owners}").exists():
            raise UsageError(
                f"{place.name} cannot access {folder.path.resolve()}",
                "--save needs a folder that all machines share",
            )
    folder.write(SHARED, layout_hash, {"sizes": sizes, "owners": owners, **vars(counters), **more})
    remove_stale_copies(folder.path, owners)


class DistributedExploration(Exploration):
    """The exploration of a `.spec` instance that may move to a cluster."""

    def __init__(
        self, instance: Instance, cluster: RayCluster, symmetry: bool = True, deadlock: bool = True
    ) -> None:
        super().__init__(instance, symmetry, deadlock)
        self.cluster = cluster

    @property
    def in_memory(self) -> bool:  # type: ignore[override]
        return not isinstance(self.search, DistributedSearch)

    def _run_search(
        self,
        limits: Limits,
        threads: int,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        *_: Any,
    ) -> SearchOutcome:
        if folder:
            self._cleanup.callback(folder.hold())
        # If there is a checkpoint, `saved[1]` has the entries that `write_checkpoint` has written.
        saved = folder.read(self._hash_layout()) if folder else None
        clock = SearchClock(perf_counter(), time.process_time(), self.end)
        if saved:
            saved[1]["witnesses"] = self._renumber(saved[1]["witnesses"], lambda row: row)
            initial = self._make_local_search(limits, threads, None)
            return self._run_on_cluster(limits, progress, folder, clock, initial, saved[1])
        if folder:
            remove_stale_copies(folder.path)
        make_search = partial(self._make_local_search, threads=threads, progress=progress)
        local, outcome, is_over = run_locally(make_search, limits)
        if is_over:
            return outcome
        return self._run_on_cluster(limits, progress, folder, clock, local)

    def _make_local_search(
        self, limits: Limits, threads: int, progress: Callable[[Progress], None] | None
    ) -> MemorySearch:
        self.search = search = MemorySearch(
            self._make_kernel(), limits, threads, progress, self._plan_upgrade()
        )
        return search

    def _run_on_cluster(
        self,
        limits: Limits,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        clock: SearchClock,
        local: MemorySearch,
        saved: dict[str, Any] | None = None,
    ) -> SearchOutcome:
        """Continues on the cluster, from the levels of the local search or from a checkpoint."""
        count = len(self.cluster.places)
        sizes = saved["sizes"] if saved else []
        counters = SearchCounters.from_saved(saved) if saved else local.counters()
        # The workers need one known state to fill their caches with: see `Share`.
        rows = local.initial_states() if saved else next(local.states())
        assert rows is not None
        task = WorkerTask(
            SpecWorker.pack(self, rows[0].copy()),
            count,
            self.instance.model.name,
            limits.max_memory,
            folder.path.resolve() if folder else None,
        )
        record = (
            partial(write_checkpoint, self.cluster, folder, self._hash_layout()) if folder else None
        )
        with reporting_losses():
            self.workers = Workers(self.cluster, task, len(sizes), saved["owners"] if saved else 0)
            search = DistributedSearch(
                local.kernel, limits, self.workers, counters, clock, progress, sizes, record
            )
            self.search = search
            return search.run(() if saved else local.hand_over())

    def _build_result(self, outcome: SearchOutcome) -> Result:
        result = super()._build_result(outcome)
        # The name of a property that needs the whole state graph, if there is one.
        name = self._graph_property
        if self.in_memory or name is None or result.verdict is not Verdict.HOLDS:
            return result
        message = f"{name} needs all states on one machine, without --ray"
        return result.with_(
            verdict=Verdict.UNKNOWN, exhaustive=False, stopped_by=StopCause.MEMORY, message=message
        )

    def true_somewhere(self, conditions: list[Expr]) -> set[Expr]:
        if self.in_memory:
            return super().true_somewhere(conditions)
        return set().union(*self.workers.ask("true_somewhere", conditions))

    def true_antecedents(self) -> int:
        if self.in_memory:
            return super().true_antecedents()
        return int(reduce(or_, self.workers.ask("true_antecedents")))
