# A container registry stores layers once and lets tags share them, while a collector marks the
# layers of each tag and then sweeps the rest. The flaw, known from the Docker registry, is that
# pushes go on during a collection without protecting their layers, so a tagged image loses one.
protocol registry_gc

sort Client, Tag, Layer
param no_write_barrier: bool = false

enum Phase = resting, listing, marking, sweeping

network bag
message Upload(l: Layer)
message Uploaded(l: Layer)
message PutManifest(t: Tag, layers: set[Layer])
message PushResult
message Begin
message Listing(layers: set[Layer])
message ReadTag(t: Tag)
message Manifest(t: Tag, layers: set[Layer])
message Sweep(layers: set[Layer])
message Swept

single process Registry
    var blobs: set[Layer] = {}
    var manifest: map Tag -> set[Layer] = {t: {} for t in Tag}
    var touched: set[Layer] = {}

    on Upload(l) from c
        blobs += {l}
        send Uploaded(l) to c

    # A manifest with a missing layer is refused.
    on PutManifest(t, layers) from c
        if layers subset blobs
            manifest[t] := layers
            if not no_write_barrier
                touched += layers
        send PushResult to c

    action Untag(t: Tag)
        require manifest[t] != {}
        manifest[t] := {}

    on Begin
        touched := {}
        send Listing(blobs)

    on ReadTag(t)
        send Manifest(t, manifest[t])

    on Sweep(layers)
        blobs -= layers - touched
        send Swept

process Client
    var image: set[Layer] = {}
    var busy: bool = false

    action AddLayer(l: Layer)
        require not busy and l not in image
        busy := true
        send Upload(l)

    on Uploaded(l)
        busy := false
        image += {l}

    action Push(t: Tag)
        require not busy and image != {}
        busy := true
        send PutManifest(t, image)

    on PushResult
        busy := false
        image := {}

single process Collector
    var phase: Phase = resting
    var garbage: set[Layer] = {}
    var unread: set[Tag] = {}

    action Start
        require phase == resting
        phase := listing
        send Begin

    on Listing(layers)
        phase := marking
        garbage := layers
        unread := Tag
        for t in Tag
            send ReadTag(t)

    on Manifest(t, layers)
        garbage -= layers
        unread -= {t}

    action FinishMarking
        require phase == marking and unread == {}
        phase := sweeping
        send Sweep(garbage)
        garbage := {}

    on Swept
        phase := resting

invariant ImagesComplete: forall t: Tag. manifest[t] subset blobs

instance good: Client = 1, Tag = 2, Layer = 2
    expect holds

instance flawed: Client = 1, Tag = 2, Layer = 2, no_write_barrier = true
    expect violates ImagesComplete
