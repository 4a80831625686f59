"""Follows a scenario whose steps are the labels of a `StateMachine`, by a breadth-first search.

A line is a label, the name of an action (with any arguments), `expect CONDITION`, or `...` for any
steps. `.spec` files have a richer syntax, which spec_scenarios.py compiles for the native search.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Collection, Hashable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from spectrace.base.arguments import suggest_name
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.engines.results import Limits, State, Step, Trace
from spectrace.models.machine import Property, StateMachine, Successor
from spectrace.models.outcomes import UNDECLARED, ScenarioOutcome, Violation
from spectrace.report.units import format_count

MAX_NAMED_STEPS = 5  # of those that are enabled where a line is not


@dataclass(frozen=True)
class Line:
    text: str
    loose: bool
    """Whether other steps may come before it."""
    condition: Property | None = None

    def matches(self, label: str) -> bool:
        return self.text == _find_action(label) or _compact(self.text) == _compact(label)


class Node(NamedTuple):
    """A state, with the way to it."""

    state: State
    level: int
    done: int
    """The number of lines that have been followed."""
    parent: Node | None = None
    step: Step | None = None

    def make_trace(self) -> Trace:
        steps = []
        node = self
        while node.parent and node.step:
            steps.append(node.step)
            node = node.parent
        return Trace(node.state, tuple(reversed(steps)))


def follow_labels(
    machine: StateMachine,
    text: str,
    actions: Collection[str],
    parse_condition: Callable[[str], Property],
    limits: Limits,
    start: State | None,
    level: int,
) -> ScenarioOutcome:
    """See `StateMachine.follow`. actions: the names with which a label can begin."""
    search = LabelSearch(machine, _parse_lines(text, actions, parse_condition))
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            return search.run(start, level, limits.max_states)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return search.stop(limit.kind)
    except KeyboardInterrupt:
        return search.stop("interrupt")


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

    def __init__(self, machine: StateMachine, lines: list[Line]) -> None:
        self.machine = machine
        self.lines = lines
        self.nodes: list[Node] = []
        self.seen: set[tuple[Hashable, int]] = set()
        self.cut = False

    def run(self, start: State | None, level: int, max_states: int | None) -> ScenarioOutcome:
        for node in self._explore(start, level):
            if node.done == len(self.lines):
                return self._with_trace(self._make_outcome("possible"), node)
            if len(self.nodes) == max_states:
                return self.stop("states")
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
            why="" if line.loose else self._explain(line, closest),
        )
        return self._with_trace(outcome, closest)

    def stop(self, cause: str) -> ScenarioOutcome:
        text = f"stopped after {format_count(len(self.nodes), 'state')}"
        return replace(self._make_outcome("unknown"), text=text, stopped_by=cause)

    def _make_outcome(self, status: str) -> ScenarioOutcome:
        return ScenarioOutcome(UNDECLARED, status, states=len(self.nodes))

    def _explore(self, start: State | None, level: int) -> Iterator[Node]:
        """Yields each new node, in the order of their distance."""
        for state in self.machine.iterate_initial() if start is None else [start]:
            if start is None and not self.machine.is_within_bound(state):
                self.cut = True
            else:
                yield from self._add(Node(state, level, 0))
        for node in self.nodes:
            line = self.lines[node.done]
            if line.condition and not line.loose:
                continue
            for successor in self._list_successors(node):
                assert successor.step
                is_match = not line.condition and line.matches(successor.label)
                if successor.beyond:
                    self.cut |= is_match or line.loose
                    continue
                child = Node(successor.step.state, node.level + 1, node.done, node, successor.step)
                if is_match:
                    yield from self._add(child._replace(done=node.done + 1))
                if line.loose:
                    yield from self._add(child)

    def _list_successors(self, node: Node) -> Iterator[Successor]:
        """Raises ModelError, since the step that fails might be the one that is wanted."""
        for successor in self.machine.iterate_successors(node.state, node.level):
            if successor.error:
                raise successor.error
            yield successor

    def _add(self, node: Node) -> Iterator[Node]:
        """Yields a node if it is new, and again for each condition that it then satisfies."""
        while (key := (self.machine.key(node.state), node.done)) not in self.seen:
            self.seen.add(key)
            self.nodes.append(node)
            yield node
            condition = self.lines[node.done].condition
            if not condition or not self.machine.holds(condition, node.state, node.level, None):
                return
            node = node._replace(done=node.done + 1)

    def _explain(self, line: Line, node: Node) -> str:
        if line.condition:
            reason = self.machine.explain(line.condition, node.make_trace())
            values = reason.leaf_values() if reason else ()
            return ", ".join(f"{text} = {value}" for text, value in values)
        for row in self.machine.list_blocked(node.state, node.level):
            if line.text in row.action:
                return row.why
        labels = list(dict.fromkeys(successor.label for successor in self._list_successors(node)))
        more = " …" if len(labels) > MAX_NAMED_STEPS else ""
        return f"enabled: {', '.join(labels[:MAX_NAMED_STEPS]) or 'nothing'}{more}"

    def _with_trace(self, outcome: ScenarioOutcome, last: Node) -> ScenarioOutcome:
        trace = last.make_trace()
        first: dict[str, Violation] = {}
        before = None
        for step, state in enumerate(trace.states):
            level = last.level - len(trace) + step
            skipped = "initial" if step else "step"
            for prop in self.machine.properties:
                if prop.kind == skipped or prop.name in first:
                    continue
                if not self.machine.holds(
                    prop, state, level, before if prop.kind == "step" else None
                ):
                    where = f"after step {step}" if step else "in the initial state"
                    first[prop.name] = Violation(prop.name, step, f"{prop.name} is false {where}")
            before = state
        return replace(outcome, trace=trace, violations=tuple(first.values()))
