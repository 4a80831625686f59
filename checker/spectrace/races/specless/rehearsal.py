"""The first runs of `race`, which show what code the calls use, and what `setup` does not reset."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Sequence

from spectrace.drivers.errors import DriverError, describe_exception
from spectrace.drivers.result import shorten_path
from spectrace.races.events import classify_file
from spectrace.races.playing import Run
from spectrace.races.schedules import Kind
from spectrace.races.specless.orders import OrderSearcher

TEST_TOOLS = {"_pytest", "pytest", "pluggy", "coverage"}


def list_project_packages(calls: Sequence[object]) -> list[str]:
    modules = list(sys.modules.items())
    files = {name: inspect.getattr_static(module, "__file__", None) for name, module in modules}
    own = {name for name, file in files.items() if file and classify_file(str(file)) == "project"}
    return _list_packages(own | _find_own_modules(calls))


def rehearse(searcher: OrderSearcher) -> tuple[list[str], list[str]]:
    """The packages in which to switch, and the places that only the very first run has reached.

    Next to SQL statements and requests, the lines of libraries would only thin out the schedules.
    """
    subject = searcher.subject
    positions = range(len(subject.calls))
    with searcher.patching():
        runs = [searcher.play_order(positions)]
        outcome = subject.outcome
        if not runs[0].is_hanging:
            runs.append(searcher.play_order(positions))
            if runs[0].error and not runs[1].error:
                text = f"only the first run of the calls fails: {describe_exception(runs[0].error)}"
                raise DriverError(text, "let `setup` reset what the calls have left")
            if not (runs[1].error or subject.invariant):
                searcher.require_same(outcome, subject.outcome)
            runs.append(searcher.play_order(positions[::-1]))
    modules = searcher.findings.modules | _find_own_modules(subject.calls)
    kinds = {event.kind for run in runs for event in run.schedule.events}
    if kinds.isdisjoint([Kind.STATEMENT, Kind.REQUEST]):
        modules |= searcher.findings.libraries
    later = set(_list_places(runs[1:]))
    return _list_packages(modules), [x for x in _list_places(runs[:1]) if x not in later]


def _list_places(runs: Sequence[Run]) -> list[str]:
    frames = [x for run in runs for event in run.schedule.events for x in event.origin[-1:]]
    own = [x for x in dict.fromkeys(frames) if classify_file(x.file) == "project"]
    return [f"{shorten_path(x.file)}:{x.line}" for x in own]


def _list_packages(modules: set[str]) -> list[str]:
    return sorted({str(name).partition(".")[0] for name in modules} - TEST_TOOLS)


def _find_own_modules(calls: Sequence[object]) -> set[str]:
    """Those of the calls that are code of the user, perhaps from `python -c`."""
    files = {x.__module__: x.__code__.co_filename for x in calls if inspect.isfunction(x)}
    return {name for name, x in files.items() if x == "<string>" or classify_file(x) == "project"}
