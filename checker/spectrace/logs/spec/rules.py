"""Compiles what a binding for `.spec` has in addition: messages, and handlers and faults as steps.

A binding is the user's TOML file that maps the lines of a log to steps, as in
`do = "receive; Apply*"`. ../validation/rules.py and plans.py compile it for any language. The
subclasses here resolve the names of steps in a `.spec` file, and read the messages of each event
(messages.py). A *handler* is an action that receives a message.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import Action
from spectrace.core.interface.spec import (
    Instance,
    NetworkKind,
    Transition,
    ir,
    statements,
    types,
)
from spectrace.logs.compiled.connections import INFERRED_PARAMETERS
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.events.binding import Binding, Texts
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Getter
from spectrace.logs.spec.messages import MessageReader
from spectrace.logs.spec.state_expressions import SpecExpressionReader
from spectrace.logs.spec.values import Decoder
from spectrace.logs.validation.plans import ActionCall, PlanParser
from spectrace.logs.validation.rules import BindingRules, DecodedEvent, EventRule, calls_in


class SpecPlanParser(PlanParser):
    """A step is `Action`, `Process.Action`, `on Message`, `crash Process`, `stop Process`, `loss`,
    `duplication`, `disconnect`, `on disconnect(Process)`, or `receive`: any handler of the received
    message.
    """

    machine: CompiledMachine

    def _calls(self, text: str, args: Texts, used: set[str], near: Any) -> list[ActionCall]:
        # In `on disconnect(Server)(connection = n)`, the first brackets belong to the name.
        if self.machine.instance.network == NetworkKind.TCP:
            text = re.sub(r"^([\w. ]*\bon disconnect)\s*\(\s*(\w+)\s*\)", r"\1 \2", text)
        return super()._calls(text, args, used, near)

    def find_actions(self, name: str, near: Any) -> list[Action]:
        """Returns the actions that a name in `do` stands for.

        Several handlers of one process for a message are called `on M`, `on M#2` and so on, and
        `on M` stands for all of them.
        """
        actions = self.machine.actions
        if name == "receive":
            if self.binding.receive.when == "false":
                raise self.binding.error(
                    "`receive` needs a [receive] that says when a message is received", near
                )
            return [a for a in actions if a.origin.receive]
        process, dot, rest = name.partition(".")
        candidates = [
            a
            for a in actions
            if (a.name.split("#")[0] == name and (a.kind != "action" or a.name == name))
            or (dot and a.process == process.strip() and a.name.split("#")[0] == rest.strip())
        ]
        candidates = candidates or self._find_connection_steps(name)
        if not candidates:
            known = sorted({a.name.split("#")[0].removeprefix("missing ") for a in actions})
            hint = suggest_name(name, known) or f"there are {', '.join(known)}"
            kind = "handler" if "on disconnect" in name else name.split(" ")[0]
            alike = [name_step(a.origin) for a in actions if a.origin.ends and a.kind == kind]
            if alike:
                hint = f"there are {', '.join(dict.fromkeys(alike))}"
            elif kind == "disconnect":
                hint = 'declare it: `faults = ["disconnect <= 10"]`'
            elif kind in ("crash", "stop", "loss", "duplication"):
                words = name.split(" ")
                target = f"({name.split()[1]})" if len(words) > 1 else ""
                hint = f'declare it: `faults = ["{words[0]}{target}"]`'
            raise self.binding.error(f"{self.machine.name} has no step `{name}`", near, hint)
        return candidates

    def _find_connection_steps(self, name: str) -> list[Action]:
        """The breaks or their handlers. A handler that the spec lacks counts if no other fits."""
        found = []
        for action in (a for a in self.machine.actions if a.origin.ends):
            own, peer = action.origin.ends
            names = ["disconnect"]
            if action.kind == "handler":
                names = ["on disconnect", f"on disconnect {peer}"]
                names += [f"{own}.{x}" for x in names]
            found += [action] if name in names else []
        return [action for action in found if not action.origin.is_implicit] or found

    def list_parameters(self, action: Action) -> Mapping[str, types.Type]:
        """The parameters and choices of an action."""
        parameters = {ir.base_name(name): t for name, t in action.origin.params}
        for s in statements(action.origin.body):
            if isinstance(s, ir.Choose):
                parameters.setdefault(ir.base_name(s.name), s.type)
        return parameters

    def list_fields(self, action: Action) -> Mapping[str, tuple[int, types.Type]]:
        return name_fields(self.machine.instance, action.origin)


def name_step(action: Transition) -> str:
    """A break or its handler, as a binding writes it."""
    own, peer = action.ends
    return f"{own}.on disconnect({peer})" if action.kind == "handler" else action.name


def name_fields(instance: Instance, action: Transition) -> dict[str, tuple[int, types.Type]]:
    """The fields of a handler's message, by their names in the handler and in the declaration."""
    if action.receive is None:
        return {}
    kind = instance.messages[action.receive.message]
    names = {ir.base_name(x): name for x, name in kind.bound_fields(action.receive).items()}
    declared = {name: name for name, _ in kind.payload.fields}
    choices = (s.name for s in statements(action.body) if isinstance(s, ir.Choose))
    taken = set(map(ir.base_name, [*dict(action.params), *choices]))
    taken |= {x for x in declared if names.get(x, x) != x}  # it could mean two fields
    fields = {name: (place, t) for place, (name, t) in enumerate(kind.full.fields)}
    return {x: fields[name] for x, name in (names | declared).items() if x not in taken}


