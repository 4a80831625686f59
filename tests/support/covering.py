"""Finds behaviours that together take every class of step, to drive an implementation.

A class is an action, the branches taken in its body, the variables it changed and the kinds of
messages it sent. `find_cover` explores breadth first and finds a shortest behaviour for each class.
It drops a behaviour that is a prefix of another.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.values import Rec, Value

# process, action, and what happened in the step
StepClass = tuple[str | None, str, frozenset[int | str]]


@dataclass(frozen=True)
class CoverStep:
    """One step: the action, its parameters and choices, its messages, and the next state."""

    action: Transition
    choices: tuple[tuple[str, Value], ...]
    received: Rec | None
    sent: tuple[Rec, ...]
    state: State

    @property
    def me(self) -> Value:
        return dict(self.choices).get("self")


@dataclass(frozen=True)
class CoverTrace:
    """A path through the state graph from an initial state."""

    initial: State
    moves: tuple[CoverStep, ...]


@dataclass(frozen=True)
class Cover:
    """Behaviours, and the classes of steps that they take.

    `whole`: the whole graph was explored, so no class is missing.
    """

    behaviours: list[CoverTrace]
    classes: set[StepClass]
    states: int
    transitions: int
    whole: bool


class _Branches(ast.NodeTransformer):
    """Inserts a call HIT(number) into every branch of a function."""

    def __init__(self) -> None:
        self.number = 0

    def _hit(self) -> ast.Call:
        self.number += 1
        return ast.Call(ast.Name("HIT", ast.Load()), [ast.Constant(self.number)], [])

    def visit_If(self, node: ast.If) -> ast.AST:
        self.generic_visit(node)
        node.body = [ast.Expr(self._hit()), *node.body]
        if node.orelse:
            node.orelse = [ast.Expr(self._hit()), *node.orelse]
        return node

    def visit_IfExp(self, node: ast.IfExp) -> ast.AST:
        self.generic_visit(node)
        node.body = ast.BoolOp(ast.Or(), [self._hit(), node.body])
        node.orelse = ast.BoolOp(ast.Or(), [self._hit(), node.orelse])
        return node


def instrument(compiled: CompiledInstance) -> set[int]:
    """Makes the actions report their branches.

    The returned set holds the branches of the last action that ran.
    """
    hits: set[int] = set()
    tree = _Branches().visit(ast.parse(compiled.module.source))
    namespace = {**compiled.module.namespace, "HIT": hits.add}
    exec(compile(ast.fix_missing_locations(tree), "<branches>", "exec"), namespace)

    def clearing_hits(run: Callable[..., Any]) -> Callable[..., Any]:
        def wrapper(*args: Any) -> Any:
            hits.clear()
            return run(*args)

        return wrapper

    compiled.steps[:] = [
        replace(s, run=clearing_hits(namespace[f"action_{i}"]))
        for i, s in enumerate(compiled.steps)
    ]
    return hits


class _Explorer:
    """Explores the state graph up to `max_states` states."""

    def __init__(self, instance: Instance, max_states: int) -> None:
        self.compiled = CompiledInstance(replace(instance, properties=()))
        self.max_states = max_states
        self.hits = instrument(self.compiled)
        self.parents: dict[Any, tuple[Any, CoverStep | None, State]] = {}
        self.examples: dict[StepClass, tuple[Any, CoverStep]] = {}
        self.transitions = 0

    def run(self) -> bool:
        """Explores; True if the whole graph was seen."""
        frontier = [s for s in self.compiled.initial() if self._add(s, None, None)]
        for state in frontier:
            key = _key(state)
            for move in self._moves(state):
                self.transitions += 1
                changed = [v for v, x in move.state.items() if x is not state[v] and x != state[v]]
                happened: frozenset[int | str] = frozenset(
                    (*self.hits, *changed, *[m.name for m in move.sent])
                )
                self.examples.setdefault(
                    (move.action.process, move.action.name, happened), (key, move)
                )
                if (
                    _key(move.state) not in self.parents
                    and self._is_within_bound(move.state)
                    and self._add(move.state, key, move)
                ):
                    frontier.append(move.state)
            if len(self.parents) > self.max_states:
                return False
        return True

    def _moves(self, state: State) -> Iterator[CoverStep]:
        for step in self.compiled.steps:
            for choices, message, result in self.compiled.run_all(step, state, {}, None):
                if isinstance(result, tuple):
                    yield CoverStep(step.action, choices, message, tuple(result[1]), result[0])

    def _is_within_bound(self, state: State) -> bool:
        bound = self.compiled.bound
        return bound is None or bound.holds(state, state, None)

    def _add(self, state: State, parent: Any, move: CoverStep | None) -> bool:
        key = _key(state)
        if key in self.parents:
            return False
        self.parents[key] = parent, move, state
        return True

    def behaviour(self, key: Any, move: CoverStep) -> CoverTrace:
        """The shortest path to a state, followed by one more step."""
        moves = [move]
        while True:
            key, last, state = self.parents[key]
            if last is None:
                return CoverTrace(state, tuple(reversed(moves)))
            moves.append(last)


def _key(state: State) -> Any:
    return tuple(state.values())


def find_cover(instance: Instance, max_states: int = 100_000) -> Cover:
    """Covers the classes of steps in the first `max_states` states. Raises TooLarge."""
    explorer = _Explorer(instance, max_states)
    whole = explorer.run()
    traces = sorted(
        (explorer.behaviour(*x) for x in explorer.examples.values()),
        key=lambda trace: -len(trace.moves),
    )
    seen: set[Any] = set()
    kept = []
    for trace in traces:
        start = _key(trace.initial)
        steps = [(move.action.name, move.choices, move.received) for move in trace.moves]
        prefixes = [(start, *steps[:n]) for n in range(1, len(steps) + 1)]
        if prefixes[-1] not in seen:
            kept.append(trace)
        seen.update(prefixes)
    return Cover(kept, set(explorer.examples), len(explorer.parents), explorer.transitions, whole)
