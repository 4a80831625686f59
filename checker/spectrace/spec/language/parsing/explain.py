"""Turns a parser error into a Diagnostic in the user's terms.

An error that is not in the table COMMON_ERRORS is explained by listing the tokens that were
expected.
"""

from __future__ import annotations

import re
from difflib import get_close_matches
from typing import Any

from lark import Token
from lark.exceptions import UnexpectedCharacters, UnexpectedInput, UnexpectedToken

from spectrace.base.errors import Diagnostic
from spectrace.base.source import Source, Span
from spectrace.spec.language import syntax as s
from spectrace.spec.language.building.expressions import reserved_word_hint
from spectrace.spec.language.hints import FixableDiagnostic, did_you_mean
from spectrace.spec.language.parsing.common_errors import COMMON_ERRORS, IN_STEPS, SYNONYMS
from spectrace.spec.language.parsing.lalr import parser
from spectrace.spec.language.parsing.layout import BadIndent
from spectrace.spec.language.parsing.pasted import describe_character
from spectrace.spec.language.parsing.raw_lines import open_before
from spectrace.spec.language.syntax import DECLARATIONS, MEMBERS, STATEMENTS

OPERANDS = (
    "NAME",
    "NUMBER",
    "NOT",
    "LPAR",
    "FORALL",
    "EXISTS",
    "SELF",
    "SENT",
    "TRUE",
    "FALSE",
    "NONE",
)


def explain(source: Source, error: Exception) -> Diagnostic:
    """The diagnostic for one failure of the parser."""
    if isinstance(error, BadIndent):
        columns = ", ".join(map(str, error.wanted[:-1])) + f" or {error.wanted[-1]}"
        return FixableDiagnostic(
            "E104",
            "this indentation matches no enclosing block",
            error.span,
            source,
            f"{columns} spaces before the first word",
        )
    assert isinstance(error, UnexpectedInput)
    if isinstance(error, UnexpectedCharacters):
        return _explain_character(source, error)
    assert isinstance(error, UnexpectedToken)
    return _explain_token(source, error)


def expected_terminals(e: UnexpectedInput) -> frozenset[str]:
    """The terminals that the parser expected."""
    parser: Any = e.interactive_parser
    return frozenset(parser.accepts()) - {"ALWAYS", "EVENTUALLY"}  # they are also names


def _match_common_error(source: Source, line: int, column: int) -> tuple[str, str, Span] | None:
    """The message, hint and span of the first entry of COMMON_ERRORS that matches here."""
    text = source.line(line)
    before = text[: column - 1]
    here = text[column - 1 :]
    for left, right, message, hint in COMMON_ERRORS:
        at_error = re.match(right, here)
        if at_error and (before_error := re.search(left, before)):
            start = before_error.start(1) + 1 if before_error.lastindex else column
            width = len(re.sub(r"\s*(#.*)?$", "", at_error.group(0))) or 1
            return message, hint, Span(line, start, line, column + width)
    return None


def _explain_character(source: Source, e: UnexpectedCharacters) -> Diagnostic:
    common = _match_common_error(source, e.line, e.column)
    if common:
        return FixableDiagnostic("E103", common[0], common[2], source, None, common[1])
    at = Span(e.line, e.column, e.line, e.column + 1)
    char, hint = describe_character(source.snippet(at))
    return FixableDiagnostic(
        "E102",
        f"{char} is not a valid character here",
        at,
        source,
        describe_terminals(expected_terminals(e)),
        hint,
    )


def _explain_token(source: Source, e: UnexpectedToken) -> Diagnostic:
    token: Token = e.token
    accepts = expected_terminals(e)
    line = token.line or 1
    column = token.column or 1
    first = not source.line(line)[: column - 1].strip()
    if accepts == {"_INDENT"}:
        return _explain_missing_block(source, line, first)
    if first and token.type not in ("_NL", "$END") and not open_before(source, line):
        return _explain_first_word(source, token, accepts)
    common = _match_common_error(
        source, line, column if token.type != "_NL" else _code_end(source.line(line))
    )
    if common:
        return FixableDiagnostic("E103", common[0], common[2], source, None, common[1])
    before = (e.token_history or [None])[-1]
    if before is not None and before.type == "NAME" and before in s.RESERVED and "PLUS" in accepts:
        return _explain_reserved_word(source, before)
    return _explain_other(source, token, accepts)


