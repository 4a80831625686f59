"""A spec as `drive --code-leads` needs it: for the states that the code shows, not for its own.

Such a state is *partial*: a dict without the variables that the driver does not observe. It may
also exceed the instance, as a term of 7 does with `max_term = 2`. So a model has a `larger` one, in
which the parameters that only keep the search finite are raised. observed_spec.py and
observed_tla.py have the subclasses.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Sequence
from typing import Any, NamedTuple

from spectrace.core.interface.machine import Presenter, Property, State, Value
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.search import Trace
from spectrace.drivers.models.machine import Argument


class Enabled(NamedTuple):
    """Arguments for which no guard of an action is known to be false."""

    arguments: dict[str, Argument]
    unobserved: frozenset[str]
    """The variables for want of which some guards were not tested."""


class ObservedPart(NamedTuple):
    """What a property demands of the observed variables, whatever the others are.

    Each condition on another variable is replaced by the truth value that favours the property.
    Without `peak`, `used <= limit and used <= peak` becomes `used <= limit`, and
    `peak > 0 implies used > 0` becomes true.
    """

    property: Property
    reads: frozenset[str]
    compiled: Callable[[State | None, State], bool] | None = None
    """A faster `holds` for values within their types. It has no limit on its work."""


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
        self,
        position: int,
        state: State,
        choices: Collection[str],
        me: Value = None,
        used: set[str] | None = None,
    ) -> Iterator[Enabled]:
        """Yields the parameters of an action with these choices. Some may come several times.

        me: only for this one of the identities from `split_guards`.
        used: gets the variables on which this result depends.
        """

    @abstractmethod
    def find_part(self, number: int, unobserved: frozenset[str]) -> ObservedPart:
        """The part of the property at this position that needs none of these variables."""

    @abstractmethod
    def split_part(self, part: ObservedPart) -> list[ObservedPart]:
        """The conjuncts of a part, also those under a universal quantifier or an implication."""

    def explain(self, prop: Property, trace: Trace) -> Any:
        """The reason why such a part is false at the end of a trace, if one is found."""
        return self.presenter.explain(prop, trace)

    def split_guards(self, position: int) -> tuple[Sequence[Value], dict[str, bool]]:
        """The identities that take an action, and the maps in which each reads only its entry.

        A map comes with True if only the length of that entry matters.
        """
        return [None], {}

    @property
    def larger(self) -> ObservedModel:
        """The next larger model, or this one if there is none."""
        return self

    def find_fitting(self, name: str, value: Value, old: Value = ...) -> ObservedModel | None:
        """The least model, from this one on, whose type for a variable has this value.

        old: a value that fits this model. What the two share is not examined again.
        """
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

    @property
    def goals(self) -> Any:
        """The `ObservedGoals` of a recovery; None if the spec cannot declare any."""
        return None

    def find_bound(self, position: int, state: State) -> str | None:
        """A size that keeps some process from taking an action."""
        return None

    def list_limits(self) -> Iterator[NotChecked]:
        """Yields the parameters that may have held the code back, and faults without effect."""
        return iter(())
