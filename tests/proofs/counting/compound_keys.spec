protocol compound_keys
    "A token travels between clients and a server, whose identity is `none`."
sort Client
var has: map Client? -> bool = {p: p == none for p in Party}
var wire: map Link -> bool = {l: false for l in Link}
type Party = Client?
type Link = (Party, Party)
action Give(a: Party, b: Party)
    require has[a]
    has[a] := false
    wire[(a, b)] := true
action Take(a: Party, b: Party)
    require wire[(a, b)]
    wire[(a, b)] := false
    has[b] := true
invariant One: forall a, b: Party. has[a] and has[b] implies a == b
instance two: Client = 2
