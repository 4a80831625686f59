"""`linearizable --isolation`."""

import json
import random
import re
from collections import Counter
from itertools import product
from unittest.mock import Mock

import pytest
from tiers import long, split_seeds

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import AuditError
from spectrace.histories.isolation import check, orders, runs
from spectrace.histories.isolation.anomalies import LEVELS
from spectrace.histories.isolation.audit import Execution, audit_execution
from spectrace.histories.objects.initial_values import InitialValues

from .isolation_histories import (
    draw_history,
    satisfies,
    simulate_registers,
    simulate_snapshots,
    write_history,
)


def parse(text):
    """`ax1 rx12 | wy1 rx_ !` is two transactions; the second one aborts."""
    transactions = []
    for part in text.split("|"):
        steps = []
        for kind, key, value in re.findall(r"([arw])([a-z])(\d*|_)(?= |$)", part.strip()):
            if kind == "r" and " a" in f" {text}":
                steps.append(["r", key, [int(digit) for digit in value]])
            else:
                steps.append(
                    [{"a": "append"}.get(kind, kind), key, None if value == "_" else int(value)]
                )
        transactions.append(("fail" if "!" in part else "info" if "?" in part else "ok", steps))
    return transactions


ANOMALIES = [  # the history, the anomaly, the weakest level that forbids it, and the length of the cycle
    ("ax1 ay1 | ax2 ay2 | rx12 ry21", "G0", "write cycle", 0, 2),
    ("ax1 ! | rx1", "G1a", "aborted read", 0, 0),
    ("wx1 wx2 | rx1", "G1b", "intermediate read", 0, 0),
    ("wx1 ry1 | wy1 rx1", "G1c", "circular information flow", 0, 2),
    ("rx1 wx1", "future-read", "read of a later write", 0, 0),
    ("wx1 | rx2", "garbage-read", "read of an unwritten value", 0, 0),
    ("wx1 rx_", "internal", "a transaction misses its own write", 0, 0),
    ("ax1 | ax2 | rx12 | rx2", "incompatible-order", "diverging lists", 0, 0),
    ("ax1 | rx11", "duplicate-elements", "repeated item", 0, 0),
    ("wx1 | rx_ rx1", "internal", "non-repeatable read", 1, 0),
    ("rx_ wx1 | rx_ wx2", "G-single", "lost update", 1, 2),
    ("ax1 ay1 ? | rx1 ry", "G-single", "read skew", 1, 2),
    ("ax1 | ay1 | rx1 ry | ry1 rx", "G-nonadjacent", "long fork", 1, 4),
    ("rx_ ry_ wx1 | rx_ ry_ wy1", "G2-item", "write skew", 2, 2),
    ("rx_ ry_ wx1 | ry_ wy1 | rx_ ry1", "G2-item", "read-only anomaly", 2, 3),
    ("ax1 ry | ay1 rz | az1 rt | at1 rx | au1 rv | av1 ru", "G2-item", "write skew", 2, 2),
]


@pytest.mark.parametrize(("text", "name", "description", "weakest", "length"), ANOMALIES)
def test_an_anomaly_is_named_from_its_level_on(text, name, description, weakest, length, tmp_path):
    path = write_history(tmp_path / "h.ndjson", parse(text))
    for index, level in enumerate(LEVELS):
        result = spectrace.linearizable(path, isolation=level)
        assert result.verdict == ("accept" if index < weakest else "reject")
        if index >= weakest:
            anomaly = result.data()["anomaly"]
            assert (anomaly["name"], anomaly["description"], len(anomaly["cycle"])) == (
                name,
                description,
                length,
            )
            assert description in result.lines()[1] and description in result.html()


def skip_searches_by_real_time(monkeypatch):
    monkeypatch.setattr(runs, "MAX_ROUNDS", 0)
    monkeypatch.setattr(check, "MAX_CONFIGURATIONS", 0)


def compare_with_brute_force(seeds, size, path):
    seen = Counter()
    for seed in seeds:
        rng = random.Random(seed)
        kind = rng.choice(["w", "append"])
        transactions = draw_history(
            rng, rng.randint(2, size), kind, kind == "w" and rng.random() < 0.3
        )
        write_history(path, transactions)
        verdicts = []
        for level in LEVELS:
            result = spectrace.linearizable(path, isolation=level)
            assert (result.verdict != "reject") == satisfies(transactions, level), (
                seed,
                level,
                transactions,
                str(result),
            )
            cycle = result.anomaly.cycle if result.anomaly else []
            assert all(
                edge.after is cycle[(i + 1) % len(cycle)].before for i, edge in enumerate(cycle)
            )
            verdicts.append(result.verdict)
        seen[kind, verdicts.count("reject")] += 1
    return seen


