"""A spec on which the last release came to a verdict still gets that verdict, with default options.

The release runs in one long-lived process. If a difference is a corrected result, leave that
seed out, with the reason, until the next release.
"""

import os
import shlex
import subprocess
import sys
from random import Random

import pytest
import recorded
from fuzz.cases import Case
from fuzz.registers import draw_model
from random_tla import RandomTla
from tiers import chunks

VERDICT_EXITS = {0, 10, 11, 12, 13, 20, 75}
COUNTS = ["distinct_states", "transitions", "depth", "cut"]
CHUNKS = 12

pytestmark = [pytest.mark.slow, pytest.mark.verdict]
in_chunks = pytest.mark.parametrize("chunk", chunks(CHUNKS))


@pytest.fixture(scope="module")
def source(tmp_path_factory):
    """The folder with the files of the release."""
    folder = tmp_path_factory.mktemp("release")
    command = ["git", "archive", recorded.LAST_RELEASE, "checker", "impl", "specs"]
    archive = subprocess.check_output(command, cwd=recorded.HERE.parents[1])
    subprocess.run(["tar", "-xf", "-"], input=archive, cwd=folder, check=True)
    return folder


@pytest.fixture(scope="module")
def release(source):
    environment = os.environ | {
        "PYTHONPATH": os.pathsep.join([str(source / "checker"), str(source / "impl")]),
        "SPECTRACE_CACHE_DIR": str(source / "cache"),
    }
    with recorded.serving(sys.executable, source, environment) as ask:
        assert ask("home").startswith(str(source))
        yield ask


def compare(release, files):
    """Most of the files must get a verdict, or else the test would compare little."""
    compared = 0
    for file in files:
        command = shlex.join(["spectrace", "check", str(file), "--json"])
        before = release("run_command", command)
        now = recorded.run_command(command)
        assert now["exit"] not in (70, 71), command
        if before["exit"] in VERDICT_EXITS:
            compared += 1
            assert summarise(now) == summarise(before), command
    assert compared > len(files) / 2


def summarise(recording):
    """After a failure, the counts of TLA+ depend on the engine, which the clock chooses."""
    keys = ["verdict", "property", *(COUNTS if recording["exit"] == 0 else [])]
    return recording["exit"], {key: recording["same"].get(key) for key in keys}


def make_folders(parent, chunk, count):
    """Yields seeds that no other test uses, each with a new folder."""
    for seed in range(1000 + chunk * count, 1000 + (chunk + 1) * count):
        (parent / str(seed)).mkdir()
        yield seed, parent / str(seed)


@in_chunks
def test_shipped_specs(release, source, chunk):
    compare(release, sorted(source.glob("specs/*/*.spec"))[chunk % CHUNKS :: CHUNKS])


@in_chunks
def test_random_protocols(release, chunk, tmp_path):
    cases = [Case(seed, folder) for seed, folder in make_folders(tmp_path, chunk, 6)]
    compare(release, [case.workspace.write(case.spec.render(frozenset())) for case in cases])


@in_chunks
def test_nested_types(release, chunk, tmp_path):
    files = []
    for seed, folder in make_folders(tmp_path, chunk, 5):
        files += [draw_model(seed, language).write(folder) for language in ("spec", "tla")]
    compare(release, files)


@in_chunks
def test_random_modules(release, chunk, tmp_path):
    """A clock beside the random variables makes many of them large enough to be compiled."""
    for seed, folder in make_folders(tmp_path, chunk, 10):
        module, config = RandomTla(Random(seed)).spec()
        clocked = [
            "VARIABLE clock",
            r"Tick == clock' = (clock + 1) % 200 /\ (Next \/ UNCHANGED vars)",
            r"Clocked == Init /\ clock = 0 /\ [][Tick]_<<vars, clock>>",
            "ClockedView == <<View, clock>>",
            "====",
        ]
        config = config.replace("Spec", "Clocked").replace("View", "ClockedView")
        (folder / "Random.tla").write_text(module.replace("====", "\n".join(clocked)))
        (folder / "Random.cfg").write_text(config)
    compare(release, sorted(tmp_path.glob("*/Random.tla")))


def test_a_shipped_spec_has_the_result_that_the_release_gave():
    """This needs no history, which an archive of the source lacks."""
    now = recorded.run_command("spectrace check two_phase_commit --json")
    counts = dict(zip(COUNTS, [80, 317, 10, 0], strict=True))
    assert summarise(now) == (0, {"verdict": "holds", "property": None, **counts})
