"""Invariants over quorums, messages and data are checked after every step of a run."""

from __future__ import annotations

import random
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.interface.loading import model_of
from spectrace_impl.records.conditions import Evaluator
from spectrace_impl.records.incremental import Change
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator

SHELF = """protocol shelf
param top: int
type Key = 0..top
type Node = 0..1
network bag
message Note(a: Key, b: Key)
process Node
    var count: map Key -> 0..2 = {k: 0 for k in Key}
    var held: set[Key] = {}
    var last: Key = 0
    action Count(k: 0..2)
        count[k] := (count[k] + 1) % 3
    action Tell(a: 0..2, b: 0..2)
        send Note(a, b) to 1 - self
    action Point(k: 0..2)
        last := k
    on Note(a, b)
        held := held + {a} - {b}
def has(n: Node, k: Key) = k in held[n]
instance small: top = 3
"""
# Each as a spec writes it, and in Python.
ATOMS = [
    ("count[{n}][{x}] == 2",) * 2,
    ("count[{n}][{x}] < count[0][{y}]",) * 2,
    ("{x} in held[{n}]",) * 2,
    ("{x} == last[{n}]",) * 2,
    ("len(held[{n}]) == 1",) * 2,
    ("has({n}, {x})", "{x} in held[{n}]"),
    ("sent Note({x}, {y})", "({x}, {y}) in notes"),
    ("sent Note(_, {x})", "any(m[1] == {x} for m in notes)"),
]


def draw_formula(rng: random.Random, names: str, depth: int) -> tuple[str, str]:
    if not names or (len(names) < 2 and depth and rng.random() < 0.4):
        name = "xy"[len(names)]
        text, code = draw_formula(rng, names + name, depth)
        domain, values = rng.choice([(": Key", "range(6)")] * 2 + [(" in held[0]", "held[0]")])
        word, function = rng.choice([("forall", "all")] * 3 + [("exists", "any")])
        return f"({word} {name}{domain}. {text})", f"{function}({code} for {name} in {values})"
    if not depth:
        values = {"n": rng.randrange(2), "x": rng.choice(names), "y": rng.choice(names)}
        text, code = (x.format(**values) for x in rng.choice(ATOMS))
        negation = rng.choice(["", "not "])
        return f"({negation}({text}))", f"({negation}({code}))"
    (a, p), (b, q) = (draw_formula(rng, names, rng.randrange(depth)) for _ in range(2))
    word = rng.choice(["and", "or", "implies"])
    return f"({a} {word} {b})", f"(not {p} or {q})" if word == "implies" else f"({p} {word} {q})"


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in range(1, 5))]
)
def test_random_invariants_agree_with_python_after_each_step(tmp_path: Path, seed: int) -> None:
    rng = random.Random(seed)
    formulas = {f"P{n}": draw_formula(rng, "", 2) for n in range(20)}
    spec = tmp_path / "shelf.spec"
    spec.write_text(SHELF + "".join(f"invariant {n}: {x}\n" for n, (x, _) in formulas.items()))
    codes = {name: compile(code, name, "eval") for name, (_, code) in formulas.items()}
    held: dict[str, bool] = {}
    seen = Counter[tuple[bool, bool]]()

    class Comparing(Shadow):
        def _check(self, before: Any, written: Any) -> None:
            names = self.state | {"notes": {x.values[:2] for x in self.log.all}}
            for prop in self.invariants:
                name = prop.property.name
                change = Change(before, self.changed_messages) if held.get(name) else None
                held[name] = prop.holds(Evaluator(self.state, self.log), change)
                assert held[name] == eval(codes[name], names), formulas[name][0]
                seen[bool(change), held[name]] += 1

    plan = make_plan(model_of(spec), None, None, {"top": 1 << 40})
    shadow = Comparing(plan)
    Simulator(plan, seed, FaultRates(delay=0.1), shadow=shadow).run(2)
    assert shadow.unchecked() == [] and len(seen) == 4 and min(seen.values()) > 10


