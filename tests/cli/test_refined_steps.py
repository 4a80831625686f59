"""Every command that takes steps evaluates the refinements of a spec on them."""

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
GAUGE = """protocol gauge
param top: int
var level: 0..top = 0
fair action Rise
    level += 1
"""
PUMP = """protocol pump
param top: int = 6
param stroke: int = 1
single process Pump
    var filled: 0..top = 0
    fair action Push
        require filled + stroke <= top
        filled += stroke
terminal: true
refines gauge
    level = filled
instance sound: stroke = 1
instance hasty: stroke = 2
"""
PUSH = "[[event]]\nwhen = \"ev == 'push'\"\ndo = 'Push'\n"
DOORS = """protocol doors
sort Door
var open: set[Door] = {}
action Open(d: Door)
    require d not in open
    open += {d}
"""
HOUSE = """protocol house
sort Door
var turns: map Door -> 0..2 = {d: 0 for d in Door}
action Turn(d: Door)
    require turns[d] < 2
    turns[d] += 1
refines doors
    open = {d for d in Door if turns[d] == 1}
instance two: Door = 2
"""
TURN = "[sizes]\nDoor = { from = 'door' }\n[[event]]\nwhen = 'true'\ndo = 'Turn(d = door)'\n"


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for text in GAUGE, PUMP, DOORS, HOUSE:
        write(text)


def write(text: str) -> None:
    Path(f"{text.split()[1]}.spec").write_text(text)


def validate(spec, binding, lines, **options):
    Path("b.toml").write_text(binding)
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate(spec, "log", "b.toml", **options)


def push(instance, binding=PUSH):
    return validate("pump.spec", binding, [{"ev": "push"}] * 2, instance=instance)


def test_walks():
    assert spectrace.simulate("pump.spec", engine="python", traces=1).exit == 0
    result = spectrace.simulate("pump.spec", "hasty", engine="python")
    assert (result.exit, result.result.property) == (12, "gauge")
    assert "gauge has no step like step 1" in str(result)


def test_walks_leave_out_a_step_beyond_the_bound_as_check_does():
    write(PUMP + "instance bounded: stroke = 2\n    bound filled < 2\n")
    assert spectrace.simulate("pump.spec", "bounded", engine="python", traces=1).exit == 0


@pytest.mark.slow
@pytest.mark.parametrize(("value", "code"), [("false", 0), ("true", 12)])
def test_loops_and_open_sizes_in_machine_code(value, code):
    text = """sort Door
var count: int = 0
var open: map Door -> bool = {{d: true for d in Door}}
action Close
    require count < 300
    count += 100
    for d in Door
        open[d] := {}
"""
    write(f"protocol doors\n{text.format('false')}")
    concrete = text.format(value).replace("count: int", "count: 0..300")
    write(f"protocol house\n{concrete}refines doors\nterminal: true\ninstance two: Door = 2\n")
    assert spectrace.simulate("house.spec").exit == code


def test_logs():
    accepted = push("sound")
    assert accepted.exit == 0
    assert "only `check` covers fairness of gauge" in str(accepted)
    rejected = push("hasty")
    assert rejected.exit == 14
    assert "the refinement gauge" in str(rejected)
    assert "level = 0 → 2" in str(rejected)
    assert push("hasty", "skip = ['gauge']\n" + PUSH).exit == 0


@pytest.mark.parametrize("mapping", ["filled + 1", "6 // filled"])
def test_a_wrong_initial_state(mapping):
    write(PUMP.replace("level = filled", f"level = {mapping}"))
    assert push("sound").exit in (14, 75)


@pytest.mark.parametrize(("starts", "code"), [("{0}", 0), ("{0, 6}", 12)])
def test_an_initial_state_without_steps(starts, code):
    write(PUMP.replace("0..top = 0", f"0..top in {starts}"))
    assert spectrace.simulate("pump.spec", engine="python", seed=1, traces=30).exit == code


def test_the_initial_states_of_processes():
    text = "sort Door\nprocess Door\n    var level: 0..3 in {}\n    action Stay\n        pass\n"
    write(f"protocol doors\n{text.format('{0, 1}')}")
    write(f"protocol house\n{text.format('{2}')}refines doors\ninstance two: Door = 2\n")
    rule = "instance = 'two'\n[[event]]\nwhen = 'true'\ndo = 'Stay'\n"
    result = validate("house.spec", rule, [{"ev": "stay"}])
    assert result.exit == 14
    assert "initial state" in str(result)


def test_an_instance_that_does_not_ask_for_it():
    write(PUMP.replace("stroke = 1\n", "stroke = 1\n    asks gauge\n"))
    assert push("hasty").exit == 0
    assert push(None, "[sizes]\nstroke = 2\n" + PUSH).exit != 0


COSTLY = "    require level > 0 or forall x, y, z: 0..top. x * y != z - 2000\n    level += 1"
LOOP = "    for x in {none, level}\n        pass\n    level += 1"


@pytest.mark.parametrize("body", [COSTLY, LOOP])
def test_one_that_cannot_be_evaluated_is_a_gap(body):
    write(GAUGE.replace("    level += 1", body))
    result = push("sound", "[sizes]\ntop = 1000\n" + PUSH)
    assert (result.exit, [x.subject for x in result.gaps]) == (20, ["gauge"])
    assert push("sound", "skip = ['gauge']\n[sizes]\ntop = 1000\n" + PUSH).exit == 0


