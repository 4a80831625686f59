"""What a real run refuses, keeps in its folder and reports, without starting any node."""

import json
from dataclasses import replace
from unittest.mock import Mock

import pytest
from shipped import load
from written import write

import spectrace
from spectrace_impl.records.versions import texts_of_format_0
from spectrace_impl.runtime import cluster
from spectrace_impl.runtime.checking import skip_check
from spectrace_impl.runtime.cluster import ClusterOptions, ClusterSummary, write_folder
from spectrace_impl.runtime.folder import ClusterConfig, load_cluster_plan
from spectrace_impl.runtime.node import recovery
from spectrace_impl.runtime.node.disk import DiskError
from spectrace_impl.runtime.node.recovery import open_disk, request_replacement
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.run_file import RunFile
from spectrace_impl.runtime.store.api import Reply

pytestmark = pytest.mark.verdict
LAMP = """param top: int = 3
single process Lamp
    var level: 0..top = 0
    action Raise
        require level < top
        level += 1
invariant Dim: level <= top
terminal: true
"""


@pytest.fixture
def lamp(tmp_path):
    return write(tmp_path, LAMP, "lamp")


def make_folder(spec, folder, *definitions):
    sizes = {name: int(value) for name, _, value in (x.partition("=") for x in definitions)}
    plan = make_plan(spectrace.load(spec), None, None, sizes)
    options = ClusterOptions(spec=str(spec), define=definitions, addresses={"Lamp": "localhost:1"})
    return write_folder(plan, folder, options, print)


@pytest.mark.parametrize(
    ("flags", "code"),
    [
        ([], 20),
        (["-v"], 20),
        (["--not-checked", "property Dim"], 0),
        (["--no-check"], 0),
        (["--no-check", "--strict"], 0),
        (["--no-record"], 0),
        (["--no-record", "--strict"], 20),
        (["--node", "Lamp"], 0),
        (["--node", "Lamp", "--strict"], 20),
    ],
    ids=str,
)
def test_an_unchecked_property_fails_a_run_that_was_asked_for_a_verdict(
    cli, lamp, tmp_path, monkeypatch, flags, code
):
    def run_cluster(plan, options, report=None):
        check = skip_check(plan, "the records were not read", "read them")
        unset = dict.fromkeys(("message", "place", "data", "recorded"))
        return ClusterSummary(
            spec="lamp", verdict="ran", steps={}, exit=0, check=check, killed=frozenset(), **unset
        )

    monkeypatch.setattr(cluster, "run_cluster", run_cluster)
    make_folder(lamp, tmp_path / "data")
    words = "run", lamp, "--data", tmp_path / "data", *flags
    shown = cli(*words)
    assert shown.code == code and "Dim" in shown.out
    data = json.loads(cli(*words, "--json").out)
    assert (data["exit"], data["verdict"]) == (code, "unknown" if code else "ran")
    assert [entry["subject"] for entry in data["not_checked"]] == ["Dim"]


@pytest.mark.parametrize(
    ("file", "is_refused"),
    [("data/secret", True), ("data/Lamp.db", True), ("data/run.ndjson", False), ("secret", False)],
)
def test_a_record_does_not_replace_a_file_of_the_cluster(lamp, tmp_path, file, is_refused):
    plan = make_plan(spectrace.load(lamp), None, None)
    options = ClusterOptions(spec=str(lamp), data=tmp_path / "data", record=tmp_path / file)
    cluster._check_storage_options(plan, replace(options, data=None))
    if is_refused:
        with pytest.raises(spectrace.UsageError, match="would replace a file of the cluster"):
            cluster._check_storage_options(plan, options)
    else:
        cluster._check_storage_options(plan, options)


@pytest.mark.parametrize("way", ["settings", "force"])
def test_the_settings_or_force_allow_a_replacement(lamp, tmp_path, way):
    folder = tmp_path / "data"
    make_folder(lamp, folder)
    options = ClusterOptions(spec=str(lamp), data=folder, replace=("Lamp",))
    with pytest.raises(spectrace.UsageError, match="Lamp is not replaced"):
        cluster._check_storage_options(make_plan(spectrace.load(lamp), None, None), options)
    if way == "settings":
        lamp.with_suffix(".run.toml").write_text('replaceable = "Lamp"\n')
    plan = make_plan(spectrace.load(lamp), None, None)
    cluster._check_storage_options(plan, replace(options, force=way == "force"))


def test_a_folder_belongs_to_its_sizes_except_those_that_the_spec_has_dropped(lamp, tmp_path):
    lamp.write_text(lamp.read_text() + "param spare: int = 0\n")
    make_folder(lamp, tmp_path / "data", "top=5", "spare=1")
    write(tmp_path, LAMP, "lamp")
    with pytest.raises(spectrace.UsageError, match="another cluster, made with -D top=5, spare=1"):
        make_folder(lamp, tmp_path / "data", "top=6")
    assert make_folder(lamp, tmp_path / "data", "top=5").sizes == {"top": 5}


@pytest.mark.parametrize("is_edited", [False, True])
def test_a_folder_keeps_its_sizes_until_its_spec_changes(lamp, tmp_path, is_edited):
    make_folder(lamp, tmp_path / "data")
    file = tmp_path / "data" / "cluster.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"sizes": {"top": 9}}))
    write(tmp_path, LAMP.replace("= 3", "= 4") if is_edited else LAMP, "lamp")
    assert make_folder(lamp, tmp_path / "data").sizes == {"top": 4 if is_edited else 9}


def describe_old_folder(spec, **stored):
    return ClusterConfig(spec=str(spec), instance=None, nodes=None, endpoints={}, **stored)


