"""The data of a search: configurations, progress within an event, notes and statistics."""

from __future__ import annotations

from dataclasses import field
from typing import Any

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.explaining.in_flight import InFlight
from spectrace.checker.conformance.explaining.plans import Call
from spectrace.checker.conformance.explaining.rules import DecodedEvent, EventRule
from spectrace.checker.core.meaning import State
from spectrace.checker.core.values import Rec
from spectrace.checker.fast_dataclass import dataclass

Waiting = tuple[tuple[Event, EventRule], ...]


@dataclass(frozen=True, eq=False)
class KilledProcess:
    """The last state of a process before it was killed, and its restart (`after` None: it has not restarted)."""

    node: Any
    state: State
    in_flight: InFlight
    used: tuple[int, ...]
    restart: DecodedEvent
    after: State | None
    sent_ids: frozenset[Any] = frozenset()  # ids of messages that its last step is known to have sent


@dataclass(slots=True)
class Config:
    """One explanation of the log so far."""

    state: State
    in_flight: InFlight
    used: tuple[int, ...]
    waiting: Waiting = ()
    killed: tuple[KilledProcess, ...] = ()  # processes whose last step may have left no line


@dataclass(slots=True)
class Progress:
    """The result of some steps of an event."""

    state: State
    sent: dict[Rec, int] = field(default_factory=dict)  # message → how often it was sent
    taken: bool = False
    actions: tuple[str, ...] = ()
    discarded: tuple[Rec, ...] = ()


@dataclass
class Note:
    """Why a step does not explain an event.  Only kept for a diagnosis."""

    kind: str  # before, blocked, fault, after, sent, twice, property, received, astray, early, late, foreign
    config: Config
    call: Call | None = None
    state: State | None = None  # after the step, or where it was tried
    what: Any = None
    depth: int = 0


@dataclass
class Statistics:
    """Statistics of a search, for the report."""

    actions: dict[str, int] = field(default_factory=dict)
    silent: list[int] = field(default_factory=list)
    most: int = 1
    cut: str = ""
