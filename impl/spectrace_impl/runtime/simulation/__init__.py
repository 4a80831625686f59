"""A whole cluster in one thread: nodes, network, disks, clocks, faults and clients.

A seed determines the run. `simulator` runs it, with the network of `transport`. `shadow` checks it
against the spec, `recovery` ends its faults, `progress` reports a stall, and `bugs` breaks it on
purpose. Before it, `exploration` has the checker look for a failure, which the nodes then `replay`.
If it is a deadlock or a lasso, `hangs` lets them go on.
"""
