"""Names that an exported module cannot use, because SANY, TLC or a standard module does.

SANY also treats any name that starts with `WF_` or `SF_` as a keyword (see `names.identifier`).
"""

from __future__ import annotations


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


SANY = _words("""
    ACTION ACTIONS ASSUME ASSUMPTION AXIOM BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE
    DEFS DOMAIN ELSE ENABLED EXCEPT EXTENDS HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE
    NEW OBVIOUS OMITTED ONLY OTHER PICK PROOF PROPOSITION PROVE QED RECURSIVE STATE SUBSET SUFFICES
    TAKE TEMPORAL TEMPORALS THEN THEOREM UNCHANGED UNION USE VARIABLE VARIABLES WITH WITNESS
""")
BUILT_IN = _words("BOOLEAN STRING TRUE FALSE")
CONFIGURATION = _words("""
    ACTION_CONSTRAINT ACTION_CONSTRAINTS ALIAS CHECK_DEADLOCK CONSTANT CONSTANTS CONSTRAINT
    CONSTRAINTS INIT INVARIANT INVARIANTS NEXT POSTCONDITION POSTCONDITIONS PROPERTIES PROPERTY
    SPECIFICATION SYMMETRY TYPE TYPE_CONSTRAINT VIEW _PERIODIC _POSSIBLE _RL_REWARD
""")
MODULES = _words("""
    Apalache Bags BagsExt Combinatorics CSV DyadicRationals FiniteSets FiniteSetsExt
    FiniteSetTheorems Folds Functions Graphs HTML Integers IOUtils Json Naturals NaturalsInduction
    Option Randomization Reals RealTime SequenceTheorems Sequences SequencesExt Statistics StringMap
    SVG TLAPS TLC TLCExt Toolbox UndirectedGraphs Variants VectorClocks WellFoundedInduction
""")
OPERATORS = _words("""
    Any Append Assert BagCardinality BagIn BagOfAll BagToSet BagUnion Cardinality CopiesIn EmptyBag
    Head Infinity Int IsABag IsFiniteSet JavaTime Len MaxTime MinTime Nat Permutations Print PrintT
    RandomElement RandomSetOfSubsets RandomSubset Real RTBound RTnow SelectSeq Seq SetToBag SortSeq
    SubBag SubSeq Sum Tail TestRandomSetOfSubsets Timer TLCEval TLCGet TLCSet ToString
""")
OWN_VARS = ("fault", "broken")  # variables that the export adds
OWN = _words("Bound Broken Init Next NoFault Spec Symmetry Terminal broken fault none vars")
