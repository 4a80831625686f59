"""Tells the user of a long search what `--reduce` or `--no-deadlock` would save."""

from __future__ import annotations

import numpy as np

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
)
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.reduction.deadlocks import excludes_deadlock
from spectrace.core.engines.reduction.explanations import (
    list_postponed,
    list_sending,
)
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.system.clocks import perf_counter

# The limits for `estimate_gain`.
ADVICE_SECONDS = 3.0
ADVICE_SHARE = 0.1  # of the duration of the search, at most: the analysis has only one thread
SAMPLE = 100_000  # states merged to estimate the gain
SAMPLE_BYTES = 8 << 20  # at most: it is copied several times, while the search fills the memory


def estimate_gain(exploration: Exploration, plain: Instance) -> str:
    """Returns the advice to use `--reduce`, or "" if that would hardly help.

    Without macro steps, the gain is measured by reducing the first states of the search.
    """
    instance = exploration.instance
    search = exploration.search
    if search is None or instance.refinements:
        return ""
    if not instance.temporal and (advice := _advise_macro_steps(plain, exploration.deadlock)):
        return advice
    seconds = min(ADVICE_SECONDS, ADVICE_SHARE * exploration.seconds)
    try:
        with enforce_limits(perf_counter() + seconds, None):
            reduction, _ = build_reduction(instance)
            reduced = Exploration(instance, exploration.symmetry, False, forgetting=reduction)
            size = max(1, min(SAMPLE, SAMPLE_BYTES // (8 * search.kernel.words)))
            blocks = search.states()
            sample = next(blocks)[:size]
            while len(sample) < size and (block := next(blocks, None)) is not None:
                sample = np.concatenate([sample, block[: size - len(sample)]])
            remaining = reduced.count_canonical(sample)
    except TimeLimitExceeded, MemoryLimitExceeded:
        return ""
    factor = len(sample) / max(1, remaining)
    if factor < 2:
        return ""
    return f"--reduce would explore {factor:.0f} times fewer states, or fewer still"


def _advise_macro_steps(plain: Instance, deadlock: bool) -> str:
    rules = Independence(plain, False)
    if rules.obstacle:
        return ""
    if postponed := list_postponed(rules):
        return f"--reduce may explore far fewer states: it can postpone {_join(postponed)}"
    if sending := list_sending(rules):
        flags = (
            "--reduce --no-deadlock" if deadlock and not excludes_deadlock(plain) else "--reduce"
        )
        return f"{flags} may explore far fewer states: it can take {_join(sending)} at once"
    return ""


def advise_no_deadlock(instance: Instance) -> str:
    sending = list_sending(Independence(instance, False))
    return f"--no-deadlock would let --reduce take {_join(sending)} at once" if sending else ""


def _join(actions: list[str]) -> str:
    return ", ".join(f"`{name}`" for name in dict.fromkeys(actions))
