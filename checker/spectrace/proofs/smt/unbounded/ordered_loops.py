"""Rewrites a `for` that runs in order to statements that a proof for any size can run.

Such a proof keeps no order of messages, so sends commute. Appends become one comprehension:

    for i in indices(q)             log += [q[i] for i in indices(q) if q[i] > 0]
        if q[i] > 0                 for i in indices(q), in any order
            log += [q[i]]               if q[i] > 0
            send M(q[i])                    send M(q[i])

That is equivalent if no iteration reads what another appends or sends. Any other loop is refused
here, and a proof for any size takes its iterations as steps (../../loop_steps.py).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    Model,
    frames,
    fresh_name,
    ir,
    rewrite_statements,
    statements,
    types,
    walk_with_definitions,
    without_assignments,
)
from spectrace.proofs.smt.unbounded.loops import (
    refuse_reading_sent,
    refuse_shared_targets,
    without_fit,
)
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

Block = tuple[ir.Stmt, ...]
Path = tuple[ir.Expr | str, ...]
Appended = tuple[ir.Expr, ir.Expr]  # the condition under which an iteration appends, and its item


def has_order(loop: ir.For) -> bool:
    return any(isinstance(s, ir.Loop | ir.SetFlag) for s in statements((loop,)))


def needs_rounds(model: Model, loop: ir.For) -> bool:
    """Has a loop an order as it is written, and can it not be run at once?"""
    ranges = (frames.find_bounds(s) for s in statements((loop,)) if isinstance(s, ir.For))
    try:
        refuse_reading_sent(model, loop)
        refuse_shared_targets(model, remove_order(model, (loop,)))
    except NotEncodable:
        return has_order(loop) or any(ranges)
    return False


def remove_order(model: Model, body: Block) -> Block:
    """Returns equivalent statements without a Loop. Raises NotEncodable."""
    out: list[ir.Stmt] = []
    for s in body:
        if isinstance(s, ir.IfStmt):
            s = replace(s, then=remove_order(model, s.then), orelse=remove_order(model, s.orelse))
        elif isinstance(s, ir.For):
            if frames.is_while(s):
                raise NotEncodable("a `while`", "take each of its rounds in a step of its own", s)
            if any(isinstance(x, ir.SetFlag) for x in statements(s.body)):
                raise _refuse(s, "has this `break`, `continue` or `return`")
            appends = list(_list_appends(model, s)) if isinstance(s, ir.Loop) else []
            rest = rewrite_statements(s.body, _keep_keys) if appends else s.body
            out += [whole for _, whole in appends]
            s = ir.ForAll(s.name, s.domain, remove_order(model, rest), span=s.span)
        out.append(s)
    return tuple(out)


def _keep_keys(s: ir.Stmt) -> list[ir.Stmt]:
    """Leaves only the keys of an append, which must fit even if no key of the map equals them."""
    if not isinstance(s, ir.Assign):
        return [s]
    return [ir.LetStmt(fresh_name("key"), x, span=s.span) for x in s.path if isinstance(x, ir.Expr)]


def _refuse(loop: ir.For, what: str) -> NotEncodable:
    hint = "for each element, it may send, and append one item to a sequence that it does not read"
    return NotEncodable(f"a `for` that {what}", hint, loop)


def _list_appends(model: Model, loop: ir.Loop) -> Iterator[tuple[ir.Assign, ir.Stmt]]:
    """Yields an append of each variable, with the statement that replaces all of them."""
    refuse_reading_sent(model, loop)
    inside = list(statements(loop.body))
    writes = [s for s in inside if isinstance(s, ir.Assign)]
    if any(isinstance(s, ir.Require) for s in inside) or not all(map(_get_item, writes)):
        raise _refuse(loop, "runs in order, and does more than send and append")
    firsts = {s.var: s for s in reversed(writes)}
    rest = replace(loop, body=without_assignments(loop.body, set(firsts)))
    operands = [x for s in writes for x in (*s.path, _get_item(s)) if isinstance(x, ir.Expr)]
    for x in walk_with_definitions(model, rest, *operands):
        if isinstance(x, ir.Read) and x.var in firsts:
            raise _refuse(loop, "reads what it appends")
    for first in firsts.values():
        yield first, _append_all(model, loop, [s for s in writes if s.var == first.var])


def _get_item(s: ir.Assign) -> ir.Expr | None:
    """The x of `target += [x]`."""
    match without_fit(s.value):
        case ir.Apply(op="concat", args=(old, ir.Apply(op="seq", args=(item,)))):
            path: Path = ()
            while isinstance(old, ir.Apply) and old.op in ("index", "field"):
                path = (old.attr or old.args[1], *path)
                old = old.args[0]
            return item if isinstance(old, ir.Read) and (old.var, path) == (s.var, s.path) else None
    return None


def _append_all(model: Model, loop: ir.Loop, writes: list[ir.Assign]) -> ir.Stmt:
    """Where the key of a map may differ between iterations, this loops over all keys."""
    first = writes[0]
    if any(len(s.path) != len(first.path) for s in writes):
        raise _refuse(loop, "appends to different parts of a variable")
    bound = {getattr(s, "name", "") for s in statements((loop,))}
    target: ir.Expr = ir.Read(model.vars[first.var].type, first.var)
    path: Path = ()
    keys: list[ir.Local] = []
    for i, step in enumerate(first.path):
        t = target.type
        name = without_fit(step) if isinstance(step, ir.Expr) else None
        is_outer = isinstance(name, ir.Local) and name.name not in bound
        is_fixed = (name is None or is_outer) and all(s.path[i] == step for s in writes)
        if isinstance(t, types.Record) and isinstance(step, str) and is_fixed:
            target = ir.Apply(dict(t.fields)[step], "field", (target,), step)
        elif isinstance(t, types.MapOf) and isinstance(step, ir.Expr):
            if not is_fixed:
                keys.append(step := ir.Local(t.key, fresh_name("key")))
            target = ir.Apply(t.val, "index", (target, step))
        else:
            raise _refuse(loop, "appends to different parts of a variable")
        path += (step,)
    appended = _find_appended(loop, loop.body, first.var, path)
    assert appended and isinstance(target.type, types.Seq)
    where, item = appended
    t = types.Seq(target.type.elem)
    items = ir.Fold(t, "concat", loop.name, loop.domain, where, ir.Apply(t, "seq", (item,)))
    value = ir.Fit(target.type, ir.Apply(t, "concat", (target, items)), span=first.span)
    whole: ir.Stmt = replace(first, path=path, value=value)
    for key in reversed(keys):
        whole = ir.ForAll(key.name, ir.Apply(types.Set(key.type), "all", (), key.type), (whole,))
    return whole


def _find_appended(loop: ir.Loop, body: Block, var: str, path: Path) -> Appended | None:
    """What a block appends at a path, if anything."""
    found: Appended | None = None
    for s in reversed(body):
        own = _find_in_statement(loop, s, var, path)
        if own and found:
            raise _refuse(loop, "appends several items for one element")
        found = own or found
        if found and isinstance(s, ir.LetStmt):
            found = _bind(s.name, s.value, found)
    return found


def _find_in_statement(loop: ir.Loop, s: ir.Stmt, var: str, path: Path) -> Appended | None:
    match s:
        case ir.Assign() if s.var == var and (item := _get_item(s)):
            where: ir.Expr = TRUE
            for written, key in zip(s.path, path, strict=True):
                if written != key and isinstance(written, ir.Expr) and isinstance(key, ir.Expr):
                    is_key = ir.Apply(types.BOOL, "eq", (written, key))
                    where = ir.If(types.BOOL, is_key, where, FALSE)
            t = types.children(s.value.type)[0]
            return where, ir.Fit(t, item, span=s.span)
        case ir.IfStmt():
            a, b = (_find_appended(loop, x, var, path) for x in (s.then, s.orelse))
            if a and b:
                return ir.If(types.BOOL, s.cond, a[0], b[0]), ir.If(a[1].type, s.cond, a[1], b[1])
            if only := a or b:
                where = ir.If(types.BOOL, s.cond, a[0] if a else FALSE, b[0] if b else FALSE)
                return where, only[1]
        case ir.For() if inner := _find_appended(loop, s.body, var, path):
            # Only the iteration whose element is the key appends there, as in a broadcast.
            writes = [x for x in statements(s.body) if isinstance(x, ir.Assign) and x.var == var]
            for written, key in zip(writes[0].path, path, strict=True):
                name = without_fit(written) if isinstance(written, ir.Expr) else None
                if getattr(name, "name", "") == s.name and len(writes) == 1:
                    assert isinstance(key, ir.Expr)
                    where, item = _bind(s.name, key, inner)
                    is_member = ir.Apply(types.BOOL, "member", (key, s.domain))
                    return ir.If(types.BOOL, is_member, where, FALSE), item
            raise _refuse(loop, "appends several items for one element")
    return None


def _bind(name: str, value: ir.Expr, appended: Appended) -> Appended:
    where, item = appended
    return ir.Let(where.type, name, value, where), ir.Let(item.type, name, value, item)
