"""Measures the user's own expressions in a simulated run.

    --final 'ignorant=len({n for n in Node if not knows[n]})'       its value at the end
    --time-to 'all=forall n: Node. knows[n]'                        when it first holds
    --level 'queue=len(jobs)'                                       its value at each sample
    --rate 'goodput=done'                                           its growth per second until then

They read the global state, as an invariant does, so the shadow of the run evaluates them. The
language has only integers, so a fraction such as `hits / (hits + misses)` is two expressions.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from spectrace.core.interface.errors import Error, SpecErrors, UsageError
from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.core.interface.spec import (
    DomainTooLarge,
    EvaluationError,
    Instance,
    Model,
    TypeMismatch,
    ir,
    types,
)
from spectrace_impl.expressions import read_global
from spectrace_impl.local_instance import make_binder
from spectrace_impl.records.conditions import Condition
from spectrace_impl.records.follower import Follower

Given = Mapping[str, str] | Sequence[str] | str  # expressions by name, or texts NAME=EXPR
FINAL = "--final"
TIME_TO = "--time-to"
LEVEL = "--level"
RATE = "--rate"
MAX_VALUE = 1e150  # a sweep squares it, as a float
DEFAULT_SAMPLES = 50
MAX_SAMPLES = 100_000
# These match a text in which `_hide_brackets` has left only the outermost operators.
SLASH = re.compile(r"(?<!/)/(?!/)")
FRACTION = re.compile(r"-?[\w.]+(\s*\*\s*[\w.]+)*\s*/\s*[\w.]+")


def read_metrics(flag: str, model: Model, given: Given) -> dict[str, list[ir.Expr]]:
    """Returns the expression for each name, or the two of a fraction. Raises UsageError.

    An expression may also be the name of a `reachable` property.
    """
    if isinstance(given, Mapping):
        given = [f"{name}={text}" for name, text in given.items()]
    reachable = {x.name: x.expr for x in model.properties if x.kind == "reachable"}
    metrics = {}
    for item in [given] if isinstance(given, str) else given:
        match = re.fullmatch(r"\s*(\w+)\s*=(?!=)\s*(.*?)\s*", item, re.DOTALL)
        if not match or match[1] in metrics:
            raise UsageError(f"{flag} {item}: it takes NAME=EXPR, once for each name")
        name, text = match.groups()
        texts = [text] if flag == TIME_TO else _split_fraction(f"{flag} {name}", text)
        try:
            metrics[name] = [reachable.get(x) or read_global(model, x) for x in texts]
        except SpecErrors as errors:
            first = errors.diagnostics[0]
            raise UsageError(f"{flag} {name}: {first.message}", first.hint) from None
        for e in metrics[name]:
            if not (e.type == types.BOOL or (flag != TIME_TO and isinstance(e.type, types.Int))):
                wanted = "a condition" if flag == TIME_TO else "a number"
                raise UsageError(f"{flag} {name}: this is not {wanted}, but {types.show(e.type)}")
    return metrics


def _split_fraction(subject: str, text: str) -> list[str]:
    """Refuses `a + b / c`, which would be taken for `(a + b) / c`."""
    outer = _hide_brackets(text)
    if not (slash := SLASH.search(outer)):
        return [text]
    if not FRACTION.fullmatch(outer):
        hint = "write it as (…) / (…), as in `(a + b) / (2 * c)`"
        raise UsageError(f"{subject}: `/` must divide the whole expression", hint)
    return [text[: slash.start()].strip(), text[slash.end() :].strip()]


def _hide_brackets(text: str) -> str:
    """Replaces each character of brackets and strings, with their contents, by `_`."""
    count = 1
    while count:
        innermost = r'"[^"]*"|[(\[{][^()\[\]{}"]*[)\]}]'
        text, count = re.subn(innermost, lambda match: "_" * len(match[0]), text)
    return text


def list_sample_times(start: float, end: float, every: float | None) -> list[float]:
    """Raises UsageError."""
    every = every or (end - start) / DEFAULT_SAMPLES
    count = (end - start) / every + 1e-9  # 0.3 / 0.1 is slightly below 3
    if not 1 <= count < MAX_SAMPLES + 1:
        hint = f"the duration after the warm-up must have room for 1 to {MAX_SAMPLES:,}"
        raise UsageError(f"--sample-every {every:g}s gives {count:,.0f} samples", hint)
    return [min(end, round(start + n * every, 12)) for n in range(1, int(count) + 1)]


class Metrics:
    """given: the expressions, by their flag. Raises UsageError.

    `time_to` is None for a condition that has not held. `series` has a value for each sample so
    far, by names such as "rate.goodput". That is None where a fraction has the denominator 0.
    """

    def __init__(
        self,
        instance: Instance,
        given: Mapping[str, Given],
        sample_times: Sequence[float] = (),
        stops_early: bool = False,
    ) -> None:
        self.sample_times = sample_times
        self.stops_early = stops_early
        self._terms: dict[tuple[str, str], list[Condition]] = {}
        for flag, texts in given.items():
            for name, terms in read_metrics(flag, instance.model, texts).items():
                try:
                    bound = [make_binder(instance).expr(e, {}) for e in terms]
                    self._terms[flag, name] = [Condition(instance, e) for e in bound]
                except (DomainTooLarge, TypeMismatch, Error) as why:
                    raise UsageError(f"{flag} {name}: {why}") from None
        self.conditions = [term for terms in self._terms.values() for term in terms]
        self.omissions: list[NotChecked] = []
        self.time_to: dict[str, float | None] = dict.fromkeys(self._list_names(TIME_TO))
        self.series: dict[str, list[float | None]] = {
            f"{flag[2:]}.{name}": [] for flag, name in self._terms if flag in (LEVEL, RATE)
        }
        self._last: dict[str, float | None] = {}  # the expression of each rate, at the last sample

    def _list_names(self, flag: str) -> list[str]:
        return [name for other, name in self._terms if other == flag]

    def begin(self, shadow: Follower) -> None:
        """Notes the values from which the first rates count."""
        self._last = {name: self._evaluate(shadow, RATE, name) for name in self._list_names(RATE)}

    def follow(self, shadow: Follower, now: float) -> None:
        """Call it after each step. There is no global state until all nodes have started."""
        if len(shadow.started) < shadow.processes:
            return
        for name, time in list(self.time_to.items()):
            if time is None and self._evaluate(shadow, TIME_TO, name):
                self.time_to[name] = now

    def sample(self, shadow: Follower, seconds: float) -> None:
        """seconds: since the last sample, or since `begin`."""
        for name in self._list_names(LEVEL):
            self.series[f"level.{name}"].append(self._evaluate(shadow, LEVEL, name))
        before = self._last
        self.begin(shadow)
        for name, new in self._last.items():
            old = before[name]
            rate = None if new is None or old is None else (new - old) / seconds
            self.series[f"rate.{name}"].append(rate)

    def is_done(self) -> bool:
        """Is the run to stop, since each condition has held?"""
        return self.stops_early and bool(self.time_to) and None not in self.time_to.values()

    def measure_final(self, shadow: Follower) -> dict[str, float]:
        values = {name: self._evaluate(shadow, FINAL, name) for name in self._list_names(FINAL)}
        return {name: value for name, value in values.items() if value is not None}

    def _evaluate(self, shadow: Follower, flag: str, name: str) -> float | None:
        """An error is listed once for each metric, and must not hide the verdict of the run."""
        try:
            evaluate = shadow.make_evaluator().evaluate
            value, *divisors = (int(evaluate(term)) for term in self._terms[flag, name])
            if abs(value) > MAX_VALUE:
                raise OverflowError("it is too large to be measured")
            if divisors == [0] and flag != FINAL:  # as at the start of most runs
                return None
            return value / divisors[0] if divisors else value
        except (EvaluationError, DomainTooLarge, OverflowError, ZeroDivisionError) as why:
            reason = f"it has no value at step {shadow.step_number:,}: {why}"
            subject = f"{flag} {name}"
            if all(entry.subject != subject for entry in self.omissions):
                entry = NotChecked(Unchecked.CONFIGURATION, subject, reason, "correct it")
                self.omissions.append(entry)
            if flag == TIME_TO:
                del self.time_to[name]
            return None
