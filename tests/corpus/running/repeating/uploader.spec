protocol uploader
    "A phone uploads a file chunk by chunk, and repeats a chunk that is not confirmed."

type Index = 0..1000000
network set
message Chunk(index: Index)
message Got(index: Index)

single process Phone
    var offered: Index = 0
    var confirmed: Index = 0

    action Offer
        require confirmed == offered
        offered += 1
        send Chunk(offered)

    action Resend
        require confirmed < offered
        send Chunk(offered)

    on Got(index)
        discard index <= confirmed
        confirmed := index

single process Cloud
    on Chunk(index)
        send Got(index)

instance one:
