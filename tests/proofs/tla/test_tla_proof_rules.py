"""One test or more for each rule in internals/proofs.md that prevents a false proof of TLA+."""

from __future__ import annotations

import pytest

from spectrace.core.base.errors import AssumptionFails, AuditError, UnsupportedError, UsageError
from spectrace.proofs.tla.translation import formulas, statements, values

pytestmark = pytest.mark.verdict

slow = pytest.mark.slow  # a counterexample needs a compiled search
NODES = "CONSTANT Node = {a, b, c}"
COUNTER = r"""
    VARIABLE x
    Init == x = 0
    Next == x' = x + 1
    Small == x < 3
    Zero == 0
    """
CREWS = r"""
    CONSTANTS Node, Crew
    VARIABLE duty
    Init == duty = Node
    Next == duty' \in Crew
    ASSUME \A c \in Crew : c \subseteq Node
    """
PAIRS = f"{NODES} Crew = {{{{a, b}}, {{b, c}}}}"


def state(formula: str, value: str = "0", constants: str = "") -> str:
    return f"{constants} VARIABLE x\nInit == x = {value}\nNext == x' = x\nSafe == {formula}"


@slow
@pytest.mark.parametrize(("claim", "verdict"), [("x # 6", "violated"), ("x >= 0", "holds")])
def test_a_type_invariant_is_not_assumed(prove, claim, verdict):
    assert prove(COUNTER + rf"TypeOK == x \in 0..3 Safe == {claim}").verdict == verdict


@slow
def test_many_assumptions_are_counted_in_a_pass_and_quoted_with_v(prove):
    meet = r"ASSUME \A c, d \in Crew : c \cap d # {}"
    result = prove(CREWS + rf"{meet} Safe == duty \subseteq Node", PAIRS, audit=True)
    assert "assuming 2 conditions of ASSUME" in str(result) and len(str(result).split()) <= 70
    assert r"assuming \A c, d \in Crew" in "\n".join(result.verbose())


@slow
def test_a_constraint_and_a_view_hide_nothing(prove):
    module = COUNTER + "Safe == x < 6"
    result = prove(module, "CONSTRAINT Small VIEW Zero")
    assert (result.verdict, len(result.trace)) == ("violated", 6)
    assert result.theorem.ignored == ["CONSTRAINT Small", "VIEW Zero"]
    bounded = prove(module, "CONSTRAINT Small", unbounded=False)
    assert bounded.lines()[1].startswith("holds: in all reachable states within the constraint")


@slow
@pytest.mark.parametrize(
    ("keyword", "constraint", "last"),
    [
        ("CONSTRAINT", "x < 3", 3),
        ("CONSTRAINT", r"x < 3 \/ x \in 3..4", 5),  # partly outside the range of TypeOK
        ("ACTION_CONSTRAINT", "x < 3", 4),
        ("ACTION_CONSTRAINT", "x' < 3", 3),
    ],
)
def test_the_state_that_a_constraint_cuts_off_is_checked(prove, keyword, constraint, last):
    for limit, verdict in (last, "violated"), (last + 1, "holds"):
        module = COUNTER + rf"TypeOK == x \in 0..2 Within == {constraint} Safe == x < {limit}"
        assert prove(module, f"{keyword} Within", unbounded=False, method="bmc").verdict == verdict


@slow
@pytest.mark.parametrize(
    ("claim", "name", "size"), [("Cardinality(x) < 6", "Node", 6), ("x = {} \\/ N # 40", "N", 40)]
)
def test_a_counterexample_may_need_large_constants(prove, claim, name, size):
    module = rf"""CONSTANTS Node, N VARIABLE x Init == x = {{}}
        Next == \E n \in Node : x' = x \cup {{n}} Safe == {claim}"""
    result = prove(module, f"{NODES} N = 2", timeout=0.1)
    value = result.data()["trace_sizes"][name]
    assert (result.verdict, value if name == "N" else len(value)) == ("violated", size)


