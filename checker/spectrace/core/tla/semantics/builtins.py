"""The TLA+ modules that are built in, and the names and arities of their operators.

These are TLC's standard modules and the Community Modules, which a spec can extend without having
their files. The front end needs only this table to resolve names. library/ has the implementations,
under `Builtin.key`, such as "Sequences!Append".
"""

from __future__ import annotations

import re
from functools import cache

from spectrace.core.base.fast_dataclass import dataclass


@dataclass(frozen=True)
class Builtin:
    """An operator of a built-in module."""

    module: str
    """The module that defines it."""
    name: str
    """Its name, or the usual ASCII spelling of its symbol. Negation is `-.`."""
    parameters: tuple[int, ...]
    """The arity of each parameter: 0 for a value, more for an operator."""
    impure: bool
    """Does it have an effect, or depend on more than its arguments? Then no memo may hold it."""

    @property
    def key(self) -> str:
        return f"{self.module}!{self.name}"


# For each module: the modules that it extends, and its operators as NAME/ARITIES, with one digit
# for each parameter. So `SelectSeq/01` takes a value and an operator of one argument, and `Nat/`
# takes nothing. A final `!` marks an impure operator.
_MODULES: dict[str, tuple[str, str]] = {
    "Naturals": ("", r"Nat/ +/00 -/00 */00 ^/00 </00 >/00 <=/00 >=/00 %/00 \div/00 ../00"),
    "Integers": ("Naturals", "Int/ -./0"),
    "Reals": ("Integers", "Real/ //00 Infinity/"),
    "Sequences": ("", r"Seq/0 Len/0 \o/00 Append/00 Head/0 Tail/0 SubSeq/000 SelectSeq/01"),
    "FiniteSets": ("", "IsFiniteSet/0 Cardinality/0"),
    "Bags": (
        "TLC",
        r"""IsABag/0 BagToSet/0 SetToBag/0 BagIn/00 EmptyBag/ (+)/00 (-)/00 BagUnion/0
        \sqsubseteq/00 SubBag/0 BagOfAll/10 BagCardinality/0 CopiesIn/00""",
    ),
    "TLC": (
        "",
        """Print/00! PrintT/0! Assert/00 JavaTime/! TLCGet/0! TLCSet/00! :>/00 @@/00 Permutations/0
        SortSeq/02 RandomElement/0! Any/ ToString/0 TLCEval/0""",
    ),
    "TLCExt": (
        "",
        """AssertEq/00! AssertError/00 TLCGetOrDefault/00! TLCGetAndSet/0200! Trace/!
        CounterExample/! ToTrace/0 TLCModelValue/0 TLCDefer/0! TLCNoOp/0 PickSuccessor/0!
        TLCCache/00 TLCFP/0 TLCEvalDefinition/0!""",
    ),
    "Json": (
        "",
        """ToJson/0 ToJsonArray/0 ToJsonObject/0 JsonSerialize/00! JsonDeserialize/0
        ndJsonSerialize/00! ndJsonDeserialize/0""",
    ),
    "Randomization": ("", "RandomSubset/00! RandomSetOfSubsets/000! TestRandomSetOfSubsets/000!"),
    "Toolbox": ("", "_TETrace/! _TEPosition/!"),
    "_Possible": ("", "_Track/00! _Counts/! _CheckName/0! _PrintCounts/!"),
    "Folds": ("", "MapThenFoldSet/20110"),
    "Functions": (
        "Integers Folds",
        """Restrict/00 RestrictDomain/01 RestrictValues/01 IsRestriction/00 Range/0 Pointwise/002
        Inverse/000 AntiFunction/0 IsInjective/0 Injection/00 Surjection/00 Bijection/00
        ExistsInjection/00 ExistsSurjection/00 ExistsBijection/00 FoldFunctionOnSet/2000
        FoldFunction/200 SumFunctionOnSet/00 SumFunction/0""",
    ),
    "FiniteSetsExt": (
        "Integers FiniteSets Folds Functions",
        """FoldSet/200 SumSet/0 ProductSet/0 ReduceSet/200 MapThenSumSet/10 FlattenSet/0
        SymDiff/00 Quantify/01 kSubset/00 Max/0 Min/0 Choices/0 ChooseUnique/01""",
    ),
    "SequencesExt": (
        "Sequences Naturals FiniteSets FiniteSetsExt Folds Functions Bags TLC",
        """ToSet/0 ToBag/0 SetToSeq/0 SetToSeqs/0 SetToSortSeq/02 SetToAllKPermutations/0
        TupleOf/00 SeqOf/00 BoundedSeq/00 Contains/00 IsSorted/02 Reverse/0 Remove/00
        ReplaceAll/000 SelectInSeq/01 SelectInSubSeq/0001 SelectLastInSeq/01
        SelectLastInSubSeq/0001 InsertAt/000 ReplaceAt/000 RemoveAt/00 RemoveFirst/00
        RemoveFirstMatch/01 Cons/00 Snoc/00 Front/0 Last/0 IsPrefix/00 IsStrictPrefix/00
        IsSuffix/00 IsStrictSuffix/00 Prefixes/0 CommonPrefixes/0 LongestCommonPrefix/0 Suffixes/0
        SeqMod/00 FoldSeq/200 FoldLeft/200 FoldRight/200 FoldLeftDomain/200 FoldRightDomain/200
        FlattenSeq/0 Zip/00 Interleave/00 SubSeqs/0 AllSubSeqs/0 IndexFirstSubSeq/00
        ReplaceSubSeqAt/0000 ReplaceFirstSubSeq/000 ReplaceAllSubSeqs/000""",
    ),
    "BagsExt": (
        "",
        """BagAdd/00 BagRemove/00 BagRemoveAll/00 MapThenFoldBag/20110 FoldBag/200 SumBag/0
        ProductBag/0""",
    ),
    "Relation": (
        "Naturals FiniteSets",
        """IsReflexive/00 IsReflexiveUnder/20 IsIrreflexive/00 IsIrreflexiveUnder/20
        IsSymmetric/00 IsSymmetricUnder/20 IsAntiSymmetric/00 IsAntiSymmetricUnder/20
        IsAsymmetric/00 IsAsymmetricUnder/20 IsTransitive/00 IsTransitiveUnder/20
        IsStrictlyPartiallyOrdered/00 IsStrictlyPartiallyOrderedUnder/20 IsPartiallyOrdered/00
        IsPartiallyOrderedUnder/20 IsStrictlyTotallyOrdered/00 IsStrictlyTotallyOrderedUnder/20
        IsTotallyOrdered/00 IsTotallyOrderedUnder/20 TransitiveClosure/00
        ReflexiveTransitiveClosure/00 IsConnected/00""",
    ),
    "Graphs": (
        "Naturals Sequences FiniteSets SequencesExt Relation",
        """IsDirectedGraph/0 DirectedSubgraph/0 Transpose/0 IsUndirectedGraph/0
        UndirectedSubgraph/0 Path/0 SimplePath/0 AreConnectedIn/000 IsStronglyConnected/0
        ConnectionsIn/0 IsTreeWithRoot/00 GraphUnion/00 IsBipartiteWithPartitions/000 HasCycle/0
        IsDag/0 Successors/00 AllSuccessors/00 Predecessors/00 AllPredecessors/00 Ancestors/00
        Descendants/00 InDegree/00 OutDegree/00 Roots/0 Leaves/0 EmptyGraph/ Graphs/0""",
    ),
    "UndirectedGraphs": (
        "",
        """IsUndirectedGraph/0 IsLoopFreeUndirectedGraph/0 UndirectedSubgraph/0 Path/0
        SimplePath/0 AreConnectedIn/000 ConnectedComponents/0 IsStronglyConnected/0
        UndirectedGraphs/0""",
    ),
    "Bitwise": ("", "&/00 |/00 ^^/00 Not/0 shiftR/00"),
    "Combinatorics": ("Naturals", "factorial/ choose/00"),
    "DyadicRationals": ("", "IsDyadicRational/0 Zero/ One/ Add/00 Half/0 PrettyPrint/0"),
    "VectorClocks": ("Naturals Sequences Functions", "IsCausalOrder/01 CausalOrder/0111"),
    "CSV": ("", "CSVWrite/000! CSVWriteRecord/0000! CSVRead/000! CSVRecords/0!"),
    "IOUtils": (
        "",
        """IOSerialize/000! IODeserialize/00! Serialize/000! Deserialize/00! IOExec/0! IOEnvExec/00!
        IOExecTemplate/00! IOEnvExecTemplate/000! IOEnv/ atoi/0 zeroPadN/00""",
    ),
    "SVG": (
        "",
        """SVGElem/0000 Line/00000 Circle/0000 Rect/00000 Text/0000 Image/000000 Group/00 Svg/00
        SVGDoc/000000 SVGElemToString/0 NodeOfRingNetwork/00000 NodesOfDirectedMultiGraph/000
        PointOnLine/000 SVGSerialize/000!""",
    ),
    "GraphViz": ("", "DotDiGraph/011"),
    "Statistics": ("Naturals", "ChiSquare/000"),
    # The libraries of the proof system: only proofs use their own names
    "TLAPS": ("", ""),
    "NaturalsInduction": ("Integers", ""),
    "WellFoundedInduction": ("Integers", ""),
    "FiniteSetTheorems": ("FiniteSets Integers Functions Sequences", ""),
    "FunctionTheorems": ("Functions Integers", ""),
    "SequenceTheorems": ("Sequences Integers Functions", ""),
    "SequenceOpTheorems": ("Sequences Integers Functions", ""),
    "BagsTheorems": ("Bags Integers FiniteSets", ""),
    "FoldsTheorems": ("Folds FiniteSets", ""),
    "GraphTheorems": ("Graphs", ""),
    "FiniteSetsExtTheorems": ("FiniteSetsExt", ""),
    "FiniteSetsExt_theorems": ("FiniteSetsExt", ""),
    "SequencesExtTheorems": ("SequencesExt", ""),
}

