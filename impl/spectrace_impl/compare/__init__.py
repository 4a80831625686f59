"""`spectrace compare`: protocols under the same load, on the same machines, network and disks.

api.py plans a simulated run for each protocol, seed and *condition*, such as "the leader stops".
families.py chooses its load (requests.py, own_requests.py or operations.py), and cluster.py injects
the fault and counts the costs. spec.py measures the spec itself. result.py makes the tables, with
the differences that differences.py finds significant.
"""
