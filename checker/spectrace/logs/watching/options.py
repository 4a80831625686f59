"""The options of `spectrace.watch`, which checks the steps of running code against a spec.

A *key* is an identity that is checked by itself, such as each order with `per="Order"`.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from spectrace.core.interface.errors import arguments, suggest_name
from spectrace.core.interface.runtime import Budget
from spectrace.logs.watching.rejection import Rejection

MAX_KEYS = 1_000_000
MAX_FINISHED = 100_000
MAX_STATES = 5_000
HISTORY = 20


@dataclass(frozen=True)
class WatchOptions:
    """The options of a watcher."""

    per: str | None  # the sort of the keys; None for one instance
    on_reject: Callable[[Rejection], object] | None  # None: raise
    silent: tuple[str, ...]  # steps that the code does not report
    skip: tuple[str, ...]  # properties that are not checked
    max_keys: int  # keys that are remembered
    max_finished: int  # of these, keys that are at their start or their end
    max_states: int  # candidate states of one key
    history: int  # steps of each key that are kept for a report
    intended: tuple[str, ...] = ()  # what the user has declared as `not_checked`
    is_strict: bool = False
    budget: Budget | None = None  # of the audit

    def check_skip(self, model: str, properties: Sequence[str]) -> None:
        for skipped in set(self.skip) - set(properties):
            text = f"`skip`: {model} has no property `{skipped}`"
            raise arguments.InvalidArgumentError(text, suggest_name(skipped, properties))
