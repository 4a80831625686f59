"""Random specs give the results of the reference, in every text and every mode."""

import random
from contextlib import suppress

import pytest

import spectrace
from fuzz import constructs, pairs, scenarios
from fuzz.atoms import draw_atoms
from fuzz.cases import Case
from fuzz.product import Workspace
from fuzz.protocols import Protocol
from fuzz.shrinking import shrink
from fuzz.survey import TooLarge
from fuzz.tree import REWRITES, Line
from fuzz.trials import Trial
from spectrace.checker.engines.native.run import Exploration

QUICK_SEEDS = (0, 1, 2, 4, 5)  # the spec of 3 is one that must be refused
SLOW_SEEDS = range(100, 140)
MAX_DRAFTS = 3000
ITEMS_OF_MODES = {"view", '"view"', '"hide"'}  # the modes of these names add them to the instance
SCENARIO_WORDS = {
    *("scenario", "acts", "anything", "choosing", "condition", "crashes", "forges", "network_fault"),
    *("receives", "source", "stops", "target", "who", "GAP", '"scenario"', '"impossible"', '"expect"'),
    *('"Byzantine"', '"choosing"', '"crashes"', '"duplicates"', '"good"', '"loses"', '"receives"'),
    *('"restarts"', '"sends"', '"stops"', '"the"'),
}


def run_seed(seed, folder):
    """The reports of all trials.  Asserts that there is no finding."""
    case = Case(seed, folder / str(seed))
    reports = [case.run(trial) for trial in case.trials]
    for report in reports:
        hint = f"python tests/run_fuzzer.py --seeds {seed}:{seed + 1} writes a small spec for this"
        assert not report.kind, f"{report.trial}\n{report.detail}\n{hint}"
    return reports


@pytest.mark.parametrize("seed", QUICK_SEEDS)
def test_a_random_spec(seed, tmp_path):
    assert any(report.features for report in run_seed(seed, tmp_path))


def test_a_seed_always_gives_the_same_case(tmp_path):
    first, second = (Case(1, tmp_path / name) for name in "ab")
    assert first.trials == second.trials
    assert first.spec.render(frozenset(REWRITES)) == second.spec.render(frozenset(REWRITES))


def test_a_lost_state_is_found_and_shrunk(tmp_path, monkeypatch):
    run = Exploration.run

    def lose_a_state(*arguments, **options):
        result = run(*arguments, **options)
        result.distinct_states -= 1
        return result

    monkeypatch.setattr(Exploration, "run", lose_a_state)
    monkeypatch.setattr("fuzz.shrinking.MAX_ATTEMPTS", 12)
    case = Case(1, tmp_path)
    failure = case.run(Trial("check", frozenset(["no deadlock"]), frozenset(), frozenset(["renamed"]), 0))
    assert failure.kind == "count of states"
    shrunk = shrink(case, failure, case.run)
    assert (shrunk.kind, shrunk.trial.flips) == (failure.kind, frozenset())
    assert len(shrunk.texts["call1/main.spec"]) < len(failure.texts["call1/main.spec"])


@pytest.mark.slow
def test_random_specs_cover_most_pairs(tmp_path):
    covered = set()
    for seed in SLOW_SEEDS:
        for report in run_seed(seed, tmp_path):
            covered |= pairs.pairs_of(report.features)
    possible = pairs.possible_pairs()
    assert covered <= possible
    assert len(covered) > len(possible) / 2, "\n".join(pairs.report(covered))


@pytest.mark.slow
def test_all_listed_constructs_are_really_drawn(tmp_path):
    """Most come from whole cases.  The rare ones come from drafts of protocols, which are cheaper."""
    syntax = constructs.DRAWN_SYNTAX - ITEMS_OF_MODES
    operators = set(constructs.DRAWN_OPERATORS)
    workspace = Workspace(tmp_path / "drafts")
    for seed in range(MAX_DRAFTS):
        if not syntax and not operators:
            print(f"all were drawn after {seed} specs")
            break
        rng = random.Random(seed)
        whole = bool(syntax - SCENARIO_WORDS) and seed % 4 == 0
        spec = Case(seed, tmp_path / str(seed)).spec if whole else draft(rng)
        text = spec.render(frozenset(x for x in REWRITES if rng.random() < 0.3) - spec.forbidden)
        with suppress(spectrace.SpecErrors, spectrace.BindError, TooLarge):
            operators -= constructs.operators_in(spectrace.load(workspace.write(text)))
            syntax -= constructs.syntax_in(text.text)
            if syntax & SCENARIO_WORDS and spec.faults:
                lines = scenarios.draw_lines(rng, workspace.survey(text), "true")
                body = [f"    {line}" for line in lines or ["..."]]
                syntax -= constructs.syntax_in(text.with_declarations("impossible scenario s", *body).text)
    assert (syntax, operators) == (set(), set())


def draft(rng):
    protocol = Protocol(rng, fair=True)
    protocol.spec.properties = [Line(f"reachable R{i}: {x.text}") for i, x in enumerate(draw_atoms(protocol))]
    return protocol.spec
