"""Parses TLC's configuration files (.cfg), and writes a configuration back as text.

    CONSTANTS N = 3  Procs = {a, b}  Seq <- BoundedSeq
    SPECIFICATION Spec
    INVARIANTS TypeOK Safe

A keyword is followed by names, or after CONSTANT by assignments. A bare word in a value, like `a`,
is a model value. Names stay text here: overrides.py and load.py look them up in the modules.

Beyond TLC's literal values, a value and the SYMMETRY may be any constant expression
(config_expressions.py). A file is first read by TLC's grammar alone, so that whatever TLC reads
keeps its meaning. The two would differ for `A = CASE B = 1`, in which `CASE` is a model value.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.nesting import MAX_NESTING, TOO_DEEP
from spectrace.core.base.not_checked import CONFIG_DECLARATION, split_declarations
from spectrace.core.base.source import Source, Span
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.parse import parse_expression
from spectrace.core.tla.language.text import (
    STRING,
    blank,
    blank_comments,
    locate_offset,
    parse_number,
    skip_comment,
)
from spectrace.core.tla.semantics.terms import FALSE, TRUE, Kind, Location, Term, make, string

# The keywords that take exactly one word, and may be given only once.
_SINGLE = (
    "SPECIFICATION",
    "INIT",
    "NEXT",
    "VIEW",
    "SYMMETRY",
    "ALIAS",
    "CHECK_DEADLOCK",
    "_PERIODIC",
)
_PLURALS = {
    "CONSTANTS": "CONSTANT",
    "INVARIANTS": "INVARIANT",
    "PROPERTIES": "PROPERTY",
    "CONSTRAINTS": "CONSTRAINT",
    "ACTION_CONSTRAINTS": "ACTION_CONSTRAINT",
    "POSTCONDITIONS": "POSTCONDITION",
}
_UNSUPPORTED = ("_RL_REWARD",)
_KEYWORDS = frozenset([*_SINGLE, *_PLURALS, *_PLURALS.values(), "_POSSIBLE", *_UNSUPPORTED])
# A comment or its start, a string, `<-`, a word or number, an operator, or any other character.
_TOKEN = re.compile(rf"\\\*.*|\(\*|{STRING}|<-|-?\w+|\\[a-zA-Z]+|[-+*/^%&|@<>:.#$?~]+|\S")
_EMBEDDED = compile_on_use(r"^-{4,}\s*CONFIG\s+(\w+)\s*-{4,}\s*$(.*?)(?:^====|\Z)", re.M | re.S)
_FORMULA_HINT = "a formula cannot stand here: define it in the module, and give its name"
_VALUE_HINT = (
    "write `Name = value` or `Name <- Operator`, as in `N = 3  Item = 1..N  Node = {a, b}`; "
    "a comment begins with `\\*`"
)
# After a plain value, these are slips: `M =  N = 3`, `M = 2, N = 3`, or a comment as in Python.
_SLIPS = ("=", "<-", ",", ";", "#", "//")
_OPENING = re.compile(r"[(\[{⟨〈]|<<|^LET$")
_CLOSING = re.compile(r"[)\]}⟩〉]|>>|^IN$")
_OPERAND_END = re.compile(r'-?\w+|.*([)\]}⟩〉"]|>>)')
# The words of TLA+ after which an expression goes on, and those of them that follow an operand.
_INFIX_WORDS = ("THEN", "ELSE", "IN")
_PREFIX_WORDS = (*_INFIX_WORDS, "IF", "CASE", "CHOOSE", "SUBSET", "UNION", "DOMAIN")


class Word(NamedTuple):
    text: str
    location: Location


@dataclass(eq=False)
class Inline:
    """An expression that stands where TLC needs a plain value or a name."""

    text: str
    location: Location
    definition: syntax.Definition
    """A definition whose body is the expression."""
    is_resolved: bool = False


@dataclass
class Assignment:
    """An entry of CONSTANT: `name = value`, `name(arguments) = value` or `name <- operator`."""

    name: Word
    module: Word | None
    """The module M of `name <-[M] operator` or `name =[M] value`, in which the name is replaced."""
    value: Term | Word | Inline
    """A term for a plain value, the name of the operator for `<-`, or else an expression."""
    arguments: tuple[Term, ...] = ()
    has_arrow: bool = False


@dataclass
class Config:
    source: Source
    sections: dict[str, list[Word | Inline]] = field(default_factory=dict)
    """The names after each keyword, by the keyword's singular."""
    assignments: list[Assignment] = field(default_factory=list)
    atoms: list[Term] = field(default_factory=list)
    """Its strings and model values in the written order, which is how TLC sorts them."""
    intended: list[str] = field(default_factory=list)
    """What the user means to leave unchecked: the patterns in comments `\\* not_checked: A, B`."""

    def names(self, keyword: str) -> list[Word | Inline]:
        return self.sections.get(keyword, [])

    def list_unresolved(self) -> list[Inline]:
        values = [*(entry.value for entry in self.assignments), *self.names("SYMMETRY")]
        return [value for value in values if isinstance(value, Inline) and not value.is_resolved]


