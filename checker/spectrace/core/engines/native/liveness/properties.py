"""Checks the liveness and `recoverable` properties of a spec on the states of a search.

A counterexample to liveness is a lasso: a path into a fair cycle. For `P leads_to Q`, it passes a
state with P, and from there on Q is false. Such simple forms need only marks on the states, which
say where a counterexample BEGINS, where it STAYS, and what it VISITS infinitely often. This module
compiles and evaluates the conditions and sets the marks, and lassos.py finds the cycles. Nested
formulas need an automaton (nested.py).

The outer `forall` is checked for each valuation (`case`) of its variables. With symmetry, an edge
renames the identities, such as n1 and n2, and so may turn one valuation into another. These are
checked together, and `moves[perm, case]` is the valuation after an edge with that permutation.
Inner quantifiers over identities are not tracked, but the states in which behaviours end may decide
them (end_states.py). If not, or if tracking costs too much, a second search has no symmetry.

`recoverable` says that a condition can be reached from every state without the steps of faults.
That needs only a backward search from the condition.

Both checks use a `LivenessGraph` (edges.py), in which the states keep the numbers of the search. A
slot is the place of one variable in a state vector.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache, cached_property, partial

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, enforce_deadline
from spectrace.core.base.exits import StopCause
from spectrace.core.base.temporal.formulas import Atom
from spectrace.core.base.temporal.tableau import FormulaTooLarge, name_formula
from spectrace.core.engines.liveness import (
    conclude_liveness,
    confirm_fair_lasso,
    mark_unfinished,
    remaining_limits,
    report_liveness_violation,
)
from spectrace.core.engines.native.codegen.property_bits import split_into_words
from spectrace.core.engines.native.jit.compiled import MAX_PREDICATES
from spectrace.core.engines.native.kernels.fields import NO_PARENT
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness.chunks import run_in_chunks
from spectrace.core.engines.native.liveness.edge_collector import CYCLE_KERNELS, GRAPH_KERNELS
from spectrace.core.engines.native.liveness.edges import (
    MAX_ELEMENTS,
    MAX_LABELS,
    LivenessGraph,
    TooManyPermutations,
)
from spectrace.core.engines.native.liveness.end_states import strengthen
from spectrace.core.engines.native.liveness.graph import NO_MOVES, Array
from spectrace.core.engines.native.liveness.helpers import count_helpers, delegate, work_ahead
from spectrace.core.engines.native.liveness.lassos import LassoFinder
from spectrace.core.engines.native.liveness.nested import NestedSearch
from spectrace.core.engines.native.liveness.walk import GraphWalk
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.memory import address_of, allocate_private
from spectrace.core.engines.results import Result, Trace
from spectrace.core.spec.lower.layout import Slot, layout
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.lower.packing import StateLayout, pack, state_layout
from spectrace.core.spec.semantics.formulas import ExpandedProperty, is_violated_on_lasso
from spectrace.core.spec.semantics.lasso import Lasso
from spectrace.core.spec.semantics.liveness import SHAPES, Env, quantifier_cases
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.operators.table import FALSE
from spectrace.core.spec.typed.renaming import close_under_renamings, find_orbits, identities_in
from spectrace.core.spec.typed.symmetry import skip_symmetric
from spectrace.core.spec.typed.temporal import TemporalQuant, list_parts
from spectrace.core.spec.typed.traversal import subst
from spectrace.core.system.clocks import perf_counter

Found = tuple[Lasso, GraphWalk] | None


def check_liveness(exploration: Exploration, result: Result) -> Result:
    """Checks the temporal properties after a search that found no violation, and returns its result
    with their verdict.

    In a part of the graph, a violation is real, but finding none proves nothing.
    """
    try:
        with enforce_deadline(exploration.end):
            return LivenessChecker(exploration).check(result)
    except TooManyPermutations:
        return _check_without_symmetry(exploration, result)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return mark_unfinished(result, limit.kind)
    except KeyboardInterrupt:
        return mark_unfinished(result, StopCause.INTERRUPT)


def _check_without_symmetry(exploration: Exploration, result: Result) -> Result:
    """Falls back to a second search without symmetry reduction."""
    plain = exploration.without_symmetry()
    try:
        stopped_by = plain.run(remaining_limits(result, exploration.limits)).stopped_by
        assert exploration.outcome
        # The second search must be complete, or end at the same kind of limit as the first.
        if stopped_by not in (None, exploration.outcome.stopped_by):
            return mark_unfinished(result, stopped_by)
        return check_liveness(plain, result)
    finally:
        plain.close()


class LivenessChecker:
    """Checks the temporal properties of one explored instance."""

    def __init__(self, exploration: Exploration) -> None:
        assert exploration.search
        self.exploration = exploration
        self.search = exploration.search
        self.instance = exploration.instance
        self.properties = self.instance.temporal
        # For each property's name, the index of its first condition among those of all properties.
        # `_truths` fills it.
        self._first_bits: dict[str, int] = {}

    def check(self, result: Result) -> Result:
        started = perf_counter()
        with self.search.halting():
            for prop in self.properties:
                with name_formula(prop.name):
                    trace = self.counterexample(prop)
                if trace is not None:
                    return report_liveness_violation(self.exploration.traced, result, prop, trace)
        result.seconds["endless"] = perf_counter() - started  # the key of the time for liveness
        result.peak_memory_bytes = max(
            result.peak_memory_bytes, self.search.used_bytes + self.edges.peak
        )
        return conclude_liveness(result)

    def counterexample(self, prop: Temporal) -> Trace | None:
        if prop.kind == "recoverable":
            return self._find_unrecoverable(prop)
        try:
            return self._find_lasso(prop)
        except TooManyPermutations:
            if not _inner_binders(prop) or self.lassos.has_fair_cycle:
                raise
        return self._find_ending_lasso(prop)

    @cached_property
    def edges(self) -> LivenessGraph:
        return LivenessGraph(self.exploration)

    @cached_property
    def lassos(self) -> LassoFinder:
        return LassoFinder(self.edges)

    # ── what is true in the states ──

    @cached_property
    def _truths(self) -> tuple[StateLayout, dict[str, int]]:
        """Compiles the conditions of all properties to functions that return them as bits.

        A condition reads a bound name like a variable, from an extra slot after the state. So one
        function serves all valuations. The name `n` of a property `Done` becomes the variable "n of
        Done". Condition number k is bit `k % MAX_PREDICATES` of the function
        `truths{k // MAX_PREDICATES}`.

        Returns the layout of a state vector with the extra slots, and the address of each function
        by its name.
        """
        base = state_layout(self.exploration.program.vars)
        lowering = Lowering(self.instance)
        words = base.words
        slots = dict(base.slots)
        types = dict(base.types)
        conditions: list[ir.Expr] = []
        for prop in self.properties:
            names: dict[str, ir.Expr] = {}
            for name, domain in (*prop.binders, *_inner_binders(prop)):
                kind = domain.type.elem  # type: ignore[attr-defined]
                var = f"{name} of {prop.name}"
                names[name] = ir.Read(kind, var)
                slots[var] = Slot(words, 0)
                types[var] = kind
                words += layout(kind).words if layout(kind).wide else 1
            self._first_bits[prop.name] = len(conditions)
            conditions += [lowering.total(subst(e, names)) for e in _list_conditions(prop)]
        functions = {
            f"truths{n}": list(group) for n, group in enumerate(split_into_words(conditions))
        }
        row_layout = StateLayout(words, slots, types)
        program = strip_program(self.exploration.program, row_layout)
        code = self.exploration.compile_further(program, row_layout, functions)
        return row_layout, code.addresses

    def _evaluate_pair(self, prop: Temporal, index: int, envs: list[Env]) -> Array:
        """Returns an array `[state, case]` with two conditions of a property as bits 0 and 1.

        They are the entries `index` and `index + 1` of `_list_conditions`. `index` must be even, so
        that one function has both. `envs` has the values of the bound names in each valuation.
        """
        row_layout, functions = self._truths
        names = [name for name, _ in (*prop.binders, *_inner_binders(prop))]
        slots = [row_layout.slots[f"{name} of {prop.name}"].word for name in names]
        # `values[case]` is the end of a state vector, from this property's first extra slot on.
        first_word = slots[0] if slots else row_layout.words
        values = np.zeros((len(envs), row_layout.words - first_word), np.uint64)
        for case, env in enumerate(envs):
            for name, value in env.items():
                var = f"{name} of {prop.name}"
                packed = pack(row_layout.types[var], value)
                values[case, row_layout.slots[var].word - first_word :][: len(packed)] = packed
        truth = np.zeros((self.edges.count, len(envs)), np.uint8)
        word, bit = divmod(self._first_bits[prop.name] + index, MAX_PREDICATES)
        part = self.edges.partition

        # The kernel copies each state into `row`, and writes each valuation behind it in turn. It
        # returns the number of states that it has done, which is too small after a halt.
        def evaluate(_thread: int, states: range) -> int:
            row = allocate_private(row_layout.words)
            return states.start + GRAPH_KERNELS.evaluate_cases(
                part.p, states.start, functions[f"truths{word}"], bit, address_of(row), first_word,
                values.view(np.int64), truth[states.start : states.stop],
            )  # fmt: skip

        self.search.check_halt(run_in_chunks(part.pool, range(len(truth)), evaluate) == len(truth))
        return truth

    def marks(self, prop: Temporal, envs: list[Env]) -> Array:
        """Returns an array `[state, case]` of marks, which are bits
        (kernels/liveness/graph_fields.py).

        For `recoverable`, VISITS marks the states in which the condition is true.
        """
        truth = self._evaluate_pair(prop, 0, envs)
        if prop.kind == "recoverable":
            return np.where(truth & 1, g.STAYS | g.VISITS, g.STAYS).astype(np.uint8)
        # The shape says how the marks follow from the two conditions: for `P leads_to Q`, BEGINS is
        # `P and not Q`, STAYS is `not Q`, and VISITS is true. `marks` is a table of that for the
        # four values of the two bits.
        shape = SHAPES[prop.kind]
        marks = np.zeros(4, np.uint8)
        for bits in range(4):
            now = bool(bits & 1), bool(bits & 2)
            marks[bits] = (
                g.STAYS * shape.stays(*now)
                | g.BEGINS * shape.begins(*now)
                | g.VISITS * shape.visits(*now)
            )
        state_marks: Array = marks[truth]
        # A counterexample to `eventually P` must begin in an initial state, which has no parent.
        if shape.initially:
            state_marks[self.edges.parents != NO_PARENT] &= ~g.BEGINS
        return state_marks

    # ── liveness ──

    def cases(self, prop: Temporal) -> Iterator[tuple[list[Env], Array]]:
        """Yields the groups of valuations that are checked together, each with its table `moves`.

        An orbit is a set of valuations that renamings turn into each other, such as n = n1 and n
        = n2. If the search used symmetry, a group is a whole orbit, and `moves` has positions in
        the group. If not, a group is one valuation that stands for its orbit, and no edge changes
        it.
        """
        if not self.exploration.symmetry:
            # symmetric valuations have the same verdict
            cases = quantifier_cases(prop)
            for env in skip_symmetric(self.instance, cases, key=lambda env: tuple(env.values())):
                yield [env], NO_MOVES
            return
        envs = {tuple(env.values()): env for env in quantifier_cases(prop)}
        if len(self.edges.elements) > MAX_ELEMENTS and len(envs) > MAX_LABELS:
            raise TooManyPermutations  # each valuation would be renamed by each swap
        # `neighbours` are the swaps of two adjacent identities. `numbers[n][i]` is the index in
        # `valuations` of valuation n after swap i. `exchanged` is the same with positions in the
        # orbit, and `rename_all` fills `moves` by composing each permutation from such swaps.
        valuations, numbers = close_under_renamings(envs, self.edges.neighbours)
        for orbit in find_orbits(numbers):
            moves = np.zeros((len(self.edges.permutations), len(orbit)), np.int32)
            images = np.array([numbers[n] for n in orbit])
            exchanged = np.searchsorted(orbit, images).astype(np.int32)
            CYCLE_KERNELS.rename_all(self.edges.permutations, exchanged, self.edges.scratch, moves)
            yield [envs[valuations[n]] for n in orbit], moves

    def _find_lasso(self, prop: Temporal) -> Trace | None:
        """Returns a short counterexample to a liveness property for any valuation, or None."""
        found = self._found_ahead
        lassos = (
            found.pop((prop.name, n)) if (prop.name, n) in found else self._search(prop, *group)
            for n, group in enumerate(self.cases(prop))
        )
        violations = [x for x in lassos if x is not None]
        if not violations:
            return None
        lasso, walk = min(violations, key=lambda x: len(x[0].stem) + len(x[0].cycle))
        return walk.trace(lasso)

    def _find_ending_lasso(self, prop: Temporal) -> Trace | None:
        """Does the same for a formula with inner quantifiers, if no fair cycle exists.

        Every counterexample also violates the stronger formula. So the shortest one of that is the
        answer if it violates the property too. Otherwise this raises TooManyPermutations.
        """
        assert prop.formula
        stronger = replace(prop, formula=strengthen(prop.formula))
        checker = LivenessChecker(self.exploration)
        checker.properties, checker.edges, checker.lassos = (stronger,), self.edges, self.lassos
        trace = checker.counterexample(stronger)
        if trace is None:
            return None
        assert trace.loop is not None
        instance = self.exploration.traced
        states = confirm_fair_lasso(instance, prop.name, trace)
        if not is_violated_on_lasso(instance, prop, states, trace.loop):
            raise TooManyPermutations
        return trace

    @cached_property
    def _found_ahead(self) -> dict[tuple[str, int], Found]:
        """What workers (helpers.py) have found, by property name and group of valuations."""
        found: dict[tuple[str, int], Found] = {}

        def has_no_lasso(task: tuple[Temporal, int, tuple[list[Env], Array]]) -> bool:
            prop, n, group = task
            found[prop.name, n] = self._search(prop, *group)
            return found[prop.name, n] is None

        edges = self.lassos.edges  # both are created now, and not by racing workers
        part = edges.partition
        room = (part.memory - part.used_bytes - edges.size) // 2
        count = partial(count_helpers, part.pool.threads, room, edges=len(edges.targets))
        if count(edges.count) < 2:
            return found
        asked = [prop for prop in self.properties if prop.kind != "recoverable"]
        # An error is left to the property that has it, since an earlier one may be violated.
        with suppress(TooManyPermutations, FormulaTooLarge, MemoryLimitExceeded):
            tasks = [(p, n, group) for p in asked for n, group in enumerate(self.cases(p))]
            cases = max((len(envs) for *_, (envs, _) in tasks), default=1)
            work_ahead(has_no_lasso, tasks, count(edges.count * cases))
        return found

    def _search(self, prop: Temporal, envs: list[Env], moves: Array) -> Found:
        search = self._search_nested if prop.kind == "nested" else self._search_simple
        return search(prop, envs, moves)

    def _search_simple(self, prop: Temporal, envs: list[Env], moves: Array) -> Found:
        """Searches a group of valuations by its marks. Returns a lasso with the `GraphWalk` that
        turns it into a trace, or None."""
        marks = delegate(self.marks, prop, envs).reshape(-1)
        early = SHAPES[prop.kind].may_begin_in_cycle
        return self.lassos.find(marks, moves, may_begin_in_cycle=early)

    def _search_nested(self, prop: Temporal, envs: list[Env], moves: Array) -> Found:
        """Does the same as `_search_simple` for a nested formula, with an automaton (a tableau).

        Expanding the inner quantifiers leaves a formula over atoms. `case.atoms[i]` is the
        condition of atom i, with the values of the names that are bound around it. All valuations
        share the formula of the first, and differ only in these values.
        """
        cases = [delegate(ExpandedProperty, prop, env) for env in envs]
        if self.exploration.symmetry and not _agree_on_inner_values(prop, cases):
            raise TooManyPermutations  # the tableau would have to be renamed along each edge
        conditions = _list_conditions(prop)

        @cache
        def truth(atom: Atom) -> Array:
            condition, _ = cases[0].atoms[atom.number]
            index = next(i for i, other in enumerate(conditions) if other is condition)
            values = [case.atoms[atom.number][1] for case in cases]
            is_true: Array = delegate(self._evaluate_pair, prop, index, values).reshape(-1) & 1 != 0
            return is_true

        return NestedSearch(self.lassos, moves, truth).find(cases[0].formula)

    # ── recoverable ──

    @cached_property
    def _fault_free_edges(self) -> LivenessGraph:
        """The graph without the steps of faults."""
        if not self.instance.has_faults:
            return self.edges
        return LivenessGraph(self.exploration, without_faults=True)

    def _find_unrecoverable(self, prop: Temporal) -> Trace | None:
        """A shortest trace to a state from which the property's condition is unreachable."""
        edges = self._fault_free_edges
        # The property has no `forall`, so there is one valuation, which binds no name.
        marks = self.marks(prop, [{}]).reshape(-1)
        # A step with the target -1 leaves the graph. The way to the condition may lead through it,
        # so its source counts as a goal. The edges of state n begin at `ends[n]`.
        cut_steps = np.flatnonzero(edges.targets < 0)
        marks[np.searchsorted(edges.ends, cut_steps, "right") - 1] |= g.VISITS
        # The kernel adds the mark RECURRENT to each state that can reach a goal, and counts them.
        # These three arrays are only its working memory.
        starts = np.zeros(edges.count + 1, np.int64)
        sources = np.empty(len(edges.targets), np.int32)
        queue = np.empty(edges.count, np.int32)
        reaching = GRAPH_KERNELS.mark_reaching(
            edges.ends, edges.targets, marks, starts, sources, queue
        )
        if reaching == edges.count:
            return None
        nearest = np.flatnonzero(marks & g.RECURRENT == 0)[0]  # the order is breadth first
        return self.exploration.trace(int(nearest))


