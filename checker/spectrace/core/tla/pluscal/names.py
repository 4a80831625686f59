"""Renames the labels, routines and variables of PlusCal that would clash in TLA+'s single scope.

A *routine* is a process, a procedure, or the body of an algorithm without processes. Each has its
own labels and variables, which all become names of the module. If two processes P and Q both have a
label `start`, that of P becomes `start_`, and that of Q keeps its name.

A name that clashes is extended until it is free: by `_`, then by the letters of its routine's name,
and then by digits. Global variables are never renamed. A name that is declared twice within one
scope is an error instead.
"""

from __future__ import annotations

from collections import Counter
from functools import partial
from itertools import chain, repeat

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.layout import Line, substitute
from spectrace.core.tla.pluscal.syntax import Algorithm, Goto, Routine
from spectrace.core.tla.pluscal.tokens import DECLARED_TWICE, UNKNOWN_NAME, Token

# Of two equal names, that of the earlier kind is changed, unless it is a global variable. The
# position of a kind is also the digit that extends its names.
_KINDS = _GLOBAL, _LABEL, _PROCEDURE, _PROCESS, _PROCESS_VARIABLE, _LOCAL, _PARAMETER = (
    "Global variable",
    "Label",
    "Procedure",
    "Process",
    "Process variable",
    "Procedure variable",
    "Parameter",
)
_VARIABLE_KINDS = (_GLOBAL, _PROCESS_VARIABLE, _LOCAL, _PARAMETER)


@dataclass
class _Symbol:
    kind: str
    name: str
    token: Token
    owner: Routine | None = None
    new_name: str = ""

    @property
    def scope(self) -> str:
        return self.owner.name if self.owner else ""

    def describe(self) -> str:
        owner = f" of {self.owner.kind} {self.scope}" if self.owner and self.scope else ""
        place = f"at line {self.token.line} col {self.token.column}"
        return f"\\* {self.kind} {self.name}{owner} {place} changed to {self.new_name}"


def rename_clashes(algorithm: Algorithm) -> list[str]:
    """Renames clashing names in place, and returns a comment for each. Raises SpecErrors."""
    symbols = _list_symbols(algorithm)
    _check_declarations(algorithm, symbols)
    symbols.sort(key=lambda symbol: _KINDS.index(symbol.kind))
    uses = Counter(symbol.name for symbol in symbols)
    for symbol in symbols:
        name = symbol.name
        suffixes = chain("_", symbol.scope, repeat(str(_KINDS.index(symbol.kind))))
        uses[name] -= 1
        while uses[name] and symbol.kind != _GLOBAL:
            name += next(suffixes)
        uses[name] += 1
        symbol.new_name = name
    operators = {(s.kind.lower(), s.name): s.new_name for s in symbols}
    for routine in algorithm.routines:
        routine.operator = operators.get((routine.kind, routine.name), "Next")
        _rename_in_routine(routine, [symbol for symbol in symbols if symbol.owner is routine])
    return [symbol.describe() for symbol in symbols if symbol.new_name != symbol.name]


def _list_symbols(algorithm: Algorithm) -> list[_Symbol]:
    implicit = ["pc", "stack"] if algorithm.procedures else ["pc"]
    symbols = [_Symbol(_GLOBAL, name, algorithm.token) for name in implicit]
    symbols += [_Symbol(_GLOBAL, v.name, v.token) for v in algorithm.variables]
    for routine in algorithm.routines:
        is_procedure = routine.kind == "procedure"
        if routine.name:
            symbols.append(_Symbol(routine.kind.capitalize(), routine.name, routine.token))
        kind = _LOCAL if is_procedure else _PROCESS_VARIABLE
        symbols += [_Symbol(kind, v.name, v.token, routine) for v in routine.variables]
        symbols += [_Symbol(_PARAMETER, v.name, v.token, routine) for v in routine.parameters]
        for statement in syntax.walk(routine.body):
            if statement.label:
                symbols.append(_Symbol(_LABEL, statement.label.name, statement.token, routine))
    return symbols


def _check_declarations(algorithm: Algorithm, symbols: list[_Symbol]) -> None:
    """Raises SpecErrors for a name that one scope declares twice, or that the translation needs."""
    declared: dict[tuple[str, int, str], _Symbol] = {}
    for symbol in symbols:
        name = symbol.name
        # Variables of all kinds share one space of names in a routine, together with the global
        # ones.
        kind = _GLOBAL if symbol.kind in _VARIABLE_KINDS else symbol.kind
        key = (kind, id(symbol.owner), name)
        first = declared.get(key) or declared.get((kind, id(None), name))
        is_default = name == syntax.DEFAULT_VALUE and algorithm.has_default_value
        # Only `pc` and `stack` have the token of the algorithm itself.
        if is_default or (first and first.token is algorithm.token):
            raise symbol.token.error(DECLARED_TWICE, f"the translation needs the name `{name}`")
        if first:
            message = f"the {symbol.kind.lower()} `{name}` is declared twice"
            hint = f"it is also declared in line {first.token.line}"
            raise symbol.token.error(DECLARED_TWICE, message, hint)
        declared[key] = symbol


def _rename_in_routine(routine: Routine, symbols: list[_Symbol]) -> None:
    labels = {s.name: s.new_name for s in symbols if s.kind == _LABEL}
    variables = {s.name: s.new_name for s in symbols if s.kind != _LABEL and s.new_name != s.name}
    rename = partial(substitute, replacements={old: (Line(new),) for old, new in variables.items()})

    def find_target(goto: Goto) -> str:
        if goto.target not in labels and goto.target != syntax.DONE:
            message = f"this {routine.kind} has no label `{goto.target}`"
            hint = "`goto` cannot leave its process or procedure, except to `Done`"
            raise goto.token.error(UNKNOWN_NAME, message, hint)
        return labels.get(goto.target, syntax.DONE)

    for variable in routine.parameters + routine.variables:
        variable.name = variables.get(variable.name, variable.name)
        variable.value = rename(variable.value)
    for statement in syntax.walk(routine.body):
        if statement.label:
            statement.label.action = labels[statement.label.name]
        syntax.rewrite_expressions(statement, rename)
        match statement:
            case syntax.Assign():
                statement.assignments = [
                    syntax.Assignment(variables.get(name, name), selector, value)
                    for name, selector, value in statement.assignments
                ]
            case Goto():
                statement.target = find_target(statement)
            case syntax.Call(then=Goto() as goto):  # the calls of a macro share this `goto`
                statement.then = replace(goto, target=find_target(goto))
