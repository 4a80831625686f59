protocol pbft
    "One request of Practical Byzantine Fault Tolerance (Castro and Liskov, 1999, section 4.2), in one view."

sort Request
param n: int                                        # replicas
param f: int = 1                                    # how many may be Byzantine
param prepares: int = 2 * f                         # matching prepares of backups that make a certificate, besides the pre-prepare
param commits: int = 2 * f + 1                      # matching commits

assume n > 0 and f >= 0

type Replica = 0..n - 1                             # 0 is the primary

network set
message PrePrepare(r: Request)
message Prepare(r: Request)
message Commit(r: Request)

process Replica
    var accepted: Request? = none                   # what the log holds for this view and sequence number
    var prepared_by: set[Replica] = {}
    var prepared: bool = false
    var committed_by: set[Replica] = {}
    var committed: bool = false

    action Start(r: Request)
        require self == 0 and accepted == none
        accepted := r
        send PrePrepare(r)

    # The first pre-prepare of the primary for this view and sequence number counts.
    on PrePrepare(r) from p
        require p == 0 and self != 0 and accepted == none
        accepted := r
        prepared_by := {self}
        send Prepare(r)

    # prepared(m, v, n, i): the pre-prepare, and 2f prepares from different backups that match it.
    on Prepare(r) from b
        require accepted == r and b != 0 and b not in prepared_by and not prepared
        prepared_by += {b}

    action SendCommit
        require not prepared and accepted != none and len(prepared_by) >= prepares
        prepared := true
        prepared_by := {}
        committed_by := {self}
        send Commit(the(accepted))

    # committed-local(m, v, n, i): prepared, and 2f + 1 commits from different replicas, its own included.
    on Commit(r) from b
        require accepted == r and prepared and b not in committed_by and not committed
        committed_by += {b}
        if len(committed_by) >= commits
            committed := true
            committed_by := {}

def loyal = {p for p in Replica if p not in byzantine(Replica)}

# "Ensure that requests are totally ordered within a view": of the replicas that follow the protocol.
invariant Agreement:
    forall p, q in loyal. prepared[p] and prepared[q] implies accepted[p] == accepted[q]
# Committed at one of them means prepared at f + 1 of them, so that every quorum of the next view knows of it.
invariant CommittedIsPrepared:
    (exists p in loyal. committed[p]) implies len({q for q in loyal if prepared[q]}) >= f + 1
# What is committed at a replica stays.
step Final:
    forall p in loyal.
        committed[p] implies committed'[p] and accepted'[p] == accepted[p]
reachable Committed: forall p in loyal. committed[p]
liveness Commits: eventually 0 in byzantine(Replica) or forall p in loyal. committed[p]
terminal: true

instance four: n = 4, Request = 2, fault byzantine(Replica) <= 1
    expect holds
    states 186953 by "TLC"
    orbits 93493 by "TLC with SYMMETRY"
    transitions 1221150 by "TLC"

instance honest: n = 4, Request = 2
    expect holds
    states 7689 by "TLC"
    orbits 3845 by "TLC with SYMMETRY"
    transitions 42078 by "TLC"

# n = 3f, and a replica that waits for the n - f that are sure to answer.
instance three: n = 3, Request = 2, prepares = 1, fault byzantine(Replica) <= 1
    expect violates Agreement
    length 6 by "TLC"

# Certificates of 2f replicas, and of 2f commits.
instance small_prepares: n = 4, Request = 2, prepares = 1, fault byzantine(Replica) <= 1
    expect violates Agreement
    length 6 by "TLC"

instance small_commits: n = 4, Request = 2, commits = 2, fault byzantine(Replica) <= 1
    expect violates CommittedIsPrepared
    length 7 by "TLC"

instance two_traitors: n = 4, Request = 2, fault byzantine(Replica) <= 2
    expect violates CommittedIsPrepared
    length 9 by "TLC"

# A loyal primary gets its request committed; otherwise the next view would.
instance traitor_backup: n = 4, Request = 1, fault byzantine(Replica) <= 1, jointly fair Replica
    asks Commits
    expect holds
    states 14939 by "TLC"

instance three_replicas: n = 3, Request = 1, fault byzantine(Replica) <= 1, jointly fair Replica
    asks Commits
    expect violates Commits
    states 506 by "TLC"

# The paper's certificates are for n = 3f + 1. With more replicas, two need not share a loyal one.
instance five: n = 5, Request = 2, fault byzantine(Replica) <= 1
    bound 0 in byzantine(Replica) and not (sent Prepare from 0 or sent Commit from 0)
    expect violates Agreement
    length 10 by "TLC"