def _explain_reserved_word(source: Source, word: Token) -> Diagnostic:
    """A reserved word used as a name. The parser only notices at the next token."""
    at = Span(word.line or 1, word.column or 1, word.end_line or 1, word.end_column or 1)
    return FixableDiagnostic(
        "E103",
        f"`{word}` is not allowed here",
        at,
        source,
        "an expression",
        reserved_word_hint(word),
    )


def _code_end(text: str) -> int:
    """The column after the last word of a line."""
    return len(re.sub(r"\s*#.*", "", text).rstrip()) + 1


def _explain_missing_block(source: Source, line: int, first: bool) -> Diagnostic:
    """The error for a missing block, whose header is the last code line before the error.

    first: the error is at the first word of its line.
    """
    number = line - 1 if first else line
    while number > 1 and not re.sub(r"#.*", "", source.line(number)).strip():
        number -= 1
    text = re.sub(r"\s*#.*", "", source.line(number))
    at = Span(number, len(text) - len(text.lstrip()) + 1, number, len(text.rstrip()) + 1)
    process = text.split()[:1] == ["process"] or text.split()[:2] == ["single", "process"]
    expected = (
        "indented variables, actions and `on …` below it"
        if process
        else "indented statements below it"
    )
    if "scenario" in text.split()[:2]:
        return FixableDiagnostic(
            "E105",
            "the block is missing",
            at,
            source,
            "indented steps below it",
            "`...` stands for any steps",
        )
    return FixableDiagnostic(
        "E105",
        "the block is missing",
        at,
        source,
        expected,
        None if process else "`pass` does nothing",
    )


def _explain_first_word(source: Source, token: Token, accepts: frozenset[str]) -> Diagnostic:
    """The error for a line that starts with an unexpected word."""
    line = token.line or 1
    column = token.column or 1
    above = next(
        (n for n in range(line - 1, 0, -1) if re.sub(r"#.*", "", source.line(n)).strip()), 0
    )
    indent = len(source.line(above)) - len(source.line(above).lstrip()) if above else 0
    at = Span(line, column, line, token.end_column or column + 1)
    if column - 1 > indent and "_NL" in accepts:
        expected = (
            f"{indent} spaces before a new line of the block"
            if indent
            else "no spaces before a declaration"
        )
        expected += f", or the rest of line {above}"
        return FixableDiagnostic(
            "E104",
            f"this line is indented deeper than line {above}, so it continues it",
            at,
            source,
            expected,
        )
    if token.type in ("_INDENT",) or (column > 1 and accepts & {"SORT", "PROTOCOL"}):
        return FixableDiagnostic(
            "E104",
            "this line is indented, but no line above opens a block",
            at,
            source,
            "no spaces before a declaration",
        )
    word = source.line(above).split("#")[0].strip() if above else ""
    if word in ("either", "or") and "WHILE" not in accepts:
        start = source.line(above).index(word) + 1
        text = f"a line cannot begin with `{word}` here"
        other = "`choose` takes any element; `either` belongs inside `steps`"
        return FixableDiagnostic(
            "E103", text, Span(above, start, above, start + len(word)), source, None, other
        )
    if (
        "_NL" not in accepts
        and above
        and "_DEDENT" not in accepts
        and not accepts & {"SORT", "REQUIRE", "ON"}
    ):
        end = _code_end(source.line(above))
        return FixableDiagnostic(
            "E103",
            f"line {above} is not finished",
            Span(above, end, above, end + 1),
            source,
            describe_terminals(accepts),
            "to continue on the next line, use brackets or indent it further",
        )
    keywords = [
        w
        for w in (DECLARATIONS if column == 1 else [*MEMBERS, *STATEMENTS])
        if w.upper() in accepts
    ]
    near = get_close_matches(token, keywords or DECLARATIONS, 1, 0.7)
    hint = SYNONYMS.get(re.sub(r"^[WS]F_.*", "fairness", token))
    hint = hint or (did_you_mean(near[0]) if near else _misplaced_keyword_hint(token))
    if {"WHILE", "EITHER"} <= accepts:
        hint = IN_STEPS.get(token) or "statements belong inside an `action` or `on`"
    return FixableDiagnostic(
        "E103",
        f"a line cannot begin with `{token}` here",
        at,
        source,
        describe_terminals(accepts),
        hint,
    )


