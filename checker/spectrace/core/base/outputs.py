"""The guard of all outputs, which keeps a command from replacing what its user has written.

An output may replace an earlier report. It never replaces an input of the same command, nor a
*source*: a spec, module, configuration, binding or program that spectrace has not generated.

`guard_outputs` surrounds each command and each function of the library, and checks the named
outputs before the work begins. An input that only the work reveals, such as a data file of a TLA+
module, is checked when it is read. An output whose name only the work reveals, such as a file of an
export, is checked by `spec_files.write`.
"""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

from spectrace.core.base.exits import UsageError, describe_error
from spectrace.core.base.files import open_replacement
from spectrace.core.base.lazy import compile_on_use

# The parameters that name files. A test compares them with the flags of all commands.
OUTPUTS = {"output", "html", "coverage_html", "junit", "sarif", "record", "summary", "store"}
INPUTS = {"spec", "specs", "protocols", "config", "file", "network", "detector", "replay"}
INPUTS |= {"traces", "logs", "history", "more", "object", "rules", "binding", "driver", "command"}
SOURCES = (".spec", ".spectrace", ".lemmas", ".tla", ".cfg", ".toml", ".py")
# The beginning of an exported module, or of a counterexample in one of TLC's formats.
GENERATED = compile_on_use(
    r".*\n(\\\* .*: written by spectrace"
    r"|LOCAL INSTANCE TLC\n\n(CounterExample|Trace) == \n\t|EXTENDS .*\n\n_length == \d+\n\n_next)"
)
HINT = "name another file for the output"

# The outputs of the running command, and its inputs so far.
_GUARDED: ContextVar[tuple[list[Path], set[Path]]] = ContextVar("guarded")


@contextmanager
def guard_outputs(command: str, arguments: Mapping[str, object]) -> Iterator[None]:
    """Guards the outputs among the arguments of a command, and creates their folders.

    Raises UsageError.
    """
    outputs = [path for path in _select(arguments, OUTPUTS) if str(path) != "-"]
    if not outputs or command == "fmt":  # it may rewrite its input
        yield
        return
    outer, inputs = _GUARDED.get(([], set()))
    token = _GUARDED.set(([*outer, *outputs], inputs))
    try:
        inputs.update(_select(arguments, INPUTS))
        for index, path in enumerate(outputs):
            _refuse_input(path, inputs)
            if any(is_same_file(path, other) for other in outputs[:index]):
                raise UsageError(f"two outputs would be written to {path}", HINT)
            if command != "new":  # only its text tells whether a draft has been edited
                check_output(path)
        # `export` may write into a folder, and `tlc` only warns of a file that it cannot write.
        # A finished sweep only reads its store.
        stores = list(filter(os.path.isfile, _select(arguments, {"store"})))
        for path in () if command in ("export", "tlc") else outputs:
            if path not in stores:
                _check_writable(path)
        yield
    finally:
        _GUARDED.reset(token)


def guard_input(path: Path) -> None:
    """Raises UsageError if a file that is about to be read is an output of the running command."""
    outputs, inputs = _GUARDED.get(([], set()))
    if outputs and path not in inputs and os.path.exists(path):
        inputs.add(path)
        for output in outputs:
            _refuse_input(output, {path})


def check_output(path: Path, content: bytes | None = None) -> None:
    """Raises UsageError if writing a file would replace an input, or change a source."""
    if str(path) == "-" or not os.path.isfile(path):
        return
    _refuse_input(path, _GUARDED.get(([], set()))[1])
    if is_source(path) and path.read_bytes() != content:
        text = f"the output would replace {path}, which spectrace has not generated"
        raise UsageError(text, f"{HINT}, or remove this one first")


def is_source(path: Path) -> bool:
    """Does a path lead to a source? An empty file is none, since nothing would be lost."""
    target = Path(os.path.realpath(path))
    is_named = path.suffix.lower() in SOURCES or target.suffix.lower() in SOURCES
    return is_named and target.is_file() and target.stat().st_size > 0 and not is_generated(target)


def is_generated(path: Path) -> bool:
    """Is this a module that spectrace has generated, or the configuration of one?"""
    module = path.with_suffix(".tla") if path.suffix == ".cfg" else path
    with suppress(OSError), module.open(encoding="utf-8", errors="replace") as file:
        return GENERATED.match(file.read(2000)) is not None
    return False


def is_same_file(first: Path, second: Path) -> bool:
    """Do two paths lead to one regular file, or to the same missing one? `-` is standard input."""
    try:
        status = os.stat(first)
        other = os.fstat(0) if str(second) == "-" else os.stat(second)
    except FileNotFoundError:
        return os.path.realpath(first) == os.path.realpath(second)
    except OSError, ValueError:  # such as a text in place of a path
        return False
    return stat.S_ISREG(status.st_mode) and os.path.samestat(status, other)


def _refuse_input(output: Path, inputs: set[Path]) -> None:
    for path in sorted(inputs) if os.path.exists(output) else ():
        if is_same_file(output, path):
            raise UsageError(f"the output {output} would replace the input {path}", HINT)


def _select(arguments: Mapping[str, object], names: set[str]) -> list[Path]:
    values = [x if isinstance(x, list | tuple) else [x] for k, x in arguments.items() if k in names]
    return [Path(x) for each in values for x in each if x and isinstance(x, str | Path)]


def _check_writable(path: Path) -> None:
    """Raises UsageError if a file cannot be written, so that a long run does not end with that."""
    try:
        if os.path.isfile(path) or os.path.isdir(path) or not os.path.exists(path):  # not a pipe
            with suppress(FileExistsError):  # opening gives the better reason
                path.parent.mkdir(parents=True, exist_ok=True)
            with suppress(KeyError), open_replacement(path, sync=False):
                raise KeyError  # aborts the replacement
    except OSError as error:
        raise UsageError(f"cannot write {path}: {describe_error(error)}") from None
