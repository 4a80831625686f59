"""`spectrace extract`: fields, `learn`, pairs of messages, the order between logs, encodings and
errors.
"""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest

from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.logs.events import regex
from spectrace.logs.events.extract import extract_events
from spectrace.logs.events.extract_rules import read_rules
from spectrace.logs.files.lines import Log

ROOT = Path(__file__).parents[2]
RULES = r"""
line = '^(?P<time>\S+) \[(?P<thread>[^\]]*)\] (?P<text>.*)$'
file = '^(?P<name>\w+)\.log'
time_format = "%H:%M:%S"
[meta]
impl = "toy"
[fields]
number = "int(hex, 16)"
[give]
node = "name"
[[event]]
match = { thread = '^in-(?P<peer>\d+)$', text = '^peer is (?P<who>\w+)' }
learn = { peers = { key = "peer", value = "who" } }
[[event]]
match = { thread = '^out-(?P<peer>\d+)$', text = '^send (?P<hex>[0-9a-f]+)' }
give = { ev = "'Send'", to = "peers[peer]", n = "number" }
[[event]]
match = { text = '^got (?P<hex>[0-9a-f]+) from (?P<src>\w+)' }
when = "src != name"
give = { ev = "'Recv'", src = "src", n = "number" }
[[pair]]
send = "ev == 'Send'"
sent = "[node, to, n]"
receive = "ev == 'Recv'"
received = "[src, node, n]"
"""
A = """10:00:01 [in-7] peer is b
    a stack trace
10:00:02 [out-7] send ff
10:00:02 [out-8] send 1
10:00:05 [main] got 2 from b
10:00:05 [main] got 3 from a
"""
B = """10:00:02 [main] got ff from a
10:00:02 [in-1] peer is a
10:00:04 [out-1] send 2
"""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "rules.toml").write_text(RULES)
    (tmp_path / "a.log").write_text(A)
    (tmp_path / "b.log.gz").write_bytes(gzip.compress(B.encode()))
    return tmp_path


def events(folder: Path, *logs: str) -> list[dict[str, Any]]:
    return list(extract_events(read_rules(folder / "rules.toml"), [folder / x for x in logs]))


def test_events_of_two_logs(folder: Path) -> None:
    first, *rest = events(folder, "b.log.gz", "a.log")
    assert list(first.pop("not_extracted")) == ["without to", "unreadable"]
    assert first.pop("no_losses") == ["unreadable", "without to"]
    assert first.pop("tied_logs") == [["a.log"], ["b.log.gz"]]
    assert first == {"i": 1, "ev": "meta", "impl": "toy", "nodes": ["a", "b"]}
    summaries = [
        (e["i"], e["node"], e["ev"], e["n"], e.get("to"), e.get("mid"), e["at"]) for e in rest
    ]
    assert summaries == [
        # before its receipt, though b's log comes first
        (2, "a", "Send", 255, "b", "m1", "a.log:3"),
        (3, "b", "Recv", 255, None, "m1", "b.log.gz:1"),
        (4, "a", "Send", 1, None, None, "a.log:4"),  # no line has named peer 8
        (5, "b", "Send", 2, "a", "m2", "b.log.gz:3"),
        (6, "a", "Recv", 2, None, "m2", "a.log:5"),
    ]


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("subject", "no_losses", "is_gap"),
    [
        ("unreadable", [["unreadable"]], False),
        ("unreadable", [["truncated"]], True),
        ("unreadable", [["unreadable"], []], True),  # of two logs that `cat` has joined
        ("unreadable", [[], ["unreadable"]], True),
        ("unreadable", [None], True),  # an earlier release has written the header
        ("without to", [None], False),
        ("midnight", [None], False),
    ],
)
def test_a_header_excuses_only_its_own_omissions(
    tmp_path: Path, subject: str, no_losses: list[list[str] | None], is_gap: bool
) -> None:
    header = {"i": 1, "ev": "meta", "nodes": [], "not_extracted": {subject: "2 lines"}}
    headers = [header if x is None else header | {"no_losses": x} for x in no_losses]
    (tmp_path / "log").write_text("".join(json.dumps(x) + "\n" for x in headers))
    log = Log(str(tmp_path / "log"))
    assert not any("no_losses" in line.data for line in log)
    assert [(x.subject, x.is_gap) for x in log.list_not_extracted()] == [(subject, is_gap)]


