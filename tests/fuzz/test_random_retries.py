"""Random clients that retry: the search with renumbered connections against three other judges."""

import random
from collections import Counter
from contextlib import suppress

import pytest
from judgements import ANY_GAP, passes_despite
from oracle import verdicts
from oracle.graph import TooLarge
from tiers import split_seeds

import spectrace
from fuzz.fair_protocols import FORMULAS, indent
from spectrace.core.checking.spec import endless_closing
from spectrace.core.engines.replay import as_step, outcomes
from spectrace.core.engines.results import Trace
from spectrace.core.engines.retries import show_fairness
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.formulas import is_violated_on_lasso
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate
from spectrace.core.spec.semantics.renumbering import measure_backlog, renumber

pytestmark = [pytest.mark.verdict, pytest.mark.slow(drafts=True)]
MAX_STATES = 500


def write_design(seed, closes=None, has_liveness=True):
    """With a number of `closes`, a counter makes the design finite."""
    draw = random.Random(f"retries {seed}")

    def maybe(probability, *lines):
        return list(lines) if draw.random() < probability else []

    def step(head, *body):
        fairness = draw.choice(["", "fair ", "fair ", "fair ", "strongly fair "])
        return [fairness + head, *indent(body or ["pass"])]

    def leave(*lines):
        return ["if left > 0", *indent(["left -= 1", *lines])] if closes else list(lines)

    twice = maybe(0.3, *maybe(0.5, "send Ask"), "close Server")
    budget = [f"durable left: 0..{closes} = {closes}"] if closes else []
    client = ["dials Server", "var waiting: bool = false", "var got: bool = false", *budget]
    client += step("action Try", "require not waiting", *leave("waiting := true", "send Ask"))
    timeout = leave("waiting := false", "close Server", *twice)
    client += maybe(0.6, *step("action Timeout", "require waiting", *timeout))
    reply = leave("waiting := false", "close")
    client += step("on Reply", draw.choice(["got := true", "got := not got"]), *reply)
    client += maybe(0.6, *step("on disconnect(Server)", "waiting := false"))
    server = ["var flag: bool = false", *maybe(0.3, *step("action Flip", "flag := not flag"))]
    answer = maybe(0.3, "require not flag")
    answer += maybe(0.2, "if not flag", "    send Reply") or ["send Reply"]
    answer += maybe(0.3, "close")
    server += step("on Ask", *answer, *maybe(0.3, "flag := true"))
    server += maybe(0.4, *step("on disconnect(Client)", "flag := false"))
    sweep = ["choose evicts in {false, true}", "if evicts", "    close Client", "else"]
    if seed % 3 == 0 and not closes:
        server += step("action Sweep", *sweep, "    flag := true")
    conditions = ["got", "waiting", "not waiting", "flag", "not flag", "(not sent Ask)"]
    claims = maybe(0.2, f"invariant Safe: {' or '.join(draw.sample(conditions, 3))}")
    claims += [f"terminal: {draw.choice(['true', 'true', 'not waiting'])}"]
    formula = draw.choice(FORMULAS).format(*(f"({x})" for x in draw.sample(conditions, 2)))
    claims += [f"liveness Live: {formula}"] * has_liveness
    faults = ["disconnect", "crash(Client)", "crash(Server)", "stop(Server)"]
    items = ["network tcp", *maybe(0.5, f"fault {draw.choice(faults)} <= 1")]
    items += ["backlog 2"] * (closes is None)
    lines = ["protocol retries", "network tcp", "message Ask", "message Reply"]
    lines += ["single process Client", *indent(client), "single process Server", *indent(server)]
    return "\n".join([*lines, *claims, f"instance drawn: {', '.join(items)}", ""])


