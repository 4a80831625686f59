"""Measures the speed of simulated and real clusters, and the overhead of recording them.

    python benchmarks/cluster.py [--seconds 20] [--clients 4] [--simulated | --real]

Clusters have three nodes of each kind, and each client sends one request at a time. Runs with and
without recording alternate to even out noise, and the median is printed. For a simulated cluster,
a final run also checks all properties of the spec.
"""

from __future__ import annotations

import argparse
import statistics
import tempfile
import threading
import time
from pathlib import Path

from spectrace import load
from spectrace_impl.runtime.cluster import Supervisor
from spectrace_impl.runtime.folder import ClusterConfig, prepare_folder
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import RunOutcome, Simulator
from spectrace_impl.runtime.store.client import Session

PROTOCOLS = ("raft", "zab", "multi_paxos", "paxos")
FAULTS = "crash=3,partition=5,loss,duplicate,drift,delay"
SEED = 7
CHECKED_SECONDS = 5.0  # simulated duration of the run that checks all properties
SIMULATED_ROUNDS = 7  # a round is one run without recording, and one with it
REAL_ROUNDS = 3


def measure_simulation(name: str, seconds: float, clients: int, faults: str) -> None:
    """Prints the simulated time, steps and replies per unit of CPU time."""
    plan = make_plan(load(name), None, 3)
    if not plan.protocol.service:
        clients = 0

    def simulate(
        duration: float, recorder: Recorder | None = None, monitor: Shadow | None = None
    ) -> tuple[float, RunOutcome]:
        simulator = Simulator(plan, SEED, parse_faults(faults), recorder, monitor, clients)
        start = time.process_time()
        outcome = simulator.run(duration)
        return time.process_time() - start, outcome

    cpu_times = []
    speed_changes = []
    for _ in range(SIMULATED_ROUNDS):
        plain_cpu, outcome = simulate(seconds)
        with tempfile.TemporaryFile() as file:
            recorded_cpu, _ = simulate(seconds, recorder=Recorder(plan, file.write))
        cpu_times.append(plain_cpu)
        speed_changes.append(plain_cpu / recorded_cpu - 1)
    cpu = statistics.median(cpu_times)
    monitored_cpu, _ = simulate(CHECKED_SECONDS, monitor=Shadow(plan))
    columns = [
        f"{name:12} {'faults' if faults else '':7}",
        f"{60 * seconds / cpu:9,.0f} simulated s/min",
        f"{outcome.steps / cpu:8,.0f} steps/s",
        f"{outcome.counts['return'] / cpu:7,.0f} replies/s",
        f"recorded {statistics.median(speed_changes):+5.0%}",
        f"monitored {60 * CHECKED_SECONDS / monitored_cpu:,.0f} simulated s/min",
    ]
    print("  ".join(columns), flush=True)


def run_real_cluster(name: str, seconds: float, clients: int, record: bool) -> list[float]:
    """Runs a real cluster under load, and returns the latency of each request."""
    plan = make_plan(load(name), None, 3)
    latencies: list[float] = []
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        prepare_folder(plan, folder, ClusterConfig(name, None, [], 3, {}, record, False))
        cluster = Supervisor(folder, plan, lambda line: None)
        cluster.start()
        Session(folder, 60).ask("put", "ready", "yes")
        end = time.monotonic() + seconds

        def run_client(key: str) -> None:
            session = Session(folder, 60)
            while time.monotonic() < end:
                start = time.monotonic()
                session.ask("put", key, str(start))
                latencies.append(time.monotonic() - start)

        threads = [threading.Thread(target=run_client, args=(f"k{i}",)) for i in range(clients)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        cluster.stop()
    return latencies


def measure_real_cluster(name: str, seconds: float, clients: int) -> None:
    """Prints the throughput and latency of a cluster of processes on this machine."""
    duration = seconds / REAL_ROUNDS
    latencies = []
    plain_rates = []
    recorded_rates = []
    for _ in range(REAL_ROUNDS):
        plain = run_real_cluster(name, duration, clients, record=False)
        recorded = run_real_cluster(name, duration, clients, record=True)
        latencies += plain
        plain_rates.append(len(plain) / duration)
        recorded_rates.append(len(recorded) / duration)
    rate = statistics.median(plain_rates)
    latencies.sort()
    columns = [
        f"{name:12}",
        f"{rate:7,.0f} replies/s",
        f"median {1000 * latencies[len(latencies) // 2]:.1f} ms",
        f"99th percentile {1000 * latencies[int(len(latencies) * 0.99)]:.1f} ms",
        f"recorded {statistics.median(recorded_rates) / rate - 1:+5.0%}",
    ]
    print("  ".join(columns), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument("--clients", type=int, default=4)
    parser.add_argument("--simulated", action="store_true")
    parser.add_argument("--real", action="store_true")
    options = parser.parse_args()
    if not options.real:
        for name in PROTOCOLS:
            for faults in ("", FAULTS):
                measure_simulation(name, options.seconds, options.clients, faults)
    if not options.simulated:
        for name in ("raft", "zab"):
            measure_real_cluster(name, options.seconds, options.clients)


if __name__ == "__main__":
    main()
