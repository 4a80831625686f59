"""Estimates the remaining size of a search from the sizes of its BFS levels.

Levels usually grow at a falling rate and then shrink.  While they grow, a parabola is fitted to the
logarithms of their sizes.  The estimate is reported only if it agrees with the fit one level
earlier and the end is near.  On three shipped specs of more than a million states these estimates
were between 0.4 and 1.4 times the true number.  Once levels shrink, the estimate tends to be too
large.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from math import exp, log

MIN_LEVEL = 1_000  # the growth of smaller levels is ignored
FITTED_LEVELS = 7  # levels used for the fit
MAX_FACTOR = 9  # no estimate above this multiple of the states seen


@dataclass(frozen=True)
class Forecast:
    """growth: the ratio of successive levels, averaged over the last two.  left: the estimated
    states still to be found, or None.  bytes_per_state: 0 if it is not known.
    """

    growth: float
    left: int | None
    bytes_per_state: float = 0.0

    def __str__(self) -> str:
        if self.left is None:
            return (
                f"each level has {self.growth:.1f} times the states of the one before, "
                "so nobody knows how many are still to come"
            )
        if self.growth >= 1:
            return (
                f"levels grow less and less: about {self.left:,} states are still to come, "
                f"or a few times as many{self._needed}"
            )
        return (
            f"levels become smaller: some {self.left:,} states are still to come, "
            f"or fewer{self._needed}"
        )

    @property
    def _needed(self) -> str:
        return (
            f"; they would take {format_size(self.left * self.bytes_per_state)}"
            if self.left and self.bytes_per_state
            else ""
        )

    @property
    def short(self) -> str:
        """For the line of progress."""
        if self.left is None:
            return f"levels ×{self.growth:.1f}, end unknown"
        needed = (
            f" ({format_size(self.left * self.bytes_per_state)})" if self.bytes_per_state else ""
        )
        return (
            f"{'about' if self.growth >= 1 else '<'} {round_estimate(self.left):,} to come{needed}"
        )


def forecast(levels: Sequence[int], bytes_per_state: float = 0.0) -> Forecast | None:
    """The forecast from the sizes of the finished levels; None if they are too small."""
    if len(levels) < 3 or min(levels[-3:]) < MIN_LEVEL:
        return None
    growth = (levels[-1] / levels[-3]) ** 0.5
    if growth < 0.95:
        return Forecast(growth, round_estimate(levels[-1] * growth / (1 - growth)), bytes_per_state)
    now = _fitted(levels)
    before = _fitted(levels[:-1])
    agree = now is not None and before is not None and 0.5 < (now + levels[-1]) / before < 2
    return Forecast(
        max(growth, 1.0), round_estimate(now) if agree and now else None, bytes_per_state
    )


def _fitted(levels: Sequence[int]) -> float | None:
    """The remaining states if the logarithms of the level sizes follow a parabola; None if it
    predicts no near end.
    """
    if len(levels) < FITTED_LEVELS or min(levels[-FITTED_LEVELS:]) < MIN_LEVEL / 10:
        return None
    places = range(-(FITTED_LEVELS // 2), FITTED_LEVELS // 2 + 1)
    logs = [log(n) for n in levels[-FITTED_LEVELS:]]
    # least squares over seven points
    slope = sum(x * y for x, y in zip(places, logs, strict=True)) / 28
    bend = sum((x * x - 4) * y for x, y in zip(places, logs, strict=True)) / 84
    size = float(levels[-1])
    left = 0.0
    step = slope + FITTED_LEVELS * bend
    while size >= 1:
        if bend >= 0 or left > MAX_FACTOR * sum(levels):
            return None
        size *= exp(step)
        left += size
        step += 2 * bend
    return left


def round_estimate(n: float) -> int:
    """Rounded to two significant digits: more would look exact."""
    digits = max(0, len(str(int(n))) - 2)
    return int(round(n, -digits))


def format_size(n: float) -> str:
    """`310 MB`, `4.2 GB`"""
    return f"{n / 1e9:.1f} GB" if n >= 1e9 else f"{max(1, round(n / 1e6))} MB"


__all__ = ["Forecast", "forecast"]
