"""The typing rule for `{key: value for …}`.

It is a total map if its key is just the bound names, and these range over whole types without a
filter, as in `{n: 0 for n in Node}`. Any other is a dictionary, made from the set of its pairs.

If a key comes up twice in a sequence, the last value counts. A set has no last one, so different
values are an evaluation error there.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.comprehensions import (
    BOUND_NAME,
    collect_sequence,
    collect_set,
    component_types,
    list_loops,
)
from spectrace.core.spec.language.rules.dictionaries import as_dict, get_part, make_dict
from spectrace.core.spec.language.rules.lookup import all_values
from spectrace.core.spec.language.rules.options import unwrap
from spectrace.core.spec.language.rules.unordered import is_unordered
from spectrace.core.spec.language.rules.views import check_collection
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.typenames import as_expr
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import is_local


def check_mapping(checker: TypeChecker, e: s.Mapping) -> ir.Expr:
    if _has_bound_key(e) and not any(g.where for g in e.generators):
        with _on_trial(checker):
            domains = [_check_keys(checker, g.domain) for g in e.generators]
        if all(isinstance(x, ir.Apply) and x.op == "all" for x in domains):
            return _check_map(checker, e)
    return _check_dictionary(checker, e)


@contextmanager
def _on_trial(checker: TypeChecker) -> Iterator[None]:
    """What is typed within a `with` block reports nothing, and uses up no names."""
    counter = checker.names.counter
    with checker.report.try_out():
        yield
    checker.names.counter = counter


def check_dict_call(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types `dict()`, `dict(other)` and `dict(pairs)`."""
    if not e.args:
        return checker.expr(s.SetOf(e.span, []))
    if len(e.args) > 1:
        return checker.reject("E209", "`dict` takes one argument", e.span, "`dict(pairs)`")
    checker.names.copies.add(e.span)
    return replace(check_entries(checker, e.args[0]), span=e.span)


def check_entries(checker: TypeChecker, e: s.Expr) -> ir.Expr:
    """Types a dictionary, a map, or a collection of pairs, and returns it as a dictionary."""
    value = as_dict(unwrap(checker.orderless(e)), types.Unknown())
    if is_unordered(value.type):
        value = check_collection(checker, e)
    if types.is_dict(value.type) or is_placeholder(value):
        return value
    match value.type:
        case types.Set(types.Tuple((_, _))):
            return make_dict(value, has_unique_keys=False)
        case types.Seq(types.Tuple((_, _))):
            return make_dict(_keep_last_values(checker, value))
    text = f"`{checker.text(e)}` is {value_of_type(value.type)}"
    return checker.reject("E302", text, e.span, "a dictionary, or pairs")


def _list_key_parts(e: s.Mapping) -> list[s.Expr]:
    has_several = sum(len(g.names) for g in e.generators) > 1
    return e.key.items if isinstance(e.key, s.TupleOf) and has_several else [e.key]


def _has_bound_key(e: s.Mapping) -> bool:
    """Is the key exactly the bound names, in order?"""
    written = [x.name if isinstance(x, s.Name) else "" for x in _list_key_parts(e)]
    return written == [n.name for g in e.generators for n in g.names]


def _check_map(checker: TypeChecker, e: s.Mapping) -> ir.Expr:
    """The IR binds one name, the key. Several names stand for the components of that tuple."""
    parts = list[types.Type]()
    names = [n for g in e.generators for n in g.names]
    for g in e.generators:
        t = element(_check_keys(checker, g.domain).type)
        parts += [t] if len(g.names) == 1 else component_types(checker, g.names, g.domain, t)
    key = parts[0] if len(parts) == 1 else types.Tuple(tuple(parts))
    local = ir.Local(
        key, checker.names.fresh("_".join(n.written for n in names)), span=names[0].span
    )
    outer = dict(checker.scope.locals)
    for i, (name, t) in enumerate(zip(names, parts, strict=True)):
        part = local if len(names) == 1 else ir.Apply(t, "item", (local,), i, span=name.span)
        checker.stands_for(name, part, BOUND_NAME)
    # The key is not typed as an expression, so its uses of the names are recorded here.
    for x, name in zip(_list_key_parts(e), names, strict=True):
        checker.names.uses.refer(x.place, name.span)
    body = checker.expr(e.value)
    checker.scope.locals = outer
    if any(isinstance(t, types.Unknown) for t in parts):
        return checker.placeholder(e.span)
    return ir.Mapping(types.MapOf(key, body.type), local.name, body, span=e.span)


