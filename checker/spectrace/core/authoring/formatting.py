"""`spectrace fmt`: formats specs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from spectrace.core.base import arguments, spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import Exit
from spectrace.core.base.outputs import is_same_file
from spectrace.core.report.document import TextDocument, file_of


@dataclass(kw_only=True)
class Formatted(TextDocument):
    """The result of `fmt`.

    The verdict is "unformatted" if specs were only checked and some would change, else "done".
    """

    files: dict[str, str] = field(repr=False)
    """The formatted text of each spec, by the name that was given."""
    changed: list[str]
    """The specs whose text formatting changes."""
    is_verbatim = True

    @property
    def verdict_exit(self) -> int:
        return Exit.USAGE if self.verdict == "unformatted" else Exit.OK


@arguments.validate_arguments
def fmt(
    specs: str | Path | Sequence[str | Path],
    *,
    write: bool = False,
    output: str | Path | None = None,
) -> Formatted:
    """Formats specs. By default it only checks them, as `--check` does.

        assert spectrace.fmt("two_phase_commit").changed == []

    write: change the files in place.
    output: the file to write instead, for a single spec.

    Raises UsageError, and SpecErrors at the first spec that cannot be parsed.
    """
    from spectrace.core.spec.language.format import format_text

    names = arguments.validate_paths(specs=specs)
    file = file_of(output)
    if output and len(names) > 1:
        raise UsageError("-o takes one SPEC")
    files = dict[str, str]()
    changed = list[str]()
    for name in names:
        source = spec_files.read(name)
        text = format_text(source)
        if source.lines[0].endswith("\r"):
            text = text.replace("\r\n", "\n").replace("\n", "\r\n")
        files[name] = text
        if text != source.text:
            changed.append(source.name if spec_files.is_text(name) else name)
        if file:
            spec_files.write(file, text, verbatim=True, rewrites=is_same_file(file, Path(name)))
        elif write and not output and spec_files.has_file(name) and text != source.text:
            spec_files.write(spec_files.find(name), text, verbatim=True, rewrites=True)
    checked = not (write or output)
    verb = "would change" if checked else "changed"
    message: list[str] | None = [f"{verb} {name}" for name in changed]
    text = "".join(files.values())
    if output:
        message = [] if file else None
    elif write and (texts := [files[name] for name in files if not spec_files.has_file(name)]):
        text = "".join(texts)  # there is no file to change
        message = None
    verdict = "unformatted" if checked and changed else "done"
    return Formatted(
        text,
        {"changed": changed, "checked": checked},
        message,
        verdict,
        files=files,
        changed=changed,
    )
