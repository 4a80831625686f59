"""Temporal properties of TLA+ models whose verdicts are known."""

from __future__ import annotations

import os
import random
from pathlib import Path

import numpy as np
import pytest
from fuzz.thresholds import FORKED_AUDIT, THREADS, lowered
from judgements import judgement
from random_tla import RandomTla

import spectrace
from spectrace.core.engines.native.liveness.formula_search import FormulaSearch
from spectrace.core.engines.native.tla.graph import TlaGraph

ENGINES = ["python", "auto", pytest.param("compiled", marks=pytest.mark.slow)]

LOCK = r"""
EXTENDS Naturals, TLC
CONSTANTS C, None
VARIABLES waiting, holder
vars == <<waiting, holder>>
Init == waiting = {} /\ holder = None
Ask(c) == c \notin waiting /\ holder # c /\ waiting' = waiting \cup {c} /\ UNCHANGED holder
Get(c) == c \in waiting /\ holder = None /\ waiting' = waiting \ {c} /\ holder' = c
Free == holder # None /\ holder' = None /\ UNCHANGED waiting
Next == Free \/ \E c \in C : Ask(c) \/ Get(c)
Served == \A c \in C : c \in waiting ~> holder = c
Weak == \A c \in C : WF_vars(Get(c))
Strong == \A c \in C : SF_vars(Get(c))
Clients == Permutations(C)
"""
LOCK_CONSTANTS = "CONSTANTS C = {a, b} None = None"

COUNTER = r"""
EXTENDS Naturals, Sequences
VARIABLES x, laps
vars == <<x, laps>>
Init == x = 0 /\ laps = 0
Next == x' = (x + 1) % 4 /\ laps' = laps + (IF x = 3 THEN STEP ELSE 0)
Few == laps < 2
Shown == x
"""


def check(folder: Path, module: str, fairness: str, claim: str, config: str = "", **options):
    definitions = f"Spec == Init /\\ [][Next]_vars /\\ {fairness}\nClaim == {claim}"
    (folder / "M.tla").write_text(f"---- MODULE M ----{module}{definitions}\n====\n")
    (folder / "M.cfg").write_text(f"SPECIFICATION Spec\nPROPERTY Claim\n{config}\n")
    return spectrace.check(folder / "M.tla", **options)


def counter(step: int = 0) -> str:
    return COUNTER.replace("STEP", str(step))


@pytest.mark.verdict
@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("fairness", "claim", "holds"),
    [
        (r"WF_vars(Free) /\ Weak", "Served", False),
        (r"WF_vars(Free) /\ Strong", "Served", True),
        ("Strong", "([]<>(holder = None)) => Served", True),
        (r"Strong /\ (holder = None => WF_holder(Next))", "Served", True),
        (r"Strong /\ (holder # None => WF_holder(Next))", "Served", False),
        (r"WF_vars(Next)", r"\E c \in C : []<><<Get(c)>>_vars", True),
        (r"WF_vars(Next) /\ <>[][~Free]_vars", "<>(holder = 7)", True),
        (r"WF_vars(Free) /\ Weak", "Strong", False),
        ("Strong", r"IF C = {} THEN <>(1 \div 0 = 1) ELSE Weak", True),
        ("Weak", r"\A f \in [C -> BOOLEAN] : <>[](\A c \in C : f[c] \/ holder # c)", False),
        ("Weak", r"(<>(waiting # {})) <=> <>(holder # None)", True),
    ],
)
def test_verdicts(tmp_path, engine, fairness, claim, holds):
    result = check(tmp_path, LOCK, fairness, claim, LOCK_CONSTANTS, engine=engine)
    if claim == "<>(holder = 7)":  # it holds only since no behaviour is fair
        assert judgement(result) == ("unknown", 20, "property Claim")
    else:
        assert judgement(result) == (("holds", 0) if holds else ("violated", 13))


