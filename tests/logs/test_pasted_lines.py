"""Renamed fields are gaps, noise is none, and a line that we print hides no later bug."""

import json
import re
from itertools import takewhile
from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.verdict
SPEC = """protocol shelf
sort Book
var lent: set[Book] = {}
var count: 0..9 = 0
action Lend(book: Book)
    require book not in lent
    lent += {book}
    count += 1
action Return(book: Book)
    require book in lent
    lent -= {book}
    count -= 1
action Dust
    pass
"""
BINDING = """[sizes]
Book = ["emma", "ulysses"]
[names]
book = "Book = book"
[after]
count = "count"
[[event]]
when = "ev == 'Lend'"
do = "Lend"
[[event]]
when = "ev == 'Return'"
do = "Return"
[[event]]
when = "ev == 'Dust'"
do = "Dust"
"""
MODULE = r"""---- MODULE Shelf ----
EXTENDS Integers
VARIABLES lent, count
Init == lent = {} /\ count = 0
Lend(book) == book \notin lent /\ lent' = lent \cup {book} /\ count' = count + 1
Return(book) == book \in lent /\ lent' = lent \ {book} /\ count' = count - 1
Dust == UNCHANGED <<lent, count>>
Next == Dust \/ \E book \in {"emma", "ulysses"} : Lend(book) \/ Return(book)
====
"""
LENT = {"ev": "Lend", "book": "emma", "count": 1, "pid": 7, "level": "info"}
BACK = {"ev": "Return", "pid": 7, "level": "info"}
LANGUAGES = pytest.mark.parametrize(
    ("spec", "binding"), [("shelf.spec", BINDING), ("Shelf.tla", "")], ids=["spec", "tla"]
)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("shelf.spec").write_text(SPEC)
    Path("Shelf.tla").write_text(MODULE)
    Path("Shelf.cfg").write_text("INIT Init NEXT Next")


def write(name, lines):
    Path(name).write_text("".join(json.dumps(line) + "\n" for line in lines))


def validate(lines, binding=BINDING, spec="shelf.spec", more=()):
    write("log", lines)
    Path("b.toml").write_text(binding)
    return spectrace.validate(spec, ["log", *more], "b.toml" if binding else None)


def find_fix(result):
    """The indented lines below the first lead-in of the report's end."""
    lead_in, *lines = result.format_declarations()
    assert not lead_in.startswith("exit code")
    return "".join(f"{line[2:]}\n" for line in takewhile(lambda x: x.startswith("  "), lines))


def find_declaration(result):
    return re.search(r"not_checked = .*", "\n".join(result.format_not_checked(False)))[0] + "\n"


@LANGUAGES
@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ({"title": "emma", "count": 0}, {"title": "ulysses"}),
        ({"book": "emma", "left": 0}, {"left": 5}),
        ({"title": "emma", "left": 0}, {"left": 5}),
        ({"item": {"id": "emma"}, "count": 0}, {"item": {"id": "ulysses"}}),
    ],
)
def test_the_printed_line_reads_a_renamed_field(spec, binding, right, wrong):
    result = validate([LENT, BACK | right], binding, spec)
    assert result.exit == 20
    binding += find_fix(result)
    assert validate([LENT, BACK | right], binding, spec).exit == 0
    assert validate([LENT, BACK | right | wrong], binding, spec).exit == 14


@LANGUAGES
@pytest.mark.parametrize(
    "line",
    [
        BACK,
        BACK | {"book": "emma", "note": "late"},
        BACK | {"count": 0, "took": 0.5},
        {"ev": "Dust", "ms": 3},
    ],
)
def test_a_field_that_is_only_absent_is_no_gap(spec, binding, line):
    assert validate([LENT, line], binding, spec).exit == 0


def test_a_field_that_every_line_has_renamed():
    lines = [{"ev": "Lend", "title": "emma", "level": "info", "count": 1}]
    result = validate(lines, BINDING + '[fields]\nkind = "ev"\n')
    assert (result.exit, find_fix(result)) == (20, 'book = "get(book, title)"\n')
    result = validate([{"ev": "Lend", "book": "emma", "a": 1, "b": 1}])
    assert (result.exit, [x.fix for x in result.gaps]) == (20, [None])


def test_a_renamed_argument_of_a_call_and_a_renamed_list():
    binding = BINDING.replace('do = "Return"', 'do = "Return(book = book)"')
    assert validate([LENT, BACK | {"title": "emma"}], binding).exit == 20
    binding = BINDING.replace('count = "count"', 'lent = "lent"')
    lines = [
        {"ev": "Lend", "book": "emma", "lent": ["emma"]},
        {"ev": "Return", "book": "emma", "out": ["emma"]},
    ]
    result = validate(lines, binding)
    assert (result.exit, validate(lines, binding + find_fix(result)).exit) == (20, 14)


