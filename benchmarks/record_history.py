"""Records a history of concurrent clients of PostgreSQL or Redis, for `spectrace linearizable`.

    python benchmarks/record_history.py postgresql://localhost/test 100000 > serializable.ndjson
    python benchmarks/record_history.py redis://localhost:6379 100000 > register.ndjson

On PostgreSQL, transactions read and overwrite rows. On Redis, clients read, write and
compare-and-set single keys. All written values differ. A client reports 3% of its calls as timed
out, of which half were never sent.

`--late-fault` makes the last hundredth of the history go wrong. For PostgreSQL it is a weaker
level, such as "read committed". For Redis it is the URL of a replica, which then serves the reads.
To make that lag, pause its process for 10 ms in every 60.

It needs `pip install psycopg[binary] redis`.
"""

from __future__ import annotations

import argparse
import json
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

TIMEOUTS = 0.03
CAS = (
    "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) return 1 end"
)
Line = dict[str, Any]
Client = Callable[[int, bool], tuple[Line, Callable[[], Line]]]  # plans a call, and makes it


def connect_to_postgresql(options: argparse.Namespace, rng: Random) -> Client:
    import psycopg

    connection = psycopg.connect(options.url, autocommit=True)

    def run(steps: list[list[Any]], level: str) -> Line:
        results = []
        try:
            connection.execute(f"begin isolation level {level}")
            for kind, key, value in steps:
                if kind == "w":
                    connection.execute("update registers set v = %s where k = %s", (value, key))
                else:
                    query = "select v from registers where k = %s"
                    (value,) = connection.execute(query, (key,)).fetchone()
                results.append([kind, key, value])
            connection.execute("commit")
        except (psycopg.errors.SerializationFailure, psycopg.errors.DeadlockDetected):
            connection.execute("rollback")
            return {"status": "aborted"}
        return {"status": "committed", "result": results}

    def plan(number: int, is_faulty: bool) -> tuple[Line, Callable[[], Line]]:
        keys = sorted(rng.sample(range(options.keys), rng.randint(1, 4)))
        steps = [rng.choice([["r", key, None], ["w", key, number]]) for key in keys]
        level = options.late_fault if is_faulty else "serializable"
        return {"op": "txn", "value": steps}, lambda: run(steps, level)

    return plan


def connect_to_redis(options: argparse.Namespace, rng: Random) -> Client:
    import redis

    primary = redis.Redis.from_url(options.url)
    replica = redis.Redis.from_url(options.late_fault or options.url)
    seen: dict[int, int] = {}

    def read(server: Any, key: int) -> Line:
        if (text := server.get(key)) is not None:
            seen[key] = int(text)
        return {"result": text and int(text)}

    def plan(number: int, is_faulty: bool) -> tuple[Line, Callable[[], Line]]:
        key = rng.randrange(options.keys)
        old = seen.get(key, 0)
        calls = [
            ({"op": "read"}, lambda: read(replica if is_faulty else primary, key)),
            ({"op": "write", "value": number}, lambda: primary.set(key, number) and {}),
            (
                {"op": "cas", "value": [old, number]},
                lambda: {"result": bool(primary.eval(CAS, 1, key, old, number))},
            ),
        ]
        line, call = rng.choices(calls, [5, 3, 2])[0]
        return line | {"key": key}, call

    return plan


def reset(options: argparse.Namespace) -> None:
    if options.url.startswith("redis"):
        import redis

        redis.Redis.from_url(options.url).delete(*map(str, range(options.keys)))
        return
    import psycopg

    with psycopg.connect(options.url) as connection:
        connection.execute("create table if not exists registers (k int primary key, v int)")
        connection.execute("truncate registers")
        connection.execute(f"insert into registers select generate_series(0, {options.keys - 1})")


def record(options: argparse.Namespace, client: int, numbers: Iterator[int]) -> list[Line]:
    rng = Random(client)
    connect = connect_to_redis if options.url.startswith("redis") else connect_to_postgresql
    plan = connect(options, rng)
    lines = []
    for number in numbers:
        line, call = plan(number, bool(options.late_fault) and number > 0.99 * options.operations)
        line |= {"client": client, "start": time.monotonic_ns()}
        fate = rng.random() / TIMEOUTS
        reply = call() if fate > 0.5 else {}
        lines.append(line | ({"status": "timeout"} if fate < 1 else reply))
        lines[-1]["end"] = time.monotonic_ns()
    return lines


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url")
    parser.add_argument("operations", type=int)
    parser.add_argument("--clients", type=int, default=30)
    parser.add_argument("--keys", type=int, default=100)
    parser.add_argument("--late-fault", metavar="LEVEL_OR_URL")
    options = parser.parse_args()
    reset(options)
    numbers = iter(range(1, options.operations + 1))
    with ThreadPoolExecutor(options.clients) as pool:
        parts = pool.map(lambda client: record(options, client, numbers), range(options.clients))
        for line in sorted((line for part in parts for line in part), key=lambda x: x["start"]):
            print(json.dumps(line))


if __name__ == "__main__":
    main()
