"""The language server: dispatches LSP requests to the other modules of this package."""

from __future__ import annotations

import asyncio
import difflib
import logging
import os
import sys
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from importlib import import_module
from pathlib import Path
from typing import Any

from lsprotocol import types as lsp
from pygls.exceptions import FeatureRequestError, JsonRpcInvalidParams
from pygls.lsp.server import LanguageServer
from pygls.uris import from_fs_path, to_fs_path

from spectrace.base.errors import Diagnostic, SpecErrors, UsageError
from spectrace.base.source import Source, Span
from spectrace.language import syntax as s
from spectrace.language.fixes import suggest_fixes
from spectrace.language.format import format_text
from spectrace.tools.lsp import completion, hover, renaming
from spectrace.tools.lsp.document import Declared, Document
from spectrace.tools.lsp.positions import Place
from spectrace.tools.lsp.specs import Specs
from spectrace.tools.lsp.verdicts import Verdicts

DEBOUNCE_SECONDS = 0.1  # seconds without typing before diagnostics are published
UNUSED_CODES = ("W601", "W603")
SYMBOL_KINDS = {
    "protocol": lsp.SymbolKind.Module,
    "sort": lsp.SymbolKind.Class,
    "type": lsp.SymbolKind.Class,
    "enum": lsp.SymbolKind.Enum,
    "member": lsp.SymbolKind.EnumMember,
    "record": lsp.SymbolKind.Struct,
    "message": lsp.SymbolKind.Event,
    "field": lsp.SymbolKind.Field,
    "param": lsp.SymbolKind.Constant,
    "quorum": lsp.SymbolKind.Interface,
    "process": lsp.SymbolKind.Class,
    "action": lsp.SymbolKind.Method,
    "on": lsp.SymbolKind.Method,
    "def": lsp.SymbolKind.Function,
    "instance": lsp.SymbolKind.Object,
    "var": lsp.SymbolKind.Variable,
    "durable": lsp.SymbolKind.Variable,
    "ghost": lsp.SymbolKind.Variable,
}  # the others are properties
COMPLETION_KINDS = {
    "keyword": lsp.CompletionItemKind.Keyword,
    "function": lsp.CompletionItemKind.Function,
    "field": lsp.CompletionItemKind.Field,
    "variable": lsp.CompletionItemKind.Variable,
    "local": lsp.CompletionItemKind.Variable,
    "message": lsp.CompletionItemKind.Event,
    "parameter": lsp.CompletionItemKind.Constant,
    "member of an enum": lsp.CompletionItemKind.EnumMember,
    "enum": lsp.CompletionItemKind.Enum,
    "record": lsp.CompletionItemKind.Struct,
    "property": lsp.CompletionItemKind.Property,
}  # the others are classes


class SpecServer(LanguageServer):
    """The server for one editor. seconds: the time limit of a check."""

    def __init__(self, seconds: float) -> None:
        # An import statement would break the contract that the checker does not import impl.
        version = import_module("spectrace").__version__
        super().__init__(
            "spectrace", version, text_document_sync_kind=lsp.TextDocumentSyncKind.Full
        )
        self.specs = Specs()
        self.verdicts = Verdicts(self.specs, seconds, self.show_verdicts)
        self.uris: dict[str, str] = {}  # of open files, by path
        self.pending_diagnostics: dict[str, asyncio.TimerHandle] = {}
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

    def update_text(self, uri: str, text: str) -> None:
        """Stores a new text, and publishes its diagnostics once typing pauses."""
        path = self.path(uri)
        self.uris[path] = uri
        if self.specs.texts.get(path) == text:
            return
        opened = path not in self.specs.texts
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
        """Publishes the diagnostics of an open file, and of the open files that refine or import
        it.
        """
        self.pending_diagnostics.pop(path, None)
        others = [
            name
            for name in self.specs.texts
            if name != path and Path(path) in self.specs.abstract(self.specs.document(name))
        ]
        for name in (path, *others):
            if name in self.specs.texts:
                published = diagnostics(self, self.specs.document(name))
                # the editor has gone; the server stops when stdin closes
                with suppress(BrokenPipeError):
                    self.text_document_publish_diagnostics(
                        lsp.PublishDiagnosticsParams(uri=self.uri(name), diagnostics=published)
                    )

    def close_document(self, uri: str) -> None:
        path = self.path(uri)
        self.verdicts.stop(path)
        self.specs.close(path)
        self.uris.pop(path, None)
        if handle := self.pending_diagnostics.pop(path, None):
            handle.cancel()
        self.text_document_publish_diagnostics(
            lsp.PublishDiagnosticsParams(uri=uri, diagnostics=[])
        )

    def show_verdicts(self) -> None:
        """Asks the editor to refresh the code lenses above instances."""
        workspace = self.client_capabilities.workspace
        if workspace and workspace.code_lens and workspace.code_lens.refresh_support:
            self.workspace_code_lens_refresh(None)


