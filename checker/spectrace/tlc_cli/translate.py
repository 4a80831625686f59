"""`spectrace tlc --translate`: stands in for `pcal.trans`, the translator from PlusCal to TLA+.

The translation itself comes from the core. This module does what `pcal.trans` does around it: it
puts the text between the lines BEGIN TRANSLATION and END TRANSLATION of the file, keeps a copy as
`.old`, updates the `.cfg`, and prints the same messages.
"""

from __future__ import annotations

import codecs
import os
import re
from collections.abc import Callable, Sequence
from pathlib import Path

from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.files import is_file
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.source import detect_encoding
from spectrace.core.base.spec_files import load_bytes, write
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.base.version import __version__
from spectrace.core.tla.algorithms import markers
from spectrace.core.tla.language.text import find_first_module, make_source
from spectrace.core.tla.pluscal.translate import Translation, translate

Emit = Callable[[str], None]

FAILED = 255  # Java's exit code -1
CONFIG_DELIMITER = "\\* Add statements after this line."
HELP = """usage: spectrace tlc --translate [FLAG]... FILE

  -wf, -sf, -wfNext, -nof   fairness: weak or strong for each process, weak for Next, or none
  -termination              check termination; implies -wf
  -noDoneDisjunct           no stuttering after termination
  -label, -reportLabels     add missing labels; also list them
  -labelRoot NAME           the prefix of added labels
  -nocfg, -noold            write no .cfg, and no copy of the old file
  -unixEOL                  end all lines with LF"""
_LINE = re.compile(r"[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+")
# The checksums in a line BEGIN or END TRANSLATION, in the forms that translators have written.
_CHECKSUMS = re.compile(
    r' *(?:\( *ch(?:ec)?ksum(?=.*").*(?:"|STRING) *\)|- the hash of the .*-\w+)', re.I
)


@with_deep_stack
def run_translator(arguments: Sequence[str], emit: Emit = print) -> int:
    """Takes the command line of `pcal.trans`, prints its messages, and returns its exit code."""
    emit(f"pcal.trans of spectrace {__version__}")
    if "-help" in arguments or (arguments and arguments[-1].startswith("-")):
        emit(HELP)
        return 0
    try:
        _translate_file(_find_file(arguments), arguments[:-1], emit)
    except SpecErrors as error:
        report_errors(error, emit)
    except UsageError as error:
        emit(_format_error(f"{error.text}; {error.hint}" if error.hint else error.text))
    else:
        return 0
    return FAILED


def report_errors(error: SpecErrors, emit: Emit) -> None:
    for each in error.diagnostics:
        message = f"{each.message}; {each.hint}" if each.hint else each.message
        emit(_format_error(f"{message}\n    at line {each.span.line}, column {each.span.column}"))


def _format_error(message: str) -> str:
    return f"\nUnrecoverable error:\n -- {message}.\n"


def _find_file(arguments: Sequence[str]) -> Path:
    if not arguments:
        raise UsageError("Command-line error: No arguments specified")
    path = Path(arguments[-1])
    if path.suffix not in ("", ".tla"):
        raise UsageError("Command-line error: Input file has extension other than tla")
    path = path if path.suffix else Path(f"{path}.tla")
    if not is_file(path):
        raise UsageError(f"Input file {path} not found")
    return path


def _translate_file(path: Path, flags: Sequence[str], emit: Emit) -> None:
    module = _TextFile(path, "-unixEOL" in flags)
    source = make_source(str(path), "".join(module.lines))
    translation = translate(source, flags)
    if translation is None:
        raise UsageError("Beginning of algorithm string --algorithm not found")
    start = find_first_module(source)
    gap = markers.find_gap(source, start, len(source.text), translation.start)
    switches = translation.options.switches  # also those in the file
    if "reportLabels" in switches:
        _report_added_labels(translation, emit)
    for warning in translation.warnings:
        emit(f"Warning: {warning}")
    emit("Parsing completed.\nTranslation completed.")
    _insert(module, gap, translation.text.removesuffix("\n").split("\n"))
    if "noold" not in switches:
        write(path.with_suffix(".old"), module.original, OutputKind.BACKUP)
    module.save(emit)
    if "nocfg" not in switches:
        _update_config(_TextFile(path.with_suffix(".cfg"), "-unixEOL" in flags), translation, emit)


