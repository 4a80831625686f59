"""`spectrace.Client`: the public, blocking client of a real cluster of `spectrace run`.

A cluster serves either the requests that the spec's settings file declares, or the built-in
key-value store. Commands of the store go to `Session` (client.py). The other requests are retried
here. Nodes do not recognise a repeat of one, so the client must keep apart the attempts that have
had no effect from those whose outcome is unknown.
"""

from __future__ import annotations

import json
import socket
import ssl
import time
import uuid
from pathlib import Path
from typing import Any, Self

from spectrace.core.interface.errors import NoReplyError, UsageError, arguments, suggest_name
from spectrace_impl.runtime.store.client import (
    CONNECT_TIMEOUT,
    Session,
    read_reply,
)
from spectrace_impl.runtime.wire import MAX_SHORT_FRAME, encode_frame

RETRY_INTERVAL = 0.01  # seconds between two attempts
GRACE = 0.5  # seconds that a node's report of a time-out may take


class Client:
    """A client of a running cluster, for one thread.

    A request that no node has taken, or that the protocol has refused, is sent to one node after
    another until `timeout` seconds have passed. After any other failure it is sent again only if
    it is `idempotent`, or a request of the store, which executes each once.

    data: the folder of the cluster.
    node: the only node to ask. By default, it is the one that replied last, or else the first.

    Raises UsageError if the folder has no cluster.
    """

    def __init__(self, data: str | Path, *, node: str | None = None, timeout: float = 10.0) -> None:
        self._timeout = arguments.validate_seconds(timeout=timeout) or timeout
        self._store = Session(Path(data), self._timeout)  # also opens all connections
        self._cluster = cluster = self._store.cluster
        if node is not None and node not in cluster.endpoints:
            hint = suggest_name(node, cluster.endpoints) or f"it has {', '.join(cluster.endpoints)}"
            raise UsageError(f"{data} has no node `{node}`", hint)
        if node is not None and not cluster.requests:
            raise UsageError("--node is for a spec's own requests; the store finds its leader")
        self._only = node
        self._name = uuid.uuid4().hex[:12]
        self._number = 0
        self._connections: dict[str, socket.socket] = {}
        self._last: str | None = None

    @property
    def requests(self) -> list[str]:
        """The names of the spec's own requests. It is empty if the cluster serves the store."""
        return list(self._cluster.requests)

    def call(self, request: str, /, *args: Any, **named: Any) -> Any:
        """Makes a request with these arguments, which are JSON values, and returns its result.

        Raises UsageError if the request has had no effect, and NoReplyError if that is unknown.
        """
        try:
            plain = json.loads(json.dumps([args, named], allow_nan=False))
        except (TypeError, ValueError) as why:
            raise UsageError(f"the arguments of `{request}` are not JSON values: {why}") from None
        if not self.requests:
            return self._store.ask_valid(request, *plain)
        if request not in self.requests:
            hint = suggest_name(request, self.requests) or f"there are {', '.join(self.requests)}"
            raise UsageError(f"`{request}` is not a request", hint)
        nodes, is_idempotent = self._cluster.requests[request]
        if self._only and self._only not in nodes:
            raise UsageError(f"{self._only} does not take `{request}`", f"ask {', '.join(nodes)}")
        text = json.dumps(plain)  # unlike msgpack, JSON has numbers of any size
        if len(text) > MAX_SHORT_FRAME - 1000:
            raise UsageError(f"the arguments of `{request}` are too long")
        return self._retry(request, text, [self._only] if self._only else nodes, is_idempotent)

    def _retry(self, request: str, text: str, nodes: list[str], is_idempotent: bool) -> Any:
        """Asks the nodes in turn until one replies, the time is up, or a repeat would be unsafe."""
        begun = time.monotonic()
        at = nodes.index(self._last) if self._last in nodes else 0
        doubt = None  # why the outcome of an attempt is unknown
        has_connected = False
        untried = set(nodes)
        self._store.connected = False  # a silent node sets it, as the cluster may only be slow
        while (left := begun + self._timeout - time.monotonic()) > 0:
            node = nodes[at % len(nodes)]
            at += 1
            untried.discard(node)
            if connection := self._connect(node):
                has_connected = True
                # a node that does not reply must leave time for the others
                limit = min(left, self._timeout / len(nodes)) if is_idempotent else left
                done, result = self._ask(node, connection, request, text, limit)
                if done:
                    self._last = node
                    return json.loads(result)
                if done is None:
                    doubt = f"{node} {result}"
                    if not is_idempotent:
                        break
                elif result:
                    raise UsageError(*result)
            # Give up early only if every node was tried, and nothing suggests that the cluster
            # runs.
            may_run = has_connected or untried or self._store.connected
            if not may_run and time.monotonic() - begun > CONNECT_TIMEOUT:
                break
            time.sleep(RETRY_INTERVAL)
        if doubt:
            raise NoReplyError(f"{doubt}; `{request}` may have been executed, or still be")
        if not has_connected:
            hint = "start the cluster with `spectrace run SPEC --data DIR`, or see its output"
            tried = ", ".join(node for node in nodes if node not in untried)
            text = f"{self._store.folder}: {tried} cannot be reached"
            raise self._store.obstacle or UsageError(text, hint)
        raise UsageError(
            f"no node takes `{request}` in {self._timeout:g} s",
            "its action is not enabled, or the protocol has refused it",
        )

    def _connect(self, node: str) -> socket.socket | None:
        """A connection that is open as far as one can tell; None if there is none."""
        if node in self._connections and _is_closed(self._connections[node]):
            self._connections.pop(node).close()
        if node not in self._connections:
            try:
                self._connections[node] = self._store.connect(node)
            except OSError, EOFError:
                return None
        return self._connections[node]

    def _ask(
        self, node: str, connection: socket.socket, request: str, text: str, timeout: float
    ) -> tuple[bool | None, Any]:
        """Sends a request once, and returns (done, result), as in ../node/requests.py.

        `done` is True for a reply, False if the request has had no effect, and None if that is
        unknown.
        """
        self._number += 1
        try:
            connection.settimeout(timeout + GRACE)
            connection.sendall(encode_frame([self._name, self._number, request, timeout, text]))
            return read_reply(connection, self._number)
        except (OSError, EOFError) as why:
            self._connections.pop(node).close()
            is_late = isinstance(why, TimeoutError)
            return None, "has not replied in time" if is_late else "has closed the connection"

    def close(self) -> None:
        """Closes the connections. The end of a `with` block does so, too."""
        self._store.close()
        while self._connections:
            self._connections.popitem()[1].close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _is_closed(connection: socket.socket) -> bool:
    """Has the peer closed an idle connection? Otherwise there is nothing to read from it."""
    connection.settimeout(0)
    try:
        connection.recv(1)
    except OSError as why:
        return not isinstance(why, BlockingIOError | ssl.SSLWantReadError)
    return True
