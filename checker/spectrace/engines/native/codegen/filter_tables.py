"""Tabulates the condition of a filter over all values of the few fields that it reads.

The truth table is a 64-bit mask, computed in lanes (lanes.py). Each element looks up its bit.
"""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.filter_memos import memoise_union
from spectrace.engines.native.codegen.gather import make_mask
from spectrace.engines.native.codegen.lanes import LANES, LaneBindings, NotInLanes
from spectrace.engines.native.codegen.llvm.emit import FunctionBuilder, Num, ones
from spectrace.engines.native.codegen.receivers import (
    Receivers,
    find_divisions,
    find_receiver_quantifier,
    get_field_name,
)
from spectrace.engines.native.codegen.values.operands import element_type
from spectrace.spec.lower.layout import WORD, Array, layout
from spectrace.spec.lower.packing import pack
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.traversal import binds, free_names, rewrite

MIN_LINES = 30  # the least lines of code for a truth table that are worth a look-up in the memo


@dataclass(frozen=True)
class KeyField:
    """A field of the element that the condition reads."""

    type: types.Type
    shift: int
    bits: int


@dataclass(frozen=True)
class TruthTable:
    """The bits of `fields`, concatenated, select the bit of `mask` with the verdict."""

    fields: list[KeyField]
    mask: Num


def _name_field(e: ir.SetOf, field_name: str) -> str:
    """The name of the variable that stands for a field of the element."""
    return f"{e.name} {field_name}"


def tabulate(gen: ExpressionEmitter, e: ir.SetOf, has_memo: bool) -> TruthTable | None:
    """The truth table of a filter; None if it would have too many rows or too much code."""
    t = e.body.type
    if not isinstance(t, types.Record) or binds(e.where, e.name):
        return None

    def replace_field(x: ir.Expr) -> ir.Expr:
        field_name = get_field_name(e, x)
        return ir.Local(x.type, _name_field(e, field_name)) if field_name else x

    cond = rewrite(e.where, replace_field)
    fields: dict[str, KeyField] = {}
    for (field_name, field_type), slot in zip(t.fields, layout(t).parts, strict=True):
        name = _name_field(e, field_name)
        if name in free_names(cond):
            fields[name] = KeyField(field_type, slot.shift, layout(field_type).bits)
    lanes = 1 << sum(key.bits for key in fields.values())
    if e.name in free_names(cond) or not fields or lanes > LANES:
        return None

    bindings: LaneBindings = {}
    shift = 0
    for name, key in fields.items():
        by_bits = {pack(key.type, value)[0]: value for value in types.values(key.type)}
        patterns = [(lane >> shift) & ones(key.bits) for lane in range(lanes)]
        # Other bit patterns never occur, so any value will do for them.
        bindings[name] = [by_bits.get(pattern, by_bits[0]) for pattern in patterns]
        shift += key.bits
    mask = _compute_mask(gen, e, cond, bindings, has_memo)
    return None if mask is None else TruthTable(list(fields.values()), mask)


def _compute_mask(
    gen: ExpressionEmitter, e: ir.SetOf, cond: ir.Expr, bindings: LaneBindings, has_memo: bool
) -> Num | None:
    """The lanes in which `cond` is true; None if it cannot be evaluated in lanes.

    `cond` is the condition of `e`, with a variable of `bindings` for each field of the element.
    """
    mark = gen.fn.mark()
    try:
        mask = gen.make_lanes(bindings).mask(cond, bindings)
    except NotInLanes:
        gen.fn.roll_back(mark)
        return None
    if not has_memo or gen.fn.lines_since(mark) < MIN_LINES:
        return mask
    receivers = find_divisions(gen.state, e)[0]

    def compute_masks(helper: ExpressionEmitter) -> list[Num]:
        return _compute_receiver_masks(helper, e, cond, bindings, receivers)

    memoised = memoise_union(gen, receivers, compute_masks)
    return mask if memoised is None else memoised  # LLVM removes the code of an unused `mask`


def _compute_receiver_masks(
    gen: ExpressionEmitter, e: ir.SetOf, cond: ir.Expr, bindings: LaneBindings, receivers: Receivers
) -> list[Num]:
    """For each receiver, the lanes that it keeps."""
    lanes = gen.make_lanes(bindings)
    masks = []
    if receivers.broadcast:
        forall = find_receiver_quantifier(cond)
        assert forall
        for receiver in types.values(element_type(forall.domain.type)):
            drops = lanes.mask(forall.body, lanes.bind_uniformly(bindings, forall.name, receiver))
            masks.append(lanes.negate(drops))
        return masks
    kept = lanes.mask(cond, bindings)
    if receivers.field is None:
        return [kept]
    assert isinstance(e.body.type, types.Record)
    addressees = bindings[_name_field(e, receivers.field)]
    for receiver in types.values(dict(e.body.type.fields)[receivers.field]):
        own_lanes = make_mask(lane for lane, to in enumerate(addressees) if to == receiver)
        masks.append(gen.fn.and_(kept, own_lanes))
    return masks


def look_up_word(fn: FunctionBuilder, truth: TruthTable, slots: Num, array: Array) -> Num:
    """A mask whose bit i is the table's bit for slot i of a word, used or not.

    It handles eight slots at a time: their keys become the shift counts of a vector shift.
    """
    key_bits = sum(key.bits for key in truth.fields)
    key_mask = sum(ones(key.bits) << key.shift for key in truth.fields)
    width = max(32, 1 << key_bits)
    vector = f"<8 x i{width}>"
    scalar = fn.resize(truth.mask, WORD, width)
    first = fn.emit(f"insertelement {vector} poison, i{width} {scalar}, i32 0")
    copies = fn.emit(f"shufflevector {vector} {first}, {vector} poison, <8 x i32> zeroinitializer")
    result: Num = 0
    for start in range(0, array.per, 8):
        count = min(8, array.per - start)
        all_keys = sum(key_mask << (i * array.bits) for i in range(count))
        keys = fn.pext(fn.lshr(slots, start * array.bits), all_keys)
        keys = fn.pdep(keys, sum(ones(key_bits) << (8 * i) for i in range(count)))  # a byte each
        shifts = fn.emit(f"bitcast i64 {keys} to <8 x i8>")
        shifts = fn.emit(f"zext <8 x i8> {shifts} to {vector}")
        shifted = fn.emit(f"lshr {vector} {copies}, {shifts}")
        bits = fn.emit(f"trunc {vector} {shifted} to <8 x i1>")
        byte = fn.emit(f"bitcast <8 x i1> {bits} to i8")
        mask = fn.and_(fn.resize(byte, 8, WORD, sign=False), ones(count))
        result = fn.or_(result, fn.shl(mask, start))
    return result


def look_up_element(fn: FunctionBuilder, truth: TruthTable, element: Num) -> Num:
    """The table's bit for one packed element."""
    index: Num = 0
    for key in reversed(truth.fields):
        index = fn.or_(fn.shl(index, key.bits), fn.bit_field(element, key.shift, key.bits))
    return fn.bit_field(truth.mask, index, 1)
