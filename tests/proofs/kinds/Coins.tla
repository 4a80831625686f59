---- MODULE Coins ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Max
ASSUME Max \in Nat /\ Max > 0
VARIABLES credit, owed, sold
Init == credit = 0 /\ owed = 0 /\ sold = 0
Insert == \E c \in {5, 10, 25} : credit + c <= Max /\ owed = 0 /\ credit' = credit + c /\ UNCHANGED <<owed, sold>>
Buy == credit >= 15 /\ sold < 2 /\ owed' = credit - 15 /\ credit' = 0 /\ sold' = sold + 1
Change == owed > 0 /\ owed' = owed - 5 /\ UNCHANGED <<credit, sold>>
Safe == owed >= 0
Next == Insert \/ Buy \/ Change
====
