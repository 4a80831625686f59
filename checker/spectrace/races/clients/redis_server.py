"""Adapts redis-py to race tests: other threads may run before each command or transaction.

The scheduler runs one thread at a time, so a thread must not really block in a command such as
BLPOP: the one that would push could not run. A second connection, the *monitor*, asks the server
whether the command is blocked (the flag `b` in `CLIENT LIST`), and other threads run while it is.
Its timeout is virtual: when that has passed, `CLIENT UNBLOCK` ends the wait in the way in which the
server would.
"""

from __future__ import annotations

import re
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from typing import Any

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.patching import require_members
from spectrace.races.tasks import local, switch, uncontrolled, wait_until

POLL_SECONDS = 0.001  # how often the server is asked; no result depends on it
MAX_SHOWN = 40  # characters of an argument

# A new connection or a health check sends these by itself, in one of the functions that `GREETING`
# matches. That does not recur in each schedule, so a switch there could not be replayed.
HANDSHAKE = {b"AUTH", b"CLIENT", b"HELLO", b"PING", b"READONLY", b"SELECT"}
GREETING = re.compile(r"on_connect.*|connect_check_health|check_health")
# The position of the timeout in each command that can block; streams have theirs after BLOCK.
TIMEOUT_AT = {
    **dict.fromkeys([b"BLPOP", b"BRPOP", b"BRPOPLPUSH", b"BLMOVE", b"BZPOPMIN", b"BZPOPMAX"], -1),
    **dict.fromkeys([b"BLMPOP", b"BZMPOP"], 1),
}
HEADER = re.compile(rb"([*$])(\d+)\r\n")

Command = list[bytes]


@contextmanager
def patch(module: Any) -> Iterator[None]:
    owner = getattr(module, "AbstractConnection", module.Connection)
    require_members(owner, "_connect")
    with closing(_Client()) as client, wrapping(owner, "send_packed_command", client.send):
        yield


class _Client:
    def __init__(self) -> None:
        self._monitors: dict[object, Any] = {}
        self._opened = ExitStack()

    def close(self) -> None:
        self._opened.close()

    def send(
        self, original: Callable[..., Any], connection: Any, packed: Any, *args: Any, **kwargs: Any
    ) -> Any:
        if not (task := local.task):
            return original(connection, packed, *args, **kwargs)
        commands = unpack(packed)
        if text := describe_commands(commands):
            note_batch(commands, text)
            switch(text)
        timeout = find_timeout(commands)
        if timeout is None:
            original(connection, packed, *args, **kwargs)
            task.scheduler.sockets.asked[connection._sock] = bool(text)
            return None
        with uncontrolled():
            connection.send_command("CLIENT", "ID")
            client = connection.read_response()
            original(connection, packed, *args, **kwargs)
        self._wait_for_answer(connection, client, timeout)
        if task.is_answer_late(connection.socket_timeout):
            connection.disconnect()
            raise sys.modules["redis"].TimeoutError("Timeout reading from socket")
        return None

    def _wait_for_answer(self, connection: Any, client: int, timeout: float) -> None:
        def has_answer() -> bool:
            while not connection.can_read():
                if re.search(rb" flags=\w*b", self._ask(connection, f"CLIENT LIST ID {client}")):
                    return False
                connection.can_read(POLL_SECONDS)
            return True

        try:
            if not wait_until(has_answer, "data in Redis", timeout or None):
                self._ask(connection, f"CLIENT UNBLOCK {client} TIMEOUT")
        except BaseException:
            with uncontrolled():  # else the command would take data of the next schedule
                self._ask(connection, f"CLIENT KILL ID {client}")
                connection.disconnect()
            raise

    def _ask(self, connection: Any, command: str) -> bytes:
        address = getattr(connection, "path", None) or (connection.host, connection.port)
        if address not in self._monitors:
            self._monitors[address] = self._connect(connection)
        return _exchange(self._monitors[address], command.encode().split())

    def _connect(self, connection: Any) -> Any:
        socket = self._opened.enter_context(connection._connect())
        monitor = self._opened.enter_context(socket.makefile("rwb"))
        if connection.password:
            login = filter(None, [getattr(connection, "username", None), connection.password])
            _exchange(monitor, [b"AUTH", *map(connection.encoder.encode, login)])
        return monitor


def _exchange(monitor: Any, command: Command) -> bytes:
    monitor.write(b"*%d\r\n" % len(command))
    monitor.writelines(b"$%d\r\n%s\r\n" % (len(word), word) for word in command)
    monitor.flush()
    answer: bytes = monitor.readline()
    if answer.startswith(b"$"):
        answer = monitor.read(int(answer[1:]) + 2)
    elif not answer or answer.startswith(b"-"):
        raise ConnectionError(f"Redis cannot be asked for its blocked clients: {answer!r}")
    return answer


def unpack(packed: Any) -> list[Command]:
    """Parses the bytes that redis-py sends (RESP) back into commands, each a list of words."""
    data = b"".join(packed) if isinstance(packed, list | tuple) else packed
    commands: list[Command] = []
    position = 0
    while isinstance(data, bytes) and (header := HEADER.match(data, position)):
        position = header.end()
        if header[1] == b"*":
            commands.append([])
        else:
            end = position + int(header[2])
            commands[-1].append(data[position:end])
            position = end + 2
    return commands


def describe_commands(commands: list[Command]) -> str:
    """Returns the commands as text for the report; empty for those of a handshake."""
    if all(command[0].upper() in HANDSHAKE for command in commands):
        frames = traceback.walk_stack(sys._getframe())
        own = (x for x, _ in frames if str(x.f_globals.get("__name__")).startswith("redis."))
        if any(GREETING.fullmatch(frame.f_code.co_name) for frame in own):
            return ""
    return "; ".join(map(_describe, commands))


def note_batch(commands: list[Command], text: str) -> None:
    """Lists several commands in one packet, unless they are a transaction."""
    names = [command[0].upper() for command in commands]
    is_atomic = len(names) == 1 or (names[0] == b"MULTI" and b"EXEC" not in names[:-1])
    if not is_atomic and (task := local.task) and task.can_switch() and task.scheduler.has_calls:
        task.scheduler.findings.omit_parts("statements", text, "send each command by itself")


def _describe(command: Command) -> str:
    words = (" ".join(word.decode(errors="backslashreplace").split()) for word in command)
    return " ".join(word if len(word) <= MAX_SHOWN else word[:MAX_SHOWN] + "…" for word in words)


def find_timeout(commands: list[Command]) -> float | None:
    """Returns the seconds for which a command may block, where 0 is for ever.

    It is None unless there is exactly one command, and that can block.
    """
    words = [word.upper() for word in commands[0]] if len(commands) == 1 else []
    try:
        if words[0] in (b"XREAD", b"XREADGROUP"):
            return float(words[words.index(b"BLOCK", 1, words.index(b"STREAMS")) + 1]) / 1000
        return float(words[TIMEOUT_AT[words[0]]])
    except LookupError, ValueError:
        return None
