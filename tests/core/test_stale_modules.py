"""A cached model or instance is dropped if any `import` or `refines` now leads elsewhere."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace
from spectrace.core.base.errors import SpecErrors

OWN_QUEUE = "sort Item\nparam room: int\nvar mine: bool = true\n"
IMPORT = "sort Item\nparam room: int = 1\nimport queue\n"
SIZES = "instance i: Item = 1\n"


@pytest.fixture(autouse=True)
def own_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path / "cache"))


def test_a_new_file_hides_the_shipped_module_of_a_module(tmp_path: Path) -> None:
    (tmp_path / "parts").mkdir()
    write(tmp_path / "parts", IMPORT, "outer")
    file = write(tmp_path, 'sort Item\nimport "parts/outer.spec"\n' + SIZES)
    assert list(spectrace.bind(file).vars) == ["outer.queue.items"]
    own = write(tmp_path / "parts", OWN_QUEUE, "queue")
    assert list(spectrace.bind(file).vars) == ["outer.queue.mine"]
    own.unlink()
    assert list(spectrace.bind(file).vars) == ["outer.queue.items"]


def test_a_new_file_hides_the_shipped_module_of_an_abstract_spec(tmp_path: Path) -> None:
    write(tmp_path, "sort Item\nimport queue\n    room = 1\nghost g: bool = true\n", "upper")
    file = write(tmp_path, IMPORT + "refines upper\n" + SIZES)
    assert list(spectrace.bind(file).refinements[0].mapping) == ["queue.items"]
    write(tmp_path, OWN_QUEUE, "queue")
    assert list(spectrace.bind(file).refinements[0].mapping) == ["queue.mine"]


def test_an_instance_that_dropped_a_refinement_still_depends_on_it(tmp_path: Path) -> None:
    text = "var x: bool = true\nghost g: bool = true\nrefines upper\ninstance i: hide g\n"
    write(tmp_path, "var g: bool = true\n", "upper")
    file = write(tmp_path, text)
    assert not spectrace.bind(file).refinements
    write(tmp_path, "var x: bool = false\n", "upper")
    assert spectrace.bind(file).refinements


def test_a_module_that_became_unreadable_is_a_located_error(tmp_path: Path) -> None:
    module = write(tmp_path, OWN_QUEUE, "queue")
    file = write(tmp_path, IMPORT + SIZES)
    spectrace.bind(file)
    module.write_text("")
    with pytest.raises(SpecErrors, match="is empty"):
        spectrace.bind(file)
