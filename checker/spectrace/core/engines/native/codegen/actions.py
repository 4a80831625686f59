"""Compiles the statements of an action to an LLVM function that writes the action's successors.

A state vector (`row`) is an array of packed words. The function reads the one at `%src`, and
appends one to the buffer `%out` for each path through the action's choices and branches that passes
its guards. Nondeterminism becomes backtracking. A choice is a loop around everything that follows
it, and a failed guard jumps to the next iteration. In pseudocode:

    choose n in S       for n in S:
    require ready[n]        if not ready[n]: continue
    x := n                  out[count] = src; out[count].x = n
                            check the step properties and the bound; count += 1

The source state is copied to the buffer at the first assignment of a path, so a path that is
disabled earlier copies nothing. From then on, expressions read the copy (`gen.row`).

A successor outside the instance's bound is counted in `%event` (events.py), but not kept. `memo` is
the thread's cache for properties (memos.py), and its first word counts dropped self-loops. Only
optimised code has it, so `has_memo` also switches on other optimisations. Values that fit in one
word (narrow ones) and assignments that only remove elements from a set (filters.py) get special
code.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cached_property

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.engines.native.codegen import repeats
from spectrace.core.engines.native.codegen.costs import (
    ACTION_BUDGET,
    STEP_BUDGET,
    estimate_step_property_cost,
)
from spectrace.core.engines.native.codegen.differences import StateDiff
from spectrace.core.engines.native.codegen.drawing import (
    DrawReport,
    draw_each,
    find_drawn_choices,
    find_huge_choices,
    guards_first,
    offer_rarely,
)
from spectrace.core.engines.native.codegen.events import (
    STEP_COUNT,
    SiteNumbers,
    emit_runtime_check,
    emit_step_checks,
)
from spectrace.core.engines.native.codegen.expressions import Env, ExpressionEmitter
from spectrace.core.engines.native.codegen.filters import get_filter_function, is_filter
from spectrace.core.engines.native.codegen.llvm.emit import UNROLLED_WORDS, Bit, Num, signed
from spectrace.core.engines.native.codegen.unaffected import find_affected, is_unaffected
from spectrace.core.engines.native.codegen.values.compounds import get_part
from spectrace.core.engines.native.codegen.values.operands import (
    Mem,
    Val,
    element_type,
    locate_variable,
)
from spectrace.core.engines.native.codegen.values.packed import (
    as_word,
    load_if_small,
    snapshot,
    store,
)
from spectrace.core.engines.native.codegen.values.ranks import get_entry
from spectrace.core.engines.native.codegen.values.updates import insert_element, remove_element
from spectrace.core.engines.native.kernels.event_fields import CUT
from spectrace.core.engines.native.kernels.fields import NARROW_WORDS
from spectrace.core.spec.lower.layout import layout
from spectrace.core.spec.lower.program import StepCheck
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import assigned_variables, reads, statements

Block = tuple[ir.Stmt, ...]
Continuation = Callable[[Env], None]  # emits the code that follows a block


@dataclass(frozen=True)
class ActionOptions:
    """What the function of an action does besides computing successors."""

    steps: tuple[StepCheck, ...] = ()  # the step properties to check, if it may violate one
    bound: ir.Expr | None = None  # successors in which it is false are cut
    # The filters that remove nothing from the source state.
    redundant_filters: frozenset[ir.Assign] = frozenset()
    is_initial: bool = False  # the statements build the initial states
    has_memo: bool = False  # the function has the parameter `%memo`
    walking: bool = False  # for random walks: successors that equal their source are dropped
    max_tries: int | None = None  # of its drawn choices
    forges: bool = False  # it is a step of a Byzantine process


class ActionEmitter:
    """Emits the function of one action: `act(src, out, cap, count, event)`.

    The function appends its successors to the `count` state vectors at `out`, and returns the new
    count. Those beyond `cap` are counted, but all written to one spare state vector.

    `gen` emits expressions, and `fn` single LLVM instructions. `state` says which bits of a state
    vector hold each variable, and `sites` numbers the places at which an evaluation error can
    occur. `fn.label` starts a block, into which the previous one falls unless it has ended with a
    jump.

    `gen.row` and `_writable` describe the point of the code that is being emitted, and not a run of
    it. So whatever emits several continuations of one point, as a branch or a loop does, must reset
    both with `_use_row` after each.
    """

    def __init__(
        self, gen: ExpressionEmitter, body: Block, sites: SiteNumbers, options: ActionOptions
    ) -> None:
        self.gen = gen
        self.fn = gen.fn
        self.state = gen.state
        self.body = body
        self.sites = sites
        self.options = replace(options, steps=find_affected(options.steps, body))
        self._count = gen.fn.alloca()  # the number of successors so far
        self._drawn = find_drawn_choices(body) if options.walking else []
        self._ranks = None  # of the values that were drawn last, if they are to be reported
        if self._drawn and not options.is_initial and find_huge_choices(body):
            self._ranks = gen.fn.alloca(len(self._drawn) + 1)
            gen.fn.zero(self._ranks, len(self._drawn) + 1)
        self._tries = None  # the number of those that may still be tried
        if self._drawn and options.max_tries:
            self._tries = gen.fn.alloca()
            gen.fn.store(options.max_tries, self._tries)
        self._flags: dict[str, str] = {}  # the address of each flag
        self._writable = False  # `gen.row` is the copy in the output buffer, which may be changed
        self._written_by_others: dict[str, set[str]] = {}  # see `_get_other_writes`
        # A long loop leaves the function in this way if the search is halted, or at `must_stop`.
        gen.return_early = self._return_count
        if options.is_initial:
            gen.must_stop = self._is_buffer_full  # the caller then retries with a larger buffer

    def emit(self) -> None:
        """Emits the whole body of the function."""
        fn = self.fn
        if self.options.is_initial:
            self.gen.row = fn.alloca(self.state.words)
            fn.zero(self.gen.row, self.state.words)
        elif self.gen.module.shortcuts.repeats:
            # These tables cache the values of expressions that the action evaluates repeatedly.
            self.gen.tables = repeats.open_tables(self.gen, self.body, "%src")
        fn.store("%count", self._count)
        end = fn.fresh("end")
        self._emit_block(
            guards_first(self.body, self._drawn), {}, end, lambda _: self._finish_successor()
        )
        fn.label(end)
        if self._drawn and self.options.forges:
            offer_rarely(self.gen, self._count)
        self._return_count()

    def _return_count(self) -> None:
        self.fn.ret(f"i64 {self.fn.load(self._count)}")

    def _is_buffer_full(self) -> Bit:
        return self.fn.icmp("ult", "%cap", self.fn.load(self._count))

    # control flow

    def _emit_block(self, body: Block, env: Env, backtrack: str, then: Continuation) -> None:
        """Emits statements, and then by `then` the code that follows them.

        `env` has the values of the bound names. The code jumps to the label `backtrack` where a
        path is disabled or finished: that is the next iteration of the innermost choice, or the end
        of the function.
        """
        gen = self.gen
        for i, s in enumerate(body):
            rest = body[i + 1 :]
            match s:
                case ir.Require():
                    gen.continue_if(s.cond, backtrack, env)
                case ir.Check():
                    emit_runtime_check(gen, self.sites, s, env, backtrack)
                case ir.LetStmt():
                    value = gen.value(s.value, env)
                    may_change = self._writable or assigned_variables(rest)
                    # The value may point into a state vector that a later assignment changes, so it
                    # is copied.
                    value = snapshot(gen, value) if may_change else load_if_small(gen, value)
                    env = {**env, s.name: value}
                case ir.SetFlag():
                    if s.name not in self._flags:
                        self._flags[s.name] = self.fn.alloca()
                    self.fn.store(int(s.value), self._flags[s.name])
                    env = {**env, s.name: Val(types.BOOL, mem=Mem(self._flags[s.name]))}
                case ir.Assign():
                    self._emit_assignment(s, env)
                case ir.For():
                    self._emit_for_all(s, env, backtrack)
                case ir.Choose():
                    self._emit_choice(s, rest, env, backtrack, then)
                    return
                case ir.IfStmt() if _contains_choice(s):
                    # A choice is a loop around all that follows it, so each side gets a copy.
                    self._emit_if(
                        s.cond, (*s.then, *rest), (*s.orelse, *rest), env, backtrack, then
                    )
                    return
                case ir.IfStmt():
                    # The sides join again, so both must end with the state in the same place.
                    if assigned_variables((s,)):
                        self._make_writable()
                    self._emit_if(s.cond, s.then, s.orelse, env, backtrack, None)
                case _:
                    raise AssertionError(s)
        then(env)
        self.fn.jump(backtrack)

    def _emit_if(
        self,
        cond: ir.Expr,
        if_true: Block,
        if_false: Block,
        env: Env,
        backtrack: str,
        then: Continuation | None,
    ) -> None:
        """Emits both sides, each followed by `then`. If that is None, they join again."""
        fn = self.fn
        true_label, false_label, join = fn.fresh_labels("then", "else", "join")
        self.gen.branch(cond, true_label, false_label, env)
        row = self.gen.row
        writable = self._writable
        for label, side in ((true_label, if_true), (false_label, if_false)):
            fn.label(label)
            self._emit_block(side, env, backtrack, then or (lambda _: fn.jump(join)))
            self._use_row(row, writable)
        if then is None:
            fn.label(join)

    def _emit_choice(
        self, s: ir.Choose, rest: Block, env: Env, backtrack: str, then: Continuation
    ) -> None:
        """Emits a `choose` as a loop whose body is `rest`, the statements after it, and `then`."""
        gen = self.gen
        row = gen.row
        if self._writable:  # every choice starts from this state, so it has to be saved
            row = self.fn.alloca(self.state.words)
            self.fn.copy(row, gen.row, self.state.words)
            self._use_row(row, writable=False)

        flags = {word: self.fn.load(word) for name, word in self._flags.items() if name in env}

        def visit(element: Val, more: str) -> None:
            self._use_row(row, writable=False)
            for word, value in flags.items():  # the path of the last element may have set them
                self.fn.store(value, word)
            self._emit_block(rest, {**env, s.name: load_if_small(gen, element)}, more, then)

        if s in self._drawn:
            position = self._drawn.index(s)
            report = DrawReport(self._ranks, self._drawn, position) if self._ranks else None
            draw_each(gen, s.domain, env, visit, self._count, report, self._tries)
        else:
            # The size of the loop's body decides whether the loop is unrolled (costs.py).
            cost = 2 + self._estimate_rest(rest)
            iterations = gen.module.iterations.bound_block(rest)
            gen.for_each(s.domain, env, visit, cost, ACTION_BUDGET, iterations)
        self._use_row(row, writable=False)
        self.fn.jump(backtrack)

    def _estimate_rest(self, rest: Block) -> int:
        """The cost of the code after a choice, with its own choices unrolled."""
        costs = self.gen.costs
        total = 0
        for i, s in enumerate(rest):
            if isinstance(s, ir.Choose):
                body_cost = 2 + self._estimate_rest(rest[i + 1 :])
                return total + costs.estimate_loop(s.domain, body_cost, ACTION_BUDGET)
            total += costs(s)
        return total + 8

    def _emit_for_all(self, s: ir.For, env: Env, backtrack: str) -> None:
        gen = self.gen
        cost = 2 + sum(map(gen.costs, s.body))
        # The state is copied before the loop. In its body, each iteration would copy it again.
        if assigned_variables((s,)):
            self._make_writable()

        exits = s.exits if isinstance(s, ir.Loop) else []
        end = self.fn.fresh("left") if exits else ""

        def visit(element: Val, more: str) -> None:
            for flag in exits:
                self.fn.jump_if(self.fn.is_nonzero(self.fn.load(self._flags[flag])), end)
            inner = {**env, s.name: load_if_small(gen, element)}
            self._emit_block(s.body, inner, backtrack, lambda _: self.fn.jump(more))

        iterations = gen.module.iterations.bound_block(s.body)
        # A long range is not built, unless the body changes its ends.
        stable = not exits or bool(reads(s.domain) & assigned_variables((s,)))
        gen.for_each(s.domain, env, visit, cost, gen.costs.budget, iterations, stable)
        if exits:
            self.fn.label(end)

    # assignments

    def _use_row(self, row: str, writable: bool) -> None:
        self.gen.row = row
        self._writable = writable

    def _make_writable(self) -> None:
        """Copies the current state to the output buffer, unless it is there already."""
        if self._writable:
            return
        fn = self.fn
        words = self.state.words
        index = fn.emit(f"call i64 @llvm.umin.i64(i64 {fn.load(self._count)}, i64 %cap)")
        successor = fn.word("%out", fn.mul(index, words))
        fn.copy(successor, self.gen.row, words, NARROW_WORDS)
        if self.options.has_memo and NARROW_WORDS < words <= UNROLLED_WORDS:
            # LLVM cannot track values through memcpy, so the narrow variables are copied again.
            for word in self._find_narrow_words(self.state.types):
                fn.store(fn.load(self.gen.row, word), successor, word)
        self._use_row(successor, writable=True)

    def _find_words(self, variables: Iterable[str]) -> list[int]:
        """The indices of the words that hold these variables."""
        return [word for word, mask in enumerate(self.state.mask(variables)) if mask]

    def _find_narrow_words(self, variables: Iterable[str]) -> list[int]:
        """Returns the indices of the words that hold the narrow ones among these variables."""
        return self._find_words(v for v in variables if not layout(self.state.types[v]).wide)

    def _emit_assignment(self, s: ir.Assign, env: Env) -> None:
        """Emits an assignment in one of three ways.

        An update like `x := x | {e}` inserts or removes single elements in place. A filter calls a
        function that changes the set in place. Any other value is computed and then stored.

        In this and the next methods, `path` is not a way through the action, but the selectors on
        the left of the assignment: `i` and `term` in `log[i].term := t`.
        """
        gen = self.gen
        update = _match_update(s)
        if update:
            operator, operands = update
            elements = [snapshot(gen, load_if_small(gen, gen.value(x, env))) for x in operands]
            target = self._locate_for_writing(s.var, self._evaluate_path(s, env))
            change = insert_element if operator in ("union", "bag_add") else remove_element
            for element in elements:
                change(gen, target, element)
        elif gen.module.shortcuts.filters and is_filter(s):
            self._make_writable()
            self._call_filter(s)
        else:
            path = self._evaluate_path(s, env)
            value = gen.value(s.value, env)
            # The value may point into the state vector that is about to be written.
            if self._writable or not layout(value.type).wide:
                value = snapshot(gen, value)
            store(gen, self._locate_for_writing(s.var, path).location, value)

    def _evaluate_path(self, s: ir.Assign, env: Env) -> list[str | Val]:
        """The field names and the values of the indices on the left of an assignment."""
        gen = self.gen
        return [x if isinstance(x, str) else load_if_small(gen, gen.value(x, env)) for x in s.path]

    def _locate_for_writing(self, var: str, path: list[str | Val]) -> Val:
        self._make_writable()
        target = locate_variable(self.state, var, self.gen.row)
        for selector in path:
            if isinstance(selector, str):
                assert isinstance(target.type, types.Record)
                target = get_part(self.gen, target, target.type.index(selector))
            else:
                target = get_entry(self.gen, target, selector)
        return target

    def _call_filter(self, s: ir.Assign) -> None:
        """Calls the function of a filter, unless it cannot remove anything."""
        gen = self.gen
        fn = self.fn
        name = get_filter_function(gen, s, is_optimised=self.options.has_memo)
        after = fn.fresh("after")
        # A filter that removes nothing from the source state is skipped if its inputs are
        # unchanged. If the action writes the set itself, comparing that would cost as much as
        # filtering it.
        if s in self.options.redundant_filters and s.var not in self._get_other_writes(s):
            inputs = reads(s.value) & self._get_other_writes(s)
            fn.continue_if(self._has_changed(inputs), after)
        if self.options.has_memo:  # many sets are empty
            length = gen.value(apply("len", ir.Read(s.value.type, s.var)), {})
            fn.continue_if(fn.is_nonzero(as_word(gen, length)), after)
        fn.emit_void(f"call void @{name}(ptr {gen.row})")
        fn.label(after)

    def _get_other_writes(self, filter_: ir.Assign) -> set[str]:
        """The variables that the action writes, apart from filters of the same set."""
        var = filter_.var
        if var not in self._written_by_others:
            others = (s for s in self.body if not (is_filter(s) and s.var == var))
            self._written_by_others[var] = assigned_variables(others)
        return self._written_by_others[var]

    def _has_changed(self, variables: Iterable[str]) -> Bit:
        """Has the step changed any of these variables?"""
        fn = self.fn
        changed: Num = 0
        for var in sorted(variables):
            slot = self.state.slots[var]
            for word, mask in self.state.extent(self.state.types[var], slot.word, slot.shift):
                difference = fn.xor_words(self.gen.row, "%src", word)
                changed = fn.or_(changed, fn.and_(difference, signed(mask)))
        return fn.is_nonzero(changed)

    # the end of a path

    def _finish_successor(self) -> None:
        """Checks the step properties and the bound, and counts the successor if it is kept."""
        fn = self.fn
        self._make_writable()
        done = fn.fresh("done")
        if self.options.steps:
            self._check_step_properties()
        if self.options.bound is not None:
            keep, cut = fn.fresh_labels("keep", "cut")
            self.gen.branch(self.options.bound, keep, cut, {})
            fn.label(cut)
            fn.increment("%event", CUT)
            fn.jump(done)
            fn.label(keep)

        # `is_kept` is Python's True if every successor is kept, and otherwise an LLVM bit. A state
        # vector that is not counted is overwritten by the next successor.
        new = fn.fresh("new")
        is_kept: Bit = True
        if self.options.walking or self.options.has_memo:  # self-loops are counted, but dropped
            fn.increment("%event", STEP_COUNT)
            is_kept = self._differs() if self.options.walking else self._differs_or_no_memo(new)
        # A state vector of up to NARROW_WORDS words is counted without a branch, by adding
        # `is_kept`.
        if self.state.words > NARROW_WORDS and is_kept is not True:
            # With a branch, the next successor has no data dependency on this one.
            fn.branch(is_kept, new, done)
            fn.label(new)
            fn.emit_void("call void @llvm.sideeffect()")  # or LLVM would remove the branch
            is_kept = True
        fn.store(fn.add(fn.load(self._count), fn.zext(is_kept)), self._count)
        fn.label(done)

    def _differs(self) -> Bit:
        """Does the successor differ from its source?"""
        diff = StateDiff(self.fn, self.gen.row, "%src", self.state.words)
        return self.fn.is_nonzero(diff.within(self.state.mask(assigned_variables(self.body))))

    def _differs_or_no_memo(self, new: str) -> Bit:
        """Emits the test whether the successor differs from its source, or `%memo` is null.

        The memo is null in a call through `expand`, whose callers need the self-loops too.

        The answer is always true if the action writes very many words. If it writes more than a
        few, the code jumps to `new` as soon as it finds that a narrow variable has changed.
        """
        fn = self.fn
        written = self._find_words(assigned_variables(self.body))
        if len(written) > UNROLLED_WORDS:
            return True
        narrow = self._find_narrow_words(assigned_variables(self.body))
        wide = [word for word in written if word not in narrow]
        differences = fn.zext(fn.emit("icmp eq ptr %memo, null"))
        for word in narrow:
            differences = fn.or_(differences, fn.xor_words(self.gen.row, "%src", word))
        if narrow and wide and len(written) > NARROW_WORDS:
            fn.jump_if(fn.is_nonzero(differences), new)
        for word in wide:
            differences = fn.or_(differences, fn.xor_words(self.gen.row, "%src", word))
        return fn.is_nonzero(differences)

    def _check_step_properties(self) -> None:
        """Checks the step from the source to the successor.

        Short properties are inlined, so that LLVM can remove what the action does not affect.
        Otherwise all actions call one shared function.
        """
        gen = self.gen
        fn = self.fn
        successor = gen.row
        if estimate_step_property_cost(self.options.steps, gen.costs) > STEP_BUDGET:
            inputs = self._step_inputs
            with fn.only_if(inputs is None or self._has_changed(inputs)):
                name = gen.module.step_function
                fn.emit_void(f"call void @{name}(ptr %src, ptr {successor}, ptr %event)")
            return
        # For the inlined properties, unprimed variables are read from the source and primed ones
        # from the successor. `state_known` tells `gen` that LLVM can remove most branches.
        tables = gen.tables
        gen.tables = {}  # the properties lie outside the scope of the action
        gen.row = "%src"
        gen.next_row = successor
        gen.state_known = True
        emit_step_checks(gen, self.sites, self.options.steps)
        gen.next_row = "%src"  # later code passes it to functions, where `successor` is not defined
        gen.tables = tables
        gen.row = successor
        gen.state_known = False

    @cached_property
    def _step_inputs(self) -> set[str] | None:
        """The variables that the step properties read and the action writes.

        A step that changes none of them needs no check. None if every step is checked: without a
        memo, or if a stuttering step may violate a property.
        """
        steps = self.options.steps
        if not (self.options.has_memo and all(is_unaffected(step, set()) for step in steps)):
            return None
        inputs: set[str] = set()
        for step in steps:
            inputs.update(reads(step.expr), *(reads(check.cond) for check in step.checks))
        return inputs & assigned_variables(self.body)


def _contains_choice(s: ir.Stmt) -> bool:
    return any(isinstance(inner, ir.Choose) for inner in statements((s,)))


def _match_update(s: ir.Assign) -> tuple[str, tuple[ir.Expr, ...]] | None:
    """Recognises an assignment like `x := x | {e}`, which can change `x` in place.

    Returns the operator and the elements to add or remove, or None for any other assignment.
    """
    e = _strip_capacity_changes(s.value)
    if not (isinstance(e, ir.Apply) and e.op in ("union", "diff", "bag_add", "bag_remove")):
        return None
    old, operand = e.args
    if not _is_read_of(_strip_capacity_changes(old), s.var, s.path):
        return None
    # The elements are inserted or removed without a conversion, so their type must be that of the
    # collection's elements. `ir.Fit` is a conversion.
    t = s.value.type
    elements: tuple[ir.Expr, ...] = (operand,)
    if e.op in ("union", "diff"):
        while isinstance(operand, ir.Fit) and operand.type == operand.value.type:
            operand = operand.value
        if not (isinstance(operand, ir.Apply) and operand.op == "set"):
            return None
        if element_type(operand.type) != element_type(t):
            return None
        elements = operand.args
    if any(element.type != element_type(t) for element in elements):
        return None
    return e.op, elements


def _strip_capacity_changes(e: ir.Expr) -> ir.Expr:
    """Removes conversions that change no more than the capacity of a set or bag."""
    while isinstance(e, ir.Fit) and _without_capacity(e.type) == _without_capacity(e.value.type):
        e = e.value
    return e


def _without_capacity(t: types.Type) -> object:
    return (type(t), t.elem) if isinstance(t, types.Set | types.BagOf) else t


def _is_read_of(e: ir.Expr, var: str, path: tuple[str | ir.Expr, ...]) -> bool:
    """Is `e` exactly var[path]?"""
    if not path:
        return isinstance(e, ir.Read) and e.var == var and not e.primed
    if not isinstance(e, ir.Apply):
        return False
    last = path[-1]
    if isinstance(last, str):
        matches = e.op == "field" and e.attr == last
    else:
        matches = e.op == "index" and e.args[1] == last
    return matches and _is_read_of(e.args[0], var, path[:-1])
