"""Gets the solver to answer the queries of a proof by induction for any size.

A query, such as "can this action break that lemma?", has a *case* for each path through the action:
a list of first-order formulas (encoding.py). Its status is "proved" if every case is unsatisfiable,
"refuted" if one has a model, and else "unknown". Its `target` is the name of the property. These
kinds of query (../plan.py) get special treatment here:

    PRESERVED   can an action make the target false? Most queries are of this kind
    START       can an initial value have an evaluation error?
    IMPLIED     can the target be false where the others hold? If not, it needs no more queries
    POSSIBLE    can an action be enabled? "refuted" means that it can. It only decides on a warning

The logic is undecidable, and success often depends on leaving things out. So each case gets several
attempts, the cheapest first:

1. if the encoding has integers, E-matching (matching.py) on the lemmas that the *hints* name, which
   are comments such as `# A uses B, C` in the spec;
2. a short call of the solver with *local totality*: maps, which are often encoded as relations, are
   known to have a value only at the constants of the case;
3. an instance of small, fixed sizes, which may refute the query or tell which lemmas it needs
   (small.py);
4. matching on all lemmas, and *grounding*, which instantiates quantifiers where a candidate model
   violates them (solving/grounding.py);
5. long calls of the solver with several random seeds, at last with all axioms.

`_try_quickly` makes attempts 1 and 2, `_status` goes on to the matching of 4, and `_decide` does
the rest.

Every attempt uses only some of the hypotheses and axioms, so `unsat` from any of them is a proof. A
model found without the `last_axioms`, such as that every key has a value, may be spurious.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import cache, cached_property
from typing import Any

import z3

from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    cap_timeout,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.spec import InstanceDecl, Model
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.direct import assume
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.smt.timeouts import check, status_of
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.matching import CaseMatcher
from spectrace.proofs.smt.unbounded.small import Small
from spectrace.proofs.smt.unbounded.solving import grounding
from spectrace.proofs.smt.unbounded.solving.hints import Attempt
from spectrace.proofs.smt.unbounded.terms.formula import Formula
from spectrace.proofs.smt.unbounded.terms.shapes import NeedsIntegers

FIRST_TIMEOUT = 0.3  # seconds for the first attempt at a case
QUICK_TIMEOUT = 0.1  # seconds for an attempt that may only save time
SMALL_SHARE = 1 / 6  # of the time of an export, for encoding a small instance
OPTIONAL = (p.POSSIBLE, p.IMPLIED)  # a proof can do without their answers
MANY_LEMMAS = 10  # then it pays to try each without the others first
SEEDS = 4  # the number of random seeds to try
TIMEOUT = 2.0  # seconds for each attempt at a query that is exported

Needed = tuple[str, ...] | None  # the lemmas that sufficed in the small instance, if that is known


class Unbounded(Encoding):
    """An encoding, with the ways to answer its queries.

    It uses these members of `Encoding`:

        good             the `Formula` of each lemma and invariant by name; `.pos` is its Z3 term
        formulas(case)   the Z3 terms of a case, with local totality and all but the `last_axioms`
        background       the axioms alone, without any totality
        numbers          whether ranges are integers, and not ordered sorts
        keeps_order      whether the proof relies on the order in channels, which the queries of a
                         small instance do not know
    """

    small: Small | None = None  # a small instance that is asked first
    end: float | None = None  # the deadline (perf_counter)

    def may_start(self, timeout: float) -> bool:
        """False if the solver proves that there is no initial state at any size."""
        _, conditions = self.initially
        if not conditions:
            return True
        answer = self._check([*self.formulas(conditions), *self.last_axioms], timeout, 0)
        return bool(answer != z3.unsat)

    def ask(self, query: Query, timeout: float | None = None) -> Answered:
        """Answers one query, within a few times `timeout` seconds for each of its cases."""
        started = perf_counter()
        status = self._status(query, timeout)
        return Answered(query, status, perf_counter() - started)

    def ask_quickly(self, query: Query) -> Answered:
        """Answers a query with only the first two attempts at each case."""
        started = perf_counter()
        statuses = (self._try_quickly(query, case, QUICK_TIMEOUT) for case in self.cases(query))
        status = next((status for status in statuses if status != "proved"), "proved")
        return Answered(query, status, perf_counter() - started)

    def _try_quickly(self, query: Query, case: list[Formula], timeout: float) -> str:
        """Makes the first two attempts at a case. Returns "proved", "refuted" or "unknown"."""
        if self._match(query, case, self.hints.first_attempts(query)):
            return "proved"
        if self.is_large and query.kind in OPTIONAL:
            return "unknown"
        # A lemma is often preserved with only itself as the hypothesis, so try that first.
        has_many = query.kind == p.PRESERVED and len(self.good) >= MANY_LEMMAS
        if has_many and self._follows(case, (query.target or "",), min(timeout, QUICK_TIMEOUT)):
            return "proved"
        answer = self._check(self.formulas(case), timeout, 0)
        # A model refutes only if no axiom was left out. For POSSIBLE any model is good enough.
        may_lack_axioms = answer == z3.sat and query.kind != p.POSSIBLE and self.last_axioms
        return "unknown" if may_lack_axioms else status_of(answer)

    def _follows(self, case: list[Formula], needed: Needed, timeout: float) -> bool:
        """Is the case unsatisfiable with only the needed lemmas? False if that leaves none out."""
        fewer = self._without_other_lemmas(case, needed)
        return fewer != case and bool(self._check(self.formulas(fewer), timeout, 0) == z3.unsat)

    @property
    def is_large(self) -> bool:
        """Has the spec integers and hints? Then small instances and optional queries are slow."""
        return self.numbers and bool(self.hints.by_target)

    def _status(self, query: Query, timeout: float | None) -> str:
        """Returns "proved", or else the status of the first case that is not proved."""
        small = None if self.is_large or self.keeps_order else self.small
        # The small instance is asked at most once for each of these, and only if a case needs it.
        is_refuted = cache(lambda: small is not None and small.refutes(query))
        needed = cache(lambda: None if small is None else small.needed(query))
        first_timeout = min(FIRST_TIMEOUT, timeout or FIRST_TIMEOUT)
        for case in self.cases(query):
            status = self._try_quickly(query, case, first_timeout)
            if status == "proved":
                continue
            if self.is_large and query.kind in OPTIONAL:
                return "unknown"
            # A model may have a message whose fields do not fit their types, which an axiom of
            # matching may exclude. So with messages, the search for a proof goes on.
            is_final = query.kind == p.POSSIBLE or not self.model.messages
            if (status == "refuted" and is_final) or is_refuted():
                return "refuted"
            if self.numbers and self._follows(case, needed(), first_timeout):
                continue
            if self._match(query, case, self.hints.last_attempts(query), timeout):
                continue
            status = self._decide(case, needed(), timeout, query.kind)
            if status != "proved":
                return status
        return "proved"

    @cached_property
    def _matcher(self) -> CaseMatcher:
        axioms = self.background([formula.pos for formula in self.good.values()])
        failing = [path for paths in self.paths for path in paths.failing]
        sizes = list(self.encode_assumptions(x for x in self.model.assumes if x.fixes_size))
        axioms = [axiom for axiom in axioms if not any(map(axiom.eq, sizes))]
        return CaseMatcher(self.theory, self.net, axioms, self.good, failing, sizes)

    def _match(
        self,
        query: Query,
        case: list[Formula],
        attempts: list[Attempt],
        seconds: float | None = None,
    ) -> bool:
        """Does one of the attempts prove the case? Only integers call for matching."""
        is_matchable = self.numbers and query.kind != p.START
        return is_matchable and self._matcher.proves(case, attempts, self.end, seconds)

    def _decide(self, case: list[Formula], needed: Needed, timeout: float | None, kind: str) -> str:
        """Makes the costly attempts at one case, and returns its status.

        It tries the solver with only the needed lemmas, then grounding, and then the solver with
        all lemmas, in turn without and with the `last_axioms`.

        timeout: the seconds of a long attempt; a short one gets a fifth.
        """
        short_timeout = None if timeout is None else timeout / 5
        local_totality = self.formulas(case)
        if kind == p.POSSIBLE:  # the answer only decides on a warning
            return status_of(self._check(local_totality, short_timeout, 0))
        if needed is not None:
            needed_only = self.formulas(self._without_other_lemmas(case, needed))
            for seed in range(SEEDS):
                if self._check(needed_only, short_timeout, seed) == z3.unsat:
                    return "proved"
        if kind != p.START and self._is_proved_by_instances(case, needed, timeout):
            return "proved"
        everything = [*local_totality, *self.last_axioms]
        # Each attempt is (formulas, seconds, random seed). IMPLIED gets only the two short ones.
        attempts = [
            (local_totality, short_timeout, 0),
            (everything, short_timeout, 0),
            (local_totality, timeout, 1),
            (everything, timeout, 1),
        ]
        # A model without the last axioms may be spurious, so it counts only if the attempts with
        # them give no answer.
        has_local_model = False
        for formulas, limit, seed in attempts[:2] if kind == p.IMPLIED else attempts:
            if formulas is local_totality and has_local_model:
                continue
            answer = self._check(formulas, limit, seed)
            if answer == z3.unsat or (answer == z3.sat and formulas is everything):
                return status_of(answer)
            if answer == z3.sat:
                has_local_model = True
        return "refuted" if has_local_model else "unknown"

    def _is_proved_by_instances(
        self, case: list[Formula], needed: Needed, timeout: float | None
    ) -> bool:
        """Does grounding prove the case? It uses only the needed lemmas, if they are known."""
        asserted = [f.pos for f in self._without_other_lemmas(case, needed)]
        formulas = [*asserted, *self.background(asserted), *self.last_axioms]
        return grounding.is_unsatisfiable(formulas, 2 * (timeout or TIMEOUT), self.end)

    def _without_other_lemmas(self, case: list[Formula], needed: Needed) -> list[Formula]:
        """The case without the lemmas and invariants that are known not to be needed."""
        if needed is None:
            return case
        unneeded = [formula for name, formula in self.good.items() if name not in needed]
        return [formula for formula in case if formula not in unneeded]

    def export_cases(self, query: Query) -> Iterator[tuple[list[Any], str]]:
        """Yields Z3 terms for each case of a query, to be written out, with "unsat" or "unknown".

        The terms are those of the attempt that has succeeded, so they leave out the lemmas and
        axioms that it did without. The cases that matching proves come first. For the others, it
        finds out which lemmas are needed, and tries these without the `last_axioms`, with them, and
        by grounding. After the time limit, the remaining cases are still yielded, as "unknown".
        """
        unmatched = []
        for case in self.cases(query):
            attempts = self.hints.first_attempts(query)
            try:
                if self._match(query, case, [*attempts, *self.hints.last_attempts(query)]):
                    yield self._matcher.proof_of(case), "unsat"
                else:
                    unmatched.append(case)
            except TimeLimitExceeded:
                yield self._matcher.problem(case, attempts[-1]), "unknown"
        is_past_deadline = self.end is not None and perf_counter() > self.end
        needed: Needed = None
        if unmatched and not (is_past_deadline or self.keeps_order) and self.small is not None:
            with suppress(TimeLimitExceeded):
                # See first if the target alone suffices, which is faster than the small instance.
                own = (query.target or "",)
                suffices = all(self._follows(case, own, QUICK_TIMEOUT) for case in unmatched)
                end = self.end and perf_counter() + SMALL_SHARE * seconds_left(self.end)
                if suffices:
                    needed = own
                elif self.small.encode_by(end):
                    needed = self.small.needed(query)
        for case in unmatched:
            needed_only = self.formulas(self._without_other_lemmas(case, needed))
            everything = [*needed_only, *self.last_axioms]
            for formulas in (needed_only, everything):
                if self._is_unsat(formulas):
                    yield formulas, "unsat"
                    break
            else:
                is_proved = False
                if query.kind != p.START:
                    with suppress(TimeLimitExceeded):
                        is_proved = self._is_proved_by_instances(case, needed, TIMEOUT)
                yield everything, "unsat" if is_proved else "unknown"

    def _is_unsat(self, formulas: list[Any]) -> bool:
        """Does the solver prove the formulas unsatisfiable in the remaining time?"""
        with suppress(TimeLimitExceeded):
            return any(self._check(formulas, TIMEOUT, seed) == z3.unsat for seed in range(SEEDS))
        return False

    def _check(self, formulas: list[Any], timeout: float | None, seed: int) -> Any:
        """Returns Z3's sat, unsat or unknown from a new solver. Raises TimeLimitExceeded."""
        timeout = cap_timeout(self.end, timeout)
        solver = z3.Solver()
        solver.set("random_seed", seed)
        solver.set("auto_config", seed % 2 == 0)  # selects another strategy, which may succeed
        assume(solver, formulas)
        return check(solver, timeout or None, end=self.end)


def encode(model: Model, decl: InstanceDecl, params: dict[str, Any]) -> Unbounded:
    """The encoding: with ordered sorts if possible, else with integers.

    Raises NotEncodable.
    """
    try:
        return Unbounded(model, decl, params, numbers=False)
    except NeedsIntegers:
        return Unbounded(model, decl, params, numbers=True)
