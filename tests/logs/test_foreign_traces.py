"""Validation of traces from Quint, Apalache and TLC: behaviours of the spec are accepted in every
form, others are rejected, and values that cannot be compared are errors.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

import spectrace

SPEC = (
    """protocol shelf
sort Node
enum Colour = red, green
record Mark(at: Node, n: 0..9)
param most: 0..9 = 3
var x: 0..9 = 0
var slot: Node? = none
var mark: Mark? = none
var pair: (Colour, 0..9) = (red, 0)
var seats: map Node -> Colour = {n: red for n in Node}
var cells: map 1..2 -> 0..9 = {n: 0 for n in 1..2}
var log: seq[0..9, 4] = []
var seen: set[(0..9, bool)] = {}
var heap: bag[Colour, 4] = {}
action Inc(p: Node)
    require x < most
    x := x + 1
    slot := p
    mark := Mark(p, x)
    pair := (green, x)
    seats[p] := green
    cells[2] := x
    log := log + [x]
    seen += {(x, true)}
    heap := add(heap, green)
action Free
    require x == 2
    slot := none
terminal: true
instance one: Node = {ann, bob}
instance more: Node = {ann, bob}, most = 5
""".replace("1..2 ->", "Cell ->")
    .replace("in 1..2}", "in Cell}")
    .replace("param", "type Cell = 1..2\nparam")
)

UNIT = {"#tup": []}
Run = Callable[..., tuple[int, str]]


@pytest.fixture
def validate(cli: Any, tmp_path: Any) -> Run:
    (tmp_path / "shelf.spec").write_text(SPEC)

    def run(content: Any, name: str = "t.itf.json") -> tuple[int, str]:
        data = (
            content
            if isinstance(content, bytes)
            else content.encode()
            if isinstance(content, str)
            else json.dumps(content).encode()
        )
        (tmp_path / name).write_bytes(data)
        outcome = cli("validate", tmp_path / "shelf.spec", tmp_path / name)
        return outcome.code, outcome.out + outcome.err

    return run


def n(value: int) -> dict[str, str]:
    return {"#bigint": str(value)}


def states(*rows: dict[str, Any], **other: Any) -> dict[str, Any]:
    return {"vars": list(rows[0]), "states": list(rows), **other}


FORMS = {
    "numbers": ("x", 0, n(1)),
    "options": ("slot", {"tag": "None", "value": UNIT}, {"tag": "Some", "value": "ann"}),
    "options of Apalache": (
        "slot",
        {"tag": "None", "value": "U_OF_UNIT"},
        {"tag": "Some", "value": "ann_OF_NODE"},
    ),
    "variants": ("slot", {"tag": "Free", "value": UNIT}, {"tag": "Taken", "value": "ann"}),
    "variants of records": (
        "slot",
        {"tag": "Free", "value": {}},
        {"tag": "Taken", "value": {"by": "ann"}},
    ),
    "a model value for none": ("slot", "NULL", "ann"),
    "tuples": ("pair", {"#tup": ["red", n(0)]}, {"#tup": ["green", n(1)]}),
    "tuples as lists": ("pair", ["red", n(0)], ["green", n(1)]),
    "records as maps": ("mark", {"tag": "None"}, {"#map": [["at", "ann"], ["n", n(1)]]}),
    "records as variants": (
        "mark",
        {"tag": "Nowhere"},
        {"tag": "Mark", "value": {"#tup": ["ann", n(1)]}},
    ),
    "maps": (
        "seats",
        {"#map": [["bob", "red"], ["ann", "red"]]},
        {"#map": [["ann", "green"], ["bob", "red"]]},
    ),
    "maps as records": (
        "seats",
        {"ann": "red", "bob": "red"},
        {"ann": {"tag": "green", "value": UNIT}, "bob": "red"},
    ),
    "maps as lists": ("cells", [0, 0], {"#tup": [0, 1]}),
    "lists": ("log", [], [n(1)]),
    "lists as tuples": ("log", UNIT, {"#map": [[n(1), n(1)]]}),
    "sets": ("seen", {"#set": []}, {"#set": [{"#tup": [n(1), True]}]}),
    "bags": ("heap", {"#map": []}, {"#map": [["green", n(1)]]}),
}


@pytest.mark.parametrize("form", FORMS)
def test_values_are_read_in_every_form(validate: Run, form: str) -> None:
    name, before, after = FORMS[form]
    assert validate(states({name: before}, {name: after}))[0] == 0
    assert validate(states({name: after}, {name: before}))[0] == 14  # not an initial state


REFUSED = {
    "a truth value for a number": (
        {"x": False},
        "state 0, `x`: `false` is not a value of type 0..9",
    ),
    "no whole number": ({"x": 0.5}, "`0.5` is not a value"),
    "a key too few": ({"seats": {"#map": [["ann", "red"]]}}, "1 key instead of 2"),
    "a key twice": ({"seats": {"#map": [["ann", "red"], ["ann", "red"]]}}, "a key occurs twice"),
    "another field": ({"mark": {"at": "ann", "n": 1, "of": 2}}, "`of` is not one of its fields"),
    "what the tool could not say": (
        {"seen": {"#unserializable": "Int"}},
        "could not write this value",
    ),
    "two variables of one name": (
        {"m::a::x": 0, "m::b::x": 0},
        "`m::a::x` and `m::b::x` would both be the variable `x`",
    ),
    "another one beside it": ({"x": 0, "m::a::x": 0}, "`x` and `m::a::x` would both"),
    "an unknown one in a module": ({"m::a::y": 0}, "`m::a::y` that shelf lacks"),
    "nothing to compare": (
        {"mbt::actionTaken": "init"},
        "its variables are mbt::actionTaken; shelf has x, slot",
    ),
}


@pytest.mark.parametrize("case", REFUSED)
def test_an_invalid_state_is_an_error(validate: Run, case: str) -> None:
    state, message = REFUSED[case]
    code, out = validate(states(state, state))
    assert code == 1 and message in out and "t.itf.json: " in out


def test_two_variants_are_not_one_value(validate: Run) -> None:
    code, out = validate(states({"slot": {"tag": "Free"}}, {"slot": {"tag": "Broken"}}))
    assert code == 1 and "`Free` and `Broken` would be the same" in out


def test_a_variable_of_an_instantiated_module_is_compared(validate: Run) -> None:
    rows = [
        {"#meta": {"index": i}, "main::c::x": n(x), "mbt::nondetPicks": {}}
        for i, x in enumerate((0, 1, 2))
    ]
    assert validate(states(*rows))[0] == 0
    rows[1]["mbt::actionTaken"] = "main::c::Inc"
    assert validate(states(*rows))[0] == 0
    rows[1]["mbt::actionTaken"] = "main::c::Free"
    assert validate(states(*rows))[0] == 14
    del rows[1]["mbt::actionTaken"]
    rows[2]["main::c::x"] = n(7)
    code, out = validate(states(*rows))
    assert code == 14 and "`x` is 2 in the spec, but 7 in the log (`main::c::x`)" in out


@pytest.mark.parametrize("listed", [True, False])
def test_constants_are_read_from_the_first_state(validate: Run, listed: bool) -> None:
    more = {"params": ["most", "Node", "Unknown"]} if listed else {}

    def trace(most: int, last: int) -> dict[str, Any]:
        first = {"x": n(0), "most": n(most), "Node": {"#set": ["ann", "bob"]}, "Unknown": UNIT}
        return {
            **states({"x": 0}, *({"x": x} for x in range(1, last + 1)), **more),
            "states": [first, *({"x": x} for x in range(1, last + 1))],
        }

    assert validate(trace(3, 3))[0] == 0
    assert validate(trace(3, 4))[0] == 14
    code, out = validate(trace(5, 4))
    assert code == 1 and "`most` is 5 in the file, but 3 in the instance one" in out


@pytest.mark.parametrize(
    ("xs", "loop", "code"),
    [
        ((0, 1), 0, 14),
        ((0, 1), 1, 0),
        ((0, 1, 1, 1), 1, 0),
        ((0, 1, 1, 2), 0, 14),
        ((0, 1), 2, 1),
        ((0, 1, 3), 2, 14),
    ],
)
def test_a_loop_leads_back_by_a_step(
    validate: Run, xs: tuple[int, ...], loop: int, code: int
) -> None:
    assert validate(states(*({"x": x} for x in xs), loop=loop))[0] == code


def test_a_loop_of_steps(validate: Run) -> None:
    taken = [None, "ann", "bob", None]
    rows = [{"slot": {"tag": "Some", "value": p} if p else {"tag": "None"}} for p in taken]
    assert validate(states(*rows, loop=3))[0] == 0
    assert validate(states(*rows[:2], loop=0))[0] == 14


BYTES = {
    "a byte-order mark": (lambda t: b"\xef\xbb\xbf" + t.encode(), 0, "ACCEPT"),
    "UTF-16": (lambda t: t.encode("utf-16"), 0, "ACCEPT"),
    "UTF-16 without a mark": (lambda t: t.encode("utf-16-be"), 1, "--encoding"),
    "half of it": (lambda t: t[: len(t) // 2].encode(), 1, "truncated"),
    "another encoding": (lambda t: t.replace("vars", "värs").encode("latin-1"), 1, "is not UTF-8"),
    "NaN": (lambda t: t.replace("1", "NaN").encode(), 1, "is not JSON"),
    "too deep": (
        lambda t: t.replace("1", "[" * 50_000 + "]" * 50_000).encode(),
        1,
        "nested too deep",
    ),
    "nothing": (lambda t: b"", 1, "is not JSON"),
}


@pytest.mark.parametrize("case", BYTES)
def test_encodings_and_damaged_files(validate: Run, case: str) -> None:
    made, code, message = BYTES[case]
    outcome = validate(made(json.dumps(states({"x": 0}, {"x": 1}))))
    assert outcome[0] == code and message in outcome[1]


PRINTED = """TLC2 Version 2.15 of Day Month 20?? (rev: d5b5a7f)
Error: The behavior up to this point is:
State 1: <Initial predicate>
/\\ seats = (ann :> "red" @@ bob :> "red")
/\\ cells = <<0, 0>>
/\\ heap = << >>
/\\ x = 0
/\\ mark = none
/\\ seen = {}

