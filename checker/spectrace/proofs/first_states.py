"""Searches the first states of an instance for the failures that its proof says nothing about.

Those are steps that a refinement forbids, and with the encoding for any size also deadlocks and a
full network. The reference interpreter searches first, which ends small instances. Its counted work
also tells what a state costs, and so how many of them machine code may search. Walks go deeper.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.machine import ModelError, Path
from spectrace.core.interface.runtime import (
    Limits,
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    limit_first_states,
    memory_limit,
    raise_if_stopped,
    seconds_left,
)
from spectrace.core.interface.search import (
    LocatedError,
    Refuted,
    Result,
    Verdict,
    capacities_of,
    deadline,
    explore,
    find_errors,
    is_deadlock,
    report_refutation,
    with_lowered_refinements,
    with_unlimited_capacities,
)
from spectrace.core.interface.spec import (
    LOWER_PREFIX,
    UPPER_PREFIX,
    Instance,
    SpecReport,
    ir,
    present_instance,
)
from spectrace.proofs import shares, walks
from spectrace.proofs.audit import Claim, ClaimSearch
from spectrace.proofs.proof import Settings

MAX_WORDS = 40  # of a state that may still grow; steps in long queues cost more than is counted
MAX_ROUNDS = 10_000  # of the loops of a refinement in one step of a walk


def find_unclaimed_failure(claim: Claim, units: float, settings: Settings) -> SpecReport | None:
    """Returns a failure of the given instance, after a search with `units` in the interpreter.

    Raises TimeLimitExceeded, MemoryLimitExceeded, AuditError.
    """
    instance = with_unlimited_capacities(claim.instance)
    exact = replace(claim, deadlock=settings.deadlock, any_size=False, ignores_capacities=False)
    search = ClaimSearch(instance, exact, units)
    try:
        with (
            suppress(TimeLimitExceeded, MemoryLimitExceeded),
            enforce_limits(deadline(units, settings.end), memory_limit(settings.memory)),
        ):
            search.run()
    except Refuted as refuted:
        return SpecReport(instance, _to_result(search, refuted), settings.deadlock).explain()
    is_done = search.complete and not instance.refines_fairly
    # The module behind a translation gets a search of its own.
    if is_done or settings.is_translated or not (settings.deadlock or instance.refinements):
        return None
    bare = replace(claim.instance, properties=(), temporal=(), scenarios=(), expect=None)
    if search.expanded and (result := _explore(bare, search, settings)) is not None:
        if _is_unclaimed(result):
            assert result.reporter
            report = result.reporter(result)
            assert isinstance(report, SpecReport)
            return report.explain()
        if result.stopped_by is None:
            return None
    if claim.max_depth is not None:
        return None
    lowered = with_lowered_refinements(bare, MAX_ROUNDS, skips_cuts=True)
    walked = walks.walk(lowered, settings, walks.HANG_WORK, MAX_WORDS)
    return walked if walked is not None and _is_unclaimed(walked.result) else None


def _is_unclaimed(result: Result) -> bool:
    """The proof has excluded all errors but this one, except at the limits of machine code."""
    is_full = result.error_kind is ir.ErrorKind.NETWORK_FULL
    return is_full or result.verdict in (Verdict.DEADLOCK, Verdict.VIOLATED)


def _explore(instance: Instance, search: ClaimSearch, settings: Settings) -> Result | None:
    """Goes beyond the interpreter's search. None if machine code cannot represent the instance."""
    with suppress(BindError, UnsupportedError):
        seconds = seconds_left(shares.FIRST_STATES.end_before(settings.end))
        limits = Limits(settings.max_states, search.max_depth, settings.memory, seconds)
        sizes = capacities_of(instance)
        may_grow = any(not name.startswith((LOWER_PREFIX, UPPER_PREFIX)) for name in sizes)
        limits = limit_first_states(limits, search.expanded, search.costs, search.depth, may_grow)
        result = explore(instance, limits, deadlock=settings.deadlock, audit=False)
        raise_if_stopped(result.stopped_by)
        return result
    return None


def _to_result(search: ClaimSearch, refuted: Refuted) -> Result:
    """Raises AuditError for a failure that the proof has excluded."""
    instance, path, cause = search.instance, refuted.trace, refuted.cause
    assert isinstance(path, Path)
    trace = present_instance(instance).make_trace(path)
    result = Result(Verdict.DEADLOCK, trace=trace, is_from_walk=search.walks > 0)
    if isinstance(cause, str) and any(x.name == cause for x in instance.refinements):
        return result.with_(verdict=Verdict.VIOLATED, property=cause)
    if errors := find_errors(instance, path.state):
        return result.with_error(errors[0], trace)
    if isinstance(cause, ModelError) and instance.refinements:
        return result.with_error(LocatedError(cause.message, cause.where, cause.cause.kind), trace)
    if not is_deadlock(instance, path.state):
        raise report_refutation(search.machine, refuted, "the proof") from None
    return result
