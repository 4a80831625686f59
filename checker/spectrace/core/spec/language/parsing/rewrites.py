"""Names the statements of Python that the spec language lacks; ../habits.py rewrites most."""

from __future__ import annotations

import re
from collections.abc import Iterator

from spectrace.core.base.source import Source

PLACE = r"[\w.]+(?:\[[^\[\]]*(?:\[[^\[\]]*\])?[^\[\]]*\]|\.\w+)*"  # such as `votes[u].sig`
# Each has a pattern for a line without its indentation, the message, and a template for the hint.
# Those of the first table apply only where the first word was read as the name of a variable.
STATEMENTS = [
    (
        r"while\b *(.+?):?",
        "a step has no `while`, since it must end",
        "`for` with `break` repeats statements; only `steps` repeat actions by `while`",
    ),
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
    """The message and the hint for a line with a syntax error, if it has a known rewrite."""
    code = _strip(source.line(line))
    if is_assignable and (found := re.fullmatch(r"match (.+?):?", code)):
        heads = ", ".join(f"`{head}`" for head in _rewrite_cases(source, line, found[1]))
        return ("there is no `match`", f"for its cases, write {heads}") if heads else None
    for pattern, message, hint in (STATEMENTS if is_assignable else []) + LINES:
        if found := re.fullmatch(pattern, code):
            return message, found.expand(hint)
    return None


def _strip(text: str) -> str:
    return text.partition("#")[0].strip()


def _rewrite_cases(source: Source, line: int, subject: str) -> Iterator[str]:
    """Yields the head of an `if`, `elif` or `else` for each `case` of a `match`."""
    lines = [(len(x) - len(x.lstrip()), _strip(x)) for x in source.lines[line - 1 :] if _strip(x)]
    subject = subject if re.fullmatch(PLACE, subject) else f"({subject})"
    keyword = "if"
    for indent, code in lines[1:]:
        if indent <= lines[0][0]:
            return
        if indent == lines[1][0] and (case := re.fullmatch(r"case (.+?)(?: if (.+?))?:?", code)):
            tests = [] if case[1] == "_" else [_test_pattern(subject, case[1])]
            tests += [f"({case[2]})"] if case[2] else []
            yield f"{keyword} {' and '.join(tests)}" if tests else "else"
            keyword = "elif"


def _test_pattern(subject: str, pattern: str) -> str:
    # In Python, a name among the fields stands for any value.
    record = re.fullmatch(r"(\w+)\([\w, ]*\)", pattern)
    if record and not re.search(r"\b(\d+|true|false|none)\b", pattern):
        return f"{subject} in {record[1]}"
    if "|" in pattern:
        return f"{subject} in {{{', '.join(map(str.strip, pattern.split('|')))}}}"
    return f"{subject} == {pattern}"
