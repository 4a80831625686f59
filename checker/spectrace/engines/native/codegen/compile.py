"""Program → machine code: the functions that the search calls.

Their ABI: see `Kernel` in searching/partition.py.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from spectrace.core.lower.packing import StateLayout, state_layout
from spectrace.core.lower.program import ErrorSite, Program
from spectrace.core.typed.ir import Check, Expr, If
from spectrace.core.typed.operators.table import FALSE, apply
from spectrace.core.typed.traversal import reads, statements
from spectrace.engines.native.codegen import memos
from spectrace.engines.native.codegen.actions import ActionEmitter
from spectrace.engines.native.codegen.costs import (
    PREDICATE_BUDGET,
    STEP_BUDGET,
    CostModel,
    estimate_step_property_cost,
)
from spectrace.engines.native.codegen.differences import StateDiff
from spectrace.engines.native.codegen.emit import FunctionBuilder
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.filters import find_redundant_filters
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.predicates import Predicates
from spectrace.engines.native.codegen.property_bits import merge_properties
from spectrace.engines.native.codegen.shortcuts import ALL, Shortcuts
from spectrace.engines.native.codegen.signatures import Signatures
from spectrace.engines.native.codegen.standalone import render_module
from spectrace.engines.native.codegen.symmetry import Symmetry, unary
from spectrace.engines.native.codegen.unaffected import find_affected
from spectrace.engines.native.jit.compiled import IMPROVED, MachineCode, Recipe
from spectrace.engines.native.jit.machine import has_fast_bmi2
from spectrace.engines.native.jit.objects import hash_module, load_module

# `event` and `result` have four words.  0: the steps that the bound cut.  1: the number of the
# first fault site + 1.  2: a bit for each false step property.  3 in `event`: the steps, dropped
# self-loops included; in `result`: not 0 if a state without successors is no deadlock.
EXPAND = [
    ("ptr noalias nocapture readonly", "src"),
    ("ptr noalias", "out"),
    ("i64", "cap"),
    ("ptr", "stats"),
    ("ptr", "result"),
]
ACT = [
    ("ptr noalias nocapture readonly", "src"),
    ("ptr noalias", "out"),
    ("i64", "cap"),
    ("i64", "count"),
    ("ptr noalias", "event"),
]
JUDGE = [
    ("ptr noalias nocapture readonly", "src"),
    ("ptr noalias nocapture readonly", "row"),
    ("ptr noalias", "event"),
]
CHECK = [("ptr nocapture readonly", "src"), ("ptr nocapture readonly", "old"), ("i64", "want")]
SUSPECTS = [("ptr noalias nocapture readonly", "rows"), ("i64", "n"), ("i64", "want")]
MEMO = ("ptr noalias", "memo")


class ProgramCompiler:
    """Builds the modules of one program: one for the search and, with symmetry, one for canonical
    forms.  Thus runs with and without symmetry share the cached search module, which is the larger
    one.
    """

    def __init__(
        self,
        program: Program,
        symmetry: bool,
        shortcuts: Shortcuts = ALL,
        places: StateLayout | None = None,
        unoptimised: bool = False,
    ) -> None:
        """places: a state layout to use instead of the default.

        draft: the code will not be optimised.
        """
        program = merge_properties(program)
        self.program = program
        self.module = ModuleBuilder(
            extracts=has_fast_bmi2(), shortcuts=shortcuts, unoptimised=unoptimised
        )
        self.layout = places or state_layout(program.vars)
        self.costs = CostModel(unoptimised=unoptimised)
        self.unoptimised = unoptimised
        # Numbered alike in drafts and optimised code.
        self.sites = {site: i for i, site in enumerate(dict.fromkeys(_sites(program)))}
        self.settled = find_redundant_filters(program)
        self.sorts = program.instance.sorts if symmetry else {}
        self.functions: list[FunctionBuilder] = []
        self.walking = False  # see `generate_ir`

    def build(self) -> list[str]:
        """The modules as LLVM IR."""
        p = self.program
        if estimate_step_property_cost(p.steps, self.costs) > STEP_BUDGET:
            self._judge()
        lines = self._check("check", [q.expr for q in p.predicates])
        if memo := not (self.unoptimised or self.walking):
            self._screen([q.expr for q in p.predicates], lines)
            self._expand_without_memo()
        for i, a in enumerate(p.actions):
            self._action(f"act{i}", a.body, True, memo)
        self._expand(
            "successors" if memo else "expand", [f"act{i}" for i in range(len(p.actions))], memo
        )
        self._action("start", p.initial, False)
        self._expand("initial", ["start"])
        self._touched("touched", [q.expr for q in p.predicates])
        found = [self._text()]
        if self.sorts:
            self.module = ModuleBuilder(
                extracts=has_fast_bmi2(),
                shortcuts=self.module.shortcuts,
                unoptimised=self.unoptimised,
            )
            self.functions = []
            self._symmetry()
            found.append(self._text())
        return found

    def _text(self) -> str:
        return render_module(self.module, *self.functions)

    def _judge(self) -> None:
        fn = FunctionBuilder("judge", JUDGE, "void", "nounwind", "internal")
        gen = ActionEmitter(
            fn, self.module, self.layout, self.costs, self.sites, self.program.steps
        )
        gen.after = "%row"
        gen.cur = "%src"
        gen.judge()
        fn.ret("void")
        self.functions.append(fn)

    def _screen(self, exprs: list[Expr], lines: list[int]) -> None:
        """Emits `screen` and `suspects`, which use the memo to avoid calls of `check`, if the
        predicates cost more than the look-ups.  lines: the length of each predicate's code.
        """
        found = memos.groups(self.layout, exprs)
        covered = [n for k, n in enumerate(lines) if any(bits >> k & 1 for bits in found.values())]
        if sum(covered) > memos.SCREEN_LINES * len(found) and len(found) <= memos.MAX_GROUPS:
            self.functions.append(
                fn := FunctionBuilder("screen", [*CHECK, MEMO], "i64", "nounwind")
            )
            memos.screen(fn, self.module, found)
            self.functions.append(
                fn := FunctionBuilder("suspects", [*SUSPECTS, MEMO], "i64", "nounwind")
            )
            memos.suspects(fn, self.module, found, self.layout.words)

    def _expand_without_memo(self) -> None:
        self.functions.append(fn := FunctionBuilder("expand", EXPAND, "i64", "nounwind"))
        fn.ret(
            "i64 "
            + fn.new(
                "call i64 @successors(ptr %src, ptr %out, i64 %cap, ptr %stats, ptr %result, "
                "ptr null) noinline"
            )
        )

    def _action(self, name: str, body: tuple[Any, ...], is_step: bool, memo: bool = False) -> None:
        fn = FunctionBuilder(name, ACT + [MEMO] * memo, "i64", "nounwind", "internal")
        p = self.program
        gen = ActionEmitter(
            fn,
            self.module,
            self.layout,
            self.costs,
            self.sites,
            find_affected(p.steps, body) if is_step else (),
            p.bound,
            settled=self.settled if is_step else frozenset(),
            starts=not is_step,
            memo=memo,
            walking=self.walking and is_step,
        )
        if not is_step:
            gen.cur = fn.alloca(self.layout.words)
            fn.zero(gen.cur, self.layout.words)
        fn.store("%count", gen.counter)
        gen.action(body)
        fn.ret(f"i64 {fn.load(gen.counter)}")
        self.functions.append(fn)

    def _expand(self, name: str, acts: list[str], memo: bool = False) -> None:
        """Emits a function that calls the action functions `acts`.  It writes the statistics and
        `%result` only if the buffer was large enough.
        """
        fn = FunctionBuilder(name, EXPAND + [MEMO] * memo, "i64", "nounwind")
        walking = self.walking and name != "initial"
        event = fn.alloca(4)
        fn.zero(event, 4)
        rows: Any = 0
        counts: list[Any] = [0]
        kept: list[Any] = [0]
        cut: list[Any] = [0]
        for a in acts:
            args = (
                f"ptr %src, ptr %out, i64 %cap, i64 {fn.num(rows)}, ptr {event}"
                + ", ptr %memo" * memo
            )
            rows = fn.new(f"call i64 @{a}({args})")
            counts.append(fn.load(event, 3) if memo or walking else rows)
            kept.append(rows)
            cut.append(fn.load(event, 0) if self.program.bound is not None else 0)
        full = fn.fresh("full")
        fits = fn.fresh("fits")
        done = fn.fresh("done")
        fn.branch(fn.icmp("ule", rows, "%cap"), fits, full)
        fn.label(fits)
        if memo and acts:
            idle = fn.fresh("idle")
            counted = fn.fresh("counted")
            fn.branch(fn.new("icmp ne ptr %memo, null"), idle, counted)
            fn.label(idle)
            fn.store(fn.bin("sub", counts[-1], rows), "%memo")
            fn.label(counted)
        if walking:
            # a step that changes nothing is no deadlock
            fn.store(fn.zext(fn.icmp("ne", counts[-1], 0)), "%result", 3)
            for i, (steps, changes) in enumerate(
                zip(_increments(fn, counts), _increments(fn, kept), strict=True)
            ):
                fn.store(
                    fn.bin("or", changes, fn.bin("shl", fn.bin("sub", steps, changes), 32)),
                    "%stats",
                    i,
                )
        elif name != "initial":
            for i, (steps, outside) in enumerate(
                zip(_increments(fn, counts), _increments(fn, cut), strict=True)
            ):
                fn.store(
                    fn.bin("add", fn.load("%stats", i), fn.bin("add", steps, outside)), "%stats", i
                )
        self._report(fn, event, counts[-1] if name != "initial" else None)
        fn.jump(done)
        fn.label(full)
        fn.label(done)
        fn.ret(f"i64 {fn.num(rows)}")
        self.functions.append(fn)

    def _report(self, fn: FunctionBuilder, event: str, count: Any) -> None:
        fn.store(fn.bin("add", fn.load("%result", 0), fn.load(event, 0)), "%result", 0)
        old = fn.load("%result", 1)
        fn.store(fn.select(fn.icmp("eq", old, 0), fn.load(event, 1), old), "%result", 1)
        fn.store(fn.bin("or", fn.load("%result", 2), fn.load(event, 2)), "%result", 2)
        if count is None:
            return
        stuck = fn.fresh("stuck")
        done = fn.fresh("moves")
        fn.branch(fn.icmp("eq", count, 0), stuck, done)
        fn.label(stuck)
        gen = ExpressionEmitter(fn, self.module, self.layout, self.costs)
        fn.store(fn.zext(gen.bit(gen.value(self.program.terminal, {}))), "%result", 3)
        fn.label(done)

    def _check(self, name: str, exprs: list[Expr]) -> list[int]:
        """Emits a function whose result has bit k set if expression k is in `want` and true in
        `src`.  `old` is null, or a predecessor in which the wanted expressions were false.  This
        method returns the lines of code of each expression.
        """
        fn = FunctionBuilder(name, CHECK, "i64", "nounwind")
        gen = Predicates(
            fn, self.module, self.layout, CostModel(PREDICATE_BUDGET, self.unoptimised)
        )
        rest = []
        lines = [0] * len(exprs)
        for k, e in enumerate(exprs):
            mark = len(fn.body)
            rest += [] if gen.evaluate_if_short(k, e) else [k]
            lines[k] = len(fn.body) - mark
        while rest:
            k = rest.pop(0)
            mark = len(fn.body)
            look = fn.fresh("look")
            hit = fn.fresh("hit")
            after = fn.fresh("after")
            defined = _sharing_condition(exprs, k) if k + 1 in rest else None
            fn.branch(
                fn.icmp("ne", fn.bin("and", "%want", (3 if defined else 1) << k), 0), look, after
            )
            fn.label(look)
            if defined:
                fault = fn.fresh("fault")
                gen.jump_if_true(apply("not", defined.cond), fault)
                k = rest.pop(0)
            gen.jump_if_true(defined.then if defined else exprs[k], hit)
            fn.jump(after)
            if defined:
                fn.label(fault)
                gen.note(k - 1)
                fn.jump(after)
            fn.label(hit)
            gen.note(k)
            fn.label(after)
            lines[k] = len(fn.body) - mark
        fn.ret(f"i64 {fn.num(fn.bin('and', fn.load(gen.found), '%want'))}")
        self.functions.append(fn)
        return lines

    def _touched(self, name: str, exprs: list[Expr]) -> None:
        """Emits a function whose result has bit k set if two states differ in a variable that
        expression k reads.
        """
        fn = FunctionBuilder(
            name,
            [("ptr noalias nocapture readonly", "src"), ("ptr noalias nocapture readonly", "old")],
            "i64",
            "nounwind",
        )
        found: Any = 0
        alike: dict[tuple[int, ...], int] = {}
        for k, e in enumerate(exprs):
            where = self.layout.mask(reads(e))
            alike[where] = alike.get(where, 0) | 1 << k
        different = StateDiff(fn, "%src", "%old", self.layout.words)
        for where, bits in alike.items():
            found = fn.bin(
                "or", found, fn.select(fn.icmp("ne", different.among(where), 0), bits, 0)
            )
        fn.ret(f"i64 {fn.num(found)}")
        self.functions.append(fn)

    def add_predicates(self, name: str, exprs: list[Expr]) -> None:
        """Adds a function like `check` for other expressions."""
        self._check(name, exprs)

    def _symmetry(self) -> None:
        src = ("ptr noalias nocapture readonly", "src")
        for name, extra in (
            ("refine", [("ptr noalias", "colours"), ("ptr noalias", "sig")]),
            ("permute", [("ptr noalias", "perm"), ("ptr noalias", "out")]),
            ("key", [("ptr noalias", "keys")]),
        ):
            if name == "key" and not unary(self.program.vars, self.sorts):
                continue
            fn = FunctionBuilder(name, [src, *extra], "void", "nounwind")
            gen = (Signatures if name == "refine" else Symmetry)(
                fn, self.module, self.layout, self.costs
            )
            gen.sizes = self.sorts
            getattr(gen, name)()
            fn.ret("void")
            self.functions.append(fn)


def _increments(fn: FunctionBuilder, totals: list[Any]) -> list[Any]:
    return [fn.bin("sub", after, before) for before, after in pairwise(totals)]


def _sites(p: Program) -> Iterator[ErrorSite]:
    """The places where a step or an initial value can fault."""
    for body in (p.initial, *(a.body for a in p.actions), *(s.checks for s in p.steps)):
        yield from (ErrorSite.of(s) for s in statements(body) if isinstance(s, Check))


def _sharing_condition(exprs: list[Expr], k: int) -> If | None:
    """Expression k + 1, if it is `c and …` and expression k is `not c`: c is then evaluated once
    for both.
    """
    e = exprs[k + 1] if k + 1 < len(exprs) else None
    return (
        e if isinstance(e, If) and e.orelse == FALSE and exprs[k] == apply("not", e.cond) else None
    )


def compile_program(
    program: Program,
    symmetry: bool,
    extra: dict[str, list[Expr]] | None = None,
    shortcuts: Shortcuts = ALL,
    places: StateLayout | None = None,
    seconds: float = 0.0,
) -> MachineCode:
    """Machine code for a program.

    `seconds`: its expected running time, if known.  Raises TooWide.
    """
    recipe, modules = generate_ir(program, symmetry, extra, shortcuts, places, unoptimised=True)
    drafted = recipe.skips_optimisation(seconds)

    def write() -> list[str]:
        return generate_ir(program, symmetry, extra, shortcuts, places)[1]

    texts = modules if drafted else write()
    return recipe.compiled(
        [load_module(ir, drafted, name) for ir, name in zip(texts, recipe.modules, strict=True)],
        write,
    )


def generate_ir(
    program: Program,
    symmetry: bool,
    extra: dict[str, list[Expr]] | None = None,
    shortcuts: Shortcuts = ALL,
    places: StateLayout | None = None,
    walking: bool = False,
    unoptimised: bool = False,
) -> tuple[Recipe, list[str]]:
    """The modules of a program as LLVM IR.  `extra`: more functions like `check`, by name;
    `places`: a state layout to use instead of the default; `draft`: the modules will not be
    optimised.  Raises TooWide.

    `walking`: for random walks.  `expand` leaves out successors that equal their source, and sets
    the statistics of each action instead of adding to them: the lower 32 bits count its successors,
    the upper ones those that were left out.
    """
    compiler = ProgramCompiler(program, symmetry, shortcuts, places, unoptimised)
    compiler.walking = walking
    for name, exprs in (extra or {}).items():
        compiler.add_predicates(name, exprs)
    modules = compiler.build()
    sites = sorted(compiler.sites, key=lambda s: compiler.sites[s])
    sorts = tuple(compiler.sorts.values())
    functions = ("initial", *IMPROVED, *(extra or {}))
    lines = sum(ir.count("\n") for ir in modules)
    recipe = Recipe(
        compiler.layout,
        sites,
        sorts,
        functions,
        tuple(map(hash_module, modules)),
        lines,
        unoptimised,
    )
    return recipe, modules


__all__ = ["ProgramCompiler", "compile_program", "generate_ir"]
