"""`spectrace client`: sends commands to the replicated store of a running cluster."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import Exit, arguments
from spectrace.core.interface.reports import CommandResult


@dataclass
class Reply(CommandResult):
    """The answer of the store.

    result: the value for `get` (None if the key is absent), the token for `lock`, a list of answers
    for `txn`. It is False, and the verdict "refused", if the store has another value, holder or
    token than the request needs.
    """

    request: list[str]
    result: Any
    text: str = field(repr=False)

    @property
    def verdict(self) -> str:  # type: ignore[override]
        return "refused" if self.result is False else "done"

    @property
    def verdict_exit(self) -> int:
        return Exit.USAGE if self.result is False else Exit.OK

    def lines(self) -> list[str]:
        return self.text.splitlines() or [""]

    def data(self) -> dict[str, Any]:
        return {
            "verdict": self.verdict,
            "op": self.request[0],
            "args": self.request[1:],
            "result": self.result,
        }


@arguments.validate_arguments
def client(
    request: Sequence[str | int | None], *, data: str | Path, ttl: float = 10.0, wait: float = 30.0
) -> Reply:
    """Sends one request to the replicated store of a running cluster, in a session of its own.

        spectrace.client(["put", "colour", "red"], data="cluster")
        assert spectrace.client(["get", "colour"], data="cluster").result == "red"

    request: the words of `spectrace client`. Numbers are sent as text, and None is `none`, the
        value of an absent key.
    data: the folder of `spectrace run --data`.
    ttl: the seconds for which a lock is leased.
    wait: the seconds to wait for a lock.

    Raises UsageError if the request was not executed, and NoReplyError if that is unknown.
    """
    from spectrace_impl.runtime.store.requests import NONE, perform

    if not request:
        raise arguments.InvalidArgumentError(
            "the request is empty", 'for example ["get", "colour"]'
        )
    words = [NONE if word is None else str(word) for word in request]
    lease = arguments.validate_seconds(ttl=ttl)
    timeout = arguments.validate_seconds(wait=wait)
    assert lease and timeout
    return Reply(words, *perform(Path(data), words, lease, timeout))
