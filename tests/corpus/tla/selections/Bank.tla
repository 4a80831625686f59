---- MODULE Bank ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS A, T
VARIABLE bal
RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET a == CHOOSE a \in S : TRUE IN f[a] + Sum(f, S \ {a})
Init == bal \in [A -> 0..T] /\ Sum(bal, A) = T
Next == \E a, b \in A : bal[a] > bal[b] + 1 /\ bal' = [bal EXCEPT ![a] = @-1, ![b] = @+1]
Spec == Init /\ [][Next]_bal /\ WF_bal(Next)
Inv == bal \in {f \in [A -> 0..T] : Sum(f, A) = T}
Even == <>[](\A a, b \in A : bal[a] - bal[b] <= 1)
====
