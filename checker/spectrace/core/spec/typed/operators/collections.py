"""The spec language's operators on maps, sequences and bags.

Each is one of the ROWS at the end (table.py): its name, its documentation, its type rule, and its
meaning in plain Python. A primitive operator also has `native` and `smt`, which call the generators
of machine code and of solver terms. A derived one has `expand`, which rewrites it into other
operators. A partial one has `defined`, which builds the condition under which it has a value.

The functions before ROWS are these parts. A type rule takes the types of the arguments, and
computes the result's `cap` too: the most elements that it can have. Meanings, such as
`_last_meaning`, take the typed node and the values. Expansions, such as `_last_expand`, take the
node and return an expression.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.ir import Apply, Const, Expr, Fold, Local, Quant, SetOf
from spectrace.core.spec.typed.operators.logic import sort_key
from spectrace.core.spec.typed.operators.sets import item_type, one_type
from spectrace.core.spec.typed.operators.table import (
    TRUE,
    Args,
    OperatorRow,
    Undefined,
    apply,
    both,
    either,
    fresh_element,
    is_nonempty,
    number,
    require_kind,
    require_numbers,
    require_type,
)
from spectrace.core.spec.typed.subtyping import (
    TypeMismatch,
    fits,
    is_ordered,
    join,
    max_elements,
    result_set_type,
)
from spectrace.core.spec.typed.values import Bag, Map


def _index(args: Args, _: Any) -> types.Type:
    t = args[0]
    key = args[1]
    if isinstance(t, types.MapOf):
        if not fits(key, t.key):
            raise TypeMismatch(f"a key of type {types.show(t.key)}", 1, types.show(key))
        return t.val
    if isinstance(t, types.Seq):
        require_numbers(args, 1, "a number as the index")
        return t.elem
    raise TypeMismatch("a map or sequence", 0, types.show(t))


def describe_bad_index(index: Any, length: int) -> str:
    """A negative literal has already been added to the length, so its number is not repeated."""
    if index < 0:
        text = f"an index {-index} before the start of a sequence of length {length}"
        return f"{text}; only a negative literal counts from the end"
    return f"index {index} of a sequence of length {length}"


def _at(n: Apply, c: Any, i: Any) -> Any:
    if type(n.args[0].type) is not types.MapOf and not 0 <= i < len(c):
        raise Undefined(describe_bad_index(i, len(c)))
    return c[i]


def _has_index(n: Apply) -> Expr:
    c, i = n.args[:2]
    if isinstance(c.type, types.MapOf):
        return TRUE
    return both(apply("le", number(0), i), apply("lt", i, apply("len", c)))


def _with_index(args: Args, attr: Any) -> types.Type:
    of = _index(args[:2], attr)
    require_type(fits(args[2], of), types.show(of), args[2], 2)
    return args[0]


def _put(n: Apply, c: Any, i: Any, v: Any) -> Any:
    if isinstance(c, Map):
        return c.set(i, v)
    _at(n, c, i)
    return (*c[:i], v, *c[i + 1 :])


def _map(t: types.Type) -> types.MapOf:
    return require_kind(t, types.MapOf, "a map")


def _values(args: Args, _: Any) -> types.Type:
    t = _map(args[0])
    try:
        return result_set_type(t.val, types.card(t.key))
    except types.Infinite:
        return types.Set(t.val)


def _values_expand(n: Apply) -> Expr:
    keys = apply("all", attr=_map(n.args[0].type).key)
    k = fresh_element(keys, "k")
    return SetOf(n.type, k.name, keys, TRUE, apply("index", n.args[0], k))


def _seq(t: types.Type, position: int = 0) -> types.Seq:
    return require_kind(t, types.Seq, "a sequence", position)


def _elems(args: Args, _: Any) -> types.Type:
    t = _seq(args[0])
    return result_set_type(t.elem, t.cap) if isinstance(t.cap, int) else types.Set(t.elem)


def _elems_expand(n: Apply) -> Expr:
    domain = apply("indices", n.args[0])
    i = fresh_element(domain, "i")
    return SetOf(n.type, i.name, domain, TRUE, apply("index", n.args[0], i))


def _indices(args: Args, _: Any) -> types.Set:
    cap = _seq(args[0]).cap
    return types.Set(types.Int(0, max(0, cap - 1)) if isinstance(cap, int) else types.Int(0, None))


def _indices_expand(n: Apply) -> Expr:
    return apply("range", number(0), apply("len", n.args[0]))


def _last_meaning(_: Apply, s: tuple[Any, ...]) -> Any:
    if not s:
        raise Undefined("last of an empty sequence")
    return s[-1]


def _last_expand(n: Apply) -> Expr:
    s = n.args[0]
    return apply("index", s, apply("sub", apply("len", s), number(1)))


def _starts_with(args: Args, _: Any) -> types.Type:
    join(_seq(args[0]), _seq(args[1], 1))
    return types.BOOL


def _starts_with_expand(n: Apply) -> Expr:
    s, t = n.args
    domain = apply("indices", t)
    i = fresh_element(domain, "i")
    same_item = apply("eq", apply("index", s, i), apply("index", t, i))
    same = Quant(types.BOOL, "forall", i.name, domain, same_item)
    return both(apply("le", apply("len", t), apply("len", s)), same)


def _build_sequence(t: types.Type, domain: Expr, body: Callable[[Local], Expr]) -> Expr:
    """Builds `[body(i) for i in domain]`, where `domain` is a set of numbers, taken in order."""
    i = fresh_element(domain, "i")
    item = body(i)
    return Fold(t, "concat", i.name, domain, TRUE, Apply(types.Seq(item.type, 1), "seq", (item,)))


def _reversed_expand(n: Apply) -> Expr:
    s = n.args[0]
    last = apply("sub", apply("len", s), number(1))
    return _build_sequence(
        n.type, apply("indices", s), lambda i: apply("index", s, apply("sub", last, i))
    )


def _enumerate_type(args: Args, _: Any) -> types.Type:
    t = _seq(args[0])
    return types.Seq(types.Tuple((_indices(args, _).elem, t.elem)), t.cap)


def _enumerate_expand(n: Apply) -> Expr:
    s = n.args[0]
    return _build_sequence(
        n.type, apply("indices", s), lambda i: apply("tuple", i, apply("index", s, i))
    )


def _zip(args: Args, _: Any) -> types.Type:
    a = _seq(args[0])
    b = _seq(args[1], 1)
    caps = [c for c in (a.cap, b.cap) if isinstance(c, int)]
    return types.Seq(types.Tuple((a.elem, b.elem)), min(caps) if len(caps) == 2 else None)


def _zip_expand(n: Apply) -> Expr:
    a, b = n.args
    both_have = apply("range", number(0), apply("min2", apply("len", a), apply("len", b)))
    return _build_sequence(
        n.type, both_have, lambda i: apply("tuple", apply("index", a, i), apply("index", b, i))
    )


def _sorted_type(args: Args, _: Any) -> types.Type:
    t = args[0]
    require_type(isinstance(t, types.Set | types.Seq), "a set or sequence", t, 0)
    of = t.elem  # type: ignore[attr-defined]
    require_type(is_ordered(of), "ordered values", of, 0)
    return types.Seq(of, max_elements(t) if isinstance(t, types.Set) else t.cap)  # type: ignore[attr-defined]


def _sorted_expand(n: Apply) -> Expr:
    """Expands `sorted`. In a sequence, the index tells the keys of equal items apart."""
    c = n.args[0]
    if isinstance(_seq(n.type).elem, types.Unknown):
        return Const(n.type, ())
    if isinstance(c.type, types.Seq):
        domain = apply("indices", c)
        i = fresh_element(domain, "i")
        item = apply("index", c, i)
        keyed = apply("tuple", apply("tuple", item, i), item)
        return Fold(n.type, "sort", i.name, domain, TRUE, keyed)
    assert isinstance(c.type, types.Set)
    # A "concat" fold takes a set of numbers in ascending order by itself.
    if isinstance(c.type.elem, types.Int) and c.type.cap is None:
        return _build_sequence(n.type, c, lambda x: x)
    x = fresh_element(c, "x")
    return Fold(n.type, "sort", x.name, c, TRUE, apply("tuple", x, x))


def _concat(args: Args, _: Any) -> types.Type:
    for i, a in enumerate(args):
        require_type(isinstance(a, types.Seq | types.Unknown), "a sequence", a, i)
    t = join(*args)
    caps = [getattr(a, "cap", 0) for a in args]
    return types.Seq(t.elem, sum(caps) if all(isinstance(c, int) for c in caps) else None)  # type: ignore[attr-defined]


def _common_item_type(args: Args) -> Args:
    t = join(*args)
    return tuple(types.Seq(t.elem, a.cap) for a in args)  # type: ignore[attr-defined]


def _slice(args: Args, _: Any) -> types.Type:
    t = _seq(args[0])
    require_numbers(args, 1)
    return t


def _slice_meaning(_: Apply, s: tuple[Any, ...], a: int, b: int) -> tuple[Any, ...]:
    if a < 0 or b < min(a, len(s)):
        raise Undefined(f"slice {a}:{b} of a sequence of length {len(s)}")
    return s[a:b]


def _sliceable(n: Apply) -> Expr:
    s, a, b = n.args
    length = apply("len", s)
    return both(apply("le", number(0), a), either(apply("le", a, b), apply("le", length, b)))


def _bag(args: Args) -> types.BagOf:
    """The type of the bag in `f(b, x)`."""
    bag = require_kind(args[0], types.BagOf, "a bag")
    require_type(fits(args[1], bag.elem), f"an element of type {types.show(bag.elem)}", args[1], 1)
    return bag


def _common_element_type(args: Args) -> Args:
    bag = require_kind(args[0], types.BagOf, "a bag")
    t = join(bag.elem, args[1])
    return types.BagOf(t, bag.cap), t


def _count(args: Args, _: Any) -> types.Type:
    cap = _bag(args).cap
    return types.Int(0, cap if isinstance(cap, int) else None)


def _bag_add(args: Args, _: Any) -> types.Type:
    t = _bag(args)
    return types.BagOf(join(t.elem, args[1]), t.cap + 1 if isinstance(t.cap, int) else None)


def _remove(_: Apply, b: Bag, x: Any) -> Bag:
    if x not in b:
        raise Undefined("removal of an element that is not in the bag")
    return b.add(x, -1)


def _is_in_bag(n: Apply) -> Expr:
    return apply("lt", number(0), apply("count", *n.args))


ROWS = [
    OperatorRow(
        "index",
        "`c[i]`: an entry of a map, or of a sequence from 0; an error if i is out of range",
        _index,
        _at,
        native=lambda g, n, c, i: g.index(c, i),
        smt=lambda s, n, c, i: s.index(c, i),
        defined=_has_index,
        fault="index outside the sequence",
        example="[7, 8, 9][1] == 8",
    ),
    OperatorRow(
        "with_index",
        "`c with [i] = v`: a map or sequence with another value at i; "
        "an error if i is out of range",
        _with_index,
        _put,
        native=lambda g, n, c, i, v: g.with_index(c, i, v),
        smt=lambda s, n, c, i, v: s.with_index(c, i, v),
        defined=_has_index,
        fault="index outside the sequence",
        example="(stock with [red] = 0)[red] == 0",
    ),
    OperatorRow(
        "keys",
        "all keys",
        lambda a, _: types.Set(_map(a[0]).key),
        lambda _, m: frozenset(m),
        expand=lambda n: apply("all", attr=_map(n.args[0].type).key),
        call="keys(m)",
        example="keys(stock) == {red, green}",
    ),
    OperatorRow(
        "values",
        "the set of values",
        _values,
        lambda _, m: m.image(),
        expand=_values_expand,
        call="values(m)",
        example="values(stock) == {2}",
    ),
    OperatorRow(
        "elems",
        "the set of elements of a sequence",
        _elems,
        lambda _, s: frozenset(s),
        expand=_elems_expand,
        call="elems(s)",
        example="elems([7, 7, 8]) == {7, 8}",
    ),
    OperatorRow(
        "indices",
        "{0, …, len(s) - 1}",
        _indices,
        lambda _, s: frozenset(range(len(s))),
        expand=_indices_expand,
        call="indices(s)",
        example="indices([7, 8]) == {0, 1}",
    ),
    OperatorRow(
        "last",
        "the last element; an error if the sequence is empty",
        lambda a, _: _seq(a[0]).elem,
        _last_meaning,
        expand=_last_expand,
        defined=lambda n: is_nonempty(n.args[0]),
        fault="last of an empty sequence",
        call="last(s)",
        example="last([7, 8]) == 8",
    ),
    OperatorRow(
        "reversed",
        "the last element first",
        lambda a, _: _seq(a[0]),
        lambda _, s: s[::-1],
        expand=_reversed_expand,
        call="reversed(s)",
        example="reversed([7, 8]) == [8, 7]",
    ),
    OperatorRow(
        "sorted",
        "the elements of a set or sequence in ascending order",
        _sorted_type,
        lambda n, c: tuple(sorted(c, key=sort_key(n.type.elem))),
        expand=_sorted_expand,
        call="sorted(c)",
        example="sorted({9, 7, 8}) == [7, 8, 9]",
    ),
    OperatorRow(
        "enumerate",
        "[(0, s[0]), (1, s[1]), …]",
        _enumerate_type,
        lambda _, s: tuple(enumerate(s)),
        expand=_enumerate_expand,
        call="enumerate(s)",
        example="enumerate([7, 8]) == [(0, 7), (1, 8)]",
    ),
    OperatorRow(
        "zip",
        "[(s[0], t[0]), …], as long as the shorter one",
        _zip,
        lambda _, s, t: tuple(zip(s, t, strict=False)),
        expand=_zip_expand,
        call="zip(s, t)",
        example="zip([1, 2], [red]) == [(1, red)]",
    ),
    OperatorRow(
        "starts_with",
        "are the first elements of s those of t?",
        _starts_with,
        lambda _, s, t: s[: len(t)] == t,
        expand=_starts_with_expand,
        call="starts_with(s, t)",
        share=_common_item_type,
        example="starts_with([7, 8, 9], [7, 8])",
    ),
    OperatorRow(
        "seq",
        "`[a, b, …]`: the sequence of these",
        lambda args, _: types.Seq(item_type(args), len(args)),
        lambda _, *xs: tuple(xs),
        native=lambda g, n, *xs: g.seq_literal(n.type, xs),
        smt=lambda s, n, *xs: s.seq_literal(n.type, xs),
        share=one_type,
        example="[7, 7] != [7]",
    ),
    OperatorRow(
        "concat",
        "`s + t`: one sequence after the other",
        _concat,
        lambda _, a, b: a + b,
        native=lambda g, n, a, b: g.seq_concat(n.type, a, b),
        smt=lambda s, n, a, b: s.seq_concat(n.type, a, b),
        share=_common_item_type,
        example="[7] + [8, 9] == [7, 8, 9]",
    ),
    OperatorRow(
        "slice",
        "`s[a:b]`: from a up to b, which count as len(s) if they are larger; "
        "then an error unless 0 <= a <= b",
        _slice,
        _slice_meaning,
        native=lambda g, n, s, a, b: g.seq_slice(n.type, s, a, b),
        smt=lambda s, n, c, a, b: s.seq_slice(n.type, c, a, b),
        defined=_sliceable,
        fault="slice outside the sequence",
        example="[7, 8, 9][1:3] == [8, 9]",
    ),
    OperatorRow(
        "count",
        "how often x is in a bag",
        _count,
        lambda _, b, x: b[x],
        native=lambda g, n, b, x: g.bag_count(b, x),
        smt=lambda s, n, b, x: s.bag_count(b, x),
        call="count(b, x)",
        example="count(jar, red) == 0",
    ),
    OperatorRow(
        "bag_add",
        "b with x once more",
        _bag_add,
        lambda _, b, x: b.add(x),
        native=lambda g, n, b, x: g.bag_add(n.type, b, x),
        smt=lambda s, n, b, x: s.bag_add(n.type, b, x),
        call="add(b, x)",
        share=_common_element_type,
        example="count(add(add(jar, red), red), red) == 2",
    ),
    OperatorRow(
        "bag_remove",
        "b with x once less; an error if x is not in the bag",
        lambda a, _: _bag(a),
        _remove,
        native=lambda g, n, b, x: g.bag_remove(n.type, b, x),
        smt=lambda s, n, b, x: s.bag_remove(n.type, b, x),
        defined=_is_in_bag,
        fault="removal of an element that is not in the bag",
        call="remove(b, x)",
        example="remove(add(jar, red), red) == jar",
    ),
]
