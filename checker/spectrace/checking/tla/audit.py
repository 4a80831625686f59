"""The native search of a TLA+ model, as the audit sees it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from random import Random
from typing import TYPE_CHECKING

import numpy as np

from spectrace.base.meter import Meter
from spectrace.checking.auditing.budget import Budget
from spectrace.checking.auditing.division import make_audit
from spectrace.checking.auditing.interface import Path
from spectrace.checking.tla.audit_reference import TlaReference
from spectrace.engines.native.kernels.heap import heap_fields as h
from spectrace.engines.native.searching.worker import Rows
from spectrace.engines.native.tla.heap import STEPS
from spectrace.engines.results import Limits, Result
from spectrace.tla.replay import Inspector, rehearse
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.symmetry import permute
from spectrace.tla.semantics.terms import Kind
from spectrace.tla.semantics.values import Function, State, Value

if TYPE_CHECKING:
    from spectrace.engines.native.tla.run import TlaExploration

# The duration of the search is estimated, so that each run audits the same states. This is a
# quarter of the usual one, since a unit of work takes this evaluator four times as long as planned.
SECONDS_PER_TRANSITION = 1e-7
UNITS_PER_FALLBACK = 30  # for each time that the machine code calls the reference evaluator


def audit_model(
    reference: TlaReference,
    exploration: TlaExploration,
    result: Result,
    budget: Budget,
    limits: Limits,
) -> Result:
    """Audits `holds`. Raises AuditError."""
    meter = Meter(budget.units(result.transitions * SECONDS_PER_TRANSITION))
    engine = TlaEngine(exploration, reference.inspector, meter)
    with rehearse(reference.evaluator):
        return make_audit(reference, engine, result, meter).run(exploration.end, limits.max_memory)


class TlaEngine:
    """An `Engine` of the audit. Its only flag says that some invariant is not true."""

    def __init__(self, exploration: TlaExploration, inspector: Inspector, meter: Meter) -> None:
        assert exploration.search
        self.search = exploration.search
        self._exploration = exploration
        self._machine = machine = exploration.machine
        self._model = model = inspector.model
        self._evaluator = inspector.evaluator
        self._meter = meter
        self._permutations = machine.canonicalizer.permutations
        # Recursion may take exponential time without memos, so it gets empty ones.
        is_recursive = any(term.kind is Kind.CALL for term in inspector.walk_terms())
        self._context = machine.make_context(has_memos=is_recursive)

        self.flag_names = ["an invariant"]
        self.error_flags = 0
        self.min_flag_units = 0.2  # the code runs without its memos
        self.goals: list[str] = []
        self.witnesses: list[Rows] = []
        # Unless the spec is truly symmetric, it matters which state of an orbit comes first.
        self.hider = "the VIEW" if model.view else "the SYMMETRY" if model.symmetry else None
        self.keeps_first = bool(self.hider or machine.has_level)
        if machine.has_level:  # a walk reaches a state at other levels than TLC does
            self.hider = None

    def encode(self, path: Path) -> Rows:
        row = self._machine.encode_row(path.state, path.depth + 1)
        if row is None:
            self.search.check_halt(True)
            raise path.refute("the VIEW has no value")
        return row

    def decode(self, row: Rows) -> Path:
        search = self._exploration.ordered_search
        depth = search.depth_of(search.find(row) or 0) if search else 0
        return Path(self._machine.decode_row(row), depth=depth, from_start=False)

    def expand(self, row: Rows) -> Rows | None:
        with self._charging_fallbacks():
            rows = self._exploration.expand_row(row, self._context)
        words = self._context.words
        is_deadlock = self._model.check_deadlock and not words[h.GENERATED]
        return None if is_deadlock or words[h.VIOLATED] else rows

    def evaluate(self, rows: Rows, wanted: int) -> int:
        states = np.arange(len(rows), dtype=np.int32)
        no_steps = np.zeros(0, np.int64)
        holds = np.zeros(len(rows), np.bool_)  # it stays false from an evaluation error on
        unit = self._machine.heap.words[h.INVARIANT]
        with self._charging_fallbacks():
            context = self._context.address
            STEPS.evaluate_formula(context, unit, rows, states, no_steps, holds)
            self._machine.raise_error()
        return wanted & (not holds.all())

    def predict(self, path: Path) -> int | None:
        self._evaluator.level = path.depth + 1
        invariants = self._model.invariants
        try:
            return int(not all(self._evaluator.holds(each.term, path.state) for each in invariants))
        except EvaluationError:  # the machine code leaves errors to the evaluator
            return None

    def is_equivalent(self, path: Path, stored: Path) -> bool:
        self._meter.spend(len(self._permutations) * len(path.state))
        keys = []
        for each in (path, stored):
            self._evaluator.level = each.depth + 1
            keys.append(self._machine.canonicalizer.key(each.state))
        return keys[0] == keys[1]

    def rename(self, state: State, random: Random) -> State:
        if not self._permutations:
            return state
        permutation = random.choice(self._permutations)
        return tuple([permute(value, permutation, {}) for value in state])

    def splice(self, first: State, second: State, random: Random) -> State:
        def mix(one: Value, other: Value) -> Value:
            if type(one) is type(other) and random.random() < 0.5:
                if type(one) is Function and one.keys() == other.keys():
                    return Function({key: mix(value, other[key]) for key, value in one.items()})
                if type(one) is tuple and len(one) == len(other):
                    return tuple(map(mix, one, other))
                if type(one) is frozenset:
                    return one | other
            return random.choice((one, other))

        return tuple(map(mix, first, self.rename(second, random)))

    @contextmanager
    def _charging_fallbacks(self) -> Iterator[None]:
        fallback = self._machine.fallback
        before = fallback.evaluations + fallback.expansions
        yield
        calls = fallback.evaluations + fallback.expansions - before
        self._meter.spend(UNITS_PER_FALLBACK * calls)
