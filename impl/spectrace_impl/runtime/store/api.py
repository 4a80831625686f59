"""`spectrace client`: sends a request to a running cluster."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import Exit, arguments
from spectrace.core.interface.reports import JudgedResult


@dataclass
class Reply(JudgedResult):
    """The answer of the store, or the reply to a spec's own request.

    result: the value for `get` (None if the key is absent), the token for `lock`, a list of answers
    for `txn`. It is False, and the verdict "refused", if the store has another value, holder or
    token than the request needs.
    """

    request: list[str]
    result: Any
    text: str = field(repr=False)
    is_of_store: bool = field(default=True, repr=False)

    @property
    def provisional(self) -> str:  # type: ignore[override]
        return "refused" if self.is_of_store and self.result is False else "done"

    @property
    def verdict_exit(self) -> int:
        return Exit.USAGE if self.provisional == "refused" else Exit.OK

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
    request: Sequence[str | int | None],
    *,
    data: str | Path,
    ttl: float = 10.0,
    wait: float = 30.0,
    node: str | None = None,
    timeout: float = 10.0,
) -> Reply:
    """Sends one request to a running cluster, in a session of its own.

        spectrace.client(["put", "colour", "red"], data="cluster")
        assert spectrace.client(["get", "colour"], data="cluster").result == "red"

    request: the words of `spectrace client`. Numbers are sent as text, and None is `none`, the
        value of an absent key.
    data: the folder of `spectrace run --data`.

    The other keywords are like the flags of `spectrace client --help`, with times in seconds.

    Raises UsageError if the request was not executed, and NoReplyError if that is unknown.
    """
    from spectrace_impl.runtime.folder import read_config
    from spectrace_impl.runtime.store.caller import Client
    from spectrace_impl.runtime.store.requests import NONE, perform, perform_own

    if not request:
        raise arguments.InvalidArgumentError(
            "the request is empty", 'for example ["get", "colour"]'
        )
    words = [NONE if word is None else str(word) for word in request]
    lease = arguments.validate_seconds(ttl=ttl)
    patience = arguments.validate_seconds(wait=wait)
    assert lease and patience
    arguments.validate_seconds(timeout=timeout)
    cluster = read_config(Path(data))
    if node is not None or (cluster and cluster.requests):
        with Client(data, node=node, timeout=timeout) as caller:
            return Reply(words, *perform_own(caller, words), is_of_store=False)
    return Reply(words, *perform(Path(data), words, lease, patience, timeout))
