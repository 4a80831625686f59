"""A spec without an initial state: no command crashes, and none makes a vacuous claim."""

from __future__ import annotations

import pytest
import z3

import spectrace

SPEC = """protocol p
sort N
process N
    var x: 0..5 in {1} where x > 3
    action A
        x := 1
invariant I: true
instance i: N = 2
"""


@pytest.fixture
def spec(tmp_path):
    path = tmp_path / "p.spec"
    path.write_text(SPEC)
    return path


@pytest.mark.verdict
@pytest.mark.parametrize(
    "command",
    [
        "check --reduce",
        "prove",
        "prove --method k-induction",
        "prove --method bmc",
        "prove --unbounded",
        "prove --find-lemmas",
    ],
)
def test_the_verdict_is_unknown_as_in_check(cli, spec, command):
    outcome = cli(*command.split(), spec, "--json")
    assert (outcome.code, outcome.json["verdict"], outcome.json["message"]) == (
        20,
        "unknown",
        "there is no initial state",
    )


@pytest.mark.parametrize(
    ("module", "flags"),
    [("induction", ["--instance-only"]), ("unbounded.induction", ["--unbounded"])],
)
def test_a_proof_goes_on_if_the_solver_cannot_tell(cli, spec, monkeypatch, module, flags):
    from spectrace.proofs.smt.timeouts import check

    first = [z3.unknown]  # the first call of the solver asks for an initial state
    monkeypatch.setattr(
        f"spectrace.proofs.smt.{module}.check",
        lambda *a, **k: first.pop() if first else check(*a, **k),
    )
    spec.write_text(SPEC.replace("x > 3", "x > 0"))
    assert cli("prove", spec, "--jobs", 1, *flags).code == 0 and not first


@pytest.mark.parametrize("step", ["...", "N1: A"])
def test_a_scenario_is_unknown(cli, spec, step):
    outcome = cli("scenario", spec, step)
    assert outcome.code == 20 and "unknown: there is no initial state" in outcome.out


def test_weaken_refuses_it(cli, spec):
    outcome = cli("weaken", spec)
    assert outcome.code == 1 and "has no initial state" in outcome.err


@pytest.mark.parametrize("form", ["html", "svg", "dot"])
def test_the_state_graph_says_why_it_is_empty(spec, form):
    assert "there is no initial state" in spectrace.graph(spec).draw(form)


@pytest.mark.parametrize("engine", ["native", "python"])
def test_simulate(spec, engine):
    simulation = spectrace.simulate(spec, engine=engine)
    assert simulation.exit == 20 and "there is no initial state" in str(simulation)
