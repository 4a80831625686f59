# Source (from memory): Monzo's post-mortem of 29 July 2019. New Cassandra servers took
# over ranges before they had the data. This is one range, with one owner at a time.
protocol empty_bootstrap

network set

sort Node, Row
param seed: Node
param moves: int
param stream_first: bool = true
assume moves >= 1

type Epoch = 0..moves

message Assign(epoch: Epoch, source: Node)
message Fetch(epoch: Epoch)
message Stream(epoch: Epoch, rows: set[Row])
message Joined(epoch: Epoch)
message Insert(row: Row)
message Inserted(row: Row)
message Select(row: Row)
message Result(row: Row, found: bool)

single process Ring
    var version: Epoch = 0
    var owner: Node = seed
    var moving: bool = false

    action Move(n: Node)
        require not moving and n != owner and version < moves
        version += 1
        moving := true
        send Assign(version, owner) to n

    on Joined(e) from n
        require moving and e == version
        owner := n
        moving := false

process Node
    var epoch: Epoch = 0
    var serving: bool = self == seed
    var joining: bool = false
    var rows: set[Row] = {}

    on Assign(e, source)
        require e > epoch
        epoch := e
        joining := true
        serving := not stream_first
        send Fetch(e) to source

    on Fetch(e) from n
        require serving and e > epoch
        serving := false
        send Stream(e, rows) to n
        rows := {}

    on Stream(e, data)
        require joining and e == epoch
        rows += data
        joining := false
        serving := true
        send Joined(e)

    on Insert(r)
        require serving
        rows += {r}
        send Inserted(r)

    on Select(r)
        require serving
        send Result(r, r in rows)

single process Ledger
    var saved: set[Row] = {}
    var missing: set[Row] = {}

    action Save(r: Row)
        send Insert(r)

    on Inserted(r)
        saved += {r}

    action Load(r: Row)
        require r in saved
        send Select(r)

    on Result(r, found)
        if not found
            missing += {r}

invariant NoMissingRow: missing == {}

terminal: true

instance good: Node = 2, Row = 2, moves = 2
    expect holds

instance flawed: Node = 2, Row = 2, moves = 2, stream_first = false
    expect violates NoMissingRow
