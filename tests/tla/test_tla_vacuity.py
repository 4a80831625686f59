"""The branches of `Next` that never happen, and the properties that could not have failed."""

from __future__ import annotations

import os
import random
from contextlib import ExitStack
from unittest import mock

import pytest
from fuzz.thresholds import THREADS, lowered
from test_tla_disk import Cramped
from tiers import chunks
from tla_text import module_text

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.source import Source
from spectrace.core.checking.tla import forking, vacuity
from spectrace.core.engines.native.searching import memory_levels
from spectrace.core.engines.native.tla import linker, run, witnesses
from spectrace.core.engines.native.tla.search import TlaMemorySearch
from spectrace.core.system.forks import start_fork
from spectrace.core.tla.pluscal.translate import translate

DIAL = r"""CONSTANTS Off, Zero, Nobody, Many
VARIABLES x, y
vars == <<x, y>>
ASSUME <<Off, Zero, Nobody, Many>> # <<>>
Init == x = 0 /\ y = Zero
Turn == x' = (x + 1) % 3 /\ y' = y
Jump(n) == x = n /\ x' = 0 /\ y' = y
"""
CONSTANTS = "CONSTANTS Off = FALSE Zero = 0 Nobody = {} Many = 9 "
STEPS = "INIT Init NEXT Next "
ENGINES = ["python", pytest.param("compiled", marks=pytest.mark.slow)]


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.setattr(vacuity, "SAMPLE_UNITS", 0)  # so that machine code seeks every witness

    def check(body, config, engine="python", **options):
        (tmp_path / "Test.tla").write_text(module_text(body))
        (tmp_path / "Test.cfg").write_text(config)
        result = spectrace.check(tmp_path / "Test.tla", engine=engine, **options)
        assert not result.internal_errors
        return result

    return check


def list_entries(result, verdict="holds"):
    """Their subjects; those that are intended in parentheses."""
    assert result.verdict == verdict
    entries = [each for each in result.not_checked if each.kind not in ("states", "deadlock")]
    return [f"({each.subject})" if each.is_excused else each.subject for each in entries]


@pytest.mark.slow
@pytest.mark.parametrize("fork", ["answers", "dies", "raises"])
def test_a_fork_lists_the_same_parts(check, fork, monkeypatch):
    body = DIAL + "Next == x < 9 /\\ (Turn \\/ Jump(7))\nInv == x > 5 => y = 0"
    task = body, CONSTANTS + STEPS + "INVARIANT Inv", "compiled"
    expected = check(*task)
    parent = os.getpid()
    list_unused = vacuity._list_unused

    def list_or_fail(*arguments):
        if fork == "dies" and os.getpid() != parent:
            os._exit(1)
        assert (os.getpid() != parent) == (fork == "answers")
        list_unused(*arguments)

    monkeypatch.setattr(vacuity, "_list_unused", list_or_fail)
    monkeypatch.setattr(forking, "FORKED_STATES", 0)
    monkeypatch.setattr(vacuity, "has_idle_core", lambda: True)
    monkeypatch.setattr(forking, "memory_in_use", lambda: 0)
    monkeypatch.setattr("spectrace.core.base.children.can_fork", lambda: True)
    with lowered(THREADS):
        result = check(*task, threads=2)
    assert sorted(list_entries(result)) == ["Inv", "Jump"]
    assert (result.not_checked, result.warnings) == (expected.not_checked, expected.warnings)


