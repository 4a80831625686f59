"""Which files a name or a folder stands for, and what `test` makes of a result with a gap."""

import os
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.core.base import spec_files
from spectrace.core.checking.spec.search import find_saved_model
from spectrace.core.checking.test_results import Tests as Results
from spectrace.core.checking.testing import expects_failure

pytestmark = pytest.mark.verdict

LAMP = """protocol lamp
var lit: bool = false
action Flip
    lit := not lit
"""
BIT = """---- MODULE Bit ----
EXTENDS TLC
VARIABLE x
Init == x = 0
Next == x' = 1
Draw == x' = RandomElement({0, 1})
Zero == x = 0
====
"""
OWN_CONFIG = "---- CONFIG Bit ----\nINIT Init NEXT Next INVARIANT Zero\n====\n"


@pytest.fixture(autouse=True)
def folder(cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)


@pytest.mark.parametrize(
    ("files", "is_ambiguous"),
    [
        ({"paxos.spec": LAMP}, True),
        ({"paxos.spec": "a = Analysis(['app.py'])"}, False),
        ({"paxos.tla": BIT, "paxos.cfg": "INIT Init"}, True),
        ({"paxos.tla": BIT}, False),
    ],
    ids=["spec", "PyInstaller", "model", "module"],
)
def test_only_a_file_that_could_be_checked_makes_a_shipped_name_ambiguous(files, is_ambiguous):
    shipped = spec_files.find("paxos")
    write(files)
    if is_ambiguous:
        with pytest.raises(spectrace.UsageError, match="means both"):
            spec_files.find("paxos")
    else:
        assert spec_files.find("paxos") == shipped


def test_a_shipped_name_is_not_ambiguous_in_its_own_folder_or_beside_a_dead_link():
    shipped = spec_files.find("paxos")
    os.symlink("gone", "paxos.spec")
    assert spec_files.find("paxos") == shipped
    os.chdir(shipped.parent)
    assert spec_files.find("paxos") == shipped


def test_only_a_folder_with_specs_makes_a_shipped_name_ambiguous():
    write({"paxos/notes.txt": "later"})
    assert spec_files.specs_to_test(["paxos"]).specs == ["paxos"]
    write({"paxos/mine.spec": LAMP})
    with pytest.raises(spectrace.UsageError, match="means both"):
        spec_files.specs_to_test(["paxos"])


@pytest.mark.parametrize(("words", "name"), [([], "the current folder"), (["docs"], "docs")])
def test_a_folder_without_specs_is_named(words, name, cli):
    os.mkdir("docs")
    assert f"{name} has no specs" in cli("test", *words).err


@pytest.mark.parametrize(
    ("files", "specs", "unmatched"),
    [
        ({"Bit.tla": BIT}, [], ["Bit.tla"]),
        ({"Bit.tla": BIT + OWN_CONFIG}, ["Bit.tla"], []),
        ({"Bit.txt": BIT + OWN_CONFIG}, [], []),
        ({"Bit.tla": BIT, "Bit.cfg": "INIT Init"}, ["Bit.tla"], []),
        ({"Bit.cfg": "INIT Init", "setup.cfg": "[metadata]"}, [], ["Bit.cfg"]),
        ({"Bit.cfg/notes.txt": "INIT Init"}, [], []),
    ],
    ids=["module", "own configuration", "text", "model", "configuration", "folder"],
)
def test_what_a_folder_has_to_test(files, specs, unmatched):
    write({"lamp.spec": LAMP, **files})
    found = spec_files.specs_to_test([])
    assert (found.specs, found.unmatched) == ([*specs, "lamp.spec"], unmatched)


def test_a_pipe_or_an_unreadable_file_is_no_configuration(monkeypatch):
    write({"Bit.cfg": "INIT Init"})
    os.mkfifo("Pipe.cfg")
    monkeypatch.setattr(Path, "read_bytes", Mock(side_effect=PermissionError))
    assert spec_files.peek(Path("Pipe.cfg")) == "" and not Path.read_bytes.called
    assert not spec_files.is_unmatched(Path("Bit.cfg"))


