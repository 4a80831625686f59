"""The file format of bindings, which map the lines of a log to a spec.

`validation/rules` interprets them.

`spectrace docs validate` explains them by examples. Errors name the line of the binding where
possible; unknown keys are errors.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.conformance.events.toml_file import TomlFile, read_toml

Texts = dict[str, Any]


@dataclass
class EventSection:
    """One kind of event.

    `do`: its steps (empty if the event only reports the state).
    `set`: the initial values it gives. `at`, here and in the other lists of tables: the line of the
        table in the binding, 0 if unknown.
    """

    name: str = ""
    when: str = "true"
    do: str | list[str] = ""
    args: Texts = field(default_factory=dict)
    before: Texts = field(default_factory=dict)
    after: Texts = field(default_factory=dict)
    require: list[str] = field(default_factory=list)
    require_before: list[str] = field(default_factory=list)
    set: Texts = field(default_factory=dict)
    observe: bool = True  # also apply the binding's top-level [before] and [after]
    sends: bool = True  # also compare the sent messages, as [send] describes them
    at: int = 0


@dataclass
class SilentSteps:
    """Steps that are not logged: `do` may happen before an event that matches `when`, at most
    `limit` times in total and `run` times in a row.
    """

    do: str = ""
    when: str = "true"
    args: Texts = field(default_factory=dict)
    limit: int = 1_000_000
    run: int = 1
    at: int = 0


@dataclass
class UnloggedSteps:
    """Before an event that matches `when`, its process may have been killed between taking a step
    and logging it. `do`: the candidates for that step.
    """

    when: str = "false"
    do: str | list[str] = ""
    args: Texts = field(default_factory=dict)


@dataclass
class Sends:
    """The messages that an event sent.

    `each`: an expression for their list.
    `as_`: the name of one item of it, in the expressions `message`, `id`, `to` and `lost`.
    `complete`: the list omits no message.
    """

    each: str = "[]"
    as_: str = "it"
    message: str = "it"
    id: str | None = None
    to: str | None = None
    lost: str = "false"
    complete: bool = True


@dataclass
class Receives:
    """The message that an event received.

    `open`: it may come from outside the log, so it need not have been sent.
    """

    when: str = "false"
    message: str = "msg"
    id: str | None = None
    sender: str | None = None
    open: bool = False


@dataclass
class OrderSection:
    """The order of events.

    `by`: "file" (line order), "clock" (vector clocks), "time" (timestamps, within an uncertainty),
    or "pairs" (each node's own order, and each send before its receive).
    """

    by: str = "file"
    node: str = "node"
    clock: str = "vc"
    time: str = "ts"
    uncertainty: float = 0.0  # in the unit of `time`
    shuffled: bool = False  # with clocks: a file is ordered only within each node
    lazy: bool = False  # try another order only where nothing else explains an event
    # merge several files by `time`; with clocks, `time` orders concurrent events
    merge: bool = False
    # by time: only events that meet this condition may take effect later than they are logged
    loose: str = "true"
    sent: str = "missing"  # by time: the id of the message that an event sends
    # the id that it receives; if no earlier line has sent that, the event is not postponed
    received: str = "missing"


@dataclass
class AgreeSection:
    """Events on which the expression `of` has equal values must also have equal values of `field`,
    where both are present. For facts that no variable of the spec holds.
    """

    of: str = "missing"
    field: str = "missing"
    at: int = 0


@dataclass
class GroupSection:
    """Lines that form one event: consecutive ones with the same `by`, or those from `begin` to
    `end`. `per`: the node of a line; the lines of each node are grouped separately.
    """

    by: str | None = None
    begin: str | None = None
    end: str | None = None
    per: str = "node"


@dataclass
class Binding(TomlFile):
    """A whole binding."""

    instance: str | None = None
    spec: str | None = None
    lines: str = "true"  # a condition on the first lines of a log; chooses among several bindings
    sizes: dict[str, Any] = field(default_factory=dict)
    faults: list[str] = field(default_factory=list)
    volatile: list[str] = field(default_factory=list)
    durable: list[str] = field(default_factory=list)
    fields: dict[str, str] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    values: dict[str, dict[str, str]] = field(default_factory=dict)
    ignore: list[str] = field(default_factory=list)
    before: Texts = field(default_factory=dict)
    after: Texts = field(default_factory=dict)
    message: dict[str, dict[str, Any]] = field(default_factory=dict)
    send: Sends = field(default_factory=Sends)
    receive: Receives = field(default_factory=Receives)
    order: OrderSection = field(default_factory=OrderSection)
    group: GroupSection = field(default_factory=GroupSection)
    event: list[EventSection] = field(default_factory=list)
    silent: list[SilentSteps] = field(default_factory=list)
    agree: list[AgreeSection] = field(default_factory=list)
    unlogged: UnloggedSteps = field(default_factory=UnloggedSteps)
    skip: list[str] = field(default_factory=list)
    initial: str = "spec"  # without effect; accepted because released bindings may have it
    states: int = 20_000  # limit on the states that explain a prefix of the log
    repeat: int = 64  # limit on the repetitions of `*` in one event


def load_binding(path: str | Path) -> Binding:
    """The binding in a file. Raises UsageError."""
    return parse_binding(read_toml(path), str(path))


def parse_binding(text: str, file: str = "<binding>") -> Binding:
    """Parses a binding. Raises UsageError."""
    b = Binding(file, text)
    _fill(b, b, b.data(), "the binding")
    return b


TABLES: dict[str, type] = {
    "unlogged": UnloggedSteps,
    "send": Sends,
    "receive": Receives,
    "order": OrderSection,
    "group": GroupSection,
}
TABLE_LISTS: dict[str, type] = {"event": EventSection, "silent": SilentSteps, "agree": AgreeSection}
RENAMED = {"as": "as_", "from": "sender"}


def _fill(b: Binding, target: Any, data: dict[str, Any], where: str) -> None:
    """Sets the attributes of `target` from a TOML table, checking each value against the declared
    type.
    """
    known = [f for f in target.__dataclass_fields__ if f not in ("file", "text", "at")]
    for key, value in data.items():
        name = RENAMED.get(key, key)
        if name not in known or (key in RENAMED.values()):
            shown = sorted({v: k for k, v in RENAMED.items()}.get(k, k) for k in known)
            raise b.error(
                f"{where} has no `{key}`",
                key,
                suggest_name(key, shown) or f"it has {', '.join(shown)}",
            )
        if target is b and name in TABLES:
            _check_type(b, value, dict, key, where)
            _fill(b, getattr(b, name), value, f"[{name}]")
        elif target is b and name in TABLE_LISTS:
            _check_type(b, value, list, key, where)
            setattr(b, name, [_item(b, name, i, v) for i, v in enumerate(value)])
        else:
            _check_field(b, target, name, value, key, where)
            setattr(target, name, value)


def _item(b: Binding, name: str, i: int, data: Any) -> Any:
    item = TABLE_LISTS[name]()
    heads = [
        n
        for n, line in enumerate(b.text.split("\n"), 1)
        if re.match(rf"\s*\[\[\s*{name}\s*\]\]", line)
    ]
    item.at = heads[i] if i < len(heads) else 0
    _check_type(b, data, dict, name, f"[[{name}]]")
    _fill(b, item, data, f"[[{name}]]")
    return item


def _check_field(b: Binding, target: Any, name: str, value: Any, key: str, where: str) -> None:
    kind = str(target.__dataclass_fields__[name].type)
    wanted: tuple[type, ...] = (str,)
    if kind.startswith(("dict", "Texts")):
        wanted = (dict,)
    elif kind.startswith("list"):
        wanted = (list,)
    elif kind.startswith("str | list"):
        wanted = (str, list)
    elif kind in ("bool", "int"):
        wanted = (bool,) if kind == "bool" else (int,)
    elif kind == "float":
        wanted = (int, float)
    if name in (
        "id",
        "to",
        "sender",
        "when",
        "by",
        "each",
        "message",
        "lost",
        "node",
    ) and kind.startswith("str"):
        wanted = (str,)
    if not isinstance(value, wanted) or (wanted == (int,) and isinstance(value, bool)):
        raise b.error(
            f"`{key}` of {where} is {_shown(value)}, and should be {_type_in_words(wanted[0])}", key
        )
    if isinstance(value, list) and not all(isinstance(x, str) for x in value):
        raise b.error(f"`{key}` of {where} is a list of texts", key)
    if (
        name in ("fields", "names")
        and isinstance(value, dict)
        and not all(isinstance(x, str) for x in value.values())
    ):
        raise b.error(f"`{key}` gives each name a text", key)
    if name in ("values", "message") and isinstance(value, dict):
        for inner in value.values():
            _check_type(b, inner, dict, key, where)


def _check_type(b: Binding, value: Any, kind: type, key: str, where: str) -> None:
    if not isinstance(value, kind):
        raise b.error(
            f"`{key}` of {where} is {_shown(value)}, and should be {_type_in_words(kind)}", key
        )


def _type_in_words(t: type) -> str:
    words = {str: "a text", dict: "a table", list: "a list", bool: "true or false"}
    return words.get(t, "a number")


def _shown(v: Any) -> str:
    text = repr(v)
    return text if len(text) < 40 else text[:38] + " …"