@pytest.mark.slow
@pytest.mark.parametrize("fork", ["answers", "dies"])
@pytest.mark.parametrize("forked_states", [0, 5000], ids=["nested", "alone"])
def test_a_fork_takes_half_of_the_code(check, fork, forked_states, monkeypatch):
    body = DIAL + "Next == PrintT(x) /\\ x < 9 /\\ (Turn \\/ Jump(7))\nInv == x > 5 => y = 0"
    task = body, CONSTANTS + STEPS + "INVARIANT Inv", "compiled"
    expected = check(*task)
    forks = []

    def start(answer):
        forks.append(start_fork(answer if fork == "answers" else lambda: None))
        return forks[-1]

    monkeypatch.setattr("spectrace.core.base.children.start_fork", start)
    monkeypatch.setattr("spectrace.core.base.children.can_fork", lambda: True)
    monkeypatch.setattr(linker, "_is_worth_forking", lambda _: not forks)
    monkeypatch.setattr(forking, "FORKED_STATES", forked_states)
    monkeypatch.setattr(vacuity, "has_idle_core", lambda: True)
    monkeypatch.setattr(forking, "memory_in_use", lambda: 0)
    result = check(*task, threads=1)
    assert len(forks) == (1 if forked_states else 2)
    assert sorted(list_entries(result)) == ["Inv", "Jump"]
    assert (result.not_checked, result.warnings) == (expected.not_checked, expected.warnings)


BRANCHES = {
    r"x < 9 /\ (Turn \/ Jump(7))": ["Jump"],
    r"Turn \/ \E m, n \in 5..6 : m # n /\ Jump(n)": ["Jump"],
    r"IF x > 5 THEN Jump(x) ELSE Turn": ["Jump"],
    r"LET Idle == x = 4 /\ UNCHANGED vars IN x < 9 /\ (Idle \/ Turn)": ["Idle"],
    r"CASE x < 3 -> Turn [] x = 3 -> Jump(3) [] OTHER -> x' = 1": ["Jump", "Next at line 10"],
    r"LET Rest == y' = y IN Turn \/ (x = 7 /\ x' = 0 /\ Rest)": ["Next at line 10"],
    r"Turn \/ Jump(1) \/ Jump(7)": ["Next at line 10"],
    r"Turn \/ (x' = x + 1 /\ UNCHANGED vars)": ["UNCHANGED x in Next", "Next at line 10"],
    r"(Turn \/ Jump(1)) /\ x' # x - 1": ["Jump"],
    r"Turn /\ \A n \in 1..2 : IF x = n + 5 THEN x' > n ELSE x' < 9": ["Next at line 10"],
    r"LET Go(n) == IF x < n THEN Turn ELSE Jump(x) IN Go(9) \/ Go(-1)": [],
    r"IF x < 9 THEN Turn ELSE UNCHANGED vars": [],
    r"IF x < 9 THEN Turn ELSE Assert(FALSE, 0) /\ Jump(0)": [],
    r'x < 9 /\ (Turn \/ (TLCGet("level") = 2 /\ Jump(1)))': [],
    r"LET Go(n) == Turn \/ Jump(n) IN Go(7) \/ (Turn \cdot Go(1))": [],
    r"Turn \/ Off": ["(Next at line 10)"],
    r"IF Off THEN Jump(1) ELSE Turn": ["(Jump)"],
    r"Turn \/ \E n \in Nobody : Jump(n)": ["(Jump)"],
    r"Turn \/ \E n \in 0..2 : n \in Nobody /\ Jump(n)": ["(Jump)"],
    r"Turn \/ \E n \in Nobody \ {x} : Jump(n)": ["(Jump)"],
    r"Turn \/ (x \in Nobody /\ Jump(x))": ["(Jump)"],
    r"Turn \/ (x \in {Many} /\ Jump(x))": ["Jump"],
    r"Turn \/ (x < Zero /\ Jump(1))": ["(Jump)"],
    r"Turn \/ (y + 1 <= Zero /\ Jump(1))": ["(Jump)"],
    r"Turn \/ (y > 0 /\ Jump(1))": ["(Jump)"],
    r"Turn \/ (y = 1 /\ Jump(1)) \/ (Off /\ y' = 1 /\ x' = x)": ["(Jump)", "(Next at line 10)"],
    r"Turn \/ \E n \in {m \in 0..2 : m \in Nobody} : Jump(n)": ["(Jump)"],
    r"Turn \/ \E n \in {m \in 0..Many : m # m} : Jump(n)": ["Jump"],
    r"Turn \/ \E Q \in SUBSET {1, 2} : Cardinality(Q) > Many /\ Jump(1)": ["Jump"],
    r"Turn \/ (y >= Many /\ Jump(1))": ["Jump"],
    r"Turn \/ (Many - x < 0 /\ Jump(1))": ["Jump"],
    r"Turn \/ ((Off \/ x = 7) /\ Jump(x))": ["Jump"],
}


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("relation", BRANCHES)
def test_branches(check, relation, engine):
    result = check(f"{DIAL}Next == {relation}", CONSTANTS + STEPS, engine)
    assert list_entries(result) == BRANCHES[relation]


