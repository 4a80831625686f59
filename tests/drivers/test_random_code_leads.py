"""`--code-leads` on random specs, with the reference interpreter as the code and as the judge."""

import random
from contextlib import suppress
from itertools import islice, pairwise, product

import pytest
from called import REPO
from reference_code import Reference
from test_random_drivers import MAX_TRANSITIONS, draw_spec, list_seeds
from tiers import chunks

import spectrace
from spectrace.core.interface.machine import ModelError
from spectrace.core.interface.search import Trace
from spectrace.core.models.search import search_breadth_first
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.drivers.leading.guards import read_as
from spectrace.drivers.models.opening import open_driven, open_observed
from spectrace.testing import Driver

pytestmark = pytest.mark.verdict
FORMS = [
    ("not {0}", "~{0}"),
    ("{0} and {1}", r"{0} /\ {1}"),
    ("{0} or {1}", r"{0} \/ {1}"),
    ("{0} implies {1}", "{0} => {1}"),
    ("{1} if {0} else {2}", "IF {0} THEN {1} ELSE {2}"),
    ("forall {n}: bool. {n} or {0}", r"\A {n} \in BOOLEAN: {n} \/ {0}"),
    ("exists {n}: bool. {n} and {0}", r"\E {n} \in BOOLEAN: {n} /\ {0}"),
]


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


def compare_cached_guards(spec, states):
    """The values that `split_guards` and `used` name determine what a process can do."""
    model = open_observed(spec)
    results = {}
    for state, (position, action) in product(states, enumerate(spec.machine.actions)):
        identities, own = model.split_guards(position) if action.kind == "action" else ([], ())
        for me in identities:
            used = set()
            enabled = model.list_enabled(position, state, (), me, used)
            found = [[x.value for x in each.arguments.values()] for each in enabled]
            names = tuple(sorted(used))
            key = names, read_as(me, names, own, state)
            assert results.setdefault((position, me, key), found) == found, action.name


def compare_parts(spec, states, rng):
    """A property implies its observed part, whose compiled form agrees with the interpreter."""
    model = open_observed(spec)
    for number, prop in enumerate(spec.machine.properties):
        hidden = frozenset(name for name in model.property_reads[number] if rng.random() < 0.4)
        part = model.find_part(number, hidden)
        assert not part.reads & hidden
        for before, state in pairwise(states):
            with suppress(ModelError):
                holds = part.property.holds(before, state, 2)
                assert not part.compiled or part.compiled(before, state) == holds
                assert holds or not prop.holds(before, state, 2), prop.name


def draw_formula(rng, hidden, depth):
    """A formula in both languages. It has each of the `hidden` variables at most once."""
    if not depth:
        name = hidden.pop() if hidden and rng.random() < 0.4 else rng.choice("ab")
        return name, name
    forms = rng.choice(FORMS)
    parts = [draw_formula(rng, hidden, rng.randrange(depth)) for _ in range(3)]
    return [f"({x.format(*texts, n=f'n{depth}')})" for x, texts in zip(forms, zip(*parts))]


@pytest.mark.slow
@pytest.mark.parametrize("file", ["flags.spec", "Flags.tla"])
def test_a_part_is_false_exactly_if_the_property_is_for_all_hidden_values(file, tmp_path):
    formulas = {f"P{n}": draw_formula(random.Random(n), list("xyz"), 4) for n in range(80)}
    lines = ["protocol flags", *(f"var {x}: bool in {{true, false}}" for x in "abxyz")]
    lines += ["action Flip", "    a := not a"]
    lines += [f"invariant {name}: {text}" for name, (text, _) in formulas.items()]
    (tmp_path / "flags.spec").write_text("\n".join(lines))
    lines = [
        "---- MODULE Flags ----",
        "VARIABLES a, b, x, y, z",
        "Next == UNCHANGED <<a, b, x, y, z>>",
    ]
    lines += ["Init == " + " /\\ ".join(f"{x} = TRUE" for x in "abxyz")]
    lines += [f"{name} == {text}" for name, (_, text) in formulas.items()]
    (tmp_path / "Flags.tla").write_text("\n".join([*lines, "===="]))
    (tmp_path / "Flags.cfg").write_text(f"INIT Init NEXT Next INVARIANT {' '.join(formulas)}")
    spec = open_driven(tmp_path / file, native=False)
    model = open_observed(spec)
    truths = [model.read("a", x) for x in (False, True)]
    for number, prop in enumerate(spec.machine.properties):
        observed = model.find_part(number, frozenset("xyz"))
        part = observed.property
        conjuncts = [x.property for x in model.split_part(observed)]
        for a, b in product(truths, truths):
            states = [dict(zip("abxyz", (a, b, *rest))) for rest in product(truths, repeat=3)]
            may_hold = any(prop.holds(None, state, 1) for state in states)
            assert part.holds(None, states[0], 1) == may_hold, formulas[prop.name]
            assert all(x.holds(None, states[0], 1) for x in conjuncts) == may_hold
            if not may_hold:
                assert model.explain(part, Trace(model.presenter.export_state(states[0])))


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
    result = spectrace.drive(Jumping, steps=24, **options)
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
        except EvaluationError, NoInitialValue:
            continue
        if transitions:
            rng = random.Random(seed)
            states = [after for *_, after in rng.choices(transitions, k=15)]
            spec = open_driven(drawn[1], native=False)
            compare_guards(spec, states, rng)
            compare_cached_guards(spec, states)
            compare_parts(spec, states, rng)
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
