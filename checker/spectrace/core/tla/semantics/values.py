"""The values of TLA+ as Python objects.

| TLA+ | Python |
|---|---|
| number, string | `int`, `str` |
| TRUE, FALSE | `TRUE`, `FALSE`; not `bool`, because Python has `True == 1` |
| model value | `ModelValue` |
| function with the domain `1..n`, such as a sequence | `tuple` |
| any other function, such as a record | `Function` |
| function whose values are computed on demand | `LazyFunction` |
| set | `frozenset`, or a `LazySet` while its elements have not been listed |

Every value is immutable and hashable, and two values are the same exactly if they are `==`.
Values do not know their order, which depends on the model: see `order.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextvars import ContextVar
from functools import wraps
from itertools import islice
from typing import Any, ClassVar, Final

from spectrace.core.base import MIN_LAYERED_KEYS, hash_items
from spectrace.core.tla.semantics.errors import NotComputable, SetTooLarge

type Value = Any
"""A value of the table above. TLA+ is untyped, so every operator tests its operands."""
type State = tuple[Value, ...]
"""The values of the variables, in the order of their declarations."""

MIN_INT: Final = -(2**31)
MAX_INT: Final = 2**31 - 1
WIDE_BITS: Final = 1000
INTEGER_BITS: Final = ContextVar("integer_bits", default=31)
"""The width of integers without their sign: that of TLC, or in a proof WIDE_BITS."""
MAX_SET_SIZE: Final = 1_000_000
"""The largest lazy set that is expanded; TLC has the same limit."""


class Boolean:
    """The class of `TRUE` and `FALSE`."""

    __slots__ = ("truth",)

    def __init__(self, truth: bool) -> None:
        self.truth = truth

    def __bool__(self) -> bool:
        return self.truth

    def __repr__(self) -> str:
        return "TRUE" if self.truth else "FALSE"

    def __reduce__(self) -> str:
        return repr(self)  # pickles it as the global of this name, so that `is` keeps working


TRUE: Final = Boolean(True)
FALSE: Final = Boolean(False)
BOOLEAN: Final = frozenset((FALSE, TRUE))


def boolean(truth: object) -> Boolean:
    return TRUE if truth else FALSE


class ModelValue:
    """A value that equals only itself. There is one object for each name."""

    __slots__ = ("name", "type")
    _by_name: ClassVar[dict[str, ModelValue]] = {}

    name: str
    type: str
    """The letter in front of a name like `p_1`, or "". Values of two types are incomparable."""

    def __new__(cls, name: str) -> ModelValue:
        value = super().__new__(cls)
        value.name = name
        value.type = name[0] if len(name) > 2 and name[1] == "_" else ""
        return cls._by_name.setdefault(name, value)

    def __repr__(self) -> str:
        return self.name

    def __reduce__(self) -> tuple[Any, ...]:
        return ModelValue, (self.name,)


class Function(dict[Value, Value]):
    """A function whose domain is not `1..n`; `make_function` picks the right class.

    It must not be changed once it is a value. The order of its keys means nothing.
    """

    __slots__ = ("_hash",)
    _hash: int

    def __hash__(self) -> int:  # type: ignore[override]
        try:
            return self._hash
        except AttributeError:
            self._hash = hash_items(self.items())
            return self._hash

    def __reduce__(self) -> tuple[Any, ...]:
        return Function, (dict(self),)  # hashes differ between processes


def with_wide_integers[**Parameters, T](
    function: Callable[Parameters, T],
) -> Callable[Parameters, T]:
    """Lets a function read and compute numbers beyond those of TLC, as a solver does.

    A decorator from `contextlib` would keep time limits from ending it (base/deadline.py).
    """

    @wraps(function)
    def call(*args: Parameters.args, **kwargs: Parameters.kwargs) -> T:
        token = INTEGER_BITS.set(WIDE_BITS)
        try:
            return function(*args, **kwargs)
        finally:
            INTEGER_BITS.reset(token)

    return call


def fits_integer(number: int) -> bool:
    return number >> INTEGER_BITS.get() in (0, -1)


def describe_integers() -> str:
    if INTEGER_BITS.get() == WIDE_BITS:
        return f"in a proof, numbers have at most {WIDE_BITS} bits"
    return f"as in TLC, numbers lie between {MIN_INT} and {MAX_INT}"


def make_function(mapping: Mapping[Value, Value]) -> Value:
    """The function with these keys and values."""
    if not mapping:
        return ()
    if 1 in mapping and all(index in mapping for index in range(2, len(mapping) + 1)):
        return tuple([mapping[index] for index in range(1, len(mapping) + 1)])
    return Function(mapping)


class LazySet:
    """A set that is given by its form, such as `Nat` or `[S -> T]`. See `sets.py`."""

    has_unique_form: ClassVar[bool] = False
    """Are two sets of this class certainly different if their `parts()` are?"""
    has_condition = False
    """Does its form leave out a condition, so that only its elements describe it?"""
    _expanded: frozenset[Value] | None = None

    def contains(self, value: Value) -> bool:
        raise NotImplementedError

    def is_finite(self) -> bool:
        """Can its elements be listed?"""
        raise NotImplementedError

    def is_infinite(self) -> bool:
        """Is it certainly infinite? `{n \\in Nat : P(n)}` is neither this nor finite."""
        return False

    def members(self) -> Iterable[Value]:
        """The elements of a finite set, each once, in any order."""
        raise NotImplementedError

    def size(self) -> int:
        return len(self.expand())

    def max_size(self) -> int:
        """An upper bound of the size of a finite set that costs little."""
        return self.size()

    def describe(self, show: Callable[[Value], str]) -> str:
        """The set in TLA+ syntax."""
        raise NotImplementedError

    def require_finite(self) -> None:
        if not self.is_finite():
            raise NotComputable(
                f"cannot enumerate the infinite set {self.describe(_outline)}",
                "use a finite set here, or replace the set in the configuration: `Nat <- MyNat`",
            )

    def expand(self) -> frozenset[Value]:
        """Returns the elements, which are listed once. Raises NotComputable or SetTooLarge."""
        if self._expanded is None:
            self.require_finite()
            self._expanded = self.collect(self.members())
        return self._expanded

    @staticmethod
    def collect(members: Iterable[Value]) -> frozenset[Value]:
        elements = frozenset(islice(members, MAX_SET_SIZE + 1))
        if len(elements) > MAX_SET_SIZE:
            raise SetTooLarge(
                f"cannot build a set with more than {MAX_SET_SIZE:,} elements",
                "make the constants smaller, or only test for membership in this set",
            )
        return elements

    def __hash__(self) -> int:
        """Hashes a set like its frozenset. Those that cannot be listed all have the same hash."""
        if self.is_finite() and (self.max_size() <= MAX_SET_SIZE or self.size() <= MAX_SET_SIZE):
            return hash(self.expand())
        return 0

    def __eq__(self, other: object) -> bool:
        """Compares two sets, if possible without listing them.

        Raises EvaluationError where the forms do not decide it.
        """
        if isinstance(other, frozenset):
            if self.is_infinite():
                return False
            self.require_finite()
            return self.size() == len(other) and self.expand() == other
        if not isinstance(other, LazySet):
            return False
        if type(self) is type(other):
            if self.parts() == other.parts():
                return True
            if self.has_unique_form:
                return False
        if (self.is_infinite() and other.is_finite()) or (other.is_infinite() and self.is_finite()):
            return False
        self.require_finite()
        other.require_finite()
        return self.size() == other.size() and self.expand() == other.expand()

    def parts(self) -> object:
        """Returns the operands of the set's form, such as S and T for `[S -> T]`.

        Sets of one class with equal parts are equal. By default no two objects have equal parts.
        """
        return id(self)

    def __repr__(self) -> str:
        return self.describe(_outline)


class Layers:
    """The points of a large function: a shared base, and the few that have changed since.

    A log with thousands of ids changes one point in each step, and must not copy the others. The
    two are merged when the changes are about the square root of the base in number.
    """

    def __init__(self, base: dict[Value, Value], changes: dict[Value, Value], hashed: int) -> None:
        is_merged = len(changes) ** 2 > len(base)
        self.base = base | changes if is_merged else base
        self.changes = {} if is_merged else changes
        self.hashed = hashed  # `hash_items` of the points

    def __call__(self, key: Value) -> Value:
        return self.changes[key] if key in self.changes else self.base[key]

    def replace(self, key: Value, value: Value) -> Layers:
        hashed = self.hashed ^ hash((key, self(key))) ^ hash((key, value))
        return Layers(self.base, self.changes | {key: value}, hashed)


class LazyFunction:
    """A function whose points are computed on demand, each once.

    It stands for one that is only applied, as in a recursion, or whose domain is infinite or very
    large.
    """

    __slots__ = ("_body", "_expanded", "_points", "domain")

    def __init__(self, domain: Value, body: Callable[[Value], Value]) -> None:
        self.domain = domain
        self._body = body
        self._points: dict[Value, Value] = {}
        self._expanded: Value = None

    def at(self, key: Value) -> Value:
        """The value for a key that is in the domain."""
        value = self._points.get(key)
        if value is None:
            value = self._points[key] = self._body(key)
        return value

    def is_finite(self) -> bool:
        return not isinstance(self.domain, LazySet) or self.domain.is_finite()

    def expand(self) -> Value:
        if layers := find_layers(self):  # a copy that was kept would undo the sharing
            return make_function(layers.base | layers.changes)
        if self._expanded is None:
            keys = self.domain.expand() if isinstance(self.domain, LazySet) else self.domain
            self._expanded = make_function({key: self.at(key) for key in keys})
        return self._expanded

    def __hash__(self) -> int:
        if (layers := find_layers(self)) and 1 not in layers.base:  # it is no tuple
            return layers.hashed
        return hash(self.expand()) if self.is_finite() else 0

    def __eq__(self, other: object) -> bool:
        if (keys := list_changed_keys(self, other)) is not None:
            return not keys
        return self is other or (is_function(other) and self.expand() == other)


def make_layered(value: Value) -> Value:
    """An equal value that EXCEPT need not copy, if this is a large function."""
    if type(value) not in (tuple, Function) or len(value) < MIN_LAYERED_KEYS:
        return value
    base = dict(enumerate(value, 1) if type(value) is tuple else value)
    return LazyFunction(frozenset(base), Layers(base, {}, hash_items(base.items())))


def find_layers(value: Value) -> Layers | None:
    return value._body if type(value) is LazyFunction and type(value._body) is Layers else None


def list_changed_keys(one: Value, other: Value) -> list[Value] | None:
    """The keys at which two versions of a layered function differ; None for other values."""
    new = find_layers(one)
    old = find_layers(other)
    if not (new and old and one.domain is other.domain):
        return None
    # The items of two dicts are compared in C, which is fast enough for one in each merge.
    pairs = new.changes.items() ^ old.changes.items()
    if new.base is not old.base:
        pairs |= new.base.items() ^ old.base.items()
    return [key for key in dict(pairs) if new(key) != old(key)]


def is_set(value: Value) -> bool:
    return type(value) is frozenset or isinstance(value, LazySet)


def is_function(value: Value) -> bool:
    return type(value) in (tuple, Function, LazyFunction)


def is_record(value: Value) -> bool:
    return type(value) is Function and all(type(key) is str for key in value)


def collect_names(value: Value) -> frozenset[ModelValue | str]:
    """The model values and strings in a value. Raises NotComputable if a part of it is lazy."""
    found = set()
    pending = [value]
    while pending:
        part = pending.pop()
        if isinstance(part, ModelValue | str):
            found.add(part)
        elif isinstance(part, Function):
            pending += part.items()
        elif isinstance(part, tuple | frozenset):
            pending += part
        elif isinstance(part, LazySet | LazyFunction):
            raise NotComputable("cannot list the model values of a very large set or function")
    return frozenset(found)


def describe_kind(value: Value) -> str:
    """The kind of a value for messages, such as "the number"."""
    if is_set(value):
        return "the set"
    if is_record(value):
        return "the record"
    return _KINDS.get(type(value), "the function")


_KINDS: dict[type, str] = {
    int: "the number",
    str: "the string",
    Boolean: "the Boolean",
    ModelValue: "the model value",
    tuple: "the sequence",
}


def _outline(value: Value) -> str:
    """A part of an infinite set in TLA+ syntax, for a message."""
    if isinstance(value, frozenset):
        return "{" + ", ".join(sorted(map(_outline, value))) + "}"
    if isinstance(value, tuple):
        return "<<" + ", ".join(map(_outline, value)) + ">>"
    if isinstance(value, Function):
        entries = (f"{_outline(key)} :> {_outline(item)}" for key, item in value.items())
        return "(" + " @@ ".join(sorted(entries)) + ")"
    return f'"{value}"' if isinstance(value, str) else repr(value)
