"""Operators as Python text.  An operator without a rule here becomes a call of its `meaning`."""

from __future__ import annotations

from typing import Any

from spectrace.core.typed import ir, types
from spectrace.core.typed.subtyping import is_subtype, join
from spectrace.engines.python.lines import Lines
from spectrace.engines.python.module import DomainTooLarge, GeneratedModule

SIMPLE = {
    "not": "(not {})", "eq": "({} == {})", "ne": "({} != {})", "add": "({} + {})", "sub": "({} - {})", "mul": "({} * {})",
    "neg": "(-{})", "min2": "min({}, {})", "max2": "max({}, {})", "union": "({} | {})", "inter": "({} & {})",
    "diff": "({} - {})", "subset": "({} <= {})", "len": "len({})", "range": "frozenset(range({}, {}))",
    "span": "frozenset(range({}, {} + 1))",
    "keys": "frozenset({})", "values": "{}.image()", "elems": "elements({})",
    "indices": "frozenset(range(len({})))", "reversed": "{}[::-1]",
    "enumerate": "tuple(enumerate({}))", "zip": "tuple(zip({}, {}))",
    "concat": "({} + {})", "count": "{}[{}]", "bag_add": "{}.add({})",
}  # fmt: skip


def has_python_order(t: types.Type) -> bool:
    """Are its values ordered as in Python?"""
    match t:
        case types.Int():
            return True
        case types.Tuple(es):
            return all(map(has_python_order, es))
        case types.Record(_, fs):
            return all(has_python_order(f) for _, f in fs)
    return False


def condition(x: str, a: types.Type, t: types.Type, module: GeneratedModule) -> str:
    """A Python condition: is `x`, a name or number of type a, a value of t?"""
    if is_subtype(a, t):
        return "True"
    match a, t:
        case types.Option(e), types.Option(f):
            return f"({x} is None or {condition(x, e, f, module)})"
        case types.Option(e), _:
            return f"({x} is not None and {condition(x, e, t, module)})"
        case _, types.Option(f):
            return condition(x, a, f, module)
        case types.Int(), types.Int(int(lo), int(hi)):
            return f"{lo} <= {x} <= {hi}"
        case types.Seq(e, _), types.Seq(f, int(cap)) if is_subtype(e, f):
            return f"len({x}) <= {cap}"
    return f"member({x}, {module.keep(t, 'T', ('type', t))})"


