"""Turns an error of the Lark parser into a Diagnostic in the user's terms.

Lark reports only the token at which it stopped, and the terminals that it would have accepted there
(`accepts`). The real mistake is often earlier: a missing block, an unfinished line, a misspelt
keyword. This module guesses it from the text, and from `accepts`, which tells where in the grammar
the parser is:

    SORT           a top-level declaration may begin here
    ON             a member of a process, or a step
    WHILE, EITHER  a line directly inside a `steps` block
    REQUIRE        a statement
    FORALL         an expression
    PLUS, FIELD    an operand has just ended (FIELD is the dot of `r.f`)

A keyword's terminal is its name in capitals. _NL, _INDENT and _DEDENT come from layout.py, and
terminals that begin with `__` are signs that Lark has named itself, such as `==`.

Habits from other languages are looked up in COMMON_ERRORS. Any other error is explained by listing
the expected tokens, in groups such as "an expression".

A `Problem` has a code, a message, a span, a text for what was expected, and a hint; the last two
may be None. The codes are E102 for a character, E103 for a token, E104 for indentation and E105 for
a missing block. Lines and columns count from 1.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from difflib import get_close_matches
from typing import Any

from lark import Token
from lark.exceptions import UnexpectedCharacters, UnexpectedInput, UnexpectedToken

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building.children import Problem, span_of
from spectrace.core.spec.language.building.expressions import reserved_word_hint
from spectrace.core.spec.language.hints import FixableDiagnostic, did_you_mean
from spectrace.core.spec.language.parsing.common_errors import (
    COMMON_ERRORS,
    FOREIGN_COMMENT,
    IN_STEPS,
    PYTHON_STATEMENTS,
    SYNONYMS,
)
from spectrace.core.spec.language.parsing.lalr import parser, run
from spectrace.core.spec.language.parsing.layout import BadIndent
from spectrace.core.spec.language.parsing.pasted import describe_character
from spectrace.core.spec.language.parsing.raw_lines import line_span, open_before
from spectrace.core.spec.language.syntax import DECLARATIONS, MEMBERS, STATEMENTS

OPERANDS = s.words("NAME NUMBER NOT LPAR FORALL EXISTS SELF SENT TRUE FALSE NONE")
LET_HINT = "write `let x = 1. x + x`, or begin a line with the `let` and go on directly below it"
CONTINUE_HINT = "to continue on the next line, use brackets or indent it further"


def parse_or_explain(source: Source, start: str) -> s.File | s.Expr:
    """The tree of a text for a start symbol. Raises SpecErrors for the first error."""
    try:
        return run(source.text, start)[0]
    except (UnexpectedInput, BadIndent) as error:
        raise SpecErrors([explain(source, error)]) from None


def explain(source: Source, error: UnexpectedInput | BadIndent) -> Diagnostic:
    """The diagnostic for one failure of the parser."""
    if isinstance(error, BadIndent):
        columns = ", ".join(map(str, error.wanted[:-1])) + f" or {error.wanted[-1]}"
        text = "this indentation matches no enclosing block"
        problem = Problem("E104", text, error.span, f"{columns} spaces before the first word")
    elif isinstance(error, UnexpectedCharacters):
        problem = _explain_character(source, error)
    else:
        assert isinstance(error, UnexpectedToken)
        problem = _explain_token(source, error)
    code, message, span, expected, hint = problem
    return FixableDiagnostic(code, message, span, source, expected, hint)


def expected_terminals(e: UnexpectedInput) -> frozenset[str]:
    """Returns the terminals that the parser would have accepted at an error."""
    parser: Any = e.interactive_parser
    # These are special cases of a name and of a comma.
    return frozenset(parser.accepts()) - {
        "ALWAYS",
        "EVENTUALLY",
        "LAMBDA",
        "COMMA_BEFORE_UPDATE",
        "CONST",
        "GENERIC",
        "IS",
        "REST",
    }


def _match_common_error(source: Source, line: int, column: int) -> Problem | None:
    """Returns the problem for the first entry of COMMON_ERRORS that matches here, or None.

    An entry has a regex for the line before the error, and one for the text at it. The underline
    begins at the first one's group, if it has one: in `a && b`, the parser stops at the second `&`,
    and both are underlined.
    """
    text = source.line(line)
    before = text[: column - 1]
    here = text[column - 1 :]
    for left, right, message, hint in COMMON_ERRORS:
        at_error = re.match(right, here)
        if at_error and (before_error := re.search(left, before)):
            start = before_error.start(1) + 1 if before_error.lastindex else column
            # A comment and spaces at the end of the match are not underlined.
            width = len(re.sub(r"\s*(#.*)?$", "", at_error.group(0))) or 1
            return Problem("E103", message, Span(line, start, line, column + width), None, hint)
    return None


def _explain_character(source: Source, e: UnexpectedCharacters) -> Problem:
    if common := _match_common_error(source, e.line, e.column):
        return common
    at = Span(e.line, e.column, e.line, e.column + 1)
    char, hint = describe_character(source.snippet(at))
    expected = describe_terminals(expected_terminals(e))
    return Problem("E102", f"{char} is not a valid character here", at, expected, hint)


def _explain_token(source: Source, e: UnexpectedToken) -> Problem:
    """Returns the error for an unexpected token. The most specific explanation that fits wins."""
    token: Token = e.token
    accepts = expected_terminals(e)
    line = token.line or 1
    column = token.column or 1
    is_first = not source.line(line)[: column - 1].strip()
    # Only a block may follow. Its header is the last line with code above the token, or the token's
    # own line if the token is not the first there.
    if accepts == {"_INDENT"}:
        return _explain_missing_block(
            source, _code_line_above(source, line if is_first else line + 1) or 1
        )
    if python := _name_python_statement(source, line):
        return python
    # The first word of a line, outside brackets.
    is_code = not re.match(FOREIGN_COMMENT, source.line(line)[column - 1 :])
    is_code = is_code and not source.line(line).startswith('"""', column - 1)
    if is_first and is_code and token.type not in ("_NL", "$END") and not open_before(source, line):
        at = Span(line, column, line, token.end_column or column + 1)
        misplaced = _explain_layout(source, token, at, accepts)
        return misplaced or _explain_first_word(token, at, accepts)
    start = _line_end(source, line).column if token.type == "_NL" else column
    if common := _match_common_error(source, line, start):
        return common
    before = (e.token_history or [None])[-1]
    if before is not None and before.type == "NAME" and before in s.KEYWORDS and "PLUS" in accepts:
        # The parser notices only at the next token that a reserved word is used as a name.
        text = f"`{before}` is not allowed here"
        return Problem("E103", text, span_of(before), "an expression", reserved_word_hint(before))
    if token.type in ("_NL", "$END"):
        return _explain_early_end(source, line, accepts)
    at = Span(line, column, token.end_line or line, token.end_column or column + 1)
    return _explain_other(source, token, at, accepts)


