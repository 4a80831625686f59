"""Refinements: the native engine agrees with the reference interpreter, and the step that it
reports really violates the refinement.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from endless import is_fair
from refinement_specs import (
    load,
    pair,
)
from shipped import load as shipped
from tiers import long

from spectrace import Verdict, check, explore
from spectrace.core.base.source import Source
from spectrace.core.report.named_values import strip_names
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.refinement import (
    find_broken_fairness,
    find_fairness_violation,
    find_violation,
    is_abstract_step,
    map_state,
)
from spectrace.core.spec.typed.instance import Instance


def agree(instance: Instance, **options: bool) -> bool:
    """Asserts that the engines agree; returns whether the refinement is violated."""
    (r,) = instance.refinements
    expected = find_violation(instance, r)
    unfair = expected is None and find_fairness_violation(instance, r) is not None
    result = explore(instance, **options)  # type: ignore[arg-type]
    assert (result.verdict is Verdict.VIOLATED) == (expected is not None or unfair)
    result.trace = None if result.trace is None else strip_names(result.trace)
    if unfair:
        assert (
            result.property == r.name and result.trace is not None and result.trace.loop is not None
        )
        cycle = result.trace.states[result.trace.loop :]
        assert (
            cycle[0] == cycle[-1]
            and is_fair(instance, result.trace, cycle)
            and find_broken_fairness(instance, r, cycle)
        )
    if expected is not None:
        assert result.property == r.name and result.trace is not None
        images = [map_state(instance, r, s) for s in result.trace.states]
        steps = list(zip([None, *images], images, strict=False))
        assert [is_abstract_step(r, *step) for step in steps] == [True] * (len(steps) - 1) + [False]
        assert len(result.trace.states) == len(expected)
    return expected is not None or unfair


def compare(folder: Path, numbers: range, fair: bool = False, **options: bool) -> None:
    wrong = sum(agree(load(folder, *pair(n, fair)), **options) for n in numbers)
    assert len(numbers) / 5 < wrong < len(numbers) * 4 / 5


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_random_pairs(tmp_path: Path) -> None:
    compare(tmp_path, range(20))
    compare(tmp_path, range(10), fair=True)


@pytest.mark.slow
@pytest.mark.parametrize("fair", [False, True])
@pytest.mark.parametrize("symmetry", [True, False])
@pytest.mark.parametrize("count", [16, long(80)])
def test_many_random_pairs(tmp_path: Path, count: int, symmetry: bool, fair: bool) -> None:
    compare(tmp_path, range(1000, 1000 + count), fair, symmetry=symmetry)


STEPS = """
protocol steps
var x: 0..4 = 0
action Up
    require x < 4
    x += {by}
terminal: x == 4
invariant Low: x < 3
refines "counter.spec"
    n = {n}
instance plain:
instance asked:
    asks counter
