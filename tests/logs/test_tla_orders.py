"""Random TLA+ modules and logs with clocks: the reductions against all orders and all states."""

import json
import os
from collections import Counter
from functools import cache
from pathlib import Path
from random import Random

import pytest
from tiers import long

import spectrace
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.logs.tla.search import TlaSearch
from spectrace.logs.validation.footprints import Footprints
from spectrace.logs.validation.validate import Validation

NODES = (1, 2, 3)
GUARDS = [
    "x[i] < 2",
    "x[j] = x[i]",
    "x[(i % 3) + 1] > 0",
    "y[j][i] = 0",
    "y[i] # y[j]",
    "j \\in s",
    "i \\notin s",
    "s # {}",
    "c = 0",
    "t < 2",
    "\\A n \\in Node : x[n] < 2",
    "\\E n \\in s : n # i",
    "Len(q[i]) > 0",
    "j \\in DOMAIN q[i]",
    "Sum(3) < 3",
]
UPDATES = {
    "x": [
        "x' = [x EXCEPT ![i] = @ + 1]",
        "x' = [x EXCEPT ![i] = x[j] + 1]",
        "x' = [x EXCEPT ![j] = 0, ![i] = @ + 1]",
        "x' = [x EXCEPT ![c + 1] = 1]",
        "x' = IF c = 0 THEN [x EXCEPT ![i] = 2] ELSE x",
        "\\E k \\in {i, j} : x' = [x EXCEPT ![k] = 1]",
        "x' = [n \\in Node |-> x[(n % 3) + 1]]",
    ],
    "y": ["y' = [y EXCEPT ![i][j] = 1 - @]", "y' = [y EXCEPT ![j] = y[i]]"],
    "s": [
        "s' = s \\cup {i}",
        "s' = s \\ {j}",
        "s' = s \\cup {x[i]}",
        "s' = s \\cup {x[i]} /\\ s' = s",
        "\\E j2 \\in s : s' = s \\ {j2}",
    ],
    "q": ["q' = [q EXCEPT ![j] = Append(@, i)]", "q' = [q EXCEPT ![i] = <<>>]"],
    "c": ["c' = 1 - c", "c' = x'[i] % 2", "c' = t % 2", "c' \\in {0, 1}"],
    "t": ["t' = t + 1", "t' = 2 * t + x[i]", "t' = t + 1 /\\ t' = 2"],
}
PROPERTIES = [
    "",
    "",
    "INVARIANT Entries",
    "INVARIANT Typed",
    "INVARIANT Whole",
    "INVARIANT Early",
    "PROPERTY Calm",
    "INVARIANT Entries Whole",
]
MODULE = """---- MODULE M ----
EXTENDS Integers, Sequences
VARIABLES x, y, s, q, c, t
Node == 1..3
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE x[n] + Sum(n - 1)
Init == /\\ x = [n \\in Node |-> 0] /\\ y = [n \\in Node |-> [m \\in Node |-> 0]]
        /\\ s = {} /\\ q = [n \\in Node |-> <<>>] /\\ c = 0 /\\ t = 0
%s
Next == \\E i, j \\in Node : A(i, j) \\/ B(i, j) \\/ C(i, j) \\/ Quiet(i, j)
Entries == \\A n \\in Node : x[n] = 0 \\/ q[n] = <<>>
Typed == x \\in [Node -> 0..1]
Whole == x[1] <= x[2] + 1 /\\ (1 \\in s => x[3] = 0)
Early == t # 1 \\/ x[1] = 0
Calm == [][x' # x => s = {}]_x
====
"""


def draw_action(rng, name, changed):
    parts = rng.sample(GUARDS, rng.choice([0, 0, 1]))
    parts += [rng.choice(UPDATES[v]) if v in changed else f"UNCHANGED {v}" for v in UPDATES]
    return f"{name}(i, j) == " + " /\\ ".join(f"({part})" for part in parts)


