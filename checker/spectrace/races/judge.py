"""Decides whether some order of overlapping calls explains what the code has done.

This is the oracle of `drive --threads`, asked after each schedule. The order must respect real time
and give the results (linearizability). It must end in a state that has the observed values, and in
which the spec disables each call that still waits. For example, if two overlapping calls both get
the last seat, then in either order the spec gives the second one another result, so no order fits.

The search is depth-first over pairs of the calls that are done and a state of the spec. Calls that
have aborted must have had no effect, and are left out. It works on the graph of the spec
(drivers/graph.py): a `Node` is a state, a `Label` is a step with its arguments and result, and a
`Link` is the end of a path, which points back to its earlier steps.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.machine import show_plain
from spectrace.drivers.errors import Mismatch
from spectrace.drivers.graph import AbstractInput, InputGraph, Node
from spectrace.drivers.models.machine import Label
from spectrace.drivers.observing import Observer
from spectrace.drivers.tracking import MAX_SHOWN, Link, has_result, show_result
from spectrace.races.scenarios import MAX_CONFIGURATIONS, list_next


@dataclass(eq=False)
class Call:
    """One call of the code. Its times are positions among the events of the schedule."""

    thread: int
    input: AbstractInput
    start: int
    end: int | None = None
    """None while it waits."""
    result: Any = None
    is_aborted: bool = False


class Stall(Mismatch):
    """A call stays waiting although the spec enables it."""


class MissingWait(Mismatch):
    """A call returns although the spec disables it."""


class OrderJudge:
    """Judges the calls of one schedule. starts: the spec's states that they may begin in."""

    def __init__(self, graph: InputGraph, starts: Sequence[Node], calls: Sequence[Call]) -> None:
        self._graph = graph
        self._starts = starts
        self._waiting = [call for call in calls if call.end is None]
        self._calls = [call for call in calls if call.end is not None and not call.is_aborted]
        # A set of calls is an integer, in which bit i stands for `_calls[i]`.
        self._predecessors = _list_predecessors(self._calls)
        self._all = (1 << len(self._calls)) - 1

    def explain(self, observer: Observer, observation: Mapping[str, Any]) -> Link:
        """Returns the end of an order that fits. Raises Mismatch if there is none."""
        differences = []
        stalled = None
        for link in self._list_ends():
            if difference := observer.compare(observation, link.node.key, False):
                observer.converted.clear()  # it must learn only from the state that fits
                differences.append(difference)
            enabled = self._graph.expand(link.node) if self._waiting else {}
            due = next((call for call in self._waiting if call.input in enabled), None)
            if not (difference or due):
                return link
            if due and not difference:
                stalled = due
        if stalled:
            text = f"`{stalled.input.text}` stays waiting, although the spec enables it"
            raise Stall(text)
        if differences:
            raise self._describe_state(differences)
        raise self._describe_results()

    def _list_steps(self, done: int, node: Node) -> Iterator[tuple[int, Label, Node]]:
        """Yields each call that can follow `done`: its index, a step and the next state."""
        inputs = self._graph.expand(node)
        for i in list_next(done, self._predecessors):
            for label, target in inputs.get(self._calls[i].input, ()):
                if self._graph.spec.is_known(target):
                    yield i, label, self._graph.node(target)

    def _list_ends(self) -> Iterator[Link]:
        """Yields one order for each state in which the calls can end with their results."""
        returning = self._graph.methods.returning
        todo = [(0, Link(node)) for node in self._starts]
        seen = set()
        while todo:
            done, link = todo.pop()
            if done == self._all:
                yield link
                continue
            for i, label, node in self._list_steps(done, link.node):
                # What can follow depends only on the calls that are done, and on the state.
                following = _add_call(done, i)
                if (following, node) in seen:
                    continue
                if label.signature not in returning or has_result(label, self._calls[i].result):
                    seen.add((following, node))
                    todo.append((following, Link(node, label, link)))

    def _describe_state(self, differences: Sequence[Mismatch]) -> Mismatch:
        first = differences[0]
        allowed = [d.expected or "" for d in differences if d.text == first.text]
        text = f"no order of the calls gives this final state: {first.text}"
        if self._waiting:
            text += f", and `{self._waiting[0].input.text}` stays waiting"
        return Mismatch(text, join_choices(allowed), first.actual)

    def _describe_results(self) -> Mismatch:
        """Builds the error for results that no order gives, with those that the spec would allow.

        It searches again without comparing results. If even then no order has all calls, one has
        returned where it should have waited.
        """
        returning = self._graph.methods.returning
        shown = [i for i, call in enumerate(self._calls) if call.input.signature in returning]
        queue = [(0, node, ("",) * len(self._calls)) for node in self._starts]
        seen = set(queue)
        for done, node, results in queue:
            for i, label, target in self._list_steps(done, node):
                result = show_result(label) if i in shown else ""
                following = (_add_call(done, i), target, (*results[:i], result, *results[i + 1 :]))
                if following not in seen and len(seen) < MAX_CONFIGURATIONS:
                    seen.add(following)
                    queue.append(following)

        def describe(results: Sequence[str]) -> str:
            return ", ".join(f"{self._calls[i].input.text} → {results[i]}" for i in shown)

        allowed = [describe(results) for done, _, results in queue if done == self._all]
        if allowed or len(seen) >= MAX_CONFIGURATIONS:
            actual = describe([show_plain(call.result) for call in self._calls])
            text = "no order of the calls gives these results"
            return Mismatch(text, join_choices(allowed) or "…", actual)
        furthest = max((done for done, _, _ in queue), key=int.bit_count)
        call = self._calls[list_next(furthest, self._predecessors)[0]]
        text = "no order of the calls is possible: the spec disables one that has returned"
        return MissingWait(text, f"{call.input.text} waits", "it returns")


def _list_predecessors(calls: Sequence[Call]) -> list[int]:
    """Returns for each call a bit set of the calls that have ended before it began."""
    ends = [(1 << i, call.end or 0) for i, call in enumerate(calls)]
    return [sum([bit for bit, end in ends if end < call.start]) for call in calls]


def _add_call(calls: int, index: int) -> int:
    return calls | 1 << index


def join_choices(texts: Sequence[str]) -> str:
    different = list(dict.fromkeys(texts))
    return "  or  ".join(different[:MAX_SHOWN] + ["…"] * (len(different) > MAX_SHOWN))