@pytest.mark.parametrize("mode", ['"slow"', '"Fast"', "fast"])
def test_a_misspelt_mode_is_no_switch(check, mode):
    body = DIAL + r'CONSTANT Mode Next == Turn \/ (Mode = "fast" /\ Jump(1))'
    (entry,) = check(body, f"{CONSTANTS} Mode = {mode} {STEPS}").not_checked
    assert entry.is_excused == (mode == '"slow"')


def test_a_relation_without_primes(check):
    result = check(DIAL + "Next == x = 7", CONSTANTS + STEPS + "INVARIANT Init", deadlock=False)
    assert list_entries(result) == ["Next"]


def test_the_name_of_a_definition_declares_its_branches(check):
    config = CONSTANTS + STEPS + "\n\\* not_checked: Next"
    result = check(DIAL + r"Next == Turn \/ Jump(1) \/ Jump(7)", config)
    assert list_entries(result) == ["(Next at line 10)"]


@pytest.mark.parametrize(("claim", "is_intended"), [("safe", True), (r"safe \in BOOLEAN", False)])
def test_a_branch_that_records_a_violation(check, claim, is_intended):
    body = rf"""VARIABLES x, safe
    Init == x = 0 /\ safe = TRUE
    Next == x' = 1 - x /\ IF x > 1 THEN safe' = FALSE ELSE UNCHANGED safe
    Claim == {claim}"""
    (entry,) = check(body, STEPS + "INVARIANT Claim").not_checked
    assert entry.is_excused == is_intended


