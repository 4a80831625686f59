"""The language server's view of all `.spec` files: those open in the editor, and related ones.

A spec may import modules, and refine an *abstract* spec. So an edit of one file changes the errors
of others, and a name may be declared or used in another file. `Specs` caches the analysed
documents, drops those that an edit affects, and follows names across files. An open buffer takes
precedence over its file.

A lemma file depends on its spec. Other dependencies are found by a regular expression,
without parsing. The dependents of a file are looked for in its folder and in the workspace.

A `Document` is one analysed file, whose `reading` has the result of the front end, or is None. A
name is identified by its `Span`, the place where it is written. `document.declaration_of(span)`
gives the span of its declaration in the same file, or an `ExternalDecl`: the other spec, as written
after `refines` or `import`, and the name there. `find_global` looks that name up in the other
document.
"""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from spectrace.core.base import spec_files
from spectrace.core.base.errors import Diagnostic, SpecErrors, UsageError
from spectrace.core.base.source import LEMMAS_ENDING, Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.load import read_text
from spectrace.core.spec.language.uses import ExternalDecl
from spectrace.core.spec.typed.model import Model
from spectrace.editors.lsp.document import Document
from spectrace.editors.lsp.lemma_document import LemmaDocument

# This matches `refines` or `import` with a quoted path (group 1) or a bare name (group 2).
REFINES = re.compile(r'^ *(?:refines|import)\s+(?:"([^"\n]+)"|(\w+))', re.M)
MAX_SEARCHED = 3000  # limit on folders searched for specs, and on references followed across files
UNUSED = ("W601", "W603")  # the warnings "never read" and "never used"
LISTING_SECONDS = 5.0  # seconds for which a folder listing is cached


