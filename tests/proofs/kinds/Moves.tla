---- MODULE Moves ----
\* A tracker learns where a parcel is, from full reports and from tables of where it has moved.
EXTENDS Naturals, Sequences
CONSTANTS Depot, Nowhere, Lost, Room
VARIABLES place, shown, feed
Init == place \in Depot /\ shown = Nowhere /\ feed = <<>>
Report == Len(feed) < Room /\ feed' = Append(feed, [kind |-> "at", depot |-> place]) /\ UNCHANGED <<place, shown>>
Move == /\ Len(feed) < Room
        /\ place' \in Depot
        /\ feed' = Append(feed, [kind |-> "moved", table |-> [d \in Depot |-> IF d = place THEN place' ELSE Lost]])
        /\ UNCHANGED shown
Read == /\ feed # <<>>
        /\ shown' = IF Head(feed).kind = "at" THEN Head(feed).depot
                    ELSE IF shown \in Depot THEN Head(feed).table[shown] ELSE shown
        /\ feed' = Tail(feed)
        /\ UNCHANGED place
Next == Report \/ Move \/ Read
Inv == shown # Lost
====
