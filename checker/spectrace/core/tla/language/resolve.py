"""Finds the symbol of every name in a TLA+ module, and checks the numbers of arguments.

It fills in the syntax tree (syntax.py) in place: the `symbol` of each reference, and the scope and
exports of the module. TLA+ defines a name before its use, so one pass with a growing scope
suffices. RECURSIVE enters a definition early.

Defining a name twice is an error, with two exceptions. Of two imports with the same form (both
declarations or both definitions, with the same parameters), the first stays, as in SANY, the parser
of TLC. And a spec may define a name of a built-in community module such as SequencesExt, which may
have gained it after the spec was written. The built-in operator is then shadowed, and
`Module.shadowed` remembers it.

A symbol's `arities` has a number for each parameter: `Op(x, F(_, _))` has (0, 2). An INSTANCE wraps
the symbols that it imports, and `original_of` unwraps them. A `Native` symbol is an operator of a
built-in module. A user may also have a copy of such a module, as a `.tla` file of the same name.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.errors import count_arguments
from spectrace.core.tla.language.operators import PRIMITIVES
from spectrace.core.tla.language.selection import select
from spectrace.core.tla.language.syntax import (
    Declaration,
    Definition,
    Expression,
    Instance,
    Module,
    Reference,
    Symbol,
    original_of,
)
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import Location

PRIMITIVE_SYMBOLS: dict[str, Symbol] = {
    name: syntax.Primitive(name, None, (0,) * arity) for name, arity in PRIMITIVES.items()
}
# A spec must not define the names of these modules again. The other built-in modules have grown
# over time, so a spec may define their names itself.
FIXED_MODULES = frozenset({"Naturals", "Integers", "Reals", "Sequences", "FiniteSets"})


def _may_be_shadowed(symbol: Symbol, fixed: Container[str] = ()) -> bool:
    """May a spec define the name of this symbol again? Only some built-in operators allow that.

    fixed: further modules, besides `FIXED_MODULES`, whose names must not be defined again. These
    are TLC and Bags, if the spec extends them itself (`Module.fixed_modules`).
    """
    builtin = syntax.builtin_of(original_of(symbol))
    return bool(builtin and builtin.module not in FIXED_MODULES and builtin.module not in fixed)


def _have_same_form(first: Symbol, second: Symbol, any_arity: bool = False) -> bool:
    is_same_sort = isinstance(first, Declaration) == isinstance(second, Declaration)
    return is_same_sort and (any_arity or first.arities == second.arities)


def _describe_origin(symbol: Symbol) -> str:
    original = original_of(symbol)
    if isinstance(original, syntax.Native):
        return f"in the module {original.builtin.module}"
    return f"at {original.location}" if original.location else "by TLA+ itself"


class Resolver:
    """Resolves one module. All methods raise SpecErrors.

    `scope` has the symbol of each name that is visible at the current place. Throughout, `is_local`
    means that a symbol is not exported, because it is LOCAL, in a LET, or a parameter. `omit` gets
    what the report should list as not checked.
    """

    def __init__(
        self,
        module: Module,
        find_module: Callable[[Reference], Module],
        omit: Callable[[NotChecked, Location], None] = lambda *_: None,
        natives: dict[str, Symbol] | None = None,
    ) -> None:
        self.module = module
        self.find_module = find_module
        self.omit = omit
        self.natives = natives or {}
        """The built-in operators that replace the module's definitions of the same name."""
        self.scope = PRIMITIVE_SYMBOLS | module.symbols
        self.submodules = dict(module.submodules)
        self.open_functions: set[Symbol] = set()
        """The functions `f[x \\in S] == ...` being resolved. A use of one makes it recursive."""

    def resolve_module(self) -> None:
        """Imports what the module extends, and then resolves its units in order."""
        module = self.module
        for name in module.extends:
            extended = self.lookup_module(name)
            module.shadowed |= extended.shadowed
            for symbol in extended.exports.values():
                self.add_import(symbol, name.location, is_local=False, any_arity=True)
            module.assumptions += [a for a in extended.assumptions if a not in module.assumptions]
            module.instances += [i for i in extended.instances if i not in module.instances]
            module.parameter_free |= extended.parameter_free
            module.fixed_modules |= extended.fixed_modules
            module.submodules |= extended.submodules
            self.submodules |= extended.submodules
        for unit in module.units:
            self.resolve_unit(unit, module.units, is_local=False)
        _check_recursive_sections(module.units)
        module.symbols = self.scope
        # An INSTANCE has nothing to substitute in such a module, so it can share these symbols.
        if not module.declarations and not module.is_nested:
            module.parameter_free.update(module.exports.values())

    def lookup_module(self, name: Reference) -> Module:
        module = self.submodules.get(name.name) or self.find_module(name)
        self.module.uses_proof_library |= module.uses_proof_library
        return module

    def resolve_unit(self, unit: syntax.Unit, siblings: list[syntax.Unit], is_local: bool) -> None:
        """Resolves one unit, and brings what it defines into scope.

        siblings: all units of its module or LET, among which RECURSIVE finds its definitions.
        """
        match unit:
            case Declaration():
                known = self.scope.get(unit.name)
                # A constant or variable that is declared again is treated like a second import: the
                # first stays, with a warning.
                if isinstance(known, Declaration) and known.is_variable == unit.is_variable:
                    self.add_import(unit, unit.location, is_local)
                else:
                    self.add(unit, is_local)
            case Definition():
                self.resolve_definition(unit, is_local or unit.is_local)
            case Instance():
                self.resolve_instance(unit, is_local or unit.is_local)
                if not is_local:
                    self.module.instances.append(unit)
            case syntax.Recursive():
                for operator in unit.operators:
                    self.announce(operator, siblings)
            case syntax.Statement():  # an ASSUME, AXIOM or THEOREM; only the first `is_checked`
                self.resolve(unit.definition.body)
                if unit.definition.name:
                    self.add(unit.definition, is_local)
                if unit.is_checked:
                    self.module.assumptions.append(unit.definition)
            case Module():  # a nested module, which sees the names so far but adds none
                unit.is_nested = True
                unit.unknown = self.module.unknown
                unit.uses_proof_library = self.module.uses_proof_library
                inner = Resolver(unit, self.lookup_module, self.omit)
                inner.scope = dict(self.scope)
                inner.resolve_module()
                self.module.instantiated += unit.instantiated
                self.submodules[unit.name] = self.module.submodules[unit.name] = unit

    def add(self, symbol: Symbol, is_local: bool = True) -> None:
        """Brings a symbol that this module defines or binds into scope.

        Its name must be free, or be that of a built-in operator which may give way. Adding the same
        symbol again is allowed: recursive definitions are added before their bodies and after them.
        """
        known = self.scope.get(symbol.name)
        if known and known is not symbol:
            # The second test is for the user's copy of a built-in module. Its definitions count as
            # built in, but it must not define one of its own names twice.
            if not _may_be_shadowed(known, self.module.fixed_modules) or known in self.module.units:
                assert symbol.location is not None
                message = f"`{symbol.name}` is already defined {_describe_origin(known)}"
                raise errors.error(errors.DECLARED_TWICE, message, symbol.location, "rename one")
            if not isinstance(symbol, syntax.Parameter):
                self.module.shadowed[symbol] = original_of(known)
        self.scope[symbol.name] = symbol
        if not is_local:
            self.module.exports[symbol.name] = symbol

    def add_import(
        self, symbol: Symbol, location: Location | None, is_local: bool, any_arity: bool = False
    ) -> None:
        """Brings a symbol of another module into scope, and settles a clash of names.

        If the name is taken, the first of these cases applies:

        1. It is the same symbol, imported in two ways, or the new one gives way. Nothing changes.
        2. The known symbol gives way, and the new one replaces it.
        3. They have the same form. The first stays, as in SANY, and the user gets a warning.
        4. Otherwise it is an error.

        any_arity: ignore the parameters in case 3, as SANY does for EXTENDS.
        """
        assert location is not None
        known = self.scope.get(symbol.name)
        if known is None:
            known = self.scope[symbol.name] = symbol
        elif original_of(known) is original_of(symbol) or self.gives_way(symbol, known):
            pass
        elif self.gives_way(known, symbol):
            self.module.shadowed[original_of(symbol)] = original_of(known)
            known = self.scope[symbol.name] = symbol
        else:
            origins = f"{_describe_origin(known)} and {_describe_origin(symbol)}"
            message = f"`{symbol.name}` is defined both {origins}"
            if not _have_same_form(known, symbol, any_arity):
                raise errors.error(errors.DECLARED_TWICE, message, location, "rename one")
            reason = f"{message}; the first is used"
            entry = (Unchecked.CONFIGURATION, symbol.name, reason, "rename one")
            self.omit(
                NotChecked(
                    *entry,
                    Weight.REMARK,
                    Cause.ASSUMED,
                    location.place,
                    warning=f"{location}: {reason}",
                    codes=(4800, 4801),
                ),
                location,
            )
        if not is_local:
            self.module.exports[symbol.name] = known

    def gives_way(self, operator: Symbol, other: Symbol) -> bool:
        """Must `operator` leave its name to `other`?

        It must if it has already given way to that symbol, or if it is an operator of a community
        module and their forms differ. SANY would refuse such a spec, which is thus meant for a
        release without the operator.
        """
        if self.module.shadowed.get(original_of(other)) is original_of(operator):
            return True
        return _may_be_shadowed(operator) and not _have_same_form(operator, other)

    def announce(self, operator: syntax.Parameter, siblings: list[syntax.Unit]) -> None:
        """Puts the definition that a RECURSIVE declares into scope, before it is reached."""
        assert operator.location is not None
        for unit in siblings:
            if isinstance(unit, Definition) and unit.name == operator.name:
                if len(unit.arities) != len(operator.arities):
                    message = f"`{unit.name}` is defined with {count_arguments(len(unit.arities))}"
                    hint = "write one `_` for each parameter"
                    raise errors.error(errors.ARITY, message, operator.location, hint)
                if self.scope.get(unit.name) is unit:
                    message = f"`{unit.name}` is already defined or declared RECURSIVE"
                    hint = "declare it once, above its definition"
                    raise errors.error(errors.DECLARED_TWICE, message, operator.location, hint)
                unit.is_recursive = True
                self.add(unit)
                return
        message = f"`{operator.name}` is declared RECURSIVE, but never defined"
        raise errors.error(errors.UNKNOWN_NAME, message, operator.location, "define it below")

    def resolve_definition(self, definition: Definition, is_local: bool) -> None:
        # In the user's copy of a built-in module, some operators stay built in.
        native = self.natives.get(definition.name)
        if native and not is_local and native.arities == definition.arities:
            self.scope[native.name] = self.module.exports[native.name] = native
            self.module.replaced.add(definition)
            return
        if definition.is_function:  # `f[x \in S] == ...` may use f without RECURSIVE
            self.add(definition)
            self.open_functions.add(definition)
        try:
            self.resolve_within(definition.parameters, definition.body)
        except RecursionError:
            raise errors.too_deep(definition.location or definition.body.location) from None
        self.open_functions.discard(definition)
        # The other definitions in such a copy note which built-in operator has their name.
        if self.module.name in builtins.MODULES and not is_local:
            definition.stands_for = builtins.defined_in(self.module.name).get(definition.name)
        self.add(definition, is_local)

    def resolve_instance(self, instance: Instance, is_local: bool) -> None:
        """Resolves `INSTANCE M WITH c <- e`, and fills `instance.substitutions`.

        A named instance, `I == INSTANCE M`, brings only `I` into scope, and `I!Op` is looked up
        where it is used. One without a name imports all that M exports, except its declarations.
        """
        assert instance.location is not None
        module = instance.module = self.lookup_module(instance.target)
        if not module.is_nested:
            self.module.instantiated.append(module.name)
        self.module.shadowed |= module.shadowed
        declarations = {declaration.name: declaration for declaration in module.declarations}
        outer = self.enter(instance.parameters)
        for name, replacement in instance.written:
            declaration = declarations.get(name.name)
            if declaration is None:
                message = f"the module {module.name} has no constant or variable `{name.name}`"
                hint = suggest_name(name.name, declarations)
                raise errors.error(errors.UNKNOWN_NAME, message, name.location, hint)
            if declaration in instance.substitutions:
                message = f"`{name.name}` is substituted twice"
                raise errors.error(errors.DECLARED_TWICE, message, name.location, "remove one")
            instance.substitutions[declaration] = replacement
        # What WITH does not mention is replaced by the symbol of the same name here.
        for declaration in declarations.values():
            if declaration not in instance.substitutions:
                if declaration.name not in self.scope:
                    message = f"nothing is substituted for `{declaration.name}` of {module.name}"
                    hint = f"add `WITH {declaration.name} <- ...`, or define it above"
                    raise errors.error(errors.UNKNOWN_NAME, message, instance.location, hint)
                instance.substitutions[declaration] = Reference(
                    instance.location, declaration.name, []
                )
            self.resolve_argument(instance.substitutions[declaration], len(declaration.arities))
        self.leave(outer)
        if instance.name:
            self.add(instance, is_local)
            return
        for symbol in module.exports.values():
            if not isinstance(symbol, Declaration):
                # What no substitution can change stays the same symbol in the instance.
                is_shared = symbol in module.parameter_free or isinstance(symbol, syntax.Native)
                imported = symbol if is_shared else instance.member(symbol)
                # A second symbol lets `Op <- Other` in the .cfg file replace only one of the two.
                if is_shared and is_local:
                    imported = syntax.LocalCopy(
                        symbol.name, symbol.location, symbol.arities, instance, symbol
                    )
                self.add_import(imported, instance.location, is_local)
        self.module.parameter_free |= module.parameter_free

    def enter(self, symbols: Iterable[Symbol]) -> dict[str, Symbol | None]:
        """Brings parameters or bound names into scope.

        Returns what each name meant before, or None if it was free, so that `leave` can restore
        that.
        """
        outer = {}
        for symbol in symbols:
            outer[symbol.name] = self.scope.get(symbol.name)
            # In nested EXCEPTs the inner `@` hides the outer one, which no other name may do.
            if symbol.name == "@":
                self.scope["@"] = symbol
            else:
                self.add(symbol)
        return outer

    def leave(self, outer: dict[str, Symbol | None]) -> None:
        for name, symbol in outer.items():
            if symbol is None:
                del self.scope[name]
            else:
                self.scope[name] = symbol

    def resolve_within(self, symbols: Iterable[Symbol], expression: Expression) -> None:
        outer = self.enter(symbols)
        self.resolve(expression)
        self.leave(outer)

    def resolve(self, expression: Expression) -> None:
        match expression:
            case Reference():
                self.resolve_reference(expression, 0)
            case syntax.Binding():  # it binds names, as `\A x \in S : p` does; S cannot use x
                for bound in expression.bounds:
                    if bound.domain:
                        self.resolve(bound.domain)
                self.resolve_within(expression.names, expression.body)
            case syntax.Except():
                self.resolve(expression.function)
                for update in expression.updates:
                    for key in update.path:
                        self.resolve(key)
                    self.resolve_within([update.old], update.value)
            case syntax.Let():
                outer = self.scope
                self.scope = dict(outer)
                for unit in expression.units:
                    self.resolve_unit(unit, expression.units, is_local=True)
                self.resolve(expression.body)
                self.scope = outer
            case syntax.Lambda():
                message = "a LAMBDA can only be the argument for an operator parameter"
                hint = "for a function, write `[x \\in S |-> e]`"
                raise errors.error(errors.ARITY, message, expression.location, hint)
            case syntax.Label():
                for name in expression.parameters:
                    self.resolve(name)
                    if not isinstance(name.symbol, syntax.Parameter):
                        message = "the parameters of a label must be bound names"
                        raise errors.error(errors.SUBEXPRESSION, message, name.location)
                self.resolve(expression.body)
            case _:
                for part in syntax.parts_of(expression):
                    self.resolve(part)

    def resolve_argument(self, argument: Expression, arity: int) -> None:
        if arity == 0:
            self.resolve(argument)
        elif isinstance(argument, Reference):
            self.resolve_reference(argument, arity)
        elif isinstance(argument, syntax.Lambda) and len(argument.parameters) == arity:
            self.resolve_within(argument.parameters, argument.body)
        else:
            raise _not_an_operator(argument, arity)

    def resolve_reference(self, reference: Reference, arity: int) -> None:
        """Sets `reference.symbol`, and checks and resolves the arguments.

        `arity` is 0 where a value is expected. Otherwise the reference is passed as an operator
        that takes so many values, like `Less` in `SortSeq(s, Less)`, and must have no arguments
        itself.
        """
        # Negation is called `-.`, to tell it from subtraction.
        if reference.name == "-" and arity == 1:
            reference.name = "-."
        symbol = self.scope.get(reference.name)
        if symbol is None:
            # The error is not raised here in two cases: an editor collects all unknown names in
            # `module.unknown`, or a library of the proof system may define this one. It is then
            # kept in the symbol, and raised only if the reference is expanded to a term.
            unknown = self.explain_unknown(reference)
            reference.symbol = syntax.Unknown(reference.name, reference.location, (), unknown)
            if self.module.unknown is not None:
                self.module.unknown.append(reference.symbol)
            elif not self.module.uses_proof_library:
                raise unknown
            reference.arguments = []
            return
        # An operator that has given way is still meant if only it takes this many arguments.
        if not reference.selectors and (hidden := self.module.shadowed.get(original_of(symbol))):
            count = arity or len(reference.arguments)
            if len(symbol.arities) != count == len(hidden.arities):
                symbol = hidden
        if symbol in self.open_functions and isinstance(symbol, Definition):
            symbol.is_recursive = True
        # The selectors of `I(a)!Op(b)` are the parts after `I(a)`. The whole becomes one symbol,
        # which takes the arguments of all parts: (a, b).
        if reference.selectors:
            symbol = select(symbol, reference.selectors)
            for selector in reference.selectors:
                reference.arguments += selector.arguments
        reference.symbol = symbol
        if isinstance(original_of(symbol), Instance):
            message = f"`{symbol.name}` is an instance of a module, and has no value"
            hint = f"name one of its definitions, as in `{symbol.name}!Spec`"
            raise errors.error(errors.ARITY, message, reference.location, hint)
        if arity:
            if reference.arguments or symbol.arities != (0,) * arity:
                raise _not_an_operator(reference, arity)
            return
        if len(reference.arguments) != len(symbol.arities):
            expected = count_arguments(len(symbol.arities))
            message = f"`{symbol.name}` takes {expected}, but has {len(reference.arguments)}"
            hint = f"it is defined {_describe_origin(symbol)}"
            if not symbol.arities:
                hint = f"a function is applied with square brackets: `{symbol.name}[x]`"
            raise errors.error(errors.ARITY, message, reference.location, hint)
        for argument, argument_arity in zip(reference.arguments, symbol.arities, strict=True):
            self.resolve_argument(argument, argument_arity)

    def explain_unknown(self, reference: Reference) -> SpecErrors:
        name = reference.name
        shown = "-" if name == "-." else name
        providers = sorted(
            (module for module in builtins.MODULES if name in builtins.defined_in(module)),
            key=lambda module: (module not in builtins.STANDARD_MODULES, module),
        )
        hint: str | None
        if name == "@":
            hint = "`@` stands for the old value, in the new value of an EXCEPT"
        elif any(isinstance(unit, Symbol) and unit.name == name for unit in self.module.units):
            hint = "a name must be defined before it is used; recursion needs `RECURSIVE Op(_)`"
        elif not providers and _precedes_arrow(reference.location):
            hint = suggest_name(name, self.scope) or f"declare it; a record is `[{name} |-> e]`"
        elif providers:
            hint = f"add {providers[0]} to EXTENDS"
        else:
            hint = suggest_name(name, self.scope) or "define it, or declare it as a CONSTANT"
        mistake = errors.Mistake.UNKNOWN_OPERATOR
        return errors.error(
            errors.UNKNOWN_NAME, f"unknown name `{shown}`", reference.location, hint, mistake, shown
        )


