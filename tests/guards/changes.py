"""Finds the mutants of the conditions that were added or changed since a commit.

A condition is new if no changed file had its text in a function of the same name. So it stays old
when the lines around it move, or its function goes to another class or file.
"""

from __future__ import annotations

import ast
import subprocess
from pathlib import Path

from guards.conditions import name_conditions
from guards.rule import Mutant, find_mutants


def find_new_mutants(commit: str, root: Path, folders: list[str]) -> list[Mutant]:
    def list_changed(excluded_status: str) -> list[str]:
        options = ["--name-only", "--no-renames", f"--diff-filter={excluded_status}"]
        files = _run_git(root, "diff", *options, commit, "--", *folders).splitlines()
        return [file for file in files if file.endswith(".py")]

    old = set()
    for file in list_changed("a"):
        tree = ast.parse(_run_git(root, "show", f"{commit}:{file}"))
        old.update(map(_drop_place, name_conditions(tree, file).values()))
    mutants = [mutant for file in list_changed("d") for mutant in find_mutants(root / file, file)]
    return [mutant for mutant in mutants if _drop_place(mutant.condition) not in old]


def list_old_tests(commit: str, root: Path) -> set[str]:
    """The names of the test functions that the commit has."""
    lines = _run_git(root, "grep", "-hoE", "def test_[A-Za-z_0-9]+", commit, "--", "tests")
    return {line.removeprefix("def ") for line in lines.splitlines()}


def _run_git(root: Path, *words: str) -> str:
    return subprocess.check_output(["git", *words], cwd=root, encoding="utf-8")


def _drop_place(name: str) -> tuple[str, str]:
    place, _, text = name.partition(": ")
    return place.split()[-1].rpartition(".")[2].lstrip("_"), text
