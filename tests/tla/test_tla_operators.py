"""Each built-in operator, on random operands: machine code, the reference evaluator and TLC agree."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator
from itertools import pairwise, product
from pathlib import Path
from random import Random

import pytest
from exports import tlc
from test_tla_machine_code import expand as expand_state
from test_tla_machine_code import explore
from tiers import long
from tla_text import STANDARD, module_text, value_of

from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.library.tlc import fingerprint
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import walk
from spectrace.core.tla.semantics.values import Function, ModelValue, Value, boolean, make_function

TABLE = tomllib.loads((Path(__file__).parents[2] / "benchmarks/tla/operators.toml").read_text())
NAMES = list(TABLE["operands"])
IN_PYTHON = re.compile("TLCModelValue")
ODD_VALUES = r"""<<
    0, -3, 2, TRUE, "", "ab", m1, t_1, {}, {m1, 1}, {"a"}, {{}, {1}}, {<<1>>}, <<>>, <<"a", 1>>,
    <<0, -1>>, <<m1, 2>>, <<<<1>>, <<>>>>, (m1 :> 1), (0 :> m1), [a |-> 1], [node |-> {}],
    ("WF_a" :> 1), ("1" :> FALSE @@ "a_" :> {}), ("a b" :> 1), [node |-> {}, edge |-> 1],
    [node |-> {1, 2}, edge |-> {<<1, 2, 1>>, <<2>>}], [node |-> {1}, edge |-> {}, a |-> 1],
    [node |-> {1, m1}, edge |-> {m1}], [num |-> 0, den |-> 0], [num |-> 2, den |-> -2]
