"""Holds the state of a lemma search: its small instances, their sampled states, and the atoms.

A candidate lemma is a *clause*: a quantified disjunction of *atoms*, which are simple conditions
(atoms.py). It must hold in all sampled reachable states, and `Backward` picks those that exclude
counterexamples to induction. find.py drives this class, and tries the real proof with the result.

A search begins cheaply, and is widened in three ways:

- A *language* limits the cost, variables and literals of a clause. If no clause of it excludes some
  counterexample, the caller moves to the next one, which also brings new kinds of atoms.
- If there are too many counterexamples (`Swamped`), the search starts again with a *focus*: a
  clause may then only mention what the failed step reads (focus.py).
- If the clauses hold only by accident of the sizes, the caller adds instances. The first instance
  remains the main one, which decides what atoms there are.

Further terms:

    instance   the spec with small, fixed sizes. Its `InstanceQueries` is a solver, whose `small`
               samples states and evaluates atoms in them.
    slot       a typed place for a variable in an atom, as `$0` in `inside[$0]`
    pattern    the text of an atom before it is type checked
    phrase     an atom that is taken from the text of the spec
    literal    (index into `atoms`, the variable in each slot, is it positive). Because of these
               indices, atoms are only appended once the first instance is sampled.
    pool       finds the clauses of a language that hold in the samples (pool.py). It is made anew
               whenever the atoms or the language change.

The `Vocabulary` describes the spec: it `counts` if it has counters or sequences, and `is_crowded`
if it has many numeric terms or a set of large records, and so would yield very many atoms.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import takewhile
from math import prod

import numpy as np

from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.spec import Instance, types
from spectrace.proofs.lemmas import derived
from spectrace.proofs.lemmas.atoms import Atom, Expression, Family, SlotType, read_atoms, type_check
from spectrace.proofs.lemmas.backward import (
    MAX_UNUSED,
    Backward,
    Inexpressible,
    Statistics,
    Swamped,
)
from spectrace.proofs.lemmas.circuit import slice_states
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.families import find_thresholds, list_declared
from spectrace.proofs.lemmas.focus import Focus
from spectrace.proofs.lemmas.instances import SmallInstance, bind_types, list_values
from spectrace.proofs.lemmas.integers import can_be_written, has_idle_number
from spectrace.proofs.lemmas.patterns import Pattern, is_element
from spectrace.proofs.lemmas.phrases import find_constant_conditions
from spectrace.proofs.lemmas.pool import ClausePool, Language, StateSets
from spectrace.proofs.lemmas.quantities import Role, list_quantities
from spectrace.proofs.lemmas.queries import InstanceQueries, TooHard
from spectrace.proofs.lemmas.relations import (
    AGGREGATE_COST,
    COUNT_COSTS,
    find_relations,
    to_comparison,
)
from spectrace.proofs.lemmas.vocabulary import Vocabulary
from spectrace.proofs.lemmas.walks import MAX_STEPS, Sample
from spectrace.proofs.smt.cti import Cti
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.terms import TooLarge

MAX_STATES = 30_000  # sampled from each instance
# The instances after the first only make a proof for any size likelier, so they get limited effort.
FIRST_CONFLICTS = 3000  # the solver's limit on conflicts in one query about such an instance
PATIENCE = 8  # the factor by which `allow_more_conflicts` raises that limit
# The length of the walks in further instances of a spec with counters. These go on to yield new
# states long after the last new behaviour.
BRIEF_STEPS = 100
LARGE_BITS = 200  # of a state; then more instances are added only after a proof has failed
MAX_TERMS = 30_000  # the most ways to fill the slots of one atom in a further instance
FIRST_SHARE = 0.4  # of the remaining time, for the first instance; then a smaller one is tried
SMALLEST_SHARE = 0.5  # with less of the time left, the smallest instance is the next to be tried
SETUP_SHARE = 0.2  # of the remaining time, for encoding and sampling one further instance

# A small language comes first: it is quicker to search, and fewer of its clauses hold by accident.
# `wide` limits the variables that are integers or collections. The `cyclic` options allow an
# `exists` inside a `forall` over the same sort, and `joins` an `exists` with two atoms.
LANGUAGES = (
    Language(cost=10, variables=4, literals=4, wide=2),
    Language(cost=14, variables=5, literals=5, wide=3, cyclic_exists=True),
    Language(cost=17, variables=6, literals=6, cyclic=True, joins=True),
)
# With a focus there are few atoms, so the smaller languages are skipped.
FOCUSED = Language(cost=15, variables=5, literals=6, wide=2)
# The number of counterexamples after which `Backward` raises Swamped. The first search then begins
# again with a focus, and the focused one fails.
EFFORT = 200
LARGE_EFFORT = 40  # with large states and many atoms
FOCUSED_EFFORT = 150
# From this index in LANGUAGES on, a set whose `len` passes a threshold in the spec is treated as a
# quorum, with atoms such as "all members of some quorum have voted". Most specs that count keep the
# counted set in a variable, and need no such atoms.
THRESHOLD_LEVEL = 1
SHORT = 2  # the most literals of a clause that `salvage` takes for short


class Violated(Exception):
    """A sampled state violates a property, so no lemma can help."""

    def __init__(self, instance: Instance) -> None:
        super().__init__()
        self.instance = instance


class ClauseSearch:
    """Finds clauses that complete the proofs of a growing list of instances.

    keep_usable: selects the atoms that the proof can use.
    encode: builds the queries of an instance.
    end: the deadline of the search.
    settled: the proof obligations of the spec that are known to need no clause.

    Call `add_main_instance` first, then `find`. Most other methods need a `find` before them.
    """

    def __init__(
        self,
        vocabulary: Vocabulary,
        keep_usable: Callable[[list[Atom]], list[Atom]],
        encode: Callable[[Instance], Induction],
        statistics: Statistics,
        end: float,
        settled: Container[Query] = (),
    ) -> None:
        self.settled = settled
        self.vocabulary = vocabulary
        self.keep_usable = keep_usable
        self.atoms = keep_usable(read_atoms(vocabulary))
        self.encode = encode
        self.statistics = statistics
        self.end = end
        self.instances: list[InstanceQueries] = []
        self.level = 0  # an index into LANGUAGES
        self._plain_atoms: list[Atom] = []  # the first ones, without quorums
        # Whether the linear relations with sizes of sets and sums (relations.py) are still to be
        # added. Only a spec with counters gets them.
        self._lacks_aggregates = vocabulary.counts
        self._equations: list[Pattern] = []  # the equations among these, for `add_equations`
        self._constants = find_constant_conditions(vocabulary.model)
        self._samples: list[Sample] = []  # one for each of `instances`
        # the types of the atoms' slots, by their text
        self._slot_types: dict[str, SlotType] = {
            kind: slot_type
            for atom in self.atoms
            if isinstance(atom.meaning, Expression)
            for kind, slot_type in zip(atom.types, atom.meaning.domains, strict=True)
        }
        self._first_share = FIRST_SHARE
        self._banned: set[Clause] = set()
        self._max_conflicts = FIRST_CONFLICTS
        self._too_hard: list[InstanceQueries] = []  # left out until `allow_more_conflicts`
        self._backward: Backward | None = None
        self._focus: Focus | None = None

    @property
    def is_large(self) -> bool:
        """Has the spec many terms, and its main instance large states?"""
        return (
            self.vocabulary.is_crowded
            and len(self.instances[0].small.template.pre.bits) > LARGE_BITS
        )

    @property
    def has_focus(self) -> bool:
        return self._focus is not None

    def add_main_instance(
        self, preferred: Iterable[Instance], smallest: Iterable[Instance]
    ) -> bool:
        """Adds the first instance that is ready in time. False if there is none. Raises Violated.

        However many are preferred, they leave time for the smallest one, which may use all of it.
        """
        last_start = self.end - seconds_left(self.end) * SMALLEST_SHARE
        if self.add_instances(takewhile(lambda _: perf_counter() < last_start, preferred), 1):
            return True
        self._first_share = 1.0
        return self.add_instances(smallest, 1)

    def add_instances(self, instances: Iterable[Instance], count: int | None = None) -> bool:
        """Encodes and samples the new instances, or the first `count`. False if it adds none.

        Those that are too large or have no initial state are left out. Raises Violated.
        """
        before = len(self.instances)
        tried: list[Instance] = []
        for instance in instances:
            known = (queries.small.instance for queries in self.instances)
            if _shape(instance) not in map(_shape, (*known, *tried)):
                tried.append(instance)
                with suppress(TooLarge):
                    self._add_instance(instance)
            if len(self.instances) - before == count:
                break
        return len(self.instances) > before

    def _add_instance(self, instance: Instance) -> None:
        """Adds an instance, unless it is of no use or exceeds its share of the time.

        If the search has begun, the clauses that are false in the new sample are given up.
        """
        share = SETUP_SHARE if self.instances else self._first_share
        atoms = list(self.atoms)
        try:
            with enforce_deadline(self.end - seconds_left(self.end) * (1 - share)):
                prepared = self._prepare(instance)
        except TimeLimitExceeded:
            seconds_left(self.end)  # raises if not just the share is used up
            self.atoms = self.atoms if self.instances else atoms
            return
        if prepared is None:
            return
        queries, sample = prepared
        self.instances.append(queries)
        self._samples.append(sample)
        if self._backward is not None:
            table = queries.small.tabulate(sample.states)
            self._backward.pool.samples.add(table)
            self._backward.keep_true(StateSets([table]))

    def _prepare(self, instance: Instance) -> tuple[InstanceQueries, Sample] | None:
        """Encodes and samples an instance; None if it has no initial state, or is of no use.

        For the first instance, this also replaces `atoms` (`_complete_atoms`). Raises Violated.
        """
        slot_types: dict[str, SlotType] = {name: types.Sort(name) for name in instance.model.sorts}
        slot_types |= self._slot_types
        sizes = {kind: len(list_values(t)) for kind, t in bind_types(instance, slot_types).items()}
        counts = (prod(sizes.get(kind, 1) for kind in atom.types) for atom in self.atoms)
        # A further instance is of use only if it can encode all atoms of the first one. The types
        # tell that before the costly encoding; the second test uses the encoded domains.
        if self.instances and not all(0 < count <= MAX_TERMS for count in counts):
            return None
        small = SmallInstance(self.encode(instance), slot_types, self.end)
        if self.instances and not all(small.count_assignments(x.types) for x in self.atoms):
            return None
        queries = InstanceQueries(small, self.settled)
        initial = queries.sample_initial_states()
        if not len(initial):
            return None
        is_brief = self.instances and self.vocabulary.counts and not instance.model.quorums
        sample = small.walker.sample(initial, MAX_STATES, BRIEF_STEPS if is_brief else MAX_STEPS)
        self.statistics.states += len(sample.states)
        if small.has_violation(sample.states):
            raise Violated(instance)
        if not self.instances:
            self._complete_atoms(small, sample)
        small.encode_atoms(self.atoms)
        return queries, _explore(small, sample) if self._focus else sample

    def _complete_atoms(self, small: SmallInstance, sample: Sample) -> None:
        """Adds the atoms with quantifiers, and drops those that are of no use."""
        states = slice_states(sample.states)
        atoms = [atom for atom in self.atoms if small.can_evaluate(atom, states)]
        # Phrases come last, so that no index changes when some are dropped.
        phrases = [atom for atom in atoms if atom.is_phrase]
        atoms = [atom for atom in atoms if not atom.is_phrase]
        atoms += derived.project(atoms)
        atoms += phrases
        small.encode_atoms(atoms)
        kept = derived.find_distinct(atoms, small, sample)
        small.keep_atoms(kept)
        self.atoms = [atoms[i] for i in kept]
        self._plain_atoms = list(self.atoms)
        self._add_quorum_atoms(list_declared(small.instance.model), small, sample)

    def _add_quorum_atoms(
        self, families: list[Family], small: SmallInstance, sample: Sample
    ) -> None:
        """Appends the atoms that quantify over quorums, for each family (set of quorums)."""
        # An enum or range has a domain only if some atom has a slot of that type.
        families = [family for family in families if family.sort in small.domains]
        # `list_quorums` gives the minimal quorums. A family is left out if it has none, or only the
        # empty set, as for an upper limit on a size.
        families = [family for family in families if any(small.list_quorums(family))]
        if families:
            first = len(self.atoms)
            is_crowded = self.vocabulary.is_crowded
            self.atoms += derived.QuorumAtoms(self._plain_atoms, small, sample, is_crowded).build(
                families
            )
            self.atoms += derived.project_quorums(self.atoms, first)

    def _add_relations(self, with_aggregates: bool) -> bool:
        """Adds the linear relations that hold in the samples so far. False if there are none.

        They relate *quantities*, the numeric terms of the spec. Sums and the sizes of sets take
        part only `with_aggregates`. The caller has to make a new pool.
        """
        model = self.vocabulary.model
        # Each quantity is wrapped in a comparison, so that `_read` can check it like an atom.
        quantities = {
            to_comparison(x.pattern): x
            for x in list_quantities(self.vocabulary)
            if with_aggregates or x.role not in (Role.SORT, Role.SIZE, Role.AGGREGATE)
        }
        measurable = {
            quantities[atom.meaning.pattern]: atom
            for atom in self._read(list(quantities))
            if isinstance(atom.meaning, Expression)
        }
        samples = [
            (queries.small, sample.states)
            for queries, sample in zip(self.instances, self._samples, strict=True)
        ]
        patterns = find_relations(measurable, self.atoms, samples, model)
        added = self._read([x for x in patterns if with_aggregates or x.cost < AGGREGATE_COST])
        self.atoms += added
        self._lacks_aggregates = not with_aggregates
        # Their cost identifies the equations that have a sum or the size of a set.
        self._equations = [x for x in patterns if x.cost in COUNT_COSTS]
        return bool(added)

    def _read(self, patterns: list[Pattern]) -> list[Atom]:
        """Returns the atoms of the patterns that type check, and that proof and samples can use."""
        small = self.instances[0].small
        known = [pattern for pattern in patterns if small.domains.keys() >= set(pattern.slots)]
        atoms = self.keep_usable(type_check(self.vocabulary.model, known))
        states = slice_states(self._samples[0].states)
        return [atom for atom in atoms if small.can_evaluate(atom, states)]

    def _is_allowed(self, clause: Clause) -> bool:
        """May the clause become a lemma?

        A variable over the elements of a stored set must occur in a negated literal. All atoms are
        false at an unused position of the set, and the clause has to be true there.
        """
        premises = {v for _, variables, sign in clause.literals if not sign for v in variables}
        elements = {v for v, kind in enumerate(clause.types) if is_element(kind)}
        if clause in self._banned or not elements <= premises:  # it would count empty positions
            return False
        # A clause whose integer occurs in just one comparison only says where the samples end.
        if self.vocabulary.is_crowded and has_idle_number(clause, self.atoms):
            return False
        # Unless the spec needs quantifiers over all integers, each integer variable needs a set to
        # range over.
        return self.vocabulary.needs_any_int or can_be_written(clause, self.atoms)

    def find(self) -> list[Clause]:
        """Returns clauses of the current language that complete the proofs.

        An instance that is too hard for the solver is set aside. Raises Inexpressible if the
        language has no such clauses, Swamped if even the focused search sees no end, and Violated.
        """
        if self._backward is None:
            if self.vocabulary.counts:
                self._add_relations(with_aggregates=False)
            self._backward = self._start()
        while True:
            for queries in self.instances[1:]:
                queries.limit_conflicts(self._max_conflicts)
            try:
                return self._backward.run(self._solvable())
            except TooHard as error:
                self._too_hard.append(error.queries)
            except Swamped:
                if self._focus:
                    raise
                self._start_again()

    def _start(self) -> Backward:
        effort = FOCUSED_EFFORT if self._focus else LARGE_EFFORT if self.is_large else EFFORT
        return Backward(self._make_pool(), self.statistics, effort, self._focus)

    def _start_again(self) -> None:
        """Begins a search with a focus, and with samples of rare states."""
        self._focus = Focus(self.vocabulary.model, self.atoms)
        for i, queries in enumerate(self.instances):
            self._samples[i] = _explore(queries.small, self._samples[i])
        assert self._backward is not None
        wanted = self._backward.wanted
        self._backward = self._start()
        self._backward.want(wanted)

    def _solvable(self) -> list[InstanceQueries]:
        return [queries for queries in self.instances if queries not in self._too_hard]

    def allow_more_conflicts(self) -> bool:
        """Gives the solver more time for the instances that were too hard. False if none was."""
        if not self._too_hard:
            return False
        self._too_hard = []
        self._max_conflicts *= PATIENCE
        return True

    def enlarge_language(self) -> bool:
        """Adds the relations with sizes and sums, or else moves on to the next language.

        Returns False if neither is left.
        """
        if not (self._lacks_aggregates and self._add_relations(with_aggregates=True)):
            if self.level + 1 == len(LANGUAGES):
                return False
            self._raise_level()
        assert self._backward is not None
        self._backward.pool = self._make_pool()
        return True

    def _raise_level(self) -> None:
        self.level += 1
        if self.level == THRESHOLD_LEVEL:
            small = self.instances[0].small
            self._add_quorum_atoms(find_thresholds(small.instance.model), small, self._samples[0])
        if LANGUAGES[self.level].joins and not LANGUAGES[self.level - 1].joins:
            self.atoms += derived.join(self.atoms)

    def _make_pool(self) -> ClausePool:
        """Returns a new pool for the current atoms and language, with the reachable samples.

        `Backward` adds to a pool's samples the states that no clause could exclude. These are not
        carried over, since a larger language may exclude them.
        """
        language = LANGUAGES[self.level]
        if self._focus and language.cost < FOCUSED.cost:
            language = replace(FOCUSED, cyclic_exists=language.cyclic_exists)
        smalls = [queries.small for queries in self.instances]
        pool = ClausePool(self.atoms, smalls, language, self._is_allowed)
        for small, sample in zip(smalls, self._samples, strict=True):
            small.encode_atoms(self.atoms)
            # The states are shuffled, so that a false clause is soon refuted by one of the first.
            pool.samples.add(small.tabulate(np.random.default_rng(0).permutation(sample.states)))
        self.statistics.atoms = len(self.atoms)
        self.statistics.variables = language.variables
        self.statistics.literals = language.literals
        return pool

    def add_equations(self) -> bool:
        """Adds the equations for counters to the clauses, once. False if there is none to add.

        Small instances can do without some, as the solver counts exactly there.
        """
        assert self._backward is not None
        if self._lacks_aggregates and self._add_relations(with_aggregates=True):
            self._backward.pool = self._make_pool()
        equations, self._equations = self._equations, []
        return self._want(equations)

    def add_constants(self) -> bool:
        """Adds the conditions on variables that never change to the clauses, once.

        The proof for an instance assumes them anyway, so it would never ask for them. Returns False
        if there is none to add.
        """
        assert self._backward is not None
        constants, self._constants = self._constants, []
        if added := self._read(constants):
            self.atoms += added
            self._backward.pool = self._make_pool()
        return self._want(constants)

    def _want(self, patterns: Container[Pattern]) -> bool:
        """Makes each of these patterns a clause of the result, even if no instance needs it."""
        assert self._backward is not None
        # Each clause has just the atom, positive, with a variable of its own in each slot.
        clauses = [
            Clause(atom.types, ((i, tuple(range(len(atom.types))), True),)).normalise()
            for i, atom in enumerate(self.atoms)
            if isinstance(atom.meaning, Expression) and atom.meaning.pattern in patterns
        ]
        if clauses:
            self._backward.want(list(filter(self._is_allowed, clauses)))
        return bool(clauses)

    def find_without(self, clause: Clause) -> list[Clause]:
        """Returns the clauses of a fresh search that avoids `clause`, or [] if that fails.

        The clauses and proofs of this search stay as they are.
        """
        self._banned.add(clause)
        try:
            return self._start().run(self._solvable())
        except (Inexpressible, Swamped, TooHard):
            return []
        finally:
            self._banned.remove(clause)

    def ban(self, clauses: Collection[Clause]) -> None:
        """Keeps clauses out of all further proofs."""
        assert self._backward is not None
        self._banned.update(clauses)
        self._backward.give_up(clauses)

    def find_obstacle(self, assumed: Collection[Clause], end: float) -> tuple[Instance, Cti] | None:
        """After Inexpressible, a small counterexample to induction that no clause excludes."""
        assert self._backward is not None
        for queries in self.instances:
            queries.small.end = end
        return self._backward.find_obstacle(assumed)

    def salvage(self, only_short: bool) -> Iterator[list[Clause]]:
        """After a failure, yields the clauses that seem inductive, each time more carefully.

        Even the first instance may be too slow, so the simplest clauses come first, unchecked.
        only_short: leaves out long clauses, which may be accidents that slow the report down.
        """
        if self._backward is None:
            return
        if only_short:
            self._backward.give_up([x for x in self._backward.clauses if len(x.literals) > SHORT])
        yield sorted(self._backward.clauses, key=lambda x: (x.cost(self.atoms), x))[:MAX_UNUSED]
        yield from self._backward.salvage(self.instances[:1])
        while True:
            try:
                yield from self._backward.salvage(self._solvable())
                return
            except TooHard as error:
                self._too_hard.append(error.queries)


def _explore(small: SmallInstance, sample: Sample) -> Sample:
    """Extends a sample by rare states, each of which counts as its own parent. Raises Violated."""
    if len(sample.states) < MAX_STATES:  # the walks have found no more
        return sample
    states = np.concatenate([sample.states, small.walker.explore(sample.states)])
    if small.has_violation(states):
        raise Violated(small.instance)
    return Sample(states, np.hstack([sample.parents, np.arange(len(sample.states), len(states))]))


def _shape(instance: Instance) -> tuple[object, ...]:
    """What tells the instances of one search apart."""
    return instance.sizes, [var.type for var in instance.vars.values()]
