protocol li_hudak
    "Coherence of one page of shared virtual memory, with a centralized manager."

# K. Li and P. Hudak, "Memory Coherence in Shared Virtual Memory Systems", ACM TOCS 7(4), 1989:
# the monitor-like centralized manager. Requests queue for the manager's lock.

sort Processor, Value
param first_owner: Processor
param initial: Value
param skip_acks: bool = false  # the flaw: the manager does not wait for its invalidations

enum Access = nil, read, write
record Fault(node: Processor, kind: Access)

network fifo
message Request(kind: Access)
message Invalidate
message Invalidated
message Forward(node: Processor, kind: Access)
message Page(data: Value, kind: Access)
message Confirmation

ghost latest: Value = initial

process Processor
    var access: Access = write if self == first_owner else nil
    var page: Value = initial
    var faulting: bool = false

    action ReadFault
        require access == nil and not faulting
        faulting := true
        send Request(read)

    action WriteFault
        require access != write and not faulting
        faulting := true
        send Request(write)

    action Store(v: Value)
        require access == write
        page := v
        latest := v

    on Invalidate
        access := nil
        send Invalidated

    on Forward(node, kind)
        access := read if kind == read else nil
        send Page(page, kind) to node

    on Page(data, kind)
        page := data
        access := kind
        faulting := false
        send Confirmation

single process Manager
    var owner: Processor = first_owner
    var copy_set: set[Processor] = {}
    var waiting: seq[Fault] = []
    var lock: Fault? = none
    var invalidating: bool = false

    on Request(kind) from p
        waiting += [Fault(p, kind)]

    action Serve
        require lock == none and waiting != []
        let request = waiting[0]
        waiting := waiting[1:]
        lock := request
        if request.kind == read
            copy_set += {request.node}
            send Forward(request.node, read) to owner
        else
            invalidating := true
            for p in copy_set
                send Invalidate to p

    on Invalidated from p
        copy_set -= {p}

    action Transfer
        require invalidating and (copy_set == {} or skip_acks)
        invalidating := false
        send Forward(the(lock).node, write) to owner
        owner := the(lock).node

    on Confirmation
        lock := none

invariant SingleWriter: forall p, q: Processor. p != q and access[p] == write implies access[q] == nil
invariant Coherent: forall p: Processor. access[p] != nil implies page[p] == latest
reachable Shared: latest != initial and forall p: Processor. access[p] == read

instance small: Processor = 3, Value = 2
    expect holds

instance flawed: Processor = 3, Value = 2, skip_acks = true
    expect violates SingleWriter
