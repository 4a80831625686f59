"""The public functions, with their default options, on every type nested in every other.

Only the rivals are off, since the clock would decide whose counts are compared.
registers.py has the models, and computes their answers.
"""

import json

import pytest
from skips import expect_failure
from tiers import chunks

import spectrace
from fuzz.registers import COVERING_SEEDS, draw_model

pytestmark = pytest.mark.verdict


@pytest.fixture(autouse=True)
def default_environment(monkeypatch, tmp_path):
    monkeypatch.delenv("SPECTRACE_SWARM")
    monkeypatch.delenv("COLUMNS")
    monkeypatch.chdir(tmp_path)


def assert_reports(result, word):
    for report in (result, result.brief(), result.verbose(), json.dumps(result.data())):
        assert word in str(report)


@pytest.mark.mostly_slow(every=42)
@pytest.mark.parametrize("seed", chunks(100, always=COVERING_SEEDS))
@pytest.mark.parametrize("language", ["spec", "tla"])
def test_a_model_has_the_computed_states(language, seed, tmp_path):
    model = draw_model(seed, language)
    states = model.explore()
    result = spectrace.check(model.write(tmp_path))
    assert (result.verdict, result.distinct_states) == ("holds", len(states)), str(result)
    assert result.depth == states[-1].level - 1
    assert_reports(result, "holds")
    if result.engine == "native":  # a fast machine finishes some modules without compiling
        assert result.audit.sampled or result.audit.stopped_by, "the model is too small"


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(40, always=3))
@pytest.mark.parametrize("language", ["spec", "tla"])
def test_every_command_sees_a_violation(language, seed, tmp_path):
    model = draw_model(seed, language)
    model.settings = []
    model.period = 100
    file = model.write(tmp_path, alarm=15)  # the trace to it has all samples

    result = spectrace.check(file)
    assert [step.action for step in result.trace] == ["Put1", "Put2", "Put0"]
    assert_reports(result, "Quiet")
    assert "Quiet" in result.html()
    assert_reports(spectrace.simulate(file, seed=seed), "Quiet")
    assert_reports(spectrace.scenario(file, ["Put1", "Put2", "Put0"]), "Quiet")
    space = spectrace.state_space(file)
    assert len(space.successors(space.initial[0])) == 9
    spectrace.export(file, to="itf", output="trace.itf.json")
    assert "Put2" in spectrace.show("trace.itf.json").text
    if language == "spec":
        assert_reports(spectrace.validate(file, "trace.itf.json"), "Quiet")
        module, _ = spectrace.export(file, to="tla", output="exported").written
        assert len(spectrace.check(module).trace) == 3
    else:
        assert "Invariant Quiet is violated" in str(spectrace.tlc([file]))


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(40))
def test_an_inductive_invariant_is_proved(seed, tmp_path):
    model = draw_model(seed, "spec")
    try:
        result = spectrace.prove(model.write(tmp_path), unbounded=False)
    except spectrace.UnsupportedError as error:  # a large instance has no bags of collections
        assert "at such sizes it does not take a sum" in str(error)
        model.period = 30
        result = spectrace.prove(model.write(tmp_path), unbounded=False)
    assert result.verdict == "holds"


@pytest.mark.slow
@expect_failure("a large instance has no bags of collections", spectrace.UnsupportedError)
def test_an_inductive_invariant_about_bags_of_collections_is_proved(tmp_path):
    assert (
        spectrace.prove(draw_model(8, "spec").write(tmp_path), unbounded=False).verdict == "holds"
    )
