r"""Compiles a TLA+ action or initial predicate to code that generates its states, in TLC's order.

Like TLC, `solve` goes through the conjuncts from left to right. It knows at compile time which
variables are still *missing*, that is, have no value (`Goal.missing`). `x' = e` assigns a missing
x', `x' \in S` and `\E` loop, `\/` tries each disjunct, and a conjunct without missing variables is
a guard. The code for the remaining conjuncts is nested inside:

    x < 3 /\ \E d \in S : x' = x + d        if x < 3: for d in S: x' := x + d; emit

While a variable is missing, TLC also branches within a guard. So `(a \/ b) /\ x' = 1` generates
the same successor twice if a and b both hold: the guard is passed in two ways. To report TLC's
number of generated states, the code counts the ways, passes the guard once, and multiplies the
weight of the step. It really repeats the step only if `TLCSet` or random values would show the
difference.

Conjuncts that run rarely, or that follow several branches, become a unit: a function of their
own. ENABLED uses the same code, but stops at the first step (`Goal.is_test`), and a simulation may
try the branches in random order (`Goal.draws_values`). At a conjunct of any other form, such as
`x' > x` with a missing x', the code bails out (`doubt`), and the reference evaluator takes all
steps of the state.

The functions run at compile time, and write LLVM IR through `code` (emitter.py):

    code.call("add", a, b)    calls a kernel, a precompiled function; `check` calls a test
    code.when(condition)      puts the code of a `with` block under a condition
    code.word(h.WEIGHT)       is the address of a word of the running search's context
    code.known                maps each term that is already evaluated to its operand
    code.bind, code.preserve  let a block change some names, and restore them at its end

An `Operand` is the name of an LLVM register, or an int if its value is known at compile time. The
body of a loop returns whether to leave it, usually by `has_stopped`: after a bail-out or a halt, or
when no more steps are wanted. At run time each TLA+ value is an integer, its id, and the number n
has the id 2n + 1. Numbers of ways are held as ids, so that a unit can cache them like any value.

`term.free` has the variables and bound names that a term mentions. A quantifier has its bound name
in `data`, and its set and body as `operands`. A CALL has the recursive operator in `data`.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial, reduce

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import is_constant, is_tail_recursive
from spectrace.core.engines.native.tla.chance import shuffle_elements, shuffle_positions
from spectrace.core.engines.native.tla.composition import BEGIN, END
from spectrace.core.engines.native.tla.emitter import MANY_VARIABLES, MEMO_COST, Emitter, Rule
from spectrace.core.engines.native.tla.expressions import evaluate_call, list_set
from spectrace.core.engines.native.tla.heap import encode_number
from spectrace.core.engines.native.tla.units import Goal, Mode, is_in_state
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.sampling import is_guard
from spectrace.core.tla.semantics.terms import (
    Kind,
    Level,
    Term,
    conjuncts,
    make,
    sort_terms,
    substitute,
    walk,
    with_operands,
)

NO_WAY = encode_number(0)
ONE_WAY = encode_number(1)
# Code behind this many guards runs rarely, so it gets a unit that need not be optimised.
GUARDS_PER_UNIT = 2
MAX_REPEATED_CONJUNCTS = 8  # cheap ones that follow a branch are written again for each
MAX_CALL_DEPTH = 500  # of an action; the reference evaluator decides whether more is an error
REMAINING = "remaining"  # marks the ACTION for the elements of a `\A` that are yet to be solved

Conjuncts = tuple[Term, ...]


def solve(code: Emitter, todo: Conjuncts, goal: Goal, guards: int = 0) -> None:
    """Emits a step for each way to satisfy these conjuncts.

    The form of the first conjunct decides which code is written. That code gets the code for the
    rest, by a recursive call, at each place where the conjunct is satisfied.

    guards: the number of guards passed in this unit since the last assignment, for `_is_cold`.
    """
    if not todo:
        _finish(code, goal)
        return
    term = todo[0]
    rest = todo[1:]
    if term.kind is Kind.AND:
        solve(code, (*conjuncts(term), *rest), goal, guards)
    # An ACTION without a number comes from `_share`. With one, it names the action of the step.
    elif term.kind is Kind.ACTION and term.data is None:
        _solve_elsewhere(code, term.operands, goal)
    elif term.kind is Kind.ACTION and term.data == REMAINING:
        _solve_remaining(code, term, _share(code, rest), goal)
    elif term.kind is Kind.ACTION:
        code.store(code.word(h.ACTION), 1 + term.data)
        solve(code, (*term.operands, *rest), goal, guards)
    elif term.kind is Kind.COMPOSE:
        _solve_composition(code, term, rest, goal)
    elif _is_cold(code, todo, goal, guards):
        _solve_elsewhere(code, todo, goal)
    elif not goal.missing or is_guard(term, goal.missing):
        _solve_guard(code, term, rest, goal, guards)
    elif term.kind is Kind.OR and goal.draws_values:
        _draw_disjunct(code, term, _share(code, rest), goal, guards)
    elif term.kind is Kind.OR:
        rest = _share(code, rest)
        for disjunct in term.operands:
            _solve_disjunct(code, (disjunct, *rest), goal, guards)
    elif len(kept := _list_unchanged(todo, goal)) >= MANY_VARIABLES:
        _solve_unchanged(code, kept, todo[len(kept) :], goal)
    elif term.kind is Kind.EQUAL and _assigns(term, goal):
        code.assign_term(*term.operands)
        solve(code, rest, _without(goal, term.operands[0]))
    elif term.kind in (Kind.IN, Kind.SUBSETEQ) and _assigns(term, goal):
        _solve_in(code, term, rest, goal)
    elif term.kind is Kind.EXISTS and term.operands[0].free.isdisjoint(goal.missing):
        _solve_exists(code, term, rest, goal, guards)
    elif term.kind is Kind.IF and term.operands[0].free.isdisjoint(goal.missing):
        _solve_if(code, term, _share(code, rest), goal, guards)
    elif term.kind is Kind.CALL and _can_enter(code, term, rest, goal):
        _solve_call(code, term, rest, goal)
    elif term.kind is Kind.FORALL and term.operands[0].free.isdisjoint(goal.missing):
        _solve_forall(code, term, rest, goal)
    else:
        code.give_up(term)


def _draw_disjunct(code: Emitter, term: Term, rest: Conjuncts, goal: Goal, guards: int) -> None:
    """Solves the disjuncts of `term` in an order that is drawn at run time."""

    def visit(drawn: Operand) -> None:
        for position, disjunct in enumerate(term.operands):
            with code.when(code.compare("eq", drawn, position)):
                solve(code, (disjunct, *rest), goal, guards)

    shuffle_positions(code, len(term.operands), visit)


def _solve_disjunct(code: Emitter, todo: Conjuncts, goal: Goal, guards: int) -> None:
    """Solves one disjunct, and lets the next reuse what it has evaluated, such as `pc[self]`.

    A term is reused only if its code is outside of all branches, so that it has certainly run. It
    must also read no primed or missing variable, as the next disjunct may give that another value.
    """
    with code.scope():
        solve(code, todo, goal, guards)
        computed = code.known
    for term, value in computed.items():
        if term.level < Level.ACTION and term.free.isdisjoint(goal.missing):
            code.known[term] = value


def _finish(code: Emitter, goal: Goal) -> None:
    """Emits the end of a step, where all conjuncts are satisfied.

    An ENABLED has its answer and stops. Otherwise `goal.kernel` gets the step, unless a variable
    still has no value: that case is left to the reference evaluator.
    """
    if goal.is_test:
        code.call("stop")
    else:
        code.call("doubt" if goal.missing else goal.kernel)


def _assigns(term: Term, goal: Goal) -> bool:
    r"""Does `x' = e`, `x' \in e` or `x' \subseteq e` assign? x' must be missing, but none in e."""
    name, value = term.operands
    return name in goal.missing and value.free.isdisjoint(goal.missing)


