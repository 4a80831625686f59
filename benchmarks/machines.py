"""The CPU time and the traffic of `check --ray` on three nodes, beside a check on one.

    sudo python benchmarks/machines.py [--kill-after SECONDS] -- ARGUMENTS OF CHECK

Each node is a network namespace of this machine with one thread, and has no route outside. The CPU
time includes all of Ray's processes while the check runs. It needs Linux, `ip` and psutil.
"""

from __future__ import annotations

import argparse
import json
import math
import os
import secrets
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress

import psutil
from measuring import Measurement, measure
from tools import spectrace_command

NODES = [f"spectrace-{os.getpid()}-{number}" for number in range(3)]
SWITCH = f"spectrace-{os.getpid()}-switch"
HEAD = "10.77.0.1:6379"
COMPARED = ("verdict", "distinct_states", "generated_states", "depth")


def run_ip(arguments: str) -> str:
    return subprocess.check_output(["ip", *arguments.split()], text=True)


def list_processes(node: str) -> Iterator[psutil.Process]:
    for pid in run_ip(f"netns pids {node}").split():
        with suppress(psutil.Error):
            yield psutil.Process(int(pid))


def remove(node: str) -> None:
    for process in list_processes(node):
        with suppress(psutil.Error):
            process.kill()
    run_ip(f"netns delete {node}")


@contextmanager
def start_cluster() -> Iterator[None]:
    os.environ |= {"RAY_AUTH_MODE": "token", "RAY_AUTH_TOKEN": secrets.token_hex()}
    os.environ["RAY_worker_niceness"] = "0"  # noqa: SIM112  # the priority of the local check
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, ExitStack() as stack:
        for name in (SWITCH, *NODES):
            run_ip(f"netns add {name}")
            stack.callback(remove, name)
        run_ip(f"-n {SWITCH} link add switch up type bridge")
        for number, node in enumerate(NODES, 1):
            run_ip(f"-n {SWITCH} link add port{number} type veth peer name eth0 netns {node}")
            run_ip(f"-n {SWITCH} link set port{number} master switch up")
            run_ip(f"-n {node} address add 10.77.0.{number}/24 dev eth0")
            run_ip(f"-n {node} link set eth0 up")
            run_ip(f"-n {node} link set lo up")
            role = f"--head --temp-dir {folder}" if number == 1 else f"--address {HEAD}"
            run_ip(
                f"netns exec {node} {sys.executable} -m spectrace.distributed start {role}"
                f" --node-ip-address 10.77.0.{number} --num-cpus 1 --object-store-memory 300000000"
            )
        yield


def read_cpu() -> dict[int, float]:
    seconds = {}
    for node in NODES:
        for process in list_processes(node):
            with suppress(psutil.Error):
                seconds[process.pid] = sum(process.cpu_times()[:2])
    return seconds


def count_sent_bytes() -> int:
    links = (json.loads(run_ip(f"-n {node} -json -stats link show eth0"))[0] for node in NODES)
    return sum(link["stats64"]["tx"]["bytes"] for link in links)


def kill_worker() -> bool:
    for process in list_processes(NODES[-1]):
        with suppress(psutil.Error):
            if "Worker" in process.cmdline()[0]:
                process.kill()
                print("a worker was killed")
                return True
    return False


def check_on_cluster(command: list[str], kill_after: float) -> tuple[Measurement, float, int]:
    """The run, the CPU seconds of all nodes, and the bytes between them."""
    with start_cluster(), ThreadPoolExecutor() as pool:
        seconds = read_cpu()
        seconds_before, bytes_before = sum(seconds.values()), count_sent_bytes()
        kill_time = time.monotonic() + kill_after
        run = pool.submit(measure, ["ip", "netns", "exec", NODES[0], *command, "--ray", HEAD])
        while not run.done():
            time.sleep(0.5)
            seconds |= read_cpu()
            if time.monotonic() > kill_time and kill_worker():
                kill_time = math.inf
        return (
            run.result(),
            sum(seconds.values()) - seconds_before,
            count_sent_bytes() - bytes_before,
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kill-after", type=float, default=math.inf, metavar="SECONDS")
    parser.add_argument("arguments", nargs="+")
    options = parser.parse_args()
    command = [*spectrace_command(), "check", *options.arguments, "--no-swarm", "--json"]
    shared, seconds, sent = check_on_cluster([*command, "--max-memory", "3G"], options.kill_after)
    if "distinct_states" not in shared.stdout:
        sys.exit(shared.stdout + shared.stderr)
    local = measure([*command, "--threads", "1"])
    answers = [{key: json.loads(run.stdout)[key] for key in COMPARED} for run in (local, shared)]
    if answers[0] != answers[1]:
        sys.exit(f"the results differ: {answers}")
    states = answers[0]["distinct_states"]
    print(answers[0])
    print(f"one machine: {local.cpu:.1f} s, {1e6 * local.cpu / states:.1f} µs a state")
    print(f"three nodes: {seconds:.1f} s, {1e6 * seconds / states:.1f} µs a state")
    print(f"ratio {seconds / local.cpu:.2f}, {sent / states:.0f} bytes sent for each state")


if __name__ == "__main__":
    main()
