"""Finds the values in a log that its validation never reads, so that the report can list them.

Validation checks a log against a spec. The *binding* is the user's mapping from lines to steps: its
*rules* say which step an *event*, a line or a group of lines, stands for. A log may be accepted
only because the binding ignores a field. Its expressions can compute anything from a line, so this
is found out by experiment. The *uses* of an event are functions of its fields, for all that the
search takes from it: its rule, arguments, compared values, messages and place in the order. A value
is *read* if another value in its place changes the result of a use.

Trying that for every value would take longer than the validation. So there are two phases:

1. During the search, `FieldSurvey.add` only counts the values that the binding treats alike, in a
   tree of `Shape`s for each kind of line. The first line with each kind of value is kept as a
   *sample*.
2. At the end, `FieldSurvey.judged` walks through each sample (`_judge_parts`), and tries other
   values in it (`LineProbe`). The answer counts for all values of that kind.

Two values are alike if they have the same *path*, such as `items[].v`, and their lines have the
same rule and take the same *branches* of its expressions: `a if c else b` reads `a` only where `c`
holds. Items of lists must also be alike (see `label_items`):

    {"ev": "add", "items": [{"v": 2}, {"v": 77}]}      do = "Add(v = items[0].v)"

Here `items[].v` is read in the first item and unread in the second. The number of kinds is bounded,
so the memory does not grow with the log.
"""

from __future__ import annotations

import ast
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator
from functools import cached_property, lru_cache, partial
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import ModelError, UnreadableValue
from spectrace.core.interface.runtime import replace
from spectrace.logs.events.event import LogEvent, merge_lines
from spectrace.logs.events.expressions import Fields, Getter
from spectrace.logs.validation.embedded import repack, unpack
from spectrace.logs.validation.rules import BindingRules, DecodedEvent

MAX_KEYS = 200  # labels that are told apart at one path; further ones share the label OTHER
MAX_FIRST_KEYS = 5000  # more are told apart if the first object at the path has them
LATE_KEYS = "(further keys)"  # the name of those that share the label OTHER
MAX_NAMED = 16  # a larger object of which nothing is read is named as a whole
POSITIONS = 4  # the leading items of a list that are told apart; later ones are taken to be alike
CONTAINERS = frozenset([dict, list])
ITEM = "[]"  # in a path, for the items of a list
OTHER = "\N{REPLACEMENT CHARACTER}"  # a value, and a key, that no binding expects


class Anything(str):
    """Equal to every text, so that it changes a condition such as `level == 'debug'`."""

    def __eq__(self, other: object) -> bool:
        return True

    def __ne__(self, other: object) -> bool:
        return False

    __hash__ = str.__hash__


# The values that are tried in the place of a logged one.
PROBES = (OTHER, Anything(OTHER), "")


