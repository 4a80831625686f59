"""Compiles those expressions of a log's binding that are written in the language of the spec.

A *binding* is the user's TOML file that relates a log to a spec. In `"term[self]" = "t"`, the right
side is a field of the line, and the left is an expression over the state, which is compared with
it. Such expressions can use names that stand for fields of the log. `[names]` declares them with a
type: `self = "Server = node"`.

This is the base class; `.spec` and TLA+ each have a subclass with their own compiler.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable
from copy import copy
from functools import cached_property
from typing import Self

from spectrace.core.interface.errors import SpecErrors, UsageError
from spectrace.core.interface.machine import Expression, State, Type, Value
from spectrace.core.interface.runtime import dataclass
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Getter
from spectrace.logs.events.values import FieldDecoder, FieldReader

Setter = Callable[[State, dict[str, Value], Value], State]  # takes the names and the new value


@dataclass
class BoundName:
    """A name defined in the binding, with its type.

    `want` reads the field that it stands for, and `text` is that field as the binding writes it.
    """

    type: Type
    want: Getter
    text: str
    is_optional: bool = False  # null is a value, and not a missing one


class StateExpressionReader(ABC):
    """Reads the binding's expressions over the state."""

    true: Value = True  # the value of a condition that holds

    def __init__(self, binding: Binding, reader: FieldCompiler, decoder: FieldDecoder) -> None:
        self.binding = binding
        self.decoder = decoder
        self.names = {n: self._name(n, text, reader) for n, text in binding.names.items()}

    @abstractmethod
    def _name(self, name: str, text: str, reader: FieldCompiler) -> BoundName: ...

    @abstractmethod
    def _compile(self, text: str, parameters: Iterable[str]) -> Expression: ...

    @abstractmethod
    def setter(self, path: Expression, text: str) -> Setter:
        """The function that assigns a place in the state. Raises UsageError."""

    def applies(self, name: str, parameter: Type) -> bool:
        """Does [names] give the parameter with this name and type?"""
        return name in self.names

    def reads_next(self, expression: Expression) -> bool:
        """Does the expression have primed variables?"""
        return False

    def expr(self, text: str, parameters: Iterable[str] = ()) -> Expression:
        """An expression over the state, the names and some parameters. Raises UsageError."""
        try:
            return self._compile(text, parameters)
        except SpecErrors as why:
            d = why.diagnostics[0]
            hint = d.hint or (f"expected {d.expected}" if d.expected else None)
            raise self.binding.error(f"`{text}`: {d.message}", text, hint) from None

    def condition(self, text: str, parameters: Iterable[str] = ()) -> Expression:
        return self.expr(text, parameters)

    def without_names(self) -> Self:
        """A reader for expressions that belong to no line, and so may bind these names."""
        other = copy(self)
        other.names = {}
        return other

    def env(self, e: LogEvent) -> dict[str, Value]:
        """The values of the names for one event, without those whose field is missing."""
        env = {}
        for name, bound, read in self._name_readers:
            raw = bound.want(e.data)
            if raw is not MISSING and (raw is not None or bound.is_optional):
                env[name] = read(e, raw)
        return env

    def readable_env(self, e: LogEvent) -> dict[str, Value]:
        """Like `env`, for a diagnosis: empty if a field cannot be read."""
        try:
            return self.env(e)
        except UsageError:
            return {}

    @cached_property
    def _name_readers(self) -> list[tuple[str, BoundName, FieldReader]]:
        return [(name, bound, self._make_reader(bound)) for name, bound in self.names.items()]

    def _make_reader(self, name: BoundName) -> FieldReader:
        return self.decoder.field_reader(name.type, name.text)
