"""Adds nothing to a TLA+ spec, or changes one definition, and compares the results.

A spec is drawn from calls of Community operators. The files below define those in TLA+, so the
evaluator's answers with them owe nothing to the built-in code.
"""

from __future__ import annotations

import random
import re
from pathlib import Path

import pytest
from tla_text import module_text, value_of

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.tla.language import modules, replaced_builtins, syntax
from spectrace.core.tla.language.load import load
from spectrace.core.tla.language.text import make_source
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.evaluator import Evaluator

pytestmark = pytest.mark.verdict
FILES = {
    "Functions": r"""EXTENDS Integers
        Range(f) == {f[k] : k \in DOMAIN f}
        Restrict(f, S) == [k \in S |-> f[k]]
        RestrictValues(f, P(_)) == Restrict(f, DOMAIN f \ {k \in DOMAIN f : ~P(f[k])})""",
    "FiniteSetsExt": r"""EXTENDS Integers, FiniteSets, Functions
        Max(S) == CHOOSE n \in S : {m \in S : n >= m} = S
        Choices(sets) ==
            {Range(f) : f \in {g \in [sets -> UNION sets] : \A S \in sets : g[S] \in S}}""",
    "SequencesExt": r"""EXTENDS Sequences, FiniteSetsExt
        SeqOf(S, n) == {s \in UNION {[1..k -> S] : k \in 0..n} : TRUE}
        BoundedSeq(S, n) == SeqOf(S, n) \cup {}
        Last(s) == LET n == Len(s) IN s[n]
        Front(s) == LET n == Len(s) IN SubSeq(s, 1, n - 1)""",
    "Graphs": r"""EXTENDS SequencesExt
        Path(G) == {p \in Seq(G.node) \ {<<>>} :
                       {<<p[i], p[i + 1]>> : i \in 1..(Len(p) - 1)} \subseteq G.edge}
        Successors(G, a) == G.node \ {b \in G.node : <<a, b>> \notin G.edge}
        OutDegree(G, a) == LET next == Successors(G, a) IN Cardinality(next)
        Leaves(G) == G.node \ {a \in G.node : Successors(G, a) # {}}""",
    "UndirectedGraphs": r"""LOCAL INSTANCE Naturals
        LOCAL INSTANCE Sequences
        Path(G) == {p \in Seq(G.node) \ {<<>>} :
                       {{p[i], p[i + 1]} : i \in 1..(Len(p) - 1)} \subseteq G.edge}""",
}
# Each is a number that depends on the variable.
CALLS = {
    "Range": ("Functions", "Cardinality(Range(<<x, 2, 3>>))"),
    "RestrictValues": ("Functions", "Cardinality(DOMAIN RestrictValues(<<x, 2>>, Big))"),
    "Max": ("FiniteSetsExt", "Max({x, 2})"),
    "Choices": ("FiniteSetsExt", "Cardinality(Choices({1..x, {2, 3}}))"),
    "BoundedSeq": ("SequencesExt", "Cardinality(BoundedSeq(1..x, 2))"),
    "Last": ("SequencesExt", "Last(<<5, 6, x>>)"),
    "Front": ("SequencesExt", "Cardinality(DOMAIN Front([i \\in 1..(x + 2) |-> i]))"),
    "OutDegree": ("Graphs", "OutDegree(G, x)"),
    "Leaves": ("Graphs", "IF x \\in Leaves(G) THEN 1 ELSE 0"),
    "Path": ("Graphs", "IF <<1, x, 3>> \\in Path(G) THEN 1 ELSE 0"),
    "U!Path": ("Integers", "IF <<1, x, 3>> \\in U!Path(H) THEN 1 ELSE 0"),
}
# The module that defines an operator, and another definition of it
OTHERS = {
    "Seq": ("Sequences", r"(S) == UNION {[1..n -> S] : n \in 0..2}"),
    "Len": ("Sequences", "(s) == 2"),
    "Range": ("Functions", "(f) == {}"),
    "Restrict": ("Functions", "(f, S) == <<>>"),
    "Max": ("FiniteSetsExt", "(S) == 0"),
    "SeqOf": ("SequencesExt", "(S, n) == {}"),
    "Last": ("SequencesExt", "(s) == 0"),
    "Successors": ("Graphs", "(g, a) == {1}"),
}
BODY = r"""VARIABLE x
U == INSTANCE UndirectedGraphs
Big(n) == n > 1
G == [node |-> 1..3, edge |-> {<<1, 2>>, <<1, 3>>, <<2, 3>>}]
H == [node |-> 1..3, edge |-> {{1, 2}, {2, 3}}]
Init == x = 1
Next == x' = (x % 3) + 1
"""
BASIC = ["Integers", "Sequences", "FiniteSets"]
UNUSED = sorted({*builtins.MODULES, *modules.WRITTEN_MODULES} - {"UndirectedGraphs", "RealTime"})
SEEDS = [
    range(20),
    pytest.param(range(20, 100), marks=pytest.mark.slow),
    pytest.param(range(100, 1000), marks=pytest.mark.long),
]


