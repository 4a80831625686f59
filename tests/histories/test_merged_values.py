"""Unnamed values are merged only in an object with one value, and unread answers are listed."""

import json

import pytest
from written import write

import spectrace

SIDES = """
var held: 0..9 = 0
var is_left: bool = false
action PutLeft(value: 0..9)
    held := value
    is_left := true
action PutRight(value: 0..9)
    held := value
    is_left := false
action Leave
    require is_left
"""
NUMBERS = """
var held: seq[0..9, 3] = []
action Put(value: seq[0..9, 3])
    held := value
action Append(value: seq[0..9, 3])
    held := held + value
action Get(result: seq[0..9, 3])
    require result == held
"""


@pytest.fixture
def check(tmp_path):
    """Gives the verdict for operations that take turns."""

    def linearizable(spec, *operations):
        lines = [
            {"client": 1, "start": 2 * i, "end": 2 * i + 1} | x for i, x in enumerate(operations)
        ]
        (tmp_path / "history").write_text("".join(json.dumps(line) + "\n" for line in lines))
        return spectrace.linearizable(tmp_path / "history", write(tmp_path, spec), whole=True)

    return linearizable


def test_states_that_differ_in_a_second_variable_stay_apart(check):
    left, right = {"op": "PutLeft", "value": 1}, {"op": "PutRight", "value": 2}
    assert check(SIDES, left, right, {"op": "Leave"}).verdict == "reject"
    assert check(SIDES, right, left, {"op": "Leave"}).verdict == "accept"


@pytest.mark.parametrize(("first", "verdict"), [(1, "accept"), (7, "reject")])
def test_the_prefixes_of_a_sequence_of_numbers_stay_apart(check, first, verdict):
    puts = [{"op": "Put", "value": [number]} for number in (8 - first, first)]
    rest = [{"op": "Append", "value": [2]}, {"op": "Get", "result": [1, 2]}]
    assert check(NUMBERS, *puts, *rest).verdict == verdict


def test_an_unread_answer_is_listed_as_a_result_and_not_as_a_field(check):
    result = check(SIDES, {"op": "PutLeft", "value": 1, "result": 8})
    [entry] = result.not_checked
    assert (entry.title, entry.reason) == ("result PutLeft", "`result` is 8 and is not read")


def test_another_value_in_the_completion_is_listed(tmp_path):
    call = {"process": 1, "f": "PutLeft", "type": "invoke", "value": 1}
    lines = [call, call | {"type": "ok", "value": 8}]
    (tmp_path / "history").write_text("".join(json.dumps(line) + "\n" for line in lines))
    result = spectrace.linearizable(tmp_path / "history", write(tmp_path, SIDES))
    assert ("result PutLeft", "not compared") in [(x.title, x.reason) for x in result.not_checked]
