"""`new --binding` tries its guess on the log, and says what is left to edit."""

import json
import tomllib

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.models.loading.tla_options import LoadOptions
from spectrace.logs.api.languages import choose_spec
from spectrace.logs.api.new_binding import guess_binding

TICKETS = """\
protocol tickets
sort Ticket
enum Stage = fresh, open, closed
var stage: map Ticket -> Stage = {t: fresh for t in Ticket}
action Open(t: Ticket)
    require stage[t] == fresh
    stage[t] := open
action Close(t: Ticket)
    require stage[t] == open
    stage[t] := closed
"""
LEASES = """\
protocol leases
sort Client
message Granted(n: 0..9)
message Returned(c: Client)
single process Manager
    var count: 0..9 = 0
    action Grant(c: Client)
        count += 1
        send Granted(count) to c
    on Returned(c)
        count -= 1
process Client
    var held: bool = false
    on Granted(n)
        held := true
    action Leave
        require held
        held := false
        send Returned(self)
"""


def guess(tmp_path, spec, rows):
    (tmp_path / "my.spec").write_text(spec)
    (tmp_path / "log.ndjson").write_text("".join(json.dumps(row) + "\n" for row in rows))
    return guess_binding(
        str(tmp_path / "log.ndjson"), choose_spec(tmp_path / "my.spec", LoadOptions()), "b.toml"
    )


@pytest.mark.parametrize("key", ["t", "ticket", "ticket_id", "ticketId"])
@pytest.mark.parametrize(
    "events", [["Open", "Open"], ["ticket.open", "ticket.open"], ["TicketOpen", "ticket_open"]]
)
def test_ids_and_their_entries_are_found(key, events, tmp_path):
    rows = [{"what": event, key: f"id{i}", "stage": "open"} for i, event in enumerate(events)]
    binding = guess(tmp_path, TICKETS, rows)
    assert (binding.verdict, binding.to_edit) == ("accept", [])
    assert '"stage[t]" = "stage"' in binding.text


def test_an_id_inside_an_object_is_found(tmp_path):
    binding = guess(
        tmp_path,
        TICKETS,
        [{"ev": "Open", "ticket": {"id": name}, "stage": "open"} for name in "ab"],
    )
    assert (binding.verdict, binding.to_edit) == ("accept", [])
    assert 't = "Ticket = ticket.id"' in binding.text


@pytest.mark.parametrize("manager", ["Manager", "man", "boss"])
def test_a_single_process_is_known_by_its_name_or_its_actions(manager, tmp_path):
    granted = {"to": "c1", "mid": 1, "msg": {"type": "Granted", "n": 1}}
    returned = {"to": manager, "mid": 2, "msg": {"type": "Returned", "c": "c1"}}
    rows = [
        {"node": manager, "ev": "Grant", "c": "c1", "sent": [granted], "count": 1},
        {"node": "c1", "ev": "recv", "mid": 1, "held": True},
        {"node": "c1", "ev": "Leave", "sent": [returned], "held": False},
        {"node": manager, "ev": "recv", "mid": 2, "count": 0},
    ]
    binding = guess(tmp_path, LEASES, rows)
    assert (binding.verdict, binding.to_edit) == ("accept", [])
    assert 'Client = ["c1"]' in binding.text


def test_a_rejection_is_reported_with_its_line(tmp_path):
    binding = guess(tmp_path, TICKETS, [{"ev": "Open", "t": "a"}, {"ev": "Close", "t": "b"}])
    assert binding.verdict == "reject"
    assert "log.ndjson:2: " in binding.to_edit[0]


def test_an_event_without_a_step_is_left_to_edit(tmp_path):
    binding = guess(
        tmp_path, TICKETS, [{"ev": "Open", "t": "a", "stage": "open"}, {"ev": "xyzzy", "t": "a"}]
    )
    (item,) = binding.to_edit
    place, _, text = item.partition(": ")
    assert text == "lines with ev == 'xyzzy' take no step yet"
    assert binding.text.split("\n")[int(place.removeprefix("b.toml:")) - 1].startswith("# do = ")


def test_a_field_that_cannot_be_read_is_left_to_edit(tmp_path):
    binding = guess(tmp_path, TICKETS, [{"ev": "Open", "t": "a", "stage": "begun"}])
    assert binding.verdict == "error"
    assert '"begun" is not of type Stage' in binding.to_edit[0]


