"""Checks the instances of specs for the language server, and remembers their verdicts.

The editor shows a verdict above each instance. A check runs in a process of its own (worker.py), so
the server stays responsive, and an edit can cancel it. Each verdict keeps the texts that it was
computed from, which tell whether it is out of date.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from spectrace.core.base.python_process import python_command
from spectrace.editors.lsp.specs import Specs

WORKER = "from spectrace.editors.lsp.worker import main; main()"
Key = tuple[str, str]  # the path of a spec, and an instance


@dataclass(frozen=True)
class InstanceVerdict:
    """The result of a check, with the texts that it was computed from."""

    texts: dict[str, str]
    result: dict[str, Any]

    def title(self, current: bool) -> str:
        """The verdict in a few words: `holds, 1,234 states, 0.2 s`.

        current: the texts are unchanged since the check.
        """
        result = self.result
        nouns = {"states": "states", "orbits": "states up to symmetry"}
        sizes = [f"{result[key]:,} {noun}" for key, noun in nouns.items() if result.get(key)]
        parts = [result["found"] or "no verdict", *sizes[:1], f"{result.get('seconds', 0):.1f} s"]
        if result["status"] == "FAIL" and result.get("expected") not in ("", None, result["found"]):
            parts.insert(1, f"expected {result['expected']}")
        elif result["status"] != "ok" and result.get("problems"):
            parts.insert(1, result["problems"][0].splitlines()[0])
        text = ", ".join(parts)
        return text if current else f"before the last changes: {text}"


class Verdicts:
    """Checks instances of open specs, one at a time.

    seconds: the time limit of a check.
    changed: called when there is something new to show.
    announce: gets each new verdict as text, for the editors that do not refresh their lenses.
    """

    def __init__(
        self,
        specs: Specs,
        seconds: float,
        changed: Callable[[], None],
        announce: Callable[[str], None],
    ) -> None:
        self.announce = announce
        self.specs = specs
        self.seconds = seconds
        self.changed = changed
        self.latest: dict[Key, InstanceVerdict] = {}
        self.running: dict[Key, asyncio.Task[None]] = {}
        self.one_at_a_time = asyncio.Semaphore(1)

    def is_current(self, key: Key) -> bool:
        """Are the texts unchanged since the latest verdict of this instance?"""
        return self.latest[key].texts == self.specs.collect_texts(key[0])

    def check(self, path: str, instance: str) -> None:
        """Starts a check, unless it is already running."""
        key = (path, instance)
        if key not in self.running:
            self.running[key] = asyncio.create_task(self._check(key))
            self.changed()

    def recheck(self, path: str) -> None:
        """Reruns the checks of a spec whose verdicts are out of date."""
        for key in self.latest:
            if key[0] == path and not self.is_current(key):
                self.check(*key)

    def stop(self, path: str | None = None, instance: str | None = None) -> None:
        """Cancels the check of an instance, the checks of a spec, or all checks."""
        for key, task in list(self.running.items()):
            if path in (None, key[0]) and instance in (None, key[1]):
                task.cancel()
                del self.running[key]
                self.changed()

    async def _check(self, key: Key) -> None:
        texts = self.specs.collect_texts(key[0])
        try:
            async with self.one_at_a_time:
                result = await self.ask(key)
            self.latest[key] = InstanceVerdict(texts, result)
            self.announce(f"{key[1]}: {self.latest[key].title(current=True)}")
        finally:
            if self.running.get(key) is asyncio.current_task():
                del self.running[key]
        self.changed()

    async def ask(self, key: Key, page: bool = False) -> dict[str, Any]:
        """Checks an instance in a worker process, and returns its result.

        page: ask for the counterexample as HTML.
        """
        texts = {path: self.specs.text(path) for path in {key[0], *self.specs.texts}}
        request = {
            "path": key[0],
            "texts": texts,
            "instance": key[1],
            "seconds": self.seconds,
            "page": page,
        }
        process = await asyncio.create_subprocess_exec(
            *python_command(WORKER),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.DEVNULL,
        )
        try:
            output, _ = await process.communicate(json.dumps(request).encode())
        finally:
            if process.returncode is None:
                process.kill()
        try:
            result: dict[str, Any] = json.loads(output)
            return result
        except ValueError:
            return {"status": "unknown", "found": "the check ended without a verdict"}
