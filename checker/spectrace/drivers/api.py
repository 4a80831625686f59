"""`spectrace.drive`: tests code with a spec.

The user's driver, a subclass of `Driver`, has a method for each step of the spec. This module
checks the arguments, loads the spec and the driver, and connects the parts that __init__.py
describes. It then starts one of five modes: a search for a failure, a simulation in which the code
leads, the replay of a trace, overlapping calls in threads, or `write_tour`, which only writes
files. Finally, it adds what the run has not checked to the result.

A behaviour is one sequence of steps on a new instance of the driver. The search plays random ones
(walks), and then a tour, which tries every step in every state. The parts are:

    DriverMethods   matches the steps of the spec with the methods of the driver
    InputGraph      the spec's states, with the steps that the driver can take in each
    Player          plays one behaviour on the code, and compares it with the spec
    Runner          chooses the behaviours, and shrinks one that fails
    FailureStore    saves failures, which the next run plays first

A driver's `_target` has the keywords of its class statement, such as `spec=`. A `NotChecked` entry
tells the user of something that the verdict does not cover. The driver or the spec can declare such
a gap as intended, and then it gives no warning.
"""

from __future__ import annotations

import inspect
import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import StopCause, UsageError, arguments, require_posix
from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    JudgedResult,
    NotChecked,
    Unchecked,
    Weight,
)
from spectrace.core.interface.runtime import limit_loading, perf_counter
from spectrace.core.interface.search import Result, Trace
from spectrace.drivers.accounting import list_unused
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.driver import Driver
from spectrace.drivers.errors import DriverError, ReturnsResult
from spectrace.drivers.graph import InputGraph
from spectrace.drivers.methods import VARIADIC, DriverMethods, read_signature
from spectrace.drivers.models.machine import DrivenModel
from spectrace.drivers.models.opening import open_driven, open_origin
from spectrace.drivers.player import Player
from spectrace.drivers.process.loading import names_python_file
from spectrace.drivers.process.opening import open_driver
from spectrace.drivers.properties import judge_properties
from spectrace.drivers.replay import open_recorded, read_script
from spectrace.drivers.result import DriveResult
from spectrace.drivers.runner import DriveOptions, Runner
from spectrace.drivers.saved import DEFAULT_FOLDER, FailureStore
from spectrace.drivers.tour_files import write_files
from spectrace.drivers.values import SCALARS


