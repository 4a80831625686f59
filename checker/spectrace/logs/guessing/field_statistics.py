"""Finds out which fields a log has, and guesses from their names and values what they mean.

`spectrace new --binding` drafts a binding, the file that maps a log's lines to the steps of a spec.
For that it needs to know which field names the node, and which the kind of event. In `{"host":
"n1", "what": "order.pay", "ts": 17}`, the node is `host`: it has a usual name, and few values in
the log. The kind is `what`, although that name is unusual, if most of its values name steps of the
spec. Failing that, a usual name decides, and then a field with few distinct texts.

A field is known by its *path*, such as `meta.node`, and its *subject* is what the name is about,
without endings such as `_id`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass
from difflib import get_close_matches
from functools import cached_property
from itertools import islice
from typing import Any

import msgspec

from spectrace.core.interface.machine import WrittenFloat
from spectrace.logs.files.lines import Log, json_text, no_lines_error

# The usual names of fields, for each meaning.
KINDS = ("ev", "event", "type", "kind", "name", "action", "msg")
NODES = ("node", "nid", "server", "process", "host", "replica", "instance", "pid", "id")
CLOCKS = ("vc", "clock", "vclock", "vector_clock")
SENDERS = ("from", "src", "sender", "source")
MESSAGES = ("msg", "message", "header", "meta")
RECEIVERS = ("to", "dst", "dest", "receiver", "target")
IDS = ("mid", "msg_id", "message_id", "msgId", "id")
RECEIVE_EVENT = re.compile(r"recv|receive[sd]?|deliver(?:s|ed)?|handle[sd]?|receiv", re.I)
MAX_LINES = 200_000  # lines that are read
MAX_LISTED = 12  # values listed per field
MAX_REMEMBERED = 48  # values kept per field

JSON_KINDS: dict[type, str] = {bool: "bool", int: "number", float: "number", str: "text"}
JSON_KINDS |= {list: "list", dict: "object", type(None): "null", WrittenFloat: "number"}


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
    """Statistics of the fields of a log, and the guesses that follow from them.

    n, rows       the number of lines that were read, and their fields
    count         path → the number of lines that have it
    kinds         path → how often it has each JSON type
    values        path → its first distinct values, as JSON texts, with their counts
    node, event   the paths of the node and of the kind of event, or None
    clock         the path of the vector clock, or None
    sent          how lines list the messages that they sent, or None
    receiving     the kinds of events that receive a message
    """

    def __init__(self, log: Log, steps: Collection[str] = ()) -> None:
        """Reads the log and makes the guesses. `steps` has the names of the spec's steps."""
        self.n = 0
        self.count = Counter[str]()
        self.kinds = dict[str, Counter[str]]()
        self.values: dict[str, Counter[str]] = {}
        self.rows: list[dict[str, Any]] = []
        self.header = False  # the log starts with the header of `spectrace extract`
        for line in islice(log, MAX_LINES):
            is_header = line.data.get("ev") == HEADER and isinstance(line.data.get("nodes"), list)
            if is_header and not self.n:
                self.header = True
                continue
            self.n += 1
            self.rows.append(line.data)
            self._add("", line.data)
        if not self.n:
            raise no_lines_error([log])
        # The node and the kind are among the fields that at least half of the lines have. For the
        # kind, those in nine of ten lines are preferred.
        often = [p for p in self.count if 2 * self.count[p] >= self.n and is_plain_path(p)]
        self.node = best_named([p for p in often if 0 < len(self.values[p]) <= MAX_LISTED], NODES)
        texts = [p for p in often if p != self.node and self.kinds[p]["text"]]
        kinds = sorted(
            (p for p in texts if 1 < len(self.values[p]) <= MAX_REMEMBERED),
            key=lambda p: -self.count[p],
        )
        kinds = [p for p in kinds if 10 * self.count[p] >= 9 * self.n] or kinds
        # `texts`, `few` and `kinds` are ever smaller lists of candidates for the kind of event: the
        # fields with text, those with few values, and those that also have more than one value.
        few = [p for p in texts if len(self.values[p]) <= MAX_REMEMBERED]
        self.event = (
            self._field_with_steps(few, steps)
            or best_named(kinds, KINDS)
            or best_named(few, KINDS[:2])
            or next(iter(kinds), None)
            or best_named(texts, KINDS)
        )
        self.clock = next((k for k in CLOCKS if k in self.kinds and self.kinds[k]["object"]), None)
        self.sent = self._sends()
        self.receiving = self._receiving()

    def _field_with_steps(self, paths: list[str], steps: Collection[str]) -> str | None:
        """The field that every line has, and in which most of the values name a step."""
        scores = {}
        for path in paths:
            words = self.words(path)
            hits = sum(named_step(word, steps) is not None for word in words)
            if 2 * hits > len(words) and self.count[path] == self.n:
                scores[path] = (hits, _subject(path) in KINDS)
        return max(scores, key=scores.__getitem__, default=None)

    def _sends(self) -> SentFields | None:
        """Finds the list of sent messages: the first whose items all name a receiver.

        Their id counts only if lines have a field of that name too, as a receipt would.
        """
        for p in self.count:
            rows = [x for r in self.rows if isinstance(xs := value_at(r, p), list) for x in xs]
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
        # With ids, these are the kinds whose lines all have one. Otherwise their names decide.
        if self.sent and self.sent.id and self.event:
            rows = [(json_text(value_at(r, self.event)), self.sent.id in r) for r in self.rows]
            with_id = {ev for ev, has in rows if has}
            without = {ev for ev, has in rows if not has}
            return with_id - without
        return got

    def _add(self, path: str, x: dict[str, Any]) -> None:
        """Counts the fields of an object at `path`, down to three levels, but not inside clocks."""
        for key, value in x.items():
            p = f"{path}.{key}" if path else key
            self.count[p] += 1
            self.kinds.setdefault(p, Counter())[JSON_KINDS[type(value)]] += 1
            seen = self.values.setdefault(p, Counter())
            # One value more than MAX_REMEMBERED is kept, which shows that the field has too many.
            if not isinstance(value, dict | list) and (
                len(seen) <= MAX_REMEMBERED or json_text(value) in seen
            ):
                seen[json_text(value)] += 1
            if isinstance(value, dict) and p.count(".") < 2 and key not in CLOCKS:
                self._add(p, value)

    @cached_property
    def node_events(self) -> set[tuple[str, str]]:
        """The nodes, each with the kinds of events that it logs."""
        if self.node is None or self.event is None:
            return set()
        return {(str(value_at(r, self.node)), str(value_at(r, self.event))) for r in self.rows}

    def find_same_spelling(self, path: str, others: list[str]) -> str:
        """The field that names the same things as `path` in the way that the other fields do.

        A line may have a node's name and its id, while other fields refer to nodes by id.
        """
        wanted = {value for other in others for value in self.values[other]}
        if not wanted or not wanted.isdisjoint(self.values[path]):
            return path
        for candidate, values in self.values.items():
            # Two names for the same things occur equally often.
            is_alias = sorted(values.values()) == sorted(self.values[path].values())
            if is_alias and candidate not in others and wanted <= values.keys():
                return candidate
        return path

    def events(self) -> Counter[str]:
        """The number of events of each kind."""
        kinds = [value_at(row, self.event) for row in self.rows] if self.event else []
        return Counter(json_text(kind) for kind in kinds if kind is not None)

    def words(self, path: str) -> list[str]:
        """The distinct strings in a field."""
        decoded = map(msgspec.json.decode, self.values[path] if self.kinds[path]["text"] else ())
        return [x for x in decoded if isinstance(x, str)]


