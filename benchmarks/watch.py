"""The speed of checking per key: in process, and by `spectrace validate --per` from a file.

    python benchmarks/watch.py [KEYS] [--repeat N]

All orders are held first, so that all keys are live at once. Then each is paid, one in ten after
it has expired. Every event has the status to compare. Each run is a process of its own, and its
start-up is included.
"""

from __future__ import annotations

import argparse
import json
import statistics
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from measuring import measure
from tools import spectrace_command

SPEC = """protocol orders
sort Order
enum Status = fresh, held, paid, expired, refunded
var status: map Order -> Status = {o: fresh for o in Order}
action Hold(o: Order)
    require status[o] == fresh
    status[o] := held
action Pay(o: Order)
    require status[o] in {held, expired}
    status[o] := paid if status[o] == held else refunded
action Expire(o: Order)
    require status[o] == held
    status[o] := expired
step PaidStays: forall o: Order. status[o] == paid implies status'[o] == paid
terminal: forall o: Order. status[o] in {paid, refunded}
"""
BINDING = """
names = { o = "Order = order" }
after = { "status[o]" = "status" }
event = [
    { when = "event == 'Hold'", do = "Hold" },
    { when = "event == 'Pay'", do = "Pay" },
    { when = "event == 'Expire'", do = "Expire" },
]
"""


def events(keys: int) -> Iterator[tuple[str, str, str]]:
    for n in range(keys):
        yield "Hold", f"order-{n}", "held"
    for n in range(keys):
        if n % 10 == 0:
            yield "Expire", f"order-{n}", "expired"
        yield "Pay", f"order-{n}", "paid" if n % 10 else "refunded"


def report_all(keys: int) -> None:
    import spectrace

    orders = spectrace.watch("orders.spec", per="Order")
    for step, order, status in events(keys):
        orders.did(step, order, status=status)
    sys.exit(orders.seen.exit)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("keys", nargs="?", type=int, default=500_000)
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--in-process", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.in_process:
        report_all(options.keys)
    commands = {
        "did": [sys.executable, str(Path(__file__).resolve()), str(options.keys), "--in-process"],
        "validate --per": [*spectrace_command(), "validate", "orders.spec", "log", "--per=Order"],
    }
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "orders.spec").write_text(SPEC)
        (folder / "binding.toml").write_text(BINDING)
        count = 0
        with (folder / "log").open("w") as log:
            for event, order, status in events(options.keys):
                log.write(json.dumps({"event": event, "order": order, "status": status}) + "\n")
                count += 1
        for title, command in commands.items():
            runs = [measure(command, folder) for _ in range(options.repeat)]
            if failed := next((run for run in runs if run.exit_code), None):
                sys.exit(f"{title} did not accept the events:\n{failed.stdout}{failed.stderr}")
            seconds = statistics.median(run.cpu for run in runs)
            memory = max(run.peak_mib for run in runs)
            costs = f"{seconds:.1f} s, {count / seconds:,.0f} events/s, {memory:.0f} MB"
            print(f"{title}: {options.keys:,} keys, {count:,} events, {costs}", flush=True)


if __name__ == "__main__":
    main()
