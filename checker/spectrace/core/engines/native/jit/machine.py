"""Runs LLVM for the processor of this machine: from IR to object code to functions in memory.

This is the thin layer over llvmlite. The IR is text: the generated code of a spec, or a precompiled
kernel of the search. Compiling and loading are separate steps, so that object code can be cached,
or made in another process. An engine is LLVM's MCJIT, used only as a linker. It owns the loaded
code, and gives the addresses of its functions.
"""

from __future__ import annotations

from enum import IntEnum
from functools import cache
from typing import Any

import llvmlite
import llvmlite.binding as llvm

from spectrace.core.system import IS_WINDOWS
from spectrace.core.system.native import synchronise_code

# LLVM's names of processors on which BMI2's `pext` and `pdep` take up to 300 cycles
SLOW_BMI2 = ("bdver4", "znver1", "znver2")


class Effort(IntEnum):
    """How much work goes into the code of a module."""

    NONE = 0  # compiles in a tenth of the time of FULL, and the code runs half as fast or less
    QUICK = 1  # as NONE in LLVM; from here on, the IR has unrolled loops and caches of results
    LIGHT = 2  # selects instructions and allocates registers with care
    FULL = 3

    @property
    def level(self) -> int:
        """LLVM's level of optimisation."""
        return max(self - Effort.QUICK, 0)


@cache
def _processor() -> tuple[str, str]:
    """The processor's name and features. Cached because the query is slow in a virtual machine."""
    features = llvm.get_host_cpu_features().flatten()
    if IS_WINDOWS:  # Wine loses these registers at a page fault (system/pages.py)
        features += ",-avx512f"
    return llvm.get_host_cpu_name(), features


@cache
def _target() -> Any:
    llvm.initialize_native_target()
    llvm.initialize_native_asmprinter()
    return llvm.Target.from_default_triple()


def create_target_machine(opt: int = 2) -> Any:
    """A target machine for this processor with all its features.

    Not cached, since threads may compile at the same time.
    """
    name, features = _processor()
    return _target().create_target_machine(
        cpu=name, features=features, opt=opt, codemodel="jitdefault"
    )


def has_features(features: str) -> bool:
    """Does this processor have all of these features, such as `+avx2,+bmi2`?"""
    return not features or set(features.split(",")) <= set(_processor()[1].split(","))


def has_bmi2() -> bool:
    """Does this processor have instructions that extract and deposit bits (BMI2)?"""
    return has_features("+bmi2")


def has_fast_bmi2() -> bool:
    """Does this processor have BMI2, and is it fast there?"""
    return has_bmi2() and _processor()[0] not in SLOW_BMI2


def compile_with(ir: str, effort: Effort) -> bytes:
    """Object code for a module."""
    thorough = effort is Effort.FULL
    target = create_target_machine(effort.level)
    module = llvm.parse_assembly(ir)
    module.verify()
    options = llvm.create_pipeline_tuning_options(speed_level=2 if thorough else 0)
    options.loop_vectorization = options.slp_vectorization = False
    builder = llvm.create_pass_builder(target, options)
    if thorough:
        passes = builder.getModulePassManager()
    else:
        passes = llvm.create_new_module_pass_manager()
        passes.add_sroa_pass()
        passes.add_simplify_cfg_pass()
    passes.run(module, builder)
    return bytes(target.emit_object(module))


def emit_object_code(ir: str, target: Any = None) -> bytes:
    """Object code for a module that is optimised already."""
    module = llvm.parse_assembly(ir)
    module.verify()
    return bytes((target or create_target_machine(opt=3)).emit_object(module))


def create_engine(*objects: bytes) -> Any:
    """An engine with this object code; None if it is damaged."""
    try:
        engine = create_empty_engine()
        for code in objects:
            add_object_code(engine, code)
        finish_linking(engine)
    except RuntimeError:
        return None
    return engine


def create_empty_engine() -> Any:
    # it only links, so any processor will do
    target = _target().create_target_machine()
    empty = llvm.parse_assembly("")
    engine = llvm.create_mcjit_compiler(empty, target)
    engine.remove_module(empty)  # compiling it would take longer than linking
    return engine


def add_object_code(engine: Any, code: bytes) -> None:
    if not (file := llvm.ObjectFileRef.from_data(code)):  # LLVM would crash on it
        raise RuntimeError("the object code is damaged")
    engine.add_object_file(file)


def finish_linking(engine: Any) -> None:
    """Makes the object code that was added ready to run."""
    engine.finalize_object()
    synchronise_code()  # before any thread can learn an address


def machine_key() -> str:
    """What object code depends on beside its source: the compiler and the processor."""
    processor = " ".join(_processor())
    return f"{llvmlite.__version__} {llvm.llvm_version_info} {processor}"
