"""The environments in which expand.py inlines definitions: what each name stands for.

Names stand for terms, not for values, since nothing is evaluated yet. There are two layers. With

    I == INSTANCE M WITH v <- x + 1

the body of `I!Op(2)` is expanded in the `Context` of I, which maps M's variable v to the term
`x + 1`, and in a `Frame` of that context, which maps the parameter of Op to the term `2`.

Scope is lexical: the body of a definition is expanded in its *home*, the frame in which the
definition was made, and not in the frame of the call.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.tla.language import syntax
from spectrace.core.tla.semantics.terms import Term, Variable


class Closure(NamedTuple):
    """An operator that is passed as an argument, with the frame in which to expand its body."""

    operator: syntax.Symbol | syntax.Lambda
    frame: Frame


Value = Term | Closure


class Context:
    """The root module, or one instance of a module with given arguments."""

    def __init__(self, instance: syntax.Instance | None = None, outer: Frame | None = None) -> None:
        self.instance = instance
        self.substitutions = instance.substitutions if instance else {}
        self.outer = outer
        """Where the substitutions are expanded."""
        self.values: dict[syntax.Declaration, Value] = {}
        """What the module's constants and variables stand for, as far as they were looked up."""
        # The instantiated module's own variables are in no state, hence the index -1.
        self.variables = {
            declaration: Variable(declaration.name, -1, declaration.location)
            for declaration in self.substitutions
            if declaration.is_variable
        }
        self.visible_variables = tuple(self.variables.values())
        """The variables of instances for which an ENABLED in this module looks for next values."""
        if instance and outer and instance.module.is_nested:
            self.visible_variables += outer.context.visible_variables
        self.top = Frame(self, {}, {})
        """The frame of the module's own definitions."""

    def substitutes(self, symbol: syntax.Symbol) -> bool:
        """Does this instance, or one around it, replace the symbol?"""
        if self.outer is None:
            return False
        return symbol in self.substitutions or self.outer.context.substitutes(symbol)


class Frame:
    """The parameters, bound names and LET definitions that are in scope."""

    __slots__ = ("context", "homes", "values")

    def __init__(
        self,
        context: Context,
        values: dict[syntax.Symbol, Value],
        homes: dict[syntax.Symbol, Frame],
    ) -> None:
        self.context = context
        self.values = values
        self.homes = homes
        """The frame in which each definition of a LET was made."""

    def bind(self, values: dict[syntax.Symbol, Value]) -> Frame:
        return Frame(self.context, self.values | values, self.homes) if values else self

    def define(self, units: list[syntax.Unit]) -> Frame:
        """The frame for the body of a LET."""
        frame = Frame(self.context, self.values, dict(self.homes))
        for unit in units:
            if isinstance(unit, syntax.Symbol):
                frame.homes[unit] = frame
        return frame

    def home_of(self, symbol: syntax.Symbol) -> Frame:
        """The frame in which a definition or an instance was made."""
        if isinstance(symbol, syntax.Imported):
            symbol = symbol.instance
        elif isinstance(symbol, syntax.Subexpression) and symbol.within:
            symbol = symbol.within
        return self.homes.get(symbol, self.context.top)
