"""Speeds up the validation of a log against TLA+, for the ordinary line that stands for one step.

The general search (`PlanRunner` in ../validation/) handles sequences of steps, optional steps and
many candidate states. Most lines need none of that: they name one action, and exactly one of its
steps has the logged values. This shortcut returns what the general search would, and remembers it
for the same line in the same state.

It never rejects: whatever is unusual or does not match is left to the general search.
"""

from __future__ import annotations

from collections.abc import Hashable

from spectrace.core.interface.machine import (
    ModelError,
    State,
    Step,
    TooManyOpenValues,
    UnreadableValue,
)
from spectrace.core.interface.tla import Expected, NamedTlaMachine, find_layers
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.validation.rules import BindingRules, DecodedEvent
from spectrace.logs.validation.trail import Move

MAX_MISSES = 3_000  # of the cache, in a row; then states are taken not to repeat, and it is unused


class DirectSteps:
    """Finds and caches the one step that explains a line in a state."""

    def __init__(self, rules: BindingRules, machine: NamedTlaMachine) -> None:
        self._rules = rules
        self._machine = machine
        self._known: dict[Hashable, Step] = machine.evaluator.expressions.make_memo()
        self._misses = 0

    def take(self, state: State, decoded: DecodedEvent, expected: Expected) -> Move | None:
        r"""Returns the step of an event; None if the shortcut does not apply.

        `expected` has the logged values, which narrow a wide choice such as `x' \in Nat`.
        """
        # The line's rule must have one plan, which is one call of an action, without a `where`.
        match decoded.kind.plans:
            case [[item]] if len(item.calls) == 1 and item.is_once and not item.calls[0].where:
                call = item.calls[0]
            case _:
                return None
        machine = self._machine
        key = None
        try:
            arguments = self._rules.read_arguments(decoded, call, 0)
            if self._misses < MAX_MISSES and not any(map(find_layers, state.values())):
                # All that `steps` and `_agrees` read. None separates the arguments from the names.
                logged = [(id(comparison), value) for comparison, value in decoded.after]
                key = call, *state.values(), *arguments.items(), None, *decoded.env.items(), *logged
                if step := self._known.get(key):
                    self._misses = 0
                    return state, step, arguments
                self._misses += 1
            found = machine.steps(state, call.action, arguments, expected=expected)
            steps = [x for x in found if x.state is None or _agrees(decoded, state, x.state)]
        except ModelError, ForeignValue, TooManyOpenValues, UnreadableValue:
            return None
        # Several steps need several configurations, and an error or violation needs its note.
        after = steps[0].state if len(steps) == 1 else None
        if after is None or machine.find_violation(state, after):
            return None
        if key:  # only a step that has passed all checks is kept, so a hit repeats none
            self._known[key] = steps[0]
        return state, steps[0], arguments


def _agrees(decoded: DecodedEvent, before: State, after: State) -> bool:
    """Does a step lead to the values that the line has logged? A MISSING value means unchanged."""
    env = decoded.env
    for comparison, want in decoded.after:
        evaluate = comparison.expr.evaluate
        got = evaluate(before if comparison.reads_next else after, after, env)
        agrees = (evaluate(before, before, env) if want is MISSING else want) == got
        if comparison.reading:
            agrees = comparison.reading.agrees(want, after, decoded, agrees)
        if not agrees:
            return False
    return True
