"""Lets a fork work on the states of a finished TLA+ search, while this process does other work."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from spectrace.core.base.children import start_side_task
from spectrace.core.base.errors import AuditError
from spectrace.core.engines.native.searching.memory import is_paging
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.system import IS_LINUX
from spectrace.core.system.cores import count_cores
from spectrace.core.system.memory import memory_in_use

FORKED_STATES = 5_000  # after a smaller search, a fork would save less than it costs
MAX_FORKED_BYTES = 1 << 30


def prepare_fork(exploration: TlaExploration) -> bool:
    """Is a fork possible, with memory for its own copy of all that the search has stored?"""
    search, machine = exploration.search, exploration.machine
    if not (IS_LINUX and isinstance(search, MemorySearch)) or is_paging():
        return False
    if machine.units.is_stateful:  # mere output does no harm, since no fork produces any
        return False
    machine.stop_optimiser()
    return memory_in_use() <= min(MAX_FORKED_BYTES, search.memory // 4)


def start_beside[R](
    exploration: TlaExploration, task: Callable[[], R]
) -> AbstractContextManager[Callable[[float | None], R | None]]:
    """Like `start_side_task`, for a task that reads the states. Call `prepare_fork` first."""

    def run() -> R:
        assert exploration.search
        exploration.search.partition.pool.close()  # its threads do not exist here
        return task()

    return start_side_task(run)


@contextmanager
def share_work[R](
    exploration: TlaExploration, audit: Callable[[], R], is_wanted: bool
) -> Iterator[Callable[[], R]]:
    """Yields a function that does what `audit` does, which a fork may have begun meanwhile.

    If the fork gives no answer, the function calls `audit` itself. An AuditError is an answer,
    since it might not occur a second time. `audit` must not return None.
    """

    def audit_in_fork() -> R | AuditError:
        try:
            return audit()
        except AuditError as error:
            return error

    def finish() -> R:
        answer = wait(exploration.end)
        if isinstance(answer, AuditError):
            raise answer
        return audit() if answer is None else answer

    if is_wanted and _has_threads(exploration) and prepare_fork(exploration):
        with start_beside(exploration, audit_in_fork) as wait:
            yield finish
    else:
        yield audit


def _has_threads(exploration: TlaExploration) -> bool:
    """Has the search had several cores, and enough states to repay a fork?"""
    search = exploration.search
    if not isinstance(search, MemorySearch):
        return False
    return search.partition.count >= FORKED_STATES and min(search.threads, count_cores()) > 1
