"""Rewrites terms to equal ones with fewer kinds of operators."""

from __future__ import annotations

from contextlib import suppress
from functools import cache

from spectrace.base.meter import Meter, WorkLimitExceeded
from spectrace.proving.tla.translation import forms
from spectrace.proving.tla.translation.forms import is_same, operator
from spectrace.proving.tla.translation.paths import split_paths
from spectrace.tla.language.constants import quote_value
from spectrace.tla.language.load import LoadedSpec, load
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Evaluator
from spectrace.tla.semantics.terms import (
    FALSE,
    TRUE,
    Kind,
    Term,
    Variable,
    make,
    new_bound,
    number,
    substitute,
    walk,
)
from spectrace.tla.semantics.values import Boolean, LazySet, ModelValue

FOLDING_UNITS = 200_000  # of work, for the value of a constant expression
# Library operators with the arguments a, b, c and d. `a[x]` also calls an operator.
DEFINITIONS = {
    "TLCEval": "a",
    "Print": "b",
    "PrintT": "TRUE",
    "Assert": "CASE a -> TRUE",
    ":>": r"[x \in {a} |-> b]",
    "@@": r"[x \in DOMAIN a \cup DOMAIN b |-> IF x \in DOMAIN a THEN a[x] ELSE b[x]]",
    "Range": r"{a[x] : x \in DOMAIN a}",
    "ToSet": "Range(a)",
    "Restrict": r"[x \in b |-> a[x]]",
    "IsInjective": r"\A x, y \in DOMAIN a : a[x] = a[y] => x = y",
    "Head": "a[1]",
    "Last": "a[Len(a)]",
    "Front": "SubSeq(a, 1, Len(a) - 1)",
    "Append": r"a \o <<b>>",
    "Cons": r"<<a>> \o b",
    "Contains": r"\E x \in 1..Len(a) : a[x] = b",
    "Reverse": r"[x \in 1..Len(a) |-> a[(Len(a) - x) + 1]]",
    "RemoveAt": r"SubSeq(a, 1, b - 1) \o SubSeq(a, b + 1, Len(a))",
    "IsPrefix": r"Len(a) <= Len(b) /\ \A x \in 1..Len(a) : a[x] = b[x]",
    "BoundedSeq": r"{x \in Seq(a) : Len(x) <= b}",
    "Quantify": r"Cardinality({x \in a : b[x]})",
    "kSubset": r"{x \in SUBSET b : Cardinality(x) = a}",
    "SumSet": r"SumFunction([x \in a |-> x])",
    "SumFunctionOnSet": "SumFunction(Restrict(a, b))",
    "MapThenSumSet": "SumFunction(Restrict(a, b))",
}
# Folds, if their operator adds something to the result so far.
SUMS = {
    "FoldSet": r"b + SumFunction([x \in c |-> a[x, 0]])",
    "ReduceSet": r"c + SumFunction([x \in b |-> a[x, 0]])",
    "FoldFunction": r"b + SumFunction([x \in DOMAIN c |-> a[c[x], 0]])",
    "FoldFunctionOnSet": r"b + SumFunction([x \in d |-> a[c[x], 0]])",
}
# The library operators that are evaluated on constants. Others may hide a CHOOSE, or read a file.
EXACT_MODULES = ("Naturals", "Integers", "Sequences", "FiniteSets", "Bitwise", "Combinatorics")


@cache
def _load_library() -> LoadedSpec:
    text = "---- MODULE Library ----\nEXTENDS SequencesExt\n===="
    return load("<library>/Library.tla", text=text, config_text="")


