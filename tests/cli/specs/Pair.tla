---- MODULE Pair ----
EXTENDS Integers, TLC
CONSTANT Side
VARIABLE load
Init == load = [s \in Side |-> 0]
First == CHOOSE s \in Side : TRUE
Next == \E s \in Side : (\A t \in Side \ {s} : load[t] = 0)
  /\ load' = [load EXCEPT ![s] = (@ + 1) % 5]
Low == \A s \in Side \ {First} : load[s] <= 4
Swaps == Permutations(Side)
====