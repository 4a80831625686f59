"""Turns resolved syntax trees (syntax.py) into terms, by inlining every definition.

A term (semantics/terms.py) is a shared expression without modules, instances, LET or operator
parameters, so no evaluator has to know those. With `Inc(v) == v' = v + N` and `N = 1` in the
configuration, `Inc(x)` becomes the term for `x' = x + 1`. A `Frame` says what the parameters and
bound names stand for, and its `Context` which INSTANCE is being expanded (frames.py). The *home* of
a definition is the frame in which it was made. Each definition is expanded once for each home and
list of arguments.

A recursive definition cannot be inlined. It becomes a `Function` with CALL terms, which pass
arguments by value. But TLA+ passes them by name, and that matters if the body primes a parameter:
the value of `x` does not give `x'`. So such an argument is substituted into a copy of the body
instead. That a parameter is primed shows only halfway through the body. It is then noted in
`_by_name`, and `_ExpandAgainError` starts the expansion anew.

The terms are not finished: primes.py removes their primes, and functions.py turns the outer names
that a recursive function uses into parameters. Each definition that is an action leaves an ACTION
term, from which formulas.py names the steps of traces. Its data is the definition's name, the names
of its parameters and its `Context`.

A `Value` is what a name stands for: a term, or a `Closure`, which is an operator with its frame.
`make(kind, *operands, data=...)` builds a term, and `new_bound` a fresh bound name. A FAIL term is
an error only when it is evaluated.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from pathlib import Path

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.cases import Arm, join_arms
from spectrace.core.tla.language.config import Assignment
from spectrace.core.tla.language.constants import is_draw, is_random
from spectrace.core.tla.language.frames import Closure, Context, Frame, Value
from spectrace.core.tla.language.primitives import apply_primitive, bind_values, make_fairness
from spectrace.core.tla.language.syntax import Definition, Expression, Reference, Symbol
from spectrace.core.tla.language.tlc_order import show_interval_by_bounds
from spectrace.core.tla.semantics import terms
from spectrace.core.tla.semantics.terms import (
    Function,
    Kind,
    Level,
    Location,
    Term,
    make,
    new_bound,
)

# How often the expansion of a definition may need that of the same definition.
MAX_REENTRIES = 40
_JUNCTIONS = {"/\\": Kind.AND, "\\/": Kind.OR}
_UNBOUNDED = {Kind.FORALL: "\\A", Kind.EXISTS: "\\E", Kind.CHOOSE: "CHOOSE"}
_CHOICES = {"Gen": "Apalache", "Guess": "Apalache", "OptionGuess": "Option"}  # with their modules
_GUESSING = ("SetAsFun", "ApaFoldSet", "OptionGuess")  # whose own definitions use Guess

Table = dict[tuple[Term, ...], Term | Definition]
"""An operator that the configuration gives by its values: `F(1) = 2` is `{(1,): 2}`, in terms.