@pytest.mark.parametrize(
    ("own", "config", "statuses"),
    [
        (OWN_CONFIG, "BitSmall.cfg", ["ok", "FAIL"]),
        (OWN_CONFIG, "Bit.cfg", ["ok"]),  # which takes its place, as in TLC
        ("", "BitSmall.cfg", ["ok"]),
    ],
    ids=["both", "replaced", "none"],
)
def test_the_configuration_inside_a_module_is_tested(own, config, statuses):
    write({"Bit.tla": BIT + own, config: "INIT Init NEXT Next"})
    assert [case.status for case in spectrace.test("Bit.tla").cases] == statuses


def test_only_the_folders_of_a_server_are_read(monkeypatch):
    write({"own/lamp.spec": LAMP, "other/lamp.spec": LAMP})
    monkeypatch.setattr(spec_files, "READABLE", [os.path.abspath("own")])
    assert spectrace.bind("own/lamp.spec").model.name == "lamp"
    with pytest.raises(spectrace.UsageError, match="outside the folders"):
        spectrace.bind("other/lamp.spec")


def test_a_case_with_a_gap_is_unknown_and_says_how_to_accept_it(cli):
    write({"Bit.tla": BIT, "Bit.cfg": "INIT Init NEXT Draw"})
    result = spectrace.test("Bit.tla")
    assert (result.verdict, result.cases[0].status, result.exit) == ("unknown", "unknown", 20)
    assert result.lines()[-2].startswith("exit code 20, unless you declare")
    write({"BitZero.cfg": "INIT Init NEXT Next INVARIANT Zero"})
    failed = cli("test", "Bit.tla")
    assert failed.code == 1 and "exit code 20" not in failed.out


def test_a_remark_is_offered_for_declaration_unless_its_case_has_no_verdict():
    unused = LAMP + "var n: 0..1 = 0\naction Never\n    require n == 1\ninstance one:\n"
    write({"lamp.spec": unused})
    assert "--strict: exit code 20, unless" in str(spectrace.test("lamp.spec", strict=True))
    (case,) = spectrace.test("lamp.spec").cases
    stopped = Results([replace(case, status="unknown", problems=["the time was up"])])
    stopped.strict = True
    assert stopped.exit == 20 and "unless you declare" not in str(stopped)


def test_walks_with_a_gap_are_no_pass():
    write({"Bit.tla": BIT, "Bit.cfg": "INIT Init NEXT Next PROPERTY Zero"})
    result = spectrace.simulate("Bit.tla", traces=1, seed=0)
    assert result.exit == 20 and result.lines()[1].startswith("unknown: no failure was found")


@pytest.mark.parametrize(
    ("expect", "verdict", "name", "is_expected"),
    [
        ("violates Dark", "violated", "Dark", True),
        ("violates Dark", "violated", "Other", False),
        ("violates Dark", "deadlock", None, False),
        ("violates Dark", "not_inductive", "Other", True),
        ("holds", "not_inductive", "Dark", False),
    ],
)
def test_which_failure_an_instance_expects(expect, verdict, name, is_expected):
    write({"lamp.spec": f"{LAMP}invariant Dark: not lit\ninstance one:\n    expect {expect}\n"})
    assert expects_failure("lamp.spec", "one", verdict, name) == is_expected


def test_one_scenario_that_fails_is_enough():
    scenarios = "scenario Once\n    Flip\n    expect lit\nscenario Twice\n    Flip\n    Flip\n    expect lit\n"
    assert spectrace.scenario(LAMP + scenarios).verdict == "unexpected"


def test_a_saved_search_does_not_bring_its_text_to_an_own_spec_of_that_name():
    spectrace.check("die_hard", save="saved", max_states=1)
    write({"own.spec": LAMP.replace("lamp", "die_hard")})
    assert find_saved_model(spectrace.bind("own.spec").model, "saved") is None
