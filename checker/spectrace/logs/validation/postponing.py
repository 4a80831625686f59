"""Tries a silent step only before an event that can notice it.

If each of twenty locks may expire silently, there are soon a million candidates. But `Expire(a)`
commutes with `Acquire(b)`, so it can be postponed until a line is about a. For that, a silent rule
is split into an *option* for each value of its open parameters. An event notices the options whose
footprints conflict with its own, and with those of other noticed ones.

Postponing keeps the states, but not the budgets: two steps may end up before one event although
`run` is 1, or before a line that `when` excludes. So such a search finds real explanations, but may
miss some. Its rejection is confirmed by a *lenient* one, in which each option that was ever
postponed is free of all budgets. That one misses none.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache
from itertools import chain, product

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Value
from spectrace.logs.validation.footprints import CONFLICTS, Footprint, Footprints, Mode, depends_on
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.rules import BindingRules, DecodedEvent, calls_in

# The number of the [[silent]] rule whose budgets apply, if any, and the steps.
SilentPlans = list[tuple[int | None, list[PlanItem]]]

MAX_OPTIONS = 1_000  # of one call, as each is compared with every event
# Steps that use one network are never swapped: ids and kept messages may depend on their order.
NOTICES = {**CONFLICTS, Mode.TRAFFIC: (*CONFLICTS[Mode.TRAFFIC], Mode.TRAFFIC)}


@dataclass(eq=False)
class Option:
    plan: list[PlanItem]
    footprint: Footprint
    may_wait: bool


class Postponing:
    """The silent steps of one search. `postponed` collects the options that it has left out."""

    def __init__(self, rules: BindingRules, footprints: Footprints, is_lenient: bool) -> None:
        self._rules = rules
        self._footprints = footprints
        self._is_lenient = is_lenient
        self._split = cache(self._split_call)
        self.postponed: dict[Option, None] = {}
        # Does every line allow the same steps? Then what it notices does not depend on the order.
        calls = list(calls_in(rule.plan for rule in rules.silent_rules))
        texts = [text for call in calls for _, _, text in call.args.values()]
        texts += [rule.silent.when for rule in rules.silent_rules]
        is_named = any(call.named for call in calls)
        self._is_uniform = not is_named and {"true", "missing"}.issuperset(texts)

    def find_footprint(self, decoded: DecodedEvent) -> Footprint:
        """That of an event with its silent steps. With all of them, any two events conflict."""
        if not self._is_uniform:
            return self._footprints.of_event(decoded)
        rules = self._rules.silent_rules
        options = [x for rule in rules for x in self._list_options(rule.plan, decoded)]
        unnoticed = self._postpone(options, decoded)
        own = self._footprints.of_event(decoded, with_silent=False)
        return own.union(*(x.footprint for x in options if x not in unnoticed))

    def select(self, plans: SilentPlans, decoded: DecodedEvent, reorders: bool) -> SilentPlans:
        """Narrows the plans to the steps that an event can notice."""
        by_plan = [self._list_options(plan, decoded) for _, plan in plans]
        if self._is_lenient and self._is_uniform and reorders:
            # An order that is skipped might have postponed any of them.
            self.postponed |= dict.fromkeys(x for x in chain(*by_plan) if x.may_wait)
        free = list(self.postponed) if self._is_lenient else []
        unnoticed = self._postpone(chain(*by_plan, free), decoded)
        selected: SilentPlans = [(None, x.plan) for x in free if x not in unnoticed]
        for (rule, plan), options in zip(plans, by_plan):
            parts = [(rule, x.plan) for x in options if x not in unnoticed]
            selected += parts if len(parts) < len(options) else [(rule, plan)]
        return selected

    def _postpone(self, options: Iterable[Option], decoded: DecodedEvent) -> dict[Option, None]:
        """Returns the options that an event does not notice."""
        unnoticed = dict.fromkeys(options)
        accesses = self._footprints.of_event(decoded, with_silent=False)
        while noticed := [
            x for x in unnoticed if not x.may_wait or depends_on(x.footprint, accesses, NOTICES)
        ]:
            accesses = frozenset().union(*(x.footprint for x in noticed))
            for option in noticed:
                del unnoticed[option]
        self.postponed |= unnoticed
        return unnoticed

    def _list_options(self, plan: list[PlanItem], decoded: DecodedEvent) -> list[Option]:
        calls = list(calls_in([plan]))
        if len(plan) == 1 and plan[0].is_once and not any(map(_needs_line, calls)):
            with suppress(UsageError):  # the search reports it
                given = [self._rules.read_arguments(decoded, call, 0).items() for call in calls]
                return [x for call, xs in zip(calls, given) for x in self._split(call, tuple(xs))]
        parts = (self._footprints.of_step(call, {}) for call in calls)
        return [Option(plan, frozenset().union(*parts), may_wait=False)]

    def _split_call(self, call: ActionCall, given: tuple[tuple[str, Value], ...]) -> list[Option]:
        footprints = self._footprints
        rows = [dict(given)]
        for name in self._rules.planner.list_parameters(call.action):
            if name not in rows[0]:
                values = footprints.list_values(call.action, name, MAX_OPTIONS // len(rows))
                rows = [row | {name: x} for row, x in product(rows, values)] or rows
        options = []
        for row in rows:
            fixed = replace(call, args={}, named=(), fixed=row)
            footprint = footprints.of_step(fixed, row)
            # Once a property has refused a step, the states between the steps matter.
            is_watched = bool(footprints.refusals) and footprints.is_visible(footprint)
            options.append(Option([PlanItem((fixed,))], footprint, not is_watched))
        return options


def _needs_line(call: ActionCall) -> bool:
    """Does a call depend on more of the next line than its arguments?"""
    return call.only_received or bool(call.where and call.where.names - {*call.action.parameters})
