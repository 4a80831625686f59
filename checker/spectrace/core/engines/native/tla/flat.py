"""Writes flat code for a hot TLA+ term: LLVM IR that is specialised to the values seen so far.

A term with a function of its own is a unit. Its general code (emitter.py) calls a precompiled
kernel for each operator, so `pc[self]` searches the domain of `pc`. When a unit has run often,
linker.py has it written again by the same rules, but with this emitter, which intercepts them:

- Kernels are replaced by inline shortcuts (shortcuts.py). If `pc` has had one domain in all
  sampled states, it is read like an array.
- Loops over constant sets are unrolled (speculation.py), and a unit that is the same in each
  iteration of a loop is evaluated only once.
- A called unit is inlined if that is estimated to be cheaper than its memo, the cache of its
  values. Costs are work, in machine instructions, and sizes are lines of IR.
- A successor is written straight into the output buffer, as a copy of its source with the changed
  variables replaced.

Each assumption is tested. If one fails, the function jumps to its block `miss`, and the general
code of the unit runs instead. A unit that generates steps may have emitted some already, so then
the general code starts the whole state again. A wrong guess thus costs only time.

An operand is a register's name, or an int if it is known at compile time, and `known` has the
operands of the terms that are evaluated already (writer.py). Values are 32-bit ids, where 0 is
none. `word(h.X)` points to a field of the running thread (../kernels/heap/heap_fields.py). A unit
for an action has a `goal` (units.py), which `is_test` if it belongs to an ENABLED.

Whoever assigns a variable or a bound name must restore it afterwards. As in the general code, a
memo is keyed by the access paths that its unit reads, such as `log[i]`, and `doubt` bails out to
the reference evaluator.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import filterfalse

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla import shortcuts
from spectrace.core.engines.native.tla.emitter import Emitter, Rules
from spectrace.core.engines.native.tla.shapes import Shapes
from spectrace.core.engines.native.tla.shortcuts import KERNEL_WORK, ShapeWriter
from spectrace.core.engines.native.tla.units import Mode, Unit, Units, is_in_state
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.terms import NAMES, TRUE, Kind, Term, conjuncts, make, sort_terms

# Estimated costs, in machine instructions:
LOOKUP_WORK = 16  # a lookup in a memo, without its keys
KEY_WORK = 4  # each key of that lookup; one that is not just a name counts twice
MISS_WORK = 80  # a lookup that finds nothing, apart from the unit's own code
CALL_WORK = 60  # a call of a kernel that is not inlined

# Limits on the lines of IR:
MAX_LINES = 6  # nothing is inlined into a function of this many times `max_unrolled_lines`
MAX_GUARD_LINES = 100  # for an inlined unit that generates steps
MAX_HOT_LINES = 300  # the same, if it runs more than twice as often as the root
LINES_PER_WORK = 4  # for code that replaces a memo: lines for each instruction that it may cost


@dataclass(frozen=True)
class Profile:
    """How often each unit has run and its memo has hit so far, by the unit's number."""

    runs: Sequence[int]
    hits: Sequence[int]
    doubted: frozenset[int]
    """The units that the reference evaluator in Python has had to evaluate."""


class FlatEmitter(Emitter, ShapeWriter):
    """Writes the flat function of one unit, the root. `unit` changes while another is inlined.

    Inlining is an attempt, which is taken back if the code gets too long (speculation.py). An
    attribute that it may leave changed must be listed in `_revocable`.

    Code can be left early in two ways, which both skip the code that restores assigned names. A
    failed assumption jumps to `miss`, which restores `_overwritten` and `_first_next`, the values
    at the start of the function. An ENABLED that has found a step restores `_saved`, and jumps to
    `_stop_label`.

    shapes: what the sampled states suggest about values, such as the domain of a function.
    write_body: writes the code of a unit with this emitter.
    max_unrolled_lines: the most lines of IR that one unrolled loop may take.
    """

    _revocable = (
        *ShapeWriter._revocable,
        *("unit", "written", "inlined", "called", "_stop_label", "_saved", "_unassigned"),
    )

    def __init__(
        self,
        units: Units,
        unit: Unit,
        rules: Rules,
        name_kernel: Callable[[str], str],
        shapes: Shapes,
        profile: Profile,
        write_body: Callable[[Emitter, Unit], Operand],
        max_unrolled_lines: int,
    ) -> None:
        super().__init__(units, unit, rules, name_kernel)
        self.shapes = shapes
        self.max_unrolled_lines = max_unrolled_lines
        # The units whose code is written in this function, and those that it calls or looks up.
        self.inlined: set[Unit] = set()
        self.called: set[Unit] = set()
        self._root = unit
        self._profile = profile
        self._write_body = write_body
        self._too_long: set[Unit] = set()  # the units whose inlining was taken back
        self._open: tuple[Unit, ...] = (unit,)  # those being written; recursion is not inlined
        self._overwritten: dict[Term, None] = {}  # the names that the block `miss` has to restore
        self._first_next: Operand = 0  # the copy of the next state that it restores, if any
        self._unassigned: list[Term] = []  # unchanged variables that the next `_emit` has to copy
        self._stop_label = ""  # where an ENABLED goes on once it has found a step
        self._saved: dict[Term, Operand] = {}  # what a jump to that label has to restore
        # The unprimed variables.
        self._state = {make(Kind.VARIABLE, data=variable) for variable in units.variables}
        # For `recall`: (unit, *ids of its other free names) → the stack slot that keeps its value.
        self._cells: dict[tuple[object, ...], Operand] = {}

    def write_function(self, name: str) -> str:
        return self.finish_with_miss(name, self.write_body(), self._recover)

    def write_body(self) -> Operand:
        """Writes the current unit's code, and returns its result.

        The unit of an ENABLED always returns TRUE. It reports a found step in `h.STATUS`.
        """
        unit = self.unit
        if not unit.goal or not unit.goal.is_test:
            return self._write_body(self, unit)
        with self.until_stopped():
            self._write_body(self, unit)
        return h.TRUE

    def read_first_top(self) -> Operand:
        """Emits the top that the stack of ids had at the start of the function.

        Sets and functions are built on that stack. `retry` resets it to drop a half-built one.
        """
        field = self.compute_once(f"getelementptr i64, ptr %p, i64 {h.STACK}")
        return self.compute_once(f"load i64, ptr {field}")

    def _recover(self) -> Operand:
        """Writes the block `miss`, which undoes the bindings and hands over to the general code."""
        if self.unit.emits_steps:
            return self.call("retry_steps", self.unit.number)
        if self._first_next:
            self.call("restore_next", self._first_next)
        for name in self._overwritten:
            self.assign(name, self._read_at_start(name))
        return self.call("retry", self.unit.number, self.read_first_top())

    def _read_at_start(self, name: Term) -> Operand:
        """Emits a read of a name at the start of the function, before anything has assigned it."""
        with self.at_start(has_tests=False):
            return self._read(name)

    def _save(self, names: list[Term]) -> dict[Term, Operand]:
        """Reads names that are about to be bound, and notes them for early exits to restore."""
        self._overwritten |= dict.fromkeys(names)
        saved = super()._save(names)
        # If a name is bound again inside its own binding, the outer saved value wins.
        self._saved = saved | self._saved
        return saved

    def _save_next(self) -> Operand:
        if not (self._first_next or self._root.emits_steps):
            with self.at_start(has_tests=False):
                self._first_next = super()._save_next()
        return super()._save_next()

    def keep_variables(self, names: list[Term], emits_next: bool = False) -> None:
        """An inlined `emit` copies the source, so only its constraint needs any of them."""
        constraint = self.units.row_constraint
        unread = set(names) - constraint.free if emits_next and constraint else set()
        for name in filterfalse(unread.__contains__, names):
            self.assign_term(name, make(Kind.VARIABLE, data=name.data))
        self._unassigned = [name for name in names if name in unread]

    @contextmanager
    def preserve(self, names: Iterable[Term]) -> Iterator[None]:
        outer = self._saved
        with super().preserve(names):
            yield
        self._saved = outer

    # what is known about operands

    def value(self, term: Term) -> Operand:
        return self._describe(super().value(term), term)

    def _peek(self, path: Term) -> Operand:
        return self._describe(super()._peek(path), path)

    def _describe(self, operand: Operand, term: Term) -> Operand:
        """Notes which term a register holds, so that shortcuts can guess its shape."""
        if isinstance(operand, str):
            self.terms.setdefault(operand, term)
        return operand

    def _read(self, name: Term) -> Operand:
        """Emits a name's value. If it is a variable of the state, its register is noted as such.

        From `self.variables`, shortcuts guess a domain, and `_list_changes` sees what is unchanged.
        """
        operand = super()._read(name)
        if name.kind is Kind.VARIABLE and is_in_state(name):
            self.variables[operand] = name
        return operand

    def read_variable(self, name: Term) -> Operand:
        """Emits a name's value without noting its register in `self.variables`."""
        return super()._read(name)

    # kernels

    def call(self, kernel: str, *arguments: Operand) -> Operand:
        """Emits a kernel's result: by its shortcut, or else through a cache, or else by a call."""
        # `emit` takes a finished step, and is inlined if the step needs no check other than the
        # state constraint. Otherwise `row_constraint` is None.
        if kernel == "emit" and self.units.row_constraint:
            return self._emit(self.units.row_constraint)
        shortcut = shortcuts.VALUES.get(kernel)
        result = shortcut(self, *arguments) if shortcut else None
        if result is None and kernel in shortcuts.CACHED:
            result = self.call_cached(kernel, *arguments)
        if result is not None:
            return result
        result = super().call(kernel, *arguments)
        # LLVM inlines the kernels that have a name with "@". The others are called by address.
        self.add_work(KERNEL_WORK if self._name_kernel(kernel).startswith("@") else CALL_WORK)
        # `stop` records that an ENABLED has found a step, so the code always (1) leaves it here.
        if kernel == "stop":
            self._stop_if(1)
        return result

    def check(self, kernel: str, *arguments: Operand) -> Operand:
        """Emits the result of a kernel that is a test, by its shortcut if there is one."""
        # `has_stopped` only ends a loop early, after a bail-out or when the search is halted. An
        # unrolled loop is short, so there it is false (0). An ENABLED that has found a step does
        # not need it, since it leaves by `_stop_if`.
        if kernel == "has_stopped" and self._is_unrolled:
            return 0
        shortcut = shortcuts.TESTS.get(kernel)
        result = shortcut(self, *arguments) if shortcut else None
        return super().check(kernel, *arguments) if result is None else result

    def build(self, kernel: str, items: list[Operand], argument: Operand) -> Operand:
        """Emits a set or function. A small one is a constant, or is looked up by its items.

        argument: the domain for the kernel "make_function", and 0 for "make_set".
        """
        write = partial(super().build, kernel, items, argument)
        if len(items) > shortcuts.MAX_BUILT:
            return write()
        if folded := self.fold(kernel, items, [argument]):
            return folded
        # Without items, the key could be all zeros, which would match an unused entry of the cache.
        return self.look_up(kernel, [argument, *items], write) if items else write()

    def map_items(
        self,
        name: Term,
        collection: Operand,
        size: Operand,
        image: Term,
        kernel: str,
        argument: Operand,
    ) -> Operand:
        """Emits the set or function of the values of `image`, with `name` bound to each item.

        The loop is unrolled if `size` is a small constant. `argument` is as for `build`.
        """

        def evaluate(position: int) -> Operand:
            with self.repetition(), self.bind({name: self.call("item", collection, position)}):
                return self.value(image)

        if isinstance(size, int) and size <= shortcuts.MAX_BUILT and self._has_room():
            return self.build(kernel, list(map(evaluate, range(size))), argument)
        return super().map_items(name, collection, size, image, kernel, argument)

    @contextmanager
    def until_stopped(self) -> Iterator[None]:
        """A block for the action of an ENABLED. `_stop_if` jumps to its end."""
        outer = self._stop_label, self._saved
        label = self._stop_label = self._new_label()
        self._saved = {}
        with self.region():
            yield
        self._jump(label)
        self._start(label)
        self._stop_label, self._saved = outer

    def skip_if_stopped(self) -> None:
        self._stop_if(self.compare("ne", self.load(self.word(h.STATUS)), 0))

    def _stop_if(self, condition: Operand) -> None:
        """Emits a jump to the end of the current ENABLED, which first restores the assigned names.

        The action of an ENABLED may be the one that is being taken, with the same names.
        """
        with self.when(condition):
            for name, value in self._saved.items():
                self.assign(name, value)
            self.leave_unless(0, self._stop_label)  # 0 is false, so this always jumps

    # steps

    def _emit(self, constraint: Term) -> Operand:
        """Inlines the kernel `emit`, which takes a finished step.

        A step that violates the constraint is cut, and still goes to a kernel. A stuttering step
        leads to a stored state, so the constraint is not tested for it.
        """
        changes = self._list_changes()
        unassigned, self._unassigned = self._unassigned, []
        # Equal values have equal ids, so the step stutters if `old xor new` is 0 for all columns.
        different: Operand = 0
        for column, value in changes.items():
            old = self.value(make(Kind.VARIABLE, data=column.data))
            different = self.compute(
                f"or i64 {different}, {self.compute(f'xor i64 {old}, {value}')}"
            )
        is_step = self.compare("ne", different, 0)
        is_cut: Operand = 0
        if constraint is not TRUE:
            is_cut = self.all_of([lambda: is_step, lambda: self.negate(self.test(constraint))])

        def by_kernel() -> Operand:
            Emitter.keep_variables(self, unassigned)
            return self.call("emit_cut")

        return self.choose(is_cut, by_kernel, partial(self._write_row, changes, is_step))

    def _list_changes(self) -> dict[Term, Operand]:
        """Returns the ids of the next state that may differ from those of the current one.

        They are given by column: a variable, or a part of a split one (partition.py). A column is
        left out if it was assigned the very register of its old value, as by UNCHANGED.
        """
        changes = {}
        for variable in self.units.variables:
            name = make(Kind.NEXT, data=variable)
            if name in self._unassigned:
                continue
            for column in self.units.partitions.list_columns(name):
                # `source` is the variable of the current state whose register the column has, if
                # any.
                source = self.variables.get(self.known.get(column, 0))
                if source is None or source.data is not column.data:
                    changes[column] = self.value(column)
        return changes

    def _write_row(self, changes: dict[Term, Operand], is_step: Operand) -> Operand:
        """Emits code that counts a step, and appends its successor to the output buffer.

        A stuttering step does not advance the number of state vectors. If the buffer is full, the
        successor goes to a spare one, which needs no branch; ROWS still counts it.

        The buffer at OUT has room for CAP state vectors. Each is `key_words` words for a key, which
        are not written here, and then the state, with a 32-bit id for each column.
        """
        layout = self.units.layout
        # WEIGHT is how often TLC generates this step, and FIRED has a counter for each action.
        weight = self.load(self.word(h.WEIGHT))
        action = self.load(self.word(h.ACTION))
        fired = self.compute(f"getelementptr i64, ptr {self._read_pointer(h.FIRED)}, i64 {action}")
        for counter in (self.word(h.GENERATED), fired):
            self.store(counter, self.compute(f"add i64 {self.load(counter)}, {weight}"))
        if not changes:
            return 0
        rows = self.load(self.word(h.ROWS))
        self.store(self.word(h.ROWS), self.compute(f"add i64 {rows}, {self.select(is_step, 1, 0)}"))
        row = f"[{layout.key_words + layout.state_words} x i64], ptr {self._read_pointer(h.OUT)}"
        state = self.compute(f"getelementptr {row}, i64 {rows}, i64 {layout.key_words}")
        fits = self.compare("slt", rows, self.load(self.word(h.CAP)))
        target = self.compute(f"select i1 {fits}, ptr {state}, ptr {self._read_pointer(h.SPARE)}")
        vector = f"<{layout.state_words} x i64>"
        source = self.compute(f"load {vector}, ptr {self._read_pointer(h.SOURCE)}, align 8")
        self.store(f"{target}, align 8", source, vector)
        for column, value in changes.items():
            place = self.compute(f"getelementptr i32, ptr {target}, i64 {layout.place_of(column)}")
            self.store(place, self.compute(f"trunc i64 {value} to i32"), "i32")
        return 0

    def _read_pointer(self, field: int) -> Operand:
        return self.compute(f"load ptr, ptr {self.word(field)}")

    # units

    def _has_room(self) -> bool:
        return len(self._lines) < MAX_LINES * self.max_unrolled_lines

    @contextmanager
    def repetition(self) -> Iterator[None]:
        """A block for one copy of an unrolled loop's body, in which terms count as written anew.

        Otherwise `deserves_unit` would take each further copy of a term for a second use.
        """
        written = set(self.written)
        with self.scope():
            yield
        self.written = written

    def recall(self, unit: Unit) -> Operand:
        """Emits the value of a unit: as a constant, once for a whole loop, or else as usual."""
        # A unit without free names is a constant. If its value is known already, and `embed` can
        # keep it alive in the heap, its id becomes part of the code.
        if not unit.term.free and unit.keys is not None:
            value = self.shapes.recall_constant(unit.number)
            if value and self.shapes.embed(value):
                return value
        # A unit that reads the current state, and otherwise only names with constant values, is the
        # same in each iteration of a loop. It may fail, so it is not moved before the loop: the
        # first iteration that needs it fills a cell, which is 0 until then.
        names = sort_terms(name for name in unit.term.free if name not in self._state)
        values = [self.known.get(name) for name in names]
        is_fixed = all(isinstance(value, int) for value in values) and not unit.term.has_effects
        if not (self._open_loops and is_fixed and len(names) < len(unit.term.free)):
            return self._recall_anew(unit)
        if (unit, *values) not in self._cells:
            with self.at_start(has_tests=False):
                self._cells[unit, *values] = self.cell(0)
        cell = self._cells[unit, *values]
        with self.when(self.compare("eq", self.load(cell), 0)):
            self.store(cell, self._recall_anew(unit))
        return self.load(cell)

    def _recall_anew(self, unit: Unit) -> Operand:
        """Emits a unit's code in place if that beats its memo, and else the lookup in the memo."""
        if unit.mode in (Mode.VALUE, Mode.WAYS, Mode.FORMULA):
            work = self._estimate_saving(unit)
            result = self._inline(unit, min(self.max_unrolled_lines, LINES_PER_WORK * work), work)
            if result is not None:
                return result
        self.called.add(unit)
        return super().recall(unit)

    def _estimate_saving(self, unit: Unit) -> float:
        """Returns the work below which a unit's code in place is faster than its memo.

        Let w be the work of that code. In place, it costs (runs + hits) * w. With the memo, it
        costs runs * w, plus the overhead of all lookups and misses. So the two are equal where w is
        that overhead divided by the hits. One more hit is assumed, since there may be none.

        Without a memo, inlining always pays. A constant is never inlined, and gets 0.
        """
        if not unit.keys or unit.skips_memo:
            return float("inf") if unit.term.free else 0
        paths = [key for key in unit.keys if key.kind not in NAMES]
        lookup = LOOKUP_WORK + KEY_WORK * (len(unit.keys) + len(paths))
        runs, hits = self._count(unit)
        return (lookup * (runs + hits + 1) + MISS_WORK * runs) / (hits + 1)

    def _count(self, unit: Unit) -> tuple[int, int]:
        """Returns a unit's runs and the hits of its memo; zeros for a unit that is new."""
        if unit.number >= len(self._profile.runs):
            return 0, 0
        return self._profile.runs[unit.number], self._profile.hits[unit.number]

    def enter(self, unit: Unit) -> None:
        """Emits the steps of a unit, as a call or in place.

        It is inlined if it runs often, and either starts with a guard or belongs to an ENABLED.
        """
        assert unit.goal
        # The first conjunct is a guard if it mentions no variable that is still to be assigned.
        # `share` is how often the unit has run for each run of the root.
        is_guarded = conjuncts(unit.term)[0].free.isdisjoint(unit.goal.missing)
        share = self._count(unit)[0] / (1 + self._count(self._root)[0])
        if share > 1 / 4 and (is_guarded or unit.goal.is_test):
            with self.scope():
                if (
                    self._inline(
                        unit, MAX_HOT_LINES if share > 2 else MAX_GUARD_LINES, float("inf")
                    )
                    is not None
                ):
                    return
        self.called.add(unit)
        super().enter(unit)
        if unit.goal.is_test:
            self.skip_if_stopped()

    def _inline(self, unit: Unit, lines: float, work: float) -> Operand | None:
        """Writes a unit's code in place, and returns its result, which may be the operand 0.

        Returns None, with nothing written, if the unit may not be inlined, or if its code exceeds
        `lines` or `work`.
        """

        def write() -> Operand:
            outer = self.unit, self.written
            self.unit, self.written = unit, set()
            result = self._write_body(self, unit)
            self.unit, self.written = outer
            self.inlined.add(unit)
            return result

        # After a bail-out, the reference evaluator evaluates the whole unit in whose function it
        # arose. Inlining a unit that has had bail-outs would thus hand it the much larger root.
        is_doubtful = unit.number in self._profile.doubted
        if is_doubtful or unit in self._too_long or unit in self._open or not self._has_room():
            return None
        outer = self._open
        self._open += (unit,)
        try:
            result = self.attempt(write, lines, work)
        finally:
            self._open = outer
        if result is None:
            self._too_long.add(unit)
        return result