CLAIMS = {
    r"[](x = 7 => y = 1)": "vacuously: the premise `x = 7` is never true",
    r"[](y = 0 /\ (x = 1 => (x = 2 => y = 1)))": "in part: the premise `x = 2` is never true",
    r"[](\A m \in 1..2, n \in 1..y : m = n => x = 9)": r"`\A m \in 1..2, n \in 1..y` is always",
    r"\A n \in 5..6 : x = n ~> y = 1": "`x = n` is never true",
    r"[][x' = x + 2 => y' = 1]_vars": "`x' = x + 2` is never true",
    r"[](IF x = 7 THEN y = 1 ELSE TRUE)": "vacuously: the premise `x = 7` is never true",
    r"[](IF x < 7 THEN TRUE ELSE y = 1)": "the negation of `x < 7` is never true",
    r"[](IF Off THEN y = 1 ELSE TRUE)": "switched off by a constant",
    r"[](IF x = 1 THEN TRUE ELSE y <= x)": None,
    r"[](\A n \in {m \in 5..6 : m = x} : y = n)": r"{m \in 5..6 : m = x}` is always empty",
    r"x = 1 => <>(y = 1)": "not true in any initial state",
    r"<>(x = 7) => <>(y = 1)": "is never true",
    r"[](Off /\ x = 1 => y = 1)": "switched off by `Off`",
    r"[](\A n \in Nobody : x = n)": "switched off by a constant",
    r"<>(x = 0)": "vacuously: the goal `x = 0` is already true in every initial state",
    r"<>(x = 1) /\ []<>(y = 0)": "in part: the goal `y = 0` is already true whenever it is due",
    r"\A n \in 1..2 : x = n ~> x > 0": "vacuously: the goal `x > 0` is already true whenever",
    r"x = 1 ~> TRUE": "vacuously: the goal `TRUE`",
    r"[](\E n \in 1..2 : x = n => y = 1)": "is always false for some element",
    r"[](Many > 0)": "whatever values the variables have",
    r"[](\A n \in 1..2 : x = n => TRUE)": "whatever values the variables have",
    r'[]~(ToString(x) = "one" /\ y = 0)': 'the string "one"',
    r'[](Cardinality({n \in {x, y} : ToString(n) = "one"}) < 2)': 'the string "one"',
    r'[](ToString(x) = "one" => y = 1)': "is never true",
    r'[]([at |-> "one"] \notin {[at |-> ToString(x)]})': 'the string "one"',
    r'[](ToString(x) \in {"one", ToString(2)} => y = 0)': 'the string "one"',
    r'[](ToString(x) = "one" \/ x = 2 => y = 0)': 'the string "one"',
    r'[](Off \/ ToString(x) # "one")': 'the string "one"',
    r"[](\A m \in {x} : m = 7 => m < 0)": "vacuously: the premise `m = 7` is never true",
    r"[](\A m \in {x} : \A n \in 5..m : n < 0)": r"`\A n \in 5..m` is always empty",
    r"[](x < 9 /\ \A m \in 1..2 : m = 7 => m < 0)": None,
    r'[](ToString(x) \in {"0", "1", "2", "three"})': None,
    r'[](~Off \/ ToString(x) # "one")': None,
    r'[](\A m \in {[at |-> x]} : IF "to" \in DOMAIN m THEN m.to = 1 ELSE m.at < 3)': None,
    r'[]~(ToString(x) = "1" /\ y = 1)': None,
    r'[](ToString(x) = "one" \/ y = 0)': None,
    r"[](x = 1 => ~Off)": None,
    r"[](\E n \in 0..1 : x >= n => y = 0)": None,
    r"\A n \in 0..1 : <>(x = n)": None,
    r"[](x = 1 => []<>(x = 1))": None,
    r"[][x' = x - 2 => y' = 0]_vars": None,
    r"y = 0 /\ [][y' > y]_y": "the subscript of `[y' > y]_y` never changes",
    r"\A n \in 3..4 : [][x' > n]_(x \div n)": "never changes",
    r"\A n \in 2..3 : [][x' # x]_(x \div n)": None,
    r"[][FALSE]_y /\ [][UNCHANGED y]_y": None,
    r"\A n \in 2..6 : x = n ~> x = 0": None,
    r"[](x = 1 => [](x = 2 => y = 0))": None,
    r"<>(x = 1) /\ <>(x = 2) => <>(x > y)": None,
    r"[](x = 7 => PrintT(x) /\ FALSE)": None,
    r"[](x = 7 => ~PrintT(x))": None,
    r"[](x = 7 => Assert(FALSE, x))": None,
    r"[](IF x < 7 THEN TRUE ELSE Print(x, FALSE))": None,
    r"[](x = 7 => FALSE)": None,
    r"x = 7 ~> FALSE": None,
    r"<>[](x = 1) => <>(y = 1)": "no fair behaviour triggers it",
    r"\A n \in 2..3 : []<>(x = n) => <>(x = 1)": None,
    r"[]((x = 7 => y = 1) => y <= x)": None,
    r"[](y = 0 \/ (1 \div y = 1 => x = 1))": None,
}


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("claim", CLAIMS)
def test_premises(check, claim, engine):
    body = rf"{DIAL}Spec == Init /\ [][Turn]_vars /\ WF_vars(Turn) Claim == {claim}"
    result = check(body, CONSTANTS + "SPECIFICATION Spec PROPERTY Claim", engine)
    assert len(list_entries(result)) == bool(CLAIMS[claim])
    assert all(CLAIMS[claim] in entry.reason for entry in result.not_checked)


