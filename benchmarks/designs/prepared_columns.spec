# Source (from memory): CASSANDRA-10786. After a column was added, one client prepared a
# statement again. The others never noticed, and decoded rows with their old column list.
protocol prepared_columns

network fifo

sort Driver, Node
param alters: int
param compare_metadata: bool = true
assume alters >= 1

type Schema = 0..alters

message Alter(schema: Schema)
message Altered
message Prepare
message Prepared(columns: Schema)
message Execute(columns: Schema)
message Unprepared
message Rows(layout: Schema, metadata: Schema?)

ghost garbled: set[Driver] = {}

single process Migrator
    var target: Schema = 0
    var behind: set[Node] = {}

    action AddColumn
        require behind == {} and target < alters
        target += 1
        behind := Node
        send Alter(target)

    on Altered from n
        behind -= {n}

process Node
    durable schema: Schema = 0
    var cached: bool = false

    on Alter(s)
        schema := s
        cached := false
        send Altered

    on Prepare from d
        cached := true
        send Prepared(schema) to d

    on Execute(c) from d
        if not cached
            send Unprepared to d
        elif compare_metadata and c != schema
            send Rows(schema, schema) to d
        else
            send Rows(schema, none) to d

process Driver
    var columns: Schema? = none
    var busy: bool = false

    action Query(n: Node)
        require not busy
        busy := true
        if columns == none
            send Prepare to n
        else
            send Execute(columns) to n

    on Unprepared from n
        send Prepare to n

    on Prepared(c) from n
        columns := c
        send Execute(c) to n

    on Rows(layout, metadata)
        if metadata != none
            columns := metadata
        if columns != layout
            garbled += {self}
        busy := false

invariant RowsDecodeCorrectly: garbled == {}

terminal: true

instance good: Driver = 2, Node = 2, alters = 1, fault crash(Node) <= 1
    expect holds

instance flawed: Driver = 2, Node = 2, alters = 1, fault crash(Node) <= 1, compare_metadata = false
    expect violates RowsDecodeCorrectly
