"""Replaces the calls of macros in a PlusCal algorithm by their bodies, in place.

Expressions are not parsed, so arguments are substituted as text (layout.py), in parentheses where
they become part of a larger expression. With `macro scale(v, n) { v := v * n }`, the call
`scale(x[i], a + 1)` becomes `x[i] := (x[i]) * (a + 1)`. A macro may call those declared before it.
"""

from __future__ import annotations

from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.layout import Line, Text, join, split_tokens, substitute
from spectrace.core.tla.pluscal.syntax import Algorithm, Assignment, Block, Macro, MacroCall
from spectrace.core.tla.pluscal.tokens import (
    ARITY,
    DECLARED_TWICE,
    LABELS,
    NAME,
    NOT_A_VARIABLE,
    UNKNOWN_NAME,
)


def expand_macros(algorithm: Algorithm) -> None:
    macros: dict[str, Macro] = {}
    for macro in algorithm.macros:
        name = macro.token.text
        if name in macros:
            raise macro.token.error(DECLARED_TWICE, f"the macro `{name}` is declared twice")
        for statement in syntax.walk(macro.body):
            if statement.label:
                hint = "a macro is part of one step; a procedure can have several"
                raise statement.label.token.error(LABELS, "a macro cannot have labels", hint)
        macros[name] = macro._replace(body=_expand_block(macro.body, macros))
    for routine in algorithm.routines:
        routine.body = _expand_block(routine.body, macros)


def check_arity(call: syntax.Application, count: int) -> None:
    if len(call.arguments) != count:
        noun = "argument" if count == 1 else "arguments"
        message = f"`{call.name}` takes {count} {noun}, not {len(call.arguments)}"
        raise call.token.error(ARITY, message)


def _expand_block(block: Block, macros: dict[str, Macro]) -> Block:
    result: Block = []
    for statement in block:
        if isinstance(statement, MacroCall):
            result += _expand_call(statement, macros)
        else:
            statement.blocks = [_expand_block(inner, macros) for inner in statement.blocks]
            result.append(statement)
    return result


def _expand_call(call: MacroCall, macros: dict[str, Macro]) -> Block:
    if call.name not in macros:
        hint = "a macro is declared before its use, and a procedure is called with `call`"
        raise call.token.error(UNKNOWN_NAME, f"unknown macro `{call.name}`", hint)
    macro = macros[call.name]
    check_arity(call, len(macro.parameters))
    arguments = dict(zip(macro.parameters, call.arguments, strict=True))
    operands = {
        name: join("(", argument, ")") if len(split_tokens(argument)) > 1 else argument
        for name, argument in arguments.items()
    }

    def insert_arguments(text: Text) -> Text:
        return substitute(text, operands if len(split_tokens(text)) > 1 else arguments)

    body = syntax.copy_block(macro.body)
    for statement in syntax.walk(body):
        statement.macro_call = call.token
        syntax.rewrite_expressions(statement, insert_arguments)
        if isinstance(statement, syntax.Assign):
            statement.assignments = [_redirect(a, arguments, call) for a in statement.assignments]
    if call.label:
        body = body or [syntax.Skip(call.token)]
        body[0].label = call.label
    return body


def _redirect(assignment: Assignment, arguments: dict[str, Text], call: MacroCall) -> Assignment:
    """Turns an assignment to a parameter into one to its argument, such as `x` or `x[i]`."""
    if assignment.variable not in arguments:
        return assignment
    first, *others = argument = arguments[assignment.variable]
    variable, *rest = split_tokens(argument)
    if not NAME.fullmatch(variable) or (rest and rest[0] not in ("[", ".")):
        message = f"`{call.name}` assigns to `{assignment.variable}`, so that must be a variable"
        raise call.token.error(NOT_A_VARIABLE, message)
    # In an argument of several lines, blanks replace the name, so that the lines stay aligned.
    if others:
        selector = (Line(first.text.replace(variable, " " * len(variable), 1)), *others)
    else:
        selector = (Line(first.text.removeprefix(variable).lstrip()),)
    return Assignment(
        variable,
        join(selector, assignment.selector) if rest else assignment.selector,
        assignment.value,
    )
