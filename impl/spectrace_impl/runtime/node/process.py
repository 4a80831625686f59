"""Runs one cluster node as a process: `python -m spectrace_impl.runtime.node.process DIR NAME`.

`spectrace run` starts one for each node; DIR is the cluster's folder. It writes one JSON object a
line to standard output, for the supervisor (../cluster.py): that it is listening, reports for the
user, and how it ended.
"""

from __future__ import annotations

import asyncio
import gc
import os
import stat
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.reports import failure_from
from spectrace.core.interface.runtime import SIGINT, SIGTERM, with_deep_stack
from spectrace_impl.runtime.node.disk import DiskError
from spectrace_impl.runtime.node.embedded import Node, NodeStopped
from spectrace_impl.runtime.wire import BadFrame


async def serve(folder: Path, name: str) -> None:
    """Runs one node until a signal arrives or its parent process ends.

    Raises NodeStopped, UsageError, DiskError, OSError.
    """
    node = Node(folder, name, report=notify_supervisor)
    # modules and the plan stay: neither later collections nor the exit need to search them
    gc.freeze()
    gc.enable()
    # Once it has freed a large block, glibc no longer maps new pages for each read of a socket.
    bytes(1 << 23)
    loop = asyncio.get_running_loop()
    for sign in (SIGTERM, SIGINT):
        loop.add_signal_handler(sign, node.stop)
    loop.set_exception_handler(partial(_stop_at_exception, node))
    _end_with_parent(loop, node.stop)
    async with node:
        await node.wait()


def _stop_at_exception(node: Node, loop: asyncio.AbstractEventLoop, event: dict[str, Any]) -> None:
    """The loop would only log it. asyncio also reports the errors of sockets here."""
    why = event.get("exception")
    if isinstance(why, Exception) and not isinstance(why, OSError | EOFError | BadFrame):
        node._fail(why, node.name)
    else:
        loop.default_exception_handler(event)


def _end_with_parent(loop: asyncio.AbstractEventLoop, stop: Callable[[], None]) -> None:
    """Calls `stop` when the parent ends, which closes the pipe on standard input."""

    def read() -> None:
        if not os.read(0, 100):
            loop.remove_reader(0)
            stop()

    if stat.S_ISFIFO(os.fstat(0).st_mode):
        loop.add_reader(0, read)


def notify_supervisor(data: dict[str, Any]) -> None:
    """Writes one line to the supervisor, or nothing if it is gone."""
    try:
        sys.stdout.buffer.write(msgspec.json.encode(data) + b"\n")
        sys.stdout.flush()
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)


@with_deep_stack
def main() -> int:
    """Runs the node that the arguments name, and returns the exit code."""
    folder = Path(sys.argv[1])
    name = sys.argv[2]
    try:
        asyncio.run(serve(folder, name))
    except NodeStopped as why:  # the node has reported it
        return why.exit
    except Exception as why:
        return _report_failure(name, why)
    return Exit.OK


def _report_failure(name: str, why: Exception) -> int:
    """Reports why a node cannot run, and returns the exit code.

    In the report, `alone` means that the cause is the node's disk, so the others can continue.
    """
    is_expected = isinstance(why, DiskError | UsageError)
    disk = isinstance(why, OSError) or (isinstance(why, DiskError) and why.alone)
    notify_supervisor(
        {
            "failed": str(why) if is_expected else f"{name}: {failure_from(why).message}",
            "alone": disk,
        }
    )
    return Exit.USAGE if is_expected else failure_from(why).exit


if __name__ == "__main__":
    sys.exit(main())
