"""After a crash, `steps` decide their first condition in the state that `on restart` leaves."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import check_both, write

import spectrace
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace_impl.local_instance import bind_local

NODES = """
sort Node
process Node
    durable logged: bool = false
    var dirty: bool = false
    def needs_repair = dirty
    on restart
{restart}
    {kind}steps work
        if needs_repair
            action Repair
                dirty := false
        action Log
            logged := true
        action Finish
            pass
    steps audit
        if work == Repair
            action Wait
                pass
terminal: true
instance i: Node = 1, fault crash(Node) <= 1{more}
"""
MARK = "        dirty := true"
JUMP = (
    "        if logged\n            work := Finish\n        let was = not dirty\n"
    "        dirty := was"
)


def after_crash(file: Path, logged: bool, local: bool = False) -> tuple[str, str]:
    """The two counters after a crash of the node that is about to `Log`."""
    instance = spectrace.bind(file)
    (state,) = initial_states(instance)
    (node,) = state["logged"]
    state = {**state, "logged": state["logged"].set(node, logged)}
    if local:
        instance = bind_local(spectrace.load(file))
    (crash,) = (a for a in instance.actions if a.kind in ("crash", "restart"))
    (outcome,) = successors(instance, crash, state)
    return outcome.state["work"][node], outcome.state["audit"][node]


@pytest.mark.parametrize("local", [False, True])
@pytest.mark.parametrize(
    ("restart", "kind", "more", "logged", "expected"),
    [
        (MARK, "", "", False, ("Repair", "Wait")),
        (MARK, "durable ", "", False, ("Log", "Done")),
        (MARK, "", ", durable work", False, ("Log", "Done")),
        (MARK, "durable ", ", volatile work", False, ("Repair", "Wait")),
        (MARK + "\n        work := Log", "", "", False, ("Log", "Done")),
        (JUMP, "", "", True, ("Finish", "Done")),
        (JUMP, "", "", False, ("Repair", "Wait")),
    ],
)
def test_the_counter_after_a_crash(
    tmp_path: Path,
    restart: str,
    kind: str,
    more: str,
    logged: bool,
    expected: tuple[str, str],
    local: bool,
) -> None:
    file = write(tmp_path, NODES.format(restart=restart, kind=kind, more=more))
    assert after_crash(file, logged, local) == expected


@pytest.mark.slow
def test_all_engines_decide_after_the_restart(tmp_path: Path) -> None:
    text = NODES.format(restart=JUMP, kind="", more="")
    file = write(
        tmp_path, text + "invariant Clean: forall n: Node. work[n] == Log implies not dirty[n]\n"
    )
    assert check_both(file).verdict == "holds"
    assert spectrace.prove(file, unbounded=False).verdict == "holds"
    assert spectrace.prove(file, unbounded=True).verdict == "holds"


def test_a_condition_needs_no_value_before_the_restart(tmp_path: Path) -> None:
    text = """
single process Disk
    durable used: bool = false
    var page: bool? = none
    on restart
        page := true
    steps work
        if used and the(page)
            action Reload
                pass
        action Use
            used := true
terminal: true
instance i: fault crash(Disk) <= 1
"""
    assert check_both(write(tmp_path, text)).verdict == "holds"
