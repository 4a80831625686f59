"""Compiles kernels with Numba to LLVM IR for any processor.

*Kernels* are the inner loops of the native engine, written in Python and marked with `@kernel`.
Only developers need this module: the IR is in the repository, where kernel_code.py finds it.

In Numba's own calling convention a function takes a result pointer, an exception pointer, and seven
words for each array. A wrapper turns each kernel into a C function of 64-bit integers. All other
functions become internal, and unused ones are removed.

Numba must not optimise for the processor of this machine, so it needs the environment that
kernel_code.py gives it. On the user's machine only instruction selection remains; more passes there
give no speed-up.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.metadata import version
from pathlib import Path
from typing import Any

import llvmlite.binding as llvm

from .kernel_code import KernelDefinition

WORD = 64
OPTIONS: Any = {"no_cpython_wrapper": True, "no_cfunc_wrapper": True, "error_model": "numpy"}
NO_DESTRUCTOR = "define void @NRT_MemInfo_call_dtor(ptr) { ret void }"  # kernels allocate no arrays
# Comments, metadata and newer attributes: only some LLVM versions can parse them, and instruction
# selection does not need them.
ANNOTATIONS = re.compile(
    r"^(?:;|source_filename|target |attributes |!|.* void @llvm\.lifetime\.).*\n"
    r"|^\n| +; preds = .*|, !\w[\w.]* !\d+"
    r"| (?:local_)?unnamed_addr| ?\b(?:captures|range)\([^)]*\)| #\d+(?=$| \{$)",
    re.MULTILINE,
)


def compile_kernels(source: str) -> str:
    """LLVM IR with a C function for each kernel of a file."""
    from numba import njit

    linked = llvm.parse_assembly(NO_DESTRUCTOR)
    exported = []
    members = vars(_import_source(Path(source)))
    for name, kernel in members.items():
        if isinstance(kernel, KernelDefinition):
            compiled: Any = njit(**OPTIONS)(kernel.function)
            compiled.compile(_parse_signature(kernel.signature, members))
            (result,) = compiled.overloads.values()
            body = _strip_python_runtime(result.library.get_llvm_str())
            wrapper = _write_wrapper(name, result.fndesc.llvm_func_name, result.signature.args)
            linked.link_in(llvm.parse_assembly(body))
            linked.link_in(llvm.parse_assembly(wrapper))
            exported.append(name)
    for defined in linked.functions:
        if not defined.is_declaration and defined.name not in exported:
            defined.linkage = "internal"
    _optimise(linked)
    _shorten_names(linked)
    missing = [
        f.name for f in linked.functions if f.is_declaration and not f.name.startswith("llvm.")
    ]
    assert not missing, missing
    return re.sub(
        r"^(define .*) {$", r"\1 nounwind {", ANNOTATIONS.sub("", str(linked)), flags=re.MULTILINE
    )


def _parse_signature(text: str, members: dict[str, Any]) -> Any:
    """Evaluates a signature as Numba does, but with the named tuples among a file's members."""
    from numba import types

    names = dict(vars(types))
    for name, member in members.items():
        if isinstance(member, type) and issubclass(member, tuple):
            # Each field is declared as `Annotated[type, text]`, where the text is its type in
            # Numba.
            fields = [eval(x.__metadata__[0], vars(types)) for x in member.__annotations__.values()]
            names[name] = names["BaseTuple"].from_types(fields, member)
    return eval(text, names)


def _import_source(source: Path) -> Any:
    package = Path(__file__).resolve().parents[4]  # spectrace
    source = source.resolve()
    if source.is_relative_to(package):
        parts = source.relative_to(package.parent).with_suffix("").parts
        return import_module(".".join(parts))
    sys.path.insert(0, str(source.parent))
    return import_module(source.stem)


def describe_versions() -> str:
    """The versions of the tools that the generated IR depends on."""
    python = ".".join(map(str, sys.version_info[:2]))
    return f"Numba {version('numba')}, llvmlite {version('llvmlite')}, Python {python}"


