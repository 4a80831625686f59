"""Makes a driver class of what `drive` is given: a class, a Python file, or a program."""

from __future__ import annotations

import os
import shlex
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from spectrace.drivers.errors import DriverError
from spectrace.drivers.process.loading import load_driver, names_python_file


@contextmanager
def open_driver(
    driver: Any,
    warnings: list[str],
    command: Sequence[str | Path] | None,
    step_timeout: float | None,
    echo: Callable[[str], None] | None,
) -> Iterator[Any]:
    """Yields the driver class. A program runs until the block ends.

    driver: a class, "FILE.py[:Class]", or the spec if there is a command.
    warnings: gets one if the program fails as it ends.
    echo: gets the conversation with the program.
    """
    names_file = isinstance(driver, str | Path) and names_python_file(str(driver))
    if command is not None:
        if names_file or isinstance(driver, type):
            raise DriverError("a Python driver takes no command", "name a spec with the command")
        words = _check_command(command)
        with _open_program(driver, words, warnings, step_timeout, echo) as opened:
            yield opened
    elif names_file:
        with load_driver(str(driver)) as loaded:
            yield loaded
    elif isinstance(driver, str | Path):
        raise DriverError(
            f"there is no code to drive with {driver}",
            f"name a Python driver, `spectrace drive FILE.py`, or a program, "
            f"`spectrace drive {driver} -- node driver.js`",
        )
    else:
        yield driver


def _check_command(command: Sequence[str | Path]) -> list[str]:
    if isinstance(command, str) or not command:
        raise DriverError("`command` must be a list of words", 'such as ["node", "driver.js"]')
    words = [os.fspath(word) for word in command]
    if names_python_file(words[0]) and not os.access(words[0], os.X_OK):
        raise DriverError(
            f"{words[0]} is not an executable program",
            f"a Python driver names its own spec: `spectrace drive {words[0]}`",
        )
    return words


@contextmanager
def _open_program(
    spec: Any,
    command: list[str],
    warnings: list[str],
    timeout: float | None,
    echo: Callable[[str], None] | None,
) -> Iterator[type]:
    from spectrace.drivers.process.protocol import Program, ProgramDriver

    program = Program(command, timeout, echo)
    try:
        greeting = program.start()
        members = {
            "program": program,
            "outputs": greeting.outputs,
            "choices": greeting.choices,
            "skip": greeting.skip,
            "ignored_messages": greeting.ignored_messages,
            "not_checked": greeting.not_checked,
            "late_timers": greeting.late_timers,
            "_performed_requests": greeting.requests,
            "_returning_actions": set(),
            "dictated": greeting.initial,
        }
        # The name also identifies the saved failures.
        yield type(shlex.join(command), (ProgramDriver,), members, spec=spec)
        if warning := program.stop():
            warnings.append(warning)
    finally:
        program.stop(at_once=True)
