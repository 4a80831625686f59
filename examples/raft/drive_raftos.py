"""raftos 0.2.6 under the properties of the shipped `raft`. Run it with --code-leads."""

import asyncio
import tempfile
from types import SimpleNamespace

import raftos
from raftos.serializers import JSONSerializer
from raftos.state import State

from spectrace.testing import Driver, action, on

asyncio.futures.InvalidStateError = asyncio.InvalidStateError  # raftos is older than Python 3.8


class Raftos(Driver, spec="raft", instance="values"):
    skip = ("Timeout", "duplication")  # its own timers start the elections

    def setup(self):
        self.folder = tempfile.TemporaryDirectory()
        raftos.configure({"log_path": self.folder.name, "serializer": JSONSerializer})
        self.nodes = {name: State(self.make_server(name)) for name in self.sort("Server")}
        for node in self.nodes.values():
            node.start()

    def teardown(self):
        self.folder.cleanup()

    def make_server(self, name):  # in place of the library's UDP server
        async def send(data, to):
            host = to.split(":")[0] if isinstance(to, str) else to[0]
            self.network.send(host, {**data, "sender": (name, 1)}, sender=name)

        server = SimpleNamespace(host=name, port=1, send=send, loop=asyncio.get_running_loop())
        server.cluster = [(other, 1) for other in self.sort("Server") if other != name]
        server.cluster_count = len(server.cluster)
        server.broadcast = lambda data: [self.spawn(send(data, to)) for to in server.cluster]
        return server

    @action
    def ClientRequest(self, server, v):
        self.spawn(self.nodes[server].state.execute_command({"x": v}))

    @on("*")
    def deliver(self, to, message):
        # Without this default, the first failure is a KeyError on the refusal of a stale leader.
        self.nodes[to].request_handler({"request_id": None, **message})

    def observe(self):
        nodes = self.nodes.items()
        return {
            "currentTerm": {n: x.storage.term for n, x in nodes},
            "role": {n: type(x.state).__name__.lower() for n, x in nodes},
            "log": {n: [(e["term"], e["command"]["x"]) for e in x.log.cache] for n, x in nodes},
            "commitIndex": {n: x.log.commit_index for n, x in nodes},
        }
