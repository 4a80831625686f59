"""The requests that clients can make of a running spec, as its file NAME.run.toml declares them.

A spec has only actions and messages. The settings say which action a node takes for a request, and
which step ends it with a reply. These are called the spec's *own requests*, as opposed to those of
the built-in key-value store.

    settings ─ reading.py ─▶ an `Interface` ─ pending.py ─▶ the step that ends each request
    values.py converts arguments and results; history.py checks that the replies are linearizable

Nodes, the simulator and the validation of records all use this package, so they agree.
"""
