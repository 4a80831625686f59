"""Lemmas about frames, wide records, families of sets and large numbers. Bugs get no proof."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.proofs.lemmas import search

pytestmark = pytest.mark.slow
NODES = "CONSTANT Node = {a, b}"
# A procedure that calls another one, as PlusCal translates it.
CALLS = r"""
    CONSTANT Node VARIABLES pc, stack, busy
    Init == pc = [n \in Node |-> "idle"] /\ stack = [n \in Node |-> <<>>] /\ busy = FALSE
    Call(n, from, to, back) ==
        /\ pc[n] = from /\ pc' = [pc EXCEPT ![n] = to] /\ UNCHANGED busy
        /\ stack' = [stack EXCEPT ![n] = <<[procedure |-> to, pc |-> back]>> \o @]
    Return(n) == /\ pc' = [pc EXCEPT ![n] = Head(stack[n]).pc]
                 /\ stack' = [stack EXCEPT ![n] = Tail(@)]
    Next == \E n \in Node :
        \/ Call(n, "idle", "enter", "inside") \/ Call(n, "enter", "lock", "entered")
        \/ pc[n] = "lock" /\ ~busy /\ busy' = TRUE /\ Return(n)
        \/ pc[n] = "entered" /\ Return(n) /\ UNCHANGED busy
        \/ pc[n] = "inside" /\ busy' = FALSE /\ pc' = [pc EXCEPT ![n] = "idle"] /\ UNCHANGED stack
    Safe == \A m, n \in Node : pc[m] = "inside" /\ pc[n] = "inside" => m = n
    """
PARCELS = r"""
    CONSTANT Node VARIABLES round, wire, seen
    Init == round = [n \in Node |-> 0] /\ wire = {} /\ seen = [n \in Node |-> 0]
    Tick(n) == round' = [round EXCEPT ![n] = @ + 1] /\ UNCHANGED <<wire, seen>>
    Post(n) == /\ wire' = wire \cup {[from |-> n, round |-> round[n], body |-> <<seen[n]>>]}
               /\ UNCHANGED <<round, seen>>
    Read(m) == seen' = [seen EXCEPT ![m.from] = m.round] /\ wire' = wire \ {m} /\ UNCHANGED round
    Next == (\E n \in Node : Tick(n) \/ Post(n)) \/ \E m \in wire : Read(m)
    Safe == \A n \in Node : seen[n] <= round[n]
    """
FAMILY = r"""
    CONSTANT Node VARIABLES teams, yes, no, won, lost
    Init == /\ teams \in {T \in SUBSET SUBSET Node : \A s, t \in T : s \cap t # {}}
            /\ yes = {} /\ no = {} /\ won = FALSE /\ lost = FALSE
    Yes(n) == n \notin no /\ yes' = yes \cup {n} /\ UNCHANGED <<no, won, lost>>
    No(n) == n \notin yes /\ no' = no \cup {n} /\ UNCHANGED <<yes, won, lost>>
    Win == (\E t \in teams : t \subseteq yes) /\ won' = TRUE /\ UNCHANGED <<yes, no, lost>>
    Lose == (\E t \in teams : t \subseteq no) /\ lost' = TRUE /\ UNCHANGED <<yes, no, won>>
    Next == UNCHANGED teams /\ (Win \/ Lose \/ \E n \in Node : Yes(n) \/ No(n))
    Safe == ~(won /\ lost)
    """
SERIALS = r"""
    CONSTANT Node VARIABLES next, mine, shown
    Init == next = 70000 /\ mine = [n \in Node |-> 0] /\ shown = {}
    Next == \E n \in Node : /\ mine' = [mine EXCEPT ![n] = next] /\ next' = next + 1
                            /\ shown' = shown \cup {n}
    Safe == \A m, n \in shown : mine[m] >= 70000 /\ (mine[m] = mine[n] => m = n)
    """
BUDGET = r"""
    CONSTANT Node VARIABLES cash, saved, open
    Init == cash = 600 /\ saved = 400 /\ open = TRUE
    Save == open /\ cash >= 200 /\ cash' = cash - 200 /\ saved' = saved + 200 /\ UNCHANGED open
    Next == Save \/ (open' = FALSE /\ UNCHANGED <<cash, saved>>)
    Safe == ~open => saved <= 1000
    """
# The first action is enabled only with as many nodes as the configuration has.
CROWD = r"""
    CONSTANT Node VARIABLES came, open, served
    Init == came = {} /\ open = FALSE /\ served = FALSE
    Open == Cardinality(Node) > 6 /\ came # {} /\ open' = TRUE /\ UNCHANGED <<came, served>>
    Serve == open /\ served' = TRUE /\ UNCHANGED <<came, open>>
    Next == Open \/ Serve \/ \E n \in Node : came' = came \cup {n} /\ UNCHANGED <<open, served>>
    Safe == served => came # {}
    """
CASES = {  # a module, its constants, a part of a lemma, and a bug
    "calls": (CALLS, NODES, "stack[n][", ('"lock", "entered"', '"entered", "entered"')),
    "parcels": (PARCELS, NODES, r"\A w \in wire", ("|-> round[n]", "|-> round[n] + 1")),
    "family": (FAMILY, NODES, r"\in teams", (r"s \cap t", r"s \cup t")),
    "serials": (SERIALS, NODES, "70000", ("next + 1", "next + Cardinality(Node \\ shown)")),
    "budget": (BUDGET, NODES, "1000", ("cash >= 200", "cash >= 0")),
    "crowd": (CROWD, "CONSTANT Node = {a, b, c, d, e, f, g}", "came", ("6 /\\ came # {}", "6")),
}


@pytest.mark.parametrize("name", CASES)
def test_lemmas_are_found_and_prove_the_module_again(prove, name):
    body, config, part, _ = CASES[name]
    data = prove(body, config, find_lemmas=True, write=True, time_limit=600).data()
    assert data["verdict"] == "holds" and part in str(data["found_lemmas"]).replace("\\\\", "\\")
    assert spectrace.prove("M.tla", unbounded=True, jobs=1, audit=False).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.parametrize("name", CASES)
def test_a_broken_variant_is_not_proved(prove, name):
    body, config, _, (old, new) = CASES[name]
    assert body.count(old) == 1
    assert prove(body.replace(old, new), config, find_lemmas=True).verdict == "violated"


def test_a_hopeless_search_shows_a_step_that_it_cannot_exclude(prove):
    body = r"""
        VARIABLES armed, fired, x
        Init == armed = FALSE /\ fired = FALSE /\ x = 1
        Arm == armed' = TRUE /\ UNCHANGED <<fired, x>>
        Fire == armed /\ fired' = TRUE /\ UNCHANGED <<armed, x>>
        Next == Arm \/ Fire \/ (x' = (3 * x) % 11 /\ UNCHANGED <<armed, fired>>)
        Safe == (fired => armed) /\ x # 7
        """
    result = prove(body, find_lemmas=True, time_limit=600)
    assert result.verdict == "not_inductive" and "no such lemma" in result.data()["not_found"]
    assert result.trace.initial["x"] == 6


def test_a_swamped_search_ends_with_a_step_that_it_has_not_excluded(prove, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.lemmas.rounds.EFFORTS", [search.Effort(12, 1, 0, 0)])
    result = prove(CALLS, NODES, find_lemmas=True, time_limit=600)
    data = result.data()
    assert result.verdict == "not_inductive" and "needs further ones" in data["not_found"]
    assert data["tried"]["counterexamples"] == 2 and data["open"] and result.trace.initial


@pytest.mark.parametrize(
    ("entry", "slot", "owner"),
    [
        ("[slot |-> Len(book), by |-> book[Len(book)]]", ".slot", ".by"),
        pytest.param("<<Len(book), book[Len(book)]>>", "[1]", "[2]", marks=pytest.mark.long),
    ],
    ids=["records", "tuples"],
)
def test_a_lemma_about_positions_in_a_queue_can_be_used_again(prove, entry, slot, owner):
    body = rf"""CONSTANT Node VARIABLES book, mail, wrong
        Init == book = <<>> /\ mail = <<>> /\ wrong = FALSE
        Sign == \E n \in Node : book' = Append(book, n) /\ UNCHANGED <<mail, wrong>>
        Post == book # <<>> /\ mail' = Append(mail, {entry}) /\ UNCHANGED <<book, wrong>>
        Read == /\ mail # <<>> /\ mail' = Tail(mail) /\ UNCHANGED book
                /\ wrong' = (book[Head(mail){slot}] # Head(mail){owner})
        Next == Sign \/ Post \/ Read Safe == ~wrong Few == Len(book) + Len(mail) < 5"""
    options = {"find_lemmas": True, "write": True, "time_limit": 600, "audit": False}
    result = prove(body, f"{NODES} CONSTRAINT Few", **options)
    assert (result.exit, result.warnings) == (0, [])
    assert spectrace.prove("M.tla", unbounded=True, jobs=1, audit=False).verdict == "holds"
    assert spectrace.check("M_lemmas.tla").verdict == "holds"
