"""The interface between a `StateMachine` and the user: labels, traces, explanations and scenarios.

A machine only takes steps. Tools such as the explorer and the state graph leave all text to a
`Presenter`, so that they work for both languages. spec/presenter.py and tla/presenter.py implement
it.

A state has three forms:

    the machine's   what `StateMachine` takes and returns
    exported        what a `Trace` holds. It can be compared with the states of an ITF file (a
                    JSON format for traces). In TLA+ it has Python values. In `.spec`, a value
                    that a step beyond the bound could not store in its variable is put there
    named           what the library returns to its caller, with identities by their names

A level is the position of a state in its trace, from 1.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Protocol

from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.limits import Limits
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.engines import results
from spectrace.core.engines.results import Trace
from spectrace.core.models.machine import Action, Property, State, StateMachine, Step, Type, Value
from spectrace.core.models.outcomes import ScenarioOutcome
from spectrace.core.models.search import Path
from spectrace.core.report.changes import StateChange, StepDescription
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.text import Lines, make_title

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram


class Coverage(Protocol):
    """The parts of a spec that were exercised."""

    @property
    def never_taken(self) -> list[str]: ...
    def lines(self) -> list[str]: ...
    def data(self) -> dict[str, Any]: ...
    def draw(self, result: CommandResult | None = None) -> str: ...


class ShownTrace(Protocol):
    """A trace in the forms in which it is shown."""

    @property
    def labels(self) -> list[str]: ...
    def trace(self) -> Trace: ...
    def lines(self, head: str = "initially") -> Lines: ...
    def data(self) -> Any: ...
    def itf(self) -> dict[str, Any]: ...
    def diagram(self, **fields: Any) -> Diagram: ...


class Presenter(ABC):
    """Shows and reads the states and steps of one machine.

    The methods take states in the machine's form, unless they say otherwise.
    """

    machine: StateMachine
    names: tuple[str, str]
    """The names of the spec, and of its instance or configuration."""
    file: str
    caveat: str | None = None
    """What a verdict on this model is for, if that is not what the user may take it for."""
    omissions: Sequence[NotChecked] = ()
    """The parts of the files that no step depends on, which reports list as not checked."""

    def list_stated(self) -> list[str]:
        """The properties that the user has written, even if the machine lacks some of them."""
        return [*(x.name for x in self.machine.properties), *self.machine.liveness]

    @abstractmethod
    def list_files(self) -> list[str]:
        """The names of the files from which the model was read."""

    def locate(self, action: Action) -> str:
        """The file and line of an action, if several can have the same name."""
        return ""

    def list_fair_refinements(self) -> list[str]:
        """The refinements that ask for fairness too, unless the machine's `liveness` has them."""
        return []

    # ── traces ──

    @abstractmethod
    def export_state(self, state: State) -> State: ...

    def import_state(self, exported: State) -> State:
        return exported

    @abstractmethod
    def export_step(self, step: Step) -> results.Step: ...

    def make_trace(self, path: Path) -> Trace:
        first, steps = path.unwind()
        return Trace(self.export_state(first), tuple(map(self.export_step, steps)))

    @abstractmethod
    def show(self, trace: Trace) -> ShownTrace: ...

    # ── graphs and explanations ──

    def exceeds(self, states: int) -> bool:
        """Does a fast count find more reachable states? False if there is no fast count."""
        return False

    @abstractmethod
    def find_observed(self) -> set[str]:
        """The variables that the properties read."""

    @abstractmethod
    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        """Why a property is false at the end of a trace."""

    def explain_refinement(self, name: str, trace: Trace) -> list[str]:
        """Why an abstract spec does not allow the last step of a trace, or its only state."""
        return []  # pragma: no cover (only a .spec has refinements, and its presenter has its own)

    @abstractmethod
    def explain_lasso(self, trace: Trace) -> Iterator[tuple[str, list[str]]]:
        """Yields each temporal property that is false of a lasso, with the lines that say why."""

    @abstractmethod
    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        """For each disabled action, the first guard that is false."""

    @abstractmethod
    def explain_disabled(
        self, state: State, action: Action, arguments: Mapping[str, Value]
    ) -> list[str]:
        """Why an action has no step with these arguments, the nearest miss first."""

    @abstractmethod
    def make_coverage(self, counts: Mapping[int, int]) -> Coverage:
        """Returns which actions and branches were exercised.

        counts: the number of steps with each value of `Step.covered`.
        """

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
        """The exported states of an ITF object, which may lack variables. Raises UsageError."""

    def read_trace(self, trace: Trace) -> Trace:
        """Converts a trace that the library has returned into one with exported states."""
        return trace

    @abstractmethod
    def read_state(self, named: Mapping[str, Any]) -> State | None:
        """The inverse of `name_state`; None if a value does not fit its variable."""

    # ── display ──

    @abstractmethod
    def label(self, before: State, step: Step, level: int = 1) -> str:
        """A step from a state at this level, as a trace shows it."""

    @abstractmethod
    def format_value(self, value: Value, type: Type = None) -> str: ...

    @property
    def title(self) -> str:
        return " · ".join(self.names)

    @property
    def title_with_sizes(self) -> str:
        return make_title(*self.names, self.format_sizes(defaults=False)).plain

    @abstractmethod
    def format_sizes(self, defaults: bool = True) -> str:
        """Formats the sizes and parameters, such as `RM = 3, max_ballot = 2`.

        defaults: also list the parameters that have their default.
        """

    @abstractmethod
    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        """The variables, or only some, with their values."""

    def format_network(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        """The messages in transit and the budgets of faults, if the language has them."""
        return []

    @abstractmethod
    def list_changes(self, before: State, after: State) -> list[StateChange]: ...

    @abstractmethod
    def describe(self, before: State, step: Step, level: int = 1) -> StepDescription:
        """A step that has a next state, with its effects."""

    @abstractmethod
    def name_state(self, state: State) -> State:
        """A state as the library returns it."""

    @abstractmethod
    def encode_state(self, state: State) -> dict[str, Any]:
        """A state as JSON."""

    @abstractmethod
    def name_step(self, before: State, step: Step, level: int = 1) -> results.Step:
        """A step as the library returns it, but without its state."""
