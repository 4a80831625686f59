"""Proves that run-time checks cannot fail, so that the lowered program can leave them out.

Lowering (lowering.py) puts a check before each operation that could fail, such as an index or an
assignment to a range. But most specs guard these: `l[i - 1]` is evaluated only if `0 < i` and
`i <= len(l)`, or the type of `i` has that range. Then the check follows from earlier conditions and
the ranges of types by linear arithmetic. It is proved by Fourier-Motzkin elimination: the
assumptions and the negated check are reduced to a contradiction. A check that cannot be proved
remains in the program.

`KnownFacts` collects the assumptions along a block of statements. `Prover` splits conditions into
inequalities; in the IR, `and`, `or` and `implies` are all `If` nodes. An inequality is a `Row`. Its
terms are the integer expressions other than sums and differences, such as `i` and `len(l)`. If
these have the numbers 0 and 1, `i < len(l)` is `i - len(l) + 1 <= 0`, which is the row
`({(0, 1), (1, -1)}, 1)`. Any other condition is an atom, which only proves itself.

Invariant: True means proved. Integers are unbounded, as in the reference interpreter. A `Fit`, the
conversion of a value to a declared type, is treated as its operand, because its range is checked
before the value is used.

The checks in a definition are first tried for all arguments, or each level of nested calls would
repeat those below it. LLVM cannot do this work: it sees only bit fields. The reference interpreter
does not use this pass, so the tests can compare it with the engines that do.
"""

from __future__ import annotations

from contextlib import suppress
from functools import lru_cache
from math import gcd

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.spec.typed.ir import Apply, Const, Expr, Fit, If, Let, Local, Quant, SetOf
from spectrace.core.spec.typed.operators.table import TRUE, apply, number
from spectrace.core.spec.typed.traversal import LEAVES, map_parts, parts, reads, subst
from spectrace.core.spec.typed.types import BOOL, Int, Seq

MAX_NODES = 2000  # the most nodes of a condition, after its names are replaced by their values
MAX_STEPS = 400  # conditions examined for one check
# a condition that is not linear is remembered as a whole if it has at most this many nodes
MAX_ATOM = 60
MAX_ROWS = 120  # inequalities in one elimination

Linear = tuple[dict[int, int], int]  # {term: coefficient} and a constant; terms are numbered
Row = tuple[frozenset[tuple[int, int]], int]  # an inequality: this linear sum is at most 0


@dataclass(frozen=True)
class Facts:
    """Assumptions: inequalities, and other conditions with their truth value."""

    rows: frozenset[Row] = frozenset()
    atoms: frozenset[tuple[Expr, bool]] = frozenset()

    def __or__(self, other: Facts) -> Facts:
        if other.rows or other.atoms:
            return Facts(self.rows | other.rows, self.atoms | other.atoms)
        return self


class ProofTooLong(Exception):
    """The proof attempt exceeds a limit."""


@dataclass
class KnownFacts:
    """What is known at a position in a block.

    Lowering calls `learn` for each condition that execution has passed, `define` for each local,
    and `forget` after each assignment. Each branch gets a `copy`.
    """

    facts: list[tuple[frozenset[str], Facts]] = field(default_factory=list)
    """Facts, each with the variables that it depends on."""
    names: dict[str, Expr] = field(default_factory=dict)
    """The values of locals."""
    terms: LinearTerms = field(default_factory=lambda: LinearTerms())
    """The numbers of the terms in `facts`. Copies share it, as it only grows."""

    def copy(self) -> KnownFacts:
        return KnownFacts(list(self.facts), dict(self.names), self.terms)

    def learn(self, cond: Expr, truth: bool = True) -> None:
        """Adds the fact that the condition is true (or false)."""
        try:
            plain = substitute_names(cond, self.names)
            new = Prover(self.terms).assume(plain, truth, self._all())
        except ProofTooLong:
            return
        if new.rows or new.atoms:
            self.facts.append((reads(plain), new))

    def define(self, name: str, value: Expr) -> None:
        """Notes the value of a local. One whose value is too large remains an opaque term."""
        with suppress(ProofTooLong):
            self.names[name] = substitute_names(value, self.names)

    def forget(self, variables: set[str]) -> None:
        """Removes the facts about variables that were written."""
        self.facts = [(read, f) for read, f in self.facts if not read & variables]
        self.names = {n: e for n, e in self.names.items() if not reads(e) & variables}

    def implies(self, cond: Expr) -> bool:
        """Is the condition proved to be true here?"""
        try:
            return Prover(self.terms).prove(substitute_names(cond, self.names), True, self._all())
        except ProofTooLong:
            return False

    def _all(self) -> Facts:
        out = Facts()
        for _, f in self.facts:
            out |= f
        return out


