---- MODULE Lock ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT C
VARIABLES pc, msgs, holder
vars == <<pc, msgs, holder>>
Init == pc = [c \in C |-> "idle"] /\ msgs = {} /\ holder = {}
Msg(t, a, b) == [type |-> t, from |-> a, to |-> b]
Ask(c) == pc[c] = "idle" /\ pc' = [pc EXCEPT ![c] = "wait"] /\ msgs' = msgs \cup {Msg("ask", c, "srv")} /\ UNCHANGED holder
Grant(c) == Msg("ask", c, "srv") \in msgs /\ holder = {} /\ holder' = {c} /\ msgs' = (msgs \ {Msg("ask", c, "srv")}) \cup {Msg("ok", "srv", c)} /\ UNCHANGED pc
Enter(c) == \E m \in {x \in msgs : x.type = "ok" /\ x.to = c} : msgs' = msgs \ {m} /\ pc' = [pc EXCEPT ![c] = "cs"] /\ UNCHANGED holder
Leave(c) == pc[c] = "cs" /\ pc' = [pc EXCEPT ![c] = "idle"] /\ msgs' = msgs \cup {Msg("rel", c, "srv")} /\ UNCHANGED holder
Free == \E m \in msgs : m.type = "rel" /\ msgs' = msgs \ {m} /\ holder' = {} /\ UNCHANGED pc
Expire == holder # {} /\ holder' = {} /\ UNCHANGED <<pc, msgs>>
Next == Free \/ \E c \in C : Ask(c) \/ Grant(c) \/ Enter(c) \/ Leave(c)
Base == Init /\ [][Next]_vars /\ WF_vars(Free) /\ \A c \in C : WF_vars(Enter(c)) /\ WF_vars(Leave(c))
Strong == Base /\ \A c \in C : SF_vars(Grant(c))
Weak == Base /\ \A c \in C : WF_vars(Grant(c))
Lease == Init /\ [][Next \/ Expire]_vars
Mutex == \A a, b \in C : pc[a] = "cs" /\ pc[b] = "cs" => a = b
Each == \A c \in C : pc[c] = "wait" ~> pc[c] = "cs"
Some == (\E c \in C : pc[c] = "wait") ~> (\E c \in C : pc[c] = "cs")
====
