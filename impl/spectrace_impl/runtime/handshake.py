"""Opens authenticated TCP connections to a node of a real cluster, from a client or another node.

The cluster's folder has a shared secret (membership.py). Both ends prove that they know it, without
sending it. Each line below is a frame, which is a length and then msgpack:

    caller → node   [its name, or CLIENT; a nonce]
    node → caller   [a nonce; a hash of the node's spec; the node's proof]
    caller → node   the caller's proof

A proof is an HMAC of the prover's role, both names, both nonces and the hash, so it is of no use in
another connection or at another node. Only TLS protects the frames that follow.
"""

from __future__ import annotations

import asyncio
import hmac
import secrets
import socket
import ssl
from typing import Any

import msgspec

from spectrace_impl.runtime.membership import Credentials, Endpoint
from spectrace_impl.runtime.wire import CLIENT, ENCODER, BadFrame, encode_frame, read_frame

MAX_GREETING = 4096  # bytes of a frame from somebody who has proved nothing yet
NONCE_BYTES = 16
HELLO = msgspec.msgpack.Decoder(tuple[str, bytes])
CHALLENGE = msgspec.msgpack.Decoder(tuple[bytes, bytes, bytes])
PROOF = msgspec.msgpack.Decoder(bytes)
STRANGER = "it does not belong to this cluster"
# Between machines a connection can die silently. TCP alone would notice that after many minutes.
DEAD_AFTER = {
    "TCP_KEEPIDLE": 5,  # seconds
    "TCP_KEEPALIVE": 5,  # its name on macOS
    "TCP_KEEPINTVL": 1,
    "TCP_KEEPCNT": 5,
    "TCP_USER_TIMEOUT": 10_000,  # milliseconds
}


class StrangerError(ConnectionError):
    """What listens at the address of a node is not that node."""


def _prove(credentials: Credentials, role: str, *transcript: str | bytes) -> bytes:
    return hmac.digest(credentials.secret, ENCODER.encode([role, *transcript]), "sha256")


class Greeting:
    """The caller's side of a handshake, without I/O."""

    def __init__(self, credentials: Credentials, caller: str, node: str) -> None:
        self.credentials = credentials
        self.node = node
        self.hello = caller, secrets.token_bytes(NONCE_BYTES)

    def answer(self, challenge: tuple[bytes, bytes, bytes]) -> tuple[bytes, bool]:
        """The frame with the caller's proof, and whether the node's proof is right."""
        nonce, spec, proof = challenge
        transcript = *self.hello, self.node, nonce, spec
        is_member = hmac.compare_digest(proof, _prove(self.credentials, "node", *transcript))
        return encode_frame(_prove(self.credentials, "caller", *transcript)), is_member


async def admit(
    credentials: Credentials, node: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> str:
    """The node's side of a handshake. Returns the name of the caller. Raises as `read_frame`."""
    hello: tuple[str, bytes] = await read_frame(reader, MAX_GREETING, HELLO)
    nonce = secrets.token_bytes(NONCE_BYTES)
    spec = credentials.spec
    transcript = *hello, node, nonce, spec
    writer.write(encode_frame([nonce, spec, _prove(credentials, "node", *transcript)]))
    proof = await read_frame(reader, MAX_GREETING, PROOF)
    if not hmac.compare_digest(proof, _prove(credentials, "caller", *transcript)):
        raise BadFrame(STRANGER)
    _watch_for_silence(credentials, writer.get_extra_info("socket"))
    return hello[0]


async def open_connection(
    credentials: Credentials, node: str, endpoint: Endpoint, caller: str = CLIENT
) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Connects to a node. Raises OSError, such as StrangerError, and EOFError."""
    try:
        reader, writer = await asyncio.open_connection(*endpoint, ssl=credentials.connecting)
    except ssl.SSLError as why:
        raise _explain(why) from None
    try:
        greeting = Greeting(credentials, caller, node)
        writer.write(encode_frame(greeting.hello))
        challenge = await read_frame(reader, MAX_GREETING, CHALLENGE)
        frame, is_member = greeting.answer(challenge)
        writer.write(frame)  # also to a stranger, so that it can tell its own user
        if not is_member:
            raise StrangerError(STRANGER)
        if caller != CLIENT and challenge[1] != credentials.spec:
            raise StrangerError("it runs another text of the spec, or other sizes")
        _watch_for_silence(credentials, writer.get_extra_info("socket"))
    except BaseException as why:
        writer.close()
        if isinstance(why, BadFrame):
            raise StrangerError(STRANGER) from None
        raise
    return reader, writer


def connect(
    credentials: Credentials, node: str, endpoint: Endpoint, timeout: float, caller: str = CLIENT
) -> socket.socket:
    """Like `open_connection`, for a blocking socket."""
    connection = socket.create_connection(endpoint, timeout)
    try:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if credentials.connecting:
            connection = credentials.connecting.wrap_socket(connection, server_hostname=endpoint[0])
        greeting = Greeting(credentials, caller, node)
        connection.sendall(encode_frame(greeting.hello))
        length = int.from_bytes(receive_exactly(connection, 4), "big")
        if length > MAX_GREETING:
            raise StrangerError(STRANGER)
        frame, is_member = greeting.answer(CHALLENGE.decode(receive_exactly(connection, length)))
        connection.sendall(frame)
        if not is_member:
            raise StrangerError(STRANGER)
    except BaseException as why:
        connection.close()
        if isinstance(why, ssl.SSLError | msgspec.DecodeError):
            raise _explain(why) from None
        raise
    return connection


def receive_exactly(connection: socket.socket, n: int) -> bytes:
    """The next n bytes. Raises OSError, EOFError."""
    data = b""
    while len(data) < n:
        more = connection.recv(n - len(data))
        if not more:
            raise EOFError
        data += more
    return data


def _explain(why: Exception) -> OSError:
    if isinstance(why, ssl.SSLCertVerificationError):
        return StrangerError(f"its certificate is not trusted ({why.verify_message})")
    return why if isinstance(why, ssl.SSLEOFError) else StrangerError(STRANGER)


def _watch_for_silence(credentials: Credentials, connection: Any) -> None:
    """Makes TCP notice a dead peer soon, if the cluster uses TLS, as any between machines does."""
    if credentials.connecting and connection:  # None if it has just been closed
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in DEAD_AFTER.items():
            if hasattr(socket, option):
                connection.setsockopt(socket.IPPROTO_TCP, getattr(socket, option), value)
