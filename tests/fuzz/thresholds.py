"""Lowers thresholds of the product, so that small specs take the code paths of large ones."""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from functools import cache
from importlib import import_module
from itertools import pairwise
from unittest.mock import patch

from spectrace import Limits
from spectrace.core.engines.native.kernels.search import round_fields
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.memory import is_paging
from spectrace.core.engines.native.searching.parallel import Rounds
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.searching.worker import Worker
from spectrace.core.system import IS_LINUX

Values = dict[str, object]  # by module and name, below spectrace

SEARCH = "core.engines.native.searching"
CODE = "core.engines.native.codegen"


class DealtRounds(Rounds):
    """Gives each thread its first chunk, and the last of these to the calling thread.

    On a small level, that thread would otherwise have taken all chunks before another one wakes.
    """

    def _expand(self, workers: list[Worker]) -> int:
        dealt = workers[: self._r[round_fields.CHUNKS]]
        for worker, (first, end) in zip(reversed(dealt), pairwise(self._bounds), strict=False):
            worker.put(SOURCE=first, END=end, NEXT_RECORD=-1)
        self._r[round_fields.NEXT_CHUNK] = len(dealt)
        return super()._expand(workers)


THREADS: Values = {
    f"{SEARCH}.search.Rounds": DealtRounds,
    f"{SEARCH}.search.PARALLEL_LEVEL": 2,
    f"{SEARCH}.search.SCANNED_ROWS": 4,
    f"{SEARCH}.partition.SHARED_GROUPS": 1,
    f"{SEARCH}.external.PARALLEL_LEVEL": 2,
    "core.engines.native.refinement.SHARED_STATES": 2,
    "core.engines.native.liveness.chunks.MIN_CHUNK": 3,
    "core.engines.native.liveness.chunks.ROUND_BYTES": 1000,
    "core.engines.native.liveness.helpers.SHARED_EDGES": 0,
    f"{SEARCH}.edge_log.SHARED_STATES": 1,
}
COMPRESSED: Values = {
    f"{SEARCH}.arena.MIN_WORDS": 1,
    f"{SEARCH}.arena.BLOCK_BITS": 2,
    f"{SEARCH}.arena.READ_BYTES": 400,
    f"{SEARCH}.search.FIRST_SLICE": 4,
    f"{SEARCH}.search.COMPRESS_FROM_BYTES": 0,
    f"{SEARCH}.search.COMPRESSED_BYTES": 1,
    f"{SEARCH}.search.COMPRESSION_SHARE": 1000,
    f"{SEARCH}.partition.WINDOW_BYTES": 200,
}
DISK: Values = {
    f"{SEARCH}.blockfile.BLOCK_ROWS": 8,
    f"{SEARCH}.external.CHUNK": 64,
    f"{SEARCH}.external.MERGE_STATES": 100,
    f"{SEARCH}.worker.FIRST_CAP": 64,
    f"{SEARCH}.partition.MAX_IDS": 3000,
}
PAGED: Values = {
    f"{SEARCH}.memory.UNPAGED_SHARE": 0,
    f"{SEARCH}.paging.MIN_BYTES": 256,
}
GROWING: Values = {
    "core.spec.typed.capacities.FIRST_ELEMENTS": 1,
    "core.spec.typed.capacities.FIRST_MAGNITUDE": 1,
    "core.spec.typed.capacities.FIRST_DEPTH": 1,
}
OPTIMISED: Values = {
    "core.engines.native.jit.compiled.SECONDS_PER_LINE": 0.0,
    f"{CODE}.lanes.UNOPTIMISED_SPLITS": 1000,
    "core.engines.native.viewed.IMPROVED_AFTER": 0.0,
}
REUSED_STATES: Values = {
    "core.engines.native.carry.MIN_TRANSITIONS": 0,
    "core.engines.reduction.sharing.MIN_STATES": 0,
    "core.engines.reduction.sharing.MIN_KEPT_SHARE": 0,
}
DIVIDED_AUDIT: Values = {
    "core.checking.auditing.division.MIN_UNITS": 0,
    "core.checking.auditing.division.UNITS_PER_STATE": 1 << 60,
    "core.checking.auditing.division.PROCESS_BYTES": 1,
    "core.checking.auditing.division.count_cores": lambda: 64,
}
FORKED_AUDIT: Values = {
    # This comes first, since its module copies the function of children when it is imported.
    "core.base.workers.can_fork": lambda: IS_LINUX,
    "core.checking.tla.forking.FORKED_STATES": 0,
    "core.checking.tla.forking.count_cores": lambda: 64,
    "core.checking.tla.forking.memory_in_use": lambda: 0,
    "core.base.children.can_fork": lambda: IS_LINUX,  # beside the threads of pytest
}
# The values of a group belong together.  A trial takes a random half of the groups.
GROUPS: list[Values] = [
    THREADS,
    COMPRESSED,
    PAGED,
    {f"{SEARCH}.parallel.STAGED_BYTES": 64, f"{SEARCH}.worker.BATCH_BYTES": 0},
    {f"{SEARCH}.worker.FIRST_CAP": 2},
    {f"{SEARCH}.partition.FIRST_BITS": 1, f"{SEARCH}.partition.HELD_ENTRIES": 0},
    {f"{SEARCH}.checkpoint.FIRST_SAVE_SECONDS": 0.0, f"{SEARCH}.checkpoint.CHUNK": 5},
    {f"{SEARCH}.memory_levels.RESTORE_CHUNK": 3, f"{SEARCH}.finished.PIECE_BYTES": 400},
    REUSED_STATES,
    {
        "core.engines.native.liveness.edge_collector.FIRST_CAP": 1,
        "core.engines.native.liveness.edge_collector.FIRST_TABLE_ROWS": 1,
    },
    {"core.sizing.widening.TRIAL": Limits(max_states=5, max_memory=1 << 28)},
    {"proofs.trial_sizes.SIZING_LIMITS": Limits(max_states=3)},
    {"core.sizing.usage.CHUNK": 4},
    {"core.models.spec.scenarios.COMPILED_FROM": 0},
    {
        "core.spec.typed.capacities.MAX_UNSIZED_SET": 2,
        "core.spec.instantiate.network.MAX_UNSIZED_SET": 2,
    },
    {"core.spec.instantiate.folding.FOLD_LIMIT": 0},
    {"core.spec.instantiate.bind.MAX_BUILD_COST": 0},
    {"core.spec.lower.footprints.MAX_ELEMENTS": 1},
    {"core.spec.lower.layout.TABLE_LIMIT": 1, f"{CODE}.values.ranks.LISTED_RANKS": 1},
    {
        "core.spec.typed.values.MIN_TRACKED_KEYS": 1,
        "core.spec.typed.sequences.MIN_TRACKED_LENGTH": 1,
    },
    {f"{CODE}.costs.{name}_BUDGET": 0 for name in ("EXPR", "QUORUM", "PREDICATE", "ACTION")},
    {f"{CODE}.canonical.signatures.MAX_UNROLLED": 1, f"{CODE}.canonical.signatures.MAX_PAIRS": 0},
    {f"{CODE}.canonical.signatures.MAX_TABLED_BITS": 1},
    {f"{CODE}.counting.MIN_SUBSETS": 0},
    {f"{CODE}.canonical.moves.MAX_MOVED": 1, f"{CODE}.canonical.slots.MAX_VECTOR_BITS": 0},
    {f"{CODE}.repeats.{name}": 0 for name in ("MIN_ITERATIONS", "MIN_WORK")}
    | {f"{CODE}.repeats.MIN_REUSE": 1, f"{CODE}.expressions.LOOK_UP_LINES": -1},
    {"core.engines.native.jit.background.MAX_STALL_SECONDS": -1},  # quick effort comes first
    {f"{CODE}.llvm.emit.UNROLLED_WORDS": 0},
    {f"{CODE}.domains.MAX_BUILT_SET": 1},
    {f"{CODE}.filters.STRAIGHT_LINES": 0, f"{CODE}.filters.MAX_SCALAR_SLOTS": 0},
    {
        f"{CODE}.memos.SCREEN_LINES": 0,
        f"{CODE}.memos.MAX_KEY_SHARE": 1,
    },
    {f"{CODE}.predicates.{name}": 0 for name in ("ALWAYS_LINES", "STRAIGHT_LINES", "SPLIT_COST")},
    {f"{CODE}.llvm.iteration_bounds.INTERRUPTIBLE": 1},
    {"proofs.smt.terms.MASK_DOMAIN": 1},
    {"proofs.smt.cells.MAX_CASES": 2},
    {"proofs.lemmas.samples.MAX_STATES": 1, "proofs.lemmas.instances.FIRST_ROWS": 64},
    DIVIDED_AUDIT,
    {"core.engines.reduction.explore.FEW_STATES": 1},
]


