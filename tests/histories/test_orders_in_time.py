"""Levels with the order of sessions or of real time, and the graph in strict checks."""

import itertools
import json
import random
from collections import Counter
from itertools import combinations, permutations

import pytest
from tiers import split_seeds

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.histories import choice, distinct_values
from spectrace.histories.isolation import check, runs
from spectrace.histories.isolation.anomalies import LEVELS
from spectrace.histories.isolation.graph import DependencyGraph

from .isolation_histories import apply, draw_history

STATUSES = {"ok": "committed", "fail": "aborted", "info": "timeout"}


def write_lines(path, lines):
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return path


def draw_timed(rng):
    """Transactions of three clients, which sometimes meet at one instant."""
    kind = rng.choice(["w", "append"])
    clocks = [0, 0, 0]
    lines = []
    for status, steps in draw_history(
        rng, rng.randint(2, 5), kind, kind == "w" and rng.random() < 0.3
    ):
        client = rng.randrange(3)
        start = clocks[client] + rng.randrange(3)
        clocks[client] = start + rng.randint(1, 6)
        line = {"client": client, "op": "txn", "value": steps, "status": STATUSES[status]}
        lines.append(line | {"start": start, "end": clocks[client]})
    return lines


def has_level(lines, prefix, level):
    """Tries each order of the commits, and each state from which a transaction may have read."""

    def precedes(a, b):
        if prefix == "strong-":
            return a["status"] == "committed" and a["end"] < b["start"]
        return a["status"] == "committed" and a["client"] == b["client"] and a["end"] <= b["start"]

    def fits(steps, i, state):
        value = state.get(steps[i][1])
        for kind, key, item in steps[:i]:
            if kind != "r" and key == steps[i][1]:
                value = apply(value, kind, item)
        return (value or None) == (steps[i][2] or None)

    def explains(order):
        states = [{}]
        for n, line in enumerate(order):
            steps = line["value"]
            if any(precedes(later, line) for later in order[n + 1 :]):
                return False
            reads = [
                i for i, x in enumerate(steps) if x[0] == "r" and line["status"] == "committed"
            ]
            if level == "read-committed":
                locked = {i: ["append", steps[i][1]] in [x[:2] for x in steps[:i]] for i in reads}
                choices = {i: states[-1:] if locked[i] else states for i in reads}
                is_possible = all(any(fits(steps, i, x) for x in choices[i]) for i in reads)
            else:
                is_possible = False
                for start in reversed(range(n + 1)):
                    is_possible |= all(fits(steps, i, states[start]) for i in reads)
                    unseen = order[start - 1]
                    conflicts = list_written(unseen) & list_written(line)
                    if level == "serializable" or conflicts or precedes(unseen, line):
                        break
            if not is_possible:
                return False
            states.append(dict(states[-1]))
            for kind, key, value in (step for step in steps if step[0] != "r"):
                states[-1][key] = apply(states[-1].get(key), kind, value)
        return True

    unknown = [line for line in lines if line["status"] == "timeout"]
    committed = [line for line in lines if line["status"] == "committed"]
    subsets = (x for size in range(len(unknown) + 1) for x in combinations(unknown, size))
    return any(explains(order) for x in subsets for order in permutations([*committed, *x]))


def list_written(line):
    return {key for kind, key, _ in line["value"] if kind != "r"}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(8, 1000, 250), ids=str)
@pytest.mark.parametrize("has_shortcuts", [True, False])
def test_every_level_agrees_with_brute_force(seeds, has_shortcuts, tmp_path, monkeypatch):
    monkeypatch.setattr(distinct_values, "FEW_OPERATIONS", 0)
    monkeypatch.setattr(choice, "MAX_EXPLAINED", 0)
    monkeypatch.setattr(check, "FEW_TRANSACTIONS", 0)
    if not has_shortcuts:
        monkeypatch.setattr(runs, "MAX_ROUNDS", 0)
        monkeypatch.setattr(check, "MAX_CONFIGURATIONS", 0)
    names = Counter()
    for seed in seeds:
        lines = draw_timed(random.Random(seed))
        path = write_lines(tmp_path / "h.ndjson", lines)
        for prefix in ("strong-session-", "strong-"):
            for level in LEVELS:
                expected = has_level(lines, prefix, level)
                result = spectrace.linearizable(path, isolation=prefix + level)
                assert (result.verdict != "reject") == expected, (seed, prefix, level, str(result))
                names[result.anomaly and result.anomaly.name] += 1
        result = spectrace.linearizable(path)
        assert (result.verdict != "reject") == expected, (seed, str(result))
        assert result.html() and result.data()
    assert {"G-single-process", "G-single-realtime", "G1c-realtime", None} <= names.keys()