def substitute_names(e: Expr, names: dict[str, Expr]) -> Expr:
    """Returns the expression with locals replaced by their values, and without Fits of integers.

    The locals are those in `names`, and those of a `Let` within the expression. Raises
    ProofTooLong.
    """
    inside = dict(names)
    nodes = 0

    def substitute(x: Expr) -> Expr:
        nonlocal nodes
        nodes += 1
        if nodes > MAX_NODES:
            raise ProofTooLong
        if type(x) is Local:
            return inside.get(x.name, x)
        if type(x) in LEAVES:
            return x
        if type(x) is Let:
            value = substitute(x.value)
            shadowed = inside.pop(x.name, None)
            inside[x.name] = value
            body = substitute(x.body)
            del inside[x.name]
            if shadowed is not None:
                inside[x.name] = shadowed
            return body
        if type(x) is Fit and _are_integers(x, x.value):
            return substitute(x.value)
        return map_parts(x, substitute)

    result = substitute(e)
    # `nodes` has not counted the nodes of the values that were put in.
    if _has_more_nodes(result, MAX_NODES):
        raise ProofTooLong
    return result


def _has_more_nodes(e: Expr, n: int) -> bool:
    nodes = [e]
    for node in nodes:
        if type(node) not in LEAVES:
            nodes += parts(node)
            if len(nodes) > n:
                return True
    return False


class Prover:
    """Proves conditions in which all names are replaced by their values."""

    def __init__(self, terms: LinearTerms) -> None:
        self.terms = terms
        self.steps = 0

    def prove(self, e: Expr, truth: bool, facts: Facts) -> bool:
        """Do the facts imply this truth value of a condition?"""
        self.steps += 1
        if self.steps > MAX_STEPS:
            raise ProofTooLong
        match e:
            case Const():
                # Even the wrong constant is proved in a branch that cannot be reached.
                return e.value is truth or self.terms.contradict(facts.rows)
            case Apply(op="not", args=(x,)):
                return self.prove(x, not truth, facts)
            case If():
                # Each branch must have the truth value, given that it is taken. So `a and b`, which
                # is `If(a, b, false)`, needs b if a is true, and a contradiction if a is false.
                return all(
                    side == Const(BOOL, truth)
                    or self.prove(side, truth, facts | self.assume(e.cond, holds, facts))
                    for side, holds in ((e.then, True), (e.orelse, False))
                )
            case Quant(kind="forall") if truth:
                return self.prove(e.body, True, facts | self.element(e, facts))
            case Quant(kind="exists") if not truth:
                return self.prove(e.body, False, facts | self.element(e, facts))
        if facts.atoms and not _has_more_nodes(e, MAX_ATOM) and (e, truth) in facts.atoms:
            return True
        # Otherwise refute each way in which the condition could have the other value.
        cases = self.terms.counter_cases(e, truth)
        return cases is not None and all(self.terms.contradict(facts.rows | rows) for rows in cases)

    def element(self, q: Quant, facts: Facts) -> Facts:
        """Returns what is known of a quantifier's variable if its domain is `{x for x in S if P}`.

        That is P, and the filters of S in turn. Lowering expands `indices(q)` and `a..b` to this
        form.
        """
        d = q.domain
        if not (isinstance(d, SetOf) and d.body == Local(d.body.type, d.name)):
            return Facts()
        inside = subst(d.where, {d.name: Local(d.body.type, q.name)})
        outer = self.element(Quant(BOOL, q.kind, q.name, d.domain, TRUE), facts)
        return outer | self.assume(inside, True, facts)

    def assume(self, e: Expr, truth: bool, facts: Facts) -> Facts:
        """The facts that follow from a condition's truth value."""
        self.steps += 1
        if self.steps > MAX_STEPS:
            raise ProofTooLong
        match e:
            case Const():
                # An impossible assumption gives the row 1 <= 0, from which everything follows.
                return Facts() if e.value is truth else Facts(frozenset({(frozenset(), 1)}))
            case Apply(op="not", args=(x,)):
                return self.assume(x, not truth, facts)
            case If():
                return self._assumed_if(e, truth, facts)
            case Apply(op="eq", args=(items, Const(type=Seq(), value=()))) if (
                not truth and isinstance(items.type, Seq)
            ):
                has_items = self.terms.less(number(0), apply("len", items), 1)
                return Facts(frozenset({has_items})) | self._atom(e, truth)
        rows = self.terms.inequalities(e, truth)
        if not truth and isinstance(e, Apply) and e.op == "eq" and _are_integers(*e.args):
            # `a != b` is no inequality. But it gives `a < b` if the facts exclude `b < a`.
            rows = {
                r
                for r, other in self.terms.orders(*e.args)
                if self.terms.contradict(facts.rows | {other})
            }
        return Facts(frozenset(rows)) if rows else self._atom(e, truth)

    def _assumed_if(self, e: If, truth: bool, facts: Facts) -> Facts:
        """Returns the facts that follow if a conditional has the value `truth`.

        A branch that is the constant `not truth` cannot have been taken. That fixes the condition
        (`holds`), and the other branch has the value `truth`. So a true `a and b`, which is
        `If(a, b, false)`, gives a and b. A true `a or b` is only kept as an atom.
        """
        for side, other, holds in ((e.then, e.orelse, False), (e.orelse, e.then, True)):
            if side == Const(BOOL, not truth):
                from_condition = self.assume(e.cond, holds, facts)
                return from_condition | self.assume(other, truth, facts | from_condition)
        return self._atom(e, truth)

    def _atom(self, e: Expr, truth: bool) -> Facts:
        return Facts() if _has_more_nodes(e, MAX_ATOM) else Facts(atoms=frozenset({(e, truth)}))


