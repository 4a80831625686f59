"""The extension for VS Code: its grammar has the keywords of the parser, and its tests pass."""

from __future__ import annotations

import json
import os
import runpy
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
from called import REPO, command, environment

from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.core.spec.language.parsing.lalr import parser
from spectrace.core.spec.language.resolve import NETWORKS

FOLDER = REPO / "editors" / "vscode"
# names to the parser, but highlighted as keywords by context
NAMED = {"bool", "int", *NETWORKS, *COUNTS, *FAULTS, *VERDICTS}


def test_the_grammar_is_up_to_date() -> None:
    script = runpy.run_path(str(REPO / "editors" / "grammar.py"))
    assert script["FILE"].read_text(encoding="utf-8") == script["text"](), (
        "run: python editors/grammar.py"
    )


def words(text: str) -> list[dict[str, Any]]:
    """The words of a spec and whether they are keywords, as the parser reads them."""
    matches = []
    lines = text.splitlines()
    for t in parser().parse_interactive(text, start="start").iter_parse():
        # a parameter may be called `asks`
        setting = t.type != "NAME" and lines[t.line - 1][t.end_column - 1 :].startswith(" =")
        if str(t).isidentifier() and t not in NAMED and not setting:
            matches.append(
                {
                    "line": t.line - 1,
                    "column": t.column - 1,
                    "word": str(t),
                    "keyword": t.type != "NAME",
                }
            )
    return matches


@pytest.mark.slow
@pytest.mark.skipif(
    not shutil.which("npm") or not (FOLDER / "node_modules").is_dir(),
    reason="npm ci in editors/vscode",
)
def test_the_extension(tmp_path: Path) -> None:
    specs = [
        {"name": name, "text": path.read_text(encoding="utf-8")}
        for name, path in shipped_specs().items()
    ]
    file = tmp_path / "tokens.json"
    file.write_text(json.dumps([{**spec, "words": words(spec["text"])} for spec in specs]))
    given = {"SPECTRACE_TOKENS": str(file), "SPECTRACE_SERVER": json.dumps(command("lsp"))}
    done = subprocess.run(
        ["npm", "test"],
        timeout=300,
        cwd=FOLDER,
        env={**os.environ, **environment(), **given},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
