"""The file format of bindings, which map the lines of a log to a spec.

A binding is a TOML file that the user writes for `validate`:

    [names]
    self = "RM = node"              # the field `node` is the spec's `self`, of type RM

    [after]
    "rm_state[self]" = "state"      # after each event, this equals the field `state`

    [[event]]
    when = "ev == 'prepare'"        # a line for which this holds
    do = "Prepare"                  # stands for this step of the spec

Each dataclass here is one kind of table, and its attributes are the keys, with their defaults. Most
strings are expressions over the fields of a line (expressions.py), in which `missing` is the value
of an absent field. This module only checks keys and types. Errors name the line of the binding
where possible. Unknown keys are errors.

../validation/rules.py interprets the tables. `spectrace docs validate` explains them with examples,
and docs/reference/bindings.md lists all keys.
"""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field, is_dataclass
from math import inf
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import arguments
from spectrace.core.interface.files import TomlFile, read_toml
from spectrace.core.interface.reports import truncate

# a table whose values are expressions or constants
Texts = dict[str, Any]
WITHOUT_FIELDS = {
    "file",
    "text",
    "name",
    "spec",
    "instance",
    "not_checked",
    "definitions",
    "values",
    "at_end",
}
# The groups have the field of `_["a"]` or `a`. Strings, and parts such as `.a`, are skipped.
FIELD_TOKEN = re.compile(r"""\b_\[\s*['"](\w+)['"]|"[^"]*"|'[^']*'|\.\w+|(\w+)""")


@dataclass
class EventSection:
    """An `[[event]]`: the steps that the lines matching `when` stand for, and what to compare.

    `before` and `after` map expressions of the spec to the fields that they must equal.
    """

    name: str = ""
    when: str = "true"
    do: str | list[str] = ""  # its steps; empty if the event only reports the state
    args: Texts = field(default_factory=dict)
    before: Texts = field(default_factory=dict)
    after: Texts = field(default_factory=dict)
    require: list[str] = field(default_factory=list)  # conditions on the state after the event
    require_before: list[str] = field(default_factory=list)
    set: Texts = field(default_factory=dict)  # the initial values that it gives
    where: str = ""  # for TLA+: a condition on the arguments of each step
    # also apply the binding's top-level [before] and [after]; "before": both before the steps
    observe: bool | str = True
    sends: bool = True  # also compare the sent messages, as [send] describes them
    at: int = 0  # the line of this table in the binding; 0 if unknown


@dataclass
class SilentSteps:
    """A `[[silent]]`: steps that are not logged."""

    do: str = ""
    when: str = "true"  # they may happen before events that match this
    args: Texts = field(default_factory=dict)
    where: str = ""
    limit: int = 1_000_000  # in total
    run: int = 1  # in a row
    at: int = 0  # the line of this table in the binding; 0 if unknown


@dataclass
class UnloggedSteps:
    """`[unlogged]`: a step that a killed process may have taken without logging it."""

    when: str = "false"  # matches the event with which the process restarts
    do: str | list[str] = ""  # the candidates for the step
    args: Texts = field(default_factory=dict)


@dataclass
class Sends:
    """`[send]`: where a line has the messages that its event sent."""

    each: str = "[]"  # their list
    as_: str = "it"  # the name of one item, in the expressions below
    message: str = "it"
    id: str | None = None
    to: str | None = None
    lost: str = "false"  # a condition under which the message never arrives
    complete: bool = True  # the list omits no message


@dataclass
class Receives:
    """`[receive]`: where a line has the message that its event received."""

    when: str = "false"
    message: str = "msg"
    id: str | None = None
    sender: str | None = None
    open: bool = False  # it may come from outside the log, so it need not have been sent


