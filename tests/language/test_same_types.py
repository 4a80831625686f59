"""Enums and records of one name in two specs are matched by name, or refused with a location."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import check_both, write

import spectrace
from spectrace.core.base.errors import AssumptionFails, BindError, SpecErrors

ABSTRACT_TYPES = """
enum Color = red, amber, green
record Lamp(color: Color, level: 0..2)
record Off(reason: bool, color: Color)
type State = Lamp or Off
"""
REORDERED_TYPES = """
enum Color = green, red, amber
record Lamp(level: 0..2, color: Color)
record Off(color: Color, reason: bool)
type State = Off or Lamp
"""
LAMP = "Lamp(color = {c}, level = 1)"
# a type, and a value of it that depends on the color {c}
SHAPES = [
    ("Color", "{c}"),
    ("Color?", "{c}"),
    ("Lamp", LAMP),
    ("State", f"Off(color = red, reason = true) if {{c}} == amber else {LAMP}"),
    (
        "(bool, set[Color], seq[Lamp, 2])",
        f"(true, {{{{{{c}}}}}}, [{LAMP}, {LAMP.format(c='red')}])",
    ),
    ("map Color -> Color?", "{{k: k if k == {c} else none for k in Color}}"),
]


def machine(types: str, t: str, value: str, first: str, then: str) -> str:
    start = value.format(c=first)
    return f"{types}var x: {t} = {start}\naction Go\n    x := {value.format(c=then)}\n"


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(("t", "value"), SHAPES)
def test_reordered_declarations_are_matched_by_name(tmp_path: Path, t: str, value: str) -> None:
    write(tmp_path, machine(ABSTRACT_TYPES, t, value, "red", "amber"), "upper")
    same = write(tmp_path, machine(REORDERED_TYPES, t, value, "red", "amber") + "refines upper\n")
    assert check_both(same).verdict == "holds"
    # These have the positions of red and amber.
    other = write(tmp_path, machine(REORDERED_TYPES, t, value, "green", "red") + "refines upper\n")
    assert check_both(other).property == "upper"


@pytest.mark.parametrize(
    ("abstract", "concrete", "text"),
    [
        ("enum T = a, b\nvar x: T = a", "enum T = a, b, c\nvar x: T = a", "has the member `c`"),
        (
            "record T(a: bool)\nvar x: T? = none",
            "record T(b: bool)\nvar x: T? = none",
            "has the field `a`",
        ),
        (
            "record T(a: bool)\nvar x: set[T] = {}",
            "record T(a: 0..1)\nvar x: set[T] = {}",
            "the field `a`",
        ),
        ("enum T = a, b\nvar x: bag[T, 2] = {}", "enum T = b, a\nvar x: bag[T, 2] = {}", "a bag"),
        (
            "enum T = a, b\nvar x: map T -> bool = {k: true for k in T}",
            "enum T = a\nvar x: map T -> bool = {k: true for k in T}",
            "has the member `b`",
        ),
    ],
)
def test_other_differences_are_located_errors(
    tmp_path: Path, abstract: str, concrete: str, text: str
) -> None:
    write(tmp_path, abstract + "\n", "upper")
    with pytest.raises(SpecErrors, match=text) as caught:
        spectrace.load(write(tmp_path, concrete + "\nrefines upper\n    x = x\n"))
    assert [d.span.line for d in caught.value.diagnostics] == [5]


def test_maps_inside_records_need_the_same_keys(tmp_path: Path) -> None:
    text = "type K = {}\nrecord T(m: map K -> bool)\nvar x: T = T({{k: k == 1 for k in K}})\n"
    write(tmp_path, text.format("0..1"), "upper")
    with pytest.raises(BindError, match=r"this map has the keys 1\.\.2"):
        spectrace.bind(write(tmp_path, text.format("1..2") + "refines upper\n"))


@pytest.mark.parametrize(("hidden", "verdict"), [("busy", "holds"), ("idle", "spec_fault")])
def test_an_extra_member_under_a_condition(tmp_path: Path, hidden: str, verdict: str) -> None:
    write(tmp_path, "enum T = idle, done\nvar x: T = idle\naction Go\n    x := done\n", "upper")
    text = f"""
enum T = busy, done, idle
var x: T = idle
action Go
    x := busy if x == idle else done
refines upper
    x = idle if x == {hidden} else x
"""
    assert check_both(write(tmp_path, text)).verdict == verdict


def test_the_counters_of_steps_are_matched_by_name(tmp_path: Path) -> None:
    steps = "steps at\n    action {}\n        pass\n    action {}\n        pass\nterminal: true\n"
    write(tmp_path, steps.format("Lock", "Work"), "upper")
    swapped = write(tmp_path, steps.format("Work", "Lock") + "refines upper\n")
    assert check_both(swapped).property == "upper"


def test_a_parameter_is_matched_by_name(tmp_path: Path) -> None:
    write(tmp_path, "enum By = name, age\nparam by: By\nvar x: bool = by == age\n", "upper")
    text = "enum By = size, age\nparam by: By = age\nvar x: bool = true\nrefines upper\n"
    assert check_both(write(tmp_path, text), deadlock=False).verdict == "holds"


def test_a_sort_cannot_bring_a_second_record_of_one_name(tmp_path: Path) -> None:
    write(tmp_path, "sort V\nrecord T(v: V, n: bool)\nvar x: T? = none\n", "upper")
    text = "record T(a: bool)\nrefines upper\n    V = T\n    x = none\n"
    with pytest.raises(SpecErrors, match="upper has another `T`"):
        spectrace.load(write(tmp_path, text))


def test_an_imported_type_is_not_the_importers(tmp_path: Path) -> None:
    write(tmp_path, "enum T = a, b\nvar x: T = a\n", "part")
    text = "enum T = b, a\nimport part\nvar y: T = b\naction Go\n    part.x := y\n"
    with pytest.raises(SpecErrors, match=r"is of type `part\.T`, but this is of type `T`"):
        spectrace.load(write(tmp_path, text))


def test_keys_that_list_their_records_in_another_order(tmp_path: Path) -> None:
    text = """
record A(n: bool)
record B(n: bool)
type AB = A or B
type BA = B or A
var first: map AB -> bool = {k: k == A(true) for k in AB}
var second: map BA -> bool = {k: k == A(true) for k in BA}
action Copy
    second := first
invariant Kept: second[A(true)]
"""
    with pytest.raises(BindError, match="this map has the keys A or B"):
        spectrace.bind(write(tmp_path, text))


def test_an_imported_parameter_keeps_its_range(tmp_path: Path) -> None:
    write(tmp_path, "param slots: 1..3\nvar free: 0..9 = slots\n", "part")
    file = write(tmp_path, "param n: int = 2\nimport part\n    slots = n + 1\n")
    assert spectrace.bind(file).sizes == {"n": 2}
    with pytest.raises(AssumptionFails, match="param slots"):
        spectrace.bind(file, sizes={"n": 3})
