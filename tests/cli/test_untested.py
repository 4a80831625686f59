"""`test` fails for what it has not tested, and other sizes keep the scenarios that apply."""

from pathlib import Path

import pytest

import spectrace
from spectrace.core.report.account import list_omitted_properties

pytestmark = pytest.mark.verdict

LAMP = """protocol lamp
var lit: bool = false
action Flip
    lit := not lit
invariant Known: lit or not lit
liveness Shines: eventually lit
"""
ONLY_SLOW = LAMP + "instance quick:\ninstance long:\n    asks Shines\n    fair Flip\n    slow\n"
ONLY_FAILING = LAMP + "invariant Dark: not lit\ninstance bad:\n    expect violates Dark\n"
ALL_SLOW = LAMP + "instance long:\n    fair Flip\n    slow\n"
MODULE = """---- MODULE {} ----
{}
Init == x = 0
Next == x' = x
Zero == x = 0
Any == x \\in {{0, 1}}
====
"""
CONFIG = "INIT Init\nNEXT Next\nINVARIANT Zero\n"


@pytest.fixture(autouse=True)
def empty_folder(cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)


def write_model(folder="."):
    module = MODULE.format("Idle", "VARIABLE x")
    write({f"{folder}/Idle.tla": module, f"{folder}/Idle.cfg": CONFIG})


@pytest.mark.parametrize("text", [ONLY_SLOW, ALL_SLOW], ids=["a property", "all"])
def test_what_only_slow_instances_have_fails_until_the_printed_command_runs(text, cli):
    write({"lamp.spec": text})
    outcome = cli("test", "lamp.spec")
    assert outcome.code == 20 and "holds  slow" not in outcome.out
    assert cli(*outcome.out.splitlines()[-1].split()[1:]).code == 0


def test_check_names_a_property_that_another_instance_asks_for():
    result = spectrace.check(ONLY_SLOW)
    assert result.exit == 0 and "not checked (intended): property Shines" in str(result)


def test_a_property_of_failing_instances_needs_a_declaration(cli):
    write({"lamp.spec": ONLY_FAILING})
    outcome = cli("test", "lamp.spec")
    assert (outcome.code, outcome.out.splitlines()[-1]) == (20, '  not_checked "property Shines"')
    write({"lamp.spec": f"{ONLY_FAILING}  {outcome.out.splitlines()[-1]}\n"})
    assert cli("test", "lamp.spec").code == 0


def test_no_declaration_passes_a_run_that_has_tested_nothing(cli):
    write({"lamp.spec": ALL_SLOW + '    not_checked "configuration lamp"\n'})
    outcome = cli("test")
    assert outcome.code == 20 and "no instance was tested" in outcome.out
    write_model()
    assert cli("test").code == 0


def test_a_property_of_a_slow_configuration_is_missed(cli):
    write_model()
    write({"IdleLong.cfg": "\\* slow\n" + CONFIG + "INVARIANT Any\n"})
    assert [x.title for x in spectrace.test().not_checked if x.is_gap] == ["property Any"]
    assert cli("test").code == 20


def test_a_model_without_a_configuration_fails_but_a_used_module_does_not(cli):
    top = MODULE.format("Top", "EXTENDS Base \\* INSTANCE Lost")
    base = "---- MODULE Base ----\nVARIABLE x\n====\n"
    write({"m/Top.tla": top, "m/Top.cfg": CONFIG, "m/Base.tla": base})
    assert cli("test", "m").code == 0
    write({"m/Lost.tla": MODULE.format("Lost", "VARIABLE x")})
    outcome = cli("test", "m")
    assert outcome.code == 20
    assert cli(*outcome.out.splitlines()[-1].split()[1:]).code == 0
    assert [case.spec for case in spectrace.test("m").cases] == ["Lost", "Top"]


def test_a_folder_with_only_such_a_model_says_how_to_configure_it(cli):
    write({"Lost.tla": MODULE.format("Lost", "VARIABLE x")})
    outcome = cli("test")
    assert outcome.code == 1 and "`spectrace new Lost.tla`" in outcome.err


