"""Values that a log brings into the spec: initial values, [names], and messages from outside.

Generated code trusts the types of the spec, and checks only what a step changes. So these verdicts
are compared with plain Python, without the audit.
"""

import json
from pathlib import Path
from random import Random

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.compiled.keyed import KeyedClause

SPEC = """protocol outside
type T0 = 0..3
{types}
message Put(v: T2)
var start: T2? = none
var slots: seq[T0, 2] = [0, 0]
action Add(n: T0)
    require n != 3
single process Client
    action Ask
        send Put({zero})
single process Server
    var busy: bool = false
    on Put(v)
        busy := true
"""
PLAIN = SPEC.format(types="type T2 = T0", zero=0)
# The declaration of a type T around the type I, and its value around X, in the spec and in JSON.
CONTAINERS = [
    ("type T = I", "X", "X"),
    ("type T = (I, bool)", "(X, true)", "[X, true]"),
    ("type T = seq[I, 2]", "[X]", "[X]"),
    ("type T = set[I, 2]", "{X}", "[X]"),
    ("record T(item: I)", "T(X)", '{"item": X}'),
]
BINDINGS = {
    "set": 'event = [{ set = { start = "v" } }]',
    "names": 'names.v = "T2 = v"\nevent = [{ require = ["start != v"] }]',
    "message": 'receive = { when = "true", open = true, message = "_" }',
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(spec, binding, values, **fields):
    Path("s.spec").write_text(spec)
    Path("b.toml").write_text(binding)
    lines = [json.dumps({"type": "Put", "v": v, **fields}) + "\n" for v in values]
    Path("log").write_text("".join(lines))
    return spectrace.validate("s.spec", "log", "b.toml", audit=False)


def draw_spec(rng):
    """Returns a spec with a nested type, and the JSON of a value with X for its number."""
    types, zero, logged = "", "0", "X"
    for n in (1, 2):
        declaration, in_spec, in_json = rng.choice(CONTAINERS)
        types += declaration.replace("T", f"T{n}").replace("I", f"T{n - 1}") + "\n"
        zero = in_spec.replace("T", f"T{n}").replace("X", zero)
        logged = in_json.replace("X", logged)
    return SPEC.format(types=types, zero=zero), logged


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=7)
@pytest.mark.parametrize("way", BINDINGS)
@pytest.mark.parametrize("seed", range(6))
def test_a_value_must_be_of_its_type(seed, way):
    rng = Random(seed)
    spec, logged = draw_spec(rng)
    numbers = [rng.randrange(4), rng.randrange(4), rng.choice([-1, 4])]
    values = [json.loads(logged.replace("X", str(n))) for n in numbers]
    result = validate(spec, BINDINGS[way], values)
    assert result.place == "log:3" and "is not of type" in str(result)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(6))
def test_an_invariant_sees_a_message_from_outside(seed):
    rng = Random(seed)
    a, b = rng.choices(range(4), k=2)
    values = rng.sample(range(4), 4)
    spec = f"{PLAIN}invariant Apart: not (sent Put({a}) and sent Put({b}))\n"
    result = validate(spec, BINDINGS["message"], values)
    assert result.place == f"log:{max(values.index(a), values.index(b)) + 1}"
    assert "Apart" in str(result)


@pytest.mark.parametrize("index", [-1, 2])
def test_an_initial_value_needs_its_place(index):
    binding = 'names.k = "int = v"\nevent = [{ set = { "slots[k]" = "1" } }]'
    with pytest.raises(UsageError, match=f"log:2: .*index {abs(index)}"):
        validate(PLAIN, binding, [1, index])


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(6))
def test_a_named_field_has_the_number_of_the_round(seed):
    rng = Random(seed)
    argument = rng.choice(["v[i]", "item", "v[at]", "same"])
    binding = 'fields = { at = "i", item = "v[i]", same = "v[at]" }\n'
    binding += f'event = [{{ do = "Add{{len(v)}}(n = {argument})" }}]'
    values = [rng.sample(range(3), 3), rng.sample(range(4), 4)]
    assert validate(PLAIN, binding, values).place == "log:2"


def test_a_named_field_still_reads_the_lines_own_i():
    binding = 'fields.own = "i"\nevent = [{ do = "Add{2}(n = own)" }]'
    assert validate(PLAIN, binding, [0], i=3).verdict == "reject"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=7)
