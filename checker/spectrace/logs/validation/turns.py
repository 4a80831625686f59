"""Schedules the portfolio of `validate`: breadth-first search, depth-first search and the solver.

The breadth-first search (validate.py) keeps all candidates, and pauses within costly events. Then
the depth-first search for a single explanation (depth_first.py) and the solver each get a turn. The
first with a verdict stops the others by raising `Ended`. Turns are measured in work instead of
time, so every run has the same winner.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from math import inf
from typing import Any, Protocol

from spectrace.logs.validation.depth_first import (
    LAST_ALLOWANCE,
    MIN_REPAIRED,
    DepthFirst,
    Repairing,
)
from spectrace.logs.validation.search import LogSearch

PAUSE_STEPS = 300  # within one event, before other searches get a turn: about 10 ms
PATIENT_PAUSES = 10  # before the solver starts or progress is shown, as most logs need neither
# The solver gets about as much time at the first pause of an event, four times as much at the
# second, and so on up to MAX_SOLVER_SHARE. So it hardly delays a search whose candidates stay few.
SOLVER_WORK = 400
MAX_SOLVER_SHARE = 40
LAST_SOLVER_WORK = 2_000_000  # about 40 s, when no other search is left


class Ended(Exception):
    """Ends a search from within an event, with the result of another one, if there is one."""

    def __init__(self, result: Any) -> None:
        self.result = result


class Leader(Protocol):
    """What the portfolio needs of a validation."""

    show_furthest: Callable[[Any], object]


class Turns[Result]:
    """The other searches of one portfolio. `solver` yields amounts of work, and its result."""

    # The leading search sets this. It returns a search, and a function that makes its result.
    start_depth_first: Callable[[type[DepthFirst]], tuple[DepthFirst, Callable[[], Result]]]

    def __init__(
        self,
        validation: Leader,
        solver: Iterator[int | Result] | None = None,
        max_pauses: float = inf,
    ) -> None:
        self._validation = validation
        self._solver = solver or iter(())
        self._solver_credit = 0
        self._depth_first: dict[type, tuple[DepthFirst, Callable[[], Result]]] = {}
        self._repairs_from = MIN_REPAIRED  # candidates
        self._max_pauses = max_pauses
        self.pauses = 0

    def pause(self, search: LogSearch, takes_turns: bool, counts: Counter[int]) -> None:
        """Gives the other searches a turn. `counts` has the pauses by position. Raises Ended."""
        search.next_pause = search.rounds + search.enabled_steps + PAUSE_STEPS
        self.pauses += 1
        counts[search.position] += 1
        if self.pauses > self._max_pauses:
            raise Ended(None)
        if self.pauses < PATIENT_PAUSES or not takes_turns:
            return
        if not self._depth_first and (accepted := self.resume_depth_first(PAUSE_STEPS, 0)):
            raise Ended(accepted)
        self._validation.show_furthest(self._validation)
        self.resume_solver(SOLVER_WORK * min(counts[search.position] ** 2, MAX_SOLVER_SHARE))

    def finish(self) -> None:
        """Gives the other searches a last turn, once the main one is at a limit. Raises Ended."""
        for kind in (DepthFirst, Repairing):
            if accepted := self._resume(kind, 0, LAST_ALLOWANCE):
                raise Ended(accepted)
        self._validation.show_furthest(self._validation)
        self.resume_solver()

    def resume_solver(self, work: int = LAST_SOLVER_WORK) -> None:
        """Raises Ended if the solver decides."""
        self._solver_credit += work
        while self._solver_credit > 0 and (outcome := next(self._solver, None)) is not None:
            if not isinstance(outcome, int):
                raise Ended(outcome)
            self._solver_credit -= outcome
            self._validation.show_furthest(self._validation)

    def resume_depth_first(self, steps: int, candidates: int) -> Result | None:
        accepted = self._resume(DepthFirst, steps, 0)
        # The second search gets a turn only when the candidates double, to keep rejections fast.
        if accepted or candidates < self._repairs_from:
            return accepted
        self._repairs_from = 2 * candidates
        return self._resume(Repairing, 0, candidates)

    def restart_depth_first(self) -> None:
        self._depth_first = {}

    def close(self) -> None:
        """Frees the solver's formula, and the other searches."""
        self._solver = iter(())
        self.restart_depth_first()

    def _resume(self, kind: type[DepthFirst], steps: int, allowance: int) -> Result | None:
        """Gives a depth-first search its turn, and returns its result if it accepts."""
        if kind not in self._depth_first:
            self._depth_first[kind] = self.start_depth_first(kind)
        searcher, make_result = self._depth_first[kind]
        return make_result() if searcher.resume(steps, allowance) else None
