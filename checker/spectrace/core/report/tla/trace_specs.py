"""Explains where a *trace spec*, a module that reads a log itself, cannot follow its log.

Such a module reports a mismatch only indirectly: by a deadlock, by a POSTCONDITION or a liveness
property that says that the end is reached, or by an invariant that says that it is not. The cause
is always that no step leaves the states that have come furthest.

So the report of `check` adds that *dead end*: the entry of the log that comes next in those states,
and the conjuncts at which `Next` comes nearest to a step (tla/semantics/misses.py).

Nothing declares a module to be a trace spec, so it is recognized by its form: its steps look up
`Log[line]`, where the index depends on the state, and `Log` is a constant that is read from a file
or written out. The *level* of a state is its number in a behaviour, counted from 1, as in TLC.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.report.units import truncate
from spectrace.core.tla.replay import Failure
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import TRUE, Kind, Term, make, number, walk
from spectrace.core.tla.semantics.values import State, Value

if TYPE_CHECKING:
    from spectrace.core.tla.semantics.misses import NearestMisses

MAX_DEEPEST = 64  # states that a search keeps for this report
MAX_ENTRY_LENGTH = 500

Deepest = Sequence[tuple[State, int]]
"""The states that a search found furthest from the start, each with its level."""


def may_follow_log(model: Model) -> bool:
    return bool(model.postconditions or find_entries(model))


def list_log_ends(evaluator: Evaluator) -> Iterator[Term]:
    """Yields state predicates, each of which shows that a trace spec has got through its log.

    That is TRUE if a postcondition is about the log. Otherwise the log must come from a file, since
    a list that is written out is often the workload of an ordinary model.
    """
    claims = set(walk(formula.term for formula in evaluator.model.postconditions))
    for log, index in (entry.operands for entry in find_entries(evaluator.model)):
        is_plain = not index.has_effects and all(x.kind is Kind.VARIABLE for x in index.free)
        if log in claims or (reads_file([log]) and reads_file(claims)):
            yield TRUE
        elif is_plain and not log.free and reads_file([log]):
            with suppress(EvaluationError):
                if isinstance(entries := evaluator.evaluate(log), tuple):
                    yield make(Kind.EQUAL, index, number(len(entries) + 1))


def find_entries(model: Model) -> list[Term]:
    """Returns the terms like `Log[line]`, where `Log` is read from a file or written out as
    records.

    Their `operands` are the log and the index. They are sought in `Next` and in `model.bounds`,
    which are the constraints and action constraints.
    """
    roots = filter(None, [model.next, *(formula.term for formula in model.bounds)])
    # A term's own `level` is TLA+'s level of an expression, which is 0 for a constant.
    lookups = [x for x in walk(roots) if x.kind is Kind.APPLY and x.operands[1].level]
    logs = set(filter(_is_log, {x.operands[0] for x in lookups}))
    return [x for x in lookups if x.operands[0] in logs]


def reads_file(terms: Iterable[Term]) -> bool:
    names = (x.data for x in walk(terms) if x.kind in (Kind.BUILTIN, Kind.EFFECT))
    return any(name.endswith(("Deserialize", "CSVRead")) for name in names)


def _is_log(term: Term) -> bool:
    """Is a term a constant tuple of records or tuples, or read from a file without using a
    variable?"""
    if term.kind is Kind.TUPLE:
        return not term.free and all(x.kind in (Kind.RECORD, Kind.TUPLE) for x in term.operands)
    return all(name.kind is Kind.BOUND for name in term.free) and reads_file([term])


class DeadEnd:
    """Explains the end of one search. The evaluator must not repeat the output of `Print`."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._model = evaluator.model
        self._entries = find_entries(self._model)  # terms like `Log[line]`, not their values
        self._logs = {entry.operands[0] for entry in self._entries}

    def explain(self, failure: Failure | None, deepest: Deepest) -> list[str]:
        """Returns the lines that say at which entry of the log the search is stuck, and why.

        `failure` is None if the check has passed. There are no lines if the verdict is not about a
        log, or if the end of the log was reached.
        """
        states = self._select_states(failure, deepest)
        if not states:
            return []
        positions = [self._find_position(*each) for each in states]
        furthest, log = max(positions, key=lambda position: position[0])
        if log is not None and furthest > len(log):
            return []
        from spectrace.core.report.tla.explain import TlaExplainer
        from spectrace.core.tla.semantics.misses import NearestMisses

        states = [x for x, position in zip(states, positions) if position[0] == furthest]
        nearest = NearestMisses(self._evaluator)
        for state, level in states:
            with suppress(EvaluationError):
                self._search(nearest, state, level)
        # A miss is a false conjunct that ends an attempt at a step. If there is none but a test
        # such as `line <= Len(Log)`, the log was followed to its end.
        if all(self._tests_for_end(miss.term) for miss in nearest.misses.values()):
            return []
        steps = max(level for _, level in states) - 1
        lines = [f"no step leads on from the deepest state, at depth {steps:,}:"]
        if log is not None:
            entry = truncate(show(log[furthest - 1]), MAX_ENTRY_LENGTH)
            lines.append(f"    entry {furthest:,} of {len(log):,} in the log: {entry}")
        reasons = TlaExplainer(self._model, self._evaluator).format_misses(nearest)
        return lines + [f"    {line}" for line in reasons]

    def _select_states(self, failure: Failure | None, deepest: Deepest) -> Deepest:
        """Returns the states that may be stuck, or none if the verdict does not suggest a mismatch.

        A pass suggests one if an invariant tests for the end of the log, since the search was meant
        to violate it. So does a failed POSTCONDITION about a log or the diameter and, in a module
        with a log, a temporal property, a deadlock, or an invariant with ENABLED.
        """
        if failure is None:
            terms = walk(formula.term for formula in self._model.invariants)
            return deepest if deepest and any(map(self._tests_for_end, terms)) else ()
        terms = walk([failure.formula.term] if failure.formula else [])
        if failure.kind == "postcondition" and failure.formula and not failure.error:
            # This finds the string in `TLCGet("stats").diameter` or `TLCGet("diameter")`. A
            # postcondition with `is_possibility` only serves the configuration's `_POSSIBLE`.
            is_about_log = self._logs or any(term.data == "diameter" for term in terms)
            return deepest if is_about_log and not failure.formula.is_possibility else ()
        behaviour = failure.behaviour
        if behaviour is None or not self._logs:
            return ()
        last = [(behaviour.last, behaviour.level)]
        if failure.kind == "temporal_property":
            return deepest or last
        is_stuck = failure.kind == "invariant" and any(x.kind is Kind.ENABLED for x in terms)
        return last if is_stuck or failure.kind == "deadlock" else ()

    def _find_position(self, state: State, level: int) -> tuple[int, Value]:
        """Returns the index of the last entry that a step from a state may read, and the log.

        The index counts from 1, and the log is a tuple of entries. If no lookup can be evaluated,
        the result is the level and None.
        """
        self._evaluator.level = level  # what `TLCGet("level")` returns; the index may use it
        found = []
        for log, index in dict.fromkeys(entry.operands for entry in self._entries):
            with suppress(EvaluationError):
                position = self._evaluator.evaluate(index, state, state)
                entries = self._evaluator.evaluate(log)
                if type(position) is int and type(entries) is tuple:
                    # The state also stands in for its successor. So the index in `Log[line']` has
                    # got the value of `line`, and the entry after that is meant.
                    found.append((position + (index.kind is Kind.NEXT), entries))
        return max(found, key=lambda pair: pair[0], default=(level, None))

    def _tests_for_end(self, term: Term) -> bool:
        """Does a term mention a log but none of its entries, as `line <= Len(Log)` does?"""
        parts = set(walk([term]))
        return bool(term.level and parts & self._logs) and parts.isdisjoint(self._entries)

    def _search(self, nearest: NearestMisses, state: State, level: int) -> None:
        """Adds the conjuncts that prevent a step from a state to `nearest`.

        A module may compare its steps with the log in constraints or in its action. So the
        constraints are examined for each successor, and the action only if that finds nothing.
        """
        evaluator = self._evaluator
        model = self._model
        evaluator.level = level
        steps = [x for x in evaluator.successors(state) if x.state != state] if model.bounds else []
        for step in steps:
            evaluator.level = level
            nearest.search(_conjoin(model.action_constraints), state, step.state)
            evaluator.level = level + 1
            nearest.search(_conjoin(model.constraints), step.state)
        if not (steps and nearest.misses):
            evaluator.level = level
            # The term is `Next`, with the definitions in it marked by their names.
            nearest.search(model.mark_definitions(), state)


def _conjoin(formulas: Iterable[Formula]) -> Term:
    return make(Kind.AND, *(formula.term for formula in formulas))
