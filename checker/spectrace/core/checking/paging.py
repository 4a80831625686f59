"""Repeats a check with its memory in files, if it needs more states at once than memory holds.

A breadth-first search that fills the memory normally continues with the engine's own search on
disk. But some work, such as the search for fair cycles, needs all states at once. For that, the
ordinary search in memory runs a second time, with its large arrays mapped to files, which Linux
pages in and out (`Pager` in engines/native/searching/paging.py). It resumes from the last
checkpoint, if there is one.
"""

from __future__ import annotations

import gc
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import MEMORY_LEFT, Progress
from spectrace.core.checking.interface import Conclusion
from spectrace.core.checking.options import SearchOptions
from spectrace.core.system import IS_LINUX

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.paging import Pager

MIN_MEMORY = 1 << 20  # less does not even hold the buffers


def may_page(options: SearchOptions) -> bool:
    memory = options.limits.max_memory
    return (
        IS_LINUX
        and options.disk is not False
        and options.engine != "python"
        and options.ray is None
        and (memory is None or memory >= MIN_MEMORY)
    )


def repeat_with_paging[C: Conclusion](
    first: C, search: Callable[[SearchOptions], C], options: SearchOptions, needs_all_states: bool
) -> C:
    """Returns the conclusion of a second search with paging, or `first` if that cannot help.

    It is tried only if memory has ended the first search. `needs_all_states` says that the engine's
    own search on disk is not enough for this check.
    """
    result = first.result
    if result.stopped_by != StopCause.MEMORY or not may_page(options):
        return first
    # Paging cannot help if memory ran out before the search, as in compiling. If no level was
    # finished, it is tried for any check.
    has_begun = result.peak_memory_bytes or result.distinct_states or options.resume
    if not has_begun or (result.levels and not needs_all_states):
        return first
    saved = options.resume or options.save
    resume = saved if saved and (Path(saved) / "checkpoint.json").exists() else None

    def report(progress: Progress) -> None:
        if options.progress:
            memory = min(progress.memory, pager.memory)
            options.progress(replace(progress, memory=memory, disk=pager.used_bytes))

    conclusion = first
    with first.catch_limits():
        gc.collect()  # frees the first search
        try:
            pager = _open_pager(options)
        except NotImplementedError as error:
            result.warnings.append(str(error))
            return first
        except OSError:
            return first
        with pager.serving():
            with suppress(MemoryError):
                conclusion = search(replace(options, disk=False, resume=resume, progress=report))
            gc.collect()  # frees the disk
        if conclusion.result.stopped_by == StopCause.MEMORY and pager.is_full:
            conclusion.stop(StopCause.DISK)
            conclusion.result.message = ""
    return conclusion


def _open_pager(options: SearchOptions) -> Pager:
    from spectrace.core.engines.native.searching.paging import Pager
    from spectrace.core.engines.native.searching.search import memory_budget
    from spectrace.core.engines.native.searching.temporary import SPARE_DISK, find_parent_folder

    memory = MEMORY_LEFT.get()(memory_budget(options.limits))
    named = options.resume or options.save or options.disk
    if isinstance(named, bool):
        return Pager(find_parent_folder(options.disk_parent), memory, SPARE_DISK)
    path = Path(named).resolve()  # the files have no name, so only the file system matters
    return Pager(next(filter(Path.is_dir, (path, *path.parents))), memory, 0)
