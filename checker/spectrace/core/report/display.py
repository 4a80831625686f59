"""Formats values, steps and changes in the terms of the spec.

Examples are `RM2: Prepare` and `rm_state[RM2]: working → prepared`. All output about traces is
built from these texts; layout and colours are decided elsewhere. Hidden variables, which the
checker adds for the network and the faults, are not listed, except the sets of Byzantine processes.
Messages appear where they are sent and received.

A step's `binders` are the values of its parameters and choices, by names that the checker has made
unique; `base_name` restores the user's. `chosen` has the same values by the user's names. Among
them, `self` is the process that takes the step. A kind of process is a declaration such as `RM`.
A `single` kind, such as `TM`, has one process and no identities, so its `ident` is None.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import partial
from itertools import islice
from typing import Any

from spectrace.core.engines.results import State, Step
from spectrace.core.report.changes import (
    MAX_LINE_LENGTH,
    StateChange,
    StepDescription,
    compare_sequences,
    format_difference,
    join_sorted,
)
from spectrace.core.report.changes import natural_sort_key as natural_sort_key
from spectrace.core.spec.semantics.bounds import FULL
from spectrace.core.spec.semantics.interpreter import EvaluationScope, messages_in_network
from spectrace.core.spec.typed import data, types
from spectrace.core.spec.typed.connections import (
    BROKEN,
    LOSS,
    NOTICED,
    REFUSED,
    USED,
    get_connection,
)
from spectrace.core.spec.typed.instance import FORGED, Instance, Transition, Var
from spectrace.core.spec.typed.ir import Choose, Send
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.traversal import assigned_variables, statements
from spectrace.core.spec.typed.types import Int, MapOf, Option, Record, Tuple, Type
from spectrace.core.spec.typed.values import (
    Bag,
    Id,
    Map,
    Rec,
    Sparse,
    Value,
    base_name,
    get_entries,
    is_dict_value,
)

IN_NETWORK = "in the network"  # the name of the messages in a printed state
ABSENT = "(absent)"  # in a change, the value of a key that a dictionary does not have
MAX_PROCESSES = 1_000  # of one kind that are listed
MAX_POSITIONAL_FIELDS = 2  # a message with more fields shows their names


class Display:
    """Formats the values, steps and states of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.visible = [
            var
            for var in instance.vars.values()
            if not var.hidden or var.name.startswith("byzantine ")
        ]
        # The kinds of processes that send and receive each kind of message. None stands for a
        # global action, which belongs to no process.
        self.senders: dict[str, set[str | None]] = {name: set() for name in instance.messages}
        self.receivers: dict[str, set[str | None]] = {name: set() for name in instance.messages}
        for action in instance.actions:
            if action.receive:
                self.receivers.setdefault(action.receive.message, set()).add(action.process)
            for statement in statements(action.body):
                if isinstance(statement, Send):
                    self.senders.setdefault(statement.message, set()).add(action.process)

    # ── values ──

    def value(self, value: Value, t: Type | None = None) -> str:
        """A value as a spec would write it. The type tells tuples from sequences."""
        if isinstance(t, Option):
            t = t.elem
        element_type = getattr(t, "elem", None)
        match value:
            case bool():
                return "true" if value else "false"
            case None:
                return "none"
            case Id():
                return self.identity(value)
            case Rec() if is_dict_value(value):
                return self._dictionary(value, t)
            case Rec() if self.is_message(value):
                return self.message(value)
            case Rec():
                return self._record(value)
            case frozenset():
                return "{" + join_sorted(self.value(x, element_type) for x in value) + "}"
            case Map():
                return self._map(value, t)
            case Bag():
                elements = (_with_copies(self.value(x, element_type), value[x]) for x in value)
                return "{" + join_sorted(elements) + "}"
            case tuple() if isinstance(t, Tuple):
                return "(" + ", ".join(map(self.value, value, t.elems)) + ")"
            case tuple():
                return "[" + ", ".join(self.value(x, element_type) for x in value) + "]"
        return str(value)

    def identity(self, identity: Id) -> str:
        """The instance's name for an identity, or its data as JSON, or its sort and number."""
        names = self.instance.names.get(identity.sort, ())
        if identity.index < len(names):
            return names[identity.index]
        plain = self.data(identity)
        return repr(identity) if plain is None else data.to_text(plain)

    def data(self, identity: Id) -> Any:
        """Returns the JSON value that an identity carries, or None if it carries none.

        When a spec runs as a real cluster, a sort for the application's data is made huge, and the
        index of an identity encodes the data (spec/typed/data.py).
        """
        is_huge = self.instance.sizes.get(identity.sort, 0) >= data.MIN_SORT_SIZE
        return data.read_data(identity) if is_huge else None

    def sort(self, values: Iterable[Value]) -> list[Value]:
        """Sorts values by their text."""
        return sorted(values, key=lambda value: natural_sort_key(self.value(value)))

    def _map(self, value: Map, t: Type | None) -> str:
        key_type = t.key if isinstance(t, MapOf) else None
        value_type = t.val if isinstance(t, MapOf) else None
        entries = [
            f"{self.value(k, key_type)}: {self.value(v, value_type)}" for k, v in value.items()
        ]
        if isinstance(value, Sparse):  # it lists only the entries that differ from `rest`
            entries.append(f"else: {self.value(value.rest, value_type)}")
        return "{" + ", ".join(entries) + "}"

    def list_entries(self, dictionary: Rec) -> list[tuple[Value, Value]]:
        """The entries of a dictionary, sorted by the text of their keys."""
        entries = get_entries(dictionary)
        return [(key, entries[key]) for key in self.sort(entries)]

    def _dictionary(self, dictionary: Rec, t: Type | None) -> str:
        return self._map(Map(self.list_entries(dictionary)), t and MapOf(*types.dict_parts(t)))

    def _record(self, record: Rec) -> str:
        if declaration := self.instance.records.get(record.name):
            fields = map(self.value, record.values, (t for _, t in declaration.fields))
        else:
            fields = map(self.value, record.values)
        return f"{record.name}({', '.join(fields)})"

    # ── messages ──
    # The values of a message are its payload, then its receiver and its sender if it has them.

    def is_message(self, record: Rec) -> bool:
        """Returns whether a record is a whole message.

        The records in `channel_log` are not: they have a message's name, but only its payload.
        """
        message = self.instance.messages.get(record.name)
        return message is not None and len(record.values) == len(message.full.fields)

    def message(self, message: Rec, ends: bool = True) -> str:
        """A message with its payload, and with `ends` also its receiver and sender."""
        declaration = self.instance.messages[message.name]
        fields = declaration.payload.fields[: -1 if declaration.has_connection else None]
        arguments = []
        for (name, t), value in zip(fields, message.values, strict=False):
            prefix = f"{name} = " if len(fields) > MAX_POSITIONAL_FIELDS else ""
            arguments.append(prefix + self.value(value, t))
        text = message.name + _parenthesise(arguments)
        return text + self._to(message) + self._source(message) if ends else text

    def partial_message(self, name: str, known: dict[int, Value]) -> str:
        """A message of which only some values are known, by position: `Vote(term = 2, …)`."""
        fields = self.instance.messages[name].payload.fields
        arguments = [
            f"{field} = {self.value(known[i], t)}"
            for i, (field, t) in enumerate(fields)
            if i in known
        ]
        if len(arguments) < len(fields):
            arguments.append("…")
        return name + _parenthesise(arguments)

    def sent(self, message: Rec) -> str:
        """A message that was just sent, with its receiver."""
        return self.message(message, ends=False) + self._to(message)

    def receiver(self, message: Rec) -> str | None:
        """The process that a message is for; None if several can receive it."""
        return self._addressee(message) or self._single_process(self.receivers[message.name])

    def sender(self, message: Rec) -> str | None:
        """The process that sent a message; None if that is not known."""
        return self._origin(message) or self._single_process(self.senders[message.name])

    def _to(self, message: Rec) -> str:
        name = self._addressee(message)
        return f" to {name}" if name else ""

    def _source(self, message: Rec) -> str:
        name = self._origin(message)
        text = f" from {name}" if name else ""
        if self.instance.messages[message.name].has_connection:
            text += f" on connection {get_connection(message)}"
        return text

    def _addressee(self, message: Rec) -> str | None:
        """The receiver, if the message itself names one."""
        declaration = self.instance.messages[message.name]
        if not declaration.to:
            return None
        identity = message.values[len(declaration.payload.fields)]
        return self._endpoint(identity, self.receivers[message.name])

    def _origin(self, message: Rec) -> str | None:
        """The sender, if the message itself names one."""
        if not self.instance.messages[message.name].sender:
            return None
        return self._endpoint(message.values[-1], self.senders[message.name])

    def _endpoint(self, identity: Value, kinds: Collection[str | None]) -> str:
        """Returns the name of a message's sender or receiver, which is a process of one of `kinds`.

        If the kind is not certain, that is only the identity.
        """
        return self.process(_only(kinds), identity) or self.value(identity)

    def _single_process(self, kinds: Collection[str | None]) -> str | None:
        """The name of the process, if there is only one kind and that is `single`."""
        kind = _only(kinds)
        return kind if kind and self.instance.model.processes[kind].ident is None else None

    # ── processes ──

    def process(self, kind: str | None, identity: Value) -> str | None:
        """Returns the name of a process: `TM` if it is single, else `RM2` or `Node 3`.

        The identity of a single process is None. Without a kind, the result is None.
        """
        if identity is None or kind is None:
            return kind
        if isinstance(identity, int):
            return f"{kind} {self.value(identity)}"
        return self.value(identity)

    def actor(self, step: Step) -> str | None:
        """The name of the process that takes a step; None for a global action."""
        return self.process(step.process, step.chosen.get("self"))

    def processes(self) -> list[str]:
        """The names of all processes that have actions, in declared order."""
        names: list[str] = []
        for kind in self.instance.model.processes:
            action = next((a for a in self.instance.actions if a.process == kind), None)
            if action is None:
                continue
            identity_type = dict(action.params).get("self")
            if identity_type is None:
                names.append(kind)
            else:
                identities = islice(types.values(identity_type), MAX_PROCESSES)
                names += filter(None, (self.process(kind, identity) for identity in identities))
        return names

    def owners(self) -> dict[str, str]:
        """For each variable of a process, the kind of that process."""
        return {var.name: var.process for var in self.visible if var.process}

    # ── steps ──

    def label(self, step: Step, before: State | None = None) -> str:
        """A step in one line. The state `before` it tells which message a FIFO network loses."""
        actor = self.actor(step)
        match step.kind:
            case "handler" if step.received is not None:
                message = self.message(step.received, ends=False) + self._source(step.received)
                return f"{actor} receives {message}{self._choices(step)}"
            case "crash":
                return f"{actor} crashes and restarts{self._choices(step)}"
            case "stop":
                return f"{actor} stops for good"
            # In a set network, a Byzantine step only sends a forged message. In the other networks
            # it is received in the same step, so the actor is the receiver.
            case "byzantine" if self.instance.network != "set":
                return self._byzantine_receipt_label(step)
            case "byzantine" if step.sent:
                return f"Byzantine {actor} sends {self.sent(step.sent[0])}"
            case "loss" | "duplication":
                verb = "loses" if step.kind == "loss" else "duplicates"
                affected = self.lost(step, before)
                return f"the network {verb} {self.message(affected) if affected else 'a message'}"
        action = self.transition(step)
        params = [name for name, _ in action.params] if action else []
        if action and (action.ends or action.listening):
            values = [value for _, value in step.binders]
            return self.format_break(action, values) + self._choices(step, params)
        text = base_name(step.action) + self.parameters(step) + self._choices(step, params)
        return f"{actor}: {text}" if actor else text

    def describe(self, step: Step, before: State) -> StepDescription:
        """A step with its effects, as every view shows it."""
        label = self.label(step, before)
        only_sends = step.kind == "byzantine" and self.instance.network == "set"
        if only_sends or step.kind in ("loss", "duplication"):
            # The label says it all, unless the fault has changed the log of a channel.
            return StepDescription(label, changes=tuple(self.changes(before, step.state)))
        sent = tuple(
            (self.message(m, ends=False), self._describe_target(step, m)) for m in step.sent
        )
        closes = tuple(self.list_closed(step, before))
        lost = tuple(map(self.message, self.list_dropped(step, before)))
        changes = tuple(self.changes(before, step.state))
        is_idle = not (sent or closes or lost or changes or step.kind == "disconnect")
        return StepDescription(
            label, sent=sent, closes=closes, lost=lost, changes=changes, is_idle=is_idle
        )

    def _describe_target(self, step: Step, message: Rec) -> str | None:
        """The receiver, and the connection if a server has chosen it."""
        target, action = self._addressee(message), self.transition(step)
        if not (target and action and self.instance.messages[message.name].has_connection):
            return target
        model, number = self.instance.model, get_connection(message)
        is_server = any(model.dials(x, action.process or "") for x in model.handlers[message.name])
        is_reply = step.received and step.received.values[-1:] == message.values[-1:]
        return f"{target} on connection {number}" if is_server and not is_reply else target

    def format_break(self, action: Transition, arguments: Iterable[Value]) -> str:
        """The label of a `disconnect`, of its handler, or of a server that listens again."""
        one, other, number = self.read_break(action, arguments)
        if action.listening:
            return f"{one} listens for {other} again"
        if number == REFUSED:
            return f"{one} learns that {other} is down"
        if action.kind == "disconnect":
            return f"the network breaks connection {number} between {one} and {other}"
        return f"{one} learns that connection {number} to {other} is broken"

    def read_break(
        self, action: Transition, arguments: Iterable[Value]
    ) -> tuple[str | None, str | None, int]:
        """The two ends and the number of the connection in a `disconnect` or its handler."""
        values = iter(arguments)
        one, other = (
            self.process(kind, next(values) if self.instance.model.processes[kind].ident else None)
            for kind in action.ends or action.listening
        )
        return one, other, next(values, 0)

    def list_dropped(self, step: Step, before: State) -> list[Rec]:
        """The messages that a step loses by breaking connections, or by sending on a broken one."""
        if self.instance.network != NetworkKind.TCP or not step.state:
            return []
        missing = Counter([*self._list_queued(before), *step.sent])
        missing.subtract(self._list_queued(step.state))
        missing.subtract([step.received] if step.received else [])
        return list(missing.elements())

    def list_closed(self, step: Step, before: State) -> Iterator[str]:
        """Describes each connection that a step closes, as `connection 0 to Server`."""
        action = self.transition(step)
        if not (action and step.state and step.kind in ("action", "handler")):
            return
        handled = self.read_break(action, (x for _, x in step.binders))[1:] if action.ends else None
        me = step.chosen.get("self", action.process)  # a single process is known by its name
        for kinds in sorted(x for x in self.instance.model.closing if x[0] == action.process):
            for other, numbers in self._find_closed(action, kinds, me, before, step.state):
                peer = self.process(kinds[1], other)
                closed = (n for n in sorted(numbers) if (peer, n) != handled)
                yield from (f"connection {n} to {peer}" for n in closed)

    def _find_closed(
        self, action: Transition, kinds: tuple[str, str], me: Value, before: State, after: State
    ) -> Iterator[tuple[Value, Collection[int]]]:
        """Yields each peer of one kind, with the connections to it that a step is done with."""
        noticed, closed = (" ".join((word, *kinds)) for word in (NOTICED, "closed"))
        # The nodes of a cluster keep only what their last step with a `close` has closed.
        if closed in after and closed in assigned_variables(action.body):
            yield from after[closed][me].items()
        for other in before[noticed][me] if noticed in before else ():
            old, new = (
                {*range(oldest), *newer}
                for state in (before, after)
                for oldest, newer in [self.instance.read_finished(state, kinds, me, other)]
            )
            yield other, new - old

    def parameters(self, step: Step) -> str:
        """The arguments of a step, such as `(v1, 2)`; empty if it has none."""
        action = self.transition(step)
        values = dict(step.binders)
        params = action.params if action else ()
        return _parenthesise([self.value(values[name], t) for name, t in params if name != "self"])

    def _choices(self, step: Step, shown: Collection[str] = ()) -> str:
        """Formats the choices of a step that are not already `shown`, as `, choosing b = 2`."""
        type_of: dict[str, Type | None] = {}
        if action := self.transition(step):
            type_of.update(action.params)
            for choose in _choose_statements(action):
                type_of[choose.name] = getattr(choose.domain.type, "elem", None)
        choices = [
            f"{base_name(name)} = {self.value(value, type_of.get(name))}"
            for name, value in step.binders
            if name != "self" and name not in shown and not name.startswith(LOSS)
        ]
        return f", choosing {', '.join(choices)}" if choices else ""

    def _byzantine_receipt_label(self, step: Step) -> str:
        message, sender = self.from_byzantine(step)
        text = f"receives {self.message(message, ends=False)} from Byzantine {sender}"
        return f"{self.actor(step)} {text}{self._choices(step, self._parameter_names(step))}"

    def from_byzantine(self, step: Step) -> tuple[Rec, str | None]:
        """The message that a Byzantine process sends and another receives in one step; its sender.

        The last parameters of the step are the fields of the message. The one before them is the
        sender, unless that is a single process.
        """
        # The action has a name such as `byzantine General Order` (spec/instantiate/faults.py).
        _, sender_kind, message_name = step.action.split()
        values = dict(step.binders)
        params = self._parameter_names(step)
        first_field = len(params) - len(self.instance.messages[message_name].payload.fields)
        message = Rec(message_name, tuple(values[name] for name in params[first_field:]))
        is_single = self.instance.model.processes[sender_kind].ident is None
        identity = None if is_single else values[params[first_field - 1]]
        return message, self.process(sender_kind, identity)

    def _parameter_names(self, step: Step) -> list[str]:
        action = self.transition(step)
        return [name for name, _ in (action.params if action else step.binders)]

    def transition(self, step: Step) -> Transition | None:
        """The action of the instance that a step belongs to.

        All handlers of a message have the same name, so they are told apart by what they bind.
        """
        wanted = (step.action, step.process, step.kind)
        candidates = [a for a in self.instance.actions if (a.name, a.process, a.kind) == wanted]
        if len(candidates) > 1:
            bound = {name for name, _ in step.binders}
            for action in candidates:
                params = {name for name, _ in action.params}
                chosen = {choose.name for choose in _choose_statements(action)}
                if params <= bound <= params | chosen:
                    return action
        return candidates[0] if candidates else None

    def lost(self, step: Step, before: State | None) -> Rec | None:
        """Returns the message that the network loses or duplicates in a step, or None if that is
        not known. A FIFO network needs the state `before` the step to tell."""
        chosen = step.chosen
        if isinstance(message := chosen.get("message"), Rec):
            return message
        if before is None:
            return None
        # In a FIFO network, the step has chosen only a channel and a position in it. The network's
        # variable maps each sender to a map from receivers to queues.
        for channels in self._network_values(before):
            queue: tuple[Rec, ...] = channels.get(chosen["sender"], {}).get(chosen["receiver"], ())
            if chosen["at"] < len(queue):
                return queue[chosen["at"]]
        return None

    # ── states ──

    def state(self, state: State) -> list[tuple[str, str]]:
        """The visible variables of a state with their values."""
        return [
            (format_variable(var.name), self._variable_value(var, state[var.name]))
            for var in self.visible
            if var.name in state
        ]

    def _variable_value(self, var: Var, value: Value) -> str:
        """The value of a variable. A map whose entries are all equal is `0 (for each Node)`."""
        t = var.type
        if isinstance(value, Map) and isinstance(t, MapOf):
            has_several_keys = len(value) > 1 or isinstance(value, Sparse)
            if has_several_keys and len(image := value.image()) == 1:
                (entry,) = image
                return f"{self.value(entry, t.val)} (for each {self._key_type_name(var.name, t)})"
        return self.value(value, t)

    def _key_type_name(self, variable: str, t: MapOf) -> str:
        """The key type of a map variable, by its declared name if it has one."""
        declaration = self.instance.model.vars.get(variable)
        if declaration is not None and isinstance(declaration.type, MapOf):
            key = declaration.type.key
            if isinstance(key, Int) and key.name:
                return key.name
        return types.show(t.key)

    def hidden(self, state: State) -> list[tuple[str, str]]:
        """The hidden part of a state: the messages in the network, and the counters of faults."""
        rows = [(IN_NETWORK, self.network(state))] if self.instance.messages else []
        for var in self.instance.vars.values():
            is_internal = var.name.startswith((FORGED, FULL))
            if var.hidden == "fault" and var not in self.visible and not is_internal:
                rows.append((var.name, self.value(state[var.name], var.type)))
            elif var.hidden == "connection" and var.name.startswith(BROKEN):
                rows += self._describe_ends(state, *var.name.split()[1:])
        return rows

    def _describe_ends(self, state: State, process: str, peer: str) -> Iterator[tuple[str, str]]:
        """Yields a row for each process that has had a broken connection to a peer."""
        broken, used, noticed = (state[f"{x} {process} {peer}"] for x in (BROKEN, USED, NOTICED))
        for me, row in broken.items():
            for other in filter(row.get, row):
                ends = f"{self._endpoint(me, [process])} to {self._endpoint(other, [peer])}"
                counts = f"{row[other]} broken, {noticed[me][other]} noticed"
                yield f"connections of {ends}", f"{counts}, uses number {used[me][other]}"

    def network(self, state: State, kinds: Iterable[str] | None = None) -> str:
        """The messages in the network in one line, or only those of `kinds`."""
        return ", ".join(self.network_messages(state, kinds)) or "nothing"

    def network_messages(self, state: State, kinds: Iterable[str] | None = None) -> list[str]:
        """The messages in the network, or only those of `kinds`. FIFO channels keep their order."""
        wanted = self.instance.messages.keys() if kinds is None else set(kinds)
        texts = []
        if self.instance.has_channels:
            texts = [self.message(m) for m in self._list_queued(state) if m.name in wanted]
        else:
            world = EvaluationScope(self.instance, state)
            for name in wanted:
                content = state[self.instance.messages[name].var]
                for message in messages_in_network(world, name):
                    copies = content[message] if isinstance(content, Bag) else 1
                    texts.append(_with_copies(self.message(message), copies))
            texts.sort(key=natural_sort_key)
        return texts

    def _list_queued(self, state: State) -> Iterator[Rec]:
        for channels in self._network_values(state):
            for queues in channels.values():
                for queue in queues.values():
                    yield from queue

    def _network_values(self, state: State) -> list[Value]:
        values = (state[var.name] for var in self.instance.vars.values() if var.hidden == "network")
        return [value for value in values if isinstance(value, Map)]  # nodes also count messages

    # ── locations and their changes ──
    # A location is a variable, an entry of a map, or a field of a record with several fields.

    def cells(self, state: State) -> list[tuple[str, str]]:
        """All innermost locations of a state, with their values."""
        cells: list[tuple[str, str]] = []
        for var in self.visible:
            cells += self._cells(format_variable(var.name), state[var.name], var.type)
        return cells

    def _cells(self, path: str, value: Value, t: Type) -> Iterator[tuple[str, str]]:
        if isinstance(t, MapOf):
            for key in value:
                yield from self._cells(f"{path}[{self.value(key, t.key)}]", value[key], t.val)
        elif isinstance(t, Record) and len(t.fields) > 1:
            for (name, field_type), field_value in zip(t.fields, value.values, strict=True):
                yield from self._cells(f"{path}.{name}", field_value, field_type)
        else:
            yield path, self.value(value, t)

    def changes(self, old: State, new: State) -> list[StateChange]:
        """The innermost locations that differ between two states."""
        changes: list[StateChange] = []
        for var in self.visible:
            changes += self._changes(var.name, old[var.name], new[var.name], var.type)
        return changes

    def compare(self, name: str, old: Value, new: Value, t: Type) -> Iterator[StateChange]:
        """Likewise for two values that are no variable of the instance."""
        return self._changes(name, old, new, t)

    def _changes(self, path: str, old: Value, new: Value, t: Type) -> Iterator[StateChange]:
        if old == new:
            return
        if types.is_dict(t):
            yield from self._entry_changes(path, get_entries(old), get_entries(new), t)
        elif isinstance(t, MapOf):
            keys = dict.fromkeys((*old, *new)) if isinstance(old, Sparse) else old
            for key in keys:
                entry = f"{path}[{self.value(key, t.key)}]"
                yield from self._changes(entry, old[key], new[key], t.val)
        elif isinstance(t, Record) and len(t.fields) > 1:
            for i, (name, field_type) in enumerate(t.fields):
                yield from self._changes(f"{path}.{name}", old.values[i], new.values[i], field_type)
        else:
            old_text = self.value(old, t)
            new_text = self.value(new, t)
            is_long = len(old_text) + len(new_text) > MAX_LINE_LENGTH
            difference = self._difference(old, new, t)
            short = difference if is_long else None
            yield StateChange(
                path, old_text, new_text, short, difference or self._loss(old, new, t)
            )

    def _entry_changes(
        self, path: str, old: dict[Value, Value], new: dict[Value, Value], t: Type
    ) -> Iterator[StateChange]:
        key_type, value_type = types.dict_parts(t)
        for key in self.sort(old.keys() | new.keys()):
            entry = f"{path}[{self.value(key, key_type)}]"
            if key in old and key in new:
                yield from self._changes(entry, old[key], new[key], value_type)
            else:
                texts = (self.value(x[key], value_type) if key in x else ABSENT for x in (old, new))
                yield StateChange(entry, *texts)

    def _loss(self, old: Value, new: Value, t: Type) -> str | None:
        """What a bag or a shrinking sequence loses and gains; None for other changes."""
        parts: Mapping[str, Iterable[Value]] = {}
        if isinstance(old, Bag) and isinstance(new, Bag):
            had, has = (Counter({x: bag[x] for x in bag}) for bag in (old, new))
            parts = {"loses": (had - has).elements(), "gains": (has - had).elements()}
        elif type(old) is tuple and type(new) is tuple and len(new) < len(old):
            parts = compare_sequences(old, new)
        show = partial(self.value, t=getattr(t, "elem", None))
        return format_difference({verb: map(show, values) for verb, values in parts.items()})

    def _difference(self, old: Value, new: Value, t: Type) -> str | None:
        """What a set loses and gains, or what a sequence appends; None for other changes."""
        element_type = getattr(t, "elem", None)
        if isinstance(old, frozenset) and isinstance(new, frozenset):
            lost = [join_sorted(self.value(x, element_type) for x in old - new)]
            gained = [join_sorted(self.value(x, element_type) for x in new - old)]
            return format_difference({"loses": lost, "gains": gained})
        is_sequence = type(old) is tuple and type(new) is tuple and not isinstance(t, Tuple)
        if is_sequence and new[: len(old)] == old:
            return "appends " + ", ".join(self.value(x, element_type) for x in new[len(old) :])
        return None


def _parenthesise(arguments: list[str]) -> str:
    return f"({', '.join(arguments)})" if arguments else ""


def _with_copies(text: str, copies: int) -> str:
    return f"{text} ×{copies}" if copies > 1 else text


def _only(kinds: Collection[str | None]) -> str | None:
    """The element of a collection that has exactly one, else None."""
    return next(iter(kinds)) if len(kinds) == 1 else None


def _choose_statements(action: Transition) -> Iterator[Choose]:
    return (s for s in statements(action.body) if isinstance(s, Choose))


def format_variable(name: str) -> str:
    """The name of a variable as properties write it: the hidden ones are `byzantine(General)`."""
    kind = name.removeprefix("byzantine ")
    return name if kind == name else f"byzantine({kind})"
