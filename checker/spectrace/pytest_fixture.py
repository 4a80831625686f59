"""The pytest fixture `spectrace`, and hooks that report what the tests have left unchecked.

The fixture has the functions of the library in a form that fails the test: with it,
`spectrace.check("lock.spec")` needs no `assert`.

A result can pass although a part of its input was not checked, which it lists in `not_checked`. The
hooks collect every result that the library returns during a test, and print these entries after the
session. With `--spectrace-strict`, a test is strict: it fails for an entry that the user has not
declared as intended.

pytest loads this module in every project of an environment, so it imports almost nothing.

PYTEST_DONT_REWRITE: else pytest warns if a program has imported this module before it starts.
"""

from __future__ import annotations

import sys
import warnings
from collections.abc import Generator, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from importlib.machinery import ModuleSpec, PathFinder
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from spectrace.core.base import RESULT_OBSERVERS, STRICT_TESTS

if TYPE_CHECKING:
    from spectrace.core.base.command_result import CommandResult
    from spectrace.core.engines.results import Result
    from spectrace.drivers.result import DriveResult
    from spectrace.logs.watching.tally import Seen
    from spectrace.logs.watching.watcher import Watcher
    from spectrace.testing import Driver

WATCHED: list[Watcher] = []  # watchers that forget their keys after the current test
MAX_NAMED_TESTS = 3  # for each line of the summary


class _PlainFinder:
    """Keeps pytest from compiling the whole package anew, to rewrite the assertions of a plugin."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, target: Any = None) -> ModuleSpec | None:
        is_ours = name.startswith(("spectrace.", "spectrace_impl."))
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
        from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords
        from spectrace.core.report.expectations import find_mismatches
        from spectrace.core.spec.typed.model import Expect

        __tracebackhide__ = True
        spec = self._find(spec)
        result = spectrace.check(spec, instance, sizes, **options)
        tla = {name: x for name, x in options.items() if name in TlaKeywords.__annotations__}
        loading = LoadOptions(instance, **tla)
        declared = None if sizes else choose_loader(spec, loading).read_expectation()
        expect = declared or Expect("holds")
        if result.swarm and expect.verdict != "holds" and find_mismatches(expect, result):
            # The walks were faster with another failure, and the clock must not decide a test.
            options["swarm"] = False
            result = spectrace.check(spec, instance, sizes, **options)
        wrong = find_mismatches(expect, result)
        if wrong or result.internal_errors or result.blocking:
            pytest.fail("\n".join([*wrong, str(result)]))
        # A caveat says that the verdict is for less than the user may think, such as only for a
        # stale translation of a PlusCal algorithm.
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
        __tracebackhide__ = True
        return _require_pass(self._drive(driver, args, options))

    def race(self, setup: Any, *calls: Any, **options: Any) -> DriveResult:
        """`spectrace.race`. The test fails if a schedule shows a race."""
        import spectrace

        __tracebackhide__ = True
        options.setdefault("progress", self._show_progress)
        try:
            return _require_pass(spectrace.race(setup, *calls, **self._add_folder(options)))
        except spectrace.Error as error:
            raise error.with_traceback(None) from None  # the frames of spectrace say nothing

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
            return api.drive(driver, *args, **self._add_folder(options))
        except Error as error:
            raise error.with_traceback(None) from None  # the frames of spectrace say nothing

    def _show_progress(self, line: str) -> None:
        """Writes to the terminal, although pytest captures the output of a test."""
        capture = self._request and self._request.config.pluginmanager.getplugin("capturemanager")
        with capture.global_and_fixture_disabled() if capture else nullcontext():
            print(f"\n{line}", end=" ", file=sys.stderr, flush=True)

    def _add_folder(self, options: dict[str, Any]) -> dict[str, Any]:
        """Returns the options with pytest's root folder as the default place for saved failures."""
        from spectrace.drivers.saved import DEFAULT_FOLDER

        if self._request and options.get("saved", True) is True:
            return {**options, "saved": self._request.config.rootpath / DEFAULT_FOLDER}
        return options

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


def _require_pass(result: DriveResult) -> DriveResult:
    from spectrace.testing import DriveWarning

    __tracebackhide__ = True
    if result.exit:
        pytest.fail(str(result), pytrace=False)
    for text in result.warnings:  # nobody reads the report of a test that passes
        warnings.warn(f"{result.driver}: {text}", DriveWarning, stacklevel=3)
    return result


