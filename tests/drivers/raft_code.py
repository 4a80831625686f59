"""A Raft with its own messages and timers, which takes other steps than the shipped spec."""

import asyncio
import random

from spectrace.testing import Driver, action, on

BUGS = ("forgets_vote", "any_log", "truncates", "old_votes", "commits_old_terms")


class Peer:
    def __init__(self, name, others, send, bug, old=None):
        self.name, self.others, self.transmit, self.bug = name, others, send, bug
        self.term, self.vote, self.log = (old.term, old.vote, old.log) if old else (0, None, [])
        if bug == "forgets_vote":
            self.vote = None
        self.role, self.commit, self.timer = "follower", 0, None
        self.set_timer()

    def send(self, to, *fields):
        self.transmit(to, (*fields, self.name, self.term))

    def set_timer(self):
        if self.timer:
            self.timer.cancel()
        delay = 0.5 if self.role == "leader" else random.uniform(1, 2)
        self.timer = asyncio.get_running_loop().call_later(delay, self.expire)

    def expire(self):
        if self.role != "leader":
            self.term += 1
            self.role, self.vote = "candidate", self.name
        for other in self.others:
            if self.role == "leader":
                self.replicate(other)
            else:
                self.send(other, "ask", self.position(len(self.log)))
        self.set_timer()

    def position(self, length):
        return self.log[length - 1][0] if length else 0, length

    def replicate(self, other):
        start = self.next[other]
        self.send(other, "append", self.position(start), self.log[start : start + 2], self.commit)

    def receive(self, message):
        kind, *fields, sender, term = message
        if term > self.term:
            self.term, self.vote, self.role = term, None, "follower"
        if term == self.term or (self.bug, kind) == ("old_votes", "grant"):
            getattr(self, kind)(sender, *fields)

    def ask(self, sender, last):
        is_current = last >= self.position(len(self.log)) or self.bug == "any_log"
        if is_current and self.vote in (None, sender):
            self.vote = sender
            self.send(sender, "grant")
            self.set_timer()

    def grant(self, sender):
        if self.role == "candidate":
            self.role = "leader"  # one of two others makes a majority
            self.next = dict.fromkeys(self.others, len(self.log))
            self.expire()

    def append(self, sender, previous, entries, commit):
        self.role = "follower"
        self.set_timer()
        start = previous[1]
        if start > len(self.log) or self.position(start) != previous:
            self.send(sender, "refuse", min(start - 1, len(self.log)))
            return
        end = start + len(entries)
        if self.log[start:end] != entries or self.bug == "truncates":
            self.log[start:] = entries
        self.commit = max(self.commit, min(commit, end))
        self.send(sender, "confirm", end)

    def refuse(self, sender, length):
        if self.role == "leader":
            self.next[sender] = length
            self.replicate(sender)

    def confirm(self, sender, length):
        if self.role == "leader":
            self.next[sender] = length
            if self.position(length)[0] == self.term or self.bug == "commits_old_terms":
                self.commit = max(self.commit, length)
            if length < len(self.log):
                self.replicate(sender)


class Peers(Driver, spec="raft", instance="values", faults="crash(Server) <= 2"):
    skip = ("Timeout", "FreshReads")
    _bug = None

    def setup(self):
        self.peers, self.committed, self.committed_in = {}, [], 0
        for name in self.sort("Server"):
            with self.running_as(name):
                self.restart(name)

    def restart(self, name):
        others = [other for other in self.sort("Server") if other != name]
        self.peers[name] = Peer(name, others, self.network.send, self._bug, self.peers.get(name))

    @action
    def ClientRequest(self, server, v):
        self.peers[server].log.append((self.peers[server].term, v))

    @on("*")
    def deliver(self, to, message):
        peer = self.peers[to]
        peer.receive(message)
        if peer.commit > len(self.committed):
            self.committed += peer.log[len(self.committed) : peer.commit]
            self.committed_in = max(self.committed_in, peer.term)

    def observe(self):
        names = {"currentTerm": "term", "role": "role", "log": "log", "commitIndex": "commit"}
        state = {v: {n: getattr(x, a) for n, x in self.peers.items()} for v, a in names.items()}
        return {**state, "committed": self.committed, "committedIn": self.committed_in}
