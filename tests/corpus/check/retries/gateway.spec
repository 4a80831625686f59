protocol gateway
    "A browser retries through a proxy, which opens one upstream connection per request."
param impatient: bool = false
network tcp
message Req
message Resp
message Fetch
message Data
single process Browser
    dials Proxy
    var waiting: bool = false
    var got: bool = false
    fair action Load
        require not waiting
        waiting := true
        got := false
        send Req
    action Abort
        require impatient and waiting
        waiting := false
        close Proxy
    fair on Resp
        got := true
        waiting := false
        close
    fair on disconnect(Proxy)
        waiting := false
single process Proxy
    dials Origin
    var fetching: bool = false
    fair on Req
        if not fetching
            fetching := true
            send Fetch
    fair on Data
        fetching := false
        send Resp
        close Origin
    fair on disconnect(Origin)
        if fetching
            send Fetch
single process Origin
    ghost served: bool = false
    fair on Fetch
        served := true
        send Data
invariant Real: got implies served
liveness Loads: always eventually got
recoverable CanLoad: got
instance calm: fault crash(Origin) <= 1
    asks Loads
instance hasty: impatient = true
    asks CanLoad
