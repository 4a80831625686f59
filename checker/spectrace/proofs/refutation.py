"""Finds a counterexample to induction (CTI) for a proof for any size, in finite instances.

`prove --unbounded` asks a *query* for each action and property: can the action break it? A solver
rarely finds a model of a query with quantifiers, so a missing lemma tends to leave queries
undecided, and the user without a hint. In one instance, the same queries are propositional.

The smallest instances have the CTIs that are easiest to read. But with six parameters there are
thousands of them, and an action may be disabled in most. So the *configured size*, that of the
user's instance, at which they have seen the spec work, is asked too. And a claim about three
retries says nothing while only two are allowed, so *larger* instances follow (sizes.py).

Invariant: nothing here proves a query, and a CTI is stored in the proof as soon as it is found, so
that no later time limit can lose it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass, replace
from functools import cached_property
from math import prod

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.search import capacities_of
from spectrace.core.interface.spec import Instance, TypeMismatch, bind, ir, types
from spectrace.proofs import shares
from spectrace.proofs.abstraction import drop_bound
from spectrace.proofs.proof import Proof, Reachability
from spectrace.proofs.reachability import describe_counterexample, precompile
from spectrace.proofs.sizes import Sizes, list_larger_instances, open_sizes
from spectrace.proofs.smt.cti import Cti, find_cti
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction
from spectrace.proofs.smt.plan import START, Query
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.paths import SymbolicStep
from spectrace.proofs.smt.unbounded.small import Small, encode_small, translate_query
from spectrace.proofs.smt.unbounded.theories.defaults import tied_parameters
from spectrace.proofs.trial_sizes import with_trial_capacities

QUERY_SECONDS = 5.0  # for one query, and for the rest of a search after its first CTI
SMALLEST = ((1, 1), (2, 1), (1, 2), (2, 2))  # the size of each sort, and the greatest parameter
MAX_SORT_SIZE = 4  # in a small instance
SETBACKS = (TimeLimitExceeded, TooLarge, BindError)  # end only one search


@dataclass
class CtiSearch:
    """Asks the unproved queries of one proof about finite instances."""

    proof: Proof
    steps: list[SymbolicStep]
    """The steps of the encoding for any size, by which a query finds its action in an instance.
    A spec without faults needs none."""
    accepts: Callable[[Instance, Cti], bool] = lambda *_: True
    """Whether a CTI may be shown."""
    has_small_cti: bool = False
    """Whether `ask_smallest` has found one."""

    def list_open(self) -> list[Query]:
        """Returns the unproved queries, the refuted ones first.

        START, which asks for errors in initial values, is left to a search of its own in
        any_size.py.
        """
        answers = (*self.proof.status("refuted"), *self.proof.status("unknown"))
        return [answer.query for answer in answers if answer.query.kind != START]

    def limit(self, share: shares.Share) -> AbstractContextManager[None]:
        """Raises TimeLimitExceeded in a block, or before it, at the end of a share of the time."""
        self.end = share.end_before(self.proof.settings.end)
        return enforce_deadline(self.end)

    @cached_property
    def configured(self) -> Induction:
        """The encoding at the configured size, with small unbounded numbers and collections."""
        return self._encode_narrow(self.proof.instance)

    def _encode_narrow(self, given: Instance) -> Induction:
        narrow = self.proof.settings.narrow
        return _encode(narrow(given) if narrow and capacities_of(given) else given)

    def ask_configured(self) -> None:
        """Finds a CTI at the configured size, or notes in the proof that there is none."""
        proof = self.proof
        with suppress(*SETBACKS), self.limit(shares.CONFIGURED):
            proof.is_inductive_as_configured = self.ask(self.configured, self.list_open())
            if proof.is_inductive_as_configured and capacities_of(proof.instance):
                # A step may need larger values, such as a full buffer.
                precompile(proof.instance, replace(proof.settings, end=self.end))
                measured, is_finite = with_trial_capacities(proof.instance)
                self.ask(_encode(measured if is_finite else proof.instance), self.list_open())

    def ask_larger(self, queries: list[Query], share: shares.Share) -> None:
        """Looks for a CTI with larger sizes than the configured ones."""
        proof = self.proof
        with suppress(*SETBACKS), self.limit(share):
            for larger in list_larger_instances(proof.instance, self._list_read(queries)):
                asked = [x for x in queries if not self._is_proved_at(x, larger)]
                with suppress(TooLarge):
                    if asked and not proof.cti:
                        self.ask(self._encode_narrow(larger), asked)

    def _list_read(self, queries: list[Query]) -> list[ir.Node]:
        """Returns the claims and the actions of some queries."""
        targets = {query.target for query in queries}
        claims = [x.expr for x in self.proof.instance.model.properties if x.name in targets]
        steps = (self.steps[x.action] for x in queries if x.action is not None)
        return [*claims, *(step.action for step in steps if step.action)]

    def _is_proved_at(self, query: Query, instance: Instance) -> bool:
        return any(x.sizes == instance.sizes for x in self.proof.inductive_at.get(query, ()))

    def find_needed(self, small: Small) -> None:
        """Notes which lemmas the open queries need, at the configured size or else a small one."""
        proof = self.proof
        with suppress(*SETBACKS), self.limit(shares.NEEDED_LEMMAS):
            # Both encodings are cached properties.
            induction = vars(self).get("configured") or small.induction
            tried = proof.tried_queries - proof.needed.keys()
            for query in filter(tried.__contains__, self.list_open()):
                needed = small.find_needed(query, induction, self.end) if induction else None
                if needed is not None:
                    proof.needed[query] = needed

    def ask_outside_bound(self) -> None:
        """Looks for a CTI that the instance's bound excludes, as the proof does not assume that."""
        given = self.proof.instance
        with suppress(*SETBACKS), self.limit(shares.CONFIGURED):
            unbounded = bind(drop_bound(given), given.name, given.sizes)
            self.ask(self._encode_narrow(unbounded), self.list_open())
        if self.proof.cti:
            self.proof.counterexample = None
            self.proof.reachability = Reachability(None, why_not="it was found without the bound")

    def ask_smallest(self, queries: list[Query]) -> None:
        """Looks briefly for a CTI with at most two of everything, where most have one."""
        proof = self.proof
        with suppress(*SETBACKS), self.limit(shares.SMALLEST):
            for small in _list_smallest_instances(proof.instance):
                self.ask(self._encode_narrow(small), queries)
                if proof.cti:
                    self._shrink_sorts(next(query for query in queries if query in proof.confirmed))
                    break
        self.has_small_cti = proof.cti is not None

    def _shrink_sorts(self, query: Query) -> None:
        """Replaces the CTI by one with a single element in as many sorts as possible."""
        proof = self.proof
        model = proof.instance.model
        for sort in model.sorts:
            sizes = _list_free_sizes(proof.cti_instance)
            with suppress(BindError, TypeMismatch, types.Infinite):
                if sizes[sort] > 1:
                    smaller = bind(model, proof.instance.name, sizes | {sort: 1})
                    self.ask(self._encode_narrow(smaller), [query])

    def ask_small(self, share: shares.Share) -> bool:
        """Finds a CTI in the smallest instance that has one, and refutes further queries.

        Returns whether more time would not help."""
        proof = self.proof
        queries = self.list_open()
        earlier = proof.cti
        is_proved = True
        with suppress(*SETBACKS), self.limit(share):
            for small in _list_small_instances(proof.instance):
                try:
                    is_proved &= self.ask(
                        encode_small(small, proof.settings.narrow), queries, proof.cti is earlier
                    )
                except TooLarge:
                    is_proved = False
                if is_proved:
                    proof.largest_proved = max(
                        small, proof.largest_proved or small, key=_multiply_sizes
                    )
                if proof.cti is not earlier:
                    queries = [query for query in queries if query not in proof.confirmed]
                if not queries:
                    break
            return True
        return False

    def ask(self, induction: Induction, queries: list[Query], needs_cti: bool = True) -> bool:
        """Returns whether an instance proves all these queries. Call it inside `limit`.

        The refuted ones are added to `proof.confirmed`.

        needs_cti: store the first CTI in the proof, in place of an earlier one.
        """
        proof = self.proof
        instance = induction.instance
        is_proved = True
        for query in queries:
            finite = translate_query(query, self.steps, instance) if self.steps else query
            if finite is None:
                continue
            status = induction.ask(finite, min(QUERY_SECONDS, seconds_left(self.end))).status
            is_proved &= status == "proved"
            if status == "proved":
                proof.inductive_at.setdefault(query, []).append(instance)
            if status != "refuted":
                continue
            if needs_cti:
                seconds = min(QUERY_SECONDS, shares.MINIMAL_STATE.allow(self.end))
                cti = find_cti(induction, finite, seconds)
                if cti is None or not self.accepts(instance, cti):
                    continue
                describe_counterexample(proof, instance, cti)
                needs_cti = False
                self.end = min(self.end, perf_counter() + QUERY_SECONDS)
            proof.confirmed.add(query)
        return is_proved


