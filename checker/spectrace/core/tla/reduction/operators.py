"""Says which built-in TLA+ operators treat all model values alike, for `check --reduce`.

That option permutes model values to reduce the states, which is sound only if no operator tells
them apart. There are three classes:

- A symmetric operator, such as `Append`: permuting its arguments permutes its result.
- One that takes the elements of a set in order, such as `SetToSeq` or CHOOSE.
- One that spells out names, such as `ToString`.

The last two get a guard, a check during the search that they meet no permuted values where that
matters (guards.py). An operator that is in none of these tables prevents the reduction, unless it
is part of a constant. So a new operator is harmless until somebody lists it.
"""

from __future__ import annotations

from spectrace.core.tla.replay import is_level
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import Kind, Term, make

_NUMERIC_MODULES = ("Naturals", "Integers", "Bitwise", "Combinatorics", "DyadicRationals")
_SYMMETRIC_BY_MODULE = {
    "Sequences": r"Seq Len \o Append Head Tail SubSeq SelectSeq",
    "FiniteSets": "IsFiniteSet Cardinality",
    "Bags": r"""IsABag BagToSet SetToBag BagIn EmptyBag (+) (-) BagUnion \sqsubseteq SubBag BagOfAll
        BagCardinality CopiesIn""",
    "TLC": "Print PrintT Assert :> @@ Permutations SortSeq Any TLCEval",
    "TLCExt": "AssertEq TLCNoOp",
    "_Possible": "_Track _CheckName",
    "Folds": "MapThenFoldSet",  # an argument does the choosing
    "Functions": """Restrict RestrictDomain RestrictValues IsRestriction Range Pointwise
        AntiFunction IsInjective Injection Surjection Bijection ExistsInjection ExistsSurjection
        ExistsBijection SumFunction SumFunctionOnSet""",
    "FiniteSetsExt": """SumSet ProductSet MapThenSumSet FlattenSet SymDiff Quantify kSubset Max Min
        Choices ChooseUnique""",
    "SequencesExt": """ToSet ToBag SetToSeqs SetToAllKPermutations TupleOf SeqOf BoundedSeq Contains
        IsSorted Reverse Remove ReplaceAll SelectInSeq SelectInSubSeq SelectLastInSeq
        SelectLastInSubSeq InsertAt ReplaceAt RemoveAt RemoveFirst RemoveFirstMatch Cons Snoc Front
        Last IsPrefix IsStrictPrefix IsSuffix IsStrictSuffix Prefixes CommonPrefixes
        LongestCommonPrefix Suffixes SeqMod FoldLeft FoldRight FoldLeftDomain FoldRightDomain
        FlattenSeq Zip Interleave SubSeqs AllSubSeqs""",
    "BagsExt": "BagAdd BagRemove BagRemoveAll SumBag ProductBag",
    # Its predicates stop at the first pair that decides, and a later pair may be undefined.
    "Relation": "TransitiveClosure ReflexiveTransitiveClosure",
    "Graphs": """IsDirectedGraph Transpose SimplePath AreConnectedIn IsStronglyConnected
        ConnectionsIn IsTreeWithRoot HasCycle IsDag Successors Predecessors Ancestors Descendants
        InDegree OutDegree Roots Leaves""",
    "UndirectedGraphs": "SimplePath AreConnectedIn ConnectedComponents IsStronglyConnected",
}
SYMMETRIC = frozenset(
    f"{module}!{name}" for module, names in _SYMMETRIC_BY_MODULE.items() for name in names.split()
)
SPELLING = frozenset({"TLC!ToString", "TLCExt!TLCFP", "Json!ToJson"})
"""The operators whose results depend on the names of the model values in their argument."""
MESSAGES = {"TLC!Print": 0, "TLC!PrintT": 0, "TLC!Assert": 1}
"""For each operator that shows a message, the position of that argument."""
PRINTING = frozenset({"TLC!Print", "TLC!PrintT"})
TEXT_MODULES = ("SequencesExt", "DyadicRationals")
"""An operator of these modules that has no signature may read or make strings."""
FIELDS = {"Graphs": "node edge", "UndirectedGraphs": "node edge", "DyadicRationals": "num den"}
"""The names of the fields that the operators of a module use."""

