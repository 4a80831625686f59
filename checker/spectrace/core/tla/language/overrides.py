"""Matches the CONSTANT section of a configuration with the symbols of the modules.

An entry replaces a constant or a definition. The result, `Overrides`, is applied when definitions
are expanded (expand.py). The forms are:

    N = 3               a value, which may be any constant expression
    F(1) = 2            a value for these arguments; all entries for F form a table
    Send <- MCSend      another operator with the same parameters
    Send <- [M] MCSend  the same for the `Send` of the module M

A value for a variable, or for a name that the spec lacks, has no effect. It is listed as not
checked, except for `a = a`, which only declares a model value. It is an error if a constant gets no
value, or if a replacement is itself replaced.
"""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.config import Assignment, Config, Inline, Word
from spectrace.core.tla.language.errors import count_arguments
from spectrace.core.tla.language.expand import Overrides
from spectrace.core.tla.language.modules import ModuleLoader
from spectrace.core.tla.language.omissions import describe_entry
from spectrace.core.tla.language.operators import SYNONYMS
from spectrace.core.tla.language.replaced_builtins import ReplacedBuiltins, list_used_in
from spectrace.core.tla.language.selection import select
from spectrace.core.tla.language.syntax import Module, Symbol
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import FALSE, TRUE, Kind, make


def find_symbol(module: Module, word: Word) -> Symbol:
    """The symbol that a configuration means by a name. Raises SpecErrors."""
    first, *rest = [SYNONYMS.get(part, part) for part in word.text.split("!")]
    if first not in module.symbols:
        message = f"the module {module.name} does not define `{first}`"
        hint = suggest_name(first, module.symbols) or "define it there, or remove it here"
        mistake = errors.Mistake.NOT_DEFINED
        raise errors.error(errors.CONFIGURATION, message, word.location, hint, mistake, first)
    selectors = tuple(syntax.Selector(word.location, name, []) for name in rest)
    symbol = select(module.symbols[first], selectors)
    if isinstance(syntax.original_of(symbol), syntax.Instance):
        message = f"`{word.text}` is an instance of a module"
        hint = "name a definition"
        raise errors.error(errors.CONFIGURATION, message, word.location, hint)
    return symbol


def find_replaced(entry: Assignment, root: Module, loader: ModuleLoader) -> Symbol | None:
    """The symbol that an entry of a valid configuration replaces; None if it has no effect."""
    module = _find_module(entry.module, loader) if entry.module else root
    with suppress(SpecErrors):
        symbol = find_symbol(module, entry.name)
        if not isinstance(symbol, syntax.Declaration):
            return symbol
        if symbol in root.declarations and not symbol.is_variable:
            return symbol
    return None


def collect_overrides(config: Config, root: Module, loader: ModuleLoader) -> Overrides:
    """Matches the configuration's `=` and `<-` entries with symbols. Raises SpecErrors."""
    overrides = Overrides()
    # `<-` wins over `=`, wherever it stands.
    for assignment in sorted(config.assignments, key=lambda entry: entry.has_arrow):
        name = assignment.name
        value = assignment.value
        module = _find_module(assignment.module, loader) if assignment.module else root
        if not isinstance(value, Word) and name.text.split("!")[0] not in module.symbols:
            if value is not make(Kind.MODEL_VALUE, data=name.text):
                remedy = suggest_name(name.text, module.symbols) or "remove it"
                warning = f"{name.location}: the spec has no `{name.text}`"
                loader.omit(describe_entry(name, "the spec has no such name", remedy, warning))
            continue
        symbol = find_symbol(module, name)
        is_variable = isinstance(symbol, syntax.Declaration) and symbol.is_variable
        if is_variable and not isinstance(value, Word):
            reason = "is a VARIABLE, so this value is ignored, as in TLC"
            remedy = "did you mean to declare it as a CONSTANT?"
            warning = f"{name.location}: `{name.text}` {reason}; {remedy}"
            loader.omit(describe_entry(name, f"it {reason}", remedy, warning))
            continue
        if is_variable or isinstance(symbol, syntax.Primitive):
            kind = "a VARIABLE" if is_variable else "a part of TLA+"
            message = f"`{name.text}` is {kind}, and cannot be replaced"
            hint = "only constants and definitions can"
            raise errors.error(errors.CONFIGURATION, message, name.location, hint)
        # An entry with a module replaces the definition itself, however a spec reaches it. Any
        # other replaces only the symbol that has this name in the root module.
        replacements = overrides.by_name
        if assignment.module and not isinstance(symbol, syntax.Declaration):
            replacements = overrides.by_module
            while isinstance(symbol, syntax.LocalCopy):
                symbol = symbol.original
        overrides.entries.append((assignment, symbol, replacements is overrides.by_module))
        if isinstance(value, Word) and value.text in ("TRUE", "FALSE"):
            replacements[symbol] = {(): TRUE if value.text == "TRUE" else FALSE}
        elif isinstance(value, Word):
            replacements[symbol] = _find_replacement(symbol, value, root)
        else:
            _check_arguments(symbol, assignment)
            if assignment.has_arrow:  # an earlier entry may have given an operator
                replacements.pop(symbol, None)
            table = replacements.setdefault(symbol, {})
            assert isinstance(table, dict)
            table[assignment.arguments] = value.definition if isinstance(value, Inline) else value
    overrides.find_definition = ReplacedBuiltins(overrides, loader).find_definition
    _check_chains(config)
    _check_constants(root, overrides, config)
    return overrides


