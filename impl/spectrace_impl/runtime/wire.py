"""The wire format of a real cluster: values of the spec as msgpack, and frames for TCP.

Both ends know the type of a value, so it has no tags: a record is the list of its fields, a value
of a sort (a set of identities, such as the nodes) is its index, and a union is a list with one slot
for each variant, of which one is not None. `unpack(pack(v, t), t) == v`. An integer of more than 64
bits is a string of hexadecimal digits, and a very long positive one is binary. Sets are sorted, so
equal values have equal bytes. A node's database stores values in the same way.

A map is a list of [key, value], and a bag a list of [element, count]. A *sparse* map has so many
keys that it stores a default, `rest`, and only the entries that differ. It is [default, entries].

A frame is its length in four bytes, then msgpack. A message between nodes is a number and a body,
in as many frames as it needs. The number is its sequence number on a reliable link, and 0 on a
lossy one. Negative numbers mark frames of the runtime itself, such as `PART`.
"""

from __future__ import annotations

import asyncio
from typing import Any

import msgspec
from msgspec.msgpack import Ext

from spectrace.core.interface.spec import Bag, Id, Map, Rec, Sparse, Value, types

ENCODER = msgspec.msgpack.Encoder()
DECODER = msgspec.msgpack.Decoder()
MAX_FRAME = 1 << 26  # bytes of a frame between nodes
MAX_SHORT_FRAME = 1 << 16  # bytes of an introduction, a client's request or an acknowledgement
PART_BYTES = 1 << 20  # a longer message is split
PART = -2  # the number of a frame whose message continues in the next one
MAX_HEXADECIMAL_BITS = 2048  # a longer positive integer is packed as bytes, in msgpack's `Ext`
MESSAGE = msgspec.msgpack.Decoder(tuple[int, bytes])  # decodes a frame with a number and a body
CLIENT = "a client"  # the introduction of a client; a node introduces itself by its name


class BadFrame(Exception):
    """The peer does not follow this protocol."""


def pack(v: Value, t: types.Type) -> Any:
    """Converts a value to types that msgpack can encode."""
    match t:
        case types.Option(e):
            return None if v is None else pack(v, e)
        case types.Int():
            return _pack_int(v)
        case types.Sort():
            return _pack_int(v.index)
        case types.Record(_, fields):
            return [pack(x, f) for x, (_, f) in zip(v.values, fields, strict=True)]
        case types.Union(variants):
            return [pack(v, r) if r.name == v.name else None for r in variants]
        case types.Tuple(es):
            return [pack(x, e) for x, e in zip(v, es, strict=True)]
        case types.Seq(e, _):
            return [pack(x, e) for x in v]
        case types.Set(e, _):
            return sorted((pack(x, e) for x in v), key=ENCODER.encode)
        case types.MapOf(k, x) if isinstance(v, Sparse):
            return [pack(v.rest, x), [[pack(key, k), pack(v[key], x)] for key in sorted(v)]]
        case types.MapOf(k, x):
            return sorted(
                ([pack(key, k), pack(val, x)] for key, val in v.items()), key=ENCODER.encode
            )
        case types.BagOf(e, _):
            return sorted(([pack(x, e), v[x]] for x in v), key=ENCODER.encode)
    return v


def unpack(d: Any, t: types.Type) -> Value:
    """The inverse of `pack`."""
    match t:
        case types.Option(e):
            return None if d is None else unpack(d, e)
        case types.Int():
            return _unpack_int(d)
        case types.Sort(name, _):
            return Id(name, _unpack_int(d))
        case types.Record(name, fields):
            return Rec(name, tuple(unpack(x, f) for x, (_, f) in zip(d, fields, strict=True)))
        case types.Union(variants):
            (variant,) = ((x, r) for x, r in zip(d, variants, strict=True) if x is not None)
            return unpack(*variant)
        case types.Tuple(es):
            return tuple(unpack(x, e) for x, e in zip(d, es, strict=True))
        case types.Seq(e, _):
            return tuple(unpack(x, e) for x in d)
        case types.Set(e, _):
            return frozenset(unpack(x, e) for x in d)
        case types.MapOf(k, x) if types.is_sparse(t):
            return Sparse(unpack(d[0], x), {unpack(key, k): unpack(val, x) for key, val in d[1]})
        case types.MapOf(k, x):
            return Map((unpack(key, k), unpack(val, x)) for key, val in d)
        case types.BagOf(e, _):
            return Bag({unpack(x, e): n for x, n in d})
    return d


