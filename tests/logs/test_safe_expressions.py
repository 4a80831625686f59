"""Expressions over fields are untrusted: they can only read a line, and their time and memory are
limited.
"""

from __future__ import annotations

import ast
import random
import re
import sys
from pathlib import Path
from typing import Any

import pytest

from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.logs.events import functions, regex
from spectrace.logs.events.compiler import FieldDefinitions, Formula, parse_expression
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Round
from spectrace.logs.events.regex import limit_search_time

LINE: dict[str, Any] = {
    "ev": "go",
    "text": "a" * 60 + "!",
    "n": 7,
    "xs": list(range(1000)),
    "deep": {"er": [1, {"est": 2}]},
}
OPEN = "open('MARKER', 'w').write('x')"
OBJECTS = "().__class__.__base__.__subclasses__()"
IMPORT = f"[c for c in {OBJECTS} if c.__name__ == 'catch_warnings'][0]()._module.__builtins__"

# Known escapes from restricted evaluators of Python.
ESCAPES = [
    OPEN,
    f"__import__('os').system('touch MARKER') or {OPEN}",
    f"{IMPORT}['open']('MARKER', 'w').write('x')",
    # targets of comprehensions
    f"[0 for x in [[0]] for x[{IMPORT}['open']('MARKER', 'w').write('x') * 0] in [1]]",
    f"[0 for x.y[{OPEN}] in [1]]",
    f"{{0 for (a, [b, x[{OPEN}]]) in [[1, [2, 3]]]}}",
    f"{{0: 0 for *x[{OPEN}], a in [[1]]}}",
    "[_get for _get in [len]]",
    "[_line for _line.__class__ in [1]]",
    "[len(0) for len in [open]]",
    # other bindings, and deferred code
    f"(x := {OPEN})",
    f"[y := 1, {OPEN}]",
    f"(lambda: {OPEN})()",
    f"(lambda x={OPEN}: x)()",
    f"sorted(xs, key=lambda x: {OPEN})",
    "[x async for x in xs]",
    "(yield 1)",
    "await xs",
    # format strings that read attributes
    f"f'{{{OPEN}}}'",
    "f'{xs.__class__}'",
    "'{0.__class__.__base__}'.format(xs)",
    "'{0.__class__}'.format_map(xs)",
    "str.format('{0.__class__}', xs)",
    # frames and globals of the available functions
    "(x for x in xs).gi_frame.f_back.f_globals",
    "(x for x in xs).gi_frame.f_builtins['open']('MARKER', 'w')",
    "len.__self__.open('MARKER', 'w')",
    "get.__globals__",
    "_get.__globals__['__builtins__']",
    "_named.__func__.__globals__",
    "_effort.functions",
    "any.__self__",
    "matches.__wrapped__",
    "[].append.__self__.__class__",
    # names that Python normalizes (NFKC)
    "x.__ｃlass__.__base__",
    "ｏpen('MARKER', 'w')",
    "__ｉmport__('os')",
    # keywords, injection into the surrounding text, and other syntax
    f"1) or ({OPEN}",
    f"1\n{OPEN}",
    f"1; {OPEN}",
    f"class.__base__({OPEN})",
    "import·('os')",
    "{**xs.__class__.__dict__}",
    "[*xs.__class__.__mro__]",
    "len(*[xs.__class__])",
    "xs @ xs",
    "print(1, file=2)",
    "b'x'.__class__",
    "....__class__",
    "1j.real",
    "xs.__class__",
    "''.__doc__",
    "(1).__class__.__base__.__subclasses__",
    "xs['__class__']['__base__']",
    "_.__class__",
    "missing.__class__",
    "missing.__init__.__globals__",
]


def is_json_like(x: Any, depth: int = 0) -> bool:
    """Does it consist only of plain data?"""
    if isinstance(x, list | tuple | set):
        return all(is_json_like(y, depth + 1) for y in x)
    if isinstance(x, dict):
        return all(is_json_like(k) and is_json_like(v) for k, v in x.items())
    return x is MISSING or x is None or type(x) in (str, int, float, bool)