@pytest.mark.parametrize("engine", ["native", ENGINES[1]])
@pytest.mark.parametrize(
    ("fairness", "claim", "reason"),
    [
        (r"WF_vars(Turn) /\ SF_vars(Jump(1))", "<>(y = 1)", "no behaviour is fair"),
        (r"WF_vars(Turn) /\ \A n \in 1..2 : SF_vars(Jump(n))", "<>(y = 1)", "no behaviour is fair"),
        (r"<>[](x = 0) /\ [](x = 1 => <>(y = 1))", "x = 2 ~> y = 2", "no fair behaviour triggers"),
        ("WF_vars(Turn)", "[](x = 0) => <>(y = 1)", "no fair behaviour triggers"),
        (r"WF_vars(Turn) /\ WF_vars(Jump(1))", "<>(x = 2)", None),
    ],
)
def test_fairness_that_excludes_behaviours(check, fairness, claim, reason, engine):
    body = rf"{DIAL}Spec == Init /\ [][Turn \/ Jump(2)]_vars /\ ({fairness}) Claim == {claim}"
    result = check(body, CONSTANTS + "SPECIFICATION Spec PROPERTY Claim", engine)
    verdict = "unknown" if reason == "no behaviour is fair" else "holds"
    assert list_entries(result, verdict) == ["Claim"] * bool(reason)
    assert all(reason in entry.reason for entry in result.not_checked)


@pytest.mark.parametrize("engine", ["native", ENGINES[1]])
def test_no_fair_behaviour_under_a_view(check, engine):
    body = rf"{DIAL}Spec == Init /\ [][Turn]_vars /\ WF_vars(Turn) /\ SF_vars(Jump(1))"
    config = CONSTANTS + "SPECIFICATION Spec PROPERTY Claim VIEW vars"
    result = check(f"{body} Claim == <>(y = 1)", config, engine)
    (entry,) = (each for each in result.not_checked if not each.is_excused)
    assert "no behaviour under the view is fair" in entry.reason


def test_a_subscript_that_only_a_switched_off_action_changes(check):
    body = rf"{DIAL}Next == Turn \/ (Off /\ y' = 1 /\ x' = x) Claim == [][y' > y]_y"
    result = check(body, CONSTANTS + STEPS + "PROPERTY Claim")
    assert list_entries(result) == ["(Claim)", "(Next at line 10)"]


def test_a_jump_in_a_single_process_is_at_its_own_line(check):
    body = """(* --algorithm Test { variables x = 0;
    process (p = 1) {
      a: if (x = 7) {
           goto a };
      b: x := 1 } } *)"""
    assert list_entries(check(body, "SPECIFICATION Spec")) == ["a at line 6"]


def test_a_switch_hides_only_the_strings_under_it(check):
    claim = r'Claim == (Off => ToString(x) # "one") /\ ToString(x) # "two"'
    result = check(f"{DIAL}Next == Turn {claim}", CONSTANTS + STEPS + "INVARIANT Claim")
    (entry,) = (each for each in result.not_checked if not each.is_excused)
    assert 'the string "two"' in entry.reason


@pytest.mark.parametrize(("label", "entries"), [("Enter", ["Alone"]), ("enter", [])])
def test_a_misspelt_label(check, label, entries):
    body = rf"""(* --algorithm Test {{ variable free = TRUE; process (P \in 1..2) {{
    wait: await free; free := FALSE; enter: free := TRUE }} }} *)
    Alone == ~(pc[1] = "{label}" /\ pc[2] = "{label}")"""
    assert list_entries(check(body, "SPECIFICATION Spec INVARIANT Alone")) == entries


@pytest.mark.parametrize(("guard", "entries"), [("TRUE", ["property"]), ("Assert(x < 3, 0)", [])])
def test_a_check_without_properties(check, guard, entries):
    result = check(rf"{DIAL}Next == {guard} /\ Turn", CONSTANTS + STEPS, deadlock=False)
    assert list_entries(result) == entries


