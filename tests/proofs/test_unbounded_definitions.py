"""Comprehensions, `sorted`, recursion and `enabled` for any size: each claim is proved, and its
false twin is refuted.
"""

import pytest

import spectrace

pytestmark = pytest.mark.verdict
QUEUE = """var q: seq[Node, most] = []
var away: set[Node] = {}
action Join(n: Node)
    require n not in away and len(q) < most
    q += [n]
action Leave(n: Node)
    away += {n}
    q := [x for x in q if x != n]
action Turn
    q := reversed(q)
"""
NUMBERS = """var s: set[0..most] = {}
var q: seq[0..most, most + 1] = []
action Add(x: 0..most)
    require len(q) < most
    s += {x}
    q := sorted(q + [x])
action All
    q := sorted(s)
"""
LOG = """var log: seq[0..most] = []
def below(e: 0..most) = len([x for x in log if x <= e])
action Append(x: 0..most)
    require len(log) < most and (len(log) == 0 or log[len(log) - 1] <= x)
    log += [x]
action Cut(e: 0..most)
    log := log[:below(e)]
lemma Sorted: forall i, j in indices(log). i <= j implies log[i] <= log[j]
"""
SUMS = """var n: 0..most = 0
var total: 0..most + most = 0
def twice(k: 0..most): int = 0 if k == 0 else 2 + twice(k - 1)
def stuck(k: 0..most): bool = k == 0 or stuck(k)
action Add
    require n < most
    n += 1
    total += 2
lemma Sum: total == n + n
"""
LOCK = """message Grant
var holder: Node? = none
def free = holder == none
action Take(n: Node)
    require free
    holder := n
    require not free
    send Grant to n
process Node
    var has: bool = false
    on Grant
        require not has
        has := true
"""
CLAIMS = [
    (QUEUE, "invariant I: forall i in indices(q). q[i] {} away", "not in", "in"),
    (QUEUE, "step I: away' != away implies len(q') {} len(q)", "<=", "<"),
    (
        QUEUE,
        "step I: forall n: Node. n in q and away' != away and {} implies n in q'",
        "n not in away'",
        "true",
    ),
    (NUMBERS, "invariant I: forall i, j in indices(q). i < j implies q[i] {} q[j]", "<=", "<"),
    (SUMS, "invariant I: {}", "twice(most) == twice(most)", "stuck(n)"),
    (LOCK, "invariant I: enabled Take == {}", "free", "false"),
    (
        LOCK,
        "invariant I: forall n: Node. enabled Grant(n) implies {}",
        "sent Grant to n and not has[n]",
        "free",
    ),
    (LOCK, "step I: free and not free' implies (sent Grant and not enabled Take){}", "'", ""),
]
SLOW = [
    (
        QUEUE,
        "invariant I: [x for i, x in enumerate(q)] == [a for a, b in zip({}, q)]",
        "q",
        "reversed(q)",
    ),
    (
        LOG,
        "invariant I: forall e: 0..most, i in indices(log). (log[i] <= e) == (i {} below(e))",
        "<",
        "<=",
    ),
    (SUMS, "invariant I: total == twice({})", "n", "0"),
]
CASES = [pytest.param(*c, id=c[1], marks=[pytest.mark.slow] * (c in SLOW)) for c in CLAIMS + SLOW]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(("text", "claim", "true", "false"), CASES)
def test_a_claim_is_proved_and_its_false_variant_is_not(text, claim, true, false, tmp_path):
    def verdict(part):
        path = tmp_path / "t.spec"
        path.write_text(
            f"sort Node\nparam most: int\n{text}{claim.format(part)}\n"
            "instance i: Node = 2, most = 2\n"
        )
        return spectrace.prove(path, unbounded=True, jobs=1, deadlock=False).verdict

    assert verdict(true) == "holds"
    assert verdict(false) in ("violated", "spec_fault")
