"""A diagnosis names the right line and the right cause.

Receiving a discarded message does not cause a rejection.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.command_result import CommandResult
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import parse_binding

SPEC = """
protocol votes
sort Node
network set
message Ask(round: 0..9)
message Yes(try: 0..9, class: bool)

process Node
    var round: 0..9 = 0
    var yes: 0..9 = 0

    action Start
        require round < 9
        round += 1
        yes := 0
        send Ask(round)

    on Ask(r) from p
        discard r < round
        require p != self
        round := r
        send Yes(r, true) to p

    on Yes(r, good) from p
        discard r < round or not good
        require r == round and yes < 9
        yes += 1

invariant Few: forall p: Node. yes[p] < 3
terminal: true
instance two: Node = 2
"""
BINDING = """
[sizes]
Node = ["a", "b"]
[names]
self = "Node = node"
[after]
"round[self]" = "round"
"yes[self]" = "yes"
[receive]
when = "has(msg)"
from = "src"
[[event]]
when = "ev == 'start'"
do = "Start"
"""
IDS = """
[send]
each = "get(sent, [])"
message = "it.msg"
id = "it.id"
complete = false
"""


@pytest.fixture
def run_validate(tmp_path: Path) -> Any:
    def run_validate(lines: list[dict[str, Any]], more: str = "") -> CommandResult:
        has_votes = any("yes" in line for line in lines)
        head = "" if has_votes else 'not_checked = ["comparison yes[self] = yes"]\n'
        (tmp_path / "votes.spec").write_text(SPEC)
        (tmp_path / "log.ndjson").write_text("".join(json.dumps(x) + "\n" for x in lines))
        binding = (
            BINDING.replace('from = "src"', 'from = "src"\nid = "id"')
            if "[send]" in more
            else BINDING
        )
        log = str(tmp_path / "log.ndjson")
        return validate(
            spectrace.load(str(tmp_path / "votes.spec")),
            [log],
            parse_binding(head + binding + more, "binding.toml"),
        )

    return run_validate


def start(node: str, **more: Any) -> dict[str, Any]:
    n = more.get("round", 1)
    return {
        "ev": "start",
        "node": node,
        "sent": [{"id": f"{node}{n}", "msg": {"type": "Ask", "round": n}}],
        **more,
    }


def got(
    node: str, src: str, kind: str, id: str, sent: Any = (), round: int = 1, **more: Any
) -> dict[str, Any]:
    msg = {"type": kind, **({"round": round} if kind == "Ask" else {"try": round, "class": True})}
    return {"ev": "got", "node": node, "src": src, "id": id, "msg": msg, "sent": list(sent), **more}


@pytest.mark.parametrize("ids", ["", IDS])
def test_receiving_a_discarded_message_changes_nothing(run_validate: Any, ids: str) -> None:
    yes = [{"id": "y", "msg": {"type": "Yes", "try": 1, "class": True}}]
    lines = [start("a"), got("b", "a", "Ask", "a1", yes), start("a", round=2)]
    late = got("a", "b", "Yes", "y")  # a is in round 2, where answers of round 1 count no more
    assert (
        run_validate([*lines, {**late, "round": 2, "yes": 0}, start("a", round=3)], ids).exit == 0
    )
    answer = run_validate([*lines, {**late, "yes": 1}], ids)
    assert answer.exit == 14 and answer.diagnosis.place.endswith(":4")
    assert "discard r < round or not good" in " ".join(answer.diagnosis.reasons) or ids
    # b has not sent it
    nobody = run_validate([*lines[:1], start("a", round=2), got("a", "b", "Yes", "y")], ids)
    assert nobody.exit == 14 and "is in flight to this receiver" in " ".join(
        nobody.diagnosis.reasons
    )


@pytest.mark.parametrize("ids", ["", IDS])
def test_one_receiver_discards_a_message_that_another_needs(run_validate: Any, ids: str) -> None:
    lines = [start("a"), start("b"), start("b", round=2)]
    late = got("b", "a", "Ask", "a1")  # a is still in round 1, so the message stays in the network
    assert run_validate([*lines, {**late, "round": 2}, start("b", round=3)], ids).exit == 0
    assert run_validate([*lines, {**late, "round": 1}], ids).exit == 14
    # b does not discard it, so its round changes
    assert run_validate([lines[0], {**late, "round": 0}], ids).exit == 14


def test_a_property_is_named_only_if_a_step_explains_the_line(run_validate: Any) -> None:
    yes = [{"id": "y", "msg": {"type": "Yes", "try": 1, "class": True}}]
    lines = [start("a"), got("b", "a", "Ask", "a1", yes)]
    many = [got("a", "b", "Yes", "y", yes=n) for n in (1, 2, 3)]
    broken = run_validate([*lines, *many])
    assert (broken.diagnosis.about, broken.diagnosis.property, broken.diagnosis.place[-2:]) == (
        "property",
        "Few",
        ":5",
    )
    # no step gives 5; the only step would violate Few
    wrong = run_validate([*lines, *many[:2], {**many[2], "yes": 5}])
    assert (wrong.diagnosis.about, wrong.diagnosis.property) == ("behaviour", None)
    assert "`yes[self]` is 3 in the spec, but 5 in the log" in " ".join(wrong.diagnosis.reasons)


ORDER = """
[order]
by = "time"
time = "ts"
uncertainty = 0.5
"""


@pytest.mark.parametrize("lazy", ["", "lazy = true"])
@pytest.mark.parametrize("at", range(1, 7))
def test_the_postponed_line_is_reported(run_validate: Any, at: int, lazy: str) -> None:
    lines = [{"ev": "start", "node": "ab"[i % 2], "round": i // 2 + 1, "ts": i} for i in range(8)]
    assert run_validate(lines, ORDER + lazy).exit == 0
    lines[at] = {**lines[at], "round": 7}
    answer = run_validate(lines, ORDER + lazy)
    assert answer.exit == 14 and answer.diagnosis.place.endswith(f":{at + 1}")
    assert answer.lines()[1] == f"REJECT: votes does not allow event {at + 1}"


def test_a_rejection_hints_at_deliveries_that_the_binding_lacks(
    run_validate: Any, tmp_path: Path
) -> None:
    assert "omits deliveries" not in str(run_validate([start("a"), start("b", round=2)]))
    binding = BINDING.replace('[receive]\nwhen = "has(msg)"\nfrom = "src"\n', "")
    spec = spectrace.load(str(tmp_path / "votes.spec"))
    result = validate(spec, [str(tmp_path / "log.ndjson")], parse_binding(binding, "binding.toml"))
    assert result.exit == 14 and "if the log omits deliveries, add [[silent]]" in str(result)


ELECTION = """protocol elect
sort Node
quorum Majority of Node
var vetoes: map Node -> bool = {n: false for n in Node}
var votes: map Node -> set[Node] = {n: {} for n in Node}
action Count(me: Node, voter: Node)
    votes[me] += {voter}
action Win(me: Node)
    require exists q: Majority. q subset votes[me] and forall n in q. not vetoes[n]
"""


def test_a_false_quorum_shows_its_votes(tmp_path):
    (tmp_path / "elect.spec").write_text(ELECTION)
    (tmp_path / "log").write_text('{"n": "a", "voter": "a"}\n{"n": "a"}\n')
    (tmp_path / "binding.toml").write_text(
        'sizes.Node = ["a", "b", "c"]\nnames = { me = "Node = n", voter = "Node = voter" }\n'
        'event = [{ when = "has(voter)", do = "Count" }, { do = "Win" }]'
    )
    found = validate(tmp_path / "elect.spec", tmp_path / "log")
    (reason,) = found.diagnosis.reasons
    assert found.exit == 14 and "votes[me] = {a}" in reason and "vetoes = " in reason
