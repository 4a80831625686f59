"""The shortcuts of the machine code for TLA+ agree with the reference evaluator.

The random specs here have the shapes that these shortcuts look for: bags and sets of messages,
records that are updated in several places, and quantifiers that begin with guards.
"""

from __future__ import annotations

import random
import re
from unittest.mock import patch

import pytest
from fuzz.thresholds import THREADS, lowered
from test_tla_machine_code import compare, explore
from tiers import chunks
from tla_text import module_text

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching import search
from spectrace.core.engines.native.tla import machine
from spectrace.core.engines.native.tla.machine import Tuning

# `<name>` is replaced by one of the forms of that name. The node `n` is bound everywhere.
FORMS = {
    "number": ["0", "1", "node[n].a", "node[n].c.d", "turn", "Cardinality(sent)"],
    "rarely failing": [*["<number>"] * 9, r"1 \div (2 - node[n].a)"],
    "guard": [
        "<rarely failing> <= <number>",
        "<number> # 1",
        r"(turn = 0 \/ <rarely failing> < 2)",
        r"(\E k \in Nodes : node[k].a >= <number>)",
        "<<turn, <rarely failing>>>[1] < 2",
    ],
    "test of m": [
        'm.type = "ask"',
        "m.from = n",
        "m.value = turn",
        "m.value <= <rarely failing>",
        r'(m.type # "ask" \/ m.value < 2 \/ m.from = n)',
        "<guard>",
    ],
    "test of s": [
        r"(\A m \in s : <test of m>)",
        r"(\A m \in s : Cardinality(s) > m.value)",
        r"s \subseteq DOMAIN bag",
        "Cardinality(s) <= <rarely failing>",
        "<guard>",
    ],
    "test of i and j": ["i <= j", "i # j", "<<i, j>>[2] < 2", "i < <rarely failing>", "<guard>"],
    "message": [
        '[type |-> "ask", from |-> n, value |-> turn]',
        '[type |-> "tell", from |-> n, value |-> 0]',
    ],
    "clause": [
        "![n].a = (@ + 1) % 3",
        "![n].c.d = 1 - @",
        "![n].c.e = <rarely failing> % 2",
        "![n].c = [@ EXCEPT !.e = 0, !.d = @]",
        "![n].c = [d |-> @.e, e |-> @.d]",
        "![n].a = CHOOSE k \\in 0..2 : k # @",
        "![n].other = 1 \\div 0",
        "![CHOOSE k \\in Nodes : k # n].a = @ % 2",
    ],
    "update": [
        r"node' = [node EXCEPT <clause>, <clause>, <clause>] /\ UNCHANGED <<bag, sent>>",
        r"sent' = {<message>} \cup {k \in sent : k.from # n} /\ UNCHANGED <<node, bag>>",
        r"bag = <<>> /\ bag' = (<message> :> 1) @@ bag /\ UNCHANGED <<node, sent>>",
        r"turn = 0 /\ bag' = bag @@ (<message> :> 1) /\ UNCHANGED <<node, sent>>",
        r"UNCHANGED <<node, bag, sent>>",
    ],
    "step": [
        r"<guard> /\ turn' = turn",
        r"(\A m \in sent : <test of m>) /\ turn' = 0",
        r"(\E m \in sent : <test of m> /\ <test of m> /\ turn' = 1 - m.value)",
        r"(\E m \in sent : m.from = n /\ turn' = m.value)",
        r"(\E m \in DOMAIN bag : <guard> /\ m.from = n /\ <test of m> /\ turn' = m.value)",
        r"Cardinality({m \in sent : <guard> /\ m.value = turn}) < 2 /\ turn' = 1",
        r"(\E m \in DOMAIN bag : bag[m] > 0 /\ <test of m> /\ turn' = bag[m])",
        r"(\E s \in SUBSET sent : <test of s> /\ <test of s> /\ turn' = Cardinality(s) % 2)",
        r"(\E i, j \in 0..turn + 1 : <test of i and j> /\ <test of i and j> /\ turn' = i % 2)",
        "Descend(n, <rarely failing> % 3)",
        "<all>",
        r"<all> /\ <all>",
        r"ENABLED (<all> /\ turn' = 1) /\ turn' = 0",
        r"(1 > 2 => PrintT(n)) /\ turn' = (IF 1 < 2 THEN 1 - turn ELSE Print(n, 0))",
        r"""(\E p, q, r \in {turn} : LET F[i \in 0..3] ==
            IF i < 2 THEN p + q + r + turn + node[n].a + Cardinality(sent \cup DOMAIN bag)
            ELSE F[i - 1] + F[i - 2] IN turn' = F[3] % 2)""".replace("\n", ""),
        r"Descend(n, 1) /\ Descend(n, 2)",
        r"ENABLED (Descend(n, 2) /\ turn' = 1) /\ turn' = 0",
        r"(LET RECURSIVE Up(_) Up(d) == turn' = d \/ (d < 1 /\ <guard> /\ Up(d + 1)) IN Up(0))",
        r"ENABLED (\E m \in sent : turn' = m.value /\ <test of m>) /\ turn' = 1",
    ],
    "assignment for j": [
        "turn' = 1",
        r"turn' \in 0..1",
        r"(turn' = j % 2 \/ turn' = 0)",
        r"(j # 0 => turn' \in {0, j % 2})",
        r"(IF j = 1 THEN turn' < 2 ELSE j = 0 \/ turn' = 1)",  # 2 comes before 1
        r"(\E k \in 0..j : turn' = k % 2)",
        r"(\A l \in 1..j : <guard> /\ turn' \in 0..1)",
        "Descend(n, j % 2)",
    ],
    "all": [
        r"(\A i \in 1..2 : \A j \in i..2 : (i < j \/ j # 1 \/ <guard>) /\ <assignment for j>)",
        r"(\A j \in 0..2 : <assignment for j>)",
        r"(\A j \in turn..node[n].a : <guard> /\ <assignment for j>) /\ turn' \in 0..1",
    ],
    "descent": [
        r"\A j \in 0..1 : Descend(n, d - 1)",
        r"<guard> /\ Descend(n, d - 1)",
        r"\E other \in Nodes : Descend(other, d - 1)",
        r"turn' = d % 2 \/ Descend(n, d - 1)",
        r"turn' \in 0..1 /\ Descend(n, d - 1)",
        r"Descend(n, d - 1) /\ turn' < d",
        r"Descend(n, d - 1) /\ turn' = 0",
    ],
    "action": [r"(\E n \in Nodes : <step> /\ <update>)", r"(\E n \in Nodes : <update> /\ <step>)"],
    "property": [
        r"\A m \in DOMAIN bag : <test of m> /\ <guard> => bag[m] < 2",
        r"Cardinality({m \in sent : <test of m> /\ <test of m>}) < 3",
        r"~\E i, j \in 0..turn : <test of i and j> /\ <test of i and j> /\ i > 1",
    ],
    "node or turn": ["node", "turn", "turn, node"],
    "bag or sent": ["bag", "sent", "sent, bag", "DOMAIN bag"],
}
SPEC = r"""
CONSTANT Nodes
VARIABLES node, bag, sent, turn
Init == /\ node = [n \in Nodes |-> [a |-> 0, c |-> [d |-> 0, e |-> 0]]]
        /\ bag \in {<<>>, [type |-> "tell", from |-> CHOOSE n \in Nodes : TRUE, value |-> 1] :> 1}
        /\ turn \in 0..1
        /\ sent = {[type |-> "ask", from |-> n, value |-> 0] : n \in Nodes}
RECURSIVE Descend(_, _)
Descend(n, d) == IF d = 0 THEN turn' = <number> % 2 ELSE <descent>
Next == \/ <action> \/ <action> \/ <action>
        \/ \E n \in Nodes : <update> /\ turn' = 1 - turn
Shallow == TLCGet("level") < 6
Inv == \A n \in Nodes : <property>
View == << <node or turn>, <bag or sent> >>
Swaps == Permutations(Nodes)
"""
HOLE = re.compile("<(" + "|".join(FORMS) + ")>")


