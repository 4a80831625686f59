"""What an event can read and write, so that orders of independent events need not all be tried.

A footprint is a set of accesses. Each names a variable (or a part of the network), the key of the
cell if the event gives it, and a mode. Footprints cover every step that the binding allows for the
event, the silent ones before it included.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from enum import Enum
from typing import Any, NamedTuple

from spectrace.logs.validation.rules import DecodedEvent

ANY = object()  # the key of an access to a whole variable, or to an unknown cell


class Mode(Enum):
    READ = "read"
    WRITE = "write"
    TRAFFIC = "traffic"  # sends or receives: changes the network, but commutes with other traffic
    SEND = "send"
    RECEIVE = "receive"
    RECEIVE_BY_ID = "receive by id"


class Access(NamedTuple):
    target: Hashable
    key: Any
    mode: Mode


Footprint = frozenset[Access]
Conflicts = dict[Mode, tuple[Mode, ...]]

# For each mode, those in front of which it cannot be moved. A send can always happen earlier.
CONFLICTS: Conflicts = {
    Mode.READ: (Mode.WRITE, Mode.TRAFFIC),
    Mode.WRITE: (Mode.READ, Mode.WRITE, Mode.TRAFFIC),
    Mode.TRAFFIC: (Mode.READ, Mode.WRITE),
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

    WHOLE_STATE = frozenset([Access(("state",), ANY, Mode.WRITE)])

    @property
    def all_conflict(self) -> bool:
        """Is there no analysis of the spec?"""
        return type(self) is Footprints

    def of_event(self, decoded: DecodedEvent) -> Footprint:
        return self.WHOLE_STATE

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
