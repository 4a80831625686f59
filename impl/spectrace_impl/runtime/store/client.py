"""A blocking client of the key-value store that a real cluster serves (kv.py).

The client does not know the leader, so it sends a command to one node after another until one
answers. A request is [session, number, op, *args]. A repeated command keeps its session and number,
so it is executed once. Number 0 only asks how many commands a node has executed, which becomes part
of the name of a new session. Nodes remember only the latest sessions, and by that count they tell a
new one from one that they have forgotten, or *expired*. A reply is [number, done, result], and
means one of these (../node/clients.py):

    done    result
    True    the answer   the command is executed
    False   None         ask another node
    False   True         this node has accepted the command, and another one will answer
    False   a text       it is refused
    None    a text       it is refused, as the store has forgotten the session

The third occurs where one kind of node accepts commands and another executes them. The client then
keeps a connection in each of these *roles*, `leader` and `executor`.

A refusal is final only if no node can have accepted the command before. So the client counts the
attempts that were accepted or got no reply. After any such attempt, a failure is a NoReplyError
(the outcome is unknown), and otherwise a UsageError (the command was not executed).
"""

from __future__ import annotations

import socket
import ssl
import time
import uuid
from collections.abc import Iterator
from itertools import cycle
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.errors import NoReplyError, UsageError
from spectrace.core.interface.files import TOO_DEEP, limit_json
from spectrace_impl.runtime.folder import read_config
from spectrace_impl.runtime.handshake import StrangerError, connect, receive_exactly
from spectrace_impl.runtime.membership import is_copy, read_credentials
from spectrace_impl.runtime.protocol import COMMAND_BYTES
from spectrace_impl.runtime.store.kv import Command, is_valid_request, session_name
from spectrace_impl.runtime.store.locks import Script
from spectrace_impl.runtime.wire import DECODER, encode_frame

ANSWER_TIMEOUT = 1.0  # seconds for the answer of one node
RETRY_INTERVAL = 0.05  # seconds between two nodes
# seconds without any connection after which the cluster is assumed not to run
CONNECT_TIMEOUT = 3.0


class RefusedByNode(Exception):
    """A node refused a command; the message is its reason."""

    def __init__(self, reason: str, expired: bool) -> None:
        super().__init__(reason)
        self.expired = expired  # the node has forgotten the session


