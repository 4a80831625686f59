"""Tabulates the condition of a filter over all values of a few fields: a bit mask in which each
element looks up its bit.
"""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.layout import Array, layout
from spectrace.core.lower.packing import pack
from spectrace.core.typed import ir, types
from spectrace.core.typed.traversal import binds, free_names, rewrite
from spectrace.engines.native.codegen import filter_memos
from spectrace.engines.native.codegen.emit import Num, ones
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.lanes import LANES, NotInLanes, Rows
from spectrace.engines.native.codegen.receivers import (
    Receivers,
    find_divisions,
    find_receiver_quantifier,
    get_field_name,
)

MIN_LINES = 30  # least lines of code for a mask that are worth a look-up


@dataclass(frozen=True)
class KeyField:
    type: types.Type
    shift: int
    bits: int


@dataclass(frozen=True)
class TruthTable:
    """A tabulated condition.  The bits of an element's `fields`, concatenated, select the bit of
    `mask` that says whether the element stays.
    """

    fields: list[KeyField]
    mask: Num


def tabulate(gen: ExpressionEmitter, e: ir.SetOf, memo: bool) -> TruthTable | None:
    """The table of a filter's condition.

    None if the condition reads too much of an element, or takes too much code.
    """
    t = e.body.type
    if not isinstance(t, types.Record) or binds(e.where, e.name):
        return None

    def named(x: ir.Expr) -> ir.Expr:
        return ir.Local(x.type, f"{e.name} {name}") if (name := get_field_name(e, x)) else x

    cond = rewrite(e.where, named)
    places = zip(t.fields, layout(t).parts, strict=True)
    fields = {
        name: KeyField(of, at.shift, layout(of).bits)
        for (f, of), at in places
        if (name := f"{e.name} {f}") in free_names(cond)
    }
    at = 0
    lanes = 1 << sum(f.bits for f in fields.values())
    if e.name in free_names(cond) or not fields or lanes > LANES:
        return None
    rows: Rows = {}
    for name, f in fields.items():
        packed = {pack(f.type, v)[0]: v for v in types.values(f.type)}
        # other bit patterns never occur
        rows[name] = [packed.get(i >> at & ones(f.bits), packed[0]) for i in range(lanes)]
        at += f.bits
    mask = _mask(gen, e, cond, rows, memo)
    return None if mask is None else TruthTable(list(fields.values()), mask)


def _mask(gen: ExpressionEmitter, e: ir.SetOf, cond: ir.Expr, rows: Rows, memo: bool) -> Num | None:
    """The mask of the lanes in which the condition is true; None if it cannot be evaluated in
    lanes.  cond: the condition of `e`, with each field of the element replaced by a name in
    `rows`.
    """
    fn = gen.fn
    mark = len(gen.fn.body)
    try:
        found = gen.lanes(rows).mask(cond, rows)
    except NotInLanes:
        del fn.body[mark:]
        return None
    if not memo or len(fn.body) - mark < MIN_LINES:
        return found
    receivers = find_divisions(gen.state, e)[0]  # if it is memoised, LLVM removes the code above
    memoised = filter_memos.memoise_union(
        gen, receivers, lambda inner: _masks(inner, e, cond, rows, receivers)
    )
    return found if memoised is None else memoised


def _masks(
    gen: ExpressionEmitter, e: ir.SetOf, cond: ir.Expr, rows: Rows, receivers: Receivers
) -> list[Num]:
    """For each receiver, the lanes that it keeps."""
    if receivers.broadcast:
        q = find_receiver_quantifier(cond)
        assert q
        lanes, everyone = gen.lanes(rows), types.values(q.domain.attr)  # type: ignore[attr-defined]
        return [lanes.flip(lanes.mask(q.body, {**rows, q.name: [v] * lanes.n})) for v in everyone]
    kept = gen.lanes(rows).mask(cond, rows)
    if receivers.field is None:
        return [kept]
    column, t = rows[f"{e.name} {receivers.field}"], dict(e.body.type.fields)[receivers.field]  # type: ignore[attr-defined]
    return [
        gen.fn.bin("and", kept, sum(1 << i for i, to in enumerate(column) if to == v))
        for v in types.values(t)
    ]


def look_up_word(gen: ExpressionEmitter, table: TruthTable, slots: Num, array: Array) -> Num:
    """Bit i: the table's bit for slot i of a word, used or not.

    Eight slots at a time, as a vector.
    """
    fn = gen.fn
    bits = sum(f.bits for f in table.fields)
    key = sum(ones(f.bits) << f.shift for f in table.fields)
    width = max(32, 1 << bits)
    vector = f"<8 x i{width}>"
    one = fn.new(
        f"insertelement {vector} poison, i{width} {fn.resized(table.mask, 64, width)}, i32 0"
    )
    every = fn.new(f"shufflevector {vector} {one}, {vector} poison, <8 x i32> zeroinitializer")
    found: Num = 0
    for first in range(0, array.per, 8):
        n = min(8, array.per - first)
        word = fn.bin("lshr", slots, first * array.bits)
        keys = fn.extract(word, sum(key << i * array.bits for i in range(n)))
        octets = fn.new(
            f"bitcast i64 {fn.deposit(keys, sum(ones(bits) << 8 * i for i in range(n)))} to <8 x "
            "i8>"
        )
        shifted = fn.new(f"lshr {vector} {every}, {fn.new(f'zext <8 x i8> {octets} to {vector}')}")
        mask = fn.new(f"bitcast <8 x i1> {fn.new(f'trunc {vector} {shifted} to <8 x i1>')} to i8")
        found = fn.bin(
            "or",
            found,
            fn.bin("shl", fn.bin("and", fn.resized(mask, 8, 64, sign=False), ones(n)), first),
        )
    return found


def look_up_element(gen: ExpressionEmitter, table: TruthTable, element: Num) -> Num:
    """The table's bit for one packed element."""
    fn = gen.fn
    at: Num = 0
    for f in reversed(table.fields):
        at = fn.bin(
            "or",
            fn.bin("shl", at, f.bits),
            fn.bin("and", fn.bin("lshr", element, f.shift), ones(f.bits)),
        )
    return fn.bin("and", fn.bin("lshr", table.mask, at), 1)
