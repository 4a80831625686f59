"""A server's restart costs what the log shows of it, however many clients there are."""

import json
import re
import signal
import time
from contextlib import nullcontext
from pathlib import Path
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.cli import run
from spectrace.logs.api import validate as api
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.diagnosis.diagnose import describe_suspect
from spectrace.logs.spec.clients import (
    ClientSearch,
    ManyCandidates,
    NarrowSearch,
)
from spectrace.logs.spec.supply import Supply
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.validate import Validation

from .restarting_services import SERVICES

pytestmark = pytest.mark.verdict
ECHO = """protocol echo
sort Client
network tcp
message Ask
message Answer(n: int)

single process Server
    durable served: int = 0
    on Ask from c
        served += 1
        send Answer(served) to c

process Client
    dials Server
    var waits: bool = false
    action Call
        require not waits
        waits := true
        send Ask
    on Answer(n)
        waits := false
    on disconnect(Server)
        waits := false
"""
BINDING = """faults = ["crash(Server) <= 10"]
sizes.Client = { from = "client", also = [] }
names = { self = "Client = client", c = "Client = client" }
event = [
    { when = "ev == 'call'", do = "Call" },
    { when = "ev == 'serve'", do = "on Ask", after = { served = "n" } },
    { when = "ev == 'answer'", do = "on Answer(n = n)" },
    { when = "ev == 'reset'", do = "on disconnect(Server)" },
    { when = "ev == 'restart'", do = "crash Server" },
]
"""
WITH_BREAKS = BINDING.replace('<= 10"', '<= 10", "disconnect <= 5"')
OF_SERVER = BINDING + '[[silent]]\ndo = "Call | on Answer | on disconnect(Server)"\nrun = 10\n'
RESTART = {"ev": "restart"}
RUN_NARROWLY = SpecValidation._run_narrowly


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture(autouse=True)
def by_clients(monkeypatch):
    """Small examples would otherwise be decided by the ordinary search."""
    monkeypatch.setattr(SpecValidation, "_run_narrowly", lambda *_: None)


def validate(lines, binding=BINDING, spec=ECHO, **options):
    Path("echo.spec").write_text(spec)
    Path("binding.toml").write_text(binding)
    Path("log.ndjson").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate("echo.spec", "log.ndjson", "binding.toml", **options)


def ask(client, n):
    call = {"ev": "call", "client": client}
    return [call, call | {"ev": "serve", "n": n}, call | {"ev": "answer", "n": n}]


def write_rounds(clients, restarts):
    lines = []
    for turn in range(restarts + 1):
        lines += [RESTART] if turn else []
        for n in range(1, clients + 1):
            lines += [{"ev": "reset", "client": f"c{n}"}] if turn else []
            lines += ask(f"c{n}", turn * clients + n)
    return lines


@pytest.mark.parametrize("binding", [BINDING, WITH_BREAKS], ids=["crashes", "breaks"])
def test_a_wrong_value_after_a_restart_is_rejected(binding):
    lines = write_rounds(16, 1)
    lines[-1]["n"] += 1
    assert "does not allow event 113" in str(validate(lines, binding))


def test_only_a_client_that_has_never_dialled_can_miss_a_restart():
    assert validate([*ask("a", 1), RESTART, RESTART, *ask("b", 2)]).verdict == "accept"
    assert validate([*ask("a", 1), RESTART, *ask("a", 2)]).verdict == "reject"


def test_a_restart_before_many_clients_have_dialled_has_few_outcomes(monkeypatch):
    monkeypatch.setattr(SpecValidation, "_run_narrowly", RUN_NARROWLY)
    steps, taken = CompiledMachine.steps, []

    def count_steps(*arguments, **options):
        for step in steps(*arguments, **options):
            taken.append(step)
            assert len(taken) < 2000
            yield step

    monkeypatch.setattr(CompiledMachine, "steps", count_steps)
    lines = [RESTART, *(line for n in range(1, 15) for line in ask(f"c{n}", n))]
    assert validate(lines).verdict == "accept"


def test_a_first_dial_may_survive_a_restart_unless_it_has_delivered():
    call, *rest = ask("a", 1)
    assert validate([call, RESTART, RESTART, *rest]).verdict == "accept"
    assert validate([call, rest[0], RESTART, rest[1], *ask("a", 2)]).verdict == "reject"


