"""What threads cost and gain, in whole processes with cached code and without swarm walks.

python benchmarks/threads.py "two_phase_commit -D RM=10 --no-symmetry"
python benchmarks/threads.py --serial "raft -i four_terms -D max_term=8"
"""

from __future__ import annotations

import argparse
import shlex
import sys
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from operator import call
from statistics import median
from typing import Any

from measuring import Measurement, measure

PREDICTED_CORES = 32


def check(case: list[str], threads: int) -> Measurement:
    command = [sys.executable, "-m", "spectrace", "check", *case, "--no-swarm"]
    result = measure([*command, "--threads", str(threads)])
    if result.exit_code:
        sys.exit(result.stdout + result.stderr)
    return result


def compare_threads(case: list[str]) -> dict[str, float]:
    one = check(case, 1)
    figures = {"CPU s, 1 thread": one.cpu}
    for threads in (16, 64):
        many = check(case, threads)
        figures[f"CPU, {threads} threads / 1"] = many.cpu / one.cpu
        figures[f"MiB for each of {threads}"] = (many.peak_mib - one.peak_mib) / (threads - 1)
    with ThreadPoolExecutor(2) as pool:
        pair = max(run.wall for run in pool.map(check, [case, case], [1, 1]))
    figures["speed-up of 2 threads / of 2 processes"] = pair / 2 / check(case, 2).wall
    return figures


def measure_serial_share(case: list[str]) -> None:
    """Times the tasks that run side by side. All other CPU time of this process is serial.

    The audit has fewer parts than there are cores, so its longest one counts as serial.
    """
    from spectrace import cli
    from spectrace.core.base import workers
    from spectrace.core.engines.native.searching.pool import POOL_KERNELS, Pool

    run_tasks = Pool.map
    call_kernels = Pool.call
    run_kernels = POOL_KERNELS.run
    phases: list[list[float]] = []

    def time_tasks(pool: Pool, function: Callable[..., Any], *arguments: Iterable[Any]) -> Any:
        seconds: list[float] = []
        phases.append(seconds)

        def run(*item: Any) -> Any:
            began = time.thread_time()
            result = function(*item)
            seconds.append(time.thread_time() - began)
            return result

        return run_tasks(pool, run, *arguments)

    def time_kernels(pool: Pool, kernel: int, calls: list[Any]) -> Any:
        def run(address: int) -> None:
            began = time.process_time()
            run_kernels(address)
            phases.append([(time.process_time() - began) / len(calls)] * len(calls))

        POOL_KERNELS.run = run
        return call_kernels(pool, kernel, calls)

    def time_parts(parts: list[Callable[[], Any]], processes: int, _end: float | None) -> Any:
        results = time_tasks(Pool(), call, parts)
        seconds = phases.pop()
        if processes > 1:
            phases.append(sorted(seconds)[:-1])
        return results

    Pool.map = time_tasks
    Pool.call = time_kernels
    workers.run_forked = time_parts
    cli.run(["check", *case, "--no-swarm", "--threads", str(PREDICTED_CORES)])
    total = time.process_time()
    serial = 1 - sum(sum(tasks) for tasks in phases if len(tasks) > 1) / total
    speed_up = 1 / (serial + (1 - serial) / PREDICTED_CORES)
    print(f"{total:.1f} s of CPU, {serial:.1%} serial")
    print(f"predicted speed-up on {PREDICTED_CORES} cores: at most {speed_up:.1f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("case", type=shlex.split, help="the arguments of `spectrace check`")
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--warm-up", type=int, default=2, help="runs that fill the cache")
    parser.add_argument("--serial", action="store_true", help="measure the serial share instead")
    options = parser.parse_args()
    for _ in range(options.warm_up):
        check(options.case, 2)
    if options.serial:
        measure_serial_share(options.case)
        return
    runs = [compare_threads(options.case) for _ in range(options.repeat)]
    for name in runs[0]:
        print(f"{name}: {median(run[name] for run in runs):.2f}")


if __name__ == "__main__":
    main()
