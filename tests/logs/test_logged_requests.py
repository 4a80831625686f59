"""Bindings with [[request]] and [[reply]]."""

import json
import random
from pathlib import Path

import pytest
from judgements import judgement

import spectrace

SPEC = Path(__file__).parents[1] / "support" / "mirror" / "mirror.spec"
TALLY = Path(__file__).parents[1] / "impl" / "own" / "tally.spec"
HEAD = 'sizes = { Value = ["a", "b"], most = 99, waits = true }\n'
STEPS = {"stored": "Write", "looked": "Read", "copied": "on Copy", "acked": "on Copied"}
EVENTS = "".join(f"[[event]]\nwhen = \"e == '{e}'\"\ndo = '{do}'\n" for e, do in STEPS.items())
SILENT = f"[[silent]]\ndo = '{' | '.join(STEPS.values())}'\nrun = 30\n"
REQUESTS = "".join(
    f"[[request]]\nname = '{name}'\nwhen = \"e == '{name}'\"\nid = 'id'\n"
    for name in ("write", "read", "get")
)
REPLIES = "".join(
    f"[[reply]]\nwhen = \"e == '{status}'\"\nstatus = '{status}'\nid = 'id'\nvalue = 'v'\n"
    for status in ("ok", "refused", "unknown")
)
OPEN = "not_checked = ['argument on Copy.v']\n"
BINDING = OPEN + HEAD + EVENTS + REQUESTS + REPLIES
RIGHT = (
    "write 1 a, stored, read 2, write 3 b, refused 3, get 3, copied, ok 3, acked, ok 1, looked, "
    "ok 2 a, write 4 b, unknown 4, stored"
)
INVERSION = "write 1 a, stored, read 2, looked, ok 2 a, get 3, ok 3"


def parse(text):
    return [dict(zip(("e", "id", "v"), line.split())) for line in text.split(", ")]


@pytest.fixture
def validate(tmp_path):
    def validate(lines, binding=BINDING, spec=SPEC, **options):
        lines = parse(lines) if isinstance(lines, str) else lines
        (tmp_path / "log.ndjson").write_text("".join(json.dumps(x) + "\n" for x in lines))
        (tmp_path / "binding.toml").write_text(binding)
        return spectrace.validate(spec, tmp_path / "log.ndjson", **options)

    return validate


def test_a_right_log_leaves_nothing_unchecked(validate):
    result = validate(RIGHT, strict=True)
    assert result.exit == 0, str(result)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("log", "reason"),
    [
        ("write 1 a, stored, copied, ok 1", "due only after on Copied"),
        ("write 1 a, stored, read 2, ok 2 a", "has not taken its action Read"),
        ("read 1, looked, ok 1 a", "should be none"),
        ("write 1 a, stored, copied, get 2, ok 2", "should be a"),
        ("write 1 a, stored, refused 1", "is refused, but"),
        ("write 1 a, refused 1, stored", "no open request asks for Write"),
        ("get 1, ok 1, ok 1", "not open"),
        ("get 1, get 1", "the same id"),
    ],
)
def test_the_wrong_line_is_rejected(validate, log, reason):
    result = validate(log)
    assert result.verdict == "reject" and reason in str(result), str(result)
    assert f"log.ndjson:{len(parse(log))}" in str(result) and result.html()


def test_a_read_that_is_not_concurrent_sees_no_running_write(validate, tmp_path):
    settings = SPEC.with_suffix(".run.toml").read_text()
    own = '"Primary"\nreply = "value"\nconcurrent = false'
    (tmp_path / "mirror.run.toml").write_text(settings.replace('"Backup"\nreply = "copy"', own))
    spec = tmp_path / SPEC.name
    spec.write_text(SPEC.read_text())
    for steps, verdict in (("stored", "reject"), ("stored, copied, acked", "accept")):
        assert validate(f"get 2, write 1 a, {steps}, ok 2 a", spec=spec).verdict == verdict


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("end", "subject", "exit"),
    [
        ("read 5", "unanswered read", 0),  # the spec holds it back
        ("get 5", "unanswered get", 20),
        ("read 5, copied, acked", "unanswered read", 20),
        ("copied, acked, write 5 a, stored", "unanswered write", 0),
        ("copied, acked, write 5 a, stored, copied, acked, unknown 5", "request write", 20),
        ("copied, acked, write 5 a, stored, unknown 5", "abandoned write", 20),
        (
            "write 5 a, copied, acked, write 6 b, stored, copied, get 7, ok 7 b",
            "unanswered write",
            20,
        ),
    ],
)
def test_a_missing_reply_fails_strictly_if_the_node_could_go_on(validate, end, subject, exit):
    result = validate(f"{RIGHT}, {end}", strict=True)
    assert [entry.subject for entry in result.not_checked] == [subject, "on Copy.v"]
    assert result.exit == exit


