"""Statements → machine code: an action writes its successors into the output buffer.

The source state is copied there at the first assignment of a path, so a path that is disabled
earlier copies nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any

from spectrace.core.lower.layout import layout
from spectrace.core.lower.packing import StateLayout
from spectrace.core.lower.program import ErrorSite, StepCheck
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators.table import apply
from spectrace.core.typed.traversal import assigned_variables, reads, statements
from spectrace.engines.native.codegen import filter_memos, memos
from spectrace.engines.native.codegen.costs import (
    ACTION_BUDGET,
    STEP_BUDGET,
    CostModel,
    estimate_step_property_cost,
)
from spectrace.engines.native.codegen.differences import StateDiff
from spectrace.engines.native.codegen.emit import UNROLLED_WORDS, Bit, FunctionBuilder, Num, signed
from spectrace.engines.native.codegen.expressions import Env, ExpressionEmitter
from spectrace.engines.native.codegen.filters import is_filter, write_filter
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.operands import Mem, Val
from spectrace.engines.native.codegen.unaffected import is_unaffected
from spectrace.engines.native.kernels.fields import NARROW_WORDS


class ActionEmitter(ExpressionEmitter):
    """Statements: from a source state to successors in the output buffer."""

    def __init__(
        self,
        fn: FunctionBuilder,
        module: ModuleBuilder,
        state: StateLayout,
        costs: CostModel,
        sites: dict[ErrorSite, int],
        steps: tuple[StepCheck, ...] = (),
        bound: ir.Expr | None = None,
        settled: frozenset[ir.Assign] = frozenset(),
        starts: bool = False,
        memo: bool = False,
        walking: bool = False,
    ) -> None:
        """sites: the number of each fault site; new ones are added.  steps: the step properties to
        check.  settled: filters that remove nothing from the source state.  starts: the statements
        build the initial states.  memo: the function has the parameter `%memo`.  walking:
        successors that equal their source are dropped.
        """
        super().__init__(fn, module, state, costs)
        self.sites = sites
        self.steps = steps
        self.bound = bound
        self.starts = starts
        self.settled = settled
        self.memo = memo
        self.walking = walking
        self.body: tuple[ir.Stmt, ...] = ()
        self.written: dict[str, set[str]] = {}  # see _written_beside
        self.dirty = False  # is `cur` the copy in the output buffer, which this path may change?
        self.counter = fn.alloca()  # the number of successors so far

    def action(self, body: tuple[ir.Stmt, ...]) -> None:
        """All successors by one action."""
        self.body = body
        self.written = {}
        end = self.fn.fresh("end")
        self.block(body, {}, end, lambda env: self._commit(end))
        self.fn.label(end)

    def block(
        self, body: tuple[ir.Stmt, ...], env: Env, fail: str, k: Callable[[Env], None]
    ) -> None:
        """Emits the statements, then calls `k` to emit what follows them.  The code jumps to `fail`
        where a path is disabled or done.
        """
        if not body:
            k(env)
            self.fn.jump(fail)
            return
        s = body[0]
        rest = body[1:]
        match s:
            case ir.Require():
                go = self.fn.fresh("go")
                if self.memo and (bit := memos.guard(self, s.cond, env)) is not None:
                    self.fn.branch(bit, go, fail)
                else:
                    self.branch(s.cond, go, fail, env)
                self.fn.label(go)
                self.block(rest, env, fail, k)
            case ir.Check():
                self._check(s, env, fail)
                self.block(rest, env, fail, k)
            case ir.LetStmt():
                v = self.value(s.value, env)
                v = self.snapshot(v) if self.dirty or assigned_variables(rest) else self.loaded(v)
                self.block(rest, {**env, s.name: v}, fail, k)
            case ir.Assign():
                self._assign(s, env)
                self.block(rest, env, fail, k)
            case ir.Choose():
                self._choose(s, rest, env, fail, k)
            case ir.IfStmt():
                self._if_stmt(s, rest, env, fail, k)
            case ir.ForAll():
                self._for_all(s, env, fail)
                self.block(rest, env, fail, k)
            case _:
                raise AssertionError(s)

    def _check(self, s: ir.Check, env: Env, fail: str) -> None:
        bad = self.fn.fresh("fault")
        go = self.fn.fresh("go")
        self.branch(s.cond, go, bad, env)
        self.fn.label(bad)
        self._fault(ErrorSite.of(s))
        self.fn.jump(fail)
        self.fn.label(go)

    def _fault(self, site: ErrorSite) -> None:
        """Records the first fault of the call."""
        code = self.sites.setdefault(site, len(self.sites)) + 1
        old = self.fn.load("%event", 1)
        self.fn.store(self.fn.select(self.fn.icmp("eq", old, 0), code, old), "%event", 1)

    def _should_stop(self) -> Bit:
        """Also stops if the initial states overflow the buffer; the caller then retries with a
        larger one.
        """
        halted = super()._should_stop()
        return (
            halted
            if not self.starts
            else self.fn.or1(halted, self.fn.icmp("ult", "%cap", self.fn.load(self.counter)))
        )

    def _leave(self) -> None:
        """Emits a return; its value, if it has one, is the number of successors so far."""
        if self.fn.returns == "i64":
            self.fn.ret(f"i64 {self.fn.load(self.counter)}")
        else:
            self.fn.leave()

    # choices

    def _choose(
        self, s: ir.Choose, rest: tuple[ir.Stmt, ...], env: Env, fail: str, k: Callable[[Env], None]
    ) -> None:
        if self.dirty:  # all choices start from this state
            kept = self.fn.alloca(self.state.words)
            self.fn.copy(kept, self.cur, self.state.words)
            self.cur = kept
            self.dirty = False
        cur = self.cur

        def body(x: Val, more: str) -> None:
            self.cur = cur
            self.dirty = False
            self.block(rest, {**env, s.name: self.loaded(x)}, more, k)

        cost = 2 + self._rest_cost(rest)
        self.each_in(
            s.domain, cost, ACTION_BUDGET, env, body, rounds=self.module.rounds.block(rest)
        )
        self.cur = cur
        self.dirty = False
        self.fn.jump(fail)

    def _rest_cost(self, rest: tuple[ir.Stmt, ...]) -> int:
        """The cost of the code after a choice, with its own choices unrolled."""
        total = 0
        for i, s in enumerate(rest):
            if isinstance(s, ir.Choose):
                return total + self.costs.loop(
                    s.domain, 2 + self._rest_cost(rest[i + 1 :]), ACTION_BUDGET
                )
            total += self.costs(s)
        return total + 8

    def _if_stmt(
        self, s: ir.IfStmt, rest: tuple[ir.Stmt, ...], env: Env, fail: str, k: Callable[[Env], None]
    ) -> None:
        chooses = any(isinstance(x, ir.Choose) for x in statements((s,)))
        if not chooses and assigned_variables((s,)):
            self._materialise()
        then, orelse, join = (self.fn.fresh(x) for x in ("then", "else", "join"))
        self.branch(s.cond, then, orelse, env)
        cur = self.cur
        dirty = self.dirty
        for label, side in ((then, s.then), (orelse, s.orelse)):
            self.cur = cur
            self.dirty = dirty
            self.fn.label(label)
            if chooses:
                self.block((*side, *rest), env, fail, k)
            else:
                self.block(side, env, fail, lambda _: self.fn.jump(join))
        self.cur = cur
        self.dirty = dirty
        if not chooses:
            self.fn.label(join)
            self.block(rest, env, fail, k)

    def _for_all(self, s: ir.ForAll, env: Env, fail: str) -> None:
        cost = 2 + sum(map(self.costs, s.body))
        if assigned_variables((s,)):
            self._materialise()

        def body(x: Val, more: str) -> None:
            self.block(s.body, {**env, s.name: self.loaded(x)}, fail, lambda _: self.fn.jump(more))

        rounds = self.module.rounds.block(s.body)
        self.each_in(s.domain, cost, self.costs.budget, env, body, stable=True, rounds=rounds)

    # writing

    def _materialise(self) -> None:
        """Copies the current state to the output buffer, where it may be changed."""
        if self.dirty:
            return
        at = self.fn.load(self.counter)
        row = self.fn.new(f"call i64 @llvm.umin.i64(i64 {at}, i64 %cap)")
        to = self.fn.word("%out", self.fn.bin("mul", row, self.state.words))
        self.fn.copy(to, self.cur, self.state.words, NARROW_WORDS)
        # LLVM cannot see values through a copy of many words
        if self.memo and NARROW_WORDS < self.state.words <= UNROLLED_WORDS:
            for word in self._narrow_words(self.state.types):
                self.fn.store(self.fn.load(self.cur, word), to, word)
        self.cur = to
        self.dirty = True

    def _narrow_words(self, variables: Iterable[str]) -> list[int]:
        """The indices of the words that hold those of the variables that fit in one word."""
        narrow = (var for var in variables if not layout(self.state.types[var]).wide)
        return [word for word, mask in enumerate(self.state.mask(narrow)) if mask]

    def _assign(self, s: ir.Assign, env: Env) -> None:
        if self._in_place(s, env):
            return
        if self.module.shortcuts.filters and is_filter(s):
            self._materialise()
            self._filter(s)
            return
        path = [p if isinstance(p, str) else self.loaded(self.value(p, env)) for p in s.path]
        v = self.value(s.value, env)
        if v.mem is not None and (self.dirty or not layout(v.type).wide):
            v = self.snapshot(v)
        self._materialise()
        m = self._place(s.var, path).mem
        assert m
        self.store(m, v)

    def _place(self, var: str, path: list[Any]) -> Val:
        slot = self.state.slots[var]
        v = Val(self.state.types[var], mem=Mem(self.cur, slot.word, slot.shift))
        for p in path:
            v = self.part(v, v.type.index(p)) if isinstance(p, str) else self.index(v, p)  # type: ignore[attr-defined]
        return v

    def _in_place(self, s: ir.Assign, env: Env) -> bool:
        """`x := x | {e}` and similar assignments change x in place, instead of building a new
        collection.  False, and no code, for other assignments.
        """
        e = s.value
        while isinstance(e, ir.Fit) and _collection(e.type) == _collection(e.value.type):
            e = e.value
        if not (
            isinstance(e, ir.Apply)
            and e.op in ("union", "diff", "bag_add", "bag_remove")
            and e.args
        ):
            return False
        old, new = e.args
        while isinstance(old, ir.Fit) and _collection(old.type) == _collection(old.value.type):
            old = old.value
        if not _is_read_of(old, s.var, s.path):
            return False
        if e.op in ("union", "diff"):
            while isinstance(new, ir.Fit) and new.type == new.value.type:
                new = new.value
            if not (isinstance(new, ir.Apply) and new.op == "set") or (
                isinstance(s.value.type, types.Set) and _elements_differ(s.value.type, new.type)
            ):
                return False
            elements = new.args
        else:
            elements = (new,)
        target: types.Type = s.value.type.elem  # type: ignore[attr-defined]
        if any(x.type != target for x in elements):
            return False
        xs = [self.snapshot(self.loaded(self.value(x, env))) for x in elements]
        path = [p if isinstance(p, str) else self.loaded(self.value(p, env)) for p in s.path]
        self._materialise()
        place = self._place(s.var, path)
        for x in xs:
            (self.insert if e.op in ("union", "bag_add") else self.remove)(place, x)
        return True

    def _filter(self, s: ir.Assign) -> None:
        """Calls the function of a filter, unless it cannot remove anything."""
        key = ("filter", s)
        if key not in self.module.filters:
            fn = FunctionBuilder(
                f"filter{len(self.module.filters)}",
                filter_memos.PARAMETERS,
                "void",
                "nounwind",
                "internal",
            )
            self.module.filters[key] = fn
            inner = ExpressionEmitter(fn, self.module, self.state, self.costs)
            inner.cur = "%row"
            slot = self.state.slots[s.var]
            write_filter(
                inner, s.value, Val(s.value.type, mem=Mem("%row", slot.word, slot.shift)), self.memo
            )
            fn.ret("void")
        look, some, after = (self.fn.fresh(x) for x in ("look", "some", "after"))
        # comparing the set would cost as much as filtering it
        if s in self.settled and s.var not in self._written_beside(s):
            self.fn.branch(self._changed(reads(s.value) & self._written_beside(s)), look, after)
            self.fn.label(look)
        if self.memo:  # many sets are empty
            n = self.value(apply("len", ir.Read(s.value.type, s.var)), {})
            self.fn.branch(self.fn.icmp("ne", self.num(n), 0), some, after)
            self.fn.label(some)
        self.fn.line(
            f"call void @{self.module.filters[key].name}(ptr {self.cur}, "
            f"ptr {'%memo' if self.memo else 'null'})"
        )
        self.fn.label(after)

    def _written_beside(self, f: ir.Assign) -> set[str]:
        """The variables written by the action, which may give the filter work to do.

        Filters of the same set do not count.
        """
        if f.var not in self.written:
            self.written[f.var] = assigned_variables(
                s for s in self.body if not (is_filter(s) and s.var == f.var)
            )
        return self.written[f.var]

    def _changed(self, variables: Iterable[str]) -> Bit:
        """Has the step changed any of these variables?"""
        found: Num = 0
        for var in sorted(variables):
            slot = self.state.slots[var]
            for word, mask in self.state.extent(self.state.types[var], slot.word, slot.shift):
                differ = self.fn.bin(
                    "xor", self.fn.load(self.cur, word), self.fn.load("%src", word)
                )
                found = self.fn.bin("or", found, self.fn.bin("and", differ, signed(mask)))
        return self.fn.icmp("ne", found, 0)

    # the end of a path

    def _commit(self, end: str) -> None:
        """Ends a successor: checks step properties and the bound, then counts it unless it is cut
        or dropped.
        """
        self._materialise()
        done = self.fn.fresh("done")
        if self.steps:
            self._judge()
        if self.bound is not None:
            keep = self.fn.fresh("keep")
            cut = self.fn.fresh("cut")
            self.branch(self.bound, keep, cut, {})
            self.fn.label(cut)
            self.fn.store(self.fn.bin("add", self.fn.load("%event", 0), 1), "%event", 0)
            self.fn.jump(done)
            self.fn.label(keep)
        new = self.fn.fresh("new")
        kept = self._differs() if self.walking else self._is_kept(new) if self.memo else True
        if (
            self.state.words > NARROW_WORDS and kept is not True
        ):  # with a branch, the next successor has no data dependency on this one
            self.fn.branch(kept, new, done)
            self.fn.label(new)
            self.fn.line("call void @llvm.sideeffect()")  # or LLVM would remove the jump
            kept = True
        self.fn.store(
            self.fn.bin("add", self.fn.load(self.counter), self.fn.zext(kept)), self.counter
        )
        self.fn.label(done)

    def _differs(self) -> Bit:
        """Does the successor differ from its source?  `%event` counts it either way."""
        fn = self.fn
        masks = self.state.mask(assigned_variables(self.body))
        fn.store(fn.bin("add", fn.load("%event", 3), 1), "%event", 3)
        return fn.icmp("ne", StateDiff(fn, self.cur, "%src", self.state.words).among(masks), 0)

    def _is_kept(self, new: str) -> Bit:
        """Is the successor kept?  A search with a memo drops self-loops, though `%event` still
        counts them.  In a wide state, jumps to `new` early if a one-word variable has changed.
        """
        fn = self.fn
        fn.store(fn.bin("add", fn.load("%event", 3), 1), "%event", 3)
        written = [
            word for word, mask in enumerate(self.state.mask(assigned_variables(self.body))) if mask
        ]
        if len(written) > UNROLLED_WORDS:
            return True
        first = self._narrow_words(assigned_variables(self.body))
        different = fn.zext(fn.new("icmp eq ptr %memo, null"))
        for i, word in enumerate([*first, *(word for word in written if word not in first)]):
            if i == len(first) > 0 and len(written) > NARROW_WORDS:
                fn.branch(fn.icmp("ne", different, 0), new, rest := fn.fresh("rest"))
                fn.label(rest)
            different = fn.bin("or", different, fn.differ(self.cur, "%src", word))
        return fn.icmp("ne", different, 0)

    def _judge(self) -> None:
        """Checks the step properties from the source to the new row.  Short ones are inlined, so
        that LLVM can remove what the action does not affect; otherwise all actions call one shared
        function.
        """
        if estimate_step_property_cost(self.steps, self.costs) > STEP_BUDGET:
            look = self.fn.fresh("look")
            after = self.fn.fresh("after")
            self.fn.branch(
                self._changed(self._step_inputs) if self._step_inputs is not None else True,
                look,
                after,
            )
            self.fn.label(look)
            self.fn.line(f"call void @judge(ptr %src, ptr {self.cur}, ptr %event)")
            self.fn.label(after)
            return
        row = self.cur
        self.after = self.cur
        self.cur = "%src"
        self.state_known = True
        self.judge()
        self.cur = row
        self.state_known = False

    @cached_property
    def _step_inputs(self) -> set[str] | None:
        """The variables that the step properties read and the action writes: a step that changes
        none of them needs no check.  None if every step is checked: without a memo, or if a
        property may be false of a step that changes nothing.
        """
        if not (self.memo and all(is_unaffected(p, set()) for p in self.steps)):
            return None
        return {
            v for p in self.steps for e in (p.expr, *(c.cond for c in p.checks)) for v in reads(e)
        } & assigned_variables(self.body)

    def judge(self) -> None:
        """Sets a bit in word 2 of `%event` for each step property that is false of the step from
        `cur` to `after`.
        """
        for i, p in enumerate(self.steps):
            bad = self.fn.fresh("bad")
            after = self.fn.fresh("after")
            for c in p.checks:
                self._check(c, {}, after)
            self.branch(p.expr, after, bad, {})
            self.fn.label(bad)
            self.fn.store(self.fn.bin("or", self.fn.load("%event", 2), 1 << i), "%event", 2)
            self.fn.label(after)


def _is_read_of(e: ir.Expr, var: str, path: tuple[Any, ...]) -> bool:
    """Is `e` exactly var[path]?"""
    if not path:
        return isinstance(e, ir.Read) and e.var == var and not e.primed
    last = path[-1]
    if not isinstance(e, ir.Apply) or e.op != ("field" if isinstance(last, str) else "index"):
        return False
    same = e.attr == last if isinstance(last, str) else e.args[1] == last
    return same and _is_read_of(e.args[0], var, path[:-1])


def _collection(t: types.Type) -> Any:
    """The type of a set or bag without its capacity."""
    return (type(t), t.elem) if isinstance(t, types.Set | types.BagOf) else t


def _elements_differ(a: types.Type, b: types.Type) -> bool:
    return not (isinstance(b, types.Set) and a.elem == b.elem)  # type: ignore[attr-defined]
