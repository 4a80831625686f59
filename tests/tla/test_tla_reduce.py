"""`check --reduce` finds the symmetric sets of a TLA+ model, and changes no answer."""

import re
from itertools import count, permutations
from random import Random
from unittest.mock import Mock

import pytest
from tiers import chunks

import spectrace
from spectrace.core.checking.tla.symmetry_hint import suggest_symmetry
from spectrace.core.engines.native.searching import search as searching
from spectrace.core.engines.native.tla import lookahead
from spectrace.core.engines.python import tla as reference
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.tla.reduction import operators
from spectrace.core.tla.reduction.sets import SymmetricSets
from spectrace.core.tla.semantics.library import find_implementation
from spectrace.core.tla.semantics.symmetry import Canonicalizer, permute
from spectrace.core.tla.semantics.values import ModelValue

ENGINES = pytest.mark.parametrize(
    "engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)]
)
MODULE = r"""---- MODULE Docks ----
EXTENDS Integers, SequencesExt, BagsExt, Json, TLCExt, Relation
CONSTANTS Dock, Flag, Home, Pairs
VARIABLES load, raised, bell
Busy == {{d \in Dock : load[d] > 0}}
Late == SumFunction(load) >= {late}
RECURSIVE Total(_), Keep(_, _) Keep(x, n) == IF n = 0 THEN x ELSE Keep(x, n - 1)
Total(S) == IF S = {{}} THEN 0 ELSE LET d == CHOOSE d \in S : TRUE IN load[d] + Total(S \ {{d}})
Test == Late => ({test})
Other == Late => ({other})
Init == load = [d \in Dock |-> 0] /\ raised = {{}} /\ bell = 0
Add(d) == load[d] < 2 /\ {guard} /\ load' = [load EXCEPT ![d] = @ + 1] /\ UNCHANGED <<raised, bell>>
Raise(f) == raised = {{}} /\ raised' = {{f}} /\ UNCHANGED <<load, bell>>
Ring == ~{ring} /\ bell' = 1 /\ UNCHANGED <<load, raised>>
Rest == SumFunction(load) = 2 * Cardinality(Dock) /\ UNCHANGED <<load, raised, bell>>
Next == Ring \/ Rest \/ (\E d \in Dock : Add(d)) \/ \E f \in Flag : Raise(f)
Calm == bell = 0 /\ {invariant}
Steady == [][bell' >= bell /\ {step}']_load
Bound == bell < 2 /\ {bound}
Allowed == bell' < 2 /\ {allowed}'
Idle == \A d \in Busy : load[d] > 2 => bell = 1
Swaps == Permutations(Dock)
Loads == <<load, bell>>
Counted == TLCGet("stats").distinct = 81
Fails == ~Test
===="""
CONFIG = """CONSTANTS Dock = {a, b, c} Flag = {f, g} Home = a Pairs = {{a, b}, {b, c}, {a, c}}
INIT Init NEXT Next INVARIANT Calm Idle PROPERTY Steady CONSTRAINT Bound ACTION_CONSTRAINT Allowed
"""
PLACES = ["guard", "ring", "invariant", "step", "bound", "allowed"]
# The search fills the first dock first. So each of these is true in the states that it would store
# with the symmetry of Dock, and false or undefined in some of their permutations.
FULLEST = "load[{}] = Max(Range(load))".format
RECURSION = (
    r"(LET RECURSIVE Go(_, _) Go(S, n) == IF S = {{}} THEN {} "
    r"ELSE LET d == CHOOSE d \in S : TRUE IN {} IN Go(Dock, 0))"
).format
SPECIAL = [
    FULLEST("Home"),
    FULLEST(r"CHOOSE d \in Dock : TRUE"),
    FULLEST('TLCModelValue("a")'),
    r"\E d \in Busy : <<d, load[d]>> \in {Home} \X Nat",
    r"[n \in Nat |-> Home][bell] \in Busy",
    r"Busy \notin SUBSET (Dock \ {Home})",
]
ORDERED = [
    FULLEST(r"CHOOSE d \in Busy : TRUE"),
    FULLEST(r"(CHOOSE r \in [at : Busy] : TRUE).at"),
    FULLEST("SetToSeq(Busy)[1]"),
    FULLEST("SetToSeq(Dock)[bell + 1]"),
    FULLEST("SetToSortSeq(Busy, LAMBDA x, y : FALSE)[1]"),
    FULLEST("FoldSet(LAMBDA d, s : Append(s, d), <<>>, Busy)[1]"),
    FULLEST("ReduceSet(LAMBDA d, s : Append(s, d), Busy, <<>>)[1]"),
    FULLEST("FoldBag(Append, <<>>, SetToBag(Busy))[1]"),
    FULLEST(r"Inverse([d \in Busy |-> 0], Busy, {0})[0]"),
    FULLEST(
        r"MapThenFoldSet(LAMBDA d, r : d, 0, LAMBDA d : d, LAMBDA S : CHOOSE d \in S : TRUE, Busy)"
    ),
    r"\A d \in (CHOOSE S \in kSubset(1, Busy) : TRUE) : " + FULLEST("d"),
    "FoldFunction(LAMBDA n, r : n, 0, load) = Min(Range(load))",
    "FoldFunctionOnSet(LAMBDA n, r : n + 0 * r, 0, load, Dock) = Min(Range(load))",
    "FoldSeq(LAMBDA n, r : n, 0, load) = Min(Range(load))",
    "FoldSet(LAMBDA d, n : n + (IF n = 0 THEN load[d] ELSE 0), 0, Dock) = Max(Range(load))",
    r"LET First[S \in SUBSET Dock] == CHOOSE d \in S : TRUE IN " + FULLEST("First[Busy]"),
    r"LET RECURSIVE Top(_) Top(n) == IF n = 0 THEN CHOOSE d \in Busy : TRUE ELSE Top(n - 1) IN "
    + FULLEST("Top(bell + 1)"),
    r"ENABLED (raised' \in {Busy} /\ " + FULLEST(r"CHOOSE d \in raised' : TRUE") + ")",
    RECURSION(0, r"load[d] + 0 * Go(S \ {d}, n)") + " > 0",
    RECURSION(0, r"load[d] + Go(S \ Dock, n)") + " > 0",
    RECURSION(0, r"load[d] * (Cardinality(S) \div 3) + Go(S \ {d}, n)") + " > 0",
    RECURSION(0, r"(IF n = 0 THEN load[d] ELSE 0) + Go(S \ {d}, n + 1)") + " > 0",
    RECURSION(0, r"IF load[d] = 0 THEN 0 ELSE 1 + Go(S \ {d}, n)") + " > 0",
    RECURSION("n", r"Go(S \ {d}, load[d])") + " = Min(Range(load))",
    r"\E d \in Busy : TLCFP(d) = 1756872259",  # that of `a`
    r'\E d \in Busy : ToString(d) = "a"',
    r'\E d \in Busy : ToJson(<<d>>) = ToJson(<<"a">>)',
]
UNATTRIBUTED = [  # these cost the other set too
    r"\E d \in Dock : 2 \div load[d] > 0",
    r'~\A d \in Dock : ~Assert(load[d] > 0, "empty")',
    FULLEST('TLCModelValue(IF bell < 2 THEN "a" ELSE "b")'),
    r"\A B \in {Busy}, S \in {Nat} : \E d \in Dock : d \in B \/ Cardinality(S) = 1",
    r"LET RECURSIVE Go(_, _, _) Go(B, lazy, n) == IF n > 0 THEN Go(B, lazy, n - 1) "
    r"ELSE \E d \in Dock : d \in B \/ lazy = 1 IN Go(Busy, 1 \div bell, 1)",
    r"~IsReflexive([pair \in Busy \X Busy |-> FALSE], Dock)",
]
HARMLESS = [
    r"\E P \in Pairs : P \subseteq Busy",
    r"(CHOOSE n \in Range(load) : TRUE) < 3",
    r"Cardinality(Busy) = 2 => load[CHOOSE d \in Dock : d \notin Busy] = 0",
    r"(CHOOSE r \in [at : Busy, n : {bell}] : TRUE).n = bell",
    "FoldSet(LAMBDA d, n : n + load[d], 0, Busy) = FoldFunction(+, 0, load)",
    'ToString(bell) # "2" /\\ Assert(bell < 2, "at " \\o ToString(Busy))',
    r"load \in [Dock -> Nat] /\ Len(SetToSeq(raised)) < 2",
    "Total(Busy) = SumFunction(load)",
    RECURSION("n", "Go(S \\ {d}, n + load[d])") + " = Total(Dock)",
    RECURSION(0, r"IF load[d] = 1 THEN 1 + Go(S \ {d}, n) ELSE Go(S \ {d}, n)") + " < 4",
    RECURSION(0, r"load[d] + Go(S \ {d}, n)").replace("S = {}", "{} = S") + " < 7",
    r"LET Sum[S \in SUBSET Dock] == IF Cardinality(S) > 0 THEN LET d == CHOOSE d \in S : TRUE "
    r"IN Sum[S \ {d}] + load[d] ELSE 0 IN Sum[Busy] < 7",
    r"LET Sum[S \in SUBSET Dock] == IF S # {} THEN LET d == CHOOSE d \in S : TRUE "
    r"IN Sum[S \ {d}] + load[d] ELSE 0 IN Sum[Busy] < 7",
]
FAILING = [  # in all permutations of some state
    r"\E d \in Dock : load[d] = 0",
    r"\A d \in Dock : 2 \div (2 - load[d]) > 0",
    r"\E d \in Busy : load[d] > 0 \/ 1 \div bell = 1",
    r"load[CHOOSE d \in Dock : load[d] = 0] = 0",
]

