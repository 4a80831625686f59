"""A shortcut through Lark's contextual lexer, which compiles a regular expression for each state of the parser.

One expression for all terminals finds the next token.  If the parser accepts that terminal, the contextual lexer would find the
same, since it tries the accepted terminals in the same order.  All other tokens, and all errors, are left to it.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Any

from lark import Token
from lark.lexer import ContextualLexer


class Lexer(ContextualLexer):
    """Yields the same tokens as its base class."""

    def __init__(self, conf: Any, states: dict[int, Collection[str]], always_accept: Collection[str] = ()) -> None:
        super().__init__(conf, states, always_accept)
        self.ignored = frozenset(conf.ignore)
        self.accepted = {state: self.ignored.union(names, always_accept) for state, names in states.items()}
        terminals = self.root_lexer.terminals  # type: ignore[attr-defined]  # in the order in which they are tried
        self.keywords = {t.pattern.value: t.name for t in terminals if t.pattern.type == "str" and t.pattern.value.isidentifier()}
        others = (f"(?P<{t.name}>{t.pattern.to_regexp()})" for t in terminals if t.pattern.value not in self.keywords)
        self.token = re.compile(f" *+(?:{'|'.join(others)})")

    def lex(self, lexer_state: Any, parser_state: Any) -> Iterator[Token]:
        text = getattr(lexer_state.text, "text", lexer_state.text)  # a TextSlice since Lark 1.3
        match, stack, counter = self.token.match, parser_state.state_stack, lexer_state.line_ctr
        at, line, line_start = 0, 1, 0
        while at < len(text):
            accepted, kind = self.accepted[stack[-1]], ""
            if found := match(text, at):
                kind = found.lastgroup or ""
                value = found[kind]
                if kind == "NAME" and self.keywords.get(value) in accepted:
                    kind = self.keywords[value]
            if found is None or kind not in accepted:
                counter.char_pos, counter.line, counter.line_start_pos, counter.column = at, line, line_start, at - line_start + 1
                if (other := next(super().lex(lexer_state, parser_state), None)) is None:
                    return
                at, line, line_start = counter.char_pos, counter.line, counter.line_start_pos
                yield other
                continue
            at = found.end()
            start = at - len(value)
            token = str.__new__(Token, value)  # its constructor takes as long as all the rest
            token.type, token.value, token.start_pos, token.end_pos = kind, value, start, at
            token.line, token.column = line, start - line_start + 1
            if "\n" in value:
                line, line_start = line + value.count("\n"), start + value.rindex("\n") + 1
            token.end_line, token.end_column = line, at - line_start + 1
            if kind not in self.ignored:
                lexer_state.last_token = token
                yield token
