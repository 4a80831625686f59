r"""Rules for `spectrace extract`: which lines of a text log are events, and which fields these get.

This module parses, checks and compiles the user's TOML file, and extract.py applies it:

    line = '^(?P<time>\S+) (?P<level>\w+) (?P<text>.*)$'

    [[event]]
    match = { text = '^order (?P<order>\w+): (?P<step>\w+)$' }
    give = { ev = "step", order_id = "order" }

`line` splits each line into named *groups*; fields in JSON or logfmt count as groups too. An
`[[event]]` selects lines by patterns for some groups, which may capture further ones. The values
of `give` are expressions over the groups, and are compiled to `Getter` functions (expressions.py).

`spectrace docs extract` explains the file format. Errors give the line number.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cached_property
from json import dumps
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError, arguments, suggest_name
from spectrace.core.interface.files import TomlFile, read_toml
from spectrace.logs.events.compiler import WORDS, free_names, parse_expression
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Getter
from spectrace.logs.events.regex import compile_pattern
from spectrace.logs.files.encodings import Encodings
from spectrace.logs.files.times import AnyTimeReader

KEYS = (
    "line",
    "json",
    "logfmt",
    "csv",
    "each",
    "sort",
    "file",
    "one_log",
    "encoding",
    "time",
    "time_format",
    "zone",
    "meta",
    "fields",
    "event",
    "pair",
    "give",
    "not_checked",
)
Pattern = re.Pattern[str]
# the usual names of the field with the time, in JSON and logfmt
TIMES = (
    "time",
    "ts",
    "timestamp",
    "@timestamp",
    "t",
    "asctime",
    "datetime",
    "eventTime",
    "__REALTIME_TIMESTAMP",
)
# Matches, in the text of a pattern, a negated class such as `[^\n]`, an escape, or a line break.
# The class is matched whole, so that `spans_lines` does not take its `\n` for a line break.
PATTERN_PART = re.compile(r"\[\^\]?(?:\\.|[^\]\\])*\]|\\.|\n", re.DOTALL)

# Matches a named group that holds one number or word, such as `(?P<free>\d+)`, `(?P<n>-?\d+)` or
# `(?P<id>[a-f]+)`. Its group 1 is the opening, `(?P<free>`.
WORD_GROUP = re.compile(r"(\(\?P<\w+>)(?:-\?)?(?:\\[dw]|\[[^\]^]+\])\+\)")

BUILT_IN = {*WORDS, "missing", "_"}


@dataclass
class ExtractionRule:
    """One kind of event."""

    match: list[tuple[str, Pattern]]  # groups of a line, each with a pattern that it must contain
    give: dict[str, Getter]  # the fields of the event
    learn: dict[str, tuple[Getter, Getter]]  # stored for later lines: table → (key, value)
    when: Getter  # a further condition
    at: int = 0  # its line in the file
    reads_text: bool = False  # it also applies to whole lines that are not JSON
    title: str = ""  # its patterns and its condition, which name it in `not_checked`
    unread_groups: list[str] = field(default_factory=list)  # captured by `match`, never read


@dataclass
class MessagePairing:
    """Matches messages with receipts that have the same key, first in first out."""

    send: Getter  # does an event send a message?
    receive: Getter  # does it receive one?
    sent: Getter  # the key of the message that it sends
    received: Getter  # the key of the one that it receives


@dataclass
class ExtractionRules:
    """A file of rules, compiled."""

    source: TomlFile
    line: list[Pattern]  # split a line into groups; if empty, the only group is "line"
    json: list[str]  # the groups that are parsed as JSON, for more fields
    logfmt: list[str]  # those that are parsed as logfmt
    each: Getter | None  # the list of objects in a line, if a line has several
    file: Pattern  # for the name of a log; gives more groups
    one_log: list[list[str]]  # for each declared log, the patterns of its files' names
    encoding: Encodings
    time: Getter | None  # the time of a line as it is written; None if lines have none
    times: AnyTimeReader  # parses it
    meta: dict[str, Any]  # more fields for the header
    give: dict[str, Getter]  # fields of every event
    events: list[ExtractionRule]
    pairs: list[MessagePairing]
    not_checked: list[str]  # the gaps that the user declares as intended
    csv: list[str]  # the names of the columns, if the log is a table without a header
    sort: bool | None  # are the events of `each` sorted by time? None: yes, and moves are listed
    reads_file: bool = False  # an event depends on the name of its file

    @property
    def name(self) -> str:
        return self.source.file

    @cached_property
    def has_time_key(self) -> bool:
        return "time" in self.source.data()

    def find_possible_rule(self, text: str) -> ExtractionRule | None:
        """One that could use this line if it had the right format. That of a traceback has not."""
        used = [rule for rule in self.events if rule.give or rule.learn]
        if all(rule.match for rule in used):
            return next(
                (x for x in used if any(_search_anywhere(p, text) for _, p in x.match)), None
            )
        may_fit = not (self.json or self.logfmt) or bool(self.csv or {*text} & {*"{}="})
        return next(rule for rule in used if not rule.match) if may_fit else None

    @cached_property
    def is_ascii(self) -> bool:
        return str(self.source.data()).isascii()

    def place_of(self, rule: ExtractionRule) -> str:
        return f"{self.name}:{rule.at}" if rule.at else self.name


def spans_lines(pattern: Pattern) -> bool:
    """Does a pattern ask for a line break? `[^\\n]` does not."""
    parts = PATTERN_PART.findall(pattern.pattern)
    return "\\n" in parts or ("\n" in parts and not pattern.flags & re.VERBOSE)


def widen_groups(pattern: Pattern) -> Pattern:
    """Returns the pattern in which a group for a number or a word takes any text without spaces.

    It finds lines that a rule misses only because of an unexpected value, such as -1.
    """
    return re.compile(WORD_GROUP.sub(r"\1\\S+)", pattern.pattern), pattern.flags)


class _RuleParser:
    """Parses a file of rules, and raises UsageError for a mistake in it.

    A parameter `near` locates the error: it is a line number, a text to look for in the file, or
    None. `reader.read` compiles an expression, which may use the names defined in `[fields]`.
    """

    def __init__(self, path: str | Path) -> None:
        self.source = TomlFile(str(path), read_toml(path))
        self.data = self.source.data()
        self.check_keys(self.data, KEYS, "the file", None)

        self.reader = FieldCompiler(self.texts(self.data, "fields"), self.source)

    def check_keys(self, data: Any, keys: tuple[str, ...], where: str, near: Any) -> None:
        if not isinstance(data, dict):
            raise self.source.error(f"{where} should be a table", near)
        for key in data:
            self.source.check_key(key, keys, where)

    def table(self, data: dict[str, Any], key: str) -> dict[str, Any]:
        value = data.get(key, {})
        if not isinstance(value, dict):
            raise self.source.error(f"`{key}` should be a table", key)
        return value

    def texts(self, data: dict[str, Any], key: str) -> dict[str, str]:
        value = self.table(data, key)
        for name, text in value.items():
            if not isinstance(text, str):
                raise self.source.error(f"`{name}` of `{key}` should be a string", name)
        return value

    def text(self, key: str, default: str) -> str:
        value = self.data.get(key, default)
        if not isinstance(value, str):
            raise self.source.error(f"`{key}` should be a string", key)
        return value

    def patterns(self, given: Any, near: Any) -> list[Pattern]:
        """One regular expression, or a list of them."""
        try:
            return [compile_pattern(x) for x in (given if isinstance(given, list) else [given])]
        except UsageError as why:
            raise self.source.error(
                why.text, given if isinstance(given, str) else near, why.hint
            ) from None

    def names(self, key: str, default: list[str]) -> list[str]:
        """A string, or a list of strings."""
        value = self.data.get(key, default)
        value = [value] if isinstance(value, str) else value
        if not isinstance(value, list) or not all(isinstance(x, str) for x in value):
            raise self.source.error(f"`{key}` should be a string or a list of strings", key)
        return value

    def getters(self, data: dict[str, Any], key: str) -> dict[str, Getter]:
        return {name: self.reader.read(text) for name, text in self.table(data, key).items()}

    def rule(self, data: Any, at: int) -> ExtractionRule:
        self.check_keys(data, ("match", "give", "learn", "when"), "[[event]]", at)
        learn = {}
        for table, entry in self.table(data, "learn").items():
            if not isinstance(entry, dict) or set(entry) != {"key", "value"}:
                raise self.source.error(
                    f"`{table}` of `learn` should be {{ key = …, value = … }}", at
                )
            learn[table] = self.reader.read(entry["key"]), self.reader.read(entry["value"])
        match = [
            (part, p)
            for part, given in self.table(data, "match").items()
            for p in self.patterns(given, at)
        ]
        when = data.get("when", "true")
        conditions = [pattern.pattern for _, pattern in match]
        if "when" in data or not match:
            conditions.append(str(when))
        give = self.getters(data, "give")
        title = " and ".join(conditions)
        return ExtractionRule(match, give, learn, self.reader.read(when), at, title=title)

    def pair(self, data: Any) -> MessagePairing:
        keys = ("send", "receive", "sent", "received")
        self.check_keys(data, keys, "[[pair]]", "[[pair]]")
        if missing := [k for k in keys if k not in data]:
            hint = "conditions `send` and `receive`, and their keys `sent`, `received`"
            raise self.source.error(f"[[pair]] needs `{missing[0]}`", "[[pair]]", hint)
        # over the fields that events give, not over groups
        reader = FieldCompiler(file=self.source)
        return MessagePairing(*(reader.read(data[k]) for k in keys))

    def rules(self) -> ExtractionRules:
        events = self.data.get("event")
        if not isinstance(events, list) or not events:
            raise self.source.error(
                "it needs an [[event]], which says which lines are events",
                None,
                "see `spectrace docs extract`",
            )
        line = self.patterns(self.data["line"], "line") if "line" in self.data else []
        line = [re.compile(p.pattern, re.MULTILINE) if spans_lines(p) else p for p in line]
        logfmt = self.names("logfmt", [])
        csv = self.names("csv", [])
        if "csv" in self.data and (not csv or len(set(csv)) < len(csv)):
            raise self.source.error("`csv` needs a different name for each column", "csv")
        if csv and any(map(spans_lines, line)):
            raise self.source.error("beside `csv`, a pattern of `line` cannot span lines", "csv")
        sort = self.data.get("sort")
        if sort is not None and not (isinstance(sort, bool) and "each" in self.data):
            raise self.source.error("`sort` should be true or false, and needs `each`", "sort")
        json = self.names("json", [] if line or logfmt or csv else ["line"])
        time: Getter | None = None
        # Without a key `time`, the time is in a field with a usual name, or in the group `time`.
        if "time" not in self.data and (json or logfmt or set(csv) & set(TIMES)):
            time = _usual_time
        elif "time" in self.data or any("time" in p.groupindex for p in line):
            time = self.reader.read(self.text("time", "time"))
        pairs = self.data.get("pair", [])
        pairs = pairs if isinstance(pairs, list) else [pairs]
        rules = ExtractionRules(
            self.source,
            line,
            json,
            logfmt,
            self.reader.read(self.text("each", "")) if "each" in self.data else None,
            self.patterns(self.text("file", "(?P<node>.*)"), "file")[0],
            self.one_log(),
            self.encoding(),
            time,
            self.times(),
            self.table(self.data, "meta"),
            self.getters(self.data, "give"),
            list(map(self.rule, events, self.source.find_tables("event"))),
            [self.pair(p) for p in pairs],
            self.names("not_checked", []),
            csv,
            sort,
        )
        self.check_groups(rules)
        self.check_pairs(rules, pairs)
        return rules

    def check_groups(self, rules: ExtractionRules) -> None:
        """Checks the names of groups, and notes which of them the rules read.

        An unknown name raises UsageError. That can be told only if all groups come from patterns,
        and none from JSON or logfmt.
        """
        # `of_line` has the names that every rule can use, and `known` also those that some rule's
        # `match` captures.
        of_line = {name for p in (*rules.line, rules.file) for name in p.groupindex}
        # Such a group is null in a line where it took no part in the match. An expression that
        # fails on that null then gives MISSING, and not an error.
        self.reader.optional = set(of_line)
        of_line |= {table for rule in rules.events for table in rule.learn}
        of_line.update(rules.csv or ([] if rules.line else ["line"]))
        known = of_line | {
            name for rule in rules.events for _, p in rule.match for name in p.groupindex
        }
        common = list(self.table(self.data, "give").values())
        is_complete = not (rules.json or rules.logfmt or rules.each)  # no fields come from the log
        is_whole_line = self.data.keys().isdisjoint(("line", "json", "logfmt", "csv", "each"))
        for rule, data in zip(rules.events, self.data["event"], strict=True):
            learned = [x for entry in data.get("learn", {}).values() for x in entry.values()]
            own = [*data.get("give", {}).values(), *learned, data.get("when")]
            expressions = [*common, *own, self.data.get("time")]
            # `matched` has the groups that the rule's patterns are applied to, and `read` those
            # that its expressions use.
            matched = {part.split(".")[0] for part, _ in rule.match}
            read = set[str]().union(*(_names_in(x, self.reader) for x in expressions))
            rules.reads_file |= not (read | matched).isdisjoint(rules.file.groupindex)
            # A group also has a use if it is the time, or if its pattern refers back to it.
            rule.unread_groups = [
                name
                for _, p in rule.match
                for name in p.groupindex
                if name not in (*read, "time") and f"(?P={name})" not in p.pattern
            ]
            if is_complete:
                self.check_names(matched, of_line, rule.at, "group of `line` or `file`")
                for expression in expressions:
                    names = _names_in(expression, self.reader)
                    self.check_names(names, known, expression, "group of any pattern")
            elif is_whole_line:
                # The rules name no format, so lines are tried as JSON. A rule that needs only the
                # group "line" and captured groups also applies to other lines.
                used = matched if "line" in matched else matched | read
                rule.reads_text = "line" in used and used <= known

    def check_pairs(self, rules: ExtractionRules, pairs: list[dict[str, Any]]) -> None:
        """Raises UsageError if a [[pair]] reads a field that no event has."""
        # The first four are fields that extract.py adds by itself.
        given = {"ts", "at", "mid", "sent_mid", *rules.give}.union(
            *(rule.give for rule in rules.events)
        )
        reader = FieldCompiler()
        for expression in (x for pair in pairs for x in pair.values()):
            self.check_names(_names_in(expression, reader), given, expression, "field of any event")

    def check_names(self, names: set[str], known: set[str], near: Any, what: str) -> None:
        """Raises UsageError for a name that is not known. `what`: what such a name should be."""
        for name in sorted(names - known):
            quotes = f"a string needs quotes, as in \"'{name}'\""
            hint = suggest_name(name, known) or f"there are {', '.join(sorted(known))}; {quotes}"
            raise self.source.error(f"`{name}` is not a {what}", near, hint)

    def one_log(self) -> list[list[str]]:
        given = self.data.get("one_log", [])
        items = given if isinstance(given, list) else [given]
        logs = [x if isinstance(x, list) else [x] for x in items]
        if not all(isinstance(x, str) and Path(x).parts for log in logs for x in log):
            hint = 'for example `one_log = ["a/*.txt", ["b.log.old", "b.log"]]`'
            raise self.source.error("`one_log` should list patterns of file names", "one_log", hint)
        texts = [x for x in items if isinstance(x, str)]
        names = [x for x in texts if not set(x) & set("*?[")]
        if names and items[1:]:
            log = names if names[1:] else texts
            nested = dumps([log, *(x for x in items if x not in log)], ensure_ascii=False)
            what = f"each item of `one_log` is a log, so `{names[0]}` would be one by itself"
            hint = f"list the files of a log together, oldest first: `one_log = {nested}`"
            raise self.source.error(what, "one_log", hint)
        return logs

    def encoding(self) -> Encodings:
        is_table = isinstance(self.data.get("encoding"), dict)
        given = self.texts(self.data, "encoding") if is_table else self.text("encoding", "")
        try:
            return Encodings(arguments.check_encodings(given or {}), is_in_rules=True)
        except UsageError as why:
            raise self.source.error(why.text, "encoding", why.hint) from None

    def times(self) -> AnyTimeReader:
        try:
            return AnyTimeReader(self.names("time_format", [""]), self.text("zone", ""))
        except UsageError as why:
            raise self.source.error(why.text, "zone", why.hint) from None


def _usual_time(fields: dict[str, Any]) -> Any:
    """The time of a line in JSON or logfmt, by its usual names."""
    value = next((fields[n] for n in TIMES if fields.get(n) is not None), MISSING)
    # MongoDB writes `{"$date": …}`.
    return value.get("$date", value) if isinstance(value, dict) else value


def read_rules(path: str | Path) -> ExtractionRules:
    """The rules in a file. Raises UsageError."""
    return _RuleParser(path).rules()


def _names_in(expression: Any, reader: FieldCompiler) -> set[str]:
    """The groups and fields that an expression reads, also through `[fields]`."""
    if not isinstance(expression, str):
        return set()
    names = set(free_names(parse_expression(expression)))
    # `defined` maps each name of `[fields]` to all names that it uses, directly or not.
    defined = reader.names.uses
    names = names.union(*(defined[name] for name in names & defined.keys()))
    return names - defined.keys() - reader.budget.functions.keys() - BUILT_IN


def _search_anywhere(pattern: Pattern, text: str) -> bool:
    try:
        return bool(re.search(re.sub(r"(?<![\\[])[$^]|\\[AZ]", "", pattern.pattern), text))
    except re.error:
        return True
