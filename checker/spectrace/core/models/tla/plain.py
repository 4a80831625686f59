"""Reads plain values, the JSON of a log or the Python objects of code, as values of TLA+.

Checking a log or running code against a TLA+ spec means comparing such values with the spec's.
There are no types to say whether `["n1"]` is a set or a sequence, of a string or a model value, so
it cannot simply be converted. Instead a plain value is a *pattern*, which stands for every TLA+
value that could be written so. The *meanings* of a scalar are those values: "7" may be the number 7
or the string, and null may be a model value such as `Nil`. In a pattern, `...` stands for anything;
`Exactly` and `Entries` occur in no log, but are built by callers such as inversion.py.

`PlainReader` does three things with a pattern, which is called `given` throughout:

    matches   compares it with a value of the spec, whose form says how to read it
    select    finds the elements of a set that it stands for. A set such as `Seq(Nat)` is not
              listed: the elements are built from the pattern
    convert   guesses one value, where there is nothing to compare it with

A TLA+ set is a `frozenset` or a `LazySet`, a sequence is a `tuple`, and any other function or
record is a `Function`. None is no TLA+ value, and means "not found". docs/reference/values.md lists
the notations that are accepted.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from collections.abc import Set as AbstractSet
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, lru_cache, partial
from itertools import islice, product
from typing import Any

from spectrace.core.models.plain.notations import ListedSet, find_members, find_tla_value
from spectrace.core.models.plain.reader import UnreadableValue, is_collection, is_sequence
from spectrace.core.models.plain.scalars import (
    ConversionError,
    find_name,
    is_bool,
    name_of,
    read_integer,
    read_whole_number,
)
from spectrace.core.report.tla.values import expand
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.operands import as_mapping, as_set
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Kind, Term, walk
from spectrace.core.tla.semantics.values import (
    Boolean,
    Function,
    LazySet,
    ModelValue,
    Value,
    boolean,
    make_function,
)

SCALARS = frozenset({int, str, Boolean, ModelValue})
JSON_SCALARS = frozenset({int, str, bool, float, type(None)})
# The names, in lower case, of the strings, model values and constants that null may stand for.
NULL_NAMES = ("null", "nil", "none", "nothing", "noval", "novalue", "defaultinitvalue")
MAX_OPEN_VALUES = 200_000  # that are tried where the log does not determine a value


class OpenPattern(Exception):
    """A pattern stands for too many elements of a set."""


@dataclass(slots=True)
class Exactly:
    """A pattern for one value of the spec."""

    value: Value


class Entries(dict[Value, Any]):
    """A pattern for the functions that have at least these keys, which are values of the spec."""


class Pattern:
    """A plain value wrapped so that `==` with a value of the spec says whether it stands for it.

    `meanings` is a tuple for a JSON scalar, and None for anything else. The hash agrees only with
    that of other patterns, so a pattern cannot be looked up in a set of the spec's values.
    """

    __slots__ = ("_converted", "meanings", "plain", "reader")

    def __init__(self, plain: Any, reader: PlainReader) -> None:
        self.plain = plain
        self.reader = reader
        self.meanings = reader.list_meanings(plain) if type(plain) in JSON_SCALARS else None
        self._converted = None

    def convert(self, like: Value = None) -> Value:
        """See `PlainReader.convert`. Raises UnreadableValue."""
        try:
            if like is not None:
                return self.reader.convert(self.plain, like)
            if self._converted is None:
                self._converted = self.reader.convert(self.plain)
        except ConversionError as error:
            raise UnreadableValue(str(error), "a binding can translate it") from None
        return self._converted

    def __eq__(self, other: object) -> bool:
        if type(other) is Pattern:
            return repr(self) == repr(other)
        if self.meanings is not None:
            return other in self.meanings
        return self.reader.matches(self.plain, other)

    def __hash__(self) -> int:
        return hash(self.meanings or repr(self.plain))

    def __repr__(self) -> str:
        return repr(self.plain)


class PlainReader:
    """Compares plain values with the values of one model, and converts them.

    is_strict: use the rules for values that come straight from code, where "7" is no number.
    """

    reads_logs = False
    """Also read null for an empty collection, an object for a set, and texts in TLA+ syntax."""

    def __init__(self, evaluator: Evaluator, is_strict: bool = False) -> None:
        self._evaluator = evaluator
        self._is_strict = is_strict
        self._model_values = frozenset(evaluator.model.model_values)
        self._translations: dict[str, Value] = {}
        # For the report: a pattern that has matched a set although it lists an element twice.
        self.repeated_set: Any = None
        self._read_cached = lru_cache(maxsize=4096, typed=True)(self._read_written)

    @cached_property
    def _terms(self) -> list[Term]:
        model = self._evaluator.model
        formulas = (*model.constants, *model.invariants)
        return list(walk(filter(None, [model.init, model.next, *(x.term for x in formulas)])))

    @cached_property
    def _strings(self) -> frozenset[str]:
        """The strings and the names of the model values that occur in the model."""
        return self._model_values.union(x.data for x in self._terms if x.kind is Kind.STRING)

    @cached_property
    def _fields(self) -> set[str]:
        """The names of the fields of the model's records. `may_omit` applies only to these keys."""
        records = (x for x in self._terms if x.kind in (Kind.RECORD, Kind.RECORD_SET))
        return {field for record in records for field in record.data}

    # ── scalars ──

    def translate(self, text: str, value: Value) -> None:
        """Lets the scalar with this text, which may be `null`, stand for a value of the spec."""
        self._translations[text] = value
        self._read_cached.cache_clear()

    def list_meanings(self, given: Any) -> tuple[Value, ...]:
        """The values that a scalar may stand for, the most likely one first."""
        if type(given) in JSON_SCALARS:
            return self._read_cached(given)
        return (
            () if isinstance(given, Mapping) or is_collection(given) else self._read_scalar(given)
        )

    def has_null(self) -> bool:
        """Is there a value such as Nil for which null stands?"""
        return bool(self._read_scalar(None))

    def _read_written(self, given: Any) -> tuple[Value, ...]:
        """Returns the meanings of a JSON scalar, with those that only logs have (`reads_logs`)."""
        meanings = self._read_scalar(given)
        if self.reads_logs and given is None:
            return tuple(dict.fromkeys([*meanings, (), frozenset()]))
        parsed = find_tla_value(given) if self.reads_logs else None
        if parsed is None or given in self._translations:
            return meanings
        # In a text such as `{a}`, the names may be model values or strings.
        readings = [_make_value(parsed, names) for names in (self._model_values, ())]
        return tuple(dict.fromkeys([*meanings, *readings]))

    def _list_members(self, given: Any) -> Any:
        """The elements of a pattern for a set; None if it is none."""
        if is_collection(given):
            return given
        return find_members(given) if self.reads_logs else None

    def _read_scalar(self, given: Any) -> tuple[Value, ...]:
        """Returns the meanings of a scalar as a number, a Boolean, a string or a model value.

        The most likely comes first: for "7" the number, unless the model has that string.
        """
        if type(given) is Exactly:
            return (given.value,)
        # A shortcut for numbers, which often miss the cache.
        if type(given) is int and not (self._is_strict or self._translations):
            return (given, *self._name(str(given)))
        if isinstance(given, enum.Enum):
            # A member of an enum stands for the strings or model values of the model that it names,
            # and for its value if that is a number or Boolean. If it names none, it is read as its
            # value.
            name = _find_string(given, self._strings)
            others = [x for x in self.list_meanings(given.value) if type(x) in (int, Boolean)]
            texts = [name] if name else [x for x in self._strings if find_name(given, [x])]
            meanings = [x for name in sorted(texts) for x in self._name(name)]
            return (*meanings, *others) if texts else self.list_meanings(given.value)
        # Any other scalar has up to two readings: `text`, as a string or model value, and
        # `numbers`, as an integer or Boolean. The rest decides which count, and in what order.
        text = given if isinstance(given, str) else None
        if text is None and not self._is_strict:
            with suppress(ConversionError):
                text = "null" if given is None else name_of(given)
        number = read_integer(given) if self._is_strict else read_whole_number(given)
        numbers = [boolean(given)] if is_bool(given) else [] if number is None else [number]
        # A translation replaces the meanings of its own type, and those as a text. So if "0" is
        # translated to Nil, 0 may still be the number.
        if text in self._translations:
            meaning = self._translations[text]
            return (meaning, *(x for x in numbers if type(x) is not type(meaning)))
        if given is None and not self._is_strict:
            return self.find_named(NULL_NAMES)
        if text is None or is_bool(given):
            return tuple(numbers)
        names = self._name(str(text))
        is_name = isinstance(given, str) and (text in self._strings or text != str(number))
        return (*names, *numbers) if is_name else (*numbers, *names)

    def find_named(self, names: Collection[str]) -> tuple[Value, ...]:
        """Returns the strings and model values whose text, or whose constant's name, is in `names`.

        `names` are in lower case, and match in any case.
        """
        constants = [x.term for x in self._evaluator.model.constants if x.name.lower() in names]
        texts = [x.data for x in constants if x.kind in (Kind.STRING, Kind.MODEL_VALUE)]
        texts += sorted(text for text in self._strings if text.lower() in names)
        return tuple(self._name(text)[0] for text in dict.fromkeys(texts))

    def _name(self, text: str) -> tuple[Value, ...]:
        """Returns the meanings of a text: the model value of that name, if any, and the string."""
        return (ModelValue(text), text) if text in self._model_values else (text,)

    # ── comparing ──

    def matches(self, given: Any, value: Value, may_omit: bool = False) -> bool:
        """Returns whether a pattern stands for a value. The form of the value decides how:

            a scalar     it is among the meanings of the pattern
            a set        the elements pair up with those of the pattern, in any order
            a sequence   a list matches item by item, or as pairs [position, item]
            a function   the entries match by key (`align`), or a list has its pairs [key, value]

        A sequence is also tried as a function if the pattern is no list.

        may_omit: the pattern may lack fields of records, at any depth.

        Raises ConversionError for an ambiguous member of an enum.
        """
        if type(given) in JSON_SCALARS:
            return value in self._read_cached(given)
        if given is ...:
            return True
        if type(value) in SCALARS or type(given) is Exactly:
            return value in self.list_meanings(given)
        if isinstance(given, enum.Enum):
            given = given.value
        value = expand(value)
        fits = partial(self.matches, may_omit=may_omit)
        if type(value) is frozenset:
            members = self._list_members(given)
            return members is not None and self._matches_set(members, value, fits)
        if type(value) is tuple and is_sequence(given):
            if len(given) != len(value):
                return False
            if all(map(fits, given, value)):
                return True
            items = self.read_numbered(given)
            return bool(items) and all(map(fits, items, value))
        if type(value) not in (tuple, Function):
            return False
        function = as_mapping(value)
        entries = self.align(given, function)
        if entries is not None and all(fits(x, function[key]) for key, x in entries.items()):
            if len(entries) == len(function) or type(given) is Entries:
                return True
            return may_omit and function.keys() - entries.keys() <= self._fields
        # A function may also be logged as a list of pairs [key, value].
        return is_sequence(given) and _can_pair(given, function.items(), fits)

    def _matches_set(self, given: Any, value: frozenset[Value], fits: Callable[..., bool]) -> bool:
        """Returns whether the elements of a pattern pair up with those of a set, by `fits`.

        Unless the reader is strict, the pattern may list an element twice.
        """
        if len(given) > len(value) and not self._is_strict:
            distinct = list({repr(element): element for element in given}.values())
            is_match = len(distinct) == len(value) and self._matches_set(distinct, value, fits)
            if is_match:
                self.repeated_set = given
            return is_match
        if len(given) != len(value):
            return False
        # Pairing takes quadratic time, so the most likely value of each element is tried first.
        with suppress(ConversionError):
            sample = next(iter(value), None)
            elements = [self.convert(element, sample) for element in given]
            # Converting drops fields that are null, and merges keys such as "1" and "01".
            if frozenset(elements) == value and all(map(fits, given, elements)):
                return True
        return _can_pair(given, value, fits)

    def read_numbered(self, given: Any) -> list[Any]:
        """Returns the items of a sequence that is logged as pairs, or [] for any other pattern.

        For example, `[[2, "b"], [1, "a"]]` gives `["a", "b"]`.
        """
        entries = {}
        for pair in given if is_sequence(given) and not self._is_strict else ():
            if not is_sequence(pair) or len(pair) != 2 or pair[1] is ...:
                return []
            numbers = (x for x in self.list_meanings(pair[0]) if type(x) is int)
            entries[next(numbers, None)] = pair[1]
        keys = range(1, len(given) + 1) if entries else ()
        return [entries[key] for key in keys] if all(key in entries for key in keys) else []

    def align(self, given: Any, keys: Collection[Value]) -> dict[Value, Any] | None:
        """Assigns the entries of a pattern to the keys of a function; None if it has other keys.

        The pattern may be a dict, an object with the keys as attributes, or a list that is indexed
        from 0 or 1. For the keys 1 and 2, both `{"1": a, "2": b}` and `[a, b]` give `{1: a, 2: b}`.
        """
        if type(given) is Entries:
            return given if all(key in keys for key in given) else None
        if isinstance(given, Mapping):
            entries = {self.find_key(key, keys): item for key, item in given.items()}
            return None if None in entries or len(entries) < len(given) else entries
        if all(type(key) is str and hasattr(given, key) for key in keys) and _is_object(given):
            return {key: getattr(given, key) for key in keys} or None
        if is_sequence(given) and len(given) == len(keys) and not self._is_strict:
            entries = dict(enumerate(given, 0 if 0 in keys else 1))
            return entries if all(key in keys for key in entries) else None
        return None

    def find_key(self, given: Any, keys: Collection[Value]) -> Value:
        """The one of these values that a pattern stands for, or None."""
        for key in self.list_meanings(given):
            if key in keys:
                return key
        if type(given) is str and given in ("true", "false"):  # as JSON writes such keys
            return self.find_key(given == "true", keys)
        order = self._evaluator.order
        for key in keys:  # in JSON, a key that is no string is written as in TLA+
            if self.matches(given, key) or (type(key) is not str and given == show(key, order)):
                return key
        return None

    def find_entry(self, given: Any, key: Value) -> Any:
        """Returns the part of a pattern for a function that is at one key; `...` if it has none.

        A list is taken for a sequence.
        """
        if type(given) is Exactly and type(given.value) in (tuple, Function):
            entries = as_mapping(given.value)
            return Exactly(entries[key]) if key in entries else ...
        if type(given) is Entries:
            return given.get(key, ...)
        if isinstance(given, Mapping):
            return next((item for own, item in given.items() if self.matches(own, key)), ...)
        is_position = is_sequence(given) and type(key) is int and 0 < key <= len(given)
        return given[key - 1] if is_position else ...

    # ── finding values ──

    def convert(self, given: Any, like: Value = None) -> Value:
        """Returns the most likely value of a pattern. Raises ConversionError.

        like: a value whose form the result should have, or None. For example, `[1, 2]` becomes a
        set if `like` is one, and else a sequence. A part of `like` guides each part of the pattern:
        the entry with the same key if the keys agree, and else its first one.
        """
        if meanings := self.list_meanings(given):
            # A meaning that the user has given with `translate` wins over the type of `like`.
            if like is not None and meanings[0] not in self._translations.values():
                return next((x for x in meanings if type(x) is type(like)), meanings[0])
            return meanings[0]
        if type(like) is frozenset and (members := self._list_members(given)) is not None:
            given = members
        parts = as_mapping(like) if type(like) in (tuple, Function) else {}
        if (entries := self.align(given, parts) if parts else None) is not None:
            return make_function({key: self.convert(x, parts[key]) for key, x in entries.items()})
        if isinstance(given, Mapping):
            key, item = next(iter(parts.items()), (None, None))
            # A null field counts as absent, unless the model has a value such as `Nil`.
            pairs = [(k, x) for k, x in given.items() if x is not None or self.has_null()]
            return make_function({self.convert(k, key): self.convert(x, item) for k, x in pairs})
        if not is_collection(given):
            raise ConversionError(given, "a value of TLA+")
        sample = next(iter(like), None) if type(like) in (tuple, frozenset) else None
        is_set = type(like) is frozenset or isinstance(given, AbstractSet | ListedSet)
        items = [self.convert(item, sample) for item in given]
        return frozenset(items) if is_set else tuple(items)

    def select(self, given: Any, collection: Value) -> Iterable[Value]:
        """The elements of a set that a pattern may stand for.

        A lazy set is listed only as far as the pattern leaves it open. Raises OpenPattern and
        EvaluationError.
        """
        if type(given) in JSON_SCALARS and type(collection) is frozenset:
            return list(filter(collection.__contains__, self._read_cached(given)))
        if type(given) in JSON_SCALARS or type(given) is Exactly:
            return [x for x in self.list_meanings(given) if _is_member(x, collection)]
        if isinstance(as_set(collection), LazySet):
            collection = list(islice(self._build(given, collection), MAX_OPEN_VALUES))
            if len(collection) == MAX_OPEN_VALUES:
                raise OpenPattern
        # Filter records by their scalar fields first, which is much faster than `matches`. This
        # needs a key that can mean nothing but that string.
        for field, item in given.items() if type(given) is dict else ():
            if type(item) in JSON_SCALARS and self.list_meanings(field) == (field,):
                allowed = (None, *self.list_meanings(item))  # None: it lacks the field
                collection = [
                    x for x in collection if type(x) is not Function or x.get(field) in allowed
                ]
        found = [x for x in collection if self.matches(given, x, True)]
        # Several elements come without duplicates, in the evaluator's order.
        return self._evaluator.elements(frozenset(found)) if found[1:] else found

    def _build(self, given: Any, collection: LazySet) -> Iterable[Value]:
        """Builds elements of a lazy set from a pattern, including all that it stands for.

        It follows the structure of the set: for `SUBSET S` or `Seq(S)`, each item of a list is
        selected from `S`; for a set of records, tuples or functions, each entry is selected from
        `factors`, the set for its key. The caller filters the result.
        """
        match collection:
            # Without a key that is a number, the entries are not those of a sequence.
            case sets.SequenceSet() if type(given) is Entries and int not in map(type, given):
                return []
            # The pattern gives nothing to build from: it is `...`, or it has some `Entries` of a
            # sequence and so leaves the length open.
            case _ if given is ... or (type(given), type(collection)) == (
                Entries,
                sets.SequenceSet,
            ):
                if not collection.is_finite():
                    raise OpenPattern
                return collection.members()
            case sets.Union():
                return [x for part in collection.sets for x in self.select(given, part)]
            case sets.Filter():
                return filter(collection.test, self.select(given, collection.base))
            # A log may write a set as an object, such as `{"a": true}`.
            case sets.PowerSet() if type(given) is dict and self._list_members(given) is not None:
                return self._build(self._list_members(given), collection)
            case sets.PowerSet() | sets.SequenceSet() if is_collection(given):
                rows = product(*(self.select(item, collection.base) for item in given))
                return map(frozenset, rows) if type(collection) is sets.PowerSet else rows
            case sets.RecordSet():
                factors: dict[Value, Value] = collection.fields
            case sets.SequenceSet() if isinstance(given, Mapping):
                factors = dict.fromkeys(range(1, len(given) + 1), collection.base)
            case sets.Product():
                factors = dict(enumerate(collection.factors, 1))
            case sets.FunctionSet():
                keys = self._evaluator.elements(collection.domain)
                factors = dict.fromkeys(keys, collection.target)
            case _:
                with suppress(ConversionError):
                    meanings = self.list_meanings(given) or [self.convert(given)]
                    return [x for x in meanings if _is_member(x, collection)]
                return []
        # Only the cases that set `factors` get here. A list of pairs has two readings: its items
        # are the values by position, or they are the entries [key, value].
        readings = [self.align(given, factors)]
        if is_sequence(given) and all(is_sequence(x) and len(x) == 2 for x in given):
            readings.append({self.find_key(key, factors): item for key, item in given})
        return (x for each in readings if each is not None for x in self._combine(each, factors))

    def _combine(self, entries: dict[Value, Any], factors: dict[Value, Value]) -> Iterator[Value]:
        """Yields the functions that have, at each key of `factors`, an element of that key's set.

        entries: the patterns for some of the keys. At any other key, every element is tried.
        """
        known = {key: self.select(x, factors.get(key, frozenset())) for key, x in entries.items()}
        if all(known.values()):
            columns = [known.get(key) or self.select(..., part) for key, part in factors.items()]
            for row in product(*columns):
                yield make_function(dict(zip(factors, row, strict=True)))


