"""Proofs by induction: answers the queries of a plan, and examines the first refuted one.

A counterexample to induction starts in a state that need not be reachable; the native search looks
for that state. Invariant: a property holds only if all its queries are proved.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    seconds_left,
    suspend_limits,
)
from spectrace.base.errors import UnsupportedError
from spectrace.base.limits import Limits
from spectrace.engines.results import Result, Verdict
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.bmc import check as bmc
from spectrace.engines.smt.cti import find
from spectrace.engines.smt.induction import Induction
from spectrace.engines.smt.initial import check_initial_values
from spectrace.engines.smt.plan import Answered, Query
from spectrace.engines.smt.solve import Ask, answers
from spectrace.engines.smt.timeouts import MAX_FACTOR
from spectrace.proving.proof import Proof, Settings
from spectrace.proving.reachability import examine_counterexample
from spectrace.report.spec import SpecReport
from spectrace.sizing.widening import explore_with_widening, widen
from spectrace.spec.lower.lowering import lower
from spectrace.spec.semantics.initial import InitialOverflowError
from spectrace.spec.typed.instance import Instance

__all__ = [
    "Attempt",
    "Proof",
    "Settings",
    "ask_all",
    "capacities_suffice",
    "encoding",
    "proof_obligations",
    "prove",
    "stages",
    "start_timeout",
    "widen_for_initial_values",
]

CTI_SECONDS = 10.0  # default time for minimising a counterexample to induction
FIRST_TIMEOUT = 2.0  # time-out of the first round: most queries need less
START_SHARE = 0.1  # the largest part of the time limit for asking whether there is an initial state


@dataclass
class Attempt:
    """A proof in two parts, between which other work can be done.

    `ask` answers the queries, and `finish` examines counterexamples.
    """

    instance: Instance
    settings: Settings
    progress: Callable[[Answered], None] | None = None
    proof: Proof = field(init=False)
    # `proof` may exist before this is true, but then it has no queries.
    is_encoded: bool = field(default=False, init=False)

    def ask(self) -> bool:
        """Answers the queries within the time limit.

        False if there was no time to encode them. Raises TooLarge.
        """
        started = time.perf_counter()
        try:
            with enforce_deadline(self.settings.end):
                self.encode()
        except TimeLimitExceeded:
            return False
        self.is_encoded = True
        self.proof.seconds = {"encode": time.perf_counter() - started, "solve": 0.0, "explain": 0.0}
        stages(self.proof, solve=self.solve)
        return True

    def run(self) -> Proof:
        """Runs both parts."""
        if not self.ask():
            raise _encoding_timeout_error()
        return self._explain_and_settle()

    def finish(self, end: float | None) -> Proof:
        """Answers the remaining queries, then examines counterexamples.

        Raises UnsupportedError, and Disagreement (a bug).
        """
        if not self.is_encoded:
            self.settings = replace(self.settings, end=end)
            if not self.ask():
                raise _encoding_timeout_error()
        self.proof.settings = replace(self.proof.settings, end=end)
        if self.proof.stopped:
            self.proof.answered = [
                answer for answer in self.proof.answered if answer.status != "unknown"
            ]
            self.proof.stopped = False
            stages(self.proof, solve=self.solve)
        return self._explain_and_settle()

    def _explain_and_settle(self) -> Proof:
        stages(self.proof, explain=self.explain)
        self.settle()
        return self.proof

    def ask_start(self, ask: Ask) -> None:
        """Asks whether initial values have errors.

        This comes first, as an error may leave no state.
        """
        query = Query(p.START)
        settings = self.proof.settings
        if self.proof.plan.start and all(answer.query != query for answer in self.proof.answered):
            answer = ask(query, cap_timeout(settings.end, settings.timeout))
            _record(self.proof, answer, self.progress)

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
    """Proves an instance. Raises TooLarge, and Disagreement (a bug)."""
    return Attempt(instance, settings, progress).run()


def start_timeout(settings: Settings) -> float:
    """The time-out for asking whether there is an initial state.

    It is short, as a proof does not need the answer.
    """
    return min(
        FIRST_TIMEOUT, settings.timeout or FIRST_TIMEOUT, seconds_left(settings.end) * START_SHARE
    )


def widen_for_initial_values(instance: Instance, timeout: float | None) -> Instance:
    """The instance with capacities that hold all initial values. Raises NoInitialValue."""
    while True:
        try:
            check_initial_values(lower(instance), timeout)
        except InitialOverflowError as overflow:
            instance = widen(instance, overflow.needs)
        else:
            return instance


def capacities_suffice(proof: Proof) -> bool:
    """Do the proved properties imply that the inferred capacities are large enough?"""
    settings = proof.settings
    try:
        with enforce_deadline(settings.end):
            return Induction(proof.instance, settings.k, False).excludes_overflow(
                cap_timeout(settings.end, settings.timeout)
            )
    except TimeLimitExceeded:
        return False


@contextmanager
def encoding(settings: Settings) -> Iterator[None]:
    """A context for encoding queries. Raises UnsupportedError at the time limit."""
    try:
        with enforce_deadline(settings.end):
            yield
    except TimeLimitExceeded as error:
        if settings.end is None:
            raise
        raise _encoding_timeout_error() from error


def _encoding_timeout_error() -> UnsupportedError:
    return UnsupportedError(
        "time limit reached before the proof obligations were encoded", "increase --time-limit"
    )


def stages(proof: Proof, **stage_functions: Callable[[], None]) -> None:
    """Runs and times the stages of a proof.

    At the time limit, unanswered queries become unknown.
    """
    try:
        with enforce_deadline(proof.settings.end):
            for name, work in stage_functions.items():
                started = time.perf_counter()
                try:
                    work()
                finally:
                    elapsed = time.perf_counter() - started
                    proof.seconds[name] = proof.seconds.get(name, 0.0) + elapsed
    except MemoryLimitExceeded:
        proof.cut_short()
    except TimeLimitExceeded:
        if proof.settings.end is None:
            raise
        proof.cut_short()


def ask_all(
    proof: Proof,
    ask: Ask,
    progress: Callable[[Answered], None] | None = None,
    late: float = 1.0,
    is_hopeless: Callable[[list[Query]], bool] = lambda _: False,
) -> None:
    """Answers every query of the plan that has no answer yet, IMPLIED ones first.

    late: how many time-outs a query may take.
    is_hopeless: tells whether one of the undecided queries is false, before they get more time.
    """
    settings = proof.settings
    plan = proof.plan
    answered = {answer.query for answer in proof.answered}
    asked = {q.target for q in answered if q.kind == p.IMPLIED}
    for name in plan.maybe_implied:
        if name not in asked:
            query = plan.implied(name, proof.implied)
            _record(proof, ask(query, cap_timeout(settings.end, settings.timeout)), progress)
    queries = plan.rest(proof.implied)
    todo = [q for q in queries if q not in answered]
    for seconds in _round_timeouts(settings.timeout):

        def ask_within_limit(
            q: Query, _: float | None, seconds: float | None = seconds
        ) -> Answered:
            try:
                return ask(q, cap_timeout(settings.end, seconds))
            except TimeLimitExceeded:
                return Answered(q, "unknown", 0.0)

        limit = None if seconds is None else seconds * late * MAX_FACTOR
        undecided = []
        for answer in answers(
            todo, ask_within_limit, settings.jobs, limit, settings.end, settings.memory
        ):
            if answer.status == "unknown" and seconds != settings.timeout:
                undecided.append(answer)
            else:
                _record(proof, answer, progress)
        todo = [answer.query for answer in undecided]
        if proof.status("refuted") or is_hopeless(todo):
            for answer in undecided:
                _record(proof, answer, progress)
            break
    order = {q: i for i, q in enumerate(queries)}
    proof.answered.sort(key=lambda answer: order.get(answer.query, -1))


def _round_timeouts(timeout: float | None) -> list[float | None]:
    """The time-outs of the rounds.

    A short first round may refute the proof, and then the slow queries are not needed.
    """
    if timeout is not None and timeout <= FIRST_TIMEOUT:
        return [timeout]
    return [FIRST_TIMEOUT, timeout]


def proof_obligations(proof: Proof) -> list[Query]:
    """The queries that a complete proof needs."""
    asked = [answer.query for answer in proof.answered if answer.query.kind != p.POSSIBLE]
    return [q for q in asked if q.kind != p.IMPLIED or q.target in proof.implied]


def _record(proof: Proof, answer: Answered, progress: Callable[[Answered], None] | None) -> None:
    proof.answered.append(answer)
    if progress:
        progress(answer)


def _check_base_case(instance: Instance, settings: Settings) -> tuple[Instance, Result]:
    """Checks the first k states. Inferred capacities grow if these states need larger ones."""

    def run(widened: Instance, limits: Limits, _: object) -> Result:
        return bmc(widened, settings.k - 1, settings.deadlock, limits.time_limit)

    limits = Limits(time_limit=cap_timeout(settings.end, None))
    with suspend_limits():
        return explore_with_widening(instance, limits, run, small=False)


def _find_counterexample(proof: Proof, induction: Induction) -> None:
    """Examines the first refuted query. For k-induction also checks the first k states."""
    settings = proof.settings
    if settings.k > 1:
        instance, base = _check_base_case(proof.instance, settings)
        if base.trace is not None:
            proof.counterexample = SpecReport(instance, base, settings.deadlock).explain()
            return
        if base.verdict is Verdict.UNKNOWN and base.stopped_by not in ("depth", None):
            proof.answered.append(Answered(Query(p.INITIALLY), "unknown", base.seconds["total"]))
    refuted = proof.status("refuted")
    if not refuted:
        return
    timeout = cap_timeout(settings.end, settings.timeout or CTI_SECONDS) or CTI_SECONDS
    proof.cti = find(induction, refuted[0].query, timeout)
    if proof.cti is not None:
        examine_counterexample(proof)
