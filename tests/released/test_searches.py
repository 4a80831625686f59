"""Searches and sweeps that releases saved resume, with the results of their uninterrupted runs."""

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from archives import unpack

import spectrace
from spectrace.core.engines.native.searching.checkpoint import WITHOUT_CHECKSUMS
from spectrace.core.engines.native.searching.checksums import checksum_of_json
from spectrace.distributed import cluster
from spectrace.distributed.copies import repartition

pytestmark = pytest.mark.stored
SPECS = Path(__file__).parent / "specs"

# name: the format, the request, and the verdict with the numbers of states and transitions
SEARCHES = {
    "symmetric": (1, {"spec": "commit.spec", "sizes": {"RM": 4}}, ("holds", 166, 868)),
    "violated": (1, {"spec": "commit.spec", "instance": "hasty"}, ("violated", 33, 96)),
    "bag": (1, {"spec": "words.spec"}, ("holds", 21, 38)),
    "fifo_liveness": (1, {"spec": "relay.spec"}, ("holds", 25, 45)),
    "grown": (1, {"spec": "climb.spec"}, ("holds", 201, 200)),
    "disk": (
        2,
        {"spec": "commit.spec", "sizes": {"RM": 6}, "symmetry": False},
        ("holds", 50816, 402305),
    ),
    "machines": (
        3,
        {"spec": "commit.spec", "sizes": {"RM": 5}, "symmetry": False, "ray": "local"},
        ("holds", 8832, 58145),
    ),
}
# saved by 0.3.0
SEARCHES |= {
    "v3_symmetric": (4, *SEARCHES["symmetric"][1:]),
    "v3_liveness": (4, *SEARCHES["fifo_liveness"][1:]),
    "v3_disk": (5, *SEARCHES["disk"][1:]),
    "v3_machines": (6, *SEARCHES["machines"][1:]),
    "v3_crashes": (
        4,
        {"spec": "commit.spec", "faults": "stop(RM) <= 1", "deadlock": False},
        ("holds", 252, 1046),
    ),
    "v3_modules": (4, {"spec": "meters.spec"}, ("holds", 18, 27)),
    "v3_tla": (4, {"spec": "Turns.tla"}, ("holds", 31, 57)),
    "v3_shipped": (4, {"spec": "raft"}, ("holds", 7562, 33277)),
}
# saved by 0.4.0
REDUCED_MAIL = ({"spec": "Mail.tla", "instance": "MailReduced"}, ("holds", 127, 342))
SEARCHES |= {
    "v4_symmetric": (4, *SEARCHES["symmetric"][1:]),
    "v4_disk": (5, *SEARCHES["disk"][1:]),
    "v4_shipped": (4, {"spec": "paxos"}, ("holds", 1582, 7017)),
    "v4_pluscal": (4, {"spec": "Adders.tla"}, ("holds", 9, 10)),
    "v4_tla_reduced": (4, *REDUCED_MAIL),
    "v4_tla_symmetric": (4, {"spec": "Pointers.tla"}, ("holds", 47, 1175)),
    "v4_tla_disk": (7, {"spec": "Mail.tla"}, ("holds", 1187, 2910)),
    "v4_tla_disk_reduced": (7, *REDUCED_MAIL),
}
# saved by 0.5.0, whose TLA+ values have version 3
SEARCHES |= {
    "v5_shipped": SEARCHES["v3_shipped"],
    "v5_tla": (4, *SEARCHES["v4_tla_disk"][1:]),
    "v5_tla_reduced": (4, *REDUCED_MAIL),
    "v5_tla_symmetric": SEARCHES["v4_tla_symmetric"],
    "v5_tla_disk": (5, *SEARCHES["v4_tla_disk"][1:]),
}
# saved by 0.6.0, which may store a TLA+ variable in parts
SEARCHES |= {
    "v6_shipped": SEARCHES["v3_shipped"],
    "v6_tla": SEARCHES["v5_tla"],
    "v6_tla_parts": SEARCHES["v5_tla"],
}
# saved by 0.7.0
SEARCHES |= {
    "v7_shipped": SEARCHES["v3_shipped"],
    "v7_bounded": (4, {"spec": "clocks.spec"}, ("holds", 104, 936)),
    "v7_full_word": (4, {"spec": "full_clocks.spec"}, ("holds", 3044, 48704)),
    "v7_machines": (6, {"spec": "full_clocks.spec", "ray": "local"}, ("holds", 3044, 48704)),
}
# saved by 0.8.0, which stopped a step at an overflow
SEARCHES |= {
    "v8_shipped": (4, {"spec": "pacifica"}, ("holds", 2469, 18577)),
    "v8_cut_steps": (4, {"spec": "rounds.spec"}, ("holds", 578, 6504)),
    "v8_cut_loop": (4, {"spec": "ticks.spec", "sizes": {"Node": 16}}, ("holds", 969, 16473)),
}
# saved by 0.9.0, whose states have room for the values that overflow
SEARCHES |= {"v9_cut_steps": SEARCHES["v8_cut_steps"], "v9_cut_loop": SEARCHES["v8_cut_loop"]}
# saved by 0.13.0, in which a fault could end a deadlock
SEARCHES |= {
    "v13_dialling": (4, {"spec": "dialling.spec"}, ("holds", 870, 2177)),
    "v13_generals": (4, {"spec": "byzantine_generals", "deadlock": False}, ("holds", 576, 1826)),
    "v13_tla_symmetric": (4, {"spec": "Ballots.tla"}, ("holds", 430, 3904)),
}
# saved by 0.14.0, which chooses other canonical forms under a large SYMMETRY
LARGE_BALLOTS = {"spec": "Ballots.tla", "instance": "BallotsLarge"}
SEARCHES |= {
    "v14_dialling": SEARCHES["v13_dialling"],
    "v14_shipped": (4, {"spec": "raft_membership"}, ("holds", 7955, 32059)),
    "v14_tla_symmetric": (4, LARGE_BALLOTS, ("holds", 7882, 118496)),
}
# saved by 0.15.0
SEARCHES |= {
    "v15_dialling": SEARCHES["v13_dialling"],
    "v15_shipped": (4, {"spec": "tendermint"}, ("holds", 4077, 11303)),
    "v15_tla": SEARCHES["v5_tla"],
}
# saved by 0.16.0, with their specs
SEARCHES |= {
    "v16_dialling": SEARCHES["v13_dialling"],
    "v16_loop": (4, {"spec": "shelves.spec"}, ("holds", 18, 98)),
}
SEARCHED_AGAIN = ("v8_cut_loop", "v8_cut_steps", "v9_cut_steps")  # their rows were different
SEARCHED_AGAIN += ("v13_dialling",)  # its levels may have a deadlock before a fault
SEARCHED_AGAIN += ("v14_dialling", "v15_dialling")  # connection 0 was open from the start


