"""`spectrace client`: sends commands to the replicated store of a running cluster."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_duration
from spectrace_impl.runtime.store.api import client


def command(
    request: Annotated[
        list[str], Argument(metavar="get|put|cas|txn|lock|renew|unlock …", help="The request.")
    ],
    data: Annotated[
        Path, Option("--data", metavar="DIR", help="The folder of the running cluster.")
    ],
    ttl: Annotated[str, Option("--ttl", metavar="TIME", help="Lease time of a lock.")] = "10s",
    wait: Annotated[
        str, Option("--wait", metavar="TIME", help="How long to wait for a lock.")
    ] = "30s",
    json: options.Json = False,
) -> int:
    """Use the replicated store of a running cluster.

    get KEY; put KEY VALUE; cas KEY OLD NEW; txn [if KEY VALUE | held NAME TOKEN]… [get KEY | put
    KEY VALUE]…;
    lock NAME, which prints a token; renew NAME TOKEN; unlock NAME TOKEN. `none` is the value of a
    key that is absent.

    Exit codes: 1 for a usage error or a refused request (a key has another value, another client
    holds the lock, a node refuses); 20 if no node answers, in which case the request may have been
    executed.
    """
    return options.print_result(
        client(request, data=data, ttl=parse_duration(ttl), wait=parse_duration(wait)), json
    )
