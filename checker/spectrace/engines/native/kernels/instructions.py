"""Numba intrinsics for raw memory.

They cover loads, stores, prefetches, comparisons of several words at once, a 128-bit
multiplication, and calls of C functions by their address.
"""

from __future__ import annotations

import struct
from functools import reduce
from hashlib import shake_128
from typing import Any

from llvmlite import ir
from numba import types
from numba.extending import intrinsic

from .fields import PARENTS_AT_ONCE

_I8, _I32, _I64, _I128 = (ir.IntType(bits) for bits in (8, 32, 64, 128))
BLOCK_WORDS = 12  # most words that are compared or hashed without a loop
# the same on every machine
_NH_KEY = list(struct.unpack("<24i", shake_128(b"spectrace").digest(8 * BLOCK_WORDS)))


def _pointer(builder: Any, base: Any, index: Any, kind: Any) -> Any:
    scale = ir.Constant(_I64, kind.width // 8)
    return builder.inttoptr(builder.add(base, builder.mul(index, scale)), kind.as_pointer())


def _read(word: Any) -> Any:
    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return builder.load(_pointer(builder, args[0], args[1], _I64), typ=_I64)

    return word(types.int64, types.int64), emit


def _write(word: Any) -> Any:
    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        builder.store(args[2], _pointer(builder, args[0], args[1], _I64))
        return context.get_dummy_value()

    return types.void(types.int64, types.int64, word), emit


@intrinsic
def get(_context: Any, base: Any, index: Any) -> Any:
    """The unsigned word `base[index]`."""
    return _read(types.uint64)


@intrinsic
def put(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """Stores an unsigned word."""
    return _write(types.uint64)


@intrinsic
def load(_context: Any, base: Any, index: Any) -> Any:
    """The signed word `base[index]`."""
    return _read(types.int64)


@intrinsic
def store(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """Stores a signed word."""
    return _write(types.int64)


@intrinsic
def get32(_context: Any, base: Any, index: Any) -> Any:
    """The unsigned 32-bit number `base[index]`, widened to a word."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return builder.zext(builder.load(_pointer(builder, args[0], args[1], _I32), typ=_I32), _I64)

    return types.int64(types.int64, types.int64), emit


@intrinsic
def put32(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """Stores the low half of a word as a 32-bit number."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        builder.store(builder.trunc(args[2], _I32), _pointer(builder, args[0], args[1], _I32))
        return context.get_dummy_value()

    return types.void(types.int64, types.int64, types.int64), emit


def _splat(builder: Any, value: Any, n: int) -> Any:
    """A vector with n copies of a value."""
    vector = ir.VectorType(value.type, n)
    one = builder.insert_element(ir.Constant(vector, ir.Undefined), value, ir.Constant(_I32, 0))
    return builder.shuffle_vector(one, one, ir.Constant(ir.VectorType(_I32, n), [0] * n))


@intrinsic
def fill32(_context: Any, base: Any, index: Any, value: Any) -> Any:
    """`put32` to PARENTS_AT_ONCE consecutive indices."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        copies = _splat(builder, builder.trunc(args[2], _I32), PARENTS_AT_ONCE)
        builder.store(
            copies,
            builder.bitcast(_pointer(builder, args[0], args[1], _I32), copies.type.as_pointer()),
            align=4,
        )
        return context.get_dummy_value()

    return types.void(types.int64, types.int64, types.int64), emit


def _load_vector(builder: Any, base: Any, words: int) -> Any:
    """The words at `base` as one vector (not aligned)."""
    vector = ir.VectorType(_I64, words)
    return builder.load(builder.inttoptr(base, vector.as_pointer()), typ=vector, align=8)


def _copy(words: int) -> Any:
    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        target = builder.inttoptr(args[1], ir.VectorType(_I64, words).as_pointer())
        builder.store(_load_vector(builder, args[0], words), target, align=8)
        return context.get_dummy_value()

    return types.void(types.int64, types.int64), emit


@intrinsic
def copy2(_context: Any, source: Any, target: Any) -> Any:
    """Copies 2 words."""
    return _copy(2)


@intrinsic
def copy4(_context: Any, source: Any, target: Any) -> Any:
    """Copies 4 words."""
    return _copy(4)


@intrinsic
def differ2(_context: Any, a: Any, b: Any) -> Any:
    """0 if the 2 words at these addresses are equal."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        different = builder.icmp_unsigned(
            "!=", _load_vector(builder, args[0], 2), _load_vector(builder, args[1], 2)
        )
        return builder.zext(builder.bitcast(different, ir.IntType(2)), _I64)

    return types.int64(types.int64, types.int64), emit


def _load_block(builder: Any, base: Any, words: Any) -> list[Any]:
    """Three vectors of four words that cover 4 to BLOCK_WORDS words at `base`; they may overlap."""
    last = builder.sub(words, _I64(4))
    starts = (_I64(0), builder.lshr(last, _I64(1)), last)
    return [
        _load_vector(builder, builder.add(base, builder.shl(start, _I64(3))), 4) for start in starts
    ]


@intrinsic
def differ_block(_context: Any, a: Any, b: Any, words: Any) -> Any:
    """0 if the 4 to BLOCK_WORDS words at these addresses are equal, else 1."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        different = reduce(
            builder.or_,
            map(
                builder.xor, _load_block(builder, args[0], args[2]), _load_block(builder, *args[1:])
            ),
        )
        lanes = builder.bitcast(
            builder.icmp_unsigned("!=", different, ir.Constant(different.type, None)), ir.IntType(4)
        )
        return builder.zext(builder.icmp_unsigned("!=", lanes, lanes.type(0)), _I64)

    return types.int64(types.int64, types.int64, types.int64), emit


@intrinsic
def hash_block(_context: Any, base: Any, words: Any) -> Any:
    """The NH hash of 4 to BLOCK_WORDS words (Black et al., UMAC, 1999).

    A key is added to each half of a word, and the products of the halves are summed.
    """

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        halves = ir.VectorType(_I32, 8)
        whole = ir.VectorType(_I64, 4)
        low = ir.Constant(whole, [0xFFFFFFFF] * 4)
        half = ir.Constant(whole, [32] * 4)
        products = []
        for i, vector in enumerate(_load_block(builder, *args)):
            keyed = builder.add(
                builder.bitcast(vector, halves), ir.Constant(halves, _NH_KEY[8 * i : 8 * i + 8])
            )
            keyed = builder.bitcast(keyed, whole)
            products.append(builder.mul(builder.and_(keyed, low), builder.lshr(keyed, half)))
        total = builder.module.declare_intrinsic(
            "llvm.vector.reduce.add.v4i64", (), ir.FunctionType(_I64, [whole])
        )
        return builder.call(total, [reduce(builder.add, products)])

    return types.uint64(types.int64, types.int64), emit


@intrinsic
def prefetch(_context: Any, address: Any) -> Any:
    """Prefetches the cache line at `address`; any address is allowed."""

    def emit(context: Any, builder: Any, _s: Any, args: Any) -> Any:
        kind = ir.FunctionType(ir.VoidType(), [_I8.as_pointer(), _I32, _I32, _I32])
        function = builder.module.declare_intrinsic("llvm.prefetch.p0", (), kind)
        read, keep, data = (ir.Constant(_I32, n) for n in (0, 3, 1))
        builder.call(function, [builder.inttoptr(args[0], _I8.as_pointer()), read, keep, data])
        return context.get_dummy_value()

    return types.void(types.int64), emit


@intrinsic
def fold_multiply(_context: Any, a: Any, b: Any) -> Any:
    """High xor low half of the 128-bit product (the step of wyhash)."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        wide = builder.mul(builder.zext(args[0], _I128), builder.zext(args[1], _I128))
        high = builder.trunc(builder.lshr(wide, ir.Constant(_I128, 64)), _I64)
        return builder.xor(high, builder.trunc(wide, _I64))

    return types.uint64(types.uint64, types.uint64), emit


def _compare_tags(builder: Any, base: Any, hashed: Any) -> Any:
    """Which of the 8 aligned words at `base` have the upper half of `hashed`, as a vector of
    bits.
    """
    vector = ir.VectorType(_I32, 16)
    halves = builder.load(builder.inttoptr(base, vector.as_pointer()), typ=vector, align=64)
    # little-endian
    tags = builder.shuffle_vector(
        halves, halves, ir.Constant(ir.VectorType(_I32, 8), list(range(1, 16, 2)))
    )
    return builder.icmp_unsigned(
        "==", tags, _splat(builder, builder.trunc(builder.lshr(hashed, _I64(32)), _I32), 8)
    )


def _to_mask(builder: Any, bits: Any) -> Any:
    return builder.zext(builder.bitcast(bits, _I8), _I64)


@intrinsic
def match_tag(_context: Any, base: Any, hashed: Any) -> Any:
    """Bit i is set if word i of the 8 aligned ones at `base` has the upper half of `hashed`."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return _to_mask(builder, _compare_tags(builder, *args))

    return types.int64(types.int64, types.uint64), emit


@intrinsic
def match_vacant(_context: Any, base: Any) -> Any:
    """Bit i is set if the upper half of word i of the 8 aligned ones at `base` is zero."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return _to_mask(builder, _compare_tags(builder, args[0], _I64(0)))

    return types.int64(types.int64), emit


@intrinsic
def match_tag_or_vacant(_context: Any, base: Any, hashed: Any) -> Any:
    """`match_tag` | `match_vacant`."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return _to_mask(
            builder,
            builder.or_(_compare_tags(builder, *args), _compare_tags(builder, args[0], _I64(0))),
        )

    return types.int64(types.int64, types.uint64), emit


@intrinsic
def lowest_bit(_context: Any, mask: Any) -> Any:
    """The index of the lowest bit that is set; 64 if none is."""

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        return builder.cttz(args[0], ir.Constant(ir.IntType(1), 0))

    return types.int64(types.int64), emit


def _call(arity: int) -> Any:
    """Calls the C function at an address with `arity` words.

    The result is a word, which is meaningless if the function returns void.
    """

    def emit(_c: Any, builder: Any, _s: Any, args: Any) -> Any:
        kind = ir.FunctionType(_I64, [_I64] * arity)
        return builder.call(builder.inttoptr(args[0], kind.as_pointer()), args[1:])

    signature = types.int64(*[types.int64] * (arity + 1))
    return signature, emit


@intrinsic
def call2(_context: Any, function: Any, a: Any, b: Any) -> Any:
    return _call(2)


@intrinsic
def call3(_context: Any, function: Any, a: Any, b: Any, c: Any) -> Any:
    return _call(3)


@intrinsic
def call4(_context: Any, function: Any, a: Any, b: Any, c: Any, d: Any) -> Any:
    return _call(4)


@intrinsic
def call5(_context: Any, function: Any, a: Any, b: Any, c: Any, d: Any, e: Any) -> Any:
    return _call(5)


@intrinsic
def call6(_context: Any, function: Any, a: Any, b: Any, c: Any, d: Any, e: Any, f: Any) -> Any:
    return _call(6)
