"""Values for users of the library, which can be read and compared by the names that are printed.

A trace prints `phase[alice]`, so `state["phase"]["alice"]` should work in Python. But engines know
an identity, a member of a sort, only as the pair of its sort and number. The subclasses here add
the names, and names.py converts a trace to them.

A named identity is equal to its name and to that pair, but can have only one hash, that of its
name. So a hash lookup of the pair misses it. Collections of named values therefore fall back to a
linear search, and a trace must pass through `strip_names` before an engine sees it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.results import State, Step, Trace
from spectrace.core.spec.typed.values import (
    Bag,
    Id,
    Map,
    Rec,
    Sparse,
    Value,
    is_dict_value,
    make_dict,
)


class ShownWhole:
    """A tuple that pandas displays by its `str`, as it does all that have a `__next__`.

    The class must not have that attribute, or Python would take the tuple for an iterator.
    """

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> None:
            if name != "__next__":
                object.__getattribute__(self, name)  # raises the usual error


class NamedId(Id, ShownWhole):
    """An identity that is equal to its name, also as a key or an element."""

    given = ""  # the name that the instance gives it

    @property
    def name(self) -> str:
        return self.given or Id.__repr__(self)

    def __repr__(self) -> str:
        return self.name

    def __hash__(self) -> int:
        return hash(self.name)

    def __eq__(self, other: object) -> bool:
        return self.name == other if isinstance(other, str) else super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        return not self == other


class NamedRec(Rec, ShownWhole):
    """A record or message whose fields can be read by name: `m.term` or `m["term"]`."""

    def __repr__(self) -> str:
        fields = [f"{field}={value!r}" for field, value in vars(self).items()]
        return f"{self.name}({', '.join(fields or map(repr, self.values))})"

    def __getitem__(self, key: Any) -> Any:
        return vars(self)[key] if isinstance(key, str) else super().__getitem__(key)


class NamedSet(frozenset[Value]):
    """A set of named values."""

    __slots__ = ()

    def __contains__(self, x: object) -> bool:
        return super().__contains__(x) or any(_is_called(element, x) for element in self)

    def __hash__(self) -> int:
        return super().__hash__()

    def __eq__(self, other: object) -> bool:
        return super().__eq__(other) is True or bool(TraceCopier().value(self) == other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __repr__(self) -> str:
        return repr(frozenset(self))


class NamedMap(Map):
    """A map with named keys or values."""

    __slots__ = ()

    def __missing__(self, key: object) -> Value:
        for own_key, value in self.items():
            if _is_called(own_key, key):
                return value
        raise KeyError(key)

    def __contains__(self, key: object) -> bool:
        return super().__contains__(key) or any(_is_called(own_key, key) for own_key in self)

    def __hash__(self) -> int:  # type: ignore[override]
        return super().__hash__()

    def __eq__(self, other: object) -> bool:
        return super().__eq__(other) or Map.__eq__(TraceCopier().value(self), other)

    def __reduce__(self) -> tuple[Any, ...]:
        return NamedMap, (dict(self),)


class NamedDict(NamedMap):
    """A dictionary of the spec, which engines know as a record."""

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        if is_dict_value(other):
            return bool(TraceCopier().value(self) == other)
        return Map.__eq__(self, other) or Map.__eq__(TraceCopier().value(Map(self)), other)

    def __hash__(self) -> int:  # type: ignore[override]
        return super().__hash__()

    def __repr__(self) -> str:
        return repr(dict(self))

    def __reduce__(self) -> tuple[Any, ...]:
        return NamedDict, (dict(self),)


class NamedBag(Bag):
    """A bag of named values."""

    __slots__ = ()

    def __getitem__(self, x: Value) -> int:
        if count := super().__getitem__(x):
            return count
        return next((self[element] for element in self if _is_called(element, x)), 0)

    def __contains__(self, x: object) -> bool:
        return self[x] > 0

    def __hash__(self) -> int:
        return super().__hash__()

    def __eq__(self, other: object) -> bool:
        """A bag is also equal to a dict of its counts."""
        if isinstance(other, dict) and all(isinstance(n, int) for n in other.values()):
            other = Bag(other)
        return super().__eq__(other) or Bag.__eq__(TraceCopier().value(self), other)


def _is_called(value: Value, name: object) -> bool:
    """Whether `name` denotes a value. The identity `alice` is also denoted by `Client1`."""
    if isinstance(value, Id) and isinstance(name, str):
        return name in (repr(value), Id.__repr__(value))
    if type(value) is tuple and isinstance(name, tuple) and len(value) == len(name):
        return all(map(_is_called, value, name))
    return bool(value == name)


class TraceCopier:
    """Copies values and traces without their names; `TraceNamer` overrides it to add them.

    Values that several states share are copied once, and the variables in `kept` not at all.
    """

    set_type: type[frozenset[Value]] = frozenset
    map_type = Map
    bag_type = Bag

    def __init__(self, kept: frozenset[str] = frozenset()) -> None:
        self.kept = kept
        # Each original and its copy, by id(). Holding the original keeps its id from being reused.
        self.copies: dict[int, tuple[Value, Value]] = {}

    def value(self, v: Value) -> Value:
        if isinstance(v, bool | int | str | None):
            return v
        if id(v) not in self.copies:
            self.copies[id(v)] = v, self._copy_value(v)
        return self.copies[id(v)][1]

    def _copy_value(self, v: Value) -> Value:
        match v:
            case Id():
                return Id(v.sort, v.index)
            case Rec():
                return Rec(v.name, tuple(map(self.value, v.values)))
            case NamedDict():
                return make_dict({self.value(k): self.value(x) for k, x in v.items()})
            case Sparse():
                return Sparse(
                    self.value(v.rest), {self.value(k): self.value(x) for k, x in v.items()}
                )
            case Map():
                return self.map_type({self.value(k): self.value(x) for k, x in v.items()})
            case Bag():
                return self.bag_type({self.value(x): v[x] for x in v})
            case tuple():
                return tuple(map(self.value, v))
            case frozenset():
                return self.set_type(map(self.value, v))
        return v

    def state(self, state: State) -> State:
        return {name: v if name in self.kept else self.value(v) for name, v in state.items()}

    def step(self, step: Step) -> Step:
        return replace(
            step,
            choices=tuple((name, self.value(v)) for name, v in step.binders),
            received=self.value(step.received),
            sent=tuple(map(self.value, step.sent)),
            state=self.state(step.state),
        )

    def copy(self, trace: Trace) -> Trace:
        steps = tuple(map(self.step, trace.steps))
        return replace(trace, initial=self.state(trace.initial), steps=steps)


def strip_names(trace: Trace) -> Trace:
    """Returns a trace with the values that the engines use."""
    if not trace.drawer:  # only a trace with named values has one
        return trace
    copier = TraceCopier(getattr(trace.drawer, "plain", frozenset()))
    return replace(copier.copy(trace), drawer=None)
