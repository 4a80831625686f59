"""`check` with `every` (all violations of an instance) and `watch` (values along a behaviour)."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace

TEXT = """protocol lend

sort Client

var holder: Client? = none
var done: set[Client] = {}

action Take(c: Client)
    require holder == none and c not in done
    holder := c

action Give(c: Client)
    require holder == c
    holder := none
    done += {c}

invariant AtMostOne: len(done) < 2
invariant Free: holder == none
invariant Fine: holder not in done
step Grows: len(done') == len(done)

instance small: Client = 2
"""


@pytest.fixture
def spec(tmp_path: Path) -> Path:
    path = tmp_path / "lend.spec"
    path.write_text(TEXT, encoding="utf-8")
    return path


@pytest.mark.parametrize("engine", ["native", "python"])
def test_every_violation_is_found(spec: Path, engine: str) -> None:
    result = spectrace.check(spec, every=True, engine=engine)
    wrong = [(r.verdict, r.property, len(r.trace)) for r in (result, *result.others)]
    assert wrong == [
        ("violated", "Free", 1),
        ("violated", "Grows", 2),
        ("violated", "AtMostOne", 4),
        ("deadlock", None, 4),
    ]
    assert [r["property"] for r in result.data()["others"]] == ["Grows", "AtMostOne", None]
    text = str(result)
    assert "also violated: AtMostOne (shortest counterexample: 4 steps)" in text
    assert "AtMostOne (line 17) is false" in text and "why each action is disabled" in text


def test_only_the_first_violation_is_reported_by_default(spec: Path) -> None:
    assert spectrace.check(spec).others == ()


def test_values_along_a_behaviour(spec: Path) -> None:
    text = str(
        spectrace.check(spec, every=True, watch=["len(done)", "{c for c in Client if holder == c}"])
    )
    assert "    len(done): 0\n" in text and "     len(done): 1 → 2\n" in text
    assert "{c for c in Client if holder == c}: {} → {Client1}" in text


def test_an_invalid_watched_expression_is_an_error(spec: Path) -> None:
    with pytest.raises(spectrace.Error, match="did you mean `done`"):
        spectrace.check(spec, watch="len(don)")
