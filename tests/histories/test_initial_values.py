"""The initial value of an object: `--initial`, for every key or for one."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from spectrace.cli import run
from spectrace.histories.api import linearizable
from spectrace.histories.commands.linearizable import parse_initial_values


@pytest.fixture
def write(tmp_path: Path) -> Any:
    def made(rows: list[dict[str, Any]]) -> str:
        path = tmp_path / "h.ndjson"
        path.write_text("".join(json.dumps(r) + "\n" for r in rows))
        return str(path)

    return made


def operation(f: str, value: Any, answer: Any, **more: Any) -> list[dict[str, Any]]:
    """The call and the answer of one operation."""
    return [
        {"process": 0, "type": t, "f": f, "value": v, **more}
        for t, v in (("invoke", value), ("ok", answer))
    ]


@pytest.mark.parametrize(
    ("initial", "verdict"),
    [
        ((), "reject"),
        (("0",), "accept"),
        (("0.0",), "accept"),
        (("1",), "reject"),
        (("b=0",), "reject"),
        (("1", "a=0"), "accept"),
    ],
)
def test_the_initial_value_of_a_register(
    write: Any, initial: tuple[str, ...], verdict: str
) -> None:
    file = write(
        [
            *operation("read", None, 0, key="a"),
            *operation("cas", [0, 7], [0, 7], key="a"),
            *operation("read", None, 7, key="a"),
        ]
    )
    assert linearizable(file, None, initial=parse_initial_values(initial)).verdict == verdict


def test_each_key_has_its_own_initial_value(write: Any) -> None:
    file = write(
        [
            *operation("read", None, 3, key=1),
            *operation("read", None, "x y", key=2),
            *operation("read", None, 9, key=3),
        ]
    )
    assert (
        linearizable(
            file, "register", initial=parse_initial_values(("9", "1=3", '2="x y"'))
        ).verdict
        == "accept"
    )
    assert (
        linearizable(file, "register", initial=parse_initial_values(("9", "1=3", "2=x y"))).verdict
        == "accept"
    )
    assert (
        linearizable(
            file, "register", initial=parse_initial_values(("9", "2=3", '1="x y"'))
        ).verdict
        == "reject"
    )


def test_a_text_a_lock_and_a_store(write: Any) -> None:
    text = write([*operation("append", "b", "b"), *operation("get", None, "ab")])
    assert linearizable(text, "append_register").verdict == "reject"
    assert (
        linearizable(text, "append_register", initial=parse_initial_values(("a",))).verdict
        == "accept"
    )
    lock = write(operation("release", None, None))
    assert linearizable(lock, None).verdict == "reject"
    # process 0 holds the lock at first
    assert linearizable(lock, None, initial=parse_initial_values(("0",))).verdict == "accept"
    reads = [["r", "x", None], ["w", "y", 5]]
    store = write(
        [
            *operation("txn", reads, [["r", "x", 10], ["w", "y", 5]]),
            *operation("txn", [["r", "y", None]], [["r", "y", 5]]),
        ]
    )
    assert linearizable(store, None).verdict == "reject"
    assert linearizable(store, None, initial=parse_initial_values(("10",))).verdict == "accept"
    assert linearizable(store, None, initial=parse_initial_values(("x=10",))).verdict == "accept"
    assert linearizable(store, None, initial=parse_initial_values(("y=10",))).verdict == "reject"
    lists = write(
        operation(
            "txn",
            [["append", "x", 3], ["r", "x", None]],
            [["append", "x", 3], ["r", "x", [1, 2, 3]]],
        )
    )
    assert linearizable(lists, None, initial=parse_initial_values(("[1, 2]",))).verdict == "accept"
    assert linearizable(lists, None, initial=parse_initial_values(("[2]",))).verdict == "reject"


def test_a_rejection_suggests_an_initial_value(write: Any, capsys: Any) -> None:
    file = write(operation("read", None, 0))
    assert run(["linearizable", file]) == 14
    assert "say --initial 0" in capsys.readouterr().out
    assert run(["linearizable", file, "--initial", "0"]) == 0
    assert (
        run(
            [
                "linearizable",
                write(
                    [
                        *operation("write", 1, 1),
                        *operation("write", 2, 2),
                        *operation("read", None, 1),
                    ]
                ),
            ]
        )
        == 14
    )
    # the stale value comes from a write, so there is no such hint
    assert "--initial" not in capsys.readouterr().out


def test_invalid_initial_values(write: Any, capsys: Any) -> None:
    file = write(operation("read", None, 0))
    assert run(["linearizable", file, "--initial", "0", "--initial", "1"]) == 1
    assert (
        run(
            [
                "linearizable",
                write(operation("get", None, "a")),
                "--object",
                "append_register",
                "--initial",
                "true",
            ]
        )
        == 1
    )
    assert "Traceback" not in capsys.readouterr().err
