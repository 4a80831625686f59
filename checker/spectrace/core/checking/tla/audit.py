"""The native search of a TLA+ model, as the audit sees it.

A `holds` has no trace to replay, so the audit lets the reference evaluator try to refute it
(../auditing/search.py). `TlaEngine` gives it the stored states, as vectors of ids of values, and
the machine code of the search. ../auditing/interface.py says what each method does. A flag is a
bit by which machine code reports a property in a state.

The search has cached the values of terms in memos, where a wrong entry would only be confirmed.
So the machine code now runs in a new context, without memos, or with empty ones where that would be
too slow.

A SYMMETRY is only the user's claim. So a further share of the budget compares stored states with
their permutations (audit_symmetry.py).

Effort is counted in units of work instead of seconds, so that it is the same in each run. A
`Meter` is charged for them, and ends the audit by an exception at its limit. A state's `level` is
its position in a behaviour, from 1.
"""

from __future__ import annotations

import math
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from random import Random
from typing import TYPE_CHECKING

import numpy as np

from spectrace.core.base.meter import Meter
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.checking.auditing.budget import UNITS_PER_SECOND, Budget
from spectrace.core.checking.auditing.division import make_audit
from spectrace.core.checking.auditing.interface import AuditedModel, Refuted
from spectrace.core.checking.tla.audit_symmetry import SymmetryAudit
from spectrace.core.checking.tla.forking import share_work
from spectrace.core.checking.tla.liveness import confirm_liveness
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import STEPS
from spectrace.core.engines.native.tla.units import LISTING, Mode
from spectrace.core.engines.results import Limits, Result
from spectrace.core.models.machine import ModelError, State
from spectrace.core.models.search import Path
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.core.tla.replay import Inspector, rehearse
from spectrace.core.tla.semantics.symmetry import permute
from spectrace.core.tla.semantics.terms import Kind
from spectrace.core.tla.semantics.values import Function, Value

if TYPE_CHECKING:
    from spectrace.core.engines.native.tla.run import TlaExploration

# The budget depends on the duration of the search, which is estimated, so that each run audits the
# same states. A long search takes about 300 ns for a transition. But in its large states, a unit
# of work takes the TLA+ evaluator up to 15 times as long as planned.
SECONDS_PER_TRANSITION = 2e-8
UNITS_PER_FALLBACK = 30  # for each time that the machine code calls the reference evaluator
# Machine code needs its memos to evaluate a LET only once, so without them it can be far slower
# than the reference. It gets empty ones when it has taken this many times the budget.
NO_MEMO_FACTOR = 2
SYMMETRY_SHARE = 0.25  # of a long audit's budget, in addition, for testing a SYMMETRY
UNITS_PER_PAIR = 60  # for comparing a state with a permutation in machine code
ITEMS_PER_UNIT = 16  # of the collections in an archived state that is converted
LONG_COLLECTION = 64  # items; looking into each of more would take as long as converting them


def audit_model(
    inspector: Inspector,
    exploration: TlaExploration,
    result: Result,
    budget: Budget,
    limits: Limits,
) -> Result:
    """Audits the `holds` of a native search, and adds what was covered. Raises AuditError."""
    exploration.machine.stop_optimiser()  # its thread would prevent forks
    units = budget.units(result.transitions * SECONDS_PER_TRANSITION)
    meter = Meter(units)
    reference = TlaMachine(inspector.evaluator)
    check_temporal = partial(confirm_liveness, inspector.evaluator, None)
    model = AuditedModel(
        reference,
        inspector.model.check_deadlock,
        has_lower_limits=True,
        lists_all_steps=True,
        check_temporal=check_temporal,
    )
    engine = TlaEngine(exploration, inspector, reference, meter)

    def audit_symmetry() -> list[NotChecked]:
        meter.spent = 0  # it has a budget of its own
        is_proved = bool(inspector.model.swaps)  # by `--reduce`, so the share alone will do
        meter.limit = max(0 if is_proved else budget.units(), SYMMETRY_SHARE * units)
        rows = engine.search.sample(int(min(result.distinct_states, meter.limit / UNITS_PER_PAIR)))
        states = ((reference.key(path.state), path.level) for path in map(engine.decode, rows))
        return SymmetryAudit(inspector, meter, engine.may_differ).run(states, exploration.end)

    has_symmetry = bool(inspector.model.symmetry)
    with share_work(exploration, audit_symmetry, has_symmetry) as finish_symmetry:
        with rehearse(reference.evaluator):
            audit = make_audit(model, engine, result, meter)
            result = audit.run(exploration.end, limits.max_memory)
        if has_symmetry and result.audit:
            result.omit(*finish_symmetry())
    return result


def _count_items(value: Value) -> int:
    """The items of a collection, and those of the collections within it unless it is long."""
    if not isinstance(value, frozenset | tuple | Function):
        return 0
    if len(value) > LONG_COLLECTION:
        return len(value)
    items = value.values() if isinstance(value, Function) else value
    return len(value) + sum(map(_count_items, items))


class TlaEngine:
    """An `Engine` of the audit. Its only flag says that some invariant is not true."""

    def __init__(
        self, exploration: TlaExploration, inspector: Inspector, reference: TlaMachine, meter: Meter
    ) -> None:
        assert exploration.search
        self.search = exploration.search
        self._exploration = exploration
        self._machine = machine = exploration.machine
        self._model = model = inspector.model
        self._evaluator = inspector.evaluator
        self._meter = meter
        self._reference = reference
        self._permutations = machine.canonicalizer.permutations
        # Recursion may take exponential time without memos, so it gets empty ones.
        is_recursive = any(term.kind is Kind.CALL for term in inspector.walk_terms())
        self._context = machine.make_context(has_memos=is_recursive)
        # The time that the machine code may still run without memos; infinite for no limit.
        self._seconds_left = NO_MEMO_FACTOR * meter.limit / UNITS_PER_SECOND
        # Here a "unit" is a compiled term, which may be left to the reference evaluator. Such code
        # is never switched to memos. They save calls of the reference, which are charged, so the
        # clock would decide how far the budget goes.
        left = [
            unit.term for unit in machine.units.by_number.values() if unit.mode is Mode.REFERENCE
        ]
        if is_recursive or any(term.free and term.data != LISTING for term in left):
            self._seconds_left = math.inf

        self.flag_names = ["an invariant"]
        self.error_flags = 0
        self.min_flag_units = 0.2  # the code runs without its memos
        self.goals: list[str] = []
        self.witnesses: list[Rows] = []
        # `keeps_first` says that the search explores only the first of several states whose futures
        # may differ, and `hider` names the cause if a violation in a lost one is real. Unless the
        # spec is truly symmetric, it matters which state of an orbit comes first.
        merging = {"the VIEW": model.view, "the SYMMETRY": model.symmetry}
        self.hider = " with ".join(name for name in merging if merging[name]) or None
        self.keeps_first = bool(self.hider or machine.has_level)
        if machine.has_level:  # a walk reaches a state at other levels than TLC does
            self.hider = None

    def encode(self, path: Path) -> Rows:
        self._charge_size(path.state)
        row = self._machine.encode_row(self._reference.key(path.state), path.level)
        if row is None:
            self.search.check_halt(True)  # raises if Ctrl-C or the time limit was the cause
            raise Refuted("the VIEW has no value", path)
        return row

    def decode(self, row: Rows) -> Path:
        search = self._exploration.ordered_search
        depth = search.depth_of(search.find(row) or 0) if search else 0
        state = self._reference.make_state(self._machine.decode_row(row))
        self._charge_size(state)
        return Path(state, depth=depth, from_start=False)

    def _charge_size(self, state: State) -> None:
        """Charges the meter for a state's size, if the search has moved large values to an archive.

        There they share their memory, but the audit keeps its states as whole values. The charge
        raises nothing: only the next work ends the audit, so that a finding can still get its
        state.
        """
        if self._machine.archive:
            self._meter.spent += sum(map(_count_items, state.values())) // ITEMS_PER_UNIT

    def expand(self, row: Rows) -> Rows | None:
        """Returns the successors of a state vector; None at a violation, a deadlock or an error."""
        with self._running_natively():
            rows = self._exploration.expand_row(row, self._context)
        words = self._context.words  # what the code has reported, at the offsets in `h`
        is_deadlock = self._model.check_deadlock and not words[h.GENERATED]
        return None if is_deadlock or words[h.VIOLATED] else rows

    def evaluate(self, rows: Rows, wanted: int) -> int:
        """Returns the flag, 1, if it is `wanted` and some state fails an invariant; else 0."""
        return wanted & (not all(map(self._satisfy_invariant, self._machine.restore_rows(rows))))

    def _satisfy_invariant(self, rows: Rows) -> bool:
        """Does the machine code find all invariants true in all of these states?"""
        states = np.arange(len(rows), dtype=np.int32)
        no_steps = np.zeros(0, np.int64)
        holds = np.zeros(len(rows), np.bool_)  # it stays false from an evaluation error on
        unit = self._machine.heap.words[h.INVARIANT]
        with self._running_natively():
            context = self._context.address
            STEPS.evaluate_formula(context, unit, rows, states, no_steps, holds)
            self._machine.raise_error()
        return bool(holds.all())

    def predict(self, path: Path) -> int | None:
        """Returns the reference's flag for the path's last state; None at an evaluation error."""
        invariants = [prop for prop in self._reference.properties if prop.kind == "invariant"]
        try:
            return int(not all(prop.holds(None, path.state, path.level) for prop in invariants))
        except ModelError:  # the machine code leaves errors to the evaluator
            return None

    def is_equivalent(self, path: Path, stored: Path) -> bool:
        self._meter.spend(len(self._permutations) * len(path.state))
        keys = []
        for each in (path, stored):
            self._evaluator.level = each.depth + 1
            keys.append(self._machine.canonicalizer.key(self._reference.key(each.state)))
        return keys[0] == keys[1]

    def may_differ(self, stored: tuple[Value, ...], image: tuple[Value, ...], level: int) -> bool:
        """Screens a state and its permutation in machine code, for audit_symmetry.py.

        Returns True if either fails a check, or if their steps lead to different orbits.
        """
        self._meter.spend(UNITS_PER_PAIR)
        orbits = []
        for state in (stored, image):
            row = self._machine.encode_row(state, level)
            if row is None or self.evaluate(row[None], 1):
                return True
            successors = self.expand(row)
            if successors is None:
                return True
            self._meter.spend(len(successors))
            orbits.append({x[: self._machine.key_words].tobytes() for x in (row, *successors)})
        return orbits[0] != orbits[1]

    def rename(self, state: State, random: Random) -> State:
        if not self._permutations:
            return state
        permutation = random.choice(self._permutations)
        return {name: permute(value, permutation, {}) for name, value in state.items()}

    def splice(self, first: State, second: State, random: Random) -> State:
        """Returns a random mixture of two states, which need not be reachable."""

        def mix(one: Value, other: Value) -> Value:
            if type(one) is type(other) and random.random() < 0.5:
                if type(one) is Function and one.keys() == other.keys():
                    return Function({key: mix(value, other[key]) for key, value in one.items()})
                if type(one) is tuple and len(one) == len(other):
                    return tuple(map(mix, one, other))
                if type(one) is frozenset:
                    return one | other
            return random.choice((one, other))

        second = self.rename(second, random)
        return {name: mix(value, second[name]) for name, value in first.items()}

    @contextmanager
    def _running_natively(self) -> Iterator[None]:
        """Charges the calls of the reference evaluator, and limits the time without memos."""
        if self._seconds_left < 0:
            self._context = self._machine.make_context(has_memos=True)
            self._seconds_left = math.inf
        fallback = self._machine.fallback
        before = fallback.evaluations + fallback.expansions
        started = time.thread_time()
        yield
        self._seconds_left -= time.thread_time() - started
        calls = fallback.evaluations + fallback.expansions - before
        if calls:
            self._seconds_left = math.inf
        self._meter.spend(UNITS_PER_FALLBACK * calls)