@pytest.mark.parametrize("engine", ENGINES)
def test_a_part_that_only_a_permuted_state_uses(check, engine):
    body = r"""CONSTANTS a, b VARIABLE held
    Init == held = {}
    FreeA == a \in held /\ held' = {}
    FreeB == b \in held /\ held' = {}
    Both == held = {a, b} /\ held' = {}
    Next == FreeA \/ FreeB \/ Both \/ \E n \in {a, b} : held' = {n}
    One == (a \in held => b \notin held) /\ (b \in held => a \notin held)
    Swaps == Permutations({a, b})"""
    result = check(body, STEPS + "CONSTANTS a = a b = b SYMMETRY Swaps INVARIANT One", engine)
    assert list_entries(result) == ["Both"]


@pytest.mark.parametrize("engine", ENGINES)
def test_witnesses_have_no_effects(check, engine):
    body = r"""ASSUME TLCSet(1, 0)
    Next == PrintT(x) /\ TLCSet(1, TLCGet(1) + 1) /\ (Turn \/ Jump(7))
    Counted == TLCGet(1) = 3"""
    result = check(DIAL + body, CONSTANTS + STEPS + "POSTCONDITION Counted", engine)
    assert (list_entries(result), list(result.printed)) == (["Jump"], ["0", "1", "2"])


@pytest.mark.verdict
def test_a_limit_keeps_the_verdict(check):
    with mock.patch.object(vacuity, "_has_witness", side_effect=TimeLimitExceeded):
        result = check(DIAL + r"Next == x < 9 /\ (Turn \/ Jump(7))", CONSTANTS + STEPS)
    assert list_entries(result) == ["vacuity"]


ALGORITHM = r"""(* --algorithm Test {
variable n = 0;
{ count: while (n < 2 \/ n = 9) {
    either { n := n + 1 }
    or { await n = 5; n := 0 } };
  look: if (n = 7) {
      n := 1;
      never: n := 2 } } } *)
"""


@pytest.mark.parametrize("is_in_file", [False, True])
def test_pluscal_gives_labels_and_lines_of_the_algorithm(check, is_in_file):
    text = translate(Source("Test.tla", module_text(ALGORITHM))).text
    body = ALGORITHM + f"\\* BEGIN TRANSLATION\n{text}\\* END TRANSLATION" * is_in_file
    entries = check(body, "SPECIFICATION Spec").not_checked
    lines = {entry.subject: entry.place.rpartition(":")[2] for entry in entries}
    assert lines == {"count at line 7": "7", "look at line 9": "9", "never": "10"}


def test_an_elsif_that_is_never_reached_names_the_condition_before_it(check):
    body = """(* --algorithm Test { variable n = 0; { look:
    if (n = 0) { n := 1 }
    else if (n = 7) { n := 2 } } } *)"""
    (entry,) = check(body, "SPECIFICATION Spec").not_checked
    assert entry.reason == "the case that `n = 0` is false never happens"


@pytest.mark.parametrize(
    ("instances", "reason"),
    [
        ("I == INSTANCE Outer WITH M <- Many", None),
        ("I(k) == INSTANCE Inner WITH N <- 1", None),
        ("I(k) == INSTANCE Inner WITH N <- k", "not evaluated"),
        ("I == INSTANCE Inner WITH N <- Print(1, 1)", "not evaluated"),
    ],
)
def test_assumptions_of_instances(check, tmp_path, instances, reason):
    modules = {
        "Inner": "CONSTANT N ASSUME N > 0",
        "Outer": "CONSTANT M INSTANCE Inner WITH N <- M-1",
    }
    for name, body in modules.items():
        (tmp_path / f"{name}.tla").write_text(module_text(body).replace("Test", name))
    result = check(DIAL + instances, CONSTANTS + "INIT Init NEXT Turn")
    assert list_entries(result) == ["Inner!ASSUME"] * bool(reason)
    assert all(reason in entry.reason for entry in result.not_checked)


