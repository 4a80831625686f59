"""Cached models, instances and programs equal freshly built ones, and any change of their inputs
rebuilds them.
"""

from __future__ import annotations

import pickle
import re
from dataclasses import fields, replace
from itertools import count
from pathlib import Path
from typing import Any

import pytest
from shipped import NAMES

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import read
from spectrace.core.engines.native import compilation, run
from spectrace.core.engines.native.codegen import compile
from spectrace.core.spec.language import model_cache
from spectrace.core.spec.typed import cache_keys, ir
from spectrace.core.spec.typed.model import Model
from spectrace.logs.recent import RecentCache

SPEC = "protocol p\nvar n: 0..{most} = 0\naction Add\n    n := n + 1\ninstance one:\n"


@pytest.fixture(autouse=True)
def own_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path / "cache"))
    model_cache._cached_model.cache_clear()


def load(spec: str | Path) -> Model:
    """Loads a spec without the cache in memory, like a new process."""
    model_cache._cached_model.cache_clear()
    return spectrace.load(spec)


@pytest.mark.slow
def test_a_cached_model_equals_a_fresh_one(monkeypatch: pytest.MonkeyPatch) -> None:
    specs = sorted(NAMES)[::9]
    first = [load(s) for s in specs]

    def again(*_: Any) -> Any:
        raise AssertionError("read again")

    monkeypatch.setattr("spectrace.core.spec.language.load.load_model", again)
    for name, model in zip(specs, first, strict=True):
        kept = load(name)
        assert kept == model and repr(kept.actions) == repr(model.actions)
        # equality ignores locations
        assert [a.span for a in kept.actions] == [a.span for a in model.actions]
        assert kept.source == read(name)


def test_a_changed_spec_is_read_again(tmp_path: Path) -> None:
    file = tmp_path / "p.spec"
    for most in (1, 2):
        file.write_text(SPEC.format(most=most))
        assert f"hi={most}" in repr(load(file).vars["n"].type)


def test_a_cached_model_does_not_serve_a_comment_that_hides_code(tmp_path: Path) -> None:
    path, text = tmp_path / "p.spec", SPEC.format(most=1)
    path.write_text(text.replace("Add", "Add  # one"), encoding="utf-8")
    load(path)
    path.write_text(text.replace("Add", "Add  # one\u2028    require n < 1"), encoding="utf-8")
    with pytest.raises(SpecErrors, match="unusual line end"):
        load(path)


def test_warnings_are_kept(tmp_path: Path) -> None:
    file = tmp_path / "p.spec"
    file.write_text(SPEC.format(most=1).replace("action", "var spare: bool = false\naction"))
    warnings_per_load = [[str(w.render()) for w in load(file).warnings] for _ in range(2)]
    assert warnings_per_load[0] == warnings_per_load[1] != []


def test_a_spec_is_read_again_if_its_abstract_spec_changed(tmp_path: Path) -> None:
    """Also if the name now resolves to another file: a local file takes precedence over a shipped
    spec.
    """
    (tmp_path / "p.spec").write_text(
        "protocol p\nvar jugs: (0..3, 0..5) = (0, 0)\nrefines die_hard\n    small = 3\n"
        "    big = 5\n    goal = 4\n"
    )
    (shipped,) = spectrace.load(tmp_path / "p.spec").refinements
    assert shipped.spec.name == "die_hard"
    for name in ("first", "second"):
        text = (
            "param small: int\nparam big: int\nparam goal: int\n"
            "var jugs: (0..small, 0..big) = (0, 0)\n"
        )
        (tmp_path / "die_hard.spec").write_text(f"protocol {name}\n{text}")
        (own,) = spectrace.load(tmp_path / "p.spec").refinements
        assert own.spec.name == name


