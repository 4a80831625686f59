"""The key-value store that `spectrace run` serves on top of a consensus spec, such as Raft.

It has get, put, cas and transactions over several keys, each executed exactly once. Every command,
reads included, goes through the replicated log of the spec. Each node's `Replica` executes the
committed commands in order.

A client numbers its commands within a *session*, and repeats one until it is answered. A replica
remembers the last answer of each session, so a command that is in the log twice is executed once.
It remembers the `SESSIONS` sessions that were served last. All replicas forget the same ones, as
the order of the log decides.

A replica cannot tell a new session from a forgotten one, so a session has the name NAME@N, where N
commands had been executed when it began. `floor` is the position of the last command of any
forgotten session. An unknown session with N < `floor` is refused.

The spec knows only opaque values of a sort, such as `Value`, which are numbered. So that sort is
made huge, and a command is the value whose index is the encoded command, read as one number. A
batch of commands is one value too, so a protocol replicates it with the steps of a single one.

The `Service` says how the spec is used: `action` proposes a value as its parameter `param`, and
`committed` reads the log from a node's state. A `Core` runs the spec on one node, and a `Ready` is
a step that it has computed, which the caller still has to persist and send. In some protocols the
nodes that *accept* commands are not those that *execute* them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import field, replace
from typing import Any

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Id, Value, types
from spectrace_impl.records.clients import (
    LONG_HEADER,
    SESSIONS,
    began,
    commands_in,
    find_bits,
    is_typed,
)
from spectrace_impl.runtime.compiled import CompiledProcess
from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.protocol import COMMAND_BYTES, Service
from spectrace_impl.runtime.wire import ENCODER


@dataclass(frozen=True)
class Command:
    """A request of a session.

    | op | args |
    |---|---|
    | `get` | key |
    | `put` | key, value |
    | `cas` | key, old value, new value |
    | `txn` | conditions [[key, value], …], operations [["get", key] or ["put", key, value], …] |

    The value None means that the key is absent."""

    session: str
    number: int
    op: str
    args: tuple[Any, ...]
    # Do its conditions tell `true` from 1? Those of unmarked commands in a log do not.
    is_typed: bool = field(default=True, compare=False)

    def matches(self, stored: Any, expected: Any) -> bool:
        return stored == expected and (
            not self.is_typed or find_bits(stored) == find_bits(expected)
        )

    def needs_types(self) -> bool:
        """Does a condition have a 0, a 1 or a boolean?"""
        return bool(find_bits({"cas": self.args[:2], "txn": self.args[:1]}.get(self.op)))

    def to_list(self) -> list[Any]:
        return [self.session, self.number, self.op, *self.args]


Request = tuple[Command, Callable[[Any], None]]  # a command, and what to call with its answer
MIN_COMMAND_BYTES = 1000  # allowed for a command, however small the stored sizes of a folder are
BATCH_HEADER = 6  # the most bytes before the first command of a batch


@dataclass(frozen=True)
class Refusal:
    """The answer to a command that was not executed."""

    why: str
    # Whether the session was forgotten, so that the client has to begin a new one.
    expired: bool = False


# Keep this text: a client may recognise the refusal by it.
EXPIRED = Refusal("the session has expired, as others were served since", expired=True)


def session_name(name: str, executed: int) -> str:
    """The name of a session that begins after `executed` commands."""
    return f"{name}@{executed}"


def is_valid_request(c: Command) -> bool:
    """Are operation and arguments as `Command` describes them?"""
    match c.op, c.args:
        case ("get", (str(),)) | ("put", (str(), _)) | ("cas", (str(), _, _)):
            return True
        case "txn", (list() as conditions, list() as operations):
            pairs = all(
                isinstance(x, list) and len(x) == 2 and isinstance(x[0], str) for x in conditions
            )
            return pairs and all(_is_valid_operation(x) for x in operations)
    return False


def _is_valid_operation(x: Any) -> bool:
    match x:
        case ["get", str()] | ["put", str(), _]:
            return True
    return False


def encode_commands(commands: Sequence[Command], sort: str, limit: int = COMMAND_BYTES) -> Id:
    """Commands as one identity of a sort. Raises ValueError if they are too long."""
    # The first byte tells one command from a batch. It is not 0, so the number loses no leading
    # bytes.
    lists = [c.to_list() for c in commands]
    data, items = (b"\x01", lists[0]) if len(lists) == 1 else (b"\x02", lists)
    if any(c.needs_types() for c in commands):
        data += LONG_HEADER + len(items).to_bytes(4) + b"".join(map(ENCODER.encode, items))
    else:
        data += ENCODER.encode(items)
    if len(data) > limit:
        raise ValueError(f"a command of {len(data)} bytes; at most {limit} fit")
    return Id(sort, int.from_bytes(data, "big"))


def decode_commands(v: Value) -> list[Command]:
    """The commands that a value stands for."""
    typed = is_typed(v)
    return [Command(session, n, op, tuple(args), typed) for session, n, op, args in commands_in(v)]


class StateMachine:
    """The replicated state machine. `max_sessions`: sessions that it remembers."""

    def __init__(self, max_sessions: int = SESSIONS) -> None:
        self.max_sessions = max_sessions
        self.pairs: dict[str, Any] = {}
        # Session → number, answer and position of its last command; oldest first
        self.sessions: dict[str, tuple[int, Any, int]] = {}
        self.applied = 0  # commands in the log so far
        self.floor = 0  # the position, as in `applied`, of the last command of a forgotten session

    def last(self, session: str) -> tuple[int, Any]:
        """Returns the number and answer of the last command of a session.

        That is (0, None) for a new session, and (0, EXPIRED) for one that may have been forgotten.
        `began` reads the N of NAME@N.
        """
        number, answer, _ = self.sessions.get(
            session, (0, EXPIRED if began(session) < self.floor else None, 0)
        )
        return number, answer

    def apply(self, c: Command) -> Any:
        """Executes the next command of the log, unless its session has reached its number already.

        Returns the answer to the session's last command, which is a later one if `c` is outdated,
        or EXPIRED.
        """
        self.applied += 1
        last, answer = self.last(c.session)
        if c.number > last and answer is not EXPIRED:
            answer = self._execute(c)
            # Inserting the session anew moves it to the end, so the first is the one to forget.
            self.sessions.pop(c.session, None)
            self.sessions[c.session] = c.number, answer, self.applied
            if len(self.sessions) > self.max_sessions:
                _, _, self.floor = self.sessions.pop(next(iter(self.sessions)))
        return answer

    def _execute(self, c: Command) -> Any:
        """Executes a command and returns its answer.

        That is the value for `get`, True for `put`, and whether it has written for `cas`. For `txn`
        it is False if a condition fails, and else the list of the operations' answers. An invalid
        command gives None.
        """
        if not is_valid_request(c):
            return None
        match c.op, c.args:
            case "get", (key,):
                return self.pairs.get(key)
            case "put", (key, value):
                return self._put(key, value)
            case "cas", (key, old, new):
                return c.matches(self.pairs.get(key), old) and self._put(key, new)
            case "txn", (conditions, operations):
                return all(c.matches(self.pairs.get(k), v) for k, v in conditions) and [
                    self._operation(*x) for x in operations
                ]
        return None

    def _put(self, key: str, value: Any) -> bool:
        self.pairs[key] = value
        if value is None:
            del self.pairs[key]
        return True

    def _operation(self, op: str, key: str, *value: Any) -> Any:
        """One operation of a transaction: the value of a `get`, True for a `put`."""
        return self._put(key, *value) if op == "put" else self.pairs.get(key)


class Replica:
    """The state machine of one node, and the clients that wait for its answers.

    After a crash it is rebuilt from the log.
    """

    make_machine = StateMachine

    def __init__(self, service: Service, process: CompiledProcess) -> None:
        self.service = service
        self.machine = self.make_machine()
        self.applied = 0  # entries of the log so far
        self.accepts = service.accepts(process)
        self.executes = service.executes(process)
        # The callbacks that wait for an answer, by the session and number of their command.
        self.waiting: dict[tuple[str, int], Callable[[Any], None]] = {}

    def ready(self, core: Core) -> bool:
        """Can the node accept a command now?"""
        return self.accepts and self.service.ready(core.state, core.address.identity)

    def request(self, core: Core, c: Command, answer: Callable[[Any], None]) -> Ready | bool:
        """Handles a request. Raises ValueError if the command is too long.

        Returns the step that puts it into the log; True if `answer` was or will be called; False if
        the client has to ask another node.
        """
        return self.answer_again(c, answer) or self.submit(core, [(c, answer)])

    def answer_again(self, c: Command, answer: Callable[[Any], None]) -> bool:
        """Answers a command that was executed or has expired, and returns True; False for any
        other.

        A command that is older than its session's last gives True too, but gets no answer.
        """
        last, last_answer = self.machine.last(c.session)
        if c.number > last and last_answer is not EXPIRED:
            return False
        if c.number >= last:  # the client no longer waits for an older number
            answer(last_answer)
        return True

    def split(self, core: Core, commands: Sequence[Command]) -> Iterator[slice]:
        """Splits commands into batches that each fit into one value."""
        capacity = self._count_value_bytes(core) - BATCH_HEADER
        start = used = 0
        for i, c in enumerate(commands):
            size = len(ENCODER.encode(c.to_list()))
            if used and used + size > capacity:
                yield slice(start, i)
                start = i
                used = 0
            used += size
        yield slice(start, None)

    def _count_value_bytes(self, core: Core) -> int:
        """Returns how many bytes fit into the index of a value, given the size of its sort."""
        sort = dict(core.process.spontaneous[self.service.action].params)[self.service.param]
        values = sort.size if isinstance(sort, types.Sort) and isinstance(sort.size, int) else 0
        return min(COMMAND_BYTES, (values.bit_length() - 1) // 8)

    def submit(self, core: Core, batch: Sequence[Request]) -> Ready | bool:
        """Proposes new commands as one entry of the log. Returns the same as `request`."""
        ready = None
        if self.ready(core):
            commands = [c for c, _ in batch]
            limit = max(self._count_value_bytes(core), MIN_COMMAND_BYTES)
            value = encode_commands(commands, self.service.sort, limit)
            ready = core.attempt(self.service.action, {self.service.param: value})
            ready = ready and replace(ready, request=(commands[0].session, commands[0].number))
        # A node that only executes commands waits too, as the client also sends them to one that
        # accepts them.
        waits = self.executes and (ready is not None or not self.accepts)
        if waits:
            self.waiting.update({(c.session, c.number): answer for c, answer in batch})
        return ready or waits

    def advance(self, state: dict[str, Value]) -> None:
        """Executes the newly committed commands and answers their clients."""
        for v in self.service.committed(state, self.applied) if self.executes else ():
            self.applied += 1
            for c in decode_commands(v):
                result = self.machine.apply(c)
                answer = self.waiting.pop((c.session, c.number), None)
                # After a later command of its session, the result is that of the later one.
                if answer and c.number >= self.machine.last(c.session)[0]:
                    answer(result)
