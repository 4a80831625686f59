"""Distributes a search, or independent calls, over several machines with Ray.

In a search each machine runs a worker (worker.py) that owns one hash partition of the states, its
*share* (share.py). A coordinator (search.py) takes all shares through each level in lockstep.
"""