@pytest.mark.parametrize("text", ESCAPES)
def test_known_escapes_are_harmless(
    text: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    try:
        actual = FieldCompiler({"other": "xs[0]"}).read(text)(dict(LINE))
    except UsageError:
        actual = None
    assert is_json_like(actual), actual
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    "part",
    [
        "ignore = [TEXT]",
        "[fields]\ny = TEXT",
        "[sizes]\nRM = { from = TEXT }",
        "[order]\nnode = TEXT",
    ],
)
def test_a_binding_runs_nothing(
    part: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    marker = tmp_path / "marker"
    text = f"[0 for x in [[0]] for x[{IMPORT}['open']('{marker}', 'w').write('x') * 0] in [1]]"
    parts = {"RM": "[sizes]\nRM = 3\n"} if "RM" not in part else {}
    top = part.replace("TEXT", f'"{text}"')
    (tmp_path / "binding.toml").write_text(
        f"{top}\n{parts.get('RM', '')}[[event]]\nwhen = 'true'\n"
    )
    (tmp_path / "log.ndjson").write_text('{"ev": "go"}\n')
    assert run(["validate", "two_phase_commit", str(tmp_path / "log.ndjson")]) == 1
    stderr = capsys.readouterr().err
    at = next(i for i, line in enumerate(top.splitlines(), 1) if "0 for" in line)
    assert (
        f"binding.toml:{at}: " in stderr and "is not allowed in an expression over fields" in stderr
    )
    assert not marker.exists()


class RandomExpressions:
    """Generates Python expressions of every kind."""

    def __init__(self, seed: int) -> None:
        self.r = random.Random(seed)

    def name(self) -> str:
        return self.r.choice(
            [
                "x",
                "ev",
                "xs",
                "len",
                "_get",
                "_line",
                "_each",
                "__class__",
                "v1",
                "missing",
                "null",
                "any",
                "_",
            ]
        )

    def expr(self, depth: int) -> ast.expr:
        r = self.r

        def sub() -> ast.expr:
            return self.expr(depth - 1)

        if depth == 0:
            return r.choice(
                [
                    ast.Name(self.name(), ast.Load()),
                    ast.Constant(r.choice([1, "a", None, b"b", 2.5, ..., 1j, True])),
                ]
            )
        loop = lambda: ast.comprehension(self.target(depth - 1), sub(), [sub()] * r.randrange(2), 0)  # noqa: E731
        return r.choice([
            lambda: ast.Attribute(sub(), self.name(), ast.Load()),
            lambda: ast.Subscript(sub(), r.choice([sub(), ast.Slice(sub(), None, None)]), ast.Load()),
            lambda: ast.Call(r.choice([ast.Name(self.name(), ast.Load()), sub()]), [sub()], []),
            lambda: ast.Call(ast.Name("sorted", ast.Load()), [sub()], [ast.keyword(self.name(), sub())] * r.randrange(2)),
            lambda: ast.BinOp(sub(), r.choice([ast.Add, ast.Mult, ast.Pow, ast.Mod, ast.LShift, ast.MatMult])(), sub()),
            lambda: ast.BoolOp(ast.Or(), [sub(), sub()]),
            lambda: ast.UnaryOp(r.choice([ast.Not, ast.Invert, ast.USub])(), sub()),
            lambda: ast.Compare(sub(), [r.choice([ast.In, ast.NotIn, ast.Is, ast.Lt])()], [sub()]),
            lambda: ast.IfExp(sub(), sub(), sub()),
            lambda: ast.NamedExpr(ast.Name(self.name(), ast.Store()), sub()),
            lambda: ast.Lambda(ast.arguments([], [ast.arg(self.name())], None, [], [], None, [sub()]), sub()),
            lambda: ast.JoinedStr([ast.FormattedValue(sub(), -1, None)]),
            lambda: r.choice([ast.List, ast.Tuple])([r.choice([sub(), ast.Starred(sub(), ast.Load())])], ast.Load()),
            lambda: ast.Dict([r.choice([None, sub()])], [sub()]),
            lambda: r.choice([ast.ListComp, ast.SetComp, ast.GeneratorExp])(sub(), [loop() for _ in range(r.randint(1, 2))]),
            lambda: ast.DictComp(sub(), sub(), [loop()]),
        ])()  # fmt: skip

    def target(self, depth: int) -> ast.expr:
        plain = ast.Name(self.name(), ast.Store())
        if depth <= 0 or self.r.random() < 0.6:
            return plain
        return self.r.choice([
            ast.Tuple([plain, self.target(depth - 1)], ast.Store()),
            ast.Subscript(self.expr(depth - 1), self.expr(depth - 1), ast.Store()),
            ast.Attribute(self.expr(depth - 1), self.name(), ast.Store()),
            ast.Tuple([ast.Starred(plain, ast.Store()), ast.Name("y", ast.Store())], ast.Store()),
        ])  # fmt: skip


@pytest.mark.slow
def test_generated_code_uses_only_known_names() -> None:
    """The generated code has no attribute access and no name from the text."""
    reader = FieldCompiler()
    ours = re.compile(r"v\d+")
    taken = 0
    for seed in range(2000):
        text = ast.unparse(
            ast.fix_missing_locations(
                RandomExpressions(seed).expr(random.Random(seed).randrange(1, 4))
            )
        )
        try:
            body = Formula(
                text, parse_expression(text), FieldDefinitions({}), reader.budget.functions
            ).body
        except UsageError:
            continue
        taken += 1
        for node in ast.walk(body):
            assert not isinstance(
                node, ast.Attribute | ast.Lambda | ast.NamedExpr | ast.JoinedStr | ast.Pow
            ), text
            assert (
                not isinstance(node, ast.Name)
                or node.id in reader.namespace
                or node.id == "_line"
                or ours.fullmatch(node.id)
            ), text
        assert is_json_like(reader.read_leniently(text)(dict(LINE))), text
    assert taken > 300


COSTLY = [
    "9 ** 9 ** 9 ** 9",
    "1 << 10000000000",
    "[0] * 10000000000",
    "10000000000 * 'x'",
    "'x' * n * 1000000000 * 1000000000",
    "'%1000000000d' % n",
    "'%.1000000000f' % n",
    "'%*d' % (1000000000, n)",
    "[0 for a in xs for b in xs for c in xs for d in xs]",
    "len([a for a in xs for b in xs for c in xs if a in xs])",
    "[xs + xs for a in xs for b in xs]",
    "[xs[0:] for a in xs for b in xs]",
    "[str(xs) for a in xs for b in xs]",
    "[sorted(xs) for a in xs for b in xs]",
    "max(a for a in xs for b in xs for c in xs)",
    "[{**{a: 1 for a in xs}} for b in xs for c in xs]",
]


@pytest.mark.parametrize("text", COSTLY)
def test_costly_expressions_are_stopped(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(functions, "MAX_ITEMS", 1_000_000)
    with pytest.raises(UsageError, match=r"is too costly on this line|is not allowed"):
        FieldCompiler().read(text)(dict(LINE))


@pytest.mark.slow
def test_exponential_named_fields_are_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(functions, "MAX_ITEMS", 1_000_000)
    for first, op in (("xs", "+"), ("n", "*"), ("text", "+")):
        fields = {"f0": first} | {f"f{i}": f"f{i - 1} {op} f{i - 1}" for i in range(1, 60)}
        with pytest.raises(UsageError, match="too"):
            FieldCompiler(fields).read("f59")(dict(LINE))
    by_round = {"f0": "i"} | {f"f{i}": f"f{i - 1} - f{i - 1}" for i in range(1, 60)}
    with pytest.raises(UsageError, match="too"):
        FieldCompiler(by_round).read("f59 == 0")(Round(dict(LINE), 1))


@pytest.mark.parametrize(
    "text",
    ["(" * 5000, "not " * 4000 + "n", "-" * 19_000 + "1", "n" + ".a" * 5000, "n" + "[0]" * 5000,
     "[" * 90 + "]" * 90 + "+ " * 300 + "1", "1" + " + n" * 4000, "x" * 1_000_000, "0 if n else " * 1000 + "1", "'" * 9999],
)  # fmt: skip
def test_nested_too_deep(text: str) -> None:
    with pytest.raises(UsageError) as why:
        FieldCompiler().read(text)(dict(LINE))
    assert len(why.value.text) < 600


def test_a_slow_regular_expression_is_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(regex, "TIMER_SECONDS", 0.025)
    monkeypatch.setattr(regex, "SEARCH_SECONDS", 0.05)
    with (
        limit_search_time(),
        pytest.raises(UsageError, match=r"the regular expression `\(a\+\)\+b` takes too long"),
    ):
        FieldCompiler().read("matches(text, '(a+)+b')")(dict(LINE))


@pytest.mark.parametrize(
    "pattern", ["(", "a{99999999999}", "(" * 3000 + ")" * 3000, "*", "(?P<a>x)(?P<a>y)"]
)
def test_an_invalid_regular_expression(pattern: str, request: pytest.FixtureRequest) -> None:
    limit = sys.getrecursionlimit()
    request.addfinalizer(lambda: sys.setrecursionlimit(limit))
    sys.setrecursionlimit(1000)  # other tests raise it, and then the deep pattern is valid
    with pytest.raises(UsageError, match="regular expression"):
        FieldCompiler().read(f"matches(text, '{pattern}')")
    with pytest.raises(UsageError, match="fails where"):
        FieldCompiler().read("matches(text, pattern)")({"text": "a", "pattern": pattern})


# ── values of valid expressions ──


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("deep.er[1].est", 2),
        ("deep.er[-1]['est'] + 1", 3),
        ("_['deep']['er'][0]", 1),
        ("[x for x in xs if x < 3]", [0, 1, 2]),
        ("{k: v for k, v in enumerate(xs[:2])}", {0: 0, 1: 1}),
        ("[b for a, *b in [[1, 2, 3]]]", [[2, 3]]),
        ("any(x == 3 for x in xs) and all(x >= 0 for x in xs)", True),
        ("[y for x in [[1, 2], [3]] for y in x if y != 2]", [1, 3]),
        ("[[x for x in y] for y in [[1], [2]]]", [[1], [2]]),
        ("[n for n in xs[:2]] + [n]", [0, 1, 7]),
        ("sum([[1], [2]], [])", [1, 2]),
        ("sum(x for x in xs[:4])", 6),
        ("n % 4 + 10 // 3 * 2", 9),
        ("'%03d' % n", "007"),
        ("n if ev == 'go' else missing", 7),
        ("ev in ['go', 'stop'] and n not in xs[:5]", True),
        ("min(xs) - max(xs[:3])", -2),
        ("int('1f', 16)", 31),
        ("n / 2", 3.5),
        ("matches(ev, '^\\w+$')", True),
        ("nothing.at.all", MISSING),
        ("len(nothing)", MISSING),
        ("nothing == 1 or nothing != 1", True),
        ("get(nothing, 3) if not has(nothing) else 4", 3),
    ],
)
def test_values(text: str, value: Any) -> None:
    actual = FieldCompiler().read(text)(dict(LINE))
    assert actual is MISSING if value is MISSING else actual == value


