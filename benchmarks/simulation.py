"""Compares the CPU time of a simulated step with that in SimPy, and prints the table of scaling.md.

    python benchmarks/simulation.py [--write]

Each model is a spec in simulation/, and a function below with the same timers, delays and costs. A
step is an action or a handled message. The simulator was tuned on `ping`, and never on `relay`. Its
time is that of the whole call of `spectrace.run` with one `final` expression and no exploration, so
it includes starting the nodes. The tools take turns, and the fastest of three rounds counts.
"""

from __future__ import annotations

import random
import re
import sys
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import simpy

import spectrace

FOLDER = Path(__file__).parent
ROUNDS = 3
SIZES = {5: 40.0, 100: 2.5, 1000: 0.6}  # nodes → simulated seconds
Process = Iterator[Any]


class Cluster:
    """Nodes in SimPy, each with an inbox and three counters."""

    def __init__(self, n: int) -> None:
        self.rng = random.Random(1)
        self.env = simpy.Environment()
        self.inboxes = [simpy.Store(self.env) for _ in range(n)]
        self.counts = [[0, 0, 0] for _ in range(n)]

    def send(self, to: int, message: object) -> None:
        arrival = self.env.timeout(0.0002 + self.rng.expovariate(200))
        arrival.callbacks.append(lambda _: self.inboxes[to].put(message))

    def run(self, seconds: float, *processes: Callable[[int], Process]) -> None:
        for node in range(len(self.inboxes)):
            for process in processes:
                self.env.process(process(node))
        self.env.run(seconds)


def simulate_ping(n: int, seconds: float) -> int:
    cluster = Cluster(n)
    env, rng, counts = cluster.env, cluster.rng, cluster.counts

    def probe(node: int) -> Process:
        while True:
            yield env.timeout(rng.expovariate(10))
            counts[node][0] += 1
            cluster.send((node + rng.randrange(1, n)) % n, (False, node, counts[node][0]))

    def receive(node: int) -> Process:
        while True:
            is_ack, sender, k = yield cluster.inboxes[node].get()
            if is_ack:
                counts[node][1] += 1
            else:
                counts[node][2] += 1
                cluster.send(sender, (True, node, k))

    cluster.run(seconds, probe, receive)
    return sum(map(sum, counts))


def simulate_relay(n: int, seconds: float) -> int:
    cluster = Cluster(n)
    env, rng, counts = cluster.env, cluster.rng, cluster.counts

    def start(node: int) -> Process:
        while True:
            yield env.timeout(rng.expovariate(10))
            counts[node][0] += 1
            cluster.send((node + 1) % n, 2)

    def receive(node: int) -> Process:
        while True:
            left = yield cluster.inboxes[node].get()
            yield env.timeout(rng.expovariate(100))
            counts[node][1] += 1
            if left == 0:
                counts[node][2] += 1
            else:
                cluster.send((node + 1) % n, left - 1)

    cluster.run(seconds, start, receive)
    return sum(started + processed for started, processed, _ in counts)


MODELS: dict[str, tuple[Callable[[int, float], int], dict[str, Any]]] = {
    "ping": (simulate_ping, {"timers": {"Probe": "~100ms"}, "final": ["x=answered[0]"]}),
    "relay": (
        simulate_relay,
        {
            "timers": {"Start": "~100ms"},
            "final": ["x=finished[0]"],
            "network": 'costs."on Job" = "~10ms"',
        },
    ),
}


def simulate_spec(name: str, n: int, seconds: float, check: bool) -> int:
    spec = FOLDER / "simulation" / f"{name}.spec"
    keywords = {"duration": seconds, "explore": 0, "check": check, **MODELS[name][1]}
    return spectrace.run(spec, sizes={"n": n}, **keywords).count_steps()


def time_step(simulate: Callable[[], int]) -> float:
    """Microseconds."""
    start = time.process_time()
    steps = simulate()
    return 1e6 * (time.process_time() - start) / steps


def format_row(name: str, n: int) -> str:
    tools = [partial(MODELS[name][0], n, SIZES[n])]
    tools += [partial(simulate_spec, name, n, SIZES[n], check) for check in (False, True)]
    rounds = [[time_step(tool) for tool in tools] for _ in range(ROUNDS)]
    base, *ours = map(min, zip(*rounds))
    cells = [f"{micros:.0f} ({micros / base:.1f}×)" for micros in ours]
    return f"| `{name}` | {n:,} | {base:.1f} | {' | '.join(cells)} |"


def main() -> None:
    header = "| model | nodes | SimPy | `--no-check` | with checks |\n|---|--:|--:|--:|--:|\n"
    table = header + "".join(f"{format_row(name, n)}\n" for name in MODELS for n in SIZES)
    print(table, end="")
    if "--write" in sys.argv:
        page = FOLDER / "scaling.md"
        old = re.compile(re.escape(header) + r"(\|.*\n)*")
        page.write_text(old.sub(table, page.read_text(encoding="utf-8")), encoding="utf-8")


if __name__ == "__main__":
    main()
