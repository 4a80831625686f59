"""Chooses the implementations that fit the language of a `StateMachine`, `.spec` or TLA+.

A presenter turns the machine's states and steps into text. A step table lists its steps in a
compact form, for tools that hold millions of them.
"""

from __future__ import annotations

from typing import cast

from spectrace.core.models.machine import StateMachine
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.models.spec.presenter import SpecPresenter
from spectrace.core.models.step_table import StepTable


def make_presenter(machine: StateMachine) -> Presenter:
    if isinstance(machine, SpecMachine):
        return SpecPresenter(machine)
    from spectrace.core.models.tla.named import NamedTlaMachine  # slow to import
    from spectrace.core.models.tla.presenter import TlaPresenter

    return TlaPresenter(cast(NamedTlaMachine, machine))


def make_table(presenter: Presenter) -> StepTable:
    if isinstance(presenter, SpecPresenter):
        from spectrace.core.models.spec.native_table import NativeStepTable

        return NativeStepTable(presenter.machine, presenter.bound)
    from spectrace.core.tla.semantics.errors import EvaluationError

    return StepTable(presenter.machine, EvaluationError)