def test_counts_if_memory_ends_the_loading_of_a_saved_search(check, tmp_path, monkeypatch):
    model = DIAL + r"Next == x' = x + 1 /\ y' \in 0..1", CONSTANTS + STEPS, "compiled"
    saved = check(*model, save=tmp_path / "saved", max_depth=20)
    monkeypatch.setattr(memory_levels, "RESTORE_CHUNK", 8)
    monkeypatch.setattr(
        TlaMemorySearch, "_halt_reason", lambda self: "memory" if self.partition.count else None
    )
    resumed = check(*model, resume=tmp_path / "saved", disk=False)
    assert resumed.stopped_by == "memory"
    for count in ("distinct_states", "generated_states", "depth"):
        assert getattr(resumed, count) == getattr(saved, count)


class RandomModel:
    """Random actions on `x`, as text and as functions that list steps with the names they use."""

    def __init__(self, rng):
        self.rng = rng
        self.definitions = []
        self.parents = {}

    def draw_condition(self):
        values = set(self.rng.sample(range(16), self.rng.choice([1, 4, 10])))
        return rf"x + k \in {values}", lambda x, k: x + k in values

    def draw_action(self, depth, parent):
        name = f"A{len(self.parents)}"
        self.parents[name] = parent
        text, steps = self.draw_body(depth, name)
        self.definitions.append(f"{name}(k) == {text}")
        return f"{name}(k)", lambda x, k: [(to, {name, *used}) for to, used in steps(x, k)]

    def draw_body(self, depth, name):
        guard, test = self.draw_condition()
        n = self.rng.randrange(12)
        if not depth:
            return rf"{guard} /\ x' = {n}", lambda x, k: [(n, ())] * test(x, k)
        a, first = self.draw_action(depth - 1, name)
        b, second = self.draw_action(self.rng.randrange(depth), name)

        def either(x, k):
            return first(x, k) + second(x, k)

        def choose(x, k):
            return (first if test(x, k) else second)(x, k)

        forms = {
            rf"{guard} /\ ({a} \/ {b})": lambda x, k: either(x, k) * test(x, k),
            rf"({a} \/ {b}) /\ x' > x": lambda x, k: [s for s in either(x, k) if s[0] > x],
            rf"\E j \in 0..x % 3 : {a} \/ {b}".replace("(k)", "(j)"): lambda x, _: [
                step for j in range(x % 3 + 1) for step in either(x, j)
            ],
            f"IF {guard} THEN {a} ELSE {b}": choose,
            f"LET c == {guard} IN CASE c -> {a} [] ~c -> {b}": choose,
        }
        return self.rng.choice(list(forms.items()))


