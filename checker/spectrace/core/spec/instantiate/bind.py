"""Builds an Instance, the finite transition system that engines search, from a Model and sizes.

A Model is a type-checked `.spec` whose sorts and parameters have no values yet. To bind it is to
give them values: with `Node = 3`, the sort has three identities, and `set[Node]` becomes a finite
type. The values come from an `instance` declaration of the spec. The network and the faults become
further variables and actions, and the abstract spec of a refinement becomes an instance of its own.

This module puts the pieces together. A `Binder` (binder.py) holds the sizes: `binder.type(t)` binds
a type, and `binder.expr(e, env)` an expression, where `env` has the types of its free names.
`fit(e, t, ...)` converts an expression to the type t, if necessary by an `ir.Fit`, whose evaluation
fails for a value outside t.

All variables are declared before actions are bound, since these need their types. Where the spec
leaves out a size, as in `seq[Entry]`, a guessed capacity is used. If a constant exceeds one,
binding starts again with a larger one.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.actions import ActionBinder
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.connection_faults import ConnectionFaults
from spectrace.core.spec.instantiate.connection_invariants import list_invariants
from spectrace.core.spec.instantiate.connections import number_connections
from spectrace.core.spec.instantiate.cuts import add_cuts, cut_at_capacities
from spectrace.core.spec.instantiate.discard import DiscardRule, add_discards, keep_messages
from spectrace.core.spec.instantiate.faults import FaultBuilder
from spectrace.core.spec.instantiate.folding import (
    MAX_LISTED,
    count_listed,
    estimate_work,
    is_all,
    largest_listed_set,
)
from spectrace.core.spec.instantiate.forgeries import Forgeries
from spectrace.core.spec.instantiate.hiding import check_requests, hide_ghosts, without_properties
from spectrace.core.spec.instantiate.network import NetworkBuilder
from spectrace.core.spec.instantiate.recycling import Recycler
from spectrace.core.spec.instantiate.sizes import (
    check_assumptions,
    find_declaration,
    find_declared_sizes,
    sizes_of,
)
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import elem, fit
from spectrace.core.spec.typed.capacities import CapacityExceeded, enlarge_capacities
from spectrace.core.spec.typed.depth import BIND_DEPTH, limit_call_depth
from spectrace.core.spec.typed.instance import (
    BoundRefinement,
    Instance,
    Transition,
    Var,
    as_filter,
    check_finite,
)
from spectrace.core.spec.typed.model import (
    Expect,
    InstanceDecl,
    LoweredRefinement,
    Model,
    NetworkKind,
    RefinementDecl,
    Scenario,
    Temporal,
    VarDecl,
    abstract_name,
)
from spectrace.core.spec.typed.operators.table import FALSE
from spectrace.core.spec.typed.subtyping import TypeMismatch, max_elements, trim_capacity
from spectrace.core.spec.typed.temporal import (
    TemporalExpr,
    TemporalOp,
    TemporalQuant,
    join_conditions,
)
from spectrace.core.spec.typed.traversal import free_names, reads
from spectrace.core.spec.typed.values import Value

# above this evaluation cost, a set of initial values is not built; engines enumerate it
MAX_BUILD_COST = 1 << 12
# larger domains of initial values are refused: they would not fit in memory
MAX_INITIAL_DOMAIN = 1 << 32


def bind(
    model: Model,
    name: str | None = None,
    overrides: dict[str, Value] | None = None,
    largest: int | None = None,
    builder: type[InstanceBuilder] | None = None,
) -> Instance:
    """Builds an instance of a model. Raises BindError, AssumptionFails.

    name: the instance; by default the first.
    overrides: sizes and parameters. If they differ from the declared ones, the counts that the
        spec expects no longer apply.
    largest: a sort with more identities is refused.
    builder: a subclass that builds it in another way.
    """
    decl = find_declaration(model, name)
    # An instance may choose another kind of network, and may hide ghosts, the variables that only
    # serve properties. `whole` has the chosen network. `model` also lacks the hidden ghosts and the
    # properties that read them; it is an error if the instance names such a property.
    whole = model.carried(decl)
    model = hide_ghosts(whole, decl.hidden)
    check_requests(whole, model, decl)
    try:
        with limit_call_depth(BIND_DEPTH):
            sizes = sizes_of(model, decl, overrides or {})
            for sort in model.sorts:
                if largest is not None and sizes[sort] > largest:
                    given = None if sort in (overrides or {}) else decl.sizes.get(sort)
                    text = (
                        f"the sort {sort} has {sizes[sort]:,} identities, "
                        f"but at most {largest:,} are supported"
                    )
                    raise BindError(text, given.span if given else None)
            binder = Binder(model, sizes)
            check_assumptions(binder)
            declared = find_declared_sizes(model, decl) if overrides else sizes
            instance = (builder or InstanceBuilder)(binder, decl, sizes != declared).instance()
            if sizes != declared:
                scenarios = tuple(_list_applicable_scenarios(instance))
                instance = replace(instance, scenarios=scenarios, is_resized=declared is not None)
            return instance if model is whole else replace(instance, unhidden=whole)
    except CapacityExceeded as error:
        larger = enlarge_capacities(model.capacities, error.needs)
        return bind(replace(whole, capacities=larger), name, overrides, largest, builder)
    except TypeMismatch as error:
        raise BindError(str(error), error.span) from None
    except RecursionError:
        hint = "definitions are inlined, so a long chain of calls becomes one expression"
        raise BindError("definitions and expressions are nested too deeply", None, hint) from None


def _list_applicable_scenarios(instance: Instance) -> Iterator[Scenario]:
    """Yields the scenarios of a declaration whose lines have a meaning with other sizes too."""
    for scenario in instance.model.scenarios:
        from spectrace.core.spec.instantiate.scenario import bind_lines  # few specs need it

        if not scenario.instances or instance.name in scenario.instances:
            with suppress(BindError, TypeMismatch):
                bind_lines(instance, scenario)
                yield scenario


class InstanceBuilder:
    """Builds an instance from its declaration.

    overridden: its sizes are not the declared ones, so its expected counts and its scenarios are
        dropped.
    """

    abstract = False  # true for the abstract instance of a refinement
    recycler: Recycler | None = None
    connection_rules = ConnectionFaults

    def __init__(self, binder: Binder, decl: InstanceDecl, overridden: bool) -> None:
        self.binder = binder
        self.decl = decl
        self.model = binder.model
        self.overridden = overridden
        self.variables: dict[str, Var] = {}
        self.actions = ActionBinder(binder, self.variables, decl)
        self.faults = FaultBuilder(self.actions, decl.faults)
        is_tcp = self.model.network.kind == NetworkKind.TCP
        self.numbers = number_connections(binder, decl.faults) if is_tcp else None

    def instance(self) -> Instance:
        """Builds the instance. Raises BindError."""
        model = self.model
        binder = self.binder
        for v in model.vars.values():
            self._declare(v)
        # These two calls add the variables of the network and of the faults to `self.variables`.
        binder.messages = self.network().declare()
        self.faults.declare()
        self.variables |= {v.name: v for v in self.connect()}
        binder.vars = {v.name: v.type for v in self.variables.values()}
        forgeries = Forgeries(binder, self.faults.declared)
        self.variables |= {v.name: v for v in forgeries.list_variables()}
        for name, var in list(self.variables.items()):
            # `var.hidden` marks the variables of the network and the faults, which have their
            # initial values already. It has nothing to do with hidden ghosts.
            if var.hidden in ("", "local"):
                self.variables[name] = self._initial(var, model.vars[name])
        actions = [*(self.actions.action(a) for a in model.actions), *self.more_actions()]
        fair = any(a.fair and not a.is_implicit for a in actions)
        lowered = {p.name: p for p in model.list_lowered()}
        plain = (p for p in model.properties if p.name not in lowered)
        rules = [keep_messages(x, model, self.variables) for x in self.discards()]
        binder.vars |= {x.kept.var: x.kept.type for x in rules if x.kept}
        instance = Instance(
            model=model,
            name=self.decl.name,
            sizes=binder.sizes,
            names=self.decl.names,
            network=model.network.kind,
            messages=binder.messages,
            vars=self.variables,
            actions=forgeries.split(add_discards(actions, rules)),
            properties=tuple(replace(p, expr=binder.expr(p.expr, {})) for p in plain),
            terminal=binder.expr(model.terminal, {}) if model.terminal else FALSE,
            bound=binder.expr(self.decl.bound, {}) if self.decl.bound else None,
            expect=self._expect(),
            records=self._records(),
            temporal=tuple(self._temporal(t) for t in model.temporal if self._is_checked(t.name)),
            refinements=tuple(
                self._refinement(r, fair)
                for r in model.refinements
                if self._is_checked(r.name) and r.name not in lowered
            ),
            scenarios=self._scenarios(),
            view=tuple(binder.expr(e, {}) for e in self.decl.view),
        )
        if kept := [x.state_permanence() for x in rules if x.kept]:
            instance = replace(instance, properties=(*instance.properties, *kept))
        if connections := self.faults.connections:
            guarantees = tuple(list_invariants(connections, self.decl.faults))
            instance = replace(instance, guarantees=guarantees)
        # A step that the declaration excludes is made to leave `instance.bound`, the state
        # constraint, so that engines need only test states.
        instance = cut_at_capacities(add_cuts(instance, binder, self.decl))
        if self.recycler:
            instance = self.recycler.extend(instance)
        for r in (x for x in model.refinements if x.name in lowered):
            instance = self._add_lowered(instance, lowered[r.name], r)
        depths = {depth.name: int(depth) for depth in binder.unfolding.depths.values()}
        return replace(instance, depths=depths)

    def _scenarios(self) -> tuple[Scenario, ...]:
        if self.overridden:
            return ()
        # A scenario names no instance only in a spec that declares none.
        name = self.decl.name
        return tuple(s for s in self.model.scenarios if not s.instances or name in s.instances)

    # `LocalInstanceBuilder` of spectrace_impl overrides some of the following methods.

    def network(self) -> NetworkBuilder:
        return NetworkBuilder(self.binder, self.variables, self.numbers)

    def connect(self) -> Iterator[Var]:
        """Gives a tcp network its connections, and yields their variables."""
        if self.numbers:
            connections = self.connection_rules(self.binder, self.numbers)
            self.actions.connections = self.faults.connections = connections
            yield from connections.list_variables(self.faults.declared)
            if self.model.recycling:
                self.recycler = Recycler(connections, self.model.recycling)
                yield from self.recycler.list_variables()

    def more_actions(self) -> list[Transition]:
        """The actions that are not declared in the spec."""
        return list(self.faults.transitions())

    def discards(self) -> list[DiscardRule]:
        """Returns the rules by which useless messages are removed from the network."""
        return self.actions.discards()

    def _refinement(self, r: RefinementDecl, fair: bool) -> BoundRefinement:
        """`fair`: this instance has a fair action; if not, the abstract fairness is dropped."""
        abstract = self._abstract(r)
        drops_fairness = not fair and any(a.fair for a in abstract.actions)
        if drops_fairness:
            abstract = replace(
                abstract, actions=tuple(replace(a, fair=()) for a in abstract.actions)
            )
        # For each abstract variable, the mapping has its value in terms of this spec's state.
        mapping = {}
        for name, e in r.mapping.items():
            value = self.binder.expr(e, {})
            mapping[name] = fit(value, abstract.vars[name].type, f"`{name}` of {r.name}", e.span)
        return BoundRefinement(r.name, abstract, mapping, drops_fairness, span=r.span)

    def _add_lowered(
        self, instance: Instance, prop: LoweredRefinement, r: RefinementDecl
    ) -> Instance:
        from spectrace.core.spec.instantiate.refining import bind_lowered  # `check` needs none

        reason = prop.obstacle or "it ranges over too many values to evaluate it on each step"
        try:
            added = [] if prop.obstacle else bind_lowered(instance, prop, self._refinement(r, True))
            if added := tuple(added):
                return replace(instance, properties=(*instance.properties, *added))
        except (BindError, TypeMismatch) as error:  # the sizes of a log or a cluster may be huge
            reason = f"it cannot be evaluated on steps: {getattr(error, 'text', error)}"
        return replace(instance, unevaluated=instance.unevaluated | {r.name: reason})

    def _abstract(self, r: RefinementDecl) -> Instance:
        """The abstract spec, bound with the sorts and parameters that the refinement gives it."""
        spec = replace(without_properties(r.spec), capacities=self.model.capacities)
        sorts = {name: self.binder.type(t) for name, t in r.sorts.items()}
        sizes = {name: types.card(t) for name, t in sorts.items()}
        sizes |= {name: self.binder.evaluate_constant(e) for name, e in r.params.items()}
        decl = InstanceDecl(self.decl.name, names=self.decl.names)
        try:
            binder = Binder(spec, sizes_of(spec, decl, sizes), sorts)
            check_assumptions(binder)
            # It counts as overridden, so the scenarios of the abstract spec are dropped.
            builder = InstanceBuilder(binder, decl, True)
            builder.abstract = True
            abstract = builder.instance()
        except BindError as error:
            raise type(error)(f"{r.name}: {error.text}", r.span, error.hint) from None
        # The mapping may read the abstract spec's parameters, so this spec's binder gets them.
        for name in spec.params:
            self.binder.abstract_params[abstract_name(name, r.name)] = binder.sizes[name]
        # The abstract types now mention this spec's sorts, so the instance must have their sizes.
        own = {s.name: s.size for t in sorts.values() for s in types.sorts_in(t)}
        return replace(abstract, model=replace(spec, sorts=tuple(own)), sizes=abstract.sizes | own)

    def _is_checked(self, name: str) -> bool:
        return self.model.checks(name, self.decl)

    def _temporal(self, t: Temporal) -> Temporal:
        """Binds a temporal property.

        `t.binders` has the names and domains of its outer `forall`. A property of a usual form has
        one or two conditions: `first`, which may lead to `then`. Any other has a `formula`, and its
        `first` only evaluates all conditions of that, to show what they read and where they fail.
        """
        env: dict[str, types.Type] = {}
        binders = []
        for name, domain in t.binders:
            bound = self.binder.expr(domain, env)
            env[name] = elem(bound)
            binders.append((name, bound))
        if t.formula is not None:
            formula = self._formula(t.formula, env)
            joined = join_conditions(formula, f"{t.name}#")
            return replace(t, binders=tuple(binders), first=joined, formula=formula)
        then = self.binder.expr(t.then, env) if t.then is not None else None
        return replace(t, binders=tuple(binders), first=self.binder.expr(t.first, env), then=then)

    def _formula(self, formula: TemporalExpr, env: dict[str, types.Type]) -> TemporalExpr:
        if isinstance(formula, TemporalOp):
            return replace(formula, operands=tuple(self._formula(f, env) for f in formula.operands))
        if isinstance(formula, TemporalQuant):
            domain = self.binder.expr(formula.domain, env)
            body = self._formula(formula.body, {**env, formula.name: elem(domain)})
            return replace(formula, domain=domain, body=body)
        return self.binder.expr(formula, env)

    def _records(self) -> dict[str, types.Record]:
        """Returns the bound types of the declared records and of the messages, by name."""
        declared = map(self.binder.type, self.model.types.values())
        records = {t.name: t for t in declared if isinstance(t, types.Record)}
        return records | {m.name: m.full for m in self.binder.messages.values()}

    def _expect(self) -> Expect | None:
        e = self.decl.expect
        return replace(e, counts={}) if e and self.overridden else e

    # variables

    def _declare(self, v: VarDecl) -> None:
        """Adds a variable with its bound type. Its initial value is bound later, by `_initial`."""
        keyed = v.process is not None and self.model.processes[v.process].ident is not None
        durable = self.decl.keeps(v)
        t = self.binder.type(v.type)
        check_finite(t, v)
        hidden = "local" if v.local else ""
        self.variables[v.name] = Var(
            v.name, t, v.init, v.choice, keyed, v.process, durable, v.ghost, hidden, span=v.span
        )

    def _initial(self, var: Var, decl: VarDecl) -> Var:
        """Returns a variable with its initial value bound and checked.

        If `var.choice` is set, `init` is the set of possible initial values. If `var.keyed` is set,
        the variable belongs to a process and is a map from its identities; `init` is then for one
        `cell` of that map, and may mention `self`.
        """
        env = {"self": var.type.key} if var.keyed and isinstance(var.type, types.MapOf) else {}
        cell = self.binder.type(decl.cell)
        # A `param` of a sort is a variable that never changes. It starts as one fixed identity,
        # since by symmetry any will do (../typed/symmetry.py). In an abstract spec it stays a
        # choice, so that the mapping may give it any identity.
        if decl.constant and not self.abstract:
            return replace(var, init=self.binder.identity(decl), choice=False)
        e = self.binder.expr(decl.init, env)
        if var.choice:
            # For `var x: T in S`, the type checker's conversion of S is replaced by one to `t`: a
            # set of cells with room for all elements of S. A set that is a whole type (`is_all`)
            # stays as it is if its type is `t` already.
            e = self._as_constant(_without_capacity(e.value if isinstance(e, ir.Fit) else e), decl)
            t = trim_capacity(
                cell, len(e.value) if isinstance(e, ir.Const) else max_elements(e.type)
            )
            e = e if is_all(e) and e.type == t else fit(e, t, f"`{var.name}`", decl.span)
        else:
            e = fit(e, cell, f"`{var.name}`", decl.span)
        self._check_initial(e, env, decl)
        return replace(var, init=e)

    def _as_constant(self, e: ir.Expr, decl: VarDecl) -> ir.Expr:
        """The set of initial values as a constant, if possible, so that its size is known."""
        if isinstance(e, ir.Const) or is_all(e) or free_names(e) or self._is_too_costly_to_build(e):
            return e
        return ir.Const(e.type, self._value(e, None, decl), span=e.span)

    def _is_too_costly_to_build(self, e: ir.Expr) -> bool:
        """Is `e` a filtered set that engines should enumerate instead of building it?"""
        if self.model.is_symbolic and count_listed(e) > MAX_LISTED:
            return True  # the solver looks for its errors
        return (
            as_filter(e) is not None
            and estimate_work(e) > MAX_BUILD_COST
            and largest_listed_set(e) <= MAX_INITIAL_DOMAIN
        )

    def _check_initial(self, e: ir.Expr, env: dict[str, types.Type], decl: VarDecl) -> None:
        """Raises BindError if the evaluation of an initial value fails.

        A search could not report that error, since there is no state in which it occurs.
        """
        if is_all(e) or isinstance(e, ir.Const) or reads(e) or self._is_too_costly_to_build(e):
            return  # a value that reads other variables is checked when the initial states are made
        # A value that differs between the processes is tried for each.
        for me in types.values(env["self"]) if "self" in free_names(e) else (None,):
            self._value(e, me, decl)

    def _value(self, e: ir.Expr, me: Value, decl: VarDecl) -> Value:
        """Evaluates an initial value, with `me` as `self`; that is None if it is not needed.

        Raises CapacityExceeded if only a capacity is too small, so that `bind` starts again, and
        otherwise BindError or NoInitialValue.
        """
        if (n := largest_listed_set(e)) > MAX_INITIAL_DOMAIN:
            raise BindError(
                f"the initial value of `{decl.name}` is found among {n:,} values, "
                "too many to enumerate",
                decl.span,
            )
        try:
            return evaluate(e, {"self": me})
        except EvaluationError as error:
            if error.needs:
                raise CapacityExceeded(error.needs) from None
            raise NoInitialValue(
                f"`{decl.name}` has no initial value here: {error.text}", decl.span
            ) from None


def _without_capacity(e: ir.Expr) -> ir.Expr:
    """Lifts the capacity of S in `{x for x in S if P}`, since S is never stored in a state.

    Only the elements that satisfy P are initial values, so S may be much larger than they are.
    """
    if not isinstance(e, ir.SetOf):
        return e
    domain = e.domain
    if not (isinstance(domain, ir.Fit) and isinstance(domain.type, types.Set)):
        return e
    # A small S keeps a capacity, its own size: a small set over a huge type is stored as a list,
    # which needs one.
    size = max_elements(domain.value.type)
    capacity = size if size is not None and size <= MAX_BUILD_COST else None
    return replace(e, domain=replace(domain, type=trim_capacity(domain.type.elem, capacity)))
