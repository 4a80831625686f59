"""Lassos from searches that do not finish, and from random walks."""

from __future__ import annotations

import random
from collections import Counter
from pathlib import Path

import pytest
from tiers import split_seeds

import spectrace
from spectrace.core.checking import early_liveness
from spectrace.core.checking.scheduler import SHARES, Method, Share
from spectrace.core.checking.tla import early_liveness as tla_liveness
from spectrace.core.engines.native.searching import running

ENGINES = ["python", pytest.param("compiled", marks=pytest.mark.slow)]
WALK_ENGINES = ["python", pytest.param("native", marks=pytest.mark.slow)]

# It has infinitely many states, and a cycle once `sent` is 3.
SENDER = r"""
EXTENDS Naturals, TLC
VARIABLES sent, busy
vars == <<sent, busy>>
Init == sent = 0 /\ busy = FALSE
Send == ~busy /\ sent' = sent + 1 /\ UNCHANGED busy
Retry == sent >= 3 /\ busy' = ~busy /\ UNCHANGED sent
Next == Send \/ Retry
Short == sent < 3000
"""
WEAK = r"WF_vars(Send) /\ WF_vars(Retry)"
STRONG = r"SF_vars(Send) /\ WF_vars(Retry)"
PROGRESS = "[]<><<Send>>_vars"

SENDER_SPEC = """
protocol Sender
var count: int = 0
var busy: bool = false
FAIR action Send
    require not busy
    count += 1
fair action Retry
    require count >= 3
    busy := not busy
liveness Claim: count == 5 leads_to count == 6
recoverable Far: count > 1000000
"""


def write(folder: Path, module: str, fairness: str, claim: str, config: str = "") -> Path:
    definitions = f"Spec == Init /\\ [][Next]_vars /\\ {fairness}\nClaim == {claim}"
    (folder / "M.tla").write_text(f"---- MODULE M ----{module}{definitions}\n====\n")
    (folder / "M.cfg").write_text(f"SPECIFICATION Spec\nPROPERTY Claim\n{config}\n")
    return folder / "M.tla"


@pytest.fixture
def eager(monkeypatch):
    """Checks are due at once, and have all the time that they need."""
    monkeypatch.setitem(SHARES, Method.LIVENESS, Share(start=0, first=1))
    monkeypatch.setattr(early_liveness, "NEAR_END_SECONDS", 0)
    monkeypatch.setattr(early_liveness, "FIRST_STATES", 20)
    monkeypatch.setattr(early_liveness.TimeShare, "available", 1000.0)
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0)
    monkeypatch.setattr("spectrace.core.engines.python.tla._PROGRESS_SECONDS", 0)


@pytest.mark.parametrize("engine", ENGINES)
def test_an_infinite_model_yields_its_lasso(tmp_path, eager, engine):
    result = spectrace.check(write(tmp_path, SENDER, WEAK, PROGRESS), engine=engine, threads=2)
    assert (result.exit, result.property, result.exhaustive) == (13, "Claim", False)
    assert (result.trace.loop, len(result.trace)) == (3, 5)
    assert "before the search was complete" in str(result)


@pytest.mark.parametrize("engine", ENGINES)
def test_checks_do_not_change_a_search_that_holds(tmp_path, eager, engine):
    config = "CONSTRAINT Short\n\\* not_checked: property Claim"  # no behaviour in it is fair
    module = write(tmp_path, SENDER.replace("3000", "90"), STRONG, PROGRESS, config)
    early, final = (
        spectrace.check(module, engine=engine, early_liveness=is_on) for is_on in (True, False)
    )
    assert early.verdict == "holds"
    assert (early.levels, early.fired, early.cut) == (final.levels, final.fired, final.cut)


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("fairness", "options", "exit_code"),
    [
        (WEAK, {"max_states": 30}, 13),
        (WEAK, {"max_depth": 5}, 13),
        (WEAK, {"max_depth": 3}, 20),
        (WEAK, {"max_states": 30, "early_liveness": False}, 20),
        (STRONG, {"max_states": 30}, 20),  # the last states are no places to stop or to cycle
    ],
)
def test_limits(tmp_path, engine, fairness, options, exit_code):
    result = spectrace.check(write(tmp_path, SENDER, fairness, PROGRESS), engine=engine, **options)
    assert result.exit == exit_code


