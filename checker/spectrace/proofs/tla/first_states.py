"""Searches the configuration of a TLA+ module for failures, before its proof and after it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.files import Source
from spectrace.core.interface.loading import OpenModel, bind
from spectrace.core.interface.reports import NO_DEADLOCK, Cause, find_declared, leave_to_check
from spectrace.core.interface.runtime import Limits, MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.interface.search import Result, Verdict
from spectrace.core.interface.spec import load_model
from spectrace.core.interface.tla import Formula, Model, TlaReport, find_early_failure
from spectrace.proofs import account, shares
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.proof import Settings, make_unencoded_proof
from spectrace.proofs.result import Inductive
from spectrace.proofs.strategy import Searched
from spectrace.proofs.tla.result import TlaProof
from spectrace.proofs.tla.theorem import Theorem


def search_briefly(
    opened: OpenModel, options: ProveArguments, compiles: bool
) -> Searched[TlaProof]:
    """Looks for a violation of safety or a deadlock. Raises KeyboardInterrupt."""
    model = replace(_without_reductions(opened.model), temporal_properties=())
    limits = Limits(options.max_states, None, options.max_memory)
    end = shares.BRIEF_SEARCH.end_before(options.end)
    found = None
    with suppress(BindError, UnsupportedError, TimeLimitExceeded, MemoryLimitExceeded):
        found = find_early_failure(opened, model, limits, end, compiles)
    if found is None or not found.reporter:
        return Searched(None, found is not None and found.verdict is Verdict.HOLDS)
    if found.verdict is Verdict.DEADLOCK and options.unbounded and not options.is_plain:
        return Searched()  # the proof of safety is still wanted
    report = found.reporter(found)
    assert isinstance(report, TlaReport)
    # The module may have no translation, so an empty spec stands for it.
    options = replace(options, unbounded=options.unbounded and not options.is_plain)
    empty = bind(load_model(Source("untranslated", "protocol untranslated\nvar x: bool = false\n")))
    proof = make_unencoded_proof(empty, Settings(), options.unbounded)
    configured = TlaReport(opened.model, opened.evaluator, Result(Verdict.UNKNOWN))
    names = [x.name for x in model.safety_properties]
    theorem = Theorem(names, {}, {}, [], [], [], [], [], [], [], [], [])
    result = TlaProof(configured, theorem, Inductive(options, proof), str, report)
    result.warnings = [*options.warnings, *model.warnings]
    return Searched(result)


def _without_reductions(model: Model) -> Model:
    """A VIEW or a SYMMETRY could hide a failure, and a proof ignores them too."""
    return replace(model, postconditions=(), periodic=None, view=None, symmetry=None)


def search_unproved(opened: OpenModel, result: TlaProof) -> None:
    """Makes a deadlock, or a violation of a PROPERTY that was not proved, the verdict."""
    model, options = opened.model, result.translated.options
    declared = find_declared((x.name for x in model.temporal_properties), model.intended)

    def select(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
        return tuple(x for x in formulas if x.name not in result.theorem.properties)

    model = replace(
        _without_reductions(model),
        invariants=select(model.invariants),
        action_properties=select(model.action_properties),
        temporal_properties=tuple(x for x in model.temporal_properties if x.name not in declared),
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
