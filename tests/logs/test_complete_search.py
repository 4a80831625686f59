"""`validate` rejects only after a complete search, which stays small where events are
independent.
"""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

import pytest
from judgements import judgement

from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.logs.api.mutate import mutate
from spectrace.logs.api.validate import validate
from spectrace.logs.events import order
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.files import lines as log_lines
from spectrace.logs.spec.validation import SpecValidation

from .searches import without_solver

pytestmark = pytest.mark.verdict
SPEC = """protocol desks
sort Desk
param first: Desk
param second: Desk
var stock: 0..999 = 0
var shift: map Desk -> 0..2 = {d: 0 for d in Desk}
message Note

process Desk
    var served: 0..999 = 0
    var open: bool = false
    action Serve
        served += 1
    action Open
        require self == first
        open := true
    action Assist
        require self == second
        open := true
    action Write(to: Desk)
        send Note to to
    on Note
        served += 1

action Restock
    stock += 1
action Sell
    require stock > 0
    stock -= 1
action Rotate(desk: Desk)
    shift[desk] := (shift[desk] + 1) % 3
action Audit
    require exists d: Desk. shift[d] == 1 and served[d] == 0

invariant OneOpen: forall d, e: Desk. open[d] and open[e] implies d == e
"""
BINDING = """[sizes]
Desk = ["p", "q", "r", "s"]
[names]
self = "Desk = node"
desk = "Desk = node"
[after]
"served[self]" = "served"
"shift[self]" = "shift"
[receive]
when = "ev == 'read'"
message = "{'type': 'Note'}"
id = "id"
[send]
each = "sent"
message = "{'type': 'Note'}"
id = "it"
[[event]]
when = "ev == 'spin'"
do = "Rotate*"
"""
BINDING += "".join(
    f"[[event]]\nwhen = \"ev == '{name}'\"\ndo = '{name}'\n"
    for name in ("Serve", "Open", "Assist", "Write", "Restock", "Sell", "Audit")
)
UNSERVED = 'not_checked = ["comparison served[self] = served"]\n'  # for logs without that field
CLOCKS = "[order]\nby = 'clock'\n"
MODEL = load_model(Source("desks.spec", SPEC.replace("message Note", "network bag\nmessage Note")))


def write(path: Path, lines: list[dict[str, Any]]) -> str:
    with path.open("a") as file:
        file.writelines(json.dumps(line) + "\n" for line in lines)
    return str(path)


@pytest.fixture
def run(tmp_path: Path) -> Any:
    def run(lines: list[dict[str, Any]], more: str = "", head: str = "", **options: Any) -> Any:
        (tmp_path / "log").unlink(missing_ok=True)
        return validate(
            MODEL, [write(tmp_path / "log", lines)], parse_binding(head + BINDING + more), **options
        )

    return run


def event(node: str, name: str, **fields: Any) -> dict[str, Any]:
    return {"node": node, "ev": name, **fields}