def _misplaced_keyword_hint(token: str) -> str | None:
    """A hint that says where a misplaced keyword belongs."""
    if token == "var":
        return "`let` names a value; variables are declared outside actions"
    if token in ("on", "durable"):
        return f"`{token}` belongs inside a `process`"
    if token in STATEMENTS:
        return f"`{token}` belongs inside an `action` or `on`"
    if token in DECLARATIONS:
        return f"`{token}` is a declaration: write it without spaces before it"
    return None


def _explain_other(source: Source, token: Token, accepts: frozenset[str]) -> Diagnostic:
    line = token.line or 1
    column = token.column or 1
    text = source.line(line)
    before = re.match(r"\s*(\w+)\s+$", text[: column - 1])
    if (
        before
        and before.group(1).upper() not in accepts
        and "FIELD" in accepts
        and token.type in OPERANDS
    ):
        return _explain_unknown_word(source, line, before.group(1), before.start(1) + 1, accepts)
    if token.type in ("_NL", "$END"):
        end = _code_end(text)
        hint = _unfinished_line_hint(accepts)
        if "COLONEQUAL" in accepts or any(
            terminal_text(t) == ":=" for t in accepts if t.startswith("__")
        ):
            word = text.split("#")[0].strip()
            hint = SYNONYMS.get(word) or (
                f"`{word}()` runs the block of a definition" if word.isidentifier() else hint
            )
        return FixableDiagnostic(
            "E103",
            "the line ends too early",
            Span(line, end, line, end + 1),
            source,
            describe_terminals(accepts),
            hint,
        )
    at = Span(line, column, token.end_line or line, token.end_column or column + 1)
    if token.type in ("_INDENT", "_DEDENT"):
        return FixableDiagnostic(
            "E104", "the indentation changes here", at, source, describe_terminals(accepts)
        )
    hint = _missing_comma_hint(accepts) or (
        f"`{token}` is a reserved word" if token in s.RESERVED and "NAME" in accepts else None
    )
    return FixableDiagnostic(
        "E103", f"`{token}` is not allowed here", at, source, describe_terminals(accepts), hint
    )


def _missing_comma_hint(accepts: frozenset[str]) -> str | None:
    if {"COMMA", "PLUS", "RPAR"} <= accepts:
        return "two values need something between them: `,` or an operator"
    return None


def _unfinished_line_hint(accepts: frozenset[str]) -> str | None:
    if accepts == {"ELSE"}:
        return "`a if c else b` needs its `else`"
    if "FORALL" in accepts and "EQUAL" not in accepts:
        return "to continue on the next line, use brackets or indent it further"
    return None


def _explain_unknown_word(
    source: Source, line: int, word: str, column: int, accepts: frozenset[str]
) -> Diagnostic:
    """Recognizes a misspelt keyword, as in `requre x > 3`.

    It was parsed as a variable, so the error comes at the next token.
    """
    near = get_close_matches(word, STATEMENTS, 1, 0.7)
    hint = SYNONYMS.get(word) or (did_you_mean(near[0]) if near else _misplaced_keyword_hint(word))
    at = Span(line, column, line, column + len(word))
    return FixableDiagnostic(
        "E103",
        f"a line cannot begin with `{word}` here",
        at,
        source,
        "require, discard, let, choose, if, for, send, pass, an assignment, or a call",
        hint,
    )


# ── expected tokens ──

PUNCTUATION = {
    "EQUAL": "=",
    "COLON": ":",
    "LPAR": "(",
    "RPAR": ")",
    "COMMA": ",",
    "QMARK": "?",
    "LSQB": "[",
    "RSQB": "]",
    "MINUS": "-",
    "PLUS": "+",
    "STAR": "*",
    "PERCENT": "%",
    "LESSTHAN": "<",
    "MORETHAN": ">",
    "VBAR": "|",
    "AMPERSAND": "&",
    "DOT": ".",
    "QUOTE": "'",
    "LBRACE": "{",
    "RBRACE": "}",
    "FIELD": ".",
}