def draw_thresholds(rng: random.Random) -> Values:
    return {name: value for group in GROUPS if rng.random() < 0.5 for name, value in group.items()}


@cache
def locate(name: str) -> tuple[object, str]:
    module, _, attribute = name.rpartition(".")
    return import_module(f"spectrace.{module}"), attribute


@contextmanager
def lowered(values: Values) -> Iterator[None]:
    for group in GROUPS if values else ():  # no module may copy a lowered value when it is imported
        for name in group:
            locate(name)
    with ExitStack() as patches:
        for name, value in values.items():
            patches.enter_context(patch.object(*locate(name), value))
        yield


@contextmanager
def memory_full_after(depth: int) -> Iterator[None]:
    """A search that may continue from disk does so after this level."""
    search_all = Exploration._run_search
    run = MemorySearch.run

    def run_until_full(search: MemorySearch) -> object:
        limits = search.limits
        if limits.max_depth is not None and limits.max_depth <= depth:
            return run(search)
        search.limits = replace(limits, max_depth=depth)
        outcome = run(search)
        search.limits = limits
        return replace(outcome, stopped_by="memory") if outcome.stopped_by == "depth" else outcome

    def search(exploration: Exploration, limits, threads, progress, folder, disk, *rest) -> object:
        will_page = exploration.instance.view and not is_paging()
        with patch.object(MemorySearch, "run", run_until_full if disk or will_page else run):
            return search_all(exploration, limits, threads, progress, folder, disk, *rest)

    with patch.object(Exploration, "_run_search", search):
        yield