# The types of the operands and then of the result, for flow.py. A letter is any type, `#` a number
# that is computed with, `?` a Boolean and `$` a computed string. `{a}` is a set, `<a>` a sequence,
# `[a,b]` a function, and `(a,b)` an operator. Capitals name the kinds of terms.
_OPERATORS_BY_SIGNATURE = {
    "a ?": "NOT ENABLED PrintT IsFiniteSet ALWAYS EVENTUALLY",
    "[a,b] ?": "IsInjective",
    "a b ?": "IMPLIES EQUIVALENT COMPOSE FORALL EXISTS Assert _Track WEAK_FAIRNESS STRONG_FAIRNESS",
    "a a ?": "EQUAL SUBSETEQ",
    "a {a} ?": "IN",
    "a b b b": "IF",
    "{a} b a": "CHOOSE",
    "{a} b {a}": "FILTER",
    "a b {b}": "MAP",
    "{a} b [a,b]": "FUNCTION",
    "{a} {a} {a}": "CUP CAP DIFFERENCE SymDiff",
    "{a} {{a}}": "POWERSET",
    "{{a}} {a}": "UNION FlattenSet",
    "{a} {b} {[a,b]}": "FUNCTION_SET",
    "{$}": "STRING_SET",
    "[a,b] {a}": "BagToSet",
    "[a,b] {b}": "Range ToSet",
    "{#}": "Nat Int",
    "# # #": r"+ - * ^ % \div",
    "# # ?": "< > <= >=",
    "# # {#}": "..",
    "# #": "-.",
    "a #": "Cardinality TLCGet TLCFP",
    "{#} #": "Max Min SumSet",
    "a $": "ToString ToJson",
    "a a": "TLCEval",
    "a b b": "Print",
    "a b [a,b]": ":>",
    "a a a": "@@",
    "{a} {<a>}": "Seq SetToSeqs",
    "{a} # {<a>}": "SeqOf BoundedSeq TupleOf",
    "{a} <a>": "SetToSeq",
    "<a> #": "Len",
    "<a> a": "Head Last",
    "<a> <a>": "Tail Front Reverse",
    "<a> a <a>": "Append Remove RemoveFirst",
    "a <a> <a>": "Cons Snoc",
    "<a> a ?": "Contains",
    "<a> <a> <a>": r"\o",
    "<a> <a> ?": "IsPrefix IsStrictPrefix IsSuffix",
    "<a> # <a>": "RemoveAt",
    "<a> # # <a>": "SubSeq",
    "<a> # a <a>": "InsertAt ReplaceAt",
    "<a> (a,b) <a>": "SelectSeq",
    "<a> (a,b) #": "SelectInSeq SelectLastInSeq",
    "{a} (a,b) #": "Quantify",
    "# {a} {{a}}": "kSubset",
    "(a,b,b) b {a} b": "FoldSet",
    "(a,b,b) b [c,a] b": "FoldFunction FoldSeq",
    "(b,a,b) b <a> b": "FoldLeft",
    "[a,#]": "EmptyBag",
    "{a} [a,#]": "SetToBag",
    "[a,#] #": "BagCardinality SumFunction",
    "[a,#] [a,#] [a,#]": "(+) (-)",
    "[a,#] a [a,#]": "BagAdd BagRemove",
    "a [a,#] ?": "BagIn",
    "a [a,#] #": "CopiesIn",
}
SIGNATURES = {name: x for x, names in _OPERATORS_BY_SIGNATURE.items() for name in names.split()}

# The position of the set, or of the function, whose elements or keys an operator takes in order.
_ORDERED_SETS = {
    "SequencesExt!SetToSeq": 0,
    "SequencesExt!SetToSortSeq": 0,
    "FiniteSetsExt!FoldSet": 2,
    "FiniteSetsExt!ReduceSet": 1,
    "Functions!FoldFunctionOnSet": 3,
    "Functions!Inverse": 1,
    builtins.SUBSETS_IN_ORDER: 1,
}
_ORDERED_DOMAINS = {"Functions!FoldFunction": 2, "SequencesExt!FoldSeq": 2, "BagsExt!FoldBag": 2}
_KNOWN = SYMMETRIC.union(SPELLING, _ORDERED_SETS, _ORDERED_DOMAINS)
COMMUTATIVE = (Kind.CUP, Kind.CAP, "Naturals!+", "Naturals!*")  # and associative


def get_operator(term: Term) -> Kind | str:
    """The key of a built-in operator, or else the kind of the term."""
    return str(term.data) if term.kind in (Kind.BUILTIN, Kind.EFFECT) else term.kind


def is_known(term: Term) -> bool:
    """Is the operator of a term symmetric, at least with a guard?"""
    operator = get_operator(term)
    if isinstance(operator, Kind) or is_level(term):
        return True
    return operator in _KNOWN or operator.partition("!")[0] in _NUMERIC_MODULES


def find_ordered_set(term: Term) -> Term | None:
    """The set on whose order the result of a term's own operator may depend."""
    if term.kind is Kind.CHOOSE:
        return make(Kind.FILTER, *term.operands, data=term.data)
    if term.kind is not Kind.BUILTIN:
        return None
    if term.data in _ORDERED_SETS and not _is_commutative_fold(term):
        return term.operands[_ORDERED_SETS[term.data]]
    if term.data in _ORDERED_DOMAINS and not _is_commutative_fold(term):
        return make(Kind.DOMAIN, term.operands[_ORDERED_DOMAINS[term.data]])
    return None


def _is_commutative_fold(term: Term) -> bool:
    """Is the term a fold with an operator like `LAMBDA item, total : total + Weight(item)`?

    Then the order of the items does not matter.
    """
    combine = term.operands[0]
    if combine.kind is not Kind.LAMBDA:
        return False
    # The operator of FoldBag takes the running total first, and the others take it second.
    total = combine.data[0 if term.data == "BagsExt!FoldBag" else 1]
    (body,) = combine.operands
    # The total must be exactly one operand, and occur in no other.
    readers = [operand for operand in body.operands if total in operand.free]
    return get_operator(body) in COMMUTATIVE and readers == [total]