class Shape:
    """Counts the values at one path in the lines of one kind.

    A part is known by its *label*: its key in an object, or its kind of item in a list.
    """

    def __init__(self, words: frozenset[Hashable], names: frozenset[Hashable]) -> None:
        self.names = names  # all that the binding spells out, and so may read as a key
        self.limit = 0  # of the labels, from the first value on
        self.words = words  # the result of `_list_selecting_words`
        self.counts: dict[Hashable, int] = {}  # label → how often it had a scalar or an empty value
        self.inner: dict[Hashable, Shape] = {}  # label → the shape of its lists and objects

    def count(self, value: Any) -> bool:
        """Counts the parts of a value, and says if one is of a new kind. It runs for each line."""
        counts = self.counts
        self.limit = self.limit or MAX_KEYS + min(len(value), MAX_FIRST_KEYS)
        is_new = False
        for label, part in value.items() if type(value) is dict else self.label_items(value):
            if type(part) in CONTAINERS and part:
                if label not in self.inner:
                    label = self.limit_label(label, self.inner)
                    self.inner.setdefault(label, Shape(self.words, self.names))
                is_new |= self.inner[label].count(part)
                continue
            try:
                counts[label] += 1
            except KeyError:
                label = self.limit_label(label, counts)
                is_new |= label not in counts
                counts[label] = counts.get(label, 0) + 1
        return is_new

    def limit_label(self, label: Hashable, known: dict[Hashable, Any]) -> Hashable:
        """Returns the label, or OTHER if it is new and `known` has too many already."""
        return label if label in known or len(known) < self.limit or label in self.names else OTHER

    def label_items(self, items: list[Any]) -> Iterable[tuple[Hashable, Any]]:
        """Pairs each item of a list with a label, which has all by which a binding can select it.

        `items[0]` and `items[-1]` go by its position, `[x.v for x in items if x.op == 'put']` by
        its *tags*, such as 'put', and `{x.op: x.v for x in items}` keeps only the last item with
        the same tags.

        So a label is (position, is it the last item?, tags, is it the last with these tags?). For
        an item with tags, the position only says whether it is the first. If the binding has no
        comprehension, the label is just a number for the position.
        """
        if not self.words:
            return zip(_label_positions(len(items)), items)
        tags = [self._list_tags(x) for x in items]
        last = {tag: n for n, tag in enumerate(tags)}
        return [
            ((min(n, 1 if tag else POSITIONS), n == len(items) - 1, tag, n == last[tag]), items[n])
            for n, tag in enumerate(tags)
        ]

    def _list_tags(self, item: Any) -> tuple[Any, ...]:
        """Returns the tags of an item: its booleans, and its values that occur in `words`.

        An integer comes as a pair with its key or index. Inner objects are searched too, but inner
        lists are not.
        """
        tags: list[Any] = []
        words = self.words
        parts = enumerate(item if type(item) is list else ())
        for key, part in item.items() if type(item) is dict else parts:
            kind = type(part)
            if kind is dict:
                tags += self._list_tags(part)
            elif kind is bool or (kind is str and part in words):
                tags.append(part)
            elif kind is int and (part in words or (key, part) in words):
                tags.append((key, part))
        return tuple(tags)

    def take_all(self) -> int:
        """Removes the counts of all parts, at any depth, and returns their sum."""
        total = sum(self.counts.values()) + sum(x.take_all() for x in self.inner.values())
        self.counts = dict.fromkeys(self.counts, 0)
        return total


def _list_names(nodes: list[ast.AST]) -> Iterator[Hashable]:
    for node in nodes:
        match node:
            case ast.Name(word) | ast.Attribute(attr=word) | ast.Constant(str(word)):
                yield word


def _list_selecting_words(nodes: list[ast.AST]) -> frozenset[Hashable]:
    """Returns the values by which the syntax nodes of a binding may select items of lists.

    There are none if it has no comprehension. Otherwise they are all its names and texts, and the
    numbers that comprehensions compare with: ("kind", 3) for `x.kind == 3`, (2, 3) for `x[2] == 3`,
    and a bare 3 for `x == 3`. Too many only cost time.
    """
    comprehensions = [node for node in nodes if hasattr(node, "generators")]
    words = set(_list_names(nodes) if comprehensions else ())
    # Small numbers are common in logs, so a number is paired with its key if there is one.
    for test in (x for each in comprehensions for x in ast.walk(each) if type(x) is ast.Compare):
        operands = [
            x for side in (test.left, *test.comparators) for x in getattr(side, "elts", [side])
        ]
        numbers = [x.value for x in operands if type(x) is ast.Constant and type(x.value) is int]
        match test.left:
            case ast.Attribute(attr=name):
                words.update((name, number) for number in numbers)
            case ast.Subscript(slice=ast.Constant(key)):
                words.update((key, number) for number in numbers)
            case ast.Call(ast.Name("len")):
                pass
            case _:
                words.update(numbers)
    return frozenset(words)


@lru_cache(maxsize=64)
def _label_positions(length: int) -> tuple[int, ...]:
    """Returns the labels of the items of a list without tags: (0, 1, 2, 3, 4, 4, -5) for seven.

    The label of the last item is negative, since `items[-1]` can select it.
    """
    *others, last = (min(n, POSITIONS) for n in range(length))
    return (*others, -1 - last)


class Progress:
    """What the samples so far have shown about the parts at one path, in a tree like `Shape`.

    A *map* is an object that the binding reads with all its keys, so that its values are alike.
    They share one entry in `parts`, under the label ITEM.
    """

    def __init__(self) -> None:
        self.judged: dict[Hashable, tuple[str, bool]] = {}  # label → its path, and if it is read
        self.parts: dict[Hashable, Progress] = defaultdict(Progress)
        self.is_map: bool | None = None  # None until an object at this path has been tried


class JudgedValues(NamedTuple):
    """The values of one kind. `first` is the sample in which they were judged."""

    path: str
    is_read: bool
    occurrences: int
    first: DecodedEvent