def describe_shape(t: types.Type) -> str:
    """Returns a type as text without its sizes, such as `Seq[Int]`.

    Packed values can be read as any type of the same shape. So a node's database (node/disk.py)
    compares this text to tell whether its values fit the spec.
    """
    match t:
        case types.Record(name, fields):
            return f"{name}({', '.join(f'{n}: {describe_shape(f)}' for n, f in fields)})"
        case types.Enum(name, members):
            return f"{name}({', '.join(members)})"
        case types.Sort(name):
            return name
        case types.MapOf(k, x) if types.is_sparse(t):
            sort = f"{k.name}, " if isinstance(k, types.Sort) else ""
            return f"Sparse[{sort}{describe_shape(x)}]"
    inner = ", ".join(map(describe_shape, types.children(t)))
    return f"{type(t).__name__}[{inner}]" if inner else type(t).__name__


def _pack_int(n: int) -> int | str | Ext:
    if n > 0 and n.bit_length() > MAX_HEXADECIMAL_BITS:
        return Ext(0, n.to_bytes((n.bit_length() + 7) // 8, "big"))
    return n if -(1 << 63) <= n < 1 << 64 else hex(n)


def _unpack_int(d: int | str | Ext) -> int:
    if isinstance(d, Ext):
        return int.from_bytes(d.data, "big")
    return int(d, 16) if isinstance(d, str) else d


def encode_frame(data: Any) -> bytes:
    body = ENCODER.encode(data)
    return len(body).to_bytes(4, "big") + body


async def read_frame(
    reader: asyncio.StreamReader, limit: int = MAX_FRAME, decoder: Any = DECODER
) -> Any:
    """The next frame, of at most `limit` bytes.

    Raises BadFrame, and asyncio.IncompleteReadError at the end of the stream.
    """
    start = await reader.readexactly(4)
    length = int.from_bytes(start, "big")
    if length > limit:
        raise BadFrame(
            f"it begins with {start!r}" if start.isascii() else f"a frame of {length} bytes"
        )
    data = await reader.readexactly(length)
    try:
        return decoder.decode(data)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as why:
        raise BadFrame(str(why)) from None


def encode_message(number: int, body: bytes) -> bytes:
    """The frames of a message to another node."""
    if len(body) <= PART_BYTES:
        return encode_frame([number, body])
    view = memoryview(body)
    parts = [[PART, view[at : at + PART_BYTES]] for at in range(0, len(body), PART_BYTES)]
    parts[-1][0] = number
    return b"".join(map(encode_frame, parts))


async def read_message(reader: asyncio.StreamReader) -> tuple[int, bytes]:
    """The number and body of the next message of a node. Raises what `read_frame` does."""
    parts = []
    number = PART
    while number == PART:
        number, part = await read_frame(reader, decoder=MESSAGE)
        parts.append(part)
    return number, b"".join(parts)


def packed_type(t: types.Type) -> Any:
    """The Python type of packed values, for a msgspec decoder that accepts nothing else."""
    match t:
        case types.Option(e):
            return packed_type(e) | None
        case types.Int() | types.Sort():
            return int | str | Ext
        case types.Bool():
            return bool
        case types.Enum():
            return str
        case types.Record(_, fields):
            return tuple[tuple(packed_type(f) for _, f in fields)]  # type: ignore[misc]
        case types.Union(variants):
            return tuple[tuple(packed_type(r) | None for r in variants)]  # type: ignore[misc]
        case types.Tuple(es):
            return tuple[tuple(map(packed_type, es))]  # type: ignore[misc]
        case types.Seq(e, _) | types.Set(e, _):
            return list[packed_type(e)]  # type: ignore[misc]
        case types.MapOf(_, x) if types.is_sparse(t):
            return tuple[packed_type(x), list[tuple[int | str | Ext, packed_type(x)]]]  # type: ignore[misc]
        case types.MapOf(k, x):
            return list[tuple[packed_type(k), packed_type(x)]]  # type: ignore[misc]
        case types.BagOf(e, _):
            return list[tuple[packed_type(e), int]]  # type: ignore[misc]
    return Any