@pytest.mark.parametrize("ending", ["", "unknown"])
def test_equal_calls_without_replies_do_not_multiply_the_candidates(validate, ending):
    calls = [f"write {n} a" for n in range(12)]
    calls += [f"{ending} {n}" for n in range(12) if ending]
    steps = ["stored, copied, acked"] * 6
    log = ", ".join([*calls, "write 99 a", *steps, "ok 99, get 98, ok 98 b"])
    result = validate(log, "states = 50\n" + BINDING)
    assert result.verdict == "reject" and "should be a" in str(result), str(result)


@pytest.mark.slow
def test_a_call_without_a_reply_is_kept_for_a_step_that_needs_it(validate):
    lost = [f"write {n} a" for n in range(12)]
    given_up = ["write 99 a, stored, copied, acked, unknown 99"] * 6
    unanswered = ("inconclusive", 20, "property Linearizable")  # no call has a reply
    for steps, expected in ((18, unanswered), (19, ("reject", 14))):
        log = ", ".join([*lost, *given_up, *["stored, copied, acked"] * (steps - 6)])
        assert judgement(validate(log)) == expected


def test_requests_that_match_no_line_need_a_declaration(validate):
    binding = 'ignore = ["has(id)"]\n' + BINDING.replace("e == 'get'", "e == 'Get'")
    entries = validate("get 1, ok 1 a", binding).not_checked
    assert any(
        x.title.startswith("rule ") and "get" in x.subject and not x.is_excused for x in entries
    )


def test_lines_can_be_ignored_beside_requests(validate):
    binding = "ignore = [\"e == 'noise'\"]\n" + BINDING
    assert validate(f"noise, {RIGHT}", binding).verdict == "accept"


def test_single_processes_that_count_for_themselves_need_their_names_in_the_id(validate):
    nodes = "PPBBP"
    lines = [x | {"node": n} for x, n in zip(parse("read 1, looked, get 1, ok 1, ok 1"), nodes)]
    assert '"[node, id]"' in str(validate(lines))
    assert validate(lines, BINDING.replace("id = 'id'", "id = '[node, id]'")).verdict == "accept"


def test_the_history_is_checked_against_the_object(validate):
    binding = BINDING.replace("waits = true", "waits = false")
    result = validate(INVERSION, binding)
    assert result.verdict == "reject" and "no linearization" in str(result)
    lines = [x | {"node": x.get("id") == "3", "ts": n} for n, x in enumerate(parse(INVERSION))]
    loose = validate(lines, binding + "[order]\nby = 'time'\nuncertainty = 9\n")
    assert loose.verdict == "inconclusive" and "one of the orders" in str(loose)


def test_what_a_binding_leaves_out_is_listed(validate):
    def list_subjects(log, binding, expected=("accept", 0)):
        result = validate(log, binding)
        assert judgement(result) == expected
        return {entry.subject for entry in result.not_checked}

    assert list_subjects("stored", HEAD + EVENTS) >= {"request write", "request get"}
    assert list_subjects(RIGHT, BINDING.replace("value = 'v'\n", "")) == {"reply", "v", "on Copy.v"}
    only_reads = BINDING.replace("name = 'write'", "name = 'get'")
    left_out = {"request write", "Linearizable", "reply refused"}
    without_writes = ("inconclusive", 20, "property Linearizable")
    assert list_subjects("stored, get 1, ok 1", only_reads, without_writes) >= left_out