def _check_dictionary(checker: TypeChecker, e: s.Mapping) -> ir.Expr:
    pair = s.TupleOf(e.key.span.to(e.value.span), [e.key, e.value])
    with _on_trial(checker):
        is_ordered = all(loop.ordered for loop in list_loops(checker, e.generators))
    collect = collect_sequence if is_ordered and not _has_bound_key(e) else collect_set
    pairs = collect(checker, e.generators, pair, e.span)
    if not isinstance(types.children(pairs.type)[0], types.Tuple):
        return checker.placeholder(e.span)
    if isinstance(pairs.type, types.Seq):
        return make_dict(_keep_last_values(checker, pairs), at=e.span)
    return make_dict(pairs, _has_bound_key(e) or _has_element_as_key(pairs), e.span)


def _has_element_as_key(pairs: ir.Expr) -> bool:
    """Is the key the variable of the only loop, as in `{k: … for k, v in d.items()}`?"""
    match pairs:
        case ir.Let():
            return _has_element_as_key(pairs.body)
        case ir.SetOf(body=ir.Apply(args=(key, _))):
            return is_local(key, pairs.name)
    return False


def _keep_last_values(checker: TypeChecker, sequence: ir.Expr) -> ir.Expr:
    """The set of those pairs of a sequence whose key does not come again."""
    (t,) = types.children(sequence.type)
    kept = ir.Local(sequence.type, checker.names.fresh("pairs"))
    indices = ir.Apply(types.Set(types.INT), "indices", (kept,))
    i, j = (ir.Local(types.INT, checker.names.fresh(name)) for name in "ij")
    own, other = (ir.Apply(t, "index", (kept, x)) for x in (i, j))
    is_same = ir.Apply(types.BOOL, "eq", (get_part(own, 0), get_part(other, 0)))
    is_no_later = ir.If(types.BOOL, is_same, ir.Apply(types.BOOL, "le", (j, i)), TRUE)
    is_last = ir.Quant(types.BOOL, "forall", j.name, indices, is_no_later)
    last = ir.SetOf(types.Set(t), i.name, indices, is_last, own)
    return ir.Let(last.type, kept.name, sequence, last, span=sequence.span)


def _check_keys(checker: TypeChecker, e: s.Expr) -> ir.Expr:
    """Types the keys of a map. A range between constants stands for the type of these numbers."""
    domain = checker.domain(e)
    if not (
        isinstance(domain, ir.Apply)
        and domain.op in ("span", "range")
        and all(map(_is_constant, domain.args))
    ):
        return domain
    low, high = domain.args
    # "span" includes its upper bound, as a range type does, but "range" does not.
    if domain.op == "range":
        high = ir.Apply(types.INT, "sub", (high, ir.Const(types.INT, 1)), span=high.span)
    t = types.Int(_range_bound(low), _range_bound(high))
    is_empty = isinstance(t.lo, int) and isinstance(t.hi, int) and t.lo > t.hi
    return domain if is_empty else all_values(checker, t, e)


def _is_constant(e: ir.Expr) -> bool:
    """Can `e` be a bound of a range type?"""
    if isinstance(e, ir.Apply):
        return e.op in ("add", "sub", "mul", "neg") and all(map(_is_constant, e.args))
    return isinstance(e, ir.Const | ir.Param | ir.Size) and isinstance(e.type, types.Int)


def _range_bound(e: ir.Expr) -> int | ir.Expr:
    """`e` as a bound of a range type, with constants folded."""
    if isinstance(e, ir.Apply):
        args = [_range_bound(a) for a in e.args]
        if all(isinstance(a, int) for a in args):
            return int(TABLE[e.op].meaning(e, *args))
        return ir.Apply(types.INT, e.op, tuple(map(as_expr, args)), span=e.span)
    return int(e.value) if isinstance(e, ir.Const) else e
