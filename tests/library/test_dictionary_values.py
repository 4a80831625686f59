"""Logs, records, drivers, clients and other tools all read and write a dictionary as one."""

import json
import random
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.models.plain.scalars import ConversionError
from spectrace.core.report.display import Display
from spectrace.core.report.named_values import strip_names
from spectrace.core.report.trace import JsonEncoder, states_from_itf, to_itf
from spectrace.core.report.trace.values import ItfCodec
from spectrace.core.spec.typed.values import get_entries
from spectrace.drivers.models.spec_shapes import TypedShape
from spectrace_impl.records.values import JsonDecoder, NotAValue
from spectrace_impl.requests.values import ValueConverter
from spectrace_impl.runtime.records.encode import Encoders
from spectrace_impl.runtime.simulation.callers import Caller

SPEC = """protocol store
sort Node
type Sizes = dict[int, int?]
var sizes: Sizes = {}
var flags: dict[bool, dict[Node, 0..1]] = {}
var pairs: dict[(Node, int), bool] = {}
action Put(n: Node, k: 0..1)
    sizes[10 * k] := none
    flags[true] := {n: k}
    pairs[(n, k)] := true
action Drop
    for k in list(sizes)
        del sizes[k]
invariant Few: len(sizes) < 2
instance one: Node = 1
"""
BINDING = """instance = "one"
[[event]]
when = "event == 'put'"
do = "Put"
args = { k = "k" }
after = { sizes = "sizes" }
[[event]]
when = "event == 'drop'"
do = "Drop"
after = { sizes = "sizes" }
"""


@pytest.fixture(scope="module")
def instance():
    return spectrace.bind(SPEC)


@pytest.fixture(scope="module")
def trace():
    return strip_names(spectrace.check(SPEC, engine="python", audit=False).trace)


def as_json(data):
    return json.loads(json.dumps(data))


def test_itf_has_a_map(instance, trace):
    data = as_json(to_itf(instance, trace))
    assert data["#meta"]["varTypes"]["flags"] == "Bool -> (Str -> Int)"
    assert data["states"][0]["sizes"] == {"#map": []}
    assert states_from_itf(instance, data) == trace.states
    exported = {"items__": {"#set": [{"#tup": [7, 1]}]}}
    assert get_entries(ItfCodec(instance).decode(instance.vars["sizes"].type, exported)) == {7: 1}


def test_what_is_written_can_be_read(instance, trace):
    encoders, decoder = Encoders(JsonEncoder(instance)), JsonDecoder(instance)
    client = ValueConverter(instance, ())
    for state in trace.states:
        for name, value in state.items():
            t = instance.vars[name].type
            shape = TypedShape(t, Display(instance))
            assert decoder.read(t, json.loads(encoders.value(t)(value))) == value
            assert client.read(t, as_json(client.write(t, value))) == value
            assert shape.from_plain(shape.to_plain(value)) == value
            assert type(shape.to_plain(value)) is dict


@pytest.mark.parametrize("given", [[[1, 1], [1, 2]], {"one": 1}, [1]], ids=str)
def test_another_value_is_refused(instance, given):
    t = instance.vars["sizes"].type
    with pytest.raises(ConversionError):
        TypedShape(t, Display(instance)).from_plain(given)
    with pytest.raises(NotAValue):
        JsonDecoder(instance).read(t, given)


def test_a_client_draws_each_key_once(instance):
    caller = object.__new__(Caller)
    caller.rng = random.Random(0)
    caller.interface = SimpleNamespace(values=SimpleNamespace(data=()))
    for _ in range(20):
        drawn = caller._draw(instance.vars["flags"].type)
        assert len(get_entries(drawn)) == len(drawn.values[0])


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("sizes", "code"), [({"100": None}, 0), ({}, 14), ({"100": 1}, 14)], ids=str
)
def test_a_log_tells_a_missing_key_from_none(tmp_path, sizes, code):
    lines = [
        {"event": "put", "node": "x", "k": 1, "sizes": sizes},
        {"event": "drop", "sizes": None},
    ]
    (log := tmp_path / "log.ndjson").write_text("\n".join(map(json.dumps, lines)))
    (binding := tmp_path / "log.toml").write_text(BINDING)
    assert spectrace.validate(SPEC.replace("10", "100"), log, binding).exit == code


@pytest.mark.verdict
def test_the_export_is_checked_alike(tmp_path):
    text = SPEC.replace("< 2", "< 3")
    text += "action Count\n    for k in sorted(sizes)\n        require k == 0\n"
    text += "action Mark\n    for k in range(min(len(sizes) + 1, min(sizes.keys() | {2})))\n"
    text += "        flags[false] := {n: k % 2 for n in Node}\n"
    text += "action Clear\n    for b in bool\n        for k in sizes\n            for j in sizes\n"
    text += "                if b and k == j\n                    pass\n"
    module, _ = spectrace.export(text, "tla", output=tmp_path).written
    exported = spectrace.check(module, engine="python", audit=False)
    own = spectrace.check(text, engine="python", audit=False)
    assert (exported.verdict, exported.distinct_states) == ("holds", own.distinct_states)


def test_a_growing_dictionary_is_named():
    text = "protocol t\ntype D = dict[int, int]\nvar d: D = {}\naction Add\n    d[len(d)] := 0\n"
    text += "invariant I: 0 not in d.values() or 0 in d\ninstance one:\n    bound len(d) <= 20\n"
    shown = str(spectrace.show(text + "record Row(d: D)\n"))
    assert "D = dict[int, int]" in shown and "Row = (d: dict[int, int])" in shown
    assert spectrace.check(text, audit=False).distinct_states == 21
