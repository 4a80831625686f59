"""Logs of elections against the shipped Raft specs: repeated votes, and costly lemmas."""

import json

import pytest

import spectrace

BINDING = """sizes = { Node = ["a", "b", "c"], max_term = { max = "term" } }
names = { n = "Node = node", t = "Term = term", c = "Node = candidate" }
event = [
    { when = "ev == 'Timeout'", do = "Timeout" },
    { when = "ev == 'Grant'", do = "Grant" },
]
"""


@pytest.fixture
def validate(tmp_path):
    def run(lines, binding=BINDING, spec="raft_election"):
        (tmp_path / "binding.toml").write_text(binding)
        (tmp_path / "log").write_text("".join(json.dumps(line) + "\n" for line in lines))
        return spectrace.validate(spec, tmp_path / "log", tmp_path / "binding.toml")

    return run


def stand(node, term=1):
    return {"ev": "Timeout", "node": node, "term": term}


def vote(candidate, term=1):
    return {"ev": "Grant", "node": "b", "candidate": candidate, "term": term}


def test_a_vote_may_be_repeated_but_not_changed(validate):
    result = validate([stand("a"), stand("c"), vote("a"), vote("a")])
    assert result.verdict == "accept" and "only `check` covers Elected" in str(result)
    assert validate([stand("a"), stand("c"), vote("a"), vote("c")]).verdict == "reject"


def test_raft_with_the_options_for_real_servers_repeats_a_vote(validate):
    binding = """names.self = "Server = node"
receive = { when = "has(candidate)", from = "candidate", message = "{'type': 'RequestVote'}" }
event = [{ when = "ev == 'Grant'", do = "on RequestVote" }, { when = "true", do = "Timeout" }]
[sizes]
Server = ["a", "b", "c"]
Value = 1
max_term = 1
max_log = 1
resend = true
refusals = true
[send]
each = "[{'type': 'RequestVoteReply', 'voteGranted': true}] if has(candidate) else missing"
as = "m"
message = "m"
to = "candidate"
"""
    lines = [stand("a"), stand("c"), vote("a"), vote("a")]
    result = validate(lines, binding, "raft")
    assert result.verdict == "accept" and "took no step" not in str(result)
    assert validate([*lines, vote("c")], binding, "raft").verdict == "reject"


def test_the_report_counts_the_events_that_took_no_step(validate):
    lenient = BINDING.replace('do = "Grant"', 'do = "Grant if enabled"')
    result = validate([stand("a"), stand("c"), vote("a"), vote("c"), vote("c")], lenient)
    report = " ".join(str(result).split())
    assert "2 events took no step (first: " in report and "log:4)" in report


@pytest.mark.parametrize("do", ["on RequestVote", "receive", "receive?"])
def test_a_discarded_message_counts_as_no_step(validate, do):
    binding = f"""sizes = {{ Server = ["a", "b", "c"], max_term = 1, max_log = 1 }}
names.self = "Server = node"
receive = {{ when = "has(candidate)", from = "candidate", message = "{{'type': 'RequestVote'}}" }}
event = [{{ when = "ev == 'Grant'", do = "{do}" }}, {{ when = "true", do = "Timeout" }}]
"""
    lines = [stand("a"), stand("c"), vote("a"), vote("c"), vote("a")]
    report = " ".join(str(validate(lines, binding, "raft_membership")).split())
    assert "1 event took no step (first: " in report and "log:4)" in report


@pytest.mark.parametrize(("lemma", "verdict"), [("true", "accept"), ("term[n] != 33", "reject")])
def test_a_costly_lemma_is_checked_after_every_step(validate, tmp_path, lemma, verdict):
    spec = tmp_path / "costly.spec"
    spec.write_text(f"""protocol costly
sort Node
param max_term: int
type Term = 0..max_term
var term: map Node -> Term = {{n: 0 for n in Node}}
action Timeout(n: Node, t: Term)
    term[n] := t
action Grant(n: Node, c: Node, t: Term)
    term[n] := t
lemma Costly: forall n: Node, t: Term. t == term[n] implies {lemma}
""")
    result = validate([stand("a", term) for term in range(1, 41)], spec=spec)
    assert result.verdict == verdict
    assert "Costly" not in [entry.subject for entry in result.not_checked]
