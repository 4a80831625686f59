"""Locals that are assigned again. While a body is typed, each is a variable of its own.

A `LetStmt` with the variable's key declares it, and `Read` and `Assign` use it. Most then become
plain `let`s (versions.py). One whose value must outlast a block with effects is stored: it
becomes a hidden variable of the state, which the step resets at its end. So all passes and engines
follow its values like those of any variable, and it adds no states.

The type of a local is the join of all that is assigned to it, without ranges and capacities.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import count

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Names, Process, Variable
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.options import unwrap
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.capacities import LOWER_PREFIX, UPPER_PREFIX, OpenSize
from spectrace.core.spec.typed.subtyping import TypeMismatch, has_unknown, join
from spectrace.core.spec.typed.traversal import Block, map_block, rewrite, rewrite_statements

Path = Sequence[ir.Expr | str]
BLANKS: dict[type, object] = {
    types.Bool: False,
    types.Int: 0,
    types.Option: None,
    types.Seq: (),
    types.Set: frozenset(),
}


def make_variable(names: Names, name: str, at: Span, t: types.Type) -> Variable:
    """The variable for a local whose first value has the type t."""
    t = names.local_types.setdefault(at, _drop_sizes(t))
    decl = s.VarDecl(at, "let", s.Ident(at, name), s.Named(at, ""), None, False)
    v = Variable(name, names.fresh(name), decl, None, t, t)
    names.by_key[v.key] = v
    return v


def is_local_variable(names: Names, key: str) -> bool:
    return key in names.by_key and names.by_key[key].is_local


def note_type(names: Names, v: Variable, path: Path, t: types.Type) -> None:
    """Widens the type of a local, for the next time that its body is typed.

    t: the type of what is assigned at this path.
    """
    if v.is_local:
        with suppress(TypeMismatch):  # the assignment reports it
            at = v.decl.span
            names.local_types[at] = _widen(names.local_types[at], path, _drop_sizes(t))


def _widen(old: types.Type, path: Path, new: types.Type) -> types.Type:
    if not path:
        is_blank = old == types.Set(types.Unknown())
        if types.is_dict(new) and is_blank:
            return new
        return old if types.is_dict(old) and new == types.Set(types.Unknown()) else join(old, new)
    rest = path[1:]
    match old:
        case types.Option():
            return types.Option(_widen(old.elem, path, new))
        case types.Seq():
            return types.Seq(_widen(old.elem, rest, new))
        case types.MapOf():
            return types.MapOf(old.key, _widen(old.val, rest, new))
        case types.Record() if types.is_dict(old):
            key, value = types.dict_parts(old)
            return types.dict_of(key, _widen(value, rest, new))
    return old  # the fields of a record are declared


def _drop_sizes(t: types.Type) -> types.Type:
    match t:
        case types.Int():
            return types.INT
        case types.Set() | types.Seq() | types.BagOf():
            return type(t)(_drop_sizes(t.elem), None)
        case types.MapOf():
            return types.MapOf(t.key, _drop_sizes(t.val))
    return t if _is_declared(t) else types.rebuild(t, _drop_sizes)


def _is_declared(t: types.Type) -> bool:
    return isinstance(t, types.Record | types.Union) and not types.is_dict(t)


def with_blank(t: types.Type) -> types.Type:
    """A type for the values of t that has a `blank`."""
    return t if type(t) in BLANKS else types.Option(t)


def blank(t: types.Type) -> ir.Expr:
    """A value that names no identity, and so keeps states symmetric."""
    return ir.Const(t, BLANKS[type(t)])


class Result:
    """The local that `return e` assigns. `declared` is its type, if the definition gives one."""

    variable: Variable
    is_wrapped: bool  # in an option, for lack of a blank value

    def __init__(self, name: s.Ident, declared: types.Type | None) -> None:
        self.name = name
        self.declared = declared

    def declare(self, names: Names) -> Block:
        """Its first value is never used, since every path has a `return`."""
        v = make_variable(names, self.name.name, self.name.span, self.declared or types.Unknown())
        self.is_wrapped = type(v.type) not in BLANKS
        v.type = v.cell = with_blank(v.type)
        self.variable = v
        return (ir.LetStmt(v.key, blank(v.type), span=self.name.span),)

    def assign(self, checker: TypeChecker, value: ir.Expr, at: Span) -> ir.Stmt:
        v, what = self.variable, f"the result of `{self.name.written}`"
        if self.declared:
            value = checker.fit(value, self.declared, what, at)
        note_type(checker.names, v, (), value.type)
        return ir.Assign(v.key, (), checker.fit(value, v.type, what, at), span=at)

    def read(self) -> ir.Expr:
        value = ir.Read(self.variable.type, self.variable.key, span=self.name.span)
        return unwrap(value) if self.is_wrapped else value


class StoredLocals:
    """Turns the locals that versions.py has left in bodies into `variables` of the state."""

    def __init__(self, names: Names) -> None:
        self.names = names
        self.variables: dict[str, m.VarDecl] = {}

    def store(self, body: Block, process: Process | None) -> Block:
        own = (ir.Local(process.ident, "self"),) if process and process.ident else ()
        stored: dict[str, Variable] = {}

        def declare(st: ir.Stmt) -> list[ir.Stmt]:
            if isinstance(st, ir.LetStmt) and is_local_variable(self.names, st.name):
                stored[st.name] = self._declare(self.names.by_key[st.name], process)
                st = ir.Assign(st.name, (), st.value, span=st.span)
            if isinstance(st, ir.Assign) and (v := stored.get(st.var)):
                st = replace(st, var=v.key, path=(*own, *st.path))
                if st.path == own:
                    value = st.value.value if isinstance(st.value, ir.Fit) else st.value
                    st = replace(st, value=ir.Fit(v.cell, value, f"`{v.name}`", span=st.span))
            return [st]

        def read(e: ir.Expr) -> ir.Expr:
            if not (isinstance(e, ir.Read) and (v := stored.get(e.var))):
                return e
            value: ir.Expr = ir.Read(v.type, v.key, span=e.span)
            value = ir.Apply(v.cell, "index", (value, *own), span=e.span) if own else value
            return value if type(e.type) in BLANKS else unwrap(value)

        declared = rewrite_statements(body, declare)
        if not stored:
            return body
        cells = {v.key: v.cell for v in stored.values()}
        resets = (ir.Assign(key, own, blank(t)) for key, t in cells.items())
        return (*map_block(declared, lambda e: rewrite(e, read)), *resets)

    def _declare(self, local: Variable, process: Process | None) -> Variable:
        """The calls of a definition share the variable, since none is within another."""
        at = local.decl.span
        name = local.decl.name.written
        key = f"local {name} of line {at.line}"  # the lines of modules have numbers of their own
        if has_unknown(local.cell):
            text = (
                f"the type of `{name}` is not known: it is that of a part of `none`, `{{}}` or `[]`"
            )
            self.names.report.error("E307", text, at)
        place = f"{self.names.source.name}:{at.line}:{at.column}"
        cell = open_sizes(with_blank(local.cell), (f"{place}.{i}" for i in count()))
        whole = types.MapOf(process.ident, cell) if process and process.ident else cell
        owner = process.name if process else None
        self.variables[key] = m.VarDecl(
            key, whole, cell, blank(cell), process=owner, local=True, span=at
        )
        self.names.by_key[key] = Variable(name, key, local.decl, process, whole, cell)
        return self.names.by_key[key]


def open_sizes(t: types.Type, places: Iterator[str]) -> types.Type:
    """The type with an inferred capacity for each size that it leaves out."""
    match t:
        case types.Int() if None in (t.lo, t.hi):
            place = next(places)
            low, high = (OpenSize(types.INT, x + place) for x in (LOWER_PREFIX, UPPER_PREFIX))
            return types.Int(low, high)
        case types.Seq() | types.BagOf() if t.cap is None:
            return type(t)(open_sizes(t.elem, places), OpenSize(types.INT, next(places)))
        case types.MapOf():
            return types.MapOf(t.key, open_sizes(t.val, places))
    return t if _is_declared(t) else types.rebuild(t, lambda part: open_sizes(part, places))
