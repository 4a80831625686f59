"""The language server of `spectrace lsp`: dispatches an editor's requests to the other modules.

It keeps the texts of the open files, and publishes their errors when typing pauses. `.spec` files
have all features, through `Specs`. TLA+ modules have only errors, an outline and definitions
(tla.py). A code lens above each instance of a spec starts a check, and shows its verdict
(verdicts.py).

The editor names a file by its URI, while all tables here but `published` use its resolved path.
`path` and `uri` convert between them. A `Document` is the analysed text of a `.spec` file, which
`Specs` caches, and a name in it is given by its `Span`.
"""

from __future__ import annotations

import asyncio
import logging
import re
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from lsprotocol import types as lsp
from pygls.exceptions import FeatureRequestError, JsonRpcInvalidParams
from pygls.lsp.server import LanguageServer
from pygls.uris import from_fs_path, to_fs_path

from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Span
from spectrace.core.base.version import __version__
from spectrace.core.spec.language import syntax as s
from spectrace.core.system.files import take_standard_streams
from spectrace.editors.lsp import completion, hover, renaming
from spectrace.editors.lsp.conversions import (
    find_format_edits,
    find_quick_fixes,
    to_completions,
    to_diagnostic,
    to_markdown,
    to_place,
    to_range,
    to_signature_help,
    to_symbols,
)
from spectrace.editors.lsp.document import Document
from spectrace.editors.lsp.positions import PositionConverter
from spectrace.editors.lsp.specs import Specs
from spectrace.editors.lsp.tla import LANGUAGE_IDS, TlaDocument
from spectrace.editors.lsp.verdicts import Key, Verdicts

Handler = Callable[[Any], Any]

DEBOUNCE_SECONDS = 0.1  # seconds without typing before diagnostics are published