def _make_value(parsed: Any, model_values: Collection[str]) -> Value:
    """The value of a text in TLA+ syntax, in which these names are no strings."""
    make = partial(_make_value, model_values=model_values)
    match parsed:
        case bool():
            return boolean(parsed)
        case tuple():
            return tuple(map(make, parsed))
        case ListedSet():
            return frozenset(map(make, parsed))
        case dict() | list():
            pairs = parsed.items() if type(parsed) is dict else parsed
            return make_function({make(key): make(item) for key, item in pairs})
    return ModelValue(parsed) if parsed in model_values else parsed


def _is_object(given: Any) -> bool:
    """Returns whether the attributes of a value may be read as the fields of a record.

    That excludes collections other than named tuples, whose `index` and `count` are no fields.
    """
    return hasattr(given, "_fields") or not is_collection(given)


def _is_member(value: Value, collection: Value) -> bool:
    r"""Tests membership like `\in`, but is false, not an error, for a value of another kind."""
    if type(collection) is frozenset:
        return value in collection
    if type(collection) is sets.Union:
        return any(_is_member(value, part) for part in collection.sets)
    if type(collection) is sets.Difference:
        return _is_member(value, collection.base) and not _is_member(value, collection.removed)
    if type(collection) in (sets.Filter, sets.CachingFilter):
        return _is_member(value, collection.base) and collection.test(value)
    if type(collection) in (sets.Interval, sets.InfiniteSet):
        kind = getattr(collection, "kind", int)
        return kind in (None, type(value)) and collection.contains(value)
    as_set(collection)
    with suppress(EvaluationError):
        return sets.member(value, collection)
    return False