class Rewriter:
    """Rewrites the terms of one model."""

    def __init__(self, evaluator: Evaluator) -> None:
        self.evaluator = evaluator
        self.frozen: dict[Term, Term] = {}
        """For an arbitrary constant or a constant CHOOSE, a variable that never changes."""

    def freeze(self, term: Term, name: str) -> Term:
        for known, variable in self.frozen.items():
            if is_same(known, term):
                return variable
        self.frozen[term] = make(Kind.VARIABLE, data=Variable(name, -1, term.location))
        return self.frozen[term]

    def rewrite(self, term: Term) -> Term:
        return forms.rewrite(term, self._rewrite_head)

    def _rewrite_head(self, term: Term) -> Term:
        name = operator(term)
        operands = term.operands
        if name in DEFINITIONS or (name in SUMS and _is_addition(operands[0])):
            return self._expand(term, (DEFINITIONS | SUMS)[name])
        match term.kind:
            case Kind.APPLY if operands[0].kind is Kind.LAMBDA:
                names = operands[0].data
                arguments = operands[1].operands if names[1:] else operands[1:]
                body = substitute(operands[0].operands[0], dict(zip(names, arguments, strict=True)))
                return self.rewrite(body)
            case Kind.DOMAIN if operands[0].kind is Kind.FUNCTION:
                return operands[0].operands[0]
            case Kind.IF if operands[0] in (TRUE, FALSE):
                return operands[1 if operands[0] is TRUE else 2]
            case Kind.ENABLED:
                paths = split_paths(operands[0], term.data)
                return make(Kind.OR, *(x.as_condition() for x in paths), location=term.location)
            case Kind.CHOOSE:
                return self._rewrite_choose(term)
            case Kind.CALL if total := _read_sum(term):
                return self.rewrite(total)
        return self.frozen.get(term) or self._fold(term) or forms.select(term)

    def _expand(self, term: Term, definition: str) -> Term:
        arguments = dict(zip(map(new_bound, "abcd"), term.operands, strict=False))

        def relocate(part: Term) -> Term:
            location = part.location and term.location
            return make(part.kind, *part.operands, data=part.data, location=location)

        body = forms.rewrite(_load_library().expression(definition, list(arguments)), relocate)
        return self.rewrite(substitute(body, arguments))

    def _rewrite_choose(self, term: Term) -> Term:
        candidates = self._fold(make(Kind.FILTER, *term.operands, data=term.data))
        if candidates and len(candidates.operands) == 1:
            return candidates.operands[0]
        if extreme := _read_extreme(term):
            return extreme
        if term.free.issubset(self.frozen.values()):
            return self.freeze(term, "chosen")
        return term

    def _fold(self, term: Term) -> Term | None:
        """The value of a constant expression, where that is simpler than its form."""
        if term.free or not term.operands or term.kind in (Kind.LAMBDA, Kind.ACTION):
            return None
        if not all(map(_is_exact, walk([term]))):
            return None
        with suppress(EvaluationError, WorkLimitExceeded), Meter(FOLDING_UNITS).running():
            value = self.evaluator.evaluate(term)
            is_listed = term.kind in (Kind.FILTER, Kind.MAP, Kind.DIFFERENCE, Kind.UNION, Kind.CAP)
            if isinstance(value, LazySet) and not value.is_finite():
                return None
            is_atom = isinstance(value, int | str | Boolean | ModelValue)
            if is_atom or is_listed or any(x.kind is Kind.CALL for x in walk([term])):
                return forms.rewrite(quote_value(value, self.evaluator, term.location), self._quote)
        return None

    def _quote(self, term: Term) -> Term:
        """Turns the `:>` and `@@` of a quoted value into records, or else expands them."""
        name = operator(term)
        if name == ":>" and term.operands[0].kind is Kind.STRING:
            return make(Kind.RECORD, term.operands[1], data=(term.operands[0].data,))
        if name == "@@" and all(part.kind is Kind.RECORD for part in term.operands):
            left, right = term.operands
            return make(Kind.RECORD, *left.operands, *right.operands, data=left.data + right.data)
        return self._rewrite_head(term) if name else term


def _is_exact(term: Term) -> bool:
    """Does TLA+ define the value that the evaluator gives to this operator?"""
    if operator(term):
        is_known = operator(term) in ("Max", "Min", "SumFunction", "Permutations", *DEFINITIONS)
        return is_known or term.data.partition("!")[0] in EXACT_MODULES
    return term.kind is not Kind.CHOOSE and not forms.symbol_name(term)


def _is_addition(function: Term) -> bool:
    """Is it `LAMBDA x, total : f(x) + total`?"""
    (body,) = function.operands
    total = function.data[1]
    return operator(body) == "+" and [x for x in body.operands if total in x.free] == [total]


def _read_extreme(choose: Term) -> Term | None:
    """Recognises `CHOOSE x \\in S : \\A y \\in S : x >= y`."""
    collection, test = choose.operands
    if test.kind is not Kind.FORALL or not is_same(collection, test.operands[0]):
        return None
    comparison = test.operands[1]
    sign = operator(comparison)
    if sign not in ("<=", ">=") or set(comparison.operands) != {choose.data, test.data}:
        return None
    name = "Max" if (sign == ">=") == (comparison.operands[0] is choose.data) else "Min"
    return make(Kind.BUILTIN, collection, data=f"FiniteSetsExt!{name}", location=choose.location)


def _read_sum(term: Term) -> Term | None:
    """Recognises `F(S) == IF S = {} THEN 0 ELSE f(x) + F(S \\ {x})`, where x is chosen in S."""
    function = term.data
    body = function.body
    choose = next((part for part in walk([body]) if part.kind is Kind.CHOOSE), None)
    if choose is None or body.kind is not Kind.IF or choose.operands[1] is not TRUE:
        return None
    collection = choose.operands[0]
    element = new_bound("x")
    test, base, step = forms.replace_part(body, choose, element).operands
    rest = make(Kind.DIFFERENCE, collection, make(Kind.SET, element))
    passed = [rest if name is collection else name for name in function.parameters]
    again = make(Kind.CALL, *passed, data=function)
    summands = [part for part in step.operands if not is_same(part, again)]
    if (
        not is_same(test, forms.equals(collection, forms.EMPTY_SET))
        or (base, operator(step), len(summands)) != (number(0), "+", 1)
        or rest not in passed
        or any(part is collection or part.kind is Kind.CALL for part in walk(summands))
    ):
        return None
    summed = make(Kind.FUNCTION, collection, summands[0], data=element)
    total = make(Kind.BUILTIN, summed, data="Functions!SumFunction", location=term.location)
    return substitute(total, dict(zip(function.parameters, term.operands, strict=True)))
