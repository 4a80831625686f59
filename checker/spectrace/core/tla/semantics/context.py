"""What the evaluation of a TLA+ model depends on, besides the states.

Operators such as `TLCGet`, `TLCSet`, `Print` and `RandomElement` read or change things outside the
state. Each evaluator has one `Context` for these. The search keeps it up to date, and the built-in
operators (library/) that need it get it as their first argument.
"""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Iterable, Iterator, MutableMapping
from pathlib import Path

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.meter import Meter
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.terms import Location, Term
from spectrace.core.tla.semantics.values import Function, State, Value


@dataclass(frozen=True)
class EvaluatorOptions:
    """What a spec may do to the world."""

    print: Callable[[str], None] | None = None
    """Gets each line of `Print` and `PrintT`."""
    allow_writes: bool = False
    """May the spec write files? Otherwise an operator that does so is an error."""
    seed: int = 0
    """For `RandomElement` and the module Randomization."""
    folder: Path | None = None
    """Where a relative path leads if the working directory has no such file."""
    quiet: bool = False
    """Skip printing and writing, because this evaluation repeats an earlier one."""
    writes_below: tuple[Path, ...] = ()
    """If there are any, the spec may write only below these folders."""
    on_listing: Callable[[Location, int], None] | None = None
    """Gets the place and the size of a set that takes long to list, perhaps repeatedly."""


@dataclass
class Statistics:
    """What `TLCGet` reports about the search."""

    generated: int = 0
    distinct: int = 0
    initial: int = 0
    distinct_initial: int = 0
    queue: int = 0
    diameter: int = 0
    """The number of levels."""
    mode: str = "bfs"
    """"bfs" or "simulate"."""
    traces: int = 0
    """The behaviours that a simulation has begun."""
    count_actions: Callable[[], dict[str, int]] = dict
    """Gives the number of steps of each action in the latest behaviour of a simulation."""
    worker: int = 0
    configuration: dict[str, Value] = field(default_factory=dict)
    """The fields of `TLCGet("config")` that a command line has set."""
    started: float = field(default_factory=time.monotonic)


class Context:
    """The mutable surroundings of an evaluation."""

    def __init__(self, model: Model, options: EvaluatorOptions, order: Order) -> None:
        self.model = model
        self.options = options
        self.order = order
        self.random = random.Random(options.seed)
        self.statistics = Statistics()
        self.registers: MutableMapping[Value, Value] = {}
        """The values of `TLCSet`."""
        self.first_registers: dict[Value, Value] | None = None
        """The registers with which the search began, for repeating it."""
        self.other_registers: list[dict[Value, Value]] = []
        """After a simulation, the registers of each further worker."""
        self.level = 0
        """The number of states in the behaviour up to the current one."""
        self.action: str | None = None
        """The action that led to the current state."""
        self.behaviour: Callable[[], list[State]] | None = None
        """Gives the states up to the current one."""
        self.counterexample: Value = Function(action=frozenset(), state=frozenset())
        """What a POSTCONDITION sees of a violation: the graph of its states and actions."""
        self.written_files: set[Path] = set()
        """What the spec has written, and so may change again."""
        self.exit_requested = False
        """Has the spec evaluated `TLCSet("exit", TRUE)`?"""
        self.intermediate_states = 0
        """The states in the middle of `A \\cdot B` so far, which TLC counts as generated."""
        self.meter: Meter | None = None
        """If the work is limited: counts it, and raises an exception at the limit."""
        self.find_location: Callable[[Term], Location | None] = lambda _: None
        """Gives the place of a term that the compiler has rewritten."""

    def elements(self, collection: Value) -> Iterable[Value]:
        """The elements of a set, least first. Each is a unit of work."""
        if type(collection) is frozenset:
            if self.meter is not None:
                self.meter.spend(len(collection) + 1)
            return self.order.sort(collection)
        listed = sets.elements(collection, self.order)
        return listed if self.meter is None else _count(listed, self.meter)

    def spend(self, units: int) -> None:
        if self.meter is not None:
            self.meter.spend(units)

    def note_listing(self, term: Term, collection: Value) -> None:
        """Tells the user that a large set is being listed for a term."""
        if self.options.on_listing and (location := term.location or self.find_location(term)):
            self.options.on_listing(location, sets.max_size(collection))

    def note_string(self, text: str) -> str:
        """Gives a string that was just computed its place in the order, and returns it.

        TLC orders strings by when it first saw them (order.py).
        """
        self.order.rank(text)
        return text


def _count(elements: Iterable[Value], meter: Meter) -> Iterator[Value]:
    for element in elements:
        meter.spend(1)
        yield element
