"""Measures the user's own expressions in a simulated run.

    --final 'ignorant=len({n for n in Node if not knows[n]})'       its value at the end
    --time-to 'all=forall n: Node. knows[n]'                        when it first holds
    --level 'queue=len(jobs)'                                       its value at each sample
    --rate 'goodput=done'                                           its growth per second until then

They read the global state, as an invariant does, so the shadow of the run evaluates them. The
language has only integers, so a fraction such as `hits / (hits + misses)` is two expressions. As a
rate, it is the growth of one by that of the other, unless the denominator is a constant.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from math import prod

from spectrace.core.interface.errors import Error, SpecErrors, UsageError
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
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
from spectrace_impl.runtime.core import Ready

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
    if not SLASH.search(re.sub(r'"[^"]*"', "", text)):
        return [text]
    slash = SLASH.search(outer)
    if not (slash and FRACTION.fullmatch(outer)):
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
        self._last: dict[str, list[int]] = {}  # the terms of each rate, at the last sample

    def _list_names(self, flag: str) -> list[str]:
        return [name for other, name in self._terms if other == flag]

    def begin(self, shadow: Follower) -> None:
        """Notes the values from which the first rates count."""
        self._last = {name: self._read(shadow, RATE, name) for name in self._list_names(RATE)}

    def note_start(self, shadow: Follower, step: Ready) -> None:
        """A random initial value is no growth, and a counter that a restart resets is too low."""
        if step.action.action.kind == "start":
            if not any(self.series.values()):
                self.begin(shadow)
            return
        for name in self._list_names(RATE):
            read = {x for term in self._terms[RATE, name] for x in term.reads}
            for lost in sorted(read & step.state.keys()):
                if not shadow.instance.vars[lost].durable:
                    self._omit(
                        f"{RATE} {name}", f"a restart has reset `{lost}`", "count in a ghost"
                    )

    def follow(self, shadow: Follower, now: float) -> None:
        """Call it after each step. There is no global state until all nodes have started."""
        if len(shadow.started) < shadow.processes:
            return
        for name, time in list(self.time_to.items()):
            if time is None and any(self._read(shadow, TIME_TO, name)):
                self.time_to[name] = now

    def sample(self, shadow: Follower, seconds: float) -> None:
        """seconds: since the last sample, or since `begin`."""
        for name in self._list_names(LEVEL):
            self.series[f"level.{name}"].append(_divide(self._read(shadow, LEVEL, name)))
        before = self._last
        self.begin(shadow)
        for name, new in self._last.items():
            growth: list[float] = [x - old for x, old in zip(new, before[name])]
            if not any(term.sources for term in self._terms[RATE, name][1:]):
                growth = [*growth[:1], seconds * prod(new[1:])] if growth else []
            self.series[f"rate.{name}"].append(_divide(growth))

    def is_done(self) -> bool:
        """Is the run to stop, since each condition has held?"""
        return self.stops_early and bool(self.time_to) and None not in self.time_to.values()

    def measure_final(self, shadow: Follower) -> dict[str, float]:
        values = {
            name: _divide(self._read(shadow, FINAL, name)) for name in self._list_names(FINAL)
        }
        return {name: value for name, value in values.items() if value is not None}

    def _read(self, shadow: Follower, flag: str, name: str) -> list[int]:
        """The values of a metric's terms. An error gives none, and must not hide the verdict."""
        try:
            evaluate = shadow.make_evaluator().evaluate
            values = [int(evaluate(term)) for term in self._terms[flag, name]]
            if max(map(abs, values)) > MAX_VALUE:
                raise OverflowError("it is too large to be measured")
            if values[1:] == [0] and flag == FINAL:  # in a series, that is usual at first
                raise ZeroDivisionError("its denominator is 0")
            return values
        except (EvaluationError, DomainTooLarge, OverflowError, ZeroDivisionError) as why:
            reason = f"it has no value at step {shadow.step_number:,}: {why}"
            self._omit(f"{flag} {name}", reason, "correct it")
            if flag == TIME_TO:
                del self.time_to[name]
            return []

    def _omit(self, subject: str, reason: str, remedy: str) -> None:
        if all(entry.subject != subject for entry in self.omissions):
            self.omissions.append(
                NotChecked(
                    Unchecked.CONFIGURATION,
                    subject,
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.NOT_EVALUATED,
                )
            )


def _divide(terms: Sequence[float]) -> float | None:
    match terms:
        case [value]:
            return value
        case [numerator, denominator] if denominator:
            return numerator / denominator
    return None
