"""What an audit needs of a language: its reference semantics, and a finished native search."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from random import Random
from typing import TYPE_CHECKING, Any, Protocol

from spectrace.base.fast_dataclass import dataclass

if TYPE_CHECKING:
    from spectrace.base.errors import AuditError
    from spectrace.engines.native.searching.states import StateStore
    from spectrace.engines.native.searching.worker import Rows
    from spectrace.engines.results import Trace


@dataclass(frozen=True, slots=True)
class Path:
    """A state and the steps that led to it. Each language has its own states and steps."""

    state: Any
    previous: Path | None = None
    step: Any = None
    depth: int = 0
    from_start: bool = True
    """False if it begins in a stored or a spliced state."""

    def then(self, step: Any, state: Any) -> Path:
        return Path(state, self, step, self.depth + 1, self.from_start)

    def refute(self, finding: str) -> Refuted:
        """The exception for a finding in the last state."""
        return Refuted(finding, self)

    def unwind(self) -> tuple[Any, list[Any]]:
        """The first state, and the steps from there."""
        steps = []
        path = self
        while path.previous:
            steps.append(path.step)
            path = path.previous
        return path.state, steps[::-1]


class Refuted(Exception):
    """The reference interpreter contradicts an engine."""

    def __init__(self, finding: str, trace: Path | Trace | None = None) -> None:
        super().__init__(finding)
        self.finding = finding
        self.trace = trace


class Reference(Protocol):
    """A model as its reference interpreter runs it.

    The methods count their work on the active meter, and raise Refuted at a violation, a deadlock
    or an evaluation error.
    """

    witnessed: set[str]
    """The `reachable` properties that were true in a state that was checked."""

    def key(self, path: Path) -> Hashable:
        """The last state, with anything else of the path that the model can read."""

    def list_initial(self, random: Random | None) -> Iterator[Any]:
        """The initial states; with `random`, at most one."""

    def list_steps(self, path: Path, random: Random | None) -> Iterator[list[Path]]:
        """The steps of each action from the last state; with `random`, in a random order."""

    def check_step(self, path: Path) -> bool:
        """Checks the last step, or else the start. Returns whether it is within the bound."""

    def check_state(self, path: Path) -> None:
        """Checks the properties of the last state."""

    def check_temporal(self) -> bool:
        """Checks the properties of the whole graph. Returns whether any were decided."""

    def report(self, refuted: Refuted) -> AuditError:
        """The error that shows a refutation."""


class Engine(Protocol):
    """The stored states and the compiled functions of a search, which run without their memos.

    A *flag* is a bit that the machine code sets in a state that it has to report: a property is
    violated there, has an evaluation error, or is reached.
    """

    search: StateStore
    flag_names: list[str]
    """The property of each flag."""
    error_flags: int
    goals: list[str]
    """The names of the `reachable` properties."""
    witnesses: list[Rows]
    """The states in which the search found them to be true."""
    min_flag_units: float
    """The least work that is charged when the machine code evaluates the flags of a state."""
    keeps_first: bool
    """Is only the first of several states explored, although their futures may differ?"""
    hider: str | None
    """What causes that, such as "the view", if a violation in one of the others is a real one."""

    def encode(self, path: Path) -> Rows:
        """The row under which the search would store the last state."""

    def decode(self, row: Rows) -> Path: ...

    def expand(self, row: Rows) -> Rows | None:
        """The successors within the bound, as `encode` gives them; perhaps without the row itself.

        None at a violation, a deadlock or an evaluation error.
        """

    def evaluate(self, rows: Rows, wanted: int) -> int:
        """Those of the wanted flags that are set in any of these states."""

    def predict(self, path: Path) -> int | None:
        """The flags of the last state by the reference; None if they need not agree."""

    def is_equivalent(self, path: Path, stored: Path) -> bool:
        """By the reference, may the search store the second state in place of the first?"""

    def rename(self, state: Any, random: Random) -> Any:
        """A random state of the same orbit, under the symmetry that the search has used."""

    def splice(self, first: Any, second: Any, random: Random) -> Any:
        """A state that has each of its parts from one of two others."""
