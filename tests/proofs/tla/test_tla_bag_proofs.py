"""Proofs with bags and sequences, and broken variants of them, none of which may be proved."""

from __future__ import annotations

import pytest

from spectrace.core.base.errors import AuditError, UnsupportedError
from spectrace.proofs.tla.translation import abstraction

slow = pytest.mark.slow
NODES = "CONSTANT Node = {a, b} CHECK_DEADLOCK FALSE"
WITH_BAGS = """INSTANCE Bags Empty == EmptyBag
Put(m, b) == b (+) SetToBag({m}) Take(m, b) == b (-) SetToBag({m})"""
BY_HAND = r"""Empty == [m \in {} |-> 0]
Put(m, b) == IF m \in DOMAIN b THEN [b EXCEPT ![m] = @ + 1] ELSE b @@ (m :> 1)
Take(m, b) == IF b[m] <= 1 THEN [x \in DOMAIN b \ {m} |-> b[x]] ELSE [b EXCEPT ![m] = @ - 1]"""
# No copy of a message can do harm.
CLOCKS = r"""
CONSTANT Node VARIABLES net, clock, heard
Init == net = Empty /\ clock = 0 /\ heard = [n \in Node |-> 0]
Tick(n) == clock' = clock + 1 /\ net' = Put([to |-> n, at |-> clock'], net) /\ UNCHANGED heard
Hear(m) == heard' = [heard EXCEPT ![m.to] = m.at] /\ net' = Take(m, net) /\ UNCHANGED clock
Next == (\E n \in Node : Tick(n)) \/ \E m \in DOMAIN net : Hear(m)
Safe == (\A n \in Node : heard[n] <= clock) /\ \A m \in DOMAIN net : m.at <= clock
"""
# It is safe only because a message is received once.
CREDIT = r"""
CONSTANT Node VARIABLES net, round, open
Init == net = Empty /\ round = 0 /\ open = 0
Ask == open = 0 /\ open' = 1 /\ round' = round + 1 /\ net' = Put([id |-> round], net)
Answer(m) == open' = open - 1 /\ net' = Take(m, net) /\ UNCHANGED round
Next == Ask \/ \E m \in DOMAIN net : Answer(m)
Safe == open >= 0
Once == open <= 1 /\ \A m, k \in DOMAIN net : m = k /\ net[m] = 1 /\ open = 1
"""
QUEUE = r"""
CONSTANT Node VARIABLES queue, next, done
Init == queue = <<>> /\ next = 0 /\ done = 0
Push(n) == queue' = Append(queue, [by |-> n, id |-> next]) /\ next' = next + 1 /\ UNCHANGED done
Pop == queue # <<>> /\ queue' = Tail(queue) /\ done' = Head(queue).id /\ UNCHANGED next
Next == Pop \/ \E n \in Node : Push(n)
Safe == done <= next /\ \A i \in DOMAIN queue : queue[i].id < next
"""


@pytest.mark.parametrize("bags", [WITH_BAGS, pytest.param(BY_HAND, marks=slow)])
def test_a_bag_whose_counts_do_not_matter_is_a_set(prove, bags):
    result = prove(bags + CLOCKS, NODES)
    assert (result.verdict, result.data()["theorem"]["abstracted_bags"]) == ("holds", ["net"])
    assert "abstracted: the bag net to a set" in str(result)


@slow
@pytest.mark.parametrize("bags", [WITH_BAGS, BY_HAND], ids=["module", "by hand"])
def test_counts_are_kept_if_a_property_reads_them(prove, bags):
    result = prove(bags + CREDIT, NODES, invariants="Once")
    assert (result.verdict, result.theorem.abstracted_bags) == ("holds", [])


@slow
def test_a_counterexample_that_needs_a_second_copy_is_not_reported(prove):
    result = prove(WITH_BAGS + CREDIT, NODES)
    assert (result.verdict, result.theorem.abstracted_bags) == ("not_inductive", [])


@slow
@pytest.mark.parametrize(
    ("sent", "verdict"), [("{[to |-> n]}", "holds"), ("[to : Node]", "violated")]
)
def test_the_size_of_a_bag_is_proved(prove, sent, verdict):
    module = rf"""INSTANCE Bags CONSTANT Node VARIABLES net, free Init == net = EmptyBag /\ free = 2
        Send(n) == free > 0 /\ free' = free - 1 /\ net' = net (+) SetToBag({sent})
        Receive(m) == free' = free + 1 /\ net' = net (-) SetToBag({{m}})
        Next == (\E n \in Node : Send(n)) \/ \E m \in BagToSet(net) : Receive(m)
        Safe == BagCardinality(net) + free = 2"""
    assert prove(module, NODES, timeout=None if verdict == "holds" else 0.2).verdict == verdict


@slow
def test_a_queue_of_records_is_proved(prove):
    assert prove(QUEUE, NODES).verdict == "holds"


