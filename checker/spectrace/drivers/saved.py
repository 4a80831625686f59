"""Saves the failures that `drive` finds in the code, so that the next run tries them first.

Each *driver*, the user's class that connects code with a spec, has one JSON file of them.

The file is a list, the latest failure first. Tests that run in parallel share it, so it is read
again under a lock before each change. A file that is not understood in full is never written: new
failures go to the next free one of NAME.1.json, NAME.2.json and so on.
"""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import msgspec

from spectrace.core.interface.files import limit_json, replace_file
from spectrace.core.interface.runtime import locking_folder
from spectrace.drivers.graph import REFUSED_SUFFIX, TURN, AbstractInput, Plan, Situation
from spectrace.drivers.models.machine import DrivenModel
from spectrace.drivers.player import Behaviour, Player

DEFAULT_FOLDER = ".spectrace"
VERSION = 1
MAX_SAVED = 20  # for each test; and as many of other tests are replayed
MAX_FILES = 100  # for each driver


class Versioned(msgspec.Struct):
    version: int = 1
    """An entry without a version has the first one."""


class SavedSchedule(msgspec.Struct, omit_defaults=True):
    """How the steps of a failure overlap, in a run with `threads`."""

    threads: list[int]
    """The thread of each step."""
    prefix: int
    """How many of the first steps run one after another."""
    switches: list[tuple[tuple[int, int, int], int]]
    """The scheduler's exceptions from its default order: a point in a call, and a thread."""
    observes_start: bool = True
    """Does `observe` run after `setup`?"""


class SavedFailure(Versioned, kw_only=True, dict=True):
    steps: list[str]
    """The steps of the test as they are printed, so they outlast changes of the spec."""
    start: int = 0
    seed: int = 0
    test: str = ""
    """Tells apart the tests that share a driver, so that none displaces another's failures."""
    schedule: SavedSchedule | None = None

    def is_like(self, other: SavedFailure) -> bool:
        """Is this the other failure, of the same test or of none in particular?"""
        is_same_test = self.test in ("", other.test)
        has_same_steps = (self.steps, self.start) == (other.steps, other.start)
        return is_same_test and has_same_steps and self.schedule == other.schedule


