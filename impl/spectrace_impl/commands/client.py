"""`spectrace client`: sends a request to a running cluster."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import Flag, Printer, derive_flags, parse_duration
from spectrace_impl.runtime.store.api import client

NEGATIVE = re.compile(r"-\d")
FLAGS = [
    Flag("REQUEST…", "Its name and its arguments.", "request", list[str]),
    Flag("--data DIR", "The folder of the running cluster.", kind=Path),
    Flag("--ttl TIME", "Lease time of a lock.", parse=parse_duration, default="10s"),
    Flag("--wait TIME", "How long to wait for a lock.", parse=parse_duration, default="30s"),
    Flag("--node NAME", "Ask only this node (for a spec's own requests)."),
    Flag("--timeout TIME", "How long to wait for a reply.", parse=parse_duration, default="10s"),
]


def arrange_words(words: list[str]) -> list[str]:
    """Puts the request after `--` if it has a negative number, which would be taken for a flag."""
    if "--" in words or not any(map(NEGATIVE.match, words)):
        return words
    takes_value = {name for flag in FLAGS for name in flag.spellings}
    flags: list[str] = []
    request: list[str] = []
    for before, word in zip(["", *words], words):
        is_flag = word.startswith("-") and not NEGATIVE.match(word)
        (flags if is_flag or before in takes_value else request).append(word)
    return [*flags, "--", *request]


@derive_flags(client, FLAGS)
def command(printer: Printer, **keywords: Any) -> int:
    """Send a request to a running cluster.

    A spec's own request is its name, then each argument as JSON or plain text. The store has
    get KEY; put KEY VALUE; cas KEY OLD NEW; txn [if KEY VALUE | held NAME TOKEN]… [get KEY | put
    KEY VALUE]…;
    lock NAME, which prints a token; renew NAME TOKEN; unlock NAME TOKEN. `none` is the value of a
    key that is absent.

    Exit codes: 0 executed; 1 usage, or a refused request (a key has another value, another client
    holds the lock, a node refuses); 20 no reply, so the request may have been executed.
    """
    return printer.print(client(**keywords))