def simulate_register(rng, count, clients, stale=0.0, is_paired=False):
    """At each tick, a client calls an operation, or that takes effect, or it returns."""
    versions = [None, None]
    pending = {}
    lines = []
    for now in itertools.count():
        line = pending.get(client := rng.randrange(clients))
        if line is None and len(lines) + len(pending) < count:
            new = [client, now] if is_paired else now
            old = rng.choice([*versions[-2:], *(x.get("new") for x in pending.values())])
            op = rng.choice(["read", "write", "cas"])
            given = {"read": {}, "write": {"new": new}, "cas": {"old": old, "new": new}}[op]
            pending[client] = {"client": client, "key": "x", "op": op, "start": now, **given}
        elif not pending:
            break
        elif line and "status" in line:
            lines.append(pending.pop(client) | {"end": now})
        elif line:
            line["status"] = "timeout" if rng.random() < 0.1 else "ok"
            value = versions[-2 if rng.random() < stale else -1]
            is_applied = line["op"] == "write" or (line["op"] == "cas" and line["old"] == value)
            if is_applied and (line["status"] == "ok" or rng.random() < 0.5):
                versions.append(line["new"])
            if line["status"] == "ok" and line["op"] != "write":
                line["result"] = value if line["op"] == "read" else is_applied
    return sorted(lines, key=lambda line: line["start"])


def is_linearizable(lines, value=None):
    answered = [line for line in lines if line["status"] == "ok"]
    for line in lines if answered else ():
        if any(other["end"] < line["start"] for other in answered):
            continue
        result = value if line["op"] == "read" else line.get("old") == value
        after = line["new"] if line["op"] == "write" or (line["op"] == "cas" and result) else value
        rest = [other for other in lines if other is not line]
        if line.get("result", result) == result and is_linearizable(rest, after):
            return True
    return not answered


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(8, 2000, 400), ids=str)
def test_registers_agree_with_brute_force(seeds, tmp_path, monkeypatch):
    monkeypatch.setattr(distinct_values, "FEW_OPERATIONS", 0)
    monkeypatch.setattr(choice, "MAX_EXPLAINED", 0)
    seen = Counter()
    for seed in seeds:
        rng = random.Random(seed)
        lines = simulate_register(rng, rng.randint(3, 9), rng.randint(1, 4), 0.3, seed % 5 == 0)
        result = spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines), "register")
        assert (result.verdict != "reject") == is_linearizable(lines), (seed, str(result))
        seen[result.verdict, bool(result.parts)] += 1
    assert seen["accept", False] > 30 * seen["accept", True] and seen["reject", False]


@pytest.mark.slow
@pytest.mark.parametrize("clients", [3, 30])
def test_long_histories_need_no_search(clients, tmp_path):
    lines = simulate_register(random.Random(clients), 4000, clients)
    accepted = spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines))
    assert (accepted.verdict, accepted.parts, accepted.audit.steps > 3500) == ("accept", {}, True)
    reads = [line for line in lines if line["op"] == "read" and line.get("result")]
    for at in (-100, -1):
        reads[at]["result"] = reads[at - 50]["result"]
    rejected = spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines))
    witness = rejected.data()["witness"]
    assert not rejected.parts and witness["operation"]["call"] == lines.index(reads[-100]) + 1
    assert witness["anomaly"]["counts"] == {"G-single-realtime": 2}
    assert any(row["operation"].startswith(("write", "cas")) for row in witness["related"])


