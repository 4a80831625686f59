"""Random logs and bindings of one lock, in both languages, with a model in Python as the judge.

What is broken in a log is rejected or listed as not checked, and what adds nothing changes nothing.
"""

import copy
import json
import random
from pathlib import Path

import pytest
from judgements import judgement, verdict_despite

import spectrace
from spectrace.core.base.errors import UsageError

pytestmark = pytest.mark.verdict
MODULE = r"""---- MODULE Gate ----
EXTENDS Naturals{extends}
CONSTANTS Node, Nil
VARIABLES owner, total, paid
Init == owner = Nil /\ total = 0 /\ paid = [n \in Node |-> 0]
Enter(n, fee) == /\ owner = Nil /\ owner' = n
                 /\ total' = total + fee /\ paid' = [paid EXCEPT ![n] = fee]
Leave(n) == owner = n /\ owner' = Nil /\ UNCHANGED <<total, paid>>
Flee == \E n \in Node : owner = n /\ owner' = Nil /\ UNCHANGED <<total, paid>>
Next == Flee \/ \E n \in Node : Leave(n) \/ \E fee \in 1..3 : Enter(n, fee)
====
"""
SPEC = """protocol gate
sort Node
var owner: Node? = none
var total: 0..99 = 0
var paid: map Node -> 0..3 = {n: 0 for n in Node}
action Enter(n: Node, fee: 1..3)
    require owner == none
    owner := n
    total += fee
    paid[n] := fee
action Leave(n: Node)
    require owner == n
    owner := none
action Flee(n: Node)
    require owner == n
    owner := none
"""
NODES = ["p", "q", "r"]
ACTIONS = ["Enter", "Leave", "Flee"]
SIZES = f"[sizes]\nNode = {json.dumps(NODES)}\n"
LANGUAGES = ["Gate.tla", "gate.spec"]


def seeds(default, slow):
    later = [pytest.param(range(n, n + 200), marks=pytest.mark.long) for n in (1000, 2000)]
    return [range(default), pytest.param(range(100, 100 + slow), marks=pytest.mark.slow), *later]


