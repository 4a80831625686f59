"""Expressions → machine code: conditions become jumps, quantifiers become loops, and short loops
are unrolled.

In an unrolled loop every element is a constant, so most of the work is done at compile time.  Other
loops go over set bits or slots.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.core.lower.layout import TooWide, is_mask, is_number, is_rankable, layout
from spectrace.core.lower.packing import StateLayout, pack, unrank
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.operators.table import TRUE, apply, number
from spectrace.engines.native.codegen.costs import QUORUM_BUDGET, CostModel
from spectrace.engines.native.codegen.domains import (
    is_long_conversion,
    is_long_filter,
    match_subsets,
    simplify_full_set,
)
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder
from spectrace.engines.native.codegen.iteration_bounds import INTERRUPTIBLE
from spectrace.engines.native.codegen.lanes import (
    MAX_LINES,
    Lanes,
    Rows,
    evaluate_in_lanes,
    ranges_over_sets,
)
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.numbers import width
from spectrace.engines.native.codegen.operands import Mem, Val, in_memory
from spectrace.engines.native.codegen.values import Values

MAX_ITERATIONS = 1 << 62

Env = dict[str, Val]
Body = Callable[[Val, str], None]

# operators that neither trap nor loop for any arguments
SAFE = {
    "not",
    "eq",
    "lt",
    "add",
    "sub",
    "mul",
    "in_set",
    "field",
    "item",
    "is",
    "project",
    "the",
    "record",
    "tuple",
    "union",
    "inter",
    "diff",
    "len",
}


class ExpressionEmitter(Values):
    """Expressions over a state in memory (`cur`), and for step properties the state after
    (`after`).
    """

    def __init__(
        self, fn: FunctionBuilder, module: ModuleBuilder, state: StateLayout, costs: CostModel
    ) -> None:
        super().__init__(fn, module)
        self.state = state
        self.costs = costs
        self.cur = "%src"
        self.after = "%src"
        self.state_known = False  # does LLVM know enough of the state to remove most branches?

    # values

    def value(self, e: ir.Expr, env: Env) -> Val:
        """The value of a total expression."""
        match e:
            case ir.Const():
                return self.constant(e.type, e.value)
            case ir.Local():
                return env[e.name]
            case ir.Read():
                slot = self.state.slots[e.var]
                return Val(
                    e.type, mem=Mem(self.after if e.primed else self.cur, slot.word, slot.shift)
                )
            case ir.Apply() if (other := _fits_without_union(e)) is not None:
                return self.value(other, env)
            case ir.Apply():
                return self.apply(e, [self.value(a, env) for a in e.args])
            case ir.Let():
                return self.value(e.body, {**env, e.name: self.loaded(self.value(e.value, env))})
            case ir.Fit():
                return self.convert(self.value(e.value, env), e.type)
            case ir.If() if isinstance(e.type, types.Bool) and self.simple(e):
                c, a, b = (self.bit(self.value(x, env)) for x in (e.cond, e.then, e.orelse))
                return Val(e.type, self._select(c, a, b))
            case ir.If() | ir.Quant() if isinstance(e.type, types.Bool):
                return self._by_jumps(e, env)
            case ir.If():
                return self._if(e, env)
            case ir.SetOf():
                return self._set_of(e, env)
            case ir.Mapping():
                return self._mapping(e, env)
            case ir.Fold():
                return self._fold(e, env)
        raise AssertionError(e)

    def apply(self, e: ir.Apply, args: list[Val]) -> Val:
        """The machine code of an operator, from its row in the operator table."""
        native = TABLE[e.op].native
        assert native, e.op
        try:
            out = native(self, e, *args)
        except TooWide as why:
            why.span = why.span or e.span
            raise
        return out if isinstance(out, Val) else Val(e.type, out)

    def _select(self, c: Bit, a: Bit, b: Bit) -> Bit:
        """A select, not an `and`: the side that is not chosen may be poison (a shift out of
        range).
        """
        return a if a is b else self.fn.select1(c, a, b)

    def simple(self, e: ir.Expr) -> bool:
        """Is it cheap, and safe to compute even if the result is not needed?"""
        match e:
            case ir.Const() | ir.Local() | ir.Read():
                return True
            case ir.If():
                return self.simple(e.cond) and self.simple(e.then) and self.simple(e.orelse)
            case ir.Apply():
                safe = e.op in SAFE or (
                    e.op == "index"
                    and isinstance(e.args[0].type, types.MapOf)
                    and types.is_scalar(e.args[1].type)
                )
                return (
                    safe
                    and not any(in_memory(a.type) for a in e.args)
                    and all(map(self.simple, e.args))
                )
            case ir.Fit():
                return (
                    self.simple(e.value)
                    and _is_single_number(e.type)
                    and _is_single_number(e.value.type)
                )
        return False

    def _by_jumps(self, e: ir.Expr, env: Env) -> Val:
        cell = self.fn.alloca()
        yes, no, done = (self.fn.fresh(x) for x in ("yes", "no", "done"))
        self.branch(e, yes, no, env)
        for label, bit in ((yes, 1), (no, 0)):
            self.fn.label(label)
            self.fn.store(bit, cell)
            self.fn.jump(done)
        self.fn.label(done)
        return Val(e.type, self.fn.icmp("ne", self.fn.load(cell), 0))

    def _if(self, e: ir.If, env: Env) -> Val:
        out = self.temp(e.type, zero=False)
        then, orelse, done = (self.fn.fresh(x) for x in ("then", "else", "done"))
        self.branch(e.cond, then, orelse, env)
        for label, side in ((then, e.then), (orelse, e.orelse)):
            self.fn.label(label)
            self.write(out, self.convert(self.value(side, env), e.type))
            self.fn.jump(done)
        self.fn.label(done)
        return self.loaded(out)

    def write(self, out: Val, v: Val) -> None:
        """Writes a value to the memory of `out`, made by `temp`."""
        assert out.mem
        if layout(v.type).wide:
            self.store(out.mem, v)
        else:
            self.fn.store(self.raw(v), out.mem.ptr)

    def _set_of(self, e: ir.SetOf, env: Env) -> Val:
        assert isinstance(e.type, types.Set)
        out = self.temp(e.type)

        def body(x: Val, more: str) -> None:
            inner = {**env, e.name: x}
            self._where(e.where, inner, more)
            if in_order:
                self.append(out, x)
            else:
                self.insert(out, self.convert(self.value(e.body, inner), e.type.elem))  # type: ignore[attr-defined]

        in_order = (
            e.body == ir.Local(e.type.elem, e.name)
            and e.domain.type == e.type
            and not is_mask(e.type)
        )
        rounds = self.module.rounds(e.where) + self.module.rounds(e.body)
        self.each_in(
            e.domain,
            3 + self.costs(e.where) + self.costs(e.body),
            self.costs.budget,
            env,
            body,
            rounds=rounds,
        )
        return self.loaded(out)

    def _where(self, cond: ir.Expr, env: Env, more: str) -> None:
        if not (isinstance(cond, ir.Const) and cond.value):
            take = self.fn.fresh("take")
            self.branch(cond, take, more, env)
            self.fn.label(take)

    def _mapping(self, e: ir.Mapping, env: Env) -> Val:
        assert isinstance(e.type, types.MapOf)
        key = e.type.key
        if types.card(key) * (2 + self.costs(e.body)) <= self.costs.budget:
            cells = [
                (i, self.value(e.body, {**env, e.name: self.constant(key, k)}))
                for i, k in enumerate(types.values(key))
            ]
            return self.array(e.type, cells)
        out = self.temp(e.type)
        with self.fn.loop(types.card(key)) as (i, _, _):
            if self.module.rounds(e) > INTERRUPTIBLE:
                self._check_stop()
            self.put(out, i, self.value(e.body, {**env, e.name: self.unrank(i, key)}))
        return self.loaded(out)

    def _fold(self, e: ir.Fold, env: Env) -> Val:
        if e.kind in ("union", "concat"):
            out = self.temp(e.type)
            self._gather(e, out, env)
            return self.loaded(out)
        acc = self._place_for(e)
        some = self.fn.alloca()
        self.fn.store(0, some)
        assert acc.mem
        if e.kind == "sum":
            self.fn.store(0, acc.mem.ptr, bits=width(e.type))

        def body(x: Val, more: str) -> None:
            inner = {**env, e.name: x}
            self._where(e.where, inner, more)
            self._accumulate(e, acc, some, self.value(e.body, inner), more)

        rounds = self.module.rounds(e.where) + self.module.rounds(e.body)
        self.each_in(
            e.domain,
            5 + self.costs(e.where) + self.costs(e.body),
            self.costs.budget,
            env,
            body,
            rounds=rounds,
        )
        return (
            Val(e.type, self.fn.load(acc.mem.ptr, bits=width(e.type)))
            if e.kind == "sum"
            else self.loaded(acc)
        )

    def _gather(self, e: ir.Expr, out: Val, env: Env) -> None:
        """Adds the elements of a set or sequence to another one in memory."""
        elem = out.type.elem  # type: ignore[attr-defined]
        add = self.insert if isinstance(out.type, types.Set) else self.append

        def body(x: Val, more: str) -> None:
            assert isinstance(e, ir.SetOf | ir.Fold)
            inner = {**env, e.name: x}
            self._where(e.where, inner, more)
            if isinstance(e, ir.SetOf):
                add(out, self.convert(self.value(e.body, inner), elem))
            else:
                self._gather(e.body, out, inner)

        match e:
            case ir.SetOf() | ir.Fold(kind="union" | "concat"):
                rounds = self.module.rounds(e.where) + self.module.rounds(e.body)
                self.each_in(
                    e.domain,
                    5 + self.costs(e.where) + self.costs(e.body),
                    self.costs.budget,
                    env,
                    body,
                    rounds=rounds,
                )
            case ir.Apply(op="set" | "seq"):
                for a in e.args:
                    add(out, self.convert(self.value(a, env), elem))
            case _:
                with self.each(self.value(e, env)) as (y, _):
                    add(out, self.convert(y, elem))

    def _place_for(self, e: ir.Fold) -> Val:
        """Memory for the accumulator.

        A sum is stored as a number, which may need more than its packed bits.
        """
        return (
            Val(e.type, mem=Mem(self.fn.alloca(width(e.type) // 64)))
            if e.kind == "sum"
            else self.temp(e.type)
        )

    def _accumulate(self, e: ir.Fold, acc: Val, some: str, v: Val, more: str) -> None:
        assert acc.mem
        if e.kind == "sum":
            bits = width(e.type)
            total = self.fn.bin(
                "add", self.fn.load(acc.mem.ptr, bits=bits), self.number(v, bits), bits
            )
            self.fn.store(total, acc.mem.ptr, bits=bits)
            return
        if e.kind == "only":
            self.write(acc, self.convert(v, e.type))
            return
        test = self.fn.fresh("test")
        take = self.fn.fresh("take")
        self.fn.branch(self.fn.icmp("eq", self.fn.load(some), 0), take, test)
        self.fn.label(test)
        old = Val(e.type, mem=acc.mem)
        self.fn.branch(self.less(v, old) if e.kind == "min" else self.less(old, v), take, more)
        self.fn.label(take)
        self.fn.store(1, some)
        self.write(acc, v)

    # conditions as jumps

    def branch(self, e: ir.Expr, yes: str, no: str, env: Env) -> None:
        """Jumps to `yes` if the condition is true, to `no` if not."""
        match e:
            case ir.Const():
                self.fn.jump(yes if e.value else no)
            case ir.If() if not self.simple(e):
                then = self.fn.fresh("then")
                orelse = self.fn.fresh("else")
                first = yes if _is(e.then, True) else no if _is(e.then, False) else then
                second = yes if _is(e.orelse, True) else no if _is(e.orelse, False) else orelse
                self.branch(e.cond, first, second, env)
                for label, side in ((then, e.then), (orelse, e.orelse)):
                    if label in (first, second):
                        self.fn.label(label)
                        self.branch(side, yes, no, env)
            case ir.Apply(op="not"):
                self.branch(e.args[0], no, yes, env)
            case ir.Apply() if (other := _fits_without_union(e)) is not None:
                self.branch(other, yes, no, env)
            case ir.Let():
                inner = {**env, e.name: self.loaded(self.value(e.value, env))}
                self.branch(e.body, yes, no, inner)
            case ir.Quant() if (bit := self.without_jumps(e, env)) is not None:
                self.fn.branch(bit, yes, no)
            case ir.Quant():
                stop, end = (no, yes) if e.kind == "forall" else (yes, no)

                def body(x: Val, more: str) -> None:
                    inner = {**env, e.name: x}
                    good, bad = (more, stop) if e.kind == "forall" else (stop, more)
                    self.branch(e.body, good, bad, inner)

                budget = QUORUM_BUDGET if ranges_over_sets(e) else self.costs.budget
                self.each_in(
                    e.domain,
                    1 + self.costs(e.body),
                    budget,
                    env,
                    body,
                    rounds=self.module.rounds(e.body),
                )
                self.fn.jump(end)
            case _:
                self.fn.branch(self.bit(self.value(e, env)), yes, no)

    def without_jumps(self, e: ir.Quant, env: Env) -> Bit | None:
        """A quantifier without jumps; None if that is impossible or takes too much code."""
        if self.state_known or e.name in self.module.needs_jumps or not self.module.shortcuts.lanes:
            return None
        bit = self._over_sets(e, env) if ranges_over_sets(e) else self._in_lanes(e, env)
        if bit is None:
            self.module.needs_jumps.add(e.name)
        return bit

    def lanes(self, rows: Rows) -> Lanes:
        return Lanes(
            self.fn,
            self.state,
            self.cur,
            self.after,
            rows,
            self.module.extracts,
            self.costs.unoptimised,
        )

    def _in_lanes(self, e: ir.Quant, env: Env) -> Bit | None:
        return evaluate_in_lanes(
            self.lanes,
            e,
            {n: v.const.value for n, v in env.items() if v.const is not None},
            self.costs(e),
        )

    def _over_sets(self, e: ir.Quant, env: Env) -> Bit | None:
        """A quantifier over constant sets, unrolled: in each iteration the lanes are the elements
        of one set.
        """
        assert isinstance(e.domain, ir.Const) and isinstance(e.domain.type, types.Set)
        t = e.domain.type.elem
        mark = len(self.fn.body)
        out: Bit = e.kind == "forall"
        for v in sorted(e.domain.value, key=lambda v: pack(t, v)):
            bit = self.flat(e.body, {**env, e.name: self.constant(t, v)})
            if bit is None or len(self.fn.body) - mark > max(MAX_LINES, self.costs(e)):
                del self.fn.body[mark:]
                return None
            out = self.fn.and1(out, bit) if e.kind == "forall" else self.fn.or1(out, bit)
        return out

    def flat(self, e: ir.Expr, env: Env) -> Bit | None:
        """A condition without jumps, or None."""
        match e:
            case ir.Const():
                return bool(e.value)
            case ir.Quant():
                return self.without_jumps(e, env)
            case ir.Apply(op="not", args=(x,)):
                inner = self.flat(x, env)
                return None if inner is None else self.fn.not1(inner)
            case ir.If():
                found = [self.flat(x, env) for x in (e.cond, e.then, e.orelse)]
                return None if None in found else self._select(*found)  # type: ignore[arg-type]
            case ir.Let() if self.simple(e.value):
                return self.flat(e.body, {**env, e.name: self.loaded(self.value(e.value, env))})
        return self.bit(self.value(e, env)) if self.simple(e) else None

    # loops

    def each_in(
        self,
        domain: ir.Expr,
        cost: int,
        budget: int,
        env: Env,
        body: Body,
        stable: bool = False,
        rounds: int = 0,
    ) -> None:
        """Emits `body(element, label of the next iteration)` for every element of a domain.  cost:
        the size of the body; the loop is unrolled if that fits `budget`.  stable: loop over a copy,
        because the body may write to the domain.  rounds: a bound on the iterations of loops in the
        body.  Raises TooWide.
        """
        if isinstance(domain, ir.Let):
            v = self.value(domain.value, env)
            env = {**env, domain.name: self.snapshot(v) if stable else self.loaded(v)}
            self.each_in(domain.body, cost, budget, env, body, stable, rounds)
            return
        if is_long_conversion(domain):
            to = domain.type.elem  # type: ignore[attr-defined]
            self.each_in(
                domain.value,
                cost,
                budget,
                env,
                lambda x, more: body(self.convert(x, to), more),
                stable,
                rounds,
            )
            return
        domain = simplify_full_set(domain)
        if (
            isinstance(domain, ir.Apply)
            and domain.op == "all"
            and types.card(domain.attr) > MAX_ITERATIONS
        ):
            why = TooWide(f"a loop over {types.card(domain.attr):,} values")
            why.span = domain.span
            raise why
        if self.module.rounds.loop(domain, rounds) > INTERRUPTIBLE:
            body = self._interruptible(body)
        if (whole := match_subsets(domain)) is not None:
            self._each_subset(self.value(whole, env), domain.type.elem, body)  # type: ignore[attr-defined]
        elif is_long_filter(domain) and not stable:
            self._each_kept(domain, cost, budget, env, body, rounds)
        elif self.costs.unrolls(domain, cost, budget):
            self._unrolled(domain, env, body, stable)
        elif isinstance(domain, ir.Apply) and domain.op == "all" and is_rankable(domain.attr):
            with self.fn.loop(types.card(domain.attr)) as (i, more, _):
                body(self.unrank(i, domain.attr), more)
        else:
            d = self.value(domain, env)
            self._looped(self.snapshot(d) if stable else d, body)

    def _each_subset(self, s: Val, t: types.Set, body: Body) -> None:
        """Loops over the subsets of a set, as values of type t.

        Bit k of a counter says whether element k is included.
        """
        if is_mask(t) and not layout(t).wide:
            self._each_submask(self.convert(s, t), body)
            return
        fn = self.fn
        s = self.snapshot(s)
        left = self.fn.alloca()
        fn.store(1, left)
        with self.each(s):
            n = fn.load(left)
            # Saturates: no run lasts that long.
            fn.store(fn.select(fn.icmp("ult", n, MAX_ITERATIONS), fn.bin("shl", n, 1), n), left)
        with fn.loop(fn.load(left)) as (i, more, _):
            subset = self.temp(t)
            fn.store(i, left)
            with self.each(s) as (x, other):
                bits = fn.load(left)
                take = fn.fresh("take")
                fn.store(fn.bin("lshr", bits, 1), left)
                fn.branch(fn.icmp("ne", fn.bin("and", bits, 1), 0), take, other)
                fn.label(take)
                self.insert(subset, x)
            body(self.loaded(subset), more)

    def _each_submask(self, s: Val, body: Body) -> None:
        """Loops over the submasks of a one-word mask."""
        fn = self.fn
        t = s.type
        mask = self.num(s)
        at = fn.alloca()
        fn.store(0, at)
        head, more, done = (fn.fresh(x) for x in ("head", "more", "done"))
        fn.label(head)
        body(Val(t, fn.load(at)), more)
        fn.label(more)
        after = fn.bin("and", fn.bin("sub", fn.load(at), mask), mask)
        fn.store(after, at)
        fn.branch(fn.icmp("eq", after, 0), done, head)
        fn.label(done)

    def _each_kept(
        self, e: ir.SetOf, cost: int, budget: int, env: Env, body: Body, rounds: int
    ) -> None:
        """The elements of a filter, one by one, without making the set."""
        cur = self.cur

        def kept(x: Val, more: str) -> None:
            self.cur = cur  # the previous iteration's body may have changed it
            self._where(e.where, {**env, e.name: x}, more)
            body(x, more)

        rounds += self.module.rounds(e.where)
        self.each_in(e.domain, cost + 1 + self.costs(e.where), budget, env, kept, rounds=rounds)

    def _interruptible(self, body: Body) -> Body:
        """The body of a long loop, with a check whether it should stop."""

        def checked(x: Val, more: str) -> None:
            self._check_stop()
            body(x, more)

        return checked

    def _check_stop(self) -> None:
        """Emits code that returns at once if the function should stop."""
        end = self.fn.fresh("halt")
        go = self.fn.fresh("go")
        self.fn.branch(self._should_stop(), end, go)
        self.fn.label(end)
        self._leave()
        self.fn.label(go)

    def _leave(self) -> None:
        self.fn.leave()

    def _should_stop(self) -> Bit:
        self.module.halts = True
        return self.fn.icmp("ne", self.fn.new("load volatile i64, ptr @halt, align 8"), 0)

    def _unrolled(self, domain: ir.Expr, env: Env, body: Body, stable: bool) -> None:
        t: types.Type = domain.type.elem  # type: ignore[attr-defined]
        if isinstance(domain, ir.Apply) and domain.op == "all":
            self._for_constants(t, list(types.values(t)), body)
        elif isinstance(domain, ir.Const):
            self._for_constants(t, sorted(domain.value, key=lambda v: pack(t, v)), body)
        else:
            d = self.value(domain, env)
            d = self.snapshot(d) if stable else self.loaded(d)
            for i in range(types.card(t)):
                here = self.fn.fresh("here")
                more = self.fn.fresh("more")
                self.fn.branch(self.mask_bit(d, i), here, more)
                self.fn.label(here)
                body(self.constant(t, unrank(t, i)), more)
                self.fn.label(more)

    def _for_constants(self, t: types.Type, vs: list[Any], body: Body) -> None:
        for v in vs:
            more = self.fn.fresh("more")
            body(self.constant(t, v), more)
            self.fn.label(more)

    def _looped(self, d: Val, body: Body) -> None:
        if not isinstance(d.type, types.BagOf):
            with self.each(d) as (x, more):
                body(x, more)
            return
        # equal elements are adjacent: visit only the first
        with self.fn.loop(self.length(d)) as (i, more, _):
            x = self.element(d, i)
            test = self.fn.fresh("test")
            take = self.fn.fresh("take")
            self.fn.branch(self.fn.icmp("eq", i, 0), take, test)
            self.fn.label(test)
            self.fn.branch(self.equal(x, self.element(d, self.fn.bin("sub", i, 1))), more, take)
            self.fn.label(take)
            body(x, more)


def _fits_without_union(e: ir.Apply) -> ir.Expr | None:
    """`fits(s | {x})` for a set with a capacity, as a condition that does not build the union; None
    for other expressions.
    """
    match e:
        case ir.Apply(
            op="fits",
            attr=types.Set(elem, int(cap)),
            args=(ir.Apply(op="union", args=(ir.Read(type=types.Set() as t) as s, new)),),
        ):
            if isinstance(new, ir.Apply) and new.op == "set" and len(new.args) == 1:
                (x,) = new.args
                if t.elem == elem == x.type and t.cap is not None and t.cap <= cap:  # type: ignore[operator]
                    inside = ir.Apply(types.BOOL, "in_set", (x, s))
                    return ir.If(
                        types.BOOL, apply("lt", apply("len", s), number(cap)), TRUE, inside
                    )
    return None


def _is(e: ir.Expr, value: bool) -> bool:
    return isinstance(e, ir.Const) and e.value is value


def _is_single_number(t: types.Type) -> bool:
    """Are values of this type single numbers?"""
    return is_number(t) if isinstance(t, types.Option) else types.is_scalar(t)