def line(op, start, **more):
    return {"client": 0, "op": op, "start": start, "end": start + 1, **more}


STALE = [
    line("txn", 2 * n, value=[[kind, "x", x]])
    for n, (kind, x) in enumerate([("w", 1), ("w", 2), ("r", 1)])
]


@pytest.mark.verdict
def test_the_audit_refuses_an_edge_that_the_lines_do_not_have(tmp_path, monkeypatch):
    path = write_lines(tmp_path / "h.ndjson", [x | {"client": n} for n, x in enumerate(STALE)])
    monkeypatch.setattr(check, "list_sessions", lambda ts: list(itertools.pairwise(ts)))
    with pytest.raises(AuditError, match="does not follow"):
        spectrace.linearizable(path, isolation="strong-session-serializable")


@pytest.mark.verdict
@pytest.mark.parametrize("prefix", ["strong-", "strong-session-"])
def test_the_audit_refuses_an_execution_out_of_order(prefix, tmp_path, monkeypatch):
    monkeypatch.setattr(check, "list_sessions", lambda transactions: [])
    monkeypatch.setattr(check._History, "_add_real_time", lambda *_: None)
    monkeypatch.setattr(DependencyGraph, "is_moment", lambda *_: False)
    with pytest.raises(AuditError, match="commits too late"):
        spectrace.linearizable(write_lines(tmp_path / "h.ndjson", STALE), isolation=prefix + "si")


def test_a_session_needs_clients_that_do_one_thing_at_a_time(tmp_path):
    def run(lines):
        path = write_lines(tmp_path / "h.ndjson", lines)
        return spectrace.linearizable(path, isolation="strong-session-serializable", strict=True)

    with pytest.raises(spectrace.UsageError, match="overlaps"):
        run([x | {"end": 9} for x in STALE])
    with pytest.raises(spectrace.UsageError, match="no `client`"):
        run([x | {"client": None} for x in STALE])
    assert run([x | {"client": n} for n, x in enumerate(STALE)]).exit == 20


def test_the_search_names_the_write_that_has_replaced_a_value(tmp_path):
    lines = [line("write", 2 * n, value=n % 2) for n in range(2)]
    lines += [line("write", 4 + 2 * n, value=1) for n in range(12)] + [line("read", 99, result=0)]
    witness = spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines)).witness
    assert (witness.fitted["call"], witness.replaced["call"], witness.anomaly) == (1, 2, None)


def test_an_inconclusive_search_says_how_far_it_got(tmp_path):
    lines = [line("write", 0, value=1, status="timeout")]
    lines += [line("write", 2 * n + 2, value=1) for n in range(20)]
    result = spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines), max_states=10)
    furthest = result.data()["furthest"]
    assert 0 < furthest["explained"] < furthest["of"] == 20 and furthest["pending"][0]["call"] == 1
    assert "never answered" in str(result) and "--max-states" in str(result)


