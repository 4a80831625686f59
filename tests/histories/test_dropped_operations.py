"""A history passes `--strict` only if what was dropped or guessed cannot hide a wrong result."""

import json
import re
import shlex
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import UsageError

pytestmark = pytest.mark.verdict
WRITE = {"op": "write", "key": "a", "value": 4}
READ = {"op": "read", "key": "a", "result": 4}
MODULE = r"""---- MODULE Cell ----
EXTENDS Integers
CONSTANT Nil
VARIABLE cell
Init == cell = Nil
Write(v) == cell' = [value |-> v, age |-> 0]
Read(result) == UNCHANGED cell
Next == Read(RESULT) \/ \E v \in Int : Write(v)
====
"""


@pytest.fixture(autouse=True)
def in_a_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def check(*lines, **options):
    timed = [line | {"start": 2 * n, "end": 2 * n + 1} for n, line in enumerate(lines)]
    Path("history").write_text("".join(json.dumps(line) + "\n" for line in timed))
    return spectrace.linearizable("history", strict=True, **options)


def list_open(result):
    return [entry.title for entry in result.not_checked if not entry.is_excused]


@pytest.mark.parametrize(
    ("members", "listed"), [([4], []), ([4, 4], ["result duplicates of read"])]
)
def test_a_set_that_is_read_with_an_element_twice_is_listed(members, listed):
    assert list_open(check(WRITE | {"op": "add"}, READ | {"result": members})) == listed
    assert list_open(check(WRITE | {"value": members}, READ | {"result": members})) == []


@pytest.mark.parametrize("isolation", [None, "serializable"])
@pytest.mark.parametrize(
    ("reply", "listed"),
    [
        ({"status": 410}, "410"),
        ({"err": "ErrNoKey"}, "ErrNoKey"),
        ({"status": "fail", "error": "absent"}, "absent"),
        ({"status": "error"}, "error"),
        ({"ok": False}, "not ok"),
        ({"result": {"error": "gone"}}, "gone"),
        ({"status": "info", "result": 9}, "9"),
        ({"status": "fail", "reason": "timeout"}, None),
        ({"status": "timeout", "result": 9}, "9"),
        ({"status": "timeout", "result": 0}, None),
        ({"status": 502, "result": "Bad Gateway"}, None),
        ({"status": "info"}, None),
        ({"status": 503}, None),
        ({"ok": False, "error": "read timed out"}, None),
    ],
)
def test_a_dropped_read_is_listed_if_it_had_a_reply(reply, listed, isolation):
    result = check(WRITE, READ, READ | {"result": None} | reply, isolation=isolation)
    assert list_open(result) == ([f"result read {listed}"] if listed else [])
    assert "1 of 3 operations dropped" in str(result)


@pytest.mark.parametrize("isolation", [None, "serializable"])
@pytest.mark.parametrize(
    "reply", [{"status": 404}, {"status": "fail", "error": "NoSuchKey"}, {"err": "a not found"}]
)
def test_a_missing_key_is_no_doubt_if_both_readings_pass(reply, isolation):
    result = check({"op": "read", "key": "a"} | reply, WRITE, READ, isolation=isolation)
    assert result.exit == 0 and "read as no value" in result.data()["guesses"][-1]


@pytest.mark.parametrize(
    "reply",
    [{"status": 404}, {"status": "fail", "code": 404}, {"error": "max_connections not found"}],
)
def test_the_user_decides_if_a_missing_key_changes_the_verdict(cli, reply):
    result = check(WRITE, READ, {"op": "read", "key": "a"} | reply)
    assert result.verdict == "inconclusive"
    flags = map(shlex.split, re.findall(r"\((--.*?)\)", result.reason))
    assert [cli("linearizable", "history", "--strict", *x).code for x in flags] == [14, 0]
    assert spectrace.linearizable("history", null_reply=[404, "not found"]).verdict == "reject"


