---- MODULE Lost ----
VARIABLE x
Init == x = 0
Next == x' = x
Zero == x = 0
Any == x \in {0, 1}
====
