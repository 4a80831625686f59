"""Selects the guards that were added or changed since a commit.

The name of a condition has its file, its function and its text. So a guard is new if the commit has
no condition of that name, however the lines around it have moved.
"""

from __future__ import annotations

import ast
import subprocess
from collections.abc import Sequence
from pathlib import Path

from guards.conditions import name_conditions
from guards.rule import Mutant


def select_changed(mutants: Sequence[Mutant], commit: str, root: Path) -> list[Mutant]:
    def run_git(*words: str) -> bytes:
        return subprocess.check_output(["git", *words], cwd=root)

    old_files = run_git("ls-tree", "-r", "--name-only", commit).decode().splitlines()
    old_names: set[str] = set()
    for file in {mutant.file for mutant in mutants}.intersection(old_files):
        tree = ast.parse(run_git("show", f"{commit}:{file}"))
        old_names.update(name_conditions(tree, file).values())
    return [mutant for mutant in mutants if mutant.condition not in old_names]
