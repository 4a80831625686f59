"""Objects whose behaviour depends on the members of a sort, compared with a count."""

import json
import random

import pytest

import spectrace

POOL = """
protocol pool
sort Client
sort Slot
var used: set[Slot] = {}
action Claim(process: Client, slot: Slot)
    used += {slot}
action Full(result: bool)
    require result == (used == Slot)
action Grab(process: Client)
    choose slot in Slot - used
    used += {slot}
instance three: Client = 1, Slot = 3
"""


@pytest.fixture
def judge(tmp_path):
    def run(calls, **options):
        (tmp_path / "pool.spec").write_text(POOL)
        times = ({"client": n, "start": 2 * n, "end": 2 * n + 1} for n in range(len(calls)))
        lines = (json.dumps(call | time) + "\n" for call, time in zip(calls, times))
        (tmp_path / "h.ndjson").write_text("".join(lines))
        return spectrace.linearizable(
            tmp_path / "h.ndjson", tmp_path / "pool.spec", **options
        ).verdict

    return run


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(8))
def test_a_sort_has_only_its_own_values(judge, seed):
    rng = random.Random(seed)
    slots = rng.choices("abcd", k=rng.randint(1, 5))
    instance = rng.choice([None, "three"])
    is_full = not instance or len(set(slots)) >= 3
    calls = [{"op": "claim", "value": slot} for slot in slots]
    assert judge([*calls, {"op": "full", "result": is_full}], instance=instance) == "accept"
    assert judge([*calls, {"op": "full", "result": not is_full}], instance=instance) == "reject"


def test_a_sort_that_the_history_never_names_has_its_declared_size(judge):
    assert judge([{"op": "grab"}] * 3) == "accept"
    assert judge([{"op": "grab"}] * 4) == "reject"


def test_initial_values_are_members(judge):
    calls = [{"op": "claim", "value": "a"}, {"op": "full", "result": True}]
    assert judge(calls, initial=["b"]) == "accept"
