"""Expands `import`: finds and parses each module, and adds its declarations to the syntax tree.

A module is a spec whose types, definitions and variables another spec, the importer, uses:

    import queue
        Item = Job      # these lines give values to the module's sorts and parameters
        room = 3

Imports are expanded before names are resolved, so later passes see one flat file. The module's
variable `items` is declared under the one name `queue.items` (modules.py does the renaming), and
each member access of that spelling is rewritten to it. If a process contains the import, the
module's variables and definitions become members of that process.

A span has no file name. To keep spans unique, the lines of the n-th module are numbered from n *
LINES_PER_MODULE, and `Source.place` maps them back.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import LINES_PER_MODULE, Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.composition.modules import find_shared_names, instantiate_module
from spectrace.core.spec.language.names import Report, nearest
from spectrace.core.spec.language.parsing.parse import Parsed
from spectrace.core.spec.language.syntax.trees import (
    Copy,
    declared_names,
    shift_lines,
    with_members,
)
from spectrace.core.spec.language.uses import ExternalDecl, Uses
from spectrace.core.spec.typed.model import Dependency

# The declarations that stay global even if a process imports the module.
GLOBAL = (s.TypeDecl, s.EnumDecl, s.RecordDecl, s.QuorumDecl, s.AssumeDecl, s.ArgumentDecl)
Read = Callable[[Path], Source]


def read_file(path: Path) -> Source:
    """The text of a module. Raises UsageError."""
    return spec_files.read(str(path))


class Imports:
    """Expands the imports of one tree. Errors go to `report`, and the expansion goes on.

    In the methods, `d` is an `import` declaration: `d.written` is the module's name or path,
    `d.called` the prefix of its names (the NAME of `as NAME`, if given), and `d.items` its
    `name = value` lines. `file` is the importer, and `above` the chain of importing files up to and
    including it, which reveals cycles. So `len(above) == 1` in the outermost file.
    """

    def __init__(
        self,
        source: Source,
        report: Report,
        parse: Callable[[Source], Parsed],
        read: Read = read_file,
    ) -> None:
        self.source = source
        self.report = report
        self.parse = parse
        self.read = read
        self.lemmas = source.lemmas  # the text of the spec's separate file of lemmas, if any
        # If a model is being reloaded, its source already has the texts of the modules. They are
        # used up in the order of their imports, and no file is read.
        self.known = [module for module in source.imported if module is not self.lemmas]
        self.modules: list[Source] = []
        self.written: list[str] = []  # each module's name as written in its `import`
        self.dependencies: list[Dependency] = []
        # the process that imports a declaration, by the declaration's span
        self.owners: dict[Span, str] = {}
        # The imports of the outermost file, each with the sorts and parameters of the module that
        # have no `name = value` line and take the importer's of the same name.
        self.shared: list[tuple[s.ImportDecl, list[str]]] = []
        # rewrites `queue.items` for the imports of the outermost file
        self._own: _Qualified | None = None

    def expand(self, tree: s.File) -> s.File:
        """The tree with its imports expanded. Adds the modules to the report's source."""
        self.report.source = replace(self.report.source, imported=())
        return self._expand(tree, self.source.name, (Path(self.source.name).resolve(),))

    def _parse_module(self, source: Source, written: str) -> s.File | None:
        """Adds a file to the source. Returns its tree with shifted lines, if it has no errors."""
        self.modules.append(source)
        self.written.append(written)
        self.report.source = replace(self.report.source, imported=tuple(self.modules))
        parsed = self.parse(replace(source, imported=()))
        problems = parsed.problems or (() if self.report.is_stored else parsed.ambiguities)
        self.report.errors += [x for x in problems if x not in self.report.errors]
        if parsed.problems:
            return None
        tree: s.File = shift_lines(parsed.tree, LINES_PER_MODULE * len(self.modules))
        return tree

    def read_lemmas(self) -> s.File | None:
        """The tree of the lemma file, if it has no errors. It is numbered like a last module."""
        tree = self._parse_module(self.lemmas, self.lemmas.name) if self.lemmas else None
        return tree and self.qualify(tree)

    def qualify[Node: s.Node](self, e: Node) -> Node:
        """Rewrites `queue.items` to one name in a tree that was parsed apart from the spec.

        The lemma file is such a tree. So are the expressions of a binding, the file that relates
        the events of a log to the spec.
        """
        return self._own.copy(e) if self._own else e

    def mark_external(self, uses: Uses) -> None:
        """Drops the uses inside modules, and marks references to their names as external.

        `uses` is the index in which editors look up the declaration that a name refers to.
        """

        def is_in_module(span: Span) -> bool:
            return span.line > LINES_PER_MODULE and not self.report.source.lemma_file_of(span.line)

        for at, to in list(uses.references.items()):
            if is_in_module(at):
                del uses.references[at]
            elif isinstance(to, Span) and is_in_module(to):
                uses.references[at] = ExternalDecl(
                    self.written[to.line // LINES_PER_MODULE - 1], self.report.source.snippet(to)
                )
        for d, _ in self.shared:
            uses.refer(d.spec.span, ExternalDecl(d.written, ""))
            for line in d.items:
                uses.refer(line.name.span, ExternalDecl(d.written, line.name.name))

    def _expand(self, tree: s.File, file: str, above: tuple[Path, ...]) -> s.File:
        """Expands the imports of one file: the spec itself, or a module that imports others."""
        imports = [d for d in with_members(tree.decls) if isinstance(d, s.ImportDecl)]
        if not imports:
            return tree
        own_names = set(declared_names(tree.decls))
        aliases: dict[str, s.ImportDecl] = {}
        for d in imports:
            if d.called in own_names or d.called in aliases:
                text = f"`{d.called}` is already declared here"
                hint = "`import … as NAME` gives it another name"
                self.report.error("E201", text, d.spec.span, "another name", hint)
            aliases.setdefault(d.called, d)

        def expand(d: s.Decl) -> list[s.Decl]:
            if not isinstance(d, s.ImportDecl):
                return [d]
            if d.called in own_names or aliases[d.called] is not d:
                return []
            imported = self._import_module(d, tree, file, above)
            if imported is None:
                # The failure has been reported, so uses of the prefix are not reported as unknown
                # names.
                self.report.unparsed_names |= {d.called}
            return imported or []

        decls: list[s.Decl] = []
        for decl in tree.decls:
            if not isinstance(decl, s.ProcessDecl):
                decls += expand(decl)
                continue
            members: list[s.Decl] = []
            for member in decl.members:
                for x in expand(member):
                    # Types and the like move out of the process, to the top level of the file.
                    (decls if isinstance(x, GLOBAL) else members).append(x)
                    if x is not member:
                        self.owners[x.span] = decl.name.name
            decls.append(replace(decl, members=members))
        all_names = set(declared_names(with_members(decls)))
        processes = {d.name.name for d in decls if isinstance(d, s.ProcessDecl)}
        qualified = _Qualified(aliases, all_names, processes)
        self._own = qualified if len(above) == 1 else self._own
        return replace(tree, decls=qualified.copy(decls))

    # ── one module ──

    def _import_module(
        self, d: s.ImportDecl, tree: s.File, file: str, above: tuple[Path, ...]
    ) -> list[s.Decl] | None:
        """The declarations of a module, instantiated for the importer; None after an error."""
        source = self._read_module(d, file, above)
        if source is None:
            return None
        self.dependencies.append(Dependency("import", file, d.written, source))
        module = self._parse_module(source, d.written)
        if module is None:
            return None
        inner = self._expand(module, source.name, (*above, Path(source.name).resolve()))
        for x in inner.decls:
            if isinstance(x, s.ProcessDecl | s.MessageDecl | s.NetworkDecl):
                text = f"`{d.written}` has processes or messages, and cannot be imported"
                expected = "a spec of types, definitions and global variables"
                self.report.error("E703", text, d.spec.span, expected)
                return None
        # These sorts and parameters of the module take the importer's of the same name.
        shared = find_shared_names(d, inner, tree)
        # Warn of a parameter that keeps its default although the importer declares its name, for
        # example inside a process: the author may think that this sets it.
        ignored = set(declared_names(with_members(tree.decls)))
        ignored -= {*shared, *(line.name.name for line in d.items)}
        for x in inner.decls:
            if isinstance(x, s.ParamDecl) and x.default is not None and x.name.name in ignored:
                self.report.keeps_default(x.name.name, d.spec.span, d.written)
        if len(above) == 1:
            self.shared.append((d, shared))
        return instantiate_module(d, inner, shared, self.report)

    def _read_module(self, d: s.ImportDecl, file: str, above: tuple[Path, ...]) -> Source | None:
        if self.known:
            return self.known.pop(0)
        path = spec_files.find_module(file, d.written)
        at = d.spec.span
        if path is None:
            beside = [
                p.stem for p in spec_files.specs_in(Path(file).parent) if p.resolve() not in above
            ]
            hint = nearest(d.written, [*spec_files.shipped_modules(), *beside])
            expected = (
                "the name of a spec beside this one or of a shipped module, "
                'or a path: `"../queue.spec"`'
            )
            self.report.error("E701", f"there is no module `{d.written}`", at, expected, hint)
            return None
        if path.resolve() in above:
            self.report.error("E702", f"`{d.written}` imports itself", at, "another spec")
            return None
        try:
            return self.read(path)
        except UsageError as why:
            self.report.error("E701", why.text, at, None, why.hint)
            return None


class _Qualified(Copy):
    """Rewrites the member access `queue.items` to a single name.

    `aliases` has the imports by their prefix, `known` all declared names after the expansion, and
    `processes` the names of the processes.
    """

    def __init__(
        self, aliases: dict[str, s.ImportDecl], known: set[str], processes: set[str]
    ) -> None:
        self.aliases = aliases
        self.known = known
        self.processes = processes

    def node(self, x: s.Node) -> Any:
        """Rewrites a chain of members to the longest name that is declared.

        For example, `jobs.items.length` may be a field of `jobs.items`.
        """
        # In a line such as `volatile queue.items`, the parser has taken `queue` for a process.
        if isinstance(x, s.ResetItem) and x.process and x.process.name in self.aliases:
            return replace(
                x, process=None, name=s.Ident(x.name.span, f"{x.process.name}.{x.name.name}")
            )
        if isinstance(x, s.Method) and (names := s.chain(x.base)) and names[0] in self.aliases:
            called = s.Ident(x.name.span, ".".join([*names, x.name.name]))
            if called.name in self.known or (len(names) == 1 and names[0] not in self.known):
                return self.copy_fields(s.Call(x.span, called, x.args, x.generators))
        if not isinstance(x, s.Member):
            return self.copy_fields(x)
        names = s.chain(x)
        # `queue.x` becomes one name even if it is not declared, so that it is reported as such.
        if names and names[0] in self.aliases:
            name = ".".join(names)
            if len(names) == 2 or name in self.known:
                return s.Name(x.span, name, inside=x.name.span)
        # `Process.queue.items`
        if len(names) > 2 and names[0] in self.processes and names[1] in self.aliases:
            name = ".".join(names[1:])
            if len(names) == 3 or name in self.known:
                process = s.Name(x.span, names[0])
                return s.Member(x.span, process, s.Ident(x.name.span, name), inside=x.inside)
        return self.copy_fields(x)
