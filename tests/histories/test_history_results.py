"""Results, outcomes and times of histories are understood, or refused with their place."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError

Rows = list[dict[str, Any]]
PROFILE = """protocol profile
sort Name
record Entry(name: Name, value: 0..9)
var entry: Entry? = none
action Put(value: Entry)
    entry := value
action Get(result: Entry?)
    require result == entry
instance one: Name = 1
"""


@pytest.fixture
def check(tmp_path: Path) -> Any:
    def linearizable(content: str | Rows, *args: Any, **options: Any) -> Any:
        text = (
            content if isinstance(content, str) else "".join(json.dumps(x) + "\n" for x in content)
        )
        (tmp_path / "h").write_text(text)
        return spectrace.linearizable(tmp_path / "h", *args, **options)

    return linearizable


def in_turn(*calls: dict[str, Any]) -> Rows:
    return [{"client": 0, "start": 10 * i, "end": 10 * i + 5, **c} for i, c in enumerate(calls)]


def op(name: str, value: Any = None, **more: Any) -> dict[str, Any]:
    return {"op": name, **({} if value is None else {"value": value}), **more}


def events(*calls: tuple[str, Any, Any]) -> Rows:
    return [
        {"process": "p", "type": kind, "f": f, "value": value}
        for f, argument, result in calls
        for kind, value in (("invoke", argument), ("ok", result))
    ]


PUT = op("put", 4)
READ_TXN = [["r", "a", None]]


@pytest.mark.parametrize(
    ("rows", "message"),
    [
        (in_turn(op("add", 1), op("get", result="OK")), '"OK" is no'),
        (in_turn(op("push", 1), op("pop", item=2)), "the result of `pop` is missing"),
        (in_turn(op("add", 1), op("contains", 1)), "the result of `contains` is missing"),
        (in_turn(PUT, op("cas", [4, 5], result="maybe")), "neither true nor false"),
        (in_turn(PUT, op("cas", [4, 5], swapped="maybe")), "neither true nor false"),
        (in_turn(PUT, op("cas", [4, 5], result={"index": 3})), "neither true nor false"),
        (in_turn(PUT, op("put", 5, result=False)), "did it take effect"),
        (in_turn(PUT, op("put", 5, result="ERR read only")), "did it take effect"),
        (in_turn(PUT, op("put", 5, ok="perhaps")), "neither true nor false"),
        (in_turn(PUT, op("get", result=9, end=None)), "no time at which it returned"),
        ([*in_turn(PUT), op("get", result=9, strat=7, end=8)], "time of the call"),
        (
            in_turn(op("txn", [["w", "a", 1]]), op("txn", READ_TXN, result=None)),
            "the result of .* is missing",
        ),
        (in_turn(op("txn", [["w", "a", 1]]), op("get", key="a")), "the result of .* is missing"),
        (events(("txn", READ_TXN, [["r", "b", None]])), "is not a response to"),
        (
            [*events(("put", 1, 1))[:1], {"process": "p", "type": "okay", "f": "put"}],
            "not a kind of event",
        ),
        ([*events(("put", 1, 1))[:1], {"process": "p", "type": "ok", "f": "get"}], "but its call"),
    ],
)
def test_a_result_that_is_not_understood_is_an_error(check: Any, rows: Rows, message: str) -> None:
    with pytest.raises(UsageError, match=rf"h:2: .*{message}"):
        check(rows)


@pytest.mark.parametrize("spec", ["register", "transactions"])
@pytest.mark.parametrize(
    "said",
    [{"result": 0}, {"result": "no"}, {"swapped": 0}, {"output": {"Ok": False, "Value": 4}}],
)
def test_a_refused_cas(check: Any, spec: str, said: dict[str, Any]) -> None:
    assert check(in_turn(PUT, op("cas", {"to": 5, "from": 3}, **said)), spec).verdict == "accept"
    assert check(in_turn(PUT, op("cas", {"to": 5, "from": 4}, **said)), spec).verdict == "reject"


@pytest.mark.slow
def test_outcomes_in_the_place_of_results(check: Any) -> None:
    def verdicts(**said: Any) -> list[str]:
        writes = [op("put", 4, success=True), op("put", 5, **said)]
        return [check(in_turn(*writes, op("get", result=seen))).verdict for seen in (4, 5)]

    assert verdicts(result="OK") == ["reject", "accept"]
    assert verdicts(result="fail") == ["accept", "reject"]
    for unknown in ({"result": "timeout"}, {"success": False}, {"output": {"error": "reset"}}):
        assert verdicts(**unknown) == ["accept", "accept"]
    for no_error in ("<nil>", "NULL", "n/a", "-", "none", " ", "0", float("nan")):
        assert verdicts(error=no_error) == ["reject", "accept"]
    rows = in_turn(op("put", 4, result="ok"), op("get", 4, result="ok"))
    assert check(rows).verdict == "accept"
    assert check([rows[0], {**rows[1], "value": 5}]).verdict == "reject"


def test_a_result_that_equals_the_argument_is_checked(check: Any, tmp_path: Path) -> None:
    spec = tmp_path / "double.spec"
    spec.write_text(
        "protocol double\nvar x: bool = true\naction Double(n: 0..4, result: 0..8)\n"
        "    require result == 2 * n\n"
    )
    assert check(events(("double", 0, 0), ("double", 2, 4)), spec).verdict == "accept"
    assert check(events(("double", 2, 2)), spec).verdict == "reject"
    assert check(events(("add", 3, 3), ("add", 2, 2))).verdict == "accept"  # only echoes
    assert check(events(("add", 3, 3), ("add", 1, 4), ("add", 2, 2))).verdict == "reject"


# ── objects as values ──


@pytest.mark.parametrize("spec", ["register", "transactions"])
def test_inputs_that_are_objects(check: Any, spec: str) -> None:
    for old, new in [({"n": 1}, {"m": 1}), ({"name": "a", "age": 1}, {"name": "b", "age": 1})]:
        puts = [op("put", key="k", input=old), op("put", key="k", input=new)]
        assert check(in_turn(*puts, op("get", key="k", output=new)), spec).verdict == "accept"
        assert check(in_turn(*puts, op("get", key="k", output=old)), spec).verdict == "reject"
    assert check(in_turn(op("put", input={"n": 1}), op("get", output=1)), spec).verdict == "accept"


def test_objects_as_initial_values_and_members(check: Any) -> None:
    first = {"value": 1}
    rows = in_turn(op("get", result=first), PUT)
    assert check(rows, initial={None: first}).verdict == "accept"
    assert (
        check(
            in_turn(op("get", result={"a": 1}), op("get", result={"a": 1})), any_initial=True
        ).verdict
        == "accept"
    )
    assert (
        check(
            in_turn(op("get", result={"a": 1}), op("get", result={"a": 2})), any_initial=True
        ).verdict
        == "reject"
    )
    added = op("add", {"x": 1, "y": 1})
    assert check(in_turn(added, op("contains", {"x": 1, "y": 2}, result=True))).verdict == "reject"
    assert check(in_turn(added, op("contains", {"y": 1, "x": 1}, result=True))).verdict == "accept"


def test_records_of_a_spec(check: Any, tmp_path: Path) -> None:
    spec = tmp_path / "profile.spec"
    spec.write_text(PROFILE)
    entry = {"name": "ann", "value": 3}
    assert check(in_turn(op("put", entry), op("get", result=entry)), spec).verdict == "accept"
    other = {**entry, "name": "bo"}
    assert check(in_turn(op("put", entry), op("get", result=other)), spec).verdict == "reject"
    assert check(in_turn(op("get", result=entry)), spec).verdict == "reject"


def test_infinity_is_not_null(check: Any) -> None:
    assert check(in_turn(op("get", result=float("inf")))).verdict == "reject"
    assert check(in_turn(op("put", float("nan")), op("get", result=None))).verdict == "reject"


def test_edn_sets_and_decimals(check: Any) -> None:
    def verdict(written: str, read: str) -> str:
        lines = [
            ("invoke", "write", written),
            ("ok", "write", written),
            ("invoke", "read", "nil"),
            ("ok", "read", read),
        ]
        return str(
            check(
                "".join(f"{{:process 0 :type :{t} :f :{f} :value {v}}}\n" for t, f, v in lines)
            ).verdict
        )

    assert verdict("#{1 2 3}", "#{3 1 2}") == "accept"
    assert verdict("0.100000000000000000001M", "0.1M") == verdict("1e999", "2e999") == "reject"


@pytest.mark.parametrize(("seen", "verdict"), [(7, "accept"), (None, "reject")])
def test_micro_operations_under_other_names(check: Any, seen: Any, verdict: str) -> None:
    writes = [["w", "a", 7], ["w", "b", 7]]
    reads = [["r", "a", None], ["r", "b", None]]
    rows = events(("write", writes, writes), ("read", reads, [["r", "a", 7], ["r", "b", seen]]))
    assert check(rows).verdict == check(rows, "transactions").verdict == verdict


def test_indented_json_and_old_line_ends(check: Any) -> None:
    rows = in_turn(PUT, op("get", result=5))
    assert check(json.dumps({"history": rows}, indent=2)).verdict == "reject"
    assert (
        check("0 :invoke :put 4\r0 :ok :put 4\r0 :invoke :get nil\r0 :ok :get 5\r").verdict
        == "reject"
    )


# ── tables ──


def test_placeholders_and_spellings_in_tables(check: Any) -> None:
    def verdict(*calls: str) -> str:
        lines = [f"{call},{2 * i},{2 * i + 1}\n" for i, call in enumerate(calls)]
        return str(check("Op,Value,Return value,Start (ms),End (ms)\n" + "".join(lines)).verdict)

    assert verdict("get,NA,NA", "put,1,NA", "get,NA,1") == "accept"
    assert verdict("put,NA,", "get,,") == "reject"
    assert verdict("put,3,", "get,,3.0") == "accept"
    assert verdict("put,3,", "put,3.0,", "get,,3") == "reject"
    assert verdict("get,,", "append,1,", "append,23,", "get,,123") == "accept"
    assert verdict("append,1.0,", "append,5,", "get,,1.05") == "accept"
    assert verdict(f"append,{10**30},", f"get,,{10**30}") == "accept"
    assert verdict("append,1,", "append,23,", "get,,231") == "reject"
    with pytest.raises(
        UsageError, match=r"h:2: `Value` is 4.20001E\+15: a spreadsheet has rounded"
    ):
        verdict("put,4.20001E+15,")


# ── times ──


@pytest.mark.parametrize(
    "form",
    [
        "2027-05-06 07:08:09.00000000{}+02:00",
        "1800000000.00000000{}",
        "0.00000000000{}",
        "06.05.2027 07:08:0{}",
        "5/6/2027 7:08:0{} PM",
        "6 May 2027 07:08:0{}",
    ],
)
def test_times_keep_their_order(check: Any, form: str) -> None:
    times = [form.format(i) for i in range(1, 5)]
    assert check("op,value,start,end\nput,1,{},{}\nget,,{},{}\n".format(*times)).verdict == "reject"


@pytest.mark.parametrize(
    ("start", "end", "message"),
    [
        ("1.80002E+12", "1.80002E+12", "rounded"),
        (1.80002e18, 1.80002e18, "rounded"),
        ("5/6/2027 23:00", "6/6/2027 01:00", "the day or the month may come first"),
        ("2027-05-06T07:00:00", "2027-05-06T08:00:00Z", "only some times have a time zone"),
    ],
)
def test_times_without_an_order_are_refused(check: Any, start: Any, end: Any, message: str) -> None:
    with pytest.raises(UsageError, match=f"h:1: .*{message}"):
        check([op("put", 1, start=start, end=end)])


@pytest.mark.parametrize(
    ("unit", "other", "base"), [("_us", "_ms", 0), ("", "", 1_800_000_000_000)]
)
def test_files_with_different_units(tmp_path: Path, unit: str, other: str, base: int) -> None:
    put = op("put", 1) | {f"start{unit}": (base + 1) * 1000, f"end{unit}": (base + 2) * 1000}
    get = op("get", result=None) | {f"start{other}": base + 3, f"end{other}": base + 4}
    (tmp_path / "a").write_text(json.dumps(put))
    (tmp_path / "b").write_text(json.dumps(get))
    assert spectrace.linearizable([tmp_path / "a", tmp_path / "b"]).verdict == "reject"


# ── histories that say too little ──


@pytest.mark.parametrize(
    ("change", "options", "reason"),
    [
        ({"status": "timeout"}, {}, "no operation has a known outcome"),
        ({"status": "fail"}, {}, "every operation failed"),
        ({"start_s": 0, "end_s": 0}, {}, "begin at the same time"),
        ({}, {"uncertainty": 60}, "with this uncertainty"),
    ],
)
def test_no_outcome_or_no_order_is_inconclusive(
    check: Any, change: Any, options: Any, reason: str
) -> None:
    rows = [op("put", 1, start_s=1, end_s=2), op("get", result=None, start_s=3, end_s=4)]
    result = check([row | change for row in rows], **options)
    assert (result.verdict, result.exit) == ("inconclusive", 20)
    assert reason in result.lines()[1] and reason in result.data()["reason"]
    assert "INCONCLUSIVE" in result.html()


def test_warnings(check: Any, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert check(in_turn(PUT, op("get", result=4))).warnings == []
    for content, warning in [
        (in_turn(op("put", 4, end=99), op("get", result=4)), "all operations overlap"),
        (in_turn(PUT, op("get", error="refused")), "no read has a known outcome"),
        (in_turn(op("put", 1, key="k"), op("put", 2, key="k ")), '"k" and "k " are different keys'),
        (in_turn(op("put", 1200), op("get", result="1,200")), "are different values"),
        (in_turn(PUT, op("get", result={"data": 4})), "returns objects, but none is written"),
        ([{**e, "time": "noon"} for e in events(("put", 1, 1))], "the order of the lines was used"),
        (json.dumps(in_turn(PUT)[0]) + '\n{"op": "get", "res', "h:2 is cut off"),
    ]:
        assert warning in check(content).data()["warnings"][0]
    assert run(["linearizable", str(tmp_path / "h")]) == 0
    assert "not checked: event truncated" in capsys.readouterr().out


@pytest.mark.parametrize(("added", "exit_code"), [([0, 1, 2], 0), (["a"], 0), ([1, 1], 20)])
def test_an_echo_of_a_set_needs_a_declaration_only_if_it_may_be_a_count(
    check: Any, added: list[Any], exit_code: int
) -> None:
    history = events(*[("add", x, x) for x in added], ("read", None, sorted(set(added))))
    assert check(history, strict=True).exit == exit_code


@pytest.mark.parametrize(("put", "get", "seen"), [("add", "read", [7]), ("enqueue", "dequeue", 7)])
def test_the_failed_update_behind_an_unexpected_element_is_named(
    check: Any, put: str, get: str, seen: Any
) -> None:
    history = events((put, 6, 6), (put, 7, 7), (get, None, seen), (put, 8, 8))
    history[1]["type"] = history[3]["type"] = "fail"
    because = check(history).witness.because
    assert f"`{put}` at " in because and because.endswith("h:3 is logged as failed")


def test_the_items_of_a_queue_are_shown_as_they_were_logged(check: Any) -> None:
    history = events(("enqueue", 1, 1), ("enqueue", "a", "a"), ("dequeue", None, "a"))
    assert check(history).witness.states == ['items = [1,"a"]']


@pytest.mark.parametrize("isolation", [None, "serializable"])
def test_a_rejection_says_that_it_writes_no_output(isolation: str | None, tmp_path: Path) -> None:
    history, output = tmp_path / "h.json", tmp_path / "order.itf.json"
    txn = {"process": 0, "f": "txn", "value": [["w", "x", 1], ["r", "x", 2]]}
    history.write_text(json.dumps([{"type": kind, **txn} for kind in ("invoke", "ok")]))
    result = spectrace.linearizable(history, isolation=isolation, output=output)
    assert result.exit == 14 and not output.exists()
    assert "was not written" in str(result) and str(output) in result.data()["warnings"][-1]
