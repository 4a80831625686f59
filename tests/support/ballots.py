"""Paxos and the election of Raft, as specs and as code that uses nothing of spectrace.

The code can leave out any one of its checks, and either drops early messages or keeps them.
"""

PAXOS = """protocol ballots
type Proposer = 0..1
type Acceptor = 0..2
type Ballot = 0..3
record Vote(bal: Ballot, val: Proposer)
network {network}
message Prepare(bal: Ballot)
message Promise(acc: Acceptor, bal: Ballot, vote: Vote?)
message Accept(bal: Ballot, val: Proposer)
message Accepted(acc: Acceptor, bal: Ballot)
process Proposer
    var ballot: Ballot = 0
    var promises: set[Acceptor] = {{}}
    var best: Vote? = none
    var accepts: set[Acceptor] = {{}}
    action Begin
        let b = self + 1 if ballot == 0 else ballot + 2
        require b in Ballot
        ballot := b
        promises := {{}}
        best := none
        accepts := {{}}
        send Prepare(b)
    on Promise(acc, bal, vote)
        {stale} bal < ballot
        require bal == ballot and acc not in promises
        promises += {{acc}}
        if vote != none and (best == none or the(vote).bal > the(best).bal)
            best := vote
        if len(promises) == 2
            send Accept(ballot, self if best == none else the(best).val)
    on Accepted(acc, bal)
        require bal == ballot
        accepts += {{acc}}
process Acceptor
    var promised: Ballot = 0
    var vote: Vote? = none
    on Prepare(bal)
        {stale} bal <= promised
        promised := bal
        send Promise(self, bal, vote) to (bal + 1) % 2
    on Accept(bal, val)
        {stale} bal < promised
        require bal == promised
        vote := Vote(bal, val)
        send Accepted(self, bal) to (bal + 1) % 2
terminal: true
"""

ELECTION = """protocol election
type Server = 0..2
type Term = 0..2
network {network}
message Request(term: Term, candidate: Server)
message Grant(term: Term, voter: Server)
message Heartbeat(term: Term, server: Server)
process Server
    var term: Term = 0
    var voted: Server? = none
    var votes: set[Server] = {{}}
    var leader: Server? = none
    action Begin
        require term < 2 and self < 2
        term += 1
        voted := self
        votes := {{self}}
        leader := none
        send Request(term, self)
    on Request(t, c)
        {stale} t < term
        require t > term or voted == c and c != self
        if t > term
            votes := {{}}
            leader := none
        term := t
        voted := c
        send Grant(t, self) to c
    on Grant(t, v)
        {stale} t < term
        require t == term and len(votes) == 1
        votes += {{v}}
        send Heartbeat(t, self)
    on Heartbeat(t, s)
        {stale} t < term
        require t == term
        leader := s
terminal: true
"""


def write_spec(folder, protocol, network):
    """network: that of the spec, or "discard" for a set from which stale messages are removed."""
    text = {"paxos": PAXOS, "election": ELECTION}[protocol]
    is_set = network == "discard"
    stale = "discard" if is_set else "require not"
    path = folder / f"{protocol}_{network}.spec"
    path.write_text(text.format(network="set" if is_set else network, stale=stale))
    return path


class Node:
    """send(to, message) takes None for a broadcast. `without`: the check that is left out."""

    def __init__(self, me, send, without=None, keeps=False):
        self.me = me
        self.send = send
        self.without = without
        self.keeps = keeps
        self.early = []

    def fails(self, check, condition):
        return not condition and check != self.without

    def handle(self, message):
        fields = {name: value for name, value in message.items() if name != "type"}
        getattr(self, f"on_{message['type'].lower()}")(**fields)

    def postpone(self, message):
        if self.keeps:
            self.early.append(message)

    def retry(self):
        early, self.early = self.early, []
        for message in early:
            self.handle(message)


class Proposer(Node):
    VARIABLES = ("ballot", "promises", "best", "accepts")
    ballot = 0
    promises = accepts = frozenset()
    best = None

    def can_begin(self):
        return self.ballot < 2

    def begin(self):
        self.ballot = self.ballot + 2 if self.ballot else self.me + 1
        self.promises = self.accepts = frozenset()
        self.best = None
        self.send(None, {"type": "Prepare", "bal": self.ballot})

    def on_promise(self, acc, bal, vote):
        if self.fails("promise", bal == self.ballot) or acc in self.promises:
            return
        self.promises |= {acc}
        if vote and (not self.best or vote["bal"] > self.best["bal"]):
            self.best = vote
        if len(self.promises) == 2:
            value = self.best["val"] if self.best else self.me
            self.send(None, {"type": "Accept", "bal": self.ballot, "val": value})

    def on_accepted(self, acc, bal):
        if not self.fails("accepted", bal == self.ballot):
            self.accepts |= {acc}


class Acceptor(Node):
    VARIABLES = ("promised", "vote")
    promised = 0
    vote = None

    def on_prepare(self, bal):
        if self.fails("prepare", bal > self.promised):
            return
        self.promised = bal
        self.send((bal + 1) % 2, {"type": "Promise", "acc": self.me, "bal": bal, "vote": self.vote})
        self.retry()

    def on_accept(self, bal, val):
        if self.fails("old accept", bal >= self.promised):
            return
        if self.fails("early accept", bal <= self.promised):
            self.postpone({"type": "Accept", "bal": bal, "val": val})
            return
        self.vote = {"bal": bal, "val": val}
        self.send((bal + 1) % 2, {"type": "Accepted", "acc": self.me, "bal": bal})


class Server(Node):
    VARIABLES = ("term", "voted", "votes", "leader")
    term = 0
    voted = leader = None
    votes = frozenset()

    def can_begin(self):
        return self.term < 2 and self.me < 2

    def begin(self):
        self.term += 1
        self.voted = self.me
        self.votes = frozenset([self.me])
        self.leader = None
        self.send(None, {"type": "Request", "term": self.term, "candidate": self.me})
        self.retry()

    def on_request(self, term, candidate):
        if self.fails("request", term >= self.term) or candidate == self.me:
            return
        if term == self.term and self.fails("one vote", self.voted == candidate):
            return
        if term > self.term:
            self.term = term
            self.votes = frozenset()
            self.leader = None
        self.voted = candidate
        self.send(candidate, {"type": "Grant", "term": term, "voter": self.me})
        self.retry()

    def on_grant(self, term, voter):
        if self.fails("grant", term == self.term) or len(self.votes) != 1:
            return
        self.votes |= {voter}
        self.send(None, {"type": "Heartbeat", "term": self.term, "server": self.me})

    def on_heartbeat(self, term, server):
        if self.fails("old heartbeat", term >= self.term):
            return
        if self.fails("early heartbeat", term <= self.term):
            self.postpone({"type": "Heartbeat", "term": term, "server": server})
            return
        self.leader = server


# The classes of a protocol, with how many nodes each has and the messages that it handles.
NODES = {
    "paxos": {Proposer: (2, ("Promise", "Accepted")), Acceptor: (3, ("Prepare", "Accept"))},
    "election": {Server: (3, ("Request", "Grant", "Heartbeat"))},
}
CHECKS = {
    "paxos": ("prepare", "promise", "old accept", "early accept", "accepted"),
    "election": ("request", "one vote", "grant", "old heartbeat", "early heartbeat"),
}
