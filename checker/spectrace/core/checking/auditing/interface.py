"""What the audit needs of a spec language: a state machine, and a finished native search.

The *audit* (search.py) tries to refute a `holds` of the machine code with the *reference*
interpreter, the slow Python code that defines the language. `AuditedModel` is the side of the
reference, and `Engine` that of the machine code. audit.py implements them, in ../spec/ and ../tla/.

The reference works on a `Path`: a state, with the steps that led to it if these are known. The
machine code works on *rows*: states that are packed into words, in a NumPy array. One stored row
may stand for several states, because of symmetry, `--reduce`, or a *view* (expressions by which
alone states are told apart). The *bound* is the model's constraint on states.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

if TYPE_CHECKING:
    from random import Random

    from spectrace.core.engines.native.searching.states import StateStore
    from spectrace.core.engines.native.searching.worker import Rows
    from spectrace.core.engines.results import Trace
    from spectrace.core.models.machine import ModelError, StateMachine
    from spectrace.core.models.search import Path


class Refuted(Exception):
    """The reference interpreter contradicts an engine.

    cause: the name of a false property, or an evaluation error.
    """

    def __init__(
        self, finding: str, trace: Path | Trace | None = None, cause: str | ModelError | None = None
    ) -> None:
        super().__init__(finding)
        self.cause = cause
        self.finding = finding
        self.trace = trace


class AuditedModel(NamedTuple):
    """A model that an engine has found to be correct."""

    machine: StateMachine
    """It must run the reference interpreter."""
    deadlock: bool
    """Is a deadlock a failure?"""
    excuses: Callable[[ModelError], bool] | None = None
    """Does the verdict allow this error of a step?"""
    has_lower_limits: bool = False
    """May a value be too large for the interpreter, but not for the engine?"""
    lists_all_steps: bool = False
    """Do the steps of one action cost as much as those of all?"""
    check_temporal: Callable[[], bool] | None = None
    """Checks the properties of the whole graph. Returns whether any were decided."""


class Engine(Protocol):
    """The stored states and the compiled functions of a search.

    The functions run without their memos (cached values), so that a wrong entry cannot confirm
    itself.
    A *flag* is a bit that the machine code sets in a state that it has to report: a property is
    violated there, has an evaluation error, or is reached.
    """

    search: StateStore
    flag_names: list[str]
    """The property of each flag."""
    error_flags: int
    """The mask of the flags that stand for evaluation errors."""
    goals: list[str]
    """The names of the `reachable` properties."""
    witnesses: list[Rows]
    """The states in which the search found them to be true."""
    min_flag_units: float
    """The least work that is charged when the machine code evaluates the flags of a state."""
    keeps_first: bool
    """Is only the first of several states explored, although their futures may differ?"""
    hider: str | None
    """What merges these states, such as "the view", if a violation in a lost one is real."""

    def encode(self, path: Path) -> Rows:
        """The row under which the search would store the last state."""

    def decode(self, row: Rows) -> Path: ...

    def expand(self, row: Rows) -> Rows | None:
        """The successors within the bound, as `encode` gives them; perhaps without the row itself.

        None at a violation, a deadlock or an evaluation error.
        """

    def evaluate(self, rows: Rows, wanted: int) -> int:
        """The flags among `wanted` that are set in at least one of the rows."""

    def predict(self, path: Path) -> int | None:
        """Returns the reference's flags for the last state; None if they need not agree."""

    def is_equivalent(self, path: Path, stored: Path) -> bool:
        """By the reference, may the search store the second state in place of the first?"""

    def rename(self, state: Any, random: Random) -> Any:
        """A random state of the same orbit, under the symmetry that the search has used."""

    def splice(self, first: Any, second: Any, random: Random) -> Any:
        """A state that has each of its parts from one of two others."""