MODULES = frozenset(_MODULES)
STANDARD_MODULES = frozenset(list(_MODULES)[: list(_MODULES).index("Folds")])
"""The modules that come with TLC itself."""

_OVERRIDDEN = {
    "Functions": "IsInjective AntiFunction FoldFunction FoldFunctionOnSet",
    "FiniteSetsExt": "Quantify kSubset FoldSet",
    "SequencesExt": """SetToSeq SetToSeqs Contains LongestCommonPrefix FoldSeq FoldLeft FoldRight
        FoldLeftDomain FoldRightDomain ReplaceFirstSubSeq ReplaceAllSubSeqs IsPrefix SelectInSeq
        SelectInSubSeq SelectLastInSeq SelectLastInSubSeq RemoveFirst RemoveFirstMatch Suffixes
        AllSubSeqs""",
    "BagsExt": "FoldBag",
    "Graphs": "SimplePath AreConnectedIn IsStronglyConnected",
    "UndirectedGraphs": "SimplePath AreConnectedIn ConnectedComponents",
    "Bitwise": "& | ^^ Not shiftR",
    "Combinatorics": "factorial choose",
    "VectorClocks": "CausalOrder",
    "CSV": "CSVWrite CSVWriteRecord CSVRead CSVRecords",
    "IOUtils": """IOSerialize IODeserialize Serialize Deserialize IOExec IOEnvExec IOExecTemplate
        IOEnvExecTemplate IOEnv atoi""",
    "SVG": "SVGElemToString NodeOfRingNetwork NodesOfDirectedMultiGraph PointOnLine",
    "GraphViz": "DotDiGraph",
    "Statistics": "ChiSquare",
}
OVERRIDDEN = frozenset(
    f"{module}!{name}" for module, names in _OVERRIDDEN.items() for name in names.split()
)
"""The community operators that TLC computes in Java, even in a user's own copy of the module."""

