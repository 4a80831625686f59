"""Values in records of `run` and in messages between nodes: what is written can be read, whatever
the type.
"""

from __future__ import annotations

import json

import msgspec

from spectrace.core.base.source import Source
from spectrace.core.report.trace import JsonEncoder
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.types import card, values
from spectrace_impl.records.values import JsonDecoder
from spectrace_impl.runtime.records.encode import Encoders
from spectrace_impl.runtime.wire import pack, packed_type, unpack

SPEC = """protocol t
sort Node
enum Colour = red, green
record Put(k: 0..1, by: Node?)
record Stop()
type Op = Put or Stop
var one: Op = Stop()
var maybe: (Op, Colour)? = none
var some: set[Op] = {}
var row: seq[Op, 2] = []
var each_one: map Colour -> Op = {c: Stop() for c in Colour}
action Go
    pass
instance main: Node = 2
"""


def test_what_is_written_can_be_read() -> None:
    instance = bind(load_model(Source("t.spec", SPEC)))
    encoders = Encoders(JsonEncoder(instance))
    reader = JsonDecoder(instance)
    for v in instance.vars.values():
        assert card(v.type) < 500
        encode = encoders.value(v.type)
        for x in values(v.type):
            assert reader.read(v.type, json.loads(encode(x))) == x
            sent = msgspec.msgpack.encode(pack(x, v.type))
            assert unpack(msgspec.msgpack.decode(sent, type=packed_type(v.type)), v.type) == x
