"""Compiles the expressions of a binding that are in the `.spec` language, whose names have types.

A binding, the user's TOML file for a log, compares the state of the spec with fields of the lines:

    [names]
    self = "RM = node"              # TYPE = FIELD: makes the field `node` a typed name

    [after]
    "rm_state[self]" = "state"      # the left side is compiled here

../validation/state_expressions.py has the part that is common to all languages. An event may also
`set` a part of the initial state; its left side becomes a `StatePath`, which `put` assigns to.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.machine import Expression
from spectrace.core.interface.spec import (
    Binder,
    Env,
    Map,
    Rec,
    State,
    TypeMismatch,
    Value,
    ir,
    types,
)
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.compiled.valuations import Valuations
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.events.values import FieldReader
from spectrace.logs.spec.values import Decoder
from spectrace.logs.validation.state_expressions import (
    BoundName,
    Setter,
    StateExpressionReader,
)


class SpecExpressionReader(StateExpressionReader):
    """Compiles the `.spec` expressions of a binding, and the types of its [names]."""

    def __init__(
        self, machine: CompiledMachine, binding: Binding, reader: FieldCompiler, decoder: Decoder
    ) -> None:
        self.machine = machine
        self.instance = machine.instance
        # The binder puts the instance's sizes into types. `model_types` has the types of [names]
        # without them.
        self.binder = Binder(self.instance.model, self.instance.sizes)
        self.model_types: dict[str, types.Type] = {}
        super().__init__(binding, reader, decoder)

    def _name(self, name: str, text: str, reader: FieldCompiler) -> BoundName:
        kind, equals, want = (part.strip() for part in text.partition("="))
        if not equals or want.startswith("="):
            raise self.binding.error(f"`{name}` of [names] is `TYPE = FIELD`, not `{text}`", text)
        t = self.type(kind, text)
        self.model_types[name] = t
        get = reader.read_value(want, text, only_warns=True)
        return BoundName(self.binder.type(t), get, want, isinstance(t, types.Option))

    def type(self, text: str, near: str) -> types.Type:
        """A type by its name; also `T?`, `set[T]` and `seq[T]`."""
        if text.endswith("?"):
            return types.Option(self.type(text[:-1].strip(), near))
        for word, make in (("set[", types.Set), ("seq[", types.Seq)):
            if text.startswith(word) and text.endswith("]"):
                return make(self.type(text[4:-1].strip(), near))
        named = {**self.instance.model.types, "bool": types.BOOL, "int": types.INT}
        if text not in named:
            raise self.binding.error(
                f"{self.instance.model.name} has no type `{text}`", near, suggest_name(text, named)
            )
        return named[text]

    def _make_reader(self, name: BoundName) -> FieldReader:
        """Returns the converter for a name's field, which checks numbers and records.

        `SpecRules.decode` checks collections, in the lines that compute with them.
        """
        read = super()._make_reader(name)
        t = name.type
        if not isinstance(t.elem if isinstance(t, types.Option) else t, types.Int | types.Record):
            return read
        return lambda e, raw: self.decoder.check_range(e, t, read(e, raw), name.text)

    def applies(self, name: str, parameter: types.Type) -> bool:
        """Does [names] give the value for a step's parameter of this name and type?"""
        return name in self.names and overlap(parameter, self.names[name].type)

    def _compile(self, text: str, parameters: Iterable[str]) -> Expression:
        try:
            return self.machine.compile(text, {x: self.model_types[x] for x in self.names})
        except TypeMismatch as why:
            raise self.binding.error(f"`{text}`: {why}", text) from None

    def condition(self, text: str, parameters: Iterable[str] = ()) -> Expression:
        e = self.expr(text)
        if e.type != types.BOOL:
            raise self.binding.error(
                f"`{text}` is a {types.show(e.type)}, and should be a condition", text
            )
        return e

    def setter(self, path: Expression, text: str) -> Setter:
        place = self.path(path.origin, text)

        def assign(state: State, env: Env, value: Value) -> State:
            path.evaluate(state, None, env)  # raises ModelError if there is no such place
            return put(self.machine.valuations, place, state, env, value)

        return assign

    def path(self, e: ir.Expr, text: str) -> StatePath:
        """Converts an expression such as `log[self].term` to a `StatePath`. Raises UsageError."""
        steps: list[ir.Expr | str] = []
        inner = e
        while not isinstance(inner, ir.Read):
            match inner:
                case ir.Apply(op="index"):
                    steps.append(inner.args[1])
                    inner = inner.args[0]
                case ir.Apply(op="field"):
                    steps.append(str(inner.attr))
                    inner = inner.args[0]
                case ir.Fit():
                    inner = inner.value
                case _:
                    raise self.binding.error(f"`{text}` is not a variable or part of one", text)
        return StatePath(inner.var, tuple(reversed(steps)))


@dataclass(frozen=True)
class StatePath:
    """A place in the state."""

    var: str
    steps: tuple[ir.Expr | str, ...]  # an expression for an index, a text for a field


def overlap(a: types.Type, b: types.Type) -> bool:
    """Can one value belong to both types?

    If not, a name such as `self = "Node = node"` does not apply to a parameter.
    """
    a, b = (t.elem if isinstance(t, types.Option) else t for t in (a, b))
    is_named = isinstance(a, types.Sort | types.Enum | types.Record)
    return type(a) is type(b) and (not is_named or a.name == b.name)  # type: ignore[attr-defined]


def put(machine: Valuations, path: StatePath, state: State, env: Env, value: Value) -> State:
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
