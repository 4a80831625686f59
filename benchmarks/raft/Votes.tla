-------------------------------- MODULE Votes --------------------------------
\* A complete inductive invariant, for a proof without --find-lemmas.
EXTENDS Elections_lemmas

IsVote(m) == m.mtype = RequestVoteResponse /\ m.mvoteGranted
Counts(i, j) == state[i] # Follower /\ j \in votesGranted[i]

\* As long as the voter is in that term, it remembers its vote.
HasVoted(voter, term, candidate) ==
    /\ term <= currentTerm[voter]
    /\ term = currentTerm[voter] => votedFor[voter] = candidate

LemmaQuorum == \A i \in Server : state[i] = Leader => votesGranted[i] \in Quorum

LemmaSent == \A m \in DOMAIN messages : IsVote(m) => HasVoted(m.msource, m.mterm, m.mdest)

LemmaCounted == \A i, j \in Server : Counts(i, j) => HasVoted(j, currentTerm[i], i)

\* A server votes once in a term, wherever its votes are now.
LemmaBothSent ==
    \A m, n \in DOMAIN messages :
        IsVote(m) /\ IsVote(n) /\ m.msource = n.msource /\ m.mterm = n.mterm => m.mdest = n.mdest

LemmaSentAndCounted ==
    \A m \in DOMAIN messages, i \in Server :
        IsVote(m) /\ Counts(i, m.msource) /\ currentTerm[i] = m.mterm => i = m.mdest

LemmaBothCounted ==
    \A i, j, k \in Server :
        Counts(i, k) /\ Counts(j, k) /\ currentTerm[i] = currentTerm[j] => i = j
==============================================================================
