"""What `validate` and `mutate` list as not checked, and logs that must not pass unnoticed."""

import json
from pathlib import Path

import pytest
from judgements import judgement

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.core.interface.loading import LoadOptions
from spectrace.logs.api.new_binding import draft_binding
from spectrace.logs.validation import survey

MODULE = r"""---- MODULE Lamp ----
EXTENDS Naturals
CONSTANT Room
VARIABLES lit, uses
Init == lit = [r \in Room |-> FALSE] /\ uses = 0
On(r) == ~lit[r] /\ lit' = [lit EXCEPT ![r] = TRUE] /\ uses' = uses + 1
Off == \E r \in Room : lit[r] /\ lit' = [lit EXCEPT ![r] = FALSE] /\ UNCHANGED uses
Next == Off \/ \E r \in Room : On(r)
Few == uses < 2
Ends == <>(uses > 0)
====
"""
CONFIG = "CONSTANT Room = {hall, den} INIT Init NEXT Next\n"
SPEC = """protocol lamps
sort Room
record Bulb(lit: bool)
var bulb: map Room -> Bulb = {r: Bulb(false) for r in Room}
action On(r: Room)
    require not bulb[r].lit
    bulb[r] := Bulb(true)
"""
SPEC_RULES = """
sizes.Room.from = "room"
names.r = "Room = room"
after."bulb[r]" = "bulb"
event = [{ do = "On" }]
"""
ON = {"ev": "On", "node": "hall"}