def _list_unchanged(todo: Conjuncts, goal: Goal) -> list[Term]:
    """The different primed variables that the first conjuncts assign by `x' = x`."""
    kept: dict[Term, None] = {}
    for term in todo:
        if term.kind is not Kind.EQUAL or not _assigns(term, goal):
            break
        new, old = term.operands
        is_same = (new.kind, old.kind) == (Kind.NEXT, Kind.VARIABLE) and new.data is old.data
        if not (is_same and is_in_state(new)) or new in kept:
            break
        kept[new] = None
    return list(kept)


def _solve_unchanged(code: Emitter, kept: list[Term], rest: Conjuncts, goal: Goal) -> None:
    goal = replace(goal, missing=goal.missing.difference(kept))
    if rest or not goal.is_test:  # an ENABLED would stop before it has read them
        code.keep_variables(kept, emits_next=not (rest or goal.missing) and goal.kernel == "emit")
    solve(code, rest, goal)


def _without(goal: Goal, name: Term) -> Goal:
    return replace(goal, missing=goal.missing - {name})


def _is_cheap(code: Emitter, todo: Conjuncts) -> bool:
    """Are these conjuncts few, quick and free of branches, so that their code may be copied?"""
    parts = [part for term in todo for part in conjuncts(term)]
    if any(part.kind in (Kind.OR, Kind.IF, Kind.EXISTS) for part in parts):
        return False
    cost = sum(map(code.analysis.cost, parts))
    return len(parts) <= MAX_REPEATED_CONJUNCTS and cost < MEMO_COST


