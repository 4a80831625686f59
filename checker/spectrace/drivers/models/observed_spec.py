"""Implements `ObservedModel` (observed.py) for an instance of a `.spec` file.

An action is enabled if its body can run up to its last `require` or `choose`. In a partial state,
reading an unobserved variable raises KeyError. A guard that does so counts as true, an `if` takes
both branches, and an assignment makes its own variable unobserved. So with only `role` observed,
`require role == leader and queue != []` enables its action on every leader.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from itertools import islice, product
from math import prod
from typing import Any

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import Error
from spectrace.core.interface.machine import (
    ConversionError,
    Converter,
    PlainReader,
    Property,
    State,
    Value,
)
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import replace
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import (
    FALSE,
    LOSS,
    MESSAGE_FAULTS,
    TRUE,
    CompiledInstance,
    DomainTooLarge,
    Env,
    EvaluationError,
    EvaluationScope,
    Explainer,
    Instance,
    Map,
    Sparse,
    SpecMachine,
    assigned_variables,
    conjuncts,
    evaluate,
    execute,
    expressions_of,
    free_names,
    ir,
    parts,
    present_instance,
    reads,
    sort_elements,
    split_conjuncts,
    statements,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace.drivers.models.bounds import list_unbounded, raise_sizes
from spectrace.drivers.models.machine import Argument
from spectrace.drivers.models.observed import Enabled, ObservedModel, ObservedPart
from spectrace.drivers.models.spec import DrivenSpec
from spectrace.drivers.values import fingerprint

MAX_RAISES = 10  # each about doubles the unbounded parameters
MAX_ARGUMENTS = 200  # with more combinations, an action keeps those of the smaller instance
MAX_CONVERTED = 2_000  # values of one type that are remembered
MAX_ROUNDS = 200_000  # of the loops in a compiled property

Body = tuple[ir.Stmt, ...]


class _StateReader(PlainReader):
    """Lets a map over numbers have any keys, since the code does not know the instance's range."""

    is_strict = True

    def of(self, t: types.Type) -> Converter:
        if isinstance(t, types.MapOf) and isinstance(t.key, types.Int):
            t = types.MapOf(types.Int(t.key.lo, 1 << 64), t.val)
        if isinstance(
            t, types.Seq | types.Record
        ):  # a step leaves most logs and entries as they are
            return partial(_convert_once, super().of(t), {})
        return super().of(t)

    def complete_sparse(self, t: types.MapOf, given: Any, entries: dict[Value, Value]) -> Map:
        return Map(entries)


def _convert_once(convert: Converter, known: dict[object, Value], given: Any) -> Value:
    mark = fingerprint(given)
    if mark not in known:
        if len(known) > MAX_CONVERTED:
            known.clear()
        known[mark] = convert(given)
    return known[mark]


class _TrackedState(dict[str, Value]):
    """Notes the variables that are read. A copy, which an assignment makes, reads all of them."""

    used: set[str]

    def __getitem__(self, name: str) -> Value:
        self.used.add(name)
        return super().__getitem__(name)


