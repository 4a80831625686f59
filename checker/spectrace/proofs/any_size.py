"""Runs `prove --unbounded`: a proof by induction for all sizes of the sorts and parameters.

The queries, one for each action and property, are quantified formulas (smt/unbounded/). The
solver often proves a true one, but rarely finds a model of a false one. And the encoding
over-approximates, so a model may be no real step.

So unproved queries are asked about finite instances (refutation.py), where the reference
interpreter can replay a counterexample to induction (CTI). These are small instances, and the
user's own (the configured size). The latter is asked as soon as a query is undecided: one false
query can keep the solver busy for a minute, and a missing lemma often causes dozens. After an edit,
all this is first done for the queries that have changed (history.py), so a run that fails seldom
asks the others.

The stages are those of `Attempt` in induction.py: `encode` builds the queries, `solve` asks them,
`explain` looks for a counterexample, and `settle` corrects the answers by what was confirmed.

All of them work by changing the `Proof`. The solver's answers go to `proof.answered`. The methods
of `CtiSearch` add each query that a finite instance refutes to `proof.confirmed`, and store a CTI
in `proof.cti`. `proof.counterexample` is a real one, from an initial state. `settings.end` is the
deadline, or None, and `proof.stopped` says that a limit has cut a stage short.

Invariant: the final answer "refuted" means that there is a counterexample at the reported sizes. If
no finite instance confirms a model of the solver, the answer is "unknown".
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from itertools import dropwhile, islice
from pathlib import Path

from spectrace.core.interface.runtime import Meter, cap_timeout, perf_counter, suspend_limits
from spectrace.core.interface.spec import (
    Instance,
    InstanceDecl,
    NoInitialValue,
    SpecReport,
    bind,
    ir,
    lower,
)
from spectrace.proofs import shares
from spectrace.proofs.abstraction import OF_BOUND, find_artefact
from spectrace.proofs.induction import (
    Attempt,
    ask_all,
    ask_in_turns,
    list_implications,
    list_unanswered,
    run_stage,
    start_timeout,
    widen_for_initial_values,
)
from spectrace.proofs.loading import load_without_lemmas
from spectrace.proofs.lowering import lower_for_any_size
from spectrace.proofs.proof import Proof, Settings, find_switches
from spectrace.proofs.reachability import examine_counterexample, search_counterexample
from spectrace.proofs.refutation import QUERY_SECONDS, SETBACKS, CtiSearch
from spectrace.proofs.sampling import sample_traces
from spectrace.proofs.sizes import name_sizes, open_sizes, small_instances
from spectrace.proofs.smt import work
from spectrace.proofs.smt.plan import (
    NO_START,
    POSSIBLE,
    START,
    STEP_BOUND,
    Answered,
    Query,
    name_actions,
)
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.concrete import Concrete
from spectrace.proofs.smt.unbounded.encoding import ANY_ORDER, initial_value_name
from spectrace.proofs.smt.unbounded.history import History
from spectrace.proofs.smt.unbounded.induction import Unbounded, encode
from spectrace.proofs.smt.unbounded.small import Small
from spectrace.proofs.smt.unbounded.theories.defaults import assume_default_thresholds, assume_sizes
from spectrace.proofs.tcp import reword_scope
from spectrace.proofs.walks import find_violation, may_walk

TIMEOUT = 10.0  # seconds for one attempt at a query
ATTEMPTS = 12  # a query may take this many time-outs, for all its cases and encodings
BRIEF_LIMIT = 120.0  # seconds after which a worker is killed in the round of short tries
STATES_WITH_LOGS = 10_000
WALK_UNITS = 30_000  # the interpreter's work in the search for enabled actions
START_INSTANCES = 40  # how many small instances are searched for an error in an initial value


class _Refuted(Exception):
    """A finite instance refutes a query or a claim, so no further effort can complete the proof."""


class UnboundedAttempt(Attempt):
    """A proof for any size.

    Of the instance it uses only the switches (bool and enum parameters) and the faults. `encoded`
    holds the quantified formulas, `encoded.small` a small instance that guides the solver, and
    `search` looks for CTIs. smt/plan.py explains the kinds of queries, such as START.
    """

    # The search for lemmas changes these two.
    small_share = shares.SMALL  # for the search in small instances
    refutes_early = True  # ask the configured size during `solve`; false if only success matters
    walks = False  # for a violation, if queries stay open; a search for lemmas has its own walks

    def encode(self) -> None:
        self.proof, self.encoded = prepare(self.instance, self.settings)
        work.add_work(work.QUERY * len(self.proof.list_requested()))
        self.search = CtiSearch(self.proof, self.encoded.steps)
        self.last_search = perf_counter()
        model = self.instance.model
        spec = f"{Path(model.source.name).absolute()} {model.name}" * self.settings.uses_cache
        self.history = History(
            model, self.encoded.steps, spec and f"{spec} {self.instance.name} {self.proof.switches}"
        )
        if spec:
            self.encoded.strategies.load(spec)

    def try_query(self, query: Query) -> Answered:
        self.encoded.end = self.settings.end
        answer = self.encoded.ask_quickly(query)
        if answer.status == "unknown" and self.encoded.second:
            answer = self.encoded.second.ask_quickly(query)
        return answer

    def solve(self) -> None:
        """Asks the queries that have no answer yet. It runs again when a stopped proof is resumed.

        Errors in initial values come first, then whether there is an initial state at all. Every
        query then gets a short try, the changed ones first. The open ones get longer tries, unless
        a finite instance refutes one of them.
        """
        self.encoded.end = self.proof.settings.end
        if self.encoded.small is not None:
            self.encoded.small.end = self.proof.settings.end
        self.ask_start(self._ask_quickly)
        if _doubts_initial_values(self.proof):
            _find_initial_error(self.proof)
            # The rounds ask again.
            self.proof.answered = [x for x in self.proof.answered if x.query.kind != START]
        if not self.encoded.may_start(start_timeout(self.proof.settings)):
            self.proof.vacuous = NO_START
            return
        try:
            self.ask_optional()
            self._refute_early(self.ask_briefly(self.history.has_changed))
            self._refute_early(self.ask_briefly(lambda x: not self.history.has_changed(x)))
            ask_all(self.proof, self.encoded.ask, self.on_answer, ATTEMPTS, self._refute)
        except _Refuted:
            ask_all(self.proof, self._ask_after_failure, self.on_answer)
        finally:
            with suspend_limits():
                for answer in self.proof.answered:
                    self.encoded.remember(answer)
                self.encoded.strategies.save()
                is_refuted = bool(self.proof.confirmed or self.proof.counterexample)
                is_settled = None if self.settings.only else not is_refuted
                self.history.save(self.proof.status("proved"), self.proof.tried_queries, is_settled)
                # The second encoding knows the bounds of ranges, and so proves less.
                needs_second = any(self.encoded.needs_second(x.query) for x in self.proof.answered)
                if self.proof.scope and needs_second:
                    self.proof.scope = tuple(x for x in self.proof.scope if ANY_ORDER not in x)

    def _ask_quickly(self, query: Query, _timeout: float | None) -> Answered:
        return self.encoded.ask_quickly(query)

    def ask_briefly(self, selects: Callable[[Query], bool] = lambda _: True) -> list[Query]:
        """Gives the selected queries a short try, and records the proved ones. Returns the rest."""
        proof = self.proof
        queries = [x for x in list_unanswered(proof) if x.kind != POSSIBLE and selects(x)]
        todo = [query for query in queries if query not in proof.tried_queries]
        remember = self.encoded.remember
        ask = self._ask_quickly
        for answer in ask_in_turns(proof, todo, ask, None, BRIEF_LIMIT, remember, is_brief=True):
            remember(answer)
            if answer.status == "proved":
                proof.answered.append(answer)
                queries.remove(answer.query)
        return [query for query in queries if query.kind != START]

    def ask_optional(self) -> None:
        """Gives a short try to the queries that a proof can do without, but that save others."""
        for query in list_implications(self.proof):
            self.proof.tried_implied.add(query.target or "")
            if (answer := self.encoded.ask_quickly(query)).status == "proved":
                self.proof.answered.append(answer)
        self._find_enabled_actions()

    def _find_enabled_actions(self) -> None:
        """Answers POSSIBLE for the actions of some random walks: the solver is slow at models."""
        proof = self.proof
        queries = [query for query in list_unanswered(proof) if query.kind == POSSIBLE]
        if not queries or proof.settings.fixes_sizes:
            return
        with suppress(NoInitialValue):
            traces = sample_traces(proof.instance, Meter(WALK_UNITS))
            taken = {trace.steps[-1].action for trace in traces if trace.steps}
            enabled = [query for query in queries if proof.actions[query.action or 0] in taken]
            proof.answered += [Answered(query, "refuted", 0.0) for query in enabled]

    def _refute_early(self, queries: list[Query]) -> None:
        """Raises _Refuted if a finite instance refutes one of these queries quickly.

        A finite instance is slow for a spec that `is_large` (it has integers and hints). That, and
        all but the smallest instances, are tried only if the proof is likely to fail.
        """
        if not self.refutes_early:
            return
        if not self.history.is_in_progress:
            queries = list(dropwhile(self._prove_with_defaults, queries))
        if not queries:
            return
        if self.history.is_in_progress or not self.encoded.is_large:
            self.search.ask_smallest(queries)
            if self.proof.confirmed:
                raise _Refuted
        if self.history.is_in_progress:
            self._look_further(queries)
        # Those instances keep the bound, so they would leave the solver with a false claim.
        if self.instance.bound is not None:
            artefact = find_artefact(self.proof.instance, self.proof.settings)
            if artefact.endswith(OF_BOUND):
                self.proof.artefact = artefact
                raise _Refuted

    def _prove_with_defaults(self, query: Query) -> bool:
        """A finite instance would take seconds to say nothing about a true query."""
        answer = self.encoded.ask_with_defaults(query)
        if answer.status == "proved":
            self.proof.answered.append(answer)
        return answer.status == "proved"

    def _refute(self, answer: Answered) -> None:
        """Raises _Refuted if a finite instance refutes a query that the solver left undecided.

        It also asks the first query for which the solver has found a model.
        """
        self.encoded.remember(answer)
        if self.refutes_early and answer.query.kind not in (START, POSSIBLE):
            refuted = [x.query for x in self.proof.status("refuted") if x.query.kind != START]
            self._look_further([*refuted[:1], answer.query])

    def _look_further(self, queries: list[Query]) -> None:
        """Tries the configured size, walks and larger sizes, each briefly. Raises _Refuted."""
        proof, search = self.proof, self.search
        earned = shares.LOOK_SINCE_LAST * (perf_counter() - self.last_search)
        share = shares.EARLY_LOOK._replace(seconds=max(shares.EARLY_LOOK.seconds, earned))
        is_worthwhile = self.history.is_in_progress or not self.encoded.is_large
        if self.walks and not (is_worthwhile or proof.is_walked):  # `_refute_early` has skipped it
            search.ask_smallest(queries)
        if is_worthwhile:
            with suppress(*SETBACKS), search.limit(share):
                search.ask(search.configured, queries)
        # A proof that may well succeed pays for the larger sizes only once.
        is_worthwhile &= self.history.is_in_progress or not proof.is_walked
        self._walk()
        if self.walks and is_worthwhile and not (proof.confirmed or proof.counterexample):
            search.ask_larger(queries, shares.EARLY_LOOK)
        self.last_search = perf_counter()
        if proof.confirmed or proof.counterexample:
            raise _Refuted

    def _walk(self) -> None:
        """Looks once for a violation of the given instance, unless a CTI leads to a shorter one."""
        proof = self.proof
        if self.walks and may_walk(proof.settings) and not (proof.is_walked or proof.confirmed):
            proof.counterexample = find_violation(self.instance, proof.settings)
            proof.is_walked = True

    def _ask_after_failure(self, query: Query, _timeout: float | None) -> Answered:
        """Completes the report without the solver, which has had a short try at each query."""
        return Answered(query, "refuted" if query in self.proof.confirmed else "unknown", 0.0)

    def secure_counterexample(self, end: float) -> None:
        """After a limit has stopped `ask`, looks for a counterexample before the solver resumes."""
        proof = self.proof
        if not proof.stopped or proof.counterexample:
            return
        proof.settings = replace(proof.settings, end=end)
        run_stage(proof, "explain", self._walk)
        if not proof.counterexample:
            run_stage(proof, "explain", self._ask_cheapest)
            run_stage(proof, "explain", self._find_needed)  # the solver may use all that is left
        proof.stopped = not (proof.confirmed or proof.counterexample)  # `finish` resumes it

    def _find_needed(self) -> None:
        if self.encoded.small and not self.proof.cti:
            self.search.find_needed(self.encoded.small)

    def _ask_cheapest(self) -> None:
        """Looks for a CTI in the small instance that is encoded, then at the configured size."""
        # `small.induction` is the encoding of the small instance. It is a cached property that can
        # take long to compute, so it is used only if it is there already.
        guide = vars(self.encoded.small).get("induction")
        if guide and self.proof.status("refuted") and not self.proof.confirmed:
            with suppress(*SETBACKS), self.search.limit(shares.SMALL_GUIDE):
                self.search.ask(guide, self.search.list_open())
        if not self.proof.confirmed:
            self.search.ask_configured()

    def explain(self) -> None:
        """Looks for a CTI of an unproved query, and then for a real counterexample.

        The search for a CTI tries small instances briefly, the configured size and larger ones, and
        then, if there is still no CTI and more time could help, small instances again.
        """
        proof = self.proof
        is_violated = proof.counterexample and not proof.cti
        if is_violated or not self.search.list_open() or proof.artefact.endswith(OF_BOUND):
            return
        if not self.search.has_small_cti:
            is_finished = self.search.ask_small(shares.SMALL_BRIEFLY)
            if not proof.is_inductive_as_configured:
                self._ask_cheapest()
            if not proof.cti:
                self.search.ask_larger(self.search.list_open(), shares.LARGER)
            self._find_needed()
            if not (proof.cti or is_finished):
                self.search.ask_small(self.small_share)
        settings = proof.settings
        if proof.cti and settings.end:
            settings = replace(settings, end=shares.REACHABILITY.end_before(settings.end))
        if proof.cti:
            examine_counterexample(proof, settings)
        if proof.counterexample is None:
            proof.counterexample = _search_configured(proof, settings)
        if proof.counterexample is None:
            proof.artefact = find_artefact(proof.instance, settings)
            if proof.instance.bound is not None and not (proof.cti or proof.artefact):
                self.search.ask_outside_bound()

    def settle(self) -> None:
        self.proof.settle()


def _search_configured(proof: Proof, settings: Settings) -> SpecReport | None:
    """Searches the user's instance for a real counterexample.

    The logs of channels multiply its states. So if there is a CTI to show, the search with them is
    short, and the full one is without the lemma file.
    """
    given = proof.instance
    if not (proof.cti and given.model.has_channel_ghosts and given.model.source.lemmas):
        return search_counterexample(given, settings)
    plain = bind(load_without_lemmas(given.model), given.name, given.sizes)
    short = replace(settings, max_states=min(settings.max_states, STATES_WITH_LOGS))
    return search_counterexample(given, short) or search_counterexample(plain, settings)


def prove_any(instance: Instance, settings: Settings) -> Proof:
    """Proves a model for any size. Raises NotEncodable.

    With a time limit, the solver pauses after a share of it, so that a CTI can still be found.
    """
    attempt = UnboundedAttempt(instance, settings)
    attempt.walks = True
    if settings.end is not None and attempt.ask(shares.SOLVER):
        attempt.secure_counterexample(settings.end)
    return attempt.finish(settings.end)


def search_unencoded(proof: Proof) -> None:
    """Explores the given instance if an expression that the proof left out can have an error.

    Such an expression, like the instance's bound, could not be encoded for any size.
    """

    def search() -> None:
        instance = proof.original or proof.instance
        faulting = {x.name for x in lower(instance).predicates if x.kind == "fault"}
        if {STEP_BOUND, *faulting}.isdisjoint(proof.unencoded):
            return
        report = search_counterexample(instance, proof.settings)
        if report and report.result.error_kind is not ir.ErrorKind.NETWORK_FULL:
            proof.counterexample = report

    if proof.unencoded:
        run_stage(proof, "explain", search)


def _doubts_initial_values(proof: Proof) -> bool:
    """Is it not proved that all initial values are free of errors?"""
    if any(initial_value_name(name) in proof.unencoded for name in proof.instance.vars):
        return True
    return any(
        answer.query.kind == START and answer.status != "proved" for answer in proof.answered
    )


def _find_initial_error(proof: Proof) -> None:
    """Raises any error of an initial value in the given instance or in a small one."""
    given = proof.instance
    _check_initial_values(given, proof.settings)
    if proof.settings.fixes_sizes:
        return
    for small in islice(small_instances(given.model, given), START_INSTANCES):
        try:
            _check_initial_values(small, proof.settings)
        except NoInitialValue as error:
            name_sizes(error, given.model, open_sizes(small))
            raise


def _check_initial_values(instance: Instance, settings: Settings) -> None:
    with suppress(TooLarge):
        widen_for_initial_values(instance, cap_timeout(settings.end, QUERY_SECONDS))


def prepare(instance: Instance, settings: Settings) -> tuple[Proof, Unbounded]:
    """A proof without answers yet, and its encoding. Raises NotEncodable."""
    instance = assume_default_thresholds(instance)
    if settings.fixes_sizes:
        instance = assume_sizes(instance, open_sizes(instance))
    else:
        instance = lower_for_any_size(instance)
    settings = replace(settings, timeout=settings.timeout or TIMEOUT, deadlock=False)
    decl = instance.model.instances.get(instance.name, InstanceDecl(instance.name))
    encoded = encode(instance.model, decl, find_switches(instance))
    encoded.end = settings.end
    proof = Proof(instance, settings, encoded.plan, name_actions(encoded.steps), [])
    proof.encoding = encoded
    proof.unencoded = tuple(encoded.unencoded)
    if settings.fixes_sizes:
        encoded.last_axioms.extend(Concrete(encoded.theory, instance).facts)
        return proof, encoded
    # `good` has the formula of each lemma and invariant, whose weight is the length of its text.
    weights = {name: len(formula.pos.sexpr()) for name, formula in encoded.good.items()}
    encoded.small = Small(instance, encoded.steps, weights, settings.end, settings.narrow)
    proof.scope = tuple(reword_scope(encoded.scope(), instance.model))
    return proof, encoded
