r"""Rewrites TLA+ terms to equal ones with fewer kinds of operators, before `prove` translates them.

The later stages of the translation then need a rule for only a few operators. There are three
kinds of rewriting:

- A library operator is replaced by its entry in `DEFINITIONS`: `Append(s, x)` becomes
  `s \o <<x>>`. A fold becomes a sum or the like, if its order does not matter (recursion.py).
- An expression without variables or arbitrary constants is *folded*, that is, replaced by its
  value. This is done only where TLA+ defines that value, and not just TLC.
- A constant whose value is open, such as `CHOOSE n \in Node : TRUE`, is *frozen*: it becomes a
  variable that never changes. So the proof does not depend on which value TLC would choose.
"""

from __future__ import annotations

from contextlib import suppress
from functools import cache

from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.tla import (
    FALSE,
    TRUE,
    Boolean,
    EvaluationError,
    Evaluator,
    Kind,
    LazySet,
    LoadedSpec,
    ModelValue,
    Term,
    Variable,
    load,
    make,
    new_bound,
    quote_value,
    substitute,
    walk,
)
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.forms import is_same, operator
from spectrace.proofs.tla.translation.paths import split_paths
from spectrace.proofs.tla.translation.recursion import combine, read_fold, read_loop

FOLDING_UNITS = 200_000  # of work, for the value of a constant expression
MAX_MEMBERS = 5_000  # of a set of functions or subsets that is listed
LARGE_SETS = (Kind.FUNCTION_SET, Kind.POWERSET)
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
    "Quantify": r"Cardinality({x \in a : b[x]})",
    "kSubset": r"{x \in SUBSET b : Cardinality(x) = a}",
    "SumSet": r"SumFunction([x \in a |-> x])",
    "SumFunctionOnSet": "SumFunction(Restrict(a, b))",
    "MapThenSumSet": "SumFunction(Restrict(a, b))",
    "EmptyBag": "<<>>",
    "IsABag": r"\A x \in DOMAIN a : a[x] \in Nat /\ a[x] > 0",
    "BagToSet": "DOMAIN a",
    "SetToBag": r"[x \in a |-> 1]",
    "BagIn": r"a \in DOMAIN b /\ b[a] > 0",
    "CopiesIn": r"IF a \in DOMAIN b THEN b[a] ELSE 0",
    "BagCardinality": "SumFunction(a)",
    "(+)": r"[x \in DOMAIN a \cup (DOMAIN b \ DOMAIN a) |-> CopiesIn(x, a) + CopiesIn(x, b)]",
    "(-)": r"[x \in {y \in DOMAIN a : a[y] > CopiesIn(y, b)} |-> a[x] - CopiesIn(x, b)]",
    "\\sqsubseteq": r"\A x \in DOMAIN a : a[x] <= CopiesIn(x, b)",
    "BagUnion": r"[x \in UNION {DOMAIN y : y \in a} |-> SumFunction([y \in a |-> CopiesIn(x, y)])]",
    "BagOfAll": r"""[x \in {a[y] : y \in DOMAIN b} |->
        SumFunction([y \in DOMAIN b |-> IF a[y] = x THEN b[y] ELSE 0])]""",
    "BagAdd": "a (+) SetToBag({b})",
    "BagRemove": "IF CopiesIn(b, a) = 1 THEN BagRemoveAll(a, b) ELSE [a EXCEPT ![b] = @ - 1]",
    "BagRemoveAll": r"Restrict(a, DOMAIN a \ {b})",
    "SumBag": r"SumFunction([x \in DOMAIN a |-> CASE a[x] > 0 -> x * a[x]])",
    "ToBag": r"[x \in Range(a) |-> Cardinality({y \in DOMAIN a : a[y] = x})]",
}
# Other folds in terms of FoldSet. If the order matters, only a bounded check translates FoldSet,
# and FoldRight is BACKWARDS.
FOLDS = {
    "ReduceSet": "FoldSet(LAMBDA x, y : a[x, y], c, b)",
    "FoldFunction": "FoldSet(LAMBDA x, y : a[c[x], y], b, DOMAIN c)",
    "FoldFunctionOnSet": "FoldSet(LAMBDA x, y : a[c[x], y], b, d)",
    "FoldSeq": "FoldSet(LAMBDA x, y : a[c[x], y], b, DOMAIN c)",
    "FoldLeft": "FoldSet(LAMBDA x, y : a[y, c[x]], b, 1..Len(c))",
    "FoldRight": "FoldSet(LAMBDA x, y : a[b[x], y], c, 1..Len(b))",
}
BACKWARDS = "FoldSet(LAMBDA x, y : a[b[(Len(b) - x) + 1], y], c, 1..Len(b))"
PARTIAL = r"DOMAIN a \subseteq b /\ \A x \in DOMAIN a : a[x] \in c"
# The library operators that are evaluated on constants. Others may hide a CHOOSE, or read a file.
EXACT_MODULES = ("Naturals", "Integers", "Sequences", "FiniteSets", "Bitwise", "Combinatorics")
EXACT_OPERATORS = ("Max", "Min", "SumFunction", "Permutations", "BoundedSeq", *DEFINITIONS)