class _Results:
    """What the library has returned to one test, through the fixture or the module.

    `spectrace.check(...)` of the module returns a violation and raises nothing, so a test that
    ignores the result would pass. Such a result stays in `unread` until the test looks at it.
    """

    def __init__(self, is_strict: bool) -> None:
        self.is_strict = is_strict
        # Each result, and whether the session's strictness applies to it. It does not if the call
        # had its own argument `strict`.
        self.all: list[tuple[CommandResult, bool]] = []
        self.unread: dict[int, CommandResult] = {}  # failures, by their ids

    def add(self, returned: Any, strict: bool | None, caller: str) -> None:
        """Records what a library function has returned, unless the library itself has called it.

        `strict` is the argument of that call, which overrides the session's setting. `caller` is
        the name of the calling module.
        """
        from spectrace.core.base.command_result import CommandResult

        is_inner = caller.startswith(("spectrace.", "spectrace_impl.")) and caller != __name__
        result = (
            returned if isinstance(returned, CommandResult) else getattr(returned, "seen", None)
        )
        if is_inner or not isinstance(result, CommandResult):
            return
        self.all.append((result, self.is_strict and strict is None))
        if result.exit:  # its exit code is not 0, so it is no pass
            self._await_reading(result)

    def _await_reading(self, result: CommandResult) -> None:
        """Keeps a result in `unread` until any of its attributes is read.

        To notice that, the result gets a subclass, whose first use restores the original class.
        """
        own = type(result)

        def read(_: object, name: str) -> Any:
            object.__setattr__(result, "__class__", own)
            self.unread.pop(id(result), None)
            return getattr(result, name)

        self.unread[id(result)] = result
        members = {"__getattribute__": read, "__slots__": ()}
        object.__setattr__(result, "__class__", type(own.__name__, (own,), members))

    def judge(self) -> None:
        """Fails a passing test that has an unread failure, or that is strict and has a remark."""
        for result in list(self.unread.values()):
            text = "this result is no pass, and the test has not read it"
            text += f"; assert its `exit`, or call the fixture `spectrace`\n{result}"
            pytest.fail(text, pytrace=False)
        for result, is_strict in self.all:
            result.strict |= is_strict
            if is_strict and result.blocking and not result.gaps:  # the test has seen those
                pytest.fail(str(result), pytrace=False)


_RUNNING: dict[pytest.Item, _Results] = {}


def pytest_addoption(parser: pytest.Parser) -> None:
    text = "Fail a test if a result has not checked something, unless that is declared as intended."
    group = parser.getgroup("spectrace", "specs of spectrace")
    group.addoption("--spectrace-strict", action="store_true", help=text)
    parser.addini("spectrace_strict", text, type="bool", default=False)
    parser.addini("spectrace_summary", "List what results have not checked.", "bool", True)


@pytest.hookimpl(hookwrapper=True)  # older versions of pytest do not know `wrapper`
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    config = item.config
    is_strict = config.getoption("spectrace_strict") or config.getini("spectrace_strict")
    _RUNNING[item] = results = _Results(is_strict)
    is_wanted = is_strict or config.getini("spectrace_summary")
    RESULT_OBSERVERS.append(results.add if is_wanted else lambda *_: None)
    STRICT_TESTS.append(is_strict)
    yield
    STRICT_TESTS.pop()
    RESULT_OBSERVERS.pop()
    del _RUNNING[item]


@pytest.hookimpl(trylast=True)  # after the test itself, and only if that has passed
def pytest_runtest_call(item: pytest.Item) -> None:
    if results := _RUNNING.get(item):
        results.judge()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: Any) -> Generator[None, Any]:
    """Attaches the lines about what was not checked to the test's report.

    With xdist, only the report reaches the process that prints the summary.
    """
    outcome = yield
    results = _RUNNING.get(item)
    if results and call.when == "setup":
        results.unread.clear()  # a fixture may be for other tests, too
    if results and results.all and call.when == "teardown":
        from spectrace.core.base.not_checked import format_groups

        lines = [x for result, _ in results.all for x in format_groups(result.not_checked)]
        outcome.get_result().spectrace_not_checked = list(dict.fromkeys(lines))


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    tests: dict[str, list[str]] = {}
    for report in chain.from_iterable(terminalreporter.stats.values()):
        for line in getattr(report, "spectrace_not_checked", ()):
            tests.setdefault(line, []).append(report.nodeid)
    if tests and config.getini("spectrace_summary"):
        terminalreporter.section("what spectrace has not checked")
        for line, names in sorted(tests.items(), reverse=True):  # the intended ones last
            more = len(names) - MAX_NAMED_TESTS
            listed = ", ".join(sorted(names)[:MAX_NAMED_TESTS])
            terminalreporter.line(f"{line}\n    in {listed}" + f" and {more} more" * (more > 0))


@pytest.hookimpl(hookwrapper=True)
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
