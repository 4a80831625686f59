"""`sent M from p` tests the sender wherever it is written, also if nothing else asks for one."""

import pytest

import spectrace

SPEC = """\
protocol greeting
sort Node
param first: Node
message Hello
network set
process Node
    fair action Greet
        require self == first
        send Hello
"""
EVERYBODY = "(forall n: Node. sent Hello from n)"


def check(tmp_path, text):
    (tmp_path / "abstract.spec").write_text("protocol abstract\nvar done: bool = false\n")
    (tmp_path / "greeting.spec").write_text(SPEC + text)
    return spectrace.check(tmp_path / "greeting.spec", deadlock=False)


def test_in_a_liveness_property(tmp_path):
    result = check(tmp_path, f"liveness All: eventually {EVERYBODY}\ninstance two: Node = 2\n")
    assert (result.verdict, result.property) == ("violated", "All")


def test_in_a_refinement_mapping(tmp_path):
    result = check(tmp_path, f"refines abstract\n    done = {EVERYBODY}\ninstance two: Node = 2\n")
    assert result.verdict == "holds"


def test_in_a_bound(tmp_path):
    text = (
        f"invariant Silent: not (sent Hello)\ninstance two: Node = 2\n    bound not {EVERYBODY}\n"
    )
    assert check(tmp_path, text).verdict == "violated"


@pytest.mark.parametrize(("condition", "exit_code"), [(f"not {EVERYBODY}", 0), (EVERYBODY, 1)])
def test_in_a_scenario(tmp_path, condition, exit_code):
    check(tmp_path, f"instance two: Node = 2\nscenario once\n    Greet\n    expect {condition}\n")
    assert spectrace.test(tmp_path / "greeting.spec").exit == exit_code
