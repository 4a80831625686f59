"""A log may show a message as received that no handler accepts, if it changes and sends nothing."""

import json
import random

import pytest
from ballots import CHECKS, NODES, write_spec

import spectrace

BINDING = """
[names]
self = "{identities} = me"
[receive]
when = "has(msg)"
message = "msg"
{receive_id}
[send]
each = "sent"
as = "out"
message = "out.msg"
to = "out.to"
{send_id}
[after]
{after}
[[event]]
when = "not has(msg)"
do = "Begin"
"""


def write_binding(folder, protocol, has_ids):
    names = [name for cls in NODES[protocol] for name in cls.VARIABLES]
    text = BINDING.format(
        identities="Acceptor" if protocol == "paxos" else "Server",
        receive_id='id = "id"' * has_ids,
        send_id='id = "out.id"' * has_ids,
        after="\n".join(f'"{name}[self]" = "{name}"' for name in names),
    )
    (folder / "binding.toml").write_text(text)


def run_cluster(protocol, seed, duplicates, **options):
    """The lines of a run in which the network reorders messages."""
    rng = random.Random(seed)
    outbox = []
    kinds = NODES[protocol]
    nodes = [
        cls(me, lambda to, message: outbox.append((to, message)), **options)
        for cls, (count, _) in kinds.items()
        for me in range(count)
    ]
    in_flight = []
    for step in range(40):
        beginners = [node for node in nodes if hasattr(node, "begin") and node.can_begin()]
        line = {"sent": []}
        if beginners and (not in_flight or rng.random() < 0.12):
            node = rng.choice(beginners)
            node.begin()
        elif in_flight:
            at = rng.randrange(len(in_flight))
            node, line["id"], line["msg"] = in_flight[at]
            if not (duplicates and rng.random() < 0.2):
                del in_flight[at]
            node.handle(line["msg"])
        else:
            return
        for to, message in outbox:
            for other in nodes:
                if message["type"] in kinds[type(other)][1] and to in (None, other.me):
                    id = f"{step}.{len(line['sent'])}"
                    in_flight.append((other, id, message))
                    line["sent"].append({"to": other.me, "id": id, "msg": message})
        outbox.clear()
        yield line | {"me": node.me} | {name: getattr(node, name) for name in node.VARIABLES}


def validate(spec, lines, binding=None):
    log = spec.parent / "log.ndjson"
    log.write_text("".join(json.dumps(line, default=list) + "\n" for line in lines))
    return spectrace.validate(spec, log, binding)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    "network, has_ids", [("set", True), ("discard", False), ("bag", True), ("bag", False)]
)
@pytest.mark.parametrize("protocol", CHECKS)
def test_every_ballot_and_term_check_is_needed(protocol, network, has_ids, tmp_path):
    spec = write_spec(tmp_path, protocol, network)
    write_binding(tmp_path, protocol, has_ids)

    def run(seed, **options):
        return list(run_cluster(protocol, seed, network != "bag", **options))

    keeping = [seed for seed in range(500) if run(seed, keeps=True) != run(seed)][:3]
    assert len(keeping) == 3
    for seed in keeping:
        for keeps in (False, True):
            result = validate(spec, run(seed, keeps=keeps))
            assert result.verdict == "accept", (seed, keeps, result)
    for check in CHECKS[protocol]:
        seed = next(seed for seed in range(2000) if run(seed, without=check) != run(seed))
        assert validate(spec, run(seed, without=check)).verdict == "reject", (seed, check)


QUEUE = """protocol queue
network {network}
message Item(n: 0..2)
single process Source
    action Make(n: 0..2)
        send Item(n)
single process Sink
    var next: 0..3 = 0
    var open: bool = false
    action Open
        open := true
    on Item(n)
        require open and n == next
        next += 1
"""
RULES = """
faults = ["stop(Sink)"]
[receive]
when = "ev == 'get'"
message = "{{ 'type': 'Item', 'n': n }}"
[after]
next = "next"
[[event]]
when = "ev == 'make'"
do = "Make(n = n)"
[[event]]
when = "ev == 'open'"
do = "Open"
[[event]]
when = "ev == 'stop'"
do = "stop Sink"
[[event]]
when = "ev == 'get'"
do = "{do}"
"""


