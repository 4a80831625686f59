"""Checks that the clients of the replicated key-value store got linearizable answers in a run.

`spectrace run` can serve a store on top of a consensus spec such as Raft. Both the validation of a
run's record (its NDJSON log) and the simulator use this check. It needs no search, because the
replicated log proposes the order: the commands that any node has executed are replayed here on a
single store. Each must have been requested before, and each response must match this store's. So
the order of execution is a linearization of the clients' history.

The first line of a record says where to find the commands. For Raft, its `service` is

    {"process": "Server", "param": "v", "log": "log", "until": "commitIndex", "part": 1, ...}

So a command enters as the parameter `v` of an action, and the executed ones are field 1 of the
entries in `log[:commitIndex]`. A spec can instead define `decided()`, the executed entries.

To the spec, a command is an opaque value (an `Id`). The bytes of its index are 1, then
[client, number, operation, …arguments] in msgpack. Those of a batch are 2, then a list of commands.

In an unmarked value of a stored log, a condition takes `true` for 1. So a value in which this can
matter is marked: its outer list has msgpack's longest header, which no unmarked one has.

A *session* is the name under which a client numbers its commands, so that a repeated one is
executed once. A store may remember only a limited number of `sessions` (given in the first line),
and must not execute a command of a session that it may have evicted. The session NAME@N began when
N commands had been executed; an unknown session counts as evicted if N is less than `floor`, the
position of the last command of the most recently evicted session.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Iterable
from copy import copy
from dataclasses import field
from typing import Any

import msgspec

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Action, Def, Id, Instance, Model, Value, ir, types
from spectrace.histories.objects.transactions import execute, from_store_operation
from spectrace_impl.expressions import Expression, compile_definition

DECODER = msgspec.msgpack.Decoder()
LONG_HEADER = b"\xdd"  # of a list in msgpack; four bytes with its length follow
DECIDED = "decided"
SESSIONS = 10_000  # client sessions that a replica remembers
MAX_REQUESTS = 1000  # requests of a client that are remembered


class ClientMismatch(Exception):
    """A request or response of a client is impossible."""


@dataclass(frozen=True)
class Entries:
    """Where a node keeps the executed commands. An entry may have no command."""

    log: str  # the variable with the sequence of entries
    until: str | None  # the variable that counts the executed entries; None: all are executed
    part: int | None  # the index of the command's field in an entry; None: entries are commands

    def __call__(self, state: dict[str, Value], after: int) -> list[Value]:
        """The commands of the executed entries, without the first `after` entries."""
        entries = state[self.log][after : self.count(state)]
        return list(entries) if self.part is None else [e.values[self.part] for e in entries]

    def count(self, state: dict[str, Value]) -> int:
        """The number of entries that a node has executed, given its variables."""
        return len(state[self.log]) if self.until is None else state[self.until]


@dataclass(frozen=True)
class DecidedEntries:
    """Like `Entries`, for the value of a spec's `decided()`. The methods raise EvaluationError."""

    value: Expression
    part: int | None

    def __call__(self, state: dict[str, Value], after: int) -> list[Value]:
        entries = self.value(state)[after:]
        return list(entries) if self.part is None else [e.values[self.part] for e in entries]

    def count(self, state: dict[str, Value]) -> int:
        return len(self.value(state))


def find_definition(model: Model, name: str) -> Def | None:
    """The definition with this name, if it belongs to a process and has no parameters."""
    definition = model.defs.get(name)
    if definition and definition.process and all(n == "self" for n, _ in definition.params):
        return definition
    return None


def find_command(action: Action, entries: types.Type) -> tuple[str, str, int | None] | None:
    """Finds the parameter of an action whose values can be stored in a log of type `entries`.

    Returns its name, the name of its sort, and the index of that field in an entry (None if the
    entries are the commands themselves). Returns None if there is no such parameter.
    """
    if not isinstance(entries, types.Seq):
        return None
    parts: Iterable[tuple[int | None, types.Type]] = [(None, entries.elem)]
    if isinstance(entries.elem, types.Record):
        parts = enumerate(t for _, t in entries.elem.fields)
    for part, t in parts:
        for name, sort in action.params:
            if isinstance(sort, types.Sort) and t in (sort, types.Option(sort)):
                return ir.base_name(name), sort.name, part
    return None


def read_decided(instance: Instance, decided: Def, action: Action) -> DecidedEntries:
    """Returns a reader for the commands of `action` in the spec's `decided()`. Raises NotLocal."""
    command = find_command(action, decided.body.type)
    assert command
    return DecidedEntries(compile_definition(instance, decided, anybody=True), command[2])


def commands_in(v: Value) -> list[list[Any]]:
    """Decodes a value of the log into its commands, each [client, number, operation, arguments].

    A value that encodes no valid command gives an empty list.
    """
    if not isinstance(v, Id):
        return []
    data = v.to_bytes()
    try:
        decoded = DECODER.decode(data[1:])
        batch = {1: [decoded], 2: decoded}.get(data[0], ())
        commands = [[client, number, op, args] for client, number, op, *args in batch]
    except msgspec.DecodeError, ValueError, TypeError:
        return []
    is_valid = all(
        isinstance(client, str) and type(number) is int and isinstance(op, str)
        for client, number, op, _ in commands
    )
    return commands if is_valid else []


