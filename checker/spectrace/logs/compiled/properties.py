"""Checks the safety properties of a spec after each step of a log, only where it has changed.

Each property is split into clauses, its conjuncts (clauses.py, which also limits the cost of
each). A clause has the form `forall p, q: Server. P`. It is evaluated for each instantiation of `p`
and `q` (a `row`). If `P` reads the entries `term[p]` and `term[q]`, and a step changes only
`term[n1]`, then only the instantiations with n1 are evaluated. The others held before the step, and
still do. The same changes recur, so the clauses and instantiations for a set of changes are cached
as a plan. Clauses with too many instantiations to list are left to keyed.py.

For a step property, an instantiation that the last step has affected is checked once more, since
its new values may not allow even a step that leaves them alone.

A property whose evaluation fails does not hold, unless a value has only exceeded a capacity of the
tool. Then the property is reported as not checked.

Clauses are evaluated in two stages. The clause's `first_expr` is computed for each instantiation.
For a plain clause that is the body, which decides. For one that scans or compares long sequences,
it is the frame: a tuple of the values on which the scan depends, or None if the clause's premise
is false. `holds_given` compares these with the values cached for the instantiation, and scans only
what has changed.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.semantics.interpreter import EvaluationError, State
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, base_name
from spectrace.core.spec.typed.model import Property
from spectrace.core.spec.typed.traversal import expressions_of, statements
from spectrace.core.spec.typed.values import Map, Rec, Sparse, Value
from spectrace.core.system.clocks import perf_counter
from spectrace.logs.compiled.alike_rows import MIN_ROWS, find_lookups, select_distinct
from spectrace.logs.compiled.arrivals import NetworkReads
from spectrace.logs.compiled.clauses import (
    Evaluate,
    PropertyClause,
    reads_at,
    split_into_clauses,
)
from spectrace.logs.compiled.keyed import KeyedClause
from spectrace.logs.compiled.valuations import Valuation, Valuations, is_overflow

Rows = list[dict[str, Value]]
# the variables that a step changed, each with its changed keys, or None if it is not a map
Changed = tuple[tuple[str, tuple[Value, ...] | None], ...]
# The clauses to check, each with its compiled `first_expr` and the instantiations to check. A
# `Valuation` takes a state, the next state (for primed variables) or None, and an instantiation.
Plan = list[tuple[PropertyClause, Valuation, Rows]]
MAX_PLANS = 1000  # cached plans


@dataclass(frozen=True)
class PropertyViolation:
    """A property that is false or has a `fault`, with the values of its quantified variables."""

    property: Property
    env: tuple[tuple[str, Value], ...]
    fault: EvaluationError | None = None


class PropertyChecker:
    """Checks steps one at a time. The state before a step must satisfy the invariants.

    Steps need not be consecutive, though a step property is cheaper to check if they are.

    values: compiles and evaluates the expressions of the spec.
    skip: the names of properties that are not to be checked.
    """

    def __init__(self, values: Valuations, skip: Iterable[str]) -> None:
        self.values = values
        skipped = set(skip)
        kept = [
            prop
            for prop in values.instance.properties
            if prop.kind != "reachable" and prop.name not in skipped
        ]
        self.clauses = [
            clause for prop in kept for clause in split_into_clauses(values.instance, prop)
        ]
        # the variables whose changes select the instantiations to check
        self.variables = sorted({var for c in self.clauses if c.rows for var in c.cells})
        # The checkers of the clauses with too many instantiations, by `id(clause)`. Such a clause
        # has no `rows`.
        self.keyed = {id(c): KeyedClause(c, values) for c in self.clauses if c.is_keyed()}
        self.lookups = {id(clause): find_lookups(clause) for clause in self.clauses}
        self.last: State | None = None  # the last state that was checked and found correct
        self.plans: dict[Changed | None, Plan] = {}
        # For each clause of a step property, by `id(clause)`: the instantiations that the step to
        # `last` has changed. The next step checks them again, even if it leaves them alone.
        self.pending: dict[int, Rows] = {}
        # properties that could not be evaluated in some state, as a capacity overflowed
        self.overflowed: dict[str, EvaluationError] = {}
        self.seconds = defaultdict[str, float](float)  # by property, only to report progress
        self._readers: dict[str, list[NetworkReads]] = {}  # by the name of a message

    def breach(self, before: State | None, after: State) -> PropertyViolation | None:
        """Returns the first violation in a step, or None. `before` is None for an initial state."""
        # The pending instantiations belong to the step that led to `last`. Without them,
        # `_step_rows` takes all instantiations.
        if before is None or before is not self.last:
            self.pending.clear()
        self.last = None
        changed = None if before is None else _changes(self.variables, before, after)
        plan = self.plans.get(changed)
        if plan is None:
            plan = self._make_plan(changed)
        violation = self._run_plan(plan, before, after) if plan else None
        if violation is None:
            self.last = after
        return violation

    def check_arrival(self, message: Rec, before: State, after: State) -> PropertyViolation | None:
        """Completes `breach` for a step whose message was put into `before` from outside."""
        instance = self.values.instance
        kind = instance.messages[message.name]
        if kind.name not in self._readers:
            clauses = [clause for clause in self.clauses if kind.var in clause.cells]
            self._readers[kind.name] = [NetworkReads(instance, x, kind) for x in clauses]
        for reads in self._readers[kind.name]:
            clause = reads.clause
            state = after
            if reads.is_per_message:  # the step may have discarded the message
                state = {**after, kind.var: after[kind.var] & {message}}
            keyed = self.keyed.get(id(clause))
            ids = reads.find_ids(message)
            suspects = keyed.suspects_among(ids, before, state) if keyed else None
            plan = [(clause, self.values.function(clause.first_expr()), clause.rows)]
            if violation := self._run_plan(plan, before, state, suspects):
                self.last = None
                return violation
        return None

    def _run_plan(
        self,
        plan: Plan,
        before: State | None,
        after: State,
        known: Iterator[dict[str, Value]] | None = None,
    ) -> PropertyViolation | None:
        """Returns the first violation among the clauses and instantiations of a plan, or None.

        There are three kinds of clause:

        - A keyed one ignores the plan's instantiations, and finds its own `suspects`: the
          instantiations that are false or have an evaluation error. The caller may supply them as
          `known`.
        - That of an invariant is checked in the state `after`.
        - That of a step property is checked on both states, and not at all in an initial state.
        """

        def state_value(e: Expr, row: dict[str, Value]) -> Value:
            return self.values.value(e, row, after)

        def step_value(e: Expr, row: dict[str, Value]) -> Value:
            return self.values.value(e, row, before or after, after)

        for clause, first_value, rows in plan:
            started = perf_counter()
            if self.keyed and (keyed := self.keyed.get(id(clause))):
                value = step_value if keyed.is_step else state_value
                violation = None
                for row in known or keyed.suspects(before, after):
                    if violation := self._check_without_frame(clause, row, value):
                        break
            elif clause.property.kind != "step":
                violation = self._find_violation(
                    clause, first_value, rows, after, None, state_value
                )
            elif before is not None and (rows := self._step_rows(clause, rows)):
                violation = self._find_violation(
                    clause, first_value, rows, before, after, step_value
                )
            else:
                continue
            self.seconds[clause.property.name] += perf_counter() - started
            if violation is not None:
                return violation
        return None

    def _find_violation(
        self,
        clause: PropertyClause,
        first_value: Valuation,
        rows: Rows,
        state: State,
        after: State | None,
        value: Evaluate,
    ) -> PropertyViolation | None:
        """Returns the violation in the first of `rows` in which a clause does not hold.

        `first_value` computes the clause's `first_expr`. True (the body holds) and None (the
        premise is false) need no further work. `after` is None for an invariant. `value` evaluates
        any other expression in the same states.
        """
        if len(rows) >= MIN_ROWS and (lookups := self.lookups[id(clause)]):
            rows = select_distinct(rows, lookups, state)
        for row in rows:
            try:
                first = first_value(state, after, row)
                if (
                    first is not True
                    and first is not None
                    and not clause.holds_given(row, first, value)
                ):
                    return _make_violation(clause, row)
            except EvaluationError:
                # The frame evaluates all its parts, while the clause itself may short-circuit
                # before the one that fails.
                if breach := self._check_without_frame(clause, row, value):
                    return breach
        return None

    def _check_without_frame(
        self, clause: PropertyClause, row: dict[str, Value], value: Evaluate
    ) -> PropertyViolation | None:
        """Evaluates an instantiation without the caches, to tell a violation from an error."""
        try:
            return None if clause.holds_without_frame(row, value) else _make_violation(clause, row)
        except EvaluationError as fault:
            is_spec_fault = self.is_spec_fault(clause.property, fault)
            return _make_violation(clause, row, fault) if is_spec_fault else None

    def is_spec_fault(self, prop: Property, fault: EvaluationError) -> bool:
        """Is this an error in the spec, and not an overflow of a capacity?

        After one overflow, no evaluation error of the property counts: the clause that could not be
        evaluated may be the guard of later ones.
        """
        if is_overflow(fault):
            self.overflowed.setdefault(prop.name, fault)
        return prop.name not in self.overflowed

    def _step_rows(self, clause: PropertyClause, rows: Rows) -> Rows:
        """Returns the instantiations of a step property that this step or the last has affected.

        In the latter, even a stuttering step may be a violation. `rows` are those changed by this
        step, and are stored in `pending` for the next.
        """
        before = self.pending.get(id(clause), clause.rows)
        self.pending[id(clause)] = rows
        # The rest is the union of the two lists. It avoids merging if one is empty, or is the very
        # object `clause.rows`, which has all instantiations.
        if not before or before is rows or rows is clause.rows:
            return rows
        return before if not rows or before is clause.rows else _merge_rows([before, rows])

    # ── which instantiations to check ──

    def _make_plan(self, changed: Changed | None) -> Plan:
        """Lists and caches the clauses and instantiations that changes affect; all for None."""
        plan: Plan = []
        for clause in self.clauses:
            first_value = self.values.function(clause.first_expr())
            rows = clause.rows
            if changed is not None and rows:
                rows = self._rows(clause, dict(changed))
            if rows or clause.property.kind == "step" or id(clause) in self.keyed:
                plan.append((clause, first_value, rows))
        if len(self.plans) >= MAX_PLANS:
            self.plans.clear()
        self.plans[changed] = plan
        return plan

    def _rows(self, clause: PropertyClause, changed: dict[str, tuple[Value, ...] | None]) -> Rows:
        """Returns the instantiations of a clause that read a changed cell; all if in doubt."""
        touched: dict[str, set[Value]] = {}
        for var in changed.keys() & clause.cells.keys():
            # These are the binders that index the variable, or None if it is also read in another
            # way.
            binders = clause.cells[var]
            keys = changed[var]
            if binders is None or keys is None or not clause.binders:
                return clause.rows
            for b in binders:
                touched.setdefault(b, set()).update(keys)
        by_binder = clause.rows_by_binder  # a map can have keys that a binder does not range over
        return _merge_rows([by_binder.get((n, k), []) for n, keys in touched.items() for k in keys])


def _make_violation(
    clause: PropertyClause, row: dict[str, Value], fault: EvaluationError | None = None
) -> PropertyViolation:
    return PropertyViolation(
        clause.property, tuple((base_name(n), v) for n, v in row.items()), fault
    )


def _changes(variables: list[str], before: State, after: State) -> Changed:
    """The variables that differ between two states, each with its changed keys, if it is a map.

    A plain tuple counts as changed if it is another object, as comparing long ones is slow.
    """
    changes: list[tuple[str, tuple[Value, ...] | None]] = []
    for name in variables:
        old: Any = before.get(name)
        new: Any = after.get(name)
        if new is not old:
            # An optional map may have been none, and a new default changes almost every key.
            is_new_default = type(new) is type(old) is Sparse and new.rest != old.rest
            if not isinstance(new, Map) or old is None or is_new_default:
                changes.append((name, None))
            # `Map.new` lists the items whose values are not the same objects as in `old`.
            elif keys := [k for k, y in new.new(old) if type(y) is tuple or y != old[k]]:
                changes.append((name, tuple(keys)))
    return tuple(changes)


def _merge_rows(rows: list[Rows]) -> Rows:
    if len(rows) == 1:
        return rows[0]
    return list({id(row): row for group in rows for row in group}.values())


def reads_network(instance: Instance, skip: list[str]) -> bool:
    """Does an action or a property (except those in `skip`) ask which messages were sent?"""
    networks = {v.name for v in instance.vars.values() if v.hidden == "network"}
    exprs = [
        prop.expr
        for prop in instance.properties
        if prop.kind != "reachable" and prop.name not in skip
    ]
    for action in instance.actions:
        if action.kind in ("action", "handler", "crash"):
            exprs += [e for s in statements(action.body) for e in expressions_of(s)]
    return any(var in networks for e in exprs for var, _ in reads_at(instance, e, frozenset()))
