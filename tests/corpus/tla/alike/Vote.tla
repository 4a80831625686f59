---- MODULE Vote ----
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Node, MaxTerm, Nil
VARIABLES term, voted, role, votes
vars == <<term, voted, role, votes>>
Init == term = [n \in Node |-> 0] /\ voted = [n \in Node |-> Nil] /\ role = [n \in Node |-> "f"] /\ votes = [n \in Node |-> {}]
Stand(n) == /\ term[n] < MaxTerm /\ role[n] # "l" /\ term' = [term EXCEPT ![n] = @ + 1] /\ voted' = [voted EXCEPT ![n] = n]
            /\ role' = [role EXCEPT ![n] = "c"] /\ votes' = [votes EXCEPT ![n] = {n}]
Grant(n, c) == /\ n # c /\ role[c] = "c" /\ (term[n] < term[c] \/ (term[n] = term[c] /\ voted[n] = Nil))
               /\ term' = [term EXCEPT ![n] = term[c]] /\ voted' = [voted EXCEPT ![n] = c] /\ role' = [role EXCEPT ![n] = "f"]
               /\ \E got \in BOOLEAN : votes' = [votes EXCEPT ![n] = {}, ![c] = IF got THEN @ \cup {n} ELSE @]
Win(n) == role[n] = "c" /\ 2 * Cardinality(votes[n]) > Cardinality(Node) /\ role' = [role EXCEPT ![n] = "l"] /\ UNCHANGED <<term, voted, votes>>
Beat(l, n) == /\ role[l] = "l" /\ term[n] < term[l] /\ term' = [term EXCEPT ![n] = term[l]] /\ voted' = [voted EXCEPT ![n] = Nil]
              /\ role' = [role EXCEPT ![n] = "f"] /\ votes' = [votes EXCEPT ![n] = {}]
Next == \E n \in Node : Stand(n) \/ Win(n) \/ \E c \in Node : Grant(n, c) \/ Beat(n, c)
Spec == Init /\ [][Next]_vars
One == \A a, b \in Node : role[a] = "l" /\ role[b] = "l" /\ term[a] = term[b] => a = b
====