UNPROVED = "Len(SetToSeq(Busy)) < 4"  # it is symmetric, but its guard fails

NAMINGS = {
    "model values": list(map(ModelValue, "abcfg")),
    "strings": ["a", "bb", "ccc", "f", "g"],
    "numbers": [1, 2, 3, 0, 1],
}
# Each of these is true only of the first dock, for which `@` stands.
TELLING = {
    "model values": ["@ = Home"],
    "strings": [
        '@ = "a"',
        "Len(@) = 1",
        'Tail(@) = ""',
        'SubSeq(@, 2, Len(@)) = ""',
        r'@ \o "!" = "a!"',
        'IsPrefix(@, "ax")',
        "Cardinality(Prefixes(@)) = 2",
        '@ = SubSeq("aa", bell + 1, bell + 1)',
        "@ = ToString(IF bell < 2 THEN TLCModelValue(Home) ELSE 0)",
        r"@ \in DOMAIN [a |-> bell]",
        r"\E r \in [a : {bell}] : @ \in DOMAIN r",
    ],
    "numbers": [
        "@ = 1",
        "@ < 2",
        "@ + 1 = 2",
        "@ = Cardinality({bell})",
        "@ = 1 + 0 * bell",
        r"@ \in 0..(1 + 0 * bell)",
        r"@ \in DOMAIN <<bell>>",
        r"@ \in DOMAIN Append(<<>>, bell)",
        "<<bell, 5, 5>>[@] = bell",
        "[<<bell>> EXCEPT ![@] = 5] = <<5>>",
        "(@ :> bell) = <<bell>>",
        r"(@ :> bell) \in Seq(Nat)",
        "[(@ :> bell) EXCEPT ![1] = 5] # (@ :> bell)",
        "~IsInjective(<<@, 1 + 0 * bell>>)",
        'ToString(<<@>>) = "<<1>>"',
        r"@ \in Range(SetToBag({bell}))",
    ],
}
DETOURS = [  # each has the value of `@`
    "<<bell, @>>[2]",
    "[at |-> @].at",
    "<<@, @>>[bell + 1]",
    "[[at |-> Flag] EXCEPT !.at = @].at",
    "Head(Append(<<>>, @))",
    r"Last(Tail(<<@>> \o <<@>>))",
    "SetToSeq(UNION SUBSET {@})[1]",
    "SetToSeq(DOMAIN (@ :> bell))[1]",
    "SetToSeq(Range([at |-> @]))[1]",
    r"SetToSeq({@} \X {bell})[1][1]",
    "SetToSeq([{bell} -> {@}])[1][bell]",
    "SetToSeq(BagToSet(BagAdd(EmptyBag, @)))[1]",
    "FoldLeft(Append, <<>>, <<@>>)[1]",
    "Cons(@, <<>>)[1]",
    "FlattenSeq(<<Snoc(@, <<>>)>>)[1]",
    "Keep(@, bell + 1)",
]


