"""`spectrace tlc -coverage`: TLC's messages that count the initial states and each action.

Each count is a pair such as `12:40`: the states that were new, and all that were generated. The
native engine, which compiles the spec to machine code, counts them during the search. But it
finishes a level of the breadth-first search where TLC would stop at a violation. So after a
violation, a search that is not too large is repeated to count (transitions.py). So is one that ran
without machine code.

Tools read the position in each heading, which is that of the left side of the definition. The
model's terms do not record it, so it is searched for in the text.
"""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import astuple, replace
from functools import cached_property

from spectrace.core.base.exits import StopCause
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.profiles import ActionCounts
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.tla.language.text import locate_offset
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Model
from spectrace.core.tla.semantics.terms import Kind, Location, conjuncts, make
from spectrace.tlc_cli.messages import Code, Message, format_now
from spectrace.tlc_cli.session import Session
from spectrace.tlc_cli.traces import convert_span, format_location, name_module
from spectrace.tlc_cli.transitions import prepare_repetition

MAX_REPEATED_STATES = 2_000_000  # a larger search keeps its counts of the whole last level


class Coverage:
    """Writes the counts of a search now and then, and at its end."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._counts: ActionCounts | None = None
        self._written = time.monotonic()

    def update(self, counts: ActionCounts) -> None:
        """Gets the counts from machine code."""
        self._counts = counts
        minutes = self._session.settings.coverage_minutes
        if minutes and time.monotonic() - self._written >= 60 * minutes:
            self._write(counts)

    @with_deep_stack
    def finish(self, report: TlaReport) -> None:
        """Writes the final counts, after a repetition of the search if they are not TLC's."""
        result = report.result
        counts = self._counts if result.engine == "native" else None
        # Only a search that a failure has ended (`EVENT`) counts more than TLC. If it is too large
        # to repeat, its counts are accepted as they are.
        is_exact = (
            result.stopped_by != StopCause.EVENT or result.distinct_states > MAX_REPEATED_STATES
        )
        if (counts is None or not is_exact) and result.stopped_by != StopCause.INTERRUPT:
            counts = prepare_repetition(report).count_actions()
        if counts and report.model.init:
            self._write(counts)

    @cached_property
    def _candidates(self) -> int:
        return _count_candidates(self._session.evaluator)

    def _write(self, counts: ActionCounts) -> None:
        for message in _list_messages(self._session.evaluator.model, counts, self._candidates):
            self._session.writer.write(*message)
        self._written = time.monotonic()


def _list_messages(model: Model, counts: ActionCounts, candidates: int) -> Iterator[Message]:
    assert model.init
    yield Message(Code.COVERAGE_START, f"The coverage statistics at {format_now()}")
    location = model.init.location or model.actions[0].location
    location = (location, *location.parts)[-1]  # TLC credits the last of several predicates
    head = _find_head(location.definition, location)
    heading = _format_heading(location.definition, location, head)
    total = max(candidates, counts.initial)
    yield Message(Code.COVERAGE_INIT, f"{heading}: {counts.initial}:{total}")
    headings = [_format_action(action) for action in model.actions]
    distinct: Counter[str] = Counter()
    generated: Counter[str] = Counter()
    for heading, new, steps in zip(headings, counts.distinct, counts.generated, strict=True):
        distinct[heading] += new
        generated[heading] += steps
    places = {
        heading: (name_module(action.location.source), astuple(action.location.span))
        for heading, action in zip(headings, model.actions, strict=True)
    }
    for heading in sorted(places, key=places.__getitem__):
        yield Message(Code.COVERAGE_NEXT, f"{heading}: {distinct[heading]}:{generated[heading]}")
    yield Message(Code.COVERAGE_END, "End of statistics.")


def _count_candidates(evaluator: Evaluator) -> int:
    """Counts the states that the initial predicate assigns before its last conjuncts filter them.

    That is TLC's second number for it. The result is 0 if no conjunct is only a filter.
    """
    model = evaluator.model
    assert model.init
    parts = conjuncts(model.init)
    for length in range(1, len(parts)):
        prefix = make(Kind.AND, *parts[:length])
        # These conjuncts mention all variables, so the others may be mere filters.
        if len(prefix.free) == len(model.variables):
            options = replace(evaluator.context.options, quiet=True)
            shortened = Evaluator(replace(model, init=prefix), options, evaluator.order)
            with suppress(EvaluationError), shortened.session():
                return sum(1 for _ in shortened.initial_states())
    return 0


def _format_action(action: Action) -> str:
    """Returns an action's heading. One that is only a part of its definition also gets its span."""
    body = action.definition
    head = body and _find_head(action.name, body)
    heading = _format_heading(action.name, action.location, head)
    if body is None or head is None or body.span == action.location.span:
        return heading
    numbers = convert_span(action.location.source, action.location.span)
    return f"{heading[:-1]} ({' '.join(map(str, numbers))})>"


def _format_heading(name: str, formula: Location, head: Location | None) -> str:
    if formula.generated:  # a translation in memory has no left sides in the file
        head = formula
    return f"<{name} {format_location(head)}>" if head else f"<Action {format_location(formula)}>"


def _find_head(name: str, body: Location) -> Location | None:
    """Returns where the left side of a definition stands, such as `Send(m)`, or None."""
    lines = body.source.lines[: body.span.line]
    before = "\n".join([*lines[:-1], lines[-1][: body.span.column - 1]])
    pattern = rf"\b({re.escape(name)}(\s*\([\w\s,()]*\))?)\s*(==|≜)"
    matches = list(re.finditer(pattern, before)) if name else []
    return locate_offset(body.source, *matches[-1].span(1)) if matches else None
