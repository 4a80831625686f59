"""TLC finds the states of Python in the exports of ordered loops and jumps."""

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