def test_the_command(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    args = ["extract", str(folder / "rules.toml"), str(folder / "a.log")]
    assert run(args) == 0
    lines = [json.loads(x) for x in capsys.readouterr().out.splitlines()]
    assert lines == events(folder, "a.log")
    out = folder / "out.ndjson.gz"
    assert run([*args, "-o", str(out), "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["events"] == len(lines) - 1
    assert [json.loads(x) for x in gzip.decompress(out.read_bytes()).splitlines()] == lines


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("[[pair]]", "[[pears]]", "the file has no `pears`"),
        (r"\S+) ", r"\S+ ", "is not a valid regular expression"),
        ('n = "number"', 'n = "number +"', "is not an expression over fields"),
        ("when =", "wenn =", "[[event]] has no `wenn`"),
        ('sent = "[node, to, n]"', "", "[[pair]] needs `sent`"),
        ('key = "peer", ', "", "`peers` of `learn` should be"),
        ("line =", "lines =", "the file has no `lines`"),
        ("[meta]", "[meta", "not TOML"),
        ("%H:%M:%S", "%H:%M:%M", "a.log:3: `10:00:02` is not a time"),
        ("%H:%M:%S", "%H-%M", "a.log:3: `10:00:02` is not a time"),
        (r"^(?P<name>\w+)\.log", "^(?P<name>zk)", "a.log: its name does not match `file`"),
    ],
)
def test_errors(folder: Path, old: str, new: str, expected: str) -> None:
    assert old in RULES
    (folder / "rules.toml").write_text(RULES.replace(old, new, 1))
    with pytest.raises(UsageError) as why:
        events(folder, "a.log")
    assert expected in why.value.text


def test_a_date_in_the_header(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "rules.toml").write_text(RULES.replace('impl = "toy"', "day = 2026-03-04"))
    assert run(["extract", str(folder / "rules.toml"), str(folder / "a.log")]) == 0
    assert json.loads(capsys.readouterr().out.splitlines()[0])["day"] == "2026-03-04"


def test_a_missing_log(folder: Path) -> None:
    with pytest.raises(UsageError, match="no such file"):
        events(folder, "c.log")


def test_zookeepers_lines(tmp_path: Path) -> None:
    """One line of each kind, as ZooKeeper 3.8.0 writes them."""
    thread = "QuorumPeer[myid=1](plain=[0:0:0:0:0:0:0:0]:40345)(secure=disabled)"
    lines = [
        "[main:QuorumPeerMain@152] - Starting quorum peer, myid=1",
        "[main:ZKDatabase@290] - Snapshot loaded in 30 ms, highest zxid is 0x10000001b, "
        "digest is 1371985504",
        f"[{thread}:QuorumPeer@1455] - LOOKING",
        f"[{thread}:FastLeaderElection@662] - About to leave FLE instance: leader=3, zxid=0x0, "
        "my id=1, my state=FOLLOWING",
        f"[{thread}:ZooTrace@78] - i UNKNOWN17 100000000 null",
        f"[{thread}:ZooTrace@78] - i UPTODATE ffffffffffffffff null",
        "[LearnerHandler-/127.0.0.1:45414:LearnerHandler@510] - Follower sid: 2 : info : "
        "127.0.0.1:35195:35647:participant",
        "[Sender-/127.0.0.1:45414:ZooTrace@78] - o PROPOSAL 100000001 null",
        "[CommitProcessor:1:FinalRequestProcessor@148] - Processing request:: "
        "sessionid:0x1 type:ping cxid:0x0 "
        "zxid:0xfffffffffffffffe txntype:unknown reqpath:n/a",
        "[CommitProcessor:1:FinalRequestProcessor@148] - Processing request:: "
        "sessionid:0x1 type:create cxid:0x2 "
        "zxid:0x100000003 txntype:1 reqpath:n/a",
    ]
    log = tmp_path / "zk1.log"
    log.write_text("".join(f"2026-11-25 13:35:11,72{i} - INFO  {x}\n" for i, x in enumerate(lines)))
    _, *extracted_events = extract_events(read_rules(ROOT / "traces/zookeeper/extract.toml"), [log])
    summaries = [
        {k: v for k, v in e.items() if k not in ("i", "ts", "node", "at")} for e in extracted_events
    ]
    assert summaries == [
        {"ev": "Start"},
        {"ev": "Recover", "last": [1, 27]},
        {"ev": "Looking"},
        {"ev": "FLE.Decide", "leader": 3, "zxid": [0, 0], "state": "FOLLOWING"},
        {"ev": "F.Recv", "src": 3, "type": "LEADERINFO", "zxid": [1, 0]},
        {"ev": "F.Recv", "src": 3, "type": "UPTODATE", "zxid": None},
        {"ev": "L.RecvFOLLOWERINFO", "src": 2},
        {"ev": "L.Send", "to": 2, "type": "PROPOSAL", "zxid": [1, 1]},
        {"ev": "Apply", "zxid": [1, 3], "op": "create"},
    ]


# ── encodings, file names and times ──

PLAIN = r"""
line = '^(?P<time>\S+) (?P<level>[A-Z]+) (?P<text>.*)$'
file = 'n(?P<me>\d)'
zone = "UTC"
[give]
node = "me"
[[event]]
match = { text = '^user (?P<who>\w+) has (?P<n>\d+)' }
give = { ev = "'has'", who = "who", n = "int(n)" }
"""
LOG = (
    "2026-11-25T13:35:11.5Z INFO user Müller has 17\n2026-11-25T13:35:12 DEBUG nothing\n"
    "2026-11-25T13:35:13 INFO user Roy has 3\n"
)


def run_extract(folder: Path, logs: dict[str, bytes], rules: str = PLAIN) -> list[dict[str, Any]]:
    (folder / "rules.toml").write_text(rules)
    for name, content in logs.items():
        (folder / name).parent.mkdir(exist_ok=True, parents=True)
        (folder / name).write_bytes(content)
    return list(extract_events(read_rules(folder / "rules.toml"), [folder / name for name in logs]))


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "latin-1"]
)
@pytest.mark.parametrize("end", ["\n", "\r\n"])
@pytest.mark.parametrize("pack", [bytes, gzip.compress])
def test_encodings(tmp_path: Path, encoding: str, end: str, pack: Any) -> None:
    content = pack(LOG.replace("\n", end).encode(encoding))
    # compression is detected by content, not by name
    rules = PLAIN
    if encoding in ("utf-16-le", "utf-16-be", "latin-1"):  # they have no mark
        with pytest.raises(UsageError, match=r"n1\.log:1: this line is not UTF-8"):
            run_extract(tmp_path, {"n1.log": content})
        rules = f"encoding = '{encoding}'\n{PLAIN}"
    _, *extracted_events = run_extract(tmp_path, {"n1.log": content}, rules)
    assert [(e["node"], e["ts"], e["who"], e["n"], e["at"]) for e in extracted_events] == [
        ("1", 1795613711.5, "Müller", 17, "n1.log:1"),
        ("1", 1795613713.0, "Roy", 3, "n1.log:3"),
    ]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_encodings_of_the_rules(tmp_path: Path, encoding: str, end: str) -> None:
    file = tmp_path / "rules.toml"
    log = tmp_path / "n1.log"
    log.write_bytes(LOG.encode())
    file.write_bytes(PLAIN.replace("\n", end).encode(encoding))
    assert len(list(extract_events(read_rules(file), [log]))) == 3
    file.write_bytes(PLAIN.replace("line", "lines", 1).replace("\n", end).encode(encoding))
    with pytest.raises(UsageError, match=r"rules.toml:\d+: the file has no `lines`"):
        read_rules(file)


