"""Adds found lemmas to a spec's file, or to its lemma file if it has one.

The file is the user's, so its text stays as it is, and the new lines follow its style: a spec in
UTF-16 with Windows line ends gets `lemma Found1: 0 <= free` in the same form.
"""

from __future__ import annotations

import codecs
from collections.abc import Sequence
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import Source, decode_text, spec_files
from spectrace.core.interface.spec import format_text

COMMENT = "# Found by `spectrace prove --find-lemmas`."
ENCODINGS = ("utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be")


def find_destination(source: Source) -> Path:
    """The file that gets the lemmas of a spec. Raises UsageError."""
    hint = "without --write the lemmas are printed"
    path = Path((source.lemmas or source).name)
    if spec_files.lemma_file(source.name) is None or not path.is_file():
        raise UsageError("--write needs a spec in a file", hint)
    shipped = spec_files.shipped_folder()
    if shipped is not None and path.resolve().is_relative_to(shipped.resolve()):
        raise UsageError(f"--write does not change the shipped {path.name}: copy it first", hint)
    return path


def format_lemmas(lemmas: Sequence[str]) -> list[str]:
    """The lines of some declarations, as `spectrace fmt` writes them."""
    return format_text(Source("lemmas", "\n".join([*lemmas, ""]))).rstrip("\n").split("\n")


def append_lemmas(path: Path, lemmas: Sequence[str]) -> None:
    """Appends declarations in the encoding and with the line ends of a file. Raises UsageError."""
    data = spec_files.load_bytes(path) if path.exists() else b""
    text = decode_text(data, "replace")
    newline = "\r\n" if "\r\n" in text else "\n"
    lines = ["", COMMENT, *format_lemmas(lemmas), ""]
    if text and not text.endswith("\n"):
        lines.insert(0, "")
    addition = newline.join(lines)
    for encoding in ENCODINGS:
        extended = data + codecs.encode(addition, encoding)
        if decode_text(extended, "replace") == text + addition:
            spec_files.write(path, extended, rewrites=True)
            return
    raise UsageError(f"cannot add to {path}: its encoding is unknown")