def write_modules(folder: Path, bodies: dict[str, str]) -> Path:
    folder.mkdir(exist_ok=True)
    for name, body in bodies.items():
        (folder / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{body}\n====\n")
    return folder


def list_values(folder: Path, extends: list[str], call: str, more: str = "", config: str = ""):
    """The values of a call in the three states, and the warnings."""
    text = module_text(f"{BODY}{more}\nResult == {call}", ", ".join(dict.fromkeys(extends)))
    loaded = load(folder / "Test.tla", text=text, config_text=f"INIT Init NEXT Next {config}")
    term = loaded.expression("Result")
    evaluator = Evaluator(loaded.model)
    return [evaluator.evaluate(term, (x,)) for x in (1, 2, 3)], loaded.model.warnings


def copy_modules(folder: Path, names: list[str]) -> Path:
    return write_modules(folder, {name: FILES[name] for name in names})


@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_unused_modules_their_order_and_their_files_change_nothing(seeds, tmp_path: Path) -> None:
    for seed in seeds:
        draw = random.Random(seed)
        module, call = CALLS[draw.choice(list(CALLS))]
        expected, _ = list_values(tmp_path, [*BASIC, module], call)
        extends = [*BASIC, module, *draw.sample(UNUSED, draw.randint(0, 4))]
        draw.shuffle(extends)
        folder = copy_modules(tmp_path / str(seed), draw.sample(list(FILES), draw.randint(0, 3)))
        assert list_values(folder, extends, call) == (expected, ()), seed


@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_the_first_of_two_definitions_is_used_and_named(seeds, tmp_path: Path) -> None:
    for seed in seeds:
        draw = random.Random(seed)
        name = draw.choice(sorted(CALLS.keys() & OTHERS.keys()))
        module, call = CALLS[name]
        folder = copy_modules(tmp_path / str(seed), draw.sample(list(FILES), draw.randint(0, 2)))
        write_modules(folder, {"Own": name + OTHERS[name][1], "Via": f"EXTENDS {module}"})
        pair = draw.sample([draw.choice([module, "Via", "Graphs"]), "Own"], 2)
        expected, _ = list_values(folder, [*BASIC, pair[0]], call)
        extended = draw.randint(0, 2)
        instances = "\n".join(f"INSTANCE {other}" for other in pair[extended:])
        values, warnings = list_values(folder, [*BASIC, *pair[:extended]], call, instances)
        assert values == expected != list_values(folder, [*BASIC, pair[1]], call)[0], seed
        assert [f"`{name}` is defined both" in warning for warning in warnings] == [True], seed


@pytest.mark.slow
def test_a_replacement_acts_as_with_the_files_or_is_refused(tmp_path: Path) -> None:
    files = copy_modules(tmp_path / "files", list(FILES))
    outcomes = set()
    for seed, (name, (home, definition)) in enumerate(OTHERS.items()):
        draw = random.Random(seed)
        for operator, (_, call) in CALLS.items():
            scope = draw.choice(["", f"[{home}]", "[Graphs]"])
            spec = ["Graphs"], call, f"Other{definition}", f"CONSTANT {name} <- {scope} Other"
            expected = list_values(files, *spec)
            try:
                assert list_values(tmp_path, *spec) == expected, spec
                outcomes.add(expected == list_values(tmp_path, *spec[:3]))
            except SpecErrors as error:
                assert f"replaces `{name}`, which in TLC also changes `{operator}`" in str(error)
                assert expected != list_values(tmp_path, *spec[:3]), spec
                outcomes.add("refused")
    assert outcomes == {True, False, "refused"}


def test_both_remedies_of_a_refusal_work(tmp_path: Path) -> None:
    call = CALLS["Front"][1]
    more = "Two(s) == 2\nOther(s) == <<>>"
    with pytest.raises(SpecErrors, match=r"`Front <- \[SequencesExt\] Other`, or put SequencesExt"):
        list_values(tmp_path, ["Graphs"], call, more, "CONSTANT Len <- Two")
    config = "CONSTANT Len <- Two Front <- [SequencesExt] Other"
    assert list_values(tmp_path, ["Graphs"], call, more, config)[0] == [0, 0, 0]
    copy_modules(tmp_path, ["SequencesExt"])
    assert list_values(tmp_path, ["Graphs"], call, more, "CONSTANT Len <- Two")[0] == [1, 1, 1]


@pytest.mark.parametrize("scope, values", [("", [0, 1, 0]), ("[UndirectedGraphs]", [0, 0, 0])])
def test_only_a_scoped_replacement_reaches_a_local_instance(scope, values, tmp_path: Path) -> None:
    more = "Other" + OTHERS["Seq"][1]
    config = f"CONSTANT Seq <- {scope} Other"
    assert list_values(tmp_path, BASIC, CALLS["U!Path"][1], more, config)[0] == values


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_the_verdict_follows_a_replacement(engine: str, tmp_path: Path) -> None:
    bounded = r"Short(S) == UNION {[1..n -> S] : n \in 0..2}"
    claim = r"Inv == \A p \in Path(G) : Len(p) + x < 5"
    (tmp_path / "Test.tla").write_text(module_text(f"{BODY}{bounded}\n{claim}", "Graphs"))
    (tmp_path / "Test.cfg").write_text("INIT Init NEXT Next CONSTANT Seq <- Short INVARIANT Inv")
    assert spectrace.check(tmp_path / "Test.tla", engine=engine).verdict == "violated"


@pytest.mark.parametrize("extends", ["FiniteSetsExt, Own", "Own, FiniteSetsExt"])
@pytest.mark.parametrize(
    "own, call",
    [
        ("Max(a, b) == 7", "Max(1, 2)"),
        ("EXTENDS FiniteSetsExt\nMax(S) == 7", "Max({1})"),
        ("EXTENDS FiniteSetsExt\nRECURSIVE Max(_)\nMax(S) == 7", "Max({1})"),
    ],
)
def test_a_spec_for_a_release_without_an_operator_keeps_its_own(extends, own, call, tmp_path):
    write_modules(tmp_path, {"Own": own})
    assert list_values(tmp_path, [extends], call) == ([7, 7, 7], ())


def test_a_later_definition_with_other_parameters_hides_nothing(tmp_path: Path) -> None:
    write_modules(tmp_path, {"Own": "Max(a, b) == 7"})
    assert list_values(tmp_path, ["FiniteSetsExt", "Own"], "Max({x})")[0] == [1, 2, 3]


def test_a_built_in_module_exports_the_definitions_of_a_file(tmp_path: Path) -> None:
    write_modules(tmp_path, {"Functions": "Range(f) == 7"})
    assert list_values(tmp_path, ["SequencesExt"], "Range(<<x>>)")[0] == [7, 7, 7]
    assert list_values(tmp_path, ["SequencesExt"], "Range(x)", "Range(n) == n")[0] == [1, 2, 3]


def test_a_spec_may_have_the_name_of_a_community_module(tmp_path: Path) -> None:
    write_modules(tmp_path, {"Functions": "CONSTANT N\nRange(f) == N"})
    assert list_values(tmp_path, ["SequencesExt"], "Cardinality(Range(<<x>>))")[0] == [1, 1, 1]
    write_modules(tmp_path, {"Functions": "Range(f) == 1\nRange(f) == 2"})
    with pytest.raises(SpecErrors, match="`Range` is already defined"):
        list_values(tmp_path, [*BASIC, "Functions"], "1")


def test_two_built_in_modules_with_one_name_give_a_warning(tmp_path: Path) -> None:
    call = CALLS["U!Path"][1].replace("U!", "")
    values, warnings = list_values(tmp_path, ["UndirectedGraphs", "Graphs"], call)
    assert values == [0, 1, 0]
    assert any("`Path` is defined both in the module UndirectedGraphs" in w for w in warnings)


def test_the_definitions_name_what_the_table_lists() -> None:
    loader = modules.ModuleLoader(make_source("Test.tla", ""), [])
    text = (modules.WRITTEN_FOLDER / "Definitions.tla").read_text()
    defined = {x: loader.find_definition(x) for x in replaced_builtins.read_uses()}
    assert sum(map(bool, defined.values())) == len(re.findall(r"^\w+_\(", text, re.M))

    def list_named(part) -> set[builtins.Builtin]:
        if isinstance(part, list):
            return set().union(*map(list_named, part))
        if not isinstance(part, syntax.Reference):
            is_syntax = type(part).__module__ == syntax.__name__
            return list_named(list(vars(part).values())) if is_syntax else set()
        symbol = syntax.original_of(part.symbol)
        named = list_named(part.arguments)
        if isinstance(symbol, syntax.Definition) and not symbol.is_recursive:
            named |= list_named(symbol.body)
        return named | ({symbol.builtin} if isinstance(symbol, syntax.Native) else set())

    for builtin, definition in defined.items():
        if definition:
            assert list_named(definition.body) == set(replaced_builtins.read_uses()[builtin])


def test_quorum_systems() -> None:
    systems = "{{{1, 2}}, {{1}, {1, 2}}, {{2}, {1, 2}}}"
    assert value_of(f"QuorumSystem({{1, 2}}) = {systems}", "Quorum") == value_of("TRUE")
    assert value_of("Cardinality(QuorumSystem(1..3))", "QuorumTheorems") == 11
    assert value_of("QuorumSystem({})", "Quorum") == frozenset()


@pytest.mark.parametrize(
    "call",
    [
        "<<1>> (+) <<3 - x>> # <<>>",
        "<<2 - x, 1>> (+) <<>> # <<>>",
        "BagCardinality(<<1, 3 - x>>) > 0",
        "Ancestors(G, x + 1) # {0}",
        "Descendants(G, x + 1) # {0}",
    ],
)
@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_operands_that_tlc_refuses(call: str, engine: str, tmp_path: Path) -> None:
    (tmp_path / "Test.tla").write_text(module_text(f"{BODY}Inv == {call}", "Graphs"))
    (tmp_path / "Test.cfg").write_text("INIT Init NEXT Next INVARIANT Inv")
    assert spectrace.check(tmp_path / "Test.tla", engine=engine).verdict == "spec_fault"
