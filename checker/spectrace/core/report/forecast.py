"""Estimates how many states a search has left, from the sizes of its breadth-first levels.

Levels usually grow at a falling rate and then shrink. While they grow, a parabola is fitted to the
logarithms of their sizes. The estimate is reported only if it agrees with the fit one level earlier
and the end is near. On three shipped specs with more than a million states, such estimates were 0.4
to 1.4 times the true number. Once the levels shrink, the estimate tends to be too large.
"""

from __future__ import annotations

from collections.abc import Sequence
from math import exp, log

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.report.units import format_bytes, format_seconds

MIN_LEVEL = 1_000  # the growth of smaller levels is ignored
FITTED_LEVELS = 7  # levels used for the fit
MAX_FACTOR = 9  # no estimate above this multiple of the states seen


@dataclass(frozen=True)
class Forecast:
    """The expected rest of a search."""

    growth: float
    """The ratio of successive levels, averaged over the last two."""
    left: int | None
    """The number of states still to be found, or None if it cannot be estimated."""
    bytes_per_state: float = 0.0
    """0 if it is not known."""
    seconds: float = 0.0
    """The time that the rest would take; 0 if it is not known."""

    def __str__(self) -> str:
        if self.left is None:
            return f"each further depth has {self.growth:.1f} times as many states; no end in sight"
        if self.growth >= 1:
            text = f"growth is slowing: about {self.left:,} states remain, or a few times as many"
        else:
            text = f"levels are shrinking: about {self.left:,} states remain, or fewer"
        if costs := self._list_costs():
            text += f"; they would take {' and '.join(costs)}"
        return text

    @property
    def short(self) -> str:
        """The forecast for the progress line."""
        if self.left is None:
            return f"levels ×{self.growth:.1f}, end unknown"
        qualifier = "about" if self.growth >= 1 else "<"
        text = f"{qualifier} {round_estimate(self.left):,} to come"
        if costs := self._list_costs():
            text += f" ({', '.join(costs)})"
        return text

    def _list_costs(self) -> list[str]:
        costs = [format_seconds(self.seconds)] if self.seconds else []
        if self.left and self.bytes_per_state:
            costs.append(format_bytes(self.left * self.bytes_per_state))
        return costs


def forecast(
    levels: Sequence[int], bytes_per_state: float = 0.0, states_per_second: float = 0.0
) -> Forecast | None:
    """Estimates from the sizes of the finished levels. Returns None if they are too small."""
    if len(levels) < 3 or min(levels[-3:]) < MIN_LEVEL:
        return None
    growth = (levels[-1] / levels[-3]) ** 0.5
    if growth < 0.95:  # the rest is a geometric series
        left = levels[-1] * growth / (1 - growth)
    else:
        growth = max(growth, 1.0)
        estimate = _extrapolate(levels)
        previous = _extrapolate(levels[:-1])
        if not (estimate and previous and 0.5 < (estimate + levels[-1]) / previous < 2):
            return Forecast(growth, None, bytes_per_state)
        left = estimate
    # The last finished level has been found, but it is still being expanded.
    seconds = (left + levels[-1]) / states_per_second if states_per_second else 0.0
    return Forecast(growth, round_estimate(left), bytes_per_state, seconds)


def _extrapolate(levels: Sequence[int]) -> float | None:
    """The remaining states if the logarithms of the levels follow a parabola with a near end."""
    if len(levels) < FITTED_LEVELS or min(levels[-FITTED_LEVELS:]) < MIN_LEVEL / 10:
        return None
    # Least squares for x = -3..3, with the orthogonal polynomials x and x² - 4. The sums of their
    # squares are 28 and 84.
    points = list(enumerate(map(log, levels[-FITTED_LEVELS:]), -(FITTED_LEVELS // 2)))
    slope = sum(x * y for x, y in points) / 28
    curvature = sum((x * x - 4) * y for x, y in points) / 84
    level = float(levels[-1])
    # The rise of the parabola from x = 3, the last level, to x = 4.
    log_growth = slope + FITTED_LEVELS * curvature
    remaining = 0.0
    while level >= 1:
        if curvature >= 0 or remaining > MAX_FACTOR * sum(levels):
            return None
        level *= exp(log_growth)
        remaining += level
        log_growth += 2 * curvature
    return remaining


def round_estimate(n: float) -> int:
    """Rounds to two significant digits, since more would look exact."""
    digits = max(0, len(str(int(n))) - 2)
    return int(round(n, -digits))
