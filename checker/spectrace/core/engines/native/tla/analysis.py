r"""Static analysis of TLA+ terms for the compiler to machine code: their costs and inputs.

Above all, the answers decide which terms get a *memo*, a cache of their values, and under which
keys. The keys are *paths* such as `log[i].term`. `Len(log[i])` reads only the path `log[i]`, so
its memo still hits when another entry of `log` changes. A wrong cost only loses time, but the keys
must determine the value.

Other answers shorten the loop of a *binder*, which is a quantifier, a CHOOSE, or a set or function
constructor. In

    \E m \in msgs : state[n] = "leader" /\ m.type = "vote" /\ m.term > term[n]

the first conjunct is a *precondition*: it does not depend on m, so it is tested before the loop.
The second *narrows* the set to a *selection*, the messages of that type. Only leading conjuncts
are used, since skipping an earlier one could hide an evaluation error that TLC would report.

More words are used here:

    lazy set  a set that may be too large to list, such as `Nat` or `SUBSET S`
    missing   the variables to which an action has not yet assigned a value
    guard     a conjunct of an action that assigns nothing
    ways      TLC branches on a disjunction in an action even if it assigns nothing. So the guard
              `a \/ b` may be true in two ways, and each generates a successor (steps.py)

Equal terms are one object (core/tla/semantics/terms.py). `term.free` are the variables and bound
names that a term mentions. A binder has its name as `data`, and the operands (set, formula). A
term that `has_effects`, such as `Print`, must be evaluated exactly as often as in TLC. A FILTER is
`{x \in S : P}`, and a MAP is `{e : x \in S}`. An ACTION only gives its first operand a name for
traces. A CALL applies a recursive operator, which is its `data`; other definitions are inlined.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from itertools import dropwhile, takewhile

from spectrace.core.tla.semantics.builtins import APPLY_OPERATOR
from spectrace.core.tla.semantics.terms import (
    BINDERS,
    LITERALS,
    NAMES,
    TRUE,
    Function,
    Kind,
    Term,
    conjuncts,
    make,
    number,
    sort_terms,
    string,
    walk,
)

MAX_KEYS = 7  # of a memo
MAX_FIELD = 99  # the greatest k for which a test `x[k] = value` makes a selection
MAX_ENTRIES_AS_KEYS = 3  # a term that reads more entries of a variable has it whole as a key

# Costs, in units of about one comparison.
LOOP_COST = 30
MAX_COST = 1000
# The cost of each operator without its operands. Any other operator costs LOOP_COST.
_COSTS: dict[Kind | str, int] = {
    **dict.fromkeys((Kind.NOT, Kind.AND, Kind.OR, Kind.IF, Kind.ACTION, Kind.FAIL), 0),
    **dict.fromkeys((Kind.EQUAL, Kind.EQUIVALENT, Kind.DOMAIN), 1),
    **dict.fromkeys((Kind.LAMBDA, APPLY_OPERATOR), 0),
    **dict.fromkeys((Kind.APPLY, Kind.IN), 2),
    **dict.fromkeys((Kind.EXCEPT, Kind.CUP, Kind.CAP, Kind.DIFFERENCE), 6),
    **dict.fromkeys((Kind.SET, Kind.TUPLE, Kind.RECORD, Kind.SUBSETEQ), 10),
    **dict.fromkeys((f"Naturals!{name}" for name in ("+", "-", "*", "<", "<=", "%", r"\div")), 1),
    **dict.fromkeys(("Naturals!^", "Integers!-.", "Sequences!Len", "FiniteSets!Cardinality"), 1),
    **dict.fromkeys(("Bitwise!&", "Bitwise!|", "Bitwise!^^", "Bitwise!shiftR"), 1),
    **dict.fromkeys(("FiniteSets!IsFiniteSet", "Bags!BagToSet"), 1),
    **dict.fromkeys(("Bags!BagIn", "Bags!CopiesIn"), 4),
    **dict.fromkeys(("Sequences!Head", "SequencesExt!Last"), 2),
    **dict.fromkeys(("Naturals!..", "Sequences!Append", "Sequences!Tail", "TLC!:>"), 6),
    **dict.fromkeys(("TLC!TLCGet", "TLC!TLCSet", "TLC!RandomElement"), 2),
}

DEFINED_SETS = (
    *("Functions!Injection", "Functions!Surjection", "Functions!Bijection", "SequencesExt!TupleOf"),
    *("Graphs!Graphs", "Graphs!Path", "UndirectedGraphs!UndirectedGraphs", "UndirectedGraphs!Path"),
)
"""The operators whose definitions are lazy sets."""
_LAZY_FORMS = frozenset(
    {
        *(Kind.POWERSET, Kind.FUNCTION_SET, Kind.RECORD_SET, Kind.PRODUCT, Kind.STRING_SET),
        *("Naturals!Nat", "Integers!Int", "Sequences!Seq"),
        *("SequencesExt!SeqOf", "SequencesExt!BoundedSeq"),
    }
)

# The operators that draw random values.
_DRAWS = ("TLC!RandomElement", "Randomization!RandomSubset", "Randomization!RandomSetOfSubsets")

Paths = frozenset[Term]
"""A path is a name; the domain of a path; a path that is applied to a path or a literal, such as
`log[i].term`; or a selection from a path."""

INTERVAL = "Naturals!.."

SELECTION = "selection"
"""The operator of a term (set, field, value) for the elements whose field has that value.

