"""Translates the methods that change a collection, and `del`, to assignments.

`q.append(x)` is `q := q + [x]`. The errors that Python raises are evaluation errors. A result, as
that of `q.pop()`, is kept in a `let` before the assignment.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.assignments import Assignments
from spectrace.core.spec.language.actions.loops import keep_value
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.rules.coercion import retype
from spectrace.core.spec.language.rules.comprehensions import as_sequence
from spectrace.core.spec.language.rules.dictionaries import look_up
from spectrace.core.spec.language.rules.indexing import get_negative
from spectrace.core.spec.language.rules.mappings import check_entries
from spectrace.core.spec.language.rules.methods import (
    MethodCall,
    MethodRule,
    combine_sets,
    fail_unless,
    find_rule,
    find_symmetric_difference,
    get_or_default,
)
from spectrace.core.spec.language.rules.operators import check_merge
from spectrace.core.spec.language.rules.options import unwrap
from spectrace.core.spec.language.rules.repetition import make_name
from spectrace.core.spec.language.scope import LET_NAME, LocalName
from spectrace.core.spec.language.syntax.trees import is_change
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import elem
from spectrace.core.spec.typed.traversal import assigned_variables

ZERO, ONE = ir.Const(types.INT, 0), ir.Const(types.INT, 1)


@dataclass
class Change(MethodCall):
    """A call of a method that changes its object. Its rule returns the object's new value."""

    out: list[ir.Stmt]  # gets the statements that precede the assignment
    result: ir.Expr | None = None  # what the method returns

    def keep(self, e: ir.Expr) -> ir.Expr:
        """Evaluates an expression before the change."""
        return keep_value(self.checker.names, replace(e, span=e.span or self.e.span), self.out)

    @property
    def old(self) -> ir.Expr:
        return self.copy(self.base)

    def check_argument(self, i: int) -> ir.Expr:
        return self.checker.expr(self.e.args[i])

    def require(self, condition: ir.Expr, text: str) -> None:
        """Fails unless the condition is true. The text is about the object."""
        text = f"`{self.checker.text(self.e.base)}` {text}"
        self.keep(fail_unless(self.checker, condition, text, self.e))


def run_method(infer: Infer, e: s.Method, out: list[ir.Stmt], is_used: bool) -> ir.Expr:
    """Appends the statements of a call. Returns its result if that `is_used`."""
    if e.name.name not in s.CHANGING_METHODS:
        if not isinstance(infer.expr(e).type, types.Unknown):
            text = f"`{e.name.name}(…)` is a value, and it is unused"
            infer.report.error("E421", text, e.span, "a method that changes its object")
        return infer.placeholder(e.span)
    if is_change(e.base) and e.base.name.name == "setdefault" and e.base.args:
        e = replace(e, base=_run_set_default(infer, e.base, out))
    if len(e.args) == 1 and is_change(inner := e.args[0]) and not e.generators:
        with name_value(infer, _run_argument(infer, e.base, inner, out), inner.span) as argument:
            return run_method(infer, replace(e, args=[argument]), out, is_used)
    assignments = Assignments(infer)
    root = assignments.find_root(e.base)
    if root is None:
        return infer.placeholder(e.span)
    infer.scope.ghosts = root[0].ghost and not is_used
    change = Change(infer, e, unwrap(infer.expr(e.base)), out)
    rule = find_rule(change, CHANGING)
    value = rule and rule.check(change)
    infer.scope.ghosts = False
    if value is None:
        return infer.placeholder(e.span)
    assignments.assign(s.Assign(e.span, e.base, ":=", e), out, value)
    infer.names.changes[e.span] = e.name.name
    if e.name.name == "pop" and isinstance(change.result, ir.Local):
        infer.names.removed[change.result.name] = root[0].key
    if is_used and change.result is None:
        text = f"`{e.name.name}` has no result; it changes `{infer.text(e.base)}`"
        return infer.reject("E421", text, e.span, "a statement of its own")
    return change.result or value


@contextmanager
def name_value(infer: Infer, value: ir.Expr, at: Span) -> Iterator[s.Name]:
    """Gives a typed value a name, for use in generated syntax within a `with` block."""
    name = make_name("value", at)
    infer.scope.locals[name.name] = LocalName(value, LET_NAME, name.span)
    yield s.Name(at, name.name)
    del infer.scope.locals[name.name]


