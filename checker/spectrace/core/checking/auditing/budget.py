"""How much work an audit may do: the meaning of `--audit`.

The budget is given in seconds but spent in counted units of work (base/meter.py), so an audit
covers the same states in every run and on every machine. The clock is only a backstop.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

from spectrace.core.base import arguments
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.limits import Limits
from spectrace.core.spec.language import settings
from spectrace.core.system.clocks import perf_counter

DEFAULT_SECONDS = 0.05
DEFAULT_SHARE = 0.05  # of the audited search or proof, if that is more than DEFAULT_SECONDS
UNITS_PER_SECOND = 1_000_000  # what the reference interpreter does on an ordinary machine
NATIVE_UNITS = 200_000_000  # up to a second in machine code
GROWTH_CHARACTERS = 8  # more than the further digits of some counters
GROWTH_FACTOR = 1.5
MIN_GROWING_DEPTH = 100
FINISHING_FACTOR = 2  # the budget is stretched by this much if that completes a comparison

# A single operator can be very slow, such as one that lists all subsets. The clock ends such an
# audit.
OVERRUN_FACTOR = 20
OVERRUN_SECONDS = 3.0

OFF_WORDS = ("off", "none", "no", "false")
DEFAULT_WORDS = ("default", "on", "true")


@dataclass(frozen=True)
class Budget:
    """The size of an audit."""

    seconds: float | None = None
    """The time that the user asked for: infinite for `full`, None for the default."""

    def units(self, audited_seconds: float = 0.0) -> float:
        """The work allowed.

        `audited_seconds` is the duration of the search or proof, estimated from counts and not
        measured.
        """
        if self.seconds is None:
            return max(DEFAULT_SECONDS, DEFAULT_SHARE * audited_seconds) * UNITS_PER_SECOND
        return self.seconds * UNITS_PER_SECOND

    def text(self) -> str | None:
        """The value of `--audit` for this budget; None for the default."""
        if self.seconds is None:
            return None
        if self.seconds == math.inf:
            return "full"
        return f"{self.seconds:f}".rstrip("0").rstrip(".") + "s"


def parse_budget(audit: bool | float | str) -> Budget | None:
    """The budget for the argument `audit`; None if audits are off. Raises UsageError."""
    if isinstance(audit, str):
        return _parse_text(audit)
    if audit is True:
        return Budget()
    if not audit:
        return None
    if audit == math.inf:
        return Budget(math.inf)
    return Budget(arguments.validate_seconds(audit=audit))


def _parse_text(text: str) -> Budget | None:
    word = text.strip().lower()
    if word in OFF_WORDS or word.rstrip("msh") in ("0", "0.0"):
        return None
    if word in DEFAULT_WORDS:
        return Budget()
    if word == "full":
        return Budget(math.inf)
    try:
        return Budget(settings.parse_duration(word))
    except UsageError:
        raise arguments.InvalidArgumentError(
            f"--audit {text}: it takes a time such as 10s, `full` or `off`"
        ) from None


def limit_first_states(
    limits: Limits,
    states: Sequence[object],
    costs: Sequence[float],
    depth: int,
    may_grow: bool = False,
) -> Limits:
    """Narrows limits to those of a brief search in machine code.

    costs: the interpreter's work for the steps of each of the first `states`, down to `depth`.
    may_grow: a collection has no declared capacity, whatever these states show.
    """
    count = max(1, int(NATIVE_UNITS * len(costs) / max(sum(costs), 1)))
    limits = replace(limits, max_states=min(count, limits.max_states or count))
    # If a collection or a range grows with each step, far deeper states would cost far more.
    half = len(costs) // 2
    is_growing = len(repr(states[len(costs) - 1])) > len(repr(states[half])) + GROWTH_CHARACTERS
    is_growing |= sum(costs[len(costs) - half :]) > GROWTH_FACTOR * sum(costs[:half])
    if (is_growing or may_grow) and limits.max_depth is None:
        return replace(limits, max_depth=max(MIN_GROWING_DEPTH, 4 * depth))
    return limits


def deadline(units: float, end: float | None) -> float | None:
    """When the clock ends an audit of this size that starts now.

    `end` is the user's time limit.
    """
    if units == math.inf:
        return end
    allowed = min(
        OVERRUN_SECONDS + OVERRUN_FACTOR * units / UNITS_PER_SECOND, arguments.MAX_SECONDS
    )
    overrun = perf_counter() + allowed
    return overrun if end is None else min(end, overrun)
