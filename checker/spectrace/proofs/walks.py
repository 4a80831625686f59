"""Tries to refute a claim by the swarm walks of `simulate`, before a proof blames a missing lemma.

Walks reach violations that lie too deep for the searches of a proof. Counted work ends them,
unless they take too much of the proof's time.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.search import (
    Result,
    Trace,
    Verdict,
    as_step,
    evaluate_property,
    find_errors,
)
from spectrace.core.interface.spec import (
    Instance,
    SpecReport,
    State,
    TypeMismatch,
    bind,
    successors,
    types,
)
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.sizes import find_range_bounds, open_sizes
from spectrace.proofs.smt.induction import CAPACITY_ERRORS

WORK = 1_500_000  # about microseconds
MAX_SECONDS = 30.0  # a huge instance may take longer to compile
MAX_STATES = 20_000  # of a search that only serves a hint
SHARE = 1 / 4  # of the proof's remaining time


def find_violation(instance: Instance, settings: Settings) -> SpecReport | None:
    """Returns a violation, an evaluation error or a deadlock. Raises KeyboardInterrupt."""
    from spectrace.core.interface.search import CountedSwarm

    safety = replace(instance, temporal=(), refinements=())
    with suppress(BindError, UnsupportedError, TimeLimitExceeded, MemoryLimitExceeded):
        end = perf_counter() + min(MAX_SECONDS, SHARE * seconds_left(settings.end))
        swarm = CountedSwarm(safety, 0, WORK, settings.deadlock, end)
        result = swarm.run()
        if result.trace is not None:
            return SpecReport(swarm.instance, result, settings.deadlock).explain()
    return None


def explain_walk(instance: Instance, states: list[State]) -> SpecReport | None:
    """Replays the states of a failed sample (lemmas/samples.py), which counts no faults."""
    if not states:
        return None
    compared = [name for name, var in instance.vars.items() if var.hidden != "fault"]
    steps = [
        next(
            as_step(action, outcome)
            for action in instance.actions
            for outcome in successors(instance, action, before)
            if outcome.state and all(outcome.state[name] == after[name] for name in compared)
        )
        for before, after in pairwise(states)
    ]
    trace = Trace(states[0], tuple(steps))
    errors = find_errors(instance, states[-1])
    for prop in (x for x in instance.properties if x.kind != "reachable"):
        if evaluate_property(instance, prop, *states[-2 if prop.kind == "step" else -1 :]) is False:
            return SpecReport(instance, Result(Verdict.VIOLATED, prop.name, trace=trace)).explain()
        errors += find_errors(instance, states[-1], prop)
    for error in (x for x in errors if x.kind not in CAPACITY_ERRORS):
        return SpecReport(instance, Result(Verdict.SPEC_FAULT).with_error(error, trace)).explain()
    return None


def _list_walked(proof: Proof, given: Instance) -> Iterator[Instance]:
    """A proof for any size covers negative parameters too, which its small instances lack."""
    yield given
    if proof.scope is None or proof.verdict is not Verdict.UNKNOWN or proof.stopped:
        return
    model = proof.instance.model  # with the assumptions of the proof
    extents = {*model.sorts, *find_range_bounds(model)}
    for name in (x for x in open_sizes(given) if x not in extents):
        with suppress(BindError, TypeMismatch, types.Infinite):
            yield bind(model, given.name, given.sizes | {name: -1})


def refute(proof: Proof, instance: Instance, settings: Settings) -> None:
    """Gives a failed proof a real counterexample, if walks find one."""
    is_searched = (
        proof.scope is None and proof.reachability and proof.reachability.reachable is False
    )
    is_open = proof.verdict in (Verdict.NOT_INDUCTIVE, Verdict.UNKNOWN)
    if is_open and not (is_searched or proof.interrupted or proof.vacuous):
        try:
            reports = (find_violation(x, settings) for x in _list_walked(proof, instance))
            proof.counterexample = next(filter(None, reports), None)
        except KeyboardInterrupt:
            proof.interrupted = True


def blame_parameter(proof: Proof, settings: Settings) -> None:
    """Records the parameter whose low value has caused a violation, if there is one."""
    if proof.counterexample and not proof.interrupted:
        short = replace(settings, max_states=min(settings.max_states, MAX_STATES), deadlock=False)
        try:
            with suppress(TimeLimitExceeded, MemoryLimitExceeded):
                failing = proof.counterexample.instance
                proof.lower_limit = _find_lower_limit(failing, proof.instance, short)
        except KeyboardInterrupt:
            proof.interrupted = True


def _find_lower_limit(
    failing: Instance, given: Instance, settings: Settings
) -> tuple[str, int] | None:
    """Raises the parameters that are not positive towards the given ones, the lowest first.

    If a claim fails at `fee = -1` and at 0, but not at 1, the result is ("fee", 1). A parameter
    that the violation survives is no cause, and stays raised.
    """
    for size, name in sorted((n, x) for x, n in open_sizes(failing).items() if n <= 0):
        own = given.sizes[name]
        for value in sorted(x for x in {0, 1, 2, own} if size < x <= own):
            with suppress(BindError, TypeMismatch, types.Infinite):
                raised = bind(failing.model, given.name, failing.sizes | {name: value})
                if not _is_violated(raised, settings):
                    return name, value
                failing = raised
    return None


def _is_violated(instance: Instance, settings: Settings) -> bool:
    safety = replace(instance, temporal=(), refinements=())
    report = search_counterexample(safety, settings) or find_violation(safety, settings)
    seconds_left(settings.end)  # a search that was cut short says nothing
    return report is not None and report.result.error_kind not in CAPACITY_ERRORS
