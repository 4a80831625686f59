"""Shipped specs whose text has changed since a release keep their steps and their stored data."""

import random
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from archives import unpack

import spectrace
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.engines.native.searching.checksums import CheckpointError
from spectrace.core.models.loading.released import RELEASES, load_released, released_texts
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.core.spec.typed.values import Rec
from spectrace.experiments.sweeps.plan import hash_spec, key_of
from spectrace.experiments.sweeps.store import RunStore
from spectrace_impl.compare.api import plan_comparison

SPECS = Path(__file__).parent / "specs"
SHIPPED = shipped_specs()
SWITCH = (False, True)
# spec: an instance with crashes, and the values to draw for its parameters
REWRITTEN = {
    "raft": (
        "crash",
        {
            "Server": (1, 2, 3, 3),
            "max_term": (3,),
            "max_log": (2, 3),
            "batch": (1, 2),
            "max_reads": (0, 2),
            "resend": SWITCH,
            "full_heartbeats": SWITCH,
            "refusals": SWITCH,
            "pre_votes": SWITCH,
            "commit_only_own_term": SWITCH,
            "check_up_to_date": SWITCH,
            "keep_matching": SWITCH,
            "confirm_reads": SWITCH,
        },
    ),
    "zab": (
        "crash",
        {
            "Server": (2, 3),
            "max_elections": (2,),
            "max_txns": (1, 2),
            "queue": (0, 4),
            "logging": ("in_order", "after_epoch", "after_ack", "after_uptodate"),
            "keep_database": (0, 1),
            "forget_queue": SWITCH,
        },
    ),
    "multi_paxos": (
        "proposer_crash",
        {
            "Acceptor": (1, 3),
            "slots": (3,),
            "window": (1, 2),
            "told": (1, 2),
            "reported": (0, 2),
            "asks": SWITCH,
            "repeats": SWITCH,
            "highest_vote": SWITCH,
            "in_order": SWITCH,
        },
    ),
}
RARE_ACTIONS = {"Elect", "Timeout", "Begin", "Resign"}  # they undo the progress of a walk


def without_connections(value):
    """A value of `zab` without the connection numbers, which are 0 with at most two elections."""
    if isinstance(value, Rec):
        values = value.values
        if value.name in ("FOLLOWERINFO", "LEADERINFO") and len(values) == 4:
            assert values[1] == 0
            values = (values[0], *values[2:])
        return Rec(value.name, values)
    if isinstance(value, dict):
        items = ((key, without_connections(item)) for key, item in value.items())
        return frozenset(item for item in items if item[0] != "connection_of")
    return tuple(map(without_connections, value)) if type(value) is tuple else value


def find_steps(instance, state):
    """The successors of a state, by the name of the action and the comparable successor."""
    return {
        (action.name, without_connections(outcome.state)): (action, outcome.state)
        for action in instance.actions
        for outcome in successors(instance, action, state)
    }


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
@pytest.mark.parametrize("name", REWRITTEN)
def test_a_rewritten_spec_has_the_released_steps(name, seed):
    rng = random.Random(seed)
    instance, choices = REWRITTEN[name]
    sizes = {key: rng.choice(values) for key, values in choices.items()}
    model = spectrace.load(name)
    new = spectrace.bind(model, instance, sizes)
    old = spectrace.bind(load_released(model, "0.2.0"), instance, sizes)
    (state,) = initial_states(new)
    (old_state,) = initial_states(old)
    assert without_connections(state) == without_connections(old_state)
    for _ in range(60):
        steps = find_steps(new, state)
        old_steps = find_steps(old, old_state)
        assert steps.keys() == old_steps.keys()
        moves = {
            key: action for key, (action, after) in steps.items() if after not in (None, state)
        }
        if not moves:
            break
        weights = [
            1 if action.name in RARE_ACTIONS or action.kind == "crash" else 20
            for action in moves.values()
        ]
        (key,) = rng.choices(list(moves), weights)
        state = steps[key][1]
        old_state = old_steps[key][1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name"),
    [
        (release, name)
        for release in RELEASES
        for name, text in released_texts(release).items()
        if name not in SHIPPED or text != SHIPPED[name].read_text(encoding="utf-8")
    ],
)
def test_the_released_instances_and_parameters_stay(release, name):
    new = spectrace.load(name)
    old = load_released(new, release)
    assert old.params.keys() <= new.params.keys()
    assert next(iter(old.instances)) == next(iter(new.instances))
    for instance in old.instances.values():
        before = instance.expect
        after = new.instances[instance.name].expect
        assert (after.verdict, after.property) == (before.verdict, before.property)
        for key, count in before.counts.items():
            assert after.counts[key].number == count.number


