"""Arguments of the library are checked by their annotations, and errors of the operating system are
an `Error`, too.
"""

from __future__ import annotations

import errno
import inspect
import math
import os
import pickle
import sys
from collections.abc import Callable
from fractions import Fraction
from pathlib import PurePath
from typing import Any

import numpy as np
import pytest
from called import HERE

import spectrace as s
from spectrace.cli import run as command_line

LOCK = HERE / "specs" / "lock.spec"
PUBLIC = [name for name in s.__all__ if inspect.isfunction(getattr(s, name))] + ["Limits"]
WRONG: list[Any] = [object(), b"x", 1j, [1j], {1j: 1j}]
TAKE_ANY_ITEMS = {"initial"}


def assert_refuses_wrong_values(function: Callable[..., Any]) -> None:
    """Passes each wrong value for each parameter.

    The required arguments have the right type, but name no file.
    """
    parameters = inspect.signature(function).parameters.values()
    required = [p for p in parameters if p.default is p.empty and p.kind is not p.VAR_POSITIONAL]
    valid = {p.name: s.bind(LOCK) if p.annotation == "Instance" else "nowhere" for p in required}
    valid |= {p.name: dict for p in required if p.annotation.startswith("Callable")}
    for p in parameters:
        wrong = WRONG[:3] if p.name in TAKE_ANY_ITEMS else WRONG
        for value in wrong + ["a\0b"] * ("Path" in p.annotation):
            with pytest.raises(s.UsageError, match=f"^{p.name}=.*: it takes "):
                if p.kind is p.VAR_POSITIONAL:
                    function(*valid.values(), value)
                else:
                    function(**{**valid, p.name: value})


@pytest.mark.parametrize("name", PUBLIC)
def test_every_parameter_of_every_function(name: str) -> None:
    assert_refuses_wrong_values(getattr(s, name))


def test_every_parameter_of_the_methods() -> None:
    run = s.explorer(LOCK)
    for method in (
        run.take,
        run.back,
        run.go,
        run.reach,
        run.replay,
        run.save,
        s.simulate(LOCK, traces=0).save,
    ):
        assert_refuses_wrong_values(method)


@pytest.mark.parametrize(
    "name",
    [
        "check",
        "bind",
        "prove",
        "simulate",
        "run",
        "scenario",
        "weaken",
        "graph",
        "explorer",
        "compare",
    ],
)
def test_sizes_in_the_wrong_place(name: str) -> None:
    with pytest.raises(s.UsageError) as raised:
        getattr(s, name)(LOCK, {"Client": 2})
    assert raised.value.hint == "did you mean sizes={'Client': 2}?"


MESSAGES: dict[str, Callable[[], Any]] = {
    "max_states='10': it takes an integer": lambda: s.check(LOCK, max_states="10"),
    "crosscheck='zz': it takes True or False": lambda: s.check(LOCK, crosscheck="zz"),
    "symmetry=None: it takes True or False": lambda: s.check(LOCK, symmetry=None),
    "weights=['A']: it takes a dict (a string: a number)": lambda: s.simulate(LOCK, weights=["A"]),
    "faults={'loss': 0.1}: it takes a string or a list (a string)": lambda: s.check(
        LOCK, faults={"loss": 0.1}
    ),
    "did you mean `max_states`?": lambda: s.check(LOCK, max_state=3),
    "missing a required argument: 'spec'": lambda: s.check(),
    "is bound already": lambda: s.simulate(s.bind(LOCK), "careless"),
    "pass the spec instead": lambda: s.graph(s.bind(LOCK), sizes={"Client": 3}),
    "faults cannot change": lambda: s.explorer(s.bind(LOCK), faults="loss"),
    "is it from another spec": lambda: s.explorer("die_hard", start=s.explorer(LOCK).trace),
    'data["states"]=None': lambda: s.explorer(LOCK).replay({}),
    "cannot write /": lambda: s.simulate(LOCK, traces=2, depth=0, engine="python").save("/"),
    "to=3: it takes a string, a path or an open file": lambda: s.EventLog("n1", 3),
    "it takes the header": lambda: s.EventLog("n1", os.devnull).step(
        "receive", received={"term": 1}
    ),
}


@pytest.mark.parametrize("message", MESSAGES)
def test_messages(message: str) -> None:
    with pytest.raises(s.UsageError) as raised:
        MESSAGES[message]()
    assert message in f"{raised.value.text}; {raised.value.hint}"