The key `()` has the value for all arguments, as for `N = 3`. An expression is a definition."""


@dataclass
class Overrides:
    """What the configuration puts in place of symbols."""

    by_name: dict[Symbol, Symbol | Table] = field(default_factory=dict)
    """From entries such as `N = 3` and `Op <- Other`.

    These reach neither `I!Op` nor what a LOCAL INSTANCE brings into another module."""
    by_module: dict[Symbol, Symbol | Table] = field(default_factory=dict)
    """From entries such as `Op <- [M] Other`, which replace a definition however it is reached."""
    entries: list[tuple[Assignment, Symbol, bool]] = field(default_factory=list)
    """Each entry in the order of application, its symbol, and whether it is in `by_module`."""
    find_definition: Callable[[syntax.Native, Location], Symbol | None] = lambda *_: None
    """What to expand for a built-in operator if a replacement reaches into its definition."""


class _ExpandAgainError(Exception):
    """An operator has turned out to be recursive, or to prime a parameter while it recurses."""


class Expander:
    """Expands the expressions of one model, and each call once. All methods raise SpecErrors.

    variables: the term for each variable of the root module.

    fold_constant: gets the body of each module-level definition without parameters, and returns the
    term to use for it (constants.py).
    """

    def __init__(
        self,
        variables: dict[syntax.Declaration, Term],
        overrides: Overrides,
        fold_constant: Callable[[Term], Term],
    ) -> None:
        self.fold_constant = fold_constant
        self.overrides = overrides
        self.used: set[Symbol] = set()
        """The symbols whose own meaning, or whose entry in `by_module`, a term has needed."""
        self.replaced: set[Symbol] = set()
        """The symbols whose entry in `by_name` a term has needed. Both sets are for omissions.py,
        which reports the entries and assumptions that nothing has used."""
        self.choices: dict[str, Location] = {}
        """The first use of each nondeterministic operator of Apalache, by its name."""
        self.root = Context()
        self.root.values.update(variables)
        self._by_name: dict[Symbol, Level] = {}
        """Parameters of recursive operators that take arguments of this level or more by name."""
        self._reset()

    def _reset(self) -> None:
        """Forgets all that was expanded, which an exception may have left incomplete."""
        # Three caches, by a definition or an instance, its home and its arguments.
        self._calls: dict[tuple[Symbol, Frame, tuple[Value, ...]], Term] = {}
        self._contexts: dict[tuple[Symbol, Frame, tuple[Value, ...]], Context] = {}
        self._functions: dict[tuple[Symbol, Frame, tuple[Value | None, ...]], Function] = {}
        # The by-value parameters of the recursive operators that are being expanded, by their
        # terms.
        self._open_parameters: dict[Term, Symbol] = {}
        # How many expansions of each definition are in progress.
        self._entries: Counter[Symbol] = Counter()

    def expand_root(self, expression: Expression, names: dict[Symbol, Value] | None = None) -> Term:
        """The term of an expression in the scope of the root module, and of further names."""
        while True:
            try:
                return self.expand(expression, self.root.top.bind(names or {}))
            except _ExpandAgainError:
                self._reset()
            except BaseException:
                self._reset()
                raise

    def expand(self, expression: Expression, frame: Frame) -> Term:
        match expression:
            case Reference():
                return self.expand_reference(expression, frame)
            case syntax.Literal():
                return expression.term
            case syntax.Construct():
                return self.expand_construct(expression, frame)
            case syntax.Binding():
                return self.expand_binding(expression, frame)
            case syntax.Let():
                return self.expand_let(expression, frame)
            case syntax.Except():
                function = self.expand(expression.function, frame)
                for update in expression.updates:
                    function = self.expand_update(function, update, 0, frame)
                return function
            case syntax.Case():
                return self.expand_case(expression, frame)
            case syntax.Label():
                return self.expand(expression.body, frame)
            case syntax.Unevaluable():
                return make(Kind.FAIL, data=expression.reason, location=expression.location)
        raise errors.error(errors.ARITY, "an operator has no value", expression.location)

    def expand_reference(self, reference: Reference, frame: Frame) -> Term:
        symbol = reference.symbol
        if reference.name in _JUNCTIONS and not reference.selectors:
            parts = _flatten_junction(reference)
            return self.expand_junction(_JUNCTIONS[reference.name], reference, parts, frame)
        if reference.name in ("=>", "~>"):
            # Inlining loses where the operands stand. The report of unused parts (../vacuity/)
            # needs that, so `arms` and `parts` of a location keep it.
            reference.location.arms = tuple(each.location for each in reference.arguments)
        arguments = tuple(
            self.expand_argument(argument, arity, frame)
            for argument, arity in zip(reference.arguments, symbol.arities, strict=True)
        )
        return self.apply(symbol, arguments, frame, reference.location)

    def expand_junction(
        self, kind: Kind, junction: Expression, parts: list[Expression], frame: Frame
    ) -> Term:
        if not junction.location.parts:
            junction.location.parts = tuple(part.location for part in parts)
        operands = [self.expand(part, frame) for part in parts]
        return make(kind, *operands, location=junction.location)

    def expand_argument(self, argument: Expression, arity: int, frame: Frame) -> Value:
        """Returns a term for an argument, or a `Closure` if its `arity` says it is an operator."""
        if arity == 0:
            return self.expand(argument, frame)
        if isinstance(argument, syntax.Lambda):
            return Closure(argument, frame)
        assert isinstance(argument, Reference)
        if isinstance(argument.symbol, syntax.Parameter):
            return frame.values[argument.symbol]
        return Closure(argument.symbol, frame.home_of(argument.symbol))

    def expand_construct(self, construct: syntax.Construct, frame: Frame) -> Term:
        kind = construct.kind
        if kind in (Kind.AND, Kind.OR):
            return self.expand_junction(kind, construct, construct.operands, frame)
        operands = [self.expand(operand, frame) for operand in construct.operands]
        if kind in (Kind.STEP_OR_STUTTER, Kind.CHANGING_STEP):
            self.require_names(operands[1], Level.STATE)
        elif kind in (Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS):
            return make_fairness(kind, operands, frame.context, construct.location)
        elif kind is Kind.IF:
            construct.location.arms = tuple(each.location for each in construct.operands)
        return make(kind, *operands, data=construct.data, location=construct.location)

    def expand_let(self, let: syntax.Let, outer: Frame) -> Term:
        """Expands a LET. A random definition is drawn once, however often the body mentions it.

        Inlining `r == RandomElement(S)` would make `r = r` draw twice. So if the body has such
        definitions, it is expanded a second time with a bound name for each.
        """
        frame = outer.define(let.units)
        body = self.expand(let.body, frame)
        if not body.has_effects or not any(map(is_draw, terms.walk([body]))):
            return body
        drawn = outer.define(let.units)
        draws = {}
        # The cache tells which definitions the first expansion has used. With a name in the cache
        # for the frame `drawn`, the second one gives that name for each use.
        for unit in let.units:
            if isinstance(unit, Definition) and (unit, frame, ()) in self._calls:
                value = self.apply_definition(unit, (), drawn, let.location)
                if is_random(value) and not unit.is_function:
                    name = self._calls[unit, drawn, ()] = new_bound(unit.name)
                    draws[name] = value
        return bind_values(draws, self.expand(let.body, drawn), let.location) if draws else body

    def expand_case(self, case: syntax.Case, frame: Frame) -> Term:
        """Expands a CASE into nested IFs, so that the first true condition wins."""
        arms = []
        for condition, value in reversed(case.arms):
            term = self.expand(value, frame)
            test = self.expand(condition, frame) if condition else None
            arms.append(Arm(test, term, [each.location for each in (condition, value) if each]))
        return join_arms(arms[::-1], case.location)

    def expand_update(self, old: Term, update: syntax.Update, depth: int, frame: Frame) -> Term:
        """Expands one update of an EXCEPT, from the key at `depth` of its path on.

        `[f EXCEPT ![a][b] = e]` becomes `[f EXCEPT ![a] = [f[a] EXCEPT ![b] = e]]`.
        """
        if depth == len(update.path):
            return self.expand(update.value, frame.bind({update.old: old}))
        location = update.old.location
        key = self.expand(update.path[depth], frame)
        inner = make(Kind.APPLY, old, key, location=location)
        new = self.expand_update(inner, update, depth + 1, frame)
        return make(Kind.EXCEPT, old, key, new, location=location)

    def expand_binding(self, binding: syntax.Binding, frame: Frame) -> Term:
        """Expands a quantifier, CHOOSE, set or function into terms that each bind one name."""
        kind = binding.kind
        location = binding.location
        if binding.is_temporal:
            message = "the temporal quantifiers \\EE and \\AA are not supported, as in TLC"
            hint = "give the hidden variables values with INSTANCE ... WITH"
            raise errors.error(errors.UNSUPPORTED, message, location, hint)
        if binding.bounds[0].domain is None:
            message = f"{_UNBOUNDED[kind]} without a set cannot be evaluated"
            if binding.invents_value:
                name, instance = location.definition, frame.context.instance
                entry = (
                    f"{name} = [{instance.module.name}] {name}" if instance else f"{name} = {name}"
                )
                message += f"; for a model value, write `CONSTANT {entry}` in the .cfg"
            else:
                message += f"; give it one, as in `{_UNBOUNDED[kind]} x \\in S : ...`"
            return make(Kind.FAIL, data=message, location=location)
        factors = self.expand_bounds(binding, frame)
        if kind is Kind.FUNCTION:
            argument = new_bound(binding.names[0].name)
            body = self.expand(binding.body, frame.bind(_bind_point(factors, argument, location)))
            return make(kind, _product(factors, location), body, data=argument, location=location)
        names = [new_bound(factor.text) for factor in factors]
        values: dict[Symbol, Value] = {}
        for factor, bound in zip(factors, names, strict=True):
            values |= _bind_point([factor], bound, location)
        term = self.expand(binding.body, frame.bind(values))
        # TLC varies the first name fastest, so its term is the innermost.
        # `{e : x \in S, y \in T}` becomes `UNION {{e : x \in S} : y \in T}`.
        for index, (factor, bound) in enumerate(zip(factors, names, strict=True)):
            term = make(kind, factor.domain, term, data=bound, location=location)
            if kind is Kind.MAP and index > 0:
                term = make(Kind.UNION, term, location=location)
        return term

    def expand_bounds(self, binding: syntax.Binding, frame: Frame) -> list[_Factor]:
        factors = []
        for bound in binding.bounds:
            assert bound.domain is not None
            domain = self.expand(bound.domain, frame)
            if bound.is_tuple:
                tuples = _require_tuples(domain, bound.names, bound.domain.location)
                factors.append(_Factor(bound.names, True, tuples))
            else:
                factors += [_Factor([name], False, domain) for name in bound.names]
        return factors

    def apply(
        self, symbol: Symbol, arguments: tuple[Value, ...], frame: Frame, location: Location
    ) -> Term:
        """Returns the term for a symbol with arguments, or for its replacement if it has one."""
        replacement = self.overrides.by_name.get(symbol)
        # A constant of the root module may be one of an instantiated module, too.
        if replacement is None or frame.context.substitutes(symbol):
            return self.apply_original(symbol, arguments, frame, location)
        self.replaced.add(symbol)
        return self.apply_replacement(replacement, arguments, frame, location)

    def apply_replacement(
        self,
        replacement: Symbol | Table,
        arguments: tuple[Value, ...],
        frame: Frame,
        location: Location,
    ) -> Term:
        """Returns the term for what the configuration supplies. A table becomes nested IFs."""
        if isinstance(replacement, Symbol):
            return self.apply(replacement, arguments, frame.context.top, location)

        def expand_value(value: Term | Definition) -> Term:
            if isinstance(value, Term):
                return value
            return self.apply_definition(value, (), self.root.top, location)

        if () in replacement:
            return expand_value(replacement[()])
        key = make(Kind.TUPLE, *self.as_terms(arguments, location), location=location)
        message = "the configuration gives this operator no value for the arguments"
        result = make(Kind.FAIL, key, data=message, location=location)
        for point, value in replacement.items():
            is_point = make(Kind.EQUAL, key, make(Kind.TUPLE, *point), location=location)
            result = make(Kind.IF, is_point, expand_value(value), result, location=location)
        return result

    def apply_original(
        self, symbol: Symbol, arguments: tuple[Value, ...], frame: Frame, location: Location
    ) -> Term:
        """Like `apply`, but ignores the replacements in `overrides.by_name`."""
        self.used.add(symbol)
        if symbol in self.overrides.by_module:
            replacement = self.overrides.by_module[symbol]
            return self.apply_replacement(replacement, arguments, frame, location)
        match symbol:
            case syntax.Parameter():
                if symbol not in frame.values:
                    message = f"`{symbol.name}` is bound outside of the selected subexpression"
                    hint = "a label must list all names that are bound around it"
                    raise errors.error(errors.SUBEXPRESSION, message, location, hint)
                return self.call(frame.values[symbol], arguments, location)
            case syntax.Primitive():
                operands = self.as_terms(arguments, location)
                if symbol.name in ("'", "UNCHANGED"):
                    self.require_names(operands[0], Level.STATE)
                elif symbol.name in ("ENABLED", "\\cdot"):
                    self.require_names(make(Kind.TUPLE, *operands), Level.ACTION)
                return apply_primitive(symbol.name, operands, frame.context, location)
            case syntax.Declaration():
                return self.call(self.lookup(symbol, frame.context), arguments, location)
            case Definition():
                return self.apply_definition(symbol, arguments, frame.home_of(symbol), location)
            case syntax.Native():
                if definition := self.overrides.find_definition(symbol, location):
                    return self.apply_original(definition, arguments, self.root.top, location)
                kind = Kind.EFFECT if symbol.builtin.impure else Kind.BUILTIN
                operands = self.as_terms(arguments, location)
                call = make(kind, *operands, data=symbol.builtin.key, location=location)
                return show_interval_by_bounds(call)
            case syntax.LocalCopy():
                return self.apply_original(symbol.original, arguments, frame, location)
            case syntax.Imported():
                count = len(symbol.instance.parameters)
                context = self.enter(symbol.instance, arguments[:count], frame.home_of(symbol))
                return self.apply_original(
                    symbol.original, arguments[count:], context.top, location
                )
        assert isinstance(symbol, syntax.Unknown)
        raise symbol.error

    def call(self, value: Value, arguments: tuple[Value, ...], location: Location) -> Term:
        """Applies what a parameter or a constant stands for: a term, or an operator."""
        if isinstance(value, Term):
            return value
        operator, frame = value
        if isinstance(operator, Symbol):
            return self.apply(operator, arguments, frame, location)
        return self.expand(operator.body, frame.bind(_pair(operator.parameters, arguments)))

    def as_terms(self, arguments: tuple[Value, ...], location: Location) -> list[Term]:
        """Returns the operands for a built-in operator. An operator argument becomes a LAMBDA."""
        operands = []
        for argument in arguments:
            if isinstance(argument, Term):
                operands.append(argument)
                continue
            operator = argument.operator
            arity = len(operator.arities if isinstance(operator, Symbol) else operator.parameters)
            names = tuple(new_bound("argument") for _ in range(arity))
            body = self.call(argument, names, location)
            operands.append(make(Kind.LAMBDA, body, data=names, location=location))
        return operands

    def enter(
        self, instance: syntax.Instance, arguments: tuple[Value, ...], home: Frame
    ) -> Context:
        """Returns the one context of an instance with these arguments."""
        key = (instance, home, arguments)
        if key not in self._contexts:
            outer = home.bind(_pair(instance.parameters, arguments))
            self._contexts[key] = Context(instance, outer)
        return self._contexts[key]

    def lookup(self, declaration: syntax.Declaration, context: Context) -> Value:
        """What a constant or a variable stands for."""
        if declaration in context.values:
            return context.values[declaration]
        assert context.outer is not None
        # A nested module also sees the declarations of the module around it.
        if declaration not in context.substitutions:
            return self.lookup(declaration, context.outer.context)
        replacement = context.substitutions[declaration]
        value = self.expand_argument(replacement, len(declaration.arities), context.outer)
        # primes.py decides later whether the variable itself or its replacement is meant.
        if declaration.is_variable:
            assert isinstance(value, Term)
            value = make(Kind.SUBSTITUTED, value, data=context.variables[declaration])
        context.values[declaration] = value
        return value

    def apply_definition(
        self, definition: Definition, arguments: tuple[Value, ...], home: Frame, location: Location
    ) -> Term:
        """Returns the term for a use of a definition: its inlined body, unless it is recursive.

        If the definition turns out to need itself, through a replacement in the configuration, this
        sets its `is_recursive` and starts the expansion anew.
        """
        if _is_choice(definition, location):
            self.choices.setdefault(definition.name, location)
        key = (definition, home, arguments)
        if key in self._calls:
            return self._calls[key]
        self._entries[definition] += 1
        if self._entries[definition] > MAX_REENTRIES:
            if arguments and not definition.is_recursive:
                # A replacement in the configuration has closed a cycle.
                definition.is_recursive = True
                raise _ExpandAgainError
            message = f"the expansion of `{definition.name}` does not end"
            hint = (
                "a replacement in the configuration must not use what it replaces, and a "
                "recursive operator must pass on unchanged each parameter that it primes"
            )
            raise errors.error(errors.UNSUPPORTED, message, location, hint)
        if not definition.is_recursive:
            term = self.expand_body(definition, arguments, home)
            term = self._calls[key] = _label(definition, arguments, term, home)
        elif definition.is_function:
            term = self.define_recursive_function(definition, home)
        else:
            term = self.call_recursive(definition, arguments, home, location)
        self._entries[definition] -= 1
        return term

    def expand_body(
        self, definition: Definition, arguments: tuple[Value, ...], home: Frame
    ) -> Term:
        """Expands the body of a definition that is not recursive.

        A random argument is drawn once, however often the body mentions it.
        """
        values = _pair(definition.parameters, arguments)
        draws = {}
        for parameter, argument in values.items():
            if isinstance(argument, Term) and is_random(argument):
                name = values[parameter] = new_bound(parameter.name)
                draws[name] = argument
        frame = home.bind(values)
        term = self.expand(definition.body, frame)
        # The frame is the top one only for a definition without parameters outside any LET.
        if frame is frame.context.top and definition.name:
            return self.fold_constant(term)
        return bind_values(draws, term, definition.body.location)

    def define_recursive_function(self, definition: Definition, home: Frame) -> Term:
        r"""Turns `f[x \in S] == e` into `[x \in S |-> F(x)]`, for a `Function` F with body e."""
        binding = definition.body
        assert isinstance(binding, syntax.Binding)
        location = binding.location
        factors = self.expand_bounds(binding, home)
        domain = _product(factors, location)
        parameter = new_bound(binding.names[0].name)
        function = Function(definition.name, (parameter,))
        function.body = terms.TRUE

        def publish() -> Term:
            argument = new_bound(binding.names[0].name)
            call = make(Kind.CALL, argument, data=function, location=location)
            whole = make(Kind.FUNCTION, domain, call, data=argument, location=location)
            self._calls[definition, home, ()] = whole
            return whole

        # The body must find f in the cache. The term is made again once the body's level is known.
        publish()
        frame = home.bind(_bind_point(factors, parameter, location))
        function.body = self.expand(binding.body, frame)
        function.level = function.body.level
        function.has_effects = function.body.has_effects
        return publish()

    def call_recursive(
        self, definition: Definition, arguments: tuple[Value, ...], home: Frame, location: Location
    ) -> Term:
        """Returns a CALL term for a recursive operator.

        Arguments that are operators, or that the body primes, cannot be passed as values. They are
        `fixed`: each combination of them has its own `Function`, with them substituted in the body.
        """
        # `fixed` has an entry for each parameter; None means that its argument is in `passed`.
        fixed: list[Value | None] = []
        passed = []
        for parameter, argument in zip(definition.parameters, arguments, strict=True):
            level = self._by_name.get(parameter, Level.TEMPORAL)
            if isinstance(argument, Closure) or argument.level >= level:
                fixed.append(argument)
            else:
                # The argument may only look constant, because it has a by-value parameter of a
                # recursive caller. That parameter then needs its argument by name too.
                if parameter in self._by_name:
                    self.require_names(argument, level)
                fixed.append(None)
                passed.append(argument)
        key = (definition, home, tuple(fixed))
        if key not in self._functions:
            values: dict[Symbol, Value] = {}
            names: dict[Term, Symbol] = {}
            for parameter, value in zip(definition.parameters, fixed, strict=True):
                if value is None:
                    value = new_bound(parameter.name)
                    names[value] = parameter
                values[parameter] = value
            # It is cached with a dummy body first, so that the recursive calls in its body find it.
            function = self._functions[key] = Function(definition.name, tuple(names))
            function.body = terms.TRUE
            outer = self._open_parameters
            self._open_parameters = outer | names
            function.body = self.expand(definition.body, home.bind(values))
            function.level = function.body.level
            function.has_effects = function.body.has_effects
            self._open_parameters = outer
        call = make(Kind.CALL, *passed, data=self._functions[key], location=location)
        return _label(definition, arguments, call, home)

    def require_names(self, term: Term, level: Level) -> None:
        """Makes the recursive operators take by name the parameters that occur in a term.

        It is called for a term that is primed (`level` is STATE), or under ENABLED or a composition
        of actions (ACTION). From then on, arguments of that level or more are substituted for these
        parameters, while lower ones stay values. If that is new, it raises `_ExpandAgainError`.
        """
        if not self._open_parameters:
            return
        known = dict(self._by_name)
        for part in terms.walk([term]):
            if parameter := self._open_parameters.get(part):
                self._by_name[parameter] = min(level, self._by_name.get(parameter, level))
        if self._by_name != known:
            raise _ExpandAgainError


@dataclass
class _Factor:
    """One name, or one tuple of names, with its set."""

    names: list[syntax.Parameter]
    is_tuple: bool
    domain: Term

    @property
    def text(self) -> str:
        listed = ", ".join(name.name for name in self.names)
        return f"<<{listed}>>" if self.is_tuple else listed


def _is_choice(definition: Definition, use: Location) -> bool:
    """Does the user's text apply an operator that has one value here, and several in Apalache?"""
    if definition.name not in _CHOICES:
        return False
    # The module may be built in, as "<Apalache>", or be the user's copy.
    places = definition.body.location, use
    home, caller = (Path(each.source.name).stem.strip("<>") for each in places)
    is_internal = caller in _CHOICES.values() and use.definition in _GUESSING
    return home == _CHOICES[definition.name] and not is_internal


