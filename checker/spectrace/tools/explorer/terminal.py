"""`spectrace explore` in a terminal: prints the current state, and reads commands."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.base.errors import Error, SpecErrors, UsageError
from spectrace.tools.explorer.session import Explorer

HELP = """\
a number, or a step as it is printed   takes it
back [N]                               takes back the last step, or N
reach CONDITION                        the shortest way to a state in which it is true
trace                                  the steps so far
save FILE                              writes them as ITF, for --from
quit"""


def run_terminal(
    run: Explorer, read: Callable[[str], str], say: Callable[[Iterable[str]], None]
) -> None:
    """Reads commands until `quit` or the end of input.

    read: prompts for a line, and raises EOFError at the end.
    """
    say([*run.lines(), "", "`help` lists what can be typed"])
    while True:
        try:
            line = read("> ").strip()
        except EOFError:
            return
        if line in ("quit", "exit", "q"):
            return
        try:
            said = _execute(run, line)
        except SpecErrors as why:
            said = [f"{d.message}{f' ({d.hint})' if d.hint else ''}" for d in why.diagnostics]
        except Error as why:
            said = [why.text + (f" ({why.hint})" if why.hint else "")]
        say(said)


def _execute(run: Explorer, line: str) -> list[str]:
    """Executes a command line, and returns the lines to print."""
    word, _, rest = line.partition(" ")
    rest = rest.strip()
    if word == "help":
        return HELP.splitlines()
    if word in ("trace", "show") and not rest:
        return [f"{n}  {text}" for n, text in enumerate(run.labels, 1)] or [run.begin]
    if word == "save":
        if not rest:
            raise UsageError("save: it takes the name of a file")
        run.save(rest)
        return [f"wrote {rest}"]
    if word == "back" and (not rest or rest.isdigit()):
        run.back(int(rest or 1))
    elif word == "reach" and rest:
        before = len(run)
        if not run.reach(rest):
            return ["no state from here on is like that"]
        return [
            *(f"{n}  {text}" for n, text in enumerate(run.labels[before:], before + 1)),
            "",
            *run.lines(),
        ]
    elif line:
        run.take(int(line) if line.isdigit() else line)
    return run.lines()
