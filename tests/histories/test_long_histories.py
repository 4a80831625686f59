"""The quick search for long histories gives the results of the search that runs the spec."""

import json
import random

import pytest
from tiers import long

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.histories.objects import quick_search

DOMAINS = [[0, 1, 2], [1, "1", "01", None], ["a", "b", "ab", ""], [1, True, "error"], range(1000)]


def simulate(rng, count, domain, update, faults=0.0):
    """The operations on two registers. `faults`: the share of results that are drawn at random."""
    store = {}
    for moment in range(count):
        key = rng.choice("kl")
        value = rng.choice(domain)
        line = {"op": rng.choice(["get", "put", update]), "key": key}
        line |= {"start": moment - rng.randrange(4), "end": moment + rng.randrange(4)}
        after = before = store.get(key)
        if line["op"] == "get":
            line["result"] = value if rng.random() < faults else before
        elif line["op"] == "cas":
            old = rng.choice([before, rng.choice(domain)])
            after = value if old == before else before
            line |= {"value": [old, value], "result": (old == before) != (rng.random() < faults)}
        else:
            after = value if line["op"] == "put" else f"{before or ''}{value}"
            line |= {"value": value, "result": "denied" if rng.random() < faults / 8 else "ok"}
        if rng.random() < 0.05:
            line |= {"status": "unknown", "result": None}
            after = rng.choice([before, after])
        store[key] = after
        yield line


def check(path, lines, **options):
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.linearizable(path, **options)


@pytest.mark.slow
@pytest.mark.parametrize("count", [30, 150, long(500)])
def test_the_quick_search_changes_no_result(count, tmp_path, monkeypatch):
    rng = random.Random(count)
    verdicts = set()
    for _ in range(count):
        domain = rng.choice(DOMAINS)
        lines = list(simulate(rng, 16, domain, rng.choice(["cas", "append"]), faults=0.15))
        options = rng.choice(
            [{}, {}, {"initial": domain[1]}, {"any_initial": True}, {"whole": True}]
        )
        results = []
        for least in (0, 1000):
            monkeypatch.setattr(quick_search, "MIN_OPERATIONS", least)
            try:
                result = check(tmp_path / "h.ndjson", lines, **options)
                keys = [(key["key"], key["operations"]) for key in result.data()["keys"]]
                results.append((result.verdict, result.report().place, result.warnings, keys))
            except UsageError as error:
                results.append(("error", str(error)))
        assert results[0] == results[1], (lines, options)
        verdicts.add(results[0][0])
    assert verdicts >= {"accept", "reject"}


@pytest.mark.slow
def test_only_a_key_with_a_stale_read_and_repeated_values_needs_the_spec(tmp_path):
    lines = list(simulate(random.Random(1), 1200, range(10**9), "put"))
    result = check(tmp_path / "h.ndjson", lines)
    assert (result.verdict, result.parts) == ("accept", {})
    lines.append({"op": "get", "key": "l", "result": None, "start": 600, "end": 601})
    result = check(tmp_path / "h.ndjson", lines)
    assert (result.witness.operation["call"], result.parts) == (1201, {})
    lines += [{"op": "put", "key": "l", "value": 1, "start": 700, "end": 701}] * 2
    result = check(tmp_path / "h.ndjson", lines)
    assert (result.witness.operation["call"], list(result.parts)) == (1201, ['"l"'])
