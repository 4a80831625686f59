protocol quorum_register
    "A register shared by message passing (Attiya, Bar-Noy and Dolev, 1995), with one writer and quorums."

sort Server, Reader
param writes: int
param read_quorum: int = len(Server) // 2 + 1
param write_quorum: int = len(Server) // 2 + 1
param reads: int = 1                                # of each reader
param write_back: bool = true                       # false: a reader returns what it has seen at once

type Time = 0..writes                               # the time stamp of a write, which stands for what is written
quorum ReadQuorum(q) of Server where len(q) >= read_quorum
quorum WriteQuorum(q) of Server where len(q) >= write_quorum
type Number = 0..reads - 1                          # of a read
enum Phase = before, asking, telling, done

network set
message Store(time: Time)
message Stored(server: Server, time: Time)          # the server has this or something newer
message Query(reader: Reader, number: Number)
message Answer(server: Server, reader: Reader, number: Number, time: Time)

ghost newest: Time = 0                              # the latest value that a finished operation has written or returned

process Server
    durable stored: Time = 0

    on Store(time)
        stored := max(stored, time)
        send Stored(self, time)

    on Query(reader, number)
        send Answer(self, reader, number, stored)

single process Writer
    durable time: Time = 0
    var acks: set[Server] = {}
    var writing: bool = false

    action Write
        require not writing and time + 1 in Time
        time += 1
        writing := true
        acks := {}
        send Store(time)

    on Stored(server, t)
        require writing and t == time
        acks += {server}

    action EndWrite
        require writing and acks in WriteQuorum
        writing := false
        newest := max(newest, time)

process Reader
    var phase: Phase = before
    var seen: Time = 0
    var answers: set[Server] = {}
    durable number: Number = 0
    ghost least: Time = 0                           # what was known to be written when the read began

    action Read
        require phase == before or phase == done and number + 1 < reads
        if phase == done
            number += 1
            seen := 0
        phase := asking
        least := newest
        send Query(self, number)

    # Late answers to the read before do not count.
    on restart
        number := min(number + 1, reads - 1)

    on Answer(server, reader, n, t)
        require reader == self and n == number and phase == asking
        answers += {server}
        seen := max(seen, t)

    action Tell
        require write_back and phase == asking and answers in ReadQuorum
        phase := telling
        answers := {}
        send Store(seen)

    on Stored(server, t)
        require phase == telling and t == seen
        answers += {server}

    action EndRead
        require (phase == telling and answers in WriteQuorum)
            or (not write_back and phase == asking and answers in ReadQuorum)
        phase := done
        answers := {}
        newest := max(newest, seen)

# No read returns less than what a write or read before it has written or returned.
invariant Atomic: forall r: Reader. phase[r] == done implies least[r] <= seen[r]
reachable ReadsNew: writes == 0 or exists r: Reader. phase[r] == done and seen[r] > 0
liveness Returns: forall r: Reader. phase[r] == asking leads_to phase[r] == done

instance small: Server = 3, Reader = 1, writes = 1
    expect holds
    states 37156 by "TLC"
    orbits 7085 by "TLC with SYMMETRY"
    transitions 455844 by "TLC"

instance two_readers: Server = 2, Reader = 2, writes = 1, read_quorum = 1, write_quorum = 2
    expect holds
    states 284437 by "TLC"
    orbits 72192 by "TLC with SYMMETRY"
    transitions 3692419 by "TLC"

instance stale: Server = 3, Reader = 1, writes = 1, read_quorum = 1, write_quorum = 2
    expect violates Atomic
    length 15 by "TLC"

instance inversion: Server = 2, Reader = 2, writes = 1, read_quorum = 1, write_quorum = 2, write_back = false
    expect violates Atomic
    length 10 by "TLC"

# An operation ends as long as a majority of the servers answers.
instance one_stops: Server = 3, Reader = 1, writes = 0, fault stop(Server) <= 1, fair Server, fair Reader
    asks Returns
    not_checked "Write", not_checked "EndWrite"
    expect holds
    states 608 by "TLC"

instance two_stop: Server = 3, Reader = 1, writes = 0, fault stop(Server) <= 2, fair Server, fair Reader
    asks Returns
    expect violates Returns
    states 1064 by "TLC"

instance reads_again: Server = 2, Reader = 1, writes = 1, reads = 2
    expect holds
    states 4303 by "TLC"

instance forgetful: Server = 3, Reader = 1, writes = 1, fault crash(Server) <= 1, volatile stored
    expect violates Atomic
    length 18 by "TLC"

# A second write, and a reader that crashes. The bound keeps the numbers of its reads distinct.
instance writes_again: Server = 1, Reader = 1, writes = 2, reads = 3, fault crash(Reader) <= 1
    bound forall r: Reader. number[r] < reads - 1
    expect holds
    states 6700 by "TLC"
