"""`spectrace fmt`: formats specs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.checker import arguments, library
from spectrace.checker.commands import options
from spectrace.checker.exits import Exit
from spectrace.checker.report.document import TextDocument, file_of, print_document
from spectrace.checker.report.output import is_stdout
from spectrace.checker.settings import UsageError


@dataclass(kw_only=True)
class Formatted(TextDocument):
    """files: the formatted text of each spec, by the name that was given.  changed: the specs whose text formatting changes.

    The verdict is "unformatted" if there are such specs and they were only checked, else "done"."""

    files: dict[str, str] = field(repr=False)
    changed: list[str]

    @property
    def exit(self) -> int:
        return Exit.USAGE if self.verdict == "unformatted" else Exit.OK


@arguments.validate_arguments
def fmt(specs: str | Path | Sequence[str | Path], *, write: bool = False, output: str | Path | None = None) -> Formatted:
    """Formats specs.  By default it only checks them, as `--check` does.

        assert spectrace.fmt("two_phase_commit").changed == []

    write: change the files in place.  output: the file to write instead, for a single spec.  Raises UsageError, and SpecErrors at
    the first spec that cannot be parsed."""
    from spectrace.checker.language import format_text

    names, file = arguments.validate_paths(specs=specs), file_of(output)
    if output and len(names) > 1:
        raise UsageError("-o takes one SPEC")
    files, changed = dict[str, str](), list[str]()
    for name in names:
        source = library.read(name)
        text = files[name] = format_text(source)
        changed += [name] if text != source.text else []
        if file:
            library.write(file, text)
        elif write and not output and name != "-" and text != source.text:
            library.write(library.find(name), text)
    checked = not (write or output)
    message: list[str] | None = [f"{'would change' if checked else 'changed'} {name}" for name in changed]
    text = "".join(files.values())
    if output:
        message = [] if file else None
    elif write and "-" in files:  # standard input has no file to change
        text, message = files["-"], None
    verdict = "unformatted" if checked and changed else "done"
    return Formatted(text, {"changed": changed, "checked": checked}, message, verdict, files=files, changed=changed)


# ── on the command line ──


def command(
    specs: Annotated[list[str], Argument(metavar="SPEC...", help="Files, or `-`.")],
    check: Annotated[bool, Option("--check", help="Change nothing; exit code 1 if something would change.")] = False,
    output: Annotated[
        Path | None, Option("-o", "--output", metavar="FILE", help="Where to write (default: in place; `-`: to stdout).")
    ] = None,
    json: options.Json = False,
) -> int:
    """Bring specs into their one proper layout, in place."""
    is_stdout(output or (Path("-") if "-" in specs and not check else None), json)  # rejects --json before the work starts
    return print_document(fmt(specs, write=not check, output=None if check else output), json)
