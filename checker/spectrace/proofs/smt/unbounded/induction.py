"""Gets the solver to answer the queries of a proof by induction for any size.

A query, such as "can this action break that lemma?", has a verification condition (VC, the type
`Case`) for each path through the action: a list of first-order formulas (encoding.py). Its status
is "proved" if all are unsatisfiable, "refuted" if one has a model, and else "unknown". Its `target`
is the name of the property. These kinds of query (../plan.py) get special treatment here:

    PRESERVED   can an action make the target false? Most queries are of this kind
    START       can an initial value have an evaluation error?
    IMPLIED     can the target be false where the others hold? If not, it needs no more queries
    POSSIBLE    can an action be enabled? "refuted" means that it can. It only decides on a warning

The logic is undecidable, and success often depends on leaving things out. So each VC gets several
attempts, the cheapest first:

1. if the encoding has integers, E-matching (matching.py) on the lemmas that the hints name, which
   are comments such as `# A uses B, C` in the spec;
2. a short call of the solver with *local totality*: maps, which are often encoded as relations, are
   known to have a value only at the constants of the VC;
3. the clauses of matching with the solver's own settings, which also finds instances in models;
   matching with other seeds for a hint, with the shorter lemmas, and deeper, if need be in a
   `second` encoding with integers; then an instance of small sizes, which may refute the query or
   tell which lemmas it needs (small.py);
4. matching for each conjunct of the goal, with more time and with other seeds, and *grounding*,
   which instantiates quantifiers where a candidate model violates them (solving/grounding.py);
5. long calls of the solver with several random seeds, at last with all axioms.

`_try_quickly` makes attempts 1 and 2, `_try_thoroughly` goes on to the matching of 4, and `_decide`
does the rest. Before them all comes the `Strategy` that has proved it before (strategies.py).

Every attempt uses only some of the hypotheses and axioms, so `unsat` from any of them is a proof. A
model found without the `last_axioms`, such as that every key has a value, may be spurious.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import cached_property, partial
from itertools import islice, product
from typing import Any, NamedTuple

import z3

from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    cap_timeout,
    perf_counter,
)
from spectrace.core.interface.spec import InstanceDecl, Model
from spectrace.proofs import shares
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.direct import assume, make_context
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.smt.timeouts import check, is_counting_work, status_of
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.matching import CaseMatcher
from spectrace.proofs.smt.unbounded.small import Small
from spectrace.proofs.smt.unbounded.solving import grounding
from spectrace.proofs.smt.unbounded.solving.hints import MANY_LEMMAS, Attempt
from spectrace.proofs.smt.unbounded.strategies import (
    GROUND,
    MATCH,
    PARTS,
    SOLVE,
    SOLVE_ALL,
    Strategies,
    Strategy,
)
from spectrace.proofs.smt.unbounded.terms.formula import FALSE, Formula, lift, list_disjuncts
from spectrace.proofs.smt.unbounded.terms.shapes import NeedsIntegers, NotEncodable

FIRST_TIMEOUT = 0.3  # seconds for the first attempt at a VC
QUICK_TIMEOUT = 0.1  # seconds for an attempt that may only save time
REPLAY_TIMEOUT = 1.0  # seconds for a strategy of an earlier run, in the round of short tries
OPTIONAL = (p.POSSIBLE, p.IMPLIED)  # a proof can do without their answers
FOR_SECOND = (p.INITIALLY, p.IMPLIED, p.PRESERVED, p.STEP, p.FAULT)  # alike in both encodings
RESTARTS_PER_SECOND = 2  # of a time-out
EARLY_RESTARTS = 4  # with the lemmas of a hint, before the attempts with all
MAX_RESTARTS = 40
SEEDS = 2  # the number of random seeds to try
EXPORT_SEEDS = 4
TIMEOUT = 2.0  # seconds for each attempt at a query that is exported

Needed = tuple[str, ...] | None  # the lemmas that sufficed in the small instance, if that is known


class Case(NamedTuple):
    """One of the VCs of a query."""

    query: Query
    number: int  # negative in the second encoding
    formulas: list[Formula]
    tries_sizes: bool = True  # may matching use the sizes of one instance?


class Unbounded(Encoding):
    """An encoding, with the ways to answer its queries.

    It uses these members of `Encoding`:

        good             the `Formula` of each lemma and invariant by name; `.pos` is its Z3 term
        formulas(case)   the Z3 terms of a case, with local totality and all but the `last_axioms`
        background       the axioms alone, without any totality
        numbers          whether ranges are integers, and not ordered sorts
    """

    small: Small | None = None  # a small instance that is asked first
    end: float | None = None  # the deadline (perf_counter)
    is_second = False  # whether this is the `second` of another encoding

    def may_start(self, timeout: float) -> bool:
        """False if the solver proves that there is no initial state at any size."""
        _, conditions = self.initially
        if not conditions:
            return True
        answer = self._check([*self.formulas(conditions), *self.last_axioms], timeout, 0)
        return bool(answer != z3.unsat)

    def ask(self, query: Query, timeout: float | None = None) -> Answered:
        """Answers one query, within a few times `timeout` seconds for each of its VCs."""
        started = perf_counter()
        answer = self._answer(query, timeout, partial(self._try_thoroughly, timeout=timeout))
        if answer.status == "unknown" and query.kind in FOR_SECOND and self.second:
            answer = self.second.ask(query, timeout and timeout / 2)
        return replace(answer, seconds=perf_counter() - started)

    @contextmanager
    def ending_at(self, end: float) -> Iterator[None]:
        """Gives the queries in a block an earlier deadline."""
        before, self.end = self.end, end
        try:
            yield
        finally:
            self.end = before

    def ask_quickly(self, query: Query) -> Answered:
        """Answers a query with only the first two attempts at each VC."""
        second = self.second if self.needs_second(query) else None
        if second and (answer := second.ask_quickly(query)).status == "proved":
            return answer
        return self._answer(
            query, REPLAY_TIMEOUT, partial(self._try_quickly, timeout=QUICK_TIMEOUT)
        )

    def ask_with_defaults(self, query: Query) -> Answered:
        """Like `ask_quickly`, and gives the solver's own settings a try at each open VC."""
        answer = self._answer(query, REPLAY_TIMEOUT, self._try_with_defaults)
        if answer.status == "unknown" and query.kind in FOR_SECOND and self.second:
            return self.second.ask_with_defaults(query)
        return answer

    @property
    def second(self) -> Unbounded | None:
        """The encoding with integers and functions, if this one has orders and relations.

        Relations suit the solver's search for a model, but where `exists` is below `forall` that
        may never end. Matching then often succeeds, and it needs terms.
        """
        if self._second:
            self._second.end = self.end
        return self._second

    @cached_property
    def _second(self) -> Unbounded | None:
        with suppress(NotEncodable):
            if not self.numbers:
                second = Unbounded(self.model, self.decl, self.theory.params, numbers=True)
                second.strategies, second.is_second = self.strategies, True
                return second if set(second.unencoded) <= set(self.unencoded) else None
        return None

    def needs_second(self, query: Query) -> bool:
        """Has the second encoding proved this query, in this run or an earlier one?"""
        return not self.numbers and any(number < 0 for number in self.strategies.of(query))

    @cached_property
    def strategies(self) -> Strategies:
        return Strategies(p.name_actions(self.steps))

    @cached_property
    def _needed(self) -> dict[Query, Needed]:
        """What the small instance has said of the queries that it does not refute."""
        return {}

    @cached_property
    def _proven_attempts(self) -> dict[tuple[str, str | None], dict[Attempt, None]]:
        """The costly attempts that have proved a VC of each property, and so may prove more."""
        return {}

    def _answer(
        self, query: Query, timeout: float | None, attempt: Callable[[Case], str]
    ) -> Answered:
        """The answer is "proved", or else the status of the first VC that is not proved.

        timeout: for a strategy that has succeeded before.
        """
        started = perf_counter()
        known = self.strategies.of(query)
        status = "proved"
        for index, formulas in enumerate(self.cases(query)):
            number = ~index if self.is_second else index
            case = Case(query, number, formulas)
            if number in known and self._run(case, known[number], timeout) == z3.unsat:
                continue
            if (status := attempt(case)) != "proved":
                break
        if self.is_second and status != "proved":
            for number in [number for number in known if number < 0]:
                del known[number]
        return Answered(query, status, perf_counter() - started, tuple(known.items()))

    def _run(self, case: Case, strategy: Strategy, timeout: float | None) -> Any:
        """Returns Z3's sat, unsat or unknown, and remembers a strategy that succeeds."""
        query, number, formulas, tries_sizes = case
        hypotheses = self.hints.select(query, strategy.hypotheses)
        if strategy.method == MATCH:
            attempt = strategy.make_attempt(hypotheses)
            is_matched = self._match(query, formulas, [attempt], timeout, tries_sizes)
            if is_matched and self.is_large and attempt in self.hints.last_attempts(query):
                self._proven_attempts.setdefault((query.kind, query.target), {})[attempt] = None
            answer = z3.unsat if is_matched else z3.unknown
        elif strategy.method == PARTS:
            attempts = self.hints.all_attempts(query)
            parts = _split_goal(formulas)
            each = timeout and timeout / 5
            is_proved = parts[1:] and all(self._match(query, x, attempts, each) for x in parts)
            answer = z3.unsat if is_proved else z3.unknown
        elif strategy.method == GROUND:
            is_proved = self._is_proved_by_instances(formulas, hypotheses, timeout)
            answer = z3.unsat if is_proved else z3.unknown
        else:
            terms = self.formulas(self._without_other_lemmas(formulas, hypotheses))
            further = self.last_axioms if strategy.method == SOLVE_ALL else []
            answer = self._check([*terms, *further], timeout, strategy.variant)
        if answer == z3.unsat:
            self.strategies.of(query)[number] = strategy
        return answer

    def _try_matching(self, case: Case, attempts: list[Attempt], timeout: float | None) -> bool:
        strategies = [Strategy.from_attempt(attempt) for attempt in attempts]
        cases = [case]
        if any(x.fixes_size for x in self.model.assumes):  # few cases need the sizes
            cases.insert(0, case._replace(tries_sizes=False))
        return any(self._run(x, y, timeout) == z3.unsat for x, y in product(cases, strategies))

    def _try_quickly(self, case: Case, timeout: float) -> str:
        """Makes the first two attempts at a VC. Returns "proved", "refuted" or "unknown"."""
        query = case.query
        limit = None if self.is_large else FIRST_TIMEOUT
        if self._try_matching(case, self.hints.first_attempts(query), limit):
            return "proved"
        proven = list(self._proven_attempts.get((query.kind, query.target), ()))
        if self._try_matching(case, proven, FIRST_TIMEOUT):
            return "proved"
        # Matching makes only the instances that some term suggests. The solver may find the others.
        hinted = (Strategy(SOLVE, names) for names in self.hints.list_hinted(query))
        if any(self._run(case, strategy, FIRST_TIMEOUT) == z3.unsat for strategy in hinted):
            return "proved"
        if self.is_large and query.kind in OPTIONAL:
            return "unknown"
        # A lemma is often preserved with only itself as the hypothesis, so try that first.
        has_many = query.kind == p.PRESERVED and len(self.good) >= MANY_LEMMAS
        alone = Strategy(SOLVE, (query.target or "",))
        if has_many and self._run(case, alone, min(timeout, QUICK_TIMEOUT)) == z3.unsat:
            return "proved"
        answer = self._run(case, Strategy(SOLVE, tuple(self.good)), timeout)
        # A model refutes only if no axiom was left out. For POSSIBLE any model is good enough.
        may_lack_axioms = answer == z3.sat and query.kind != p.POSSIBLE and self.last_axioms
        return "unknown" if may_lack_axioms else status_of(answer)

    def _try_with_defaults(self, case: Case, timeout: float = FIRST_TIMEOUT) -> str:
        status = self._try_quickly(case, timeout)
        if status != "unknown" or case.query.kind in OPTIONAL:
            return status
        attempts = self.hints.default_attempts(case.query)
        return "proved" if self._try_matching(case, attempts, timeout) else status

    def _follows(self, case: list[Formula], needed: Needed, timeout: float) -> bool:
        """Is the VC unsatisfiable with only the needed lemmas? False if that leaves none out."""
        fewer = self._without_other_lemmas(case, needed)
        return fewer != case and bool(self._check(self.formulas(fewer), timeout, 0) == z3.unsat)

    @property
    def is_large(self) -> bool:
        """Has the spec integers and hints? Then small instances and optional queries are slow."""
        return self.numbers and bool(self.hints.by_target)

    def _try_thoroughly(self, case: Case, timeout: float | None) -> str:
        """Makes all attempts at a VC, and returns its status."""
        query = case.query
        first_timeout = min(FIRST_TIMEOUT, timeout or FIRST_TIMEOUT)
        status = self._try_with_defaults(case, first_timeout)
        if status == "proved" or (self.is_large and query.kind in OPTIONAL):
            return status
        # A model may have a message whose fields do not fit their types, which an axiom of
        # matching may exclude. So with messages, the search for a proof goes on.
        if status == "refuted" and (query.kind == p.POSSIBLE or not self.model.messages):
            return status
        if query.kind == p.POSSIBLE:  # the answer only decides on a warning
            if self.small and self.small.refutes(query):
                return "refuted"
            strategy = Strategy(SOLVE, tuple(self.good))
            return status_of(self._run(case, strategy, timeout and timeout / 5))
        second = self.second if query.kind in FOR_SECOND else None
        if second and second.ask_quickly(query).status == "proved":
            return "proved"
        restarts = min(int(RESTARTS_PER_SECOND * (timeout or TIMEOUT)), MAX_RESTARTS)
        restarts = 0 if status == "refuted" else restarts  # then the lemma is probably false
        early = min(restarts, EARLY_RESTARTS) if self.hints.list_hinted(query) else 0
        if self._try_restarts(case, early, first_timeout):
            return "proved"
        if self._try_matching(case, self.hints.last_attempts(query), first_timeout):
            return "proved"
        if self.small and not self.is_large and query not in self._needed:
            if self.small.refutes(query):
                return "refuted"
            self._needed[query] = self.small.needed(query)
        needed = self._needed.get(query)
        has_needed = self.numbers and needed is not None
        if has_needed and self._run(case, Strategy(SOLVE, needed or ()), first_timeout) == z3.unsat:
            return "proved"
        by_parts = Strategy(PARTS, ())
        if self.numbers and self._run(case, by_parts, timeout) == z3.unsat:
            return "proved"
        if self._try_matching(case, self.hints.all_attempts(query), timeout):
            return "proved"
        if self._try_restarts(case, restarts, timeout):
            return "proved"
        return self._decide(case, needed, timeout)

    def _try_restarts(self, case: Case, limit: int, timeout: float | None) -> bool:
        """Retries matching with other seeds, except during a search for lemmas."""
        if not self.numbers or is_counting_work():
            return False
        attempts = self.hints.list_restarts(case.query, limit)
        unsaturated = (x for x in attempts if self._matcher.may_succeed(case.formulas, x))
        return any(self._try_matching(case, [x], timeout) for x in islice(unsaturated, limit))

    @cached_property
    def _context(self) -> z3.Context:
        return make_context()

    @cached_property
    def _matcher(self) -> CaseMatcher:
        whole = self.whole_messages  # this may declare relations, which `background` links
        axioms = self.background([formula.pos for formula in self.good.values()])
        failing = [path for paths in self.paths for path in paths.failing]
        sizes = list(self.encode_assumptions(x for x in self.model.assumes if x.fixes_size))
        axioms = [axiom for axiom in axioms if not any(map(axiom.eq, sizes))]
        return CaseMatcher(self.theory, self.net, axioms, self.good, failing, sizes, whole)

    def _match(
        self,
        query: Query,
        case: list[Formula],
        attempts: list[Attempt],
        seconds: float | None = None,
        tries_sizes: bool = True,
    ) -> bool:
        """Does one of the attempts prove the VC? Only integers call for matching."""
        is_matchable = self.numbers and query.kind != p.START
        return is_matchable and self._matcher.proves(case, attempts, self.end, seconds, tries_sizes)

    def _decide(self, case: Case, needed: Needed, timeout: float | None) -> str:
        """Makes the costly attempts at one VC, and returns its status.

        It tries the solver with only the needed lemmas, then grounding, and then the solver with
        all lemmas, in turn without and with the `last_axioms`.

        timeout: the seconds of a long attempt; a short one gets a fifth.
        """
        short_timeout = None if timeout is None else timeout / 5
        kind = case.query.kind
        everything = tuple(self.good)
        if needed is not None:
            for seed in range(SEEDS):
                if self._run(case, Strategy(SOLVE, needed, seed), short_timeout) == z3.unsat:
                    return "proved"
        by_instances = Strategy(GROUND, everything if needed is None else needed)
        if kind != p.START and self._run(case, by_instances, timeout) == z3.unsat:
            return "proved"
        # Each attempt is (method, seconds, random seed). IMPLIED gets only the two short ones.
        attempts = [
            (SOLVE, short_timeout, 0),
            (SOLVE_ALL, short_timeout, 0),
            (SOLVE, timeout, 1),
            (SOLVE_ALL, timeout, 1),
        ]
        # A model without the last axioms may be spurious, so it counts only if the attempts with
        # them give no answer.
        has_local_model = False
        for method, limit, seed in attempts[:2] if kind == p.IMPLIED else attempts:
            if method == SOLVE and has_local_model:
                continue
            answer = self._run(case, Strategy(method, everything, seed), limit)
            if answer == z3.unsat or (answer == z3.sat and method == SOLVE_ALL):
                return status_of(answer)
            if answer == z3.sat:
                has_local_model = True
        return "refuted" if has_local_model else "unknown"

    def _is_proved_by_instances(
        self, case: list[Formula], needed: Needed, timeout: float | None
    ) -> bool:
        """Does grounding prove the VC? It uses only the needed lemmas, if they are known."""
        asserted = [f.pos for f in self._without_other_lemmas(case, needed)]
        formulas = [*asserted, *self.background(asserted), *self.last_axioms]
        return grounding.is_unsatisfiable(formulas, 2 * (timeout or TIMEOUT), self.end)

    def _without_other_lemmas(self, case: list[Formula], needed: Needed) -> list[Formula]:
        """The VC without the lemmas and invariants that are known not to be needed."""
        if needed is None:
            return case
        # Two properties may be one formula, and so may a contradictory one and a guard.
        kept = [FALSE, *(formula for name, formula in self.good.items() if name in needed)]
        unneeded = [formula for formula in self.good.values() if formula not in kept]
        return [formula for formula in case if formula not in unneeded]

    def export_cases(self, query: Query) -> list[tuple[list[Any], str]]:
        """Returns the VCs of a query, from the second encoding if only that proves them."""
        cases = list(self._export_cases(query))
        if any(status != "unsat" for _, status in cases) and self.needs_second(query):
            return self.second.export_cases(query) if self.second else cases
        return cases

    def remember(self, answer: Answered) -> None:
        """Takes over the strategies of an answer, which may come from another process."""
        self.strategies.of(answer.query).update(answer.strategies)

    def _export_cases(self, query: Query) -> Iterator[tuple[list[Any], str]]:
        """Yields Z3 terms for each VC of a query, to be written out, with "unsat" or "unknown".

        The terms are those of the attempt that has succeeded, so they leave out the lemmas and
        axioms that it did without. The VCs that matching proves come first. For the others, it
        finds out which lemmas are needed, and tries these without the `last_axioms`, with them, and
        by grounding. After the time limit, the remaining VCs are still yielded, as "unknown".
        """
        unmatched = []
        known = self.strategies.of(query)
        cases = []
        for index, case in enumerate(self.cases(query)):
            number = ~index if self.is_second else index
            strategy = known.get(number)
            if strategy and strategy.method == MATCH:  # it may have needed another seed
                with suppress(TimeLimitExceeded):
                    self._run(Case(query, number, case), strategy, None)
            cases += _split_goal(case) if strategy == Strategy(PARTS, ()) else [case]
        for case in cases:
            attempts = self.hints.first_attempts(query)
            try:
                if self._match(query, case, self.hints.all_attempts(query)):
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
                end = self.end and shares.EXPORT_ENCODING.end_before(self.end)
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
            return any(self._check(formulas, TIMEOUT, x) == z3.unsat for x in range(EXPORT_SEEDS))
        return False

    def _check(self, formulas: list[Any], timeout: float | None, seed: int) -> Any:
        """Returns Z3's sat, unsat or unknown from a new solver. Raises TimeLimitExceeded."""
        timeout = cap_timeout(self.end, timeout)
        solver = z3.Solver(ctx=self._context)
        solver.set("random_seed", seed)
        solver.set("auto_config", seed % 2 == 0)  # selects another strategy, which may succeed
        assume(solver, formulas)
        return check(solver, timeout or None, end=self.end)


def _split_goal(case: list[Formula]) -> list[list[Formula]]:
    """Returns a VC for each conjunct of the goal. Each brings fewer terms to match."""
    return [[*case[:-1], lift(part)] for goal in case[-1:] for part in list_disjuncts(goal.pos)]


def encode(model: Model, decl: InstanceDecl, params: dict[str, Any]) -> Unbounded:
    """The encoding: with ordered sorts if possible, else with integers.

    Raises NotEncodable.
    """
    try:
        return Unbounded(model, decl, params, numbers=False)
    except NeedsIntegers:
        return Unbounded(model, decl, params, numbers=True)