class Session:
    """A session with the cluster in a folder.

    `limit`: seconds for each command. Raises UsageError if there is no cluster.
    """

    def __init__(self, folder: Path, limit: float = 10.0) -> None:
        cluster = read_config(folder)
        if cluster is None:
            raise UsageError(
                f"{folder} has no running cluster", "start one: spectrace run SPEC --data DIR"
            )
        self.folder = folder
        self.cluster = cluster
        self.limit = limit
        self.endpoints = cluster.endpoints
        self.nodes: Iterator[str] = cycle(self.endpoints)
        # the nodes that accept commands and those that execute them; empty if they are the same
        self.roles = [cycle(names) for names in cluster.roles or ()]
        self._obstacles: dict[str, UsageError] = {}  # why the last connection to a node failed
        # the node that is being asked; it is kept for the next command if it answers
        self.executor: socket.socket | None = None
        # the node that accepted the last command, if another one executes it
        self.leader: socket.socket | None = None
        self.connected = False  # there was a sign that the cluster runs
        self.name = uuid.uuid4().hex[:12]
        self.number = 0
        self.session: str | None = None  # the name that the nodes know; set by the first command
        # For the current command:
        self.accepted = 0  # nodes that said they accepted it
        self.unknown = 0  # times that it was sent without a reply
        self.leader_asked = float("-inf")  # when a node last said that it accepted it

    @property
    def obstacle(self) -> UsageError | None:
        """Why a node cannot be reached, if more is known than that."""
        return next(reversed(self._obstacles.values()), None)

    def ask(self, op: str, *args: Any) -> Any:
        """Executes a command and returns its answer.

        Raises UsageError if it was not executed, NoReplyError if that is unknown.
        """
        _check_arguments(args)
        self.number += 1
        if self.session is None:
            self._begin()
        while True:
            request = [self.session, self.number, op, *args]
            if len(msgspec.msgpack.encode(request)) >= COMMAND_BYTES:
                raise UsageError(f"a request of more than {COMMAND_BYTES} bytes")
            try:
                return self._ask_until_answered(request)
            except RefusedByNode as why:
                if not why.expired:
                    raise UsageError(str(why)) from None
                # The command was not executed, so it is safe to repeat it in a new session.
                self._begin()

    def count_executed(self, node: str) -> int:
        """How many commands one node has executed; 0 if it does not answer."""
        try:
            with self.connect(node) as connection:
                return self._exchange(connection, [self.name, 0, "begin"])[1] or 0
        except OSError, EOFError:
            return 0

    def ask_valid(self, op: str, args: list[Any], named: dict[str, Any]) -> Any:
        """Like `ask`, but refuses what is no command of the store."""
        if named or not is_valid_request(Command(self.name, 0, op, tuple(args))):
            usage = "get KEY; put KEY VALUE; cas KEY OLD NEW; txn CONDITIONS OPERATIONS"
            raise UsageError(f"`{op}` with these arguments is not a request of the store", usage)
        return self.ask(op, *args)

    def _begin(self) -> None:
        """Begins a new session.

        Its name includes the number of commands that some node has executed.
        """
        try:
            self.session = session_name(
                self.name, self._ask_until_answered([self.name, 0, "begin"])
            )
        except RefusedByNode as why:
            raise UsageError(str(why)) from None
        # The node that has answered executes commands, but need not accept them. So without a
        # known leader, the search for one starts again from the first node.
        if not self.leader:
            self._drop_executor()
            self.nodes = cycle(self.endpoints)

    def _ask_until_answered(self, request: list[Any]) -> Any:
        """Asks nodes until one answers, for up to `limit` seconds, and returns the answer.

        Raises RefusedByNode if a node refuses and no earlier attempt can have been accepted. If one
        can, it goes on asking, unless the session has expired. It raises NoReplyError then, and
        also if time runs out after such an attempt. Any other failure is a UsageError.
        """
        self.accepted = self.unknown = 0
        self.leader_asked = float("-inf")
        why = ""
        begun = time.monotonic()
        while time.monotonic() - begun < self.limit:
            try:
                done, result = self._ask_one_node(request)
                if done:
                    return result
            except OSError, EOFError:
                pass
            except RefusedByNode as refused:
                why = f"; {refused}"
                # Only the node that executes a command finds its session expired, so one
                # acceptance belongs to the refused attempt itself.
                earlier_attempts = self.unknown or self.accepted > int(refused.expired)
                if not earlier_attempts:
                    raise
                if refused.expired:
                    raise NoReplyError(
                        f"{refused}, and the request may have been executed before"
                    ) from None
            self._drop_executor()
            if not self.connected and time.monotonic() - begun > CONNECT_TIMEOUT:
                raise self.obstacle or UsageError(
                    f"no node of {self.folder} can be reached",
                    "start the cluster: spectrace run SPEC --data DIR",
                )
            time.sleep(RETRY_INTERVAL)
        hint = "is a majority of the cluster running?"
        # Request number 0 has no effect, so its outcome is never in doubt.
        if request[1] and (self.accepted or self.unknown):
            raise NoReplyError(
                f"no answer in {self.limit:g} seconds{why}; the request may have been executed, "
                "or still be",
                hint,
            )
        if self.obstacle and not self.connected:
            raise self.obstacle
        raise UsageError(f"no node takes the request in {self.limit:g} seconds", hint)

    def close(self) -> None:
        self._drop_executor()
        if self.leader:
            self.leader.close()
        self.leader = None

    def _drop_executor(self) -> None:
        if self.executor:
            self.executor.close()
        self.executor = None

    def do(self, script: Script) -> Any:
        """Runs one of the generators in locks.py, and returns its result.

        The generator yields a command `(op, args)`, whose answer it is sent, or a number of seconds
        to wait.
        """
        answer = None
        while True:
            try:
                step = script.send(answer)
            except StopIteration as end:
                return end.value
            answer = None
            if isinstance(step, tuple):
                answer = self.ask(step[0], *step[1])
            else:
                time.sleep(step)

    def _ask_one_node(self, request: list[Any]) -> tuple[bool, Any]:
        """Asks one node; returns whether the command was executed, and its answer.

        `request[1]` is the command's number. Number 0 goes into no log, and so needs no leader.
        """
        # First hand the command to the known leader, at most once a second. It remains the leader
        # only if it accepts the command.
        if self.leader and request[1] and time.monotonic() - self.leader_asked >= ANSWER_TIMEOUT:
            leader = self.leader
            self.leader = None
            try:
                if self._exchange(leader, request)[1]:
                    self.leader = leader
            except OSError, EOFError:
                pass
            finally:
                if not self.leader:
                    leader.close()
        # Then ask `executor`, which is connected to the next node in turn if need be.
        nodes = self.nodes
        if self.roles:
            accepting, nodes = self.roles
            if request[1] and not self.leader:  # waiting for its execution would be in vain
                nodes = accepting
                self._drop_executor()
        if self.executor is None:
            self.executor = self.connect(next(nodes))
            self.connected = True
        done, result = self._exchange(self.executor, request)
        # This node has accepted the command and another will answer, so it is the leader.
        if result and not done and not self.leader:
            self.leader = self.executor
            self.executor = None
        return done, result

    def connect(self, name: str) -> socket.socket:
        """Opens an authenticated connection to a node. Raises OSError, EOFError.

        If more is known about a failure, `obstacle` is set to an error for the user. The
        credentials are read each time, as a cluster that is starting may still replace them.
        """
        host, port = endpoint = self.endpoints[name]
        self._obstacles.pop(name, None)
        try:
            if is_copy(self.folder):
                raise UsageError(
                    f"{self.folder} is a copy of the folder of a cluster, and does not run itself",
                    "use the original, or start the copy as a cluster of its own",
                )
            credentials = read_credentials(self.folder, self.endpoints.values(), listens=False)
            return connect(credentials, name, endpoint, ANSWER_TIMEOUT)
        except TimeoutError:
            self.connected = True  # a busy node, or a slow network: the cluster may well run
        except UsageError as why:
            self._obstacles[name] = why
        except StrangerError as why:
            self._obstacles[name] = UsageError(
                f"the cluster of {self.folder} does not run: "
                f"something listens at {host}:{port}, but {why}"
            )
        except EOFError, ConnectionResetError, ssl.SSLEOFError:
            self._obstacles[name] = UsageError(
                f"{name} at {host}:{port} closes the connection, as if only one end used TLS",
                f"{self.folder} needs `ca.pem` or `cert.pem` exactly if the nodes have such files",
            )
        raise ConnectionRefusedError

    def _exchange(self, node: socket.socket, request: list[Any]) -> tuple[bool, Any]:
        """Sends a request and reads the reply, whose format is described in node/clients.py.

        Raises RefusedByNode, or OSError or EOFError if there is no valid reply.
        """
        node.settimeout(ANSWER_TIMEOUT)
        self.unknown += 1  # stays counted if an exception comes before the reply
        node.sendall(encode_frame(request))
        done, result = read_reply(node, request[1])
        self.unknown -= 1
        if isinstance(result, str) and not done:
            raise RefusedByNode(result, expired=done is None)
        if result and not done:
            self.accepted += 1
            self.leader_asked = time.monotonic()
        return done, result


def _check_arguments(args: tuple[Any, ...]) -> None:
    """Raises UsageError for a value that could not be sent, or not be read back from a record."""
    try:
        msgspec.msgpack.encode(args)
        limit_json(msgspec.json.encode({"args": args}))
    except (OverflowError, TypeError, ValueError, RecursionError) as why:
        hint = "use JSON values, with integers of 64 bits and valid Unicode"
        reason = TOO_DEEP if isinstance(why, RecursionError) else why
        raise UsageError(f"the store cannot take this value: {reason}", hint) from None


def read_reply(node: socket.socket, awaited: int) -> tuple[Any, Any]:
    """Returns `done` and `result` of the reply with this number, and skips other replies.

    Raises OSError, EOFError.
    """
    while True:
        try:
            length = int.from_bytes(receive_exactly(node, 4), "big")
            number, done, result = DECODER.decode(receive_exactly(node, length))
        except msgspec.DecodeError, ValueError, TypeError:  # another program listens there
            raise EOFError from None
        if number == awaited:
            return done, result
