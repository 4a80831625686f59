"""`DrivenModel`: a spec of either language, as `drive` needs it to take its steps in real code.

The states and steps come from a `StepTable`, which identifies a state by a compact *key*, and
numbers the steps. This module adds what the user's *driver* class needs to take such a step:

    Signature   a kind of step, for which the driver has a method: the action `Take`
    Label       a step without its two states: `Take(w1)` with the choice `job = j2`
    Shape       converts the values of one type to and from *plain* Python values (shapes.py)

`make_label` describes each label of the table once. spec.py and tla.py have the subclasses.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from spectrace.core.interface.machine import (
    Coverage,
    Key,
    Path,
    Presenter,
    StepTable,
    UnreadableValue,
)
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Rec, State, StateChange
from spectrace.drivers.models.shapes import Shape, Value

KeyPath = tuple[Key, Sequence[tuple[int, Key]]]  # the start, then numbers of labels and targets
Message = Rec  # its values are the fields, then the receiver and the sender if the spec has them

DISCONNECT = "disconnect"  # the kind of a break, and the name of the handler that learns of it
CONNECTION = "connection"  # the argument with which a handler of a tcp network gets its number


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
    """All processes to which it can be addressed."""
    channel: str
    """In a fifo network, messages can overtake those of another channel."""


@dataclass
class ConnectionEnd:
    """What a process knows of its tcp connections to one peer."""

    current: int
    done: set[int]
    """The connections that it has closed, or whose end it has learnt of."""
    dials: bool
    listens: bool

    def finish(self, number: int) -> None:
        self.done.add(number)
        self.current = self.current if self.listens else max(self.current, number + 1)


@dataclass(frozen=True, eq=False)
class Signature:
    """An action, the handlers of one process for one message, or a kind of fault."""

    kind: str
    """"action", "handler", "request", or a fault, such as "crash" or "disconnect"."""
    name: str
    """The name of the action or the message; for a fault, its kind."""
    process: str | None = None
    has_identity: bool = False
    """Are there several processes of this kind?"""
    parameters: tuple[str, ...] = ()
    """For a handler, the fields of the message."""
    choices: tuple[str, ...] = ()
    is_switched_off: bool = False
    """Do the parameters of the instance rule it out?"""
    is_implicit: bool = False
    """Is it a step of a tcp network that the spec does not write, and that needs no method?"""
    is_notice: bool = False
    """Is it an `on disconnect`? Its peer is the `sender` of its labels."""


@dataclass(eq=False, slots=True)
class Label:
    """A step of the spec without its two states: an entry of the step table, with shapes."""

    number: int
    """Its position in the table; -1 for a request or a refused message, which are not there."""
    signature: Signature
    values: Mapping[str, Argument]
    """The parameters and choices, and the process as `self` if it has an identity."""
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
    """Does it lead outside the bound, the state constraint of the instance?"""
    connection: int | None = None
    """For a handler of a tcp network, its number; None if a server has refused the connection."""
    outcome: tuple[Value, ...] = ()
    """What the network decides in this step, such as how many messages a break loses."""


class DrivenModel(ABC):
    """A spec with its instance or configuration. Drivers read its attributes as `self.spec`."""

    actions: Sequence[Signature]
    variables: Mapping[str, Variable]
    messages: Mapping[str, MessageKind]
    params: Mapping[str, Any]
    sorts: Mapping[str, Sequence[Any]]
    """The plain identities of each sort and each kind of process."""
    network: str
    """One of "set", "bag", "fifo" and "tcp"."""
    connected: Sequence[set[str]] = ()
    """In a tcp network, the pairs of kinds of process whose connections can end."""
    dialling: Collection[tuple[str | None, str | None]] = ()
    """The pairs of a kind of process and a kind that it dials."""
    break_budget: tuple[str, int] = ("", 0)
    """The variable that counts the faults `disconnect`, and how many there may be."""
    source: str = ""
    """The file beside which the settings for `run` are; empty if the language has none."""
    selection: Mapping[str, str]
    """The keyword that selects this model in the head of a driver's class, if one is needed."""

    def __init__(self, presenter: Presenter, table: StepTable, signatures: list[Signature]) -> None:
        """signatures: one for each action of the machine."""
        self.presenter = presenter
        self.machine = presenter.machine
        self.table = table
        self.actions = list(dict.fromkeys(signatures))
        self.name, self.instance_name = presenter.names
        self.title = presenter.title_with_sizes  # which tell the tests of one driver apart
        self.signatures = signatures
        self.used_params: set[str] = set()  # those that the driver has read

    @abstractmethod
    def make_label(self, number: int) -> Label: ...

    def find_signature(self, number: int) -> Signature:
        return self.signatures[self.table.labels[number].action]

    def has_more_successors(self, key: Key, limit: int) -> bool:
        """Is a state known to have too many successors, without listing them all?"""
        return False

    def count_in_transit(self, key: Key) -> Mapping[Message, int]:
        """The copies of each message in a tcp network."""
        return {}

    def read_ends(self, key: Key, label: Label) -> dict[str, ConnectionEnd]:
        """In a tcp network, the ends of the process of a step, by the names of its peers."""
        return {}

    def name_receiver(self, message: Message) -> str:
        """In a tcp network, the process to which a message goes."""
        kind = self.messages[message.name]
        assert kind.receiver
        return str(kind.receiver.to_plain(message.values[len(kind.fields) + 1]))

    def list_omissions(self) -> Sequence[NotChecked]:
        """What the files supply, and the instance has left out."""
        return self.presenter.omissions

    def is_known(self, key: Key) -> bool:
        """Are the values of a state the true ones? Beyond the bound, they may not be."""
        return True

    def has_values(self, key: Key, values: State) -> bool:
        """Does a state agree with one from `read_states` or `read_trace`, apart from its step?"""
        values = {name: x for name, x in values.items() if not name.startswith("mbt::")}
        return values.items() <= self.presenter.export_state(self.table.state(key)).items()

    def make_trace(self, path: KeyPath) -> Trace:
        first, edges = path
        table = self.table
        end = Path(table.state(first))
        for number, key in edges:
            end = end.then(table.confirm_step(end.state, number, table.state(key)))
        return self.presenter.make_trace(end)

    # ── coverage ──

    @property
    @abstractmethod
    def coverage(self) -> Coverage: ...

    @abstractmethod
    def record(self, source: Key, number: int) -> None:
        """Adds a transition to the coverage."""

    # ── text ──

    @abstractmethod
    def describe(self, label: Label, choices: Sequence[str]) -> str:
        """A label in one line, with only these choices."""

    @abstractmethod
    def encode_arguments(self, label: Label) -> dict[str, Any]:
        """All that selects a step of an action, by name, as values of ITF."""

    def list_differences(self, key: Key, name: str, actual: Value) -> list[StateChange]:
        """The innermost entries in which the code's value of a variable differs from a state's."""
        state = self.table.state(key)
        with suppress(KeyError):  # the code gives only some entries of a map with a huge range
            return self.presenter.list_changes(state, {**state, name: actual})
        return []

    def describe_message(self, message: Message, with_sender: bool) -> str:
        return message.name

    def explain_disabled(
        self, key: Key, signature: Signature, given: Mapping[str, Any]
    ) -> str | None:
        """Why an action is disabled, if that can be said. `given`: plain arguments by name."""
        machine = self.machine
        action = machine.actions[self.signatures.index(signature)]
        arguments = {}
        for name in given.keys() & action.parameters:
            with suppress(UnreadableValue):
                arguments[name] = machine.read(action.types[name], given[name])
        return self.explain_guard(key, signature, arguments)

    def explain_guard(
        self, key: Key, signature: Signature, arguments: Mapping[str, Value]
    ) -> str | None:
        """Like `explain_disabled`, for arguments that are values of the spec."""
        state = self.table.state(key)
        action = self.machine.actions[self.signatures.index(signature)]
        if any(self.machine.steps(state, action, arguments, self.table.levels.get(key, 1))):
            return None
        return next(iter(self.presenter.explain_disabled(state, action, arguments)), None)

    def format_scenario(self, trace: Trace) -> str | None:
        """A trace as a declaration for the spec, if the language has one."""
        return None
