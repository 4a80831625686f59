"""Completes the last word of a command line, for the scripts of `spectrace completion`.

Names in specs are found by regular expressions, not by parsing: completion must be fast, and work
for a spec with errors.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError

# Patterns for the declarations in a spec whose names can be a step, or the value of a flag.
SCENARIO = r"(?:impossible +)?scenario +(\w+)"
NAMES = {
    "--instance": r"instance +(\w+)",
    "--witness": r"reachable +(\w+)",
    "-D": r"(?:sort|param) +(\w+(?: *, *\w+)*)",
}


def find_candidates(words: list[str], commands: Iterable[str], command: Any) -> list[str]:
    """Returns the completions of the last of `words`, which are those after `spectrace`.

    `command`: looks up a typer command by its name, and returns None if there is none.
    """
    *before, word = words or [""]
    if not before:
        return _starting_with(word, [*commands, "--help", "--version"])
    subcommand = command(before[0])
    if subcommand is None:
        return []
    return _starting_with(word, _CommandLine(subcommand, before[1:]).candidates(word))


def _starting_with(word: str, names: Iterable[str]) -> list[str]:
    return [name for name in dict.fromkeys(names) if name.startswith(word)]


class _CommandLine:
    """A typer command with the words typed so far, from which it tells what may come next.

    A parameter takes a spec or a step if the name of its value (`metavar`) has SPEC or STEP in it.
    """

    def __init__(self, command: Any, words: list[str]) -> None:
        self.flags = {name: p for p in command.params for name in p.opts if name.startswith("-")}
        self.arguments = [p for p in command.params if not p.opts[0].startswith("-")]
        self.pending_flag: Any = None  # the flag whose value comes next
        self.given: list[tuple[Any, str]] = []  # each value so far, after its flag or argument
        for word in words:
            if word != "=":  # bash passes the `=` of `--flag=value` as a word
                self._take(word)

    def _take(self, word: str) -> None:
        if self.pending_flag is not None:
            self.given.append((self.pending_flag, word))
            self.pending_flag = None
        elif word.startswith("-") and word != "-":
            flag = self.flags.get(word)
            self.pending_flag = None if flag is None or flag.is_flag else flag
        else:
            self.given.append((self._next_argument(), word))

    def _next_argument(self) -> Any:
        """The argument that comes next; the last one may be repeated."""
        taken = sum(p in self.arguments for p, _ in self.given)
        return self.arguments[min(taken, len(self.arguments) - 1)] if self.arguments else None

    def candidates(self, word: str) -> Iterable[str]:
        if self.pending_flag is None and word.startswith("-"):
            return self.flags
        parameter = self.pending_flag or self._next_argument()
        if _is_spec(parameter):
            return _list_specs(word)
        if parameter is not None and "STEP" in str(parameter.metavar):
            return self._find_names(SCENARIO, "")
        for flag in getattr(parameter, "opts", ()):
            if flag in NAMES:
                return self._find_names(NAMES[flag], "=" if flag == "-D" else "")
        return ()

    def _find_names(self, pattern: str, suffix: str) -> Iterator[str]:
        """The names that match `pattern` in the spec on the command line, each with `suffix`."""
        for parameter, spec in self.given:
            if _is_spec(parameter) and spec != "-":
                with suppress(UsageError):
                    for names in re.findall(f"^{pattern}", spec_files.read(spec).text, flags=re.M):
                        yield from (name.strip() + suffix for name in names.split(","))


def _is_spec(parameter: Any) -> bool:
    return parameter is not None and "SPEC" in str(parameter.metavar)


def _list_specs(word: str) -> Iterator[str]:
    """Yields the shipped protocols, and the folders and specs in the folder that `word` names."""
    yield from spec_files.shipped_specs()
    folder = os.path.dirname(word)
    with suppress(OSError):
        for entry in sorted(os.scandir(os.path.expanduser(folder) or "."), key=lambda e: e.name):
            if entry.name.startswith("."):
                continue
            if entry.is_dir():
                yield os.path.join(folder, entry.name, "")
            elif entry.name.lower().endswith((*spec_files.ENDINGS, ".tla")):
                yield os.path.join(folder, entry.name)
