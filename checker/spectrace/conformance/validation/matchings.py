"""Assigns the messages that a step sent to the lines that report them, in every possible way."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.validation.in_flight import MessagesById
from spectrace.conformance.validation.messages import SentLine
from spectrace.spec.typed.values import Rec


def find_matchings(
    lines: list[SentLine], sent: dict[Rec, int], complete: bool, shared: bool
) -> Iterator[MessagesById]:
    """All assignments of messages to lines, each as id → message.

    `sent`: message → how often it was sent.
    `complete`: each message must have a line.
    `shared`: one message to several receivers may have several lines.
    """
    seen: set[Any] = set()
    for assignment, left in _assign(lines, sent, shared):
        key = tuple(assignment.items())
        if key not in seen and not (complete and left):
            seen.add(key)
            yield assignment


def _assign(
    lines: list[SentLine], sent: dict[Rec, int], shared: bool
) -> Iterator[tuple[MessagesById, bool]]:
    """All assignments, and whether a message is left over.

    Depth first without recursion, as an event may send thousands of messages.
    """
    if not lines:
        yield {}, bool(sent)
        return
    fits = [[m for m in sent if any(p.fits(m) for p in line.patterns)] for line in lines]
    named: MessagesById = {}
    used = dict.fromkeys(sent, 0)
    free = len(sent) if shared else sum(sent.values())
    # the message of each line, and whether this line is the first with its id
    chosen: list[tuple[Rec, bool]] = []
    ways = [iter(fits[0])]
    while ways:
        line = lines[len(ways) - 1]
        named_at = MISSING if line.lost else line.id
        if len(chosen) == len(ways):
            m, first = chosen.pop()
            used[m] -= 1
            free += not shared or not used[m]
            if first:
                del named[named_at]
        for m in ways[-1]:
            if (shared or used[m] < sent[m]) and named.get(named_at, m) == m:
                break
        else:
            ways.pop()
            continue
        free -= not shared or not used[m]
        used[m] += 1
        chosen.append((m, named_at is not MISSING and named_at not in named))
        if chosen[-1][1]:
            named[named_at] = m
        if len(ways) == len(lines):
            yield dict(named), free > 0
        else:
            ways.append(iter(fits[len(ways)]))
