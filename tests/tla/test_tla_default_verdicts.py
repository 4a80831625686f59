"""What decides between a pass and no verdict for TLA+: limits, assumptions, draws and symmetry."""

from pathlib import Path
from random import Random

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.errors import AssumptionFails
from spectrace.core.checking.tla import merged_states
from spectrace.tlc_cli.translate import run_translator

pytestmark = pytest.mark.verdict
PLAIN = "INIT Init NEXT Next"


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def call(body, config, **options):
        extends = "Integers, FiniteSets, TLC, Randomization"
        Path("Test.tla").write_text(module_text(body, extends))
        Path("Test.cfg").write_text(f"{config}\n")
        return spectrace.check("Test.tla", **{"engine": "python"} | options)

    return call


def find_pasted(result):
    return str(result).splitlines()[-1].strip()


def run_tlc():
    result = spectrace.tlc(["Test"])
    return result.exit, "\n".join(result.lines())


POLL = r"""VARIABLES polls, ready
vars == <<polls, ready>>
Poll == ~ready /\ polls' = polls + 1 /\ UNCHANGED ready
Answer == ~ready /\ ready' = TRUE /\ UNCHANGED polls
Drop == ready /\ ready' = FALSE /\ UNCHANGED polls
Free == polls = 0 /\ ready = FALSE /\ [][Poll \/ Answer \/ Drop]_vars
Fair == Free /\ WF_vars(Answer)
Few == polls < 3
Slow == polls' < 3
Seen == ready
All == [both |-> vars]
Answered == <>ready
Stays == <>[]ready
Counted == [](polls > 1 => [](polls > 0))
Never == ~<>(polls < 0 /\ <>ready)
Later == [](polls = 5 => <>(polls = 9))
"""


@pytest.mark.parametrize("limit", ["CONSTRAINT Few", "ACTION_CONSTRAINT Slow", "VIEW Seen"])
def test_a_limit_leaves_liveness_open_and_its_declaration_hides_no_cycle(check, limit):
    config = f"SPECIFICATION Fair {limit} PROPERTY Answered"
    result = check(POLL, config)
    assert result.exit == 20 and [x.subject for x in result.gaps] == ["Answered"]
    exit_code, output = run_tlc()
    assert exit_code == 0 and "Warning: not checked: property Answered" in output
    for declaration in (find_pasted(result), r"\* not_checked: Answered"):
        assert check(POLL, f"{config}\n{declaration}").exit == 0
        changed = POLL.replace("Answered == <>ready", "Answered == <>[]ready")
        assert check(changed, f"{config}\n{declaration}").exit == 13


@pytest.mark.parametrize(
    ("config", "exit_code"),
    [
        ("Free PROPERTY Counted Never", 0),
        ("Free PROPERTY Later", 20),
        ("Fair PROPERTY Counted", 20),
        ("Free PROPERTY Counted VIEW All", 0),
    ],
)
def test_safety_within_a_constraint_needs_no_declaration(check, config, exit_code):
    assert check(POLL, f"CONSTRAINT Few SPECIFICATION {config}").exit == exit_code


@pytest.mark.parametrize("seed", range(4))
def test_no_limit_lets_a_false_liveness_property_pass(check, seed):
    """The judge is the check of the same graph without its limit."""
    rng = Random(seed)
    for _ in range(4):
        edges = ", ".join(f"<<{n}, {rng.randrange(5)}>>" for n in [*range(5), *range(3)])
        form = rng.choice(["<>(x = %d)", "[]<>(x # %d)", "[](x = %d => [](x > 0))"])
        body = rf"""VARIABLE x
            Next == \E e \in {{{edges}}} : x = e[1] /\ x' = e[2]
            Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
            Claim == {form % rng.randrange(5)}
            Low == x # {rng.randrange(1, 5)}
            Part == x % {rng.randrange(2, 5)}"""
        config = "SPECIFICATION Spec PROPERTY Claim"
        truth = check(body, config).exit
        assert check(body, f"{config} CONSTRAINT Low").exit in (truth, 20)
        assert check(body, f"{config} VIEW Part").exit != 0


