"""Records the logs of an etcd cluster on loopback, whose leader is killed and restarted several
times.

    python traces/recorders/record_etcd.py FOLDER [--servers 3] [--kills 3]
    spectrace extract traces/raft_election/extract.toml FOLDER/*.log -o run.ndjson
    spectrace validate raft_election run.ndjson --binding traces/raft_election/binding.toml

Needs the program `etcd` (Debian: `etcd-server`; conda-forge: `etcd`), version 3.4 or later, and
nothing else.
"""

from __future__ import annotations

import argparse
import re
import shutil
import socket
import subprocess
import time
from contextlib import suppress
from pathlib import Path

LEADER = re.compile(r"became leader at term (\d+)")
ELECTION_SECONDS = 20.0  # the longest wait for a leader
# below the system's ephemeral ports
FIRST_PORT = 20_000
LAST_PORT = 32_000


def free_ports(n: int) -> list[int]:
    """n loopback ports that are free at the moment."""
    found: list[int] = []
    for port in range(FIRST_PORT, LAST_PORT):
        with socket.socket() as s, suppress(OSError):
            s.bind(("127.0.0.1", port))
            found.append(port)
        if len(found) == n:
            return found
    raise SystemExit("no free ports")


class Cluster:
    """Servers n1, n2, … with a log each."""

    def __init__(self, folder: Path, servers: int) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        ports = free_ports(2 * servers)
        self.folder = folder
        self.running = dict[str, subprocess.Popen[bytes]]()
        self.urls = {
            f"n{i + 1}": [f"http://127.0.0.1:{p}" for p in ports[2 * i : 2 * i + 2]]
            for i in range(servers)
        }

    def start(self, name: str) -> None:
        client, peer = self.urls[name]
        options = {
            "name": name,
            "data-dir": str(self.folder / f"{name}.data"),
            "listen-client-urls": client,
            "advertise-client-urls": client,
            "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
            "initial-cluster": ",".join(f"{n}={urls[1]}" for n, urls in self.urls.items()),
            "logger": "zap",
            "log-outputs": "stderr",
        }
        with (self.folder / f"{name}.log").open("ab") as log:
            self.running[name] = subprocess.Popen(
                ["etcd", *(f"--{k}={v}" for k, v in options.items())], stderr=log
            )

    def leader(self, after: int) -> tuple[str, int]:
        """Waits for a leader of a term later than `after`; returns its name and its term."""
        end = time.monotonic() + ELECTION_SECONDS
        while time.monotonic() < end:
            found = [
                (int(t), n)
                for n in self.running
                for t in LEADER.findall((self.folder / f"{n}.log").read_text())
            ]
            if found and max(found)[0] > after:
                return max(found)[::-1]
            time.sleep(0.1)
        raise SystemExit(f"no leader after {ELECTION_SECONDS:g} s: see the logs in {self.folder}")

    def kill(self, name: str) -> None:
        server = self.running.pop(name)
        server.kill()
        server.wait()


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("folder", type=Path)
    parser.add_argument("--servers", type=int, default=3)
    parser.add_argument("--kills", type=int, default=3)
    given = parser.parse_args()
    if shutil.which("etcd") is None:
        raise SystemExit("no etcd on the PATH")
    cluster = Cluster(given.folder, given.servers)
    try:
        for name in cluster.urls:
            cluster.start(name)
        leader, term = cluster.leader(0)
        for _ in range(given.kills):
            cluster.kill(leader)
            killed = leader
            (leader, term) = cluster.leader(term)
            cluster.start(killed)
            time.sleep(1)
    finally:
        for name in list(cluster.running):
            cluster.kill(name)


if __name__ == "__main__":
    main()