def _name_python_statement(source: Source, line: int) -> Problem | None:
    """The error for a line that begins with a statement of Python, unless it assigns that word."""
    first = re.match(r"\s*(\w+)\b(?![.\[]|\s*[-+:]?=)", source.line(line))
    if not first or first[1] not in PYTHON_STATEMENTS or open_before(source, line):
        return None
    at = Span(line, first.start(1) + 1, line, first.end(1) + 1)
    return Problem("E103", f"there is no `{first[1]}`", at, None, PYTHON_STATEMENTS[first[1]])


def _code(source: Source, line: int) -> str:
    """A line without its comment."""
    return source.line(line).split("#")[0].rstrip()


def _code_line_above(source: Source, line: int) -> int:
    """The number of the last line with code before this one; 0 if there is none."""
    return next((n for n in range(line - 1, 0, -1) if _code(source, n)), 0)


def _line_end(source: Source, line: int) -> Span:
    """The column after the last word of a line."""
    end = line_span(source, line).end_column
    return Span(line, end, line, end + 1)


def _explain_missing_block(source: Source, header_line: int) -> Problem:
    words = _code(source, header_line).split()[:2]
    hint: str | None
    if "scenario" in words:
        content, hint = "steps", "`...` stands for any steps"
    elif words[:1] == ["process"] or words == ["single", "process"]:
        content, hint = "variables, actions and `on …`", None
    else:
        content, hint = "statements", "`pass` does nothing"
    at = line_span(source, header_line)
    return Problem("E105", "the block is missing", at, f"indented {content} below it", hint)