@lru_cache(maxsize=1024, typed=True)
def _find_string(member: enum.Enum, strings: frozenset[str]) -> str | None:
    """Returns the string of the model that a member of a Python `Enum` stands for, or None.

    It may match by its value or by its name. `strings` has all strings of the model, whatever their
    purpose, so for `COMMIT = "committed"` an unrelated "Commit" must not count as an ambiguity.
    """
    value = member.value
    if not isinstance(value, str) or value not in strings:
        return member.name if member.name in strings else None
    # If the value spells the name of a member, as in `A = "b"` beside `B`, it is in doubt which is
    # meant. Then `find_name` sees all strings, and raises an error if several fit.
    names_another = any(value.lower() == name.lower() for name in type(member).__members__)
    return find_name(member, strings if names_another else strings & {member.name, value})


def _can_pair(given: Collection[Any], values: Collection[Value], fits: Callable[..., bool]) -> bool:
    """Returns whether patterns and values can be paired one to one, by bipartite matching."""
    if len(given) != len(values):
        return False
    partners: dict[Value, Any] = {}  # the pattern that each value is paired with so far

    def find_partner(element: Any, tried: set[Value]) -> bool:
        # With `...` inside, an element may fit several values, so earlier choices are revised.
        for value in values:
            if value not in tried and fits(element, value):
                tried.add(value)
                if value not in partners or find_partner(partners[value], tried):
                    partners[value] = element
                    return True
        return False

    return all(find_partner(element, set()) for element in given)