def test_a_failed_read_with_a_value_and_a_failed_comparison_are_listed():
    read = {"op": "read", "key": "a", "value": 7, "status": "fail"}
    cas = {"op": "cas", "key": "a", "value": [4, 5], "status": "failed"}
    assert list_open(check(WRITE, READ, read, cas)) == ["result cas failed", "result read 7"]


SLOT_MODULE = r"""---- MODULE Slot ----
VARIABLE full
Init == full = FALSE
Add(result) == full' = TRUE
Next == Add(IF full THEN {1} ELSE {0})
====
"""
SLOT_SPEC = """protocol slot
enum Word = fine, fail
record Reply(error: Word)
var full: bool = false
action Add(result: {2})
    require result == ({1} if full else {0})
    full := true
"""


@pytest.mark.parametrize(
    ("file", "text", "is_record"),
    [
        ("Slot.tla", SLOT_MODULE.format('"fine"', '"fail"'), False),
        ("Slot.tla", SLOT_MODULE.format('[error |-> "fine"]', '[error |-> "fail"]'), True),
        ("slot.spec", SLOT_SPEC.format("fine", "fail", "Word"), False),
        ("slot.spec", SLOT_SPEC.format("Reply(fine)", "Reply(fail)", "Reply"), True),
    ],
    ids=["string", "tla record", "enum", "spec record"],
)
def test_a_result_of_the_users_object_is_no_outcome(file, text, is_record):
    Path(file).write_text(text)
    Path("Slot.cfg").write_text("INIT Init NEXT Next")
    fine, fail = (
        {"op": "add", "result": {"error": x} if is_record else x} for x in ("fine", "fail")
    )
    assert check(fine, fail, object=file).exit == 0
    assert check(fail, fine, object=file).verdict == "reject"


def test_a_declared_reply_covers_no_other():
    refused = {"op": "cas", "key": "a", "value": [4, 5]}
    lines = [WRITE, READ, *(refused | {"status": status} for status in (429, 412, "fail"))]
    assert list_open(check(*lines, not_checked=["cas 429"])) == ["result cas 412"]


@pytest.mark.parametrize(
    "lines",
    [
        [WRITE, READ | {"key": "b", "result": None}],
        [{"op": "enqueue", "value": 1}] * 2,
        [READ | {"result": None}, WRITE],
        [{"op": "add", "value": 1}] * 2,
        [{"op": "txn", "value": [["w", "a", 1], ["w", "b", 1]]}] * 2,
    ],
)
def test_updates_that_nothing_reads_do_not_pass(lines):
    assert list_open(check(*lines)) == ["event unobserved"]


@pytest.mark.parametrize(
    ("update", "query", "result"),
    [
        ({"op": "enqueue", "value": 1}, {"op": "dequeue"}, 1),
        ({"op": "add", "value": 1}, {"op": "contains", "value": 1}, True),
    ],
)
def test_the_failed_queries_of_other_objects_are_listed(update, query, result):
    lines = [update, query | {"status": "fail", "error": "empty"}, query | {"result": result}]
    assert list_open(check(*lines)) == [f"result {query['op']} empty"]


def test_an_update_that_misses_its_key_is_listed():
    missed = {"op": "delete", "key": "a", "status": "fail", "error": "NotFound"}
    assert list_open(check(WRITE, READ, missed)) == ["result delete NotFound"]


@pytest.mark.parametrize("status", ["fail", 503])
def test_a_store_that_takes_no_write_does_not_pass(status):
    empty = READ | {"result": None}
    assert list_open(check(WRITE | {"status": status}, empty, empty)) == ["event updates"]


def test_one_unread_key_is_only_counted():
    result = check(WRITE, READ, WRITE | {"key": "b"})
    assert result.exit == 0
    assert [x.reason for x in result.not_checked] == [
        "nothing reads the keys of 1 operation after an update"
    ]


def test_keys_that_look_alike_do_not_pass():
    lines = [WRITE, READ, READ | {"key": "a ", "result": None}]
    assert list_open(check(*lines)) == ["argument spelling"]


