"""Describes a published race, and a test for it that does not depend on the tool that runs it."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class RaceTest:
    """Calls that must behave as in some sequential order, as `spectrace.race` takes them."""

    setup: Callable[[], Any]
    calls: Sequence[Callable[[Any], Any]]
    observe: Callable[[Any], Any] | None = None
    teardown: Callable[[Any], Any] | None = None

    @property
    def is_async(self) -> bool:
        return any(inspect.iscoroutinefunction(call) for call in self.calls)


@dataclass(frozen=True)
class Case:
    """A race of one package. `faulty` and `fixed` are requirements for pip, separated by spaces."""

    make_test: Callable[[], RaceTest]  # imports the package, so only a child process calls it
    faulty: str
    fixed: str
    dependencies: str = ""  # further requirements of both releases

    @property
    def name(self) -> str:
        return self.faulty.partition("==")[0]

    def list_requirements(self, release: str) -> list[str]:
        own = self.faulty if release == "faulty" else self.fixed
        return [*own.split(), *self.dependencies.split()]