SECOND = line("write", 2, value=2)
GUESSES = {
    "pairs": [
        line(op, 2 * n, value=x)
        for n, (op, x) in enumerate(
            [("write", [0, 1]), ("write", [1, 1]), ("read", [0, 1]), ("read", [1, 1])]
        )
    ],
    "write failed": [
        SECOND | {"status": "failed"},
        line("read", 4, result=2),
        line("write", 6, value=3),
    ],
    "write error": [
        SECOND | {"result": "error"},
        line("read", 4, result=2),
        line("write", 6, value=3),
    ],
    "end": [
        line("write", 0, value=1),
        SECOND | {"status": "ok", "end": None},
        line("read", 9, result=1),
    ],
    "latency": [
        {"op": op, "value": 1, "start": 1_700_000_000 + 9 * n, "latency": 3}
        for n, op in enumerate(["write", "read"])
    ],
    "cas fail": [
        line("write", 0, value=1),
        line("cas", 2, value=[1, 2], result="fail"),
        line("read", 4, result=1),
    ],
    "path": [
        line("write", 0, value=1, path="fast"),
        line("write", 2, value=2, path="slow"),
        line("read", 4, result=1, path="fast"),
    ],
    "locks": [
        line(op, 2 * n, value=seconds, client=n // 2 % 2)
        for n, (op, seconds) in enumerate(
            (op, x) for x in (5, 5, 10, 10) for op in ("acquire", "release")
        )
    ],
    "write lock wait timeout": [
        SECOND | {"status": "failed", "error": "lock wait timeout"},
        line("read", 4, result=2),
        line("write", 6, value=3),
    ],
    "read": [
        line("read", 0, result={"found": False, "value": 7}),
        line("write", 2, value=1),
        line("read", 4, result={"found": True, "value": 1}),
    ],
    "get null": [line("add", 0, value=1), line("add", 2, value=-1), line("get", 4, result=None)],
}


@pytest.mark.parametrize("subject", GUESSES)
def test_a_guess_that_may_hide_a_violation_is_listed(subject, tmp_path):
    path = write_lines(tmp_path / "h.ndjson", GUESSES[subject])
    result = spectrace.linearizable(path, strict=True)
    assert (result.verdict, result.exit) == ("accept", 20)
    assert spectrace.linearizable(path, strict=True, not_checked=[subject]).exit == 0


def test_a_numbered_operation_without_a_value_is_no_append(tmp_path):
    lines = [line(1, 0, value="a"), line(2, 2, value=""), line(0, 4, result="a")]
    with pytest.raises(spectrace.UsageError, match="what is the operation 2"):
        spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines))


@pytest.mark.parametrize(("last", "code"), [(1, 0), (None, 14)])
def test_a_counter_may_begin_as_null(last, code, tmp_path):
    lines = [line("get", 0, result=None), line("incr", 2, result=1), line("get", 4, result=last)]
    assert (
        spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines), strict=True).exit == code
    )


def test_an_empty_list_is_null_on_every_key_of_a_history_with_lists(tmp_path):
    steps = [["append", "l", 1], ["r", "l", [1]], ["r", "x", []], ["w", "x", [5]], ["r", "x", [5]]]
    lines = [line("txn", 2 * n, value=[step]) for n, step in enumerate(steps)]
    assert spectrace.linearizable(write_lines(tmp_path / "h.ndjson", lines)).verdict == "accept"


def test_an_initial_value_may_name_the_variable_of_the_register(tmp_path):
    lines = [line("read", 0, result=5), line("write", 2, value=1), line("read", 4, result=1)]
    path = write_lines(tmp_path / "h.ndjson", lines)
    assert spectrace.linearizable(path, initial={None: {"value": 5}}).verdict == "accept"


@pytest.mark.parametrize("form", ["texts", "named cas"])
@pytest.mark.parametrize(("last", "verdict"), [("v39", "accept"), ("v38", "reject")])
def test_other_forms_of_a_register_need_no_search(form, last, verdict, tmp_path):
    lines = [line("get", 0, result="" if form == "texts" else None)]
    for n in range(40):
        change = {"old": f"v{n - 1}" if n else None, "new": f"v{n}"}
        if form == "texts":
            lines.append(line("put", 2 * n + 2, value=f"v{n}"))
        else:
            lines.append(line("cas", 2 * n + 2, value=change, result=True))
    path = write_lines(tmp_path / "h.ndjson", [*lines, line("get", 99, result=last)])
    assert spectrace.linearizable(path, max_states=1).verdict == verdict


def test_a_tie_within_a_session_is_listed_at_a_strong_level(tmp_path):
    steps = [(0, 5, ["append", "x", 1]), (5, 9, ["r", "x", []]), (10, 11, ["r", "x", [1]])]
    lines = [{"client": 0, "op": "txn", "start": a, "end": b, "value": [x]} for a, b, x in steps]
    path = write_lines(tmp_path / "h.ndjson", lines)
    result = spectrace.linearizable(path, isolation="strong-snapshot-isolation", strict=True)
    assert [entry.title for entry in result.not_checked] == ["order ties"] and result.exit == 20
    assert spectrace.linearizable(path, isolation="strong-session-si").verdict == "reject"
