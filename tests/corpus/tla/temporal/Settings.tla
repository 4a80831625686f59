---- MODULE Settings ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT M
VARIABLES c
All == [n : 1..M, r : 1..M, w : 1..M, mode : {"sync", "async"}]
Valid == {x \in All : x.r <= x.n /\ x.w <= x.n /\ x.r + x.w > x.n /\ (x.mode = "async" => x.n \div x.w >= 2)}
Init == c = [n |-> 1, r |-> 1, w |-> 1, mode |-> "sync"]
Next == \E x \in Valid : x.n - c.n \in {-1, 1} /\ x.w - c.w \in -1..1 /\ c' = x
Spec == Init /\ [][Next]_c /\ WF_c(Next)
Overlap == c.r + c.w > c.n
Moves == []<>(c.n % 2 = 0)
====
