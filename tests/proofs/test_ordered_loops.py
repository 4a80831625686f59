"""A proof for any size takes jumps, and the loops that only send and append."""

from dataclasses import replace
from textwrap import indent

import pytest
from short_tries import list_unproved

import spectrace
from spectrace.core.interface.spec import ir, statements
from spectrace.proofs.lowering import lower_for_any_size
from spectrace.proofs.smt.plan import FAULT, INITIALLY, PRESERVED
from spectrace.proofs.smt.unbounded.ordered_loops import remove_order
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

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
    ("body", "needs_steps"),
    [
        ("out += [len(out)]", True),
        ("out := [x]", True),
        ("require x > 0", True),
        ("out += [x]\nout += [x]", True),
        ("if x > 0\n    break\nsend Item(x)", True),
        ("out += [x]\nsend Item(x)", False),
    ],
)
def test_only_another_ordered_loop_is_taken_in_steps(body, needs_steps):
    text = SPEC.replace("BODY", indent(in_loop(body), " " * 8)).replace("CLAIM", "true")
    instance = spectrace.bind(text.replace("NETWORK", "fifo"))
    assert (lower_for_any_size(instance) is not instance) == needs_steps


@pytest.mark.slow
@pytest.mark.parametrize(("items", "verdict"), [("[1, 0]", "holds"), ("[0, 1]", "spec_fault")])
def test_any_fails_only_before_it_is_decided(items, verdict):
    body = f"require any(2 // x == 2 for x in {items})"
    assert prove(body, "true").verdict == verdict


LOGS = """protocol logs
type Key = 0..1
type Log = seq[0..3, 4]
record Two(left: Log, right: Log)
var q: seq[0..2] = [2, 0, 1]
var k: Key = 1
var out: Log = []
var other: Log = []
var two: Two = Two([], [])
var logs: map Key -> Log = {i: [] for i in Key}
var grid: map Key -> map Key -> Log = {i: {j: [] for j in Key} for i in Key}
var rows: seq[Log, 4] = [[]]
var done: bool = false
action Step
    require not done
    done := true
BODY
invariant Same: done implies CLAIM
terminal: true
"""


def rewrite(body, claim="true"):
    """The model with a loop, and the one without its order."""
    text = LOGS.replace("BODY", indent(body, "    ")).replace("CLAIM", claim)
    model = spectrace.bind(text).model
    (action,) = model.actions
    plain = remove_order(model, action.body)
    assert not any(isinstance(s, ir.Loop) for s in statements(plain))
    return model, replace(model, actions=(replace(action, body=plain),))


def in_loop(body):
    return "for x in q\n" + indent(body, "    ")


def check_each(models):
    return [spectrace.check(x, engine="python", audit=False).verdict for x in models]


APPENDS = {
    "two variables": (
        in_loop("out += [x]\nother += [x + 1]"),
        "out == q and other == [3, 1, 2]",
    ),
    "both branches": (
        in_loop("if x > 0\n    out += [x]\nelse\n    out += [3]"),
        "out == [2, 3, 1]",
    ),
    "first branch": (in_loop("if x > 0\n    out += [x]"), "out == [2, 1]"),
    "second branch": (
        in_loop("if x > 0\n    other += [x]\nelse\n    out += [3]"),
        "out == [3] and other == [2, 1]",
    ),
    "branch of another": (
        in_loop("out += [x]\nif x > 0\n    other += [x]"),
        "out == q and other == [2, 1]",
    ),
    "let after it": (in_loop("out += [x]\nlet y = x + 1\nother += [y]"), "other == [3, 1, 2]"),
    "in a branch": (f"if k == 1\n{indent(in_loop('out += [x]'), '    ')}", "out == q"),
    "field": (in_loop("two.left += [x]"), "two == Two(q, [])"),
    "computed key": (in_loop("logs[x % 2] += [x]"), "logs[0] == [2, 0] and logs[1] == [1]"),
    "named key": (
        in_loop("let i = x % 2\nlogs[i] += [x]"),
        "logs[0] == [2, 0] and logs[1] == [1]",
    ),
    "outer key": ("let i = k\n" + in_loop("logs[i] += [x]"), "logs[0] == [] and logs[1] == q"),
    "two outer keys": (
        "let i, j = k, 0\n" + in_loop("if x > 0\n    logs[i] += [x]\nelse\n    logs[j] += [x]"),
        "logs[0] == [0] and logs[1] == [2, 1]",
    ),
    "log of each": (
        f"for i in {{k}}\n{indent(in_loop('logs[i] += [x]'), '    ')}",
        "logs[0] == [] and logs[1] == q",
    ),
    "broadcast": (
        in_loop("for i in {0, x % 2}\n    logs[i] += [x + i]\n    grid[k][i] += [x]"),
        "logs[0] == q and logs[1] == [2] and grid[1][1] == [1] and grid[0][0] == []",
    ),
}


