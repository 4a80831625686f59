------------------------------- MODULE Mutex -------------------------------
(* Mutual exclusion with logical clocks and FIFO channels (Lamport, 1978).  *)
(* With Hasty, a node enters although an equally old request is waiting.    *)
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS N, MaxClock, Hasty
VARIABLES clock, request, acked, channel, inside

Node == 1..N
Others(n) == Node \ {n}
Message(kind, time) == [kind |-> kind, time |-> time]
Broadcast(n, m) == [to \in Node |-> IF to = n THEN channel[n][to] ELSE Append(channel[n][to], m)]

Init == /\ clock = [n \in Node |-> 1]
        /\ request = [n \in Node |-> [m \in Node |-> 0]]
        /\ acked = [n \in Node |-> {}]
        /\ channel = [n \in Node |-> [m \in Node |-> <<>>]]
        /\ inside = {}

Ask(n) == /\ request[n][n] = 0
          /\ request' = [request EXCEPT ![n][n] = clock[n]]
          /\ channel' = [channel EXCEPT ![n] = Broadcast(n, Message("ask", clock[n]))]
          /\ UNCHANGED <<clock, acked, inside>>

Receive(n, from) ==
    /\ channel[from][n] # <<>>
    /\ LET m == Head(channel[from][n])
       IN CASE m.kind = "ask" ->
                 /\ request' = [request EXCEPT ![n][from] = m.time]
                 /\ clock' = [clock EXCEPT ![n] = IF m.time > @ THEN m.time + 1 ELSE @ + 1]
                 /\ channel' = [channel EXCEPT ![from][n] = Tail(@),
                                               ![n][from] = Append(@, Message("ack", 0))]
                 /\ UNCHANGED <<acked, inside>>
            [] m.kind = "ack" ->
                 /\ acked' = [acked EXCEPT ![n] = @ \cup {from}]
                 /\ channel' = [channel EXCEPT ![from][n] = Tail(@)]
                 /\ UNCHANGED <<clock, request, inside>>
            [] OTHER ->
                 /\ request' = [request EXCEPT ![n][from] = 0]
                 /\ channel' = [channel EXCEPT ![from][n] = Tail(@)]
                 /\ UNCHANGED <<clock, acked, inside>>

Precedes(n, m) == \/ request[n][m] = 0
                  \/ request[n][n] < request[n][m]
                  \/ request[n][n] = request[n][m] /\ (n < m \/ Hasty)

Enter(n) == /\ Others(n) \subseteq acked[n]
            /\ \A m \in Others(n) : Precedes(n, m)
            /\ inside' = inside \cup {n}
            /\ UNCHANGED <<clock, request, acked, channel>>

Leave(n) == /\ n \in inside
            /\ inside' = inside \ {n}
            /\ request' = [request EXCEPT ![n][n] = 0]
            /\ acked' = [acked EXCEPT ![n] = {}]
            /\ channel' = [channel EXCEPT ![n] = Broadcast(n, Message("release", 0))]
            /\ UNCHANGED clock

Next == \E n \in Node : Ask(n) \/ Enter(n) \/ Leave(n) \/ \E from \in Others(n) : Receive(n, from)

Bounded == \A n \in Node : clock[n] <= MaxClock
Exclusive == \A n, m \in inside : n = m
Short == \A n, m \in Node : Cardinality({c.kind : c \in {channel[n][m][i] : i \in DOMAIN channel[n][m]}})
                              = Len(channel[n][m])
=============================================================================
