"""The queries of a plan for any size, answered by a solver of first-order logic.

A query is proved if its formulas are unsatisfiable. At first, maps are known to be total only at
the Skolem constants of the query, to avoid quantifier alternations. If the solver finds a model,
it is asked again with totality for all keys. Invariant: all assumptions are true in every state at
every size, so "proved" is sound; a model may be infinite, or violate an axiom that was left out.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import product
from math import prod
from typing import Any

import z3

from spectrace.base.deadline import TimeLimitExceeded, cap_timeout
from spectrace.core.typed.ir import Assign, Expr, Let, Quant
from spectrace.core.typed.model import InstanceDecl, Model, Property, Temporal, VarDecl
from spectrace.core.typed.traversal import statements
from spectrace.core.typed.types import BOOL, MapOf
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.direct import assume
from spectrace.engines.smt.plan import STEP_BOUND, Answered, ProofPlan, Query
from spectrace.engines.smt.timeouts import check, status_of
from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.claims import size_assumptions
from spectrace.engines.smt.unbounded.expr import Theory, UnboundedExpressions
from spectrace.engines.smt.unbounded.formula import (
    TRUE,
    F,
    all_of,
    alternates,
    both,
    constants,
    deepen,
    implies,
    is_true,
    negation,
    skolem,
    unknown,
)
from spectrace.engines.smt.unbounded.initial import has_initial_value
from spectrace.engines.smt.unbounded.paths import ActionPath, StepPaths, SymbolicStep, add, steps
from spectrace.engines.smt.unbounded.ranges import ordered_pairs
from spectrace.engines.smt.unbounded.shapes import NeedsNumbers, NotEncodable, SymbolicMap, Value
from spectrace.engines.smt.unbounded.small import Small
from spectrace.engines.smt.unbounded.state import Symbols, empty, of
from spectrace.engines.smt.unbounded.steps import SymbolicExecutor

FIRST_TIMEOUT = 0.3  # seconds for the first attempt at a case
SEEDS = 4  # the number of random seeds to try
TIMEOUT = 2.0  # seconds for each attempt at a query that is exported
MAX_TERMS = 400  # the most key tuples at which the totality of a map is instantiated


@dataclass
class Unbounded:
    """The queries about one model, with the bool and enum parameters of one of its instances."""

    model: Model
    decl: InstanceDecl
    params: dict[str, Any]
    numbers: bool = False  # encode ordered types as whole numbers
    small: Small | None = None  # a small instance that is asked first
    end: float | None = None  # the deadline (time.perf_counter)
    plan: ProofPlan = field(init=False)
    steps: list[SymbolicStep] = field(init=False)

    def __post_init__(self) -> None:
        self.model = add_receiver_fields(self.model)
        self.w = Theory(self.model, self.params, self.numbers)
        self.symbols = Symbols(self.w, names.VARIABLE)
        self.state = self._symbolic_state()
        self.net = of(self.w.relations)
        self.steps = steps(self.model, self.decl)
        self.w.stopping = frozenset(s.process for s in self.steps if s.kind == "stop")

        def named(kind: str) -> tuple[str, ...]:
            return tuple(x.name for x in self.model.properties if x.kind == kind)

        numbered = tuple(range(len(self.steps)))
        self.here = UnboundedExpressions(self.w, self.state, self.net)
        self.props = {x.name: x for x in self.model.properties}
        self.defined, self.unread = self._partial()
        self.start_faults: list[list[F]] = []  # the cases of the query START
        self.initially = self._initially()
        self.plan = ProofPlan(
            named("lemma"),
            named("invariant"),
            named("step"),
            tuple(self.defined),
            numbered,
            deadlock=False,
            start=bool(self.start_faults),
        )
        self.paths = [self._execute(s) for s in self.steps]
        self._afterwards_cache: dict[tuple[str, int], F] = {}
        self.good = {
            n: self._good(self.props[n], self.here)
            for n in (*self.plan.lemmas, *self.plan.invariants)
        }
        self.still = self._unwritten_conditions()
        self.assumed = list(self._assumptions()) if self.numbers else []
        for q in (
            *(self.plan.implied(n, frozenset()) for n in self.plan.invariants),
            *self.plan.rest(frozenset()),
        ):
            for _ in self.cases(q):  # raises NotEncodable now, not in the middle of the proof
                pass

    def _symbolic_state(self) -> dict[str, Value]:
        state = {}
        for v in self.model.vars.values():
            try:
                state[v.name] = self.symbols.value(v.name, v.type)([])
            except NotEncodable as error:
                error.node = error.node or v
                raise
        return state

    def _execute(self, step: SymbolicStep) -> StepPaths:
        try:
            executor = SymbolicExecutor(self.w, self.model, self.decl, self.state, self.net)
            completed, failing = executor.execute(step)
        except NotEncodable as error:
            error.node = error.node or step
            raise
        return StepPaths(completed, failing + self._step_bound_faults(completed))

    def _step_bound_faults(self, ends: list[ActionPath]) -> list[ActionPath]:
        """The paths after which a bound with primes has an error."""
        if self.decl.steps is None:
            return []
        faults = []
        for path in ends:
            step = UnboundedExpressions(self.w, self.state, self.net, (path.state, path.net))
            try:
                defined = step.defined(self.decl.steps, {})
            except (NotEncodable, NeedsNumbers):
                if STEP_BOUND not in self.unread:
                    self.unread.append(STEP_BOUND)
                continue
            if not is_true(defined):
                faults.append(replace(path, guards=add(path.guards, negation(defined))))
        return faults

    def _good(self, prop: Property, where: UnboundedExpressions) -> F:
        """The property has a value, and is true."""
        try:
            return both(where.defined(prop.expr, {}), where.formula(prop.expr, {}))
        except NotEncodable as error:
            error.node = error.node or prop
            raise

    def _partial(self) -> tuple[dict[str, F], list[str]]:
        """The definedness conditions of `_evaluated_in_states`, by name.

        Also returns the names of those that cannot be encoded.
        """
        conditions: dict[str, F] = {}
        unread: list[str] = []
        for name, exprs in _evaluated_in_states(self.model, self.decl):
            try:
                condition = all_of(self.here.defined(expr, {}) for expr in exprs)
            except (NotEncodable, NeedsNumbers):
                unread.append(name)
                continue
            if not is_true(condition):
                conditions[name] = condition
        return conditions, unread

    def _initially(self) -> tuple[UnboundedExpressions, list[F]]:
        """The initial state, and the conditions on its choices. Also fills `start_faults`."""
        state: dict[str, Value] = {}
        rules: list[F] = []
        # an initial value sees only the earlier variables
        earlier = UnboundedExpressions(self.w, state, empty)
        for v in self.model.beginning:
            keyed = v.process is not None and self.model.processes[v.process].ident is not None
            defined = self._has_value_at_start(v, keyed, earlier)
            if not is_true(defined):
                self.start_faults.append([*rules, negation(defined)])
            if v.choice:
                state[v.name] = self.state[v.name]
                rules.append(self._choice_condition(v.name, keyed, earlier))
            elif keyed:
                assert isinstance(v.type, MapOf)
                cell = lambda k, v=v: earlier.fit(v.cell, earlier.value(v.init, {"self": k}))  # noqa: E731
                state[v.name] = SymbolicMap(v.type.key, cell)
            else:
                state[v.name] = earlier.fit(v.cell, earlier.value(v.init, {}))
        return UnboundedExpressions(self.w, state, empty), rules

    def _has_value_at_start(self, v: VarDecl, keyed: bool, earlier: UnboundedExpressions) -> F:
        """The initial value of a variable has no error, given the values of the earlier ones."""
        arbitrary = self.state[v.name]
        try:
            if not keyed:
                return has_initial_value(earlier, v, {}, arbitrary)
            assert isinstance(v.type, MapOf)
            key = v.type.key

            def has_value(k: Value) -> F:
                defined = has_initial_value(earlier, v, {"self": k}, arbitrary.at(k))
                return implies(self.w.fits(key, k), defined)

            return self.w.for_all(key, has_value)
        except NotEncodable:
            self.unread.append(initial_value_name(v.name))
            return TRUE

    def _choice_condition(self, name: str, keyed: bool, earlier: UnboundedExpressions) -> F:
        v = self.model.vars[name]
        if not keyed:
            return earlier._inside(v.init, {})(self.state[name])  # type: ignore[no-any-return]
        assert isinstance(v.type, MapOf)

        key = v.type.key

        def starts(k: Value) -> F:
            return implies(
                self.w.fits(key, k), earlier._inside(v.init, {"self": k})(self.state[name].at(k))
            )

        return self.w.for_all(key, starts)

    def _assumptions(self) -> Iterator[Any]:
        """The assumptions about parameters.

        Those that cannot be encoded are left out, which is sound.
        """
        ranges = (self.w.at_most(low, high) for low, high in ordered_pairs(self.model))
        yield from (known.pos for known in ranges if not is_true(known))
        for a in self.model.assumes:
            with suppress(NotEncodable):
                yield implies(self.here.defined(a.expr, {}), self.here.formula(a.expr, {})).pos

    def _unwritten_conditions(self) -> list[Any]:
        """The initial conditions of variables that no action writes, without those with alternating
        quantifiers.
        """
        runner = SymbolicExecutor(self.w, self.model, self.decl, self.state, self.net)
        crashing = {s.process for s in self.steps if s.kind == "crash"}
        bodies = [
            *(a.body for a in self.model.actions),
            *(p.on_restart for p in self.model.processes.values()),
        ]
        written = {s.var for body in bodies for s in statements(body) if isinstance(s, Assign)}
        start, _ = self.initially
        conditions = []
        changed = set[str]()
        for v in self.model.beginning:
            if (
                v.name in written
                or (v.process in crashing and not runner.durable(v))
                or changed & set(v.after)
            ):
                changed.add(v.name)
                continue
            try:
                rule = skolem(self._has_initial_value(v, start).pos)
            except (NotEncodable, NeedsNumbers):
                continue
            if not alternates(rule):
                conditions.append(rule)
        return conditions

    def _has_initial_value(self, v: VarDecl, start: UnboundedExpressions) -> F:
        """The condition that the variable has one of its initial values."""
        if not v.choice:
            return self.w.equal(self.state[v.name], start.state[v.name])
        keyed = v.process is not None and self.model.processes[v.process].ident is not None
        return self._choice_condition(
            v.name, keyed, UnboundedExpressions(self.w, self.state, empty)
        )

    # formulas of queries

    def cases(self, q: Query) -> Iterator[list[F]]:
        """The query is proved if the formulas of each case are unsatisfiable."""
        good = [self.good[n] for n in q.given] if q.given else list(self.good.values())
        match q.kind:
            case p.START:
                yield from self.start_faults
            case p.INITIALLY:
                where, rules = self.initially
                yield [*rules, negation(self._good(self._target(q), where))]
            case p.IMPLIED:
                yield [
                    *(self.good[n] for n in q.given if n != q.target),
                    negation(self.good[q.target or ""]),
                ]
            case p.PRESERVED | p.STEP:
                for path in self.paths[q.action or 0].completed:
                    yield [*good, *path.guards, negation(self._afterwards(q.target or "", path))]
            case p.FAULT:
                for path in self.paths[q.action or 0].failing:
                    yield [*good, *path.guards]
            case p.DEFINED:
                yield [*good, negation(self.defined[q.target or ""])]
            case p.POSSIBLE:
                for path in self.paths[q.action or 0].completed:
                    yield [*good, *path.guards]

    def _afterwards(self, name: str, path: ActionPath) -> F:
        """A property in the state after a step, or a step property of that step. Memoised."""
        key = (name, id(path))
        if key not in self._afterwards_cache:
            prop = self.props[name]
            if prop.kind == "step":
                after = UnboundedExpressions(self.w, self.state, self.net, (path.state, path.net))
            else:
                after = UnboundedExpressions(self.w, path.state, path.net)
            self._afterwards_cache[key] = self._good(prop, after)
        return self._afterwards_cache[key]

    def _target(self, q: Query) -> Property:
        return self.props[q.target or ""]

    # answers

    def may_start(self, timeout: float) -> bool:
        """False if the solver proves that there is no initial state at any size."""
        _, rules = self.initially
        return not rules or bool(
            self._check([*self.formulas(rules), *self.everywhere], timeout, 0) != z3.unsat
        )

    def ask(self, q: Query, timeout: float | None = None) -> Answered:
        """Answers one query, within a few times `timeout` seconds for each of its cases."""
        started = time.perf_counter()
        status = self._status(q, timeout)
        return Answered(q, status, time.perf_counter() - started)

    def _status(self, q: Query, timeout: float | None) -> str:
        """One refuted case settles the query, so the later ones are not tried."""
        undecided: list[list[F]] = []
        for case in self.cases(q):
            answer = self._check(self.formulas(case), FIRST_TIMEOUT, 0)
            if answer == z3.unsat:
                continue
            if q.kind == p.POSSIBLE and answer == z3.sat:
                return "refuted"
            if not undecided and self.small is not None and self.small.refutes(q):
                return "refuted"
            undecided.append(case)
        needed = self.small.needed(q) if undecided and self.small is not None else None
        status = "proved"
        for case in undecided:
            case_status = self._decide(case, needed, timeout, q.kind)
            if case_status == "refuted":
                return "refuted"
            if case_status == "unknown":
                status = "unknown"
        return status

    def formulas(self, case: list[F]) -> list[Any]:
        """The formulas of the first attempt: with Skolem constants, and totality only at these."""
        start = any(f is fault[-1] for f in case for fault in self.start_faults)
        asserted = [skolem(f.pos) for f in case]
        asserted[-1:] = [deepen(f, constants(asserted)) for f in asserted[-1:]]
        return [*asserted, *self.local(asserted), *self.background(asserted, start)]

    def _decide(
        self, case: list[F], needed: tuple[str, ...] | None, timeout: float | None, kind: str
    ) -> str:
        """Decides one case, trying several encodings and random seeds.

        needed: the lemmas that sufficed in the small instance, which are tried alone first.
        timeout: the seconds of a long attempt.
        """
        short = None if timeout is None else timeout / 5
        local_totality = self.formulas(case)
        if kind == p.POSSIBLE:
            return status_of(self._check(local_totality, timeout, 0))
        if needed is not None:
            few = self.formulas(self._only(case, needed))
            for seed in range(SEEDS):
                if self._check(few, short, seed) == z3.unsat:
                    return "proved"
        everything = [*local_totality, *self.everywhere]
        tries = [
            (local_totality, short, 0),
            (everything, short, 0),
            (local_totality, timeout, 1),
            (everything, timeout, 1),
        ]
        has_local_model = False
        for formulas, limit, seed in tries[:2] if kind == p.IMPLIED else tries:
            if formulas is local_totality and has_local_model:
                continue
            answer = self._check(formulas, limit, seed)
            if answer == z3.unsat or (answer == z3.sat and formulas is everything):
                return status_of(answer)
            if answer == z3.sat:
                has_local_model = True
        return "refuted" if has_local_model else "unknown"

    def _only(self, case: list[F], needed: tuple[str, ...]) -> list[F]:
        """The case without the lemmas that are not needed."""
        return [f for f in case if not any(f is g for n, g in self.good.items() if n not in needed)]

    def written(self, q: Query) -> Iterator[tuple[list[Any], str]]:
        """The formulas of each case of a query for export, with Z3's answer. They have only the
        lemmas and totality axioms that are needed.
        """
        late = self.end is not None and time.perf_counter() > self.end
        needed = None if late or self.small is None else self.small.needed(q)
        for case in self.cases(q):
            few = self.formulas(case if needed is None else self._only(case, needed))
            everything = [*few, *self.everywhere]
            for formulas in (few, everything):
                if self._is_unsat(formulas):
                    yield formulas, "unsat"
                    break
            else:
                yield everything, "unknown"

    def _is_unsat(self, formulas: list[Any]) -> bool:
        """Does the solver prove it unsatisfiable in the remaining time?"""
        with suppress(TimeLimitExceeded):
            return any(self._check(formulas, TIMEOUT, seed) == z3.unsat for seed in range(SEEDS))
        return False

    def _check(self, formulas: list[Any], timeout: float | None, seed: int) -> Any:
        timeout = cap_timeout(self.end, timeout)
        solver = z3.Solver()
        solver.set("random_seed", seed)
        solver.set("auto_config", seed % 2 == 0)  # selects another strategy, which may succeed
        assume(solver, formulas)
        return check(solver, timeout or None, end=self.end)

    def local(self, asserted: list[Any]) -> list[Any]:
        """The axioms of `everywhere`, instantiated only at the constants of a query."""
        by_sort = constants(asserted)
        axioms = []
        for lookup in self.symbols.lookups:
            for ks in self._tuples(lookup.keys, by_sort):
                x = unknown(lookup.sort, "v")
                axioms.append(lookup.at(ks, x))
        for sorts, axiom in list(self.w.relations.lookups()):
            axioms += [skolem(axiom(xs)) for xs in self._tuples(sorts, by_sort)]
        return axioms

    def _tuples(self, sorts: tuple[Any, ...], by_sort: dict[str, list[Any]]) -> list[list[Any]]:
        choices = [self._values(s, by_sort) for s in sorts]
        if prod(map(len, choices)) > MAX_TERMS:
            return []
        return [list(xs) for xs in product(*choices)]

    def _values(self, sort: Any, by_sort: dict[str, list[Any]]) -> list[Any]:
        if sort == z3.BoolSort():
            return [z3.BoolVal(False), z3.BoolVal(True)]
        enum = next((list(ms.values()) for s, ms in self.w.enums.values() if s == sort), None)
        return enum if enum is not None else by_sort.get(sort.name(), [])

    def background(self, asserted: Iterable[Any] = (), start: bool = False) -> list[Any]:
        """The axioms that hold in every state, and those of the functions in what is asserted.

        `start`: for the query START, which must not assume that variables have initial values."""
        still = [] if start else self.still
        return [
            *self.w.definitions.axioms([*asserted, *self.assumed, *still]),
            *self.w.orders(),
            *self.w.quorum_axioms(),
            *self.symbols.axioms,
            *self.w.sequence_axioms(),
            *self.w.relations.axioms(),
            *self.assumed,
            *still,
        ]

    @cached_property
    def everywhere(self) -> list[Any]:
        """The totality axioms for all keys, and the axioms that every match of a pattern extends to
        a whole message.
        """
        axioms = []
        for lookup in self.symbols.lookups:
            ks = [unknown(k) for k in lookup.keys]
            x = unknown(lookup.sort)
            axioms.append(z3.ForAll(ks, z3.Exists([x], lookup.at(ks, x))))
        for sorts, axiom in list(self.w.relations.lookups()):
            xs = [unknown(s) for s in sorts]
            axioms.append(z3.ForAll(xs, axiom(xs)) if xs else axiom(xs))
        return axioms

    # the scope of the proof, for the report

    def scope(self) -> list[str]:
        """What may have any size, and how numbers are encoded."""
        lines = []
        if self.model.sorts:
            lines.append(f"any size of {', '.join(self.model.sorts)}")
        free_params = [name for name in self.model.params if name not in self.params]
        if free_params:
            lines.append(f"any {', '.join(free_params)}")
        if self.w.ordered:
            lines.append(f"{', '.join(map(names.shown, self.w.ordered))} taken as any total order")
        if self.numbers:
            lines.append(
                "numbers encoded as integers within their bounds, "
                "because the spec uses arithmetic or a sequence"
            )
        if any(step.kind == "crash" for step in self.steps):
            lines.append("any number of crashes")
        for step in self.steps:
            if step.messages:
                effect = "lost" if step.kind == "loss" else "duplicated"
                lines.append(f"any number of messages {effect}")
        if self.model.network.kind != "set" and self.model.messages:
            lines.append("any order of messages in the network, and any number of copies of each")
        if self.model.limited:
            lines.append(
                "any number of messages in the network: its capacity is not proved to suffice"
            )
        if self.unread:
            lines.append(
                f"not proved free of evaluation errors: {', '.join(self.unread)} "
                "(no encoding for any size)"
            )
        return lines + size_assumptions(self.model, self.params)


def initial_value_name(variable: str) -> str:
    """The name of an initial value in `Unbounded.unread`."""
    return f"the initial value of {variable}"


def _evaluated_in_states(model: Model, decl: InstanceDecl) -> Iterator[tuple[str, list[Expr]]]:
    """By name, the expressions that `check` evaluates in every state, beside invariants and
    lemmas.
    """
    yield from ((x.name, [x.expr]) for x in model.properties if x.kind == "reachable")
    if decl.bound is not None:
        yield "bound", [decl.bound]
    if model.terminal is not None:
        yield "terminal", [model.terminal]
    for temporal in model.temporal:
        if model.checks(temporal.name, decl):
            yield temporal.name, [_conditions(temporal)]
    for refinement in model.refinements:
        if model.checks(refinement.name, decl):
            yield refinement.name, list(refinement.mapping.values())


def _conditions(temporal: Temporal) -> Expr:
    """An expression that has an error wherever a condition of a temporal property has one."""
    expr = temporal.first
    if temporal.then is not None:
        expr = Let(BOOL, "#first", expr, temporal.then)
    for name, domain in reversed(temporal.binders):
        expr = Quant(BOOL, "forall", name, domain, expr)
    return expr


def encode(model: Model, decl: InstanceDecl, params: dict[str, Any]) -> Unbounded:
    """The encoding: with ordered sorts if possible, else with whole numbers.

    Raises NotEncodable.
    """
    try:
        return Unbounded(model, decl, params)
    except NeedsNumbers:
        return Unbounded(model, decl, params, numbers=True)


def add_receiver_fields(model: Model) -> Model:
    """Adds a receiver field to each message that lacks one and whose handler has identities.

    A set network needs none, since receiving removes nothing from it.
    """
    if model.network.kind == "set":
        return model
    handlers = {a.receive.message: a.process for a in model.actions if a.receive}
    idents = {m: model.processes[p].ident for m, p in handlers.items() if p}
    return replace(
        model, messages={n: replace(d, to=d.to or idents.get(n)) for n, d in model.messages.items()}
    )
