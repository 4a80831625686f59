"""What a small check imports, which is most of its time."""

import subprocess
import sys

import pytest
from called import environment

PROGRAM = (
    "import atexit, sys; atexit.register(lambda: print(*sys.modules, file=sys.stderr)); "
    "from spectrace.start import main; main()"
)
MODULE = r"""---- MODULE Small ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Add(n) == x' = (x + n) % 5
Next == \E n \in 1..2 : Add(n)
Low == x < 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Moves == []<>(x # 0)
====
"""
SPEC = """protocol small
var x: 0..4 = 0
action Add
    x := (x + 1) % 5
invariant Low: x < 5
"""
NEVER = ["typer", "rich", "lark", "pydantic", "z3", "numba", "subprocess", "traceback"]
# `dataclasses` imports `inspect`. Use `field` and `replace` of base/fast_dataclass.py instead.
NOT_FOR_SMALL = ["numpy", "llvmlite", "dataclasses", "inspect"]
NOT_FOR_TLA = [*NOT_FOR_SMALL, "pickle", "hashlib", "shutil", "spectrace.core.spec.typed.ir"]
NOT_FOR_SPEC = ["tree_sitter", "spectrace.core.tla", "spectrace.core.spec.lower.lowering"]


def list_imports(folder, *words):
    """The exit code, the modules, and how many of them are ours."""
    command = [sys.executable, "-c", PROGRAM, *words]
    # Measuring the coverage would import further modules.
    plain = {name: x for name, x in environment().items() if not name.startswith("COVERAGE_")}
    done = subprocess.run(command, capture_output=True, text=True, env=plain, cwd=folder)
    modules = set(done.stderr.split())
    return done.returncode, modules, sum(name.startswith("spectrace.") for name in modules)


@pytest.mark.parametrize("command", ["check", "tlc"])
@pytest.mark.parametrize(("claim", "code"), [("", 0), ("INVARIANT Low", 12), ("PROPERTY Moves", 0)])
def test_a_small_module(tmp_path, command, claim, code):
    (tmp_path / "Small.tla").write_text(MODULE)
    (tmp_path / "Small.cfg").write_text(f"SPECIFICATION Spec {claim}")
    found, modules, count = list_imports(tmp_path, command, "Small.tla")
    assert found == code
    assert not modules & {*NEVER, *NOT_FOR_TLA}
    assert 100 < count <= 186


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "avoided", "most"), [([], NOT_FOR_SMALL, 160), (["--engine", "compiled"], [], 233)]
)
def test_a_small_spec_that_was_checked_before(tmp_path, flags, avoided, most):
    (tmp_path / "small.spec").write_text(SPEC)
    list_imports(tmp_path, "check", "small.spec", *flags)
    found, modules, count = list_imports(tmp_path, "check", "small.spec", *flags)
    assert found == 0
    assert not modules & {*NEVER, *NOT_FOR_SPEC, *avoided}
    assert 100 < count <= most
