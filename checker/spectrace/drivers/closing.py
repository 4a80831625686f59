"""Compares the tcp connections that the code closes with those that the spec closes in a step.

A step of the spec does not list what it closes. But each end keeps the connections with which it
is done, so a step has closed those that it adds there, other than by learning of a break. To close
a connection that has ended does nothing, so the code may always do that.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.interface.machine import Key, find_name
from spectrace.drivers.errors import WrongStep
from spectrace.drivers.models.machine import DrivenModel, Label


def compare_closes(
    spec: DrivenModel,
    steps: Sequence[tuple[Key, Label, Key]],
    closes: Sequence[tuple[Any, int | None]],
) -> WrongStep | None:
    """steps: those that the spec has taken meanwhile. closes: each is a peer and a number."""
    wanted, actual = set(), set()
    ends, label = {}, None
    for before, label, after in steps:
        old, ends = spec.read_ends(before, label), spec.read_ends(after, label)
        for peer, (_, done) in ends.items():
            is_notice = label.signature.is_notice and peer == str(label.sender)
            added = done - old[peer][1] - {label.connection if is_notice else None}
            if added and label.signature.kind in ("action", "handler"):
                wanted.add(peer)
    for to, number in closes:
        peer = next((x for x in ends if len(ends) == 1 or find_name(to, [x])), str(to))
        if label and label.message and number is None and peer == str(label.sender):
            number = label.connection
        current, done = ends.get(peer, (0, set()))
        is_idle = (current if number is None else number) in done or (number or 0) > current
        if peer in wanted or not is_idle:
            actual.add(peer)
    if wanted == actual:
        return None
    shown = (
        ", ".join(f"that to {x}" for x in sorted(peers)) or "none" for peers in (wanted, actual)
    )
    return WrongStep("the code closes other connections than the spec", *shown)
