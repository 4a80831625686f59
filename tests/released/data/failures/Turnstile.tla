---- MODULE Turnstile ----
EXTENDS Integers
VARIABLES credit, passed
Init == credit \in 0..1 /\ passed = 0
Pay(coins) == credit + coins <= 3 /\ credit' = credit + coins /\ UNCHANGED passed
Pass == credit > 0 /\ passed < 2 /\ credit' = credit - 1 /\ passed' = passed + 1
Next == Pass \/ \E coins \in 1..2: Pay(coins)
====