def test_an_encoding_in_the_rules(tmp_path: Path) -> None:
    _, *extracted_events = run_extract(
        tmp_path,
        {"n1.log": "1 A user Ørsted has 1\n".encode("cp865")},
        'encoding = "cp865"\n' + PLAIN,
    )
    assert [e["who"] for e in extracted_events] == ["Ørsted"]
    with pytest.raises(UsageError, match=r"rules.toml:1: `klingon` is not an encoding"):
        run_extract(tmp_path, {}, 'encoding = "klingon"\n' + PLAIN)


def test_folders_that_name_the_node(tmp_path: Path) -> None:
    logs = {f"x/n{i}/raft.log": f"{5 - i} INFO user u has {i}\n".encode() for i in (1, 2)}
    _, *extracted_events = run_extract(tmp_path, logs)
    assert [(e["node"], e["at"]) for e in extracted_events] == [
        ("2", "n2/raft.log:1"),
        ("1", "n1/raft.log:1"),
    ]


@pytest.mark.slow
def test_a_log_from_standard_input(tmp_path: Path) -> None:
    import subprocess
    import sys

    rules = tmp_path / "rules.toml"
    command = [sys.executable, "-m", "spectrace", "extract", str(rules), "-"]
    for text, code in ((PLAIN, 1), (PLAIN.replace('"me"', "'7'"), 0)):
        rules.write_text(text)
        done = subprocess.run(
            command, input=gzip.compress(LOG.encode()), capture_output=True, timeout=60, cwd=ROOT
        )
        assert done.returncode == code, done.stderr
        assert (
            (b"but standard input has none" in done.stderr)
            if code
            else (json.loads(done.stdout.splitlines()[1])["node"] == 7)
        )


