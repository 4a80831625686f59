"""A failure that a run shows only at larger sizes, or after a trace, is no pass."""

import pytest
from written import write

import spectrace
from spectrace_impl.runtime.simulation import continuation
from spectrace_impl.runtime.simulation.beyond import look_beyond

pytestmark = pytest.mark.verdict
STAIRS = """param top: int = 2
single process Walker
    var at: 0..{room} = 0
    action Climb
        require at < top
        at += 1
invariant Low: {claim}
terminal: true
"""


def look(folder, claim, room="top", declared=()):
    """Like `run`, but without the checker's walks."""
    spec = write(folder, STAIRS.format(claim=claim, room=room))

    def simulate(sizes):
        return spectrace.run(spec, sizes=sizes, explore=0, duration=5)

    return look_beyond(simulate({}), simulate, declared)


@pytest.mark.parametrize(
    ("claim", "room", "top", "reason"),
    [
        ("at < 3", "top", 5, "Low is violated with -D top=5"),
        ("at < 3 or top == 5", "4", 4, "Low is violated with -D top=4"),
        ("6 // (3 - at) > 0", "top", 3, "the run fails with -D top=3"),
    ],
    ids=["a violation", "a range is too small at first", "an error at all sizes"],
)
def test_a_failure_at_larger_sizes_is_shown_and_is_a_gap(tmp_path, claim, room, top, reason):
    run = look(tmp_path, claim, room)
    assert (run.verdict, run.exit, run.raised) == ("unknown", 20, {"top": top})
    assert [x.reason.startswith(reason) for x in run.gaps] == [True]
    assert f"but a failure with -D top={top}" in str(run.lines()[1])


def test_a_declared_failure_at_larger_sizes_is_not_shown(tmp_path):
    run = look(tmp_path, "at < 3", declared=["states beyond top"])
    assert (run.exit, run.beyond) == (0, None)


def test_a_property_that_overflows_only_at_larger_sizes_is_a_gap_and_no_failure(tmp_path):
    huge = " * ".join(["(top - 2) * 1000000000000"] * 2)
    run = look(tmp_path, f"R(at * {huge}).v >= 0\nrecord R(v: int)")
    assert (run.exit, run.beyond) == (20, None) and "Low is not checked" in run.gaps[0].reason
    assert str(run.lines()[1]).startswith("unknown:")


def test_a_pass_at_larger_sizes_is_named_and_drawn(tmp_path):
    run = look(tmp_path, "at <= top")
    assert (run.exit, run.raised, run.gaps) == (0, {"top": 5}, [])
    assert "no violation" in run.draw()


def test_a_failure_after_a_replayed_trace_that_nodes_do_not_show_is_a_gap(tmp_path, monkeypatch):
    trace = tmp_path / "trace.json"
    spectrace.export(
        write(tmp_path, STAIRS.format(claim="at < 1", room="top")), to="itf", output=trace
    )
    spec = write(tmp_path, STAIRS.format(claim="at < 3", room="top"))
    monkeypatch.setattr(continuation, "continue_to_failure", lambda *x: (x[-1], "spec_fault"))
    run = spectrace.run(spec, replay=trace)
    assert (run.exit, [x.subject for x in run.gaps]) == (20, ["--replay"])
    assert str(run.lines()[1]).startswith("no violation in this trace")


@pytest.mark.parametrize(
    ("claim", "code", "raised"), [("at < 3", 20, {"top": 5}), ("at < 2", 12, {})]
)
def test_only_a_pass_is_repeated_at_larger_sizes(tmp_path, claim, code, raised):
    run = spectrace.run(write(tmp_path, STAIRS.format(claim=claim, room="top")), explore=1)
    assert (run.exit, run.raised) == (code, raised)
    assert ("not checked: states beyond top" in str(run)) == bool(raised)


def test_a_deadlock_at_a_bound_is_not_repeated_at_larger_sizes(tmp_path):
    text = STAIRS.format(claim="at <= top", room="top").replace("true", "at == 0")
    run = spectrace.run(write(tmp_path, text), explore=1)
    assert (run.exit, run.raised) == (11, {}) and "not checked" not in str(run)
