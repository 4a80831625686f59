"""The statistics of a sweep: means over independent runs, with their uncertainty."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from statistics import fmean, stdev
from typing import Any

FIRST_T = (12.706, 4.303, 3.182, 2.776, 2.571)  # of `compute_t`, where its expansion is too rough
Z = 1.95996  # the 97.5% quantile of the normal distribution


@dataclass(frozen=True)
class Mean:
    """The mean of a figure over repetitions."""

    value: float
    # the standard deviation, or half of the confidence interval; None for a single value
    deviation: float | None = None
    count: int = 1  # the number of values
    caveat: str = ""  # what it would hide, such as "never in 3 of 20"
    is_probability: bool = False

    def scaled(self, factor: float) -> Mean:
        """The mean and the deviation divided by `factor`."""
        deviation = None if self.deviation is None else self.deviation / factor
        return replace(self, value=self.value / factor, deviation=deviation)

    def find_ends(self) -> tuple[float, float]:
        """The ends of its error bar.

        A probability has the 95% interval of Wilson (1927), since the deviation of a rare event is
        too small: that of 0 in 20 is zero, although the probability may be 16%.
        """
        if not self.is_probability:
            return self.value - (self.deviation or 0), self.value + (self.deviation or 0)
        weight = Z**2 / self.count
        centre = (self.value + weight / 2) / (1 + weight)
        half = math.sqrt(weight * self.value * (1 - self.value) + weight**2 / 4) / (1 + weight)
        return abs(round(centre - half, 12)), round(centre + half, 12)


def compute_mean(values: Sequence[Any], confidence: bool = False) -> Mean | None:
    """The mean of the numeric values, or None if there are none."""
    numbers = [v for v in values if isinstance(v, int | float) and not isinstance(v, bool)]
    count = len(numbers)
    if count < 2:
        return Mean(numbers[0]) if numbers else None
    value = numbers[0] if len(set(numbers)) == 1 else fmean(numbers)
    return Mean(value, _compute_factor(count, confidence) * stdev(numbers), count)


def pool_samples(
    statistic: Callable[[Sequence[float]], float], runs: Sequence[Sequence[float]], confidence: bool
) -> Mean:
    """A statistic of the samples of all runs together.

    The mean of each run's 99th percentile is too low if the runs are short. So those only give the
    deviation, by *sectioning* (Asmussen and Glynn, Stochastic Simulation, 2007, section III.5a).
    """
    value = statistic(list(chain(*runs)))
    if len(runs) == 1 or statistic is max:
        return Mean(value, None, len(runs))
    variance = sum((statistic(run) - value) ** 2 for run in runs) / (len(runs) - 1)
    return Mean(value, _compute_factor(len(runs), confidence) * math.sqrt(variance), len(runs))


def _compute_factor(count: int, confidence: bool) -> float:
    """Turns a standard deviation into half of the confidence interval, if that is wanted."""
    return compute_t(count - 1) / math.sqrt(count) if confidence else 1.0


def compute_t(freedom: int) -> float:
    """The 97.5% quantile of Student's t, by its expansion around the normal one."""
    if freedom <= len(FIRST_T):
        return FIRST_T[freedom - 1]
    return Z + 2.37227 / freedom + 2.8225 / freedom**2 + 2.5559 / freedom**3
