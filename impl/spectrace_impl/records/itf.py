"""Encodes and validates a cluster run as an ITF trace, the JSON format of Apalache and Quint.

`spectrace run --record` can write such a file instead of its usual record, which has one JSON line
for each step of a node. The trace has the states of the whole spec, without the network.

States alone do not tell the sizes of the run, its crashes, or the arguments of its steps, and no
search can guess the data that clients have sent. So the `#meta` of each state has the lines of the
record from its step up to the next one. Other tools ignore these. spectrace checks them as it does
any record, and compares the states that they lead to with those in the file.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import zip_longest
from typing import Any

import msgspec

from spectrace.core.interface.diagrams import ItfCodec, read_itf
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.runtime import Budget
from spectrace.core.interface.spec import Instance, Model, types
from spectrace.logs.files.lines import Log, LogLine, json_text
from spectrace.logs.files.records import is_record
from spectrace_impl.records.behaviour import RecordedBehaviour
from spectrace_impl.records.checks import LineRejected
from spectrace_impl.records.lines import RecordInMemory

LINES = "record"  # the key in `#meta`
MAX_SHOWN = 200  # characters of a value in a rejection


def read_itf_of_run(
    model: Model, log: Log, budget: Budget | None = None
) -> RecordedBehaviour | None:
    """Validates an ITF file; None if no run of this spec has written it. Raises UsageError."""
    document = read_itf(log.bytes(), log.name)
    states = document["states"]
    name = f"{log.name}, state"
    lines = []
    for number, state in enumerate(states):
        try:
            own = msgspec.convert(state["#meta"][LINES], list[dict[str, Any]])
        except KeyError, TypeError, msgspec.ValidationError:
            return None
        lines += [LogLine(name, number, data) for data in own]
    record = RecordInMemory(name, lines)
    if "loop" in document or not is_record(record) or lines[0].data.get("spec") != model.name:
        return None
    behaviour = RecordedBehaviour(model, record, budget=budget)
    result = behaviour.result
    for number, (given, expected) in enumerate(zip_longest(states, encode_states(behaviour))):
        if expected is None and result.rejected:
            break
        if difference := _describe_difference(given, expected):
            result.verdict = "reject"
            result.rejected = LineRejected("state", difference)
            result.place = f"{name}:{number}"
            result.line = {key: x for key, x in (given or {}).items() if key != "#meta"}
            break
    return behaviour


def list_types(instance: Instance) -> dict[str, types.Type]:
    """Returns the types of the variables that a trace shows, by name."""
    return {name: var.type for name, var in instance.vars.items() if not var.hidden}


def encode_states(behaviour: RecordedBehaviour) -> Iterator[dict[str, Any]]:
    """The states of a run as ITF, without the lines of its record."""
    codec = ItfCodec(behaviour.result.instance)
    variables = list_types(codec.instance)
    before: dict[str, Any] = {}
    encoded = {}
    for number, state in enumerate(behaviour.states):
        meta: dict[str, Any] = {"index": number}
        if number:
            action = behaviour.steps[number - 1].action.name
            node = behaviour.lines[number - 1].data["node"]
            meta |= {"action": action, "label": f"{node}: {action}"}
        for name, t in variables.items():
            if not before or before[name] is not state[name]:
                encoded[name] = codec.encode(t, state[name])
        before = state
        yield {"#meta": meta, **encoded}


def _describe_difference(given: dict[str, Any] | None, expected: dict[str, Any] | None) -> str:
    """How a state of the file differs from that of the spec; empty if it does not."""
    if given is None or expected is None:
        return "the file does not have one state for each recorded step"
    action = expected["#meta"].get("action")
    if given["#meta"].get("action", action) != action:
        return f"the recorded step is `{action}`, not `{given['#meta']['action']}`"
    for name, value in given.items():
        if name.startswith(("#", "mbt::")):
            continue
        if name not in expected:
            return f"the run has no variable `{name}`"
        if not _is_same(value, expected[name]):
            ours, theirs = (truncate(json_text(x), MAX_SHOWN) for x in (expected[name], value))
            return f"`{name}` is {ours} in the spec, but {theirs} in the file"
    return ""


def _is_same(one: Any, other: Any) -> bool:
    """Are two ITF values equal? Mostly their texts are, which is much faster to see."""
    encode = msgspec.json.encode
    return encode(one) == encode(other) or _normalise(one) == _normalise(other)


def _normalise(value: Any, key: str = "") -> str:
    """A text for an ITF value that does not depend on the order in its sets, maps and records."""
    if isinstance(value, dict):
        parts = sorted(f"{name!r}:{_normalise(x, name)}" for name, x in value.items())
        return "{" + ",".join(parts) + "}"
    if isinstance(value, list):
        parts = list(map(_normalise, value))
        return "[" + ",".join(sorted(parts) if key in ("#set", "#map") else parts) + "]"
    return repr(value)