def test_a_diagnosis_knows_what_a_restart_has_lost():
    call, serve, _ = ask("a", 2)
    lost = str(validate([*ask("a", 1), call, RESTART, serve]))
    assert "REJECT" in lost and "cut off" not in lost and "Server receives Ask" not in lost
    remedies = str(validate([*ask("a", 1), serve])).partition("left no line")[2]
    assert "Call" in remedies


def test_a_client_that_has_restarted_itself_can_miss_a_restart():
    binding = BINDING.replace('<= 10"', '<= 10", "crash(Client) <= 1"')
    binding = binding.replace("[\n", '[\n{ when = "ev == \'kill\'", do = "crash Client" },')
    lines = [*ask("a", 1), {"ev": "kill", "client": "a"}, RESTART, *ask("a", 2)]
    assert validate(lines, binding).verdict == "accept"


@pytest.mark.parametrize("client", [{"client": "a"}, {}], ids=["named", "open"])
def test_a_restart_does_not_disable_a_step(client):
    binding = BINDING.replace('"Call" }', '"Call if enabled", after = { calls = "n" } }')
    spec = ECHO.replace("process Client", "ghost calls: int = 0\nprocess Client")
    spec = spec.replace("send Ask", "send Ask\n        calls += 1")
    first = [{"ev": "call", "client": "b", "n": 1}, RESTART]
    last = {"ev": "reset", "client": "a"}
    for n, verdict in (1, "reject"), (2, "accept"):
        lines = [*first, {"ev": "call", "n": n} | client, last]
        assert validate(lines, binding, spec).verdict == verdict


def test_silent_steps_of_a_server_and_a_client_may_form_one_plan():
    spec = ECHO.replace("    on Ask", "    action Tick\n        served += 1\n    on Ask")
    binding = BINDING.replace('"crash Server"', '"crash Server", after = { served = "n" }')
    binding += '[[silent]]\ndo = "Tick; Call"\n'
    lines = [RESTART | {"n": 1}, {"ev": "reset", "client": "a"}]
    assert validate(lines, binding, spec).verdict == "accept"


@pytest.mark.slow
@pytest.mark.parametrize("binding", [BINDING, OF_SERVER], ids=["all", "server"])
@pytest.mark.parametrize("verdict", ["accept", "reject"])
def test_the_work_grows_linearly_with_the_clients(binding, verdict, monkeypatch):
    steps, calls = CompiledMachine.steps, []
    monkeypatch.setattr(CompiledMachine, "steps", lambda *x, **y: calls.append(1) or steps(*x, **y))
    work = []
    for clients in (4, 12):
        lines = write_rounds(clients, 3)
        if binding == OF_SERVER:
            lines = [line for line in lines if line["ev"] in ("serve", "restart")]
        lines[-1]["n"] += verdict == "reject"
        calls.clear()
        assert validate(lines, binding).verdict == verdict
        work.append(len(calls))
    assert 0 < work[1] < 4 * work[0]


def validate_service(name, clients, restarts, is_wrong):
    service = SERVICES[name]
    lines = service.write_log(clients, restarts)
    wrong = max(n for n, line in enumerate(lines) if "n" in line)
    lines[wrong]["n"] += is_wrong
    result = validate(lines, service.binding, service.spec)
    assert result.verdict == ("reject" if is_wrong else "accept")
    assert isinstance(result.result.search, ClientSearch)
    assert not is_wrong or result.result.stopped.event.seq == wrong


def test_a_wrong_value_is_rejected_although_the_server_has_silent_steps():
    validate_service("sessions", 3, 1, is_wrong=True)


@pytest.mark.slow
@pytest.mark.parametrize("name", SERVICES)
@pytest.mark.parametrize("is_wrong", [False, True], ids=["accept", "reject"])
def test_the_work_grows_linearly_if_the_server_has_silent_steps(name, is_wrong, monkeypatch):
    steps, calls = CompiledMachine.steps, []
    monkeypatch.setattr(CompiledMachine, "steps", lambda *x, **y: calls.append(1) or steps(*x, **y))
    work = []
    for clients in (4, 12):
        calls.clear()
        validate_service(name, clients, 1, is_wrong)
        work.append(len(calls))
    assert 0 < work[1] < 4 * work[0]