@pytest.mark.parametrize("name", APPENDS)
def test_appends_without_their_loop_give_the_same_sequences(name):
    assert check_each(rewrite(*APPENDS[name])) == ["holds", "holds"]


@pytest.mark.parametrize(
    "body",
    ["logs[x] += [0]", "out += [x + 2]", "for i in {x}\n    logs[i] += [0]"],
    ids=["key", "item", "key of a broadcast"],
)
def test_an_append_keeps_its_evaluation_errors(body):
    assert check_each(rewrite(in_loop(body))) == ["spec_fault", "spec_fault"]


def test_a_proof_notices_a_broadcast_beyond_the_keys_of_a_map():
    body = "for x in q\n    for n in {x}\n        logs[n] += [x]"
    text = SPEC.replace(
        "var peers", "var logs: map 0..9 -> seq[int] = {n: [] for n in 0..9}\n    var peers"
    )
    text = text.replace("BODY", indent(body, " " * 8)).replace("CLAIM", "true")
    assert list_unproved(text.replace("NETWORK", "set")) == {FAULT}


OTHER_LOOPS = {
    "condition": ("if x not in out\n    out += [x]", "reads what it appends"),
    "key": ("logs[len(logs[0]) % 2] += [x]", "reads what it appends"),
    "copy of a variable": ("out := other + [x]", "more than send and append"),
    "copy of an entry": ("logs[0] := logs[1] + [x]", "more than send and append"),
    "copy of a part": ("out := out[1:] + [x]", "more than send and append"),
    "two fields": ("two.left += [x]\ntwo.right += [x]", "different parts"),
    "deeper second": ("rows += [[x]]\nrows[0] += [x]", "different parts"),
    "copy of a reversal": ("out := reversed(out) + [x]", "more than send and append"),
    "two depths": ("rows[0] += [x]\nrows += [[x]]", "different parts"),
    "item of a sequence": ("rows[0] += [x]", "different parts"),
    "inner loop": ("for y in q\n    out += [x + y]", "several items"),
    "inner loop with one key": ("for y in q\n    logs[k] += [y]", "several items"),
    "two keys of a broadcast": (
        "for i in Key\n    if x > 0\n        logs[i] += [x]\n    else\n        logs[0] += [x]",
        "several items",
    ),
}


@pytest.mark.parametrize("name", OTHER_LOOPS)
def test_a_loop_that_is_no_comprehension_is_refused(name):
    body, reason = OTHER_LOOPS[name]
    with pytest.raises(NotEncodable, match=reason):
        rewrite(in_loop(body))


