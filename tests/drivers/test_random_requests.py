"""Random specs with a request and late timers, served by the reference interpreter; their tours."""

import json
import random
from itertools import pairwise
from pathlib import Path

import pytest
from reference_code import Reference, freeze, make_driver
from test_random_drivers import FAST, draw_spec
from tiers import chunks

import spectrace
from spectrace.core.report.trace.states import states_from_itf
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed.ir import base_name
from spectrace.testing import request

pytestmark = pytest.mark.verdict


def check_tour(reference, transitions, path, folder):
    """The files have exactly the pairs of states between which the reference has a step."""

    def show(state):
        return freeze({name: state[name] for name in reference.visible})

    result = spectrace.drive(path, write_tour=folder)
    pairs = set()
    for file in result.files:
        states = list(map(show, states_from_itf(reference.instance, json.loads(file.read_text()))))
        pairs.update(pairwise(states))
    assert pairs == {(show(state), show(after)) for _, state, _, after in transitions}
    assert result.transitions_taken == len(transitions)


def make_server(reference, called, ending, policy, bug, triggered):
    """A driver whose request takes `called`, and is answered after `ending` at the same node."""
    names = [name for name, _ in called.params]
    others = [a for a in reference.instance.actions if a.kind == "action"]

    class Server(make_driver(reference, dictating=True)):
        late_timers = tuple({base_name(a.name) for a in others} - {called.name})

        def setup(self):
            self.running = {}  # node → its reply
            self.kept = []
            super().setup()

        @request
        def call(self, *values, reply):
            node = values[0] if "self" in names else None
            if self.try_call(node, values, reply):
                return
            if bug == "answers":
                triggered.append(bug)
                reply()
            elif policy == "refuse":
                reply.refused()
            else:
                self.kept.append((node, values, reply))

        def try_call(self, node, values, reply):
            found = [
                (step, after)
                for step, after in reference.steps(self.state)
                if (step.action, step.process) == (called.name, called.process)
                and self.has_arguments(step, values)
            ]
            if node in self.running or not found:
                return False
            self.running[node] = reply
            self.take(random.choice(found))
            if bug == "early" and node in self.running and reference.is_inside(self.state):
                triggered.append(bug)
                self.running.pop(node)()
            return True

        def has_arguments(self, step, values):
            shapes = [self.spec.find_shape(t) for _, t in called.params]
            return all(s.to_plain(x) == v for s, (_, x), v in zip(shapes, step.binders, values))

        def perform(self, given):
            super().perform(given)
            for call in self.kept[:1] if reference.is_inside(self.state) else ():
                if self.try_call(*call):
                    self.kept.remove(call)

        def take(self, found):
            super().take(found)
            step = found[0]
            if step.process != called.process:
                return
            node = reference.plain(step.chosen.get("self"))
            if step.kind in ("crash", "stop"):
                self.running.pop(node, None)
                self.kept = [call for call in self.kept if call[0] != node]
            elif step.action == ending and node in self.running:
                self.running.pop(node)()

    return Server


def check_requests(rng, reference, path):
    """Returns the number of planted bugs that have shown, all of which must be found."""
    own = [a for a in reference.instance.actions if a.process and a.kind in ("action", "handler")]
    actions = [a for a in own if a.kind == "action"]
    if not actions:
        return 0
    called = rng.choice(actions)
    ending = rng.choice([a.name for a in own if a.process == called.process])
    path.with_suffix(".run.toml").write_text(
        f'[requests.call]\naction = "{called.name}"\nprocess = "{called.process}"\n'
        f'reply = {{ step = "{ending}" }}\n'
    )
    found = 0
    for policy, bug in [("refuse", None), ("keep", None), ("refuse", "early"), ("", "answers")]:
        triggered = []
        driver = make_server(reference, called, ending, policy, bug, triggered)
        result = spectrace.drive(driver, shrink=False, **FAST)
        assert (result.verdict == "reject") == bool(triggered), f"{path} {policy} {bug}\n{result}"
        found += bool(triggered)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_random_specs(chunk, tmp_path):
    found = count_found_bugs(range(10 * chunk, 10 * chunk + 10), tmp_path)
    assert found or chunk  # the chunk that always runs has specs in which the bugs show


def test_a_random_spec(tmp_path):
    assert count_found_bugs([0], tmp_path)


def count_found_bugs(seeds, tmp_path):
    found = 0
    for seed in seeds:
        if not (drawn := draw_spec(seed, tmp_path)):
            continue
        path, instance = drawn
        try:
            reference = Reference(instance)
            transitions = reference.transitions(200)
        except EvaluationError, NoInitialValue:
            continue
        if transitions:
            check_tour(reference, transitions, path, tmp_path / "tour")
            found += check_requests(random.Random(seed), reference, Path(path))
    return found
