"""The plugin for pytest: each instance of a spec is a test.

A project switches it on by `addopts = "-p spectrace.tools.pytest_plugin"`. There is no entry
point: with one, pytest would load the plugin in every project of an environment, and rewrite the
assertions of the whole package. The fixture `spectrace` is also a plugin of its own, which a
driver switches on (pytest_fixture.py).
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from spectrace.tools.pytest_fixture import Checker as Checker
from spectrace.tools.pytest_fixture import pytest_runtest_teardown as pytest_runtest_teardown
from spectrace.tools.pytest_fixture import spectrace as spectrace

if TYPE_CHECKING:
    from spectrace.checking.interface import ModelTest
    from spectrace.checking.testing import Case
    from spectrace.engines.results import Limits

WHOLE = "(the spec)"  # name of the single test for a spec with errors


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("spectrace", "specs of spectrace")
    group.addoption(
        "--spectrace-slow", action="store_true", help="Also the instances that are marked slow."
    )
    group.addoption("--spectrace-time-limit", metavar="TIME", help="Of each instance: 30s, 2m, 1h.")
    group.addoption("--spectrace-max-memory", metavar="SIZE", help="Of each instance: 500M, 4G.")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "spectrace: an instance of a spec (each has this mark).")
    _limits(config)


def _limits(config: pytest.Config) -> Limits:
    from spectrace.base.errors import UsageError
    from spectrace.engines.results import Limits
    from spectrace.spec.language.settings import parse_duration, parse_memory

    seconds, size = (config.getoption(f"spectrace_{name}") for name in ("time_limit", "max_memory"))
    try:
        return Limits(
            None,
            None,
            parse_memory(size) if size else None,
            parse_duration(seconds) if seconds else None,
        )
    except UsageError as why:
        raise pytest.UsageError(f"{why.text}; {why.hint}") from None


# specs as tests


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.File | None:
    from spectrace.base import spec_files

    is_spec = spec_files.is_named_spec(file_path) and spec_files.is_spec(file_path)
    if is_spec or spec_files.is_tla_model(file_path):
        return SpecFile.from_parent(parent, path=file_path)
    return None


class SpecFile(pytest.File):
    """A spec, or a TLA+ module with configurations."""

    def collect(self) -> Iterator[pytest.Item]:
        from spectrace.checking import testing

        loaded = testing.load_tests(str(self.path), _limits(self.config))
        if isinstance(loaded, testing.Case):
            yield BrokenSpec.from_parent(self, name=WHOLE, case=loaded)
        else:
            for test in loaded:
                yield InstanceTest.from_parent(self, name=test.instance, test=test)


class UnexpectedResult(Exception):
    """An instance is not as the spec expects."""

    def __init__(self, case: Case) -> None:
        super().__init__(case.text)
        self.case = case


class SpecTest(pytest.Item):
    """A test collected from a spec. Its failure is shown as text, without a traceback."""

    line: int | None = None

    def __init__(self, **given: Any) -> None:
        super().__init__(**given)
        self.add_marker("spectrace")

    def check(self, case: Case) -> None:
        if case.interrupted:
            raise KeyboardInterrupt
        if case.status != "ok":
            raise UnexpectedResult(case)

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        if not isinstance(excinfo.value, UnexpectedResult):
            return super().repr_failure(excinfo, style)
        case = excinfo.value.case
        place = (
            f"{case.file}:{case.line}: " if case.file and case.line and not case.diagnostics else ""
        )
        return place + case.text

    def reportinfo(self) -> tuple[Path, int | None, str]:
        return (
            self.path,
            None if self.line is None else self.line - 1,
            f"{self.path.stem} · {self.name}",
        )


class BrokenSpec(SpecTest):
    """A spec that has errors, or no instances."""

    def __init__(self, *, case: Case, **given: Any) -> None:
        super().__init__(**given)
        self.case = case
        self.line = case.line

    def runtest(self) -> None:
        self.check(self.case)


class InstanceTest(SpecTest):
    """An instance of a spec, with what it expects."""

    def __init__(self, *, test: ModelTest, **given: Any) -> None:
        super().__init__(**given)
        self.test = test
        self.line = test.line
        if test.is_slow and not self.config.getoption("spectrace_slow"):
            self.add_marker(pytest.mark.skip(reason="slow: --spectrace-slow runs it"))

    def runtest(self) -> None:
        from spectrace.checking.testing import run_case

        self.check(run_case(self.test, slow=True, limits=_limits(self.config)))