def test_ctrl_c_shows_a_lasso_and_ends_all_searches(tmp_path, monkeypatch):
    def interrupt(progress):
        if progress.distinct > 30:
            raise KeyboardInterrupt

    monkeypatch.setattr("spectrace.core.engines.python.tla._PROGRESS_SECONDS", 0)
    monkeypatch.setattr(early_liveness, "GRACE_SECONDS", 1000)
    module = write(tmp_path, SENDER, WEAK, PROGRESS)
    result = spectrace.check(module, engine="python", progress=interrupt, every=True)
    assert (result.exit, result.others) == (13, ())


def test_a_short_search_reports_safety_first(tmp_path):
    module = write(tmp_path, SENDER.replace("3000", "40"), WEAK, PROGRESS, "INVARIANT Short")
    assert spectrace.check(module).exit == 12


@pytest.mark.slow
def test_a_saved_search_can_be_resumed_after_its_lasso(tmp_path):
    module = write(tmp_path, SENDER, WEAK, PROGRESS, "CONSTRAINT Short")
    first = spectrace.check(module, max_states=100, save=tmp_path / "saved")
    assert first.exit == 13 and "--resume" in str(first)
    resumed = spectrace.check(module, resume=tmp_path / "saved")
    assert (resumed.exit, resumed.distinct_states) == (13, 5997)


@pytest.mark.parametrize(
    "claim", ['<>(TLCGet("queue") = 7)', r"\A n \in 0..sent : <>(sent > n)", "<>(1 \\div sent = 7)"]
)
def test_what_needs_the_whole_search_is_left_to_it(tmp_path, claim):
    module = write(tmp_path, SENDER, "TRUE", claim)
    assert spectrace.check(module, max_states=30).exit == 20
    assert spectrace.simulate(module, traces=2, engine="python").exit == 0


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(("fair", "exit_code"), [("fair", 13), ("strongly fair", 20)])
def test_an_infinite_spec(tmp_path, eager, fair, exit_code):
    (tmp_path / "sender.spec").write_text(SENDER_SPEC.replace("FAIR", fair))
    result = spectrace.check(tmp_path / "sender.spec", max_states=None if exit_code == 13 else 40)
    assert result.exit == exit_code
    listed = [entry.subject for entry in result.not_checked]
    assert result.property == "Claim" if exit_code == 13 else listed == ["Claim", "Far"]


@pytest.mark.parametrize("engine", WALK_ENGINES)
def test_walks(tmp_path, engine):
    options = {"traces": 5, "depth": 20, "seed": 1, "engine": engine}
    failed = spectrace.simulate(write(tmp_path, SENDER, WEAK, PROGRESS), **options)
    assert (failed.exit, failed.trace.loop, len(failed.trace)) == (13, 3, 5)
    assert "3 steps, then a cycle of 2 steps" in str(failed)
    passed = spectrace.simulate(write(tmp_path, SENDER, STRONG, PROGRESS), **options)
    assert (passed.exit, passed.steps) == (0, failed.steps)
    assert "Claim: no lasso in 5 walks" in str(passed) and "not checked: Claim" not in str(passed)


@pytest.mark.slow
@pytest.mark.parametrize("options", [{"engine": "python"}, {}, {"swarm": True, "threads": 2}])
def test_endless_walks_are_paused_for_their_lasso(tmp_path, eager, options):
    module = write(tmp_path, SENDER, WEAK, PROGRESS)
    assert spectrace.simulate(module, traces=10**12, seed=1, **options).exit == 13


@pytest.mark.slow
def test_pauses_do_not_change_the_walks(tmp_path, monkeypatch):
    module = write(tmp_path, SENDER, STRONG, PROGRESS)
    monkeypatch.setattr(tla_liveness, "LEAST_SECONDS", 0.1)
    results = []
    for is_due in (False, True):
        monkeypatch.setattr(tla_liveness.WalkLiveness, "is_due", lambda _, due=is_due: due)
        results.append(spectrace.simulate(module, traces=9000, depth=8, seed=1))
    plain, paused = results
    assert (paused.exit, paused.walks, paused.result.fired) == (0, 9000, plain.result.fired)


