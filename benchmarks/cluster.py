"""Measures the speed of simulated and real clusters, and the overhead of recording them.

    python benchmarks/cluster.py [--seconds 20] [--clients 4] [--simulated | --real]
    python benchmarks/cluster.py --etcd PROGRAM [--clients 32] [--bytes 16] [--lag 3000]
    python benchmarks/cluster.py --long-log 100000 [--clients 32] [--bytes 1024]

Clusters have three nodes of each kind, and each client sends one request at a time. Runs with and
without recording alternate to even out noise, and the median is printed. For a simulated cluster,
a final run also checks all properties of the spec.

With `--etcd`, real clusters are compared with etcd, which needs `pip install grpcio psutil`. All
systems have their default settings, run on loopback, sync to the same disk, and take turns. Clients
are threads that use each system's own protocol and talk to its leader. The CPU time of the servers
alone is printed too, as the clients' libraries differ. For the failover, a follower is killed, one
client writes `--lag` keys, the leader is killed, and the follower is started. The time runs from
there to the next acknowledged write.

`--long-log N` is that failover after N writes of many clients. It goes on until the follower has
executed them all, and then restarts the whole cluster. It needs only psutil.
"""

from __future__ import annotations

import argparse
import statistics
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from itertools import chain, product
from pathlib import Path
from typing import Any

from spectrace import load
from spectrace_impl.runtime.cluster import Supervisor, spawn_node
from spectrace_impl.runtime.folder import ClusterConfig, find_free_ports, prepare_folder
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.store.client import Session

PROTOCOLS = ("raft", "zab", "multi_paxos", "paxos")
FAULTS = "crash=3,partition=5,loss,duplicate,drift,delay"
SEED = 7
TIMEOUT = 300  # seconds for one request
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


Put = Callable[[str, str], object]


class Machines:
    """Three machines, each with one node of every process of a protocol."""

    def __init__(self, name: str, folder: Path) -> None:
        self.name = name
        self.folder = folder
        self.running: dict[int, list[subprocess.Popen[bytes]]] = {}
        self.prepare()

    def prepare(self) -> None:
        plan = make_plan(load(self.name), None, 3)
        config = prepare_folder(plan, self.folder, ClusterConfig(self.name, None, [], 3, {}))
        self.endpoints = config.endpoints

    def start(self, machine: int) -> None:
        names = list(self.endpoints)[machine::3]
        self.running[machine] = [spawn_node(self.folder, name) for name in names]

    def wait_until_listening(self) -> None:
        for process in chain(*self.running.values()):
            if process.stdout:
                process.stdout.readline()

    def kill(self, machine: int) -> None:
        for process in self.running.pop(machine):
            process.kill()
            process.communicate()

    def processes(self) -> list[Any]:
        import psutil

        return [psutil.Process(p.pid) for ps in self.running.values() for p in ps]

    def cpu_seconds(self) -> float:
        return sum(sum(process.cpu_times()[:2]) for process in self.processes())

    def count_executed(self, machine: int) -> int:
        """The commands that the last node of a machine has executed."""
        with closing(Session(self.folder, TIMEOUT)) as session:
            return session.count_executed(list(self.endpoints)[machine::3][-1])

    def find_leader(self) -> int:
        session = Session(self.folder, 120)
        session.ask("get", "k")
        connection = session.leader or session.executor
        assert connection
        return list(self.endpoints.values()).index(connection.getpeername()) % 3

    def connect(self) -> Put:
        session = Session(self.folder, 120)
        return lambda key, value: session.ask("put", key, value)


class EtcdMachines(Machines):
    """Three members of etcd. `name` is the path of the program."""

    def prepare(self) -> None:
        addresses = [f"127.0.0.1:{port}" for port in find_free_ports(6)]
        self.clients = addresses[:3]
        self.peers = addresses[3:]
        self.leader = 0

    def start(self, machine: int) -> None:
        options = {
            "name": f"n{machine}",
            "data-dir": self.folder / str(machine),
            "listen-client-urls": f"http://{self.clients[machine]}",
            "advertise-client-urls": f"http://{self.clients[machine]}",
            "listen-peer-urls": f"http://{self.peers[machine]}",
            "initial-advertise-peer-urls": f"http://{self.peers[machine]}",
            "initial-cluster": ",".join(f"n{i}=http://{a}" for i, a in enumerate(self.peers)),
        }
        command = [self.name, *(f"--{key}={value}" for key, value in options.items())]
        self.running[machine] = [
            subprocess.Popen(command, stderr=subprocess.DEVNULL, start_new_session=True)
        ]

    def find_leader(self) -> int:
        self.connect()("k", "v")
        for machine in self.running:
            connection = HTTPConnection(self.clients[machine])
            connection.request("GET", "/metrics")
            if b"\netcd_server_is_leader 1" in connection.getresponse().read():
                self.leader = machine
        return self.leader

    def connect(self) -> Put:
        import grpc

        options = [("grpc.enable_http_proxy", 0), ("grpc.max_reconnect_backoff_ms", 100)]
        channels = [grpc.insecure_channel(address, options) for address in self.clients]
        calls = [channel.unary_unary("/etcdserverpb.KV/Put") for channel in channels]

        def put(key: str, value: str) -> object:
            request = encode_field(1, key) + encode_field(2, value)
            for attempt in range(1000):
                try:
                    # A short timeout, as a request that was passed to a dead leader is lost.
                    return calls[(self.leader + attempt) % 3](request, timeout=0.2)
                except grpc.RpcError:
                    time.sleep(0.01)
            raise TimeoutError("etcd does not answer")

        return put


