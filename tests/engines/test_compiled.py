"""The compiled form of an instance takes exactly the steps of the interpreter: the same choices,
messages, states and faults.
"""

from __future__ import annotations

import math
from collections import Counter
from itertools import product
from random import Random
from typing import Any

import pytest
from agreement import Oracle, TooLarge
from hypothesis import HealthCheck, Phase, given, reject, settings
from models import specs
from shipped import load
from tiers import chunks

from spectrace import bind
from spectrace.core.base.errors import BindError, UsageError
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.engines.python.module import INDENT
from spectrace.core.engines.results import Limits
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Assign, base_name
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.types import values
from spectrace.core.spec.typed.values import Map, Rec
from spectrace_impl.local_instance import NotRunnable, bind_local, find_obstacles
from spectrace_impl.records.follower import MessageLog
from spectrace_impl.runtime.compiled import (
    BlockedStep,
    CompiledProcesses,
    LocalAction,
    LocalStep,
    SentMessage,
)

STEPS = 2_000  # most steps in a random spec
COMMON = settings(deadline=None, database=None, suppress_health_check=list(HealthCheck))


def comparable(o: ActionOutcome) -> Any:
    """The parts of an outcome that must agree: not which of several errors comes first, nor the
    order in which a `for` sends.
    """
    after = None if o.state is None else frozenset(o.state.items())
    return (
        o.choices,
        o.received,
        frozenset(Counter(o.sent).items()) if after is not None else (),
        after,
    )


def value(ask: Any, *args: Any) -> Any:
    try:
        return bool(ask(*args))
    except EvaluationError:
        return "fault"


def agree(instance: Instance, states: list[State]) -> int:
    """Compares the compiled form with the interpreter in these states; returns the number of
    outcomes.
    """
    compiled = CompiledInstance(instance)
    n = 0
    for state in states:
        world = EvaluationScope(instance, state)
        for action in instance.actions:
            expected = [comparable(o) for o in successors(instance, action, state)]
            actual = [comparable(o) for o in compiled.successors(action, state)]
            assert Counter(actual) == Counter(expected), action.name
            n += len(actual)
        for p in compiled.predicates:
            if p.property.kind != "step":
                says = value(evaluate, p.property.expr, {}, world)
                assert value(p.holds, state, state, None) == says, p.property.name
    return n


def reach_states(instance: Instance, most: int, steps: float = math.inf) -> list[State]:
    """Up to `most` reachable states. Raises TooLarge if that takes more than `steps`."""
    explorer = Oracle(instance, Limits(max_states=most))
    explorer.max_steps = steps
    explorer.run()
    return [state for _, _, state in explorer.states.values()][:most]


def check(text: str, most: int) -> None:
    try:
        instance = bind(load_model(Source("random", text)))
        states = reach_states(instance, most, STEPS)
    except BindError, TooLarge:
        reject()
    try:
        agree(instance, states)
    except Exception as failure:
        raise AssertionError(f"{type(failure).__name__}: {failure}\n\n{text}") from failure


# one process at a time


def local_agree(instance: Instance, states: list[State]) -> int:
    """Asserts that each step of a process, executed by its node, has the same choices, variables
    and messages as in the instance. Skips actions that share their name. Returns the number of
    steps compared.
    """
    nodes = CompiledProcesses(bind_local(instance.model))
    compiled = CompiledInstance(instance)
    n = 0
    whole = {a.name: a for a in instance.actions}
    for action in nodes.actions:
        a = action.action
        if (
            a.kind not in ("action", "handler")
            or len([x for x in instance.actions if x.name == a.name]) > 1
        ):
            continue
        ghosts = {
            s.span.line
            for s in statements(a.body)
            if isinstance(s, Assign) and s.span and instance.vars[s.var].ghost
        }
        for state in states:
            for o in compiled.successors(whole[a.name], state):
                at = o.fault.node.span if o.fault else None
                if "capacity of the network" in str(o.fault) or (at and at.line in ghosts):
                    continue  # a node has neither the network nor ghosts
                n += 1
                assert outcome(nodes, action, state, o) is not None, f"{a.name}: {o}"
    return n


