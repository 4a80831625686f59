"""The queries of a proof by induction: one for each action and lemma.

A query names what must be impossible, without an encoding.  Its hypothesis is all lemmas and
invariants together, except for the kinds START and INITIALLY (none) and IMPLIED (those in `given`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Protocol

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.program import Program
from spectrace.core.typed.ir import Check

INITIALLY, IMPLIED, PRESERVED, STEP, FAULT, DEFINED, DEADLOCK, POSSIBLE = (
    "initially",  # can a lemma be false at the start?
    "implied",  # can an invariant be false where the others and the lemmas hold?
    "preserved",  # can an action make a lemma false?
    "step",  # can an action break a step property?
    "fault",  # can an action run into a spec fault?
    "defined",  # can a `reachable` property, the bound or `terminal` fault?
    "deadlock",  # can all actions be disabled?
    "possible",  # can an action happen at all?  (the only query that should have a model)
)
START = "start"  # can an initial value have an evaluation error?
STEP_BOUND = "the bound of steps"  # the name of a bound with primes, which is no property
# as `check` says it
NO_START = "there is no initial state"
NO_START_IN_BOUND = "the bound excludes every initial state"


@dataclass(frozen=True)
class Query:
    """target: a property.

    action: an index in the program.  given: the hypotheses, if not all lemmas and invariants.
    """

    kind: str
    target: str | None = None
    action: int | None = None
    given: tuple[str, ...] = ()


@dataclass(frozen=True)
class Answered:
    """status: "proved" (impossible) | "refuted" (possible) | "unknown"."""

    query: Query
    status: str
    seconds: float


@dataclass(frozen=True)
class ProofPlan:
    """The queries of one program.  lemmas, invariants, steps: the names of the properties of each
    kind.  partial: the names of other predicates that can fault.  actions: indices in the program.
    deadlock: whether to ask for deadlocks.
    """

    lemmas: tuple[str, ...]
    invariants: tuple[str, ...]
    steps: tuple[str, ...]
    partial: tuple[str, ...]
    actions: tuple[int, ...]
    deadlock: bool
    start: bool = False  # whether an initial value has a partial operation

    def implied(self, invariant: str, before: frozenset[str]) -> Query:
        """The query whether the other lemmas and invariants, without those in `before`, imply this
        invariant.  If so, it needs no further queries.

        This is not circular: taken in reverse order, each implied invariant follows from those that
        remain.
        """
        given = tuple(
            n for n in (*self.lemmas, *self.invariants) if n != invariant and n not in before
        )
        return Query(IMPLIED, invariant, None, given)

    def rest(self, implied: frozenset[str]) -> list[Query]:
        """All queries except the IMPLIED ones, given the invariants that are implied."""
        names = [n for n in (*self.lemmas, *self.invariants) if n not in implied]
        found = [Query(START)] if self.start else []
        found += [Query(INITIALLY, n) for n in names]
        found += [Query(PRESERVED, n, a) for n in names for a in self.actions]
        found += [Query(STEP, n, a) for n in self.steps for a in self.actions]
        found += [Query(FAULT, None, a) for a in self.actions]
        found += [Query(DEFINED, n) for n in self.partial]
        found += [Query(DEADLOCK)] * self.deadlock
        return found + [Query(POSSIBLE, None, a) for a in self.actions]


class Named(Protocol):
    """An action with its name and process."""

    @property
    def name(self) -> str: ...
    @property
    def process(self) -> str | None: ...


def distinct(actions: Sequence[Named]) -> list[str]:
    """A unique name for each action: several handlers of a message have the same name."""
    taken = Counter(a.name for a in actions)
    names = [
        f"{a.process}: {a.name}" if taken[a.name] > 1 and a.process else a.name for a in actions
    ]
    taken = Counter(names)
    seen = Counter[str]()
    for i, n in enumerate(names):
        if taken[n] > 1:
            seen[n] += 1
            names[i] = f"{n} ({seen[n]})"
    return names


def plan(program: Program, deadlock: bool) -> ProofPlan:
    """The plan for a program."""

    def names(kind: str) -> tuple[str, ...]:
        return tuple(p.name for p in program.instance.properties if p.kind == kind)

    judged = {*names("lemma"), *names("invariant")}
    faulting = [p.name for p in program.predicates if p.kind == "fault" and p.name not in judged]
    partial = tuple(dict.fromkeys(faulting))  # a refinement has a predicate for each variable
    actions = tuple(range(len(program.actions)))
    start = any(isinstance(s, Check) for s in program.initial)
    return ProofPlan(
        names("lemma"), names("invariant"), names("step"), partial, actions, deadlock, start
    )
