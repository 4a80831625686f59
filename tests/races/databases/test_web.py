"""Runs pytest on the files of the guide to web applications, before and after its fixes.

`web_project/` has the rest of the Django project, and further set-ups of each framework.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from called import REPO
from code_blocks import read_blocks, write_files

pytestmark = pytest.mark.slow

GUIDE = REPO / "docs" / "how-to" / "drive-web.md"
PROJECT = Path(__file__).with_name("web_project")
SET_UPS = 17
SCHEDULES = 12  # for each fix


def run_project(folder: Path, url: str, is_fixed: bool, *options: str) -> dict[str, dict]:
    for module in ("fastapi", "flask_sqlalchemy", "pytest_django", "pytest_cov"):
        pytest.importorskip(module)
    shutil.copytree(PROJECT, folder)
    (folder / "results").mkdir()
    write_files(GUIDE, folder, applies_diffs=is_fixed)
    environment = os.environ | {
        "DATABASE_URL": url.replace("postgresql:", "postgresql+psycopg:"),
        "FIXED": str(SCHEDULES) if is_fixed else "",
    }
    command = [sys.executable, "-m", "pytest", "-precording", "--ds=theatre.settings", "--tb=short"]
    command += ["--show-capture=no", "-o", "python_files=test_*.py variants.py", *options]
    done = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, timeout=500
    )
    print(done.stdout, done.stderr)
    results = {file.stem: json.loads(file.read_text()) for file in folder.glob("results/*")}
    counts = re.findall(r"(\d+) (?:passed|error)", done.stdout.splitlines()[-1])
    assert sum(map(int, counts)) == sum(x["verdict"] == "accept" for x in results.values())
    return results


def test_each_race_is_shown_also_with_coverage_and_xdist(tmp_path, postgresql) -> None:
    results = run_project(tmp_path / "plain", postgresql, False)
    django, sqlalchemy = (results.pop(f"test_refused_{x}") for x in ("django", "sqlalchemy"))
    line = int(re.match(r"variants.py:(\d+): .*\n.*transaction=True", django["text"])[1])
    assert (PROJECT / "variants.py").read_text().splitlines()[line - 1] == "@pytest.mark.django_db"
    assert re.search(r"at variants.py:\d+ in a transaction .* share it", sqlalchemy["text"])
    assert "share one `Session`" in results.pop("test_refused_session")["text"]

    assert len(results) == SET_UPS
    for name, result in results.items():
        assert result["verdict"] == "reject", name
        assert result["failure"]["actual"].count("200") == 2, name
        assert result["schedules"] <= SCHEDULES, name  # else the test of its fix says little
        for thread in ("thread 1", "thread 2"):
            steps = [x for x in result["lanes"] if x["thread"] == thread]
            of_view = {x["text"].split()[0] for x in steps if " in book" in (x["source"] or "")}
            assert {"SELECT", "UPDATE"} <= of_view, name
            assert sum(x["text"].startswith("UPDATE") for x in steps) == 1, name
            assert any(re.fullmatch("POST /.*/book", x["text"]) for x in steps), name
        assert not re.search("acquire|background", result["text"]), name
    (schedule,) = read_blocks(GUIDE, "text")
    assert schedule.text in results["test_fastapi"]["text"]

    some = "test_httpx or entered_before or async_view or async_client"
    covered = run_project(tmp_path / "covered", postgresql, False, "--cov=.", "-n1", "-k", some)
    assert len(covered) == 7
    for name, result in covered.items():
        for key in ("verdict", "schedules", "lanes"):
            assert result[key] == results[name][key], name


def test_each_fix_is_accepted(tmp_path, postgresql) -> None:
    results = run_project(tmp_path / "fixed", postgresql, True, "-k", "not refused")
    assert len(results) == SET_UPS
    for name, result in results.items():
        assert (result["verdict"], result["warnings"]) == ("accept", []), name