# linear arithmetic


class LinearTerms:
    """The terms of inequalities, numbered: integer expressions that are not sums."""

    def __init__(self) -> None:
        self.numbers: dict[Expr, int] = {}
        # by the number of a term: the two inequalities that its type gives, if it is a range
        self.ranges: list[tuple[Row, ...]] = []

    def number(self, e: Expr) -> int:
        """Returns the number of a term, and registers the term if it is new."""
        if e not in self.numbers:
            n = self.numbers[e] = len(self.ranges)
            match e.type:
                case Int(int(lo), int(hi)):
                    self.ranges.append(((frozenset({(n, 1)}), -hi), (frozenset({(n, -1)}), lo)))
                case _:
                    self.ranges.append(())
        return self.numbers[e]

    def linear(self, e: Expr) -> Linear:
        """Returns an integer expression as a sum of terms with coefficients, and a constant."""
        if isinstance(e, Const):
            return {}, e.value
        if isinstance(e, Apply) and e.op in ("add", "sub"):
            (a, c), (b, d) = map(self.linear, e.args)
            sign = 1 if e.op == "add" else -1
            return _plus(a, b, sign), c + sign * d
        return {self.number(e): 1}, 0

    def less(self, a: Expr, b: Expr, by: int) -> Row:
        """Returns the inequality a + by <= b. So `by` is 1 for a < b, and 0 for a <= b."""
        x, c = self.linear(a)
        y, d = self.linear(b)
        return frozenset(_plus(x, y, -1).items()), c - d + by

    def orders(self, a: Expr, b: Expr) -> tuple[tuple[Row, Row], ...]:
        """The pairs (a < b, b < a) and (b < a, a < b)."""
        less = self.less(a, b, 1)
        more = self.less(b, a, 1)
        return (less, more), (more, less)

    def inequalities(self, e: Expr, truth: bool) -> set[Row]:
        """Returns the inequalities that a condition with a truth value states.

        Lowering has expanded the other comparisons into "lt", "eq" and "not". "fits" tests whether
        a value is of the type in `attr`.
        """
        match e:
            case Apply(op="lt", args=(a, b)) if _are_integers(a, b):
                return {self.less(a, b, 1) if truth else self.less(b, a, 0)}
            case Apply(op="eq", args=(a, b)) if _are_integers(a, b) and truth:
                return {self.less(a, b, 0), self.less(b, a, 0)}
            case Apply(op="fits", args=(a,), attr=Int(int(lo), int(hi))) if (
                _are_integers(a) and truth
            ):
                return {self.less(Const(a.type, lo), a, 0), self.less(a, Const(a.type, hi), 0)}
        return set()

    def counter_cases(self, e: Expr, truth: bool) -> list[frozenset[Row]] | None:
        """Returns the cases in which a condition lacks the truth value; None if it is not linear.

        Each case is a set of inequalities. For `a == b` to be false, they are `a < b` and `b < a`.
        An empty list means that there is no such case, as for `a == a`.
        """
        match e:
            case Apply(op="eq", args=(a, b)) if truth and a == b:
                return []
            case Apply(op="lt", args=(a, b)) if _are_integers(a, b):
                return [frozenset(self.inequalities(e, not truth))]
            case Apply(op="eq", args=(a, b)) if _are_integers(a, b):
                if truth:
                    return [frozenset({r}) for r, _ in self.orders(a, b)]
                return [frozenset(self.inequalities(e, True))]
            case Apply(op="fits", args=(a,), attr=Int(int(lo), int(hi))) if (
                _are_integers(a) and truth
            ):
                return [
                    frozenset({self.less(a, Const(a.type, lo), 1)}),
                    frozenset({self.less(Const(a.type, hi), a, 1)}),
                ]
        return None

    def contradict(self, rows: frozenset[Row]) -> bool:
        """Do the inequalities contradict each other, given the ranges of their terms?

        False also if that takes too long.
        """
        system = {_normalize(r) for r in rows}
        for t in {t for terms, _ in system for t, _ in terms}:
            system |= set(self.ranges[t])
        return _is_contradictory(frozenset(system))