def _explain_layout(
    source: Source, token: Token, at: Span, accepts: frozenset[str]
) -> Problem | None:
    """Returns the error at the first word of a line, if the cause is the layout; else None.

    The cases are, in this order: a deeper line that was read as the rest of the one above; an
    indented line at the top level; `either` or `or` outside `steps`; and an unfinished line above.
    """
    above = _code_line_above(source, at.line)
    indent = line_span(source, above).column - 1 if above else 0
    top_level = "no spaces before a declaration"
    if at.column - 1 > indent and "_NL" in accepts:
        text = f"this line is indented deeper than line {above}, so it continues it"
        expected = f"{indent} spaces before a new line of the block" if indent else top_level
        return Problem("E104", text, at, f"{expected}, or the rest of line {above}")
    if "DOT" in accepts and above and re.search(r"\blet\b", _code(source, above)):
        return Problem("E103", "the `let` above has not ended", at, None, LET_HINT)
    if token.type == "_INDENT" or (at.column > 1 and accepts & {"SORT", "PROTOCOL"}):
        text = "this line is indented, but no line above opens a block"
        return Problem("E104", text, at, top_level)
    if not above:
        return None
    word = _code(source, above).strip()
    if word in ("either", "or") and "EITHER" not in accepts:
        hint = "`choose` takes any element; `either` belongs inside `steps`"
        return _cannot_begin(word, line_span(source, above), None, hint)
    # Here the parser can neither end a line or block, nor begin a new one.
    if not accepts & {"_NL", "_DEDENT", "SORT", "REQUIRE", "ON"}:
        text = f"line {above} is not finished"
        return Problem(
            "E103", text, _line_end(source, above), describe_terminals(accepts), CONTINUE_HINT
        )
    return None


def _explain_first_word(token: Token, at: Span, accepts: frozenset[str]) -> Problem:
    """The error for a line that starts with an unexpected word."""
    if {"WHILE", "EITHER"} <= accepts:
        hint: str | None = IN_STEPS.get(token) or "statements belong inside an `action` or `on`"
    elif token == "else" and "REQUIRE" in accepts:
        hint = "`else` follows only the block of an `if`; for a loop, set a local before `break`"
    else:
        words = DECLARATIONS if at.column == 1 else (*MEMBERS, *STATEMENTS)
        keywords = [word for word in words if word.upper() in accepts]
        # TLA+'s `WF_vars` and `SF_vars` get the hint for the word "fairness".
        hint = _keyword_hint(re.sub(r"^[WS]F_.*", "fairness", token), keywords or DECLARATIONS)
    return _cannot_begin(token, at, describe_terminals(accepts), hint)


def _cannot_begin(word: str, at: Span, expected: str | None, hint: str | None) -> Problem:
    return Problem("E103", f"a line cannot begin with `{word}` here", at, expected, hint)


