"""Explains a refinement violation: what each abstract action would do instead, or which of its
guards is false.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace

from spectrace.base.deadline import TimeLimitExceeded
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import EvaluationScope, successors
from spectrace.core.semantics.refinement import find_broken_fairness, map_state
from spectrace.core.typed import ir
from spectrace.core.typed.instance import BoundRefinement, Instance, Transition
from spectrace.core.typed.operators.table import TRUE
from spectrace.engines.results import State, Step, Trace
from spectrace.report.display import Display, StateChange
from spectrace.report.explain import Explainer
from spectrace.report.liveness import condition_text
from spectrace.report.stuck import run, stopped_at

MAX_CHANGES = 3  # differences of one abstract step that are shown


@dataclass(frozen=True)
class RefinementMismatch:
    """The last step of a behaviour, mapped to the abstract protocol.  `before` is None if the
    initial state is wrong.  `actions`: for each abstract action, why it does not match.
    """

    name: str
    before: State | None
    after: State
    changes: list[StateChange]
    actions: list[tuple[str, str]]


def find_refinement_mismatch(instance: Instance, name: str, t: Trace) -> RefinementMismatch | None:
    """Why the end of a behaviour violates the refinement of this name; None if there is no such
    refinement, or if the behaviour is endless (see `broken_fairness`).
    """
    r = next((r for r in instance.refinements if r.name == name), None)
    if r is None or t.loop is not None:
        return None
    after = map_state(instance, r, t.states[-1])
    if not t.steps:
        first = next(iter(initial_states(r.abstract)), after)
        return RefinementMismatch(name, None, after, Display(r.abstract).changes(first, after), [])
    before = map_state(instance, r, t.states[-2])
    return RefinementMismatch(
        name,
        before,
        after,
        Display(r.abstract).changes(before, after),
        list(_reasons(r, before, after)),
    )


def broken_fairness(instance: Instance, name: str, t: Trace) -> str:
    """Which fairness condition of the abstract protocol an endless behaviour breaks."""
    r = next(r for r in instance.refinements if r.name == name)
    p = find_broken_fairness(instance, r, t.states[t.loop :])[0]
    when = "again and again" if p.strong and t.loop != len(t) else "from then on"
    promised = f"{'strongly ' * p.strong}fair {condition_text(r.abstract, Display(r.abstract), p)}"
    return f"{name} promises `{promised}`: that is possible {when}, and never happens."


def _reasons(r: BoundRefinement, before: State, after: State) -> Iterator[tuple[str, str]]:
    """For each abstract action, its closest match to this step and why that fails; closest
    first.
    """
    found = []
    with suppress(TimeLimitExceeded):  # on timeout, the remaining actions are omitted
        for a in r.abstract.actions:
            found += [x] if (x := _nearest(r.abstract, a, before, after)) else []
    for wrong, label, guard in sorted(found, key=lambda x: (len(x[0]), bool(x[2]))):
        other = ", ".join(f"{c.path} = {c.old}" for c in wrong[:MAX_CHANGES]) + (
            " …" if len(wrong) > MAX_CHANGES else ""
        )
        yield label, guard or f"leads to {other}"


def _nearest(
    abstract: Instance, action: Transition, before: State, after: State
) -> tuple[list[StateChange], str, str] | None:
    """The successor by `action`, ignoring guards, that is closest to `after`: its differences from
    `after`, its label, and its first false guard.  None if there is nothing to choose.
    """
    display = Display(abstract)
    explainer = Explainer(abstract)
    free = replace(action, body=tuple(_unguarded(action.body)))
    best = None
    for o in successors(abstract, free, before):
        if o.state is None:
            continue
        wrong = display.changes(o.state, after)
        guard = _guard(explainer, abstract, action, before, dict(o.choices))
        if best is None or (len(wrong), bool(guard)) < (len(best[0]), bool(best[2])):
            step = Step(action.name, action.kind, action.process, o.choices, None, (), o.state)
            best = wrong, display.label(step, before), guard
    return best


def _unguarded(body: tuple[ir.Stmt, ...]) -> Iterator[ir.Stmt]:
    """The statements without their guards."""
    for s in body:
        match s:
            case ir.Require():
                continue
            case ir.Choose():
                yield replace(s, where=TRUE)
            case ir.IfStmt():
                yield replace(s, then=tuple(_unguarded(s.then)), orelse=tuple(_unguarded(s.orelse)))
            case _:
                yield s


def _guard(
    explainer: Explainer,
    instance: Instance,
    action: Transition,
    state: State,
    chosen: dict[str, object],
) -> str:
    """The first guard that forbids an action with these choices, and the values in it; empty if
    none does.
    """
    body = tuple(_with_choices(action.body, chosen))
    for stop in run(
        body, {n: chosen[n] for n, _ in action.params}, EvaluationScope(instance, state)
    ):
        if stop.kind == "blocked" and stop.statement is not None:
            text, values = stopped_at(explainer, stop.statement, stop)
            return text + (f", as {values}" if values else "")
    return ""


def _with_choices(body: tuple[ir.Stmt, ...], chosen: dict[str, object]) -> Iterator[ir.Stmt]:
    """The statements with each `choose` fixed to its value in `chosen`."""
    for s in body:
        match s:
            case ir.Choose() if s.name in chosen:
                yield ir.LetStmt(s.name, ir.Const(s.type, chosen[s.name]), span=s.span)
                yield ir.Require(s.where, span=s.span)
            case ir.IfStmt():
                yield replace(
                    s,
                    then=tuple(_with_choices(s.then, chosen)),
                    orelse=tuple(_with_choices(s.orelse, chosen)),
                )
            case _:
                yield s
