"""An object whose types or branches leave out what a history or an option gives."""

import json
from pathlib import Path
from random import Random

import pytest

from spectrace import linearizable
from spectrace.core.base.errors import UsageError

SPEC = """protocol dial
var x: 0..3 = 0
action Put(v: 0..3)
    x := v
action Get
    if x > 0
        choose result in {x}
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(SPEC)


def check(calls, **options):
    rows = [{"process": 0, "start": 2 * n, "end": 2 * n + 1, **x} for n, x in enumerate(calls)]
    Path("h.json").write_text(json.dumps(rows))
    return linearizable("h.json", **options)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(6))
def test_a_result_that_no_branch_chooses_is_listed(seed):
    values = Random(seed).sample(range(4), 2)
    calls = [x for v in values for x in ({"f": "put", "value": v}, {"f": "get", "result": v or 3})]
    result = check(calls, object="dial.spec")
    assert result.verdict == "accept"
    assert [x.subject for x in result.not_checked] == (["Get"] if 0 in values else [])


def test_an_initial_value_must_be_of_its_type():
    calls = [{"f": "get", "result": 3}]
    assert check(calls, object="dial.spec", initial=3).verdict == "accept"
    with pytest.raises(UsageError, match="--initial: 4 is not of type"):
        check([{"f": "get", "result": 4}], object="dial.spec", initial=4)
