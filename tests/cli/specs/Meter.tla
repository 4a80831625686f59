---- MODULE Meter ----
EXTENDS Integers, TLC
VARIABLES count, lit
Init == count \in {0} /\ lit = FALSE
Next == count' = (count + 1) % 5 /\ lit' = ~lit
Low == count <= 5
Lit == lit

====