def outcome(nodes: CompiledProcesses, action: LocalAction, state: State, o: ActionOutcome) -> Any:
    """The step of the node that matches the outcome `o`; "fault" if both fault; None if nothing
    matches.
    """
    a = action.action
    given = dict(o.choices)
    me = given.get("self")
    mine = {v: cell(nodes, v, state[v], me) for v in nodes.processes[a.process or ""].vars}
    fields = o.received.values[: len(a.receive.fields)] if a.receive and o.received else ()
    sender = o.received.values[-1] if a.receive and a.receive.sender and o.received else None
    params = tuple(given[name] for name, _ in a.params if name != "self")
    known = {base_name(c): x for c, x in o.choices}
    try:
        ways = list(action.outcomes(mine, me, params, fields, sender, known))
    except EvaluationError:
        return "fault" if o.fault else None
    for way in ways:
        if isinstance(way, LocalStep) and o.state is not None:
            after = {v: cell(nodes, v, o.state[v], me) for v in mine}
            if way.state == after and Counter(
                r for s in way.sent for r in messages_of(nodes, s, me)
            ) == Counter(o.sent):
                return way
    return None


def cell(nodes: CompiledProcesses, var: str, value: Any, me: Any) -> Any:
    return value[me] if nodes.instance.vars[var].keyed else value


def messages_of(nodes: CompiledProcesses, s: SentMessage, me: Any) -> list[Rec]:
    """The messages in the network that one `send` stands for."""
    m = nodes.instance.messages[s.message]
    to: list[tuple] = [()]
    if m.to is not None:
        to = [(s.to,)] if s.to is not None else [(v,) for v in values(m.to)]
    sender: tuple = ()
    if m.sender is not None:
        sender = (me if me is not None else next(values(m.sender)),)
    return [Rec(s.message, (*s.fields, *t, *sender)) for t in to]


def runnable() -> list[str]:
    return [name for name in shipped_specs() if not find_obstacles(load(name))]


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("name", runnable())
def test_nodes_of_shipped_specs(name: str) -> None:
    instance = bind(load(name))
    assert local_agree(instance, reach_states(instance, 20))


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@settings(COMMON, max_examples=12, derandomize=True, phases=[Phase.generate])
@given(specs())
def test_random_specs(text: str) -> None:
    check(text, 30)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))  # the test's id is its seed
@settings(COMMON, max_examples=20, phases=[Phase.generate])
@given(specs())
def test_many_random_specs(chunk: int, text: str) -> None:
    check(text, 100)


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize("name", shipped_specs())
def test_shipped_specs(name: str) -> None:
    instance = bind(load(name))
    assert agree(instance, reach_states(instance, 30))


def test_given_parameters_restrict_the_successors() -> None:
    instance = bind(load("two_phase_commit"))
    compiled = CompiledInstance(instance)
    (state,) = compiled.initial()
    every = list(compiled.successors("Prepare", state))
    assert len(every) == 3
    me = every[1].choices[0][1]
    assert list(compiled.successors("Prepare", state, {"self": me})) == [every[1]]
    after = every[1].state
    assert after is not None
    (received,) = compiled.successors("on Prepared", after, {"rm": me})
    assert list(compiled.successors("on Prepared", after, received=received.received)) == [received]
    assert not list(compiled.successors("on Prepared", state, received=received.received))


TWO_CALLS = """
var a: seq[0..3, 3] = [1, 2]
var b: seq[0..3, 3] = [2, 1]
def starts(s: seq[0..3, 3], v: 0..3) = exists i in indices(s). s[i] == v and i == 0
def first(s: seq[0..3, 3], t: seq[0..3, 3], v: 0..3) = (s + t)[v]
invariant Positions: forall v in 1..2. starts(a + [0], v) != starts(b + [0], v)
invariant Swapped: forall v in 0..1. first(a + [0], b + [0], v) != first(b + [0], a + [0], v)
"""