@pytest.fixture(autouse=True)
def gate(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Gate.tla").write_text(MODULE.replace("{extends}", ""))
    Path("Gate.cfg").write_text("CONSTANTS Node = {p, q, r} Nil = Nil INIT Init NEXT Next")
    Path("gate.spec").write_text(SPEC)


def draw_run(rng):
    """The nodes often take their turns in the order of their files."""
    visitors = rng.choices(NODES, k=3)
    lines, total = [], 0
    for node in sorted(visitors) if rng.random() < 0.5 else visitors:
        fee = rng.randint(1, 3)
        total += fee
        state = {"node": node, "total": total, "paid": fee}
        lines += [{"ev": "Enter", "fee": fee} | state, {"ev": rng.choice(ACTIONS[1:])} | state]
    return stamp(lines, range(len(lines)))


def stamp(lines, order):
    """Gives the lines the vector clocks with which they have happened in this order."""
    clock = {}
    for line in (lines[n] for n in order):
        line["vc"] = clock = clock | {line["node"]: clock.get(line["node"], 0) + 1}
    return lines


def is_behaviour(lines):
    owner, total, paid = None, 0, {}
    for line in sorted(lines, key=lambda line: sum(line["vc"].values())):
        node = line.get("node")
        if line["ev"] == "Enter":
            if owner or node not in NODES:
                return False
            owner, total, paid[node] = node, total + line["fee"], line["fee"]
        elif node in (None, owner) and owner:
            node, owner = owner, None
        else:
            return False
        if (line["total"], line["paid"]) != (total, paid[node]):
            return False
    return True


class Layout:
    """How a run is written, and a binding that may leave out any part of it."""

    def __init__(self, rng, spec):
        self.spec = spec
        self.prefix = rng.choice(["", "post.", "post.data."])
        self.has_clocks = rng.random() < 0.6
        self.is_split = self.has_clocks and rng.random() < 0.6
        self.has_rules = spec.endswith(".spec") or rng.random() < 0.6
        share = rng.choice([0.6, 1])
        variables = [name for name in ("total", "paid") if rng.random() < share]
        self.binding = SIZES
        if not self.has_rules:
            renamed = [f'{name} = "{self.prefix}{name}"\n' for name in variables if self.prefix]
            self.binding += "[fields]\n" + "".join(renamed)
            return
        prefix = self.prefix
        if prefix and rng.random() < 0.5:
            self.binding += f'[fields]\nstate = "{prefix[:-1]}"\n'
            prefix = "state."
        typed = "Node = " * spec.endswith(".spec")
        self.binding += f'[names]\nwho = "{typed}node"\n[after]\n'
        left = {"total": "total", "paid": '"paid[who]"'}
        self.binding += "".join(f'{left[name]} = "{prefix}{name}"\n' for name in variables)
        for action in ACTIONS:
            given = ["n = node", *["fee = fee"] * (action == "Enter")]
            arguments = ", ".join(x for x in given if rng.random() < share)
            mention = rng.choice(["", f" and has({prefix}total)", f" and has({prefix}paid)"])
            self.binding += f"[[event]]\nwhen = \"ev == '{action}'{mention}\"\n"
            self.binding += f'do = "{action}({arguments})"\n'

    def write(self, lines):
        files = {}
        for line in copy.deepcopy(lines):
            name = f"{min(line['vc'].keys() & {line.get('node')}, default='p')}.ndjson"
            if not self.has_clocks:
                del line["vc"]
            state = {name: line.pop(name) for name in ("total", "paid")}
            for key in reversed(self.prefix.split(".")[:-1]):
                state = {key: state}
            files.setdefault(name if self.is_split else "log.ndjson", []).append(line | state)
        for name, rows in files.items():
            Path(name).write_text("".join(json.dumps(row) + "\n" for row in rows))
        return sorted(files)


def validate(spec, logs, binding, *gaps):
    """The verdict despite these gaps, and the subjects of all that is listed."""
    Path("b.toml").write_text(binding or "")
    try:
        result = spectrace.validate(spec, logs, None if binding is None else "b.toml")
    except UsageError:
        return "error", []
    return verdict_despite(result, *gaps), [entry.subject for entry in result.not_checked]


def expect_gaps(lines):
    """Without its node, a line cannot say whose `paid` it has."""
    return ["comparison paid*"] * any("node" not in line for line in lines)


def break_one_thing(rng, lines, layout):
    """Changes the lines. Returns the subjects, of which one would name the change."""
    line = rng.choice(lines)
    item = rng.choice(["total", "paid", "fee", "node", "nameless", "vc", "vc"])
    if item == "vc" and layout.has_clocks:
        turns = rng.sample([line["node"] for line in lines], len(lines))
        own = {node: [n for n, x in enumerate(lines) if x["node"] == node] for node in NODES}
        stamp(lines, [own[node].pop(0) for node in turns])
        return {"vc"}
    if item == "node":
        line["node"] = rng.choice([*NODES, "stranger"])
        stamp(lines, range(len(lines)))
        return {"node", *(f"{action}.n" for action in ACTIONS)}
    if item == "nameless" and line["ev"] != "Enter" and not layout.has_clocks:
        del line["node"]
        item = "paid"
    if item not in line or item == "vc":
        return set()
    line[item] = line[item] % 3 + 1
    return {item if item == "fee" else layout.prefix + item}


@pytest.mark.slow
@pytest.mark.parametrize("spec", LANGUAGES)
@pytest.mark.parametrize("drawn", seeds(12, 60), ids=str)
def test_a_broken_log_is_rejected_or_the_item_is_listed(spec, drawn):
    outcomes = set()
    for seed in drawn:
        rng = random.Random(seed)
        layout, lines = Layout(rng, spec), draw_run(rng)
        assert validate(spec, layout.write(lines), layout.binding)[0] == "accept", seed
        broken, names = lines, set()
        while is_behaviour(broken):
            broken = copy.deepcopy(lines)
            names = break_one_thing(rng, broken, layout)
        gaps = expect_gaps(broken)
        verdict, listed = validate(spec, layout.write(broken), layout.binding, *gaps)
        if "vc" in names:  # what refutes the new order may be a part that the binding leaves out
            names |= {*listed} - {"Enter", "Leave", "Flee"}
        amounts = {f"{layout.prefix}total", f"{layout.prefix}paid"}
        if "fee" in names and amounts <= set(listed):  # any fee is legal, so only they refute it
            names = amounts
        assert verdict != "accept" or names.intersection(listed), (seed, names, listed)
        outcomes.add(verdict)
    assert outcomes >= {"accept", "reject"}


FALSE_RULES = [  # with the kind and the subject of the gap
    ('[[event]]\nname = "x"\nwhen = "ev == \'Enter\'"\nrequire = ["total < 0"]', "event", "x"),
    ('[before]\n"total + 77" = "totl"', "comparison", "total + 77 = totl"),
    ('[[agree]]\nof = "nod"\nfield = "ev"', "comparison", "ev"),
]


@pytest.mark.parametrize("spec", LANGUAGES)
@pytest.mark.parametrize("drawn", seeds(4, 20))
def test_a_broken_rule_is_noticed_or_listed(spec, drawn):
    """The rule is right, but a mistake in the binding keeps it from applying."""
    for seed in drawn:
        rng = random.Random(seed)
        layout, lines = Layout(rng, spec), draw_run(rng)
        if not layout.has_rules:
            continue
        false_rule, kind, subject = rng.choice(FALSE_RULES)
        logs = layout.write(lines)
        before = validate(spec, logs, layout.binding)[1]
        Path("b.toml").write_text(layout.binding + false_rule)
        result = spectrace.validate(spec, logs, "b.toml")
        # After a rule with a narrower condition, it counts as merely unused.
        is_unused = kind == "event" and "ev == 'Enter' and" in layout.binding
        expected = ("accept", 0) if is_unused else ("inconclusive", 20, f"{kind} {subject}")
        assert judgement(result) == expected, seed
        assert {entry.subject for entry in result.not_checked} - {*before} == {subject}, seed


def draw_default_logs(rng):
    """A log in the default format that is right, and then one that may be wrong."""
    layout = Layout(rng, "Gate.tla")
    layout.prefix = ""
    lines = draw_run(rng)
    right = [
        {k: v for k, v in x.items() if k in ("ev", "node") or rng.random() < 0.4} for x in lines
    ]
    Path("right.ndjson").write_text("".join(json.dumps(line) + "\n" for line in right[:2]))
    break_one_thing(rng, lines, layout)
    return layout.write(lines)


@pytest.mark.slow
@pytest.mark.parametrize("drawn", seeds(4, 20), ids=str)
def test_adding_nothing_changes_no_verdict_for_tla(drawn):
    verdicts = set()
    for seed in drawn:
        rng = random.Random(seed)
        logs = draw_default_logs(rng)
        Path("Gate.tla").write_text(MODULE.replace("{extends}", ""))
        expected = validate("Gate.tla", logs, None)
        for binding in ("", SIZES, "[order]\n[names]\n"):
            assert validate("Gate.tla", logs, binding) == expected, (seed, binding)
        unused = rng.choice(["Sequences", "FiniteSets", "TLC", "Bags"])
        Path("Gate.tla").write_text(MODULE.replace("{extends}", f", {unused}"))
        assert validate("Gate.tla", logs, None) == expected, seed
        verdicts.add(expected[0])
    assert verdicts >= {"accept", "reject"}


@pytest.mark.parametrize("drawn", seeds(8, 40), ids=str)
def test_adding_nothing_changes_no_verdict_for_a_spec(drawn):
    for seed in drawn:
        rng = random.Random(seed)
        layout, lines = Layout(rng, "gate.spec"), draw_run(rng)
        break_one_thing(rng, lines, layout)
        logs = layout.write(lines)
        nothing = rng.choice(["[order]", '[order]\nnode = "node"', "[before]", "[values.Node]"])
        gaps = expect_gaps(lines)
        expected = validate("gate.spec", logs, layout.binding, *gaps)
        assert validate("gate.spec", logs, layout.binding + nothing, *gaps) == expected, seed


@pytest.mark.parametrize("drawn", seeds(4, 20), ids=str)
def test_a_draft_is_never_weaker_than_no_binding(drawn):
    for seed in drawn:
        logs = draw_default_logs(random.Random(seed))
        draft = spectrace.new(binding="right.ndjson", spec="Gate.tla").text
        assert validate("Gate.tla", logs, draft) == validate("Gate.tla", logs, None), seed
