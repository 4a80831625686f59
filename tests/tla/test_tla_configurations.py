"""Whole checks whose verdict depends on how modules and configurations are read."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from tla_text import module_text, value_of

import spectrace
from spectrace.core.base.errors import AssumptionFails, BindError
from spectrace.core.base.exits import Exit

COUNTER = "VARIABLE n\nInit == n = 0\nNext == n < 4 /\\ n' = n + 1\n"
BEHAVIOR = "INIT Init NEXT Next CHECK_DEADLOCK FALSE "


def write(folder: Path, body: str, config: str, extends: str = "Integers") -> Path:
    (folder / "Test.cfg").write_text(config)
    (folder / "Test.tla").write_text(module_text(body, extends), encoding="utf-8")
    return folder / "Test.tla"


@pytest.mark.parametrize(
    ("imports", "replacement", "is_reached"),
    [
        ("EXTENDS Integers", "Int <- Few", True),
        ("INSTANCE Integers", "Int <- Few", True),
        ("LOCAL INSTANCE Integers", "Int <- Few", False),
        ("LOCAL INSTANCE Integers", "Int <- [Whole] Few", True),
        ("LOCAL INSTANCE Integers", "Int <- [Integers] Few", True),
    ],
)
def test_reach_of_a_replacement(
    imports: str, replacement: str, is_reached: bool, tmp_path: Path
) -> None:
    whole = f"---- MODULE Whole ----\n{imports}\nIsWhole(k) == k \\in Int\n===="
    (tmp_path / "Whole.tla").write_text(whole)
    body = COUNTER + "Few == {0, 1}\nInv == IsWhole(n)"
    path = write(
        tmp_path, body, f"{BEHAVIOR} INVARIANT Inv CONSTANT {replacement}", "Integers, Whole"
    )
    assert spectrace.check(path).exit == (12 if is_reached else 0)


@pytest.mark.verdict
@pytest.mark.parametrize(
    "config",
    [
        "INIT Nothing NEXT Next INVARIANT Never",
        "INIT Nothing NEXT Next PROPERTY Never",
        "INIT Never NEXT Next",
        "INIT Init NEXT Never",
        "INIT Init NEXT Next CONSTRAINT Never",
        "INIT Init NEXT Next ACTION_CONSTRAINT Never",
        "SPECIFICATION Spec",
    ],
)
def test_a_false_constant_never_holds(config: str, tmp_path: Path) -> None:
    body = COUNTER + "Never == 2 < 1\nNothing == n \\in {}\nSpec == Never /\\ [][Next]_n"
    with pytest.raises(BindError, match="is FALSE, whatever the state"):
        spectrace.check(write(tmp_path, body, f"{config} CHECK_DEADLOCK FALSE"))


@pytest.mark.parametrize(("claim", "code"), [("1 = 2", Exit.ASSUMPTION), ("1 % 0 = 2", Exit.FAULT)])
def test_exit_code_of_an_assumption(claim: str, code: int, tmp_path: Path) -> None:
    with pytest.raises(AssumptionFails) as raised:
        spectrace.check(write(tmp_path, f"ASSUME {claim}", ""))
    assert raised.value.exit == code


@pytest.mark.parametrize("binder", ["CHOOSE", r"\A"], ids=["choice", "quantifier"])
def test_a_model_value_is_advised_only_for_a_choice(binder: str, tmp_path: Path) -> None:
    body = f"VARIABLE x\nOther == {binder} v : v # 1\nInit == x = Other\nNext == x' = x"
    result = spectrace.check(write(tmp_path, body, "INIT Init NEXT Next"), engine="python")
    assert result.exit == 75 and "without a set" in result.message
    assert ("`CONSTANT Other = Other`" in result.message) == (binder == "CHOOSE")


def test_realtime_declares_now(tmp_path: Path) -> None:
    body = "Init == now = 5\nNext == now' = 11 - now\nTimely == RTBound(Next, now, 1, 2)"
    assert spectrace.check(write(tmp_path, body, BEHAVIOR, "RealTime")).distinct_states == 2


@pytest.mark.parametrize(
    ("before", "width"),
    [
        ("(* 🙂🙂 *)", 10),
        ('"🙂" = "" \\/', 12),
        ("(* 漢 *)", 7),
        ("(*🙂🙂*)\t", 16),
        ('"\t" = "" \\/', 17),
    ],
)
def test_bullets_are_aligned_as_in_sany(before: str, width: int) -> None:
    """If the second bullet is taken for an infix operator, it is a part of the implication."""
    assert not value_of(f"\n{before}/\\ FALSE => TRUE\n{' ' * width}/\\ FALSE")


@pytest.mark.slow
def test_a_long_line_keeps_its_lists() -> None:
    numbers = ", ".join(map(str, range(2000)))
    first = f"  \\/ Cardinality({{{numbers}}}) = 2000 /\\ IF {{{numbers}}} = {{}} THEN TRUE ELSE "
    text = f"\n{first}/\\ FALSE => TRUE\n{' ' * len(first)}/\\ FALSE\n  \\/ "
    assert not value_of(text + "FALSE")
    assert value_of(text + "TRUE")


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="other systems ignore this limit")
@pytest.mark.parametrize("kilobytes", [4_000_000, 2_000_000])
def test_limited_address_space(kilobytes: int, tmp_path: Path) -> None:
    command = [sys.executable, "-m", "spectrace", "check", write(tmp_path, COUNTER, BEHAVIOR)]
    shell = ["sh", "-c", f'ulimit -v {kilobytes}; OPENBLAS_NUM_THREADS=1 exec "$@"', "sh"]
    done = subprocess.run(
        [*shell, *command, "--engine", "compiled"], capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr
