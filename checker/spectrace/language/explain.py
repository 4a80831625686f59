"""Turns a parser error into a Diagnostic in the user's terms.

An error that is not in the table COMMON_MISTAKES is explained by listing the tokens that were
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
from spectrace.language import syntax as s
from spectrace.language.building.expressions import reserved_word_hint
from spectrace.language.lalr import parser
from spectrace.language.layout import BadIndent
from spectrace.language.pasted import describe_character
from spectrace.language.raw_lines import open_before
from spectrace.language.syntax import DECLARATIONS, MEMBERS, STATEMENTS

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

# Hints for keywords of other languages at the start of a line.
SYNONYMS = {
    **dict.fromkeys(
        ["when", "guard", "await", "assert", "precondition"], "did you mean `require`?"
    ),
    **dict.fromkeys(["const", "constant", "constants", "parameter"], "did you mean `param`?"),
    **dict.fromkeys(["variable", "variables", "vars", "state"], "did you mean `var`?"),
    **dict.fromkeys(["struct", "class", "datatype"], "did you mean `record`?"),
    **dict.fromkeys(["property", "safety", "always", "theorem"], "did you mean `invariant`?"),
    **dict.fromkeys(["broadcast", "emit"], "did you mean `send`?"),
    **dict.fromkeys(["func", "function", "fn", "let", "pred", "predicate"], "did you mean `def`?"),
    **dict.fromkeys(
        ["while", "loop"],
        "`for x in S` runs once for every element; `steps` repeat actions by `while`",
    ),
    **dict.fromkeys(
        ["VARIABLE", "VARIABLES"], "`var x: T = …` declares a variable with its initial value"
    ),
    **dict.fromkeys(
        ["CONSTANT", "CONSTANTS"],
        "`param n: int` is a number that instances set, `sort Node` a set of identities",
    ),
    **dict.fromkeys(
        ["Init", "init", "initially"],
        "a variable has its initial value where it is declared: `var x: T = …`",
    ),
    **dict.fromkeys(
        ["Next", "Spec"], "each `action` is a step of the protocol; no formula puts them together"
    ),
    **dict.fromkeys(
        ["EXTENDS", "LOCAL"], "everything built in is there; `spectrace guide` lists it"
    ),
    **dict.fromkeys(["UNCHANGED", "unchanged", "frame"], "what is not assigned stays as it is"),
    **dict.fromkeys(
        ["temporal", "ltl", "eventually", "fairness"],
        "`liveness NAME: always eventually P`, and `fair action`",
    ),
    **dict.fromkeys(["val", "pure"], "`def f(a: T) = …` names a value"),
    **dict.fromkeys(
        ["macro", "inline", "procedure", "call"],
        "`def f(a: T)` and a block names statements, and a line `f(x)` runs them",
    ),
    **dict.fromkeys(
        ["nondet", "any", "pick", "oneof", "with"], "`choose x in S` chooses any element"
    ),
    **dict.fromkeys(
        ["proctype", "active", "machine", "actor", "role", "fair_process"],
        "`process NAME` has a process for each identity of the sort NAME",
    ),
    **dict.fromkeys(
        ["from", "use", "include", "INSTANCE"],
        "`import queue` brings the names `queue.put` and so on",
    ),
    **dict.fromkeys(["module", "MODULE", "spec"], "`protocol NAME` begins a spec"),
    **dict.fromkeys(
        ["break", "continue", "goto"],
        "an action is one step; `break` and `continue` stand between `steps`",
    ),
    **dict.fromkeys(
        ["view", "VIEW"], "`view x, y` in an instance: only these values tell its states apart"
    ),
    **dict.fromkeys(
        ["constraint", "CONSTRAINT", "ACTION_CONSTRAINT"],
        "`bound EXPR` in an instance; with primes it cuts steps",
    ),
    "return": "an action returns nothing; what others shall know is sent",
}

IN_STEPS = {  # hints for a wrong first word directly inside `steps`
    **dict.fromkeys(
        ["require", "when", "wait", "receive"],
        "`await EXPR` waits for a condition, `on M` for a message",
    ),
    **dict.fromkeys(["goto", "return"], "`if`, `while` and `break` say which step is next"),
    **dict.fromkeys(["loop", "repeat", "forever"], "write `while true`"),
    **dict.fromkeys(["step", "atomic", "label"], "write `action`"),
    "for": "`while` repeats steps",
}

# fmt: off
# Regex for the text before the error (its group is underlined too), regex for the text at the
# error, message, hint.
COMMON_MISTAKES: list[tuple[str, str, str, str]] = [
    (r"\b([WS]F_)[^#]*$", r"", "fairness is no formula here", "`fair action A`, or `strongly fair action A`"),
    (r"(&)$", r"&", "`&&` is not an operator", "write `and`"),
    (r"(\|)$", r"\|", "`||` is not an operator", "write `or`"),
    (r"", r"!(?!=)", "`!` is not an operator", "write `not`"),
    (r"", r"~", "`~` is not an operator", "write `not`"),
    (r"", r"<?->", "`->` stands only in the type of a map", "write `implies`, or `==` for equivalence"),
    (r"", r"=>", "`=>` is not an operator", "write `implies`"),
    (r"(<=)$", r">", "`<=>` is not an operator", "write `==`"),
    (r"", r"<<", "`<<…>>` is a tuple of TLA+", "`(a, b)` is a tuple, and `[a, b]` a sequence"),
    (r"(<)$", r">", "`<>` is not an operator", "write `!=`"),
    (r"", r"/\\", r"`/\` is not an operator", "write `and`"),
    (r"", r"\\/", r"`\/` is not an operator", "write `or`"),
    (r"", r"\\(in|notin|cup|cap|union|intersect|subseteq|setminus|E|A|exists|forall|land|lor|lnot|neg|o|X|times)\b",
     "names with `\\` are those of TLA+", "here: `in`, `not in`, `|`, `&`, `subset`, `-`, `exists`, `forall`, `and`, `or`"),
    (r"\b(CHOOSE)\s+$", r"\w", "`CHOOSE` is not an operator", "`choose x in S where P` is a statement; `min(S)` is a value"),
    (r"\b(?:invariant|liveness|step|reachable)\b.*(?:^|[\s(])$", r"<>|\[\]\s*[(<\[]", "properties of behaviours are words",
     "`liveness NAME: always eventually P`"),
    (r"\b(invariant|step|reachable)\b.*:\s*(?:eventually|always)\s*$", r".", "an invariant is about one state",
     "`liveness NAME: eventually P`"),
    (r"\b(ENABLED)\s+$", r"\w", "`ENABLED` is not an operator", "write `enabled`"),
    (r"\b(lambda)\s*$", r"[\w:]", "functions are no values", "`[f(x) for x in q if c]` maps and filters a sequence"),
    (r"\[[^\]]*:[^\]]*$", r":\s*-?\w+\]", "a slice has no step", "`reversed(q)`, or `[q[i] for i in indices(q) if c]`"),
    (r"\b(?:forall|exists|choose)\s+$", r"\(", "only a comprehension takes tuples apart", "of a tuple `p`: `p[0]`, `p[1]`"),
    (r"^\s*record\s+\w+$", r"\s*(#.*)?$", "the fields are missing", "a record without fields is `Stop()`, and so is its value"),
    (r"(?:^|[:,])\s*view\s+\w.*,\s*(?:(?:fault|bound|hide|volatile|durable|network|(?:un)?fair|states|orbits)\s+|\w+\s*)$",
     r"=(?!=)|\w+", "a view takes the rest of its line", "write the next item in a line of its own"),
    (r"", r"/", "`/` is not an operator", "write `//` for division of whole numbers"),
    (r"(\*)$", r"\*", "`**` is not an operator", "there are no powers"),
    (r"^\s*(?:choose|for)\s+\w+\s*$", r":", "the elements come from a set", "write `in`: a type name is the set of its values"),
    (r"\bfor\s+\w+\s*$", r":", "the elements come from a set", "write `in`: a type name is the set of its values"),
    (r"", r"(\+\+|--)", "`++` and `--` are not operators", "write `x += 1`"),
    (r"^\s*(?:if|elif|for|while|action|on|steps|process|single|refines|import|scenario|impossible)\b.*$", r":\s*(#.*)?$",
     "a block has no `:` before it", "end the line here; the block is indented"),
    (r"^\s*def\b[^=]*\)\s*$", r":\s*(#.*)?$", "a block has no `:` before it", "end the line here; the block is indented"),
    (r"^\s*(?:else|either|or)$", r":\s*(#.*)?$", "a block has no `:` before it", "end the line here; the block is indented"),
    (r"^\s*else\s+$", r"if\b", "`else if` is one word", "write `elif`"),
    (r"^\s*(?:elseif|elsif|elsewhen)\b.*$", r".*", "`else if` is one word", "write `elif`"),
    (r"^\s*let\s+\w+\s*$", r":=", "`let` names a value once and for all", "write `=`"),
    (r"^\s*(?:param|type|enum|var|durable|ghost|def)\b.*$", r":=", "`:=` is for assignments in actions", "write `=`"),
    (r"^\s*(?:var|durable|ghost|param)\s+\w+\s*$", r"=", "the type is missing", "`x: T = …`"),
    (r"^\s*(?:var|durable|ghost)\s+\w+\s*$", r"in\b", "the type is missing", "`x: T in S`"),
    (r"^\s*(?:var|durable|ghost)\s+\w+\s*:[^=]*$", r"where\b", "`where` chooses among values", "`x: T in S where …`"),
    (r"^\s*import\s.*$", r"\(", "a name and its value stand on a line of their own",
     "`Item = Job`, indented below `import queue`"),
    (r"^\s*sort\s+\w+\s*$", r"=", "an instance gives a sort its size", "`instance small: X = 3`"),
    (r"^\s*(skip|noop|nothing)$", r"\s*(#.*)?$", "this statement is not known", "`pass` does nothing"),
    (r"\b([Oo]ption(?:al)?|[Mm]aybe)$", r"\[", "an optional type is not written so", "`T?` is a T or none"),
    (r"^\s*(?:require|if|elif|invariant|lemma|step|reachable|terminal|assume)\b.*$", r"=(?![=>])",
     "`=` does not compare", "write `==`"),
    (r"^\s*def\b[^=]*=.*$", r"=(?![=>])", "`=` does not compare", "write `==`"),
    (r"^\s*[\w.\[\]']+\s*$", r"==",
     "this compares, and nothing is done with the result", "write `:=` to assign, or `require` before it"),
    (r"^\s*[\w.]+(?:\[.*\])?'?\s*$", r"=(?![=>])", "`=` does not assign", "write `:=`"),
    (r":=.*$", r"=(?![=>])", "`=` does not compare", "write `==`"),
    (r"\b(?:forall|exists)\b[^.]*$", r"\s*(#.*)?$", "the body of a quantifier follows a `.`", "`forall x: T. …`"),
    (r"\b(?:forall|exists)\s+[\w, ]+$", r"\.",
     "what do these range over?", "`forall x: T. …` for a type, `forall x in S. …` for a set"),
    (r"\b(?:forall|exists)\b[^.]*$", r":", "the body of a quantifier follows a `.`", "`forall x: T. …`"),
    (r"\b(?:forall|exists)\s+[^.]*:\s*\w+\s*(?:,\s*\w+\s*)?$", r"([(\[=<>!+\-*%&|]|and\b|or\b|implies\b)=?",
     "the body of a quantifier follows a `.`", "`forall x: T. …`"),
    (r"\bif\b.*$", r"then\b", "there is no `then`", "`a if c else b` is a value; a statement is `if c` with an indented block"),
    (r"^\s*instance\b.*(=)$", r"=", "`==` compares", "write `=`"),
    (r"^\s*(?:var|durable|ghost|record|message|param|def|type)\b.*:\s*\w+\s*$", r"\|",
     "types are not joined by `|`", "`A or B` is one of two records, `T?` a T or none"),
    (r"", r"is\b", "`is` is not an operator", "`x in Req` asks whether x is a Req, and `x == none` whether there is a value"),
    (r"^\s*(?:match|case|switch)\b.*$", r".*", "there is no `match`", "`if x in Req` … `elif x in Ack` … tells records apart"),
    (r"^\s*on\s+\w+\s*\([\w, ]*$", r":", "the message says of which types its fields are", "only names here: `on M(a, b)`"),
    (r"", r"'", "there are no strings here", "name the values in an `enum`"),
    (r"", r"\"[^\"]*$", "this text does not end", "close it with `\"` on the same line"),
    (r"", r"\"", "there are no strings here", "name the values in an `enum`"),
    (r"", r";", "`;` separates nothing", "statements stand on lines of their own, items of an instance are separated by `,`"),
    (r"\b(?:set|seq|bag)$", r"[(<]", "the type of the elements stands in `[…]`", "`set[T]`, `seq[T, n]`, `bag[T, n]`"),
    (r"\bmap\s*$", r"\[", "a map is not written so", "`map K -> V`"),
    (r"\bmap\s+\w+\s*$", r"(to\b|:|=>|,)", "a map is not written so", "`map K -> V`"),
]
# fmt: on


def explain(source: Source, error: Exception) -> Diagnostic:
    """The diagnostic for one failure of the parser."""
    if isinstance(error, BadIndent):
        columns = ", ".join(map(str, error.wanted[:-1])) + f" or {error.wanted[-1]}"
        return Diagnostic(
            "E104",
            "this indentation is that of no line above",
            error.span,
            source,
            f"{columns} blanks before the first word",
        )
    assert isinstance(error, UnexpectedInput)
    if isinstance(error, UnexpectedCharacters):
        return _character(source, error)
    assert isinstance(error, UnexpectedToken)
    return _token(source, error)


def accepted(e: UnexpectedInput) -> frozenset[str]:
    """The terminals that the parser expected."""
    parser: Any = e.interactive_parser
    return frozenset(parser.accepts())


def _common_mistake(source: Source, line: int, column: int) -> tuple[str, str, Span] | None:
    """The first entry of COMMON_MISTAKES that matches here: message, hint, and the span to
    underline.
    """
    text = source.line(line)
    before = text[: column - 1]
    here = text[column - 1 :]
    for left, right, message, hint in COMMON_MISTAKES:
        found = re.match(right, here)
        if found and (behind := re.search(left, before)):
            start = behind.start(1) + 1 if behind.lastindex else column
            width = len(re.sub(r"\s*(#.*)?$", "", found.group(0))) or 1
            return message, hint, Span(line, start, line, column + width)
    return None


def _character(source: Source, e: UnexpectedCharacters) -> Diagnostic:
    slip = _common_mistake(source, e.line, e.column)
    if slip:
        return Diagnostic("E103", slip[0], slip[2], source, None, slip[1])
    at = Span(e.line, e.column, e.line, e.column + 1)
    char, hint = describe_character(source.snippet(at))
    return Diagnostic("E102", f"{char} means nothing here", at, source, words(accepted(e)), hint)


def _token(source: Source, e: UnexpectedToken) -> Diagnostic:
    token: Token = e.token
    accepts = accepted(e)
    line = token.line or 1
    column = token.column or 1
    first = not source.line(line)[: column - 1].strip()
    if accepts == {"_INDENT"}:
        return _no_block(source, line, first)
    if first and token.type not in ("_NL", "$END") and not open_before(source, line):
        return _first_word(source, token, accepts)
    slip = _common_mistake(
        source, line, column if token.type != "_NL" else _code_end(source.line(line))
    )
    if slip:
        return Diagnostic("E103", slip[0], slip[2], source, None, slip[1])
    before = (e.token_history or [None])[-1]
    if before is not None and before.type == "NAME" and before in s.RESERVED and "PLUS" in accepts:
        return _reserved(source, before)
    return _other(source, token, accepts)


def _reserved(source: Source, word: Token) -> Diagnostic:
    """A reserved word used as a name.  The parser only notices at the next token."""
    at = Span(word.line or 1, word.column or 1, word.end_line or 1, word.end_column or 1)
    return Diagnostic(
        "E103", f"`{word}` cannot stand here", at, source, "an expression", reserved_word_hint(word)
    )


def _code_end(text: str) -> int:
    """The column after the last word of a line."""
    return len(re.sub(r"\s*#.*", "", text).rstrip()) + 1


def _no_block(source: Source, line: int, first: bool) -> Diagnostic:
    """The error for a missing block.  Its header is the last line with code before the error.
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
        return Diagnostic(
            "E105",
            "the block is missing",
            at,
            source,
            "indented steps below it",
            "`...` stands for any steps",
        )
    return Diagnostic(
        "E105",
        "the block is missing",
        at,
        source,
        expected,
        None if process else "`pass` does nothing",
    )


def _first_word(source: Source, token: Token, accepts: frozenset[str]) -> Diagnostic:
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
            f"{indent} blanks before a new line of the block"
            if indent
            else "no blanks before a declaration"
        )
        expected += f", or the rest of line {above}"
        return Diagnostic(
            "E104",
            f"this line is indented deeper than line {above}, so it continues it",
            at,
            source,
            expected,
        )
    if token.type in ("_INDENT",) or (column > 1 and accepts & {"SORT", "PROTOCOL"}):
        return Diagnostic(
            "E104",
            "this line is indented, but no line above opens a block",
            at,
            source,
            "no blanks before a declaration",
        )
    word = source.line(above).split("#")[0].strip() if above else ""
    if word in ("either", "or") and "WHILE" not in accepts:
        start = source.line(above).index(word) + 1
        text = f"a line cannot begin with `{word}` here"
        other = "`choose` takes any element; `either` stands between `steps`"
        return Diagnostic(
            "E103", text, Span(above, start, above, start + len(word)), source, None, other
        )
    if (
        "_NL" not in accepts
        and above
        and "_DEDENT" not in accepts
        and not accepts & {"SORT", "REQUIRE", "ON"}
    ):
        end = _code_end(source.line(above))
        return Diagnostic(
            "E103",
            f"line {above} is not finished",
            Span(above, end, above, end + 1),
            source,
            words(accepts),
            "go on in the next line inside brackets, or indented deeper",
        )
    known = [
        w
        for w in (DECLARATIONS if column == 1 else [*MEMBERS, *STATEMENTS])
        if w.upper() in accepts
    ]
    near = get_close_matches(token, known or DECLARATIONS, 1, 0.7)
    hint = SYNONYMS.get(re.sub(r"^[WS]F_.*", "fairness", token))
    hint = hint or (f"did you mean `{near[0]}`?" if near else _misplaced(token))
    if {"WHILE", "EITHER"} <= accepts:
        hint = IN_STEPS.get(token) or "statements stand inside an `action` or `on`"
    return Diagnostic(
        "E103", f"a line cannot begin with `{token}` here", at, source, words(accepts), hint
    )


def _misplaced(token: str) -> str | None:
    """A hint that says where a misplaced keyword belongs."""
    if token == "var":
        return "`let` names a value; variables are declared outside actions"
    if token in ("on", "durable"):
        return f"`{token}` belongs inside a `process`"
    if token in STATEMENTS:
        return f"`{token}` belongs inside an `action` or `on`"
    if token in DECLARATIONS:
        return f"`{token}` is a declaration: write it without blanks before it"
    return None


def _other(source: Source, token: Token, accepts: frozenset[str]) -> Diagnostic:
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
        return _unknown_word(source, line, before.group(1), before.start(1) + 1, accepts)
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
        return Diagnostic(
            "E103",
            "the line ends too early",
            Span(line, end, line, end + 1),
            source,
            words(accepts),
            hint,
        )
    at = Span(line, column, token.end_line or line, token.end_column or column + 1)
    if token.type in ("_INDENT", "_DEDENT"):
        return Diagnostic("E104", "the indentation changes here", at, source, words(accepts))
    hint = _missing_comma_hint(accepts) or (
        f"`{token}` is a reserved word" if token in s.RESERVED and "NAME" in accepts else None
    )
    return Diagnostic("E103", f"`{token}` cannot stand here", at, source, words(accepts), hint)


def _missing_comma_hint(accepts: frozenset[str]) -> str | None:
    return (
        "two values need something between them: `,` or an operator"
        if {"COMMA", "PLUS"} <= accepts and "RPAR" in accepts
        else None
    )


def _unfinished_line_hint(accepts: frozenset[str]) -> str | None:
    if accepts == {"ELSE"}:
        return "`a if c else b` needs its `else`"
    if "FORALL" in accepts and "EQUAL" not in accepts:
        return "an expression goes on in the next line inside brackets, or indented deeper"
    return None


def _unknown_word(
    source: Source, line: int, word: str, column: int, accepts: frozenset[str]
) -> Diagnostic:
    """`requre x > 3`: a misspelt keyword was parsed as a variable, so the error comes at the next
    token.
    """
    near = get_close_matches(word, STATEMENTS, 1, 0.7)
    hint = SYNONYMS.get(word) or (f"did you mean `{near[0]}`?" if near else _misplaced(word))
    at = Span(line, column, line, column + len(word))
    return Diagnostic(
        "E103",
        f"a line cannot begin with `{word}` here",
        at,
        source,
        "require, discard, let, choose, if, for, send, pass, an assignment, or a call",
        hint,
    )


# ── expected tokens ──

# fmt: off
PUNCTUATION = {
    "EQUAL": "=", "COLON": ":", "LPAR": "(", "RPAR": ")", "COMMA": ",", "QMARK": "?", "LSQB": "[", "RSQB": "]", "MINUS": "-",
    "PLUS": "+", "STAR": "*", "PERCENT": "%", "LESSTHAN": "<", "MORETHAN": ">", "VBAR": "|", "AMPERSAND": "&", "DOT": ".",
    "QUOTE": "'", "LBRACE": "{", "RBRACE": "}", "FIELD": ".",
}