class Operators(Lines):
    """Writes operators, given the texts of their arguments."""

    def constant(self, v: Any, t: types.Type) -> str:
        if (
            v is None
            or isinstance(v, bool | int)
            or (isinstance(v, str) and isinstance(t, types.Enum | types.Option))
        ):
            return repr(v) if not isinstance(v, int) or v >= 0 else f"({v})"
        return self.module.keep(v, "K", ("const", type(v), v))

    def operator(self, e: ir.Apply, args: list[str]) -> str:
        """The text of an operator applied to the texts of its arguments."""
        simple = SIMPLE.get(e.op)
        if e.op == "keys" and isinstance(t := e.args[0].type, types.MapOf) and types.is_sparse(t):
            raise DomainTooLarge(e, types.card(t.key))
        if e.op in ("eq", "ne") and "None" in args:
            return f"({args[args[0] == 'None']} is {'not ' if e.op == 'ne' else ''}None)"
        if simple:
            return simple.format(*args)
        special = getattr(self, f"_op_{e.op}", None)
        if special is not None:
            return str(special(e, *args))
        self.faults += 1
        return self.temp(f"undefined({', '.join([self.node(e), *args])})")

    def _undefined(self, guard: str, e: ir.Apply, *args: str) -> None:
        self.fail(guard, f"undefined({', '.join([self.node(e), *args])})")

    def _order(self, e: ir.Apply, a: str, b: str, sign: str) -> str:
        """`a sign b` in the order of the language."""
        x = e.args[0].type
        y = e.args[1].type
        t = join(x, y)
        if has_python_order(t):
            return f"({a} {sign} {b})"
        if isinstance(t, types.Enum):
            rank = self.module.keep({m: i for i, m in enumerate(t.members)}, "K", ("rank", t))
            return f"({rank}[{a}] {sign} {rank}[{b}])"
        if isinstance(t, types.Option) and has_python_order(t.elem) and sign in "<>":
            low, high, below, above = (a, b, x, y) if sign == "<" else (b, a, y, x)
            low = self.atom(low)
            high = self.atom(high)
            some = f"{high} is not None and " if isinstance(above, types.Option) else ""
            none = (
                f"({low} is None or {low} < {high})"
                if isinstance(below, types.Option)
                else f"{low} < {high}"
            )
            return f"({some}{none})"
        if isinstance(t, types.Option) and has_python_order(t.elem):
            return f"(not {self._order(e, a, b, '>' if sign == '<=' else '<')})"
        return f"(compare({self.module.keep(t, 'T', ('type', t))}, {a}, {b}) {sign} 0)"

    def _op_lt(self, e: ir.Apply, a: str, b: str) -> str:
        return self._order(e, a, b, "<")

    def _op_gt(self, e: ir.Apply, a: str, b: str) -> str:
        return self._order(e, a, b, ">")

    def _op_le(self, e: ir.Apply, a: str, b: str) -> str:
        return self._order(e, a, b, "<=")

    def _op_ge(self, e: ir.Apply, a: str, b: str) -> str:
        return self._order(e, a, b, ">=")

    def _divide(self, e: ir.Apply, a: str, b: str, sign: str) -> str:
        t = e.args[1].type
        b = self.atom(b)
        if not (
            isinstance(t, types.Int)
            and isinstance(t.lo, int)
            and isinstance(t.hi, int)
            and (t.lo > 0 or t.hi < 0)
        ):
            self._undefined(f"{b} != 0", e, a, b)
        return f"({a} {sign} {b})"

    def _op_div(self, e: ir.Apply, a: str, b: str) -> str:
        return self._divide(e, a, b, "//")

    def _op_mod(self, e: ir.Apply, a: str, b: str) -> str:
        return self._divide(e, a, b, "%")

    def _op_set(self, e: ir.Apply, *xs: str) -> str:
        return f"frozenset(({', '.join(xs)},))" if xs else "frozenset()"

    def _op_seq(self, e: ir.Apply, *xs: str) -> str:
        return f"({', '.join(xs)},)" if xs else "()"

    _op_tuple = _op_seq

    def _op_record(self, e: ir.Apply, *xs: str) -> str:
        return f"Rec({e.attr.name!r}, {self._op_seq(e, *xs)})"

    def _op_field(self, e: ir.Apply, r: str) -> str:
        return f"{r}.values[{e.args[0].type.index(e.attr)}]"  # type: ignore[attr-defined]

    def _op_with_field(self, e: ir.Apply, r: str, v: str) -> str:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        r, at = self.atom(r), t.index(e.attr)
        return (
            f"Rec({t.name!r}, "
            f"({', '.join(v if i == at else f'{r}.values[{i}]' for i in range(len(t.fields)))},))"
        )

    def _op_item(self, e: ir.Apply, t: str) -> str:
        return f"{t}[{e.attr}]"

    def _op_with_item(self, e: ir.Apply, t: str, v: str) -> str:
        assert isinstance(e.args[0].type, types.Tuple)
        t = self.atom(t)
        return f"({', '.join(v if i == e.attr else f'{t}[{i}]' for i in range(len(e.args[0].type.elems)))},)"

    def _op_the(self, e: ir.Apply, x: str) -> str:
        x = self.atom(x)
        if isinstance(e.args[0].type, types.Option):
            self._undefined(f"{x} is not None", e, x)
        return x

    def _op_fits(self, e: ir.Apply, x: str) -> str:
        return condition(self.atom(x), e.args[0].type, e.attr, self.module)

    def _op_is(self, e: ir.Apply, u: str) -> str:
        return f"({u}.name == {e.attr!r})"

    def _op_inject(self, e: ir.Apply, u: str) -> str:
        return u

    _op_project = _op_inject

    def _op_index(self, e: ir.Apply, c: str, i: str) -> str:
        if not isinstance(e.args[0].type, types.MapOf):
            c = self.atom(c)
            i = self.atom(i)
            self._undefined(f"0 <= {i} < len({c})", e, c, i)
        return f"{c}[{i}]"

    def _op_with_index(self, e: ir.Apply, c: str, i: str, v: str) -> str:
        if isinstance(e.args[0].type, types.MapOf):
            return f"{c}.set({i}, {v})"
        c = self.atom(c)
        i = self.atom(i)
        self._undefined(f"0 <= {i} < len({c})", e, c, i, v)
        return f"(*{c}[:{i}], {v}, *{c}[{i} + 1:])"

    def _op_last(self, e: ir.Apply, s: str) -> str:
        s = self.atom(s)
        self._undefined(s, e, s)
        return f"{s}[-1]"

    def _op_slice(self, e: ir.Apply, s: str, a: str, b: str) -> str:
        s = self.atom(s)
        a = self.atom(a)
        b = self.atom(b)
        self._undefined(f"0 <= {a} <= {b} <= len({s})", e, s, a, b)
        return f"{s}[{a}:{b}]"

    def _op_bag_remove(self, e: ir.Apply, b: str, x: str) -> str:
        b = self.atom(b)
        x = self.atom(x)
        self._undefined(f"{x} in {b}", e, b, x)
        return f"{b}.add({x}, -1)"

    def _extreme_of(self, e: ir.Apply, s: str) -> str:
        if not isinstance(e.type, types.Int):
            self.faults += 1
            return self.temp(f"undefined({self.node(e)}, {s})")
        s = self.atom(s)
        self._undefined(s, e, s)
        return f"{e.op[:3]}({s})"

    _op_minset = _op_maxset = _extreme_of