@arguments.validate_arguments
def drive(
    driver: type[Driver] | str | Path,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    command: Sequence[str | Path] | None = None,
    faults: str | Sequence[str] = "",
    seed: int = 0,
    steps: int = 20_000,
    depth: int = 200,
    tour: bool = True,
    max_transitions: int = 250_000,
    time_limit: float | None = None,
    step_timeout: float | None = 10.0,
    shrink: bool = True,
    saved: bool | str | Path = True,
    replay: Result | JudgedResult | Trace | str | Path | Sequence[str] | None = None,
    fixtures: Mapping[str, object] | None = None,
    echo: Callable[[str], None] | None = None,
    threads: int | None = None,
    schedules: int | None = None,
    strict: bool = False,
    config: str | Path | None = None,
    write_tour: str | Path | None = None,
    code_leads: bool = False,
) -> DriveResult:
    """Takes the steps of a spec in real code, and compares the two after each step.

        from spectrace.testing import Driver, action

        class Commit(Driver, spec="two_phase_commit"):
            skip = ["Prepared", "Commit", "Abort", "Prepare", "ChooseToAbort", "DecideCommit"]
            state = "init"

            @action
            def DecideAbort(self):
                self.state = "done_abort"

            def observe(self):
                return {"tm": self.state}

        assert spectrace.drive(Commit, steps=100).verdict == "accept"

    It plays the saved failures, then random walks, then every transition. A failure is shrunk.

    Args:
        driver: A subclass of `spectrace.testing.Driver`, or "FILE.py[:Class]"; or, with `command`
            or `write_tour`, a spec.
        instance: The name of an instance, instead of the driver's.
        sizes: Overrides for sort sizes and parameters, besides the driver's.
        command: A program that speaks the JSON-lines protocol, and its arguments.
        time_limit: The seconds of search after which no further behaviour begins.
        step_timeout: The real seconds after which a step counts as hanging.
        saved: The folder for failures; True for `.spectrace`, False for none.
        replay: Take only these steps: a result of `check`, a trace, an ITF file, a record of
            `run`, or a scenario.
        fixtures: The values for the parameters of `setup`.
        echo: Gets the conversation with the program, and what it writes to stderr.
        threads: Let this many callers overlap. Random schedules replace the walks and the tour.

    The other keywords are like the flags of `spectrace drive --help`.

    Raises what `bind` does, and UsageError if the driver does not fit the spec or compares nothing.
    """
    started = perf_counter()
    # The positional arguments are the least value that is allowed and, if given, the greatest.
    arguments.check_numbers(0, steps=steps, max_transitions=max_transitions)
    arguments.check_numbers(1, depth=depth, schedules=schedules)
    arguments.check_numbers(2, arguments.MAX_THREADS, threads=threads)
    _check_threads(threads, schedules, command, replay)
    if code_leads and (threads or replay is not None or write_tour is not None):
        raise UsageError("`code_leads` cannot be combined with `threads`, `replay` or `write_tour`")
    options = DriveOptions(seed, steps, depth, tour, max_transitions, time_limit, shrink, strict)
    if write_tour is not None:
        has_driver = isinstance(driver, type) or names_python_file(str(driver))
        if has_driver or command or threads or replay is not None:
            hint = "leave out the driver, the command, --replay and --threads"
            raise UsageError("--write-tour takes only a spec, and runs no code", hint)
        with limit_loading(time_limit):
            spec = open_driven(driver, instance, sizes, _list_faults(faults), config=config)
        if spec.network == "tcp":
            raise UsageError("--write-tour does not support `network tcp`", "drive a program")
        written = write_files(spec, Path(write_tour), options, started)
        unused = {"steps": steps, "seed": seed} if tour else {}
        written.add_not_checked(*_list_idle_options(unused, "write_tour"))
        # Only a `.spec` file has a `source`. A TLA+ module declares its gaps in its configuration.
        where = DeclaredIn.INSTANCE if spec.source else DeclaredIn.CONFIGURATION
        written.declare_intended(spec.machine.intended, where)
        return written
    warnings: list[str] = []  # gets one if the program of `command` fails as it ends
    with open_driver(driver, warnings, command, step_timeout, echo) as driver:
        _check_driver(driver)
        with limit_loading(time_limit):
            spec = _load_spec(driver, instance, sizes, faults, replay, config, not code_leads)
        fixtures = _select_fixtures(driver, fixtures or {})
        store = None
        if saved is not False:
            # The sizes in the title and the scalar fixtures tell the runs of one driver apart.
            plain = {name: x for name, x in fixtures.items() if type(x) in SCALARS}
            folder = Path(DEFAULT_FOLDER if saved is True else saved)
            store = FailureStore(folder, driver, spec, (spec.title, plain), code_leads)
        player_type, runner_type = _choose_classes(code_leads)
        result: DriveResult | None = None
        while result is None:
            graph = InputGraph(DriverMethods(driver, spec, bool(threads), code_leads))
            script = None if replay is None else read_script(graph.methods, replay)
            runtime = Runtime(None if command else step_timeout)
            player = player_type(graph, runtime, fixtures)
            with keeping_random_state(), suppress(ReturnsResult):
                if threads:
                    require_posix("drive --threads")
                    racer = hooks.ConcurrentRunner(player, options, started, threads, schedules)
                    result = racer.search(store)
                else:
                    with runtime:
                        runner = runner_type(player, options, started)
                        result = runner.replay(script) if script else runner.search(store)
    # `result.scenario` is a failure as text for the spec. The remark goes on its first line.
    if result.scenario and spec.source and (sizes or faults):
        remark = "  # with the sizes and faults of this run"
        result.scenario = result.scenario.replace("\n", f"{remark}\n", 1)
    for text in warnings:
        remedy = "let it exit with 0 at the end of its input"
        result.add_not_checked(
            NotChecked(
                Unchecked.RESULT,
                "exit",
                text,
                remedy,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                warning=text,
            )
        )
    if threads or script:
        idle = {"steps": steps, "tour": tour, "max_transitions": max_transitions}
        idle |= {"depth": depth, "seed": seed} if script else {}
        result.add_not_checked(*_list_idle_options(idle, "threads" if threads else "replay"))
    else:
        result.add_not_checked(*_list_thread_settings(driver), warns=True)
    if code_leads:
        result.add_not_checked(
            *_list_idle_options({"max_transitions": max_transitions}, "code_leads")
        )
    elif (
        result.provisional in ("accept", "inconclusive")
        and result.stopped_by != StopCause.INTERRUPT
    ):
        result.add_not_checked(*list_unused(result, player, bool(threads)))
        if not script:
            judge_properties(
                result, graph, None if time_limit is None else perf_counter() + time_limit
            )
    result.declare_intended([*graph.methods.intended, *spec.machine.intended])
    return result


def _choose_classes(code_leads: bool) -> tuple[type[Player], type[Runner]]:
    if not code_leads:
        return Player, Runner
    # They import the diagrams, which is slow.
    from spectrace.drivers.leading.recovery import RecoveringPlayer
    from spectrace.drivers.leading.runner import SimulationRunner

    return RecoveringPlayer, SimulationRunner


