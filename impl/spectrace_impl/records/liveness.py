"""Follows the liveness properties of a spec along a run, for a recovery or a record to report.

A finite run cannot refute `forall c: Client. asked[c] leads_to served[c]`. But it leaves
obligations: the clients that have asked, and have not been served since. A state in which Q is
true meets them. One in which it is false opens them:

    P leads_to Q                                if P is true
    eventually Q                                if it is the first state
    always eventually Q, eventually always Q    in any case
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.core.interface.reports import NotChecked, Unchecked, Weight, find_declared
from spectrace.core.interface.runtime import Same
from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    DomainTooLarge,
    EvaluationError,
    Instance,
    State,
    Temporal,
    Value,
    elem,
    expressions_of,
    ir,
    reads,
    statements,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace_impl.records.account import USE_CHECK
from spectrace_impl.records.conditions import Condition, Evaluator
from spectrace_impl.records.follower import FREE_WORK, WORK_PER_STEP
from spectrace_impl.records.incremental import Change, IncrementalCondition

STABLE = "eventually always"
LASTING = ("always eventually", STABLE)  # no single state satisfies these
KINDS = ("leads_to", "eventually", *LASTING)
Row = tuple[Value, ...]  # the values for the outer `forall` of a property


class LivenessGoal:
    """A compiled property. `opened` has the valuations with P but not Q. Raises DomainTooLarge."""

    def __init__(self, instance: Instance, prop: Temporal, has_log: bool) -> None:
        self.name = prop.name
        self.kind = prop.kind
        self.binders = [ir.Local(elem(domain), name) for name, domain in prop.binders]
        premise, aim = (prop.first, prop.then) if prop.then else (TRUE, prop.first)
        is_open: ir.Expr = ir.If(types.BOOL, premise, ir.Apply(types.BOOL, "not", (aim,)), FALSE)
        row = ir.Apply(types.Tuple(tuple(x.type for x in self.binders)), "tuple", (*self.binders,))
        t = types.Set(row.type)
        rows: ir.Expr = ir.If(t, is_open, ir.Apply(t, "set", (row,)), ir.Const(t, frozenset()))
        for name, domain in reversed(prop.binders):
            rows = ir.Fold(t, "union", name, domain, TRUE, rows)
        self.opened = Condition(instance, rows, has_log=has_log)
        self.is_met = Condition(instance, aim, [x.name for x in self.binders], has_log)
        self.newly_opened: IncrementalCondition | None = None
        if has_log and prop.kind == "leads_to":
            with suppress(DomainTooLarge):
                self.newly_opened = IncrementalCondition(instance, rows)
        self.cone = _compute_cone(instance, self.is_met.sources)


def _compute_cone(instance: Instance, sources: frozenset[str]) -> frozenset[str]:
    """The cone of influence: all variables, messages and actions that can affect these ones."""
    cone = {*sources, *(x.name for x in instance.messages.values() if x.var in sources)}
    for action in instance.actions:
        body = list(statements(action.body))
        # In a fifo channel or a connection, any message can be in the way of another.
        may_block = action.kind == "handler" and instance.has_channels
        if may_block or any(_find_target(s) in sources for s in body):
            cone.add(action.name)
            if action.receive:
                cone.add(action.receive.message)
            relevant = [s for s in body if _find_target(s) in (None, *sources)]
            cone.update(*(reads(e) for s in relevant for e in expressions_of(s)))
    return sources if cone == sources else _compute_cone(instance, frozenset(cone))


def _find_target(s: ir.Stmt) -> str | None:
    if isinstance(s, ir.Send):
        return s.message
    return s.var if isinstance(s, ir.Assign) else None


@lru_cache(maxsize=16)
def compile_goals(of: Same[Instance], has_log: bool) -> list[LivenessGoal]:
    goals = []
    for prop in of.value.temporal:
        if prop.kind in KINDS:
            with suppress(DomainTooLarge):
                goals.append(LivenessGoal(of.value, prop, has_log))
    return goals


class Obligations:
    """Follows the states of runs, each from `begin`.

    declared: the patterns of `not_checked`. A property that one of them names is no goal.
    """

    def __init__(self, instance: Instance, declared: Sequence[str], has_log: bool) -> None:
        self._skip = find_declared((x.name for x in instance.temporal), declared)
        self._has_log = has_log
        self.use(instance)
        self.must_stay = any(goal.kind == STABLE for goal in self.goals)
        self.gaps: dict[str, str] = {}  # why a property was not judged
        self.lifted: dict[str, str] = {}  # the size to blame for a missed one
        self.judged: set[str] = set()  # those that a recovery has found met, and could have missed
        self.stalled: set[str] = set()  # those that one has missed, with no obstacle to blame
        self.met: set[str] = set()  # those of which an obligation has ever been met
        self._attained: set[str] = set()  # likewise, or whose Q was true without one
        self.begin()

    def use(self, instance: Instance) -> None:
        """Goes on in another instance of the same spec."""
        self.instance = instance
        goals = compile_goals(Same(instance), self._has_log)
        self.goals = [goal for goal in goals if goal.name not in self._skip]

    def begin(self) -> None:
        self.open: dict[str, frozenset[Row]] = {}  # by property, once it could have had any
        self.is_recovering = False
        self.steps = 0
        self._seen: set[int] = set()  # the hashes of variables with their values, in the recovery
        self._work = Counter[str]()
        self.begin_round()

    def begin_round(self) -> None:
        """The attributes that it sets tell what has happened since."""
        self.unmet = dict(self.open)  # the obligations that have been open all the time
        self.reopened: dict[str, frozenset[Row]] = {}  # the latest new ones of `eventually always`
        self.changed: set[str] = set()  # variables
        self.advanced: set[str] = set()  # those with a value that is new in this recovery

    def follow(
        self,
        state: State,
        changed: Collection[str] | None,
        log: Any = None,
        kinds: Sequence[str] = KINDS,
        step: Change | None = None,
    ) -> None:
        """changed: the variables and kinds of messages; None at either end of a phase."""
        self.steps += 1
        if self.is_recovering:
            self._note_values(state, state.keys() if changed is None else state.keys() & changed)
        for goal in (x for x in self.goals if x.kind in kinds):
            if changed is not None and goal.opened.sources.isdisjoint(changed):
                continue
            is_costly = self._work[goal.name] > FREE_WORK + WORK_PER_STEP * self.steps
            if (
                goal.kind in LASTING
                and not self.is_recovering
                and (is_costly or goal.name in self.met)
            ):
                continue  # these states could only show that Q has become true once
            evaluator = Evaluator(state, log)
            if missing := sorted(goal.opened.reads - state.keys()):
                is_generated = " " in missing[0]
                name = "the state of the network" if is_generated else f"`{missing[0]}`"
                self._give_up(goal, f"it reads {name}, which the driver does not show")
            elif is_costly and not self.is_recovering:
                self._give_up(goal, "it is too costly to follow in every state")
            else:
                try:
                    self._update(goal, evaluator, step)
                except DomainTooLarge, EvaluationError, LookupError:
                    self._give_up(goal, "it has no value in some state, at the sizes of this run")
            self._work[goal.name] += evaluator.work

    def _note_values(self, state: State, names: Iterable[str]) -> None:
        for name in (x for x in names if any(x in goal.cone for goal in self.goals)):
            self.changed.add(name)
            if (value := hash((name, state[name]))) not in self._seen:
                self._seen.add(value)
                self.advanced.add(name)

    def _give_up(self, goal: LivenessGoal, reason: str) -> None:
        """Drops the obligations of a property, since this state may have met them."""
        self.gaps[goal.name] = reason
        self.open.pop(goal.name, None)
        self.unmet.pop(goal.name, None)

    def _update(self, goal: LivenessGoal, evaluator: Evaluator, step: Change | None) -> None:
        name = goal.name
        new: frozenset[Row] = frozenset()
        if step and goal.newly_opened:
            new = new.union(*goal.newly_opened.evaluate(evaluator, step))
        elif goal.kind != "eventually" or self.steps == 1:
            new = evaluator.evaluate(goal.opened)
        old = self.open.get(name, frozenset())
        met = {row for row in old - new if evaluator.evaluate(goal.is_met, *row)}
        if met:
            self.met.add(name)
            self.unmet[name] = self.unmet.get(name, frozenset()) - met
        if goal.kind == STABLE and new - old:
            self.reopened[name] = new - old
        if old or new or goal.kind != "leads_to":
            self.open[name] = (old - met) | new
            if met or not self.open[name]:
                self._attained.add(name)

    def forget_premises(self) -> None:
        for goal in self.goals:
            if goal.kind == "leads_to":
                self.open.pop(goal.name, None)

    def end_faults(self, state: State, log: Any = None) -> None:
        self.is_recovering = True
        self.follow(state, None, log)

    def find_lifted(self, name: str, sizes: Collection[str]) -> str | None:
        """Says so if a Q such as `len(log) == slots` was never true, and that size is lifted."""
        model = self.instance.model
        for prop in model.temporal:
            if prop.name == name and name not in self._attained:
                nodes = walk_with_definitions(model, prop.then or prop.first)
                named = (x for x in nodes if isinstance(x, ir.Param | ir.Size) or _is_type(x))
                for size in sorted(used_sizes(tuple(named), {}).intersection(sizes)):
                    self.lifted[name] = size
                    return f"it depends on `{size}`, which the settings change"
        return None

    def find_unjudged(self) -> dict[str, str]:
        """The goals that were not judged, each with the reason."""
        names = (x.name for x in self.goals if x.name in self.gaps or x.name not in self.judged)
        return {name: self.gaps.get(name, "no recovery has had to wait for it") for name in names}

    def revise(self, entries: Iterable[NotChecked]) -> Iterator[NotChecked]:
        """Leaves out the properties that were judged, and says why the other goals were not."""
        names = {goal.name for goal in self.goals}
        unjudged = self.find_unjudged()
        for entry in entries:
            if entry.kind is not Unchecked.PROPERTY or entry.subject not in names:
                yield entry
            elif reason := unjudged.get(entry.subject):
                weight = Weight.REMARK if self.is_remark(entry.subject) else Weight.GAP
                yield replace(entry, reason=reason, remedy=USE_CHECK, weight=weight)

    def is_remark(self, name: str) -> bool:
        """Is an unjudged goal no gap? So it is if nothing was left to wait for."""
        return name not in self.gaps


def _is_type(e: ir.Node) -> bool:
    return isinstance(e, ir.Apply) and e.op == "all"
