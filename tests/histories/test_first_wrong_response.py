"""The report on a long history names the first response that no linearization allows."""

import json
import random
from functools import cache

import pytest
from tiers import split_seeds

import spectrace
from spectrace.histories import first_anomaly

WRITES = "write", "enqueue"
ROUNDS = 52  # of correct operations, so that the graph decides and not the search


def draw(rng, keys):
    """Concurrent writes of distinct values, and reads of recent ones."""
    lines = []
    for value in range(ROUNDS):
        for kind in "w", "r":
            steps = [[kind, key, value] for key in keys]
            lines += [(0, "invoke", steps), (0, "ok", steps)]
    written = {key: [ROUNDS - 1] for key in keys}
    pending = {}
    while len(lines) < 4 * ROUNDS + 16 or pending:
        process = rng.choice(list(pending) if len(lines) >= 4 * ROUNDS + 16 else range(3))
        if process in pending:
            steps = pending.pop(process)
            steps = [[f, k, x or rng.choice(written[k][-2:])] for f, k, x in steps]
            lines.append((process, "ok", steps))
            continue
        chosen = rng.sample(keys, rng.randint(1, len(keys)))
        steps = [["w", k, len(lines)] if rng.random() < 0.4 else ["r", k, None] for k in chosen]
        for _, key, value in steps:
            written[key] += [value] if value else []
        pending[process] = steps
        lines.append((process, "invoke", steps))
    return lines


def is_linearizable(lines, keys):
    operations, pending = [], {}
    for n, (process, kind, steps) in enumerate(lines):
        if kind == "invoke":
            pending[process] = n, len(lines), tuple(tuple(x) for x in steps if x[0] == "w")
        else:
            operations.append((pending.pop(process)[0], n, tuple(map(tuple, steps))))

    @cache
    def can_finish(left, values):
        first_end = min((end for _, end, _ in left), default=len(lines))
        state = dict(values)
        for operation in (x for x in left if x[0] < first_end):
            if all(state[key] == value for f, key, value in operation[2] if f == "r"):
                after = state | {key: value for _, key, value in operation[2]}
                if can_finish(left - {operation}, tuple(after.items())):
                    return True
        return first_end == len(lines)

    return can_finish(frozenset([*operations, *pending.values()]), tuple((k, None) for k in keys))


def encode(process, kind, steps, has_transactions):
    steps = [[f, key, None if (kind, f) == ("invoke", "r") else x] for f, key, x in steps]
    f, value = ("txn", steps) if has_transactions else (steps[0][0], steps[0][2])
    f = {"r": "read", "w": "write"}.get(f, f)
    return json.dumps({"process": process, "type": kind, "f": f, "value": value}) + "\n"


def compare(seeds, path, monkeypatch):
    rejected = 0
    for seed in seeds:
        rng = random.Random(seed)
        monkeypatch.setattr(first_anomaly, "NEAR", rng.choice([12, 1000]))
        keys = rng.choice([["x"], ["x", "y"]])
        lines = draw(rng, keys)
        path.write_text("".join(encode(*line, len(keys) > 1) for line in lines))
        ends = range(4 * ROUNDS, len(lines) + 1)
        first = next((n for n in ends if not is_linearizable(lines[:n], keys)), None)
        result = spectrace.linearizable(path)
        assert result.verdict == ("reject" if first else "accept"), seed
        if first:
            assert f"--> {path}:{first}\n" in str(result), f"seed {seed}, line {first}\n{result}"
            rejected += 1
    assert rejected


def test_a_few_histories(tmp_path, monkeypatch):
    compare(range(1000, 1006), tmp_path / "h.ndjson", monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(5, 300, in_ci=60), ids=str)
def test_many_histories(seeds, tmp_path, monkeypatch):
    compare(seeds, tmp_path / "h.ndjson", monkeypatch)


def test_the_name_that_elle_has(tmp_path):
    lines = [
        (0, kind, [[f, "x", x]]) for f, x in zip("wwr", (1, 2, 1)) for kind in ("invoke", "ok")
    ]
    (tmp_path / "h.ndjson").write_text("".join(encode(*line, True) for line in lines))
    result = spectrace.linearizable(tmp_path / "h.ndjson", isolation="strong-serializable")
    anomaly = result.data()["anomaly"]
    assert (anomaly["name"], anomaly["elle_name"]) == (
        "G-single-realtime",
        "G-single-item-realtime",
    )


def test_failed_transactions_of_two_steps_have_no_outer_key(tmp_path):
    steps = [["r", "x", None], ["r", "y", None]], [["r", "y", None]]
    lines = [(n, kind, x) for n, x in enumerate(steps) for kind in ("invoke", "fail")]
    (tmp_path / "h.ndjson").write_text("".join(encode(*line, True) for line in lines))
    assert spectrace.linearizable(tmp_path / "h.ndjson", isolation="serializable").anomaly is None


def write_in_turn(path, operations):
    rows = [(kind, f, x) for f, x in operations for kind in ("invoke", "ok")]
    lines = [
        {"process": 0, "type": kind, "f": f, "value": x if kind == "ok" or f in WRITES else None}
        for kind, f, x in rows
    ]
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return path


def test_an_item_that_leaves_early_and_again_later(tmp_path):
    operations = [("enqueue", n) for n in range(60)] + [("dequeue", n) for n in [9, *range(60)]]
    result = spectrace.linearizable(write_in_turn(tmp_path / "h.ndjson", operations))
    assert "h.ndjson:122: REJECT" in str(result)


def test_an_anomaly_far_before_another(tmp_path, monkeypatch):
    monkeypatch.setattr(first_anomaly, "NEAR", 10)
    operations = [(f, n) for n in range(1, 60) for f in ("write", "read")] + [("read", 99)]
    operations[5] = "read", 1
    path = write_in_turn(tmp_path / "h.ndjson", operations)
    assert "h.ndjson:12: REJECT" in str(spectrace.linearizable(path))

    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(first_anomaly, "_decide_part", interrupt)
    assert spectrace.linearizable(path).verdict == "reject"