def test_a_costly_one_that_only_other_instances_ask_for():
    write(GAUGE.replace("    level += 1", COSTLY))
    write(PUMP + "    asks gauge\n")
    result = push(None, "[sizes]\ntop = 1000\n" + PUSH)
    assert result.exit == 0
    assert "gauge" in [x.subject for x in result.not_checked]


@pytest.mark.parametrize("per", ["", "per = 'Door'\n"])
def test_many_keys(per):
    binding = per + (TURN[TURN.index("[[") :] if per else TURN)
    lines = [{"door": f"d{i}"} for i in range(20)]
    assert validate("house.spec", binding, lines).exit == 0
    assert validate("house.spec", binding, [*lines, {"door": "d7"}]).exit == 14


@pytest.mark.parametrize(
    "changed", [DOORS.replace("d not in open", "open == {}"), HOUSE.replace("doors", "gauge")]
)
def test_a_refinement_that_relates_keys_is_a_gap_per_key(changed):
    mapping = "open = {d for d in Door if turns[d] == 1}"
    write(changed.replace(mapping, "top = 4\n    level = sum(turns[d] for d in Door)"))
    binding = "per = 'Door'\n" + TURN[TURN.index("[[") :]
    result = validate("house.spec", binding, [{"door": "a"}, {"door": "b"}])
    assert (result.exit, len(result.gaps)) == (20, 1)


def test_watchers():
    watcher = spectrace.watch("house.spec", per="Door")
    watcher.did("Turn", "front")
    assert watcher.seen.exit == 0
    with pytest.raises(AssertionError, match="violates the refinement doors"):
        watcher.did("Turn", "front")


def test_a_watcher_that_outgrows_a_refinement_has_a_gap():
    write(GAUGE.replace("    level += 1", COSTLY))
    write(PUMP.replace("terminal:", "invariant Listed: forall x in 0..top. x >= 0\nterminal:"))
    Path("pump.run.toml").write_text('[sizes]\ntop = "unbounded"\n')
    watcher = spectrace.watch("pump.spec")
    for _ in range(30):
        watcher.did("Push")
    assert (watcher.seen.exit, [x.subject for x in watcher.seen.gaps]) == (20, ["gauge"])


def test_simulated_clusters_and_their_records():
    Path("pump.run.toml").write_text('[sizes]\ntop = "unbounded"\n')
    options = {"duration": 1, "explore": 0}
    assert spectrace.run("pump.spec", record="run.ndjson", **options).exit == 0
    assert spectrace.validate("pump.spec", "run.ndjson").exit == 0
    result = spectrace.run("pump.spec", instance="hasty", **options)
    assert (result.exit, result.property) == (12, "gauge")
    assert "0 → 2" in str(result)
    write(PUMP.replace("level = filled", "level = 2 * filled"))
    assert spectrace.validate("pump.spec", "run.ndjson").exit == 14


@pytest.mark.parametrize(("stroke", "code"), [(1, 0), (2, 14)])
def test_code_that_leads(stroke, code):
    write(
        PUMP.replace("single process Pump\n", "")
        .replace("\n    ", "\n", 2)
        .replace(8 * " ", 4 * " ")
    )

    Path("pump.spec").write_text(Path("pump.spec").read_text() + "lemma Low: filled <= top\n")

    class Pump(Driver, spec="pump.spec"):
        filled = 0

        @action("Push")
        def push(self):
            self.filled += stroke if self.filled < 5 else 0

        def observe(self):
            return {"filled": self.filled}

    result = spectrace.drive(Pump, code_leads=True, saved=False, steps=20)
    assert result.exit == code, str(result)


@pytest.mark.parametrize(
    ("guard", "code"),
    [
        ("level in range(0, top + level)", 0),
        ("forall x, y in range(0, top). x * y != level - 9", 20),
        ("exists s in subsets({x + level for x in 0..20}). len(s) == level", 20),
    ],
)
def test_the_cost_of_a_guard(guard, code):
    write(GAUGE.replace("    level += 1", f"    require {guard}\n    level += 1"))
    assert push("sound", "[sizes]\ntop = 100000\n" + PUSH).exit == code


@pytest.mark.parametrize(("count", "code"), [(1, 0), (2, 12)])
def test_a_mapping_that_reads_messages(count, code):
    text = PUMP.replace("single process", "message Done\nsingle process")
    text = text.replace("        filled += stroke", "        send Done\n    on Done\n        pass")
    write(text.replace("level = filled", f"level = {count} if sent Done else 0"))
    assert spectrace.simulate("pump.spec", engine="python", traces=1).exit == code


def test_a_mapping_that_asks_what_is_enabled():
    text = PUMP.replace("filled += stroke", "filled += stroke\n        require filled < 3")
    write(text.replace("level = filled", "level = 0 if enabled Push else 1"))
    assert push("sound").exit == 0


def test_an_abstract_record():
    text = """protocol gauge
param top: int
record Dial(level: 0..top)
var dial: Dial = Dial(0)
action Rise
    dial.level += 1
    require dial.level < top
"""
    write(text)
    write(PUMP.replace("level = filled", "dial = Dial(filled)"))
    assert push("sound").exit == 0
    assert "Dial(0) → Dial(2)" in str(push("hasty"))