def _strip_python_runtime(ir: str) -> str:
    """Makes Numba's environment globals internal, and removes the stores that report exceptions.

    It also removes the counting of references to arrays. These have no owner, so the calls would
    do nothing, but LLVM keeps them even in inner loops.
    """
    ir = re.sub(r"^  (?:tail )?call void @NRT_(?:in|de)cref\(.*\n", "", ir, flags=re.MULTILINE)
    internal = re.sub(r"^(@_ZN08NumbaEnv\S+ = )common ", r"\1internal ", ir, flags=re.MULTILINE)
    return re.sub(r"^  store .*!numba_exception_output.*\n", "", internal, flags=re.MULTILINE)


def _optimise(module: Any) -> None:
    """Runs the optimisations that suit any processor and do not make the code longer."""
    llvm.initialize_native_target()
    target = llvm.Target.from_default_triple().create_target_machine(cpu="generic", features="")
    options = llvm.create_pipeline_tuning_options(speed_level=2)
    options.loop_unrolling = options.loop_interleaving = False
    options.loop_vectorization = options.slp_vectorization = False
    builder = llvm.create_pass_builder(target, options)
    builder.getModulePassManager().run(module, builder)
    passes = llvm.create_new_module_pass_manager()
    passes.add_dead_arg_elimination_pass()
    passes.add_global_dead_code_eliminate_pass()
    passes.add_strip_dead_prototype_pass()
    passes.run(module, builder)


def _shorten_names(module: Any) -> None:
    """Numbers the values. Internal functions get their Python names, for profilers."""
    internal = [f for f in module.functions if f.linkage == llvm.Linkage.internal]
    names = [_demangle(function.name) for function in internal]
    target = llvm.Target.from_default_triple().create_target_machine()
    passes = llvm.create_new_module_pass_manager()
    passes.add_strip_symbols_pass()
    passes.run(module, llvm.create_pass_builder(target, llvm.create_pipeline_tuning_options()))
    for number, (function, name) in enumerate(zip(internal, names, strict=True)):
        function.name = f"{name}_{number}"


def _demangle(symbol: str) -> str:
    """Returns the last part of a name such as `_ZN5table4seekB2v1E`, where each has its length."""
    name, rest = "function", symbol.removeprefix("_ZN")
    while length := re.match(r"\d+", rest):
        end = length.end() + int(length[0])
        name, rest = rest[length.end() : end], rest[end:]
    return name


def _write_wrapper(name: str, native: str, kinds: Sequence[Any]) -> str:
    """The IR of a C function `name` that calls Numba's function `native`.

    An array is passed as its address and shape.
    """
    from numba import types

    params: list[str] = []
    lines: list[str] = []
    args = ["ptr %result", "ptr %error"]
    flat = [x for kind in kinds for x in getattr(kind, "types", [kind])]  # of a named tuple
    for i, kind in enumerate(flat):
        if isinstance(kind, types.Array):
            item = kind.dtype.bitwidth // 8
            shape = [f"%n{i}.{d}" for d in range(kind.ndim)]
            params += [f"ptr %a{i}", *(f"i64 {n}" for n in shape)]
            strides = [str(item)]
            for d in range(kind.ndim - 1, 0, -1):
                lines.append(f"%s{i}.{d} = mul i64 {shape[d]}, {strides[0]}")
                strides.insert(0, f"%s{i}.{d}")
            # Numba's array: owner, Python object, size (all left empty), item size, data, shape
            # and strides.
            args += [
                "ptr null",
                "ptr null",
                "i64 0",
                f"i64 {item}",
                f"ptr %a{i}",
                *(f"i64 {x}" for x in (*shape, *strides)),
            ]
        elif kind.bitwidth < WORD:
            params.append(f"i64 %w{i}")
            lines.append(f"%a{i} = trunc i64 %w{i} to i{kind.bitwidth}")
            args.append(f"i{kind.bitwidth} %a{i}")
        else:
            params.append(f"i64 %a{i}")
            args.append(f"i64 %a{i}")
    declared = ", ".join(arg.split()[0] for arg in args)
    return f"""
declare i32 @{native}({declared})
define i64 @{name}({", ".join(params)}) {{
  %result = alloca i64
  %error = alloca ptr
  {chr(10).join(lines)}
  %status = call i32 @{native}({", ".join(args)})
  %value = load i64, ptr %result
  ret i64 %value
}}
"""
