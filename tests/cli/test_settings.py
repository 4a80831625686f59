"""Parsing of flag values, finding specs by name, and what `load` and `check` of the library return
and raise.
"""

from __future__ import annotations

import re

import pytest

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.spec.language.settings import parse_duration, parse_memory


@pytest.mark.parametrize(
    ("text", "n"),
    [
        ("1000", 1000),
        ("4K", 4096),
        ("500M", 500 << 20),
        ("4G", 4 << 30),
        ("1.5GiB", 3 << 29),
        ("2 gb", 2 << 30),
    ],
)
def test_memory(text, n):
    assert parse_memory(text) == n


@pytest.mark.parametrize(
    ("text", "s"),
    [
        ("30", 30),
        ("30s", 30),
        ("2m", 120),
        ("1h", 3600),
        ("200ms", 0.2),
        ("1h30m", 5400),
        ("1.5m", 90),
    ],
)
def test_duration(text, s):
    assert parse_duration(text) == s


@pytest.mark.parametrize("text", ["", "G", "-1G", "4X", "4 4", "0", "1e9"])
def test_not_memory(text):
    with pytest.raises(UsageError):
        parse_memory(text)


@pytest.mark.parametrize("text", ["", "s", "-1s", "4x", "0s", "1h x", "5 5"])
def test_not_a_duration(text):
    with pytest.raises(UsageError):
        parse_duration(text)


def test_shipped_specs_go_by_the_name_of_their_folder(tmp_path, monkeypatch):
    for name in ("paxos/paxos", "paxos/naive", "lock/lock"):
        file = tmp_path / "specs" / f"{name}.spec"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("protocol p\n")
    monkeypatch.setattr(spec_files, "HERE", tmp_path)  # as inside a wheel
    assert set(spec_files.shipped_specs()) == {"paxos", "paxos/naive", "lock"}
    assert spec_files.read("paxos/naive").text == "protocol p\n"
    with pytest.raises(UsageError) as found:
        spec_files.find("naiv")
    assert found.value.hint == "did you mean `naive`?"


def test_a_checkout_ships_its_specs():
    assert "two_phase_commit" in spec_files.shipped_specs()


def test_a_file_takes_precedence_over_a_shipped_name(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "two_phase_commit").write_text("protocol mine\n")
    assert spec_files.read("two_phase_commit").text == "protocol mine\n"


@pytest.mark.slow
def test_load_check_and_errors_of_the_library(tmp_path):
    import spectrace

    model = spectrace.load("two_phase_commit")
    result = spectrace.check(model, sizes={"RM": 4}, symmetry=False, max_depth=50, engine="python")
    assert result.verdict is spectrace.Verdict.HOLDS and result.exhaustive
    assert (
        result.distinct_states
        == spectrace.check(model, sizes={"RM": 4}, symmetry=False).distinct_states
    )
    with pytest.raises(spectrace.UsageError):
        spectrace.load(tmp_path / "nowhere.spec")
    with pytest.raises(spectrace.BindError):
        spectrace.bind(model, "no such instance")
    with pytest.raises(AttributeError):
        _ = spectrace.no_such_thing


def test_str_of_a_result_is_what_check_prints(cli):
    from spectrace import check

    result = check("lock.spec", "careless")
    told, printed = (
        re.sub(r"(?m)^  .* s: compiled.*$", "", text)
        for text in (str(result), cli("check", "lock.spec", "-i", "careless").out)
    )
    assert told.strip() == printed.strip()
    assert [step.action for step in result.trace] and all(
        step.chosen == dict(step.choices) for step in result.trace
    )


@pytest.mark.parametrize("engine", ["native", "python"])
def test_choices_have_the_names_of_the_spec(tmp_path, engine):
    import spectrace

    text = """protocol p
sort N
var x: 0..9 = 0
action A(n: N, k: 0..1)
    choose m in {4, 5} where m > 4
    x := m + k
invariant Small: x < 6
instance two: N = 2
"""
    (tmp_path / "p.spec").write_text(text)
    (step,) = spectrace.check(tmp_path / "p.spec", engine=engine).trace
    assert [n for n, _ in step.choices] == ["n", "k", "m"] and (
        step.chosen["k"],
        step.chosen["m"],
    ) == (1, 5)
    assert "#" not in repr(step)
