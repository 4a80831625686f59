"""Searches the configuration of a TLA+ module for failures that its proof says nothing about."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.loading import OpenModel
from spectrace.core.interface.reports import NO_DEADLOCK, Cause, find_declared, leave_to_check
from spectrace.core.interface.runtime import Limits, MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.interface.tla import Formula, TlaReport, find_early_failure
from spectrace.proofs import account, shares
from spectrace.proofs.tla.result import TlaProof


def search_unproved(opened: OpenModel, result: TlaProof) -> None:
    """Makes a deadlock, or a violation of a PROPERTY that was not proved, the verdict."""
    model, options = opened.model, result.translated.options
    declared = find_declared((x.name for x in model.temporal_properties), model.intended)

    def select(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
        return tuple(x for x in formulas if x.name not in result.theorem.properties)

    # A VIEW or a SYMMETRY could hide a failure, and the proof has ignored them too.
    model = replace(
        model,
        invariants=select(model.invariants),
        action_properties=select(model.action_properties),
        temporal_properties=tuple(x for x in model.temporal_properties if x.name not in declared),
        postconditions=(),
        periodic=None,
        view=None,
        symmetry=None,
        check_deadlock=model.check_deadlock and not result.covers_deadlocks,
    )
    subjects = {x.name for x in model.properties}
    subjects |= {NO_DEADLOCK.subject} if model.check_deadlock else set()
    if not subjects:
        return
    depth = options.depth if options.method == "bmc" else None
    limits = Limits(options.max_states, depth, options.max_memory)
    end = shares.FIRST_STATES.end_before(options.end)
    found = None
    try:
        with suppress(BindError, UnsupportedError):  # `check` refuses it too
            found = find_early_failure(opened, model, limits, end)
    except TimeLimitExceeded, MemoryLimitExceeded:
        result.omissions = account.note_cut_short(result.omissions, subjects)
    except KeyboardInterrupt:
        result.translated.mark_interrupted()
    if found is not None and found.reporter:
        report = found.reporter(found)
        assert isinstance(report, TlaReport)
        result.counterexample = report
        failed = found.property or NO_DEADLOCK.subject
        result.omissions = [x for x in result.omissions if x.subject != failed]
    elif found is not None:
        # As for the refinement of a `.spec`, a proof can do no more.
        result.omissions = [
            leave_to_check(x.kind, x.subject, x.place)
            if x.cause is Cause.NOT_EVALUATED and x.is_gap and x.subject in subjects
            else x
            for x in result.omissions
        ]
