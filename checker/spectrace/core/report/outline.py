"""The declarations of a spec on one page, as `spectrace show` prints them.

`Outline` turns a model into JSON, with types and expressions as the spec writes them.
`format_outline` renders that JSON, so both forms say the same. It also renders the outline of a
TLA+ module, for which EMPTY_OUTLINE supplies the keys that only a `.spec` has.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from spectrace.core.report.expectations import expectation_data
from spectrace.core.report.explanations.reasons import snippet
from spectrace.core.spec.typed.ir import Expr, Send
from spectrace.core.spec.typed.model import Action, FaultDecl, InstanceDecl, Model, VarDecl
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.types import Enum, Int, Record, Type, is_dict, rebuild, show
from spectrace.core.spec.typed.values import base_name

Json = dict[str, Any]
EMPTY_OUTLINE: Json = {
    "doc": "",
    "sorts": [],
    "types": {},
    "processes": [],
    "network": "",
    "messages": {},
    "instances": [],
}


class Outline:
    """Builds the JSON. Its methods take the process None for what is declared outside any."""

    def __init__(self, model: Model) -> None:
        self.model = model

    def data(self) -> Json:
        model = self.model
        return {
            "spec": model.name,
            "file": model.source.name,
            "doc": model.doc,
            "sorts": list(model.sorts),
            "params": {
                name: {"type": self._type_text(param.type), "default": self._quote(param.default)}
                for name, param in model.params.items()
            },
            "types": {
                name: self._definition_text(t)
                for name, t in model.types.items()
                if name not in model.sorts
            },
            "network": model.network.kind,
            "messages": {
                name: {field: self._type_text(t) for field, t in message.payload.fields}
                for name, message in model.messages.items()
            },
            "variables": self._variables_of(None),
            "processes": [
                {
                    "name": name,
                    "single": process.ident is None,
                    "variables": self._variables_of(name),
                    "actions": self._actions_of(name),
                }
                for name, process in model.processes.items()
            ],
            "actions": self._actions_of(None),
            "sends": list(self._message_flows()),
            "properties": [
                {"kind": kind, "name": prop.name, "line": prop.span.line if prop.span else None}
                for kind, prop in self._properties()
            ],
            "instances": [self._instance_data(i) for i in model.instances.values()],
            "warnings": [warning.message for warning in model.warnings],
        }

    def _variables_of(self, process: str | None) -> list[Json]:
        declared = (v for v in self.model.vars.values() if not v.local)
        return [self._variable_data(v) for v in declared if v.process == process]

    def _variable_data(self, var: VarDecl) -> Json:
        kind = "var"
        if var.ghost:
            kind = "ghost"
        elif var.durable:
            kind = "durable"
        return {
            "name": var.name,
            "type": self._type_text(var.cell),
            "kind": kind,
            "initial": self._quote(var.init),
            "choice": var.choice,  # whether "initial" is a set of possible values
        }

    def _actions_of(self, process: str | None) -> list[Json]:
        return [
            {
                "name": base_name(action.name),
                "params": {base_name(name): self._type_text(t) for name, t in action.params},
                "receives": action.receive.message if action.receive else None,
                "sends": sorted(_sent_messages(action)),
                "line": action.span.line if action.span else None,
            }
            for action in self.model.actions
            if action.process == process
        ]

    def _message_flows(self) -> Iterator[Json]:
        """For each message and each process that sends it, the processes that handle it."""
        actions = self.model.actions
        sent = [(action.process or "anyone", _sent_messages(action)) for action in actions]
        for message in self.model.messages:
            handlers = [a.process for a in actions if a.receive and a.receive.message == message]
            receivers = ", ".join(dict.fromkeys(filter(None, handlers))) or "nobody"
            for sender in sorted({process for process, messages in sent if message in messages}):
                yield {"from": sender, "message": message, "to": receivers}

    def _properties(self) -> Iterator[tuple[str, Any]]:
        """Yields the kind and declaration of everything that can be checked."""
        for prop in self.model.properties:
            yield prop.kind, prop
        for temporal in self.model.temporal:
            yield ("recoverable" if temporal.kind == "recoverable" else "liveness"), temporal
        for refinement in self.model.refinements:
            yield "refines", refinement
        for scenario in self.model.scenarios:
            yield ("scenario" if scenario.possible else "impossible scenario"), scenario

    def _instance_data(self, instance: InstanceDecl) -> Json:
        sizes = {}
        for name, size in instance.sizes.items():
            if name in instance.names:
                sizes[name] = "{" + ", ".join(instance.names[name]) + "}"
            else:
                sizes[name] = self._quote(size)  # type: ignore[assignment]
        return {
            "name": instance.name,
            "sizes": sizes,
            "faults": [self._fault_text(fault) for fault in instance.faults],
            "volatile": list(instance.volatile),
            "durable": list(instance.durable),
            "bound": snippet(self.model.source, span) if (span := instance.bound_span) else None,
            "view": [self._quote(e) for e in instance.view],
            "slow": instance.slow,
            "expected": expectation_data(instance.expect),
        }

    # ── source text ──

    def _quote(self, e: Expr | None) -> str | None:
        return snippet(self.model.source, e.span) if e else None

    def _fault_text(self, fault: FaultDecl) -> str:
        target = f"({fault.target})" if fault.target else ""
        return f"{fault.kind}{target} <= {self._quote(fault.budget)}"

    def _type_text(self, t: Type) -> str:
        """A type as the spec writes it, with the source text of the bounds of its ranges."""
        # This is a range such as `0..N`, as opposed to a named type or a plain `int`.
        if isinstance(t, Int) and t.name is None and show(t) != "int":
            return f"{self._bound_text(t.lo)}..{self._bound_text(t.hi)}"
        return show(rebuild(t, self._name_ranges))

    def _name_ranges(self, t: Type) -> Type:
        """Gives each range its source text as its name, which is what `show` prints."""
        if isinstance(t, Int):
            return Int(0, 0, self._type_text(t))  # the bounds are dummies
        return rebuild(t, self._name_ranges)

    def _bound_text(self, bound: Any) -> str:
        return str(bound) if isinstance(bound, int) else self._quote(bound) or "…"

    def _definition_text(self, t: Type) -> str:
        """The right-hand side of the declaration of a named type."""
        match t:
            case Enum(_, members):
                return ", ".join(members)
            case Record(_, fields) if not is_dict(t):
                return "(" + ", ".join(f"{name}: {self._type_text(f)}" for name, f in fields) + ")"
            case Int():
                return self._type_text(replace(t, name=None))
        return self._type_text(t)


def _sent_messages(action: Action) -> set[str]:
    return {s.message for s in statements(action.body) if isinstance(s, Send)}


# ── the text ──


def format_outline(data: Json) -> list[str]:
    """The text for the JSON of an outline. That of a TLA+ module has fewer keys, and no types."""
    data = EMPTY_OUTLINE | data
    lines = [f"{data['spec']}  ({data['file']})"]
    lines += [f"    {line}" for line in data["doc"].splitlines()]
    for heading, rows in _format_sections(data):
        if rows:
            lines += ["", heading, *(f"    {row}" for row in rows)]
    return lines


def _format_typed(name: str, type_text: str | None) -> str:
    return f"{name}: {type_text}" if type_text else name


def _format_sections(data: Json) -> Iterator[tuple[str, list[str]]]:
    """Yields the heading and rows of each section."""
    yield "sorts", [", ".join(data["sorts"])] if data["sorts"] else []
    yield "parameters", [_format_param(name, param) for name, param in data["params"].items()]
    yield "types", [f"{name} = {definition}" for name, definition in data["types"].items()]
    yield "variables", [_format_variable(var) for var in data["variables"]]
    for process in data["processes"]:
        keyword = "single process" if process["single"] else "process"
        rows = [_format_variable(var) for var in process["variables"]]
        rows += [_format_action(action) for action in process["actions"]]
        yield f"{keyword} {process['name']}", rows
    yield "actions", [_format_action(action) for action in data["actions"]]
    messages = [_format_message(name, data) for name in data["messages"]]
    yield f"messages (network {data['network']})", messages
    yield "properties", [f"{prop['kind']} {prop['name']}" for prop in data["properties"]]
    if not data["actions"]:  # a TLA+ module without a configuration
        yield "definitions", [f"{x['name']}: {x['kind']}" for x in data.get("definitions", ())]
    yield "instances", [_format_instance(instance) for instance in data["instances"]]


def _format_param(name: str, param: Json) -> str:
    default = f" = {param['default']}" if param["default"] else ""
    return _format_typed(name, param.get("type")) + default


def _format_fields(fields: dict[str, str]) -> str:
    return f"({', '.join(map(_format_typed, fields, fields.values()))})" if fields else ""


def _format_variable(var: Json) -> str:
    text = f"{var['kind']} {_format_typed(var['name'], var.get('type'))}"
    if var.get("initial"):
        text += f" {'in' if var['choice'] else '='} {var['initial']}"
    return text


def _format_action(action: Json) -> str:
    """Formats an action. A handler is shown by its name alone, without its parameters."""
    text: str = action["name"]
    if not text.startswith("on "):
        text = f"action {text}{_format_fields(action['params'])}"
    if action.get("sends"):
        text += f"  sends {', '.join(action['sends'])}"
    return text


def _format_message(name: str, data: Json) -> str:
    flows = [flow for flow in data["sends"] if flow["message"] == name]
    senders = ", ".join(flow["from"] for flow in flows) or "nobody"
    receivers = flows[0]["to"] if flows else "nobody"
    return f"{name}{_format_fields(data['messages'][name])}: {senders} → {receivers}"


def _format_instance(instance: Json) -> str:
    items = [f"{name} = {size}" for name, size in instance["sizes"].items()]
    items += [f"fault {fault}" for fault in instance["faults"]]
    items += [f"volatile {name}" for name in instance["volatile"]]
    items += [f"durable {name}" for name in instance["durable"]]
    if instance["bound"]:
        items.append(f"bound {instance['bound']}")
    if instance["slow"]:
        items.append("slow")
    if instance["view"]:
        items.append(f"view {', '.join(instance['view'])}")
    text = f"{instance['name']}: {', '.join(items)}"
    if expected := instance["expected"]:
        text += f"  expect {expected['verdict']} {expected['property'] or ''}"
    return text.rstrip()
