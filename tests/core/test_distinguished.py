"""`param root: Node`: parameters of a sort are distinct identities, in `check`, `prove` and
`run`.
"""

import pytest

import spectrace

SPEC = """protocol line
sort Node
param source: Node
param sink: Node
message Hello
process Node
    var heard: bool = false
    action Tell
        require self == source
        send Hello to sink
    on Hello
        heard := true
invariant Elsewhere: source != sink and forall n: Node. heard[n] or sent Hello to n implies n == sink
instance three: Node = 3
"""


@pytest.mark.slow
def test_two_parameters_are_different_identities(tmp_path):
    path = tmp_path / "line.spec"
    path.write_text(SPEC)
    result = spectrace.check(path)
    assert (result.verdict, result.distinct_states) == ("holds", 3)
    assert spectrace.prove(path, unbounded=True).verdict == "holds"
    assert spectrace.run(path, duration=1).exit == 0
    with pytest.raises(spectrace.Error, match="no identity left for `sink`"):
        spectrace.check(path, sizes={"Node": 1})
