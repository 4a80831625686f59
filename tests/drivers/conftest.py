"""A small spec in both languages, and drivers for it that tests vary."""

import pytest

import spectrace
from spectrace.testing import Driver, action

SHELF = """protocol shelf
record Stock(count: 0..2, open: bool)
var stock: map 0..1 -> Stock = {i: Stock(0, false) for i in 0..1}
var rooms: 0..2 = 2
action Put(i: 0..1)
    require stock[i].count < 2
    stock[i].count += 1
action Empty(i: 0..1)
    require stock[i].count > 0
    stock[i].count := 0
action Look
    require stock[0].count == 2
"""

SHELF_TLA = """---- MODULE Shelf ----
EXTENDS Integers
VARIABLES stock, rooms
Init == stock = [i \\in 0..1 |-> [count |-> 0, open |-> FALSE]] /\\ rooms = 2
Put(i) == stock[i].count < 2 /\\ stock' = [stock EXCEPT ![i].count = @ + 1] /\\ UNCHANGED rooms
Empty(i) == stock[i].count > 0 /\\ stock' = [stock EXCEPT ![i].count = 0] /\\ UNCHANGED rooms
Look == stock[0].count = 2 /\\ UNCHANGED <<stock, rooms>>
Next == Look \\/ \\E i \\in 0..1: Put(i) \\/ Empty(i)
====
"""


class Shelf(Driver):
    skip = ("Look",)

    def setup(self):
        self.counts = [0, 0]
        self.steps = 0

    @action
    def Put(self, i):
        self.counts[i] += 1
        self.steps += 1
        return self.after_put(i)

    @action
    def Empty(self, i):
        self.counts[i] = 0
        self.steps += 1

    def after_put(self, i):
        pass

    def observe(self):
        return {"stock": {i: {"count": n, "open": False} for i, n in enumerate(self.counts)}}


@pytest.fixture(scope="session")
def shelves(tmp_path_factory):
    """The driver for each language."""
    folder = tmp_path_factory.mktemp("shelf")
    (folder / "shelf.spec").write_text(SHELF)
    (folder / "Shelf.tla").write_text(SHELF_TLA)
    (folder / "Shelf.cfg").write_text("INIT Init\nNEXT Next\n")
    specs = {"spec": spectrace.bind(folder / "shelf.spec"), "tla": folder / "Shelf.tla"}
    return {name: type("Shelf", (Shelf,), {}, spec=spec) for name, spec in specs.items()}


@pytest.fixture
def drive_shelf(shelves):
    """`drive_shelf(members, **options)` drives a subclass with these members."""

    def drive(members, language="spec", **options):
        driver = type("Shelf", (shelves[language],), members)
        return spectrace.drive(driver, **{"saved": False, "steps": 60, **options})

    return drive
