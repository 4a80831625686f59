"""Loads the spec of `spectrace explore` again when one of its files is edited.

Each edit makes a new version. Choices are indices into lists of steps, so in another version they
mean other steps. A trace is therefore carried over by its labels.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from spectrace.core.base.errors import Error
from spectrace.core.base.spec_files import INPUT_OBSERVERS, is_named_spec, is_tla
from spectrace.core.engines.results import State
from spectrace.core.explorer.session import Explorer, _list_edited, _read_file, describe_error


class Versions:
    """The explorers of all versions so far, since an entry of a browser's history may name any.

    reopen: loads the spec again; None if that is impossible, as for standard input.
    """

    def __init__(self, first: Explorer, reopen: Callable[[], Explorer] | None = None) -> None:
        self.explorers = [first]
        self._reopen = reopen
        self._news: list[str] = []  # the remarks on the last edit

    def refresh(self) -> int:
        """Returns the number of the latest version, which is new if a file has been edited."""
        run = self.explorers[-1]
        if self._reopen and (edited := ", ".join(_list_edited(run._files))):
            files = {name: _read_file(name) for name in run._files}

            def note(path: Path) -> None:  # a failed load may need a new file, or a missing one
                if is_named_spec(path) or is_tla(path):  # not a log, which may be huge and grow
                    files.setdefault(str(path), _read_file(str(path)))

            INPUT_OBSERVERS.append(note)
            try:
                run = self._reopen()
                self._news = [f"{edited} has changed, and was loaded again"]
            except Error as error:
                self._news = [f"{edited} has changed, but this is still the earlier text, because:"]
                self._news += describe_error(error, has_places=True)
            finally:
                INPUT_OBSERVERS.remove(note)
            run._files |= files  # as they were before loading, so that no save is missed
            self.explorers.append(run)
        return len(self.explorers) - 1

    def go(self, version: int, choices: Sequence[int]) -> Explorer:
        """The latest explorer, after as many steps of a trace of that version as it allows."""
        old, run = self.explorers[version].go(choices), self.explorers[-1]
        run._news = list(self._news)
        if old is not run:
            run.go([_find_closest(dict(enumerate(run.starts)), old._states[0])])
            for label, state in zip(old.labels, old._states[1:], strict=True):
                moves = enumerate(run.moves)
                alike = {i: x.step.state for i, x in moves if x.step and x.label == label}
                if not alike:
                    run._news.append(f"step {len(run) + 1} is no longer possible: {label}")
                    break
                run.take(_find_closest(alike, state))
        return run


def _find_closest(states: dict[int, State], wanted: State) -> int:
    """The key of the state with the most values of `wanted`; an edit may change the others."""
    return max(states, key=lambda i: sum(item in wanted.items() for item in states[i].items()))
