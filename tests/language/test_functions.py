"""Local names, folds, keys and `reachable`, in the commands that the random specs do not reach."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors, UnsupportedError
from spectrace.core.base.source import Source
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import load_model

FOLDS = Path(__file__).parents[1] / "exports" / "features" / "folds.spec"
LEDGER = """protocol ledger

type Site = 0..2
record Post(seq: int, site: Site)
quorum Most of Site

message Posted(seq: int)

process Site
    var posts: set[Post] = {}
    var latest: Post? = none
    var digest: int = 0

    action Publish
        require forall p in posts. p.site != self
        send Posted(0 if latest == none else min(latest.seq + 1, 2))

    on Posted(seq) from site
        posts += {Post(seq, site)}
        latest := max(posts, key = lambda p: (p.seq, p.site))
        let ordered = sorted(posts, key = lambda p: (p.site, p.seq))
        digest := reduce(lambda d, p: 50 * d + p.site + 1, ordered, 0)

invariant Small:
    forall s: Site.
        let heard = reachable(s, {(s, p.site) for p in posts[s]})
        heard in Most implies digest[s] < 2500
terminal: true
"""


def load(text: str):
    return load_model(Source("t.spec", text))


@pytest.mark.parametrize("text", [LEDGER, FOLDS.read_text()], ids=["ledger", "folds"])
def test_formatting_changes_nothing(text):
    assert format_text(Source("t.spec", text)) == text


@pytest.mark.slow(drafts=True)
def test_a_fold_outgrows_its_capacity_in_every_command(tmp_path):
    (path := tmp_path / "ledger.spec").write_text(LEDGER)
    assert len(spectrace.check(path).trace) == 6
    assert spectrace.simulate(path, seed=0).verdict == "violated"
    assert spectrace.run(path).verdict == "violated"


@pytest.mark.parametrize("call", ["sorted", "min", "max"])
def test_a_tie_in_a_set_is_a_fault(call):
    text = (
        f"sort Node\nvar s: set[Node] = Node\ninvariant I: [{call}(s, key = lambda n: 0)] != []\n"
    )
    result = spectrace.check(load(text + "instance i: Node = 2\n"), engine="python")
    assert result.verdict == "spec_fault" and "same key" in result.message


@pytest.mark.parametrize(
    "value",
    [
        "reduce(lambda n, x: n // x, q, 1)",
        "sorted(elems(q), key = lambda x: 0)",
        "reachable(0, zip(q, q))",
    ],
)
def test_a_proof_for_any_size_refuses_even_an_unused_value(value):
    text = f"var q: seq[0..1, 2] = []\ninvariant I: let unused = {value}. true\nterminal: true\n"
    with pytest.raises(UnsupportedError, match="has no encoding for any size"):
        spectrace.prove(load(text), unbounded=True)


def test_a_spec_keeps_its_own_meaning_of_the_new_names():
    text = """
def reduce(lambda: int, key: int) = lambda - key
def reachable(n: int) = n > 1
var x: 0..3? = 3
invariant I: x != none and reachable(reduce(the(x), 1)) and forall y in {x}. the(y) == 3
terminal: true
"""
    assert spectrace.check(load(text), engine="python").verdict == "holds"


def test_a_module_can_name_functions(tmp_path):
    (tmp_path / "m.spec").write_text(
        "def minus(a: int, b: int) = a - b\n"
        "def f(q: seq[seq[int]]) = let longest = max(q, key = len). reduce(minus, longest, 9)\n"
    )
    (path := tmp_path / "t.spec").write_text(
        "import m\ninvariant I: m.f([[1], [2, 3]]) == 4\nterminal: true\n"
    )
    assert spectrace.check(path, engine="python").verdict == "holds"


@pytest.mark.parametrize("last", [2, 12])
def test_a_quorum_has_only_numbers_of_its_range(last):
    text = f"""
type Host = 0..{last}
quorum Most of Host
var shift: 0..1 = 1
invariant I: shift..{last} in Most and 0..{last} + shift not in Most and {{shift}} not in Most
terminal: true
"""
    assert spectrace.check(load(text), engine="python").verdict == "holds"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("largest", [100, 255])  # the words have bits to spare, or none
def test_slices_across_words(largest: int) -> None:
    spec = f"""
        protocol slices
        var q: seq[0..{largest}, 20] = {[largest - i for i in range(20)]}
        var skipped: 0..20 = 0
        action Cut(a: 0..20, b: 0..20)
            require a <= b and b <= len(q)
            q := q[a:b] + []
            skipped += a
        invariant Kept: forall i in range(len(q)). q[i] == {largest} - skipped - i
    """
    result = spectrace.check(spec, engine="native", threads=1)
    assert (result.verdict, result.distinct_states) == ("holds", 21 * 22 // 2)


def test_a_recursive_call_after_the_check_of_a_step_property() -> None:
    spec = """
        protocol calls
        def total(n: 0..9): 0..45 = 0 if n == 0 else n + total(n - 1)
        var x: 0..9 = 0
        action Go
            choose d in {1, 2}
            require total(x) < 30
            x += d
        step Grows: x' > x
        terminal: true
    """
    assert spectrace.check(spec, engine="native", threads=1).distinct_states == 10


def test_a_proof_for_any_size_takes_a_key() -> None:
    text = "var s: set[(int, int)] = {(1, 2)}\ninvariant I: max(s, key = lambda x: x[0]) in s\n"
    text += "terminal: true\n"
    assert spectrace.prove(load(text), unbounded=True, jobs=1, audit=False).verdict == "holds"


@pytest.mark.parametrize(
    "python",
    [
        "any(x == 0 or x == 1 for x in range(3) if x > 1)",
        "all(x == 2 for x in range(3) if x > 1)",
        "any(2 // x == 1 for x in [2, 0])",
        "all(2 // (1 - x) == 1 for x in range(2))",
        "any(a + b == c for a, b in {(1, 2)} if a < b for c in range(4))",
    ],
)
def test_any_and_all_mean_what_python_does(python: str) -> None:
    model = load(f"terminal: true\ninvariant I: {python}\n")
    assert spectrace.check(model).verdict == ("holds" if eval(python) else "violated")


def test_a_generator_before_a_key_is_told_its_brackets() -> None:
    with pytest.raises(SpecErrors, match="a generator needs"):
        load("invariant I: max(x for x in range(3), key = lambda x: -x) == 0\n")
