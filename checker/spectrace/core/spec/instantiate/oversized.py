"""Translates the rest of a step after an overflow, to learn if it ends outside the bound.

With `var x: 0..2`, the value 3 cannot be stored in x. It goes to the hidden variable
`OVERSIZED + "x"`, a sequence of at most one element of a wider type. Later statements are bound
again (binder.py) with that type, so `y := x + 1` becomes, in effect:

    let wide = oversized_x[0] if oversized_x != [] else x
    if wide + 1 fits y:   y := wide + 1
    else:                 oversized_y := [wide + 1]

Nothing in this part of a step fails or blocks. A statement that has no value, such as one that puts
the 3 into a record, is skipped, and sets `UNKNOWN + "y"` for each variable that it may write. So
does one that reads an unknown variable. A false guard ends the step.

The translation runs twice. The first pass finds the types of the hidden variables, and which of
them are read. Only those become part of the state.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial, reduce
from itertools import permutations

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.source import Span
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.network import count_messages
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.semantics.bounds import BEYOND
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit
from spectrace.core.spec.typed.capacities import with_capacities_of
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    is_nonempty,
    number,
)
from spectrace.core.spec.typed.subtyping import (
    TypeMismatch,
    is_subtype,
    join,
    max_elements,
    trim_capacity,
    union_shapes,
    with_sizes_from,
)
from spectrace.core.spec.typed.traversal import (
    Block,
    expressions_of,
    free_names,
    map_expressions,
    parts,
    rewrite,
    statements,
    subst,
)

Types = dict[str, types.Type]
UNKNOWN = f"{BEYOND} unknown "  # + a variable's name: its new value could not be computed
OVERSIZED = f"{BEYOND} value "  # + a variable's name: the value that did not fit it
ENDED = f"{BEYOND} ended"  # has a value once a false guard has ended the step
BOX = "known_"  # + the name of a local: a sequence with its value, unless that is unknown


class WideBinder(Binder):
    """Binds with wider types for some variables. Declared sizes then limit no conversion."""

    is_wide = True

    def __init__(self, binder: Binder, stored: Types) -> None:
        super().__init__(binder.model, binder.sizes)
        self.vars = {name: stored.get(OVERSIZED + name, t) for name, t in binder.vars.items()}
        self.messages = binder.messages
        self.unfolding.depths = binder.unfolding.depths

    def convert(self, e: ir.Expr, t: types.Type, what: str, span: Span | None = None) -> ir.Expr:
        return fit(e, enlarge(t, e.type), what, span)


@dataclass
class HiddenVariables:
    """The hidden variables of overflows, and the expressions that read them."""

    instance: Instance
    binder: Binder
    contents: Types = field(default_factory=dict)
    """The type of the one value that each can hold."""
    needed: set[str] = field(default_factory=set)

    def read(self, name: str, primed: bool = False) -> ir.Expr:
        self.needed.add(name)
        return ir.Read(types.Seq(self.contents[name], 1), name, primed)

    def store(self, name: str, value: ir.Expr, stored: Types) -> Block:
        """Assigns a hidden variable, if anything reads it, and notes that in `stored`."""
        merge_types(stored, {name: value.type})
        merge_types(self.contents, {name: value.type})
        if name not in self.needed:
            return ()
        return (ir.Assign(name, (), apply("seq", fit(value, self.contents[name]))),)

    def clear(self, name: str) -> Block:
        empty = ir.Const(types.Seq(self.contents[name], 1), ())
        return (ir.Assign(name, (), empty),) if name in self.needed else ()

    def read_wide(self, variable: str, t: types.Type) -> ir.Expr:
        """Returns the value of a variable that may have overflowed, converted to type t."""
        oversized = self.read(OVERSIZED + variable)
        plain = ir.Read(self.binder.vars[variable], variable)
        value = fit(apply("index", oversized, number(0)), t)
        return ir.If(t, is_nonempty(oversized), value, fit(plain, t))

    def redirect(self, e: ir.Expr, stored: Types) -> ir.Expr:
        """Makes an expression read the oversized values."""

        def replace_read(read: ir.Expr) -> ir.Expr:
            if isinstance(read, ir.Read) and OVERSIZED + read.var in stored:
                return self.read_wide(read.var, read.type)
            return read

        return rewrite(e, replace_read)

    def find_reads(self, e: ir.Expr, primed: bool = False) -> set[str]:
        """Returns the variables and networks that are read with a prime, or those without."""
        names = {name for part in parts(e) for name in self.find_reads(part, primed)}
        if isinstance(e, ir.Read | ir.Sent) and e.primed == primed:
            names.add(e.var if isinstance(e, ir.Read) else self.instance.messages[e.message].var)
        return names

    def find_writes(self, body: Block) -> Iterator[str]:
        for s in statements(body):
            match s:
                case ir.Assign():
                    yield s.var
                case ir.Send():
                    yield self.instance.messages[s.message].var

    def test_unknown(self, variables: Iterable[str], stored: Types) -> list[ir.Expr]:
        """Returns a test for each of the variables that may be unknown."""
        flags = sorted({UNKNOWN + name for name in variables} & stored.keys())
        return [is_nonempty(self.read(flag)) for flag in flags]

    def test_uncomputable(self, e: ir.Expr, stored: Types) -> list[ir.Expr]:
        """Tests if `e` reads an unknown variable or fails, unless a larger capacity mends that."""
        tests = self.test_unknown(self.find_reads(e), stored)
        checks = TotalExpressions(self.instance, expand=False).uncertain(self.redirect(e, stored))
        fails: ir.Expr = FALSE
        for check in reversed(checks):
            answer = FALSE if check.kind is ir.ErrorKind.OVERFLOW else TRUE
            if answer != fails:
                fails = ir.If(types.BOOL, check.cond, fails, answer)
        return tests if fails == FALSE else [*tests, fails]

    def test_possible(self, e: ir.Expr, truth: bool, stored: Types) -> ir.Expr:
        """Tests if a condition may have a truth value, in Kleene's three-valued logic.

        `not (x > 2 or y > 2)` cannot be true if x is 3, even if y is unknown.
        """
        test = partial(self.test_possible, stored=stored)
        doubts = self.test_uncomputable(e, stored)
        match e if doubts else None:
            case ir.Apply(op="not", args=(operand,)):
                return test(operand, not truth)
            case ir.If(_, cond, ir.Const(value=value), other):  # `or`
                combine = either if value == truth else both
                return combine(test(cond, value == truth), test(other, truth))
            case ir.If(t, cond, then, ir.Const() as orelse):  # `and`, `implies`
                return test(ir.If(t, apply("not", cond), orelse, then), truth)
            case ir.If(_, cond, then, orelse):
                first = both(test(cond, True), test(then, truth))
                return either(first, both(test(cond, False), test(orelse, truth)))
            case ir.Let(_, name, value, body):
                return test(subst(body, {name: value}), truth)
            case ir.Quant(t, kind, name, domain, body):
                kind = "forall" if (kind == "forall") == truth else "exists"
                each = ir.Quant(t, kind, name, self.redirect(domain, stored), test(body, truth))
                return reduce(either, [*self.test_uncomputable(domain, stored), each])
        exact = self.redirect(e if truth else apply("not", e), stored)
        weaker = [test(x, truth) for x in _weaken_limit(e, truth)] if doubts else []
        return reduce(both, [*weaker, reduce(either, [*doubts, exact])])


def _weaken_limit(e: ir.Expr, truth: bool) -> Iterator[ir.Expr]:
    """Yields what an upper limit implies: `x <= 2` for `max(x, y) <= 2` and `x + len(q) <= 2`."""
    if not (isinstance(e, ir.Apply) and e.op in ("lt", "le", "gt", "ge")):
        return
    is_left = (e.op in ("lt", "le")) == truth
    smaller, limit = e.args if is_left else reversed(e.args)
    if isinstance(smaller, ir.Apply) and smaller.op in ("max2", "add"):
        for kept, dropped in permutations(smaller.args):
            least = getattr(dropped.type, "lo", None)
            if smaller.op == "max2" or (isinstance(least, int) and least >= 0):
                yield apply(e.op, kept, limit) if is_left else apply(e.op, limit, kept)


@dataclass
class WideStatements:
    """Translates statements of one action that follow an overflow.

    The methods update `stored`, the hidden variables that may have a value by now, with its type.
    `env` has the types of the locals that were bound since the overflow.
    """

    hidden: HiddenVariables
    test_bound: Callable[[Types], Block]
    """Returns the statements with which the step ends."""
    relevant: set[str]
    """The variables and networks that the bound or the action reads."""
    loops: list[ir.For] = field(default_factory=list)

    def translate(self, body: Block, stored: Types, env: Types) -> Block:
        out: list[ir.Stmt] = []
        for i, narrow in enumerate(body):
            is_effect = isinstance(narrow, ir.Assign | ir.Send)
            if is_effect and self.relevant.isdisjoint(self.hidden.find_writes((narrow,))):
                continue
            s = self._rebind(narrow, stored, env)
            operands = self._gather_operands(s, stored)
            boxed = [name for name in sorted(free_names(operands)) if BOX + name in env]
            boxes = {name: ir.Local(env[BOX + name], BOX + name) for name in boxed}
            unbox = partial(subst, env={x: apply("index", boxes[x], number(0)) for x in boxed})
            tests: list[ir.Expr] = [apply("not", is_nonempty(box)) for box in boxes.values()]
            tests += map(unbox, self.hidden.test_uncomputable(operands, stored))
            if ENDED in stored:
                tests.insert(0, is_nonempty(self.hidden.read(ENDED)))
            if isinstance(s, ir.Send) and self.hidden.instance.model.limited:
                tests.append(self._test_crowded(s))
            s = map_expressions(s, partial(self.hidden.redirect, stored=stored))
            s = map_expressions(s, unbox)
            if isinstance(s, ir.LetStmt):
                let = _box(s, reduce(either, tests)) if tests else s
                env = env | {s.name: s.value.type, let.name: let.value.type}
                out.append(let)
                continue
            # What follows a choice is skipped together with it.
            scope = body[i + 1 :] if isinstance(s, ir.Choose) else ()
            translated = self._translate_one(s, scope, stored, env)
            out += self._skip_if(tests, (narrow, *scope), translated, stored)
            if scope:
                break
        return tuple(out)

    def _test_crowded(self, s: ir.Send) -> ir.Expr:
        """Tests if the message might exceed a declared capacity."""
        binder = self.hidden.binder
        declared = binder.model.network.capacity, binder.model.messages[s.message].cap
        receivers = None if s.to else binder.messages[s.message].to
        copies = types.card(receivers) if receivers else 1
        rooms = [number(binder.evaluate_constant(x) - copies) for x in declared if x]
        tests = [apply("gt", count_messages(binder), room) for room in rooms]
        return reduce(either, tests or [FALSE])

    def _replaces_variable(self, s: ir.Assign) -> bool:
        """Does it assign all of the variable, or all that the acting process has of it?"""
        match s.path:
            case (ir.Local(name="self"),):
                return self.hidden.instance.vars[s.var].keyed
        return not s.path

    def _rebind(self, s: ir.Stmt, stored: Types, env: Types) -> ir.Stmt:
        """Binds the expressions of a statement with wider types, but not its inner blocks."""

        def narrow_local(e: ir.Expr) -> ir.Expr:
            if isinstance(e, ir.Local) and e.name in env:
                return fit(replace(e, type=env[e.name]), e.type)
            return e

        if not (source := self.hidden.binder.get_source(s)):  # as for `discard` and faults
            return map_expressions(s, lambda e: rewrite(e, narrow_local))
        unbound, outer = source
        blocks = {name: getattr(s, name) for name in ("then", "orelse", "body") if hasattr(s, name)}
        (wide,) = WideBinder(self.hidden.binder, stored).block((unbound,), outer | env)
        return replace(wide, **blocks)

    def _gather_operands(self, s: ir.Stmt, stored: Types) -> ir.Expr:
        """Returns an expression that reads and fails like a statement, without its inner blocks."""
        if isinstance(s, ir.Choose):
            return _test_choice(s)
        operands = list(expressions_of(s))
        if isinstance(s, ir.Assign) and not self._replaces_variable(s):
            t = stored.get(OVERSIZED + s.var, self.hidden.binder.vars[s.var])
            operands = [_select(ir.Read(t, s.var), s.path), s.value]
        return apply("tuple", TRUE, *operands)

    def _skip_if(self, tests: list[ir.Expr], narrow: Block, wide: Block, stored: Types) -> Block:
        if not tests:
            return wide
        marks: Block = ()
        for variable in sorted(set(self.hidden.find_writes(narrow))):
            marks += self.hidden.store(UNKNOWN + variable, TRUE, stored)
        return (ir.IfStmt(reduce(either, tests), marks, wide),)

    def _translate_one(self, s: ir.Stmt, scope: Block, stored: Types, env: Types) -> Block:
        match s:
            case ir.Require():
                return (ir.IfStmt(s.cond, (), self._end_step(stored)),)
            case ir.Choose():
                before = dict(stored)
                rest = self.translate(scope, stored, env | {s.name: s.type})
                ending = self._end_step(before)
                merge_types(stored, before)
                return (ir.IfStmt(_test_choice(s), (s, *rest), ending),)
            case ir.Assign():
                is_known = self._replaces_variable(s) and UNKNOWN + s.var in stored
                reset = self.hidden.clear(UNKNOWN + s.var) if is_known else ()
                return (*self._assign(s, stored), *reset)
            case ir.IfStmt():
                other = dict(stored)
                then = self.translate(s.then, stored, env)
                orelse = self.translate(s.orelse, other, env)
                merge_types(stored, other)
                return (replace(s, then=then, orelse=orelse),)
            case ir.For():
                body = self.translate_iteration(s, stored, env | {s.name: elem(s.domain)})
                return (replace(s, body=body), *self.end_loop(s, stored))
        return (s,)

    def translate_iteration(self, loop: ir.For, stored: Types, env: Types) -> Block:
        self.loops.append(loop)
        self.translate(loop.body, stored, env)  # to learn what earlier iterations may have stored
        body = self.translate(loop.body, stored, env)
        self.loops.pop()
        return body

    def end_loop(self, loop: ir.For, stored: Types) -> Block:
        """Makes unknown what an iteration would have skipped, if it had been the last."""
        if isinstance(loop, ir.Loop):
            return ()
        results = set(self.hidden.find_writes((loop,)))
        marks: Block = ()
        for s in statements(loop.body):
            affected = loop.body if isinstance(s, ir.LetStmt) else (s,)
            sources = {x for e in expressions_of(s) for x in self.hidden.find_reads(e)} & results
            if sources != set(self.hidden.find_writes(affected)) or len(sources) > 1:
                tests = self.hidden.test_unknown(sources, stored)
                marks += self._skip_if(tests, affected, (), stored)
        return marks

    def _end_step(self, stored: Types) -> Block:
        return (*self.test_bound(stored), *self.hidden.store(ENDED, TRUE, stored))

    def _assign(self, s: ir.Assign, stored: Types) -> Block:
        name = OVERSIZED + s.var
        old: ir.Expr = ir.Read(self.hidden.binder.vars[s.var], s.var)
        cell = _select(old, s.path).type
        declared = with_capacities_of(cell, s.value.type)
        plain = replace(s, value=fit(s.value, cell, s.var))
        if name not in stored and is_subtype(s.value.type, declared):
            return (plain,)
        fits: ir.Expr = ir.Apply(types.BOOL, "fits", (s.value,), declared)
        if name in stored:
            fits = both(apply("not", is_nonempty(self.hidden.read(name))), fits)
            old = self.hidden.read_wide(s.var, stored[name])
        keys = [key.value if isinstance(key, ir.Fit) else key for key in s.path]
        own = {key.name for key in keys if isinstance(key, ir.Local)}
        t = s.value.type
        for loop in self.loops:
            if loop.name not in own:  # then all iterations may add to one place
                t = _extrapolate(_select(old, s.path).type, t, max_elements(loop.domain.type))
        whole = replace_at(old, s.path, fit(s.value, t))
        return (ir.IfStmt(fits, (plain,), self.hidden.store(name, whole, stored)),)


def _box(let: ir.LetStmt, is_unknown: ir.Expr) -> ir.LetStmt:
    full = apply("seq", let.value)
    return ir.LetStmt(BOX + let.name, ir.If(full.type, is_unknown, ir.Const(full.type, ()), full))


def _extrapolate(old: types.Type, new: types.Type, times: int) -> types.Type:
    """Returns the type after so many additions, if one turns `old` into `new`."""
    times = max(times, 1)
    match old, new:
        case types.Option(x), types.Option(y):
            return types.Option(_extrapolate(x, y, times))
        case types.Int(int(lo), int(hi)), types.Int(int(low), int(high)):
            return types.Int(lo + times * (low - lo), hi + times * (high - hi))
        case types.Set(), types.Set(element, int(size)):
            return trim_capacity(element, times * size)
        case types.BagOf(), types.BagOf(element, int(size)):
            return types.BagOf(element, times * size)
        case types.Seq(_, int(before)), types.Seq(element, int(size)) if size > before:
            return types.Seq(element, before + times * (size - before))
    return new


def _test_choice(s: ir.Choose) -> ir.Expr:
    return ir.Quant(types.BOOL, "exists", s.name, s.domain, s.where)


def merge_types(into: Types, other: Types) -> None:
    for name, t in other.items():
        into[name] = join(into.get(name, t), t)


def enlarge(t: types.Type, value: types.Type) -> types.Type:
    """Returns t with the sizes of another type, but without its `none` or further variants."""
    t = with_sizes_from(value, t)
    if isinstance(value, types.Option) and not isinstance(t, types.Option):
        value = value.elem
    with suppress(TypeMismatch):
        wide = join(t, value)
        if union_shapes(wide) == union_shapes(t):
            return wide
    return t


def _select(e: ir.Expr, path: tuple[ir.Expr | str, ...]) -> ir.Expr:
    for key in path:
        e = build("field", (e,), key) if isinstance(key, str) else build("index", (e, key))
    return e


def replace_at(old: ir.Expr, path: tuple[ir.Expr | str, ...], new: ir.Expr) -> ir.Expr:
    """Returns `old` with a new value at the end of a path, widened to hold it."""
    if not path:
        return fit(new, enlarge(old.type, new.type))
    key = path[0]
    part = replace_at(_select(old, (key,)), path[1:], new)
    if isinstance(key, ir.Expr):
        return build("with_index", (old, key, part))
    assert isinstance(old.type, types.Record)
    fields = dict(old.type.fields) | {key: part.type}
    wide = fit(old, types.Record(old.type.name, tuple(fields.items())))
    return build("with_field", (wide, part), key)
