"""Tabulates the condition of a filter over all values of the few fields that it reads.

A *filter* removes elements from a set, as in `net := {m for m in net if m.term >= current}`
(filters.py). It runs after nearly every step, on a set that is stored as an array of packed
records, several *slots* to a word. Evaluating the condition for each element would be slow.

If the condition reads at most 6 bits of an element, the generated code computes its truth table for
the current state instead, as one 64-bit mask. In the example, if `term` is in 0..3 and `current` is
2, the mask is 0b1100. All its bits are computed at once, as the *lanes* of lanes.py. Each element
then looks up its bit, with the bits of its fields as the index.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.lanes import LANES, LaneBindings, NotInLanes
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, ones
from spectrace.core.spec.lower.layout import WORD, Array, layout
from spectrace.core.spec.lower.packing import pack
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import binds, free_names, rewrite


@dataclass(frozen=True)
class KeyField:
    """A field that the condition reads, with its position and width in a packed element."""

    type: types.Type
    shift: int
    bits: int


@dataclass(frozen=True)
class TruthTable:
    """The results of a condition: the bits of `fields`, concatenated, are an index into `mask`."""

    fields: list[KeyField]
    mask: Num


def _name_field(e: ir.SetOf, field_name: str) -> str:
    """The name of the variable that stands for a field of the element."""
    return f"{e.name} {field_name}"


def tabulate(gen: ExpressionEmitter, e: ir.SetOf) -> TruthTable | None:
    """Emits the truth table of a filter; None if it needs too many entries or too much code."""
    t = e.body.type
    if not isinstance(t, types.Record) or binds(e.where, e.name):
        return None

    # Each field that is read becomes a variable, which has another value in each lane.
    def replace_field(x: ir.Expr) -> ir.Expr:
        if isinstance(x, ir.Apply) and x.op == "field" and x.args[0] == e.body:
            return ir.Local(x.type, _name_field(e, x.attr))
        return x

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
    mark = gen.fn.mark()
    try:
        mask = gen.make_lanes(bindings).mask(cond, bindings)
    except NotInLanes:
        gen.fn.roll_back(mark)
        return None
    return TruthTable(list(fields.values()), mask)


def look_up_word(fn: FunctionBuilder, truth: TruthTable, slots: Num, array: Array) -> Num:
    """Emits the look-ups for a word of slots. Bit i of the result is that for slot i, used or not.

    It handles eight slots at a time: their keys become the shift counts of a vector shift. `pext`
    extracts the key bits of the slots, and `pdep` spreads them to a byte each. Eight copies of the
    table are shifted by these bytes, and their lowest bits are the results.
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
