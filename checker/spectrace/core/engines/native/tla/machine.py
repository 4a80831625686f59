"""A TLA+ model as machine code, with the heap of its values and the contexts of its threads.

A `Machine` joins the parts of this package, and is what searches and simulations run. __init__.py
introduces its main data structures.

A state vector (`row`) has two ids in each 64-bit word. Each id is a `column`, and a variable has
several if it is split into parts (partition.py). The vector begins with a key if VIEW or SYMMETRY
needs one, and has the state's depth after the variables if `TLCGet("level")` is read. `bank` holds
the registers of `TLCSet`, and the random generator.

Python and machine code share memory. `heap.words[h.X]` is a field for all threads, and
`context.words[h.X]` one of a thread; ../kernels/heap/heap_fields.py describes each. `STEPS` and
`OPERATORS` are libraries of kernels, whereas `h.STEPS` is the field for the unit of `Next`.

Creating a machine rewrites the model's formulas and lays out the state vector. `compile` makes a
unit of each formula, and fills the shared fields. `make_kernel` gives the search its entry points,
and `optimise` recompiles busy units meanwhile.

Machine code holds raw addresses and ids. So several attributes exist only to keep an array or a
callback alive, and whatever holds an id must be kept or reset by `forget_values`.
"""

from __future__ import annotations

import ctypes
import hashlib
import time
import weakref
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.phases import phase
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.heap.archive_fields import MEMO_ARCHIVE
from spectrace.core.engines.native.kernels.heap.register_fields import BANK, RANDOM
from spectrace.core.engines.native.searching.memory import PAGER, address_of
from spectrace.core.engines.native.searching.worker import Kernel, Rows, Worker
from spectrace.core.engines.native.tla.analysis import Analysis, operator_of
from spectrace.core.engines.native.tla.archive import Archive
from spectrace.core.engines.native.tla.composition import reads_state_itself
from spectrace.core.engines.native.tla.definitions import expand_builtin
from spectrace.core.engines.native.tla.fallback import Fallback
from spectrace.core.engines.native.tla.heap import (
    CONTEXT_BYTES,
    STEPS,
    SYMMETRY,
    Context,
    Heap,
    NotCompilable,
    encode_number,
    reserve,
)
from spectrace.core.engines.native.tla.layout import plan_layout, plan_layout_with_action
from spectrace.core.engines.native.tla.linker import (
    BUSY_RUNS,
    RULES,
    STATEFUL_RULES,
    Linker,
    find_kernel,
)
from spectrace.core.engines.native.tla.partition import Partition, Partitions
from spectrace.core.engines.native.tla.registers import Bank
from spectrace.core.engines.native.tla.rewriting import Rewriter, count_uses, find_written
from spectrace.core.engines.native.tla.shapes import CONSTANT_SHARE, Shapes
from spectrace.core.engines.native.tla.units import ACTION_NUMBER, Goal, Mode, Units
from spectrace.core.system.cores import count_cores, has_idle_core
from spectrace.core.system.memory import UNLIMITED, address_space_left
from spectrace.core.tla.effects import EffectRule, list_terms
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.expressions import literal_value
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.terms import (
    LITERALS,
    TRUE,
    Kind,
    Location,
    Term,
    Variable,
    make,
    number,
    substitute,
    walk,
)
from spectrace.core.tla.semantics.values import Function, LazySet, State, Value

FORMAT_VERSION = 3  # of ids, objects and states; saved searches are valid only under the same one
SPLIT_AFTER = 20_000  # states, after which a search considers splitting variables (splitting.py)
# Under `ulimit -v`, the memory is at most one part in this many of the address space that is left,
# since the heap reserves three times what it may use.
ADDRESS_SHARE = 10
MEMO_SHARE = 16  # the memos of all threads get one part in this many of the memory
MAX_MEMO_BYTES = 1 << 29  # of one thread
# This many contexts have large memos. Further ones are *thrifty*: they keep theirs small, and rely
# on a memo that all threads share.
GENEROUS_CONTEXTS = 2
SHARED_MEMO_BYTES = 1 << 19  # for each thread
CACHE_BYTES_PER_PERMUTATION = 1 << 14  # in each cache of symmetry
MIN_CACHE_BYTES = {h.RENAME_CACHE_BYTES: 1 << 18, h.LEAST_CACHE_BYTES: 1 << 19}

# The C type of `_list_initial` and `_list_successors`: a result and five arguments.
_GENERATE = ctypes.CFUNCTYPE(*[ctypes.c_int64] * 6)
# Constants that are built from these are evaluated at compile time.
_CHEAP_OPERATORS = frozenset(
    {
        *(Kind.SET, Kind.TUPLE, Kind.RECORD, Kind.APPLY, Kind.DOMAIN, Kind.IF),
        *(Kind.CUP, Kind.CAP, Kind.DIFFERENCE, Kind.EQUAL, Kind.IN, Kind.NOT, Kind.AND, Kind.OR),
        *(f"Naturals!{name}" for name in ("+", "-", "*", "^", "<", "<=", "%", r"\div", "..")),
        *("Integers!-.", "Sequences!Len", "FiniteSets!Cardinality"),
    }
)