def test_two_calls_in_a_loop_do_not_share_what_is_hoisted() -> None:
    compiled = CompiledInstance(bind(load_model(Source("calls.spec", TWO_CALLS))))
    (state,) = compiled.initial()
    assert [each.holds(state, state, None) for each in compiled.predicates] == [True, True]


def test_the_blocking_guard_is_named() -> None:
    compiled = CompiledInstance(bind(load("two_phase_commit")))
    (state,) = compiled.initial()
    ((_, _, site),) = compiled.run_all(*compiled.by_name["DecideCommit"], state, {}, None)
    node = compiled.place(site)
    assert node.span is not None and "require tm == init" in compiled.instance.model.source.line(
        node.span.line
    )


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@settings(COMMON, max_examples=8, derandomize=True, phases=[Phase.generate])
@given(specs())
def test_nodes_of_random_specs(text: str) -> None:
    check_nodes(text)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
@settings(COMMON, max_examples=20, phases=[Phase.generate])
@given(specs())
def test_nodes_of_many_random_specs(chunk: int, text: str) -> None:
    check_nodes(text)


def check_nodes(text: str) -> None:
    try:
        instance = bind(load_model(Source("random", text)))
        local_agree(instance, reach_states(instance, 20, STEPS))
    except BindError, TooLarge:
        reject()
    except Exception as failure:
        raise AssertionError(f"{type(failure).__name__}: {failure}\n\n{text}") from failure


def test_nodes_run_with_huge_bounds() -> None:
    """No domain is enumerated, so ballots, values and sequence lengths can have huge bounds."""
    nodes = CompiledProcesses(bind_local(load("paxos"), None, {"rounds": 2**60, "Value": 2**80}))
    proposer = nodes.processes["Proposer"]
    acceptor = nodes.processes["Acceptor"]
    started = proposer.start.first(None, 1)
    assert isinstance(started, LocalStep)
    begun = proposer.spontaneous["Begin"].first({**started.state, "ballot": 2**59 + 1}, 1)
    assert isinstance(begun, LocalStep) and begun.sent == (SentMessage("Prepare", (2**59 + 3,)),)
    me = acceptor.identities[0]
    empty = acceptor.start.first(None, me)
    assert isinstance(empty, LocalStep)
    (on_prepare,) = acceptor.handlers["Prepare"]
    promised = on_prepare.first(empty.state, me, fields=(2**59 + 3,))
    assert isinstance(promised, LocalStep) and promised.state["promised"] == 2**59 + 3
    assert isinstance(on_prepare.first(promised.state, me, fields=(7,)), BlockedStep)


GHOSTS = """\
protocol ghosts
sort Node
type Key = -1..0
ghost last: map Key -> 0..2 = {k: 0 for k in Key}
process Node
    var n: 0..2 = 0
    action Count(k: -2..0)
        require n < 2
        last[k] := n
        n := n + 1
instance small: Node = 2
"""


def test_a_node_has_no_ghosts() -> None:
    """A missing key in a ghost variable is a spec fault, but a node still takes the step."""
    instance = bind(load_model(Source("ghosts", GHOSTS)))
    states = reach_states(instance, 20)
    assert any(o.fault for s in states for o in CompiledInstance(instance).successors("Count", s))
    assert local_agree(instance, states)
    process = CompiledProcesses(bind_local(instance.model)).processes["Node"]
    assert isinstance(
        process.spontaneous["Count"].first({"n": 0}, process.identities[0], (-2,)), LocalStep
    )


def test_a_global_action_cannot_run_on_a_node() -> None:
    model = load("die_hard")
    with pytest.raises(NotRunnable, match="global") as why:
        bind_local(model)
    assert why.value.span is not None and model.source.line(why.value.span.line).startswith(
        "var jugs"
    )