def _is_cold(code: Emitter, todo: Conjuncts, goal: Goal, guards: int) -> bool:
    """Should the remaining conjuncts be a separate unit, because they run rarely?

    That is assumed for the first assignment after a guard, and for anything after several guards.
    """
    is_assignment = todo[0].kind is Kind.EQUAL and _assigns(todo[0], goal)
    return guards >= (1 if is_assignment else GUARDS_PER_UNIT) and not _is_cheap(code, todo)


def _share(code: Emitter, rest: Conjuncts) -> Conjuncts:
    """Prepares the conjuncts that follow several branches, so that their code is not copied.

    Unless they are cheap, they are wrapped in an ACTION without a number, which becomes one unit.
    """
    if _is_cheap(code, rest) or (len(rest) == 1 and rest[0].kind is Kind.ACTION):
        return rest
    return (make(Kind.ACTION, make(Kind.AND, *rest)),)


def _solve_elsewhere(code: Emitter, todo: Conjuncts, goal: Goal) -> None:
    """Emits a call of the unit that solves these conjuncts. Equal terms and goals share one."""
    code.enter(code.units.get(Mode.STEPS, make(Kind.AND, *todo), goal))


def _solve_guard(code: Emitter, guard: Term, rest: Conjuncts, goal: Goal, guards: int) -> None:
    """Tests a guard, and solves the rest if it holds. There are three cases:

    1. Its ways do not count: in an ENABLED, once no variable is missing, or if its form allows only
       one (`has_ways`). A plain test suffices.
    2. The model uses `TLCSet` or random values (`is_stateful`). The rest runs once for each way.
    3. Otherwise the rest runs once, with the weight multiplied by the number of ways.
    """
    if goal.is_test or not goal.missing or not code.analysis.has_ways(guard):
        condition = code.test(guard)
        if condition == 1:  # true at compile time; after a 0, the rest needs no code
            solve(code, rest, goal, guards)
        elif condition != 0:
            with code.when(condition):
                solve(code, rest, goal, guards + 1)
        if goal.is_test and code.analysis.has_ways(guard) and not guard.has_effects:
            # Until it has found a step, TLC tries the guard's other ways, where it may meet an
            # evaluation error. They are counted only so that this code meets it too.
            with code.when(code.negate(code.check("has_stopped"))):
                count_ways(code, guard)
        return
    ways = count_ways(code, guard)

    def repeat(_: Operand) -> Operand:
        solve(code, rest, goal, guards + 1)
        return code.check("has_stopped")

    # Each repetition may set registers or draw other values. The shift turns the id into a number.
    if code.units.is_stateful:
        code.loop(code.compute(f"lshr i64 {ways}, 1"), repeat)
        return
    with code.when(code.compare("ugt", ways, NO_WAY)):
        weight = code.load(code.word(h.WEIGHT))
        factor = code.compute(f"lshr i64 {ways}, 1")
        code.store(code.word(h.WEIGHT), code.compute(f"mul i64 {weight}, {factor}"))
        solve(code, rest, goal, guards + 1)
        code.store(code.word(h.WEIGHT), weight)


