"""The features of bindings, one at a time, on a small spec: nodes that send each other their
counters.
"""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest
from judgements import judgement

import spectrace
from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.errors import UsageError
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import parse_binding

from .searches import without_solver

SPEC = """
protocol counters
    "Counters that tell each other (nobody, 2025)."

sort Node
param top: int
param bad: int = 99
type Count = 0..top
network NETWORK
message Told(n: 0..top)

process Node
    durable n: 0..top = 0
    var heard: 0..top = 0
    var up: bool = true

    action Up
        require n < top
        n += 1

    action Jump(by: 1..top)
        require n + by <= top
        n += by

    action Leap(one: 1..top, two: 1..top, three: 1..top)
        require n + one + two + three <= top
        n += one + two + three

    action Tell(to: Node)
        require to != self
        send Told(n) to to

    on Told(k) from p
        require p != self
        heard := max(heard, k)

invariant NotBad: forall p: Node. n[p] != bad
step Grows: forall p: Node. n[p] <= n'[p]
terminal: true

instance two: Node = 2, top = 3
    expect holds
"""
BASE = """
faults = FAULTS
[sizes]
Node = ["a", "b", "c"]
top = 50
[names]
self = "Node = node"
[after]
"n[self]" = "n"
"heard[self]" = "heard"
[receive]
when = "ev == 'recv'"
message = "{ 'type': 'Told', 'n': k }"
from = "src"
"""
IDS = """
id = "id"
[send]
each = "[send] if has(send) else []"
message = "{ 'type': 'Told', 'n': it.k }"
to = "it.to"
id = "it.id"
"""
RULES = """
[[event]]
when = "ev == 'up'"
do = "Up"
[[event]]
when = "ev == 'tell'"
do = "Tell(to = send.to)"
"""
UNHEARD = 'not_checked = ["comparison heard[self] = heard"]\n'


@pytest.fixture
def run(tmp_path: Path) -> Any:
    """A function that validates `lines` (one log, or a list of logs).  The binding is `head`, BASE
    and `parts`, in this order; `names` is added to its [names].

    If no line has the field `heard`, the binding declares that it is not compared.
    """

    def run(
        lines: Any,
        *parts: str,
        network: str = "bag capacity 2",
        faults: str = "[]",
        head: str = "",
        names: str = "",
    ) -> CommandResult:
        spec = tmp_path / "counters.spec"
        spec.write_text(SPEC.replace("NETWORK", network))
        logs = lines if lines and isinstance(lines[0], list) else [lines]
        if not any("heard" in x for file in logs for x in file):
            head = UNHEARD + head
        files = []
        for i, file in enumerate(logs):
            path = tmp_path / f"log{i}.ndjson"
            path.write_text("".join(json.dumps(x) + "\n" for x in file))
            files.append(str(path))
        base = BASE.replace("FAULTS", faults).replace("[after]", f"{names}[after]")
        binding = parse_binding(head + base + "\n".join(parts), "binding.toml")
        return validate(spectrace.load(spec), files, binding)

    return run


def up(node: str, n: int, **more: Any) -> dict[str, Any]:
    return {"ev": "up", "node": node, "n": n, **more}


def tell(node: str, to: str, k: int, mid: int, **more: Any) -> dict[str, Any]:
    return {"ev": "tell", "node": node, "send": {"to": to, "k": k, "id": mid}, **more}


def recv(node: str, src: str, k: int, mid: int, **more: Any) -> dict[str, Any]:
    return {"ev": "recv", "node": node, "src": src, "k": k, "id": mid, **more}


def line(answer: CommandResult) -> int:
    """The number of the line at which the log is rejected."""
    assert (answer.verdict, answer.exit) == ("reject", 14) and answer.result.stopped
    return answer.result.stopped.event.lines[0].number


def test_partial_observation(run: Any) -> None:
    assert run([up("a", 1), {"ev": "up", "node": "a"}, up("a", 3)], RULES).exit == 0
    assert line(run([up("a", 1), {"ev": "up", "node": "a"}, up("a", 2)], RULES)) == 3


