"""Emits code that evaluates an expression only once for each value of its bound variables (locals).

In `forall a, b in ring(). reaches(a, b)`, the set `ring()` would be built again for each a. A
recursive definition that calls itself under a quantifier would take exponential time. Such an
expression gets a table on the stack, which is filled on demand, so nothing is evaluated that would
not be otherwise.

Invariant: a table belongs to a scope, an expression or an action, in which the state that it
reads does not change. Its index has all bits of every local that the expression mentions and the
scope binds. So equal indices mean equal values.

expressions.py and actions.py call `open_tables` where a scope begins, and `look_up` in place of
evaluating an expression that has a table. An expression gets one if it is costly, and if the loops
around it may evaluate it several times as often as its locals have values.
"""

from __future__ import annotations

from collections.abc import Callable
from math import prod

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, element_type
from spectrace.core.engines.native.codegen.values.packed import (
    encode,
    load_if_small,
    store_temporary,
)
from spectrace.core.spec.lower.layout import WORD, TooWide, layout
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import (
    BINDERS,
    LEAVES,
    bound_type,
    expressions_of,
    free_names,
    parts,
)

MIN_ITERATIONS = 16  # a scope whose loops have fewer iterations in all gets no tables
MIN_WORK = 300  # the least nodes, counted in every iteration, that are worth a look-up
MIN_REUSE = 3  # the least possible evaluations for each value of the locals
MAX_TABLE_WORDS = 1 << 13
MAX_FUNCTION_WORDS = 1 << 15  # of all tables of one function

Locals = dict[str, types.Type]


@dataclass(frozen=True)
class Table:
    """The values of one expression. A last, spare entry serves locals outside their types."""

    keys: Locals  # the locals that make the index
    entries: int  # without the spare one
    row: str  # the state that the expression reads
    known: str  # points to a bit for each entry
    values: str  # points to the entries


Tables = dict[int, Table]  # by the id() of the expression


