"""Each condition of internals/symbolic-liveness.md is needed, and the audit guards a pass."""

import inspect
import sys
from collections import Counter
from random import Random
from textwrap import dedent

import pytest
from fuzz.diagrams import compare_cycles
from fuzz.fair_protocols import FORMULAS
from fuzz.product import Finding
from tiers import chunks

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import Disagreement
from spectrace.core.checking.spec import symbolic
from spectrace.core.engines.symbolic.cycles import Cycles
from spectrace.core.engines.symbolic.graph import Graph


def machine(steps: str, claim: str, bound: str = "true") -> str:
    """`fair 01 12` is a fair action that takes x from 0 to 1, or from 1 to 2."""
    lines = ["protocol machine", "var x: 0..5 = 0"]
    for n, step in enumerate(steps.split(", ")):
        words = [word for word in step.split() if word.isalpha()]
        moves = ", ".join(str(int(word)) for word in step.split() if word.isdigit())
        lines += [" ".join([*words, f"action A{n}"]), f"    choose move in {{{moves}}}"]
        lines += ["    require x == move // 10", "    x := move % 10"]
    claim = claim if claim.startswith("recoverable") else f"liveness L: {claim}"
    return "\n".join([*lines, claim, "terminal: true", f"instance one: bound {bound}", ""])


def split(text: str) -> str:
    """Stores x in two cells, so that neither shows which steps lie on a cycle."""
    text = text.replace("var x: 0..5 = 0", "var high: 0..2 = 0\nvar low: 0..1 = 0")
    text = text.replace("x := move % 10", "high := move % 10 // 2\n    low := move % 2")
    return text.replace(" x ", " (2 * high + low) ")


ALARMED = """protocol post
sort Reader
network set
message Note(urgent: bool)
single process Writer
    fair action Write(urgent: bool)
        send Note(urgent)
process Reader
    var is_lit: bool = false
    var is_alarmed: bool = false
    fair on Note(urgent)
        is_lit := not is_lit
        is_alarmed := is_alarmed or urgent
liveness L: forall r: Reader. eventually is_alarmed[r]
instance one: Reader = 1
"""
LOSSY = """protocol lossy
network bag
message Note
single process Writer
    var has_sent: bool = false
    action Write
        require not has_sent
        has_sent := true
        send Note
single process Reader
    var is_ready: bool = false
    on Note
        require is_ready
recoverable R: in_flight == 0
instance one: fault loss <= 1
"""
PICK = """protocol pick
sort Node
var chosen: set[Node] = {{}}
var is_lit: bool = false
fair action Pick({})
    {}
    is_lit := not is_lit
liveness L: {}
instance three: Node = 3
"""
ALL_CHOSEN = "eventually chosen == Node"
EACH = PICK.format("n: Node", "chosen += {n}", ALL_CHOSEN)
QUORUMS = (
    PICK.format("q: Most", "chosen += q", ALL_CHOSEN) + "quorum Most(q) of Node where len(q) >= 2\n"
)
PAIRS = PICK.format(
    "n: Node", "chosen := {n}", "forall a: Node. forall b: Node. eventually chosen == {a, b}"
)
BLINKING = PICK.format("n: Node", "chosen += {n}", "eventually always is_lit")
LED = PICK.format("n: Node", "chosen := {leader}", "forall a: Node. eventually a in chosen")
LED += "param leader: Node\n"
WEAK_EXIT = machine("fair 01 10, fair 12", "eventually x == 2")
LATE = machine("fair 01, fair 12", "x == 1 leads_to x == 3")
LEAVING = machine("fair 01, fair 12", "eventually x == 2", "x < 2")
# `Leave` lies on a cycle, but only while the door is open.
TWO_ROOMS = """protocol rooms
var x: 0..3 = 0
var is_open: bool in {false, true}
action Enter
    require x == 0
    x := 1
strongly fair action Leave
    require x == 1
    x := 2
action Return
    require x == 2 and is_open
    x := 0
liveness L: eventually always (x > 0 or is_open)
"""

