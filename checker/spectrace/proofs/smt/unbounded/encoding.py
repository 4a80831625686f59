"""Builds the first-order formulas of a proof by induction for any size. induction.py solves them.

A query (../plan.py) asks whether something can go wrong, as in "can this action make that lemma
false?". It has one verification condition (VC, the type `Case`) for each path through the action's
branches (steps.py). That is a list of formulas that should be unsatisfiable:

    [the lemmas and invariants in an arbitrary state, *the conditions of the path, not the goal]

There are no symbols for the next state. The goal is evaluated in the state at the end of the path,
which consists of terms over the first one. A `Formula` has a Z3 term for each polarity, and `.pos`
is the one to assert.

Maps are often encoded as relations (terms/state.py). Their totality, that every key has a value,
puts an `exists` below a `forall`, on which the solver may not terminate. So `formulas` asserts it
only for the constants of the path, and the full axioms are kept in `last_axioms`.

Invariant: all axioms are true in every state at every size. So a query is proved if each of its VCs
is unsatisfiable with any of them; a model may be infinite, or violate one that was left out.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from itertools import product
from math import prod
from typing import Any

import z3

from spectrace.core.interface.spec import (
    Assume,
    InstanceDecl,
    Model,
    Property,
    Temporal,
    VarDecl,
    ir,
    statements,
    types,
)
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.always import keeps_order
from spectrace.proofs.smt.plan import STEP_BOUND, ProofPlan, Query
from spectrace.proofs.smt.unbounded.channels import is_tested, list_channel_axioms
from spectrace.proofs.smt.unbounded.copies import find_counted, list_copy_axioms
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.footprints import Footprints
from spectrace.proofs.smt.unbounded.initial import has_initial_value
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.paths import ActionPath, StepPaths, SymbolicStep, list_steps
from spectrace.proofs.smt.unbounded.solving.hints import Hints
from spectrace.proofs.smt.unbounded.steps import SymbolicExecutor
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    alternates,
    both,
    constants,
    fresh_const,
    implies,
    instantiate_alternations,
    is_true,
    negation,
    skolem,
)
from spectrace.proofs.smt.unbounded.terms.network import EMPTY_NETWORK, Net
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Env,
    NeedsIntegers,
    NotEncodable,
    SymbolicMap,
    Value,
    located_at,
)
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.ranges import list_least_sizes, ordered_pairs
from spectrace.proofs.smt.unbounded.theories.theory import Theory

ANY_ORDER = "taken as any total order"
MAX_TERMS = 400  # the most key tuples at which the totality of a map is instantiated


class Encoding:
    """The queries about one model, with the bool and enum parameters of one of its instances.

    numbers: whether to encode ranges as integers. Raises NotEncodable and NeedsIntegers.

        theory      the Z3 sorts and operations for the model's types
        steps       the actions, and the faults such as crashes; `query.action` is an index into it
        paths       for each step, the paths that complete and those that end in an error
        state, net  the symbols of an arbitrary state, and of its network
        here        translates expressions in that state: `formula` gives the truth of one, and
                    `defined` the condition that it has no evaluation error
        initially   such a translator for the initial state, and the conditions on its choices

    In `start_faults`, `_step_bound_faults` and the query FAULT, a fault is an evaluation error,
    such as a division by zero, and not a crash. A cell is the value of a variable for one
    process.
    """

    def __init__(
        self, model: Model, decl: InstanceDecl, params: dict[str, Any], numbers: bool
    ) -> None:
        self.model = add_receiver_fields(model)
        self.decl = decl
        self.numbers = numbers
        self.theory = self._make_theory(params)
        self.symbols = Symbols(self.theory, names.VARIABLE)
        self.steps = list_steps(self.model, self.decl)
        self.theory.declare_faults(self.decl)
        self.theory.keeps_order = self.keeps_order
        if self.keeps_order:
            self.symbols.boxed = [x for x in self.model.messages if is_tested(self.model, x)]
        self.props = {prop.name: prop for prop in self.model.properties}

        # An arbitrary state, from which the induction step starts.
        self.state = self._symbolic_state()
        self.net = Net(self.theory.relations.has_copies, self.theory.relations.count)
        self.here = UnboundedExpressions(self.theory, self.state, self.net)

        # `defined` has, by name, the condition that an expression such as the bound has no
        # evaluation error; invariants and lemmas have theirs in `good`. `unencoded` names the
        # expressions for which that condition cannot be encoded, and so is not proved.
        self.defined, self.unencoded = self._definedness_conditions()
        self.start_faults: list[list[Formula]] = []  # the VCs of the query START
        self.initially = self._initially()
        self.hints = Hints(self.model)
        self.plan = ProofPlan(
            self._property_names("lemma"),
            self._property_names("invariant"),
            self._property_names("step"),
            tuple(self.defined),
            tuple(range(len(self.steps))),
            deadlock=False,
            start=bool(self.start_faults),
            derived=self.hints.derived_lemmas,
        )
        self.paths = [self._execute(step) for step in self.steps]
        self.footprints = Footprints(self.model, self.state, self.net)
        self._afterwards_cache: dict[tuple[str, int], Formula] = {}
        # The induction hypothesis: for each lemma and invariant, that it is defined and true.
        self.good = {
            name: self._holds(self.props[name], self.here)
            for name in (*self.plan.lemmas, *self.plan.invariants)
        }
        self.constant_conditions = self._unwritten_conditions()
        # What is known about the parameters and the sizes of sorts.
        self.assumed = list(self._assumptions()) if self.numbers else []
        self.assumed += list_least_sizes(self.theory)

        self._encode_queries()

    def _make_theory(self, params: dict[str, Any]) -> Theory:
        theory = Theory(self.model, params, self.numbers)
        theory.relations.counted = find_counted(self.model, self.decl)
        return theory

    def _encode_queries(self) -> None:
        """Encodes every query now, so that NotEncodable is not raised in the middle of a proof."""
        implied = [self.plan.implied(name, frozenset()) for name in self.plan.maybe_implied]
        for query in (*implied, *self.plan.rest(frozenset())):
            list(self.cases(query))
        if self.keeps_order:
            self.symbols.axioms += list_channel_axioms(self.theory, self.state, self.net)
        self.symbols.axioms += list_copy_axioms(self.theory, self.net)

    def _property_names(self, kind: str) -> tuple[str, ...]:
        return tuple(prop.name for prop in self.model.properties if prop.kind == kind)

    def _has_cell_per_process(self, var: VarDecl) -> bool:
        return var.process is not None and self.model.processes[var.process].ident is not None

    def _symbolic_state(self) -> dict[str, Value]:
        state = {}
        for var in self.model.vars.values():
            with located_at(var):
                state[var.name] = self.symbols.value(var.name, var.type)([])
        return state

    def _execute(self, step: SymbolicStep) -> StepPaths:
        with located_at(step):
            executor = SymbolicExecutor(self.theory, self.model, self.decl, self.state, self.net)
            completed, failing = executor.execute(step)
        completed = _satisfiable(completed)
        return StepPaths(completed, _satisfiable(failing) + self._step_bound_faults(completed))

    def _step_bound_faults(self, ends: list[ActionPath]) -> list[ActionPath]:
        """Returns the paths after which `decl.steps`, the bound with primes, has an evaluation
        error.

        If that cannot be encoded, STEP_BOUND is added to `unencoded`.
        """
        if self.decl.steps is None:
            return []
        faults = []
        for path in ends:
            # The last argument is the state in which primed variables are read.
            step = UnboundedExpressions(self.theory, self.state, self.net, (path.state, path.net))
            try:
                defined = step.defined(self.decl.steps, {})
            except NotEncodable, NeedsIntegers:
                if STEP_BOUND not in self.unencoded:
                    self.unencoded.append(STEP_BOUND)
                continue
            if not is_true(defined):
                faults.append(path.assume(negation(defined)))
        return faults

    def _holds(self, prop: Property, state: UnboundedExpressions) -> Formula:
        """The condition that the property is defined and true."""
        with located_at(prop):
            # Lemmas about the logs of channels (channels.py) have indices, and so conditions to be
            # defined. `holds` states these with fewer quantifiers.
            if self.model.has_channel_ghosts:
                return state.holds(prop.expr, {})
            return both(state.defined(prop.expr, {}), state.formula(prop.expr, {}))

    def _definedness_conditions(self) -> tuple[dict[str, Formula], list[str]]:
        """The definedness conditions of `_evaluated_in_states`, by name.

        Also returns the names of those that cannot be encoded.
        """
        conditions: dict[str, Formula] = {}
        unencoded: list[str] = []
        for name, exprs in _evaluated_in_states(self.model, self.decl):
            try:
                condition = all_of(self.here.defined(expr, {}) for expr in exprs)
            except NotEncodable, NeedsIntegers:
                unencoded.append(name)
                continue
            if not is_true(condition):
                conditions[name] = condition
        return conditions, unencoded

    def _initially(self) -> tuple[UnboundedExpressions, list[Formula]]:
        """The initial state, and the conditions on its choices. Also fills `start_faults`."""
        state: dict[str, Value] = {}
        conditions: list[Formula] = []
        # `state` grows below, so each initial value sees only the earlier variables.
        earlier = UnboundedExpressions(self.theory, state, EMPTY_NETWORK)

        def initial_cell(var: VarDecl, process: Value) -> Value:
            return earlier.fit(var.cell, earlier.value(var.init, {"self": process}))

        for var in self.model.beginning:
            defined = self._initial_value_defined(var, earlier)
            if not is_true(defined):
                self.start_faults.append([*conditions, negation(defined)])
            if var.choice:
                # A chosen value is the variable's arbitrary symbol, restricted by a condition.
                state[var.name] = self.state[var.name]
                conditions.append(self._choice_condition(var, earlier))
            elif self._has_cell_per_process(var):
                assert isinstance(var.type, types.MapOf)
                state[var.name] = SymbolicMap(var.type.key, partial(initial_cell, var))
            else:
                state[var.name] = earlier.fit(var.cell, earlier.value(var.init, {}))
        return earlier, conditions

    def _for_all_cells(self, var: VarDecl, body: Callable[[Env, Value], Formula]) -> Formula:
        """Does `body` hold for each cell of a variable, with `self` bound to its process?"""
        value = self.state[var.name]
        if not self._has_cell_per_process(var):
            return body({}, value)
        assert isinstance(var.type, types.MapOf)
        ident = var.type.key

        def holds_for(process: Value) -> Formula:
            condition = body({"self": process}, value.at(process))
            return implies(self.theory.fits(ident, process), condition)

        return self.theory.for_all(ident, holds_for)

    def _initial_value_defined(self, var: VarDecl, earlier: UnboundedExpressions) -> Formula:
        """The condition that an initial value has no error, given the earlier variables."""
        try:
            return self._for_all_cells(var, partial(has_initial_value, earlier, var))
        except NotEncodable:
            self.unencoded.append(initial_value_name(var.name))
            return TRUE

    def _choice_condition(self, var: VarDecl, earlier: UnboundedExpressions) -> Formula:
        """The condition that the variable has one of the values from which it is chosen."""
        return self._for_all_cells(var, lambda env, cell: earlier.membership(var.init, env)(cell))

    def _assumptions(self) -> Iterator[Any]:
        """The assumptions about parameters.

        Those that cannot be encoded are left out, which is sound.
        """
        ranges = (self.theory.at_most(low, high) for low, high in ordered_pairs(self.model))
        yield from (inequality.pos for inequality in ranges if not is_true(inequality))
        # Without integers, a parameter is only the end of a range.
        assumes = (x for x in self.model.assumes if self.numbers or not x.natural_of)
        yield from self.encode_assumptions(assumes)

    def encode_assumptions(self, assumptions: Iterable[Assume]) -> Iterator[Any]:
        for assumption in assumptions:
            with suppress(NotEncodable):
                yield implies(
                    self.here.defined(assumption.expr, {}), self.here.formula(assumption.expr, {})
                ).pos

    def _unwritten_conditions(self) -> list[Any]:
        """The initial conditions of the variables that never change, which hold in every state.

        Conditions with alternating quantifiers are left out.
        """
        crashing = {step.process for step in self.steps if step.kind == "crash"}
        bodies = [action.body for action in self.model.actions]
        bodies += [process.on_restart for process in self.model.processes.values()]
        written = {s.var for body in bodies for s in statements(body) if isinstance(s, ir.Assign)}
        start, _ = self.initially
        conditions = []
        changing: set[str] = set()
        for var in self.model.beginning:
            # A crash resets a volatile variable. `var.after` has those that the initial value
            # reads, which must not change either.
            is_reset = var.process in crashing and not self.decl.keeps(var)
            if var.name in written or is_reset or changing & set(var.after):
                changing.add(var.name)
                continue
            try:
                condition = skolem(self._has_initial_value(var, start).pos)
            except NotEncodable, NeedsIntegers:
                continue
            if not alternates(condition):
                conditions.append(condition)
        return conditions

    def _has_initial_value(self, var: VarDecl, start: UnboundedExpressions) -> Formula:
        """The condition that the variable has one of its initial values."""
        if not var.choice:
            return self.theory.equal(self.state[var.name], start.state[var.name])
        return self._choice_condition(
            var, UnboundedExpressions(self.theory, self.state, EMPTY_NETWORK)
        )

    # formulas of queries

    def cases(self, query: Query) -> Iterator[list[Formula]]:
        """The VCs of a query. It is proved if the formulas of each VC are unsatisfiable."""
        # Without `given`, all lemmas and invariants are assumed. In `target or ""` and `action or
        # 0`, the defaults are only for the type checker.
        hypothesis = [self.good[name] for name in query.given or self.good]
        match query.kind:
            case p.START:
                yield from self.start_faults
            case p.INITIALLY:
                start, conditions = self.initially
                yield [*conditions, negation(self._holds(self._target(query), start))]
            case p.IMPLIED:
                yield [
                    *(self.good[n] for n in query.given if n != query.target),
                    negation(self.good[query.target or ""]),
                ]
            case p.PRESERVED | p.STEP:
                step = self.steps[query.action or 0]
                for path in self.paths[query.action or 0].completed:
                    # A path needs no VC for an invariant or lemma if it changes nothing that this
                    # reads.
                    if self.footprints.may_falsify(self._target(query), step, path):
                        goal = self.afterwards(query.target or "", path)
                        yield [*hypothesis, *path.guards, negation(goal)]
            case p.FAULT:
                for path in self.paths[query.action or 0].failing:
                    yield [*hypothesis, *path.guards]
            case p.DEFINED:
                yield [*hypothesis, negation(self.defined[query.target or ""])]
            case p.POSSIBLE:
                for path in self.paths[query.action or 0].completed:
                    yield [*hypothesis, *path.guards]

    def afterwards(self, name: str, path: ActionPath) -> Formula:
        """A property in the state after a step, or a step property of that step. Memoised."""
        key = (name, id(path))
        if key not in self._afterwards_cache:
            prop = self.props[name]
            if prop.kind == "step":
                after = UnboundedExpressions(
                    self.theory, self.state, self.net, (path.state, path.net)
                )
            else:
                after = UnboundedExpressions(self.theory, path.state, path.net)
            self._afterwards_cache[key] = self._holds(prop, after)
        return self._afterwards_cache[key]

    def goals_after(self, path: ActionPath) -> list[Formula]:
        """The properties that queries ask about after this path."""
        return [goal for (_, key), goal in self._afterwards_cache.items() if key == id(path)]

    def _target(self, query: Query) -> Property:
        return self.props[query.target or ""]

    @property
    def keeps_order(self) -> bool:
        """Does the proof take channels to deliver in the order of sending?

        It does if the ghost variables that log each channel mirror it (channels.py).
        """
        return keeps_order(self.model, self.decl)

    def formulas(self, case: list[Formula]) -> list[Any]:
        """Returns the Z3 terms for a VC: its formulas with Skolem constants, and the axioms.

        Maps are total only at the constants of the VC.
        """
        # A VC of the query START is recognised by its last formula.
        start = any(f is fault[-1] for f in case for fault in self.start_faults)
        asserted = [skolem(f.pos) for f in case]
        # The last formula is the negated goal, if the VC has one. Instances of its `forall x.
        # exists y` give each y a constant, at which maps are then total too. The slices allow for
        # an empty VC.
        asserted[-1:] = [instantiate_alternations(f, constants(asserted)) for f in asserted[-1:]]
        return [*asserted, *self._local_totality(asserted), *self.background(asserted, start)]

    def _local_totality(self, asserted: list[Any]) -> list[Any]:
        """The axioms of totality in `last_axioms`, instantiated only at the constants of a VC.

        A lookup is a map that is encoded as a relation, and `lookup.at(keys, x)` says that its
        value at `keys` is x. With a fresh constant x, that says that there is a value. The network
        has such an axiom for each pattern of a message that has wildcards.
        """
        by_sort = constants(asserted)
        axioms = []
        for lookup in self.symbols.lookups:
            for keys in self._tuples(lookup.keys, by_sort):
                x = fresh_const(lookup.sort, "v")
                axioms.append(lookup.at(keys, x))
        for sorts, axiom in list(self.theory.relations.lookups()):
            axioms += [skolem(axiom(xs)) for xs in self._tuples(sorts, by_sort)]
        return axioms

    def _tuples(self, sorts: tuple[Any, ...], by_sort: dict[str, list[Any]]) -> list[list[Any]]:
        """Lists the keys of these sorts at which a map is made total; none if they are too many."""
        choices = [self._values(s, by_sort) for s in sorts]
        if prod(map(len, choices)) > MAX_TERMS:
            return []
        return [list(xs) for xs in product(*choices)]

    def _values(self, sort: Any, by_sort: dict[str, list[Any]]) -> list[Any]:
        """All values of a finite sort; otherwise the query's constants of the sort."""
        values = self.theory.finite_values(sort)
        return by_sort.get(sort.name(), []) if values is None else values

    def background(self, asserted: Iterable[Any] = (), start: bool = False) -> list[Any]:
        """The axioms that hold in every state, and those of the functions in what is asserted.

        `start`: for the query START, which must not assume that variables have initial values."""
        unchanged = [] if start else self.constant_conditions
        return [
            *self.theory.axioms([*asserted, *self.assumed, *unchanged, *self.symbols.axioms]),
            *self.symbols.axioms,
            *self.assumed,
            *unchanged,
        ]

    @cached_property
    def last_axioms(self) -> list[Any]:
        """The axioms that are tried last.

        Above all totality: each key has a value, and each pattern match is a whole message."""
        axioms = self.theory.costly_axioms()
        for lookup in self.symbols.lookups:
            keys = [fresh_const(k) for k in lookup.keys]
            x = fresh_const(lookup.sort)
            axioms.append(z3.ForAll(keys, z3.Exists([x], lookup.at(keys, x))))
        return axioms + self.whole_messages

    @cached_property
    def whole_messages(self) -> list[Any]:
        """The axioms that each match of a pattern is a whole message, whose fields fit."""
        used = dict.fromkeys(message for message, _ in self.theory.relations.used)
        typed = (MessageKind(self.theory, message).are_well_typed(self.net) for message in used)
        axioms = [axiom.pos for axiom in typed if not is_true(axiom)] if self.numbers else []
        for sorts, axiom in list(self.theory.relations.lookups()):
            xs = [fresh_const(s) for s in sorts]
            axioms.append(z3.ForAll(xs, axiom(xs)) if xs else axiom(xs))
        return axioms

    # the scope of the proof, for the report

    def scope(self) -> list[str]:
        """Returns the lines of the report that say for which sizes and faults the proof holds."""
        lines = []
        if self.model.sorts:
            lines.append(f"any size of {', '.join(self.model.sorts)} (at least 1)")
        free_params = [name for name in self.model.params if name not in self.theory.params]
        naturals = {x.natural_of for x in self.model.assumes}
        for kind, is_natural in ("any", False), ("any natural number for", True):
            if listed := [name for name in free_params if (name in naturals) == is_natural]:
                lines.append(f"{kind} {', '.join(listed)}")
        if self.theory.ordered:
            lines.append(f"{', '.join(map(names.shown, self.theory.ordered))} {ANY_ORDER}")
        if self.numbers:
            lines.append("numbers taken as integers, since the spec has arithmetic or a sequence")
        if crashing := {str(step.process) for step in self.steps if step.kind == "crash"}:
            lines.append(f"any number of crashes of {', '.join(sorted(crashing))}")
            for word, changed in ("durable", self.decl.durable), ("volatile", self.decl.volatile):
                if changed:
                    lines.append(f"with {', '.join(sorted(changed))} {word}, as in the instance")
        for step in self.steps:
            if step.messages:
                effect = "lost" if step.kind == "loss" else "duplicated"
                is_all = len(step.messages) == len(self.model.messages)
                which = "" if is_all else f", but only {', '.join(step.messages)}"
                lines.append(f"any number of messages {effect}{which}")
        if self.keeps_order:
            lines.append("any number of messages in each channel, in the order of sending")
        elif self.model.network.kind != "set" and self.model.messages:
            lines.append("any order of messages in the network")
        if self.model.limited:
            lines.append("any number of messages in the network")
        return lines + self.theory.assumptions()