@pytest.mark.parametrize("engine", ENGINES)
def test_symmetry_does_not_hide_starvation(tmp_path, engine):
    config = f"{LOCK_CONSTANTS} SYMMETRY Clients"
    result = check(tmp_path, LOCK, r"WF_vars(Free) /\ Weak", "Served", config, engine=engine)
    assert (result.exit, result.distinct_states) == (13, 5)
    assert (len(result.trace), result.trace.loop) == (4, 1)
    assert "without SYMMETRY, on 8 states" in str(result)
    assert "WF_vars(Get(c)) for c = a: disabled after step 3" in str(result)


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("fairness", "exit_code"), [("WF_vars(Next)", 0), ("TRUE", 13)])
def test_refinement_of_a_fair_spec(tmp_path, engine, fairness, exit_code):
    (tmp_path / "Bit.tla").write_text(
        "---- MODULE Bit ----\nEXTENDS Naturals\nVARIABLE b\nFlip == b' = 1 - b\n"
        "Spec == b = 0 /\\ [][Flip]_b /\\ WF_b(Flip)\n====\n"
    )
    module = counter() + "B == INSTANCE Bit WITH b <- x \\div 2\n"
    assert check(tmp_path, module, fairness, "B!Spec", engine=engine).exit == exit_code


@pytest.mark.parametrize("engine", ENGINES)
def test_a_constraint_can_make_a_property_vacuous(tmp_path, engine):
    result = check(
        tmp_path, counter(1), "WF_vars(Next)", "<>(x = 9)", "CONSTRAINT Few", engine=engine
    )
    assert (result.verdict, result.exit) == ("unknown", 20)
    assert [x.reason for x in result.gaps] == [
        "holds vacuously: no behaviour within the constraints is fair"
    ]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("claim", "exit_code", "caveat"),
    [
        ("[]<>(x = 0)", 20, "one state for each value of the VIEW"),
        ("<>[](x = 0)", 13, "a state with the same VIEW"),
        ("<>[][laps' = laps]_vars", 13, "a state with the same VIEW"),
    ],
)
def test_a_view(tmp_path, engine, claim, exit_code, caveat):
    result = check(tmp_path, counter(1), "WF_vars(Next)", claim, "VIEW Shown", engine=engine)
    assert result.exit == exit_code
    assert caveat in "\n".join(result.verbose())


SWITCH = r"""
VARIABLES x, hidden
vars == <<x, hidden>>
Init == x = FALSE /\ hidden = "none"
Flip(who) == x' = ~x /\ hidden' = who
Next == Flip("a") \/ Flip("b")
Shown == x
"""


@pytest.mark.parametrize("engine", ENGINES)
def test_steps_that_differ_only_in_what_a_view_hides(tmp_path, engine):
    claim = '<>[][Flip("a")]_x'
    result = check(tmp_path, SWITCH, "WF_x(Next)", claim, "VIEW Shown", engine=engine)
    assert result.exit == 13


def test_a_cycle_of_a_view_that_cannot_be_repeated_is_no_counterexample(tmp_path):
    result = check(tmp_path, counter(1), "WF_vars(Next)", "<>(laps = 1 /\\ x = 1)", "VIEW Shown")
    assert result.exit == 20


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("claim", "exit_code", "steps"),
    [
        (r"x \in 1..2 ~> <<5, 6>>[x] = 6", 0, None),
        (r"x = 3 ~> <<5, 6>>[x] = 7", 75, 0),
        (r"[]<>(<<5, 6, 7>>[x + 1] = 8)", 75, 3),
        (r"<>[][<<5, 6, 7>>[x' + 1] > 0]_vars", 75, 3),
    ],
)
def test_conditions_without_a_value(tmp_path, engine, claim, exit_code, steps):
    result = check(tmp_path, counter(), "WF_vars(Next)", claim, engine=engine)
    assert result.exit == exit_code
    assert steps == (None if result.trace is None else len(result.trace))


@pytest.mark.parametrize(
    ("claim", "message"),
    [
        ("[]<>(x' = x)", "action"),
        ("(x' > x) ~> x = 0", "action"),
        (r"\A n \in 0..x : <>(x = n)", "depends on a variable"),
        (r"\A n \in 0..x : [](x >= n)", "depends on a variable"),
        ("[](x = 1 => [][x' > x]_(ENABLED Next))", "action"),
    ],
)
def test_formulas_that_tlc_refuses(tmp_path, claim, message):
    with pytest.raises(spectrace.Error, match=message) as raised:
        check(tmp_path, counter(), "WF_vars(Next)", claim)
    assert raised.value.exit == 2
    assert "M.tla:10" in f"{raised.value.place} {raised.value}"


