---- MODULE Broker ----
CONSTANT S
VARIABLES net, inbox, asked, seen
Init == net = {} /\ inbox = [s \in S |-> {}] /\ asked = FALSE /\ seen = [s \in S |-> 0]
Publish == /\ ~asked /\ asked' = TRUE /\ UNCHANGED <<inbox, seen>>
           /\ net' = {[op |-> "pub", sub |-> CHOOSE s \in S : TRUE]}
Route == \E m \in net : /\ m.op = "pub" /\ net' = (net \ {m}) \cup {[op |-> "ack"]}
                        /\ inbox' = [inbox EXCEPT ![m.sub] = @ \cup {[v |-> 1]}] /\ UNCHANGED <<asked, seen>>
Read(s) == \E x \in inbox[s] : /\ inbox' = [inbox EXCEPT ![s] = @ \ {x}]
                               /\ seen' = [seen EXCEPT ![s] = x.v] /\ UNCHANGED <<net, asked>>
Next == Publish \/ Route \/ \E s \in S : Read(s)
Inv == \A s \in S : seen[s] = 0
====
