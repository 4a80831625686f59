"""The syntax tree of a TLA+ module, and the symbols that its names refer to.

A `Module` is a list of units: declarations, definitions, instances and so on. Their bodies are
`Expression`s, in which each use of a name or an operator is a `Reference` to a `Symbol`. Nodes are
compared by identity.

The parser (parse.py) builds the tree, the resolver (resolve.py) fills in each `symbol`, and
expand.py turns it into the terms that are evaluated. The TLA+ Community Modules, such as
SequencesExt, are built in like the standard ones.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.tla.semantics.terms import Kind, Location, Term

if TYPE_CHECKING:
    from spectrace.core.base.errors import SpecErrors
    from spectrace.core.tla.semantics.builtins import Builtin


@dataclass(eq=False)
class Expression:
    location: Location


@dataclass(eq=False)
class Symbol:
    """What a name refers to."""

    name: str
    location: Location | None
    """None if it is built in."""
    arities: tuple[int, ...]
    """For each parameter: 0 for a value, otherwise the arity of the operator that it takes."""


@dataclass(eq=False)
class Primitive(Symbol):
    """An operator of the language itself."""


@dataclass(eq=False)
class Native(Symbol):
    """An operator of a built-in module."""

    builtin: Builtin


@dataclass(eq=False)
class Unknown(Symbol):
    """A name that a module of the proof system may define. It is an error only if it is needed."""

    error: SpecErrors


@dataclass(eq=False)
class Parameter(Symbol):
    """A parameter of a definition, or a bound name."""


@dataclass(eq=False)
class Declaration(Symbol):
    """A CONSTANT or a VARIABLE."""

    is_variable: bool


@dataclass(eq=False)
class Definition(Symbol):
    """An operator, a function, or a named theorem or assumption."""

    parameters: list[Parameter]
    body: Expression
    is_function: bool = False
    """Was it written as `f[x \\in S] == ...`?"""
    is_recursive: bool = False
    is_local: bool = False
    stands_for: Builtin | None = None
    """If it is in the user's copy of a built-in module: the operator of that name."""


@dataclass(eq=False)
class Subexpression(Definition):
    """A part of a definition, such as `Op(x)!2`."""

    within: Definition | None = None


@dataclass(eq=False)
class Instance(Symbol):
    """An INSTANCE. Its name is empty unless it was written as `I == INSTANCE M`."""

    parameters: list[Parameter]
    target: Reference
    """The name of the module."""
    written: list[tuple[Reference, Expression]]
    """The substitutions after WITH."""
    is_local: bool = False
    module: Module = field(init=False)
    substitutions: dict[Declaration, Expression] = field(default_factory=dict)
    """For every declaration of the module, including the implicit ones."""
    members: dict[Symbol, Imported] = field(default_factory=dict)

    def member(self, symbol: Symbol) -> Imported:
        """A symbol of the module, as seen through this instance."""
        if symbol not in self.members:
            name = f"{self.name}!{symbol.name}" if self.name else symbol.name
            arities = self.arities + symbol.arities
            self.members[symbol] = Imported(name, symbol.location, arities, self, symbol)
        return self.members[symbol]


@dataclass(eq=False)
class Imported(Symbol):
    """A symbol of an instantiated module. It takes the instance's arguments, then its own."""

    instance: Instance
    original: Symbol


@dataclass(eq=False)
class LocalCopy(Imported):
    """A second symbol for an operator that a LOCAL INSTANCE imports unchanged.

    It is distinct so that `Op <- Other` in a configuration replaces only one of the two.
    """


@dataclass(eq=False)
class Literal(Expression):
    term: Term


@dataclass(eq=False)
class Selector:
    """A part of `A!B(x)!1`: a name, a position, `<<`, `>>`, `:`, `@`, or only arguments."""

    location: Location
    name: str
    arguments: list[Expression]


@dataclass(eq=False)
class Reference(Expression):
    """A name or an operator symbol, applied to its arguments unless it is itself an argument."""

    name: str
    arguments: list[Expression]
    selectors: tuple[Selector, ...] = ()
    """What follows the first `!`. The resolver appends their arguments to `arguments`."""
    symbol: Symbol = field(init=False)


@dataclass(eq=False)
class Construct(Expression):
    """A form that becomes one term of the same kind, with the operands in the written order."""

    kind: Kind
    operands: list[Expression]
    data: Any = None


@dataclass(eq=False)
class Bound:
    """`x, y \\in S` or `<<x, y>> \\in S`."""

    names: list[Parameter]
    is_tuple: bool
    domain: Expression | None


@dataclass(eq=False)
class Binding(Expression):
    """A quantifier, CHOOSE, or a set or function that binds names."""

    kind: Kind
    bounds: list[Bound]
    body: Expression
    is_temporal: bool = False
    """Is it `\\EE` or `\\AA`?"""
    invents_value: bool = False
    """Is it the body of `None == CHOOSE v : v \\notin S`, for which a model value can stand?"""

    @property
    def names(self) -> list[Parameter]:
        return [name for bound in self.bounds for name in bound.names]


