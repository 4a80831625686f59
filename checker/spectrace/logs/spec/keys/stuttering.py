"""Checks that the step properties of a spec can be checked for each key by itself.

With `per = "Order"`, each order, a key, is checked in an instance of its own, which sees only the
steps of that key. In the whole system, a step of one key is a stuttering step of every other. So
`count'[o] > count[o]` for all orders may hold in each small instance, but fails as soon as there
are two orders.

A step property can thus be checked per key only if it holds for stuttering steps. That depends on
the states and not on the text alone, so it is evaluated in each state that a key reaches.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from spectrace.core.interface.spec import EvaluationError, State
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.spec.keys.independence import WHOLE_HINT, shared_state_error
from spectrace.logs.watching.stepper import explore


class StutterCheck:
    """Checks that the step properties allow a key to stand still."""

    def __init__(self, machine: CompiledMachine, sort: str, skip: Collection[str]) -> None:
        self.machine = machine
        self.sort = sort
        self.properties = [
            prop
            for prop in machine.instance.properties
            if prop.sees_stuttering and prop.name not in skip
        ]

    def check_first_states(self, initial: Iterable[State]) -> None:
        """Checks the states near the initial ones, to refuse most unfit specs before any event.

        Raises SharedStateError.
        """
        if self.properties:
            for state in explore(self.machine, initial)[0]:
                self.check(state)

    def check(self, state: State) -> None:
        """Raises SharedStateError if the step of another key would violate a property."""
        for prop in self.properties:
            try:
                holds = self.machine.valuations.value(prop.expr, {}, state, state)
            except EvaluationError as fault:
                holds = not self.machine.checker.is_spec_fault(prop, fault)
            if not holds:
                raise shared_state_error(
                    self.machine.instance.model,
                    self.sort,
                    prop,
                    f"the step property {prop.name} can fail for one {self.sort} that stands "
                    "still while another takes a step",
                    f'`skip = ["{prop.name}"]` leaves it unchecked; {WHOLE_HINT}',
                )
