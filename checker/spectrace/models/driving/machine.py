"""What drivers need of a model, beyond its being a `StateMachine`.

A driver takes many steps, and cannot afford a dict for each state or a text for each step. It knows
a state by its `key`, and a step by a number, its *label*. `make_move` describes a label once, and
`make_trace` turns a path back into the states and steps of the machine.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple, Protocol

from spectrace.base.errors import Error
from spectrace.engines.results import State, Step, Trace
from spectrace.models.driving.shapes import Shape, Value
from spectrace.models.machine import ModelError, StateMachine
from spectrace.report.text import make_title
from spectrace.spec.typed.values import Rec

Key = Any  # what `StateMachine.key` returns
Path = tuple[Key, Sequence[tuple[int, Key]]]  # a first state, then labels and targets
Message = Rec  # its values are the fields, then the receiver and the sender if the spec has them


class Argument(NamedTuple):
    value: Value
    shape: Shape


@dataclass(frozen=True)
class Variable:
    read: Callable[[Key], Value]
    """Its value in a state."""
    shape: Shape
    is_hidden: bool = False
    """Does it belong to the network or to a fault, which no code has?"""
    is_ghost: bool = False
    is_chosen: bool = False
    """Does the spec say that it starts with any of several values?"""
    type: str = ""
    """As the spec would write it, if the language has types."""


@dataclass(frozen=True)
class MessageKind:
    name: str
    fields: Mapping[str, Shape]
    receiver: Shape | None
    """None if the spec does not address the message."""
    sender: Shape | None
    """None if the spec does not keep the sender."""
    receivers: tuple[Value, ...]
    """All that can be addressed."""
    channel: str
    """In a fifo network, messages can overtake those of another channel."""


@dataclass(frozen=True, eq=False)
class Signature:
    """An action, the handlers of one process for one message, or a kind of fault."""

    kind: str
    """"action", "handler", "crash", "stop", "loss", "duplication" or "byzantine"."""
    name: str
    """That of the action or the message; for a fault, its kind."""
    process: str | None = None
    has_identity: bool = False
    """Are there several processes of this kind?"""
    parameters: tuple[str, ...] = ()
    """For a handler, the fields of the message."""
    choices: tuple[str, ...] = ()
    is_switched_off: bool = False
    """Do the parameters of the instance rule it out?"""


@dataclass(eq=False, slots=True)
class Move:
    """A step of the spec without its two states."""

    label: int
    signature: Signature
    values: Mapping[str, Argument]
    """The parameters and choices, and the process as `self` if it has an identity."""
    effect: Hashable
    """Equal for the moves that take the same way through an action."""
    actor: Any = None
    """The plain identity or the name of the process; for a lost message, of its receiver."""
    message: Message | None = None
    """The message that is received, lost or duplicated."""
    sender: Any = None
    """The plain identity of that message's sender, if the spec has it."""
    is_forged: bool = False
    """Does the message come from a Byzantine process?"""
    sent: tuple[Message, ...] = ()
    is_fair: bool = False
    is_beyond: bool = False
    """Does it lead outside the bound?"""


class Coverage(Protocol):
    """The parts of a spec that were exercised."""

    @property
    def never_taken(self) -> list[str]: ...
    def lines(self) -> list[str]: ...
    def data(self) -> dict[str, Any]: ...
    def draw(self) -> str: ...


class DrivenMachine(StateMachine):
    """Drivers read its attributes as `self.spec`."""

    actions: Sequence[Signature]
    variables: Mapping[str, Variable]
    messages: Mapping[str, MessageKind]
    params: Mapping[str, Any]
    sorts: Mapping[str, Sequence[Any]]
    """The plain identities of each sort and each kind of process."""
    network: str
    """One of "set", "bag" and "fifo"."""
    selection: Mapping[str, str]
    """The keyword that selects this model in the head of a driver's class, if one is needed."""
    evaluation_error: ClassVar[type[Error]]
    """What `initial` and `expand` raise if the spec is at fault."""

    @property
    def name(self) -> str:
        return self.names[0]

    @property
    def instance_name(self) -> str:
        return self.names[1]

    @property
    def title(self) -> str:
        """With the sizes, which tell the tests of one driver apart."""
        return make_title(*self.names, self.format_sizes(defaults=False)).plain

    # ── keys and labels ──

    def initial(self) -> Iterator[Key]:
        """The initial states within the bound, always in the same order."""
        try:
            yield from map(self.key, filter(self.is_within_bound, self.iterate_initial()))
        except ModelError as error:
            raise self.evaluation_error(error.text, error.hint) from None

    @abstractmethod
    def expand(self, key: Key) -> Sequence[tuple[int, Key]]:
        """The steps of `iterate_successors` as labels and targets, always in the same order."""

    @abstractmethod
    def make_move(self, label: int) -> Move: ...

    def is_known(self, key: Key) -> bool:
        """False for a state beyond the bound whose values are not the true ones."""
        return True

    @abstractmethod
    def has_values(self, key: Key, values: State) -> bool:
        """Does a state agree with one from `read_states` or `read_trace`?"""

    @abstractmethod
    def make_state(self, key: Key) -> State: ...

    @abstractmethod
    def make_step(self, before: State, label: int, after: State) -> Step:
        """A step as the reference interpreter takes it."""

    def make_trace(self, path: Path) -> Trace:
        first, edges = path
        initial = self.make_state(first)
        steps: list[Step] = []
        for label, key in edges:
            before = steps[-1].state if steps else initial
            steps.append(self.make_step(before, label, self.make_state(key)))
        return Trace(initial, tuple(steps))

    # ── coverage ──

    @property
    @abstractmethod
    def coverage(self) -> Coverage: ...

    @abstractmethod
    def record(self, source: Key, label: int) -> None:
        """Adds a transition to the coverage."""

    # ── text ──

    @abstractmethod
    def describe(self, move: Move, choices: Sequence[str]) -> str:
        """A move in one line, with only these choices."""

    def describe_message(self, message: Message, with_sender: bool) -> str:
        return message.name

    @abstractmethod
    def explain_disabled(self, key: Key, signature: Signature, given: Any) -> str | None:
        """Why an action is disabled, if that can be said. `given`: plain arguments by name."""

    def format_scenario(self, trace: Trace) -> str | None:
        """A trace as a declaration for the spec, if the language has one."""
        return None