class SpecServer(LanguageServer):
    """The server for one editor. seconds: the time limit of a check."""

    def __init__(self, seconds: float) -> None:
        super().__init__(
            "spectrace", __version__, text_document_sync_kind=lsp.TextDocumentSyncKind.Full
        )
        self.specs = Specs()
        self.verdicts = Verdicts(self.specs, seconds, self.show_verdicts, self.announce)
        self.tla_texts: dict[str, str] = {}  # of open TLA+ modules, by path
        self.tla_documents: dict[str, TlaDocument] = {}
        self.uris: dict[str, str] = {}  # of open files, by path
        self.pending_diagnostics: dict[str, asyncio.TimerHandle] = {}
        self.published: dict[str, list[lsp.Diagnostic]] = {}  # the last ones, by URI
        self.was_shut_down = False
        self.exit_code = 0

    def report_server_error(self, error: Exception, source: Any) -> None:
        """Reports errors on stderr only, since the connection to the editor may be what failed."""
        if source is not FeatureRequestError:  # those are sent as the request's response
            print(f"spectrace lsp: {type(error).__name__}: {error}", file=sys.stderr)

    def end(self) -> None:
        """Cancels all running checks and pending diagnostics."""
        self.verdicts.stop()
        for handle in self.pending_diagnostics.values():
            handle.cancel()
        self.pending_diagnostics.clear()

    # ── files ──

    def path(self, uri: str) -> str:
        """The file of a URI; the URI itself for a text that is not saved yet."""
        path = to_fs_path(uri) if uri.startswith("file:") else None
        return str(Path(path).resolve()) if path else uri

    def uri(self, path: str) -> str:
        return self.uris.get(path) or from_fs_path(path) or path

    def document(self, uri: str) -> Document:
        try:
            return self.specs.document(self.path(uri))
        except UsageError as why:  # drop its hint, which is for the command line
            raise JsonRpcInvalidParams(why.text) from None

    def find_name(self, params: Any) -> tuple[Document, Span | None]:
        """The document of a request, and the name at its position."""
        document = self.document(params.text_document.uri)
        return document, document.name_at(to_place(params.position))

    def locate(self, path: str, span: Span) -> lsp.Location:
        return lsp.Location(self.uri(path), to_range(self.specs.document(path), span))

    def update_text(self, uri: str, text: str, is_tla: bool = False) -> None:
        """Stores a new text, and publishes its diagnostics once typing pauses."""
        path = self.path(uri)
        self.uris[path] = uri
        is_tla = is_tla or path in self.tla_texts or path.endswith(".tla")
        texts = self.tla_texts if is_tla else self.specs.texts
        if texts.get(path) == text:
            return
        opened = path not in texts
        if is_tla:
            texts[path] = text
        else:
            self.specs.change(path, text)
            self.verdicts.stop(path)
        if handle := self.pending_diagnostics.pop(path, None):
            handle.cancel()
        if opened:
            self.diagnose(path)
        else:
            self.pending_diagnostics[path] = asyncio.get_running_loop().call_later(
                DEBOUNCE_SECONDS, self.diagnose, path
            )

    def diagnose(self, path: str) -> None:
        """Publishes the diagnostics of an open file, and of the open files that depend on it."""
        self.pending_diagnostics.pop(path, None)
        if path in self.tla_texts:
            self._diagnose_tla(path)
            return
        # `collect_texts` has a spec's own text, and those that it imports or refines, also
        # indirectly. So `path` is among its dependents, and is sorted first.
        dependents = [name for name in self.specs.texts if path in self.specs.collect_texts(name)]
        for name in sorted(dependents, key=lambda name: name != path):
            diagnostics = self._list_diagnostics(self.specs.document(name))
            self._publish(self.uri(name), diagnostics)

    def _diagnose_tla(self, path: str) -> None:
        """Publishes the diagnostics of a module, and of the open ones that may import it.

        Any module that mentions its name counts as importing it, also indirectly.
        """
        texts = self.tla_texts
        importers = [path]  # a work list: the loop also visits those that it appends
        for name in importers:
            word = re.compile(rf"\b{re.escape(Path(name).stem)}\b")
            importers += [x for x in texts if x not in importers and word.search(texts[x])]
        for name in importers:
            self._publish(self.uri(name), self._read_tla(name).diagnostics)

    def _read_tla(self, path: str) -> TlaDocument:
        previous = self.tla_documents.get(path)
        self.tla_documents[path] = TlaDocument(path, self.tla_texts, self.specs.encoding, previous)
        return self.tla_documents[path]

    def answer_for_tla(self, method: str, params: Any) -> Any:
        """Answers a request for the outline or a definition in TLA+. Any other gets None."""
        path = self.path(params.text_document.uri)
        if path not in self.tla_texts:
            return None
        if method not in (lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL, lsp.TEXT_DOCUMENT_DEFINITION):
            return None
        # The document is analysed only along with its diagnostics, so pending ones are run now.
        if handle := self.pending_diagnostics.get(path):
            handle.cancel()
            self.diagnose(path)
        document = self.tla_documents[path]
        if method == lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL:
            return document.list_symbols()
        if (found := document.find_definition(params.position)) is None:
            return None
        # The definition may be in a module that is not open and has no document. `to_range` needs
        # only the `places` of one.
        target = SimpleNamespace(
            places=PositionConverter(found.source.text, self.specs.encoding, is_verbatim=True)
        )
        name = found.source.name
        uri = self.uri(name if name in self.uris else str(Path(name).resolve()))
        return lsp.Location(uri, to_range(target, found.span))

    def _publish(self, uri: str, diagnostics: list[lsp.Diagnostic]) -> None:
        self.published[uri] = diagnostics
        with suppress(BrokenPipeError):  # the editor has gone; the server stops when stdin closes
            self.text_document_publish_diagnostics(lsp.PublishDiagnosticsParams(uri, diagnostics))

    def _list_diagnostics(self, document: Document) -> list[lsp.Diagnostic]:
        """The errors and warnings of a text.

        Those in another file are shown at the first `refines` line, or else at the start.
        """
        refines = (decl.spec.span for decl in document.decls if isinstance(decl, s.RefinesDecl))
        fallback = next(refines, Span(1, 1, 1, 1))
        diagnostics = []
        for problem in self.specs.list_problems(document):
            if problem.source.name == document.path:
                diagnostic = to_diagnostic(document, problem, problem.span)
            else:
                diagnostic = to_diagnostic(document, problem, fallback)
                origin = self.locate(problem.source.name, problem.span)
                related = lsp.DiagnosticRelatedInformation(origin, problem.message)
                diagnostic.related_information = [related]
            diagnostics.append(diagnostic)
        return diagnostics

    def close_document(self, uri: str) -> None:
        path = self.path(uri)
        self.verdicts.stop(path)
        self.specs.close(path)
        self.tla_texts.pop(path, None)
        self.tla_documents.pop(path, None)
        self.uris.pop(path, None)
        if handle := self.pending_diagnostics.pop(path, None):
            handle.cancel()
        self._publish(uri, [])
        self.reread_files()  # its importers now see the text on disk

    def reread_files(self) -> None:
        """Publishes the diagnostics that have changed, as when a missing module is created."""
        self.specs.documents.clear()
        self.specs.models.clear()
        for name in self.specs.texts:
            self._publish_change(name, self._list_diagnostics(self.specs.document(name)))
        for name in self.tla_texts:
            self._publish_change(name, self._read_tla(name).diagnostics)

    def _publish_change(self, path: str, diagnostics: list[lsp.Diagnostic]) -> None:
        if diagnostics != self.published.get(self.uri(path)):
            self._publish(self.uri(path), diagnostics)

    def announce(self, text: str) -> None:
        with suppress(BrokenPipeError):
            self.window_show_message(lsp.ShowMessageParams(lsp.MessageType.Info, text))

    def show_verdicts(self) -> None:
        """Asks the editor to refresh the code lenses above instances."""
        workspace = self.client_capabilities.workspace
        if workspace and workspace.code_lens and workspace.code_lens.refresh_support:
            self.workspace_code_lens_refresh(None)


