"""Presents a TLA+ module with its configuration to `drive`, which takes its steps in real code.

It implements `DrivenModel` (machine.py). Each action of `Next` is a kind of step for which the
user's driver class has a method. TLA+ has no types, so one `TlaShape` converts all values.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from spectrace.core.interface.loading import TlaOptions
from spectrace.core.interface.machine import ConversionError, Key, Value, make_table
from spectrace.core.interface.runtime import WorkLimitExceeded, with_deep_stack
from spectrace.core.interface.spec import StateChange
from spectrace.core.interface.tla import (
    ActionCoverage,
    EvaluationError,
    present_module,
    rehearse,
    to_itf,
    to_python,
)
from spectrace.drivers.models.machine import Argument, DrivenModel, Label, Signature, Variable
from spectrace.drivers.models.tla_shapes import TlaShape


class DrivenTla(DrivenModel):
    """A TLA+ model for `drive`.

    Messages are ordinary variables, and no step that the code takes by itself is fair.
    """

    network = "set"

    def __init__(self, options: TlaOptions) -> None:
        presenter = present_module(options)
        machine = presenter.machine
        signatures = [Signature("action", a.name, parameters=a.parameters) for a in machine.actions]
        super().__init__(presenter, make_table(presenter), signatures)
        self._display = presenter.display
        self.evaluator = machine.evaluator
        self._order = machine.evaluator.order
        self.shape = shape = TlaShape(self._display, machine.evaluator)
        self._coverage = ActionCoverage(self.title, machine.model.actions)
        self.selection = {"config": str(options.config)} if options.config else {}
        self.messages = {}
        self.variables = {name: Variable(read, shape) for name, read in self.table.readers.items()}
        constants = presenter.report.constants
        self.params = {n: shape.to_plain(x) for n, x in constants.items()}
        self.sorts = {
            name: [to_python(element) for element in machine.evaluator.elements(value)]
            for name, value in constants.items()
            if isinstance(self.params[name], set)
        }

    def make_label(self, number: int) -> Label:
        found = self.table.labels[number]
        values = {name: Argument(value, self.shape) for name, value in found.choices}
        return Label(number, self.actions[found.action], values, is_beyond=found.beyond)

    @with_deep_stack
    def has_more_successors(self, key: Key, limit: int) -> bool:
        targets = set()

        def count(step: Any) -> None:
            targets.add(step.state)
            if len(targets) > limit:
                raise WorkLimitExceeded

        # The table reports an evaluation error.
        with suppress(WorkLimitExceeded, EvaluationError), rehearse(self.evaluator):
            self.evaluator.visit_successors(key, count)
        return len(targets) > limit

    @property
    def coverage(self) -> ActionCoverage:
        return self._coverage

    def record(self, source: Key, number: int) -> None:
        self._coverage.steps[self.actions[self.table.labels[number].action].name] += 1

    def encode_arguments(self, label: Label) -> dict[str, Any]:
        return {name: to_itf(x.value, self._order) for name, x in label.values.items()}

    def list_differences(self, key: Key, name: str, actual: Value) -> list[StateChange]:
        with suppress(ConversionError):
            value = self.shape.reader.convert(actual.given, self.variables[name].read(key))
            return super().list_differences(key, name, value)
        return []

    def describe(self, label: Label, choices: Sequence[str]) -> str:
        return self._display.label(self.table.make_step(label.number, {}).origin)