@slow
def test_quorums_intersect_only_if_the_module_says_so(prove):
    module = CREWS + r"Safe == \A c \in Crew : c \cap duty # {}"
    result = prove(module, PAIRS)
    assert (result.verdict, result.exit) == ("unknown", 20)
    (missing,) = result.missing_assumptions
    assert prove(f"{module} ASSUME {missing}", PAIRS).verdict == "holds"


@slow
@pytest.mark.parametrize("claim", ["2 * Cardinality(duty) > Cardinality(Node)", "Crew # {}"])
def test_intersecting_sets_need_not_be_majorities(prove, claim):
    module = CREWS + rf"ASSUME \A c, d \in Crew : \E n \in c : n \in d Safe == {claim}"
    assert prove(module, PAIRS, timeout=0.3).verdict == "unknown"


@slow
def test_the_configured_family_is_searched_too(prove):
    module = CREWS + r"Safe == \A c \in Crew : c \cap duty # {}"
    assert prove(module, f"{NODES} Crew = {{{{a}}, {{b}}}}", timeout=0.3).verdict == "violated"


def test_a_computed_string_may_be_in_a_constant_set(prove):
    module = state(r"x \notin Node", r'"n" \o "1"', "CONSTANT Node")
    config = 'CONSTANT Node = {"n1", "n2"}'
    assert prove(module, config, unbounded=False, audit=False).verdict == "violated"


@slow
@pytest.mark.parametrize("guard", ["FALSE", "x = 5", r"\E n \in {} : x' = n"])
def test_an_assertion_before_a_false_guard_is_checked(prove, guard):
    module = state("x = 0").replace("x' = x", rf"""Assert(x > 0, "") /\ ({guard}) /\ x' = x""")
    assert prove(module, audit=False).verdict == "spec_fault"


@slow
def test_the_verdict_names_an_override_that_it_has_dropped(prove):
    result = prove(
        COUNTER + r"Allowed == Nat Few == 0..1 Safe == x \in Allowed", "CONSTANT Allowed <- Few"
    )
    assert "configuration, without Allowed <- Few," in " ".join(str(result).split())


@slow
@pytest.mark.parametrize(("claim", "verdict"), [("x >= 0", "holds"), ("x # 7", "violated")])
def test_a_composed_action_draws_any_number(prove, claim, verdict):
    module = state(claim).replace("x' = x", r"(x' \in Nat) \cdot (x' = x + 1)")
    assert prove(module).verdict == verdict


def test_a_random_constant_is_not_one_draw(prove):
    with pytest.raises(UnsupportedError, match="RandomElement"):
        prove(state("x # 77", "Drawn", "Drawn == RandomElement(1..100)"))


def test_a_number_that_is_configured_as_natural_is_stated_to_be(prove):
    result = prove(state("x <= N", constants="CONSTANT N"), "CONSTANT N = 3")
    theorem = result.data()["theorem"]
    assert (result.verdict, theorem["hypotheses"]) == ("holds", [r"N \in Nat"])
    assert theorem["arbitrary"] == {"N": "any integer >= 0"}
    assert r"  assuming N \in Nat, as in the configuration" in result.verbose()


@slow
@pytest.mark.parametrize(
    ("head", "value"), [(r"ASSUME N \in Int", "N = 3"), ("ASSUME N > -2", "N = 3"), ("", "N = -1")]
)
def test_a_number_may_be_negative_if_the_user_says_so(prove, head, value):
    result = prove(state("x <= N", constants=f"CONSTANT N {head}"), f"CONSTANT {value}")
    assert result.verdict != "holds"
    assert result.theorem.hypotheses == []


@slow
@pytest.mark.parametrize(
    ("claim", "values", "verdict", "orders"),
    [
        (r"x \in Low..High", "Low = 1 High = 3", "holds", ["Low <= High"]),
        (r"x \in Low..High", "Low = 2 High = 2", "holds", ["Low <= High"]),
        ("x <= High", "Low = 1 High = 3", "holds", ["Low <= High"]),
        ("x < High", "Low = 1 High = 3", "violated", ["Low <= High"]),
        ("x <= High", "Low = 3 High = 1", "violated", ["High <= Low"]),
        (r"x >= Low \/ x > High", "Low = 1 High = 3", "holds", []),
        ("Low <= High", "Low = 1 High = 3", "violated", []),
    ],
)
def test_bounds_stay_in_their_order_if_the_proof_needs_it(prove, claim, values, verdict, orders):
    result = prove(state(claim, "Low", "CONSTANTS Low, High"), f"CONSTANTS {values}")
    assert (result.verdict, result.theorem.hypotheses[2:]) == (verdict, orders)