def test_an_argument_that_is_left_open_on_purpose():
    binding = BINDING.replace('do = "Return"', 'do = "Return(book = missing)"')
    assert validate([LENT, BACK | {"title": "emma", "count": 0}], binding).exit == 0


def test_one_of_several_fields_must_be_chosen_or_declared():
    lines = [LENT, BACK | {"book": "emma", "left": 0, "fee": 2}]
    result = validate(lines)
    assert result.exit == 20
    assert validate(lines, find_declaration(result) + BINDING).exit == 0


@pytest.mark.parametrize("more", ["", 'do = ""\n', "do = []\n", "observe = false\n"])
def test_a_rule_for_noise(more):
    binding = BINDING + f"[[event]]\nwhen = \"ev == 'ping'\"\n{more}"
    assert validate([LENT, {"ev": "ping", "uptime": 3}], binding).exit == 0
    assert validate([{"ev": "ping"}], binding).exit == 20


def test_a_rule_for_noise_that_may_hide_something():
    rest = "[[event]]\nwhen = 'true'\n"
    assert validate([LENT, {"ev": "Returned", "book": "ulysses"}], BINDING + rest).exit == 20
    lines = [LENT, BACK | {"book": "emma"}, {"ev": "Dust"}]
    assert validate([*lines, {"ev": "ping"}], BINDING + rest).exit == 0
    assert validate([*lines, {"ev": "stock", "book_count": 4}], BINDING + rest).exit == 20


def test_an_empty_rotated_log():
    write("empty", [])
    assert validate([LENT], more=["empty"]).exit == 0
    with pytest.raises(spectrace.UsageError):
        validate([], more=["empty"])


def test_a_declared_skipped_comparison_covers_only_its_lines():
    lines = [LENT, BACK | {"book": None, "count": 0}]
    result = validate(lines)
    binding = find_declaration(result) + BINDING
    assert (result.exit, validate(lines, binding).exit) == (20, 0)
    assert validate([*lines, LENT | {"book": None}], binding).exit == 20


RULES = """line = '^(?P<level>[A-Z]+) (?P<text>.*)$'
[[event]]
match = { text = 'lent (?P<n>\\d+)$' }
give = { ev = "'Lend'", count = "int(n)" }
[[event]]
match = { text = 'ping' }
"""


def extract(text, declared="", **more):
    Path("r.toml").write_text(declared + RULES)
    for name, content in {"a": text, **more}.items():
        Path(name).write_text(content)
    return spectrace.extract("r.toml", ["a", *more], output="log")


@pytest.mark.parametrize(
    ("seen", "later"), [("  raise lent 1", "info: lent 2"), ("INFO lent -1", "INFO lent -2")]
)
def test_a_declaration_of_extract_covers_only_what_was_seen(seen, later):
    text = f"INFO lent 1\nTraceback:\n{seen}\n"
    result = extract(text)
    assert result.exit == 20
    assert "a:3" in result.gaps[0].reason
    Path("b.toml").write_text(BINDING)
    validated = spectrace.validate("shelf.spec", "log", "b.toml")
    Path("b.toml").write_text(find_declaration(validated) + BINDING)
    assert (validated.exit, spectrace.validate("shelf.spec", "log", "b.toml").exit) == (20, 0)
    assert extract(text, find_declaration(result)).exit == 0
    assert extract(f"{text}{later}\n", find_declaration(result)).exit == 20
    extract(f"{text}{later}\n")
    assert spectrace.validate("shelf.spec", "log", "b.toml").exit == 20


@pytest.mark.parametrize(("other", "code"), [("", 0), ("INFO ping\n", 0), ("INFO loaned 2\n", 20)])
def test_a_text_log_without_events(other, code):
    assert extract("INFO lent 1\n", b=other).exit == code


def test_a_declaration_of_a_history_covers_only_what_was_seen():
    lines = [
        {"op": "write", "value": 1, "start": 0, "end": 1},
        {"op": "read", "result": 1, "start": 2, "end": 3},
    ]
    write("h", [*lines, {"note": "restart"}])
    (gap,) = spectrace.linearizable("h").gaps
    assert spectrace.linearizable("h", not_checked=[gap.declaration]).exit == 0
    write("h", [*lines, {"note": "restart"}, {"note": "read 5"}])
    assert spectrace.linearizable("h", not_checked=[gap.declaration]).exit == 20
