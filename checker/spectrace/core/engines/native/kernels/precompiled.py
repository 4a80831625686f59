"""The object code of the kernels, which is made when the package is built.

Compiling the kernels of a first check would take longer than the check itself. So the build
(checker/build_hook.py) compiles each generated module for a *target*: an operating system, and the
instructions that nearly all of its processors have. The file is named after the target and a hash
of the IR. Another machine, or a kernel that was changed since, thus finds no file, and
kernel_code.py compiles instead. That is why one wheel serves all systems.

The build imports this module with no other dependency than llvmlite.
"""

from __future__ import annotations

import marshal
import os
import shutil
import zlib
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import llvmlite.binding as llvm

from spectrace.core.engines.native.jit.machine import emit_object_code, has_features
from spectrace.core.engines.native.kernels.split_module import SplitModule
from spectrace.core.system import IS_WINDOWS
from spectrace.core.system.cores import count_cores

FOLDER = Path(__file__).parent / "objects"
MARSHAL_VERSION = 4  # every supported Python reads it
CHECKSUM_BYTES = 4
X86_64_V3 = (
    "+avx,+avx2,+bmi,+bmi2,+cx16,+f16c,+fma,+lzcnt,+movbe,+popcnt,+sahf,+sse4.1,+sse4.2,+ssse3"
)


class Target(NamedTuple):
    """A kind of machine, in LLVM's terms."""

    triple: str
    processor: str
    features: str  # a machine must have these


TARGETS = {
    "x86_64-linux": Target("x86_64-unknown-linux-gnu", "x86-64-v3", X86_64_V3),
    # LLVM's linker loads ELF on Windows too.
    "x86_64-windows": Target("x86_64-pc-windows-msvc-elf", "x86-64-v3", X86_64_V3),
    "aarch64-linux": Target("aarch64-unknown-linux-gnu", "generic", "+lse"),
    "arm64-darwin": Target("arm64-apple-darwin20", "apple-m1", ""),
}


def find_host_target() -> str | None:
    """The name of the target whose code runs on this machine, if there is one."""
    architecture, _, system, *_ = llvm.get_process_triple().split("-")
    name = f"{architecture}-{system.rstrip('.0123456789')}"
    return name if name in TARGETS and has_features(TARGETS[name].features) else None


def read_precompiled(module: SplitModule) -> dict[str, bytes]:
    """The object code of each function for this machine; empty if the package has none."""
    target = find_host_target()
    return _read_objects(_locate(module, target)) if target else {}


def _read_objects(file: Path) -> dict[str, bytes]:
    """Returns nothing for a missing or damaged file, whose code could crash the process."""
    with suppress(OSError, EOFError):
        content = file.read_bytes()
        data = content[:-CHECKSUM_BYTES]
        if content == _append_checksum(data):
            return dict(marshal.loads(data))
    return {}


def _append_checksum(data: bytes) -> bytes:
    return data + zlib.crc32(data).to_bytes(CHECKSUM_BYTES)


def precompile(generated: Path, target: str, output: Path) -> None:
    """Writes the object code for a file of IR into the folder `output`.

    If the sources are writable, they keep a copy for the next build, and for running the checkout.
    """
    module = SplitModule(generated.read_text(encoding="utf-8"))
    kept = _locate(module, target)
    if _read_objects(kept):
        shutil.copy(kept, output)
        return
    functions = _compile_functions(module, TARGETS[target])
    data = _append_checksum(marshal.dumps(functions, MARSHAL_VERSION))
    (output / kept.name).write_bytes(data)
    with suppress(OSError):
        FOLDER.mkdir(exist_ok=True)
        unfinished = kept.with_stem(str(os.getpid()))  # another build may be reading
        unfinished.write_bytes(data)
        unfinished.replace(kept)


def _compile_functions(module: SplitModule, target: Target) -> dict[str, bytes]:
    llvm.initialize_all_targets()
    llvm.initialize_all_asmprinters()
    # On Windows, llvmlite appends this suffix itself.
    triple = target.triple.removesuffix("-elf") if IS_WINDOWS else target.triple
    machine = llvm.Target.from_triple(triple).create_target_machine(
        cpu=target.processor, features=target.features, opt=3, codemodel="jitdefault"
    )
    return {name: emit_object_code(module.isolate(name), machine) for name in module.functions}


def _locate(module: SplitModule, target: str) -> Path:
    return FOLDER / f"{target}-{module.digest}.objects"


def precompile_package(package: Path, output: Path, targets: str) -> None:
    """Compiles all kernels for the named targets, for `all`, or by default for this machine."""
    from concurrent.futures import ProcessPoolExecutor

    names = [*TARGETS] if targets == "all" else (targets or find_host_target() or "").split()
    if not set(names) <= set(TARGETS):
        raise SystemExit(f"unknown target in `{targets}`; choose from {' '.join(TARGETS)}")
    files = sorted(package.rglob("generated/*.ll"), key=os.path.getsize, reverse=True)
    with ProcessPoolExecutor(min(count_cores(), len(files))) as pool:
        jobs = [pool.submit(precompile, file, name, output) for file in files for name in names]
        for job in jobs:
            job.result()
