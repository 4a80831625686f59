"""Writes the values and types of a `.spec` instance in TLA+, for `spectrace export --to tla`.

    an identity, `none`    a model value
    a member of an enum    a string
    a record               a record; in a union it has its name in the field `shape__`
    a message              its name and a record: <<"Prepared", [rm |-> RM_1]>>
    a tuple, a sequence    a tuple
    a map                  a function
    a bag                  a function from its elements to their counts

A type becomes the set of its values. TLA+ orders only numbers and has no types, so comparisons of
other values (`less`) and range checks (`fits`) are spelled out from the spec's types.

A *sort* is a type whose members, the *identities*, have only names, such as nodes. `NoItems` and
`Elems` are among the operators that the export defines itself (helpers.py).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.core.base.graphs import reachable_from
from spectrace.core.report.export.names import Naming, identifier
from spectrace.core.report.export.numbers import MAX_INT, ExportError, NumberChecker
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.values import Sparse, Value

SHAPE = "shape__"  # the field that tells apart the records of a union `A or B`
MAX_LISTED = 10_000  # the most values of a type that are enumerated


def tla_set(elements: Iterable[str]) -> str:
    return "{" + ", ".join(elements) + "}"


def tla_tuple(elements: Iterable[str]) -> str:
    return "<<" + ", ".join(elements) + ">>"


def conjunction(formulas: list[str]) -> str:
    return "(" + " /\\ ".join(formulas or ["TRUE"]) + ")"


def size_of(collection: str, t: types.Type) -> str:
    """The number of elements of a set, sequence or bag."""
    operator = {types.Seq: "Len", types.BagOf: "BagSize"}.get(type(t), "Cardinality")
    return f"{operator}({collection})"


def elements_of(collection: str, t: types.Type) -> str:
    """The set of the elements of a set, sequence or bag."""
    if isinstance(t, types.Seq):
        return f"Elems({collection})"
    return f"DOMAIN {collection}" if isinstance(t, types.BagOf) else collection


class ValueTranslator:
    """Translates values and types, and the comparisons and range checks that depend on types."""

    def __init__(self, instance: Instance, names: Naming, numbers: NumberChecker) -> None:
        self.instance = instance
        self.names = names
        self.numbers = numbers
        self.tagged_records = _find_union_records(instance)  # these have the field SHAPE
        # The enums that are compared by order, each with the name of its rank operator.
        self.ranked_enums: dict[str, tuple[str, types.Enum]] = {}

    def value(self, value: Value, t: types.Type) -> str:
        """A constant of a type."""
        if value is None:
            return "none"
        match t:
            case types.Option(element_type):
                return self.value(value, element_type)
            case types.Bool():
                return "TRUE" if value else "FALSE"
            case types.Int():
                return self.numbers.literal(value)
            case types.Enum():
                return f'"{value}"'
            case types.Sort():
                return self.names.identities[value]
            case types.Record(_, fields):
                field_types = [field_type for _, field_type in fields]
                return self.record(t, list(map(self.value, value.values, field_types)))
            case types.Union(variants):
                return self.value(value, variants[t.index(value.name)])
            case types.Tuple(element_types):
                return tla_tuple(map(self.value, value, element_types))
            case types.Seq(element_type, _):
                return tla_tuple(self.value(x, element_type) for x in value)
            case types.Set(element_type, _):
                return tla_set(sorted(self.value(x, element_type) for x in value))
            case types.BagOf(element_type, _):
                entries = self._entries(value, types.MapOf(element_type, types.Int()))
                return " @@ ".join(entries) or "NoItems"
            case types.MapOf(key_type, value_type):
                default = []
                # A sparse map lists only the keys whose value is not `rest`. `@@` prefers its left
                # operand, so the default comes last.
                if isinstance(value, Sparse):
                    key = self.names.fresh("k")
                    rest = self.value(value.rest, value_type)
                    default.append(f"[{key} \\in {self.type(key_type)} |-> {rest}]")
                return "(" + " @@ ".join([*self._entries(value, t), *default]) + ")"
        raise AssertionError(t)

    def _entries(self, mapping: Value, t: types.MapOf) -> list[str]:
        return [f"({self.value(k, t.key)} :> {self.value(mapping[k], t.val)})" for k in mapping]

    def record(self, t: types.Record, values: list[str]) -> str:
        """A record or message with these values of its fields."""
        pairs = zip(t.fields, values, strict=True)
        fields = [f"{identifier(name)} |-> {value}" for (name, _), value in pairs]
        if t.name in self.tagged_records:
            fields.insert(0, f'{SHAPE} |-> "{t.name}"')
        record = f"[{', '.join(fields)}]"
        if t.name in self.instance.messages:
            return f'<<"{t.name}", {record}>>' if fields else f'<<"{t.name}">>'
        return record if fields else "<<>>"  # TLA+ has no record without fields

    def field(self, record: str, record_name: str, field: str) -> str:
        """A field of a record, or of a message, which is a pair of its name and a record."""
        if record_name in self.instance.messages:
            record += "[2]"
        return f"{record}.{identifier(field)}"

    def type(self, t: types.Type) -> str:
        """The set of all values of a type."""
        match t:
            case types.Bool():
                return "BOOLEAN"
            case types.Int(lo, hi):
                assert isinstance(lo, int) and isinstance(hi, int)
                return f"{self.numbers.literal(lo)}..{self.numbers.literal(hi)}"
            case types.Enum(_, members):
                return tla_set(f'"{member}"' for member in members)
            case types.Sort(name, _):
                return self.names.sorts[name]
            case types.Option(element_type):
                return f"({self.type(element_type)} \\cup {{none}})"
            case types.Record(name, fields) if name not in self.instance.messages:
                sets = [f'{SHAPE} : {{"{name}"}}'] if name in self.tagged_records else []
                sets += [f"{identifier(field)} : {self.type(values)}" for field, values in fields]
                if sets:
                    return f"[{', '.join(sets)}]"
            case types.Tuple(element_types) if len(element_types) > 1:
                return "(" + " \\X ".join(map(self._type_as_operand, element_types)) + ")"
            case types.Tuple(element_types):
                x = self.names.fresh("x")
                return f"{{<<{x}>> : {x} \\in {self.type(element_types[0])}}}"
            case types.Set(element_type, None):
                return f"(SUBSET {self._type_as_operand(element_type)})"
            case types.MapOf(key_type, value_type):
                return f"[{self.type(key_type)} -> {self.type(value_type)}]"
        # Any other type, such as a message, a union or a sequence, is listed value by value.
        if (size := types.card(t)) > MAX_LISTED:
            problem = (
                f"this needs all {size:,} values of {types.show(t)}, too many to be written out"
            )
            raise ExportError(self.numbers.place + problem)
        return tla_set(self.value(value, t) for value in types.values(t))

    def _type_as_operand(self, t: types.Type) -> str:
        return f"({self.type(t)})" if isinstance(t, types.Int) else self.type(t)

    def less(self, t: types.Type, a: str, b: str) -> str:
        """The formula a < b in the order of a type. Records and tuples are lexicographic."""
        match t:
            case types.Int():
                return f"({a} < {b})"
            case types.Enum(name, _):
                if name not in self.ranked_enums:
                    self.ranked_enums[name] = (self.names.name(f"Rank_{name}"), t)
                rank, _ = self.ranked_enums[name]
                return f"({rank}({a}) < {rank}({b}))"
            case types.Option(element_type):
                return f"({b} # none /\\ ({a} = none \\/ {self.less(element_type, a, b)}))"
            case types.Record(_, fields):
                selectors = [(f".{identifier(name)}", part_type) for name, part_type in fields]
            case types.Tuple(element_types):
                selectors = [(f"[{i}]", part_type) for i, part_type in enumerate(element_types, 1)]
            case _:
                raise AssertionError(t)
        formula = "FALSE"
        for selector, part_type in reversed(selectors):
            x = a + selector
            y = b + selector
            formula = f"({self.less(part_type, x, y)} \\/ ({x} = {y} /\\ {formula}))"
        return formula

    def fits(self, x: str, source: types.Type, target: types.Type) -> str:
        """The formula that x, which has the type `source`, is a value of `target`."""
        if source == target:
            return "TRUE"
        match source, target:
            case types.Int(), types.Int(lo, hi):
                return self._in_range(x, lo, hi)
            case _, types.Option(element_type):
                inner = source.elem if isinstance(source, types.Option) else source
                return f"({x} = none \\/ {self.fits(x, inner, element_type)})"
            case types.Option(element_type), _:
                return f"({x} # none /\\ {self.fits(x, element_type, target)})"
            case types.Union(variants), types.Record(name):
                variant = variants[source.index(name)]
                return f'({x}.{SHAPE} = "{name}" /\\ {self.fits(x, variant, target)})'
            case types.Record(name), types.Union(variants):
                return self.fits(x, source, variants[target.index(name)])
            case types.Union(variants), types.Union(target_variants):
                by_name = {variant.name: variant for variant in target_variants}
                cases = [
                    self.fits(x, source, by_name[v.name]) for v in variants if v.name in by_name
                ]
                return "(" + " \\/ ".join(cases) + ")"
            case types.Record(_, fields), types.Record(name, target_fields):
                checks = []
                for (field, a), (_, b) in zip(fields, target_fields, strict=True):
                    checks.append(self.fits(self.field(x, name, field), a, b))
                return conjunction(checks)
            case types.Tuple(elements), types.Tuple(target_elements):
                pairs = enumerate(zip(elements, target_elements, strict=True), 1)
                return conjunction([self.fits(f"{x}[{i}]", a, b) for i, (a, b) in pairs])
            case (
                types.Set(a, _) | types.Seq(a, _) | types.BagOf(a, _),
                types.Set(b, capacity) | types.Seq(b, capacity) | types.BagOf(b, capacity),
            ):
                y = self.names.fresh("y")
                checks = ["TRUE" if capacity is None else f"{size_of(x, source)} <= {capacity}"]
                if a != b:
                    checks.append(f"\\A {y} \\in {elements_of(x, source)} : {self.fits(y, a, b)}")
                return conjunction(checks)
            case types.MapOf(key_type, a), types.MapOf(_, b):
                y = self.names.fresh("y")
                return f"(\\A {y} \\in {self.type(key_type)} : {self.fits(f'{x}[{y}]', a, b)})"
        return "TRUE"

    def _in_range(self, x: str, lo: Any, hi: Any) -> str:
        """The formula lo <= x <= hi, without bounds that are beyond TLC's 32-bit numbers."""
        checks = []
        if lo > -MAX_INT:
            checks.append(f"{self.numbers.literal(lo)} <= {x}")
        if hi < MAX_INT:
            checks.append(f"{x} <= {self.numbers.literal(hi)}")
        return conjunction(checks) if checks else "TRUE"


def _find_union_records(instance: Instance) -> frozenset[str]:
    """The names of the records that occur in some union type, except messages."""
    used = [var.type for var in instance.vars.values()]
    for action in instance.actions:
        used += _types_in(action.body)
    for prop in instance.properties:
        used += _types_in(prop.expr)
    seen = reachable_from(used, types.children)
    names = {variant.name for t in seen if isinstance(t, types.Union) for variant in t.variants}
    return frozenset(names - instance.messages.keys())


def _types_in(root: Any) -> Iterator[types.Type]:
    """Yields the type of each expression in an expression or a tuple of statements."""
    stack = [root]
    while stack:
        node = stack.pop()
        if isinstance(node, ir.Expr):
            yield node.type
            stack += parts(node)
        elif isinstance(node, ir.Stmt):
            stack += vars(node).values()
        elif isinstance(node, tuple):
            stack += node