def manifest(folder):
    return json.loads((folder / "checkpoint.json").read_text())


def resume_in_two_steps(name, where):
    """The first step saves one more level in the new format; the second resumes from that."""
    old_format, request, expected = SEARCHES[name]
    folder = unpack("searches", name, where)
    saved = manifest(folder)
    assert saved["format"] == old_format
    depth = len(saved["search"].get("ends") or saved["search"]["sizes"])
    file = SPECS / request["spec"]
    request = {**request, "spec": file if file.exists() else request["spec"], "resume": folder}
    result = spectrace.check(**request, max_depth=depth)
    assert any("without checksums" in warning for warning in result.warnings) == (old_format <= 3)
    assert any("searched again" in x for x in result.warnings) == (name in SEARCHED_AGAIN)
    if result.verdict == "unknown":
        assert manifest(folder)["format"] == WITHOUT_CHECKSUMS.get(old_format, old_format)
        result = spectrace.check(**request)
        assert not any("checksums" in warning for warning in result.warnings)
    assert (result.verdict, result.distinct_states, result.transitions) == expected


@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("name", [name for name in SEARCHES if "machines" not in name])
def test_a_saved_search_resumes(name, tmp_path):
    resume_in_two_steps(name, tmp_path)


@pytest.mark.slow
def test_searches_of_several_machines_resume(tmp_path, monkeypatch):
    """They share one cluster of two workers, whose start takes longer than they do."""
    pytest.importorskip("ray")
    with cluster.connect("local", 2) as running:
        monkeypatch.setattr(cluster, "_check_machines", lambda *_: running)
        for name in ("machines", "v3_machines", "v7_machines"):
            resume_in_two_steps(name, tmp_path / name)


def test_the_shares_of_several_machines_are_read_whole(tmp_path):
    folder = unpack("searches", "machines", tmp_path)
    saved = manifest(folder)
    sizes = saved["search"]["sizes"]
    layout = saved["same"]["the way that states are stored"]
    levels = repartition(folder, 2, 1, layout, len(sizes), 0, 1)
    assert [sum(map(len, level)) for level in levels] == sizes


def test_a_sweep_finds_its_runs_in_the_store(tmp_path):
    store = unpack("sweeps", "growth.sqlite", tmp_path)

    def stored_runs():
        with closing(sqlite3.connect(store)) as database:
            return sorted(database.execute("SELECT key, started, figures FROM runs"))

    before = stored_runs()
    rows = spectrace.sweep(SPECS / "growth.toml", store=store, jobs=1)
    assert [row["orbits"] for row in rows if row.get("orbits")] == [12, 34, 80]
    assert len(before) == 7
    assert stored_runs() == before  # none was run again


