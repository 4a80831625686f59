"""Measures `spectrace.drive(threads=3)`: schedules a second, and how many seeds find each race.

    python benchmarks/races.py [speed] [bugs] [frontrun] [--seeds N]

It starts PostgreSQL and Redis, and needs examples/threads/requirements.txt. With the folder of
old-releases.txt on PYTHONPATH, `--only` can name their drivers, too. CPU seconds are those of this
process, without the servers.

The part `frontrun` has to run as `frontrun python benchmarks/races.py frontrun`. That tool has no
spec. It gets the same code, with the smallest scenario for each race and an invariant for it.
Its search is not random, so it runs once. Give it one driver at a time, with `--only`: after an
inconclusive search, its threads may block the next one. It has no scenario for django-treebeard.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any

import spectrace
from spectrace.drivers.process.loading import load_driver

ROOT = Path(__file__).parent.parent
EXAMPLES = ROOT / "examples" / "threads"
sys.path.insert(0, str(ROOT / "tests" / "support"))

SECONDS = 10  # for each search
REPEATS = 3
CORRECT = ["drive_sqlalchemy_pool.py:NoOverflow", "drive_cookbook.py:PipelineFixed"]
CORRECT += ["drive_cookbook.py:PaymentFixed", "drive_quota.py:QuotaFixed"]
RACY = ["drive_cookbook.py:Payment", "drive_quota.py:Quota"]
RACY += ["drive_limits.py", "drive_sqlalchemy_pool.py:Pool"]


def run(driver: Any, **options: Any) -> tuple[Any, float, float]:
    """The result, with its CPU seconds and wall seconds."""
    cpu, wall = time.process_time(), time.perf_counter()
    result = spectrace.drive(driver, threads=3, shrink=False, saved=False, **options)
    return result, time.process_time() - cpu, time.perf_counter() - wall


def measure_speed(targets: list[str]) -> None:
    print("| driver | schedules a CPU second | a wall second | switches in each |")
    for target in targets:
        with load_driver(str(EXAMPLES / target)) as driver:
            run(driver, schedules=20)  # compiles and connects
            runs = [run(driver, seed=seed, time_limit=3) for seed in range(REPEATS)]
        assert all(result.verdict == "accept" for result, _, _ in runs), runs
        rows = [
            (x.schedules / cpu, x.schedules / wall, x.switches / x.schedules)
            for x, cpu, wall in runs
        ]
        print(f"| {target} | {' | '.join(f'{median(column):.0f}' for column in zip(*rows))} |")


def measure_bugs(targets: list[str], seeds: int) -> None:
    print("| driver | found | median schedules | median CPU s | most CPU s | most wall s |")
    for target in targets:
        with load_driver(str(EXAMPLES / target)) as driver:
            runs = [run(driver, seed=seed, time_limit=SECONDS) for seed in range(seeds)]
        found = [(result.schedules, cpu, wall) for result, cpu, wall in runs if result.failure]
        cells = [target, f"{len(found)}/{seeds}"]
        if found:
            schedules, cpu, wall = zip(*found)
            cells += [f"{x:.3g}" for x in (median(schedules), median(cpu), max(cpu), max(wall))]
        print(f"| {' | '.join(cells)} |", flush=True)


def use_pool(code: Any, client: str) -> None:
    code.Take(client)
    code.Give(client)


def call(name: str, *args: Any) -> Any:
    return lambda code: code.results.append(getattr(code, name)(*args))


# For each driver: the parameters of its spec, a function for each thread, and the invariant.
SCENARIOS = {
    RACY[0]: ({}, [call("Pay", "key")] * 2, lambda code: sum(code.results) == 1),
    RACY[1]: ({"limit": 2}, [call("Request")] * 3, lambda code: sum(code.results) == 2),
    RACY[2]: ({"limit": 2}, [call("Request")] * 3, lambda code: sum(code.results) == 2),
    RACY[3]: ({"size": 2}, [partial(use_pool, client=c) for c in "abcd"], lambda code: True),
    "drive_redis_pool.py": (
        {"limit": 1},
        [call("Request")] * 2,
        lambda code: sum(code.results) == 1,
    ),
    "drive_psycopg_pool.py": ({}, [call("Open")] * 2, lambda code: code.observe()["workers"] == 1),
}


def measure_frontrun(targets: list[str]) -> None:
    import frontrun

    def set_up(driver: Any, params: dict[str, int]) -> Any:
        code = driver()
        code.param, code.results = params.get, []
        code.setup()
        return code

    print("| driver | frontrun | schedules | CPU s |")
    for target in targets:
        params, workers, invariant = SCENARIOS[target]
        with load_driver(str(EXAMPLES / target)) as driver:
            start = time.process_time()
            result = frontrun.explore(
                partial(set_up, driver, params),
                workers,
                invariant,
                total_timeout=SECONDS,
                reproduce_on_failure=0,
                warn_nondeterministic_sql=False,
                trace_packages=["limits.*", "sqlalchemy.pool.*", *driver.switch_in],
            )
        cpu = time.process_time() - start
        verdict = {False: "found", True: "holds", None: "inconclusive"}[result.property_holds]
        print(f"| {target} | {verdict} | {result.num_explored} | {cpu:.2f} |", flush=True)
        print(result.explanation or result.inconclusive_reason or "", file=sys.stderr)


def main() -> None:
    from servers import run_postgresql, run_redis

    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", default=["speed", "bugs"])
    parser.add_argument("--seeds", type=int, default=20)
    parser.add_argument("--only", nargs="+", metavar="FILE.py[:Class]")
    arguments = parser.parse_args()
    with run_postgresql() as postgresql, run_redis() as redis:
        os.environ.update(DATABASE_URL=postgresql, REDIS_URL=redis)
        if "speed" in arguments.parts:
            measure_speed(arguments.only or CORRECT)
        if "bugs" in arguments.parts:
            measure_bugs(arguments.only or RACY, arguments.seeds)
        if "frontrun" in arguments.parts:
            measure_frontrun(arguments.only or RACY)


if __name__ == "__main__":
    main()
