---- MODULE Rare ----
\* A guard fails in very few states of the last level.
EXTENDS Late
Seldom == maxVBal = <<0, 0, 0>> /\ maxBal = <<1, 1, 2>> => Deep
====
