"""A wrong argument raises an `Error` with the text that the command prints."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from typing import Any

import pytest
from called import HERE

import spectrace as s
from spectrace.cli import run as command_line
from spectrace.core.base.arguments import read_duration

SPECS = HERE / "specs"
LOCK = str(SPECS / "lock.spec")

CALLS_AND_COMMANDS: dict[str, tuple[Callable[[], Any], str]] = {
    "engine": (lambda: s.check(LOCK, engine="fast"), f"check {LOCK} --engine fast"),
    "instance": (lambda: s.check(LOCK, "carless"), f"check {LOCK} -i carless"),
    "unknown size": (lambda: s.check(LOCK, sizes={"Clients": 2}), f"check {LOCK} -D Clients=2"),
    "size": (lambda: s.check(LOCK, sizes={"Client": 0}), f"check {LOCK} -D Client=0"),
    "parameter": (lambda: s.check(LOCK, sizes={"careful": 3}), f"check {LOCK} -D careful=3"),
    "witness": (lambda: s.check(LOCK, witnesses=["Hold"]), f"check {LOCK} --witness Hold"),
    "spec": (lambda: s.load("two_phase_comit"), "check two_phase_comit"),
    "its text": (lambda: s.load(SPECS / "broken.spec"), f"check {SPECS / 'broken.spec'}"),
    "its instance": (
        lambda: s.bind(SPECS / "born_wrong.spec"),
        f"check {SPECS / 'born_wrong.spec'}",
    ),
    "assumption": (
        lambda: s.bind(SPECS / "counter.spec", sizes={"top": 0}),
        f"check {SPECS / 'counter.spec'} -D top=0",
    ),
    "too wide": (
        lambda: s.check(SPECS / "too_wide.spec"),
        f"check {SPECS / 'too_wide.spec'} --engine compiled",
    ),
    "method": (lambda: s.prove(LOCK, method="magic"), f"prove {LOCK} --method magic"),
    "method and flag": (
        lambda: s.prove(LOCK, method="bmc", unbounded=True),
        f"prove {LOCK} --method bmc --unbounded",
    ),
    "trace": (lambda: s.validate("paxos", "nowhere"), "validate paxos nowhere"),
    "history": (lambda: s.linearizable("nowhere"), "linearizable nowhere"),
    "kinds": (
        lambda: s.mutate("paxos", "nowhere", kinds=["dropp"]),
        "mutate paxos nowhere --kinds dropp",
    ),
    "faults": (lambda: s.run("raft", faults=["crush"]), "run raft --simulate --faults crush"),
    "bug": (lambda: s.run("raft", bug="lost_right"), "run raft --simulate --bug lost_right"),
}


@pytest.mark.parametrize("case", CALLS_AND_COMMANDS)
def test_an_error_is_that_of_the_command(case: str, capsys: pytest.CaptureFixture[str]) -> None:
    ask, line = CALLS_AND_COMMANDS[case]
    with pytest.raises(s.Error) as raised:
        ask()
    assert raised.value.exit == command_line(line.split())
    printed = capsys.readouterr().err
    assert raised.value.text in printed and (raised.value.hint or "") in printed
    again = pickle.loads(pickle.dumps(raised.value))
    assert (type(again), str(again), again.hint, again.exit) == (
        type(raised.value),
        str(raised.value),
        raised.value.hint,
        raised.value.exit,
    )


WRONG: dict[str, Callable[[], Any]] = {
    "no spec": lambda: s.check(None),  # type: ignore[arg-type]
    "no name": lambda: s.check(LOCK, 3),  # type: ignore[arg-type]
    "sizes that are a list": lambda: s.check(LOCK, sizes=["Client=3"]),  # type: ignore[arg-type]
    "a size that is text": lambda: s.check(LOCK, sizes={"Client": "3"}),
    "a name that is a number": lambda: s.bind(LOCK, sizes={3: 3}),  # type: ignore[dict-item]
    "no threads": lambda: s.check(LOCK, threads=0),
    "threads that are text": lambda: s.check(LOCK, threads="2"),  # type: ignore[arg-type]
    "true states": lambda: s.check(LOCK, max_states=True),
    "a time that is text": lambda: s.check(LOCK, time_limit="30s"),  # type: ignore[arg-type]
    "no time": lambda: s.simulate(LOCK, time_limit=0),
    "a time that is no number": lambda: s.prove(LOCK, time_limit=float("nan")),
    "a switch that is text": lambda: s.check(LOCK, symmetry="no"),  # type: ignore[arg-type]
    "no instance": lambda: s.explore(LOCK),  # type: ignore[arg-type]
    "limits that are a dict": lambda: s.explore(s.bind(LOCK), {"max_states": 3}),  # type: ignore[arg-type]
    "no traces": lambda: s.validate("paxos", []),
    "traces that are a number": lambda: s.validate("paxos", 3),  # type: ignore[arg-type]
    "faults that are a number": lambda: s.run("raft", faults=3),  # type: ignore[arg-type]
    "a seed below zero": lambda: s.run("raft", seed=-1),
    "a time limit that comes first": lambda: s.simulate(LOCK, time_limit=1e-9),
}


@pytest.mark.parametrize("case", WRONG)
def test_a_wrong_argument_raises_an_error(case: str) -> None:
    with pytest.raises(s.Error) as raised:
        WRONG[case]()
    assert raised.value.text


def test_numbers_in_other_forms() -> None:
    """A limit may be written as a float, and a time limit of 0 or less ends the check at once."""
    assert s.check(LOCK, max_states=1e6, max_memory=1e9, threads=1).verdict == "holds"  # type: ignore[arg-type]
    for limits in ({"time_limit": 0}, {"time_limit": -0.5}, {"max_states": 0}):
        assert s.check(LOCK, **limits).verdict == "unknown"


def test_errors_keep_their_released_base_classes() -> None:
    assert issubclass(s.AssumptionFails, s.BindError) and not issubclass(s.BindError, s.UsageError)
    with pytest.raises(ValueError):
        s.check(LOCK, engine="fast")


@pytest.mark.parametrize("text", ["", " ", "soon", "1m later"])
def test_a_text_without_a_time_is_no_duration(text: str) -> None:
    assert read_duration(text) is None
