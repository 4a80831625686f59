"""An inferred type never restricts a value, and hoisting a sum changes no verdict."""

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import read_text
from spectrace.core.spec.language.rules import indexing

HEAD = """sort Bin
var top: Bin? = none
var fill: map 0..1 -> 0..2 = {i: 1 for i in 0..1}
var open: set[Bin] in subsets(Bin)
ghost drift: -2..2 = 0
def flagged(s: set[(int?, bool)]) = exists p in s. p[1]
terminal: true
"""
PICK = "action Pick(b: Bin)\n    top := b\n"
LOOP = "action Shift\n    for b in Bin\n        "
UP_OR_DOWN = "+= 1 if b in open else -1"


@pytest.fixture
def write(tmp_path):
    def write(text, items=""):
        file = tmp_path / "bins.spec"
        file.write_text(f"{HEAD}{text}\ninstance two: Bin = 2{items}\n")
        return file

    return write


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize(
    "claim",
    [
        "forall b in ({i: {} for i in 0..1} with [1] = open)[1]. b != top",
        "([none, none] with [0] = top)[0] == none",
        "((none, {}) with [0] = top)[0] == none",
        "(fill with [0] = (0 if top == none else 7))[0] < 7",
        "top in {none}",
        "(top, 1) in [(none, 1)]",
        "{b for b in Bin if b == top} in {{}}",
        "flagged({}) or top == none",
    ],
)
def test_a_claim_that_one_step_falsifies(claim, write):
    file = write(f"{PICK}invariant Claim: {claim}")
    for engine in ("python", "native"):
        result = spectrace.check(file, engine=engine)
        assert (result.verdict, len(result.trace.states)) == ("violated", 2)
    assert spectrace.prove(file, unbounded=True).exit in (12, 15)


def test_a_rule_that_fits_a_value_to_an_unknown_type_is_stopped(write, monkeypatch):
    def fit_to_old(checker, e, old, what):
        return checker.expr_as(e, old, what), old

    monkeypatch.setattr(indexing, "_check_new_part", fit_to_old)
    with pytest.raises(SpecErrors, match="is not known"):
        spectrace.load(write(f"{PICK}invariant Claim: ([{{}}] with [0] = open)[0] == {{}}"))


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    ("body", "items", "code"),
    [
        ("fill[2 if b in open else 0] += 0 if top == none else (1 if b == top else -1)", "", 75),
        (f"if top != none\n            fill[len({{the(top)}})] {UP_OR_DOWN}", "", 0),
        (f"drift {UP_OR_DOWN}", "", 75),
        (f"drift {UP_OR_DOWN}", ", hide drift", 0),
        (f"drift {UP_OR_DOWN}", ", bound drift in -2..2", 0),
        (f"fill[len(open - {{b}})] {UP_OR_DOWN}", ", bound values(fill) subset 0..2", 0),
    ],
)
def test_a_hoisted_sum_keeps_guards_errors_and_cuts(body, items, code, write):
    assert spectrace.check(write(LOOP + body, items)).exit == code


def test_a_bound_cuts_an_overflow_in_the_map_of_a_process(write):
    process = """process Bin
    var seen: map Bin -> 0..1 = {b: 0 for b in Bin}
    action See(b: Bin)
        seen[b] += 1"""
    file = write(process, ", bound forall a, b: Bin. seen[a][b] < 2")
    assert spectrace.check(file, engine="python").verdict == "holds"


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("invariant I: sum(values(fill)) < 9", 1),
        ("invariant I: sum(1 for v in values(fill) if v > 0) < 9", 1),
        ("invariant I: sorted(values(fill))[0] < 9", 1),
        ("action Add\n    for v in values(fill)\n        drift += v", 1),
        ("invariant I: sum(set(values(fill))) < sum(set(fill.values())) + sum(fill.values())", 0),
        ("invariant I: max(values(fill)) < sum({fill[k] for k in keys(fill)})", 0),
    ],
)
def test_values_are_refused_where_python_counts_duplicates(text, count, write):
    path = write(text)
    assert [d.code for d in read_text(Source(path.name, path.read_text())).errors] == [
        "E315"
    ] * count
    assert not read_text(Source.unpack(path.name, path.read_text())).errors


def test_recursion_does_not_show_a_process_its_peers(write):
    text = """def ask(b: Bin, k: 0..1): bool = tell(b, k)
process Bin
    var full: bool = false
    def tell(k: 0..1): bool = full if k == 0 else forall b: Bin. ask(b, 0)"""
    with pytest.raises(SpecErrors, match="sees only its own"):
        spectrace.load(write(text))


@pytest.mark.parametrize(
    "text",
    [
        "type Side = 0..1\ninvariant Same: {i: 1 for i in Side} == fill",
        "var loose: bag[Bin] = {}\ninvariant Apart: (loose, {})[1] subset open",
        "def spare(n: 0..1): bag[Bin] = {} if n == 0 else spare(0)\n"
        "invariant Empty: len(spare(fill[0])) == 0",
        "invariant Unused: top == none or max((1, 2) for x in {}) == (1, 2)",
        "def odd(n: 0..2): bool = true if n == 1 else only({})\ninvariant Odd: odd(fill[0])",
    ],
)
def test_a_literal_without_a_type_is_no_obstacle(write, text):
    assert spectrace.check(write(text), engine="python").verdict == "holds"


@pytest.mark.slow
def test_the_prover_takes_a_condition_that_never_has_a_value(write):
    text = "def odd(): bool = false if 1 < 0 else only({})\ninvariant Odd: not odd()"
    assert spectrace.prove(write(text), method="bmc", depth=1).verdict == "spec_fault"
