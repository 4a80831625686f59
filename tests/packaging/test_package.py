"""The installed package works beside packages and folders called `checker`, `impl` or `specs`."""

from __future__ import annotations

import shutil
import subprocess
import zipfile
from pathlib import Path

import installed
import pytest

import spectrace
from spectrace.core.engines.native.kernels.precompiled import find_host_target

FAILING_MODULE = "raise SystemExit('not this one')\n"
SPEC = (installed.ROOT / "tests" / "cli" / "specs" / "lock.spec").read_text()
CHECK = ("check", "lock.spec", "--engine", "compiled")  # which imports NumPy and LLVM


@pytest.fixture(scope="module")
def python(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.getbasetemp()
    return installed.shared(folder.parent if folder.name.startswith("popen-") else folder)


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    """A user's repository whose modules have the names of ours or of the standard library's.

    Importing one fails.
    """
    for name in (
        "checker/__init__.py",
        "impl/__init__.py",
        "specs/__init__.py",
        "types.py",
        "typing.py",
    ):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(FAILING_MODULE)
    (tmp_path / "lock.spec").write_text(SPEC)
    return tmp_path


def run_in(
    command: list[object], folder: Path, **variables: str
) -> subprocess.CompletedProcess[str]:
    environment = {**installed.environment(), **variables}
    return subprocess.run(
        [str(x) for x in command],
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
        timeout=120,
    )


def test_other_tests_run_the_checkout() -> None:
    assert [Path(folder).resolve() for folder in spectrace.__path__] == [
        installed.ROOT / "checker" / "spectrace"
    ]


@pytest.mark.slow
def test_the_contents_of_the_wheel(python: Path) -> None:
    """The wheel holds our two packages, and nothing that runs when Python starts."""
    with zipfile.ZipFile(next(python.parents[2].glob("*.whl"))) as wheel:
        names = wheel.namelist()
    tops = {name.split("/")[0] for name in names}
    assert {top for top in tops if not top.endswith(".dist-info")} == {
        "spectrace",
        "spectrace_impl",
    }
    assert not [name for name in names if name.endswith(".pyc")]
    for name in (
        "py.typed",
        "core/spec/semantics/interpreter.py",
        "specs/raft/raft.spec",
        "traces/etcd_raft/binding.toml",
        "core/spec/language/parsing/grammar/expressions.lark",
        "core/spec/language/parsing/grammar/tables.json",
        "docs/how-to/prove.md",
    ):
        assert f"spectrace/{name}" in names
    manual = [name for name in names if name.startswith("spectrace/docs/")]
    assert all(name.endswith((".md", ".svg", ".png", ".css")) for name in manual)


@pytest.mark.slow
def test_the_kernels_are_installed_as_object_code(python: Path, tmp_path: Path) -> None:
    program = """
from pathlib import Path
import spectrace
from spectrace.core.engines.native.kernels.kernel_code import KernelModule
for file in Path(spectrace.__file__).parent.rglob("generated/*.ll"):
    KernelModule(file.parents[1] / f"{file.stem}.py").load()
    print(file.stem)
"""
    process = run_in([python, "-c", program], tmp_path, SPECTRACE_CACHE_DIR=str(tmp_path / "cache"))
    assert process.returncode == 0 and {"bfs", "serial"} < {*process.stdout.split()}, process.stderr
    assert (tmp_path / "cache").exists() == (find_host_target() is None)


@pytest.mark.slow
def test_the_manual_is_installed(python: Path, tmp_path: Path) -> None:
    for name in ("how-to/prove.md", "reference/verdicts.md"):
        page = installed.ROOT / "docs" / name
        process = run_in([python.with_name("spectrace"), "docs", page.stem], tmp_path)
        assert process.stdout == page.read_text(encoding="utf-8"), process.stderr


@pytest.mark.slow
def test_in_a_repository_with_such_folders(python: Path, repository: Path) -> None:
    process = run_in([python.with_name("spectrace"), *CHECK], repository)
    assert process.returncode == 0 and "holds" in process.stdout, process.stderr


@pytest.mark.slow
def test_the_library_beside_a_file_called_types(python: Path, repository: Path) -> None:
    (repository / "typing.py").unlink()
    (repository / "program.py").write_text(
        "import spectrace\nrun = spectrace.run\nprint(spectrace.check('lock.spec').verdict)\n"
    )
    process = run_in([python, "program.py"], repository)
    assert process.stdout == "holds\n", process.stderr


@pytest.mark.slow
def test_with_the_repository_on_the_path(python: Path, repository: Path) -> None:
    """Python cannot start with files on PYTHONPATH that shadow the standard library."""
    for name in ("types.py", "typing.py"):
        (repository / name).unlink()
    (repository / "numpy.py").write_text(FAILING_MODULE)
    process = run_in([python.with_name("spectrace"), *CHECK], repository, PYTHONPATH=".")
    assert process.returncode == 0 and "holds" in process.stdout, process.stderr
    process = run_in(
        [python.with_name("spectrace"), "run", "lock.spec", "--simulate", "--duration", "1s"],
        repository,
        PYTHONPATH=".",
    )
    assert process.returncode == 0 and "no violation in" in process.stdout, process.stderr


@pytest.mark.slow
def test_beside_packages_of_these_names(tmp_path: Path, python: Path) -> None:
    """Whichever is installed first, none overwrites the files of another."""
    (ours,) = python.parents[2].glob("*.whl")
    theirs = []
    for name in ("checker", "impl"):
        theirs.append(tmp_path / f"{name}-1-py3-none-any.whl")
        with zipfile.ZipFile(theirs[-1], "w") as wheel:
            wheel.writestr(f"{name}/__init__.py", f"mine = '{name}'\n")
            wheel.writestr(
                f"{name}-1.dist-info/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n"
            )
            wheel.writestr(
                f"{name}-1.dist-info/WHEEL",
                "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
            )
            wheel.writestr(f"{name}-1.dist-info/RECORD", "")
    (tmp_path / "lock.spec").write_text(SPEC)
    ours_first, theirs_first = (installed.fresh(tmp_path / name) for name in ("ours", "theirs"))
    shared_packages = installed.packages(python.parents[1])
    our_packages = installed.packages(tmp_path / "ours")
    # what pip has installed
    shutil.copytree(
        shared_packages,
        our_packages,
        ignore=shutil.ignore_patterns("__pycache__"),
        dirs_exist_ok=True,
    )
    for other, wheels in ((ours_first, theirs), (theirs_first, theirs), (theirs_first, [ours])):
        installed.install(other, *wheels)
    for other in (ours_first, theirs_first):
        program = (
            "import checker, impl, spectrace; print(checker.mine, impl.mine, "
            "spectrace.load('lock.spec').name)"
        )
        process = run_in([other, "-W", "error", "-c", program], tmp_path)
        assert process.stdout == "checker impl lock\n", process.stderr


@pytest.mark.slow
def test_starting_python_imports_little(python: Path, tmp_path: Path) -> None:
    loaded = run_in([python, "-c", "import sys; print(*sys.modules)"], tmp_path).stdout.split()
    ours = {name for name in loaded if name.startswith("spectrace")}
    without = run_in(
        [python, "-S", "-c", "import sys, site; print(*sys.modules)"], tmp_path
    ).stdout.split()
    assert not ours
    assert {*loaded} - {*without} - ours <= {
        "sitecustomize",
        "usercustomize",
        "encodings.utf_8_sig",
    }
