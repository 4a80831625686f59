"""Instructions on bytes at any address, as Numba intrinsics (see instructions.py)."""

from __future__ import annotations

from typing import Any

from llvmlite import ir
from numba import types
from numba.extending import intrinsic

_I8 = ir.IntType(8)
_I64 = ir.IntType(64)


@intrinsic
def get_byte(_context: Any, address: Any) -> Any:
    """The byte at an address."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return builder.zext(
            builder.load(builder.inttoptr(args[0], _I8.as_pointer()), typ=_I8, align=1), _I64
        )

    return types.int64(types.int64), emit


@intrinsic
def put_byte(_context: Any, address: Any, value: Any) -> Any:
    """Stores the lowest byte of a number."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        builder.store(
            builder.trunc(args[1], _I8), builder.inttoptr(args[0], _I8.as_pointer()), align=1
        )
        return context.get_dummy_value()

    return types.void(types.int64, types.int64), emit


@intrinsic
def get_word(_context: Any, address: Any) -> Any:
    """The 8 bytes from an address on."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return builder.load(builder.inttoptr(args[0], _I64.as_pointer()), typ=_I64, align=1)

    return types.uint64(types.int64), emit


@intrinsic
def put_word(_context: Any, address: Any, word: Any) -> Any:
    """Stores 8 bytes."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        builder.store(args[1], builder.inttoptr(args[0], _I64.as_pointer()), align=1)
        return context.get_dummy_value()

    return types.void(types.int64, types.uint64), emit


@intrinsic
def count_bytes(_context: Any, word: Any) -> Any:
    """How many bytes a number takes: 0 to 8."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        zeros = builder.ctlz(args[0], ir.Constant(ir.IntType(1), 0))
        return builder.lshr(builder.sub(ir.Constant(_I64, 71), zeros), ir.Constant(_I64, 3))

    return types.int64(types.uint64), emit
