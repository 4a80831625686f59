"""Values, types and expressions in TLA+."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.lower.lowering import Lowering
from spectrace.core.typed import ir, types
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.operators.table import TRUE, fresh_name, with_named_arguments
from spectrace.core.typed.subtyping import join
from spectrace.core.typed.traversal import parts, subst
from spectrace.core.typed.values import Sparse, Value
from spectrace.report.tla.names import Naming, identifier
from spectrace.report.tla.numbers import MAX_INT, ExportError, NumberChecker

SHAPE = "shape__"  # a field that tells apart the records of `A or B`
MAX_LISTED = 10_000  # the most values of a type that are enumerated


def union_record_names(instance: Instance) -> frozenset[str]:
    """The names of the records that occur in a union type, except messages."""
    found = set[str]()
    seen = set[types.Type]()

    def look(t: types.Type) -> None:
        if t not in seen:
            seen.add(t)
            if isinstance(t, types.Union):
                found.update(r.name for r in t.variants)
            for part in types.children(t):
                look(part)

    def visit(x: Any) -> None:
        if isinstance(x, ir.Expr):
            look(x.type)
            for part in parts(x):
                visit(part)
        elif isinstance(x, ir.Stmt):
            for part in vars(x).values():
                visit(part)
        elif isinstance(x, tuple):
            for part in x:
                visit(part)

    for v in instance.vars.values():
        look(v.type)
    for a in instance.actions:
        visit(a.body)
    for p in instance.properties:
        visit(p.expr)
    return frozenset(found - instance.messages.keys())


@dataclass
class VariableNames:
    """The TLA+ names of the variables at some point in an action."""

    vars: dict[str, str]
    primed: dict[str, str] = field(default_factory=dict)


class ExpressionTranslator:
    """Translates values, types and expressions."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.low = Lowering(instance, expand=False)
        self.names = Naming(instance)
        self.numbers = NumberChecker(instance.model.source)
        # enums that are compared by order, with their rank operator
        self.enums: dict[str, tuple[str, types.Enum]] = {}
        self.shapes = union_record_names(instance)
        # sets of sets, such as quorums, as definitions: TLC evaluates those only once
        self.constants: dict[str, str] = {}

    def now(self) -> VariableNames:
        """The scope with plain and primed variables."""
        return VariableNames(
            dict(self.names.vars), {n: v + "'" for n, v in self.names.vars.items()}
        )

    def constant(self, value: str) -> str:
        """The name of a top-level definition with this value."""
        if value not in self.constants:
            self.constants[value] = self.names.fresh("Sets")
        return self.constants[value]

    def value(self, v: Value, t: types.Type) -> str:
        match t:
            case _ if v is None:
                return "none"
            case types.Option(e):
                return self.value(v, e)
            case types.Bool():
                return "TRUE" if v else "FALSE"
            case types.Int():
                return self.numbers.written(v)
            case types.Enum():
                return f'"{v}"'
            case types.Sort():
                return self.names.identities[v]
            case types.Record(n, fs):
                return self._record(
                    n, [(f, self.value(x, ft)) for x, (f, ft) in zip(v.values, fs, strict=True)]
                )
            case types.Union(vs):
                return self.value(v, vs[t.index(v.name)])
            case types.Tuple(es):
                return f"<<{', '.join(self.value(x, e) for x, e in zip(v, es, strict=True))}>>"
            case types.Seq(e, _):
                return f"<<{', '.join(self.value(x, e) for x in v)}>>"
            case types.Set(e, _):
                return f"{{{', '.join(sorted(self.value(x, e) for x in v))}}}"
            case types.BagOf(e, _):
                cells = " @@ ".join(
                    f"({self.value(x, e)} :> {self.numbers.written(v[x])})" for x in v
                )
                return cells or "NoItems"
            case types.MapOf(k, x) if isinstance(v, Sparse):
                key = self.names.fresh("k")
                rest = f"[{key} \\in {self.type(k)} |-> {self.value(v.rest, x)}]"
                return (
                    "("
                    + " @@ ".join(
                        [
                            *(f"({self.value(y, k)} :> {self.value(z, x)})" for y, z in v.items()),
                            rest,
                        ]
                    )
                    + ")"
                )
            case types.MapOf(k, x):
                return (
                    "("
                    + " @@ ".join(f"({self.value(y, k)} :> {self.value(v[y], x)})" for y in v)
                    + ")"
                )
        raise AssertionError(t)

    def _record(self, name: str, fields: list[tuple[str, str]]) -> str:
        inner = ", ".join(f"{identifier(f)} |-> {x}" for f, x in fields)
        if name in self.instance.messages:
            return f'<<"{name}", [{inner}]>>' if fields else f'<<"{name}">>'
        if name in self.shapes:
            return f'[{SHAPE} |-> "{name}"{", " if fields else ""}{inner}]'
        return f"[{inner}]" if fields else "<<>>"  # TLA+ has no record without fields

    def type(self, t: types.Type) -> str:
        """The set of all values of a type."""
        match t:
            case types.Bool():
                return "BOOLEAN"
            case types.Int(lo, hi):
                assert isinstance(lo, int) and isinstance(hi, int)
                return f"{self.numbers.written(lo)}..{self.numbers.written(hi)}"
            case types.Enum(_, ms):
                return "{" + ", ".join(f'"{m}"' for m in ms) + "}"
            case types.Sort(n, _):
                return self.names.sorts[n]
            case types.Option(e):
                return f"({self.type(e)} \\cup {{none}})"
            case types.Record(n, fs) if n in self.shapes:
                return (
                    "["
                    + ", ".join(
                        [
                            f'{SHAPE} : {{"{n}"}}',
                            *(f"{identifier(f)} : {self.type(x)}" for f, x in fs),
                        ]
                    )
                    + "]"
                )
            case types.Record(n, fs) if fs and n not in self.instance.messages:
                return "[" + ", ".join(f"{identifier(f)} : {self.type(x)}" for f, x in fs) + "]"
            case types.Tuple(es):
                if len(es) > 1:
                    return "(" + " \\X ".join(map(self._inner, es)) + ")"
                one = self.names.fresh("x")
                return f"{{<<{one}>> : {one} \\in {self.type(es[0])}}}"
            case types.Set(e, None):
                return f"(SUBSET {self._inner(e)})"
            case types.MapOf(k, v):
                return f"[{self.type(k)} -> {self.type(v)}]"
        if (size := types.card(t)) > MAX_LISTED:
            raise ExportError(
                f"{self.numbers.place}this asks for all {size:,} values of {types.show(t)}, "
                "too many to be written out"
            )
        return "{" + ", ".join(self.value(v, t) for v in types.values(t)) + "}"

    def _inner(self, t: types.Type) -> str:
        """The set of all values of a type, as an operand."""
        return f"({self.type(t)})" if isinstance(t, types.Int) else self.type(t)

    def expr(self, e: ir.Expr, scope: VariableNames) -> str:
        """An expression; composite ones in parentheses."""
        outer = self.numbers.at
        self.numbers.at = e.span or outer
        self.numbers.warn_of_overflow(e)
        try:
            return self._expr(e, scope)
        finally:
            self.numbers.at = outer

    def _expr(self, e: ir.Expr, scope: VariableNames) -> str:
        def go(x: ir.Expr) -> str:
            return self.expr(x, scope)

        match e:
            case ir.Const(types.Set(types.Set())) if e.value:
                return self.constant(self.value(e.value, e.type))
            case ir.Const():
                return self.value(e.value, e.type)
            case ir.Local():
                return self.names.local(e.name)
            case ir.Read():
                return (scope.primed if e.primed else scope.vars)[e.var]
            case ir.If():
                return self._condition(e, go)
            case ir.Quant():
                q = "\\A" if e.kind == "forall" else "\\E"
                return (
                    f"({q} {self.names.local(e.name)} \\in {self._domain(e.domain, go)} : "
                    f"{go(e.body)})"
                )
            case ir.SetOf():
                name = self.names.local(e.name)
                domain = self._domain(e.domain, go)
                inner = domain if e.where == TRUE else f"{{{name} \\in {domain} : {go(e.where)}}}"
                if isinstance(e.body, ir.Local) and e.body.name == e.name:
                    return inner
                return f"{{{go(e.body)} : {name} \\in {inner}}}"
            case ir.Fold():
                return self._fold(e, go)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                return f"[{self.names.local(e.name)} \\in {self.type(e.type.key)} |-> {go(e.body)}]"
            case ir.Let() if isinstance(e.value, ir.Local | ir.Const):
                return go(subst(e.body, {e.name: e.value}))
            case ir.Let():
                return f"(LET {self.names.local(e.name)} == {go(e.value)} IN {go(e.body)})"
            case ir.Fit():
                if isinstance(e.type, types.BagOf) and not isinstance(e.value.type, types.BagOf):
                    return "NoItems"
                return go(e.value)
            case ir.Sent():
                return go(self.low.sent(e))
            case ir.Apply():
                return self._apply(e, scope)
        raise AssertionError(e)

    def _domain(self, d: ir.Expr, go: Callable[[ir.Expr], str]) -> str:
        return f"DOMAIN {go(d)}" if isinstance(d.type, types.BagOf) else go(d)

    def _condition(self, e: ir.If, go: Callable[[ir.Expr], str]) -> str:
        c = go(e.cond)
        a = e.then
        b = e.orelse
        if isinstance(e.type, types.Bool):
            if isinstance(b, ir.Const) and b.value is False:
                return f"({c} /\\ {go(a)})"
            if isinstance(a, ir.Const) and a.value is True:
                return f"({c} \\/ {go(b)})"
            if isinstance(b, ir.Const) and b.value is True:
                return f"({c} => {go(a)})"
        return f"(IF {c} THEN {go(a)} ELSE {go(b)})"

    def _fold(self, e: ir.Fold, go: Callable[[ir.Expr], str]) -> str:
        name = self.names.local(e.name)
        domain = f"{{{name} \\in {self._domain(e.domain, go)} : {go(e.where)}}}"
        if e.kind == "sum":
            return f"SumOver([{name} \\in {domain} |-> {go(e.body)}], {domain})"
        if e.kind == "concat":
            return f"Joined([{name} \\in {domain} |-> {go(e.body)}], {domain})"
        every = f"{{{go(e.body)} : {name} \\in {domain}}}"
        if e.kind == "union":
            return f"(UNION {every})"
        if e.kind == "only":
            return f"(CHOOSE {self.names.fresh('x')} \\in {every} : TRUE)"
        x = self.names.fresh("x")
        y = self.names.fresh("y")
        less = self._less(e.type, y, x) if e.kind == "min" else self._less(e.type, x, y)
        return f"(CHOOSE {x} \\in {every} : \\A {y} \\in {every} : ~ {less})"

    def _less(self, t: types.Type, a: str, b: str) -> str:
        """a < b in the order of the type."""
        match t:
            case types.Int():
                return f"({a} < {b})"
            case types.Enum(n, _):
                if n not in self.enums:
                    self.enums[n] = self.names.name(f"Rank_{n}"), t
                rank = self.enums[n][0]
                return f"({rank}({a}) < {rank}({b}))"
            case types.Option(e):
                return f"({b} # none /\\ ({a} = none \\/ {self._less(e, a, b)}))"
            case types.Record(_, fs):
                parts = [(ft, f"{a}.{identifier(f)}", f"{b}.{identifier(f)}") for f, ft in fs]
            case types.Tuple(es):
                parts = [(e, f"{a}[{k + 1}]", f"{b}[{k + 1}]") for k, e in enumerate(es)]
            case _:
                raise AssertionError(t)
        out = "FALSE"
        for ft, x, y in reversed(parts):
            out = f"({self._less(ft, x, y)} \\/ ({x} = {y} /\\ {out}))"
        return out

    def _apply(self, e: ir.Apply, scope: VariableNames) -> str:
        expand = TABLE[e.op].expand
        if expand is not None and e.op not in WRITTEN:
            return self.expr(
                with_named_arguments(e.args, lambda *args: expand(replace(e, args=args))), scope
            )
        xs = [self.expr(a, scope) for a in e.args]
        t = e.args[0].type if e.args else e.type
        simple = SIMPLE.get(e.op)
        if simple:
            return simple.format(*xs)
        match e.op:
            case "lt" | "gt" | "le" | "ge":
                a, b = (xs[0], xs[1]) if e.op in ("lt", "ge") else (xs[1], xs[0])
                less = self._less(join(e.args[0].type, e.args[1].type), a, b)
                return less if e.op in ("lt", "gt") else f"(~ {less})"
            case "member" | "in_set":
                return self._member(e, xs)
            case "len":
                how = {types.Seq: "Len({})", types.BagOf: "BagSize({})"}.get(
                    type(t), "Cardinality({})"
                )
                return how.format(xs[0])
            case "set":
                return "{" + ", ".join(xs) + "}"
            case "seq" | "tuple":
                return "<<" + ", ".join(xs) + ">>"
            case "all":
                return self.type(e.attr)
            case "minset" | "maxset":
                x = ir.Local(e.type, fresh_name("x"))
                return self._fold(
                    ir.Fold(e.type, e.op[:3], x.name, e.args[0], TRUE, x),
                    lambda y: xs[0] if y is e.args[0] else self.expr(y, self.now()),
                )
            case "record":
                return self._record(
                    e.attr.name, [(f, x) for (f, _), x in zip(e.attr.fields, xs, strict=True)]
                )
            case "field":
                return (
                    f"{xs[0]}[2].{identifier(e.attr)}"
                    if t.name in self.instance.messages
                    else f"{xs[0]}.{identifier(e.attr)}"
                )  # type: ignore[attr-defined]
            case "with_field":
                return f"[{xs[0]} EXCEPT !.{identifier(e.attr)} = {xs[1]}]"
            case "item":
                return f"{xs[0]}[{e.attr + 1}]"
            case "with_item":
                return f"[{xs[0]} EXCEPT ![{e.attr + 1}] = {xs[1]}]"
            case "index":
                return f"{xs[0]}[{xs[1]} + 1]" if isinstance(t, types.Seq) else f"{xs[0]}[{xs[1]}]"
            case "with_index":
                at = f"{xs[1]} + 1" if isinstance(t, types.Seq) else xs[1]
                return f"[{xs[0]} EXCEPT ![{at}] = {xs[2]}]"
            case "shape_field":
                return f"{xs[0]}.{identifier(e.attr)}"
            case "is" if e.attr in self.shapes:
                return f'({xs[0]}.{SHAPE} = "{e.attr}")'
            case "is":
                return f'({xs[0]}[1] = "{e.attr}")'
            case "fits":
                return self._fits(xs[0], e.args[0].type, e.attr)
        raise AssertionError(e.op)

    def _member(self, e: ir.Apply, xs: list[str]) -> str:
        t = e.args[1].type
        elements = (
            f"DOMAIN {xs[1]}"
            if isinstance(t, types.BagOf)
            else f"Elems({xs[1]})"
            if isinstance(t, types.Seq)
            else xs[1]
        )
        return f"({xs[0]} \\in {elements})"

    def _between(self, lo: Any, x: str, hi: Any) -> str:
        """Is x in a range?  Bounds beyond TLC's 32-bit numbers are omitted."""
        low = [f"{self.numbers.written(lo)} <= {x}"] if lo > -MAX_INT else []
        high = [f"{x} <= {self.numbers.written(hi)}"] if hi < MAX_INT else []
        return "(" + " /\\ ".join([*low, *high]) + ")" if low or high else "TRUE"

    def _fits(self, x: str, a: types.Type, t: types.Type) -> str:
        """Is x, of type a, a value of type t?"""
        match a, t:
            case _ if a == t:
                return "TRUE"
            case types.Int(), types.Int(lo, hi):
                return self._between(lo, x, hi)
            case _, types.Option(e):
                return (
                    f"({x} = none \\/ "
                    f"{self._fits(x, a.elem if isinstance(a, types.Option) else a, e)})"
                )
            case types.Option(e), _:
                return f"({x} # none /\\ {self._fits(x, e, t)})"
            case types.Union(vs), types.Record(n):
                return f'({x}.{SHAPE} = "{n}" /\\ {self._fits(x, vs[a.index(n)], t)})'
            case types.Record(n), types.Union(vs):
                return self._fits(x, a, vs[t.index(n)])
            case types.Union(vs), types.Union(ws):
                common = [r.name for r in vs if r.name in {w.name for w in ws}]
                cases = (
                    f'({x}.{SHAPE} = "{n}" /\\ {self._fits(x, vs[a.index(n)], ws[t.index(n)])})'
                    for n in common
                )
                return "(" + " \\/ ".join(cases) + ")"
            case types.Record(_, fs), types.Record(n, gs):
                at = f"{x}[2]" if n in self.instance.messages else x
                parts = [
                    self._fits(f"{at}.{identifier(f)}", ft, gt)
                    for (f, ft), (_, gt) in zip(fs, gs, strict=True)
                ]
                return "(" + " /\\ ".join(parts or ["TRUE"]) + ")"
            case types.Tuple(es), types.Tuple(gs):
                return (
                    "("
                    + " /\\ ".join(
                        self._fits(f"{x}[{k + 1}]", f, g)
                        for k, (f, g) in enumerate(zip(es, gs, strict=True))
                    )
                    + ")"
                )
            case (
                (types.Set(f, _) | types.Seq(f, _) | types.BagOf(f, _)),
                (types.Set(g, cap) | types.Seq(g, cap) | types.BagOf(g, cap)),
            ):
                size = {types.Seq: "Len({})", types.BagOf: "BagSize({})"}.get(
                    type(a), "Cardinality({})"
                ).format(x)
                inner = {types.Seq: "Elems({})", types.BagOf: "DOMAIN {}"}.get(
                    type(a), "{}"
                ).format(x)
                y = self.names.fresh("y")
                short = "TRUE" if cap is None else f"{size} <= {cap}"
                each = f"\\A {y} \\in {inner} : {self._fits(y, f, g)}"
                return f"({short})" if f == g else f"({short} /\\ {each})"
            case types.MapOf(k, f), types.MapOf(_, g):
                y = self.names.fresh("y")
                return f"(\\A {y} \\in {self.type(k)} : {self._fits(f'{x}[{y}]', f, g)})"
        return "TRUE"


