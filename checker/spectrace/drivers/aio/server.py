"""What `asyncio.start_server` and `loop.create_server` return if the sockets are in memory.

How a server stops differs between releases of Python: `wait_closed` waits for the clients from
3.12.1 on, and a cancelled `serve_forever` closes them in later ones. So this is asyncio's own
class, and uses the private methods through which its loops and transports talk to it.
"""

from __future__ import annotations

import asyncio
import sys
from functools import partial
from typing import Any, cast

from spectrace.drivers.aio.transport import Address, MemorySocket, MemoryTransport


class MemoryServer(asyncio.Server):
    """The network passes it the connections for its address, while it `is_serving`."""

    def __init__(self, loop: Any, address: Address, make_protocol: Any) -> None:
        self.socket = MemorySocket(address)
        super().__init__(loop, [cast(Any, self.socket)], make_protocol, None, 0, None)

    def _start_serving(self) -> None:
        self._serving = True

    def accept(self: Any, transport: MemoryTransport) -> None:
        client = [transport] if sys.version_info >= (3, 13) else []
        self._attach(*client)
        transport.on_lost = partial(self._detach, *client)
        self._loop.call_soon(lambda: transport.start(self._protocol_factory()))
