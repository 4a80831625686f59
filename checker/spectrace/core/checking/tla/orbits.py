r"""Decides temporal properties exactly on the orbits of a proved symmetry.

The fairness and each property are symmetric as a whole, but a conjunct such as `<>done[n1]` is not.
So each way to violate a property is searched in a cover, which unfolds the orbits as far as its
atoms need (core/engines/native/liveness/covering.py). Of ways that are permutations of each other,
one is enough.

Fairness for each process would tell all permutations apart. But if the orbits have no cycle, every
behaviour ends by stuttering in a state, and is fair if no fair action is enabled there. That is a
symmetric condition, which the stored state decides. A step to a permutation of its own source is a
cycle. With cycles, the fairness of the goal's own processes is often enough. Otherwise the orbits
are unfolded completely, which still saves taking their steps.

A lasso among orbits is no behaviour yet. So its orbits are unfolded completely and searched again,
and the reference evaluator replays the lasso that this gives.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache, cached_property, partial
from typing import TYPE_CHECKING, cast

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.limits import Limits
from spectrace.core.base.temporal.formulas import (
    FALSE,
    TRUE,
    Always,
    And,
    Atom,
    Eventually,
    Fair,
    Formula,
    Not,
    Or,
    atoms_of,
)
from spectrace.core.base.temporal.normal_form import ignores_prefix, normalize, split_violations
from spectrace.core.base.temporal.tableau import name_formula
from spectrace.core.checking.tla.temporal import TemporalCheck, TemporalOutcome
from spectrace.core.engines.native.liveness.covering import Cover, Group
from spectrace.core.engines.native.liveness.endings import Regions
from spectrace.core.engines.native.liveness.formula_search import FormulaSearch
from spectrace.core.engines.native.liveness.graph import MAX_NODES, Array, Truths
from spectrace.core.engines.native.tla.heap import NotCompilable
from spectrace.core.tla.reduction.sets import MAX_UNFOLDING
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.symmetry import NeedsAllStates, Permutation, permute
from spectrace.core.tla.semantics.terms import Location, Term
from spectrace.core.tla.semantics.values import State
from spectrace.core.tla.temporal_formulas import Bindings, Translator

if TYPE_CHECKING:
    from spectrace.core.checking.tla.graphs import ModelGraph
    from spectrace.core.engines.native.tla.graph import TlaGraph
    from spectrace.core.engines.native.tla.run import TlaExploration
    from spectrace.core.engines.native.tla.safety import SafetyGraph
    from spectrace.core.tla.safety import BadPrefix
    from spectrace.core.tla.semantics.model import Formula as Property

SMALL_COVER = 1 << 20  # so many nodes are searched sooner than the model is compiled again
MAX_GOALS = 3  # further ones would justify the time of a larger cover, but not its memory
SAMPLED_ORBITS = 256  # for their mean size


def check_on_orbits(
    evaluator: Evaluator, searched: TlaExploration, limits: Limits
) -> TemporalOutcome:
    """Like `check_temporal`, for a model with guards. Raises NeedsAllStates."""
    check = OrbitCheck(evaluator, limits, threads=1)
    return check.catch_stops(lambda: check.run_on_orbits(searched))


class OrbitCheck(TemporalCheck):
    def run_on_orbits(self, searched: TlaExploration) -> TemporalOutcome:
        self.has_symmetry = False  # none that needs a second search
        self.translator = translator = InstanceTranslator(self.evaluator)
        fairness, properties = self._translate_liveness()
        try:
            graph = cast("TlaGraph", self._build_native_graph(searched))
            with self._within_limits():
                finder = OrbitSearch(graph, translator, fairness)
            formulas = self._list_formulas(graph, properties)
            for self.current, formula in formulas:
                with name_formula(self.current.name), self._within_limits():
                    if lasso := finder.find_behaviour(formula):
                        return self._confirm_states(*lasso, fairness, formula)
            return TemporalOutcome(
                unfair=tuple(self._list_unfair(graph, finder.is_violated, properties))
            )
        except NotCompilable as error:
            raise NeedsAllStates(str(error)) from None
        except MemoryLimitExceeded, MemoryError:  # the unreduced graph may be the smaller one
            raise NeedsAllStates("the memory is too small to unfold the orbits") from None

    def _translate(self, formula: Property) -> Formula:
        with _needing_values():
            return super()._translate(formula)

    def _narrow(
        self, built: ModelGraph, each: Property, prefixes: list[BadPrefix]
    ) -> Iterator[Formula]:
        """No instance can be followed through orbits, but an induction is about them all."""
        with self._within_limits():
            is_safe = all(map(cast("SafetyGraph", built).rules_out, prefixes))
        if not is_safe:
            yield self._translate(each)


@contextmanager
def _needing_values() -> Iterator[None]:
    """The search for vacuous properties passes over errors, such as that of a failed guard."""
    try:
        yield
    except EvaluationError, MemoryLimitExceeded, MemoryError:
        raise NeedsAllStates("a condition in it cannot be evaluated on the orbits") from None


class InstanceTranslator(Translator):
    """Also notes which atoms are instances of one term, for other values of its quantifiers.

    The sets of the quantifiers and the constant conditions are symmetric. So permuted values lead
    to the same subterms in the same order.
    """

    def __init__(self, evaluator: Evaluator) -> None:
        super().__init__(evaluator)
        self._bindings: Bindings = ()
        self.uses: dict[Bindings, list[Atom]] = defaultdict(list)
        """The atoms that were met under these values, in order."""
        self.origins: dict[Atom, tuple[Bindings, int]] = {}
        """One place of each atom in `uses`."""

    def translate(self, term: Term, location: Location, bindings: Bindings = ()) -> Formula:
        self._bindings = _permute_values(bindings, {})  # which lists lazy sets
        return super().translate(term, location, bindings)

    def _number(self, term: Term, is_action: bool) -> Atom:
        atom = super()._number(term, is_action)
        uses = self.uses[self._bindings]
        self.origins.setdefault(atom, (self._bindings, len(uses)))
        uses.append(atom)
        return atom


class OrbitSearch:
    """Searches the fair behaviours of the unreduced model, given the graph of its orbits."""

    def __init__(self, graph: TlaGraph, translator: InstanceTranslator, fairness: Formula) -> None:
        self._graph = graph
        self._translator = translator
        self._truths = Truths(graph)
        self._permutations = graph.list_permutations()
        self._all_states = np.arange(self._truths.count, dtype=np.int32)
        self._list_images = cache(self._list_images_anew)
        self._fairness = self._assumed = fairness = normalize(fairness)
        if self._find_frames(fairness).any() and ignores_prefix(fairness) and self._is_acyclic():
            self._assumed = Always(Eventually(self._at_rest(fairness)))
        self._last: tuple[object, Cover, FormulaSearch] | None = None

    def is_violated(self, formula: Formula) -> bool:
        with _needing_values():
            return any(search.is_violated(Not(goal)) for goal, _, search in self._search(formula))

    def find_behaviour(self, formula: Formula) -> tuple[list[State], int] | None:
        """The states of a fair lasso that violates a formula, and where its cycle begins."""
        for goal, cover, search in self._search(formula):
            if lasso := search.find_counterexample(Not(goal)):
                nodes = np.array([*lasso.stem, *(node for node, _ in lasso.cycle)])
                return self._unfold(np.unique(cover.states[nodes % len(cover.states)]), goal)
        return None

    def _search(self, formula: Formula) -> Iterator[tuple[Formula, Cover, FormulaSearch]]:
        """Yields each goal with its cover, unless the fairness of its own processes excludes it."""
        parts = self._assumed.operands if isinstance(self._assumed, And) else (self._assumed,)
        for goal in self._goals(formula):
            last = self._find_frames(goal).max()
            own = tuple(x for x in parts if self._find_frames(And((goal, x))).max() == last)
            if own == parts or self._cover(goal, And(own))[1].is_violated(Not(goal)):
                yield goal, *self._cover(goal, self._assumed)

    def _goals(self, formula: Formula) -> Iterator[Formula]:
        """The ways to violate a formula, without permutations of earlier ones."""
        seen: set[Formula] = set()
        for goal in split_violations(formula):
            if goal not in seen:
                yield goal
                for first in np.unique(self._find_frames(goal), return_index=True)[1].tolist():
                    seen.add(_replace_atoms(goal, partial(self._find_image, first)))

    # ── covers ──

    def _cover(self, goal: Formula, assumed: Formula) -> tuple[Cover, FormulaSearch]:
        frames = self._find_frames(And((goal, assumed)))
        key = frames.tobytes(), assumed
        if not self._last or self._last[0] != key:
            self._last = None  # to free its memory
            self._refuse_large(int(frames.max()) + 1, int(self._find_frames(goal).max()) + 1)
            moves = self._list_moves(self._all_states)
            cover = Cover(self._truths, self._all_states, frames, self._find_image, moves)
            self._last = key, cover, FormulaSearch(cover, assumed)
        return self._last[1:]

    def _refuse_large(self, frames: int, goals: int) -> None:
        """A state that some permutations leave as it is has several nodes in a cover.

        goals: how many the unreduced graph would be searched for, in place of one in the cover.
        """
        nodes = frames * self._truths.count
        if nodes <= SMALL_COVER:
            return
        sample = self._all_states[:: 1 + self._truths.count // SAMPLED_ORBITS]
        most = MAX_UNFOLDING * min(goals, MAX_GOALS) * self._graph.measure_orbits(sample).mean()
        if nodes > MAX_NODES or frames > most:
            raise NeedsAllStates("its cycles depend on which element is which")

    def _unfold(self, states: Array, goal: Formula) -> tuple[list[State], int]:
        """Finds a lasso for a goal among all permutations of some stored states."""
        frames = np.arange(len(self._permutations))
        cover = Cover(self._truths, states, frames, self._find_image, self._list_moves(states))
        lasso = FormulaSearch(cover, self._fairness).find_counterexample(Not(goal))
        assert lasso
        nodes = [divmod(x, len(states)) for x in (*lasso.stem, *(x for x, _ in lasso.cycle))]
        # The initial predicate need not be symmetric. So the whole lasso is permuted to begin in a
        # stored state, and then violates a permutation of the goal.
        to_start = self._group.products[nodes[0][0], self._group.inverses]
        behaviour = [
            permute(self._graph.state(states[n]), self._permutations[to_start[frame]], {})
            for frame, n in nodes
        ]
        return behaviour, len(lasso.stem) - 1

    def _list_moves(self, states: Array) -> Callable[[Array, int], Array]:
        """Returns `list_moves` for one cover of these states."""
        steps: list[Array] = []  # for each edge, what maps its successor to the stored target

        def list_moves(edges: Array, permutation: int) -> Array:
            group, graph = self._group, self._graph
            if not steps:
                to_stored = np.zeros(self._truths.count, np.int16)
                to_stored[states] = group.inverses[graph.find_canonisers(states)]
                to_canonical = graph.find_canonisers(edges, of_successors=True)
                steps.append(group.products[to_stored[graph.targets[edges]], to_canonical])
            moves: Array = group.products[:, permutation][steps[0]]
            return moves

        return list_moves

    @cached_property
    def _group(self) -> Group:
        return Group(self._permutations)

    # ── atoms ──

    def _find_frames(self, formula: Formula) -> Array:
        """Numbers the permutations; those that give all atoms the same images alike."""
        tracked = [atom for atom in dict.fromkeys(atoms_of(formula)) if atom.number >= 0]
        numbers: dict[Sequence[Atom], int] = {}
        rows = zip(*map(self._list_images, tracked)) if tracked else [()] * len(self._permutations)
        return np.array([numbers.setdefault(row, len(numbers)) for row in rows])

    def _find_image(self, permutation: int, atom: Atom) -> Atom:
        return Atom(~atom.number) if atom.number < 0 else self._list_images(atom)[permutation]

    def _list_images_anew(self, atom: Atom) -> list[Atom]:
        bindings, position = self._translator.origins[atom]
        uses = self._translator.uses
        return [uses[_permute_values(bindings, each)][position] for each in self._permutations]

    # ── without cycles ──

    def _is_acyclic(self) -> bool:
        """A step to a permutation of its own source is an edge, and makes a component."""
        return not Regions(self._truths).split(TRUE)[2]

    def _at_rest(self, formula: Formula) -> Formula:
        """The value of a symmetric formula on a behaviour that only stutters.

        The atom ~n is the atom n in the stored state, whatever the frame.
        """
        match formula:
            case Atom(number, is_action):
                return FALSE if is_action else Atom(~number)
            case Fair(enabled):
                return Not(self._at_rest(enabled))
            case Not(body):
                return Not(self._at_rest(body))
            case And(operands) | Or(operands):
                return type(formula)(tuple(map(self._at_rest, operands)))
        return self._at_rest(formula.body)


def _permute_values(bindings: Bindings, permutation: Permutation) -> Bindings:
    return tuple((name, permute(value, permutation, {})) for name, value in bindings)


def _replace_atoms(formula: Formula, replace: Callable[[Atom], Atom]) -> Formula:
    match formula:
        case Atom():
            return replace(formula)
        case Fair(enabled, taken, strong):
            return Fair(replace(enabled), replace(taken), strong)
        case And(operands) | Or(operands):
            return type(formula)(tuple(_replace_atoms(each, replace) for each in operands))
    return type(formula)(_replace_atoms(formula.body, replace))