@dataclass
class RequestSection:
    """The lines at which a node gets one of the requests that the spec's settings declare."""

    name: str = ""
    when: str = "true"
    id: str | None = None  # pairs it with its reply; without one, a node has one open request
    args: Texts = field(default_factory=dict)  # by default, the fields with their names
    at: int = 0  # the line of this table in the binding; 0 if unknown

    @property
    def title(self) -> str:
        return f"request {self.name}"


@dataclass
class ReplySection:
    """The lines at which a node replies to requests."""

    when: str = "true"
    each: str | None = None  # a list of replies; `id` and `value` call one of them `it`
    id: str | None = None
    value: str | None = None
    status: str = "ok"  # or "refused" or "unknown"; it is no expression
    at: int = 0  # the line of this table in the binding; 0 if unknown

    @property
    def title(self) -> str:
        return f"reply {self.status}"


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
    uncertainty: float | str = 0.0  # in the unit of `time`, or with a unit, as in "5ms"
    offsets: Texts = field(default_factory=dict)  # by node, how far its clock is ahead
    max_offset: float | str = 0.0  # find further offsets, which differ by at most so much
    until: str = "missing"  # by time: the end of an event that took effect after its `time`
    lateness: float = 10.0  # seconds that a span of a followed log waits for earlier ones
    shuffled: bool = False  # with clocks: the lines may be in any order
    lazy: bool = False  # try another order only where nothing else explains an event
    # merge several files by `time`; with clocks, `time` orders concurrent events
    merge: bool = False
    # by time: only events that meet this condition may take effect later than they are logged
    loose: str = "true"
    sent: str = "missing"  # by time: the id of the message that an event sends
    # the id that it receives; if no earlier line has sent that, the event is not postponed
    received: str = "missing"
    # Not a key of the file. It is set if a binding has no `by`, and a single log has vector clocks,
    # which its lines must then not contradict.
    checks_clocks: bool = False
    # Nor is this. If `extract` has merged logs with equal times, it numbers them, by file name.
    tied_logs: dict[str, int] = field(default_factory=dict)


@dataclass
class AgreeSection:
    """A consistency rule for facts that no variable of the spec holds.

    Events with equal values of `of` must have equal values of `field`, where both are present.
    """

    of: str = "missing"
    field: str = "missing"
    at: int = 0  # the line of this table in the binding; 0 if unknown


@dataclass
class GroupSection:
    """Lines that form one event."""

    by: str | None = None  # consecutive lines with the same value of this
    begin: str | None = None  # or the lines from one that matches this
    end: str | None = None  # to one that matches this
    per: str = "node"  # the node of a line; the lines of each node are grouped separately


@dataclass
class Binding(TomlFile):
    """A whole binding. `instance` names the instance of the spec that the other keys modify."""

    instance: str | None = None
    spec: str | None = None
    per: str | None = None  # a sort whose identities are checked one by one
    lines: str = "true"  # a condition on the first lines of a log; chooses among several bindings
    sizes: dict[str, Any] = field(default_factory=dict)  # of sorts and parameters
    faults: list[str] = field(default_factory=list)  # such as "crash(Server) <= 10"
    volatile: list[str] = field(default_factory=list)  # variables that a crash resets
    durable: list[str] = field(default_factory=list)  # and those that it keeps
    fields: dict[str, str] = field(default_factory=dict)  # names for expressions over fields
    definitions: str = ""  # of TLA+, for the expressions of the binding
    names: dict[str, str] = field(default_factory=dict)
    # type → spelling in the log → value in the spec
    values: dict[str, dict[str, str]] = field(default_factory=dict)
    ignore: list[str] = field(default_factory=list)  # conditions on lines that are skipped
    before: Texts = field(default_factory=dict)
    after: Texts = field(default_factory=dict)
    at_end: list[str] = field(default_factory=list)  # conditions on the state after the last line
    message: dict[str, dict[str, Any]] = field(default_factory=dict)
    send: Sends = field(default_factory=Sends)
    receive: Receives = field(default_factory=Receives)
    order: OrderSection = field(default_factory=OrderSection)
    group: GroupSection = field(default_factory=GroupSection)
    event: list[EventSection] = field(default_factory=list)
    silent: list[SilentSteps] = field(default_factory=list)
    request: list[RequestSection] = field(default_factory=list)
    reply: list[ReplySection] = field(default_factory=list)
    agree: list[AgreeSection] = field(default_factory=list)
    unlogged: UnloggedSteps = field(default_factory=UnloggedSteps)
    skip: list[str] = field(default_factory=list)  # properties that are not checked
    states: int = 20_000  # limit on the states that explain a prefix of the log
    repeat: int = 64  # limit on the repetitions of `*` in one event
    not_checked: list[str] = field(default_factory=list)  # what the user means to leave unchecked

    @property
    def states_order(self) -> bool:
        """Does the binding say how the events are ordered?"""
        return self.order.by != "file" or self.order.merge or "by" in self.data().get("order", {})

    def reads_field(self, name: str) -> bool:
        """Does an expression name this field of a line? It needs no spec, unlike compiling them."""
        pending: list[Any] = [self]
        for part in pending:
            if is_dataclass(part):
                pending += [x for key, x in vars(part).items() if key not in WITHOUT_FIELDS]
            elif isinstance(part, dict | list):
                pending += part.values() if isinstance(part, dict) else part
            elif isinstance(part, str) and any(name in x for x in FIELD_TOKEN.findall(part)):
                return True
        return False