@pytest.mark.slow
def test_a_sweep_says_that_stored_simulations_are_biased(tmp_path):
    store = unpack("sweeps", "simulated.sqlite", tmp_path)
    stored = spectrace.sweep(SPECS / "simulated.toml", store=store, jobs=1)
    assert stored.ran == 0 and "an earlier release has measured" in str(stored)
    repeated = spectrace.sweep(SPECS / "simulated.toml", store=store, jobs=1, retry=True)
    assert repeated.ran == 2 and "an earlier release has measured" not in str(repeated)


@pytest.mark.parametrize(
    ("name", "folder"), [("networks", "."), ("networks_from_above", "study")], ids=["in", "above"]
)
def test_a_sweep_finds_its_runs_with_networks(name, folder, tmp_path, monkeypatch):
    """0.11.0 stored the path of a network relative to the folder in which the sweep started."""
    store = unpack("sweeps", f"{name}.sqlite", tmp_path)
    (tmp_path / folder).mkdir(exist_ok=True)
    for file in ("networks.toml", "oceans.toml", "echo.spec"):
        shutil.copy(SPECS / file, tmp_path / folder)
    monkeypatch.chdir(tmp_path)
    result = spectrace.sweep(Path(folder, "networks.toml"), store=store, jobs=1)
    assert result.ran == 0
    assert [row["final.answers"] for row in result] == [3] * 6
    over_oceans = [row["time_to.done"] for row in result if "oceans" in (row.get("network") or "")]
    assert len(over_oceans) == 2
    assert sum(over_oceans) / 2 == pytest.approx(0.377, abs=0.001)


def test_a_sweep_finds_its_runs_in_a_store_of_format_2(tmp_path):
    store = unpack("sweeps", "varied.sqlite", tmp_path)
    result = spectrace.sweep(SPECS / "varied.toml", store=store, jobs=1)
    assert result.ran == 0
    assert (
        sorted((row["d"], row["final.answers"]) for row in result) == [(10, 3)] * 2 + [(40, 3)] * 2
    )


def test_a_sweep_finds_its_runs_with_samples(tmp_path):
    store = unpack("sweeps", "sampled.sqlite", tmp_path)
    result = spectrace.sweep(SPECS / "sampled.toml", store=store, jobs=1)
    assert result.ran == 0
    assert [row["level.answers"] for row in result] == pytest.approx([2.75, 2.75], abs=0.25)


def test_a_sweep_finds_the_runs_that_it_has_stored_with_their_specs(tmp_path):
    store = unpack("sweeps", "with_specs.sqlite", tmp_path)
    result = spectrace.sweep(SPECS / "with_specs.toml", store=store, jobs=1)
    assert (result.ran, result.exit) == (0, 0)
    assert [row["orbits"] for row in result] == [217, 18]


@pytest.mark.slow
def test_a_search_goes_on_with_the_text_that_it_has_stored(tmp_path):
    result = spectrace.check("raft_prevote", resume=unpack("searches", "v16_shipped", tmp_path))
    assert (result.distinct_states, result.transitions) == (37842, 382096)
    # That text does not declare its `discard`, which removes a message too early.
    assert (result.exit, [x.subject for x in result.gaps]) == (20, ["discard PreVoteReply"])


def test_a_deadlock_that_a_fault_has_ended_in_the_saved_levels_is_found(tmp_path):
    result = spectrace.check(SPECS / "login.spec", resume=unpack("searches", "v13_login", tmp_path))
    assert (result.verdict, len(result.trace)) == ("deadlock", 1)


@pytest.mark.verdict
@pytest.mark.parametrize("name", ["v3_shipped", pytest.param("v4_disk", marks=pytest.mark.slow)])
def test_saved_witnesses_do_not_depend_on_the_numbers_of_their_goals(name, tmp_path):
    """The numbers shift whenever a release rules out more evaluation errors, or fewer."""
    request = SEARCHES[name][1]
    file = SPECS / request["spec"]
    request = {**request, "spec": file if file.exists() else request["spec"]}
    expected = spectrace.check(**request).witnesses
    folder = unpack("searches", name, tmp_path)
    spectrace.check(**request, resume=folder, max_depth=max(expected.values()) + 1)
    saved = manifest(folder)
    witnesses = saved["search"]["witnesses"]
    assert len(witnesses) >= len(expected) > 0
    saved["search"]["witnesses"] = {str(50 - int(bit)): x for bit, x in witnesses.items()}
    (folder / "checkpoint.json").write_text(
        json.dumps(saved | {"checksum": checksum_of_json(saved)})
    )
    assert spectrace.check(**request, resume=folder).witnesses == expected