class FailureStore:
    """The saved failures of one driver, spec and instance.

    A file that cannot be read or written is reported in `warnings`, and ends no test.

    settings: what tells this test from others with the same driver, besides its name in pytest.
    code_leads: such failures have other steps, and hence a file of their own.
    """

    def __init__(
        self,
        folder: Path,
        driver: type,
        spec: DrivenModel,
        settings: object,
        code_leads: bool = False,
    ) -> None:
        name = re.sub(r"[^A-Za-z0-9_]", "_", driver.__name__)[:60]
        identity = (driver.__module__, driver.__qualname__, spec.name, spec.instance_name)
        self._folder = folder.absolute()
        self._stem = f"{name}-{_digest(identity)}" + ("-code-leads" if code_leads else "")
        self._test = _digest((os.environ.get("PYTEST_CURRENT_TEST"), settings))
        # The failure that this run has added, and that its shrunk form is to replace.
        self._provisional: SavedFailure | None = None
        self.file: Path | None = None
        """The file to which this run has saved a failure."""
        self.warnings: list[str] = []

    def replay(self, player: Player) -> Iterator[Behaviour]:
        """Plays the saved failures, the latest first, without the steps that are not possible."""
        for failure in self.list_failures():
            start = failure.start % len(player.graph.starts)
            player.offers_refused = any(step.endswith(REFUSED_SUFFIX) for step in failure.steps)
            yield player.play(Plan(start, failure.seed), partial(_choose, iter(failure.steps)))
        player.offers_refused = False

    def list_failures(self) -> list[SavedFailure]:
        """Returns the failures of this test, and then some of other tests with the same driver."""
        failures = [failure for file in self._list_files() for failure in self._read(file)[0]]
        own = [failure for failure in failures if failure.test == self._test]
        others = [failure for failure in failures if failure.test != self._test]
        others.sort(key=lambda failure: bool(failure.test))  # one without a test may be this one's
        return [*own, *others[:MAX_SAVED]]

    def save(self, plan: Plan, schedule: SavedSchedule | None = None) -> None:
        """Adds a failure. It replaces the one that this run has added before, which is longer."""
        steps = [input.text for input in plan.inputs]
        new = SavedFailure(
            version=VERSION, steps=steps, start=plan.start, seed=plan.seed, test=self._test
        )
        new.schedule = schedule
        try:
            self._make_folder()
            with locking_folder(self._folder):
                file, older = self._find_writable()
                is_known = any(failure.is_like(new) for failure in older)
                replace_file(file, _encode(self._merge(new, older)))
        except OSError as error:
            what = "shrunk failure" if self.file else "failure"
            self._warn(f"the {what} cannot be saved in {self._folder}: {error.strerror}")
            return
        self.file = file
        self._provisional = None if is_known else new

    def _merge(self, new: SavedFailure, older: list[SavedFailure]) -> list[SavedFailure]:
        kept = [new, *(x for x in older if x != self._provisional and not x.is_like(new))]
        surplus = [failure for failure in kept if failure.test == self._test][MAX_SAVED:]
        return [failure for failure in kept if failure not in surplus]

    def _make_folder(self) -> None:
        is_new = not self._folder.exists()
        self._folder.mkdir(parents=True, exist_ok=True)
        if is_new and self._folder.name == DEFAULT_FOLDER:
            replace_file(self._folder / ".gitignore", "*\n", sync=False)

    def _list_files(self) -> list[Path]:
        try:
            further = sorted(self._folder.glob(f"{self._stem}.*.json"))
        except OSError:  # reading the first one says why
            further = []
        return [*further, self._folder / f"{self._stem}.json"]

    def _find_writable(self) -> tuple[Path, list[SavedFailure]]:
        for number in range(MAX_FILES):
            file = self._folder / f"{self._stem}{f'.{number}' if number else ''}.json"
            failures, is_whole = self._read(file)
            if is_whole:
                return file, failures
        raise OSError(0, "none of its files can be read")

    def _read(self, file: Path) -> tuple[list[SavedFailure], bool]:
        """The failures that can be read, and whether the file has nothing else."""
        failures = []
        problem = None
        try:
            entries = msgspec.json.decode(limit_json(file.read_bytes().decode("utf-8-sig")))
        except FileNotFoundError, NotADirectoryError:
            return [], True
        except (OSError, ValueError, RecursionError, msgspec.DecodeError) as error:
            entries, problem = [], str(error)
        for entry in entries if isinstance(entries, list) else [entries]:
            try:
                if (version := msgspec.convert(entry, Versioned).version) == VERSION:
                    failures.append(msgspec.convert(entry, SavedFailure))
                    vars(failures[-1]).update(entry)  # keeps other keys, such as a note
                else:
                    problem = f"their version is {version}, and this spectrace reads {VERSION}"
            except msgspec.ValidationError as error:
                problem = str(error)
        if problem:
            self._warn(f"saved failures in {file} cannot be read, and are left alone: {problem}")
        return failures, problem is None

    def _warn(self, text: str) -> None:
        if text not in self.warnings:
            self.warnings.append(text)


def _digest(value: object) -> str:
    return hashlib.sha256(repr(value).encode(errors="replace")).hexdigest()[:12]


def _encode(failures: list[SavedFailure]) -> bytes:
    entries = [msgspec.structs.asdict(failure) | vars(failure) for failure in failures]
    for entry in entries:
        if entry["schedule"] is None:
            del entry["schedule"]
    return msgspec.json.format(msgspec.json.encode(entries), indent=1) + b"\n"


def _choose(steps: Iterator[str], situation: Situation, is_busy: bool) -> AbstractInput | None:
    """The next of the saved steps that is possible."""
    possible = {input.text: input for input in situation.inputs}
    if is_busy:
        possible[TURN.text] = TURN
    return next((possible[text] for text in steps if text in possible), None)
