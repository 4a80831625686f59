"""Proofs by induction: answers the queries of a plan, and examines the first refuted one.

A counterexample to induction starts in a state that need not be reachable; the native search looks
for that state.  Invariant: a property holds only if all its queries are proved.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from multiprocessing import get_all_start_methods, get_context
from typing import Any

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    seconds_left,
    suspend_limits,
)
from spectrace.base.errors import UnsupportedError
from spectrace.core.instantiate.switches import find_disabled_actions
from spectrace.core.lower.lowering import lower
from spectrace.core.semantics.initial import InitialOverflowError
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import ErrorKind
from spectrace.core.typed.types import Bool, Enum
from spectrace.engines.replay import evaluate_property
from spectrace.engines.results import Limits, LocatedError, Result, Trace, Verdict
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.bmc import check as bmc
from spectrace.engines.smt.cti import Cti, find, named
from spectrace.engines.smt.induction import Induction
from spectrace.engines.smt.initial import check_initial_values
from spectrace.engines.smt.plan import Answered, ProofPlan, Query
from spectrace.engines.smt.solve import Ask, answers, ends_with
from spectrace.engines.smt.timeouts import MAX_FACTOR
from spectrace.report.check import CheckReport
from spectrace.sizing.exploring import explore_with
from spectrace.sizing.widening import widen

CTI_SECONDS = 10.0
FIRST_TIMEOUT = 2.0  # time-out of the first round: most queries need less
START_SHARE = 0.1  # the largest part of the time limit for asking whether there is an initial state
KILLABLE_FROM = 20.0  # with fewer seconds left, compilation runs in a process that can be killed


@dataclass(frozen=True)
class Settings:
    """timeout: seconds per query.  max_states: limits the search for a counterexample.  end: the
    deadline (time.perf_counter).  memory: how many additional bytes may be used.
    """

    k: int = 1
    jobs: int = 1
    timeout: float | None = None
    deadlock: bool = True
    max_states: int = 1_000_000
    end: float | None = None
    memory: int | None = None


@dataclass(frozen=True)
class Label:
    """Is the first state of a counterexample to induction reachable?

    None: it is not among the `states` explored to `depth`.
    """

    reachable: bool | None
    states: int = 0
    depth: int = 0
    symmetry: bool = False
    cut: bool = False  # did a bound cut the search?
    why_not: str = ""  # the reason if there was no search


@dataclass
class Proof:
    """The answers to the queries, and the counterexample."""

    instance: Instance
    settings: Settings
    plan: ProofPlan
    actions: list[str]
    answered: list[Answered]
    cti: Cti | None = None
    label: Label | None = None
    found: CheckReport | None = None  # a real counterexample, from an initial state
    step: CheckReport | None = None  # the counterexample to induction, explained
    # in a proof for any size, the description of its scope; None: one instance
    scope: tuple[str, ...] | None = None
    # the instance of the counterexample to induction, if it is another one
    shown: Instance | None = None
    # in a proof for any size, the queries refuted at a small size
    confirmed: set[Query] = field(default_factory=set)
    # the largest small instance up to which all open queries were proved
    tried: Instance | None = None
    seconds: dict[str, float] = field(default_factory=dict)
    late: bool = False  # did the time limit end the proof?
    vacuous: str = ""  # the reason, if there is no initial state to prove anything about
    unread: tuple[str, ...] = ()  # in a proof for any size, what is not proved to be free of errors
    # sizes that the spec leaves out and that are only assumed to suffice
    assumed: list[str] = field(default_factory=list)

    def status(self, status: str) -> list[Answered]:
        """The answers with this status, without those to POSSIBLE and IMPLIED queries."""
        return [
            a
            for a in self.answered
            if a.status == status and a.query.kind not in (p.POSSIBLE, p.IMPLIED)
        ]

    @property
    def implied(self) -> frozenset[str]:
        """The invariants that the others and the lemmas imply in one state."""
        return frozenset(
            a.query.target or ""
            for a in self.answered
            if a.query.kind == p.IMPLIED and a.status == "proved"
        )

    @property
    def switches(self) -> dict[str, Any]:
        """The parameters whose values a proof for any size keeps."""
        params = self.instance.model.params
        return {
            n: self.instance.sizes[n] for n, d in params.items() if isinstance(d.type, Bool | Enum)
        }

    def cut_short(self) -> None:
        """At the time limit: marks unanswered queries unknown, and drops a counterexample whose
        reachability was not checked.
        """
        self.late = True
        known = {a.query for a in self.answered}
        self.answered += [
            Answered(q, "unknown", 0.0) for q in self.plan.rest(self.implied) if q not in known
        ]
        # the first k states are checked last
        if self.settings.k > 1 and self.verdict is Verdict.HOLDS:
            self.answered.append(Answered(Query(p.INITIALLY), "unknown", 0.0))
        if self.label is None:
            self.cti = self.step = self.shown = None

    @property
    def where(self) -> Instance:
        """The instance of the counterexample to induction."""
        return self.shown or self.instance

    @property
    def verdict(self) -> Verdict:
        if self.found:
            return self.found.result.verdict
        if self.status("refuted"):
            return Verdict.NOT_INDUCTIVE
        return (
            Verdict.UNKNOWN
            if self.status("unknown") or self.vacuous or self.assumed
            else Verdict.HOLDS
        )

    @property
    def impossible(self) -> list[str]:
        """The actions that cannot happen where the lemmas and invariants hold, although no
        parameter switches them off.
        """
        none = [
            a.query.action
            for a in self.answered
            if a.query.kind == p.POSSIBLE and a.status == "proved"
        ]
        names = [self.actions[i] for i in none if i is not None]
        off = find_disabled_actions(self.instance, names) if names else {}
        return [name for name in names if name not in off]


@dataclass
class Attempt:
    """A proof in two parts, between which other work can be done: `ask` answers the queries,
    `finish` examines counterexamples.
    """

    instance: Instance
    settings: Settings
    progress: Callable[[Answered], None] | None = None
    proof: Proof = field(init=False)
    asked: bool = field(default=False, init=False)  # `proof` may exist earlier, without any query

    def ask(self) -> bool:
        """Answers the queries within the time limit.

        False if there was no time to encode them.  Raises TooLarge.
        """
        started = time.perf_counter()
        try:
            with enforce_deadline(self.settings.end):
                self.encode()
        except TimeLimitExceeded:
            return False
        self.asked = True
        self.proof.seconds = {"encode": time.perf_counter() - started, "solve": 0.0, "explain": 0.0}
        stages(self.proof, solve=self.solve)
        return True

    def whole(self) -> Proof:
        """Runs both parts."""
        if not self.ask():
            raise no_time()
        return self._explained()

    def finish(self, end: float | None) -> Proof:
        """Answers the remaining queries, then examines counterexamples.

        Raises UnsupportedError, and Disagreement (a bug).
        """
        if not self.asked:
            self.settings = replace(self.settings, end=end)
            if not self.ask():
                raise no_time()
        self.proof.settings = replace(self.proof.settings, end=end)
        if self.proof.late:
            self.proof.answered = [a for a in self.proof.answered if a.status != "unknown"]
            self.proof.late = False
            stages(self.proof, solve=self.solve)
        return self._explained()

    def _explained(self) -> Proof:
        stages(self.proof, explain=self.explain)
        self.settle()
        return self.proof

    def ask_start(self, ask: Ask) -> None:
        """Asks whether initial values have errors.

        This comes first, as an error may leave no state.
        """
        query = Query(p.START)
        settings = self.proof.settings
        if self.proof.plan.start and all(a.query != query for a in self.proof.answered):
            _record(
                self.proof, ask(query, cap_timeout(settings.end, settings.timeout)), self.progress
            )

    # stages of the proof of an instance; AttemptAny overrides them

    def encode(self) -> None:
        self.induction = Induction(self.instance, self.settings.k, self.settings.deadlock)
        self.proof = Proof(
            self.instance, self.settings, self.induction.plan, p.distinct(self.instance.actions), []
        )

    def solve(self) -> None:
        settings = self.proof.settings
        self.ask_start(self.induction.ask)
        if not self.induction.may_start(start_timeout(settings)):
            self.proof.vacuous = p.NO_START
        elif not self.induction.may_start_in_bound(cap_timeout(settings.end, settings.timeout)):
            self.proof.vacuous = p.NO_START_IN_BOUND
        else:
            ask_all(self.proof, self.induction.ask, self.progress)

    def explain(self) -> None:
        _find_counterexample(self.proof, self.induction)

    def settle(self) -> None:
        """Adjusts the answers at the end."""


def prove(
    instance: Instance, settings: Settings, progress: Callable[[Answered], None] | None = None
) -> Proof:
    """Proves an instance.  Raises TooLarge, and Disagreement (a bug)."""
    return Attempt(instance, settings, progress).whole()


def start_timeout(settings: Settings) -> float:
    """The seconds for asking whether there is an initial state.

    They are few, as a proof does not need the answer.
    """
    return min(
        FIRST_TIMEOUT, settings.timeout or FIRST_TIMEOUT, seconds_left(settings.end) * START_SHARE
    )


def widen_for_initial_values(instance: Instance, timeout: float | None) -> Instance:
    """The instance with capacities that hold all initial values.  Raises NoInitialValue."""
    while True:
        try:
            check_initial_values(lower(instance), timeout)
        except InitialOverflowError as overflow:
            instance = widen(instance, overflow.needs)
        else:
            return instance


def capacities_suffice(proof: Proof) -> bool:
    """Do the proved properties imply that the sizes which the spec leaves out are large enough?"""
    settings = proof.settings
    try:
        with enforce_deadline(settings.end):
            return Induction(proof.instance, settings.k, False).has_room(
                cap_timeout(settings.end, settings.timeout)
            )
    except TimeLimitExceeded:
        return False


@contextmanager
def encoding(settings: Settings) -> Iterator[None]:
    """A context for encoding queries.  Raises UnsupportedError at the time limit."""
    try:
        with enforce_deadline(settings.end):
            yield
    except TimeLimitExceeded as why:
        if settings.end is None:
            raise
        raise no_time() from why


def no_time() -> UnsupportedError:
    return UnsupportedError(
        "time limit reached before the proof obligations were encoded", "increase --time-limit"
    )


def stages(proof: Proof, **works: Callable[[], None]) -> None:
    """Runs and times the stages of a proof.

    At the time limit, unanswered queries become unknown.
    """
    try:
        with enforce_deadline(proof.settings.end):
            for name, work in works.items():
                started = time.perf_counter()
                try:
                    work()
                finally:
                    proof.seconds[name] = (
                        proof.seconds.get(name, 0.0) + time.perf_counter() - started
                    )
    except MemoryLimitExceeded:
        proof.cut_short()
    except TimeLimitExceeded:
        if proof.settings.end is None:
            raise
        proof.cut_short()


def ask_all(
    proof: Proof, ask: Ask, progress: Callable[[Answered], None] | None = None, late: float = 1.0
) -> None:
    """Answers every query of the plan that has no answer yet, IMPLIED ones first.

    late: how many time-outs a query may take.
    """
    settings = proof.settings
    plan = proof.plan
    known = {a.query for a in proof.answered}
    asked = {q.target for q in known if q.kind == p.IMPLIED}
    for name in (n for n in plan.invariants if n not in asked):
        _record(
            proof,
            ask(plan.implied(name, proof.implied), cap_timeout(settings.end, settings.timeout)),
            progress,
        )
    queries = plan.rest(proof.implied)
    todo = [q for q in queries if q not in known]
    for seconds in _rounds(settings.timeout):

        def in_time(q: Query, _: float | None, seconds: float | None = seconds) -> Answered:
            try:
                return ask(q, cap_timeout(settings.end, seconds))
            except TimeLimitExceeded:
                return Answered(q, "unknown", 0.0)

        limit = None if seconds is None else seconds * late * MAX_FACTOR
        undecided = []
        for a in answers(todo, in_time, settings.jobs, limit, settings.end, settings.memory):
            if a.status == "unknown" and seconds != settings.timeout:
                undecided.append(a)
            else:
                _record(proof, a, progress)
        if proof.status("refuted"):
            for a in undecided:
                _record(proof, a, progress)
            break
        todo = [a.query for a in undecided]
    order = {q: i for i, q in enumerate(queries)}
    proof.answered.sort(key=lambda a: order.get(a.query, -1))


def _rounds(timeout: float | None) -> list[float | None]:
    """The time-outs of the rounds.

    A short first round may refute the proof, and then the slow queries are not needed.
    """
    return (
        [timeout] if timeout is not None and timeout <= FIRST_TIMEOUT else [FIRST_TIMEOUT, timeout]
    )


def proof_obligations(proof: Proof) -> list[Query]:
    """The queries that a complete proof needs."""
    asked = [a.query for a in proof.answered if a.query.kind != p.POSSIBLE]
    return [q for q in asked if q.kind != p.IMPLIED or q.target in proof.implied]


def _record(proof: Proof, a: Answered, progress: Callable[[Answered], None] | None) -> None:
    proof.answered.append(a)
    if progress:
        progress(a)


def _find_counterexample(proof: Proof, induction: Induction) -> None:
    """Examines the first refuted query.  For k-induction also checks the first k states."""
    settings = proof.settings
    if settings.k > 1:
        rest = cap_timeout(settings.end, None)
        with suspend_limits():
            base = bmc(proof.instance, settings.k - 1, settings.deadlock, rest)
        if base.trace is not None:
            proof.found = _explained(proof, base)
            return
        if base.verdict is Verdict.UNKNOWN and base.stopped_by not in ("depth", None):
            proof.answered.append(Answered(Query(p.INITIALLY), "unknown", base.seconds["total"]))
    refuted = proof.status("refuted")
    if not refuted:
        return
    proof.cti = find(
        induction,
        refuted[0].query,
        cap_timeout(settings.end, settings.timeout or CTI_SECONDS) or CTI_SECONDS,
    )
    if proof.cti is not None:
        examine_counterexample(proof)


def examine_counterexample(proof: Proof) -> None:
    """Explains a counterexample to induction, and looks for its first state among the reachable
    ones.
    """
    assert proof.cti
    settings = proof.settings
    result = _result(proof.where, proof.cti)
    proof.step = _explained(proof, result)
    if proof.cti.query.kind == p.INITIALLY:
        proof.found = proof.step
        proof.label = Label(True, 1)
        return
    label, real = _label(proof.where, proof.cti, settings, proof.scope is None)
    if proof.shown and real and real.error_kind is ErrorKind.NETWORK_FULL:
        real = None  # proofs for any size ignore full networks
    if real:
        proof.found = _explained(proof, real)
    proof.label = label


def _result(instance: Instance, cti: Cti) -> Result:
    """A counterexample to induction as a Result, like those of `check`."""
    if cti.query.kind == p.DEADLOCK:
        return Result(Verdict.DEADLOCK, engine="smt", trace=cti.trace)
    error = cti.fault or LocatedError("", None, None)
    prop = named(instance, cti.query.target)
    if prop:
        states = [cti.trace.initial, *(s.state for s in cti.trace.steps)]
        said = evaluate_property(
            instance, prop, *(states[-2:] if prop.kind == "step" else states[-1:])
        )
        if isinstance(said, bool):
            return Result(Verdict.VIOLATED, prop.name, engine="smt", trace=cti.trace)
        error = LocatedError(
            f"{prop.name}: {said.text}", instance.model.place(said.node), said.kind
        )
    return Result(Verdict.SPEC_FAULT, engine="smt").with_error(error, cti.trace)


def _explained(proof: Proof, result: Result) -> CheckReport:
    return CheckReport(proof.where, result, proof.settings.deadlock).explain()


def precompile(instance: Instance, settings: Settings) -> None:
    """If little time is left, compiles an instance in a process that can be killed, to fill the
    cache.  Raises TimeLimitExceeded.
    """
    if (
        settings.end is None
        or settings.end - time.perf_counter() > KILLABLE_FROM
        or "fork" not in get_all_start_methods()
    ):
        return
    if any(not t.daemon and t is not threading.current_thread() for t in threading.enumerate()):
        return  # a child could inherit the compiler's lock from a thread that it does not have
    import spectrace.engines.native.run  # noqa: F401  imported once, not in every child

    child = get_context("fork").Process(
        target=_compile, args=(instance, settings.deadlock, os.getpid()), daemon=True
    )
    with suspend_limits():
        child.start()
        child.join(max(0.0, settings.end - time.perf_counter()))
        late = child.is_alive()
        child.kill()
        child.join()
    if late:
        raise TimeLimitExceeded


def _compile(instance: Instance, deadlock: bool, parent: int) -> None:
    ends_with(parent)
    # The parent repeats the work, and reports any error properly.
    with (
        suppress(Exception, KeyboardInterrupt),
        explore_with(instance, Limits(max_states=1), deadlock),
    ):
        pass


def counterexample(instance: Instance, settings: Settings) -> CheckReport | None:
    """A counterexample in an instance, by native search."""
    try:
        precompile(instance, settings)
        with explore_with(instance, _limits(settings), settings.deadlock) as (_, r):
            if r.trace is None:
                return None
            return CheckReport(instance, r, settings.deadlock).explain()
    except UnsupportedError:
        return None


def _limits(settings: Settings) -> Limits:
    return Limits(
        max_states=settings.max_states,
        max_memory=settings.memory,
        time_limit=cap_timeout(settings.end, None),
    )


def _label(
    instance: Instance, cti: Cti, settings: Settings, within_bound: bool
) -> tuple[Label, Result | None]:
    """Is the counterexample to induction reachable?  Also returns a counterexample from an initial
    state, if the search found one.  within_bound: only states within the instance's bound
    matter.
    """
    try:
        precompile(instance, settings)
        with explore_with(instance, _limits(settings), settings.deadlock) as (search, r):
            if not r.distinct_states and r.stopped_by:
                return Label(None, why_not="the time or memory limit was reached"), None
            way = search.trace_through([cti.trace.initial, *(s.state for s in cti.trace.steps)])
            everything = r.stopped_by is None and (within_bound or not r.cut)
            reachable = True if way is not None else False if everything else None
            label = Label(reachable, r.distinct_states, r.depth, r.symmetry, r.cut > 0)
            if r.trace is not None or way is None:
                return label, r if r.trace is not None else None
            whole = Cti(cti.query, Trace(way.initial, way.steps, cti.trace.fault), False, cti.fault)
            return label, _result(instance, whole)
    except UnsupportedError as why:
        return Label(None, why_not=str(why)), None
