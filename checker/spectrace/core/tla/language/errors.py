"""The codes of errors in TLA+ modules and configurations, and helpers that build such errors."""

from __future__ import annotations

from spectrace.core.base.errors import Diagnostic, SpecErrors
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


def error(code: str, message: str, location: Location, hint: str | None = None) -> SpecErrors:
    return SpecErrors([Diagnostic(code, message, location.span, location.source, hint=hint)])


def too_deep(location: Location, message: str = "this is nested too deeply") -> SpecErrors:
    return error(TOO_DEEP, message, location, "move parts of it into definitions")


def count_arguments(count: int) -> str:
    if count == 0:
        return "no arguments"
    return "1 argument" if count == 1 else f"{count} arguments"
