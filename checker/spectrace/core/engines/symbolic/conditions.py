"""Evaluates a property in all states of a diagram at once, by partitioning them by its value.

An expression depends on few cells, so the states are first projected on these. If few combinations
remain, the reference interpreter evaluates each. Otherwise the expression is taken apart. For
`sum(load[n] for n in Node) <= 9`, the states are split by `load[n1]`, each part by `load[n2]`, and
so on, while parts with equal sums so far are united. The work thus grows with the number of sums,
and not with that of the combinations.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import islice

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.symbolic.cells import Cell, Edits
from spectrace.core.engines.symbolic.reads import (
    OPEN,
    UNTYPED,
    Frame,
    SentLookup,
    as_lookup,
    look_up,
    order_elements,
)
from spectrace.core.engines.symbolic.search import Search
from spectrace.core.engines.symbolic.steps import Run
from spectrace.core.spec.semantics.interpreter import Env, EvaluationError, evaluate, is_huge_type
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import free_names, map_parts, parts
from spectrace.core.spec.typed.values import Value

UNDEFINED = object()  # the value of an expression with an evaluation error
MAX_LISTED = 24  # so many evaluations take about as long as taking an expression apart

Parts = Iterable[tuple[Value, int]]  # values, each with some of the states that have it


class Conditions:
    """Evaluates rewritten expressions (reads.py). Their primes refer to a step with these edits."""

    def __init__(self, search: Search, edits: dict[Cell, Edits] | None = None) -> None:
        self.search = search
        self.forest = search.forest
        self.reader = search.steps.reader
        self.edits = edits or {}
        self._known: dict[object, dict[Value, int]] = {}
        self._masks: dict[object, int] = {}

    def select(self, e: ir.Expr, env: Env, states: int, *values: Value) -> int:
        """The states in which an expression has one of these values."""
        patterns = self._classify(e, env, states) if states else {}
        return self.forest.select(states, self.forest.unite_all(patterns.get(x, 0) for x in values))

    def _split(self, e: ir.Expr, env: Env, states: int) -> Parts:
        patterns = self._classify(e, env, states)
        if len(patterns) == 1:
            return [(value, states) for value in patterns]
        return [(value, self.forest.select(states, own)) for value, own in patterns.items()]

    def _classify(self, e: ir.Expr, env: Env, states: int) -> dict[Value, int]:
        """Returns, for each value, the patterns of the states that have it."""
        self.search.poll()
        env = {name: env[name] for name in free_names(e)}
        key = e, frozenset(env.items())
        if key not in self._masks:
            self._masks[key] = self.search.make_mask(self.reader.find_cells(e, env))
        states = self.forest.project(states, self._masks[key])
        if (key, states) not in self._known:
            has_many = any(islice(self.forest.list_paths(states), MAX_LISTED, None))
            found = self._take_apart(e, env, states) if has_many else None
            self._known[key, states] = self._gather(found or self._list_values(e, env, states))
        return self._known[key, states]

    def _gather(self, found: Parts) -> dict[Value, int]:
        nodes = defaultdict(list)
        for value, states in found:
            nodes[value].append(states)
        return {value: self.forest.unite_all(own) for value, own in nodes.items()}

    def _list_values(self, e: ir.Expr, env: Env, states: int) -> Parts:
        cells = self.search.cells
        paths = defaultdict(list)
        for path in self.forest.list_paths(states):
            self.search.poll()
            known = dict(map(cells.meanings.__getitem__, path))
            self.reader.frame = Frame(cells.constants, known, self.edits)
            paths[_evaluate(e, env)].append(path)
        if len(paths) == 1:
            return [(value, states) for value in paths]
        return [(value, self.search.make_patterns(own)) for value, own in paths.items()]

    def _take_apart(self, e: ir.Expr, env: Env, states: int) -> Parts | None:
        """Returns None for an expression that can only be evaluated whole."""
        if len(self.reader.find_cells(e, env)) == 1:
            return None
        found = as_lookup(e)
        operands = found[1] if found else parts(e)
        if isinstance(e, ir.If | ir.Let | ir.Quant | ir.Fold | ir.SetOf):
            operands = operands[:1]  # the others are evaluated later, or with more names
        elif not isinstance(e, ir.Apply | ir.Fit):
            return None
        values = [self.reader.evaluate_constant(operand, env) for operand in operands]
        for operand, value in zip(operands, values, strict=True):
            if value is OPEN and not isinstance(operand, ir.Const) and not is_huge_type(operand):
                return self._split_by(operand, e, env, states)
        if any(map(is_huge_type, operands)):
            return None
        match e:
            case ir.If():
                return self._split(e.then if values[0] else e.orelse, env, states)
            case ir.Let():
                return self._split(e.body, env | {e.name: values[0]}, states)
            case ir.Quant() | ir.SetOf() | ir.Fold(kind="sum" | "union" | "min" | "max"):
                return self._accumulate(e, values[0], env, states)
        if found and isinstance(found[0], SentLookup) and values[-1] is OPEN:
            cell = ir.Local(UNTYPED, "#cell")
            in_cell = look_up(e.type, found[0], (*operands[:-1], cell))
            cells = ir.Const(UNTYPED, tuple(found[0].list_cells(tuple(values))))
            return self._split(ir.Quant(e.type, "exists", cell.name, cells, in_cell), env, states)
        return None

    def _split_by(self, operand: ir.Expr, e: ir.Expr, env: Env, states: int) -> Parts:
        name = ir.Local(operand.type, f"#operand{len(env)}.{id(operand)}")

        def substitute(part: ir.Expr) -> ir.Expr:
            return name if part is operand else part

        if found := as_lookup(e):
            simpler = look_up(e.type, found[0], tuple(map(substitute, found[1])))
        else:
            simpler = map_parts(e, substitute)
        for value, own in self._split(operand, env, states):
            inner = env | {name.name: value}
            yield from [(value, own)] if value is UNDEFINED else self._split(simpler, inner, own)

    def _accumulate(
        self, e: ir.Quant | ir.SetOf | ir.Fold, domain: Value, env: Env, states: int
    ) -> Parts:
        """Goes through a loop with the sum so far, or else with the set of the values so far."""
        is_sum = getattr(e, "kind", "") == "sum"
        one = ir.Apply(UNTYPED, "set", (e.body,))
        items = ir.If(UNTYPED, getattr(e, "where", TRUE), one, ir.Const(UNTYPED, frozenset()))
        start = frozenset([0] if is_sum else [])  # a sum is kept as a set of one number
        totals: dict[Value, int] = {start: states}
        for element in order_elements(domain):
            patterns = self._classify(items, env | {e.name: element}, states)
            totals = self._gather(
                (_combine(total, value, is_sum), both)
                for total, own in totals.items()
                for value, pattern in patterns.items()
                if (both := self.forest.select(own, pattern) if len(patterns) > 1 else own)
            )
        # The same loop over the collected values gives the result.
        last = replace(e, domain=ir.Local(UNTYPED, e.name), body=ir.Local(e.body.type, e.name))
        last = last if isinstance(last, ir.Quant) else replace(last, where=TRUE)
        for total, own in totals.items():
            yield total if total is UNDEFINED else _evaluate(last, {e.name: total}), own


def _combine(total: Value, items: Value, is_sum: bool) -> Value:
    if total is UNDEFINED or items is UNDEFINED:
        return UNDEFINED
    return frozenset([sum(total) + sum(items)]) if is_sum else total | items


def _evaluate(e: ir.Expr, env: Env) -> Value:
    try:
        return evaluate(e, env)
    except EvaluationError:
        return UNDEFINED


def find_violating_steps(
    search: Search, e: ir.Expr, steps: list[Run], states: int
) -> Iterator[int]:
    """Yields sets of states with a step for which a step property is false, or is undefined.

    Each conjunct is evaluated once for all steps that make the same edits to its cells.
    """
    forest = search.forest
    reader = search.steps.reader
    guards = {step: search.find_guard(step) for step in steps}
    for part, env in reader.split_conjuncts(e, {}):
        cells = reader.find_cells(part, env)
        projected = forest.project(states, search.make_mask(cells))
        alike = defaultdict(list)
        for step in steps:
            alike[frozenset(x for x in step.edits.items() if x[0] in cells)].append(step)
        for edits, group in alike.items():
            # The guards on other cells are left out until a violation is suspected.
            near = {frozenset(x for cell, x in guards[s].items() if cell in cells) for s in group}
            possible = forest.select(projected, search.make_patterns(near))
            conditions = Conditions(search, dict(edits))
            for value in (False, UNDEFINED):
                if suspects := conditions.select(part, env, possible, value):
                    yield forest.select(forest.select(states, suspects), search.make_guards(group))
