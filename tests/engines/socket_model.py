"""A client and a server with sockets, written without the product's rule in mind.

The client has one socket at a time, and keeps what it writes until its dial has ended. The server
reads each socket on its own, and pushes over the newest one on which the client has spoken. It
may speak first on the very first socket, for which it waits, as the verdicts assume. Both
record what they see, and `explore` returns all pairs of such histories.
"""

from itertools import product
from typing import NamedTuple

REQUEST, REPLY, PUSH, ENDED, CRASH, HUNG_UP = 10, 21, 30, 40, 50, 60


class Sizes(NamedTuple):
    requests: int = 0
    pushes: int = 0
    client_closes: int = 0
    server_closes: int = 0
    resets: int = 0
    server_crashes: int = 0
    client_crashes: int = 0
    stops: int = 0
    says_bye: bool = False  # does the server answer twice, and close?
    notices: int = 9  # after so many, the client overlooks that a socket has ended
    keeps: bool = False  # does the server push over the socket of the first request?


class Socket(NamedTuple):
    up: tuple = ()  # on its way to the server
    down: tuple = ()
    client: bool = True  # is this end open?
    server: bool = True
    is_accepted: bool = False
    has_spoken: bool = False
    is_reset: bool = False


class World(NamedTuple):
    left: Sizes
    sockets: tuple = ()
    current: int | None = None  # the client's socket
    queued: tuple = ()  # while it has none
    is_refused: bool = False
    listens: bool = True
    runs: bool = True
    asked: int = 0
    kept: tuple = ()  # the socket of the first request
    client_saw: tuple = ()
    server_saw: tuple = ()

    def put(self, i, **changes):
        changed = self.sockets[i]._replace(**changes)
        return self._replace(sockets=(*self.sockets[:i], changed, *self.sockets[i + 1 :]))

    def write(self, i, way, *messages):
        k = self.sockets[i]
        works = k.client and k.server and not k.is_reset
        return self.put(i, **{way: (*getattr(k, way), *messages)}) if works else self

    def spend(self, name):
        return self._replace(left=self.left._replace(**{name: getattr(self.left, name) - 1}))

    def tell_client(self, event):
        return self._replace(client_saw=(*self.client_saw, event))

    def tell_server(self, event, socket=None):
        return self._replace(server_saw=(*self.server_saw, (event, socket)))

    def is_fresh(self):
        """Has the server neither had a socket nor crashed?"""
        return not self.sockets and (CRASH, None) not in self.server_saw

    def dial(self):
        if not self.listens:
            return self._replace(is_refused=bool(self.queued), queued=())
        sockets = (*self.sockets, Socket(up=self.queued, has_spoken=self.is_fresh()))
        return self._replace(sockets=sockets, current=len(self.sockets), queued=())


def list_prefixes(queue):
    return [queue[:n] for n in range(len(queue) + 1)]


def step_client(w):
    if w.asked < w.left.requests:
        request = REQUEST + w.asked + 1
        after = w.tell_client(request)._replace(asked=w.asked + 1)
        if w.current is not None:
            yield after.write(w.current, "up", request)
        else:
            yield after if w.is_refused else after._replace(queued=(*w.queued, request))
    if w.left.client_closes:
        after = w.spend("client_closes").tell_client(HUNG_UP)
        if w.current is None and (w.queued or w.is_fresh()):  # it waits for the dial
            after = after.dial()
        if after.current is not None:
            after = after.put(after.current, client=False, down=())
        yield after._replace(current=None, is_refused=False)
    notices = w.client_saw.count(ENDED) < w.left.notices
    if w.is_refused:
        yield w.tell_client(ENDED)._replace(is_refused=False) if notices else w
    elif w.current is None:
        yield w.dial()
    elif (k := w.sockets[w.current]).down:
        yield w.put(w.current, down=k.down[1:]).tell_client(k.down[0])
    elif notices and (k.is_reset or not k.server):
        yield w.put(w.current, client=False).tell_client(ENDED)._replace(current=None)


def step_server(w, sizes):
    yield w._replace(listens=True)
    newest = [i for i, k in enumerate(w.sockets) if k.has_spoken][-1:]
    if w.left.pushes and not w.is_fresh():
        after = w.spend("pushes").tell_server(PUSH)
        chosen = w.kept if sizes.keeps else newest
        yield after.write(*chosen, "down", PUSH) if chosen else after
    if w.left.server_closes and not w.is_fresh():
        after = w.spend("server_closes").tell_server(HUNG_UP)
        yield after.put(*newest, server=False, up=()) if newest else after
    for i, k in enumerate(w.sockets):
        if k.server and not k.is_accepted:
            yield w.put(i, is_accepted=True)
        elif k.server and k.up:
            after = w.put(i, up=k.up[1:], has_spoken=True).tell_server(k.up[0], i)
            after = after._replace(kept=w.kept or (i,)) if sizes.keeps else after
            if sizes.says_bye:
                yield after.write(i, "down", REPLY, PUSH).put(i, server=False, up=())
            else:
                is_answered = k.up[0] == REQUEST + 1 and not sizes.pushes
                yield after.write(i, "down", REPLY) if is_answered else after
        elif k.server and (k.is_reset or not k.client):
            yield w.put(i, server=False).tell_server(ENDED, i)


def lose_last(w, way):
    """A crash may lose what the process has written, also on sockets that it has closed."""
    for queues in product(*(list_prefixes(getattr(k, way)) for k in w.sockets)):
        yield w._replace(sockets=tuple(k._replace(**{way: x}) for k, x in zip(w.sockets, queues)))


def step_faults(w):
    for i, k in enumerate(w.sockets if w.left.resets else ()):
        for up, down in product(list_prefixes(k.up), list_prefixes(k.down)):
            yield w.spend("resets").put(i, up=up, down=down, is_reset=True)
    gone = tuple(k._replace(server=False, up=(), has_spoken=False) for k in w.sockets)
    down = w._replace(sockets=gone, listens=False)
    if w.runs and w.left.server_crashes:
        yield from lose_last(down.spend("server_crashes").tell_server(CRASH), "down")
    if w.runs and w.left.stops:
        yield from lose_last(down.spend("stops")._replace(runs=False), "down")
    if w.left.client_crashes:
        gone = tuple(k._replace(client=False, down=()) for k in w.sockets)
        after = w._replace(sockets=gone, current=None, queued=(), is_refused=False)
        yield from lose_last(after.spend("client_crashes").tell_client(CRASH), "up")


def rename(history):
    """Keeps only which events belong to the same connection."""
    names = {}
    return tuple((x, None if n is None else names.setdefault(n, len(names))) for x, n in history)


def explore(sizes):
    """Returns all pairs of histories, and those after which only a fault may happen."""
    worlds = [World(sizes)]
    seen = set(worlds)
    pairs, final = set(), set()
    for w in worlds:
        steps = {*step_client(w), *(step_server(w, sizes) if w.runs else ())} - {w}
        for found in (pairs,) if steps else (pairs, final):
            found.add((w.client_saw, rename(w.server_saw)))
        worlds += (new := steps.union(step_faults(w)) - seen)
        seen |= new
    return pairs, final
