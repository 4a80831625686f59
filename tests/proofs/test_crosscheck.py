"""The solver and the machine code agree on the states of random specs, and any disagreement is
reported.
"""

from __future__ import annotations

import json
from dataclasses import replace
from itertools import count
from typing import Any

import pytest
from agreement import instance_of
from hypothesis import HealthCheck, Phase, event, given, reject, seed, settings
from models import specs
from tiers import long
from typer.testing import CliRunner

import spectrace
from spectrace.cli import app
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import BindError
from spectrace.proofs.crosscheck import crosscheck
from spectrace.proofs.smt.bits import negation
from spectrace.proofs.smt.template import Template

pytestmark = pytest.mark.verdict
COMMON = settings(deadline=None, database=None, suppress_health_check=list(HealthCheck))


def compare(text: str) -> None:
    try:
        instance = instance_of(text)
    except BindError:
        reject()
    result = crosscheck(instance)
    event("not compared" if result.why_not else "compared")
    assert not result.disagreements, f"{result.disagreements[0]}\n\n{text}"


def test_stored_states_are_compared_with_their_identity_parameters() -> None:
    instance = instance_of(
        "protocol relay\nsort Node\nparam first: Node\nparam second: Node\n"
        "var lit: set[Node] = {}\n"
        "action Light(n: Node)\n    require n != second\n    lit += {n}\n"
        "invariant Dark: second not in lit\ninstance three: Node = 3\n"
    )
    result = crosscheck(instance)
    assert result.states and not result.disagreements


@pytest.mark.slow(drafts=True)
def test_both_engines_use_the_capacities_that_the_search_needed() -> None:
    instance = instance_of(
        "protocol burst\nnetwork bag\nmessage Ping\nsingle process Node\n    var pings: 0..18 = 0\n"
        "    action Send\n        require pings < 18\n        pings += 1\n        send Ping\n"
        "    on Ping\n        pass\ninstance one: expect holds\n"
    )
    result = crosscheck(instance)
    assert result.states == 190 and not result.disagreements


@pytest.mark.slow(drafts=True)
@settings(COMMON, max_examples=5, derandomize=True, phases=[Phase.generate])
@given(specs())
def test_random_specs(text: str) -> None:
    compare(text)


@pytest.mark.slow
@pytest.mark.parametrize("examples", [25, long(80)])
def test_many_random_specs(examples: int) -> None:
    @seed(0)
    @settings(COMMON, max_examples=examples, phases=[Phase.generate])
    @given(specs())
    def run(text: str) -> None:
        compare(text)

    run()


@pytest.mark.slow
def test_skipped_parts_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    """Three cases: no time to encode the actions, no time for the last states, no time at all."""
    instance = spectrace.bind("two_phase_commit", "three")
    rules = Template._rules_and_faults

    def late(_: Template) -> Any:
        raise TimeLimitExceeded

    monkeypatch.setattr(Template, "_rules_and_faults", property(late))
    result = crosscheck(instance)
    assert (result.left_out, result.properties, result.actions, result.disagreements) == (
        True,
        7,
        0,
        [],
    )
    assert "0 actions (the others take too long to encode) in 80 reachable states" in str(
        result.lines(instance)[0]
    )
    monkeypatch.setattr(Template, "_rules_and_faults", rules)
    monkeypatch.setattr(
        "spectrace.proofs.smt.timeouts.cap_timeout",
        lambda end, _: 1.0 if next(asked) < 20 else late(end),
    )
    asked = count()
    result = crosscheck(instance)
    assert (result.states, result.chosen) == (20, 80) and "in 20 of 80 reachable states" in str(
        result.lines(instance)[0]
    )
    monkeypatch.setattr("spectrace.proofs.crosscheck.SECONDS", 0.0)
    assert "not cross-checked: " in str(crosscheck(instance).lines(instance)[0])


def test_no_time_for_machine_code(monkeypatch: pytest.MonkeyPatch) -> None:
    """No state is found."""

    def late(*_: Any, **__: Any) -> Any:
        raise TimeLimitExceeded

    monkeypatch.setattr("spectrace.core.engines.native.codegen.compile.generate_ir", late)
    instance = replace(spectrace.bind("two_phase_commit", "three"))  # a copy has nothing cached
    result = crosscheck(instance)
    assert (result.states, result.chosen) == (0, 0)
    assert "not cross-checked: the time or memory limit" in str(result.lines(instance)[0])
    assert result.data(None)["agrees"] is None


@pytest.mark.slow
def test_agreement_is_reported() -> None:
    result = CliRunner().invoke(app, ["check", "two_phase_commit", "--crosscheck", "--json"])
    data = json.loads(result.stdout)
    assert data["crosscheck"]["agrees"] is True and data["crosscheck"]["states"] == 80
    assert (data["crosscheck"]["properties"], data["crosscheck"]["actions"]) == (7, 7)


@pytest.mark.slow(drafts=True)
def test_a_wrong_term_is_found(monkeypatch: pytest.MonkeyPatch) -> None:
    """With one property negated, the solver disagrees in every state."""
    right = Template.predicate

    def wrong(self: Template, p: Any) -> Any:
        return negation(right(self, p)) if p.name == "Consistent" else right(self, p)

    monkeypatch.setattr(Template, "predicate", wrong)
    result = CliRunner().invoke(app, ["check", "two_phase_commit", "--crosscheck", "--json"])
    data = json.loads(result.stdout)["crosscheck"]
    assert data["agrees"] is False and len(data["disagreements"]) == 80
    assert (
        data["disagreements"][0]["what"]
        == "Consistent is hit, says the solver; the native code says no"
    )
    shown = CliRunner().invoke(app, ["check", "two_phase_commit", "--crosscheck"])
    assert "ENGINES DISAGREE: 80 disagreements" in shown.stdout and "rm_state" in shown.stdout