def write_busy_server(seed, fault="", backlog=None):
    """A server whose handlers count connections, or disable each other."""
    draw = random.Random(f"busy {seed}")
    counts, most = draw.random() < 0.5, draw.randint(2, 5)
    greets = not counts or draw.random() < 0.3
    fairness = draw.choice(["fair", "fair", "strongly fair"])
    at_once = draw.random() < 0.3
    greeting = ["send Hello"] * greets
    client = ["dials Server", "var waiting: bool = false", "fair action Try"]
    client += indent(
        [
            "require not waiting",
            *greeting,
            "send Ask",
            "close Server" if at_once else "waiting := true",
        ]
    )
    client += ["action Timeout", *indent(["require waiting", "waiting := false", "close Server"])]
    client += ["fair on Reply", *indent(["waiting := false", "close"])]
    client += ["fair on disconnect(Server)", "    waiting := false"]
    server = ["var busy: bool = false", "durable served: bool = false"]
    server += ["fair on Hello", f"    busy := {draw.choice(['true', 'true', 'false'])}"] * greets
    server += ["fair action Rest", *indent(["require busy", "busy := false"])] * greets
    answer = ["require not busy"] * (draw.random() < 0.7) + ["served := true", "send Reply"]
    claims = ["terminal: true"]
    if counts:
        is_ring = draw.random() < 0.3  # then no single variable gains a value
        cap = draw.choice([most, most + 1])
        server += [f"var {name}: 0..{most + 1} = 0" for name in ("taken", "freed")]
        step = (
            f"taken := (taken + 1) % {most + 2}" if is_ring else f"taken := min(taken + 1, {cap})"
        )
        free = f"freed := (freed + 1) % {most + 2}" if is_ring else "taken := max(taken - 1, 0)"
        answer.append(step)
        server += ["fair on disconnect(Client)", *indent(["if taken != freed", f"    {free}"])]
        claims.append(f"invariant Room: (taken + {most + 2} - freed) % {most + 2} <= {most}")
    else:
        claims.append("liveness Served: eventually served")
    server += [f"{fairness} on Ask", *indent(answer)]
    lines = [
        "protocol busy",
        "network tcp",
        *["message Hello"] * greets,
        "message Ask",
        "message Reply",
    ]
    lines += ["single process Client", *indent(client), "single process Server", *indent(server)]
    items = [
        "network tcp",
        *[f"fault {fault} <= 1"] * bool(fault),
        *[f"backlog {backlog}"] * bool(backlog),
    ]
    return "\n".join([*lines, *claims, f"instance drawn: {', '.join(items)}", ""])