def _find_module(word: Word, loader: ModuleLoader) -> Module:
    """Returns the module M of an entry `Op <- [M] Other`.

    A built-in module also gets the operators that its definitions in TLC use, so that they can be
    replaced too.
    """
    if word.text not in loader.modules and word.text not in builtins.MODULES:
        message = f"the spec uses no module {word.text}"
        hint = suggest_name(word.text, loader.modules)
        raise errors.error(errors.CONFIGURATION, message, word.location, hint)
    module = loader.find(syntax.Reference(word.location, word.text, []))
    if module.location:
        return module
    used = {builtin.name: loader.get_native(builtin) for builtin in list_used_in(module.name)}
    return replace(module, symbols=used | module.symbols)


def _find_replacement(symbol: Symbol, word: Word, root: Module) -> Symbol:
    replacement = find_symbol(root, word)
    if replacement.arities != symbol.arities:
        message = f"`{word.text}` does not have the parameters of `{symbol.name}`"
        hint = f"`{symbol.name}` takes {count_arguments(len(symbol.arities))}"
        raise errors.error(errors.CONFIGURATION, message, word.location, hint)
    return replacement


def _check_arguments(symbol: Symbol, assignment: Assignment) -> None:
    if assignment.arguments and len(assignment.arguments) != len(symbol.arities):
        message = f"`{symbol.name}` takes {count_arguments(len(symbol.arities))}"
        hint = f"or replace it by an operator: `{symbol.name} <- Other`"
        raise errors.error(errors.CONFIGURATION, message, assignment.name.location, hint)


def _check_chains(config: Config) -> None:
    """Refuses `A <- B` together with `B <- C`."""
    entries = [entry for entry in config.assignments if isinstance(entry.value, Word)]
    replaced = {(entry.module and entry.module.text, entry.name.text) for entry in entries}
    for entry in entries:
        assert isinstance(entry.value, Word)
        if (entry.module and entry.module.text, entry.value.text) in replaced:
            message = f"`{entry.value.text}` is a replacement, and is itself replaced"
            hint = "name the final replacement here"
            raise errors.error(errors.CONFIGURATION, message, entry.value.location, hint)


def _check_constants(root: Module, overrides: Overrides, config: Config) -> None:
    for declaration in root.declarations:
        if not declaration.is_variable and declaration not in overrides.by_name:
            assert declaration.location is not None
            name = declaration.name
            entry = f"{name} <- Operator" if declaration.arities else f"{name} = ..."
            message = f"the constant `{name}` has no value"
            hint = f"add `CONSTANT {entry}` to {config.source.name}"
            mistake = errors.Mistake.NO_VALUE
            raise errors.error(errors.NO_VALUE, message, declaration.location, hint, mistake, name)