@pytest.mark.slow
def test_a_range_may_be_empty(prove):
    module = state(r"\E i \in DOMAIN x : x[i]", r"[i \in 3..N |-> TRUE]", "CONSTANT N ASSUME N > 1")
    result = prove(module, "CONSTANT N = 4")
    assert (result.verdict, result.data()["trace_sizes"]) == ("violated", {"N": 2})


def test_implicit_conditions_are_stated(prove):
    module = state(
        r"x \notin Node /\ 1 \in 1..N", r"IF 1..N = {} THEN 0 ELSE Nil", "CONSTANTS Node, N, Nil"
    )
    result = prove(module, f"{NODES} N = 2 Nil = Nil")
    theorem = result.data()["theorem"]
    assert result.verdict == "holds"
    assert theorem["arbitrary"] == {"Node": "any finite, non-empty set", "N": "any integer >= 1"}
    assert [text.split()[1] for text in theorem["conditions"]] == ["Node", "Nil", "1..N"]


@pytest.mark.parametrize(
    "claim",
    [
        r"\E n \in Nat : \A m \in Nat : m <= n",
        r"~\A n \in Nat \ {0} : \E m \in Nat : m > n + x",
        r"\E n \in Nat : {m \in Nat : m > n} = {}",
        r"\E n \in {k \in Nat : \A m \in Nat : m <= k} : TRUE",
        r"IsFiniteSet(Nat \ {x})",
        r"Cardinality({n \in Nat : n > x}) >= 0",
    ],
)
def test_nat_has_no_greatest_element(prove, claim):
    with pytest.raises(UnsupportedError, match=r"M\.tla:6: .*infinite") as refusal:
        prove(state(claim) + " Few == 0..2", "CONSTANT Nat <- Few")
    assert "spectrace check" in refusal.value.hint


@slow
def test_an_override_of_nat_is_dropped_and_others_are_stated(prove):
    module = (
        r"VARIABLE x Round == Nat Limit == 9 Init == x = 0 Next == x' \in Round Safe == x < Limit"
    )
    result = prove(module, "CONSTANT Round = {0, 1} Limit = 2")
    assert result.verdict == "violated"
    assert (result.theorem.overrides, result.theorem.ignored) == (["Limit = 2"], ["Round = {0, 1}"])


def test_an_override_that_adds_elements_stays(prove):
    module = state(r"x \notin Ids", constants=r"Ids == Nat \ {0}")
    assert prove(module, "CONSTANT Ids = {0, 1}").verdict == "violated"


@slow
@pytest.mark.parametrize(
    ("value", "claim", "verdict"),
    [
        ("50", r"\E n \in Nat : n > x", "unknown"),
        ("[a |-> {50}]", r"\E n \in Nat : n \in x.a", "unknown"),
        ("3", r"\E n \in Nat : n = 9 * x", "unknown"),
        ("0", r"\A n \in Nat : \E m \in Nat : m > n", "unknown"),
        (r"50 /\ \A n \in Nat : n < x", "FALSE", "unknown"),
        ("{-5}", r"\E n \in Nat : n \in x", "violated"),
        ("0", r"\A n \in Nat : n + 1 # x + 2", "violated"),
    ],
)
def test_a_counterexample_must_not_depend_on_where_nat_ends(prove, value, claim, verdict):
    assert prove(state(claim, value)).verdict == verdict


@slow
def test_a_guessed_range_does_not_decide_the_test_of_selectseq(prove):
    value = "SelectSeq(<<N * N>>, LAMBDA v : v > 3)"
    module = state(r"x \in Seq(0..3)", value, r"CONSTANT N ASSUME N \in Nat")
    assert prove(module, "CONSTANT N = 2", audit=False, timeout=0.3).verdict == "violated"


def test_a_function_on_the_positions_of_a_tuple_is_a_sequence(prove):
    assert prove(state("x[2] = 2", r"[i \in DOMAIN <<7, 8>> |-> i]")).verdict == "holds"


@pytest.mark.parametrize(
    ("then", "claim"), [("1000 * x", "x > 0"), ("x", r"<<x, 0>> \in {<<n, 0>> : n \in Nat}")]
)
def test_the_limits_of_the_interpreters_refute_no_proof(prove, then, claim):
    assert prove(state(claim, "1").replace("x' = x", f"x' = {then}")).exit == 0


def test_a_set_with_a_named_element_stays_fixed(prove):
    module = state(r"x \notin Node", "Root", "CONSTANTS Node, Root")
    result = prove(module, f"{NODES} Root = a")
    assert (result.verdict, result.theorem.fixed) == (
        "violated",
        {"Node": "{a, b, c}", "Root": "a"},
    )
    result = prove(module.replace("notin", "in") + r" ASSUME Root \in Node", f"{NODES} Root = a")
    assert (result.verdict, list(result.theorem.arbitrary)) == ("holds", ["Node", "Root"])


@slow
@pytest.mark.parametrize(
    ("first", "then", "claim", "verdict"),
    [
        (r"CHOOSE n \in 1..2 : TRUE", "x", "x = 1", "unknown"),
        ("1", r"CHOOSE n \in {x, 2} : TRUE", "x = 1", "unknown"),
        ("1", "x", r"(CHOOSE n \in {x, 2} : TRUE) = 1", "unknown"),
        ("1", r"CHOOSE n \in {x, 2} : TRUE", "x > 0", "holds"),
        ("1", r"CHOOSE n \in {x} : n > 1", "x > 0", "spec_fault"),
    ],
)
def test_choose_may_take_any_candidate(prove, first, then, claim, verdict):
    assert prove(state(claim, first).replace("x' = x", f"x' = {then}")).verdict == verdict


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("value", "claim"),
    [
        (r"[i \in 1..N |-> TRUE]", r"x[2] \in BOOLEAN"),
        (r'IF N > 1 THEN [kind |-> "a"] ELSE [other |-> 1]', 'x.kind = "a"'),
        ("N", "CASE x > 1 -> TRUE"),
        ("N", r"5 % (2 * x - 3) \in Int"),
        ("IF N > 1 THEN <<1>> ELSE <<>>", r"Tail(x) \in Seq(Nat)"),
        ('IF N > 1 THEN 1 ELSE "none"', "x # 2"),
        ("IF N > 1 THEN <<1>> ELSE <<>>", r"SubSeq(x, 1, 1) \in Seq(Nat)"),
        ("<<1>> \\o [i \\in 1..N |-> 1]", r"N > 1 \/ x[0] = 1"),
    ],
)
def test_a_type_does_not_make_a_value_defined(prove, value, claim):
    result = prove(state(claim, value, "CONSTANT N ASSUME N > 0"), "CONSTANT N = 2", audit=False)
    assert (result.verdict, result.data()["trace_sizes"]) == ("spec_fault", {"N": 1})


@pytest.mark.parametrize(
    ("value", "other"),
    [
        ("<<7, 7>>", r"[i \in 1..2 |-> 7]"),
        ("[a |-> 1]", r'[k \in {"a"} |-> 1]'),
        ("<<>>", r"[n \in {m \in Node : FALSE} |-> 1]"),
        ("Append(<<1>>, 2)", "<<1, 2>>"),
    ],
)
def test_functions_of_different_forms_can_be_equal(prove, value, other):
    module = state(f"x # {other}", value, "CONSTANT Node")
    assert prove(module, NODES, audit=False).verdict == "violated"


