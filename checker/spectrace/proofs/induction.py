"""Runs a proof by induction for `spectrace prove`: asks its queries, and examines a refuted one.

The *plan* lists the *queries*, which each ask the solver whether something bad can happen: an
invariant is false initially, an action breaks it, or has an evaluation error. The answer is
"proved" if it cannot, "refuted" if it can, or "unknown". A proof has three stages: `encode` builds
the formulas (smt/), `solve` asks the queries in parallel, and `explain` examines the first refuted
one.

That gives a *counterexample to induction* (CTI), which starts in a state that need not be
reachable. The explicit-state search looks for that state, to tell a bug in the spec from a missing
lemma (reachability.py).

A time limit or Ctrl-C may end any stage, and the open queries then count as unknown. Invariant: a
property holds only if all its queries are proved.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from functools import partial
from math import inf

from spectrace.core.interface.errors import StopCause, UnsupportedError
from spectrace.core.interface.runtime import (
    Limits,
    MemoryLimitExceeded,
    Meter,
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    perf_counter,
    seconds_left,
    suspend_limits,
)
from spectrace.core.interface.search import Result, Verdict, explore_with_widening, widen
from spectrace.core.interface.spec import InitialOverflowError, Instance, SpecReport, lower
from spectrace.proofs import shares
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.reachability import describe_counterexample, examine_counterexample
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bmc import check as bmc
from spectrace.proofs.smt.cti import find_cti
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.initial import check_initial_values
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.smt.solve import answer_all
from spectrace.proofs.smt.timeouts import MAX_FACTOR, is_counting_work

Ask = Callable[[Query, float | None], Answered]  # answers a query within a time-out

FIRST_TIMEOUT = 2.0  # time-out of the first round: most queries need less
MIN_TURN = 3.0  # seconds; a shorter turn would end most queries in their first attempts
CLOCK_ERROR = 0.05  # seconds by which the solver may end a turn early
LOST_TURN = 2  # time-outs for a query, once another has kept the proof from succeeding


class EncodingTimeout(UnsupportedError):
    """The time limit was reached before there was any query."""


@dataclass
class Attempt:
    """A proof in two parts, between which other work can be done.

    `ask` answers the queries. `finish` examines counterexamples, and first answers the queries if
    `ask` was not called, or was stopped by a limit.
    """

    instance: Instance
    settings: Settings
    on_answer: Callable[[Answered], None] = lambda _: None
    proof: Proof = field(init=False)
    # `proof` may exist before this is true, but then it has no queries.
    is_encoded: bool = field(default=False, init=False)

    def ask(self, share: shares.Share | None = None) -> bool:
        """Answers the queries, within this share of the time that is left after encoding them.

        Returns False if there was no time to encode them. Raises TooLarge.
        """
        try:
            with enforce_deadline(self.settings.end):
                self.encode_once()
        except TimeLimitExceeded:
            if self.is_encoded:  # earlier, so `finish` has to ask the queries
                self.proof.cut_short()
            return False
        if (end := self.settings.end) is not None:
            end = share.end_before(end) if share else end
            self.proof.settings = replace(self.proof.settings, end=end)
        run_stage(self.proof, "solve", self.solve)
        return True

    def encode_once(self) -> None:
        if not self.is_encoded:
            started = perf_counter()
            self.encode()
            self.proof.seconds = {"encode": perf_counter() - started, "solve": 0.0, "explain": 0.0}
            self.is_encoded = True

    def finish(self, end: float | None) -> Proof:
        """Answers the remaining queries, then examines counterexamples.

        `end` replaces the deadline in the settings. It is a value of `perf_counter`, or None for no
        limit. Raises UnsupportedError, TooLarge, and Disagreement, which means a bug in spectrace.
        """
        if self.is_encoded:
            proof = self.proof
            proof.settings = replace(proof.settings, end=end)
            if proof.stopped:  # a limit has made the open queries unknown, so they are asked again
                proof.answered = [answer for answer in proof.answered if answer.status != "unknown"]
                proof.stopped = False
                run_stage(proof, "solve", self.solve)
        else:
            self.settings = replace(self.settings, end=end)
            if not self.ask():
                raise _encoding_timeout_error()
        run_stage(self.proof, "explain", self.explain)
        self.settle()
        return self.proof

    def list_unproved(self, names: Container[str]) -> set[str]:
        """Before `ask`, tries the queries about these properties. Returns those that fail one."""
        self.encode_once()
        failed: set[str] = set()
        for query in list_unanswered(self.proof):
            if query.target and query.target in names and query.target not in failed:
                if (answer := self.try_query(query)).status == "proved":
                    self.proof.answered.append(answer)
                else:
                    failed.add(query.target)
        return failed

    def ask_start(self, ask: Ask) -> None:
        """Asks whether an initial value has an evaluation error, if any can and it is not known
        yet.

        This comes first, as such an error may leave no initial state.
        """
        query = Query(p.START)
        settings = self.proof.settings
        if self.proof.plan.start and all(answer.query != query for answer in self.proof.answered):
            answer = ask(query, cap_timeout(settings.end, settings.timeout))
            self.proof.answered.append(answer)

    # stages of the proof of an instance; UnboundedAttempt overrides them

    def encode(self) -> None:
        limit = self.settings.max_terms
        with Meter(limit).running() if limit else nullcontext():
            self.induction = Induction(self.instance, self.settings.k, self.settings.deadlock)
        self.proof = Proof(
            self.instance,
            self.settings,
            self.induction.plan,
            p.name_actions(self.instance.actions),
            [],
        )

    def try_query(self, query: Query) -> Answered:
        return self.induction.ask(query, cap_timeout(self.settings.end, FIRST_TIMEOUT))

    def solve(self) -> None:
        settings = self.proof.settings
        self.ask_start(self.induction.ask)
        # Without an initial state, induction would prove anything.
        if not self.induction.may_start(start_timeout(settings)):
            self.proof.vacuous = p.NO_START
        elif not self.induction.may_start_in_bound(cap_timeout(settings.end, settings.timeout)):
            self.proof.vacuous = p.NO_START_IN_BOUND
        else:
            ask_all(self.proof, self.induction.ask, self.on_answer)

    def explain(self) -> None:
        _find_counterexample(self.proof, self.induction)

    def settle(self) -> None:
        """Is a hook to adjust the final answers. The proof of one instance needs none.

        A proof for any size keeps "refuted" only for what a finite instance confirms.
        """


def prove(instance: Instance, settings: Settings) -> Proof:
    """Proves an instance. Raises TooLarge, and Disagreement (a bug)."""
    return Attempt(instance, settings).finish(settings.end)


def start_timeout(settings: Settings) -> float:
    """The time-out for asking whether there is an initial state. Raises TimeLimitExceeded."""
    seconds = shares.START.allow(settings.end)
    return min(seconds, settings.timeout or seconds, seconds_left(settings.end))


def widen_for_initial_values(instance: Instance, timeout: float | None) -> Instance:
    """Returns the instance with capacities that hold all initial values. Raises NoInitialValue.

    A *capacity* is the limit on a collection or number that makes its encoding finite. One that was
    inferred, and not declared, can be *widened*.
    """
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
    except (TimeLimitExceeded, KeyboardInterrupt) as stop:
        proof.interrupted |= isinstance(stop, KeyboardInterrupt)
        return False


@contextmanager
def encoding_in_time(settings: Settings) -> Iterator[None]:
    """A context for encoding queries. Raises UnsupportedError at the time limit."""
    try:
        with enforce_deadline(settings.end):
            yield
    except TimeLimitExceeded as error:
        if settings.end is None:
            raise
        raise _encoding_timeout_error() from error


def _encoding_timeout_error() -> EncodingTimeout:
    return EncodingTimeout(
        "time limit reached before the proof obligations were encoded", "increase --time-limit"
    )


def run_stage(proof: Proof, name: str, work: Callable[[], None]) -> None:
    """Runs and times a stage of a proof. At a limit, unanswered queries become unknown."""
    started = perf_counter()
    try:
        if proof.interrupted:  # like a time limit, it ends the later stages too
            raise KeyboardInterrupt
        with enforce_deadline(proof.settings.end):
            work()
    except KeyboardInterrupt:
        proof.interrupted = True
        proof.cut_short()
    except MemoryLimitExceeded:
        proof.cut_short()
    except TimeLimitExceeded:
        if proof.settings.end is None:
            raise
        proof.cut_short()
    finally:
        proof.seconds[name] = proof.seconds.get(name, 0.0) + perf_counter() - started


def ask_all(
    proof: Proof,
    ask: Ask,
    on_answer: Callable[[Answered], None] = lambda _: None,
    attempts: int = 1,
    on_undecided: Callable[[Answered], None] = lambda _: None,
) -> None:
    """Answers every query of the plan that has no answer yet, and adds them to `proof.answered`.

    There are one or two rounds (`_round_timeouts`). In each, the IMPLIED queries come first: an
    invariant that follows from the others needs no further ones. The rest are asked in parallel.
    After a round with a refuted query, the undecided ones stay unknown.

    attempts: how many times `ask` may use up its time-out for one query.
    on_undecided: is called at once for each query that a round leaves undecided.
    """

    def record(answer: Answered) -> None:
        proof.answered.append(answer)
        on_answer(answer)

    settings = proof.settings
    plan = proof.plan
    for seconds in _round_timeouts(settings.timeout):
        for query in list_implications(proof):
            answer = ask(query, cap_timeout(settings.end, seconds))
            if answer.status != "unknown" or seconds == settings.timeout:
                record(answer)
        todo = list_unanswered(proof)
        # A query that takes longer than this in all has its worker killed.
        limit = None if seconds is None else seconds * attempts * MAX_FACTOR
        undecided = []
        for answer in ask_in_turns(proof, todo, ask, seconds, limit, on_undecided):
            # Before the last round, an undecided query gets another try.
            if answer.status == "unknown" and seconds != settings.timeout:
                undecided.append(answer)
            else:
                record(answer)
        if proof.status("refuted"):
            for answer in undecided:
                record(answer)
            break
    order = {q: i for i, q in enumerate(plan.rest(proof.implied))}
    # An invariant that is implied after all needs none of its earlier answers.
    proof.answered = [x for x in proof.answered if x.query in order or x.query.kind == p.IMPLIED]
    proof.answered.sort(key=lambda answer: order.get(answer.query, -1))
    if proof.status("unknown"):
        # This raises TimeLimitExceeded if the time is up. `run_stage` then marks the proof as
        # stopped, so that `finish` can resume it.
        seconds_left(settings.end)


def ask_in_turns(
    proof: Proof,
    queries: list[Query],
    ask: Ask,
    seconds: float | None,
    limit: float | None,
    on_undecided: Callable[[Answered], None],
    is_brief: bool = False,
) -> Iterator[Answered]:
    """Yields an answer to each query, and lets none use up the time of the others.

    Each gets a *turn*: an equal part of the time limit. Those that need more share what is left
    afterwards. Once the caller has recorded an undecided query, the proof cannot succeed, and so
    each of the others gets a single short turn.

    seconds: the time-out for `ask`. limit: the seconds after which a worker is killed.
    is_brief: each gets one turn, which also leaves time for the unanswered queries not among these.
    """
    settings = proof.settings
    pending = list(queries)
    while pending:
        is_lost = bool(proof.status("unknown"))
        rivals = list_unanswered(proof) if is_brief else pending
        turn = _choose_turn(settings.end, len(rivals), seconds if is_lost else None)
        take_turn = partial(_take_turn, proof, ask, seconds, turn)
        for answer in answer_all(
            list(pending), take_turn, settings.jobs, limit, settings.end, settings.memory
        ):
            if answer.seconds:
                proof.tried_queries.add(answer.query)
            is_open = answer.status == "unknown"
            if is_open:
                on_undecided(answer)
            if is_brief or is_lost or not is_open or answer.seconds < turn:
                pending.remove(answer.query)
                yield answer
            if is_open and not is_lost and proof.status("unknown"):
                break


def _choose_turn(end: float | None, queries: int, lost_timeout: float | None) -> float:
    """Returns the seconds of a turn; inf if it lasts until the deadline."""
    if is_counting_work():
        return inf
    left = end - perf_counter() if end else inf
    turn = min(max(MIN_TURN, left / queries), max(MIN_TURN, LOST_TURN * (lost_timeout or inf)))
    return turn if turn < left else inf


def _take_turn(
    proof: Proof, ask: Ask, seconds: float | None, turn: float, query: Query
) -> Answered:
    if turn == inf:
        return ask_within(ask, seconds, proof.settings.end, query)
    started = perf_counter()
    end = min(started + turn, proof.settings.end or inf)
    with proof.encoding.ending_at(end) if proof.encoding else nullcontext():
        answer = ask_within(ask, seconds, end, query)
    is_cut = answer.status == "unknown" and perf_counter() > started + turn - CLOCK_ERROR
    return replace(answer, seconds=max(turn, answer.seconds)) if is_cut else answer


def list_unanswered(proof: Proof) -> list[Query]:
    """Returns the queries that have no answer yet, other than the IMPLIED ones."""
    answered = {answer.query for answer in proof.answered}
    queries = [query for query in proof.list_requested() if query not in answered]
    # A POSSIBLE query asks whether an action can be enabled at all. The proof does not need it.
    return [q for q in queries if q.kind != p.POSSIBLE or proof.settings.finds_dead_actions]


def list_implications(proof: Proof) -> Iterator[Query]:
    """Yields the IMPLIED queries that have no answer, and could save others.

    Each depends on the answers before it, so record an answer before taking the next.
    """
    asked = {answer.query.target for answer in proof.answered if answer.query.kind == p.IMPLIED}
    unproved = {query.target for query in list_unanswered(proof)}
    for name in proof.plan.maybe_implied:
        if name in unproved - asked:
            yield proof.plan.implied(name, proof.implied)


def ask_within(ask: Ask, seconds: float | None, end: float | None, query: Query) -> Answered:
    try:
        return ask(query, cap_timeout(end, seconds))
    except TimeLimitExceeded:
        return Answered(query, "unknown", 0.0)


def _round_timeouts(timeout: float | None) -> list[float | None]:
    """The time-outs of the rounds.

    A short first round may refute the proof, and then the slow queries are not needed.
    """
    if timeout is not None and timeout <= FIRST_TIMEOUT:
        return [timeout]
    return [FIRST_TIMEOUT, timeout]


def check_base_case(instance: Instance, settings: Settings) -> tuple[Instance, Result]:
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
        instance, base = check_base_case(proof.instance, settings)
        if base.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        if base.trace is not None:
            proof.counterexample = SpecReport(instance, base, settings.deadlock).explain()
            return
        # Reaching the depth is success. Any other stop leaves the base case undecided.
        is_open = base.verdict is Verdict.UNKNOWN and base.stopped_by not in (StopCause.DEPTH, None)
        if is_open or instance is not proof.instance:  # then the steps were proved for less room
            proof.answered.append(Answered(Query(p.INITIALLY), "unknown", base.seconds["total"]))
    refuted = proof.status("refuted")
    if not refuted:
        return
    seconds_left(settings.end)
    share = shares.MINIMAL_STATE
    timeout = share._replace(seconds=settings.timeout or share.seconds).allow(settings.end)
    if cti := find_cti(induction, refuted[0].query, timeout):
        describe_counterexample(proof, proof.instance, cti)
        examine_counterexample(proof)
