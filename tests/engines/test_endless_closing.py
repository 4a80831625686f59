"""A client that closes and dials for ever gets a verdict, and no shortcut makes it a false one."""

from pathlib import Path
from unittest import mock

import pytest

import spectrace
from spectrace.core.checking.spec import endless_closing
from spectrace.core.engines.retries import show_fairness
from spectrace.core.sizing.widening import with_unlimited_capacities

pytestmark = [pytest.mark.verdict, pytest.mark.slow]
SPECS = Path(__file__).parent / "retries"
IMPATIENT = (SPECS / "impatient.spec").read_text(encoding="utf-8")


@pytest.fixture(autouse=True)
def shorten_the_first_search(monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_PYTHON_STATES", 30)


def check(spec, engine="python", **options):
    return spectrace.check(spec, engine=engine, swarm=False, rivals="off", **options)


def unwrap(result):
    return " ".join(str(result).split())


@pytest.mark.parametrize(
    ("name", "instance", "verdict"),
    [
        ("trap_pile", "lazy", "unknown"),  # the limit cuts off every hang
        ("trap_pile", "eager", "holds"),
        ("trap_strong", "each", "violated"),  # reused numbers would make fairness joint
        ("trap_strong", "together", "holds"),
        ("trap_weak", "one", "violated"),  # they would make a server jump its queue
    ],
)
def test_the_traps(name, instance, verdict):
    result = check(
        SPECS / f"{name}.spec", "compiled" if name == "trap_weak" else "python", instance=instance
    )
    assert result.verdict == verdict
    assert ("repeats on new connections" in unwrap(result)) == (verdict == "violated")
    assert ("pile up for ever" in unwrap(result)) == (verdict == "unknown")


def test_a_cycle_on_new_connections_is_unfair_if_they_share_their_strong_fairness():
    spec = SPECS / "trap_strong.spec"
    with mock.patch.object(endless_closing, "show_fairness", wraps=show_fairness) as judge:
        check(spec, instance="each")
    _, lasso = judge.call_args.args
    for name, is_fair in ("each", True), ("together", False):
        instance = with_unlimited_capacities(spectrace.bind(spec, name))
        assert (show_fairness(instance, lasso) is not None) == is_fair


def test_a_step_that_closes_twice_does_not_hide_the_pile():
    text = (SPECS / "trap_pile.spec").read_text(encoding="utf-8")
    twice = text.replace("close Server", "close Server\n        send Ask\n        close Server")
    assert check(twice.replace("P = 1 ", "P = 1, backlog 2 ")).verdict == "unknown"


def test_a_close_that_changes_nothing_else_is_still_a_fair_step():
    assert check(SPECS / "tidy.spec").verdict == "violated"


def test_a_goal_may_need_a_larger_backlog():
    stated = IMPATIENT.replace("dedupes = true", "dedupes = true, backlog 2")
    near, far = (stated + f"reachable Many: in_flight >= {n}\n" for n in (4, 40))
    assert (check(near, "compiled").verdict, check(far).verdict) == ("holds", "unknown")


def test_a_limit_on_the_backlog_must_be_stated():
    assumed = check(IMPATIENT)
    assert (assumed.verdict, assumed.exit) == ("unknown", 20) and "`backlog 2`" in unwrap(assumed)
    stated = check(IMPATIENT.replace("dedupes = true", "dedupes = true, backlog 1"), strict=True)
    assert stated.exit == 0 and "at most 1 closed connection" in unwrap(stated)
    assert "exhaustive" not in str(stated)


def count_closes(limit):
    """The remedy that the hint gives."""
    text = IMPATIENT.replace("    var done", f"    var closes: 0..{limit} = 0\n    var done")
    text = text.replace("require waiting\n", f"require waiting and closes < {limit}\n")
    text = text.replace("        close Server", "        closes += 1\n        close Server")
    return text.replace("terminal: done", f"terminal: done or closes == {limit}")


def test_a_design_with_a_counter_stays_exhaustive():
    result = check(count_closes(4))
    assert result.verdict == "holds" and "reachable states, exhaustive" in unwrap(result)


def test_a_spec_that_reads_the_numbers_is_told_what_to_do():
    reading = "send Paid", "send Paid on connection"
    result = check(IMPATIENT.replace(*reading), "compiled", max_states=5000)
    assert result.verdict == "unknown" and "uses the numbers of connections" in unwrap(result)
    assert check(count_closes(3).replace(*reading), strict=True).exit == 0


def test_a_replay_judges_a_cycle_on_new_connections(cli, tmp_path):
    spec, file = SPECS / "trap_strong.spec", tmp_path / "hang.itf.json"
    cli("export", spec, "-i", "each", "--to", "itf", "-o", file)
    for instance, code in ("each", 13), ("together", 0):
        assert cli("run", spec, "-i", instance, "--simulate", "--replay", file).code == code


@pytest.mark.slow
def test_a_proof_of_the_instance_names_its_remedy_at_once(cli):
    spec = SPECS / "impatient.spec"
    refused = cli("prove", spec, "-i", "fixed", "--instance-only")
    assert refused.code == 20 and "--unbounded covers any number" in refused.err
    assert cli("prove", spec, "-i", "fixed", "--jobs", 1).code == 0
    assert cli("prove", spec, "-i", "flawed", "--jobs", 1).code == 12


POOL = """
protocol pool
network tcp
message Use
single process App
    dials Database
    fair action Query
        send Use
        close Database
single process Database
    var open: 0..9 = 0
    fair on Use
        open := min(open + 1, CAP)
    fair on disconnect(App)
        open := max(open - 1, 0)
terminal: true
"""


def write_pool(claim, cap=9, items="network tcp"):
    return f"{POOL.replace('CAP', str(cap))}{claim}\ninstance one: {items}\n"


@pytest.mark.parametrize(
    "options",
    [{"engine": x} for x in ("python", "compiled", "symbolic")] + [{"reduce": True}, {}],
    ids=str,
)
def test_a_declared_backlog_has_one_verdict(options):
    for backlog, verdict in (2, "holds"), (3, "violated"):
        text = write_pool("invariant Room: open <= 2", items=f"backlog {backlog}")
        assert spectrace.check(text, swarm=False, **options).verdict == verdict
    text = write_pool("invariant Few: in_flight <= 2", cap=1, items="backlog 2")
    assert spectrace.check(text, swarm=False, **options).verdict == "holds"


@pytest.mark.parametrize("engine", ["python", "compiled"])
def test_a_backlog_that_changes_no_variable_is_no_pass_either(engine):
    result = check(write_pool("invariant Room: open <= 9", cap=1), engine)
    assert result.verdict == "unknown" and "add `backlog 2`" in unwrap(result)


@pytest.mark.parametrize("count", ["in_flight", "len(sent Use)", "open"])
def test_a_failure_beyond_the_assumed_backlog_is_found(count, monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_PYTHON_STATES", 1)
    assert check(write_pool(f"invariant Few: {count} <= 4")).verdict == "violated"


TRANSACTIONS = """
network tcp
message Begin
message Commit
single process App
    dials Database
    action Update
        send Begin
        send Commit
        close Database
single process Database
    var is_locked: bool = false
    fair on Begin
        require not is_locked
        is_locked := true
    fair on Commit
        is_locked := false
liveness Unlocked: is_locked leads_to not is_locked
terminal: true
instance one: backlog 2
"""


def test_a_message_that_is_sure_to_be_read_is_never_forgotten():
    assert check(TRANSACTIONS).verdict == "holds"


def test_a_hang_may_need_a_larger_backlog(monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_STATES", 1)
    claim = "liveness Calm: eventually always open < 3"
    assert check(write_pool(claim, cap=3), "compiled").verdict == "unknown"
    assert check(write_pool(claim, cap=3, items="backlog 3"), "compiled").verdict == "violated"


def test_a_hang_beyond_the_assumed_backlog_is_found_if_it_closes_nothing(monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_STATES", 1)
    text = write_pool("liveness Calm: eventually always open < 4", cap=4)
    text = text.replace("fair action Query", "action Query").replace("fair on disc", "on disc")
    assert check(text, "compiled").verdict == "violated"
