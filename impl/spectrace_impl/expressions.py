"""Compiles the expressions in a spec's settings file (`NAME.run.toml`) to Python functions.

The settings tell `spectrace run` what the spec leaves open, in the spec's own language. For
example, `done = "rm_state in {committed, aborted}"` says when an operation is over. A running node
evaluates such an expression on its own variables, so it must be local: it may not read those of
other nodes, or a ghost variable, which exists only for checking. Otherwise NotLocal is raised.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from spectrace.core.engines.python.expressions import ExpressionWriter
from spectrace.core.engines.python.module import GeneratedModule, NotLocal
from spectrace.core.spec.instantiate.binder import Binder, bind_expression
from spectrace.core.spec.language.model_cache import read_phrase
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Action, Def, Model
from spectrace.core.spec.typed.traversal import free_names
from spectrace.core.spec.typed.values import Rec, Value

State = Mapping[str, Value]
Fields = Mapping[str, types.Type]


class Expression:
    """A compiled function of the variables and the identity of a node, and of further names.

    `names`: the types of those further names in the model. `records`: names whose values are given
    as dicts. Raises NotLocal and DomainTooLarge.
    """

    def __init__(
        self,
        instance: Instance,
        process: str,
        body: ir.Expr,
        text: str,
        names: Fields,
        records: Mapping[str, Fields] | None = None,
    ) -> None:
        self.text = text
        self.process = instance.model.processes[process]
        self.names = sorted(free_names(body) & names.keys())
        self.records = records or {}
        binder = Binder(instance.model, instance.sizes)
        known = {name: binder.type(names[name]) for name in self.names}
        if self.process.ident:
            known["self"] = binder.type(self.process.ident)
        bound = bind_expression(instance, body, known)
        self.type = bound.type
        # The generated function gets the node's variables as `S`, its identity as `SELF`, and the
        # values of `self.names` as the list `GIVEN`.
        writer = ExpressionWriter(GeneratedModule(instance), local=True)
        writer.env |= {name: f"GIVEN[{i}]" for i, name in enumerate(self.names)} | {"self": "SELF"}
        result = writer.expr(bound)
        for var in writer.vars:
            if instance.vars[var].ghost:
                raise NotLocal(body, f"`{text}` reads `{var}`, a ghost, which no node has")
        self.reads_self = any("SELF" in line for line in (*writer.out, result))
        writer.finish("def expression(S, SELF, GIVEN):", writer.load_state(), result)
        self.function = writer.module.execute()["expression"]

    def __call__(self, state: State, me: Value = None, given: State | None = None) -> Value:
        """Evaluates the expression at the node `me`. Raises EvaluationError.

        given: the values of the further names.
        """
        values = [self._look_up(name, given or {}) for name in self.names]
        try:
            return self.function(state, me, values)
        except EvaluationError as fault:
            raise EvaluationError(self.process, f"`{self.text}`: {fault.text}") from None

    def _look_up(self, name: str, given: State) -> Value:
        if name not in given:
            raise EvaluationError(self.process, f"`{self.text}`: this step has no `{name}`")
        if name in self.records:
            return Rec(name, tuple(given[name].get(field) for field in self.records[name]))
        return given[name]


def compile_text(
    instance: Instance, process: str, text: str, names: Fields, records: Mapping[str, Fields]
) -> Expression:
    """Compiles a text in the scope of a process. Raises SpecErrors, NotLocal and DomainTooLarge.

    records: more names, each with its fields. A variable or another name hides one.
    """
    taken = {*names, *map(_plain_name, list_variables(instance, process))}
    used = {n: fs for n, fs in records.items() if n not in taken and re.search(rf"\b{n}\.", text)}
    scope = {**names} | {
        name: types.Record(name, tuple((_plain_name(f), t) for f, t in fields.items()))
        for name, fields in used.items()
    }
    body = read_phrase(instance.model, text, process, scope)
    return Expression(instance, process, body, text, scope, used)


def read_global(model: Model, text: str) -> ir.Expr:
    """Reads a text that may use all that an invariant may. Raises SpecErrors."""
    return read_phrase(model, text, None, {})


def compile_definition(instance: Instance, definition: Def, anybody: bool = False) -> Expression:
    """Compiles a definition of a process that has no parameters.

    Raises NotLocal if it reads more than the node has; with `anybody`, also if it reads `self`.
    """
    name = definition.name
    expression = Expression(instance, str(definition.process), definition.body, name, {})
    if anybody and expression.reads_self:
        text = f"`{name}` depends on `self`: it has to tell from the variables alone"
        raise NotLocal(definition, text)
    return expression


def list_variables(instance: Instance, process: str) -> Fields:
    """The variables that a node of this process has, with their types in the model."""
    variables = instance.model.vars.values()
    return {v.name: v.cell for v in variables if v.process == process and not v.ghost}


def list_bound_names(instance: Instance, step: Action) -> Fields:
    """The parameters of a step, its choices outside blocks, and its message and sender."""
    names = list_parameters(step)
    if step.receive:
        message = instance.model.messages[step.receive.message]
        for name, (_, t) in zip(step.receive.fields, message.payload.fields):
            names[ir.base_name(name)] = t
        if step.receive.sender and message.sender:
            names[ir.base_name(step.receive.sender)] = message.sender
    return names | {ir.base_name(s.name): s.type for s in step.body if isinstance(s, ir.Choose)}


def list_parameters(action: Action) -> dict[str, types.Type]:
    return {ir.base_name(name): t for name, t in action.params}


def _plain_name(variable: str) -> str:
    """Strips the process from a variable's name, which has it if the name is ambiguous."""
    return variable.rpartition(".")[2]
