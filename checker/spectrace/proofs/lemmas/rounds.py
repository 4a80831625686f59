"""Alternates between the search for clauses in small instances and the real proof.

Clauses that are inductive with three nodes may fail with four. So each round ends with a proof
of the spec with the clauses as lemmas. A query that the prover cannot answer at once is usually
false, so the search looks at it again, also in larger instances. If that brings nothing, a lemma
is banned if the prover refutes it, or leaves it open in several rounds with ever more time.

A run consists of such rounds, for one `Setup` (instances.py) and one `Effort` (search.py). All
setups are tried with a small effort, before any gets a larger one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from itertools import product
from math import inf

from spectrace.core.interface.reports import format_count
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import Instance, bind, ir
from spectrace.proofs.abstraction import find_artefact
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.induction import FIRST_TIMEOUT
from spectrace.proofs.lemmas import result as reasons
from spectrace.proofs.lemmas.instances import Setup, add_voters, list_setups, start_search
from spectrace.proofs.lemmas.parameters import fails_in_sample, list_lowered
from spectrace.proofs.lemmas.proving import LemmaProver, make_attempt
from spectrace.proofs.lemmas.samples import Violated
from spectrace.proofs.lemmas.scaling import replace_numbers
from spectrace.proofs.lemmas.search import EFFORTS, Strengthening
from spectrace.proofs.lemmas.solver import UNSUPPORTED, Target, Unrepresentable
from spectrace.proofs.lemmas.steps import name_goal
from spectrace.proofs.lemmas.terms import Clause
from spectrace.proofs.lemmas.writing import write_lemmas
from spectrace.proofs.proof import Proof
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.sizes import format_sizes, open_sizes
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.timeouts import counting_work
from spectrace.proofs.smt.work import check_work
from spectrace.proofs.walks import explain_walk, find_violation

MAX_ROUNDS = 8  # of one run; with counters, more clauses can always fit one more instance
# True queries are mostly proved at once, so the prover's limits begin low and grow with each round.
ROUND_TIMEOUT = 0.4  # for an attempt at a query, in the seconds of `counting_work`
RECHECKED_INSTANCES = 4  # larger ones in which the open queries are tried
HARD_COUNTEREXAMPLES = 16  # count as a round, since hard lemmas have hard proofs
MAX_DOUBTS = 3  # rounds in which a clause stays open, until another is sought in its place
MAX_DROPPED = 100  # clauses of one run that cannot be encoded
MAX_RECHECKED = 12  # open queries at which the search looks again; one failure is enough
IN_A_WALK = ", in a random walk without a bound or a limit on faults, as the proof has none"


class LemmaSearch(LemmaProver):
    """One search for lemmas, for an instance or (unbounded) for any size."""

    setup: Setup  # that of `search`

    def __post_init__(self) -> None:
        super().__post_init__()
        self.search: Strengthening | None = None
        self.searches: dict[Setup, Strengthening | None] = {}  # None once one has been given up
        self.settled: set[str] = set()  # claims that small instances need not prove again
        self.artefact: str | None = None  # the result of `find_artefact`, once it was asked
        self.can_use_order = False  # may lemmas speak of the order in channels?
        self._may_resize = self.unbounded and not self.settings.fixes_sizes

    def _search(self) -> str:
        """Returns the reason why there is no proof, or "" if one was found."""
        for violated_in in filter(self._explore, self._list_doubted()):
            return _describe_violation(violated_in)
        setups = list(list_setups(self.instance, self.unbounded, self.settings))
        self.can_use_order = any(x.is_ordered for x in setups)
        searches = self.searches
        failure = reasons.NO_INSTANCE
        for effort, setup in product(EFFORTS, setups):
            try:
                if setup not in searches:
                    self.status.update("sampling reachable states")
                    searches[setup] = start_search(setup, self.result.statistics, self.end)
                if search := searches[setup]:
                    self.setup, self.search = setup, search
                    search.settled = self.settled
                    search.restart(effort)
                    if not (failure := self._run(search)):
                        return ""
                    if failure == reasons.MISLED:
                        searches[setup] = None
            except UNSUPPORTED:
                failure = reasons.UNENCODABLE if searches.get(setup) else failure
                searches[setup] = None
            except Violated as violated:
                searches[setup] = None
                failure = reasons.LARGE_NUMBERS if setup.real_numbers else reasons.INEXPRESSIBLE
                if setup.has_real_steps:
                    is_real = self._explore(violated.instance) or self._show(violated, setup)
                    return _describe_violation(violated.instance) + ("" if is_real else IN_A_WALK)
            if effort is EFFORTS[0] and setup is setups[-1]:
                # The claim may simply be false, in a state that the samples have missed.
                if not self.settings.is_explored and self._explore(self.instance):
                    return _describe_violation(self.instance)
                if self.unbounded and not setup.is_ordered:
                    self.artefact = find_artefact(self.instance, self.settings)
                if self.artefact:
                    break
        return failure

    def _list_doubted(self) -> Iterator[Instance]:
        """Yields other sizes, at which the samples of the search could miss a violation."""
        if self._may_resize:
            yield from add_voters(self.instance)  # samples seldom get through two elections
            yield from filter(fails_in_sample, list_lowered(self.instance))

    def _explore(self, sized: Instance) -> bool:
        """Records a counterexample at these sizes, if the search of `check` finds one."""
        instance = bind(self.model, self.instance.name, sized.sizes)
        report = search_counterexample(instance, self.settings)
        if not report and sized is not self.instance:
            report = find_violation(instance, self.settings)
        if not report or (self.unbounded and report.result.error_kind is ir.ErrorKind.NETWORK_FULL):
            return False
        # None stands for an evaluation error or deadlock. Temporal properties are not proved.
        if report.result.property in {None, *(x.name for x in self.model.properties)}:
            self.result.violation = report
        return self.result.violation is not None

    def _show(self, violated: Violated, setup: Setup) -> bool:
        """Records the walk that has failed, and returns whether the instance allows it."""
        report = explain_walk(violated.instance, violated.states)
        steps = (report and report.result.trace) or ()
        has_faults = any(step.kind not in ("action", "handler") for step in steps)
        if setup.is_single or not (has_faults or self.instance.bound):
            self.result.violation = report
            return True
        self.result.walk = report
        return False

    def _run(self, search: Strengthening) -> str:
        """Returns the reason why this run has found no proof, or ""."""
        for _ in range(MAX_DROPPED):
            try:
                with counting_work(self.end):
                    return self._run_rounds(search)
            except Unrepresentable as error:
                search.ban([error.clause])
        return reasons.UNENCODABLE

    def _run_rounds(self, search: Strengthening) -> str:
        self.result.sizes = format_sizes(open_sizes(search.solvers[0].step.instance))
        doubts: Counter[Target] = Counter()
        for number in range(1, MAX_ROUNDS + 1):
            while search.advance():
                check_work()
                count = format_count(len(search.list_current()), "lemma")
                self.status.update(f"{count} so far; still open: {search.name_open_claim()}")
            if search.failure:
                return search.failure
            self.status.update("leaving out the lemmas that are not needed")
            self._write(search.minimise())
            self.status.update(f"proving {format_count(len(self.result.lemmas), 'lemma')}")
            hardness = search.statistics.counterexamples / HARD_COUNTEREXAMPLES
            try:
                proof = self._try_proof(search, max(number, hardness))
            except UNSUPPORTED:
                self._encode_each(search.list_needed())
                raise
            if self.result.proof:
                return ""
            check_work()
            if proof is None:
                continue
            failed = [x.query for x in (*proof.status("refuted"), *proof.status("unknown"))]
            if not (steps := self._list_steps(proof, failed)):
                break
            targets = [target for target, _ in steps]
            # Large instances take long to encode, and the prover may only need more time.
            most = inf if proof.status("refuted") else RECHECKED_INSTANCES * number
            if search.recheck(steps, is_thorough=True, most=most) or search.add_balances(
                targets[0]
            ):
                continue
            if search.avoid_counting(targets):
                continue
            if self.setup.real_numbers and not search.involves_clauses(targets[0]):
                return reasons.MISLED
            if proof.status("refuted"):
                if not isinstance(targets[0], Clause):
                    break  # a further round would be the same
                # It is false where no sample is, such as in a module without any quorum.
                search.ban([targets[0]])
                search.pool.extend()
            else:
                doubts.update(set(targets))
                if isinstance(targets[0], Clause) and doubts[targets[0]] >= MAX_DOUBTS:
                    search.ban([targets[0]])
        return reasons.NOT_GENERAL if self.result.lemmas else reasons.UNPROVED

    def _try_proof(self, search: Strengthening, number: float) -> Proof | None:
        """Returns None if the search refutes a query before the prover has tried hard."""
        if not self.unbounded:
            proof = self._prove(self.settings)
            steps = self._list_steps(proof, [x.query for x in proof.status("refuted")])
            return None if steps and search.recheck(steps, is_thorough=False) else proof
        timeout = min(self.settings.timeout or FIRST_TIMEOUT, ROUND_TIMEOUT * number)
        settings = replace(self.settings, timeout=timeout)
        attempt = UnboundedAttempt(self._instance_with_lemmas(), settings)
        attempt.encode_once()
        started = perf_counter()
        attempt.ask_optional()
        queries = attempt.ask_briefly()
        attempt.proof.seconds["solve"] += perf_counter() - started
        if queries and search.recheck(self._list_steps(attempt.proof, queries), is_thorough=False):
            return None
        return self._complete(attempt)

    def _encode_each(self, clauses: list[Clause]) -> None:
        """Raises Unrepresentable for the first clause that the prover refuses."""
        for clause in clauses:
            self._write([clause])
            try:
                instance = self._instance_with_lemmas()
                make_attempt(instance, self.settings, self.unbounded).encode_once()
            except UNSUPPORTED as error:
                raise Unrepresentable(clause) from error

    def _write(self, clauses: list[Clause]) -> None:
        lemmas = {x.text: x for x in write_lemmas(self.model, clauses)}.values()
        texts = (replace_numbers(x.text, self.setup.real_numbers) for x in lemmas)
        self._set_lemmas(texts, any(x.needs_lemma_file for x in lemmas))
        self._clauses = dict(zip(self.result.names, (x.clause for x in lemmas), strict=True))

    def _write_finished(self, inductive: list[Clause]) -> None:
        """Writes these clauses of the current search, and those that any search has finished."""
        texts: dict[str, bool] = {}
        for setup, search in self.searches.items():
            clauses = search.list_ever_finished() if search else []
            for x in write_lemmas(self.model, clauses + (inductive if setup is self.setup else [])):
                texts[replace_numbers(x.text, setup.real_numbers)] = x.needs_lemma_file
        self._set_lemmas(texts, any(texts.values()))

    def _list_steps(self, proof: Proof, queries: list[Query]) -> list[tuple[Target, str]]:
        """Returns the targets and actions of the first queries."""
        steps: list[tuple[Target, str]] = []
        for query in (x for x in queries if x.kind != p.IMPLIED):
            action = "" if query.action is None else proof.actions[query.action]
            if target := self._clauses.get(query.target or "") or name_goal(query):
                steps.append((target, action.rpartition(": ")[2]))
        return steps[:MAX_RECHECKED]


def _describe_violation(instance: Instance) -> str:
    sizes = format_sizes(open_sizes(instance))
    return f"{reasons.VIOLATED} at {sizes}" if sizes else reasons.VIOLATED
