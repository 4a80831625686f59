"""TLC agrees on every feature of the language.

Together, the specs in `features/` and the engines' corner cases must use every syntax node and
every operator.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from construct_specs import SPECS
from judgements import judgement
from test_tla import agree, compare, run_tlc
from tlc import jar

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.report.export import export
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.language.parsing.parse import parse
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators import TABLE

TEXTS = {
    p.stem: p.read_text(encoding="utf-8")
    for p in sorted((Path(__file__).parent / "features").glob("*.spec"))
} | SPECS
LARGE = "Byzantine processes on a set network"  # over a million states with three processes
TEXTS[LARGE] = TEXTS[LARGE].replace("P = 3", "P = 2")
INSTANCES = [
    (name, i) for name, text in TEXTS.items() for i in load_model(Source(name, text)).instances
]
BASES = {s.Node, s.Decl, s.Item, s.TypeExpr, s.Stmt, s.Expr}
# `import` makes the first two, and the checking of statements the others.
NOT_PARSED = {s.Argument, s.ArgumentDecl, s.ForReceivers, s.Finally, s.Computed, s.Default}
# Scenarios, and declarations of what is not checked, have no counterpart in TLA+.
NOT_EXPORTED = {s.ScenarioDecl, s.Event, s.Who, s.NotCheckedItem}
# operators that only the lowering generates
GENERATED = {"endless", "in_set", "fits", "inject", "is", "project"}


def walk(node: Any) -> Iterator[Any]:
    """Yields a node and all its descendants."""
    yield node
    if dataclasses.is_dataclass(node) and not isinstance(node, type):
        children = [getattr(node, field.name) for field in dataclasses.fields(node)]
    elif isinstance(node, dict):
        children = list(node.values())
    elif isinstance(node, list | tuple):
        children = list(node)
    else:
        children = []
    for child in children:
        yield from walk(child)


@pytest.mark.slow
def test_every_node_of_the_syntax_is_used() -> None:
    node_types = {c for c in vars(s).values() if isinstance(c, type) and issubclass(c, s.Node)}
    used = {type(x) for text in TEXTS.values() for x in walk(parse(Source("features", text)))}
    assert node_types - used == BASES | NOT_PARSED | NOT_EXPORTED


def test_a_loop_grows_only_with_its_iterations() -> None:
    text = TEXTS["sends_in_loops"] + "instance ten: Node = 10\n"
    module = export(bind(load_model(Source("loops", text)), "ten"))[0]
    assert module.count('"Count"') < 30


def test_omitted_scenarios_are_mentioned() -> None:
    text = TEXTS["constant"] + "scenario nothing_happens\n    expect true\n"
    model = load_model(Source("constant", text))
    assert (
        "omitted: the scenario nothing_happens"
        in export(bind(model, next(iter(model.instances))))[0]
    )


@pytest.mark.slow
def test_every_operator_is_used() -> None:
    used = {
        x.op
        for text in TEXTS.values()
        for x in walk(load_model(Source("features", text)))
        if isinstance(x, ir.Apply)
    }
    assert set(TABLE) - used == GENERATED


@pytest.mark.slow
def test_every_fault_and_network_is_used() -> None:
    trees = [x for text in TEXTS.values() for x in walk(parse(Source("features", text)))]
    faults = {(x.kind.name, x.target is not None) for x in trees if isinstance(x, s.FaultItem)}
    untargeted = {("loss", False), ("duplication", False)}
    assert faults >= untargeted | {
        (f, True) for f in ("crash", "stop", "byzantine", "loss", "duplication")
    }
    networks = {x.kind.name for x in trees if isinstance(x, s.NetworkDecl)}
    assert networks == {"set", "bag", "fifo", "tcp"}


@pytest.mark.slow
def test_every_feature_is_exported() -> None:
    for name, instance in INSTANCES:
        module, configuration = export(bind(load_model(Source(name, TEXTS[name])), instance))
        assert module and configuration


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("name", ["together", "waiting"])
def test_features_combine(name: str) -> None:
    model = load_model(Source(name, TEXTS[name]))
    native, reference = (
        spectrace.check(model, engine=engine, symmetry=False) for engine in ("native", "python")
    )
    # In the first instance of `together`, this property reads a hidden ghost.
    expected = ("unknown", 20, "property Kept") if name == "together" else ("holds", 0)
    assert judgement(native) == judgement(reference) == expected
    assert native.distinct_states == reference.distinct_states > 30


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(("name", "instance"), INSTANCES)
def test_tlc_agrees(name: str, instance: str, tmp_path: Path) -> None:
    jar()
    bound = bind(load_model(Source(name, TEXTS[name])), instance)
    # its numbers outgrow the first capacity, on which the module must not depend
    if name == "together":
        agree(spectrace.explore(bound), run_tlc(bound, False, tmp_path))
    elif bound.view:
        agree(spectrace.explore(bound, symmetry=False), run_tlc(bound, False, tmp_path))
    else:
        compare(bound, tmp_path)
