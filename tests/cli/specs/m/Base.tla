---- MODULE Base ----
VARIABLE x
====
