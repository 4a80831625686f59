"""The interface through which Python code steps a model of either language, `.spec` or TLA+.

The explorer, state graphs and the checks of logs and of running code use only `StateMachine`, so
each works for both languages. spec/machine.py and tla/machine.py implement it.
    state = next(machine.initial_states())
    for step in machine.steps(state):                       # all steps, as a search needs them
        ...
    (prepare,) = machine.named_actions["Prepare"]
    rm = machine.read(prepare.types["self"], "RM1")
    for step in machine.steps(state, prepare, {"self": rm}):  # one action, as a log names it
        ...

Values and types are those of the language; other code only compares them and passes them on.
A level is the position of a state in its trace, from 1, which TLA+ specs can read. Nothing here
makes text: that is the job of a `Presenter`.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass

if TYPE_CHECKING:
    from random import Random

Value = Any
Type = Any  # None in a language without types
State = dict[str, Value]  # it is never changed in place

EMPTY: Mapping[str, Any] = MappingProxyType({})


class ModelError(UsageError):
    """An evaluation error in the model.

    where: the file and the line.
    cause: the error of the language's interpreter.
    is_limit: a value is too large for this program, so the spec is not at fault.
    is_violation: an assertion of TLA+ is false, which rules out a step as an invariant does.
    """

    is_violation = False

    def __init__(
        self, message: str, where: str | None, cause: Any = None, is_limit: bool = False
    ) -> None:
        text = f"{where}: evaluation error: {message}" if where else f"evaluation error: {message}"
        super().__init__(text, "`spectrace check` shows a trace that leads to it")
        self.message = message
        self.where = where
        self.cause = cause
        self.is_limit = is_limit

    def describe(self) -> str:
        """The error as the reason why a step of the code is rejected or not checked."""
        what = "evaluation error"
        if self.is_limit:
            what = "a value is too large for this program"
        text = self.message if self.is_violation else f"{what}: {self.message}"
        return text + (f" ({self.where})" if self.where else "")


class TooManyOpenValues(Exception):
    """The parameter `name` is not given, and has too many values to try them all."""

    def __init__(self, text: str, name: str) -> None:
        super().__init__(text)
        self.name = name


@dataclass(frozen=True, eq=False)
class Action:
    """The signature of an action, a handler or a fault."""

    name: str
    parameters: tuple[str, ...]
    """The process as `self`, then the parameters or the fields of the message."""
    types: Mapping[str, Type]
    """The types of all possible arguments: the parameters, the sender as `from`, and choices."""
    kind: str = "action"
    process: str | None = None
    origin: Any = None
    """The action as the language has it."""
    is_own: bool = True
    """Does it end a deadlock? A fault does not, nor does the receipt of a forgery."""


@dataclass(slots=True, eq=False)
class Step:
    """A step from some state, or the evaluation error in its place."""

    action: Action
    arguments: tuple[tuple[str, Value], ...]
    state: State | None
    """The state after it; None if there is an error."""
    error: ModelError | None = None
    received: Value = None
    sent: tuple[Value, ...] = ()
    covered: int = 0
    """A bit for its action and each of its branches, if the machine measures coverage."""
    origin: Any = None
    """The step as the language has it."""
    witness: Any = None
    """For a named step of TLA+: the route that was solved, and the values of its bound names."""

    def require_state(self) -> State:
        """Returns the state after the step, or raises the step's evaluation error."""
        if self.state is None:
            assert self.error
            raise self.error
        return self.state


class Property(NamedTuple):
    """A condition on one state, or on the step to it."""

    kind: str
    name: str
    place: str
    holds: Callable[[State | None, State, int], bool]
    """Takes the state before, if any, the state, and its level."""
    origin: Any = None
    is_refinement: bool = False
    """Is it an invariant or a step property that stands for one?"""

    def is_required(self, is_initial: bool) -> bool:
        """Returns whether the property must hold in an initial state, or else after a step."""
        return self.kind in ("invariant", "lemma", "initial" if is_initial else "step")


