protocol outbox_counters
    "Only the offsets of an outbox, in global variables."
var written: int = 0
var relayed: int = 0
var committed: int = 0
var wire: set[int] = {}
var consumed: int = 0
var effects: int = 0
action Write
    written += 1
action Relay
    require relayed < written
    relayed += 1
    wire += {relayed}
action Consume
    choose n in wire where n == consumed + 1
    consumed := n
    effects += 1
action Commit
    require committed < consumed
    committed += 1
action Crash
    relayed := committed
invariant NoPhantom: effects <= written
invariant NothingLost: committed <= effects
instance small: bound written <= 3
