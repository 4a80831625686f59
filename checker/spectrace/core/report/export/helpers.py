"""The TLA+ definitions that `spectrace export --to tla` puts into every module.

They stand for the operators of the spec language that TLA+ lacks. A bag is a function from its
elements to their positive counts. TLA+ forbids shadowing, so the parameters end in `__`, and
names.py keeps the spec's names away from all `NAMES` that occur here.
"""

from __future__ import annotations

import re

HELPERS = r"""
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
"""

NAMES = frozenset(re.findall(r"(?<![\\\w])[A-Za-z]\w*", HELPERS))
