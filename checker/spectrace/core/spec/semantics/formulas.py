"""The liveness properties of a spec as temporal formulas (base/temporal/), and their violations.

This is the reference semantics: plain Python, with which the results of the engines are confirmed.
For each valuation of a property's outer `forall`, the other quantifiers are expanded, and each
condition on a state becomes a numbered *atom*. A *lasso* is a path that ends in a cycle.

To find the violations in a whole graph, `find_formula_violations` runs the *tableau* of each way to
violate the formula along all paths (base/temporal/tableau.py). An *ending* of the tableau says what
is left for the cycle to do: stay within some states, and visit some others. A counterexample is
then a *stem* that reaches an ending, followed by a fair component that does both.

For `always eventually P`, any stem will do, and the cycle has to stay where P is false.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cache

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.graphs import reachable_from
from spectrace.core.base.temporal import formulas
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import Always, And, Atom, Eventually, Formula, Not, Or
from spectrace.core.base.temporal.normal_form import split_violations
from spectrace.core.base.temporal.tableau import Letter, Tableau
from spectrace.core.spec.semantics.interpreter import EvaluationScope, State, evaluate, successors
from spectrace.core.spec.semantics.lasso import Conditions, CycleSearch, Lasso, shortest_paths
from spectrace.core.spec.semantics.liveness import (
    Env,
    FairnessCondition,
    ReferenceGraph,
    conditions_met,
    fair_components,
    quantifier_cases,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant

OPERATORS: dict[str, Callable[..., Formula]] = {
    "always": Always,
    "eventually": Eventually,
    "not": Not,
    "and": lambda left, right: And((left, right)),
    "or": lambda left, right: Or((left, right)),
    "implies": formulas.implies,
    "leads_to": formulas.leads_to,
}
VISIT = "#visit"  # the action of the conditions that `require_visits` adds


def written_formula(prop: Temporal) -> TemporalExpr:
    """The formula of a liveness property of any kind, without its outer `forall`."""
    if prop.formula is not None:
        return prop.formula
    formula: TemporalExpr = prop.then or prop.first
    for op in reversed(prop.kind.split()):
        formula = TemporalOp(op, (prop.first, formula) if op == "leads_to" else (formula,))
    return formula


class ExpandedProperty:
    """A liveness property for one valuation of its outer `forall`, without quantifiers."""

    def __init__(self, prop: Temporal, env: Env) -> None:
        self.atoms: list[tuple[Expr, Env]] = []
        """The condition of each atom, and the values of the bound names around it."""
        self.formula = self._expand(written_formula(prop), env)

    def _expand(self, formula: TemporalExpr, env: Env) -> Formula:
        if isinstance(formula, TemporalOp):
            return OPERATORS[formula.op](*(self._expand(part, env) for part in formula.operands))
        if isinstance(formula, TemporalQuant):
            values = sorted(evaluate(formula.domain, env), key=repr)
            parts = tuple(self._expand(formula.body, {**env, formula.name: v}) for v in values)
            return And(parts) if formula.kind == "forall" else Or(parts)
        self.atoms.append((formula, env))
        return Atom(len(self.atoms) - 1)

    def truth_in(self, instance: Instance, states: Sequence[State]) -> Callable[[Atom, int], bool]:
        """A function that gives the value of an atom in one of these states."""

        @cache
        def truth(atom: Atom, state: int) -> bool:
            condition, env = self.atoms[atom.number]
            return bool(evaluate(condition, env, EvaluationScope(instance, states[state])))

        return truth


# one lasso


def is_violated_on_lasso(
    instance: Instance, prop: Temporal, states: Sequence[State], loop: int
) -> bool:
    """Is a property false of the behaviour in which `states[loop]` follows the last state?"""
    for env in quantifier_cases(prop):
        expanded = ExpandedProperty(prop, env)
        truth = expanded.truth_in(instance, states)
        if not holds_on_lasso(expanded.formula, len(states), loop, truth):
            return True
    return False


def is_fair_cycle(instance: Instance, cycle: Sequence[State]) -> bool:
    """Does repeating these states forever satisfy all fairness conditions?"""
    enabled = [set[FairnessCondition]() for _ in cycle]
    taken = set[FairnessCondition]()
    for position, state in enumerate(cycle):
        for action in instance.actions:
            for outcome in successors(instance, action, state) if action.fair else ():
                if outcome.state is None or outcome.state == state:
                    continue
                conditions = conditions_met(instance, action, outcome)
                enabled[position] |= conditions
                if outcome.state == cycle[(position + 1) % len(cycle)]:
                    taken |= conditions
    # A step is due for each condition that is always enabled, and each strong one that ever is.
    due = set.intersection(*enabled) | {c for c in set.union(*enabled) if c.strong}
    return due <= taken


# the whole graph


@dataclass
class FormulaViolation:
    """Counterexamples whose cycles satisfy one ending of the tableau."""

    components: list[set[int]]
    """The sets of states that they can repeat forever."""
    visits: list[set[int]]
    """A cycle needs a state of each of these sets."""
    stems: Iterator[list[int]]
    """The paths to states at which a cycle can begin, shortest first."""


def find_formula_violations(
    instance: Instance, graph: ReferenceGraph, prop: Temporal, env: Env
) -> Iterator[FormulaViolation]:
    """The counterexamples to a liveness property for one valuation of its outer `forall`."""
    expanded = ExpandedProperty(prop, env)
    truth = expanded.truth_in(instance, graph.states)

    def satisfying(proposition: Formula, states: set[int]) -> set[int]:
        return {n for n in states if _is_true(proposition, truth, n)}

    for violation in split_violations(expanded.formula):
        product = _ReferenceProduct(graph, Tableau(violation), truth)
        for ending, nodes in product.tableau.endings().items():
            stays = satisfying(ending.stay, set(range(len(graph.states))))
            visits = [satisfying(visit, stays) for visit in ending.visits]
            entries = product.reached(nodes)
            components = [
                component
                for component in fair_components(stays, graph, entries)
                if all(component & states for states in visits)
            ]
            if components:
                stems = product.stems(nodes, set[int]().union(*components))
                yield FormulaViolation(components, visits, stems)


def _is_true(proposition: Formula, truth: Callable[[Atom, int], bool], state: int) -> bool:
    """Evaluates a formula without temporal operators in one state."""
    return holds_on_lasso(proposition, 1, 0, lambda atom, _: truth(atom, state))


class _ReferenceProduct:
    """The product of a graph and a tableau. A pair has the number node * states + state."""

    def __init__(
        self, graph: ReferenceGraph, tableau: Tableau, truth: Callable[[Atom, int], bool]
    ) -> None:
        self.graph = graph
        self.tableau = tableau
        self.truth = truth
        self.count = len(graph.states)
        self.initial = [
            node * self.count + state
            for state in graph.initial
            for node in tableau.start(self._letter(tableau.initial_atoms, state))
        ]
        self.pairs = reachable_from(self.initial, self._following)

    def _letter(self, atoms: Sequence[Atom], state: int) -> Letter:
        """Returns the atoms that are true in a state, which is what the tableau reads."""
        return frozenset(atom for atom in atoms if self.truth(atom, state))

    def _following(self, pair: int) -> list[int]:
        node, state = divmod(pair, self.count)
        nodes = self.tableau.step(node, self._letter(self.tableau.stem_atoms, state))
        targets = self.graph.list_targets(state)
        return [following * self.count + target for target in targets for following in nodes]

    def reached(self, nodes: list[int]) -> set[int]:
        """Returns the states that some path reaches with the tableau in one of these nodes."""
        return {pair % self.count for pair in self.pairs if pair // self.count in nodes}

    def stems(self, nodes: list[int], goals: set[int]) -> Iterator[list[int]]:
        """Yields a shortest path to each pair of one of the `nodes` and one of the `goals`."""

        def is_end(pair: int) -> bool:
            return pair % self.count in goals and pair // self.count in nodes

        for path in shortest_paths(self.initial, self._following, is_end):
            yield [pair % self.count for pair in path]


def require_visits(search: CycleSearch, visits: Sequence[Callable[[int], bool]]) -> CycleSearch:
    """Makes the search find only cycles that have a state for each predicate in `visits`.

    Each predicate becomes a weak fairness condition that is enabled in all other states, and never
    taken. A cycle can only be fair to it by passing through a state in which it is disabled.
    """
    of_actions = search.enabled
    conditions = [FairnessCondition(VISIT, None, False, (n,)) for n in range(len(visits))]

    def enabled(state: int) -> Conditions:
        pairs = zip(conditions, visits, strict=True)
        return of_actions(state) | {condition for condition, visit in pairs if not visit(state)}

    search.enabled = enabled
    return search


def without_visits(lasso: Lasso) -> Lasso:
    """Drops the conditions of `require_visits` from the reasons why a lasso is fair."""
    fair = {condition: why for condition, why in lasso.fair.items() if condition.action != VISIT}
    return Lasso(lasso.stem, lasso.cycle, fair)
