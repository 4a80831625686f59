"""A model as a state machine: its initial states, labelled steps and properties, and their texts.

The explorer, state graphs and scenarios are written against this class, and each language
implements it with its reference interpreter. A state is a dict of the variables. A *level* is the
position of a state in its trace, from 1, which TLA+ specs can read.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from spectrace.base.errors import UsageError
from spectrace.base.limits import Limits
from spectrace.engines.results import State, Step, Trace
from spectrace.models.outcomes import ScenarioOutcome
from spectrace.report.display import StateChange
from spectrace.report.explanations.explain import Reason
from spectrace.report.explanations.stuck import BlockedAction
from spectrace.report.text import Lines

if TYPE_CHECKING:
    from spectrace.report.diagrams.diagram import Diagram


class ModelError(UsageError):
    """An evaluation error in the model."""

    def __init__(self, message: str, place: str | None) -> None:
        text = f"{place}: a spec fault: {message}" if place else f"a spec fault: {message}"
        super().__init__(text, "`spectrace check` shows a trace that leads to it")
        self.message = message


class Successor(NamedTuple):
    """A step from a state, or the evaluation error in its place."""

    label: str
    step: Step | None = None
    error: ModelError | None = None
    beyond: bool = False
    """Does it leave the bound?"""


@dataclass(frozen=True)
class Property:
    """A condition on one state, or on one step."""

    kind: str
    """One of "invariant", "lemma", "reachable", "initial" and "step"."""
    name: str
    formula: Any
    """What the language needs to evaluate it."""


class ShownTrace(Protocol):
    """A trace in the forms in which it is shown."""

    @property
    def labels(self) -> list[str]: ...
    def trace(self) -> Trace: ...
    def lines(self) -> Lines: ...
    def data(self) -> Any: ...
    def itf(self) -> dict[str, Any]: ...
    def diagram(self, **fields: Any) -> Diagram: ...


class StateMachine(ABC):
    """One finite instance of a spec. Methods that evaluate it raise ModelError."""

    names: tuple[str, str]
    """Of the spec, and of its instance or configuration."""
    file: str
    properties: Sequence[Property]
    caveat: str | None = None
    """As `SearchReport.caveat`."""

    # ── states and steps ──

    @abstractmethod
    def iterate_initial(self) -> Iterator[State]:
        """The initial states, also those beyond the bound."""

    @abstractmethod
    def is_within_bound(self, initial: State) -> bool: ...

    @abstractmethod
    def iterate_successors(self, state: State, level: int) -> Iterator[Successor]: ...

    @abstractmethod
    def key(self, state: State) -> Hashable:
        """Equal for equal states."""

    def exceeds(self, states: int) -> bool:
        """Does a fast count find more reachable states? False if there is no fast count."""
        return False

    # ── properties ──

    @abstractmethod
    def holds(self, prop: Property, state: State, level: int, before: State | None) -> bool:
        """Evaluates a property in a state, or on the step to it from `before`."""

    @abstractmethod
    def may_stop(self, state: State) -> bool:
        """Is it no deadlock if there is no step from this state?"""

    @abstractmethod
    def find_observed(self) -> set[str]:
        """The variables that the properties read."""

    @abstractmethod
    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        """Why a property is false at the end of a trace."""

    @abstractmethod
    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        """For each disabled action, the first guard that is false."""

    # ── what users type ──

    @abstractmethod
    def follow(
        self, text: str, limits: Limits, start: State | None = None, level: int = 1
    ) -> ScenarioOutcome:
        """Searches for a shortest trace that follows the lines of a scenario.

        Raises SpecErrors, UsageError and UnsupportedError.
        """

    @abstractmethod
    def read_states(self, itf: dict[str, Any]) -> list[State]:
        """The states of an ITF object, which may lack variables. Raises UsageError."""

    def read_trace(self, trace: Trace) -> Trace:
        """A trace that the library has returned, with the values of this machine's states."""
        return trace

    # ── display ──

    @property
    def title(self) -> str:
        return " · ".join(self.names)

    @abstractmethod
    def format_sizes(self, defaults: bool = True) -> str:
        """`RM = 3, max_ballot = 2`. defaults: also the parameters that have their default."""

    @abstractmethod
    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        """The variables, or only some, with their values."""

    def format_network(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        """The messages in transit and the budgets of faults, if the language has them."""
        return []

    @abstractmethod
    def list_changes(self, before: State, after: State) -> list[StateChange]: ...

    def list_sends(self, step: Step) -> list[str]:
        """The messages that a step sends, unless its label says so."""
        return []

    @abstractmethod
    def name_state(self, state: State) -> State:
        """A state as the library returns it."""

    @abstractmethod
    def encode_state(self, state: State) -> dict[str, Any]:
        """A state as JSON."""

    @abstractmethod
    def show(self, trace: Trace) -> ShownTrace: ...
