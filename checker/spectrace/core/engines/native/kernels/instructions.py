"""Numba intrinsics for raw memory: the primitives from which the search's inner loops are written.

Those loops, the *kernels*, are Python that Numba compiles. They get addresses as plain integers,
and need loads and stores at these, atomic operations and vector instructions. Each function here
supplies one such operation by emitting its LLVM IR with llvmlite. A kernel calls it without the
`builder`: `get(base, 3)` compiles to one load, of the word at the address `base + 24`.

They cover loads, stores, prefetches, comparisons of several words at once, a 128-bit
multiplication, and calls of C functions by their address. The hashes and the `match_*` functions
serve the hash table of states (table.py).
"""

from __future__ import annotations

import struct
from collections.abc import Callable
from functools import reduce, wraps
from hashlib import shake_128
from typing import Any, Concatenate

from llvmlite import ir
from numba import int64, types, uint64, void
from numba.extending import intrinsic

from .fields import PARENTS_AT_ONCE

I1, I8, I32, I64, I128 = (ir.IntType(bits) for bits in (1, 8, 32, 64, 128))
BLOCK_WORDS = 12  # most words that are compared or hashed without a loop
# The key of `hash_block`: pseudo-random, but the same on every machine.
_NH_KEY = list(struct.unpack("<24i", shake_128(b"spectrace").digest(8 * BLOCK_WORDS)))


def instruction[**P](
    signature: Any,
) -> Callable[[Callable[Concatenate[Any, P], Any]], Callable[P, Any]]:
    """Declares a Numba intrinsic, by a function that emits its code.

    The function takes llvmlite's builder, and then the arguments with which kernels call it.
    """

    def declare(emit: Callable[..., Any]) -> Any:
        def generate(context: Any, builder: Any, _signature: Any, args: Any) -> Any:
            result = emit(builder, *args)
            return context.get_dummy_value() if result is None else result

        @wraps(emit)  # Numba reads the names of the parameters
        def choose_types(_context: Any, *_types: Any) -> Any:
            return signature, generate

        return intrinsic(choose_types)

    return declare


