"""Finds lemmas for a proof.

It explores small instances, searches backward for clauses that hold in all reachable states and
complete the proof, then adds them to the spec as text and proves that.

The result is sound, as the final proof is about the spec with the lemmas. If a lemma fails there,
it is excluded, and the search continues until there is a proof, no further clause, or no time.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import product
from operator import attrgetter
from typing import Any

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    seconds_left,
)
from spectrace.base.errors import BindError
from spectrace.base.source import Source
from spectrace.core.instantiate.bind import bind
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.core.typed.subtyping import TypeMismatch
from spectrace.core.typed.types import Bool, Enum, Infinite, Int
from spectrace.engines.results import Limits, Verdict
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.plan import Answered, Query
from spectrace.engines.smt.terms import TooLarge
from spectrace.engines.smt.unbounded.induction import Unbounded
from spectrace.language.load import load_model
from spectrace.proving.induction import prove
from spectrace.proving.lemmas.anysize import AnySize, restrict_to_epr
from spectrace.proving.lemmas.atoms import Atom, Atoms, Clause
from spectrace.proving.lemmas.backward import Backward, Statistics
from spectrace.proving.lemmas.bounded import InstanceQueries
from spectrace.proving.lemmas.pool import ClausePool
from spectrace.proving.lemmas.samples import AtomEvaluator
from spectrace.proving.proof import Proof, Settings
from spectrace.proving.reachability import precompile

SECONDS = 120.0  # for everything, by default
MAX_STATES = 20_000  # sampled from the main instance
MAX_OTHER_STATES = 2_000  # sampled from each other instance
# the largest sort and integer parameter in the lemma search
MAX_IDENTITIES = 3
MAX_NUMBER = 3
EXPLORE_SECONDS = 10.0  # seconds for the exploration of each instance
QUORUM_IDENTITIES = 5  # the size of a quorum's sort in an additional sample
# the maximum number of variables and literals of a lemma
MAX_VARIABLES = 4
MAX_LITERALS = 4


@dataclass
class FoundLemmas:
    """The result of a lemma search."""

    lemmas: list[str] = field(default_factory=list)  # declarations for the spec
    proof: Proof | None = None  # of the spec with the lemmas
    statistics: Statistics = field(default_factory=Statistics)
    failure: str = ""  # why there is no proof
    sizes: str = ""  # of the instance in which lemmas were searched for
    seconds: float = 0.0

    # Former names.
    tried = property(attrgetter("statistics"))
    why = property(attrgetter("failure"))


@dataclass
class Finder:
    """One search for lemmas, for an instance or (unbounded) for any size."""

    instance: Instance
    settings: Settings
    unbounded: bool
    seconds: float = SECONDS
    result: FoundLemmas = field(default_factory=FoundLemmas)

    def __post_init__(self) -> None:
        self.started = time.perf_counter()
        self.end = self.started + self.seconds
        self.settings = replace(self.settings, end=self.end)
        self.model: Model = self.instance.model
        self.samples: list[tuple[Instance, list[State]]] = []
        self.no_violation = True
        self.names: dict[str, Clause] = {}
        self.encoded: Unbounded | None = None
        self.rejected: set[Clause] = set()  # lemmas that fail at other sizes

    def run(self) -> FoundLemmas:
        """Looks for lemmas until there is a proof. Raises NotEncodable."""
        try:
            with enforce_deadline(self.end):
                self.result.failure = self._search() or ""
        except TimeLimitExceeded:
            self.result.failure = "time limit reached"
        except MemoryLimitExceeded:
            self.result.failure = "memory limit reached"
        except TooLarge as error:
            self.result.failure = f"the solver cannot represent the instance: {error}"
        self.result.seconds = time.perf_counter() - self.started
        return self.result

    def _search(self) -> str | None:
        """Returns the reason why there is no proof, or None if one was found."""
        main = self._main_instance()
        if main is None:
            return (
                "a property is violated at small sizes, or no instance is small enough to explore"
            )
        self._sample_other_sizes(main)
        self.vocabulary = Atoms(self.model, self._byzantine())
        if self.unbounded:
            self.vocabulary.atoms = self._encodable(self.vocabulary)
        failure: str | None = None
        while main is not None:
            failure = self._search_at(main)
            if failure is None or not self.unbounded:
                return failure
            main = self._larger(main)
        return failure

    def _byzantine(self) -> list[str]:
        """The processes that may be Byzantine."""
        decl = self.model.instances.get(self.instance.name)
        faults = decl.faults if decl else ()
        return [fault.target for fault in faults if fault.kind == "byzantine" and fault.target]

    def _search_at(self, main: Instance) -> str | None:
        """Finds lemmas that prove `main`, and for an unbounded proof those that other sizes need.

        Returns the reason why there is no proof, or None.
        """
        evaluators = [(self._evaluator_for(i), states) for i, states in self.samples]
        statistics = self.result.statistics
        statistics.atoms = len(self.vocabulary.atoms)
        statistics.variables = MAX_VARIABLES
        statistics.literals = MAX_LITERALS
        self.result.sizes = ", ".join(
            f"{n} = {v}" for n, v in main.sizes.items() if n in self._open_sizes()
        )
        evaluator = next(e for e, _ in evaluators if e.instance is main)
        deadlock = self.settings.deadlock and not self.unbounded
        seconds_left(self.end)
        oracle = InstanceQueries(
            main, self.vocabulary, evaluator, deadlock, self.end, not self.unbounded
        )
        # with more variables only if necessary, as there are many more clauses
        for wide in (False, True):
            max_variables = MAX_VARIABLES + 1 if wide else MAX_VARIABLES
            pool = ClausePool(self.vocabulary, evaluators, max_variables, MAX_LITERALS, wide)
            pool.banned |= self.rejected
            search: Backward = Backward(oracle, pool, statistics)
            clauses = search.run()
            if clauses is not None:
                break
        if clauses is None:
            return "there is a counterexample to induction that no such lemma excludes"
        self._name_lemmas(clauses)
        if self.unbounded:
            assert self.encoded
            hints = search.unsat_cores() | oracle.implied(clauses)
            search = Backward(
                AnySize(self.encoded, self.vocabulary, self.end, hints),
                pool,
                statistics,
                clauses,
                hints,
            )
            clauses = search.run()
            self.rejected |= pool.banned
            if clauses is None:
                return "the lemmas found do not suffice for other sizes"
            self._name_lemmas(clauses)
        proof = self._proof(search)
        self.result.proof = proof if proof.verdict is Verdict.HOLDS else None
        return None if self.result.proof else "the proof fails even with the lemmas found"

    def _evaluator_for(self, instance: Instance) -> AtomEvaluator:
        seconds_left(self.end)
        return AtomEvaluator(instance, self.vocabulary.atoms)

    def _name_lemmas(self, clauses: list[Clause]) -> None:
        self.names = dict(zip(self._lemma_names(), clauses, strict=False))
        self.result.lemmas = [
            f"lemma {n}: {self.vocabulary.text(c)}" for n, c in self.names.items()
        ]

    # instances

    def _main_instance(self) -> Instance | None:
        """The instance for the search: the first of `_descending` that can be explored completely.

        Its states are added to the samples. None if there is none, or if a property is violated.
        """
        for small in self._descending():
            if self._sample(small, MAX_STATES):
                return small
            if not self.no_violation:
                return None
        return None

    def _sample_other_sizes(self, main: Instance) -> None:
        """Samples other sizes, to exclude clauses that hold only in the main instance."""
        if self.unbounded:
            for other in self._other_sizes(main):
                self._sample(other, MAX_OTHER_STATES)

    def _larger(self, main: Instance) -> Instance | None:
        """An instance that can be explored completely, with as many sizes as possible raised."""
        names = self._open_sizes()
        increments = [row for row in product((1, 0), repeat=len(names)) if any(row)]
        for row in sorted(increments, key=lambda row: (-sum(row), row)):
            sizes = {name: main.sizes[name] + step for name, step in zip(names, row, strict=True)}
            larger = self._instance_at(sizes)
            if larger is not None and self._sample(larger, MAX_STATES):
                return larger
        return None

    def _sample(self, instance: Instance, limit: int) -> bool:
        """Explores up to `limit` states. True if these are all, and none violates a property.

        In that case they are added to the samples. With the limit MAX_OTHER_STATES, an incomplete
        set without violations is added too.
        """
        seconds_left(self.end)
        states, no_violation, complete = sample_states(
            instance, self.settings, limit, min(EXPLORE_SECONDS, seconds_left(self.end))
        )
        self.no_violation = self.no_violation and no_violation
        if no_violation and states and (complete or limit == MAX_OTHER_STATES):
            self.samples.append((instance, states))
            self.result.statistics.states += len(states)
        return no_violation and complete and bool(states)

    def _open_sizes(self) -> list[str]:
        """The names of the sorts and integer parameters."""
        return [
            *self.model.sorts,
            *(n for n, d in self.model.params.items() if isinstance(d.type, Int)),
        ]

    def _descending(self) -> Iterator[Instance]:
        """This instance (capped, for an unbounded proof), then smaller ones."""
        limit = {
            n: MAX_IDENTITIES if n in self.model.sorts else MAX_NUMBER for n in self._open_sizes()
        }
        sizes = {n: self.instance.sizes[n] for n in limit}
        if self.unbounded:
            sizes = {n: min(v, limit[n]) for n, v in sizes.items()}
        while True:
            if (i := self._instance_at(sizes)) is not None:
                yield i
            large = max(sizes, key=lambda n: sizes[n], default=None)
            if large is None or sizes[large] <= 1:
                return
            sizes = {**sizes, large: sizes[large] - 1}

    def _other_sizes(self, main: Instance) -> Iterator[Instance]:
        """Yields the smallest instance, those with one size changed, and one for each quorum.

        A size is changed to any smaller value, or to one more. The sort of a quorum is made large.
        """
        sizes = {n: main.sizes[n] for n in self._open_sizes()}
        tried = [{**sizes, n: k} for n, v in sizes.items() for k in range(1, v + 2) if k != v]
        least = dict.fromkeys(sizes, 1)
        wide = [{**least, q.sort: QUORUM_IDENTITIES} for q in self.model.quorums.values()]
        for other in [least, *tried, *wide]:
            if (i := self._instance_at(other)) is not None:
                yield i

    def _instance_at(self, sizes: dict[str, Any]) -> Instance | None:
        if all(self.instance.sizes[n] == v for n, v in sizes.items()):
            return self.instance
        fixed = {
            n: v for n, v in self.instance.sizes.items() if isinstance(self._type(n), Bool | Enum)
        }
        try:
            return bind(self.model, self.instance.name, {**fixed, **sizes})
        except (BindError, TypeMismatch, Infinite):
            return None

    def _type(self, name: str) -> Any:
        d = self.model.params.get(name)
        return d.type if d else None

    def _encodable(self, vocabulary: Atoms) -> list[Atom]:
        """The atoms that can be encoded for any size, in the polarities that stay within EPR."""
        from spectrace.proving.any_size import prepare

        _, self.encoded = prepare(self.instance, self.settings)
        restricted = (restrict_to_epr(self.encoded, a) for a in vocabulary.atoms)
        return [a for a in restricted if any(a.signs)]

    # the proof

    def _lemma_names(self) -> Iterator[str]:
        taken = (
            {x.name for x in self.model.properties} | set(self.model.defs) | set(self.model.vars)
        )
        yield from (n for i in range(1, 1000) if (n := f"Found{i}") not in taken)

    def _proof(self, search: Backward) -> Proof:
        """Proves the spec with the lemmas that were found."""
        instance = bind(self._model_with_lemmas(), self.instance.name, {**self.instance.sizes})
        if not self.unbounded:
            return prove(instance, self.settings)
        return self._proof_for_any_size(instance, search)

    def _model_with_lemmas(self) -> Model:
        """The model with the found lemmas, as they are read from their text.

        Nothing else is read again: the text lacks the faults and capacities of this request."""
        source = self.model.source
        text = "\n".join([source.text.rstrip("\n"), *self.result.lemmas, ""])
        loaded = load_model(Source(source.name, text))
        lemmas = [x for x in loaded.properties if x.name in self.names]
        return replace(
            self.model, source=loaded.source, properties=(*self.model.properties, *lemmas)
        )

    def _proof_for_any_size(self, instance: Instance, search: Backward) -> Proof:
        """The proof for any size.

        Each query is first tried with only the lemmas that it needed during the search.
        """
        from spectrace.proving.any_size import prepare

        started = time.perf_counter()
        proof, encoded = prepare(instance, self.settings)
        names = {c: n for n, c in self.names.items()}
        hints = {}
        for (kind, target, clause, action), core in search.unsat_cores().items():
            if clause is None or clause in names:
                goal = names[clause] if clause else target
                hints[kind, goal, action] = [names[used] for used in core if used in names]

        def ask(query: Query) -> Answered:
            seconds_left(self.end)
            action = proof.actions[query.action] if query.action is not None else ""
            reduced = _with_fewer_lemmas(
                query, proof, self.names, hints.get((query.kind, query.target, action))
            )
            first = encoded.ask(reduced, proof.settings.timeout) if reduced else None
            if first is not None and first.status == "proved":
                return replace(first, query=query)
            return encoded.ask(query, proof.settings.timeout)

        built = time.perf_counter()
        for name in proof.plan.invariants:
            proof.answered.append(ask(proof.plan.implied(name, proof.implied)))
        for query in proof.plan.rest(proof.implied):
            proof.answered.append(ask(query))
            if query.kind != p.POSSIBLE and proof.answered[-1].status != "proved":
                break
        done = time.perf_counter()
        proof.seconds = {"encode": built - started, "solve": done - built, "explain": 0.0}
        return proof


def _with_fewer_lemmas(
    query: Query, proof: Proof, new_lemmas: dict[str, Clause], wanted: list[str] | None
) -> Query | None:
    """The query with only the `wanted` ones of the new lemmas as hypotheses.

    This is sound: the hypotheses are a subset of those of the original query.
    """
    allowed = (
        query.given if query.kind == p.IMPLIED else (*proof.plan.lemmas, *proof.plan.invariants)
    )
    if wanted is None or query.kind in (p.START, p.INITIALLY):
        return None
    given = tuple(n for n in allowed if n not in new_lemmas or n in wanted or n == query.target)
    return replace(query, given=given) if given else None


def sample_states(
    instance: Instance, settings: Settings, limit: int, seconds: float
) -> tuple[list[State], bool, bool]:
    """Returns reachable states, whether none is a violation, and whether these are all."""
    from spectrace.base.errors import UnsupportedError
    from spectrace.sizing.exploring import explore_with

    try:
        precompile(instance, settings)
        limits = Limits(max_states=limit, time_limit=seconds)
        with explore_with(instance, limits, settings.deadlock) as (search, result):
            no_violation = (
                result.verdict in (Verdict.HOLDS, Verdict.UNKNOWN) or result.trace is None
            )
            return list(search.states()), no_violation, result.stopped_by is None
    except UnsupportedError:
        return [], True, False


__all__ = ["Finder", "FoundLemmas"]