@pytest.mark.parametrize("network", ["set", "bag capacity 2", "fifo capacity 2"])
def test_messages_by_id(run: Any, network: str) -> None:
    good = [
        up("a", 1),
        tell("a", "b", 1, 7),
        up("a", 2),
        tell("a", "b", 2, 8),
        recv("b", "a", 1, 7, heard=1),
    ]
    assert run([*good, recv("b", "a", 2, 8, heard=2)], IDS, RULES, network=network).exit == 0
    assert line(run([*good, recv("b", "a", 2, 9)], IDS, RULES, network=network)) == 6
    assert line(run([*good, recv("c", "a", 2, 8)], IDS, RULES, network=network)) == 6
    assert line(run([*good, recv("b", "a", 3, 8)], IDS, RULES, network=network)) == 6
    twice = run([*good, recv("b", "a", 1, 7)], IDS, RULES, network=network)
    assert twice.exit == (0 if network == "set" else 14)


@pytest.mark.parametrize("network", ["set", "bag capacity 2", "fifo capacity 2"])
def test_two_messages_in_flight_cannot_share_an_id(run: Any, network: str) -> None:
    lines = [up("a", 1), tell("a", "b", 1, 7), up("a", 2)]
    other = [*lines, tell("a", "b", 2, 7), recv("b", "a", 2, 7)]
    answer = run(other, IDS, RULES, network=network)
    assert line(answer) == 4 and "the id 7 belongs to" in "\n".join(answer.lines(False))
    again = [*lines, recv("b", "a", 1, 7), tell("a", "b", 2, 7), recv("b", "a", 2, 7)]
    assert run(again, IDS, RULES, network=network).exit == (14 if network == "set" else 0)
    assert (
        run(
            [*lines[:2], tell("a", "b", 1, 7), recv("b", "a", 1, 7)], IDS, RULES, network=network
        ).exit
        == 0
    )


@pytest.mark.parametrize("network", ["bag capacity 3", "fifo capacity 3"])
def test_an_id_is_received_as_often_as_it_was_sent(run: Any, network: str) -> None:
    sent = tell("a", "b", 0, 7)
    got = recv("b", "a", 0, 7)
    for lines, wrong in (  # wrong: the rejected line, or 0 if the log is accepted
        ([sent, got, got], 3),
        ([sent, sent, got, got], 0),
        ([sent, sent, got, got, got], 5),
        ([sent, got, sent, got], 0),
        ([sent, sent, got, sent, got, got, got], 7),
    ):
        answer = run(lines, IDS, RULES, network=network)
        assert (line(answer) if answer.exit else 0) == wrong


@pytest.mark.parametrize("network", ["bag capacity 3", "fifo capacity 3"])
def test_a_duplicated_message_is_received_twice(run: Any, network: str) -> None:
    twice = "[[silent]]\ndo = 'duplication'\nlimit = 1"
    sent = tell("a", "b", 0, 7)
    got = recv("b", "a", 0, 7)
    doubled = {"network": network, "faults": '["duplication"]'}
    assert run([sent, got, got], IDS, RULES, twice, **doubled).exit == 0
    assert line(run([sent, got, got, got], IDS, RULES, twice, **doubled)) == 4
    assert run([sent, got, got, got], IDS, RULES, **doubled).exit == 0, "no rule limits the copies"
    other = [up("a", 1), tell("a", "b", 1, 7), recv("b", "a", 1, 7)]
    assert run([sent, got, *other], IDS, RULES, twice, **doubled).exit == 0
    assert line(run([sent, *other], IDS, RULES, twice, **doubled)) == 3


def test_an_id_may_be_any_json_value(run: Any) -> None:
    for mid in ([1, 2], {"a": 1}, "x", 1.5, True):
        good = [tell("a", "b", 0, mid), recv("b", "a", 0, mid)]  # type: ignore[arg-type]
        assert run(good, IDS, RULES).exit == 0
        assert line(run([*good, recv("b", "a", 0, mid)], IDS, RULES)) == 3  # type: ignore[arg-type]
    unnamed = run([tell("a", "b", 0, 1), recv("b", "a", 0, None)], IDS, RULES)  # type: ignore[arg-type]
    assert judgement(unnamed) == ("inconclusive", 20, "comparison id")


def test_fifo_keeps_the_order(run: Any) -> None:
    lines = [tell("a", "b", 0, 1), up("a", 1), tell("a", "b", 1, 2), recv("b", "a", 1, 2)]
    assert line(run(lines, IDS, RULES, network="fifo capacity 2")) == 4
    assert run(lines, IDS, RULES, network="bag capacity 2").exit == 0
    lost = "[[silent]]\ndo = 'loss'\nlimit = 1"
    assert run(lines, IDS, RULES, lost, network="fifo capacity 2", faults='["loss"]').exit == 0


