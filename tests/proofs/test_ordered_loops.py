"""A proof for any size takes jumps, and the loops that only send and append."""

from textwrap import indent

import pytest

import spectrace

pytestmark = pytest.mark.verdict

SPEC = """protocol relay
sort Node
network NETWORK
message Item(n: int)
single process Source
    var q: seq[int] = []
    var out: seq[int] = []
    var parts: map bool -> seq[int] = {b: [] for b in bool}
    var peers: set[Node] = {}
    action Add(p: Node)
        q += [len(q)]
        peers += {p}
    action Flush
        out, parts := [], {b: [] for b in bool}
BODY
process Node
    on Item(_)
        pass
invariant Natural: all(x >= 0 for x in q)
invariant Claim: CLAIM
terminal: true
instance one: Node = 2
    bound len(q) <= 3 and in_flight <= 3
"""
SENT = "forall m in sent Item. m.n >= LEAST"
KEPT = "all(x >= LEAST for x in out)"


def prove(body, claim, network="fifo"):
    text = SPEC.replace("BODY", indent(body, " " * 8)).replace("CLAIM", claim)
    return spectrace.prove(text.replace("NETWORK", network), unbounded=True, jobs=1, audit=False)


@pytest.mark.mostly_slow(every=12)
@pytest.mark.parametrize("least", [2, 1])
@pytest.mark.parametrize(
    ("body", "claim", "network"),
    [
        ("for x in q\n    if x == 0\n        continue\n    out += [x]", KEPT, "fifo"),
        ("for x in q\n    send Item(x + 1) to peers", SENT, "fifo"),
        ("for x in reversed(q)\n    send Item(x + 1)", SENT, "tcp"),
        (
            "for p in peers\n    for i, x in enumerate(q)\n        send Item(i + 1) to p",
            SENT,
            "tcp",
        ),
        ("for x in q\n    parts[x > 0] += [x]", KEPT.replace("out", "parts[true]"), "set"),
        ("if q != []\n    if q[-1] == 0\n        return\nout := q[-1:5]", KEPT, "bag"),
    ],
)
def test_a_true_claim_is_proved_and_a_false_one_is_not(body, claim, network, least):
    result = prove(body, claim.replace("LEAST", str(least)), network)
    assert (result.verdict == "holds") == (least == 1), str(result)


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        ("out += [len(out)]", "reads what it appends"),
        ("out := [x]", "does more than send and append"),
        ("require x > 0", "does more than send and append"),
        ("out += [x]\nout += [x]", "several items"),
        ("if x > 0\n    break\nsend Item(x)", "`break`"),
    ],
)
def test_another_ordered_loop_is_refused_at_its_line(body, reason):
    with pytest.raises(spectrace.UnsupportedError, match=f"{reason}.*:15"):
        prove("for x in q\n" + indent(body, "    "), "true")


@pytest.mark.slow
@pytest.mark.parametrize(("items", "verdict"), [("[1, 0]", "holds"), ("[0, 1]", "spec_fault")])
def test_any_fails_only_before_it_is_decided(items, verdict):
    body = f"require any(2 // x == 2 for x in {items})"
    assert prove(body, "true").verdict == verdict
