"""Pygments lexers for the site. That of specs is translated from the editor's TextMate grammar."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, ClassVar

from pygments.lexer import RegexLexer, include, words
from pygments.lexers import LEXERS
from pygments.token import Comment, Keyword, Name, Number, Operator, String, Text

__all__ = ["SpecLexer", "TlaLexer"]  # Pygments loads these

GRAMMAR = Path(__file__).parents[1] / "editors/vscode/syntaxes/spectrace.tmLanguage.json"
TOKENS = {  # by the beginning of a TextMate scope; the first match counts
    "comment": Comment,
    "string": String,
    "constant.numeric": Number,
    "constant": Name.Constant,
    "keyword.operator.word": Keyword,
    "keyword.operator": Operator,
    "keyword": Keyword,
    "storage": Keyword.Type,
    "entity": Name.Function,
    "support": Name.Builtin,
    "variable.language": Name.Builtin,
    "variable": Name,
}
OTHER_TEXT = (r"\w+|[\s\S]", Text)
TLA_KEYWORDS = """
    ASSUME CASE CHOOSE CONSTANT CONSTANTS DOMAIN ELSE ENABLED EXCEPT EXTENDS IF IN INSTANCE LAMBDA
    LET LOCAL MODULE OTHER RECURSIVE SUBSET THEN THEOREM UNCHANGED UNION VARIABLE VARIABLES WITH
    algorithm await begin do either else end fair goto if or process then variables while with
"""


def find_token(scope: str) -> Any:
    return next(token for prefix, token in TOKENS.items() if scope.startswith(prefix))


def colour_groups(captures: dict[str, Any]) -> Any:
    """Like `bygroups` of Pygments, but keeps the text between the groups."""

    def split(_: RegexLexer, match: Any) -> Iterator[tuple[int, Any, str]]:
        position = match.start()
        for group, capture in captures.items():
            start, end = match.span(int(group))
            if start >= 0:
                yield position, Text, match.string[position:start]
                yield start, find_token(capture["name"]), match.string[start:end]
                position = end
        yield position, Text, match.string[position : match.end()]

    return split


def translate_pattern(pattern: str) -> str:
    """TextMate matches within one line, and allows look-behinds of several widths."""

    def separate(look_behind: re.Match[str]) -> str:
        return "(?:" + "|".join(f"(?<={part})" for part in look_behind[1].split("|")) + ")"

    return re.sub(r"\(\?<=((?:\\.|[^\[)])*)\)", separate, pattern.replace(r"\s", " "))


def translate_grammar(grammar: dict[str, Any]) -> dict[str, list[Any]]:
    """Returns the states of a lexer. A rule with `begin` and `end` gets a state of its own."""
    states: dict[str, list[Any]] = {}

    def translate(rule: dict[str, Any]) -> Any:
        if "include" in rule:
            return include(rule["include"].removeprefix("#"))
        if "begin" in rule:
            state = rule["begin"]
            leave = (rule["end"], Text, "#pop")
            states[state] = [leave, *map(translate, rule["patterns"]), OTHER_TEXT]
            return rule["begin"], colour_groups(rule["beginCaptures"]), state
        pattern = translate_pattern(rule["match"])
        if "captures" in rule:
            return pattern, colour_groups(rule["captures"])
        return pattern, find_token(rule["name"])

    for name, part in grammar["repository"].items():
        states[name] = list(map(translate, part["patterns"]))
    states["root"] = [*map(translate, grammar["patterns"]), OTHER_TEXT]
    return states


class SpecLexer(RegexLexer):
    name = "spectrace"
    aliases = (name,)
    tokens = translate_grammar(json.loads(GRAMMAR.read_text(encoding="utf-8")))


class TlaLexer(RegexLexer):
    name = "tla"
    aliases = (name,)
    tokens: ClassVar = {
        "root": [
            (r"\\\*.*|-{4,}|={4,}", Comment),
            (r"\(\*(?!\s*--)[\s\S]*?\*\)", Comment),  # unless it holds PlusCal
            (r'"[^"\n]*"', String),
            (words(TLA_KEYWORDS.split(), suffix=r"\b"), Keyword),
            (r"/\\|\\/|\\[A-Za-z]+|[WS]F_", Keyword),
            (r"(TRUE|FALSE|BOOLEAN)\b", Name.Constant),
            (r"\w+(?=(\([\w, ]*\))? *==)", Name.Function),
            (r"\d+\b", Number),
            OTHER_TEXT,
        ]
    }


def register_lexers() -> None:
    for lexer in (SpecLexer, TlaLexer):
        LEXERS[lexer.__name__] = (__name__, lexer.name, lexer.aliases, (), ())