def best_named(paths: list[str], names: tuple[str, ...]) -> str | None:
    """Returns the least nested field with one of these names; `pid` and `id` are a last resort."""
    known = [p for p in paths if _subject(p) in names]
    return min(
        known,
        key=lambda p: (_subject(p) in ("pid", "id"), p.count("."), names.index(_subject(p))),
        default=None,
    )


def named_step(word: str, steps: Collection[str]) -> str | None:
    """The step that a word names, perhaps after a prefix: `order.pay` names `Pay`."""
    by_name = {normalize(step): step for step in steps}
    parts = re.split(r"[^a-z0-9]+", _snake_case(word))
    endings = ("".join(parts[i:]) for i in range(len(parts)))
    return next((by_name[ending] for ending in endings if ending in by_name), None)


def _snake_case(name: str) -> str:
    """Converts to snake case: `currentTerm` and `CurrentTerm` become `current_term`."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).lower()


def _subject(path: str) -> str:
    """What a field is about: `x.nodeId`, `x.node_name` and `node.id` all give "node"."""
    parent, _, last = path.rpartition(".")
    word = _snake_case(last)
    if word in ("id", "name") and parent and _subject(parent) in NODES:
        return _subject(parent)
    for end, names in (("_id|_name|_node|_server", NODES + SENDERS), ("_name|_type|_kind", KINDS)):
        if (of := re.sub(f"({end})$", "", word)) in names:
            return of
    return word


def is_plain_path(path: str) -> bool:
    """Can an expression name this field with dots alone?"""
    return all(part.isidentifier() for part in path.split("."))


def value_at(row: Any, path: str) -> Any:
    for key in path.split("."):
        row = row.get(key) if isinstance(row, dict) else None
    return row


def similar_field(name: str, stats: FieldStatistics, excluded: tuple[str, ...] = ()) -> str | None:
    """The field with the most similar name, ignoring fields nested in one of `excluded`."""
    ends: dict[str, str] = {}
    for p in sorted(stats.count, key=lambda p: p.count("."), reverse=True):
        *outer, last = p.split(".")
        if is_plain_path(p) and set(outer).isdisjoint(excluded):
            ends[normalize(last)] = p
    # `ends` maps the last part of a path to the least nested field with it. If no name is close,
    # one with a prefix will do: `current_term` for `term`.
    matches = get_close_matches(normalize(name), ends, 1, 0.75)
    if matches:
        return ends[matches[0]]
    ending = "_" + _snake_case(name)
    longer = (p for p in ends.values() if _snake_case(p.rsplit(".", 1)[-1]).endswith(ending))
    return next(longer, None)


def normalize(name: str) -> str:
    return "".join(c for c in name.lower() if c.isalnum())
