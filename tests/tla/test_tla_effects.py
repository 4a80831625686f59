"""Temporal properties of specs with effects: exact ones change no verdict, others allow no pass."""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

import pytest
from exports import tlc
from fuzz.thresholds import THREADS, lowered
from tiers import chunks
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.checking.scheduler import SHARES, Method, Share
from spectrace.core.checking.tla import temporal
from spectrace.core.engines.native.tla.fallback import Fallback
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.tla.effects import EffectRule

MODULES = "Integers, FiniteSets, TLC"
# Each is true in every state.
EXACT = [
    "(\\A r \\in 3..4 : TLCSet(r, y))",
    'TLCSet("exit", TLCGet("duration") > 9999)',
    '(TLCGet("duration") > 9999 => TLCSet("exit", TRUE))',
    '(IF JavaTime < 0 THEN TLCSet("exit", TRUE) ELSE TRUE)',
    "PrintT(y)",
    "(y > 7 => PrintT(TLCGet(1)))",
    "Print(y, y < 9 \\/ 1 \\div 0 = 1)",
    "TLCSet(1, TLCGet(1) + 1)",
    "(IF TLCGet(1) < y THEN TLCSet(1, y) ELSE TRUE)",
    "TLCSet(2, TLCGet(2) \\cup {y})",
    "Repeat(2)",
    "TLCGet(9) = 7",
]
NEWER_THAN_TLC = [
    "AssertEq(y, y)",
    'TLCGet("config").deadlock',
    "TLCGetOrDefault(8, 7) = 7",
    'TLCSet("exit", TLCGet("stats").distinct > 9999)',
]
INEXACT = [
    "(TLCSet(1, TLCGet(1) + 1) /\\ TLCGet(1) > 0)",
    "TLCGetAndSet(1, +, 1, 0) >= 0",
    "(TLCSet(5, y) /\\ TLCGetOrDefault(5, 0) = y)",
    'TLCGet("level") >= 0',
    'TLCGet("distinct") >= 0',
    'TLCGet("queue") >= 0',
    'TLCGet("stats").diameter >= 0',
    'TLCGet("duration") < 9999',
    "JavaTime > y",
    "RandomElement(0..y) >= 0",
    'Print(y, TLCGet("generated") >= 0)',
    '(IF TLCGet("duration") > 9999 THEN ~PrintT(y) ELSE TRUE)',
    "Reread(2)",
]
PLACES = ["Init", "A", "B", "Fair", "Enabled", "Claim", "Bound", "Allowed", "View", "Replaced"]
TEMPLATE = r"""CONSTANT P VARIABLES x, y
ASSUME TLCSet(1, 0) /\ TLCSet(2, {{}}) /\ TLCSet(9, 7)
RECURSIVE Repeat(_), Reread(_)
Repeat(n) == IF n = 0 THEN TLCSet(1, TLCGet(1) + y) ELSE Repeat(n - 1)
Reread(n) == IF n = 0 THEN TLCGet("generated") >= 0 ELSE Reread(n - 1)
vars == <<x, y>>
Hook == y < 9
Other == y < 9 /\ {Replaced}
Init == x = [p \in P |-> 0] /\ y = 0 /\ {Init}
A(p) == {a} /\ {A}
B(p) == {B} /\ {b} /\ Hook
Next == (\E p \in P : A(p) \/ B(p)) \/ UNCHANGED vars
Spec == Init /\ [][Next]_vars /\ \A p \in P : {weak}_vars(A(p) /\ {Fair}) /\ {strong}_vars(B(p))
Goal(p) == {goal} /\ {Claim} /\ (ENABLED (A(p) /\ {Enabled}) \/ y < 9)
Claim == \A p \in P : {claim}
Bound == {Bound}
Allowed == {Allowed}
View == <<x, y, {View}>>
Swaps == Permutations(P)"""
CONFIG = """SPECIFICATION Spec PROPERTY Claim
CONSTANTS P = {a, b} Hook <- Other CONSTRAINT Bound ACTION_CONSTRAINT Allowed
"""


def write(folder: Path, body: str, config: str) -> Path:
    needs_more = any(name in body for name in ("AssertEq", "TLCGetAnd", "TLCGetOr"))
    modules = MODULES + ", TLCExt" * needs_more  # this TLC lacks it
    path = folder / "Test.tla"
    path.write_text(module_text(body, modules))
    path.with_suffix(".cfg").write_text(config)
    return path


