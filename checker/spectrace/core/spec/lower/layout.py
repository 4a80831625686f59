"""Decides how the values of each finite type are laid out in the 64-bit words of a packed state.

The native engine compares and hashes states as raw words, so equal values of a type must have equal
bits. packing.py converts Python values to and from this layout. A state is the product of its
variables.

A value of at most 64 bits is narrow: it lies within one word. A larger one is wide: it starts on a
word of its own, and none of its narrow parts spans two words. There are five kinds of layout:

    scalar    one number. Integers are stored relative to the lower bound of their type. An
              optional scalar takes one extra value, not an extra bit
    product   the fields of a record or tuple; a flag and a value for other options; a tag
              and a payload for a union
    array     a map: one value for each key
    mask      a set: one bit for each possible element
    counted   a length and room for `cap` elements: a sequence, a bag, or a set if this is
              smaller than its mask. The elements of sets and bags are sorted

For example, `seq[1..4, 3]` takes 8 bits, and `[4, 2]` is `00 01 11 10`. From the right, these are
the length 2, then 4 - 1, then 2 - 1, and an unused element, which is always 0.

The rank of a value is its position among all values of its type. It selects the bit of a mask and
the element of an array.

`card(t)` is the number of values of a type, and a *capacity* (`cap`) is the most elements that a
collection can hold.

A set network has one bit for each possible message of a small type; larger types share a list.
Arithmetic is exact: interval analysis gives each expression a register of 64 to 4,096 bits, and one
that may need more is rejected.
"""

from __future__ import annotations

from collections.abc import Container
from functools import cache

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span
from spectrace.core.spec.typed.tree import memoized_in_tree
from spectrace.core.spec.typed.types import (
    BagOf,
    Bool,
    Enum,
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
    Unknown,
    card,
    is_scalar,
    show,
    values,
)
from spectrace.core.spec.typed.values import Value

WORD = 64
MASK_BITS = 1 << 16  # the widest mask for a set
MAX_BITS = 4096  # the widest number
MAX_WORDS = 1 << 23  # the largest state


@dataclass(frozen=True)
class Slot:
    """A position relative to the start of a value: a word, and bits from its low end."""

    word: int
    shift: int