def test_a_message_may_come_from_outside(run: Any) -> None:
    assert line(run([recv("a", "b", 3, 1, heard=3)], RULES)) == 1
    assert run([recv("a", "b", 3, 1, heard=3)], "open = true", RULES).exit == 0


def test_several_lines_are_one_event(run: Any) -> None:
    lines = [
        {"ev": "up", "node": "a", "t": 1},
        {"ev": "up", "node": "b", "t": 1},
        {"node": "b", "t": 1, "now": 1},
    ]
    lines += [
        {"node": "a", "t": 1, "now": 1},
        {"ev": "up", "node": "a", "t": 2},
        {"node": "a", "t": 2, "now": 2},
    ]
    more = "[fields]\nn = 'last.now'"
    assert run(lines, RULES, "[group]\nby = 't'", more).exit == 0
    lines[3]["now"] = 2
    assert line(run(lines, RULES, "[group]\nby = 't'", more)) == 1


def test_lines_from_begin_to_end_are_one_event(run: Any) -> None:
    lines = [
        {"ev": "up", "node": "a"},
        {"ev": "up", "node": "b"},
        {"node": "b", "end": 1, "n": 1},
        {"node": "a", "end": 1, "n": 1},
    ]
    group = "[group]\nbegin = 'has(ev)'\nend = 'has(end)'\n[fields]\nn = 'last.n'"
    assert run(lines, RULES, group).exit == 0
    assert run(lines, RULES, group).result.events == 2


@pytest.mark.slow
def test_one_line_is_several_steps(run: Any) -> None:
    rule = '[[event]]\nwhen = "ev == \'many\'"\ndo = "Jump{len(bys)}(by = bys[i]); Up?; Up*"\n'
    many = [{"ev": "many", "node": "a", "bys": [1, 2], "n": 7}]
    assert run(many, rule).exit == 0
    assert line(run([{"ev": "many", "node": "a", "bys": [1, 2], "n": 2}], rule)) == 1
    few = run(many, rule, head="repeat = 2\n")
    assert judgement(few) == ("inconclusive", 20)


@pytest.mark.long(reason="it needs a large input")
def test_a_line_may_send_thousands_of_messages(run: Any) -> None:
    """Only the log gives the receivers.

    The search must not try all their orders or combinations.
    """
    send = "id = 'id'\n[send]\neach = 'said'\nmessage = \"{ 'type': 'Told', 'n': 0 }\"\nto = 'it'\n"
    rule = "[[event]]\ndo = \"(Tell(to = 'b') | Tell(to = 'c')){len(said)}\"\n"
    assert run([{"node": "a", "said": [*["b"] * 1200, "c", "c", "b"]}], send, rule).exit == 0
    assert line(run([{"node": "a", "said": [*["b"] * 40, "c", "c", "b", "a"]}], send, rule)) == 1


@pytest.mark.slow
def test_named_fields_with_comprehensions_and_rounds(run: Any) -> None:
    """A named field is computed once for each line, unless it depends on `i`."""
    fields = (
        "[fields]\nbys = '[2 for x in said if x in {y for y in odd}]'\n"
        "odd = '[x for x in said if last[x] % 2 == 1]'\n"
    )
    fields += "last = '{x: k for k, x in enumerate(said)}'\nnow = 'bys[i] - 1'\n"
    rule = "[[event]]\ndo = 'Jump{len(bys)}(by = now)'\n"
    assert run([{"node": "a", "said": [7, 8, 7, 9], "n": 2}], rule, fields).exit == 0
    assert run([{"node": "a", "said": list(range(100)), "n": 50}], rule, fields).exit == 0


def test_one_of_several_steps(run: Any) -> None:
    rule = '[[event]]\ndo = "Up | Jump"\nrequire = ["n[self] >= 2"]\n'
    assert run([{"node": "a", "n": 2}], rule).exit == 0
    assert line(run([{"node": "a", "n": 1}], rule)) == 1


def test_silent_steps_are_bounded_and_counted(run: Any) -> None:
    quiet = '[[silent]]\ndo = "Up"\nlimit = 2\nrun = 2\n'
    answer = run([up("a", 1), up("a", 4), up("a", 5)], RULES, quiet)
    assert answer.exit == 0 and answer.silent() == (2,)
    assert line(run([up("a", 1), up("a", 3), up("a", 6)], RULES, quiet)) == 3


