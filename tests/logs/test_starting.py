"""The binding that `spectrace new --binding` writes: what it finds in a log, and that it can be
read.
"""

from __future__ import annotations

import json
import tomllib
from pathlib import Path
from typing import Any

import pytest

from spectrace.cli import run
from spectrace.logs import EventLog
from spectrace.logs.events.binding import parse_binding

TRACES = Path(__file__).parents[2] / "traces"


@pytest.mark.slow
def test_it_finds_events_fields_variables_and_clocks(capsys: Any) -> None:
    assert (
        run(
            [
                "new",
                "--binding",
                str(TRACES / "pysyncobj/accepted/start.ndjson.gz"),
                "--spec",
                "pysyncobj",
            ]
        )
        == 0
    )
    text = capsys.readouterr().out
    generated = tomllib.loads(text)
    assert generated["order"] == {"by": "clock", "clock": "vc", "node": "node"}
    assert (
        generated["after"]["term[self]"] == "post.term"
        and generated["names"]["self"] == "Server = node"
    )
    assert [e["when"] for e in generated["event"]][:2] == ["ev == 'recv'", "ev == 'tick'"]
    assert (
        "# 22 lines" in text and 'post.role                            40  text: "follower"' in text
    )
    parse_binding(text)


def test_it_finds_actions_by_their_names(tmp_path: Path, capsys: Any) -> None:
    log = tmp_path / "log.ndjson"
    log.write_text(
        "".join(
            json.dumps({"event": e, "node": "rm1"}) + "\n"
            for e in ("prepare", "prepare", "decide_commit")
        )
    )
    out = tmp_path / "binding.toml"
    assert run(["new", "--binding", str(log), "--spec", "two_phase_commit", "-o", str(out)]) == 0
    rules = {e["when"]: e.get("do", "") for e in tomllib.loads(out.read_text())["event"]}
    assert (
        "Prepare" in rules["event == 'prepare'"]
        and rules["event == 'decide_commit'"] == "DecideCommit"
    )
    capsys.readouterr()
    assert run(["new", "--binding", str(log)]) == 0
    parse_binding(capsys.readouterr().out)


def test_errors(tmp_path: Path, capsys: Any) -> None:
    assert run(["new"]) == 1
    assert run(["new", "x", "--binding", "y"]) == 1
    assert run(["new", "--binding", "nowhere"]) == 1
    empty = tmp_path / "empty.ndjson"
    empty.write_text("")
    assert run(["new", "--binding", str(empty)]) == 1
    assert "Traceback" not in capsys.readouterr().err


TWO_PHASE = [
    {"host": "a", "what": "prepare", "st": "PREPARED"},
    {"host": "coord", "what": "got", "pkt": {"kind": "prepared", "from": "a"}},
    {"host": "coord", "what": "decide"},
    {"host": "a", "what": "got", "pkt": {"kind": "commit"}, "st": "COMMITTED"},
]


def test_it_finds_messages_and_values_in_fields_of_other_names(tmp_path: Path, capsys: Any) -> None:
    log = tmp_path / "log.ndjson"
    log.write_text("".join(json.dumps(x) + "\n" for x in TWO_PHASE))
    assert run(["new", "--binding", str(log), "--spec", "two_phase_commit"]) == 0
    generated = tomllib.loads(capsys.readouterr().out)
    assert generated["after"] == {"rm_state[self]": "st"}
    assert generated["values"] == {"RMState": {"PREPARED": "prepared", "COMMITTED": "committed"}}
    assert generated["receive"] == {"when": "has(pkt)", "message": "pkt"}
    assert (
        generated["message"]["Prepared"]["when"] == "kind == 'prepared'"
        and "Commit" in generated["message"]
    )
    assert {e["when"] for e in generated["event"]} == {
        f"what == '{w}'" for w in ("prepare", "got", "decide")
    }


def test_it_finds_events_inside_of_an_object_that_every_line_has(
    tmp_path: Path, capsys: Any
) -> None:
    log = tmp_path / "log.ndjson"
    rows = [
        {"msg": "trace", "event": {"name": n, "nid": "1", "msg": {"type": t}}}
        for n, t in (("Send", "A"), ("Tick", "B"))
    ]
    log.write_text("".join(json.dumps(x) + "\n" for x in rows))
    assert run(["new", "--binding", str(log)]) == 0
    generated = tomllib.loads(capsys.readouterr().out)
    assert generated["order"]["node"] == "event.nid"
    assert {e["when"] for e in generated["event"]} == {
        "event.name == 'Send'",
        "event.name == 'Tick'",
    }


