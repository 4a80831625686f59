"""Logs of specs with `network tcp`: breaks, their handlers, ids, and what is refused."""

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import BindError, UsageError

REDIS = Path(__file__).parents[2] / "traces" / "redis_retry"
SPEC = """protocol feed
sort Client
network tcp
message Put(n: 0..9)

process Client
    action Send(n: 0..9)
        send Put(n)
    on disconnect(Server)
        pass

single process Server
    var last: 0..9 = 0
    on Put(n)
        require n != 9
        last := n
"""
RULES = """
[sizes]
Client = ["a", "b"]
[names]
self = "Client = who"
[receive]
when = "ev == 'got'"
message = "{'type': 'Put', 'n': n}"
id = "id"
[send]
each = "[_] if ev == 'send' else []"
as = "m"
message = "{'type': 'Put', 'n': m.n}"
id = "m.id"
[[event]]
when = "ev == 'send'"
do = "Send(n = n)"
[[event]]
when = "ev == 'reset'"
do = "Client.on disconnect(Server)"
"""
CUT = '[[event]]\nwhen = "ev == \'cut\'"\ndo = "disconnect Client Server(one = who)"\n'
RESET = {"ev": "reset", "who": "a"}


def send(id, n=1):
    return {"ev": "send", "who": "a", "id": id, "n": n}


def got(id, n=1):
    return {"ev": "got", "id": id, "n": n}


KEPT = [send(1, 9), send(2), got(1, 9), got(2)]  # the server refuses 9, and 1 waits behind it


@pytest.fixture
def validate(tmp_path):
    def run(*lines, faults="disconnect <= 1", rules=RULES, spec=SPEC, **options):
        files = [tmp_path / name for name in ("feed.spec", "log.ndjson", "binding.toml")]
        log = "".join(json.dumps(line) + "\n" for line in lines)
        for file, text in zip(files, [spec, log, f'faults = ["{faults}"]\n{rules}']):
            file.write_text(text)
        return spectrace.validate(*files, **options)

    return run


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([send(1), send(2), RESET, got(1)], None),
        ([send(1), send(2), RESET, got(2)], "not the first in its channel"),
        ([send(1), RESET, send(2), got(2), got(1)], None),
        ([send(1), RESET, send(1), got(1), got(1)], None),
        ([send(1), got(1), RESET, got(1)], "a connection makes no copies"),
        ([RESET, RESET], "connection 1 is not broken, and no further break is allowed"),
        ([send(1, 9), send(2), got(1, 9), got(2)], None),
        ([send(1, 9), send(2, 9), send(3), got(1, 9), got(1, 9), got(3)], "not the first"),
        ([*KEPT, RESET, send(3, 9), send(4), send(5), got(3, 9), got(4), got(5)], None),
        ([*KEPT, RESET, send(3, 9), send(4), send(5), got(3, 9), got(5)], "not the first"),
        ([send(1, 9), send(2), send(3), got(1, 9), got(3)], "not the first in its channel"),
    ],
)
def test_ids_follow_the_order_of_their_connection(validate, lines, reason):
    result = validate(*lines)
    assert result.verdict == ("reject" if reason else "accept"), result
    assert (reason or "") in str(result)


def test_a_retry_is_not_the_message_that_was_kept(validate):
    spec = SPEC.replace("n != 9", "is_open") + "    var is_open: bool = false\n"
    spec += "    action Open\n        is_open := true\n    on disconnect(Client)\n        pass\n"
    rules = RULES + '[[event]]\nwhen = "ev == \'open\'"\ndo = "Open"\nafter.last = "last"\n'
    rules += '[[silent]]\ndo = "Server.on disconnect"\n'
    lines = [send(1), got(1), RESET, send(1, 2)]
    for last, verdict in [(1, "accept"), (2, "reject")]:
        assert (
            validate(*lines, {"ev": "open", "last": last}, rules=rules, spec=spec).verdict
            == verdict
        )


def test_many_losses_leave_one_candidate(validate):
    lines = [line for n in range(60) for line in (send(n), RESET)]
    assert validate(*lines, got(7), faults="disconnect").verdict == "accept"
    assert validate(*lines, got(7), got(7), faults="disconnect").verdict == "reject"


def test_a_logged_break_loses_what_is_sent_after_it(validate):
    cut = {"ev": "cut", "who": "a"}
    assert validate(send(1), cut, got(1), rules=RULES + CUT).verdict == "accept"
    assert validate(cut, send(1), got(1), rules=RULES + CUT).verdict == "reject"


def test_inferred_breaks_are_not_counted_as_none(validate):
    result = validate(RESET, rules=RULES + CUT)
    assert result.verdict == "accept" and "silent steps" not in str(result)


def test_a_silent_rule_for_breaks_replaces_the_inference(validate):
    rules = RULES + '[[silent]]\ndo = "disconnect"\nlimit = 0\n'
    assert validate(RESET, rules=rules).verdict == "reject"


def test_a_break_comes_early_if_a_property_reads_the_network(validate):
    spec = SPEC + "invariant Few: in_flight <= 1\n"
    assert validate(send(1), send(2), RESET, spec=spec).verdict == "accept"
    assert validate(send(1), send(2), got(1), got(2), spec=spec).verdict == "reject"


def test_a_property_that_forbids_a_postponed_break_rejects_nothing(validate):
    spec = SPEC + "step Busy: last == 0 or last' != last\n"
    assert validate(send(1), got(1), RESET, spec=spec).verdict == "inconclusive"


