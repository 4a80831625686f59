"""The replicated store: commands, sessions, transactions, linearizability."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from functools import cache
from itertools import product
from typing import Any

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from shipped import load
from tiers import long

from spectrace.core.interface.spec import Id
from spectrace_impl.records.clients import Clients, began
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.clients import (
    ClientOperation,
    SimulatedClient,
    store_workload,
)
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.store.kv import (
    EXPIRED,
    Command,
    StateMachine,
    decode_commands,
    encode_commands,
    session_name,
)
from spectrace_impl.runtime.store.locks import Script

ORDERED = ["raft", "zab", "multi_paxos"]


def test_a_command_becomes_a_value_and_back() -> None:
    c = Command("s1", 7, "cas", ("k", None, "v"))
    assert decode_commands(encode_commands([c], "Value")) == [c]
    with pytest.raises(ValueError, match="at most"):
        encode_commands([Command("s1", 8, "put", ("k", "v" * 20_000))], "Value")


def test_true_is_not_1_except_in_the_log_of_an_earlier_release() -> None:
    leaves = [0, 1, 2, False, True]
    values = [*leaves, *({"a": [x]} for x in leaves)]
    for stored, expected, op, is_old in product(values, values, ("cas", "txn"), (False, True)):
        args = ("k", expected, "new") if op == "cas" else ([["k", expected]], [["put", "k", "new"]])
        commands = [Command("s", 1, "put", ("k", stored)), Command("s", 2, op, args)]
        logs = [[encode_commands(commands, "V")], [encode_commands([c], "V") for c in commands]]
        if is_old:
            data = b"\x02" + msgspec.msgpack.encode([c.to_list() for c in commands])
            logs = [[Id("V", int.from_bytes(data))]]
        for log in logs:
            machine = StateMachine()
            for command in (c for value in log for c in decode_commands(value)):
                machine.apply(command)
            check = Clients({"process": "P", "param": "v", "log": "l", "until": None, "part": None})
            check.advance("P", {"l": log})
            writes = stored == expected if is_old else repr(stored) == repr(expected)
            assert machine.pairs == check.pairs == {"k": "new" if writes else stored}


def test_a_request_is_executed_once() -> None:
    m = StateMachine()
    assert m.apply(Command("s", 1, "put", ("k", "a"))) is True
    assert m.apply(Command("s", 2, "cas", ("k", "a", "b"))) is True
    # repeated: the same answer, and no change
    assert m.apply(Command("s", 2, "cas", ("k", "a", "b"))) is True
    assert m.apply(Command("t", 1, "get", ("k",))) == "b"
    assert m.apply(Command("t", 2, "cas", ("k", "a", "c"))) is False


class Counting(StateMachine):
    """Counts how often each request is executed."""

    def __init__(self) -> None:
        super().__init__(max_sessions=2)
        self.done = Counter[tuple[str, int]]()

    def _execute(self, c: Command) -> Any:
        self.done[c.session, c.number] += 1
        return super()._execute(c)


@pytest.mark.verdict
@pytest.mark.slow
@settings(max_examples=200, deadline=None)
@given(st.data())
def test_a_forgotten_session_is_refused_and_nothing_is_executed_twice(data: Any) -> None:
    """Commands are repeated in the log at any later time, and sessions begin at replicas that may
    be behind.  The store of the validation gives the same answers.
    """
    m = Counting()
    sent = list[Command]()
    served = list[str]()
    other = Clients(
        {
            "process": "P",
            "param": "v",
            "log": "log",
            "until": None,
            "part": 0,
            "sessions": m.max_sessions,
        }
    )
    kinds = st.sampled_from(["begin", "next", "again"])
    for i in range(data.draw(st.integers(1, 40))):
        match data.draw(kinds):
            case "next" if sent:
                c = sent[data.draw(st.integers(0, len(sent) - 1))]
                c = replace(c, number=max(d.number for d in sent if d.session == c.session) + 1)
            case "again" if sent:
                c = sent[data.draw(st.integers(0, len(sent) - 1))]
            case _:
                c = Command(
                    session_name(f"s{i}", data.draw(st.integers(0, m.applied))), 1, "put", ("k", i)
                )
        sent.append(c)
        remembered = c.session in served[-2:] or began(c.session) == m.applied
        before = m.done.total()
        answer = m.apply(c)
        assert max(m.done.values()) == 1
        other._execute(c.session, c.number, c.op, list(c.args))
        assert {(s, n) for s, numbers in other.answers.items() for n in numbers} == m.done.keys()
        assert answer is True or (answer is EXPIRED and not remembered)
        if m.done.total() > before:
            served = [s for s in served if s != c.session] + [c.session]
    assert len(m.sessions) <= 2


@pytest.mark.parametrize("name", ["", "s", "s@", "@", "s@x", "s@-1", "s@²", "s@" + "9" * 5000])
def test_a_session_may_have_any_name(name: str) -> None:
    assert began(name) == 0 and StateMachine().apply(Command(name, 1, "get", ("k",))) is None


def test_a_transaction_is_atomic() -> None:
    m = StateMachine()
    assert m.apply(
        Command("s", 1, "txn", ([["a", None]], [["put", "a", 1], ["put", "b", 2], ["get", "a"]]))
    ) == [True, True, 1]
    assert m.apply(Command("s", 2, "txn", ([["a", 1], ["b", 3]], [["put", "a", 5]]))) is False
    assert m.apply(Command("s", 3, "txn", ([["b", 2]], [["put", "a", None]]))) == [True]
    assert m.pairs == {"b": 2}


# linearizability (Herlihy and Wing 1990), by trying every order


def linearizable(history: list[ClientOperation]) -> bool:
    """Is there an order of the operations that respects real time and explains every answer?  An
    operation without an answer may take effect at any later time, or never.
    """
    ops = sorted(history, key=lambda operation: operation.invoked)
    ends = [float("inf") if operation.returned is None else operation.returned for operation in ops]

    @cache
    def search(left: frozenset[int], pairs: tuple[tuple[str, Any], ...]) -> bool:
        if all(ops[i].returned is None for i in left):
            return True
        soonest = min(ends[i] for i in left)
        for i in left:
            if ops[i].invoked <= soonest:
                result, after = effect(ops[i], dict(pairs))
                fits = ops[i].returned is None or result == ops[i].result
                if fits and search(left - {i}, tuple(sorted(after.items()))):
                    return True
        return False

    return search(frozenset(range(len(ops))), ())


def effect(operation: ClientOperation, pairs: dict[str, Any]) -> tuple[Any, dict[str, Any]]:
    """The answer to an operation, and the key-value pairs after it."""
    match operation.op, operation.args:
        case "get", (k,):
            return pairs.get(k), pairs
        case "put", (k, v):
            return True, {**pairs, k: v}
        case "cas", (k, old, new):
            return (True, {**pairs, k: new}) if pairs.get(k) == old else (False, pairs)
        case "txn", (conditions, body):
            if any(pairs.get(k) != v for k, v in conditions):
                return False, pairs
            answers = []
            for what, k, *v in body:
                answers.append(True if what == "put" else pairs.get(k))
                pairs = {**pairs, k: v[0]} if what == "put" else pairs
            return answers, pairs
    raise AssertionError(operation)


def test_the_search_of_these_tests_rejects_a_history() -> None:
    put = ClientOperation("a", "put", ("k", "1"), 0.0, 1.0, True)
    late = ClientOperation("b", "get", ("k",), 2.0, 3.0, None)
    early = ClientOperation("b", "get", ("k",), 0.5, 3.0, None)
    assert not linearizable([put, late]) and linearizable([put, early])
    unanswered = ClientOperation("a", "put", ("k", "2"), 0.0)
    history = [
        unanswered,
        put,
        ClientOperation("b", "get", ("k",), 5.0, 6.0, "2"),
        ClientOperation("b", "get", ("k",), 7.0, 8.0, "2"),
    ]
    assert linearizable(history)


@pytest.mark.slow
def test_a_run_reports_every_history_that_is_not_linearizable() -> None:
    plan = make_plan(load("raft"), None, 3)
    refused = 0
    for seed, bug in enumerate([None, "stale_read", "early_answer", "duplicate_command"] * 3):
        faults = parse_faults("loss,delay,partition=1")
        simulation = simulator_class(bug)(plan, seed, faults, None, None, 3)
        finding = simulation.run(1.5).finding
        if not linearizable([operation for c in simulation.clients for operation in c.history]):
            refused += 1
            assert finding and finding.name == "Linearizable"
        assert bug or not finding
    assert refused


# simulated clients

FAULTS = "crash=2,partition=3,loss,duplicate,drift,delay"


def checked_run(
    name: str,
    seed: int,
    seconds: float,
    workload: Callable[[SimulatedClient], Script] = store_workload,
    follow_spec: bool = True,
) -> Simulator:
    """Simulates a cluster with clients and all faults, and asserts that nothing is violated."""
    plan = make_plan(load(name), None, 3)
    shadow = Shadow(plan) if follow_spec else None
    simulation = Simulator(plan, seed, parse_faults(FAULTS), None, shadow, 3, workload)
    outcome = simulation.run(seconds)
    assert outcome.finding is None and outcome.fault is None, (seed, outcome.finding)
    return simulation


def answered(name: str, seed: int, seconds: float) -> int:
    """Asserts that the history of a run is linearizable, and returns its number of answers."""
    history = [
        operation
        for c in checked_run(name, seed, seconds, follow_spec=seed < 2).clients
        for operation in c.history
    ]
    assert linearizable(history), seed
    return sum(operation.returned is not None for operation in history)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", ORDERED)
def test_clients_see_one_store_whatever_fails(name: str) -> None:
    assert sum(answered(name, seed, 3.5) for seed in range(4)) > 20


@pytest.mark.slow
@pytest.mark.parametrize("name", ORDERED)
@pytest.mark.parametrize("count", [8, long(40)])
def test_clients_always_see_one_store(count: int, name: str) -> None:
    assert (
        sum(
            checked_run(name, seed, 5, follow_spec=seed < 110).monitor.clients[0].number
            for seed in range(100, 140, 40 // count)
        )
        > 1.5 * count
    )


# transactions

ACCOUNTS = ("x", "y", "z")


def bank(client: SimulatedClient) -> Script:
    """Moves money between accounts.  The sum of all accounts is always the same."""
    yield "txn", ([[a, None] for a in ACCOUNTS], [["put", a, 10] for a in ACCOUNTS])
    while True:
        balances = yield "txn", ([], [["get", a] for a in ACCOUNTS])
        assert sum(balances) == 30, balances
        have = dict(zip(ACCOUNTS, balances, strict=True))
        a, b = client.rng.sample(ACCOUNTS, 2)
        n = client.rng.randint(0, have[a])
        yield (
            "txn",
            ([[a, have[a]], [b, have[b]]], [["put", a, have[a] - n], ["put", b, have[b] + n]]),
        )
        yield client.rng.expovariate(20)


def transfers(simulation: Simulator) -> int:
    return sum(
        operation.op == "txn" and operation.result == [True, True]
        for c in simulation.clients
        for operation in c.history
    )


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", ORDERED)
def test_transfers_conserve_money(name: str) -> None:
    assert (
        sum(transfers(checked_run(name, seed, 4, bank, follow_spec=False)) for seed in range(6)) > 5
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", [ORDERED[0], *map(long, ORDERED[1:])])
def test_transfers_always_conserve_money(name: str) -> None:
    assert (
        sum(
            transfers(checked_run(name, seed, 5, bank, follow_spec=False))
            for seed in range(100, 140)
        )
        > 24
    )
