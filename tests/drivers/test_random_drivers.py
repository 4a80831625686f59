"""Random specs: the steps are those of the reference, right code passes, and planted bugs fail."""

import asyncio
import os
import random
from collections import Counter

import pytest
from fuzz.focus import draw_focus
from fuzz.generator import generate
from fuzz.product import Workspace
from judgements import verdict_despite
from oracle import graph, verdicts
from oracle.refinement import Refinement
from reference_code import BACKGROUND_FAULTS, Reference, freeze, make_blind_driver, make_driver
from tiers import chunks

import spectrace
from spectrace.core.models.opening import make_table
from spectrace.core.models.spec.presenter import present_instance
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.testing import DriverError

pytestmark = pytest.mark.verdict
MAX_TRANSITIONS = 600
FAST = {"saved": False, "steps": 100}


def draw_spec(seed, folder):
    """A file with its instance; None if the language refuses it."""
    rng = random.Random(seed)
    workspace = Workspace(folder / str(seed))
    rendered = generate(rng, draw_focus(rng), workspace).render(frozenset())
    try:
        path = workspace.write(rendered)
        return path, spectrace.bind(path)
    except spectrace.SpecErrors, spectrace.BindError:
        return None


def compare_steps(instance, reference, states):
    system = make_table(present_instance(instance))
    for state in states:
        found = Counter()
        for number, target in system.expand(system.key(state)):
            step = system.make_step(number, {})
            sent = frozenset(Counter(step.sent).items())
            after = freeze(system.state(target))
            beyond = system.labels[number].beyond
            found[step.action.name, step.arguments, step.received, sent, after, beyond] += 1
        wanted = Counter()
        for step, after in reference.steps(state):
            sent = set(step.sent) if instance.network == "set" else step.sent
            sent = frozenset(Counter(sent).items())
            beyond = not reference.is_inside(after)
            wanted[step.action, step.binders, step.received, sent, freeze(after), beyond] += 1
        assert found == wanted


def plant_bug(rng, reference, transitions):
    """A bug in one transition that no other outcome explains, with its distance."""
    for distance, state, step, after in rng.sample(transitions, len(transitions)):
        label = reference.label(step, state)
        if sum(reference.label(s, state) == label for s, _ in reference.steps(state)) > 1:
            continue
        if step.kind == "byzantine" and reference.instance.network == "set":
            continue
        if step.sent and rng.random() < 0.5:
            return distance, (state, step, "silence")
        if any(state[name] != after[name] for name in reference.visible):
            return distance, (state, step, "forget")
    return None


def check_background_fault(rng, reference, transitions):
    """An exception that no step raises is found, and shrunk to a shortest way to it."""
    distance, state, step, _ = rng.choice(transitions)
    if step.kind == "byzantine" and reference.instance.network == "set":
        return
    fault = rng.choice(list(BACKGROUND_FAULTS))
    result = spectrace.drive(make_driver(reference, True, bug=(state, step, fault)), **FAST)
    assert result.verdict == "reject", (fault, result)
    assert ("never awaited" if fault == "no await" else "planted") in result.failure.text
    assert len(result.trace) > distance and "did not fail again" not in str(result), (fault, result)


def check_silent_faults(rng, reference, transitions):
    """Comparing nothing, calls that never finish and a time limit give no plain ACCEPT."""
    how = rng.choice(["empty", "unknown", "at the start"])
    try:
        blind = spectrace.drive(make_blind_driver(reference, how, rng.randrange(3)), **FAST)
        assert blind.verdict == "inconclusive" and not blind.transitions_taken, (how, blind)
    except DriverError as error:
        assert "nothing was checked" in error.text

    class Endless(make_driver(reference, True)):
        async def perform(self, given):
            super().perform(given)
            await asyncio.Event().wait()

    endless = spectrace.drive(Endless, **FAST)
    if any(step.kind != "byzantine" for _, _, step, _ in transitions):
        assert any("has finished" in warning for warning in endless.warnings), endless

    hurried = spectrace.drive(make_driver(reference, True), time_limit=1e-9, depth=2, **FAST)
    is_little = 2 * hurried.transitions_taken < len(transitions)
    verdict = verdict_despite(hurried, "property *")  # the limit also ends their evaluation
    assert verdict == ("inconclusive" if is_little else "accept"), hurried


