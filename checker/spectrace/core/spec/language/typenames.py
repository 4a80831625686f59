"""Resolves the type expressions of a `.spec`, such as `seq[Entry, n + 1]`, to types.

Sorts and parameters have no values at this stage. So the bounds of a range and the capacity of a
collection become expressions over parameters and the sizes of sorts.

A *stored* type is one that a state may hold: that of a variable, a field or a type declaration. In
it, the omitted bounds of `int`, `seq[T]` and `bag[T]` become `OpenSize` sizes, which the checker
guesses and grows on demand. A type that is enumerated (`forall x: T`) must omit none. Declared
types are resolved lazily, so their order does not matter; a recursive type is an error.

Errors are collected, not raised: `report.error` takes a code, a message, a span, what was expected,
and a hint. Reading then goes on with a stand-in, such as `Unknown`. `names.use` records a use of a
name.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import with_fix
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.wording import a_kind, describe, through
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import LOWER_PREFIX, UPPER_PREFIX, OpenSize
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.subtyping import variants

ARITHMETIC = {"+": "add", "-": "sub", "*": "mul", "//": "div", "%": "mod"}


class TypeReader:
    """Resolves type expressions against the declarations of one file."""

    def __init__(self, names: Names, decls: dict[str, s.TypeDecl | s.RecordDecl]) -> None:
        self.names = names
        self.report = names.report
        self.decls = decls
        self.constants: dict[str, s.Expr] = {}  # the values of global `const` declarations
        self.busy: list[str] = []  # the declarations that are being resolved, to detect cycles
        self.what = ""  # what error messages call the number that is being read
        self.stored = True  # see `read`

    def read(self, t: s.TypeExpr, stored: bool = True) -> types.Type:
        """The type, or Unknown after an error.

        stored: it is the type of a variable, field or declaration, so omitted sizes become
        `OpenSize`.
        """
        before = self.stored
        self.stored = stored
        resolved = self._read(t)
        self.stored = before
        return resolved

    def read_variable(self, d: s.VarDecl) -> types.Type:
        return self.read(d.type if d.choice else _find_dictionaries(d.type, d.init))

    def enumerable(self, t: s.TypeExpr) -> types.Type:
        """A type that is enumerated, as in `forall x: T`. An omitted size is an error."""
        resolved = self.read(t)
        self._check_finite(resolved, t)
        return resolved

    def declared(self, name: str) -> types.Type | None:
        """The type of this name, or None."""
        if name in self.decls and name not in self.names.types:
            self._declare(name)
        return self.names.types.get(name)

    def _declare(self, name: str) -> None:
        decl = self.decls[name]
        if name in self.busy:
            cycle = self.busy[self.busy.index(name) :]
            self.report.error(
                "E213",
                f"the type `{name}` contains itself{through(cycle)}",
                decl.name.span,
                "a non-recursive type",
                "link by an index or an identity instead",
            )
            self.names.types[name] = types.Unknown()
            return
        self.busy.append(name)
        resolved: types.Type
        if isinstance(decl, s.RecordDecl):
            resolved = types.Record(
                name, tuple((f.name.name, self.read(f.type)) for f in decl.fields)
            )
        else:
            resolved = self.read(decl.type)
            if isinstance(resolved, types.Int) and resolved.name is None:
                resolved = replace(resolved, name=name)
        self.busy.pop()
        self.names.types.setdefault(name, resolved)

    # ── each kind ──

    def _read(self, t: s.TypeExpr) -> types.Type:
        match t:
            case s.Named():
                return self._read_named(t)
            case s.Either():
                return self._read_union(t)
            case s.Range():
                return self._read_range(t)
            case s.OptionType():
                return self._read_option(t)
            case s.TupleType():
                return types.Tuple(tuple(map(self._read, t.elems)))
            case s.Collection():
                kind = {"set": types.Set, "seq": types.Seq, "bag": types.BagOf}[t.kind]
                elem = self._read(t.elem)
                if t.cap:
                    return kind(elem, self.capacity(t.cap))
                return kind(elem, self._open(t) if t.kind != "set" and self.stored else None)
            case s.DictType():
                return types.dict_of(self._read(t.key), self._read(t.val))
            case s.MapType():
                return types.MapOf(self.enumerable(t.key), self._read(t.val))
        raise AssertionError(t)

    def _read_union(self, t: s.Either) -> types.Type:
        """Reads `A or B`, the type of a value that is one of several records."""
        records: dict[str, types.Record] = {}
        for v in t.variants:
            variant = self._read(v)
            is_record = isinstance(variant, types.Union | types.Record | types.Unknown)
            if types.is_dict(variant) or not is_record:
                hint = f"a record can hold it: `record Some{v.name}(it: {v.name})`"
                self.report.error(
                    "E314",
                    f"`{describe(variant)}` is not a record",
                    v.span,
                    "records before and after `or`",
                    hint,
                )
            records |= {r.name: r for r in variants(variant)}
        if len(records) > 1:
            return types.Union(tuple(records.values()))
        return next(iter(records.values()), types.Unknown())

    def _read_range(self, t: s.Range) -> types.Type:
        low = self.bound(t.low)
        high = self.bound(t.high)
        if isinstance(low, int) and isinstance(high, int) and low > high:
            self.report.error(
                "E313", f"the range {low}..{high} is empty", t.span, "the lower bound first"
            )
        return types.Int(low, high)

    def capacity(self, e: s.Expr) -> int | ir.Expr:
        """The capacity of a collection or network: at least 1."""
        capacity = self.bound(e, "a capacity")
        if isinstance(capacity, int) and capacity < 1:
            self.report.error(
                "E313", f"a capacity of {capacity} holds nothing", e.span, "a positive number"
            )
        return capacity

    def network_capacity(self, e: s.Expr | None) -> ir.Expr | None:
        """The capacity of a network or a message type, if it declares one."""
        return as_expr(self.capacity(e), e.span) if e else None

    def _open(self, t: s.TypeExpr, which: str = "") -> OpenSize:
        """The size that a type leaves out.

        It is named after its place in the text, and the checker keeps its guess under that name.

        `which`: a prefix that tells the lower bound of an `int` from its upper bound.
        """
        return OpenSize(
            types.INT, f"{which}{self.names.source.name}:{t.span.line}:{t.span.column}", span=t.span
        )

    def _read_named(self, t: s.Named) -> types.Type:
        if t.name == "bool":
            return types.BOOL
        if t.name == "int":
            if not self.stored:
                return types.INT
            return types.Int(self._open(t, LOWER_PREFIX), self._open(t, UPPER_PREFIX))
        self.names.use(t.name, t.span)
        resolved = self.declared(t.name)
        if resolved is None:
            self._report_not_a_type(t)
            return types.Unknown()
        return resolved

    def _report_not_a_type(self, t: s.Named) -> None:
        symbol = self.names.symbols.get(t.name)
        expected = (
            "bool, a range like 0..3, a declared type, or T?, (T, U), set[T], map K -> V, seq[T, "
            "n], bag[T, n]"
        )
        if symbol and symbol.kind == "quorum":
            sort = self.names.quorums[t.name].sort.name
            self.report.error(
                "E312",
                f"`{t.name}` is a quorum, not a type",
                t.span,
                expected,
                f"a set of its members has the type `set[{sort}]`",
            )
        elif symbol:
            self.report.error(
                "E204", f"`{t.name}` is {a_kind(symbol.kind)}, not a type", t.span, expected
            )
        elif t.name in self.names.messages:
            self.report.error(
                "E204",
                f"`{t.name}` is a message, not a type",
                t.span,
                expected,
                "declare a record with these fields",
            )
        else:
            self.report.unknown(
                "E204", "type", t, [*self.names.types, *self.decls, "bool"], expected
            )

    def _read_option(self, t: s.OptionType) -> types.Type:
        elem = self._read(t.elem)
        if isinstance(elem, types.Option):
            self.report.error(
                "E309",
                "an option of an option",
                t.span,
                "one `?`",
                "there is only one `none`: use an enum or a record to distinguish two cases",
            )
            return elem
        return types.Option(elem)

    # ── numbers in types ──

    def bound(self, e: s.Expr, what: str = "the size of a type") -> int | ir.Expr:
        """A bound or a capacity: a number, or an expression over parameters and sizes."""
        self.what = what
        value = self._bound(e)
        if isinstance(value, ir.Const):
            return int(value.value)
        return value

    def _bound(self, e: s.Expr) -> ir.Expr:
        match e:
            case s.Number():
                return ir.Const(types.INT, e.value, span=e.span)
            case s.Name() if isinstance(self.names.params.get(e.name), types.Int):
                self.names.use(e.name, e.place)
                return ir.Param(self.names.params[e.name], e.name, span=e.span)
            case s.Name() if e.name in self.constants and e.name not in self.busy:
                self.names.use(e.name, e.place)
                self.busy.append(e.name)
                value = self._bound(self.constants[e.name])
                self.busy.pop()
                return replace(value, span=e.span)
            case s.Unary(_, "-", x):
                return self._operation("neg", e, x)
            case s.Binary(_, op, a, b) if op in ARITHMETIC:
                return self._operation(ARITHMETIC[op], e, a, b)
            case s.Argument(value=s.Literal(word="true" | "false" | "none") | s.Name(name="")):
                # An `Argument` is a use of an imported module's parameter, with the value that it
                # was given. This one is no number, or is missing (the empty name), which is
                # reported at the `import`.
                return ir.Const(types.INT, 1, span=e.span)
            case s.Argument():
                return replace(self._bound(e.value), span=e.quoted)
            case s.Call(_, name, [s.Name() as x]) if name.name == "len" and self._is_counted(x):
                self.names.use(x.name, x.place)
                return self.size(x.name, e.span)
            case s.Call(_, name, [a, b]) if name.name in ("min", "max"):
                return self._operation(name.name + "2", e, a, b)
        return self._report_bad_bound(e)

    def _is_counted(self, x: s.Name) -> bool:
        """Is `len(x)` allowed in a type: is x a sort, or a type that an import may give for one?"""
        t = types.BOOL if x.name == "bool" else self.declared(x.name)
        return isinstance(t, types.Sort | types.Enum | types.Bool | types.Int) and not has_open(t)

    def size(self, name: str, at: Span) -> ir.Expr:
        """The number of values of a sort, enum, range or `bool`."""
        match self.declared(name):
            case types.Sort(sort):
                return ir.Size(types.INT, sort, span=at)
            case types.Int(int(low), int(high)):
                return ir.Const(types.INT, high - low + 1, span=at)
            case types.Int(low, high):
                width = ir.Apply(types.INT, "sub", (as_expr(high), as_expr(low)), span=at)
                return ir.Apply(types.INT, "add", (width, ir.Const(types.INT, 1)), span=at)
            case t:
                return ir.Const(types.INT, types.card(t or types.BOOL), span=at)

    def _operation(self, op: str, e: s.Expr, *parts: s.Expr) -> ir.Expr:
        """An operation, folded if all operands are constants."""
        args = tuple(map(self._bound, parts))
        node = ir.Apply(types.INT, op, args, span=e.span)
        values = [a.value for a in args if isinstance(a, ir.Const)]
        if len(values) == len(args) and not (op in ("div", "mod") and values[1] == 0):
            return ir.Const(types.INT, TABLE[op].meaning(node, *values), span=e.span)
        return node

    def _report_bad_bound(self, e: s.Expr) -> ir.Expr:
        expected = "numbers, int parameters, len(SORT), min, max, and + - * // % of them"
        match e:
            case s.Name() if e.name in self.names.params:
                self.report.error(
                    "E311", f"the parameter `{e.name}` is not a number", e.span, expected
                )
            case s.Name() if e.name in self.names.symbols:
                kind = self.names.symbols[e.name].kind
                size = f"len({e.name})"
                hint = with_fix(f"its size is `{size}`", size) if kind == "sort" else None
                self.report.error(
                    "E311",
                    f"`{e.name}` is {a_kind(kind)}; {self.what} must be constant",
                    e.span,
                    expected,
                    hint,
                )
            case s.Name():
                self.report.unknown("E203", "name", e, self.names.params, expected)
            case _:
                self.report.error("E311", f"{self.what} must be constant", e.span, expected)
        return ir.Const(types.INT, 0, span=e.span)

    # ── enumerable types ──

    def _check_finite(self, resolved: types.Type, t: s.TypeExpr) -> None:
        """Reports the parts of a type expression that cannot be enumerated."""
        match t:
            case s.Named(name="int"):
                self.report.error(
                    "E308",
                    "`int` has no bounds",
                    t.span,
                    "a type with finitely many values",
                    "give a range: `0..max_value`",
                )
            case s.Collection(kind=("seq" | "bag") as kind, cap=None):
                what = "sequences" if kind == "seq" else "bags"
                hint = "give a maximum number of elements"
                self.report.error(
                    "E310",
                    f"{what} of any length cannot be enumerated",
                    t.span,
                    f"`{kind}[T, n]`",
                    hint,
                )
            case s.Named() if has_open(resolved):
                hint = (
                    "its declaration leaves a size out: `int` is `0..n` with a limit, "
                    "`seq[T]` is `seq[T, n]`"
                )
                self.report.error(
                    "E310",
                    f"the values of `{t.name}` cannot be enumerated",
                    t.span,
                    "a type of bounded size",
                    hint,
                )
            case _:
                parts = types.dict_parts if isinstance(t, s.DictType) else types.children
                for part, inner in zip(type_parts(t), parts(resolved), strict=False):
                    self._check_finite(inner, part)


def _find_dictionaries(t: s.TypeExpr, initial: s.Expr | None) -> s.TypeExpr:
    """Reads a `map` as a dictionary if its initial value is written so that it may lack keys."""
    if not isinstance(t, s.MapType | s.DictType):
        return t
    match initial:
        case s.SetOf(items=[]):
            return s.DictType(t.span, t.key, t.val)
        case s.Listing(pairs=[(_, first), *_]):
            return s.DictType(t.span, t.key, _find_dictionaries(t.val, first))
        case s.Mapping():
            kind = s.DictType if any(g.where for g in initial.generators) else type(t)
            return kind(t.span, t.key, _find_dictionaries(t.val, initial.value))
    return t


def as_expr(bound: types.Bound, span: Span | None = None) -> ir.Expr:
    """A bound or a capacity as an expression."""
    return bound if isinstance(bound, ir.Expr) else ir.Const(types.INT, bound, span=span)


def has_open(t: types.Type) -> bool:
    """Does a type or any of its parts leave a size out?"""
    sizes = (getattr(t, name, None) for name in ("cap", "lo", "hi"))
    return any(isinstance(size, OpenSize) for size in sizes) or any(
        map(has_open, types.children(t))
    )


def type_parts(t: s.TypeExpr) -> list[s.TypeExpr]:
    """Returns the direct parts of a type expression, in the order of `types.children`."""
    match t:
        case s.OptionType(elem=e) | s.Collection(elem=e):
            return [e]
        case s.TupleType(elems=es):
            return es
        case s.MapType(key=k, val=v) | s.DictType(key=k, val=v):
            return [k, v]
    return []