@pytest.mark.verdict
@slow
@pytest.mark.parametrize(
    ("module", "old", "new", "invariants"),
    [
        (WITH_BAGS + CLOCKS, "at |-> clock'", "at |-> clock' + 1", ()),
        (BY_HAND + CLOCKS, "UNCHANGED clock", "clock' = IF net[m] > 0 THEN 0 ELSE clock", ()),
        (
            WITH_BAGS + CREDIT,
            "Put([id |-> round], net)",
            "Put([id |-> 0], Put([id |-> 0], net))",
            (),
        ),
        (WITH_BAGS + CREDIT, "net' = Take(m, net)", "net' = Take([id |-> m.id + 1], net)", "Once"),
        (BY_HAND + CREDIT, "b[m] <= 1", "b[m] < 1", "Once"),
        (BY_HAND + CREDIT, "m :> 1", "m :> 2", ()),
        (QUEUE, "Head(queue).id", "Head(queue).id + Len(queue) + 1", ()),
        (QUEUE, "UNCHANGED next", "next' = next - 1", ()),
    ],
    ids=range(8),
)
def test_a_broken_variant_has_a_counterexample(prove, module, old, new, invariants):
    assert old in module
    result = prove(module.replace(old, new), NODES, invariants=invariants, audit=False, timeout=0.2)
    assert result.verdict == "violated"


@slow
def test_a_count_of_zero_is_not_taken_for_a_copy(prove):
    """`(-)` drops it from the domain, whichever element it removes."""
    module = r"""INSTANCE Bags VARIABLES net, x
        Init == net = EmptyBag /\ x = 0
        Next == \/ x = 0 /\ x' = 1 /\ net' = ("a" :> 0)
                \/ x = 1 /\ x' = 2 /\ net' = net (-) SetToBag({"b"})
        Safe == (x = 0 => net = EmptyBag) /\ (x > 0 => "a" \in DOMAIN net)"""
    assert prove(module, audit=False).verdict == "violated"


@slow
@pytest.mark.parametrize(
    "action",
    [
        """net' = [net EXCEPT !["a"] = Inc(@)]""",
        """net' = ("a" :> Inc(net["a"]))""",
        """net' = [m \\in DOMAIN net |-> Inc(net[m])]""",
        """Inc(net["a"]) > 0 /\\ net' = net (+) SetToBag({"a"})""",
    ],
    ids=range(4),
)
def test_an_assertion_about_a_count_is_kept_though_it_is_also_used_elsewhere(prove, action):
    module = rf"""INSTANCE Bags VARIABLES net, x Init == net = SetToBag({{"a"}}) /\ x = 0
        Inc(n) == IF n < 3 THEN n + 1 ELSE Assert(FALSE, "full")
        Next == (x' = x /\ {action}) \/ (x = 0 /\ x' = Inc(x) /\ net' = net) Safe == x <= 1"""
    assert prove(module, audit=False, timeout=0.2).verdict == "spec_fault"


def test_a_later_guard_does_not_hide_an_assertion_that_waits(prove):
    module = r"""CONSTANT Node VARIABLE x Init == x = 0 Safe == x < 2
        Next == (\A n \in Node : x' = 1 /\ Assert(x > 0, "zero")) /\ x > 0 /\ x' = 1"""
    with pytest.raises(UnsupportedError, match="no value yet"):
        prove(module, NODES)


@pytest.mark.verdict
@slow
def test_the_audit_finds_an_abstraction_that_always_removes(prove, monkeypatch):
    monkeypatch.setattr(abstraction._Bag, "_choose", lambda *_: abstraction.TRUE)
    with pytest.raises(AuditError, match="lacks a step of Hear"):
        prove(WITH_BAGS + CLOCKS, NODES, audit=True)


@pytest.mark.slow
def test_a_function_may_have_unbounded_keys(prove):
    module = r"""VARIABLES f, n Init == f = <<>> /\ n = 0
        Next == n' = n - 1 /\ f' = (n' :> TRUE) @@ f Safe == n <= 0 /\ \A k \in DOMAIN f : k < 0 /\ f[k]"""
    assert prove(module).verdict == "holds"


@pytest.mark.parametrize(
    ("claim", "verdict"), [(r"x \in S", "holds"), pytest.param("x = 1", "unknown", marks=slow)]
)
def test_a_choose_in_an_initial_value_takes_any_candidate(prove, claim, verdict):
    module = r"""VARIABLES S, x Init == S = {1, 2} /\ x = CHOOSE n \in S : TRUE
        Next == UNCHANGED <<S, x>>"""
    assert prove(f"{module} Safe == {claim}").verdict == verdict


@pytest.mark.parametrize(
    ("test", "verdict"), [("x = 0", "holds"), pytest.param("x = 1", "spec_fault", marks=slow)]
)
def test_a_variable_may_be_read_early_on_a_path_that_cannot_be_taken(prove, test, verdict):
    module = rf"""VARIABLES x, y Init == x = 0 /\ y = 0 Safe == y >= 0
        Next == (x # 0 => y' = 1) /\ (IF {test} THEN y' = 2 ELSE y' > 0) /\ x' = 1 - x"""
    assert prove(module).verdict == verdict


def test_a_choose_in_a_recursive_initial_value_is_refused(prove):
    body = r"""
        CONSTANT Node VARIABLE x
        Depth[n \in 0..2] == IF n = 0 THEN CHOOSE k \in 1..2 : TRUE ELSE Depth[n - 1] + 1
        Init == x = Depth[2]
        Next == x' = x
        Safe == x > 0
        """
    with pytest.raises(UnsupportedError, match="recursive"):
        prove(body, NODES)


def test_an_assignment_for_all_elements_is_refused(prove):
    module = r"CONSTANT Node VARIABLE x Init == x = 0 Next == \A n \in Node : x' = 1 Safe == x < 2"
    with pytest.raises(UnsupportedError, match="no value yet"):
        prove(module, NODES)
