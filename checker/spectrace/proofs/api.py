"""The library function `prove`: proofs by induction, and bounded model checking.

It runs the methods that strategy.py chooses with Z3, and audits a positive result: the reference
interpreter searches for a counterexample to what was proved, to catch bugs of the prover
(audit.py). A TLA+ module is translated to a spec (tla/), which then takes the same way.

The solver needs a fixed capacity for each number or collection whose type gives no limit, so a
short search guesses them (trial_sizes.py). Unless that search or the proof shows that they suffice,
the verdict is not `holds`.

With `--unbounded` the proof is for any size, but it still starts from an instance. `options.end` is
the time of `perf_counter` at which the time limit ends, while `options.timeout` limits each query
of the solver.

Modules that create Z3 terms are imported inside functions, where the lock on Z3 is held.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import replace
from functools import cache, partial
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING, Literal, Unpack

from spectrace.core.interface.errors import (
    AuditError,
    StopCause,
    UnsupportedError,
    UsageError,
    arguments,
    recording_bugs,
)
from spectrace.core.interface.loading import (
    LoadOptions,
    TlaKeywords,
    find_tla_options,
)
from spectrace.core.interface.reports import NO_DEADLOCK, describe_needed_sizes
from spectrace.core.interface.runtime import (
    Budget,
    Limits,
    MemoryLimitExceeded,
    Progress,
    TimeLimitExceeded,
    WorkLimitExceeded,
    cap_timeout,
    enforce_deadline,
    enforce_limits,
    memory_limit,
    parse_budget,
    perf_counter,
)
from spectrace.core.interface.search import (
    Result,
    Verdict,
    capacities_of,
    explore_with_widening,
    ignore_forgeries,
)
from spectrace.core.interface.spec import Instance, Model, NetworkKind, SpecReport
from spectrace.proofs.confirmation import require_cvc5
from spectrace.proofs.lemmas.status import Status
from spectrace.proofs.options import (
    DEFAULT_DEPTH,
    DEFAULT_K,
    ProveArguments,
    ignored_option_warnings,
    validate_claims,
    validate_options,
)
from spectrace.proofs.request import bind_instance, settings_of
from spectrace.proofs.result import Bounded, Inductive
from spectrace.proofs.smt.interrupts import interrupting_solvers
from spectrace.proofs.smt.lock import using_z3
from spectrace.proofs.strategy import REFUSAL, prove_best
from spectrace.proofs.trial_sizes import (
    check_estimate,
    count_terms,
    has_large_start,
    widen_for,
    with_trial_capacities,
    with_wide_numbers,
)

if TYPE_CHECKING:
    from spectrace.proofs.audit import Claim, ProofAudit
    from spectrace.proofs.epr_report import EprReport
    from spectrace.proofs.lemmas.result import FoundLemmas
    from spectrace.proofs.proof import Proof, Settings
    from spectrace.proofs.tla.result import TlaProof

# With more terms than this, both by an estimate from the properties and when they are built, the
# Boolean encoding is slower than that for any size.
MAX_WIDENINGS = 6  # for the values that a recursion or a fold computes
MAX_TERMS = 50_000
CANNOT_REPRESENT = "the solver cannot represent this instance"


@arguments.validate_arguments
def prove(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    method: Literal["induction", "k-induction", "bmc"] = "induction",
    depth: int | None = None,
    k: int | None = None,
    jobs: int = 2,
    timeout: float | None = None,
    max_states: int | None = 1_000_000,
    unbounded: bool | None = None,
    find_lemmas: bool = False,
    write: bool = False,
    max_memory: int | None = None,
    time_limit: float | None = None,
    deadlock: bool = True,
    show: Literal["epr"] | None = None,
    faults: str | Sequence[str] = "",
    progress: Callable[[Progress], None] | None = None,
    audit: bool | float | str = True,
    invariants: str | Sequence[str] = (),
    strict: bool = False,
    cvc5: bool = False,
    only: str | Sequence[str] = (),
    **tla: Unpack[TlaKeywords],
) -> Inductive | Bounded | EprReport | TlaProof:
    """Proves a spec with an SMT solver: for any size if it can, and else for the instance.

        assert spectrace.prove("two_phase_commit").verdict == "holds"

    spec, instance, sizes: as for `bind`. An induction also uses the lemma file beside the spec,
        unless `spec` is a loaded model.
    k: for "k-induction", the number of states in the induction hypothesis (default 2). Other
        methods ignore `depth` and `k`, with a warning.
    unbounded: True asks only for a proof for any size, and False only for one of the instance.
    show: "epr" returns the quantifier alternation graph instead of a proof.
    progress: as for `check`.

    The other keywords are like the flags of `spectrace prove --help`, with times in seconds and
    memory in bytes.

    Raises the errors of `bind`, UnsupportedError if the solver cannot represent the instance, and
    AuditError if the audit refutes the result.
    """
    budget = parse_budget(audit)
    warnings = ignored_option_warnings(method, depth, k)
    # `module` has the options for loading a TLA+ module, and is None for any other spec.
    module = find_tla_options(spec, LoadOptions(instance, sizes, faults, **tla))
    if invariants and not module:
        raise UsageError("--invariant is only for TLA+ modules", "declare a `lemma` in the spec")
    is_open = unbounded is None and method == "induction"
    # Each field that is not listed here is taken from the local variable of its name.
    options = arguments.gather(
        ProveArguments,
        locals(),
        sizes=sizes or {},
        depth=DEFAULT_DEPTH if depth is None else depth,
        k=DEFAULT_K if k is None else k,
        max_states=arguments.MAX_COUNT if max_states is None else max_states,
        finds_dead_actions=not module,
        only=(only,) if isinstance(only, str) else tuple(only),
        unbounded=bool(unbounded or is_open),
        is_plain=is_open and not show,
    )
    options = validate_options(options, is_tla=bool(module))
    if cvc5:
        require_cvc5()
    prover = partial(prove_and_audit, budget=budget, faults=faults)
    result: Inductive | Bounded | EprReport | TlaProof
    with interrupting_solvers(), using_z3(options.end), _restart_names():
        if module:
            from spectrace.proofs.tla.api import open_request
            from spectrace.proofs.tla.provable import ProvableModule

            names = [invariants] if isinstance(invariants, str) else invariants
            options = replace(options, instance=None, sizes={})
            with enforce_deadline(options.end):
                request = replace(open_request(module, names, options), progress=progress)
            provable = ProvableModule(request, prover, budget)
            result = provable.prove(options) if method == "bmc" else prove_best(provable, options)
            provable.finish(result)
        else:
            from spectrace.proofs.provable import ProvableSpec

            typed = ProvableSpec(options, faults, partial(prover, progress=progress))
            if method == "bmc" or show:
                result = prover(typed.load(options), progress)
            else:
                result = prove_best(typed, options)
                typed.finish(result)
    result.total = perf_counter() - options.started
    return result


def prove_and_audit(
    options: ProveArguments,
    progress: Callable[[Progress], None] | None,
    budget: Budget | None,
    faults: str | Sequence[str],
) -> Inductive | Bounded | EprReport:
    """Runs the chosen method on a spec, and audits a positive result. Needs the lock on Z3.

    budget: how much the audit may search; None for no audit.
    faults: only for the command that reproduces an AuditError. `options.spec` has them already.
    """
    with _limit_memory(options.max_memory):
        requested = instance_of(options)
        result = _run_and_refute(options, requested, progress)
        # `cti` is a counterexample to induction. `add_suspects` adds hints for the missing lemma.
        if isinstance(result, Inductive) and result.proof.cti and not result.lemma_search:
            from spectrace.proofs.lemmas.suspects import add_suspects

            add_suspects(result.proof)
    if isinstance(result, Inductive | Bounded):
        try:
            # A bug in the audit itself is noted in the result. An AuditError passes through.
            with recording_bugs(result.audit_errors, "audit"):
                result.audit = _audit(result, requested, budget, faults)
        except KeyboardInterrupt:
            result.mark_interrupted()
    if isinstance(result, Inductive | Bounded) and result.provisional is Verdict.HOLDS:
        from spectrace.core.interface.search import list_cut_faults
        from spectrace.proofs import shares
        from spectrace.proofs.walks import WORK

        try:
            if not (result.is_general or has_large_start(requested)):
                end = shares.WALKS.end_before(options.end)
                result.further_entries.extend(list_cut_faults(requested, WORK, end))
            _look_for_idle_deadlock(result, requested)
            if requested.discarded_messages and not has_large_start(requested):
                _look_for_late_failure(result, requested)
        except KeyboardInterrupt:
            result.mark_interrupted()
    if isinstance(result, Inductive):
        result.proof.is_lemma_file_new = not requested.model.source.lemmas
        result.proof.encoding = None  # the result must not keep the solver's terms alive
        # A search for lemmas binds a model again that has already lost its hidden ghosts.
        result.proof.instance = replace(result.proof.instance, unhidden=requested.unhidden)
    return result


def _restart_names() -> AbstractContextManager[None]:
    from spectrace.proofs.smt.unbounded.terms.formula import restarting_names

    return restarting_names()


@contextmanager
def _limit_memory(max_memory: int | None) -> Iterator[None]:
    """Lets the memory limit interrupt both Python code and the solver."""
    from spectrace.proofs.smt.solve import interrupt_beyond

    with enforce_limits(None, memory_limit(max_memory)), interrupt_beyond(max_memory):
        yield


# The instance


def instance_of(options: ProveArguments) -> Instance:
    """The instance to prove. Raises UnsupportedError at the time limit."""
    from spectrace.proofs.induction import encoding_in_time
    from spectrace.proofs.smt.unbounded.theories.defaults import assume_naturals

    with encoding_in_time(settings_of(options)):
        instance = bind_instance(options)
        if options.is_plain and options.unbounded and options.finds_dead_actions:
            instance = assume_naturals(instance)
        validate_claims(options.only, instance)
        return instance


# The methods


def _run_and_refute(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Inductive | Bounded | EprReport:
    from spectrace.proofs.violation import confirm_violation

    result: Inductive | Bounded | EprReport | None = _refute_lemmas(options, instance)
    if result is None:
        result = _run_method(options, instance, progress)
    if isinstance(result, Inductive):
        result.proof.withdraw_overflow()
    if isinstance(result, Inductive) and result.proof.verdict is not Verdict.HOLDS:
        from spectrace.proofs.lemmas.parameters import blame_parameter, refute

        # A search for lemmas has begun with these walks, unless the instance is large.
        if not result.lemma_search or result.proof.settings.fixes_sizes:
            refute(result.proof, instance, settings_of(options))
        confirm_violation(result.proof)
        blame_parameter(result.proof, settings_of(options))
    return result


def _refute_lemmas(options: ProveArguments, instance: Instance) -> Inductive | None:
    """Returns the result of a proof that a false lemma or a low parameter makes needless."""
    from spectrace.proofs.lemmas.false_lemmas import find_false_lemma
    from spectrace.proofs.lemmas.parameters import find_low_parameter
    from spectrace.proofs.lemmas.result import VIOLATED, FoundLemmas
    from spectrace.proofs.proof import make_unencoded_proof

    settings = settings_of(options)
    if options.method == "bmc" or options.show or settings.is_translated:
        return None
    violation = find_low_parameter(instance, settings) if options.unbounded else None
    if not (violation or options.find_lemmas):
        violation = find_false_lemma(instance, settings)
    if not violation:
        return None
    proof = make_unencoded_proof(instance, settings, options.unbounded)
    proof.counterexample = violation
    search = FoundLemmas(failure=VIOLATED, violation=violation) if options.find_lemmas else None
    return Inductive(options, proof, search)


def _run_method(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Inductive | Bounded | EprReport:
    with reporting_refusals(instance):
        if options.show:
            return _build_quantifier_graph(options, instance)
        if options.method == "bmc":
            return _check_bounded(options, instance, progress)
        if options.unbounded:
            return _prove_any_size(options, ignore_forgeries(instance), progress)
        return _prove_despite_forgeries(options, instance, progress)


def _check_bounded(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Bounded:
    from spectrace.proofs.smt.terms import TooLarge

    end = options.end
    if options.timeout is not None:
        end = min(end or inf, perf_counter() + options.timeout)
    try:
        return _check_finite(options, instance, progress)
    except TooLarge as error:
        from spectrace.proofs.smt.unbounded.fixed.unrolling import check_fixed, report_fixed

        instance = with_wide_numbers(ignore_forgeries(instance))
        with _refusing_as(error):
            result = check_fixed(instance, options.depth, end, progress)
        return Bounded(options, report_fixed(instance, result), is_general=True)


@contextmanager
def _refusing_as(too_large: Exception) -> Iterator[None]:
    """Raises UnsupportedError if the encoding for any size refuses a large instance too."""
    from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

    try:
        yield
    except NotEncodable as error:
        text = f"{CANNOT_REPRESENT}: {too_large}; and at such sizes it does not take {error.text}"
        raise UnsupportedError(text, error.hint or "`spectrace check` explores it") from error


def _look_for_late_failure(result: Inductive | Bounded, requested: Instance) -> None:
    """The proof takes a discarded message for gone, although a network may deliver it later."""
    from spectrace.core.interface.search import find_late_failure

    options = result.options
    entries, failure = find_late_failure(
        requested, options.max_states, options.deadlock, options.end
    )
    result.further_entries.extend(entries)
    if failure is not None and isinstance(result, Inductive):
        result.proof.counterexample = failure  # it refutes what was proved
    elif failure is not None:
        result.add_failure(failure)


def _look_for_idle_deadlock(result: Inductive | Bounded, requested: Instance) -> None:
    """Old messages hide it from the solver. `_check_finite` has looked for it already."""
    from spectrace.core.interface.search import find_idle_states

    if isinstance(result, Bounded) or not result.options.deadlock:
        return
    proof = result.proof
    if not (proof.plan.deadlock or (requested.model.terminal and not has_large_start(requested))):
        return
    idle = find_idle_states(requested, result.options.end)
    proof.idle_states = idle.entries
    if idle.deadlock:
        result.add_failure(idle.deadlock.explain())


def _check_finite(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Bounded:
    from spectrace.core.interface.search import find_idle_states
    from spectrace.proofs.smt.bmc import check

    check_estimate(instance)
    if capacities_of(instance):  # unused capacity slows the solver down, so find tight sizes first
        with suppress(TimeLimitExceeded), enforce_deadline(options.end):
            instance = with_trial_capacities(instance)[0]
    seconds = options.timeout
    if options.end is not None:
        remaining = max(options.end - perf_counter(), 0.001)
        seconds = remaining if seconds is None else min(seconds, remaining)

    def run(widened: Instance, limits: Limits, _: object) -> Result:
        check_estimate(widened)
        return check(widened, options.depth, options.deadlock, limits.time_limit, progress)

    instance, result = explore_with_widening(instance, Limits(time_limit=seconds), run)
    if options.deadlock and result.verdict is Verdict.HOLDS:
        idle = find_idle_states(instance, options.end)
        if idle.deadlock:
            idle.deadlock.result.seconds = result.seconds
            return Bounded(options, idle.deadlock.explain())
        result.omissions += idle.entries
    return Bounded(options, SpecReport(instance, result, options.deadlock).explain())


def _prove_despite_forgeries(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Inductive:
    """Leaves deadlocks open if they are the only obstacle, and no lemma could exclude them."""
    from spectrace.proofs.induction import EncodingTimeout

    result = _prove_instance(options, instance, progress)
    if (
        result.provisional is Verdict.NOT_INDUCTIVE
        and options.deadlock
        and instance.marks_forgeries
    ):
        with suppress(EncodingTimeout, TimeLimitExceeded):
            rest = _prove_instance(replace(options, deadlock=False), instance, progress)
            if rest.provisional is Verdict.HOLDS:
                return replace(rest, options=options)
    return result


def _prove_instance(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Inductive:
    """Proves one instance, with the encoding for any size if the Boolean one is too large."""
    from spectrace.proofs.smt.terms import TooLarge
    from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

    @cache
    def prove_generally() -> Inductive:
        from spectrace.proofs.large_instance import prove_large

        plain = ignore_forgeries(instance)
        run = partial(prove_large, plain, settings_of(options), options.find_lemmas)
        return _run_with_status(options, run, progress)

    if options.method != "induction":
        return _prove_finite(options, instance, progress)
    try:
        if sum(count_terms(prop.expr) for prop in instance.properties) > MAX_TERMS:
            with suppress(WorkLimitExceeded):
                return _prove_finite(options, instance, progress, MAX_TERMS)
            with suppress(NotEncodable):
                if not _may_need_booleans(prove_generally(), instance):
                    return prove_generally()
        return _prove_finite(options, instance, progress)
    except TooLarge as error:
        with _refusing_as(error):
            return prove_generally()


def _may_need_booleans(result: Inductive, instance: Instance) -> bool:
    """Could the Boolean encoding succeed, where that for any size has given this result?"""
    proof = result.proof
    if proof.verdict is Verdict.NOT_INDUCTIVE:
        if result.lemma_search and result.lemma_search.is_exhausted:  # but only at other sizes
            return True
        # The state may be beyond the real capacities.
        measured, is_confirmed = with_trial_capacities(instance)
        return is_confirmed and bool(capacities_of(measured))
    return proof.verdict is Verdict.UNKNOWN and not (proof.stopped or proof.is_part_proved)


def _prove_finite(
    options: ProveArguments,
    instance: Instance,
    progress: Callable[[Progress], None] | None,
    max_terms: int | None = None,
) -> Inductive:
    """Proves one instance by induction, with capacities from a trial search.

    If neither that search nor the proved properties show that they suffice, they are listed in
    `proof.assumed`, which keeps the verdict from being `holds`.
    """
    from spectrace.proofs import induction

    settings = replace(settings_of(options), max_terms=max_terms)
    with induction.encoding_in_time(settings):
        instance, capacities_confirmed = with_trial_capacities(instance, must_suffice=True)
        if not capacities_confirmed:
            timeout = cap_timeout(options.end, options.timeout)
            instance = induction.widen_for_initial_values(instance, timeout)
            if settings.k > 1:
                instance, _ = induction.check_base_case(instance, settings)
    for _ in range(MAX_WIDENINGS):
        if options.find_lemmas:
            result = _prove_with_lemma_search(options, instance, settings, progress)
        else:
            result = Inductive(options, induction.prove(instance, settings))
        if not (wider := widen_for(result.proof.overflow, instance)):
            break
        instance = wider
    if (
        not capacities_confirmed
        and (result.provisional is Verdict.HOLDS or result.proof.is_part_proved)
        and not induction.capacities_suffice(result.proof)
    ):
        capacities = capacities_of(instance)
        result.proof.assumed = describe_needed_sizes(instance, capacities) or list(capacities)
    return result


def _prove_any_size(
    options: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Inductive:
    from spectrace.proofs.any_size import prove_any, search_unencoded
    from spectrace.proofs.lowered_results import carry_back
    from spectrace.proofs.lowering import lower_for_any_size

    lowered = lower_for_any_size(instance)
    if options.find_lemmas:
        result = _prove_with_lemma_search(options, lowered, settings_of(options), progress)
    else:
        result = Inductive(options, prove_any(lowered, settings_of(options)))
    if lowered is not instance:
        carry_back(result.proof, result.lemma_search, instance, settings_of(options))
    if result.provisional is Verdict.HOLDS:
        # The proof leaves out expressions that it cannot encode. If one of them can have an error,
        # this explores the instance, and may add a counterexample to the proof.
        search_unencoded(result.proof)
    return result


def _prove_with_lemma_search(
    options: ProveArguments,
    instance: Instance,
    settings: Settings,
    progress: Callable[[Progress], None] | None,
) -> Inductive:
    from spectrace.proofs.lemmas.find import prove_with_search

    run = partial(prove_with_search, instance, settings, options.unbounded)
    return _run_with_status(options, run, progress)


def _run_with_status(
    options: ProveArguments,
    run: Callable[[Status], tuple[Proof, FoundLemmas | None]],
    progress: Callable[[Progress], None] | None,
) -> Inductive:
    with Status(progress if options.find_lemmas else None).repeating() as status:
        return Inductive(options, *run(status))


def _build_quantifier_graph(options: ProveArguments, instance: Instance) -> EprReport:
    from spectrace.proofs.any_size import prepare
    from spectrace.proofs.epr_report import build_epr_report
    from spectrace.proofs.induction import encoding_in_time

    settings = settings_of(options)
    with encoding_in_time(settings):
        return build_epr_report(instance, prepare(instance, settings)[1])


# Errors of the encoders


@contextmanager
def reporting_refusals(instance: Instance) -> Iterator[None]:
    """Raises UnsupportedError if the block cannot encode the instance, or the spec for any size."""
    from spectrace.proofs.smt.terms import TooLarge
    from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

    try:
        yield
    except NotEncodable as error:
        location = f" ({instance.model.place(error.node)})" if error.node is not None else ""
        hint = "--instance-only proves the instance"
        if instance.network is NetworkKind.TCP:  # its encoding is too large for most instances
            hint = "`spectrace check` searches the instance"
        if error.hint:
            hint = f"{error.hint}; {hint}"
        message = f"{REFUSAL}{error.text}{location}"
        raise UnsupportedError(message, hint) from error
    except TooLarge as error:
        raise UnsupportedError(
            f"{CANNOT_REPRESENT}: {error}",
            "`spectrace check` explores it; "
            "`--unbounded` takes numbers and collections of any size",
        ) from error


# The audit


def _audit(
    result: Inductive | Bounded,
    requested: Instance,
    budget: Budget | None,
    faults: str | Sequence[str],
) -> ProofAudit | None:
    """Audits the claim of a result, if it makes one, and searches for what it leaves out.

    budget: None switches only the audit off. Raises AuditError.
    """
    from spectrace.core.interface.search import add_reproducer, instance_flags
    from spectrace.proofs.audit import audit_claim

    options = result.options
    if isinstance(result, Bounded):
        claim = _claim_of_bmc(result, requested)
    else:
        claim = _claim_of_proof(result, requested)
    if claim is None:
        return None
    try:
        audit = audit_claim(claim, budget, options.end, options.max_memory) if budget else None
        if not has_large_start(requested):
            _search_unproved(result, claim, budget or Budget())
        return audit
    except AuditError as error:
        flags = [*instance_flags(requested, options.sizes, faults), *options.flags()]
        if budget_text := budget.text() if budget else "off":
            flags += ["--audit", budget_text]
        add_reproducer(error, ["prove", *flags])
        raise


def _search_unproved(result: Inductive | Bounded, claim: Claim, budget: Budget) -> None:
    """Looks in the given instance for the failures that the solver was not asked about."""
    from spectrace.proofs.audit import SECONDS_PER_QUERY
    from spectrace.proofs.first_states import find_unclaimed_failure
    from spectrace.proofs.walks import find_hang

    options, instance = result.options, claim.instance
    deadlock = options.deadlock and instance.may_deadlock and not result.covers_deadlocks
    is_open = deadlock or (result.is_general and instance.model.limited)
    if (is_open and not options.is_explored) or instance.refinements:
        units = budget.units(claim.queries * SECONDS_PER_QUERY)
        settings = replace(settings_of(options), deadlock=deadlock)
        try:
            if failure := find_unclaimed_failure(claim, units, settings):
                result.add_failure(failure)
        except TimeLimitExceeded, MemoryLimitExceeded:
            result.cut_short.update([NO_DEADLOCK.subject, *(x.name for x in instance.refinements)])
    if isinstance(result, Inductive) and result.provisional is Verdict.HOLDS:
        proof = result.proof
        if instance.temporal and not proof.instance_failure:
            try:
                proof.instance_failure = find_hang(instance, settings_of(options))
            except TimeLimitExceeded, MemoryLimitExceeded:
                result.cut_short.update(x.name for x in instance.temporal)


def _claim_of_bmc(bounded: Bounded, requested: Instance) -> Claim | None:
    """The claim that there is no counterexample, at all or up to the depth that was checked."""
    from spectrace.proofs.audit import Claim

    result = bounded.report.result
    # The second argument estimates the solver's queries, which set the audit's default budget.
    claim = Claim(requested, (result.depth + 1) * len(requested.actions), bounded.report.deadlock)
    claim = replace(claim, ignores_capacities=bounded.is_general)
    if result.verdict is Verdict.HOLDS:
        return claim
    # A search that ended at its depth or at the state constraint makes a claim up to that depth.
    # One that ended otherwise, as by the time limit, makes none.
    reached_depth = result.stopped_by in (StopCause.DEPTH, StopCause.BOUND) and result.depth >= 0
    if result.verdict is Verdict.UNKNOWN and reached_depth:
        return replace(claim, max_depth=result.depth)
    return None


def _claim_of_proof(result: Inductive, requested: Instance) -> Claim | None:
    """Returns the claim of a proof whose verdict is `holds`; None if it is not, or was interrupted.

    requested: the instance before the proof changed its capacities.
    """
    from spectrace.proofs.audit import Claim

    if result.provisional is not Verdict.HOLDS or result.proof.interrupted:
        return None
    queries = len(result.proof.answered)
    if result.lemma_search:
        queries += result.lemma_search.statistics.counterexamples
    if result.is_general:
        assumes = result.proof.instance.model.assumes
        requested = replace(requested, model=replace(requested.model, assumes=assumes))
        return Claim(
            requested, queries, any_size=True, unencoded=result.proof.unencoded, proof=result.proof
        )
    return Claim(requested, queries, result.options.deadlock)
