"""Extracts events from text logs, by the regular expressions in a TOML file (`extract_rules`); written as NDJSON for `validate`.

Each log belongs to one node and is in order.  Between logs, messages come before their receipts; otherwise time decides.
Invariant: the result is never empty; `mismatch` explains why no line is an event.
"""

from __future__ import annotations

import gzip
import heapq
import json
import os
import re
from collections import defaultdict, deque
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.checker.conformance.events.expressions import MISSING, Costly, key_of
from spectrace.checker.conformance.events.extract_rules import Rule, Rules, read_rules
from spectrace.checker.conformance.events.line_groups import LineGroups, as_text, lookup
from spectrace.checker.conformance.events.mismatch import Mismatch
from spectrace.checker.conformance.events.regex import WATCHDOG, TooCostly, limited_searches
from spectrace.checker.conformance.logs.encodings import DAMAGED, text_of
from spectrace.checker.conformance.logs.lines import Log
from spectrace.checker.settings import Mistake

ROTATED = re.compile(r"(?P<log>.+?)(?:\.(?P<n>\d{1,4})|[-.](?P<date>\d{4}-?\d\d-?\d\d[\d_T-]*))(?:\.(?:gz|bz2|xz|zst))?")


@dataclass
class ExtractedEvent:
    """An event with its fields and time.  `after`: the event that sent the message it receives.  `done`: it has its place in the
    merged order."""

    fields: dict[str, Any]
    time: float
    after: ExtractedEvent | None = None
    done: bool = field(default=False)


def extract(rules: Rules, paths: list[Path]) -> Iterator[dict[str, Any]]:
    """The events of some logs in one order, after a header line.  `-` is standard input.  Raises Mistake."""
    names = _log_names(paths)
    readers = [_LogReader(rules, path, name) for path, name in zip(paths, names, strict=True)]
    with limited_searches():
        logs = [[e for r in pieces for e in r.events()] for pieces in _rotated(readers)]
        if not any(r.lines for r in readers):
            raise Mistake(f"there is nothing in {', '.join(names)}")
        if not any(logs):
            raise Mismatch(rules, [(r.name, r.sample) for r in readers]).mistake()
        _pair_messages(rules, [e for events in logs for e in events])
    nodes = sorted({key_of(e.fields.get("node")) for events in logs for e in events} - {MISSING}, key=str)
    yield {"i": 1, "ev": "meta", **rules.meta, "nodes": nodes}
    for i, e in enumerate(_merged(logs), 2):
        yield {"i": i, **e.fields}


def _log_names(paths: list[Path]) -> list[str]:
    """The names of the logs in events: file names, with as many folders as are needed to tell them apart."""
    known = [Path(os.path.abspath(p)).parts for p in paths]
    most = max(map(len, known), default=1)
    n = next((n for n in range(1, most) if len({x[-n:] for x in known}) == len(set(known))), most)
    return ["/".join(x[-n:]) if len({y for y in known if y[-1] == x[-1]}) > 1 else x[-1] for x in known]


def _rotated(readers: list[_LogReader]) -> list[list[_LogReader]]:
    """Groups rotated files by log, oldest first: `app.log.2.gz`, `app.log.1`, `app.log`.  They share the tables of `learn`."""
    given = {r.path.absolute(): r for r in readers}
    pieces: dict[Path, list[tuple[tuple[int, str], _LogReader]]] = {path: [((1, ""), r)] for path, r in given.items()}
    for path, reader in given.items():
        found = ROTATED.fullmatch(path.name)
        main_log = path.with_name(found["log"]) if found else path
        if found and main_log in given:
            age = (-int(found["n"]), "") if found["n"] else (0, found["date"])
            pieces[main_log].append((age, reader))
            del pieces[path]
            reader.main_log = given[main_log].path
            reader.known = given[main_log].known
    return [[r for _, r in sorted(found, key=lambda x: x[0])] for found in pieces.values()]


