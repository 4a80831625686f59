"""The instance against which a trace or a history is checked."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.itf import ItfValidation

LARGE_MESSAGE = """protocol large
{network}
message Big(x: {type}, y: 0..9){capacity}
message Small
var done: bool = false
action Send
    send Big(1, 2)
    send Small
    done := true
"""


@pytest.mark.parametrize("network", ["", "network set capacity 3"])
@pytest.mark.parametrize("capacity", ["", " capacity 2"])
@pytest.mark.parametrize("field_type", ["0..49", "0..999", "int"])
def test_a_trace_has_the_network_variables_of_check(
    tmp_path: Path, network: str, capacity: str, field_type: str
) -> None:
    text = LARGE_MESSAGE.format(network=network, capacity=capacity, type=field_type)
    model = load_model(Source("large.spec", text))
    trace = tmp_path / "trace.itf.json"
    variables = bind(model).vars
    initial = {name: {"#set": []} for name in variables} | {"done": False}
    trace.write_text(json.dumps({"states": [initial, {"done": True}]}))
    validation = ItfValidation(model, Log(str(trace)), None)
    assert validation.instance.vars.keys() == variables.keys()
    assert validation.run().verdict == "accept"
