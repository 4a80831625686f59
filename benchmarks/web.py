"""Compares the requests a second of `drive(threads=2)` with those of the test client alone.

    python benchmarks/web.py [--schedules N] [--repeats N]

The endpoint is that of the guide to web applications, with its fix: FastAPI, SQLAlchemy and
PostgreSQL. The client alone sends as many requests one after another. The rows are reset as often
as under `drive`, but only the time of its requests counts, while that of `drive` includes `setup`,
`observe` and the judge. It starts PostgreSQL, and needs examples/threads/requirements.txt.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Callable
from contextlib import nullcontext
from importlib import import_module
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

import spectrace

ROOT = Path(__file__).parent.parent
sys.path.insert(0, str(ROOT / "tests" / "support"))


def measure(function: Callable[..., Any], *args: Any, **kwargs: Any) -> tuple[Any, float, float]:
    """The result, with its CPU seconds and wall seconds."""
    cpu, wall = time.process_time(), time.perf_counter()
    result = function(*args, **kwargs)
    return result, time.process_time() - cpu, time.perf_counter() - wall


def compare(driver: Any, schedules: int, seed: int) -> list[float]:
    options = {"threads": 2, "schedules": schedules, "seed": seed, "saved": False}
    result, cpu, wall = measure(spectrace.drive, driver, **options)
    assert result.verdict == "accept", result
    alone, requests = driver(), []
    for number in range(result.steps):
        if number % round(result.steps / schedules) == 0:
            alone.setup()
        requests.append(measure(alone.Book))
    _, cpu_alone, wall_alone = map(sum, zip(*requests))
    return [result.steps / wall_alone, result.steps / wall, wall_alone / wall, cpu_alone / cpu]


def main() -> None:
    from code_blocks import write_files
    from servers import run_postgresql

    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--schedules", type=int, default=120)
    parser.add_argument("--repeats", type=int, default=3)
    arguments = parser.parse_args()
    with run_postgresql() as url, TemporaryDirectory() as folder:
        os.environ["DATABASE_URL"] = url.replace("postgresql:", "postgresql+psycopg:")
        write_files(ROOT / "docs" / "how-to" / "drive-web.md", Path(folder), applies_diffs=True)
        sys.path.insert(0, folder)
        test = import_module("test_fastapi")
        test.Base.metadata.create_all(test.engine)
        print("| client | requests a second, alone | with `drive` | ratio | ratio by CPU time |")
        for name, context in (("TestClient(app)", nullcontext()), ("with TestClient", test.client)):
            with context:
                compare(test.Seats, 6, 0)  # compiles and connects
                rows = [
                    compare(test.Seats, arguments.schedules, n) for n in range(arguments.repeats)
                ]
            alone, driven, wall, cpu = map(median, zip(*rows))
            print(f"| `{name}` | {alone:.0f} | {driven:.0f} | {wall:.2f} | {cpu:.2f} |")


if __name__ == "__main__":
    main()
