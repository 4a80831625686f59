# Source (from memory): Terraform's reports of stale state from the S3 backend, which led
# to a digest in the DynamoDB lock table. A serial number stands for the digest here.
protocol state_digest

network set

sort Runner, Resource
param runs: int
param check_digest: bool = true
assume runs >= 1

type Serial = 0..runs
enum Phase = idle, locking, reading, writing

message Lock(after: Serial)
message Locked(ticket: Serial, digest: Serial)
message Unlock(ticket: Serial)
message Get
message State(serial: Serial, resources: set[Resource])
message Put(serial: Serial, resources: set[Resource])
message Stored(serial: Serial)

ghost applied: set[Resource] = {}

single process LockTable
    var holder: Runner? = none
    var issued: Serial = 0
    var digest: Serial = 0
    var granted: map Runner -> Serial = {r: 0 for r in Runner}

    on Lock(previous) from r
        require holder == none and issued < runs and previous == granted[r]
        holder := r
        issued += 1
        granted[r] := issued
        send Locked(issued, digest) to r

    on Unlock(t)
        require t == issued
        digest := t
        holder := none

single process Bucket
    var newest: Serial = 0
    var content: set[Resource] = {}

    on Get from r  # an old reply stands for an eventually consistent read
        send State(newest, content) to r

    on Put(n, items) from r
        require n > newest
        newest := n
        content := items
        send Stored(n) to r

process Runner
    var phase: Phase = idle
    var ticket: Serial = 0
    var expected: Serial = 0
    var adding: Resource? = none

    action Apply(x: Resource)
        require phase == idle
        phase := locking
        adding := x
        send Lock(ticket)

    on Locked(t, d)
        require phase == locking and t > ticket
        ticket := t
        expected := d
        phase := reading
        send Get

    on State(n, items)
        require phase == reading and adding != none
        require n == expected or not check_digest
        phase := writing
        send Put(ticket, items | {adding})

    on Stored(n)
        require phase == writing and n == ticket and adding != none
        applied += {adding}
        adding := none
        phase := idle
        send Unlock(ticket)

invariant NothingForgotten: applied subset content

terminal: true

instance good: Runner = 2, Resource = 2, runs = 2
    expect holds

instance flawed: Runner = 2, Resource = 2, runs = 2, check_digest = false
    expect violates NothingForgotten
