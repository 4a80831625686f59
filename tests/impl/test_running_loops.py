"""A node runs an ordered loop over a log of any length, and its record is accepted."""

import pytest
from batches import BATCHES

import spectrace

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
