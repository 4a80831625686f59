# A configuration store in which clients poll keys and save them on condition that their revision is current.
# The log omits revisions and contents, so it does not show whether a save changed anything and made a new revision.
# The planted bug accepts a save from a client whose revision is out of date.
protocol config_store

sort Client, Key
type Content = 0..3

var revision: map Key -> int = {k: 1 for k in Key}
var content: map Key -> Content = {k: 0 for k in Key}
var seen: map Client -> map Key -> int = {c: {k: 0 for k in Key} for c in Client}

action Fetch(c: Client, k: Key)
    require seen[c][k] != revision[k]
    seen[c][k] := revision[k]

action NotModified(c: Client, k: Key)
    require seen[c][k] == revision[k]

action Save(c: Client, k: Key, body: Content)
    require seen[c][k] == revision[k]
    if body != content[k]
        content[k] := body
        revision[k] += 1
        seen[c][k] := revision[k]

action Conflict(c: Client, k: Key)
    require seen[c][k] != revision[k]

invariant NobodyIsAhead: forall c: Client. forall k: Key. seen[c][k] <= revision[k]

instance small: Client = 2, Key = 1
    bound forall k: Key. revision[k] <= 3
