"""The values of the language, as immutable Python objects.

    bool, integer         bool, int
    member of an enum     str
    identity of a sort    Id
    option                None or the value
    record, message       Rec
    tuple, sequence       tuple
    set, bag              frozenset, Bag
    map                   Map; Sparse if its keys are a huge range or sort
    dictionary            a Rec named DICT, around the frozenset of its pairs

lower/layout.py says how a value is packed into bits.

A step usually changes one key of a map, and makes a copy to do so. Most of the code in `Map` and
`Sparse` serves to find that key again without comparing all values. `new` gives the changed items
to those who need only these, such as a running node that writes its state to disk.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple
from weakref import ref

from spectrace.core.base import hash_items

Value = Any
# a map with at least this many keys remembers the maps that it was derived from
MIN_TRACKED_KEYS = 16
MAX_NUMBERED_BITS = 8008  # an identity with a longer index is named by a digest of it
DICT = "dict[]"  # the name of the record that a dictionary is; no spec can declare it
REST = "else"  # the printed key for all keys that a sparse map does not list


class Id(NamedTuple):
    """An identity of a sort: only equality, membership and quantifiers apply to it."""

    sort: str
    index: int  # type: ignore[assignment]  # not tuple.index

    def __repr__(self) -> str:
        if self.index.bit_length() > MAX_NUMBERED_BITS:
            return self.digest_name()
        return f"{self.sort}{self.index + 1}"

    def to_bytes(self) -> bytes:
        return self.index.to_bytes((self.index.bit_length() + 7) // 8, "big")

    def digest_name(self) -> str:
        """A short name for an identity that carries data, such as a client's command."""
        from hashlib import sha256

        return f"{self.sort}~{sha256(self.to_bytes()).hexdigest()[:24]}"


class Rec(NamedTuple):
    """A record or a message: the name of its type, and its fields in declared order."""

    name: str
    values: tuple[Value, ...]


def make_dict(entries: Mapping[Value, Value]) -> Rec:
    return Rec(DICT, (frozenset(entries.items()),))


def is_dict_value(value: Value) -> bool:
    return isinstance(value, Rec) and value.name == DICT


def get_entries(dictionary: Rec) -> dict[Value, Value]:
    """The entries of a dictionary, in no particular order."""
    return dict(dictionary.values[0])


def _name_identities(key: Value) -> Value:
    """A key with each identity replaced by its name."""
    if isinstance(key, Id):
        return repr(key)
    return tuple(_name_identities(k) for k in key) if type(key) is tuple else key


