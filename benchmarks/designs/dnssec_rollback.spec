# Source (from memory): Slack's report on its DNSSEC rollout of 30 September 2021.
# Signing was turned off while resolvers still had the DS record in their caches.
protocol dnssec_rollback

network bag

sort Resolver
param ttl: int
param horizon: int
param wait_for_ttl: bool = true
assume ttl >= 1 and horizon >= 1

type Time = 0..horizon  # the registry's clock; answers carry it
enum Stage = plain, publishing, secure, withdrawing, draining, reverted
enum Lookup = idle, at_parent, ready, at_zone

message SetDS(present: bool)
message Changed(present: bool, time: Time)
message Clock(time: Time)
message AskDS
message DS(present: bool, time: Time)
message Query
message Answer(signed: bool, time: Time)

single process Registry
    var now: Time = 0
    var published: bool = false

    action Tick
        require now < horizon
        now += 1
        send Clock(now)

    on SetDS(present)
        published := present
        send Changed(present, now)

    on AskDS from r
        send DS(published, now) to r

single process Zone
    var stage: Stage = plain
    var clock: Time = 0
    var withdrawn: Time = 0

    on Clock(t)
        clock := max(clock, t)

    action Sign
        require stage == plain
        stage := publishing
        send SetDS(true)

    action RollBack
        require stage == secure
        stage := withdrawing
        send SetDS(false)

    on Changed(present, t)
        if present
            stage := secure
        else
            stage := draining
            withdrawn := t

    action StopSigning
        require stage == draining
        require clock >= withdrawn + ttl or not wait_for_ttl
        stage := reverted

    on Query from r
        send Answer(stage != plain and stage != reverted, clock) to r

process Resolver
    var lookup: Lookup = idle
    var has_ds: bool = false
    var fetched: Time = 0
    var servfail: bool = false

    action Refresh
        require lookup == idle
        lookup := at_parent
        send AskDS

    on DS(present, t)
        has_ds := present
        fetched := t
        lookup := ready

    action Resolve
        require lookup == ready
        lookup := at_zone
        send Query

    on Answer(signed, t)
        if t >= fetched + ttl
            lookup := idle
        else
            servfail := has_ds and not signed
            lookup := ready

invariant NameResolves: forall r: Resolver. not servfail[r]

terminal: true

instance good: Resolver = 2, ttl = 1, horizon = 2, fault loss <= 1
    expect holds

instance flawed: Resolver = 2, ttl = 1, horizon = 2, fault loss <= 1, wait_for_ttl = false
    expect violates NameResolves