Such terms are never evaluated. They name the part of a set, often of messages, that a quantifier
has to look at. That part changes more rarely than the set, so it is the better key for a memo.
"""


def operator_of(term: Term) -> Kind | str:
    """The kind of a term, or the name of its built-in operator."""
    return term.data if term.kind in (Kind.BUILTIN, Kind.EFFECT) else term.kind


def is_constant(term: Term) -> bool:
    return not term.free and not term.has_effects


class Analysis:
    """Answers questions about terms. The public names are cached forms of the private methods.

    rank: gives the position of a string in TLC's order, which is that of a record's fields.
    """

    def __init__(self, rank: Callable[[str], int]) -> None:
        self._rank = rank
        self.is_lazy = cache(self._is_lazy)
        self.cost = cache(self._cost)
        self.is_path = cache(self._is_path)
        self.narrow = cache(self._narrow)
        self.preconditions = cache(self._preconditions)
        self.filter_by_guards = cache(self._filter_by_guards)
        self.reads = cache(self._reads)
        self.keys = cache(self._keys)
        self.has_ways = cache(self._has_ways)

    def _is_lazy(self, term: Term) -> bool:
        """May this set be too large to list, so that membership is decided by its form?"""
        kind = term.kind
        if kind in (Kind.CUP, Kind.CAP):
            return any(map(self.is_lazy, term.operands))
        if kind in (Kind.DIFFERENCE, Kind.FILTER):
            return self.is_lazy(term.operands[0])
        if kind is Kind.IF:
            return any(map(self.is_lazy, term.operands[1:]))
        if kind is Kind.UNION and term.operands[0].kind is Kind.SET:
            return any(map(self.is_lazy, term.operands[0].operands))
        if kind is Kind.UNION and term.operands[0].kind is Kind.MAP:
            return self.is_lazy(term.operands[0].operands[1])
        if operator_of(term) in DEFINED_SETS:
            return not term.has_effects  # with effects, the lazy definition is not used
        return operator_of(term) in _LAZY_FORMS

    def hides_draws(self, term: Term) -> bool:
        r"""Would a term's machine code draw other random values than the evaluator in Python does?

        That can happen in two cases, and the compiler then leaves the term to that evaluator:

        - In `x \in S` or `T \subseteq S`, S draws and is tested by its form instead of being
          listed. Such a test evaluates the parts of S repeatedly.
        - A recursive operator draws, and gets a lazy set as an argument. A compiled call lists its
          arguments, so the body no longer sees the form of the set.
        """
        if not term.has_effects or term.kind not in (Kind.IN, Kind.SUBSETEQ, Kind.CALL):
            return False
        if term.kind is Kind.CALL:
            has_form, drawing = any(map(self.is_lazy, term.operands)), term.data.body
        else:
            drawing = term.operands[1]
            is_range = term.kind is Kind.SUBSETEQ and operator_of(drawing) == INTERVAL
            has_form = is_range or self.is_lazy(drawing)
        # RandomSetOfSubsets, the last of _DRAWS, draws the same from a lazy set as from its list.
        draws = _DRAWS[:2] if term.kind is Kind.CALL else _DRAWS
        return has_form and any(operator_of(part) in draws for part in walk([drawing]))

    def _cost(self, term: Term) -> int:
        """About how long it takes to evaluate a term without memos."""
        if term.kind in NAMES or is_constant(term):
            return 0
        own = _COSTS.get(operator_of(term), LOOP_COST)
        # A test against a lazy set counts as a loop, unless it is as simple as `x \in Nat`.
        if term.kind in (Kind.IN, Kind.SUBSETEQ) and self.is_lazy(term.operands[1]):
            is_simple = term.kind is Kind.IN and not term.operands[1].operands
            own = own if is_simple else LOOP_COST
        # In the next two cases the code builds no tuple or record, so only the parts count.
        if find_written_part(term):
            return min(MAX_COST, sum(map(self.cost, term.operands[0].operands)))
        if term.kind is Kind.EQUAL and are_parallel_tuples(*term.operands):
            parts = [*term.operands[0].operands, *term.operands[1].operands]
            return min(MAX_COST, sum(map(self.cost, parts)) + len(parts) // 2)
        return min(MAX_COST, own + sum(map(self.cost, term.operands)))

    def _has_ways(self, term: Term) -> bool:
        """May a guard be true in several ways, as TLC evaluates it while a variable is missing?"""
        if term.kind in (Kind.OR, Kind.EXISTS, Kind.FORALL, Kind.CALL):
            return True
        if term.kind is Kind.IF:
            return any(map(self.has_ways, term.operands[1:]))
        return term.kind in (Kind.AND, Kind.ACTION) and any(map(self.has_ways, term.operands))

    def _is_path(self, term: Term) -> bool:
        if term.kind in (Kind.APPLY, Kind.DOMAIN) or operator_of(term) == SELECTION:
            return self.is_path(term.operands[0]) and all(map(self._is_index, term.operands[1:]))
        return term.kind in NAMES

    def _is_index(self, term: Term) -> bool:
        return term.kind in LITERALS or self.is_path(term)

    def _narrow(self, binder: Term, passed: tuple[Term, ...] = ()) -> Term:
        r"""Returns the set of a binder, or a selection without the elements that cannot matter.

        Each leading conjunct of the form `x.field = value` adds one selection, if the value is a
        literal or a path without x. For `\A x \in S : P => Q` these are the conjuncts of P, since
        an element that fails them satisfies the formula.

        passed: the binder's preconditions, if the caller has tested them. Leading conjuncts that
        are among them are skipped.
        """
        elements, formula = binder.operands
        name = binder.data
        if binder.kind is Kind.FORALL:
            formula = _premise(formula)
        # These have no condition, so every element matters.
        if binder.kind in (Kind.MAP, Kind.FUNCTION) or binder.has_effects:
            return elements
        for test in dropwhile(passed.__contains__, conjuncts(formula)):
            sides = test.operands if test.kind is Kind.EQUAL else ()
            fields = [side for side in sides if _is_field_of(side, name)]
            values = [side for side in sides if name not in side.free and self._is_index(side)]
            if not fields or not values:
                break
            elements = make(
                Kind.BUILTIN, elements, fields[0].operands[1], values[0], data=SELECTION
            )
        return elements

    def _preconditions(self, binder: Term, missing: frozenset[Term]) -> tuple[Term, ...]:
        r"""Returns the tests to make before a binder's loop, which is skipped if one is false.

        They are the first conjuncts that do not depend on the element, also those of nested
        quantifiers. To reach these, a test that the nested set is not empty is added, since TLC
        would not evaluate them otherwise. So `\E x \in S : \E y \in T : P /\ Q(x, y)` gives
        `0 < Cardinality(T)` and `P`. Comparisons of numbers are skipped over, since they cannot
        fail.

        missing: variables without a value.
        """
        if binder.has_effects:
            return ()
        formula = binder.operands[1]
        pending = conjuncts(_premise(formula) if binder.kind is Kind.FORALL else formula)
        varying = {*missing, binder.data}  # the names that have no value before the loop
        # The bound names that range over an interval.
        numbers = {binder.data} if operator_of(binder.operands[0]) == INTERVAL else set()
        tests: list[Term] = []
        # Only `tests[:wanted]` is returned. That drops the tests of nested sets at the end, which
        # lead to no real precondition.
        wanted = 0
        while pending:
            test = pending.pop(0)
            if test.free.isdisjoint(varying):
                tests.append(test)
                wanted = len(tests)
            elif test.kind is Kind.ACTION:
                # Here and in a nested quantifier, the inner conjuncts replace the pending ones. The
                # later outer conjuncts are evaluated only after all of these.
                pending = conjuncts(test.operands[0])
            elif test.kind is Kind.EXISTS and test.operands[0].free.isdisjoint(varying):
                size = make(Kind.BUILTIN, test.operands[0], data="FiniteSets!Cardinality")
                tests.append(make(Kind.BUILTIN, number(0), size, data="Naturals!<"))
                varying.add(test.data)
                numbers.discard(test.data)
                if operator_of(test.operands[0]) == INTERVAL:
                    numbers.add(test.data)
                pending = conjuncts(test.operands[1])
            elif not _compares_numbers(test, numbers):
                break
        return tuple(tests[:wanted])

    def _filter_by_guards(self, binder: Term, missing: frozenset[Term]) -> Term:
        r"""Moves the first guards of an action's EXISTS into its set, if that set is lazy.

        `\E Q \in SUBSET S : G(Q) /\ A` becomes `\E Q \in {Q \in SUBSET S : G(Q)} : A`. The filter
        has a memo, which saves the loop over all subsets or functions in each state. A guard
        `\A x \in Q : P(x)` shrinks the base set instead, to give `SUBSET {x \in S : P(x)}`.

        Moving stops at the first conjunct that does not mention Q, or mentions a `missing`
        variable and so may assign it.
        """
        elements, formula = binder.operands
        name = binder.data
        if not self.is_lazy(elements) or binder.has_effects:
            return binder
        rest = conjuncts(formula)
        while rest and name in rest[0].free and rest[0].free.isdisjoint(missing):
            guard = rest[0]
            if elements.kind is Kind.POWERSET and self._limits_elements(guard, name):
                allowed = make(Kind.FILTER, *elements.operands, guard.operands[1], data=guard.data)
                elements = make(Kind.POWERSET, allowed)
            elif self.has_ways(guard):  # a filter would lose the number of ways
                break
            else:
                elements = make(Kind.FILTER, elements, guard, data=name)
            rest = rest[1:]
        return make(Kind.EXISTS, elements, make(Kind.AND, *rest), data=name)

    def _limits_elements(self, guard: Term, subset: Term) -> bool:
        r"""Is a guard `\A x \in subset : P(x)`, where P does not read the subset and has one way?

        Then the subsets that pass it are those of `{x \in S : P(x)}`.
        """
        if guard.kind is not Kind.FORALL or guard.operands[0] is not subset:
            return False
        return subset not in guard.operands[1].free and not self.has_ways(guard.operands[1])

    def _reads(self, term: Term) -> Paths:
        r"""Returns paths whose values decide the value of a term.

        A path with a name that the term binds is cut short: `\A i \in S : P(log[i])` reads `S` and
        `log`. Of the set of a binder or of `\in`, only a selection counts, if there is one.
        """
        if self.is_path(term):
            return frozenset((term,))
        if not term.free:
            return frozenset()
        # `paths[i]` is what operand i reads. For a binder, 0 is the set and 1 the formula.
        paths = [self.reads(operand) for operand in term.operands]
        if term.kind in BINDERS:
            paths[1] = _without_names(paths[1], {term.data})
            if self.is_path(self.narrow(term)):
                paths[0] = frozenset((self.narrow(term),))
        elif term.kind is Kind.IN and self.is_path(term.operands[1]):
            element, elements = term.operands
            paths[1] = frozenset((_narrow_to_record(element, elements, self._rank),))
        # The `data` of these are the names that they bind: parameters, or primed variables.
        elif term.kind in (Kind.LAMBDA, Kind.ENABLED):
            paths[0] = _without_names(paths[0], set(term.data))
        elif term.kind is Kind.CALL:  # the body of a recursive operator is not among the operands
            paths.append(term.data.free)
        elif term.kind is Kind.COMPOSE:
            return term.free
        return frozenset().union(*paths)

    def _keys(self, term: Term) -> tuple[Term, ...] | None:
        """Returns the paths that a term's memo is keyed by, or None if it can have no memo."""
        if term.has_effects:
            return None
        paths = self.reads(term)
        while (fewer := _merge_paths(paths)) != paths:
            paths = fewer
        if len(paths) > MAX_KEYS:  # whole names may be fewer
            paths = term.free
        return sort_terms(paths) if len(paths) <= MAX_KEYS else None


