protocol handoff
    "A coordinator moves one shard between workers. A worker loads it, serves it, and flushes its writes before it lets go."

sort Worker
param max_epoch: int = 4
param check_epoch: bool = true              # false: any Released of the owner counts
param answer_early: bool = true             # false: a Revoke that overtakes its Grant is dropped
type Epoch = 0..max_epoch
enum Phase = idle, loading, serving, flushing

network bag
message Grant(e: Epoch)
message Revoke(e: Epoch)
message Released(w: Worker, e: Epoch)

single process Coordinator
    var epoch: Epoch = 0
    var owner: Worker? = none
    var target: Worker? = none

    def grant(w: Worker)
        epoch += 1
        owner := w
        send Grant(epoch) to w

    action Move(w: Worker)
        require target == none and owner != w and epoch < max_epoch
        if owner == none
            grant(w)
        else
            target := w
            send Revoke(epoch) to the(owner)

    fair on Released(w, e)
        if target != none and w == owner and (e == epoch or not check_epoch)
            grant(the(target))
            target := none

process Worker
    var phase: Phase = idle
    var seen: Epoch = 0
    var revoked: bool = false
    var dirty: bool = false

    def release()
        phase := idle
        send Released(self, seen)

    fair on Grant(e)
        if e > seen
            seen := e
            phase := loading

    fair on Revoke(e)
        if e > seen
            if answer_early
                seen := e
                release()
        elif e == seen
            if phase == loading
                revoked := true
            elif phase == serving and dirty
                phase := flushing
            elif phase != flushing
                release()

    fair action Loaded
        require phase == loading
        if revoked
            revoked := false
            release()
        else
            phase := serving

    action Write
        require phase == serving
        dirty := true

    fair action Flushed
        require phase == flushing
        dirty := false
        release()

invariant OneOwner: forall a, b: Worker. phase[a] != idle and phase[b] != idle implies a == b
invariant NothingLost: forall w: Worker. dirty[w] implies phase[w] != idle
liveness MoveEnds: target != none leads_to target == none
terminal: epoch == max_epoch

instance two: Worker = 2, fault duplication <= 1
instance three: Worker = 3, max_epoch = 5, fault duplication <= 2
instance stale: Worker = 2, check_epoch = false, fault duplication <= 1
    expect violates OneOwner
instance overtaken: Worker = 2, answer_early = false
    expect violates MoveEnds
instance logs: Worker = 2, network set
