"""Runs `prove --find-lemmas`: tries the proof, searches for lemmas, and explains a failure.

An invariant is often true but not inductive, and then needs further invariants, the *lemmas*. The
search (search.py) samples the states of small instances, and finds *clauses*, quantified
disjunctions, that complete their proofs. This module adds these to the spec as text, and hands that
to the prover of written lemmas. So nothing in the search is trusted.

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
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain, count
from operator import attrgetter

from spectrace.core.interface.errors import STOPS, BindError, SpecErrors
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    Progress,
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
)
from spectrace.core.interface.search import Verdict, capacities_of
from spectrace.core.interface.spec import Instance, InstanceDecl, Model, SpecReport, bind, ir, types
from spectrace.proofs.abstraction import find_artefact
from spectrace.proofs.any_size import UnboundedAttempt, prepare
from spectrace.proofs.induction import FIRST_TIMEOUT, Attempt
from spectrace.proofs.lemmas.atoms import Atom, load_with_lines
from spectrace.proofs.lemmas.backward import Inexpressible, Statistics, Swamped
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.flow import without_unused
from spectrace.proofs.lemmas.gaps import GENERAL_GAP, describe_gaps
from spectrace.proofs.lemmas.instances import find_int_range
from spectrace.proofs.lemmas.integers import without_stand_in
from spectrace.proofs.lemmas.order import Ahead, load_with_lemma_lines
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
    declared_names,
    with_stand_in,
)
from spectrace.proofs.lemmas.polarity import keep_encodable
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
from spectrace.proofs.smt.always import keeps_order
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

SECONDS = 120.0  # for everything, by default
FIRST_PROOF_SHARE = 0.4  # of the time, at most, for a proof without new lemmas
EXPLAIN_SECONDS = 15.0  # kept for showing what is missing after a failure
EXPLAIN_SHARE = 0.1  # of the time, if that is more
CTI_SHARE = 0.35  # of that, at least, for a counterexample after the lemmas are proved
SALVAGE_SHARE = 0.05  # of the time, kept for sorting out the lemmas after a failure
PATIENT_SHARE = 0.5  # of the remaining time, for a proof with long time-outs
MAX_EXACT_SIZE = 8  # an instance with a larger sort is at first searched through smaller ones
MAX_EXPLORED = 10_000  # states in a search for a violation, if numbers or collections can grow
MAX_REFUTATIONS = 5  # refuted proofs for any size of a spec with counters, until OVERFITTED
MAX_BANS = 4  # lemmas that are banned from the search as a last remedy, until UNPROVED
MAX_ANNOUNCED = 2  # the most gaps (`FoundLemmas.gaps`) that are announced before the search
INTERRUPTED_SECONDS = 5.0  # after Ctrl-C, for sorting out the lemmas, and again for their proof
# The reasons why a search ends without a proof, as the report states them.
INTERRUPTED = "interrupted"
OUT_OF_TIME = "time limit reached"
OUT_OF_MEMORY = "memory limit reached"
VIOLATED = "a property is violated"
ARTEFACT = "the encoding for any size allows a violation that the spec does not"
NO_INSTANCE = "no small instance has an initial state, and fits into the solver in time"
OVERFITTED = "the lemmas that were found suffice only for small sizes and numbers"
UNPROVED = "small instances need no further lemma, but the proof for any size fails"
LARGE_NUMBERS = "the numbers in the spec are too large to search, and smaller ones break it"
SWAMPED = "each lemma that was tried needs further ones"
INEXPRESSIBLE = "there is a counterexample to induction that no such lemma excludes"


@dataclass
class FoundLemmas:
    """The result of a lemma search."""

    lemmas: list[str] = field(default_factory=list)
    """Declarations for the spec. Without a proof, those that are inductive so far."""
    proof: Proof | None = None
    """The proof of the spec with the lemmas."""
    statistics: Statistics = field(default_factory=Statistics)
    failure: str = ""
    """Why there is no proof."""
    sizes: str = ""
    """The sizes of the first instance in which lemmas were searched for."""
    seconds: float = 0.0
    open: list[str] = field(default_factory=list)
    """The obligations that have a counterexample to induction in spite of the lemmas."""
    suspects: list[str] = field(default_factory=list)
    """Variables and messages whose values in the counterexample no sampled state has together."""
    gaps: list[str] = field(default_factory=list)
    """What the lemmas that were searched for cannot express about the spec."""
    violation: SpecReport | None = None
    """A counterexample from an initial state, in one of the small instances."""
    written_to: str | None = None
    """The file to which the lemmas were added."""
    needs_lemma_file: bool = field(default=False, kw_only=True)
    """Do the lemmas name channel ghosts, which a spec cannot do?"""
    are_assumed: bool = True
    """Are the lemmas among the hypotheses of the failed proof that is reported?"""
    are_proved: bool = True
    """Always true: only lemmas that hold as long as the invariants do are kept."""

    @property
    def is_out_of_time(self) -> bool:
        return self.failure == OUT_OF_TIME

    @property
    def is_exhausted(self) -> bool:
        """Has the search failed for another reason than the effort that it takes?"""
        return self.failure not in ("", INTERRUPTED, OUT_OF_TIME, OUT_OF_MEMORY, SWAMPED)

    @property
    def can_be_written(self) -> bool:
        """False if a lemma quantifies over `int` or `seq[T]`, which a spec cannot do."""
        return all(lemma == with_stand_in(lemma) for lemma in self.lemmas)

    # Former names.
    tried = property(attrgetter("statistics"))
    why = property(attrgetter("failure"))


class _Unproved(Exception):
    """Ends a proof at its first failure."""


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
    first = _attempt(
        instance, replace(settings, end=now + (end - now) * FIRST_PROOF_SHARE), unbounded
    )
    if _ask_until_unproved(first):
        if first.proof.vacuous:
            return first.proof, None
        if first.proof.verdict is Verdict.HOLDS:
            return first.proof, FoundLemmas(proof=first.proof)
        if first.proof.interrupted:
            return first.finish(end), FoundLemmas(failure=INTERRUPTED)

    # Search, but keep some time for explaining a failure.
    if progress and (gaps := describe_gaps(instance.model, ())):
        note = f"searching for lemmas, which cannot express {'; '.join(gaps[:MAX_ANNOUNCED])}"
        progress(Progress(0, 0, 0, 0, perf_counter() - now, 0, note=note))
    remaining = end - perf_counter()
    reserved = max(min(EXPLAIN_SECONDS, remaining / 3), remaining * EXPLAIN_SHARE)
    finder = Finder(instance, settings, unbounded, remaining - reserved)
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
    elif artefact := finder.artefact or proof.artefact:
        proof.artefact = artefact
        search.failure = ARTEFACT
    else:
        search.open = [_describe_obligation(proof, x.query) for x in proof.status("refuted")]
        add_suspects(proof)
        search.suspects = proof.suspects
        search.gaps = describe_gaps(instance.model, search.suspects)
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


def _attempt(instance: Instance, settings: Settings, unbounded: bool) -> Attempt:
    return UnboundedAttempt(instance, settings) if unbounded else Attempt(instance, settings)


def _ask_until_unproved(attempt: Attempt) -> bool:
    """Answers the queries of a proof up to the first failure, and leaves the others unknown.

    Returns False if there was no time to encode them.
    """

    def stop_at_failure(answer: Answered) -> None:
        # POSSIBLE (is an action ever enabled?) and IMPLIED (does an invariant follow from the
        # others?) need not be proved. START is about errors in initial values, which no lemma can
        # prevent.
        if answer.status != "proved" and answer.query.kind not in (p.POSSIBLE, p.IMPLIED, p.START):
            raise _Unproved

    attempt.on_answer = stop_at_failure
    try:
        return attempt.ask()
    except _Unproved:
        attempt.proof.cut_short()
        return True
    finally:
        attempt.on_answer = lambda _: None


@dataclass
class Finder:
    """One search for lemmas, for an instance or (unbounded) for any size.

    `instance` is what the user wants proved. `sizes` chooses the small instances to search, from
    `sizes.given`, which is `instance` or a simplified copy of it. The first small instance is the
    *main* one, which decides what conditions a clause can use. Proofs always use the real spec.

    `search.level` numbers the *languages* of clauses, from 0; each allows more complex clauses than
    the one before. The search raises `Inexpressible` if no clause of its language excludes some
    CTI, `Swamped` if there are too many CTIs, and `Violated` if a sampled state violates a
    property.

    The search ends at `end`. The time from then until `last_end` is for `_salvage`.
    """

    instance: Instance
    settings: Settings
    unbounded: bool
    seconds: float = SECONDS
    result: FoundLemmas = field(default_factory=FoundLemmas)

    def __post_init__(self) -> None:
        self.started = perf_counter()
        self.last_end = self.started + self.seconds
        self.end = self.last_end - self.seconds * SALVAGE_SHARE
        self.settings = replace(self.settings, end=self.end)
        if self.unbounded and capacities_of(self.instance):  # its states may have no end
            max_states = min(self.settings.max_states, MAX_EXPLORED)
            self.settings = replace(self.settings, max_states=max_states)
        self.model: Model = self.instance.model
        self.sizes = SizeChooser(self.instance, self.unbounded)
        # If a copy with smaller numbers is searched, the spec's number for each of these.
        self.real_numbers: dict[int, int] = {}
        self.search: ClauseSearch | None = None
        self.names: dict[str, Clause] = {}  # the lemmas of the result by name, the simplest first
        self.artefact: str | None = None  # the result of `find_artefact`, once it was asked
        self.settled: set[Query] = set()  # goals that small instances need not prove again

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
        if not (self.result.can_be_written or self.settings.is_translated):
            self._make_storable()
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
        """Returns the reason why there is no proof, or None if one was found.

        For any size, simpler copies of the spec are searched first: without the variables that only
        record history (flow.py), or with smaller numbers (scaling.py).
        """
        if not self.unbounded:
            return self._search_copy()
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
            sizes = format_sizes(open_sizes(violated.instance))
            return f"{VIOLATED} at {sizes}" if sizes else VIOLATED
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
                    if self.artefact and self._can_use_order() and search.add_order():
                        self.artefact = ""
                        continue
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

    def _can_use_order(self) -> bool:
        if self.settings.fixes_sizes:  # a proof of one instance ignores a lemma file with ghosts
            return False
        decl = self.model.instances.get(self.instance.name, InstanceDecl(self.instance.name))
        return keeps_order(replace(self.model, has_channel_ghosts=True), decl)

    def _explore(self, instance: Instance) -> SpecReport | None:
        """Returns a counterexample to what is to be proved, if the search of `check` finds one.

        It is not run on a simplified copy of the spec, nor on other sizes than those to be proved.
        """
        if self.sizes.given is not self.instance or (
            not self.unbounded and instance is not self.instance
        ):
            return None
        if instance.model.network != self.model.network:  # its small bag would be full at once
            instance = replace(bind(self.model, instance.name, instance.sizes), bound=None)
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

    def _prove(self, settings: Settings) -> Proof:
        """Tries to prove the spec with the lemmas, up to the first failure.

        A successful proof is stored in `result.proof`. Raises TimeLimitExceeded if there is no time
        to encode it, and KeyboardInterrupt.
        """
        attempt = _attempt(self._instance_with_lemmas(), settings, self.unbounded)
        if isinstance(attempt, UnboundedAttempt):
            attempt.refutes_early = False  # only success matters here, not a CTI to show
        if not _ask_until_unproved(attempt):
            raise TimeLimitExceeded
        if attempt.proof.interrupted:
            raise KeyboardInterrupt
        if attempt.proof.verdict is Verdict.HOLDS:
            self.result.proof = attempt.proof
        return attempt.proof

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
        if proof.counterexample and proof.counterexample.result.property in self.names:
            # That is no fault of the lemma, which holds only as long as the invariants do.
            self.result.lemmas = []
            return None
        proof.counterexample = proof.counterexample or self.result.violation
        if proof.cti and not proof.counterexample and self.result.failure == INEXPRESSIBLE:
            with suppress(*STOPS), enforce_deadline(end):
                self._show_obstacle(proof, end)
        return proof

    def _keep_proved(self, end: float) -> Attempt:
        """Drops lemmas until the prover confirms the rest, or all if it is stopped before that."""
        result = self.result
        settings = replace(self.settings, end=end)
        try:
            with enforce_deadline(end):
                while True:
                    attempt = _attempt(self._instance_with_lemmas(), settings, self.unbounded)
                    if not (failed := attempt.list_unproved(self.names)):
                        return attempt
                    named = zip(self.names, result.lemmas, strict=True)
                    result.lemmas = [text for name, text in named if name not in failed]
                    self.names = {name: x for name, x in self.names.items() if name not in failed}
        except STOPS:
            result.lemmas = []
            raise

    def _show_obstacle(self, proof: Proof, end: float) -> None:
        """Replaces the counterexample to induction by one that no lemma of the search excludes."""
        assert self.search is not None
        if self.sizes.given is not self.instance:
            return
        found = self.search.find_obstacle(self.names.values(), end)
        if found and (self.unbounded or found[0] is self.instance):
            describe_counterexample(proof, *found)
            examine_counterexample(proof)

    # lemmas

    def _name_lemmas(self, clauses: list[Clause], finite: bool = False) -> None:
        """Makes the clauses the current lemmas: replaces `names` and the texts in `result.lemmas`.

        They are named Found1, Found2 and so on, the simplest first, and get the spec's real
        numbers.
        """
        assert self.search is not None
        atoms = self.search.atoms
        taken = declared_names(self.model)
        names = (name for number in count(1) if (name := f"Found{number}") not in taken)
        ordered = sorted(clauses, key=lambda clause: (clause.cost(atoms), clause))
        self.names = dict(zip(names, ordered, strict=False))
        used = (atoms[atom].meaning for clause in clauses for atom, _, _ in clause.literals)
        self.result.needs_lemma_file = any(isinstance(meaning, Ahead) for meaning in used)
        integers = ANY_INT if self.unbounded else types.show(find_int_range(self.instance))
        texts = (
            write_clause(clause, atoms, self.sizes.model, integers, finite) for clause in ordered
        )
        self.result.lemmas = [
            f"lemma {name}: {replace_numbers(text, self.real_numbers)}"
            for name, text in zip(self.names, texts, strict=True)
        ]

    def _salvage(self) -> None:
        """Selects the lemmas that seem inductive. The prover decides, in `_keep_proved`."""
        self.names = {}
        self.result.lemmas = []
        if self.search is None or self.result.failure.startswith(VIOLATED):
            return
        for queries in self.search.instances:
            queries.small.end = self.last_end
        with suppress(TimeLimitExceeded, MemoryLimitExceeded), enforce_deadline(self.last_end):
            only_short = self.sizes.may_overfit or self.result.failure == SWAMPED
            # Each result is more carefully checked and replaces the one before, so the last to
            # arrive in time stays.
            for clauses in self.search.salvage(only_short):
                self._name_lemmas(clauses)

    def _instance_with_lemmas(self) -> Instance:
        """The given instance with the lemmas of the result."""
        return bind(self._model_with_lemmas(), self.instance.name, self.instance.sizes)

    def _model_with_lemmas(self) -> Model:
        """Returns the model with the found lemmas, as they are read from their text.

        Only the lemmas are taken from the reloaded spec, whose text lacks the injected faults and
        the capacities of this run. The type checker rejects a quantifier over `int` or `seq[T]`, so
        these get a finite *stand-in* size for loading, which is then removed.
        """
        load = load_with_lemma_lines if self.result.needs_lemma_file else load_with_lines
        loaded = load(self.model, list(map(with_stand_in, self.result.lemmas)))
        lemmas = [
            replace(prop, expr=without_stand_in(prop.expr))
            for prop in loaded.properties
            if prop.name in self.names
        ]
        model = replace(self.model, source=loaded.source)
        if self.result.needs_lemma_file:  # the ghosts change the variables and steps too
            model = replace(loaded, instances=model.instances, capacities=model.capacities)
        return replace(model, properties=(*self.model.properties, *lemmas))