# ── requests ──


def serve(seconds: float) -> int:
    """Answers an editor on stdin and stdout until it ends. Returns the exit code."""
    server = SpecServer(seconds)
    register_handlers(server)
    logging.getLogger("pygls.protocol.json_rpc").addFilter(is_worth_logging)
    server.start_io(*take_standard_streams())
    return server.exit_code


def is_worth_logging(record: logging.LogRecord) -> bool:
    """Log filter: drops refused requests, which the editor shows itself, and broken pipes."""
    return not (
        isinstance(record.exc_info, tuple)
        and isinstance(record.exc_info[1], JsonRpcInvalidParams | BrokenPipeError)
    )


def register_handlers(server: SpecServer) -> None:
    """Registers the request handlers."""
    feature = server.feature
    specs = server.specs

    def request(method: str, *options: Any) -> Callable[[Handler], Handler]:
        """Registers the handler of a request about a `.spec` file.

        For a TLA+ module, the request goes to `answer_for_tla` instead.
        """

        def register(handler: Handler) -> Handler:
            def dispatch(params: Any) -> Any:
                path = server.path(params.text_document.uri)
                is_tla = path in server.tla_texts or path.endswith(".tla")
                return server.answer_for_tla(method, params) if is_tla else handler(params)

            feature(method, *options)(dispatch)
            return handler

        return register

    @feature(lsp.INITIALIZE)
    def initialize(params: lsp.InitializeParams) -> None:
        specs.encoding = str(server.workspace.position_encoding or "utf-16")
        folders = [f.uri for f in params.workspace_folders or []] or [params.root_uri or ""]
        specs.folders = [Path(path) for uri in folders if uri and (path := to_fs_path(uri))]

    @feature(lsp.TEXT_DOCUMENT_DID_OPEN)
    def did_open(params: lsp.DidOpenTextDocumentParams) -> None:
        item = params.text_document
        server.update_text(item.uri, item.text, item.language_id in LANGUAGE_IDS)

    @feature(lsp.TEXT_DOCUMENT_DID_CHANGE)
    def did_change(params: lsp.DidChangeTextDocumentParams) -> None:
        if params.content_changes:
            server.update_text(params.text_document.uri, params.content_changes[-1].text)

    @feature(lsp.TEXT_DOCUMENT_DID_SAVE)
    def did_save(params: lsp.DidSaveTextDocumentParams) -> None:
        server.reread_files()
        server.verdicts.recheck(server.path(params.text_document.uri))

    @feature(lsp.WORKSPACE_DID_CHANGE_WATCHED_FILES)
    def did_change_files(params: lsp.DidChangeWatchedFilesParams) -> None:
        server.reread_files()

    @feature(lsp.TEXT_DOCUMENT_DID_CLOSE)
    def did_close(params: lsp.DidCloseTextDocumentParams) -> None:
        server.close_document(params.text_document.uri)

    @feature(lsp.SHUTDOWN)
    def shutdown(*_: Any) -> None:
        server.was_shut_down = True
        server.end()

    @feature(lsp.EXIT)
    def on_exit(*_: Any) -> None:
        server.exit_code = 0 if server.was_shut_down else 1  # as the protocol says
        server.end()

    @request(lsp.TEXT_DOCUMENT_HOVER)
    def on_hover(params: lsp.HoverParams) -> lsp.Hover | None:
        document = server.document(params.text_document.uri)
        result = hover.hover(specs, document, to_place(params.position))
        if result is None:
            return None
        text, span = result
        return lsp.Hover(to_markdown(text), to_range(document, span))

    @request(lsp.TEXT_DOCUMENT_DEFINITION)
    def definition(params: lsp.DefinitionParams) -> lsp.Location | None:
        document, name = server.find_name(params)
        origin = specs.origin(document, name) if name else None
        # `origin` is the document and span of the name's declaration, perhaps in another file.
        return lsp.Location(server.uri(origin[0].path), to_range(*origin)) if origin else None

    @request(lsp.TEXT_DOCUMENT_REFERENCES)
    def references(params: lsp.ReferenceParams) -> list[lsp.Location]:
        document, name = server.find_name(params)
        origin = specs.origin(document, name) if name else None
        if origin is None:
            return []
        return [
            server.locate(path, span)
            for path, spans in specs.references(*origin).items()
            for span in spans
            if params.context.include_declaration or (path, span) != (origin[0].path, origin[1])
        ]

    @request(lsp.TEXT_DOCUMENT_DOCUMENT_HIGHLIGHT)
    def highlight(params: lsp.DocumentHighlightParams) -> list[lsp.DocumentHighlight]:
        document, name = server.find_name(params)
        spans = document.uses(document.declaration_of(name)) if name else []
        return [lsp.DocumentHighlight(to_range(document, span)) for span in spans]

    @request(lsp.TEXT_DOCUMENT_PREPARE_RENAME)
    def prepare_rename(params: lsp.PrepareRenameParams) -> lsp.Range | None:
        document, name = server.find_name(params)
        if name is None:
            return None
        with usage_errors_as_responses():
            renaming.find_renamable(specs, document, name)
        return to_range(document, name)

    @request(lsp.TEXT_DOCUMENT_RENAME)
    def rename(params: lsp.RenameParams) -> lsp.WorkspaceEdit | None:
        document, name = server.find_name(params)
        if name is None:
            return None
        with usage_errors_as_responses():
            edits = renaming.rename(specs, document, name, params.new_name)
        changes = {
            server.uri(path): [
                lsp.TextEdit(to_range(specs.document(path), e.span), e.text) for e in file_edits
            ]
            for path, file_edits in edits.items()
        }
        return lsp.WorkspaceEdit(changes)

    @request(
        lsp.TEXT_DOCUMENT_CODE_ACTION,
        lsp.CodeActionOptions(code_action_kinds=[lsp.CodeActionKind.QuickFix]),
    )
    def code_action(params: lsp.CodeActionParams) -> list[lsp.CodeAction]:
        document = server.document(params.text_document.uri)
        return find_quick_fixes(document, params.text_document.uri, params.range)

    @request(lsp.TEXT_DOCUMENT_FORMATTING)
    def formatting(params: lsp.DocumentFormattingParams) -> list[lsp.TextEdit]:
        return find_format_edits(server.document(params.text_document.uri))

    @request(lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL)
    def document_symbol(params: lsp.DocumentSymbolParams) -> list[lsp.DocumentSymbol]:
        document = server.document(params.text_document.uri)
        return to_symbols(document, document.declared, len(document.source.lines))

    @request(lsp.TEXT_DOCUMENT_COMPLETION, lsp.CompletionOptions(trigger_characters=["."]))
    def on_completion(params: lsp.CompletionParams) -> list[lsp.CompletionItem]:
        document = server.document(params.text_document.uri)
        return to_completions(completion.complete(document, to_place(params.position)))

    @request(
        lsp.TEXT_DOCUMENT_SIGNATURE_HELP, lsp.SignatureHelpOptions(trigger_characters=["(", ","])
    )
    def signature_help(params: lsp.SignatureHelpParams) -> lsp.SignatureHelp | None:
        document = server.document(params.text_document.uri)
        signature = completion.signature(document, to_place(params.position))
        return to_signature_help(signature) if signature else None

    @request(lsp.TEXT_DOCUMENT_CODE_LENS)
    def code_lens(params: lsp.CodeLensParams) -> list[lsp.CodeLens]:
        return list_code_lenses(server, params.text_document.uri)

    @server.command("spectrace.check")
    def check(uri: str, instance: str) -> None:
        server.verdicts.check(server.path(uri), instance)

    @server.command("spectrace.stop")
    def stop(uri: str, instance: str) -> None:
        server.verdicts.stop(server.path(uri), instance)

    @server.command("spectrace.show")
    async def show(uri: str, instance: str) -> str | None:
        """Writes the page of a counterexample and opens it."""
        result = await server.verdicts.ask((server.path(uri), instance), page=True)
        if "page" not in result:
            return None
        file = Path(tempfile.mkdtemp(prefix="spectrace-")) / f"{instance}.html"
        file.write_text(result["page"], encoding="utf-8")
        server.window_show_document(
            lsp.ShowDocumentParams(from_fs_path(str(file)) or "", external=True)
        )
        return str(file)