def fill(text: str, rng: random.Random) -> str:
    return HOLE.sub(lambda hole: fill(rng.choice(FORMS[hole[1]]), rng), text)


def compare_random_specs(seeds: range) -> None:
    for seed in seeds:
        rng = random.Random(seed)
        config = "CONSTANT Nodes = {n1, n2} INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE"
        config += " CONSTRAINT Shallow"
        config += rng.choice(["", " SYMMETRY Swaps"]) + rng.choice(["", " VIEW View"])
        module = module_text(fill(SPEC, rng))
        tuning = Tuning(memos=rng.random() < 0.8)
        with (
            lowered(THREADS),
            patch.object(machine, "SHARED_MEMO_BYTES", rng.choice([16, 1 << 12])),
        ):
            compare(module, config, tuning, threads=rng.choice([1, 7]))


def test_assignments_in_a_forall_need_no_python() -> None:
    body = r"""VARIABLES x, y
Init == \A k \in 1..2 : x \in 0..k /\ y = 0
Next == \A k \in 0..3 : /\ k = 1 => y' \in {x', 1}
                        /\ k > 1 => x' = (x + k) % 5 \/ x' \in {y, 4}"""
    exploration = compare(module_text(body), "INIT Init NEXT Next", Tuning(busy_runs=0))
    assert exploration and not exploration.machine.fallback.doubts


