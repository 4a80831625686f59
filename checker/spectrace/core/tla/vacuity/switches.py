r"""Finds the constant that explains why a search has never used a part of a TLA+ model.

`check` lists the branches of `Next` and the premises of properties that no state uses. Often the
configuration wants that: with `Lossy = FALSE`, no message is lost. The report then names the
condition, here `Lossy`, as the *switch* of that part. A switch is passed around as its source
text.

The input is the *route* to the part: a formula that is true when the part is used (parts.py). A
route is switched off if each way to satisfy it has a false condition of one of these kinds:

1. It depends only on constants: `Lossy`, `Mode = "fast"`, `n \in Faulty`, `\E n \in Faulty`.
2. It tests a budget that is spent from the start: `crashes < MaxCrashes`, or `left > 0` after
   `left = MaxCrashes` in the initial predicate.
3. It waits for an action that is switched off: it reads a variable that only such an action
   changes, as in `~up[n]`, or expects a value that only such an action writes, as in
   `role[n] = "crashed"`.
4. It tests a *flag*, a Boolean that gets its value from a constant, as in `fenced' = UseFence`.
   The route must have a witness if the flag is read as its opposite.

A threshold that is never reached, such as `votes >= Quorum`, is no switch. It may be the bug.
Some conditions of the first kind may be bugs as well, and do not count: see `_may_be_mistake`.

Formulas are `Term`s (../semantics/terms.py), which have the values of constants in place of their
names. So it takes the source text of a condition to tell `crashes < MaxCrashes` from `crashes < 0`.
A term's `free` is the set of variables and bound names that it reads. Its `level` is that of TLA+:
constant, state or action. Its `data` is a literal's value, an operator's name, or a quantifier's
bound name. A *label* is a string or a model value, and a variable is *fixed* if it has a single
initial value that no step of the search has changed.
`_refute` descends through a route, with the truth value that each subformula would need. One false
conjunct rules out a conjunction, but a disjunction needs a switch for each operand. The third kind
depends on earlier results: the caller passes each switch that it gets to `switch_off`, and asks
again until no new one is found.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cache
from typing import NamedTuple

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import (
    Kind,
    Level,
    Location,
    Term,
    conjuncts,
    make,
    sort_terms,
    walk,
    with_operands,
)
from spectrace.core.tla.semantics.values import Boolean, Value, boolean
from spectrace.core.tla.vacuity.parts import (
    cut_body,
    is_unchanged,
    list_assignments,
    locate_operands,
)

ROUTE_UNITS = 50_000  # the most work that the evaluator may spend on one route
# For each comparison, the position of the operand that is the greater one if it is true.
_ORDERS = {"Naturals!<": 1, "Naturals!<=": 1, "Naturals!>": 0, "Naturals!>=": 0}
_LABELS = (Kind.STRING, Kind.MODEL_VALUE)  # literals that name a case, such as "crashed"

Values = dict[Term, Value]  # of variables and bound names


class _Setting(NamedTuple):
    """A constant Boolean that is assigned to a variable, or to its entries."""

    text: str
    depth: int  # the number of keys that lead to an entry


class Switches:
    """Finds the switches of one model after its search.

    taken: the conjuncts of `Next` that some step may have satisfied.
    is_possible: says whether a route has a witness. Random walks cannot tell.
    """

    def __init__(
        self,
        evaluator: Evaluator,
        taken: Iterable[Term],
        is_possible: Callable[[Term], bool] = lambda _: False,
    ) -> None:
        self._evaluator = evaluator
        self._is_possible = is_possible
        self._get_flag = cache(self._find_flag)  # each call walks through all of `Next`
        init = evaluator.model.init
        assert init
        # The variables that the steps may have changed, and the strings and model values that they
        # or the initial predicate may have written.
        self._written = {*_list_written(taken), *(x for x in walk([init]) if x.kind in _LABELS)}
        # For each variable or label that only switched-off actions write, their switch.
        self._causes: dict[Term, str] = {}
        # What `_refute` has found for negations, since the routes into a CASE share many.
        self._negations: dict[tuple[Term, Location | None], str | None] = {}
        self._fixed: Values = {}  # the variables that keep their only initial value
        self._budgets: set[Term] = set()  # those of them that a constant initialises
        for term in conjuncts(init):
            if term.kind is Kind.EQUAL and term.operands[0].kind is Kind.VARIABLE:
                with suppress(WorkLimitExceeded), Meter(ROUTE_UNITS).running():
                    self._read_initial_value(term)

    def _read_initial_value(self, equation: Term) -> None:
        """Notes from a conjunct `x = e` of the initial predicate whether x is fixed, and a
        budget."""
        variable, term = equation.operands
        if variable not in self._written and (value := self._evaluate(term, {})) is not None:
            self._fixed[variable] = value
            # Of `[n \in Nodes |-> MaxCrashes]`, only the value counts: `Nodes` is no budget.
            if equation.location and self._names_constant(equation.location.text.split("|->")[-1]):
                self._budgets.add(variable)

    def is_fixed(self, variable: Term) -> bool:
        """Does a variable have a single initial value, which no step changes?"""
        return variable in self._fixed

    def find(self, route: Term, at: Location | None = None) -> str | None:
        """Returns the text of the condition that switches a route off, or None.

        at: where the route's part is written.
        """
        with suppress(EvaluationError, WorkLimitExceeded), Meter(ROUTE_UNITS).running():
            if switch := self._refute(route, True, at, self._fixed):
                return switch
        for variable in sort_terms(x for x in route.free if x.kind is Kind.VARIABLE):
            flag = self._get_flag(variable)
            if flag and self._is_possible(_negate_flag(route, variable, flag.depth)):
                return flag.text
        return None

    def _find_flag(self, variable: Term) -> _Setting | None:
        """Returns how a constant sets a flag, if the steps do nothing else to it but reset it."""
        model = self._evaluator.model
        assert model.init and model.next
        starts = [x for x in conjuncts(model.init) if x.operands[:1] == (variable,)]
        if not any(map(self._read_setting, starts)):
            return None
        formulas = [*starts, *list_assignments([model.next], frozenset([variable]))]
        settings = list(dict.fromkeys(map(self._read_setting, formulas)))
        is_named = [x and self._names_constant(x.text) for x in settings]
        return settings[-1] if is_named in ([True], [False, True]) else None

    def _read_setting(self, formula: Term) -> _Setting | None:
        if formula.kind is not Kind.EQUAL or not formula.location:
            return None
        value, depth = formula.operands[1], 0
        while value.kind in (Kind.EXCEPT, Kind.FUNCTION):
            value, depth = value.operands[-1], depth + 1
        written = re.split(r"=|\|->", formula.location.text)[-1].strip(" ]")
        is_boolean = isinstance(self._evaluate(value, {}), Boolean)
        return (
            _Setting(value.location.text if value.location else written, depth)
            if is_boolean
            else None
        )

    def switch_off(self, actions: Iterable[Term], switch: str) -> None:
        """Notes the switch of some actions, so that `find` also explains what waits for them."""
        for name in _list_written(walk(actions)):
            if name not in self._written and name not in self._causes:
                self._causes[name] = switch
                self._negations.clear()

    def _refute(self, term: Term, wanted: bool, at: Location | None, values: Values) -> str | None:
        """Returns the switch that keeps a formula from having the wanted truth value.

        The result is the text of the switch, or None if none is found. It is "" if the formula is
        ruled out, but there is no condition to name.

        at: where the formula is written, since a literal or a name has no location of its own.
        values: those of the fixed variables and the bound names.
        """
        kind = term.kind
        operands = term.operands
        if kind is Kind.NOT and wanted and values is self._fixed:
            if (term, at) not in self._negations:
                self._negations[term, at] = self._refute(operands[0], False, at, values)
            return self._negations[term, at]
        # NOT flips the wanted value. ACTION, which only names its operand, and ENABLED are looked
        # through if they have to be true: what rules out A also rules out `ENABLED A`.
        if kind in (Kind.NOT, Kind.ACTION, Kind.ENABLED) and (wanted or kind is Kind.NOT):
            return self._refute(operands[0], wanted != (kind is Kind.NOT), at, values)
        if kind in (Kind.AND, Kind.OR):
            pairs = zip(operands, locate_operands(term), strict=True)
            found = (self._refute(part, wanted, place, values) for part, place in pairs)
            # A true AND or a false OR needs all its operands, so one switch rules it out.
            needs_all = wanted == (kind is Kind.AND)
            return next(filter(None, found), None) if needs_all else _refute_all(found)
        if kind is (Kind.EXISTS if wanted else Kind.FORALL):
            return self._refute_quantifier(term, wanted, values)
        # Both branches must be ruled out, in one of three ways: the condition cannot select the
        # branch; the branch is the literal opposite to `wanted`, which needs no switch and gives
        # ""; or the branch has a switch of its own.
        if kind is Kind.IF and term.free:
            place = locate_operands(term)[0]
            return _refute_all(
                self._refute(operands[0], is_then, place, values)
                or ("" if branch.data is (not wanted) else self._refute(branch, wanted, at, values))
                for is_then, branch in ((True, operands[1]), (False, operands[2]))
            )
        location = term.location or at
        return self._refute_atom(term, wanted, location.text if location else "", values)

    def _refute_quantifier(self, term: Term, wanted: bool, values: Values) -> str | None:
        """Returns the switch that keeps a body from having the wanted value for any element.

        It tries the body without a value for the bound name, then with each element of the set. An
        empty set may be the switch itself.
        """
        domain, body = term.operands
        if switch := self._refute(body, wanted, term.location, values):
            return switch
        value = self._evaluate(domain, values)
        if value is not None and (elements := list(self._evaluator.elements(value))):
            cases = (values | {term.data: element} for element in elements)
            return _refute_all(self._refute(body, wanted, None, case) for case in cases)
        # The set is empty or unknown. `{x \in S : P}` has the same operands as `\E x \in S : P`,
        # and is empty if that is false. So its switch is sought there, and not in the set's name.
        if domain.kind is Kind.FILTER:
            return self._refute_quantifier(domain, True, values)
        text = cut_body(term.location.text) if term.location else ""
        return self._explain_empty(domain, text, values)

    def _explain_empty(self, domain: Term, text: str, values: Values) -> str | None:
        r"""The switch that leaves a set empty, such as `Faulty` or `Faulty \ crashed`."""
        is_rest = domain.kind is Kind.DIFFERENCE and domain.operands[0].kind is not Kind.FILTER
        if is_rest and (switch := self._explain_empty(domain.operands[0], text, values)):
            return switch
        is_empty = self._evaluate(make(Kind.EQUAL, domain, make(Kind.SET)), values)
        return self._explain(domain, text) if is_empty is boolean(True) else None

    def _refute_atom(self, term: Term, wanted: bool, text: str, values: Values) -> str | None:
        """Returns the switch for a condition that `_refute` cannot divide; `text` is its source.

        It tries in turn: a spent budget, membership in an empty set, a condition that evaluates to
        the wrong value, and a comparison with a label that only switched-off actions write.
        """
        if _may_be_mistake(term):
            return None
        is_refuted = self._evaluate(term, values) is boolean(not wanted)
        if term.kind is Kind.BUILTIN and term.data in _ORDERS:
            # Look for a spent budget. `limit` is the side that has to be the greater one, and
            # `written` its text: the right side (-1) if `a < b` has to be true or `a > b` false,
            # else the left side. The pattern splits at the comparison, but not at `<<`, `>>`, `->`
            # or `:>`.
            side = -1 if _ORDERS[term.data] == wanted else 0
            limit = term.operands[side]
            written = re.split(r"(?<!<)<(?!<)|(?<![->:])>(?!>)|\\[lg]eq|[≤≥]", text)[side]
            is_zero = self._evaluate(limit, values) == 0
            is_setting = limit.level is Level.CONSTANT and self._names_constant(written)
            # `a < b` is strict if it has to be true, and `a >= b` if it has to be false.
            is_strict = term.data.endswith("=") != wanted
            # An example is `crashes < MaxCrashes`, where that constant is 0, or where `crashes` is
            # fixed at a value that makes the comparison false.
            if is_setting and (is_refuted or (is_zero and is_strict)):
                return text
            # An example is `left > 0`, where `left` starts as a constant that is 0, and is fixed.
            is_countdown = limit.free & self._budgets and not self._names_constant(text)
            if is_countdown and is_refuted and is_zero:
                return text
        # An example is `n \in Faulty`, where that set is empty. This needs no value for n.
        is_member = wanted and term.kind is Kind.IN and term.operands[1].kind is not Kind.FILTER
        if is_member and (switch := self._explain_empty(term.operands[1], text, values)):
            return switch
        if is_refuted:
            return self._explain(term, text)
        # An example is `role[n] = "crashed"`, where only an action that is switched off writes that
        # string. The label may also be an entry of a record or tuple on either side.
        if wanted and term.kind in (Kind.EQUAL, Kind.IN) and term.level < Level.ACTION:
            records = [side for side in term.operands if side.kind in (Kind.RECORD, Kind.TUPLE)]
            expected = [*term.operands, *(part for side in records for part in side.operands)]
            return self.find_cause(part for part in expected if part.kind in _LABELS)
        return None

    def _explain(self, term: Term, text: str) -> str | None:
        """Returns the switch for a false condition or an empty set, whose source is `text`.

        If it reads the state, that is the switch of the actions that would change its variables.
        Otherwise it is the text itself, provided that this names a constant or stands for a
        Boolean.
        """
        if term.level is not Level.CONSTANT:
            return self.find_cause(name for name in self._fixed if name in term.free)
        # A Boolean literal with another text is a name that stands for it, such as a parameter.
        is_flag = term.kind is Kind.BOOLEAN and text not in ("TRUE", "FALSE", "")
        return text.strip() if is_flag or self._names_constant(text) else None

    def find_cause(self, names: Iterable[Term]) -> str | None:
        """The switch of the only actions that write one of these variables or strings."""
        return next((self._causes[name] for name in names if name in self._causes), None)

    def _names_constant(self, text: str) -> bool:
        """Does a source text mention a CONSTANT of the model, outside strings?"""
        words = re.findall(r'"[^"]*"|\w+', text)
        return not self._evaluator.model.constant_names.isdisjoint(words)

    def _evaluate(self, term: Term, values: Values) -> Value | None:
        """Returns the value of a term, or None if `values` does not determine it."""
        if term.free <= values.keys() and not term.has_effects and term.level <= Level.STATE:
            with suppress(EvaluationError):
                return self._evaluator.evaluate(term, bound=values)
        return None


def _negate_flag(route: Term, variable: Term, depth: int) -> Term:
    @cache
    def rewrite(term: Term) -> Term:
        base, keys = term, 0
        while base.kind is Kind.APPLY:
            base, keys = base.operands[0], keys + 1
        if base is variable and keys == depth:
            return make(Kind.NOT, term)
        return with_operands(term, map(rewrite, term.operands)) if variable in term.free else term

    return rewrite(route)


def _may_be_mistake(condition: Term) -> bool:
    """Does a condition on constants test the size of a quorum, or two spellings of one word?

    `Mode = "fast"` is false if Mode is "Fast", or the model value `fast`. That looks like a slip,
    and not like a wish to switch something off, so it must not excuse the unused part.
    """
    if condition.level is not Level.CONSTANT:
        return False
    if condition.kind is Kind.EQUAL and all(side.kind in _LABELS for side in condition.operands):
        left, right = condition.operands
        return left is not right and left.data.casefold() == right.data.casefold()
    # As in `\E Q \in SUBSET Nodes : Cardinality(Q) > Quorum`, where no set is large enough.
    sizes = (term for term in walk([condition]) if term.data == "FiniteSets!Cardinality")
    return any(size.operands[0].kind is Kind.BOUND for size in sizes)


def _refute_all(switches: Iterable[str | None]) -> str | None:
    """Returns the first switch of some cases that must all be refuted; None if one is not.

    A case that is plainly false has the empty text as its switch.
    """
    first = None
    for switch in switches:
        if switch is None:
            return None
        first = first or switch
    return first


def _list_written(terms: Iterable[Term]) -> Iterator[Term]:
    """Yields the variables that some formulas change, and the labels that they may write.

    It does not descend into conjunctions and the like, so `terms` must include their operands. Any
    label in a formula that changes a variable counts as written.
    """
    for term in terms:
        # `\E r \in {"a", "b"} : role' = r` writes the strings of its set.
        if term.kind is Kind.EXISTS and term.level is Level.ACTION:
            yield from (part for part in walk(term.operands[:1]) if part.kind in _LABELS)
        is_atom = term.kind in (Kind.EQUAL, Kind.IN, Kind.SUBSETEQ, Kind.CALL, Kind.COMPOSE)
        if is_atom and term.level is Level.ACTION and not is_unchanged(term):
            yield from (make(Kind.VARIABLE, data=x.data) for x in term.free if x.kind is Kind.NEXT)
            yield from (part for part in walk([term]) if part.kind in _LABELS)