@dataclass(frozen=True)
class Array:
    """`n` elements of one type, from `slot` on."""

    slot: Slot
    n: int
    elem: Type
    bits: int
    words: int
    per: int
    """How many elements of `bits` bits share a word; 0 if each takes `words` words."""

    def at(self, i: int) -> Slot:
        """The position of element i."""
        if self.per == 0:
            return Slot(self.slot.word + i * self.words, 0)
        return Slot(self.slot.word + i // self.per, self.slot.shift + i % self.per * self.bits)


@dataclass(frozen=True)
class Layout:
    """How the values of one type are stored."""

    kind: str
    """"scalar", "mask", "product", "array" (maps), or "counted" (sequences, bags, and sets that are
    not masks)."""
    bits: int
    """The exact width of a narrow value. That of a wide one is above WORD."""
    words: int
    """The size of a wide value; 1 for a narrow one."""
    parts: tuple[Slot, ...] = ()
    """The positions of the fields of a product, or of the length of a counted value.

    An option has (flag, value), and a union has (tag, payload).
    """
    array: Array | None = None
    """The elements of an array or a counted value."""

    @property
    def wide(self) -> bool:
        return self.bits > WORD


class TooWide(Exception):
    """A value would take too many bits, such as a set over a huge domain without a capacity."""

    span: Span | None = None
    """Its location in the spec, if it is known."""


@memoized_in_tree
@cache
def layout(t: Type) -> Layout:
    """The layout of a finite type. Raises TooWide."""
    match t:
        case Bool() | Int() | Enum() | Sort() | Unknown():
            return _scalar_layout(card(t))
        case Option() if is_number(t):
            return _scalar_layout(card(t))
        case Option(e):
            # An int among the parts is a field of so many bits. The 1 is the flag for "has a
            # value".
            return _product_layout([1, e])
        case Record(_, fs):
            return _product_layout([f for _, f in fs])
        case Tuple(es):
            return _product_layout(list(es))
        case Union(vs):
            return _product_layout([(len(vs) - 1).bit_length(), _UnionPayload(tuple(vs))])
        case MapOf(k, v):
            array = _array(v, card(k))
            return Layout("array", *_extent(array), array=array)
        case Seq(e, int(cap)):
            return _counted_layout(e, cap)
        case BagOf(e, int(cap)):
            return _counted_layout(e, cap)
        case Set(e, cap):
            if is_mask(t):
                n = card(e)
                return Layout("mask", n if n <= WORD else _round(n), max(1, -(-n // WORD)))
            if not isinstance(cap, int):
                raise TooWide(f"{show(t)} over {card(e):,} possible elements")
            return _counted_layout(e, cap)
    raise TooWide(show(t))


@dataclass(frozen=True)
class _UnionPayload(Type):
    """Space for a value of any one of these types: the payload of a union."""

    types: tuple[Type, ...]


@memoized_in_tree
def is_mask(t: Type) -> bool:
    """Is this set stored as one bit for each possible element? Raises TooWide.

    A set with a capacity is stored that way only if a list would not be smaller.
    """
    assert isinstance(t, Set)
    n = card(t.elem)
    if n > MASK_BITS and t.cap is None:
        raise TooWide(f"{show(t)} over {n:,} possible elements")
    return is_rankable(t.elem) and (t.cap is None or n <= _slots_bits(t))


def _slots_bits(t: Set) -> int:
    """Returns the bits that a set would take as a length and a list of elements."""
    assert isinstance(t.cap, int)
    inner = layout(t.elem)
    return t.cap.bit_length() + t.cap * (inner.bits if not inner.wide else inner.words * WORD)


def is_number(t: Option) -> bool:
    """Is an optional value stored as one number, with 0 for none?"""
    return is_scalar(t.elem) and card(t) <= 1 << WORD


def is_rankable(t: Type) -> bool:
    """Can its values be numbered from 0 without gaps, to index a mask or a map?"""
    match t:
        # The rank of such a set is its mask.
        case Set(e, None) if card(e) <= WORD and is_rankable(e):
            return True
        case Set() | BagOf():
            return is_tabled(t)
        case Option(e):
            return is_rankable(e)
        case MapOf(_, v):
            return is_rankable(v) and card(t) < 1 << 62
        case Seq(e, _):
            return is_rankable(e) and card(t) < 1 << 62
        case Record(_, fs):
            return all(is_rankable(f) for _, f in fs)
        case Tuple(es):
            return all(map(is_rankable, es))
        case Union(vs):
            return all(map(is_rankable, vs))
    return True


TABLE_LIMIT = 1 << 12  # values of a type whose ranks are in a table


@memoized_in_tree
def is_tabled(t: Type) -> bool:
    """Are the ranks of this type's values looked up in a table?

    There is no formula for sets with a capacity and for bags.
    """
    if isinstance(t, Set) and t.cap is None and card(t.elem) <= WORD and is_rankable(t.elem):
        return False
    return isinstance(t, Set | BagOf) and card(t) <= TABLE_LIMIT


@memoized_in_tree
@cache
def rank_table(t: Type) -> tuple[tuple[Value, ...], dict[Value, int]]:
    """The values of a tabled type in rank order, and the rank of each."""
    ordered = tuple(values(t))
    return ordered, {v: i for i, v in enumerate(ordered)}


def _round(bits: int) -> int:
    """Rounds a number of bits up to whole words."""
    return -(-bits // WORD) * WORD


def _scalar_layout(n: int) -> Layout:
    bits = (n - 1).bit_length() if n else 0
    if bits > MAX_BITS:
        raise TooWide(f"a number of more than {MAX_BITS:,} bits")
    if bits <= WORD:
        return Layout("scalar", bits, 1)
    return Layout("scalar", _round(bits), -(-bits // WORD))


def packed_size(t: Type | int) -> tuple[int, int]:
    """(bits, words) of a type, of the payload of a union, or of a field of `t` bits."""
    if isinstance(t, int):
        return t, 1
    if isinstance(t, _UnionPayload):
        sizes = [packed_size(x) for x in t.types]
        words = max(w for _, w in sizes)
        bits = max(b for b, _ in sizes)
        return (bits, 1) if bits <= WORD else (words * WORD, words)
    inner = layout(t)
    return inner.bits, inner.words


def arrange_parts(
    parts: list[Type | int], whole_words: bool = False, last: Container[int] = ()
) -> tuple[int, int, tuple[Slot, ...]]:
    """Places the parts of a value, and returns (bits, words, slots).

    They share one word if they fit. Otherwise they are placed first-fit, the largest first, and no
    narrow part spans two words.

    whole_words: place them first-fit even if one word would do, as for the variables of a state.
    last: the indices of parts that are placed after all others.
    """
    sizes = [packed_size(p) for p in parts]
    if sum(b for b, _ in sizes) <= WORD and not whole_words:
        slots = []
        at = 0
        for b, _ in sizes:
            slots.append(Slot(0, at))
            at += b
        return at, 1, tuple(slots)
    placed: dict[int, Slot] = {}
    used: list[int] = []  # the bits that are taken in each word
    for i in sorted(range(len(parts)), key=lambda i: (i in last, -sizes[i][0])):
        bits, words = sizes[i]
        if bits > WORD:
            if len(used) + words > MAX_WORDS:
                raise TooWide(f"a state of more than {8 * MAX_WORDS >> 20} MB")
            placed[i] = Slot(len(used), 0)
            used += [WORD] * words
            continue
        word = next((w for w, u in enumerate(used) if u + bits <= WORD), len(used))
        if word == len(used):
            used.append(0)
        placed[i] = Slot(word, used[word])
        used[word] += bits
    words = max(1, len(used))
    return words * WORD, words, tuple(placed[i] for i in range(len(parts)))


def _product_layout(parts: list[Type | int]) -> Layout:
    bits, words, slots = arrange_parts(parts)
    return Layout("product", bits, words, slots)


def _array(e: Type, n: int, slot: Slot = Slot(0, 0)) -> Array:
    """Returns the array of n elements of type e that begins at `slot`."""
    bits, words = packed_size(e)
    if bits > WORD:
        return Array(slot, n, e, bits, words, 0)
    # Either all elements share the first word, or each word takes as many as fit.
    narrow = slot.shift + bits * n <= WORD
    per = max(1, n) if narrow or bits == 0 else WORD // bits
    return Array(slot, n, e, bits, 1, per)


def _extent(a: Array) -> tuple[int, int]:
    """(bits, words) of an array that starts at word 0."""
    if a.per == 0:
        # An array of wide elements counts as wide even if it has none.
        return max(WORD + 1, a.n * a.words * WORD), a.n * a.words
    words = max(1, -(-a.n // a.per))
    return (a.n * a.bits, 1) if words == 1 else (words * WORD, words)


def _counted_layout(e: Type, cap: int) -> Layout:
    """Returns the layout of a length and up to `cap` elements of type e.

    In a narrow value the length comes first. In a wide one it takes the top bits of the last word
    of elements, or a word of its own if they are in use.
    """
    count = cap.bit_length()
    bits, _ = packed_size(e)
    if bits <= WORD and count + bits * cap <= WORD:
        array = _array(e, cap, Slot(0, count))
        return Layout("counted", count + bits * cap, 1, (Slot(0, 0),), array)
    array = _array(e, cap)
    _, words = _extent(array)
    # The product is the bits that the elements take in the last word. Wide elements, for which
    # `per` is 0, never share a word with the length.
    length_fits = array.per and (array.n - (words - 1) * array.per) * array.bits + count <= WORD
    at = Slot(words - 1, WORD - count) if length_fits else Slot(words, 0)
    total = max(2, words + (0 if length_fits else 1))  # a wide value has at least two words
    return Layout("counted", total * WORD, total, (at,), array)