class ObservedSpec(ObservedModel):
    """The driver's instance, or a larger one that follows the `smaller` ones."""

    def __init__(
        self, spec: DrivenSpec, instance: Instance, smaller: tuple[Instance, ...] = ()
    ) -> None:
        self.spec = spec
        self.presenter = presenter = present_instance(instance)
        self.instance = instance = presenter.instance
        self.initial = next(presenter.machine.initial_states())
        self._instances = (*smaller, instance)
        self._guards: dict[int, tuple[Body, dict[str, Any], list[list[Value]]]] = {}
        self.property_reads = [sorted(self._collect_reads(x.expr)) for x in instance.properties]
        reader = _StateReader(presenter.display)
        self._converters = {name: reader.of(instance.vars[name].type) for name in spec.variables}

    # ── states ──

    def read(self, name: str, given: Any) -> Value:
        value = self._converters[name](given)
        if self.instance.vars[name].keyed and set(value) != set(self.initial[name]):
            raise ConversionError(given, "a dict with one entry for each process", has_shape=True)
        return value

    @cached_property
    def larger(self) -> ObservedSpec:
        # A parameter that the driver has read may be a size of the code, too.
        names = list_unbounded(self.spec) - self.spec.used_params
        if len(self._instances) <= MAX_RAISES and (raised := raise_sizes(self.instance, names, 2)):
            with suppress(Error):
                larger = ObservedSpec(self.spec, raised, self._instances)
                if larger.property_reads == self.property_reads:  # messages may move
                    return larger
        return self

    def find_fitting(self, name: str, value: Value, old: Value = ...) -> ObservedModel | None:
        t = self.instance.vars[name].type
        if _fits(value, t, old):
            return self
        is_growing = self.larger.instance.vars[name].type != t
        return self.larger.find_fitting(name, value) if is_growing else None

    def pad(self, state: State) -> State:
        return state | {n: _pad(state[n], self.initial[n]) for n in self._padded if n in state}

    @cached_property
    def _padded(self) -> list[str]:
        """The maps that may lack entries. `read` demands one for each process."""
        maps = ((x, x.type) for x in self.instance.vars.values() if isinstance(x.type, types.MapOf))
        return [x.name for x, t in maps if not x.keyed or isinstance(t.val, types.MapOf)]

    def _collect_reads(self, e: ir.Expr) -> frozenset[str]:
        nodes = walk_with_definitions(self.instance.model, e)
        return reads(e) | {
            self.instance.messages[x.message].var for x in nodes if isinstance(x, ir.Sent)
        }

    @cached_property
    def _assigned(self) -> set[str]:
        return assigned_variables(s for action in self.instance.actions for s in action.body)

    def list_known(self, start: State, dictated: Collection[str]) -> State:
        known = {}
        for name, var in self.instance.vars.items():
            is_fixed = name in dictated or not (var.choice or reads(var.init))
            is_constant = not var.hidden and name not in self._assigned
            if var.hidden == "fault" and var.choice:  # no process of the code is Byzantine
                known[name] = frozenset[Value]()
            elif var.hidden in ("fault", "bound") or (is_fixed and is_constant):
                known[name] = start[name]
        return known

    def count_fault(self, position: int, arguments: State, known: State) -> State:
        scope = EvaluationScope(self.instance, known)
        for s in statements(self.instance.actions[position].body):
            if isinstance(s, ir.Assign) and self.instance.vars[s.var].hidden == "fault":
                return execute(s, arguments, scope).state
        return known

    def list_limits(self) -> Iterator[NotChecked]:
        model = self.instance.model
        bodies = tuple(s for action in model.actions if not action.receive for s in action.body)
        guards = tuple(s.cond for s in statements(bodies) if isinstance(s, ir.Require))
        in_guards = used_sizes(guards, dict(model.defs))
        in_types = used_sizes(tuple(var.cell for var in model.vars.values()))
        counts = used_sizes(tuple(process.identities for process in model.processes.values()))
        suspects = (in_guards & in_types) - counts - self.spec.used_params
        for name in sorted((suspects | list_unbounded(self.spec)) & self.spec.params.keys()):
            # With 0, a parameter switches something off.
            if 0 != self.spec.params[name] == self.larger.instance.sizes[name]:
                reason = "guards keep to this parameter, so it may have limited the run"
                remedy = 'if it only bounds the model, raise it with -D or make it "unbounded"'
                yield NotChecked(
                    Unchecked.CONFIGURATION, name, reason, remedy, Weight.REMARK, Cause.BOUND
                )
        for name, var in self.instance.vars.items():
            is_budget = var.hidden == "fault" and isinstance(var.type, types.Int) and var.type.hi
            if is_budget and name not in {*self._assigned, self.spec.break_budget[0]}:
                reason = "the instance allows them, but the spec has no message for them to hit"
                remedy = "declare a `message` with a handler"
                yield NotChecked(
                    Unchecked.CONFIGURATION, name, reason, remedy, Weight.REMARK, Cause.UNUSED
                )

    # ── recovery ──

    @cached_property
    def goals(self) -> Any:
        nodes = {}
        for action in (x for x in self.instance.actions if x.process):
            own = dict(action.params).get("self")
            for plain, me in zip(
                self.spec.sorts[str(action.process)], types.values(own) if own else [None]
            ):
                name = f"{action.process} {plain}" if type(plain) is int else str(plain)
                nodes[name] = str(action.process), me
        return (
            hooks.ObservedGoals(self.instance, nodes) if nodes or self.instance.temporal else None
        )

    @cached_property
    def _raised(self) -> dict[str, ObservedSpec]:
        """For each size other than a number of processes, a model in which it is larger."""
        model = self.instance.model
        counts = used_sizes(tuple(x.identities for x in model.processes.values()))
        models = {}
        for name in sorted({*model.params, *model.sorts} - counts):
            size = self.instance.sizes[name]
            if type(size) is int and size and (raised := raise_sizes(self.instance, {name}, 0)):
                with suppress(Error):
                    models[name] = ObservedSpec(self.spec, raised)
        return models

    def find_bound(self, position: int, state: State) -> str | None:
        identities, _ = self.split_guards(position)
        blocked = [me for me in identities if not any(self.list_enabled(position, state, (), me))]
        for name, model in self._raised.items() if blocked else ():
            if any(any(model.list_enabled(position, state, (), me)) for me in blocked):
                return name
        return None

    # ── properties ──

    def find_part(self, number: int, unobserved: frozenset[str]) -> ObservedPart:
        whole = self.instance.properties[number]
        return self._make_part(whole, self._assume(whole.expr, True, unobserved, frozenset()))

    def split_part(self, part: ObservedPart) -> list[ObservedPart]:
        whole = part.property.origin
        return [self._make_part(whole, e) for e in split_conjuncts(whole.expr)]

    def _make_part(self, whole: Any, e: ir.Expr) -> ObservedPart:
        part = replace(whole, expr=e)
        alone = replace(self.instance, properties=(part,), actions=(), bound=None)
        (prop,) = SpecMachine(alone).properties
        return ObservedPart(prop, self._collect_reads(part.expr), _compile_property(alone))

    def _assume(
        self, e: ir.Expr, truth: bool, variables: frozenset[str], names: frozenset[str]
    ) -> ir.Expr:
        """Rewrites a condition so that it has this truth wherever unknown values may give it that.

        variables, names: the variables and the bound names whose values are unknown.
        """

        def is_known(x: ir.Expr) -> bool:
            return variables.isdisjoint(self._collect_reads(x)) and names.isdisjoint(free_names(x))

        def assume(x: ir.Expr, wanted: bool = truth) -> ir.Expr:
            return self._assume(x, wanted, variables, names)

        favoured = TRUE if truth else FALSE
        match e:
            case _ if is_known(e):
                return e
            case ir.Apply(op="not", args=(operand,)):
                operand = assume(operand, not truth)
                return (
                    favoured
                    if operand == (FALSE if truth else TRUE)
                    else replace(e, args=(operand,))
                )
            case ir.If():
                then, orelse = assume(e.then), assume(e.orelse)
                if is_known(e.cond) or isinstance(orelse, ir.Const):
                    return _make_if(e, assume(e.cond, orelse != favoured), then, orelse)
                if isinstance(then, ir.Const):
                    return _make_if(e, assume(e.cond, then == favoured), then, orelse)
                either = (
                    _make_if(e, then, TRUE, orelse) if truth else _make_if(e, then, orelse, FALSE)
                )
                rest = _make_if(e, assume(e.cond, True), either, orelse)
                return _make_if(e, assume(e.cond, False), then, rest)
            case ir.Let(value=source) | ir.Quant(domain=source):
                if is_known(source):
                    body = self._assume(e.body, truth, variables, names - {e.name})
                    is_trivial = body == favoured and (
                        isinstance(e, ir.Let) or (e.kind == "forall") == truth
                    )
                    return favoured if is_trivial else replace(e, body=body)
                # An unknown domain may be empty, which decides the other quantifier.
                if isinstance(e, ir.Let) or (e.kind == "exists") == truth:
                    return self._assume(e.body, truth, variables, names | {e.name})
        return favoured

    def explain(self, prop: Property, trace: Trace) -> Any:
        alone = replace(self.instance, properties=(prop.origin,))
        return Explainer(alone).property(prop.name, trace)

    # ── guards ──

    def _find_guards(self, position: int) -> Body:
        """The start of an action, from the larger instance, so that no bound disables it."""
        action = self.larger.instance.actions[position]
        if action.kind in MESSAGE_FAULTS:  # the test of its budget
            return (next(s for s in action.body if isinstance(s, ir.Require)),)
        return _cut_after_guards(action.body)

    def list_guard_reads(self, position: int) -> list[str]:
        body = self._find_guards(position)
        expressions = (e for s in statements(body) for e in expressions_of(s))
        return sorted(assigned_variables(body).union(*map(self._collect_reads, expressions)))

    def split_guards(self, position: int) -> tuple[Sequence[Value], dict[str, bool]]:
        action = self.instance.actions[position]
        if not action.params or action.params[0][0] != "self":
            return [None], {}
        body = self._find_guards(position)
        uses = {x for s in statements(body) for e in expressions_of(s) for x in _list_uses(e)}
        uses |= {(name, "entry") for name in assigned_variables(body)}
        own = {
            name: (name, "length") in uses and (name, "entry") not in uses
            for name, var in self.instance.vars.items()
            if var.keyed and var.process == action.process and (name, "all") not in uses
        }
        return list(types.values(action.params[0][1])), own

    def _prepare_guards(self, position: int) -> tuple[Body, dict[str, Any], list[list[Value]]]:
        """An action's guards, the shapes of the names that they bind, and its arguments."""
        for instance in reversed(self._instances):
            params = dict(instance.actions[position].params)
            if prod(map(types.card, params.values())) <= MAX_ARGUMENTS:
                break
        body = self._find_guards(position)
        # The unique names of parameters may differ between instances.
        type_of = dict(self.larger.instance.actions[position].params)
        type_of |= {s.name: s.type for s in statements(body) if isinstance(s, ir.Choose)}
        shapes = {name: self.spec.find_shape(t) for name, t in type_of.items()}
        return body, shapes, [list(types.values(t)) for t in params.values()]

    def list_enabled(
        self,
        position: int,
        state: State,
        choices: Collection[str],
        me: Value = None,
        used: set[str] | None = None,
    ) -> Iterator[Enabled]:
        if position not in self._guards:
            self._guards[position] = self._prepare_guards(position)
        body, shapes, domains = self._guards[position]
        tracked = _TrackedState(self.larger.pad(state))
        tracked.used = set() if used is None else used
        scope = EvaluationScope(self.larger.instance, tracked)
        for values in product(*domains) if me is None else product([me], *domains[1:]):
            for env, unobserved in _run(
                body, dict(zip(shapes, values)), scope, choices, frozenset()
            ):
                named = {ir.base_name(n): Argument(env[n], shapes[n]) for n in shapes if n in env}
                yield Enabled(named, unobserved)
                if not choices:
                    break


