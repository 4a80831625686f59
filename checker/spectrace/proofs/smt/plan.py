"""Lists the queries of a proof by induction: one for each action and lemma, and some others.

A query states what must be impossible, in no particular encoding, so that the proof for an instance
(induction.py) and that for any size (unbounded/) share them. Its hypothesis is all lemmas and
invariants together, except for START and INITIALLY (none) and IMPLIED (those in `given`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any, Protocol

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Program, ir

# The kinds of queries. Each asks whether something can happen.
START = "start"  # an initial value has an evaluation error
INITIALLY = "initially"  # a lemma or invariant is false in an initial state
IMPLIED = "implied"  # an invariant is false where the others and the lemmas hold
PRESERVED = "preserved"  # an action makes a lemma or invariant false
STEP = "step"  # an action violates a step property
FAULT = "fault"  # an action has an evaluation error
DEFINED = "defined"  # a `reachable` property, the bound or `terminal` has an evaluation error
DEADLOCK = "deadlock"  # all actions are disabled
POSSIBLE = "possible"  # an action is enabled; the only query that should be satisfiable

STEP_BOUND = "the bound of steps"  # the name of a bound with primes, which is not a property
ROUND = "loop at line "  # begins the name of the step that a round is (../loop_steps.py)
LAST_CONNECTION = "last connection"  # the parameter that a lowered `network tcp` has (../tcp.py)
MISS, DROP = "miss a connection of ", "drop the unread "  # begin the names of the steps it adds

# Why a proof is vacuous, in the words of `check`.
NO_START = "there is no initial state"
NO_START_IN_BOUND = "the bound excludes every initial state"


@dataclass(frozen=True)
class Query:
    """A proof obligation, or an auxiliary query (IMPLIED, POSSIBLE)."""

    kind: str
    target: str | None = None  # the name of a property
    action: int | None = None  # an index into the program's actions
    given: tuple[str, ...] = ()  # the hypotheses, if they are not all lemmas and invariants


@dataclass(frozen=True)
class Answered:
    """A query with the solver's answer."""

    query: Query
    status: str  # "proved" (unsatisfiable), "refuted" (satisfiable) or "unknown"
    seconds: float
    # In a proof for any size, how each verification condition was proved, by its number
    # (unbounded/strategies.py).
    strategies: tuple[tuple[int, Any], ...] = ()


@dataclass(frozen=True)
class ProofPlan:
    """The queries of one program."""

    lemmas: tuple[str, ...]
    invariants: tuple[str, ...]
    steps: tuple[str, ...]  # the names of the step properties
    partial: tuple[str, ...]  # the names of other predicates that can have an evaluation error
    actions: tuple[int, ...]  # indices into the program's actions
    deadlock: bool  # whether to check for deadlocks
    start: bool = False  # whether an initial value has a partial operation
    derived: tuple[str, ...] = ()  # the lemmas that are expected to follow from others

    @property
    def maybe_implied(self) -> tuple[str, ...]:
        """The properties that get an IMPLIED query. Each can follow from those after it."""
        return (*self.invariants, *reversed(self.derived))

    def implied(self, invariant: str, before: frozenset[str]) -> Query:
        """The query whether an invariant follows from the other lemmas and invariants.

        If so, it needs no further queries. Those in `before` are implied themselves and
        are not assumed.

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
        queries = [Query(START)] if self.start else []
        queries += [Query(INITIALLY, name) for name in names]
        queries += [Query(PRESERVED, name, action) for name in names for action in self.actions]
        queries += [Query(STEP, name, action) for name in self.steps for action in self.actions]
        queries += [Query(FAULT, None, action) for action in self.actions]
        queries += [Query(DEFINED, name) for name in self.partial]
        if self.deadlock:
            queries.append(Query(DEADLOCK))
        return queries + [Query(POSSIBLE, None, action) for action in self.actions]


class Named(Protocol):
    @property
    def name(self) -> str: ...
    @property
    def process(self) -> str | None: ...


def name_actions(actions: Sequence[Named]) -> list[str]:
    """A unique name for each action: several handlers of a message have the same name."""
    counts = Counter(a.name for a in actions)
    names = [
        f"{a.process}: {a.name}" if counts[a.name] > 1 and a.process else a.name for a in actions
    ]
    counts = Counter(names)
    seen = Counter[str]()
    for i, n in enumerate(names):
        if counts[n] > 1:
            seen[n] += 1
            names[i] = f"{n} ({seen[n]})"
    return names


def make_plan(program: Program, deadlock: bool) -> ProofPlan:
    """Returns the plan for a program. `deadlock`: whether to prove that there is none."""

    def names(kind: str) -> tuple[str, ...]:
        return tuple(p.name for p in program.instance.properties if p.kind == kind)

    assumed = {*names("lemma"), *names("invariant")}
    faulting = [p.name for p in program.predicates if p.kind == "fault" and p.name not in assumed]
    partial = tuple(dict.fromkeys(faulting))  # a refinement has a predicate for each variable
    actions = tuple(range(len(program.actions)))
    start = any(isinstance(s, ir.Check) for s in program.initial)
    return ProofPlan(
        names("lemma"), names("invariant"), names("step"), partial, actions, deadlock, start
    )


def is_added_step(name: str) -> bool:
    """Is this the name of a step that only the spec of tcp.py or loop_steps.py has?"""
    return name.rpartition(": ")[2].startswith((MISS, DROP, ROUND))
