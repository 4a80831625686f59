"""Tells a missing `assume` from a missing lemma.

A proof for any size covers a fee of -1 or 0, which its small instances lack. So each parameter
is lowered in turn to find a violation, briefly before the proof and again after a failure. The low
parameters of a violation are raised again, to find the one that causes it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import (
    DomainTooLarge,
    Instance,
    SpecReport,
    TypeMismatch,
    bind,
    ir,
    types,
)
from spectrace.proofs import shares
from spectrace.proofs.lemmas.false_lemmas import explain_sample
from spectrace.proofs.lemmas.samples import Violated, Walker
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.sizes import find_range_bounds, open_sizes
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.theories.defaults import assume_default_thresholds
from spectrace.proofs.trial_sizes import with_wide_numbers
from spectrace.proofs.walks import find_violation

MAX_STATES = 20_000  # of each search for a hint
MAX_LIMIT = 2  # a parameter that has to be larger probably depends on another
STOPS = (TimeLimitExceeded, MemoryLimitExceeded)


def _vary(instance: Instance, name: str, values: range) -> Iterator[Instance]:
    """Yields the instance with each value of a parameter that the assumptions allow."""
    for value in values:
        with suppress(BindError, TypeMismatch, types.Infinite):
            yield bind(instance.model, instance.name, instance.sizes | {name: value})


def _lower_each(given: Instance) -> Iterator[tuple[str, Instance]]:
    """Yields the instances with one parameter lowered to -1 or to 0. A divisor fails only at 0."""
    assumed = assume_default_thresholds(given)
    for name, size in open_sizes(given).items():
        if name not in given.model.sorts:
            yield from ((name, x) for x in _vary(assumed, name, range(-1, min(1, size))))


def list_lowered(given: Instance) -> Iterator[Instance]:
    ends = find_range_bounds(given.model)
    # A range with one value leaves few states, so it is not worth compiling walks.
    return (x for name, x in _lower_each(given) if name not in ends or fails_in_sample(x))


def find_low_parameter(given: Instance, settings: Settings) -> SpecReport | None:
    """Returns a violation that a glance shows with a lowered parameter, but not with the given."""
    lowered = [instance for _, instance in _lower_each(given)]
    share = shares.FIRST_LOWERED
    seconds = min(shares.LOWERED_GLANCE, share.allow(settings.end) / max(1, len(lowered)))
    for instance in lowered:
        if found := explain_sample(instance, perf_counter() + seconds, samples=1):
            if explain_sample(given, share.end_before(settings.end), samples=1):
                return None
            with suppress(*STOPS), enforce_deadline(settings.end):
                safety = replace(instance, temporal=(), refinements=())
                short = replace(settings, max_states=MAX_STATES)
                shortest = search_counterexample(safety, short)
                is_full = shortest and shortest.result.error_kind is ir.ErrorKind.NETWORK_FULL
                found = shortest if shortest and not is_full else found
            return found
    return None


def fails_in_sample(instance: Instance) -> bool:
    """Is a quick test, which compiles nothing."""
    try:
        with (
            suppress(*STOPS, BindError, TooLarge, DomainTooLarge),
            enforce_deadline(shares.LOWERED_SAMPLE.end_before(None)),
        ):
            Walker(with_wide_numbers(instance), 0, repeats_faults=False).sample()
    except Violated:
        return True
    return False


def _list_walked(proof: Proof, given: Instance) -> Iterator[Instance]:
    if not (proof.is_walked or (proof.settings.is_explored and not given.model.source.lemmas)):
        yield given
    if proof.scope is not None and not proof.stopped:
        # A lemma is the likelier cause of a counterexample to induction, and the user is waiting.
        is_thorough = proof.verdict is Verdict.UNKNOWN
        yield from (x for x in list_lowered(given) if is_thorough or fails_in_sample(x))


def refute(proof: Proof, instance: Instance, settings: Settings) -> None:
    """Gives a failed proof a real counterexample, if walks find one."""
    is_searched = (
        proof.scope is None and proof.reachability and proof.reachability.reachable is False
    )
    is_open = proof.verdict in (Verdict.NOT_INDUCTIVE, Verdict.UNKNOWN)
    if is_open and not (is_searched or proof.interrupted or proof.vacuous or proof.is_part_proved):
        try:
            with suppress(TimeLimitExceeded), enforce_deadline(settings.end):
                reports = (find_violation(x, settings) for x in _list_walked(proof, instance))
                proof.counterexample = next(filter(None, reports), None)
        except KeyboardInterrupt:
            proof.interrupted = True


def blame_parameter(proof: Proof, settings: Settings) -> None:
    """Records the parameter whose low value has caused a violation, if there is one."""
    if not proof.counterexample or proof.interrupted:
        return
    failing = proof.counterexample.instance
    try:
        with suppress(*STOPS):
            end = shares.LOWER_LIMIT.end_before(settings.end)
            short = replace(settings, end=end, max_states=MAX_STATES, deadlock=False)
            with enforce_deadline(end):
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
        values = range(max(0, size + 1), min(MAX_LIMIT, given.sizes[name]) + 1)
        for raised in _vary(failing, name, values):
            safety = replace(raised, temporal=(), refinements=())
            if not (search_counterexample(safety, settings) or find_violation(safety, settings)):
                seconds_left(settings.end)  # a search that was cut short says nothing
                return name, raised.sizes[name]
            failing = raised
    return None