@dataclass(eq=False)
class Case(Expression):
    arms: list[tuple[Expression | None, Expression]]
    """Conditions and values. The condition of OTHER is None."""


@dataclass(eq=False)
class Update:
    """`![a].b = value`."""

    path: list[Expression]
    old: Parameter
    """The `@` of the value."""
    value: Expression


@dataclass(eq=False)
class Except(Expression):
    function: Expression
    updates: list[Update]


@dataclass(eq=False)
class Let(Expression):
    units: list[Unit]
    body: Expression


@dataclass(eq=False)
class Lambda(Expression):
    parameters: list[Parameter]
    body: Expression


@dataclass(eq=False)
class Label(Expression):
    name: str
    parameters: list[Reference]
    body: Expression


@dataclass(eq=False)
class Unevaluable(Expression):
    """Something that is legal to write, but has no value that a model checker could compute."""

    reason: str


@dataclass(eq=False)
class Recursive:
    """A RECURSIVE declaration."""

    operators: list[Parameter]


@dataclass(eq=False)
class Statement:
    """An ASSUME, an AXIOM or a THEOREM."""

    definition: Definition
    """Its name is empty if the statement has none."""
    is_checked: bool
    """Is it evaluated before a search? Only an ASSUME is."""
    is_theorem: bool = False


@dataclass(eq=False)
class Module:
    """A module. The resolver fills the fields that have defaults."""

    name: str
    location: Location | None
    """None if it is built in."""
    extends: list[Reference]
    units: list[Unit]
    code: str = ""
    """Its text without comments; empty if it is built in or nested."""
    implied: dict[str, str] = field(default_factory=dict)
    """If its PlusCal was never translated: the entries that the translator would add to its
    configuration, such as {"SPECIFICATION": "Spec"}."""
    instantiated: list[str] = field(default_factory=list)
    """The names of the modules that it instantiates, other than nested ones."""
    instances: list[Instance] = field(default_factory=list)
    """Its instances outside of a LET, including those of the modules that it extends."""
    symbols: dict[str, Symbol] = field(default_factory=dict)
    """Everything that is in scope at its end."""
    exports: dict[str, Symbol] = field(default_factory=dict)
    """What EXTENDS brings into scope."""
    submodules: dict[str, Module] = field(default_factory=dict)
    assumptions: list[Definition] = field(default_factory=list)
    """Its ASSUME statements, including those of the modules that it extends."""
    parameter_free: set[Symbol] = field(default_factory=set)
    """The symbols that come from modules without declarations. No INSTANCE changes them."""
    replaced: set[Definition] = field(default_factory=set)
    """Its definitions for which built-in operators stand. They are not resolved."""
    fixed_modules: set[str] = field(default_factory=set)
    """The built-in modules that it extends and whose names it must not define again."""
    shadowed: dict[Symbol, Symbol] = field(default_factory=dict)
    """For a symbol in scope: the operator of a community module that has given way to it."""
    is_nested: bool = False
    unknown: list[Unknown] | None = None
    """If it is a list, the resolver adds unknown names to it instead of stopping at the first."""
    uses_proof_library: bool = False
    """Does it import a module of the proof system, whose definitions are not built in?"""

    @property
    def declarations(self) -> list[Declaration]:
        return [symbol for symbol in self.exports.values() if isinstance(symbol, Declaration)]


Unit = Declaration | Definition | Instance | Recursive | Statement | Module


def builtin_of(symbol: Symbol) -> Builtin | None:
    """The built-in operator that a symbol is, or that it defines in a copy of the module."""
    if isinstance(symbol, Native):
        return symbol.builtin
    return symbol.stands_for if isinstance(symbol, Definition) else None


def original_of(symbol: Symbol) -> Symbol:
    """The symbol behind any number of instances."""
    while isinstance(symbol, Imported):
        symbol = symbol.original
    return symbol


def see_through_instances(
    module: Module, select: Callable[[Module], Iterable[Symbol]]
) -> Iterator[Symbol]:
    """Yields the symbols that `select` picks in a module and in the modules that it instantiates.

    The latter come as the module sees them, like `I!Op`. Instances with parameters are left out.
    """
    yield from select(module)
    for instance in module.instances:
        if not instance.parameters:
            yield from map(instance.member, see_through_instances(instance.module, select))


def parts_of(expression: Expression) -> list[Expression]:
    """The expressions directly inside one, in the written order; not the definitions of a LET."""
    match expression:
        case Reference():
            return expression.arguments
        case Construct():
            return expression.operands
        case Binding():
            return [*(bound.domain for bound in expression.bounds if bound.domain), expression.body]
        case Case():
            return [part for arm in expression.arms for part in arm if part]
        case Except():
            parts = [expression.function]
            for update in expression.updates:
                parts += [*update.path, update.value]
            return parts
        case Let() | Lambda() | Label():
            return [expression.body]
    return []