@pytest.mark.verdict
@pytest.mark.slow
def test_it_agrees_with_brute_force(tmp_path):
    seen = compare_with_brute_force(range(150), 4, tmp_path / "h.ndjson")
    assert {count for _, count in seen} == {0, 1, 2, 3}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("method", ["default", "conflict", "strict", "pruning", "solver"])
def test_it_agrees_with_brute_force_on_larger_histories(method, tmp_path, monkeypatch):
    if method == "conflict":
        monkeypatch.setattr(orders, "SMALL_PART", 0)
    elif method == "strict":
        monkeypatch.setattr(runs, "MAX_ROUNDS", 0)
        monkeypatch.setattr(check, "FEW_TRANSACTIONS", -1)
    elif method != "default":
        skip_searches_by_real_time(monkeypatch)
    if method == "solver":
        monkeypatch.setattr(orders._Part, "_rule_out", lambda self, pairs, order: pairs)
    assert len(compare_with_brute_force(range(1000, 1300), 6, tmp_path / "h.ndjson")) >= 6


def test_the_solver_decides_what_no_single_order_of_two_writes_does(tmp_path, monkeypatch):
    skip_searches_by_real_time(monkeypatch)
    answers = []
    has_solution = orders._Part._has_solution
    monkeypatch.setattr(orders._Part, "_rule_out", lambda self, pairs, order: pairs)
    monkeypatch.setattr(
        orders._Part, "_has_solution", lambda *a: answers.append(has_solution(*a)) or answers[-1]
    )
    for text in (
        "wx1 wy1 | wx2 wy2 | rx1 ry2",
        "wx1 wy1 | wx2 | rx2 ry1 | rx1 wz1 | rz1 ry1",
        "wx1 | wx2 wy1 | ry1 rx1",
    ):
        path = write_history(tmp_path / "h.ndjson", parse(text))
        result = spectrace.linearizable(path, isolation="serializable")
        assert (result.verdict == "accept") == satisfies(parse(text), "serializable")
    assert set(answers) == {True, False}


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("kind", ["append", "w"])
def test_a_store_with_snapshots_has_snapshot_isolation_and_is_not_serializable(kind, tmp_path):
    path = tmp_path / "h.ndjson"
    path.write_text(
        "".join(
            json.dumps(event) + "\n" for event in simulate_snapshots(random.Random(1), 600, kind)
        )
    )
    assert spectrace.linearizable(path, isolation="snapshot isolation").verdict == "accept"
    assert spectrace.linearizable(path, isolation="serializable").anomaly.name == "G2-item"


def write_events(path, events):
    path.write_text("".join(json.dumps(event) + "\n" for event in events))
    return path


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("values", [None, 4])
@pytest.mark.parametrize("level", LEVELS[1:])
def test_a_strictly_serializable_store_has_each_level(level, values, tmp_path, monkeypatch):
    monkeypatch.setattr(orders, "MAX_NODES", 0)  # as for a much longer history
    events = simulate_registers(random.Random(2), 400, values)
    path = write_events(tmp_path / "h.ndjson", events)
    assert spectrace.linearizable(path, isolation=level).verdict == "accept"


def test_the_long_strict_search_is_the_last_resort(tmp_path, monkeypatch):
    search = Mock(wraps=check._find_strict_execution)
    monkeypatch.setattr(check, "_find_strict_execution", search)
    monkeypatch.setattr(check, "FIRST_CONFIGURATIONS", 0)
    monkeypatch.setattr(check, "MAX_TRIED_TRANSACTIONS", 0)
    path = write_events(tmp_path / "h.ndjson", simulate_registers(random.Random(2), 60, 2))
    for level, limit in [("read-committed", 0), ("serializable", check.MAX_CONFIGURATIONS)]:
        assert spectrace.linearizable(path, isolation=level).verdict == "accept"
        assert search.call_args.args[-1] == limit


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [12, long(40)])
def test_real_time_changes_no_verdict_on_stale_reads(count: int, tmp_path, monkeypatch):
    monkeypatch.setattr(orders, "SMALL_PART", 0)
    paths = [
        write_events(tmp_path / f"{n}.ndjson", simulate_registers(random.Random(n), 50, stale=0.15))
        for n in range(count)
    ]

    def list_verdicts():
        return [spectrace.linearizable(p, isolation=x).verdict for p in paths for x in LEVELS[1:]]

    verdicts = list_verdicts()
    assert set(verdicts) == {"accept", "reject"}
    skip_searches_by_real_time(monkeypatch)
    assert verdicts == list_verdicts()