def is_typed(v: Value) -> bool:
    """Do the conditions in this value of the log tell booleans from numbers?"""
    return isinstance(v, Id) and v.to_bytes()[1:2] == LONG_HEADER


def find_bits(value: Any) -> dict[tuple[Any, ...], bool]:
    """Maps the path of each 0, 1, false and true in a JSON value to whether it is a boolean."""
    bits = {}
    todo: list[tuple[tuple[Any, ...], Any]] = [((), value)]  # a client may nest values deeply
    while todo:
        path, part = todo.pop()
        if isinstance(part, dict | list | tuple):
            items = part.items() if isinstance(part, dict) else enumerate(part)
            todo += [((*path, key), item) for key, item in items]
        elif part in (0, 1):
            bits[path] = isinstance(part, bool)
    return bits


@dataclass
class Requests:
    """The requests of one client (at one node, if the record names it)."""

    requests: dict[int, tuple[Any, Any]] = field(default_factory=dict)  # (op, args) by number
    last: int = 0  # the number of the latest request
    open: bool = False  # the latest request is not answered yet

    def add(self, number: int, what: tuple[Any, Any]) -> None:
        self.requests[number] = what
        self.last = number
        self.open = True
        if len(self.requests) > MAX_REQUESTS:
            del self.requests[next(iter(self.requests))]


