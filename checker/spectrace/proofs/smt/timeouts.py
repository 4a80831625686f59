"""Time-outs of a solver in processor time.

Solvers measure elapsed time. On a busy machine a query could time out after little processor time;
it is then repeated with a longer time-out.

The search for lemmas decides its next step by these answers, so it counts Z3's resources instead.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

import z3

from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    perf_counter,
)
from spectrace.proofs.smt.interrupts import run_solver
from spectrace.proofs.smt.work import check_work

# a query that got less than this share of its time-out as processor time is repeated
MIN_SHARE = 0.7
MAX_FACTOR = 4.0  # the elapsed time of both attempts is at most this multiple of the time-out
NO_TIMEOUT = 4294967295  # milliseconds
RESOURCES_PER_SECOND = 2_000_000  # in the units of Z3's `rlimit`

_COUNTED_UNTIL: ContextVar[float | None] = ContextVar("counted_until", default=None)


@contextmanager
def counting_work(end: float) -> Iterator[None]:
    """In the block, the seconds of `check` stand for resources. Only `end` is on the clock."""
    token = _COUNTED_UNTIL.set(end)
    try:
        yield
    finally:
        _COUNTED_UNTIL.reset(token)


def is_counting_work() -> bool:
    return _COUNTED_UNTIL.get() is not None


def count_resources(seconds: float | None) -> int | None:
    """Returns the resources for which a time-out stands; None if it is a time."""
    if seconds is None or not is_counting_work():
        return None
    return 1 + int(min(seconds * RESOURCES_PER_SECOND, NO_TIMEOUT - 1))


def check(
    solver: z3.Solver,
    seconds: float | None,
    *assumed: Any,
    end: float | None = None,
    rlimit: int = 0,
) -> z3.CheckSatResult:
    """The answer within `seconds` of processor time, and before `end` (of perf_counter).

    rlimit: the solver's own limit, if it has one. Raises KeyboardInterrupt.
    """
    if resources := count_resources(seconds):
        check_work()
        left = cap_timeout(end, cap_timeout(_COUNTED_UNTIL.get(), None))
        solver.set("rlimit", min(resources, rlimit or resources))
        try:
            return _check_once(solver, left, assumed)[0]
        finally:
            solver.set("rlimit", rlimit)
    answer, spent = _check_once(solver, seconds, assumed)
    if answer != z3.unknown or seconds is None or spent >= MIN_SHARE * seconds:
        return answer
    # Stretch the time-out by the factor by which the first attempt was slowed down.
    longer = seconds * min(MAX_FACTOR - 1, seconds / max(spent, seconds / MAX_FACTOR))
    left = longer if end is None else min(longer, end - perf_counter())
    return _check_once(solver, left, assumed)[0] if left > seconds / 2 else answer


def is_satisfiable(solver: z3.Solver, end: float | None, *assumed: Any) -> bool:
    """For a decidable query. Raises TimeLimitExceeded at `end`, and MemoryLimitExceeded."""
    answer = check(solver, cap_timeout(end, None), *assumed, end=end)
    if answer == z3.unknown:
        raise why_stopped(solver)
    return bool(answer == z3.sat)


def why_stopped(solver: z3.Solver) -> BaseException:
    """The exception for a decidable query that has got no answer."""
    reason = solver.reason_unknown()
    if "keyboard" in reason:
        return KeyboardInterrupt()
    # Only the watcher of the memory limit (solve.py) interrupts the solver.
    return MemoryLimitExceeded() if reason == "interrupted" else TimeLimitExceeded()


def _check_once(
    solver: z3.Solver, seconds: float | None, assumed: tuple[Any, ...]
) -> tuple[z3.CheckSatResult, float]:
    """The answer, and the processor time that it took."""
    milliseconds = NO_TIMEOUT if seconds is None else max(1, int(1000 * seconds))
    started = time.process_time()
    due = perf_counter() + MIN_SHARE * milliseconds / 1000
    answer = run_solver(solver, milliseconds, lambda: solver.check(*assumed))
    spent = time.process_time() - started
    if answer == z3.unknown:
        why = solver.reason_unknown()
        if "keyboard" in why:
            raise KeyboardInterrupt
        # The solver may give up for another reason. Its limit of steps also reads "canceled".
        if why != "timeout" and (why != "canceled" or perf_counter() < due):
            spent = float("inf")
    return answer, spent


def status_of(answer: z3.CheckSatResult) -> str:
    """The status of a query, whose formula is the negation of what is to be proved."""
    if answer == z3.unsat:
        return "proved"
    return "refuted" if answer == z3.sat else "unknown"