def test_one_field_has_the_results_of_an_operation():
    assert "results from `result` and `reply`" in str(check(WRITE | {"reply": "ok"}, READ))
    with pytest.raises(UsageError, match="history:3: the result of `read` may be `reply`, or `res"):
        check(WRITE, READ, READ | {"result": None, "reply": 4})


@pytest.mark.parametrize(
    ("returned", "age", "code"),
    [("cell", 0, 0), ("cell", 1, 14), ("IF cell = Nil THEN Nil ELSE cell.value", 1, 20)],
)
def test_the_object_decides_whether_a_result_is_unwrapped(returned, age, code):
    Path("Cell.tla").write_text(MODULE.replace("RESULT", returned))
    Path("Cell.cfg").write_text("CONSTANT Nil = Nil INIT Init NEXT Next")
    lines = [READ | {"result": None}, WRITE, READ | {"result": {"value": 4, "age": age}}]
    assert check(*lines, object="Cell.tla").exit == code


def test_a_stale_value_in_another_form_is_no_initial_value():
    result = check(WRITE, WRITE | {"value": 5}, READ | {"result": "4"})
    assert result.verdict == "reject" and "--initial" not in str(result)


@pytest.mark.parametrize(
    "reply",
    [{"error": "cannot connect: host not found"}, {"status": "timeout", "err": "leader not found"}],
)
def test_a_network_error_that_says_not_found_is_only_listed(reply):
    result = check(WRITE, {"op": "read", "key": "a"} | reply, READ)
    assert result.verdict == "accept" and list_open(result)


def test_a_missing_key_with_a_value_is_listed():
    assert list_open(check(READ | {"status": 404}, WRITE, READ)) == ["result read 404"]


def test_a_null_reply_is_found_in_the_error_beside_a_status():
    lost = {"op": "read", "key": "a", "status": 400, "error": "unknown key a"}
    assert check(WRITE, READ, lost, null_reply=["unknown key"]).verdict == "reject"


@pytest.mark.parametrize(
    ("update", "lost", "dropped"),
    [
        ({"op": "add", "value": 4}, {"op": "contains", "value": 4}, 1),
        ({"op": "push", "value": 4}, {"op": "peek"}, 1),
        ({"op": "push", "value": 4}, {"op": "pop"}, 0),
        ({"op": "txn", "value": [["w", "a", 4]]}, {"op": "txn", "value": [["r", "a", None]]}, 1),
        ({"op": "txn", "value": [["w", "a", 4]]}, {"op": "txn", "value": [["w", "a", 5]]}, 0),
    ],
)
def test_a_lost_operation_counts_as_dropped_if_it_only_reads(update, lost, dropped):
    result = check(update, lost | {"status": "timeout"})
    assert result.data()["totals"] == {"operations": 2, "dropped": dropped}


def transact(*steps, status="ok"):
    return {"op": "txn", "value": list(steps), "result": list(steps), "status": status}


@pytest.mark.parametrize(
    ("isolation", "status", "read", "listed"),
    [
        (None, "ok", ["r", "a", 4], []),
        (None, "info", ["r", "a", 4], []),
        (None, "fail", ["r", "a", None], ["event updates"]),
        (None, "ok", ["r", "b", None], ["event unobserved"]),
        ("serializable", "ok", ["r", "a", 4], []),
        ("serializable", "info", ["r", "a", 4], []),
        ("serializable", "ok", ["r", "a", None], ["event unobserved"]),
        ("read-committed", "fail", ["r", "a", None], ["event unobserved"]),
    ],
)
def test_transactions_have_to_read_what_others_wrote(isolation, status, read, listed):
    lines = transact(["w", "a", 4], status=status), transact(read), transact(read)
    result = check(*lines, isolation=isolation)
    assert (result.verdict, list_open(result)) == ("accept", listed)


@pytest.mark.parametrize(("key", "listed"), [("9f3c21ab-77e0", ["argument spelling"]), ("ab", [])])
def test_hexadecimal_keys_that_differ_in_case_are_listed(key, listed):
    lines = [line | {"key": x} for x in (key, key.upper()) for line in (WRITE, READ)]
    assert list_open(check(*lines)) == listed
