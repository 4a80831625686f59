"""Converts values and states between Python objects and the packed words of the native engine.

layout.py says where each part of a value lies. A position is the index of a 64-bit word and a shift
within it. A narrow value fits into one word, and a wide one takes several whole words.

The rank of a value is its position among all values of its type, from 0. A scalar is stored as its
rank, and a set that is a bit mask has the bits at the ranks of its elements: `{0, 2}` of
`set[0..3]` is 0b101. Ranks of compound values are mixed-radix numbers whose first component is the
lowest digit: `(1, true)` of the type `(0..2, bool)` has the rank 1 + 3 * 1.

`card(t)` is the number of values of a type, and `values(t)` lists them by rank. `layout(t)` gives
these positions (`Slot`s), which are relative to the start of the value:

    record, tuple       `parts` has one for each field
    option              `parts` is (flag, value), unless it is stored as its rank (`is_number`)
    union               `parts` is (index of the variant, its record)
    map                 `array.at(i)` is the value for the key of rank i
    other collections   `parts[0]` is the length, and `array.at(i)` element i; a mask has neither

`_write` and `_read` must mirror each other, as must `_rank` and `unrank`. `write`, `read` and
`rank` add a cache to them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache, partial
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.lower.layout import (
    WORD,
    Slot,
    TooWide,
    arrange_parts,
    is_number,
    is_tabled,
    layout,
    rank_table,
)
from spectrace.core.spec.semantics.bounds import describes_overflow
from spectrace.core.spec.typed.tree import memoized_in_tree
from spectrace.core.spec.typed.types import (
    BagOf,
    Bool,
    Enum,
    Infinite,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Sort,
    Tuple,
    Type,
    Union,
    card,
    show,
    values,
)
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Value


class _ConversionCache:
    """The latest conversions of the values of one type.

    States differ in few places, so most parts occur again and again.
    """

    def __init__(self, t: Type) -> None:
        def memoize(convert: Callable[[Type, Any], Any]) -> Callable[[Any], Any]:
            return lru_cache(maxsize=512)(partial(convert, t))

        self.rank = memoize(_rank)
        self.unrank = memoize(unrank)
        self.encode = memoize(_encode)
        self.decode = memoize(_decode)


@memoized_in_tree
@lru_cache(maxsize=256)
def _conversions(t: Type) -> _ConversionCache:
    return _ConversionCache(t)


def rank(t: Type, v: Value) -> int:
    """The position of a value in `values(t)`, by arithmetic."""
    position: int = _conversions(t).rank(v)
    return position


def _rank(t: Type, v: Value) -> int:
    match t:
        case Bool():
            return int(v)
        case Int(int(lo), _):
            return int(v) - lo
        case Enum(_, members):
            return members.index(v)
        case Sort():
            return int(v.index)
        case Option(e):
            return 0 if v is None else 1 + rank(e, v)
        case Record(_, fields):
            return _mixed_radix([f for _, f in fields], v.values)
        case Tuple(es):
            return _mixed_radix(list(es), v)
        case Union(vs):
            at = t.index(v.name)
            return sum(card(x) for x in vs[:at]) + rank(vs[at], v)
        case MapOf(k, x):
            return _mixed_radix([x] * card(k), [v[y] for y in values(k)])
        case _ if is_tabled(t):
            # Bags and sets with a capacity have no formula. The table is (values, their ranks).
            return rank_table(t)[1][v]
        case Seq(e, _):
            # All shorter sequences come first.
            return sum(int(card(e) ** i) for i in range(len(v))) + _mixed_radix([e] * len(v), v)
        case Set(e, _):
            return sum(1 << rank(e, x) for x in v)
    raise Infinite(t)


def _mixed_radix(ts: list[Type], vs: object) -> int:
    out = 0
    stride = 1
    for t, v in zip(ts, vs, strict=True):  # type: ignore[call-overload]
        out += rank(t, v) * stride
        stride *= card(t)
    return out


# packing values


def pack(t: Type, v: Value) -> list[int]:
    """The value as words; a narrow one takes one word."""
    words = [0] * layout(t).words
    write(words, 0, 0, t, v)
    return words


def write(words: list[int], word: int, shift: int, t: Type, v: Value) -> None:
    """Writes a value to a position in words that are 0 there."""
    if layout(t).wide:
        _write(words, word, shift, t, v)
    else:
        words[word] |= _conversions(t).encode(v) << shift


def _encode(t: Type, v: Value) -> int:
    """The bits of a narrow value."""
    words = [0]
    _write(words, 0, 0, t, v)
    return words[0]


def _write(words: list[int], word: int, shift: int, t: Type, v: Value) -> None:
    shape = layout(t)
    match t:
        case Int() if shape.wide:
            for i in range(shape.words):
                words[word + i] = rank(t, v) >> i * WORD & (1 << WORD) - 1
        case Bool() | Int() | Enum() | Sort():
            words[word] |= rank(t, v) << shift
        case Option() if is_number(t):
            words[word] |= rank(t, v) << shift
        case Option(e):
            if v is not None:
                _write_bits(words, word, shift, shape.parts[0], 1)
                _write_part(words, word, shift, shape.parts[1], e, v)
        case Record(_, fields):
            for slot, (_, f), x in zip(shape.parts, fields, v.values, strict=True):
                _write_part(words, word, shift, slot, f, x)
        case Tuple(es):
            for slot, e, x in zip(shape.parts, es, v, strict=True):
                _write_part(words, word, shift, slot, e, x)
        case Union(vs):
            at = t.index(v.name)
            _write_bits(words, word, shift, shape.parts[0], at)
            _write_part(words, word, shift, shape.parts[1], vs[at], v)
        case MapOf(k, x):
            assert shape.array
            for i, y in enumerate(values(k)):
                _write_part(words, word, shift, shape.array.at(i), x, v[y])
        case _ if shape.kind == "mask":
            assert isinstance(t, Set)
            for y in v:
                i = rank(t.elem, y) + shift
                words[word + i // WORD] |= 1 << i % WORD
        case Set(e, _) | Seq(e, _) | BagOf(e, _):
            assert shape.array
            _write_bits(words, word, shift, shape.parts[0], len(v))
            # A fast path for long sequences of numbers does the work of `array.at` and `write` in
            # line. `per` elements of `bits` bits share a word; `per` is 0 for wide ones.
            if isinstance(e, Int) and type(v) is tuple and shape.array.per:
                a = shape.array
                lo = int(e.lo)  # type: ignore[arg-type]
                word = word + a.slot.word
                shift = shift + a.slot.shift
                for i, y in enumerate(v):
                    words[word + i // a.per] |= y - lo << shift + i % a.per * a.bits
                return
            for i, y in enumerate(_slots(e, v)):
                _write_part(words, word, shift, shape.array.at(i), e, y)


def _slots(e: Type, v: Value) -> list[Value]:
    """Returns the elements of a collection in storage order.

    Sets and bags are sorted by the packed words of their elements, comparing the last word first,
    so that equal values have equal bits.
    """
    if type(v) is tuple:
        return list(v)
    every = [x for x in v for _ in range(v[x])] if isinstance(v, Bag) else list(v)
    return sorted(every, key=lambda x: pack(e, x)[::-1])


def _write_bits(words: list[int], word: int, shift: int, slot: Slot, bits: int) -> None:
    words[word + slot.word] |= bits << (slot.shift + shift)


def _write_part(words: list[int], word: int, shift: int, slot: Slot, t: Type, v: Value) -> None:
    write(words, word + slot.word, shift + slot.shift, t, v)


def unrank(t: Type, i: int) -> Value:
    """The value of rank i."""
    match t:
        case Bool():
            return bool(i)
        case Int(int(lo), _):
            return lo + i
        case Enum(_, members):
            return members[i]
        case Sort(s, _):
            return Id(s, i)
        case Option(e):
            return None if i == 0 else unrank(e, i - 1)
        case Record(n, fields):
            return Rec(n, tuple(_from_mixed_radix([f for _, f in fields], i)))
        case Tuple(es):
            return tuple(_from_mixed_radix(list(es), i))
        case Union(vs):
            for x in vs:
                if i < card(x):
                    return unrank(x, i)
                i -= card(x)
        case MapOf(k, x):
            return Map(zip(values(k), _from_mixed_radix([x] * card(k), i), strict=True))
        case _ if is_tabled(t):
            return rank_table(t)[0][i]
        case Seq(e, int(cap)):
            for length in range(cap + 1):
                if i < int(card(e) ** length):
                    return tuple(_from_mixed_radix([e] * length, i))
                i -= card(e) ** length
        case Set(e, _):
            return frozenset(unrank(e, b) for b in range(i.bit_length()) if i >> b & 1)
    raise Infinite(t)


def _from_mixed_radix(ts: list[Type], i: int) -> list[Value]:
    out = []
    for t in ts:
        i, digit = divmod(i, card(t))
        out.append(unrank(t, digit))
    return out


def read(words: list[int], word: int, shift: int, t: Type) -> Value:
    """The value at a position: the inverse of `write`."""
    shape = layout(t)
    if shape.wide:
        return _read(words, word, shift, t)
    return _conversions(t).decode(words[word] >> shift & (1 << shape.bits) - 1)


def _decode(t: Type, bits: int) -> Value:
    """The narrow value with these bits."""
    return _read([bits], 0, 0, t)


def _read(words: list[int], word: int, shift: int, t: Type) -> Value:
    shape = layout(t)

    def bits(slot: Slot, n: int) -> int:
        return words[word + slot.word] >> (shift + slot.shift) & ((1 << n) - 1)

    def part(slot: Slot, of: Type) -> Value:
        return read(words, word + slot.word, shift + slot.shift, of)

    match t:
        case Int() if shape.wide:
            return unrank(t, sum(words[word + i] << i * WORD for i in range(shape.words)))
        case Bool() | Int() | Enum() | Sort():
            return unrank(t, bits(Slot(0, 0), shape.bits))
        case Option() if is_number(t):
            return unrank(t, bits(Slot(0, 0), shape.bits))
        case Option(e):
            return part(shape.parts[1], e) if bits(shape.parts[0], 1) else None
        case Record(n, fields):
            return Rec(n, tuple(part(s, f) for s, (_, f) in zip(shape.parts, fields, strict=True)))
        case Tuple(es):
            return tuple(part(s, e) for s, e in zip(shape.parts, es, strict=True))
        case Union(vs):
            return part(shape.parts[1], vs[bits(shape.parts[0], (len(vs) - 1).bit_length())])
        case MapOf(k, x):
            assert shape.array
            return Map((y, part(shape.array.at(i), x)) for i, y in enumerate(values(k)))
        case _ if shape.kind == "mask":
            assert isinstance(t, Set)
            width = card(t.elem)
            joined = sum(words[word + j] << WORD * j for j in range(shape.words))
            mask = joined >> shift & ((1 << width) - 1)
            return frozenset(map(_conversions(t.elem).unrank, _ones(mask)))
        case Set(e, int(cap)) | Seq(e, int(cap)) | BagOf(e, int(cap)):
            assert shape.array
            items = tuple(
                part(shape.array.at(i), e) for i in range(bits(shape.parts[0], cap.bit_length()))
            )
            if isinstance(t, Seq):
                return items
            if isinstance(t, Set):
                return frozenset(items)
            return Bag({x: items.count(x) for x in items})
    raise TooWide(show(t))


def _ones(bits: int) -> Iterator[int]:
    """The positions of the bits that are set, the lowest first."""
    while bits:
        yield (bits & -bits).bit_length() - 1
        bits &= bits - 1


@dataclass(frozen=True)
class StateLayout:
    """The positions of the variables in a packed state of `words` words."""

    words: int
    slots: dict[str, Slot]
    types: dict[str, Type]

    def mask(self, names: Iterable[str]) -> tuple[int, ...]:
        """The bits of these variables, word by word."""
        words = [0] * self.words
        for name in names:
            for word, bits in self.extent(
                self.types[name], self.slots[name].word, self.slots[name].shift
            ):
                words[word] |= bits
        return tuple(words)

    @staticmethod
    def extent(t: Type, word: int, shift: int) -> Iterator[tuple[int, int]]:
        """(word, mask) for each word of a value at a position."""
        inner = layout(t)
        for i in range(inner.words if inner.wide else 1):
            yield word + i, (1 << WORD) - 1 if inner.wide else ((1 << inner.bits) - 1) << shift

    def pack(self, state: dict[str, Value]) -> list[int]:
        """A state as words."""
        words = [0] * self.words
        for name, t in self.types.items():
            write(words, self.slots[name].word, self.slots[name].shift, t, state[name])
        return words

    def unpack(self, words: list[int]) -> dict[str, Value]:
        """The inverse of `pack`."""
        return {
            n: read(words, self.slots[n].word, self.slots[n].shift, t)
            for n, t in self.types.items()
        }


def state_layout(types: dict[str, Type]) -> StateLayout:
    """The layout of a state with these variables. Raises TooWide."""
    # The hidden variables that describe a value which did not fit (semantics/bounds.py) come last.
    # They must not move the others: searches that were saved without them stay valid.
    last = {i for i, name in enumerate(types) if describes_overflow(name)}
    _, words, slots = arrange_parts(list(types.values()), whole_words=True, last=last)
    return StateLayout(words, dict(zip(types, slots, strict=True)), dict(types))
