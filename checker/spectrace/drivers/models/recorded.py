"""The spec of a record of `spectrace run` as a `DrivenModel`, with the sizes of that run."""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.loading import LoadOptions, find_tla_options, model_of
from spectrace.core.interface.machine import Key
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Instance, SpecPresenter
from spectrace.drivers.models.spec import DrivenSpec


class DrivenRecord(DrivenSpec):
    """run: the `RecordedMachine` of `spectrace_impl`, which drivers must not import."""

    def __init__(self, run: Any) -> None:
        super().__init__(run.instance, native=False, presenter=SpecPresenter(run))
        self.run = run
        for identity in run.list_identities():
            if self._display.data(identity) is None:
                self._unlisted[identity.sort, self._display.identity(identity)] = identity

    def record(self, source: Key, number: int) -> None:
        """Asks the machine for the branches, as the interpreter would list whole types."""
        label = self.table.labels[number]
        action = self.machine.actions[label.action]
        for step in self.machine.distinct_steps(self.table.state(source)):
            if step.action is action and step.arguments == label.choices:
                self._coverage.add(action.origin, step.covered)
                return

    def format_scenario(self, trace: Trace) -> None:
        """No instance of the spec need have the sizes and faults of a run."""


def load_record(spec: Any, file: str, has_own_sizes: bool) -> DrivenRecord | None:
    """The model for a record of this spec; None if the file is something else."""
    if find_tla_options(spec, LoadOptions()):
        return None
    model = (spec.unhidden or spec.model) if isinstance(spec, Instance) else model_of(spec)
    run = hooks.open_record(model, file, has_own_sizes)
    return DrivenRecord(run) if run else None
