"""Turns what a search or a random walk found into a `Result` with a report."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
)
from spectrace.engines.results import Limits, Result, Verdict
from spectrace.models.loading.tla import OpenModel, reject_unsupported
from spectrace.report.tla.check import TlaReport
from spectrace.report.tla.errors import format_place, locate_error
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.tla.replay import Failure, silence
from spectrace.tla.semantics.terms import Term


@dataclass
class Conclusion:
    """What is known about a model."""

    result: Result
    """The counts, and the verdict unless there is a failure."""
    failure: Failure | None = None
    threads: int = 1
    caveats: tuple[str, ...] = ()
    """What limits the verdict on temporal properties."""
    fairness: tuple[str, ...] = ()
    """Why a lasso meets each fairness condition."""

    @property
    def holds(self) -> bool:
        return self.failure is None and self.result.verdict is Verdict.HOLDS

    def stop(self, cause: str) -> None:
        """Records that a limit or Ctrl-C has ended the check before its verdict."""
        self.result = self.result.with_(verdict=Verdict.UNKNOWN, stopped_by=cause, exhaustive=False)

    @contextmanager
    def catch_limits(self) -> Iterator[None]:
        """Records a limit or Ctrl-C that ends the block, in place of raising it."""
        try:
            yield
        except KeyboardInterrupt:
            self.stop("interrupt")
        except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
            self.stop(limit.kind)

    def report(self, opened: OpenModel, limits: Limits, watched: Mapping[str, Term]) -> Result:
        """The result as the library returns it. Raises BindError for an unsupported operator."""
        model = opened.model
        evaluator = silence(opened.evaluator)
        reporter = partial(
            TlaReport,
            model,
            evaluator,
            failure=self.failure,
            threads=self.threads,
            limits=limits,
            watched=watched,
            caveats=self.caveats,
            fairness=self.fairness,
        )
        warnings = [*model.warnings, *self.result.warnings]
        result = self.result.with_(reporter=reporter, warnings=warnings, printed=opened.printed)
        failure = self.failure
        if failure is None:
            return result
        result.verdict = Verdict.DEADLOCK if failure.kind == "deadlock" else Verdict.VIOLATED
        result.audit = None
        if failure.error:
            reject_unsupported(failure.error)
            result.verdict = Verdict.SPEC_FAULT
            result.message = failure.error.text
            result.place = next(map(format_place, locate_error(failure.error)), None)
        elif failure.formula:
            result.property = failure.formula.name
        if failure.behaviour:
            shown = ShownBehaviour(model, evaluator, failure.behaviour)
            result.trace = shown.trace(failure.error.text if failure.error else None)
        return result
