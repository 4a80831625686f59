"""The audit stops a wrong `holds` when a bug is put into a shortcut of the machine code."""

import pytest

import spectrace
from spectrace.core.engines.native import compilation
from spectrace.core.engines.native.codegen import compile as compiler
from spectrace.core.engines.native.codegen import counting, expressions, repeats
from spectrace.core.engines.native.codegen.canonical import moves

pytestmark = pytest.mark.verdict
SPEC = """
sort Node
record Note(by: Node, n: 0..999)
var up: set[Node] = {{}}
var notes: set[Note, 3] = {{}}
action Start(a: Node)
    require a not in up
    up += {{a}}
    notes += {{Note(a, len(up))}}
terminal: true
invariant Wrong: {invariant}
instance main: Node = 3
"""


def ignore_the_locals(monkeypatch):
    for name, value in (("MIN_ITERATIONS", 0), ("MIN_WORK", 0), ("MIN_REUSE", 1)):
        monkeypatch.setattr(repeats, name, value)
    monkeypatch.setattr(expressions, "LOOK_UP_LINES", -1)
    monkeypatch.setattr(repeats, "encode", lambda *_: 0)


def find_too_few(monkeypatch):
    monkeypatch.setattr(counting, "MIN_SUBSETS", 0)
    monkeypatch.setattr(expressions.ExpressionEmitter, "try_branch_free", lambda *_: None)
    monkeypatch.setattr(counting, "_has_enough", lambda *_: counting.FALSE)


def lose_moved_bits(monkeypatch):
    monkeypatch.setattr(moves.Moves, "emit", lambda *_: 0)


def skip_every_property(monkeypatch):
    monkeypatch.setattr(compiler, "emit_touched", lambda fn, *_: fn.ret_default())


@pytest.mark.parametrize(
    ("plant", "invariant"),
    [
        (
            ignore_the_locals,
            "forall k: 0..2, m: 0..3. sum(x.n for x in notes if x.n > 2 - k) + m < 9",
        ),
        (find_too_few, "forall q in subsets(up). len(q) > 2 implies exists a in q. a not in up"),
        (lose_moved_bits, "len(up) <= 3"),
        (skip_every_property, "len(up) < 3"),
    ],
)
def test_a_planted_bug_is_noticed(plant, invariant, tmp_path, monkeypatch):
    spec = tmp_path / "notes.spec"
    spec.write_text(SPEC.format(invariant=invariant))
    monkeypatch.setattr(compilation.program_cache, "get_cache_key", lambda _: None)
    plant(monkeypatch)
    with pytest.raises(spectrace.AuditError):
        spectrace.check(spec)
