"""The solver and the postponing of silent steps give the verdict and line of the explicit search.

`SPECTRACE_LOG_SEEDS=1000:3000` draws other cases.
"""

import json
import os
from collections import Counter
from random import Random

import pytest
from fuzz.focus import draw_focus
from fuzz.generator import generate
from fuzz.product import Workspace
from judgements import ANY_GAP, judgement, verdict_despite
from tiers import long

import spectrace
from spectrace.core.spec.semantics.initial import NoInitialValue
from spectrace.logs.events.binding import parse_binding

from .searches import (
    listing_all,
    racing,
    refuting_suspects,
    solving_first,
    solving_in_pieces,
    without_solver,
)
from .walks import walk, write

pytestmark = [pytest.mark.slow, pytest.mark.verdict]

SPEC = """protocol tanks
sort Tank
var level: map Tank -> 0..3 = {t: 0 for t in Tank}
var shut: set[Tank] = {}
var spilt: 0..2 = 0
action Fill(t: Tank, n: 1..2)
    require level[t] + n <= 3
    level[t] += n
action Leak(t: Tank)
    require level[t] > 0
    level[t] -= 1
action Pour(t: Tank, u: Tank)
    require level[t] > level[u]
    level[u] += 1
action Shut(t: Tank)
    require t not in shut and level[t] < 2
    shut += {t}
action Swap(t: Tank)
    if len(shut) == 2
        choose u in shut
        shut -= {u}
    shut += {t}
    level[t] := len(shut)
action Spill(t: Tank)
    require level[t] > 1
    spilt := (spilt + 1) % 3
invariant Low: forall t: Tank. level[t] < 3
lemma Even: forall t, u: Tank. level[t] <= level[u] + 2
lemma Dry: spilt < 2
"""
MODULE = r"""---- MODULE Tanks ----
EXTENDS Naturals, FiniteSets
CONSTANT Tank
VARIABLES level, shut, spilt
Init == level = [t \in Tank |-> 0] /\ shut = {} /\ spilt = 0
Set(t, n) == level' = [level EXCEPT ![t] = n] /\ UNCHANGED <<shut, spilt>>
Fill(t, n) == level[t] + n <= 3 /\ Set(t, level[t] + n)
Leak(t) == level[t] > 0 /\ Set(t, level[t] - 1)
Pour(t, u) == level[t] > level[u] /\ Set(u, level[u] + 1)
Shut(t) == t \notin shut /\ level[t] < 2 /\ shut' = shut \cup {t} /\ UNCHANGED <<level, spilt>>
Spill(t) == level[t] > 1 /\ spilt' = (spilt + 1) % 3 /\ UNCHANGED <<level, shut>>
Swap(t) == \E gone \in IF Cardinality(shut) = 2 THEN {{u} : u \in shut} ELSE {{}} :
    /\ shut' = (shut \ gone) \cup {t}
    /\ level' = [level EXCEPT ![t] = Cardinality(shut')]
    /\ UNCHANGED spilt
Next == \E t \in Tank : \/ Leak(t) \/ Shut(t) \/ Spill(t) \/ Swap(t)
                        \/ \E n \in 1..2 : Fill(t, n)
                        \/ \E u \in Tank : Pour(t, u)
Low == \A t \in Tank : level[t] < 3
Even == \A t, u \in Tank : level[t] <= level[u] + 2
Dry == spilt < 2
====
"""
ACTIONS = ["Fill", "Swap", "Leak", "Pour", "Shut", "Spill"]
FORMS = ["A", "A", "A?", "A*", "A{k}", "A if enabled", "A | B", "A; B?", "(A | B)*"]


def list_seeds(default):
    return range(*map(int, os.environ.get("SPECTRACE_LOG_SEEDS", default).split(":")))


def draw_plan(rng, first, actions):
    names = {"A": first, "B": rng.choice(actions)}
    return rng.choice(FORMS).translate(str.maketrans(names))


def draw_tanks(rng):
    events = [
        {"when": f"ev == {n}", "do": draw_plan(rng, action, ACTIONS)}
        for n, action in enumerate(["Fill", *rng.sample(ACTIONS, 2)])
    ]
    events.append({"when": "ev == 'start'", "set": {"level[t]": "k"}})
    silent = [
        {
            "do": rng.choice([action, action, f"{action} | Leak", f"Leak; {action}"]),
            "run": rng.choice([1, 1, 1, 2, 2, 5]),
            "limit": rng.choice([2, 99, 99]),
            "when": rng.choice(["true", "true", "ev != 1"]),
            "args": rng.choice([{}, {"t": "missing"}, {"t": "missing"}]),
        }
        for action in rng.sample(["Leak", "Leak", "Fill", *ACTIONS], rng.choice([0, 1, 1, 2]))
    ]
    binding = {
        "sizes": {"Tank": list("abc")},
        "names": {"t": "Tank = t"},
        "before": {"level[t]": "was"},
        "after": {"level[t]": "level", "spilt": rng.choice(["spilt", {"update": "spilt"}])},
        "skip": rng.sample(["Low", "Even", "Dry"], rng.randint(1, 3)),
        "order": rng.choice([{}, {"by": "time", "uncertainty": rng.randint(1, 2)}]),
        "repeat": 8,
        "event": events,
        "silent": silent,
    }
    lines = []
    for time in range(rng.randint(3, 8)):
        line = {"ev": rng.randrange(min(time + 1, 3)), "ts": time, "k": rng.randrange(3)}
        line |= {"t": rng.choice("abc"), "node": rng.choice("xy")}
        shown = {"level": 0.35, "was": 0.15, "spilt": 0.05}
        lines.append(
            line | {x: rng.randrange(3) for x, odds in shown.items() if rng.random() < odds}
        )
    if rng.random() < 0.2:
        lines[0]["ev"] = "start"
    return binding, lines


