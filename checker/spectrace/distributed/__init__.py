"""Distributes a search, or independent calls, over several machines with Ray (`--ray`).

In a search each machine runs a worker (worker.py) that owns one hash partition of the states, its
*share* (share.py). A coordinator (search.py) takes all shares through each level in lockstep.

Fast machines thus wait for slow ones, but the result does not depend on their number, and the end
of a level is a consistent checkpoint. Successors are sorted and deduplicated before they are sent,
so they compress well. Small levels stay on one machine, since latency would dominate.

TLA+ has shares of its own (tla/), with the same coordinator and workers.

Specs are sent as pickles. Ray itself uses pickle, so whoever has the cluster's ports and token can
already run code there.

This part extends the search, so it may import the internals of the core.

Tests: python -m pytest tests/distributed
"""
