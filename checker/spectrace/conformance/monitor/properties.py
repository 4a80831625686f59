"""Checks the properties of a spec after each step, and only those cases of `forall p, q: P` that
the step can have changed.

A property does not hold where it has a spec fault. `split_into_clauses` limits the cost of each
case.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.monitor.clauses import (
    Evaluate,
    PropertyClause,
    reads_at,
    split_into_clauses,
)
from spectrace.conformance.monitor.steps import Valuation, Valuations, is_overflow
from spectrace.core.semantics.interpreter import EvaluationError, State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Expr, base_name
from spectrace.core.typed.model import Property
from spectrace.core.typed.types import Type
from spectrace.core.typed.values import Map, Value

Rows = list[dict[str, Value]]
Changed = tuple[tuple[str, tuple[Value, ...] | None], ...]
Plan = list[tuple[PropertyClause, Valuation, Rows]]  # the clauses to check, with their rows
MAX_PLANS = 1000  # cached plans


@dataclass(frozen=True)
class PropertyViolation:
    """A property that is false or has a `fault`, with the values of its quantified variables."""

    property: Property
    env: tuple[tuple[str, Value], ...]
    fault: EvaluationError | None = None


class PropertyChecker:
    """Checks what a step can have changed."""

    def __init__(self, values: Valuations, skip: Iterable[str]) -> None:
        self.values = values
        skipped = set(skip)
        kept = [
            p for p in values.instance.properties if p.kind != "reachable" and p.name not in skipped
        ]
        self.clauses = [c for p in kept for c in split_into_clauses(values.instance, p)]
        self.last: State | None = None  # the last state that was checked and found correct
        self.plans: dict[Changed | None, Plan] = {}
        # clause of a step property → rows to check again, even if unchanged
        self.pending: dict[int, Rows] = {}
        self.overflowed: dict[
            str, EvaluationError
        ] = {}  # properties that could not be evaluated in some state, as a capacity overflowed

    def breach(self, before: State | None, after: State) -> PropertyViolation | None:
        """The first property that does not hold after a step; `before` is None for an initial
        state.
        """
        if before is None or before is not self.last:
            self.pending.clear()
        self.last = None
        changed = None if before is None else _changes(before, after)
        plan = self.plans.get(changed)
        if plan is None:
            plan = self._plan(changed)

        def state_value(e: Expr, row: dict[str, Value]) -> Value:
            return self.values.value(e, row, after)

        def step_value(e: Expr, row: dict[str, Value]) -> Value:
            return self.values.value(e, row, before or after, after)

        for c, first_value, rows in plan:
            if c.property.kind == "step":
                if before is not None and (rows := self._step_rows(c, rows)):
                    bad = self._first_breach(c, first_value, rows, before, after, step_value)
                else:
                    continue
            else:
                bad = self._first_breach(c, first_value, rows, after, None, state_value)
            if bad is not None:
                return bad
        self.last = after
        return None

    def _first_breach(
        self,
        c: PropertyClause,
        first_value: Valuation,
        rows: Rows,
        state: State,
        after: State | None,
        value: Evaluate,
    ) -> PropertyViolation | None:
        """The first of `rows` in which a clause does not hold."""
        for row in rows:
            try:
                counterexample = first_value(state, after, row)
                if (
                    counterexample is not True
                    and counterexample is not None
                    and not c.holds_given(row, counterexample, value)
                ):
                    return _breach(c, row)
            except EvaluationError:
                if breach := self._breach_without_frame(c, row, value):
                    return breach
        return None

    def _breach_without_frame(
        self, c: PropertyClause, row: dict[str, Value], value: Evaluate
    ) -> PropertyViolation | None:
        try:
            return None if c.holds_without_frame(row, value) else _breach(c, row)
        except EvaluationError as fault:
            return _breach(c, row, fault) if self.is_spec_fault(c.property, fault) else None

    def is_spec_fault(self, p: Property, fault: EvaluationError) -> bool:
        """False if the property overflows, now or earlier: a clause that was not evaluated may be
        the guard of later ones.
        """
        if is_overflow(fault):
            self.overflowed.setdefault(p.name, fault)
        return p.name not in self.overflowed

    def _step_rows(self, c: PropertyClause, rows: Rows) -> Rows:
        """The rows of a step property to check: those that this step changed, and those that the
        previous step changed, where even a step that changes nothing may now be a violation.
        """
        before = self.pending.get(id(c), c.rows)
        self.pending[id(c)] = rows
        if not before or before is rows or rows is c.rows:
            return rows
        return before if not rows or before is c.rows else _merge_rows([before, rows])

    # ── which rows to check ──

    def _plan(self, changed: Changed | None) -> Plan:
        """The clauses to check after these variables changed, with their rows; None: all."""
        plan_rows = [
            (
                c,
                self.values.function(c.first_expr()),
                c.rows if changed is None else self._rows(c, dict(changed)),
            )
            for c in self.clauses
        ]
        if len(self.plans) >= MAX_PLANS:
            self.plans.clear()
        plan = self.plans[changed] = [x for x in plan_rows if x[2] or x[0].property.kind == "step"]
        return plan

    def _rows(self, c: PropertyClause, changed: dict[str, tuple[Value, ...] | None]) -> Rows:
        """The rows whose binders include a process with a changed cell, or all rows."""
        touched: dict[str, set[Value]] = {}
        for var in changed.keys() & c.cells.keys():
            binders = c.cells[var]
            keys = changed[var]
            if binders is None or keys is None or not c.binders:
                return c.rows
            for b in binders:
                touched.setdefault(b, set()).update(keys)
        return _merge_rows([c.rows_by_binder[n, k] for n, keys in touched.items() for k in keys])


def _breach(
    c: PropertyClause, row: dict[str, Value], fault: EvaluationError | None = None
) -> PropertyViolation:
    return PropertyViolation(c.property, tuple((base_name(n), v) for n, v in row.items()), fault)


def _changes(before: State, after: State) -> Changed:
    """What changed between two states: each variable with the keys that changed, None if it has no
    keys. A plain tuple counts as changed if it is another object, as comparing long ones is
    slow.
    """
    out: list[tuple[str, tuple[Value, ...] | None]] = []
    for v, x in after.items():
        if x is not (old := before[v]):
            if not isinstance(x, Map):
                out.append((v, None))
            elif keys := tuple(k for k, y in x.new(old) if type(y) is tuple or y != old[k]):
                out.append((v, keys))
    return tuple(out)


def _merge_rows(rows: list[Rows]) -> Rows:
    return rows[0] if len(rows) == 1 else list({id(r): r for some in rows for r in some}.values())


def reads_network(instance: Instance, skip: list[str]) -> bool:
    """Does an action or a property (except those in `skip`) ask which messages were sent?"""
    networks = {v.name for v in instance.vars.values() if v.hidden == "network"}
    exprs = [p.expr for p in instance.properties if p.kind != "reachable" and p.name not in skip]
    exprs += [
        e
        for a in instance.actions
        if a.kind in ("action", "handler", "crash")
        for e in expressions(a.body)
    ]
    return any(var in networks for e in exprs for var, _ in reads_at(instance, e, frozenset()))


def expressions(node: Any) -> Iterator[Expr]:
    if isinstance(node, Expr):
        yield node
    elif isinstance(node, tuple):
        for x in node:
            yield from expressions(x)
    elif hasattr(node, "__dataclass_fields__") and not isinstance(node, Type):
        for f in node.__dataclass_fields__:
            if f != "span":
                yield from expressions(getattr(node, f))
