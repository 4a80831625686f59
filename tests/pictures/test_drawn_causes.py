"""Pictures show the cause of a lasso, a failed induction, and a rejected log or history."""

from __future__ import annotations

import html
import json
import random
import re
from pathlib import Path

import pytest
from pictured import Page

import spectrace
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import Always, And, Atom, Eventually, Formula, Not, Or
from spectrace.core.report.explanations.lassos import explain_formula

WHEEL = """protocol wheel
var hand: 0..3 = 0
fair action Turn
    hand := hand + 1 if hand < 2 else 1
liveness Arrives: forall n: 2..3. hand == 1 leads_to hand == n
instance one:
"""
WHEEL_TLA = r"""---- MODULE Wheel ----
EXTENDS Naturals
VARIABLE hand
Turn == hand' = IF hand < 2 THEN hand + 1 ELSE 1
Spec == hand = 0 /\ [][Turn]_hand /\ WF_hand(Turn)
Arrives == \A n \in 2..3 : hand = 1 ~> hand = n
====
"""


def read_words(page: str) -> str:
    return "".join(Page(page).words)


@pytest.mark.parametrize(("name", "equals"), [("wheel.spec", "=="), ("Wheel.tla", "=")])
def test_a_lasso_names_its_condition(tmp_path: Path, name: str, equals: str) -> None:
    spec = tmp_path / name
    spec.write_text(WHEEL if equals == "==" else WHEEL_TLA)
    (tmp_path / "Wheel.cfg").write_text("SPECIFICATION Spec\nPROPERTY Arrives\n")
    result = spectrace.check(spec, engine="python")
    run = spectrace.explorer(spec, start=result.trace)
    run.save(tmp_path / "lasso.json")
    resumed = spectrace.explorer(spec, start=tmp_path / "lasso.json")
    for text in (str(result), read_words(result.html()), str(run), str(resumed)):
        assert f"`hand {equals} 1` is true after step 1" in text
        assert f"for n = 3, `hand {equals} n` stays false from the start" in text
        assert "steps 2 to 3 repeat forever" in text and "Arrives is false" in text
    assert run.diagram(title="").loop == 1
    assert "3  Turn\n     hand: 2 → 1" in str(spectrace.show(tmp_path / "lasso.json"))
    before, _, unchecked = str(run.back()).rpartition("\n")
    assert "Arrives" not in before and unchecked == "not checked here: Arrives"


def test_a_lasso_names_the_step_that_breaks_an_action(tmp_path: Path) -> None:
    spec = tmp_path / "Wheel.tla"
    spec.write_text(WHEEL_TLA.replace("====", "Grows == <>[][hand' > hand]_hand\n===="))
    (tmp_path / "Wheel.cfg").write_text("SPECIFICATION Spec\nPROPERTY Grows\n")
    assert "`~[hand' > hand]_hand` is true of step 3" in str(spectrace.check(spec, engine="python"))


def draw_formula(rng: random.Random, depth: int) -> Formula:
    if not depth:
        return Atom(rng.randrange(3))
    parts = draw_formula(rng, depth - 1), draw_formula(rng, rng.randrange(depth))
    return rng.choice(
        [And(parts), Or(parts), Not(parts[0]), Always(parts[0]), Eventually(parts[0])]
    )


def test_what_is_said_of_a_random_lasso_is_true() -> None:
    rng = random.Random(0)
    for _ in range(1000):
        formula = draw_formula(rng, rng.randint(1, 4))
        steps = rng.randrange(5)
        loop = rng.randint(0, steps)
        length = max(steps, loop + 1)
        table = [[rng.random() < bias for _ in range(length)] for bias in (0.1, 0.5, 0.9)]

        def truth(atom: Atom, at: int, table: list[list[bool]] = table) -> bool:
            return table[atom.number][at]

        lines = explain_formula(formula, steps, loop, truth, lambda atom: str(atom.number))
        assert bool(lines) != holds_on_lasso(formula, length, loop, truth)
        for line in lines:
            atom, verb, value = line.split()[:3]
            at = int(number[1]) if (number := re.search(r"step (\d)", line)) else 0
            positions = range(min(at, loop), length) if verb == "stays" else [at]
            assert {table[int(atom)][n] for n in positions} == {value == "true"}, line
            assert "every round" not in line or at >= loop


@pytest.mark.slow
def test_a_failed_induction_opens_with_its_marked_values() -> None:
    spec = """protocol ship
message Paid
single process Till
    var paid: bool = false
    action Pay
        paid := true
        send Paid
single process Store
    var shipped: bool = false
    on Paid
        shipped := true
invariant PaidFirst: shipped implies paid
instance one:
"""
    page = spectrace.prove(spec, unbounded=False).html()
    words = read_words(page)
    assert '"start":0' in page and "may be unreachable" not in words
    for part in ("first state is unreachable", "hint: a lemma", "* paid"):
        assert part in words
    assert "* in the network: Paid" in words


@pytest.mark.parametrize("others", [12, 150])
def test_a_rejected_log_shows_the_blamed_line_and_folds_the_rest(
    tmp_path: Path, others: int
) -> None:
    spec = """protocol seats
sort Seat
var sold: set[Seat] = {}
action Sell(seat: Seat)
    require seat not in sold
    sold += {seat}
instance two: Seat = 2
"""
    (tmp_path / "binding.toml").write_text(
        '[sizes]\nSeat = { from = "seat" }\n[names]\nseat = "Seat = seat"\n[[event]]\ndo = "Sell"\n'
    )
    log = tmp_path / "seats.ndjson"
    log.write_text("".join(f'{{"seat": "s{n}"}}\n' for n in [*range(others + 1), 0]))
    diagram = spectrace.validate(spec, log, binding=tmp_path / "binding.toml").picture()
    assert diagram.lanes == ["s0"]
    blamed, *between, rejected = diagram.steps
    assert blamed.is_blamed and "seats.ndjson:1" in blamed.label and blamed.event.process == "s0"
    assert rejected.wrong and rejected.event.process == "s0"
    assert between[-1].label.endswith("steps in other lanes") and len(between) <= 2


@pytest.mark.parametrize("modulus", [1000, 150], ids=["distinct", "repeated"])
def test_a_rejected_history_shows_the_write_that_was_read(tmp_path: Path, modulus: int) -> None:
    rows = [{"client": n % 3, "op": "write", "value": n % modulus} for n in range(160)]
    rows.append({"client": 3, "op": "read", "result": 77})
    timed = [row | {"start": 2 * n, "end": 2 * n + 1} for n, row in enumerate(rows)]
    history = tmp_path / "stale.ndjson"
    history.write_text("".join(json.dumps(row) + "\n" for row in timed))
    assert ">write(77)<" in spectrace.linearizable(history).draw("svg")


def test_a_rejected_history_shows_an_old_write_that_the_report_names(tmp_path: Path) -> None:
    rows = [{"op": "write", "value": "old"}, {"op": "write", "value": "new"}]
    rows += [{"op": "read", "result": x} for x in [*["new"] * 50, "old"]]
    timed = [x | {"client": n % 14, "start": 2 * n, "end": 2 * n + 1} for n, x in enumerate(rows)]
    history = tmp_path / "stale.ndjson"
    history.write_text("".join(json.dumps(row) + "\n" for row in timed))
    image = html.unescape(spectrace.linearizable(history).draw("svg"))
    assert '>write("old")<' in image and '>write("new")<' in image
    assert len(set(re.findall(r">process \d+<", image))) <= 4
