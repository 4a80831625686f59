"""Solves the formula of a long log a few segments at a time.

The solver gets only a *window* of the last segments, in which the earlier variables are free. If
even that has no model, the whole formula has none. Otherwise these variables are *pinned* to their
values in the model so far, and a model of the window then extends that one:

    segments   0   1   2   3   4
               pinned    | window      no model: double the window, and try again

So a line is solved about twice, unless it depends on a choice long before it. If one does, the
following segments are longer, so that this happens only a few times.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator
from itertools import chain
from typing import Any

import z3

from spectrace.logs.spec.solving.formula import Formula
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.bits import Bit, all_of, either, negation, same, term

# Limits and other searches wait for a call of the solver, so it gets only so many of Z3's units.
SLICE = 3_000_000  # about a second
UNITS_PER_WORK = 50
SETTLING = 30_000  # of these units for the values that a segment has settled
FIRST_SEGMENT = 32  # events

type Working[T] = Generator[int, None, T]  # yields the work since its last pause


class WindowSolver:
    """Each segment must be solved before the next one begins. `check_limits` may raise."""

    def __init__(self, formula: Formula, check_limits: Callable[[], None]) -> None:
        self._formula = formula
        self._check_limits = check_limits
        self.segment_length = FIRST_SEGMENT
        self._window = range(0)
        self._solver: Any = None
        self._added = 0  # constraints of the window
        self._latest: Any = None  # a model of the window, which `_model` lacks as yet
        self._model = z3.Model()
        self._first_segments: dict[int, int] = {}  # of each variable in `_model`, by its address

    def solve(self, goal: Bit, end: int | None = None) -> Working[bool]:
        """Looks for a model, and keeps it. With `end`, it only asks about so many segments."""
        if goal is False:
            return False
        stop = end or len(self._formula.segments)
        if self._window.stop != stop:
            self._open(stop - 2, stop)
        while (yield from self._check(goal)):
            pins = all_of(self._list_pins()) if self._window.start else True
            if pins is True or finish_at_once(self._check(goal, pins)):
                self._latest = self._latest if end else self._solver.model()
                return True
            self._open(stop - 2 * len(self._window), stop)
            self.segment_length += self.segment_length // 2
        return False

    def find_settled(self, variables: list[z3.ExprRef]) -> Bit:
        """After a model was found: the values that some bits plainly have in every model."""
        self._solver.set("rlimit", SETTLING)
        bits = [x for x in variables if isinstance(x, z3.BoolRef)]
        so_far = self._formula.so_far
        try:
            _, implications = self._solver.consequences([term(so_far)], bits)
            settled = all_of(x.arg(1) for x in implications)
            # A rejection may rest on this, so an ordinary query confirms it.
            is_confirmed = finish_at_once(self._check(so_far, negation(settled))) is False
            return settled if is_confirmed else True
        except z3.Z3Exception:  # unlike `check`, `consequences` may raise at its limit
            self._check_limits()
            return True
        finally:
            self._solver.set("rlimit", SLICE)

    def get_model(self) -> z3.ModelRef:
        """The last model that was found, with those of the earlier segments."""
        context = direct.C_CONTEXT
        for variable in _list_variables(self._latest) if self._latest is not None else ():
            value = z3.Z3_model_get_const_interp(context, self._latest.model, variable)
            z3.Z3_add_const_interp(context, self._model.model, variable, value)
            self._first_segments.setdefault(variable.value, self._window[-1])
        self._latest = None
        return self._model

    def _open(self, start: int, stop: int) -> None:
        self.get_model()
        self._window = range(max(start, 0), stop)
        self._solver = z3.SimpleSolver()
        self._solver.set("rlimit", SLICE, "ctrl_c", False)
        self._solver.set("relevancy", 0)  # it only slows down these problems
        self._added = 0

    def _list_pins(self) -> Iterator[Bit]:
        start = self._window.start
        for address in _list_variables(self._solver.model()):
            if self._first_segments.get(address.value, start) < start:
                variable = z3.FuncDeclRef(address, direct.CONTEXT)
                if not variable.eq(self._formula.is_lenient.decl()):
                    yield _has_value(variable(), self._model.get_interp(variable))

    def _check(self, *goals: Bit) -> Working[bool]:
        constraints = list(chain(*(self._formula.segments[n].constraints for n in self._window)))
        literal = self._formula.make_bit()
        asked = term(either(negation(literal), all_of(goals)))
        direct.assume(self._solver, [*constraints[self._added :], asked])
        self._added = len(constraints)
        while True:
            answer = self._solver.check(literal)
            self._check_limits()
            if answer != z3.unknown:
                return bool(answer == z3.sat)
            yield SLICE // UNITS_PER_WORK


def finish_at_once(query: Working[bool]) -> bool | None:
    """The answer to a query, unless it takes more than one slice."""
    try:
        next(query)
    except StopIteration as stop:
        return bool(stop.value)
    return None


def _list_variables(model: z3.ModelRef) -> Iterator[Any]:
    for n in range(z3.Z3_model_get_num_consts(direct.C_CONTEXT, model.model)):
        yield z3.Z3_model_get_const_decl(direct.C_CONTEXT, model.model, n)


def _has_value(variable: z3.ExprRef, value: z3.ExprRef) -> Bit:
    if isinstance(variable, z3.BoolRef):
        return same(variable, value.ast.value == direct.TRUE_ADDRESS)
    return direct.boolean(z3.Z3_mk_eq, variable.ast, value.ast)
