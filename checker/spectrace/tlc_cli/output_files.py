"""Guards the files that the flags of `tlc` name, before the search begins.

They keep TLC's formats to the byte, so none has a mark of spectrace.
"""

from __future__ import annotations

import glob
import io
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import describe_error
from spectrace.core.base.files import is_stream, open_in_place
from spectrace.core.base.output_kinds import OutputKind, read_sample
from spectrace.core.base.outputs import check_output, check_target, refuse_output
from spectrace.core.base.spec_files import peek
from spectrace.tlc_cli.flags import Settings

# The first line of a printed value. `Print` puts a second value behind two spaces.
PRINTED = (
    r'<<.*|\(.* :> .*|\[ ?\w+( \|->|: ).*|\[.* -> .*\]|\{(?!\s*"[^"]*"\s*:).+|(SUBSET |Seq\().*'
    r'|("([^"\\]|\\.)*+"|-?\d+(\.\.-?\d+)?|(?P<word>\w+))(  .*)?'
)
STANDARD_WORDS = "TRUE FALSE BOOLEAN STRING Nat Int"


def check_trace_files(settings: Settings) -> None:
    """Raises UsageError if `-dumpTrace` or `-simulate file=` may replace another kind of file."""
    paths = [path for _, path in settings.trace_files]
    if settings.trace_prefix is not None:
        names = glob.glob(f"{glob.escape(settings.trace_prefix)}_*")
        paths += [Path(name) for name in sorted(names) if re.search(r"_\d+_\d+$", name)]
    for path in paths:
        check_output(path, OutputKind.TLC_TRACE)


@contextmanager
def open_user_file(settings: Settings) -> Iterator[Callable[[str], None] | None]:
    """Yields the function that prints to the file of `-userFile`, if any. Raises UsageError."""
    if (path := settings.user_file) is None:
        yield None
        return
    check_target(path)
    try:
        if not is_stream(path) and path.is_file() and not _is_printed(read_sample(path), settings):
            raise refuse_output(path, "has other lines than printed values")
        path.parent.mkdir(parents=True, exist_ok=True)
        file = io.TextIOWrapper(open_in_place(path), "utf-8", "replace", line_buffering=True)
    except OSError as error:
        raise UsageError(f"-userFile {path}: {describe_error(error)}") from None
    with file:
        yield partial(print, file=file)


def _is_printed(sample: str, settings: Settings) -> bool:
    """Does a text begin with values of TLA+? A bare word must be one that the model has."""
    named = filter(None, [settings.module, settings.config])
    texts = [peek(path.parent / f"{path.stem}{x}") for path in named for x in (".tla", ".cfg")]
    words = {None, *re.findall(r"\w+", " ".join([STANDARD_WORDS, *texts]))}
    # An indented line continues a long value.
    starts = [line for line in sample.strip().split("\n")[:100] if line[:1].strip()]
    return all((x := re.fullmatch(PRINTED, line)) and x["word"] in words for line in starts)
