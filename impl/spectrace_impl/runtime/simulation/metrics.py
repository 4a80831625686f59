"""Measures the user's own expressions in a simulated run: `--final` and `--time-to`.

    --final 'ignorant=len({n for n in Node if not knows[n]})'       its value at the end
    --time-to 'all=forall n: Node. knows[n]'                        when it first holds

They read the global state, as an invariant does, so the shadow of the run evaluates them.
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
from spectrace_impl.records.conditions import Condition, Evaluator
from spectrace_impl.records.follower import Follower

Given = Mapping[str, str] | Sequence[str] | str  # expressions by name, or texts NAME=EXPR
FINAL = "--final"
TIME_TO = "--time-to"
MAX_VALUE = 1e150  # a sweep squares it, as a float


def read_metrics(flag: str, model: Model, given: Given) -> dict[str, ir.Expr]:
    """An expression may also be the name of a `reachable` property. Raises UsageError."""
    if isinstance(given, Mapping):
        given = [f"{name}={text}" for name, text in given.items()]
    reachable = {x.name: x.expr for x in model.properties if x.kind == "reachable"}
    metrics = {}
    for item in [given] if isinstance(given, str) else given:
        match = re.fullmatch(r"\s*(\w+)\s*=(?!=)\s*(.*?)\s*", item, re.DOTALL)
        if not match or match[1] in metrics:
            raise UsageError(f"{flag} {item}: it takes NAME=EXPR, once for each name")
        name, text = match.groups()
        try:
            e = metrics[name] = reachable.get(text) or read_global(model, text)
        except SpecErrors as errors:
            first = errors.diagnostics[0]
            raise UsageError(f"{flag} {name}: {first.message}", first.hint) from None
        if not (e.type == types.BOOL or (flag == FINAL and isinstance(e.type, types.Int))):
            wanted = "a number" if flag == FINAL else "a condition"
            raise UsageError(f"{flag} {name}: this is not {wanted}, but {types.show(e.type)}")
    return metrics


class Metrics:
    """`time_to` is None for a condition that has not held. Raises UsageError."""

    def __init__(
        self, instance: Instance, final: Given, time_to: Given, stops_early: bool = False
    ) -> None:
        self.stops_early = stops_early
        self.conditions: dict[tuple[str, str], Condition] = {}
        for flag, given in (FINAL, final), (TIME_TO, time_to):
            for name, e in read_metrics(flag, instance.model, given).items():
                try:
                    self.conditions[flag, name] = Condition(
                        instance, make_binder(instance).expr(e, {})
                    )
                except (DomainTooLarge, TypeMismatch, Error) as why:
                    raise UsageError(f"{flag} {name}: {why}") from None
        self.omissions: list[NotChecked] = []
        self.time_to: dict[str, float | None] = {
            name: None for flag, name in self.conditions if flag == TIME_TO
        }

    def follow(self, shadow: Follower, now: float) -> None:
        """Call it after each step. There is no global state until all nodes have started."""
        if len(shadow.started) < shadow.processes:
            return
        for name, time in list(self.time_to.items()):
            if time is None and self._evaluate(shadow, TIME_TO, name):
                self.time_to[name] = now

    def is_done(self) -> bool:
        """Is the run to stop, since each condition has held?"""
        return self.stops_early and bool(self.time_to) and None not in self.time_to.values()

    def measure_final(self, shadow: Follower) -> dict[str, int]:
        names = [name for flag, name in self.conditions if flag == FINAL]
        values = {name: self._evaluate(shadow, FINAL, name) for name in names}
        return {name: value for name, value in values.items() if value is not None}

    def _evaluate(self, shadow: Follower, flag: str, name: str) -> int | None:
        """An error drops the metric, and must not hide the verdict of the run."""
        try:
            value = int(Evaluator(shadow.state, shadow.log).evaluate(self.conditions[flag, name]))
            if abs(value) > MAX_VALUE:
                raise OverflowError("it is too large to be measured")
            return value
        except (EvaluationError, DomainTooLarge, OverflowError) as why:
            reason = f"it has no value at step {shadow.step_number:,}: {why}"
            subject = f"{flag} {name}"
            self.omissions.append(
                NotChecked(Unchecked.CONFIGURATION, subject, reason, "correct it")
            )
            if flag == TIME_TO:
                del self.time_to[name]
            return None