def test_an_assumption_that_is_false_in_an_instance_fails_all_but_tlc(check):
    Path("Inner.tla").write_text(
        module_text("CONSTANT N ASSUME Some == N > 0").replace("Test", "Inner")
    )
    body = "VARIABLE x Init == x = 0 Next == x' = x\n"
    body += "I == INSTANCE Inner WITH N <- 1\nJ == INSTANCE Inner WITH N <- 0"
    with pytest.raises(AssumptionFails, match="Some is false"):
        check(body, f"{PLAIN}\n\\* not_checked: assumption")
    Path("Test.cfg").write_text(PLAIN)
    with pytest.raises(AssumptionFails):
        spectrace.simulate("Test.tla")
    exit_code, output = run_tlc()
    assert exit_code == 0 and "false in an instance" in output


DRAWS = {
    "RandomElement(1..9) = 1 => PrintT(x)": 0,
    "PrintT(RandomSubset(2, 1..9))": 0,
    "IF RandomElement(BOOLEAN) THEN TLCSet(1, TLCGet(1) + 1) ELSE TRUE": 0,
    "RandomElement({x}) = x": 0,
    "RandomElement(3..3) = 3": 0,
    "RandomSubset(5, 1..2) = 1..2 /\\ RandomSubset(0, 1..2) = {}": 0,
    "RandomElement(0..x) >= 0": 20,
    "RandomElement(1..2) > 0": 20,
    "RandomSubset(1, 1..2) # {}": 20,
    "x < 0 => RandomElement(Nat) > 0": 20,
    "RandomElement(1..9) = 1 => Assert(x < 5, 0)": 20,
    "TLCSet(1, RandomElement(1..9)) /\\ TLCGet(1) > 0": 20,
}


@pytest.mark.parametrize("condition", DRAWS)
def test_only_a_draw_that_may_decide_something_is_a_gap(check, condition):
    body = f"VARIABLE x ASSUME TLCSet(1, 0) Init == x = 0\nNext == x' = 1 - x /\\ ({condition})"
    assert check(body, PLAIN).exit == DRAWS[condition]


def test_the_declaration_of_a_draw_covers_no_later_one(check):
    body = "VARIABLE x Init == x = 0\nNext == x' = RandomElement(0..1)"
    config = f"{PLAIN}\n{find_pasted(check(body, PLAIN))}"
    assert check(body, config).exit == 0
    assert check(body.replace("x = 0", "x = RandomElement(0..1)"), config).exit == 20
    check(body, PLAIN)
    exit_code, output = run_tlc()
    assert exit_code == 0 and "Warning: not checked: states RandomElement" in output


OWNER = r"""CONSTANT Node VARIABLES busy, owner
Init == busy = {} /\ owner = {}
Work == \E n \in Node : busy' = busy \cup {n} /\ UNCHANGED owner
Own == owner' = {CHOOSE n \in Node : TRUE} /\ UNCHANGED busy
Next == (Work \/ Own) /\ %s
Swaps == Permutations(Node)
Single == Cardinality(owner) < 2
First == busy # Node \ {CHOOSE n \in Node : TRUE} \/ owner # {}
"""
NODES = f"{PLAIN} CONSTANT Node = {{a, b, c, d}} SYMMETRY Swaps INVARIANT"


def test_the_search_without_a_symmetry_is_limited_by_its_size(check, monkeypatch):
    monkeypatch.setattr(merged_states, "MIN_STATES", 1)
    monkeypatch.setattr(merged_states, "GROWTH", 1)
    assert check(OWNER % "TRUE", f"{NODES} Single").exit == 0
    stopped = check(OWNER % "TRUE", f"{NODES} Single", max_states=20)
    assert stopped.exit == 20 and find_pasted(stopped) == "--no-symmetry"