def open_tables(gen: Emitter, scope: ir.Expr | tuple[ir.Stmt, ...], row: str) -> Tables:
    """Emits the code that starts a scope with empty tables, for the state at `row`."""
    finder = _RepeatFinder(gen)
    if isinstance(scope, tuple):
        finder.visit_block(scope, {}, 1)
    else:
        finder.visit(scope, {}, 1)
    fn = gen.fn
    tables = {}
    for e, keys in finder.repeated.values():
        # Calls share the body of a definition, so at another call more names may vary.
        if free_names(e) & finder.bound != keys.keys():
            continue
        entries = 1 << _count_index_bits(keys)
        words = (entries + 1) * layout(e.type).words
        if fn.table_words + words > MAX_FUNCTION_WORDS:
            continue
        fn.table_words += words
        known = fn.alloca(entries // WORD + 1)
        fn.zero(known, entries // WORD + 1)
        tables[id(e)] = Table(keys, entries, row, known, fn.alloca(words))
    return tables


def look_up(
    gen: Emitter, table: Table, t: types.Type, env: dict[str, Val], compute: Callable[[], Val]
) -> Val:
    """The entry for the current locals. `compute` emits the code that runs if it is unknown."""
    fn = gen.fn
    index: Num = 0
    is_valid: Bit = True
    for name, key_type in table.keys.items():
        bits = layout(key_type).bits
        raw = encode(gen, env[name])
        is_valid = fn.and1(is_valid, fn.icmp("ult", raw, 1 << bits))
        index = fn.or_(fn.shl(index, bits), raw)
    index = fn.select(is_valid, index, table.entries)
    entry = Val(t, mem=Mem(fn.word(table.values, fn.mul(index, layout(t).words))))
    word = fn.word(table.known, fn.lshr(index, 6))
    bit = fn.shl(1, fn.and_(index, WORD - 1))
    with fn.only_if(fn.is_zero(fn.and_(fn.load(word), bit))):
        store_temporary(gen, entry, compute())
        fn.store(fn.or_(fn.load(word), bit), word)
    return load_if_small(gen, entry)


def _count_index_bits(keys: Locals) -> int:
    return sum(layout(t).bits for t in keys.values())


class _RepeatFinder:
    """Finds the expressions of a scope that are costly, and may be evaluated again and again."""

    def __init__(self, gen: Emitter) -> None:
        self.iterations = gen.module.iterations
        self.repeated: dict[int, tuple[ir.Expr, Locals]] = {}  # by id()
        self.bound: set[str] = set()  # all names that are bound around a loop
        self._work: dict[int, int] = {}  # by id()

    def visit_block(self, body: tuple[ir.Stmt, ...], bound: Locals, evaluations: int) -> None:
        """Looks for repeated expressions in these statements.

        bound: the locals that the scope has bound so far.
        evaluations: how often the statements may run.
        """
        for s in body:
            for e in expressions_of(s):
                self.visit(e, bound, evaluations)
            match s:
                case ir.LetStmt():
                    bound = self._bind(bound, s.name, s.value.type)
                case ir.Choose():
                    bound = self._bind(bound, s.name, element_type(s.domain.type))
                    evaluations *= self.iterations.bound_loop(s.domain, 0)
                case ir.For():
                    inner = self._bind(bound, s.name, element_type(s.domain.type))
                    times = self.iterations.bound_loop(s.domain, 0)
                    self.visit_block(s.body, inner, evaluations * times)
                case ir.IfStmt():
                    self.visit_block(s.then, bound, evaluations)
                    self.visit_block(s.orelse, bound, evaluations)

    def visit(self, e: ir.Expr, bound: Locals, evaluations: int) -> None:
        """Looks for repeated expressions in `e`, with the arguments of `visit_block`."""
        if not self.iterations(e):  # only an expression with a loop is worth a table
            return
        if evaluations >= MIN_REUSE and self._estimate_work(e) >= MIN_WORK:
            keys = {name: bound[name] for name in sorted(free_names(e) & bound.keys())}
            if _fits_table(e.type, keys):
                cases = prod(map(types.card, keys.values()))
                if evaluations >= MIN_REUSE * cases:
                    self.repeated[id(e)] = e, keys
                    # With the table, its parts are evaluated only once for each entry.
                    evaluations = cases
        if isinstance(e, ir.Recursion):  # its body is a function of its own
            self.visit(e.value, bound, evaluations)
            return
        if not isinstance(e, BINDERS):
            for part in parts(e):
                self.visit(part, bound, evaluations)
            return
        outside, t, times = self._describe_binder(e)
        inner = self._bind(bound, e.name, t)
        for part in parts(e)[:outside]:
            self.visit(part, bound, evaluations)
        for part in parts(e)[outside:]:
            self.visit(part, inner, evaluations * times)

    def _bind(self, bound: Locals, name: str, t: types.Type) -> Locals:
        self.bound.add(name)
        return {**bound, name: t}

    def _describe_binder(self, e: ir.Expr) -> tuple[int, types.Type, int]:
        """Describes an expression that binds a local, such as a quantifier or a `let`.

        Returns how many of its leading parts are evaluated outside the binding, the type of the
        local, and how often the other parts are evaluated.
        """
        match e:
            case ir.Let():
                return 1, e.value.type, 1
            case ir.Recursion():
                return 1, e.value.type, e.depth
            case ir.Reduce():
                return 2, bound_type(e), self.iterations.bound_loop(e.domain, 0)
            case ir.Mapping(type=types.MapOf(key, _)):
                return 0, key, types.card(key)
            case ir.Quant() | ir.SetOf() | ir.Fold():
                return 1, element_type(e.domain.type), self.iterations.bound_loop(e.domain, 0)
        raise AssertionError(e)

    def _estimate_work(self, e: ir.Expr) -> int:
        """Estimates the nodes that one evaluation visits, over all iterations of its loops."""
        if type(e) in LEAVES:
            return 1
        if id(e) not in self._work:
            work = [self._estimate_work(part) for part in parts(e)]
            outside, _, times = self._describe_binder(e) if isinstance(e, BINDERS) else (0, None, 1)
            self._work[id(e)] = 1 + sum(work[:outside]) + times * sum(work[outside:])
        return self._work[id(e)]


def _fits_table(t: types.Type, keys: Locals) -> bool:
    try:
        bits = _count_index_bits(keys)
        return bits < WORD and layout(t).words << bits <= MAX_TABLE_WORDS
    except TooWide:  # a set that is only iterated over
        return False