def test_two_kinds_of_process_get_their_own_nodes(tmp_path):
    spec = tmp_path / "posts.spec"
    spec.write_text(
        "protocol posts\nsort Reader\ntype Writer = 0..1\nmessage Post\n"
        "process Writer\n    var posts: 0..9 = 0\n"
        "    action Write\n        posts += 1\n        send Post\n"
        "process Reader\n    var seen: bool = false\n    on Post\n        seen := true\n"
    )
    lines = [
        {"node": "w0", "ev": "write", "posts": 1},
        {"node": "x", "ev": "recv", "msg": {"type": "Post"}, "seen": True},
        {"node": "w1", "ev": "write", "posts": 1},
        {"node": "y", "ev": "recv", "msg": {"type": "Post"}, "seen": True},
        {"node": "w1", "ev": "write", "posts": 2},
    ]
    log, binding = tmp_path / "log.ndjson", tmp_path / "binding.toml"
    log.write_text("".join(json.dumps(line) + "\n" for line in lines))
    assert run(["new", "--binding", str(log), "--spec", str(spec), "-o", str(binding)]) == 0
    assert spectrace.validate(spec, log, strict=True).exit == 0
    log.write_text(log.read_text().replace('"posts": 2', '"posts": 3'))
    assert spectrace.validate(spec, log).verdict == "reject"


def test_a_time_with_more_digits_than_a_float(tmp_path, capsys):
    log = tmp_path / "log.ndjson"
    log.write_text('{"node": "r1", "ev": "prepare", "ts": 1772618401.123456789}\n')
    assert run(["new", "--binding", str(log), "-o", "-"]) == 0
    assert "number: 1772618401.123456789" in capsys.readouterr().out


@pytest.mark.parametrize("event", ["recv", "step"])
def test_a_binding_for_messages_without_ids_is_valid_toml(event, tmp_path, capsys):
    prepare = {"type": "Prepare"}
    rows = [
        {"node": "a", "ev": "prepare", "sent": [{"to": "b", "msg": prepare}]},
        {"node": "b", "ev": event, "msg": prepare, "sent": []},
    ]
    log = tmp_path / "log.ndjson"
    log.write_text("".join(json.dumps(row) + "\n" for row in rows))
    assert run(["new", "--binding", str(log), "--spec", "paxos", "-o", "-"]) == 0
    when = tomllib.loads(capsys.readouterr().out)["receive"]["when"]
    assert when == ('ev == "recv"' if event == "recv" else "false")


def test_a_second_log_is_not_proposed_as_the_output(tmp_path, capsys):
    logs = [tmp_path / "a.ndjson", tmp_path / "b.ndjson"]
    for log in logs:
        log.write_text('{"ev": "Open"}\n')
    assert run(["new", "--binding", *map(str, logs)]) == 1
    assert "hint: give one log" in capsys.readouterr().err


def test_a_single_process_sends_beside_messages_with_a_sender(tmp_path):
    spec = LEASES.replace("on Returned(c)", "on Returned(c) from d")
    granted = {"to": "c1", "mid": 1, "msg": {"type": "Granted", "n": 1}}
    returned = {"to": "Manager", "mid": 2, "msg": {"type": "Returned", "c": "c1"}}
    rows = [
        {"node": "Manager", "ev": "Grant", "c": "c1", "sent": [granted]},
        {"node": "c1", "ev": "recv", "src": "Manager", "mid": 1},
        {"node": "c1", "ev": "Leave", "sent": [returned]},
        {"node": "Manager", "ev": "recv", "src": "c1", "mid": 2},
    ]
    binding = guess(tmp_path, spec, rows)
    assert binding.verdict == "accept" and 'from = "src"' in binding.text
    rows[3]["src"] = "Manager"
    assert guess(tmp_path, spec, rows).verdict == "reject"


def test_a_rule_without_a_step_is_not_held_against_the_log(tmp_path):
    spec, log = tmp_path / "turn.spec", tmp_path / "log.ndjson"
    spec.write_text(
        "protocol turn\nvar busy: bool = false\naction Begin\n    busy := true\n"
        "action Finish\n    require busy\n    busy := false\n"
    )
    log.write_text('{"ev": "xyzzy"}\n{"ev": "finished"}\n')
    draft = guess_binding(str(log), choose_spec(spec, LoadOptions()), "b.toml")
    assert draft.verdict == "reject" and "bug" not in draft.summary
    assert draft.to_edit[0].endswith("lines with ev == 'xyzzy' take no step yet")