def validate_queue(folder, network, steps, do="receive?"):
    """steps: such as `get 1 -> 0`, for the item and `next` after the event."""
    spec = folder / "queue.spec"
    spec.write_text(QUEUE.format(network=network))
    (folder / "binding.toml").write_text(RULES.format(do=do))
    lines = []
    for step in steps.split(", "):
        event, _, after = step.partition(" -> ")
        ev, _, n = event.partition(" ")
        lines.append({"ev": ev} | {key: int(x) for key, x in [("n", n), ("next", after)] if x})
    return validate(spec, lines)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "network, steps, verdict",
    [
        ("bag", "open, make 1, make 0, get 1 -> 0, get 0 -> 2", "accept"),
        ("bag", "open, make 1, make 0, get 1 -> 0, get 0 -> 1", "accept"),
        ("bag", "open, make 1, make 0, get 1 -> 0, get 0 -> 1, get 1 -> 2", "accept"),
        ("bag", "open, make 1, make 0, get 0 -> 2", "reject"),  # it has never received 1
        ("bag", "open, make 1, get 1 -> 1", "reject"),
        ("bag", "open, make 0, get 0 -> 0", "reject"),  # a handler accepts it
        ("set", "open, get 1 -> 0", "reject"),  # nobody has sent it
        ("bag", "open, make 0, get 0 -> 1, get 0 -> 1", "reject"),  # there is no second copy
        ("set", "open, make 0, get 0 -> 1, get 0 -> 1", "accept"),
        ("set", "make 1, stop, get 1 -> 0", "reject"),
        ("fifo", "make 0, make 1, get 0 -> 0, get 1 -> 0, open -> 2", "accept"),
        ("fifo", "make 0, make 1, get 1 -> 0", "reject"),
    ],
)
def test_lines_that_take_no_step(network, steps, verdict, tmp_path):
    assert validate_queue(tmp_path, network, steps).verdict == verdict


ECHO = """protocol echo
network set
sort Peer
message Item()
message Ack()
process Peer
    var is_open: bool = false
    var has_item: bool = false
    action Make
        send Item()
    action Toggle
        is_open := not is_open
    on Item()
        require is_open
        has_item := true
        send Ack()
    on Ack()
        is_open := false
"""
ECHO_RULES = """
sizes = { Peer = ["a", "b"] }
names = { self = "Peer = node" }
receive = { when = "ev in ['Item', 'Ack']", message = "{ 'type': ev }" }
after = { "has_item[self]" = "has_item" }
event = [{ when = "ev == 'make'", do = "Make" }, { when = "ev == 'toggle'", do = "Toggle" }]
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "steps, by, verdict",
    [
        ("a make, b Item, b toggle, a Ack", "file", "accept"),  # only another node shows it
        ("a make, b Item, b toggle, b toggle, b make !", "file", "accept"),  # b is closed again
        ("a make, b Item, a Ack", "file", "reject"),
        ("a make, b Item, a Ack, b toggle !", "file", "reject"),
        ("a make, b Item, a Ack, b toggle !", "clock", "accept"),
        ("a make, b Item, a Ack, a make, b make, b toggle", "clock", "accept"),
    ],
)
def test_a_kept_message_is_noticed_later(steps, by, verdict, tmp_path):
    """`!`: the line says that the node has the item."""
    spec = tmp_path / "echo.spec"
    spec.write_text(ECHO)
    rules = ECHO_RULES + 'not_checked = ["comparison has_item[self] = has_item"]\n' * (
        "!" not in steps
    )
    (tmp_path / "binding.toml").write_text(rules + f'order = {{ by = "{by}", node = "node" }}')
    lines = []
    for node, ev, *marks in map(str.split, steps.split(", ")):
        clock = {"a": 1, node: 1 + sum(line["node"] == node for line in lines)}
        lines.append({"node": node, "ev": ev, "vc": clock} | ({"has_item": True} if marks else {}))
    assert validate(spec, lines).verdict == verdict


def test_a_rule_that_demands_a_step_gets_a_hint(tmp_path):
    result = validate_queue(tmp_path, "set", "make 1, get 1 -> 0", do="receive")
    assert result.verdict == "reject" and "`receive?`" in str(result)
