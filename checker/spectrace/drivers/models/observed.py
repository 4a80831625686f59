"""A spec as `drive --code-leads` needs it: for the states that the code shows, not for its own.

Such a state is *partial*: a dict without the variables that the driver does not observe. It may
also exceed the instance, as a term of 7 does with `max_term = 2`. So a model has a `larger` one, in
which the parameters that only keep the search finite are raised. observed_spec.py and
observed_tla.py have the subclasses.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from spectrace.core.interface.machine import Presenter, State, Value
from spectrace.core.interface.reports import NotChecked
from spectrace.drivers.models.machine import Argument


class Enabled(NamedTuple):
    """Arguments for which no guard of an action is known to be false."""

    arguments: dict[str, Argument]
    unobserved: frozenset[str]
    """The variables for want of which some guards were not tested."""


class ObservedModel(ABC):
    """Reads the code's values, and evaluates guards. An action is known by its `position`."""

    presenter: Presenter
    initial: State
    property_reads: list[list[str]]
    """The variables that each property reads."""

    @abstractmethod
    def read(self, name: str, given: Any) -> Value:
        """The value of a variable for a plain one. Raises ConversionError, also at a `...`."""

    @abstractmethod
    def list_guard_reads(self, position: int) -> list[str]:
        """The variables on which the result of `list_enabled` depends."""

    @abstractmethod
    def list_enabled(
        self, position: int, state: State, choices: Collection[str]
    ) -> Iterator[Enabled]:
        """Yields the parameters of an action with these choices. Some may come several times."""

    @property
    def larger(self) -> ObservedModel:
        """The next larger model, or this one if there is none."""
        return self

    def find_fitting(self, name: str, value: Value) -> ObservedModel | None:
        """The least model, from this one on, whose type for a variable has this value."""
        return self

    def pad(self, state: State) -> State:
        """Gives the numbered entries that a map lacks their initial values."""
        return state

    def list_known(self, start: State, dictated: Collection[str]) -> State:
        """The variables that need no observation: constants, and the counts of faults."""
        return {}

    def count_fault(self, position: int, arguments: State, known: State) -> State:
        """Returns the variables of `list_known` after a fault."""
        return known

    def list_limits(self) -> Iterator[NotChecked]:
        """Yields the parameters that may have kept the code from going further."""
        return iter(())