BLINK = """protocol blink
sort Lamp, Item
quorum Most of Lamp
single process Panel
    var ticks: int = 0
    var dark: set[Lamp] = {}
    var uses: map Item -> int = {i: 0 for i in Item}
    action Tick(i: Item)
        ticks += 1
        dark := Lamp if ticks == 701 else {}
        uses := {j: 0 for j in Item}
        uses[i] := 2 if ticks == 701 else 1
instance three: Lamp = 3, Item = 2
"""


def run_blink(tmp_path: Path, claim: str, **options: Any) -> Any:
    (tmp_path / "blink.spec").write_text(f"{BLINK}invariant Claim: {claim}\n")
    sizes = {"Item": 1 << 40}
    return spectrace.run(tmp_path / "blink.spec", sizes=sizes, duration=80, explore=0, **options)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "claim",
    [
        "exists q: Most. forall l in q. l not in dark",
        "forall i: Item. uses[i] <= 1",
        "sum(uses[i] for i in Item) <= 1",
        "forall i, j: Item. i != j and uses[i] == 0 and uses[j] == 0 implies ticks != 701",
    ],
)
def test_one_bad_state_late_in_a_run_is_named(tmp_path: Path, claim: str) -> None:
    record = tmp_path / "run.ndjson"
    assert "Claim is violated at step 701," in str(run_blink(tmp_path, claim, record=record))
    rejection = spectrace.validate(tmp_path / "blink.spec", record)
    assert rejection.data()["diagnosis"]["line"]["state"]["ticks"] == 701


def test_an_eager_step_does_not_hide_the_initial_state(tmp_path: Path) -> None:
    spec = tmp_path / "wake.spec"
    action = "    action Wake\n        require not up\n        up := true\n"
    spec.write_text(
        f"protocol wake\ntype Node = 0..1\nprocess Node\n    var up: bool = false\n{action}"
        "invariant Awake: up[0] or up[1]\n"
    )
    record = tmp_path / "run.ndjson"
    assert (
        spectrace.run(spec, timers={"Wake": "eager"}, record=record, explore=0).property == "Awake"
    )
    assert spectrace.validate(spec, record).verdict == "reject"


def test_countless_values_are_not_counted_as_a_few(tmp_path: Path) -> None:
    assert run_blink(tmp_path, "len({i for i in Item if uses[i] == 0}) < 9").unchecked == ["Claim"]


def test_work_that_outgrows_the_run_is_sampled_from_a_named_step(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("spectrace_impl.records.follower.FREE_WORK", 0)
    entries = run_blink(tmp_path, "forall n in 0..ticks. n * n >= n").not_checked
    (entry,) = (x for x in entries if x.kind == "property")
    assert entry.reason.startswith("from step 5")


@pytest.mark.slow
def test_the_work_for_paxos_is_linear(simulate: Any) -> None:
    rates = []
    for seconds in (6, 60):
        outcome, _, cluster = simulate("paxos", faults="", seconds=seconds)
        assert not cluster.shadow.sampled
        rates.append(cluster.shadow.work["DecidedByMajority"] / outcome.steps)
    assert rates[1] < 1.2 * rates[0]


@pytest.mark.parametrize(("limit", "verdict"), [(3, "violated"), (10**6, "unknown")])
def test_a_step_property_over_stored_records_is_checked_until_it_is_costly(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, limit: int, verdict: str
) -> None:
    monkeypatch.setattr("spectrace_impl.records.follower.FREE_WORK", 200)
    monkeypatch.setattr("spectrace_impl.records.follower.WORK_PER_STEP", 0)
    spec = tmp_path / "tickets.spec"
    spec.write_text(f"""protocol tickets
type Number = 0..1000000000
record Ticket(number: Number)
single process Desk
    var latest: Ticket = Ticket(70)
    action Draw
        latest := Ticket(latest.number + 1)
def is_early() = latest.number < 70 + {limit}
step Early: forall n: Number. (latest'.number == n) == (latest'.number == n and is_early())
""")
    run = spectrace.run(spec, duration=1, timers={"Draw": 0.01}, explore=0)
    assert run.verdict == verdict
    assert run.failed_at == 4 if run.exit == 12 else "checked in only some states" in str(run)
