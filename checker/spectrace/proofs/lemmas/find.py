"""Runs `prove --find-lemmas`: tries the proof, searches for lemmas, and explains a failure.

An invariant is often true but not inductive, and then needs further invariants, the lemmas.
rounds.py searches for them, and hands them to the prover of written lemmas.

If there is no proof in the end, the user should still get something to go on with: the lemmas that
are inductive so far, and a counterexample to induction (*CTI*) in spite of them. So parts of the
time limit are held back for these. Of two minutes, the search gets at most 105 seconds.

A query's `target` is the invariant that it is about. An `Attempt` (../induction.py) makes a `Proof`
in two parts: `ask` encodes and answers the queries, and `finish` examines the counterexamples. If
`proof.stopped` is set, `finish` first asks the unknown queries again, so this module clears that
flag to save the time. `proof.counterexample` is a real violation, from an initial state;
`proof.cti` need not be reachable.

Every `end` is a deadline on the clock `perf_counter`.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from math import inf

from spectrace.core.interface.errors import recording_bugs
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
)
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import Instance
from spectrace.proofs import shares
from spectrace.proofs.abstraction import OF_ORDER
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.induction import Attempt, EncodingTimeout, list_unanswered
from spectrace.proofs.lemmas.gaps import describe_gaps, name_blocking_range
from spectrace.proofs.lemmas.obstacles import show_as_met, show_smallest
from spectrace.proofs.lemmas.proving import ask_until_unproved, make_attempt
from spectrace.proofs.lemmas.result import (
    ARTEFACT,
    BUG,
    INEXPRESSIBLE,
    INTERRUPTED,
    OUT_OF_MEMORY,
    OUT_OF_TIME,
    OUT_OF_WORK,
    STOPPED,
    SWAMPED,
    VIOLATED,
    FoundLemmas,
)
from spectrace.proofs.lemmas.rounds import LemmaSearch
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.lemmas.solver import UNSUPPORTED
from spectrace.proofs.lemmas.status import Status
from spectrace.proofs.lemmas.suspects import add_suspects
from spectrace.proofs.proof import Proof, Settings, make_unencoded_proof
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.smt.work import OutOfWork, charging
from spectrace.proofs.walks import find_violation, may_walk

SETBACKS = (TimeLimitExceeded, MemoryLimitExceeded, *UNSUPPORTED)  # end only one part of the report
MAX_TRIED = 60  # queries that are tried before the walks; the proof asks them again
MAX_ANNOUNCED = 2  # the most gaps (`FoundLemmas.gaps`) that are announced before the search
SLOW_ENCODING = "the instance takes too long to encode; --unbounded often needs less time"
INTERRUPTED_SECONDS = 10.0  # after Ctrl-C, to sort out the lemmas, and again to prove them


def prove_with_search(
    instance: Instance, settings: Settings, unbounded: bool, status: Status
) -> tuple[Proof, FoundLemmas | None]:
    """Tries the proof as it is, and searches for lemmas if that fails.

    Returns the proof to report, and the result of the search; the latter is None if the spec has no
    initial state. If the lemmas are not enough, the proof is a failed one: that with the lemmas
    found so far, or else the first attempt, without any.
    """
    end = settings.end or shares.WITH_SEARCH.end_before(None)
    if unbounded:  # capacities only limit its counterexamples, and small ones are found sooner
        instance = SizeChooser(instance).narrow(instance)
    # The spec may need no new lemma.
    first = make_attempt(
        instance, replace(settings, end=shares.FIRST_PROOF.end_before(end)), unbounded
    )
    # Without the walks, the samples of the search find most violations too.
    walks = may_walk(settings) and not settings.is_explored
    walks = walks and not (unbounded and _is_proved_at_once(first))  # they take long to compile
    if walks and (violation := find_violation(instance, replace(settings, end=end))):
        first.encode_once()
        first.proof.counterexample = violation
        return first.proof, FoundLemmas(failure=VIOLATED, violation=violation)
    if ask_until_unproved(first):
        if first.proof.vacuous:
            return first.proof, None
        if first.proof.verdict is Verdict.HOLDS:
            return first.proof, FoundLemmas(proof=first.proof)
        if first.proof.interrupted:
            return first.finish(end), FoundLemmas(failure=INTERRUPTED)

    # Search, but keep some time for explaining a failure.
    remaining = end - perf_counter()
    reserved = max(shares.AFTER_SEARCH.allow(end), shares.AFTER_LONG_SEARCH.allow(end))
    finder = Finder(instance, settings, unbounded, remaining - reserved, status=status)
    if gaps := describe_gaps(instance.model)[:MAX_ANNOUNCED]:
        status.announce(f"searching for lemmas, which cannot express {'; '.join(gaps)}")
    if unbounded:
        finder.settled = _list_settled(first.proof) if first.is_encoded else set()
    search = finder.run()
    if search.proof is not None:
        return search.proof, search
    if settings.lemma_work:
        end = shares.AFTER_WORK.end_before(end)
    proof = _choose_failed_proof(first, finder, end)
    _conclude(proof, finder)
    return proof, search


def _is_proved_at_once(attempt: Attempt) -> bool:
    """Does a short try prove each query of a small proof?"""
    with suppress(TimeLimitExceeded), enforce_deadline(attempt.settings.end):
        attempt.encode_once()
        queries = [x for x in list_unanswered(attempt.proof) if x.kind not in (p.POSSIBLE, p.START)]
        answers = (attempt.try_query(x).status for x in queries)
        return len(queries) <= MAX_TRIED and all(x == "proved" for x in answers)
    return False


def _choose_failed_proof(first: Attempt, finder: Finder, end: float) -> Proof:
    """The user normally sees a second attempt, with the lemmas found so far."""
    search = finder.result
    if search.failure == INTERRUPTED:
        end = min(end, perf_counter() + INTERRUPTED_SECONDS)
    is_explainable = first.is_encoded and search.failure != INTERRUPTED
    if is_explainable and search.is_out_of_time and isinstance(first, UnboundedAttempt):
        # The rest of the time may not suffice to encode the spec again with the lemmas.
        first.secure_counterexample(end)
    # `has_state`: the first attempt, for any size, has a CTI in a finite instance. That is enough
    # to show if time is short and there are no lemmas to add.
    has_state = is_explainable and bool(first.proof.confirmed)
    proof = None
    if search.lemmas or not (has_state and search.is_out_of_time):
        proof = finder.explain_failure(end)
    # Fall back on the first attempt if there is no second, or if the second says nothing
    # (`is_silent`) while the first has a CTI or shows that the user's own sizes are inductive
    # (`is_helpful`). Its CTI may break the lemmas, so the report says that it does not assume them.
    is_silent = proof and proof.verdict is Verdict.UNKNOWN and not proof.is_inductive_as_configured
    is_helpful = has_state or (is_explainable and first.proof.is_inductive_as_configured)
    if proof is None or (is_helpful and is_silent and not proof.interrupted):
        if has_state:
            first.proof.stopped = False  # so `finish` skips the other queries, which take long
        search.are_assumed = False
        if search.failure == INTERRUPTED and first.is_encoded:
            first.proof.interrupted = True
        try:
            proof = first.finish(end)
        except EncodingTimeout:  # the lemmas must not be lost
            proof = make_unencoded_proof(first.instance, first.settings, finder.unbounded)
            proof.cut_short()
            proof.answered = proof.answered or [Answered(Query(p.INITIALLY), "unknown", 0.0)]
            search.advice = "" if finder.unbounded else SLOW_ENCODING
        if proof.verdict is Verdict.HOLDS:
            search.lemmas = []
        else:
            finder.add_counterexample(proof, end)
    proof.interrupted |= search.failure == INTERRUPTED
    return proof


def _conclude(proof: Proof, finder: Finder) -> None:
    """Completes the result of a failed search by what the last attempt has shown."""
    search, instance = finder.result, finder.instance
    if finder.can_use_order and proof.artefact.endswith(OF_ORDER):
        proof.artefact = ""  # the lemmas so far name no channel, but further ones may
    # With the extra time, the attempt may have ended in a proof or a real violation after all.
    if proof.verdict is Verdict.HOLDS:
        search.proof = proof
        search.failure = ""
    elif proof.counterexample is not None:
        search.lemmas, search.candidates = [], []
        if proof.counterexample is not search.violation or not search.failure.startswith(VIOLATED):
            search.failure = VIOLATED  # without its sizes, since the trace has others
    elif artefact := finder.artefact or proof.artefact:
        proof.artefact = artefact
        search.failure = ARTEFACT
    else:
        search.open = [_describe_obligation(proof, x.query) for x in proof.status("refuted")]
        add_suspects(proof)
        search.suspects = proof.suspects
        search.gaps = describe_gaps(instance.model, proof.relevant) if proof.cti else []
        search.advice = name_blocking_range(proof) or search.advice


def _list_settled(proof: Proof) -> set[str]:
    """Returns the claims that the proof has shown for all actions, and that so need no lemma."""
    proved = {answer.query for answer in proof.status("proved")}
    unproved = {x.target for x in proof.plan.rest(proof.implied) if x not in proved}
    return {x.name for x in proof.instance.properties} - unproved


def _describe_obligation(proof: Proof, query: Query) -> str:
    """What a query should establish, in words."""
    action = "" if query.action is None else proof.actions[query.action]
    texts = {
        p.INITIALLY: f"{query.target} holds initially",
        p.PRESERVED: f"{action} preserves {query.target}",
        p.STEP: f"{action} satisfies {query.target}",
        p.FAULT: f"{action} has no evaluation error",
        p.DEADLOCK: "there is no deadlock",
    }
    return texts.get(query.kind, f"{query.target or 'the initial state'} has no evaluation error")


class Finder(LemmaSearch):
    """A search that keeps to its limits, and that has something to show after a failure."""

    def run(self) -> FoundLemmas:
        """Looks for lemmas until there is a proof. Raises NotEncodable."""
        self.result.failure = BUG  # unless the search returns
        try:
            with (
                enforce_deadline(self.end),
                charging(self.settings.lemma_work),
                recording_bugs(self.result.internal_errors, "search for lemmas"),
            ):
                self.result.failure = self._search()
        except OutOfWork:
            self.result.failure = OUT_OF_WORK
            self.last_end = shares.SALVAGE_AFTER_WORK.end_before(self.last_end)
        except TimeLimitExceeded:
            self.result.failure = OUT_OF_TIME
        except MemoryLimitExceeded:
            self.result.failure = OUT_OF_MEMORY
        except KeyboardInterrupt:
            self.result.failure = INTERRUPTED
            self.last_end = min(self.last_end, perf_counter() + INTERRUPTED_SECONDS)
        if self.result.proof is None:
            self.status.activity = "no proof was found; collecting what is known so far"
            try:
                self._salvage()
            except KeyboardInterrupt:
                self.result.failure = INTERRUPTED
        self.result.seconds = perf_counter() - self.started
        return self.result

    def explain_failure(self, end: float) -> Proof | None:
        """Returns the failed proof with the lemmas found so far, and with its counterexample.

        Returns None if the time runs out.
        """
        try:
            attempt = self._keep_proved(shares.PARTIAL_LEMMAS.end_before(end))
            attempt.settings = replace(attempt.settings, end=end)
            if not attempt.ask(shares.FAILED_PROOF):
                return None
        except SETBACKS:
            return None
        except KeyboardInterrupt:
            self.result.failure = INTERRUPTED
            return None
        if isinstance(attempt, UnboundedAttempt):
            # If the solver ran out of time, look for a CTI before `finish` lets it resume.
            attempt.secure_counterexample(end)
        if attempt.proof.status("refuted"):
            attempt.proof.stopped = False  # the rest of the time is for the counterexample
        if self.result.failure == SWAMPED and isinstance(attempt, UnboundedAttempt):
            attempt.small_share = shares.SMALL._replace(seconds=inf)  # it is slow to encode
        proof = attempt.finish(end)
        if proof.counterexample and proof.counterexample.result.property in self.result.names:
            # That is no fault of the lemma, which holds only as long as the invariants do.
            self.result.lemmas = []
            return None
        self.add_counterexample(proof, end)
        return proof

    def add_counterexample(self, proof: Proof, end: float) -> None:
        """Gives a failed proof the violation or the CTI that the search has met."""
        proof.counterexample = proof.counterexample or self.result.violation
        search = self.search
        if proof.counterexample or proof.verdict is Verdict.HOLDS:
            return
        if not (search and search.obstacle) or self.setup.real_numbers:
            return
        try:
            if not proof.cti or self.result.failure == INEXPRESSIBLE:
                with suppress(*SETBACKS), enforce_deadline(end):
                    show_smallest(proof, search.obstacle, search.clauses, end)
            is_explained = proof.cti or proof.is_inductive_as_configured
            if not is_explained and self.setup.given is self.instance:
                with suppress(*SETBACKS):
                    self.result.are_assumed &= not show_as_met(proof, search.obstacle)
        except KeyboardInterrupt:
            proof.interrupted = True

    def _salvage(self) -> None:
        """Selects the lemmas that seem inductive. The prover decides, in `_keep_proved`."""
        self.result.lemmas = []
        if self.search is None or self.result.failure.startswith((VIOLATED, BUG)):
            return
        self.search.solvers[0].end = self.last_end
        with suppress(*SETBACKS):
            if self.result.failure in STOPPED:
                self._write(self.search.list_current())
                self.result.candidates = self.result.conditions
                self.result.lemmas, self.are_inductive = [], True
                self._write_finished([])  # in case the time does not suffice
                with enforce_deadline(self.last_end):
                    self._write_finished(self.search.list_inductive())
                return
            self._write(self.search.list_simplest())  # in case the time does not suffice
            with enforce_deadline(self.last_end):
                self._write(self.search.list_inductive())
