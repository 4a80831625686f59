"""The instance against which a trace or a history is checked."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

import spectrace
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
GUARDED = """protocol guarded
sort Client
param owner: Client
var writes: 0..9 = 0
action write(process: Client, result: bool)
    require result == (process == owner)
    if result
        writes += 1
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


@pytest.mark.parametrize(
    ("results", "verdict"),
    [
        ([True, False], "accept"),
        ([False, True], "accept"),
        ([False, False], "accept"),
        ([True, True], "reject"),
    ],
)
def test_an_identity_parameter_of_an_object_is_any_identity(
    tmp_path: Path, results: list[bool], verdict: str
) -> None:
    history = tmp_path / "history.ndjson"
    lines = [
        {"client": f"c{n}", "op": "write", "result": result, "start": 2 * n, "end": 2 * n + 1}
        for n, result in enumerate(results)
    ]
    history.write_text("".join(json.dumps(line) + "\n" for line in lines))
    model = load_model(Source("guarded.spec", GUARDED))
    assert spectrace.linearizable(history, model).verdict == verdict