def is_unsafe(path):
    """Does the oracle find a safety property false? The code follows the spec, so `drive` may too."""
    spec = verdicts.load(path)
    whole = graph.Graph(spec, MAX_TRANSITIONS + 10_000, deadlock=False, use_view=False)
    abstract = (x for x in spec.abstract if x.top.path.stem not in spec.skipped)
    return bool(whole.failures) or not all(Refinement(whole, x).is_safe() for x in abstract)


def check_instance(path, instance, rng):
    """Returns whether the instance was small enough, and free of evaluation errors."""
    try:
        reference = Reference(instance)
        transitions = reference.transitions(MAX_TRANSITIONS)
    except EvaluationError, NoInitialValue:
        return False
    if not transitions:
        return False
    compare_steps(instance, reference, {freeze(t[1]): t[1] for t in transitions}.values())
    assert len(spectrace.state_space(instance).graph().edges) == len(transitions)

    def drive(*args, **options):
        driver = make_driver(reference, *args, **options)
        return spectrace.drive(driver, seed=rng.randrange(100), **FAST)

    right = drive(True)
    changing = {n for _, before, _, after in transitions for n in before if before[n] != after[n]}
    expected = "violated" if is_unsafe(path) else "accept"
    allowed = {expected, "accept"}  # a run that leaves transitions out may miss the violation
    # A random spec may have a property that no driver can check.
    assert verdict_despite(right, "property *") in allowed, right
    assert right.transitions == len(transitions)
    labels = Counter((freeze(t[1]), reference.label(t[2], t[1])) for t in transitions)
    is_determined = max(labels.values()) == 1 and instance.bound is None
    if is_determined and not any("not tried" in warning for warning in right.warnings):
        assert verdict_despite(right, "property *") == expected, right
        assert right.exhaustive and right.transitions_taken == len(transitions), right
        assert set(right.compared) - set(right.unchanged) == changing & set(reference.visible)
        assert right.compared_steps == right.steps
        check_background_fault(rng, reference, transitions)
        check_silent_faults(rng, reference, transitions)

    guided = spectrace.drive(make_driver(reference, True), saved=False, steps=30, max_transitions=0)
    assert verdict_despite(guided, "property *") in allowed and "guided" in guided.phases, guided

    unfair = [a.name for a in instance.actions if a.kind == "action" and not a.fair]
    free = drive(False, outputs=rng.sample(unfair, min(len(unfair), rng.randrange(3))))
    assert free.verdict != "reject", free

    if is_determined and (planted := plant_bug(rng, reference, transitions)):
        distance, bug = planted
        wrong = drive(True, bug=bug)
        assert wrong.verdict == "reject", (bug, wrong)
        assert distance + 1 <= len(wrong.trace) <= distance + 2 or len(reference.initial) > 1
        lines = wrong.scenario.splitlines()[1:]
        assert spectrace.scenario(path, lines, instance.name).verdict == "possible", wrong
    return True


def list_seeds(chunk, size=8):
    if seeds := os.environ.get("SPECTRACE_DRIVE_SEEDS"):
        return range(*map(int, seeds.split(":")))
    return range(chunk * size, chunk * size + size)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(24))
def test_random_specs(chunk, tmp_path):
    checked = 0
    seeds = list_seeds(chunk, size=4)
    for seed in [*seeds, *(10**9 + x for x in seeds)]:  # further ones, if few specs were usable
        print("seed", seed)
        if (seed in seeds or checked < 3) and (drawn := draw_spec(seed, tmp_path)):
            checked += check_instance(*drawn, random.Random(seed))
    assert checked >= 3


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "name", ["alternating_bit", "raft", "byzantine_generals", "chandy_lamport", "lease_lock", "zab"]
)
def test_native_steps_are_those_of_the_reference(name):
    instance = spectrace.bind(name)
    reference = Reference(instance)
    rng = random.Random(name)
    states = [reference.initial[-1]]
    for _ in range(30):
        inside = [after for _, after in reference.steps(states[-1]) if reference.is_inside(after)]
        states.append(rng.choice(inside or reference.initial))
    compare_steps(instance, reference, states)