@pytest.mark.slow
def test_a_silent_step_of_a_server_keeps_its_side_of_a_restart():
    sessions = SERVICES["sessions"]
    spec = sessions.spec.removesuffix("        is_in := false\n")

    def decide(*events, version=0):
        lines = [{"ev": ev, "client": "a", "n": version} for ev in events]
        return validate(lines, sessions.binding, spec).verdict

    assert decide("login", "restart", "welcome") == "accept"
    forgotten = "login", "welcome", "restart", "reset", "write", "put"
    assert decide(*forgotten) == "accept" and decide(*forgotten, version=1) == "reject"


@pytest.mark.slow
def test_busy_workers_whose_connections_cannot_end_cost_nothing():
    jobs = SERVICES["jobs"]
    taken = [{"ev": "assign", "client": f"c{n}", "n": n} for n in range(1, 13)]
    lines = [RESTART, *(x for line in taken for x in ({"ev": "submit"}, line))]
    lines += [{"ev": "done", "client": "c1", "n": 2}]
    result = validate(lines, jobs.binding.replace(', "disconnect <= 1"', ""), jobs.spec)
    assert result.verdict == "reject" and isinstance(result.result.search, ClientSearch)


def add_rules(binding, **plans):
    rules = "".join(f'{{ when = "ev == \'{ev}\'", do = "{do}" }},\n' for ev, do in plans.items())
    return binding.replace("event = [\n", "event = [\n" + rules)


def of_one_client(*events):
    return [{"ev": ev, "client": "a"} for ev in events]


@pytest.mark.slow
@pytest.mark.parametrize(("is_open", "verdict"), [(True, "accept"), (False, "reject")])
def test_a_stop_does_not_reset_the_entries_of_a_server(is_open, verdict):
    sessions = SERVICES["sessions"]
    binding = add_rules(sessions.binding, stop="stop Server")
    binding = binding.replace("disconnect <= 2", "stop(Server) <= 1")
    binding = binding.replace(" | Expire | on disconnect(Client)", "")
    binding = binding.replace('"Write" }', '"Write", after = { "c in Server.open" = "open" } }')
    lines = of_one_client("login", "welcome", "stop", "write")
    lines[-1]["open"] = is_open
    assert validate(lines, binding, sessions.spec).verdict == verdict


@pytest.mark.slow
@pytest.mark.parametrize(("number", "verdict"), [(0, "accept"), (1, "accept"), (2, "reject")])
def test_a_silent_receipt_may_decide_the_connection_of_a_later_message(number, verdict):
    sessions = SERVICES["sessions"]
    push = "    action Push(e: Client)\n        send Denied to e\n"
    spec = sessions.spec.replace("    action Expire", push + "    action Expire")
    binding = add_rules(sessions.binding, push="Push")
    binding += """send = { each = "sent", as = "m", message = "m", complete = false }
message.Denied.connection = "socket"
"""
    lines = of_one_client("login", "welcome", "reset", "login", "push")
    lines[-1]["sent"] = [{"type": "Denied", "socket": number}]
    assert validate(lines, binding, spec).verdict == verdict


@pytest.mark.slow
def test_a_silent_handler_may_close_the_connection_to_another_server():
    backend = """message Open
single process Backend
    var is_open: bool = false
    on Open
        is_open := true
    on disconnect(Server)
        is_open := false
single process Server
    dials Backend
    action Start
        send Open
    on disconnect(Client)
        close Backend
"""
    spec = ECHO.replace("single process Server\n", backend)
    spec += "    action Leave\n        close Server\n"
    binding = BINDING.replace("on disconnect(Server)", "Client.on disconnect(Server)")
    closed = "Backend.on disconnect(Server)"
    binding = add_rules(binding, start="Start", open="on Open", leave="Leave", closed=closed)
    binding += '[[silent]]\ndo = "Server.on disconnect(Client)"\n'
    lines = [*of_one_client("start", "open"), *ask("a", 1), *of_one_client("leave", "closed")]
    assert validate(lines, binding, spec).verdict == "accept"
    assert validate(lines[:-2] + lines[-1:], binding, spec).verdict == "reject"


