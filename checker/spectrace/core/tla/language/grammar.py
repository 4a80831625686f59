"""Parses a TLA+ module with tree-sitter, and explains its syntax errors.

The grammar rejects a few things that TLA+ allows, such as a field named `Int`. Such tokens are
*disguised*: the parser sees a name of the same length, like `xxx`. So all positions stay right, and
the reader of the tree (parse.py) takes the real text from the source.

tree-sitter gives no messages. It only marks nodes as erroneous or missing, often far from the
cause. So after a failure, the text is first searched for an invalid character, and then for an
unmatched bracket. Only without these is the first marked node reported, with the first of `_HINTS`
that matches its line.
"""

from __future__ import annotations

import ctypes
import re
from functools import cache, partial

import tree_sitter
import tree_sitter_tlaplus
from tree_sitter import Node

from spectrace.core.base.deadline import interruptible, is_stop_deferred, raise_deferred_stop
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.source import Span
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.nesting import check_nesting
from spectrace.core.tla.language.text import STRING, Code, locate_offset
from spectrace.core.tla.semantics.terms import Location

_CAPSULE_NAME = b"tree_sitter.Language"  # a capsule keeps only the address of its name
_CHUNK_BYTES = 4096
_BRACKETS = {"(": ")", "[": "]", "{": "}", "<<": ">>", "⟨": "⟩"}
_BRACKET = compile_on_use(rf'{STRING}|!<<|!>>|<<|>>|[()\[\]{{}}⟨⟩"]')
# The grammar lacks `I!+` as an operator argument.
_SELECTED_SYMBOL = compile_on_use(
    rb"(?<=[\w)@:]!)(?!<<|>>|[@:](?![@>]))(?:[-+*/^%&|@<>:.#$?=]+|\\[a-z]+)(?= *[,)\n])"
)
# The grammar reserves these words, but in TLA+ they can also be the names of fields.
_PREDEFINED_NAME = compile_on_use(rb"(?<![\w\\])(?:Nat|Int|Real|BOOLEAN|STRING|TRUE|FALSE)\b")
_UNUSUAL = compile_on_use(rf"{STRING}|[^ -~\t\n]")
_MATHEMATICAL = compile_on_use("[¬×÷‥…‖‼⁇⁺ℕℤℝ〈〉\u2190-\u22ff\u25a0-\u25ff\u27c0-\u2aff]")
ARROW_HINT = "functions and records are written with `|->`; `[S -> T]` is a set of functions"
# For common slips: a pattern for the line with the error, and the hint.
_HINTS = {
    r"(?:^|==|=>|/\\|\\/|[(:]|\b(?:IF|THEN|ELSE|IN))\s*![\w(]": "write `~` for negation",
    r"!=": "write `#` or `/=` for inequality",
    r"^\s*\w+(\([\w\s,]*\))?\s*=[^=<>|]": "a definition needs `==`",
    r",\s*[)\]}]|,\s*>>": "remove the comma before the closing bracket",
    r"\bIF\b(?!.*\bELSE\b)": "every IF needs THEN and ELSE",
    r"\bLET\b(?!.*\bIN\b)": "every LET needs IN",
    r"\bEXCEPT\b(?!\s*!)": "an update is written `[f EXCEPT ![x] = e]`",
    r"\\[AE]\b[^:]*$": "a quantifier is written `\\A x \\in S : P`",
    r"\[\s*\w+\s*(,|\\in|\|->)(?!.*CASE)[^\[\]]*[^|]->|\[\s*\w+\s*->[^\[\]{(<]*,": ARROW_HINT,
    r"//|/\*": "comments are written `\\* ...` or `(* ... *)`",
}
_GENERAL_HINT = "look for a missing operator, operand or comma here or just before"


@cache
def _load_language() -> tree_sitter.Language:
    language: object = tree_sitter_tlaplus.language()
    if isinstance(language, int):  # an address, which tree-sitter has deprecated for a capsule
        signature = ctypes.PYFUNCTYPE(ctypes.py_object, *[ctypes.c_void_p] * 3)
        language = signature(("PyCapsule_New", ctypes.pythonapi))(language, _CAPSULE_NAME, None)
    return tree_sitter.Language(language)


def parse_tree(code: Code) -> Node:
    """The node of the one module in `code`. Raises SpecErrors."""
    # Too many open bulleted lists overrun a buffer of the parser. If a syntax error could open that
    # many, such errors are first looked for in a text without lists (nesting.py).
    if without_lists := check_nesting(code):
        _parse_module(code, without_lists)
    return _parse_module(code, code.data)


