"""Merges the records (NDJSON logs) of the nodes of a real cluster into one order for validation.

Each node writes its own file. The next line is the earliest one whose received message, if any, has
been sent already. So times decide only where messages do not, as the clocks of machines differ.
Unlike vector clocks, this also works for records that begin in the middle of a run.

A message has the id NODE.START.NUMBER, as a node numbers its messages consecutively after each
start. So the pair (START, NUMBER) of its last message tells whether a given one has been sent yet,
and files can be streamed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from math import inf
from typing import Any

from spectrace.core.interface.diagrams import as_dict
from spectrace.core.interface.spec import REFUSED
from spectrace.logs.files.lines import LogLine


class Stream:
    """The lines of one node.

    `head`: the next line, None at the end; `last`: start and number of the last message it sent.
    """

    def __init__(self, lines: Iterable[LogLine]) -> None:
        self.lines = iter(lines)
        self.last: tuple[int, ...] = (0, 0)
        self.node: str | None = None
        self.dialled: dict[str, int] = {}  # by peer, the connection of the last message
        self.head = self._next()

    def _next(self) -> LogLine | None:
        following = next(self.lines, None)
        if following and self.node is None and isinstance(node := following.data.get("node"), str):
            self.node = node
            if following.data.get("event") == "resume":  # it sent messages before its record begins
                self.last = _pair(following.data.get("sent"))
        return following

    def take(self) -> LogLine:
        """Removes and returns the next line."""
        assert self.head
        line = self.head
        sent = line.data.get("sent") if line.data.get("event") != "resume" else ()
        for m in sent if isinstance(sent, list) else ():
            if isinstance(m, dict):
                self.last = max(self.last, number_of(m.get("id"))[1])
                # The first name is used if the message has a field `connection` of its own.
                if type(number := m.get("connection address", m.get("connection"))) is int:
                    self.dialled[str(m.get("to"))] = number
        if line.data.get("event") == "restart":  # its earlier starts send no more
            clock = as_dict(line.data.get("clock")).get(str(self.node))
            self.last = max(self.last, (clock >> 32, 0)) if type(clock) is int else self.last
        self.head = self._next()
        return line


def merge_lines(logs: Sequence[Iterable[LogLine]]) -> Iterator[LogLine]:
    """Yields the lines of all logs, each receipt after its send, and otherwise by time."""
    streams = [Stream(log) for log in logs]

    def is_ready(stream: Stream) -> bool:
        """Has the message that this stream receives next been sent?

        Also true if its sender has no lines left.
        """
        data = stream.head.data if stream.head else {}
        received = data.get("received")
        if not isinstance(received, dict):
            return "peer" not in data or not any(_is_cause(x, stream, data) for x in streams)
        node, number = number_of(received.get("id"))
        sender = next((x for x in streams if x.node == node), None)
        return sender is None or sender is stream or sender.head is None or sender.last >= number

    # If no stream is ready, the records contradict each other. The earliest line is taken then, and
    # left to the validation.
    while heads := [stream for stream in streams if stream.head]:
        ready = [stream for stream in heads if is_ready(stream)]
        first = min(ready or heads, key=_time)
        if _overtakes_peer(first, heads):
            in_turn = (stream for stream in ready if not _overtakes_peer(stream, heads))
            first = min(in_turn, key=_time, default=first)
        yield first.take()


def _overtakes_peer(stream: Stream, heads: list[Stream]) -> bool:
    """Is the next line an `on disconnect`, while an earlier one of that peer has to wait?

    The restart that has caused it may be behind that line.
    """
    peer = _get_peer(stream)
    earlier = (x for x in heads if x.node == peer and _time(x) < _time(stream))
    return peer is not None and any(map(_get_peer, earlier))


def _get_peer(stream: Stream) -> object:
    return stream.head.data.get("peer") if stream.head else None


def _is_cause(stream: Stream, noticing: Stream, notice: dict[str, Any]) -> bool:
    """Does a node restart next, and may its crash precede the break of an `on disconnect`?

    In the spec, a crash and its restart are one step, which so comes first.
    """
    if not stream.head or stream.node != notice["peer"]:
        return False
    match stream.head.data, notice:
        case {"connections": dict(new)}, {"node": str(node), "params": {"connection": int(old)}}:
            # A connection that is refused has not ended.
            newest = noticing.dialled.get(str(stream.node), inf) if old == REFUSED else old + 1
            return type(number := new.get(node)) is int and number <= newest
    return stream.head.data.get("event") == "run"  # a restart follows


def _time(stream: Stream) -> float:
    if stream.node is None:  # still at its header; until then, no receiver would wait for it
        return float("-inf")
    at = stream.head.data.get("at") if stream.head else None
    return at if isinstance(at, int | float) else 0.0


def _pair(x: Any) -> tuple[int, ...]:
    is_pair = isinstance(x, list) and len(x) == 2 and all(type(n) is int for n in x)
    return tuple(x) if is_pair else (0, 0)


def number_of(message_id: Any) -> tuple[str, tuple[int, int]]:
    """Parses NODE.START.NUMBER or NODE.NUMBER into (node, (start, number))."""
    node, _, number = str(message_id).rpartition(".")
    before, _, start = node.rpartition(".")
    if not number.isdecimal() or len(number) > 20 or len(start) > 20:
        return "", (0, 0)
    if before and start.isdecimal():
        return before, (int(start), int(number))
    return node, (0, int(number))
