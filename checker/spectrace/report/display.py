"""Shows states, steps and changes in the user's terms: names of identities, `RM2: Prepare`,
`rm_state[RM2]: working → prepared`.

All output about behaviours is built from these texts; layout and colours are decided elsewhere.
Hidden variables (the network, budgets of faults) are not shown as variables: messages appear where
they are sent and received.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import islice

from spectrace.core.semantics.interpreter import EvaluationScope, messages_in_network
from spectrace.core.typed.instance import Instance, Transition, Var
from spectrace.core.typed.ir import Choose, Send, base_name
from spectrace.core.typed.traversal import statements
from spectrace.core.typed.types import Int, MapOf, Option, Record, Tuple, Type, show, values
from spectrace.core.typed.values import Bag, Id, Map, Rec, Sparse, Value
from spectrace.engines.results import State, Step

MAX_PROCESSES = 1_000  # processes of one kind that are listed
MAX_UNNAMED = 2  # a message with more fields shows their names
MAX_WHOLE = 100  # characters; longer changes of a set or sequence are shown as differences


@dataclass(frozen=True)
class StateChange:
    """One changed location of the state.  `path`: as the user would write it."""

    path: str
    old: str
    new: str
    short: str | None = None  # for a long set or sequence: only the difference


class Display:
    """Formats the values, steps and states of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.names = instance.names
        self.visible = [
            v for v in instance.vars.values() if not v.hidden or v.name.startswith("byzantine ")
        ]
        self.senders: dict[str, set[str | None]] = {}
        self.receivers: dict[str, set[str | None]] = {}
        for action in instance.actions:
            if action.receive:
                self.receivers.setdefault(action.receive.message, set()).add(action.process)
            for s in statements(action.body):
                if isinstance(s, Send):
                    self.senders.setdefault(s.message, set()).add(action.process)

    # values

    def value(self, v: Value, t: Type | None = None) -> str:
        """A value as the user would write it; its type distinguishes tuples from sequences."""
        if isinstance(v, bool):
            return "true" if v else "false"
        if v is None:
            return "none"
        t = t.elem if isinstance(t, Option) else t
        inside = getattr(t, "elem", None)
        if isinstance(v, Id):
            return self.identity(v)
        if isinstance(v, Rec):
            return self.message(v) if v.name in self.instance.messages else self._record(v)
        if isinstance(v, frozenset):
            return (
                "{"
                + ", ".join(sorted((self.value(x, inside) for x in v), key=natural_sort_key))
                + "}"
            )
        if isinstance(v, Map):
            key, val = (t.key, t.val) if isinstance(t, MapOf) else (None, None)
            rest = [f"else: {self.value(v.rest, val)}"] if isinstance(v, Sparse) else []
            return (
                "{"
                + ", ".join(
                    [*(f"{self.value(k, key)}: {self.value(x, val)}" for k, x in v.items()), *rest]
                )
                + "}"
            )
        if isinstance(v, Bag):
            return (
                "{"
                + ", ".join(
                    sorted(
                        (self.value(k, inside) + (f" ×{v[k]}" if v[k] > 1 else "") for k in v),
                        key=natural_sort_key,
                    )
                )
                + "}"
            )
        if isinstance(v, tuple):
            parts = t.elems if isinstance(t, Tuple) else (inside,) * len(v)
            return self._list("()" if isinstance(t, Tuple) else "[]", v, parts)
        return str(v)

    def identity(self, v: Id) -> str:
        """The display name of an identity."""
        given = self.names.get(v.sort, ())
        return given[v.index] if v.index < len(given) else f"{v.sort}{v.index + 1}"

    def _list(self, brackets: str, vs: tuple[Value, ...], ts: tuple[Type | None, ...]) -> str:
        return brackets[0] + ", ".join(map(self.value, vs, ts)) + brackets[1]

    def _record(self, r: Rec) -> str:
        t = self.instance.records.get(r.name)
        return r.name + self._list(
            "()", r.values, tuple(f for _, f in t.fields) if t else (None,) * len(r.values)
        )

    def message(self, m: Rec, ends: bool = True) -> str:
        """A message, with receiver and sender if `ends`."""
        decl = self.instance.messages[m.name]
        fields = decl.payload.fields
        values = [self.value(v, t) for v, (_, t) in zip(m.values, fields, strict=False)]
        if len(fields) > MAX_UNNAMED:
            values = [f"{name} = {v}" for (name, _), v in zip(fields, values, strict=True)]
        text = m.name + (f"({', '.join(values)})" if fields else "")
        if not ends:
            return text
        return text + self._to(m) + self._from(m)

    def sent(self, m: Rec) -> str:
        """A message that was just sent, with its receiver."""
        return self.message(m, ends=False) + self._to(m)

    def all_sent(self, messages: Iterable[Rec]) -> list[str]:
        """Messages that one step sent: the same one to several receivers is shown once, and short
        ones share a line.
        """
        receivers: dict[str, list[str]] = {}
        for m in messages:
            receivers.setdefault(self.message(m, ends=False), []).append(
                self._to(m).removeprefix(" to ")
            )
        texts = [
            text + (f" to {', '.join(sorted(to, key=natural_sort_key))}" if any(to) else "")
            for text, to in receivers.items()
        ]
        return texts if sum(map(len, texts)) > MAX_WHOLE else [", ".join(texts)] if texts else []

    def receiver(self, m: Rec) -> str | None:
        """The process that a message is for; None if any can receive it."""
        decl = self.instance.messages[m.name]
        processes = self.receivers.get(m.name, set())
        return (
            self._endpoint(m.values[len(decl.payload.fields)], processes)
            if decl.to
            else self._single(processes)
        )

    def sender(self, m: Rec) -> str | None:
        """The process that sent a message; None if it is not known."""
        processes = self.senders.get(m.name, set())
        return (
            self._endpoint(m.values[-1], processes)
            if self.instance.messages[m.name].sender
            else self._single(processes)
        )

    def _single(self, processes: set[str | None]) -> str | None:
        """The name of the process, if `processes` holds just one and it is `single`."""
        (process,) = processes if len(processes) == 1 else (None,)
        return process if process and self.instance.model.processes[process].ident is None else None

    def _to(self, m: Rec) -> str:
        decl = self.instance.messages[m.name]
        return (
            f" to {self._endpoint(m.values[len(decl.payload.fields)], self.receivers.get(m.name))}"
            if decl.to
            else ""
        )

    def _from(self, m: Rec) -> str:
        decl = self.instance.messages[m.name]
        return (
            f" from {self._endpoint(m.values[-1], self.senders.get(m.name))}" if decl.sender else ""
        )

    def _endpoint(self, v: Value, processes: set[str | None] | None) -> str:
        """The sender or receiver of a message: `RM2`, `Server`, `Node 3`."""
        (process,) = processes if processes and len(processes) == 1 else (None,)
        return self.process(process, v) or self.value(v)

    # steps

    def actor(self, step: Step) -> str | None:
        """The process that takes a step: `RM2`, `TM`, `Node 3`; None for a global action."""
        return self.process(step.process, step.chosen.get("self"))

    def processes(self) -> list[str]:
        """All processes that take steps, in declared order."""
        found: dict[str, dict[str, None]] = {p: {} for p in self.instance.model.processes}
        for a in self.instance.actions:
            if a.process in found and not found[a.process]:
                itself = dict(a.params).get("self")
                names = (
                    [self.process(a.process, v) for v in islice(values(itself), MAX_PROCESSES)]
                    if itself
                    else [a.process]
                )
                found[a.process] = dict.fromkeys(n for n in names if n)
        return [n for names in found.values() for n in names]

    def owners(self) -> dict[str, str]:
        """For each variable of a process, the name under which that process is declared."""
        return {v.name: v.process for v in self.visible if v.process}

    def process(self, process: str | None, itself: Value) -> str | None:
        """The display name of the process of this kind with identity `itself`."""
        if process is None or itself is None:
            return process if itself is None else None
        return (
            self.value(itself)
            if isinstance(itself, Id) or not isinstance(itself, int | bool)
            else f"{process} {self.value(itself)}"
        )

    def label(self, step: Step, before: State | None = None) -> str:
        """A step in one line."""
        actor = self.actor(step)
        match step.kind:
            case "handler" if step.received is not None:
                return f"{actor} receives {self._received(step)}"
            case "crash":
                return f"{actor} crashes and restarts" + self._arguments(step, ())
            case "stop":
                return f"{actor} stops for good"
            case "byzantine" if step.sent and self.instance.network == "set":
                return f"Byzantine {actor} sends {self.sent(step.sent[0])}"
            case "byzantine" if self.instance.network != "set":
                return self._from_byzantine(step)
            case "loss" | "duplication":
                verb = "loses" if step.kind == "loss" else "duplicates"
                return f"the network {verb} {self._lost_message(step, before)}"
        text = base_name(step.action) + self._arguments(step, self._params(step))
        return f"{actor}: {text}" if actor else text

    def _received(self, step: Step) -> str:
        assert step.received is not None
        text = self.message(step.received, ends=False)
        return text + self._from(step.received) + self._arguments(step, ())

    def _from_byzantine(self, step: Step) -> str:
        message, sender = self.from_byzantine(step)
        text = (
            f"{self.actor(step)} receives {self.message(message, ends=False)} from Byzantine "
            f"{sender}"
        )
        params = (
            [n for n, _ in action.params]
            if (action := self.transition(step))
            else list(dict(step.binders))
        )
        return text + self._arguments(
            replace(step, choices=tuple(c for c in step.binders if c[0] not in params)), ()
        )

    def from_byzantine(self, step: Step) -> tuple[Rec, str | None]:
        """A message that a Byzantine process sends and another receives in one step, and its
        sender.  The last parameters are its fields; the one before them is the sender, unless its
        process is single.
        """
        action = self.transition(step)
        given = dict(step.binders)
        _, process, name = step.action.split()
        params = [n for n, _ in action.params] if action else list(given)
        fields = self.instance.messages[name].payload.fields
        first = len(params) - len(fields)
        message = Rec(name, tuple(given[p] for p in params[first:]))
        keyed = self.instance.model.processes[process].ident is not None
        return message, self.process(process, given[params[first - 1]] if keyed else None)

    def _params(self, step: Step) -> tuple[str, ...]:
        action = self.transition(step)
        return tuple(n for n, _ in action.params if n != "self") if action else ()

    def transition(self, step: Step) -> Transition | None:
        """The transition of the instance that a step belongs to.  The handlers of one message have
        one name, but the names that they bind differ."""
        wanted = (step.action, step.process, step.kind)
        candidates = [a for a in self.instance.actions if (a.name, a.process, a.kind) == wanted]
        if len(candidates) > 1:
            bound = {name for name, _ in step.binders}
            for action in candidates:
                params = {name for name, _ in action.params}
                chosen = {s.name for s in statements(action.body) if isinstance(s, Choose)}
                if params <= bound <= params | chosen:
                    return action
        return candidates[0] if candidates else None

    def _arguments(self, step: Step, params: tuple[str, ...]) -> str:
        """`(v1)` for parameters, `, choosing b = 2` for choices in the body."""
        given = dict(step.binders)
        types = self._choice_types(step)
        inside = (
            "(" + ", ".join(self.value(given[p], types.get(p)) for p in params) + ")"
            if params
            else ""
        )
        chosen = [
            f"{base_name(n)} = {self.value(v, types.get(n))}"
            for n, v in step.binders
            if n != "self" and n not in params
        ]
        return inside + (f", choosing {', '.join(chosen)}" if chosen else "")

    def _choice_types(self, step: Step) -> dict[str, Type]:
        """The types of parameters and choices: they distinguish tuples from sequences."""
        action = self.transition(step)
        if action is None:
            return {}
        chosen = (s for s in statements(action.body) if isinstance(s, Choose))
        return {**dict(action.params), **{s.name: s.domain.type.elem for s in chosen}}  # type: ignore[attr-defined]

    def _lost_message(self, step: Step, before: State | None) -> str:
        m = self.lost(step, before)
        return self.message(m) if m else "a message"

    def lost(self, step: Step, before: State | None) -> Rec | None:
        """The message that the network loses or duplicates."""
        chosen = step.chosen
        if isinstance(m := chosen.get("message"), Rec):
            return m
        if before is not None:
            for var in (v.name for v in self.instance.vars.values() if v.hidden == "network"):
                queue: tuple[Rec, ...] = (
                    before[var].get(chosen["sender"], {}).get(chosen["receiver"], ())
                )
                if chosen["at"] < len(queue):
                    return queue[chosen["at"]]
        return None

    # states and what changed

    def state(self, state: State) -> list[tuple[str, str]]:
        """The variables of a state with their values.

        A map whose values are all equal is abbreviated.
        """
        return [
            (_variable_name(v), self._compact(state[v.name], v))
            for v in self.visible
            if v.name in state
        ]

    def hidden(self, state: State) -> list[tuple[str, str]]:
        """The hidden part of a state: messages in the network, and the counters of faults."""
        network = [("in the network", self.network(state))] if self.instance.messages else []
        faults = [
            (v.name, self.value(state[v.name], v.type))
            for v in self.instance.vars.values()
            if v.hidden == "fault" and v not in self.visible
        ]
        return network + faults

    def network(self, state: State, kinds: Iterable[str] | None = None) -> str:
        """The messages in the network, optionally only of `kinds`.

        Fifo channels keep their order.
        """
        wanted = self.instance.messages.keys() if kinds is None else set(kinds)
        if self.instance.network == "fifo":
            channels = [
                row
                for v in self.instance.vars.values()
                if v.hidden == "network"
                for row in state[v.name].values()
            ]
            queues = [q for row in channels for q in row.values()]
            found = [self.message(m) for q in queues for m in q if m.name in wanted]
        else:
            world = EvaluationScope(self.instance, state)
            found = sorted(
                (
                    self._copies(m, state)
                    for name in wanted
                    for m in messages_in_network(world, name)
                ),
                key=natural_sort_key,
            )
        return ", ".join(found) or "nothing"

    def _copies(self, m: Rec, state: State) -> str:
        """A message in the network, with its number of copies."""
        content = state[self.instance.messages[m.name].var]
        n = content[m] if isinstance(content, Bag) else 1
        return self.message(m) + (f" ×{n}" if n > 1 else "")

    def _compact(self, v: Value, var: Var) -> str:
        t = var.type
        if (
            isinstance(v, Map)
            and isinstance(t, MapOf)
            and (len(v) > 1 or isinstance(v, Sparse))
            and len(v.image()) == 1
        ):
            return (
                f"{self.value(next(iter(v.image())), t.val)} (for each {self._keys(var.name, t)})"
            )
        return self.value(v, t)

    def _keys(self, name: str, t: MapOf) -> str:
        """The type of the keys of a variable, by its declared name if it has one."""
        declared = self.instance.model.vars.get(name)
        key = (
            declared.type.key if declared is not None and isinstance(declared.type, MapOf) else None
        )
        return key.name if isinstance(key, Int) and key.name else show(t.key)

    def changes(self, old: State, new: State) -> list[StateChange]:
        """The differences between two states, as detailed as possible."""
        return [
            c for v in self.visible for c in self._changes(v.name, old[v.name], new[v.name], v.type)
        ]

    def cells(self, state: State) -> list[tuple[str, str]]:
        """Every location of a state that `changes` can name, with its value."""
        return [cell for v in self.visible for cell in self._cells(v.name, state[v.name], v.type)]

    def _cells(self, path: str, v: Value, t: Type | None) -> Iterator[tuple[str, str]]:
        if isinstance(t, MapOf):
            for k in v:
                yield from self._cells(f"{path}[{self.value(k, t.key)}]", v[k], t.val)
        elif isinstance(t, Record) and len(t.fields) > 1:
            for (name, inner), x in zip(t.fields, v.values, strict=True):
                yield from self._cells(f"{path}.{name}", x, inner)
        else:
            yield path, self.value(v, t)

    def _changes(self, path: str, old: Value, new: Value, t: Type | None) -> Iterator[StateChange]:
        """The differences between two values.

        Only maps, and records with several fields, are compared by entry.
        """
        if old == new:
            return
        if isinstance(t, MapOf):
            for k in old if not isinstance(old, Sparse) else dict.fromkeys((*old, *new)):
                yield from self._changes(f"{path}[{self.value(k, t.key)}]", old[k], new[k], t.val)
        elif isinstance(t, Record) and len(t.fields) > 1:
            for (name, inner), a, b in zip(t.fields, old.values, new.values, strict=True):
                yield from self._changes(f"{path}.{name}", a, b, inner)
        else:
            was = self.value(old, t)
            now = self.value(new, t)
            yield StateChange(
                path,
                was,
                now,
                self._difference(old, new, t) if len(was) + len(now) > MAX_WHOLE else None,
            )

    def _difference(self, old: Value, new: Value, t: Type | None) -> str | None:
        """For sets: what was removed and added; for sequences: what was appended."""
        inside = getattr(t, "elem", None)
        if isinstance(old, frozenset) and isinstance(new, frozenset):
            parts = [
                (word, a - b) for word, a, b in (("loses", old, new), ("gains", new, old)) if a - b
            ]
            return ", ".join(
                f"{word} "
                + ", ".join(sorted((self.value(x, inside) for x in d), key=natural_sort_key))
                for word, d in parts
            )
        if (
            type(old) is tuple
            and type(new) is tuple
            and new[: len(old)] == old
            and not isinstance(t, Tuple)
        ):
            return "appends " + ", ".join(self.value(x, inside) for x in new[len(old) :])
        return None


def _variable_name(v: Var) -> str:
    """A variable's name; `byzantine(General)` as in properties."""
    return "byzantine({})".format(v.name.removeprefix("byzantine ")) if v.hidden else v.name


def natural_sort_key(text: str) -> tuple[tuple[int, int, str], ...]:
    """A sort key that puts RM10 after RM9."""
    return tuple(
        (0, int(p), "") if p.isdigit() else (1, 0, p) for p in re.split(r"(\d+)", text) if p
    )