@pytest.fixture(autouse=True)
def untimed_samples(monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.symmetry_sample.MAX_SECONDS_PER_UNIT", 1)


def name_elements(naming):
    """Values for the constants, whose elements are model values, strings or numbers."""
    a, b, c, f, g = (repr(name).replace("'", '"') for name in NAMINGS[naming])
    pairs = f"{{{{{a}, {b}}}, {{{b}, {c}}}, {{{a}, {c}}}}}"
    return {"Dock": f"{{{a}, {b}, {c}}}", "Flag": f"{{{f}, {g}}}", "Home": a, "Pairs": pairs}


def draw_telling(random, telling):
    """A test that the first dock is busy, whose name takes detours before it is recognised."""
    for detour in random.sample(DETOURS, random.randint(0, 2)):
        telling = telling.replace("@", detour)
    return r"\E d \in Busy : " + telling.replace("@", "d")


def write_model(folder, test="TRUE", settings="", **parts):
    defaults = dict.fromkeys([*PLACES, "other"], "TRUE") | {"late": 3, "test": test}
    (folder / "Docks.cfg").write_text(CONFIG + settings)
    (folder / "Docks.tla").write_text(MODULE.format(**defaults | (parts or {"invariant": "Test"})))
    return folder / "Docks.tla"


def summarise(result):
    unused = [(x.kind, x.subject, x.place) for x in result.not_checked if x.subject != "--reduce"]
    report = result.data()
    failure = result.property, result.message, report["trace"], report["reason"]
    return result.verdict, result.exit, result.exhaustive, failure, unused, result.internal_errors


def compare(file, engine="python", audit=False, **options):
    """The reduced result, which must say the same as the plain one. An audit could mask a bug."""
    plain = spectrace.check(file, engine=engine, audit=audit, **options)
    reduced = spectrace.check(file, reduce=True, engine=engine, audit=audit, **options)
    assert summarise(reduced) == summarise(plain), file.read_text()
    assert list(map(summarise, reduced.others)) == list(map(summarise, plain.others))
    return reduced


def list_sets(result):
    return result.data()["symmetric_sorts"]


def count_orbits(file, names):
    """By brute force, from all states."""
    elements = {"Dock": "abc", r"Dock \ {a}": "bc", "Flag": "fg"}
    group = [{}]
    for name in names:
        values = list(map(ModelValue, elements[name]))
        group = [old | dict(zip(values, new)) for old in group for new in permutations(values)]
    states = reference.search(OpenModel(TlaOptions(file)).evaluator).states
    return len({frozenset(permute(state, each, {}) for each in group) for state in states})


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("test", HARMLESS)
def test_operators_without_a_choice_keep_the_sets(test, tmp_path):
    result = compare(write_model(tmp_path, test))
    assert "all 20 reachable states up to symmetry of Dock, Flag, exhaustive" in str(result)
    assert result.reduced and not result.obstacles
    assert {"Ring", "Idle"} <= {entry.subject for entry in result.not_checked}


@pytest.mark.mostly_slow(every=20)
@pytest.mark.parametrize("test", SPECIAL + ORDERED + UNATTRIBUTED)
def test_each_asymmetry_is_found_and_located(test, tmp_path):
    result = compare(write_model(tmp_path, test))
    assert result.verdict in ("violated", "spec_fault")
    kept = [r"Dock \ {a}", "Flag"] if test in SPECIAL else ["Flag"] if test in ORDERED else []
    assert list_sets(result) == kept
    assert result.obstacles[0].startswith("Dock: ") and "Docks.tla:9" in result.obstacles[0]
    declared = write_model(tmp_path, test, "SYMMETRY Swaps")
    assert spectrace.check(declared, engine="python", audit=False).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("test", ORDERED + UNATTRIBUTED + HARMLESS)
def test_machine_code_evaluates_the_guards(test, tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.reduction.SAMPLE_UNITS", 0)
    result = compare(write_model(tmp_path, test, ring="Test"), "compiled")
    assert ("Dock" in list_sets(result)) == (test in HARMLESS)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_walks_find_a_late_guard_before_the_search(chunk, tmp_path, monkeypatch):
    random = Random(chunk)
    monkeypatch.setattr("spectrace.core.checking.tla.reduction.SAMPLE_UNITS", 0)
    monkeypatch.setattr("spectrace.core.engines.native.searching.running.PROGRESS_SECONDS", 0.0)
    monkeypatch.setattr(searching, "FIRST_SLICE", 2)
    monkeypatch.setattr(searching.MemorySearch, "_adapt_slice", lambda *_: None)
    monkeypatch.setattr(lookahead, "thread_time", count().__next__)
    monkeypatch.setattr(lookahead, "SHARE", 50)
    raised = Mock(wraps=lookahead.GuardFailedAhead)
    monkeypatch.setattr(lookahead, "GuardFailedAhead", raised)
    place = {PLACES[chunk % len(PLACES)]: "Test"}
    sizes = name_elements(random.choice(list(NAMINGS)))
    file = write_model(tmp_path, random.choice([UNPROVED, *ORDERED[:2]]), late=5, **place)
    assert list_sets(compare(file, "compiled", sizes=sizes)) == ["Flag"]
    assert raised.call_count == 1
    # Walks that find no such guard leave no trace.
    test = random.choice([*HARMLESS[2:4], FAILING[3]])
    file = write_model(tmp_path, test, late=5, invariant="Test")
    native, plain = (
        spectrace.check(file, reduce=True, engine=engine, sizes=sizes, audit=False)
        for engine in ("compiled", "python")
    )
    assert summarise(native) == summarise(plain) and raised.call_count == 1
    assert test in FAILING or native.generated_states == plain.generated_states


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_random_models_agree_with_the_unreduced_search(chunk, tmp_path, monkeypatch):
    random = Random(chunk)
    kinds = [SPECIAL, ORDERED, ORDERED, UNATTRIBUTED, HARMLESS, HARMLESS, FAILING]
    for trial in range(30):
        # Without the sample, each guard fails only when the search gets there.
        monkeypatch.setattr("spectrace.core.checking.tla.reduction.SAMPLE_UNITS", trial % 2 * 4_000)
        test, other = (random.choice(random.choice(kinds)) for _ in range(2))
        naming = random.choice(list(NAMINGS))
        if random.random() < 0.4:
            test = draw_telling(random, random.choice(TELLING[naming]))
        places = dict(zip(random.sample(PLACES, 2), ["Test", "Other"]))
        settings = random.choice(["", "", "", "", "VIEW Loads"])
        file = write_model(
            tmp_path, test, settings, other=other, late=random.randint(1, 5), **places
        )
        switches = {name: random.random() < 0.5 for name in ("deadlock", "every", "audit")}
        # The engines end the trace of an error in a constraint differently, so the clock must not
        # choose between them.
        engine = "python" if places.keys() & {"bound", "allowed"} else "native"
        result = compare(
            file, engine if trial else "compiled", sizes=name_elements(naming), **switches
        )
        if result.verdict == "holds" and not settings and naming == "model values":
            file.with_suffix(".cfg").write_text(CONFIG + "CHECK_DEADLOCK FALSE")
            assert result.distinct_states == count_orbits(file, list_sets(result))
        if naming == "model values" and not settings:
            file.with_suffix(".cfg").write_text(CONFIG + "SYMMETRY Swaps")
            declared = spectrace.check(file, reduce=True, engine="python", **switches)
            is_doubted = any(
                x.subject == "SYMMETRY" and not x.is_excused for x in declared.not_checked
            )
            assert is_doubted or (declared.verdict == "holds") == (result.verdict == "holds")


@pytest.mark.mostly_slow(every=18)
@pytest.mark.parametrize(("naming", "telling"), [(x, y) for x in TELLING for y in TELLING[x]])
def test_each_way_to_tell_names_apart(naming, telling, tmp_path):
    file = write_model(tmp_path, r"\E d \in Busy : " + telling.replace("@", "d"))
    assert compare(file, sizes=name_elements(naming)).verdict != "holds"


@pytest.mark.slow
@pytest.mark.parametrize("detour", DETOURS)
def test_names_are_followed_through_other_values(detour, tmp_path):
    for naming, telling in ("strings", "Len({}) = 1"), ("numbers", "{} = 1 + 0 * bell"):
        file = write_model(tmp_path, r"\E d \in Busy : " + telling.format(detour.replace("@", "d")))
        result = compare(file, sizes=name_elements(naming))
        assert result.verdict == "violated" and "Dock" not in list_sets(result)


@ENGINES
@pytest.mark.parametrize("naming", ["strings", "numbers"])
def test_strings_and_numbers_are_permuted(naming, engine, tmp_path):
    test = rf"({HARMLESS[0]}) /\ Len(SetToSeq(raised)) < 2 /\ Total(Busy) < "
    options = {"sizes": name_elements(naming), "audit": True}
    result = compare(write_model(tmp_path, test + "7"), engine, **options)
    assert result.distinct_states == 20 and sorted(list_sets(result)) == ["Dock", "Flag"]
    result = compare(write_model(tmp_path, test + "5"), **options)
    assert result.verdict == "violated" and result.reduced


@ENGINES
def test_numbers_keep_their_order_in_the_next_search(engine, tmp_path):
    """Only without `Empty` are the numbers in `low` renamed."""
    (tmp_path / "Bins.cfg").write_text("INIT Init NEXT Next INVARIANT Empty Second")
    (tmp_path / "Bins.tla").write_text(r"""---- MODULE Bins ----
        EXTENDS Naturals
        VARIABLES low, high
        Init == low = {} /\ high = {}
        Next == \/ \E n \in {1, 2} : low' = low \cup {n} /\ UNCHANGED high
                \/ \E n \in {2, 3} : high' = high \cup {n} /\ UNCHANGED low
        Empty == \A n \in low : n < 1
        Second == 2 \in low => 2 = CHOOSE n \in low : TRUE
        ====""")
    (other,) = compare(tmp_path / "Bins.tla", engine, every=True).others
    assert other.property == "Second"


@ENGINES
@pytest.mark.parametrize(("key", "verdict"), [("f", "spec_fault"), ("d", "holds")])
def test_a_function_on_numbers_stays_a_sequence(key, verdict, engine, tmp_path):
    test = rf"\A d \in Dock, f \in Flag : d # f /\ [load EXCEPT ![{key}] = 0][d] < 3"
    result = compare(write_model(tmp_path, test), engine, sizes={"Dock": "{1, 2, 3}"})
    assert result.verdict == verdict and ("Dock" in list_sets(result)) == (verdict == "holds")


@pytest.mark.parametrize("first", [2, 3])
def test_the_sample_leaves_the_order_of_computed_strings(first, tmp_path):
    """They are ordered by their first appearance, which a random walk would change."""
    (tmp_path / "Tags.cfg").write_text("CONSTANT Kid = {a, b} INIT Init NEXT Next INVARIANT Least")
    (tmp_path / "Tags.tla").write_text(rf"""---- MODULE Tags ----
        EXTENDS Integers, TLC
        CONSTANT Kid
        VARIABLES n, holder
        Init == n = 0 /\ holder \in Kid
        Next == n' \in n..9 /\ holder' \in Kid
        Tags == {{ToString(-k) : k \in {first}..n}}
        Least == ToString(-n) \in Tags => ToString(0 * n - {first}) = CHOOSE t \in Tags : TRUE
        ====""")
    assert compare(tmp_path / "Tags.tla").verdict == "holds"


def test_an_obstacle_shows_the_numbers_of_the_model(tmp_path):
    test = r'[d \in Dock |-> IF d \in Busy THEN 1 ELSE "none"] # [d \in Dock |-> 0]'
    result = compare(write_model(tmp_path, test), audit=True, sizes=name_elements("numbers"))
    assert "load = (1 :> " in result.obstacles[0]


def test_numbers_that_are_computed_with_get_a_remedy(tmp_path):
    file = write_model(tmp_path, r"Busy \subseteq Nat")
    (obstacle,) = compare(file, sizes=name_elements("numbers")).obstacles
    assert "`Nat` at" in obstacle and "`Dock = {dock1, dock2, dock3}`" in obstacle


@pytest.mark.parametrize(
    ("domain", "body", "obstacle"),
    [
        (r"Dock \X Dock \X Dock", r"\A p \in R : p[1] \in Dock /\ bell < 2", ""),
        (r"Dock \X Dock \X Dock", r"\A p \in R : load[p[1]] < 3", "too many cases"),
        (r"Dock \X Dock", r"\A p \in R : load[p[1]] < 3", "cost more than it saves"),
    ],
)
def test_a_costly_guard_is_left_out_or_costs_its_set(domain, body, obstacle, tmp_path):
    result = compare(write_model(tmp_path, rf"\E R \in SUBSET ({domain}) : {body}"))
    assert list_sets(result) == (["Flag"] if obstacle else ["Dock", "Flag"])
    assert obstacle in "".join(result.obstacles)


@pytest.mark.parametrize("settings", ["", "VIEW Loads"])
@pytest.mark.parametrize("units", [0, 4_000])
def test_a_declared_symmetry_is_guarded(settings, units, tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.reduction.SAMPLE_UNITS", units)
    file = write_model(tmp_path, ORDERED[0], f"SYMMETRY Swaps {settings}")
    result = spectrace.check(file, reduce=True, engine="python", audit=False, sizes={"Flag": "{f}"})
    assert result.verdict == "violated" and "the SYMMETRY is left out" in result.obstacles[-1]


@pytest.mark.mostly_slow(every=4)
@ENGINES
@pytest.mark.parametrize(
    ("place", "formula"),
    [
        ("invariant", r"(Late => ENABLED \E d \in Dock : bell' = 2 \div load[d])"),
        ("invariant", r"(Late => ENABLED (raised' \in Dock /\ 2 \div load[raised'] > 0))"),
        ("invariant", r"(Late => ENABLED \E d \in Dock : bell = 1 \/ 2 \div load[d] > 0)"),
        ("step", r"(Late => \E d \in Dock : bell' = 0 \div load[d]) /\ TRUE"),
        ("allowed", r"(Late => \E d \in Dock : bell' = 0 \div load[d]) /\ TRUE"),
        ("ring", r"~Late /\ (\A d \in Dock : bell' = 2 \div load[d] /\ bell = 1)"),
        ("ring", r"~(Late /\ Busy # Dock) /\ (\A d \in Dock : load[d] = 0 \/ 2 \div load[d] = 0)"),
        (
            "ring",
            r"~Late /\ UNCHANGED <<load, raised, bell>> "
            r"/\ (\E d \in Dock : bell' = 0 \div load[d])",
        ),
    ],
)
def test_an_action_that_fails_in_only_one_order(place, formula, engine, tmp_path):
    assert compare(write_model(tmp_path, **{place: formula}), engine).verdict == "spec_fault"


@pytest.mark.slow
@ENGINES
def test_actions_without_errors_keep_the_sets(engine, tmp_path):
    ring = r"FALSE /\ Late /\ (\A d \in Dock : load[d] = 3 \/ bell' = 2)"
    step = r"(ENABLED Next /\ (Next \/ Next \cdot Next)) /\ TRUE"
    result = compare(write_model(tmp_path, ring=ring, step=step), engine)
    assert result.verdict == "holds" and list_sets(result) == ["Dock", "Flag"]


@pytest.mark.verdict
@ENGINES
@pytest.mark.parametrize(
    "test",
    [
        r'[d \in Dock |-> IF d \in Busy THEN 1 ELSE "none"] # [d \in Dock |-> 0]',
        r"load \notin [Dock -> {n \in Nat : 2 \div n > 2}]",
    ],
)
def test_the_audit_finds_an_error_that_no_guard_covers(test, engine, tmp_path):
    assert compare(write_model(tmp_path, test), engine, audit=True).verdict == "spec_fault"


@ENGINES
@pytest.mark.parametrize("test", [r"1 \div (5 - SumFunction(load)) = 7", f"~{UNATTRIBUTED[0]}"])
def test_a_witness_hides_no_error_in_a_possibility(test, engine, tmp_path):
    file = write_model(tmp_path, test, "_POSSIBLE Fails", late=1)
    assert compare(file, engine).verdict == "spec_fault"


def test_levels_differ_after_asymmetric_initial_states(tmp_path):
    (tmp_path / "Ball.cfg").write_text("CONSTANT Kid = {a, b} INIT Init NEXT Next INVARIANT Soon")
    (tmp_path / "Ball.tla").write_text(r"""---- MODULE Ball ----
        EXTENDS TLC
        CONSTANT Kid
        VARIABLES team, holder
        Init == team = Kid /\ holder = CHOOSE k \in team : TRUE
        Next == holder' \in team /\ UNCHANGED team
        Soon == TLCGet("level") # 2
        ====""")
    assert compare(tmp_path / "Ball.tla").verdict == "violated"


@pytest.mark.parametrize(
    ("settings", "reason"),
    [
        ("VIEW Loads", "the VIEW at"),
        ("POSTCONDITION Counted", '`TLCGet("stats")` at'),
    ],
)
def test_what_needs_the_configured_states(settings, reason, tmp_path):
    result = compare(write_model(tmp_path, settings=settings))
    assert result.verdict == "holds" and not result.reduced and reason in str(result)


@ENGINES
@pytest.mark.parametrize("test", [SPECIAL[0], ORDERED[0], FAILING[0]])
def test_a_possibility_may_tell_elements_apart(test, engine, tmp_path):
    result = compare(write_model(tmp_path, test, "_POSSIBLE Fails", late=3), engine)
    assert result.verdict == "holds" and ("Dock" in list_sets(result)) == (test in FAILING)


@pytest.mark.slow
def test_only_a_proved_symmetry_is_extended(tmp_path):
    assert list_sets(compare(write_model(tmp_path, settings="SYMMETRY Swaps"))) == ["Dock", "Flag"]
    file = write_model(tmp_path, UNPROVED, "SYMMETRY Swaps")
    result = spectrace.check(file, reduce=True, engine="python")
    (entry,) = (entry for entry in result.not_checked if entry.subject == "SYMMETRY")
    assert "SetToSeq(Busy)" in entry.reason and not (entry.is_excused or result.exhaustive)
    assert not result.reduced and "Flag: the SYMMETRY at" in str(result)
    assert list_sets(compare(file, symmetry=False)) == ["Flag"]


@ENGINES
def test_model_values_of_two_types(engine, tmp_path):
    sizes = {"Dock": "{d_1, d_2, d_3}", "Flag": "{f_1, f_2}"}
    assert compare(write_model(tmp_path, HARMLESS[1]), engine, sizes=sizes).distinct_states == 20


def test_listed_orbits_have_the_same_least_state(tmp_path, monkeypatch):
    evaluator = OpenModel(TlaOptions(write_model(tmp_path))).evaluator
    states = reference.search(evaluator).states
    sets = SymmetricSets(evaluator)
    evaluator = evaluator.copy(model=sets.declare(sets.choose()))
    forms = []
    for share in (0, 0.4, 2):
        monkeypatch.setattr("spectrace.core.tla.semantics.symmetry.ORBIT_SHARE", share)
        forms.append(list(map(Canonicalizer(evaluator).key, states)))
    assert forms[0] == forms[1] == forms[2] and len(set(forms[0])) == 20


def test_a_large_set_is_used_in_part(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.tla.reduction.sets.MAX_PERMUTATIONS", 5)
    result = compare(write_model(tmp_path))
    assert list_sets(result) == [r"Dock \ {c}", "Flag"]
    assert result.obstacles == ["Dock: at most 5 permutations are used"]


@pytest.mark.parametrize("flag", ["save", "depth_first"])
def test_flags_that_do_not_combine(flag, tmp_path):
    value = tmp_path / "saved" if flag == "save" else True
    with pytest.raises(spectrace.Error, match="--reduce"):
        spectrace.check(write_model(tmp_path), reduce=True, **{flag: value})


def test_the_listed_operators_exist():
    assert all(map(find_implementation, operators.SYMMETRIC))


def test_the_random_models_draw_each_guarded_operator():
    for key in operators._KNOWN - operators.SYMMETRIC:
        name = key.partition("!")[2].removesuffix(" in order")
        assert any(re.search(rf"\b{name}\(", test) for test in ORDERED), key


@ENGINES
def test_a_long_search_gets_the_hint_once(engine, tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.model.HINT_SECONDS", 0)
    monkeypatch.setattr(reference, "_PROGRESS_SECONDS", 0)
    monkeypatch.setattr("spectrace.core.engines.native.searching.running.PROGRESS_SECONDS", 0.0)
    seen = []
    # Machine code reports no progress in a very small search.
    docks, gain = ("abc", 12) if engine == "python" else ("abcdehij", 1_440)
    sizes = {"Dock": "{" + ", ".join(docks) + "}"}
    result = spectrace.check(
        write_model(tmp_path), sizes=sizes, engine=engine, progress=seen.append
    )
    hint = f"--reduce may explore up to {gain:,} times fewer states, by the symmetry of Dock"
    assert result.distinct_states == 3 * 3 ** len(docks) and hint in str(result)
    assert [each.note for each in seen if each.note] == [f"hint: {result.advice}"]


@pytest.mark.parametrize(("test", "is_offered"), [(UNPROVED, True), (ORDERED[0], False)])
def test_the_hint_offers_what_only_looks_symmetric(test, is_offered, tmp_path):
    file = write_model(tmp_path, test, guard="Test")
    hint = suggest_symmetry(OpenModel(TlaOptions(file)).model, None)
    assert "up to 2 times fewer states, by the symmetry of Flag" in hint
    assert ("unproved" in hint and "== Permutations(Dock)`" in hint) == is_offered