MODES = ["python", "native", "threads", "disk", "resume", "depth_first"]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(8))
@pytest.mark.parametrize("mode", MODES)
def test_random_models_against_brute_force(check, tmp_path, monkeypatch, mode, chunk):
    monkeypatch.setattr(witnesses, "PIECE_BYTES", 32)
    for seed in range(6):
        rng = random.Random(f"{mode} {chunk} {seed}")
        model = RandomModel(rng)
        call, steps = model.draw_action(3, None)
        premises = {f"P{n}": model.draw_condition() for n in range(4)}
        bound = rng.choice([8, 99])
        reached, used = [0, 1, 2], {None}
        for x in reached:
            for target, names in steps(x, 0):
                used |= names
                if target < bound and target not in reached:
                    reached.append(target)
        expected = {name for name, parent in model.parents.items() if parent in used} - used
        expected |= {p for p, (_, test) in premises.items() if not any(test(x, 1) for x in reached)}
        lines = [
            "CONSTANT Node VARIABLES x, load",
            *model.definitions,
            *(rf"{p} == \A k \in {{1}} : {text} => x < 12" for p, (text, _) in premises.items()),
            r"Init == x \in 0..2 /\ load = [n \in Node |-> 0]",
            r"Work == \E n \in Node : load' = [load EXCEPT ![n] = (@ + 1) % 6] /\ x' = x",
            rf"Next == Work \/ ({call.replace('k', '0')} /\ UNCHANGED load)",
            f"Bound == x < {bound} Swaps == Permutations(Node) View == <<x + 1, load>>",
        ]
        config = f"{STEPS} CONSTANT Node = {{a, b}} CONSTRAINT Bound INVARIANT {' '.join(premises)}"
        config += rng.choice(["", " SYMMETRY Swaps"]) + rng.choice(["", " VIEW View"])
        arguments = "\n".join(lines), config, mode if mode in MODES[:2] else "compiled"
        options = {"threads": 1, "depth_first": mode == "depth_first"}
        with ExitStack() as stack:
            if mode == "threads":
                stack.enter_context(lowered(THREADS))
                options["threads"] = 3
            if mode == "disk":
                stack.enter_context(mock.patch.object(run, "TlaExploration", Cramped))
                options["disk"] = tmp_path / str(seed)
            if mode == "resume":
                options["resume"] = tmp_path / str(seed)
                check(*arguments, save=options["resume"], max_depth=8)
            assert set(list_entries(check(*arguments, **options))) == expected, arguments


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("update", "listed"),
    [
        ("y' = y", ["Low"]),
        ("y' = 2 * y", ["Low"]),
        ("y' = 1 - y", []),
        ("y' = IF x > 5 THEN 9 ELSE y", []),  # it would record a violation
    ],
)
def test_an_invariant_whose_variables_never_change(check, update, listed, engine):
    body = DIAL + f"Next == Turn \\/ (x' = 0 /\\ {update})\nLow == y < 5"
    assert list_entries(check(body, CONSTANTS + STEPS + "INVARIANT Low", engine)) == listed


def test_an_invariant_on_a_function_that_is_only_changed_outside_its_domain(check):
    body = DIAL.replace("y = Zero", "y = <<>>") + (
        "Next == Turn \\/ \\E k \\in 1..2 : x' = x /\\ y' = [y EXCEPT ![k] = <<k, x>>]\n"
        "Low == Len(y) < 2"
    )
    assert list_entries(check(body, CONSTANTS + STEPS + "INVARIANT Low")) == [
        "Low",
        "EXCEPT ![k] in Next",
    ]


def test_the_declaration_of_a_branch_survives_a_new_line(check):
    body = DIAL + "Next == \\/ Turn\n        \\/ x = 7 /\\ UNCHANGED <<x, y>>\n"
    config = CONSTANTS + STEPS + "\n" + check(body, CONSTANTS + STEPS, strict=True).lines()[-1]
    assert check("\\* a comment\n" + body, config, strict=True).exit == 0
    other = body + "        \\/ x = 8 /\\ UNCHANGED vars"
    assert list_entries(check(other, config)) == ["(Next at line 11)", "Next at line 12"]


def test_a_fair_action_that_leaves_out_a_variable_of_its_subscript(check):
    body = DIAL + "Spec == Init /\\ [][Turn]_vars /\\ WF_<<y, x>>(x' = 1)\nLive == <>(x = 2)"
    result = check(body, CONSTANTS + "SPECIFICATION Spec PROPERTY Live")
    assert "no next value to y, which its subscript names" in result.message
    assert "the fairness of Spec causes" in str(result)


@pytest.mark.parametrize(("safe", "is_switched_off"), [("{1, 2}", True), ("{1}", False)])
def test_a_negation_is_judged_for_each_element(safe, is_switched_off, tmp_path):
    module = tmp_path / "Test.tla"
    body = (
        "CONSTANT Safe\nVARIABLE x\nFail == \\E n \\in {1, 2} : ~(n \\in Safe) /\\ x = 9 /\\ x' = n"
    )
    module.write_text(module_text(f"{body}\nInit == x = 0\nNext == x' = 1 - x \\/ Fail"))
    module.with_suffix(".cfg").write_text(f"CONSTANT Safe = {safe} INIT Init NEXT Next")
    (entry,) = spectrace.check(module, engine="python").not_checked
    assert entry.is_excused == is_switched_off