def find_embedded_config(source: Source, name: str) -> tuple[int, int] | None:
    """The start and the end of the section `---- CONFIG name ----` in the file of a module."""
    sections = _EMBEDDED.finditer(source.text)
    return next((section.span(2) for section in sections if section[1] == name), None)


def parse_config(source: Source, part: tuple[int, int] | None = None) -> Config:
    """Parses a TLC configuration, which may be a part of a file. Raises SpecErrors."""
    with suppress(SpecErrors):
        return _Parser(Config(source), source, part).parse_sections()
    return _ExpressionParser(Config(source), source, part).parse_sections()


def override_constant(config: Config, name: str, value: str) -> None:
    """Gives a constant another value, which is written as in a configuration. Raises UsageError."""
    entry = f"{name} {value}" if value.lstrip().startswith("<-") else f"{name} = {value}"
    try:
        parser = _ExpressionParser(config, Source("<command line>", entry))
        assignment = parser.parse_assignment()
        if parser.peek():
            raise parser.expected("the end of the value")
    except SpecErrors as error:
        raise UsageError(f"`{entry}`: {error.diagnostics[0].message}", _VALUE_HINT) from None
    config.assignments = [old for old in config.assignments if old.name.text != name]
    config.assignments.append(assignment)


def format_assignment(entry: Assignment) -> str:
    arguments = f"({', '.join(map(_format_value, entry.arguments))})" if entry.arguments else ""
    module = f"[{entry.module.text}]" if entry.module else ""
    # After `=`, the N of `{N}` would be a model value.
    if isinstance(entry.value, Word) or (isinstance(entry.value, Inline) and entry.has_arrow):
        return f"{entry.name.text} <-{module} {entry.value.text}"
    return f"{entry.name.text}{arguments} ={module} {_format_value(entry.value)}"


def _format_value(value: Term | Inline) -> str:
    if isinstance(value, Inline):
        return value.text
    if value.kind is Kind.SET:
        return f"{{{', '.join(map(_format_value, value.operands))}}}"
    if value.kind is Kind.STRING:
        return f'"{value.data}"'
    return str(value.data).upper() if value.kind is Kind.BOOLEAN else str(value.data)


def format_config(config: Config) -> str:
    lines = [f"CONSTANT {format_assignment(entry)}" for entry in config.assignments]
    for keyword, words in config.sections.items():
        lines += [f"{keyword} {word.text}" for word in words]
    if config.intended:
        lines.append(f"\\* not_checked: {', '.join(config.intended)}")
    return "\n".join(lines)