# ── conversions ──


def position(place: Place) -> lsp.Position:
    return lsp.Position(*place)


def place(at: lsp.Position) -> Place:
    return Place(at.line, at.character)


def span_range(document: Document, span: Span) -> lsp.Range:
    return lsp.Range(*map(position, document.places.range(span)))


def diagnostics(server: SpecServer, document: Document) -> list[lsp.Diagnostic]:
    """The errors and warnings of a text. Those in another file are shown at the first `refines`
    line, or else at the start of the text.
    """
    converted = []
    for d in document.problems:
        if d.source.name == document.path:
            converted.append(_diagnostic(document, d, d.span))
        else:
            at = next(
                (x.spec.span for x in document.decls if isinstance(x, s.RefinesDecl)),
                Span(1, 1, 1, 1),
            )
            there = lsp.Location(
                server.uri(d.source.name), span_range(server.specs.document(d.source.name), d.span)
            )
            shown = _diagnostic(document, d, at)
            shown.related_information = [lsp.DiagnosticRelatedInformation(there, d.message)]
            converted.append(shown)
    return converted


def _diagnostic(document: Document, d: Diagnostic, span: Span) -> lsp.Diagnostic:
    lines = [d.message]
    if d.expected:
        lines.append(f"expected: {d.expected}")
    if d.hint:
        lines.append(f"hint: {d.hint}")
    severity = (
        lsp.DiagnosticSeverity.Warning if d.severity == "warning" else lsp.DiagnosticSeverity.Error
    )
    tags = [lsp.DiagnosticTag.Unnecessary] if d.code in UNUSED_CODES else None
    return lsp.Diagnostic(
        span_range(document, span),
        "\n".join(lines),
        severity,
        d.code,
        source="spectrace",
        tags=tags,
    )


def symbols(
    document: Document, declarations: Iterable[Declared], end: int
) -> list[lsp.DocumentSymbol]:
    """The outline. end: the last line of the enclosing declaration."""
    rows = list(declarations)
    outline = []
    for i, d in enumerate(rows):
        later = next(
            (x.node.span.line for x in rows[i + 1 :] if x.node.span.line > d.node.span.line),
            end + 1,
        )
        last = later - 1
        while last > d.node.span.line and not document.source.line(last).split("#")[0].strip():
            last -= 1
        whole = Span(d.node.span.line, 1, last, len(document.source.line(last)) + 1)
        kind = SYMBOL_KINDS.get(d.kind, lsp.SymbolKind.Property)
        at = span_range(document, d.name.span)
        around = span_range(
            document, whole if d.node.span.line <= d.name.span.line <= last else d.name.span
        )
        label = f"on {d.name.name}" if d.kind == "on" else d.name.name
        outline.append(
            lsp.DocumentSymbol(
                label, kind, around, at, d.kind, children=symbols(document, d.parts, last)
            )
        )
    return outline


def format_edits(document: Document) -> list[lsp.TextEdit]:
    """The edits that `spectrace fmt` would make; none if the text does not parse."""
    try:
        new = format_text(Source(document.path, document.text))
    except SpecErrors:
        return []
    new = new.replace("\n", "\r\n") if "\r\n" in document.text else new
    old = document.text.splitlines(keepends=True)
    lines = new.splitlines(keepends=True)
    starts = [0]
    for line in old:
        starts.append(starts[-1] + len(line))
    return [
        lsp.TextEdit(
            lsp.Range(*(position(document.places.at(starts[i])) for i in (a, b))),
            "".join(lines[c:d]),
        )
        for kind, a, b, c, d in difflib.SequenceMatcher(
            None, old, lines, autojunk=False
        ).get_opcodes()
        if kind != "equal"
    ]


# ── requests ──


def serve(seconds: float) -> int:
    """Answers an editor on stdin and stdout until it ends. Returns the exit code."""
    server = SpecServer(seconds)
    register(server)
    logging.getLogger("pygls.protocol.json_rpc").addFilter(is_worth_logging)
    answers = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)  # keeps stray prints out of the protocol stream
    server.start_io(stdout=answers)
    return server.exit_code


