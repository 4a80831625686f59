"""The generated LLVM IR of the kernels matches their sources."""

import ast
import runpy
import sys
from pathlib import Path

import pytest

from spectrace.core.engines.native.kernels import kernel_code, precompiled
from spectrace.core.engines.native.kernels.kernel_code import (
    KernelModule,
    generated_file,
    hash_sources,
    read_generated_ir,
)

WRITER = runpy.run_path(str(Path(__file__).parent.parent / "generate_kernels.py"))
SOURCES: list[Path] = WRITER["SOURCES"]


def test_the_generated_files_are_those_of_the_sources() -> None:
    expected = {generated_file(s) for s in SOURCES if s.is_relative_to(kernel_code.HERE)}
    assert expected and set(kernel_code.HERE.rglob("*.ll")) == expected


@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.stem)
def test_generated_kernels_are_up_to_date(source: Path) -> None:
    assert read_generated_ir(source, hash_sources(source)), "run: python tests/generate_kernels.py"


@pytest.mark.parametrize(
    "line",
    [
        "from .numbers import ONE",
        "from . import numbers as n",
        "from numbers import ONE",
        "from . import loops as other, numbers",
        "from . import (\n    loops,\n    numbers,\n)",
    ],
)
def test_a_change_of_what_kernels_use_is_noticed(line: str, tmp_path: Path) -> None:
    (tmp_path / "loops.py").write_text("from .parts import step\n")
    (tmp_path / "parts.py").write_text(f"{line}\n")
    hashes = set()
    for value in (1, 2):
        (tmp_path / "numbers.py").write_text(f"ONE = {value}\n")
        hashes.add(hash_sources(tmp_path / "loops.py"))
    assert len(hashes) == 2


@pytest.mark.parametrize(
    "line", ["from ..shared.numbers import ONE", "from ..shared import numbers"]
)
def test_a_change_in_another_folder_is_noticed(line: str, tmp_path: Path) -> None:
    for folder in ("job", "shared"):
        (tmp_path / folder).mkdir()
    (tmp_path / "job" / "loops.py").write_text(f"{line}\n")
    hashes = set()
    for value in (1, 2):
        (tmp_path / "shared" / "numbers.py").write_text(f"ONE = {value}\n")
        hashes.add(hash_sources(tmp_path / "job" / "loops.py"))
    assert len(hashes) == 2


@pytest.mark.slow
def test_the_hash_leaves_out_comments_and_nothing_else(tmp_path):
    def dump_code(text):
        tree = ast.parse(text)
        for node in ast.walk(tree):
            if isinstance(getattr(node, "body", None), list):
                node.body = [x for x in node.body if not is_docstring(x)]
        return ast.dump(tree)

    def is_docstring(node):
        return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)

    files = list(SOURCES)
    for file in files:
        text = file.read_text()
        files += set(kernel_code._find_imports(file, text)).difference(files)
        assert dump_code(kernel_code.strip_comments(text)) == dump_code(text), file
    (tmp_path / "plain.py").write_text("ONE = 1\n")
    (tmp_path / "explained.py").write_text('"""Numbers."""\n\n# the first\nONE = 1  # odd\n')
    assert hash_sources(tmp_path / "plain.py") == hash_sources(tmp_path / "explained.py")


def test_kernels_outside_the_package_depend_on_the_files_that_they_import(tmp_path, monkeypatch):
    package = tmp_path / "package"
    package.mkdir()
    monkeypatch.setattr(kernel_code, "HERE", package)
    (tmp_path / "loops.py").write_text(f"from {kernel_code.__package__}.numbers import ONE\n")
    hashes = set()
    for value in (1, 2):
        (package / "numbers.py").write_text(f"ONE = {value}\n")
        hashes.add(hash_sources(tmp_path / "loops.py"))
    assert len(hashes) == 2


def test_only_what_a_kernel_calls_is_compiled_and_only_once(tmp_path, monkeypatch) -> None:
    compiled = []
    emit = kernel_code.emit_object_code
    monkeypatch.setattr(kernel_code, "read_precompiled", lambda module: {})
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    monkeypatch.setattr(
        kernel_code, "emit_object_code", lambda ir, target: compiled.append(ir) or emit(ir, target)
    )
    for _ in range(2):
        kernels = KernelModule(kernel_code.HERE / "heap" / "operators.py")
        assert kernels.defines("union") and not kernels.defines("onion")
        kernels.load("search", "pair")  # they share a function
    assert 3 <= len(compiled) == len(set(compiled)) <= 6
    assert all(ir.count("\ndefine ") == 1 for ir in compiled)


@pytest.mark.parametrize("obstacle", [None, "processor", "system", "changed", "truncated", "bit"])
def test_precompiled_code_is_used_only_if_it_fits(obstacle, tmp_path, monkeypatch) -> None:
    source = kernel_code.HERE / "liveness" / "product.py"
    ir = tmp_path / "product.ll"
    ir.write_text(generated_file(source).read_text() + "\n" * (obstacle == "changed"))
    host = precompiled.Target(precompiled.llvm.get_process_triple(), "generic", "")
    monkeypatch.setattr(precompiled, "TARGETS", {"some-system": host})
    monkeypatch.setattr(precompiled, "FOLDER", tmp_path / "objects")
    precompiled.precompile(ir, "some-system", tmp_path)
    if obstacle == "processor":
        precompiled.TARGETS["some-system"] = host._replace(features="+absent")
    if obstacle == "truncated":
        [file] = precompiled.FOLDER.iterdir()
        file.write_bytes(file.read_bytes()[:-100])
    if obstacle == "bit":
        [file] = precompiled.FOLDER.iterdir()
        data = bytearray(file.read_bytes())
        data[len(data) // 2] ^= 1
        file.write_bytes(data)
    triple = "some-pc-other" if obstacle == "system" else "some-pc-system23.1"
    monkeypatch.setattr(precompiled.llvm, "get_process_triple", lambda: triple)
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path / "cache"))
    KernelModule(source).load()
    assert (tmp_path / "cache").exists() == bool(obstacle)


@pytest.mark.parametrize("target", precompiled.TARGETS)
def test_each_target_gets_the_format_that_its_linker_loads(target, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(precompiled, "FOLDER", Path("/dev/null/unwritable"))
    precompiled.precompile(generated_file(kernel_code.HERE / "table.py"), target, tmp_path)
    [file] = tmp_path.iterdir()
    assert (b"\xcf\xfa\xed\xfe" if "darwin" in target else b"\x7fELF") in file.read_bytes()


def test_interrupted_linking_is_finished_with_the_next_kernel(monkeypatch) -> None:
    kernels = KernelModule(kernel_code.HERE / "heap" / "operators.py")
    [callee] = kernels._parts.list_callees("search")
    compile_function = kernels._compile

    def interrupt(name: str) -> bytes:
        if name == callee:
            raise KeyboardInterrupt
        return compile_function(name)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(kernels, "_compile", interrupt)
        kernels.load("search")
    kernels.load("close_blocks")  # LLVM would abort for a missing function
    assert kernels._linked == {"search", callee, "close_blocks"}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.stem)
def test_generated_kernels_match_a_fresh_build(source: Path) -> None:
    pytest.importorskip("numba")
    text = generated_file(source).read_text()
    if (python := f"Python {sys.version_info[0]}.{sys.version_info[1]};") not in text:
        pytest.skip(f"made by another version than {python[:-1]}")
    assert text == WRITER["text_of"](source), "run: python tests/generate_kernels.py --all"
