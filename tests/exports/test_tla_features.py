"""Every feature of the language, exported and run by TLC: tests check that the specs in `features/`
and the engines' corner cases together use every node of the syntax and every operator.
"""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from test_tla import agree, compare, run_tlc
from tlc import jar

import spectrace
from spectrace.base.source import Source
from spectrace.core.instantiate.bind import bind
from spectrace.core.typed import ir
from spectrace.core.typed.operators import TABLE
from spectrace.language import syntax as s
from spectrace.language.load import load_model
from spectrace.language.parse import parse
from spectrace.report.tla import export

sys.path.append(str(Path(__file__).resolve().parents[1] / "engines"))
from test_constructs import SPECS

TEXTS = {
    p.stem: p.read_text(encoding="utf-8")
    for p in sorted((Path(__file__).parent / "features").glob("*.spec"))
} | SPECS
INSTANCES = [
    (name, i) for name, text in TEXTS.items() for i in load_model(Source(name, text)).instances
]
BASES = {s.Node, s.Decl, s.Item, s.TypeExpr, s.Stmt, s.Expr}
# Scenarios have no counterpart in TLA+.
NOT_EXPORTED = {s.ScenarioDecl, s.Event, s.Who, s.Listing}
# operators that only the lowering generates
GENERATED = {"endless", "in_set", "fits", "inject", "is", "project"}


def parts(x: Any) -> Iterator[Any]:
    """A node and all its descendants."""
    yield x
    inside = x.values() if isinstance(x, dict) else x if isinstance(x, list | tuple) else ()
    if dataclasses.is_dataclass(x) and not isinstance(x, type):
        inside = [getattr(x, f.name) for f in dataclasses.fields(x)]
    for y in inside:
        yield from parts(y)


def test_every_node_of_the_syntax_is_there() -> None:
    every = {c for c in vars(s).values() if isinstance(c, type) and issubclass(c, s.Node)}
    used = {type(x) for text in TEXTS.values() for x in parts(parse(Source("features", text)))}
    assert every - used == BASES | NOT_EXPORTED


def test_omitted_scenarios_are_mentioned() -> None:
    text = TEXTS["constant"] + "scenario nothing_happens\n    expect true\n"
    model = load_model(Source("constant", text))
    assert (
        "omitted: the scenario nothing_happens"
        in export(bind(model, next(iter(model.instances))))[0]
    )


def test_every_operator_is_there() -> None:
    used = {
        x.op
        for text in TEXTS.values()
        for x in parts(load_model(Source("features", text)))
        if isinstance(x, ir.Apply)
    }
    assert set(TABLE) - used == GENERATED


def test_every_fault_and_network_is_there() -> None:
    trees = [x for text in TEXTS.values() for x in parts(parse(Source("features", text)))]
    faults = {(x.kind.name, x.target is not None) for x in trees if isinstance(x, s.FaultItem)}
    on_all = {("loss", False), ("duplication", False)}
    assert faults >= on_all | {
        (f, True) for f in ("crash", "stop", "byzantine", "loss", "duplication")
    }
    assert {x.kind.name for x in trees if isinstance(x, s.NetworkDecl)} == {"set", "bag", "fifo"}


def test_every_feature_is_exported() -> None:
    for name, instance in INSTANCES:
        module, configuration = export(bind(load_model(Source(name, TEXTS[name])), instance))
        assert module and configuration


@pytest.mark.parametrize("name", ["together", "waiting"])
def test_features_go_together(name: str) -> None:
    model = load_model(Source(name, TEXTS[name]))
    native, slow = (
        spectrace.check(model, engine=engine, symmetry=False) for engine in ("native", "python")
    )
    assert (
        native.verdict == slow.verdict == "holds"
        and native.distinct_states == slow.distinct_states > 30
    )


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