def write_model(folder: Path, seed: int, effects: dict[str, str], symmetry: bool = False) -> Path:
    """The seed decides the behaviours. The effects stand in the given places."""
    random = Random(seed)

    def draw_action() -> str:
        guard = random.choice(["TRUE", "x[p] < 2", "y # 1", "x[p] <= y"])
        own, shared = (random.choice([f"({old} + 1) % 3"] * 2 + ["y", "0"]) for old in "@y")
        return f"{guard} /\\ x' = [x EXCEPT ![p] = {own}] /\\ y' = {shared}"

    body = TEMPLATE.format(
        **dict.fromkeys(PLACES, "TRUE") | effects,
        a=draw_action(),
        b=draw_action(),
        weak=random.choice(["WF", "SF"]),
        strong=random.choice(["WF", "SF"]),
        goal=random.choice(["x[p] # 0", "y = 0", "x[p] # y", "x[p] < 2"]),
        claim=random.choice(["[]<>Goal(p)", "<>Goal(p)", "<>[]Goal(p)", "y = 1 ~> Goal(p)"]),
    )
    more = "VIEW View " * ("View" in effects) + "SYMMETRY Swaps" * symmetry
    return write(folder, body, CONFIG + more)


def draw_exact(seed: int) -> dict[str, str]:
    random = Random(-seed)
    # A computed register might be the one that only the ASSUME sets.
    effects = random.choice([EXACT[:-1], EXACT[1:]])
    return {place: random.choice(effects) for place in random.sample(PLACES, 4)}


def list_undecided(result: spectrace.Result) -> list[str]:
    return [entry.subject for entry in result.not_checked if "checked exactly" in entry.reason]


# ── the rule ──


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("place", PLACES)
def test_the_rule_sees_an_effect_in_every_place(place: str, tmp_path: Path) -> None:
    for effect in Random(place).sample(EXACT + NEWER_THAN_TLC, 3) + Random(place).sample(
        INEXACT, 3
    ):
        path = write_model(tmp_path, 0, {place: effect})
        model = evaluator_for(path.read_text(), path.with_suffix(".cfg").read_text()).model
        assert bool(EffectRule(model).obstacles) == (effect in INEXACT), effect


@pytest.mark.parametrize(
    ("step", "claim", "config", "is_exact"),
    [
        ("TLCSet(1, n)", "TRUE", "INVARIANT Read", False),  # TLC's fairness would set it, too
        ("TRUE", "TRUE", "CONSTRAINT Set INVARIANT Read POSTCONDITION Read", True),
        ("TRUE", "TLCGet(1) = 0", "INVARIANT Set", False),
        ("TRUE", "TLCGet(1) = 0", "_PERIODIC Tick", False),
        ("TLCSet(n, 1)", "TLCGet(1) = 0", "", False),
        ("TLCSet(2, 1)", "TLCGet(1) = 0", "", True),
        ("TRUE", 'CSVRecords("rows") = 0', "", True),
        ('CSVWrite("%1$s", <<n>>, "rows")', "TRUE", "", True),
        ('CSVWrite("%1$s", <<n>>, "rows")', 'CSVRecords("rows") = 0', "", False),
        ('JsonSerialize("n", <<n>>)', 'JsonDeserialize("n") = <<n>>', "", False),
        ("PickSuccessor(TRUE)", "TRUE", "", False),
        ("TRUE", "Trace # <<>>", "", False),
        ("(1 > 2 => PickSuccessor(TRUE))", "TRUE", "", True),
        ("(1 < 2 => PickSuccessor(TRUE))", "TRUE", "", False),
        ("(n > 2 => PickSuccessor(TRUE))", "TRUE", "", False),
        ('IF "a" # "b" THEN TRUE ELSE PickSuccessor(TRUE)', "TRUE", "", True),
        ('IF "a" = "b" THEN TRUE ELSE PickSuccessor(TRUE)', "TRUE", "", False),
        (r"~(FALSE /\ PickSuccessor(TRUE))", "TRUE", "", True),
        (r"~(PickSuccessor(TRUE) /\ FALSE)", "TRUE", "", False),
    ],
)
def test_what_is_written_must_not_be_read(step, claim, config, is_exact) -> None:
    body = f"""VARIABLE n
Next == n' = 1 - n /\\ {step}
Spec == n = 0 /\\ [][Next]_n /\\ WF_n(Next)
Claim == []<>(n = 0 /\\ {claim})
Set == TLCSet(1, n)
Tick == TLCSet(1, 1)
Read == TLCGet(1) < 9"""
    module = module_text(body, f"{MODULES}, TLCExt, CSV, Json")
    model = evaluator_for(module, f"SPECIFICATION Spec PROPERTY Claim {config}").model
    assert (not EffectRule(model).obstacles) == is_exact


