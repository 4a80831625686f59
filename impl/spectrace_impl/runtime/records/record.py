"""Writes the *record* of `spectrace run`: one JSON object a line (NDJSON), in the order of events.

    {"n": 1, "at": 0.0, "event": "run", "format": 6, "spec": "paxos", "text": "protocol paxos …",
     "instance": "small", "sizes": {"Acceptor": 3, ...}, "names": {}, "network": "set",
     "nodes": {"Acceptor1": ["Acceptor", "Acceptor1"], "Proposer-0": ["Proposer", 0], ...}}
    {"n": 7, "at": 0.041213, "node": "Acceptor1", "event": "step", "action": "on Prepare",
     "params": {}, "choices": [],
     "received": {"id": "Proposer-0.1.1", "from": "Proposer-0", "message": "Prepare", "bal": 0},
     "sent": [{"id": "Acceptor1.1.1", "to": "Proposer-0", "message": "Promise", ...}],
     "persisted": ["promised"], "clock": {"Acceptor1": 2, "Proposer-0": 2},
     "state": {"promised": 0}}

The first line describes the run; impl/spectrace_impl/records/ validates the others
against the spec. `clients` in it names the action that accepts commands of clients, and `service`
says where the committed commands are. `settings` has the requests that NAME.run.toml declares,
and `faults` those that `--faults` has added to the instance.

| key | meaning |
|---|---|
| `event` | `step`, `start`, `restart`, `resume`; for clients, `invoke` and `return` |
| | for faults, `crash`, `lost`, `duplicated`, `partition` and `heal` |
| | for connections, `disconnect` and `stop` (docs/reference/clusters.md) |
| | `failure` ends a run with what no step shows: a spec fault, or a broken guarantee of locks |
| `at` | seconds on the clock of the run |
| `clock` | the vector clock after the step |
| `cause` | of an action without a message: `"timer"`, or the client's request, [session, number] |
| | (the first request, if the action takes a batch) |
| `choices` | [name, value] of each `choose`, in order |
| `state` | the variables that changed, or all of them |
| `values` | the data of long identities, in Base64, by names such as `Value~3fa9…` |

`resume` gives the state of a node whose earlier steps are not in the record; the first line then
has `part`.

Values are plain JSON: identities by name or as the data that they carry, sets as sorted lists, maps
as objects. Only in `sizes` is an integer of more than 63 bits a string. The length of a line
depends on the change, not on the state. If a node has recorded a sequence before,
`{"keep": n, "add": [...]}` is its first n items and new ones; of a map, `[[key, value], ...]` are
the changed pairs. A map with a huge key type lists the pairs that differ from its default, which
has the key "else". A field whose name the line needs for something else, such as the `id` of a
message, has the key `fields.id`.

Recording must be cheap. Steps are collected and encoded in batches, constant parts of lines are
cached, and a message to several nodes is encoded once.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.loading import given_faults
from spectrace.core.interface.spec import ir, types
from spectrace_impl.records.versions import FORMAT, sizes_to_json
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.plan import ClusterPlan, Envelope
from spectrace_impl.runtime.records.encode import COMMA, Encode, Encoders, to_json

CACHED_MESSAGES = 256  # encoded contents of messages
BATCH = 32  # steps encoded at a time, while their values are still in the CPU caches
TIMER = '"timer"'


class ConstantParts(NamedTuple):
    """The parts of an action's lines that are constant for a node and its persisted variables."""

    head: str  # the node, event and action; unless it `varies`, also empty params and choices
    # Does each line need `_encode_varying`? It does if the action has parameters or choices, or if
    # its variables are written in full and not as differences.
    varies: bool
    spontaneous: bool  # the action receives no message, so its line has a `cause`
    persisted: str  # the names of the durable variables that the step changes, as JSON
    last: dict[str, Any]  # the last recorded value of each variable of the node


