r"""Resolves what follows a `!` in TLA+: members of instances, labels and subexpressions.

`I!Op` names a definition in the instance I. After the name of a definition, each selector moves
one step into its body:

    Op!2          the second operand; `<<` and `>>` are the left and the right one
    Op!name       the subexpression with the label `name::`, or the definition `name` of a LET
    Op!(a), Op!@  the body of a quantifier or another form that binds names, with or without values
    Op!:          the body itself

A selected subexpression becomes a definition of its own, so that later passes need not know about
selectors. Its parameters are those of the definition that it lies in, followed by the names that
are bound on the way to it. With `Op(x) == \A y \in S : x < y`, `Op(1)!(2)` is thus a call of a
definition with the parameters x and y and the body `x < y`.
"""

from __future__ import annotations

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.syntax import Definition, Expression, Instance, Selector, Symbol
from spectrace.core.tla.semantics.terms import Kind


def select(symbol: Symbol, selectors: tuple[Selector, ...]) -> Symbol:
    """The symbol for `symbol!selectors`. It takes the arguments of all parts, in order."""
    if not selectors:
        return symbol
    if isinstance(symbol, syntax.Imported):
        return symbol.instance.member(select(symbol.original, selectors))
    first = selectors[0]
    if isinstance(symbol, Instance):
        members = {
            name: member
            for name, member in symbol.module.exports.items()
            if not isinstance(member, syntax.Declaration)
        }
        if first.name not in members:
            message = f"the module {symbol.module.name} does not define `{first.name}`"
            hint = suggest_name(first.name, members) or "LOCAL definitions are not visible"
            raise errors.error(errors.UNKNOWN_NAME, message, first.location, hint)
        return symbol.member(select(members[first.name], selectors[1:]))
    if not isinstance(symbol, Definition):
        raise _invalid(first, f"`{symbol.name}` is neither an instance nor a definition")
    return _Selection(symbol).follow(selectors)


def _invalid(selector: Selector, message: str) -> SpecErrors:
    hint = "after `!` comes a label, a position, `<<`, `>>`, `:`, `@` or arguments"
    return errors.error(errors.SUBEXPRESSION, message, selector.location, hint)


class _Selection:
    """A position inside a definition, which each selector moves further in.

    `parameters` and `lets` collect what is bound and defined on the way, since the selected
    expression may use it.
    """

    def __init__(self, definition: Definition) -> None:
        self.definition = definition
        self.expression = definition.body
        self.parameters = list(definition.parameters)
        self.lets: list[syntax.Let] = []

    def follow(self, selectors: tuple[Selector, ...]) -> Definition:
        for selector in selectors:
            self.step(selector)
        body = self.expression
        for let in reversed(self.lets):
            body = syntax.Let(let.location, let.units, body)
        arities = tuple(len(parameter.arities) for parameter in self.parameters)
        name = "!".join([self.definition.name, *(selector.name for selector in selectors)])
        return syntax.Subexpression(
            name, body.location, arities, self.parameters, body, within=self.definition
        )

    def step(self, selector: Selector) -> None:
        """Follows one selector. One with an empty name has only arguments, as in `Op!(a)`."""
        name = selector.name
        if name == ":":
            return
        if name in ("", "@", "<<", ">>") or name.isdigit():
            while isinstance(self.expression, syntax.Label):
                self.expression = self.expression.body
            if name in ("", "@"):
                self.enter_binding(selector)
            else:
                self.enter_operand(selector)
        elif not self.enter_definition(name) and not self.enter_label(self.expression, name):
            raise _invalid(selector, f"there is no label or definition `{name}` here")

    def enter_binding(self, selector: Selector) -> None:
        if isinstance(self.expression, syntax.Binding):
            self.parameters += self.expression.names
        elif isinstance(self.expression, syntax.Lambda):
            self.parameters += self.expression.parameters
        else:
            raise _invalid(selector, "this subexpression binds no names")
        self.expression = self.expression.body

    def enter_operand(self, selector: Selector) -> None:
        operands = _operands_of(self.expression)
        if selector.name == ">>":
            # Only a binary operator has a right operand. The position 0 is refused below.
            position = 2 if len(operands) == 2 else 0
        else:
            position = 1 if selector.name == "<<" else int(selector.name)
        if not 1 <= position <= len(operands):
            raise _invalid(selector, f"this subexpression has no part `{selector.name}`")
        if isinstance(self.expression, syntax.Let):
            self.lets.append(self.expression)
        self.expression = operands[position - 1]

    def enter_definition(self, name: str) -> bool:
        let = self.expression
        while isinstance(let, syntax.Label):
            let = let.body
        if not isinstance(let, syntax.Let):
            return False
        for unit in let.units:
            if isinstance(unit, Definition) and unit.name == name:
                self.lets.append(let)
                self.parameters += unit.parameters
                self.expression = unit.body
                return True
        return False

    def enter_label(self, expression: Expression, name: str) -> bool:
        """Moves to the label of this name, if there is one that lies inside no other label."""
        if isinstance(expression, syntax.Label):
            if expression.name != name:
                return False
            for parameter in expression.parameters:
                assert isinstance(parameter.symbol, syntax.Parameter)
                self.parameters.append(parameter.symbol)
            self.expression = expression.body
            return True
        outer = len(self.lets)
        if not any(self.enter_label(part, name) for part in syntax.parts_of(expression)):
            return False
        if isinstance(expression, syntax.Let):
            self.lets.insert(outer, expression)
        return True


def _operands_of(expression: Expression) -> list[Expression]:
    """The parts that a position can select."""
    parts = syntax.parts_of(expression)
    match expression:
        case syntax.Binding() | syntax.Lambda():
            return parts[:-1]
        case syntax.Except():
            return parts[:1]
        case syntax.Case():
            other = syntax.Unevaluable(expression.location, "OTHER has no value")
            return [
                syntax.Construct(value.location, Kind.TUPLE, [condition or other, value])
                for condition, value in expression.arms
            ]
    return parts
