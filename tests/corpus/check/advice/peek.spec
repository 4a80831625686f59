protocol peek
sort Replica
message Write(v: 0..3)
single process Primary
    var value: 0..3 = 0
    action Put
        value += 1
        send Write(value)
process Replica
    var copy: 0..3 = 0
    on Write(v)
        copy := v
invariant Behind: forall r: Replica. copy <= value
instance two: Replica = 2
