"""An error in a log or a binding is reported with its location."""

from __future__ import annotations

import lzma
from pathlib import Path

import pytest
from judgements import judgement

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import parse_binding

GOOD = """
[sizes]
RM = ["a", "b", "c"]
[names]
self = "RM = rm"
[after]
"rm_state[self]" = "state"
[[event]]
when = "ev == 'prepare'"
do = "Prepare"
"""
LINE = '{"ev": "prepare", "rm": "a", "state": "prepared"}'

LOGS = {
    "not json": ('{"ev": ', "log.ndjson:1: not JSON"),
    "not an object": (f"{LINE}\n[1]", "log.ndjson:2: not a JSON object"),
    "nothing": ("\n", "no lines to read"),
    "unknown identity": (LINE.replace('"a"', '"d"'), 'log.ndjson:1: `rm`: "d" is not of type RM'),
    "unknown member": (LINE.replace("prepared", "preparred"), "log.ndjson:1: `state`"),
    "wrong kind": (
        LINE.replace('"prepared"', "[1]"),
        "log.ndjson:1: `state`: [1] is not of type RMState",
    ),
    "no rule": ('{"ev": "other"}', "no [[event]]"),
    "too deep": (LINE + "\n" + "[" * 100_000, "log.ndjson:2: nested too deeply"),
    "utf-16": ("\udcff\udcfe{", "log.ndjson: there are no lines to read"),
    "not utf-8": ("\udcff", "log.ndjson:1: this line is not UTF-8"),
}
BINDINGS = {
    "not toml": ("x = \n", "binding.toml:1: not TOML"),
    "unknown key": (GOOD + "wen = 1", "[[event]] has no `wen`"),
    "wrong kind": (GOOD + "args = 1", "`args` of [[event]] is 1"),
    "unknown action": (
        GOOD.replace('"Prepare"', '"Prepair"'),
        "binding.toml:8: two_phase_commit has no step `Prepair`",
    ),
    "unknown variable": (
        GOOD.replace("rm_state[", "rm_stat["),
        "binding.toml:7: `rm_stat[self]`: unknown name `rm_stat`",
    ),
    "unknown type": (
        GOOD.replace("RM = rm", "RN = rm"),
        "binding.toml:5: two_phase_commit has no type `RN`",
    ),
    "no type": (GOOD.replace("RM = rm", "rm"), "`TYPE = FIELD`"),
    "unknown parameter": (
        GOOD + "args = { x = 'rm' }",
        "no step of `Prepare` has a parameter or choice `x`",
    ),
    "bad field": (
        GOOD.replace('"state"', '"state +"'),
        "binding.toml:7: `state +` is not an expression over fields",
    ),
    "forbidden": (GOOD.replace('"state"', '"open(state)"'), "there is no function `open`"),
    "unknown size": (GOOD.replace("RM = [", "RN = ["), "`RN` is not a sort or parameter"),
    "no identity": (
        GOOD.replace('["a", "b", "c"]', "0"),
        "binding.toml:3: the sort RM needs at least 1 identity, not 0",
    ),
    "no number to add": (
        GOOD.replace('["a", "b", "c"]', '{ max = "n", plus = "one" }'),
        "binding.toml:3: for `RM`, `plus` is a number",
    ),
    "an infinite number to add": (
        GOOD.replace('["a", "b", "c"]', '{ max = "n", plus = inf }'),
        "binding.toml:3: for `RM`, `plus` is a number",
    ),
    "a name twice": (GOOD.replace('"b"', '"a"'), "binding.toml:3: `RM` has the name `a` twice"),
    "unknown message": (GOOD + "[message.Prepaired]", "has no message `Prepaired`"),
    "unknown order": (GOOD + "[order]\nby = 'luck'", "not by `luck`"),
    "no events": ("[sizes]\nRM = 3", "it has no [[event]]"),
    "undeclared fault": (GOOD.replace('"Prepare"', '"crash RM"'), "has no step `crash RM`"),
    "itself": (
        "[fields]\na = 'b'\nb = 'a'\n" + GOOD.replace('"state"', '"a"'),
        "refers to itself",
    ),
}