class _Parser:
    """Adds what it parses to a `Config`. `words` has the remaining tokens, the next one last."""

    def __init__(self, config: Config, source: Source, part: tuple[int, int] | None = None) -> None:
        self.config = config
        self.source = source
        position, end = part or (0, len(source.text))
        self.words: list[Word] = []
        depth = 0
        while token := _TOKEN.search(source.text, position, end):
            position = token.end()
            if token[0] == "(*":
                position = skip_comment(source, token.start())
            elif declaration := CONFIG_DECLARATION.match(token[0]):
                config.intended += split_declarations(declaration[1])
            elif not token[0].startswith("\\*"):
                self.words.append(Word(token[0], locate_offset(source, *token.span())))
                depth += (token[0] == "{") - (token[0] == "}")
                if depth > MAX_NESTING:
                    raise errors.error(errors.TOO_DEEP, TOO_DEEP, self.words[-1].location)
        last = self.words[-1].location if self.words else locate_offset(source, 0, 0)
        self.words.append(Word("", last))
        self.words.reverse()

    def peek(self) -> str:
        """The next word; empty at the end."""
        return self.words[-1].text

    def accept(self, text: str) -> bool:
        if self.peek() != text:
            return False
        self.words.pop()
        return True

    def expect(self, text: str, hint: str | None = None) -> None:
        if not self.accept(text):
            raise self.expected(f"`{text}`", hint)

    def expected(self, what: str, hint: str | None = None) -> SpecErrors:
        word = self.words[-1]
        found = f"`{word.text}`" if word.text else "the end"
        message = f"expected {what}, but found {found}"
        return self.reject(word, message, hint)

    def reject(self, word: Word | Inline, message: str, hint: str | None) -> SpecErrors:
        mistake = errors.Mistake.CONFIGURATION_SYNTAX
        return errors.error(errors.CONFIGURATION, message, word.location, hint, mistake)

    def in_section(self) -> bool:
        return bool(self.peek()) and self.peek() not in _KEYWORDS

    def parse_sections(self) -> Config:
        while self.peek():
            if self.in_section():
                hint = suggest_name(self.peek(), sorted(_KEYWORDS))
                raise self.expected("a keyword such as SPECIFICATION or INVARIANT", hint)
            word = self.words.pop()
            keyword = _PLURALS.get(word.text, word.text)
            if keyword in _UNSUPPORTED:
                message = f"{keyword} is not supported"
                raise errors.error(errors.UNSUPPORTED, message, word.location, "remove it")
            if keyword in _SINGLE:
                if keyword in self.config.sections:
                    raise self.reject(word, f"{keyword} is given twice", "remove one")
                if keyword == "CHECK_DEADLOCK" and self.peek() not in ("TRUE", "FALSE"):
                    raise self.expected("TRUE or FALSE")
                name = self.parse_symmetry() if keyword == "SYMMETRY" else self.parse_name()
                self.config.sections[keyword] = [name]
                if self.in_section() and not re.fullmatch(r"\w+", self.peek()):
                    raise self.expected("a keyword", _FORMULA_HINT)
                if self.in_section() and not re.match(r"\w", name.text):
                    raise self.reject(name, "expected a name", _FORMULA_HINT)
                continue
            while self.in_section():
                if keyword == "CONSTANT":
                    self.config.assignments.append(self.parse_assignment())
                elif self.peek() != "," and not re.match(r"\w", self.peek()):
                    raise self.expected("a name", _FORMULA_HINT)
                else:
                    self.config.sections.setdefault(keyword, []).append(self.parse_name())
        return self.config

    def parse_symmetry(self) -> Word | Inline:
        return self.parse_or_inline(self.parse_name)

    def parse_or_inline[T](self, parse_plain: Callable[[], T]) -> T | Inline:
        return parse_plain()

    def parse_name(self) -> Word:
        if not self.in_section() or self.peek() in ",=()[]{}":
            raise self.expected("a name", "names are separated by white space only")
        word = self.words.pop()
        if self.accept("!"):
            return Word(f"{word.text}!{self.parse_name().text}", word.location)
        return word

    def parse_assignment(self) -> Assignment:
        name = self.parse_name()
        if self.accept("<-") or self.accept("←"):
            return Assignment(
                name, self.parse_module(), self.parse_or_inline(self.parse_name), has_arrow=True
            )
        arguments = self.parse_values(")") if self.accept("(") else []
        if not self.accept("="):
            hint = suggest_name(name.text, sorted(_KEYWORDS)) or _VALUE_HINT
            raise self.expected(f"`=` or `<-` after `{name.text}`", hint)
        module = self.parse_module()
        return Assignment(name, module, self.parse_or_inline(self.parse_value), tuple(arguments))

    def parse_module(self) -> Word | None:
        # A record or a function begins with a bracket too, but has more than a name in it.
        if [word.text for word in self.words[-1:-4:-2]] != ["[", "]"]:
            return None
        self.expect("[")
        module = self.parse_name()
        self.expect("]")
        return module

    def parse_values(self, closing: str) -> list[Term]:
        if self.accept(closing):
            return []
        values = [self.parse_value()]
        while self.accept(","):
            values.append(self.parse_value())
        self.expect(closing, _VALUE_HINT)
        return values

    def parse_value(self) -> Term:
        text = self.peek()
        location = self.words[-1].location
        if self.accept("{"):
            return make(Kind.SET, *self.parse_values("}"), location=location)
        if not self.in_section() or not re.fullmatch(rf"{STRING}|-[0-9]+|\w+", text):
            raise self.expected("a value", _VALUE_HINT)
        self.words.pop()
        if re.fullmatch(r"-?[0-9]+", text):
            return parse_number(text, 10, location)
        if text in ("TRUE", "FALSE"):
            return TRUE if text == "TRUE" else FALSE
        # TLC does not interpret escapes in a configuration.
        atom = string(text[1:-1]) if text[0] == '"' else make(Kind.MODEL_VALUE, data=text)
        self.config.atoms.append(atom)
        return atom