# one holds, the other has a counterexample
@pytest.mark.parametrize("name", ["two_phase_commit", "die_hard"])
def test_a_second_check_makes_no_program(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    first = spectrace.check(name)

    def again(*_: Any, **__: Any) -> Any:
        raise AssertionError("made again")

    for where, what in (
        (compilation, "lower"),
        (compile, "generate_ir"),
        (run.vacuous, "find_antecedents"),
    ):
        monkeypatch.setattr(where, what, again)
    second = spectrace.check(name)
    assert all(
        getattr(second, what) == getattr(first, what)
        for what in ("verdict", "fired", "trace", "witnesses", "warnings")
    )
    with pytest.raises(AssertionError, match="made again"):
        spectrace.check(name, symmetry=False) if name == "two_phase_commit" else spectrace.check(
            name, sizes={"goal": 3}
        )


def test_the_key_of_a_program_includes_text_and_sizes(tmp_path: Path) -> None:
    file = tmp_path / "p.spec"
    for most in (1, 2, 1):
        file.write_text(
            SPEC.format(most=most).replace("var n: 0..", "param k: int = 1\nvar n: 0..k * ")
            + "    k = 2\n"
        )
        for sizes, k in ((None, 2), ({"k": 3}, 3), (None, 2)):
            assert spectrace.check(file, sizes=sizes).message == f"{k * most + 1} does not fit `n`"


def test_the_key_of_a_program_includes_the_abstract_spec(tmp_path: Path) -> None:
    text = (
        "protocol {}\nvar n: 0..2 = 0\naction Add\n    require n == 0\n    n := {}\n"
        "terminal: true\n"
    )
    (tmp_path / "p.spec").write_text(text.format("p", 1) + "refines q\n    n = n\n")
    for step, verdict in (("n + 1", "holds"), ("n", "violated"), ("n + 1", "holds")):
        (tmp_path / "q.spec").write_text(text.format("q", step))
        assert spectrace.check(tmp_path / "p.spec").verdict == verdict


def test_a_changed_instance_has_no_name_in_the_cache() -> None:
    bound = spectrace.bind("two_phase_commit")
    assert (
        cache_keys.get_cache_key(bound)
        == cache_keys.get_cache_key(spectrace.bind("two_phase_commit"))
        is not None
    )
    assert (
        cache_keys.get_cache_key(replace(bound)) is None
        and cache_keys.get_cache_key(bound.without("Consistent")) is None
    )
    bound.sizes["wait_for_all"] = False
    assert cache_keys.get_cache_key(bound) is None
    bound = spectrace.bind("two_phase_commit")
    bound.actions = bound.actions[1:]  # type: ignore[misc]
    assert cache_keys.get_cache_key(bound) is None


def test_every_kind_of_node_is_pickled_with_its_fields_only() -> None:
    kinds = [ir.Node]
    for kind in kinds:
        kinds += kind.__subclasses__()
        values: dict[str, Any] = {f.name: f.name for f in fields(kind)}
        node = kind(**values)
        hash(node)  # is cached in the node, and differs between processes
        copy = pickle.loads(pickle.dumps(node))
        assert (type(copy), vars(copy)) == (kind, values)


def test_changed_code_has_another_version(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for folder in cache_keys.FOLDERS:
        (tmp_path / folder).mkdir(parents=True, exist_ok=True)
    monkeypatch.setattr(cache_keys, "CHECKER_FOLDER", str(tmp_path))
    versions = set()
    for folder in (None, *cache_keys.FOLDERS, "engines", "engines/native/codegen/llvm"):
        if folder is not None:
            (tmp_path / folder).mkdir(parents=True, exist_ok=True)
            (tmp_path / folder / "code.py").write_text("changed")
        versions.add(cache_keys.code_version.__wrapped__())
    assert len(versions) == 3 + len(cache_keys.FOLDERS)


def test_a_stored_text_is_read_once_for_each_text_of_its_modules(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Every node of a cluster loads the text that is stored in the cluster's folder."""
    (tmp_path / "p.spec").write_text(
        SPEC.replace("var n: 0..{most}", 'import "top.spec"\nvar n: top.Top')
    )
    stored = []
    for most in (1, 2):
        (tmp_path / "top.spec").write_text(f"type Top = 0..{most}\n")
        stored.append(Source.unpack("p.spec", load(tmp_path / "p.spec").source.packed))
    first = [model_cache.model_of(source, refined=False) for source in stored]
    monkeypatch.delattr("spectrace.core.spec.language.load.load_model")
    assert [model_cache.model_of(source, refined=False) for source in stored] == first
    assert [
        f"hi={most}" in repr(model.vars["n"].type)
        for most, model in zip((1, 2), first, strict=True)
    ] == [True, True]


def test_recent_results_are_keyed_by_model_and_arguments() -> None:
    model = load("paxos")
    recent = RecentCache[int]()
    counter = count()
    asked = [(model, 1), (model, True), (replace(model), 1), (model, 1), (model, True)]
    assert [recent.get(m, given, lambda: next(counter)) for m, given in asked] == [0, 1, 2, 0, 1]


@pytest.mark.slow
def test_fresh_names_differ_from_those_of_a_cached_instance(tmp_path, monkeypatch):
    """Each process counts its fresh names from 0.

    A repeated name could capture a binder of the cached instance.
    """
    from spectrace.core.spec.typed.operators import table

    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    spectrace.bind("raft")
    monkeypatch.setattr(table, "_fresh", 0)
    taken = re.findall(r"#_(\d+)", repr(spectrace.bind("raft").actions))
    assert int(table.fresh_name("x").removeprefix("x#_")) > max(map(int, taken))
