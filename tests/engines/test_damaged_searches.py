"""Damage to any file of a search is refused with the name of the file."""

import random
import shutil

import numpy as np
import pytest

import spectrace
from spectrace.core.engines.native.searching.blockfile import BlockFile
from spectrace.core.engines.native.searching.checksums import CheckpointError
from spectrace.core.engines.native.searching.external import DiskSearch

pytestmark = pytest.mark.verdict
REQUEST = {"spec": "two_phase_commit", "sizes": {"RM": 6}, "symmetry": False}
SAVES = {
    "memory": ({"max_depth": 4}, ["checkpoint.json", "parents", "states"]),
    "disk": (
        {"max_depth": 8, "max_memory": 1 << 20, "disk": True},
        ["checkpoint.json", "index", "sorted"],
    ),
}


@pytest.fixture(autouse=True)
def compiled():
    """Reading and compiling the spec must not count against the small memory limit."""
    spectrace.check(**REQUEST, max_depth=1)


def flip(path, at, bit):
    data = bytearray(path.read_bytes())
    data[at] ^= 1 << bit
    path.write_bytes(data)


def assert_refused(folder, path):
    with pytest.raises(spectrace.Error) as refusal:
        spectrace.check(**REQUEST, resume=folder)
    assert refusal.value.exit == 1
    assert str(path) in refusal.value.text


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("kind", SAVES)
def test_a_changed_bit_or_a_missing_end_is_refused(kind, tmp_path):
    limits, names = SAVES[kind]
    folder = tmp_path / "levels"
    spectrace.check(**REQUEST, **limits, save=folder)
    assert sorted(path.name for path in folder.iterdir() if path.name != "lock") == names
    chance = random.Random(1)
    for name in names:
        path = folder / name
        whole = path.read_bytes()
        for at in (0, -1, -8, *chance.sample(range(len(whole)), 12)):
            flip(path, at, chance.randrange(8))
            assert_refused(folder, path)
            path.write_bytes(whole)
        path.write_bytes(whole[:-1])
        assert_refused(folder, path)
        path.unlink()
        if name != "checkpoint.json":
            assert_refused(folder, path)
        path.write_bytes(whole)
    assert spectrace.check(**REQUEST, resume=folder).distinct_states == 50816


@pytest.mark.parametrize("kind", SAVES)
def test_a_damaged_format_number_does_not_switch_the_checksums_off(kind, tmp_path):
    spectrace.check(**REQUEST, **SAVES[kind][0], save=tmp_path)
    path = tmp_path / "checkpoint.json"
    path.write_text(
        path.read_text().replace('"format": 4', '"format": 1').replace('"format": 5', '"format": 2')
    )
    assert_refused(tmp_path, path)


def test_a_file_of_another_search_is_refused(tmp_path):
    spectrace.check(**REQUEST, max_depth=4, save=tmp_path / "one")
    spectrace.check(**REQUEST, instance="hasty", max_depth=4, save=tmp_path / "other")
    shutil.copy(tmp_path / "other" / "states", tmp_path / "one" / "states")
    assert_refused(tmp_path / "one", tmp_path / "one" / "states")


@pytest.mark.slow(drafts=True)
def test_damage_during_a_search_from_disk_is_noticed(tmp_path, monkeypatch):
    expand = DiskSearch._expand

    def damage_and_expand(search, level):
        if level == 14:
            flip(search.levels.file.path, int(search.levels.level(level)[0, -3]) + 40, 3)
        expand(search, level)

    spectrace.check(**REQUEST, **SAVES["disk"][0], save=tmp_path)
    monkeypatch.setattr(DiskSearch, "_expand", damage_and_expand)
    with pytest.raises(spectrace.Error, match="sorted is damaged"):
        spectrace.check(**REQUEST, resume=tmp_path)


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("words", [1, 3])
def test_every_bit_of_a_block_is_covered(words, tmp_path):
    rows = np.arange(9 * words, dtype=np.uint64).reshape(-1, words) ** 5
    file = BlockFile(tmp_path / "blocks", words)
    index = file.put(rows)
    for at in range(file.size - 8):  # the rest is padding
        for bit in range(8):
            flip(file.path, at, bit)
            with pytest.raises(CheckpointError):
                file.rows(index)
            flip(file.path, at, bit)
    assert np.array_equal(file.rows(index), rows)
    file.close()
