"""Solving one named action of a TLA+ module, with the values that a log gives."""

from __future__ import annotations

import json
import random
from pathlib import Path

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.models.machine import TooManyOpenValues
from spectrace.core.models.plain.reader import UnreadableValue
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.core.models.tla.presenter import present_module
from spectrace.core.report.tla.values import to_json


class Module:
    """A module in its first initial state."""

    def __init__(self, folder: Path, body: str, config: str = "") -> None:
        (folder / "Test.tla").write_text(module_text(body))
        (folder / "Test.cfg").write_text(f"INIT Init NEXT Next {config}")
        self.presenter = present_module(TlaOptions(folder / "Test.tla"))
        self.machine = self.presenter.machine
        self.state = next(self.machine.initial_states())

    def ask(self, method, name, arguments, after, **more):
        machine = self.machine
        given = {key: machine.read(None, x) for key, x in arguments.items()}
        expected = [(machine.compile(key), {}, machine.read(None, x)) for key, x in after.items()]
        (action,) = machine.named_actions[name]
        return list(method(self.state, action, given, expected=expected, **more))

    def solve(self, name, after=None, where=None, **arguments):
        """The values of `x` after the steps."""
        steps = self.ask(self.machine.steps, name, arguments, after or {}, where=where)
        return sorted({self.presenter.format_value(step.state["x"]) for step in steps})

    def explain(self, name, after=None, **arguments):
        return self.ask(self.presenter.explain_disabled, name, arguments, after or {})


class RandomRelation:
    """Nested definitions. The variable `used` records those that a step passes, with arguments."""

    def __init__(self, rng: random.Random) -> None:
        self.rng = rng
        self.names = (f"v{number}" for number in range(1000))
        self.defined: list[str] = []

    def number(self, scope):
        name = self.rng.choice([*scope, *scope[-1:] * 3, "x", "1"])
        return self.rng.choice(
            [name, name, name, f"({name} + 1)", f"(3 - {name})", f"({name} % 2)"]
        )

    def guard(self, scope):
        return f"{self.number(scope)} {self.rng.choice(['#', '<=', '#', '='])} {self.number(scope)}"

    def leaf(self, scope, trail):
        a, b, c = (self.number(scope) for _ in range(3))
        if self.defined and self.rng.random() < 0.8:
            pair = self.rng.choice([f"<<{b}, {c}>>", f"[p |-> {b}, q |-> {c}]", f"{{{b}}}"])
            return f"{self.rng.choice(self.defined)}({a}, {pair}, {trail})"
        first = self.rng.choice([f"x' = {a}", f"x' = {a}", f"x' \\in {{0, {a}}}", "UNCHANGED x"])
        second = self.rng.choice(["", f", ![1] = @ - {a}"])
        return f"({first} /\\ f' = [f EXCEPT ![{b} % 3] = {c}{second}] /\\ used' = {trail})"

    def formula(self, scope, trail, depth):
        if depth == 0:
            return self.leaf(scope, trail)
        name = next(self.names)

        def inner(*names):
            return self.formula([*scope, *names], trail, depth - 1)

        guard = self.guard(scope)
        forms = [
            lambda: f"{inner()} \\/ {inner()}",
            lambda: f"{inner()} \\/ {inner()}",
            lambda: f"\\E {name} \\in 0..2 : {inner(name)}",
            lambda: f"\\E {name} \\in {{1, {self.number(scope)}}} : {inner(name)}",
            lambda: f"\\E <<{name}, w{name}>> \\in {{0, 1}} \\X {{2}} : {inner(name, f'w{name}')}",
            lambda: f"\\E {name}, w{name} \\in 0..1 : {inner(name, f'w{name}')}",
            lambda: f"{guard} /\\ {inner()}",
            lambda: f"{inner()} /\\ x' # {self.number(scope)}",
            lambda: f"x' \\in 0..2 /\\ {inner()}",
            lambda: f"IF {guard} THEN {inner()} ELSE {inner()}",
            lambda: f"CASE {guard} -> {inner()} [] OTHER -> {inner()}",
            lambda: f"LET {name} == {self.number(scope)} IN {inner(name)}",
        ]
        return f"({self.rng.choice(forms)()})"

    def write(self) -> str:
        lines = ["VARIABLES x, f, used", "Init == x = 0 /\\ f = (0 :> 0 @@ 1 :> 0) /\\ used = <<>>"]
        for name in "ABC":
            trail = f'(trail @@ "{name}" :> [a |-> a, b |-> b])'
            lines.append(f"{name}(a, b, trail) == {self.formula(['a'], trail, 2)}")
            self.defined.append(name)
        first, second = (self.formula(["n"], "<<>>", 2) for _ in range(2))
        return "\n".join([*lines, f"Next == \\E n \\in 0..2 : {first} \\/ {second}"])