class Clients:
    """The clients of a run, and the store as they should see it.

    `service` comes from the first line of the record, or is None. `partial` means that the record
    begins in the middle of the run.
    """

    max_sessions: int | None = None  # sessions that a store remembers
    entries: Entries | DecidedEntries

    def __init__(self, service: Any, partial: bool = False) -> None:
        self.partial = partial
        self.has_early_replies = False  # to requests from before the record
        # The process that executes commands. It is None if the record does not say where they are,
        # and answers are then only matched to requests, whatever their values.
        self.process: str | None = None
        self.param = ""  # the parameter through which an action takes a command
        match service:
            case {
                "process": str(p),
                "param": str(a),
                "log": str(log),
                "until": str() | None as until,
                "part": int() | None as part,
            }:
                self.process = p
                self.param = a
                self.entries = Entries(log, until, part)
                max_sessions = service.get("sessions")
                self.max_sessions = max_sessions if type(max_sessions) is int else None
        # by (node, client), or (client, None) if no node is named
        self.asked: dict[tuple[Any, Any], Requests] = {}
        self.executed = 0  # entries that were replayed, including those without a command
        self.pairs: dict[Any, Any] = {}  # the store: key → value
        # Client → number of its last command, and the position of that among all commands
        self.sessions: dict[Any, tuple[int, int]] = {}
        self.commands = 0  # commands that were replayed
        self.floor = 0  # see the module docstring
        self.answers: dict[Any, dict[int, Any]] = {}  # client → number → answer

    def use_decided(self, instance: Instance, accepts: Any) -> None:
        """Reads the executed commands from the spec's `decided()` instead of a variable.

        accepts: the name of the action that takes commands. Nothing changes unless `decided()`
        holds them.
        """
        decided = find_definition(instance.model, DECIDED)
        for action in instance.model.actions:
            command = decided and action.name == accepts and find_command(action, decided.body.type)
            if decided and command:
                self.process = decided.process
                self.param = command[0]
                self.entries = read_decided(instance, decided, action)
                self.max_sessions = SESSIONS

    def copy(self) -> Clients:
        other = copy(self)
        other.asked = {k: Requests(dict(a.requests), a.last, a.open) for k, a in self.asked.items()}
        other.pairs = dict(self.pairs)
        other.sessions = dict(self.sessions)
        other.answers = {k: dict(v) for k, v in self.answers.items()}
        return other

    def position(self) -> Any:
        """The state that decides how further lines are checked, for comparing copies."""
        return self.asked, self.executed, self.pairs, self.sessions, self.answers

    # ── clients ──

    def request(self, line: dict[str, Any]) -> None:
        """Notes an `invoke` line, in which a client sends a request. Raises ClientMismatch."""
        node, client = self._sender(line)
        number = line["number"]
        requests = self.asked.setdefault((node, client), Requests())
        if client is None:  # a simulated client, which sends one request at a time
            if requests.open:
                raise ClientMismatch(
                    f"{node} sends request {number} while request {requests.last} is still pending"
                )
            if number != requests.last + 1:
                raise ClientMismatch(
                    f"{node} sends request {number}, but request {requests.last + 1} comes first"
                )
        if number < requests.last:
            raise ClientMismatch(f"{client} sends request {number} after request {requests.last}")
        requests.add(number, (line["op"], line["args"]))

    def answer(self, line: dict[str, Any]) -> None:
        """Checks a `return` line against the answer of the single store. Raises ClientMismatch."""
        node, client = self._sender(line)
        number = line["number"]
        name = str(client or node)
        requests = self.asked.get((node, client), Requests())
        if self._precedes_record(number, requests.requests):
            self.has_early_replies = True
            return
        is_pending = requests.open and number == requests.last
        if number not in requests.requests or (client is None and not is_pending):
            raise ClientMismatch(f"{name} has no pending request {number} here")
        if number == requests.last:
            requests.open = False
        if self.process is None:
            return
        results = self.answers.get(name, {})
        if number not in results:
            other = "or the nodes disagree on the order of commands"
            raise ClientMismatch(f"no node has executed request {number} of {name}, {other}")
        logged = line.get("result")
        # Unlike `==`, comparing texts tells True from 1.
        if repr(results[number]) != repr(logged):
            op, args = requests.requests[number]
            raise ClientMismatch(
                f"request {number} of {name}, {op} {_json(args)}, "
                f"should return {_json(results[number])}, not {_json(logged)}"
            )

    def _sender(self, line: dict[str, Any]) -> tuple[Any, Any]:
        """Returns the key in `asked` for the client of a line. Raises ClientMismatch.

        A real node writes its own name and the client's, which gives (node, client). A simulation
        names the client in the field `node`, which gives (client, None).
        """
        if (
            type(line["number"]) is not int
            or not isinstance(line.get("node"), str)
            or not isinstance(line.get("client"), str | None)
        ):
            raise ClientMismatch("the client or the number of its request is missing")
        return line["node"], line.get("client")

    def _precedes_record(self, number: int, recorded: Iterable[int]) -> bool:
        """Was a request sent before the record begins? `recorded`: the client's other requests."""
        return self.partial and all(number < other for other in recorded)

    # ── nodes ──

    def check_command(self, node: str, client: Any, number: Any, value: Value) -> None:
        """Checks that the command `value`, which a node takes, is this request of the client.

        A batch must begin with it, and its other commands must have been requested too. Raises
        ClientMismatch.
        """
        commands = commands_in(value)
        self._check_requested(node, client, number, commands[0] if commands else None)
        for other in commands[1:]:
            self._check_requested(node, other[0], other[1], other)

    def _check_requested(
        self, node: str, client: Any, number: Any, decoded: list[Any] | None
    ) -> None:
        # These are the client's keys in a real run and in a simulation (see `_sender`).
        senders = [(node, client), (client, None)] if isinstance(client, str) else []
        recorded = ChainMap(*(self.asked[key].requests for key in senders if key in self.asked))
        if type(number) is not int or number not in recorded:
            if type(number) is int and self._precedes_record(number, recorded):
                return
            raise ClientMismatch(f"the cause is request {number} of {client}, which was never sent")
        if self.process is None:
            return
        request = recorded[number]
        if decoded is None:
            taken = "no command"
        elif repr(decoded) == repr([client, number, *request]):
            return
        else:
            taken = _json(decoded[2:] if decoded[:2] == [client, number] else decoded)
        raise ClientMismatch(
            f"request {number} of {client} is {_json(request)}, but the node takes {taken}"
        )

    def advance(self, process: str, state: dict[str, Value]) -> None:
        """Replays the commands that a node is the first to execute. `state`: its variables."""
        if process != self.process or self.entries.count(state) <= self.executed:
            return
        for v in self.entries(state, self.executed):
            self.executed += 1
            for client, number, op, args in commands_in(v):
                self._execute(client, number, op, args, is_typed(v))

    def _execute(
        self, client: Any, number: int, op: Any, args: list[Any], typed: bool = True
    ) -> None:
        """Executes a command on the single store, unless it repeats or its session is evicted."""
        self.commands += 1
        last = self.sessions.get(client)
        if last:
            is_stale = number <= last[0]
        else:
            is_stale = number <= 0 or began(client) < self.floor
        if is_stale:
            return
        # Inserting it anew keeps the least recently served session first.
        self.sessions.pop(client, None)
        self.sessions[client] = number, self.commands
        if self.max_sessions is not None and len(self.sessions) > self.max_sessions:
            _, self.floor = self.sessions.pop(next(iter(self.sessions)))
        answers = self.answers.setdefault(client, {})
        txn = from_store_operation(op, args) if typed else None
        differs = txn and any(find_bits(self.pairs.get(k)) != find_bits(x) for k, x in txn.expects)
        answers[number] = not differs and execute(op, args, self.pairs)
        if len(answers) > MAX_REQUESTS:
            del answers[next(iter(answers))]


def began(session: str) -> int:
    """How many commands had been executed when the session NAME@N began; 0 without an N."""
    executed = session.rpartition("@")[2]
    is_number = executed.isascii() and executed.isdecimal() and len(executed) < 20
    return int(executed) if is_number else 0


def _json(x: Any) -> str:
    text = msgspec.json.encode(x).decode()
    return text if len(text) < 200 else text[:98] + " … " + text[-98:]