def _make_if(like: ir.If, cond: ir.Expr, then: ir.Expr, orelse: ir.Expr) -> ir.Expr:
    if cond == TRUE or then == orelse:
        return then
    if (then, orelse) == (TRUE, FALSE):
        return cond
    return orelse if cond == FALSE else replace(like, cond=cond, then=then, orelse=orelse)


def _compile_property(instance: Instance) -> Callable[[State | None, State], bool] | None:
    """Compiles the only property of an instance, unless its work may explode."""
    (prop,) = instance.properties
    for e in walk_with_definitions(instance.model, prop.expr):
        is_powerset = isinstance(e, ir.Apply) and e.op == "subsets" and (reads(e) or free_names(e))
        if is_powerset or isinstance(e, ir.Recursion):
            return None
    try:
        (compiled,) = CompiledInstance(instance).predicates
    except DomainTooLarge:
        return None
    if compiled.rounds > MAX_ROUNDS:
        return None
    if prop.kind == "step":
        return lambda before, state: compiled.holds(before, state, None)
    return lambda _, state: compiled.holds(state, None, None)


def _list_uses(e: ir.Expr, is_measured: bool = False) -> Iterator[tuple[str, str]]:
    """What is read of each variable: the "entry" `x[self]`, the "length" of that, or "all"."""
    match e:
        case ir.Apply(op="index", args=(ir.Read(var=name), ir.Local(name="self"))):
            yield name, "length" if is_measured and isinstance(e.type, types.Seq) else "entry"
            return
        case ir.Read():
            yield e.var, "all"
    for part in parts(e):
        yield from _list_uses(part, isinstance(e, ir.Apply) and e.op == "len")


