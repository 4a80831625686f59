"""Methods, locals that change, `while` and blocks with a result do what they do in Python."""

from textwrap import dedent, indent

import pytest
import random_blocks as drawn
from fuzz.compiled_python import check_compiled

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.refining import lower_refinements
from spectrace.core.spec.language.actions.versions import Versions
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import load_model, read_text

pytestmark = pytest.mark.verdict


def interpret(text, **options):
    return spectrace.check(text, engine="python", audit=False, **options)


def reformat(text):
    formatted = format_text(Source("drawn.spec", text))
    assert format_text(Source("drawn.spec", formatted)) == formatted
    assert not any(line.endswith(":") for line in formatted.splitlines() if line.startswith(" "))
    return formatted


def check_export(text, folder):
    spectrace.export(text, to="tla", output=folder)
    return spectrace.check(next(folder.glob("*.tla")), engine="python", audit=False)


ENGINES = {
    "fmt": lambda text, _: interpret(reformat(text), symmetry=False),
    "compiled Python": lambda text, _: check_compiled(text, symmetry=False),
    "machine code": lambda text, _: spectrace.check(text, symmetry=False),
    "diagrams": lambda text, _: spectrace.check(text, engine="symbolic", symmetry=False),
    "solver": lambda text, _: spectrace.prove(text, method="bmc", depth=2, jobs=1, audit=False),
    "TLA+": check_export,
}
SEEDS = [
    *((engine, seed) for engine, seed in [("fmt", 1), ("compiled Python", 5), ("TLA+", 9)]),
    *(pytest.param(x, seed, marks=pytest.mark.slow) for x in ENGINES for seed in (2, 3)),
    *(pytest.param(x, seed, marks=pytest.mark.long) for x in ENGINES for seed in range(10, 110)),
]


@pytest.mark.parametrize(("engine", "seed"), SEEDS)
def test_a_drawn_step_does_what_python_does(engine, seed, tmp_path):
    step = drawn.draw_step(seed)
    text, states = drawn.write_passing(step, 2 if seed % 4 == 0 and engine != "solver" else 0)
    result = ENGINES[engine](text, tmp_path)
    assert result.verdict == "holds", f"{step.body}\n{result}"
    assert engine == "solver" or result.distinct_states == states
    for failing in drawn.write_failing(step)[:1]:
        result = ENGINES[engine](failing, tmp_path)
        assert result.exit == (12 if engine == "TLA+" else 75), f"{step.body}\n{result}"


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(seed, marks=pytest.mark.slow if seed == 5 else pytest.mark.long)
        for seed in range(5, 35)
    ],
)
def test_a_drawn_step_is_reduced(seed):
    text, _ = drawn.write_passing(drawn.draw_step(seed), nodes=2)
    assert spectrace.check(text, reduce=True).verdict == "holds"


BODIES = {
    "sequences": """
        q.insert(n - 1, 5); q.insert(-9, 6); q.insert(1, q.count(1)); q.extend(z for z in [3])
        q.extend(range(2)); q.sort(key=lambda z: -z); n = q.pop(-2); rows[0][0] = q.pop(0)
        q.reverse(); n += q.pop(); del q[:1], q[0]; del q[1:-1]; out = q.copy(); q.clear()
        out.remove(out[-1]); out.append(rows[1].index(0))""",
    "sets": """
        s.update(q, {4}); s.add(5); s.discard(7); s.remove(4); s.difference_update(z for z in [0])
        s.symmetric_difference_update({1, 6}); s.intersection_update(range(6)); s |= {8}
        flag = s.issuperset([5]) and s.issubset(range(9)) and not s.isdisjoint(q)""",
    "branches": """
        let a, b = len(q), [0]
        if a > 1:
            a, b[0] = 7, a
        elif a: b.append(3)
        if a == 0:
            return
        if a == 7:
            out.append(a)
            a *= 2
        n = a + sum(b)""",
    "while": """
        let count = 0
        while True:
            if not q: break
            count += q.pop()
            if count == 1: continue
            out.append(count)
        n = take(1)""",
    "functions": """
        out = [find(q, 1), digits(2 + len(q)), first(q) or 9, spread(s.union(q))[1]]
        flag = covers(s.union(q), 1)""",
    "loops over sets": """
        s.update(q)
        let low, good, bad, seen, total = 9, True, False, False, 0
        for x in s:
            low = min(low, x)
            good = good and x > 0
            bad = bad or x > 1
            if x == 0: seen = True
            let same = 0
            for y in q:
                if y == 2: break
                same += x == y
            total += same
            n += 1
        out = [low, int(good), int(bad), int(seen), total]
        for x in s:
            for y in q:
                if x + y == 4: return
        for x in s.difference({1}):
            s.remove(x)""",
    "old values": """
        let row, before, flat = rows[0], rows.copy(), rows[1].copy()
        rows[1].append(4)
        rows[0] = [7]
        n = len(before) + len(flat)
        let taken = rows.pop()
        taken.append(5)
        out = taken""",
}


