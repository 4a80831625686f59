"""Checks the levels of all definitions as SANY, TLC's parser, does, used or not.

The level of an expression says whether it is a constant, a state function, an action or a temporal
formula. That of a definition depends on its arguments, so an `Estimate` is a least level together
with the parameters and declarations that can raise it. A use of these also sets a limit:
`Changed(v) == v' # v` limits v to a state function, and so `Changed(x')` is an error at the call.

Each definition is thus examined once, and never expanded. An INSTANCE is treated like a call whose
parameters are the constants and variables of the module.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.resolve import FIXED_MODULES
from spectrace.core.tla.language.syntax import Expression, Reference, Symbol
from spectrace.core.tla.semantics.terms import Kind, Level

DESCRIPTIONS = {
    Level.CONSTANT: "a constant",
    Level.STATE: "a state function",
    Level.ACTION: "an action",
    Level.TEMPORAL: "a temporal formula",
}
_HINTS = {
    Level.CONSTANT: "it must not depend on variables",
    Level.STATE: "it must not contain primes, UNCHANGED or temporal operators",
    Level.ACTION: "it must not contain temporal operators",
}


class Estimate(NamedTuple):
    """An expression has at least this level, and those of these parameters and declarations."""

    base: Level = Level.CONSTANT
    names: frozenset[Symbol] = frozenset()

    @property
    def level(self) -> Level:
        """The level if no name is replaced: `base`, but at least STATE if a name is a variable.

        Variables are not counted in `base`, since an INSTANCE may replace them by constants.
        """
        if self.base is Level.CONSTANT:
            for name in self.names:
                if isinstance(name, syntax.Declaration) and name.is_variable:
                    return Level.STATE
        return self.base


_CONSTANT = Estimate()
_ACTION = Estimate(Level.ACTION)
_TEMPORAL = Estimate(Level.TEMPORAL)
# For each of these operators: the highest level of its operands, and the estimate of its result.
_SIGNATURES = {
    "'": (Level.STATE, _ACTION),
    "UNCHANGED": (Level.STATE, _ACTION),
    "ENABLED": (Level.ACTION, Estimate(Level.STATE)),
    "\\cdot": (Level.ACTION, _ACTION),
}
# The temporal operators, each with the one form of action that may be its operand.
_STEP_FORMS = {"[]": Kind.STEP_OR_STUTTER, "<>": Kind.CHANGING_STEP, "~>": None, "-+->": None}
_STEP_HINT = "write `[][A]_vars` or `<><<A>>_vars`"
# An operator is a `Kind` if it has its own syntax, like a bulleted list, and else its spelling.
_CONNECTIVES = frozenset({Kind.AND, Kind.OR, "/\\", "\\/", "=>", "<=>"})
# These take temporal formulas, or have rules of their own.
_UNRESTRICTED = frozenset(
    {
        *("~", Kind.IF, Kind.FORALL, Kind.EXISTS, Kind.FUNCTION, Kind.RECORD),
        *(*_SIGNATURES, *_STEP_FORMS, Kind.STEP_OR_STUTTER, Kind.CHANGING_STEP),
        *(Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS),
    }
)


def _operator_of(expression: Expression) -> Kind | str | None:
    """The operator of an expression, if it belongs to the language or to a basic module."""
    if isinstance(expression, syntax.Construct | syntax.Binding):
        return expression.kind
    if not isinstance(expression, Reference):
        return Kind.EXCEPT if isinstance(expression, syntax.Except) else None
    symbol = syntax.original_of(expression.symbol)
    is_basic = isinstance(symbol, syntax.Native) and symbol.builtin.module in FIXED_MODULES
    return symbol.name if is_basic or isinstance(symbol, syntax.Primitive) else None


def _mark_invented_value(body: Expression, estimate: Estimate) -> None:
    r"""Marks a constant `CHOOSE v : P` whose P is TRUE, a negation, `\notin` or `#`."""
    is_choice = isinstance(body, syntax.Binding) and body.kind is Kind.CHOOSE
    if is_choice and estimate.level is Level.CONSTANT:
        assert isinstance(body, syntax.Binding)
        body.invents_value = _only_excludes(body.body)


def _only_excludes(condition: Expression) -> bool:
    operator = _operator_of(condition)
    if operator in (Kind.AND, "/\\"):
        return all(map(_only_excludes, syntax.parts_of(condition)))
    return operator in ("TRUE", "~", "\\notin", "#")


def _join(estimates: Iterable[Estimate]) -> Estimate:
    result = _CONSTANT
    for estimate in estimates:
        if result is _CONSTANT:
            result = estimate
        elif estimate is not _CONSTANT:
            result = Estimate(max(result.base, estimate.base), result.names | estimate.names)
    return result


class LevelChecker:
    """Estimates the level of each definition, bottom up. All methods raise SpecErrors."""

    def __init__(self) -> None:
        self.estimates: dict[Symbol, Estimate] = {}
        """The estimate for the body of each definition."""
        self.limits: dict[Symbol, Level] = {}
        """The highest level that may be substituted for a parameter or a constant."""
        self.substitutions: dict[syntax.Instance, dict[Symbol, Estimate]] = {}
        """For each INSTANCE, the estimates of what replaces its constants and variables."""

    def check_module(self, module: syntax.Module) -> None:
        for unit in module.units:
            # A definition for which a built-in operator stands is not resolved, so it is skipped.
            if unit not in module.replaced:
                self.check_unit(unit)
                if isinstance(unit, syntax.Definition) and not unit.parameters:
                    _mark_invented_value(unit.body, self.estimates[unit])

    def check_unit(self, unit: syntax.Unit) -> None:
        match unit:
            case syntax.Definition():
                self.estimates[unit] = self.estimate(unit.body)
            case syntax.Statement():
                self.check_unit(unit.definition)
                if unit.is_checked:  # it is an ASSUME
                    estimate = self.estimates[unit.definition]
                    # An assumption must be constant as it is written. The first call only raises
                    # that error, so an INSTANCE may still replace its constants by anything but
                    # temporal formulas.
                    if estimate.level > Level.CONSTANT:
                        self.limit(unit.definition.body, estimate, Level.CONSTANT, "an assumption")
                    self.limit(unit.definition.body, estimate, Level.ACTION, "an assumption")
            case syntax.Instance():
                self.check_instance(unit)
            case syntax.Module():
                self.check_module(unit)

    def check_instance(self, instance: syntax.Instance) -> None:
        """Checks what an INSTANCE substitutes.

        In a module with variables, constants must stay constant. In one without, they are like
        parameters: only their uses limit what may replace them.
        """
        has_variables = any(declaration.is_variable for declaration in instance.substitutions)
        estimates = self.substitutions[instance] = {}
        for declaration, replacement in instance.substitutions.items():
            estimate = estimates[declaration] = self.estimate(replacement)
            highest = self.limits.get(declaration, Level.TEMPORAL)
            if has_variables:
                highest = Level.STATE if declaration.is_variable else Level.CONSTANT
            self.limit(replacement, estimate, highest, f"the substitute for `{declaration.name}`")

    def limit(self, expression: Expression, estimate: Estimate, highest: Level, role: str) -> None:
        """Demands that an expression has at most a level, and passes that limit on to its names.

        role: what the expression is, for the message.
        """
        if estimate.level > highest:
            message = f"{role} cannot be {DESCRIPTIONS[estimate.level]}"
            raise errors.error(errors.LEVEL, message, expression.location, _HINTS[highest])
        for name in estimate.names:
            self.limits[name] = min(highest, self.limits.get(name, highest))

    def estimate(self, expression: Expression) -> Estimate:
        if isinstance(expression, Reference):
            return self.estimate_reference(expression)
        if isinstance(expression, syntax.Let):
            for unit in expression.units:
                self.check_unit(unit)
        parts = syntax.parts_of(expression)
        estimates = [self.estimate(part) for part in parts]
        self.check_operands(_operator_of(expression), parts, estimates)
        if isinstance(expression, syntax.Construct):
            if expression.kind in (Kind.STEP_OR_STUTTER, Kind.CHANGING_STEP):
                self.limit(parts[0], estimates[0], Level.ACTION, "the action")
                self.limit(parts[1], estimates[1], Level.STATE, "the subscript")
                return _ACTION
            if expression.kind in (Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS):
                self.limit(parts[0], estimates[0], Level.STATE, "the subscript")
                self.limit(parts[1], estimates[1], Level.ACTION, "the action")
                return _TEMPORAL
        elif isinstance(expression, syntax.Binding):
            # A binding is a quantifier or the like. Its parts are its domains, and then its body.
            if expression.is_temporal:
                return _TEMPORAL
            if estimates[-1].base is Level.TEMPORAL:
                for domain, estimate in zip(parts[:-1], estimates, strict=False):
                    self.limit(domain, estimate, Level.STATE, "the set of a temporal formula")
        return _join(estimates)

    def check_operands(
        self, operator: Kind | str | None, operands: list[Expression], estimates: list[Estimate]
    ) -> None:
        """Checks the levels of an operator's operands.

        Only logical operators take temporal formulas, and never together with an action.
        """
        has_temporal = any(estimate.base is Level.TEMPORAL for estimate in estimates)
        for operand, estimate in zip(operands, estimates, strict=True):
            if operator in _CONNECTIVES:
                if has_temporal and estimate.base is Level.ACTION:
                    message = "an action cannot be combined with a temporal formula"
                    raise errors.error(errors.LEVEL, message, operand.location, _STEP_HINT)
            elif operator and operator not in _UNRESTRICTED:
                self.limit(operand, estimate, Level.ACTION, "this operand")

    def estimate_reference(self, reference: Reference) -> Estimate:
        """Estimates a name with its arguments, and checks these against the parameters' limits."""
        symbol = reference.symbol
        arguments = reference.arguments
        estimates = [self.estimate(argument) for argument in arguments]
        self.check_operands(_operator_of(reference), arguments, estimates)
        if isinstance(symbol, syntax.Primitive) and arguments:
            if symbol.name in _SIGNATURES:
                highest, result = _SIGNATURES[symbol.name]
                for argument, estimate in zip(arguments, estimates, strict=True):
                    self.limit(argument, estimate, highest, f"the operand of `{symbol.name}`")
                return result
            if symbol.name in _STEP_FORMS:
                for argument, estimate in zip(arguments, estimates, strict=True):
                    _check_temporal_operand(symbol.name, argument, estimate)
                return _TEMPORAL
        parameters = _parameters_of(symbol)
        own = self.estimate_symbol(symbol)
        if not arguments:
            # As an argument, an operator does not depend on its own parameters.
            return Estimate(own.base, own.names.difference(parameters)) if parameters else own
        # The operator has no body to look at: it is built in, a constant or a parameter.
        if len(parameters) != len(arguments):
            return _join([own, *estimates])
        for parameter, argument, estimate in zip(parameters, arguments, estimates, strict=True):
            if parameter in self.limits:
                role = f"the argument `{parameter.name}` of `{symbol.name}`"
                self.limit(argument, estimate, self.limits[parameter], role)
        return _substitute(own, dict(zip(parameters, estimates, strict=True)))

    def estimate_symbol(self, symbol: Symbol) -> Estimate:
        match symbol:
            case syntax.Declaration() | syntax.Parameter():
                return Estimate(Level.CONSTANT, frozenset([symbol]))
            case syntax.Imported():
                inner = self.estimate_symbol(symbol.original)
                return _substitute(inner, self.substitutions.get(symbol.instance, {}))
        return self.estimates.get(symbol, _CONSTANT)


def _substitute(estimate: Estimate, values: dict[Symbol, Estimate]) -> Estimate:
    if estimate.names.isdisjoint(values):
        return estimate
    rest = Estimate(estimate.base, estimate.names.difference(values))
    return _join([rest, *(values[name] for name in estimate.names if name in values)])


def _parameters_of(symbol: Symbol) -> list[Symbol]:
    if isinstance(symbol, syntax.Imported):
        return [*symbol.instance.parameters, *_parameters_of(symbol.original)]
    return list(symbol.parameters) if isinstance(symbol, syntax.Definition) else []


def _check_temporal_operand(operator: str, operand: Expression, estimate: Estimate) -> None:
    """Refuses an action as the operand of a temporal operator, except `[][A]_v` and `<><<A>>_v`.

    Stuttering is invisible in those two. An action inside a LET or a label is not examined.
    """
    if estimate.level is not Level.ACTION:
        return
    if isinstance(operand, syntax.Construct) and operand.kind is _STEP_FORMS[operator]:
        return
    if isinstance(operand, syntax.Let | syntax.Label):
        return
    message = f"`{operator}` cannot be applied to this action"
    raise errors.error(errors.LEVEL, message, operand.location, _STEP_HINT)