@pytest.fixture(autouse=True)
def lamps(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Lamp.tla").write_text(MODULE)
    Path("Lamp.cfg").write_text(CONFIG)
    Path("lamps.spec").write_text(SPEC)


def write(lines, name="log"):
    Path(name).write_text("".join(json.dumps(line) + "\n" for line in lines))
    return name


def validate(lines, binding="", spec="Lamp.tla", **options):
    Path("b.toml").write_text(binding)
    return spectrace.validate(spec, write(lines), "b.toml", strict=True, **options)


def listed(result):
    return [f"{x.kind}:{x.subject}" for x in result.not_checked if not x.is_excused]


def test_a_full_log_has_no_entry():
    result = validate([ON | {"lit": True, "uses": 1}, {"ev": "Off", "node": "hall"}])
    assert (result.exit, result.data()["not_checked"]) == (0, [])
    assert "not checked" not in str(result)


@pytest.mark.parametrize("declared", ["meta", "field", "field:meta", "meta.*"])
def test_strict_needs_a_declaration(declared):
    lines = [ON | {"meta": {"ms": 3, "tags": [{"k": 1}]}}]
    result = validate(lines)
    assert (result.exit, listed(result)) == (20, ["field:meta.ms", "field:meta.tags[].k"])
    assert spectrace.mutate("Lamp.tla", "log", "b.toml", jobs=1, strict=True).exit == 20
    assert validate(lines, f'not_checked = ["{declared}"]').exit == 0
    scores = spectrace.mutate("Lamp.tla", "log", "b.toml", jobs=1, strict=True)
    assert scores.exit == 0 and "(intended): 2 fields" in str(scores)


def test_a_rejection_lists_an_intended_omission_only_if_verbose():
    result = validate([ON | {"ms": 3}, ON | {"ms": 4}], 'not_checked = ["ms"]')
    assert result.exit == 14 and "intended" not in str(result)
    assert "intended" in "".join(map(str, result.lines(verbose=True)))


def test_the_configuration_is_accounted_for():
    Path("Lamp.cfg").write_text(CONFIG + "CONSTRAINT Few PROPERTY Ends\n")
    result = validate([ON])
    assert [x.title for x in result.not_checked] == ["property Ends", "configuration Few"]
    assert result.exit == 0
    assert listed(validate([ON], 'skip = ["Ends"]\nnot_checked = ["Few"]')) == []
    Path("Lamp.cfg").write_text(CONFIG + "CONSTRAINT Few\n\\* not_checked: Few\n")
    assert validate([ON]).exit == 0


@pytest.mark.parametrize("per", [None, "Room"])
def test_a_field_that_a_record_lacks_is_listed_in_any_line(per):
    lines = [{"room": f"r{n}", "bulb": {"lit": True}} for n in range(9)]
    assert validate(lines, SPEC_RULES, "lamps.spec", per=per).exit == 0
    lines[7]["bulb"]["watts"] = 40
    (entry,) = validate(lines, SPEC_RULES, "lamps.spec", per=per).not_checked
    assert (entry.subject, entry.place) == ("bulb.watts", "log:8")


@pytest.mark.parametrize(
    ("comparison", "value", "unread"),
    [
        ("len(seen)", ["x"], ["field:seen[]"]),
        ("len(seen)", {"x": 5}, ["field:seen.x"]),
        ("seen[0]", [1, 9], ["field:seen[]"]),
        ("1 if has(seen) else 0", 9, ["field:seen"]),
        ("1 if seen.kind != 'odd' else 0", {"kind": "even"}, []),
        ("sum(seen[k] for k in seen)", {"x": 1, "y": 0}, []),
    ],
)
def test_only_a_value_that_matters_is_read(comparison, value, unread):
    assert listed(validate([ON | {"seen": value}], f'after.uses = "{comparison}"')) == unread


def test_an_argument_of_a_step_that_is_never_taken_is_not_read():
    binding = 'event = [{ do = "On(r = room) | Off(r = other)" }]'
    result = validate([{"room": "den", "other": "attic"}], binding)
    assert [x.title for x in result.not_checked] == ["field other", "rule Off of On/Off"]


@pytest.mark.slow
def test_the_values_of_a_large_map_are_judged_alike():
    bulbs = {f"r{n}": {"lit": n == 0, "watts": 40} for n in range(3000)}
    binding = (
        f'sizes.Room = {json.dumps([*bulbs])}\nafter.bulb = "all"\n[[event]]\ndo = "On(r = r)"'
    )
    result = validate([{"r": "r0", "all": bulbs, "copy": bulbs}], binding, "lamps.spec")
    assert listed(result) == ["field:all.r0.watts", "field:copy"]


def test_a_message_of_another_process_is_not_one_of_a_single_process():
    Path("m.spec").write_text(
        """protocol m
sort Node
message Ping
single process Hub
    action Call
        send Ping
process Node
    action Echo
        send Ping
    on Ping
        require true
"""
    )
    binding = """
        sizes.Node = ["a", "b"]
        names.self = "Node = node if node != 'Hub' else null"
        send = { each = "get(sent, [])", id = "it.id" }
        receive = { when = "has(id)", message = "missing", id = "id", from = "src" }
        event = [{ when = "ev == 'call'", do = "Call" }, { when = "ev == 'echo'", do = "Echo" }]
    """

    def relay(ev, node, source):
        sending = {"ev": ev, "node": node, "sent": [{"type": "Ping", "id": 1}]}
        return validate([sending, {"node": "b", "id": 1, "src": source}], binding, "m.spec")

    assert listed(relay("call", "Hub", "Hub")) == []
    assert relay("echo", "a", "a").verdict == "accept"
    assert "the log says by a single process" in str(relay("echo", "a", "Hub"))
    assert "comparison:src" in listed(relay("call", "Hub", "a"))


def test_a_comparison_without_its_name_is_listed():
    binding = 'names.x = "at"\nafter."lit[x]" = "bright"'
    result = validate([ON | {"at": "hall", "bright": True}, {"ev": "Off", "bright": 7}], binding)
    assert listed(result) == ["comparison:lit[x]", "field:bright", "argument:Off.r"]
    assert result.warnings() == ["log:2: `lit[x]` is not compared: the line has no `at`"]


def test_files_without_an_order_are_listed():
    logs = [write([ON], "a"), write([ON | {"node": "den"}], "b")]
    for binding, entries in [("", ["order:order"]), ('order.by = "file"', [])]:
        Path("b.toml").write_text(binding)
        assert listed(spectrace.validate("Lamp.tla", logs, "b.toml")) == entries


@pytest.mark.verdict
@pytest.mark.parametrize("per", [None, "Room"])
def test_the_lines_of_one_file_must_agree_with_their_clocks(per):
    lines = [
        {"room": "x", "node": "a", "vc": {"a": 1, "b": 1}},
        {"room": "y", "node": "b", "vc": {"b": 1}},
    ]
    ordered = validate(lines[::-1], SPEC_RULES, "lamps.spec", per=per)
    assert judgement(ordered) == ("inconclusive", 20, "comparison bulb[r] = bulb")  # no line has it
    assert validate(lines, SPEC_RULES, "lamps.spec", per=per).place == "log:2"
    result = validate(lines, SPEC_RULES + 'order.by = "file"', "lamps.spec", per=per)
    assert "clock:vc" in listed(result)


@pytest.mark.verdict
def test_a_node_is_one_of_the_spec_and_agrees_with_its_argument():
    assert validate([ON, {"ev": "Off", "node": "attic"}]).verdict == "reject"
    assert validate([ON | {"r": "hall"}]).exit == 0
    assert listed(validate([ON | {"node": "client", "r": "hall"}])) == ["field:node"]
    with pytest.raises(UsageError, match="log:1: `node` and `r` differ"):
        validate([ON | {"r": "den", "lit": False}])


@pytest.mark.parametrize("state", [{}, {"uses": 2}, {"lit": {"hall": True, "den": True}}])
def test_a_named_argument_wins_over_the_node(state):
    lines = [ON | {"r": "hall"}, ON | {"r": "den"} | state]
    result = validate(lines)
    assert (result.verdict, listed(result)) == ("accept", ["field:node"])
    assert result.not_checked[0].place == "log:2"
    assert listed(validate([ON | {"r": "den"}])) == ["field:node"]
    assert validate(lines, 'not_checked = ["node"]').exit == 0


def test_clocks_that_begin_again_get_a_remedy():
    lines = [ON | {"vc": {"hall": 7}}, {"ev": "Off", "node": "hall", "vc": {"hall": 1}}]
    assert '`by = "file"`' in validate(lines).data()["diagnosis"]["reasons"][0]
    assert validate(lines, 'order.by = "file"').verdict == "accept"


def test_a_translated_number_loses_its_own_meaning():
    binding = 'sizes.Room = [1, 2]\nvalues.all = { "0" = "1", "1" = "2" }'
    for last, verdict in [(0, "accept"), (1, "reject")]:
        lines = [{"ev": "On", "node": 0}, {"ev": "Off", "node": last}]
        assert validate(lines, binding).verdict == verdict


def test_the_columns_of_a_table_may_differ_in_case():
    for uses, verdict in [(1, "accept"), (2, "reject")]:
        Path("log.csv").write_text(f"Ev,R,Uses\nOn,den,{uses}\n")
        assert spectrace.validate("Lamp.tla", "log.csv").verdict == verdict


def test_a_variable_may_be_called_node():
    Path("Lamp.tla").write_text(MODULE.replace("uses", "node"))
    for count, verdict in [(1, "accept"), (2, "reject")]:
        assert validate([{"ev": "On", "r": "den", "node": count}]).verdict == verdict


@pytest.mark.parametrize("silent", ['do = "Off", where = "uses < goal"', 'do = "Off{goal}"'])
def test_a_silent_step_needs_no_field_of_every_line(silent):
    binding = f'names.goal = "goal"\nsilent = [{{ {silent} }}]'
    lines = [ON, {"ev": "On", "node": "den", "goal": 1, "uses": 5}]
    assert validate(lines, binding).place == "log:2"


def test_only_fields_are_declared_by_the_name_of_their_object():
    lines = [{**ON, "Off": {"why": 1}}, {"ev": "Off"}]
    assert listed(validate(lines, 'not_checked = ["Off"]')) == ["argument:Off.r"]


@pytest.mark.parametrize("spec", ["Lamp.tla", "lamps.spec"])
def test_a_line_break_in_a_name_adds_nothing_to_a_draft(spec):
    log = write([{**ON, 'w\n[[silent]]\ndo = "On"\n#': 1}])
    assert "\n[[silent]]" not in draft_binding(log, spec, LoadOptions(), "b.toml").text


def test_translations_do_not_apply_to_each_other():
    binding = 'values.all = { hall = "den", den = "hall" }'
    for last, verdict in [("hall", "accept"), ("den", "reject")]:
        assert validate([ON, {"ev": "Off", "node": last}], binding).verdict == verdict


def test_a_property_of_a_hidden_ghost_is_listed():
    ghost = "    used := true\nghost used: bool = false\ninvariant Unused: not used\n"
    Path("lamps.spec").write_text(f"{SPEC}{ghost}instance lean: Room = 1\n    hide used\n")
    lines = [{"room": "den", "bulb": {"lit": True}}]
    assert listed(validate(lines, SPEC_RULES, "lamps.spec", instance="lean")) == ["property:Unused"]


def list_open(result):
    return [entry.title for entry in result.not_checked if not entry.is_excused]


def test_a_log_without_a_checked_event_does_not_pass_strictly():
    result = validate([ON], """ignore = ["ev == 'On'"]\nnot_checked = ["event", "rule"]""")
    assert result.exit == 20 and list_open(result) == ["event none at all"]
    assert validate([ON], 'ignore = ["true"]\nnot_checked = ["event none at all"]').exit == 0


@pytest.mark.parametrize(("field", "code"), [("meta.level", 0), ("meta.levl", 20), ("mta", 20)])
def test_ignoring_by_a_field_that_no_line_has_is_not_intended(field, code):
    lines = [ON, {"ev": "Tick", "meta": {"level": "debug"}}]
    binding = f"""ignore = ["ev == 'Tick' and {field} != 'audit'"]"""
    assert validate(lines, binding).exit == code


@pytest.mark.parametrize(
    ("name", "entries"), [("dir/Lamp.tla", []), ("Fan", ["configuration spec"])]
)
def test_a_binding_for_another_spec_is_listed(name, entries):
    assert list_open(validate([ON], f'spec = "{name}"')) == entries


@pytest.mark.parametrize(
    ("spec", "binding"),
    [
        ("Lamp.tla", "sizes.rooms = 2"),
        ("Lamp.tla", 'instance = "None.cfg"'),
        ("lamps.spec", 'volatile = ["blub"]' + SPEC_RULES),
    ],
)
def test_an_error_names_the_binding_that_causes_it(spec, binding):
    with pytest.raises(UsageError, match=r"^b\.toml:1: "):
        validate([{"room": "hall"}], binding, spec)


@pytest.mark.parametrize("table", ["after", "event.after"])
def test_a_compared_field_that_no_line_of_one_rule_has_is_listed(table):
    rule = """[[event]]\nwhen = "ev == '{0}'"\ndo = "{0}"\n"""
    compared = f'[{table}]\nuses = "n"\n'
    binding = rule.format("On") + compared + rule.format("Off") + compared * (table != "after")
    on = {"ev": "On", "n": 1}
    assert "comparison uses = n of Off" in list_open(validate([on, {"ev": "Off"}], binding))
    assert "comparison" not in str(list_open(validate([on, {"ev": "Off", "n": 1}], binding)))


@pytest.mark.verdict
@pytest.mark.parametrize("value", [1, {"n": 1}], ids=["plain", "nested"])
@pytest.mark.parametrize(("limit", "listed"), [(5000, "watts"), (10, "(further keys)")])
def test_no_number_of_keys_hides_an_unread_field(limit, listed, value, monkeypatch):
    monkeypatch.setattr(survey, "MAX_FIRST_KEYS", limit)
    gauges = {f"g{n}": value for n in range(300)}
    line = gauges | {"room": "hall", "bulb": {"lit": True}, "watts": value}
    Path("log").write_text(json.dumps(line) + "\n")
    Path("binding.toml").write_text(SPEC_RULES + 'not_checked = ["field g*"]')
    result = spectrace.validate("lamps.spec", "log", strict=True)
    subjects = [x.subject for x in result.not_checked if x.kind == "field" and not x.is_excused]
    assert [x.removesuffix(".n") for x in subjects] == [listed] and result.exit == 20


def test_entries_that_a_computed_key_reads_are_not_listed_in_a_long_log():
    lines = [{"k": f"k{n}", "changed": {f"k{n}": n % 3}} for n in range(300)]
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    Path("last.spec").write_text("var last: 0..2 = 0\naction Put(v: 0..2)\n    last := v\n")
    Path("binding.toml").write_text('[[event]]\nwhen = "true"\ndo = "Put(v = changed[k])"\n')
    result = spectrace.validate("last.spec", "log")
    assert result.verdict == "accept"
    assert not [x.subject for x in result.not_checked if x.kind == "field"]