@pytest.mark.parametrize("name", BODIES)
def test_a_step_does_what_python_does(name):
    lines = dedent(BODIES[name]).strip().splitlines()
    body = "\n".join(x.replace("; ", "\n") for x in lines)
    step = drawn.Step(body, [drawn.run_in_python(body, q) for q in drawn.INPUTS])
    text, states = drawn.write_passing(step)
    result = interpret(reformat(text))
    assert (result.verdict, result.distinct_states) == ("holds", states) and states > 4, str(result)
    assert name != "functions" or check_compiled(text).verdict == "holds"


HEAD = """protocol t
sort Node
record Row(n: int, items: seq[int])
var q: seq[int] = [1]
var s: set[int] = {1}
var n: int = 0
var rows: map Node -> Row = {p: Row(0, []) for p in Node}
var lists: seq[seq[int]] = [[1]]
var table: dict[int, seq[int]] = {}
ghost log: seq[int] = []
def row_of(p: Node) = rows[p]
def drop(c: seq[seq[int]]): seq[seq[int]] = drop(c[1:]) if c else c
def take():
    n += 1
    return q.pop()
terminal: true
instance one: Node = 2
"""


def write(body, rest=""):
    return f"{HEAD}{rest}\naction Step(a: Node):\n{indent(body.replace('; ', '\n'), '    ')}\n"


def list_errors(text):
    return [f"{d.code} {d.message}" for d in read_text(Source("t.spec", text)).errors]


@pytest.mark.parametrize(
    "body", ["q.remove(2)", "s.remove(2)", "q.pop(); q.pop()", "del q[1]", "n = q.index(0)"]
)
def test_what_python_raises_is_an_evaluation_error(body):
    assert interpret(write(body)).exit == 75