def test_real_time_does_not_count(tmp_path):
    path = tmp_path / "h.ndjson"
    rows = [{"op": "put", "key": "x", "value": 1}, {"op": "get", "key": "x", "result": None}]
    path.write_text(
        "".join(
            json.dumps({**row, "start": 2 * i, "end": 2 * i + 1}) + "\n"
            for i, row in enumerate(rows)
        )
    )
    assert spectrace.linearizable(path, isolation="strict-serializable").verdict == "reject"
    assert spectrace.linearizable(path, isolation="serializable").verdict == "accept"


def test_initial_values(tmp_path):
    path = write_history(tmp_path / "h.ndjson", parse("rx7 wx1 | rx1"))
    verdicts = [
        spectrace.linearizable(path, isolation="serializable", **options).verdict
        for options in ({}, {"initial": 7}, {"initial": {"x": 8}}, {"any_initial": True})
    ]
    assert verdicts == ["reject", "accept", "reject", "accept"]


@pytest.mark.parametrize(
    ("text", "level", "code", "message"),
    [
        ("ax1 | ax1 | rx1", "serializable", 1, "1 is appended to x again"),
        ("ax1 | wx1", "serializable", 1, "x is both written and appended to"),
        ("ax1", "snapshot-isolatoin", 1, "did you mean `snapshot-isolation`?"),
        ("ax1 | rx1 ?", "serializable", 20, "no committed transaction reads anything"),
        ("ax1 ry | ay1 rx", "serializable", 14, "T1 -rw-> T2  T1 read y without the write of T2"),
    ],
)
def test_the_command(text, level, code, message, tmp_path, capsys):
    path = write_history(tmp_path / "h.ndjson", parse(text))
    assert run(["linearizable", str(path), "--isolation", level]) == code
    assert message in "".join(capsys.readouterr())


@pytest.mark.parametrize(("value", "verdict"), [([], "accept"), ([1], "reject"), (0, "reject")])
def test_lists_are_empty_if_nothing_is_appended(tmp_path, value, verdict):
    transactions = [("ok", [["r", "x", []]]), ("ok", [["r", "x", None], ["r", "y", value]])]
    path = write_history(tmp_path / "history.ndjson", transactions)
    assert spectrace.linearizable(path, isolation="serializable").verdict == verdict


@pytest.mark.verdict
@pytest.mark.parametrize(("text", "weakest"), [(row[0], row[3]) for row in ANOMALIES[:-1]])
def test_the_audit_refuses_every_order_for_an_anomaly(text, weakest, tmp_path):
    path = write_history(tmp_path / "h.ndjson", parse(text))
    transactions = spectrace.linearizable(path, isolation=LEVELS[weakest]).transactions
    rng = random.Random(0)
    for _ in range(40):
        order = [t for t in transactions if t.status == "ok" or rng.random() < 0.5]
        order += rng.sample(order, rng.choice([0, len(order)]))
        rng.shuffle(order)
        with pytest.raises(AuditError):
            audit_execution(Execution(InitialValues(), order), transactions, LEVELS[weakest])


@pytest.mark.verdict
def test_an_accepted_history_is_audited_and_explained(tmp_path, monkeypatch):
    path = write_history(tmp_path / "h.ndjson", parse("rx_ ry_ wx1 | rx_ ry_ wy1"))
    trace = tmp_path / "t.itf.json"
    result = spectrace.linearizable(path, isolation="si", explain=True, output=trace)
    assert "audited: 2 of 2" in str(result) and result.data()["audit"]["complete"]
    for text in (result, result.html(), spectrace.show(trace), spectrace.explorer(trace)):
        assert "take a snapshot" in str(text)
    assert "→ x = 1" in str(spectrace.show(trace))
    monkeypatch.setattr(runs.Run, "precede", lambda *_, **__: ())
    assert spectrace.linearizable(path, isolation="serializable", audit=False).verdict == "accept"
    with pytest.raises(AuditError, match="reads another value"):
        spectrace.linearizable(path, isolation="serializable")


