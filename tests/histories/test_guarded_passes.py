"""The shortcuts of `linearizable` change no verdict, and a pass lists what it has not shown."""

import json

import pytest
from written import write

import spectrace

pytestmark = pytest.mark.verdict


@pytest.fixture
def check(tmp_path):
    """Checks operations such as `("put", 1, None)`, which take turns unless they `overlap`."""

    def linearizable(*calls, spec=None, overlap=False, **options):
        lines = []
        for i, (name, value, result) in enumerate(calls):
            start = i if overlap else 10 * i
            line = {"client": i, "start": start, "end": start + 5, "op": name}
            line |= {"value": value} if value is not None else {}
            line |= {"result": result} if result is not None else {}
            lines.append(json.dumps(line) + "\n")
        (tmp_path / "history").write_text("".join(lines))
        objects = [write(tmp_path, spec)] if spec else []
        return spectrace.linearizable(tmp_path / "history", *objects, **options)

    return linearizable


def list_titles(result):
    return [entry.title for entry in result.not_checked]


def test_a_constant_of_the_spec_is_not_merged(check):
    spec = """
var held: 0..9 = 0
action Put(value: 0..9)
    held := value
action Confirm
    require held == 7
"""
    confirm = ("confirm", None, None)
    assert check(("put", 5, None), ("put", 7, None), confirm, spec=spec).verdict == "accept"
    assert check(("put", 7, None), ("put", 5, None), confirm, spec=spec).verdict == "reject"


def test_the_values_of_an_object_with_two_variables_are_not_merged(check):
    spec = """
var held: 0..9 = 0
var is_closed: bool = false
action Put(value: 0..9)
    held := value
action Close
    is_closed := true
action Leave
    require is_closed
"""
    calls = [("put", 1, None), ("close", None, None), ("leave", None, None)]
    assert check(*calls, spec=spec).verdict == "accept"
    assert check(calls[0], calls[2], calls[1], spec=spec).verdict == "reject"


def test_a_history_in_which_all_operations_overlap_is_listed(check):
    calls = [("write", 1, None), ("read", None, 1), ("write", 2, None)]
    assert "order" in list_titles(check(*calls, overlap=True))
    assert "order" not in list_titles(check(*calls))


def test_a_stack_that_is_guessed_from_its_operations_is_listed(check):
    result = check(("push", 1, None), ("peek", None, 1), ("pop", None, 1))
    assert result.verdict == "accept" and "configuration object" in list_titles(result)


def test_a_result_that_the_object_does_not_have_is_listed(check):
    spec = "var held: 0..9 = 0\naction Put(value: 0..9)\n    held := value\n"
    assert "result put" in list_titles(check(("put", 1, 8), spec=spec))