@pytest.mark.parametrize(
    ("body", "error"),
    [
        ("n = 1 + q.pop()", "E421 `pop` changes `q` within an expression"),
        ("n = 1 + take()", "E210 `take` has effects"),
        ("n = take(1)", "E209"),
        ("n += take()", "E421 the right side may change `n`"),
        ("n = q.append(1)", "E421 `append` has no result"),
        ("q.count(1)", "E421 `count(…)` is a value"),
        ("nothing.count(1)", "E203"),
        ("nothing.append(1)", "E203"),
        ("q.add(1)", "E307 `q` is a sequence"),
        ("n = len(n.copy())", "E307"),
        ("q.push(1)", "E103 unknown method `push`"),
        ("q.insert(1)", "E209"),
        ("q.append(1, 2)", "E209"),
        ("n = s.pop()", "E410"),
        ("del n", "E409"),
        ("n = log.pop()", "E404"),
        ("total = 0; total += 1; n = total", "E203 unknown variable `total`"),
        ("return 1", "E422 a step has no result"),
        ("let x = 1; x = true; n = x", "E301"),
        ("let x = []; for y in q:;     x = x;     n += y * n; q = x", "E307"),
        ("let x = 0; for y in s:;     x = y; n = x", "E410 the final value of `x`"),
        ("let x = 0; for y in s:;     x = max(x, y);     if x: pass", "E410"),
        ("for y in s:;     if y > 1: return;     n += 1", "E410 `return` in a `for` over a set"),
        ("for y in s:;     require y > 0;     if y > 1: break", "E410 `break`"),
        ("let row = rows[a]; rows[a].n += 1; n = row.n", "E425 `row` is a second name"),
        ("let row = row_of(a); rows[a].items.append(1); q = row.items", "E425 `row` is a second"),
        ("let row = rows[a]; row.n += 1", "E425 in Python, this would also change `rows`"),
        ("let old = s; s += {2}; n = len(old)", "E425 `old`"),
        ("let x = q if n else []; q.append(1); n = len(x)", "E425 `x`"),
        ("let x = (q, 1); q.append(1); n = len(x[0])", "E425 `x`"),
        ("let x = Row(0, q); q.append(1); n = len(x.items)", "E425 `x`"),
        ("let x = lists.copy(); lists[0].append(1); n = len(x[0])", "E425 `x`"),
        ("let x = [y for y in lists[:1]]; lists[0].append(1); n = len(x[0])", "E425 `x`"),
        ("let x = {p: rows[p] for p in Node}; rows[a].n = 1; n = x[a].n", "E425 `x`"),
        ("let x = table[1]; table[1].append(1); n = len(x)", "E425 `x`"),
        ("let x = [1]; let y = x; y.append(1); n = len(x)", "E425 `x`"),
        ("let x = [1]; lists.append(x); x.append(1)", "E425 in Python"),
        ("lists.append(q); q.append(1)", "E425 in Python"),
        ("rows[a].items = q; q.clear()", "E425 in Python"),
        ("for x in lists:;     x.append(1)", "E425 in Python"),
        ("let x = q; for i in range(2):;     n += len(x);     q.append(1)", "E425 `x`"),
        ("let row = rows[a]; rows[a].n = row.n + 1; n = row.n + 1", "E425 `row`"),
        ("for x in q:;     q.remove(x)", "E425 this changes `q` during a `for` over it"),
        ("for x in s:;     s.discard(x)", "E425 this changes `s` during a `for` over it"),
    ],
)
def test_a_mistake_gives_one_error_with_its_reason(body, error):
    errors = list_errors(write(body))
    assert len(errors) == 1 and errors[0].startswith(error), errors


def test_stored_data_with_a_second_name_still_opens():
    text = write("let row = rows[a]; rows[a].n += 1; n = row.n")
    assert list_errors(text) and load_model(Source.unpack("stored.spec", text))


@pytest.mark.parametrize(
    ("definition", "error"),
    [
        ("def f(x: int) -> int:;     if x: return 1", "E422 `f` may reach the end"),
        ("def f(x: seq[int]):;     x.append(1);     return x", "E425 in Python"),
        ("def f():;     for x in s:;         if x > 0: return x;     return 0", "E410 `return`"),
        ("def f():;     let x = [0];     for y in s:;         x[0] += y;     return x", "E410"),
        ("def f():;     let x = 0;     x += g;     return x; def g = 1 + true + q", "E302"),
    ],
)
def test_a_mistake_in_a_definition_is_reported(definition, error):
    errors = list_errors(write("pass", definition.replace("; ", "\n")))
    assert errors and errors[0].startswith(error), errors


def test_a_return_that_does_not_parse_is_not_missed_as_well():
    errors = list_errors(write("pass", "def f(x: seq[int]) -> seq[int]:\n    return [*x]"))
    assert [error[:4] for error in errors] == ["E103"]


@pytest.mark.parametrize(
    "body",
    [
        "let row = rows[a]; rows[a].n += 1; q = row.items",
        "let row = rows[a]; rows[a] = Row(1, []); rows[a].n += 1; n = row.n",
        "let x = (q, lists); q.append(1); let y = x[1]; n = len(y)",
        "let x = drop(lists); q.append(1); n = len(x)",
        "let x, y = set(s), list(q); s.add(1); q.clear(); n = len(x) + len(y)",
        "let old = q; q = q + [1]; n = len(old)",
        "let x = table[1]; table[2].append(1); n = len(x)",
        "let x = q; lists[n] = [1]; n = len(x)",
        "for x in q:;     if x > 0:;         q.remove(x);         break",
        "for i, x in enumerate(q):;     q[i] = x + 1",
        "lists[0] = q; q += [1]",
        "log.append(len(log))",
        "let row = rows[a].copy(); rows[a].n += 1; n = row.n",
    ],
)
def test_a_second_name_is_accepted_if_python_would_agree_or_a_variable_has_it(body):
    assert list_errors(write(body)) == []


