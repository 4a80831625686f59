"""Translates the actions of an abstract spec to a condition on two of its states.

The statements of an action are run symbolically: each assignment names a new value, a `require`
becomes a conjunct, and a `choose` an `exists`. At the end, the variables must have the values of
the second state. A step that has an evaluation error is no step, so each expression is preceded by
the conditions under which it has a value.

A log or a cluster has types that are far too large to try each argument. So a parameter that the
action stores is read off the second state, and a key is sought only among those that have changed.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from functools import reduce

from spectrace.core.base.errors import BindError
from spectrace.core.spec.instantiate.enabling import put_at
from spectrace.core.spec.instantiate.folding import is_all
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, either, fresh_name
from spectrace.core.spec.typed.subtyping import card_of, trim_capacity
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    free_names,
    is_local,
    reads,
    rewrite,
    statements,
)

MAX_TRIED = 16  # values of a parameter; with more, it is sought in the states

State = dict[str, ir.Expr]  # the variables, and the flags of jumps (`ir.SetFlag`)
Ending = Callable[[State], ir.Expr]


def conjoin(conditions: Iterable[ir.Expr]) -> ir.Expr:
    return reduce(lambda rest, x: both(x, rest), [*conditions][::-1] or [TRUE])


def compare(one: State, other: State, names: Iterable[str]) -> ir.Expr:
    return conjoin(build("eq", (one[x], other[x])) for x in names)


def read_in(state: State, e: ir.Expr) -> ir.Expr:
    def look_up(x: ir.Expr) -> ir.Expr:
        if isinstance(x, ir.Read):
            return state[x.var]
        return state.get(x.name, x) if isinstance(x, ir.Local) and x.name.endswith(ir.FLAG) else x

    return rewrite(e, look_up)


class AbstractSteps:
    """`before` and `after` have a local name for each variable of the abstract instance."""

    def __init__(self, abstract: Instance, before: State, after: State) -> None:
        self._abstract = abstract
        self._before = before
        self._after = after
        self._expressions = TotalExpressions(abstract, expand=False)

    def translate(self) -> ir.Expr:
        """The condition that the two states are equal, or that an action leads to the second."""
        options = [compare(self._before, self._after, self._before)]
        options += map(self._translate_action, self._abstract.actions)
        return reduce(lambda rest, x: either(x, rest), options[::-1])

    def _translate_action(self, action: Transition) -> ir.Expr:
        params, body = dict(action.params), list(action.body)
        for i, s in enumerate(body):
            if isinstance(s, ir.Choose) and is_all(s.domain):
                params[s.name], body[i] = s.type, ir.Require(s.where)
        assigned = assigned_variables(body)
        names = [x for x in self._before if x in assigned]
        step = self._run(tuple(body), self._before, lambda x: compare(x, self._after, names), FALSE)
        solved = self._solve(tuple(body), params)
        for name, value in solved.items():
            step = self._if_defined(value, ir.Let(types.BOOL, name, value, step), FALSE)
        for name in reversed([x for x in params if x not in solved]):
            domain = self._narrow(tuple(body), ir.Local(params[name], name))
            step = ir.Quant(types.BOOL, "exists", name, domain, step)
        others = [x for x in self._before if x not in assigned]
        return conjoin([compare(self._before, self._after, others), step])

    def _if_defined(self, e: ir.Expr, then: ir.Expr, failed: ir.Expr) -> ir.Expr:
        """The overflow of a guessed capacity stays an error, so that the capacity is raised."""
        checks = [x.cond for x in self._expressions.uncertain(e)]
        return ir.If(then.type, conjoin(checks), then, failed) if checks else then

    # statements

    def _run(self, body: Block, state: State, end: Ending, failed: ir.Expr) -> ir.Expr:
        """Returns `end` of the state after the statements, or `failed` where they cannot run."""
        if not body:
            return end(state)
        s, rest, t = body[0], body[1:], failed.type

        def go_on(changes: State) -> ir.Expr:
            return self._run(rest, state | changes, end, failed)

        match s:
            case ir.Require():
                e = read_in(state, s.cond)
                result: ir.Expr = ir.If(t, e, go_on({}), failed)
            case ir.LetStmt():
                e = read_in(state, s.value)
                result = ir.Let(t, s.name, e, go_on({}))
            case ir.SetFlag():
                return go_on({s.name: ir.Const(types.BOOL, s.value)})
            case ir.Assign():
                path = tuple(x if isinstance(x, str) else read_in(state, x) for x in s.path)
                e = put_at(state[s.var], path, read_in(state, s.value))
                new = ir.Local(e.type, fresh_name("new"))
                result = ir.Let(t, new.name, e, go_on({s.var: new}))
            case ir.Choose():  # never within a loop, so the result is a condition
                e = read_in(state, s.domain)
                chosen = self._run((ir.Require(s.where), *rest), state, end, failed)
                result = ir.Quant(t, "exists", s.name, e, chosen)
            case ir.IfStmt() if not rest or any(type(x) is ir.Choose for x in statements((s,))):
                e = read_in(state, s.cond)
                then, orelse = (self._run(x + rest, state, end, failed) for x in (s.then, s.orelse))
                result = ir.If(t, e, then, orelse)
            case _:
                assert isinstance(s, ir.IfStmt | ir.For)
                e = read_in(state, s.cond if isinstance(s, ir.IfStmt) else s.domain)
                result = self._join(s, state, go_on, failed)
        return self._if_defined(e, result, failed)

    def _join(self, s: ir.Stmt, state: State, go_on: Ending, failed: ir.Expr) -> ir.Expr:
        """Runs an `if` or a loop to a tuple, so that what follows is translated only once.

        The tuple says whether the statement has run to its end, and has what it may have changed.
        """
        flags = {x.name for x in statements((s,)) if isinstance(x, ir.SetFlag)}
        names = [x for x in state if x in assigned_variables((s,)) | flags]
        t = types.Tuple((types.BOOL, *(state[x].type for x in names)))

        def pack(values: State, has_run: ir.Expr = TRUE) -> ir.Expr:
            return ir.Apply(t, "tuple", (has_run, *(values[x] for x in names)))

        def unpack(packed: ir.Expr, then: Ending, orelse: ir.Expr) -> ir.Expr:
            values = {x: apply("item", packed, attr=i) for i, x in enumerate(names, 1)}
            return ir.If(orelse.type, apply("item", packed, attr=0), then(values), orelse)

        stuck = pack(state, FALSE)
        if isinstance(s, ir.For):
            if _has_option(elem(s.domain)):  # a `Reduce` sorts its domain
                raise BindError("a `for` of the abstract spec goes through optional values")
            pair = ir.Local(types.Tuple((t, elem(s.domain))), fresh_name("round"))
            body = (ir.LetStmt(s.name, apply("item", pair, attr=1)), *s.body)
            so_far = apply("item", pair, attr=0)
            turn = unpack(so_far, lambda x: self._run(body, state | x, pack, stuck), stuck)
            value: ir.Expr = ir.Reduce(t, pair.name, pack(state), read_in(state, s.domain), turn)
        else:
            value = self._run((s,), state, pack, stuck)
        joined = ir.Local(t, fresh_name("joined"))
        return ir.Let(failed.type, joined.name, value, unpack(joined, go_on, failed))

    # parameters

    def _solve(self, body: Block, params: dict[str, types.Type]) -> State:
        """The values of the large parameters that the only assignment of a variable stores."""
        assignments = [s for s in statements(body) if isinstance(s, ir.Assign)]
        counts = Counter(s.var for s in assignments)
        keys = {name for s in assignments for name in _list_path_names(s)}
        solved = {}
        for s in (x for x in body if isinstance(x, ir.Assign) and counts[x.var] == 1):
            if _list_path_names(s) <= params.keys():
                stored = reduce(_select, s.path, self._after[s.var])
                # An operand is known if nothing that it depends on may have changed by then.
                changed = counts.keys() - {s.var}
                for name, value in _invert(
                    s.value, stored, lambda x: free_names(x) <= {"", *keys & params.keys()}
                ):
                    is_large = name in params and card_of(params[name]) > MAX_TRIED
                    if is_large and name not in keys and not reads(value) & changed:
                        solved[name] = fit(read_in(self._before, value), params[name])
        return solved

    def _narrow(self, body: Block, param: ir.Local) -> ir.Expr:
        """A set with every value of a parameter for which the action may make the step."""
        t = param.type
        every = apply("all", attr=t)
        assignments = [s for s in statements(body) if isinstance(s, ir.Assign)]
        variables = dict.fromkeys(s.var for s in assignments)
        x = ir.Local(t, fresh_name("key"))
        for name in variables if card_of(t) > MAX_TRIED else ():
            old, new = self._before[name], self._after[name]
            own = [s for s in assignments if s.var == name]
            unchanged = every
            if all(_sets_key(s, param) for s in own) and getattr(old.type, "key", None) == t:
                differs = build("ne", (_select(old, x), _select(new, x)))
                changed: ir.Expr = ir.SetOf(trim_capacity(t, None), x.name, every, differs, x)
            elif (op := _changes_member(own[0], param)) and len(own) == 1 and elem(old) == t:
                changed = build("diff", (new, old) if op == "union" else (old, new))
                unchanged = new if op == "union" and own[0] in body else every
            else:
                continue
            if len(variables) == 1:  # otherwise the step changes nothing, which is always allowed
                return changed
            is_same = build("eq", (old, new))
            common = unchanged.type
            return ir.If(common, is_same, unchanged, fit(changed, common))
        return every


def _has_option(t: types.Type) -> bool:
    return isinstance(t, types.Option) or any(map(_has_option, types.children(t)))


def _list_path_names(s: ir.Assign) -> set[str]:
    return {name for x in s.path if isinstance(x, ir.Expr) for name in free_names(x)}


def _select(whole: ir.Expr, at: ir.Expr | str) -> ir.Expr:
    return build("field", (whole,), at) if isinstance(at, str) else build("index", (whole, at))


def _unfit(e: ir.Expr) -> ir.Expr:
    return _unfit(e.value) if isinstance(e, ir.Fit) else e


def _invert(
    e: ir.Expr, value: ir.Expr, is_known: Callable[[ir.Expr], bool]
) -> Iterator[tuple[str, ir.Expr]]:
    """Yields local names of an expression with the values that they have if it has this one."""
    if isinstance(value.type, types.Option) and not isinstance(_unfit(e).type, types.Option):
        value = build("the", (value,))
    match _unfit(e):
        case ir.Local(name=name):
            yield name, value
        case ir.Apply(op="add", args=(a, b)) if is_known(a):
            yield from _invert(b, build("sub", (value, a)), is_known)
        case ir.Apply(op="sub", args=(a, b)) if is_known(a):
            yield from _invert(b, build("sub", (a, value)), is_known)
        case ir.Apply(op="concat", args=(_, end)):
            if isinstance(end := _unfit(end), ir.Apply) and end.op == "seq" and end.args:
                yield from _invert(end.args[-1], build("last", (value,)), is_known)
        case ir.Apply(op="record", args=args) if isinstance(value.type, types.Record):
            for (field, _), x in zip(value.type.fields, args, strict=True):
                yield from _invert(x, _select(value, field), is_known)


def _sets_key(s: ir.Assign, param: ir.Local) -> bool:
    return bool(s.path) and isinstance(s.path[0], ir.Expr) and is_local(s.path[0], param.name)


def _changes_member(s: ir.Assign, param: ir.Local) -> str | None:
    """Returns "union" for `x += {param}`, and "diff" for `x -= {param}`."""
    e = _unfit(s.value)
    if s.path or not (isinstance(e, ir.Apply) and e.op in ("union", "diff")):
        return None
    old, single = map(_unfit, e.args)
    is_single = isinstance(single, ir.Apply) and single.op == "set" and single.args == (param,)
    return e.op if is_single and isinstance(old, ir.Read) and old.var == s.var else None