def test_a_silent_step_is_tried_before_a_matching_event(run: Any) -> None:
    quiet = '[[silent]]\ndo = "crash Node"\nwhen = "ev == \'recv\'"\n'
    lines = [
        tell("a", "b", 0, 1),
        up("a", 1),
        tell("a", "b", 1, 2),
        recv("b", "a", 1, 2, heard=1),
        recv("b", "a", 0, 1, heard=0),
    ]
    assert line(run(lines, IDS, RULES)) == 5
    answer = run(lines, IDS, RULES, quiet, faults='["crash(Node)"]')
    assert answer.exit == 0 and answer.silent() == (1,)


def test_the_first_lines_give_the_initial_state(run: Any) -> None:
    rule = "[[event]]\nwhen = \"ev == 'start'\"\nset = { 'n[self]' = 'n' }\n"
    start = {"ev": "start", "node": "a", "n": 40}
    assert run([start, up("a", 41), up("b", 1)], RULES, rule).exit == 0
    assert line(run([up("a", 1), start], RULES, rule)) == 2


def test_a_missing_update_means_no_change(run: Any) -> None:
    rule = (
        '[[event]]\nwhen = "ev == \'maybe\'"\ndo = "Up?"\n'
        "after = { 'n[self]' = { update = 'new' } }\nobserve = false\n"
    )
    assert (
        run(
            [{"ev": "maybe", "node": "a", "new": 1}, {"ev": "maybe", "node": "a"}, up("a", 2)],
            RULES,
            rule,
        ).exit
        == 0
    )
    assert line(run([{"ev": "maybe", "node": "a"}, up("a", 2)], RULES, rule)) == 2
    answer = run([{"ev": "maybe", "node": "a"}], RULES, rule.replace("Up?", "Up"))
    assert line(
        answer
    ) == 1 and "`n[self]` is 1, but the log says that it did not change" in "\n".join(
        answer.lines(False)
    )


def test_an_event_without_steps_checks_conditions(run: Any) -> None:
    rule = '[[event]]\nwhen = "ev == \'look\'"\nrequire = ["exists q: Node. sent Told(n[self]) to q"]\n'
    lines = [up("a", 1), tell("a", "b", 1, 7), {"ev": "look", "node": "a"}]
    assert run(lines, RULES, rule).exit == 0
    assert line(run([up("a", 1), {"ev": "look", "node": "a"}], RULES, rule)) == 2


def test_a_violated_property_is_named(run: Any, tmp_path: Path) -> None:
    binding = BASE.replace("FAULTS", "[]").replace("top = 50", "top = 50\nbad = 2") + RULES
    spec = tmp_path / "counters.spec"
    log = tmp_path / "log.ndjson"
    spec.write_text(SPEC.replace("NETWORK", "set"))
    log.write_text("".join(json.dumps(up("a", n)) + "\n" for n in (1, 2)))
    answer = validate(spectrace.load(spec), [str(log)], parse_binding(binding))
    assert (
        line(answer) == 2
        and answer.diagnosis
        and (answer.diagnosis.about, answer.diagnosis.property) == ("property", "NotBad")
    )
    assert (
        validate(
            spectrace.load(spec), [str(log)], parse_binding("skip = ['NotBad']\n" + binding)
        ).exit
        == 0
    )


# ── order ──


def clock(a: int, b: int) -> dict[str, Any]:
    return {"vc": {"a": a, "b": b}}


def test_files_are_merged_by_clocks(run: Any) -> None:
    order = "[order]\nby = 'clock'\n"
    one = [
        up("a", 1, **clock(1, 0)),
        tell("a", "b", 1, 7, **clock(2, 0)),
        recv("a", "b", 0, 8, **clock(3, 3)),
    ]
    two = [recv("b", "a", 1, 7, heard=1, **clock(2, 1)), tell("b", "a", 0, 8, **clock(2, 2))]
    two.insert(1, up("b", 1, **clock(2, 2)))
    two[2] = tell("b", "a", 1, 8, **clock(2, 3))
    one[2]["k"] = 1
    for files in ([one, two], [two, one]):
        assert run(files, IDS, RULES, order).exit == 0
    incomplete = run([one[1:], two], IDS, RULES, order)
    assert incomplete.exit == 14


def test_a_file_that_contradicts_its_clocks(run: Any) -> None:
    lines = [recv("b", "a", 0, 7, **clock(1, 1)), tell("a", "b", 0, 7, **clock(1, 0))]
    answer = run(lines, IDS, RULES, "[order]\nby = 'clock'\n")
    assert line(answer) == 1 and answer.diagnosis.about == "order"
    assert run(lines, IDS, RULES, "[order]\nby = 'clock'\nshuffled = true\n").exit == 0


