"""Reads the binding's expressions in the language of the spec.

They are over the state, and over names that stand for fields of the log. `[names]` gives a field a
type: `self = "Server = node"`.
"""

from __future__ import annotations

from functools import cached_property
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import SpecErrors, UsageError
from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.events.binding import Binding
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING, FieldCompiler, Getter
from spectrace.conformance.events.values import Decoder, FieldReader, ForeignValue
from spectrace.models.compiled.steps import Valuations
from spectrace.spec.instantiate.binder import Binder
from spectrace.spec.language.load import Phrases
from spectrace.spec.semantics.interpreter import Env, State
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.ir import Apply, Expr, Fit, Read
from spectrace.spec.typed.subtyping import TypeMismatch
from spectrace.spec.typed.traversal import free_names
from spectrace.spec.typed.types import (
    BOOL,
    INT,
    Enum,
    Int,
    Option,
    Record,
    Seq,
    Set,
    Sort,
    Type,
    is_member,
    show,
)
from spectrace.spec.typed.values import Map, Rec, Value


@dataclass(frozen=True)
class StatePath:
    """A place in the state."""

    var: str
    steps: tuple[Expr | str, ...]  # an expression for an index, a text for a field
    type: Type


@dataclass
class BoundName:
    """A name defined in the binding, with its type.

    `want` reads the field that it stands for, and `text` is that field as the binding writes it.
    """

    type: Type
    want: Getter
    text: str

    def __post_init__(self) -> None:
        self.needs_range_check = isinstance(
            self.type.elem if isinstance(self.type, Option) else self.type, Int | Record
        )


class StateExpressionReader:
    """Reads the binding's expressions over the state.

    `phrases`: the parser for the model, which is slow to create.
    """

    def __init__(
        self, instance: Instance, binding: Binding, reader: FieldCompiler, phrases: Phrases
    ) -> None:
        self.instance = instance
        self.binding = binding
        self.phrases = phrases
        self.binder = Binder(instance.model, instance.sizes)
        self.binder.vars = {v.name: v.type for v in instance.vars.values()}
        self.binder.messages = instance.messages
        self.decoder = Decoder(instance, binding.values)
        self.decoder.check_notations(binding)
        self.model_types: dict[str, Type] = {}
        self.names = {n: self._name(n, text, reader) for n, text in binding.names.items()}

    def _name(self, name: str, text: str, reader: FieldCompiler) -> BoundName:
        kind, equals, want = (part.strip() for part in text.partition("="))
        if not equals or want.startswith("="):
            raise self.binding.error(f"`{name}` of [names] is `TYPE = FIELD`, not `{text}`", text)
        t = self.type(kind, text)
        self.model_types[name] = t
        return BoundName(self.binder.type(t), reader.read_value(want, text, only_warns=True), want)

    def type(self, text: str, near: str) -> Type:
        """A type by its name; also `T?`, `set[T]` and `seq[T]`."""
        if text.endswith("?"):
            return Option(self.type(text[:-1].strip(), near))
        for word, make in (("set[", Set), ("seq[", Seq)):
            if text.startswith(word) and text.endswith("]"):
                return make(self.type(text[4:-1].strip(), near))
        types = {**self.instance.model.types, "bool": BOOL, "int": INT}
        if text not in types:
            raise self.binding.error(
                f"{self.instance.model.name} has no type `{text}`", near, suggest_name(text, types)
            )
        return types[text]

    def expr(self, text: str) -> tuple[Expr, frozenset[str]]:
        """An expression over the state, and the names of the binding that it uses.

        Raises UsageError.
        """
        try:
            phrase = self.phrases.read(text, "property", self.binding.file, self.model_types)
            env = {n: x.type for n, x in self.names.items()}
            e = self.binder.expr(phrase, env)
        except SpecErrors as why:
            d = why.diagnostics[0]
            hint = d.hint or (f"expected {d.expected}" if d.expected else None)
            raise self.binding.error(f"`{text}`: {d.message}", text, hint) from None
        except TypeMismatch as why:
            raise self.binding.error(f"`{text}`: {why}", text) from None
        return e, free_names(e) & frozenset(self.names)

    def condition(self, text: str) -> tuple[Expr, frozenset[str]]:
        e, names = self.expr(text)
        if e.type != BOOL:
            raise self.binding.error(
                f"`{text}` is a {show(e.type)}, and should be a condition", text
            )
        return e, names

    def path(self, text: str) -> StatePath:
        """A place in the state. Raises UsageError."""
        e, _ = self.expr(text)
        steps: list[Expr | str] = []
        inner = e
        while not isinstance(inner, Read):
            match inner:
                case Apply(op="index"):
                    steps.append(inner.args[1])
                    inner = inner.args[0]
                case Apply(op="field"):
                    steps.append(str(inner.attr))
                    inner = inner.args[0]
                case Fit():
                    inner = inner.value
                case _:
                    raise self.binding.error(f"`{text}` is not a variable or part of one", text)
        return StatePath(inner.var, tuple(reversed(steps)), e.type)

    def env(self, e: LogEvent) -> dict[str, Value]:
        """The values of the names for one event, without those whose field is missing."""
        env = {}
        for name, bound, read in self._name_readers:
            raw = bound.want(e.data)
            if raw is MISSING or (raw is None and not isinstance(bound.type, Option)):
                continue
            value = env[name] = read(e, raw)
            if bound.needs_range_check and not is_member(value, bound.type):
                raise ForeignValue(
                    f"{e.place}: `{bound.text}`: {value} is not of type {show(bound.type)}"
                )
        return env

    def readable_env(self, e: LogEvent) -> dict[str, Value]:
        """Like `env`, for a diagnosis: empty if a field cannot be read."""
        try:
            return self.env(e)
        except UsageError:
            return {}

    @cached_property
    def _name_readers(self) -> list[tuple[str, BoundName, FieldReader]]:
        return [
            (name, bound, self.decoder.field_reader(bound.type, bound.text))
            for name, bound in self.names.items()
        ]


def overlap(a: Type, b: Type) -> bool:
    """Can one value belong to both types?

    If not, a name such as `self = "Node = node"` does not apply to a parameter.
    """
    a, b = (t.elem if isinstance(t, Option) else t for t in (a, b))
    return type(a) is type(b) and (not isinstance(a, Sort | Enum | Record) or a.name == b.name)  # type: ignore[attr-defined]


def put(machine: Valuations, state: State, path: StatePath, env: Env, value: Value) -> State:
    """A copy of the state with `value` at `path`."""

    def inside(old: Value, steps: tuple[Any, ...]) -> Value:
        if not steps:
            return value
        key: Any = steps[0] if isinstance(steps[0], str) else machine.value(steps[0], env, state)
        if isinstance(old, Rec):
            fields = list(old.values)
            at = machine.instance.records[old.name].index(key)
            fields[at] = inside(fields[at], steps[1:])
            return Rec(old.name, tuple(fields))
        if isinstance(old, Map):
            return old.set(key, inside(old[key], steps[1:]))
        return (*old[:key], inside(old[key], steps[1:]), *old[key + 1 :])

    return {**state, path.var: inside(state[path.var], path.steps)}