LOOPS = """\
protocol loops
sort P
enum Level = low, middle, high
record Item(n: 0..2, m: 0..2)
var log: map P -> seq[Item, 3] = {p: [] for p in P}
var agreed: seq[Item, 3] = []
var done: map P -> 0..4 = {p: 0 for p in P}
var level: Level = low
action Append(p: P, n: 0..2, m: 0..2)
    require len(log[p]) < 3
    log[p] := log[p] + [Item(n, m)]
    level := middle if n == 1 else high
action Agree(p: P)
    require len(log[p]) > 0
    agreed := log[p]
action Done(p: P, n: 0..4)
    done[p] := n
def part(p: P) = log[p][1:done[p]]
def alike(a: seq[Item, 3], b: seq[Item, 3]) = forall i in indices(a). i < len(b) implies a[i] == b[i]
def held(i: Item) = {p for p in P if i in elems(log[p])}
invariant Same: forall p: P, i in indices(part(p)), j in indices(agreed). part(p)[i] == agreed[j] implies i == j
invariant Found: forall p: P, x in elems(agreed). exists i in indices(log[p]). log[p][i] == x and i < len(agreed)
invariant Most: forall x in elems(agreed). len(held(x)) >= 1
invariant Faulty: forall p: P. done[p] > 0 implies exists i in indices(agreed). agreed[i] == log[p][done[p]]
invariant Named: forall p, q: P. alike(part(p), part(q)) implies alike(log[q][0:done[p]], agreed)
invariant Counted: forall x in elems(agreed). len({i for i in indices(agreed) if agreed[i].n <= x.n}) >= x.m
invariant Looked: forall p: P, x in elems(agreed). Item(x.m, x.n) not in {Item(y.n, y.m) for y in elems(log[p])}
invariant Sums: forall p: P. sum(len(held(x)) for x in elems(log[p])) <= 3 and level >= low and not level > high
invariant Least: forall x in elems(agreed), p: P. min(y.m for y in elems(log[p])) <= x.m
instance small: P = 2
"""


