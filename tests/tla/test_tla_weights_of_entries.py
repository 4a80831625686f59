"""What the rarer omissions of a TLA+ model do to its pass."""

import json

import spectrace

MODULE = """---- MODULE Dial ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Reset == x' = 0
Seen == x
====
"""
ENDLESS = """---- MODULE Dial ----
(* --algorithm dial { variables x = 0; { a: while (x = 0) { skip } } } *)
====
"""
BRANCHES = """---- MODULE Dial ----
(* --algorithm dial { variables x = 0; {
    a: either { await x = 7; x := 1 } or { await x = 8; x := 2 } or { x := 3 }
} } *)
====
"""


def write(folder, config, module=MODULE):
    (folder / "Dial.cfg").write_text(config)
    (file := folder / "Dial.tla").write_text(module)
    return file


def weigh(result):
    return {entry.subject: entry.weight for entry in result.not_checked}


def test_an_algorithm_that_never_ends_is_a_note(tmp_path):
    result = spectrace.check(write(tmp_path, "SPECIFICATION Spec", ENDLESS))
    assert (result.exit, weigh(result)["Terminating"]) == (0, "note")


def test_each_unused_branch_of_one_line_needs_its_declaration(tmp_path):
    def check(*declarations):
        config = "\n".join(["SPECIFICATION Spec", *declarations])
        return spectrace.check(write(tmp_path, config, BRANCHES), strict=True)

    first, second = (line for line in check().lines() if "not_checked:" in line)
    assert [check(*x).exit for x in ([first], [second], [first, second])] == [20, 20, 0]


def test_an_unused_view_is_a_note(tmp_path):
    module = write(tmp_path, "INIT Init NEXT Next VIEW Seen")
    assert weigh(spectrace.simulate(module, traces=1, depth=2))["Seen"] == "note"


def test_a_step_that_next_lacks_is_a_remark_of_a_log(tmp_path):
    (log := tmp_path / "dial.ndjson").write_text(json.dumps({"ev": "reset"}) + "\n")
    (binding := tmp_path / "dial.toml").write_text(
        '[[event]]\nwhen = "ev == \'reset\'"\ndo = "Reset"\n'
    )
    result = spectrace.validate(write(tmp_path, "INIT Init NEXT Next"), log, binding)
    assert (result.exit, weigh(result)["Reset"]) == (0, "remark")
