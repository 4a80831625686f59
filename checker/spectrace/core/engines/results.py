"""Results of the engines: verdicts, counts and traces.

Every engine returns a `Result`, and the library hands it to its users. It is plain data. The text
and JSON that a command prints are made from it on demand, by its `reporter`.

A `spec_fault` is an evaluation error.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple, overload

from spectrace.core.base.arguments import InvalidArgumentError
from spectrace.core.base.command_result import CommandResult, embed_page
from spectrace.core.base.exits import VERDICTS, Exit, StopCause
from spectrace.core.base.fast_dataclass import dataclass, field, replace, strict_dataclass
from spectrace.core.base.limits import Limits as Limits
from spectrace.core.base.limits import Progress as Progress
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.spec.typed.values import Rec, Value, base_name

if TYPE_CHECKING:
    from spectrace.core.engines.profiles import Profile
    from spectrace.core.spec.semantics.liveness import FairnessCondition
    from spectrace.core.spec.typed.ir import ErrorKind

State = dict[str, Value]
NO_PROCESSES = "its actions belong to no process"  # an obstacle to `--reduce`
UNMEASURED = -1  # the distance of a witness in a decision diagram


class Verdict(enum.StrEnum):
    """The outcome of a check. Each member equals its string, such as "holds"."""

    HOLDS = "holds"
    VIOLATED = "violated"
    DEADLOCK = "deadlock"
    SPEC_FAULT = "spec_fault"
    NOT_INDUCTIVE = "not_inductive"
    UNKNOWN = "unknown"


@strict_dataclass(frozen=True)
class Step:
    """One step of a trace."""

    action: str
    """The name of the action."""
    kind: str
    """"action", "handler", or the kind of a fault, such as "crash"."""
    process: str | None
    """The kind of process that takes the step, such as `RM`."""
    choices: tuple[tuple[str, Value], ...]
    """The parameters and `choose` names of the action, with their values."""
    received: Rec | None
    """The message that a handler receives."""
    sent: tuple[Rec, ...]
    """The messages that the step sends."""
    state: State
    """The state after the step."""
    actor: str | None = field(default=None, compare=False)
    """In a trace of the library, the process as it is printed, such as `RM2`."""
    binders: tuple[tuple[str, Value], ...] = field(init=False, repr=False, compare=False)
    """The choices by their names in the instance, which are unique."""

    def __post_init__(self) -> None:
        # An engine passes the unique names. Users get them as they are written in the spec.
        object.__setattr__(self, "binders", self.choices)
        object.__setattr__(self, "choices", tuple((base_name(n), v) for n, v in self.choices))

    @property
    def chosen(self) -> dict[str, Value]:
        """The value of each parameter and `choose` name, by that name."""
        return dict(self.choices)


@strict_dataclass(frozen=True)
class Trace:
    """A sequence of steps from an initial state."""

    initial: State
    steps: tuple[Step, ...] = ()
    fault: str | None = None
    """The evaluation error in the step after the last one."""
    loop: int | None = None
    """For a lasso, the number of steps before the cycle. If that is all of them, the last state
    stutters forever.
    """
    fair: tuple[tuple[FairnessCondition, str, int], ...] = ()
    """Why each fairness condition is met: (condition, "taken", n) if step n takes its action,
    (condition, "impossible", n) if that is disabled after n steps.
    """
    drawer: Callable[[Trace, str], str] | None = field(default=None, repr=False, compare=False)
    """Draws the behaviour in one of the formats of `draw`."""

    def draw(self, form: str = "html") -> str:
        """A diagram of the behaviour as text: "html" (a page), "svg", "mermaid" or "plantuml"."""
        if self.drawer is None:
            raise InvalidArgumentError("only traces that the library returns can be drawn")
        return self.drawer(self, form)

    def _repr_html_(self) -> str | None:
        """For notebooks."""
        return embed_page(self.draw()) if self.drawer else None

    def __len__(self) -> int:
        return len(self.steps)

    def __iter__(self) -> Iterator[Step]:
        return iter(self.steps)

    @overload
    def __getitem__(self, at: int) -> Step: ...
    @overload
    def __getitem__(self, at: slice) -> tuple[Step, ...]: ...
    def __getitem__(self, at: int | slice) -> Step | tuple[Step, ...]:
        return self.steps[at]

    @property
    def is_open(self) -> bool:
        """Is it a lasso that ends in another state than its cycle began, as on new connections?"""
        return self.loop is not None and self.states[self.loop] != self.states[-1]

    @property
    def states(self) -> list[State]:
        """All states, from the initial one to the last."""
        return [self.initial, *(s.state for s in self.steps)]


class LazilyReported(CommandResult):
    """An answer whose report is made when it is first read.

    A subclass supplies the attributes that are declared here. The library sets `reporter`; an
    answer that comes straight from an engine has none, and cannot be printed as a report.
    """

    reporter: Callable[[Any], CommandResult] | None
    seconds: dict[str, float]
    internal_errors: dict[str, str]
    is_prose = True

    @cached_property
    def _report(self) -> CommandResult:
        if self.reporter is None:
            raise InvalidArgumentError("only results that the library returns have a report")
        return self.reporter(self)

    @property
    def verdict_exit(self) -> int:
        if self.internal_errors:
            return Exit.BUG
        return self._report.verdict_exit if self.reporter else VERDICTS[self.verdict]

    @property
    def not_checked(self) -> list[NotChecked]:
        return self._report.not_checked if self.reporter else []

    def lines(self) -> list[str]:
        return self._timed_report().lines()

    def verbose(self) -> list[str]:
        return self._timed_report().verbose()

    def data(self) -> dict[str, Any]:
        return self._timed_report().data()

    def _timed_report(self) -> CommandResult:
        self._report.total = self.total or sum(self.seconds.values())
        self._report.strict = self.strict
        return self._report

    def draw(self, form: str = "html") -> str:
        return self._timed_report().draw(form)

    def pictured(self) -> bool:
        return self._report.pictured()


@strict_dataclass(frozen=True)
class AuditSummary:
    """What the reference interpreter checked without finding anything against the verdict."""

    states: int
    """The number of different states, without symmetry."""
    depth: int
    """The most steps from an initial state."""
    walks: int
    """The number of random walks."""
    sampled: int
    """The number of stored states whose steps were all checked."""
    complete: bool
    """Were these all reachable states?"""
    liveness: bool = False
    """Were the verdicts on liveness and fairness compared, too?"""
    stopped_by: StopCause | None = None
    """"time" or "memory" if a limit ended the audit before its budget was spent."""
    spliced: int = 0
    """The states, made of parts of stored ones, in which the properties were compared."""
    rechecked: int = 0
    """The stored states in which machine code without memos has evaluated the properties again."""


@strict_dataclass(frozen=True)
class SwarmSummary:
    """What swarm walks have done."""

    seed: int
    """The random seed with which `simulate --swarm` repeats these walks."""
    walks: int
    steps: int
    """The steps of all walks."""
    restarts: int
    """The walks that began in a state that an earlier one had reached."""
    states: int
    """An estimate of the distinct states, without symmetry."""
    depth: int
    """The most steps from an initial state."""
    unwatched: tuple[str, ...] = ()
    """The `reachable` properties that were not evaluated, because there are very many."""
    found_steps: int | None = None
    """The length of the counterexample before it was minimised."""
    search_stopped_by: StopCause | None = None
    """In `check`, why the search ended first: "out_of_reach", "interrupt" or a limit."""
    remark: str = ""
    """What has limited the walks; in `check`, how to resume the search."""


class HiddenFailure(NamedTuple):
    """A failure among the states that a view or a SYMMETRY has merged away."""

    states: tuple[Any, ...]
    """Those of its behaviour, as the reference interpreter has them."""
    failure: Result
    """What is wrong at its end."""


@dataclass
class Result(LazilyReported):
    """The outcome of exploring an instance."""

    verdict: Verdict
    """The answer: `holds`, the kind of failure, or `unknown`."""
    property: str | None = None
    """The name of the violated property."""
    message: str = ""
    """The text of an evaluation error, or a remark on the verdict."""
    place: str | None = None
    """The location of an evaluation error, as `file:line`."""
    distinct_states: int = 0
    """The number of stored states; with symmetry, of orbits."""
    transitions: int = 0
    """The number of successors, duplicates included."""
    depth: int = 0
    """The number of steps to the farthest states."""
    exhaustive: bool = True
    """Was every reachable state explored? A bound, a view or a limit may prevent it."""
    cut: int = 0
    """The number of transitions that the bound left out."""
    excluded: int = 0
    """The number of initial states that the bound left out."""
    symmetry: bool = False
    """Was symmetry reduction used?"""
    stopped_by: StopCause | None = None
    """Why the search ended early, or has left a property undecided."""
    trace: Trace | None = None
    """The counterexample."""
    witnesses: dict[str, int] = field(default_factory=dict)
    """For each `reachable` property, the number of steps to its first witness."""
    witness_traces: dict[str, Trace] = field(default_factory=dict)
    """The traces to the witnesses that were requested."""
    fired: dict[str, int] = field(default_factory=dict)
    """The number of transitions of each action; for a fault, without those that were cut."""
    warnings: list[str] = field(default_factory=list)
    """Hints that the spec may not say what was meant, such as an action that never happens."""
    seconds: dict[str, float] = field(default_factory=dict)
    """The duration of compiling and of the search."""
    cpu_seconds: float = 0.0
    """The processor time of the search."""
    phase_seconds: dict[str, dict[str, float]] = field(default_factory=dict)
    """The "wall" and "cpu" time of each phase of `check`. They add up to the whole."""
    peak_memory_bytes: int = 0
    """The most memory that the search used."""
    bytes_per_state: int = 0
    """The average size of a stored state."""
    engine: str = "native"
    """"native", "python", "smt" or "symbolic". The last counts only states: `transitions` and
    `depth` are 0, `cut` and `fired` are 0 or 1, and the distance of a witness is -1.
    """
    reduced: bool = False
    """Were states with equal futures merged?"""
    obstacles: list[str] = field(default_factory=list)
    """What prevented further merging."""
    advice: str = ""
    """A hint on how to shorten the search."""
    switched_off: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """For each action that parameters disable, the names of those parameters."""
    others: tuple[Result, ...] = ()
    """The further violations, with `check(every=True)`."""
    levels: list[int] = field(default_factory=list, repr=False)
    """The number of states at each finished depth."""
    needed: dict[str, int] = field(default_factory=dict, repr=False)
    """The largest value of each size that the spec leaves out."""
    growing: dict[str, int] = field(default_factory=dict, repr=False)
    """The sizes that were still growing in the last levels."""
    reporter: Callable[[Any], CommandResult] | None = field(default=None, repr=False, compare=False)
    """Makes the report that the command prints."""
    viewed: bool = False
    """Were states identified by the view of the instance?"""
    audit: AuditSummary | None = None
    """What the audit of `holds` covered; None without one."""
    error_kind: ErrorKind | None = field(default=None, repr=False)
    """The kind of evaluation error, if the verdict is `spec_fault`."""
    generated_states: int | None = None
    """For TLA+, what TLC calls "states generated": the transitions and the initial states."""
    printed: list[str] = field(default_factory=list, repr=False)
    """For TLA+, the first lines of output from `Print` and `PrintT`."""
    threads: int = field(default=1, repr=False, compare=False)
    """The threads among which the states were divided; 1 until a level is large enough."""
    profile: Profile | None = field(default=None, repr=False, compare=False)
    """Where the time goes and what makes the states, with `check(profile=True)`."""
    swarm: SwarmSummary | None = field(default=None, repr=False)
    """What the swarm walks have done. `check` sets this only if they found the counterexample,
    which is then not known to be shortest.
    """
    depth_first: bool = field(default=False, repr=False)
    """Was the search depth first? Then `depth` and the counterexample need not be the least."""
    internal_errors: dict[str, str] = field(default_factory=dict, repr=False)
    """Bugs of spectrace that have left the verdict without its "audit", "explanation", "hint",
    "warnings" or "profile". With one, the exit code is 70.
    """
    omissions: list[NotChecked] = field(default_factory=list, repr=False)
    """What the engines know to have left out. The report adds the rest of `not_checked`."""
    resumed: bool = field(default=False, repr=False, compare=False)
    """Has the search continued a saved one? Then `seconds` are those of the last run only."""
    macro_steps: bool = field(default=False, repr=False)
    """Has `--reduce` joined steps? Then `depth` counts these, and traces need not be shortest."""
    is_from_walk: bool = field(default=False, kw_only=True)
    """Has a random walk in the audit of a proof found the trace, which need not be shortest?"""
    unreduced: list[str] = field(default_factory=list, repr=False)
    """What keeps `--reduce` from postponing each action, or from taking it at once."""
    saved_in: str | None = None
    """The folder from which a stopped search can be resumed."""
    safety: Result | None = field(default=None, repr=False)
    """The reduced search or the diagrams, if they have shown safety before liveness or refinement.
    It stands even if the verdict is `unknown`.
    """
    holding: tuple[str, ...] = field(default=(), repr=False, kw_only=True)
    """In `safety`, the temporal properties that are known to hold as well."""
    is_renumbered: bool = field(default=False, repr=False, kw_only=True)
    """Has the search reused the numbers of closed connections?"""
    is_from_rival: bool = field(default=False, repr=False, kw_only=True)
    """Has another method finished before the search that was asked for? Then the counts are its."""

    hidden: HiddenFailure | None = field(default=None, repr=False, compare=False, kw_only=True)
    """What the audit of a `holds` has found, until that becomes the verdict."""
    is_withheld: bool = field(default=False, repr=False, kw_only=True)
    """Is the verdict `unknown` only because `not_checked` has a gap?"""

    @cached_property
    def _report(self) -> CommandResult:
        if self.is_withheld:  # the report applies the rule itself
            return self.with_(verdict=Verdict.HOLDS, is_withheld=False)._report
        return super()._report

    def weigh_gaps(self) -> Result:
        """Returns the result as the library gives it, in which `holds` has no gap."""
        if self.verdict is Verdict.HOLDS and self.gaps:
            return self.with_(verdict=Verdict.UNKNOWN, is_withheld=True)
        return self

    def __str__(self) -> str:
        return super().__str__() if self.reporter else repr(self)

    def with_(self, **changes: Any) -> Result:
        return replace(self, **changes)

    def note_phases(self, phases: dict[str, dict[str, float]]) -> None:
        """Sets `phase_seconds`, which a profile shows too."""
        self.phase_seconds = phases
        if self.profile:
            self.profile = replace(self.profile, phases=phases)

    def data(self) -> dict[str, Any]:
        return super().data() | {"phase_seconds": self.phase_seconds}

    def omit(self, *entries: NotChecked) -> None:
        """Records what the verdict does not cover."""
        self.omissions = [*self.omissions, *entries]
        warnings = dict.fromkeys(entry.warning for entry in entries if entry.warning)
        self.warnings = [*self.warnings, *warnings]

    def with_error(self, error: LocatedError, trace: Trace | None = None) -> Result:
        """The result for an evaluation error in the step after `trace`."""
        if trace is not None:
            trace = Trace(trace.initial, trace.steps, error.text)
        return self.with_(
            verdict=Verdict.SPEC_FAULT,
            message=error.text,
            place=error.place,
            error_kind=error.kind,
            trace=trace,
        )

    def concluded(self, reachable: Iterable[str]) -> Result:
        """Returns the result, with its verdict, of a search that found no violation or error.

        `reachable`: the properties that need a witness.
        """
        if self.stopped_by:
            return self.with_(verdict=Verdict.UNKNOWN)
        if not self.distinct_states:
            why = (
                "the bound excludes every initial state"
                if self.excluded
                else "there is no initial state"
            )
            return self.with_(verdict=Verdict.UNKNOWN, message=why)
        missing = [name for name in reachable if name not in self.witnesses]
        # The witness may be among the states that the view has merged with others.
        if missing and self.viewed:
            return self.with_(verdict=Verdict.UNKNOWN, stopped_by=StopCause.VIEW)
        if missing:
            return self.with_(
                verdict=Verdict.VIOLATED,
                property=missing[0],
                message="no reachable state is a witness",
            )
        return self.with_(verdict=Verdict.HOLDS)


class LocatedError(NamedTuple):
    """An evaluation error as it is reported."""

    text: str
    place: str | None
    kind: ErrorKind | None


@dataclass(frozen=True)
class Finding:
    """An error that a search found, as a candidate for the one that is reported.

    The one with the smallest `key` is reported: the fewest steps, then invariants before step
    properties, faults and deadlocks, each in declared order. `rank` is a value of RANKS, `index`
    orders the findings of one rank, and `state` is the state as the engine knows it.
    """

    steps: int
    rank: int
    index: int
    state: Any
    text: str = ""
    place: str | None = None
    error_kind: ErrorKind | None = None

    RANKS: ClassVar[dict[str, int]] = {"invariant": 0, "step": 1, "fault": 2, "deadlock": 3}

    @property
    def key(self) -> tuple[int, int, int]:
        return self.steps, self.rank, self.index
