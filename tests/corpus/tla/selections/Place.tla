---- MODULE Place ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLE cfg
P == 1..N
Ok(c) == c.lead \in c.voters /\ c.voters \cap c.learners = {} /\ Cardinality(c.voters) % 2 = 1
All == [lead : P, voters : SUBSET P, learners : SUBSET P]
Init == cfg = CHOOSE c \in All : Ok(c) /\ Cardinality(c.voters) = 3
Next == \E c \in All : Ok(c) /\ c.voters \subseteq cfg.voters \cup cfg.learners /\ c.lead \in cfg.voters /\ cfg' = c
Spec == Init /\ [][Next]_cfg /\ WF_cfg(Next)
Inv == cfg \in {c \in All : Ok(c)}
Moves == []<><<Next>>_cfg
====
