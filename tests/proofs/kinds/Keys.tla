---- MODULE Keys ----
EXTENDS Integers, Sequences
CONSTANTS Edge, Ttl, Lag, End
VARIABLES now, fresh, expiry, state, since
Init ==
    /\ now = 0 /\ state = "live" /\ since = 0
    /\ fresh = [e \in Edge |-> 0] /\ expiry = [e \in Edge |-> 0]
Tick ==
    /\ now < End /\ now' = now + 1
    /\ UNCHANGED <<fresh, expiry, state, since>>
Fetch(e) ==
    /\ state = "live" /\ fresh' = [fresh EXCEPT ![e] = now + Lag]
    /\ UNCHANGED <<now, expiry, state, since>>
Issue(e) ==
    /\ now < fresh[e] /\ expiry' = [expiry EXCEPT ![e] = now + Ttl]
    /\ UNCHANGED <<now, fresh, state, since>>
Retire ==
    /\ state = "live" /\ state' = "old" /\ since' = now
    /\ UNCHANGED <<now, fresh, expiry>>
Destroy ==
    /\ state = "old" /\ now >= since + Lag + Ttl /\ state' = "gone"
    /\ UNCHANGED <<now, fresh, expiry, since>>
Next == Tick \/ Retire \/ Destroy \/ \E e \in Edge : Fetch(e) \/ Issue(e)
Safe == \A e \in Edge : now < expiry[e] => state # "gone"
====
