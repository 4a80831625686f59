---- MODULE RealTime ----
\* The one standard module with a variable. As in TLC, its formulas cannot be evaluated.
EXTENDS Reals
VARIABLE now
RTBound(action, vars, least, most) ==
    \EE timer :
        LET restarts == <<action>>_vars \/ ~(ENABLED <<action>>_vars)'
        IN  /\ timer = 0
            /\ [][timer' = IF restarts THEN 0 ELSE timer + (now' - now)]_<<timer, vars, now>>
            /\ [](timer <= most)
            /\ [][action => least <= timer]_vars
RTnow(vars) ==
    LET passes == now' \in {later \in Real : now < later} /\ UNCHANGED vars
    IN  /\ now \in Real
        /\ [][passes]_now
        /\ \A moment \in Real : WF_now(passes /\ moment < now')
====
