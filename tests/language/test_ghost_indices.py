"""The index in an assignment may read a ghost only if the target is a ghost."""

import pytest

import spectrace

SPEC = """protocol history
var n: 0..2 = 0
ghost clock: 0..2 = 0
{keyword} seen: map 0..1 -> 0..2 = {{t: 0 for t in 0..1}}
action Count
    require n < 2
    n += 1
    seen[clock] := n
    clock += 1
reachable Both: seen[0] == 1 and seen[1] == 2
terminal: true
instance all:
    expect holds
instance hidden: hide clock
"""


def check(folder, keyword, instance="all"):
    path = folder / "history.spec"
    path.write_text(SPEC.format(keyword=keyword))
    return spectrace.check(path, instance, engine="python")


def test_a_ghost_may_index_a_ghost(tmp_path):
    assert check(tmp_path, "ghost").witnesses == {"Both": 2}


def test_a_ghost_may_not_index_a_variable(tmp_path):
    with pytest.raises(spectrace.SpecErrors) as raised:
        check(tmp_path, "var")
    assert [d.code for d in raised.value.diagnostics] == ["E404"]


def test_the_index_cannot_be_hidden_alone(tmp_path):
    with pytest.raises(spectrace.BindError, match="clock"):
        check(tmp_path, "ghost", "hidden")
