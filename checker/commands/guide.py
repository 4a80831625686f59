"""`spectrace guide`: the language on one page, for people and programs that write specs."""

from __future__ import annotations

import builtins

from spectrace.checker import arguments, library
from spectrace.checker.commands import options
from spectrace.checker.report.document import TextDocument
from spectrace.checker.report.output import print_json, write_stdout


@arguments.validate_arguments
def guide() -> TextDocument:
    """The language on one page, with an example.

        print(spectrace.guide())

    Its `text` is Markdown."""
    from spectrace.checker.core.operators import TABLE

    calls = [row for row in TABLE.values() if "(" in row.call]
    known = ", ".join(f"`{row.call}`" for row in calls if hasattr(builtins, row.called))
    others = "\n".join(f"| `{row.call}` | {row.doc.partition('; ')[0]} |" for row in calls if not hasattr(builtins, row.called))
    text = (library.HERE / "checker" / "language" / "guide.md").read_text(encoding="utf-8")
    text = text.replace("AS IN PYTHON", known).replace("OPERATORS", others)
    return TextDocument(text, {"text": text})


def command(json: options.Json = False) -> int:
    """Print the language on one page, with an example.

    It is meant to be read as a whole, also by programs that write specs."""
    if json:
        print_json(guide().data())
    else:
        write_stdout(guide().text)
    return 0
