"""A limit above the number of mutants ends with the last one."""

from __future__ import annotations

from spectrace.logs.files.lines import LogLine
from spectrace.logs.mutation.mutants import Mutant, Sampler

EVENTS = [{"up": True, "n": 0, "seen": ["a", "a"]}, {"up": False, "n": 1, "seen": []}]


def draw(limit: int) -> list[Mutant]:
    lines = [LogLine("log", number, data) for number, data in enumerate(EVENTS, 1)]
    return Sampler([lines], 0, lambda _: False).draw("field", limit)


def test_each_mutant_is_drawn_once() -> None:
    changes = [(m.at, m.path, m.new) for m in draw(10**30)]
    assert changes == [
        (0, ("up",), False),
        (0, ("n",), 1),
        (0, ("seen", 0), "a_"),
        (0, ("seen", 1), "a_"),
        (0, ("seen",), ["a"]),
        (1, ("up",), True),
        (1, ("n",), 0),
        (1, ("n",), 2),
    ]


def test_a_lower_limit_draws_a_sample() -> None:
    sample = draw(5)
    assert len(sample) == 5 and all(mutant in draw(8) for mutant in sample)