def test_sends_come_before_receives(run: Any) -> None:
    lines = [recv("b", "a", 0, 7), tell("a", "b", 0, 7)]
    answer = run(lines, IDS, RULES)
    assert line(answer) == 1 and answer.diagnosis.about == "order"
    assert run(lines, IDS, RULES, "[order]\nby = 'pairs'\n").exit == 0


def test_lines_of_one_node_are_not_reordered(run: Any) -> None:
    lines = [up("a", 2), up("a", 1), up("b", 1)]
    answer = run(lines, IDS, RULES, "[order]\nby = 'pairs'\n")
    assert line(answer) == 1 and answer.diagnosis.about == "behaviour"


def test_events_within_the_uncertainty_are_reordered(run: Any) -> None:
    lines = [recv("b", "a", 0, 7, ts=1.0), tell("a", "b", 0, 7, ts=1.002)]
    assert run(lines, IDS, RULES, "[order]\nby = 'time'\nuncertainty = 0.005\n").exit == 0
    assert run(lines, IDS, RULES, "[order]\nby = 'time'\nuncertainty = 0.001\n").exit == 14
    later = [*lines, up("b", 1, ts=2.0), up("a", 1, ts=2.001)]
    assert run(later, IDS, RULES, "[order]\nby = 'time'\nuncertainty = 0.005\n").exit == 0


LOOSE = "[order]\nby = 'time'\nuncertainty = 0.005\nlazy = true\nloose = \"ev == 'recv'\"\n"


def test_only_loose_events_may_be_late(run: Any) -> None:
    early = [recv("b", "a", 0, 7, ts=1.0), tell("a", "b", 0, 7, ts=1.002)]
    assert run(early, IDS, RULES, LOOSE).exit == 0
    assert line(run(early, IDS, RULES, LOOSE.replace("'recv'", "'up'"))) == 1


def test_a_postponed_event_postpones_later_ones_of_its_node(run: Any) -> None:
    """b's receipt and its next step both wait until a has sent the message."""
    lines = [
        recv("b", "a", 1, 7, ts=1.0),
        up("b", 1, ts=1.001),
        up("a", 1, ts=1.001),
        tell("a", "b", 1, 7, ts=1.002),
    ]
    assert run(lines, IDS, RULES, LOOSE).exit == 0
    late = [*lines[:3], tell("a", "b", 1, 7, ts=1.009)]
    answer = run(late, IDS, RULES, LOOSE)
    # the postponed line, not the one that ended its wait
    assert answer.exit == 14 and line(answer) == 1


def test_the_receipt_of_an_unsent_id_is_not_postponed(run: Any) -> None:
    strict = LOOSE + (
        "sent = \"send.id if ev == 'tell' else missing\"\n"
        "received = \"id if ev == 'recv' else missing\"\n"
    )
    early = [recv("b", "a", 0, 7, ts=1.0), tell("a", "b", 0, 7, ts=1.002)]
    assert line(run(early, IDS, RULES, strict)) == 1
    assert (
        run(early, IDS, RULES, strict.replace("id if ev == 'recv'", "other if ev == 'recv'")).exit
        == 0
    )


def test_a_header_needs_no_time(run: Any) -> None:
    lines = [{"ev": "up", "n": 5}, up("a", 1, ts=1.0)]
    assert run(lines, RULES, LOOSE, head="ignore = ['not has(node)']\n").exit == 0


def test_files_are_merged_by_time_if_the_binding_says_so(run: Any) -> None:
    one = [tell("a", "b", 0, 7, ts=2.0), recv("a", "b", 1, 8, ts=5.0)]
    two = [up("b", 1, ts=1.0), recv("b", "a", 0, 7, ts=3.0)]
    files = [[{"header": "b"}, *two, tell("b", "a", 1, 8, ts=4.0)], one]
    head = "ignore = ['has(header)']\n"
    for logs in (files, files[::-1]):
        assert run(logs, IDS, RULES, "[order]\nmerge = true\n", head=head).exit == 0
        assert run(logs, IDS, RULES, head=head).exit == 14
    untimed = [[{k: v for k, v in x.items() if k != "ts"} for x in file] for file in files]
    with pytest.raises(UsageError, match="this line has no `ts`"):
        run(untimed, IDS, RULES, "[order]\nmerge = true\n", head=head)
    with pytest.raises(UsageError, match="neither a number nor a date"):
        run([[up("b", 1, ts="soon")], one], IDS, RULES, "[order]\nmerge = true\n", head=head)
    assert run(untimed[0][:2], IDS, RULES, "[order]\nmerge = true\n", head=head).exit == 0


