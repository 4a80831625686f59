"""An implementation of support/mirror/mirror.spec with planted bugs.

As a program, it speaks the protocol of `drive`, and takes the name of a bug as its argument.
"""

import json
import sys


class Mirror:
    """Both nodes. `early` says what happens to a request that comes during a write."""

    def __init__(self, send, early="keep", bug=None):
        self.send, self.early, self.bug = send, early, bug
        self.value = self.copy = self.writer = None
        self.dirty = False
        self.writes = 0
        self.kept = []

    def hold(self, retry, reply):
        if self.early == "refuse" or self.bug == "refuses_and_keeps":
            reply.refused()
        if self.early == "give_up":
            reply.unknown()
            self.kept.append(lambda: retry(Ignored()))
        if self.early == "keep":
            self.kept.append(lambda: retry(Ignored() if self.bug == "refuses_and_keeps" else reply))

    def write(self, v, reply):
        if self.dirty and self.bug != "overlapping_write":
            self.hold(lambda reply: self.write(v, reply), reply)
            return
        self.value, self.dirty, self.writer = v, True, reply
        self.writes += 1
        self.send("Backup", {"type": "Copy", "v": v})
        if self.bug == "early_reply":
            reply()
            self.writer = None

    def read(self, reply):
        if self.bug == "refuses_all":
            reply.refused()
        elif self.dirty and self.bug != "dirty_read":
            old = self.copy
            self.hold((lambda reply: reply(old)) if self.bug == "stale_kept" else self.read, reply)
        else:
            reply(self.value)

    def get(self, reply):
        reply(self.value if self.bug == "wrong_value" else self.copy)

    def handle(self, message):
        if message["type"] == "Copy":
            self.copy = message["v"]
            self.send("Primary", {"type": "Copied"})
            return
        self.dirty = False
        for _ in range({"no_reply": 0, "two_replies": 2}.get(self.bug, 1) if self.writer else 0):
            self.writer()
        kept, self.kept = self.kept, []
        for retry in kept:
            retry()

    def observe(self):
        return {name: getattr(self, name) for name in ("value", "copy", "dirty", "writes")}


class Ignored:
    """The reply to a client that no longer waits."""

    def __call__(self, value=None):
        pass

    refused = unknown = __call__


class Listed:
    """A reply as the protocol reports it."""

    def __init__(self, call, replies):
        self.call, self.replies = call, replies

    def __call__(self, value=None):
        self.replies.append({"call": self.call, "value": value})

    def refused(self):
        self.replies.append({"call": self.call, "status": "refused"})


def serve(bug):
    sent, replies = [], []
    for line in sys.stdin:
        step = json.loads(line)
        if step["op"] == "hello":
            print(json.dumps({"id": step["id"], "requests": ["write", "read", "get"]}), flush=True)
            continue
        if step["op"] == "reset":
            code = Mirror(lambda to, m: sent.append({"to": to, "message": m}), "refuse", bug)
        elif step["op"] == "request":
            getattr(code, step["name"])(**step["args"], reply=Listed(step["call"], replies))
        else:
            code.handle(step["message"])
        answer = {"id": step["id"], "state": code.observe(), "sent": sent, "replies": replies}
        print(json.dumps(answer), flush=True)
        sent.clear()
        replies.clear()


if __name__ == "__main__":
    serve(sys.argv[1])
