"""The reports for CI obey the rules and limits of the services that read them."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest

import spectrace
from spectrace.core.checking import ci_reports
from spectrace.core.checking.cases import Case

SPEC = """protocol picks
var picked: set[0..1] = {}
action Pick(some: set[0..1])
    picked := some
invariant NoZero: picked != {0}
instance all:
"""


def test_braces_in_results_and_steps(tmp_path: Path) -> None:
    (tmp_path / "picks.spec").write_text(SPEC)
    (result,) = json.loads(spectrace.test(tmp_path / "picks.spec").sarif())["runs"][0]["results"]
    step = result["codeFlows"][0]["threadFlows"][0]["locations"][-1]["location"]
    for message in (result["message"], step["message"]):
        assert "{{0}}" in message["text"]
        assert "{0}" in message["text"].format()  # the same rule as in Python


def make_case(status: str, steps: int = 0) -> Case:
    (case,) = spectrace.test("die_hard").cases[:1]
    return replace(case, status=status, steps=[(f"step {n}", 1) for n in range(steps)])


def list_results(cases: list[Case]) -> list[dict]:
    return json.loads(ci_reports.sarif(cases))["runs"][0]["results"]


@pytest.mark.parametrize(("steps", "shown"), [(1000, 1000), (10_500, 999)])
def test_a_long_counterexample_keeps_its_ends(steps: int, shown: int) -> None:
    (result,) = list_results([make_case("FAIL", steps)])
    locations = result["codeFlows"][0]["threadFlows"][0]["locations"]
    labels = [x["location"]["message"]["text"] for x in locations]
    assert (len(labels), labels[0], labels[-1]) == (shown, "step 0", f"step {steps - 1}")
    assert ("… 9,502 steps left out" in labels) == (steps > shown)


def test_errors_stay_if_there_are_too_many_results(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ci_reports, "MAX_RESULTS", 2)
    results = list_results([make_case("unknown")] * 3 + [make_case("FAIL")])
    assert [result["level"] for result in results] == ["error", "warning"]


def test_junit_names_differ_between_folders(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.chdir(tmp_path)
    for folder in (".", "old", "new"):
        Path(folder).mkdir(exist_ok=True)
        Path(folder, "picks.spec").write_text(SPEC)
    report = ElementTree.fromstring(spectrace.test([".", "die_hard"]).junit())
    names = {case.get("classname") for case in report.iter("testcase")}
    assert names == {"picks", "old/picks", "new/picks", "die_hard"}


@pytest.mark.parametrize("length", [10, 11])
def test_only_a_long_annotation_is_cut(length: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ci_reports, "MAX_ANNOTATION", 10)
    assert ci_reports._shorten("x" * length) == "x" * 10 + "…" * (length - 10)


def test_a_spec_without_a_file_has_none_in_junit() -> None:
    report = ElementTree.fromstring(ci_reports.junit([replace(make_case("FAIL"), file=None)]))
    assert [case.get("file") for case in report.iter("testcase")] == [None]
