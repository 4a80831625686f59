"""The cases of steps, by which guided walks are steered."""

from __future__ import annotations

from itertools import product

import spectrace
from spectrace.drivers.models.cases import find_case
from spectrace.drivers.models.opening import open_driven
from spectrace.testing import Driver, action

VERSIONS = """protocol versions
var major: 0..4 = 2
var minor: 0..4 = 2
var note: 0..2 = 0
action Offer(a: 0..4, b: 0..4, text: 0..2)
    if (a, b) > (major, minor)
        note := text
"""
PARTIAL = """protocol partial
var items: seq[0..1, 2] = []
var head: 0..1 = 0
action Push(x: 0..1)
    require len(items) < 2
    items := items + [x]
action Pop
    if len(items) > 0
        let rest = items[1:]
        head := items[0]
        items := rest
"""


def test_steps_share_a_case_if_their_values_are_related_alike(tmp_path):
    file = tmp_path / "versions.spec"
    file.write_text(VERSIONS)
    spec = open_driven(file, native=False)
    (start,) = spec.table.initial()
    cases = {}
    for number, _ in spec.table.expand(start):
        label = spec.make_label(number)
        arguments = tuple(argument.value for argument in label.values.values())
        cases.setdefault(find_case(spec, start, label), set()).add(arguments)
    around_two = [(0, 1), (2,), (3, 4)]
    ranges = product(around_two, around_two, [(0,), (1, 2)])
    assert set(map(frozenset, cases.values())) == {frozenset(product(*x)) for x in ranges}


def test_a_branch_that_is_not_taken_may_be_undefined(tmp_path):
    file = tmp_path / "partial.spec"
    file.write_text(PARTIAL)

    class Queue(Driver, spec=file):
        items = ()

        @action
        def Push(self, x):
            self.items += (x,)

        @action
        def Pop(self):
            self.items = self.items[1:]

        def observe(self):
            return {"items": self.items}

    result = spectrace.drive(Queue, steps=100, max_transitions=0, saved=False)
    assert result.verdict == "accept" and result.phases["guided"] >= 400


def test_a_case_has_the_comparisons_of_a_loop_up_to_its_break(tmp_path):
    file = tmp_path / "search.spec"
    file.write_text("""protocol search
var found: bool = false
action Seek(x: 0..4)
    for i in 0..2
        if i == x
            break
        found := false
""")
    spec = open_driven(file, native=False)
    (start,) = spec.table.initial()
    cases = {}
    for number, _ in spec.table.expand(start):
        label = spec.make_label(number)
        (argument,) = label.values.values()
        cases.setdefault(find_case(spec, start, label), []).append(argument.value)
    assert sorted(map(sorted, cases.values())) == [[0], [1], [2], [3, 4]]
