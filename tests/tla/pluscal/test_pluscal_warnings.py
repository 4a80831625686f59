"""Warnings where the official translation changes the meaning. `»` marks the expected location."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.results import Verdict
from spectrace.core.tla.pluscal.translate import translate
from spectrace.tlc_cli.translate import run_translator

LEAF = "procedure Q() { q: return } "
MAIN = " { m: call P(2) }"
TWO = "process (A = 1) variable t = 0; { a: call P() } process (B = 2) variable t = 1; { b: skip }"
CASES = [
    "macro M(l) { »goto l } { a: M(b); l: x := 1; b: z := 1 }",
    "macro M(k) { with (k \\in {k, 7}) { »x := k } } { a: M(1) }",
    "macro M(k) { with (j \\in {k, 7}) { x := j } } { a: M(1) }",
    "macro M(k) { with (k \\in {7}) { x := k } } { a: M(k) }",
    "macro I() { »await x > 0 } macro J() { I() } macro M(x) { J() } { a: M(1) }",
    "macro I() { »x := 1 } macro M(x) { I() } { a: M(z) }",
    "macro I(k) { x := k } macro M(k) { I(k + 1) } { a: M(1) }",
    "macro I() { x := [k |-> z.k] } macro M(k) { I() } { a: M(1) }",
    LEAF + "procedure P(n) { p: call P(n - 1); r: »call Q(); return }" + MAIN,
    LEAF + "procedure P(n) { p: call P(n - 1); r: call Q(); s: return }" + MAIN,
    LEAF + "procedure P(n) { p: call Q(); r: call Q(); return }" + MAIN,
    "procedure P(n) { p: call P(n - 1); r: call P(0); return }" + MAIN,
    "macro M() { call Q() } " + LEAF + "fair process (A = 1) { a: »M() }",
    "macro M() { call Q() } " + LEAF + "fair process (A = 1) { a: M(); b: call Q() }",
    "process (A \\in 1..2) variables a = self, »b \\in 0..a; { l: skip }",
    "process (A \\in 1..2) variables a = 3, b \\in 0..a; { l: skip }",
    "procedure P() { p: »x := t; return } " + TWO,
    "procedure P() variable t = 5; { p: x := t; return } " + TWO,
    'process (A = 1) { »cs: skip } process (B = 2) { cs: await pc[1] # "cs" }',
    "process (A = 1) { cs: skip } process (B = 2) { cs: skip }",
    "define { Big == x > 1 } { a: x := 2; await Big }",
]


def make_module(body: str) -> str:
    return module_text(f"(* --algorithm Test {{ variables x = 0, z = 0;\n{body}\n}} *)")


@pytest.mark.parametrize("body", CASES)
def test_the_place_of_a_warning(body: str) -> None:
    translation = translate(Source("Test.tla", make_module(body.replace("»", ""))))
    places = [warning.partition(": ")[0] for warning in translation.warnings]
    assert places == ([f"Test.tla:4:{body.index('»') + 1}"] if "»" in body else [])


def test_every_command_shows_it(tmp_path: Path) -> None:
    path = tmp_path / "Test.tla"
    path.write_text(make_module(CASES[1].replace("»", "")))
    (warning,) = spectrace.check(path).data()["warnings"]
    lines: list[str] = []
    run_translator([str(path)], lines.append)
    assert f"Warning: {warning}" in lines
    assert warning in str(spectrace.tlc(["-nowarning", str(path)]))


@pytest.mark.slow
def test_no_parameter_is_lost_without_a_warning(tmp_path: Path) -> None:
    """Each procedure of a random program asserts that a call has not changed its parameter."""
    random = Random(0)
    path = tmp_path / "Test.tla"
    outcomes = set()
    for _ in range(12):
        body = ""
        for name in "pqr":
            first, second = random.choices("PQR", k=2)
            label = random.choice(["", f"{name}3:", f"{name}3:"])
            body += f"""procedure {name.upper()}({name}) variable {name}0 = {name}; {{
              {name}1: if ({name} = 0) {{ return }} else {{ call {first}({name} - 1) }};
              {name}2: assert {name} = {name}0; call {second}({name} - 1); {label} return }}
            """
        path.write_text(make_module(body + "{ m: call P(3) }"))
        result = spectrace.check(path, engine="python")
        has_warning = any("tail call" in warning for warning in result.warnings)
        outcomes.add((result.verdict, has_warning))
    assert (Verdict.SPEC_FAULT, False) not in outcomes
    assert outcomes >= {(Verdict.SPEC_FAULT, True), (Verdict.HOLDS, False)}
