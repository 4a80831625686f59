"""Records as real nodes and earlier releases leave them, made by editing a simulated one."""

import json

import pytest
from connected_runs import read_lines
from judgements import judgement
from written import write

import spectrace
from spectrace.core.interface.spec import initial_states
from spectrace.logs.files.lines import Log
from spectrace.logs.validation.explanation import INSTANCE_KEY
from spectrace_impl.records.resuming import resume_record
from spectrace_impl.records.versions import model_as_recorded, name_fields

pytestmark = pytest.mark.verdict
TILL = """network bag
message Paid(id: 1..3, sum: 1..3)
single process Till
    durable count: 0..3 = 0
    action Sell
        require count < 3
        count += 1
        send Paid(count, count)
single process Book
    on Paid(id, sum)
        pass
invariant Few: count <= 3
terminal: true
instance one: fault crash(Till) <= 1
"""


def record(folder, text, **options):
    spec, file = write(folder, text), folder / "run.ndjson"
    spectrace.run(spec, **{"explore": 0, "duration": 3, "record": file} | options)
    return spec, read_lines(file)


def rewrite(folder, lines, tail=""):
    file = folder / "edited.ndjson"
    file.write_text("".join(json.dumps(line) + "\n" for line in lines) + tail)
    return file


@pytest.fixture(scope="module")
def till(tmp_path_factory):
    return record(tmp_path_factory.mktemp("till"), TILL)


def test_a_wrong_field_is_named_beside_one_that_has_a_key_of_its_own(till, tmp_path):
    spec, lines = till
    text = rewrite(tmp_path, lines).read_text()
    assert '"fields.id": 2' in text
    (tmp_path / "edited.ndjson").write_text(text.replace('"sum": 2', '"sum": "two"'))
    result = spectrace.validate(spec, tmp_path / "edited.ndjson")
    assert result.verdict == "reject" and "`sum`" in str(result)


def test_a_field_is_read_under_its_key_or_else_its_name():
    keys = {"id": "fields.id", "to": "fields.to"}
    named = name_fields({"id": "Till.1.1", "fields.id": 2, "to": 3}, keys)
    assert (named["id"], named["to"]) == (2, 3)


def test_a_comment_before_the_header_is_not_drawn(till, tmp_path):
    spec, lines = till
    commented = rewrite(tmp_path, [{"header": "the first run"}, *lines])
    drawn = spectrace.validate(spec, commented).draw("mermaid")
    assert "1 Book starts" in drawn and "the first run" not in drawn


@pytest.mark.parametrize(
    ("header", "tail", "reason", "code"),
    [
        ({"open": True}, "", "was killed, or still runs", 0),
        ({}, '{"n": 99, "at', "is cut off", 0),
        ({"continued": True}, "", "another file should follow", 20),
    ],
    ids=["open", "torn", "continued"],
)
def test_a_lost_end_is_a_gap_only_if_recorded_steps_are_missing(
    till, tmp_path, header, tail, reason, code
):
    spec, (first, *rest) = till
    result = spectrace.validate(spec, rewrite(tmp_path, [first | header, *rest], tail))
    assert result.exit == code
    assert [reason in x.reason for x in result.not_checked if x.kind == "event"] == [True]


@pytest.mark.parametrize(
    ("version", "start", "expected"),
    [
        (0, 1000, ("inconclusive", 20, "event missing lines")),
        (6, 1000, ("reject", 14)),
        (0, 0, ("reject", 14)),
    ],
    ids=["format 0", "a later format", "a simulation"],
)
def test_only_a_real_node_of_format_0_may_restart_with_an_unrecorded_step(
    tmp_path, version, start, expected
):
    spec, lines = record(
        tmp_path,
        TILL.replace("require count < 3", "require false"),
        network='[[crashes]]\nnode = "Till"\nduring = "1s..2s"',
    )
    lines = [x | {"at": x["at"] + start} for x in lines if not start or x["event"] != "crash"]
    lines = [x | {"n": n} for n, x in enumerate(lines, 1)]
    lines[0] = {key: x for key, x in lines[0].items() if key != "lines"} | {"format": version}
    assert spectrace.validate(spec, rewrite(tmp_path, lines)).verdict == "accept"
    next(x for x in lines if x["event"] == "restart")["state"] = {"count": 1}
    assert judgement(spectrace.validate(spec, rewrite(tmp_path, lines))) == expected


