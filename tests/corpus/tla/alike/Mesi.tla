---- MODULE Mesi ----
EXTENDS Naturals, FiniteSets
CONSTANTS Core, Val, None
VARIABLES st, data, mem, req, latest
vars == <<st, data, mem, req, latest>>
Init == /\ st = [c \in Core |-> "I"] /\ data = [c \in Core |-> None] /\ mem \in Val /\ latest = mem
        /\ req = [c \in Core |-> [op |-> "none", v |-> None]]
Issue(c) == /\ req[c].op = "none"
            /\ \/ req' = [req EXCEPT ![c] = [op |-> "rd", v |-> None]]
               \/ \E v \in Val : req' = [req EXCEPT ![c] = [op |-> "wr", v |-> v]]
            /\ UNCHANGED <<st, data, mem, latest>>
Dirty == {c \in Core : st[c] = "M"}
Cur == IF Dirty = {} THEN mem ELSE data[CHOOSE c \in Dirty : TRUE]
Done(c) == req' = [req EXCEPT ![c] = [op |-> "none", v |-> None]]
Read(c) == /\ req[c].op = "rd" /\ Done(c) /\ UNCHANGED latest
           /\ IF st[c] # "I" THEN UNCHANGED <<st, data, mem>>
              ELSE /\ mem' = Cur /\ data' = [data EXCEPT ![c] = Cur]
                   /\ st' = [d \in Core |-> IF d = c THEN (IF \A e \in Core : st[e] = "I" THEN "E" ELSE "S") ELSE IF st[d] = "I" THEN "I" ELSE "S"]
Write(c) == /\ req[c].op = "wr" /\ Done(c) /\ latest' = req[c].v /\ mem' = Cur
            /\ st' = [d \in Core |-> IF d = c THEN "M" ELSE "I"]
            /\ data' = [d \in Core |-> IF d = c THEN req[c].v ELSE None]
Evict(c) == /\ st[c] # "I" /\ mem' = (IF st[c] = "M" THEN data[c] ELSE mem)
            /\ st' = [st EXCEPT ![c] = "I"] /\ data' = [data EXCEPT ![c] = None] /\ UNCHANGED <<req, latest>>
Next == \E c \in Core : Issue(c) \/ Read(c) \/ Write(c) \/ Evict(c)
Spec == Init /\ [][Next]_vars
Coherent == \A c \in Core : st[c] # "I" => data[c] = latest
SWMR == \A c, d \in Core : c # d /\ st[c] \in {"M", "E"} => st[d] = "I"
====