def test_an_export_is_tested_once_it_is_edited(cli):
    write({"lamp.spec": LAMP + "instance one:\n    fair Flip\n"})
    assert cli("export", "lamp.spec", "--to", "tla", "-o", "out").code == 0
    assert len(spectrace.test().cases) == 1
    module = Path("out/lamp.tla")
    module.write_text(module.read_text().replace("FALSE", "TRUE"))
    assert len(spectrace.test().cases) == 2


def test_the_declaration_for_a_configuration_holds_from_any_folder(cli, monkeypatch):
    write_model("m")
    write({"m/Other.cfg": CONFIG})
    write({"m/Other.cfg": CONFIG + cli("test", "m").out.splitlines()[-1] + "\n"})
    assert cli("test", "m").code == 0
    monkeypatch.chdir("m")
    assert cli("test").code == 0


POOL = """protocol pool
sort Swimmer
param room: int = 1
var wet: set[Swimmer] = {}
action Dive(s: Swimmer)
    require len(wet) < room
    wet += {s}
terminal: true
{} scenario crowd
    Dive(Swimmer1)
    Dive(Swimmer2)
instance two: Swimmer = 2, room = {}
"""


def write_pool(word, room):
    return POOL.replace("{} scenario", f"{word} scenario".strip()).replace(
        "room = {}", f"room = {room}"
    )


@pytest.mark.parametrize(
    ("word", "room", "sizes", "code", "weights"),
    [
        ("impossible", 1, {"Swimmer": 3}, 0, []),
        ("impossible", 1, {"room": 2}, 12, []),
        ("impossible", 1, {"Swimmer": 1}, 0, ["note"]),
        ("", 2, {"Swimmer": 3}, 0, []),
        ("", 2, {"room": 1}, 0, ["remark"]),
    ],
)
def test_other_sizes_keep_the_scenarios_that_apply(word, room, sizes, code, weights):
    result = spectrace.check(write_pool(word, room), sizes=sizes)
    assert result.exit == code
    assert [x.weight for x in result.not_checked if x.subject == "crowd"] == weights


def test_only_what_the_user_has_written_is_intended():
    text = "protocol p\nmessage M\nsingle process A\n    action Go\n        send M\n    on M\n        send M\n"
    (entry,) = (x for x in spectrace.check(text).data()["not_checked"] if x["kind"] == "deadlock")
    assert (entry["intended"], entry["weight"], entry["cause"]) == (False, "note", "nothing_stated")
    (entry,) = (
        x for x in spectrace.check(text, deadlock=False).not_checked if x.kind == "deadlock"
    )
    assert (entry.intended, entry.cause) == (True, "switched_off")


def test_other_sizes_leave_the_scenarios_of_other_instances_to_them():
    text = (
        write_pool("impossible", 1).replace("crowd", "crowd in other")
        + "instance other: Swimmer = 2\n"
    )
    result = spectrace.check(text, sizes={"room": 2})
    assert result.exit == 0 and "not checked (intended): property crowd" in str(result)


def test_a_scenario_that_the_only_sizes_lack_is_a_gap():
    text = write_pool("impossible", 1).partition("instance")[0]
    result = spectrace.check(text, sizes={"Swimmer": 1})
    assert (result.exit, [x.subject for x in result.gaps]) == (20, ["crowd"])


def test_an_invariant_that_a_command_has_not_evaluated_is_a_gap():
    entries = list_omitted_properties(spectrace.bind(LAMP), checked=["Shines"])
    assert [(x.title, x.weight) for x in entries] == [("property Known", "gap")]


def test_a_parameter_that_keeps_its_default_is_a_remark():
    module = "protocol part\nparam top: int = 1\nvar n: 0..top = 0\n"
    main = (
        "protocol whole\nsingle process P\n    var top: 0..2 = 1\n    import part\nterminal: true\n"
    )
    write({"part.spec": module, "whole.spec": main})
    result = spectrace.check("whole.spec")
    assert [x.weight for x in result.not_checked if x.subject == "W607"] == ["remark"]