def test_a_harmless_draw_does_not_keep_a_symmetry_from_being_tested(check):
    assert check(OWNER % "PrintT(RandomElement(1..2))", f"{NODES} First").exit == 12
    assert check(OWNER % "RandomElement(1..2) > 0", f"{NODES} Single").exit == 20


@pytest.mark.parametrize(
    ("body", "config", "exit_code"),
    [
        ("ASSUME 1 < 2 Init == FALSE /\\ x = 0", "", 0),
        ("ASSUME 1 < 2 Init == x \\in {}", "CHECK_DEADLOCK FALSE", 0),
        ("ASSUME 1 < 2 Init == x \\in {}", "", 20),
        ("ASSUME 1 < 2 Init == x = 5", "CONSTRAINT Zero CHECK_DEADLOCK FALSE", 20),
        ("ASSUME 1 < 2 Init == FALSE /\\ x = 0", "INVARIANT Zero", 20),
        ("Init == FALSE /\\ x = 0", "", 20),
    ],
)
def test_a_model_without_states_passes_if_it_only_tests_assumptions(check, body, config, exit_code):
    result = check(f"VARIABLE x {body}\nNext == x' = x\nZero == x = 0", f"{PLAIN} {config}")
    assert result.exit == exit_code
    assert ("holds: the assumptions" in str(result)) == (exit_code == 0)
    status, output = run_tlc()
    assert (status, "no initial state" in output) == (0, exit_code == 20)


def test_the_line_for_a_property_without_a_temporal_operator_finds_its_violation(check):
    body = "VARIABLE x Init == x = 0 Next == x' = 1 - x Zero == x = 0 Small == x < 2"
    for name, exit_code in (("Zero", 12), ("Small", 0)):
        config = f"{PLAIN} PROPERTY {name}"
        assert check(body, f"{config}\n{find_pasted(check(body, config))}").exit == exit_code


@pytest.mark.parametrize(
    ("claim", "fairness", "exit_code"),
    [
        ("x = 1 /\\ [][x' > x]_x", "Next", 13),
        ("x = 0 /\\ [][x' < 3]_x", "Next", 13),
        ("[](x = 1 => [](x < 3))", "Next", 13),
        ("[](x = 1 => [](x > 0))", "Next", 0),
        ("[](x = 1 => [](x < 3))", "x' = x + 2", 0),  # no behaviour is fair
        ("<>(x = 90)", "Next", 0),
    ],
)
def test_walks_refute_what_their_steps_show(check, claim, fairness, exit_code):
    body = f"VARIABLE x Next == x' = x + 1\nSpec == x = 0 /\\ [][Next]_x /\\ WF_x({fairness})"
    check(f"{body}\nClaim == {claim}", "SPECIFICATION Spec PROPERTY Claim", max_states=1)
    result = spectrace.simulate("Test.tla", engine="python", traces=2, depth=5, seed=0)
    assert result.exit == exit_code and "No fairness condition" not in str(result)


def test_the_declaration_of_a_changed_meaning_names_that_change(check):
    body = """(* --algorithm a { variables x = 0;
        macro Go(target) { goto target }
        { first: Go(last); target: x := 1; last: skip } } *)"""
    pasted = find_pasted(check(body, "SPECIFICATION Spec"))
    assert "`target`" in pasted and check(body, f"SPECIFICATION Spec\n{pasted}").exit == 0


def test_a_stale_translation_is_offered_the_flag_for_its_algorithm(check):
    check("(* --algorithm a { variables x = 0; { s: x := 1; assert x = 1 } } *)", "")
    assert run_translator(["Test.tla"]) == 0
    Path("Test.tla").write_text(Path("Test.tla").read_text().replace("x := 1", "x := 2"))
    Path("Test.cfg").write_text("SPECIFICATION Spec")
    result = spectrace.tlc(["-strict", "Test"])
    assert result.exit == 20 and "--pluscal algorithm" in map(str.strip, result.lines())
    assert spectrace.tlc(["--pluscal", "algorithm", "Test"]).exit not in (0, 20)
    exit_code, output = run_tlc()
    assert exit_code == 0 and "stale" in output