class _ExpressionParser(_Parser):
    """Also takes an expression for a value or the SYMMETRY."""

    def parse_or_inline[T](self, parse_plain: Callable[[], T]) -> T | Inline:
        if not self.in_section():
            return parse_plain()
        taken = self.take_expression()
        plain = len(self.config.atoms)
        rest, self.words = self.words, [self.words[0], *reversed(taken)]
        try:
            with suppress(SpecErrors):
                value = parse_plain()
                if self.peek() in ("", *_SLIPS):
                    rest += self.words[1:]
                    return value
            del self.config.atoms[plain:]
            return self.parse_inline(taken[0].location, taken[-1].location)
        finally:
            self.words = rest

    def take_expression(self) -> list[Word]:
        """Removes the words up to the next entry or keyword, and returns them.

        TLA+ has no two operands in a row. So outside of brackets, a name after an operand begins
        the next entry, and so does an operator before `<-`.
        """
        if self.peek() in _INFIX_WORDS:  # it can only be a model value
            return [self.words.pop()]
        taken: list[Word] = []
        depth = 0
        is_complete = False
        while text := self.peek():
            following = self.words[-2].text
            if text in _KEYWORDS and not following.startswith(("|->", "↦", ":")):
                if following in (",", "}"):
                    raise self.expected("a value", f"`{text}` is a keyword of configurations")
                break
            is_name = re.match(r"\w", text) and text not in _INFIX_WORDS
            if depth <= 0 and is_complete and (is_name or following in ("<-", "←")):
                break
            taken.append(self.words.pop())
            if text[0] != '"':
                depth += len(_OPENING.findall(text)) - len(_CLOSING.findall(text))
            is_box = [word.text for word in taken[-2:]] == ["[", "]"]  # between the arms of a CASE
            is_complete = bool(_OPERAND_END.fullmatch(text)) and not (
                is_box or text in _PREFIX_WORDS
            )
        return taken

    def parse_inline(self, first: Location, last: Location) -> Inline:
        """Parses the expression from one word to another, both included."""
        start, end = first.span, last.span
        lines = [self.source.line(number) for number in range(start.line, end.line + 1)]
        lines[-1] = lines[-1][: end.end_column - 1]
        lines[0] = blank(lines[0][: start.column - 1]) + lines[0][start.column - 1 :]
        code = blank_comments(Source(self.source.name, "\n".join(lines)))
        location = Location(self.source, Span(start.line, start.column, end.line, end.end_column))
        try:
            body = parse_expression(self.source, "\n" * (start.line - 1) + code)
        except RecursionError:
            raise errors.too_deep(first) from None
        except SpecErrors as error:
            found = error.diagnostics[0]
            if found.code != errors.SYNTAX:
                raise
            # The parser may blame the definition that it has put around the expression.
            is_inside = (found.span.line, found.span.column) >= (start.line, start.column)
            place = Location(self.source, found.span) if is_inside else location
            # Its hints are for modules.
            raise self.reject(Word("", place), found.message, _VALUE_HINT) from None
        # A bulleted list needs its columns.
        is_laid_out = len(lines) > 1 and re.search(r"/\\|\\/|\\land|\\lor|[∧∨]", code)
        text = f"\n{code}" if is_laid_out else " ".join(map(str.strip, code.split("\n")))
        return Inline(text, location, syntax.Definition(text, location, (), [], body))
