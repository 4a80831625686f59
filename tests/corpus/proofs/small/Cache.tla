---- MODULE Cache ----
EXTENDS Integers, FiniteSets
CONSTANTS Node, Val, Nil
VARIABLES db, cache, phase
Init == db \in Val /\ cache = [n \in Node |-> Nil] /\ phase = "idle"
Fill(n) == phase = "idle" /\ cache' = [cache EXCEPT ![n] = db] /\ UNCHANGED <<db, phase>>
Drop(n) == cache' = [cache EXCEPT ![n] = Nil] /\ UNCHANGED <<db, phase>>
Write == CASE phase = "idle" -> phase' = "flush" /\ UNCHANGED <<db, cache>>
           [] phase = "flush" -> (\A n \in Node : cache[n] = Nil) /\ phase' = "write" /\ UNCHANGED <<db, cache>>
           [] phase = "write" -> db' \in Val /\ phase' = "idle" /\ UNCHANGED cache
Next == Write \/ \E n \in Node : Fill(n) \/ Drop(n)
Fresh == \A n \in Node : cache[n] \in {Nil, db}
====