@pytest.fixture(autouse=True)
def renumber_at_once(monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_STATES", 1)
    monkeypatch.setattr(endless_closing, "FIRST_PYTHON_STATES", 1)
    monkeypatch.setattr(endless_closing, "closes_endlessly", lambda _: True)


def check(text, seed):
    print(text)
    engine = "python" if seed % 4 else "compiled"
    limits = {"max_states": MAX_STATES} if engine == "python" else {}
    result = spectrace.check(text, engine=engine, swarm=False, rivals="off", **limits)
    assert str(result)
    return result


def list_renumbered_states(instance):
    backlog = instance.model.get_backlog(instance.name)
    states = list(initial_states(instance))
    for state in states:
        for _, outcome in outcomes(instance, state):
            after = renumber(instance, outcome.state)
            if measure_backlog(instance, after) <= backlog and after not in states:
                states.append(after)
    return states


@pytest.mark.parametrize("seeds", split_seeds(8, 80, in_ci=8), ids=str)
def test_both_implementations_reach_the_same_number_of_states(seeds):
    compared = 0
    for seed in seeds:
        result = check(text := write_design(seed, has_liveness=False), seed)
        if passes_despite(result, ANY_GAP) and result.distinct_states < MAX_STATES:
            instance = with_unlimited_capacities(spectrace.bind(text))
            assert result.distinct_states == len(list_renumbered_states(instance))
            compared += 1
    assert compared


@pytest.mark.parametrize("seeds", split_seeds(8, 80, in_ci=8), ids=str)
def test_a_design_with_a_counter_has_the_verdict_of_the_oracle(seeds, tmp_path):
    compared = Counter()
    for seed in seeds:
        path = tmp_path / f"{seed}.spec"
        path.write_text(text := write_design(seed, closes=3), encoding="utf-8")
        with suppress(TooLarge):
            expected = verdicts.check(verdicts.load(path), 2 * MAX_STATES).verdicts
            result = check(text, seed)
            if result.verdict != "unknown" and not (result.cut and result.verdict == "holds"):
                assert result.verdict in {verdict for verdict, _ in expected}
                compared[result.verdict] += 1
    assert compared


def can_always_recover(instance):
    """Does a way without faults, and within the backlog, lead from each state to the goal?"""
    states = list_renumbered_states(instance)
    goal = instance.temporal[0].first
    successors = [
        [renumber(instance, x.state) for step, x in outcomes(instance, state) if step.is_own]
        for state in states
    ]
    good = [x for x in states if evaluate(goal, {}, EvaluationScope(instance, x))]
    for target in good:
        good += [x for x, after in zip(states, successors) if target in after and x not in good]
    return len(good) == len(states)


@pytest.mark.parametrize("seeds", split_seeds(8, 80, in_ci=8), ids=str)
def test_recoverable_holds_if_every_state_recovers_within_the_backlog(seeds):
    compared = Counter()
    for seed in seeds:
        goal = random.Random(seed).choice(["got", "not waiting", "not flag", "not sent Ask"])
        text = write_design(seed, has_liveness=False) + f"recoverable Back: {goal}\n"
        result = check(text, seed)
        is_decided = result.verdict == "holds" or result.property == "Back"
        if result.distinct_states < MAX_STATES and (is_decided or "Back may need" in str(result)):
            instance = with_unlimited_capacities(spectrace.bind(text))
            assert (result.verdict == "holds") == can_always_recover(instance)
            compared[result.verdict, bool(result.cut)] += 1
    assert compared["holds", True]


def test_a_way_back_that_leaves_the_backlog_is_no_pass():
    result = check(write_design(111, has_liveness=False) + "recoverable Back: not waiting\n", 111)
    assert result.verdict == "unknown" and "Back may need a larger `backlog`" in str(result)


def draw_lasso(instance, draw):
    """A random walk with the real numbers, until it repeats a state on any connections."""
    trace = Trace(next(initial_states(instance)))
    seen = []
    backlog = instance.model.get_backlog(instance.name)
    while (key := renumber(instance, trace.states[-1])) not in seen[:-1]:
        seen.append(key)
        steps = [as_step(*x) for x in outcomes(instance, trace.states[-1])]
        steps = [x for x in steps if measure_backlog(instance, x.state) <= backlog]
        if not steps or draw.random() < 0.02:
            return Trace(trace.initial, trace.steps, loop=len(trace))
        trace = Trace(trace.initial, (*trace.steps, draw.choice(steps)))
    return Trace(trace.initial, trace.steps, loop=seen.index(key))


@pytest.mark.parametrize("seeds", split_seeds(8, 80, in_ci=8), ids=str)
def test_no_fair_lasso_with_the_real_numbers_refutes_a_pass(seeds):
    decided = Counter()
    for seed in seeds:
        result = check(text := write_design(seed), seed)
        decided[result.verdict] += 1
        instance = with_unlimited_capacities(spectrace.bind(text))
        for number in range(40 if result.verdict == "holds" else 0):
            lasso = draw_lasso(instance, random.Random(number))
            positions = lasso.states[: max(len(lasso), lasso.loop + 1)]
            if is_violated_on_lasso(instance, instance.temporal[0], positions, lasso.loop):
                assert show_fairness(instance, lasso) is None
    assert decided["holds"] + decided["violated"]


def check_natively(text):
    print(text)
    return spectrace.check(text, engine="compiled", swarm=False, rivals="off", threads=1)


def is_starved(instance):
    """Does a client that never pauses keep each `on Ask` disabled again and again?

    With the real numbers, it greets on a new connection, which the server handles before it rests.
    """
    state = next(initial_states(instance))
    is_weak = not any(x.strong for a in instance.actions if a.name == "on Ask" for x in a.fair)
    for name in ["Try", "on Hello", "Timeout", "Rest"] * 4:
        steps = [x.state for action, x in outcomes(instance, state) if action.name == name]
        state = steps[-1] if steps else state
        if name == "on Hello" and any(x.name == "on Ask" for x, _ in outcomes(instance, state)):
            return False
    return is_weak


@pytest.mark.parametrize("seeds", split_seeds(6, 20, in_ci=4), ids=str)
def test_a_busy_server_passes_only_if_it_is_right_at_any_backlog(seeds):
    verdicts = Counter()
    for seed in seeds:
        result = check_natively(text := write_busy_server(seed))
        instance = with_unlimited_capacities(spectrace.bind(text))
        if instance.temporal:
            assert result.verdict != "holds"
            result = check_natively(write_busy_server(seed, backlog=2))
            expected = "unknown" if is_starved(instance) else "holds"
        else:  # a search with the real numbers and without a limit, as a bound makes it
            unlimited = spectrace.check(
                text + "    bound true\n", max_states=200_000, swarm=False, rivals="off"
            )
            expected = "violated" if unlimited.verdict == "violated" else "unknown"
        assert result.verdict == expected
        verdicts[expected] += 1
    assert len(verdicts) > 1


@pytest.mark.parametrize("seeds", split_seeds(6, 20, in_ci=1), ids=str)
def test_a_fault_keeps_every_failure(seeds):
    failures = 0
    for seed in seeds:
        fault = random.Random(seed).choice(["disconnect", "crash(Client)", "crash(Server)"])
        for backlog in None, 2:
            verdict = check_natively(write_busy_server(seed, backlog=backlog)).verdict
            if verdict != "holds":
                failures += 1
                assert check_natively(write_busy_server(seed, fault, backlog)).verdict != "holds"
    assert failures


def test_one_design_has_the_verdict_of_the_oracle(tmp_path):
    test_a_design_with_a_counter_has_the_verdict_of_the_oracle([0], tmp_path)


def test_one_design_has_as_many_states_in_both_implementations():
    test_both_implementations_reach_the_same_number_of_states([6])


def test_one_busy_server_starves_a_request():
    result = check_natively(text := write_busy_server(6, backlog=2))
    assert is_starved(with_unlimited_capacities(spectrace.bind(text)))
    assert result.verdict == "unknown" and "never pauses" in " ".join(str(result).split())