"""
COUNTER = "protocol counter\nvar n: 0..4 = 0\naction Up\n    require n < 4\n    n += 1\n"


@pytest.mark.parametrize(
    ("by", "n", "asked"),
    [(1, "x", "Low"), (2, "x", "counter"), (1, "0 if x < 3 else 2", "counter")],
)
def test_a_refinement_that_is_asked_for_is_reported_first(
    tmp_path: Path, by: int, n: str, asked: str
) -> None:
    """But only if no other property has a shorter counterexample."""
    (tmp_path / "counter.spec").write_text(COUNTER, encoding="utf-8")
    for name, expected in (("plain", "Low"), ("asked", asked)):
        text = STEPS.format(by=by, n=n).replace(
            "    asks counter\n" if name == "plain" else "\0", ""
        )
        instance = bind(load_model(Source(str(tmp_path / "steps.spec"), text)), name)
        for engine in ("native", "python"):
            assert explore(instance, engine=engine).property == expected  # type: ignore[arg-type]


@pytest.mark.parametrize("engine", ["native", "python"])
def test_a_mapping_that_never_changes_is_a_warning(tmp_path: Path, engine) -> None:
    (tmp_path / "counter.spec").write_text(COUNTER, encoding="utf-8")
    text = STEPS.format(by=1, n="0").replace("x < 3", "x < 5")
    instance = bind(load_model(Source(str(tmp_path / "steps.spec"), text)), "asked")
    result = explore(instance, engine=engine)
    assert result.verdict is Verdict.HOLDS
    assert result.warnings == [
        "refinement counter holds vacuously: no step changes the abstract state"
    ]


def test_an_undefined_mapping_is_an_evaluation_error(tmp_path: Path) -> None:
    (tmp_path / "counter.spec").write_text(COUNTER, encoding="utf-8")
    text = STEPS.format(by=1, n="x + 3").replace("x < 3", "x < 5")
    instance = bind(load_model(Source(str(tmp_path / "steps.spec"), text)), "asked")
    for engine in ("native", "python"):
        result = explore(instance, engine=engine)  # type: ignore[arg-type]
        assert (
            result.verdict is Verdict.SPEC_FAULT
            and result.trace is not None
            and len(result.trace) == 2
        )
        assert result.message.startswith("counter: ") and str(result.place).endswith(
            "steps.spec:10"
        )


@pytest.mark.slow(drafts=True)
def test_every_wrong_mapping_of_two_phase_commit_is_found() -> None:
    """Each variable of atomic commit is mapped to the managers in a certain state."""
    source = shipped("two_phase_commit").source
    states = ["working", "prepared", "committed", "aborted"]
    text = re.sub(r"^refines .*\n(    .*\n)*", "", source.text, flags=re.M)
    right = {name: name for name in states[1:]}
    wrong = [right | {name: other} for name in right for other in states if other != name]
    for mapping in (right, *wrong):
        lines = [
            f"    {name} = {{r for r in RM if rm_state[r] == {state}}}"
            for name, state in mapping.items()
        ]
        refines = "\n".join(
            [
                "refines atomic_commit",
                *lines,
                "    stopped = {}",
                "instance here: RM = 2, asks atomic_commit",
                "",
            ]
        )
        instance = bind(load_model(Source(source.name, text + refines)), "here")
        assert (find_violation(instance, instance.refinements[0]) is None) == (mapping is right), (
            mapping
        )


CLIMB = "protocol climb\nvar height: int = 0\nfair action Up\n    height += 1\n"
LADDER = """protocol ladder
var rung: int = 0
{fair}action Step
    require rung < 3
    rung += 1
refines climb
    height = {height}
terminal: true
instance short:
    bound rung <= 2
"""


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_a_refinement_says_what_it_has_left_out(engine: str, tmp_path: Path) -> None:
    def list_omitted(fair: str, height: str, more: str = "") -> set[str]:
        (tmp_path / "climb.spec").write_text(CLIMB)
        (tmp_path / "ladder.spec").write_text(LADDER.format(fair=fair, height=height) + more)
        result = check(tmp_path / "ladder.spec", engine=engine)
        subjects = {entry.subject for entry in result.not_checked if not entry.is_excused}
        assert result.verdict is (Verdict.UNKNOWN if subjects else Verdict.HOLDS)
        return subjects

    assert list_omitted("", "rung") == {"fairness of climb"}
    assert list_omitted("", "rung // 9") == {"fairness of climb", "climb"}
    assert list_omitted("", "rung", "instance live:\n    fair Step\n") == set()


def test_an_imported_variable_can_be_mapped(tmp_path: Path) -> None:
    abstract = "protocol line\nimport queue as q\n    Item = Bit\n    room = 1\n"
    abstract += "type Bit = 0..1\naction Join\n    q.put(1)\n"
    (tmp_path / "line.spec").write_text(abstract)
    for item, verdict in (1, Verdict.HOLDS), (0, Verdict.VIOLATED):
        text = "protocol seat\nvar taken: bool = false\naction Sit\n    taken := true\n"
        text += f"refines line\n    q.items = [{item}] if taken else []\n"
        (tmp_path / "seat.spec").write_text(text)
        assert check(tmp_path / "seat.spec", engine="python").verdict is verdict
