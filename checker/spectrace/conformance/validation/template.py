"""Writes a first binding for a log, as a commented TOML file.

With a spec, it guesses the meaning of fields from their names. Guesses are comments, or marked
with `?`.
"""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass
from difflib import get_close_matches
from itertools import islice
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.conformance.logs.lines import Log
from spectrace.core.typed import types
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.model import Model

KINDS = ("ev", "event", "type", "kind", "name", "action", "msg")
NODES = ("node", "nid", "server", "process", "host", "replica", "instance", "pid", "id")
CLOCKS = ("vc", "clock", "vclock", "vector_clock")
SENDERS = ("from", "src", "sender", "source")
MESSAGES = ("msg", "message", "header", "meta")
RECEIVERS = ("to", "dst", "dest", "receiver", "target")
IDS = ("mid", "msg_id", "message_id", "msgId", "id")
RECEIVE_EVENT = re.compile(r"recv|receive[sd]?|deliver(?:s|ed)?|handle[sd]?|receiv", re.I)
RESTART_EVENT = re.compile(r"restart|recover|reboot", re.I)
DEFAULT_NUMBER = 100  # a value for parameters that the log does not give
MAX_LINES = 200_000  # lines that are read
MAX_LISTED = 12  # values listed per field
MAX_REMEMBERED = 48  # values kept per field


@dataclass
class SentFields:
    """How lines report sent messages."""

    path: str  # the field with the list of messages
    rows: list[dict[str, Any]]  # the items of all these lists
    to: str  # the field of an item with the receiver
    message: str | None  # the field with the content
    id: str | None  # the field with the id


HEADER = "meta"  # the kind of the first line that `spectrace extract` writes


class FieldStatistics:
    """Statistics of the fields in a log: how often each path occurs, its kinds of values, and its
    values if they are few.
    """

    def __init__(self, log: Log) -> None:
        self.n = 0
        self.count = Counter[str]()
        self.kinds = dict[str, Counter[str]]()
        self.values: dict[str, Counter[str]] = {}
        self.rows: list[dict[str, Any]] = []
        self.header = False  # the log starts with the header of `spectrace extract`
        for line in islice(log, MAX_LINES):
            if (
                not self.n
                and line.data.get("ev") == HEADER
                and isinstance(line.data.get("nodes"), list)
            ):
                self.header = True
                continue
            self.n += 1
            self.rows.append(line.data)
            self._add("", line.data)
        if not self.n:
            raise UsageError(f"{log.name}: there are no lines to read")
        often = [
            p
            for p in self.count
            if 2 * self.count[p] >= self.n and all(x.isidentifier() for x in p.split("."))
        ]
        self.node = _best_named([p for p in often if 0 < len(self.values[p]) <= MAX_LISTED], NODES)
        texts = [p for p in often if p != self.node and self.kinds[p]["text"]]
        kinds = sorted(
            (p for p in texts if 1 < len(self.values[p]) <= MAX_REMEMBERED),
            key=lambda p: -self.count[p],
        )
        kinds = [p for p in kinds if 10 * self.count[p] >= 9 * self.n] or kinds
        self.event = (
            _best_named(kinds, KINDS) or next(iter(kinds), None) or _best_named(texts, KINDS)
        )
        self.clock = next((k for k in CLOCKS if k in self.kinds and self.kinds[k]["object"]), None)
        self.sent = self._sends()
        self.receiving = self._receiving()

    def _sends(self) -> SentFields | None:
        """The list of sent messages, if there is one."""
        for p in self.count:
            rows = [x for r in self.rows if isinstance(xs := _at(r, p), list) for x in xs]
            if rows and all(isinstance(x, dict) for x in rows):
                have = set.intersection(*(set(x) for x in rows))
                to, what, mid = (
                    next((n for n in names if n in have), None)
                    for names in (RECEIVERS, MESSAGES, IDS)
                )
                if to:
                    return SentFields(p, rows, to, what, mid if mid in self.count else None)
        return None

    def _receiving(self) -> set[str]:
        """The kinds of events that receive a message."""
        got = {ev for ev in self.events() if RECEIVE_EVENT.fullmatch(ev.strip('"'))}
        if self.sent and self.sent.id and self.event:
            rows = [(_text(_at(r, self.event)), self.sent.id in r) for r in self.rows]
            with_id = {ev for ev, has in rows if has}
            without = {ev for ev, has in rows if not has}
            return with_id - without
        return got

    def _add(self, path: str, x: dict[str, Any]) -> None:
        for key, value in x.items():
            p = f"{path}.{key}" if path else key
            self.count[p] += 1
            self.kinds.setdefault(p, Counter())[_json_kind(value)] += 1
            seen = self.values.setdefault(p, Counter())
            if not isinstance(value, dict | list) and (
                len(seen) <= MAX_REMEMBERED or _text(value) in seen
            ):
                seen[_text(value)] += 1
            if isinstance(value, dict) and p.count(".") < 2 and key not in CLOCKS:
                self._add(p, value)

    def events(self) -> Counter[str]:
        """The number of events of each kind."""
        return (
            Counter(_text(x) for r in self.rows if (x := _at(r, self.event)) is not None)
            if self.event
            else Counter()
        )

    def words(self, path: str) -> list[str]:
        """The distinct strings in a field."""
        return (
            [x for v in self.values[path] if isinstance(x := msgspec.json.decode(v), str)]
            if self.kinds[path]["text"]
            else []
        )


