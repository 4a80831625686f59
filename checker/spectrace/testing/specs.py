"""What the runner needs to know of a spec, whatever its language."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from spectrace.engines.results import Trace
from spectrace.spec.typed.values import Rec, Value

Key = Hashable  # a state; equal states have equal keys
Path = tuple[Key, Sequence[tuple[int, Key]]]  # a first state, then labels and targets


class Shape(Protocol):
    """Converts the values of one type between the spec and the code."""

    def to_plain(self, value: Value) -> Any:
        """A new plain value."""

    def from_plain(self, given: Any, like: Value = None) -> Value:
        """The spec's value for one of the code. Raises ConversionError.

        like: the value that is expected, for a language without types.
        """

    def show(self, value: Value) -> str:
        """The value as the spec would write it."""


class Argument(NamedTuple):
    value: Value
    shape: Shape


@dataclass(frozen=True)
class Variable:
    read: Callable[[Any], Value]
    """Its value in a state."""
    shape: Shape
    is_hidden: bool = False
    """Does it belong to the network or to a fault, which no code has?"""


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
    message: Rec | None = None
    """The message that is received, lost or duplicated."""
    sender: Any = None
    """The plain identity of that message's sender, if the spec has it."""
    is_forged: bool = False
    """Does the message come from a Byzantine process?"""
    sent: tuple[Rec, ...] = ()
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


class DrivenSpec(Protocol):
    """One finite instance of a spec."""

    @property
    def name(self) -> str: ...
    @property
    def instance_name(self) -> str: ...
    @property
    def title(self) -> str: ...
    @property
    def actions(self) -> Sequence[Signature]: ...
    @property
    def variables(self) -> Mapping[str, Variable]: ...
    @property
    def messages(self) -> Mapping[str, MessageKind]: ...
    @property
    def params(self) -> Mapping[str, Any]: ...

    @property
    def network(self) -> str:
        """One of "set", "bag" and "fifo"."""

    @property
    def sorts(self) -> Mapping[str, Sequence[Any]]:
        """The plain identities of each sort and each kind of process."""

    @property
    def coverage(self) -> Coverage: ...

    def initial(self) -> Iterator[Key]:
        """The initial states, always in the same order."""

    def expand(self, key: Any) -> Sequence[tuple[int, Key]]:
        """The label and the target of each step, always in the same order."""

    def make_move(self, label: int) -> Move: ...

    def is_known(self, key: Any) -> bool:
        """False for a state beyond the bound whose values are not the true ones."""

    def record(self, source: Any, label: int) -> None:
        """Adds a transition to the coverage."""

    def describe(self, move: Move, choices: Sequence[str]) -> str:
        """A move in one line, with only these choices."""

    def describe_message(self, message: Rec, with_sender: bool) -> str: ...

    def explain_disabled(self, key: Any, signature: Signature, given: Any, /) -> str | None:
        """Why an action is disabled, if that can be said. `given`: plain arguments by name."""

    def make_report(self, path: Path) -> TraceReport:
        """Confirms a path with the reference interpreter."""


class TraceReport(Protocol):
    """A behaviour in the forms in which it is shown."""

    @property
    def trace(self) -> Trace: ...
    @property
    def labels(self) -> list[str]: ...
    def lines(self) -> list[str]: ...
    def data(self) -> Any: ...
    def scenario(self) -> str | None: ...
    def draw(self, form: str, claim: str, why: Sequence[str]) -> str: ...
