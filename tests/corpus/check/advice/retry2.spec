protocol retry
sort Client
message Req
message Resp
process Client
    var waiting: bool = false
    action Call
        require not waiting
        waiting := true
        send Req
    on Resp
        waiting := false
single process Server
    on Req from c
        send Resp to c
liveness Answered: forall c: Client. waiting[c] leads_to not waiting[c]
instance two: Client = 2
