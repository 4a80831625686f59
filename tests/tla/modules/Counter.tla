---- MODULE Counter ----
EXTENDS Naturals
CONSTANTS Limit, Step(_)
VARIABLE count
LOCAL Hidden == 1
Start == 0
Init == count = Start
Next == count < Limit /\ count' = Step(count)
CanMove == ENABLED Next
Spec == Init /\ [][Next]_count /\ WF_count(Next)
a // b == Limit + a + b + Hidden
====