def load_binding(path: str | Path) -> Binding:
    """The binding in a file. Raises UsageError."""
    return parse_binding(read_toml(path), str(path))


def parse_binding(text: str, file: str = "<binding>") -> Binding:
    """Parses a binding. Raises UsageError."""
    binding = Binding(file, text)
    _fill(binding, binding, binding.data(), "the binding")
    if binding.order.shuffled and "by" not in binding.data()["order"]:
        binding.order.by = "clock"
    _check_durations(binding)
    for rule in binding.agree:
        if "missing" in (rule.of, rule.field):
            raise binding.error("[[agree]] needs both `of` and `field`", rule.at)
    if bool(binding.request) != bool(binding.reply):
        first = (binding.request or binding.reply)[0]
        raise binding.error("[[request]] and [[reply]] need each other", first.at)
    for request in binding.request:
        if not all(isinstance(text, str) for text in request.args.values()):
            raise binding.error("`args` of [[request]] should map names to strings", request.at)
    return binding


def format_toml(value: Any) -> str:
    """A scalar or a table of scalars, as a binding has it."""
    if not isinstance(value, dict):
        return json.dumps(value, ensure_ascii=False)
    keys = (x if re.fullmatch(r"[\w-]+", x, re.ASCII) else format_toml(x) for x in value)
    return "{ " + ", ".join(map("{} = {}".format, keys, map(format_toml, value.values()))) + " }"


def read_duration(text: str) -> float | None:
    """The seconds in a text such as `-5ms`."""
    seconds = arguments.read_duration(text.removeprefix("-").removeprefix("+"))
    return seconds and (-seconds if text.startswith("-") else seconds)


def _check_durations(binding: Binding) -> None:
    order = binding.order
    durations = [("uncertainty", order.uncertainty), ("max_offset", order.max_offset)]
    for key, given in durations + [("offsets", x) for x in order.offsets.values()]:
        number: Any = read_duration(given) if isinstance(given, str) else given
        # An infinite uncertainty leaves the order of different nodes open.
        is_number = type(number) in (int, float) and (abs(number) < inf or key == "uncertainty")
        if not is_number or (number < 0 and key != "offsets"):
            what = f"`{key}` of [order] is {truncate(repr(given), 40)}, which is no duration"
            raise binding.error(what, key, 'write a number, or one with a unit: "5ms"')