class ShadowingResolver(Resolver):
    """Resolves expressions from outside any module, whose local names may hide others."""

    def add(self, symbol: Symbol, is_local: bool = True) -> None:
        self.scope[symbol.name] = symbol


def _precedes_arrow(location: Location) -> bool:
    """Is the name at this location the `a` of `[a -> ...`, a likely slip for `[a |-> ...`?"""
    span = location.span
    line = location.source.line(span.line)
    is_first = line[: span.column - 1].rstrip().endswith("[")
    return is_first and line[span.end_column - 1 :].lstrip().startswith("->")


def _check_recursive_sections(units: list[syntax.Unit]) -> None:
    """Checks that only definitions stand between a RECURSIVE and those that it announces."""
    pending: set[str] = set()
    for unit in units:
        if isinstance(unit, syntax.Recursive):
            pending.update(operator.name for operator in unit.operators)
        elif isinstance(unit, Definition | Instance):
            pending.discard(unit.name)
        elif pending:
            location = (unit.definition if isinstance(unit, syntax.Statement) else unit).location
            assert location is not None
            message = f"this stands between RECURSIVE and the definition of `{min(pending)}`"
            raise errors.error(errors.SYNTAX, message, location, "move it above or below")


def _not_an_operator(argument: Expression, arity: int) -> SpecErrors:
    message = f"an operator that takes {count_arguments(arity)} is needed here"
    hint = "give its name without arguments, or a LAMBDA"
    return errors.error(errors.ARITY, message, argument.location, hint)
