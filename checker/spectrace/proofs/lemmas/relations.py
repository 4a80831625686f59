"""Guesses linear relations and congruences for the lemma search, from the sampled states.

A *quantity* is a number that a lemma may mention, such as `free`, `len(holders)` or `load[$0]`,
where the *slot* `$0` is a variable of the lemma (quantities.py). There are too many sums and
offsets of these to try them all. So each quantity is measured in the samples, and a relation
becomes an *atom*, a building block of lemmas, if it holds in all of them, or in all that satisfy
one simple condition. The search decides what to do with it, so a wrong guess does no harm.

For each *scope*, a list of slot types, there is a table with a column for each quantity, and a row
for each state and each choice of values for the slots. These relations are sought in it:

    equation     free + len(holders) == permits   a column depends linearly on others
    congruence   version % 2 == 0                 a sum varies, but its remainder does not
    bound        next <= acked + 1                the largest value or difference
    sum          a + b <= limit                   reached in some row, and exceeded in none
    window       next <= base + size              likewise, where `size` is a parameter

The *role* of a quantity says where it comes from, and decides in which relations it may occur:

    STORED            a variable, or the length of a sequence
    SLOT, PARAMETER   a slot that is a number; a parameter of the spec
    SORT, SIZE        the size of a sort; the size of a stored set
    AGGREGATE, TOTAL  a count of values or the sum of a map; a sum over the items of a sequence
    COMPOUND          arithmetic that the spec compares with something, such as `base + window`

Quantities and relations are `Pattern`s: texts in the spec language, with the types of their slots
and a cost. The *guard* of a quantity says where it has a value, as for an item of a sequence. It is
a text that ends in `and `, or "" if there always is a value. The slots of one quantity or condition
have different types, so a type (`kind`) identifies a slot.

Factors, and the offsets of bounds, must be numbers that the spec has. A lemma may negate an atom,
so `a <= b` is written as the atom `a > b`. Each relation has a cost, and the search prefers cheap
ones.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, combinations, islice, permutations, product

import numpy as np
from numpy.typing import NDArray

from spectrace.core.interface.runtime import seconds_left
from spectrace.core.interface.spec import Model
from spectrace.proofs.lemmas.atoms import Atom, Expression
from spectrace.proofs.lemmas.circuit import Flags, unslice_states
from spectrace.proofs.lemmas.instances import SmallInstance
from spectrace.proofs.lemmas.patterns import Pattern, is_collection, is_element, with_guard
from spectrace.proofs.lemmas.quantities import (
    MAX_SLOTS,
    Quantity,
    Role,
    list_literals,
    list_moduli,
    merge_counts,
)
from spectrace.proofs.lemmas.walks import Numbers

MAX_STATES = 1500  # of each instance
MAX_MEASURED = 20_000  # combinations of its states with values for slots
MAX_ROWS = 4000  # distinct combinations of values
MAX_QUANTITIES = 40
MAX_RELATIONS = 120
MAX_TERMS = 6  # in an equation
MAX_SUMMANDS = 4  # in an inequality
MAX_SUMS = 300  # with the same number of summands, for one limit
MAX_CONGRUENT = 3  # terms in a congruence
MAX_FORMS = 35  # choices of the same number of such terms
CONGRUENT_ROWS = 200  # in which one is tested under a condition
TOLERANCE = 1e-6
# Stands for the value of a quantity where it has none, as for an index beyond a sequence.
UNDEFINED = -199
LENGTH = re.compile(r"len\((\S+)\)")
# Matches conditions such as `next > $0` and `$0 == 0`, which select values of a slot, not states.
BOUNDS_SLOT = re.compile(r" [<>] \$\d\)?$|^\$0 (<|==) 0$")

EQUATION_COST = 1
INEQUALITY_COST = 2
# This is added for a relation with a sum or the size of a set. It is a last resort: in small
# instances such a relation replaces a plain lemma by a pigeonhole argument, which the proof for any
# size cannot follow.
AGGREGATE_COST = 4
LENGTH_COST = 2  # added on top if its stored numbers are only lengths or cursors (see `_write`)
# The costs of the equations with such a size. search.py recognises them by these.
COUNT_COSTS = (AGGREGATE_COST + EQUATION_COST, AGGREGATE_COST + EQUATION_COST + LENGTH_COST)

SIZES = (Role.SORT, Role.SIZE, Role.AGGREGATE, Role.TOTAL)
Mask = NDArray[np.bool_]


def to_comparison(quantity: Pattern) -> Pattern:
    """Wraps a quantity in the condition `quantity < 0`, so that it can be read like an atom.

    Only the left operand is measured. It is UNDEFINED where the guard of the quantity is false.
    """
    text = quantity.text
    if quantity.guard:
        text = f"({text} if {quantity.guard}true else {UNDEFINED})"
    return replace(quantity, text=f"{text} < 0")


def find_relations(
    quantities: dict[Quantity, Atom],
    atoms: Sequence[Atom],
    samples: Sequence[tuple[SmallInstance, Flags]],
    model: Model,
) -> list[Pattern]:
    """Returns the relations as patterns for new atoms, those that hold without a condition first.

    quantities: each with the atom of `to_comparison`.
    atoms: the known atoms, of which the simplest serve as conditions.
    samples: each small instance of the spec, with its sampled states.
    """
    literals = {0, 1, *list_literals(model)}  # these may be offsets and factors
    moduli = list_moduli(model)
    # The slot types of each atom that serves as a condition, by its index in `atoms`.
    conditions = {
        i: atom.types
        for i, atom in enumerate(atoms)
        if isinstance(atom.meaning, Expression)
        and atom.meaning.pattern.cost == 1
        and len(set(atom.types)) == len(atom.types) <= MAX_SLOTS
        and not any(is_collection(kind) or is_element(kind) for kind in atom.types)
        and not BOUNDS_SLOT.search(atom.meaning.pattern.text)
    }
    random = np.random.default_rng(0)
    measured = [
        _Measurements(small, random.permutation(states)[:MAX_STATES], quantities, conditions)
        for small, states in samples
    ]
    slots = [(), *(x.pattern.slots for x in quantities), *conditions.values()]
    always: list[Pattern] = []
    sometimes: list[Pattern] = []
    total = [x for x in quantities if not x.pattern.guard]  # those that always have a value
    # A table for each list of slot types, and one more for each quantity that has a guard.
    tables: list[tuple[tuple[str, ...], list[Quantity]]] = [
        (scope, [])
        for scope in sorted({tuple(sorted(x)) for x in slots}, key=lambda x: (len(x), x))
    ]
    tables += [(x.pattern.slots, [x]) for x in quantities if x.pattern.guard]
    for scope, guarded in tables:
        inside = [x for x in total if set(x.pattern.slots) <= set(scope)][:MAX_QUANTITIES] + guarded
        tests = [i for i, kinds in conditions.items() if set(kinds) <= set(scope)]
        if not inside:
            continue
        # Both tables have the same rows. `values` has a column for each quantity, and `truth` one
        # for each condition.
        values = np.vstack([each.tabulate(inside, scope) for each in measured])
        truth = np.vstack([each.tabulate(tests, scope) for each in measured]).astype(bool)
        # Only the last column can be undefined, since it is the one with a guard.
        defined = values[:, -1] != UNDEFINED
        if not defined.any():
            continue
        rows, row_of = _distinct_rows(values[defined])
        relations = _Relations(inside, scope, rows[:MAX_ROWS], literals, moduli)
        always += relations.find_unconditional()
        for mask in () if guarded else _distinct_masks(truth[defined], row_of, len(rows)):
            seconds_left(samples[0][0].end)
            sometimes += relations.find_conditional(mask)
    sometimes.sort(key=lambda pattern: pattern.cost)
    known = {atom.meaning.pattern.text for atom in atoms if isinstance(atom.meaning, Expression)}
    return [x for x in dict.fromkeys([*always, *sometimes]) if x.text not in known][:MAX_RELATIONS]


class _Measurements:
    """The values of quantities, and of conditions by their index, in states of one instance."""

    def __init__(
        self,
        small: SmallInstance,
        states: Flags,
        quantities: dict[Quantity, Atom],
        conditions: dict[int, tuple[str, ...]],
    ) -> None:
        self.small = small
        self.count = len(states)
        # For each quantity or condition: the types of its slots, and an array with a row for each
        # assignment of these slots and a column for each state.
        self.columns: dict[Quantity | int, tuple[tuple[str, ...], Numbers]] = {
            quantity: (atom.types, small.measure(atom, states))
            for quantity, atom in quantities.items()
        }
        # `table.truth` has the rows of all atoms, with the states packed as bits. Those of atom i
        # begin at `offsets[i]`.
        table = small.tabulate(states)
        for i, kinds in conditions.items():
            sliced = table.truth[table.offsets[i] : table.offsets[i + 1]]
            self.columns[i] = kinds, unslice_states(sliced)[: self.count].T.astype(np.int64)

    def tabulate(self, keys: Sequence[Quantity | int], scope: tuple[str, ...]) -> Numbers:
        """Returns a column for each key, and a row for each state and assignment of the scope.

        The value of a key is repeated along the slots that it lacks. If the scope is one slot with
        two values, each state has two rows: `load[$0]` may differ between them, and `free` does
        not.
        """
        sizes = [len(self.small.domains[kind]) for kind in scope]
        grid = np.indices(sizes, sparse=True)
        assignments = self.small.count_assignments(scope)
        count = min(self.count, 1 + MAX_MEASURED // max(1, assignments))
        table = np.empty((len(keys), *sizes, count), np.int64)
        for column, key in zip(table, keys, strict=True):
            kinds, rows = self.columns[key]
            by_slot = rows[:, :count].reshape(*(sizes[scope.index(kind)] for kind in kinds), count)
            column[...] = by_slot[tuple(grid[scope.index(kind)] for kind in kinds)]
        return table.reshape(len(keys), assignments * count).T


def _distinct_rows(values: Numbers) -> tuple[Numbers, Numbers]:
    """Returns the distinct rows in random order, and the index of each given row among them.

    Rows are compared by a hash, which is a sum with random weights.
    """
    weights = np.random.default_rng(0).integers(1 << 62, size=values.shape[1])
    _, first, row_of = np.unique(values @ weights, return_index=True, return_inverse=True)
    return values[first], row_of


def _distinct_masks(truth: Mask, row_of: Numbers, count: int) -> Iterator[Mask]:
    """Yields the sets of distinct rows that occur with a condition, or with its negation.

    Each set comes once, and neither the empty nor the full one. `truth` has a column for each
    condition, and `row_of` maps its rows to the `count` distinct ones. So a distinct row can be in
    the sets of both a condition and its negation.
    """
    seen = set()
    for column in truth.T:
        for selected in (column, ~column):
            mask = np.bincount(row_of[selected], minlength=count)[:MAX_ROWS] > 0
            if mask.any() and not mask.all() and mask.tobytes() not in seen:
                seen.add(mask.tobytes())
                yield mask


class _Relations:
    """Finds relations between the columns of a table, which are quantities over the same slots.

    Only the last quantity may have a guard, and then every relation must mention it.

    literals: the numbers that may be offsets and factors.
    moduli: the divisors for congruences, each with whether it is tried first.
    """

    def __init__(
        self,
        quantities: list[Quantity],
        scope: tuple[str, ...],
        rows: Numbers,
        literals: set[int],
        moduli: dict[int | str, bool],
    ) -> None:
        self.quantities = quantities
        self.scope = scope
        self.rows = rows
        self.literals = literals
        self.moduli = moduli
        self.roles = [quantity.role for quantity in quantities]
        self._linear = [i for i, role in enumerate(self.roles) if role is not Role.COMPOUND]
        self._gaps = _largest_differences(rows)
        self._solved = self._solve(rows)

    def find_unconditional(self) -> Iterator[Pattern]:
        yield from self._equations(self.rows, {})
        yield from self._bounds(self.rows, self._gaps, None)
        yield from self._congruences(self.rows)
        if not self.quantities[-1].pattern.guard:
            yield from self._sums(self.rows)
        yield from self._windows(self.rows)

    def find_conditional(self, mask: Mask) -> Iterator[Pattern]:
        """Yields the relations that hold in the rows that one condition selects.

        The condition is no part of them. It is an atom already, so the search can combine the two.
        """
        rows = self.rows[mask]
        yield from self._equations(rows, self._solved)
        yield from self._bounds(rows, _largest_differences(rows), self._gaps)
        yield from self._congruences(rows[:CONGRUENT_ROWS])

    def _is_of_use(self, columns: Sequence[int]) -> bool:
        """Is a relation between these columns worth an atom?

        It needs a stored number, or a slot and no size: quantifiers are better at relating sets,
        and parameters need no lemma.
        """
        if self.quantities[-1].pattern.guard and len(self.quantities) - 1 not in columns:
            return False
        roles = {self.roles[i] for i in columns}
        return Role.STORED in roles or (Role.SLOT in roles and roles.isdisjoint(SIZES))

    # equations

    def _solve(self, rows: Numbers) -> dict[int, Numbers]:
        """Returns an equation with integer factors for each column that earlier ones determine.

        An equation has a factor for each column and then a constant, and says that the sum is 0.
        With the columns a and b, `[1, -2, 3]` is `a - 2 * b + 3 == 0`.

        Each column is fitted by least squares to a basis, which starts with the constant 1. If an
        error remains, the column joins the basis. Stored numbers come last, so that the equations
        are solved for them.
        """
        table = np.column_stack([rows, np.ones(len(rows))])
        gram = np.einsum("ij,ik->jk", table, table)  # `@` would start threads
        basis = [len(gram) - 1]
        equations = {}
        for i in sorted(self._linear, key=lambda i: self.roles[i] is Role.STORED):
            weights = np.linalg.solve(gram[np.ix_(basis, basis)], gram[basis, i])
            # The left side is the sum of the squared errors of the fit.
            if gram[i, i] - gram[i, basis] @ weights > TOLERANCE * max(1, gram[i, i] ** 0.5):
                basis.append(i)
                continue
            equation = np.zeros(len(gram))
            equation[basis] = -weights
            equation[i] = 1
            # The smallest factor is scaled to 1. The equation is kept only if all are then whole.
            equation /= np.abs(equation[:-1][np.abs(equation[:-1]) > TOLERANCE]).min()
            if np.allclose(equation, np.rint(equation), atol=TOLERANCE**0.5):
                equations[i] = np.rint(equation).astype(np.int64)
        return equations

    def _equations(self, rows: Numbers, known: dict[int, Numbers]) -> Iterator[Pattern]:
        """Yields short equations for the stored numbers.

        known: the equations of the whole table, by column, if a condition has selected `rows`. They
        are not yielded again, but help to shorten the others.
        """
        solved = self._solve(rows)
        for i in solved:
            if i in known or self.roles[i] is not Role.STORED:
                continue
            others = [*known.values(), *(x for j, x in solved.items() if j != i)]
            solved[i] = _shorten(solved[i], others)
            *factors, constant = solved[i].tolist()
            columns = np.flatnonzero(factors).tolist()
            is_simple = len(columns) <= MAX_TERMS and self.literals.issuperset(map(abs, factors))
            if is_simple and self._is_of_use(columns):
                # The terms are put on two sides so that all factors are positive, with the first
                # column on the left.
                sign = np.sign(factors[columns[0]])
                left = {j: abs(factors[j]) for j in columns if sign * factors[j] > 0}
                right = {j: abs(factors[j]) for j in columns if j not in left}
                equation = self._write(left, "==", right, -sign * constant, EQUATION_COST)
                yield equation
                yield from _concatenations(equation)

    def _congruences(self, rows: Numbers) -> Iterator[Pattern]:
        """Yields the shortest sums and differences that vary, but whose remainder does not."""
        texts = [quantity.pattern.text for quantity in self.quantities]
        numbers = [i for i, role in enumerate(self.roles) if role in (Role.STORED, Role.SLOT)]
        for modulus, comes_first in self.moduli.items():
            cost = EQUATION_COST if comes_first else AGGREGATE_COST
            # Under a condition, which selects some rows, only the preferred moduli are tried.
            if not comes_first and rows is not self.rows:
                continue
            if isinstance(modulus, int):
                divisors = np.full(len(rows), modulus)
            elif modulus in texts:
                # A parameter is a column too, and may differ between instances.
                divisors = rows[:, texts.index(modulus)].clip(min=1)
            else:
                continue
            # The sets of columns with a fixed remainder. Longer sums that contain one are skipped.
            settled: list[set[int]] = []
            for added, subtracted in _list_forms(numbers):
                columns = {*added, *subtracted}
                if divisors.max() == 1 or any(known <= columns for known in settled):
                    continue
                values = rows[:, added].sum(axis=1) - rows[:, subtracted].sum(axis=1)
                # The remainder is read in a row with the largest divisor, since a smaller one may
                # hide it: modulo 1 every remainder is 0.
                rest = int(values[divisors.argmax()] % divisors.max())
                if ((values - rest) % divisors).any():
                    continue
                settled.append(columns)
                # A sum that is constant needs no congruence.
                if np.ptp(values[divisors == divisors.max()]) and self._is_of_use([*columns]):
                    left, right = (dict.fromkeys(side, 1) for side in (added, subtracted))
                    yield self._write(left, "==", right, rest, cost, modulus)

    # inequalities

    def _bounds(self, rows: Numbers, gaps: Numbers, known: Numbers | None) -> Iterator[Pattern]:
        """Yields the bounds of each quantity, and of differences where these do not imply them.

        gaps: for any two columns, the most by which the first exceeds the second in these rows.
        known: the gaps in all rows, if a condition has selected these. Only a smaller gap is new.
        """
        lows = rows.min(axis=0).tolist()
        highs = rows.max(axis=0).tolist()
        for i, (low, high) in enumerate(zip(lows, highs, strict=True)):
            if self._is_of_use([i]):  # vocabulary.py has the comparisons with 0 and 1
                if abs(low) in self.literals and low not in (0, 1):
                    yield self._write({i: 1}, "<", {}, low, EQUATION_COST)
                if abs(high) in self.literals and high not in (0, 1):
                    yield self._write({i: 1}, ">", {}, high, EQUATION_COST)
        for i, j in permutations(range(len(lows)), 2):
            gap = int(gaps[i, j])
            # The separate bounds of i and j already imply `i - j <= highs[i] - lows[j]`.
            is_new = gap < highs[i] - lows[j] and (known is None or gap < known[i, j])
            roles = {self.roles[i], self.roles[j]}
            is_new &= known is None or Role.TOTAL not in roles
            if gap in (0, -1):
                is_new &= not roles <= {Role.STORED, Role.SLOT}  # vocabulary.py has these
            else:
                is_new &= roles.isdisjoint(SIZES)  # the small sizes cause such offsets
            if is_new and abs(gap) in self.literals and self._is_of_use([i, j]):
                # The rows satisfy `i <= j + gap`. For the gaps 2 and 0, the atoms `i > j + 2` and
                # `j < i` are its negation. For -1 and -3, `i < j` and `j > i + 2` say the same.
                if gap > 0:
                    yield self._inequality([i], ">", j, gap)
                elif gap == 0:
                    yield self._inequality([j], "<", i, 0)
                elif gap == -1:
                    yield self._inequality([i], "<", j, 0)
                else:
                    yield self._inequality([j], ">", i, -gap - 1)

    def _sums(self, rows: Numbers) -> Iterator[Pattern]:
        """Yields the largest sums that reach some quantity and never exceed it.

        The summands are columns whose least value is 0. For each column as the limit, the sums that
        stay within it grow by one summand in each round. A sum is yielded if no summand can be
        added to it, and it equals the limit in some rows but not in all, where it would be an
        equation.
        """
        summands = [
            i
            for i in self._linear
            if rows[:, i].min() == 0 < rows[:, i].max() and self.roles[i] is not Role.SLOT
        ]
        for limit in range(len(self.quantities)):
            parts = [i for i in summands if i != limit and (rows[:, i] <= rows[:, limit]).all()]
            # For each choice of summands in this round: the limit minus their sum, in each row.
            fitting: dict[tuple[int, ...], Numbers] = {
                (i,): rows[:, limit] - rows[:, i] for i in parts
            }
            while 0 < len(fitting) <= MAX_SUMS and len(next(iter(fitting))) <= MAX_SUMMANDS:
                longer = {
                    (*chosen, i): rest - rows[:, i]
                    for chosen, rest in fitting.items()
                    for i in parts
                    if i > chosen[-1] and (rest >= rows[:, i]).all()
                }
                extended = {x for chosen in longer for x in combinations(chosen, len(chosen) - 1)}
                for chosen, rest in fitting.items():
                    is_largest = len(chosen) > 1 and chosen not in extended
                    is_tight = rest.min() == 0 < rest.max()
                    if is_largest and is_tight and self._is_of_use([*chosen, limit]):
                        yield self._inequality(chosen, ">", limit, 0)
                fitting = longer

    def _windows(self, rows: Numbers) -> Iterator[Pattern]:
        """Yields the bounds `i <= j + size` that some row reaches, as atoms `i > j + size`.

        Here i and j are stored numbers or slots, called offsets, and `size` is a parameter.
        """
        offsets = [i for i, role in enumerate(self.roles) if role in (Role.STORED, Role.SLOT)]
        sizes = [i for i, role in enumerate(self.roles) if role is Role.PARAMETER]
        for (i, j), size in product(permutations(offsets, 2), sizes):
            # An offset that never exceeds the size on its own needs no window.
            if self._gaps[i, size] > 0 and (rows[:, i] - rows[:, j] - rows[:, size]).max() == 0:
                yield self._write({i: 1}, ">", {j: 1, size: 1}, 0, INEQUALITY_COST)

    def _inequality(self, left: Sequence[int], relation: str, right: int, offset: int) -> Pattern:
        return self._write(dict.fromkeys(left, 1), relation, {right: 1}, offset, INEQUALITY_COST)

    # text

    def _write(
        self,
        left: dict[int, int],
        relation: str,
        right: dict[int, int],
        offset: int,
        cost: int,
        modulus: int | str = "",
    ) -> Pattern:
        """Returns the pattern `left relation right + offset`. Each side maps columns to factors.

        With the columns a and b, the arguments `{0: 2}, ">", {1: 1}, 3` give `2 * a > b + 3`. With
        a `modulus`, the remainders of the sides are compared. `cost` is raised if a size takes
        part. The slots are numbered anew, so that those of one type are the same slot.
        """
        patterns = {i: self.quantities[i].pattern for i in (*left, *right)}
        slots = tuple(dict.fromkeys(kind for x in patterns.values() for kind in x.slots))

        def fill(text: str, kinds: tuple[str, ...]) -> str:
            return Pattern(text).fill(f"${slots.index(kind)}" for kind in kinds)

        def write_sum(factors: dict[int, int]) -> str:
            summands = []
            for i, factor in factors.items():
                text = fill(patterns[i].text, patterns[i].slots)
                summands.append(text if factor == 1 else f"{factor} * {text}")
            return " + ".join(merge_counts(summands))

        sizes = {self.roles[i] for i in patterns}.intersection(SIZES)
        stored = [x.text for i, x in patterns.items() if self.roles[i] is Role.STORED]
        texts = " ".join(x.text for x in patterns.values())
        # A relation with a size costs most if its stored numbers are only lengths, or cursors at
        # which a sum begins (`i >= cursor`). These are no counters, and lemmas about the items are
        # easier to prove.
        if sizes and all(LENGTH.fullmatch(x) or f" >= {x})" in texts for x in stored):
            cost += AGGREGATE_COST + LENGTH_COST
        elif sizes and (sizes, relation) != ({Role.TOTAL}, "=="):
            cost += AGGREGATE_COST
        limit = write_sum(right) or str(offset)
        if right and offset:
            limit += f" + {offset}" if offset > 0 else f" - {-offset}"
        sides = [write_sum(left), limit]
        if modulus:
            sides = [f"({x}) % {modulus}" if " " in x else f"{x} % {modulus}" for x in sides]
            sides[1] = sides[1] if right else limit  # a bare number is a remainder already
        guard = "".join(fill(x.guard, x.slots) for x in patterns.values())
        if guard and relation == "==":  # a lemma denies that the guard holds and the equation fails
            relation = "!="
        return with_guard(Pattern(f" {relation} ".join(sides), slots, cost, guard))


def _concatenations(equation: Pattern) -> Iterator[Pattern]:
    """Guesses equations of sequences from an equation of their lengths.

    If `len(a) == len(b) + len(c)`, then perhaps `a == b + c` or `a == c + b`.
    """
    # The side with fewer summands comes first. It must be a single length, that of `whole`.
    sides = sorted((side.split(" + ") for side in equation.text.split(" == ")), key=len)
    if equation.cost == EQUATION_COST and all(map(LENGTH.fullmatch, chain(*sides))):
        (whole, *others), parts = ([LENGTH.sub(r"\1", x) for x in side] for side in sides)
        if not others and len(parts) <= MAX_SUMMANDS:
            for order in permutations(parts):
                yield replace(equation, text=f"{whole} == {' + '.join(order)}")


def _list_forms(columns: list[int]) -> Iterator[tuple[list[int], list[int]]]:
    """Yields the ways to add some columns and to subtract at most one, the shortest first."""
    for count in range(1, MAX_CONGRUENT + 1):
        for chosen in islice(combinations(columns, count), MAX_FORMS):
            for subtracted in chosen if count > 1 else ():
                yield [i for i in chosen if i != subtracted], [subtracted]
            yield list(chosen), []


def _largest_differences(rows: Numbers) -> Numbers:
    """For any two columns, the most by which the first exceeds the second."""
    return np.array([(column[:, None] - rows).max(axis=0) for column in rows.T])


def _complexity(equation: Numbers) -> tuple[int, int]:
    """The key by which equations are compared: the number of terms, then the size of the
    factors."""
    return int(np.count_nonzero(equation)), int(np.abs(equation).sum() // np.gcd.reduce(equation))


def _shorten(equation: Numbers, others: list[Numbers]) -> Numbers:
    """Returns an equation with as few terms as it finds, by combining it with the others.

    Each round cancels one column by subtracting a multiple of another equation, and keeps the
    simplest result. It ends when none is simpler.
    """
    while True:
        combined = (
            equation * other[column] - other * equation[column]
            for other in others
            for column in np.flatnonzero(equation[:-1] * other[:-1])
        )
        best = min((equation, *(x for x in combined if x[:-1].any())), key=_complexity)
        if best is equation:
            return equation
        equation = best // np.gcd.reduce(best)
