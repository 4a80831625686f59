"""Quantifiers over subsets that become counts, against the reference interpreter."""

import random

import pytest
from agreement import agree, instance_of
from native_search import explore
from tiers import chunks

from spectrace.core.engines.native.codegen import counting, expressions
from spectrace.core.engines.results import Limits

SPEC = """# deadlock: off
type Node = 1..4
var up: set[Node] in subsets(Node)
var log: seq[Node, 2] = [2]
var truth: map 0..7 -> bool = {{i: false for i in range(0, 8)}}
var done: bool = false
def all_up(q: set[Node]) = forall a in q. a in up
def few() = {{q for q in subsets(Node) if len(q) == 1 or len(q) == 3}}
action Evaluate(n: 2..3)
    require not done
    done := true
{assignments}
instance main:
"""
DOMAINS = ["subsets(Node)", "subsets(up)", "subsets({1, 3, 4})", "few()", "{{1, 2}, {2, 3}}"]
DOMAINS += ["{r for r in subsets(up + {n}) if len(r) != n}", "{r for r in few() if 1 in r}"]
SIZES = ["len(q) >= n", "len(q) == 2", "2 * len(q) > len(up)", "len(q) < n", "n in up", "q != {}"]
MEMBERS = ["all_up(q)", "(forall a in q. a != n)", "(not exists a in q. a + 1 in up)"]
MEMBERS += ["(forall a in q. a > len(log) or log[a - 1] in up)", "(forall a in q. a <= len(q))"]
MEMBERS += ["(exists a in q. a in up)", "q subset up + {1}"]


def draw_quantifier(rng: random.Random) -> str:
    parts = [rng.choice(SIZES), *rng.sample(MEMBERS + SIZES[:2], rng.randint(1, 2))]
    rng.shuffle(parts)
    *first, last = parts
    start = " and ".join(first)
    body = rng.choice(
        [
            f"exists q in {{}}. {start} and {last}",
            f"forall q in {{}}. {start} implies not ({last})",
            f"forall q in {{}}. not ({start}) or not ({last})",
            f"exists q in {{}}. {start} and ({last} or n == 2)",
            f"forall q in {{}}. {start} implies {last}",
        ]
    )
    return body.replace("{}.", rng.choice(DOMAINS) + ".", 1)


def compare(seeds: range, monkeypatch: pytest.MonkeyPatch) -> None:
    counted = []

    def count_subsets(e):
        counted.append(counting.count_subsets(e))
        return counted[-1]

    monkeypatch.setattr(counting, "MIN_SUBSETS", 0)
    monkeypatch.setattr(expressions, "count_subsets", count_subsets)
    for seed in seeds:
        rng = random.Random(seed)
        lines = [f"    truth[{i}] := {draw_quantifier(rng)}" for i in range(8)]
        agree(SPEC.format(assignments="\n".join(lines)))
    assert any(e is not None for e in counted)


@pytest.mark.slow(drafts=True)
def test_counts_have_the_values_of_their_quantifiers(monkeypatch):
    compare(range(2), monkeypatch)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(2))
def test_more_counts_have_the_values_of_their_quantifiers(chunk, monkeypatch):
    compare(range(2 + 12 * chunk, 14 + 12 * chunk), monkeypatch)


def test_the_subsets_of_forty_nodes_are_not_listed():
    text = """
type Node = 0..39
var up: set[Node] = {}
action Start
    require len(up) < 40
    up += {len(up)}
terminal: true
reachable Majority: exists q in subsets(Node). 2 * len(q) > 40 and forall a in q. a in up
instance main:
"""
    assert explore(instance_of(text), Limits(time_limit=20)).witnesses == {"Majority": 21}