def _solve_if(code: Emitter, term: Term, rest: Conjuncts, goal: Goal, guards: int) -> None:
    def solve_branch(branch: Term) -> Operand:
        solve(code, (branch, *rest), goal, guards + 1)
        return 0  # `choose` needs a value from each branch, which is not used here

    condition, then, otherwise = term.operands
    code.choose(code.test(condition), partial(solve_branch, then), partial(solve_branch, otherwise))


def _solve_in(code: Emitter, term: Term, rest: Conjuncts, goal: Goal) -> None:
    r"""Solves `x' \in S` or `x' \subseteq S` by a loop that assigns each possible value to x'."""
    name, collection = term.operands
    if term.kind is Kind.SUBSETEQ:
        collection = make(Kind.POWERSET, collection)
    if not (goal.draws_values or _needs_few_subsets(collection, goal)):
        choice = make(Kind.EXISTS, collection, make(Kind.AND, *rest), data=name)
        collection = _preselect(code, choice, goal.missing - {name}).operands[0]

    def visit(element: Operand) -> Operand:
        code.assign(name, element)
        solve(code, rest, _without(goal, name))
        return code.check("has_stopped")

    if goal.draws_values:
        shuffle_elements(code, collection, visit)
    elif _needs_few_subsets(collection, goal):
        _visit_subsets(code, collection, visit)
    else:
        elements, size = list_set(code, collection)
        code.loop(size, lambda index: visit(code.call("item", elements, index)))


def _preselect(
    code: Emitter, binder: Term, missing: frozenset[Term], if_small: Term | None = None
) -> Term:
    """Returns a quantifier with the same ways, perhaps over a smaller set.

    if_small: the set to use if the quantifier's own turns out to be small.
    """
    elements = code.units.selector.preselect(binder, missing & binder.free, if_small)
    return with_operands(binder, (elements, binder.operands[1])) if elements else binder


def _solve_exists(code: Emitter, term: Term, rest: Conjuncts, goal: Goal, guards: int) -> None:
    # `\E Q \in SUBSET S : G(Q) /\ A` becomes `\E Q \in {Q \in SUBSET S : G(Q)} : A`, whose set can
    # be cached. That filter evaluates G for every Q. ENABLED and random walks stop at the first
    # step, so the filter might meet an evaluation error that they do not.
    if not (goal.draws_values or _needs_few_subsets(term.operands[0], goal)):
        filtered = term if goal.is_test else code.analysis.filter_by_guards(term, goal.missing)
        smaller = _preselect(code, term, goal.missing, filtered.operands[0])
        term = filtered if smaller is term else smaller
    name = term.data
    body = term.operands[1]
    # If `rest` mentions the same name, it means that of an outer quantifier. Its code is nested in
    # this loop, which therefore gets another name.
    if any(name in later.free for later in rest):
        name = code.units.name_for(term)
        body = substitute(body, {term.data: name})

    def visit(_: Operand) -> Operand:
        solve(code, (body, *rest), goal, guards)
        return code.check("has_stopped")

    def bind_and_visit(element: Operand) -> Operand:
        with code.bind({name: element}):
            return visit(element)

    if goal.draws_values:
        shuffle_elements(code, term.operands[0], bind_and_visit)
    elif _needs_few_subsets(term.operands[0], goal):
        _visit_subsets(code, term.operands[0], bind_and_visit)
    else:
        # `list_candidates` skips elements that cannot satisfy the body, and tests the leading
        # guards that do not mention the name before the loop. While a variable is missing, such a
        # guard must still be evaluated in all its ways, since one may have an evaluation error.
        passes = _has_way if goal.missing else None
        code.each(name, *code.list_candidates(term, goal.missing, passes), visit)


