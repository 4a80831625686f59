"""Rewrites loops over sets that search for something, so that their order plainly cannot matter.

A search leaves its loop in only one way, which does not depend on the element, and does nothing
else. It becomes a quantifier:

    for n in Node                       if exists n in Node. not ready[n]
        if not ready[n]                     return false
            return false

A local that a loop only sets to one constant, or raises by `max`, or lowers by `min`, gets its
value after the loop, from the set of the candidates that the iterations have collected.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.actions.jumps import end_region
from spectrace.core.spec.language.actions.sums import without_fit
from spectrace.core.spec.language.actions.variables import is_local_variable, make_variable
from spectrace.core.spec.language.actions.versions import compute, list_declared, list_outputs
from spectrace.core.spec.language.names import Names, Variable
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    expressions_of,
    free_names,
    reads,
    rewrite_statements,
    statements,
    subst_in_block,
)

EFFECTS = (ir.Require, ir.Choose, ir.Send, ir.Close)


def rewrite_set_loop(names: Names, loop: ir.ForAll, words: dict[str, str]) -> Block:
    """Reports a jump whose effect would depend on the order.

    words: for the flag of each jump that would leave the loop, its keyword.
    """
    jumps = [x for x in statements(loop.body) if isinstance(x, ir.SetFlag) and x.name in words]
    if not jumps:
        return _collect_candidates(names, loop)
    if search := _as_quantifier(names, loop, set(words)):
        return (search,)
    for jump in jumps:
        assert jump.span
        text = f"`{words[jump.name]}` in a `for` over a set, which has no order"
        hint = "pick an element with `choose`, or order numbers with `sorted(…)`"
        names.report.error("E410", text, jump.span, "a sequence or a range", hint)
    return ()


def _make_helper(names: Names, loop: ir.ForAll, name: str, t: types.Type) -> Variable:
    assert loop.span
    v = make_variable(names, name, loop.span, t)
    v.type = v.cell = t  # a loop may have several
    return v


def _as_quantifier(names: Names, loop: ir.ForAll, flags: set[str]) -> ir.Stmt | None:
    found = _make_helper(names, loop, "found", types.BOOL)
    flag = names.fresh("flag") + ir.FLAG
    exits: list[Block] = []

    def cut_exits(body: Block) -> Block:
        for i, st in enumerate(body):
            if isinstance(st, ir.SetFlag) and st.name in flags:
                # What decides whether the iteration gets here is no part of the exit.
                nested = [k + 1 for k in range(i) if isinstance(body[k], ir.IfStmt | ir.For)]
                start = max(nested, default=0)
                exits.append(body[start : i + 1])
                hit = ir.Assign(found.key, (), TRUE, span=st.span)
                return (*cut_exits(body[:start]), hit, ir.SetFlag(flag, True))
        return tuple(map(cut_inner_exits, body))

    def cut_inner_exits(st: ir.Stmt) -> ir.Stmt:
        if isinstance(st, ir.IfStmt):
            return replace(st, then=cut_exits(st.then), orelse=cut_exits(st.orelse))
        return replace(st, body=cut_exits(st.body)) if isinstance(st, ir.For) else st

    # After an inner loop has been left, its guards test the flags, which are all false until then.
    test = subst_in_block(cut_exits(loop.body), dict.fromkeys(flags, FALSE))
    test = (ir.LetStmt(found.key, FALSE), *end_region(test, flag))
    bound = {
        loop.name,
        *list_declared(test),
        *(x.name for x in statements(test) if isinstance(x, ir.For)),
    }
    used = [free_names(e) | reads(e) for x in exits[0] for e in expressions_of(x)]
    assigned = assigned_variables(exits[0])
    if (
        any(x != exits[0] for x in exits)
        or not bound.isdisjoint(assigned.union(*used))
        or list_outputs(replace(loop, body=test))
        or any(isinstance(x, EFFECTS) for x in statements(test))
    ):
        return None
    body = compute(names, test, ir.Read(types.BOOL, found.key))
    is_found = ir.Quant(types.BOOL, "exists", loop.name, loop.domain, body, span=loop.span)
    return ir.IfStmt(is_found, exits[0], (), span=loop.span)


def _collect_candidates(names: Names, loop: ir.ForAll) -> Block:
    before: list[ir.Stmt] = []
    after: list[ir.Stmt] = []
    for key in list_outputs(loop):
        if not is_local_variable(names, key):
            continue
        old = ir.Read(names.by_key[key].type, key)
        inside = list(statements(loop.body))
        writes = [x for x in inside if isinstance(x, ir.Assign) and x.var == key]
        updates = [_split_update(x, old) for x in writes]
        kinds = {x and x[0] for x in updates}
        others = [e for x in inside if x not in writes for e in expressions_of(x)]
        others += [x[1] for x in updates if x]
        if len(kinds) > 1 or None in kinds or any(key in reads(e) for e in others):
            continue
        (kind,) = kinds
        t = types.Set(old.type if isinstance(kind, str) else types.BOOL)
        helper = _make_helper(names, loop, f"candidates for {ir.base_name(key)}", t)
        found = ir.Read(t, helper.key)

        def collect(st: ir.Stmt, old: ir.Read = old, found: ir.Read = found) -> list[ir.Stmt]:
            update = isinstance(st, ir.Assign) and st.var == old.var and _split_update(st, old)
            if not update:
                return [st]
            kind, operand = update
            one = ir.Apply(found.type, "set", (operand if isinstance(kind, str) else TRUE,))
            add = ir.Assign(found.var, (), apply("union", found, one), span=st.span)
            if isinstance(kind, str) or operand == TRUE:
                return [add]
            return [ir.IfStmt(both(apply("ne", old, kind), operand), (add,), ())]

        loop = replace(loop, body=rewrite_statements(loop.body, collect))
        before.append(ir.LetStmt(found.var, ir.Const(t, frozenset()), span=loop.span))
        if isinstance(kind, str):
            new = apply(kind, apply("union", found, apply("set", old)))
        else:
            assert kind
            new = ir.If(old.type, apply("member", TRUE, found), kind, old)
        after.append(ir.Assign(key, (), new, span=loop.span))
    return (*before, loop, *after)


def _split_update(st: ir.Assign, old: ir.Read) -> tuple[str | ir.Expr, ir.Expr] | None:
    """Returns "maxset" or "minset" and a candidate, or a constant and when it is assigned."""
    match None if st.path else without_fit(st.value):
        case ir.Const():
            return st.value, TRUE
        case ir.Apply(op="max2" | "min2" as op, args=args) if old in args:
            return f"{op[:3]}set", args[args[0] == old]
        case ir.If(cond=cond, then=then, orelse=orelse) if cond == old and orelse == FALSE:
            return FALSE, apply("not", then)
        case ir.If(cond=cond, then=then, orelse=orelse) if cond == old and then == TRUE:
            return TRUE, orelse
    return None
