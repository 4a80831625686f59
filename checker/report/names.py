"""Traces for users of the library, in which identities have the names that are printed.

    trace.steps[-1].state["phase"]["alice"]

Engines know an identity only by its sort and number.  A `Namer` copies traces, with their names and with maps that take a name
as a key.  Named identities and maps are equal to those of the engines.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, overload

from spectrace.checker.core.instance import Instance
from spectrace.checker.core.types import sorts_in
from spectrace.checker.core.values import Bag, Id, Map, Rec, Sparse, Value
from spectrace.checker.verdict import State, Step, Trace


class NamedId(Id):
    """An identity with its name in the instance."""

    name: str

    def __repr__(self) -> str:
        return self.name


class NamedMap(Map):
    """A map that can also be indexed by the names of identities, including inside tuple keys."""

    __slots__ = ()

    def _find(self, key: object) -> Value:
        """The key whose printed name is `key`.  Raises KeyError."""
        for known in self:
            if _is_called(known, key):
                return known
        raise KeyError(key)

    def __missing__(self, key: object) -> Value:
        return self[self._find(key)]

    def __contains__(self, key: object) -> bool:
        return super().__contains__(key) or any(_is_called(known, key) for known in self)

    def __reduce__(self) -> tuple[Any, ...]:
        return NamedMap, (dict(self),)


def _is_called(key: Value, name: object) -> bool:
    if isinstance(key, Id):
        return name in (repr(key), Id.__repr__(key))
    if type(key) is tuple and isinstance(name, tuple) and len(key) == len(name):
        return all(map(_is_called, key, name))
    return bool(key == name)


@dataclass(frozen=True)
class Drawer:
    """Draws the traces of one instance."""

    instance: Instance

    def __call__(self, t: Trace, form: str) -> str:
        from spectrace.checker.report.pictures.behaviour import of_trace
        from spectrace.checker.report.pictures.formats import drawn

        return drawn(of_trace(self.instance, t, title=f"{self.instance.model.name} · {self.instance.name}"), form)


class Namer:
    """Copies the traces of one instance.  Values that several states share are copied once."""

    def __init__(self, instance: Instance) -> None:
        self.drawer = Drawer(instance)
        self.ids: dict[Id, NamedId] = {}
        for sort, size in instance.sorts.items():
            names = instance.names.get(sort, ())
            for i in range(size):
                identity = NamedId(sort, i)
                identity.name = names[i] if i < len(names) else f"{sort}{i + 1}"
                self.ids[identity] = identity
        self.plain = {n for n, v in instance.vars.items() if not sorts_in(v.type)}
        self.copies: dict[int, tuple[Value, Value]] = {}  # by id(); holding the original keeps its id from being reused

    def value(self, v: Value) -> Value:
        if isinstance(v, bool | int | str | None):
            return v
        if id(v) not in self.copies:
            self.copies[id(v)] = v, self._copied(v)
        return self.copies[id(v)][1]

    def _copied(self, v: Value) -> Value:
        match v:
            case Id():
                return self.ids.get(v, v)
            case Rec():
                return Rec(v.name, tuple(map(self.value, v.values)))
            case Sparse():
                return Sparse(self.value(v.rest), {k: self.value(x) for k, x in v.items()})
            case Map():
                return NamedMap({self.value(k): self.value(x) for k, x in v.items()})
            case Bag():
                return Bag({self.value(x): v[x] for x in v})
            case tuple():
                return tuple(map(self.value, v))
            case frozenset():
                return frozenset(map(self.value, v))
        return v

    def state(self, s: State) -> State:
        return {n: v if n in self.plain else self.value(v) for n, v in s.items()}

    def step(self, s: Step) -> Step:
        choices = tuple((n, self.value(v)) for n, v in s.binders)
        sent = tuple(map(self.value, s.sent))
        return Step(s.action, s.kind, s.process, choices, self.value(s.received), sent, self.state(s.state))

    @overload
    def trace(self, t: Trace) -> Trace: ...
    @overload
    def trace(self, t: None) -> None: ...
    def trace(self, t: Trace | None) -> Trace | None:
        if t is None:
            return t
        t = replace(t, drawer=self.drawer)
        if not self.ids:
            return t
        return replace(t, initial=self.state(t.initial), steps=tuple(map(self.step, t.steps)))


__all__ = ["NamedId", "NamedMap", "Namer"]
