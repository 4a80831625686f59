"""Audits a `holds` of the native search, in any language: looks for signs of a bug in that search.

The native search runs generated machine code. The *reference* interpreter is the Python code that
defines what a spec means. If the two disagree, the command ends with an AuditError and no verdict.

The reference is a thousand times slower than the machine code, so it can look at only a few states
of a large search. The audit therefore has two halves:

- On few states, the machine code is compared with the reference: its successors, its flags, and
  the states that it merges. That finds code which is wrong in most places.
- On many states, the search is compared with that machine code, now without memos (cached values)
  or any other history. That finds what has gone wrong in only some places.

It begins with a breadth-first search by the reference (reference.py), and the checks of
`_list_checks` share the rest of the budget. If the reference can explore the whole model within the
budget, it does that instead, and also compares the counts and the temporal properties.

The terms, most of which come from interface.py:

    path        a state of the reference, with the steps that led to it
    row         a state as the search stores it: packed into words, and the same for all states
                that symmetry or `--reduce` merges
    flag        a bit by which the machine code says that, in a state, an invariant is false, a
                property has an evaluation error, or a `reachable` property is true
    witness     a state in which a `reachable` property is true
    spliced     said of a made-up state that has its parts from two stored ones
    hider       a view or a TLA+ SYMMETRY, which may lose states without that being a bug
    unit        the measure of work (base/meter.py), so that each run audits the same states

A *view* is a list of expressions by which alone states are told apart. The search then explores
only the first state with each view, although the futures of the others may differ
(`engine.keeps_first`). The *bound* is the model's constraint on states. Each `Refuted` says what is
really the case, in contradiction to the search.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Hashable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import compress, islice, pairwise
from random import Random
from typing import NoReturn

import numpy as np

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.checking.auditing.budget import FINISHING_FACTOR, Budget, deadline
from spectrace.core.checking.auditing.disagreement import report_refutation
from spectrace.core.checking.auditing.hidden import MIN_WALK_STEPS, describe_hidden, explore_plainly
from spectrace.core.checking.auditing.interface import AuditedModel, Engine, Refuted
from spectrace.core.checking.auditing.reference import ReferenceSearch
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.results import AuditSummary, HiddenFailure, Result, Verdict
from spectrace.core.models.search import Path

BREADTH_FIRST_SHARE = 0.2  # of the budget; the weights in `_list_checks` divide the rest
FINISHING_SHARE = 1.25  # the breadth-first search continues if it may finish within this share
REPRESENTATIVES_SHARE = 0.05  # in addition, for `_check_representatives` after it has finished

# The work that is charged for what the interpreter does not count.
UNITS_PER_STATE = 30  # converting a state to a row or back, and looking it up
UNITS_PER_VARIABLE = 4  # likewise, for each variable
UNITS_PER_ROW = 6  # handling a successor that the machine code has written
NATIVE_SPEED = 500  # machine code evaluates a property about this many times as fast

# The machine code expands at most one in this many states again: that may be the slow part.
STATES_PER_EXPANSION = 16
MAX_SAMPLE = 1 << 20
FIRST_CHUNK = 16  # states that are rechecked at once; the number doubles
MAX_CHUNK = 1 << 16
SEED = 0

# A check runs until the meter has reached its argument.
Check = Callable[[float], None]


class SearchAudit(ReferenceSearch):
    """The audit of one search. Call `run` once. The limit of `meter` is the budget.

    The base class is the reference's search. Its `search` and `walk` call `check_step`,
    `check_state` and `list_successors`, which are extended here. It keeps `checked`, `witnessed`
    (the `reachable` properties seen to be true), `transitions`, and `complete`, which says that it
    has explored the whole model. `engine` runs the machine code, and `store` has the rows of the
    finished search.

    Any work may raise WorkLimitExceeded once `meter.spent` passes `meter.limit`. The phases move
    that limit, while `units` stays the original budget.
    """

    def __init__(self, model: AuditedModel, engine: Engine, result: Result, meter: Meter) -> None:
        super().__init__(model, meter)
        self.engine = engine
        self.store = engine.search
        self.result = result
        self.units = meter.limit
        self.hidden: HiddenFailure | None = None
        self._random = Random(SEED)
        # The `reachable` properties for which the search has found no witness.
        self._unreached = [name for name in engine.goals if name not in result.witnesses]
        # Each state that the reference has reached, with its row, by the state's key.
        self._recorded: dict[Hashable, tuple[Rows, Path]] = {}
        # The first of these for each row. The search must have stored all these rows.
        self._reached: dict[bytes, tuple[Rows, Path]] = {}
        self._wrong_step: Refuted | None = None  # it is raised last, as any other finding says more
        self._walks = self._sampled = self._spliced = self._rechecked = 0
        self._liveness = False
        self._stopped_by: StopCause | None = None

    def run(self, end: float | None, max_memory: int | None) -> Result:
        """Audits the result, and returns it with a summary of what was covered.

        `end` is the time limit. Raises AuditError.
        """
        result = self.result
        try:
            self._check_within(deadline(self.units, end), max_memory)
            self._compare_totals()
        except Refuted as refuted:
            raise report_refutation(self.machine, refuted, "the search") from None
        except KeyboardInterrupt:
            return result.with_(
                verdict=Verdict.UNKNOWN, stopped_by=StopCause.INTERRUPT, exhaustive=False
            )
        summary = AuditSummary(
            states=len(self.checked),
            depth=self.depth,
            walks=self._walks,
            sampled=self._sampled,
            complete=self.complete,
            liveness=self._liveness,
            stopped_by=self._stopped_by,
            spliced=self._spliced,
            rechecked=self._rechecked,
        )
        return result.with_(audit=summary, hidden=self.hidden)

    def _check_within(self, end: float | None, max_memory: int | None) -> None:
        """Runs all phases but the final comparison. A time or memory limit only ends them early."""
        try:
            with enforce_limits(end, memory_limit(max_memory)), self.meter.running():
                with self.store.halting_at(end):
                    self._search_breadth_first()
                    self._check_parts()
                if self.complete and self.model.check_temporal:
                    # It builds the graph again, so it gets a budget of its own.
                    self.meter.limit = self.meter.spent + FINISHING_FACTOR * self.units
                    with suppress(WorkLimitExceeded):
                        self._liveness = self.model.check_temporal()
        except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
            self._stopped_by = limit.kind

    def _search_breadth_first(self) -> None:
        """Searches with a share of the budget, and goes on if it is then likely to finish."""
        with suppress(WorkLimitExceeded):
            self.search(pause_at=BREADTH_FIRST_SHARE * self.units)
            # The work so far is extrapolated from the rows met to all stored ones.
            met = max(1, len(self._reached))
            if self.meter.spent * self.result.distinct_states / met < FINISHING_SHARE * self.units:
                self.meter.limit = FINISHING_FACTOR * self.units
                self.search()

    def _check_parts(self) -> None:
        """Runs the checks that follow the breadth-first search, with the rest of the budget."""
        meter = self.meter
        units = self.units
        # The sampled checks and the walks have no end of their own. With an unlimited budget they
        # get the default one, or as much as the breadth-first search took if that is more.
        if units == math.inf:
            units = max(Budget().units(), meter.spent)
        if self.complete:
            meter.limit = meter.spent + units * (1 if self.engine.hider else REPRESENTATIVES_SHARE)
        else:
            meter.limit = max(units, meter.spent + units / 2)
        self._run_checks(self._list_checks(), meter.limit)

    def _list_checks(self) -> list[tuple[Check, int]]:
        """Returns the checks after the breadth-first search, with their weights in the budget.

        Those of weight 0 ignore their share, and run to their end.
        """
        checks: list[tuple[Check, int]]
        if self.complete:
            checks = [(self._check_representatives, 1)]
        else:
            checks = [
                (self._check_witnesses, 0),
                (self._check_canonical, 0),
                (self._check_closure, 2),
                (self._recheck_flags, 3),
                (self._compare_spliced, 3),
                (self._expand_sample, 6),
                (self._check_representatives, 2),
            ]
        if self.engine.hider:
            checks.append((self._look_for_hidden, 3))
        elif not (self.complete or self.engine.keeps_first):
            checks.append((self._walk_until, 2))
        return checks

    def _run_checks(self, checks: list[tuple[Check, int]], until: float) -> None:
        """Runs the checks in turn, each with its weight's share of the work that then remains."""
        with suppress(WorkLimitExceeded):
            for i, (check, weight) in enumerate(checks):
                share = weight / max(1, sum(weight for _, weight in checks[i:]))
                check(self.meter.spent + share * (until - self.meter.spent))

    # What is added to each step of the reference search

    def check_step(self, path: Path) -> bool:
        is_within = super().check_step(path)
        # `cut` counts the steps that the bound has left out, and `excluded` the initial states.
        if not is_within and not (self.result.cut or self.result.excluded):
            raise Refuted("the bound cuts this state, though the search has cut nothing", path)
        return is_within

    def check_state(self, path: Path) -> bool:
        """Checks and records the last state. Returns whether the reference continues from it."""
        row = self._record(path)
        if self.engine.keeps_first and not self._is_stored_itself(row):
            return False  # another state was explored in its place
        super().check_state(path)
        for name in self._unreached:
            if name in self.witnessed:
                raise Refuted(f"{name} is reached", path)
        return True

    def list_successors(self, path: Path) -> list[Path]:
        successors = super().list_successors(path)
        row = self._record(path)
        expected = {self._record(step).tobytes(): step for step in successors}
        self._wrong_step = self._wrong_step or self._compare_successors(path, row, expected)
        return successors

    def _compare_successors(
        self, path: Path, row: Rows, expected: dict[bytes, Path]
    ) -> Refuted | None:
        """Returns the refutation if the machine code's successors differ from the reference's.

        `row` stands for the last state of `path`, so they must be the same up to merging.
        `expected` has the reference's successors by their rows. The machine code may leave out a
        step back to `row` itself.
        """
        rows = self._expand_natively(row)
        if rows is None:
            return Refuted("there is no failure where the machine code now reports one", path)
        found = {successor.tobytes() for successor in rows}
        for key, step in expected.items():
            if key not in found and key != row.tobytes():
                return Refuted("there is a step that the machine code does not take", step)
        # A reduction makes room in a network that is full for the reference.
        if found - expected.keys() - {row.tobytes()} and not self.result.reduced:
            return Refuted("the machine code takes a step from here that does not exist", path)
        return None

    def _record(self, path: Path) -> Rows:
        """Returns the row of the last state, and notes it for `_require_stored`."""
        key = self.key(path)
        if key not in self._recorded:
            row = self._encode(path)
            self._recorded[key] = row, path
            self._reached.setdefault(self._identify(row), (row, path))
        return self._recorded[key][0]

    # The checks of a large search. Each ends when the meter reads `until`.

    def _check_witnesses(self, _until: float) -> None:
        """Checks with the reference that each witness of the search satisfies its property."""
        for row in self.engine.witnesses:
            self.check_state(self._decode(row))
        self._require_witnesses("in the state that the search gives as its witness")

    def _check_canonical(self, _until: float) -> None:
        """Checks that each sampled state is stored in its canonical form."""
        if not self.store.kernel.merges:
            return
        self.meter.spend(UNITS_PER_ROW * len(self._sample) // 2)
        is_changed = (self.store.canonical(self._sample) != self._sample).any(axis=1)
        self.store.check_halt(True)
        for row in self._sample[is_changed]:
            self._refute_stored(row, "this stored state is not in its canonical form")

    def _check_closure(self, until: float) -> None:
        """Checks that the successors of sampled states, by the machine code, are stored too."""
        edges = {}
        count = 1 + self.result.distinct_states // STATES_PER_EXPANSION
        for row in islice(self._iterate_sample(until), count):
            successors = self._expand_natively(row)
            if successors is None:
                self._refute_stored(row, "the machine code now reports a failure in this state")
            edges.update({successor.tobytes(): (successor, row) for successor in successors})
        if (source := self._find_missing(edges)) is not None:
            self._refute_stored(source, "this state has a successor that is not stored")

    def _recheck_flags(self, until: float) -> None:
        """Checks that no stored state has a flag that would have changed the verdict.

        It takes every n-th state, with n chosen so that the estimated work fits into its share.
        """
        wanted = self.store.kernel.stop  # the flags that end a search
        for bit, name in enumerate(self.engine.flag_names):
            wanted |= (name in self._unreached) << bit
        if not (wanted and len(self._sample)):
            return
        meter = self.meter
        path = self._decode(self._sample[0])
        before = meter.spent
        # The cost per state is estimated from what the reference needs for one.
        self.engine.predict(path)
        units = max(self.engine.min_flag_units, (meter.spent - before) / NATIVE_SPEED)
        stored = self.result.distinct_states
        stride = math.ceil(stored * units / max(until - meter.spent, FIRST_CHUNK * units))
        # Should the machine code call the interpreter, it may spend as much again.
        planned = math.ceil(stored / stride * units)
        until += planned
        meter.spend(planned)
        for rows in _split_growing(self.store.thin_out(stride)):
            if self._evaluate_natively(rows, wanted):
                row = self._find_flagged(rows, wanted)
                self._refute_stored(row, "the machine code now reports a property in this state")
            self._rechecked += len(rows)
            if meter.spent > until + 1:
                return

    def _find_flagged(self, rows: Rows, wanted: int) -> Rows:
        """The first row with a flag, by bisection: trying each could outlast the time limit."""
        while half := len(rows) // 2:
            rows = rows[:half] if self._evaluate_natively(rows[:half], wanted) else rows[half:]
        row: Rows = rows[0]
        return row

    def _compare_spliced(self, until: float) -> None:
        """Compares the flags in states that are made of stored ones.

        In a reachable state every invariant is true, and so it says little about the code for it.
        """
        engine = self.engine
        # The flags that end a search, and those of the `reachable` properties.
        wanted = self.store.kernel.stop | self.store.kernel.watch
        if not wanted:
            return
        for first, second in pairwise(map(self._decode, self._iterate_sample(until))):
            self._charge(first)
            state = engine.splice(first.state, second.state, self._random)
            row = self._try_encode(replace(first, state=state))
            if row is None:
                continue
            path = replace(self._decode(row), depth=first.depth)
            expected = engine.predict(path)
            if expected is None:
                continue
            found = self._evaluate_natively(row[None], wanted)
            # The flags must be equal, unless the machine code alone reports an evaluation error:
            # the made-up state may overflow a collection whose capacity the compiler has guessed.
            if found != expected and not found & ~expected & engine.error_flags:
                name = engine.flag_names[(found ^ expected).bit_length() - 1]
                raise Refuted(f"{name} has another value in this state, which is made up", path)
            self._spliced += 1

    def _expand_sample(self, until: float) -> None:
        """Checks sampled states with the reference, and compares their successors."""
        for row in self._iterate_sample(until):
            self._expand_stored(row)
            self._sampled += 1

    def _check_representatives(self, until: float) -> None:
        """Checks that the search has merged the states that are equivalent, and no others."""
        for row, path in reversed(self._recorded.values()):  # the latest are the richest
            stored = self._find_stored(row)
            if stored is None:  # `_compare_totals` reports it
                return
            if not self.engine.is_equivalent(path, self._decode(stored)):
                raise Refuted("the search has stored a different state in place of this one", path)
            renamed = replace(path, state=self.engine.rename(path.state, self._random))
            if self._identify(self._encode(renamed)) != self._identify(row):
                raise Refuted("this state has another canonical form after a renaming", path)
            if self.meter.spent >= until:
                return

    def _walk_until(self, until: float) -> None:
        """Takes random walks with this audit's own checks."""
        max_steps = max(MIN_WALK_STEPS, 2 * self.result.depth)
        while self.meter.spent < until:
            self._walks += 1
            self.meter.spend(1)
            self.walk(self._random, max_steps)

    def _look_for_hidden(self, until: float) -> None:
        """Searches without the view or SYMMETRY, for a failure in the states that it has lost."""
        plain = ReferenceSearch(self.model, self.meter)
        try:
            self._walks += explore_plainly(plain, until, self.result.depth, self._random)
        except Refuted as refuted:
            if not isinstance(path := refuted.trace, Path):
                raise
            self.meter.limit = math.inf
            # A failure in a state that the search has stored itself was not hidden but missed.
            # Checking such a state again raises Refuted.
            for end in filter(None, (path.previous, path)):
                row = self._try_encode(end)
                if row is not None and self._is_stored_itself(row):
                    plain.check_state(end)
                    plain.list_successors(end)
            self.hidden = describe_hidden(refuted)

    # At the end

    def _compare_totals(self) -> None:
        """Makes the comparisons that need all that the reference has reached. Raises Refuted."""
        try:
            self._require_stored()
        except TimeLimitExceeded:
            self._stopped_by = StopCause.TIME
        if self.complete:
            self._require_witnesses("in every reachable state")
            self._compare_counts()
        if self._wrong_step:
            raise self._wrong_step

    def _require_stored(self) -> None:
        if path := self._find_missing(self._reached):
            raise Refuted("a state is reachable that the search has not explored", path)

    def _require_witnesses(self, where: str) -> None:
        for name in self.result.witnesses:
            if name not in self.witnessed:
                raise Refuted(f"{name} is false {where}")

    def _compare_counts(self) -> None:
        """Compares the numbers of states and transitions, where merging leaves them comparable."""
        result = self.result
        if result.reduced:
            return
        stored = result.distinct_states
        if len(self._reached) != stored:
            raise Refuted(f"{len(self._reached):,} of the {stored:,} stored states are reachable")
        if not result.symmetry and self.transitions != result.transitions:
            raise Refuted(f"there are {self.transitions:,} transitions, not {result.transitions:,}")

    # The stored states and the machine code. Ctrl-C or the time limit makes that code return early
    # with an incomplete answer, so each call is followed by `check_halt`, which raises then. Its
    # argument True says that the caller has not itself seen a loop being cut short.

    @cached_property
    def _sample(self) -> Rows:
        """A sample of the stored states, which is larger than any check can use."""
        count = (self.meter.limit - self.meter.spent) / (5 * UNITS_PER_STATE)
        return self.store.sample(int(min(MAX_SAMPLE, 2 + count)))

    def _iterate_sample(self, until: float) -> Iterator[Rows]:
        for row in self._sample:
            yield row
            if self.meter.spent >= until:
                return

    def _expand_stored(self, row: Rows) -> None:
        """Checks a stored state and its steps with the reference. Raises Refuted."""
        path = self._decode(row)
        if not super().check_step(path):
            raise Refuted("this stored state is outside the bound", path)
        self.check_state(path)
        self.list_successors(path)

    def _refute_stored(self, row: Rows, finding: str) -> NoReturn:
        """Raises Refuted for a stored state in which the search was wrong.

        The reference first examines the state, since its finding says more than `finding` does.
        """
        self.meter.limit = self.meter.spent + FINISHING_FACTOR * self.units
        path = self.engine.decode(row)
        with suppress(TimeLimitExceeded, MemoryLimitExceeded):  # the finding stands without details
            with suppress(WorkLimitExceeded):
                self._expand_stored(row)
            self._require_stored()
        raise Refuted(finding, path)

    def _find_missing[T](self, wanted: dict[bytes, tuple[Rows, T]]) -> T | None:
        """Returns the label of the first of these (row, label) pairs whose row is not stored.

        The rows, which must differ, are looked up together, as the stored ones may be on disk or on
        other machines.
        """
        if not wanted:
            return None
        rows, labels = zip(*wanted.values(), strict=True)
        is_stored = self.store.contains(np.array(rows))
        return next(compress(labels, ~is_stored), None)

    def _is_stored_itself(self, row: Rows) -> bool:
        """Is exactly this row stored, and not just another one with the same view?"""
        stored = self._find_stored(row)
        return stored is not None and np.array_equal(row, stored)

    def _identify(self, row: Rows) -> bytes:
        """Returns the bytes by which the search tells a row from others.

        These are its first `kernel.compared` words, as with a view, or all if that number is 0.
        """
        return row[: self.store.kernel.compared or None].tobytes()

    def _find_stored(self, row: Rows) -> Rows | None:
        """Returns the stored row with the same view as this one, or None if there is none.

        If all words of a row are compared, it returns `row` without a lookup, stored or not.
        `_require_stored` looks those up together at the end.
        """
        if not self.store.kernel.compared:
            return row
        state_id = self.store.find(row)
        return None if state_id is None else self.store.row(state_id)

    def _charge(self, path: Path) -> None:
        self.meter.spend(UNITS_PER_STATE + UNITS_PER_VARIABLE * len(path.state))

    def _encode(self, path: Path) -> Rows:
        self._charge(path)
        row = self.engine.encode(path)
        self.store.check_halt(True)
        return row

    def _try_encode(self, path: Path) -> Rows | None:
        """Encodes a state that the search need not have met; None if it fits no row."""
        with suppress(Refuted):
            return self._encode(path)
        return None

    def _decode(self, row: Rows) -> Path:
        path = self.engine.decode(row)
        self._charge(path)
        return path

    def _expand_natively(self, row: Rows) -> Rows | None:
        """Returns a row's successors; None at a violation, a deadlock or an evaluation error."""
        rows = self.engine.expand(row)
        self.store.check_halt(True)
        self.meter.spend(UNITS_PER_ROW * (3 if rows is None else 3 + len(rows)))
        return rows

    def _evaluate_natively(self, rows: Rows, wanted: int) -> int:
        """Returns the flags among `wanted` that the machine code sets in any of the rows."""
        flags = self.engine.evaluate(rows, wanted)
        self.store.check_halt(True)
        return flags


def _split_growing(blocks: Iterator[Rows]) -> Iterator[Rows]:
    """The rows in chunks that are small at first, when it is not known what they cost."""
    size = FIRST_CHUNK
    for block in blocks:
        while len(block):
            yield np.ascontiguousarray(block[:size])
            block = block[size:]
            size = min(2 * size, MAX_CHUNK)
