"""A sparse map behaves like the dense map with the same values: in steps, on the wire, on disk, in
records and as ITF.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from random import Random
from typing import Any

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from shipped import load

from spectrace import bind
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.report.display import Display
from spectrace.core.report.trace import ItfCodec, JsonEncoder
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import evaluate, successors
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Const, Local
from spectrace.core.spec.typed.ir import Mapping as IrMapping
from spectrace.core.spec.typed.types import Int, MapOf, Option, is_member
from spectrace.core.spec.typed.values import Map, Rec, Sparse, Value
from spectrace_impl.records.values import JsonDecoder, NotAValue
from spectrace_impl.runtime.node.disk import Disk, WriteBatch
from spectrace_impl.runtime.records.encode import Encode, Encoders
from spectrace_impl.runtime.wire import pack, unpack

SPARSE = MapOf(Int(0, 1 << 40), Option(Int(0, 9)))


@cache
def instance_and_encoder() -> tuple[Instance, Encode]:
    instance = bind(load("paxos"), "small")
    return instance, Encoders(JsonEncoder(instance)).value(SPARSE)


PAIRS = st.dictionaries(st.integers(0, 30), st.none() | st.integers(0, 9), max_size=30)


@pytest.mark.verdict
@pytest.mark.slow
@settings(deadline=None)
@given(PAIRS, st.none() | st.integers(0, 9), st.integers(0, 30), st.none() | st.integers(0, 9))
def test_operations_agree_with_a_dense_map(
    pairs: dict[int, Any], rest: Any, key: int, value: Any
) -> None:
    sparse = Sparse(rest, pairs)
    plain = Map({**dict.fromkeys(range(31), rest), **pairs})
    for a, b in (
        (sparse, plain),
        (sparse.set(key, value), plain.set(key, value)),
        (sparse.among(pairs), plain.among(pairs)),
    ):
        assert [a[k] for k in range(31)] == [b[k] for k in range(31)]
        assert a == Sparse(rest, dict(b)) and hash(a) == hash(Sparse(rest, dict(b))) and a != b
        assert set(a.other(value, 3, 20)) >= set(b.other(value, 3, 20))
        assert list(a.other(rest, 3, 20)) == b.other(rest, 3, 20)
        assert a.image() >= b.image() and is_member(a, SPARSE)
        old = Sparse(rest, {key: value})
        assert old.among(dict(a.new(old))) == a


@pytest.mark.verdict
@pytest.mark.slow
@settings(deadline=None)
@given(PAIRS, st.none() | st.integers(0, 9))
def test_encodings_round_trip(pairs: dict[int, Any], rest: Any) -> None:
    v = Sparse(rest, pairs)
    (instance, write) = instance_and_encoder()
    assert unpack(pack(v, SPARSE), SPARSE) == v
    assert JsonDecoder(instance).read(SPARSE, JsonEncoder(instance).value(v)) == v
    assert ItfCodec(instance).decode(SPARSE, ItfCodec(instance).encode(SPARSE, v)) == v
    assert msgspec.json.decode(write(v)) == JsonEncoder(instance).value(v)
    assert (
        Display(instance).value(v, SPARSE).endswith(f"else: {'none' if rest is None else rest}}}")
    )


@pytest.mark.parametrize(
    "wrong",
    [
        {"else": None, "-1": 2},
        {"else": None, "01": 2},
        {"else": None, "x": 2},
        {"else": None, "1": None},
        {"1": 2},
    ],
)
def test_a_malformed_encoding_is_refused(wrong: Any) -> None:
    with pytest.raises(NotAValue):
        JsonDecoder(bind(load("paxos"), "small")).read(SPARSE, wrong)


def test_a_map_that_depends_on_its_keys_is_dense(monkeypatch: Any) -> None:
    monkeypatch.setattr(types, "MAX_DENSE_KEYS", 2)
    keys = Int(0, 4)
    same, own = (
        evaluate(IrMapping(MapOf(keys, keys), "k", body), {})
        for body in (Const(keys, 3), Local(keys, "k"))
    )
    assert same == Sparse(3) and own == Map({k: k for k in range(5)})


def test_the_store_returns_the_last_written_map(tmp_path: Path) -> None:
    store = Disk(tmp_path / "node.db", {"m": SPARSE})
    v = Sparse(None, {})
    store.mark_started()
    for k, x in [(5, 1), (7, 2), (5, None), (1 << 35, 3)]:
        v = v.set(k, x)
        store.commit(WriteBatch({"m": v}))
    for now in (v, Sparse(4, {1: 2}), Sparse(4, {})):
        store.commit(WriteBatch({"m": now}))
        assert Disk(tmp_path / "node.db", {"m": SPARSE}).state() == {"m": now}


def dense(v: Value, n: int) -> Value:
    """The value with each sparse map replaced by a dense one over the keys 0..n - 1."""
    match v:
        case Sparse():
            return Map((k, dense(v[k], n)) for k in range(n))
        case Map():
            return Map((k, dense(x, n)) for k, x in v.items())
        case Rec():
            return Rec(v.name, tuple(dense(x, n) for x in v.values))
        case frozenset():
            return frozenset(dense(x, n) for x in v)
    return v


@pytest.fixture
def all_sparse(monkeypatch: Any) -> Iterator[Any]:
    """Makes every map with integer keys sparse.  Yields a function that undoes this."""
    with monkeypatch.context() as now:
        now.setattr(types, "MAX_DENSE_KEYS", 0)
        yield now.undo


@pytest.mark.slow
@pytest.mark.parametrize("compiled", [False, True])
def test_sparse_and_dense_maps_reach_the_same_states(all_sparse: Any, compiled: bool) -> None:
    sizes = {"Acceptor": 2, "Replica": 1, "Command": 1, "slots": 2, "proposers": 1}

    def reachable_states() -> set[Any]:
        instance = bind(load("multi_paxos"), "small", sizes)
        engine = CompiledInstance(instance) if compiled else None
        states = {
            frozenset((n, dense(v, 2)) for n, v in s.items()) for s in initial_states(instance)
        }
        todo = list(initial_states(instance))
        while todo:
            state = todo.pop()
            for a in instance.actions:
                for outcome in (
                    engine.successors(a, state) if engine else successors(instance, a, state)
                ):
                    key = frozenset((n, dense(v, 2)) for n, v in (outcome.state or {}).items())
                    if key not in states:
                        states.add(key)
                        todo.append(outcome.state or {})
        return states

    sparse = reachable_states()
    all_sparse()
    assert sparse == reachable_states()


@pytest.mark.verdict
def test_derived_maps_agree_with_a_dict() -> None:
    """Random chains of `set`, long enough that the upper dict is merged into the lower one."""
    rng = Random(2)
    known = [(Sparse(None), dict[int, int]())]
    for _ in range(1500):
        m, d = rng.choice(known[-3:])
        key = rng.randrange(40)
        value = rng.choice((None, 0, 1, 2))
        known.append(
            (m.set(key, value), {k: x for k, x in {**d, key: value}.items() if x is not None})
        )  # type: ignore[arg-type]
        del known[: -rng.randrange(3, 9)]
        (m, d), (n, e) = rng.choice(known), rng.choice(known)
        assert (
            dict(m) == d
            and len(m) == len(d)
            and all(m[k] == d.get(k) and (k in m) == (k in d) for k in range(41))
        )
        assert (m == n) == (d == e) and m == Sparse(None, d) and hash(m) == hash(Sparse(None, d))
        assert dict(m.new(n)) == {k: d.get(k) for k in {*d, *e} if d.get(k) != e.get(k)}
