---- MODULE Roster ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Days, P
VARIABLES plan, day
vars == <<plan, day>>
Good == {f \in [1..Days -> 1..P] : f[1] = 1 /\ (\A d \in 1..(Days-1) : f[d] # f[d+1]) /\ \A d \in 1..(Days-2) : f[d] # f[d+2]}
Init == plan \in Good /\ day = 1
Next == day' = (day % Days) + 1 /\ UNCHANGED plan
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Rests == \A p \in 1..P : []<>(plan[day] # p)
====
