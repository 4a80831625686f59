"""`spectrace client`: sends commands to the replicated store of a running cluster."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import Flag, Printer, derive_flags, parse_duration
from spectrace_impl.runtime.store.api import client

FLAGS = [
    Flag("get|put|cas|txn|lock|renew|unlock …", "The request.", "request", list[str]),
    Flag("--data DIR", "The folder of the running cluster.", kind=Path),
    Flag("--ttl TIME", "Lease time of a lock.", parse=parse_duration, default="10s"),
    Flag("--wait TIME", "How long to wait for a lock.", parse=parse_duration, default="30s"),
]


@derive_flags(client, FLAGS)
def command(printer: Printer, **keywords: Any) -> int:
    """Use the replicated store of a running cluster.

    get KEY; put KEY VALUE; cas KEY OLD NEW; txn [if KEY VALUE | held NAME TOKEN]… [get KEY | put
    KEY VALUE]…;
    lock NAME, which prints a token; renew NAME TOKEN; unlock NAME TOKEN. `none` is the value of a
    key that is absent.

    Exit codes: 1 for a usage error or a refused request (a key has another value, another client
    holds the lock, a node refuses); 20 if no node answers, in which case the request may have been
    executed.
    """
    return printer.print(client(**keywords))
