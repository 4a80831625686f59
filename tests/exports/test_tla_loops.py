"""TLC finds the states of Python in the exports of ordered loops and jumps."""

from textwrap import indent

import pytest
from language.test_python_steps import BODIES, write_spec
from test_tla import run_tlc
from tlc import jar, without_java

import spectrace

pytestmark = pytest.mark.verdict


def compare(name, folder):
    text, states = write_spec(name)
    tlc = run_tlc(spectrace.bind(text), False, folder)
    assert (tlc.holds, tlc.distinct) == (True, states), tlc.text[-1500:]


@pytest.mark.slow
@pytest.mark.parametrize("name", BODIES)
def test_tlc_does_what_python_does(name, tmp_path):
    jar()
    compare(name, tmp_path)


@pytest.mark.parametrize("name", ["require", "break"])
def test_our_tlc_does_what_python_does(name, tmp_path):
    with without_java():
        compare(name, tmp_path)


NESTED = """protocol nested
var x: 0..2 in 0..2
var n: 0..10 = 0
var done: bool = false
action Step
    require not done
    done := true
    if x > 0
        if x > 1
{inner}
        n += 1
{rest}terminal: true
"""


@pytest.mark.parametrize(
    ("inner", "states"),
    [("n := x", 6), ("require n > 0", 5), ("choose m in 0..1\nn := m", 7)],
    ids=["assignment", "guard", "choice"],
)
def test_a_branch_before_many_statements_keeps_its_outcomes(inner, states, tmp_path):
    text = NESTED.format(inner=indent(inner, " " * 12), rest="    n += 1\n" * 7)
    with without_java():
        tlc = run_tlc(spectrace.bind(text), False, tmp_path)
    assert (tlc.holds, tlc.distinct) == (True, states), tlc.text[-1500:]
