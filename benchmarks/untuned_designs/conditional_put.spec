# An object store in the style of Google Cloud Storage accepts a write only if it names the current
# generation of the object, so that read-modify-write cycles lose no update. The flaw is that the
# generation starts again after a delete, so an old write can match the object's next incarnation.
protocol conditional_put

sort Client
param max_generation: int
param reuse_generations: bool = false
type Generation = 0..max_generation

network set
message Get
message Object(gen: Generation, content: set[Client])
message Put(if_gen: Generation, content: set[Client])

# The clients whose edit was accepted since the last delete.
ghost accepted: set[Client] = {}

single process Store
    var generation: Generation = 0
    var body: set[Client] = {}

    on Get from c
        send Object(generation, body) to c

    on Put(if_gen, content) from c
        require if_gen == generation and generation < max_generation
        generation += 1
        body := content
        accepted += {c}

    action Delete
        require body != {} and generation < max_generation
        body := {}
        accepted := {}
        generation := 0 if reuse_generations else generation + 1

# Each client adds its own name to the object.
process Client
    var reading: bool = false

    action Read
        require not reading
        reading := true
        send Get

    on Object(gen, content)
        require reading
        reading := false
        send Put(gen, content | {self})

invariant NoLostUpdate: accepted subset body
invariant NothingComesBack: body subset accepted

instance good: Client = 2, max_generation = 4
    expect holds

instance flawed: Client = 2, max_generation = 4, reuse_generations = true
    expect violates NoLostUpdate
