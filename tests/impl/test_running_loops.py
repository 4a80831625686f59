"""A node runs an ordered loop over a log of any length, and its record is accepted."""

import pytest
from batches import BATCHES

import spectrace
from spectrace.core.interface.spec import reads
from spectrace_impl.runtime.drawing import list_guard_expressions

pytestmark = pytest.mark.verdict


def test_a_long_run_sends_in_order_and_its_record_is_explained(tmp_path):
    spec, record = tmp_path / "batches.spec", tmp_path / "run.ndjson"
    spec.write_text(BATCHES)
    sizes = {"total": 100}
    result = spectrace.run(spec, explore=0, sizes=sizes, record=record)
    assert result.exit == 0, str(result)
    assert record.read_text().count("Item") >= 100
    assert spectrace.validate(spec, record, sizes=sizes).exit == 0
    spec.write_text(BATCHES.replace("Item(n) to", "Item(n + 1) to"))
    assert spectrace.validate(spec, record, sizes=sizes).exit == 14


@pytest.mark.parametrize(
    ("guard", "read"), [("require total < 5", {"total", "pace"}), ("total := total // 2", set())]
)
def test_all_of_a_loop_with_a_guard_decides_whether_its_action_is_enabled(guard, read):
    instance = spectrace.bind(f"""protocol sums
var total: 0..9 = 0
var pace: 0..2 = 1
action Add
    for i in 0..2
        {guard}
        total := total + i * pace
    pace := 2
""")
    guards = list_guard_expressions(instance.actions[0].body)
    assert set().union(*map(reads, guards)) == read
