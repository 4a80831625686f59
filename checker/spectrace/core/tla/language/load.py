"""Loads a TLA+ module with its TLC configuration, and builds the `Model` that is checked.

The modules are parsed and resolved first (modules.py). Each name in the configuration, such as the
`Safe` of `INVARIANT Safe`, is then expanded to a term: an expression with all definitions and
configured constants inlined (expand.py). Its level is checked, so that an invariant is no action,
for example. Last, the term is finished: its primes are pushed down to the variables (primes.py),
and its recursive functions are closed (functions.py). Together these terms make a `Model`.

`LoadedSpec` keeps the scope of the root module as well, because further expressions are made later,
such as the lemmas of a proof and those that bind the spec to code or logs.

What the files supply and nothing has read, such as a constant that no checked formula uses, is
listed in the model's `omissions`, which the report shows as not checked.

`term.free` has the variables and bound names that a term reads. A `Formula` is a term with a name
and a location. Closing a recursive function makes the outer bound names that it uses into
parameters.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from copy import copy
from functools import cache
from pathlib import Path

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.files import exists, is_dir
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import Cause, Fix, NotChecked, Unchecked, Weight
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import find_configs, note_inputs, probe_input
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.tla.language import errors, formulas, syntax
from spectrace.core.tla.language.config import (
    Assignment,
    Config,
    Inline,
    Word,
    find_embedded_config,
    format_config,
    override_constant,
    parse_config,
)
from spectrace.core.tla.language.constants import ConstantFolder
from spectrace.core.tla.language.expand import Expander
from spectrace.core.tla.language.functions import FunctionCloser
from spectrace.core.tla.language.levels import DESCRIPTIONS
from spectrace.core.tla.language.modules import ModuleLoader, ModuleReader, read_module
from spectrace.core.tla.language.omissions import (
    decide_assumptions,
    list_assumed,
    list_choices,
    list_skipped_assumptions,
    list_unused_entries,
)
from spectrace.core.tla.language.overrides import collect_overrides, find_replaced, find_symbol
from spectrace.core.tla.language.parse import parse_expression
from spectrace.core.tla.language.primes import StateView
from spectrace.core.tla.language.resolve import Resolver, ShadowingResolver
from spectrace.core.tla.language.text import locate_offset, make_source, read_source
from spectrace.core.tla.language.tlc_order import order_strings, order_variables
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.lost_updates import LostUpdates
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import (
    FALSE,
    Kind,
    Level,
    Location,
    Term,
    Variable,
    make,
    new_bound,
    walk,
)

PathName = str | os.PathLike[str]
# Matches before each definition of Library.tla.
_LIBRARY_PART = re.compile(r"^(?=(?:RECURSIVE )?\w+(?:\(| ==))", re.MULTILINE)
ASSUMPTION_UNITS = 500_000  # of work, for an assumption that TLC does not evaluate
_DEFAULT_VALUE = "defaultInitValue"  # of a PlusCal variable without an initial value


@with_deep_stack
def load(
    path: PathName,
    config: PathName | None = None,
    library: Sequence[PathName] = (),
    *,
    constants: Mapping[str, str] | None = None,
    text: str | None = None,
    config_text: str | None = None,
    read: ModuleReader = read_module,
) -> LoadedSpec:
    """Reads a module and its configuration. Raises SpecErrors or UsageError.

    Args:
        path: the file of the root module.
        config: the configuration; by default the `.cfg` file with the same name.
        library: folders with modules that are not beside the root module.
        constants: values that replace those of the configuration, in its syntax.
        text: the content of `path`, instead of reading it.
        config_text: the content of `config`, instead of reading it.
        read: parses each module.
    """
    path = Path(path)
    source = read_source(path) if text is None else make_source(str(path), text)
    for folder in library:
        if not is_dir(Path(folder)):
            raise UsageError(f"the library {folder} is not a folder")
    loader = ModuleLoader(source, [path.parent, *map(Path, library)], read)
    with limit_nesting(source):
        root = loader.load_root()
        own_config = path.with_suffix(".cfg")
        note_inputs(Path(config or own_config))
        # The entries that a PlusCal algorithm implies go only into the spec's own configuration.
        is_own = config is None or Path(config).name in (own_config.name, own_config.stem)
        # A PlusCal algorithm that is translated in memory implies entries such as `SPECIFICATION
        # Spec`, so it needs no configuration file.
        if root.implied and not (config or config_text or _has_config(path, source)):
            config_text = ""
        if config_text is None:
            parsed = _read_config(path, source, Path(config) if config else None)
        else:
            parsed = parse_config(make_source(str(config or own_config), config_text))
        for name, value in (constants or {}).items():
            if name not in root.symbols:
                known = [d.name for d in root.declarations if not d.is_variable]
                hint = suggest_name(name, known) or f"it has: {', '.join(known) or 'none'}"
                raise UsageError(f"the module {root.name} has no constant `{name}`", hint)
            # `override_constant` drops all entries of this name, also those for one module M, such
            # as `name <- [M] Other`. These are put back if M means something else by the name.
            scoped = [x for x in parsed.assignments if x.module and x.name.text == name]
            override_constant(parsed, name, value)
            parsed.assignments += [
                x for x in scoped if find_replaced(x, root, loader) is not root.symbols[name]
            ]
        _assign_default_value(root, parsed)
        if is_own:
            _add_implied(root, parsed)
        return LoadedSpec(root, parsed, loader)


@cache
def find_definition(key: str, arities: tuple[int, ...]) -> Term | None:
    """Returns a LAMBDA term that defines a built-in operator in TLA+, if Library.tla has one.

    The evaluator has Python code for such operators, but a compiler needs a definition.

    key: the name with its module, such as "Functions!Restrict". arities: for each parameter, 0 or
    the arity of the operator that it takes. The LAMBDA treats an operator as a function of a tuple.
    """
    name = re.sub(r"\W+", "_", key)
    if f"\n{name}(" not in _read_library():
        return None
    parameters = tuple(new_bound(f"p{position}") for position in range(len(arities)))
    arguments = []
    for position, arity in enumerate(arities):
        names = ", ".join("abc"[:arity])
        arguments.append(f"LAMBDA {names} : p{position}[<<{names}>>]" if arity else f"p{position}")
    body = _load_library(name).expression(f"{name}({', '.join(arguments)})", parameters)
    return make(Kind.LAMBDA, body, data=parameters)


@cache
def _read_library() -> str:
    return Path(__file__).with_name("Library.tla").read_text("utf-8")


def _load_library(name: str) -> LoadedSpec:
    """Loads one definition of the library, with those that it uses.

    Loading all of them would take a tenth of a second.
    """
    head, *parts = _LIBRARY_PART.split(_read_library().removesuffix("====\n"))
    needed = {name}
    kept = ""
    for part in reversed(parts):  # a definition follows those that it uses
        words = re.findall(r"\w+", part.removeprefix("RECURSIVE "))
        if words[0] in needed:
            needed.update(words)
            kept = part + kept
    loader = ModuleLoader(make_source("Library.tla", f"{head}{kept}====\n"), [], read_module)
    return LoadedSpec(loader.load_root(), parse_config(make_source("Library.cfg", "")), loader)


def _has_config(spec: Path, source: Source) -> bool:
    is_beside = exists(spec.with_suffix(".cfg"))
    return bool(is_beside or find_embedded_config(source, spec.stem) or find_configs(spec))


def _read_config(spec: Path, source: Source, path: Path | None) -> Config:
    """Parses the configuration at `path`, or by default the one beside the spec or inside it."""
    if path is None:
        path = spec.with_suffix(".cfg")
        if not exists(path):
            if part := find_embedded_config(source, spec.stem):
                return parse_config(source, part)
            others = ", ".join(sorted(other.name for other in spec.parent.glob("*.cfg")))
            hint = f"`spectrace new {spec}` drafts one"
            if others:
                hint = f"choose one with --config: {others}"
            raise UsageError(f"there is no configuration {path}", hint)
    if not path.suffix and not exists(path):
        path = path.with_name(f"{path.name}.cfg")
    if not exists(path) and probe_input(spec.parent / path):
        path = spec.parent / path
    config = read_source(path)
    if path.suffix != ".tla":
        return parse_config(config)
    if part := find_embedded_config(config, path.stem):
        return parse_config(config, part)
    raise UsageError(f"{path} has no section `---- CONFIG {path.stem} ----`")


@contextmanager
def limit_nesting(source: Source) -> Iterator[None]:
    """Turns a RecursionError in the block into a SpecErrors at the start of `source`."""
    try:
        yield
    except RecursionError:
        message = "expressions or definitions are nested too deeply"
        location = locate_offset(source, 0, 1)
        raise errors.error(errors.TOO_DEEP, message, location, "simplify the spec") from None


def _add_implied(root: syntax.Module, config: Config) -> None:
    """Adds the entries that the PlusCal translator would have written into the configuration."""
    for keyword, name in root.implied.items():
        names = [word.text for word in config.names(keyword)]
        if keyword == "SPECIFICATION" and (names or config.names("INIT") or config.names("NEXT")):
            continue
        if name in root.symbols and name not in names:
            assert root.location
            config.sections.setdefault(keyword, []).append(Word(name, root.location))


def _assign_default_value(root: syntax.Module, config: Config) -> None:
    """Makes PlusCal's `defaultInitValue` a model value if the translation was made in memory.

    The user has never seen that constant, so it is in no configuration.
    """
    symbol = root.symbols.get(_DEFAULT_VALUE)
    is_generated = symbol and symbol.location and symbol.location.generated
    if is_generated and all(entry.name.text != _DEFAULT_VALUE for entry in config.assignments):
        override_constant(config, _DEFAULT_VALUE, _DEFAULT_VALUE)


class LoadedSpec:
    """A model, and the means to make further terms in the scope of its root module.

    folds: are constant definitions treated as in TLC, so that a random one is drawn once, while
    loading (constants.py)?
    """

    def __init__(
        self, root: syntax.Module, config: Config, loader: ModuleLoader, folds: bool = True
    ) -> None:
        self._root = root
        self._config = config
        self._loader = loader
        # What further expressions may use, without and with the root module's LOCAL names.
        # `extend` adds to both.
        self._public = root.exports
        self._scope = root
        declared = [declaration for declaration in root.declarations if declaration.is_variable]
        self._variables = tuple(
            Variable(declaration.name, index, declaration.location)
            for index, declaration in enumerate(declared)
        )
        values = {
            declaration: make(Kind.VARIABLE, data=variable)
            for declaration, variable in zip(declared, self._variables, strict=True)
        }
        if config.list_unresolved():  # most checks need not import this
            from spectrace.core.tla.language.config_expressions import resolve_expressions

            resolve_expressions(config, root, loader)
        self._strings = order_strings(config, root, loader.modules)
        # Constants may be evaluated before the real model exists, in this one without formulas. The
        # real one takes over its hashes of the data files that were read, and its random draws.
        declarations = Model(root.name, tuple(loader.sources), self._variables, self._strings)
        self._data_hashes = declarations.data_hashes
        self._constant_draws = declarations.constant_draws
        folder = ConstantFolder(declarations, self._finish)
        fold = folder.fold if folds else lambda body: body
        self._expander = Expander(values, collect_overrides(config, root, loader), fold)
        self._view = StateView.of_step(self._variables)
        self._closer = FunctionCloser()
        self.false_assumption: Formula | None = None
        """An ASSUME that `list_omissions` has found to be false in an instance."""
        self.model = self._build_model()

    @property
    def root(self) -> syntax.Module:
        return self._root

    @property
    def config(self) -> Config:
        """The configuration in force, which may be embedded, implied or overridden."""
        return self._config

    @property
    def names(self) -> Collection[str]:
        """The names that an expression may use."""
        return self._scope.symbols.keys()

    @property
    def public_names(self) -> Collection[str]:
        """The names that an expression may use, except those LOCAL to the root module."""
        return self._public.keys()

    @property
    def assignments(self) -> list[Assignment]:
        return self._config.assignments

    @property
    def config_text(self) -> str:
        return format_config(self._config)

    @with_deep_stack
    def reconfigure(self, assignments: list[Assignment]) -> LoadedSpec:
        """Loads the same files with other constants, for a proof. Raises SpecErrors.

        Random definitions are not replaced by one draw.
        """
        config = replace(self._config, assignments=assignments)
        other = LoadedSpec(self._root, config, self._loader, folds=False)
        other.model = replace(other.model, algorithms=self.model.algorithms)
        other._public = self._public
        other._scope = self._scope
        return other

    def extend(self, modules: Sequence[str]) -> LoadedSpec:
        """A copy whose expressions may also use the names in other modules. Raises SpecErrors.

        The model and the meaning of the root module's names do not change."""
        other = copy(self)
        for name in modules:
            other._public = self.find_module(name).symbols | other._public
        other._scope = replace(self._root, symbols=other._public | self._root.symbols)
        return other

    @with_deep_stack
    def find_module(self, name: str) -> syntax.Module:
        assert self._root.location
        return self._loader.find(syntax.Reference(self._root.location, name, []))

    def find_replaced(self, entry: Assignment) -> syntax.Symbol | None:
        """The symbol that an entry of the configuration replaces; None if it has no effect."""
        return find_replaced(entry, self._root, self._loader)

    @with_deep_stack
    def expand(self, symbol: syntax.Symbol) -> Formula:
        """The meaning of a symbol without parameters, in the root module. Raises SpecErrors."""
        assert self._root.location
        formula = self._expand_symbol(symbol, symbol.location or self._root.location)
        return replace(formula, term=self._finish(formula.term))

    def expand_value(self, entry: Assignment) -> Term:
        """The term for what an entry gives a constant without parameters. Raises SpecErrors."""
        if isinstance(entry.value, Inline):
            return self.expand(entry.value.definition).term
        return self.expression(entry.value.text) if isinstance(entry.value, Word) else entry.value

    @with_deep_stack
    def list_omissions(self, evaluates_assumptions: bool = False) -> tuple[NotChecked, ...]:
        """Returns the model's omissions, except the constants that later expressions have used.

        evaluates_assumptions: also leave out the ASSUMEs of instantiated modules that are true for
        the configured constants. That is not enough for a proof, which is about other values too.
        """
        # These entries were unused when the model was built, and are not unused any more.
        read = set(self._unused).difference(list_unused_entries(self._expander))
        entries = [entry for entry in self.model.omissions if entry not in read]
        entries += [entry for entry in list_choices(self._expander) if entry not in entries]
        if not evaluates_assumptions:
            return tuple(entries)
        return tuple(decide_assumptions(entries, self._root, self._decide_assumption))

    def check_expression(self, text: str) -> None:
        """Raises SpecErrors unless a text is valid in a module that extends the root module."""
        resolver = Resolver(replace(self._root, symbols=self._public), self._loader.find)
        resolver.resolve_within([], parse_expression(make_source("<expression>", text)))

    @with_deep_stack
    def expression(self, text: str, names: Sequence[Term] = (), definitions: str = "") -> Term:
        """Returns the finished term for an expression that is given as text. Raises SpecErrors.

        names: bound names and model values that it may use besides the module's names.

        definitions: the text of further definitions, as it would stand in a LET.
        """
        source = make_source("<expression>", text)
        with limit_nesting(source):
            expression = parse_expression(source)
            if definitions.strip():
                let = parse_expression(make_source("<definitions>", f"LET\n{definitions}\nIN 0"))
                assert isinstance(let, syntax.Let)
                expression = replace(let, body=expression)
            texts = [x.data if x.kind is Kind.MODEL_VALUE else x.data.text for x in names]
            symbols = [syntax.Parameter(name, expression.location, ()) for name in texts]
            ShadowingResolver(self._scope, self._loader.find).resolve_within(symbols, expression)
            self._loader.levels.estimate(expression)
            term = self._expander.expand_root(expression, dict(zip(symbols, names, strict=True)))
            return self._finish(term)

    def list_definitions(self, text: str, with_module: bool = True) -> dict[str, list[str]]:
        """The parameters of each definition in a text, and in the module. Raises SpecErrors."""
        symbols: list[object] = list(self._scope.symbols.values()) if with_module else []
        if text.strip():
            let = parse_expression(make_source("<definitions>", f"LET\n{text}\nIN 0"))
            assert isinstance(let, syntax.Let)
            symbols += let.units
        definitions = [x for x in symbols if isinstance(x, syntax.Definition)]
        return {x.name: [parameter.name for parameter in x.parameters] for x in definitions}

    def condition(self, text: str) -> Formula:
        """Returns the formula for a text that may name model values. Raises SpecErrors.

        A module cannot name a model value such as `n1`, but printed traces do. Any level is
        allowed.
        """
        names = [name for name in self.model.model_values if name not in self._root.symbols]
        term = self.expression(text, [make(Kind.MODEL_VALUE, data=name) for name in names])
        whole = locate_offset(make_source("<expression>", text), 0, len(text))
        return Formula(text, term, term.location or whole)

    def predicate(self, text: str) -> Formula:
        """Returns the state predicate for a text, which is also its name. Raises SpecErrors."""
        term = self.expression(text)
        location = locate_offset(make_source("<expression>", text), 0, len(text))
        if term.level > Level.STATE:
            message = f"`{text}` is {DESCRIPTIONS[term.level]}"
            raise errors.error(errors.LEVEL, message, location, "it must be a state predicate")
        return Formula(text, term, term.location or location)

    def import_predicate(self, name: str) -> Formula:
        """Returns the state predicate that is named `Module!Operator`. Raises SpecErrors.

        The root module need not use that module.
        """
        module, _, operator = name.partition("!")
        is_known = module in self._loader.modules and operator in self._root.symbols
        text = operator if is_known else f"LET _Added == INSTANCE {module} IN _Added!{operator}"
        return replace(self.predicate(text), name=operator)

    @with_deep_stack
    def split_as_tlc(self) -> Model:
        """The model with the actions that TLC names and counts. Its steps are the same."""
        if self.model.next is None:
            return self.model
        assert self._relation
        relation, actions = formulas.split_as_tlc(self._relation, self._finish)
        return replace(self.model, next=relation, actions=tuple(actions))

    @with_deep_stack
    def _mark_definitions(self) -> Term:
        """Returns the next-state relation with a marker around each use of a definition.

        Inlining loses the names, and the markers tell which definitions a step goes through. For
        `A <- B` in the configuration, a use of B gets both names. Without a relation, it is FALSE.
        """
        if self._relation is None or self.model.next is None:
            return FALSE
        overrides = self._expander.overrides.by_name.items()
        replaced = {new.name: old.name for old, new in overrides if isinstance(new, syntax.Symbol)}
        return formulas.mark_definitions(self._relation, self.model.actions, self._finish, replaced)

    def _finish(self, term: Term) -> Term:
        """Makes an expanded term ready for evaluation: removes its primes, and closes its calls."""
        return self._closer.close(self._view.translate(term))

    def _finish_all(self, parts: Sequence[Formula]) -> tuple[Formula, ...]:
        return tuple(Formula(part.name, self._finish(part.term), part.location) for part in parts)

    def _expand_symbol(self, symbol: syntax.Symbol, location: Location) -> Formula:
        """Returns the formula that a symbol without parameters stands for, not yet finished.

        It is located at the body of the definition, or at `location` if there is none.
        """
        reference = syntax.Reference(location, symbol.name, [])
        reference.symbol = symbol
        term = self._expander.expand_root(reference)
        original = syntax.original_of(symbol)
        if isinstance(original, syntax.Definition):
            location = original.body.location
        return Formula(symbol.name, term, location)

    def _expand_name(self, keyword: str, word: Word | Inline, highest: Level) -> Formula:
        """Expands a name from the configuration, and checks that its level is at most `highest`."""
        symbol = word.definition if isinstance(word, Inline) else find_symbol(self._root, word)
        if symbol.arities:
            message = f"the {keyword} `{word.text}` must not have parameters"
            hint = "define an operator that gives it arguments, and name that"
            raise errors.error(errors.CONFIGURATION, message, word.location, hint)
        formula = self._expand_symbol(symbol, word.location)
        if highest < Level.TEMPORAL:
            level = _level_without_effects(self._finish(formula.term))
            if level > highest:
                message = f"the {keyword} `{word.text}` is {DESCRIPTIONS[level]}"
                hint = _LEVEL_HINTS.get((keyword, level), f"it must be {DESCRIPTIONS[highest]}")
                mistake = errors.Mistake.INVARIANT_LEVEL if keyword == "INVARIANT" else None
                raise errors.error(errors.LEVEL, message, word.location, hint, mistake, word.text)
        return formula

    def _expand_section(self, keyword: str, highest: Level) -> list[Formula]:
        return [self._expand_name(keyword, word, highest) for word in self._config.names(keyword)]

    def _section(self, keyword: str, highest: Level) -> tuple[Formula, ...]:
        """Returns the finished formulas that the configuration names after a keyword.

        highest: the highest level that they may have.
        """
        return self._finish_all(self._expand_section(keyword, highest))

    def _single(self, keyword: str, highest: Level) -> Formula | None:
        return next(iter(self._section(keyword, highest)), None)

    def _read_constants(self) -> tuple[Formula, ...]:
        """Returns the values of the declared constants without parameters."""
        constants = []
        for declaration in self._root.declarations:
            if declaration.is_variable or declaration.arities:
                continue
            assert declaration.location is not None
            # `replaced` has the symbols whose configured value some term has needed, and all others
            # are reported as unused. Expanding a constant here, only to show its value in the
            # report's title, must not count as a use.
            was_read = declaration in self._expander.replaced
            (constant,) = self._finish_all([self._expand_symbol(declaration, declaration.location)])
            if not was_read:
                self._expander.replaced.discard(declaration)
            if _level_without_effects(constant.term) > Level.CONSTANT or _reads_search(constant):
                message = f"the configuration replaces `{constant.name}` by a non-constant"
                hint = "the replacement of a constant must not depend on variables or the search"
                raise errors.error(errors.CONFIGURATION, message, constant.location, hint)
            constants.append(constant)
        return tuple(constants)

    def _name_constants(self) -> Iterator[str]:
        """Yields the declared constants of all modules, and their definitions of constant
        values."""
        for module in self._loader.modules.values():
            yield from (each.name for each in module.declarations if not each.is_variable)
        for symbol, estimate in self._loader.levels.estimates.items():
            is_value = isinstance(symbol, syntax.Definition) and not symbol.arities
            if is_value and estimate.level is Level.CONSTANT:
                yield symbol.name

    def _decide_assumption(self, symbol: syntax.Symbol) -> bool | None:
        """Returns the truth of an ASSUME in an instantiated module, or None if it is undecided.

        It stays undecided if it depends on a variable or on the n of `I(n) == INSTANCE M`, has an
        effect or an error, or takes too much work. It has an expander and an evaluator of its own,
        so that it cannot change the search.
        """
        location = self._root.location
        if location is None or any(symbol.arities):
            return None
        # Each parameter of the instance gets an unknown value. If that matters, it is in `free`.
        unknown = syntax.Literal(location, new_bound("parameter"))
        reference = syntax.Reference(location, symbol.name, [unknown for _ in symbol.arities])
        reference.symbol = symbol
        variables = {key: x for key, x in self._expander.root.values.items() if isinstance(x, Term)}
        expander = Expander(variables, self._expander.overrides, lambda body: body)
        evaluator = Evaluator(Model(self._root.name, (*self._loader.sources,), (), self._strings))
        with suppress(SpecErrors, EvaluationError, WorkLimitExceeded):
            term = self._finish(expander.expand_root(reference))
            if not (term.free or term.has_effects):
                with Meter(ASSUMPTION_UNITS).running():
                    holds = evaluator.holds(term)
                if not holds:
                    definition = syntax.original_of(symbol)
                    assert isinstance(definition, syntax.Definition)
                    self.false_assumption = Formula(definition.name, term, definition.body.location)
                return holds
        return None

    def _read_specification(self) -> formulas.Specification:
        """Returns the parts of the SPECIFICATION, or else INIT and NEXT, not yet finished.

        It records an omission if the subscript of `[][Next]_v` lacks a variable. The formula then
        lets that variable change freely, which the search does not explore.
        """
        specifications = self._expand_section("SPECIFICATION", Level.TEMPORAL)
        if not specifications:
            relations = self._expand_section("NEXT", Level.ACTION)
            init = self._expand_section("INIT", Level.STATE)
            return formulas.Specification(init, relations[0] if relations else None)
        for word in self._config.names("INIT") + self._config.names("NEXT"):
            message = "a configuration has either SPECIFICATION, or INIT and NEXT"
            raise errors.error(errors.CONFIGURATION, message, word.location, "remove one of them")
        spec = formulas.split_specification(specifications[0])
        if spec.subscript:
            reads = self._finish(spec.subscript.term).free
            omitted = [v.name for v in self._variables if make(Kind.VARIABLE, data=v) not in reads]
            if omitted:
                reason = (
                    f"the subscript omits {', '.join(omitted)}; "
                    "as in TLC, only steps of the action are explored"
                )
                location = spec.subscript.location
                remedy = "name all variables there"
                entry = NotChecked(
                    Unchecked.STATES,
                    "states",
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.ASSUMED,
                    location.place,
                    declare_as=(f"subscript without {' and '.join(omitted)}",),
                )
                self._loader.omit(replace(entry, warning=f"{location}: {reason}", codes=(2140,)))
        return spec

    def _check_specification(self, spec: formulas.Specification) -> None:
        """Raises SpecErrors if the initial predicate or the next-state action is missing.

        A module without variables and properties needs neither: only its assumptions are checked.
        """
        config = self._config
        has_properties = config.names("INVARIANT") or config.names("PROPERTY")
        if spec.init and spec.next:
            return
        if not (self._variables or has_properties):
            return
        missing = "next-state action" if spec.init else "initial predicate"
        for word in config.names("SPECIFICATION"):
            hint = "a specification has the form `Init /\\ [][Next]_vars /\\ Fairness`"
            message = f"`{word.text}` has no {missing}"
            raise errors.error(errors.CONFIGURATION, message, word.location, hint)
        hint = "add `SPECIFICATION Spec`, or `INIT Init` and `NEXT Next`"
        location = locate_offset(config.source, 0, 1)
        message = f"the configuration names no {missing}"
        raise errors.error(errors.CONFIGURATION, message, location, hint)

    def _read_properties(self) -> formulas.Properties:
        """Splits each PROPERTY into initial conditions, invariants, actions and temporal parts.

        It records an omission for a plain state predicate, which is probably meant as an invariant.
        """
        properties = formulas.Properties()
        invariants = [word.text for word in self._config.names("INVARIANT")]
        for formula in self._expand_section("PROPERTY", Level.TEMPORAL):
            formulas.split_property(formula, properties)
            if formula.term.level is Level.STATE and formula.name not in invariants:
                reason = "has no temporal operator, so it is checked in the initial states only"
                remedy = "did you mean INVARIANT?"
                warning = f"{formula.location}: the PROPERTY {formula.name} {reason}; {remedy}"
                place = formula.location.place
                entry = NotChecked(
                    Unchecked.PROPERTY,
                    formula.name,
                    f"it {reason}",
                    remedy,
                    Weight.GAP,
                    Cause.UNSUPPORTED,
                    place,
                )
                fix = Fix("add to the configuration", (f"INVARIANT {formula.name}",))
                self._loader.omit(replace(entry, warning=warning, codes=(2255,), fix=fix))
        return properties

    def _read_conditions(self) -> tuple[tuple[Formula, ...], ...]:
        """Returns the constraints, the action constraints and the postconditions.

        `_POSSIBLE P` in a configuration demands that P is true at least once. It adds a constraint
        that is always true and only counts when P is, and a postcondition that tests the count.
        """
        possible = map(formulas.track_possibility, self._section("_POSSIBLE", Level.ACTION))
        constraints = self._section("CONSTRAINT", Level.STATE)
        action_constraints = self._section("ACTION_CONSTRAINT", Level.ACTION)
        postconditions = self._section("POSTCONDITION", Level.STATE)
        for tracker, was_seen in possible:
            if tracker.term.level is Level.ACTION:
                action_constraints += (tracker,)
            else:
                constraints += (tracker,)
            postconditions += (was_seen,)
        return constraints, action_constraints, postconditions

    def _build_model(self) -> Model:
        """Expands all that the configuration names.

        The order matters, since the expander notes each symbol that it uses. The skipped
        assumptions are listed directly after the others are expanded, and the unused constants
        after everything.
        """
        config = self._config
        constants = self._read_constants()
        assumptions = [self._expand_symbol(a, a.body.location) for a in self._root.assumptions]
        skipped = list(list_skipped_assumptions(self._loader.modules.values(), self._expander.used))
        invariants = self._section("INVARIANT", Level.STATE)
        spec = self._read_specification()
        self._relation: Formula | None = spec.next
        properties = self._read_properties()
        self._check_specification(spec)
        initial_properties = self._finish_all(properties.initial)
        constraints, action_constraints, postconditions = self._read_conditions()
        init = None
        relation = None
        actions: list[Action] = []
        if spec.init and spec.next:
            init = _conjoin(self._finish_all(spec.init))
            relation, actions = formulas.split_actions(spec.next, self._finish)
        # Those of these formulas that are constant become the model's `constant_conditions`, since
        # TLC refuses a false one.
        required = [*invariants, *initial_properties, *constraints, *action_constraints]
        required += self._finish_all(spec.init)
        required += self._section("NEXT", Level.ACTION)
        modules = self._loader.sources
        positions = {variable.name: variable.index for variable in self._variables}
        order = order_variables(self._root, self._loader.modules)
        model_values = [atom.data for atom in config.atoms if atom.kind is Kind.MODEL_VALUE]
        model = Model(
            name=self._root.name,
            sources=tuple(dict.fromkeys([modules[0], config.source, *modules])),
            variables=self._variables,
            strings=self._strings,
            comparison_order=tuple(positions[name] for name in order),
            model_values=tuple(dict.fromkeys(model_values)),
            constants=constants,
            constant_names=frozenset(self._name_constants()),
            assumptions=self._finish_all(assumptions),
            constant_conditions=tuple(f for f in required if f.term.level is Level.CONSTANT),
            init=init,
            next=relation,
            actions=tuple(actions),
            mark_definitions=cache(self._mark_definitions),
            find_definition=find_definition,
            fairness=self._finish_all(spec.fairness),
            invariants=invariants + self._finish_all(properties.invariants),
            initial_properties=initial_properties,
            action_properties=self._finish_all(properties.actions),
            temporal_properties=self._finish_all(properties.temporal),
            constraints=constraints,
            action_constraints=action_constraints,
            view=self._single("VIEW", Level.STATE),
            symmetry=self._single("SYMMETRY", Level.CONSTANT),
            alias=self._single("ALIAS", Level.ACTION),
            postconditions=postconditions,
            periodic=self._single("_PERIODIC", Level.CONSTANT),
            check_deadlock=all(word.text == "TRUE" for word in config.names("CHECK_DEADLOCK")),
            warnings=tuple(self._loader.warnings),
            intended=tuple(config.intended),
            data_hashes=self._data_hashes,
            constant_draws=self._constant_draws,
        )
        fairness = model.fairness if model.temporal_properties else ()
        tested = [*model.properties, *fairness, *model.action_constraints]
        model = replace(model, lost_updates=LostUpdates(relation, [x.term for x in tested]))
        self._unused = list(list_unused_entries(self._expander))
        choices = list(list_choices(self._expander))
        omissions = (
            *self._loader.omissions,
            *self._unused,
            *skipped,
            *choices,
            *list_assumed(model),
        )
        return replace(model, omissions=omissions, skips_choices=bool(choices))