@pytest.mark.parametrize("way", BINDINGS)
@pytest.mark.parametrize("seed", range(4))
def test_an_int_has_no_limit(seed, way):
    spec, logged = draw_spec(Random(seed))
    spec = spec.replace("T0 = 0..3", "T0 = int").replace("n: T0", "n: 0..3")
    values = [json.loads(logged.replace("X", str(n))) for n in (2**64 - 1, -(2**63))]
    assert validate(spec, BINDINGS[way], values).verdict == "accept"


def test_a_collection_need_not_fit_a_name_that_the_line_does_not_use():
    binding = 'names.v = "set[T0] = v"\nevent = [{ do = "Add(n = 1)" }]'
    assert validate(PLAIN, binding, [[1], [9]]).verdict == "accept"


def test_a_rule_for_none_takes_a_line_without_the_field():
    binding = 'event = [{ when = "error == None", do = "Add(n = v)" }]'
    assert validate(PLAIN, binding, [1]).verdict == "accept"


KEYED = """protocol keyed
sort Key
message Put(v: 0..3, key: Key)
single process Client
    action Ask(key: Key)
        send Put(0, key)
single process Server
    var done: map Key -> bool = {k: false for k in Key}
    on Put(v, key)
        if v == 0
            done[key] := true
def got(key: Key) = sent Put(2, key)
"""
# Each formula, and its meaning for a key k and the set of the messages.
ATOMS = {
    "done[k]": "(0, k) in sent",
    "got(k)": "(2, k) in sent",
    "sent Put(1, k)": "(1, k) in sent",
    "sent Put(_, k)": "k in [j for _, j in sent]",
    "sent Put(3, _)": "3 in [v for v, _ in sent]",
    "exists m in sent Put. m.v == 1": "1 in [v for v, _ in sent]",
    "forall m in sent Put. m.v < 3 or m.key != k": "(3, k) not in sent",
    "exists j: Key. j != k and got(j)": "any(v == 2 and j != k for v, j in sent)",
    "len(sent Put(_, k)) < 2": "sum(j == k for _, j in sent) < 2",
}


def draw_formula(rng, depth):
    if depth == 0:
        text, meaning = rng.choice(list(ATOMS.items()))
    else:
        (a, x), (b, y) = (draw_formula(rng, rng.randrange(depth)) for _ in range(2))
        word = rng.choice(["and", "or", "implies"])
        text, meaning = f"({a}) {word} ({b})", f"({x}) {word.replace('implies', '<=')} ({y})"
    return (f"not ({text})", f"not ({meaning})") if rng.random() < 0.3 else (text, meaning)


def receive_all(formula, keys, messages):
    binding = f"sizes.Key = {keys}\n" + BINDINGS["message"].replace('"_"', '"v"')
    logged = [{"type": "Put", "v": v, "key": key} for v, key in messages]
    return validate(f"{KEYED}invariant P: forall k: Key. {formula}\n", binding, logged)


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seeds",
    [
        range(4),
        pytest.param(range(4, 80), marks=pytest.mark.slow),
        pytest.param(range(80, 600), marks=pytest.mark.long),
    ],
    ids=str,
)
def test_random_invariants_about_messages_from_outside(seeds, monkeypatch):
    for seed in seeds:
        rng = Random(seed)
        monkeypatch.setattr("spectrace.logs.compiled.clauses.MAX_CASES", rng.choice([2, 64]))
        formula, meaning = draw_formula(rng, rng.randrange(3))
        holds = eval(f"lambda sent: all({meaning} for k in 'abc')")
        if not holds(set()):
            formula = f"not ({formula})"
            holds = eval(f"lambda sent: not any({meaning} for k in 'abc')")
        messages = [(rng.randrange(4), rng.choice("abc")) for _ in range(8)]
        wrong = [f"log:{n}" for n in range(1, 9) if not holds(set(messages[:n]))]
        result = receive_all(formula, list("abc"), messages)
        assert result.place == wrong[0] if wrong else result.verdict == "accept", (seed, formula)


def test_a_message_from_outside_is_checked_only_for_its_key(monkeypatch):
    sizes = []

    def record(self, state, after, row):
        sizes.append(len(state["sent Put"]))
        return True

    monkeypatch.setattr(KeyedClause, "_is_true", record)
    keys = [f"k{n}" for n in range(100)]
    receive_all("got(k) implies done[k]", keys, [(1, key) for key in keys])
    assert sizes == [0] * 100 + [1] * 100
