"""A driver is compared with the order in which a loop sends, and with where it stops."""

import pytest
from batches import BATCHES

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
