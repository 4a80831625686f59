"""Rewrites expressions so that the reference interpreter reads single cells, and not variables.

`term[n] > 0 and n in votes[m]` becomes `a[(n,)] > 0 and n in b[(m, n)]`, where a and b are constant
objects that pose as maps: *lookups*. Indexing one fetches just the needed cells from a `Frame`, the
part of a state that is known. If one is not known, it raises `UnknownCell`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import reduce
from itertools import permutations
from typing import Any, cast

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.engines.symbolic.cells import (
    MAX_CELLS,
    Cell,
    Cells,
    Edits,
    SplitCollection,
    SplitMap,
    Tree,
    apply_edits,
    join_value,
    list_cells,
    split_value,
)
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.spec.semantics.interpreter import (
    Env,
    EvaluationError,
    evaluate,
    is_huge_type,
    sort_elements,
)
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, either, fresh_name
from spectrace.core.spec.typed.traversal import conjuncts, free_names, map_parts, parts
from spectrace.core.spec.typed.values import Value

OPEN = object()  # a key that may be anything
UNTYPED = types.Unknown()
ELEMENT_POSITIONS = {"member": 0, "in_set": 0, "count": 1}  # the other operand is a collection


class UnknownCell(Exception):
    """An expression needs the cell in `args`."""


@dataclass(eq=False)
class Frame:
    """Some values before a step, and the edits of that step so far."""

    constants: dict[Cell, Value]
    known: dict[Cell, Value]
    edits: dict[Cell, Edits]

    def read_old(self, cell: Cell) -> Value:
        if cell in self.known:
            return self.known[cell]
        if cell in self.constants:
            return self.constants[cell]
        raise UnknownCell(cell)

    def read_new(self, cell: Cell) -> Value:
        edits = self.edits.get(cell)
        return apply_edits(edits, self.read_old(cell)) if edits else self.read_old(cell)


@dataclass(frozen=True)
class Lookup:
    """Gives the part of a variable at some keys. For a set or bag, that is an element or cell."""

    reader: Reader
    variable: str | Cell
    is_new: bool

    @property
    def tree(self) -> Tree:
        return (
            self.variable if isinstance(self.variable, Cell) else self.reader.trees[self.variable]
        )

    def __getitem__(self, keys: tuple[Value, ...]) -> Value:
        frame = self.reader.frame
        tree: Any = self.tree
        for key in keys:
            if (part := _descend(tree, key)) is None:
                return tree.empty
            tree = part
        return join_value(tree, frame.read_new if self.is_new else frame.read_old)

    def list_cells(self, keys: tuple[Value, ...]) -> list[Cell]:
        """The cells that it may read, if some keys are OPEN."""
        trees: list[Any] = [self.tree]
        for key in keys:
            found = (tree.values() if key is OPEN else [_descend(tree, key)] for tree in trees)
            trees = [tree for some in found for tree in some if tree is not None]
        return [cell for tree in trees for cell in list_cells(tree)]


def _descend(tree: SplitMap | SplitCollection, key: Value) -> Tree | None:
    if isinstance(tree, SplitMap):
        return tree.get(key)
    return key if isinstance(key, Cell) else tree.find(key)


@dataclass(frozen=True)
class SentLookup(Lookup):
    """Decides `sent`. The keys are the fields of the message, and then the one cell to search."""

    message: str

    def __getitem__(self, keys: tuple[Value, ...]) -> bool:
        read = self.reader.frame.read_new if self.is_new else self.reader.frame.read_old
        messages = (x for cell in self.list_cells(keys) for x in read(cell))
        return any(x.name == self.message and _match(keys, x.values) for x in messages)

    def list_cells(self, keys: tuple[Value, ...]) -> list[Cell]:
        *fields, cell = keys
        if cell is not OPEN:
            return [cell]
        if not isinstance(tree := self.tree, SplitCollection):
            return Lookup.list_cells(self, (fields[-1], fields[-2]))  # the sender and the receiver
        wanted = (self.message, *(fields[i] for i in tree.fields[self.message]))
        return [cell for key, cell in tree.items() if _match(wanted, key)]


@dataclass(frozen=True)
class EqualityLookup(Lookup):
    """Compares a set with the last key, and reads its cells only up to the first difference."""

    def __getitem__(self, keys: tuple[Value, ...]) -> bool:
        tree: Any = self.tree
        for key in keys[:-1]:
            tree = tree[key]
        if not all(map(tree.find, keys[-1])):
            return False
        return all(self.reader.frame.read_new(x) == part for x, part in split_value(tree, keys[-1]))

    def list_cells(self, keys: tuple[Value, ...]) -> list[Cell]:
        return Lookup.list_cells(self, keys[:-1])


def _match(pattern: Any, values: Any) -> bool:
    return all(wanted is OPEN or wanted == value for wanted, value in zip(pattern, values))


def look_up(t: types.Type, lookup: Lookup, keys: tuple[ir.Expr, ...]) -> ir.Expr:
    table = ir.Const(types.MapOf(UNTYPED, t), lookup)
    return ir.Apply(t, "index", (table, ir.Apply(UNTYPED, "tuple", keys)))


def as_lookup(e: ir.Expr) -> tuple[Lookup, tuple[ir.Expr, ...]] | None:
    match e:
        case ir.Apply(args=(ir.Const(value=Lookup() as lookup), keys)):
            return lookup, parts(keys)
    return None


def find_split(e: ir.Expr) -> Tree | None:
    """If an expression is a lookup, returns a tree with the shape of its result."""
    if (found := as_lookup(e)) is None or type(found[0]) is not Lookup:
        return None
    tree: Any = found[0].tree
    for _ in found[1]:
        tree = next(iter(tree.values()))
    return tree  # type: ignore[no-any-return]


def extend_lookup(e: ir.Expr, t: types.Type, key: ir.Expr) -> ir.Expr:
    found = as_lookup(e)
    assert found
    return look_up(t, found[0], (*found[1], key))


class Reader:
    """Rewrites the expressions of an instance. They then read from `frame`."""

    def __init__(self, instance: Instance, cells: Cells) -> None:
        self.instance = instance
        self.cells = cells
        self.trees = cells.trees
        self.total = TotalExpressions(instance, expand=False)
        self.frame = Frame(cells.constants, {}, {})
        self._fixed = {x: v for x, v in cells.constants.items() if not describes_cut(x.variable)}
        self.networks = {message.var for message in instance.messages.values()}

    def rewrite(self, e: ir.Expr, is_in_step: bool = False) -> ir.Expr:
        """is_in_step: it is a part of an action, so all its reads see the edits so far."""
        if "" not in free_names(e):
            return e
        if is_in_step and (network := self._find_counted(e)):
            return look_up(e.type, Lookup(self, self.add_total(network), True), ())
        can_stop_early = is_in_step and isinstance(e, ir.Quant) and not self.total.uncertain(e)
        e = self._rewrite_node(map_parts(e, lambda x: self.rewrite(x, is_in_step)), is_in_step)
        return self._unroll(e) if can_stop_early and isinstance(e, ir.Quant) else e

    def _unroll(self, e: ir.Quant) -> ir.Expr:
        """Lets a quantifier stop at its first decisive element, so it asks n questions, not 2^n."""
        domain = self.evaluate_constant(e.domain, {})
        if domain is OPEN or not 0 < len(domain) <= MAX_CELLS:
            return e
        cases = [
            ir.Let(e.type, e.name, ir.Const(UNTYPED, x), e.body) for x in order_elements(domain)
        ]
        return reduce(both if e.kind == "forall" else either, cases[1:], cast(ir.Expr, cases[0]))

    def _rewrite_node(self, e: ir.Expr, is_in_step: bool) -> ir.Expr:
        match e:
            case ir.Read():
                return look_up(e.type, Lookup(self, e.var, is_in_step or e.primed), ())
            case ir.Sent():
                m = self.instance.messages[e.message]
                fields = [*e.args, *[e.to] * bool(m.to), *[e.sender] * bool(m.sender), None]
                keys = tuple(x or ir.Const(UNTYPED, OPEN) for x in fields)
                return look_up(
                    e.type, SentLookup(self, m.var, is_in_step or e.primed, m.name), keys
                )
            case ir.Apply(op="index", args=(table, key)) if type(find_split(table)) is SplitMap:
                return extend_lookup(table, e.type, key)
            case ir.Apply(op=op, args=args) if op in ELEMENT_POSITIONS:
                element, whole = args[ELEMENT_POSITIONS[op]], args[1 - ELEMENT_POSITIONS[op]]
                if type(find_split(whole)) is SplitCollection:
                    part = extend_lookup(whole, whole.type, element)
                    return replace(e, args=tuple(part if x is whole else x for x in args))
            case ir.Apply(op="eq" | "ne") if is_in_step:
                for one, other in permutations(e.args):
                    is_split = type(find_split(one)) is SplitCollection
                    if (
                        is_split
                        and type(one.type) is type(other.type)
                        and (found := as_lookup(one))
                    ):
                        lookup = EqualityLookup(self, found[0].variable, True)
                        is_equal = look_up(e.type, lookup, (*found[1], other))
                        return is_equal if e.op == "eq" else apply("not", is_equal)
            case ir.Quant() | ir.Fold(kind="sum" | "union") if loop := self.split_domain(e.domain):
                name, cells, part = loop
                outer = replace(e, name=name, domain=cells, body=replace(e, domain=part))
                return replace(outer, where=TRUE) if isinstance(outer, ir.Fold) else outer
        return e

    def split_domain(self, domain: ir.Expr) -> tuple[str, ir.Expr, ir.Expr] | None:
        """For a whole set or bag, returns a new name, the cells for it, and the content of one."""
        found = as_lookup(domain)
        if not found or found[1] or not isinstance(tree := found[0].tree, SplitCollection):
            return None
        cell = ir.Local(UNTYPED, fresh_name("cell"))
        cells = ir.Const(UNTYPED, tuple(tree.values()))
        return cell.name, cells, extend_lookup(domain, domain.type, cell)

    def _find_counted(self, e: ir.Expr) -> str | None:
        """Returns the bag or the channels whose messages a part of `in_flight` counts.

        Nothing else in a step can name the network, so the shape of the sum tells enough.
        """
        keys: list[str] = []
        while isinstance(e, ir.Fold) and (e.kind, e.where) == ("sum", TRUE):
            keys.append(e.name)
            e = e.body
        if not (isinstance(e, ir.Apply) and e.op == "len") or self.instance.network == "set":
            return None
        e = e.args[0]
        while keys and isinstance(e, ir.Apply) and e.op == "index":
            keys.pop()
            e = e.args[0]
        return e.var if not keys and isinstance(e, ir.Read) and e.var in self.networks else None

    def add_total(self, network: str) -> Cell:
        return self.cells.totals.setdefault(network, Cell(network, "", ()))

    def evaluate_constant(self, e: ir.Expr, env: Env) -> Value:
        """Returns OPEN if the value depends on the state or on other names, or is undefined."""
        if free_names(e) <= env.keys() and not is_huge_type(e):
            self.frame = Frame(self._fixed, {}, {})
            with suppress(UnknownCell, EvaluationError):
                return evaluate(e, env)
        return OPEN

    def find_cells(self, e: ir.Expr, env: Env) -> set[Cell]:
        """The cells that a rewritten expression may read. Other names than in `env` are open."""
        cells: set[Cell] = set()
        if found := as_lookup(e):
            cells.update(
                found[0].list_cells(tuple(self.evaluate_constant(x, env) for x in found[1]))
            )
        inner = env
        if (name := getattr(e, "name", None)) and parts(e):
            value = self.evaluate_constant(e.value, env) if isinstance(e, ir.Let) else OPEN
            inner = {x: v for x, v in (env | {name: value}).items() if v is not OPEN}
        scoped = getattr(e, "body", None), getattr(e, "where", None)
        for part in parts(e):
            cells |= self.find_cells(part, inner if any(part is x for x in scoped) else env)
        return cells

    def split_conjuncts(self, e: ir.Expr, env: Env) -> Iterator[tuple[ir.Expr, Env]]:
        """Yields conditions that are all true exactly if a rewritten one is."""
        for part in conjuncts(e):
            match part:
                case ir.If(_, cond, then, orelse) if then == FALSE:
                    yield apply("not", cond), env
                    yield from self.split_conjuncts(orelse, env)
                case ir.Let() if (value := self.evaluate_constant(part.value, env)) is not OPEN:
                    yield from self.split_conjuncts(part.body, env | {part.name: value})
                case ir.Quant(kind="forall") if (
                    values := self.evaluate_constant(part.domain, env)
                ) is not OPEN:
                    for value in order_elements(values):
                        yield from self.split_conjuncts(part.body, env | {part.name: value})
                case _:
                    yield part, env


def order_elements(domain: Value) -> Any:
    """The elements in an order that is the same in every run."""
    return domain if type(domain) is tuple else sort_elements(domain)
