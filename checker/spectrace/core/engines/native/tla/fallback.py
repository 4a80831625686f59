"""The callbacks from the machine code of a TLA+ model to the reference evaluator in Python.

Machine code has only the fast path. On anything else, such as `f[k]` with a missing key, it bails
out: it sets the status DOUBT in its thread's context. At the end of the running unit, a term
that was compiled to a function, it calls `_evaluate`. That decodes the unit's inputs from their
32-bit ids, has the evaluator compute the term, and encodes the result.

If the evaluator fails too, the calling unit bails out as well, up to a whole formula or all steps
of the state (`_expand`). Only a failure there is an error of the spec, and sets the status FAILED.
The time in Python is charged to the unit that bailed out first (slowness.py).

Machine code and Python exchange data through words of memory, whose indices `h` names
(heap_fields.py): `context.words` belong to one thread, and `heap.words` to all. A callback gets the
address of its context, and leaves one of these in `context.words[h.STATUS]`:

    0        all is well, and the result is valid
    DOUBT    the calling unit has to be evaluated in Python as well
    FAILED   the spec has an error, or the search was halted
    RETRY    the code that is specialised to the shapes of values (flat.py) must give up, and the
             general code takes all steps of the state again

Exceptions cannot cross machine code, so `halt` stores them for `Machine.raise_error`.
"""

from __future__ import annotations

import ctypes
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.heap import (
    STEPS,
    Context,
    Heap,
    NotCompilable,
    Unrepresentable,
    decode_text,
)
from spectrace.core.engines.native.tla.units import CULPRIT, LISTING, Mode, Unit, Units, is_in_state
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.terms import Kind, Term
from spectrace.core.tla.semantics.values import State, Value

# An error in a unit need not be one of the spec: the evaluator is lazy, and may not need that part
# of the enclosing unit. So the enclosing units are tried in turn. As that is slow in deep
# recursion, after this many failures in a row the bail-out passes straight to the outermost unit.
MAX_FAILURES = 8
# Only one printed line in this many is timed, since reading the clock takes as long as printing.
LINES_PER_TIMING = 17

_EVALUATE = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_int64, ctypes.c_int64)
_EXPAND = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_int64)


class _Stopped(Exception):
    """No more steps are wanted."""


class _HaltingMeter(Meter):
    """Ends an evaluation when the search is halted."""

    def __init__(self, heap: Heap) -> None:
        super().__init__(float("inf"))
        self._shared = heap.words

    def spend(self, units: int) -> None:
        if self._shared[h.HALT]:
            raise WorkLimitExceeded


