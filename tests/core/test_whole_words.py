"""Rooms of lists are chosen to fill their words."""

import pytest

from spectrace.checker.core import types
from spectrace.checker.core.layout import layout
from spectrace.checker.core.rooms import Room, wider
from spectrace.checker.core.whole_words import fitted


def listed(bits, room):
    return types.Seq(types.Int(0, 2**bits - 1), Room(room, "log"))


@pytest.mark.parametrize("bits", [1, 9, 16, 33, 80])
def test_a_room_holds_what_is_needed_and_takes_no_more_words(bits):
    for need in range(1, 70):
        rooms = wider({"other": 5}, {"log": need})
        found = fitted(rooms, {"log": need}, [types.MapOf(types.BOOL, listed(bits, 1))])
        assert found["other"] == 5 and found["log"] > need
        assert layout(listed(bits, found["log"])).words <= layout(listed(bits, rooms["log"])).words


def test_no_word_is_begun_for_the_length_alone_and_none_is_left_half_empty():
    assert [fitted(wider({}, {"log": n}), {"log": n}, [listed(16, 1)])["log"] for n in (8, 9)] == [11, 15]
