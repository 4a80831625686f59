protocol queue_srv

param room: int = 2

network tcp
message Job
message Taken

single process Producer
    dials Worker

    var waiting: bool = false

    fair action Submit
        require not waiting
        waiting := true
        send Job

    fair on Taken
        waiting := false
        close

    fair on disconnect(Worker)
        waiting := false

single process Worker
    var jobs: 0..room = 0

    fair on Job
        require jobs < room
        jobs += 1
        send Taken

    fair action Work
        require jobs > 0
        jobs -= 1

liveness Accepted: waiting leads_to not waiting

instance calm: room = 2
    expect holds
instance rough: room = 3, fault disconnect <= 1, fault crash(Worker) <= 1
    expect holds
