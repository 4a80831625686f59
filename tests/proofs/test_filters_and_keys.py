"""Proofs for any size about two filters of one kind, and about dictionaries with integer keys."""

import pytest
from short_tries import list_unproved

from spectrace.proofs.smt.plan import PRESERVED
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

pytestmark = pytest.mark.verdict

COPIES = """sort Node
var logs: map Node -> seq[int] = {n: [] for n in Node}
var list: seq[int] = []
var copy: seq[int] = []
action Add(x: 0..2)
    list += [x]
    copy += [x]
    logs := {n: logs[n] + [x] for n in Node}
action Drop(k: 0..2, one: Node)
    STEP
invariant Same: list == copy and forall a, b: Node. logs[a] == logs[b]
instance two: Node = 2
"""
FILTERS = "list, copy := [x for x in list if x > k], [x for x in copy if {}]"


@pytest.mark.parametrize(
    ("step", "is_true"),
    [
        (FILTERS.format("not x <= k"), True),
        pytest.param(FILTERS.format("x >= k"), False, marks=pytest.mark.slow),
        ("logs := {n: [x for x in logs[n] if x != k] for n in Node}", True),
        ("logs := {n: [x for x in logs[n] if x != k or n == one] for n in Node}", False),
    ],
    ids=["equivalent", "different", "one for all", "one with an exception"],
)
def test_filters_of_equal_sequences_are_equal_if_their_conditions_are(step, is_true):
    assert list_unproved(COPIES.replace("STEP", step)) == (set() if is_true else {PRESERVED})


ACCOUNTS = """var balance: dict[int, int] = {}
var next: int = 0
var total: int = 0
action Open(amount: 0..2)
    STEP
    total += amount
    next += 1
action Close
    choose k in balance.keys()
    total -= balance.pop(k)
invariant Total: sum(balance.values()) == total
invariant Fresh: all(k < next for k in balance)
"""


@pytest.mark.parametrize(
    ("key", "unproved"),
    [("next", set()), pytest.param("next - 1", {PRESERVED}, marks=pytest.mark.slow)],
)
def test_the_values_of_a_dictionary_with_integer_keys_are_added_up(key, unproved):
    assert list_unproved(ACCOUNTS.replace("STEP", f"balance[{key}] := amount")) == unproved


def test_a_sum_over_keys_that_are_not_plainly_finite_is_refused():
    step = "balance := {k: amount for k in range(next)}"
    with pytest.raises(NotEncodable, match="a sum over values of type int"):
        list_unproved(ACCOUNTS.replace("STEP", step))


SORTED = """var pending: dict[int, int] = {}
var order: list[int] = []
action Put(k: -2..2)
    pending[k] = 1
action List
    order = sorted(pending.keys())
invariant Listed: all(k in pending for k in order) and (len(order) < 2 or order[0] LESS order[1])
"""


@pytest.mark.parametrize(("less", "unproved"), [("<", set()), (">", {PRESERVED})])
def test_the_integer_keys_of_a_dictionary_are_sorted(less, unproved):
    assert list_unproved(SORTED.replace("LESS", less)) == unproved


def test_numbers_that_are_not_plainly_finite_are_not_sorted():
    with pytest.raises(NotEncodable, match="`sorted` of a set of int"):
        list_unproved(
            SORTED.replace("LESS", "<").replace("pending.keys()", "{k + k for k in pending}")
        )