def _satisfiable(paths: list[ActionPath]) -> list[ActionPath]:
    """The paths without those whose guards contradict each other in an obvious way."""
    return [x for x in paths if not z3.is_false(z3.simplify(all_of(x.guards).pos))]


def initial_value_name(variable: str) -> str:
    """The name of an initial value in `Encoding.unencoded`."""
    return f"the initial value of {variable}"


def _evaluated_in_states(model: Model, decl: InstanceDecl) -> Iterator[tuple[str, list[ir.Expr]]]:
    """Yields by name what `check` evaluates in every state, besides invariants and lemmas."""
    yield from ((x.name, [x.expr]) for x in model.properties if x.kind == "reachable")
    if decl.bound is not None:
        yield "bound", [decl.bound]
    if model.terminal is not None:
        yield "terminal", [model.terminal]
    yield from list_temporal_conditions(model, decl)


def list_temporal_conditions(
    model: Model, decl: InstanceDecl
) -> Iterator[tuple[str, list[ir.Expr]]]:
    """Yields by name what liveness properties and refinements evaluate in every state."""
    for temporal in model.temporal:
        if model.checks(temporal.name, decl):
            yield temporal.name, [_conditions(temporal)]
    for refinement in model.refinements:
        if model.checks(refinement.name, decl):
            yield refinement.name, list(refinement.mapping.values())