def test_loop_invariants_are_hoisted() -> None:
    """A hoisted expression must fault exactly when the original would."""
    instance = bind(load_model(Source("loops", LOOPS)))
    compiled = CompiledInstance(instance)
    rng = Random(1)
    (first,) = compiled.initial()
    assert "is NEW" in compiled.module.source and "index_positions(" in compiled.module.source
    says: dict[str, set[Any]] = {}
    items = [Rec("Item", (n, m)) for n in range(3) for m in range(3)]
    for _ in range(400):
        log = {p: tuple(rng.choices(items, k=rng.randrange(4))) for p in first["log"]}
        agreed = tuple(
            rng.choices(items + [x for s in log.values() for x in 3 * s], k=rng.randrange(4))
        )
        done = {p: rng.randrange(min(4, len(log[p]) + 2)) for p in log}
        state = {
            **first,
            "log": Map(log),
            "agreed": agreed,
            "done": Map(done),
            "level": rng.choice(("low", "middle", "high")),
        }
        world = EvaluationScope(instance, state)
        for p in compiled.predicates:
            expected = value(evaluate, p.property.expr, {}, world)
            assert value(p.holds, state, state, None) == expected, (p.property.name, state)
            says.setdefault(p.property.name, set()).add(expected)
    assert says["Same"] == says["Faulty"] == says["Least"] == {True, False, "fault"}
    assert all(True in x for x in says.values())


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("name", ["paxos", "multi_paxos"])
def test_properties_over_an_indexed_message_log(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Properties over a message log visit only the messages that matter, with the same results for
    arbitrary messages.
    """
    monkeypatch.setattr("spectrace.core.engines.python.loops.MAX_TRIED", 0)
    instance = bind(load(name))
    rng = Random(1)
    compiled = CompiledInstance(instance, log=True)
    says = set[Any]()
    assert "LOG.having(" in compiled.module.source
    kinds = {m: [list(values(t)) for _, t in m.full.fields] for m in instance.messages.values()}
    (state,) = compiled.initial()
    for _ in range(120):
        log = MessageLog()
        actual = {
            m: {Rec(m.name, tuple(map(rng.choice, f))) for _ in range(rng.randrange(9))}
            for m, f in kinds.items()
        }
        for x in sorted((x for xs in actual.values() for x in xs), key=repr):
            log.add(x, 2)
            log.add(x, -1)
        world = EvaluationScope(
            instance, {**state, **{m.var: frozenset(xs) for m, xs in actual.items()}}
        )
        for p in compiled.predicates:
            if p.property.kind != "step":
                expected = value(evaluate, p.property.expr, {}, world)
                assert value(p.holds, state, state, log) == expected, p.property.name
                says.add((p.property.kind, expected))
    assert {("invariant", True), ("invariant", False)} <= says


FAULTS_OUTSIDE_MESSAGES = """
protocol notes
type Big = 0..20
message Note(v: Big)
single process Node
    var n: 0..2 = 2
    action Down
        require n > 0
        n := n - 1
        send Note(1)
    on Note(v)
        n := n
def inverse(v: Big) = 10 // (n + v)
def noted(v: 0..10) = sent Note(v)
invariant Guard: forall v: Big. inverse(v) < 100 implies not sent Note(v) or v == 1
invariant Witness: not exists v: Big. inverse(v) < 100 and sent Note(v) and v != 1
invariant Argument: forall v: Big. noted(v) implies v == 1
invariant Domain: forall v: Big, k in 0..inverse(v). sent Note(v) implies v == 1
invariant Defined: forall v: Big. sent Note(v) implies inverse(v) > 0
instance one: expect holds
"""


def test_a_value_that_no_message_carries_can_still_fault() -> None:
    instance = bind(load_model(Source("notes", FAULTS_OUTSIDE_MESSAGES)))
    compiled = CompiledInstance(instance, log=True)
    assert compiled.module.source.count("LOG.having(") == 1
    (first,) = compiled.initial()
    faulty = set()
    for n in range(3):
        state = {**first, "n": n}
        for p in compiled.predicates:
            expected = value(evaluate, p.property.expr, {}, EvaluationScope(instance, state))
            assert value(p.holds, state, state, MessageLog()) == expected, p.property.name
            if expected == "fault":
                faulty.add(p.property.name)
    assert faulty == {"Guard", "Witness", "Argument", "Domain"}


def test_a_condition_as_an_operand_is_not_chained() -> None:
    conditions = ["b", "x in Low", "x in 1..2", "x < 2", "s in Short", "x in s", "x not in Low"]
    text = """protocol operands
type Low = 0..1
type Short = seq[0..3, 1]
var b: bool = false
var x: 0..3 = 0
var s: seq[0..3, 2] = []
action Set(c: bool, y: 0..3)
    b := c
    x := y
    s := [y, y] if y % 2 == 0 else []
"""
    for n, (left, sign, right) in enumerate(product(conditions, ["==", "!="], conditions)):
        text += f"invariant P{n}: ({left}) {sign} ({right})\n"
    instance = bind(load_model(Source("operands", text)))
    outcomes = successors(instance, instance.actions[0], {"b": False, "x": 0, "s": ()})
    assert agree(instance, [outcome.state for outcome in outcomes]) == 64


@pytest.mark.slow(drafts=True)
def test_conditions_are_nested_more_deeply_than_python_allows(monkeypatch) -> None:
    monkeypatch.setattr("spectrace.core.spec.instantiate.recursion.FEW_CALLS", 100)
    text = """protocol deep
var n: 0..60 = 0
def steps(k: 0..60): int = 0 if k == 0 else 1 if 100 // (k - 55) == -2 else 1 + steps(k - 1)
action Jump
    n := steps(n)
invariant Few: forall i: 0..1. steps(n - i) < 20
"""
    instance = with_unlimited_capacities(bind(load_model(Source("deep", text))))
    assert "yes_" in CompiledInstance(instance).module.source
    assert agree(instance, [{"n": n} for n in range(61)])


def test_code_that_is_still_nested_too_deeply_is_refused() -> None:
    module = CompiledInstance(bind("die_hard")).module
    module.add([*(INDENT * n + "if True:" for n in range(101)), INDENT * 101 + "pass"])
    with pytest.raises(UsageError, match="die_hard is nested too deeply"):
        module.execute()
