"""Executes a spec as a cluster of nodes, real or simulated, for `spectrace run`.

Each identity of each `process` in the spec becomes a node, which runs that process's actions and
message handlers. Nothing here depends on a particular protocol.

    protocol, plan, core, wire   what each node needs, real or simulated
    run_file, detector           the settings in NAME.run.toml, and failure detectors in Python
    serving                      the requests of clients that these settings declare, at one node
    node/                        a real node: TCP, SQLite, timers; `Node` in embedded.py
    folder, cluster              the folder of a real cluster, and its processes
    membership, handshake        who belongs to a real cluster, and how they prove it
    simulation/                  all nodes in one thread: seeded network, disks, clocks and faults
    store/                       the replicated key-value store, and locks on top of it
    records/                     the record of a run: an NDJSON log that `validate` can check

A node, real or simulated, persists the changes of a step (`Ready`), then sends its messages, then
takes the next step.
"""