class Violation(NamedTuple):
    """A property that is false, or has an evaluation error."""

    property: Property
    error: ModelError | None = None
    bindings: tuple[tuple[str, Value], ...] = ()
    """The values of its quantified variables, if they are known."""


class Expression(NamedTuple):
    """An expression that a user has written outside the spec."""

    evaluate: Callable[[State, State | None, Mapping[str, Value]], Value]
    """Takes a state, the next state for primed variables, and the values of the names."""
    type: Type
    names: frozenset[str]
    """The names that it uses, among those that the caller has offered besides the spec's own."""
    origin: Any = None


class StateMachine(ABC):
    """One instance of a spec. Whatever evaluates it raises ModelError, except `steps`."""

    name: str
    variables: Mapping[str, Type]
    actions: Sequence[Action]
    """The actions, of which each step belongs to one."""
    named_actions: Mapping[str, Sequence[Action]]
    """For each name by which a user may refer to a step, the actions that it stands for."""
    properties: Sequence[Property]
    """The properties of the kinds "invariant", "lemma", "reachable", "initial" and "step"."""
    liveness: Mapping[str, str] = {}
    """The temporal properties, which only a search decides, with their places."""
    intended: Sequence[str] = ()
    """What the instance or configuration declares as `not_checked`."""
    reads_level = False
    """Do its steps or properties depend on the level?"""

    # Only searches have these. A real run exceeds the bounds, and may stop anywhere.
    bounds: Sequence[Property] = ()
    checks_beyond_bound = False
    """Must the invariants hold in the first state outside the bounds?"""
    terminal: Property
    """The condition under which a state without steps is no deadlock."""
    refinements: Sequence[Property] = ()
    conditions: Sequence[Property] = ()
    """Conditions that need not hold, but must evaluate without an error in each state."""

    @abstractmethod
    def initial_states(self, random: Random | None = None) -> Iterator[State]:
        """The initial states, also those beyond the bound; with `random`, at most one."""

    def key(self, state: State) -> tuple[Value, ...]:
        """Returns a hashable form of a state: the values of its variables, in order."""
        return tuple(map(state.__getitem__, self.variables))

    def make_state(self, key: Sequence[Value]) -> State:
        return dict(zip(self.variables, key))

    @abstractmethod
    def steps(
        self,
        state: State,
        action: Action | None = None,
        arguments: Mapping[str, Value] = EMPTY,
        level: int = 1,
    ) -> Iterator[Step]:
        """The steps from a state: all, or those of one action that have these arguments.

        They may leave the bound, and one may come several times. Raises TooManyOpenValues.
        """

    def distinct_steps(self, state: State, level: int = 1) -> Iterator[Step]:
        """All steps from a state, each once."""
        seen = set[object]()
        for step in self.steps(state, level=level):
            target = None if step.state is None else self.key(step.state)
            count = len(seen)
            seen.add((step.action, step.arguments, step.received, target))
            if len(seen) > count:
                yield step

    def find_violation(
        self, before: State | None, state: State, level: int = 1
    ) -> Violation | None:
        """The first property that a step violates, or an initial state if `before` is None."""
        for prop in self.properties:
            try:
                if prop.is_required(before is None) and not prop.holds(before, state, level):
                    return Violation(prop)
            except ModelError as error:
                return Violation(prop, error)
        return None

    def is_within_bound(self, before: State | None, state: State, level: int = 1) -> bool:
        return all(bound.holds(before, state, level) for bound in self.bounds)

    @abstractmethod
    def read(self, type: Type, plain: Any) -> Value:
        """The value that a plain one from a log stands for. Raises UnreadableValue.

        Without types, `[1]` may be a set or a sequence. The result is then a pattern, which equals
        each value that it may stand for, and can be an argument of `steps`.
        """

    def session(self) -> AbstractContextManager[None]:
        """Returns a context manager within which a series of calls to the machine is cheaper."""
        return nullcontext()
