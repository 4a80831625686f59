"""Parses valid texts with the LALR tables that Lark has built ahead of time.

Importing Lark and loading its parser takes several times as long as parsing a spec, and what it
saves fits only one of its versions. So tests/generate_parser.py writes the tables as plain JSON.
Texts with errors go to Lark itself (lalr.py).

This is a plain shift-reduce parser. Each reduction calls the method of the Builder (building/) that
is named after the rule, which makes the syntax node. It follows Lark's conventions, so that both
parsers give the same tree: a `_rule` is spliced into its parent, and the lexer tries only the
terminals that the parser's state accepts. So a keyword is a plain name wherever the grammar does
not expect it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.building.children import Note
from spectrace.core.spec.language.parsing.layout import BadIndent, apply_layout
from spectrace.core.spec.language.syntax.tokens import Token, make_token

GRAMMAR = Path(__file__).with_name("grammar")
TABLES = GRAMMAR / "tables.json"
END = make_token("$END", "", 0, 0, 0, 0)

CleanParse = tuple[s.File, list[Note]]  # a tree and its ambiguities
Pattern = tuple[str, re.Pattern[str]]  # of the terminal with this name


class Rule(NamedTuple):
    """A grammar rule, which reduces the top `length` values of the stack to `symbol`."""

    symbol: str
    length: int
    spliced: list[int]  # the children that are `_rules`, last first; their children replace them
    is_transparent: bool  # a `?rule`: a single child stands for it
    method: str  # of the Builder; without one the value is the list of children


class State(NamedTuple):
    actions: dict[str, int | Rule]  # by symbol: the next state, or the rule to reduce by
    patterns: list[Pattern]  # that the lexer tries here


class Tables(dict[int, State]):
    """The parser's states by number. Each is unpacked from the JSON when it is first used."""

    def __init__(self) -> None:
        self._data = data = json.loads(TABLES.read_bytes())
        self._patterns = [(name, re.compile(text)) for name, text in data["patterns"]]
        self.starts: dict[str, list[int]] = data["starts"]  # the first and the last state
        self.ignored: list[str] = data["ignored"]
        self.literals: dict[str, str] = data["literals"]  # the names of keywords and signs
        self.by_initial: dict[str, list[str]] = {}
        for literal in sorted(self.literals, key=len, reverse=True):
            self.by_initial.setdefault(literal[0], []).append(literal)

    def __missing__(self, number: int) -> State:
        actions, reductions = self._data["states"][number]
        # The JSON has each rule and each set of lookahead terminals once, and states refer to them
        # by index.
        for rule, lookahead in reductions:
            terminals = self._data["lookaheads"][lookahead]
            actions |= dict.fromkeys(terminals, Rule(*self._data["rules"][rule]))
        # A line break may come anywhere, since layout.py drops those within a logical line.
        wanted = {*actions, *self.ignored, "_NL"}
        self[number] = State(actions, [pair for pair in self._patterns if pair[0] in wanted])
        return self[number]


load_tables = cache(Tables)


def parse_cleanly(text: str, first_line: int = 1) -> CleanParse | None:
    """Parses declarations that begin at this line, without recovery; None if there is an error."""
    builder = Builder()
    tree = try_parse("\n" * (first_line - 1) + text.removesuffix("\n") + "\n", "start", builder)
    return None if tree is None or builder.problems else (tree, builder.notes)


def try_parse(text: str, start: str, builder: Builder) -> Any:
    """The tree of a text for a start symbol; None if the grammar does not allow the text."""
    parser = _Parser(start, builder)
    try:
        is_valid = all(map(parser.feed, apply_layout(parser.scan(text)))) and parser.feed(END)
    except BadIndent:
        return None
    return parser.values[-1] if is_valid else None


class _Parser:
    """One parse. The lexer tries only the terminals that the present state accepts."""

    def __init__(self, start: str, builder: Builder) -> None:
        self.tables = load_tables()
        self.builder = builder
        first, self.last = self.tables.starts[start]
        self.states = [self.tables[first]]
        self.values: list[Any] = []

    def scan(self, text: str) -> Iterator[Token]:
        position = 0
        line = column = 1
        while position < len(text):
            if text[position] == " ":  # too common to try the patterns
                position += 1
                column += 1
                continue
            terminal, word = self._match(text, position)
            position += len(word)
            end_line = line + word.count("\n")
            end_column = column + len(word) if end_line == line else len(word) - word.rindex("\n")
            if terminal not in self.tables.ignored:
                yield make_token(terminal, word, line, column, end_line, end_column)
            line = end_line
            column = end_column

    def _match(self, text: str, position: int) -> tuple[str, str]:
        """The terminal at a position, and its text. Its name is empty if none fits."""
        actions, patterns = self.states[-1]
        literals = self.tables.literals
        for terminal, pattern in patterns:
            if match := pattern.match(text, position):
                word = match[0]
                is_keyword = terminal == "NAME" and literals.get(word) in actions
                return literals[word] if is_keyword else terminal, word
        for word in self.tables.by_initial.get(text[position], ()):
            if literals[word] in actions and text.startswith(word, position):
                return literals[word], word
        return "", text[position]

    def feed(self, token: Token) -> bool:
        """Reduces until the token can be shifted. Returns whether it is allowed here."""
        while isinstance(action := self.states[-1].actions.get(token.type), Rule):
            if self._reduce(action) == self.last and token is END:
                return True
        if action is None:
            return False
        self.states.append(self.tables[action])
        self.values.append(token)
        return True

    def _reduce(self, rule: Rule) -> int:
        """Replaces the children of a rule by its value, and returns the next state."""
        symbol, length, spliced, is_transparent, method = rule
        values = self.values
        first = len(values) - length
        children = values[first:]
        del values[first:], self.states[first + 1 :]
        for i in spliced:
            if i:
                children[i : i + 1] = children[i]
            else:  # in place, or a repetition would take quadratic time
                children[0] += children[1:]
                children = children[0]
        if is_transparent and len(children) == 1:
            values.append(children[0])
        else:
            values.append(getattr(self.builder, method)(children) if method else children)
        number = self.states[-1].actions[symbol]
        assert isinstance(number, int)
        self.states.append(self.tables[number])
        return number