def test_assumptions_cannot_make_a_proof_vacuous(prove):
    with pytest.raises(AssumptionFails):
        prove(state("FALSE", "N", r"CONSTANT N ASSUME N > 3 /\ N < 3"), "CONSTANT N = 2")
    module = state("x > 2", r"N /\ N > 2", r"CONSTANT N ASSUME N \in Nat")
    assert prove(module, "CONSTANT N = 2").verdict == "unknown"


def test_a_module_of_lemmas_adds_no_assumption(prove, tmp_path):
    lemmas = "---- MODULE M_lemmas ----\nEXTENDS M\nASSUME \\A m, n \\in Node : m = n\n===="
    (tmp_path / "M_lemmas.tla").write_text(lemmas)
    with pytest.raises(UsageError, match=r"M_lemmas\.tla:3: .*ASSUME"):
        prove(state("Cardinality(x) = 1", "Node", "CONSTANT Node ASSUME Node # {}"), NODES)


def test_a_counterexample_must_satisfy_an_unused_assumption(prove):
    result = prove(state("x > 1", "N", "CONSTANT N ASSUME 2^N > 3"), "CONSTANT N = 2")
    assert (result.verdict, result.theorem.unused_assumptions) == ("unknown", ["2^N > 3 (M.tla:3)"])


def test_properties_are_proved_or_listed(prove):
    module = COUNTER + r"Grows == [][x' > x]_x Ends == [](x >= 0) /\ <>(x < 0)"
    assert prove(module, claim="PROPERTY Grows Ends").exit == 13
    assert prove(module, claim="PROPERTY Grows Ends", audit=False).exit == 13
    module = module.replace("<>(x < 0)", "<>(x >= 0)")
    result = prove(module, claim="PROPERTY Grows Ends", audit=False)
    assert (result.verdict, result.exit) == ("holds", 0)
    assert (result.theorem.properties, result.theorem.left_out) == (["Grows"], ["Ends"])
    with pytest.raises(UnsupportedError, match="nothing to prove"):
        prove(module, claim="PROPERTY Ends")


def test_the_audit_finds_a_step_that_is_wrong_only_at_another_size(prove, monkeypatch):
    module = "CONSTANT N VARIABLE x Init == x = 2 Next == x = 2 /\\ x' = x * N Safe == TRUE"
    monkeypatch.setitem(values.ARITHMETIC, "*", "+")
    with pytest.raises(AuditError, match="lacks a step"):
        prove(module, "CONSTANT N = 2")


@slow
@pytest.mark.parametrize("values", [r"{n \in Nat : n > 20}", r"[Node -> SUBSET (Node \X Node)]"])
def test_the_audit_takes_other_sizes_if_it_cannot_list_the_initial_states(prove, values):
    module = rf"CONSTANT Node VARIABLE x Init == x \in {values} Next == x' = x Safe == TRUE"
    assert "(not the configured one)" in " ".join(prove(module, NODES).verbose())


@pytest.mark.slow
def test_an_assumption_about_a_family_need_not_hold_of_majorities(prove):
    module = CREWS + "ASSUME Cardinality(Crew) = 2 Safe == Crew # {}"
    assert prove(module, PAIRS).verdict == "holds"


def test_the_audit_finds_a_lost_initial_state(prove, monkeypatch):
    monkeypatch.setattr(statements.Writer, "set_value", lambda *_: "{0}")
    with pytest.raises(AuditError, match="lacks an initial state"):
        prove(r"VARIABLE x Init == x \in {0, 2} Next == x' = x Safe == TRUE")


def test_the_audit_finds_a_weakened_invariant_that_is_true(prove, monkeypatch):
    module = r"VARIABLES x, y Init == x = 0 /\ y = 0 Next == x' = x + 1 /\ y' = x' Safe == x <= y"
    monkeypatch.setattr(formulas.Writer, "compare", lambda *_: "true")
    with pytest.raises(AuditError, match="Safe is TRUE"):
        prove(module)


def list_entries(result) -> list[str]:
    return [f"{entry.kind}:{entry.subject}" for entry in result.not_checked if not entry.is_excused]


