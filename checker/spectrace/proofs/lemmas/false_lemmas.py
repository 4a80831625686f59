"""Refutes a false lemma before a large proof, whose queries take long even to encode."""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
)
from spectrace.core.interface.spec import DomainTooLarge, Instance, SpecReport
from spectrace.proofs import shares
from spectrace.proofs.lemmas.samples import Violated, Walker
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.trial_sizes import with_wide_numbers
from spectrace.proofs.walks import explain_walk, find_violation, may_walk

MANY_QUERIES = 80  # with fewer, the solver soon comes to a false lemma
SAMPLES = 2
SETBACKS = (TimeLimitExceeded, MemoryLimitExceeded, BindError, TooLarge, DomainTooLarge)


def find_false_lemma(instance: Instance, settings: Settings) -> SpecReport | None:
    """Returns a violation in sampled states, if the proof is large and has lemmas.

    The samples compile nothing, so they cost a true proof little. Raises KeyboardInterrupt.
    """
    claims = [x.kind for x in instance.properties if x.kind != "reachable"]
    if "lemma" not in claims or len(claims) * len(instance.actions) < MANY_QUERIES:
        return None
    if not (found := explain_sample(instance, shares.FIRST_SAMPLES.end_before(settings.end))):
        return None
    # The swarm shortens its trace.
    return (find_violation(instance, settings) if may_walk(settings) else None) or found


def explain_sample(
    instance: Instance, end: float, repeats_faults: bool = False, samples: int = SAMPLES
) -> SpecReport | None:
    """Returns a violation that walks in Python meet before `end`."""
    try:
        with suppress(*SETBACKS), enforce_deadline(end):
            walker = Walker(with_wide_numbers(instance), 0, repeats_faults=repeats_faults)
            for _ in range(samples):
                walker.sample()
    except Violated as violated:
        return explain_walk(violated.instance, violated.states)
    return None
