"""Lowers the safety part of a refinement to ordinary properties, for commands that only take steps.

`check` compares the state graph with that of the abstract spec. Walks, logs, clusters and drivers
have no graph, but they can evaluate invariants and step properties. For them, a refinement becomes
two properties of its name:

- A step property: the mapped states are equal, or an abstract action leads from one to the other.
- An invariant: if the variables that the mapping reads have initial values, so have the abstract
  ones. It is decided at once if those variables can start in only one way.

`lower_refinements` enters a `LoweredRefinement` among the properties of a model, and every instance
of that model then has these properties in place of a `BoundRefinement`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.graphs import reachable_from
from spectrace.core.base.source import Span
from spectrace.core.spec.instantiate.abstract_steps import (
    AbstractSteps,
    State,
    compare,
    conjoin,
    read_in,
)
from spectrace.core.spec.instantiate.folding import count_rounds
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build
from spectrace.core.spec.typed.instance import BoundRefinement, Instance, Var
from spectrace.core.spec.typed.model import InstanceDecl, LoweredRefinement, Model
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, either, fresh_name
from spectrace.core.spec.typed.traversal import prime, reads, rewrite
from spectrace.core.spec.typed.uses import walk_with_definitions

MAX_ROUNDS = 10_000  # of loops in one evaluation, for a command that evaluates it in Python


def lower_refinements(
    model: Model, instance: str | None, max_rounds: float = MAX_ROUNDS, skips_cuts: bool = True
) -> Model:
    """Returns the model in which the refinements of an instance are also step properties.

    instance: a declared one leaves out what only others ask for.
    max_rounds: a costlier refinement is listed in `Instance.unevaluated` instead.
    skips_cuts: a step that leaves the bound is exempt, as in `check`.
    """
    declared = model.instances.get(instance or "")
    done = {prop.name for prop in model.properties}
    lowered = []
    for r in model.refinements:
        is_asked = model.checks(r.name, replace(declared or InstanceDecl(""), view=()))
        if (is_asked or not declared) and r.name not in done:
            # Until it is bound, it only has to read what the mapping reads.
            e = conjoin(ir.Apply(types.BOOL, "eq", (x, x)) for x in r.mapping.values())
            settings = max_rounds, skips_cuts, not is_asked
            lowered.append(LoweredRefinement("step", r.name, e, False, *settings, span=r.span))
    return replace(model, properties=(*model.properties, *lowered)) if lowered else model


def bind_lowered(
    instance: Instance, prop: LoweredRefinement, claim: BoundRefinement
) -> Iterator[LoweredRefinement]:
    """Yields the properties that say that the instance refines the abstract one; none if costly."""
    mapping = claim.mapping
    before, after = _name_all(mapping), _name_all(mapping)
    step = _relocate(AbstractSteps(claim.abstract, before, after).translate(), claim.span)
    step = _bind_all(before, mapping, _bind_all(after, _prime_all(mapping), step))
    nodes = walk_with_definitions(instance.model, *mapping.values())
    networks = {instance.messages[x.message].var for x in nodes if isinstance(x, ir.Sent)}
    read = sorted(networks.union(*map(reads, mapping.values())))
    state: State = {name: ir.Read(var.type, name) for name, var in instance.vars.items()}
    if not networks:  # most steps change nothing that the mapping reads
        step = either(compare(state, _prime_all(state), read), step)
    if prop.skips_cuts and instance.bound is not None:
        step = ir.If(types.BOOL, prime(instance.bound), step, TRUE)
    start = _relocate(_is_initial(claim.abstract.vars.values(), before), claim.span)
    start = _bind_all(before, mapping, start)
    if max(count_rounds(step), count_rounds(start)) > prop.max_rounds:
        return
    start = _limit_to_start(instance, read, state, start)
    for kind, e in ("invariant", start), ("step", step):
        if e is not TRUE:
            yield replace(prop, kind=kind, expr=e, mapping=tuple(mapping.items()))


def _limit_to_start(instance: Instance, read: list[str], state: State, e: ir.Expr) -> ir.Expr:
    """An invariant which says that a condition on these variables is true at the start."""
    needed = reachable_from(read, lambda name: reads(instance.vars[name].init))
    variables = {name: var for name, var in instance.vars.items() if name in needed}
    if not any(var.choice for var in variables.values()):
        first = next(initial_states(replace(instance, vars=variables)))
        try:
            return TRUE if evaluate(e, {}, EvaluationScope(instance, first)) else FALSE
        except EvaluationError:
            pass  # the command reports it
    # A `param` of a sort starts as a fixed identity, but a log may give it any.
    fixed = {name for name, var in instance.model.vars.items() if var.constant}
    premise = _is_initial((x for x in variables.values() if x.name not in fixed), state)
    return ir.If(types.BOOL, premise, e, TRUE)


def _is_initial(variables: Iterable[Var], state: State) -> ir.Expr:
    conditions = []
    for var in variables:
        value, op = state[var.name], "member" if var.choice else "eq"
        if var.keyed:
            assert isinstance(var.type, types.MapOf)
            cell = build("index", (value, ir.Local(var.type.key, "self")))
            test = build(op, (cell, read_in(state, var.init)))
            test = ir.Quant(types.BOOL, "forall", "self", apply("all", attr=var.type.key), test)
        else:
            test = build(op, (value, read_in(state, var.init)))
        conditions.append(test)
    return conjoin(conditions)


def _name_all(values: State) -> State:
    return {name: ir.Local(e.type, fresh_name("abstract")) for name, e in values.items()}


def _bind_all(names: State, values: State, body: ir.Expr) -> ir.Expr:
    for variable, local in names.items():
        assert isinstance(local, ir.Local)
        body = ir.Let(types.BOOL, local.name, values[variable], body)
    return body


def _prime_all(state: State) -> State:
    return {name: prime(e) for name, e in state.items()}


def _relocate(e: ir.Expr, span: Span | None) -> ir.Expr:
    """The spans of the abstract spec would be taken for lines of this one."""
    return rewrite(e, lambda x: replace(x, span=span))