def _multiply_sizes(instance: Instance) -> int:
    """Ranks instances, so that 2 nodes and 3 values count for more than 1 node and 4 values."""
    return prod(size + 1 for size in open_sizes(instance).values())


def _encode(instance: Instance) -> Induction:
    return Induction(instance, deadlock=False, ignored=CAPACITY_ERRORS)


def _list_free_sizes(instance: Instance) -> Sizes:
    """The sizes, without the parameters that the proof assumes to have their defaults."""
    tied = tied_parameters(instance.model)
    return {name: value for name, value in instance.sizes.items() if name not in tied}


def _list_smallest_instances(instance: Instance) -> Iterator[Instance]:
    """Yields the instance with all its sizes cut down to 1 or 2, if its assumptions allow that."""
    model = instance.model
    given = _list_free_sizes(instance)
    numbers = {name: n for name, n in open_sizes(instance).items() if name in given}
    tried = []
    for elements, most in SMALLEST:
        sizes = {
            name: elements if name in model.sorts else min(n, most) for name, n in numbers.items()
        }
        if sizes not in tried:
            tried.append(sizes)
            with suppress(BindError, TypeMismatch, types.Infinite):
                yield bind(model, instance.name, given | sizes)


def _list_small_instances(instance: Instance) -> Iterator[Instance]:
    """Yields the instance at small sizes, by their sum. Bool and enum parameters stay as given."""
    model = instance.model
    numbers = [n for n, d in model.params.items() if isinstance(d.type, types.Int)]
    names = [*model.sorts, *numbers]
    least = (1,) * len(model.sorts) + (0,) * len(numbers)
    rows = {least}
    while rows:
        for row in sorted(rows, key=lambda row: (max(row, default=0), row)):
            sizes = instance.sizes | dict(zip(names, row, strict=True))
            with suppress(BindError, TypeMismatch, types.Infinite):
                yield bind(model, instance.name, sizes)
        rows = {
            (*row[:i], size + 1, *row[i + 1 :])
            for row in rows
            for i, size in enumerate(row)
            if size + 1 < least[i] + MAX_SORT_SIZE
        }