@cache
def _load_library() -> LoadedSpec:
    text = "---- MODULE Library ----\nEXTENDS SequencesExt, Bags, BagsExt\n===="
    return load("<library>/Library.tla", text=text, config_text="")


class Rewriter:
    """Rewrites the terms of one model."""

    def __init__(self, evaluator: Evaluator, has_loops: bool = False) -> None:
        self.has_loops = has_loops
        """May a fold without a closed form become a `forms.LOOP`?"""
        self.evaluator = evaluator
        self.frozen: dict[Term, Term] = {}
        """For an arbitrary constant or a constant CHOOSE, a variable that never changes."""

    def freeze(self, term: Term, name: str) -> Term:
        """Returns the variable for a constant term. The index -1 marks it as an added one."""
        for known, variable in self.frozen.items():
            if is_same(known, term):
                return variable
        self.frozen[term] = make(Kind.VARIABLE, data=Variable(name, -1, term.location))
        return self.frozen[term]

    def rewrite(self, term: Term) -> Term:
        return forms.rewrite(term, self._rewrite_head)

    def _rewrite_head(self, term: Term) -> Term:
        """Rewrites the outermost operator of a term whose operands are rewritten already."""
        name = operator(term)
        operands = term.operands
        if name in DEFINITIONS:
            return self._expand(term, DEFINITIONS[name])
        match term.kind:
            case Kind.BUILTIN if name == "FoldRight" and self.has_loops:
                return self._expand(term, BACKWARDS)
            case Kind.BUILTIN if name in FOLDS:
                expanded = self._expand(term, FOLDS[name])
                return term if operator(expanded) == "FoldSet" else expanded
            case Kind.BUILTIN if name == "FoldSet":
                # `step` is a LAMBDA, whose `data` are its parameters: the element and the total.
                step, base, keys = operands
                total = combine(step.operands[0], step.data[1], base, keys, step.data[0])
                # A loop adds more items of a sequence exactly than a sum does.
                is_sum = total and operator(total) in ("+", "SumFunction")
                if self.has_loops and (
                    not total or (is_sum and operator(keys) == ".." and keys.free)
                ):
                    return make(
                        Kind.BUILTIN, *operands, data=f"!{forms.LOOP}", location=term.location
                    )
                return self.rewrite(total) if total else term
            # A definition above has called an operator as `a[x]`, or with a tuple as `a[x, y]`.
            case Kind.APPLY if operands[0].kind is Kind.LAMBDA:
                names = operands[0].data
                arguments = operands[1].operands if names[1:] else operands[1:]
                body = substitute(operands[0].operands[0], dict(zip(names, arguments, strict=True)))
                return self.rewrite(body)
            # Apalache's variants are functions of one tag. As records, each tag has its own type.
            case Kind.FUNCTION if term.location and term.location.definition == "Variant":
                tags = operands[0].operands if operands[0].kind is Kind.SET else ()
                if [tag.kind for tag in tags] == [Kind.STRING]:
                    content = forms.body_at(term, tags[0])
                    return make(Kind.RECORD, content, data=(tags[0].data,), location=term.location)
            case Kind.DOMAIN if operands[0].kind is Kind.FUNCTION:
                return operands[0].operands[0]
            case Kind.IF if operands[0] in (TRUE, FALSE):
                return operands[1 if operands[0] is TRUE else 2]
            case Kind.IF if operands[0].kind is Kind.IN:  # as in `F[T \in SUBSET S]` for T = S
                element, collection = operands[0].operands
                if is_same(collection, make(Kind.POWERSET, element)):
                    return operands[1]
            # An action is enabled if one of its branches (paths.py) can be taken.
            case Kind.ENABLED:
                paths = split_paths(operands[0], term.data)
                return make(Kind.OR, *(x.as_condition() for x in paths), location=term.location)
            case Kind.IN if sets := _read_partial_functions(operands[1]):
                triple = make(Kind.TUPLE, operands[0], *sets, location=term.location)
                return self._expand(triple, PARTIAL)
            case Kind.CHOOSE:
                return self._rewrite_choose(term)
            case Kind.CALL if total := read_fold(term):
                return self.rewrite(total)
            case Kind.CALL if not self._fold(term) and (loop := read_loop(term)):
                return self.rewrite(loop)
        return self.frozen.get(term) or self._fold(term) or forms.select(term)

    def _expand(self, term: Term, definition: str) -> Term:
        """Replaces a call by its definition, whose parts get the call's location for messages."""
        arguments = dict(zip(map(new_bound, "abcd"), term.operands, strict=False))

        def relocate(part: Term) -> Term:
            location = part.location and term.location
            return make(part.kind, *part.operands, data=part.data, location=location)

        body = forms.rewrite(_load_library().expression(definition, list(arguments)), relocate)
        return self.rewrite(substitute(body, arguments))

    def _rewrite_choose(self, term: Term) -> Term:
        """Replaces a CHOOSE by its only candidate, by a maximum or minimum, or, if it is constant,
        by a frozen variable. Any other stays."""
        candidates = self._fold(make(Kind.FILTER, *term.operands, data=term.data))
        if candidates and len(candidates.operands) == 1:
            return candidates.operands[0]
        if extreme := _read_extreme(term):
            return extreme
        if term.free.issubset(self.frozen.values()):
            return self.freeze(term, "chosen")
        return term

    def _fold(self, term: Term) -> Term | None:
        """Returns the value of a constant expression as a term if that is simpler, or else None."""
        if term.free or not term.operands or term.kind in (Kind.LAMBDA, Kind.ACTION):
            return None
        if not all(map(_is_exact, walk([term]))):
            return None
        with suppress(EvaluationError, WorkLimitExceeded), Meter(FOLDING_UNITS).running():
            if any(self._count_members(x) > MAX_MEMBERS for x in walk([term]) if not x.free):
                return None
            value = self.evaluator.evaluate(term)
            is_listed = term.kind in (Kind.FILTER, Kind.MAP, Kind.DIFFERENCE, Kind.UNION, Kind.CAP)
            if isinstance(value, LazySet) and not value.is_finite():
                return None
            # Other terms, such as `1..N` or `[S -> T]`, keep their form, which says more about
            # their type than a list of elements. A recursive call has no other translation.
            is_atom = isinstance(value, int | str | Boolean | ModelValue)
            if is_atom or is_listed or any(x.kind is Kind.CALL for x in walk([term])):
                return forms.rewrite(quote_value(value, self.evaluator, term.location), self._quote)
        return None

    def _count_members(self, family: Term) -> int:
        r"""The size of the largest set in `{[S -> T] : S \in K}`. Sorting them would list them."""
        if family.kind is not Kind.MAP or family.operands[1].kind not in LARGE_SETS:
            return 0
        domain, member = family.operands
        size = make(Kind.BUILTIN, member, data="FiniteSets!Cardinality")
        sizes = self.evaluator.evaluate(make(Kind.MAP, domain, size, data=family.data))
        return int(max(sizes, default=0))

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
        return operator(term) in EXACT_OPERATORS or term.data.partition("!")[0] in EXACT_MODULES
    return term.kind is not Kind.CHOOSE and not forms.symbol_name(term)


def _read_partial_functions(term: Term) -> tuple[Term, Term] | None:
    r"""Recognises `UNION {[S -> T] : S \in SUBSET K}`, and returns K and T."""
    if term.kind is not Kind.UNION or (family := term.operands[0]).kind is not Kind.MAP:
        return None
    domains, functions = family.operands
    if (domains.kind, functions.kind) != (Kind.POWERSET, Kind.FUNCTION_SET):
        return None
    keys, values = functions.operands
    is_partial = keys is family.data and keys not in values.free
    return (domains.operands[0], values) if is_partial else None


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