TRACE = r"""
EXTENDS Naturals, Sequences, TLC
VARIABLES x, line, previous
vars == <<x, line, previous>>
Log == <<1, 2, 1, LAST, 1>>
Init == x = 0 /\ line = 1 /\ previous = 0
Next == line <= Len(Log) /\ x' \in {x + 1, x - 1} /\ x' = Log[line] /\ line' = line + 1 /\ previous' = x
Shown == <<x, line>>
"""


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("last", "exit_code"), [("2", 20), ("5", 13)])
def test_a_trace_spec_that_reads_the_queue(tmp_path, engine, last, exit_code):
    claim = r'[](line <= Len(Log) => [](TLCGet("queue") = 1 \/ line > Len(Log)))'
    result = check(
        tmp_path,
        TRACE.replace("LAST", last),
        "TRUE",
        claim,
        "VIEW Shown",
        engine=engine,
        deadlock=False,
    )
    assert result.exit == exit_code


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("engine", ["python", "compiled"])
@pytest.mark.parametrize("symmetry", ["", "SYMMETRY Clients"])
def test_the_audit_notices_a_missed_cycle(tmp_path, monkeypatch, engine, symmetry):
    config = f"{LOCK_CONSTANTS} {symmetry}"
    fair = check(tmp_path, LOCK, "Strong /\\ WF_vars(Free)", "Served", config, engine=engine)
    assert fair.verdict == "holds" and fair.audit.liveness
    monkeypatch.setattr(FormulaSearch, "find_counterexample", lambda *_: None)
    with pytest.raises(spectrace.AuditError, match="Claim is violated"):
        check(tmp_path, LOCK, "Weak /\\ WF_vars(Free)", "Served", config, engine=engine)


@pytest.mark.verdict
def test_the_audit_notices_a_wrong_atom(tmp_path, monkeypatch):
    monkeypatch.setattr(TlaGraph, "state_truth", lambda _, __, states: np.ones(len(states), bool))
    with pytest.raises(spectrace.AuditError, match="Claim is violated"):
        check(tmp_path, counter(), "WF_vars(Next)", "[]<>(x = 7)", engine="compiled")


def draw_temporal_spec(rng: random.Random) -> tuple[str, str]:
    generator = RandomTla(rng)
    module, config = generator.spec()
    atoms = [
        "Inv",
        "Bound",
        "ENABLED A",
        'TLCGet("level") < 3',
        'TLCGet("queue") > 1',
        "y = y /\\ x = x",
    ]
    p, q = (rng.choice(atoms) for _ in range(2))
    steps = rng.choice(["Allowed", "A", "z' # z", "z' = z", 'z\' # z \\/ TLCGet("level") = 2'])
    claim = rng.choice(
        [
            f"[]<>({p})",
            f"<>[]({p})",
            f"({p}) ~> ({q})",
            f"[]<><<{steps}>>_vars",
            f"<>[][{steps}]_vars",
        ]
    )
    fairness = rng.choice(
        ["TRUE", "WF_vars(Next)", "WF_z(Next)", "SF_vars(A) /\\ \\A p \\in Nodes : WF_vars(B(p))"]
    )
    if rng.random() < 0.5:  # threads share the conjuncts
        claim = f"({claim}) /\\ (({q}) ~> ({rng.choice(atoms)})) /\\ <>({p})"
    module = module.replace("\n====", f"\nFair == Spec /\\ {fairness}\nClaim == {claim}\n====")
    lines = [
        line
        for line in config.splitlines()
        if not line.startswith(("VIEW", "INVARIANT", "PROPERTY"))
    ]
    lines += ["PROPERTY Claim", "CHECK_DEADLOCK FALSE", rng.choice(["VIEW View", "VIEW View", ""])]
    return module, "\n".join(lines).replace("SPECIFICATION Spec", "SPECIFICATION Fair")


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(int(os.environ.get("SPECTRACE_TEMPORAL_SPECS", "55"))))
def test_the_native_graph_gives_the_verdict_of_the_reference_graph(tmp_path, seed):
    module, config = draw_temporal_spec(random.Random(seed))
    (tmp_path / "Random.tla").write_text(module)
    (tmp_path / "Random.cfg").write_text(config)
    reference = spectrace.check(tmp_path / "Random.tla", engine="python", threads=1)
    with lowered(THREADS | FORKED_AUDIT):
        threads = 1 + seed % 3 * 3
        native = spectrace.check(tmp_path / "Random.tla", engine="compiled", threads=threads)
    assert native.exit == reference.exit
    short = spectrace.check(tmp_path / "Random.tla", engine="auto")
    assert (short.exit, short.not_checked) == (reference.exit, reference.not_checked)
    if reference.exit in (0, 13):
        assert native.distinct_states == reference.distinct_states