class _LogReader:
    """One log while it is read."""

    def __init__(self, rules: Rules, path: Path, name: str) -> None:
        self.rules, self.path, self.name = rules, path, name
        self.main_log = path  # for a rotated file: the log that it belongs to
        self.groups = LineGroups(rules)
        self.kinds = [(r, [(part, p.search, p.pattern) for part, p in r.match]) for r in rules.events]
        self.known: dict[str, Any] = defaultdict(dict)  # tables filled by `learn`
        self.lines, self.time = 0, 0.0
        self.sample: list[tuple[int, str]] = []  # the first lines, for `mismatch`

    def events(self) -> Iterator[ExtractedEvent]:
        named = self._file_groups()
        for number, text in enumerate(self._text(), 1):
            if not text or text.isspace():
                continue
            self.lines += 1
            if self.lines <= 200:
                self.sample.append((number, text))
            WATCHDOG.number += 1
            try:
                for groups in self.groups.all(text, {**self.known, **named}):
                    if (found := self._event(number, groups)) is not None:
                        yield found
            except (TooCostly, Costly) as why:
                raise Mistake(f"{self.name}:{number}: {self._pattern_place()}{why}") from None
            finally:
                WATCHDOG.pattern = ""

    def _event(self, number: int, groups: dict[str, Any]) -> ExtractedEvent | None:
        """The event in a line, if there is one."""
        for rule, parts in self.kinds:
            fields = dict(groups)
            for part, search, pattern in parts:
                WATCHDOG.pattern = pattern
                if (found := search(as_text(lookup(groups, part)))) is None:
                    break
                fields.update({k: v for k, v in found.groupdict().items() if v is not None})
            else:
                if rule.when(fields):
                    return self._apply_rule(rule, fields, groups, number)
        return None

    def _apply_rule(self, rule: Rule, fields: dict[str, Any], groups: dict[str, Any], number: int) -> ExtractedEvent | None:
        """Stores what the rule learns from a line, and returns the event; None if the rule gives no fields."""
        given = {k: _copied(g(fields)) for k, g in (self.rules.give | rule.give).items()} if rule.give else {}
        for table, key, value in [(t, key_of(k(fields)), _copied(v(fields))) for t, (k, v) in rule.learn.items()]:
            self.known[table][key] = value
        if not rule.give:
            return None
        if str(self.path) == "-" and "node" in given and given["node"] in (None, MISSING):
            raise Mistake("standard input has no name, and `node` is made of it", "give the log as a file")
        time = {} if self.rules.time is None else {"ts": self._time(groups, number)}
        kept = {k: v for k, v in given.items() if v is not MISSING}
        return ExtractedEvent({**time, **kept, "at": f"{self.name}:{number}"}, self.time)

    def _time(self, groups: dict[str, Any], number: int) -> float:
        rules = self.rules
        assert rules.time is not None
        said = rules.time(groups)
        found = self.time if said is MISSING and not rules.line else rules.times.after(said, self.time)
        if found is None:
            how = f"as `time_format` says: {rules.times.format}" if rules.times.format else "of a kind that is known"
            hint = "`time` is the group, or an expression over groups; `time_format` how it is written"
            raise Mistake(f"{self.name}:{number}: `{said}` is no time {how}", hint)
        self.time = found
        return found

    def _file_groups(self) -> dict[str, Any]:
        """The groups that `file` matches in the file's name, or else in its path with one folder, two folders, and so on."""
        if str(self.path) == "-":
            return dict.fromkeys(self.rules.file.groupindex)
        parts = Path(os.path.abspath(self.main_log)).parts
        for n in range(1, len(parts) + 1):
            if found := self.rules.file.search("/".join(parts[-n:]).replace("//", "/")):
                return found.groupdict()
        raise Mistake(f"{self.path}: its name does not match `file` of {self.rules.name}: {self.rules.file.pattern}")

    def _text(self) -> Iterator[str]:
        source = Log("-") if str(self.path) == "-" else None  # a copy on disk
        try:
            with text_of(source.path if source else self.path, self.rules.encoding) as f:
                for line in f:
                    yield line.rstrip("\n")
        except (*DAMAGED, UnicodeError) as why:
            raise Mistake(f"{self.path}: {(getattr(why, 'strerror', None) or str(why)).lower()}") from None

    def _pattern_place(self) -> str:
        """The place of the current regular expression in the rules."""
        return self.rules.source.mistake("", WATCHDOG.pattern).text if WATCHDOG.pattern else ""


def _copied(x: Any) -> Any:
    """A copy that later lines do not change."""
    return deepcopy(x) if isinstance(x, dict) else [_copied(y) for y in x] if isinstance(x, list) else x


def _pair_messages(rules: Rules, events: list[ExtractedEvent]) -> None:
    """Gives each message and its receipt the same `mid`."""
    n = 0
    for pair in rules.pairs:
        sent: dict[Any, deque[ExtractedEvent]] = defaultdict(deque)
        for e in sorted((e for e in events if pair.send(e.fields)), key=lambda e: e.time):
            sent[key_of(pair.sent(e.fields))].append(e)
        for e in sorted((e for e in events if pair.receive(e.fields)), key=lambda e: e.time):
            queue = sent[key_of(pair.received(e.fields))]
            if queue and queue[0].time <= e.time:
                e.after = queue.popleft()
                n += 1
                e.fields["mid"] = e.after.fields["mid"] = f"m{n}"


def _merged(logs: list[list[ExtractedEvent]]) -> Iterator[ExtractedEvent]:
    """Merges the logs: each keeps its own order, sends come before their receives, and otherwise time decides."""
    queues = [deque(events) for events in logs]
    while any(queues):
        heads = [(q[0].time, n) for n, q in enumerate(queues) if q]
        heapq.heapify(heads)
        able = [n for _, n in sorted(heads) if (e := queues[n][0]).after is None or e.after.done]
        e = queues[able[0] if able else sorted(heads)[0][1]].popleft()
        e.done = True
        yield e


def packed(events: list[dict[str, Any]], name: str) -> bytes:
    """The events as the content of a file: NDJSON, gzipped if the name ends in .gz."""
    text = "".join(json.dumps(e, separators=(",", ":")) + "\n" for e in events).encode()
    return gzip.compress(text, mtime=0) if name.endswith(".gz") else text


__all__ = ["ExtractedEvent", "extract", "packed", "read_rules"]
