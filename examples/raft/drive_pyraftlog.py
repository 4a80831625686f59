"""pyraftlog 3.0.0 under the properties of the shipped `raft`. Run it with --code-leads.

The library has a thread for each neighbour. They are not started: the actions do their work.
"""

import logging
from types import SimpleNamespace

import pyraftlog
from pyraftlog.state import get_role_name

from spectrace.testing import Driver, action, on

logging.getLogger("pyraftlog").setLevel(logging.CRITICAL + 1)


class Pyraftlog(Driver, spec="raft", instance="values", sizes={"resend": True}):
    skip = ("duplication",)

    def setup(self):
        self.patch_time()
        names = self.sort("Server")
        mode = pyraftlog.NODE_MODE_ACTIVE
        self.nodes = {n: pyraftlog.Node(mode, n, names, pyraftlog.Storage()) for n in names}
        self.transport = SimpleNamespace(publish=self.publish, connected=lambda: names[1:])

    def publish(self, node, message):
        if message:
            self.network.send(message.recipient, message)

    @action
    def Timeout(self, server):
        node = self.nodes[server]
        node.on_timeout_follower(self.transport, node.get_leader() or min(node.neighbours))
        for neighbour in sorted(node.neighbours):
            node.on_timeout_candidate(self.transport, neighbour)

    @action
    def Heartbeat(self, server, p):
        node = self.nodes[server]
        step = node.on_behind_entries if node.state.missing_entries(p) else node.on_timeout_leader
        step(self.transport, p)

    @action
    def ClientRequest(self, server, v):
        self.nodes[server].append_entry(v)

    @on("*")
    def deliver(self, to, message):
        self.publish(self.nodes[to], self.nodes[to].on_message(message))

    def observe(self):
        states = {name: node.state for name, node in self.nodes.items()}.items()
        logs = {n: map(x.log.get, range(1, x.log.index() + 1)) for n, x in states}
        return {
            "currentTerm": {n: x.current_term for n, x in states},
            "role": {n: get_role_name(x.role).lower() for n, x in states},
            "log": {n: [(e.term, e.value) for e in entries] for n, entries in logs.items()},
            "commitIndex": {n: x.commit_index for n, x in states},
        }