def test_the_number_of_a_connection_is_read_only_on_request(validate):
    rules = RULES.replace("'n': n}", "'n': n, 'connection': 1}")
    assert validate(send(1), got(1), rules=rules).verdict == "accept"
    rules += '[message.Put]\nconnection = "connection"\n'
    assert validate(send(1), got(1), rules=rules).verdict == "reject"
    assert validate(RESET, send(1), got(1), rules=rules).verdict == "accept"


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"faults": "loss"}, "binding.toml:1: a tcp network has no fault `loss`"),
        ({"faults": "disconnect", "rules": RULES + CUT}, "`disconnect` needs a budget"),
        ({"rules": RULES.replace('id = "id"', "open = true")}, "`open` does not support"),
        ({"rules": RULES + '[unlogged]\nwhen = "false"\ndo = "Send"'}, "[unlogged] does not"),
        ({"rules": RULES.replace("disconnect(Server)", "disconnect(Client)")}, "has no step"),
        ({"per": "Client"}, "a check per key does not support `network tcp`"),
    ],
)
def test_what_is_refused(validate, options, message):
    with pytest.raises((BindError, UsageError)) as error:
        validate(send(1), **options)
    assert message in str(error.value)


def test_neither_a_trace_is_validated_nor_a_log_resumed(validate, tmp_path, cli, monkeypatch):
    monkeypatch.chdir(tmp_path)
    validate(send(1), spec=SPEC + "invariant Zero: last == 0\ninstance one: Client = 1\n")
    (tmp_path / "trace.itf.json").write_text('{"vars": ["last"], "states": [{"last": 0}]}')
    for command, user in [
        ("validate feed.spec trace.itf.json", "the validation of an ITF trace"),
        ("explore feed.spec --from log.ndjson:1 -b binding.toml", "starting from a log"),
    ]:
        result = cli(*command.split())
        assert result.code in (1, 2) and f"{user} does not support `network tcp`" in result.err


@pytest.mark.parametrize(("id", "verdict"), [(1, "reject"), (2, "accept")])
def test_a_crash_before_a_reconnect_loses_what_the_process_has_queued(validate, id, verdict):
    spec = SPEC.replace("    action", "    on restart\n        send Put(1)\n    action")
    rules = RULES.replace("ev == 'send' else", "has(id) and ev != 'got' else")
    rules += '[[event]]\nwhen = "ev == \'up\'"\ndo = "crash Client"\n'
    rules += '[message.Put]\nconnection = "connection"\n'
    rules = rules.replace("'n': n}", "'n': n, 'connection': 1}")
    lines = [send(1) | {"ev": "up"}, send(2) | {"ev": "up"}, got(id)]
    rules = rules.replace("'n': m.n}", "'n': m.n, 'connection': 1}")
    result = validate(*lines, faults="crash(Client) <= 2", rules=rules, spec=spec)
    assert result.verdict == verdict, result


def test_a_request_is_answered_by_the_handler_of_a_break(validate, tmp_path):
    settings = '[requests.put]\naction = "Send"\nreply = { when = "told" }\n'
    (tmp_path / "feed.run.toml").write_text(settings)
    spec = SPEC.replace("    action", "    var told: bool = false\n    action")
    spec = spec.replace("pass", "told := true")
    rules = RULES + '[[request]]\nname = "put"\nwhen = "ev == \'send\'"\n'
    rules += "[[reply]]\nwhen = \"ev == 'done'\"\n"
    done = {"ev": "done", "who": "a"}
    assert validate(send(1), RESET, done, rules=rules, spec=spec).verdict == "accept"
    assert validate(send(1), done, RESET, rules=rules, spec=spec).verdict == "reject"


def test_mutants_are_judged_like_logs(tmp_path):
    scores = spectrace.mutate(REDIS / "counter.spec", REDIS / "not_retried.ndjson", kinds=["drop"])
    lines = (REDIS / "not_retried.ndjson").read_text().splitlines(keepends=True)
    verdicts = []
    for n in range(1, len(lines)):
        (tmp_path / "log.ndjson").write_text("".join(lines[:n] + lines[n + 1 :]))
        files = REDIS / "counter.spec", tmp_path / "log.ndjson", REDIS / "binding.toml"
        verdicts.append(spectrace.validate(*files).verdict)
    rejected = [x for x in scores.outcomes if x.status == "rejected"]
    assert len(rejected) == verdicts.count("reject") > 0


def test_a_retry_of_redis_py_counts_twice():
    result = spectrace.validate(REDIS / "counter.spec", REDIS / "retried.ndjson")
    assert result.verdict == "reject" and "as count = 4, calls = 3" in str(result)
    result = spectrace.validate(REDIS / "counter.spec", REDIS / "not_retried.ndjson", strict=True)
    assert result.exit == 0, result


def test_a_server_may_learn_of_the_newer_break_first(tmp_path):
    text = SPEC + "    on disconnect(Client)\n        pass\n"
    rules = 'faults = ["disconnect <= 2"]' + RULES + "[[event]]\nwhen = \"ev == 'closed'\"\n"
    rules += 'do = "Server.on disconnect(Client)(connection = n)"\n'
    (tmp_path / "b.toml").write_text(rules)
    lines = [RESET, send(1), got(1), {"ev": "closed", "n": 1}, {"ev": "closed", "n": 0}]
    (tmp_path / "log.ndjson").write_text("".join(json.dumps(x) + "\n" for x in lines))
    peers = spectrace.validate(text, tmp_path / "log.ndjson", tmp_path / "b.toml")
    assert peers.verdict == "reject" and "`dials`" in str(peers)
    text = text.replace("process Client\n", "process Client\n    dials Server\n")
    assert (
        spectrace.validate(text, tmp_path / "log.ndjson", tmp_path / "b.toml").verdict == "accept"
    )