def test_a_result_is_unread_in_a_line_that_is_no_reply(validate):
    reply = "[[reply]]\nwhen = \"e == 'looked' and id == '1'\"\nid = 'id'\nvalue = 'v'\n"
    log = "write 0 a, stored, copied, acked, read 1, looked 1 a, read 2, looked 2 b"
    result = validate(log, HEAD + EVENTS + REQUESTS + reply)
    assert result.verdict == "accept" and "v" in {x.subject for x in result.not_checked}


def test_a_line_can_have_a_request_a_step_and_replies(validate):
    events = EVENTS.replace("looked", "read")
    binding = HEAD + events + REQUESTS + "[[reply]]\neach = 'out'\nid = 'it.to'\nvalue = 'it.v'\n"
    for value, verdict in ((None, "accept"), ("a", "reject")):
        line = {"e": "read", "id": 2, "out": [{"to": 2}, {"to": 1, "v": value}]}
        assert validate([{"e": "get", "id": 1}, line], binding).verdict == verdict


@pytest.mark.slow
@pytest.mark.parametrize(("total", "verdict"), [(0, "accept"), (2, "accept"), (1, "reject")])
def test_nodes_count_their_own_ids_and_their_lines_may_be_reordered(validate, total, verdict):
    binding = """
        sizes = { Replica = ["p", "q"], most = 9 }
        names = { self = "Replica = node" }
        order = { by = "time", uncertainty = 9 }
        silent = [{ do = "Add | Gossip | on Counts", run = 4 }]
        request = [{ name = "add", when = "e == 'add'" }, { name = "read", when = "e == 'read'" }]
        reply = [{ when = "e == 'ok'", value = "total" }]
    """
    lines = [
        {"ts": 0, "node": "p", "e": "read"},
        {"ts": 1, "node": "p", "e": "ok", "total": total},
        {"ts": 2, "node": "q", "e": "add", "n": 2},
        {"ts": 3, "node": "q", "e": "ok"},
    ]
    assert validate(lines, binding, TALLY).verdict == verdict


@pytest.mark.parametrize(
    ("binding", "text"),
    [
        (BINDING.replace("name = 'get'", "name = 'got'"), "no request `got`"),
        (BINDING.replace("status = 'ok'", "status = 'fine'"), "`status` is one of"),
        (BINDING.replace("name = 'get'", "name = 'get'\nargs = { k = 'k' }"), "`k`"),
        (BINDING.replace("id = 'id'", "id = 'call'"), "has no `call`"),
        (HEAD + EVENTS + REQUESTS, "need each other"),
    ],
    ids=["name", "status", "argument", "id", "alone"],
)
def test_mistakes(validate, binding, text):
    with pytest.raises(spectrace.UsageError, match=text):
        validate(RIGHT, binding)


@pytest.mark.slow
def test_with_silent_steps_exactly_the_linearizable_histories_pass(validate, tmp_path):
    """The spec is an atomic register, so `linearizable` is an independent judge of its clients."""
    verdicts = []
    for seed in range(40):
        rng = random.Random(seed)
        calls = [(rng.choice(["write", "read", "get"]), rng.choice("ab")) for _ in range(3)]
        order = rng.sample([0, 1, 2] * 2, 6)
        lines, history = [], {}
        for time, n in enumerate(order):
            name, value = calls[n]
            is_reply = n in history
            logged = {"v": value} if is_reply != (name == "write") else {}
            lines.append({"e": "ok" if is_reply else name, "id": n, **logged})
            operation = {"op": "write", "value": value}
            if name != "write":
                operation = {"op": "read", "result": value}
            history.setdefault(n, {"process": n, "start": time, **operation})["end"] = time
        file = tmp_path / "history.ndjson"
        file.write_text("".join(json.dumps(x) + "\n" for x in history.values()))
        result = validate(lines, HEAD + SILENT + REQUESTS + REPLIES)
        assert result.verdict == spectrace.linearizable(file, "register").verdict, lines
        assert "no linearization" not in str(result)  # the search itself has decided
        verdicts.append(result.verdict)
    assert set(verdicts) == {"accept", "reject"}