def test_merge_orders_concurrent_events_by_time(run: Any) -> None:
    files = [
        [recv("b", "a", 0, 7, ts=3.0, vc={"b": 1})],
        [tell("a", "b", 0, 7, ts=2.0, vc={"a": 1})],
    ]
    order = "[order]\nby = 'clock'\nmerge = true\n"
    for logs in (files, files[::-1]):
        assert run(logs, RULES, order).exit == 0
    assert run(files, RULES, order.replace("true", "false")).exit == 0  # the clocks leave it open
    assert run([[{**files[0][0], "ts": 1.0}], files[1]], RULES, order).exit == 14
    later = [[{**files[0][0], "ts": 1.0, "vc": {"a": 1, "b": 1}}], files[1]]
    assert run(later, RULES, order).exit == 0  # clocks come first


@pytest.mark.verdict
def test_agree_rejects_lines_that_differ(run: Any) -> None:
    agree = "[[agree]]\nof = 'id'\nfield = 'what'\n"
    lines = [
        tell("a", "b", 0, 7, what=[1]),
        recv("b", "a", 0, 7),
        tell("a", "b", 0, 8, what=[2]),
        recv("b", "a", 0, 8, what=[2]),
    ]
    lines[0]["id"] = lines[0]["send"]["id"]
    lines[2]["id"] = lines[2]["send"]["id"]
    assert run(lines, IDS, RULES, agree).exit == 0
    lines[3]["what"] = [1]
    answer = run(lines, IDS, RULES, agree)
    assert line(answer) == 4 and answer.diagnosis.about == "behaviour"
    assert (
        "`what` is [1] here, but [2] at" in answer.diagnosis.reasons[0]
        and "log0.ndjson:3" in answer.diagnosis.reasons[0]
    )
    lines.insert(2, {"header": 1, "id": 8, "what": [3]})
    assert line(run(lines, IDS, RULES, agree, head="ignore = ['has(header)']\n")) == 5
    with pytest.raises(UsageError, match="has no `fields`"):
        run(lines, IDS, RULES, agree.replace("field", "fields"))


# ── diagnoses and coverage ──


def test_a_missing_step_is_guessed(run: Any) -> None:
    answer = run([up("a", 1), up("a", 3), up("a", 4), up("a", 5)], RULES)
    assert line(answer) == 2
    assert any("a: Up" in r for r in answer.diagnosis.remedies)


def test_coverage_counts(run: Any) -> None:
    data = run([up("a", 1), up("b", 1), {"ev": "up", "node": "b"}], RULES).data()["coverage"]
    assert data["actions"]["Up"] == 3 and data["actions"]["Tell"] == 0
    assert data["compared"]["n[self] = n"] == 2 and data["compared"]["heard[self] = heard"] == 0


@pytest.mark.verdict
def test_an_invalid_value_is_rejected_if_earlier_ones_were_valid(run: Any) -> None:
    answer = run([up("a", 1), up("b", 1), up("c", "one")], RULES)
    assert line(answer) == 3 and '`n`: "one" is not of type' in answer.diagnosis.reasons[0]
    with pytest.raises(spectrace.UsageError, match='`n`: "one" is not of type'):
        run([up("a", "one")], RULES)


def test_a_name_is_within_its_range(run: Any) -> None:
    look = "[[event]]\nwhen = \"ev == 'look'\"\nrequire = ['k >= n[self]']\n"
    answer = run(
        [{"ev": "look", "node": "a", "k": k} for k in (1, 51)], look, names="k = 'Count = k'\n"
    )
    assert line(answer) == 2 and "`k`: 51 is not of type 0..50" in answer.diagnosis.reasons[0]


def test_too_many_open_parameters_need_the_solver(run: Any) -> None:
    rule = (
        "[[event]]\nwhen = \"ev == 'leap'\"\ndo = 'Leap'\n"
        "args = { one = 'a', two = 'b', three = 'c' }"
    )
    assert run([{"ev": "leap", "node": "a", "n": 6, "a": 1}], rule).exit == 0
    assert run([{"ev": "leap", "node": "a", "n": 6}], rule).result.is_solved
    with without_solver(), pytest.raises(spectrace.UsageError, match="taken in 125,000 ways"):
        run([{"ev": "leap", "node": "a", "n": 6}], rule)