def encode_field(number: int, text: str) -> bytes:
    """A field of a protocol buffer, with fewer than 2^14 ASCII characters."""
    return bytes([number << 3 | 2, len(text) & 127 | 128, len(text) >> 7]) + text.encode()


def measure_writes(machines: Machines, options: argparse.Namespace) -> dict[str, float]:
    def write(put: Put) -> int:
        count = 0
        while time.monotonic() < start + options.seconds / options.rounds:
            put(f"k{puts.index(put)}-{count}", "v" * options.bytes)
            count += 1
        return count

    puts = [machines.connect() for _ in range(options.clients or 32)]
    with ThreadPoolExecutor(len(puts)) as pool:
        list(pool.map(lambda put: put("k", "v"), puts))
        cpu = machines.cpu_seconds()
        start = time.monotonic()
        writes = sum(pool.map(write, puts))
    return {
        "writes/s": writes / (time.monotonic() - start),
        "µs of the servers' CPU per write": 1e6 * (machines.cpu_seconds() - cpu) / writes,
    }


def measure_failover(machines: Machines, options: argparse.Namespace) -> dict[str, float]:
    follower = (machines.find_leader() + 1) % 3
    machines.kill(follower)
    put = machines.connect()
    for i in range(options.lag):
        put(f"k{i}", "v" * options.bytes)
    machines.kill(machines.find_leader())
    start = time.monotonic()
    machines.start(follower)
    put("k", "v")
    return {"ms until writes resume": 1000 * (time.monotonic() - start)}


def measure_long_log(machines: Machines, options: argparse.Namespace) -> dict[str, float]:
    clients = options.clients or 32
    figures = {}

    def write(first: int) -> None:
        put = machines.connect()
        for i in range(first, options.long_log, clients):
            put(f"k{i}", str(i).ljust(options.bytes))

    def note(event: str) -> None:
        figures[f"ms until {event}"] = 1000 * (time.monotonic() - start)

    follower = (machines.find_leader() + 1) % 3
    machines.kill(follower)
    start = time.monotonic()
    with ThreadPoolExecutor(clients) as pool:
        list(pool.map(write, range(clients)))
    figures["writes/s"] = options.long_log / (time.monotonic() - start)
    machines.kill(machines.find_leader())
    start = time.monotonic()
    machines.start(follower)
    machines.connect()("k", "v")
    note("writes resume")
    while machines.count_executed(follower) < options.long_log:
        time.sleep(0.2)
    note("the follower has caught up")
    figures["MB of the largest node"] = max(p.memory_info().rss for p in machines.processes()) / 1e6
    for machine in list(machines.running):
        machines.kill(machine)
    start = time.monotonic()
    for machine in range(3):
        machines.start(machine)
    last = options.long_log - 1
    machines.wait_until_listening()
    assert Session(machines.folder, TIMEOUT).ask("get", f"k{last}").strip() == str(last)
    note("reads resume after a restart of all nodes")
    return figures


def compare_with_etcd(options: argparse.Namespace) -> None:
    """Prints the median and the range of each figure. Every measurement has a new cluster."""
    figures: dict[tuple[str, str], list[float]] = {}
    measures = [measure_writes] * bool(options.seconds) + [measure_failover] * bool(options.lag)
    if options.long_log:
        measures = [measure_long_log]
    for measure, _, name in product(measures, range(options.rounds), options.systems):
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary)
            is_etcd = name == "etcd"
            machines = EtcdMachines(options.etcd, folder) if is_etcd else Machines(name, folder)
            try:
                for machine in range(3):
                    machines.start(machine)
                machines.wait_until_listening()
                machines.find_leader()
                for unit, figure in measure(machines, options).items():
                    figures.setdefault((name, unit), []).append(figure)
                    print(f"  {name}: {figure:,.0f} {unit}", flush=True)
            finally:
                for machine in list(machines.running):
                    machines.kill(machine)
    for (name, unit), runs in figures.items():
        spread = f"{min(runs):,.0f} to {max(runs):,.0f}"
        print(f"{name:12} {statistics.median(runs):7,.0f} {unit} ({spread})")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument("--clients", type=int)
    parser.add_argument("--simulated", action="store_true")
    parser.add_argument("--real", action="store_true")
    parser.add_argument("--etcd", metavar="PROGRAM")
    parser.add_argument("--systems", nargs="+", default=["etcd", "raft", "zab", "multi_paxos"])
    parser.add_argument("--bytes", type=int, default=16, help="the length of a value")
    parser.add_argument("--lag", type=int, default=3000)
    parser.add_argument("--rounds", type=int, default=REAL_ROUNDS)
    parser.add_argument("--long-log", type=int, metavar="WRITES")
    options = parser.parse_args()
    if options.long_log:
        options.systems = [name for name in options.systems if name != "etcd"]
    if options.etcd or options.long_log:
        compare_with_etcd(options)
        return
    options.clients = 4 if options.clients is None else options.clients
    if not options.real:
        for name in PROTOCOLS:
            for faults in ("", FAULTS):
                measure_simulation(name, options.seconds, options.clients, faults)
    if not options.simulated:
        for name in ("raft", "zab"):
            measure_real_cluster(name, options.seconds, options.clients)


if __name__ == "__main__":
    main()
