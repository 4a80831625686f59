r"""Writes the results of `spectrace test` for CI: JUnit XML, SARIF and GitHub annotations.

The input is a `Case` for each tested instance of a spec (testing.py). Besides failures, the
reports list what a passing result has not checked, unless the user has declared that as
intended. With `strict`, these entries are errors.

Texts and names come from specs and from the file system, so they are escaped for each format, and
characters that no format allows are written as escapes (`\x1b`). Paths are relative to the
checkout of a CI job, or else to the current folder.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from spectrace.core.base.errors import CODES
from spectrace.core.base.escaping import printable
from spectrace.core.base.not_checked import Unchecked, format_groups
from spectrace.core.base.source import Span
from spectrace.core.base.spec_files import HERE

if TYPE_CHECKING:
    from spectrace.core.checking.cases import Case

# variables in which GitHub and GitLab name the checkout
CHECKOUTS = ("GITHUB_WORKSPACE", "CI_PROJECT_DIR")
MAX_ANNOTATION = 30_000  # characters of an annotation; GitHub drops what is longer than 64 kB
# GitHub shows this many results of a SARIF log and steps of each, and rejects one with many more.
MAX_RESULTS = 5_000
MAX_STEPS = 1_000
# A rule is SARIF's name for a kind of finding. The other two statuses of a case, "ok" and
# "skipped", are no findings.
OUTCOMES = {  # status of a case → the id, level and description of its rule
    "FAIL": ("unexpected", "error", "An instance is not as the spec expects"),
    "unknown": ("no-verdict", "warning", "A limit was reached before a verdict"),
}
OMISSIONS = {  # the id and description of the rules for what was not checked
    "caveat": "The result is not for the PlusCal algorithm",
    "not-checked": "The result does not cover all that the spec says",
}


@dataclass(frozen=True)
class CiFinding:
    """One problem in a spec, and its location.

    rule: an error code, or the id of a rule in OUTCOMES or OMISSIONS.
    steps: the label and the line of each step of a counterexample.
    """

    rule: str
    level: str
    title: str
    text: str
    file: str
    span: Span | None
    steps: Sequence[tuple[str, int | None]] = ()


def collect_findings(cases: Iterable[Case], strict: bool = False) -> Iterator[CiFinding]:
    """The errors in the specs, the unexpected or unknown results, and what was not checked."""
    for case in cases:
        for diagnostic in case.diagnostics:
            lines = [diagnostic.message]
            if diagnostic.expected:
                lines.append(f"expected: {diagnostic.expected}")
            if diagnostic.hint:
                lines.append(f"hint: {diagnostic.hint}")
            yield CiFinding(
                diagnostic.code,
                "error",
                case.title,
                "\n".join(lines),
                diagnostic.source.name,
                diagnostic.span,
            )
        if case.status in OUTCOMES and not case.diagnostics:
            rule, level, _ = OUTCOMES[case.status]
            span = Span(case.line, 1, case.line, 1) if case.line else None
            yield CiFinding(rule, level, case.title, case.text, case.file, span, case.steps)
        for entry in case.unintended:
            # A place is "file:line". An entry without one is reported for the file of the case.
            file, _, line = (entry.place or "").rpartition(":")
            span = Span(int(line), 1, int(line), 1) if line.isdecimal() else None
            rule = "caveat" if entry.kind is Unchecked.ALGORITHM else "not-checked"
            level = "error" if strict else "warning"
            (text,) = format_groups([entry])
            yield CiFinding(rule, level, case.title, text, file if span else case.file, span)


def relative(file: str) -> str:
    """The path from the checkout, or the absolute path if the file lies elsewhere."""
    path = os.path.abspath(file)
    for root in (*(os.environ.get(name) for name in CHECKOUTS), os.getcwd()):
        if root and Path(path).is_relative_to(os.path.abspath(root)):
            return Path(path).relative_to(os.path.abspath(root)).as_posix()
    return path


# JUnit


def junit(cases: Sequence[Case], strict: bool = False) -> str:
    """A JUnit report: a suite for each spec, a test for each instance."""
    from xml.etree import ElementTree as xml

    root = xml.Element("testsuites", name="spectrace")
    cases = [_apply_strictness(case) for case in cases] if strict else cases
    for file, spec in dict.fromkeys((c.file, c.spec) for c in cases):
        suite_cases = [c for c in cases if (c.file, c.spec) == (file, spec)]
        # GitLab shows only the first of the tests with one name, so the name has the folder.
        is_own = file and not Path(os.path.abspath(file)).is_relative_to(HERE / "specs")
        name = printable(os.path.splitext(relative(file))[0] if is_own else spec)
        counts = {
            "tests": len(suite_cases),
            "failures": sum(c.status == "FAIL" for c in suite_cases),
            "errors": sum(c.status == "unknown" for c in suite_cases),
            "skipped": sum(c.status == "skipped" for c in suite_cases),
        }
        seconds = f"{sum(c.seconds for c in suite_cases):.3f}"
        suite = xml.SubElement(
            root,
            "testsuite",
            {"name": name, "time": seconds, **{k: str(n) for k, n in counts.items()}},
        )
        for c in suite_cases:
            location = {"file": printable(relative(file))} if file else {}
            location |= {"line": str(c.line)} if c.line else {}
            attributes = {
                "classname": name,
                "name": c.instance or "(the spec)",
                "time": f"{c.seconds:.3f}",
                **location,
            }
            case = xml.SubElement(suite, "testcase", attributes)
            if c.status in OUTCOMES:
                kind = "failure" if c.status == "FAIL" else "error"
                message = printable(c.problems[0]) if c.problems else "failed"
                xml.SubElement(case, kind, message=message).text = printable(c.text)
            if c.status == "skipped":
                xml.SubElement(case, "skipped", message="slow" if c.instance else "not tested")
            if lines := format_groups(c.not_checked):
                xml.SubElement(case, "system-out").text = printable("\n".join(lines))
    xml.indent(root)
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n' + xml.tostring(root, encoding="unicode") + "\n"
    )


def _apply_strictness(case: Case) -> Case:
    """Turns a pass into an error if it has unintentionally left something unchecked.

    The status becomes "unknown", which `junit` writes as an `<error>`.
    """
    if case.status in OUTCOMES or not case.unintended:
        return case
    return replace(case, status="unknown", problems=format_groups(case.unintended))


# SARIF


def sarif(cases: Sequence[Case], strict: bool = False) -> str:
    """A SARIF 2.1.0 log.

    The steps of a counterexample are a code flow, which viewers show beside the spec.
    """
    import json

    all_findings = list(collect_findings(cases, strict))
    if len(all_findings) > MAX_RESULTS:
        all_findings = sorted(all_findings, key=lambda x: x.level != "error")[:MAX_RESULTS]
    texts = {rule: text for rule, _, text in OUTCOMES.values()} | OMISSIONS | CODES
    rules = [
        {"id": rule, "shortDescription": _sarif_message(texts[rule])}
        for rule in dict.fromkeys(finding.rule for finding in all_findings)
    ]
    log = {
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [
            {
                "tool": {"driver": {"name": "spectrace", "rules": rules}},
                "columnKind": "unicodeCodePoints",
                "results": [_sarif_result(finding) for finding in all_findings],
            }
        ],
    }
    return json.dumps(log, indent=1) + "\n"


def _sarif_result(finding: CiFinding) -> dict[str, Any]:
    result: dict[str, Any] = {
        "ruleId": finding.rule,
        "level": finding.level,
        "message": _sarif_message(f"{finding.title}: {_shorten(finding.text)}"),
    }
    if finding.file:
        result["locations"] = [_sarif_location(finding.file, finding.span)]
    if finding.steps and finding.file:
        steps = []
        shown = list(finding.steps)
        if len(shown) > MAX_STEPS:
            half = MAX_STEPS // 2 - 1
            shown[half:-half] = [(f"… {len(shown) - 2 * half:,} steps left out", None)]
        for label, line in shown:
            span = Span(line, 1, line, 1) if line else None
            location = _sarif_location(finding.file, span)
            steps.append({"location": {**location, "message": _sarif_message(label)}})
        result["codeFlows"] = [{"threadFlows": [{"locations": steps}]}]
    return result


def _sarif_message(text: str) -> dict[str, str]:
    """A SARIF message without placeholders (section 3.11.5) and links (section 3.11.6)."""
    text = printable(text).replace("{", "{{").replace("}", "}}")
    if "](" in text:  # other brackets stay, as not every viewer removes the backslashes
        text = re.sub(r"[\\\[\]]", r"\\\g<0>", text)
    return {"text": text}


def _sarif_location(file: str, span: Span | None) -> dict[str, Any]:
    region = {"startLine": span.line if span else 1}
    if span and (span.line, span.column) < (span.end_line, span.end_column):
        region |= {
            "startColumn": span.column,
            "endLine": span.end_line,
            "endColumn": span.end_column,
        }
    path = relative(file)
    uri = Path(path).as_uri() if os.path.isabs(path) else quote(os.fsencode(path))
    return {
        "physicalLocation": {
            "artifactLocation": {"uri": uri},
            "region": region,
        }
    }


# GitHub


def github(cases: Iterable[Case], strict: bool = False) -> str:
    """Workflow commands, one per line, that make GitHub show errors in a pull request."""
    return "".join(_annotation(finding) + "\n" for finding in collect_findings(cases, strict))


def _annotation(finding: CiFinding) -> str:
    location = {"file": relative(finding.file)} if finding.file else {}
    location |= {"line": str(finding.span.line)} if finding.span else {}
    values = {**location, "title": f"spectrace: {finding.title}"}
    properties = ",".join(f"{name}={_escape_property(value)}" for name, value in values.items())
    return f"::{finding.level} {properties}::{_escape_message(_shorten(finding.text))}"


def _shorten(text: str) -> str:
    return text if len(text) <= MAX_ANNOTATION else text[:MAX_ANNOTATION] + "…"


def _escape_message(text: str) -> str:
    return printable(text.replace("%", "%25")).replace("\n", "%0A")


def _escape_property(text: str) -> str:
    return _escape_message(text).replace(":", "%3A").replace(",", "%2C")
