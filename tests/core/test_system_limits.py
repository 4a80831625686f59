"""What the documents of cgroups and macOS say, with imitated files and platforms."""

import pytest

from spectrace.core.base import workers
from spectrace.core.system import memory


@pytest.mark.parametrize(
    ("files", "prefix", "free"),
    [
        ({"max": 900, "high": "max", "current": 800}, "", 450),
        ({"max": "max", "high": 700, "current": 800}, "", 250),
        ({"limit_in_bytes": 900, "usage_in_bytes": 800}, "total_", 450),
    ],
)
def test_a_cgroup_has_its_lowest_limit_and_its_cache(tmp_path, monkeypatch, files, prefix, free):
    stat = f"{prefix}active_file 300\n{prefix}inactive_file 50\nshmem 20"
    for name, text in (files | {"stat": stat}).items():
        (tmp_path / f"memory.{name}").write_text(f"{text}\n")
    monkeypatch.setattr(memory, "list_cgroups", lambda _: [tmp_path])
    assert memory.available_memory() == free


def test_a_cgroup_without_statistics_keeps_its_limit(tmp_path, monkeypatch):
    (tmp_path / "memory.max").write_text("900\n")
    (tmp_path / "memory.current").write_text("800\n")
    monkeypatch.setattr(memory, "list_cgroups", lambda _: [tmp_path])
    assert memory.available_memory() == 100


def test_a_cgroup_of_version_1_has_the_limit_of_a_parent_that_is_not_mounted(tmp_path, monkeypatch):
    (tmp_path / "memory.limit_in_bytes").write_text("9223372036854771712\n")
    (tmp_path / "memory.usage_in_bytes").write_text("100\n")
    (tmp_path / "memory.stat").write_text("hierarchical_memory_limit 500\n")
    monkeypatch.setattr(memory, "list_cgroups", lambda _: [tmp_path])
    assert memory.available_memory() == 400


def test_macos_does_its_work_without_a_fork(monkeypatch):
    monkeypatch.setattr("spectrace.core.base.children.IS_MACOS", True)
    done = []
    list(workers.run_in_workers(done.append, [1, 2], 2))
    assert done == [1, 2]