# The keys of internal operators. No spec can name them: they appear when terms are rewritten.
SUBSETS_IN_ORDER = "FiniteSetsExt!kSubset in order"
"""The elements of a `kSubset` as a sequence, in TLC's order."""
SUBSETS_WITH = "FiniteSetsExt!kSubset with"
"""For k, S and a set R that is disjoint from S, `{s \\cup R : s \\in kSubset(k, S)}`."""
FUNCTIONS_FROM = "Functions!functions from"
"""For a function to sets, the functions that choose an element of each."""
ENVIRONMENT_ENTRY = "IOUtils!IOEnv entry"
"""`IOEnv`, restricted to the one environment variable that its argument names."""
APPLY_OPERATOR = "Folds!apply operator"
"""Applies its first operand, a LAMBDA, to the others."""
GET_RECENT = "TLC!TLCGet recent"
"""`TLCGet`, where a value from a moment ago will do."""
REQUIRE_UNMOVED = "TLC!require unmoved"
"""For `--reduce`: TRUE if a value contains none of some model values, and else an error."""
FACTORIAL_AT = "Combinatorics!factorial at"
"""`factorial[n]`, as an operator of n."""


@cache
def defined_in(module: str) -> dict[str, Builtin]:
    """The operators that a module defines itself."""
    entries = re.findall(r"(\S+)/(\d*)(!?)(?!\S)", _MODULES[module][1])
    return {
        name: Builtin(module, name, tuple(map(int, arities)), bool(mark))
        for name, arities, mark in entries
    }


@cache
def exported_by(module: str) -> dict[str, Builtin]:
    """The operators that `EXTENDS module` brings into scope."""
    operators: dict[str, Builtin] = {}
    for extended in _MODULES[module][0].split():
        operators |= exported_by(extended)
    return operators | defined_in(module)