def test_only_the_property_with_an_effect_is_undecided(tmp_path: Path) -> None:
    (tmp_path / "Clock.tla").write_text(
        "---- MODULE Clock ----\nEXTENDS Naturals, TLC\nVARIABLE v\n"
        'Early == []<>(TLCGet("duration") < 9999 + v)\n====\n'
    )
    body = r"""VARIABLE n
C == INSTANCE Clock WITH v <- n
Spec == n = 0 /\ [][n' = 1 - n]_n /\ WF_n(n' = 1 - n)
Early == C!Early
Returns == []<>(n = 0)
Rests == <>[](n = 0)"""
    path = write(tmp_path, body, "SPECIFICATION Spec PROPERTIES Early Returns")
    result = spectrace.check(path)
    (entry,) = result.not_checked
    assert (result.exit, entry.subject, Path(entry.place).name) == (20, "Early", "Clock.tla:4")
    assert 'TLCGet("duration")' in entry.reason
    assert spectrace.test(path).exit != 0
    assert list_undecided(spectrace.simulate(path, traces=1, engine="python")) == ["Early"]
    run = spectrace.tlc(["-nowarning", path])
    assert run.verdict == "unknown" and "No error has been found" not in str(run)
    assert "Warning: not checked: property Early" in str(run)
    write(tmp_path, body, "SPECIFICATION Spec PROPERTIES Early Rests")
    assert spectrace.check(path).property == "Rests"


@pytest.mark.parametrize(
    "definitions",
    [
        "Next == LET r == RandomElement(0..3) IN n' = r - r",
        "Size == RandomElement(1..3)\nNext == n' = n % Size",
        "ASSUME TLCSet(1, RandomElement(1..3))\nNext == n' = n % TLCGet(1)",
    ],
)
def test_a_search_with_chance_says_so(definitions: str, tmp_path: Path) -> None:
    path = write(tmp_path, f"VARIABLE n\nInit == n = 0\n{definitions}", "INIT Init NEXT Next")
    result = spectrace.check(path)
    assert [entry.subject for entry in result.not_checked] == ["RandomElement"]
    assert (result.verdict, result.exhaustive, result.exit) == ("unknown", False, 20)


@pytest.mark.verdict
def test_the_audit_accepts_a_computed_register(tmp_path: Path) -> None:
    body = "VARIABLE n\nInit == n = 0\nNext == n' \\in {0, 1} /\\ TLCSet(n, 1)"
    path = write(tmp_path, body, "INIT Init NEXT Next")
    assert spectrace.check(path, engine="compiled").audit.complete


# ── random models ──


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("seed", range(26))
def test_other_effects_allow_no_pass_and_invent_no_violation(seed: int, tmp_path: Path) -> None:
    random = Random(seed)
    effects = draw_exact(seed) | {random.choice(PLACES): INEXACT[seed % len(INEXACT)]}
    symmetry = random.random() < 0.3
    plain = spectrace.check(write_model(tmp_path, seed, {}), engine="python")
    path = write_model(tmp_path, seed, effects, symmetry)
    result = spectrace.check(path, engine="compiled" if seed % 4 == 1 else "python")
    assert result.exit in (20, plain.exit or 20)
    assert list_undecided(result) == ["Claim"] * (result.exit == 20)
    walks = spectrace.simulate(path, traces=3, depth=15, seed=seed, engine="python")
    assert walks.exit in (0, plain.exit)
    assert list_undecided(walks) == ["Claim"] * (walks.exit == 0)


def run_tlc(path: Path, *flags: str) -> int:
    tlc.printed(path, *flags)
    status = int((path.parent / "status").read_text())
    return 13 if status == 12 else status  # it may show a finite prefix


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(10))
def test_exact_effects_give_the_verdict_of_tlc(chunk: int, tmp_path: Path, monkeypatch) -> None:
    def refuse(*_: object) -> None:
        raise AssertionError("the graph was not made by machine code")

    exits = set()
    for seed in range(6 * chunk, 6 * chunk + 6):
        effects = draw_exact(seed)
        print(seed, effects)
        path = write_model(tmp_path, seed, effects)
        expected = run_tlc(path)
        exits.add(expected)
        reference = spectrace.check(path, engine="python")
        assert reference.exit == expected
        path = write_model(tmp_path, seed, effects, symmetry=seed % 2 == 1)
        saved = tmp_path / f"saved{seed}"
        with monkeypatch.context() as patch, lowered(THREADS):
            patch.setattr(temporal.TemporalCheck, "_build_reference_graph", refuse)
            is_resumed = seed % 4 < 2 and reference.depth > 1
            if is_resumed:
                spectrace.check(path, save=saved, max_depth=1, early_liveness=False)
            resume = saved if is_resumed else None
            result = spectrace.check(path, engine="compiled", resume=resume, threads=1 + seed % 3)
        assert (result.exit, result.engine, list_undecided(result)) == (expected, "native", [])
        assert seed % 2 or result.distinct_states == reference.distinct_states
    assert exits <= {0, 13} and (chunk or len(exits) == 2)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(10))
