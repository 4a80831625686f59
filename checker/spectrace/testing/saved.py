"""The failures of earlier runs, which are tried first. A driver has one JSON file of them."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from pathlib import Path

import msgspec

from spectrace.base import files
from spectrace.testing.graph import TURN, Plan, Situation, Stimulus
from spectrace.testing.player import Behaviour, Player

DEFAULT_FOLDER = ".spectrace"
MAX_SAVED = 20  # for each driver


class SavedFailure(msgspec.Struct):
    steps: list[str]
    """The steps of the test as they are printed, so they outlast changes of the spec."""
    start: int = 0
    seed: int = 0


class FailureStore:
    """A file that cannot be read or written is reported in `warnings`, and ends no test."""

    def __init__(self, folder: Path, driver: type, spec: str, instance: str) -> None:
        identity = repr((driver.__module__, driver.__qualname__, spec, instance))
        digest = hashlib.sha256(identity.encode(errors="replace")).hexdigest()[:12]
        name = re.sub(r"[^A-Za-z0-9_]", "_", driver.__name__)[:60]
        self.file = folder.absolute() / f"{name}-{digest}.json"
        self.warnings: list[str] = []
        self.failures = self._read()

    def _read(self) -> list[SavedFailure]:
        try:
            text = self.file.read_bytes().decode("utf-8-sig")
            return msgspec.json.decode(text, type=list[SavedFailure])
        except (FileNotFoundError, NotADirectoryError):
            pass
        except (OSError, ValueError, RecursionError, msgspec.DecodeError) as error:
            self.warnings.append(f"the saved failures in {self.file} cannot be read: {error}")
        return []

    def replay(self, player: Player) -> Iterator[Behaviour]:
        """Plays the saved failures, the latest first, without the steps that are not possible."""
        for failure in self.failures:
            steps = iter(failure.steps)
            start = failure.start % len(player.graph.starts)
            yield player.play(start, failure.seed, _StepsByText(steps))

    def save(self, plan: Plan) -> bool:
        """Whether the failure could be written."""
        new = SavedFailure([stimulus.text for stimulus in plan.stimuli], plan.start, plan.seed)
        older = [failure for failure in self.failures if failure.steps != new.steps]
        content = msgspec.json.format(msgspec.json.encode([new, *older][:MAX_SAVED]), indent=1)
        folder = self.file.parent
        try:
            is_new = not folder.exists()
            folder.mkdir(parents=True, exist_ok=True)
            if is_new and folder.name == DEFAULT_FOLDER:
                files.replace(folder / ".gitignore", "*\n", sync=False)
            files.replace(self.file, content + b"\n", sync=False)
        except OSError as error:
            self.warnings.append(f"the failure cannot be saved in {folder}: {error.strerror}")
            return False
        return True


class _StepsByText:
    def __init__(self, steps: Iterator[str]) -> None:
        self.steps = steps

    def __call__(self, situation: Situation, is_busy: bool) -> Stimulus | None:
        possible = {stimulus.text: stimulus for stimulus in situation.stimuli}
        if is_busy:
            possible[TURN.text] = TURN
        return next((possible[text] for text in self.steps if text in possible), None)