>>"""


def draw_operands(random: Random) -> dict[str, Value]:
    def some(items):
        chance = random.random()
        return frozenset(item for item in items if random.random() < chance)

    def numbers(most):
        return tuple(random.choices(range(3), k=random.randint(0, most)))

    nodes = frozenset(random.sample(range(4), random.choice([0, 1, 2, 3, 3])))
    pairs = list(product(sorted(nodes), repeat=2))
    stray = [(0, 3)] * (random.random() < 0.1)
    related = some(pairs)
    limit = random.choice([2**30, 2**31 - 4, -(2**30), 3 - 2**31, random.getrandbits(30) + 2**29])
    return {
        "n": random.randint(-1, 3),
        "big": limit + random.randint(-3, 3),
        "k": random.randint(0, 3),
        "w": "".join(random.choices('aab "\\\n\té', k=random.randrange(12))),
        "S": nodes,
        "T": some(range(4)),
        "s": numbers(5),
        "t": numbers(2),
        "f": make_function({node: random.randrange(4) for node in nodes}),
        "B": make_function({key: random.randint(1, 3) for key in numbers(3)}),
        "C": make_function({key: random.randint(1, 3) for key in numbers(5)}),
        "R": make_function({pair: boolean(pair in related) for pair in pairs}),
        "G": Function(node=nodes, edge=some(random.sample(pairs, len(nodes)) + stray)),
        "U": Function(node=nodes, edge=some(map(frozenset, pairs[:6] + stray))),
        "q": Function(num=random.randint(-4, 4), den=random.randint(1, 8)),
    }


def load_calls(module: str):
    calls = [call.strip() for call in TABLE["calls"][module].split(";")]
    cases = " [] ".join(f"call = {index} -> ({call})" for index, call in enumerate(calls))
    variables = ["call", *NAMES]
    lines = [f"VARIABLES {', '.join(variables)}"]
    lines.append("Init == " + " /\\ ".join(f"{name} = 0" for name in variables))
    lines.append(f"Next == call' = <<CASE {cases}>> /\\ UNCHANGED <<{', '.join(NAMES)}>>")
    text = module_text("\n".join(lines), f"{STANDARD}, {module}")
    return calls, load("Test.tla", text=text, config_text="INIT Init NEXT Next")


def compare_calls(module: str, draws: int, is_optimised: bool = False) -> Iterator[str]:
    """Yields equations for what machine code has computed from operands of the usual kinds."""
    calls, loaded = load_calls(module)
    evaluator = Evaluator(loaded.model)
    exploration = TlaExploration(loaded.model, evaluator, tuning=Tuning(busy_runs=0))
    exploration.run(Limits(max_depth=0))
    machine = exploration.machine
    if is_optimised:
        machine.optimise()
    odd_values = value_of(ODD_VALUES)
    random = Random(draws)
    samples = [draw_operands(random) for _ in range(4 * draws)]
    for index, call in enumerate(calls):
        term = loaded.expression(call)
        used = sorted(name.data.name for name in term.free)
        fall_backs = 0
        for draw in range(0 if term.has_effects else draws):
            operands = dict(random.choice(samples))
            if is_odd := draw % 2:
                for name in random.choices(used, k=random.randint(1, 2)):
                    operands[name] = random.choice(odd_values)
            state = (index, *map(operands.get, NAMES))
            before = machine.fallback.evaluations + machine.fallback.expansions
            with evaluator.session(), machine.borrow() as context:
                rows = exploration.expand_row(machine.encode_row(state, 1), context)
                actual = None if rows is None else machine.decode_row(rows[0])[0][0]
                try:
                    expected = expand(evaluator.evaluate(term, state))
                except EvaluationError:
                    expected = None
            values = " ".join(f"{name} == {show(operands[name])}" for name in used)
            assert actual == expected, f"{call} with {values}"
            if actual is not None and not is_odd:
                fall_backs += machine.fallback.evaluations + machine.fallback.expansions > before
                yield f"LET {values} IN ({call}) = {show(actual)}"
        assert fall_backs <= 1 or IN_PYTHON.match(call), call  # once for a constant
    exploration.close()


@pytest.mark.verdict
@pytest.mark.parametrize("module", TABLE["calls"])
@pytest.mark.parametrize("draws", [pytest.param(50, marks=pytest.mark.slow), long(600)])
def test_machine_code_has_the_values_of_the_reference(module: str, draws: int) -> None:
    assert list(compare_calls(module, draws, draws > 100)) or module == "Randomization"


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("module", ["Integers", "Sequences", "TLC", "Bitwise"])
def test_numbers_and_strings(module: str) -> None:
    assert list(compare_calls(module, 20))


def draw_value(random: Random, depth: int) -> Value:
    if depth == 0 or random.random() < 0.2:
        texts = random.choices(["b", "ab", "a", "B", "aaaaaaaaaz", "aaaaaaaaab", "t_2"], k=2)
        atoms = [*texts, *map(ModelValue, texts), "", '"', -1, 1, 2, 2**31 - 1]
        return random.choice([*atoms, boolean(True), boolean(False)])
    items = [draw_value(random, depth - 1) for _ in range(random.randrange(5))]
    return random.choice([frozenset(items), tuple(items), make_function(dict(pairwise(items)))])


@pytest.mark.slow
def test_fingerprints_do_not_depend_on_the_engine() -> None:
    module = module_text("VARIABLE x Init == x = 0 Next == x' = TLCFP(x)", "TLCExt")
    with explore(module, "INIT Init NEXT Next", limits=Limits(max_depth=0)) as (exploration, _):
        machine, random = exploration.machine, Random(0)
        for value in [*(draw_value(random, 3) for _ in range(1000)), "é"]:
            assert not machine.fallback.evaluations
            (row,) = expand_state(exploration, (value,))
            assert machine.decode_row(row) == (fingerprint(value),), show(value)


@pytest.mark.slow
def test_machine_code_has_the_values_of_tlc(tmp_path: Path) -> None:
    """Only for the standard modules: the TLC of the tests has no others."""
    modules = ["Integers", "Sequences", "TLC", "Bags"]
    equations = [each for module in modules for each in compare_calls(module, 16, True)]
    # TLC cannot parse the least number, nor this one anything but ASCII.
    lines = [f"ASSUME {each}" for each in equations if each.isascii() and str(2**31) not in each]
    module = tmp_path / "Test.tla"
    module.write_text(module_text("\n".join(lines), ", ".join(modules)))
    module.with_suffix(".cfg").write_text("")
    assert len(lines) > 300
    assert "No error has been found" in tlc.printed(module)


@pytest.mark.slow
def test_every_operator_has_a_call() -> None:
    omitted = TABLE["omitted"].split()
    used = {term.data for term in walk(load_calls(name)[1].model.next for name in TABLE["calls"])}
    for module in builtins.MODULES.difference(omitted):
        for name, operator in builtins.defined_in(module).items():
            assert operator.key in used or name in omitted