def test_a_round_sees_through_a_definition_what_an_earlier_one_has_appended():
    """As a comprehension, each round would see an empty `out`, and the invariant would be proved.

    The bound hides the violation from a search of the instance, which would refute that proof.
    """
    text = """var q: seq[int] = [0, 0]
var out: seq[int] = []
def appended() = len(out)
action Flush
    out := []
    for x in q
        out += [appended()]
invariant Zeros: all(x < 1 for x in out)
instance one:
    bound len(out) <= 1
"""
    result = spectrace.prove(text, unbounded=True, jobs=1, audit=False)
    assert (result.verdict, result.exit) == ("not_inductive", 15), str(result)


def test_a_round_sees_what_an_earlier_one_has_sent():
    text = """message Item(n: int)
var q: seq[int] = [1, 0]
single process Sink
    on Item(_)
        pass
action Flush
    for x in q
        if not sent Item(x + 1)
            send Item(x)
lemma One: Flush.looping and Flush.index > 0 implies sent Item(1)
lemma Only: forall m in sent Item. m.n == 1
"""
    assert list_unproved(text) == set()
    assert list_unproved(text.replace("x + 1", "x + 2")) == {PRESERVED}


COUNTS = "var q: seq[int] = []\nvar n: int = 0\ndef is_odd(i: int) = i == 1\naction Step\n"


@pytest.mark.parametrize(
    "body",
    ["for x in q\n    n += x", "for x in q\n    let y = 2 * x\n    if y > 0\n        n += y - 3"],
    ids=["sum", "sum under a condition"],
)
def test_a_loop_whose_order_cannot_matter_needs_none(body):
    (action,) = spectrace.bind(COUNTS + indent(body, "    ") + "\n").model.actions
    assert not any(isinstance(s, ir.Loop) for s in statements(action.body))


@pytest.mark.parametrize(
    ("condition", "is_safe"),
    [
        ("any(2 // x == 2 for x in [1, 0])", True),
        ("any(2 // x == 2 for x in [0, 1])", False),
        ("all(2 // x == 1 for x in [1, 0])", True),
        ("all(2 // x == 2 for x in [1, 0])", False),
        ("all(x // 2 == 0 for x in q)", True),
        ("any(is_odd(i) for i in range(n))", True),
    ],
)
def test_the_solver_stops_at_the_item_that_decides(condition, is_safe):
    assert list_unproved(f"{COUNTS}    require {condition}\n") == (set() if is_safe else {FAULT})


@pytest.mark.parametrize(("length", "unproved"), [("1", set()), ("5", {INITIALLY})])
def test_a_slice_ends_with_its_sequence_in_a_proof(length, unproved):
    text = (
        f"var q: seq[int] = [7]\naction Step\n    q := [8]\ninvariant Cut: len(q[:5]) == {length}\n"
    )
    assert list_unproved(text) - {PRESERVED} == unproved


def test_the_solver_takes_the_numbers_of_a_range_in_order():
    text = """var a: 8..9 in 8..9
var last: 0..11 = 11
var flags: map bool -> bool = {b: false for b in bool}
action Step
    for b in bool
        flags[b] := b
    for i in a..11
        last := i
invariant Last: last == 11
"""
    assert spectrace.prove(text, jobs=1, audit=False, unbounded=False).verdict == "holds"


JUMPS = """var s: set[0..2] in subsets(0..2)
var n: 0..9 = 0
var done: bool = false
action Step
    require not done
    done := true
    for x in 0..2
        if x in s
            require x < 2
            n := x + 1
            if x == 0
                return
    if 1 in s
        choose y in {4, 5}
        n := y
lemma Fresh: done or n == 0
invariant Same: done implies n in ({1} if 0 in s else {4, 5} if 1 in s else {0})
"""


def test_the_solver_follows_jumps_and_choices_in_an_instance():
    options = {"jobs": 1, "audit": False, "deadlock": False}
    assert spectrace.prove(JUMPS, **options).verdict == "holds"
    for wrong in "{4}", "{5}":
        result = spectrace.prove(
            JUMPS.replace("else {4, 5}", f"else {wrong}"), method="bmc", **options
        )
        assert result.verdict == "violated"
