--------------------------- MODULE Elections_lemmas ---------------------------
EXTENDS Elections

\* These show that AppendEntries reads only entries that exist.
WasInLog(leader, term, index) ==
    /\ term <= currentTerm[leader]
    /\ term = currentTerm[leader] =>
        /\ state[leader] # Candidate
        /\ state[leader] = Leader => index <= Len(log[leader])

LemmaNextIndex ==
    \A i, j \in Server :
        /\ nextIndex[i][j] >= 1
        /\ state[i] = Leader => nextIndex[i][j] <= Len(log[i]) + 1

LemmaRequest ==
    \A m \in DOMAIN messages :
        m.mtype = AppendEntriesRequest =>
            WasInLog(m.msource, m.mterm, m.mprevLogIndex + Len(m.mentries))

LemmaResponse ==
    \A m \in DOMAIN messages :
        m.mtype = AppendEntriesResponse /\ m.msuccess =>
            m.mmatchIndex >= 0 /\ WasInLog(m.mdest, m.mterm, m.mmatchIndex)
===============================================================================