def format_toml(x):
    if isinstance(x, dict):
        return f"{{{', '.join(f'{json.dumps(k)} = {format_toml(v)}' for k, v in x.items())}}}"
    return f"[{', '.join(map(format_toml, x))}]" if isinstance(x, list) else json.dumps(x)


def compare(spec, log, binding, searches, seen):
    parsed = parse_binding("".join(f"{k} = {format_toml(v)}\n" for k, v in binding.items()))
    with listing_all():
        expected = spectrace.validate(spec, log, parsed, strict=True)
    # The lines lack fields and arguments at random, which is a gap at times.
    verdict = verdict_despite(expected, ANY_GAP)
    for search in [racing, *searches] if verdict != "inconclusive" else ():
        with search():
            found = spectrace.validate(spec, log, parsed, strict=True)
        assert verdict_despite(found, ANY_GAP) == verdict, f"{binding}\n{found}\n{expected}"
        assert judgement(found) == judgement(expected), f"{binding}\n{found}\n{expected}"
        # Of two concurrent lines that contradict each other, either may be named.
        assert binding.get("order") or found.place == expected.place, f"{binding}\n{found}"
        postponing = found.result.search.postponing
        seen[verdict, search.__name__] += 1
        seen[verdict, "refuted" if search is refuting_suspects else "solved"] += (
            found.result.is_solved
        )
        seen[verdict, "postponed"] += bool(postponing and postponing.postponed)


@pytest.mark.parametrize(
    ("name", "count"), [("tanks.spec", 12), ("Tanks.tla", 5), long("Tanks.tla", 12)]
)
def test_random_bindings(count: int, name, tmp_path):
    is_tla = name == "Tanks.tla"
    (tmp_path / name).write_text(MODULE if is_tla else SPEC)
    config = "CONSTANT Tank = {a} INIT Init NEXT Next INVARIANTS Low Even Dry"
    (tmp_path / "Tanks.cfg").write_text(config)
    searches = (
        [without_solver]
        if is_tla
        else [without_solver, solving_first, solving_in_pieces, refuting_suspects]
    )
    seen = Counter()
    for seed in list_seeds(f"0:{count}"):
        print("seed", seed)
        binding, lines = draw_tanks(Random(seed))
        compare(tmp_path / name, write(tmp_path / "log", lines), binding, searches, seen)
    print(seen)
    assert is_tla or seen["reject", "refuted"]
    assert seen["reject", "postponed"]
    for verdict in ("accept", "reject"):
        assert seen[verdict, "without_solver"]
        assert seen[verdict, "solved"] >= 0.7 * 2 * seen[verdict, "solving_first"]


def draw_walk(rng, instance):
    """A walk that shows no argument and few variables, perhaps with one line out of place."""
    steps = walk(instance, 6, rng.randrange(1000))
    actions = sorted({step["action"].partition("#")[0] for step in steps})
    variables = [name for name, var in instance.model.vars.items() if name.isidentifier()]
    lines = [
        {
            "ev": step["action"].partition("#")[0],
            "k": 1,
            "post": {x: value for x, value in step["post"].items() if rng.random() < 0.4},
        }
        for step in steps
    ]
    if lines and rng.random() < 0.6:
        lines.insert(rng.randrange(len(lines)), rng.choice(lines))
    binding = {
        "instance": next(iter(instance.model.instances), None),
        "states": 300,
        "repeat": 3,
        "after": {x: f"post[{x!r}]" for x in variables},
        "event": [{"when": f"ev == {x!r}", "do": draw_plan(rng, x, actions)} for x in actions],
    }
    return {key: value for key, value in binding.items() if value}, lines


def test_random_specs(tmp_path):
    seen = Counter()
    for seed in list_seeds("0:8"):
        print("seed", seed)
        rng = Random(seed)
        workspace = Workspace(tmp_path / str(seed))
        try:
            spec = workspace.write(generate(rng, draw_focus(rng), workspace).render(frozenset()))
            binding, lines = draw_walk(rng, spectrace.bind(spec))
            compare(
                spec,
                write(tmp_path / "log", lines),
                binding,
                [solving_first, solving_in_pieces],
                seen,
            )
        except spectrace.SpecErrors, spectrace.BindError, spectrace.UsageError, NoInitialValue:
            seen["refused"] += 1
    print(seen)
    assert seen["accept", "solved"] and seen["reject", "solved"]
