"""Checks the lines of a record that tell of the connections of `network tcp`.

    {"event": "disconnect", "node": "Client1", "peer": "Server", "connection": 0, "lost": [ID, …]}
    {"event": "crash", "node": "Server", "lost": [ID, …]}
    {"event": "listen", "node": "Server", "peer": "Client1"}

Only a simulation has these (connections.py).
"""

from __future__ import annotations

from typing import Annotated, Any

import msgspec

from spectrace_impl.records.checks import LineChecks, LineRejected, RecordedNode
from spectrace_impl.records.follower import PropertyFinding

SIMULATED_EVENTS = {
    "disconnect": {"node", "peer", "connection", "lost"},
    "crash": {"node", "lost"},
    "stop": {"node", "connections"},
    "lost": {"node", "id"},
    "listen": {"node", "peer"},
}
Counters = Annotated[list[int], msgspec.Meta(min_length=2)]  # the arguments of `resume`
REAL_EVENTS = {"resume": {"node", "state", "clock", "sent", "connections"}}


def list_events(is_simulated: bool) -> dict[str, set[str]]:
    """The events that `check_line` takes, with their fields."""
    return SIMULATED_EVENTS if is_simulated else REAL_EVENTS


def read_field(data: dict[str, Any], name: str, kind: Any, default: Any = None) -> Any:
    try:
        return msgspec.convert(data.get(name, default), kind)
    except msgspec.ValidationError as why:
        raise LineRejected("behaviour", f"the field `{name}`: {why}") from None


def check_line(
    checks: LineChecks, data: dict[str, Any], node: RecordedNode
) -> PropertyFinding | None:
    """Raises LineRejected and ForbiddenStep."""
    follower, event = checks.follower, data["event"]
    connections = follower.connections
    assert connections
    peer = str(data.get("peer"))
    if "peer" in data and peer not in checks.nodes:
        raise LineRejected("behaviour", f"unknown node `{peer}`")
    number = read_field(data, "connection", int, 0)
    lost = read_field(data, "lost", list[str], [])
    if event == "disconnect":
        return follower.take_disconnect(node.name, peer, number, lost)
    if event == "stop":
        numbers = read_field(data, "connections", dict[str, int])
        return follower.take_stop(node.process, node.identity, numbers)
    if event == "crash":
        if not node.running:
            raise LineRejected("behaviour", f"{node.name} is not running")
        node.running = False
        connections.crash(node.name, lost)
    elif event == "listen":
        connections.listen(node.name, peer)
    elif event == "resume":
        for name, counters in read_field(data, "connections", dict[str, Counters]).items():
            connections.resume(node.name, name, *counters)
    elif connections.sent_in_vain.pop(str(data["id"]), None) != node.name:
        reason = f"{data['id']} was not sent to {node.name} on a broken connection"
        raise LineRejected("message", reason)
    return None
