"""Executes the process actions of a spec as the nodes of a cluster.

Nothing here depends on a particular protocol.

    protocol, plan, core, wire   what each node needs, real or simulated
    run_file, detector           the settings of a spec, and those that need Python
    serving                      a spec's own requests at one node
    node/                        a real node: TCP, SQLite, timers; `Node` in embedded.py
    folder, cluster              the folder of a real cluster, and its processes
    membership, handshake        who belongs to a real cluster, and how they prove it
    simulation/                  all nodes in one thread: seeded network, disks, clocks and faults
    store/                       the replicated key-value store, and locks on top of it
    records/                     the NDJSON record of a run

A node, real or simulated, persists the changes of a step (`Ready`), then sends its messages, then
takes the next step.
"""
