---- MODULE Ballot ----
CONSTANT Node
VARIABLES asked, granted, done

Init == asked = {} /\ granted = {} /\ done = {}
Ask(n) == asked' = asked \cup {n} /\ UNCHANGED <<granted, done>>
Grant(n) == n \in asked /\ granted' = granted \cup {n} /\ UNCHANGED <<asked, done>>
Finish(n) == n \in granted /\ done' = done \cup {n} /\ UNCHANGED <<asked, granted>>
Next == \E n \in Node : Ask(n) \/ Grant(n) \/ Finish(n)

OnlyAsked == done \subseteq asked
GrantedWasAsked == granted \subseteq asked
====
