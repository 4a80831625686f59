protocol oneflight

param limit: int = 1

network tcp
message Req
message Resp

single process App
    dials Api

    var waiting: bool = false
    var done: bool = false

    fair action Call
        require not waiting and not done
        waiting := true
        send Req

    action Timeout
        require waiting
        waiting := false
        close Api

    fair on Resp
        done := true
        waiting := false

    fair on disconnect(Api)
        waiting := false

single process Api
    var served: bool = false

    fair on Req
        served := true
        send Resp

invariant Few: len(sent Req) <= limit
terminal: done

instance one: limit = 1
    expect violates Few
instance four: limit = 4
    expect violates Few
