"""A server may restart before its client first dials, and has no socket until it hears of it."""

from random import Random

import pytest
from connected_runs import assert_checker_follows, read_lines, write_spec

import spectrace
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.plan import make_plan

pytestmark = pytest.mark.verdict
VISIT = """protocol visit
network tcp
message Hello
message Welcome
single process Guest
    dials Host
    durable has_greeted: bool = false
    durable is_welcome: bool = false
    durable has_seen_end: bool = false
    action Greet
        require not has_greeted
        has_greeted := true
        send Hello
    on Welcome
        is_welcome := true
    on disconnect(Host)
        has_seen_end := true
single process Host
    durable has_restarted: bool = false
    var has_met: bool = false
    on Hello
        has_met := true
    on restart
        has_restarted := true
        send Welcome
        close Guest
invariant Told: has_restarted and has_met implies has_seen_end or connection(Guest, Host) > 0
terminal: true
instance one: fault crash(Host) <= 1
"""


def test_nodes_follow_a_first_dial_after_a_restart(tmp_path):
    spec, trace, record = write_spec(tmp_path, VISIT), tmp_path / "t.json", tmp_path / "run.ndjson"
    spectrace.export(spec, to="itf", output=trace)
    run = spectrace.run(spec, replay=trace, record=record)
    assert (run.exit, run.property) == (12, "Told")
    assert [line["node"] for line in read_lines(record) if line["event"] == "lost"] == ["Guest"]
    assert spectrace.validate(spec, record).data()["diagnosis"]["property"] == "Told"
    assert_checker_follows(spec, [record])


def test_a_run_lists_only_the_properties_about_the_past_of_connections(tmp_path):
    claims = "invariant Met: has_met implies have_talked(Host, Guest)\nterminal"
    spec = write_spec(tmp_path, VISIT.replace("terminal", claims))
    run = spectrace.run(spec, explore=0, duration=1)
    assert [x.subject for x in run.not_checked if x.kind == "property"] == ["Met"]
    with pytest.raises(spectrace.Error, match="does not keep the past of its connections"):
        spectrace.run(spec, explore=0, duration=1, final={"met": "have_talked(Host, Guest)"})


def test_a_pass_names_what_it_assumes_of_the_first_connection(tmp_path):
    text = VISIT.replace("    dials Host\n", "").partition("invariant")[0] + "terminal: true\n"
    run = spectrace.run(write_spec(tmp_path, text), explore=1, duration=1)
    assert "peers are connected from the start" in run.data()["assumptions"]


LEAVES = VISIT.replace(
    "    on Welcome",
    "    action Leave\n        require has_greeted\n        close Host on 0\n    on Welcome",
)


def test_a_node_closes_a_connection_once():
    plan = make_plan(spectrace.load(LEAVES), None, None)
    core = Core(plan, plan.addresses["Guest"], Random(0))
    core.boot(None, 1)
    core.attempt("Greet")
    attempts = [core.attempt("Leave") for _ in range(2)]
    assert [x for ready in attempts if ready for x in ready.closed] == [("Host", 0)]


def test_a_server_learns_of_a_close_and_the_record_says_so(tmp_path):
    spec, record = write_spec(tmp_path, LEAVES), tmp_path / "run.ndjson"
    assert spectrace.run(spec, explore=0, duration=2, record=record).verdict == "nothing_found"
    assert [line["node"] for line in read_lines(record) if "peer" in line] == ["Host"]
    assert spectrace.validate(spec, record).verdict == "accept"
