"""The interface by which `check`, `simulate`, `test` and `scenario` use either spec language.

loading.py turns the arguments of a library function into a `ModelLoader`, which loads a
`CheckedModel`. Everything after that calls only these two classes. loader.py and model.py implement
them, in spec/ for `.spec` files and in tla/ for TLA+.

A check calls `search`, `complete` and `report`, in this order (search.py). They pass on a
`Conclusion`, which is the `Result` together with whatever the language needs to explain it. A long
search runs in a portfolio with two other methods, whose failures become its conclusion:

- `find_lasso` looks for a counterexample to liveness among the first states (early_liveness.py).
- `run_swarm` takes random walks in another process (background_walks.py).

The reference interpreter confirms every failure that machine code finds, and audits a `holds` by
trying to refute it.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.engines.results import Limits, Result, SwarmSummary, Trace, Verdict

if TYPE_CHECKING:
    from spectrace.core.checking.options import SearchOptions
    from spectrace.core.checking.walk_options import WalkOptions
    from spectrace.core.engines.native.swarm.crew import Pace
    from spectrace.core.models.outcomes import ScenarioOutcome
    from spectrace.core.models.presenter import Presenter
    from spectrace.core.report.search import SearchReport
    from spectrace.core.spec.typed.model import Expect


@dataclass
class Conclusion(ABC):
    """What a search or random walks have found. Each language adds what its report needs."""

    result: Result

    @property
    @abstractmethod
    def has_failure(self) -> bool:
        """Has a property failed, or an evaluation?"""

    @property
    @abstractmethod
    def has_safety_failure(self) -> bool:
        """Is there a failure of a kind that random walks can find, too?"""

    def stop(self, cause: StopCause) -> None:
        """Records that a limit or Ctrl-C has ended the check before its verdict."""
        self.result = self.result.with_(verdict=Verdict.UNKNOWN, stopped_by=cause, exhaustive=False)

    @contextmanager
    def catch_limits(self) -> Iterator[None]:
        """Records a limit or Ctrl-C that ends the block, in place of raising it."""
        try:
            yield
        except STOPS as stop:
            self.stop(name_stop(stop))


class SwarmFailure(NamedTuple):
    """What the walks beside a search send to it from their process."""

    summary: SwarmSummary | None
    content: Any
    """The counterexample, in a form that can be pickled."""


class Discovery(NamedTuple):
    """A failure from the walks beside a search, which the reference interpreter has confirmed."""

    failure: Any
    claim: str
    """What is wrong, in a few words."""
    steps: int
    is_hang: bool = False
    """Is it a violation of liveness?"""


class CheckedModel[C: Conclusion](ABC):
    """One finite model. `end` is always the time limit, as a time of `perf_counter`."""

    name: str
    actions: Collection[str]
    faults: Sequence[str] = ()
    """The faults, such as crashes, that the checker adds to the actions, as text."""
    reduces_safety_first = False
    """Does `--reduce` decide safety before it checks liveness?"""
    is_reducible = False
    """Does `--reduce` keep the verdict? It can hide the overflow of a declared capacity."""
    has_view = False
    """Are states told apart only by some expressions, as with VIEW in TLC?"""
    has_liveness = False
    """Has it a property whose counterexamples are lassos?"""
    has_graph_properties = False
    """Has it another that `find_lasso` can refute: a refinement, or `recoverable`?"""
    walks_find_hangs = False
    """Does `run_swarm` look for lassos?"""

    @abstractmethod
    def flags(self) -> list[str]:
        """Returns the arguments of `check` that select this model and the compiled engine."""

    # ── search ──

    @abstractmethod
    def search(self, options: SearchOptions, end: float | None) -> C:
        """Explores the states, checks the properties, and audits `holds`. Raises AuditError."""

    @abstractmethod
    def complete(self, conclusion: C, options: SearchOptions, end: float | None) -> C:
        """Checks what comes after the search and its walks, such as scenarios."""

    def with_algorithms(self, options: SearchOptions) -> CheckedModel[C] | None:
        """The model to check as well, if this one has a stale translation of PlusCal."""
        return None

    @abstractmethod
    def drop_failure(self, conclusion: C) -> CheckedModel[C]:
        """The model without the property that has failed."""

    @abstractmethod
    def report(self, conclusion: C, options: SearchOptions) -> Result:
        """The result as the library returns it. Its reporter makes a `SearchReport`."""

    # ── lassos before a search is complete ──

    @abstractmethod
    def find_lasso(self, options: SearchOptions, end: float) -> C | None:
        """A confirmed lasso among the states that a new search finds within the limits.

        Another search may be running. Raises TimeLimitExceeded, MemoryLimitExceeded, AuditError.
        """

    @abstractmethod
    def adopt_lasso(self, conclusion: C, found: C) -> C:
        """Returns the conclusion of a search, with the lasso that `find_lasso` has found."""

    # ── random walks ──

    @abstractmethod
    def walk_natively(
        self, options: WalkOptions, end: float | None
    ) -> tuple[C, Sequence[Trace]] | None:
        """Takes random walks in machine code, and returns what they have found and the walks.

        Returns None if the model cannot be compiled.
        """

    @abstractmethod
    def walk_with_reference(
        self, options: WalkOptions, end: float | None
    ) -> tuple[C, Sequence[Trace]]:
        """Takes random walks with the reference interpreter."""

    # ── the walks beside a search ──

    @abstractmethod
    def pack(self) -> Callable[[], CheckedModel[C]] | None:
        """A picklable function that loads the model in the process of the walks.

        None if walks there might not be valid here.
        """

    @abstractmethod
    def run_swarm(
        self, options: WalkOptions, pace: Pace, on_draft: Callable[[SwarmFailure], None]
    ) -> SwarmFailure | None:
        """Takes the walks, in their own process, and returns their failure if they find one.

        on_draft: gets the failure before it is fully minimised.
        """

    @abstractmethod
    def confirm_walk(self, content: Any) -> Discovery | None:
        """Reads the content of a `SwarmFailure`; None if it is no failure of this model."""

    @abstractmethod
    def adopt_walk(self, conclusion: C, discovery: Discovery) -> C:
        """The conclusion of a search, with the counterexample of the walks."""


@dataclass(frozen=True)
class ModelTest:
    """An instance or a configuration, with the result that it expects."""

    loader: ModelLoader
    spec: str
    instance: str
    expect: Expect
    is_slow: bool
    file: str
    line: int | None
    stated: Mapping[str, str | None]
    """The properties that some test must evaluate, with their places."""
    evaluated: Collection[str]
    """Those that this one does, if it has the expected result."""
    intended: Sequence[str]
    """Its declarations of what is not checked."""


class ModelLoader(ABC):
    """The model that a user has selected. Its methods raise what `spectrace.bind` does."""

    has_parallel_walks = False
    """Can plain walks use several threads?"""

    @abstractmethod
    def load_for_search(self, options: SearchOptions) -> CheckedModel[Any]: ...

    @abstractmethod
    def load_for_walks(self, options: WalkOptions) -> CheckedModel[Any]: ...

    def adopt_instance(self, meta: Mapping[str, Any]) -> None:  # noqa: B027  # TLA+ names none
        """Selects the instance in the `#meta` of an ITF file, as far as the user has not chosen."""

    @abstractmethod
    def open_presenter(self, compiled: bool = False) -> Presenter:
        """The model for tools that follow its steps in Python.

        compiled: many states will be expanded, so a faster start does not matter.
        """

    @abstractmethod
    def load_outline(self) -> dict[str, Any]:
        """The declarations of the spec as JSON."""

    @abstractmethod
    def read_expectation(self) -> Expect | None:
        """The result that the model expects, if it says so."""

    @abstractmethod
    def list_tests(self) -> list[ModelTest]:
        """All instances or configurations of the spec."""

    def follow_declared(self, name: str, limits: Limits) -> list[tuple[Presenter, ScenarioOutcome]]:
        """Follows the spec's own scenario of this name, if there is one; without a name, all."""
        return []


def make_report(result: Result) -> SearchReport:
    """The report of a result from `CheckedModel.report`."""
    assert result.reporter
    return cast("SearchReport", result.reporter(result))