def test_the_type_of_a_local_follows_from_all_its_values():
    body = """require n == 0
let counts, owner, lists_of, row = {}, none, {p: [] for p in Node}, Row(0, [])
let maybe = none
for x in [4, 4, 5]:
    counts[x] = counts.get(x, 0) + 1
    owner = a
    lists_of[a].append(x)
    row.n += x
    maybe = [[]]
    maybe[0].append(x)
n = 100 * counts[4] + len(lists_of[owner]) + row.n + maybe[0][0]
counts = {}"""
    result = interpret(write(body, "invariant Right: n in (0, 221)\nreachable Taken: n > 0"))
    assert (result.exit, result.distinct_states) == (0, 2), str(result)


def test_the_search_for_the_locals_that_stay_variables_ends(monkeypatch):
    find_kept, calls = Versions.find_kept, []

    def count_calls(*args, **keywords):
        calls.append(args)
        assert len(calls) < 100
        return find_kept(*args, **keywords)

    monkeypatch.setattr(Versions, "find_kept", count_calls)
    assert load_model(Source("t.spec", write("let x = 1; x += 1; n = x"))) and calls


def test_a_block_with_a_result_is_a_value_in_any_expression():
    rest = """def factorial(k: int) -> int:
    if k < 2: return 1
    return k * factorial(k - 1)
def any_node(among: set[Node]) -> Node:
    while true:
        for p in among:
            let unused = 1 // len(among)
        return only(among)
def twice(k: int): return 2 * k
def sign(k: int) -> int:
    if k < 0: return -1
    else: return 1
def pop_twice() -> None:
    let k = take()
    q.append(k)
def indirect():
    let k = take()
    return k
def halves(k: int) -> (int, int): return k // 2, k - k // 2
invariant Right: twice(factorial(3)) == 12 and all(any_node({p}) == p for p in Node)
invariant Counted: n in (0, 2) and halves(3) == (1, 2) and sign(-2) == -1"""
    result = interpret(write("require q; pop_twice(); indirect()", rest))
    assert (result.exit, result.distinct_states) == (0, 2), str(result)


COUNTING = "var n: 0..99999 = 0\naction Count:\n    while {}:\n        n += 1\nterminal: true\n"


def test_a_loop_gets_as_many_rounds_as_it_needs():
    result = interpret(COUNTING.format("n < 90") + "invariant Whole: n in (0, 90)")
    assert (result.exit, result.distinct_states) == (0, 2)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["python", "native"])
def test_an_endless_loop_is_an_evaluation_error(engine):
    result = spectrace.check(COUNTING.format("n >= 0"), engine=engine)
    assert result.exit == 75
    assert "has not ended after 10,000 rounds" in str(result) and "bug" not in str(result)


SCAN = """var n: 0..3 = 0
action Find:
    for i in range(100000):
        if i > n:
            n = i % 4
            break
terminal: true
"""


@pytest.mark.parametrize(
    "engine", ["python", *(pytest.param(x, marks=pytest.mark.slow) for x in ("native", "symbolic"))]
)
def test_a_loop_ends_at_its_break(engine):
    result = spectrace.check(SCAN, engine=engine, audit=False)
    assert (result.verdict, result.distinct_states) == ("holds", 4)


def test_the_export_of_a_long_loop_can_be_read(tmp_path):
    result = check_export("protocol scan\n" + SCAN.replace("100000", "250"), tmp_path)
    assert (result.verdict, result.distinct_states) == ("holds", 4)


def test_the_export_of_nested_loops_can_be_read(tmp_path):
    inner = "            for k in range(2):\n                n = (n + k) % 4\n            break"
    text = SCAN.replace("100000", "40").replace("            n = i % 4\n            break", inner)
    result = check_export("protocol scan\n" + text, tmp_path)
    assert (result.verdict, result.distinct_states) == ("holds", 4)


def test_an_export_that_could_not_be_read_is_refused():
    lets = "".join(f"    let x{i} = not b\n" for i in range(210))
    with pytest.raises(UsageError, match="too long"):
        spectrace.export(f"protocol long\nvar b: bool = false\naction Flip\n{lets}", to="tla")