@slow
def test_strict_passes_once_the_configuration_lists_every_entry(prove):
    module = COUNTER + r"Safe == x \in Nat Few == 0..9 Ends == <>(x < 1) After == TRUE"
    config = "CONSTANT Nat <- Few PROPERTY Ends POSTCONDITION After VIEW Zero CONSTRAINT Small"
    result = prove(module, config, strict=True, audit=True)
    assert "only `check` covers Ends, After and deadlocks" in str(result)
    entries = ["configuration:Nat"]
    assert (result.verdict, result.exit, list_entries(result)) == ("holds", 20, entries)
    config += rf" \* not_checked: {', '.join(entries)}"
    assert prove(module, config, strict=True, audit=True).exit == 0


def test_a_proof_that_is_not_compared_says_so(prove):
    module = r"VARIABLE x Init == x \in {n \in Nat : n > 2000} Next == x' = x Safe == x > 0"
    result = prove(module, "CHECK_DEADLOCK FALSE", strict=True)
    assert (result.verdict, result.exit, list_entries(result)[0]) == ("holds", 20, "audit:audit")


@slow
def test_an_action_that_the_audit_does_not_reach_is_listed(prove):
    module = r"""VARIABLE x Init == x = 0 Up == x' = x + 1 Late == x = 90000 /\ x' = 0
        Next == Up \/ Late Safe == x >= 0"""
    assert list_entries(prove(module, "CHECK_DEADLOCK FALSE", audit=True)) == ["action:Late"]


def test_an_assumption_is_stated_as_it_is_written(prove):
    head = "CONSTANT N Above(a, b) == a > b\nASSUME Above(N, 1) /\\ Above(9, N)\n"
    theorem = prove(state("x > 1", "N", head), "CONSTANT N = 2", audit=False).theorem
    assert theorem.assumptions == ["Above(N, 1) (M.tla:4)", "Above(9, N) (M.tla:4)"]


def test_the_assumption_of_an_instance_is_used_or_fails(prove, tmp_path):
    (tmp_path / "Box.tla").write_text(
        "---- MODULE Box ----\nEXTENDS Naturals CONSTANT Size ASSUME Size > 2\n===="
    )
    module = state(
        "x > 1", "N", r"CONSTANT N ASSUME N \in Nat B == INSTANCE Box WITH Size <- N + 1"
    )
    result = prove(module, "CONSTANT N = 3", deadlock=False, audit=False)
    assert "Size > 2 (Box.tla:2, in the instance B)" in result.theorem.assumptions
    assert (result.verdict, list_entries(result)) == ("holds", [])
    with pytest.raises(AssumptionFails):
        prove(module, "CONSTANT N = 1", deadlock=False, audit=False)


def test_a_value_on_the_command_line_keeps_the_override_of_a_namesake(prove, tmp_path):
    (tmp_path / "Box.tla").write_text("---- MODULE Box ----\nN == 0\n====")
    module = state("x = 0", "B!N", "CONSTANT N B == INSTANCE Box")
    result = prove(module, "CONSTANT N = 1 N = [Box] 5", sizes={"N": 2}, audit=False)
    assert result.verdict == "violated"


@slow
@pytest.mark.parametrize("guard", ["FALSE", "x < 0"])
@pytest.mark.parametrize(
    "value",
    [
        'IF Assert(x # 0, "") THEN x ELSE 0',
        "CASE x # 0 -> x",
        r'Cardinality({n \in 0..1 : Assert(n # x, "")})',
    ],
)
def test_an_assertion_in_a_value_before_a_false_guard_is_checked(prove, value, guard):
    module = state("x >= 0").replace("x' = x", rf"x' = ({value}) /\ {guard}")
    assert prove(module, audit=False).verdict == "spec_fault"


@pytest.mark.parametrize(("claims", "entries"), [((), ["configuration:N"]), ("x < N", [])])
def test_a_constant_is_listed_unless_a_claim_reads_it(prove, claims, entries):
    options = {"unbounded": False, "audit": False, "invariants": claims}
    result = prove(state("x = 0", constants="CONSTANT N"), "CONSTANT N = 2", **options)
    assert list_entries(result) == entries
