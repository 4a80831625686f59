"""`spectrace explore` in a terminal: prints the current state, and reads commands."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.core.base.errors import Error, UsageError
from spectrace.core.explorer.session import Explorer, describe_error

HELP = """\
NUMBER or LABEL    take that step
back [N]           undo the last step, or the last N
reach CONDITION    follow a shortest path to a state in which it is true
trace              list the steps so far
save FILE          write them as ITF, for --from
quit"""


def run_terminal(
    explorer: Explorer, read: Callable[[str], str], write: Callable[[Iterable[str]], None]
) -> None:
    """Executes commands until `quit`, or until `read(prompt)` raises EOFError."""
    write([*explorer.lines(), "", "`help` lists the commands"])
    while True:
        try:
            line = read("> ").strip()
        except EOFError:
            return
        if line in ("quit", "exit", "q"):
            return
        try:
            output = _execute(explorer, line)
        except Error as error:
            output = describe_error(error)
        write(output)


def _execute(explorer: Explorer, line: str) -> list[str]:
    """Executes a command, and returns the lines to print."""
    command, _, argument = line.partition(" ")
    argument = argument.strip()
    if command == "help":
        return HELP.splitlines()
    if command in ("trace", "show") and not argument:
        return _list_steps(explorer) or [explorer.begin]
    if command == "save":
        if not argument:
            raise UsageError("`save` needs a file name")
        explorer.save(argument)
        return [f"wrote {argument}"]
    if command == "reach" and argument:
        length_before = len(explorer)
        if not explorer.reach(argument):
            return ["no such state is reachable from here"]
        return [*_list_steps(explorer)[length_before:], "", *explorer.lines()]
    if command == "back" and (not argument or argument.isdecimal()):
        explorer.back(int(argument or 1))
    elif line:
        explorer.take(int(line) if line.isdecimal() else line)
    return explorer.lines()


def _list_steps(explorer: Explorer) -> list[str]:
    return [f"{number}  {label}" for number, label in enumerate(explorer.labels, 1)]
