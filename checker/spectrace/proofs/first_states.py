"""Searches the first states of an instance for failures, before its proof and after it.

A proof says nothing about steps that a refinement forbids, and with the encoding for any size about
deadlocks and a full network. The reference interpreter searches first, which exhausts small
instances. Its counted work also tells what a state costs, and so how many of them machine code may
search. After a proof, walks go deeper.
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
    WorkLimitExceeded,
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
    explore_with,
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
from spectrace.proofs.reachability import precompile
from spectrace.proofs.strategy import Searched

MAX_WORDS = 40  # of a state that may still grow; steps in long queues cost more than is counted
MAX_ROUNDS = 10_000  # of the loops of a refinement in one step of a walk
BRIEF_UNITS = 100_000  # the interpreter's work before a proof


def search_briefly(given: Instance, settings: Settings, compiles: bool) -> Searched[SpecReport]:
    """Looks for a violation, an evaluation error or a deadlock. Raises KeyboardInterrupt."""
    claims = tuple(x for x in given.properties if x.kind != "reachable")
    safety = replace(
        given, properties=claims, temporal=(), refinements=(), scenarios=(), expect=None
    )
    settings = replace(settings, end=shares.BRIEF_SEARCH.end_before(settings.end))
    instance = with_unlimited_capacities(safety)
    search = ClaimSearch(instance, Claim(instance, 0, settings.deadlock), BRIEF_UNITS)
    try:
        with (
            suppress(WorkLimitExceeded),
            enforce_limits(deadline(BRIEF_UNITS, settings.end), memory_limit(settings.memory)),
            search.meter.running(),
        ):
            search.search()
        if search.complete or not (compiles and search.expanded and walks.may_walk(settings)):
            return Searched(None, search.complete)
        precompile(safety, settings)
        limits = _choose_limits(safety, search, settings)
        with explore_with(safety, limits, settings.deadlock) as (_, result):
            pass
    except Refuted as refuted:
        if refuted.trace is None:  # the proof explains an error in an initial value
            return Searched()
        result = _to_result(search, refuted, is_proved=False)
    except TimeLimitExceeded, MemoryLimitExceeded, BindError, UnsupportedError:
        return Searched()
    # An overflow is no flaw, since the solver's numbers have no limit.
    if result.trace is None or result.error_kind is ir.ErrorKind.OVERFLOW:
        return Searched(None, result.trace is None and result.stopped_by is None)
    return Searched(SpecReport(instance, result, settings.deadlock).explain())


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
        limits = _choose_limits(instance, search, settings)
        result = explore(instance, limits, deadlock=settings.deadlock, audit=False)
        raise_if_stopped(result.stopped_by)
        return result
    return None


def _choose_limits(instance: Instance, search: ClaimSearch, settings: Settings) -> Limits:
    seconds = seconds_left(shares.FIRST_STATES.end_before(settings.end))
    limits = Limits(settings.max_states, search.max_depth, settings.memory, seconds)
    sizes = capacities_of(instance)
    may_grow = any(not name.startswith((LOWER_PREFIX, UPPER_PREFIX)) for name in sizes)
    return limit_first_states(limits, search.expanded, search.costs, search.depth, may_grow)


def _to_result(search: ClaimSearch, refuted: Refuted, is_proved: bool = True) -> Result:
    """Raises AuditError for a failure that a proof has excluded."""
    instance, path, cause = search.instance, refuted.trace, refuted.cause
    assert isinstance(path, Path)
    trace = present_instance(instance).make_trace(path)
    result = Result(Verdict.DEADLOCK, trace=trace, is_from_walk=search.walks > 0)
    is_unproved = not is_proved or any(x.name == cause for x in instance.refinements)
    if isinstance(cause, str) and is_unproved:
        return result.with_(verdict=Verdict.VIOLATED, property=cause)
    if errors := find_errors(instance, path.state):
        return result.with_error(errors[0], trace)
    if isinstance(cause, ModelError) and (instance.refinements or not is_proved):
        return result.with_error(LocatedError(cause.message, cause.where, cause.cause.kind), trace)
    if not is_deadlock(instance, path.state):
        raise report_refutation(search.machine, refuted, "the proof") from None
    return result