_LEVEL_HINTS = {
    ("INVARIANT", Level.ACTION): "for every step, name `[][A]_vars` as a PROPERTY",
    ("INVARIANT", Level.TEMPORAL): "name it as a PROPERTY",
    ("CONSTRAINT", Level.ACTION): "name it as an ACTION_CONSTRAINT",
    ("INIT", Level.TEMPORAL): "name it as the SPECIFICATION",
    ("NEXT", Level.TEMPORAL): "name it as the SPECIFICATION",
}


def _level_without_effects(term: Term) -> Level:
    """Returns the level of a term, counting one that reads no variable as a constant.

    Effects such as Print have the level STATE only so that they are not computed early.
    """
    if term.level is Level.STATE and not term.free:
        return Level.CONSTANT
    return term.level


def _reads_search(formula: Formula) -> bool:
    """Does a formula ask TLCGet for something that has no value before the search?"""
    effects = walk([formula.term]) if formula.term.has_effects else ()
    keys = {term.operands[0].data for term in effects if term.data == "TLC!TLCGet"}
    return not keys.isdisjoint({"diameter", "distinct", "generated", "queue"})


def _conjoin(parts: Sequence[Formula]) -> Term:
    if len(parts) == 1:
        return parts[0].term
    first = parts[0].location
    location = replace(first, parts=tuple(part.location for part in parts))
    return make(Kind.AND, *(part.term for part in parts), location=location)
