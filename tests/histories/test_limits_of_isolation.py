"""A search for an order that reaches one of its limits is inconclusive: it neither passes nor fails."""

import pytest
import z3

import spectrace
from spectrace.histories.isolation import any_initial, check, orders, runs

from .isolation_histories import write_history
from .test_isolation import parse, skip_searches_by_real_time

# The third transaction sees one write of each of the others, so neither of them can come first.
FRACTURED = "wx1 wy1 | wx2 wy2 | rx1 ry2"


def judge(text, folder, **options):
    path = write_history(folder / "h.ndjson", parse(text))
    return spectrace.linearizable(path, isolation="serializable", **options).verdict


@pytest.mark.parametrize("limit", ["MAX_NODES", "MAX_PAIRS"])
def test_a_part_that_is_too_large_for_the_solver(limit, tmp_path, monkeypatch):
    skip_searches_by_real_time(monkeypatch)
    assert judge(FRACTURED, tmp_path) == "reject"
    monkeypatch.setattr(orders, limit, 0)
    assert judge(FRACTURED, tmp_path) == "inconclusive"


def test_a_solver_that_gives_up_on_a_part(tmp_path, monkeypatch):
    skip_searches_by_real_time(monkeypatch)
    monkeypatch.setattr(orders._Part, "_rule_out", lambda self, pairs, order: pairs)
    assert judge(FRACTURED, tmp_path) == "reject"
    monkeypatch.setattr(z3.Solver, "check", lambda _: z3.unknown)
    assert judge(FRACTURED, tmp_path) == "inconclusive"


def test_a_solver_that_gives_up_on_the_pairs_to_reverse(monkeypatch):
    assert runs._avoid_cycles([{0: False, 1: False}], [5, 1]) == {1}
    monkeypatch.setattr(z3.Optimize, "check", lambda _: z3.unknown)
    with pytest.raises(runs.TooManyOrders):
        runs._avoid_cycles([{0: False, 1: False}], [5, 1])


@pytest.mark.parametrize(("is_strict", "verdict"), [(True, "accept"), (False, "inconclusive")])
def test_only_a_strict_order_makes_up_for_a_limit(is_strict, verdict, tmp_path, monkeypatch):
    def give_up(_):
        raise runs.TooManyOrders

    def order_runs(graph, groups, transactions, deadline, _):
        return orders.order_runs(graph, groups, transactions, deadline, lambda: is_strict)

    monkeypatch.setattr(check, "_find_strict_execution", lambda *_: None)
    monkeypatch.setattr(check, "order_runs", order_runs)
    monkeypatch.setattr(orders._Part, "find_conflict", give_up)
    monkeypatch.setattr(orders, "MAX_NODES", 0)
    assert judge("wx1 wy1 | wx2 wy2 | rx2 ry2", tmp_path) == verdict


def test_too_many_choices_of_initial_values(tmp_path, monkeypatch):
    text = "rx1 wy1 | ry1 wx1"  # a cycle, unless x is 1 from the start
    assert judge(text, tmp_path, any_initial=True) == "accept"
    monkeypatch.setattr(any_initial, "MIN_CHECKS", 0)
    monkeypatch.setattr(any_initial, "MAX_TRIED_TRANSACTIONS", 0)
    assert judge(text, tmp_path, any_initial=True) == "inconclusive"
