"""The script that mutates conditions, on a small project and on spectrace."""

from __future__ import annotations

import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from guards.changes import find_new_mutants, list_old_tests
from guards.rule import find_mutants, is_exempt, read_exemptions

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
print(*map(campaign.find_state, mutants))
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
    [("*", 7), ("judge", 7), ("judge: is_odd", 2), ("judge: is_odd -> True", 1), ("other", 0)],
)
def test_an_exemption_names_a_file_a_function_a_condition_or_a_mutant(key, count, tmp_path):
    (tmp_path / "judge.py").write_text(JUDGE)
    (tmp_path / "part.toml").write_text(f'["judge.py"]\n"{key}" = "It only saves time."\n')
    mutants = find_mutants(tmp_path / "judge.py", "judge.py")
    assert sum(is_exempt(mutant, read_exemptions(tmp_path)) for mutant in mutants) == count


@pytest.mark.slow
def test_a_campaign_finds_survivors_and_continues_with_new_tests(tmp_path: Path) -> None:
    def run_campaign(tests: str) -> list[str]:
        (tmp_path / "test_judge.py").write_text(tests)
        script = f"import sys; sys.path.append({str(TESTS)!r})\n{CAMPAIGN}"
        output = subprocess.check_output([sys.executable, "-c", script], cwd=tmp_path, text=True)
        return output.splitlines()[-1].split()

    (tmp_path / "judge.py").write_text(JUDGE)
    assert run_campaign(TESTS_OF_JUDGE) == ["killed", "survived", "survived", "unreached"]
    trials = (tmp_path / "trials.jsonl").read_text().splitlines()

    better = "def test_odd():\n    assert judge(False, False, False, True) == 'unknown'\n"
    assert run_campaign(TESTS_OF_JUDGE + better) == ["killed", "survived", "survived", "killed"]
    new_trials = (tmp_path / "trials.jsonl").read_text().splitlines()[len(trials) :]
    assert len(new_trials) == 2  # with the mutant, and without it
    assert (tmp_path / "judge.py").read_text() == JUDGE


@pytest.mark.long(reason="it measures the tests, by running them once for each mutant")
def test_the_script_runs_on_spectrace(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SPECTRACE_SHARE", raising=False)  # the script needs all of these tests
    options = ["--since", "2e5692fb", "--only", r"proofs/api\.py", "--output", tmp_path]
    tests = TESTS / "proofs" / "test_proof_requests.py"
    command = [sys.executable, TESTS / "run_guards.py", *options, tests]
    done = subprocess.run(command, capture_output=True, text=True, cwd=TESTS.parent)
    assert "killed" in done.stdout, done.stdout + done.stderr
    assert '"failed"' in (tmp_path / "trials.jsonl").read_text()
