"""A whole cluster in one thread: nodes, network, disks, clocks, faults and clients, all determined
by a seed.

`simulator` runs it; `shadow` checks it against the spec; `bugs` breaks it on purpose. `driver`
makes nodes repeat behaviours of the spec instead.
"""