def _report_added_labels(translation: Translation, emit: Emit) -> None:
    if added := [label for label in translation.labels.values() if label.is_added]:
        emit(f"The following {'labels were' if added[1:] else 'label was'} added:")
        for each in added:
            emit(f"  {each.label} at line {each.line}, column {each.column}")


def _insert(module: _TextFile, gap: markers.Gap, lines: list[str]) -> None:
    """Puts the translation into the module, with a checksum by which later edits are noticed."""
    # The sum of the algorithm depends on the official translator's syntax tree, so it is left open.
    sums = f' (chksum(pcal) \\in STRING /\\ chksum(tla) = "{markers.sum_translation(lines)}")'
    # `gap` has the lines between the two markers, or else the place for new ones.
    if gap.has_markers:
        for index in (gap.start - 1, gap.end):
            new = sums if markers.TRANSLATION_SUM.search(module.lines[index]) else ""
            module.lines[index] = _CHECKSUMS.sub(new.replace("\\", "\\\\"), module.lines[index])
    else:
        lines = [f"\\* BEGIN TRANSLATION{sums}", *lines, "\\* END TRANSLATION"]
    module.replace(gap.start, gap.end, lines)


def _update_config(config: _TextFile, translation: Translation, emit: Emit) -> None:
    """Writes the generated part of the `.cfg`, which is what stands above the delimiter."""
    delimiters = [index for index, line in enumerate(config.lines) if CONFIG_DELIMITER in line]
    end = delimiters[0] if delimiters else 0
    lines = ["PROPERTY Termination"] if "termination" in translation.options.switches else []
    if translation.has_default_value:
        lines.append("CONSTANT defaultInitValue = defaultInitValue")
    if any("SPECIFICATION" in line.partition("\\*")[0] for line in config.lines[end:]):
        emit(f"File {config.path} already contains SPECIFICATION statement,")
        emit("   so new one not written.")
    else:
        lines.insert(0, "SPECIFICATION Spec")
    config.replace(0, end, lines if delimiters else [*lines, CONFIG_DELIMITER])
    config.save(emit)


class _TextFile:
    """A file, which need not exist. The lines that are not replaced keep their bytes."""

    def __init__(self, path: Path, has_unix_ends: bool) -> None:
        self.path = path
        self.original = load_bytes(path) if os.path.exists(path) else b""
        self._encoding = _name_exact_encoding(self.original)
        try:
            text = self.original.decode(self._encoding, "surrogateescape")
        except UnicodeDecodeError:
            raise UsageError(f"{path} is not valid {self._encoding.upper()}") from None
        self._mark = "\ufeff" if text.startswith("\ufeff") else ""
        text = text.removeprefix(self._mark)
        if has_unix_ends:
            text = re.sub(r"\r\n?", "\n", text)
        self.lines: list[str] = _LINE.findall(text)
        first_end = re.search(r"\r\n|\r|\n", text)
        self._line_end = first_end[0] if first_end else "\n"

    def replace(self, start: int, end: int, lines: Sequence[str]) -> None:
        self.lines[start:end] = [line + self._line_end for line in lines]

    def save(self, emit: Emit) -> None:
        text = self._mark + "".join(self.lines)
        write(self.path, text.encode(self._encoding, "surrogateescape"), rewrites=True)
        emit(f"New file {self.path} written.")


def _name_exact_encoding(data: bytes) -> str:
    """Returns an encoding with a fixed byte order, which keeps a byte order mark as a character."""
    encoding = detect_encoding(data).removesuffix("-sig")
    if encoding in ("utf-16", "utf-32"):
        return f"{encoding}-{'le' if data.startswith(codecs.BOM_UTF16_LE) else 'be'}"
    return encoding