FIND = symbolic.SymbolicCheck._find_counterexample
# A function, a part of its source and a replacement, and a spec that then gets a wrong result.
MUTANTS = {
    "stuttering": (
        Graph._drop_stuttering,
        "if any(",
        "if True or any(",
        machine("fair 00 01", "eventually x == 1"),
    ),
    "a possible change": (Graph._drop_stuttering, "if own)", "if False)", ALARMED),
    "parameters": (Graph._list_conditions, "None, choices", "None, ()", EACH),
    "quorums": (Graph._list_conditions, "if action.drawn", "if False", QUORUMS),
    "messages": (Graph._list_conditions, "run.env.get(RECEIVED)", "None", ALARMED),
    "cut steps enable": (Cycles.__init__, " + graph.cut", "", LEAVING),
    "cut steps have no target": (Graph._list_moves, "old if is_cut else ", "", LEAVING),
    "some move is cyclic": (Graph.keep_cyclic, "if any(", "if all(", BLINKING),
    "no step meets it": (
        Cycles._prune,
        "condition not in repeated",
        "True",
        machine("strongly fair 01 10", "eventually x == 2"),
    ),
    "its cells rest": (Cycles._prune, "moving.isdisjoint(x.moves)", "True", WEAK_EXIT),
    "visits": (
        Cycles._narrow,
        "forest.intersect(states, visits)",
        "states",
        machine("fair 01", "eventually always x == 1"),
    ),
    "weak is disabled": (Cycles._narrow, "forest.unite(met, disabled)", "met", WEAK_EXIT),
    "weak is met": (Cycles._narrow, "forest.unite(met, disabled)", "disabled", WEAK_EXIT),
    "weak is owed": (
        Cycles._narrow,
        "disabled != states",
        "False",
        machine("01 10, fair 02 12", "eventually x == 2"),
    ),
    "strong is met": (
        Cycles._narrow,
        "met if condition.strong else ",
        "",
        split(
            machine(
                "fair 01, fair 20 32, strongly fair 12, fair 23 30, strongly fair 30 13",
                "x != 0 leads_to x > 2",
            )
        ),
    ),
    "strong is disabled": (
        Cycles._narrow,
        "forest.unite(disabled, ",
        "(",
        TWO_ROOMS,
    ),
    "fixed point": (
        Cycles._narrow,
        "states != before",
        "not before",
        split(
            machine(
                "fair 01, fair 14 12 40, strongly fair 32 42, "
                "strongly fair 30, 31 04, strongly fair 43",
                "x > 0 leads_to always x == 2",
            )
        ),
    ),
    "stays": (
        Cycles.find_violation,
        "graph.steps), stays)",
        "graph.steps), graph.states)",
        machine("fair 01 12", "x == 0 leads_to x == 1"),
    ),
    "begins": (
        Cycles.find_violation,
        "shape.begins",
        "shape.stays",
        machine("01, fair 12", "x == 1 leads_to x == 2"),
    ),
    "begins before the cycle": (Cycles.find_violation, "if not found.states", "if False", LATE),
    "initially": (
        Cycles.find_violation,
        "if shape.initially",
        "if False",
        machine("fair 01 12", "eventually x == 1"),
    ),
    "every orbit of cases": (FIND, "tuple(env.values())", "()", PAIRS),
    "fixed identities": (
        FIND,
        "skip_symmetric(self.instance",
        "skip_symmetric(replace(self.instance, vars={})",
        LED,
    ),
    "no fault recovers": (
        symbolic.find_unrecoverable,
        "drop_faults(graph.steps)",
        "graph.steps",
        LOSSY,
    ),
    "cut steps may recover": (
        symbolic.find_unrecoverable,
        "forest.unite(goals, leaving)",
        "goals",
        machine("01 12 20", "recoverable R: x == 0", "x < 2"),
    ),
}