def _check_threads(threads: object, schedules: object, command: object, replay: object) -> None:
    if schedules and not threads:
        raise UsageError("`schedules` needs `threads`")
    if threads and command:
        raise UsageError("`threads` needs a Python driver, not a command")
    if threads and replay is not None:
        raise UsageError("`threads` cannot be combined with `replay`")


def _list_thread_settings(driver: type[Driver]) -> list[NotChecked]:
    """Returns an entry for the first setting of a driver that has no effect without `threads`."""
    for name in ("switch_in", "clients", "aborts", "blocking", "preconditions", "callers"):
        if isinstance(value := getattr(driver, name), list | tuple | str) and value:
            reason = f"`{name}` needs `threads`: no calls have overlapped, so no race could show"
            remedy = "pass `threads=2`"
            return [
                NotChecked(
                    Unchecked.CONFIGURATION, name, reason, remedy, Weight.REMARK, Cause.UNUSED
                )
            ]
    return []


def _list_idle_options(options: Mapping[str, object], mode: str) -> Iterator[NotChecked]:
    """Yields an entry for each option that differs from its default, but that `mode` ignores."""
    defaults = inspect.signature(drive).parameters
    for name, value in options.items():
        if value != defaults[name].default:
            reason = f"it has no effect with `{mode}`"
            yield NotChecked(
                Unchecked.CONFIGURATION, name, reason, "leave it out", Weight.REMARK, Cause.UNUSED
            )


def _check_driver(driver: object) -> None:
    if isinstance(driver, Driver):
        name = type(driver).__name__
        raise DriverError("`drive` takes the class of a driver", f"write `{name}`, not `{name}()`")
    if not isinstance(driver, type) or not issubclass(driver, Driver):
        raise DriverError(f"{driver!r} is no subclass of `spectrace.testing.Driver`")
    if driver._target.spec is None:
        hint = f'write `class {driver.__name__}(Driver, spec="my.spec")`'
        raise DriverError(f"{driver.__name__} names no spec", hint)
    if driver.__init__ is not object.__init__ and _list_required(driver.__init__):
        hint = "let `setup` take them, and pass them as `fixtures`"
        raise DriverError(f"{driver.__name__}: `__init__` cannot have parameters", hint)


def _load_spec(
    driver: type[Driver],
    instance: str | None,
    sizes: Mapping[str, int | bool | str] | None,
    faults: str | Sequence[str],
    replay: object,
    config: str | Path | None,
    native: bool,
) -> DrivenModel:
    """Returns the spec for a run, from the first of these sources that applies:

    1. the instance from which the result or trace in `replay` comes, unless the caller has chosen
       an instance, sizes, faults or a configuration;
    2. the record of `spectrace run` that `replay` names, which has its own sizes;
    3. the driver's spec. The caller's instance and sizes override the driver's, and the faults of
       both are added up.
    """
    target = driver._target
    if not (instance or sizes or faults or config) and (origin := open_origin(replay)):
        return origin
    if recorded := open_recorded(target.spec, replay, bool(instance or sizes or faults or config)):
        return recorded
    every_fault = _list_faults(target.faults, faults)
    every_size = {**(target.sizes or {}), **(sizes or {})}
    if not config:  # a TLC configuration from the caller replaces the driver's instance
        instance = instance or target.instance
    return open_driven(target.spec, instance, every_size, every_fault, native, config)


def _list_faults(*given: str | Sequence[str]) -> list[str]:
    return [x if isinstance(x, str) else ",".join(x) for x in given if x]


def _list_parameters(method: Callable[..., Any]) -> list[inspect.Parameter]:
    """Returns the parameters of a method without `self`, `*args` and `**kwargs`."""
    parameters = list(read_signature(method).parameters.values())[1:]
    return [parameter for parameter in parameters if parameter.kind not in VARIADIC]


def _list_required(method: Callable[..., Any]) -> list[str]:
    return [p.name for p in _list_parameters(method) if p.default is inspect.Parameter.empty]


def list_fixtures(driver: type[Driver]) -> list[str]:
    """The names of the fixtures that `setup` needs."""
    return _list_required(driver.setup)


def _select_fixtures(driver: type[Driver], given: Mapping[str, Any]) -> dict[str, Any]:
    for name in list_fixtures(driver):
        if name not in given:
            raise DriverError(
                f"{driver.__name__}: `setup` needs `{name}`",
                f"use the pytest fixture `spectrace`, or pass `fixtures={{{name!r}: ...}}`",
            )
    try:
        read_signature(driver.setup).bind(None, **given)
    except TypeError as error:
        raise DriverError(f"{driver.__name__}: `setup` {error}") from None
    return dict(given)


@contextmanager
def keeping_random_state() -> Iterator[None]:
    """Restores the caller's state of the module `random`, which each behaviour seeds."""
    state = random.getstate()
    try:
        yield
    finally:
        random.setstate(state)
