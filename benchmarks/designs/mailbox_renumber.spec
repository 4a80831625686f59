# Source (from memory): OfflineIMAP's reports of UID validity problems, and RFC 4549.
# After an index is rebuilt, a delete that was queued offline may name another mail.
protocol mailbox_renumber

network fifo

sort Client, Mail
param rebuilds: int
param uids: int
param check_validity: bool = true
assume rebuilds >= 0 and uids >= 1

type Validity = 0..rebuilds
type Uid = 1..uids

message Fetch(uid: Uid)
message Fetched(validity: Validity, uid: Uid, mail: Mail?)
message Delete(validity: Validity, uid: Uid)
message Completed

ghost unwanted: set[Mail] = {}

single process Server
    var validity: Validity = 0
    var assigned: 0..uids = 0
    var files: set[Mail] = Mail
    var index: map Uid -> Mail? = {u: none for u in Uid}

    action Scan(m: Mail)
        require m in files and assigned < uids
        require forall u: Uid. index[u] != m
        assigned += 1
        index[assigned] := m

    action Rebuild
        require validity < rebuilds
        validity += 1
        assigned := 0
        index := {u: none for u in Uid}

    on Fetch(u) from c
        send Fetched(validity, u, index[u]) to c

    on Delete(v, u) from c
        let m = index[u]
        if v == validity and m != none
            files -= {m}
            index[u] := none
        send Completed to c

process Client
    durable known: Validity = 0
    durable cache: map Uid -> Mail? = {u: none for u in Uid}
    durable trash: set[Uid] = {}
    var busy: bool = false

    action Sync(u: Uid)
        require not busy and cache[u] == none
        busy := true
        send Fetch(u)

    on Fetched(v, uid, m)
        if v != known and check_validity
            cache := {u: none for u in Uid}
            trash := {}
        known := v
        cache[uid] := m
        busy := false

    action Trash(u: Uid)
        let m = cache[u]
        require m != none
        unwanted += {m}
        trash += {u}
        cache[u] := none

    action Replay(u: Uid)
        require not busy and u in trash
        trash -= {u}
        busy := true
        send Delete(known, u)

    on Completed
        busy := false

invariant OnlyChosenMailDeleted: forall m: Mail. m in files or m in unwanted

terminal: true

instance good: Client = 1, Mail = 2, rebuilds = 1, uids = 2, fault crash(Client) <= 1
    expect holds

instance flawed: Client = 1, Mail = 2, rebuilds = 1, uids = 2, fault crash(Client) <= 1
    check_validity = false
    expect violates OnlyChosenMailDeleted