def draw_database_history(rng, level, count):
    """The events of a store of registers that has exactly the guarantees of a level."""
    prefix, _, base = level.rpartition("+")
    states, written, seen, running, events = [{}], [], Counter(), {}, []
    keys = "wxyz"[: rng.randint(2, 4)]
    values = rng.choice([None, None, None, 6]) if count < 9 else None
    while count or running:
        process = rng.randrange(4)
        if process not in running and count:
            count -= 1
            steps = [[rng.choice("rw"), key, None] for key in rng.sample(keys, rng.randint(1, 2))]
            steps += [["w", steps[0][1], None]] if rng.random() < 0.3 else []
            for n, step in enumerate(steps):
                step[2] = None if step[0] == "r" else (3 * len(events) + n) % (values or 10**6)
            oldest = {"strong": len(written), "strong-session": seen[process], "": 0}[prefix]
            running[process] = steps, max(oldest, len(written) - rng.randrange(4))
            events.append({"process": process, "type": "invoke", "f": "txn", "value": steps})
        elif process in running:
            asked, start = running.pop(process)
            own = {key: value for kind, key, value in asked if kind == "w"}
            steps = []
            for kind, key, value in asked:
                at = rng.randint(start, len(written)) if base == "read-committed" else start
                steps.append([kind, key, states[at].get(key) if kind == "r" else value])
            checked = {"read-committed": (), "snapshot-isolation": own}.get(
                base, [key for _, key, _ in asked if own]
            )
            commits = not any(key in other for key in checked for other in written[start:])
            if commits:
                states.append(states[-1] | own)
                written.append(own)
                seen[process] = len(written)
            outcome = (
                {"type": "ok", "value": steps} if commits else {"type": "fail", "value": asked}
            )
            events.append({"process": process, "f": "txn", **outcome})
    return events


PREFIXES = ("", "strong-session", "strong")
FORBIDDEN_FROM = {"G0": 0, "G1c": 0, "G-single": 1, "G-nonadjacent": 1, "G2-item": 2}


def is_forbidden(name, prefix, base):
    name, order = re.fullmatch("(.*?)(-process|-realtime|)", name).groups()
    has_order = ("", "-process", "-realtime").index(order) <= prefix
    return has_order and FORBIDDEN_FROM.get(name, 3) <= base


def list_bystanders():
    """Concurrent transactions on keys of their own, which are serial in another order only."""
    transactions = parse("wa1 | wa2 wb1 | ra1 wb2")
    return [
        {"process": 10 + n, "type": kind, "f": "txn", "value": steps}
        for kind in ("invoke", "ok")
        for n, (_, steps) in enumerate(transactions)
    ]


def check_names(seeds, path):
    names = Counter()
    levels = list(product(range(3), range(3)))
    for seed in seeds:
        rng = random.Random(seed)
        prefix, base = rng.choice(levels[:-1])
        known = f"{PREFIXES[prefix]}+{LEVELS[base]}"
        events = draw_database_history(rng, known, rng.choice([8, 20, 60]))
        write_events(path, list_bystanders() * (seed % 2) + events)
        for asked in (x for x in levels if x[0] >= prefix and x[1] >= base):
            level = f"{PREFIXES[asked[0]]}-{LEVELS[asked[1]]}".lstrip("-")
            level = "strict-serializable" if asked == (2, 2) else level
            data = spectrace.linearizable(path, isolation=level).data()
            anomaly = data.get("anomaly") or (data.get("witness") or {}).get("anomaly")
            assert data["verdict"] != "reject" or asked != (prefix, base), (seed, known)
            for name in [anomaly["name"], *anomaly["counts"]] if anomaly else ():
                assert not is_forbidden(name, prefix, base), (seed, known, level, name)
            for edge in anomaly["cycle"] if anomaly else ():
                assert edge["key"] not in ("a", "b"), (seed, known, level)
            names.update([anomaly["name"]] if anomaly else [])
    return names


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(5, 600, in_ci=120), ids=str)
def test_no_anomaly_is_named_that_the_database_forbids(seeds, tmp_path):
    names = check_names(seeds, tmp_path / "h.ndjson")
    assert len(names) > 3 and names["unclassified"] < names.total() / 4


@pytest.mark.verdict
@pytest.mark.parametrize("harmless", ["wa1 | wa2 wb1 | ra1 wb2", "wa1 | wa1 | ra1 ra1"])
def test_a_cycle_whose_name_is_not_confirmed_keeps_its_place(tmp_path, harmless):
    """Read committed holds, so the last three transactions have no G1c."""
    history = parse(f"{harmless} | wx1 wy1 wz1 | rx1 wy2 wz2 | ry1 rz2")
    write_history(path := tmp_path / "h.ndjson", history)
    anomaly = spectrace.linearizable(path, isolation="serializable").data()["anomaly"]
    assert anomaly["name"] == "unclassified"
    assert {edge["key"] for edge in anomaly["cycle"]} == {"x", "y"}
