"""What a result lists beside its verdict, and that no limit or doubt withdraws a rejection."""

import json
from pathlib import Path
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.histories import api

pytestmark = pytest.mark.verdict
DIAL = """protocol dial
var n: 0..9 = 0
action Write(value: 0..9)
    n := value
action Read(result: 0..9)
    require n == result
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(DIAL)


def check(calls, *arguments, gap=10, client=None, **options):
    """Each operation takes 5 seconds, and begins `gap` seconds after the one before."""
    lines = []
    for i, (op, value) in enumerate(calls):
        field = "result" if op in ("read", "dequeue") else "value"
        times = {"start": gap * i, "end": gap * i + 5}
        lines.append(json.dumps({"client": client or i, "op": op, field: value} | times) + "\n")
    Path("history").write_text("".join(lines))
    return spectrace.linearizable("history", *arguments, **options)


def list_subjects(result):
    return {entry.subject for entry in result.not_checked}


def test_only_a_pass_lists_the_doubts_about_a_pass():
    calls = [("write", 1), ("read", "1")]
    accepted, rejected = (check([*calls, ("read", x)], gap=1) for x in (1, 9))
    assert (accepted.verdict, list_subjects(accepted)) == ("accept", {"order", "types"})
    assert (rejected.verdict, list_subjects(rejected)) == ("reject", set())


@pytest.mark.parametrize(("value", "verdict"), [(1, "inconclusive"), (9, "reject")])
def test_operations_that_begin_together_can_only_be_rejected(value, verdict):
    assert check([("write", 1), ("read", value)], gap=0).verdict == verdict


@pytest.mark.parametrize(("value", "verdict"), [("red ", "accept"), ("red", "reject")])
def test_only_a_rejection_points_to_values_that_look_alike(value, verdict):
    result = check([("write", "red"), ("write", "red "), ("read", value)])
    assert result.verdict == verdict
    assert any("are different values" in x for x in result.warnings) == (verdict == "reject")


@pytest.mark.parametrize(
    ("gap", "client", "subject"), [(10, None, "unobserved"), (1, None, "order"), (5, "a", "ties")]
)
@pytest.mark.parametrize(("value", "verdict"), [(None, "accept"), (9, "reject")])
def test_only_a_pass_of_transactions_lists_its_doubts(gap, client, subject, value, verdict):
    calls = [("txn", [["w", "y", 1]]), ("txn", [["r", "x", value]])]
    result = check(calls, gap=gap, client=client, isolation="strong-snapshot-isolation")
    assert (result.verdict, subject in list_subjects(result)) == (verdict, verdict == "accept")


def test_the_anomaly_of_a_rejection_is_audited(monkeypatch):
    monkeypatch.setattr("spectrace.histories.audit.audit_cycle", Mock(side_effect=AuditError("")))
    calls = [("txn", [["w", "x", 1]]), ("txn", [["r", "x", None]])]
    assert check(calls, isolation="strict-serializable", audit=False).verdict == "reject"
    with pytest.raises(AuditError):
        check(calls, isolation="strict-serializable")


@pytest.mark.parametrize("stop", ["interrupt", "memory"])
def test_a_rejection_stands_if_the_search_is_then_stopped(stop, monkeypatch):
    search = api._search

    def search_and_stop(parts, bound, results):
        search(parts, bound, results)
        if stop == "interrupt":
            raise KeyboardInterrupt
        for found in results.values():
            found.lacks_memory = True

    monkeypatch.setattr(api, "_search", search_and_stop)
    result = check([("write", 1), ("read", 2)], "dial.spec")
    assert (result.verdict, result.exit, result.reason) == ("reject", 14, None)
    assert result.data()["furthest"] is None


def test_an_interrupted_history_gets_no_second_reading(monkeypatch):
    def interrupt_first(history, *arguments):
        result = make_result(history, *arguments)
        if not history.is_second_reading:
            history.questions.append("which?")
            result.provisional, result.reason = "inconclusive", api.INTERRUPTED
        return result

    make_result = api.HistoryResult
    monkeypatch.setattr(api, "HistoryResult", interrupt_first)
    assert check([("write", 1), ("read", 1)]).exit == 130


def test_a_pass_has_an_order():
    assert len(check([("write", 1), ("read", 1)], explain=True).explanation) == 2


def test_what_each_verdict_claims():
    items = [("enqueue", 1), ("dequeue", 1)]
    assert "ACCEPT: no item is known to be lost or invented" in str(check(items, "total_queue"))
    assert "ACCEPT: the history is linearizable" in str(check(items))
    assert "begin at the same time" in check(items, "total_queue", gap=0).report().headline.plain
    calls = [("write", 1), ("write", 2), ("write", 3), ("read", 1)]
    assert "more than 1 configurations" in str(check(calls, "dial.spec", gap=1, max_states=1))


@pytest.mark.parametrize(
    ("file", "refusal"),
    [("counter.spec", "means both"), ("counter", "dial has no operation `add`")],
)
def test_a_file_with_the_name_of_a_shipped_object_is_not_taken_for_it(file, refusal):
    Path(file).write_text(DIAL)
    calls = [("add", 1), ("add", 1), ("read", 2)]
    assert check(calls).verdict == "accept"
    with pytest.raises(spectrace.UsageError, match=refusal):
        check(calls, "counter")


def test_a_value_may_look_like_the_escape_of_a_wrong_byte():
    value = r'"C:\\udc"'
    rows = (f"{{:process 0 :type :{x} :f :write :value {value}}}\n" for x in ("invoke", "ok"))
    Path("h.edn").write_text("".join(rows))
    assert spectrace.linearizable("h.edn").verdict == "accept"