def is_worth_logging(record: logging.LogRecord) -> bool:
    """Log filter: drops refused requests, which the editor shows itself, and broken pipes."""
    return not (
        isinstance(record.exc_info, tuple)
        and isinstance(record.exc_info[1], JsonRpcInvalidParams | BrokenPipeError)
    )


def register(server: SpecServer) -> None:
    """Registers the request handlers."""
    feature = server.feature
    specs = server.specs

    @feature(lsp.INITIALIZE)
    def initialize(params: lsp.InitializeParams) -> None:
        specs.encoding = str(server.workspace.position_encoding or "utf-16")
        folders = [f.uri for f in params.workspace_folders or []] or [params.root_uri or ""]
        specs.folders = [Path(path) for uri in folders if uri and (path := to_fs_path(uri))]

    @feature(lsp.TEXT_DOCUMENT_DID_OPEN)
    def did_open(params: lsp.DidOpenTextDocumentParams) -> None:
        server.update_text(params.text_document.uri, params.text_document.text)

    @feature(lsp.TEXT_DOCUMENT_DID_CHANGE)
    def did_change(params: lsp.DidChangeTextDocumentParams) -> None:
        if params.content_changes:
            server.update_text(params.text_document.uri, params.content_changes[-1].text)

    @feature(lsp.TEXT_DOCUMENT_DID_SAVE)
    def did_save(params: lsp.DidSaveTextDocumentParams) -> None:
        server.verdicts.recheck(server.path(params.text_document.uri))

    @feature(lsp.TEXT_DOCUMENT_DID_CLOSE)
    def did_close(params: lsp.DidCloseTextDocumentParams) -> None:
        server.close_document(params.text_document.uri)

    @feature(lsp.SHUTDOWN)
    def shutdown(*_: Any) -> None:
        server.was_shut_down = True
        server.end()

    @feature(lsp.EXIT)
    def leave(*_: Any) -> None:
        server.exit_code = 0 if server.was_shut_down else 1  # as the protocol says
        server.end()

    @feature(lsp.TEXT_DOCUMENT_HOVER)
    def on_hover(params: lsp.HoverParams) -> lsp.Hover | None:
        document = server.document(params.text_document.uri)
        result = hover.hover(specs, document, place(params.position))
        if result is None:
            return None
        return lsp.Hover(
            lsp.MarkupContent(lsp.MarkupKind.Markdown, result[0]), span_range(document, result[1])
        )

    @feature(lsp.TEXT_DOCUMENT_DEFINITION)
    def definition(params: lsp.DefinitionParams) -> lsp.Location | None:
        document = server.document(params.text_document.uri)
        name = document.name_at(place(params.position))
        origin = specs.origin(document, name) if name else None
        return lsp.Location(server.uri(origin[0].path), span_range(*origin)) if origin else None

    @feature(lsp.TEXT_DOCUMENT_REFERENCES)
    def references(params: lsp.ReferenceParams) -> list[lsp.Location]:
        document = server.document(params.text_document.uri)
        name = document.name_at(place(params.position))
        origin = specs.origin(document, name) if name else None
        if origin is None:
            return []
        return [
            lsp.Location(server.uri(path), span_range(specs.document(path), span))
            for path, spans in specs.references(*origin).items()
            for span in spans
            if params.context.include_declaration or (path, span) != (origin[0].path, origin[1])
        ]

    @feature(lsp.TEXT_DOCUMENT_DOCUMENT_HIGHLIGHT)
    def highlight(params: lsp.DocumentHighlightParams) -> list[lsp.DocumentHighlight]:
        document = server.document(params.text_document.uri)
        name = document.name_at(place(params.position))
        spans = document.uses(document.declaration_of(name)) if name else []
        return [lsp.DocumentHighlight(span_range(document, span)) for span in spans]

    @feature(lsp.TEXT_DOCUMENT_PREPARE_RENAME)
    def prepare_rename(params: lsp.PrepareRenameParams) -> lsp.Range | None:
        document = server.document(params.text_document.uri)
        name = document.name_at(place(params.position))
        if name is None:
            return None
        with usage_errors_as_responses():
            renaming.renamable(specs, document, name)
        return span_range(document, name)

    @feature(lsp.TEXT_DOCUMENT_RENAME)
    def rename(params: lsp.RenameParams) -> lsp.WorkspaceEdit | None:
        document = server.document(params.text_document.uri)
        name = document.name_at(place(params.position))
        if name is None:
            return None
        with usage_errors_as_responses():
            edits = renaming.rename(specs, document, name, params.new_name)
        changes = {
            server.uri(path): [
                lsp.TextEdit(span_range(specs.document(path), e.span), e.text) for e in file_edits
            ]
            for path, file_edits in edits.items()
        }
        return lsp.WorkspaceEdit(changes)

    @feature(
        lsp.TEXT_DOCUMENT_CODE_ACTION,
        lsp.CodeActionOptions(code_action_kinds=[lsp.CodeActionKind.QuickFix]),
    )
    def code_action(params: lsp.CodeActionParams) -> list[lsp.CodeAction]:
        document = server.document(params.text_document.uri)
        first, last = (
            document.places.parsed(place(at))[0] for at in (params.range.start, params.range.end)
        )
        here = [
            d
            for d in document.problems
            if d.source.name == document.path and first <= d.span.line <= last
        ]
        return [
            lsp.CodeAction(
                f"Replace `{d.source.snippet(d.span)}` by `{text.strip()}`"
                if text
                else f"Delete `{d.source.snippet(d.span)}`",
                kind=lsp.CodeActionKind.QuickFix,
                diagnostics=[_diagnostic(document, d, d.span)],
                is_preferred=True,
                edit=lsp.WorkspaceEdit(
                    {params.text_document.uri: [lsp.TextEdit(span_range(document, d.span), text)]}
                ),
            )
            for d, text in zip(here, suggest_fixes(here), strict=True)
            if text is not None
        ]

    @feature(lsp.TEXT_DOCUMENT_FORMATTING)
    def formatting(params: lsp.DocumentFormattingParams) -> list[lsp.TextEdit]:
        return format_edits(server.document(params.text_document.uri))

    @feature(lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL)
    def document_symbol(params: lsp.DocumentSymbolParams) -> list[lsp.DocumentSymbol]:
        document = server.document(params.text_document.uri)
        return symbols(document, document.declared, len(document.source.lines))

    @feature(lsp.TEXT_DOCUMENT_COMPLETION, lsp.CompletionOptions(trigger_characters=["."]))
    def on_completion(params: lsp.CompletionParams) -> list[lsp.CompletionItem]:
        document = server.document(params.text_document.uri)
        items = {
            item.label: item
            for item in reversed(completion.complete(document, place(params.position)))
        }
        return [
            lsp.CompletionItem(
                item.label,
                kind=COMPLETION_KINDS.get(item.kind, lsp.CompletionItemKind.Class),
                detail=item.detail or None,
                sort_text=f"{rank:04}",
                documentation=lsp.MarkupContent(lsp.MarkupKind.Markdown, item.documentation)
                if item.documentation
                else None,
            )
            for rank, item in enumerate(reversed(items.values()))
        ]

    @feature(
        lsp.TEXT_DOCUMENT_SIGNATURE_HELP, lsp.SignatureHelpOptions(trigger_characters=["(", ","])
    )
    def signature_help(params: lsp.SignatureHelpParams) -> lsp.SignatureHelp | None:
        signature = completion.signature(
            server.document(params.text_document.uri), place(params.position)
        )
        if signature is None:
            return None
        parameters = [lsp.ParameterInformation(p) for p in signature.params]
        label = f"{signature.name}({', '.join(signature.params)})"
        return lsp.SignatureHelp(
            [
                lsp.SignatureInformation(
                    label, signature.documentation or None, parameters, signature.active
                )
            ],
            0,
        )

    @feature(lsp.TEXT_DOCUMENT_CODE_LENS)
    def code_lens(params: lsp.CodeLensParams) -> list[lsp.CodeLens]:
        return lenses(server, params.text_document.uri)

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


def lenses(server: SpecServer, uri: str) -> list[lsp.CodeLens]:
    """The code lenses above each instance: its verdict and the available commands."""
    document = server.document(uri)
    code_lenses = []
    for d in document.decls:
        if isinstance(d, s.InstanceDecl):
            at = span_range(document, d.name.span)
            key = (document.path, d.name.name)
            last_verdict = server.verdicts.title(key)
            commands = [("check", "spectrace.check")]
            if key in server.verdicts.running:
                commands = [("checking … (stop)", "spectrace.stop")]
            elif last_verdict:
                commands = [(last_verdict[0], "spectrace.check")]
                if last_verdict[1] and server.verdicts.known[key].result["found"] not in (
                    "holds",
                    "unknown",
                ):
                    commands.append(("show the counterexample", "spectrace.show"))
            code_lenses += [
                lsp.CodeLens(at, lsp.Command(title, name, arguments=[uri, d.name.name]))
                for title, name in commands
            ]
    return code_lenses