def list_other_conditions(model: Model, decl: InstanceDecl) -> Iterator[Property]:
    """Yields these as properties, of which a proof only shows that they can be evaluated."""
    for name, exprs in list_temporal_conditions(model, decl):
        whole: ir.Expr = ir.Const(types.BOOL, True)
        for expr in exprs:
            whole = ir.Let(types.BOOL, "#value", expr, whole)
        yield Property("reachable", name, whole)


def _conditions(temporal: Temporal) -> ir.Expr:
    """An expression that has an error wherever a condition of a temporal property has one."""
    expr = temporal.first
    if temporal.then is not None:
        # The `let` serves only to evaluate both conditions; `and` might skip the second.
        expr = ir.Let(types.BOOL, "#first", expr, temporal.then)
    for name, domain in reversed(temporal.binders):
        expr = ir.Quant(types.BOOL, "forall", name, domain, expr)
    return expr


def add_receiver_fields(model: Model) -> Model:
    """Adds a receiver field to each message that lacks one and whose handler has identities.

    A set network needs none, since receiving removes nothing from it.
    """
    if model.network.kind == "set":
        return model
    handlers = {a.receive.message: a.process for a in model.actions if a.receive}
    idents = {m: model.processes[p].ident for m, p in handlers.items() if p}
    messages = {
        name: replace(message, to=message.to or idents.get(name))
        for name, message in model.messages.items()
    }
    return replace(model, messages=messages)
