"""Names what a step remembers between two iterations of a loop, so that a lemma can be about it.

A proof for any size may take each iteration as a step (proofs/loop_steps.py). The *frame* of a step
has the variables that this needs. For an action `Ack`, a lemma writes them as:

    Ack.looping    is the step at the head of its first loop? The next has `Ack.looping_2`
    Ack.n          the local n; `Ack.index` and `Ack.items` for a loop over a sequence
    Ack.stop       the end of a range; `Ack.rest` has the elements of a set that are left
    Ack.old_x      the variable x before the step

In a process with identities, each is a map. In a real state, each has its initial value.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator
from functools import partial
from itertools import chain, count

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.language.actions.hoisting import Hoisting
from spectrace.core.spec.language.actions.loops import MAX_ROUNDS, NOT_ENDED
from spectrace.core.spec.language.actions.variables import BLANKS, blank, open_sizes
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.capacities import OpenSize
from spectrace.core.spec.typed.model import is_loop_flag as is_loop_flag
from spectrace.core.spec.typed.operators.table import fresh_name
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    map_block,
    rewrite,
    rewrite_statements,
    statements,
    subst,
    subst_in_block,
)

# Before the name of a loop, these give the keys of its own variables.
LOOPING, STOP, REST = "looping#", "stop#", "rest#"
OLD = "old#"  # likewise for a variable
RESTART = "on restart"
IN_TIME = f"within {MAX_ROUNDS:,} rounds"  # when a `while` has to end
Locals = dict[str, types.Type]


@dataclass(frozen=True)
class Frame:
    """A step with a loop. `variables` has those of its frame, by the keys of what they store."""

    step: m.Action
    own: tuple[ir.Local, ...]  # `self`, if its process has identities
    variables: dict[str, m.VarDecl]


def list_frames(
    actions: Iterable[m.Action],
    processes: dict[str, m.ProcessDecl],
    declared: dict[str, m.VarDecl],
    defs: dict[str, m.Def],
) -> Iterator[Frame]:
    """Yields the frame of each action and `on restart` that has a loop."""
    restarts = (m.Action(RESTART, (), x.on_restart, x.name) for x in processes.values())
    stored = (x.name for x in declared.values() if not x.local)
    taken = {x.rpartition(".")[2] for x in chain(processes, defs, stored)}
    for step in chain(actions, restarts):
        # `on Put#2` gives `Put`, and so does the `Put` of a module.
        name = re.split(r"[#(]", step.name)[0].replace(" ", ".").rpartition(".")[2]
        name = _make_unique(name, taken)
        ident = processes[step.process].ident if step.process else None
        own = (ir.Local(ident, "self"),) if ident else ()
        hoisting = Hoisting(defs, name, own)
        step = replace(step, body=_inline_second_names(hoisting.rewrite(step.body)))
        if any(isinstance(x, ir.For) and x.span for x in statements(step.body)):
            taken.add(name)
            yield Frame(step, own, _declare_all(name, step, own, declared | hoisting.variables))


def _make_unique(name: str, taken: Container[str]) -> str:
    return next(x for x in chain([name], (f"{name}_{i}" for i in count(2))) if x not in taken)


def _inline_second_names(body: Block) -> Block:
    """Replaces the locals that name a constant, or a variable that the step leaves alone."""
    assigned = assigned_variables(body)
    values: dict[str, ir.Expr] = {}

    def remove(st: ir.Stmt) -> list[ir.Stmt]:
        match st:
            case ir.LetStmt(value=ir.Const()):
                values[st.name] = st.value
            case ir.LetStmt(
                value=ir.Read(var=var)
                | ir.Apply(op="index", args=(ir.Read(types.MapOf(), var), ir.Local(name="self")))
            ) if var not in assigned:
                values[st.name] = st.value
            case _:
                return [st]
        return []

    return subst_in_block(rewrite_statements(body, remove), values)


def is_while(loop: ir.For | ir.Reduce) -> bool:
    """Only the iterations of a `while` are counted up to a capacity (loops.py)."""
    match loop.domain:
        case ir.Apply(args=(_, ir.Apply(args=(ir.Apply(op="min2", args=(OpenSize(), _)), _)))):
            return True
    return False


def strip_counter(loop: ir.For) -> Block:
    """The body of a loop. A `while` loses its check of the number of iterations."""
    if not is_while(loop):
        return loop.body
    body = map_block(loop.body, partial(rewrite, f=_drop_limit))
    return map_block(body, lambda e: subst(e, {loop.name: _as_number(1)}))


def is_endless(error: str) -> bool:
    """Is this the text of the error which that check raises?"""
    return NOT_ENDED in error


def rename_variables(body: Block, names: dict[str, str]) -> Block:
    def rename[T: ir.Node](x: T) -> T:
        is_access = isinstance(x, ir.Read | ir.Assign)
        return replace(x, var=names.get(x.var, x.var)) if is_access else x  # type: ignore

    return map_block(rewrite_statements(body, lambda s: [rename(s)]), partial(rewrite, f=rename))


def _drop_limit(e: ir.Expr) -> ir.Expr:
    """Replaces the check with which an iteration of a `while` begins. Its value is never used."""
    match e:
        case ir.If(cond=ir.Apply(op="lt", args=(_, ir.Apply(op="min2", args=(OpenSize(), _))))):
            return _as_number(0)
    return e


def list_bound(st: ir.Stmt) -> Locals:
    """The local that a statement binds for the rest of its block, other than a flag."""
    if isinstance(st, ir.LetStmt):
        return {st.name: st.value.type}
    return {st.name: st.type} if isinstance(st, ir.Choose) else {}


def _declare_all(
    name: str, step: m.Action, own: tuple[ir.Local, ...], declared: dict[str, m.VarDecl]
) -> dict[str, m.VarDecl]:
    variables: dict[str, m.VarDecl] = {}
    for key, label, t in _list_contents(step, declared):
        if key not in variables:
            taken = {x.name for x in variables.values()}
            variables[key] = _declare(_make_unique(f"{name}.{label}", taken), t, own)
    return variables


def _list_contents(
    step: m.Action, declared: dict[str, m.VarDecl]
) -> Iterator[tuple[str, str, types.Type]]:
    """Yields the keys, names and types. Of several with one name, the first gets it unchanged."""
    loops = [x for x in statements(step.body) if isinstance(x, ir.For) and x.span]
    yield from ((LOOPING + x.name, "looping", types.BOOL) for x in loops)
    assigned = [x for x in declared.values() if x.name in assigned_variables(step.body)]
    for var in assigned:
        if var.local:
            yield var.name, var.name.split()[1], var.cell
        else:
            t = var.cell if var.process == step.process else var.type
            yield OLD + var.name, f"old_{var.name.rpartition('.')[2]}", t
    yield from _list_locals(step.body, list_given(step))


def list_given(step: m.Action) -> Locals:
    """The parameters of a step, and those parts of its message that it uses."""
    used = {x.name: x.type for x in _walk(step) if isinstance(x, ir.Local)}
    received = (*step.receive.fields, step.receive.sender) if step.receive else ()
    return dict(step.params) | {x: used[x] for x in received if x in used}


def _walk(node: ir.Node) -> Iterator[ir.Node]:
    yield node
    for value in vars(node).values():
        for part in value if isinstance(value, tuple) else (value,):
            if isinstance(part, ir.Expr | ir.Stmt):
                yield from _walk(part)


def _list_locals(body: Block, scope: Locals) -> Iterator[tuple[str, str, types.Type]]:
    """Yields those that are in scope at some loop, the latest first."""
    for st in body:
        scope = scope | list_bound(st)
        if isinstance(st, ir.IfStmt):
            yield from chain(_list_locals(st.then, scope), _list_locals(st.orelse, scope))
        elif isinstance(st, ir.For) and st.span:
            bounds = find_bounds(st)
            inner = {st.name: types.children(st.domain.type)[0]}
            if not bounds:
                yield REST + st.name, "rest", st.domain.type
            elif not is_while(st):
                yield st.name, _label(st.name, types.INT), types.INT
                yield STOP + st.name, "stop", types.INT
            yield from ((key, _label(key, t), t) for key, t in reversed(scope.items()))
            yield from _list_locals(st.body, scope if bounds else scope | inner)


def _label(key: str, t: types.Type) -> str:
    """The name of a local. Some that the front end or a proof has made get a better one."""
    name, _, number = key.partition("#")
    if not number.isdigit():
        return key  # no lemma can write this
    if name == "value" and isinstance(t, types.Seq):
        return "items"
    return "index" if name == "each" else name


def find_bounds(loop: ir.For) -> tuple[ir.Expr, ir.Expr] | None:
    """For a loop over a range, its first number and the one after its last."""
    match loop.domain:
        case ir.Apply(op="range", args=(start, stop)):
            return start, stop
        case ir.Apply(op="indices", args=args):
            return _as_number(0), ir.Apply(types.INT, "len", args)
        case (
            ir.Apply(op="span", args=(start, last))
            | ir.Apply(op="all", attr=types.Int(start, last))
        ) if not isinstance(start, OpenSize):
            return _as_number(start), ir.Apply(types.INT, "add", (_as_number(last), _as_number(1)))
    return None


def _as_number(bound: object) -> ir.Expr:
    return bound if isinstance(bound, ir.Expr) else ir.Const(types.INT, bound)


def _declare(name: str, t: types.Type, own: tuple[ir.Local, ...]) -> m.VarDecl:
    cell = open_sizes(t if _make_blank(t) else types.Option(t), (f"{name}.{i}" for i in count()))
    whole = types.MapOf(own[0].type, cell) if own else cell
    first = _make_blank(whole)
    assert first
    return m.VarDecl(name, whole, whole, first, local=True)


def _make_blank(t: types.Type) -> ir.Expr | None:
    """A value of the type that names no identity, if it is easy to make one."""
    match t:
        case types.Int(lo) if not isinstance(lo, OpenSize | None):
            return ir.Fit(t, _as_number(lo))
        case types.Enum():
            return ir.Const(t, t.members[0])
        case types.MapOf():
            value = _make_blank(t.val)
            return value and ir.Mapping(t, fresh_name("key"), value)
        case types.Record() | types.Tuple():
            parts = tuple(filter(None, map(_make_blank, types.children(t))))
            op, attr = ("record", t) if isinstance(t, types.Record) else ("tuple", None)
            return ir.Apply(t, op, parts, attr) if len(parts) == len(types.children(t)) else None
    return blank(t) if type(t) in BLANKS else None
