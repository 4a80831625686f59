"""The formatter keeps the syntax tree and the comments, and is idempotent."""

from __future__ import annotations

from pathlib import Path

import pytest
from hypothesis import strategies as st
from tried import tried

from spectrace.core.base.source import Source
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.parsing.parse import parse, parse_all
from spectrace.core.spec.language.printing.pretty import WIDTH

from . import trees

SPECS = sorted(Path(__file__).parents[2].glob("specs/**/*.spec"))


def read(text: str) -> s.File:
    return parse(Source("test.spec", text))


def reformat(text: str) -> str:
    return format_text(Source("test.spec", text))


@pytest.mark.slow
@tried(8, 250, trees.files)
def test_trees_round_trip(tree: s.File) -> None:
    text = trees.format_tree(tree)
    assert read(text) == tree
    assert reformat(text) == text


@pytest.mark.slow
@tried(25, 250, trees.exprs)
def test_expressions_round_trip_in_every_position(e: s.Expr) -> None:
    here = s.NOWHERE
    name = s.Ident(here, "x")
    decls: list[s.Decl] = [
        s.AssumeDecl(here, e),
        s.ActionDecl(
            here,
            name,
            None,
            [s.If(here, [(e, [s.Require(here, e)])], None), s.For(here, name, e, [s.Pass(here)])],
        ),
        s.InstanceDecl(here, name, [s.BoundItem(here, e), s.Setting(here, name, e)]),
    ]
    assert read(trees.format_tree(s.File(here, decls))) == s.File(here, decls)


@st.composite
def commented_texts(draw: st.DrawFn) -> str:
    """A formatted text with random comments, both trailing and on their own lines."""
    out: list[str] = []
    lines = trees.format_tree(draw(trees.files)).splitlines()
    for i, line in enumerate(lines):
        if line and draw(st.integers(0, 5)) == 0:
            depth = len(line) - len(line.lstrip())
            above = [" " * depth + f"# above {i}" for _ in range(draw(st.integers(1, 2)))]
            out += above
        out.append(line + (f"  # behind {i}" if line and draw(st.integers(0, 5)) == 0 else ""))
    return "\n".join(out) + "\n" if out else ""


@pytest.mark.slow
@tried(8, 250, commented_texts())
def test_comments_stay_where_they_are(text: str) -> None:
    assert reformat(text) == text


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("path", SPECS, ids=lambda p: p.stem)
def test_shipped_specs(path: Path) -> None:
    """The shipped specs are already formatted."""
    text = path.read_text(encoding="utf-8")
    assert reformat(text) == text


MESSY = """
sort   Node ,Value
message M( n:Node )
network   set
var n:0..3=0   # how many
process Node
  var x: bool=false
  # after the variable
  action Go( v :Value )
        require not( x ) and(n==0 or(n==1 and x))or x
        # before sending
        if x
            x:=false
            # the end of the block
        else
            send M(self)   # all
  on M( _ )
        pass
invariant I:n<4
instance i:Node=3,Value={ a,b }   expect   holds
# the end
"""

TIDY = """\
sort Node, Value

message M(n: Node)
network set

var n: 0..3 = 0  # how many

process Node
    var x: bool = false

    # after the variable
    action Go(v: Value)
        require not x and (n == 0 or (n == 1 and x)) or x
        # before sending
        if x
            x := false
            # the end of the block
        else
            send M(self)   # all

    on M(_)
        pass

invariant I: n < 4

instance i: Node = 3, Value = {a, b}   expect holds
# the end
"""


def test_layout() -> None:
    assert reformat(MESSY) == TIDY


def test_long_lines_are_broken() -> None:
    parts = [f"some_quite_long_name_{i} == {i}" for i in range(6)]
    text = (
        f"action Go(a: int)\n    require {' and '.join(parts)}\n    if {' or '.join(parts)}\n"
        f"        x := f({', '.join(parts)})\n"
    )
    after = reformat(text)
    assert read(after) == read(text)
    assert all(len(line) <= WIDTH for line in after.splitlines())
    assert "\n        and some_quite_long_name_5 == 5\n" in after
    assert "    if (\n        some_quite_long_name_0 == 0\n        or " in after


def test_lines_that_were_broken_stay_broken() -> None:
    text = (
        "invariant I:\n    forall a: Node.\n        x[a] == 1\n        and y[a] == 2  # both\n"
        "        # and\n        and z[a]\n"
    )
    assert reformat(text) == text


def test_brackets() -> None:
    kept = [
        "a or b and c",
        "(a or b) and c",
        "(a and b) or c",
        "not (a and b)",
        "not a and b",
        "a - (b - c)",
        "(r with x = 1).x",
        "-(a + b)",
    ]
    rewritten = {
        "((a))": "a",
        "(a + b) + c": "a + b + c",
        "(a == b) and c": "a == b and c",
        "f((a), (b))": "f(a, b)",
        "a and (forall x: T. p)": "a and forall x: T. p",
    }
    added = {  # Python groups these set operators differently
        "a | b - c": "(a | b) - c",
        "a | b - c - d | e": "(a | b) - c - d | e",
        "a & b + c": "(a & b) + c",
        "a - b & c": "a - (b & c)",
    }
    rewritten |= added
    for text, after in {**{k: k for k in kept}, **rewritten}.items():
        assert reformat(f"assume {text}\n") == f"assume {after}\n"
        assert not parse_all(Source("test.spec", f"assume {after}\n")).ambiguities
    assert all(parse_all(Source("test.spec", f"assume {text}\n")).ambiguities for text in added)


@pytest.mark.parametrize(
    ("given", "wanted"),
    [
        ("a,b[0]:=(1,2)", "a, b[0] := 1, 2"),
        ("(a, b) := pair", "a, b := pair"),
        ("let (a,(b,c)) = (1,(2,3))", "let a, (b, c) = 1, (2, 3)"),
        ("let pair = 1,2", "let pair = (1, 2)"),
        ("for (i,x) in pairs\n        break", "for i, x in pairs\n        break"),
        ("return", "return"),
    ],
)
def test_a_tuple_that_is_unpacked_at_once_loses_its_brackets(given: str, wanted: str) -> None:
    before, after = (f"action Step\n    {body}\n" for body in (given, wanted))
    assert reformat(before) == after and read(before) == read(after)
