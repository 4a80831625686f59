"""Keeps the lemma files working that take `channel_log` for all that was ever sent.

A loss or duplication normally changes the log as it changes the channel, so that a proof can use
the order. That falsifies a lemma for version 0.9 such as `len(channel_log[p][q]) == produced[p]`.
If random walks show this, faults leave the logs alone, and the proof allows any order. Either way
the logs are only ghosts, so the choice cannot make a false invariant provable.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.interface.spec import DomainTooLarge, Instance, bind
from spectrace.proofs.lemmas.samples import Violated, Walker
from spectrace.proofs.trial_sizes import with_wide_numbers


def choose_logs(instance: Instance) -> Instance:
    is_faulty = any(action.kind in ("loss", "duplication") for action in instance.actions)
    if not (is_faulty and _has_violation(instance)):
        return instance
    whole = bind(replace(instance.model, has_whole_logs=True), instance.name, instance.sizes)
    return instance if _has_violation(whole) else whole


def _has_violation(instance: Instance) -> bool:
    try:
        Walker(with_wide_numbers(instance), 0).sample()
    except (Violated, DomainTooLarge) as error:
        return isinstance(error, Violated)
    return False