def is_tail_recursive(action: Function, missing: frozenset[Term]) -> bool:
    """Is each call in an action's body that may assign a missing variable a last conjunct?

    Only then can the recursive action be compiled. Otherwise each level of the recursion would add
    conjuncts that remain to be solved after the call.
    """
    conjunctions = [term for term in walk([action.body]) if term.kind is Kind.AND]
    earlier = [part for term in conjunctions for part in term.operands[:-1]]
    calls = [term for term in walk(earlier) if term.kind is Kind.CALL]
    return all(call.data.free.isdisjoint(missing) for call in calls)


def are_parallel_tuples(left: Term, right: Term) -> bool:
    """Are both terms written as tuples of one length, so that they can be compared part by part?"""
    is_tuple = left.kind is right.kind is Kind.TUPLE and not right.has_effects
    return is_tuple and len(left.operands) == len(right.operands)


def list_updates(term: Term) -> tuple[Term, list[Term]]:
    """The function within nested EXCEPT terms, and these terms, innermost first."""
    updates = []
    while term.kind is Kind.EXCEPT:
        updates.append(term)
        term = term.operands[0]
    return term, updates[::-1]


def find_written_part(term: Term) -> Term | None:
    """Returns the b of `<<a, b>>[2]` or of `[f |-> b].f`; None for a term of another form."""
    if term.kind is not Kind.APPLY or term.has_effects:
        return None
    whole, key = term.operands
    if whole.kind is Kind.TUPLE and key.kind is Kind.NUMBER:
        position: int = key.data - 1
        return whole.operands[position] if 0 <= position < len(whole.operands) else None
    if whole.kind is Kind.RECORD and key.kind is Kind.STRING and key.data in whole.data:
        field: int = whole.data.index(key.data)
        return whole.operands[field]
    return None


