"""Reports of tested specs for other programs: JUnit XML, SARIF, and annotations of GitHub.

Texts and names come from specs and from the file system, so each format gets them escaped, and
characters that none can carry are spelt out (`\\x1b`). Files are named relative to the checkout of
a CI job, else to the current folder.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from spectrace.base.errors import CODES
from spectrace.base.source import Span

if TYPE_CHECKING:
    from spectrace.checking.testing import Case

# variables in which GitHub and GitLab name the checkout
CHECKOUTS = ("GITHUB_WORKSPACE", "CI_PROJECT_DIR")
UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
MAX_ANNOTATION = 30_000  # characters of an annotation; GitHub drops what is longer than 64 kB
OUTCOMES = {  # status of a case → the id, level and description of its rule
    "FAIL": ("unexpected", "error", "An instance is not as the spec expects"),
    "unknown": ("no-verdict", "warning", "A limit was reached before a verdict"),
}


def printable(text: str) -> str:
    """The text with control characters and lone surrogates escaped; newlines and tabs stay."""
    return UNPRINTABLE.sub(lambda c: c[0].encode("unicode_escape").decode("ascii"), text)


def one_line(text: str) -> str:
    """Like `printable`, but also escapes newlines."""
    return printable(text).replace("\n", "\\n")


@dataclass(frozen=True)
class CiFinding:
    """One problem in a spec, and its location.

    rule: an error code, or the id of a rule in OUTCOMES.
    """

    rule: str
    level: str
    title: str
    text: str
    file: str
    span: Span | None
    steps: Sequence[tuple[str, int | None]] = ()


def collect_findings(cases: Iterable[Case]) -> Iterator[CiFinding]:
    """The errors in the specs, and the instances with an unexpected or unknown result."""
    for case in cases:
        for d in case.diagnostics:
            lines = [
                d.message,
                *([f"expected: {d.expected}"] if d.expected else []),
                *([f"hint: {d.hint}"] if d.hint else []),
            ]
            yield CiFinding(d.code, "error", case.title, "\n".join(lines), d.source.name, d.span)
        if case.status in OUTCOMES and not case.diagnostics:
            rule, level, _ = OUTCOMES[case.status]
            span = Span(case.line, 1, case.line, 1) if case.line else None
            yield CiFinding(rule, level, case.title, case.text, case.file, span, case.steps)


def relative(file: str) -> str:
    """The path from the checkout, or the absolute path if the file lies elsewhere."""
    path = os.path.abspath(file)
    for top in (*(os.environ.get(name) for name in CHECKOUTS), os.getcwd()):
        if top and Path(path).is_relative_to(top := os.path.abspath(top)):
            return os.path.relpath(path, top)
    return path


# JUnit


def junit(found: Sequence[Case]) -> str:
    """A JUnit report: a suite for each spec, a test for each instance."""
    from xml.etree import ElementTree as xml

    root = xml.Element("testsuites", name="spectrace")
    for file, spec in dict.fromkeys((c.file, c.spec) for c in found):
        mine = [c for c in found if (c.file, c.spec) == (file, spec)]
        name = printable(spec)
        counts = {
            "tests": len(mine),
            "failures": sum(c.status == "FAIL" for c in mine),
            "errors": sum(c.status == "unknown" for c in mine),
            "skipped": sum(c.status == "skipped" for c in mine),
        }
        seconds = f"{sum(c.seconds for c in mine):.3f}"
        suite = xml.SubElement(
            root,
            "testsuite",
            {"name": name, "time": seconds, **{k: str(n) for k, n in counts.items()}},
        )
        for c in mine:
            place = {"file": printable(relative(file))} if file else {}
            place |= {"line": str(c.line)} if c.line else {}
            about = {
                "classname": name,
                "name": c.instance or "(the spec)",
                "time": f"{c.seconds:.3f}",
                **place,
            }
            case = xml.SubElement(suite, "testcase", about)
            if c.status in OUTCOMES:
                kind = "failure" if c.status == "FAIL" else "error"
                message = printable(c.problems[0]) if c.problems else "failed"
                xml.SubElement(case, kind, message=message).text = printable(c.text)
            if c.status == "skipped":
                xml.SubElement(case, "skipped", message="slow")
    xml.indent(root)
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n' + xml.tostring(root, encoding="unicode") + "\n"
    )


# SARIF


def sarif(found: Sequence[Case]) -> str:
    """A SARIF 2.1.0 log.

    The steps of a counterexample are a code flow, which viewers show beside the spec.
    """
    import json

    all_findings = list(collect_findings(found))
    texts = {rule: text for rule, _, text in OUTCOMES.values()} | CODES
    rules = [
        {"id": rule, "shortDescription": _message(texts[rule])}
        for rule in dict.fromkeys(f.rule for f in all_findings)
    ]
    log = {
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [
            {
                "tool": {"driver": {"name": "spectrace", "rules": rules}},
                "columnKind": "unicodeCodePoints",
                "results": [_result(f) for f in all_findings],
            }
        ],
    }
    return json.dumps(log, indent=1) + "\n"


def _result(f: CiFinding) -> dict[str, Any]:
    result: dict[str, Any] = {
        "ruleId": f.rule,
        "level": f.level,
        "message": _message(f"{f.title}: {f.text}"),
    }
    if f.file:
        result["locations"] = [_location(f.file, f.span)]
    if f.steps and f.file:
        steps = [
            {
                "location": {
                    **_location(f.file, Span(line, 1, line, 1) if line else None),
                    "message": _message(label),
                }
            }
            for label, line in f.steps
        ]
        result["codeFlows"] = [{"threadFlows": [{"locations": steps}]}]
    return result


def _message(text: str) -> dict[str, str]:
    """A SARIF message. Single braces would be placeholders (section 3.11.5)."""
    return {"text": printable(text).replace("{", "{{").replace("}", "}}")}


def _location(file: str, span: Span | None) -> dict[str, Any]:
    region = {"startLine": span.line if span else 1}
    if span and (span.line, span.column) < (span.end_line, span.end_column):
        region |= {
            "startColumn": span.column,
            "endLine": span.end_line,
            "endColumn": span.end_column,
        }
    path = relative(file)
    uri = quote(os.fsencode(path))
    return {
        "physicalLocation": {
            "artifactLocation": {"uri": f"file://{uri}" if os.path.isabs(path) else uri},
            "region": region,
        }
    }


# GitHub


def github(found: Iterable[Case]) -> str:
    """Workflow commands that make GitHub show errors beside the lines of a pull request; one line
    each.
    """
    return "".join(_annotation(f) + "\n" for f in collect_findings(found))


def _annotation(f: CiFinding) -> str:
    place = {"file": relative(f.file)} if f.file else {}
    place |= {"line": str(f.span.line)} if f.span else {}
    given = {**place, "title": f"spectrace: {f.title}"}
    text = f.text if len(f.text) <= MAX_ANNOTATION else f.text[:MAX_ANNOTATION] + "…"
    properties = ",".join(f"{name}={_escaped_property(value)}" for name, value in given.items())
    return f"::{f.level} {properties}::{_escaped_message(text)}"


def _escaped_message(text: str) -> str:
    return printable(text.replace("%", "%25")).replace("\n", "%0A")


def _escaped_property(text: str) -> str:
    return _escaped_message(text).replace(":", "%3A").replace(",", "%2C")


__all__ = ["github", "junit", "one_line", "printable", "relative", "sarif"]
