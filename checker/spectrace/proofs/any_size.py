"""Proofs for all sizes.

Refuted queries are checked at small sizes, where the reference interpreter can replay them.

Invariant: the final answer "refuted" means that there is a counterexample at the reported sizes.
If no small instance confirms a model of the solver, the answer is "unknown".
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import islice, product

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import cap_timeout, perf_counter, seconds_left
from spectrace.core.interface.spec import (
    Instance,
    InstanceDecl,
    NoInitialValue,
    TypeMismatch,
    bind,
    ir,
    lower,
    types,
)
from spectrace.proofs.induction import (
    Attempt,
    ask_all,
    run_stage,
    start_timeout,
    widen_for_initial_values,
)
from spectrace.proofs.proof import Proof, Settings, find_switches
from spectrace.proofs.reachability import examine_counterexample, search_counterexample
from spectrace.proofs.sizes import name_sizes, open_sizes, small_instances
from spectrace.proofs.smt.cti import find_cti
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction
from spectrace.proofs.smt.plan import (
    NO_START,
    POSSIBLE,
    PRESERVED,
    START,
    STEP_BOUND,
    Query,
    name_actions,
)
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.encoding import initial_value_name
from spectrace.proofs.smt.unbounded.induction import Unbounded, encode
from spectrace.proofs.smt.unbounded.small import Small, translate_query
from spectrace.proofs.smt.unbounded.theories.defaults import assume_default_thresholds

TIMEOUT = 10.0  # seconds for one attempt at a query
SMALL_SECONDS = 30.0  # for the whole search for counterexamples at small sizes
# seconds for one query at a small size, and for the rest of that search after its first
# counterexample
SMALL_TIMEOUT = 5.0
QUICK_SECONDS = 2.0  # for such a search before undecided queries get more time
ATTEMPTS = 12  # a query may take this many time-outs, for all its cases and encodings
START_INSTANCES = 40  # how many small instances are searched for an error in an initial value
MAX_SORT_SIZE = 4  # the largest size of a sort in the search for counterexamples


class UnboundedAttempt(Attempt):
    """A proof for any size.

    Of the instance it uses only the switches (bool and enum parameters) and the faults.
    """

    small_seconds = SMALL_SECONDS

    def encode(self) -> None:
        self.proof, self.encoded = prepare(self.instance, self.settings)

    def solve(self) -> None:
        self.encoded.end = self.proof.settings.end
        if self.encoded.small is not None:
            self.encoded.small.end = self.proof.settings.end
        self.ask_start(self.encoded.ask)
        if _doubts_initial_values(self.proof):
            _find_initial_error(self.proof)
        if self.encoded.may_start(start_timeout(self.proof.settings)):
            if len(self.proof.plan.invariants) > len(self.proof.plan.lemmas):
                self._prove_easy_invariants()
            ask_all(self.proof, self.encoded.ask, self.on_answer, ATTEMPTS, self._is_hopeless)
        else:
            self.proof.vacuous = NO_START

    def _prove_easy_invariants(self) -> None:
        """If they are the parts of an inductive invariant, few are implied by the others. To find
        that out may take far longer than to prove that they are preserved."""
        proof = self.proof
        asked = {answer.query.target for answer in proof.answered}
        for name in (name for name in proof.plan.invariants if name not in asked):
            answers = [self.encoded.ask_quickly(proof.plan.implied(name, proof.implied))]
            for action in proof.plan.actions if answers[0].status == "unknown" else ():
                answers.append(self.encoded.ask_quickly(Query(PRESERVED, name, action)))
                if answers[-1].status != "proved":
                    answers = answers[1:-1]  # `ask_all` takes more time for the other two
                    break
            proof.answered += answers

    def _is_hopeless(self, undecided: list[Query]) -> bool:
        """Does a small instance refute one of the queries? Solvers may never find such a model."""
        queries = [query for query in undecided if query.kind not in (START, POSSIBLE)]
        if not queries or self.encoded.is_large:
            return False
        refuted = _refute_at_small_sizes(self.proof, self.encoded, lambda: queries, QUICK_SECONDS)
        is_refuted = next(refuted, None) is not None
        self.proof.largest_proved = None  # it was about these queries only
        return is_refuted

    def explain(self) -> None:
        _find_counterexample(self.proof, self.encoded, self.small_seconds)

    def settle(self) -> None:
        """Marks as refuted exactly the queries that have a counterexample at a small size."""
        proof = self.proof
        for i, answer in enumerate(proof.answered):
            if answer.query in proof.confirmed:
                proof.answered[i] = replace(answer, status="refuted")
            elif answer.status == "refuted" and answer.query.kind != POSSIBLE:
                proof.answered[i] = replace(answer, status="unknown")


def prove_any(instance: Instance, settings: Settings) -> Proof:
    """Proves a model for any size. Raises NotEncodable."""
    return UnboundedAttempt(instance, settings).finish(settings.end)


def search_unencoded(proof: Proof) -> None:
    """Explores the given instance if an expression that the proof left out can have an error."""

    def search() -> None:
        faulting = {x.name for x in lower(proof.instance).predicates if x.kind == "fault"}
        if {STEP_BOUND, *faulting}.isdisjoint(proof.unencoded):
            return
        report = search_counterexample(proof.instance, proof.settings)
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
    for small in islice(small_instances(given.model, given), START_INSTANCES):
        try:
            _check_initial_values(small, proof.settings)
        except NoInitialValue as error:
            name_sizes(error, given.model, open_sizes(small))
            raise


def _check_initial_values(instance: Instance, settings: Settings) -> None:
    with suppress(TooLarge):
        widen_for_initial_values(instance, cap_timeout(settings.end, SMALL_TIMEOUT))


def _find_counterexample(proof: Proof, encoded: Unbounded, seconds: float = SMALL_SECONDS) -> None:
    """Looks for counterexamples of unproved queries, at small sizes and in the given instance."""
    if not _open_queries(proof):
        return
    refuted = _refute_at_small_sizes(proof, encoded, partial(_open_queries, proof), seconds)
    for small, query, induction, finite in refuted:
        if proof.cti is None:
            timeout = min(SMALL_TIMEOUT, seconds_left(proof.settings.end))
            proof.cti = find_cti(induction, finite, timeout)
            if proof.cti is None:
                continue
            proof.small_instance = small
            proof.confirmed = {query}
            examine_counterexample(proof)
            if proof.counterexample is None:
                proof.counterexample = search_counterexample(proof.instance, proof.settings)
        proof.confirmed.add(query)
    if proof.cti is None:
        proof.counterexample = search_counterexample(proof.instance, proof.settings)


def prepare(instance: Instance, settings: Settings) -> tuple[Proof, Unbounded]:
    """A proof without answers yet, and its encoding. Raises NotEncodable."""
    instance = assume_default_thresholds(instance)
    settings = replace(settings, timeout=settings.timeout or TIMEOUT, deadlock=False)
    decl = instance.model.instances.get(instance.name, InstanceDecl(instance.name))
    encoded = encode(instance.model, decl, find_switches(instance))
    weights = {name: len(formula.pos.sexpr()) for name, formula in encoded.good.items()}
    encoded.small = Small(instance, encoded.steps, weights, settings.end)
    encoded.end = settings.end
    proof = Proof(instance, settings, encoded.plan, name_actions(encoded.steps), [])
    proof.encoding = encoded
    proof.scope = tuple(encoded.scope())
    proof.unencoded = tuple(encoded.unencoded)
    return proof, encoded


def _open_queries(proof: Proof) -> list[Query]:
    """The queries that are neither proved nor refuted at a small size.

    START has its own search.
    """
    unproved = [answer.query for answer in (*proof.status("refuted"), *proof.status("unknown"))]
    return [query for query in unproved if query not in proof.confirmed and query.kind != START]


def _refute_at_small_sizes(
    proof: Proof, encoded: Unbounded, open_queries: Callable[[], list[Query]], seconds: float
) -> Iterator[tuple[Instance, Query, Induction, Query]]:
    """Yields each query that a small instance refutes, the smallest instance first.

    An item has the instance, the query, the instance's encoding, and the query in that encoding.
    """
    if encoded.keeps_order:  # they would start from channels that the ghosts do not mirror
        return
    end = perf_counter() + seconds
    decided = True
    for small in _small_instances(proof.instance):
        if perf_counter() > end or not open_queries():
            return
        try:
            induction = Induction(small, deadlock=False, ignored=CAPACITY_ERRORS)
        except TooLarge:
            decided = False
            continue
        for query in open_queries():
            if perf_counter() > end:
                return
            finite = translate_query(query, encoded.steps, small)
            if finite is None:
                continue
            status = induction.ask(finite, cap_timeout(proof.settings.end, SMALL_TIMEOUT)).status
            decided &= status == "proved"
            if status == "refuted":
                yield small, query, induction, finite
                end = min(end, perf_counter() + SMALL_TIMEOUT)
        if decided:
            proof.largest_proved = small


def _small_instances(instance: Instance) -> Iterator[Instance]:
    """The same model with the same switches at small sizes, the smallest first."""
    model = instance.model
    numbers = [n for n, d in model.params.items() if isinstance(d.type, types.Int)]
    choices = [range(1, MAX_SORT_SIZE + 1) for _ in model.sorts]
    choices += [range(MAX_SORT_SIZE) for _ in numbers]
    names = [*model.sorts, *numbers]
    for row in sorted(product(*choices), key=lambda r: (sum(r), max(r, default=0), r)):
        try:
            yield bind(model, instance.name, instance.sizes | dict(zip(names, row, strict=True)))
        except (BindError, TypeMismatch, types.Infinite):
            continue