@contextmanager
def usage_errors_as_responses() -> Iterator[None]:
    """Turns a UsageError into an LSP error response."""
    try:
        yield
    except UsageError as why:
        raise JsonRpcInvalidParams(f"{why.text}: {why.hint}" if why.hint else why.text) from None


def list_code_lenses(server: SpecServer, uri: str) -> list[lsp.CodeLens]:
    """The code lenses above each instance: its verdict and the available commands."""
    document = server.document(uri)
    lenses = []
    for decl in document.decls:
        if not isinstance(decl, s.InstanceDecl):
            continue
        instance = decl.name.name
        name_range = to_range(document, decl.name.span)
        for title, command in _list_commands(server.verdicts, (document.path, instance)):
            action = lsp.Command(title, command, arguments=[uri, instance])
            lenses.append(lsp.CodeLens(name_range, action))
    return lenses


def _list_commands(verdicts: Verdicts, key: Key) -> list[tuple[str, str]]:
    """The titles and names of the commands that an instance offers now."""
    if key in verdicts.running:
        return [("checking … (stop)", "spectrace.stop")]
    verdict = verdicts.latest.get(key)
    if verdict is None:
        return [("check", "spectrace.check")]
    is_current = verdicts.is_current(key)
    commands = [(verdict.title(is_current), "spectrace.check")]
    if is_current and verdict.result["found"] not in ("holds", "unknown"):
        commands.append(("show the counterexample", "spectrace.show"))
    return commands