@pytest.mark.parametrize("lacks", ["text", "sizes", "both"])
def test_what_an_old_folder_lacks_comes_from_its_spec(lamp, lacks):
    text = lamp.read_text().replace("Dim", "Stored") if lacks == "sizes" else None
    sizes = {"top": 5} if lacks == "text" else None
    folder = describe_old_folder(lamp, define=["top=5", "gone=1"], text=text, sizes=sizes)
    instance = load_cluster_plan(folder).nodes.instance
    assert instance.sizes == {"top": 5}
    assert [x.name for x in instance.properties] == ["Stored" if text else "Dim"]


def test_an_old_folder_of_a_shipped_spec_keeps_the_text_of_its_time():
    old = texts_of_format_0()["two_phase_commit"]
    assert old != load("two_phase_commit").source.packed
    plan = load_cluster_plan(describe_old_folder("two_phase_commit", define=[]))
    assert plan.nodes.instance.model.source.packed == old


def test_an_old_folder_of_a_users_spec_does_not_get_the_text_of_its_namesake(tmp_path):
    spec = write(tmp_path, LAMP, "two_phase_commit")
    assert list(load_cluster_plan(describe_old_folder(spec, define=[])).addresses) == ["Lamp"]


@pytest.mark.parametrize(
    ("by_name", "run_file", "is_reliable"),
    [(True, None, True), (False, None, False), (True, "", False)],
    ids=["by name", "a newer folder", "own settings"],
)
def test_only_an_old_folder_gets_the_settings_of_a_shipped_namesake(
    tmp_path, monkeypatch, by_name, run_file, is_reliable
):
    shipped = write(tmp_path, LAMP, "lamp")
    shipped.with_suffix(".run.toml").write_text("reliable = true\n")
    files = "spectrace_impl.runtime.folder.spec_files.shipped_specs"
    monkeypatch.setattr(files, lambda: {"lamp": shipped})
    stored = {"text": shipped.read_text(), "sizes": {"top": 3}, "run_file": run_file}
    folder = describe_old_folder("lamp", define=[], by_name=by_name, **stored)
    assert load_cluster_plan(folder).protocol.reliable == is_reliable


@pytest.mark.parametrize(
    ("result", "is_of_store", "verdict", "code"),
    [(False, True, "refused", 1), (0, True, "done", 0), (False, False, "done", 0)],
    ids=["a refusal", "a value", "the reply of a spec"],
)
def test_only_a_refusal_of_the_store_fails_a_client(result, is_of_store, verdict, code):
    reply = Reply(["cas", "k"], result, "", is_of_store)
    assert (reply.verdict, reply.exit) == (verdict, code)


def test_a_folder_with_text_and_sizes_needs_no_file_of_its_spec(lamp):
    folder = describe_old_folder(lamp, define=[], text=lamp.read_text(), sizes={"top": 7})
    lamp.unlink()
    assert load_cluster_plan(folder).nodes.instance.sizes == {"top": 7}


@pytest.mark.parametrize("force", [False, True])
def test_only_force_replaces_a_node_whose_data_the_others_may_lack(lamp, tmp_path, force):
    plan, told = make_plan(spectrace.load(lamp), None, None), []
    request_replacement(tmp_path, "Lamp", force)
    if force:
        open_disk(tmp_path, "Lamp", plan, told.append).close()
    else:
        with pytest.raises(DiskError, match="Lamp is not replaced"):
            open_disk(tmp_path, "Lamp", plan, told.append)
    assert ["is replaced by an empty node" in x["odd"] for x in told] == [True] * force


@pytest.mark.parametrize("is_up", [False, True])
def test_a_node_that_was_up_has_to_end_with_its_summary(lamp, is_up):
    plan = make_plan(spectrace.load(lamp), None, None)
    nodes = cluster.Supervisor(lamp.parent, plan, print)
    nodes.listening, nodes.up = {"Lamp"}, {"Lamp"} if is_up else set()
    options, check = ClusterOptions(spec=str(lamp)), skip_check(plan, "", "")
    summary = cluster._summarize(nodes, {"Lamp": {}}, options, check)
    assert summary.message == ("Lamp did not stop properly" if is_up else None)
    assert bool(summary.exit) == is_up


@pytest.mark.parametrize(("code", "is_up"), [(-9, False), (0, True), (None, True)])
def test_only_a_node_that_was_just_killed_owes_no_summary(lamp, code, is_up):
    nodes = cluster.Supervisor(lamp.parent, make_plan(spectrace.load(lamp), None, None), print)
    process = Mock(poll=lambda: code, returncode=code or 0)
    nodes.running, nodes.up, nodes.ended = {"Lamp": process}, {"Lamp"}, {process}
    nodes.stop()
    assert ("Lamp" in nodes.up) == is_up


@pytest.mark.parametrize("has_operations", [False, True])
def test_decided_says_what_clients_do_unless_the_settings_do(has_operations):
    text = LAMP.replace("    action Raise", "    def decided() = level == top\n    action Raise")
    settings = 'operations.write = { begins = "Raise", done = "level == top" }' * has_operations
    file = RunFile(spectrace.load(f"protocol lamp\n{text}"), settings, True)
    assert (file.decided is None) == has_operations


@pytest.mark.parametrize(("force", "seconds"), [(False, 60), (True, 10)])
def test_force_waits_less_for_the_other_nodes(lamp, tmp_path, monkeypatch, force, seconds):
    waits = []
    monkeypatch.setattr(recovery, "_commit_without", lambda *given: waits.append(given[-1]))
    request_replacement(tmp_path, "Lamp", force)
    open_disk(tmp_path, "Lamp", make_plan(spectrace.load(lamp), None, None), len).close()
    assert waits == [seconds]