def test_a_loop_over_a_set_may_call_a_definition():
    rest = """def bump(p: Node, by: 0..1, other: Node?)
    rows[p].n := (rows[p].n + by) % 3
invariant Same: len({rows[p].n for p in Node}) == 1"""
    result = interpret(write("let one = 1; for p in Node:;     bump(p, one, a)", rest))
    assert (result.exit, result.distinct_states) == (0, 3)


def test_an_error_is_explained_in_its_round():
    body = "for i in Small:;     if i == 2: break;     n += i; for x in q:;     n = x // (n - 1)"
    result = interpret(write(body, "type Small = 0..3"))
    assert result.exit == 75 and "(n - 1) = 0" in str(result)


STORED = """protocol stored
sort Node
process Node:
    var n: 0..2 = 0
    action Step(b: bool):
        let k = 0
        if b:
            n = 2
            k = 1
        n = n * k
invariant Even: all(n[p] != 1 for p in Node)
instance two: Node = 2
"""


def test_a_local_is_no_part_of_what_a_user_sees(tmp_path):
    (tmp_path / "stored.spec").write_text(STORED)
    flawed = interpret(STORED.replace("!= 1", "!= 2"))
    assert flawed.exit == 12 and "of line" not in str(flawed)
    assert "of line" not in str(spectrace.show(tmp_path / "stored.spec"))


def test_an_abstract_spec_may_have_locals(tmp_path):
    (tmp_path / "stored.spec").write_text(STORED)
    plain = STORED[: STORED.index("        let")].replace("stored", "plain")
    for value, code in ("2", 0), ("1", 12):
        text = f"{plain}        n = {value} if b else 0\nrefines stored\ninstance two: Node = 2\n"
        (tmp_path / "plain.spec").write_text(text)
        assert interpret(tmp_path / "plain.spec").exit == code
        lowered = lower_refinements(spectrace.load(tmp_path / "plain.spec"), "two")
        assert interpret(lowered).exit == code


def test_a_module_may_have_methods_and_be_called_like_one(tmp_path):
    module = "var items: seq[int] = []\ndef add(x: int):\n    items.append(x)\n"
    (tmp_path / "stack.spec").write_text(module)
    text = "import stack\naction Step:\n    require not stack.items\n    stack.add(1)\n"
    text += (
        "    stack.items.append(2)\ninvariant Both: stack.items in ([], [1, 2])\nterminal: true\n"
    )
    (tmp_path / "user.spec").write_text(text)
    result = interpret(tmp_path / "user.spec")
    assert (result.exit, result.distinct_states) == (0, 2)


@pytest.mark.slow
def test_a_proof_for_any_size_follows_a_local():
    assert spectrace.prove(STORED, unbounded=True, jobs=1).verdict == "holds"
    flawed = STORED.replace("n * k", "k")
    assert spectrace.prove(flawed, unbounded=True, jobs=1).exit == 12


def test_a_proof_for_any_size_names_the_loop_that_it_cannot_take():
    text = "var q: seq[int] = []\ndef f():\n    let k = 1\n    for x in q: k *= x\n    return k\n"
    with pytest.raises(spectrace.Error, match="a loop that changes a local"):
        spectrace.prove(
            text + "invariant One: f() == 1\naction Step: pass\n", unbounded=True, jobs=1
        )


def test_a_lemma_file_cannot_run_a_block_of_its_spec(tmp_path):
    (tmp_path / "t.spec").write_text(write("take()"))
    (tmp_path / "t.lemmas").write_text("action Step(a: Node)\n    let x = take()\n")
    with pytest.raises(spectrace.SpecErrors, match="has effects"):
        spectrace.prove(tmp_path / "t.spec", unbounded=False)


def test_an_explanation_names_the_whole_pattern():
    text = "var pairs: set[(int, int)] = {(1, 2)}\ninvariant I: all(a == b for a, b in pairs)\n"
    assert "false for (a, b) = (1, 2)" in str(interpret(text))


def test_a_warning_in_a_called_definition_is_given_once():
    text = """protocol t
var n: 0..3 = 0
def outer():
    inner()
    n += 1
def inner():
    let spare = 1
    n = 1
action Step
    outer()
invariant Low: n < 3
"""
    (warning,) = load_model(Source("t.spec", text)).warnings
    assert (warning.code, warning.span.line) == ("W603", 7)
