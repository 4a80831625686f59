"""Writes the TextMate grammar, which colours specs in editors: `python editors/grammar.py`.

Its keywords come from the tables of the front end. Tests check that the file is up to date, and
that its colours agree with how the parser reads specs.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from spectrace.core.typed.operators import CALLS
from spectrace.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.language.lalr import parser
from spectrace.language.resolve import BUILT_IN, NETWORKS
from spectrace.language.syntax import DECLARATIONS, MEMBERS, RESERVED

FILE = Path(__file__).parent / "vscode" / "syntaxes" / "spectrace.tmLanguage.json"
CONSTANTS = {"true", "false", "none"}
TYPES = {"set", "seq", "bag", "map", "bool", "int"}
OPERATORS = {"and", "or", "not", "in", "implies", "subset"}
HEADS = {*DECLARATIONS, *MEMBERS}
ITEMS = {"fault", "bound", "view", "expect", "volatile", "durable", "hide", "slow", "asks", "by"}
ITEMS |= {"jointly", "strongly", "fair", "unfair", "on"}
# not used as a variable, whose name may be a keyword of declarations
NOT_A_VARIABLE = r"(?!\s*(?::=|\+=|-=|[\[.'(]))"
# after an operand; a word between two operands must be a keyword
AFTER_OPERAND = r"(?:^\s+|(?<=[\w)\]}\"] ))"
BEFORE_OPERAND = r"(?=\s+(?!(?:and|or|implies|in|not in|subset|if|else|with)\b)[\w(\"{\[])"


def words() -> set[str]:
    """Every keyword of the grammar."""
    return {t.pattern.value for t in parser().terminals if t.pattern.value.isidentifier()}


def any_of(found: set[str] | frozenset[str] | tuple[str, ...]) -> str:
    return "|".join(sorted(found))


def match(pattern: str, *scopes: str) -> dict[str, Any]:
    """A pattern and its scope, or the scopes of its groups."""
    if len(scopes) == 1:
        return {"match": pattern, "name": f"{scopes[0]}.spectrace"}
    return {
        "match": pattern,
        "captures": {str(i): {"name": f"{s}.spectrace"} for i, s in enumerate(scopes, 1)},
    }


def grammar() -> dict[str, Any]:
    """The whole grammar."""
    fairness = r"(?:(jointly)\s+)?(?:(strongly)\s+)?(?:(fair)\s+)?"
    fair = ("keyword.other", "keyword.other", "keyword.other")
    infix = words() - RESERVED - HEADS - (ITEMS - {"by"}) | {"on"}
    control = RESERVED - CONSTANTS - TYPES - OPERATORS - {"self"}
    return {
        "$comment": "written by editors/grammar.py",
        "name": "Spectrace",
        "scopeName": "source.spectrace",
        "patterns": [
            {"include": "#text"},
            {
                "begin": r"^(instance)\s+(\w+)\s*:",
                "beginCaptures": {
                    "1": {"name": "keyword.other.spectrace"},
                    "2": {"name": "entity.name.section.spectrace"},
                },
                "end": r"^(?=[^\s#)\]}])",
                "patterns": [
                    {"include": "#text"},
                    match(
                        rf"\b(expect)\s+({any_of(VERDICTS)})\b",
                        "keyword.other",
                        "constant.language",
                    ),
                    match(
                        rf"\b(fault)\s+({any_of(FAULTS)})\b", "keyword.other", "constant.language"
                    ),
                    match(rf"\b({any_of(COUNTS)})(?=\s+\d)", "support.constant"),
                    # also a common name of a variable
                    match(rf"(?:^\s+|(?<=[,:] ))(view){BEFORE_OPERAND}", "keyword.other"),
                    match(
                        rf"(?<![=<>+*/-] )\b(?:{any_of(ITEMS - {'view'})})\b(?!\s*[=<>+*/.-])",
                        "keyword.other",
                    ),
                    {"include": "#expression"},
                ],
            },
            match(
                rf"^\s*{fairness}(action|def|invariant|lemma|step|reachable|recoverable|liveness)\s+(\w+)",
                *fair,
                "keyword.other",
                "entity.name.function",
            ),
            match(
                rf"^\s*{fairness}(on)\s+(?:(restart)\b|(\w+))",
                *fair,
                "keyword.other",
                "keyword.other",
                "entity.name.type",
            ),
            match(
                r"^(?:(single)\s+)?(process|protocol|record|message|quorum|type|enum|refines)\s+(\w+)",
                "keyword.other",
                "keyword.other",
                "entity.name.type",
            ),
            match(rf"^(network)\s+({any_of(NETWORKS)})\b", "keyword.other", "constant.language"),
            match(r"^\s*(var|durable|ghost|param)\s+(\w+)", "keyword.other", "variable.other"),
            match(
                rf"^(?:({any_of(HEADS)})|\s+(expect))\b{NOT_A_VARIABLE}",
                "keyword.other",
                "keyword.other",
            ),
            {"include": "#expression"},
        ],
        "repository": {
            "text": {
                "patterns": [
                    match("#.*$", "comment.line.number-sign"),
                    match(r'"[^"\n]*"', "string.quoted.double"),
                ]
            },
            "expression": {
                "patterns": [
                    match(rf"\b(?:{any_of(OPERATORS)})\b", "keyword.operator.word"),
                    match(rf"\b(?:{any_of(CONSTANTS)})\b", "constant.language"),
                    match(r"\bself\b", "variable.language"),
                    match(rf"\b(?:{any_of(TYPES)})\b", "storage.type"),
                    match(rf"\b(?:{any_of(control)})\b", "keyword.control"),
                    match(rf"{AFTER_OPERAND}({any_of(infix)})\b{BEFORE_OPERAND}", "keyword.other"),
                    match(rf"(?<=: |\. )(?:always|eventually)\b{BEFORE_OPERAND}", "keyword.other"),
                    match(rf"\b(?:{any_of({*BUILT_IN, *CALLS})})(?=\()", "support.function"),
                    match(r"\b\w+(?=\()", "entity.name.function"),
                    match(r"\b\d+\b", "constant.numeric"),
                    match(r":=|\+=|-=|->|==|!=|<=|>=|//|\.\.|[-+*%|&<>=?']", "keyword.operator"),
                ]
            },
        },
    }


def text() -> str:
    return json.dumps(grammar(), indent=2, ensure_ascii=False) + "\n"


if __name__ == "__main__":
    FILE.write_text(text(), encoding="utf-8")
    print(f"wrote {FILE}")
