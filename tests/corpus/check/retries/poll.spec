protocol poll
    "Workers poll a configuration server, which hangs up after each answer."
sort Worker
param versions: int = 2
param retries: bool = true
network tcp
message Get
message Config(v: 0..versions)
process Worker
    dials Server
    var asking: bool = false
    var have: 0..versions = 0
    fair action Ask
        require not asking
        asking := true
        send Get
    fair on Config(v)
        have := v
        if not retries
            asking := false
            close
    fair on disconnect(Server)
        if retries
            asking := false
single process Server
    durable current: 0..versions = 0
    action Publish
        require current < versions
        current += 1
    fair on Get from w
        send Config(current) to w
        close w
invariant NotAhead: forall w: Worker. have[w] <= current
liveness Converges: forall w: Worker. eventually always have[w] == current
instance two: Worker = 2
instance faulty: Worker = 2, fault disconnect <= 1, fault crash(Server) <= 1
instance three: Worker = 3, versions = 1, fault crash(Worker) <= 1
instance stuck: Worker = 1, retries = false, fault disconnect <= 1