@pytest.mark.slow
def test_it_reads_names_in_camel_case_and_nested(tmp_path: Path, capsys: Any) -> None:
    log = tmp_path / "log.ndjson"
    rows = [
        {
            "timestampMs": 1700000000123 + i,
            "source": {"nodeId": node, "pid": 7},
            "msgId": f"m{i}",
            "eventType": f"{step}RequestVote",
            "state": {"currentTerm": i, "log": [i]},
            "message": {"kind": "RequestVote", "fromNode": "n1", "payload": {"term": 1}},
        }
        for i, (node, step) in enumerate([("n1", "send"), ("n2", "recv"), ("n3", "recv")])
    ]
    log.write_text("".join(json.dumps(x) + "\n" for x in rows))
    assert run(["new", "--binding", str(log), "--spec", "raft"]) == 0
    text = capsys.readouterr().out
    generated = tomllib.loads(text)
    assert (
        generated["names"]["self"] == "Server = source.nodeId"
        and generated["order"]["node"] == "source.nodeId"
    )
    assert (
        generated["sizes"]["max_term"]["max"] == "state.currentTerm"
        and generated["sizes"]["max_log"]["max"] == "len(state.log)"
    )
    assert generated["receive"] == {
        "when": "eventType in ['recvRequestVote']",
        "message": "message",
    }
    assert (
        generated["message"]["RequestVote"]["term"] == "payload.term"
        and 'message["fromNode"]' in text
    )
    assert {e["when"] for e in generated["event"]} == {
        "eventType == 'sendRequestVote'",
        "eventType == 'recvRequestVote'",
    }


def test_a_binding_that_checks_nothing_gets_a_warning(tmp_path: Path, capsys: Any) -> None:
    log = tmp_path / "log.ndjson"
    binding = tmp_path / "binding.toml"
    log.write_text("".join(json.dumps(x) + "\n" for x in TWO_PHASE))
    binding.write_text("[sizes]\nRM = ['a']\n[[event]]\nwhen = 'true'\n")
    assert run(["validate", "two_phase_commit", str(log), "--binding", str(binding)]) == 20
    assert "nothing was checked against the spec" in capsys.readouterr().out


def test_the_binding_for_an_event_log_works_unchanged(tmp_path: Path, capsys: Any) -> None:
    """The log includes TM, which the spec declares as a `single process`, and a restart of it."""
    file = tmp_path / "log.ndjson"
    binding = tmp_path / "binding.toml"
    with file.open("w") as out:
        tm = EventLog("tm", out)
        rms = [EventLog(f"rm{i}", out) for i in (1, 2)]
        tm.event("restart", state="init")
        headers = []
        for rm in rms:
            with rm.step("prepare", state="prepared") as step:
                headers.append(step.send("tm", {"type": "prepared", "rm": rm.node}))
        for header in headers:
            tm.event(
                "recv", received=header, msg={"type": "prepared", "rm": header["src"]}, state="init"
            )
        with tm.step("decide", state="done_commit") as step:
            header = step.send("rm1", {"type": "commit"})
        rms[0].event("recv", received=header, msg={"type": "commit"}, state="committed")
    assert (
        run(["new", "--binding", str(file), "--spec", "two_phase_commit", "-o", str(binding)]) == 0
    )
    generated = tomllib.loads(binding.read_text())
    assert (
        generated["faults"] == ["crash(TM) <= 10"]
        and generated["values"]["TM"] == {"tm": "TM"}
        and generated["receive"]["id"] == "mid"
    )
    assert run(["validate", "two_phase_commit", str(file), "--binding", str(binding)]) == 0
    assert "warning" not in capsys.readouterr().out.replace("warning: `ready", "")
    lines = file.read_text().splitlines(True)
    # the first receipt is missing; no later line depends on it
    file.write_text("".join(lines[:3] + lines[4:5]))
    assert run(["validate", "two_phase_commit", str(file), "--binding", str(binding)]) == 0
    assert "the vector clock of tm is 3, but was 1 in its previous line" in capsys.readouterr().out
    file.write_text("".join(lines))
    file.write_text(
        file.read_text().replace('"src":"rm2","mid":"rm2.0.1"', '"src":"rm2","mid":"rm1.0.1"')
    )
    assert run(["validate", "two_phase_commit", str(file), "--binding", str(binding)]) == 14
    assert "Traceback" not in capsys.readouterr().err