class SpecRules(BindingRules):
    """The compiled binding for a `.spec` file. `kinds` has a rule for each kind of event."""

    machine: CompiledMachine
    phrase_reader: SpecExpressionReader
    decoder: Decoder

    def __init__(self, machine: CompiledMachine, binding: Binding, reader: FieldCompiler) -> None:
        self.instance = machine.instance
        decoder = Decoder(self.instance, binding.values)
        decoder.check_notations(binding)
        expressions = SpecExpressionReader(machine, binding, reader, decoder)
        self.messages = MessageReader(binding, self.instance, reader, decoder)
        super().__init__(SpecPlanParser(binding, machine, reader, expressions))
        self.has_message_ids = self.messages.paired
        self.unknown_messages = self.messages.unknown
        self._compound_names = [
            (name, bound) for name, bound in expressions.names.items() if types.children(bound.type)
        ]
        if self.instance.network == NetworkKind.TCP:
            self._check_connections()
        if not (self.kinds or binding.request):
            raise UsageError(
                f"{binding.file}: it has no [[event]], so it describes no line",
                "see `spectrace docs validate`",
            )

    def _check_connections(self) -> None:
        """Raises UsageError for messages whose place on a connection is unknown."""
        if self.binding.receive.open:
            hint = "make the sender a process of the spec, with [[silent]] steps"
            raise self.binding.error("`open` does not support `network tcp`", "open", hint)
        if self.unlogged and self.messages.paired:
            text = "[unlogged] does not support the ids of messages in `network tcp`"
            raise self.binding.error(text, "[unlogged]", "leave out `id` in [send] and [receive]")

    def suggest_cure(self) -> str | None:
        peers = self.instance.model.list_peers()
        noticing = {tuple(sorted(x.action.origin.ends)) for x in self.calls()}
        pair = next((" and ".join(pair) for pair in peers if pair in noticing), None)
        return pair and (
            f"as peers, {pair} learn of breaks in order and are never refused; "
            "if one is the client, give it a line `dials` that names the other"
        )

    def note_taken(self, call: ActionCall, arguments: Iterable[str], e: LogEvent) -> None:
        has_break = call.action.origin.ends or call.action.kind in ("crash", "stop")
        inferred = (
            INFERRED_PARAMETERS if has_break and self.instance.network == NetworkKind.TCP else ()
        )
        super().note_taken(call, [*arguments, *inferred], e)

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        """Also checks the collections that expressions read. A step checks its own arguments."""
        decoded = super().decode(e, kind)
        for name, bound in self._compound_names:
            expressions = [comparison.expr for comparison, _ in decoded.before + decoded.after]
            expressions += [setting.path for setting in kind.sets]
            if any(name in expression.names for expression in expressions):
                self.decoder.check_range(e, bound.type, decoded.env[name], bound.text)
        return decoded

    def _list_named(self, o: DecodedEvent, call: ActionCall) -> Iterable[str]:
        """[names] give only those fields of a message that neither the call nor [receive] gives."""
        if o.received and o.received.id is not MISSING and self.messages.paired:
            return [name for name in call.named if name not in call.fields]
        given = {call.fields[name] for name in call.args if name in call.fields}
        given.update(*(x.known for x in (o.received.patterns if o.received else ())))
        return [name for name in call.named if call.fields.get(name) not in given]

    def _read_messages(self, e: LogEvent, kind: EventRule) -> tuple[Any, Any]:
        return self.messages.received(e), self.messages.sent(e) if kind.rule.sends else None

    def list_message_fields(self) -> Iterable[str]:
        return self.messages.list_fields()

    def list_open_fields(self, call: ActionCall, given: Iterable[str], e: LogEvent) -> list[str]:
        """Those that the message of [receive] lacks are counted as absent instead."""
        receive = call.action.origin.receive
        if receive is None or self.reader.read_quietly(self.binding.receive.when)(e.data):
            return []
        places = {call.fields.get(name) for name in given}
        names = {place: name for name, place in call.fields.items()}  # the declared ones are last
        names |= {call.fields[name]: name for name in call.args if name in call.fields}
        kind = self.instance.messages[receive.message]
        count = len(kind.payload.fields) - kind.has_connection
        return [names[n] for n in range(count) if n in names and n not in places]

    def list_absent(self, decoded: DecodedEvent) -> tuple[str, ...]:
        absent = decoded.absent
        if decoded.sent is None and self.messages.sends and decoded.kind.rule.sends:
            absent += (self.binding.send.each,)
        if self.messages.has_absent_fields:
            patterns = [line.patterns[0] for line in decoded.sent or ()]
            fields = {f"{x.message.name}.{name}" for x in patterns for name in x.absent}
            absent += tuple(sorted(fields.union(self._list_unreceived(decoded))))
        return absent

    def _list_unreceived(self, decoded: DecodedEvent) -> list[str]:
        """The absent fields of the received message, unless its handler gets them otherwise."""
        if not (decoded.received and (pattern := decoded.received.patterns[0]).absent):
            return []
        calls = (x for x in calls_in(decoded.kind.plans) if x.fields and self.handles(x, decoded))
        places = {x.fields.get(n) for x in calls for n in decoded.args.get(x, [{}])[0]}
        message = pattern.message
        given = {name for n, (name, _) in enumerate(message.full.fields) if n in places}
        return [f"{message.name}.{name}" for name in pattern.absent if name not in given]

    def handles(self, call: ActionCall, decoded: DecodedEvent) -> bool:
        """Is `call` a handler for a kind of message that the event may have received?"""
        patterns = decoded.received.patterns if decoded.received else ()
        return any(p.message.name == call.action.origin.receive.message for p in patterns)

    def list_uses(self, decoded: DecodedEvent) -> Iterator[Getter]:
        """Adds the messages to what is read from an event, for the report of unread fields."""
        yield from super().list_uses(decoded)
        sends = decoded.kind.rule.sends
        yield lambda data: self.messages.read_compared(LogEvent(decoded.event.lines, data), sends)
