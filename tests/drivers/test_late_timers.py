"""An action in `late_timers` also fires after the spec has disabled it."""

import pytest

import spectrace
from spectrace.testing import Driver, DriverError, action

FAST = {"saved": False, "steps": 40}
FILES = {
    "carts.spec": """protocol carts
enum Stage = empty, held, paid, shipped
var stage: map 0..1 -> Stage = {c: empty for c in 0..1}
action Hold(c: 0..1)
    require stage[c] == empty
    stage[c] := held
action Pay(c: 0..1)
    require stage[c] == held
    stage[c] := paid
action Ship(c: 0..1)
    require stage[c] == paid
    stage[c] := shipped
action Expire(c: 0..1)
    require stage[c] == held
    stage[c] := empty
""",
    "Carts.tla": r"""---- MODULE Carts ----
VARIABLE stage
Init == stage = [c \in {0, 1} |-> "empty"]
Hold(c) == stage[c] = "empty" /\ stage' = [stage EXCEPT ![c] = "held"]
Pay(c) == stage[c] = "held" /\ stage' = [stage EXCEPT ![c] = "paid"]
Ship(c) == stage[c] = "paid" /\ stage' = [stage EXCEPT ![c] = "shipped"]
Expire(c) == stage[c] = "held" /\ stage' = [stage EXCEPT ![c] = "empty"]
Next == \E c \in {0, 1}: Hold(c) \/ Pay(c) \/ Ship(c) \/ Expire(c)
====
""",
    "Carts.cfg": "INIT Init\nNEXT Next\n",
}


class Carts(Driver):
    late_timers = ("Expire",)
    expiring = ("held",)

    def setup(self):
        self.stage = {0: "empty", 1: "empty"}
        self.timers = set()

    @action
    def Hold(self, c):
        self.stage[c] = "held"
        self.timers.add(c)

    @action
    def Pay(self, c):
        self.stage[c] = "paid"

    @action
    def Ship(self, c):
        self.stage[c] = "shipped"

    @action
    def Expire(self, c):
        self.timers.remove(c)  # it fails for a timer that was never set, or has fired
        if self.stage[c] in self.expiring:
            self.stage[c] = "empty"

    def observe(self):
        return {"stage": self.stage}


@pytest.fixture(params=["carts.spec", "Carts.tla"])
def drive(request, tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    spec = tmp_path / request.param
    return lambda **members: spectrace.drive(type("Carts", (Carts,), members, spec=spec), **FAST)


def test_only_an_armed_timer_fires_late(drive):
    result = drive()
    assert result.verdict == "accept" and result.refused_count and not result.not_checked


@pytest.mark.mostly_slow(every=2)
def test_a_timer_fires_in_each_later_state(drive):
    result = drive(expiring=("held", "shipped"))
    assert [step.partition("(")[0] for step in result.inputs] == ["Hold", "Pay", "Ship", "Expire"]
    assert "held" in result.failure.remark and "fires late" in result.failure.remark
    assert drive(expiring=("held", "shipped"), late_timers=()).verdict == "accept"


def test_a_timer_that_nothing_disables_is_listed(drive):
    assert [entry.subject for entry in drive(late_timers=["Ship"]).not_checked] == ["late Ship"]


def test_an_output_is_no_late_timer(drive):
    with pytest.raises(DriverError, match="both `late_timers` and `outputs`"):
        drive(outputs=["Expire"])