def validate_notes(lines, silent='[[silent]]\ndo = "on Note"\n', **options):
    """The server counts notes, which get no answer."""
    spec = ECHO.replace("single process", "message Note\nsingle process")
    spec = spec.replace("    on Ask", "    on Note from c\n        served += 1\n    on Ask")
    spec += "    action Tell\n        send Note\n"
    binding = 'after = { served = "served" }\n' + add_rules(BINDING, tell="Tell", note="on Note")
    return validate(lines, binding + silent, spec, **options)


@pytest.mark.parametrize(("served", "verdict"), [(1, "accept"), (2, "reject")])
def test_a_silent_handler_does_not_receive_what_a_crash_has_lost(served, verdict):
    tell, reset = of_one_client("tell", "reset")
    lines = [*ask("a", 1), tell, RESTART | {"served": 1}, reset | {"served": served}]
    assert validate_notes(lines).verdict == verdict


def give_up_without_clients(monkeypatch):
    """Stands for an ordinary search that takes too long."""
    search = Validation._search

    def search_by_clients(self, *arguments):
        if self._method is None:
            raise KeyboardInterrupt
        return search(self, *arguments)

    monkeypatch.setattr(Validation, "_search", search_by_clients)


def test_the_line_that_the_search_by_clients_has_reached_stays_the_suspect(monkeypatch):
    give_up_without_clients(monkeypatch)
    tell, reset = of_one_client("tell", "reset")
    lines = [*ask("a", 1), tell, RESTART | {"served": 1}, reset | {"served": 2}]
    result = validate_notes(lines)
    assert (result.verdict, result.suspect.place) == ("inconclusive", "log.ndjson:6")
    assert "silent `on Note`" in result.hints[0] and "hint: silent" in str(result)
    assert validate_notes(lines, silent="").place == "log.ndjson:6"  # as the hint says


def test_a_suspect_is_dropped_once_the_ordinary_search_has_passed_it(monkeypatch):
    monkeypatch.setattr(ClientSearch, "happen", lambda *_: [])
    monkeypatch.setattr(SpecValidation, "_verdict_is_sound", lambda *_: False)
    validation = validate(ask("a", 1)).result.validation
    assert validation.abandoned and describe_suspect(validation) is None


def test_each_search_by_clients_may_leave_a_violation_to_the_next(monkeypatch):
    monkeypatch.setattr(SpecValidation, "_run_narrowly", RUN_NARROWLY)
    assert validate(ask("a", 1)).exit == 0
    monkeypatch.setattr(NarrowSearch, "advance", Mock(side_effect=ManyCandidates))
    monkeypatch.setattr(SpecValidation, "_verdict_is_sound", lambda *_: False)
    result = validate(ask("a", 1), spec=ECHO + "invariant Idle: Server.served == 0\n")
    assert (result.verdict, result.exit, result.diagnosis.property) == ("reject", 14, "Idle")


def test_the_hints_name_a_silent_close_and_a_process_that_never_logs(monkeypatch):
    monkeypatch.setattr(Validation, "_search", Mock(side_effect=KeyboardInterrupt))
    binding = re.sub(r".*'(call|answer|reset)'.*\n", "", OF_SERVER).replace(
        "Call |", "Call | Quit |"
    )
    result = validate(ask("a", 1)[1:2], binding, ECHO + "    action Quit\n        close Server\n")
    alone, closing = result.data()["hints"]
    assert "no line is a step of Client" in alone and "silent `Quit` may close" in closing


@pytest.mark.parametrize(("echo", "goes_on"), [(0, False), (3600, True)])
def test_a_second_ctrl_c_ends_the_search_of_a_followed_log(echo, goes_on, monkeypatch):
    """But `timeout` signals twice at once, which is one request to stop."""
    search, searched = Validation._search, []

    def press_twice(*arguments):
        signal.raise_signal(signal.SIGINT)
        signal.raise_signal(signal.SIGINT)
        searched.append(True)
        return search(*arguments)

    monkeypatch.setattr(api, "ECHO_TIME", echo)
    monkeypatch.setattr(Validation, "_search", press_twice)
    assert validate(ask("a", 1), follow=True).exit == 130
    assert bool(searched) == goes_on