class Fallback:
    """The callbacks of one model. A lock lets one thread at a time use the evaluator.

    level: the name that stands for `TLCGet("level")`, the depth of a state in the search. If it is
    given, the ids of each state are followed by one more, that of its level.
    """

    def __init__(self, evaluator: Evaluator, heap: Heap, units: Units, level: Term | None) -> None:
        self.evaluator = evaluator
        self.contexts: dict[int, Context] = {}
        """The contexts of all threads, by their addresses."""
        self.error: BaseException | None = None
        """What has halted the search, and could not be raised through the machine code."""
        self.evaluations = 0
        """How many units the reference evaluator has evaluated."""
        self.expansions = 0
        """How many states it has expanded."""
        self.doubts: Counter[int] = Counter()
        """How often the code of each unit has bailed out."""
        self.has_had_effects = False
        """Might the model have printed or written anything so far?"""
        self.prepare: Callable[[Context], AbstractContextManager[object]] = nullcontext
        """Gives a block in which the evaluator has a thread's registers, the cells of `TLCSet`."""
        # Simulation and the sequential search replace these two, to take steps in their own way.
        self.emit_steps: Callable[[Context], int] = self._emit_steps
        self.emit: Callable[[int], object] = STEPS.emit
        self.seconds: defaultdict[int, float] = defaultdict(float)
        """The CPU time in Python, by the number of the unit that has caused it; 0 for output."""
        self.synchronise: Callable[[], None] = lambda: None
        """Is called before and after each evaluation, and after each emitted state. A search sets
        it, for example to notice that the spec has called `TLCSet("exit", TRUE)`."""
        self._lines = 0
        # The index of the word in a context that holds the culprit's number, or 0 without a
        # bail-out.
        self._culprit = units.word_of(CULPRIT)
        self.heap = heap
        self._units = units
        self._level = level
        self.lock = threading.RLock()
        """Held while the evaluator is used, or values are converted."""
        self._first_thread = threading.get_ident()
        self._meter = _HaltingMeter(heap)
        model = evaluator.model
        # A large variable may be stored as several ids, its columns. `_partitions` splits and
        # joins its value (partition.py), and `_layout` gives the place of each column in a state.
        self._layout = units.layout
        self._partitions = units.partitions
        self._actions = {action.term: index for index, action in enumerate(model.actions, 1)}
        # The heap holds only the addresses of the callbacks, so this keeps them alive.
        self._callbacks = _EVALUATE(self._evaluate), _EXPAND(self._expand), _EVALUATE(self._print)
        for field, callback in zip((h.EVALUATE, h.EXPAND, h.PRINT), self._callbacks, strict=True):
            heap.words[field] = ctypes.cast(callback, ctypes.c_void_p).value or 0

    def _evaluate(self, address: int, number: int) -> int:
        """Returns the id of the value of unit `number`, or 0 with a status for the calling unit.

        address: that of the thread's context.
        """
        context = self.contexts[address]
        unit = self._units.by_number[number]
        context.words[self._culprit] = context.words[self._culprit] or number
        self.doubts[number] += 1
        # Only a unit with a value can be evaluated here: one whose code has given up (VALUE), one
        # that has no code (REFERENCE), or an outermost one such as an invariant (FORMULA). For any
        # other, such as one that generates steps, the bail-out passes outwards.
        is_term = unit.mode in (Mode.VALUE, Mode.REFERENCE)
        if unit.mode is not Mode.FORMULA and not (is_term and context.failures < MAX_FAILURES):
            context.words[h.STATUS] = h.DOUBT
            return 0
        # Specialised code may have to start the state again, which would repeat an effect such as
        # `Print` or `TLCSet`. So the general code takes over first.
        if unit.term.has_effects and context.words[h.MAY_RETRY]:
            context.words[h.STATUS] = h.RETRY
            return 0
        self.has_had_effects |= unit.term.has_effects
        return self._serve(context, partial(self._evaluate_unit, context, unit))

    def _expand(self, address: int) -> int:
        """Has the evaluator take all steps of a state, if no unit has resolved a bail-out."""
        context = self.contexts[address]
        self.has_had_effects |= self._units.has_effects
        return self._serve(context, partial(self.emit_steps, context))

    def _print(self, first: int, end: int) -> int:
        """Prints a line that machine code has formatted between two addresses, as UTF-32."""
        try:
            with self.lock:
                self._lines += 1
                self.has_had_effects = True
                started = 0 if self._lines % LINES_PER_TIMING else time.thread_time()
                options = self.evaluator.context.options
                if options.print and not options.quiet:
                    options.print(decode_text(ctypes.string_at(first, end - first)))
                if started:
                    self.seconds[0] += LINES_PER_TIMING * (time.thread_time() - started)
        except BaseException as error:
            self.halt(error)
        return 0

    def _measure(self, context: Context, work: Callable[[], int], started: float) -> int:
        """Runs `work`, and charges its time to the culprit, or else to the unit of `Next`."""
        culprit = context.words[self._culprit] or self.heap.words[h.STEPS]
        self.synchronise()
        result = work()
        self.synchronise()
        # While the bail-out passes outwards, the enclosing units are charged to the same culprit.
        if context.words[h.STATUS] != h.DOUBT:
            context.words[self._culprit] = 0
        self.seconds[culprit] += time.thread_time() - started
        return result

    def _serve(self, context: Context, work: Callable[[], int]) -> int:
        """Runs `work` under the lock. An exception halts the search and gives the status FAILED."""
        started = time.thread_time()
        # Deep recursion in the evaluator needs its `session`. The thread that made this object is
        # in one already; any other enters one here.
        is_first = threading.get_ident() == self._first_thread
        try:
            with (
                self.lock,
                self._meter.running(),
                self.prepare(context),
                nullcontext() if is_first else self.evaluator.session(),
            ):
                return self._measure(context, work, started)
        except WorkLimitExceeded:  # the search is halted
            pass
        except Unrepresentable:
            self.halt(NotCompilable("a state holds a set that is infinite or too large to list"))
        except BaseException as error:
            # With a full heap, the flag FULL already says why the work has failed.
            if not self.heap.words[h.FULL]:
                self.halt(error)
        context.words[h.STATUS] = h.FAILED
        return 0

    def halt(self, error: BaseException) -> None:
        """Ends the search, since an exception cannot pass through machine code."""
        self.error = self.error or error
        self.heap.words[h.HALT] = 1
        ctypes.c_int64.from_address(self.heap.words[h.SEARCH_HALT]).value = 1

    def _evaluate_unit(self, context: Context, unit: Unit) -> int:
        """Returns the id of a unit's value and clears the status, or returns 0 and sets it."""
        self.evaluations += 1
        is_final = unit.mode is Mode.FORMULA
        try:
            value = self.evaluator.evaluate(unit.term, bound=self._read_names(context, unit.term))
            if unit.term.kind is Kind.ACTION and unit.term.data == LISTING:
                self.evaluator.context.note_listing(unit.term.operands[0], value)
                value = 0
            result = self.heap.encode(value, context)
        except (EvaluationError, Unrepresentable) as error:
            if is_final and isinstance(error, Unrepresentable):
                raise
            context.failures = 0 if is_final else context.failures + 1
            context.words[h.STATUS] = h.FAILED if is_final else h.DOUBT
            return 0
        context.failures = 0
        context.words[h.STATUS] = 0
        return result

    def _read_names(self, context: Context, term: Term) -> dict[Term, Value]:
        """Returns the values of a term's free names. Also tells the evaluator the level.

        A variable is read from the current state, a primed one from the next state, and a bound
        name from its own word in the context.
        """
        states = {
            Kind.VARIABLE: context.read_ids(h.CURRENT, self._layout.size + bool(self._level)),
            Kind.NEXT: context.read_ids(h.NEXT, self._layout.size),
        }
        values = {}
        for name in term.free:
            if is_in_state(name):
                places = map(self._layout.place_of, self._partitions.list_columns(name))
                ids = [states[name.kind][place] for place in places]
            else:
                ids = [context.words[self._units.word_of(name)]]
            values[name] = self._partitions.decode(ids)
        if self._level:
            level = self.heap.decode(states[Kind.VARIABLE][-1])
            self.evaluator.level = values[self._level] = level
        return values

    def read_state(self, context: Context, field: int) -> State:
        """The state at the address that a field holds."""
        return self.decode_state(context.read_ids(field, self._layout.size))

    def decode_state(self, ids: Sequence[int]) -> State:
        spans = zip(self._layout.places, self._layout.widths, strict=True)
        return tuple(
            [self._partitions.decode(ids[place : place + width]) for place, width in spans]
        )

    def encode_state(self, state: State, context: Context) -> list[int]:
        pairs = zip(self.evaluator.model.variables, state, strict=True)
        return self._layout.arrange([self._partitions.encode(*pair, context) for pair in pairs])

    def _emit_steps(self, context: Context) -> int:
        """Emits all steps from the state at SOURCE; if that is 0, all initial states."""
        self.expansions += 1
        context.failures = 0
        context.words[h.STATUS] = 0
        try:
            with suppress(_Stopped):
                if context.words[h.SOURCE]:
                    self._emit_successors(context)
                else:
                    for state in self.evaluator.initial_states():
                        self._emit(context, state)
        except EvaluationError:
            context.words[h.STATUS] = h.FAILED
        return 0

    def _emit_successors(self, context: Context) -> None:
        """Emits the steps from the state at SOURCE, each with its action's number, from 1."""
        evaluator = self.evaluator
        if self._level:
            evaluator.level = self.heap.decode(
                context.read_ids(h.SOURCE, self._layout.size + 1)[-1]
            )
        level = evaluator.level

        def visit(step: Step) -> None:
            context.words[h.ACTION] = self._actions.get(step.term, 1) if step.term else 1
            self._emit(context, step.state)
            evaluator.level = level

        evaluator.context.intermediate_states = 0
        evaluator.visit_successors(self.read_state(context, h.SOURCE), visit)
        # FIRED is the address of a count of steps for each action. As these are numbered from 1,
        # count 0 is used for the states in the middle of `A \cdot B`, which TLC counts as
        # generated.
        counter = ctypes.c_int64.from_address(context.words[h.FIRED])
        counter.value = evaluator.context.intermediate_states

    def _emit(self, context: Context, state: State) -> None:
        """Hands a state to the kernel that counts and checks it, just as generated code does."""
        context.write_ids(h.SUCCESSOR, self.encode_state(state, context))
        self.emit(context.address)
        self.synchronise()
        if context.words[h.STATUS]:
            raise _Stopped
