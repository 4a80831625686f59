"""The guard of all outputs, which keeps a command from replacing what its user has written.

An output replaces only an empty file, or an earlier output of its kind (output_kinds.py). It never
replaces an input of the same command, nor a read-only file.

`guard_outputs` surrounds each command and each function of the library, and checks the named
outputs before the work begins. Where the kind or the name depends on other arguments, as for an
export, the function calls `check_output` itself. `spec_files.write` checks again. An input that
only the work reveals, such as a data file of a TLA+ module, is checked when it is read.
"""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

from spectrace.core.base.exits import UsageError, describe_error
from spectrace.core.base.files import is_stream, open_replacement, require_writable
from spectrace.core.base.output_kinds import OutputKind, read_sample

# The parameters that name files. A test compares them with the flags of all commands.
OUTPUTS = {"output", "html", "coverage_html", "junit", "sarif", "record", "summary", "store"}
INPUTS = {"spec", "specs", "protocols", "config", "file", "network", "detector", "replay"}
INPUTS |= {"traces", "logs", "history", "more", "object", "rules", "binding", "driver", "command"}
# The kind of an output, by its parameter, or for `output` by its command.
KINDS = {
    "html": OutputKind.PAGE,
    "coverage_html": OutputKind.PAGE,
    "junit": OutputKind.JUNIT,
    "sarif": OutputKind.SARIF,
    "record": OutputKind.RECORD,
    "extract": OutputKind.EVENTS,
    "validate": OutputKind.EXPLANATION,
    "linearizable": OutputKind.EXPLANATION,
}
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
            if not is_stream(path) and any(is_same_file(path, x) for x in outputs[:index]):
                raise UsageError(f"two outputs would be written to {path}", HINT)
        for name in arguments:
            if kind := KINDS.get(command if name == "output" else name):
                for path in _select(arguments, {name}):
                    check_output(path, kind)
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


def check_output(path: Path, kind: OutputKind | None, content: bytes | None = None) -> None:
    """Raises UsageError unless an output may be written to a path.

    kind: None for a text that has no mark of ours, such as a formatted spec.
    content: the output without its seal, once that is known. It may always replace itself.
    """
    check_target(path)
    try:
        if is_stream(path) or not os.path.isfile(path) or _is_replaceable(path, kind, content):
            return
    except OSError as error:
        raise UsageError(f"cannot write {path}: {describe_error(error)}") from None
    if kind is None:
        raise refuse_output(path, "has another text")
    unedited = "unedited " if kind.comment else ""
    raise refuse_output(path, f"is no {unedited}{kind.title} that spectrace has written")


def check_target(path: Path) -> None:
    """Raises UsageError if a path leads to an input of the running command, or a read-only file."""
    if not is_stream(path) and os.path.isfile(path):
        _refuse_input(path, _GUARDED.get(([], set()))[1])
        try:
            require_writable(path)
        except OSError as error:
            raise UsageError(f"cannot write {path}: {describe_error(error)}") from None


def refuse_output(path: Path, reason: str) -> UsageError:
    text = f"the output would replace {path}, which {reason}"
    return UsageError(text, f"{HINT}, or remove this one first")


def _is_replaceable(path: Path, kind: OutputKind | None, content: bytes | None) -> bool:
    sample = read_sample(path)
    if not sample.strip() or (kind and not kind.comment and kind.matches(sample)):
        return True
    if content is not None and path.stat().st_size == len(content) and path.read_bytes() == content:
        return True
    if not (kind and kind.comment):
        return False
    if kind.is_sealed(sample):
        return kind.is_intact(path.read_bytes())
    # What was redirected from standard output has no seal, so only the new text can decide.
    return content is None and kind.matches(sample)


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
        if not is_stream(path):  # closing a pipe would end its reader's input
            with suppress(FileExistsError):  # opening gives the better reason
                path.parent.mkdir(parents=True, exist_ok=True)
            with suppress(KeyError), open_replacement(path, sync=False):
                raise KeyError  # aborts the replacement
    except OSError as error:
        raise UsageError(f"cannot write {path}: {describe_error(error)}") from None
