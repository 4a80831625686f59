"""The lock with leases on top of the store. Its clients report grants and expiries."""

import random

from drive_store import run_for, start_cluster

from spectrace.testing import Driver, action
from spectrace_impl.runtime.simulation.clients import LEASE_TIME
from spectrace_impl.runtime.store.locks import acquire


class Lease(Driver, spec="lease.spec"):
    outputs = ("Granted", "Expired")
    not_checked = ("phase",)  # the outputs show it
    bug = None

    def setup(self):
        self.cluster = start_cluster(self.bug)
        self.cluster.clients += [
            self.cluster.make_client(name, self.cluster, random.Random(name), self.take_lock)
            for name in self.sort("Client")
        ]

    def take_lock(self, client):
        lease = yield from acquire("lock", client.name, LEASE_TIME, client.clock)
        self.report_expiries()
        client.lease = lease
        self.did("Granted", client.name)

    def report_expiries(self):
        for client in self.cluster.clients:
            if client.lease and not client.lease.valid(client.clock()):
                client.lease = None
                self.did("Expired", client.name)

    @action
    def Want(self, c):
        next(client for client in self.cluster.clients if client.name == c).begin()

    @action
    def Wait(self):
        run_for(self.cluster, LEASE_TIME / 3)
        self.report_expiries()
