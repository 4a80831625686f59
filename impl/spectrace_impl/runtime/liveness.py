"""Turns the liveness properties of a spec into goals of a recovery (goals.py).

A finite run cannot refute `forall c: Client. asked[c] leads_to served[c]`. But it leaves
*obligations*: the clients that have asked, and have not been served since. Each kind of property
opens them in other states, and all are met by a state in which Q is true:

    P leads_to Q           wherever P is true
    eventually Q           in the first state
    always eventually Q    when the faults end
    eventually always Q    in every state after that
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.core.interface.reports import NotChecked, Unchecked, mark_intended
from spectrace.core.interface.runtime import Same
from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    Display,
    DomainTooLarge,
    EvaluationError,
    Instance,
    State,
    Temporal,
    Value,
    assigned_variables,
    elem,
    ir,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace_impl.records.conditions import Condition, Evaluator
from spectrace_impl.records.follower import FREE_WORK, WORK_PER_STEP
from spectrace_impl.runtime.goals import CLUSTER, Goal

STABLE = "eventually always"
KINDS = ("leads_to", "eventually", "always eventually", STABLE)
Row = tuple[Value, ...]  # the values for the outer `forall` of a property


class LivenessGoal:
    """A compiled property. `opened` gives the rows with P and without Q. Raises DomainTooLarge."""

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
        entries = [NotChecked(Unchecked.PROPERTY, x.name, "", "") for x in instance.temporal]
        self._skip = {x.subject for x in mark_intended(entries, declared) if x.intended}
        self._has_log = has_log
        self._display = Display(instance)
        self.use(instance)
        self.must_stay = any(goal.kind == STABLE for goal in self.goals)
        self.gaps: dict[str, str] = {}  # why a property was not judged
        self.judged: set[str] = set()  # those that a recovery has found met, and could have missed
        self._attained: set[str] = set()  # those of which an obligation has ever been met
        self.begin()

    def use(self, instance: Instance) -> None:
        """Goes on in another instance of the same spec."""
        self.instance = instance
        goals = compile_goals(Same(instance), self._has_log)
        self.goals = [goal for goal in goals if goal.name not in self._skip]

    def begin(self) -> None:
        self.open: dict[str, frozenset[Row]] = {}  # by property, once it could have had any
        self.is_recovering = False
        self._steps = 0
        self._seen: set[int] = set()
        self._work = Counter[str]()

    def follow(
        self,
        state: State,
        changed: Collection[str] | None,
        log: Any = None,
        kinds: Sequence[str] = KINDS,
    ) -> None:
        """changed: the variables and kinds of messages; None at either end of a phase."""
        self._steps += 1
        for goal in (x for x in self.goals if x.kind in kinds):
            if changed is not None and goal.opened.sources.isdisjoint(changed):
                continue
            evaluator = Evaluator(state, log)
            if missing := sorted(goal.opened.reads - state.keys()):
                self._give_up(goal, f"it reads `{missing[0]}`, which the driver does not show")
            elif (
                self._work[goal.name] > FREE_WORK + WORK_PER_STEP * self._steps
                and not self.is_recovering
            ):
                self._give_up(goal, "it is too costly to follow in every state")
            else:
                try:
                    self._update(goal, evaluator, changed is None)
                except (DomainTooLarge, EvaluationError, LookupError):
                    self._give_up(goal, "it has no value in some state, at the sizes of this run")
            self._work[goal.name] += evaluator.work

    def _give_up(self, goal: LivenessGoal, reason: str) -> None:
        """Drops the obligations of a property, since this state may have met them."""
        self.gaps[goal.name] = reason
        self.open.pop(goal.name, None)

    def _update(self, goal: LivenessGoal, evaluator: Evaluator, is_first: bool) -> None:
        opens = {
            "leads_to": is_first or not self.is_recovering,
            "eventually": self._steps == 1,
            "always eventually": is_first,
            STABLE: is_first or self.is_recovering,
        }[goal.kind]
        new = evaluator.evaluate(goal.opened) if opens else frozenset()
        old = self.open.get(goal.name, frozenset())
        met = {row for row in old - new if evaluator.evaluate(goal.is_met, *row)}
        if met or (opens and not new and goal.kind != "leads_to"):
            self._attained.add(goal.name)
        if old or new or (opens and goal.kind != "leads_to"):
            self.open[goal.name] = (old - met) | new

    def end_faults(self, state: State, log: Any = None) -> None:
        self.is_recovering = True
        self.follow(state, None, log)

    def list_open(self) -> list[LivenessGoal]:
        return [goal for goal in self.goals if self.open.get(goal.name)]

    def has_moved(self, state: State, names: Iterable[str] = ()) -> bool:
        """Have these variables, or else those of the open goals, new values for this recovery?"""
        names = names or [name for goal in self.list_open() for name in goal.is_met.reads]
        values = hash(tuple(state[name] for name in names))
        is_new = values not in self._seen
        self._seen.add(values)
        return is_new

    def list_missed(self) -> Iterator[Goal]:
        display = self._display
        for goal in self.list_open():
            for row in display.sort(self.open[goal.name]):
                pairs = zip(goal.binders, row)
                values = [f"{ir.base_name(x.name)} = {display.value(v, x.type)}" for x, v in pairs]
                where = f" for {', '.join(values)}" if values else ""
                yield CLUSTER, f"does not satisfy `{goal.name}`{where}"

    def conclude(self, doubt: str | None) -> None:
        """Ends a recovery. doubt: why its missed goals say nothing about the spec."""
        self.judged.update(name for name, rows in self.open.items() if not rows)
        for goal in self.list_open():
            reason = "the recovery has not satisfied it"
            self.gaps[goal.name] = f"{reason}, but {doubt}" if doubt else reason

    def find_lifted(self, sizes: Collection[str]) -> str | None:
        """A doubt about an aim such as `len(log) == slots`, if the run has lifted that size."""
        model = self.instance.model
        for prop in model.temporal:
            if self.open.get(prop.name) and prop.name not in self._attained:
                nodes = walk_with_definitions(model, prop.then or prop.first)
                named = (x for x in nodes if isinstance(x, ir.Param | ir.Size) or _is_type(x))
                for name in sorted(used_sizes(tuple(named), {}).intersection(sizes)):
                    return f"it depends on `{name}`, which the settings change"
        return None

    def list_unfair(self) -> set[str]:
        """The actions without which the spec claims its liveness; none if it states no fairness."""
        fair = {x.name for x in self.instance.actions if x.fair}
        return {x.name for x in self.instance.actions if fair and x.kind == "action"} - fair

    def list_disturbing(self) -> set[str]:
        """The actions that change what has to become stable, such as a write to a replica."""
        reads = {x for goal in self.list_open() if goal.kind == STABLE for x in goal.opened.reads}
        return {x.name for x in self.instance.actions if reads & assigned_variables(x.body)}

    def revise(self, entries: Iterable[NotChecked]) -> Iterator[NotChecked]:
        """Leaves out the properties that were judged, and says why the other goals were not."""
        names = {goal.name for goal in self.goals}
        for entry in entries:
            name = entry.subject
            if entry.kind is not Unchecked.PROPERTY or name not in names:
                yield entry
            elif name in self.gaps or name not in self.judged:
                reason = self.gaps.get(name, "no recovery has had to wait for it")
                yield replace(entry, reason=reason)


def _is_type(e: ir.Node) -> bool:
    return isinstance(e, ir.Apply) and e.op == "all"