def _cut_after_guards(body: Body) -> Body:
    while body and not any(map(_is_guard, statements(body[-1:]))):
        body = body[:-1]
    return body


def _is_guard(s: ir.Stmt) -> bool:
    """What a tcp network loses is no guard, since some choice is always possible."""
    return isinstance(s, ir.Require) or (isinstance(s, ir.Choose) and ir.base_name(s.name) != LOSS)


def _run(
    body: Body,
    env: Env,
    scope: EvaluationScope,
    choices: Collection[str],
    unobserved: frozenset[str],
) -> Iterator[tuple[Env, frozenset[str]]]:
    """Yields the bound names, and what the guards could not read, for each way through a body."""

    def try_evaluating(e: ir.Expr, default: Value) -> Value:
        nonlocal unobserved
        try:
            return evaluate(e, env, scope)
        except KeyError as missing:
            assert scope.instance
            unobserved |= scope.instance.vars.keys() & set(missing.args)
            return default

    with suppress(EvaluationError):  # a guard without a value disables the action
        for after, s in enumerate(body, 1):
            match s:
                case ir.Require() if not all(try_evaluating(e, True) for e in conjuncts(s.cond)):
                    return
                case ir.LetStmt() if (value := try_evaluating(s.value, ...)) is not ...:
                    env = {**env, s.name: value}
                case ir.SetFlag():
                    env = {**env, s.name: s.value}
                case ir.Loop() if any(
                    isinstance(x, ir.Require | ir.SetFlag) for x in statements(s.body)
                ):
                    if (domain := try_evaluating(s.domain, None)) is not None:
                        numbers = [] if any(env.get(flag) for flag in s.exits) else sorted(domain)
                        others = replace(s, domain=ir.Const(s.domain.type, numbers[1:]))
                        rounds = (*s.list_rounds(numbers[:1]), others) if numbers else ()
                        rest = (*rounds, *body[after:])
                        yield from _run(rest, env, scope, choices, unobserved)
                        return
                    env = {name: x for name, x in env.items() if not name.endswith(ir.FLAG)}
                    scope = _forget_assigned(s, scope)
                case ir.Assign() | ir.For():
                    scope = _try_executing(s, env, scope)
                case ir.IfStmt():
                    truth = try_evaluating(s.cond, None)
                    for branch in {True: [s.then], False: [s.orelse]}.get(
                        truth, [s.then, s.orelse]
                    ):
                        yield from _run(
                            branch + body[after:] if body[after:] else _cut_after_guards(branch),
                            env,
                            scope,
                            choices,
                            unobserved,
                        )
                    return
                case ir.Choose():
                    domain = try_evaluating(s.domain, None)
                    is_large = domain is None and types.card(s.type) > MAX_ARGUMENTS
                    if is_large and ir.base_name(s.name) not in choices:
                        continue
                    rest = (ir.Require(s.where), *body[after:])
                    values = types.values(s.type) if domain is None else sort_elements(domain)
                    for x in islice(values, MAX_ARGUMENTS if is_large else None):
                        yield from _run(rest, {**env, s.name: x}, scope, choices, unobserved)
                    return
        yield env, unobserved