@pytest.mark.parametrize(
    ("flags", "exit_code"),
    [
        ([], 13),
        (["-lncheck", "seq"], 13),
        (["-lncheck", "final"], 12),
        (["-simulate", "num=5", "-depth", "20", "-seed", "1"], 13),
    ],
)
@pytest.mark.slow
def test_the_command_line_of_tlc(tmp_path, eager, monkeypatch, flags, exit_code):
    monkeypatch.setattr(
        "spectrace.core.checking.tla.search.TRIAL_SECONDS", 1000
    )  # it reports each state
    module = write(tmp_path, SENDER.replace("3000", "60"), WEAK, PROGRESS, "INVARIANT Short")
    result = spectrace.tlc([*flags, str(module)])
    assert result.exit == exit_code
    assert ("Back to state 4" in str(result)) == (exit_code == 13)


def draw_model(rng: random.Random, folder: Path) -> Path:
    """Two processes with a counter each, and a shared one."""

    def condition(own: str) -> str:
        return f"{rng.choice([own, 'y'])} {rng.choice(['=', '#', '#', '<='])} {rng.randrange(3)}"

    def update(old: str) -> str:
        return rng.choice([old, f"({old} + 1) % 3", f"({old} + 1) % 4", "0", "y"])

    lines = [
        "\nEXTENDS Naturals, TLC\nCONSTANT P\nVARIABLES x, y, last\nvars == <<x, y, last>>",
        r"Init == x = [p \in P |-> 0] /\ y \in 0..1 /\ last = 0",
        "Swaps == Permutations(P)\nShown == <<x, y>>\nSmall == y < 3",
    ]
    conditions = []
    for name in "ABC":
        lines.append(
            f"{name}(p) == {condition('x[p]')} /\\ x' = [x EXCEPT ![p] = {update('@')}] "
            f"/\\ y' = {update('y')} /\\ last' = y % 2"
        )
        if kind := rng.choice(["", "WF", "WF", "SF", "SF"]):
            conditions.append(f"(\\A p \\in P : {kind}_<<x, y>>({name}(p)))")
    lines.append("Next == \\E p \\in P : A(p) \\/ B(p) \\/ C(p)\n")
    first, second = condition("x[p]"), condition("x[p]")
    forms = [f"<>({first})", f"[]<>({first})", f"<>[]({first})", f"{first} ~> {second}"]
    claim = rng.choice([*forms, "[]<><<A(p)>>_<<x, y>>", "WF_<<x, y>>(B(p))"])
    config = ["CONSTANT P = {a, b}", "CHECK_DEADLOCK FALSE"]
    config += [
        c for c in ("SYMMETRY Swaps", "VIEW Shown", "CONSTRAINT Small") if rng.random() < 0.3
    ]
    fairness = " /\\ ".join(conditions) or "TRUE"
    return write(folder, "\n".join(lines), fairness, f"\\A p \\in P : {claim}", "\n".join(config))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 24, in_ci=10), ids=str)
def test_every_early_lasso_is_a_violation_for_the_whole_search(tmp_path, seeds):
    tally: Counter[tuple[str, str]] = Counter()
    for seed in seeds:
        rng = random.Random(seed)
        module = draw_model(rng, tmp_path)
        whole = spectrace.check(module, engine="python")
        is_native = seed % 6 == 0
        limit = rng.choice(
            [
                {"max_states": rng.randrange(whole.distinct_states)},
                {"max_depth": rng.randint(0, whole.depth)},
            ]
        )
        part = spectrace.check(module, engine="compiled" if is_native else "python", **limit)
        engine = "native" if is_native else "python"
        walks = spectrace.simulate(module, traces=4, depth=12, seed=seed, engine=engine)
        assert part.exit in (20, whole.exit or 20), seed
        assert walks.exit in (0, whole.exit), seed
        tally.update([(whole.verdict, part.verdict), (whole.verdict, walks.verdict)])
    assert tally["violated", "violated"] and tally["holds", "unknown"]
