"""Parses TLC's configuration files (.cfg), and writes a configuration back as text.

    CONSTANTS N = 3  Procs = {a, b}  Seq <- BoundedSeq
    SPECIFICATION Spec
    INVARIANTS TypeOK Safe

A keyword is followed by names, or after CONSTANT by assignments. A bare word in a value, like `a`,
is a model value. Names stay text here: overrides.py and load.py look them up in the modules.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.nesting import MAX_NESTING, TOO_DEEP
from spectrace.core.base.not_checked import CONFIG_DECLARATION, split_declarations
from spectrace.core.base.source import Source
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.text import STRING, locate_offset, parse_number, skip_comment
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
    "a value is a number, a string, TRUE, FALSE, a model value or a set of values; for anything "
    "else, define an operator in the module and write `Name <- Operator`"
)


class Word(NamedTuple):
    text: str
    location: Location


@dataclass
class Assignment:
    """An entry of CONSTANT: `name = value`, `name(arguments) = value` or `name <- operator`."""

    name: Word
    module: Word | None
    """The module M of `name <-[M] operator` or `name =[M] value`, in which the name is replaced."""
    value: Term | Word
    """A term for `=`, and the name of the operator for `<-`."""
    arguments: tuple[Term, ...] = ()


@dataclass
class Config:
    source: Source
    sections: dict[str, list[Word]] = field(default_factory=dict)
    """The names after each keyword, by the keyword's singular."""
    assignments: list[Assignment] = field(default_factory=list)
    atoms: list[Term] = field(default_factory=list)
    """Its strings and model values in the written order, which is how TLC sorts them."""
    intended: list[str] = field(default_factory=list)
    """What the user means to leave unchecked: the patterns in comments `\\* not_checked: A, B`."""

    def names(self, keyword: str) -> list[Word]:
        return self.sections.get(keyword, [])


def find_embedded_config(source: Source, name: str) -> tuple[int, int] | None:
    """The start and the end of the section `---- CONFIG name ----` in the file of a module."""
    sections = _EMBEDDED.finditer(source.text)
    return next((section.span(2) for section in sections if section[1] == name), None)


def parse_config(source: Source, part: tuple[int, int] | None = None) -> Config:
    """Parses a TLC configuration, which may be a part of a file. Raises SpecErrors."""
    config = Config(source)
    _Parser(config, source, part).parse_sections()
    return config


def override_constant(config: Config, name: str, value: str) -> None:
    """Gives a constant another value, which is written as in a configuration. Raises UsageError."""
    entry = f"{name} {value}" if value.lstrip().startswith("<-") else f"{name} = {value}"
    try:
        parser = _Parser(config, Source("<command line>", entry))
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
    if isinstance(entry.value, Word):
        return f"{entry.name.text} <-{module} {entry.value.text}"
    return f"{entry.name.text}{arguments} ={module} {_format_value(entry.value)}"


def _format_value(value: Term) -> str:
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

    def reject(self, word: Word, message: str, hint: str | None) -> SpecErrors:
        mistake = errors.Mistake.CONFIGURATION_SYNTAX
        return errors.error(errors.CONFIGURATION, message, word.location, hint, mistake)

    def in_section(self) -> bool:
        return bool(self.peek()) and self.peek() not in _KEYWORDS

    def parse_sections(self) -> None:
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
                self.config.sections[keyword] = [self.parse_name()]
                continue
            while self.in_section():
                if keyword == "CONSTANT":
                    self.config.assignments.append(self.parse_assignment())
                elif self.peek() != "," and not re.match(r"\w", self.peek()):
                    raise self.expected("a name", _FORMULA_HINT)
                else:
                    self.config.sections.setdefault(keyword, []).append(self.parse_name())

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
            return Assignment(name, self.parse_module(), self.parse_name())
        arguments = self.parse_values(")") if self.accept("(") else []
        if not self.accept("="):
            hint = suggest_name(name.text, sorted(_KEYWORDS)) or _VALUE_HINT
            raise self.expected(f"`=` or `<-` after `{name.text}`", hint)
        return Assignment(name, self.parse_module(), self.parse_value(), tuple(arguments))

    def parse_module(self) -> Word | None:
        if not self.accept("["):
            return None
        module = self.parse_name()
        self.expect("]", _VALUE_HINT)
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
