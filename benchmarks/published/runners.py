"""Runs a test with spectrace, with frontrun, or one call after the other.

Both tools decide the same question: do the results of the calls and the observed state equal those
of some sequential order? frontrun calls this `serializable_invariant`. It ignores what a call
returns, so `Recording` makes the results a part of its state.
"""

from __future__ import annotations

import asyncio
import inspect
import itertools
from collections.abc import Callable
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

from published.cases import RaceTest

# frontrun's manual recommends bit reversal to find a race, depth-first search to pass correct code,
# and random schedules for conflicts that its partial-order reduction does not see.
FRONTRUN_MODES: dict[str, dict[str, Any]] = {
    "bit-reversal": {"search": "bit-reversal"},
    "depth-first": {},
    "random": {"strategy": "random", "seed": 0, "max_attempts": 1_000_000},
}


@dataclass(frozen=True)
class Outcome:
    """What a run has said. The verdict is `race`, `pass`, `inconclusive`, `limit` or `error`."""

    verdict: str
    schedules: int | None = None
    report: str = ""


class Recording:
    """Wraps the functions of a test, so that the state also holds the results of the calls."""

    def __init__(self, test: RaceTest) -> None:
        self.test = test
        self.previous: SimpleNamespace | None = None
        self.calls = [self._wrap(index, call) for index, call in enumerate(test.calls)]

    def set_up(self) -> SimpleNamespace:
        # frontrun has no teardown, so each schedule cleans up after the one before it.
        if self.previous and self.test.teardown:
            self.test.teardown(self.previous.subject)
        # Each call writes to an object of its own, so that recording adds no conflict.
        slots = tuple(SimpleNamespace(result=None) for _ in self.calls)
        self.previous = SimpleNamespace(subject=self.test.setup(), slots=slots)
        return self.previous

    def describe(self, state: SimpleNamespace) -> str:
        observed = self.test.observe(state.subject) if self.test.observe else None
        return f"results {[slot.result for slot in state.slots]}, state {observed!r}"

    def _wrap(self, index: int, call: Callable[[Any], Any]) -> Callable[[Any], Any]:
        def record(state: SimpleNamespace) -> None:
            try:
                state.slots[index].result = call(state.subject)
            except Exception as error:
                state.slots[index].result = error

        async def record_async(state: SimpleNamespace) -> None:
            try:
                state.slots[index].result = await call(state.subject)
            except Exception as error:
                state.slots[index].result = error

        return record_async if self.test.is_async else record


def load_tool(tool: str) -> None:
    """Imports a tool ahead of the package under test, as its plugin for pytest does."""
    if tool == "spectrace":
        from spectrace import race  # noqa: F401
    elif tool == "frontrun":
        from frontrun import explore  # noqa: F401
        from frontrun._cooperative import patch_locks

        patch_locks()  # or else frontrun blocks at the locks that a package makes at import


def run_spectrace(test: RaceTest) -> Outcome:
    import spectrace

    result = spectrace.race(test.setup, *test.calls, observe=test.observe, teardown=test.teardown)
    verdict = {"reject": "race", "accept": "pass"}.get(result.verdict, "inconclusive")
    return Outcome(verdict, result.schedules, str(result))


def run_frontrun(test: RaceTest, mode: str, packages: list[str], **overrides: Any) -> Outcome:
    import frontrun

    options = FRONTRUN_MODES[mode] | overrides
    if test.is_async:
        options.pop("search", None)  # coroutines have only the depth-first order
    if not (test.is_async and mode == "random"):
        options["reproduce_on_failure"] = 0  # replays are no part of the search
    recording = Recording(test)
    result = frontrun.explore(
        recording.set_up,
        recording.calls,
        lambda _: True,
        serializable_invariant=recording.describe,
        trace_packages=[*packages, *(f"{package}.*" for package in packages)],
        timeout_per_run=60,  # wall seconds; a busy machine exceeds the default
        **options,
    )
    if inspect.iscoroutine(result):
        result = asyncio.run(result)
    verdict = {False: "race", True: "pass", None: "inconclusive"}[result.property_holds]
    report = result.explanation or result.inconclusive_reason or ""
    if verdict == "inconclusive" and "max_ops" in report and not overrides:
        return run_frontrun(test, mode, packages, max_ops=100_000)  # as its report advises
    return Outcome(verdict, result.num_explored, report)


def run_sequentially(test: RaceTest) -> Outcome:
    """Checks the test itself: each order is repeatable, and in one of them no call raises."""
    recording = Recording(test)
    lines = []
    repeatable = True
    succeeded = False
    with asyncio.Runner() as runner:
        for order in itertools.permutations(recording.calls):
            descriptions = set()
            for _ in range(2):
                state = recording.set_up()
                for call in order:
                    result = call(state)
                    if test.is_async:
                        runner.run(result)
                descriptions.add(recording.describe(state))
                succeeded |= not any(isinstance(slot.result, Exception) for slot in state.slots)
            repeatable &= len(descriptions) == 1
            lines += sorted(descriptions)
    return Outcome("pass" if repeatable and succeeded else "error", report="\n".join(lines))
