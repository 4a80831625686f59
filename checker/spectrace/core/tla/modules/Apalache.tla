---- MODULE Apalache ----
\* What Apalache's operators mean to TLC. Local names begin with __, because every identifier
\* affects the order of the strings with the same text.
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences

\* Hints for a symbolic checker
__target := __source == __target = __source
Skolem(__formula) == __formula
Expand(__set) == __set
ConstCardinality(__formula) == __formula

\* For Apalache these two are nondeterministic.
Gen(__bound) == {}
Guess(__set) == CHOOSE __least \in __set : TRUE

SetAsFun(__pairs) ==
    [__key \in {__pair[1] : __pair \in __pairs} |->
        Guess({__pair[2] : __pair \in {__each \in __pairs : __each[1] = __key}})]

MkSeq(__length, __Item(_)) == [__index \in 1..__length |-> __Item(__index)]

FunAsSeq(__items, __length, __room) ==
    SubSeq([__index \in 1..__room |-> __items[__index]], 1, __length)

ApaFoldSet(__Combine(_, _), __start, __set) ==
    LET RECURSIVE __Absorb(_, _)
        __Absorb(__total, __left) ==
            IF __left # {}
            THEN __Absorb(__Combine(__total, Guess(__left)), __left \ {Guess(__left)})
            ELSE __total
    IN  __Absorb(__start, __set)

\* Applies __Step to the value so far and each of 1..__times.
Repeat(__Step(_, _), __times, __start) ==
    LET RECURSIVE __Continue(_, _)
        __Continue(__total, __index) ==
            IF __index <= __times THEN __Continue(__Step(__total, __index), __index + 1) ELSE __total
    IN  __Continue(__start, 1)

ApaFoldSeqLeft(__Combine(_, _), __start, __items) ==
    Repeat(LAMBDA __total, __index : __Combine(__total, __items[__index]), Len(__items), __start)
====