def _try_executing(s: ir.Assign | ir.For, env: Env, scope: EvaluationScope) -> EvaluationScope:
    if isinstance(scope.state, _TrackedState):
        scope.state.used.update(scope.state)
    with suppress(KeyError, EvaluationError):
        return execute(s, env, scope)
    return _forget_assigned(s, scope)


def _forget_assigned(s: ir.Stmt, scope: EvaluationScope) -> EvaluationScope:
    lost = assigned_variables([s])
    return EvaluationScope(scope.instance, {n: x for n, x in scope.state.items() if n not in lost})


def _fits(value: Value, t: types.Type, old: Value) -> bool:
    if type(t) is types.MapOf and type(value) is type(old) is Map and value.keys() == old.keys():
        for key, x in value.items():
            if x is not old[key] and not _fits(x, t.val, old[key]):
                return False
        return True
    if type(t) is types.Seq and old is not ... and isinstance(t.cap, int):
        new = value[len(old) :] if value[: len(old)] == old else value
        return len(value) <= t.cap and types.is_member(new, t)
    return types.is_member(value, t) and _has_valid_keys(value, t)


def _has_valid_keys(value: Value, t: types.Type) -> bool:
    if not isinstance(t, types.MapOf):
        return True
    return all(types.is_member(k, t.key) and _has_valid_keys(x, t.val) for k, x in value.items())


def _pad(value: Value, initial: Value) -> Value:
    if type(value) is not Map or not isinstance(initial, Mapping):
        return value
    if isinstance(initial, Sparse):
        return Sparse(initial.rest, {key: _pad(x, initial.rest) for key, x in value.items()})
    padded = {key: _pad(x, initial.get(key)) for key, x in value.items()}
    return Map({**dict(initial.items()), **padded})
