---- MODULE Adders ----
EXTENDS Naturals
CONSTANT Locked
(* --algorithm Adders {
variables total = 0, busy = FALSE;
fair process (Adder \in 1..2)
variable seen = 0;
{
  Read: await Locked => ~busy; busy := TRUE; seen := total;
  Write: total := seen + 1; busy := FALSE;
}
} *)
\* BEGIN TRANSLATION
\* END TRANSLATION
Counted == (\A a \in 1..2 : pc[a] = "Done") => total = 2
====