def _parse_module(code: Code, data: bytes) -> Node:
    data = _PREDEFINED_NAME.sub(_disguise, data)
    root = _run_parser(data)
    if root.has_error:
        root = _run_parser(_SELECTED_SYMBOL.sub(_disguise, data))
    if root.has_error:
        raise _find_invalid_character(code) or _find_unmatched_bracket(code) or _explain(code, root)
    modules = [child for child in root.named_children if child.type == "module"]
    if not modules:
        location = Location(code.source, code.span(root.start_point, root.start_point))
        hint = "a module begins with `---- MODULE Name ----`"
        raise errors.error(errors.SYNTAX, "the module's first line is not valid", location, hint)
    return modules[0]


def _run_parser(data: bytes) -> Node:
    """Parses a text in chunks, because Python handles limits and Ctrl-C only when it runs."""

    def read_for_parser(offset: int, _: object) -> bytes:
        return b"" if is_stop_deferred() else data[offset : offset + _CHUNK_BYTES]

    with interruptible():
        tree = tree_sitter.Parser(_load_language()).parse(read_for_parser)
    raise_deferred_stop()
    return tree.root_node


def _disguise(token: re.Match[bytes]) -> bytes:
    """A plain name in place of a token. The reader takes the text of names from `Code.data`."""
    return b"x" * len(token[0])


def _report(
    code: Code, token: re.Match[str], message: str, hint: str, mistake: errors.Mistake | None = None
) -> SpecErrors:
    row = code.text.count("\n", 0, token.start()) + 1
    column = token.start() - code.text.rfind("\n", 0, token.start())
    span = Span(row, column, row, column + len(token[0]))
    return errors.error(errors.SYNTAX, message, Location(code.source, span), hint, mistake)


def _find_invalid_character(code: Code) -> SpecErrors | None:
    for token in _UNUSUAL.finditer(code.text):
        character = token[0]
        if len(character) > 1 or _MATHEMATICAL.match(character):
            continue
        import unicodedata

        name = unicodedata.name(character, "a control character").lower()
        hint = "outside of comments and strings, write ASCII or the mathematical symbols of TLA+"
        if character == "\ufffd":
            hint = "save the file as UTF-8"
        message = f"invalid character U+{ord(character):04X} ({name})"
        return _report(code, token, message, hint, errors.Mistake.LEXICAL)
    return None


def _find_unmatched_bracket(code: Code) -> SpecErrors | None:
    opened: list[re.Match[str]] = []
    report = partial(_report, code)
    for token in _BRACKET.finditer(code.text):
        if token[0] == '"':
            hint = 'end it with `"` in the same line'
            return report(token, "this string is never closed", hint, errors.Mistake.LEXICAL)
        if token[0] in _BRACKETS:
            opened.append(token)
        elif token[0] in _BRACKETS.values():
            if not any(_BRACKETS[bracket[0]] == token[0] for bracket in opened):
                hint = "remove it, or add the opening bracket"
                return report(token, f"this `{token[0]}` closes nothing", hint)
            if _BRACKETS[opened[-1][0]] != token[0]:
                break
            opened.pop()
    if not opened:
        return None
    last = opened[-1]
    return report(last, f"this `{last[0]}` is never closed", f"add `{_BRACKETS[last[0]]}`")


def _explain(code: Code, root: Node) -> SpecErrors:
    """Returns an error for the first and innermost node that tree-sitter has marked."""
    node = root
    while inner := [child for child in node.children if child.has_error or child.is_missing]:
        node = inner[0]
    if node.is_missing:
        is_operand = node.is_named or (node.type.isalpha() and not node.type.isupper())
        message = "an expression is missing" if is_operand else f"`{node.type}` is missing"
    else:
        if node.end_point[0] - node.start_point[0] > 1 and node.children:
            node = _first_unfinished(node)
        written = code.data[node.start_byte : node.end_byte].decode(errors="replace")
        word = written.split("\n")[0].strip()[:40]
        # The rows that `parse_expression` puts in front of an expression are not the user's.
        is_added = node.start_point[0] < code.added_rows
        message = "this expression is not complete" if is_added else f"syntax error at `{word}`"
    if node.start_byte >= len(code.data) - 1:
        location = locate_offset(code.source, len(code.source.text) - 1, len(code.source.text))
    else:
        location = Location(code.source, code.span(node.start_point, node.end_point))
    line = code.source.line(location.span.line)
    hint = next((hint for form, hint in _HINTS.items() if re.search(form, line)), _GENERAL_HINT)
    return errors.error(errors.SYNTAX, message, location, hint)


def _first_unfinished(error: Node) -> Node:
    """Returns the node to blame in an error that spans many lines.

    It is the one that follows the last complete declaration or definition.
    """
    complete = ("_definition", "_declaration", "_line", "extends", "theorem", "assumption")
    children = error.children
    ends = [index for index, child in enumerate(children) if child.type.endswith(complete)]
    return children[min(ends[-1] + 1, len(children) - 1)] if ends else children[0]