State 2: <Inc line 5, col 3 to line 9, col 20 of module shelf>
/\\ seats = (ann :> "green" @@ bob :> "red")
/\\ cells = <<0, 1>>
/\\ heap = [green |-> 1]
/\\ x = 1
/\\ mark = [at |-> ann,
            n |-> 1]
/\\ seen = {<<1, TRUE>>}

4 states generated, 3 distinct states found, 0 states left on queue.
"""
LAST = """
State 3: <Inc line 5, col 3 to line 9, col 20 of module shelf>
/\\ x = 2
"""


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (PRINTED, 0),
        (PRINTED.replace("n |-> 1", "n |-> 2"), 14),
        (PRINTED.replace("(ann :> \"green\" @@ bob", "(ann :> \"green\" @@ eve"), 1),
        (PRINTED[: PRINTED.index("|-> 1]")], 1),
        (PRINTED + PRINTED, 1),
        (PRINTED + LAST, 14),  # only x has changed
        ("State 1: <Initial predicate>\nx = 0\n" + LAST.replace("/\\ ", "").replace("2", "1"), 0),
        ("State 1: <Initial predicate>\nx = 0\n" + LAST + "\nState 4: Stuttering\n", 14),
        ("State 1: <Initial predicate>\nx = 0\n\nState 2: Stuttering\n", 0),
        ((
            "1: <Initial predicate>\nx = 0\n\n2: <Inc line 5, col 3 of module shelf>\nx = 1\n\n"
            "1: Back to state\n"
        ), 14),
        ((
            "State 1: <Initial predicate>\nx = 0\n\nState 2: <Inc>\nx = 1\n\n"
            "Back to state 2: <Free line 5, col 1>\n"
        ), 0),
        ((
            "State 1: <Initial predicate>\nx = 0\n\nState 2: <Inc>\nx = 1\n\n"
            "Back to state 4: <Free line 5, col 1>\n"
        ), 1),
    ],
)  # fmt: skip
def test_what_tlc_prints(validate: Run, text: str, code: int) -> None:
    outcome = validate(text, "terminal.txt")
    assert outcome[0] == code
    assert code != 1 or re.search(r"terminal\.txt:\d+: |eve", outcome[1])


def test_an_invalid_value_has_a_line_number(validate: Run) -> None:
    assert (
        "terminal.txt:14: "
        in validate(PRINTED.replace("[green |-> 1]", "[green |-> ?]"), "terminal.txt")[1]
    )


STATES = [
    {"x": 0, "seen": [], "cells": [0, 0], "mark": "none"},
    {"x": 1, "seen": [[1, True]], "cells": [0, 1], "mark": {"at": "ann", "n": 1}},
]


def dumped(back: int | None) -> dict[str, Any]:
    """In the format of `-dumpTrace json`: numbered states and the edges between them."""
    rows = [[i, s] for i, s in enumerate(STATES, 1)]
    edges = [[rows[0], {"name": "Inc", "location": {"module": "shelf"}}, rows[1]]]
    if back is not None:
        edges.append([rows[1], {"name": "Free"}, rows[back - 1]])
    return {"action": edges, "state": rows}


@pytest.mark.parametrize(("back", "code"), [(None, 0), (2, 0), (1, 14)])
def test_what_tlc_dumps(validate: Run, back: int | None, code: int) -> None:
    assert validate(dumped(back), "trace.json")[0] == code
    assert (
        validate({"counterexample": dumped(back), "vars": list(STATES[0])}, "trace.json")[0] == code
    )


def test_what_tlc_dumps_in_tla(validate: Run) -> None:
    first = "[x |-> 0, cells |-> <<0, 0>>]"
    second = "[x |-> 1, cells |-> <<0, 1>>]"
    action = f'<<<<1, {first}>>, [name |-> "Inc"], <<2, {second}>>>>'
    found = f"[action |-> {{{action}}}, state |-> {{<<1, {first}>>, <<2, {second}>>}}]"
    text = f"---- MODULE t ----\nLOCAL INSTANCE TLC\n\nCounterExample == \n\t{found}\n\n===="
    assert validate(text, "t.tla")[0] == 0
    assert validate(text.replace("<<0, 1>>", "<<1, 1>>"), "t.tla")[0] == 14
    assert validate(f"<<\n{first},\n{second}\n>>", "toolbox.txt")[0] == 0


def test_written_traces_follow_the_format(cli: Any, tmp_path: Any) -> None:
    """Numbers and maps have one form, every variable has a type, and the spec's folder is not
    included.
    """
    (tmp_path / "shelf.spec").write_text(SPEC)
    assert (
        cli(
            "simulate", tmp_path / "shelf.spec", "--traces", "1", "-o", tmp_path / "w.itf.json"
        ).code
        == 0
    )
    text = (tmp_path / "w.itf.json").read_text()
    data = json.loads(text)
    assert str(tmp_path) not in text and data["#meta"]["source"] == "shelf.spec"
    assert data["#meta"]["varTypes"] == {
        "x": "Int",
        "slot": "Some(Str) | None(UNIT)",
        "mark": "Some({ at: Str, n: Int }) | None(UNIT)",
        "pair": "<<Str, Int>>",
        "seats": "Str -> Str",
        "cells": "Int -> Int",
        "log": "Seq(Int)",
        "seen": "Set(<<Int, Bool>>)",
        "heap": "Str -> Int",
    }

    def look(j: Any) -> None:
        assert isinstance(j, str | bool | list | dict)
        special = [k for k in j if k.startswith("#")] if isinstance(j, dict) else []
        assert not special or (len(j) == 1 and special[0] in ("#bigint", "#map", "#set", "#tup"))
        for x in j.values() if isinstance(j, dict) else j if isinstance(j, list) else ():
            look(x)

    for state in data["states"]:
        assert state.keys() == {"#meta", *data["vars"]}
        look({k: v for k, v in state.items() if k != "#meta"})


def test_a_sequence_with_an_item_that_is_no_state(tmp_path: Path) -> None:
    (tmp_path / "trace.tla").write_text("<<[x |-> 0], 3>>")
    with pytest.raises(spectrace.UsageError, match="is not a trace of TLC"):
        spectrace.show(tmp_path / "trace.tla")


def test_odd_metadata_and_huge_numbers_are_no_crash(tmp_path: Path) -> None:
    (tmp_path / "a.json").write_text('{"states": [{"x": 1}, {"#meta": {"sent": 3}, "x": 2}]}')
    assert spectrace.show(tmp_path / "a.json").data()["states"][1]["sent"] == []
    (tmp_path / "b.txt").write_text("State 1: <Init>\n/\\ x = " + "9" * 5000)
    with pytest.raises(spectrace.UsageError, match="too many digits"):
        spectrace.show(tmp_path / "b.txt")


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("name", "verdict", "listed"),
    [
        *((name, "accept", []) for name in ("Inc", "inc", "main::INC")),
        *((name, "reject", []) for name in ("Free", "free", "main::FREE")),
        ("step", "accept", ["step"]),
    ],
)
def test_the_name_of_an_action_is_used_or_listed(
    name: str, verdict: str, listed: list[str], tmp_path: Path
) -> None:
    rows = {"x": 0, "mbt::actionTaken": "init"}, {"x": 1, "mbt::actionTaken": name}
    (trace := tmp_path / "t.itf.json").write_text(json.dumps(states(*rows)))
    result = spectrace.validate(SPEC, trace)
    assert result.verdict == verdict
    assert [x.subject for x in result.not_checked if x.kind == "action"] == listed


def test_a_record_with_a_tag_is_shown_as_a_record(cli: Any, tmp_path: Path) -> None:
    rows = [{"page": {"tag": tag, "size": n(size)}} for tag, size in [("a", 1), ("a", 2)]]
    rows += [{"page": {"#set": [{"tag": n(7), "value": n(8)}]}}]
    (trace := tmp_path / "t.itf.json").write_text(json.dumps(states(*rows)))
    shown = cli("show", trace).out
    assert "page.size: 1 → 2" in shown and "{tag: 7, value: 8}" in shown
