"""`refines`: where the abstract spec is found, and what its names stand for.

Errors are tested in diagnostics/refinement*.spec.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.refinement import map_state
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.instance import BoundRefinement

SEAT = """
protocol seat
sort Guest
param places: int
enum Light = off, on
record Sign(light: Light, last: Guest?)
var seated: set[Guest, places] = {}
var sign: Sign = Sign(off, none)
ghost served: set[Guest] = {}
action Sit(g: Guest)
    require len(seated) < places
    seated += {g}
    sign := Sign(on, g)
    served += {g}
"""


def bind_refinement(folder: Path, text: str, **files: str) -> BoundRefinement:
    """The refinement of the only instance of a spec, with other specs beside it."""
    for name, other in {"seat": SEAT, **files}.items():
        (folder / f"{name}.spec").write_text(other, encoding="utf-8")
    instance = bind(load_model(Source(str(folder / "here.spec"), text + "\ninstance one: n = 2\n")))
    (refinement,) = instance.refinements
    (start,) = initial_states(instance)
    assert set(map_state(instance, refinement, start)) == set(refinement.abstract.vars)
    return refinement


@pytest.mark.parametrize(
    "kind", ["enum Person = ann, bob", "type Person = 1..n", "type Person = 0..1"]
)
def test_a_sort_can_be_mapped_to_an_enum_or_range(tmp_path: Path, kind: str) -> None:
    r = bind_refinement(
        tmp_path,
        f"""
param n: int
{kind}
enum Mode = on, busy
var in_: set[Person] = {{}}
var mode: Mode = busy
refines seat
    Guest = Person
    places = n
    seated = in_
    sign = Sign(on if mode == on else off, none)
""",
    )
    assert not isinstance(r.abstract.actions[0].params[0][1], types.Sort)
    assert r.abstract.sizes == {"Guest": 2, "places": 2}
    assert list(r.abstract.vars) == ["seated", "sign"]


def test_equal_names_are_mapped_implicitly(tmp_path: Path) -> None:
    bind_refinement(
        tmp_path,
        """
type Guest = 0..1
param n: int
param places: int = 1
enum Light = off, on
record Sign(light: Light, last: Guest?)
def seated: set[Guest] = {}
var sign: Sign = Sign(off, none)
refines "seat.spec"
""",
    )


def test_an_abstract_parameter_can_be_an_enum(tmp_path: Path) -> None:
    tie = (
        "protocol tie\nenum By = name, age\nparam by: By\nvar old: bool = by == age\n"
        "action Turn\n    old := not old\n"
    )
    r = bind_refinement(
        tmp_path, "param n: int\nvar old: bool = true\nrefines tie\n    by = age\n", tie=tie
    )
    assert r.abstract.sizes == {"by": "age"}


def test_a_record_of_the_same_name_with_other_fields(tmp_path: Path) -> None:
    bind_refinement(
        tmp_path,
        """
type Guest = 0..n
param n: int
record Sign(level: 0..3)
var mine: Sign = Sign(2)
refines seat
    places = 1
    seated = {}
    sign = Sign(on, none) if mine == Sign(3) else Sign(light = off, last = none)
""",
    )


def test_errors_of_both_specs_are_reported_together(tmp_path: Path) -> None:
    (tmp_path / "inner.spec").write_text("protocol inner\nvar x: bool = 3\n", encoding="utf-8")
    with pytest.raises(SpecErrors) as raised:
        load_model(
            Source(str(tmp_path / "here.spec"), "protocol here\nvar y: bool = 4\nrefines inner\n")
        )
    assert [(Path(d.source.name).name, d.span.line) for d in raised.value.diagnostics] == [
        ("here.spec", 2),
        ("inner.spec", 2),
    ]


def test_a_cycle_of_refinements_is_an_error(tmp_path: Path) -> None:
    for name, other in (("a", "b"), ("b", "a")):
        (tmp_path / f"{name}.spec").write_text(
            f"protocol {name}\nvar x: bool = true\nrefines {other}\n", encoding="utf-8"
        )
    with pytest.raises(SpecErrors, match="`a` refines itself, through `b`"):
        load_model(Source(str(tmp_path / "a.spec"), (tmp_path / "a.spec").read_text()))


def test_names_of_the_abstract_spec_do_not_leak(tmp_path: Path) -> None:
    (tmp_path / "seat.spec").write_text(SEAT, encoding="utf-8")
    head = "protocol here\nsort Guest\nvar x: bool = true\ninvariant I: off == off\n"
    lines = "refines seat\n    places = 1\n    seated = {}\n    sign = Sign(off, none)\n"
    with pytest.raises(SpecErrors, match="unknown name `off`"):
        load_model(Source(str(tmp_path / "here.spec"), head + lines))


def test_refines_can_be_used_as_a_name() -> None:
    text = """
protocol refines
enum Kind = refines, other
sort Node
record R(refines: Kind)
var r: R = R(refines)
action Turn(asks: bool)
    let next = refines if r.refines == other else other
    r.refines := next
process Node
    var step: bool = false
    action refines
        step := not step
invariant refines_: r.refines == other or
    refines == r.refines
instance refines: Node = 1
"""
    model = load_model(Source("refines.spec", text))
    assert (
        model.name == "refines" and list(model.instances) == ["refines"] and not model.refinements
    )
