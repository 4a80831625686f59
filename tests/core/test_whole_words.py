"""Capacities of lists are chosen to fill their words."""

import pytest

from spectrace.core.spec.lower.layout import layout
from spectrace.core.spec.lower.whole_words import round_capacities
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import Capacity, enlarge_capacities


def list_type(bits, capacity):
    return types.Seq(types.Int(0, 2**bits - 1), Capacity(capacity, "log"))


@pytest.mark.parametrize("bits", [1, 9, 16, 33, 80])
def test_a_capacity_holds_what_is_needed_and_takes_no_more_words(bits):
    for need in range(1, 70):
        capacities = enlarge_capacities({"other": 5}, {"log": need})
        rounded = round_capacities(
            capacities, {"log": need}, [types.MapOf(types.BOOL, list_type(bits, 1))]
        )
        assert rounded["other"] == 5 and rounded["log"] > need
        assert (
            layout(list_type(bits, rounded["log"])).words
            <= layout(list_type(bits, capacities["log"])).words
        )


def test_elements_and_length_fill_whole_words():
    assert [
        round_capacities(enlarge_capacities({}, {"log": n}), {"log": n}, [list_type(16, 1)])["log"]
        for n in (8, 9)
    ] == [
        11,
        15,
    ]
