---- MODULE Door ----
EXTENDS Integers, FiniteSets
CONSTANT Top
VARIABLES floor, goal, door
Init == floor = 0 /\ goal = 0 /\ door = "open"
Call == door = "open" /\ goal' \in 0..Top /\ door' = "shut" /\ UNCHANGED floor
Move == CASE door = "shut" /\ floor < goal -> floor' = floor + 1 /\ UNCHANGED <<goal, door>>
          [] door = "shut" /\ floor > goal -> floor' = floor - 1 /\ UNCHANGED <<goal, door>>
          [] OTHER -> door' = "open" /\ UNCHANGED <<floor, goal>>
Next == Call \/ Move
Safe == floor \in 0..Top /\ (door = "open" => floor = goal)
====
