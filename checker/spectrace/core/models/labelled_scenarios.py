"""Finds a trace of a TLA+ model that follows a scenario: a list of steps that a user has written.

A line is the label of a step as traces show it, the name of an action (with any arguments),
`expect CONDITION`, or `...` for any steps. So `...` followed by `expect x = 3` asks for a shortest
trace to a state with that value. The search is breadth-first, over pairs of a state and the number
of lines followed so far. If it never gets past some line, the outcome has a trace up to that line,
and the reason.

`.spec` files have a richer syntax, which spec/scenarios.py compiles for the native search.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.engines.results import Limits, State
from spectrace.core.models.machine import Property
from spectrace.core.models.outcomes import UNDECLARED, ScenarioOutcome, list_violations
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.search import Path, search_breadth_first
from spectrace.core.report.units import format_count
from spectrace.core.system.clocks import perf_counter

MAX_NAMED_STEPS = 5  # of those that are enabled where a line is not


@dataclass(frozen=True)
class Line:
    text: str
    loose: bool
    """Whether other steps may come before it."""
    condition: Property | None = None
    """The condition of an `expect` line; None for a step."""

    def matches(self, label: str) -> bool:
        return self.text == _find_action(label) or _compact(self.text) == _compact(label)


class Node(NamedTuple):
    path: Path
    done: int
    """The number of lines that have been followed."""


def follow_labels(
    presenter: Presenter,
    text: str,
    actions: Collection[str],
    parse_condition: Callable[[str], Property],
    limits: Limits,
    start: State | None,
    level: int,
) -> ScenarioOutcome:
    """Searches for a shortest trace that follows the scenario `text`, as `Presenter.follow` does.

    actions: the names with which a label can begin.
    """
    search = LabelSearch(presenter, _parse_lines(text, actions, parse_condition))
    end = None if limits.time_limit is None else perf_counter() + limits.time_limit
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            return search.run(start, level, limits.max_states)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return search.stop(limit.kind)
    except KeyboardInterrupt:
        return search.stop(StopCause.INTERRUPT)


def _parse_lines(
    text: str, actions: Collection[str], parse_condition: Callable[[str], Property]
) -> list[Line]:
    lines = []
    loose = False
    for written in filter(None, map(str.strip, text.split("\n"))):
        if written in ("...", "…"):
            loose = True
            continue
        if written.startswith("expect "):
            lines.append(Line(written, loose, parse_condition(written.removeprefix("expect "))))
        elif (name := _find_action(written)) in actions:
            lines.append(Line(written, loose))
        else:
            hint = suggest_name(name, actions) or f"the actions are {', '.join(sorted(actions))}"
            raise UsageError(f"`{written}` is no step of the spec", hint)
        loose = False
    return lines


def _find_action(label: str) -> str:
    return re.split(r"[^\w!]", label)[0]


def _compact(label: str) -> list[str]:
    """The characters and quoted strings of a label, without the spaces between them."""
    return re.findall(r'"(?:\\.|[^"\\])*"|\S', label)


class LabelSearch:
    """A search of the pairs of a state and a position in the scenario."""

    def __init__(self, presenter: Presenter, lines: list[Line]) -> None:
        self.presenter = presenter
        self.machine = presenter.machine
        self.lines = lines
        self.nodes: list[Node] = []
        self.cut = False  # whether the bound has excluded a state that the scenario allows

    def run(self, start: State | None, level: int, max_states: int | None) -> ScenarioOutcome:
        for node in search_breadth_first(self._begin(start, level), self._expand, self._identify):
            self.nodes.append(node)
            if node.done == len(self.lines):
                return self._with_trace(self._make_outcome("possible"), node)
            if len(self.nodes) == max_states:
                return self.stop(StopCause.STATES)
        if not self.nodes:
            return replace(self._make_outcome("unknown"), text="there is no initial state")
        closest = max(self.nodes, key=lambda node: node.done)
        line = self.lines[closest.done]
        outcome = replace(
            self._make_outcome("impossible"),
            at=closest.done,
            text=line.text,
            loose=line.loose,
            cut=self.cut,
            why="" if line.loose else self._explain(line, closest.path),
        )
        return self._with_trace(outcome, closest)

    def stop(self, cause: StopCause) -> ScenarioOutcome:
        text = f"stopped after {format_count(len(self.nodes), 'state')}"
        return replace(self._make_outcome("unknown"), text=text, stopped_by=cause)

    def _make_outcome(self, status: str) -> ScenarioOutcome:
        return ScenarioOutcome(UNDECLARED, status, states=len(self.nodes))

    def _identify(self, node: Node) -> Hashable:
        return self.machine.key(node.path.state), node.done

    def _begin(self, start: State | None, level: int) -> Iterator[Node]:
        for state in self.machine.initial_states() if start is None else [start]:
            if start is None and not self.machine.is_within_bound(None, state):
                self.cut = True
            else:
                yield from self._pass_conditions(Path(state, depth=level - 1), 0)

    def _expand(self, node: Node) -> Iterator[Node]:
        """Yields the successors of a node that the scenario's next line allows.

        Raises ModelError, since the step that fails might be the one that is wanted.
        """
        path, done = node
        line = self.lines[done]
        if line.condition and not line.loose:
            return
        for step in self.machine.steps(path.state, level=path.level):
            longer = path.then(step)
            is_match = not line.condition and line.matches(
                self.presenter.label(path.state, step, path.level)
            )
            if not self.machine.is_within_bound(path.state, longer.state, longer.level):
                self.cut |= is_match or line.loose
                continue
            if is_match:
                yield from self._pass_conditions(longer, done + 1)
            if line.loose:
                yield from self._pass_conditions(longer, done)

    def _pass_conditions(self, path: Path, done: int) -> Iterator[Node]:
        """Yields the node for a path, and one more for each next `expect` that is true there.

        `run` stops at a node that has followed all lines, so `done` never indexes past them.
        """
        yield Node(path, done)
        while (goal := self.lines[done].condition) and goal.holds(None, path.state, path.level):
            done += 1
            yield Node(path, done)

    def _explain(self, line: Line, path: Path) -> str:
        """Says why a line cannot be followed at the end of a path."""
        presenter = self.presenter
        if line.condition:
            reason = presenter.explain(line.condition, presenter.make_trace(path))
            values = reason.leaf_values() if reason else ()
            return ", ".join(f"{text} = {value}" for text, value in values)
        for row in presenter.list_blocked(path.state, path.level):
            if line.text in row.action:
                return row.why
        steps = self.machine.steps(path.state, level=path.level)
        labels = list(dict.fromkeys(presenter.label(path.state, s, path.level) for s in steps))
        more = " …" if len(labels) > MAX_NAMED_STEPS else ""
        return f"enabled: {', '.join(labels[:MAX_NAMED_STEPS]) or 'nothing'}{more}"

    def _with_trace(self, outcome: ScenarioOutcome, last: Node) -> ScenarioOutcome:
        trace = self.presenter.make_trace(last.path)
        states = list(map(self.presenter.import_state, trace.states))
        level = last.path.level - len(trace)
        violations = list_violations(self.machine, states, level, raises_errors=True)
        return replace(outcome, trace=trace, violations=violations)
