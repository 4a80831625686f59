"""A shortcut through Lark's contextual lexer, which compiles a regular expression for each state of
the parser.

One expression for all terminals finds the next token.  If the parser accepts that terminal, the
contextual lexer would find the same, since it tries the accepted terminals in the same order.  All
other tokens, and all errors, are left to it.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Any

from lark import Token
from lark.lexer import ContextualLexer


class Lexer(ContextualLexer):
    """Yields the same tokens as its base class."""

    def __init__(
        self, conf: Any, states: dict[int, Collection[str]], always_accept: Collection[str] = ()
    ) -> None:
        super().__init__(conf, states, always_accept)
        self.ignored = frozenset(conf.ignore)
        self.accepted = {
            state: self.ignored.union(names, always_accept) for state, names in states.items()
        }
        terminals = self.root_lexer.terminals  # type: ignore[attr-defined]  # in the order in which they are tried
        self.keywords = {
            t.pattern.value: t.name
            for t in terminals
            if t.pattern.type == "str" and t.pattern.value.isidentifier()
        }
        others = (
            f"(?P<{t.name}>{t.pattern.to_regexp()})"
            for t in terminals
            if t.pattern.value not in self.keywords
        )
        self.token = re.compile(f" *+(?:{'|'.join(others)})")

    def lex(self, lexer_state: Any, parser_state: Any) -> Iterator[Token]:
        text = getattr(lexer_state.text, "text", lexer_state.text)  # a TextSlice since Lark 1.3
        match = self.token.match
        stack = parser_state.state_stack
        counter = lexer_state.line_ctr
        at = 0
        line = 1
        line_start = 0
        while at < len(text):
            accepted = self.accepted[stack[-1]]
            kind = ""
            if found := match(text, at):
                kind = found.lastgroup or ""
                value = found[kind]
                if kind == "NAME" and self.keywords.get(value) in accepted:
                    kind = self.keywords[value]
            if found is None or kind not in accepted:
                counter.char_pos = at
                counter.line = line
                counter.line_start_pos = line_start
                counter.column = at - line_start + 1
                if (other := next(super().lex(lexer_state, parser_state), None)) is None:
                    return
                at = counter.char_pos
                line = counter.line
                line_start = counter.line_start_pos
                yield other
                continue
            at = found.end()
            start = at - len(value)
            token = str.__new__(Token, value)  # its constructor takes as long as all the rest
            token.type = kind
            token.value = value
            token.start_pos = start
            token.end_pos = at
            token.line = line
            token.column = start - line_start + 1
            if "\n" in value:
                line = line + value.count("\n")
                line_start = start + value.rindex("\n") + 1
            token.end_line = line
            token.end_column = at - line_start + 1
            if kind not in self.ignored:
                lexer_state.last_token = token
                yield token
