"""What an event of a log can read and write, so that not all orders of events need be tried.

The logs of several nodes leave the order of concurrent events open. If two events touch different
parts of the state, both orders lead to the same state, and the search (orders.py) tries only one.
This module has what both spec languages share; ../spec/ and ../tla/ analyse the actions.

A *footprint* is a set of accesses. Each names a variable (or a part of the network), the key of the
cell if the event gives it, and a mode. A write of `term[a]` conflicts with a read of `term[a]` or
of all of `term`, but not with one of `term[b]`. Footprints cover every step that the binding allows
for the event, including the silent ones before it, which leave no line.

A variable is *unread* if its value decides no step and no comparison, not even through other
variables, as is typical of a history variable. Footprints leave it out, and states that differ only
there are one candidate. That candidate is a real state, so an acceptance stands. A rejection has to
be repeated if a property that reads the variable, or an evaluation error, has refused a step. Such
causes are collected as *refusals*, and the next search takes them into account.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator
from collections.abc import Set as AbstractSet
from enum import Enum
from functools import cached_property
from typing import Any, NamedTuple

from spectrace.core.interface.machine import Action, Expression, Value
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import BindingRules, DecodedEvent

ANY = object()  # the key of an access to a whole variable, or to an unknown cell
STATE = "state"  # begins the target of the whole state, and in TLA+ those of its parts


class Mode(Enum):
    __hash__ = object.__hash__  # the default of Enum is slow

    READ = "read"
    WRITE = "write"
    TRAFFIC = "traffic"  # sends or receives: changes the network, but commutes with other traffic
    # These two mark what encloses a part. Another access names the part itself.
    READ_PART = "read a part"
    WRITE_PART = "write a part"
    # These three make a receipt depend on the sends that may supply its message.
    SEND = "send"
    RECEIVE = "receive"
    RECEIVE_BY_ID = "receive by id"


class Access(NamedTuple):
    target: Hashable
    key: Any
    mode: Mode


class Flow(NamedTuple):
    """`source` is read to compute the variable `target`, or for a condition if that is None."""

    source: Hashable
    target: Hashable | None = None


class Link(NamedTuple):
    """A step finds one id in the entry of another, as in `busy[w] == j` or `for j in held[w]`."""

    variable: str
    key: str  # the parameter w
    value: Any  # the name under which `of_step` takes j


class RefusedMessage(NamedTuple):
    """A node may have kept a message with this name, and handle it in any of its events."""

    node: Any
    receiver: Any
    name: str


Footprint = frozenset[Access]
Refusal = str | RefusedMessage | None  # a property that has refused a step; None for an error
Refusals = AbstractSet[Refusal]
Conflicts = dict[Mode, tuple[Mode, ...]]

# For the mode of a later access, the modes of earlier ones before which it cannot be moved. The
# table is not symmetric: a send can always happen earlier, but a receipt not before a send.
CONFLICTS: Conflicts = {
    Mode.READ: (Mode.WRITE, Mode.TRAFFIC, Mode.WRITE_PART),
    Mode.WRITE: (Mode.READ, Mode.WRITE, Mode.TRAFFIC, Mode.READ_PART, Mode.WRITE_PART),
    Mode.TRAFFIC: (Mode.READ, Mode.WRITE, Mode.READ_PART, Mode.WRITE_PART),
    Mode.READ_PART: (Mode.WRITE, Mode.TRAFFIC),
    Mode.WRITE_PART: (Mode.READ, Mode.WRITE, Mode.TRAFFIC),
    Mode.SEND: (),
    Mode.RECEIVE: (Mode.SEND,),
    Mode.RECEIVE_BY_ID: (),
}
# The same for an event that is not possible now: a read cannot make it possible.
ENABLING: Conflicts = {
    mode: tuple(m for m in others if m is not Mode.READ) for mode, others in CONFLICTS.items()
}


def depends_on(later: Footprint, earlier: Footprint, conflicts: Conflicts = CONFLICTS) -> bool:
    """Could it matter that the event with the footprint `later` comes after the other?"""
    return any(
        a.target == b.target
        and b.mode in conflicts[a.mode]
        and (a.key is ANY or b.key is ANY or a.key == b.key)
        for a in later
        for b in earlier
    )


class Footprints:
    """Computes the footprints of events. Without an analysis of the spec, all events conflict."""

    WHOLE_STATE = frozenset([Access((STATE,), ANY, Mode.WRITE)])

    def __init__(self, rules: BindingRules, refusals: Refusals) -> None:
        self.rules = rules
        self.refusals = frozenset(refusals)
        # For an access of a silent step, those past which it cannot be postponed. Ids and kept
        # messages may depend on the order of steps that use one network.
        self.notices = {**CONFLICTS, Mode.TRAFFIC: (*CONFLICTS[Mode.TRAFFIC], Mode.TRAFFIC)}

    @cached_property
    def unread(self) -> frozenset[str]:
        return self._find_unread(self.refusals)

    def _find_unread(self, refusals: Refusals) -> frozenset[str]:
        """Returns the variables from which no chain of flows leads to a condition or a refusal."""
        # An evaluation error has refused a step, and any variable may have caused it.
        if None in refusals:
            return frozenset()
        flows = set(self.list_flows())
        read: set[Hashable] = {None, *self.list_observed(refusals)}
        while sources := {flow.source for flow in flows if flow.target in read} - read:
            read |= sources
        return frozenset(self.rules.machine.variables).difference(read)

    def is_outdated(self, refusals: Refusals) -> bool:
        """May something that was left out have caused one of these refusals?"""
        return refusals != self.refusals and self._find_unread(refusals) != self.unread

    def list_flows(self) -> Iterator[Flow]:
        """The flows of all steps and expressions of the binding."""
        return map(Flow, self.rules.machine.variables)

    def list_observed(self, names: Iterable[Refusal]) -> set[Any]:
        """The variables that the properties with these names read."""
        return set()

    def list_expressions(self) -> Iterator[Expression]:
        """The expressions of the binding that read the state."""
        for kind in self.rules.kinds:
            yield from (comparison.expr for comparison in (*kind.before, *kind.after))
            yield from (x for setting in kind.sets for x in (setting.path, setting.value) if x)
        yield from (call.where for call in self.rules.calls() if call.where)

    def of_event(self, decoded: DecodedEvent, with_silent: bool = True) -> Footprint:
        return self.WHOLE_STATE

    def of_step(self, call: ActionCall, arguments: dict[str, Value]) -> Footprint:
        """The footprint of a silent step, of whose arguments these are known."""
        return self.WHOLE_STATE

    def find_link(self, call: ActionCall) -> Link | None:
        """The link of a silent step, if no silent step can put an id into its variable."""
        return None

    def list_stored(self, decoded: DecodedEvent, variable: str) -> list[tuple[Value, Value]]:
        """The keys and ids that an event may put into the variable of a link. Each may be ANY."""
        return [(ANY, ANY)]

    def list_values(self, action: Action, name: str, limit: int) -> list[Value]:
        """All values of a parameter; none if they are too many, or depend on the state."""
        return []

    def of_last_step(self, restart: DecodedEvent) -> Footprint:
        """The footprint of the step that a process may have taken before it was killed."""
        return self.WHOLE_STATE

    def of_other_processes(self) -> Footprint:
        """What the events of another process may access, before any of them is read."""
        return self.WHOLE_STATE

    def is_visible(self, footprint: Footprint) -> bool:
        """Can an event change what a property reads?"""
        return True

    def find_conflicts(self, accessed: Iterable[tuple[Hashable, Mode]]) -> Conflicts:
        """The conflicts in a log whose events make these accesses."""
        return CONFLICTS