def _list_conditions(prop: Temporal) -> list[ir.Expr]:
    """Returns the conditions of a property, padded to pairs for `_evaluate_pair`.

    `P leads_to Q` gives [P, Q], and `eventually P` gives [P, P]. A nested formula gives each of its
    conditions followed by FALSE, since each is evaluated with bound values of its own.
    """
    if prop.formula is None:
        return [prop.first, prop.then or prop.first]
    conditions = [part for part in list_parts(prop.formula) if isinstance(part, ir.Expr)]
    return [listed for condition in conditions for listed in (condition, FALSE)]


def _inner_binders(prop: Temporal) -> list[tuple[str, ir.Expr]]:
    """The names and sets of the quantifiers inside a nested formula."""
    parts = [] if prop.formula is None else list_parts(prop.formula)
    return [(part.name, part.domain) for part in parts if isinstance(part, TemporalQuant)]


def _agree_on_inner_values(prop: Temporal, cases: list[ExpandedProperty]) -> bool:
    """Do the inner quantifiers range over the same values in all valuations, and no identity?"""
    names = [name for name, _ in _inner_binders(prop)]
    values = {
        tuple(tuple(env.get(name) for name in names) for _, env in case.atoms) for case in cases
    }
    return len(values) == 1 and not any(True for _ in identities_in(values.pop()))