def _solve_forall(code: Emitter, term: Term, rest: Conjuncts, goal: Goal) -> None:
    r"""Solves a `\A` that may assign, as a conjunction over its elements.

    In `\A n \in S : ready[n] /\ won' = TRUE`, the first element assigns won', and the others test
    it. Any element may be the one that assigns, or may branch. So the code is recursive: the body
    for one element is followed by a conjunct that stands for the remaining ones. That gives one
    unit for each set of variables that can be missing between two elements.
    """
    elements = code.units.name_for(("elements", term.data))
    solved = code.units.name_for(("solved", term.data))
    if any(solved in later.free or term.data in later.free for later in rest):
        code.give_up(term)  # it lies within itself, so each level would need further units
        return
    listed = make(Kind.FORALL, elements, term.operands[1], data=term.data)
    with code.bind({elements: code.value(term.operands[0]), solved: encode_number(0)}):
        solve(code, (make(Kind.ACTION, listed, solved, data=REMAINING), *rest), goal)


def _solve_remaining(code: Emitter, term: Term, rest: Conjuncts, goal: Goal) -> None:
    r"""Solves a `\A` for the next of its elements, or `rest` after the last."""
    forall, solved = term.operands
    elements, size = list_set(code, forall.operands[0])
    index = code.compute(f"lshr i64 {code.value(solved)}, 1")
    if is_guard(forall, goal.missing) and not (forall.has_effects or goal.is_test):
        index = _skip_passed(code, forall, goal, index)
    with code.when(code.compare("eq", index, size)):
        solve(code, rest, goal)
    with code.when(code.compare("slt", index, size)):
        element = code.call("item", elements, _locate_conjunct(code, index, size))
        values = {forall.data: element, solved: code.to_id(code.compute(f"add i64 {index}, 1"))}
        _solve_recursively(code, (forall.operands[1], term, *rest), values, goal)


def _skip_passed(code: Emitter, forall: Term, goal: Goal, first: Operand) -> Operand:
    """Emits a loop over the elements that need no recursion, as the body only tests, and is true.

    Returns the index of the first other one. Where ways count, the body must have exactly one.
    """
    collection, body = forall.operands
    elements, size = list_set(code, collection)

    def is_other(offset: Operand) -> Operand:
        position = _locate_conjunct(code, code.compute(f"add i64 {first}, {offset}"), size)
        with code.bind({forall.data: code.call("item", elements, position)}):
            if goal.missing:
                return code.compare("ne", count_ways(code, body), ONE_WAY)
            return code.negate(code.test(body))

    passed = code.loop(code.compute(f"sub i64 {size}, {first}"), is_other)
    return code.compute(f"add i64 {first}, {passed}")


def _locate_conjunct(code: Emitter, index: Operand, size: Operand) -> Operand:
    r"""In an action, TLC takes the first element of a `\A`, and the others from last to first."""
    mirrored = code.compute(f"sub i64 {size}, {index}")
    return code.select(code.compare("eq", index, 0), 0, mirrored)


def _needs_few_subsets(collection: Term, goal: Goal) -> bool:
    """Is this a `SUBSET S` in an ENABLED? That ends at its first step, so not all are needed."""
    is_varying = bool(collection.free) and not collection.has_effects
    return goal.is_test and collection.kind is Kind.POWERSET and is_varying


def _visit_subsets(code: Emitter, powerset: Term, visit: Callable[[Operand], Operand]) -> None:
    """Visits the subsets of a set size by size, which is TLC's order."""
    elements, count = list_set(code, powerset.operands[0])

    def visit_size(size: Operand) -> Operand:
        subsets = code.call("subsets_of_size", code.to_id(size), elements)
        number = code.call("count_elements", subsets)
        code.loop(number, lambda index: visit(code.call("item", subsets, index)))
        return code.check("has_stopped")

    code.loop(code.compute(f"add i64 {count}, 1"), visit_size)


