"""Verdicts that TLC gave for exported modules with the same fairness and properties.

No counterexample is longer than TLC's.
"""

from __future__ import annotations

import pytest
from endless import is_counterexample

from spectrace import Verdict, explore
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import read
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict
LOCK = """protocol lock
sort Client
var want: set[Client] = {}
var holder: Client? = none
action Ask(c: Client)
    require c not in want and holder != c
    want += {c}
action Get(c: Client)
    require c in want and holder == none
    want -= {c}
    holder := c
action Free
    require holder != none
    holder := none
"""
PETERSON = "forall t: Thread. pc[t] == First leads_to pc[t] == Leave"
SERVED = "forall c: Client. c in want leads_to holder == c"
DECIDED = "eventually forall r: RM. rm_state[r] in {committed, aborted}"
RMS = "fair on Prepared, fair Prepare, fair on Commit, fair on Abort"
RAFT = "Node = 3, max_term = 2, fair Timeout, fair Grant, fair BecomeLeader"
QUEUE = "Thread = 6, producers = 3, capacity = 2, notify = other_kind, fair Put, fair Take"
# spec, sizes and fairness, property, states of TLC's counterexample (0: it holds), does it end in
# stuttering?
KNOWN = [
    ("peterson", "Thread = 2, fair First, fair Second, fair Pass, fair Leave", PETERSON, 0, False),
    ("peterson", "Thread = 2", PETERSON, 8, True),
    (
        "ewd840",
        "nodes = 3, fair InitiateProbe, fair PassToken",
        "terminated() leads_to detected()",
        0,
        False,
    ),
    (
        "ewd840",
        "nodes = 3, fair InitiateProbe, fair PassToken",
        "terminated() leads_to always detected()",
        0,
        False,
    ),
    (
        "ewd840",
        "nodes = 3, fair InitiateProbe, fair PassToken, fair Deactivate",
        "eventually terminated()",
        12,
        False,
    ),
    ("lock", "Client = 2, fair Free, fair Get", SERVED, 5, False),
    ("lock", "Client = 2, fair Free, strongly fair Get", SERVED, 0, False),
    ("lock", "Client = 2, fair Free, jointly strongly fair Get", SERVED, 5, False),
    ("two_phase_commit", f"RM = 3, {RMS}, fair DecideCommit, fair DecideAbort", DECIDED, 0, False),
    ("two_phase_commit", f"RM = 3, {RMS}", DECIDED, 7, True),
    (
        "chang_roberts",
        "nodes = 3, fair Node",
        "eventually always forall p: Node. chief[p] != none",
        0,
        False,
    ),
    pytest.param(
        "raft_election",
        RAFT,
        "eventually exists n: Node. leads[n] != {}",
        6,
        True,
        marks=pytest.mark.slow,
    ),
    ("blocking_queue", QUEUE, "forall t: Thread. always eventually t not in waiting", 10, False),
]


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize(("spec", "how", "asked", "states", "rests"), KNOWN)
def test_verdicts_match_tlc(spec: str, how: str, asked: str, states: int, rests: bool) -> None:
    text = LOCK if spec == "lock" else read(spec).text
    model = load_model(
        Source(f"{spec}.spec", f"{text}\nliveness Asked: {asked}\ninstance fairly: {how}\n")
    )
    instance = bind(model, "fairly")
    # its 8,620 states are slow in Python
    for engine in ("native", "python") if spec != "blocking_queue" else ("native",):
        result = explore(instance, deadlock=False, engine=engine)
        if not states:
            assert result.verdict is Verdict.HOLDS
            continue
        assert (result.verdict, result.property) == (Verdict.VIOLATED, "Asked")
        assert result.trace is not None and result.trace.loop is not None
        assert is_counterexample(instance, instance.temporal[0], result.trace)
        assert (result.trace.loop == len(result.trace)) == rests
        assert len(result.trace) + rests <= states  # the last state of a cycle is its first one
