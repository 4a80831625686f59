"""Lets `drive --replay` take the steps that `spectrace run` has recorded, in the user's own code.

`run` executes a spec as a real service, and can write its steps to a record. That run has its own
sizes and faults, which no instance of the spec need have. So `DrivenRecord` presents the spec with
those, and takes its steps from a machine that follows the record.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.loading import LoadOptions, find_tla_options, model_of
from spectrace.core.interface.machine import Key
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Instance, SpecPresenter, types
from spectrace.drivers.models.spec import DrivenSpec


class DrivenRecord(DrivenSpec):
    """The spec of a record, with the sizes of that run.

    run: the `RecordedMachine` of `spectrace_impl`, which drivers must not import.
    """

    def __init__(self, run: Any) -> None:
        super().__init__(run.instance, native=False, presenter=SpecPresenter(run))
        self.run = run
        self.title = f"{self.presenter.title}, at the sizes of the recorded run"
        # Of a sort that is too large to list, the driver sees the values that the run has used.
        huge = {
            name: self.find_shape(types.Sort(name, size))
            for name, size in self.instance.sorts.items()
            if size > types.MAX_DENSE_KEYS
        }
        members: dict[str, list[object]] = {name: [] for name in huge}
        # The code sees an identity as the data that a client gave for it. One without data has only
        # a name, which `_unlisted` maps back to it.
        for identity in sorted(set(run.list_identities())):
            if self._display.data(identity) is None:
                self._unlisted[identity.sort, self._display.identity(identity)] = identity
            if shape := huge.get(identity.sort):
                members[identity.sort].append(shape.to_key(identity))
        self.sorts = {**self.sorts, **members}

    def list_unrecorded_steps(self) -> Iterator[NotChecked]:
        """Yields an entry if a fault of the spec has ended the run, since that step is missing."""
        rejection = self.run.rejection
        if rejection and not rejection.property:
            remedy = "correct the spec, and record another run"
            reason = rejection.reasons[0]
            yield NotChecked(
                Unchecked.ACTION, "last step", reason, remedy, Weight.REMARK, Cause.NOT_COMPARED
            )

    def record(self, source: Key, number: int) -> None:
        """Adds a transition to the coverage.

        It asks the machine for the branches, as the interpreter would list whole types.
        """
        label = self.table.labels[number]
        action = self.machine.actions[label.action]
        for step in self.machine.distinct_steps(self.table.state(source)):
            if step.action is action and step.arguments == label.choices:
                self._coverage.add(action.origin, step.covered)
                return

    def format_scenario(self, trace: Trace) -> None:
        """Gives no scenario, since no instance need have the sizes and faults of a run."""


def load_record(spec: Any, file: str, has_own_sizes: bool) -> DrivenRecord | None:
    """The model for a record of this spec; None if the file is something else."""
    if find_tla_options(spec, LoadOptions()):
        return None
    model = (spec.unhidden or spec.model) if isinstance(spec, Instance) else model_of(spec)
    run = hooks.open_record(model, file, has_own_sizes)
    return DrivenRecord(run) if run else None