def compare_with_all_successors(folder: Path, seed: int) -> int:
    rng = random.Random(seed)
    module = Module(folder, RandomRelation(rng).write())
    machine = module.machine
    order = machine.evaluator.order
    found = 0
    for _ in range(3):
        states = [step.state for step in machine.steps(module.state)]
        for name in sorted(machine.named_actions.keys() - {"Next"}) * 3:
            own = [state for state in states if name in state["used"]]
            sample = rng.choice(own) if own else {**module.state, "used": {name: {"a": 0, "b": 1}}}
            given = {k: x for k, x in sample["used"][name].items() if rng.random() < 0.6}
            after = {k: sample[k] for k in ("x", "f") if rng.random() < 0.5}
            if rng.random() < 0.2:
                given["a"] = rng.randrange(5)
            plain = [{k: to_json(x, order) for k, x in each.items()} for each in (given, after)]
            steps = module.ask(machine.steps, name, *plain)
            allowed = [x for x in own if given.items() <= x["used"][name].items()]
            needed = [x for x in allowed if after.items() <= x.items()]
            solved = {machine.key(step.state) for step in steps}
            # In a log, the list [1, 1] is also the set {1}.
            if not (type(given.get("b")) is tuple and len(set(given["b"])) == 1):
                assert solved <= set(map(machine.key, allowed)), (seed, name, plain)
            assert solved >= set(map(machine.key, needed)), (seed, name, plain)
            assert steps or module.explain(name, plain[1], **plain[0]), (seed, name, plain)
            found += bool(needed)
        module.state = rng.choice(states or [module.state])
    return found


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(8), range(8, 50)], ids=str)
def test_named_steps_are_those_among_all_successors(seeds, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr("spectrace.core.models.tla.solver.SMALL_SET", 2)
    assert sum(compare_with_all_successors(tmp_path, seed) for seed in seeds) > 5 * len(seeds)


@pytest.mark.parametrize(
    ("collection", "given", "value", "outside"),
    [
        ("Nat", "07", "7", -1),
        ("1..2000000000", 7.0, "7", True),
        ("STRING", 7, '"7"', None),
        ("Nat \\cup {m}", "m", "m", "n"),
        ("{n \\in Nat : n % 2 = 0}", 4, "4", 3),
        ("Nat \\ {0}", 1, "1", "zero"),
        ("SUBSET Nat", [2, 1, 2], "{1, 2}", [1, "a"]),
        ("Seq({m})", ["m", "m"], "<<m, m>>", "m"),
        ("[a : Nat, b : {m}]", {"a": 3}, "[a |-> 3, b |-> m]", {"a": 3, "c": 1}),
        ("[0..1 -> Nat]", [5, 6], "(0 :> 5 @@ 1 :> 6)", [5]),
        ("[0..1 -> Nat]", [[1, 6], [0, 5]], "(0 :> 5 @@ 1 :> 6)", {"0": 5, "2": 6}),
        ("Nat \\X SUBSET STRING", [1, ["a"]], '<<1, {"a"}>>', [1, "a"]),
    ],
)
def test_an_argument_is_looked_up_in_its_set(collection, given, value, outside, tmp_path) -> None:
    body = "CONSTANT m\nVARIABLE x\nInit == x = m\nSet(v) == x' = v\n"
    body += f"Any1 == x' \\in {collection}\nNext == Any1 \\/ \\E e \\in {collection} : Set(e)"
    module = Module(tmp_path, body, "CONSTANT m = m")
    assert module.solve("Set", v=given) == module.solve("Set", {"x": given}) == [value]
    assert module.solve("Any1", {"x": given}) == [value]
    assert module.solve("Set", v=outside) == []
    assert "is not in" in module.explain("Set", v=outside)[0]


STORE = r"""
VARIABLE x
Init == x = [k \in {"a", "b"} |-> 3]
Put(k, v) == x' = [x EXCEPT ![k] = v]
Get(k, v) == v = x[k] /\ UNCHANGED x
Add == \/ \E n \in Nat : n > 1 /\ x' = [x EXCEPT !.a = @ + n]
       \/ UNCHANGED x
Late(k) == x[k] = 4 /\ UNCHANGED x
Next == \/ \E k \in DOMAIN x, v \in Nat : Put(k, v) \/ Get(k, v)
        \/ IF x.a = 3 THEN Add ELSE Late("a")
        \/ UNCHANGED x /\ \E k \in DOMAIN x : Late(k)
"""


def test_what_is_not_given_is_inferred(tmp_path) -> None:
    module = Module(tmp_path, STORE)
    assert module.solve("Put", {"x.b": 9}, k="b") == ["[a |-> 3, b |-> 9]"]
    assert module.solve("Get") == ["[a |-> 3, b |-> 3]"]
    assert module.solve("Add", n=2) == ["[a |-> 5, b |-> 3]"]
    assert "[a |-> 8, b |-> 3]" in module.solve("Add", {"x.a": 8})
    assert module.solve("Add", n=1) == []
    where = (module.machine.compile("k # other", {"k": None, "other": None}), {"other": "a"})
    assert module.solve("Put", where=where, v=0) == ["[a |-> 3, b |-> 0]"]
    with pytest.raises(TooManyOpenValues, match="v has too many"):
        module.solve("Put", k="a")


def test_the_nearest_miss_is_explained(tmp_path) -> None:
    module = Module(tmp_path, STORE)
    assert module.explain("Late", k="b")[:2] == [
        'Late("b"): Test.tla:10: `x[k] = 4` is false',
        "    x[k] = 3",
    ]
    assert module.explain("Put", k="c", v=1) == [
        'Next: Test.tla:11: k = "c" is not in `DOMAIN x`',
        '    DOMAIN x = {"a", "b"}',
    ]
    module.state = {"x": module.machine.read(None, {"a": 0, "b": 0}).convert()}
    assert module.explain("Add") == ["Next: Test.tla:12: `x.a = 3` is false", "    x.a = 0"]


def test_large_values_are_shown_by_their_difference(tmp_path) -> None:
    body = "VARIABLE x\nInit == x = [n \\in 1..300 |-> {n}]\n"
    module = Module(tmp_path, body + "Next == x = [x EXCEPT ![200] = {1}] /\\ UNCHANGED x")
    assert module.explain("Next")[1] == "    only in x[200] = {200}"
    logged = module.machine.read(None, [[n + (n == 250)] for n in range(1, 301)])
    difference = module.presenter.explain_difference("x", logged, module.state["x"])
    assert difference == "`x[250]` is {250} in the spec, but [251] in the log"


def test_instances_and_replacements_have_names(tmp_path) -> None:
    cell = "---- MODULE Cell ----\nCONSTANT tag\nVARIABLE x\nSet(v) == x' = <<tag, v>>\n===="
    (tmp_path / "Cell.tla").write_text(cell)
    body = r"""
VARIABLE x
One == INSTANCE Cell WITH tag <- 0
Many(i) == INSTANCE Cell WITH tag <- i
Init == x = <<>>
Reset == x' = <<>>
Keep == UNCHANGED x
ForSome(Op(_)) == \E v \in 7..8 : Op(v)
Next == Reset \/ ForSome(One!Set) \/ \E n \in 1..2 : Many(n)!Set(7)"""
    module = Module(tmp_path, body, "CONSTANT Reset <- Keep")
    assert module.solve("Set", v=7) == ["<<0, 7>>", "<<1, 7>>", "<<2, 7>>"]
    assert module.solve("One!Set") == ["<<0, 7>>", "<<0, 8>>"]
    assert module.solve("Many!Set", i=2) == ["<<2, 7>>"]
    assert module.solve("Reset") == module.solve("Keep") == ["<<>>"]


def test_labels_of_pluscal_are_names(tmp_path) -> None:
    body = r"""(* --algorithm Test {
variable x = 0;
process (server = 0) { go: with (n \in 1..3) { x := n } }
process (client \in 1..2) { go: skip;
                                await x = self; x := 9 }
} *)"""
    module = Module(tmp_path, body)
    assert module.ask(module.machine.steps, "go", {"self": 0, "n": 2}, {})[0].state["x"] == 2
    lines = module.ask(module.presenter.explain_disabled, "go", {"self": 2}, {})
    assert lines[0] == "go(2): Test.tla:7: `x = self` is false"


def test_expressions_have_local_names(tmp_path) -> None:
    body = 'VARIABLE x\nInit == x = ("1" :> {0})\nNext == UNCHANGED x'
    module = Module(tmp_path, body)
    machine = module.machine
    names = {"node": machine.read(None, 1), "Init": machine.read(None, "2")}
    path = machine.compile("x[node]", names)
    after = machine.assign(module.state, path, names, machine.read(None, [2, 3]))
    assert path.evaluate(after, None, names) == {2, 3}
    gains = machine.compile("Gains(Init)", names, "Gains(n) == n \\in x'[node] \\ x[node]")
    assert gains.evaluate(module.state, after, names) and not gains.evaluate(after, after, names)
    assert machine.read(machine.compile("SUBSET STRING"), [1]) == {"1"}
    with pytest.raises(UnreadableValue):
        machine.read(machine.compile("Nat"), "one")
    assert machine.read(None, [None]) != frozenset({0})
    machine.translate({"null": "1 - 1"})
    assert machine.read(None, [None]) == frozenset({0})


def compare_violations(module: Module) -> set[str | None]:
    """Those on a random walk, which must be the same when everything is evaluated."""
    machine = module.machine
    rng = random.Random(0)
    state = module.state
    names = set()
    for _ in range(300):
        before, state = state, rng.choice(list(machine.steps(state))).state
        violation = machine.find_violation(before, state)
        assert violation == TlaMachine.find_violation(machine, before, state)
        names.add(violation and violation.property.name)
    return names


@pytest.mark.verdict
@pytest.mark.slow
def test_unchanged_parts_of_invariants_keep_their_verdict(tmp_path) -> None:
    body = r"""
VARIABLES x, y
Init == x = <<0, 0, 0>> /\ y = 0
Next == \E i \in 1..3, v \in 0..3 : \/ x' = [x EXCEPT ![i] = v] /\ y' = y
                                    \/ y' = v /\ x' = x
RECURSIVE Sum(_)
Sum(i) == IF i = 0 THEN y ELSE x[i] + Sum(i - 1)
Near == \A i, j \in 1..4 : i < j /\ j < 4 => x[i] - x[j] < 3
Small == \A i \in 1..3 : Sum(i) < 9 /\ (x[i] = 1 => \E j \in 1..3 : x[j] >= y)
Slow == [][y' - y < 3]_y"""
    module = Module(tmp_path, body, "INVARIANTS Near Small PROPERTY Slow")
    assert compare_violations(module) == {None, "Near", "Small", "Slow"}


@pytest.mark.slow
def test_a_type_is_tested_for_what_is_new(tmp_path) -> None:
    body = r"""
VARIABLES x, y
Init == x = [k \in {"a", "b"} |-> <<{}, {}>>] /\ y = <<>>
Next == \/ \E k \in DOMAIN x, i \in 1..2, s \in {{}, {1}, {2}, {1, 2}, {1, 3}} :
             x' = [x EXCEPT ![k][i] = s] /\ y' = y
        \/ \E n \in 1..3, i \in 0..Len(y) : y' = Append(SubSeq(y, 1, i), n) /\ x' = x
X == x \in [{"a", "b"} -> [1..2 -> SUBSET (1..2)]]
Y == y \in Seq(1..2) /\ x.a[1] \subseteq {1, 3}"""
    assert compare_violations(Module(tmp_path, body, "INVARIANTS Y X")) == {None, "X", "Y"}


@pytest.mark.parametrize("last", [[7, 8], {"a": [7, 8], "b": []}, [7, -8]])
def test_a_field_resolves_a_choice_as_a_variable_or_as_its_entry(last, tmp_path) -> None:
    body = r"""
VARIABLE x
Init == x = [k \in {"a", "b"} |-> <<7>>]
Add(k) == \E n \in Nat : x' = [x EXCEPT ![k] = Append(@, n), !.b = <<>>]
Next == Add("a")"""
    Module(tmp_path, body)
    log = tmp_path / "log.ndjson"
    log.write_text(json.dumps({"ev": "Add", "node": "a", "x": last}))
    verdict = spectrace.validate(tmp_path / "Test.tla", log).verdict
    assert verdict == ("reject" if last == [7, -8] else "accept")


@pytest.mark.verdict
@pytest.mark.slow
def test_a_long_log_has_the_same_verdict_without_shortcuts(tmp_path, monkeypatch) -> None:
    body = r"""
VARIABLE x
Init == x = <<0, 0>>
Add(k, n) == x' = [x EXCEPT ![k] = (@ + n) % 3]
Next == \E k, n \in 1..2 : Add(k, n)"""
    Module(tmp_path, body)
    monkeypatch.setattr("spectrace.core.models.tla.named.MAX_CACHED_SIZE", 5_000)
    rng = random.Random(0)
    log = tmp_path / "log.ndjson"
    for field in ("node", "n", "x"):
        x = [0, 0]
        lines = []
        for _ in range(200):
            k, n = rng.choices([1, 2], k=2)
            x[k - 1] = (x[k - 1] + n) % 3
            lines.append({"ev": "Add", "node": k, "n": n, "x": rng.choice([x[:], x[k - 1]])})
        lines[180][field] = 2 if lines[180][field] == 1 else 1
        log.write_text("\n".join(map(json.dumps, lines)))
        fast = spectrace.validate(tmp_path / "Test.tla", log)
        with monkeypatch.context() as patch:
            patch.setattr("spectrace.logs.tla.direct.DirectSteps.take", lambda *_: None)
            slow = spectrace.validate(tmp_path / "Test.tla", log)
        assert fast.lines()[-1] == slow.lines()[-1]
        assert fast.verdict == "reject" or field == "x"
