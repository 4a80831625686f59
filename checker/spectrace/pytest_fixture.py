"""The pytest fixture `spectrace`: functions of the library that fail the test.

pytest loads this module in every project of an environment, so it imports almost nothing.
"""

from __future__ import annotations

import sys
import warnings
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager
from importlib.machinery import ModuleSpec, PathFinder
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from spectrace import compat

if TYPE_CHECKING:
    from spectrace.core.base.command_result import CommandResult
    from spectrace.core.engines.results import Result
    from spectrace.drivers.result import DriveResult
    from spectrace.logs.watching.tally import Seen
    from spectrace.logs.watching.watcher import Watcher
    from spectrace.testing import Driver

WATCHED: list[Watcher] = []  # watchers that forget their keys after the current test


class _PlainFinder:
    """Keeps pytest from compiling the whole package anew, to rewrite the assertions of a plugin."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, target: Any = None) -> ModuleSpec | None:
        is_ours = name.startswith(("spectrace.", "spectrace_impl.")) and not compat.translate(name)
        return PathFinder.find_spec(name, path) if is_ours else None


sys.meta_path.insert(0, _PlainFinder)


class Checker:
    """Functions of the library that fail the test if the answer is not as it should be.

    Files are looked for beside the test, then in the current folder."""

    def __init__(self, folder: Path, request: pytest.FixtureRequest | None = None) -> None:
        self.folder = folder
        self._request = request

    def check(
        self,
        spec: str | Path,
        instance: str | None = None,
        sizes: dict[str, Any] | None = None,
        **options: Any,
    ) -> Result:
        """`spectrace.check`. The test fails unless the result is what the instance expects. If
        `sizes` are given, or the instance has no `expect`, the verdict must be `holds`.
        """
        import spectrace
        from spectrace.core.checking.interface import make_report
        from spectrace.core.checking.loading import choose_loader
        from spectrace.core.report.expectations import find_mismatches
        from spectrace.core.spec.typed.model import Expect

        __tracebackhide__ = True
        spec = self._find(spec)
        result = spectrace.check(spec, instance, sizes, **options)
        files = {
            name: options[name] for name in ("config", "library", "pluscal") if name in options
        }
        declared = None if sizes else choose_loader(spec, instance, **files).read_expectation()
        expect = declared or Expect("holds")
        if (wrong := find_mismatches(expect, result)) or result.internal_errors:
            pytest.fail("\n".join([*wrong, *result.lines()]))
        if (caveat := make_report(result).caveat) and not options.get("pluscal"):
            warnings.warn(f"{spec}: {result.verdict}: {caveat}", stacklevel=2)
        return result

    def validate(
        self,
        spec: str | Path,
        traces: str | Path | Sequence[str | Path],
        binding: str | Path | None = None,
        instance: str | None = None,
        **options: Any,
    ) -> CommandResult:
        """`spectrace.validate`. The test fails unless the log is accepted."""
        import spectrace

        __tracebackhide__ = True
        logs = [traces] if isinstance(traces, str | Path) else traces
        rules = None if binding is None else self._find(binding)
        answer = spectrace.validate(
            self._find(spec), [self._find(log) for log in logs], rules, instance, **options
        )
        if answer.exit:
            pytest.fail(str(answer))
        return answer

    def drive(self, driver: type[Driver], *args: Any, **options: Any) -> DriveResult:
        """`spectrace.drive`. The test fails unless the code agrees with the spec.

        The parameters of the driver's `setup` get the fixtures of these names.
        """
        from spectrace.testing import DriveWarning

        __tracebackhide__ = True
        result = self._drive(driver, args, options)
        if result.exit:
            pytest.fail(str(result), pytrace=False)
        for text in result.warnings:  # nobody reads the report of a test that passes
            warnings.warn(f"{result.driver}: {text}", DriveWarning, stacklevel=2)
        return result

    def replay(
        self, driver: type[Driver], counterexample: Any, *args: Any, **options: Any
    ) -> DriveResult:
        """Replays a counterexample. The test fails if the code has that bug, or if that is unclear.

        So it passes if the code does something else than the faulty spec, but neither raises an
        exception nor hangs.
        """
        from spectrace.drivers.errors import Malfunction, Mismatch

        __tracebackhide__ = True
        result = self._drive(driver, args, {**options, "replay": counterexample})
        error = result.failure and result.failure.error
        differs = isinstance(error, Mismatch) and not isinstance(error, Malfunction)
        if not (differs and result.inputs):
            pytest.fail(str(result), pytrace=False)
        return result

    def _drive(
        self, driver: type[Driver], args: tuple[Any, ...], options: dict[str, Any]
    ) -> DriveResult:
        from spectrace.core.base.errors import Error
        from spectrace.drivers import api
        from spectrace.drivers.saved import DEFAULT_FOLDER
        from spectrace.testing import Driver

        __tracebackhide__ = True
        try:
            if request := self._request:
                fixtures = dict(options.get("fixtures") or {})
                is_class = isinstance(driver, type) and issubclass(driver, Driver)
                wanted = api.list_fixtures(driver) if is_class else []
                missing = [name for name in wanted if name not in fixtures]
                fixtures |= {name: request.getfixturevalue(name) for name in missing}
                options = {**options, "fixtures": fixtures}
                if options.get("saved", True) is True:
                    options["saved"] = request.config.rootpath / DEFAULT_FOLDER
            return api.drive(driver, *args, **options)
        except Error as error:
            raise error.with_traceback(None) from None  # the frames of spectrace say nothing

    def watching(self, watcher: Watcher, keep: bool = False) -> AbstractContextManager[Seen]:
        """A block in which a wrong step fails the test, even if the code catches the error.

        The watcher forgets its keys after the test, unless `keep` is true.
        """
        if not keep:
            WATCHED.append(watcher)
        return watcher.watching()

    def _find(self, file: str | Path) -> str | Path:
        from spectrace.core.base.files import is_file

        beside = self.folder / file
        return beside if is_file(beside) else file


@pytest.hookimpl(hookwrapper=True)  # older versions of pytest do not know `wrapper`
def pytest_runtest_teardown() -> Iterator[None]:
    """Resets watchers after all fixtures of a test, which may still report steps as they end."""
    yield
    while WATCHED:
        WATCHED.pop().reset()


@pytest.fixture
def spectrace(request: pytest.FixtureRequest) -> Checker:
    """Checks specs, code and logs: `spectrace.check("lock.spec")`, `spectrace.drive(MyDriver)`,
    `spectrace.validate("lock.spec", log, "binding.toml")`.
    """
    return Checker(request.path.parent, request)
