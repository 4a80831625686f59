"""Uses the explicit-state search to tell whether a counterexample to induction is reachable.

If the first state of a counterexample to induction (CTI) is reachable, the spec has a bug, and the
trace to it makes a real counterexample. If it is not, the proof lacks a lemma that excludes it.

Invariant: a state is called unreachable only after a complete search. For a proof of any size,
which ignores the instance's bound, that bound must not have cut off a state either. The search may
also meet another violation, which is then reported instead.
"""

from __future__ import annotations

from spectrace.core.interface.errors import UnsupportedError
from spectrace.core.interface.runtime import (
    Limits,
    can_fork,
    cap_timeout,
    perf_counter,
    run_in_workers,
    seconds_left,
    suspend_limits,
)
from spectrace.core.interface.search import (
    LocatedError,
    Result,
    Trace,
    Verdict,
    evaluate_property,
    explore_with,
)
from spectrace.core.interface.spec import Instance, SpecReport, ir
from spectrace.proofs.proof import Proof, Reachability, Settings
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.cti import Cti, find_property

KILLABLE_FROM = 20.0  # with fewer seconds left, compilation runs in a process that can be killed


def describe_counterexample(proof: Proof, instance: Instance, cti: Cti) -> None:
    """Stores a counterexample to induction, ready to be shown even if no time is left."""
    report = SpecReport(instance, _to_result(instance, cti), proof.settings.deadlock).explain()
    proof.cti, proof.cti_report = cti, report
    proof.small_instance = None if proof.scope is None else instance
    proof.reachability = Reachability(None, why_not="the proof was stopped before that")
    proof.is_inductive_as_configured = False
    if cti.query.kind == p.INITIALLY:
        proof.counterexample = report
        proof.reachability = Reachability(True, 1)


def examine_counterexample(proof: Proof, settings: Settings | None = None) -> None:
    """Checks whether the stored counterexample to induction is reachable."""
    assert proof.cti
    if proof.cti.query.kind == p.INITIALLY:
        return
    reachability, counterexample = _search_for_cti(
        proof.cti_instance, proof.cti, settings or proof.settings, proof.scope is None
    )
    if (
        proof.small_instance
        and counterexample is not None
        and counterexample.error_kind is ir.ErrorKind.NETWORK_FULL
    ):
        counterexample = None  # proofs for any size ignore full networks
    if counterexample is not None:
        proof.counterexample = _explain(proof, counterexample)
    proof.reachability = reachability


def _to_result(instance: Instance, cti: Cti) -> Result:
    """A counterexample to induction as a Result, like those of `check`."""
    if cti.query.kind == p.DEADLOCK:
        return Result(Verdict.DEADLOCK, engine="smt", trace=cti.trace)
    error = cti.fault or LocatedError("", None, None)
    prop = find_property(instance, cti.query.target)
    if prop:
        states = cti.trace.states[-2 if prop.kind == "step" else -1 :]
        value = evaluate_property(instance, prop, *states)
        if isinstance(value, bool):
            return Result(Verdict.VIOLATED, prop.name, engine="smt", trace=cti.trace)
        error = LocatedError(
            f"{prop.name}: {value.text}", instance.model.place(value.node), value.kind
        )
    return Result(Verdict.SPEC_FAULT, engine="smt").with_error(error, cti.trace)


def _explain(proof: Proof, result: Result) -> SpecReport:
    return SpecReport(proof.cti_instance, result, proof.settings.deadlock).explain()


def precompile(instance: Instance, settings: Settings) -> None:
    """If little time is left, fills the code cache in a process that can be killed.

    Compilation cannot be interrupted otherwise. Raises TimeLimitExceeded.
    """
    if settings.end is None or settings.end - perf_counter() > KILLABLE_FROM or not can_fork():
        return
    # Imported before the fork, so that not every child has to.
    from spectrace.core.interface.search import Exploration  # noqa: F401

    def compile_search(_: None) -> None:
        with explore_with(instance, Limits(max_states=1), settings.deadlock):
            pass

    left = seconds_left(settings.end)
    with suspend_limits():
        # The parent repeats the work, and reports any error properly.
        list(run_in_workers(compile_search, [None], 1, timeout=lambda _: left))
    seconds_left(settings.end)


def search_counterexample(instance: Instance, settings: Settings) -> SpecReport | None:
    """A counterexample in an instance, by native search."""
    try:
        precompile(instance, settings)
        with explore_with(instance, _limits(settings), settings.deadlock) as (_, result):
            if result.trace is None:
                return None
            return SpecReport(instance, result, settings.deadlock).explain()
    except UnsupportedError:
        return None


def _limits(settings: Settings) -> Limits:
    return Limits(
        max_states=settings.max_states,
        max_memory=settings.memory,
        time_limit=cap_timeout(settings.end, None),
    )


def _search_for_cti(
    instance: Instance, cti: Cti, settings: Settings, within_bound: bool
) -> tuple[Reachability, Result | None]:
    """Searches for the counterexample to induction among the reachable states.

    Also returns a counterexample from an initial state, if the search finds one.

    within_bound: whether only the states within the instance's bound matter. Otherwise no state is
    called unreachable once the bound has excluded any (`result.cut`).
    """
    try:
        precompile(instance, settings)
        with explore_with(instance, _limits(settings), settings.deadlock) as (search, result):
            # A search with larger capacities may not have begun, though a smaller one has states.
            if result.stopped_by and (search.search is None or not result.distinct_states):
                return Reachability(None, why_not="a limit or Ctrl-C stopped the search"), None
            trace = search.trace_through(cti.trace.states)
            reachable = None
            if trace is not None:
                reachable = True
            elif result.stopped_by is None and (within_bound or not result.cut):
                reachable = False
            reachability = Reachability(
                reachable, result.distinct_states, result.depth, result.symmetry, result.cut > 0
            )
            if result.trace is not None:
                return reachability, result
            if trace is None:
                return reachability, None
            trace = Trace(trace.initial, trace.steps, cti.trace.fault)
            return reachability, _to_result(instance, Cti(cti.query, trace, False, cti.fault))
    except UnsupportedError as error:
        return Reachability(None, why_not=str(error)), None