def test_a_time_from_an_expression(tmp_path: Path) -> None:
    rules = PLAIN.replace(
        "zone =", "time = \"'2026 ' + time\"\ntime_format = '%Y %H:%M:%S'\nzone ="
    )
    _, e = run_extract(tmp_path, {"n1.log": b"13:35:11 INFO user u has 1\n"}, rules)
    assert e["ts"] == 1767274511.0
    rules = PLAIN.replace("zone =", 'time = "int(time, 16) / 1000"\nzone =')
    assert run_extract(tmp_path, {"n1.log": b"ff INFO user u has 1\n"}, rules)[1]["ts"] == 0.255
    assert (
        "ts"
        not in run_extract(
            tmp_path, {"n1.log": b"ff INFO user u has 1\n"}, PLAIN.replace("<time>", "<no>")
        )[1]
    )


def test_several_patterns(tmp_path: Path) -> None:
    """One pattern of `line` must match.  All patterns of a list in `match` must, in any order."""
    rules = PLAIN.replace("line = ", r"line = ['^(?P<text>user .*) at (?P<time>\d+)$', ").replace(
        "$'\nfile", "$']\nfile"
    )
    rules = rules.replace(
        "'^user (?P<who>\\w+) has (?P<n>\\d+)'", r"['user (?P<who>\w+)', 'has (?P<n>\d+)']"
    )
    _, *extracted_events = run_extract(
        tmp_path, {"n1.log": b"user a has 1 at 7\n8 INFO has 2, user b\n"}, rules
    )
    assert [(e["who"], e["n"], e["ts"]) for e in extracted_events] == [("a", 1, 7), ("b", 2, 8)]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (r"^(?P<time>\S+) ", r"^(?P<time>\S+) \[x\] ", r"n1.log:1: .* `line` .*toml:2\).* up to `\^\(\?P<time>\\S\+\) `"),
        (r"has (?P<n>\d+)", r"owns (?P<n>\d+)", r"n1.log:1: .* `text` of .*toml:7, .* `\^user \(\?P<who>\\w\+\) `"),
        ("match = { text", "when = 'level == text'\nmatch = { level = '.', text", "no line is an event.* `when` is false"),
        ("'^(?P<time>", "'^ab|cd(?P<time>", "not even its beginning matches"),
    ],
)  # fmt: skip
def test_finding_nothing_is_an_error(tmp_path: Path, old: str, new: str, expected: str) -> None:
    assert old in PLAIN
    with pytest.raises(UsageError, match=expected):
        run_extract(tmp_path, {"n1.log": LOG.encode()}, PLAIN.replace(old, new))


def test_empty_logs_are_an_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(UsageError, match=r"there is nothing in n1\.log, n2\.log"):
        run_extract(tmp_path, {"n1.log": b"", "n2.log": b"\n \r\n"})
    assert run(["extract", str(tmp_path / "rules.toml"), str(tmp_path / "n1.log")]) == 1
    assert "there is nothing in n1.log" in capsys.readouterr().err


def test_a_slow_pattern_is_stopped(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(regex, "TIMER_SECONDS", 0.025)
    monkeypatch.setattr(regex, "SEARCH_SECONDS", 0.05)
    line = b"1 INFO user u has 1\n1 INFO " + b"a" * 60 + b"!\n"
    for old, new in (
        ("[[event]]", "[[event]]\nmatch = { text = '^(a|a)+$' }\n[[event]]"),
        ("(?P<text>.*)$", "(?P<text>(\\w+ ?)+)$"),
    ):
        with pytest.raises(
            UsageError,
            match=r"^n1.log:2: .*rules.toml:\d+: the regular expression `.*` takes too long",
        ):
            run_extract(tmp_path, {"n1.log": line}, PLAIN.replace(old, new, 1))


def test_learning_does_not_change_earlier_events(tmp_path: Path) -> None:
    """An event that gives a table of `learn` gets a copy."""
    rules = (
        PLAIN
        + "learn = { all = { key = 'who', value = 'n' } }\n"
        + "[[event]]\nmatch = { text = '^tell' }\ngive = { ev = \"'all'\", all = 'all' }"
    )
    lines = "1 A user a has 1\n2 A tell\n3 A user b has 2\n4 A tell\n"
    extracted_events = [
        e["all"]
        for e in run_extract(tmp_path, {"n1.log": lines.encode()}, rules)
        if e["ev"] == "all"
    ]
    assert extracted_events == [{"a": "1"}, {"a": "1", "b": "2"}]