def error_text(folder: Path, log: str, binding: str) -> str:
    file = folder / "log.ndjson"
    file.write_bytes(log.encode(errors="surrogateescape"))
    with pytest.raises(UsageError) as why:
        validate(
            spectrace.load("two_phase_commit"), [str(file)], parse_binding(binding, "binding.toml")
        )
    return why.value.text


@pytest.mark.parametrize("name", LOGS)
def test_log(name: str, tmp_path: Path) -> None:
    log, text = LOGS[name]
    assert text in error_text(tmp_path, log, GOOD)


def test_a_byte_order_mark(tmp_path: Path) -> None:
    file = tmp_path / "log.ndjson"
    file.write_text(LINE, "utf-8-sig")
    assert (
        validate(
            spectrace.load("two_phase_commit"), [str(file)], parse_binding(GOOD, "binding.toml")
        ).exit
        == 0
    )


@pytest.mark.parametrize("name", BINDINGS)
def test_binding(name: str, tmp_path: Path) -> None:
    binding, text = BINDINGS[name]
    assert text in error_text(tmp_path, LINE, binding)


def test_no_such_file() -> None:
    with pytest.raises(UsageError, match="no such file"):
        validate(spectrace.load("two_phase_commit"), ["nowhere.ndjson"], parse_binding(GOOD))


def test_a_property_over_a_huge_type_is_refused(tmp_path: Path) -> None:
    spec = tmp_path / "huge.spec"
    spec.write_text(
        "protocol huge\nvar n: 0..3 = 3\naction Down\n    n := 0\n"
        "invariant Defined: forall v: 0..10000000. 10 // (n + v) < 100\n"
    )
    (tmp_path / "log").write_text("{}\n")
    with pytest.raises(UsageError, match=r"huge\.spec:5: this goes through 10,000,001 values"):
        validate(spec, tmp_path / "log", parse_binding('[[event]]\ndo = "Down"'))


def test_a_damaged_compressed_file(tmp_path: Path) -> None:
    file = tmp_path / "log.ndjson.xz"
    file.write_bytes(lzma.compress(LINE.encode())[:20] + b"damaged" * 10)
    with pytest.raises(UsageError, match=r"log\.ndjson\.xz: corrupt input data"):
        validate("two_phase_commit", file)


def test_a_size_may_have_one_more_name_or_a_quoted_number(tmp_path: Path) -> None:
    log = tmp_path / "log.ndjson"
    log.write_text(LINE.replace("}", ', "n": 1}'))
    by_name = GOOD.replace('["a", "b", "c"]', '{ from = "rm", also = "other" }')
    by_number = '[sizes]\nRM = { max = "n", plus = "1" }\n[[event]]\ndo = "Prepare"'
    for text in (by_name, by_number):
        answer = validate("two_phase_commit", log, parse_binding(text))
        # The instance has three, and the decision depends on them all.
        assert judgement(answer) == ("inconclusive", 20, "configuration size of RM")
        assert answer.result.instance.sizes["RM"] == 2


@pytest.mark.parametrize("text", ["(", "]", ";", "{|"])
def test_a_string_in_a_plan_may_have_brackets_and_separators(text: str, tmp_path: Path) -> None:
    module = f"""---- MODULE Box ----
VARIABLE x
Put(v) == x = "" /\\ x' = v
Clear == x # "" /\\ x' = ""
Init == x = ""
Next == Clear \\/ \\E v \\in {{"{text}"}} : Put(v)
====
"""
    (tmp_path / "Box.tla").write_text(module)
    (tmp_path / "Box.cfg").write_text("INIT Init NEXT Next")
    (tmp_path / "log.ndjson").write_text(LINE)
    binding = parse_binding(f"[[event]]\ndo = \"Put(v = '{text}'); Clear\"")
    assert validate(tmp_path / "Box.tla", tmp_path / "log.ndjson", binding).verdict == "accept"