def _pair(parameters: Sequence[Symbol], arguments: Sequence[Value]) -> dict[Symbol, Value]:
    return dict(zip(parameters, arguments, strict=True))


def _label(definition: Definition, arguments: tuple[Value, ...], body: Term, home: Frame) -> Term:
    """Wraps the body of an action in an ACTION term, with the arguments that a trace can show."""
    if body.level is not Level.ACTION:
        return body
    shown = {
        parameter.name: argument
        for parameter, argument in zip(definition.parameters, arguments, strict=True)
        if isinstance(argument, Term) and argument.level <= Level.STATE
    }
    data = (definition.name, tuple(shown), home.context)
    return make(Kind.ACTION, body, *shown.values(), data=data, location=definition.body.location)


def _flatten_junction(junction: Reference) -> list[Expression]:
    """Returns the operands of a chain of one infix junction, which is parsed as nested to the
    left."""
    parts = []
    left: Expression = junction
    while isinstance(left, Reference) and left.name == junction.name:
        left, right = left.arguments
        parts.append(right)
    return [left, *reversed(parts)]


def _product(factors: list[_Factor], location: Location) -> Term:
    if len(factors) == 1:
        return factors[0].domain
    return make(Kind.PRODUCT, *(factor.domain for factor in factors), location=location)


