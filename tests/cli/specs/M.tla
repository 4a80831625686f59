---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES level, filled
Room == level < 2
Fill == /\ Room
        /\ level' = level + 1
        /\ filled' = TRUE
Drain == /\ level = 2
         /\ level' = 0
         /\ UNCHANGED filled
Spec == level = 0 /\ filled = FALSE /\ [][Fill \/ Drain]_<<level, filled>> /\ WF_level(Fill)
Typed == level \in 0..2
NoSpill == Room \/ level = 2
Trivial == filled \in BOOLEAN
Fills == <>(level = 2)
====
