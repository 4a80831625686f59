"""Random specs give the results of the reference, in every text and every mode."""

import random
from contextlib import suppress

import pytest

import spectrace
from fuzz import constructs, pairs, scenarios
from fuzz.atoms import draw_atoms
from fuzz.cases import Case
from fuzz.composed.specs import Composer
from fuzz.expressions import Style
from fuzz.focus import FEATURES, FOCUSES
from fuzz.generator import generate
from fuzz.product import Workspace
from fuzz.protocols import Protocol
from fuzz.shrinking import shrink
from fuzz.survey import TooLarge
from fuzz.tree import REWRITES, Line
from fuzz.trials import Trial
from spectrace.core.engines.native.run import Exploration

QUICK_SEEDS = range(5)
SLOW_SEEDS = range(100, 124)
MAX_DRAFTS = 3000
TEMPORAL_FOCUSES = [focus for focus in FOCUSES if focus.name in ("liveness", "refinement")]
ITEMS_OF_MODES = {"view", '"view"', '"hide"'}  # the modes of these names add them to the instance
SCENARIO_WORDS = """
    scenario acts anything choosing condition crashes forges network_fault receives source stops
    target who GAP "scenario" "impossible" "expect" "Byzantine" "choosing" "crashes" "duplicates"
    "good" "loses" "receives" "restarts" "sends" "stops" "the"
"""
SCENARIO_SYNTAX = set(SCENARIO_WORDS.split())


def run_seed(seed, folder):
    """The reports of all trials.  Asserts that there is no finding."""
    case = Case(seed, folder / str(seed))
    reports = [case.run(trial) for trial in case.trials]
    for report in reports:
        hint = f"python tests/run_fuzzer.py --seeds {seed}:{seed + 1} writes a small spec for this"
        assert not report.kind, f"{report.trial}\n{report.detail}\n{hint}"
    return reports


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", QUICK_SEEDS)
def test_a_random_spec(seed, tmp_path):
    assert any(report.features for report in run_seed(seed, tmp_path))


@pytest.mark.verdict
def test_a_seed_always_gives_the_same_case(tmp_path):
    first, second = (Case(1, tmp_path / name) for name in "ab")
    assert first.trials == second.trials
    assert first.spec.render(frozenset(REWRITES)) == second.spec.render(frozenset(REWRITES))


@pytest.mark.verdict
@pytest.mark.slow
def test_a_lost_state_is_found_and_shrunk(tmp_path, monkeypatch):
    run = Exploration.run

    def lose_a_state(*arguments, **options):
        result = run(*arguments, **options)
        result.distinct_states -= 1
        return result

    monkeypatch.setattr(Exploration, "run", lose_a_state)
    monkeypatch.setattr("fuzz.shrinking.MAX_ATTEMPTS", 12)
    case = Case(1, tmp_path)
    failure = case.run(
        Trial("check", frozenset(["no deadlock"]), frozenset(), frozenset(["renamed"]), 0)
    )
    assert failure.kind == "count of states"
    shrunk = shrink(case, failure, case.run)
    assert (shrunk.kind, shrunk.trial.flips) == (failure.kind, frozenset())
    assert len(shrunk.texts["call1/main.spec"]) < len(failure.texts["call1/main.spec"])


@pytest.mark.verdict
@pytest.mark.slow
def test_random_specs_cover_most_pairs(tmp_path):
    covered = set()
    for seed in SLOW_SEEDS:
        for report in run_seed(seed, tmp_path):
            covered |= pairs.pairs_of(report.features)
    possible = pairs.possible_pairs()
    assert covered <= possible
    assert len(covered) > len(possible) / 2, "\n".join(pairs.report(covered))


@pytest.mark.long(reason="it measures the fuzzer, which needs hundreds of specs")
def test_all_listed_constructs_are_really_drawn(tmp_path):
    """Properties come from whole cases, the rest from drafts of protocols, which are cheaper."""
    syntax = constructs.DRAWN_SYNTAX - ITEMS_OF_MODES
    operators = set(constructs.DRAWN_OPERATORS)
    workspace = Workspace(tmp_path)
    for seed in range(MAX_DRAFTS):
        if not syntax and not operators:
            break
        rng = random.Random(seed)
        if seed % 6 == 0 and syntax - SCENARIO_SYNTAX:
            spec = generate(rng, rng.choice(TEMPORAL_FOCUSES), workspace)
        elif seed % 2:
            spec = Composer(rng).compose()
        else:
            spec = draw_draft(rng, Style(frozenset(rng.sample(FEATURES, 3))))
        text = spec.render(frozenset(x for x in REWRITES if rng.random() < 0.3) - spec.forbidden)
        new_syntax = syntax & constructs.syntax_in(text.text)
        with suppress(spectrace.SpecErrors, spectrace.BindError):
            if operators or new_syntax:  # only a spec that loads counts
                operators -= constructs.operators_in(spectrace.load(workspace.write(text)))
                syntax -= new_syntax
        if syntax & SCENARIO_SYNTAX:
            syntax -= draw_scenario_syntax(rng, workspace)
    assert (syntax, operators) == (set(), set())


def draw_draft(rng, style):
    """A protocol whose conditions are properties as they are, without a survey."""
    protocol = Protocol(rng, "liveness", style)
    atoms = draw_atoms(protocol)
    protocol.spec.properties = [Line(f"reachable R{i}: {x.text}") for i, x in enumerate(atoms)]
    return protocol.spec


def draw_scenario_syntax(rng, workspace):
    """The constructs in some scenarios of a small protocol with messages and faults."""
    style = Style(frozenset(["faults", "guarded handlers"]), small=True)
    text = Protocol(rng, "scenarios", style).spec.render(frozenset())
    try:
        survey = workspace.survey(text)
    except spectrace.SpecErrors, spectrace.BindError, TooLarge:
        return set()
    for i in range(10):
        body = [f"    {line}" for line in scenarios.draw_lines(rng, survey, "true") or ["..."]]
        text = text.with_declarations(f"impossible scenario s{i}", *body)
    return constructs.syntax_in(text.text)