def make_binding(keys: dict[str, Any], file: str) -> Binding:
    """A binding with only the INSTANCE_KEYS among these. Raises UsageError."""
    binding = Binding(file, "")
    _fill(binding, binding, {key: keys[key] for key in INSTANCE_KEYS if key in keys}, "the trace")
    return binding


INSTANCE_KEYS = ("instance", "sizes", "faults", "volatile", "durable")
TABLE_LISTS: dict[str, type] = {
    "event": EventSection,
    "silent": SilentSteps,
    "agree": AgreeSection,
    "request": RequestSection,
    "reply": ReplySection,
}
KEYS = {"as_": "as", "sender": "from"}  # of the attributes that are called differently
TOML_TYPES: dict[str, tuple[type, ...]] = {  # by the annotation of an attribute
    "str": (str,),
    "str | None": (str,),
    "str | list": (str, list),
    "list": (list,),
    "dict": (dict,),
    "Texts": (dict,),
    "bool": (bool,),
    "bool | str": (bool, str),
    "int": (int,),
    "float": (int, float),
    "float | str": (int, float, str),
}
# In TOML, a key at the bottom of the file belongs to the last table.
MOVE_UP = "move it up, above the first line in [brackets]"
BY_TIME = 'write `by = "time"` in [order]'
INTERNAL = {"file", "text", "at", "checks_clocks", "tied_logs"}  # attributes that are no keys
TYPE_NAMES = {str: "a string", dict: "a table", list: "a list", bool: "true or false"}


def _fill(binding: Binding, target: Any, data: dict[str, Any], where: str) -> None:
    """Sets the attributes of `target` from a TOML table, and checks their types."""
    fields = {KEYS.get(name, name): f for name, f in target.__dataclass_fields__.items()}
    keys = sorted(fields.keys() - INTERNAL)
    for key, value in data.items():
        if isinstance(value, dict) and isinstance(value.get("at_end"), list):
            raise binding.error(f"`at_end` is inside [{key}]", "at_end", MOVE_UP)
        if key not in keys and key in Binding.__dataclass_fields__.keys() - INTERNAL:
            raise binding.error(f"{where} has no `{key}`", key, MOVE_UP)
        binding.check_key(key, keys, where)
        name = fields[key].name
        if is_dataclass(getattr(target, name)):
            _check_type(binding, value, (dict,), key, where)
            _fill(binding, getattr(target, name), value, f"[{name}]")
        elif target is binding and name in TABLE_LISTS:
            _check_type(binding, value, (list,), key, where)
            for table, at in zip(value, binding.find_tables(name), strict=False):
                _check_type(binding, table, (dict,), name, f"[[{name}]]")
                item = TABLE_LISTS[name](at=at)
                _fill(binding, item, table, f"[[{name}]]")
                getattr(binding, name).append(item)
        else:
            # An annotation is a string here, such as "list[str]".
            _check_type(binding, value, TOML_TYPES[fields[key].type.partition("[")[0]], key, where)
            _check_items(binding, value, key, where)
            setattr(target, name, value)


def _check_items(binding: Binding, value: Any, key: str, where: str) -> None:
    if key == "observe" and value not in (True, False, "before"):
        raise binding.error(f'`observe` of {where} should be true or false, or "before"', key)
    if isinstance(value, list) and not all(isinstance(x, str) for x in value):
        raise binding.error(f"`{key}` of {where} should be a list of strings", key)
    for inner in value.values() if isinstance(value, dict) else ():
        if key in ("fields", "names") and not isinstance(inner, str):
            raise binding.error(f"`{key}` should map names to strings", key)
        if key in ("values", "message"):
            _check_type(binding, inner, (dict,), key, where)


def _check_type(
    binding: Binding, value: Any, wanted: tuple[type, ...], key: str, where: str
) -> None:
    if type(value) not in wanted:
        what = f"{truncate(repr(value), 40)}, but should be {TYPE_NAMES.get(wanted[0], 'a number')}"
        raise binding.error(f"`{key}` of {where} is {what}", key)
