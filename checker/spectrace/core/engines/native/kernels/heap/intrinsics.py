"""Numba intrinsics for the heap of TLA+ values: instructions that Numba cannot express.

A value is an id of 32 bits, and a set or function is an array of ids. The vector instructions here
search, compare and copy such arrays eight ids at a time. They ignore the length of an array, so the
caller has to discard what lies past its end. Each function emits LLVM IR with `builder`; kernels
call it without that argument.
"""

from __future__ import annotations

from typing import Any

from llvmlite import ir
from numba import int64, uint64, void

from ..instructions import I8, I32, I64, instruction, load_as, point_to, splat, store_at, to_mask

SCAN_IDS = 8  # ids that one vector instruction compares or copies


def _load_ids(builder: Any, address: Any) -> Any:
    return load_as(builder, address, ir.VectorType(I32, SCAN_IDS), align=4)


@instruction(int64(int64, int64))
def match_id(builder: Any, address: Any, value: Any) -> Any:
    """Bit i is set if id i of the SCAN_IDS at this address equals the value."""
    wanted = splat(builder, builder.trunc(value, I32), SCAN_IDS)
    return to_mask(builder, builder.icmp_unsigned("==", _load_ids(builder, address), wanted))


@instruction(int64(int64, int64))
def differ_ids(builder: Any, a: Any, b: Any) -> Any:
    """Bit i is set if id i of the SCAN_IDS at these two addresses differs."""
    different = builder.icmp_unsigned("!=", _load_ids(builder, a), _load_ids(builder, b))
    return to_mask(builder, different)


@instruction(void(int64, int64))
def copy_ids(builder: Any, source: Any, target: Any) -> None:
    """Copies SCAN_IDS ids."""
    store_at(builder, target, _load_ids(builder, source), align=4)


@instruction(void(int64, int64, int64))
def blend_ids(builder: Any, source: Any, target: Any, mask: Any) -> None:
    """Copies those of SCAN_IDS ids that have a bit in the mask. It writes the others again."""
    bits = ir.Constant(ir.VectorType(I32, SCAN_IDS), [1 << i for i in range(SCAN_IDS)])
    own = builder.and_(splat(builder, builder.trunc(mask, I32), SCAN_IDS), bits)
    is_copied = builder.icmp_unsigned("==", own, bits)
    ids = builder.select(is_copied, _load_ids(builder, source), _load_ids(builder, target))
    store_at(builder, target, ids, align=4)


@instruction(void(int64, int64))
def add4(builder: Any, source: Any, target: Any) -> None:
    """Adds 4 words to those at `target`."""
    words = (load_as(builder, at, ir.VectorType(I64, 4), align=8) for at in (source, target))
    store_at(builder, target, builder.add(*words), align=8)


@instruction(void(int64))
def clear4(builder: Any, target: Any) -> None:
    store_at(builder, target, ir.Constant(ir.VectorType(I64, 4), None), align=8)


@instruction(uint64(int64, int64))
def get_pair(builder: Any, base: Any, index: Any) -> Any:
    """The ids `index` and `index + 1` as one word."""
    address = builder.bitcast(point_to(builder, base, index, I32), I64.as_pointer())
    return builder.load(address, typ=I64, align=4)


@instruction(void(int64, int64, int64))
def release(builder: Any, base: Any, index: Any, value: Any) -> None:
    """Stores a word atomically. A thread that reads it with `acquire` sees all earlier writes."""
    builder.store_atomic(value, point_to(builder, base, index, I64), "release", 8)


@instruction(int64())
def frame_address(builder: Any) -> Any:
    """An address in the frame of the running function, which shows how deep a recursion is."""
    kind = ir.FunctionType(I8.as_pointer(), [I32])
    function = builder.module.declare_intrinsic("llvm.frameaddress.p0", (), kind)
    return builder.ptrtoint(builder.call(function, [I32(0)]), I64)
