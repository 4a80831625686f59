"""Random protocols whose properties count messages, and range over them."""

from __future__ import annotations

from random import Random

FIELDS = {"Ping": [], "Note": ["Level"], "Pair": ["Node?", "bool"], "Report": ["Level"]}
OWN_VALUES = {"Level": ["level", "0", "top"], "Node?": ["none", "self"], "bool": ["busy", "true"]}
ANY_VALUES = {"Level": ["level[a]", "0"], "Node?": ["none", "a"], "bool": ["busy[a]", "true"]}
ADDRESSED = ("Ping", "Pair")  # Note is a broadcast, and Report goes to the single process
CLAIMS = {
    "Ping": "busy[a]",
    "Note": "m.f0 <= level[a]",
    "Pair": "m.f0 == a or m.f1",
    "Report": "m.f0 > seen",
}


def _apply(name: str, args: list[str]) -> str:
    return f"{name}({', '.join(args)})" if args else name


def _draw_send(rng: Random, name: str, is_fifo: bool) -> list[str]:
    send = "send " + _apply(name, [rng.choice(OWN_VALUES[t]) for t in FIELDS[name]])
    is_loop = rng.random() < 0.4 and (name in ADDRESSED or not is_fifo)
    if name in ADDRESSED:
        send += " to " + rng.choice(
            ["n", "n", "n" if is_fifo else "self"] if is_loop else ["self", "peer"]
        )
    if is_loop:
        return [f"for n in {rng.choice(['Node', 'Node - {self}'])}", f"    {send}"]
    return [send] * rng.choice([1, 1, 2])


def _draw_property(rng: Random, names: list[str], has_numbers: bool) -> str:
    name = rng.choice(names)
    sent = "sent " + _apply(name, [rng.choice(["_", "_", *ANY_VALUES[t]]) for t in FIELDS[name]])
    sent += " to a" * (name in ADDRESSED and rng.random() < 0.5) + " from a" * (rng.random() < 0.3)
    forms = [f"len({sent}) {test}" for test in ("<= 1", "<= 1", "!= 1", "== 0")]
    forms += [
        f"forall m in {sent}. {CLAIMS[name]}",
        f"{{m for m in {sent} if {CLAIMS[name]}}} == {{}}",
    ]
    if has_numbers:
        forms += [
            f"len({sent}) <= 2",
            f"len({sent}) <= level[a]",
            f"in_flight != {rng.randint(1, 4)}",
        ]
        forms += [f"len({sent}) == in_flight"]
    return f"forall a: Node. {rng.choice(forms)}"


def write_message_spec(seed: int) -> str:
    rng = Random(seed)
    network = ("bag", "fifo", "bag", "set")[seed % 4]
    names = rng.sample(sorted(FIELDS), 2)
    lines = [
        "protocol drawn",
        "sort Node",
        "param top: int",
        "type Level = 0..top",
        f"network {network}",
    ]
    lines += [
        "message " + _apply(x, [f"f{i}: {t}" for i, t in enumerate(FIELDS[x])]) for x in names
    ]
    node = ["var level: Level = 0", "var busy: bool = false"]
    hub = ["var seen: Level = 0"]
    for name in names:
        change = rng.choice(
            [["require not busy", "busy := true"], ["require level < top", "level := top"]]
        )
        node += [
            f"action Send{name}(peer: Node)",
            *(f"    {x}" for x in change + _draw_send(rng, name, network == "fifo")),
        ]
        handler = ["on " + _apply(name, [f"v{i}" for i in range(len(FIELDS[name]))])]
        if network == "set" and rng.random() < 0.5:
            stale = "v0 < seen" if name == "Report" else rng.choice(["busy", "level == top"])
            handler.append(f"    discard {stale}")
        if name == "Report":
            handler.append("    seen := max(seen, v0)")
        else:
            handler.append(rng.choice(["    busy := true", "    level := top", "    pass"]))
        if seed % 8 == 1 and name == names[0]:
            handler = ["steps waiting", *(f"    {x}" for x in handler)]
        (hub if name == "Report" else node).extend(handler)
    lines += [
        "process Node",
        *(f"    {x}" for x in node),
        "single process Hub",
        *(f"    {x}" for x in hub),
    ]
    has_numbers = rng.random() < 0.5
    lines += [f"invariant I{i}: {_draw_property(rng, names, has_numbers)}" for i in range(2)]
    faults = ["", "crash(Node)"] + ["", "loss", "duplication"] * (network != "set")
    fault = rng.choice(faults)
    lines += [
        "terminal: true",
        "instance small: Node = 2, top = 1" + f", fault {fault} <= 1" * bool(fault),
    ]
    return "\n".join(lines) + "\n"
