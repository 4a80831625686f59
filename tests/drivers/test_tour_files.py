"""`drive --write-tour`, its Go example, and `drive --config`."""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest

import spectrace
from spectrace.testing import action

ROOT = Path(__file__).parents[2]
MIRROR = ROOT / "tests" / "support" / "mirror" / "mirror.spec"
GO_PACKAGES = Path("/usr/share/gocode")
LRU = Path("src/github.com/hashicorp/golang-lru")
NONE = {"tag": "None", "value": {"#tup": []}}


def read_states(result):
    return [json.loads(file.read_text())["states"] for file in result.files]


@pytest.mark.parametrize("language", ["spec", "tla"])
def test_the_files_take_every_transition(shelves, drive_shelf, language, tmp_path):
    module = shelves["tla"]._target.spec
    spec = module if language == "tla" else module.with_name("shelf.spec")
    result = spectrace.drive(spec, write_tour=tmp_path, depth=6)
    taken = set()
    for first, *states in read_states(result):
        assert (first["mbt::actionTaken"], first["mbt::nondetPicks"]) == ("init", {"i": NONE})
        assert len(states) <= 6
        counts = [0, 0]
        for state in states:
            name, pick = state["mbt::actionTaken"], state["mbt::nondetPicks"]["i"]
            i = None if pick == NONE else int(pick["value"]["#bigint"])
            taken.add((*counts, name, i))
            if name != "Look":
                counts[i] = counts[i] + 1 if name == "Put" else 0
            assert [int(x["count"]["#bigint"]) for _, x in state["stock"]["#map"]] == counts
    assert len(taken) == result.transitions_taken == result.transitions == 12 + 12 + 3
    members = {"skip": (), "Look": spectrace.testing.action("Look")(lambda self: None)}
    assert drive_shelf(members, language, replay=result.files[0]).reproduced


def test_a_step_names_its_process_and_its_message(tmp_path):
    result = spectrace.drive(MIRROR, faults="loss <= 1", write_tour=tmp_path)
    picks = {x["mbt::actionTaken"]: x["mbt::nondetPicks"] for s in read_states(result) for x in s}
    assert picks.keys() == {"init", "Write", "Read", "on_Copy", "on_Copied", "loss"}
    assert picks["on_Copy"]["process"] == {"tag": "Some", "value": "Backup"}
    assert picks["on_Copy"]["v"]["value"] in ("Value1", "Value2")
    assert picks["loss"]["message"]["value"]["tag"] in ("Copy", "Copied")


def test_a_name_of_the_spec_does_not_replace_the_process(tmp_path):
    spec = tmp_path / "jobs.spec"
    spec.write_text(
        "protocol jobs\nsingle process Boss\n    var last: bool = false\n"
        "    action Start(process: bool)\n        last := process\n"
    )
    picks = read_states(spectrace.drive(spec, write_tour=tmp_path))[0][1]["mbt::nondetPicks"]
    assert picks["process"]["value"] == "Boss" and picks["process_"]["value"] in (False, True)


def test_none_has_the_form_of_quint_in_variables_and_picks(tmp_path):
    spec = tmp_path / "cell.spec"
    spec.write_text("protocol cell\nvar x: bool? = none\naction Put(v: bool?)\n    x := v\n")
    result = spectrace.drive(spec, write_tour=tmp_path)
    states = read_states(result)[0]
    assert states[0]["x"] == NONE
    assert {"v": {"tag": "Some", "value": NONE}} in [x["mbt::nondetPicks"] for x in states]
    assert spectrace.validate(spec, result.files[0]).verdict == "accept"


def test_a_replay_takes_the_steps_that_a_file_names(tmp_path):
    spec = tmp_path / "idle.spec"
    spec.write_text("protocol idle\nvar x: 0..1 = 0\naction Get(k: 0..2)\n    require x == 0\n")
    asked = set()
    members = {
        "get": spectrace.testing.action("Get")(lambda self, k: asked.add(k)),
        "observe": lambda self: {"x": 0},
    }
    driver = type("Idle", (spectrace.testing.Driver,), members, spec=spec)
    (file,) = spectrace.drive(spec, write_tour=tmp_path).files
    assert spectrace.drive(driver, replay=file).reproduced and asked == {0, 1, 2}


def test_a_choice_without_a_pick_is_listed(tmp_path):
    text = r"""---- MODULE Die ----
VARIABLE x
Init == x = 1
Put(n) == x' = n
Roll == x = 1 /\ x' \in {1, 2}
Next == Roll \/ \E n \in {1, 2}: Put(n)
===="""
    (tmp_path / "Die.tla").write_text(text)
    (tmp_path / "Die.cfg").write_text("INIT Init\nNEXT Next\n")
    result = spectrace.drive(tmp_path / "Die.tla", write_tour=tmp_path)
    assert [entry.subject for entry in result.not_checked] == ["Roll"]


