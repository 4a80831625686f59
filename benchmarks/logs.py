"""The time that `spectrace validate` takes for long logs, start-up included.

    python benchmarks/logs.py [LINES] [--against PATH/TO/spectrace] [--repeat N]

`handoff` is a random run with message ids and vector clocks. `orders` has a new id on every second
line, and a `forall` over the ids. `tickets` is a TLA+ module without a binding, whose states never
repeat. With `--against`, another installation reads the same files.
"""

from __future__ import annotations

import argparse
import json
import random
import statistics
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from measuring import Measurement, measure

import spectrace
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.typed.values import Id, Rec

HANDOFF = Path(__file__).parent.parent / "tests/drivers/handoff.spec"
HANDOFF_BINDING = """
sizes = { Worker = ["Worker1", "Worker2", "Worker3"], max_epoch = { max = "epoch", plus = 1 } }
names = { self = "Worker = node if node != 'Coordinator' else null", w = "Worker = w" }
order = { by = "clock" }
send = { each = "get(sent, [])", as = "s", message = "s.msg", to = "s.to", id = "s.mid" }
receive = { when = "has(mid)", message = "missing", id = "mid", from = "src" }
after = { epoch = "epoch", owner = "owner", "phase[self]" = "phase", "seen[self]" = "seen" }
event = [
    { when = "ev == 'Move'", do = "Move" },
    { when = "ev == 'Loaded'", do = "Loaded" },
    { when = "ev == 'Write'", do = "Write" },
    { when = "ev == 'Flushed'", do = "Flushed" },
]
"""
ORDERS = """protocol orders
sort Order
enum Status = fresh, held, paid
var status: map Order -> Status = {o: fresh for o in Order}
action Hold(o: Order)
    require status[o] == fresh
    status[o] := held
action Pay(o: Order)
    require status[o] == held
    status[o] := paid
step PaidStays: forall o: Order. status[o] == paid implies status'[o] == paid
"""
ORDERS_BINDING = """
sizes = { Order = { from = "order" } }
names = { o = "Order = order" }
after = { "status[o]" = "status" }
event = [{ when = "ev == 'hold'", do = "Hold" }, { when = "ev == 'pay'", do = "Pay" }]
"""
TICKETS = r"""---- MODULE Tickets ----
EXTENDS Naturals
VARIABLES phase, ticket, next, served
Node == {"a", "b", "c"}
Init == /\ phase = [n \in Node |-> "idle"] /\ ticket = [n \in Node |-> 0]
        /\ next = 0 /\ served = 0
Move(n, from, to) == phase[n] = from /\ phase' = [phase EXCEPT ![n] = to]
Draw(n) == /\ Move(n, "idle", "waiting") /\ ticket' = [ticket EXCEPT ![n] = next]
           /\ next' = next + 1 /\ UNCHANGED served
Enter(n) == ticket[n] = served /\ Move(n, "waiting", "in") /\ UNCHANGED <<ticket, next, served>>
Leave(n) == Move(n, "in", "idle") /\ served' = served + 1 /\ UNCHANGED <<ticket, next>>
Next == \E n \in Node : Draw(n) \/ Enter(n) \/ Leave(n)
TypeOK == phase \in [Node -> {"idle", "waiting", "in"}] /\ ticket \in [Node -> Nat]
Exclusive == \A m, n \in Node : phase[m] = "in" /\ phase[n] = "in" => m = n
====
"""
TICKETS_CONFIG = "INIT Init NEXT Next INVARIANTS TypeOK Exclusive"
TIMEOUT = 120


def to_json(value: Any) -> Any:
    return repr(value) if isinstance(value, Id) else value