def test_a_compressed_log(run: Any, tmp_path: Path) -> None:
    run([up("a", 1)], RULES)
    packed = tmp_path / "log.ndjson.gz"
    packed.write_bytes(gzip.compress((tmp_path / "log0.ndjson").read_bytes()))
    binding = parse_binding(BASE.replace("FAULTS", "[]") + RULES)
    assert validate(spectrace.load(tmp_path / "counters.spec"), [str(packed)], binding).exit == 0
    packed.write_bytes(packed.read_bytes()[:-9])
    with pytest.raises(spectrace.UsageError):
        validate(spectrace.load(tmp_path / "counters.spec"), [str(packed)], binding)


def test_a_last_line_that_is_cut_off_is_left_out(run: Any, tmp_path: Path) -> None:
    run([up("a", 1)], RULES)
    log = tmp_path / "log0.ndjson"
    binding = parse_binding(BASE.replace("FAULTS", "[]") + RULES)
    log.write_text(log.read_text() + '{"ev": "up", "no')
    answer = validate(spectrace.load(tmp_path / "counters.spec"), [str(log)], binding)
    assert answer.exit == 0 and answer.data()["warnings"][0].endswith(
        "log0.ndjson:2: this last line is cut off, and left out"
    )
    log.write_text(log.read_text() + "\n")
    with pytest.raises(spectrace.UsageError, match=r"log0\.ndjson:2: not JSON"):
        validate(spectrace.load(tmp_path / "counters.spec"), [str(log)], binding)


def test_a_vector_clock_must_advance(run: Any) -> None:
    # it may begin anywhere
    assert run([up("a", 1, **clock(-1, 0))], RULES, "[order]\nby = 'clock'\n").exit == 0
    lines = [up("a", 1, **clock(1, 0)), up("b", 1, **clock(0, 1)), up("b", 2, **clock(0, 1))]
    assert line(run(lines, IDS, RULES, "[order]\nby = 'clock'\n")) == 3


@pytest.mark.parametrize(
    ("a", "b", "wrong"),
    [((2, 0), (2, 2), 0), ((2, 0), (1, 2), 3), ((1, 1), (1, 3), 4), ((2, 0), (2, 4), 0)],
)
def test_a_vector_clock_includes_its_predecessor_and_the_message(
    run: Any, a: Any, b: Any, wrong: int
) -> None:
    lines = [
        up("b", 1, **clock(0, 1)),
        tell("a", "b", 0, 1, **clock(*a)),
        recv("b", "a", 0, 1, **clock(*b)),
    ]
    if a == (1, 1):  # a later clock of b lacks the entry for a
        lines = [*lines, up("b", 2, **clock(0, 4))]
    answer = run(lines, IDS, RULES, "[order]\nby = 'clock'\n")
    assert (line(answer) if answer.exit else 0) == wrong
    assert not wrong or answer.diagnosis.about == "order"


def test_a_crash_or_a_loss_is_guessed(run: Any) -> None:
    lines = [
        tell("a", "b", 0, 1),
        up("a", 1),
        tell("a", "b", 1, 2),
        recv("b", "a", 1, 2, heard=1),
        recv("b", "a", 0, 1, heard=0),
    ]
    answer = run([*lines, up("b", 1)], IDS, RULES)
    assert line(answer) == 5
    assert "a step before it that left no line: b crashes and restarts" in answer.diagnosis.remedies
    lines = [
        tell("a", "b", 0, 1),
        up("a", 1),
        tell("a", "b", 1, 2),
        recv("b", "a", 1, 2),
        up("b", 1),
    ]
    answer = run(lines, IDS, RULES, network="fifo capacity 2")
    assert line(answer) == 4
    assert any("the network loses Told(0)" in r for r in answer.diagnosis.remedies)


def test_in_flight_behaves_like_a_dict() -> None:
    from spectrace.core.spec.typed.values import Rec
    from spectrace.logs.spec.in_flight import MessagesInFlight

    pairs = MessagesInFlight()
    plain = {}
    for i in range(3000):
        gone = i // 2 if i % 3 == 0 and i // 2 in plain else None
        pairs, plain[i] = pairs.changed({i: Rec("M", (i,))}, gone), Rec("M", (i,))
        if gone is not None:
            del plain[gone]
    assert dict(pairs.items()) == plain
    assert all(pairs.get(i) == plain.get(i) for i in range(3001))