def test_fields_named_like_python_keywords() -> None:
    line = {
        "try": 1,
        "class": {"from": [2, {"in": 3}]},
        "None": 4,
        "in": 5,
        "async": 6,
        "lambda": "try",
    }
    for text, value in {
        "try": 1, "class.from[0] + try": 3, "class.from[1].in": 3, "_['in']": 5, "_.None": 4, "async - 1": 5,
        "lambda == 'try'": True,
        "[try for try in [7, 8]]": [7, 8], "'class try'": "class try", "1 if try else 2": 1, "_.in": 5,
    }.items():  # fmt: skip
        assert FieldCompiler().read(text)(line) == value, text
    assert FieldCompiler({"x": "[x for x in xs[:2] if x]"}).read("x")(dict(LINE)) == [1]
    assert FieldCompiler({"with": "try + 1"}).read("with * 2")(line) == 4
    assert (
        FieldCompiler().field("in")(line) == 5
        and FieldCompiler({"in": "async"}).field("try")(line) == 1
    )


@pytest.mark.verdict
def test_shortcuts_agree_with_the_generated_code() -> None:
    rng = random.Random(1)
    reader = FieldCompiler({"alias": "a"})
    forms = ["{0}", "{0} == {1}", "has({0})", "get({0}, {1})"]
    constants = ["null", "True", "false", "'x'", "'7'", "7", "[]"]
    values = [None, True, 0, 7, "7", "x", [], [7], {"b": None}]
    lines = [{}, *({"a": value} for value in values)]
    for _ in range(300):
        field = rng.choice(["a", "alias", "a.b", "a[0]"])
        text = rng.choice(forms).format(field, rng.choice(constants))
        short, general = reader.read(text), reader.read(f"({text}) if true else 0")
        assert repr([*map(short, lines)]) == repr([*map(general, lines)]), text
