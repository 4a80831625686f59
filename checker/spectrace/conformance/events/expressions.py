"""Expressions over the fields of a line, such as `ev == "recv" and msg.entries[0][1] > 2`.

They are a subset of Python's. Names are fields of the line (`_["in"]` for a field named like an
operator), `.` and `[…]` select parts, `null`, `true` and `false` are as in JSON. A missing field
is `missing`; so is anything computed from it, except that comparisons with it are false (`!=` and
`not in`: true). `compiler` accepts this subset only, `functions` limits its cost.
"""

from __future__ import annotations

import ast
from collections.abc import Callable
from functools import lru_cache
from types import CodeType
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.compiler import (
    GET,
    MISSING_NAME,
    NAMED,
    FieldDefinitions,
    Formula,
    keys_of,
    parse_expression,
)
from spectrace.conformance.events.functions import MISSING as MISSING
from spectrace.conformance.events.functions import ExpressionBudget
from spectrace.conformance.events.regex import TooCostly, shorten
from spectrace.conformance.events.toml_file import TomlFile
from spectrace.models.plain.scalars import ConversionError, name_of

Fields = dict[str, Any]
Getter = Callable[[Fields], Any]
Code = tuple[CodeType, bool]  # a compiled expression, and whether it can be costly
EVALUATION_ERRORS = (
    TypeError,
    ValueError,
    LookupError,
    ArithmeticError,
    AttributeError,
    RecursionError,
)


class ExpressionTooCostly(UsageError):
    """An expression costs too much on one line. The caller adds the place of the line."""


class Round(dict[str, Any]):
    """The fields of a line in one round of a repeated step. `i`: the number of the round."""

    def __init__(self, line: Fields, i: int) -> None:
        super().__init__(line, i=i)
        self.line = line


def get(base: Any, key: Any) -> Any:
    """A part of a JSON value, MISSING if there is none.

    The common cases avoid exceptions, which are slow.
    """
    if type(base) is dict and type(key) is str:
        return base.get(key, MISSING)
    if base is MISSING:
        return MISSING
    if type(base) is list and type(key) is int:
        return base[key] if -len(base) <= key < len(base) else MISSING
    try:
        return base[key]
    except (KeyError, IndexError, TypeError):
        return MISSING


def key_of(x: Any) -> Any:
    """A value as a dict key: its name, or MISSING if it has none, as null."""
    if type(x) is str or x is MISSING:
        return x
    try:
        return str(x) if type(x) is int else name_of(x)
    except ConversionError:
        return MISSING


class FieldCompiler:
    """Compiles expressions.

    `defined`: names for other expressions (the binding's `[fields]`).
    `file`: their source file. Raises UsageError.
    """

    def __init__(self, defined: dict[str, str] | None = None, file: TomlFile | None = None) -> None:
        self.file = file
        self.budget = ExpressionBudget()
        trees = {name: self._parse(text, None) for name, text in (defined or {}).items()}
        try:
            self.names = FieldDefinitions(trees)
        except UsageError as why:
            raise self._locate_error(why, "[fields]") from None
        self.namespace = {
            "__builtins__": {},
            GET: get,
            MISSING_NAME: MISSING,
            NAMED: self.evaluate_named,
            **self.budget.functions,
            **self.budget.operators,
        }
        self.codes = _codes(repr(defined or {}))
        self.getters = {
            name: self._guard(self._code(tree, (defined or {})[name], None)[0])
            for name, tree in trees.items()
        }
        # names that depend on the round
        self.by_round = {name for name, uses in self.names.uses.items() if "i" in uses}
        self.line: Fields | None = None
        self.cached_values: dict[str, Any] = {}

    def evaluate_named(self, fields: Fields, name: str) -> Any:
        """The value of a defined name on a line, computed once."""
        if isinstance(fields, Round):
            if name in self.by_round:
                self.budget.spend(1)
                return self.getters[name](fields)
            fields = fields.line
        if self.line is not fields:
            self.line = fields
            self.cached_values = {}
        if name not in self.cached_values:
            self.cached_values[name] = self.getters[name](fields)
        return self.cached_values[name]

    def field(self, name: str) -> Getter:
        """The field of this name, even if it is a keyword of Python."""
        if name in self.names.trees:
            return self.read(name)
        return lambda fields: fields.get(name, MISSING)

    def read(self, text: Any, near: Any = None) -> Getter:
        """Compiles an expression to a function of a line. Raises UsageError.

        Anything but a string is a constant. `near`: what to search for in the file to locate an
        error (default: `text`).
        """
        if not isinstance(text, str):
            return lambda _: text
        code, is_costly = self.codes.get(text) or self._code(self._parse(text, near), text, near)
        if shortcut := self._shortcut(text):
            return shortcut
        value = self._guard(code)
        if not is_costly:
            return value
        budget = self.budget

        def evaluate_within_budget(fields: Fields) -> Any:
            budget.reset()
            try:
                return value(fields)
            except TooCostly as why:
                what = f"`{shorten(text)}` is too costly on this line: {why}"
                error = self._locate_error(UsageError(what), near or text)
                raise ExpressionTooCostly(error.text) from None

        return evaluate_within_budget

    def _shortcut(self, text: str) -> Getter | None:
        """A faster function for the commonest forms, such as `a.b` and `a == 'text'`."""
        tree = _parse_cached(text)
        match keys_of(tree, self.names, {}):
            case (str(key),):
                return lambda fields: fields.get(key, MISSING)
            case (str(key), str(part)):
                return lambda fields: get(fields.get(key, MISSING), part)
        match tree:
            case ast.Compare(left, [ast.Eq()], [ast.Constant(str(wanted))]):
                match keys_of(left, self.names, {}):
                    case (str(key),):
                        return lambda fields: fields.get(key) == wanted
            case ast.Call(ast.Name("get"), [argument, ast.List([])], []):
                match keys_of(argument, self.names, {}):
                    case (str(key),):
                        return lambda fields: fields.get(key, [])
            case ast.Name("true" | "false" as word):
                value = word == "true"
                return lambda _: value
            case ast.Call(ast.Name("has"), [argument], []):
                match keys_of(argument, self.names, {}):
                    case (str(key),):
                        return lambda fields: fields.get(key, MISSING) is not MISSING
        return None

    def _locate_error(self, why: UsageError, near: Any) -> UsageError:
        return self.file.error(why.text, near, why.hint) if self.file else why

    def _parse(self, text: Any, near: Any) -> ast.expr:
        try:
            return parse_expression(text)
        except UsageError as why:
            raise self._locate_error(why, near or text) from None

    def _code(self, tree: ast.expr, text: str, near: Any) -> Code:
        if text not in self.codes:
            try:
                formula = Formula(text, tree, self.names, self.budget.functions)
                self.codes[text] = formula.code(), formula.is_costly
            except UsageError as why:
                raise self._locate_error(why, near or text) from None
        return self.codes[text]

    def _guard(self, code: CodeType) -> Getter:
        """The compiled expression as a function that returns MISSING if evaluation fails."""
        run = eval(code, self.namespace)  # `Formula` built this code from allowed nodes only

        def value(fields: Fields) -> Any:
            try:
                return run(fields)
            except EVALUATION_ERRORS:
                return MISSING

        return value


_parse_cached = lru_cache(maxsize=1024)(parse_expression)


@lru_cache(maxsize=16)
def _codes(defined: str) -> dict[str, Code]:
    """The cache of compiled expressions, by text, for these definitions.

    Every pass of a validation needs them again.
    """
    return {}