def _require_tuples(domain: Term, names: list[syntax.Parameter], location: Location) -> Term:
    r"""Wraps a set so that it fails for an element that does not match a tuple of names.

    This is for `<<a, b>> \in S`. A product of the right length needs no test.
    """
    whole = domain
    while whole.kind in (Kind.FILTER, Kind.DIFFERENCE):
        whole = whole.operands[0]
    if whole.kind is Kind.PRODUCT and len(whole.operands) == len(names):
        return domain
    element = new_bound("element")
    positions = make(Kind.SET, *(terms.number(i + 1) for i in range(len(names))), location=location)
    keys = make(Kind.DOMAIN, element, location=location)
    matches = make(Kind.EQUAL, keys, positions, location=location)
    pattern = ", ".join(name.name for name in names)
    failure = make(Kind.FAIL, element, data=f"<<{pattern}>> does not match", location=location)
    test = make(Kind.IF, matches, terms.TRUE, failure, location=location)
    return make(Kind.FILTER, domain, test, data=element, location=location)


def _split_tuple(term: Term, length: int, location: Location) -> list[Term]:
    return [make(Kind.APPLY, term, terms.number(i + 1), location=location) for i in range(length)]


def _bind_point(factors: list[_Factor], point: Term, location: Location) -> dict[Symbol, Value]:
    """The values of the names, for an element of the product of their sets."""
    parts = [point] if len(factors) == 1 else _split_tuple(point, len(factors), location)
    values: dict[Symbol, Value] = {}
    for factor, part in zip(factors, parts, strict=True):
        components = _split_tuple(part, len(factor.names), location) if factor.is_tuple else [part]
        values |= _pair(factor.names, components)
    return values
