"""The label of a transition: which action was taken, with which choices and messages.

Drivers (tests in which a spec drives real code) and `state_space` hold millions of transitions.
They store each as the number of its label, since `Prepare(r1)` has the same label in whichever
state it is taken (models/step_table.py). Machine code reports labels through native/labelling.py.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.spec.typed.values import Rec, Value


class StepLabel(NamedTuple):
    """A step without its two states. With the first state, it determines the second."""

    action: int
    """The position of its action in `Instance.actions`."""
    choices: tuple[tuple[str, Value], ...]
    """The values of the parameters and of each `choose`, by their unique names."""
    message: Rec | None
    """The message that is received, lost or duplicated."""
    sent: tuple[Rec, ...]
    """The messages that it sends. Only those of one fifo channel are in the order of sending."""
    beyond: bool
    """Does it lead outside the bound, the state constraint of the instance?"""
    branches: tuple[bool, ...] | None = None
    """For each arm of each `if` of the action, whether it runs; None if the engine cannot tell."""
    outcome: int = 0
    """A serial number for steps from one state that agree in all other fields, as only in TLA+."""