@pytest.mark.parametrize("network", ["set", "bag capacity 3", "fifo capacity 3"])
@pytest.mark.parametrize(("who", "wrong"), [("b", 0), ("c", 3)])
def test_the_receiver_is_inferred_from_the_message(
    run: Any, network: str, who: str, wrong: int
) -> None:
    lines = [up("a", 1), tell("a", "b", 1, 1), {"ev": "recv", "id": 1, "k": 1, "who": who}]
    receive_rule = (
        '[[event]]\nwhen = "ev == \'recv\'"\ndo = "receive"\nrequire = ["heard[who] == 1"]\n'
    )
    answer = run(lines, IDS, RULES, receive_rule, network=network, names='who = "Node = who"\n')
    assert (line(answer) if answer.exit else 0) == wrong


def test_a_binding_without_self_gets_a_warning(tmp_path: Path, run: Any) -> None:
    assert not any("which process" in w for w in run([up("a", 1)], RULES).warnings())
    spec = tmp_path / "counters.spec"
    log = tmp_path / "log0.ndjson"
    nobody = '[sizes]\nNode = ["a"]\ntop = 9\n[[event]]\nwhen = "ev == \'up\'"\ndo = "Up"\n'
    assert any(
        "which process takes Up" in w
        for w in validate(
            spectrace.load(spec), [str(log)], parse_binding(nobody, "b.toml")
        ).warnings()
    )


BROADCAST = """
protocol crowd
sort Node
network NETWORK
message Hello
process Node
    var heard: bool = false
    action Call
        send Hello
    on Hello
        heard := true
reachable Heard: exists n: Node. heard[n]
instance three: Node = 3
"""
BROADCAST_BINDING = """
[sizes]
Node = ["a", "b", "c"]
[names]
self = "Node = node"
[send]
each = "sent"
message = "it"
to = "it.to"
id = "it.id"
[receive]
when = "has(got)"
message = "got"
id = "got.id"
from = "got.by"
[[event]]
when = "has(sent)"
do = "Call"
"""


@pytest.mark.parametrize("network", ["set", "bag capacity 9"])
@pytest.mark.parametrize(
    ("node", "by", "wrong"),
    [("b", "a", 0), ("b", None, 0), ("c", "a", 2), ("b", "c", 2), ("b", "somebody", 0)],
)
def test_the_id_of_a_broadcast_fixes_sender_and_receiver(
    tmp_path: Path, network: str, node: str, by: str | None, wrong: int
) -> None:
    (tmp_path / "crowd.spec").write_text(BROADCAST.replace("NETWORK", network))
    sent = [{"type": "Hello", "id": n, "to": to} for n, to in enumerate("abc")]
    got = {"type": "Hello", "id": 1, **({"by": by} if by else {})}
    (tmp_path / "log").write_text(
        json.dumps({"node": "a", "sent": sent}) + "\n" + json.dumps({"node": node, "got": got})
    )
    answer = validate(
        spectrace.load(tmp_path / "crowd.spec"),
        [str(tmp_path / "log")],
        parse_binding(BROADCAST_BINDING, "crowd.toml"),
    )
    if by == "somebody":  # it is no process, so the sender cannot be compared
        assert judgement(answer) == ("inconclusive", 20, "comparison got.by")
    else:
        assert (line(answer) if answer.exit else 0) == wrong
    if wrong and network == "set":  # in a bag, the spec's copies name their receivers
        assert ("was sent to b" if node == "c" else "was sent by a") in "\n".join(
            answer.lines(False)
        )


def test_coverage_of_a_message_with_two_handlers(tmp_path: Path) -> None:
    process = "single process P\n    var x: 0..1 = 0\n    action Go\n        send M\n"
    handlers = (
        "    on M\n        require x == 0\n        x := 1\n    on M\n        require x == 1\n"
    )
    (tmp_path / "a.spec").write_text(f"protocol a\nnetwork set\nmessage M\n{process}{handlers}")
    (tmp_path / "binding.toml").write_text(
        "[[event]]\nwhen = 'go'\ndo = 'Go'\n[[event]]\ndo = 'on M'\n"
    )
    (tmp_path / "log.ndjson").write_text('{"go": true}\n{"go": false}\n')
    data = spectrace.validate(tmp_path / "a.spec", tmp_path / "log.ndjson").data()["coverage"]
    assert data["actions"] == {"Go": 1, "on M": 1} and [
        g["held"] for g in data["guards"].values()
    ] == [1, 0]
