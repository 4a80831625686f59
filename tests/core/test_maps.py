"""Maps: changed items are found without a full comparison, identities can be given by name, and
keys are never converted.
"""

from __future__ import annotations

import pickle
from random import Random

import pytest

from spectrace.core.base.errors import BindError, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.values import MIN_TRACKED_KEYS, Id, Map


@pytest.mark.verdict
def test_new_items_agree_with_a_full_comparison() -> None:
    """For random pairs from a random tree of derived maps."""
    rng = Random(1)
    for size in (MIN_TRACKED_KEYS - 1, MIN_TRACKED_KEYS, 2 * MIN_TRACKED_KEYS):
        known = [Map(dict.fromkeys(range(size)))]
        shortcuts = 0
        for _ in range(300):
            last = rng.choice(known[-3:])
            known.append(
                last.set(rng.choice((1, 2, rng.randrange(size))), rng.choice((None, rng.random())))
            )
            del known[: -rng.randrange(3, 9)]  # frees old maps, so that weak references to them die
            new = rng.choice(known)
            old = rng.choice(known)
            assert new.new(old) == [(k, x) for k, x in new.items() if x is not old[k]]
            shortcuts += new._changed_key(old) is not None
        assert (shortcuts > 0) == (size >= MIN_TRACKED_KEYS)


def test_a_derived_map_is_pickled_and_hashed_by_value() -> None:
    one = Map(dict.fromkeys(range(MIN_TRACKED_KEYS))).set(3, "x")
    assert pickle.loads(pickle.dumps(one)) == one and hash(one) == hash(Map(dict(one)))


def test_identities_are_found_by_their_printed_names() -> None:
    one = Map({Id("Node", 0): "up", Id("Node", 1): "down"})
    assert (one["Node2"], one.get("Node1"), one.get("Node3", "gone")) == ("down", "up", "gone")
    with pytest.raises(KeyError):
        one["Node3"]


def test_identities_in_pairs_by_their_names() -> None:
    from spectrace.core.spec.typed.values import Id

    one = Id("Node", 0)
    two = Id("Node", 1)
    table = Map({(a, c): (a.index, c) for a in (one, two) for c in ("red", "blue")})
    assert table["Node2", "red"] == table[two, "red"] == (1, "red")
    nested = Map({((one, 3), two): 7})
    assert nested[("Node1", 3), "Node2"] == 7
    with pytest.raises(KeyError):
        table["Node3", "red"]


KEYS = """
param n: int
type Key = 0..n - 1
type Other = {other}
record Box(m: map Key -> 0..3)
var m: map Key -> 0..3 = {{i: 0 for i in Key}}
var inside: seq[(bool, (map Key -> 0..3)?), 1] = []
var some: set[map Key -> 0..3, 2] = {{}}
def other() = {{j: j % 2 + m[0] % 2 for j in Other}}
def first(of: map Key -> 0..3) = of[0]
action Use
    {use}
instance i: n = 2
"""
USES = [
    "m := other()",
    "m := {j: 1 for j in Other}",
    "m := Box(other()).m",
    "inside := [(true, other())]",
    "some += {other()}",
    "require first(other()) == 0",
    "require other() in some",
    "require other() == m",
]


@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize("other", ["-1..n", "0..n - 2", "1..n"])
def test_a_map_with_other_keys_is_refused_with_its_location(other, use):
    def bound(keys):
        return bind(load_model(Source("t.spec", KEYS.format(other=keys, use=use))))

    with pytest.raises((BindError, SpecErrors)) as raised:
        bound(other)
    if isinstance(raised.value, BindError):
        assert raised.value.span
        bound("0..1")  # the same keys in this instance