def _run_argument(infer: Infer, base: s.Expr, e: s.Method, out: list[ir.Stmt]) -> ir.Expr:
    """Runs `q.pop()` in `base.add(q.pop())`. Python finds the object first, so it must stay."""
    start = len(out)
    value = run_method(infer, e, out, is_used=True)
    with infer.report.try_out():
        read = infer.names.reads(infer.expr(base))
    if not isinstance(base, s.Name) and read & assigned_variables(out[start:]):
        text = f"`{e.name.name}` may change what `{infer.text(base)}` refers to"
        infer.report.error("E421", text, e.span, "a `let` for the argument")
    return value


def _run_set_default(infer: Infer, e: s.Method, out: list[ir.Stmt]) -> s.Expr:
    """Runs the first call of `d.setdefault(k, []).append(x)`, and returns `d[k]` for the second."""
    start = len(out)
    run_method(infer, e, out, is_used=False)
    entry = s.Index(e.span, e.base, e.args[0])
    with infer.report.try_out():
        read = infer.names.reads(infer.expr(entry.index))
    if read & assigned_variables(out[start:]):
        infer.report.error("E421", "`setdefault` may change its own key", e.span, "a `let` for it")
    return entry


def delete(infer: Infer, stmt: s.Delete, out: list[ir.Stmt]) -> None:
    """`del c[i]` is `c.pop(i)`, and `del q[a:b]` leaves what is around the slice."""
    for target in stmt.targets:
        at = target.span
        match target:
            case s.Index():
                run_method(
                    infer, s.Method(at, target.base, s.Ident(at, "pop"), [target.index]), out, False
                )
            case s.Slice():
                _delete_slice(infer, target, out)
            case _:
                infer.report.error("E409", "this cannot be deleted", at, "`del c[i]`")


def _delete_slice(infer: Infer, e: s.Slice, out: list[ir.Stmt]) -> None:
    at = e.span

    def measure(part: s.Expr) -> s.Expr:
        return s.Call(at, s.Ident(at, "len"), [part], built_in=True)

    before = replace(e, low=None, high=e.low or s.Number(at, 0))
    after = replace(e, low=s.Binary(at, "+", measure(before), measure(e)), high=None)
    Assignments(infer).assign(s.Assign(at, e.base, ":=", s.Binary(at, "+", before, after)), out)
    infer.names.changes[at] = "del"


# sequences


def _enclose(c: Change, op: str, x: ir.Expr) -> ir.Expr:
    """The sequence or set of only x, which is to join the object."""
    t = elem(c.base)
    item = retype(x, t) if isinstance(t, types.Option) else retype(unwrap(x), t)
    kind = types.Seq if op == "seq" else types.Set
    return ir.Apply(kind(item.type), op, (item,), span=x.span)


def _append(c: Change) -> ir.Expr:
    return c.apply("concat", c.base, _enclose(c, "seq", c.check_argument(0)))


def _extend(c: Change) -> ir.Expr:
    e = c.e
    items = s.Selection(e.span, e.args[0], e.generators) if e.generators else e.args[0]
    more = as_sequence(unwrap(c.checker.expr(items)))
    if isinstance(more.type, types.Set):
        text = "`extend` would take the order of a set, which has none"
        return c.checker.reject("E410", text, items.span, "a sequence, such as `sorted(…)`")
    return c.apply("concat", c.base, more)


def _splice(c: Change, end: ir.Expr, start: ir.Expr, *between: ir.Expr) -> ir.Expr:
    """`q[:end] + between + q[start:]`"""
    parts = [*between, c.apply("slice", c.old, start, c.apply("len", c.old))]
    value = None if end == ZERO else c.apply("slice", c.old, ZERO, end)
    for part in parts:
        value = c.apply("concat", value, part) if value else part
    assert value
    return value


def _check_position(c: Change) -> ir.Expr:
    """The first argument as an index. A negative one counts from the end."""
    i = c.keep(unwrap(c.check_argument(0)))
    if isinstance(i, ir.Const):
        return i
    from_end = c.apply("add", c.apply("len", c.old), i)
    if get_negative(c.e.args[0]):
        return c.keep(from_end)
    return c.keep(ir.If(types.INT, c.apply("lt", i, ZERO), from_end, i))


def _insert(c: Change) -> ir.Expr:
    i = c.apply("max2", _check_position(c), ZERO)
    return _splice(c, i, i, _enclose(c, "seq", c.check_argument(1)))


