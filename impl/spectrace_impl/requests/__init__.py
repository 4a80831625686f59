"""A spec's own requests and replies, which its settings file declares.

    settings ─ reading.py ─▶ an `Interface` ─ pending.py ─▶ the step that ends each request
    values.py converts arguments and results; history.py checks them against an object

Nodes, the simulator and the validation of records all use this package, so they agree.
"""
