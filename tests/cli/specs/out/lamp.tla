-------------------- MODULE lamp --------------------
\* lamp, instance one: written by spectrace
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS none
VARIABLES lit, fault
vars == <<lit, fault>>

FloorDiv(a__, b__) == IF b__ > 0 THEN a__ \div b__ ELSE (-a__) \div (-b__)
FloorMod(a__, b__) == a__ - b__ * FloorDiv(a__, b__)
Max(S__) == CHOOSE x__ \in S__ : \A y__ \in S__ : y__ <= x__
Min(S__) == CHOOSE x__ \in S__ : \A y__ \in S__ : x__ <= y__
Larger(a__, b__) == IF a__ < b__ THEN b__ ELSE a__
Smaller(a__, b__) == IF b__ < a__ THEN b__ ELSE a__
RECURSIVE SumOver(_, _)
SumOver(f__, S__) == IF S__ = {} THEN 0
    ELSE LET x__ == CHOOSE x__ \in S__ : TRUE IN f__[x__] + SumOver(f__, S__ \ {x__})
RECURSIVE Joined(_, _)
Joined(f__, S__) == IF S__ = {} THEN <<>>
    ELSE LET x__ == Min(S__) IN f__[x__] \o Joined(f__, S__ \ {x__})
NoItems == [x__ \in {} |-> 0]
BagCount(b__, x__) == IF x__ \in DOMAIN b__ THEN b__[x__] ELSE 0
BagAdd(b__, x__) == IF x__ \in DOMAIN b__ THEN [b__ EXCEPT ![x__] = @ + 1] ELSE b__ @@ (x__ :> 1)
BagRemove(b__, x__) == IF b__[x__] > 1 THEN [b__ EXCEPT ![x__] = @ - 1]
    ELSE [y__ \in DOMAIN b__ \ {x__} |-> b__[y__]]
BagSize(b__) == SumOver(b__, DOMAIN b__)
Elems(s__) == {s__[i__] : i__ \in DOMAIN s__}

Init ==
    /\ \E lit_1 \in {FALSE} :
          /\ lit = lit_1
          /\ fault = FALSE

Flip ==
    /\ lit' = (~ lit)
    /\ UNCHANGED <<fault>>

Terminal == FALSE
Next ==
    \/ Flip

Spec ==
    /\ Init
    /\ [][Next]_vars
    /\ WF_vars(Flip)
NoFault == fault = FALSE
Known == (lit \/ (~ lit))
Shines == <>(lit)
Symmetry == {}
============================================================
\* spectrace may replace this TLA+ module until you edit it (sum 621a8527)