def _compares_numbers(test: Term, numbers: set[Term]) -> bool:
    """Is this a comparison that cannot fail, given some names whose values are numbers?"""

    def is_number(term: Term) -> bool:
        if find_written_part(term):
            return all(map(is_number, term.operands[0].operands))
        return term.kind is Kind.NUMBER or term in numbers

    if test.kind is Kind.NOT:
        return _compares_numbers(test.operands[0], numbers)
    is_comparison = operator_of(test) in (Kind.EQUAL, "Naturals!<", "Naturals!<=")
    return is_comparison and all(map(is_number, test.operands))


def _premise(formula: Term) -> Term:
    """Returns a condition without which a formula is true in exactly one way, or else TRUE.

    That is the P of `P => Q` and of `~P`. An implication arrives here as `IF P THEN Q ELSE TRUE`
    (rewriting.py). A disjunction has no such condition, as it may be true in more ways.
    """
    if formula.kind is Kind.IF and formula.operands[2] is TRUE:
        return formula.operands[0]
    return formula.operands[0] if formula.kind is Kind.NOT else TRUE


def _is_field_of(term: Term, name: Term) -> bool:
    if term.kind is not Kind.APPLY or term.operands[0] is not name:
        return False
    key = term.operands[1]
    return key.kind is Kind.STRING or (key.kind is Kind.NUMBER and 0 <= key.data <= MAX_FIELD)


