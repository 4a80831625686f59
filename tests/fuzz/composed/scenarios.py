"""Writes a path of the oracle's graph as a scenario, often with a step from elsewhere."""

from __future__ import annotations

from random import Random

from oracle.graph import Edge, Graph
from oracle.model import Actor, Process
from oracle.values import ANY, Bag, Identity, Map, Member, Record

VERBS = {"crash": "crashes", "stop": "stops", "loss": "loses", "duplication": "duplicates"}


def write_scenario(graph: Graph, rng: Random) -> list[str]:
    """The graph must be complete. Steps are sorted, since their order depends on hashes."""
    steps = [
        [(_write_step(edge, graph), edge.target) for edge in edges if edge.target is not None]
        for edges in graph.edges
    ]
    lines = []
    states = set(graph.initial)
    while len(lines) < 3 and (leaving := [step for state in states for step in steps[state]]):
        texts = sorted({text for text, _ in leaving})
        faults = [text for text in texts if "Byzantine" in text or "the network" in text]
        lines.append(rng.choice(texts + faults * 3))
        states = {target for text, target in leaving if text == lines[-1]}
    if not lines:
        return []
    if rng.random() < 0.5:
        others = sorted({text for leaving in steps for text, _ in leaving})
        lines[rng.randrange(len(lines))] = rng.choice([*others, *["..."] * (len(lines) > 1)])
    return ["scenario Story", *(f"    {line}" for line in lines)]


def _write_step(edge: Edge, graph: Graph) -> str:
    kind, actor, action, arguments, envelope = edge.event
    who = actor and _write_actor(actor, actor.process)
    if kind in ("crash", "stop"):
        return f"{who} {VERBS[kind]}"
    if kind in ("disconnect", "notice", "listen"):
        peer, number = arguments
        other = _write_actor(peer, peer.process)
        if kind == "listen":
            return f"{who} listens for {other} again"
        if number is None:
            return f"{who} learns that {other} is down"
        if kind == "notice":
            return f"{who} learns that connection {number} to {other} is broken"
        return f"the network breaks connection {number} between {other} and {who}"
    name = envelope.message.name if envelope else action.label
    values = envelope.message.fields.values() if envelope else arguments
    text = f"{name}({', '.join(map(_write_argument, values))})" if values else name
    if envelope and not action and envelope.to.identity not in (ANY, None):
        text += f" to {_write_actor(envelope.to, graph.spec.list_handlers(name)[0].scope.process)}"
    if envelope and envelope.sender and kind != "byzantine":
        forged = "Byzantine " if kind == "receive forged" else ""
        text += f" from {forged}{_write_actor(envelope.sender, envelope.sender.process)}"
    if envelope and graph.spec.network == "tcp":
        text += f" on connection {envelope.connection}"
    if kind == "byzantine":
        return f"Byzantine {who} sends {text}"
    if not action:
        return f"the network {VERBS[kind]} {text}"
    for chosen, value in edge.choices[:1]:
        text += f", choosing {chosen} = {_write_argument(value)}"
    return f"{who} receives {text}" if envelope else f"{who}: {text}" if who else text


def _write_actor(actor: Actor, process: Process) -> str:
    if isinstance(actor.identity, int):
        return f"{process.name} {actor.identity}"
    return process.name if process.single else _write_value(actor.identity)


def _write_argument(value: object) -> str:
    text = _write_value(value)
    return "_" if "_" in text else text


def _write_value(value: object) -> str:
    match value:
        case Identity():
            return f"{value.sort}{value.number + 1}"
        case Member():
            return value.name
        case Record() if value.fields.get("flag"):  # some records get the names of their fields
            fields = (f"{name} = {_write_value(x)}" for name, x in value.fields.items())
            return f"{value.name}({', '.join(fields)})"
        case Record():
            return f"{value.name}({', '.join(map(_write_value, value.fields.values()))})"
        case Map():
            entries = (f"{_write_value(k)}: {_write_value(x)}" for k, x in value.items())
            return f"{{{', '.join(sorted(entries))}}}"
        case (bool() as flag, Identity() as node):  # a sequence has elements of one type
            return f"({_write_value(flag)}, {_write_value(node)})"
        case Bag() | (_, _):  # a bag has no literal, and this may be a pair or a sequence
            return "_"
        case tuple():
            return f"[{', '.join(map(_write_value, value))}]"
        case frozenset():
            return f"{{{', '.join(sorted(map(_write_value, value)))}}}"
    return str(value).lower()
