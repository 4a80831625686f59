"""The script that mutates conditions, on a small project and on spectrace."""

from __future__ import annotations

import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from guards.changes import find_new_mutants, list_old_tests
from guards.rule import Mutant, find_mutants, is_exempt, is_in_share

TESTS = Path(__file__).parent.parent

JUDGE = """
def judge(is_wrong, is_late, is_empty, is_odd):
    if is_wrong or is_late:
        return "reject"
    if is_empty:
        return "inconclusive"
    if is_odd:
        return "unknown"
    return "accept"
"""
TESTS_OF_JUDGE = """
from judge import judge

def test_wrong():
    assert judge(True, False, False, False) == "reject"

def test_late():
    assert judge(False, True, False, False) != "unknown"

def test_empty():
    judge(False, False, True, False)
"""
CAMPAIGN = """
from pathlib import Path
import pytest
from guards.campaign import Campaign, Limits
from guards.conditions import install_switches
from guards.rule import find_mutants

path = Path("judge.py").resolve()
mutants = [mutant for mutant in find_mutants(path, "judge.py") if not mutant.value]
install_switches({path: "judge.py"}, {mutant.condition for mutant in mutants})
campaign = Campaign(mutants, Path.cwd(), Limits(60.0, 600.0), lambda _: None)
pytest.main(["--disable-plugin-autoload", "--assert=plain", "test_judge.py"], [campaign])
print(*map(campaign.find_state, mutants), *sorted(campaign.find_killers().values()))
"""


@pytest.mark.parametrize(
    ("body", "changes"),
    [
        ("if a: go()", ["a -> True", "a -> False"]),
        ("if a or not b: go()", ["a or not b -> True", "a -> False", "b -> True"]),
        ("return 1 if a and b else 2", ["a -> True", "b -> True", "a and b -> False"]),
        (
            "if a or (b and c): go()",
            ["b -> True", "c -> True", "a -> False", "b and c -> False"],
        ),
        ("return [x for x in xs if x.ok]", ["x.ok -> True", "x.ok -> False"]),
        ("found = a and b < c", ["a -> True", "b < c -> True", "a and b < c -> False"]),
        (
            "if any(x.a or x.is_b for x in xs): go()",
            [
                "any((x.a or x.is_b for x in xs)) -> True",
                "any((x.a or x.is_b for x in xs)) -> False",
                "x.a or x.is_b -> True",
                "x.a -> False",
                "x.is_b -> False",
            ],
        ),
        ("while a < b: go()", ["a < b -> True", "a < b -> False"]),
        ("while True: go()", []),
        ("def g() -> bool: return a == b", ["a == b -> True", "a == b -> False"]),
        ("def g() -> Term: return a == b", []),
        ("return name or default", []),
        ("assert a and b < c", []),
    ],
)
def test_each_condition_is_forced_and_each_operand_is_dropped(body, changes, tmp_path) -> None:
    path = tmp_path / "module.py"
    path.write_text("def f():\n" + textwrap.indent(body, "    "))
    assert [x.name.partition(": ")[2] for x in find_mutants(path, "module.py")] == changes


def test_only_new_and_changed_conditions_are_taken_since_a_commit(tmp_path: Path) -> None:
    def run_git(*words: str) -> None:
        subprocess.run(["git", *words], cwd=tmp_path, check=True, capture_output=True)

    (tmp_path / "judge.py").write_text(JUDGE)
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests" / "test_judge.py").write_text(TESTS_OF_JUDGE)
    run_git("init")
    run_git("add", ".")
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    run_git(*identity, "commit", "--no-gpg-sign", "-m", "first")
    (tmp_path / "judge.py").unlink()
    (tmp_path / "moved.py").write_text("import os\n" + JUDGE.replace("if is_odd", "if is_even"))
    run_git("add", ".")
    changed = [mutant.name for mutant in find_new_mutants("HEAD", tmp_path, ["."])]
    assert changed == ["moved.py judge: is_even -> True", "moved.py judge: is_even -> False"]
    assert list_old_tests("HEAD", tmp_path) == {"test_wrong", "test_late", "test_empty"}


@pytest.mark.parametrize(
    ("key", "count"),
    [("*", 0), ("judge", 0), ("judge: is_odd", 2), ("judge: is_odd -> True", 1)],
)
def test_only_a_condition_or_a_mutant_can_be_exempt(key, count, tmp_path):
    (tmp_path / "judge.py").write_text(JUDGE)
    exemptions = {"judge.py": {key: "It only saves time."}}
    mutants = find_mutants(tmp_path / "judge.py", "judge.py")
    assert sum(is_exempt(mutant, exemptions) for mutant in mutants) == count


def test_the_share_depends_on_the_seed_and_not_on_lines() -> None:
    def draw(seed: str, line: int) -> set[int]:
        mutants = {i: Mutant("a.py", line, f"a.py f: x == {i}", True) for i in range(1000)}
        return {i for i, mutant in mutants.items() if is_in_share(mutant, 10, seed)}

    assert 70 < len(draw("first", 1)) < 130
    assert draw("first", 1) == draw("first", 2) != draw("second", 1)


@pytest.mark.slow
def test_a_campaign_finds_survivors_and_continues_with_new_tests(tmp_path: Path) -> None:
    def run_campaign(tests: str) -> list[str]:
        (tmp_path / "test_judge.py").write_text(tests)
        script = f"import sys; sys.path.append({str(TESTS)!r})\n{CAMPAIGN}"
        output = subprocess.check_output([sys.executable, "-c", script], cwd=tmp_path, text=True)
        return output.splitlines()[-1].split()

    (tmp_path / "judge.py").write_text(JUDGE)
    wrong, odd = "test_judge.py::test_wrong", "test_judge.py::test_odd"
    assert run_campaign(TESTS_OF_JUDGE) == ["killed", "survived", "survived", "unreached", wrong]
    trials = (tmp_path / "trials.jsonl").read_text().splitlines()

    better = "def test_odd():\n    assert judge(False, False, False, True) == 'unknown'\n"
    states = ["killed", "survived", "survived", "killed"]
    assert run_campaign(TESTS_OF_JUDGE + better) == [*states, odd, wrong]
    new_trials = (tmp_path / "trials.jsonl").read_text().splitlines()[len(trials) :]
    assert len(new_trials) == 2  # with the mutant, and without it
    assert (tmp_path / "judge.py").read_text() == JUDGE
