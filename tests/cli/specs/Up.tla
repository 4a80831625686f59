---- MODULE Up ----
EXTENDS Integers
(* --algorithm up
variables n = 0;
begin
A: while n < 2 do n := n + 1; end while;
end algorithm *)
\* BEGIN TRANSLATION (chksum(pcal) \in STRING /\ chksum(tla) = "dd6050cf")
VARIABLES pc, n

vars == << pc, n >>

Init == (* Global variables *)
        /\ n = 0
        /\ pc = "A"

A == /\ pc = "A"
     /\ IF n < 1
           THEN /\ n' = n + 1
                /\ pc' = "A"
           ELSE /\ pc' = "Done"
                /\ n' = n

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == A
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(pc = "Done")

\* END TRANSLATION
Low == n <= 3
====