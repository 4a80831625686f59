"""The codes of errors in TLA+ modules and configurations, and helpers that build such errors."""

from __future__ import annotations

from enum import Enum, auto

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.fast_dataclass import strict_dataclass
from spectrace.core.tla.semantics.terms import Location

SYNTAX = "E103"
TOO_DEEP = "E109"
DECLARED_TWICE = "E201"
UNKNOWN_NAME = "E203"
ARITY = "E209"
NO_VALUE = "E501"
UNKNOWN_MODULE = "E801"
PRECEDENCE = "E802"
LEVEL = "E803"
SUBEXPRESSION = "E804"
CONFIGURATION = "E805"
UNSUPPORTED = "E806"


class Mistake(Enum):
    """The errors that TLC reports in a way of their own, though others here have the same code."""

    CONFIGURATION_SYNTAX = auto()
    NO_VALUE = auto()
    NOT_DEFINED = auto()
    INVARIANT_LEVEL = auto()
    ACTION_AS_FORMULA = auto()
    LEXICAL = auto()
    UNKNOWN_OPERATOR = auto()
    MISSING_MODULE = auto()


@strict_dataclass(frozen=True)
class TlaDiagnostic(Diagnostic):
    mistake: Mistake | None = None
    name: str = ""
    """The name in the spec that the mistake is about."""


def get_mistake(diagnostic: Diagnostic) -> Mistake | None:
    return diagnostic.mistake if isinstance(diagnostic, TlaDiagnostic) else None


def error(
    code: str,
    message: str,
    location: Location,
    hint: str | None = None,
    mistake: Mistake | None = None,
    name: str = "",
) -> SpecErrors:
    place = location.span, location.source
    return SpecErrors([TlaDiagnostic(code, message, *place, hint=hint, mistake=mistake, name=name)])


def lexical_error(message: str, location: Location, hint: str) -> SpecErrors:
    return error(SYNTAX, message, location, hint, Mistake.LEXICAL)


def too_deep(location: Location, message: str = "this is nested too deeply") -> SpecErrors:
    return error(TOO_DEEP, message, location, "move parts of it into definitions")


def count_arguments(count: int) -> str:
    if count == 0:
        return "no arguments"
    return "1 argument" if count == 1 else f"{count} arguments"


def is_syntax_error(diagnostic: Diagnostic) -> bool:
    """Does SANY find this error before it resolves any names?"""
    return diagnostic.code in (SYNTAX, PRECEDENCE, TOO_DEEP, UNKNOWN_MODULE)