class Specs:
    """The specs of one editor."""

    def __init__(self, encoding: str = "utf-16") -> None:
        self.encoding = encoding  # the unit in which the editor counts columns
        self.texts: dict[str, str] = {}  # of open files, by path
        self.folders: list[Path] = []  # those of the editor's workspace
        self.documents: dict[str, Document] = {}  # by path
        self.models: dict[tuple[str, str], Model] = {}  # of abstract specs, by path and text
        # By folders: the time of the search, and the specs found.
        self.nearby: dict[tuple[str, ...], tuple[float, list[str]]] = {}

    # ── texts ──

    def change(self, path: str, text: str) -> None:
        """Records the new text of an open file."""
        self.texts[path] = text
        self._forget(path)

    def close(self, path: str) -> None:
        self.texts.pop(path, None)
        self._forget(path)

    def _forget(self, path: str) -> None:
        """Drops what is cached of a file and of the specs that depend on it."""
        cached = {*self.documents, *(name for name, _ in self.models)}
        stale = {name for name in cached if name == path or path in self.collect_texts(name)}
        self.documents = {name: x for name, x in self.documents.items() if name not in stale}
        self.models = {key: x for key, x in self.models.items() if key[0] not in stale}

    def text(self, path: str) -> str:
        """The text of a file. Raises UsageError."""
        return self.texts[path] if path in self.texts else spec_files.read(path).text

    def document(self, path: str) -> Document:
        """The analysed document of a file, cached. Raises UsageError."""
        text = self.text(path)
        cached = self.documents.get(path)
        if cached is None or cached.text != text:
            reading = self.encoding, self.load, self.module
            if spec := self._find_owner(path):
                cached = LemmaDocument(path, text, self.document(spec), *reading)
            else:
                cached = Document(path, text, *reading)
            self.documents[path] = cached
        return cached

    def _find_owner(self, path: str) -> str | None:
        """The spec that a lemma file belongs to; None for any other file."""
        stem = path.removesuffix(LEMMAS_ENDING)
        specs = (stem + ending for ending in spec_files.ENDINGS if stem != path)
        return next((spec for spec in specs if spec in self.texts or os.path.isfile(spec)), None)

    def load(self, path: Path, above: tuple[Path, ...]) -> Model:
        """Returns the model of an abstract spec, cached. Raises UsageError or SpecErrors.

        The front end calls this and `module` to read other files, so that it sees unsaved edits.

        above: the chain of specs that refine it.
        """
        name = str(path.resolve())
        text = self.text(name)
        if (name, text) not in self.models:
            reading = read_text(Source(name, text), above, self.load, module=self.module)
            if reading.errors:
                raise SpecErrors(reading.errors)
            self.models[name, text] = reading.model
        return self.models[name, text]

    def module(self, path: Path) -> Source:
        """The text of an imported module. Raises UsageError."""
        return Source(str(path), self.text(str(path.resolve())))

    # ── refinements ──

    def find_dependencies(self, path: str) -> dict[str, str]:
        """Maps the resolved path of each file that a spec refines or imports to its name there."""
        if spec := self._find_owner(path):
            return {spec: spec, **self.find_dependencies(spec)}
        try:
            text = self.text(path)
        except UsageError:
            return {}
        names = [match[1] or match[2] for match in REFINES.finditer(text)]
        files = {spec_files.find_abstract_spec(path, name): name for name in names}
        return {str(file.resolve()): name for file, name in files.items() if file}

    def collect_texts(self, path: str) -> dict[str, str]:
        """The texts of a spec and, transitively, of all that it refines or imports, by path."""
        texts: dict[str, str] = {}
        pending = [path]
        while pending:
            name = pending.pop()
            if name not in texts:
                with suppress(UsageError):
                    texts[name] = self.text(name)
                    pending += self.find_dependencies(name)
        return texts

    def find_dependents(self, path: str) -> Iterator[tuple[Document, str]]:
        """The specs nearby that refine or import this one, each with its name for this one."""
        wanted = str(Path(path).resolve())
        for name in self._list_nearby(path):
            if written := self.find_dependencies(name).get(wanted):
                with suppress(UsageError):  # an empty or unreadable file has no names
                    yield self.document(name), written

    def _list_nearby(self, path: str) -> list[str]:
        """The open files, and the specs below the folder of `path` and the workspace folders."""
        folders = (str(Path(path).parent), *map(str, self.folders))
        listed_at, files = self.nearby.get(folders, (float("-inf"), []))
        now = time.monotonic()
        if now - listed_at > LISTING_SECONDS:
            files = [str(file) for folder in folders for file in _find_specs(folder)]
            self.nearby[folders] = now, files
        return list(dict.fromkeys([*self.texts, *files]))

    # ── names across files ──

    def origin(self, document: Document, name: Span) -> tuple[Document, Span] | None:
        """Returns the document and span that declare a name; None if they cannot be found.

        The other spec may have the name from a third, so this takes one round for each file.
        """
        declaration = document.declaration_of(name)
        for _ in range(MAX_SEARCHED):
            if isinstance(declaration, Span):
                return document, declaration
            if declaration.span:
                document = self.document(declaration.spec)
                declaration = document.declaration_of(declaration.span)
                continue
            file = spec_files.find_abstract_spec(document.path, declaration.spec)
            if file is None:
                return None
            document = self.document(str(file.resolve()))
            place = document.find_global(declaration.name)
            if place is None:
                # An empty name stands for the spec itself. If that has no `protocol` line, the
                # start of its file is taken.
                return (document, Span(1, 1, 1, 1)) if not declaration.name else None
            declaration = document.declaration_of(place)
        return None

    def references(self, document: Document, declared: Span) -> dict[str, list[Span]]:
        """All references to a declaration of the document, by file."""
        by_file = {document.path: document.uses(declared)}
        for other, imported_as in self.find_dependents(document.path):
            if other.path == document.path:
                continue
            for span in other.all_names():
                target = other.declaration_of(span)
                if not isinstance(target, ExternalDecl):
                    continue
                if target.span:
                    is_use = self.origin(other, span) == (document, declared)
                else:
                    is_use = (
                        target.spec == imported_as and document.find_global(target.name) == declared
                    )
                if is_use:
                    by_file.setdefault(other.path, []).append(span)
        return by_file

    def list_problems(self, document: Document) -> Iterator[Diagnostic]:
        """Its errors and warnings, except that a name is unused if its lemma file uses it."""
        lemma_file = str(Path(document.path).with_suffix(LEMMAS_ENDING))
        for problem in document.problems:
            may_be_used = problem.code in UNUSED and document.path != lemma_file
            if not may_be_used or lemma_file not in self.references(document, problem.span):
                yield problem


def _find_specs(folder: str) -> Iterator[Path]:
    """The specs below a folder, breadth first.

    Skips hidden folders and those in spec_files.SKIPPED_FOLDERS.
    """
    queue = [Path(folder)]
    for seen, current in enumerate(queue):
        if seen >= MAX_SEARCHED:
            return
        try:
            entries = sorted(os.scandir(current), key=lambda entry: entry.name)
        except OSError:  # no permission, for example
            continue
        for entry in entries:
            if entry.name.startswith(".") or entry.name in spec_files.SKIPPED_FOLDERS:
                continue
            if entry.is_dir(follow_symlinks=False):
                queue.append(current / entry.name)
            elif spec_files.is_named_spec(Path(entry.name)) or entry.name.endswith(LEMMAS_ENDING):
                yield current / entry.name


def list_implicit_mappings(
    document: Document,
) -> Iterator[tuple[s.RefinesDecl | s.ImportDecl, str]]:
    """Yields (declaration, name) for each name that a `refines` or `import` maps implicitly.

    A name is mapped implicitly if both specs declare it, and no line of the declaration maps it.
    """
    if document.reading is None:
        return
    for imported, names in document.reading.shared:
        yield from ((imported, name) for name in names)
    refinements = {r.name: r for r in document.reading.model.refinements}
    for d in document.decls:
        if isinstance(d, s.RefinesDecl) and (refinement := refinements.get(d.name.name)):
            lines = {x.name.name for x in d.items}
            variables = (n for n, v in refinement.spec.vars.items() if not v.ghost)
            for name in (*refinement.spec.sorts, *refinement.spec.params, *variables):
                if name not in lines and document.find_global(name):
                    yield d, name