def test_other_forms_of_a_value() -> None:
    plain = s.check(LOCK, sizes={"Client": 2}, witnesses=["Held"], engine="python")
    other = s.check(
        PurePath(LOCK),
        sizes={"Client": np.int64(2)},
        witnesses=(name for name in ["Held"]),
        engine="python",
        symmetry=1,
        deadlock=np.True_,
        max_states=1e6,
        time_limit=np.float32(60),
        faults=[],
        watch=None,
        disk=None,
        progress=False,
    )
    assert (other.distinct_states, other.witnesses) == (plain.distinct_states, plain.witnesses)
    assert s.Limits(1000.5, math.inf, np.int64(7)) == s.Limits(1000, None, 7)
    assert (
        s.simulate(s.bind(LOCK), "two", {"Client": 2}, traces=1.0, engine="python").verdict
        == "nothing_found"
    )


def test_faults_as_a_list() -> None:
    listed, text = (
        s.explorer("two_phase_commit", faults=x).instance
        for x in (("stop(TM)", "crash(RM)"), "stop(TM), crash(RM)")
    )
    assert (
        [a.name for a in listed.actions]
        == [a.name for a in text.actions]
        != [a.name for a in s.bind("two_phase_commit").actions]
    )


LONG = "x" * 300
OS_ERRORS: dict[str, tuple[Callable[[], Any], int]] = {
    "the text of a spec": (lambda: s.check(f"---- MODULE {LONG} ----\n===="), errno.ENAMETOOLONG),
    "spec": (lambda: s.load(LONG), errno.ENAMETOOLONG),
    "test": (lambda: s.test(LONG), errno.ENAMETOOLONG),
    "log": (lambda: s.validate(LOCK, LONG), errno.ENAMETOOLONG),
    "history": (lambda: s.linearizable(LONG), errno.ENAMETOOLONG),
    "save": (lambda: s.check(LOCK, save=LOCK / "x"), errno.ENOTDIR),
    "event log": (lambda: s.EventLog("n1", HERE / "nowhere" / "x"), errno.ENOENT),
}


@pytest.mark.parametrize("case", OS_ERRORS)
def test_an_os_error_is_both_a_usage_error_and_an_oserror(case: str) -> None:
    ask, number = OS_ERRORS[case]
    with pytest.raises(s.UsageError) as raised:
        ask()
    for why in (raised.value, pickle.loads(pickle.dumps(raised.value))):
        assert isinstance(why, type(OSError(number, ""))) and why.errno == number
        assert str(why) == why.text == raised.value.text and why.exit == 1


def test_the_command_line_says_the_same(capsys: pytest.CaptureFixture[str]) -> None:
    assert command_line(["check", f"\n---- MODULE {LONG} ----\n===="]) == 1
    assert "this is the text of a spec" in capsys.readouterr().err


@pytest.mark.parametrize("seed", [2**64 - 1, 2**128])
def test_a_seed_may_be_a_hash(seed, tmp_path):
    record = tmp_path / "run.ndjson"
    assert s.simulate("two_phase_commit", traces=2, seed=seed).data()["seed"] == seed
    assert s.run("two_phase_commit", duration=1, seed=seed, record=record).data()["seed"] == seed
    assert s.validate("two_phase_commit", record).verdict == "accept"
    assert s.mutate("two_phase_commit", record, limit=2, seed=seed).data()["seed"] == seed


@pytest.mark.slow
def test_a_time_may_be_any_real_number():
    assert s.check("two_phase_commit", time_limit=Fraction(601, 2)).verdict == "holds"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("huge", [sys.maxsize, 10**30])
def test_a_huge_limit_is_no_limit(huge):
    assert s.check("two_phase_commit", max_states=huge, max_depth=huge, max_memory=huge).exhaustive
    short, long = (
        s.simulate("two_phase_commit", "hasty", seed=1, traces=huge, depth=depth)
        for depth in (1000, huge)
    )
    assert long.verdict == "violated" and long.traces == short.traces


def test_a_spec_may_be_given_as_indented_text() -> None:
    text = """
        protocol p
        var x: 0..1 = 0
        action Flip
            x := 1-x
        invariant Zero: x == 0
    """
    assert s.check(text, engine="python").property == "Zero"
    assert str(s.fmt(text)).startswith("would change <text>")
    with pytest.raises(s.SpecErrors, match="<text>:6"):
        s.load(text.replace("x == 0", "y == 0"))