@pytest.mark.slow
def test_a_log_that_names_only_the_ids_of_messages(tmp_path: Path, capsys: Any) -> None:
    """A log as in the guide: lines do not repeat the received message, and events have arbitrary
    names.
    """
    logs = {n: EventLog(n, tmp_path / f"{n}.ndjson") for n in ("n1", "n2", "n3")}
    with logs["n1"].step("timeout", term=1, role="candidate") as step:
        asked = {
            n: step.send(n, {"type": "request_vote", "term": 1, "last_log_index": 0})
            for n in ("n2", "n3")
        }
    votes = []
    for n, header in asked.items():
        with logs[n].step("vote", received=header, role="follower") as step:
            votes.append(
                step.send("n1", {"type": "request_vote_reply", "term": 1, "vote_granted": True})
            )
    with logs["n1"].step("count", received=votes[0], role="leader") as step:
        for n in ("n2", "n3"):
            step.send(n, {"type": "append_entries", "entries": []})
    files = [str(tmp_path / f"{n}.ndjson") for n in logs]
    whole = tmp_path / "all.ndjson"
    binding = tmp_path / "binding.toml"
    whole.write_text("".join(Path(f).read_text() for f in files))
    assert run(["new", "--binding", str(whole), "--spec", "raft", "-o", str(binding)]) == 0
    assert run(["validate", "raft", *files]) == 0, capsys.readouterr().out
    # the id of the message to n3
    Path(files[1]).write_text(Path(files[1]).read_text().replace("n1.0.1", "n1.0.2"))
    assert run(["validate", "raft", *files]) == 14


OTHERS = """protocol others
sort Server
enum Mode = fast, safe
param mode: Mode
param clients: int
type Client = 0..clients
message Ask(number: 0..9)

process Client
    var number: 0..9 = 0

    action Begin
        require number < 9
        number += 1
        send Ask(number)

process Server
    var seen: set[0..9] = {}

    on Ask(n)
        seen := seen + {n}

terminal: true
instance one: Server = 1, mode = fast, clients = 1
"""


def test_fields_of_the_wrong_process_or_type_are_not_guessed(tmp_path: Path) -> None:
    """The log has a number for the set `seen`, and no line has `mode`."""
    spec, file, binding = (tmp_path / n for n in ("others.spec", "log.ndjson", "binding.toml"))
    spec.write_text(OTHERS)
    client, server = (EventLog(n, file) for n in ("c1", "s1"))
    with client.step("begin", number=1) as step:
        header = step.send("s1", {"type": "ask", "number": 1})
    server.event("ask", received=header, seen=1)
    assert run(["new", "--binding", str(file), "--spec", str(spec), "-o", str(binding)]) == 0
    generated = tomllib.loads(binding.read_text())
    assert (
        generated["after"] == {"number[self]": "number"} and "Client" in generated["names"]["self"]
    )
    assert generated["sizes"]["mode"] == "fast"
    assert run(["validate", str(spec), str(file), "--binding", str(binding)]) == 0


def test_it_finds_the_parameters_of_global_actions(tmp_path: Path, capsys: Any) -> None:
    log = TRACES / "raft_election/accepted/etcd.ndjson"
    out = tmp_path / "binding.toml"
    assert run(["new", "--binding", str(log), "--spec", "raft_election", "-o", str(out)]) == 0
    text = out.read_text()
    generated = tomllib.loads(text)
    assert generated["names"] == {"n": "Node = id", "t": "Term = term", "c": "Node = candidate"}
    assert generated["ignore"] == ["ev == 'meta'"]  # the line that `spectrace extract` writes first
    assert run(["validate", "raft_election", str(log), "--binding", str(out)]) == 0


def test_a_parameter_whose_range_has_no_name(tmp_path: Path) -> None:
    spec, log, out = (tmp_path / name for name in ("sum.spec", "log.ndjson", "binding.toml"))
    spec.write_text(
        "protocol sum\nvar total: int = 0\naction Add(n: 0..999)\n    total += n\naction Clear\n"
        "    total := 0\n"
    )
    log.write_text('{"event": "Add", "n": 500, "total": 500}\n{"event": "Clear", "total": 0}\n')
    assert run(["new", "--binding", str(log), "--spec", str(spec), "-o", str(out)]) == 0
    assert run(["validate", str(spec), str(log)]) == 0
