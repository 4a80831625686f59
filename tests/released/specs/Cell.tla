---- MODULE Cell ----
CONSTANTS Value, Nil
VARIABLE stored

Init == stored = Nil
Write(value) == stored' = value
Read(result) == result = stored /\ UNCHANGED stored
Next == (\E v \in Value : Write(v)) \/ (\E r \in Value \cup {Nil} : Read(r))
====