@pytest.mark.slow
@pytest.mark.parametrize("name", ["raft", "zab"])
def test_a_search_saved_with_the_released_text_resumes(name, tmp_path):
    folder = unpack("searches", f"shipped_{name}", tmp_path)
    first = spectrace.check(name, "one_log", resume=folder, max_depth=10)
    assert first.verdict == "unknown"
    result = spectrace.check(name, "one_log", resume=folder)
    assert any("an earlier release's text" in warning for warning in result.warnings)
    assert "--resume" in [entry.subject for entry in result.not_checked if not entry.is_excused]
    fresh = spectrace.check(name, "one_log")
    assert (result.verdict, result.distinct_states, result.transitions) == (
        "holds",
        fresh.distinct_states,
        fresh.transitions,
    )


@pytest.mark.slow
def test_a_copy_of_the_new_text_cannot_resume_it(tmp_path):
    folder = unpack("searches", "shipped_raft", tmp_path)
    copy = shutil.copy(spectrace.load("raft").source.name, tmp_path)
    with pytest.raises(CheckpointError, match="the text of the spec has changed"):
        spectrace.check(copy, "one_log", resume=folder)


def test_a_sweep_finds_the_runs_of_the_released_text(tmp_path):
    store = unpack("sweeps", "shipped.sqlite", tmp_path)
    result = spectrace.sweep(SPECS / "shipped.toml", store=store, jobs=1)
    assert result.ran == 0
    assert [row["orbits"] for row in result] == [123, 256]
    assert "2 of them with an earlier release's text" in result.lines()[-1]


@pytest.fixture
def edit_shipped(tmp_path, monkeypatch):
    """Ships a spec that no archive has, and returns a function that changes its states."""
    file = tmp_path / "specs" / "stairs" / "stairs.spec"
    file.parent.mkdir(parents=True)
    text = "protocol stairs\nvar n: 0..9 = 0\naction Up\n    require n < 5\n    n += 1\n"
    text += "terminal: true\ninvariant Low: n < 9\ninstance one:\n"
    file.write_text(text)
    (tmp_path / "own.spec").write_text(text)
    monkeypatch.setattr("spectrace.core.base.spec_files.shipped_folder", lambda: file.parents[1])
    return lambda: file.write_text(text.replace("n < 5", "n < 7"))


def test_a_new_search_needs_no_archive(edit_shipped, tmp_path):
    for spec, folder in (("stairs", "shipped"), (tmp_path / "own.spec", "own")):
        spectrace.check(spec, save=tmp_path / folder, max_depth=2)
    edit_shipped()
    assert spectrace.check("stairs", resume=tmp_path / "shipped", max_depth=4).distinct_states == 5
    result = spectrace.check("stairs", resume=tmp_path / "shipped")
    assert result.distinct_states == 6 and "an earlier release's text" in str(result)
    with pytest.raises(CheckpointError, match="has changed"):  # it was never the shipped text
        spectrace.check("stairs", resume=tmp_path / "own")


@pytest.mark.parametrize(("first", "ran", "states"), [("stairs", 0, 6), ("own.spec", 1, 8)])
def test_a_new_sweep_needs_no_archive(first, ran, states, edit_shipped, tmp_path, monkeypatch):
    def sweep(spec):
        return spectrace.sweep({"run": {"spec": spec, "engine": "python"}}, store="runs", jobs=1)

    monkeypatch.chdir(tmp_path)
    sweep(first)
    edit_shipped()
    result = sweep("stairs")
    assert (result.ran, [row["states"] for row in result]) == (ran, [states])


def test_a_comparison_finds_the_runs_of_the_released_text(tmp_path):
    plan = plan_comparison(["pacifica"], None, None, 1, ["normal"], {})
    (run,) = plan.runs.values()
    released = replace(run, source=hash_spec(plan.models[run.source], "0.2.0"))
    with RunStore(tmp_path / "runs.sqlite") as store:
        store.add(key_of(released), released, "pacifica", {"verdict": "nothing_found"}, "")
    result = spectrace.compare("pacifica", seed=1, condition="normal", store=store.path)
    assert (result.ran, result.protocols) == (0, ["pacifica"])
    assert "1 of them with an earlier release's text" in result.lines()[-1]
