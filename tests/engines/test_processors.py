"""The machine code can be compiled for ARM too.

LLVM aborts on an unsupported instruction, so it runs in a subprocess.
"""

import subprocess
import sys

import pytest

import spectrace
from spectrace.core.engines.native.codegen import compile
from spectrace.core.engines.native.kernels import kernel_code
from spectrace.core.spec.lower.lowering import lower

pytestmark = pytest.mark.slow

EMIT = """
import sys
import llvmlite.binding as llvm
llvm.initialize_all_targets()
llvm.initialize_all_asmprinters()
machine = llvm.Target.from_triple(sys.argv[1]).create_target_machine(opt=0)
for file in sys.argv[2:]:
    machine.emit_object(llvm.parse_assembly(open(file).read()))
"""


@pytest.mark.parametrize("triple", ["arm64-apple-darwin", "aarch64-unknown-linux-gnu"])
def test_the_search_of_raft(triple, tmp_path, monkeypatch):
    monkeypatch.setattr(compile, "has_fast_bmi2", lambda: False)
    files = sorted(kernel_code.HERE.rglob("*.ll"))
    assert files
    for i, module in enumerate(
        compile.generate_ir(lower(spectrace.bind("raft", "four_terms")), symmetry=True)[1]
    ):
        files.append(tmp_path / f"{i}.ll")
        files[-1].write_text(module)
    done = subprocess.run(
        [sys.executable, "-c", EMIT, triple, *files], capture_output=True, text=True
    )
    assert done.returncode == 0, done.stderr
