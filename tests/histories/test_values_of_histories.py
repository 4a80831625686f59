"""Long decimals in histories, and identities that only a parameter of the object names."""

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

ONE, OTHER = "1.000000000000000001", "1.000000000000000002"
GUARDED = """protocol guarded
sort Client
param owner: Client
var writes: 0..9 = 0
action write(process: Client, result: bool)
    require result == (process == owner)
    if result
        writes += 1
"""


@pytest.mark.parametrize(
    "text",
    [
        '{"op": "put", "value": A, "start": 1, "end": 2}\n'
        '{"op": "get", "result": B, "start": 3, "end": 4}',
        "0 :invoke :put A\n0 :ok :put A\n0 :invoke :get nil\n0 :ok :get B",
        "op,value,start,end\nput,[A],1,2\nget,[B],3,4",
        "op,value,start,end\nput,{'x': -A},1,2\nget,{'x': -B},3,4",
    ],
)
def test_a_history_keeps_all_digits(text: str, tmp_path: Path) -> None:
    for read, verdict in [(ONE, "accept"), (OTHER, "reject"), ("1", "reject")]:
        (tmp_path / "history").write_text(text.replace("A", ONE).replace("B", read))
        result = spectrace.linearizable(tmp_path / "history")
        assert json.loads(json.dumps(result.data()))["verdict"] == verdict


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