# Name of a group; the terminals that identify it; the terminals that it covers, which are not
# listed separately.
GROUPS: list[tuple[str, str, str]] = [
    ("a declaration", "SORT PARAM INVARIANT",
     "IMPORT STEPS PROTOCOL SORT PARAM TYPE ENUM RECORD QUORUM NETWORK MESSAGE ASSUME VAR GHOST "
     "DURABLE DEF ACTION PROCESS SINGLE"
     " INVARIANT LEMMA STEP REACHABLE RECOVERABLE LIVENESS REFINES TERMINAL INSTANCE SCENARIO "
     "IMPOSSIBLE JOINTLY STRONGLY FAIR"
     " $END"),
    ("a variable, definition, action or `on …`", "ON DURABLE",
     "IMPORT STEPS VAR GHOST DURABLE DEF ACTION ON JOINTLY STRONGLY FAIR _DEDENT"),
    ("a step, `if`, `while` or `either`", "WHILE EITHER",
     (
         "WHILE EITHER AWAIT BREAK CONTINUE IF PASS ACTION ON JOINTLY STRONGLY FAIR _DEDENT ELIF "
         "ELSE OR"
     )),
    ("a statement", "REQUIRE SEND",
     (
         "REQUIRE LET CHOOSE IF FOR PASS SEND NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB "
         "LBRACE _DEDENT ELIF ELSE"
     )),
    ("an expression", "NAME FORALL", "NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB LBRACE NOT MINUS FORALL EXISTS ENABLED"),
    ("a value", "NAME SELF", "NAME NUMBER TRUE FALSE NONE SELF SENT LPAR LSQB LBRACE"),
    ("a type", "MAP SEQ", "NAME NUMBER MAP SET SEQ BAG LPAR MINUS"),
    ("an operator", "AND PLUS",
     "AND OR IMPLIES NOT IN SUBSET PLUS MINUS STAR PERCENT VBAR AMPERSAND LESSTHAN MORETHAN IF "
     "WITH FIELD LSQB QUOTE"
     " __== __!= __<= __>= __// __.."),
    ("an operator", "PLUS STAR", "PLUS MINUS STAR PERCENT __//"),
    ("an item", "FAULT BOUND", "FAULT BOUND VIEW HIDE VOLATILE DURABLE SLOW EXPECT NAME"),
    ("a step as it is printed, `...` or `expect`", "GAP EXPECT", "GAP EXPECT NAME THE BYZANTINE"),
    ("a part of a variable", "FIELD QUOTE", "FIELD QUOTE LSQB"),
]
# fmt: on


def words(accepts: frozenset[str]) -> str:
    """The expected terminals as a readable list."""
    left = {f"__{terminal_text(t)}" if t.startswith("__") else t for t in accepts} - {"_DEDENT"}
    out: list[str] = []
    for name, signs, members in GROUPS:
        if set(signs.split()) <= left:
            left -= set(members.split())
            out.append(name)
    out += sorted(_word(t) for t in left)
    return (
        ", ".join(out[:-1]) + (" or " if len(out) > 1 else "") + out[-1] if out else "nothing more"
    )


def _word(terminal: str) -> str:
    special = {
        "NAME": "a name",
        "NUMBER": "a number",
        "STRING": "a text in quotes",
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
