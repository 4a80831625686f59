"""The outputs of a sweep: text, CSV, JSON, Parquet, plots and a page."""

from __future__ import annotations

import csv
import io
import json
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

import spectrace
from spectrace.experiments.sweeps.plan import read_plan
from spectrace.experiments.sweeps.plots import _format_power, draw
from spectrace.experiments.sweeps.result import Sweep
from spectrace.experiments.sweeps.series import collect_series

FORMULA = '=HYPERLINK("http://a")'
MARKUP = "<script>alert(1)</script> & $x^2$"
RUN = {"spec": "two_phase_commit", "sizes": {"RM": "1..3"}, "repeat": 2, "symmetry": [True, False]}
PLOTS = [
    {"name": "lines", "x": "RM", "y": ["states", "orbits"], "log": "y", "title": MARKUP},
    {"name": "bars", "kind": "bar", "x": "RM", "y": "explore_seconds", "where": {"symmetry": True}},
    {
        "name": "fields",
        "kind": "grid",
        "x": "RM",
        "y": "symmetry",
        "by": "instance",
        "title": "verdicts",
    },
]


@pytest.fixture
def sweep() -> Sweep:
    """A sweep with made-up rows."""
    plan = read_plan({"title": MARKUP, "run": RUN, "plot": PLOTS})
    rows: list[dict[str, Any]] = []
    for key, run in plan.runs.items():
        n = run.sizes["RM"]
        symmetry = run.settings["symmetry"]
        answer = {
            "repetition": run.repetition,
            "verdict": "holds",
            "property": None,
            "message": FORMULA,
            "stopped_by": None,
        }
        figures = {
            "orbits" if symmetry else "states": 10**n,
            "explore_seconds": 0.001 * n * run.repetition,
        }
        after = {
            "seconds": 0.1,
            "started": "",
            "versions": "1",
            "machine": MARKUP,
            "repeated_by": "-x",
            "key": key,
        }
        first = {
            "command": "check",
            "spec": "two_phase_commit",
            "instance": "three",
            "RM": n,
            "symmetry": symmetry,
        }
        rows.append({**first, **answer, **figures, **after})
    return Sweep(rows, plan, len(rows))


def test_text(sweep: Sweep) -> None:
    assert sweep.lines()[2:6] == [
        "check two_phase_commit · three",
        "  RM  symmetry  verdict  states  orbits  explore_seconds",
        "   1  true      holds                10    1.5 ± 0.71 ms",
        "   1  false     holds        10            1.5 ± 0.71 ms",
    ]


def test_a_wide_table_is_cut_to_fit(sweep: Sweep, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "45")
    headers = [line for line in sweep.lines() if line.startswith("  RM")]
    assert headers[:2] == [
        "  RM  symmetry  verdict  states  orbits",
        "  RM  symmetry  explore_seconds",
    ]


def test_csv(sweep: Sweep, tmp_path: Path) -> None:
    """Text that a spreadsheet would run as a formula stays text; numbers stay numbers."""
    sweep.save(tmp_path / "a.csv")
    first, *_ = csv.DictReader(io.StringIO((tmp_path / "a.csv").read_text(encoding="utf-8")))
    assert (
        first["message"] == "'" + FORMULA
        and first["repeated_by"] == "'-x"
        and first["machine"] == MARKUP
    )
    assert (first["RM"], first["symmetry"], first["states"], first["orbits"]) == (
        "1",
        "true",
        "",
        "10",
    )


def test_json_and_columns(sweep: Sweep, tmp_path: Path) -> None:
    sweep.save(tmp_path / "a.json")
    runs = json.loads((tmp_path / "a.json").read_text(encoding="utf-8"))["runs"]
    assert len(runs) == len(sweep) == 12 and runs[0]["orbits"] == 10 and runs[0]["states"] is None
    assert sweep.columns["RM"] == [1] * 4 + [2] * 4 + [3] * 4
    assert {len(column) for column in sweep.columns.values()} == {12}


@pytest.mark.slow
def test_parquet(sweep: Sweep, tmp_path: Path) -> None:
    parquet = pytest.importorskip("pyarrow.parquet")
    sweep.rows[0]["symmetry"] = "mixed"  # a column has one type
    sweep.rows[1]["states"] = 0.5
    sweep.save(tmp_path / "a.parquet")
    columns = parquet.read_table(tmp_path / "a.parquet").to_pydict()
    assert columns["RM"] == sweep.columns["RM"] and columns["symmetry"][:2] == ["mixed", "true"]
    assert columns["states"][:4] == [None, 0.5, 10.0, 10.0]


@pytest.mark.slow
def test_plots(sweep: Sweep, tmp_path: Path) -> None:
    pytest.importorskip("matplotlib")
    files = sweep.save(tmp_path / "a.svg")
    assert [Path(f).name for f in files] == ["a-lines.svg", "a-bars.svg", "a-fields.svg"]
    lines, bars, fields = (
        [t.text for t in ElementTree.parse(f).iter("{http://www.w3.org/2000/svg}text")]
        for f in files
    )
    assert not [t for t in (*lines, *bars, *fields) if t and "mathdefault" in t]
    assert MARKUP in lines and {"states", "states up to symmetry", "number", "100"} <= set(lines)
    assert {"time to explore (ms)", "mean and standard deviation of 2 runs"} <= set(bars)
    assert fields.count("holds") == 6 and "three" in fields
    assert draw(sweep.plan.plots[0], sweep._find_cells(), "svg") == Path(files[0]).read_bytes()


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (0.01, "0.01"),
        (800, "800"),
        (1e4, "10⁴"),
        (2.5e5, "2.5×10⁵"),
        (1e-5, "10⁻⁵"),
        (1000, "1000"),
    ],
)
def test_labels_of_logarithmic_axes(value: float, text: str) -> None:
    assert _format_power(value) == text


@pytest.mark.verdict
def test_rows_that_differ_are_on_different_lines(sweep: Sweep) -> None:
    """Only repetitions have a mean."""
    (plot,) = read_plan({"run": RUN, "plot": {"x": "RM", "y": "explore_seconds"}}).plots
    series = collect_series(plot, sweep._find_cells())
    assert list(series) == ["symmetry = true", "symmetry = false"]
    _, mean, _ = series["symmetry = true"][1]
    assert (mean.count, mean.value) == (2, pytest.approx(0.003))


@pytest.mark.slow
def test_a_page(sweep: Sweep, tmp_path: Path) -> None:
    pytest.importorskip("matplotlib")
    del sweep.plan.plots[1:]
    sweep.save(tmp_path / "a.html")
    text = (tmp_path / "a.html").read_text(encoding="utf-8")
    assert "<script" not in text and text.count("data:image/svg+xml") == 1
    assert "&lt;script&gt;alert(1)&lt;/script&gt; &amp; $x^2$" in text
    assert "<img" in sweep._repr_html_() and "1.5 ± 0.71 ms" in sweep._repr_html_()


def test_files_that_cannot_be_written(sweep: Sweep, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(
        spectrace.UsageError, match=r"a\.xls: the file extension must name a known format"
    ):
        sweep.save("a.xls")
    monkeypatch.setattr("spectrace.experiments.sweeps.plots.find_spec", lambda name: None)
    with pytest.raises(spectrace.UsageError, match="plots need matplotlib"):
        sweep.save("a.svg")
    sweep.plan.plots = []
    with pytest.raises(spectrace.UsageError, match="describes no plot"):
        sweep.save("a.png")