NESTED = """param top: int = 1
type Key = 0..top
type Marks = map Key -> bool
record Page(marks: Marks)
record Blank()
type Entry = Blank or Page
def clear() = {{k: false for k in Key}}
single process Desk
    var jar: bag[Marks, 2] = {{}}
    var held: {type} = {value}
    var done: bool = false
    action Finish
        require not done
        done := true
terminal: true
instance one:
"""


@pytest.mark.parametrize(
    ("type", "value"),
    [
        ("Page", "Page(clear())"),
        ("Entry", "Page(clear())"),
        ("set[Marks]", "{clear()}"),
        ("seq[Marks, 2]", "[clear()]"),
        ("bag[Marks, 2]", "add(add(jar, clear()), clear())"),
        ("Marks?", "clear()"),
        ("Page?", "none"),
        ("Page?", "Page(clear())"),
    ],
)
def test_exploring_from_a_record_shrinks_the_maps_inside_a_value(tmp_path, type, value):
    spec, _ = record(tmp_path, NESTED.format(type=type, value=value), sizes={"top": 70})
    resumed = resume_record(spectrace.load(spec), Log(str(tmp_path / "run.ndjson")), None)
    (state,) = resumed.states
    small = spectrace.bind(spec, sizes=resumed.origin[INSTANCE_KEY]["sizes"])
    assert small.sizes["top"] < 70 and state["done"]
    assert state["held"] == next(iter(initial_states(small)))["held"]


@pytest.mark.parametrize("is_declared", [False, True])
def test_a_costly_invariant_is_checked_at_each_line_unless_it_is_declared(
    tmp_path, monkeypatch, is_declared
):
    text = """single process Clock
    var ticks: int = 0
    action Tick
        require ticks < 9
        ticks += 1
invariant Squares: forall n in 0..ticks. n * n >= n
reachable Five: exists n in 0..ticks. n * n == 25 and n == ticks
terminal: true
instance one:"""
    spec, _ = record(tmp_path, text + ' not_checked "property Squares"' * is_declared + "\n")
    monkeypatch.setattr("spectrace_impl.records.follower.FREE_WORK", 0)
    monkeypatch.setattr("spectrace_impl.records.follower.WORK_PER_STEP", 0)
    result = spectrace.validate(spec, tmp_path / "run.ndjson")
    assert result.data()["sampled"] == ["Squares"] * is_declared


@pytest.mark.parametrize("instance", ["instance one:", ""])
def test_a_record_has_the_faults_that_were_added_to_its_instance(tmp_path, instance):
    text = TILL.replace("instance one: fault crash(Till) <= 1", instance)
    spec, lines = record(tmp_path, text, faults="duplication <= 1, duplicate=0.9")
    assert [x["event"] for x in lines].count("duplicated") == 1
    assert spectrace.validate(spec, tmp_path / "run.ndjson").exit == 0


@pytest.mark.parametrize("is_renamed", [False, True])
def test_added_faults_belong_to_the_recorded_instance_or_else_the_first(is_renamed):
    model = spectrace.load(f"protocol till\n{TILL}instance two:\n")
    header = {"format": 6, "instance": "gone" if is_renamed else "two", "faults": "loss <= 1"}
    instances = model_as_recorded(model, header, "the record").instances
    lossy = [name for name, x in instances.items() if "loss" in [y.kind for y in x.faults]]
    assert lossy == ["one" if is_renamed else "two"]


def test_a_shipped_spec_is_read_as_it_was_recorded():
    model = spectrace.load("two_phase_commit")
    text = f"{model.source.packed}\ninvariant Old: true\n"
    recorded = model_as_recorded(model, {"format": 6, "text": text}, "the record")
    assert "Old" in [x.name for x in recorded.properties]


def test_only_an_acceptance_names_the_properties_that_held(till, tmp_path):
    spec, lines = till
    assert "held in this run: Few" in str(spectrace.validate(spec, rewrite(tmp_path, lines)))
    wrong = [x | {"state": {"count": 3}} if x.get("action") == "Sell" else x for x in lines]
    result = spectrace.validate(spec, rewrite(tmp_path, wrong))
    assert result.verdict == "reject" and "held in" not in str(result)
