"""Runs `prove --find-lemmas`: tries the proof, searches for lemmas, and explains a failure.

An invariant is often true but not inductive, and then needs further invariants, the *lemmas*. The
search (search.py) samples the states of small instances, and finds *clauses*, quantified
disjunctions, that complete their proofs. For any size, a spec with handlers is also searched for
lemmas about whole messages (messages/). The prover of written lemmas judges both (proving.py).

Clauses that suffice in small instances may fail in a proof for any size (`unbounded`). A series of
remedies is then tried, such as larger instances, and finally a search without the lemma that
failed. See `Finder._prove_any_size`.

If there is no proof in the end, the user should still get something to go on with: the lemmas that
are inductive so far, and a counterexample to induction (*CTI*) in spite of them. So parts of the
time limit are held back for these.

A proof consists of *queries* to the solver, such as "does this action preserve that invariant?",
where the invariant is the query's `target`. Each ends as "proved", "refuted" or "unknown". An
`Attempt` (../induction.py) makes a `Proof` in two parts: `ask` encodes and answers the queries, and
`finish` examines the counterexamples. If `proof.stopped` is set, `finish` first asks the unknown
queries again, so this module clears that flag to save the time. `proof.counterexample` is a real
violation, from an initial state; `proof.cti` need not be reachable.

Every `end` is a deadline on the clock `perf_counter`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from itertools import chain
from math import inf
from time import sleep

from spectrace.core.interface.errors import STOPS, BindError, SpecErrors
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    Progress,
    TimeLimitExceeded,
    can_fork,
    enforce_deadline,
    enforce_limits,
    perf_counter,
    seconds_left,
    start_side_task,
    suspend_limits,
)
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import Instance, SpecReport, bind, ir, types
from spectrace.proofs.abstraction import find_artefact
from spectrace.proofs.any_size import UnboundedAttempt, prepare
from spectrace.proofs.induction import FIRST_TIMEOUT
from spectrace.proofs.lemmas.atoms import Atom
from spectrace.proofs.lemmas.backward import Inexpressible, Swamped
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.families import find_thresholds
from spectrace.proofs.lemmas.flow import without_unused
from spectrace.proofs.lemmas.gaps import GENERAL_GAP, describe_gaps
from spectrace.proofs.lemmas.instances import find_int_range
from spectrace.proofs.lemmas.messages.find import MessageFinder
from spectrace.proofs.lemmas.messages.instances import can_search
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
)
from spectrace.proofs.lemmas.polarity import keep_encodable
from spectrace.proofs.lemmas.proving import SECONDS, LemmaProver, ask_until_unproved, make_attempt
from spectrace.proofs.lemmas.result import (
    ARTEFACT,
    INEXPRESSIBLE,
    INTERRUPTED,
    LARGE_NUMBERS,
    NO_INSTANCE,
    OUT_OF_MEMORY,
    OUT_OF_TIME,
    OVERFITTED,
    SWAMPED,
    UNPROVED,
    VIOLATED,
    FoundLemmas,
)
from spectrace.proofs.lemmas.scaling import list_copies, replace_numbers
from spectrace.proofs.lemmas.search import ClauseSearch, Violated
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.lemmas.suspects import add_suspects
from spectrace.proofs.lemmas.vocabulary import Vocabulary
from spectrace.proofs.lemmas.writing import write_clause
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.reachability import (
    describe_counterexample,
    examine_counterexample,
    search_counterexample,
)
from spectrace.proofs.sizes import format_sizes, open_sizes
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

HEAD_START = 3.0  # seconds for lemmas about whole messages, before a second core tries the others
SHORT_TRY = 4.0  # seconds for those others, if there is no second core
SERIAL_SHARE = 1 / 3  # of the time; after that they get a full try
SERIAL_SECONDS = 20.0  # if that is more
FIRST_PROOF_SHARE = 0.4  # of the time, at most, for a proof without new lemmas
EXPLAIN_SECONDS = 15.0  # kept for showing what is missing after a failure
EXPLAIN_SHARE = 0.1  # of the time, if that is more
CTI_SHARE = 0.35  # of that, at least, for a counterexample after the lemmas are proved
PATIENT_SHARE = 0.5  # of the remaining time, for a proof with long time-outs
MAX_EXACT_SIZE = 8  # an instance with a larger sort is at first searched through smaller ones
MAX_REFUTATIONS = 5  # refuted proofs for any size of a spec with counters, until OVERFITTED
MAX_BANS = 4  # lemmas that are banned from the search as a last remedy, until UNPROVED
MAX_ANNOUNCED = 2  # the most gaps (`FoundLemmas.gaps`) that are announced before the search
INTERRUPTED_SECONDS = 5.0  # after Ctrl-C, for sorting out the lemmas, and again for their proof


def prove_with_search(
    instance: Instance,
    settings: Settings,
    unbounded: bool,
    progress: Callable[[Progress], None] | None = None,
) -> tuple[Proof, FoundLemmas | None]:
    """Tries the proof as it is, and searches for lemmas if that fails.

    Returns the proof to report, and the result of the search; the latter is None if the spec has no
    initial state. If the lemmas are not enough, the proof is a failed one: that with the lemmas
    found so far, or else the first attempt, without any.
    """
    now = perf_counter()
    end = settings.end or now + SECONDS
    if unbounded:  # capacities only limit its counterexamples, and small ones are found sooner
        instance = SizeChooser(instance, unbounded).narrow(instance)
    # The spec may need no new lemma.
    first = make_attempt(
        instance, replace(settings, end=now + (end - now) * FIRST_PROOF_SHARE), unbounded
    )
    if ask_until_unproved(first):
        if first.proof.vacuous:
            return first.proof, None
        if first.proof.verdict is Verdict.HOLDS:
            return first.proof, FoundLemmas(proof=first.proof)
        if first.proof.interrupted:
            return first.finish(end), FoundLemmas(failure=INTERRUPTED)

    # Search, but keep some time for explaining a failure.
    remaining = end - perf_counter()
    reserved = max(min(EXPLAIN_SECONDS, remaining / 3), remaining * EXPLAIN_SHARE)
    finder = Finder(instance, settings, unbounded, remaining - reserved)
    if progress and not finder.messages and (gaps := describe_gaps(instance.model, ())):
        note = f"searching for lemmas, which cannot express {'; '.join(gaps[:MAX_ANNOUNCED])}"
        progress(Progress(0, 0, 0, 0, perf_counter() - now, 0, note=note))
    if unbounded:
        finder.settled = _list_settled(first.proof) if first.is_encoded else set()
    search = finder.run()
    if search.proof is not None:
        return search.proof, search

    # The search has failed. The user normally sees a second attempt, with the lemmas found so far.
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
    # (`is_helpful`). But its CTI may break the lemmas, which only the report for TLA+ checks.
    is_silent = proof and proof.verdict is Verdict.UNKNOWN and not proof.is_inductive_as_configured
    is_helpful = has_state or (is_explainable and first.proof.is_inductive_as_configured)
    is_helpful &= settings.is_translated or not search.lemmas
    if proof is None or (is_helpful and is_silent and not proof.interrupted):
        if has_state:
            first.proof.stopped = False  # so `finish` skips the other queries, which take long
        search.are_assumed = False
        if search.failure == INTERRUPTED and first.is_encoded:
            first.proof.interrupted = True
        proof = first.finish(end)
        if proof.verdict is Verdict.HOLDS:
            search.lemmas = []
    # With the extra time, the attempt may have ended in a proof or a real violation after all.
    proof.interrupted |= search.failure == INTERRUPTED
    if proof.verdict is Verdict.HOLDS:
        search.proof = proof
        search.failure = ""
    elif proof.counterexample is not None:
        search.lemmas = []
        if search.failure.startswith(VIOLATED) and proof.counterexample is not search.violation:
            search.failure = VIOLATED  # without its sizes, since the trace has others
    elif artefact := finder.artefact or proof.artefact:
        proof.artefact = artefact
        search.failure = ARTEFACT
    else:
        search.open = [_describe_obligation(proof, x.query) for x in proof.status("refuted")]
        add_suspects(proof)
        search.suspects = proof.suspects
        search.gaps = describe_gaps(instance.model, search.suspects, bool(finder.messages))
        if search.failure in (INEXPRESSIBLE, OVERFITTED, SWAMPED) and not search.gaps:
            search.gaps = [GENERAL_GAP]
    return proof, search


def _list_settled(proof: Proof) -> set[Query]:
    """Returns the goals that the proof has shown for all actions, and that so need no new lemma.

    A goal is a query without its action, such as "Safe is preserved". `plan.rest(implied)` lists
    the queries to prove, without those of the invariants in `implied`, which follow from the
    others.
    """
    proved = {answer.query for answer in proof.status("proved")}
    unproved = {replace(x, action=None) for x in proof.plan.rest(proof.implied) if x not in proved}
    return {replace(x, action=None) for x in proof.plan.rest(frozenset())} - unproved


def _describe_obligation(proof: Proof, query: Query) -> str:
    """What a query should establish, in words."""
    action = "" if query.action is None else proof.actions[query.action]
    texts = {
        p.INITIALLY: f"{query.target} holds initially",
        p.PRESERVED: f"{action} preserves {query.target}",
        p.STEP: f"{action} satisfies {query.target}",
        p.FAULT: f"{action} has no spec fault",
        p.DEADLOCK: "there is no deadlock",
    }
    return texts.get(query.kind, f"{query.target or 'the initial state'} has no spec fault")


def _describe_violation(instance: Instance) -> str:
    sizes = format_sizes(open_sizes(instance))
    return f"{VIOLATED} at {sizes}" if sizes else VIOLATED


class Finder(LemmaProver):
    """One search for lemmas, for an instance or (unbounded) for any size.

    `instance` is what the user wants proved. `sizes` chooses the small instances to search, from
    `sizes.given`, which is `instance` or a simplified copy of it. The first small instance is the
    *main* one, which decides what conditions a clause can use. Proofs always use the real spec.

    `search.level` numbers the *languages* of clauses, from 0; each allows more complex clauses than
    the one before. The search raises `Inexpressible` if no clause of its language excludes some
    CTI, `Swamped` if there are too many CTIs, and `Violated` if a sampled state violates a
    property.
    """

    def __post_init__(self) -> None:
        super().__post_init__()
        self.sizes = SizeChooser(self.instance, self.unbounded)
        # If a copy with smaller numbers is searched, the spec's number for each of these.
        self.real_numbers: dict[int, int] = {}
        self.search: ClauseSearch | None = None
        self.names: dict[str, Clause] = {}  # the lemmas of the result by name, the simplest first
        self.artefact: str | None = None  # the result of `find_artefact`, once it was asked
        self.settled: set[Query] = set()  # goals that small instances need not prove again
        self.forked: FoundLemmas | None = None  # the result of this search, if a fork has run it
        self.messages: MessageFinder | None = None
        if self.unbounded and not self.settings.fixes_sizes and can_search(self.instance):
            result = FoundLemmas(statistics=self.result.statistics)
            self.messages = MessageFinder(self.instance, self.settings, True, self.seconds, result)

    def run(self) -> FoundLemmas:
        """Looks for lemmas until there is a proof. Raises NotEncodable."""
        try:
            with enforce_deadline(self.end):
                self.result.failure = self._search() or ""
        except TimeLimitExceeded:
            self.result.failure = OUT_OF_TIME
        except MemoryLimitExceeded:
            self.result.failure = OUT_OF_MEMORY
        except KeyboardInterrupt:
            self.result.failure = INTERRUPTED
            self.last_end = min(self.last_end, perf_counter() + INTERRUPTED_SECONDS)
        if self.result.proof is None:
            try:
                self._salvage()
            except KeyboardInterrupt:
                self.result.failure = INTERRUPTED
        if self.search and not (self.result.can_be_written or self.settings.is_translated):
            self._make_storable()
        if self.messages:
            self.result.internal_errors = self.messages.result.internal_errors
        self.result.seconds = perf_counter() - self.started
        return self.result

    def _make_storable(self) -> None:
        """Rewrites the lemmas without infinite types, unless that loses their proof."""
        original = self.result.lemmas
        end = self.last_end if self.result.proof else None  # `_salvage` may have used up the time
        with suppress(*STOPS, SpecErrors, BindError, NotEncodable), enforce_deadline(end):
            self._name_lemmas(list(self.names.values()), finite=True)
            if self.result.proof is None:
                self._instance_with_lemmas()  # raises if they are ill-typed
                return
            if self._prove(replace(self.settings, end=self.last_end)).verdict is Verdict.HOLDS:
                return
        self.result.lemmas = original

    def _search(self) -> str | None:
        """Returns the reason why there is no proof, or None if one was found."""
        if not self.unbounded:
            return self._search_copy()
        if self.messages is None:
            return self._search_copies()
        failure = self._search_both(self.messages)
        if self.messages.result.proof:
            self.result = self.messages.result
        return None if self.result.proof else failure

    def _search_both(self, messages: MessageFinder) -> str | None:
        """Tries lemmas about whole messages, and those with a variable for each field.

        The former usually succeed soon, so they get a head start. Then a second core begins with
        the latter, or else the two take turns.
        """
        if self.settings.jobs > 1 and can_fork() and self.settings.memory is None:
            self._run_with_fork(messages, 0 if self._is_consensus else HEAD_START)
        elif not self._is_consensus:
            self._take_turns(messages)
        if self.result.proof or messages.result.proof:
            return None
        if violation := self._confirm_violation(messages):
            return violation
        if self.forked and not self.forked.failure:
            self.result = replace(self.forked)
            return None if self._prove(self.settings).verdict is Verdict.HOLDS else UNPROVED
        if self.forked and not self.forked.is_final:
            return self.forked.failure
        # A fork cannot hand over a violation, so that is found again.
        self.result.failure = self._search_copies() or ""
        if self.result.is_final or messages.violated:
            return self.result.failure
        messages.run_until(inf)
        return self._confirm_violation(messages) or self.result.failure

    def _confirm_violation(self, messages: MessageFinder) -> str | None:
        """The walks have more faults than the instance, and may ignore the order of messages."""
        if messages.violated and (report := self._explore(messages.violated)):
            self.result.violation = report
            return _describe_violation(messages.violated)
        return None

    def _copy_without_messages(self, settings: Settings) -> Finder:
        """Returns a new search for lemmas about fields, whose result comes before `end`."""
        finder = Finder(self.instance, settings, True, seconds_left(self.end))
        finder.messages, finder.settled = None, self.settled
        return finder

    def _take_turns(self, messages: MessageFinder) -> None:
        """The search for lemmas about fields cannot pause, so its first turn is a short try."""
        share = max(SERIAL_SECONDS, self.seconds * SERIAL_SHARE)
        with suppress(TimeLimitExceeded), enforce_deadline(self.started + 1.5 * share):
            if messages.run_until(self.started + HEAD_START):
                return
            finder = self._copy_without_messages(self.settings)
            with suppress(TimeLimitExceeded), enforce_deadline(perf_counter() + SHORT_TRY):
                finder.run()
            if finder.result.failure == INTERRUPTED:
                raise KeyboardInterrupt
            if finder.result.proof and finder.result.seconds:  # these are set at its very end
                self.result = finder.result
            else:
                messages.run_until(self.started + share)

    @property
    def _is_consensus(self) -> bool:
        """Does it look like Paxos, whose lemmas have more variables than whole messages allow?"""
        has_quorums = self.model.quorums or find_thresholds(self.model)
        return bool(has_quorums) and self.instance.network == "set"

    def _run_with_fork(self, messages: MessageFinder, head_start: float) -> None:
        """Runs both searches until one is final or both have failed, and sets `forked`."""
        shared = messages.settings = replace(self.settings, jobs=self.settings.jobs // 2)

        def search_fields() -> FoundLemmas:
            sleep(head_start)
            return replace(self._copy_without_messages(shared).run(), proof=None, violation=None)

        def is_fork_final() -> bool:
            self.forked = self.forked or wait(block=False)
            if self.forked:
                messages.settings = self.settings
            return self.forked is not None and self.forked.is_final

        with ExitStack() as forks:
            with suspend_limits():
                wait = forks.enter_context(start_side_task(search_fields))
            with suppress(TimeLimitExceeded), enforce_limits(None, None, is_fork_final):
                messages.run_until(inf)
            if not (messages.result.proof or messages.violated):
                seconds_left(self.end)  # raises if it was not the fork that has ended the block
                if perf_counter() > self.started + head_start:
                    self.forked = self.forked or wait()

    def _search_copies(self) -> str | None:
        """Searches for lemmas with a variable for each field.

        Simpler copies of the spec come first: without the variables that only record history
        (flow.py), or with smaller numbers (scaling.py).
        """
        # Each copy is a pair of an instance and its `real_numbers`, the quickest to search first.
        # If the spec has very many terms (`is_crowded`), the first is also tried with fewer
        # variables.
        copies = list(list_copies(self.instance, self.sizes.needs_high_limits))
        if self.sizes.is_crowded and (smaller := without_unused(copies[0][0])) is not copies[0][0]:
            copies.insert(0, (smaller, copies[0][1]))
        for copy, numbers in copies:
            self.real_numbers = numbers
            if copy is not self.sizes.given:
                self.sizes = SizeChooser(copy, self.unbounded, bool(numbers))
            failure = self._search_copy()
            # Only after the other failures is the next copy, which is closer to the real spec,
            # tried.
            if failure in (None, INEXPRESSIBLE, SWAMPED):
                break
        return failure

    def _search_copy(self) -> str | None:
        """Searches the spec of `self.sizes`. Returns the reason why there is no proof, or None."""
        search = self._start_search()
        self.search = search
        try:
            if not search.add_main_instance(self._main_instances(), self.sizes.smallest()):
                return NO_INSTANCE
            main = search.instances[0].small.instance
            self.result.sizes = format_sizes(open_sizes(main))
            if not self.unbounded:
                return self._prove_instance(search)
            # Neighbours vary the sizes, to refute clauses that hold only by accident. A large spec
            # gets them later, after a failed proof.
            if not (search.is_large or self.sizes.has_wide_slots):
                search.add_instances(self.sizes.neighbours(main))
            return self._prove_any_size(search, main)
        except Violated as violated:
            if self.real_numbers:
                return LARGE_NUMBERS
            self.result.violation = self.result.violation or self._explore(violated.instance)
            return _describe_violation(violated.instance)
        except Inexpressible:
            # A search takes a focus after being swamped: its clauses may then mention only what
            # the failed step reads. So not all lemmas have been tried.
            return SWAMPED if search.has_focus else INEXPRESSIBLE
        except Swamped:
            return SWAMPED

    def _start_search(self) -> ClauseSearch:
        decl = self.model.instances.get(self.instance.name)
        faults = decl.faults if decl else ()
        byzantine = [fault.target for fault in faults if fault.kind == "byzantine" and fault.target]
        encoded = prepare(self.sizes.given, self.settings)[1] if self.unbounded else None

        def keep_usable(atoms: list[Atom]) -> list[Atom]:
            return keep_encodable(encoded, atoms) if encoded else atoms

        vocabulary = Vocabulary(self.sizes.model, byzantine)
        statistics = self.result.statistics
        return ClauseSearch(
            vocabulary, keep_usable, self._encode, statistics, self.end, self.settled
        )

    def _encode(self, instance: Instance) -> Induction:
        if self.unbounded:
            return Induction(instance, deadlock=False, ignored=CAPACITY_ERRORS)
        return Induction(instance, deadlock=self.settings.deadlock)

    def _main_instances(self) -> Iterator[Instance]:
        largest = max((self.instance.sizes[sort] for sort in self.model.sorts), default=0)
        if not self.unbounded and largest <= MAX_EXACT_SIZE:
            yield self.instance
        yield from self.sizes.main_instances()

    def _find_clauses(self, search: ClauseSearch) -> list[Clause]:
        """Returns clauses that complete the proofs of the small instances.

        It allows more complex clauses as long as the simpler ones fail. Raises Inexpressible,
        Violated.
        """
        while True:
            try:
                return search.find()
            except Inexpressible:
                if self.unbounded and self.artefact is None:
                    self.artefact = find_artefact(self.instance, self.settings)
                if self.artefact:
                    raise
                # When the second language has failed too, the property may simply be false, in a
                # state that the random samples have missed.
                if search.level == 1:
                    main = search.instances[0].small.instance
                    self.result.violation = self._explore(main)
                    if self.result.violation:
                        raise Violated(main) from None
                if not search.enlarge_language():
                    raise

    def _explore(self, instance: Instance) -> SpecReport | None:
        """Returns a counterexample to what is to be proved, if the search of `check` finds one.

        It is not run on a simplified copy of the spec, nor on other sizes than those to be proved.
        """
        if self.sizes.given is not self.instance or (
            not self.unbounded and instance is not self.instance
        ):
            return None
        # The sampled instance has no bound, and its small bag would be full at once.
        if instance.model.network != self.model.network or self.instance.bound is not None:
            instance = bind(self.model, instance.name, instance.sizes)
        report = search_counterexample(instance, self.settings)
        if report is None or (
            self.unbounded and report.result.error_kind is ir.ErrorKind.NETWORK_FULL
        ):
            return None
        # None stands for an evaluation error or deadlock. Temporal properties and refinements are
        # not in `properties`, and are not what is proved.
        safety = {None, *(prop.name for prop in self.model.properties)}
        return report if report.result.property in safety else None

    # proofs

    def _prove_instance(self, search: ClauseSearch) -> str | None:
        """Proves the given instance. Returns the reason why there is no proof, or None.

        If the clauses of a smaller instance do not suffice, the given one joins the search.
        """
        while True:
            self._name_lemmas(self._find_clauses(search))
            if self._prove(self.settings).verdict is Verdict.HOLDS:
                return None
            if not search.add_instances([self.instance]):
                return "the proof fails even with the lemmas found"

    def _prove_any_size(self, search: ClauseSearch, main: Instance) -> str | None:
        """Alternates between finding clauses and trying the proof for any size with them.

        Returns the reason why there is no proof, or None. After a failed proof these remedies are
        tried in order, and the first that changes the clauses starts the next round:

        - once, a fresh search that avoids the lemma on which the solver is stuck
        - the conditions on variables that never change, as lemmas
        - more effort for the small instances that were too hard for the solver
        - the configured instance, or a larger one
        - the equations between counters, as lemmas
        - the same proof with longer time-outs, if nothing was refuted
        - a ban on the lemma that has failed
        """
        # `larger` and `configured` (the user's own sizes) are iterators that all rounds share, so
        # each instance is offered once.
        larger = chain(
            self.sizes.neighbours(main) if search.is_large or self.sizes.has_wide_slots else (),
            self.sizes.larger(main, 1),
            self.sizes.larger(main, 2),
        )
        timeout = min(self.settings.timeout or FIRST_TIMEOUT, FIRST_TIMEOUT)
        configured = self.sizes.configured() if not self.real_numbers else iter(())
        refutations = bans = 0
        has_varied = False
        while True:
            clauses = self._find_clauses(search)
            self._name_lemmas(clauses)
            proof = self._prove(replace(self.settings, timeout=timeout))
            if proof.verdict is Verdict.HOLDS:
                return None
            if not (has_varied or search.level or self.model.quorums) and self._is_stuck(proof):
                # Which lemmas are found is partly chance, and others may suit the solver better.
                has_varied = True
                if others := search.find_without(self._blame(proof)):
                    self._name_lemmas(others)
                    if (
                        self._prove(replace(self.settings, timeout=timeout)).verdict
                        is Verdict.HOLDS
                    ):
                        return None
                    self._name_lemmas(clauses)
            # This remedy and the following ones change `search`, and return False if they have
            # nothing left to offer.
            if search.add_constants() and set(self._find_clauses(search)) != set(clauses):
                continue
            # With counters, more clauses can always fit one more small instance. So the rounds are
            # limited, and more so if `level` says that long clauses are allowed.
            if self.sizes.may_overfit and proof.status("refuted"):
                refutations += 1 + search.level
                if refutations > MAX_REFUTATIONS:
                    return OVERFITTED
            if search.allow_more_conflicts() and set(self._find_clauses(search)) != set(clauses):
                continue
            if any(self._try_larger(search, x, clauses, proof) for x in (configured, larger)):
                continue
            if search.add_equations() and set(self._find_clauses(search)) != set(clauses):
                continue
            if not proof.status("refuted"):
                now = perf_counter()
                proof = self._prove(
                    replace(self.settings, end=now + (self.end - now) * PATIENT_SHARE)
                )
                if proof.verdict is Verdict.HOLDS:
                    return None
                bans += 1  # the slow proof counts as a further ban, so that fewer rounds follow
            bans += 1
            if not clauses or bans > MAX_BANS:
                return UNPROVED
            search.ban([self._blame(proof)])

    def _is_stuck(self, proof: Proof) -> bool:
        """Has the solver left a found lemma undecided, or refuted one that has an `exists`?"""
        assert self.search is not None
        if not proof.status("refuted"):
            return any(x.query.target in self.names for x in proof.status("unknown")[:1])
        failed = self.names.get(proof.status("refuted")[0].query.target or "")
        return failed is not None and failed.has_exists(self.search.atoms)

    def _try_larger(
        self, search: ClauseSearch, larger: Iterator[Instance], clauses: list[Clause], proof: Proof
    ) -> bool:
        """Adds the next instance of `larger` to the search. Returns whether the clauses change.

        If the spec has counters or sequences and the proof was refuted, it goes on through `larger`
        until they do.
        """
        while search.add_instances(larger, 1):
            if set(self._find_clauses(search)) != set(clauses):
                return True
            if not (search.vocabulary.counts and proof.status("refuted")):
                break
        return False

    def _blame(self, proof: Proof) -> Clause:
        """The lemma whose proof has failed, or else the most complex one."""
        failed = [*proof.status("refuted"), *proof.status("unknown")]
        target = failed[0].query.target if failed else None
        return self.names.get(target or "") or list(self.names.values())[-1]

    def explain_failure(self, end: float) -> Proof | None:
        """Returns the failed proof with the lemmas found so far, and with its counterexample.

        Returns None if the time runs out.
        """
        try:
            attempt = self._keep_proved(end - (end - perf_counter()) * CTI_SHARE)
            attempt.settings = replace(attempt.settings, end=end)
            if not attempt.ask(1 / 2):
                return None
        except (TimeLimitExceeded, MemoryLimitExceeded):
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
            attempt.small_seconds = end - perf_counter()  # a large spec takes long to encode
        proof = attempt.finish(end)
        if proof.counterexample and proof.counterexample.result.property in self.result.names:
            # That is no fault of the lemma, which holds only as long as the invariants do.
            self.result.lemmas = []
            return None
        proof.counterexample = proof.counterexample or self.result.violation
        if proof.cti and not proof.counterexample and self.result.failure == INEXPRESSIBLE:
            with suppress(*STOPS), enforce_deadline(end):
                self._show_obstacle(proof, end)
        return proof

    def _show_obstacle(self, proof: Proof, end: float) -> None:
        """Replaces the counterexample to induction by one that no lemma of the search excludes."""
        if self.search is None or self.sizes.given is not self.instance:
            return
        found = self.search.find_obstacle([self.names[name] for name in self.result.names], end)
        if found and (self.unbounded or found[0] is self.instance):
            describe_counterexample(proof, *found)
            examine_counterexample(proof)

    # lemmas

    def _name_lemmas(self, clauses: list[Clause], finite: bool = False) -> None:
        """Makes the clauses the lemmas, the simplest first, with the spec's real numbers."""
        assert self.search is not None
        atoms = self.search.atoms
        ordered = sorted(clauses, key=lambda clause: (clause.cost(atoms), clause))
        integers = ANY_INT if self.unbounded else types.show(find_int_range(self.instance))
        texts = (
            write_clause(clause, atoms, self.sizes.model, integers, finite) for clause in ordered
        )
        self._set_lemmas(replace_numbers(text, self.real_numbers) for text in texts)
        self.names = dict(zip(self.result.names, ordered, strict=True))

    def _salvage(self) -> None:
        """Selects the lemmas that seem inductive. The prover decides, in `_keep_proved`."""
        self.names = {}
        self.result.lemmas = []
        if self.result.failure.startswith(VIOLATED):
            return
        if self.forked:
            self.result = replace(self.forked, failure=self.result.failure)
        has_others = self._is_consensus and (self.search or self.result.lemmas)
        if self.messages and not has_others and self.messages.salvage(self.last_end):
            self.result = replace(self.messages.result, failure=self.result.failure)
            self.search = None
            self.artefact = None  # these lemmas may have added the order of messages
        if self.search is None:
            return
        for queries in self.search.instances:
            queries.small.end = self.last_end
        with suppress(TimeLimitExceeded, MemoryLimitExceeded), enforce_deadline(self.last_end):
            only_short = self.sizes.may_overfit or self.result.failure == SWAMPED
            # Each result is more carefully checked and replaces the one before, so the last to
            # arrive in time stays.
            for clauses in self.search.salvage(only_short):
                self._name_lemmas(clauses)
