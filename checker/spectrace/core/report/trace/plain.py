"""Converts the values, steps and traces of a `.spec` to plain JSON, as `--json` prints them.

The form is meant to be easy to read: a set is a sorted array, a map is an object, and a message is
an object with its type under the key `message`. An identity is given by its name, such as `RM1`. In
a running cluster, an identity may stand for a JSON value, its data, which is then given instead.
"""

from __future__ import annotations

from collections.abc import Container
from typing import Any

from spectrace.core.engines.results import State, Step, Trace
from spectrace.core.report.display import Display
from spectrace.core.report.named_values import strip_names
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import REST, Bag, Id, Map, Rec, Sparse, Value, is_dict_value

ENVELOPE_FIELDS = ("id", "to", "from", "message")  # in a record, beside a message's own fields


def field_key(field: str, taken: Container[str] = ENVELOPE_FIELDS) -> str:
    """The key of a field in a JSON object that also has the keys `taken`."""
    return f"fields.{field}" if field in taken else field


class JsonEncoder:
    """Converts values, steps and traces of one instance to plain JSON."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)

    def value(self, value: Value) -> Any:
        match value:
            case None | bool() | int() | str():
                return value
            case Id():
                return self.identity(value)
            case Rec() if is_dict_value(value):
                return self.dictionary(value)
            case Rec():
                return self.record(value)
            case Map():
                entries = {REST: self.value(value.rest)} if isinstance(value, Sparse) else {}
                return entries | {self.display.value(k): self.value(v) for k, v in value.items()}
            case Bag():
                elements = self.display.sort(value)
                return [{"element": self.value(x), "count": value[x]} for x in elements]
            case frozenset():
                return [self.value(x) for x in self.display.sort(value)]
        return [self.value(x) for x in value]

    def dictionary(self, value: Rec) -> Any:
        """An object; or a list of pairs, if the keys are not plain enough to be read from text."""
        entries = self.display.list_entries(value)
        if all(isinstance(key, int | str | Id) for key, _ in entries):
            return self.value(Map(entries))
        return list(map(self.value, entries))

    def identity(self, identity: Id) -> Any:
        """The data of an identity, or its name if it has none or the data looks like a name."""
        plain = self.display.data(identity)
        if plain is None:
            return self.display.identity(identity)
        return Id.__repr__(identity) if self.is_name(identity.sort, plain) else plain

    def is_name(self, sort: str, plain: Any) -> bool:
        """Is a JSON value read as the name of an identity, and not as its data?"""
        names = self.instance.names.get(sort, ())
        return isinstance(plain, str) and (plain.startswith(sort) or plain in names)

    def record(self, record: Rec) -> dict[str, Any]:
        fields = self.instance.records[record.name].fields
        data = {"message": record.name} if self.display.is_message(record) else {}
        for (name, _), value in zip(fields, record.values, strict=False):
            data[field_key(name, data)] = self.value(value)
        return data

    def state(self, state: State) -> dict[str, Any]:
        """Converts a state, without the hidden variables that mark a step beyond the bound."""
        return {name: self.value(v) for name, v in state.items() if not describes_cut(name)}

    def step(self, number: int, step: Step, before: State) -> dict[str, Any]:
        return {
            "step": number,
            "action": step.action,
            "kind": step.kind,
            "process": step.process,
            "self": self.value(step.chosen.get("self")),
            "choices": {name: self.value(v) for name, v in step.choices if name != "self"},
            "received": self.value(step.received),
            "sent": [self.value(message) for message in step.sent],
            "label": self.display.label(step, before),
            "state": self.state(step.state),
        }

    def trace(self, trace: Trace | None) -> list[dict[str, Any]] | None:
        """The initial state as step 0, then each step with the state after it."""
        if trace is None:
            return None
        trace = strip_names(trace)
        states = trace.states
        first = {"step": 0, "action": None, "label": "initially", "state": self.state(states[0])}
        steps = [self.step(i + 1, step, states[i]) for i, step in enumerate(trace.steps)]
        return [first, *steps]