def _can_enter(code: Emitter, call: Term, rest: Conjuncts, goal: Goal) -> bool:
    """Can a call of a recursive action be compiled, with the conjuncts `rest` after it?

    `_solve_call` makes one unit of the body and `rest`, and runs it with the parameters bound. So:

    - The arguments are evaluated first. They must read no missing variable, and listing them must
      not change which random values are drawn.
    - `rest` must not read a parameter that the call binds to another value.
    - A recursive call must be a last conjunct. Otherwise each level would add conjuncts to `rest`,
      and need another unit.
    """
    if code.analysis.hides_draws(call):
        return False
    for parameter, argument in zip(call.data.parameters, call.operands, strict=True):
        if not argument.free.isdisjoint(goal.missing):
            return False
        if argument is not parameter and any(parameter in later.free for later in rest):
            return False
    is_recursive = any(term.data is call.data for term in walk([call.data.body]))
    return not is_recursive or is_tail_recursive(call.data, goal.missing)


def _solve_call(code: Emitter, call: Term, rest: Conjuncts, goal: Goal) -> None:
    """Solves the body of a recursive action and then `rest`, in one unit that may call itself."""
    function = call.data
    arguments = dict(zip(function.parameters, map(code.value, call.operands), strict=True))
    _solve_recursively(code, (function.body, *_share(code, rest)), arguments, goal)


def _solve_recursively(
    code: Emitter, todo: Conjuncts, values: dict[Term, Operand], goal: Goal
) -> None:
    """Like `_solve_elsewhere`, but binds some names, and limits the depth of such calls."""
    unit = code.units.get(Mode.STEPS, make(Kind.AND, *todo), goal)
    counter = code.word(code.units.word_of(code.units.name_for("call depth")))
    depth = code.load(counter)
    with code.when(code.compare("uge", depth, MAX_CALL_DEPTH)):
        code.call("doubt")
    code.store(counter, code.compute(f"add i64 {depth}, 1"))
    with code.bind(values):
        code.call("call", unit.number)
    code.store(counter, depth)
    if goal.is_test:
        code.skip_if_stopped()


def _solve_composition(code: Emitter, term: Term, rest: Conjuncts, goal: Goal) -> None:
    r"""Solves `A \cdot B`, or one of the marks around A into which composition.py expands it.

    The state between A and B gets a fresh name for each variable, such as m for x:

        (x' = x + 1) \cdot (x' = 2 * x)    becomes    BEGIN(m), m = x + 1, END(m, x), x' = 2 * m

    BEGIN starts an inner goal, in which these names are missing. END gives those that A has not
    assigned the values from before A, and returns to the outer goal.
    """
    if term.data == BEGIN:
        with code.preserve(term.operands):
            solve(code, rest, Goal(frozenset(term.operands), goal.is_test, goal))
    elif term.data == END:  # its operands are the names in between, and then their defaults
        assert goal.outer
        half = len(term.operands) // 2
        for name, default in zip(term.operands[:half], term.operands[half:], strict=True):
            if name in goal.missing:
                code.assign_term(name, default)
        if not goal.is_test:
            _count_intermediate_state(code)
        solve(code, rest, goal.outer)
    elif not goal.draws_values and (parts := code.units.expand_composition(term)):
        solve(code, (*parts, *rest), goal)
    else:
        code.call("doubt")


def _count_intermediate_state(code: Emitter) -> None:
    """Counts the state in the middle of a composition, which TLC counts as generated.

    FIRED points to an array of counters. The first is for these states, and the others for actions.
    """
    counter = code.compute(f"load ptr, ptr {code.word(h.FIRED)}")
    total = code.compute(f"add i64 {code.load(counter)}, {code.load(code.word(h.WEIGHT))}")
    code.store(counter, total)


