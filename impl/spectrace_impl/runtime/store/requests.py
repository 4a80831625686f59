"""Parses the words of `spectrace client`, such as `put colour red`, and sends them to a cluster.

`perform` is for the built-in key-value store and its locks, and `perform_own` for a cluster whose
settings declare requests of their own. Both return the result, and the text to print for it.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.errors import UsageError
from spectrace_impl.requests.values import to_text
from spectrace_impl.runtime.store.caller import Client
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.store.locks import acquire, fencing_condition, release, renew_token

USAGE = {  # operation → (number of its arguments, None: any; usage)
    "get": (1, "get KEY"),
    "put": (2, "put KEY VALUE"),
    "cas": (3, "cas KEY OLD NEW"),
    "lock": (1, "lock NAME [--ttl 10s] [--wait 30s]"),
    "renew": (2, "renew NAME TOKEN"),
    "unlock": (2, "unlock NAME TOKEN"),
    "txn": (None, "txn [if KEY VALUE | held NAME TOKEN]… [get KEY | put KEY VALUE]…"),
}
NONE = "none"  # the value of an absent key, on the command line
Answer = tuple[Any, str]


def perform(
    folder: Path, words: list[str], ttl: float, wait: float, timeout: float = 10.0
) -> Answer:
    """Executes a request at the cluster of a folder.

    Returns the answer (False if the store refused it) and its text. Raises UsageError.
    """
    op, *args = words
    if op not in USAGE:
        raise UsageError(
            f"`{op}` is not a request", "; ".join(usage for _, usage in USAGE.values())
        )
    count, usage = USAGE[op]
    if count not in (None, len(args)):
        raise UsageError(f"`{' '.join(words)}` is not a request", usage)
    if op in ("renew", "unlock"):
        parsed: Sequence[Any] = args[0], parse_token(args[1])
    else:
        parsed = parse_transaction(args) if op == "txn" else [*map(parse_value, args)]
    with closing(Session(folder, timeout)) as session:
        match op:
            case "lock":
                lease = session.do(acquire(args[0], session.name, ttl, time.monotonic, wait))
                return (lease.token, str(lease.token)) if lease else (False, "held by another")
            case "renew":
                done = session.do(renew_token(parsed[0], parsed[1], time.monotonic))
            case "unlock":
                done = session.do(release(*parsed))
            case _:
                return _with_text(session.ask(op, *parsed))
    return bool(done), "ok" if done else "another token"


def perform_own(client: Client, words: list[str]) -> Answer:
    """Makes one of the spec's own requests. A word is JSON, `none`, or else a text."""
    name, *args = words
    result = client.call(name, *map(_parse_json, args))
    return result, NONE if result is None else result if isinstance(result, str) else to_text(
        result
    )


def _parse_json(word: str) -> Any:
    try:
        return msgspec.json.decode(word)
    except msgspec.DecodeError, RecursionError, UnicodeError:
        return parse_value(word)


def _with_text(answer: Any) -> Answer:
    if isinstance(answer, list):
        return answer, "\n".join(_with_text(x)[1] for x in answer) or "ok"
    if answer is None:
        return answer, NONE
    if isinstance(answer, bool):
        return answer, "ok" if answer else "another value"
    return answer, str(answer)


def parse_value(word: str) -> str | None:
    return None if word == NONE else word


def parse_token(word: str) -> int:
    if not word.isdecimal():
        raise UsageError(f"`{word}` is not a token", "`lock NAME` gives one, a number")
    return int(word)


def parse_transaction(words: list[str]) -> tuple[list[Any], list[Any]]:
    """The conditions and operations of a transaction."""
    conditions: list[Any] = []
    operations: list[Any] = []
    rest = iter(words)
    try:
        for word in rest:
            match word:
                case "if":
                    conditions.append([next(rest), parse_value(next(rest))])
                case "held":
                    conditions.append(fencing_condition(next(rest), parse_token(next(rest))))
                case "get":
                    operations.append(["get", next(rest)])
                case "put":
                    operations.append(["put", next(rest), parse_value(next(rest))])
                case _:
                    raise UsageError(f"`{word}` is not part of a transaction", USAGE["txn"][1])
    except StopIteration:
        raise UsageError(f"`txn {' '.join(words)}` is cut off", USAGE["txn"][1]) from None
    return conditions, operations