def refuse_lasso(*_):
    raise Disagreement("there is no lasso to look for")


@pytest.mark.parametrize("name", MUTANTS)
def test_a_condition_is_needed(name, monkeypatch):
    function, old, new, spec = MUTANTS[name]
    if compare_cycles(spec)["holds"]:
        monkeypatch.setattr(symbolic, "LassoSearch", refuse_lasso)
    source = dedent(inspect.getsource(function))
    assert source.count(old) == 1
    names = dict(vars(sys.modules[function.__module__]))
    exec(source.replace(old, new), names)
    monkeypatch.setattr(function, "__code__", names[function.__name__].__code__)
    with pytest.raises((Finding, Disagreement)):
        compare_cycles(spec)


def draw_machine(random: Random) -> tuple[str, str]:
    """Few states and many steps, so that cycles overlap, and fairness decides among them."""
    steps = ["fair 01"]
    for _ in range(random.randint(2, 5)):
        moves = (f"{random.randrange(5)}{random.randrange(5)}" for _ in range(random.randint(1, 4)))
        steps.append(" ".join([random.choice(["", "fair", "strongly fair"]), *moves]).strip())
    conditions = (f"x {random.choice(['==', '!=', '>'])} {random.randrange(4)}" for _ in "pq")
    return ", ".join(steps), random.choice(FORMULAS[3:8]).format(*conditions)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_tangled_cycles_have_the_verdict_of_the_plain_graph(chunk):
    random = Random(chunk)
    texts = (split(machine(*draw_machine(random))) for _ in range(100))
    totals = sum(map(compare_cycles, texts), Counter())
    assert min(totals["holds by fairness"], totals["lassos with a cycle"]) >= 10


CREW = """protocol crew
sort Hand
process Hand
    var stage: 0..3 = 0
    fair action Work
        require stage < 3
        stage := {}
{}
terminal: true
instance many: Hand = 9
"""


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("hands", [2, 9])
@pytest.mark.parametrize(
    ("step", "claim"),
    [
        ("stage + 1", "liveness L: forall h: Hand. stage[h] == 1 leads_to stage[h] == 0"),
        ("(stage + 1) % 3", "liveness L: forall h: Hand. eventually stage[h] == 3"),
        ("stage + 1", "recoverable L: exists h: Hand. stage[h] == 0"),
    ],
    ids=["rest", "cycle", "recovery"],
)
def test_the_audit_finds_a_missed_violation(step, claim, hands, monkeypatch):
    monkeypatch.setattr(symbolic.SymbolicCheck, "_find_counterexample", lambda *_: None)
    with pytest.raises(spectrace.AuditError, match="L is false"):
        spectrace.check(CREW.format(step, claim), sizes={"Hand": hands}, engine="symbolic")


def test_a_limit_keeps_what_holds(monkeypatch):
    def run_out_of_time(*_):
        raise TimeLimitExceeded

    monkeypatch.setattr(symbolic, "find_unrecoverable", run_out_of_time)
    text = machine("fair 01", "eventually x == 1\nrecoverable R: x == 1\ninvariant Low: x < 2")
    result = spectrace.check(text, engine="symbolic")
    assert (result.exit, result.data()["safety"]["liveness"]) == (20, ["L"])
    for words in ("safety holds (Low)", "liveness holds for L", "property R: undecided"):
        assert words in str(result)


@pytest.mark.parametrize("engine", ["native", "python", "symbolic"])
def test_a_bound_names_what_holds_and_what_is_undecided(engine):
    result = spectrace.check(LEAVING + "invariant Low: x < 3\n", engine=engine)
    assert (result.exit, result.stopped_by) == (20, "bound")
    assert "unknown: the bound leaves L undecided" in str(result)
    assert "safety holds (Low) in 2 states within the bound" in str(result)
