"""A driver is compared with the order in which a loop sends, and with where it stops."""

import pytest
from batches import BATCHES
from written import write

import spectrace
from spectrace.testing import Driver, action, on

pytestmark = pytest.mark.verdict


@pytest.mark.parametrize(("batch", "step", "passes"), [(2, 1, True), (2, -1, False), (3, 1, False)])
def test_the_order_and_the_end_of_a_loop_are_compared(batch, step, passes, tmp_path):
    path = tmp_path / "batches.spec"
    path.write_text(BATCHES)

    class Batches(Driver, spec=path):
        def setup(self):
            self.pending, self.next, self.last = [], 1, 0

        @action
        def Write(self):
            self.pending, self.next = [*self.pending, self.next], self.next + 1

        @action
        def Flush(self):
            for n in self.pending[:batch][::step]:
                self.network.send("Reader", {"type": "Item", "n": n})
            self.pending = self.pending[batch:]

        @on("Item")
        def deliver(self, to, message):
            self.last = message["n"]

        def observe(self):
            return {"pending": self.pending, "next": self.next, "last": self.last}

    result = spectrace.drive(Batches, saved=False, steps=100)
    assert (result.failure is None) == passes, str(result)


SCAN = """var items: seq[0..3, 3] = [1, 2, 3]
var total: 0..9 = 0
action Scan(x: 0..3)
    for n in items
{body}
    {after}
action Clear
    items, total := [], 0
invariant Small: total < 9
"""
BELOW = ["if n == 3", "    break", "require n != x"]
LEAVES = ["if n == x", "    return"]


@pytest.mark.parametrize(
    ("body", "after", "observed", "taken"),
    [
        (BELOW, "pass", ["items", "total"], {0, 3}),
        (BELOW, "require x > 0", ["items", "total"], {3}),
        (BELOW, "require x > 0", ["total"], {1, 2, 3}),
        (LEAVES, "require false", ["items", "total"], {1, 2, 3}),
        (LEAVES, "require false", ["total"], {0, 1, 2, 3}),
        (["require n > 0", "total := n"], "require total == x", ["items", "total"], {3}),
        (["require n > 0", "total := n"], "require total == x", ["total"], {0, 1, 2, 3}),
        (["require n > 0"], "require total == x", ["total"], {0}),
        (["pass"], "total := len(items)\n    require total == x", ["total"], {0, 1, 2, 3}),
    ],
    ids=[
        "a guard up to a break",
        "a guard after it",
        "unobserved items",
        "a return",
        "a return that is unknown",
        "an assignment",
        "an assignment that is unknown",
        "another variable stays known",
        "an unknown value after it",
    ],
)
def test_leading_code_gets_the_calls_that_a_loop_may_allow(tmp_path, body, after, observed, taken):
    text = SCAN.format(body="\n".join(f"        {line}" for line in body), after=after)
    calls = set()

    class Scanner(Driver, spec=write(tmp_path, text)):
        skip = ("Clear",)

        @action
        def Scan(self, x):
            calls.add(x)

        def observe(self):
            return {name: {"items": [1, 2, 3], "total": 0}[name] for name in observed}

    spectrace.drive(Scanner, code_leads=True, saved=False, steps=40, tour=False)
    assert calls == taken
