"""The runner and the result of `race`: those of `drive`, which speak of no spec here."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from spectrace.core.interface.reports import Unchecked, format_count
from spectrace.drivers.errors import DriverError
from spectrace.races.result import ConcurrentResult
from spectrace.races.runner import ConcurrentRunner
from spectrace.races.specless.orders import OrderSearcher
from spectrace.races.specless.values import Raised

FIRST_ERROR_STATUS = 400


@dataclass(repr=False)
class RaceResult(ConcurrentResult):
    """What `spectrace.race` returns."""

    has_invariant: bool = False
    orders: int = 0
    """How many orders of the calls were played one call at a time."""
    raised: list[str] = field(default_factory=list)
    """The exceptions that the calls raise in those."""

    def _format_claim(self) -> str:
        claim = super()._format_claim()
        if self.has_invariant:
            claim = claim.replace(f"{self.driver} agrees with the spec", "the invariant holds")
        claim = claim.replace(f"{self.driver} agrees with the spec", "no race shows")
        return claim.replace(f"{self.driver} differs from the spec", "the code fails")

    def _list_compared(self) -> list[str]:
        if self.has_invariant:
            return ["the invariant, after the last call"]
        compared = " and ".join(["the results", *self.compared])
        return [f"{compared}, with {format_count(self.orders, 'order')} of the calls"]

    def _describe_coverage(self) -> Iterator[str]:
        if self.raised:
            yield f"raised also without an overlap: {'; '.join(self.raised)}"

    def data(self) -> dict[str, object]:
        return {**super().data(), "orders": self.orders, "raised": self.raised}


class RaceRunner(ConcurrentRunner):
    searcher: OrderSearcher
    result: RaceResult
    result_class = RaceResult

    def _judge_comparisons(self) -> None:
        result, subject = self.result, self.searcher.subject
        if names := sorted({subject.names[i] for i in subject.unawaited}):
            reason = f"`{names[0]}` is not async, so it runs on the event loop without a switch"
            remedy = "if it has a thread in production, call it with `asyncio.to_thread`"
            self._omit(Unchecked.SWITCH, "plain_calls", reason, remedy)
        for position, status in subject.statuses.items():
            if status >= FIRST_ERROR_STATUS:
                reason = f"`{subject.names[position]}` always gets an error response: {status}"
                remedy = "correct the request, or if that is intended, return its `status_code`"
                self._omit(Unchecked.RESULT, "error_status", reason, remedy)
                break
        for name in sorted(set(subject.names) - subject.returned):
            result.verdict = "inconclusive"
            result.reason = f"has never seen `{name}` return"
        if subject.invariant:
            return
        outcomes = self.searcher.outcomes[tuple(range(len(subject.calls)))].values()
        results = [x for outcome in outcomes for x in outcome.results.values()]
        result.orders = len(outcomes)
        result.raised = list(dict.fromkeys(x.text for x in results if isinstance(x, Raised)))
        result.result_count = result.steps - result.aborted_calls
        if any(outcome.state is not None for outcome in outcomes):
            result.compared = ["the state"]
        elif subject.observe or not self.searcher.has_varying_results():
            blank = "`observe` returns None" if subject.observe else "each call has one result only"
            remedy = "pass `observe`, a function that returns what the calls change"
            self._omit(Unchecked.VARIABLE, "state", f"{blank}, and no state was compared", remedy)

    def _describe_no_overlap(self) -> DriverError:
        error = super()._describe_no_overlap()
        if self.searcher.is_async:
            error.hint = (
                "one of the functions is async, so all run on one event loop; for threads, pass "
                "only plain ones, or make the calls with `asyncio.to_thread`"
            )
        return error