def concurrent(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The lines with clocks by which no node knows of another."""
    counts = dict.fromkeys("pqrs", 0)
    for line in lines:
        counts[line["node"]] += 1
        line["vc"] = {line["node"]: counts[line["node"]]}
    return lines


@pytest.mark.slow
def test_independent_events_are_tried_in_one_order(run: Any) -> None:
    lines = [event(node, "Serve", served=n) for n in range(1, 101) for node in "pqrs"]
    answer = run(concurrent([*lines, event("q", "Serve", served=7)]), CLOCKS)
    assert answer.verdict == "reject" and answer.place.endswith(":401")
    assert answer.data()["most_explanations"] <= 12  # one for each choice of the parameters


@pytest.mark.slow
def test_a_violation_after_a_long_prefix_is_rejected(run: Any) -> None:
    lines = concurrent([event(node, "Serve") for _ in range(50) for node in "pqrs"])
    known = dict.fromkeys("pqrs", 50)
    lines += [
        event("r", "Open", vc={**known, "r": 51}),
        event("q", "Assist", vc={**known, "q": 51}),
    ]
    answer = run(lines, CLOCKS)
    assert (answer.verdict, answer.diagnosis.property) == ("reject", "OneOpen")


@pytest.mark.slow
@without_solver()
def test_too_many_orders_are_inconclusive(run: Any) -> None:
    lines = [event(node, "Restock") for _ in range(3) for node in "pqr"]
    lines = concurrent(lines + [event("s", "Sell") for _ in range(10)])
    head = "skip = ['OneOpen']\n"
    assert run(lines, CLOCKS, head).verdict == "reject"
    answer = run(lines, CLOCKS, head + "states = 300\n")
    assert judgement(answer) == ("inconclusive", 20) and "`states`" in answer.result.why


def test_identity_parameters_are_any_distinct_names(run: Any) -> None:
    head = "skip = ['OneOpen']\n"
    assert run([event("s", "Open"), event("p", "Assist")], head=head).verdict == "accept"
    assert run([event("s", "Open"), event("s", "Assist")], head=head).verdict == "reject"
    assert run([event("s", "Open"), event("p", "Open")], head=head).verdict == "reject"


def test_a_repetition_ends_when_nothing_is_new(run: Any) -> None:
    assert run([event("p", "spin", shift=2)], head="repeat = 2\n").verdict == "accept"
    assert run([event("p", "spin", served=1)], head="repeat = 2\n").verdict == "reject"
    assert judgement(run([event("p", "spin", shift=2)], head="repeat = 1\n")) == (
        "inconclusive",
        20,
    )


def test_the_diagnosis_says_that_names_bind_silent_steps(run: Any) -> None:
    lines = [event("p", "Serve"), event("p", "Audit")]
    silent = "[[silent]]\ndo = 'Rotate'\n"
    advice = 'args = { desk = "missing" }'
    assert any(advice in remedy for remedy in run(lines, silent).diagnosis.remedies)
    assert run(lines, silent + advice, UNSERVED).verdict == "accept"


def test_a_second_receipt_names_the_first(run: Any) -> None:
    lines = [event("p", "Write", sent=[4]), event("q", "read", id=4), event("q", "read", id=4)]
    (reason,) = run(lines).diagnosis.reasons
    assert (
        "already received at" in reason
        and "log:2" in reason
        and 'faults = ["duplication"]' in reason
    )
    assert run(lines, head=UNSERVED + 'faults = ["duplication <= 1"]\n').verdict == "accept"
    assert run(lines, head=UNSERVED + 'faults = ["duplicate <= 1"]\n').verdict == "accept"
    assert run([*lines, lines[-1]], head='faults = ["duplication <= 1"]\n').place.endswith(":4")


@pytest.mark.parametrize(("later", "verdict"), [(1.002, "accept"), (1.0021, "reject")])
def test_the_uncertainty_is_inclusive(run: Any, later: float, verdict: str) -> None:
    lines = [event("p", "Sell", ts=1.0), event("q", "Restock", ts=later)]
    assert run(lines, "[order]\nby = 'time'\nuncertainty = 0.002\n").verdict == verdict


def test_a_cause_beyond_the_read_ahead_is_found(run: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(order, "MAX_READ_AHEAD", 3)
    shuffled = CLOCKS + "shuffled = true\n"
    filler = [event("p", "Serve", vc={"p": n, "q": 1}) for n in range(2, 9)]
    for first, cause, verdict in (("Sell", "Restock", "accept"), ("Restock", "Sell", "reject")):
        lines = [event("p", first, vc={"p": 1, "q": 1}), *filler, event("q", cause, vc={"q": 1})]
        assert run(lines, shuffled, UNSERVED).verdict == verdict


def test_a_growing_log_waits_for_a_concurrent_line(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The wrong last line ends the search without waiting, as no other node could explain it."""
    lines = concurrent([event("p", "Sell"), event("q", "Restock"), event("q", "Serve", served=5)])
    path = write(tmp_path / "log", [lines.pop(0)])
    monkeypatch.setattr(time, "sleep", lambda _: write(tmp_path / "log", [lines.pop(0)]))
    binding = parse_binding(BINDING.replace('"shift[self]" = "shift"\n', "") + CLOCKS)
    result = validate(MODEL, [path], binding, follow=True)
    assert result.verdict == "reject" and result.place == f"{path}:3"


@pytest.mark.slow
def test_the_memory_limit_is_added_to_what_the_process_has(run: Any) -> None:
    lines = [event("p", "Serve") for _ in range(900)]
    assert run(lines, head=UNSERVED, max_memory=30 << 20).verdict == "accept"


STOCK = BINDING.replace("[after]", '[after]\nstock = "stock"') + CLOCKS


def lines_in_a_misleading_order() -> list[dict[str, Any]]:
    """Only the order q, p, r explains them, but p can also happen first."""
    return concurrent(
        [event("p", "Restock"), event("q", "Restock", stock=1), event("r", "Sell", stock=1)]
    )


@pytest.mark.slow
def test_mutate_agrees_with_validate_where_only_the_complete_search_accepts(tmp_path: Path) -> None:
    binding = tmp_path / "binding.toml"
    binding.write_text(STOCK)
    log = write(tmp_path / "log", lines_in_a_misleading_order())
    original = list(log_lines.Log(log))
    statuses = set()
    for n, outcome in enumerate(mutate(MODEL, log, binding, limit=6, jobs=1).outcomes):
        (lines,) = outcome.mutant.apply_to_files([original])
        changed = write(tmp_path / f"mutant{n}", [line.data for line in lines])
        try:
            verdict = validate(MODEL, changed, binding).verdict
        except UsageError:
            verdict = "reject"
        assert (outcome.status == "rejected") == (verdict == "reject"), outcome
        statuses.add(outcome.status)
    assert {"rejected", "explained"} <= statuses


@pytest.mark.parametrize(("line", "last"), [(None, 3), (3, 3), (1, 1)])
def test_a_prefix_is_searched_completely(tmp_path: Path, line: int | None, last: int) -> None:
    log = log_lines.Log(write(tmp_path / "log", lines_in_a_misleading_order()))
    result = SpecValidation(MODEL, parse_binding(STOCK), [log]).run_until(line)
    assert result.verdict == "accept"
    assert result.last_explained and result.last_explained.lines[0].number == last
    assert {config.state["stock"] for config in result.search.frontier} == {1}
