"""Explains why an action cannot happen, or where it faults: runs it in one state as `meaning` does,
and reports where each run ends.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from spectrace.base.fast_dataclass import dataclass
from spectrace.base.source import Span, line_name
from spectrace.core.semantics.interpreter import (
    ActionOutcome,
    Env,
    EvaluationError,
    EvaluationScope,
    _assign,
    _assignments,
    _for_all,
    _send,
    consume_message,
    deliverable_messages,
    evaluate,
)
from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.types import BOOL, card, show
from spectrace.core.typed.values import Rec, Value
from spectrace.engines.results import State, Step
from spectrace.report.display import Display
from spectrace.report.explain import Explainer, Pairs, Reason, leaf_operands, operands, snippet

MAX_REASONS = 4  # reasons shown for one action


@dataclass(frozen=True)
class BlockedAction:
    """Why `action` cannot happen for the processes `who` (empty for a global action)."""

    who: list[str]
    action: str
    why: str


@dataclass(frozen=True)
class FaultReport:
    """A spec fault: the step or property where it occurs, its place, the values involved, and the
    values that would fit.
    """

    where: str
    span: Span | None
    values: Pairs
    fits: str = ""


@dataclass(frozen=True)
class Stop:
    """The end of one run of an action.

    kind: "done" | "blocked" | "fault" | "nothing to receive".
    """

    kind: str
    statement: ir.Stmt | None
    env: Env
    world: EvaluationScope
    fault: EvaluationError | None = None
    received: Rec | None = None


def stops(instance: Instance, action: Transition, state: State) -> Iterator[tuple[Env, Stop]]:
    """Each way to start an action in a state, with the ends of its runs."""
    world = EvaluationScope(instance, state)
    for env in _assignments(action.params):
        if action.receive is None:
            yield from ((env, stop) for stop in run(action.body, env, world))
            continue
        m = instance.messages[action.receive.message]
        messages = list(deliverable_messages(world, m, env.get("self")))
        if not messages:
            yield env, Stop("nothing to receive", None, env, world)
        for message in messages:
            bound = dict(zip(action.receive.fields, message.values, strict=False))
            if action.receive.sender:
                bound[action.receive.sender] = message.values[-1]
            taken = EvaluationScope(instance, consume_message(world, m, message))
            yield from (
                (env, replace(s, received=message))
                for s in run(action.body, {**env, **bound}, taken)
            )


def run(body: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope) -> Iterator[Stop]:
    """Runs statements in order, and yields the end of each run."""
    for i, s in enumerate(body):
        try:
            match s:
                case ir.Require():
                    if not evaluate(s.cond, env, world):
                        yield Stop("blocked", s, env, world)
                        return
                case ir.LetStmt():
                    env = {**env, s.name: evaluate(s.value, env, world)}
                case ir.Assign():
                    world = replace(world, state=_assign(s, env, world))
                case ir.Send():
                    world, _ = _send(s, env, world, ActionOutcome(world.state))
                case ir.ForAll():
                    world, _ = _for_all(s, env, world, ActionOutcome(world.state))
                case ir.IfStmt():
                    branch = s.then if evaluate(s.cond, env, world) else s.orelse
                    yield from run(branch + body[i + 1 :], env, world)
                    return
                case ir.Choose():
                    yield from _choices(s, body[i + 1 :], env, world)
                    return
        except EvaluationError as fault:
            yield Stop("fault", s, env, world, fault)
            return
    yield Stop("done", None, env, world)


def _choices(
    s: ir.Choose, rest: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope
) -> Iterator[Stop]:
    envs = [{**env, s.name: x} for x in evaluate(s.domain, env, world)]
    kept = [inner for inner in envs if evaluate(s.where, inner, world)]
    if not kept:
        yield Stop("blocked", s, env, world)
    for inner in kept:
        yield from run(rest, inner, world)


def stopped_at(explainer: Explainer, s: ir.Stmt, stop: Stop) -> tuple[str, str]:
    """The `require` or `choose` at which a run stopped, and the values in it."""
    assert s.span
    if isinstance(s, ir.Choose):
        return (
            f"line {line_name(s.span.line)}: nothing to choose in "
            f"`{snippet(explainer.source, s.span)}`",
            "",
        )
    assert isinstance(s, ir.Require)
    if s.span.empty:  # a guard generated by `steps`
        places = [
            pair
            for e in operands(s.cond)
            if not isinstance(e, ir.Const)
            for pair in explainer.place(e, stop.env, stop.world)
        ]
        return f"line {line_name(s.span.line)}: it is not the next step", ", ".join(
            f"{n} = {v}" for n, v in places
        )
    reason = explainer.condition(s.cond, stop.env, stop.world)
    parts = list(reason.leaves())
    text = ", and ".join(f"`{p.text}` is {'true' if p.truth else 'false'}" for p in parts)
    pairs = dict(pair for r in (reason, *parts) for pair in (*r.bindings, *r.values))
    return f"line {line_name(s.span.line)}: {text}", ", ".join(
        f"{n} = {v}" for n, v in pairs.items()
    )


def obstacle(explainer: Explainer, stop: Stop) -> str:
    """Why a run of an action stopped, in one line."""
    if stop.statement is None or stop.statement.span is None:
        return (
            "it has stopped, or the budget of the fault is used up, "
            "or there is nothing that it could befall"
        )
    text, values = stopped_at(explainer, stop.statement, stop)
    return text + (f", as {values}" if values else "")


class StuckStateExplainer:
    """Explains a state in which no action can happen, or in which something faults."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.source = instance.model.source
        self.display = Display(instance)
        self.explainer = Explainer(instance)

    # ── deadlock ──

    def blocked(self, state: State) -> list[BlockedAction]:
        """For each action, why it cannot happen in a state."""
        found = [row for action in self.instance.actions for row in self._rows(action, state)]
        return list({(tuple(b.who), b.action, b.why): b for b in found}.values())

    def _rows(self, action: Transition, state: State) -> list[BlockedAction]:
        """What blocks one action.

        Equal reasons of several processes are merged, and similar ones counted.
        """
        groups: dict[tuple[str, str], list[str]] = {}
        for itself, why, values in self._obstacles(action, state):
            who = groups.setdefault((why, values), [])
            name = self.display.process(action.process, itself)
            who += [name] if name and name not in who else []
        rows: dict[str, list[BlockedAction]] = {}
        for (why, values), who in groups.items():
            text = why + (f", as {values}" if values else "")
            rows.setdefault(why, []).append(
                BlockedAction(self._who(action, who), ir.base_name(action.name), text)
            )
        return [
            b
            for alike in rows.values()
            for b in _first_of(alike, MAX_REASONS if action.process else 1)
        ]

    def _who(self, action: Transition, who: list[str]) -> list[str]:
        n = next((card(t) for p, t in action.params if p == "self"), 0)
        return [f"each {action.process}"] if n > MAX_REASONS and len(who) == n else who

    def _obstacles(self, action: Transition, state: State) -> Iterator[tuple[Value, str, str]]:
        for env, stop in stops(self.instance, action, state):
            if stop.kind == "nothing to receive":
                assert action.receive
                yield env.get("self"), f"no {action.receive.message} to receive", ""
            elif stop.kind == "blocked":
                yield env.get("self"), *self._obstacle(action, stop)

    def _obstacle(self, action: Transition, stop: Stop) -> tuple[str, str]:
        """The guard that stopped a run, and the values in it."""
        s = stop.statement
        if s is None or s.span is None:
            return self._fault_reason(action, s), ""
        return stopped_at(self.explainer, s, stop)

    def _fault_reason(self, action: Transition, s: ir.Stmt | None) -> str:
        """The reason for a generated guard, which comes from the fault model."""
        if action.kind == "byzantine":
            return (
                "it is Byzantine, or nobody who sends this is"
                if self.instance.network != "set"
                else "it is not Byzantine, or has sent this"
            )
        if action.kind not in ("action", "handler"):
            return "the budget of this fault is used up"
        reads = (
            {x.var for x in operands(s.cond) if isinstance(x, ir.Read)}
            if isinstance(s, ir.Require)
            else set()
        )
        return "it is Byzantine" if f"byzantine {action.process}" in reads else "it has stopped"

    # ── spec faults ──

    def fault(self, state: State, text: str, place: str | None) -> FaultReport | None:
        """The spec fault with this text that an action or property has in a state."""
        found = [*self._faults_of_actions(state), *self._faults_of_properties(state)]
        exact = [
            f for f in found if f[1].text == text and self.instance.model.place(f[1].node) == place
        ]
        for where, fault, env, world in exact or [f for f in found if f[1].text in text]:
            return self._report(where, fault, env, world)
        return None

    def _report(
        self, where: str, fault: EvaluationError, env: Env, world: EvaluationScope
    ) -> FaultReport:
        node = fault.node
        inner = [x for a in operands(node) for x in (a, *leaf_operands(a))]
        values = dict(pair for x in inner for pair in self.explainer.value(x, env, world))
        fits = show(node.type) if isinstance(node, ir.Fit) and node.type != BOOL else ""
        return FaultReport(where, node.span, tuple(values.items()), fits)

    def _faults_of_actions(
        self, state: State
    ) -> Iterator[tuple[str, EvaluationError, Env, EvaluationScope]]:
        for action in self.instance.actions:
            for env, stop in stops(self.instance, action, state):
                if stop.fault:
                    chosen = tuple((n, v) for n, v in stop.env.items() if n in env)
                    step = Step(
                        action.name, action.kind, action.process, chosen, stop.received, (), state
                    )
                    yield self.display.label(step, state), stop.fault, stop.env, stop.world

    def _faults_of_properties(
        self, state: State
    ) -> Iterator[tuple[str, EvaluationError, Env, EvaluationScope]]:
        world = EvaluationScope(self.instance, state)
        for p in self.instance.properties:
            try:
                if p.kind != "step":
                    evaluate(p.expr, {}, world)
            except EvaluationError as fault:
                yield f"the {p.kind} {p.name}", fault, {}, world


def _first_of(rows: list[BlockedAction], most: int) -> list[BlockedAction]:
    """The first `most` of rows that differ only in values; the last one says how many are
    omitted.
    """
    more = len(rows) - most
    if more <= 0:
        return rows
    last = rows[most - 1]
    return [
        *rows[: most - 1],
        BlockedAction(last.who, last.action, f"{last.why}; and {more} more like it"),
    ]


__all__ = [
    "BlockedAction",
    "FaultReport",
    "Reason",
    "Stop",
    "StuckStateExplainer",
    "obstacle",
    "run",
    "stops",
]
