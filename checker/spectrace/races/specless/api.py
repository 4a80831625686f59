"""`spectrace.race`: finds races between a few calls, without a spec."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from types import ModuleType
from typing import Any

from spectrace.core.interface.errors import arguments, require_posix
from spectrace.core.interface.reports import DeclaredIn
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.api import keeping_random_state
from spectrace.drivers.errors import DriverError
from spectrace.drivers.graph import InputGraph
from spectrace.drivers.methods import DriverMethods, read_signature
from spectrace.drivers.models.opening import open_driven
from spectrace.drivers.player import Player
from spectrace.drivers.runner import DriveOptions
from spectrace.drivers.saved import DEFAULT_FOLDER, FailureStore
from spectrace.races.aliases import ALIASES
from spectrace.races.specless.driver import AsyncCallsDriver, CallsDriver, NeedsLoop, Subject
from spectrace.races.specless.orders import OrderSearcher
from spectrace.races.specless.result import RaceResult
from spectrace.races.specless.runner import RaceRunner, print_progress
from spectrace.races.specless.values import name_function

SPEC = Path(__file__).with_name("calls.spec")


@arguments.validate_arguments
def race(
    setup: Callable[[], object],
    *calls: Callable[..., object],
    observe: Callable[..., object] | None = None,
    invariant: Callable[..., object] | None = None,
    teardown: Callable[..., object] | None = None,
    aborts: Sequence[type[BaseException]] = (),
    cancel: Sequence[Callable[..., object]] = (),
    switch_in: Sequence[str | ModuleType] | None = None,
    clients: Sequence[Callable[[], object]] = (),
    patience: float = 1.0,
    schedules: int = 500,
    seed: int = 0,
    time_limit: float | None = None,
    step_timeout: float | None = 10.0,
    shrink: bool = True,
    saved: bool | str | Path = True,
    not_checked: Sequence[str] = (),
    strict: bool = False,
    progress: Callable[[str], object] | None = None,
) -> RaceResult:
    """Lets calls overlap, and requires what some order of them gives when they do not.

        class Counter:
            count = 0

            def add(self):
                self.count += 1

        add = Counter.add
        result = spectrace.race(Counter, add, add, observe=lambda c: c.count, saved=False)
        assert result.verdict == "reject"

    Each call has a thread. If any of the functions is async, each call has a task instead.

    Args:
        setup: Makes what the calls work on, anew for each schedule.
        calls: Two or more functions. Each gets what `setup` has returned.
        observe: Gets that too, after the calls, and returns the state to compare.
        invariant: Decides instead of the comparison. It gets what `observe` returns, or else what
            `setup` has returned.
        teardown: Gets what `setup` has returned, at the end of each schedule.
        aborts: The classes of the exceptions which mean that a call had no effect.
        cancel: The async calls that a schedule may cancel, at any of their awaits. Such a call must
            have its whole effect or none, unless an `invariant` decides.
        switch_in: Limits the switches in Python code to these modules. By default, threads switch
            wherever the calls touch the same thing.
        clients: Further libraries at whose calls threads switch, as for a driver.
        patience: The virtual seconds within which the timers that calls leave behind still fire.
        schedules: How many schedules are tried at most, those with the fewest preemptions first.
        not_checked: The entries of the result's `not_checked` that are intended.
        progress: Gets a line every ten seconds of a long test. By default, that goes to stderr.

    The other keywords are those of `drive`.

    Raises UsageError if the calls cannot overlap, or their results cannot be compared.
    """
    started = perf_counter()
    require_posix("spectrace.race")
    arguments.check_numbers(1, schedules=schedules)
    names = [name_function(x) or f"call {i}" for i, x in enumerate(calls, 1)]
    subject = Subject(setup, calls, names, observe, invariant, teardown, switch_in is not None)
    _check_functions(subject)
    if not (isinstance(cancel, list | tuple) and all(call in calls for call in cancel)):
        hint = "give the function a name, and pass it twice: `race(setup, f, g, cancel=[f])`"
        raise DriverError("`cancel` must be a list of some of the calls", hint)
    subject.cancellable = {position for position, call in enumerate(calls) if call in cancel}
    spec = open_driven(SPEC, sizes={"count": len(calls)}, native=False)
    spec.title = f"race of {', '.join(names)}"
    members = {"subject": subject, "aborts": tuple(aborts), "clients": clients}
    members |= {"switch_in": switch_in or (), "patience": patience}
    members |= {"__module__": getattr(setup, "__module__", ""), "__qualname__": spec.title}

    def search(base: type[CallsDriver]) -> RaceResult:
        graph = InputGraph(DriverMethods(type("race", (base,), members), spec, True))
        searcher = OrderSearcher(Player(graph, Runtime(step_timeout), {}), subject)
        store = None
        if saved is not False:
            folder = Path(DEFAULT_FOLDER if saved is True else saved)
            store = FailureStore(folder, searcher.methods.driver, spec, name_function(setup))
        options = DriveOptions(seed, 0, 0, False, 0, time_limit, shrink)
        runner = RaceRunner(searcher.player, options, started, len(calls), schedules, searcher)
        runner.result.has_invariant = invariant is not None
        runner.is_strict = strict or arguments.is_strict_test()
        runner.progress = progress or print_progress
        runner.search(store)
        return runner.result

    with keeping_random_state(), ALIASES:  # to find the aliases takes long, so it is done once
        result = None
        with suppress(NeedsLoop):  # in an `except` block, it would show in the code's tracebacks
            result = search(CallsDriver)
        if result is None:
            result = search(AsyncCallsDriver)
    result.declare_intended(not_checked, DeclaredIn.CALL)
    return result


def _check_functions(subject: Subject) -> None:
    if not 2 <= len(subject.calls) <= arguments.MAX_THREADS:
        text = f"`race` needs 2 to {arguments.MAX_THREADS} calls, but has {len(subject.calls)}"
        raise DriverError(text, "pass each as an argument: `race(setup, call, call)`")
    _check_function("`setup`", subject.setup, 0)
    for number, call in enumerate(subject.calls, 1):
        _check_function(f"call {number}", call, 1)
    for name in ("observe", "invariant", "teardown"):
        if (function := getattr(subject, name)) is not None:
            _check_function(f"`{name}`", function, 1)


def _check_function(role: str, function: Callable[..., Any], count: int) -> None:
    hint = "write `lambda made: ...`, which gets what `setup` has returned"
    hint = hint if count else "write `lambda: ...`, which may use the fixtures of the test"
    try:
        read_signature(function).bind(*[None] * count)
    except TypeError:
        raise DriverError(f"{role} must take {('no', 'one')[count]} argument", hint) from None
    except ValueError:  # a built-in function may not tell
        pass
