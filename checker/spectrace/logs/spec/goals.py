"""Finds what is unfinished at the end of a log: a false `terminal`, and open cases of `leads_to`.

A *case* of `forall j: Job. queued(j) leads_to done(j)` is one job. It is open if the left side was
true at some time, and the right side has not been true since. So the last state does not tell: the
job may be running now. Each part of an explanation is read backwards, up to the last step that
made one of the sides true, and only for the cases whose cells have changed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import pairwise, product
from math import prod

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import (
    Display,
    EvaluationError,
    State,
    Temporal,
    Value,
    conjuncts,
    ir,
)
from spectrace.logs.compiled.clauses import find_cells
from spectrace.logs.compiled.keyed import changed_ids
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.compiled.valuations import Valuations
from spectrace.logs.spec.footprints import variables_in
from spectrace.logs.validation.trail import Trail

MAX_CASES = 200_000  # more are judged only where a step changes them
MAX_CASES_OF_STEP = 64  # if a step may affect more, they are judged only in the last state

Case = tuple[Value, ...]
OpenCases = frozenset[tuple[str, Case]]  # with the names of their properties


class Goal:
    """`first` leads to `then`, for each case of the binders."""

    def __init__(self, valuations: Valuations, prop: Temporal, state: State) -> None:
        assert prop.then
        self.name = prop.name
        self._first, self._then = map(valuations.function, (prop.first, prop.then))
        self._domains = {x: valuations.value(domain, {}, state) for x, domain in prop.binders}
        sides = prop.first, prop.then
        self._cells = find_cells(valuations.instance, sides, frozenset(self._domains))

    def follow(self, states: list[State], is_first: bool, is_last: bool) -> dict[Case, bool]:
        """For the cases that some consecutive states decide: are they open after them?"""
        visits = [(x, self._list_changed(before, x)) for before, x in pairwise(states)]
        visits[:0] = [(states[0], self._list_cases({}, MAX_CASES))] if is_first else []
        visits += [(states[-1], self._list_cases({}, MAX_CASES))] if is_last else []
        decided: dict[Case, bool] = {}
        for state, cases in reversed(visits):
            for case in cases:
                if case not in decided and (is_open := self._judge(state, case)) is not None:
                    decided[case] = is_open
        return decided

    def _judge(self, state: State, case: Case) -> bool | None:
        env = dict(zip(self._domains, case, strict=True))
        try:
            return (
                False if self._then(state, state, env) else self._first(state, state, env) or None
            )
        except EvaluationError:
            return None

    def _list_changed(self, before: State, after: State) -> Iterable[Case]:
        changed = changed_ids(self._cells, before, after)
        if changed is None:
            yield from self._list_cases({}, MAX_CASES_OF_STEP)
        for name, ids in (changed or {}).items():
            known = [x for x in ids if x in self._domains[name]]
            yield from self._list_cases({name: known}, MAX_CASES_OF_STEP)

    def _list_cases(self, narrowed: dict[str, list[Value]], limit: int) -> Iterable[Case]:
        domains = (self._domains | narrowed).values()
        return product(*domains) if prod(map(len, domains)) <= limit else ()


class Goals:
    """The goals of an instance. One that the states cannot decide is left out."""

    def __init__(self, machine: CompiledMachine, skip: Iterable[str], state: State) -> None:
        self._valuations = valuations = machine.valuations
        self._instance = instance = machine.instance
        networks = {x.var for x in instance.messages.values() if machine.network_outside}
        self._has_terminal = networks.isdisjoint(variables_in(instance, [instance.terminal]))
        self._goals = []
        for prop in instance.temporal:
            read = variables_in(instance, filter(None, [prop.first, prop.then]))
            if prop.kind == "leads_to" and prop.name not in skip and networks.isdisjoint(read):
                with suppress(EvaluationError, UsageError, KeyError):
                    self._goals.append(Goal(valuations, prop, state))

    def follow(self, links: list[Trail], is_last: bool = False) -> OpenCases:
        """The open cases after the links of a trail, which are given from its last checkpoint."""
        start = links[0].checkpoint
        cases = start.goals if start else frozenset()
        states = [links[0].state]
        for link in links[1:] if self._goals else ():
            states += [before for before, _, _ in link.moves[1:]] + [link.state]
        for goal in self._goals:
            decided = goal.follow(states, start is None, is_last)
            cases -= {(goal.name, case) for case in decided}
            cases |= {(goal.name, case) for case, is_open in decided.items() if is_open}
        return cases

    def list_unfinished(self, links: list[Trail]) -> Iterator[tuple[str, list[str]]]:
        """Yields the name of each goal that is not reached, with its ids."""
        display = Display(self._instance)
        with suppress(EvaluationError, UsageError):
            if (ids := self._find_not_terminal(links[-1].state)) is not None:
                yield "terminal", [display.value(x) for x in display.sort(frozenset(ids))]
        still_open = self.follow(links, is_last=True)
        for goal in self._goals:
            if cases := frozenset(case for name, case in still_open if name == goal.name):
                texts = ("/".join(map(display.value, case)) for case in display.sort(cases))
                yield goal.name, list(filter(None, texts))

    def _find_not_terminal(self, state: State) -> list[Value] | None:
        """The values for which a `forall` in `terminal` is false. None unless it is false."""
        value = self._valuations.value
        terminal = self._instance.terminal
        if isinstance(terminal, ir.Const) or not self._has_terminal or value(terminal, {}, state):
            return None
        ids = []
        for e in conjuncts(terminal):
            if isinstance(e, ir.Quant) and e.kind == "forall":
                ids += [
                    x for x in value(e.domain, {}, state) if not value(e.body, {e.name: x}, state)
                ]
        return ids
