"""Replaces the locals that are assigned again (variables.py) by a `let` for each value, as in SSA.

    let n = 0                       let n1 = 0
    if ready                        let n2 = (let n3 = n1 + 1. n3) if ready else n1
        n += 1                      send Count(n2)
    send Count(n)

That needs an `if` or a loop that assigns an outer local to be pure: it changes only locals, and
so can become an expression. The block of a definition with a value is pure as a whole. In a step,
a local stays a variable if it must outlast another kind of statement.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.actions.commute import Commute
from spectrace.core.spec.language.actions.entries import as_entry_change
from spectrace.core.spec.language.actions.sums import accumulation_kind
from spectrace.core.spec.language.actions.targets import assign_whole
from spectrace.core.spec.language.actions.variables import is_local_variable
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    expressions_of,
    free_names,
    map_expressions,
    reads,
    rename_locals,
    rewrite,
    statements,
)

Values = dict[str, ir.Expr]  # the current value of each local, and in an expression of each flag


def remove_variables(names: Names, body: Block) -> Block:
    """The statements of a step, in which only those locals are variables that must be."""
    declared = {x for x in list_declared(body) if is_local_variable(names, x)}
    if not declared:
        return body
    body = _enclose_flags(body, in_set_loop=False)
    versions = Versions(names, declared)
    while kept := versions.find_kept(body, set(), in_set_loop=False) & versions.replaced:
        versions.replaced -= kept
    return versions.translate(body, {}, in_set_loop=False)


def _enclose_flags(body: Block, in_set_loop: bool) -> Block:
    """In a loop over a set, makes one statement of an inner loop and the flag of its `break`.

    The loop is not pure by itself, as it sets that flag.
    """
    out: list[ir.Stmt] = []
    for i, st in enumerate(body):
        if isinstance(st, ir.IfStmt):
            then, orelse = (_enclose_flags(x, in_set_loop) for x in (st.then, st.orelse))
            st = replace(st, then=then, orelse=orelse)
        elif isinstance(st, ir.For):
            st = replace(st, body=_enclose_flags(st.body, in_set_loop or isinstance(st, ir.ForAll)))
            later = (e for x in statements(body[i + 1 :]) for e in expressions_of(x))
            if (
                in_set_loop
                and out
                and isinstance(flag := out[-1], ir.SetFlag)
                and not any(flag.name in free_names(e) for e in later)
            ):
                st = ir.IfStmt(TRUE, (out.pop(), st), ())
        out.append(st)
    return tuple(out)


def compute(names: Names, body: Block, result: ir.Expr) -> ir.Expr:
    """The value of `result` after pure statements."""
    versions = Versions(names, {x for x in list_declared(body) if is_local_variable(names, x)})
    return versions.evaluate(body, {}, result)


def list_declared(body: Block) -> set[str]:
    """The names that the statements bind, and the flags that they declare."""
    return {
        x.name
        for x in statements(body)
        if isinstance(x, ir.LetStmt) or (isinstance(x, ir.SetFlag) and not x.value)
    }


def list_outputs(st: ir.Stmt) -> list[str]:
    """The variables and flags from outside a statement that it may change."""
    changed = (
        x.var if isinstance(x, ir.Assign) else x.name
        for x in statements((st,))
        if isinstance(x, ir.Assign | ir.SetFlag)
    )
    declared = list_declared((st,))
    return [name for name in dict.fromkeys(changed) if name not in declared]


def _list_reads(body: Block) -> set[str]:
    """The variables whose values the statements use, or change in part."""
    inside = list(statements(body))
    updated = {x.var for x in inside if isinstance(x, ir.Assign) and x.path}
    return updated.union(*(reads(e) for x in inside for e in expressions_of(x)))


def _pack(values: list[ir.Expr]) -> ir.Expr:
    if len(values) < 2:
        return values[0] if values else TRUE
    return ir.Apply(types.Tuple(tuple(x.type for x in values)), "tuple", tuple(values))


def _nest(lets: Iterable[ir.Stmt], body: ir.Expr) -> ir.Expr:
    for let in reversed(list(lets)):
        assert isinstance(let, ir.LetStmt)
        body = ir.Let(body.type, let.name, let.value, body, span=let.span)
    return body


class Versions:
    """`replaced` has the keys of the locals that become `let`s."""

    def __init__(self, names: Names, replaced: set[str]) -> None:
        self.names = names
        self.replaced = replaced

    def _is_pure(self, st: ir.Stmt, in_set_loop: bool) -> bool:
        """Is it to become an expression?

        A loop in order stays a statement, which can be left early. But the iterations of a loop
        over a set must not share a variable.
        """
        inside = list(statements((st,)))
        outputs = list_outputs(st)
        has_set_loop = any(isinstance(x, ir.ForAll) for x in inside)
        return (
            bool(outputs)
            and self.replaced.issuperset({*outputs, *assigned_variables(inside)})
            and not any(isinstance(x, ir.Require | ir.Choose | ir.Send | ir.Close) for x in inside)
            and (in_set_loop or has_set_loop or not any(isinstance(x, ir.Loop) for x in inside))
            and not any(_find_updates_in_part(x) for x in inside if isinstance(x, ir.ForAll))
        )

    def find_kept(self, body: Block, later: set[str], in_set_loop: bool) -> set[str]:
        """The locals that cannot be replaced. `later` has those that are read after the block."""
        kept: set[str] = set()
        for i, st in enumerate(body):
            if not isinstance(st, ir.IfStmt | ir.For) or self._is_pure(st, in_set_loop):
                continue
            needed = later | _list_reads(body[i + 1 :])
            if isinstance(st, ir.For):
                kept.update(list_outputs(st))
                kept |= self.find_kept(st.body, set(), in_set_loop or isinstance(st, ir.ForAll))
            else:
                kept |= needed.intersection(list_outputs(st))
                for block in st.then, st.orelse:
                    kept |= self.find_kept(block, needed, in_set_loop)
        return kept

    def translate(self, body: Block, values: Values, in_set_loop: bool) -> Block:
        out: list[ir.Stmt] = []
        for st in body:
            name = st.var if isinstance(st, ir.Assign) else getattr(st, "name", "")
            is_nested = isinstance(st, ir.IfStmt | ir.For)
            if name in self.replaced or (is_nested and self._is_pure(st, in_set_loop)):
                out += self._bind(st, values)
                continue
            new = map_expressions(st, partial(self._read, values))
            if isinstance(new, ir.IfStmt):
                then, orelse = (
                    self.translate(x, dict(values), in_set_loop) for x in (new.then, new.orelse)
                )
                new = replace(new, then=then, orelse=orelse)
            elif isinstance(new, ir.For):
                is_unordered = in_set_loop or isinstance(new, ir.ForAll)
                new = replace(new, body=self.translate(new.body, dict(values), is_unordered))
            out.append(new)
        return tuple(out)

    def evaluate(self, body: Block, values: Values, result: ir.Expr) -> ir.Expr:
        values = dict(values)
        lets = [let for st in body for let in self._bind(st, values)]
        return _nest(lets, self._read(values, result))

    def _read(self, values: Values, e: ir.Expr) -> ir.Expr:
        def look_up(x: ir.Expr) -> ir.Expr:
            name = x.var if isinstance(x, ir.Read) else x.name if isinstance(x, ir.Local) else ""
            return replace(values[name], span=x.span) if name in values else x

        return rewrite(e, look_up)

    def _bind(self, st: ir.Stmt, values: Values) -> list[ir.Stmt]:
        """The `let`s for a pure statement. Updates `values`."""
        match st:
            case ir.SetFlag():
                values[st.name] = TRUE if st.value else FALSE
                return []
            case ir.LetStmt() if st.name not in self.replaced:
                return [replace(st, value=self._read(values, st.value))]
            case ir.LetStmt():
                return self._unpack([st.name], self._read(values, st.value), values, st)
            case ir.Assign():
                new = self._read(values, assign_whole(self.names, st))
                return self._unpack([st.var], new, values, st)
        assert isinstance(st, ir.IfStmt | ir.For)
        outputs = list_outputs(st)
        result = _pack([self._name(x) for x in outputs])
        value: ir.Expr
        if isinstance(st, ir.IfStmt):
            then, orelse = (self.evaluate(x, values, result) for x in (st.then, st.orelse))
            value = ir.If(result.type, self._read(values, st.cond), then, orelse, span=st.span)
        elif isinstance(st, ir.Loop):
            value = self._reduce(st, outputs, result, values)
        else:
            value = self._add_up(st, outputs, values)
        return self._unpack(outputs, value, values, st)

    def _name(self, output: str) -> ir.Expr:
        if output in self.replaced:
            return ir.Read(self.names.by_key[output].type, output)
        return ir.Local(types.BOOL, output)

    def _unpack(
        self, keys: list[str], value: ir.Expr, values: Values, at: ir.Stmt
    ) -> list[ir.Stmt]:
        """The `let`s that give these locals the components of a `_pack`."""
        if len(keys) == 1:
            t = self._name(keys[0]).type
            values[keys[0]] = local = ir.Local(t, self.names.fresh(ir.base_name(keys[0])))
            return [ir.LetStmt(local.name, value, span=at.span)]
        whole = ir.Local(value.type, self.names.fresh("values"))
        lets: list[ir.Stmt] = [ir.LetStmt(whole.name, value, span=at.span)]
        for i, key in enumerate(keys):
            item = ir.Apply(self._name(key).type, "item", (whole,), i)
            lets += self._unpack([key], item, values, at)
        return lets

    def _reduce(self, loop: ir.Loop, keys: list[str], result: ir.Expr, values: Values) -> ir.Expr:
        t, number = result.type, element(loop.domain.type)
        pair = ir.Local(types.Tuple((t, number)), self.names.fresh("turn"))
        inner = dict(values)
        so_far = ir.Apply(t, "item", (pair,), 0)
        lets = self._unpack(keys, so_far, inner, loop)
        lets.append(ir.LetStmt(loop.name, ir.Apply(number, "item", (pair,), 1)))
        body = _nest(lets, self.evaluate(loop.body, inner, result))
        for flag in loop.exits if len(keys) > 1 else ():  # in the form of `Reduce.exits`
            body = ir.If(t, ir.Apply(types.BOOL, "item", (so_far,), keys.index(flag)), so_far, body)
        first, domain = self._read(values, result), self._read(values, loop.domain)
        return ir.Reduce(t, pair.name, first, domain, body, span=loop.span)

    def _add_up(self, loop: ir.For, keys: list[str], values: Values) -> ir.Expr:
        """The values after a loop over a set, from what each iteration alone would make of them."""
        for st in _find_updates_in_part(loop):
            text = "a `for` over a set can change only a whole local here"
            assert st.span
            self.names.report.error("E410", text, st.span, "a comprehension")
        domain = self._read(values, loop.domain)
        if not keys:  # only its errors count
            body = self.evaluate(loop.body, values, TRUE)
            return ir.Quant(types.BOOL, "forall", loop.name, domain, body, span=loop.span)
        inside = list(statements(loop.body))
        results: list[ir.Expr] = []
        for key in keys:
            writes = [x for x in inside if isinstance(x, ir.Assign) and x.var == key]
            Commute(self.names).check_variable(loop, key, writes, inside)
            old, kind = values[key], accumulation_kind(writes[0])
            t = old.type
            start = {key: ir.Const(t, 0)} if kind == "add" else {}
            term = self.evaluate(loop.body, values | start, self._name(key))
            term = ir.Apply(t, "diff", (old, term)) if kind == "diff" else term
            fold = "sum" if kind == "add" else "union"
            total = ir.Fold(t, fold, loop.name, domain, TRUE, term, span=loop.span)
            total_copy = rename_locals(total, {}, self.names.fresh)
            results.append(ir.Apply(t, kind or "union", (old, total_copy), span=loop.span))
        return _pack(results)


def _find_updates_in_part(loop: ir.For) -> list[ir.Assign]:
    """The assignments in a loop to parts of outer variables."""
    outputs = list_outputs(loop)
    changes = map(as_entry_change, statements(loop.body))
    return [x for x in changes if isinstance(x, ir.Assign) and x.path and x.var in outputs]