class FieldSurvey:
    """Counts the values of one pass through the logs, and judges them at the end.

    list_uses: returns the uses of an event. A `DecodedEvent` is an event with what the binding has
    made of it, such as its rule, which is called `kind` there.
    """

    def __init__(
        self, rules: BindingRules, list_uses: Callable[[DecodedEvent], Iterable[Getter]]
    ) -> None:
        self._rules = rules
        self.list_uses = list_uses
        self._shapes: dict[Hashable, Shape] = {}
        # Each sample is an event, the index of the line in it, and the shape that counts that line.
        self.samples: list[tuple[DecodedEvent, int, Shape]] = []
        nodes = list(rules.reader.walk(rules.reader.texts))
        self._words = _list_selecting_words(nodes)
        self._names = frozenset(_list_names(nodes))
        # Strings that hold JSON are opened (embedded.py) only if the binding parses any.
        functions = [node.func for node in nodes if isinstance(node, ast.Call)]
        self.unpacks = any(isinstance(x, ast.Name) and x.id == "json" for x in functions)

    def add(self, decoded: DecodedEvent, event: LogEvent) -> Shape:
        """Counts the values of an event, and returns the shape of its last line."""
        # `kind` has what decides which fields are read: the rule, the number of comparisons that
        # apply, the received message, the names that have values, and the branches taken.
        received = decoded.received and decoded.received.patterns[0].message.name
        kind = id(decoded.kind), len(decoded.before), len(decoded.after), received, *decoded.env
        for condition in decoded.kind.branches:
            kind += (not condition(event.data),)
        lines = event.lines
        if len(lines) > 1:
            for n in range(len(lines) - 1):
                self._add_line(decoded, event, n, (kind, "not last"))
        return self._add_line(decoded, event, len(lines) - 1, kind)

    def _add_line(self, decoded: DecodedEvent, event: LogEvent, n: int, kind: Hashable) -> Shape:
        """Counts line n of an event, keeps it if it shows something new, and returns its shape."""
        data = unpack(event.lines[n].data) if self.unpacks else event.lines[n].data
        key = kind, len(data), n == 0
        shape = known = self._shapes.get(key)
        if shape is None:
            shape = self._shapes[key] = Shape(self._words, self._names)
        # The first line of a shape is always kept, even if it is empty and so has no new value.
        if shape.count(data) or known is None:
            self.keep(decoded, event, n, shape)
        return shape

    def keep(self, decoded: DecodedEvent, event: LogEvent, n: int, shape: Shape) -> None:
        """Keeps line n of an event, as it has a value of a new kind."""
        self.samples.append((replace(decoded, event=event), n, shape))

    @cached_property
    def judged(self) -> list[JudgedValues]:
        """All values that were counted, each in exactly one item. No event may be added later."""
        progress: dict[Shape, Progress] = defaultdict(Progress)
        readers: dict[Hashable, list[int]] = {}
        judged = []
        # The changed lines are not in the log, so the rules must not count them.
        with self._rules.without_records():
            for decoded, n, shape in self.samples:
                probe = LineProbe(decoded.event, n, self.list_uses(decoded), readers)
                data = decoded.event.lines[n].data
                matters = probe.is_changed_by_unpacked if self.unpacks else probe.is_changed_by
                data = unpack(data) if self.unpacks else data
                parts = _judge_parts(data, shape, progress[shape], matters, "")
                judged += [JudgedValues(*part, decoded) for part in parts]
        return judged