def _narrow_to_record(element: Term, elements: Term, rank: Callable[[str], int]) -> Term:
    r"""Returns the part of a set in which `\in` has to look for an element.

    For `[type |-> "vote", ...]` that is the selection of the votes, if `type` is the first field
    in TLC's order. Only the first field selects: a record that differs in a later one may be
    incomparable, which is an error.
    """
    if element.kind is not Kind.RECORD:
        return elements
    field = min(element.data, key=rank)
    value = element.operands[element.data.index(field)]
    if value.kind not in (Kind.STRING, Kind.MODEL_VALUE):
        return elements
    return make(Kind.BUILTIN, elements, string(field), value, data=SELECTION)


def _without_names(paths: Paths, names: set[Term]) -> Paths:
    """Returns the longest parts of the paths that mention none of these names.

    Without `i`, the path `log[n][i][k]` leaves `log[n]` and `k`.
    """
    kept = set()
    pending = list(paths)
    while pending:
        path = pending.pop()
        if not path.free.isdisjoint(names):
            pending += path.operands
        elif path.free:
            kept.add(path)
    return frozenset(kept)


def _prefixes(path: Term) -> list[Term]:
    """For `log[i].term`, returns `log`, `log[i]` and `log[i].term`."""
    return [*_prefixes(path.operands[0]), path] if path.operands else [path]


