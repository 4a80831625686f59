"""Names the statements of Python that the spec language lacks."""

from __future__ import annotations

import re

from spectrace.core.base.source import Source

# Each has a pattern for a line without its indentation, the message, and a template for the hint.
# Those of the first table apply only where the first word was read as the name of a variable.
STATEMENTS = [
    (
        r"while\b *(.+?):?",
        "a step has no `while`, since it must end",
        "`for` with `break` repeats statements; only `steps` repeat actions by `while`",
    ),
    (r"match (?![-+:]?=).+", "there is no `match`", "test each case with `if` and `elif`"),
    (r"del .+", "there is no `del`", "`none` stands for a missing key of a `map K -> V?`"),
    (
        r"return (.+)",
        "`return` has no value",
        r"a definition with a value is `def f(…) = \1`; a step sends its result in a message",
    ),
]
LINES = [
    (r"((?:el)?if [^:]+|else): +\w.*", "a block begins below", "indent it on the next line"),
    (r"send .+ if .+ else [A-Z].*", "a message is not a value", "`send` one in each branch"),
    (r".*\?\.\w.*", "`?.` is not an operator", "compare with `none` first"),
]


def find_rewrite(source: Source, line: int, is_assignable: bool) -> tuple[str, str] | None:
    """The message and the hint for a line with a syntax error, if it is such a statement."""
    code = source.line(line).partition("#")[0].strip()
    for pattern, message, hint in (STATEMENTS if is_assignable else []) + LINES:
        if found := re.fullmatch(pattern, code):
            return message, found.expand(hint)
    return None
