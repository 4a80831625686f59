"""What cannot be read or compared is never a silent ACCEPT."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.logs.events.expressions import MISSING, FieldCompiler

pytestmark = pytest.mark.verdict
SPEC = """protocol shop
sort Cart
enum Stage = open, full
var size: map Cart -> 0..40 = {c: 0 for c in Cart}
var stage: map Cart -> Stage = {c: open for c in Cart}
action Add(c: Cart, n: 1..3)
    size[c] += n
    stage[c] := full if size[c] > 2 else open
"""
BINDING = """sizes = { Cart = { from = "cart" } }
names = { c = "Cart = cart" }
fields = { last = "index + 1" }
event = [{ do = "Add", args = { n = "request.n" } }]
[after]
"size[c]" = "post.size"
"size[c] + 0" = "last"
"size[c] * 2" = "sum(x.n for x in items) * 2"
"size[c] * 1" = "len(split(path, '/')) - 1"
"size[c] - 0" = "by_shard[shard][-1]"
"size[c] > 2" = "is_full"
"stage[c]" = "json(body).stage"
[values.Stage]
F = "full"
[values.bool]
Y = true
N = "false"
"""
OTHER_VALUES = [None, 37, -1, 2.5, "37", "other", "", [], [None], [[37]]]


@pytest.fixture(autouse=True)
def in_a_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(lines: list[Any], name: str = "log") -> str:
    Path(name).write_text("".join(json.dumps(line) + "\n" for line in lines))
    return name


def validate(logs: Any, binding: str = BINDING, spec: str = SPEC, **options: Any) -> Any:
    Path("s.spec").write_text(spec)
    Path("b.toml").write_text(binding)
    return spectrace.validate("s.spec", logs, "b.toml", **options)


def draw_log(rng: random.Random) -> list[dict[str, Any]]:
    lines = []
    items: list[dict[str, int]] = []
    for _ in range(3):
        items = [*items, {"n": rng.randint(1, 3)}]
        size = sum(item["n"] for item in items)
        lines.append({
            "cart": "a", "shard": 1, "request": items[-1], "post": {"size": size},
            "index": size - 1, "items": items, "path": "/" * size, "by_shard": {"1": [size]},
            "is_full": "NY"[size > 2], "body": json.dumps({"stage": "F" if size > 2 else "open"}),
        })  # fmt: skip
    return lines


def list_changes(value: Any) -> Iterator[Any]:
    """The value with itself or one part, at any depth, replaced."""
    yield from (other for other in OTHER_VALUES if other != value)
    if isinstance(value, dict):
        yield from ({**value, k: x} for k in value for x in list_changes(value[k]))
    elif isinstance(value, list):
        for i, item in enumerate(value):
            yield from ([*value[:i], x, *value[i + 1 :]] for x in list_changes(item))


@pytest.mark.slow
@pytest.mark.parametrize("per", [None, "Cart"])
@pytest.mark.parametrize("seed", [0, 1])
def test_a_changed_field_of_a_log_is_noticed(seed: int, per: str | None) -> None:
    rng = random.Random(seed)
    lines = draw_log(rng)
    original = validate(write(lines), per=per).data()
    assert (original["verdict"], original["warnings"]) == ("accept", [])
    changes = [
        (at, {**line, name: value})
        for at, line in enumerate(lines)
        for name in list(line)[2:]
        for value in list_changes(line[name])
    ]
    for at, line in rng.sample(changes, 200 if seed else 40):
        try:
            result = validate(write([*lines[:at], line, *lines[at + 1 :]]), per=per).data()
        except UsageError as error:
            assert str(error).startswith(f"log:{at + 1}: "), line
        else:
            assert result["verdict"] == "reject" or result["warnings"], line


@pytest.mark.parametrize("section", ["[order]\nby = 'time'", "[group]\nby = 'ts'"])
def test_the_error_has_its_line_although_others_were_read_ahead(section: str) -> None:
    lines = [{**line, "ts": n} for n, line in enumerate(draw_log(random.Random(0)))]
    lines[1]["index"] = "9"
    logs = [write(lines, "one"), write([{"ts": 9}], "two")]
    with pytest.raises(UsageError, match=r'^one:2: b.toml:3: `index . 1` .* `index` is "9"'):
        validate(logs, BINDING + section)


LINE = {"nine": "9", "ten": "10", "n": 9, "nothing": None, "by_id": {"9": "x"}}


@pytest.mark.parametrize(
    "text",
    ["nine * 2", "nine + ten", "nine < ten", "'1' < nine < ten", "max(nine, ten)", "nine > 1",
     "sorted([nine, ten])", "len(nothing)", "1 in nothing", "n // 0", "get(len(nothing), 0)"],
)  # fmt: skip
def test_expressions_that_fail(text: str) -> None:
    with pytest.raises(UsageError, match="fails where"):
        FieldCompiler().read(text)(LINE)


@pytest.mark.parametrize(
    "text",
    ["nine == 9", "n == '9'", "n in by_id", "nine in [9]", "by_id[n] == 'x'", "matches(n, '9')",
     "str(n) + ten == '910'", "get(len(absent), 3) == 3", "not has(absent + 1)", "1 < n < 10"],
)  # fmt: skip
def test_expressions_that_hold(text: str) -> None:
    assert FieldCompiler().read(text)(LINE) is True


@pytest.mark.parametrize(
    "text",
    ["x + 1", "'a' + x", "[1] * x", "-x", "abs(x)", "str(x)", "'%s' % x", "int(x)", "float(x)",
     "x[1:]", "nine[x:]", "x in nine", "{**x}", "[y for y in x]", "sum([x])", "max(x)", "any(x)",
     "zip(x, x)", "keys(x)", "split(x, ',')", "json(x)", "by_id[x]", "get(nothing.a, missing)",
     "[a for a, b in [x]]"],
)  # fmt: skip
def test_what_is_computed_from_an_absent_field_is_missing(text: str) -> None:
    assert FieldCompiler().read_value(text)(LINE) is MISSING


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('"full"', '"Full"', 'b.toml:14: .*"Full" is not of type Stage'),
        ('"false"', '"no"', '"no" is not of type bool'),
        ("values.Stage", "values.Stag", "b.toml:13: .*no such enum"),
        ("[after]", "[[agree]]\nof = 'cart'\n[after]", "needs both"),
    ],
)
def test_mistakes_in_a_binding(old: str, new: str, message: str) -> None:
    with pytest.raises(UsageError, match=message):
        validate(write([{"cart": "a"}]), BINDING.replace(old, new))


@pytest.mark.parametrize(
    ("kind", "value", "plain"),
    [("bool?", "none", None), ("set[0..1]", "{0, 1}", [0, 1]), ("(0..1, 0..1)", "(0, 1)", [0, 1])],
)
def test_a_map_from_zero_as_pairs_or_values(kind: str, value: str, plain: Any) -> None:
    spec = f"protocol p\nvar m: map 0..1 -> {kind} = {{i: {value} for i in 0..1}}\n"
    log = write([{"m": [[1, plain], [0, plain]]}, {"m": [plain, plain]}])
    result = validate(log, "event = [{ after = { m = 'm' } }]", spec + "action A\n    m := m\n")
    assert result.verdict == "accept"


STEPS = "protocol p\nvar n: 0..9 = 0\naction Up(by: 1..2)\n    n += by\n"
UP = """[[event]]
when = "ev == 'up'"
do = "Up"
args = { by = "amount" }
after = { n = "new_total" }
"""
ONE, OTHER = "1.000000000000000001", "1.000000000000000002"


def test_a_log_keeps_all_digits() -> None:
    Path("log").write_text(f'{{"ev": "up", "ts": 1, "new_total": {ONE}}}\n')
    with pytest.raises(UsageError, match=f"{ONE} is not of type"):
        validate("log", UP, STEPS)
    Path("rules.toml").write_text("[[event]]\ngive = { n = '[new_total]' }")
    assert ONE in spectrace.extract("rules.toml", "log").text


@pytest.mark.parametrize(
    "time", ["1700000000.00000000N", '"170000000000000000N"', '"2026-03-04T10:00:01.00000000NZ"']
)
def test_nanoseconds_order_events(time: str) -> None:
    for times, verdict in [("12", "accept"), ("21", "reject")]:
        for n, digit in enumerate(times, 1):
            ts = time.replace("N", digit)
            fields = f'"ev": "up", "node": {n}, "new_total": {n}, "ts": {ts}, "end": {ts}'
            Path(str(n)).write_text(f"{{{fields}}}\n")
        order = "[order]\nby = 'time'\nuntil = 'end'"
        assert validate(["1", "2"], UP + order, STEPS).verdict == verdict
    assert (
        run(["validate", "s.spec", "1", "2", "--binding=b.toml", "--json", "--html=x.html"]) == 14
    )


@pytest.mark.parametrize("per_line", ["up ,1,{}", "\tup,1 , {}"])
def test_a_table_with_capitals_and_padding(per_line: str) -> None:
    for total, verdict in [(3, "reject"), (2, "accept")]:
        Path("log").write_text(
            "\n".join(["EV,Amount,New Total", *map(per_line.format, [1, total])])
        )
        result = validate("log", UP, STEPS).data()
        assert (result["verdict"], result["warnings"]) == (verdict, [])
    assert "new_total" in str(spectrace.mutate("s.spec", "log", "b.toml", jobs=1).data())


def test_a_misspelt_argument_gets_a_warning() -> None:
    result = validate(write([{"ev": "up", "amuont": 2, "new_total": 1}]), UP, STEPS).data()
    assert result["warnings"] == ["`amuont` in the log is not read; the binding has `amount`"]


@pytest.mark.parametrize("value", [None, [], {"x": 1}, "nobody"])
@pytest.mark.parametrize("field", ["send", "msg", "id", "to", "got", "got_id", "source"])
def test_a_changed_part_of_a_message_is_noticed(tmp_path: Path, field: str, value: Any) -> None:
    binding = tmp_path / "binding.toml"
    binding.write_text("""
        sizes = { Acceptor = ["a", "b", "c"], Value = 1, proposers = 1 }
        send = { each = "send", as = "m", message = "m.msg", id = "m.id", to = "m.to" }
        receive = { when = "has(got)", message = "got", id = "got_id", from = "source" }
        event = [
            { when = "has(got)", do = "receive(self = 'a')" },
            { when = "true", do = "Begin" },
        ]
    """)
    message = {"type": "Prepare", "bal": 0}
    sent = {"msg": message, "id": 1, "to": "a"}
    lines: list[Any] = [{"send": [sent]}, {"got": message, "got_id": 1, "source": 0}]

    def is_silently_accepted() -> bool:
        log = tmp_path / "log.ndjson"
        log.write_text("\n".join(map(json.dumps, lines)))
        result = spectrace.validate("paxos", log, binding).data()
        return result["verdict"] == "accept" and not any(
            "is not compared" in warning for warning in result["warnings"]
        )

    assert is_silently_accepted()
    next(part for part in (sent, *lines) if field in part)[field] = value
    assert not is_silently_accepted()