def point_to(builder: Any, base: Any, index: Any, kind: Any) -> Any:
    """A pointer to `base[index]`."""
    offset = builder.mul(index, I64(kind.width // 8))
    return builder.inttoptr(builder.add(base, offset), kind.as_pointer())


def load_as(builder: Any, address: Any, kind: Any, align: int) -> Any:
    return builder.load(builder.inttoptr(address, kind.as_pointer()), typ=kind, align=align)


def store_at(builder: Any, address: Any, value: Any, align: int) -> None:
    builder.store(value, builder.inttoptr(address, value.type.as_pointer()), align=align)


def splat(builder: Any, value: Any, n: int) -> Any:
    """A vector with n copies of a value."""
    vector = ir.VectorType(value.type, n)
    one = builder.insert_element(ir.Constant(vector, ir.Undefined), value, I32(0))
    return builder.shuffle_vector(one, one, ir.Constant(ir.VectorType(I32, n), [0] * n))


def to_mask(builder: Any, bits: Any) -> Any:
    """A vector of 8 bits as a word."""
    return builder.zext(builder.bitcast(bits, I8), I64)


# loads and stores


@instruction(uint64(int64, int64))
def get(builder: Any, base: Any, index: Any) -> Any:
    """The unsigned word `base[index]`."""
    return builder.load(point_to(builder, base, index, I64), typ=I64)


@instruction(void(int64, int64, uint64))
def put(builder: Any, base: Any, index: Any, value: Any) -> None:
    """Stores an unsigned word."""
    builder.store(value, point_to(builder, base, index, I64))


@instruction(int64(int64, int64))
def load(builder: Any, base: Any, index: Any) -> Any:
    """The signed word `base[index]`."""
    return builder.load(point_to(builder, base, index, I64), typ=I64)


@instruction(void(int64, int64, int64))
def store(builder: Any, base: Any, index: Any, value: Any) -> None:
    """Stores a signed word."""
    builder.store(value, point_to(builder, base, index, I64))


@instruction(int64(int64, int64))
def get32(builder: Any, base: Any, index: Any) -> Any:
    """The unsigned 32-bit number `base[index]`, widened to a word."""
    return builder.zext(builder.load(point_to(builder, base, index, I32), typ=I32), I64)


@instruction(void(int64, int64, int64))
def put32(builder: Any, base: Any, index: Any, value: Any) -> None:
    """Stores the low half of a word as a 32-bit number."""
    builder.store(builder.trunc(value, I32), point_to(builder, base, index, I32))


@instruction(void(int64, int64, int64))
def fill32(builder: Any, base: Any, index: Any, value: Any) -> None:
    """Stores a 32-bit number at PARENTS_AT_ONCE consecutive indices, with one vector store."""
    copies = splat(builder, builder.trunc(value, I32), PARENTS_AT_ONCE)
    target = builder.bitcast(point_to(builder, base, index, I32), copies.type.as_pointer())
    builder.store(copies, target, align=4)


@instruction(int64(int64))
def get_byte(builder: Any, address: Any) -> Any:
    return builder.zext(load_as(builder, address, I8, align=1), I64)


@instruction(void(int64, int64))
def put_byte(builder: Any, address: Any, value: Any) -> None:
    """Stores the lowest byte of a number."""
    store_at(builder, address, builder.trunc(value, I8), align=1)


@instruction(uint64(int64))
def get_unaligned(builder: Any, address: Any) -> Any:
    """The 8 bytes from any address on."""
    return load_as(builder, address, I64, align=1)


@instruction(void(int64, uint64))
def put_unaligned(builder: Any, address: Any, word: Any) -> None:
    store_at(builder, address, word, align=1)


@instruction(void(int64))
def prefetch(builder: Any, address: Any) -> None:
    """Prefetches the cache line at `address`; any address is allowed."""
    kind = ir.FunctionType(ir.VoidType(), [I8.as_pointer(), I32, I32, I32])
    function = builder.module.declare_intrinsic("llvm.prefetch.p0", (), kind)
    read, keep, data = map(I32, (0, 3, 1))
    builder.call(function, [builder.inttoptr(address, I8.as_pointer()), read, keep, data])


# words that threads share


@instruction(int64(int64, int64))
def acquire(builder: Any, base: Any, index: Any) -> Any:
    """Loads a word, and makes visible what was written before it was stored atomically."""
    return builder.load_atomic(point_to(builder, base, index, I64), "acquire", 8, typ=I64)


@instruction(int64(int64, int64, int64))
def fetch_add(builder: Any, base: Any, index: Any, value: Any) -> Any:
    """Atomically adds to a word, and returns the one that was there."""
    return builder.atomic_rmw("add", point_to(builder, base, index, I64), value, "acq_rel")


@instruction(int64(int64, int64, int64, int64))
def compare_and_swap(builder: Any, base: Any, index: Any, expected: Any, value: Any) -> Any:
    """Atomically replaces a word if it is the expected one. Returns the one that was there."""
    pointer = point_to(builder, base, index, I64)
    return builder.extract_value(builder.cmpxchg(pointer, expected, value, "acq_rel", "acquire"), 0)


# bits


@instruction(int64(int64))
def lowest_bit(builder: Any, mask: Any) -> Any:
    """The index of the lowest bit that is set; 64 if none is."""
    return builder.cttz(mask, I1(0))


@instruction(int64(int64))
def count_bits(builder: Any, word: Any) -> Any:
    return builder.ctpop(word)


@instruction(int64(uint64))
def count_bytes(builder: Any, word: Any) -> Any:
    """How many bytes a number takes: 0 to 8."""
    # (significant bits + 7) // 8
    return builder.lshr(builder.sub(I64(71), builder.ctlz(word, I1(0))), I64(3))


@instruction(uint64(uint64, uint64))
def fold_multiply(builder: Any, a: Any, b: Any) -> Any:
    """High xor low half of the 128-bit product (the step of wyhash)."""
    wide = builder.mul(builder.zext(a, I128), builder.zext(b, I128))
    high = builder.trunc(builder.lshr(wide, I128(64)), I64)
    return builder.xor(high, builder.trunc(wide, I64))


# several words at once


def _load_words(builder: Any, address: Any, words: int) -> Any:
    return load_as(builder, address, ir.VectorType(I64, words), align=8)


@instruction(void(int64, int64))
def copy2(builder: Any, source: Any, target: Any) -> None:
    """Copies 2 words."""
    store_at(builder, target, _load_words(builder, source, 2), align=8)


@instruction(void(int64, int64))
def copy4(builder: Any, source: Any, target: Any) -> None:
    """Copies 4 words."""
    store_at(builder, target, _load_words(builder, source, 4), align=8)


@instruction(int64(int64, int64))
def differ2(builder: Any, a: Any, b: Any) -> Any:
    """0 if the 2 words at these addresses are equal."""
    different = builder.icmp_unsigned("!=", _load_words(builder, a, 2), _load_words(builder, b, 2))
    return builder.zext(builder.bitcast(different, ir.IntType(2)), I64)


@instruction(int64(int64, int64))
def differ4(builder: Any, a: Any, b: Any) -> Any:
    """Bit i is set if word i of the 4 at these two addresses differs."""
    different = builder.icmp_unsigned("!=", _load_words(builder, a, 4), _load_words(builder, b, 4))
    return builder.zext(builder.bitcast(different, ir.IntType(4)), I64)


def _load_block(builder: Any, base: Any, words: Any) -> list[Any]:
    """Three vectors of four words that cover 4 to BLOCK_WORDS words at `base`; they may overlap."""
    last = builder.sub(words, I64(4))
    starts = (I64(0), builder.lshr(last, I64(1)), last)
    return [_load_words(builder, builder.add(base, builder.shl(at, I64(3))), 4) for at in starts]


@instruction(int64(int64, int64, int64))
def differ_block(builder: Any, a: Any, b: Any, words: Any) -> Any:
    """0 if the 4 to BLOCK_WORDS words at these addresses are equal, else 1."""
    differences = map(builder.xor, _load_block(builder, a, words), _load_block(builder, b, words))
    union = reduce(builder.or_, differences)
    is_nonzero = builder.icmp_unsigned("!=", union, ir.Constant(union.type, None))
    lanes = builder.bitcast(is_nonzero, ir.IntType(4))
    return builder.zext(builder.icmp_unsigned("!=", lanes, lanes.type(0)), I64)


@instruction(uint64(int64, int64))
def hash_block(builder: Any, base: Any, words: Any) -> Any:
    """The NH hash of 4 to BLOCK_WORDS words (Black et al., UMAC, 1999).

    A key is added to each half of a word, and the products of the halves are summed.
    """
    halves = ir.VectorType(I32, 8)
    whole = ir.VectorType(I64, 4)
    low = ir.Constant(whole, [0xFFFFFFFF] * 4)
    half = ir.Constant(whole, [32] * 4)
    products = []
    for i, vector in enumerate(_load_block(builder, base, words)):
        key = ir.Constant(halves, _NH_KEY[8 * i : 8 * i + 8])
        keyed = builder.bitcast(builder.add(builder.bitcast(vector, halves), key), whole)
        products.append(builder.mul(builder.and_(keyed, low), builder.lshr(keyed, half)))
    kind = ir.FunctionType(I64, [whole])
    total = builder.module.declare_intrinsic("llvm.vector.reduce.add.v4i64", (), kind)
    return builder.call(total, [reduce(builder.add, products)])


# groups of the hash table: 8 aligned words, whose upper halves are their tags


def _load_tags(builder: Any, group: Any) -> Any:
    halves = load_as(builder, group, ir.VectorType(I32, 16), align=64)
    upper = ir.Constant(ir.VectorType(I32, 8), list(range(1, 16, 2)))  # little-endian
    return builder.shuffle_vector(halves, halves, upper)


def _compare_tags(builder: Any, tags: Any, hashed: Any) -> Any:
    wanted = builder.trunc(builder.lshr(hashed, I64(32)), I32)
    return builder.icmp_unsigned("==", tags, splat(builder, wanted, 8))


@instruction(int64(int64, uint64))
def match_tag(builder: Any, group: Any, hashed: Any) -> Any:
    """Bit i is set if tag i is the upper half of `hashed`."""
    return to_mask(builder, _compare_tags(builder, _load_tags(builder, group), hashed))


@instruction(int64(int64))
def match_vacant(builder: Any, group: Any) -> Any:
    """Bit i is set if tag i is zero."""
    return to_mask(builder, _compare_tags(builder, _load_tags(builder, group), I64(0)))


@instruction(int64(int64, uint64))
def match_tag_or_vacant(builder: Any, group: Any, hashed: Any) -> Any:
    """Bit i is set if tag i matches or is 0. It loads once, as other threads may add entries."""
    tags = _load_tags(builder, group)
    matches = _compare_tags(builder, tags, hashed)
    return to_mask(builder, builder.or_(matches, _compare_tags(builder, tags, I64(0))))


def _call_at(_context: Any, function: Any, *words: Any) -> Any:
    """Calls the C function at an address. The result is meaningless if the function is void."""

    def generate(context: Any, builder: Any, signature: Any, args: Any) -> Any:
        address, packed = args
        kinds = signature.args[1]
        values = [
            context.cast(builder, builder.extract_value(packed, i), kind, int64)
            for i, kind in enumerate(kinds)
        ]
        kind = ir.FunctionType(I64, [I64] * len(values))
        return builder.call(builder.inttoptr(address, kind.as_pointer()), values)

    packed_type = types.StarArgTuple.from_types(words)  # type: ignore[no-untyped-call]
    return int64(int64, packed_type), generate


call_at: Callable[..., Any] = intrinsic(_call_at)