def _keyword_hint(token: str, keywords: Sequence[str]) -> str | None:
    """A hint at the keyword that was meant, or at where a misplaced one belongs."""
    if token in SYNONYMS:
        return SYNONYMS[token]
    if near := get_close_matches(token, keywords, 1, 0.7):
        return did_you_mean(near[0])
    if token == "var":
        return "`let` declares a local; state is declared outside actions"
    if token in ("on", "durable"):
        return f"`{token}` belongs inside a `process`"
    if token in STATEMENTS:
        return f"`{token}` belongs inside an `action` or `on`"
    if token in DECLARATIONS:
        return f"`{token}` is a declaration: write it without spaces before it"
    return None


def _explain_early_end(source: Source, line: int, accepts: frozenset[str]) -> Problem:
    """Returns the error for a line that ends where more is needed."""
    hint = None
    if accepts == {"ELSE"}:
        hint = "`a if c else b` needs its `else`"
    elif "DOT" in accepts and re.search(r"\blet\b", _code(source, line)):
        hint = LET_HINT
    elif "FORALL" in accepts and "EQUAL" not in accepts:
        hint = CONTINUE_HINT
    # If `:=` may follow a word that is alone on its line, the word was read as the target of an
    # assignment. It is more likely a foreign keyword, or a call without parentheses.
    word = _code(source, line).strip()
    if _may_assign(accepts) and word.isidentifier():
        hint = SYNONYMS.get(word) or f"`{word}()` runs the block of a definition"
    at = _line_end(source, line)
    return Problem("E103", "the line ends too early", at, describe_terminals(accepts), hint)


def _may_assign(accepts: frozenset[str]) -> bool:
    anonymous = (t for t in accepts if t.startswith("__"))
    return "COLONEQUAL" in accepts or any(terminal_text(t) == ":=" for t in anonymous)


def _explain_other(source: Source, token: Token, at: Span, accepts: frozenset[str]) -> Problem:
    """Returns the error for an unexpected token that no more specific explanation fits."""
    # `first` matches if only one word precedes the token on its line.
    first = re.match(r"\s*(\w+)\s+$", source.line(at.line)[: at.column - 1])
    is_target = _may_assign(accepts)
    if first and first[1].upper() not in accepts and is_target and token.type in OPERANDS:
        # A misspelt keyword, as in `requre x > 3`, is parsed as a variable.
        word = Span(at.line, first.start(1) + 1, at.line, first.end(1) + 1)
        expected = "require, discard, let, choose, if, for, send, pass, an assignment, or a call"
        return _cannot_begin(first[1], word, expected, _keyword_hint(first[1], STATEMENTS))
    if token.type in ("_INDENT", "_DEDENT"):
        return Problem("E104", "the indentation changes here", at, describe_terminals(accepts))
    hint = None
    if {"COMMA", "PLUS", "RPAR"} <= accepts:
        hint = "two values need something between them: `,` or an operator"
    elif token in s.RESERVED and "NAME" in accepts:
        hint = f"`{token}` is a reserved word"
    return Problem("E103", f"`{token}` is not allowed here", at, describe_terminals(accepts), hint)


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

# Each entry has the name of a group, its markers and its members. If all markers are expected, the
# name is shown in place of the members. The order matters, since the members of one group are
# removed before the next is tried.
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
        "IMPORT STEPS DIALS VAR GHOST DURABLE DEF ACTION ON JOINTLY STRONGLY FAIR _DEDENT",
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
            "ASSERT DOCSTRING WHILE DEL RETURN BREAK CONTINUE LBRACE _DEDENT ELIF ELSE"
        ),
    ),
    (
        "an expression",
        "NAME FORALL",
        "NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB LBRACE NOT MINUS FORALL EXISTS ENABLED "
        "LET",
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
    ("`:=`", "EQUAL __:=", "EQUAL __:= __+= __-= __*= __//= __%= __|= __&="),
    ("a part of a variable", "FIELD QUOTE", "FIELD QUOTE LSQB"),
]


def describe_terminals(accepts: frozenset[str]) -> str:
    """The expected terminals as a readable list."""
    # The terminals that Lark has named are renamed by their text, as in `__==`.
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