SIMPLE = {
    "not": "(~ {0})",
    "eq": "({0} = {1})",
    "ne": "({0} # {1})",
    "add": "({0} + {1})",
    "sub": "({0} - {1})",
    "mul": "({0} * {1})",
    "div": "FloorDiv({0}, {1})",
    "mod": "FloorMod({0}, {1})",
    "neg": "(-{0})",
    "min2": "Smaller({0}, {1})",
    "max2": "Larger({0}, {1})",
    "union": "({0} \\cup {1})",
    "inter": "({0} \\cap {1})",
    "diff": "({0} \\ {1})",
    "subset": "({0} \\subseteq {1})",
    "subsets": "(SUBSET {0})",
    "union_of": "(UNION {0})",
    "range": "({0}..({1} - 1))",
    "span": "({0}..{1})",
    "the": "{0}",
    "inject": "{0}",
    "project": "{0}",
    "keys": "(DOMAIN {0})",
    "values": "Elems({0})",
    "elems": "Elems({0})",
    "indices": "(0..(Len({0}) - 1))",
    "last": "{0}[Len({0})]",
    "concat": "({0} \\o {1})",
    "slice": "SubSeq({0}, {1} + 1, {2})",
    "count": "BagCount({0}, {1})",
    "bag_add": "BagAdd({0}, {1})",
    "bag_remove": "BagRemove({0}, {1})",
}
# Derived operators that TLA+ or its helpers have; all others are exported as what they expand to.
WRITTEN = SIMPLE.keys() | {"lt", "gt", "le", "ge", "member", "minset", "maxset", "shape_field"}