def _evaluate_enabled(code: Emitter, term: Term) -> Operand:
    """The rule for ENABLED, whose `data` are the primed variables that it may assign.

    A finished step sets the status STOPPED, which `resume` turns into TRUE.
    """
    with code.preserve_next(sort_terms(term.data)), code.until_stopped():
        solve(code, term.operands, Goal(frozenset(term.data), is_test=True))
    return code.call("resume")


# the ways to pass a guard


def count_ways(code: Emitter, guard: Term) -> Operand:
    r"""Emits the number of ways in which a guard is true, as an id.

    The ways add up over `\/` and `\E`, and multiply over `/\` and `\A`.
    """
    if not code.analysis.has_ways(guard):
        return code.select(code.test(guard), ONE_WAY, NO_WAY)
    if is_constant(guard) or code.deserves_unit(guard):
        return code.recall(code.units.get(Mode.WAYS, guard))
    return count_ways_here(code, guard)


def _has_way(code: Emitter, guard: Term) -> Operand:
    """Tests a guard like `code.test`, but evaluates all its ways, as TLC does."""
    if not code.analysis.has_ways(guard):
        return code.test(guard)
    return code.compare("ugt", count_ways(code, guard), NO_WAY)


def count_ways_here(code: Emitter, guard: Term) -> Operand:
    """Like `count_ways`, but without a unit for this guard."""
    operands = guard.operands
    code.written.add(guard)
    if guard.kind is Kind.OR:
        total: Operand = NO_WAY
        for index, disjunct in enumerate(operands):
            ways = count_ways(code, disjunct)
            total = code.call("add", total, ways) if index else ways
        return total
    if guard.kind in (Kind.AND, Kind.ACTION):
        return _multiply_ways(code, operands)
    if guard.kind is Kind.IF:
        then, otherwise = (partial(count_ways, code, branch) for branch in operands[1:])
        return code.choose(code.test(operands[0]), then, otherwise)
    if guard.kind in (Kind.EXISTS, Kind.FORALL):
        return _count_quantified(code, guard)
    if guard.kind is Kind.CALL:
        return evaluate_call(code, guard, Mode.WAYS)
    return code.select(code.test(guard), ONE_WAY, NO_WAY)


def _multiply_ways(code: Emitter, guards: Conjuncts) -> Operand:
    if not guards:
        return ONE_WAY
    if len(guards) == 1:
        return count_ways(code, guards[0])
    rest = partial(_multiply_ways, code, guards[1:])
    if not code.analysis.has_ways(guards[0]):
        return code.choose(code.test(guards[0]), rest, lambda: NO_WAY)
    ways = count_ways(code, guards[0])
    is_passed = code.compare("ugt", ways, NO_WAY)
    return code.choose(is_passed, lambda: code.call("multiply", ways, rest()), lambda: NO_WAY)


def _count_quantified(code: Emitter, guard: Term) -> Operand:
    is_sum = guard.kind is Kind.EXISTS
    # If the set is stored in several parts, `divide` may return a code writer for each part.
    # Otherwise it returns none, and one loop goes over the whole set.
    if is_sum and (summands := code.divide(guard, partial(count_ways, code))):
        return reduce(partial(code.call, "add"), [summand() for summand in summands])
    whole, guard = guard, _preselect(code, guard, frozenset())
    elements, size = code.list_candidates(guard, passes=_has_way)
    total = code.cell(NO_WAY if is_sum else ONE_WAY)

    def visit(index: Operand) -> Operand | None:
        position = index if is_sum else _locate_conjunct(code, index, size)
        code.assign(guard.data, code.call("item", elements, position))
        ways = count_ways(code, guard.operands[1])
        code.store(total, code.call("add" if is_sum else "multiply", code.load(total), ways))
        # In a smaller set another element is the first, so a `\A` takes all, which may fail.
        return None if is_sum or guard is not whole else code.compare("ule", ways, NO_WAY)

    with code.preserve([guard.data]):
        code.loop(size, visit)
    return code.load(total)


# This module's entries in the table of rules by which the emitter compiles each kind of term.
VALUES: dict[Kind | str, Rule] = {Kind.ENABLED: _evaluate_enabled}