@lru_cache(maxsize=1024)  # the calls of a definition mostly lead to the same systems
def _is_contradictory(rows: frozenset[Row]) -> bool:
    """Eliminates one term after another, until a row says that a positive number is at most 0."""
    system = set(rows)
    while not any(c > 0 and not terms for terms, c in system):
        system = {r for r in system if r[0]}
        if not system or len(system) > MAX_ROWS:
            return False
        system = _eliminate(_cheapest_term(system), system)
    return True


def _are_integers(*es: Expr) -> bool:
    return all(isinstance(e.type, Int) for e in es)


def _plus(a: dict[int, int], b: dict[int, int], by: int) -> dict[int, int]:
    """Returns the coefficients of a + by * b, without those that are 0."""
    out = dict(a)
    for t, k in b.items():
        out[t] = out.get(t, 0) + by * k
    return {t: k for t, k in out.items() if k}


def _cheapest_term(system: set[Row]) -> int:
    """The term whose elimination adds the fewest inequalities."""
    up = dict[int, int]()
    down = dict[int, int]()
    for terms, _ in system:
        for t, k in terms:
            side = up if k > 0 else down
            side[t] = side.get(t, 0) + 1
    return min({**up, **down}, key=lambda t: up.get(t, 0) * down.get(t, 0))


def _eliminate(t: int, system: set[Row]) -> set[Row]:
    """Returns the system without term t: each upper bound on t is added to each lower bound."""
    coefficients = {r: dict(r[0]).get(t, 0) for r in system}
    out = {r for r, k in coefficients.items() if k == 0}
    # A positive coefficient makes a row an upper bound on t. Each pair is scaled so that t cancels:
    # `2t - x <= 0` and `y - 3t <= 0` give `2y - 3x <= 0`.
    above = [(r, k) for r, k in coefficients.items() if k > 0]
    below = [(r, k) for r, k in coefficients.items() if k < 0]
    out.update(_combine(p, -b, q, a) for p, a in above for q, b in below)
    return out


@lru_cache(maxsize=4096)  # the checks of a block share most of their assumptions
def _combine(p: Row, m: int, q: Row, n: int) -> Row:
    """Returns the inequality m * p + n * q."""
    terms = _plus({x: m * k for x, k in p[0]}, dict(q[0]), n)
    return _normalize((frozenset(terms.items()), m * p[1] + n * q[1]))


def _normalize(r: Row) -> Row:
    """Divides a row by the greatest common divisor of its coefficients.

    The constant is rounded up, since terms are integers: `2x + 1 <= 0` becomes `x + 1 <= 0`.
    """
    g = gcd(*(k for _, k in r[0]))
    return (frozenset((t, k // g) for t, k in r[0]), -(-r[1] // g)) if g > 1 else r