def _pop_at(c: Change) -> ir.Expr:
    i = _check_position(c) if c.e.args else c.keep(c.apply("sub", c.apply("len", c.old), ONE))
    c.result = c.keep(c.apply("index", c.old, i) if c.e.args else c.apply("last", c.old))
    return _splice(c, i, c.apply("add", i, ONE)) if c.e.args else c.apply("slice", c.old, ZERO, i)


def _remove_first(c: Change) -> ir.Expr:
    i = c.keep(c.find_first(c.old, c.keep(c.check_argument(0))))
    return _splice(c, i, c.apply("add", i, ONE))


def _call_built_in(name: str) -> Callable[[Change], ir.Expr]:
    def check(c: Change) -> ir.Expr:
        at = c.e.span
        return c.checker.expr(s.Call(at, s.Ident(at, name), [c.e.base, *c.e.args], built_in=True))

    return check


# sets


def _add(c: Change) -> ir.Expr:
    return c.apply("union", c.base, _enclose(c, "set", c.check_argument(0)))


def _without(c: Change, x: ir.Expr) -> ir.Expr:
    return c.apply("diff", c.base, ir.Apply(types.Set(x.type), "set", (x,), span=x.span))


def _remove_element(c: Change) -> ir.Expr:
    x = c.keep(c.check_argument(0))
    c.require(c.apply("member", x, c.old), "does not have this element")
    return _without(c, x)


def _pop_any(c: Change) -> ir.Expr:
    text = "`pop` takes any element of a set, which has no order"
    hint = f"write `choose x in {c.checker.text(c.e.base)}`, and then remove x"
    c.result = c.checker.reject("E410", text, c.e.span, "a sequence", hint)
    return c.result


def _clear(c: Change) -> ir.Expr:
    empty = s.ListOf if isinstance(c.base.type, types.Seq) else s.SetOf
    return c.checker.expr(empty(c.e.span, []))


# dictionaries


def _pop_entry(c: Change) -> ir.Expr:
    key = c.checker.as_key(c.base, c.check_argument(0), c.e.args[0].span)
    c.result = c.keep(get_or_default(c) if len(c.e.args) > 1 else look_up(c.old, key, c.e.span))
    return ir.Apply(c.base.type, "without_key", (c.base, c.copy(key)), span=c.e.span)


def _set_default(c: Change) -> ir.Expr:
    keys, values = types.dict_parts(c.base.type)
    key = c.checker.expr_as(c.e.args[0], keys, "the key")
    c.result = c.keep(c.checker.fit(get_or_default(c), values, "the value", c.e.span))
    return ir.Apply(c.base.type, "with_entry", (c.base, key, c.result), span=c.e.span)


def _update(c: Change) -> ir.Expr:
    return check_merge(c.checker, c.base, check_entries(c.checker, c.e.args[0]), c.e.span)


def _pop_last_entry(c: Change) -> ir.Expr:
    text = "`popitem` takes the last entry, but a dictionary has no order"
    hint = f"write `choose k in {c.checker.text(c.e.base)}`, and then `pop` that key"
    c.result = c.checker.reject("E410", text, c.e.span, "`pop(key)`", hint)
    return c.result


CHANGING: dict[type | str, dict[str, MethodRule[Change]]] = {
    types.DICT: {
        "clear": MethodRule((), _clear),
        "pop": MethodRule(("key", "default?"), _pop_entry),
        "popitem": MethodRule((), _pop_last_entry),
        "setdefault": MethodRule(("key", "default?"), _set_default),
        "update": MethodRule(("other",), _update),
    },
    types.Seq: {
        "append": MethodRule(("x",), _append),
        "clear": MethodRule((), _clear),
        "extend": MethodRule(("items",), _extend, True),
        "insert": MethodRule(("i", "x"), _insert),
        "pop": MethodRule(("i?",), _pop_at),
        "remove": MethodRule(("x",), _remove_first),
        "reverse": MethodRule((), _call_built_in("reversed")),
        "sort": MethodRule(("key = f?",), _call_built_in("sorted")),
    },
    types.Set: {
        "add": MethodRule(("x",), _add),
        "clear": MethodRule((), _clear),
        "difference_update": MethodRule(("…",), combine_sets("diff"), True),
        "discard": MethodRule(("x",), lambda c: _without(c, c.check_argument(0))),
        "intersection_update": MethodRule(("…",), combine_sets("inter"), True),
        "pop": MethodRule((), _pop_any),
        "remove": MethodRule(("x",), _remove_element),
        "symmetric_difference_update": MethodRule(("other",), find_symmetric_difference, True),
        "update": MethodRule(("…",), combine_sets("union"), True),
    },
}
