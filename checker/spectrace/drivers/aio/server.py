"""What `asyncio.start_server` and `loop.create_server` return if the sockets are in memory.

How a server stops differs between releases of Python, as in whether a cancelled `serve_forever`
closes the clients. So this is asyncio's own class, and uses the private methods through which its
loops and transports talk to it.
"""

from __future__ import annotations

import asyncio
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
        self._attach(transport)
        transport.on_lost = partial(self._detach, transport)
        self._loop.call_soon(lambda: transport.start(self._protocol_factory()))
