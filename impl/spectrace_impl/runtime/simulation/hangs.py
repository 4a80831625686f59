"""Judges the deadlocks and lassos that the exploration finds, by letting the nodes go on.

The checker's fairness allows more than nodes do. It lets two stations collide forever, although
their random timers soon part them. Such a cycle is no failure, but it may hide a hang that lasts.
So the walks are repeated on two variants of the instance, in which fewer hangs can be left.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice

from spectrace.core.interface.reports import mark_intended
from spectrace.core.interface.search import Result, Trace
from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    Fairness,
    Instance,
    SpecReport,
    Temporal,
    Var,
    elem,
    ir,
    quantifier_cases,
    types,
)
from spectrace_impl.runtime.goals import describe_stall
from spectrace_impl.runtime.protocol import Protocol
from spectrace_impl.runtime.simulation.outcome import Exploration
from spectrace_impl.runtime.simulation.player import Player
from spectrace_impl.runtime.simulation.recovery import list_stated
from spectrace_impl.runtime.simulation.replay import Replay
from spectrace_impl.runtime.simulation.traces import has_fault

MAX_CASES = 32  # of the outer `forall` of a property, in `with_obligations`


class HangJudge:
    """Keeps the worst hang in `summary`. declared: the patterns of `not_checked`."""

    def __init__(self, player: Player, summary: Exploration, declared: Sequence[str]) -> None:
        self.hung: Replay | None = None  # the cluster that has replayed it
        self.is_excused = False  # by `may_block` or a declaration
        self.escaped: set[str] = set()  # the properties with a lasso that did not last
        self._player = player
        self._protocol = player.plan.protocol
        self._summary = summary
        (self._stall,) = mark_intended([describe_stall(None)], declared)

    @property
    def is_final(self) -> bool:
        """Would no other hang be worse?"""
        return self._summary.hang_lasts and not self.is_excused

    @property
    def would_fail(self) -> bool:
        """Has a hang after a fault no excuse?"""
        return not (self._protocol.may_block or self._stall.is_excused)

    def judge(
        self, instance: Instance, hang: Result, played: Trace, exact: Replay, real: Replay
    ) -> str | None:
        """Keeps a hang, or else returns what the user has stated that ends it.

        played: its trace as it fits the timers, which both clusters have followed.
        real: at the sizes of the run, if it can follow there.
        """
        assert hang.trace is not None
        loop = hang.trace.loop
        cycle = {step.action for step in hang.trace[loop:]} if loop is not None else set()
        timed = list_stated(self._protocol, instance)
        fair = {x.name for x in instance.actions if x.fair}
        enabled = real.list_enabled()
        # A size of the settings may enable an action, and a timer may take one that is not fair.
        exits = {action for _, action in enabled - exact.list_enabled()}
        if loop is not None:
            exits = (exits & fair) | ({action for _, action in enabled} & timed) - cycle - fair
        is_fitted = played is hang.trace
        lasts = real.keeps_missing(str(hang.property)) if real is not exact else None
        if lasts is None and is_fitted and not (exits or cycle):  # nothing is left to happen
            lasts = True
        if not lasts and hang.property and loop is not None:
            self.escaped.add(hang.property)
        if not lasts and (exits or (lasts is False and not is_fitted)):
            return "the timers or sizes of the settings rule it out"
        timers = map(self._protocol.timer, cycle & timed)
        if lasts is False and any(x.low < x.high and not (x.eager or x.computed) for x in timers):
            return "random timers end its cycle"
        self._keep(instance, hang, exact if is_fitted else None, bool(lasts))
        return None

    def _keep(self, instance: Instance, hang: Result, cluster: Replay | None, lasts: bool) -> None:
        """Prefers a hang that has no excuse, and then one that lasts."""
        assert hang.trace is not None
        summary = self._summary
        is_excused = bool(self._protocol.may_block) and has_fault(hang.trace)
        if not (hang.property and self._stall.covered_by == "deadlock"):
            is_excused |= self._stall.is_excused
        if not self.hung or (not is_excused, lasts) > (not self.is_excused, summary.hang_lasts):
            self.is_excused, summary.hang_lasts = is_excused, lasts
            self.hung = cluster or self._player.replay(instance, hang.trace)
            summary.hang = SpecReport(instance, hang).explain()


def with_fair_timers(protocol: Protocol, instance: Instance) -> Instance:
    """Nodes handle their messages and keep their stated timers, as if these steps were fair."""
    timed = list_stated(protocol, instance)
    actions = (
        replace(x, fair=(*x.fair, Fairness())) if x.receive or x.name in timed else x
        for x in instance.actions
    )
    return replace(instance, actions=tuple(actions))


def with_obligations(instance: Instance) -> Instance:
    """Keeps only the hangs that no luck ends: those without any way to the goal.

    For `P leads_to Q`, a new variable says whether Q is still owed, and the property becomes
    `recoverable: not owed`.
    """
    variables = dict(instance.vars)
    updates: list[ir.Stmt] = []
    temporal = []
    for prop in (x for x in instance.temporal if x.kind not in ("nested", "recoverable")):
        for case in islice(quantifier_cases(prop), MAX_CASES):
            owed = ir.Read(types.BOOL, f"owed {len(updates) + 1}")
            premise = prop.first if prop.then else TRUE
            renewed = owed if prop.kind == "eventually" else _choose(owed, TRUE, premise)
            first, later = (_choose(prop.then or prop.first, FALSE, x) for x in (premise, renewed))
            for name, domain in reversed(prop.binders):
                value = ir.Const(elem(domain), case[name])
                first, later = (ir.Let(types.BOOL, name, value, x) for x in (first, later))
            variables[owed.var] = Var(owed.var, types.BOOL, first, ghost=True, hidden="scenario")
            updates.append(ir.Assign(owed.var, (), later))
            temporal.append(Temporal("recoverable", prop.name, (), _choose(owed, FALSE, TRUE)))
    actions = tuple(replace(x, body=(*x.body, *updates)) for x in instance.actions)
    return replace(instance, vars=variables, actions=actions, temporal=tuple(temporal))


def _choose(condition: ir.Expr, then: ir.Expr, otherwise: ir.Expr) -> ir.Expr:
    return ir.If(types.BOOL, condition, then, otherwise)
