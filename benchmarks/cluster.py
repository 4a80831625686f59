"""How fast the runtime is: simulated clusters, what recording them costs, and real ones.

    python benchmarks/cluster.py [--seconds 20] [--clients 4] [--simulated | --real]

Simulated: simulated time and steps per unit of CPU time, with sequential clients.  Runs with and
without recording alternate, and the median is printed.  A last run checks all properties of the
spec.  Real: three nodes of each kind on this machine; throughput and latency, again in alternating
runs to even out noise.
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
CHECKED_SECONDS = 5.0  # simulated seconds of the run that checks all properties
ROUNDS = 7  # pairs of runs without and with recording


def simulated(name: str, seconds: float, clients: int, faults: str) -> None:
    plan = make_plan(load(name), None, 3)
    users = clients if plan.protocol.service else 0

    def timed_run(
        simulated: float, recorder: Recorder | None, shadow: Shadow | None
    ) -> tuple[float, RunOutcome]:
        run = Simulator(plan, 7, parse_faults(faults), recorder, shadow, users)
        begun = time.process_time()
        outcome = run.run(simulated)
        return time.process_time() - begun, outcome

    bare = []
    recorded = []
    for _ in range(ROUNDS):
        spent, outcome = timed_run(seconds, None, None)
        bare.append(spent)
        with tempfile.TemporaryFile() as file:
            recorded.append(timed_run(seconds, Recorder(plan, file.write), None)[0])
    costs = statistics.median(b / r - 1 for b, r in zip(bare, recorded, strict=True))
    cpu = statistics.median(bare)
    followed, _ = timed_run(CHECKED_SECONDS, None, Shadow(plan))
    answers = outcome.counts["return"]
    speed = (
        f"{60 * seconds / cpu:9,.0f} simulated s a minute {outcome.steps / cpu:8,.0f} steps/s "
        f"{answers / cpu:7,.0f} answers/s"
    )
    more = (
        f"recorded {costs:+5.0%}, followed by the spec {60 * CHECKED_SECONDS / followed:,.0f} s a "
        "minute"
    )
    print(f"{name:12} {'faults' if faults else '':7} {speed}   {more}", flush=True)


def latencies(name: str, seconds: float, clients: int, record: bool) -> list[float]:
    """Runs a real cluster for some seconds; returns the latency of each request."""
    plan = make_plan(load(name), None, 3)
    times: list[float] = []
    with tempfile.TemporaryDirectory() as made:
        folder = Path(made)
        prepare_folder(plan, folder, ClusterConfig(name, None, [], 3, {}, record, False))
        cluster = Supervisor(folder, plan, lambda line: None)
        cluster.start()
        Session(folder, 60).ask("put", "ready", "yes")
        end = time.monotonic() + seconds

        def use(key: str) -> None:
            session = Session(folder, 60)
            while (begun := time.monotonic()) < end:
                session.ask("put", key, str(begun))
                times.append(time.monotonic() - begun)

        threads = [threading.Thread(target=use, args=(f"k{i}",)) for i in range(clients)]
        for t in threads:
            t.start()
        for t in threads:
            t.join()
        cluster.stop()
    return times


def real(name: str, seconds: float, clients: int, rounds: int = 3) -> None:
    rates: dict[bool, list[float]] = {False: [], True: []}
    times: list[float] = []
    for _ in range(rounds):
        for record in (False, True):
            found = latencies(name, seconds / rounds, clients, record)
            rates[record].append(len(found) * rounds / seconds)
            times += found if not record else []
    bare, recorded = (statistics.median(rates[r]) for r in (False, True))
    median, p99 = (sorted(times)[int(len(times) * q)] * 1000 for q in (0.5, 0.99))
    speed = f"{bare:7,.0f} answers/s, half within {median:.1f} ms, 99% within {p99:.1f} ms"
    print(f"{name:12} {speed}   recorded {recorded / bare - 1:+5.0%}", flush=True)


def main() -> None:
    ask = argparse.ArgumentParser()
    ask.add_argument("--seconds", type=float, default=20)
    ask.add_argument("--clients", type=int, default=4)
    ask.add_argument("--simulated", action="store_true")
    ask.add_argument("--real", action="store_true")
    given = ask.parse_args()
    if not given.real:
        for name in PROTOCOLS:
            for faults in ("", FAULTS):
                simulated(name, given.seconds, given.clients, faults)
    if not given.simulated:
        for name in ("raft", "zab"):
            real(name, given.seconds, given.clients)


if __name__ == "__main__":
    main()