class Map(dict[Value, Value]):
    """A total map: an immutable, hashable dict.

    A large one remembers the last maps that it was derived from and the key that was changed each
    time, so that `new` need not compare all values.
    """

    __slots__ = ("__weakref__", "_hash", "_made")

    _hash: int | None
    # Up to three ancestors, the latest first: a weak reference, and the key that was then changed.
    _made: tuple[tuple[ref[Map], Value], ...]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, dict) and dict.__eq__(self, other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:  # type: ignore[override]
        try:
            value = self._hash
        except AttributeError:
            value = None
        if value is None:
            value = self._hash = hash_items(self.items())
        return value

    def __repr__(self) -> str:
        return f"Map({dict(self)!r})"

    def __reduce__(self) -> tuple[Any, ...]:
        return Map, (dict(self),)

    def __missing__(self, key: object) -> Value:
        """Accepts identities as they are printed, also in tuples: `want["Client1"]`."""
        named = (
            [k for k in self if _name_identities(k) == key] if isinstance(key, str | tuple) else []
        )
        if not named:
            raise KeyError(key)
        return self[named[0]]

    def get(self, key: Value, default: Any = None) -> Any:
        try:
            return self[key]
        except KeyError:
            return default

    def _refuse_change(self, *_: Any) -> Any:
        raise TypeError("a map cannot be changed in place")

    __setitem__ = __delitem__ = __ior__ = _refuse_change
    clear = pop = popitem = setdefault = update = _refuse_change  # type: ignore[assignment]

    def new(self, old: Map) -> list[tuple[Value, Value]]:
        """Returns the items whose values are not the same objects as in `old`, an earlier map."""
        if (key := self._changed_key(old)) is not None:
            return [(key, self[key])] if self[key] is not old[key] else []
        return [pair for pair in self.items() if pair[1] is not old[pair[0]]]

    def image(self) -> frozenset[Value]:
        """The set of values."""
        return frozenset(self.values())

    def other(self, value: Value, lo: int, hi: int) -> Sequence[int]:
        """The integer keys from lo to hi that do not map to `value`, in order."""
        return [k for k in range(lo, hi + 1) if self[k] != value]

    def among(self, new: Mapping[Value, Value]) -> Map:
        """Returns a copy in which the keys of `new` have the values of `new`."""
        return self.set(*next(iter(new.items()))) if len(new) == 1 else Map({**self, **new})

    def set(self, key: Value, value: Value) -> Map:
        """A copy that maps `key` to `value`; the map itself if it does so already."""
        if key in self and self[key] is value:
            return self
        copy = Map(self)
        copy._hash = None  # saves an exception in `__hash__`
        dict.__setitem__(copy, key, value)
        if len(self) >= MIN_TRACKED_KEYS:
            copy._made = ((ref(self), key), *getattr(self, "_made", ())[:2])
        return copy

    def _changed_key(self, old: Map) -> Value | None:
        """Returns the only key at which this map can differ from `old`; None if that is unknown.

        It is known if this map was made from `old` by up to three calls of `set` with the same key.
        """
        ancestors: tuple[tuple[ref[Map], Value], ...] = getattr(self, "_made", ())
        for ancestor, key in ancestors:
            # `ancestors[0][1]` is the key of the latest change. If this one is another, two keys
            # were changed since this ancestor, and since all earlier ones.
            if key != ancestors[0][1]:
                return None
            if ancestor() is old:
                return key
        return None


class Sparse(Map):
    """A map over a huge range or sort, which stores only the values other than the default `rest`.

    Every key can be looked up, but `in`, `len` and iteration see only those with another value.

    They are stored in two dicts, so that a change need not copy them all. The small upper one has
    the latest changes, and overrides the lower one; it holds `rest` for a key of the lower one that
    was reset. A changed copy shares the lower one and copies the upper one, which is merged into
    the lower one when its size exceeds about the square root of the lower one's. The inherited dict
    stays empty, so every lookup goes to `__missing__`.
    """

    __slots__ = ("_count", "_listed", "_lower", "_upper", "rest")

    rest: Value
    _listed: dict[Value, Value]

    def __init__(self, rest: Value, pairs: Any = ()) -> None:
        self.rest = rest
        items = pairs.items() if isinstance(pairs, Mapping) else pairs
        self._lower = {k: x for k, x in items if x != rest}
        self._upper: dict[Value, Value] = {}
        self._count = len(self._lower)

    @property
    def listed(self) -> dict[Value, Value]:
        """The keys whose value is not `rest`, with their values."""
        try:
            return self._listed
        except AttributeError:
            self._listed = self._merge(self._upper) if self._upper else self._lower
        return self._listed

    def _merge(self, upper: dict[Value, Value]) -> dict[Value, Value]:
        merged = {**self._lower, **upper}
        for k, x in upper.items():
            if x == self.rest:
                del merged[k]
        return merged

    def __missing__(self, key: Value) -> Value:
        return self._upper[key] if key in self._upper else self._lower.get(key, self.rest)

    def get(self, key: Value, _: Any = None) -> Value:
        return self[key]

    def __iter__(self) -> Iterator[Value]:
        return iter(self.listed)

    def __len__(self) -> int:
        return self._count

    def __contains__(self, key: object) -> bool:
        return bool(self[key] != self.rest)

    def keys(self) -> Any:
        return self.listed.keys()

    def values(self) -> Any:
        return self.listed.values()

    def items(self) -> Any:
        return self.listed.items()

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Sparse):
            return False
        for one, old in ((self, other), (other, self)):
            if (key := one._changed_key(old)) is not None:
                return bool(one[key] == old[key])
        return bool(self.rest == other.rest and self.listed == other.listed)

    def __hash__(self) -> int:  # type: ignore[override]
        return hash((self.rest, super().__hash__()))

    def __repr__(self) -> str:
        return f"Sparse({self.rest!r}, {self.listed!r})"

    def __reduce__(self) -> tuple[Any, ...]:
        return Sparse, (self.rest, self.listed)

    def new(self, old: Map) -> list[tuple[Value, Value]]:
        if (key := self._changed_key(old)) is not None:
            return [(key, self[key])] if self[key] is not old[key] else []
        # Maps that share the lower dict can differ only at the keys of their upper ones.
        if isinstance(old, Sparse) and old._lower is self._lower:
            keys = tuple(self._upper | old._upper)
        else:
            keys = (*self, *(k for k in old if k not in self))
        return [(k, self[k]) for k in keys if self[k] is not old[k]]

    def image(self) -> frozenset[Value]:
        return super().image() | {self.rest}

    def among(self, new: Mapping[Value, Value]) -> Map:
        if len(new) == 1:
            return self.set(*next(iter(new.items())))
        return Sparse(self.rest, {**self.listed, **new})

    def set(self, key: Value, value: Value) -> Map:
        if self[key] is value:
            return self
        copy = Sparse(self.rest)
        copy._lower = self._lower
        copy._upper = {**self._upper, key: value}
        if value == self.rest and key not in self._lower:
            del copy._upper[key]
        # MIN_TRACKED_KEYS only serves as slack here, so that a small map is not merged each time.
        elif len(copy._upper) ** 2 > len(self._lower) + MIN_TRACKED_KEYS:
            copy._lower = copy._merge(copy._upper)
            copy._upper = {}
        copy._count = self._count + (value != self.rest) - (key in self)
        copy._made = ((ref(self), key), *getattr(self, "_made", ())[:2])
        return copy

    def other(self, value: Value, lo: int, hi: int) -> Sequence[int]:
        """A superset of `Map.other`: all keys from lo to hi, unless `value` is `rest`."""
        if self.rest == value:
            return sorted([k for k in self.listed if lo <= k <= hi])
        return range(lo, hi + 1)


class Bag(Mapping[Value, int]):
    """A finite multiset: each element with its number of occurrences, at least 1."""

    __slots__ = ("_data", "_hash")

    def __init__(self, items: Mapping[Value, int] | None = None) -> None:
        self._data = {k: n for k, n in (items or {}).items() if n > 0}
        self._hash: int | None = None

    def __getitem__(self, key: Value) -> int:
        return self._data.get(key, 0)

    def __contains__(self, key: object) -> bool:
        return key in self._data

    def __iter__(self) -> Iterator[Value]:
        return iter(self._data)

    def __len__(self) -> int:
        """The number of elements, counted with multiplicity."""
        return sum(self._data.values())

    def __hash__(self) -> int:
        if self._hash is None:
            self._hash = hash(frozenset(self._data.items()))
        return self._hash

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Bag) and self._data == other._data

    def __repr__(self) -> str:
        return f"Bag({self._data!r})"

    def add(self, item: Value, n: int = 1) -> Bag:
        """A copy with n more occurrences of `item` (fewer if n is negative)."""
        return Bag({**self._data, item: self[item] + n})


def base_name(name: str) -> str:
    """Returns the user's name for the unique name of a bound variable: "v" for "v#3"."""
    return name.split("#", 1)[0]
