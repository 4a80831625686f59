"""`engine="auto"` prints what the native engine does, whichever of the two searches."""

import re

import pytest
from fuzz.cases import Case
from tiers import split_seeds

import spectrace
from spectrace.core.checking.spec import small

SHOP = """protocol shop
sort Client
var inside: set[Client] = {}
var served: 0..2 = 0
action Enter(c: Client)
    require c not in inside
    inside := inside + {c}
action Leave(c: Client)
    require c in inside
    inside := inside - {c}
    served := min(served + 1, 2)
%s
instance main: Client = 3
"""


@pytest.fixture(autouse=True)
def no_clock(monkeypatch):
    monkeypatch.setattr(small, "LIMITS", spectrace.Limits())


def read_report(result):
    """Without the time, and the extent of the audit."""
    return re.sub(
        r"(, (all states|a sample) audited)?, [\d.]+ s\b", "", " ".join(str(result).split())
    )


def compare_engines(file, **options):
    """The engine that has searched."""
    try:
        result = spectrace.check(file, engine="auto", **options)
    except spectrace.BindError:  # a random spec may have no initial state
        return None
    if result.engine == "python":
        native = spectrace.check(file, **options)
        assert read_report(result) == read_report(native)
        counts = "distinct_states", "transitions", "cut", "excluded", "fired", "levels", "depth"
        for name in ("exit", "trace", "not_checked", *counts):
            assert getattr(result, name) == getattr(native, name), name
    return result.engine


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("addition", "options", "engine"),
    [
        ("invariant Few: served <= 2", {}, "python"),
        ("invariant Few: served <= 2", {"symmetry": False}, "python"),
        ("invariant Few: served <= 2", {"max_states": 5}, "native"),
        ("invariant Few: served <= 2", {"audit": "full"}, "native"),
        ("invariant Room: len(inside) < 3", {}, "python"),  # one counterexample up to symmetry
        ("invariant Room: len(inside) < 3", {"symmetry": False}, "native"),
        ("invariant Slow: served < 2", {}, "native"),  # two orders of the steps
        ("invariant Idle: len(inside) > 3 implies served == 0", {}, "native"),
        ("action Close\n    require served > len(inside) + 2\n    served := 0", {}, "native"),
        ("reachable Packed: len(inside) == 4", {}, "native"),
    ],
)
def test_the_interpreter_answers_only_where_the_engines_agree(addition, options, engine, tmp_path):
    (tmp_path / "shop.spec").write_text(SHOP % addition)
    assert compare_engines(tmp_path / "shop.spec", **options) == engine


def test_a_native_search_finds_the_violations_after_that_of_the_interpreter(tmp_path):
    (tmp_path / "queue.spec").write_text("""protocol queue
var items: seq[bool] = []
action Put(item: bool)
    require len(items) < 2
    items := items + [item]
invariant Other: items != [true]
invariant Short: len(items) < 2
terminal: true
instance main:
""")
    result = spectrace.check(tmp_path / "queue.spec", engine="auto", every=True)
    found = [(each.property, each.engine) for each in (result, *result.others)]
    assert found == [("Other", "python"), ("Short", "native")]


def test_a_large_instance_is_tried_only_once(tmp_path, monkeypatch):
    file = tmp_path / "shop.spec"
    file.write_text(SHOP % "")
    with monkeypatch.context() as patch:
        patch.setattr(small, "WORK", 100)
        assert spectrace.check(file, engine="auto").engine == "native"
    assert spectrace.check(file, engine="auto").engine == "native"
    assert spectrace.check(file, sizes={"Client": 2}, engine="auto").engine == "python"


@pytest.mark.parametrize(("flags", "is_tried"), [([], True), (["--engine", "native"], False)])
def test_the_command_keeps_to_the_engine_that_is_named(flags, is_tried, tmp_path, monkeypatch, cli):
    tried = []
    monkeypatch.setattr(small, "search_small", lambda *_: tried.append(True))
    (tmp_path / "shop.spec").write_text(SHOP % "")
    cli("check", str(tmp_path / "shop.spec"), *flags)
    assert bool(tried) == is_tried


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(40, 20, in_ci=7), ids=str)
def test_random_specs(seeds, tmp_path, monkeypatch):
    monkeypatch.setattr(small, "WORK", 10 * small.WORK)
    monkeypatch.setattr(small, "MAX_PREDICTED_WORK", 10 * small.MAX_PREDICTED_WORK)
    engines = []
    for seed in seeds:
        case = Case(seed, tmp_path / str(seed))
        text = case.spec.render(frozenset())
        file = case.workspace.write(text)
        engines.append(compare_engines(file, sizes=text.sizes or None, faults=text.faults))
    assert "python" in engines
