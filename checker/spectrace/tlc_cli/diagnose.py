"""Finds the errors in TLA+ modules for `spectrace tlc --parse`, as TLC's parser SANY does.

An editor uses that to mark mistakes, without a configuration or a search. It reuses the loader of
`check`, with subclasses for the differences. Unlike normal loading, it goes on after an unknown
name, takes numbers of any size, and makes a few checks that cannot change a verdict: of the names
in proofs, the levels of the sets of quantifiers, and the number of a function's arguments. sany.py
prints the errors.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path

from tree_sitter import Node

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.source import Source, Span
from spectrace.core.tla.language import errors, syntax, text
from spectrace.core.tla.language.grammar import parse_tree
from spectrace.core.tla.language.levels import Estimate, LevelChecker
from spectrace.core.tla.language.modules import ModuleLoader, read_module
from spectrace.core.tla.language.resolve import Resolver
from spectrace.core.tla.semantics.terms import Kind, Level, Location

_IMPORT = compile_on_use(rf"{text.STRING}|\b(INSTANCE|MODULE)\s+(\w+)")
# Parts of a proof whose words need not be names in scope
_OPAQUE = ("except_update_record_field", "module_ref", "prefixed_op", "subexpression")


def diagnose(
    root: Source, folders: Sequence[Path], *, resolves: bool = True, checks_levels: bool = True
) -> tuple[ModuleLoader, list[Diagnostic]]:
    """Returns the loader, and the errors of the first module that has any. Raises UsageError.

    resolves, checks_levels: false for SANY's flags `-s` and `-l`.
    """
    read = partial(read_module, any_numbers=True)
    loader = (_SemanticLoader if resolves else _SyntaxLoader)(root, folders, read)
    loader.levels = _StrictLevelChecker() if checks_levels else _NoLevelChecker()
    found = _load(loader)
    if found and not any(map(errors.is_syntax_error, found)):
        # An error of syntax comes first, also if it is in a later module.
        found = _load(_SyntaxLoader(root, folders, read)) or found
    return loader, found


def _load(loader: ModuleLoader) -> list[Diagnostic]:
    try:
        root = loader.load_root()
    except SpecErrors as error:
        return error.diagnostics
    except RecursionError:
        message = "expressions or definitions are nested too deeply"
        return [Diagnostic(errors.TOO_DEEP, message, Span(1, 1, 1, 2), loader.root)]
    path = Path(loader.root.name)
    if root.name == path.stem:
        return []
    assert root.location
    message = f"the module in {path.name} is called {root.name}"
    hint = "a module and its file must have the same name"
    return errors.error(errors.UNKNOWN_MODULE, message, root.location, hint).diagnostics


class _SyntaxLoader(ModuleLoader):
    """Finds and parses the modules, and resolves no names."""

    def resolve(self, module: syntax.Module) -> None:
        assert module.location
        for name in module.extends:
            self.find(name)
        # Only resolving would visit each INSTANCE, so they are found in the text. A module that is
        # nested in this one has no file.
        nested = set()
        for match in _IMPORT.finditer(module.code):
            if match[1] == "MODULE" and match[2] != module.name:
                nested.add(match[2])
            elif match[1] == "INSTANCE" and match[2] not in nested:
                line = module.code.count("\n", 0, match.start(2)) + 1
                column = match.start(2) - module.code.rfind("\n", 0, match.start(2))
                span = Span(line, column, line, column + len(match[2]))
                self.find(syntax.Reference(Location(module.location.source, span), match[2], []))


class _SemanticLoader(ModuleLoader):
    """Resolves names, and reports all unknown ones of a module instead of only the first."""

    def resolve(self, module: syntax.Module) -> None:
        from spectrace.core.tla.algorithms.resolving import list_unknown_names

        module.unknown = []
        found: list[Diagnostic] = []
        try:
            super().resolve(module)
            module.unknown += _list_unknown_in_proofs(module)
        except SpecErrors as error:
            found = error.diagnostics
        found += list_unknown_names(module)
        if found:
            raise SpecErrors(found)


def _list_unknown_in_proofs(module: syntax.Module) -> Iterator[syntax.Unknown]:
    """Yields the names in proofs and sequents that neither their theorem nor the module introduces.

    It goes by the words of the parse tree: a name counts as known if the theorem declares it
    anywhere.
    """
    if not re.search(r"\b(BY|PROVE|QED|USE|HIDE)\b", module.code):
        return
    assert module.location
    code = text.Code(module.location.source, module.code)
    resolver = Resolver(module, lambda _: module)
    known = {*module.symbols}
    reported = {symbol.location.span for symbol in module.unknown or () if symbol.location}
    # The theorems of the built-in libraries are not known, so any fact may be one.
    skipped = (*_OPAQUE, "use_body_expr") if module.uses_proof_library else _OPAQUE
    for unit in parse_tree(code).named_children:
        nodes = list(_walk(unit, skipped)) if unit.type in ("theorem", "use_or_hide") else []
        if any(node.type == "instance" for node in nodes):
            continue
        words = {node: code.data[node.start_byte : node.end_byte].decode() for node in nodes}
        # In the grammar, an `identifier` declares a name, and an `identifier_ref` uses one.
        introduced = {word for node, word in words.items() if node.type == "identifier"}
        for node, word in words.items():
            if node.type != "identifier_ref" or not word.isidentifier():
                continue
            location = Location(code.source, code.span(node.start_point, node.end_point))
            if word not in known and word not in introduced and location.span not in reported:
                error = resolver.explain_unknown(syntax.Reference(location, word, []))
                yield syntax.Unknown(word, location, (), error)


def _walk(root: Node, skipped: Sequence[str]) -> Iterator[Node]:
    """Yields the words and instances below a node, without the fields of records."""
    pending = [root]
    while pending:
        node = pending.pop()
        if node.type in ("identifier", "identifier_ref", "instance"):
            yield node
        elif node.type not in skipped:
            pending += node.named_children[: 1 if node.type == "record_value" else None]


class _NoLevelChecker(LevelChecker):
    def check_module(self, module: syntax.Module) -> None:
        pass


class _StrictLevelChecker(LevelChecker):
    """Also checks the sets of quantifiers, and the numbers of the arguments of functions."""

    def estimate(self, expression: syntax.Expression) -> Estimate:
        if isinstance(expression, syntax.Construct) and expression.kind is Kind.APPLY:
            _check_application(expression)
        estimate = super().estimate(expression)
        if isinstance(expression, syntax.Binding) and estimate.base is Level.TEMPORAL:
            for domain in syntax.parts_of(expression)[:-1]:
                self.limit(domain, self.estimate(domain), Level.ACTION, "the set of a bound name")
        return estimate


def _check_application(application: syntax.Construct) -> None:
    function, key = application.operands
    # Several arguments are a tuple with the location of the whole application.
    if not isinstance(key, syntax.Construct) or key.location.span != application.location.span:
        return
    symbol = function.symbol if isinstance(function, syntax.Reference) else None
    if isinstance(symbol, syntax.Definition) and symbol.is_function:
        assert isinstance(symbol.body, syntax.Binding)
        if (count := len(symbol.body.names)) != len(key.operands):
            message = f"`{symbol.name}` takes {errors.count_arguments(count)}"
            message += f", but has {len(key.operands)}"
            raise errors.error(errors.ARITY, message, application.location)
