"""Compiles a program (a lowered spec with fixed sizes) to the functions that the search calls.

The search is the same for all specs. It stores states as *rows* of packed words, and knows a spec
only by these functions (`Kernel` in ../searching/worker.py):

    initial      writes the initial rows to `out`
    expand       writes the successors of `src` to `out`, and returns their number
    check        returns a bit for each *predicate* in `want` that is true in `src`
    touched      returns a bit for each predicate that reads a variable changed since `old`
    successors   `expand` with a *memo*, the thread's cache of results (memos.py)
    screen       `check` with a memo; `suspects` selects the rows that need it
    refine, permute, key, rank   the parts of the symmetry reduction (canonical/)

A predicate is a condition to report: an invariant is violated or undefined, or a `reachable`
property is true. `expand` calls one function for each action (actions.py), and adds their counts of
transitions to `stats`. If there are more than `cap` successors, the caller repeats the call with a
larger buffer. Evaluation errors, violated step properties and steps that the state constraint
*cuts* are reported in the words `event` and `result` (events.py). An error is known by the number
of its *site*, its place in the spec.

The result is LLVM IR with a `Recipe`, by which a later run finds the machine code in the cache.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.phases import phase
from spectrace.core.engines.native.codegen.actions import ActionEmitter, ActionOptions, Block
from spectrace.core.engines.native.codegen.canonical.symmetry import (
    Identities,
    emit_key,
    emit_permute,
    has_exact_keys,
)
from spectrace.core.engines.native.codegen.costs import (
    PREDICATE_BUDGET,
    STEP_BUDGET,
    CostModel,
    estimate_step_property_cost,
)
from spectrace.core.engines.native.codegen.differences import StateDiff
from spectrace.core.engines.native.codegen.events import (
    SEED,
    STEP_COUNT,
    SiteNumbers,
    emit_step_checks,
    merge_into_result,
)
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.filters import find_redundant_filters
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, format_num
from spectrace.core.engines.native.codegen.llvm.module import Emitter, ModuleBuilder
from spectrace.core.engines.native.codegen.llvm.shortcuts import ALL, Shortcuts
from spectrace.core.engines.native.codegen.memos import (
    emit_screen,
    emit_suspects,
    group_by_footprint,
    is_worth_screening,
)
from spectrace.core.engines.native.codegen.predicates import emit_check, emit_touched
from spectrace.core.engines.native.codegen.property_bits import merge_properties
from spectrace.core.engines.native.jit.compiled import REPLACEABLE_FUNCTIONS, MachineCode, Recipe
from spectrace.core.engines.native.jit.machine import Effort, has_fast_bmi2
from spectrace.core.engines.native.jit.objects import build_module, hash_module
from spectrace.core.engines.native.kernels.event_fields import (
    CUT,
    EVENT_WORDS,
    IDLE,
    NO_DEADLOCK,
    STUCK,
)
from spectrace.core.engines.vacuity import IDLE_BIT
from spectrace.core.spec.lower.packing import StateLayout, state_layout
from spectrace.core.spec.lower.program import ErrorSite, Program
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import statements

READ_ONLY = "ptr noalias nocapture readonly"
SRC = (READ_ONLY, "src")
OUT = ("ptr noalias", "out")
MEMO = ("ptr noalias", "memo")
# This keeps LLVM from copying words as vectors, which stalls if they were just written one by one.
SCALAR_ATTRIBUTES = "nounwind noimplicitfloat"

# The parameters of each function, as (type, name).
EXPAND = [SRC, OUT, ("i64", "cap"), ("ptr", "stats"), ("ptr", "result")]
ACTION = [SRC, OUT, ("i64", "cap"), ("i64", "count"), ("ptr noalias", "event")]
CHECK_STEP = [SRC, (READ_ONLY, "row"), ("ptr noalias", "event")]
CHECK = [("ptr nocapture readonly", "src"), ("ptr nocapture readonly", "old"), ("i64", "want")]
TOUCHED = [SRC, (READ_ONLY, "old")]
SUSPECTS = [(READ_ONLY, "rows"), ("i64", "n"), ("i64", "want")]
REFINE = [SRC, ("ptr noalias", "colours"), ("ptr noalias", "sig")]
SKETCH = [SRC, ("ptr noalias", "sig")]
PERMUTE = [SRC, ("ptr noalias", "perm"), OUT]
RANK = [SRC, ("ptr noalias", "colours"), ("ptr noalias", "perm"), ("ptr noalias", "image")]
KEY = [SRC, ("ptr noalias", "keys")]


class ProgramCompiler:
    """Builds the modules of a program: one for the search, and one for symmetry if that is used.

    Runs with and without symmetry thus share the cached search module, which is the larger one.
    See `generate_ir` for the arguments.
    """

    def __init__(
        self,
        program: Program,
        symmetry: bool,
        shortcuts: Shortcuts = ALL,
        layout: StateLayout | None = None,
        unoptimised: bool = False,
        walking: bool = False,
    ) -> None:
        # With more properties than a mask has bits, some are merged (property_bits.py).
        self.program = program = merge_properties(program)
        self.layout = layout or state_layout(program.vars)
        self.sorts = program.instance.sorts if symmetry else {}
        self.unoptimised = unoptimised
        self.walking = walking
        self.costs = CostModel(unoptimised=unoptimised)
        # Numbered in advance, so that optimised and unoptimised code agree.
        self.sites = {site: i for i, site in enumerate(dict.fromkeys(_find_sites(program)))}
        self.redundant_filters = find_redundant_filters(program)
        self._start_module(shortcuts)

    def _start_module(self, shortcuts: Shortcuts) -> None:
        self.module = ModuleBuilder(has_fast_bmi2(), shortcuts, self.unoptimised)
        self.functions: list[FunctionBuilder] = []

    def render(self) -> str:
        """The LLVM IR of the functions that were added to the current module."""
        return self.module.render(*self.functions)

    def generate(self, extra: dict[str, list[ir.Expr]]) -> tuple[Recipe, list[str]]:
        """The recipe and the modules, with a further function like `check` for each of `extra`."""
        for name, predicates in extra.items():
            self.add_check(name, predicates)
        modules = self.build()
        recipe = Recipe(
            layout=self.layout,
            sites=list(self.sites),
            sorts=tuple(self.sorts.values()),
            functions=("initial", *REPLACEABLE_FUNCTIONS, *extra),
            modules=tuple(map(hash_module, modules)),
            lines=tuple(text.count("\n") for text in modules),
            unoptimised=self.unoptimised,
        )
        return recipe, modules

    def build(self) -> list[str]:
        """Adds all functions, and returns the modules as LLVM IR."""
        program = self.program
        predicates = [predicate.expr for predicate in program.predicates]
        has_memo = not (self.unoptimised or self.walking)
        self.add_step_check()
        lines = self.add_check("check", predicates)
        if has_memo:
            self._add_screen(predicates, lines)
            self._add_expand_wrapper()
        for i in range(len(program.actions)):
            self.add_action(i, has_memo)
        self.add_expand(has_memo)
        self._add_initial()
        emit_touched(self._add_function("touched", TOUCHED), self.layout, predicates)
        modules = [self.render()]
        if self.sorts:
            modules.append(self._build_symmetry())
        return modules

    def _add_function(
        self, name: str, params: list[tuple[str, str]], returns: str = "i64", linkage: str = ""
    ) -> FunctionBuilder:
        fn = FunctionBuilder(name, params, returns, "nounwind", linkage)
        self.functions.append(fn)
        return fn

    def _make_emitter(self, fn: FunctionBuilder) -> ExpressionEmitter:
        return ExpressionEmitter(fn, self.module, self.layout, self.costs)

    # properties

    def add_check(self, name: str, predicates: list[ir.Expr]) -> list[int]:
        """Adds a function like `check`, and returns the lines of code of each predicate."""
        fn = self._add_function(name, CHECK)
        costs = CostModel(PREDICATE_BUDGET, self.unoptimised)
        return emit_check(ExpressionEmitter(fn, self.module, self.layout, costs), predicates)

    def add_step_check(self) -> None:
        """Adds the function for the step properties, if they are too large to be inlined."""
        if estimate_step_property_cost(self.program.steps, self.costs) > STEP_BUDGET:
            self._add_step_function()

    def _add_step_function(self) -> None:
        fn = self._add_function(self.module.step_function, CHECK_STEP, "void", "internal")
        self._emit_step_function(self._make_emitter(fn), self.sites)

    def _emit_step_function(self, gen: ExpressionEmitter, sites: SiteNumbers) -> None:
        gen.next_row = "%row"
        emit_step_checks(gen, sites, self.program.steps)
        gen.fn.ret("void")

    def _add_screen(self, predicates: list[ir.Expr], lines: list[int]) -> None:
        """Adds `screen` and `suspects`, if the predicates cost more than look-ups in the memo."""
        groups = group_by_footprint(self.layout, predicates)
        if is_worth_screening(groups, lines):
            emit_screen(Emitter(self._add_function("screen", [*CHECK, MEMO]), self.module), groups)
            gen = Emitter(self._add_function("suspects", [*SUSPECTS, MEMO]), self.module)
            emit_suspects(gen, groups, self.layout.words)

    # successors

    def add_action(self, i: int, has_memo: bool = False) -> None:
        """Adds the function `act{i}` for action i of the program."""
        body = self.program.actions[i].body
        options = ActionOptions(
            steps=self.program.steps,
            bound=self.program.bound,
            redundant_filters=self.redundant_filters,
            has_memo=has_memo,
            walking=self.walking,
            max_tries=self.program.instance.max_tries,
            forges=self.program.actions[i].name.startswith("byzantine "),
        )
        self._add_statements(f"act{i}", body, options)

    def _add_statements(self, name: str, body: Block, options: ActionOptions) -> None:
        params = [*ACTION, MEMO] if options.has_memo else ACTION
        gen = self._make_emitter(self._add_function(name, params, linkage="internal"))
        ActionEmitter(gen, body, self.sites, options).emit()

    def _add_initial(self) -> None:
        """Adds `initial`, which is like `expand` but writes the initial states."""
        options = ActionOptions(bound=self.program.bound, is_initial=True)
        self._add_statements("start", self.program.initial, options)
        fn = self._add_function("initial", EXPAND)
        totals = self._call_actions(fn, ["start"], has_memo=False, drops_self_loops=False)
        with _if_buffer_suffices(fn, totals.rows[-1]):
            merge_into_result(fn, totals.event)

    def _add_expand_wrapper(self) -> None:
        """Adds `expand` as a call of `successors` without a memo."""
        fn = self._add_function("expand", EXPAND)
        arguments = "ptr %src, ptr %out, i64 %cap, ptr %stats, ptr %result, ptr null"
        fn.ret("i64 " + fn.emit(f"call i64 @successors({arguments}) noinline"))

    def add_expand(self, has_memo: bool = False) -> None:
        """Adds the function that calls all actions: `expand`, or with a memo `successors`."""
        if has_memo:
            fn = self._add_function("successors", [*EXPAND, MEMO])
        else:
            fn = self._add_function("expand", EXPAND)
        names = [f"act{i}" for i in range(len(self.program.actions))]
        totals = self._call_actions(fn, names, has_memo, has_memo or self.walking)
        with _if_buffer_suffices(fn, totals.rows[-1]):
            if has_memo and names:
                _store_self_loop_count(fn, totals)
            if self.walking:
                _store_walk_statistics(fn, totals)
            else:
                _add_search_statistics(fn, totals, self.program)
            merge_into_result(fn, totals.event)

            # A state without steps is no deadlock if the spec declares it terminal.
            with fn.only_if(fn.is_zero(totals.steps[-1])):
                is_terminal = self._make_emitter(fn).condition(self.program.terminal, {})
                fn.store(fn.zext(is_terminal), "%result", NO_DEADLOCK)
            if self.program.counts_idle or not all(x.is_own for x in self.program.actions):
                self._report_lack_of_progress(fn, totals)

    def _report_lack_of_progress(self, fn: FunctionBuilder, totals: _Totals) -> None:
        """Reports STUCK or IDLE, if no step of the protocol itself changes the state."""
        program = self.program
        own = [i for i, action in enumerate(program.actions) if action.is_own]
        steps, cut = _split_by_action(fn, totals.steps), _split_by_action(fn, totals.cut)
        own_steps = _add_up(fn, [steps[i] for i in own])
        done = fn.fresh("done")
        fn.continue_if(fn.is_zero(_add_up(fn, [cut[i] for i in own])), done)
        has_idle_states = program.counts_idle and bool(own)
        if has_idle_states:
            words = self.layout.words
            ignored = self.layout.mask(program.instance.idle_ghosts)
            with fn.loop(totals.rows[own[-1] + 1]) as (i, _, _):
                diff = StateDiff(fn, fn.word("%out", fn.mul(i, words)), "%src", words)
                compared = tuple(~bits % (1 << 64) for bits in ignored)
                fn.continue_if(fn.is_zero(diff.within(compared)), done)
        else:
            fn.continue_if(fn.is_zero(own_steps), done)
        is_terminal = self._make_emitter(fn).condition(program.terminal, {})
        fn.continue_if(fn.not1(is_terminal), done)
        is_stuck = program.instance.model.is_idle_stuck or fn.is_zero(own_steps)
        fn.store(fn.select(is_stuck, STUCK, 1 if self.walking else IDLE), "%result", NO_DEADLOCK)
        for action in own if self.walking and has_idle_states else ():
            flag = fn.shl(fn.zext(fn.is_nonzero(steps[action])), 32 + IDLE_BIT)
            fn.store(fn.or_(fn.load("%stats", action), flag), "%stats", action)
        fn.label(done)

    def _call_actions(
        self, fn: FunctionBuilder, names: list[str], has_memo: bool, drops_self_loops: bool
    ) -> _Totals:
        """Emits a call of each of these action functions, and returns the running totals."""
        event = fn.alloca(SEED + 1)
        fn.zero(event, EVENT_WORDS)
        if self.walking:
            given = fn.load("%result", NO_DEADLOCK)
            fn.store(fn.select(fn.icmp("ule", given, IDLE), 0, fn.lshr(given, 1)), event, SEED)
        totals = _Totals(event, rows=[0], steps=[0], cut=[0])
        for name in names:
            arguments = f"ptr %src, ptr %out, i64 %cap, i64 {totals.rows[-1]}, ptr {event}"
            if has_memo:
                arguments += ", ptr %memo"
            rows = fn.emit(f"call i64 @{name}({arguments})")
            totals.rows.append(rows)
            # An action that drops self-loops writes fewer rows than it has steps, and counts the
            # steps in `event`.
            totals.steps.append(fn.load(event, STEP_COUNT) if drops_self_loops else rows)
            may_cut = self.program.bound is not None or self.walking  # see drawing.py
            totals.cut.append(fn.load(event, CUT) if may_cut else 0)
        return totals

    # symmetry

    def _build_symmetry(self) -> str:
        self._start_module(self.module.shortcuts)
        self._add_symmetry()
        return self.module.render(*self.functions)

    def _add_symmetry(self) -> None:
        # After an edit of a rule, this module is in the cache.
        from spectrace.core.engines.native.codegen.canonical.ranking import (
            emit_rank,
            is_rank_useful,
        )
        from spectrace.core.engines.native.codegen.canonical.signatures import (
            are_few,
            emit_refine,
            emit_roles,
            emit_sketch,
        )

        functions = [("refine", REFINE, emit_refine), ("permute", PERMUTE, emit_permute)]
        functions.append(("roles", REFINE, emit_roles))
        identities = Identities(self.sorts)
        if are_few(identities):
            functions.append(("sketch", SKETCH, emit_sketch))
        if has_exact_keys(self.program.vars, self.sorts):
            functions.append(("key", KEY, emit_key))
        elif is_rank_useful(self.layout, identities) and not self.unoptimised:
            fn = FunctionBuilder("rank", RANK, "i64", SCALAR_ATTRIBUTES)
            self.functions.append(fn)
            emit_rank(Emitter(fn, self.module), self.layout, identities)
        for name, params, emit_body in functions:
            fn = FunctionBuilder(name, params, "void", SCALAR_ATTRIBUTES)
            self.functions.append(fn)
            emit_body(Emitter(fn, self.module), self.layout, identities)
            fn.ret("void")


@dataclass
class _Totals:
    """The running totals in `expand`: before the first action, and after each."""

    event: str  # the pointer that the actions get as `%event`
    rows: list[Num]  # successors written
    steps: list[Num]  # steps within the bound, including dropped self-loops
    cut: list[Num]  # steps that the bound cut


@contextmanager
def _if_buffer_suffices(fn: FunctionBuilder, rows: Num) -> Iterator[None]:
    """The code in this context runs only if all rows were stored. Then the function returns `rows`.

    Otherwise the caller repeats the call with a larger buffer, so nothing may be counted yet.
    """
    with fn.only_if(fn.icmp("ule", rows, "%cap")):
        yield
    fn.ret(f"i64 {format_num(rows)}")


def _split_by_action(fn: FunctionBuilder, totals: list[Num]) -> list[Num]:
    return [fn.sub(after, before) for before, after in pairwise(totals)]


def _add_up(fn: FunctionBuilder, numbers: list[Num]) -> Num:
    total: Num = 0
    for number in numbers:
        total = fn.add(total, number)
    return total


def _store_self_loop_count(fn: FunctionBuilder, totals: _Totals) -> None:
    """Writes the number of dropped self-loops to word 0 of the memo, if there is one."""
    with fn.only_if(fn.emit("icmp ne ptr %memo, null")):
        fn.store(fn.sub(totals.steps[-1], totals.rows[-1]), "%memo")


def _add_search_statistics(fn: FunctionBuilder, totals: _Totals, program: Program) -> None:
    """Adds the transitions of each action to `%stats`. A fault that is cut has not happened."""
    steps = _split_by_action(fn, totals.steps)
    cut = _split_by_action(fn, totals.cut)
    for i in range(len(steps)):
        taken = fn.add(steps[i], cut[i]) if program.actions[i].is_own else steps[i]
        fn.store(fn.add(fn.load("%stats", i), taken), "%stats", i)


def _store_walk_statistics(fn: FunctionBuilder, totals: _Totals) -> None:
    """Sets `%stats` for each action: its successors in the low half, its self-loops in the high."""
    has_steps = fn.is_nonzero(totals.steps[-1])  # a state with a self-loop is not a deadlock
    fn.store(fn.zext(has_steps), "%result", NO_DEADLOCK)
    steps = _split_by_action(fn, totals.steps)
    rows = _split_by_action(fn, totals.rows)
    for i in range(len(steps)):
        fn.store(fn.or_(rows[i], fn.shl(fn.sub(steps[i], rows[i]), 32)), "%stats", i)


def _find_sites(program: Program) -> Iterator[ErrorSite]:
    """The locations where a step or an initial value can have an evaluation error."""
    bodies = [program.initial]
    bodies += [action.body for action in program.actions]
    bodies += [step.checks for step in program.steps]
    for body in bodies:
        yield from (ErrorSite.of(s) for s in statements(body) if isinstance(s, ir.Check))


@phase("compile")
def compile_program(
    program: Program,
    symmetry: bool,
    extra: dict[str, list[ir.Expr]] | None = None,
    layout: StateLayout | None = None,
    seconds: float = 0.0,
) -> MachineCode:
    """Compiles a program to machine code. Raises TooWide.

    `seconds` is its expected running time, which decides whether optimisation pays off. See
    `generate_ir` for the other arguments.
    """

    def generate_for_optimisation() -> list[str]:
        return generate_ir(program, symmetry, extra, ALL, layout)[1]

    recipe, modules = generate_ir(program, symmetry, extra, ALL, layout, unoptimised=True)
    effort = recipe.choose_effort(seconds)
    if effort is not Effort.NONE:
        # Unrolling may make the IR far longer than was estimated.
        unrolled, modules = generate_ir(program, symmetry, extra, ALL, layout)
        effort = max(Effort.QUICK, unrolled.choose_effort(seconds))
    named = zip(modules, recipe.modules, strict=True)
    loaded = [build_module(text, effort, name) for text, name in named]
    return recipe.link(loaded, generate_for_optimisation)


def generate_ir(
    program: Program,
    symmetry: bool,
    extra: dict[str, list[ir.Expr]] | None = None,
    shortcuts: Shortcuts = ALL,
    layout: StateLayout | None = None,
    walking: bool = False,
    unoptimised: bool = False,
) -> tuple[Recipe, list[str]]:
    """Generates the modules of a program as LLVM IR, with their recipe. Raises TooWide.

    symmetry: also generate the functions for canonical forms.
    extra: further functions like `check`: the predicates of each, by its name.
    shortcuts: the optimisations to apply.
    layout: a state layout to use instead of the default.
    walking: for random walks. `expand` drops self-loops, and overwrites the statistics.
    unoptimised: LLVM will not optimise the modules, so less is unrolled and nothing is memoised.
    """
    compiler = ProgramCompiler(program, symmetry, shortcuts, layout, unoptimised, walking)
    return compiler.generate(extra or {})
