"""Arguments and results that a history does not give to a user's object."""

import json

import pytest

import spectrace
from spectrace.core.base.errors import UsageError

SPEC = """protocol seats
sort Seat
var sold: set[Seat] = {}
action Buy(seat: Seat, result: bool)
    require result == (seat not in sold)
    sold += {seat}
"""
MODULE = r"""---- MODULE Seats ----
VARIABLE sold
Init == sold = {}
Buy(seat, result) == result = (seat \notin sold) /\ sold' = sold \cup {seat}
Next == \E seat \in {"a", "b"}, result \in BOOLEAN : Buy(seat, result)
====
"""
BUY = {"args": {"seat": "a"}}
BOUGHT = BUY | {"result": True}


@pytest.fixture
def check(tmp_path):
    (tmp_path / "seats.spec").write_text(SPEC)
    (tmp_path / "Seats.tla").write_text(MODULE)
    (tmp_path / "Seats.cfg").write_text("INIT Init NEXT Next")

    def run(*calls, spec="seats.spec"):
        lines = (
            {"client": n, "op": "buy", "start": 2 * n, "end": 2 * n + 1} | call
            for n, call in enumerate(calls)
        )
        (tmp_path / "h.ndjson").write_text("\n".join(map(json.dumps, lines)))
        return spectrace.linearizable(tmp_path / "h.ndjson", tmp_path / spec, strict=True)

    return run


@pytest.mark.parametrize("args", [{"saet": "a"}, {}, {"seat": None}, None, []])
def test_an_argument_that_is_not_given_is_listed(check, args):
    result = check(BOUGHT, {"args": args, "result": True})
    assert result.exit == 20 and [x.title for x in result.not_checked] == ["argument buy.seat"]


def test_complete_calls_leave_nothing_to_list(check):
    assert check(BOUGHT, BUY | {"result": False}, {"args": "b", "result": True}).exit == 0


def test_the_hint_for_a_module_names_the_parameter(check):
    with pytest.raises(UsageError) as caught:
        check({"args": {"saet": "a"}, "result": True}, spec="Seats.tla")
    assert caught.value.hint.startswith("call the field `seat`")


@pytest.mark.parametrize("spec", ["seats.spec", "Seats.tla"])
def test_a_result_that_is_not_logged(check, spec):
    with pytest.raises(UsageError, match="ndjson:2: the result of `buy` is missing"):
        check(BOUGHT, BUY, spec=spec)
    for result, code in (check(BUY, spec=spec), 20), (check(BUY, BUY, spec=spec), 14):
        assert result.exit == code and [x.title for x in result.not_checked] == ["result buy"]
        assert "→" not in str(result)
