protocol lock
sort Client
param careful: bool = true
network bag
message Grant
message Release
single process Server
    var free: bool = true
    action Give(c: Client)
        require free or not careful
        free := false
        send Grant to c
    on Release
        free := true
process Client
    var holds: bool = false
    on Grant
        holds := true
    action Leave
        require holds
        holds := false
        send Release
invariant One: forall a, b: Client. holds[a] and holds[b] implies a == b
instance three: Client = 3
instance careless: Client = 2, careful = false
