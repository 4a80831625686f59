"""The plugin for pytest that collects spec files, and makes a test of each instance in them.

An instance gives a spec its sizes and says which result it expects; for TLA+, a `.cfg` file does.

A project switches the plugin on by `addopts = "-p spectrace.pytest_plugin"`. It is not registered
as an entry point, which would make tests of the specs in every project of the environment. The
fixture `spectrace` (pytest_fixture.py) is registered, and so is always available.

PYTEST_DONT_REWRITE: else pytest warns if a program has imported this module before it starts.
"""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from spectrace.core.base import RESULT_OBSERVERS
from spectrace.pytest_fixture import Checker as Checker
from spectrace.pytest_fixture import spectrace as spectrace

if TYPE_CHECKING:
    from spectrace.core.checking.cases import Case
    from spectrace.core.engines.results import Limits

pytest_plugins = ["spectrace.pytest_fixture"]  # the name of its entry point

WHOLE = "(the spec)"  # name of the single test for a spec with errors
UNTESTED = "(untested)"  # of the test that fails for what all instances leave out


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("spectrace", "specs of spectrace")
    group.addoption(
        "--spectrace-slow", action="store_true", help="Also the instances that are marked slow."
    )
    group.addoption("--spectrace-time-limit", metavar="TIME", help="Of each instance: 30s, 2m, 1h.")
    group.addoption("--spectrace-max-memory", metavar="SIZE", help="Of each instance: 500M, 4G.")
    group.addoption(
        "--spectrace-pluscal",
        choices=("algorithm", "translation"),
        help="What is checked of a TLA+ module with PlusCal.",
    )


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "spectrace: an instance of a spec (each has this mark).")
    _read_limits(config)


def _read_limits(config: pytest.Config) -> Limits:
    from spectrace.core.base.errors import UsageError
    from spectrace.core.engines.results import Limits
    from spectrace.core.spec.language.settings import parse_duration, parse_memory

    seconds, size = (config.getoption(f"spectrace_{name}") for name in ("time_limit", "max_memory"))
    try:
        return Limits(
            max_memory=parse_memory(size) if size else None,
            time_limit=parse_duration(seconds) if seconds else None,
        )
    except UsageError as why:
        raise pytest.UsageError(f"{why.text}; {why.hint}") from None


# specs as tests


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.File | None:
    from spectrace.core.base import spec_files

    is_spec = spec_files.is_named_spec(file_path) and spec_files.is_spec(file_path)
    if is_spec or spec_files.is_tla_model(file_path):
        return SpecFile.from_parent(parent, path=file_path)
    if spec_files.is_unmatched(file_path):
        return UnmatchedFile.from_parent(parent, path=file_path)
    return None


class SpecFile(pytest.File):
    """A spec, or a TLA+ module with configurations."""

    def collect(self) -> Iterator[pytest.Item]:
        from spectrace.core.checking import testing
        from spectrace.core.checking.untested import describe_untested
        from spectrace.core.models.loading.tla_options import LoadOptions

        limits = _read_limits(self.config)
        pluscal = self.config.getoption("spectrace_pluscal")
        loaded = testing.load_tests(str(self.path), limits, LoadOptions(pluscal=pluscal))
        if not isinstance(loaded, list):
            yield SpecTest.from_parent(self, name=WHOLE, line=loaded.line, run=lambda: loaded)
            return
        slow = self.config.getoption("spectrace_slow")
        for test in loaded:
            run = partial(testing.run_case, test, slow=True, limits=limits)
            item = SpecTest.from_parent(self, name=test.instance, line=test.line, run=run)
            if test.is_slow and not slow:
                item.add_marker(pytest.mark.skip(reason="slow: --spectrace-slow runs it"))
            yield item
        if untested := describe_untested(str(self.path), loaded, slow):
            yield _report_omission(self, UNTESTED, untested)


class UnmatchedFile(pytest.File):
    """A configuration without its module, or the reverse. It fails, since nothing checks it."""

    def collect(self) -> Iterator[pytest.Item]:
        from spectrace.core.checking.untested import describe_unmatched

        yield _report_omission(self, self.path.name, describe_unmatched(str(self.path)))


def _report_omission(parent: pytest.File, name: str, case: Case) -> pytest.Item:
    item = SpecTest.from_parent(parent, name=name, line=1, run=lambda: case)
    if case.status == "skipped":
        item.add_marker(pytest.mark.skip(reason="declared as not checked"))
    return item


class UnexpectedResult(Exception):
    """An instance is not as the spec expects."""

    def __init__(self, case: Case) -> None:
        super().__init__(case.text)
        self.case = case


class SpecTest(pytest.Item):
    """An instance, or a spec that has errors. A failure is shown as text, without a traceback."""

    def __init__(self, *, line: int | None, run: Callable[[], Case], **given: Any) -> None:
        super().__init__(**given)
        self.line = line
        self._run = run
        self.add_marker("spectrace")

    def runtest(self) -> None:
        from spectrace.core.base.not_checked import format_groups, list_blocking
        from spectrace.core.checking.test_results import Tests

        case = self._run()
        if case.interrupted:
            raise KeyboardInterrupt
        if case.caveat and not self.config.getoption("spectrace_pluscal"):
            warnings.warn(f"{case.title}: {case.found}: {case.caveat}", stacklevel=1)
        if case.status == "unknown":
            case.problems += format_groups(list_blocking(case.not_checked))
        if case.status != "ok":
            raise UnexpectedResult(case)
        for observe in RESULT_OBSERVERS[-1:]:
            observe(Tests([case]), None, "")

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        if not isinstance(excinfo.value, UnexpectedResult):
            return super().repr_failure(excinfo, style)
        from spectrace.core.base.escaping import printable

        case = excinfo.value.case
        is_located = case.file and case.line and not case.diagnostics
        return printable(f"{case.file}:{case.line}: {case.text}" if is_located else case.text)

    def reportinfo(self) -> tuple[Path, int | None, str]:
        index = None if self.line is None else self.line - 1
        return self.path, index, f"{self.path.stem} · {self.name}"
