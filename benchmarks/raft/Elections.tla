------------------------------ MODULE Elections ------------------------------
\* Needs raft.tla of ongardie/raft.tla in this folder.
EXTENDS raft

OneLeader ==
    \A i, j \in Server :
        state[i] = Leader /\ state[j] = Leader /\ currentTerm[i] = currentTerm[j] => i = j
==============================================================================
