"""A refinement as a step property agrees with the reference semantics, and with `check`."""

import json
import random
from contextlib import suppress
from math import inf
from pathlib import Path

import pytest
from support import refinement_specs
from support.tiers import for_seeds

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.sizing.widening import with_lowered_refinements, with_unlimited_capacities
from spectrace.core.spec.semantics.interpreter import successors

pytestmark = pytest.mark.verdict
HEAD = """record Entry(key: 0..17, mark: bool)
var n: 0..20 in {0, 1}
var held: set[0..17] = {}
var table: map 0..17 -> 0..2 = {k: 0 for k in 0..17}
var queue: seq[Entry, 2] = []
var last_key: (0..17)? = none
var entry: Entry = Entry(0, false)
"""
# Some of them have evaluation errors, which make an abstract step impossible.
STATEMENTS = [
    "require n < 9", "require k not in held", "require table[k] == 0", "require queue[0].mark",
    "n += k", "n -= k", "n := k", "n += 1", "held += {k}", "held -= {k}", "held := {}",
    "table[k] += 1", "table[k] := 0", "table[n] := 1", "last_key := k", "last_key := none",
    "queue += [Entry(k, n > 0)]", "queue := queue[1:]", "queue := queue + queue",
    "entry.key := k", "entry := Entry(k, true)", "let old# = n\nn := old# // 2",
    "choose x# in held where x# != k\nheld -= {x#}", "choose b# in bool\nentry.mark := b#",
    "if k in held\n    held -= {k}\nelse\n    require n < 5\n    n += 2",
    "if n > 1\n    choose y# in {0, 1}\n    n := y#", "if n == 1\n    held += {k}",
    "for h# in held\n    table[h#] := 2",
    "for i# in range(3)\n    if i# in held\n        break\n    require n < 7\n    n += 1",
]  # fmt: skip


def write_actions(bodies: list[list[str]]) -> str:
    text = ""
    for i, body in enumerate(bodies):
        lines = "\n".join(x.replace("#", str(j)) for j, x in enumerate(body)).splitlines()
        text += f"action A{i}(k: 0..17)\n" + "".join(f"    {line}\n" for line in lines)
    return text


def compare_steps(bodies: list[list[str]], others: list[list[str]], folder: Path) -> set[bool]:
    """Judges steps of all these actions as steps of the first ones. Returns the answers."""
    concrete = f"protocol concrete\n{HEAD}{write_actions(bodies + others)}refines abstract\n"
    abstract = f"protocol abstract\n{HEAD}{write_actions(bodies)}"
    instance = with_unlimited_capacities(refinement_specs.load(folder, concrete, abstract))
    lowered = with_lowered_refinements(instance, inf, skips_cuts=True)
    (reference,) = SpecMachine(instance).refinements
    start, step = SpecMachine(lowered).properties
    compiled = CompiledInstance(lowered).predicates[1]
    rng, answers = random.Random(concrete), set()
    state = next(SpecMachine(instance).initial_states(rng))
    assert start.holds(None, state, 1)
    for _ in range(12):
        outcomes = successors(instance, rng.choice(instance.actions), state)
        if targets := [x.state for x in outcomes if x.state is not None]:
            before, state = state, rng.choice(targets)
            answers.add(expected := reference.holds(before, state, 1))
            assert step.holds(before, state, 1) == expected, (concrete, before, state)
            assert compiled.holds(before, state, None) == expected, (concrete, before, state)
    return answers


def test_each_kind_of_statement(tmp_path):
    bodies = [[x] for x in STATEMENTS[4:]] + [["held += {k}", "table[k] += 1"], STATEMENTS[-6:]]
    assert True in compare_steps(bodies, [], tmp_path)


@for_seeds(range(3), 600)
def test_random_actions(seed, folder):
    rng = random.Random(seed)
    bodies = [rng.sample(STATEMENTS, rng.randint(1, 3)) for _ in range(3)]
    others = [[*body[1:], rng.choice(STATEMENTS)] for body in bodies]
    with suppress(SpecErrors):  # such as an assignment whose value is never read
        compare_steps(bodies, others, folder)


def write_pair(seed: int, folder: Path) -> Path:
    concrete, abstract = refinement_specs.pair(seed)
    (folder / "abstract.spec").write_text(abstract)
    (spec := folder / "concrete.spec").write_text(concrete)
    return spec


@for_seeds(range(4), 200)
def test_random_walks_and_logs_agree_with_check(seed, folder):
    spec = write_pair(seed, folder)
    checked = spectrace.check(spec, engine="python")
    walks = spectrace.simulate(spec, seed=seed, traces=10, engine="python")
    assert walks.exit in (0, checked.exit)
    if checked.verdict == "violated" and " in {0, 1}" not in spec.read_text():
        traces, expected = [checked.trace], 14
    elif checked.verdict == "holds":
        traces, expected = walks.traces[:1], 0
    else:
        return
    actions = range(spec.read_text().count("action A"))
    rules = (f"[[event]]\nwhen = \"ev == 'A{i}'\"\ndo = 'A{i}(p = p)'\n" for i in actions)
    (folder / "b.toml").write_text("instance = 'main'\n" + "".join(rules))
    for trace in (x for x in traces if x.steps):
        lines = ({"ev": x.action, "p": str(x.binders[0][1])} for x in trace.steps)
        (folder / "log").write_text("".join(json.dumps(x) + "\n" for x in lines))
        assert spectrace.validate(spec, folder / "log", folder / "b.toml").exit == expected


@pytest.mark.slow
@for_seeds(range(8), 200)
def test_random_walks_in_machine_code_agree_with_check(seed, folder):
    spec = write_pair(seed, folder)
    checked = spectrace.check(spec, engine="python")
    walks = spectrace.simulate(spec, seed=seed, traces=3000, swarm=seed % 4 == 3, threads=1)
    assert (walks.exit, walks.result.property) == (checked.exit, checked.property)
