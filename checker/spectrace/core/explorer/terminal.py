"""`spectrace explore` in a terminal: prints the current state, and reads commands."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.core.base.errors import Error, UsageError
from spectrace.core.explorer.reloading import Versions
from spectrace.core.explorer.session import Explorer, describe_error

HELP = """\
NUMBER or LABEL    take that step
back [N]           undo the last step, or the last N
reach CONDITION    follow a shortest path to a state in which it is true
trace              list the steps so far
save FILE          write them as ITF, for --from
quit"""


def run_terminal(
    versions: Versions, read: Callable[[str], str], write: Callable[[Iterable[str]], None]
) -> None:
    """Executes commands until `quit`, or until `read(prompt)` raises EOFError."""
    version, explorer = 0, versions.explorers[0]
    write([*explorer.lines(), "", "`help` lists the commands"])
    while True:
        try:
            line = read("> ").strip()
        except EOFError:
            return
        if line in ("quit", "exit", "q"):
            return
        shown, version = version, versions.refresh()
        explorer = versions.go(shown, explorer.choices)
        if version != shown:
            write(explorer.lines())
            if line.isdecimal():
                write([f"{line} was not taken, since it may now be the number of another step"])
            if line.isdecimal() or not line:
                continue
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
