"""The tableau of a temporal formula: an automaton for the lassos that satisfy it.

To check a liveness property, the engines run the tableau of its negation along the state graph. A
*lasso* is a path, its *stem*, followed by a cycle. A *letter* is the set of atoms that are true at
one position, and a *proposition* is a formula without temporal operators.

A node is a set of obligations: temporal subformulas that the rest of the behaviour must satisfy.
The automaton reads the stem of a lasso. It need not read the cycle, because there each subformula
`[]f` or `<>f` has the same value at all positions. Choosing those that are true turns a node into
an `Ending`, a condition on the set of states and steps in the cycle. So cycles are searched for in
the state graph itself and not in the product, and no lasso has to unroll its cycle.

For example, `p ~> q` is violated by `<>(p and []~q)`, whose tableau has two nodes:

    node  obligation       next nodes                    ending
    0     <>(p and []~q)   0; also 1 if p and ~q         stay in ~q, and visit p
    1     []~q             1 if ~q; otherwise none       stay in ~q

The choice of subformulas follows J. Esparza, J. Křetínský and S. Sickert, One theorem to rule them
all: a unified translation of LTL into ω-automata, 2018.

Neither spec language has a "next" operator, which this relies on. Fairness conditions add no nodes
and no choices; the choices can be exponential in the number of other temporal operators.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import reduce

from spectrace.core.base.exits import Error, Exit
from spectrace.core.base.fast_dataclass import dataclass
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
    is_proposition,
    operands_of,
)
from spectrace.core.base.temporal.normal_form import conjoin, disjoin, ignores_prefix

MAX_ALTERNATIVES = 20_000  # nodes of a tableau, and endings of a node

Letter = frozenset[Atom]  # the atoms that are true at a position
Obligations = frozenset[int]  # by their numbers in the tableau
# A way for a subformula to be true on a cycle, as (proposition, constraints): the proposition
# implies the subformula if the cycle satisfies the constraints. Each of these is `[]p`, `[]<>p` or
# strong fairness, for a proposition `p`. `a or <>b` has two choices: (a, ()) and (TRUE, ([]<>b,)).
Choice = tuple[Formula, tuple[Formula, ...]]
# A list of obligations stands for their disjunction. So this is "true", and [] is "false".
NO_OBLIGATION: list[Obligations] = [frozenset()]


class FormulaTooLarge(Error):
    """The tableau of a formula grows exponentially, and has become too large."""

    exit = Exit.UNKNOWN

    def __init__(self, name: str = "a temporal formula") -> None:
        super().__init__(
            f"{name} has too many nested temporal operators: its tableau needs more than "
            f"{MAX_ALTERNATIVES:,} cases",
            "split the property, or use smaller sets in its quantifiers",
        )


@contextmanager
def name_formula(name: str) -> Iterator[None]:
    """Gives FormulaTooLarge the name of the property that the block checks."""
    try:
        yield
    except FormulaTooLarge:
        raise FormulaTooLarge(name) from None


@dataclass(frozen=True)
class Ending:
    """A condition on a cycle, made of propositions."""

    stay: Formula
    """True at every position."""
    visits: tuple[Formula, ...]
    """Each is true at some position."""
    pairs: tuple[Fair, ...]
    """Each is taken at some position, or enabled at none."""


class Tableau:
    """The tableau of a formula in negation normal form (normal_form.py), built on demand.

    Nodes are numbered as `start` and `step` first return them. So a caller explores the product
    with the state graph first, and then asks for the `endings`.

    `start` consumes no position: the first letter is passed to `start`, which decides the atoms
    outside temporal operators, and then again to `step`.
    """

    def __init__(self, formula: Formula) -> None:
        self.formula = formula
        self.nodes: list[Obligations] = []
        self.initial_atoms = _unique(_atoms_read(formula, within_temporal=False))
        """The atoms that `start` reads."""
        self.stem_atoms = _unique(
            atom for part in _temporal_parts(formula) for atom in _atoms_read(part, True)
        )
        """The atoms that `step` reads."""
        self._node_numbers: dict[Obligations, int] = {}
        self._obligations: list[Formula] = []
        self._obligation_numbers: dict[Formula, int] = {}
        # These two cache `_advance` and `_list_choices`, by the number of the obligation.
        self._progress: dict[tuple[int, Letter], list[Obligations]] = {}
        self._choices: dict[int, list[Choice]] = {}

    def start(self, letter: Letter) -> list[int]:
        """The nodes in which a behaviour with this first state can start."""
        return self._number_nodes(self._expand(self.formula, letter, self._postpone))

    def step(self, node: int, letter: Letter) -> list[int]:
        """The nodes for the next position, given a node and the letter of this position."""
        alternatives = NO_OBLIGATION
        for number in sorted(self.nodes[node]):
            if (number, letter) not in self._progress:
                self._progress[number, letter] = self._advance(self._obligations[number], letter)
            alternatives = _combine(alternatives, self._progress[number, letter])
        return self._number_nodes(alternatives)

    def endings(self) -> dict[Ending, list[int]]:
        """The endings of the nodes so far, each with its nodes.

        A cycle satisfies the obligations of a node if and only if it satisfies one of its endings.
        """
        nodes_by_ending: dict[Ending, list[int]] = {}
        known: dict[frozenset[Formula], Ending] = {}
        for node, obligations in enumerate(self.nodes):
            # An obligation has no atom outside a temporal operator, so the proposition of each of
            # its choices is TRUE, and only the constraints matter.
            choices: list[Choice] = [(TRUE, ())]
            for number in sorted(obligations):
                if number not in self._choices:
                    self._choices[number] = _list_choices(self._obligations[number])
                choices = _drop_stronger(_choose_both(choices, self._choices[number]))
            for _, constraints in choices:
                ending = known.setdefault(frozenset(constraints), _make_ending(constraints))
                nodes_by_ending.setdefault(ending, []).append(node)
        return nodes_by_ending

    def _number_nodes(self, alternatives: list[Obligations]) -> list[int]:
        for obligations in alternatives:
            if obligations not in self._node_numbers:
                self._node_numbers[obligations] = len(self.nodes)
                self.nodes.append(obligations)
        _check_size(len(self.nodes))
        return [self._node_numbers[obligations] for obligations in alternatives]

    def _postpone(self, formula: Formula, _: Letter) -> list[Obligations]:
        """Returns the formula as the only obligation, and numbers it if it is new.

        The unused letter lets it serve as `expand_temporal` in `_expand`.
        """
        if formula not in self._obligation_numbers:
            self._obligation_numbers[formula] = len(self._obligations)
            self._obligations.append(formula)
        return [frozenset([self._obligation_numbers[formula]])]

    def _advance(self, formula: Formula, letter: Letter) -> list[Obligations]:
        """What a temporal formula demands of the next position, as alternatives."""
        later = self._postpone(formula, letter)
        # Only the cycle decides a formula such as `[]<>p`, so the stem just passes it on.
        if ignores_prefix(formula):
            return later
        assert isinstance(formula, Always | Eventually)
        # `[]f` is f now and `[]f` later. `<>f` is f now or `<>f` later.
        now = self._expand(formula.body, letter, self._advance)
        return _combine(now, later) if isinstance(formula, Always) else _minimize(now + later)

    def _expand(
        self,
        formula: Formula,
        letter: Letter,
        expand_temporal: Callable[[Formula, Letter], list[Obligations]],
    ) -> list[Obligations]:
        """Returns a formula as alternative sets of obligations, given the letter of this position.

        The letter decides the atoms outside temporal operators, and `expand_temporal` gives the
        alternatives for each temporal subformula. With `_postpone`, `a and ([]b or <>c)` gives
        `[{[]b}, {<>c}]` if a is in the letter, and else `[]`.
        """
        match formula:
            case Atom():
                return NO_OBLIGATION if formula in letter else []
            case Not():
                return [] if formula.body in letter else NO_OBLIGATION
            case And():
                parts = (self._expand(part, letter, expand_temporal) for part in formula.operands)
                return reduce(_combine, parts, NO_OBLIGATION)
            # A disjunction that only the cycle decides stays one obligation, and so adds no nodes.
            # FALSE is the empty `Or`, which `ignores_prefix` accepts, but it must give no
            # alternative.
            case Or() if formula == FALSE or not ignores_prefix(formula):
                parts = (self._expand(part, letter, expand_temporal) for part in formula.operands)
                return _minimize([obligations for part in parts for obligations in part])
        return expand_temporal(formula, letter)


def _unique(atoms: Iterable[Atom]) -> tuple[Atom, ...]:
    return tuple(dict.fromkeys(atoms))


def _check_size(count: int) -> None:
    if count > MAX_ALTERNATIVES:
        raise FormulaTooLarge


# stems


def _temporal_parts(formula: Formula) -> Iterator[Formula]:
    """The outermost subformulas that begin with a temporal operator."""
    if isinstance(formula, And | Or):
        for operand in formula.operands:
            yield from _temporal_parts(operand)
    elif not is_proposition(formula):
        yield formula


def _atoms_read(formula: Formula, within_temporal: bool) -> Iterator[Atom]:
    """Yields the atoms whose values in a stem can matter.

    within_temporal: also look inside `[]` and `<>`, except where only the cycle decides.
    """
    if isinstance(formula, Atom):
        yield formula
    elif isinstance(formula, Not | And | Or) or (within_temporal and not ignores_prefix(formula)):
        for operand in operands_of(formula):
            yield from _atoms_read(operand, within_temporal)


def _combine(first: list[Obligations], second: list[Obligations]) -> list[Obligations]:
    """The conjunction of two lists of alternatives."""
    _check_size(len(first) * len(second))
    return _minimize([left | right for left in first for right in second])


def _minimize[T](alternatives: list[frozenset[T]]) -> list[frozenset[T]]:
    """Drops the alternatives that demand more than another one."""
    kept: list[frozenset[T]] = []
    for obligations in sorted(alternatives, key=len):
        if not any(other <= obligations for other in kept):
            kept.append(obligations)
    return kept


# cycles


def _list_choices(formula: Formula) -> list[Choice]:
    """The ways in which a formula can be true at a position of a cycle."""
    if is_proposition(formula):
        return [(formula, ())]
    match formula:
        case And():
            return reduce(_choose_both, map(_list_choices, formula.operands))
        case Or():
            temporal = [part for part in formula.operands if not is_proposition(part)]
            choices = reduce(_choose_either, map(_list_choices, temporal))
            plain = disjoin(filter(is_proposition, formula.operands))
            if plain == FALSE:
                return choices
            return [(plain, ()), *((disjoin([plain, p]), needed) for p, needed in choices)]
        case Always() | Eventually():
            # On a cycle, `[]p` needs p at every position, and `<>p` needs it at one, which is
            # `[]<>p`. Either then holds everywhere, so the choice's proposition is TRUE.
            choices = []
            for proposition, constraints in _list_choices(formula.body):
                if proposition != TRUE:
                    demand = proposition if isinstance(formula, Always) else Eventually(proposition)
                    constraints = (*constraints, Always(demand))
                choices.append((TRUE, constraints))
            return choices
    return [(TRUE, (formula,))]  # strong fairness


def _choose_both(first: list[Choice], second: list[Choice]) -> list[Choice]:
    _check_size(len(first) * len(second))
    return [
        (conjoin([left, right]), left_constraints + right_constraints)
        for left, left_constraints in first
        for right, right_constraints in second
    ]


def _choose_either(first: list[Choice], second: list[Choice]) -> list[Choice]:
    """Returns the choices for a disjunction: those of either operand, and mixed ones.

    In a mixed choice, the first operand is true at some positions and the second at the others, so
    it needs the constraints of both. It is useless if one proposition is TRUE, as that operand then
    suffices everywhere.
    """
    _check_size(len(first) * len(second))
    mixed = [
        (disjoin([left, right]), left_constraints + right_constraints)
        for left, left_constraints in first
        for right, right_constraints in second
        if TRUE not in (left, right)
    ]
    return first + second + mixed


def _drop_stronger(choices: list[Choice]) -> list[Choice]:
    """Drops the choices that demand more than another one. All must have the same proposition."""
    if len(choices) == 1:
        return choices
    by_constraints = {frozenset(choice[1]): choice for choice in choices}
    return [by_constraints[constraints] for constraints in _minimize(list(by_constraints))]


def _make_ending(constraints: Iterable[Formula]) -> Ending:
    stays = []
    visits = []
    pairs = []
    for constraint in dict.fromkeys(constraints):
        match constraint:
            case Always(Eventually(proposition)):
                visits.append(proposition)
            case Always(proposition):
                stays.append(proposition)
            case Fair():
                pairs.append(constraint)
    return Ending(conjoin(stays), tuple(visits), tuple(pairs))
