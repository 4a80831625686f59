"""Hoists sums out of `for` loops, so that overflow does not depend on the order of iterations.

The iterations of a `for` in a `.spec` have no order, and commute.py checks that none is needed.
Addition commutes, but range checks do not: if `n: 0..3` is 3, and one iteration adds 1 while
another subtracts 1, only one order leaves the range. The rule is that it is an evaluation error if
any order would leave the range, just as an error for one element is an error of the whole loop.

If all iterations add, or all subtract, the sum is monotonic, so a final value in range was in range
throughout, and the loop stays as it is. The interval analysis at the end of this file finds the
signs of the terms. Any other sum is hoisted: computed before the loop, provided that its terms
are known there. `n += d(a)` in `for a in S` becomes:

    let old = n
    n := old + sum(min(d(a), 0) for a in S)     the least value in any order
    n := old + sum(max(d(a), 0) for a in S)     the greatest
    n := old + sum(d(a) for a in S)

The first two are assignments, and not mere checks, so that a `bound` can cut the step where they
overflow. The path of an assignment is the indices and fields after its variable.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial, reduce
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import assigned_variables, parts, rename_locals, statements
from spectrace.core.spec.typed.tree import Tree
from spectrace.core.spec.typed.types import BOOL, INT, Int, MapOf, Type

# The least and the greatest value of a number; None where unknown.
Bounds = tuple[int | None, int | None]
ACCUMULATIONS = {"add": "add", "sub": "add", "union": "union", "diff": "diff"}
ZERO: ir.Expr = ir.Const(INT, 0)
ONE = ir.Const(INT, 1)
NETWORK = ""  # a pseudo-variable for the sent messages


class CannotHoist(Exception):
    """The sum cannot be hoisted, as when a term depends on an earlier write of its iteration."""


def without_fit(x: Any) -> Any:
    """`x` without an enclosing Fit."""
    return x.value if isinstance(x, ir.Fit) else x


def accumulation_kind(w: ir.Assign) -> str | None:
    """The operator of `x += e` or `x -= e`; None for other assignments.

    It is "add" for both on numbers, and "union" or "diff" on sets.
    """
    value = without_fit(w.value)
    if (
        isinstance(value, ir.Apply)
        and value.op in ACCUMULATIONS
        and is_part_at(value.args[0], w.var, w.path)
    ):
        return ACCUMULATIONS[value.op]
    return None


def added_term(e: ir.Expr) -> ir.Expr:
    """Returns the second operand of an update such as `x + e`."""
    term: ir.Expr = without_fit(e).args[1]
    return term


def is_part_at(e: ir.Expr, var: str, path: tuple[ir.Expr | str, ...]) -> bool:
    """Is `e` the part of `var` at this path, or the test whether a dictionary has it?"""
    if isinstance(e, ir.Apply) and e.op == "the":
        e = e.args[0]
    if not path:
        return isinstance(e, ir.Read) and e.var == var
    if not isinstance(e, ir.Apply) or e.op not in ("index", "entry", "has_key", "field"):
        return False
    step = e.attr if e.op == "field" else e.args[1]
    return bool(without_fit(step) == without_fit(path[-1])) and is_part_at(
        e.args[0], var, path[:-1]
    )


class Sums:
    """Hoists sums out of the loops of one protocol."""

    def __init__(self, names: Names) -> None:
        self.names = names
        self.network_defs = {d.key for d in names.all_defs() if d.footprint.sent}

    def is_monotonic(self, loop: ir.For, writes: list[ir.Assign]) -> bool:
        """Do all of `writes` add, or all subtract?"""
        changes = [self._change(w, loop) for w in writes]
        return all(lo is not None and lo >= 0 for lo, _ in changes) or all(
            hi is not None and hi <= 0 for _, hi in changes
        )

    def _change(self, w: ir.Assign, loop: ir.For) -> Bounds:
        """Returns the bounds of the amount by which an assignment changes its variable."""
        value = without_fit(w.value)
        term = bounds(value.args[1], _local_bounds(loop))
        return term if value.op == "add" else _minus(term)

    def hoist(self, loop: ir.For, writes: list[ir.Assign]) -> list[ir.Stmt]:
        """The statements to put before the loop. Raises CannotHoist.

        If the iterations add at different keys, each assignment has the form
        `m := {k: old[k] + sum(… terms for k) …}`.

        writes: the loop's `+=` and `-=` of one variable, in the order of the text.
        """
        w = writes[0]
        if any(isinstance(st, ir.SetFlag) for st in statements(loop.body)):
            raise CannotHoist
        # An update within a nested loop is not hoisted, nor are updates at different depths.
        inner = [
            x for st in statements(loop.body) if isinstance(st, ir.For) for x in statements(st.body)
        ]
        if any(x is v for x in inner for v in writes) or any(
            len(v.path) != len(w.path) for v in writes
        ):
            raise CannotHoist
        # These are the names that the loop binds, which may differ between iterations.
        bound = {loop.name} | {getattr(st, "name", "") for st in statements(loop.body)}
        # The length of the part of the path that is the same in all updates. Only the last index
        # may vary, and only if it is the key of a map.
        fixed = next(
            (i for i, step in enumerate(w.path) if self._varies(i, step, writes, bound)),
            len(w.path),
        )
        target: ir.Expr = without_fit(w.value).args[0]
        if fixed < len(w.path):
            if fixed < len(w.path) - 1 or not isinstance(parts(target)[0].type, MapOf):
                raise CannotHoist
            target = parts(target)[0]
        old = ir.Local(target.type, self.names.fresh("old"))
        hoisted: list[ir.Stmt] = [ir.LetStmt(old.name, target, span=w.span)]
        for extreme in ("min", "max", None):
            value = self._compute_value(loop, writes, old, extreme)
            hoisted.append(replace(w, path=w.path[:fixed], value=value))
        if len(writes) == 1 and not can_fail(target):
            return hoisted
        # A target such as `m[the(leader)]` need have no value unless an iteration updates it.
        updates = self._sum(loop.body, writes, lambda _: ONE, frozenset()) or ZERO
        is_updated = ir.Apply(BOOL, "lt", (ZERO, updates))
        reached = ir.Quant(BOOL, "exists", loop.name, loop.domain, is_updated)
        return [ir.IfStmt(self._rename_binders(reached), tuple(hoisted), (), span=loop.span)]

    def _varies(
        self, i: int, step: ir.Expr | str, writes: list[ir.Assign], bound: set[str]
    ) -> bool:
        """Does this step of the path differ between iterations or between assignments?"""
        return any(without_fit(v.path[i]) != without_fit(step) for v in writes) or (
            isinstance(step, ir.Expr) and bool(_locals(step) & bound)
        )

    def _compute_value(
        self, loop: ir.For, writes: list[ir.Assign], old: ir.Local, extreme: str | None
    ) -> ir.Expr:
        """The number or map after the loop, or with "min" or "max", its extreme during the loop."""
        first = writes[0].value
        key = None
        number: ir.Expr = old
        if isinstance(old.type, MapOf):
            key = ir.Local(old.type.key, self.names.fresh("k"))
            number = ir.Apply(old.type.val, "index", (old, key))
        if extreme:
            change = self._extreme_change(loop, writes, key, extreme)
        else:
            change = self._total(loop, self._net_change(loop, writes, key))
        value: ir.Expr = ir.Apply(INT, "add", (number, change), span=first.span)
        if key:
            value = ir.Mapping(MapOf(key.type, INT), key.name, value, span=first.span)
        return replace(first, type=old.type, value=value) if isinstance(first, ir.Fit) else value

    def _extreme_change(
        self, loop: ir.For, writes: list[ir.Assign], key: ir.Local | None, extreme: str
    ) -> ir.Expr:
        """The least ("min") or greatest ("max") change at any point, in any order of iterations.

        In the worst order all decreasing (or increasing) iterations come first. If an iteration has
        several updates, they are followed by a prefix of the updates of one more iteration. For
        example, `n += 2` and then `n -= 2` change nothing in total, but `n + 2` must be in range.

        key: if given, only the updates of the map at this key count.
        """

        def worse(a: ir.Expr, b: ir.Expr) -> ir.Expr:
            return ir.Apply(INT, f"{extreme}2", (a, b))

        counted = worse(self._net_change(loop, writes, key), ZERO)
        total = self._total(loop, counted)
        if len(writes) == 1:
            return total
        prefixes = [self._net_change(loop, writes[: i + 1], key) for i in range(len(writes))]
        excess = ir.Apply(INT, "sub", (reduce(worse, prefixes, ZERO), counted))
        worst = ir.Fold(INT, extreme, loop.name, loop.domain, TRUE, excess, span=loop.span)
        return ir.Apply(INT, "add", (total, self._rename_binders(worst)))

    def _net_change(self, loop: ir.For, writes: list[ir.Assign], key: ir.Local | None) -> ir.Expr:
        """The net amount that one iteration adds by `writes`. Raises CannotHoist."""
        return self._sum(loop.body, writes, partial(_amount, key), frozenset()) or ZERO

    def _total(self, loop: ir.For, each: ir.Expr) -> ir.Expr:
        """Returns `sum(each for a in S)`, where the loop is `for a in S`."""
        return self._rename_binders(ir.Fold(INT, "sum", loop.name, loop.domain, TRUE, each))

    def _sum(
        self,
        body: tuple[ir.Stmt, ...],
        writes: list[ir.Assign],
        amount: Callable[[ir.Assign], ir.Expr],
        changed: frozenset[str],
    ) -> ir.Expr | None:
        """Returns an expression for the total that `body` adds by `writes`; None if it has none.

        It keeps the `let`s and `if`s of the body on which the terms depend.

        amount: gives the term of one update.
        changed: the variables that the iteration has already written.
        """
        if not body:
            return None
        st = body[0]
        term = None
        after = changed | assigned_variables((st,))
        if any(isinstance(x, ir.Send | ir.Close) for x in statements((st,))):
            after |= {NETWORK}
        rest = self._sum(body[1:], writes, amount, after)
        match st:
            case ir.LetStmt() if rest is not None and st.name in _locals(rest):
                return ir.Let(
                    INT, st.name, self._before_loop(st.value, changed), rest, span=st.span
                )
            case ir.Assign() if any(st is w for w in writes):
                term = self._before_loop(amount(st), changed)
            case ir.IfStmt():
                then, orelse = (self._sum(b, writes, amount, changed) for b in (st.then, st.orelse))
                if then is not None or orelse is not None:
                    term = ir.If(
                        INT,
                        self._before_loop(st.cond, changed),
                        then or ZERO,
                        orelse or ZERO,
                        span=st.span,
                    )
        if term is None or rest is None:
            return term or rest
        return ir.Apply(INT, "add", (term, rest), span=st.span)

    def _before_loop(self, e: ir.Expr, changed: frozenset[str]) -> ir.Expr:
        """Returns `e`, to be evaluated before the loop. Raises CannotHoist if it reads
        `changed`."""
        if self.names.reads(e) & changed or (NETWORK in changed and self._reads_network(e)):
            raise CannotHoist
        return e

    def _reads_network(self, e: ir.Expr) -> bool:
        return (
            isinstance(e, ir.Sent | ir.InFlight | ir.CurrentConnection)
            or (isinstance(e, ir.Call) and e.name in self.network_defs)
            or any(map(self._reads_network, parts(e)))
        )

    def _rename_binders(self, e: ir.Expr) -> ir.Expr:
        """A copy with fresh bound names, because the original stays in the same action."""
        return rename_locals(e, {}, self.names.fresh)


def _amount(key: ir.Local | None, update: ir.Assign) -> ir.Expr:
    """What an update adds. With a key, that is 0 unless it updates this entry of the map."""
    term = added_term(update.value)
    if without_fit(update.value).op == "sub":
        term = ir.Apply(INT, "neg", (term,), span=update.span)
    if key is None:
        return term
    index = update.path[-1]  # with its Fit, so that an index which is no key remains an error
    assert isinstance(index, ir.Expr)
    is_entry = ir.Apply(BOOL, "eq", (index, key), span=update.span)
    return ir.If(INT, is_entry, term, ZERO, span=update.span)


def _locals(e: ir.Expr) -> set[str]:
    """The local names in an expression, including those it binds."""
    return {e.name} if isinstance(e, ir.Local) else {n for c in parts(e) for n in _locals(c)}


# ── interval analysis, before sizes are bound ──


def _local_bounds(loop: ir.For) -> dict[str, Bounds]:
    """The bounds of the names in a loop."""
    by_name: dict[str, Bounds] = {}
    for st in (loop, *statements(loop.body)):
        if isinstance(st, ir.LetStmt):
            by_name[st.name] = bounds(st.value, by_name)
        elif isinstance(st, ir.For):
            by_name[st.name] = _elements(st.domain, by_name)
    return by_name


def _elements(domain: ir.Expr, local_bounds: dict[str, Bounds]) -> Bounds:
    match domain:
        case ir.Apply(op="range", args=(a, b)):
            hi = bounds(b, local_bounds)[1]
            return bounds(a, local_bounds)[0], None if hi is None else hi - 1
        case ir.Apply(op="span", args=(a, b)):
            return bounds(a, local_bounds)[0], bounds(b, local_bounds)[1]
        case ir.Apply(op="indices"):
            return 0, None
    return of_type(getattr(domain.type, "elem", INT))


def of_type(t: Type) -> Bounds:
    """The bounds of a declared type, as far as they are known without sizes."""
    if not isinstance(t, Int):
        return None, None
    lo = t.lo if isinstance(t.lo, int) or t.lo is None else bounds(t.lo, {})[0]
    hi = t.hi if isinstance(t.hi, int) or t.hi is None else bounds(t.hi, {})[1]
    return lo, hi


def bounds(e: Tree, local_bounds: dict[str, Bounds]) -> Bounds:
    """The lower and upper bound of an expression; None where unknown."""
    match e:
        case ir.Const(value=int(v)):
            return v, v
        case ir.Local() if e.name in local_bounds:
            return local_bounds[e.name]
        case ir.Size():
            return 1, None
        case ir.Fit():
            return _intersection(bounds(e.value, local_bounds), of_type(e.type))
        case ir.If():
            return _hull(bounds(e.then, local_bounds), bounds(e.orelse, local_bounds))
        case ir.Fold(kind="sum"):
            lo, hi = bounds(e.body, local_bounds)
            return (
                0 if lo is not None and lo >= 0 else None,
                0 if hi is not None and hi <= 0 else None,
            )
        case ir.Let():
            return bounds(e.body, {**local_bounds, e.name: bounds(e.value, local_bounds)})
        case ir.Apply(op="len" | "count" | "abs"):
            return 0, None
        case ir.Apply(op="neg", args=(a,)):
            return _minus(bounds(a, local_bounds))
        case ir.Apply(op="add", args=(a, b)):
            return _plus(bounds(a, local_bounds), bounds(b, local_bounds))
        case ir.Apply(op="sub", args=(a, b)):
            return _plus(bounds(a, local_bounds), _minus(bounds(b, local_bounds)))
        case ir.Apply(op="mul" | "div" | "mod" | "min2" | "max2", args=args):
            lows = (bounds(x, local_bounds)[0] for x in args)
            first, second = (low is not None and low >= 0 for low in lows)
            if {"mod": second, "max2": first or second}.get(e.op, first and second):
                return 0, None
    return of_type(e.type) if isinstance(e, ir.Expr) else (None, None)


def _minus(a: Bounds) -> Bounds:
    return None if a[1] is None else -a[1], None if a[0] is None else -a[0]


def _plus(a: Bounds, b: Bounds) -> Bounds:
    lo = None if a[0] is None or b[0] is None else a[0] + b[0]
    hi = None if a[1] is None or b[1] is None else a[1] + b[1]
    return lo, hi


def _hull(a: Bounds, b: Bounds) -> Bounds:
    lo = None if a[0] is None or b[0] is None else min(a[0], b[0])
    return lo, None if a[1] is None or b[1] is None else max(a[1], b[1])


def _intersection(a: Bounds, b: Bounds) -> Bounds:
    los, his = ([x for x in pair if x is not None] for pair in zip(a, b, strict=True))
    return max(los, default=None), min(his, default=None)
