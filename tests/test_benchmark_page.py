"""The benchmarks stay short, and their front page and the README give the stored results."""

from __future__ import annotations

import json
import re
import runpy
from pathlib import Path

import pytest

FOLDER = Path(__file__).parent.parent / "benchmarks"
PAGE = runpy.run_path(str(FOLDER / "overview_page.py"))


def test_the_figures_are_those_of_the_stored_results() -> None:
    results = json.loads((FOLDER / "overview.json").read_text(encoding="utf-8"))
    for file, text in PAGE["generate_files"](results).items():
        assert file.read_text(encoding="utf-8") == text, "run: python benchmarks/overview_page.py"
    page = (FOLDER / "README.md").read_text(encoding="utf-8")
    assert {block[2] for block in PAGE["BLOCK"].finditer(page)} == set(PAGE["make_blocks"](results))
    assert PAGE["README_LINE"].search((FOLDER.parent / "README.md").read_text(encoding="utf-8"))
    assert len(page.split()) <= 1500
    assert len(PAGE["select_long"](results["models"])) >= 10


def test_the_pages_are_few_and_short() -> None:
    texts = [page.read_text(encoding="utf-8") for page in FOLDER.rglob("*.md")]
    assert len(texts) <= 7
    assert sum(len(text.split()) for text in texts) <= 6000


def test_the_menu_has_exactly_these_pages() -> None:
    menu = (FOLDER.parent / "mkdocs.yml").read_text(encoding="utf-8")
    listed = {FOLDER / name for name in re.findall(r"benchmarks/(\S+\.md)", menu)}
    assert listed == set(FOLDER.rglob("*.md"))


@pytest.mark.parametrize("failure", [{"verdict": "unknown"}, {"distinct": 6}])
def test_our_failure_lowers_the_median_and_a_short_model_does_not_count(failure) -> None:
    ours = {"verdict": "success", "distinct": 7, "wall": 2}
    models = {
        "passed": {"spectrace": ours, "tlc": ours | {"wall": 60}},
        "failed": {"spectrace": ours | failure, "tlc": ours | {"wall": 60}},
        "short": {"spectrace": ours, "tlc": ours | {"wall": 4}},
    }
    assert PAGE["summarise_ratios"](PAGE["select_long"](models), "wall") == ("15", "0.00 to 30")
