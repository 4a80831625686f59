"""`import`: finds and reads modules, and adds their declarations (modules.py) to the tree.

The module's line numbers are shifted beyond the importer's (Source.place), so spans stay unique.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

from spectrace.base import spec_files
from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import replace
from spectrace.base.source import LINES_PER_MODULE, Source, Span
from spectrace.spec.language import syntax as s
from spectrace.spec.language.composition.modules import find_shared_names, instantiate_module
from spectrace.spec.language.names import Report, nearest
from spectrace.spec.language.parsing.parse import Parsed
from spectrace.spec.language.syntax.trees import Copy, declared_names, shift_lines
from spectrace.spec.language.uses import ExternalDecl, Uses
from spectrace.spec.typed.model import Dependency

# stay global even if a process imports the module
GLOBAL = (s.TypeDecl, s.EnumDecl, s.RecordDecl, s.QuorumDecl, s.AssumeDecl, s.ArgumentDecl)
Node = TypeVar("Node", bound=s.Node)
Read = Callable[[Path], Source]


def read_file(path: Path) -> Source:
    """The text of a module. Raises UsageError."""
    return spec_files.read(str(path))


class Imports:
    """Expands the imports of one tree.

    `above`, in the methods: the chain of importing files, to detect cycles.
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
        self.lemmas = source.lemmas
        # the modules' texts, if a model is being reloaded
        self.known = [module for module in source.imported if module is not self.lemmas]
        self.modules: list[Source] = []
        self.written: list[str] = []  # each module's name as written in its `import`
        self.dependencies: list[Dependency] = []
        # the process that imports a declaration, by the declaration's span
        self.owners: dict[Span, str] = {}
        # the imports of the outermost file, with the names that they map without a line
        self.shared: list[tuple[s.ImportDecl, list[str]]] = []
        # rewrites `queue.items` for the imports of the outermost file
        self._own: _Qualified | None = None

    def expand(self, tree: s.File) -> s.File:
        """The tree with its imports expanded. Adds the modules to the report's source."""
        expanded = self._expand(tree, self.source.name, (Path(self.source.name).resolve(),))
        self.report.source = replace(self.report.source, imported=tuple(self.modules))
        return expanded

    def read_lemmas(self) -> s.File | None:
        """The tree of the lemma file, if it has no errors. It is numbered like a last module."""
        if self.lemmas is None:
            return None
        self.modules.append(self.lemmas)
        self.written.append(self.lemmas.name)
        self.report.source = replace(self.report.source, imported=tuple(self.modules))
        parsed = self.parse(self.lemmas)
        if parsed.problems:
            self.report.errors += parsed.problems
            return None
        tree = shift_lines(parsed.tree, LINES_PER_MODULE * len(self.modules))
        return self._own.copy(tree) if self._own else tree

    def qualify(self, e: Node) -> Node:
        """A phrase from outside the text, as in a binding, with `queue.items` as one name."""
        return self._own.copy(e) if self._own else e

    def mark_external(self, uses: Uses) -> None:
        """Drops the uses inside modules, and marks references to their names as external."""
        for at, to in list(uses.references.items()):
            if at.line > LINES_PER_MODULE:
                del uses.references[at]
            elif isinstance(to, Span) and to.line > LINES_PER_MODULE:
                uses.references[at] = ExternalDecl(
                    self.written[to.line // LINES_PER_MODULE - 1], self.report.source.snippet(to)
                )
        for d, _ in self.shared:
            uses.refer(d.spec.span, ExternalDecl(d.written, ""))
            for line in d.items:
                uses.refer(line.name.span, ExternalDecl(d.written, line.name.name))

    def _expand(self, tree: s.File, file: str, above: tuple[Path, ...]) -> s.File:
        imports = [
            x
            for d in tree.decls
            for x in (d.members if isinstance(d, s.ProcessDecl) else [d])
            if _is_import(x)
        ]
        if not imports:
            return tree
        own_names = set(declared_names(tree.decls))
        aliases: dict[str, s.ImportDecl] = {}
        duplicates: list[s.Decl] = []
        for d in imports:
            assert isinstance(d, s.ImportDecl)
            if d.called in own_names or d.called in aliases:
                hint = "`import … as NAME` gives it another name"
                self._error(
                    "E201",
                    f"`{d.called}` is already declared here",
                    d.spec.span,
                    "another name",
                    hint,
                )
                duplicates.append(d)
            aliases.setdefault(d.called, d)
        decls: list[s.Decl] = []
        for d in tree.decls:
            if any(d is x for x in duplicates):
                continue
            if isinstance(d, s.ProcessDecl):
                members: list[s.Decl] = []
                for m in (m for m in d.members if not any(m is x for x in duplicates)):
                    if isinstance(m, s.ImportDecl):
                        for x in self._import_module(m, tree, file, above):
                            (decls if isinstance(x, GLOBAL) else members).append(x)
                            self.owners[x.span] = d.name.name
                    else:
                        members.append(m)
                decls.append(replace(d, members=members))
            else:
                decls += (
                    self._import_module(d, tree, file, above)
                    if isinstance(d, s.ImportDecl)
                    else [d]
                )
        all_names = {
            n
            for d in decls
            for n in declared_names([d, *(d.members if isinstance(d, s.ProcessDecl) else [])])
        }
        processes = {d.name.name for d in decls if isinstance(d, s.ProcessDecl)}
        qualified = _Qualified(aliases, all_names, processes)
        self._own = qualified if len(above) == 1 else self._own
        return replace(tree, decls=qualified.copy(decls))

    def _error(
        self, code: str, text: str, at: Span, expected: str | None = None, hint: str | None = None
    ) -> None:
        self.report.error(code, text, at, expected, hint)

    # ── one module ──

    def _import_module(
        self, d: s.ImportDecl, tree: s.File, file: str, above: tuple[Path, ...]
    ) -> list[s.Decl]:
        """The declarations of a module, renamed and instantiated for the importer."""
        source = self._read_module(d, file, above)
        if source is None:
            self.report.unparsed_names |= {d.called}
            return []
        self.modules.append(source)
        self.dependencies.append(Dependency("import", file, d.written, source))
        self.written.append(d.written)
        down = LINES_PER_MODULE * len(self.modules)
        self.report.source = replace(self.report.source, imported=tuple(self.modules))
        parsed = self.parse(replace(source, imported=()))
        if parsed.problems:
            self.report.errors += [x for x in parsed.problems if x not in self.report.errors]
            self.report.unparsed_names |= {d.called}
            return []
        inner = self._expand(
            shift_lines(parsed.tree, down), source.name, (*above, Path(source.name).resolve())
        )
        for x in inner.decls:
            if isinstance(x, s.ProcessDecl | s.MessageDecl | s.NetworkDecl):
                text = f"`{d.written}` has processes or messages, and cannot be imported"
                expected = "a spec of types, definitions and global variables"
                self._error("E703", text, d.spec.span, expected)
                self.report.unparsed_names |= {d.called}
                return []
        shared = find_shared_names(d, inner, tree)
        if len(above) == 1:
            self.shared.append((d, shared))
        return instantiate_module(d, inner, shared, self.report)

    def _read_module(self, d: s.ImportDecl, file: str, above: tuple[Path, ...]) -> Source | None:
        if self.known:
            return self.known.pop(0)
        path = spec_files.find_module(file, d.written)
        at = d.spec.span
        if path is None:
            candidates = [
                *spec_files.shipped_modules(),
                *(
                    p.stem
                    for p in spec_files.specs_in(Path(file).parent)
                    if p.resolve() not in above
                ),
            ]
            expected = (
                "the name of a spec beside this one or of a shipped module, "
                'or a path: `"../queue.spec"`'
            )
            self._error(
                "E701",
                f"there is no module `{d.written}`",
                at,
                expected,
                nearest(d.written, candidates),
            )
            return None
        if path.resolve() in above:
            self._error("E702", f"`{d.written}` imports itself", at, "another spec")
            return None
        try:
            return self.read(path)
        except UsageError as why:
            self._error("E701", why.text, at, None, why.hint)
            return None


def _is_import(d: s.Decl) -> bool:
    return isinstance(d, s.ImportDecl)


class _Qualified(Copy):
    """Rewrites the member access `queue.items` to a single name."""

    def __init__(
        self, aliases: dict[str, s.ImportDecl], known: set[str], processes: set[str]
    ) -> None:
        self.aliases = aliases
        self.known = known
        self.processes = processes

    def node(self, x: s.Node) -> Any:
        """Takes the longest declared name: `jobs.items.length` may be a field of `jobs.items`."""
        if isinstance(x, s.ResetItem) and x.process and x.process.name in self.aliases:
            return replace(
                x, process=None, name=s.Ident(x.name.span, f"{x.process.name}.{x.name.name}")
            )
        names = s.chain(x) if isinstance(x, s.Member) else []
        if (
            names
            and names[0] in self.aliases
            and (len(names) == 2 or ".".join(names) in self.known)
        ):
            return s.Name(x.span, ".".join(names), inside=x.name.span)  # type: ignore[attr-defined]
        # `Process.queue.items`
        if len(names) > 2 and names[0] in self.processes and names[1] in self.aliases:
            name = ".".join(names[1:])
            if len(names) == 3 or name in self.known:
                process = s.Name(x.span, names[0])
                return s.Member(x.span, process, s.Ident(x.name.span, name), inside=x.inside)  # type: ignore[attr-defined]
        return self.copy_fields(x)


__all__ = ["Imports"]
