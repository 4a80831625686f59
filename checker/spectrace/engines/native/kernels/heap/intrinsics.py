"""Numba intrinsics for the heap: scans of ids, atomic access, and calls by address."""

from __future__ import annotations

from typing import Any

from llvmlite import ir
from numba import types
from numba.extending import intrinsic

from ..instructions import _I8, _I32, _I64, _call, _pointer, _splat, _to_mask

SCAN_IDS = 8  # ids that one vector instruction compares or copies
_IDS = ir.VectorType(_I32, SCAN_IDS)


def _load_ids(builder: Any, address: Any) -> Any:
    return builder.load(builder.inttoptr(address, _IDS.as_pointer()), typ=_IDS, align=4)


@intrinsic
def match_id(_context: Any, address: Any, value: Any) -> Any:
    """Bit i is set if id i of the SCAN_IDS at this address equals the value."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        wanted = _splat(builder, builder.trunc(args[1], _I32), SCAN_IDS)
        return _to_mask(builder, builder.icmp_unsigned("==", _load_ids(builder, args[0]), wanted))

    return types.int64(types.int64, types.int64), emit


@intrinsic
def differ_ids(_context: Any, a: Any, b: Any) -> Any:
    """Bit i is set if id i of the SCAN_IDS at these two addresses differs."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        left, right = (_load_ids(builder, address) for address in args)
        return _to_mask(builder, builder.icmp_unsigned("!=", left, right))

    return types.int64(types.int64, types.int64), emit


@intrinsic
def copy_ids(_context: Any, source: Any, target: Any) -> Any:
    """Copies SCAN_IDS ids."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        target = builder.inttoptr(args[1], _IDS.as_pointer())
        builder.store(_load_ids(builder, args[0]), target, align=4)
        return context.get_dummy_value()

    return types.void(types.int64, types.int64), emit


@intrinsic
def get_pair(_context: Any, base: Any, index: Any) -> Any:
    """The ids `index` and `index + 1` as one word."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        address = builder.bitcast(_pointer(builder, args[0], args[1], _I32), _I64.as_pointer())
        return builder.load(address, typ=_I64, align=4)

    return types.uint64(types.int64, types.int64), emit


@intrinsic
def acquire(_context: Any, base: Any, index: Any) -> Any:
    """Loads a word, and makes visible what was written before its `release`."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        address = _pointer(builder, args[0], args[1], _I64)
        return builder.load_atomic(address, "acquire", 8, typ=_I64)

    return types.int64(types.int64, types.int64), emit


@intrinsic
def release(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """Stores a word for `acquire`."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        builder.store_atomic(args[2], _pointer(builder, args[0], args[1], _I64), "release", 8)
        return context.get_dummy_value()

    return types.void(types.int64, types.int64, types.int64), emit


@intrinsic
def exchange(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """Atomically stores a word, and returns the one that was there."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        address = _pointer(builder, args[0], args[1], _I64)
        return builder.atomic_rmw("xchg", address, args[2], "acquire")

    return types.int64(types.int64, types.int64, types.int64), emit


@intrinsic
def frame_address(_context: Any) -> Any:
    """An address in the frame of the running function."""

    def emit(_c: Any, builder: Any, _s: Any, _args: Any) -> Any:
        kind = ir.FunctionType(_I8.as_pointer(), [_I32])
        function = builder.module.declare_intrinsic("llvm.frameaddress.p0", (), kind)
        return builder.ptrtoint(builder.call(function, [_I32(0)]), _I64)

    return types.int64(), emit


@intrinsic
def call1(_context: Any, function: Any, a: Any) -> Any:
    return _call(1)


@intrinsic
def call7(
    _context: Any, function: Any, a: Any, b: Any, c: Any, d: Any, e: Any, f: Any, g: Any
) -> Any:
    return _call(7)