class Recorder:
    """Writes the lines of a run with `write`, in batches.

    A step arrives as a `Ready` (runtime/core.py), and is encoded only in `drain`. The encoders
    return pieces of JSON text, often the members of an object without its braces, as does
    `to_json(...)[1:-1]`. `COMMA` joins such pieces. `encoders.long.define()` returns the key
    `values` for the long identities that were first encoded since its last call, so it must come
    last in a line.

    `whole`: each step has all variables of its node.
    """

    def __init__(
        self, plan: ClusterPlan, write: Callable[[bytes], Any], whole: bool = False
    ) -> None:
        self.plan = plan
        self.write = write
        self.whole = whole
        self.n = 0  # the number of the last line
        self.latest = -1.0  # the latest time so far
        self.at = "0.000000"  # that time as text
        # the time of each line to write, and its step or its encoded fields
        self.pending: list[tuple[float, Ready | str]] = []
        self.encoders = Encoders(JsonEncoder(plan.nodes.instance))
        self.messages = {
            m.name: self.encoders.message(m.name, m.payload.fields)
            for m in plan.nodes.instance.messages.values()
        }
        # The encoders of parameters, by the `id` of the action.
        self.params: dict[int, Encode] = {}
        own = plan.nodes.instance.vars.items()
        # A `keyed` variable is a map over all processes, of which a node has only its own entry.
        local = {
            n: v.type.val if v.keyed and isinstance(v.type, types.MapOf) else v.type for n, v in own
        }
        # Each of these takes the node's `last` and a value, and returns `"name":...`. For a
        # sequence or a map, it may write a difference from `last`, and updates that.
        self.variables = {n: self.encoders.variable(n, t) for n, t in local.items()}
        # node → variable → last recorded value
        self.last: dict[str, dict[str, Any]] = {n: {} for n in plan.addresses}
        # (node, id of the action, names of the persisted variables...) → the parts of such a line
        self.constant_parts: dict[tuple[Any, ...], ConstantParts] = {}
        # id of a message's fields → its name, its text, and the fields, which keep that id in use
        self.contents: dict[int, tuple[str, str, Any]] = {}

    def begin(self, at: float, **more: Any) -> None:
        """Writes the line about the run."""
        self.encoders.forget()
        self.contents.clear()
        instance = self.plan.nodes.instance
        service = self.plan.protocol.service
        interface = self.plan.protocol.interface
        nodes = {
            a.name: [a.process, self.encoders.plain.value(a.identity)]
            for a in self.plan.addresses.values()
        }
        about = {
            "format": FORMAT,
            "spec": instance.model.name,
            "text": instance.model.source.packed,
            "instance": instance.name,
            "sizes": sizes_to_json(instance),
            "faults": given_faults.describe_added(instance.model, instance.name) or None,
            "names": instance.names,
            "network": instance.network,
            "nodes": nodes,
        }
        served = service.describe(self.plan.nodes.processes.values()) if service else None
        self.line(
            at,
            None,
            "run",
            **about,
            clients=service.action if service else None,
            service=served,
            settings=interface.settings if interface else None,
            **more,
        )

    def line(self, at: float, node: str | None, event: str, **more: Any) -> None:
        """Queues the line of an event that is not a step.

        Keys whose value is None are left out.
        """
        given = {"node": node, "event": event, **more}
        if node is None or None in more.values():
            given = {k: v for k, v in given.items() if v is not None}
        self.pending.append((at, to_json(given)[1:-1]))

    def resume(
        self,
        at: float,
        node: str,
        state: dict[str, Any],
        clock: dict[str, int],
        sent: tuple[int, int],
        **more: Any,
    ) -> None:
        """Writes the state of a node whose earlier steps are not in this record.

        sent: the two numbers in the id of its last message: how often the node has started, and how
            many messages it has sent since.
        """
        self.last[node].clear()  # in place, since `constant_parts` refers to it
        variables = "{" + COMMA([self.variables[v]({}, x) for v, x in state.items()]) + "}"
        fields = {"node": node, "event": "resume", "clock": clock, "sent": sent, **more}
        about = to_json(fields)[1:-1]
        self.pending.append((at, f'{about},"state":{variables}{self.encoders.long.define()}'))

    def step(self, at: float, r: Ready) -> None:
        """Writes one atomic step of a node."""
        self.pending.append((at, r))
        if len(self.pending) >= BATCH:
            self.flush()

    def flush(self) -> None:
        """Writes all pending lines."""
        if lines := self.drain():
            self.write(lines)

    def drain(self) -> bytes:
        """Encodes all pending lines, for the caller to write."""
        lines = []
        for n, (at, what) in enumerate(self.pending, self.n + 1):
            if at > self.latest:  # the clock of a machine may be set back
                self.latest = at
                self.at = f"{at:.6f}"
            if isinstance(what, str):
                lines.append(f'{{"n":{n},"at":{self.at},{what}}}\n')
            else:
                lines.append(self._encode_step(n, what))
        self.n += len(lines)
        self.pending.clear()
        return "".join(lines).encode()

    def _encode_step(self, n: int, r: Ready) -> str:
        key = r.node, id(r.action), *r.persist
        parts = self.constant_parts.get(key) or self._encode_constant_parts(key, r)
        head, varies, spontaneous, persisted, last = parts
        if varies:
            head += self._encode_varying(r, last)
        if e := r.received:
            cached = self.contents.get(id(e.fields))
            content = cached[1] if cached and cached[0] == e.message else self._encode_content(e)
            head = f'{head}"received":{{"id":"{e.id}","from":"{e.source}",{content}}},'
        elif spontaneous:
            head = f'{head}"cause":{to_json(r.request) if r.request else TIMER},'
        sent = []
        fields = None
        message = None
        for e in r.send:
            # The same message to a further node reuses `content` from the previous round.
            if e.fields is not fields or e.message != message:
                fields = e.fields
                message = e.message
                cached = self.contents.get(id(fields))
                content = cached[1] if cached and cached[0] == message else self._encode_content(e)
            sent.append(f'{{"id":"{e.id}","to":"{e.target}",{content}}}')
        state = ""
        variables = self.variables
        for v, x in (r.state if self.whole else r.changed).items():
            state = f"{state},{variables[v](last, x)}" if state else variables[v](last, x)
        return (
            f'{{"n":{n},"at":{self.at},{head}"sent":[{COMMA(sent)}],"persisted":{persisted},'
            f'"clock":{to_json(r.clock)},"state":{{{state}}}{self.encoders.long.define()}}}\n'
        )

    def _encode_constant_parts(self, key: tuple[Any, ...], r: Ready) -> ConstantParts:
        a = r.action.action
        event = a.kind if a.kind in ("start", "restart") else "step"
        head = to_json({"node": r.node, "event": event, "action": a.name})[1:-1] + ","
        varies = self.whole or event != "step" or r.action.chooses or bool(r.params)
        if not varies:
            head += '"params":{},"choices":[],'
        elif r.params and id(r.action) not in self.params:
            self.params[id(r.action)] = self.encoders.fields(r.action.params)
        parts = ConstantParts(
            head, varies, a.kind == "action", to_json(sorted(r.persist)), self.last[r.node]
        )
        # the id of an action stays valid: the plan keeps all actions
        self.constant_parts[key] = parts
        return parts

    def _encode_varying(self, r: Ready, last: dict[str, Any]) -> str:
        """The text of parameters and choices.

        At a start or restart, and with `whole`, also clears `last`, so that variables are written
        in full.
        """
        if self.whole or r.action.action.kind in ("start", "restart"):
            last.clear()
        params = self.params[id(r.action)](r.params) if r.params else ""
        choices = (
            to_json([[ir.base_name(n), self.encoders.plain.value(v)] for n, v in r.choices])
            if r.choices
            else "[]"
        )
        text = f'"params":{{{params}}},"choices":{choices},'
        if r.peer or r.connections:
            more = {"peer": r.peer} if r.peer else {"connections": r.connections}
            text += to_json(more)[1:-1] + ","
        return text

    def _encode_content(self, e: Envelope) -> str:
        """Encodes the name and the fields of a message, and caches the text."""
        text = self.messages[e.message](e.fields)
        if len(self.contents) >= CACHED_MESSAGES:
            self.contents.clear()
        self.contents[id(e.fields)] = e.message, text, e.fields
        return text
