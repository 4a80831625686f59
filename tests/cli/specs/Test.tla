---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, SequencesExt
VARIABLE x
Init == x = 0
Next == x' = x + 1
Same == [][UNCHANGED (x \div 2)]_x
====