def test_a_recursion_that_reads_many_names_has_a_memo() -> None:
    body = r"""VARIABLES a, b, c, d, e, f, g
Init == a = 0 /\ b = 0 /\ c = 0 /\ d = 0 /\ e \in 0..1 /\ f \in 0..1 /\ g \in 0..1
F[i \in 0..15] == IF i < 2 THEN a + b + c + d + e + 2 * f + 4 * g ELSE F[i - 1] + F[i - 2]
Next == a' = F[15] % 11 /\ UNCHANGED <<b, c, d, e, f, g>>"""
    compare(module_text(body), "INIT Init NEXT Next", Tuning(busy_runs=0))
    with explore(module_text(body), "INIT Init NEXT Next") as (exploration, outcome):
        contexts = exploration.machine.fallback.contexts.values()
        runs = sum(context.records[:, h.RUNS].max() for context in contexts)
        assert 0 < runs < 100 * outcome.search.distinct


@pytest.mark.slow
def test_some_random_protocols() -> None:
    compare_random_specs(range(3))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(9))
def test_random_protocols(chunk: int) -> None:
    compare_random_specs(range(10 * chunk + 3, 10 * chunk + 13))


def draw_shape(rng: random.Random, depth: int) -> str:
    """A value made of the nodes a, b and c, and the datum d."""
    if depth == 0:
        return rng.choice(["a", "b", "c", "d", "None"])
    forms = [
        "<<$, $>>",
        "[p |-> $, q |-> $]",
        "{%, %}",
        "(% :> $ @@ % :> $ @@ 1 :> None)",
        "(<<%>> :> $ @@ None :> None)",
        r"[n \in Nodes |-> IF n = % THEN $ ELSE None]",
        r"[n \in (Nodes \cup Data) \ {%} |-> <<n = %, $>>]",
    ]
    form = re.sub(r"\bn\b", f"k{depth}", rng.choice(forms))
    form = form.replace("$", draw_shape(rng, depth - 1))
    return re.sub("%", lambda _: draw_shape(rng, 0), form)


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seeds", [range(4), pytest.param(range(4, 40), marks=pytest.mark.slow)], ids=str
)
def test_random_values_have_the_orbits_of_the_reference(seeds: range) -> None:
    """A view that hides a part shows whether the least permutation is that of TLC."""
    for rng in map(random.Random, seeds):
        first, second = (draw_shape(rng, rng.randint(1, 2)) for _ in range(2))
        module = rf"""
CONSTANTS Nodes, Data, None
VARIABLES x, y
Init == \E a, b, c \in Nodes, d \in Data : x = {first} /\ y = {second}
Next == UNCHANGED <<x, y>>
Swaps == Permutations(Nodes) \cup Permutations(Data)
View == {rng.choice("xy")}
"""
        config = "CONSTANTS Nodes = {n1, n2, n3} Data = {d1, d2} None = None"
        config += " INIT Init NEXT Next SYMMETRY Swaps" + rng.choice(["", " VIEW View"])
        assert compare(module_text(module), config)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("threads", [2, 9])