def test_exact_effects_change_no_simulation(chunk: int, tmp_path: Path) -> None:
    """The walks are so long that they take nearly every step."""
    flags = ["-seed", "1", "-simulate", "num=30", "-depth", "60"]
    for seed in range(100 + 3 * chunk, 103 + 3 * chunk):
        effects = draw_exact(seed)
        print(seed, effects)
        path = write_model(tmp_path, seed, effects)
        whole = run_tlc(path)
        run = spectrace.tlc([*flags, path])
        assert run.exit == whole
        assert "without machine code" not in str(run) and "checked exactly" not in str(run)
        if not re.search(
            r"TLCGet\(\d|Repeat", str(effects)
        ):  # its walks lack the ASSUME's registers
            assert run_tlc(path, *flags) in (0, whole)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("effect", NEWER_THAN_TLC)
def test_newer_exact_effects_change_no_verdict(effect: str, tmp_path: Path) -> None:
    seed = NEWER_THAN_TLC.index(effect)
    expected = spectrace.check(write_model(tmp_path, seed, {}), engine="python")
    path = write_model(
        tmp_path, seed, dict.fromkeys(["A", "Claim", "Bound"], effect), seed % 2 == 0
    )
    result = spectrace.check(path, engine="compiled")
    assert (result.exit, result.engine) == (expected.exit, "native")


# ── particular combinations ──

CYCLE = r"""VARIABLE n
Count == TLCSet(1, <<TLCGet(1)[1] + 1>>)
Next == n' = (n + 1) % 5 /\ STEP
Spec == n = 0 /\ TLCSet(1, <<0>>) /\ [][Next]_n /\ WF_n(Next)
Report == PrintT(TLCGet(1))
Returns == []<>(n = 0)
Leaves == <>(n = 5)"""


@pytest.mark.parametrize("engine", ["python", pytest.param("native", marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    "step", ['TLCGet("level") < 99', 'TLCSet("exit", TLCGet("duration") > 9999)', "PrintT(n)"]
)
def test_walks_find_a_lasso_of_a_fair_action(step: str, engine: str, tmp_path: Path) -> None:
    path = write(tmp_path, CYCLE.replace("STEP", step), "SPECIFICATION Spec PROPERTY Leaves")
    walks = spectrace.simulate(path, traces=1, depth=9, engine=engine)
    assert (walks.exit, len(walks.trace), walks.trace[0].action) == (13, 5, "Next")


@pytest.mark.slow(drafts=True)
def test_endless_walks_are_checked_from_the_first(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setitem(SHARES, Method.LIVENESS, Share(start=0, first=0))
    path = write(tmp_path, CYCLE.replace("STEP", "TRUE"), "SPECIFICATION Spec PROPERTY Leaves")
    run = spectrace.tlc(["-Dtlc2.TLC.stopAfter=600", "-simulate", "-depth", "9", path])
    assert run.exit == 13 and int(re.search(r"(\d+) traces generated", str(run))[1]) < 10_000


@pytest.mark.slow(drafts=True)
def test_steps_are_taken_again_without_their_effects(tmp_path: Path, monkeypatch) -> None:
    """Each request to exit calls Python, and after a time limit every step would make one."""
    requests = []
    evaluate = Fallback._evaluate_unit

    def count(self, context, unit):
        requests.append(unit)
        return evaluate(self, context, unit)

    monkeypatch.setattr(Fallback, "_evaluate_unit", count)
    body = CYCLE.replace("STEP", 'TLCSet("exit", n = 3)') + '\nStop == TLCSet("exit", n = 4)'
    for claim in ("", "PROPERTY Returns"):
        path = write(tmp_path, body, f"SPECIFICATION Spec CONSTRAINT Stop {claim}")
        assert spectrace.check(path, engine="compiled").stopped_by == "exit"
    assert len(requests) == 2 * 2


@pytest.mark.slow(drafts=True)
def test_a_counter_is_saved_and_ignores_the_temporal_check(tmp_path: Path, monkeypatch) -> None:
    config = "SPECIFICATION Spec PROPERTY Returns POSTCONDITION Report"
    path = write(tmp_path, CYCLE.replace("STEP", "Count"), config)
    assert spectrace.check(path, engine="python").printed == ["<<5>>"]
    atoms = []
    build_graph = TlaExploration.build_graph

    def note_atoms(self, state_atoms, action_atoms):
        atoms.extend([*state_atoms, *action_atoms])
        return build_graph(self, state_atoms, action_atoms)

    monkeypatch.setattr(TlaExploration, "build_graph", note_atoms)
    assert spectrace.check(path, engine="compiled").printed == ["<<5>>"]
    assert atoms and not any(atom.has_effects for atom in atoms)  # so all were compiled
    spectrace.check(path, save=tmp_path / "saved", max_depth=2)
    resumed = spectrace.check(path, resume=tmp_path / "saved")
    assert (resumed.verdict, resumed.printed) == ("holds", ["<<5>>"])
