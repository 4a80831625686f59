"""Behaviours of random specs round-trip through ITF.

Every value must have the type that `varTypes` declares in Apalache's notation.
"""

from __future__ import annotations

import json
import random
import re
from typing import Any

import pytest
from hypothesis.errors import UnsatisfiedAssumption
from models import attempted
from tiers import deal_seeds

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.report.trace import read_frames, states_from_itf, to_itf
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict
TOKEN = re.compile(r"\w+|->|<<|>>|\S")


class TypeParser:
    """Parses a type in Apalache's notation into nested tuples (constructor, parts …)."""

    def __init__(self, text: str) -> None:
        self.tokens = TOKEN.findall(text)

    def take(self, expected: str | None = None) -> str:
        token = self.tokens.pop(0)
        assert expected in (None, token)
        return token

    def next_is(self, token: str) -> bool:
        return bool(self.tokens) and self.tokens[0] == token

    def read(self) -> Any:
        first = self.simple()
        if self.next_is("->"):
            self.take()
            return "map", first, self.read()
        return first

    def simple(self) -> Any:
        token = self.take()
        if token in ("Int", "Bool", "Str", "UNIT"):
            return (token,)
        if token == "(":
            inner = self.read()
            self.take(")")
            return inner
        if token == "<<":
            return "#tup", self.comma_separated(">>", self.read)
        if token == "{":
            return "record", dict(self.comma_separated("}", self.field))
        self.take("(")
        inner = self.read()
        self.take(")")
        if token in ("Set", "Seq"):
            return token, inner
        variants = {token: inner}
        if self.next_is("|"):
            self.take()
            variants |= self.simple()[1]
        return "variant", variants

    def field(self) -> tuple[str, Any]:
        name = self.take()
        self.take(":")
        return name, self.read()

    def comma_separated(self, end: str, parse_item: Any) -> list[Any]:
        items = [parse_item()]
        while self.next_is(","):
            self.take()
            items.append(parse_item())
        self.take(end)
        return items


def fits(data: Any, t: Any) -> bool:
    """Does an ITF value have this type?"""
    match t:
        case ("Int",):
            return bool(data.keys() == {"#bigint"} and re.fullmatch("-?[0-9]+", data["#bigint"]))
        case ("Bool",):
            return isinstance(data, bool)
        case ("Str",):
            return isinstance(data, str) and "_OF_" not in data
        case ("UNIT",):
            return bool(data == "U_OF_UNIT")
        case ("map", key, value):
            return data.keys() == {"#map"} and all(
                fits(k, key) and fits(v, value) for k, v in data["#map"]
            )
        case ("#tup", parts):
            return (
                data.keys() == {"#tup"}
                and len(data["#tup"]) == len(parts)
                and all(map(fits, data["#tup"], parts))
            )
        case ("Set", elem):
            return data.keys() == {"#set"} and all(fits(x, elem) for x in data["#set"])
        case ("Seq", elem):
            return isinstance(data, list) and all(fits(x, elem) for x in data)
        case ("record", fields):
            return data.keys() == fields.keys() and all(fits(data[n], f) for n, f in fields.items())
        case ("variant", variants):
            return data.keys() == {"tag", "value"} and fits(data["value"], variants[data["tag"]])
    raise AssertionError(t)


def check_round_trip(seed: int) -> None:
    """Writes a behaviour of a random spec as ITF, reads it back, and checks its types."""
    try:
        text = attempted(random.Random(seed).randint)
        instance = bind(load_model(Source("random", text)))
    except BindError, UnsatisfiedAssumption:
        return
    for trace in spectrace.simulate(instance, traces=1, depth=8, seed=seed, deadlock=False).traces:
        data = json.loads(json.dumps(to_itf(instance, trace)))
        assert states_from_itf(instance, data) == [
            trace.initial,
            *(s.state for s in trace.steps),
        ], text
        types = {n: TypeParser(t).read() for n, t in data["#meta"]["varTypes"].items()}
        assert types.keys() == set(data["vars"])
        for state in data["states"]:
            assert [n for n, t in types.items() if not fits(state[n], t)] == [], text
        assert len(read_frames(data)) == len(trace) + 1


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::hypothesis.errors.HypothesisDeprecationWarning")
def test_some_behaviours() -> None:
    for seed in range(12):
        check_round_trip(seed)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::hypothesis.errors.HypothesisDeprecationWarning")
@pytest.mark.parametrize("seeds", deal_seeds(range(12, 300), 8))
def test_many_behaviours(seeds: range) -> None:
    for seed in seeds:
        check_round_trip(seed)
