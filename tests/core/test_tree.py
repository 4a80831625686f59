"""Results that are cached in a type or an IR node (its hash, its free names) are not part of its
value.
"""

from __future__ import annotations

import copy
import pickle
from dataclasses import replace

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import Capacity, has_capacities
from spectrace.core.spec.typed.operators.table import apply, number
from spectrace.core.spec.typed.traversal import free_names

X = ir.Local(types.BOOL, "x")
Y = ir.Local(types.BOOL, "y")


def test_equal_trees_have_equal_hashes() -> None:
    one = apply("eq", X, Y)
    other = replace(apply("eq", X, Y), args=(X, ir.Local(types.BOOL, "y")))
    assert one == other and one is not other and hash(one) == hash(other)
    assert hash(replace(types.Int(0, 3), hi=4)) == hash(types.Int(0, 4)) != hash(types.Int(0, 3))
    placed = replace(one, span=object())  # type: ignore[arg-type]
    assert placed == one and hash(placed) == hash(one)


def test_a_changed_copy_has_names_and_a_hash_of_its_own() -> None:
    e = apply("eq", X, Y)
    assert free_names(e) == {"x", "y"} and hash(e)
    changed = replace(e, args=(X, number(1)))
    assert free_names(changed) == {"x"} and hash(changed) != hash(e)


def test_a_pickle_has_no_hash() -> None:
    """Hashes of strings differ from process to process."""
    e = apply("eq", X, Y)
    before = pickle.dumps(e)
    hash(e), free_names(e)
    assert pickle.dumps(e) == before
    for again in (pickle.loads(before), copy.copy(e), copy.deepcopy(e)):
        assert again == e and "_hash" not in vars(again) and hash(again) == hash(e)


def test_free_names() -> None:
    domain = apply("all", attr=types.BOOL)
    assert free_names(ir.Quant(types.BOOL, "forall", "x", domain, apply("eq", X, Y))) == {"y"}
    assert free_names(ir.Let(types.BOOL, "x", X, Y)) == {"x", "y"}
    assert free_names(
        ir.SetOf(types.Set(types.BOOL), "x", domain, X, ir.Read(types.BOOL, "v"))
    ) == {""}


def test_equal_types_do_not_share_cached_results() -> None:
    """Equal types may differ in their capacities."""
    plain = types.Int(0, 3)
    roomy = types.Int(0, Capacity(3, "most x"))
    before = pickle.dumps(roomy)
    assert (
        plain == roomy
        and not has_capacities(plain)
        and has_capacities(roomy)
        and not has_capacities(replace(roomy, hi=3))
    )
    assert types.card(roomy) == 4 and list(types.values(replace(roomy, hi=1))) == [0, 1]
    assert pickle.dumps(roomy) == before