def _best_named(paths: list[str], names: tuple[str, ...]) -> str | None:
    """The least nested of the fields with one of these names."""
    known = [p for p in paths if _subject(p) in names]
    return min(
        known,
        key=lambda p: (_subject(p) in ("pid", "id"), p.count("."), names.index(_subject(p))),
        default=None,
    )


def _snake_case(name: str) -> str:
    """Converts to snake case: `currentTerm` and `CurrentTerm` become `current_term`."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).lower()


def _subject(path: str) -> str:
    """What a field is about, by its name: `x.nodeId`, `x.node_name` and `node.id` all give
    "node".
    """
    parent, _, last = path.rpartition(".")
    word = _snake_case(last)
    if word in ("id", "name") and parent and _subject(parent) in NODES:
        return _subject(parent)
    for end, names in (("_id|_name|_node|_server", NODES + SENDERS), ("_name|_type|_kind", KINDS)):
        if (of := re.sub(f"({end})$", "", word)) in names:
            return of
    return word


def _at(row: Any, path: str) -> Any:
    for key in path.split("."):
        row = row.get(key) if isinstance(row, dict) else None
    return row


def _json_kind(x: Any) -> str:
    names = {
        bool: "bool",
        int: "number",
        float: "number",
        str: "text",
        list: "list",
        dict: "object",
    }
    return "null" if x is None else names[type(x)]


def _text(x: Any) -> str:
    return msgspec.json.encode(x).decode()


def make_template(file: str, model: Model | None) -> str:
    """The text of a binding for a log. Raises UsageError."""
    stats = FieldStatistics(Log(file))
    parts = [
        _head(stats, file, model),
        _fields(stats),
        _sizes(stats, model),
        _order(stats),
        _after_section(stats, model),
        _messages(stats, model),
    ]
    parts.append(_events(stats, model))
    return "\n".join(x for part in parts for x in part) + "\n"


def _head(stats: FieldStatistics, file: str, model: Model | None) -> list[str]:
    top = [
        f"# Made from {stats.n:,} lines of {file}. Lines with ? are guesses; "
        "`spectrace docs validate` explains the format."
    ]
    crashing = [f'"crash({p}) <= 10"' for p in _crashing(stats, model)] if model else []
    faults = [f"faults = [{', '.join(crashing)}]  # ?"] if crashing else []
    ignored = [f"""ignore = ["ev == '{HEADER}'"]"""] if stats.header else []
    return [*top, f'spec = "{model.name}"' if model else '# spec = "NAME"', *faults, *ignored, ""]


def _crashing(stats: FieldStatistics, model: Model) -> list[str]:
    """The processes of nodes that restart in the log."""
    known = {_normalize(n): n for n, p in model.processes.items() if p.ident is None}
    other = [n for n, p in model.processes.items() if p.ident is not None]
    rows = [
        r
        for r in stats.rows
        if stats.event and isinstance(ev := _at(r, stats.event), str) and RESTART_EVENT.match(ev)
    ]
    nodes = {_normalize(str(_at(r, stats.node))) for r in rows} if stats.node else set()
    return sorted({p for n in nodes for p in ([known[n]] if n in known else other)})


def _fields(stats: FieldStatistics) -> list[str]:
    out = [f"# {'field':30} {'lines':>8}  values"]
    for p, n in sorted(stats.count.items()):
        seen = stats.values[p]
        shown = ", ".join(seen if len(seen) <= MAX_LISTED else [*list(seen)[:3], "…"])
        out.append(
            f"# {p:30} {n:>8,}  {' or '.join(stats.kinds[p])}{': ' + shown[:90] if shown else ''}"
        )
    return [*out, ""]


def _sizes(stats: FieldStatistics, model: Model | None) -> list[str]:
    out = ["[sizes]"]
    singles = _single_processes(stats, model)
    for name in model.sorts if model else []:
        close = _similar_field(name, stats)
        source = stats.node if name in model.processes and stats.node else close  # type: ignore[union-attr]
        if source and source == stats.node and singles:
            others = [n for n in stats.words(source) if n not in singles]
            out.append(f"{name} = {_text(others)}  # ?")
        else:
            out.append(
                f'{name} = {{ from = "{source}" }}  # ?'
                if source
                else f"{name} = 1  # ? how many; or their names"
            )
    for name, param in model.params.items() if model else ():
        close = _similar_field(name.removeprefix("max_"), stats, MESSAGES) or _similar_field(
            name.removeprefix("max_"), stats
        )
        most = f"len({close})" if close and stats.kinds[close]["list"] else close
        if most and isinstance(param.type, types.Int):
            out.append(f'{name} = {{ max = "{most}", plus = 1 }}  # ?')
        else:
            needed = f"{name} = {_some_value(param.type)}  # ? the log does not say it"
            out.append(needed if param.default is None else f"# {name} = …")
    process = _self_process(model)
    node = stats.node or (_similar_field(process, stats) if process else None)
    which = f"{node} if {node} not in {_format_list(singles)} else null" if singles else node
    names = []
    if process and node:
        guess = "" if stats.node and not singles else "  # ?"
        names.append(f'self = "{process} = {which}"{guess}')
    if model:
        names += _parameters(stats, model)
    return [*out, *(["", "[names]", *names] if names else []), ""]


def _parameters(stats: FieldStatistics, model: Model) -> list[str]:
    """The parameters of global actions, with fields of similar names.

    An argument without a field is tried with all values.
    """
    out: dict[str, str] = {}
    for a in model.actions:
        for name, t in [] if a.process or a.receive else [(base_name(n), t) for n, t in a.params]:
            source = _field_of(name, t, stats)
            kind = (t.name or "int") if isinstance(t, types.Int) else types.show(t)
            out.setdefault(
                name, f'{name} = "{kind} = {source}"  # ?' if source else f'# {name} = "{kind} = …"'
            )
    return list(out.values())


def _field_of(name: str, t: types.Type, stats: FieldStatistics) -> str | None:
    """The field for a parameter: one with its name, else with the name of its type, else with a
    similar name or, for a name of one letter, with that first letter.
    """
    like = [
        p
        for p in stats.count
        if p not in ("i", "at", "ts") and p.isidentifier() and _fits(stats.kinds[p], t)
    ]
    kind = types.show(t)
    same = (
        [p for p in like if _normalize(p) == _normalize(kind)]
        if not isinstance(t, types.Sort)
        else []
    )
    first = sorted(p for p in like if len(name) == 1 and p[0] == name)
    if name in like:
        return name
    if same or first:
        return [*same, *first][0]
    return _similar_field(name, stats) if len(name) > 1 else None


def _some_value(t: types.Type) -> str:
    """A value for a parameter without a default."""
    if isinstance(t, types.Bool):
        return "false"
    if isinstance(t, types.Enum):
        return _text(t.members[0])
    return str(DEFAULT_NUMBER)


def _self_process(model: Model | None) -> str | None:
    """The process that `self` stands for."""
    return next((p for p in model.processes if p in model.sorts), None) if model else None


def _single_processes(stats: FieldStatistics, model: Model | None) -> list[str]:
    """Nodes that are named like singleton processes.

    These have no identity, so `self` does not apply to them.
    """
    single = {
        _normalize(n) for n, p in (model.processes if model else {}).items() if p.ident is None
    }
    return [n for n in (stats.words(stats.node) if stats.node else ()) if _normalize(n) in single]


def _format_list(words: list[str]) -> str:
    return "[" + ", ".join(f"'{w}'" for w in words) + "]"


def _order(stats: FieldStatistics) -> list[str]:
    by = (
        ['by = "clock"', f'clock = "{stats.clock}"']
        if stats.clock
        else ['by = "file"  # or "clock", "pairs", "time"']
    )
    return ["[order]", *by, *([f'node = "{stats.node}"'] if stats.node else []), ""]


def _after_section(stats: FieldStatistics, model: Model | None) -> list[str]:
    """The variables of the spec, with fields of similar names or the same values."""
    out = ["[after]"]
    written = dict[str, dict[str, str]]()
    singles = _single_processes(stats, model)
    for name, v in (model.vars if model else {}).items():
        if v.ghost:
            continue
        left = f"{name}[self]" if v.process and v.process in model.sorts else name  # type: ignore[union-attr]
        close = _similar_field(name, stats, MESSAGES)
        t = v.type.val if isinstance(v.type, types.MapOf) else v.type
        # `self` does not stand for its process
        other = left != name and v.process != _self_process(model)
        if close and (other or not _fits(stats.kinds[close], t if left != name else v.type)):
            close = None
        if isinstance(t, types.Enum):
            close = close or _field_with_members(stats, t.members)
            same = {_normalize(m): m for m in t.members}
            others = {
                w: same[_normalize(w)]
                for w in (stats.words(close) if close else [])
                if _normalize(w) in same and w not in t.members
            }
            written.setdefault(t.name, {}).update(others)
        whose = next(
            (n for n in singles if v.process and _normalize(n) == _normalize(v.process)), None
        )
        if (
            close
            and whose
            and stats.kinds[close].total()
            > sum(
                _at(r, stats.node or "") == whose for r in stats.rows if _at(r, close) is not None
            )
        ):
            close = f"{close} if {stats.node} == '{whose}' else missing"
        out.append(f'"{left}" = "{close}"  # ?' if close else f'# "{left}" = "…"')
    single = {
        _normalize(n): n for n, p in (model.processes if model else {}).items() if p.ident is None
    }
    written |= {
        single[_normalize(w)]: {w: single[_normalize(w)]}
        for w in _single_processes(stats, model)
        if w != single[_normalize(w)]
    }
    for t_name, others in written.items():
        rows = [f'{_text(w)} = "{m}"' for w, m in others.items()]
        out += ["", f"[values.{t_name}]", *rows] if rows else []
    return [*out, ""]


def _fits(kinds: Counter[str], t: types.Type) -> bool:
    """Can values of these kinds be of this type?"""
    match t:
        case types.Option(inner):
            return _fits(Counter({k: n for k, n in kinds.items() if k != "null"}), inner)
        case types.Bool():
            able = {"bool"}
        case types.Int():
            able = {"number", "text"}
        case types.Enum() | types.Sort():
            able = {"text", "number"}
        case types.Set() | types.Seq() | types.BagOf():
            able = {"list"}
        case _:
            able = {"object", "list"}
    return kinds.keys() <= able


def _field_with_members(stats: FieldStatistics, members: tuple[str, ...]) -> str | None:
    """The field whose values are mostly members of an enumeration."""
    known = {_normalize(m) for m in members}
    hits = {
        p: [_normalize(w) in known for w in stats.words(p)]
        for p in stats.count
        if p not in (stats.node, stats.event)
    }
    best = max(hits, key=lambda p: sum(hits[p]), default=None)
    return best if best and sum(hits[best]) > 1 and 2 * sum(hits[best]) >= len(hits[best]) else None


def _messages(stats: FieldStatistics, model: Model | None) -> list[str]:
    """The sections for sent and received messages."""
    if not model or not model.messages:
        return []
    return _sent_and_received(stats, model) if stats.sent else _receive_section(stats, model)


def _sent_and_received(stats: FieldStatistics, model: Model) -> list[str]:
    """[send] and [receive] for lines that list what they sent, as `EventLog` writes them."""
    s = stats.sent
    assert s
    bodies = (
        [x[s.message] for x in s.rows if isinstance(x.get(s.message), dict)] if s.message else []
    )
    with_message = [
        p
        for p in stats.count
        if stats.kinds[p]["object"] and "." not in p and p not in (stats.clock, *CLOCKS)
    ]
    inside = max(
        with_message,
        key=lambda p: len(_message_kinds([_at(r, p) for r in stats.rows if _at(r, p)], model)[1]),
        default=None,
    )
    received = [x for r in stats.rows if inside and isinstance(x := r.get(inside), dict)]
    kind, hits = _message_kinds(bodies + received, model)
    payload = inside if inside and _message_kinds(received, model)[1] else None
    out = ["[send]", f'each = "get({s.path}, [])"', 'as = "s"']
    out += [
        f'message = "s.{s.message}"'
        if kind
        else 'message = "missing"  # ? nothing but the id says which',
        f'to = "s.{s.to}"',
    ]
    out += [f'id = "s.{s.id}"'] if s.id else []
    when = (
        f"has({s.id})" if s.id else " or ".join(f"{stats.event} == {ev}" for ev in stats.receiving)
    )
    out += ["", "[receive]", f'when = "{when}"'.replace('""', '"')]
    out += [
        f'message = "{payload}"'
        if payload
        else 'message = "missing"  # nothing but the id says which'
    ]
    out += [f'id = "{s.id}"'] if s.id else []
    source = _best_named([p for p in stats.count if "." not in p], SENDERS)
    out += [f'from = "{source}"'] if source else []
    return [*out, *_message_sections(bodies + received, kind, hits, model), ""]


def _message_kinds(messages: list[Any], model: Model) -> tuple[str | None, dict[str, str]]:
    """The field that names the kind of a message, and which of its values is which message of the
    spec.
    """
    called = {_normalize(n): n for n in model.messages}
    by_field: dict[str, dict[str, str]] = {}
    for m in messages:
        for field, value in m.items():
            if isinstance(value, str) and _normalize(value) in called:
                by_field.setdefault(field, {})[value] = called[_normalize(value)]
    best = max(by_field, key=lambda field: (len(by_field[field]), field in KINDS), default=None)
    return best, by_field[best] if best else {}


def _message_sections(
    messages: list[dict[str, Any]], kind: str | None, hits: dict[str, str], model: Model
) -> list[str]:
    """A section for each kind of message, with fields of similar names."""
    out = []
    for word, name in hits.items():
        out += ["", f"[message.{name}]", f"when = {_quote(f'{kind} == {_text(word)}')}"]
        have = dict.fromkeys(k for m in messages if m.get(str(kind)) == word for k in m)
        for n, _ in model.messages[name].payload.fields:
            close = next((k for k in have if _normalize(k) == _normalize(n)), None)
            if n not in have:
                out.append(_field_guess(n, close))
    return out


def _field_guess(name: str, field: str | None) -> str:
    return f'{name} = "{field}"  # ?' if field else f'# {name} = "…"'


def _quote(text: str) -> str:
    if '"' not in text:
        return f'"{text}"'
    return f"'{text}'" if "'" not in text else _text(text)


def _receive_section(stats: FieldStatistics, model: Model) -> list[str]:
    """[receive] for lines with an object whose field names a message of the spec."""
    called = {_normalize(n): n for n in model.messages}
    candidates = [
        (p, hits)
        for p in stats.count
        if "." in p and (hits := [w for w in stats.words(p) if _normalize(w) in called])
    ]
    if not candidates:
        return []
    path, hits = max(candidates, key=lambda x: len(x[1]))
    where, kind = path.rsplit(".", 1)
    inside = [p.removeprefix(where + ".") for p in stats.count if p.startswith(where + ".")]
    arrivals = [ev.replace('"', "'") for ev in stats.events() if RECEIVE_EVENT.match(ev.strip('"'))]
    when = f"{stats.event} in [{', '.join(arrivals)}]" if arrivals else f"has({where})"
    doubt = "" if arrivals else " if such lines receive it; what they send belongs into [send]"
    out = [
        "[receive]",
        f'when = "{when}"  # ?{doubt}',
        f'message = "{where}"',
        *_sender(stats, where, inside),
    ]
    for w in hits:
        out += ["", f"[message.{called[_normalize(w)]}]", f"when = \"{kind} == '{w}'\""]
        for n, _ in model.messages[called[_normalize(w)]].payload.fields:
            close = next(
                (p for p in inside if _normalize(p.rsplit(".", 1)[-1]) == _normalize(n)), None
            )
            if n not in inside:
                out.append(_field_guess(n, close))
    return [*out, ""]


def _sender(stats: FieldStatistics, where: str, inside: list[str]) -> list[str]:
    """The field that may name the sender: in the message, or else in the line."""
    own = _best_named(inside, SENDERS)
    if own:
        return [f"# from = '{where}" + "".join(f'["{x}"]' for x in own.split(".")) + "'"]
    other = _best_named(
        [p for p in stats.count if not p.startswith(where + ".") and not stats.kinds[p]["object"]],
        SENDERS,
    )
    return ["# from = '_" + "".join(f'["{x}"]' for x in other.split(".")) + "'"] if other else []


def _events(stats: FieldStatistics, model: Model | None) -> list[str]:
    """A rule for each kind of event, with actions and handlers of similar names."""
    out: list[str] = []
    steps: dict[str, str] = {}
    arrivals = bool(stats.receiving)
    received = "receive" if not model or model.messages else ""
    for a in model.actions if model else []:
        steps[_normalize(a.receive.message if a.receive else a.name)] = (
            "receive" if a.receive else a.name
        )
    for ev, n in stats.events().most_common():
        when = f"{stats.event} == {ev}".replace('"', "'")
        # further guesses would multiply the states that explain a log
        named = steps.get(_normalize(ev), "receive") != "receive"
        close = [_normalize(ev)] if named else get_close_matches(_normalize(ev), steps, 3, 0.5)
        do = " | ".join(dict.fromkeys(steps[c] for c in close))
        if ev in stats.receiving:
            do = received
        elif arrivals:
            do = " | ".join(x for x in do.split(" | ") if x != "receive")
        if model and _normalize(ev) not in steps and RESTART_EVENT.match(ev.strip('"')):
            do = " | ".join(f"crash {p}" for p in _crashing(stats, model))
        out += [
            "[[event]]",
            f"# {n:,} lines",
            f'when = "{when}"',
            f'do = "{do}"  # ?' if do else '# do = "…"',
            "",
        ]
    if not stats.event:
        out += ["[[event]]", 'when = "true"', '# do = "…"', ""]
    if steps and model:
        every = sorted({a.name for a in model.actions})
        out.append(f"# The steps of {model.name}: {', '.join(every)}")
    return out


def _similar_field(name: str, stats: FieldStatistics, excluded: tuple[str, ...] = ()) -> str | None:
    """The field with the most similar name, ignoring fields nested in one of `excluded`."""
    ends: dict[str, str] = {}
    for p in sorted(stats.count, key=lambda p: p.count("."), reverse=True):
        if all(part.isidentifier() for part in p.split(".")) and not set(p.split(".")[:-1]) & {
            *excluded
        }:
            ends[_normalize(p.rsplit(".", 1)[-1])] = p
    matches = get_close_matches(_normalize(name), ends, 1, 0.75)
    if matches:
        return ends[matches[0]]
    return next(
        (
            p
            for p in ends.values()
            if _snake_case(p.rsplit(".", 1)[-1]).endswith("_" + _snake_case(name))
        ),
        None,
    )


def _normalize(name: str) -> str:
    return "".join(c for c in name.lower() if c.isalnum())
