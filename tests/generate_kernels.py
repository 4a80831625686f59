"""Writes the LLVM IR of kernels whose sources were changed: `python tests/generate_kernels.py`.

It needs Numba. `--all` writes the IR of all kernels, as after an update of Numba.
"""

from __future__ import annotations

import sys
from pathlib import Path

from spectrace.core.base.spec_files import PACKAGE
from spectrace.core.engines.native.kernels.kernel_code import (
    MADE_FROM,
    compile_with_numba,
    generated_file,
    hash_sources,
    read_generated_ir,
)
from spectrace.core.engines.native.kernels.kernel_compiler import describe_versions

SOURCES = sorted(path for path in PACKAGE.rglob("*.py") if "\n@kernel(" in path.read_text())
SOURCES.append(Path(__file__).parent / "support" / "systems.py")


def text_of(source: Path) -> str:
    return (
        f"{MADE_FROM}{hash_sources(source)}\n"
        f"; by {describe_versions()}; python tests/generate_kernels.py writes it again\n"
        f"{compile_with_numba(source)}"
    )


def main(everything: bool) -> None:
    for source in SOURCES:
        if everything or read_generated_ir(source, hash_sources(source)) is None:
            file = generated_file(source)
            file.parent.mkdir(exist_ok=True)
            file.write_text(text_of(source))
            print(f"written: {file}")


if __name__ == "__main__":
    main("--all" in sys.argv)
