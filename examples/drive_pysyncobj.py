"""PySyncObj, a Raft library, driven by the shipped spec `pysyncobj`.

The library takes a custom transport and can be ticked by hand. Each server gets a clock of its own,
and its three timeouts are so far apart that a step can trigger just one of them.
"""

import pickle
import tempfile
from unittest import mock

from pysyncobj import SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

from spectrace.testing import Driver, action, on

HEARTBEAT = 1
STEP_DOWN = 1e4
ELECTION = 1e8
NEVER = 1e12
ROLES = ("follower", "candidate", "leading")


class Log(SyncObj):
    @replicated
    def add(self, command):
        pass


class Wire(Transport):
    def __init__(self, name, network):
        super().__init__(None, None, None)
        self.name = name
        self.network = network

    def send(self, node, message):
        self.network.send(node.id, message, sender=self.name)
        return True


def entry(command, index, term):
    is_noop = len(command) == 1
    return {
        "index": index,
        "term": term,
        "cmd": None if is_noop else pickle.loads(command[1:])[1][0],
    }


class Cluster(Driver, spec="pysyncobj", instance="election", faults="crash(Server) <= 1"):
    outputs = ("Work",)
    # These variables show in messages or stay unused. `spectrace check` decides the properties.
    not_checked = (
        *("life", "first", "reached", "loaded", "unmatched", "votes"),
        *("calls", "queue", "requests", "places", "pieces", "piecewise"),
        *("OneLeader", "CommittedAgree", "CommitsWhatMatches", "CommittedStays", "KnowsItself"),
        *("LeaderKeepsTerm", "LaterTermFreesVote", "StartsAsFollower", "StoppedIsIdle"),
    )
    # The spec's parameters switch these off: clients, snapshots, and servers killed in a tick.
    skip = (
        *("Start", "Stop", "Serve", "HandOn", "Refuse", "TakeCall", "Answer"),
        *("ApplyCommand", "ApplyCommandResponse"),
        *("Load", "Compact", "Part", "SendPiece", "Piece", "Snapshot"),
        *("Take", "Utter", "UtterPiece", "UtterSnapshot", "UtterCommand", "UtterAnswer"),
        "refused",  # only the bound on the length of the log refuses a message
    )

    def setup(self):
        self.folder = tempfile.TemporaryDirectory()
        self.clocks = dict.fromkeys(self.sort("Server"), 0)
        self.patch = mock.patch("pysyncobj.syncobj.monotonicTime", lambda: self.clocks[self.active])
        self.patch.start()
        self.servers = {}
        self.wires = {}
        for server in self.clocks:
            self.start(server)

    def teardown(self):
        for server in self.servers.values():
            server.destroy()
        self.patch.stop()
        self.folder.cleanup()

    def start(self, server):
        self.active = server
        self.wires[server] = Wire(server, self.network)
        settings = SyncObjConf(
            autoTick=False,
            journalFile=f"{self.folder.name}/{server}",
            appendEntriesPeriod=HEARTBEAT,
            leaderFallbackTimeout=STEP_DOWN,
            raftMinTimeout=ELECTION / 2,
            raftMaxTimeout=ELECTION,
            connectionTimeout=NEVER,
            logCompactionMinTime=NEVER,
        )
        others = [Node(name) for name in self.clocks if name != server]
        self.servers[server] = Log(Node(server), others, settings, transport=self.wires[server])

    def connect(self, server, peers):
        self.active = server
        for peer in self.clocks.keys() - {server}:
            wire = self.wires[server]
            (wire._onNodeConnected if peer in peers else wire._onNodeDisconnected)(Node(peer))

    def wait(self, server, seconds, peers=()):
        self.connect(server, peers)
        self.clocks[server] += seconds * 1.01
        self.servers[server].doTick()

    @action
    def Elect(self, server):
        self.wait(server, ELECTION, self.clocks)

    @action
    def Replicate(self, server, to):
        self.wait(server, HEARTBEAT, to)

    @action
    def StepDown(self, server):
        self.wait(server, STEP_DOWN)

    @action
    def Append(self, server, cmd, handed):
        self.servers[server].add(cmd)
        self.wait(server, 0)

    @on("RequestVote", "ResponseVote", "AppendEntries", "NextIndex")
    def deliver(self, to, message, sender):
        self.connect(to, self.clocks)
        self.wires[to]._onMessageReceived(Node(sender), message)
        self.wait(to, 0)
        self.did("Work", to)  # every tick commits and applies what it can

    def crash(self, server):
        self.servers[server].destroy()

    def restart(self, server):
        self.start(server)
        self.wait(server, 0)
        self.did("Work", server)

    def translate(self, m):
        match m["type"]:
            case "request_vote":
                return ("RequestVote", m["term"], m["last_log_index"], m["last_log_term"])
            case "response_vote":
                return ("ResponseVote", m["term"])
            case "next_node_idx":
                return ("NextIndex", m["next_node_idx"], m["reset"], m["success"])
            case "append_entries":
                entries = [entry(*e) for e in m["entries"]]
                previous = (m["prevLogIdx"], m["prevLogTerm"])
                return ("AppendEntries", m["term"], m["commit_index"], entries, *previous)
        raise AssertionError(f"unexpected message: {m}")

    def observe(self):
        states = {name: self.describe(server) for name, server in self.servers.items()}
        return {
            variable: {name: state[variable] for name, state in states.items()}
            for variable in states[self.active]
        }

    def describe(self, server):
        status = server.getStatus()
        return {
            "term": status["raft_term"],
            "role": ROLES[status["state"]],
            "leader": status["leader"] and status["leader"].id,
            "commit": status["commit_idx"],
            "applied": status["last_applied"],
            "next_index": {p: status.get(f"next_node_idx_server_{p}", ...) for p in self.servers},
            "match_index": {p: status.get(f"match_idx_server_{p}", ...) for p in self.servers},
            "vote": server._SyncObj__votedForNodeId,
            "log": [entry(*stored) for stored in server._SyncObj__raftLog[:]],
        }