class Case:
    def __init__(self, rng):
        self.rng = rng
        actions = [draw_action(rng, x, rng.sample("xysqct", rng.randint(1, 2))) for x in "ABC"]
        actions.append(draw_action(rng, "Quiet", rng.choice(["t", "t", "c", "s"])))
        Path("M.tla").write_text(MODULE % "\n".join(actions))
        Path("M.cfg").write_text(f"INIT Init NEXT Next {rng.choice(PROPERTIES)}")
        self.machine = TlaMachine(OpenModel(TlaOptions(Path("M.tla"), None)).evaluator)
        self.start = self.machine.key(next(self.machine.initial_states()))
        self.steps = cache(self._list_steps)

    def _list_steps(self, key):
        """The name, the arguments, the state after it, and whether the properties hold."""
        machine = self.machine
        state = machine.make_state(key)
        return [
            (
                step.action.name,
                dict(step.arguments),
                machine.key(step.state),
                not machine.find_violation(state, step.state),
            )
            for step in machine.steps(state)
        ]

    def draw_log(self):
        """A run, which may violate properties, with clocks that hide most of its order."""
        rng = self.rng
        self.has_silent = rng.random() < 0.4
        self.guarded = rng.choice([None, None, "A"])
        key = self.start
        clocks = {n: Counter() for n in NODES}
        self.lines = []
        while len(self.lines) < 7 and self.steps(key) and rng.random() < 0.97:
            name, arguments, key, _ = rng.choice(self.steps(key))
            if name == "Quiet":
                continue
            node = arguments["i"]
            clocks[node] |= clocks[rng.choice(NODES)] if rng.random() < 0.25 else Counter()
            clocks[node][str(node)] += 1
            full = self._describe(key, node) | {"j": arguments["j"]}
            shown = {k: v for k, v in full.items() if rng.random() < (0.8 if k in "xj" else 0.15)}
            self.lines.append({"ev": name, "node": node, "vc": dict(clocks[node]), **shown})
        for line in rng.sample(self.lines, min(len(self.lines), rng.randint(0, 1))):
            line[rng.choice(["x", "c", "j"])] = rng.randint(1, 2)
        rng.shuffle(self.lines)

    def _describe(self, key, node):
        x, y, s, q, c, _ = key
        return {
            "x": x[node - 1],
            "y": list(y[node - 1]),
            "s": sorted(s),
            "q": list(q[node - 1]),
            "c": c,
        }

    def _explain(self, key, line):
        wanted = {"i": line["node"]} | ({"j": line["j"]} if "j" in line else {})
        steps = [
            s for s in self.steps(key) if s[0] == line["ev"] and wanted.items() <= s[1].items()
        ]
        reached = [after for _, _, after, holds in steps if holds]
        for after in [key] if line["ev"] == self.guarded and not steps else reached:
            if all(line.get(k, v) == v for k, v in self._describe(after, line["node"]).items()):
                yield after

    def is_behaviour(self):
        @cache
        def can_finish(left, key):
            silent = [s[2] for s in self.steps(key) if self.has_silent and s[0] == "Quiet" and s[3]]
            return not left or any(
                can_finish(left - {n}, after)
                for n in left
                if not any(self._precedes(self.lines[m], self.lines[n]) for m in left - {n})
                for before in {key, *silent}
                for after in self._explain(before, self.lines[n])
            )

        return can_finish(frozenset(range(len(self.lines))), self.start)

    def _precedes(self, a, b):
        return b["vc"].get(str(a["node"]), 0) >= a["vc"][str(a["node"])]

    def validate(self):
        binding = "order = { shuffled = true }\n"
        if self.guarded:
            compared = {"x": "x[i]", "y": "y[i]", "q": "q[i]", "s": "s", "c": "c"}
            absent = compared.keys() - {field for line in self.lines for field in line}
            unmade = [f"comparison {compared[field]} = {field}" for field in sorted(absent)]
            binding += f"not_checked = {json.dumps(unmade)}\n"
            binding += 'names = { i = "node" }\n'
            binding += 'after = { "x[i]" = "x", "y[i]" = "y", "q[i]" = "q", s = "s", c = "c" }\n'
            for name in "ABC":
                suffix = " if enabled" if name == self.guarded else ""
                binding += f"[[event]]\nwhen = \"ev == '{name}'\"\ndo = '{name}(j = j){suffix}'\n"
        binding += '[[silent]]\ndo = "Quiet"\nargs = { i = "missing" }\n' * self.has_silent
        Path("b.toml").write_text(binding)
        Path("log.ndjson").write_text("".join(json.dumps(line) + "\n" for line in self.lines))
        return spectrace.validate("M.tla", "log.ndjson", "b.toml")


def compare(seeds, monkeypatch):
    seen = Counter()
    for seed in seeds:
        case = Case(Random(seed))
        for _ in range(4):
            case.draw_log()
            if not case.lines:
                continue
            expected = "accept" if case.is_behaviour() else "reject"
            result = case.validate()
            assert result.verdict == expected, seed
            seen[expected, result.result.thorough] += 1
            with monkeypatch.context() as patch:
                patch.setattr(Validation, "_search_deferred", lambda *_: None)
                if result.result.thorough and seen.total() % 2:
                    assert case.validate().verdict == expected, seed
                elif result.result.thorough:
                    patch.setattr(TlaSearch, "make_footprints", make_no_footprints)
                    patch.setattr(TlaSearch, "_note_refusal", lambda *_: None)
                    assert case.validate().verdict == expected, seed
    return seen


def make_no_footprints(search, exact):
    return Footprints(search.rules, ())


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [8, long(25)])
def test_random_logs_with_clocks_agree_with_brute_force(count: int, monkeypatch):
    seen = compare(range(count), monkeypatch)
    assert seen["accept", False] and seen["accept", True] and seen["reject", True]


@pytest.mark.long(reason="more seeds of the test above")
def test_more_random_logs_agree_with_brute_force(monkeypatch):
    first, last = map(int, os.environ.get("SPECTRACE_LOG_SEEDS", "25:400").split(":"))
    assert compare(range(first, last), monkeypatch)["accept", True]


@pytest.mark.verdict
def test_the_logs_of_one_module_agree_with_brute_force(monkeypatch):
    assert compare([0], monkeypatch)
