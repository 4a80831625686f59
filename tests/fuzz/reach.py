"""Lists the branches of the front end that were not taken: `python reach.py coverage.json`.

A branch *reports an error* if it leads straight to a `raise` or a report, or lies in a function that
only words or makes one. Such branches are left out, since the random specs are valid.
"""

from __future__ import annotations

import ast
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

FOLDERS = ("rules", "actions", "instantiate")
REPORTING = re.compile(
    r"(^|_)(error|warning|warn|unknown|reject|refuse|report|recover|placeholder|hint|explain)(_|$)"
)


def list_branches(report: Path) -> Iterator[tuple[str, int, int, bool]]:
    """From a JSON report of coverage.py: file, line, next line, and whether the branch was taken."""
    for name, file in json.loads(report.read_text(encoding="utf-8"))["files"].items():
        if Path(name).parent.name not in FOLDERS:
            continue
        reporting = _find_reporting_lines(ast.parse(Path(name).read_text(encoding="utf-8")))
        for key in ("executed_branches", "missing_branches"):
            for line, target in file[key]:
                if not reporting & {line, target}:
                    yield name, line, target, key == "executed_branches"


def _find_reporting_lines(tree: ast.Module) -> set[int]:
    reporting = []
    for node in ast.walk(tree):
        if isinstance(node, ast.FunctionDef) and REPORTING.search(node.name):
            reporting.append(node)
        for block in (getattr(node, part, None) for part in ("body", "orelse")):
            if isinstance(block, list):
                reporting += [x for i, x in enumerate(block) if _must_report(block[i:])]
    return {line for node in reporting for line in range(node.lineno, node.end_lineno + 1)}


def _must_report(block: list[ast.stmt]) -> bool:
    """Does every way through these statements report an error?"""
    for position, statement in enumerate(block):
        match statement:
            case ast.Raise():
                return True
            case ast.Expr(ast.Call(f)) | ast.Return(ast.Call(f)) if _is_report(f):
                return True
            case ast.If(_, then, otherwise):
                rest = block[position + 1 :]
                return _must_report(then + rest) and _must_report(otherwise + rest)
        if any(isinstance(x, ast.Return | ast.Continue | ast.Break) for x in ast.walk(statement)):
            return False
    return False


def _is_report(function: ast.expr) -> bool:
    """Functions such as `warn_of_duplicates` only look whether there is something to report."""
    owner, _, name = ast.unparse(function).rpartition(".")
    return bool(owner == "report" or REPORTING.search(name)) and "warn_" not in name


if __name__ == "__main__":
    branches = list(list_branches(Path(sys.argv[1])))
    missed = [f"{name}:{line} -> {target}" for name, line, target, taken in branches if not taken]
    print(*missed, sep="\n")
    print(f"{1 - len(missed) / len(branches):.1%} of {len(branches):,} branches were taken")
