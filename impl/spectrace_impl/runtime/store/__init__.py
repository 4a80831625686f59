"""A linearizable key-value store on the replicated log of a protocol: the store (kv), locks on top
of it (locks), and a client of a real cluster (client).
"""