# Name of a group; the terminals that identify it; the terminals that it covers, which are not
# listed separately.
GROUPS: list[tuple[str, str, str]] = [
    (
        "a declaration",
        "SORT PARAM INVARIANT",
        "IMPORT STEPS PROTOCOL SORT PARAM TYPE ENUM RECORD QUORUM NETWORK MESSAGE ASSUME VAR GHOST "
        "DURABLE DEF ACTION PROCESS SINGLE"
        " INVARIANT LEMMA STEP REACHABLE RECOVERABLE LIVENESS REFINES TERMINAL INSTANCE SCENARIO "
        "IMPOSSIBLE JOINTLY STRONGLY FAIR"
        " $END",
    ),
    (
        "a variable, definition, action or `on …`",
        "ON DURABLE",
        "IMPORT STEPS VAR GHOST DURABLE DEF ACTION ON JOINTLY STRONGLY FAIR _DEDENT",
    ),
    (
        "a step, `if`, `while` or `either`",
        "WHILE EITHER",
        (
            "WHILE EITHER AWAIT BREAK CONTINUE IF PASS ACTION ON JOINTLY STRONGLY FAIR _DEDENT "
            "ELIF ELSE OR"
        ),
    ),
    (
        "a statement",
        "REQUIRE SEND",
        (
            "REQUIRE LET CHOOSE IF FOR PASS SEND NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB "
            "LBRACE _DEDENT ELIF ELSE"
        ),
    ),
    (
        "an expression",
        "NAME FORALL",
        "NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB LBRACE NOT MINUS FORALL EXISTS ENABLED",
    ),
    ("a value", "NAME SELF", "NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB LBRACE"),
    ("a type", "MAP SEQ", "NAME NUMBER MAP SET SEQ BAG LPAR MINUS"),
    (
        "an operator",
        "AND PLUS",
        "AND OR IMPLIES NOT IN SUBSET PLUS MINUS STAR PERCENT VBAR AMPERSAND LESSTHAN MORETHAN IF "
        "WITH FIELD LSQB QUOTE"
        " __== __!= __<= __>= __// __..",
    ),
    ("an operator", "PLUS STAR", "PLUS MINUS STAR PERCENT __//"),
    ("an item", "FAULT BOUND", "FAULT BOUND VIEW HIDE VOLATILE DURABLE SLOW EXPECT NAME"),
    ("a step as it is printed, `...` or `expect`", "GAP EXPECT", "GAP EXPECT NAME THE BYZANTINE"),
    ("a part of a variable", "FIELD QUOTE", "FIELD QUOTE LSQB"),
]


def describe_terminals(accepts: frozenset[str]) -> str:
    """The expected terminals as a readable list."""
    remaining = {f"__{terminal_text(t)}" if t.startswith("__") else t for t in accepts} - {
        "_DEDENT"
    }
    descriptions: list[str] = []
    for name, markers, members in GROUPS:
        if set(markers.split()) <= remaining:
            remaining -= set(members.split())
            descriptions.append(name)
    descriptions += sorted(_describe_terminal(t) for t in remaining)
    if not descriptions:
        return "nothing more"
    *others, last = descriptions
    return f"{', '.join(others)} or {last}" if others else last


def _describe_terminal(terminal: str) -> str:
    special = {
        "NAME": "a name",
        "NUMBER": "a number",
        "STRING": "a quoted string",
        "_NL": "the end of the line",
        "_INDENT": "an indented block",
        "$END": "the end",
    }
    if terminal in special:
        return special[terminal]
    text = (
        terminal[2:] if terminal.startswith("__") else PUNCTUATION.get(terminal, terminal.lower())
    )
    return f"`{text}`"


def terminal_text(name: str) -> str:
    """The text of an anonymous terminal, such as `==`."""
    return next(t.pattern.value for t in parser().terminals if t.name == name)