def test_threads_that_miss_their_memos_agree(monkeypatch: pytest.MonkeyPatch, threads: int) -> None:
    """Many keys compete for a few shared entries. Two threads optimise in the background."""
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 2)
    monkeypatch.setattr(machine, "SHARED_MEMO_BYTES", 16)
    monkeypatch.setattr(
        "spectrace.core.engines.native.tla.search.TlaMemorySearch.may_optimise", True
    )
    module = module_text(r"""
VARIABLES x, y, sum
Init == x \in 0..299 /\ y = 0 /\ sum = x
Next == y < 199 /\ y' = y + 1 /\ x' = x /\ sum' = CHOOSE k \in 0..500 : k > x + y
Inv == \E k \in {y} : sum - k = x
""")
    config = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE"
    with explore(module, config, Tuning(busy_runs=10), threads=threads) as (_, outcome):
        assert (outcome.kind, outcome.levels) == (None, [300] * 200)


def test_a_memo_without_hits_rests_and_keeps_its_results() -> None:
    module = module_text(r"""
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x < 9000 /\ x' = x + 1 /\ y' = Cardinality({k \in 0..2 : k < y}) + y + 1
""")
    with explore(module, "INIT Init NEXT Next CHECK_DEADLOCK FALSE") as (exploration, _):
        states = list(exploration.states())
        contexts = exploration.machine.fallback.contexts.values()
        assert any(context.records[:20, h.RESTING_MASK].any() for context in contexts)
    y = 0
    for x in range(9001):
        assert states[x] == (x, y)
        y += min(3, y) + 1


@pytest.mark.parametrize("form", [r"y' = y /\ ({})", r"({}) /\ y' = y"])
def test_a_long_assigning_forall_needs_no_python(form: str) -> None:
    """One element is true in two ways, and another is false at last."""
    body = r"x' = x + 1 /\ a + b + x # 65 /\ (a = 3 /\ b = 7 => x < 2 \/ x < 9)"
    step = form.format(rf"\A a \in 1..30 : \A b \in 1..30 : {body}")
    text = module_text(f"VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == {step}")
    exploration = compare(text, "INIT Init NEXT Next CHECK_DEADLOCK FALSE", Tuning(busy_runs=0))
    assert not any(exploration.machine.fallback.doubts.values())


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(6))
def test_random_assignments_in_a_forall(chunk: int) -> None:
    """They are tried in optimised code too, and beside each other kind of step."""
    config = "CONSTANT Nodes = {n1, n2} INIT Init NEXT Next CONSTRAINT Small CHECK_DEADLOCK FALSE"
    action = r"(\E n \in Nodes : ((<all>) \/ (<step>)) /\ <update>)"
    text = SPEC.replace(r"<action> \/ <action> \/ <action>", action)
    text += r"Small == \A n \in Nodes : node[n].c.e = 0 /\ Cardinality(DOMAIN bag) < 2"
    for seed in range(6 * chunk, 6 * (chunk + 1)):
        compare(module_text(fill(text, random.Random(seed))), config, Tuning(busy_runs=0))
