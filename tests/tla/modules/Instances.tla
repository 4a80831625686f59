---- MODULE Instances ----
EXTENDS Naturals
VARIABLES low, high
Hidden == 2
Step(n) == n + 1

Low == INSTANCE Counter WITH count <- low, Limit <- 2
Any(variable, Limit) == INSTANCE Counter WITH count <- variable
Sum == INSTANCE Counter WITH count <- low + high, Limit <- 5, Step <- LAMBDA n : 1 + n

  ---- MODULE Inner ----
  CONSTANT Extra
  Total == low + high + Extra
  ====
INSTANCE Inner WITH Extra <- Hidden

Apply(Op(_, _)) == Op(10, 20)
ASSUME Low!//(10, 20) = 33 /\ Apply(Low!//) = 33
ASSUME \A n \in 1..2 : LET I == INSTANCE Counter WITH count <- 0, Limit <- n IN I!//(0, 0) = n + 1

Init == Low!Init /\ Any(high, 3)!Init
Next == \/ Low!Next /\ UNCHANGED high
        \/ Any(high, 3)!Next /\ UNCHANGED low
Spec == Init /\ [][Next]_<<low, high>> /\ WF_<<low, high>>(Next)

\* ENABLED looks for a next value of `count`, although `low + high` cannot be assigned.
Moves == Sum!CanMove <=> Total < 7
Refines == Sum!Spec
====