def test_a_line_takes_the_fewest_silent_steps():
    """Any of the 2^16 sets of marks could precede each line."""
    mark = "    var marks: set[1..16] = {}\n    action Mark(k: 1..16)\n        marks += {k}\n"
    spec = ECHO.replace("    on Ask", mark + "    on Ask")
    binding = OF_SERVER + '[[silent]]\ndo = "Mark"\nrun = 16\n'
    lines = [line for line in write_rounds(2, 1) if line["ev"] in ("serve", "restart")]
    result = validate(lines, binding, spec)
    assert result.verdict == "accept" and result.result.search.enabled_steps < 10_000


def test_a_rejection_needs_one_thorough_search(monkeypatch):
    search, kinds = Validation._search, []
    monkeypatch.setattr(Validation, "_search", lambda *x: kinds.append(x[1].thorough) or search(*x))
    lines = [line for line in write_rounds(2, 1) if line["ev"] in ("serve", "restart")]
    lines[-1]["n"] += 1
    assert validate(lines, OF_SERVER).verdict == "reject" and kinds.count(True) == 1


@pytest.mark.slow
@pytest.mark.parametrize(("error", "code"), [(0, 130), (1, 14)], ids=["accept", "reject"])
def test_a_followed_log_is_searched_by_clients(error, code, monkeypatch, capsys):
    monkeypatch.setattr(SpecValidation, "_run_narrowly", RUN_NARROWLY)
    lines = write_rounds(16, 1)
    validate(lines[:-1])
    parts = [json.dumps(lines[-1] | {"n": lines[-1]["n"] + error}) + "\n"]

    def write_more(_):
        if not parts:
            signal.raise_signal(signal.SIGINT)
        with open("log.ndjson", "a") as log:
            log.write(parts.pop() if parts else "")

    monkeypatch.setattr(time, "sleep", write_more)
    command = ["validate", "echo.spec", "log.ndjson", "-b", "binding.toml", "--follow", "--json"]
    assert run(command) == code
    assert json.loads(capsys.readouterr().out)["lines"] == len(lines)


@pytest.mark.slow
@pytest.mark.parametrize(("flags", "code"), [([], 0), (["--follow"], 130)], ids=["file", "follow"])
def test_a_log_with_few_candidates_is_read_once(flags, code, monkeypatch):
    """To read it again would take memory for each line, and delay the end after Ctrl-C."""
    monkeypatch.setattr(SpecValidation, "_run_narrowly", RUN_NARROWLY)
    validate(write_rounds(2, 2), BINDING.replace('{ from = "client", also = [] }', '["c1", "c2"]'))
    search, searches = Validation._search, []
    monkeypatch.setattr(Validation, "_search", lambda *x: searches.append(1) or search(*x))
    monkeypatch.setattr(time, "sleep", lambda _: signal.raise_signal(signal.SIGINT))
    assert run(["validate", "echo.spec", "log.ndjson", "-b", "binding.toml", *flags]) == code
    assert len(searches) == 1


@pytest.mark.slow
@pytest.mark.parametrize("name", SERVICES)
def test_a_log_with_many_candidates_is_left_to_the_search_by_clients(name, monkeypatch):
    monkeypatch.setattr(SpecValidation, "_run_narrowly", RUN_NARROWLY)
    validate_service(name, 9, 1, is_wrong=True)


def test_a_loop_may_send_a_message_many_times():
    loop = "for other in Client\n            send Answer(served) to other"
    lines = [*ask("a", 1), {"ev": "answer", "client": "b", "n": 1}]
    result = validate(lines, spec=ECHO.replace("send Answer(served) to c", loop))
    validation = result.result.validation
    events = list(validation.search(False).order.events(validation.logs))
    assert result.verdict == "accept"
    assert Supply(validation.search(False)).find_impossible(events, validation.logs) is None


def test_a_draft_names_the_handlers_and_the_crash():
    validate(write_rounds(2, 1))
    draft = spectrace.new(binding="log.ndjson", spec="echo.spec").text
    assert 'do = "on Answer"' in draft and 'do = "crash Server"' in draft
    assert '"crash(Server) <= 10"' in draft and "does not work yet" not in draft


@pytest.mark.parametrize(("gives_up", "outcomes"), [(True, 3), (True, 4), (False, 4)])
def test_the_narrow_search_gives_up_only_on_many_outcomes(gives_up, outcomes):
    search = Mock(gives_up=gives_up, **{"tracker.limit": 2})
    with pytest.raises(ManyCandidates) if gives_up and outcomes == 4 else nullcontext():
        NarrowSearch._check_count(search, outcomes)