def _merge_paths(paths: Paths) -> Paths:
    """Replaces paths that begin alike by their common prefix and their remaining indices.

    This saves keys: `log[i].term` and `log[i].value` become `log[i]`, and `log[i][j]` and
    `log[i][k]` become `log[i]`, `j` and `k`. A few different *entries* of a variable, its paths of
    one step such as `log[i]` and `log[j]`, stay apart. The indices are paths too and may merge
    again, so the caller repeats this until nothing changes.
    """
    by_name: dict[Term, list[list[Term]]] = {}
    for path in paths:
        prefixes = _prefixes(path)
        by_name.setdefault(prefixes[0], []).append(prefixes)
    merged = set()
    for name, chains in by_name.items():
        # A chain is the list of a path's prefixes: `chain[0]` is the name, and `chain[1]` the
        # entry. Each group of chains becomes one key. There is one group for each entry, unless the
        # name is bound, is itself among the paths, or has too many entries.
        groups = [chains]
        if name.kind is not Kind.BOUND and name not in paths:
            entries = {chain[1] for chain in chains}
            if len(entries) <= MAX_ENTRIES_AS_KEYS:
                groups = [[chain for chain in chains if chain[1] is entry] for entry in entries]
        for group in groups:
            # `common` has a tuple for each depth at which all chains agree. Its items are all the
            # same prefix, so `common[-1][0]` is the longest shared one.
            common = list(takewhile(lambda level: len(set(level)) == 1, zip(*group, strict=False)))
            merged.add(common[-1][0])
            dropped = [path for chain in group for path in chain[len(common) :]]
            merged.update(index for path in dropped for index in path.operands[1:] if index.free)
    return frozenset(merged)