class LineProbe:
    """Tells whether the uses of an event depend on a change of one of its lines."""

    def __init__(
        self, event: LogEvent, n: int, uses: Iterable[Getter], readers: dict[Hashable, list[int]]
    ) -> None:
        """Prepares to change line `n` of an event.

        One use that changes is enough, so the likely ones are tried first. `readers` is shared by
        all probes, and has for each place the indexes of the uses that have read it in other lines.
        A *place* is a path, or for an item of a list a tuple (see `_judge_parts`). It only affects
        the order of the tries.
        """
        self._lines = [line.data for line in event.lines]
        self._is_group = event.data is not self._lines[0]
        self._n = n
        # The uses for the messages and the order come last, after a varying number of others.
        # Reversed, they have the same indexes in different lines, which `readers` relies on.
        self._uses = list(uses)[::-1]
        self._data = event.data
        self._originals: dict[int, list[Any]] = {}  # index of a use → its result for the real line
        self._readers = readers
        self._latest = 0  # the use that has read the previous value, and may read the next too

    def is_changed_by(self, place: Hashable, line: Fields) -> bool:
        """Does any use change if this is the line? `place` identifies the value that differs."""
        if self._is_group:
            line = merge_lines([line if n == self._n else x for n, x in enumerate(self._lines)])
        likely = self._readers.setdefault(place, [])
        known = [index for index in likely if index < len(self._uses)]
        first = dict.fromkeys([*known, self._latest])
        reader = self._find_changed(first, line)
        if reader is None:
            reader = self._find_changed([n for n in range(len(self._uses)) if n not in first], line)
        if reader is not None:
            self._latest = reader
            likely[:] = dict.fromkeys([reader, *likely])
        return reader is not None

    def is_changed_by_unpacked(self, place: Hashable, line: Fields) -> bool:
        """Like `is_changed_by`, for a line in which strings with JSON were parsed (embedded.py)."""
        return self.is_changed_by(place, repack(line, self._lines[self._n]))

    def _find_changed(self, indexes: Collection[int], line: Fields) -> int | None:
        """Returns the first of these uses whose result `line` changes, or None."""
        # All results for the real line are computed first. The binding's [fields] are cached for
        # only one line, so alternating between the two would compute them again and again.
        for n in indexes:
            if n not in self._originals:
                self._originals[n] = _try(self._uses[n], self._data)
        return next((n for n in indexes if _try(self._uses[n], line) != self._originals[n]), None)


def _try(use: Getter, data: Fields) -> list[Any]:
    """Returns the result of a use in a list, or an empty list if it fails.

    In a list, a missing value equals itself.
    """
    try:
        return [use(data)]
    except UsageError, UnreadableValue, ModelError:
        return []


def _judge_parts(
    value: Any, shape: Shape, done: Progress, matters: Callable[[Hashable, Any], bool], path: str
) -> Iterator[tuple[str, bool, int]]:
    """Yields the parts of a value that no earlier sample had: path, is it read, and how many.

    `matters(place, x)` says whether a use changes if x replaces this value. Counts are removed from
    the shape as they are yielded, so that no value is reported twice. A large value of which
    nothing is read is yielded as a whole.

    `value` is a list or an object at `path`, which is "" for the whole line. `shape` has counted
    it, and `done` has the answers from earlier samples, to which this adds.
    """
    if (
        path
        and len(value) > MAX_NAMED
        and not done.parts
        and not any(matters(path, x) for x in PROBES)
    ):
        yield path, False, shape.take_all()
        return
    is_object = type(value) is dict
    if done.is_map is None and is_object:
        # If an added key matters, the object is read as a whole, as a map.
        done.is_map = bool(path) and matters(path, value | {OTHER: OTHER})
    prefix = f"{path}." if path else ""
    for n, (label, part) in enumerate(value.items() if is_object else shape.label_items(value)):
        part_matters = partial(_matters_within, matters, value, label if is_object else n)
        is_nested = part and type(part) in CONTAINERS
        label = shape.limit_label(label, shape.inner if is_nested else shape.counts)
        # A declaration that covers the name of one late key must not cover the others.
        name = LATE_KEYS if label is OTHER else label
        part_path = f"{prefix}{name}" if is_object else path + ITEM
        if is_nested:
            inner = done.parts[ITEM if done.is_map else label]
            yield from _judge_parts(part, shape.inner[label], inner, part_matters, part_path)
            continue
        if label not in done.judged:
            # The first item of a tuple such as ["send", to, id] often says what the others are.
            place = part_path if is_object else (part_path, n, type(value[0]) is str and value[0])
            # Once one entry of a map has proved to be read, the others are not tried.
            is_read = bool(done.is_map and done.judged) or any(
                part_matters(place, x) for x in PROBES
            )
            # An unread entry shows that the object is no map after all.
            done.is_map = done.is_map and is_read
            done.judged[label] = part_path, is_read
        if shape.counts[label]:
            yield *done.judged[label], shape.counts[label]
            shape.counts[label] = 0


def _matters_within(
    matters: Callable[[Hashable, Any], bool], whole: Any, key: Any, place: Hashable, part: Any
) -> bool:
    """Turns `matters` for a list or an object into the same test for its part at `key`."""
    changed = whole.copy()
    changed[key] = part
    return matters(place, changed)
