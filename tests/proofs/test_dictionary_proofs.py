"""Proofs about dictionaries. A true claim is proved, and one that differs a little is not."""

from textwrap import indent

import pytest

import spectrace
from spectrace.proofs.lemmas.flows import Flows
from spectrace.proofs.lemmas.phrases import list_phrases

pytestmark = pytest.mark.verdict

HEAD = """protocol t
sort Node
var d: dict[Node, int?] = {}
var g: map Node -> dict[Node, set[Node]] = {n: {} for n in Node}
var kept: set[dict[Node, bool]] = {}
action Step(a: Node, b: Node)
"""
# A step, a true claim about it, and a false one.
STEPS = {
    "none is a value": ("d[a] := none", "d' != {}", "d' == d"),
    "removal": ("if a in d\n    del d[a]\nelse\n    d[b] := 1", "d' != d or d != {}", "d' != d"),
    "loop": (
        "d[a] := 0\nfor k in list(d)\n    if k != a\n        del d[k]\n    else\n        d[k] := 2",
        "all(v == 2 for v in d'.values())",
        "d'.keys() == d.keys()",
    ),
    "union": (
        "d := d | {a: 1} | {k: 2 for k in d if k == b} | (dict({}) | {b: 2})",
        "d.keys() <= d'.keys() and exists (k, v) in d'.items(). v == 2",
        "exists (k, v) in d'.items(). v == 1",
    ),
    "nested": (
        "g[a].setdefault(b, set()).add(a)",
        "forall n: Node. all(k in g[n]' and s <= g[n][k]' for k, s in g[n].items())",
        "forall n: Node. g[n]' == g[n]",
    ),
    "elements": (
        "kept.add({a: true})",
        "forall x in kept' - kept. all(x.values()) and x",
        "forall x in kept' - kept. not any(x.values())",
    ),
    "comprehension": (
        "g[a] := {k: s | {a} for k, s in g[b].items()}\nd[a] := 0\nd[b] := d[a]",
        "forall n: Node. all(s or (k, s) in g[n].items() for k, s in g[n]'.items())",
        "any(v == 1 for v in d'.values())",
    ),
    "empty": (
        "d := dict({})\ng := {n: {} for n in Node}",
        "(forall (k, v) in dict({} if true else d).items(). false) and d' == {}",
        "d' != {}",
    ),
}


def write_spec(body, claim, head=HEAD):
    return f"{head}{indent(body, '    ')}\nstep Claim: {claim}\ninstance two: Node = 2\n"


def prove(text, **options):
    return spectrace.prove(text, jobs=1, audit=False, deadlock=False, **options)


@pytest.mark.parametrize("name", STEPS)
def test_a_true_claim_is_proved_for_any_size(name):
    body, claim, _ = STEPS[name]
    result = prove(write_spec(body, claim), unbounded=True)
    assert result.exit == 0, str(result)


@pytest.mark.slow
@pytest.mark.parametrize("name", STEPS)
def test_a_false_claim_is_not(name):
    body, _, claim = STEPS[name]
    assert prove(write_spec(body, claim), unbounded=True).exit == 12


def test_a_dictionary_is_found_without_a_term_for_its_place():
    head = """protocol t
sort Node
var next: map Node -> Node = {n: n for n in Node}
var g: map Node -> dict[Node, bool] = {n: {} for n in Node}
var d: dict[Node, bool] = {}
action Step(a: Node)
"""
    text = write_spec("g[a] := {}\nd := g[next[a]]", "exists n: Node. d' == g[n]'", head)
    assert prove(text, unbounded=True).exit == 0


def test_a_loop_that_shares_an_entry_is_refused():
    text = write_spec("g[a][b] := {}\nfor n in Node\n    g[a][b].add(n)", "true")
    with pytest.raises(spectrace.UnsupportedError, match="one entry of a dictionary"):
        prove(text, unbounded=True)


@pytest.mark.parametrize("unbounded", [False, pytest.param(None, marks=pytest.mark.slow)])
@pytest.mark.parametrize("value", ["bool", "(0..20, 0..20)"])
def test_the_solver_gives_no_key_two_values(value, unbounded):
    head = f"protocol t\nsort Node\nvar d: dict[Node, {value}] = {{}}\naction Step(a: Node)\n"
    text = write_spec("d.pop(a, none)", "len(d.items()) == len(d)", head)
    assert prove(text, unbounded=unbounded).exit == 0


def test_a_lemma_about_entries_is_found():
    text = """protocol t
sort Node
record Entry(by: Node, seen: dict[Node, bool])
ghost log: set[Entry] = {}
var asked: dict[Node, bool] = {}
var granted: dict[Node, bool] = {}
var served: set[Node] = {}
action Ask(n: Node)
    asked[n] := true
    log.add(Entry(n, asked))
action Allow(n: Node)
    require asked.get(n)
    granted[n] := true
action Serve(n: Node)
    require n in granted.keys() and n in granted
    served.add(n)
invariant Asked: all(asked[n] for n in served)
instance two: Node = 2
"""
    result = prove(text, find_lemmas=True)
    assert result.exit == 0 and "lemma Found1" in str(result)


TWO = """protocol t
var asked: dict[int, int] = {}
var granted: dict[int, int] = {}
var prices: dict[int, int] = {}
var is_known: bool = false
def covers(d: dict[bool, bool], key: bool) = key in d
def is_open(key: bool) = key or is_known
action Grant
    granted := asked with [1] = 1
    is_known := 1 in asked
action Look
    is_known := 2 in prices
instance one:
"""


def test_the_search_relates_two_dictionaries_only_if_their_entries_meet():
    flows = Flows(spectrace.bind(TWO).model)
    assert flows.of_variable("asked") is not flows.of_variable("prices")
    assert flows.of_variable("asked") is flows.of_variable("granted")


def test_no_lemma_is_tried_that_quantifies_over_dictionaries():
    phrases = [x.pattern.text for x in list_phrases(spectrace.bind(TWO).model)]
    assert "is_open($0)" in phrases and "covers($0, $1)" not in phrases