@dataclass(frozen=True)
class Tuning:
    """Optimisations that tests switch on and off. None of them changes a result."""

    memos: bool = True
    busy_runs: int = BUSY_RUNS
    """After how many runs a unit is optimised."""
    interpreted: frozenset[Kind | str] = frozenset()
    """Operators to leave to the reference evaluator."""
    flat: bool = True
    """Is optimised code written for the shapes of the values so far?"""
    split_after: int | None = SPLIT_AFTER
    """After how many states a search may start again with variables in parts; None for never."""


def limit_threads(threads: int) -> int:
    """Limits a number of threads so that their contexts fit in half of the address space."""
    return max(1, min(threads, address_space_left() // (2 * CONTEXT_BYTES) - 1))


class Machine:
    """Rewrites and compiles a model, and runs its code for a search or for walks.

    Call `compile` before anything that runs code. Raises NotCompilable.

    memory: the bytes that the whole search may use.
    names_actions: each state is stored with the number of the action that has reached it.
    partitions: the variables to store in several parts, each a column of the state vector
        (partition.py).
    """

    # The subclasses in sequential.py and walker.py replace these.
    make_rewriter: Callable[[Analysis, Term], Rewriter] = Rewriter
    emit_kernel = "emit"
    """The kernel that the code calls with each finished step."""
    may_flatten = True
    """Is flat code allowed? It needs the kernel `generate`, which can start a state again."""

    @phase("compile")
    def __init__(
        self,
        model: Model,
        evaluator: Evaluator,
        memory: int,
        threads: int,
        tuning: Tuning,
        names_actions: bool = False,
        partitions: Sequence[Partition] = (),
    ) -> None:
        if not model.variables or model.init is None or model.next is None:
            raise NotCompilable("the model has no states")
        self.model = model
        self.tuning = tuning
        address_space = address_space_left()
        memory = min(memory, address_space // ADDRESS_SHARE)
        if address_space < 3 * CONTEXT_BYTES:
            raise NotCompilable("`ulimit -v` leaves too little address space")
        self.heap = Heap(evaluator.order, memory)
        # A pager lets the search use more than the real memory. The memos, whose sizes come from
        # `memory` below, have to stay in the real one.
        if pager := PAGER.get():
            memory = min(memory, pager.memory)
        self.heap.words[h.IS_SHARED] = int(threads > 1)
        self.archive: Archive | None = None
        """Compact storage for growing values. With it, stored state vectors need `restore_rows`."""
        self.initial_generated: int | None = None
        """How many initial states TLC generates, once they have been listed."""
        analysis = Analysis(evaluator.order.rank)
        # `TLCGet("level")` becomes a hidden last variable, but 0 in the initial predicate.
        level = make(Kind.VARIABLE, data=Variable("level", len(model.variables)))
        # `_roots` maps a field of the heap, such as h.INIT, to the rewritten formula whose unit
        # that field will name. The initial predicate has a rewriter of its own, for its level.
        self._rewriter = self.make_rewriter(analysis, level)
        for_init = self.make_rewriter(analysis, number(0))
        self._rewriter.lost_updates = for_init.lost_updates = model.lost_updates
        if self.may_flatten:  # in a walk, even an unused effect decides how branches are drawn
            self._rewriter.evaluator = for_init.evaluator = evaluator
        self._roots = self._rewrite_model(for_init)
        # While rewriting, the rewriters have noted which special operators the formulas use.
        self.has_level = self._rewriter.uses_level
        self.sets_registers = self._rewriter.sets_registers or for_init.sets_registers
        self.may_exit = self._rewriter.may_exit or for_init.may_exit
        self._rewriters = for_init, self._rewriter
        self.has_effects = any(term.has_effects for term in self._roots.values())
        # Registers are shared, so they allow only one thread even if a constant switches them off.
        self.has_effects |= self._rewriter.is_stateful or for_init.is_stateful
        # `_group` has the permutations of SYMMETRY.
        self.canonicalizer = Canonicalizer(evaluator)
        self._group = self.canonicalizer.permutations
        # `expand` gives the definition in TLA+ of a built-in operator that has no code of its own.
        expand = cache(partial(expand_builtin, model, Rewriter(analysis, level)))
        # A state vector is a key, if a view or symmetry needs one, and then the ids of the state.
        self.partitions = Partitions(partitions, model.variables, self.heap, expand)
        widths = self.partitions.widths
        if view := self._roots.get(h.VIEW):
            view = self._roots[h.VIEW] = make(Kind.TUPLE, *self._list_columns(view.operands))
        self.layout = plan_layout(widths, view, bool(self._group), self.has_level)
        self._names_actions = names_actions
        if names_actions:
            view = self._roots[h.VIEW] = self._fill_view()
            self.layout = plan_layout_with_action(widths, view, self.has_level)
        self.state_words = self.layout.state_words
        self.key_words = self.layout.key_words
        self.words = self.key_words + self.state_words
        # A view that only lists variables may need no key: the layout then puts them first.
        if not self.key_words:
            self._roots.pop(h.VIEW, None)
        states = model.variables, self.layout, self.partitions
        # The units to compile, and the evaluator for what their code leaves open.
        self.units = Units(analysis, self._encode_constant, expand, tuning.memos, *states)
        self.fallback = Fallback(
            evaluator, self.heap, self.units, level if self.has_level else None
        )
        evaluator.context.find_location = partial(_locate, self.units.origins, self._rewriters)
        # The linker may optimise in a thread of its own, beside several threads or on an idle core.
        # With more threads than cores, one more would hardly get to run.
        is_spare = threads == 1 and tuning.busy_runs == BUSY_RUNS and has_idle_core()
        in_background = 1 < threads <= count_cores() or (is_spare and address_space == UNLIMITED)
        self.units.is_stateful = self._rewriter.is_stateful or for_init.is_stateful
        self.units.has_effects = self.has_effects
        self.units.lost_updates = model.lost_updates
        # Code is *stateful* if it uses registers or random values. Only then is there a `bank`,
        # which the evaluator borrows whenever it takes over, so that both see the same registers.
        self._first_registers = dict(evaluator.context.registers)
        self.saved_registers: dict[Value, Value] = {}
        """The registers of the search that is resumed."""
        self.bank = bank = Bank(self.heap) if self.units.is_stateful else None
        if bank is not None:
            bank.words[RANDOM] = evaluator.context.options.seed % 2**64
            self.fallback.prepare = lambda _: bank.lend(evaluator)
        rules = STATEFUL_RULES if self.units.is_stateful else RULES
        # The id of each constant unit by its number, or 0 until it is computed.
        self._constants = np.zeros(h.MAX_UNITS, np.int64)
        self._shapes = Shapes(self.heap, self.units, self._constants.data.__getitem__, self._fold)
        self.is_flat = tuning.flat and self.may_flatten and not self.units.is_stateful
        """Will busy units get flat code?"""
        self.optimising_seconds = 0.0
        self.labels_steps = False
        """Will a context ask for the action of each state vector? Set it before `compile`."""
        self._linker = Linker(
            self.units,
            rules.without(tuning.interpreted),
            self.fallback,
            self._shapes if self.is_flat else None,
            in_background,
        )
        # A context counts the steps of each action. One more counter, the first, takes the states
        # in the middle of a composition `A \cdot B`, which are no steps of the model.
        self._counters = 1 + len(model.actions)
        # The ids of the terms that were evaluated at compile time.
        self._known_constants: dict[Term, int] = {}
        # The kernels read these two arrays to make the key of a state.
        self._variable_order = np.array(self._rank_variables(), np.int64)
        self._key_places = self._list_key_places()
        # Each context has its own memos. Many threads also share one table.
        self._memo_bytes = min(MAX_MEMO_BYTES, memory // (MEMO_SHARE * threads))
        is_shared = threads > GENEROUS_CONTEXTS
        self._shared_bytes = is_shared * threads * min(SHARED_MEMO_BYTES, self._memo_bytes // 2)
        self._shared_memo = reserve(self._shared_bytes)
        # The state vectors that are asked for once the first buffer for the initial states is too
        # small. They could fill an eighth of the memory, but only the written ones take any.
        self._expected_initial = memory // (64 * self.words)
        # A context is idle, borrowed for a block, or leased to a worker of the search.
        self._idle: list[Context] = []
        self._leases: weakref.WeakKeyDictionary[Worker, Context] = weakref.WeakKeyDictionary()
        self._returns: list[Callable[[], object]] = []  # each ends a lease, once
        self._callbacks = list(
            map(self._make_callback, (self._list_initial, self._list_successors))
        )
        # Under `ulimit -v`, reserve all contexts at once. The search could otherwise use up the
        # address space that they need.
        if address_space < UNLIMITED:
            self._idle = [self._take_context() for _ in range(threads + 1)]

    # compiling

    def _rewrite_model(self, for_init: Rewriter) -> dict[int, Term]:
        """Returns the rewritten formulas, each by the field of the heap that will name its unit."""
        model = self.model
        assert model.init and model.next
        roots = {
            h.INIT: for_init.rewrite(model.init),
            h.STEPS: self._rewriter.number_actions(model.next),
        }
        formulas: dict[int, tuple[Formula, ...]] = {
            h.INVARIANT: model.invariants,
            h.INITIAL_PROPERTY: model.initial_properties,
            h.STEP_PROPERTY: model.action_properties,
            h.CONSTRAINT: model.constraints,
            h.STEP_CONSTRAINT: model.action_constraints,
        }
        for field, listed in formulas.items():
            if listed:
                terms = [self._rewriter.rewrite(formula.term) for formula in listed]
                roots[field] = make(Kind.AND, *terms)
        if model.view:
            roots[h.VIEW] = make(Kind.TUPLE, *_flatten(self._rewriter.rewrite(model.view.term)))
        return roots

    def find_originals(self) -> dict[Term, Term]:
        """Returns for each rewritten term one that it came from, with its place in the source."""
        return _find_originals(self._rewriters)

    def _list_columns(self, terms: Iterable[Term]) -> list[Term]:
        return [column for term in terms for column in self.partitions.list_columns(term)]

    def _fill_view(self) -> Term:
        """Returns the view, or else all variables, as the key of a state that names its action.

        The number of the action follows the key's ids in a word that is not compared. A word holds
        two ids, so an odd number of them is padded with a zero, and an empty view with two.
        """
        view = self._roots.get(h.VIEW)
        variables = (make(Kind.VARIABLE, data=variable) for variable in self.model.variables)
        parts = view.operands if view else self._list_columns(variables)
        return make(Kind.TUPLE, *parts, *[number(0)] * (len(parts) % 2 if parts else 2))

    def _rank_variables(self) -> list[int]:
        """Returns the positions of a state's ids, in the order in which symmetry compares them.

        The least of the permuted states is the canonical one. Variables after the last that the
        view reads are left out. A position may have a flag in its upper bits: HIDDEN if the view
        does not read the variable, and KEYS_ONLY if only the domain of that part is compared.
        """
        order = list(self.model.comparison_order or range(len(self.model.variables)))
        view = self._roots.get(h.VIEW)
        shown = {name.data.index for name in view.free} if view else set(order)
        while order and order[-1] not in shown:
            order.pop()
        ranked = []
        for index in order:
            places = self.layout.list_places(index)
            hidden = 0 if index in shown else h.HIDDEN
            # Functions are compared by their whole domains first. So the parts of a split variable
            # are listed twice: all by their keys, and then all by their values.
            ranked += [place | h.KEYS_ONLY for place in places if len(places) > 1]
            ranked += [place | hidden for place in places]
        return ranked

    def _list_key_places(self) -> NDArray[np.int64] | None:
        """Returns where a state has the ids of its key; None if the view has to compute them."""
        view = self._roots.get(h.VIEW)
        if view is None:
            return np.arange(self.layout.size, dtype=np.int64)
        if self._names_actions or any(part.kind is not Kind.VARIABLE for part in view.operands):
            return None
        return np.array(list(map(self.layout.place_of, view.operands)), np.int64)

    def _may_defer_keys(self) -> bool:
        """May the keys of a state's successors be computed together, after the last one?"""
        is_pure = not (self.units.is_stateful or self._roots.get(h.VIEW, TRUE).has_effects)
        return is_pure and self.may_flatten and not self._names_actions

    def _prime_constraint(self) -> Term | None:
        """Returns the state constraint over primed variables: `x' < 5` for `x < 5`.

        With it, flat code tests a successor in place, and writes its state vector without the
        kernel `emit`. Returns None if each step must go through that kernel, since there is more to
        check or record, or since the constraint cannot be primed by renaming its variables (as with
        ENABLED).
        """
        has_checks = h.STEP_PROPERTY in self._roots or not self._can_skip_stuttering()
        if has_checks or self.labels_steps or not self._may_defer_keys():
            return None
        constraint = self._roots.get(h.CONSTRAINT, TRUE)
        if any(map(reads_state_itself, walk([constraint]))):
            return None
        if any(name.kind is not Kind.VARIABLE for name in constraint.free):
            return None
        primed = {name: make(Kind.NEXT, data=name.data) for name in constraint.free}
        constraint = substitute(constraint, primed)
        count_uses(self.units.uses, constraint)
        return constraint

    def hash_layout(self) -> str:
        """Returns a hash of the format of states, which a saved search must match to be resumed."""
        names = [variable.name for variable in self.model.variables]
        partitions = [partition.to_json() for partition in self.partitions.listed]
        # State vectors with these canonical forms are unreadable for a search that would choose
        # others.
        has_new_forms = self._group and not self.model.view
        forms = ["sets last"] if has_new_forms and self.heap.words[h.FORMS] == h.SETS_LAST else []
        layout = FORMAT_VERSION, names, self.layout, *partitions, *forms
        return hashlib.sha256(repr(layout).encode()).hexdigest()

    @phase("compile")
    def compile(self) -> None:
        """Compiles the model. The heap must already have the values of a saved search."""
        variables = self.model.variables
        # The code for `Init` and `Next` enumerates states. Its `Goal` has the variables that must
        # get a value, unprimed or primed, and the kernel to call once all have one.
        goals = {
            field: Goal(
                frozenset(make(kind, data=variable) for variable in variables),
                kernel=self.emit_kernel,
                is_initial=field == h.INIT,
            )
            for field, kind in ((h.INIT, Kind.VARIABLE), (h.STEPS, Kind.NEXT))
        }
        modes = {h.INIT: Mode.STEPS, h.STEPS: Mode.STEPS, h.VIEW: Mode.VIEW}
        shared = self.heap.words
        for field, term in self._roots.items():
            unit = self.units.get(modes.get(field, Mode.FORMULA), term, goals.get(field))
            shared[field] = unit.number
        if self._names_actions:
            named = make(Kind.TUPLE, *self._roots[h.VIEW].operands, ACTION_NUMBER)
            shared[h.VIEW] = self.units.get(Mode.VIEW, named).number
        shared[h.GENERAL_CODE] = address_of(self._linker.general)
        shared[h.CONSTANTS] = address_of(self._constants)
        shared[h.VARIABLES] = self.layout.size
        shared[h.STATE_WORDS] = self.state_words
        shared[h.KEY_WORDS] = self.key_words
        shared[h.HAS_LEVEL] = int(self.has_level)
        shared[h.GROUP] = group = self._encode_group()
        shared[h.CANONICAL] = SYMMETRY.address("canonical") if group else 0
        # Each permutation has its own images, and building one again is slower than main memory.
        wanted = CACHE_BYTES_PER_PERMUTATION << len(self._group).bit_length()
        for field, least in MIN_CACHE_BYTES.items():
            shared[field] = max(least, min(wanted, h.MAX_SYMMETRY_CACHE_BYTES))
        shared[h.IDENTITY] = self.heap.items(group)[0] if group else 0  # it is the least
        shared[h.RANKED_VARIABLES] = len(self._variable_order)
        shared[h.VARIABLE_ORDER] = address_of(self._variable_order)
        shared[h.ACTIONS] = self._counters
        shared[h.SKIPS_STUTTERING] = int(self._can_skip_stuttering())
        shared[h.KEY_PLACES] = 0 if self._key_places is None else address_of(self._key_places)
        shared[h.KEY_IDS] = 0 if self._key_places is None else len(self._key_places)
        shared[h.MAY_DEFER_KEYS] = int(self._may_defer_keys())
        self.units.row_constraint = self._prime_constraint()
        if self.bank is not None:
            self.bank.update(self._first_registers)
        with self.borrow() as context:
            self.partitions.encode_pivots(context)
        self._linker.compile_pending()

    def stop_naming_actions(self) -> None:
        """Makes all further state vectors have 0 in place of the number of an action."""
        self.heap.words[h.VIEW] = self.units.get(Mode.VIEW, self._roots[h.VIEW]).number

    def _can_skip_stuttering(self) -> bool:
        """May a step that changes nothing go unchecked?

        Normally it may, since a step property `[A]_v` holds if `v` is unchanged. But `v` can differ
        between equal states if it reads the level or has effects. An action constraint may exclude
        such a step, which then has to be counted as cut.
        """
        checked = (h.CONSTRAINT, h.STEP_CONSTRAINT, h.STEP_PROPERTY, h.VIEW)
        has_effects = any(
            self._roots[field].has_effects for field in checked if field in self._roots
        )
        return not (self.has_level or has_effects or h.STEP_CONSTRAINT in self._roots)

    def _encode_group(self) -> int:
        """Returns the id of the set of all permutations of the SYMMETRY, or 0 if there is none."""
        if not self._group:
            return 0
        moved = {value for permutation in self._group for value in permutation}
        # Each permutation becomes a function on all values that any of them moves. `{}` is the
        # identity.
        total = [
            Function({value: permutation.get(value, value) for value in moved})
            for permutation in [{}, *self._group]
        ]
        order = self.fallback.evaluator.order
        with self.borrow() as context:  # in order, so that the ids are the same in every run
            ids = [
                self.heap.encode(permutation, context)
                for permutation in sorted(total, key=order.key)
            ]
            # `True` is `is_lenient`: the elements need not be comparable.
            return context.intern("make_set", ids, True)

    def _encode_constant(self, term: Term) -> int:
        """Returns the id of a term's value if it is a constant that is quick to evaluate, or else
        0."""
        if term not in self._known_constants:
            self._known_constants[term] = self._evaluate_constant(term)
        return self._known_constants[term]

    def _evaluate_constant(self, term: Term) -> int:
        if term.kind in LITERALS:
            value = literal_value(term)
        elif operator_of(term) in _CHEAP_OPERATORS and all(
            map(self._encode_constant, term.operands)
        ):
            try:
                value = self.fallback.evaluator.evaluate(term)
            except EvaluationError:
                return 0
        else:
            return 0
        with self.borrow() as context:
            return 0 if isinstance(value, LazySet) else self.heap.encode(value, context)

    def _fold(self, kernel: str, pushed: list[int], arguments: list[int]) -> int | None:
        """Runs a kernel at compile time, for constant folding. `pushed` is put on its stack first.

        Returns None if the kernel fails, or if code may not hold the resulting id. Such an id pins
        the heap up to its value, so `Shapes.embed` refuses values that lie far into the heap.
        """
        if not self.heap.has_room:
            return None
        with self.borrow() as context:
            words = context.words
            first = words[h.STACK] = words[h.STACK_START]
            context.write_ids(h.STACK, pushed)
            words[h.STACK] += h.ID_BYTES * len(pushed)
            words[h.STATUS] = 0
            # These kernels take the address of the pushed ids as their first operand.
            start = [first] if kernel in ("make_set", "make_function", "join_pushed") else []
            result = getattr(find_kernel(kernel), kernel)(context.address, *start, *arguments)
            is_valid = not words[h.STATUS] and result >= 0
        # These kernels return a position or a truth value, which needs nothing in the heap.
        is_id = kernel not in ("search", "contains", "is_subset", "check_pair", "find_part")
        return result if is_valid and (not is_id or self._shapes.embed(result)) else None

    @phase("compile")
    def add_formulas(self, terms: Iterable[Term]) -> list[int]:
        """Compiles more formulas without free bound names. Returns the numbers of their units."""
        units = [self.units.get(Mode.FORMULA, self._rewriter.rewrite(term)) for term in terms]
        if self._rewriter.uses_level and not self.has_level:
            raise NotCompilable("a temporal formula reads the level")
        self._linker.compile_pending()
        return [unit.number for unit in units]

    def list_read_places(self, unit: int) -> set[int]:
        """The places in a state whose ids decide a predicate's value; none if it has effects."""
        term = self.units.by_number[unit].term
        names = () if term.has_effects else term.free
        columns = (column for name in names for column in self.partitions.list_columns(name))
        return set(map(self.layout.place_of, columns))

    def add_actions(self, terms: Iterable[Term]) -> list[int]:
        """Compiles more next-state relations. Their steps count as those of the first action."""
        goal = self.units.by_number[self.heap.words[h.STEPS]].goal
        units = [
            self.units.get(Mode.STEPS, self._rewriter.number_actions(term), goal) for term in terms
        ]
        self._linker.compile_pending()
        return [unit.number for unit in units]

    @contextmanager
    def erase_effects(self) -> Iterator[None]:
        """A block for taking steps again, in which they print, count and write nothing.

        It swaps the units of `Next` and the constraints for ones that are compiled from `plain`,
        the model without its effects, and makes the evaluator quiet.
        """
        words = self.heap.words
        evaluator = self.fallback.evaluator
        plain = EffectRule(self.model).plain
        bounds = {h.CONSTRAINT: plain.constraints, h.STEP_CONSTRAINT: plain.action_constraints}
        units = {field: words[field] for field in (h.STEPS, *bounds)}
        try:
            if self.has_effects and plain.next:
                self.fallback.evaluator = evaluator.copy(quiet=True)
                words[h.STEPS] = self.add_actions([plain.next])[0]
                for field, formulas in bounds.items():
                    conjunction = make(Kind.AND, *list_terms(*formulas))
                    words[field] = self.add_formulas([conjunction])[0] if formulas else 0
            yield
        finally:
            self.fallback.evaluator = evaluator
            for field, unit in units.items():
                words[field] = unit

    def rehearse_invariant(self, rows: Rows, share: float) -> None:
        """Runs the invariant on a sample, so that it is optimised before many states are checked.

        share: the fraction of these states that `rows` are.
        """
        if not self.is_flat or self.has_effects or h.INVARIANT not in self._roots:
            return
        # The results are dropped. What matters is that the runs are counted, and that the state
        # vectors become the samples from which `optimise` takes the shapes.
        states = np.arange(len(rows), dtype=np.int32)
        arrays = rows, states, np.zeros(0, np.int64), np.zeros(len(rows), np.bool_)
        with self.borrow() as context:
            STEPS.evaluate_formula(context.address, self.heap.words[h.INVARIANT], *arrays)
            sample = np.linspace(0, len(rows) - 1, len(context.samples), dtype=np.int64)
            context.samples[:] = rows[sample, self.key_words :]
        self.optimise(share)

    @phase("compile")
    def optimise(self, share: float = 1) -> None:
        """Optimises the code that has been busy, if there is enough of it.

        share: if the runs so far are only a sample of work that is sure to come, their fraction of
        it. A unit then counts as busy that much earlier.
        """
        busy_runs = int(share * self.tuning.busy_runs)
        count = len(self.units.by_number) + 1
        contexts = list(self.fallback.contexts.values())
        # A context has a record of counters for each unit, such as its runs. Units are numbered
        # from 1.
        records = np.sum([context.records[:count] for context in contexts], axis=0)
        with self.fallback.lock:
            if self._linker.is_due(records, busy_runs):
                started = time.thread_time()
                states = np.concatenate([context.samples for context in contexts]).view(np.uint32)
                # These are samples of the expanded states. An unused state vector has zeros, and no
                # id is 0.
                self._shapes.observe(states[states[:, self.layout.places[0]] != 0].tolist())
                self._linker.optimise(records, busy_runs)
                self.optimising_seconds += time.thread_time() - started

    @phase("compile")
    def stop_optimiser(self, only_subprocess: bool = False) -> None:
        self._linker.stop(only_subprocess)

    # contexts

    @property
    def used_bytes(self) -> int:
        """The memory of the heap, the archive and the memos."""
        contexts = list(self.fallback.contexts.values())
        own_bytes = sum(context.words[h.MEMO_BYTES] for context in contexts)
        return self.value_bytes + self._shared_bytes + own_bytes

    @property
    def value_bytes(self) -> int:
        archived = self.archive.used_bytes if self.archive else 0
        return self.heap.used_bytes + self.heap.atom_bytes + archived

    def _take_context(self) -> Context:
        try:
            return self._idle.pop()
        except IndexError:
            context = self.make_context(is_thrifty=len(self.fallback.contexts) >= GENEROUS_CONTEXTS)
        context.words[h.SHARED_MEMO] = self._shared_memo.address
        context.words[h.SHARED_ENTRIES] = self._shared_bytes // h.SHARED_ENTRY_BYTES
        return context

    def make_context(self, has_memos: bool = True, is_thrifty: bool = False) -> Context:
        """A new context that shares no memo. Without memos, it evaluates each unit every time."""
        memo_bytes = self._memo_bytes * has_memos
        context = Context(self.heap, self.state_words, self._counters, memo_bytes, is_thrifty)
        self.fallback.contexts[context.address] = context
        context.words[h.CODE] = address_of(self._linker.functions)
        context.words[BANK] = 0 if self.bank is None else self.bank.address
        return context

    @contextmanager
    def borrow(self) -> Iterator[Context]:
        """Lends a context to a block, for work outside the workers of the search.

        A context reports each kind of event, such as a violation or an error, only once. That is
        reset here. It evaluates no property, unless the block clears UNCHECKED.
        """
        context = self._take_context()
        context.words[h.REPORTED] = 0
        context.words[h.UNCHECKED] = 1
        try:
            yield context
        finally:
            self._idle.append(context)

    def _attach(self, part: Worker) -> None:
        """Gives a worker of the search a context for as long as it lives.

        The search passes the worker's `memo` array to the kernels, so that array gets the addresses
        of the context and the archive. Despite its name, it is not the memo of a unit.
        """
        if part not in self._leases:
            context = self._leases[part] = self._take_context()
            context.words[h.REPORTED] = 0
            context.words[h.UNCHECKED] = 0
            self._returns.append(weakref.finalize(part, self._idle.append, context))
        memo = part.memo.view(np.int64, MEMO_ARCHIVE + 1)
        memo[h.MEMO_CONTEXT] = self._leases[part].address
        memo[MEMO_ARCHIVE] = self.archive.address if self.archive else 0
        self.heap.words[h.SEARCH_HALT] = address_of(part.halt)
        self._search_halt = part.halt  # keeps that address valid after the search

    def context_of(self, part: Worker) -> Context:
        return self._leases[part]

    def forget_values(self, kept_bytes: int = 0) -> None:
        """Empties the heap beyond its first bytes and the constants. No thread may be running.

        The heap can only be cut at an offset, after which all ids beyond it are invalid. So the cut
        comes after every value whose id is in compiled code, and all caches and memos are cleared.
        Collections in registers are saved as Python values, and interned again.
        """
        registers = None if self.bank is None else self.bank.save()
        self.truncate_heap(self.pin_constants(kept_bytes))
        if self.bank is not None and registers:
            self.bank.restore(registers)

    def pin_constants(self, kept_bytes: int) -> int:
        """Returns an offset from `kept_bytes` on, beyond which no code needs an object."""
        heap = self.heap
        in_code = [heap.words[h.GROUP], *self._known_constants.values()]
        in_code += self.partitions.pivot_ids.values()
        # These are the constant units that have a value, and the offsets at which their values end.
        units = np.flatnonzero(self._constants[: len(self.units.by_number) + 1])
        ends = np.array([heap.end_of(value) for value in self._constants[units].tolist()], np.int64)
        # A constant near the start of the heap is kept. A later one would keep too much before it,
        # so it is reset to 0, and computed again on demand.
        early = ends[ends < heap.words[h.LIMIT] // CONSTANT_SHARE].tolist()
        end = max(kept_bytes, self._shapes.embedded_end, *map(heap.end_of, in_code), *early)
        self._constants[units[ends > end]] = 0
        for context in self.fallback.contexts.values():
            # The record of a constant unit has the thread's copy of its id in this field.
            context.records[units, h.TABLE] = 0
        return end

    def truncate_heap(self, end: int, indexed: int | None = None) -> None:
        """Drops the objects from an offset on, as `Heap.truncate` does, and empties the caches.

        With `indexed`, the memos are kept too, and the caller must remove the later ids from them.
        """
        self._shared_memo.clear(0, self._shared_bytes)
        for context in self.fallback.contexts.values():
            context.forget_ids(keeps_memos=indexed is not None)
        with self.borrow() as context:
            self.heap.truncate(end, context, indexed)

    @contextmanager
    def share_registers(self) -> Iterator[None]:
        """A block in and after which the evaluator sees what the code sets with `TLCSet`."""
        evaluator = self.fallback.evaluator
        with nullcontext() if self.bank is None else self.bank.lend(evaluator):
            yield
        evaluator.context.registers.update(self.bank or {})

    def release_contexts(self) -> None:
        """Ends the leases of a finished search, so that other work can use their warm memos."""
        while self._returns:
            self._returns.pop()()
        self._leases.clear()

    # running

    def make_kernel(self, check_deadlock: bool) -> Kernel:
        """Returns the entry points for the general search (../searching/).

        That `Kernel` is a whole compiled model, and not a kernel in the sense of this file. The
        search knows predicates as bits of a mask, and errors as numbered faults. Here all
        invariants are the one predicate in `stop`, which `screen` evaluates, and all evaluation
        errors are one fault.
        """
        initial, expand = (ctypes.cast(call, ctypes.c_void_p).value for call in self._callbacks)
        assert initial and expand
        return Kernel(
            self.words,
            self._counters,
            expand,
            initial,
            check=0,
            stop=int(h.INVARIANT in self._roots),
            watch=0,
            check_deadlock=check_deadlock,
            faults=1,
            halts=(self.heap.address + 8 * h.HALT,),
            successors=STEPS.address("successors"),
            screen=STEPS.address("screen"),
            compared=self.layout.compared,
            prepare_memo=self._attach,
        )

    def _make_callback(self, function: Callable[..., int]) -> Any:
        def call(*arguments: int) -> int:
            try:
                return function(*arguments)
            except BaseException as error:  # or the search would take this for "no states"
                self.fallback.halt(error)
                return 0

        return _GENERATE(call)

    def _list_initial(self, _row: int, out: int, cap: int, _stats: int, event: int) -> int:
        """Writes the initial states to `out`, with room for `cap` of them, as `Kernel.initial`.

        Returns their number. A result above `cap` is no count, but the room to call again with. The
        two words at `event` get the number of states that a constraint excludes, and whether there
        is an error or a violation.
        """
        with self.borrow() as context:
            context.words[h.UNCHECKED] = 0
            # The address 0 as the source asks for the initial states. The result is -1 after an
            # error.
            rows = STEPS.list_steps(context.address, 0, out, cap)
            fields = (ctypes.c_int64 * 2).from_address(event)
            fields[:] = [context.words[h.CUT], rows < 0 or context.words[h.VIOLATED]]
            # A resumed search has the count from its checkpoint. Keep that if it is larger, since
            # memory may not allow this search to list them all.
            self.initial_generated = max(self.initial_generated or 0, context.words[h.GENERATED])
            # Listing stops at the first state vector too many, and starts again with as much room
            # as this.
            return max(rows, self._expected_initial if rows > cap else 0)

    def _list_successors(self, row: int, out: int, cap: int, _stats: int, _event: int) -> int:
        """Writes a state's successors to `out`, as `Kernel.expand`. Only paths need it."""
        with self.borrow() as context:
            return max(STEPS.list_steps(context.address, row, out, cap), 0)

    def raise_error(self) -> None:
        """Raises what a callback has stored, or MemoryLimitExceeded if the heap is full."""
        error = self.fallback.error
        self.fallback.error = None
        if error:
            raise error
        if self.heap.words[h.FULL]:
            raise MemoryLimitExceeded

    # state vectors

    def restore_rows(self, rows: Rows) -> Iterable[Rows]:
        """Stored states as code can read them, in pieces. Each is valid until the next is read."""
        return self.archive.restore(rows) if self.archive else [rows]

    def decode_row(self, row: Rows) -> State:
        if self.archive:
            ((row,),) = self.archive.restore(row[None])
        return self.fallback.decode_state(row[self.key_words :].view(np.uint32).tolist())

    def encode_row(self, state: State, level: int) -> Rows | None:
        """The state vector of a state; None if its view has no value."""
        row = np.zeros(self.words, np.uint64)
        if self.archive:
            self.archive.make_room()
        with self.borrow() as context:
            ids = self.fallback.encode_state(state, context)
            ids += [encode_number(level)] * self.has_level
            row[self.key_words :].view(np.uint32)[: len(ids)] = ids
            status = STEPS.complete_row(context.address, address_of(row))
        self.raise_error()
        if self.archive and not status:
            self.archive.store(row[None])
        return None if status else row


def _find_originals(rewriters: tuple[Rewriter, Rewriter]) -> dict[Term, Term]:
    return rewriters[0].find_originals() | rewriters[1].find_originals()


def _locate(
    origins: dict[Term, Term], rewriters: tuple[Rewriter, Rewriter], term: Term
) -> Location | None:
    return find_written(term, origins, _find_originals(rewriters)).location


def _flatten(view: Term) -> list[Term]:
    """Returns the leaves of a view's nested tuples and records, which become the ids of the key.

    Interning the whole view instead would add an object to the heap for each state.
    """
    if view.kind not in (Kind.TUPLE, Kind.RECORD):
        return [view]
    return [part for operand in view.operands for part in _flatten(operand)]
