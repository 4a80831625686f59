"""Translates the operators of the spec language to Python text, for the code generated from a spec.

An operator is either in `TEMPLATES` or has a method `_op_NAME`. Any other becomes a call of its
function in the reference interpreter's operator table. Sets are frozensets, sequences are tuples,
and an absent option is None, so most operators are Python's own.

The text must not raise an error. So a partial operator, such as indexing, first adds a line that
tests its operands. If the test fails, that line calls the function in the table, which raises the
same error as in the interpreter.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.engines.python.lines import FunctionWriter, format_tuple
from spectrace.core.engines.python.module import DomainTooLarge, GeneratedModule
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.subtyping import is_subtype, join
from spectrace.core.spec.typed.values import Value

TEMPLATES = {
    "not": "(not {})",
    "eq": "({} == {})",
    "ne": "({} != {})",
    "add": "({} + {})",
    "sub": "({} - {})",
    "mul": "({} * {})",
    "neg": "(-{})",
    "min2": "min({}, {})",
    "max2": "max({}, {})",
    "union": "({} | {})",
    "inter": "({} & {})",
    "diff": "({} - {})",
    "subset": "({} <= {})",
    "len": "len({})",
    "range": "frozenset(range({}, {}))",
    "span": "frozenset(range({}, {} + 1))",
    "keys": "frozenset({})",
    "values": "{}.image()",
    "elems": "elements({})",
    "indices": "frozenset(range(len({})))",
    "reversed": "{}[::-1]",
    "enumerate": "tuple(enumerate({}))",
    "zip": "tuple(zip({}, {}))",
    "concat": "({} + {})",
    "count": "{}[{}]",
    "bag_add": "{}.add({})",
    "inject": "{}",
    "project": "{}",
}
SIGNS = {"lt": "<", "gt": ">", "le": "<=", "ge": ">=", "div": "//", "mod": "%"}


def has_python_order(t: types.Type) -> bool:
    """Does Python order the values of this type as the spec language does?"""
    match t:
        case types.Int():
            return True
        case types.Tuple(components):
            return all(map(has_python_order, components))
        case types.Record(_, fields):
            return all(has_python_order(field_type) for _, field_type in fields)
    return False


def format_type_test(
    x: str, source: types.Type, target: types.Type, module: GeneratedModule
) -> str:
    """A Python condition: is `x`, a name or number of type `source`, a value of type `target`?"""
    if is_subtype(source, target):
        return "True"
    match source, target:
        case types.Option(old), types.Option(new):
            return f"({x} is None or {format_type_test(x, old, new, module)})"
        case types.Option(old), _:
            return f"({x} is not None and {format_type_test(x, old, target, module)})"
        case _, types.Option(new):
            return format_type_test(x, source, new, module)
        case _ if types.is_dict(target):  # mostly only the number of its pairs needs a test
            pairs = types.pairs_of(source), types.pairs_of(target)
            return format_type_test(f"{x}.values[0]", *pairs, module)
        case types.Int(), types.Int(int(lo), int(hi)):
            return f"({lo} <= {x} <= {hi})"
        case (types.Seq(old, _), types.Seq(new, int(capacity))) | (
            types.Set(old, _),
            types.Set(new, int(capacity)),
        ) if is_subtype(old, new):
            return f"(len({x}) <= {capacity})"
    return f"is_member({x}, {module.add_type(target)})"


def format_record(name: str, fields: Sequence[str]) -> str:
    return f"Rec({name!r}, {format_tuple(fields)})"


def format_with_field(record: str, t: types.Record, position: int, value: str) -> str:
    """Returns the text for a copy of a record with one field replaced. `record` must be a name."""
    fields = [f"{record}.values[{i}]" for i in range(len(t.fields))]
    fields[position] = value
    return format_record(t.name, fields)


class OperatorWriter:
    """Writes operators into a function, given the texts of their arguments."""

    def __init__(self, code: FunctionWriter) -> None:
        self.code = code
        self.module = code.module

    def constant(self, value: Value, t: types.Type) -> str:
        if isinstance(value, int):
            return repr(value) if value >= 0 else f"({value})"
        if value is None or (isinstance(value, str) and isinstance(t, types.Enum | types.Option)):
            return repr(value)
        # The type tells `[0]` from `[false]`, which Python takes for equal.
        return self.module.add_global(value, "K", ("const", type(value), value, t))

    def apply(self, e: ir.Apply, args: list[str]) -> str:
        """The text of an operator applied to the texts of its arguments."""
        # A sparse map has too many keys to list.
        if e.op == "keys":
            t = e.args[0].type
            if isinstance(t, types.MapOf) and types.is_sparse(t):
                raise DomainTooLarge(e, types.card(t.key))
        if e.op in ("eq", "ne") and "None" in args:
            other = args[1] if args[0] == "None" else args[0]
            return f"({other} is None)" if e.op == "eq" else f"({other} is not None)"
        if e.op in TEMPLATES:
            return TEMPLATES[e.op].format(*args)
        method = getattr(self, f"_op_{e.op}", None)
        if method is not None:
            return str(method(e, *args))
        return self.code.checked_temp(self._format_table_call(e, *args))

    def _format_table_call(self, e: ir.Apply, *args: str) -> str:
        return f"apply_operator({', '.join([self.module.add_node(e), *args])})"

    def _check_defined(self, condition: str, e: ir.Apply, *args: str) -> None:
        """Unless the condition holds, calls the operator's function, which raises the error."""
        self.code.add_check(condition, self._format_table_call(e, *args))

    # order and arithmetic

    def _compare(self, e: ir.Apply, a: str, b: str) -> str:
        """A comparison in the order of the spec language."""
        sign = SIGNS[e.op]
        a_type, b_type = (arg.type for arg in e.args)
        t = join(a_type, b_type)
        if has_python_order(t):
            return f"({a} {sign} {b})"
        if isinstance(t, types.Enum):
            ranks = {member: i for i, member in enumerate(t.members)}
            name = self.module.add_global(ranks, "K", ("rank", t))
            return f"({name}[{a}] {sign} {name}[{b}])"
        if isinstance(t, types.Option) and has_python_order(t.elem):
            if sign in ("<", ">="):
                is_less = self._compare_options(a, a_type, b, b_type)
            else:
                is_less = self._compare_options(b, b_type, a, a_type)
            return is_less if sign in ("<", ">") else f"(not {is_less})"
        return f"(compare({self.module.add_type(t)}, {a}, {b}) {sign} 0)"

    def _compare_options(self, a: str, a_type: types.Type, b: str, b_type: types.Type) -> str:
        """Returns the text of `a < b` for options, where none is less than any value."""
        a = self.code.atom(a)
        b = self.code.atom(b)
        text = f"{a} < {b}"
        if isinstance(a_type, types.Option):
            text = f"({a} is None or {text})"
        if isinstance(b_type, types.Option):
            text = f"{b} is not None and {text}"
        return f"({text})"

    _op_lt = _op_gt = _op_le = _op_ge = _compare

    def _divide(self, e: ir.Apply, a: str, b: str) -> str:
        b = self.code.atom(b)
        match e.args[1].type:
            case types.Int(int(lo), int(hi)) if lo > 0 or hi < 0:
                pass  # the divisor cannot be 0
            case _:
                self._check_defined(f"{b} != 0", e, a, b)
        return f"({a} {SIGNS[e.op]} {b})"

    _op_div = _op_mod = _divide

    # records, tuples, options and unions

    def _op_record(self, e: ir.Apply, *fields: str) -> str:
        return format_record(e.attr.name, fields)

    def _op_field(self, e: ir.Apply, record: str) -> str:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        return f"{record}.values[{t.index(e.attr)}]"

    def _op_with_field(self, e: ir.Apply, record: str, value: str) -> str:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        return format_with_field(self.code.atom(record), t, t.index(e.attr), value)

    def _op_tuple(self, e: ir.Apply, *items: str) -> str:
        return format_tuple(items)

    def _op_item(self, e: ir.Apply, whole: str) -> str:
        return f"{whole}[{e.attr}]"

    def _op_with_item(self, e: ir.Apply, whole: str, value: str) -> str:
        t = e.args[0].type
        assert isinstance(t, types.Tuple)
        whole = self.code.atom(whole)
        return format_tuple(
            [value if i == e.attr else f"{whole}[{i}]" for i in range(len(t.elems))]
        )

    def _op_the(self, e: ir.Apply, option: str) -> str:
        option = self.code.atom(option)
        if isinstance(e.args[0].type, types.Option):
            self._check_defined(f"{option} is not None", e, option)
        return option

    def _op_fits(self, e: ir.Apply, value: str) -> str:
        return format_type_test(self.code.atom(value), e.args[0].type, e.attr, self.module)

    def _op_is(self, e: ir.Apply, union: str) -> str:
        return f"({union}.name == {e.attr!r})"

    # collections

    def _op_set(self, e: ir.Apply, *items: str) -> str:
        return f"frozenset({format_tuple(items)})" if items else "frozenset()"

    _op_seq = _op_tuple

    def _op_index(self, e: ir.Apply, collection: str, key: str) -> str:
        if not isinstance(e.args[0].type, types.MapOf):
            collection, key = map(self.code.atom, (collection, key))
            self._check_defined(f"0 <= {key} < len({collection})", e, collection, key)
        return f"{collection}[{key}]"

    def _op_with_index(self, e: ir.Apply, collection: str, key: str, value: str) -> str:
        if isinstance(e.args[0].type, types.MapOf):
            return f"{collection}.set({key}, {value})"
        collection, key = map(self.code.atom, (collection, key))
        self._check_defined(f"0 <= {key} < len({collection})", e, collection, key, value)
        return f"(*{collection}[:{key}], {value}, *{collection}[{key} + 1:])"

    def _op_last(self, e: ir.Apply, sequence: str) -> str:
        sequence = self.code.atom(sequence)
        self._check_defined(sequence, e, sequence)
        return f"{sequence}[-1]"

    def _op_slice(self, e: ir.Apply, sequence: str, start: str, stop: str) -> str:
        sequence, start, stop = map(self.code.atom, (sequence, start, stop))
        is_defined = f"(0 <= {start} <= {stop} or {start} >= {stop} >= len({sequence}))"
        self._check_defined(is_defined, e, sequence, start, stop)
        return f"{sequence}[{start}:{stop}]"

    def _op_bag_remove(self, e: ir.Apply, bag: str, element: str) -> str:
        bag, element = map(self.code.atom, (bag, element))
        self._check_defined(f"{element} in {bag}", e, bag, element)
        return f"{bag}.add({element}, -1)"

    def _find_extreme(self, e: ir.Apply, collection: str) -> str:
        if not isinstance(e.type, types.Int):
            return self.code.checked_temp(self._format_table_call(e, collection))
        collection = self.code.atom(collection)
        self._check_defined(collection, e, collection)
        return f"min({collection})" if e.op == "minset" else f"max({collection})"

    _op_minset = _op_maxset = _find_extreme