def test_a_function_of_tla_has_one_form_in_all_states(tmp_path):
    text = r"""---- MODULE Grow ----
EXTENDS TLC
VARIABLE x
Init == x = [ids |-> <<>>, names |-> <<>>, list |-> <<7>>]
Put(n) == x' = [x EXCEPT !.ids = (n :> TRUE) @@ @, !.names = "a" :> TRUE]
Next == \E n \in {1, 2}: Put(n)
===="""
    (tmp_path / "Grow.tla").write_text(text)
    (tmp_path / "Grow.cfg").write_text("INIT Init\nNEXT Next\n")
    result = spectrace.drive(tmp_path / "Grow.tla", write_tour=tmp_path)
    values = [state["x"] for states in read_states(result) for state in states]
    assert values[0] == {"ids": {"#map": []}, "names": {}, "list": [{"#bigint": "7"}]}
    keys = {"".join(key["#bigint"] for key, _ in x["ids"]["#map"]) for x in values}
    assert keys == {"", "1", "2", "12"}
    members = {
        "put": spectrace.testing.action("Put")(lambda self, n: None),
        "checks_itself": True,
    }
    driver = type("Grow", (spectrace.testing.Driver,), members, spec=tmp_path / "Grow.tla")
    assert spectrace.drive(driver, replay=result.files[0]).reproduced


def test_a_tour_replaces_only_an_earlier_one(tmp_path):
    (tmp_path / "mine.itf.json").touch()
    spectrace.drive(MIRROR, write_tour=tmp_path, depth=1)
    spectrace.drive(MIRROR, sizes={"most": 0}, write_tour=tmp_path)
    assert sorted(x.name for x in tmp_path.iterdir()) == ["mine.itf.json", "tour_000001.itf.json"]


def test_an_action_that_no_file_takes_is_listed(tmp_path):
    spec = tmp_path / "stuck.spec"
    spec.write_text("protocol stuck\nvar x: 0..1 = 0\naction A\n    require x == 1\n    x := 0\n")
    result = spectrace.drive(spec, write_tour=tmp_path, strict=True)
    assert result.exit == 20 and "in no file" in str(result)


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"max_transitions": 3}, "more than 3 transitions"),
        ({"command": ["true"]}, "runs no code"),
        ({"write_tour": MIRROR}, "cannot write into"),
        ({"config": "x.cfg"}, "only for TLA"),
    ],
)
def test_mistakes(options, text, tmp_path):
    with pytest.raises(spectrace.UsageError, match=text):
        spectrace.drive(MIRROR, **{"write_tour": tmp_path, **options})


@pytest.mark.parametrize("language", ["spec", "tla"])
def test_walks_are_written_for_a_graph_that_is_too_large(shelves, language, tmp_path):
    driver = type(
        "Shelf", (shelves[language],), {"skip": (), "Look": action("Look")(lambda _: None)}
    )
    file = shelves["tla"]._target.spec
    file = file if language == "tla" else file.with_name("shelf.spec")
    options = {"write_tour": tmp_path, "max_transitions": 10, "steps": 25, "depth": 10}
    with pytest.raises(spectrace.UsageError, match="more than 10 transitions") as refusal:
        spectrace.drive(file, **options)
    assert "--no-tour" in refusal.value.hint
    written = spectrace.drive(file, tour=False, **options)
    assert (written.steps, len(written.files), written.transitions) == (25, 3, None)
    assert spectrace.drive(driver, replay=written.files[0]).reproduced


@pytest.mark.parametrize(
    ("limits", "text"),
    [
        ({"max_transitions": 50}, "more than 50 transitions"),
        ({"max_transitions": 10**12, "time_limit": 0.05}, "time limit"),
    ],
)
def test_the_limits_apply_within_one_state(limits, text, tmp_path):
    body = "EXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == \\E k \\in 1..90000000: n' = k"
    (tmp_path / "Wide.tla").write_text(f"---- MODULE Wide ----\n{body}\n====\n")
    (tmp_path / "Wide.cfg").write_text("INIT Init NEXT Next")
    with pytest.raises(spectrace.UsageError, match=text):
        spectrace.drive(tmp_path / "Wide.tla", write_tour=tmp_path / "out", **limits)


def test_config_replaces_that_of_the_driver(shelves, tmp_path):
    (tmp_path / "Other.cfg").write_text("INIT Init\nNEXT Next\n")
    driver = type("Shelf", (shelves["tla"],), {}, config="Missing.cfg")
    result = spectrace.drive(driver, config=tmp_path / "Other.cfg", steps=10, saved=False)
    assert result.verdict == "accept" and "Other" in result.title


@pytest.mark.slow
@pytest.mark.skipif(
    not (shutil.which("go") and (GO_PACKAGES / LRU).is_dir()), reason="needs Go and golang-lru"
)
def test_go_replays_the_tour_and_finds_a_planted_bug(tmp_path):
    example = shutil.copytree(ROOT / "examples" / "go", tmp_path / "example")
    spectrace.drive(example / "lru.spec", write_tour=example / "testdata")

    def run_go(packages):
        variables = {"GO111MODULE": "off", "GOPATH": str(packages), "GOCACHE": str(tmp_path / "c")}
        return subprocess.run(
            ["go", "test", "-vet=off"],
            cwd=example,
            env=os.environ | variables,
            capture_output=True,
            text=True,
            check=False,
        )

    right = run_go(GO_PACKAGES)
    assert right.returncode == 0, right.stdout + right.stderr
    source = shutil.copytree(GO_PACKAGES / LRU, tmp_path / "go" / LRU) / "simplelru" / "lru.go"
    # Adding a key again no longer makes it the most recent one.
    source.write_text(source.read_text().replace("c.evictList.MoveToFront(ent)", "", 1))
    wrong = run_go(tmp_path / "go")
    assert wrong.returncode == 1 and "Add: the keys are" in wrong.stdout
