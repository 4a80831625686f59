"""`spectrace guide`: the language on one page, for people and programs that write specs."""

from __future__ import annotations

import builtins

from spectrace.core.base import arguments, spec_files
from spectrace.core.report.document import TextDocument


@arguments.validate_arguments
def guide() -> TextDocument:
    """The language on one page, with an example.

        print(spectrace.guide())

    Its `text` is Markdown."""
    from spectrace.core.spec.typed.operators import TABLE

    # guide.md has two placeholders, which are filled from the table of the language's operators:
    # one for the functions that Python has too, which are only named, and one for the others.
    calls = [row for row in TABLE.values() if "(" in row.call]
    builtin_calls = ", ".join(f"`{row.call}`" for row in calls if hasattr(builtins, row.called))
    others = "\n".join(
        f"| `{row.call}` | {row.doc.partition('; ')[0]} |"
        for row in calls
        if not hasattr(builtins, row.called)
    )
    text = (spec_files.PACKAGE / "core/spec/language" / "guide.md").read_text(encoding="utf-8")
    text = text.replace("AS IN PYTHON", builtin_calls).replace("OPERATORS", others)
    return TextDocument(text, {"text": text})
