"""The script that disables guards, on a small project and on spectrace."""

from __future__ import annotations

import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from guards.changes import select_changed
from guards.rule import find_mutants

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
mutants = find_mutants(path, "judge.py")
install_switches({path: "judge.py"}, {mutant.condition for mutant in mutants})
campaign = Campaign(mutants, Path.cwd(), Limits(60.0, 600.0), lambda _: None)
pytest.main(["--disable-plugin-autoload", "--assert=plain", "test_judge.py"], [campaign])
print(*map(campaign.find_state, mutants))
"""


def list_changes(folder: Path, body: str, file: str = "part/any.py") -> list[str]:
    """The mutants of a predicate with this body."""
    path = folder / "module.py"
    path.write_text("def f() -> bool:\n" + textwrap.indent(body, "    "))
    return [mutant.name.partition(": ")[2] for mutant in find_mutants(path, file)]


@pytest.mark.parametrize(
    ("body", "changes"),
    [
        ("if a or not b: return Verdict.UNKNOWN", ["a -> False", "b -> True"]),
        ("if a and b: raise Disagreement()", ["a and b -> False"]),
        ("if a and b: return Verdict.HOLDS", ["a -> True", "b -> True"]),
        ("if a: pass\nelse: result.stopped_by = why", ["a -> True"]),
        ("return 'accept' if a else 'reject'", ["a -> True"]),
        ("if a: return []\nreturn [NotChecked()]", ["a -> True"]),
        ("return [NotChecked(x) for x in xs if x.is_unused]", ["x.is_unused -> False"]),
        ("if a: account.use(Unchecked.FIELD, name)", ["a -> True"]),
        ("if a:\n    if b: return 'reject'", ["b -> False"]),
        ("if a: print(verdict == 'reject')", []),
        ("if a: raise UsageError()", []),
        ("for x in xs:\n    if a: continue", []),
    ],
)
def test_guards_that_withhold_a_pass(body: str, changes: list[str], tmp_path: Path) -> None:
    assert list_changes(tmp_path, body) == changes


@pytest.mark.parametrize(
    ("body", "changes"),
    [
        ("for x in xs:\n    if a and b: continue", ["a -> True", "b -> True"]),
        ("if a or b: return None", ["a -> False", "b -> False"]),
        ("if a: reads.add(x)", ["a -> False"]),
        ("return a and not b", ["a -> True", "b -> False"]),
    ],
)
def test_guards_that_prune(body: str, changes: list[str], tmp_path: Path) -> None:
    assert list_changes(tmp_path, body, "part/footprints.py") == changes


def test_only_new_and_changed_guards_are_taken_since_a_commit(tmp_path: Path) -> None:
    (tmp_path / "judge.py").write_text(JUDGE)
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    for words in (["init"], ["add", "."], [*identity, "commit", "--no-gpg-sign", "-m", "first"]):
        subprocess.run(["git", *words], cwd=tmp_path, check=True, capture_output=True)
    (tmp_path / "judge.py").write_text("import os\n" + JUDGE.replace("if is_odd", "if is_even"))
    (tmp_path / "new.py").write_text("def f(a):\n    if a:\n        return 'reject'\n")
    mutants = [x for name in ("judge.py", "new.py") for x in find_mutants(tmp_path / name, name)]
    changed = [mutant.name for mutant in select_changed(mutants, "HEAD", tmp_path)]
    assert changed == ["judge.py judge: is_even -> False", "new.py f: a -> False"]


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


@pytest.mark.long(reason="it measures the tests, by running them once for each guard")
@pytest.mark.parametrize(
    ("modules", "tests"),
    [(r"spectrace/proofs/induction\.py", "proofs/test_proof_requests.py")],
)
def test_the_tests_catch_every_mutant(
    modules: str, tests: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("SPECTRACE_SHARE", raising=False)  # the script needs all of these tests
    options = ["--only", modules, "--each", "600", "--output", tmp_path]
    command = [sys.executable, TESTS / "run_guards.py", *options, TESTS / tests]
    done = subprocess.run(command, capture_output=True, text=True, cwd=TESTS.parent)
    assert done.returncode == 0, done.stdout + done.stderr
    assert '"failed"' in (tmp_path / "trials.jsonl").read_text()
