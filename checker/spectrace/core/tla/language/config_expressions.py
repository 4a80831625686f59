r"""Resolves the expressions in a configuration, such as the `1..N` of `Item = 1..N`.

Each becomes a definition without a name in the scope of the root module, as if the user had written
the further module that TLC needs. A name in it means the first of these:

1. What the root module means by it.
2. A model value of the configuration.
3. A new model value, if it is an element of a set, a tuple or a record, and not `Nat` or `Int`.
4. An operator of a standard module, which the root module need not extend.

Any other name is an error, so that a misspelled constant is not taken for a value.
"""

from __future__ import annotations

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.config import Config
from spectrace.core.tla.language.levels import DESCRIPTIONS
from spectrace.core.tla.language.modules import ModuleLoader
from spectrace.core.tla.language.resolve import ShadowingResolver
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import Kind, Level, Location, Term, make, string, walk

_STANDARD_MODULES = ("Integers", "Sequences", "FiniteSets", "TLC")
_COLLECTIONS = (Kind.SET, Kind.TUPLE, Kind.RECORD)


def resolve_expressions(config: Config, root: syntax.Module, loader: ModuleLoader) -> None:
    """Resolves the new expressions, and adds their atoms to `config`. Raises SpecErrors."""
    resolver = _ConfigResolver(config, root, loader)
    for value in config.list_unresolved():
        resolver.resolve(value.definition.body)
        level = loader.levels.estimate(value.definition.body).level
        if level > Level.CONSTANT:
            message = f"this is {DESCRIPTIONS[level]}, but a configuration takes only constants"
            hint = "define it in the module, and give its name"
            raise errors.error(errors.LEVEL, message, value.location, hint)
        value.is_resolved = True


def _define_model_value(name: str, location: Location) -> syntax.Definition:
    value = syntax.Literal(location, make(Kind.MODEL_VALUE, data=name))
    return syntax.Definition(name, location, (), [], value)


class _ConfigResolver(ShadowingResolver):
    def __init__(self, config: Config, root: syntax.Module, loader: ModuleLoader) -> None:
        assert root.location
        self.config = config
        standard = {
            name: loader.get_native(builtin)
            for module in _STANDARD_MODULES
            for name, builtin in builtins.exported_by(module).items()
        }
        taken = {*root.symbols, "Nat", "Int"}
        self.unclaimed = {symbol for name, symbol in standard.items() if name not in taken}
        plain = [entry for entry in config.assignments if isinstance(entry.value, Term)]
        terms = walk(entry.value for entry in plain if isinstance(entry.value, Term))
        names = {term.data for term in terms if term.kind is Kind.MODEL_VALUE}
        model_values = {name: _define_model_value(name, root.location) for name in names}
        # After `a = a`, the module's `a` and the model value are the same.
        same = {x.name.text for x in plain if x.value is make(Kind.MODEL_VALUE, data=x.name.text)}
        self.ambiguous = {root.symbols[name] for name in (names - same) & root.symbols.keys()}
        super().__init__(replace(root, symbols=standard | model_values | root.symbols), loader.find)

    def resolve(self, expression: syntax.Expression) -> None:
        if isinstance(expression, syntax.Literal) and expression.term.kind is Kind.STRING:
            self.config.atoms.append(expression.term)
        elif isinstance(expression, syntax.Construct):
            if expression.kind in (Kind.RECORD, Kind.RECORD_SET):
                self.config.atoms += map(string, expression.data)
            if expression.kind in _COLLECTIONS:
                self.declare_model_values(expression.operands)
        super().resolve(expression)

    def declare_model_values(self, elements: list[syntax.Expression]) -> None:
        for element in elements:
            if not isinstance(element, syntax.Reference) or element.arguments or element.selectors:
                continue
            known = self.scope.get(element.name)
            if (known is None or known in self.unclaimed) and element.name != "@":
                self.add(_define_model_value(element.name, element.location))
                self.config.atoms.append(make(Kind.MODEL_VALUE, data=element.name))

    def resolve_reference(self, reference: syntax.Reference, arity: int) -> None:
        if self.scope.get(reference.name) in self.ambiguous:
            message = f"`{reference.name}` is both a name in the module and a model value"
            hint = "a bare word after `=` or in a plain set is a model value: rename that one"
            raise errors.error(errors.CONFIGURATION, message, reference.location, hint)
        super().resolve_reference(reference, arity)

    def explain_unknown(self, reference: syntax.Reference) -> SpecErrors:
        name = reference.name
        hint = suggest_name(name, self.scope) or (
            "define it in the module; a model value is a word in a set or after `=`, without `-`"
        )
        return errors.error(
            errors.CONFIGURATION, f"unknown name `{name}`", reference.location, hint
        )
