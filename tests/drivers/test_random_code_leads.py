"""`--code-leads` on random specs, with the reference interpreter as the code and as the judge."""

import random
from itertools import islice

import pytest
from called import REPO
from reference_code import Reference
from test_random_drivers import MAX_TRANSITIONS, draw_spec, list_seeds
from tiers import chunks

import spectrace
from spectrace.core.models.search import search_breadth_first
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.drivers.models.opening import open_driven, open_observed
from spectrace.testing import Driver


def compare_guards(spec, states, rng):
    """A whole state enables the steps of the reference, and a partial one at least those."""
    model = open_observed(spec)
    for state in states:
        steps = list(spec.machine.steps(state))
        partial = {name: value for name, value in state.items() if rng.random() < 0.6}
        for position, action in enumerate(spec.machine.actions):
            if action.kind not in ("action", "crash", "stop"):
                continue
            names = action.parameters
            own = (step.arguments[: len(names)] for step in steps if step.action is action)
            wanted = {tuple(value for _, value in arguments) for arguments in own}
            for shown in (state, partial):
                read = {n: shown[n] for n in model.list_guard_reads(position) if n in shown}
                enabled = model.list_enabled(position, read, ())
                found = {tuple(x.arguments[name].value for name in names) for x in enabled}
                assert found == wanted if shown is state else found >= wanted, action.name


def compare_verdicts(reference, states, seed):
    """The code jumps between reachable states. It is rejected at its first violation."""
    instance = reference.instance
    properties = [x for x in instance.properties if x.kind in ("invariant", "step")]
    violations = []  # for each observed state

    def is_violated(prop, before, state):
        pair = (before, state) if prop.kind == "step" else (state, None)
        try:
            return bool(pair[0]) and not evaluate(prop.expr, {}, EvaluationScope(instance, *pair))
        except EvaluationError:
            return True
        except KeyError:  # it reads the network or the faults
            unjudged.add(prop.name)

    class Jumping(Driver, spec=instance):
        state = None

        def perform(self, step):
            pass

        def observe(self):
            before = self.state
            chosen = random.choice([random.choice(states), before or states[0]])
            self.state = {name: chosen[name] for name in reference.visible}
            violations.append({x.name for x in properties if is_violated(x, before, self.state)})
            return {name: reference.plain(value) for name, value in self.state.items()}

    unjudged = set()
    options = {"code_leads": True, "seed": seed, "saved": False, "shrink": False}
    unjudged |= {x.name for x in properties if "Sent(" in repr(x.expr)}
    result = spectrace.drive(Jumping, steps=60, **options)
    if result.verdict == "reject":
        assert result.violation in violations.pop() | unjudged, result
        assert result.violation in result.draw()
    else:
        listed = {entry.subject for entry in result.not_checked}
        assert {x.name for x in properties} <= listed | set(result.properties)
    assert set().union(*violations) <= unjudged, result


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_random_specs(chunk, tmp_path):
    checked = 0
    for seed in list_seeds(chunk):
        print("seed", seed)
        drawn = draw_spec(seed, tmp_path)
        try:
            reference = drawn and Reference(drawn[1])
            transitions = reference and reference.transitions(MAX_TRANSITIONS)
        except (EvaluationError, NoInitialValue):
            continue
        if transitions:
            rng = random.Random(seed)
            states = [after for *_, after in rng.choices(transitions, k=15)]
            compare_guards(open_driven(drawn[1], native=False), states, rng)
            compare_verdicts(reference, states, seed)
            checked += 1
    assert checked >= 3


@pytest.mark.slow
@pytest.mark.parametrize("name", ["Adders", "Ballot", "Turns"])
def test_the_guards_of_tla(name):
    spec = open_driven(REPO / f"tests/released/specs/{name}.tla")
    table = spec.table
    keys = search_breadth_first(table.initial(), lambda key: [to for _, to in table.expand(key)])
    compare_guards(spec, list(map(table.state, islice(keys, 60))), random.Random(name))