def handoff_lines(count: int) -> Iterator[dict[str, Any]]:
    """The lines of a random run."""
    instance = spectrace.bind(HANDOFF, "two", {"Worker": 3, "max_epoch": count})
    compiled = CompiledInstance(instance)
    actions = [action for action in instance.actions if action.kind in ("action", "handler")]
    rng = random.Random(1)
    state = next(compiled.initial())
    clocks: dict[str, Counter[str]] = defaultdict(Counter)
    in_flight: dict[Rec, tuple[str, str, Counter[str]]] = {}  # id, sender and clock
    for number in range(count):
        steps = [(a, outcome) for a in actions for outcome in compiled.successors(a, state)]
        action, outcome = rng.choice(steps)
        state = outcome.state
        choices = {name.partition("#")[0]: value for name, value in outcome.choices}
        worker = choices.pop("self", None)
        node = to_json(worker) or "Coordinator"
        line = {"node": node, "ev": action.name, **{n: to_json(v) for n, v in choices.items()}}
        if outcome.received:
            line["mid"], line["src"], sent_at = in_flight.pop(outcome.received)
            clocks[node] |= sent_at
        clocks[node][node] += 1
        for message in outcome.sent:
            declaration = instance.messages[message.name]
            names = [name for name, _ in declaration.payload.fields]
            body = dict(zip(names, map(to_json, message.values), strict=False))
            receiver = to_json(message.values[-1]) if declaration.to else "Coordinator"
            in_flight[message] = (f"m{number}", node, clocks[node].copy())
            sent = {"to": receiver, "mid": f"m{number}", "msg": {"type": message.name, **body}}
            line["sent"] = [sent]
        if worker:
            line |= {"phase": state["phase"][worker], "seen": state["seen"][worker]}
        else:
            line |= {"epoch": state["epoch"], "owner": to_json(state["owner"])}
        yield {**line, "vc": clocks[node]}


def order_lines(count: int) -> Iterator[dict[str, Any]]:
    for number in range(count // 2):
        yield {"ev": "hold", "order": f"o{number}", "status": "held"}
        yield {"ev": "pay", "order": f"o{number}", "status": "paid"}


def ticket_lines(count: int) -> Iterator[dict[str, Any]]:
    for number in range(count):
        ticket, turn = divmod(number, 3)
        action, phase = [("Draw", "waiting"), ("Enter", "in"), ("Leave", "idle")][turn]
        yield {"ev": action, "node": "abc"[ticket % 3], "phase": phase, "ticket": ticket}


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("lines", nargs="?", type=int, default=100_000)
    parser.add_argument("--against", help="another spectrace command")
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--only", choices=["handoff", "orders", "tickets"])
    args = parser.parse_args()
    tools = {"this": [sys.executable, "-m", "spectrace"]}
    if args.against:
        tools["other"] = [args.against]
    cases = {
        "handoff": (
            {"my.spec": HANDOFF.read_text(), "binding.toml": HANDOFF_BINDING},
            handoff_lines,
        ),
        "orders": ({"my.spec": ORDERS, "binding.toml": ORDERS_BINDING}, order_lines),
        "tickets": ({"Tickets.tla": TICKETS, "Tickets.cfg": TICKETS_CONFIG}, ticket_lines),
    }
    for name in [args.only] if args.only else cases:
        files, make_lines = cases[name]
        spec = next(iter(files))
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary)
            for file, text in files.items():
                (folder / file).write_text(text)
            with (folder / "log.ndjson").open("w") as log:
                log.writelines(json.dumps(line) + "\n" for line in make_lines(args.lines))
            runs: dict[str, list[Measurement]] = defaultdict(list)
            for tool, command in list(tools.items()) * args.repeat:
                run = measure([*command, "validate", spec, "log.ndjson"], folder, TIMEOUT)
                if run.exit_code:
                    sys.exit(f"{tool} did not accept {name}:\n{run.stdout}{run.stderr}")
                runs[tool].append(run)
        for tool, samples in runs.items():
            median = statistics.median(run.cpu for run in samples)
            speed = f"{median:.2f} CPU s, {args.lines / median:,.0f} lines/s"
            print(f"{name}, {tool}: {speed}, {max(run.peak_mib for run in samples):.0f} MiB")


if __name__ == "__main__":
    main()
