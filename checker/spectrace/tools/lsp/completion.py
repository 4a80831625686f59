"""Completion (visible names, fields, keywords) and signature help.

The cursor's line often does not parse, so it is analysed by its tokens. Everything else comes from
the front end.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from spectrace.base import spec_files
from spectrace.base.errors import SpecErrors
from spectrace.base.source import LINES_PER_MODULE, Source
from spectrace.core.typed import ir
from spectrace.core.typed.operators import CALLS
from spectrace.core.typed.types import Record, Set, Type, Unknown
from spectrace.language import syntax as s
from spectrace.language.infer import Infer
from spectrace.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.language.names import Names, Process, Report
from spectrace.language.parse import parse_expression
from spectrace.language.raw_lines import code
from spectrace.language.resolve import BUILT_IN, NETWORKS
from spectrace.language.scope import LocalName, Scope, element
from spectrace.language.typenames import TypeReader
from spectrace.language.uses import NOWHERE, Uses
from spectrace.language.wording import KIND, describe
from spectrace.tools.lsp.document import Document
from spectrace.tools.lsp.positions import Place
from spectrace.tools.lsp.words import word

EXPRESSION_KEYWORDS = (
    "forall",
    "exists",
    "not",
    "and",
    "or",
    "implies",
    "in",
    "subset",
    "if",
    "else",
    "true",
    "false",
    "none",
    "self",
    "sent",
    "with",
)
TYPE_KEYWORDS = ("bool", "int", "set", "seq", "bag", "map")
INSTANCE_KEYWORDS = (
    "fault",
    "expect",
    "bound",
    "view",
    "volatile",
    "durable",
    "hide",
    "slow",
    "network",
    "asks",
    "fair",
    "unfair",
    *COUNTS,
)
# in `steps`
STEPS_KEYWORDS = (
    "action",
    "on",
    "await",
    "if",
    "while",
    "break",
    "continue",
    "either",
    "or",
    "fair",
)
NAMED_TYPES = ("sort", "enum", "type", "record", "quorum")
STATEMENT_BLOCK_HEADS = {"action", "on", "if", "elif", "else", "for", "fair", "strongly", "jointly"}
BINDERS = re.compile(
    r"\b(?:forall|exists|for)\s+(\w+(?:\s*,\s*\w+)*)\s*(?::\s*(\w+)|in\s+([^.]+?)(?=\.\s|\bif\b|[}\])]|$))"
)


@dataclass(frozen=True)
class Item:
    """A completion.

    kind: such as "variable", "keyword", "function" or "field". detail: its type or parameters.
    """

    label: str
    kind: str
    detail: str = ""
    documentation: str = ""


@dataclass
class CursorContext:
    """The cursor's context: the line's text before it, the enclosing process, and the first word of
    the enclosing block.
    """

    line: int
    before: str
    process: Process | None
    block: str
    start: int  # the first line of the enclosing declaration or member

    def with_text(self, before: str) -> CursorContext:
        return replace(self, before=before)


def cursor_context(document: Document, place: Place) -> tuple[Document, CursorContext]:
    """The cursor's context, and the document in which to look up names.

    An action with an empty or broken block may not parse, so the cursor's line is then replaced by
    `pass`.
    """
    at = _context_at(document, place)
    if at.block in STATEMENT_BLOCK_HEADS and any(
        d.code.startswith("E1") and at.start <= d.span.line <= at.line for d in document.problems
    ):
        lines = list(document.source.lines)
        lines[at.line - 1] = " " * (len(at.before) - len(at.before.lstrip())) + "pass"
        repaired = Document(document.path, "\n".join(lines), load=None)
        if repaired.reading:
            return repaired, _context_at(repaired, Place(at.line - 1, len(at.before))).with_text(
                at.before
            )
    return document, at


def _context_at(document: Document, place: Place) -> CursorContext:
    assert document.reading is not None
    number, column = document.places.parsed(place)
    line = document.source.line(number)
    before = line[: column - 1]
    indent = len(line) - len(line.lstrip()) if line.strip() else len(before)
    block = ""
    process = None
    start = number
    for above in range(number - 1, 0, -1):
        text = code(document.source.line(above))
        line_indent = len(text) - len(text.lstrip())
        if indent and text.strip() and line_indent < indent:
            words = text.split()
            indent = line_indent
            block = block or words[0]
            if words[0] in ("process", "single"):
                process = document.reading.names.processes.get(words[-1])
            else:
                start = above
    return CursorContext(number, before, process, "process" if block == "single" else block, start)


def complete(document: Document, place: Place) -> list[Item]:
    """The completions at a position. The editor filters them by the typed prefix."""
    if document.reading is None:
        return []
    document, at = cursor_context(document, place)
    assert document.reading is not None
    if code(at.before + "x") != at.before + "x":  # in a comment
        return []
    names = document.reading.names
    base = _before_dot(at.before)
    if base is not None:
        return [*_module_members(document, at, base), *_members(document, at, base)]
    words = re.findall(r"[\w.]+|[^\w\s]+", re.sub(r"\w+$", "", at.before))
    first, last = (words[0], words[-1]) if words else ("", "")
    if not words:
        keywords = list(_line_keywords(names, at))
        return (
            [*keywords, *_procedures(document, at), *_values(document, at)]
            if at.block in STATEMENT_BLOCK_HEADS
            else keywords
        )
    if last in ("send", "sent") or (last == "on" and first != "instance"):
        return [_message(names, name) for name in names.messages]
    if last == "network":
        return [Item(n, "keyword") for n in NETWORKS]
    if first == last == "import":
        return [Item(name, "spec") for name in spec_files.shipped_modules()]
    if first == "refines" and last == "refines":
        return [Item(name, "spec") for name in spec_files.shipped_specs() if "/" not in name]
    if (first == "instance" or at.block == "instance") and last in ("view", "bound"):
        return list(_values(document, at))
    if first == "instance" or (at.block == "instance" and first != "view"):
        return list(_instance_items(names, at, last))
    if _wants_type(first, last, at.before):
        return [
            *(Item(t, "keyword", documentation=word(t)) for t in TYPE_KEYWORDS),
            *_globals(names, NAMED_TYPES),
        ]
    return list(_values(document, at))


def _wants_type(first: str, last: str, before: str) -> bool:
    """Is a type expected here: after the colon of a declaration or quantifier, or within a type?"""
    if first in ("type", "quorum") and last in ("=", "of", ",", "[", "->"):
        return True
    declared = (
        first in ("param", "var", "durable", "ghost", "record", "message", "action", "def")
        and "=" not in before
    )
    return (
        last == "->"
        or (last in (":", "[", "(", ",") and declared)
        or bool(re.search(r"\b(forall|exists)\s+[\w, ]+:\s*\w*$", before))
    )


def _line_keywords(names: Names, at: CursorContext) -> Iterator[Item]:
    """The keywords that can begin this line."""
    by_block = {
        "": s.DECLARATIONS,
        "process": s.MEMBERS,
        "instance": INSTANCE_KEYWORDS,
        "protocol": (),
        "refines": (),
        "import": (),
    }
    by_block |= dict.fromkeys(("steps", "while", "either", "or"), STEPS_KEYWORDS)
    for text in dict.fromkeys(by_block.get(at.block, s.STATEMENTS)):
        yield Item(text, "keyword", documentation=word(text))
    if at.block == "instance":
        yield from _globals(names, ("sort", "param"))


def _instance_items(names: Names, at: CursorContext, last: str) -> Iterator[Item]:
    """The completions inside an instance."""
    if last == "violates" or last == "asks":
        yield from (Item(name, "property") for name in names.properties)
    elif last == "expect":
        yield from (Item(v, "keyword", documentation=word("expect")) for v in VERDICTS)
    elif last == "fault":
        yield from (Item(f, "keyword", documentation=word("fault")) for f in FAULTS)
    elif last == "(":
        yield from (Item(p, "process") for p in names.processes)
        yield from (_message(names, name) for name in names.messages)
    elif last == "hide":
        yield from (Item(v.name, "ghost") for v in names.all_vars() if v.ghost)
    elif last in ("volatile", "durable"):
        yield from (
            Item(v.key, "variable", describe(v.cell)) for v in names.all_vars() if v.process
        )
    elif last in ("fair", "unfair"):
        yield from (Item(name, "action") for name in (*names.actions, *names.processes))
    else:
        yield from _globals(names, ("sort", "param"))
        yield from (Item(text, "keyword", documentation=word(text)) for text in INSTANCE_KEYWORDS)


def _globals(names: Names, kinds: Iterable[str]) -> Iterator[Item]:
    for symbol in names.symbols.values():
        if symbol.kind in kinds and symbol.name not in names.vars and symbol.name not in names.defs:
            t = (
                names.params.get(symbol.name)
                or names.members.get(symbol.name)
                or names.types.get(symbol.name)
            )
            yield Item(
                symbol.name,
                KIND[symbol.kind],
                describe(t) if t and describe(t) != symbol.name else "",
            )


def _message(names: Names, name: str) -> Item:
    return Item(
        name,
        "message",
        f"({', '.join(f'{n}: {describe(t)}' for n, t in names.messages[name].fields)})",
    )


def _procedures(document: Document, at: CursorContext) -> Iterator[Item]:
    """The procedures (definitions whose body is a block of statements) that can be called here."""
    assert document.reading is not None
    for d in (at.process.procedures if at.process else document.reading.names.procedures).values():
        if " " not in d.name:  # skip those that `steps` generates
            params = ", ".join(f"{n.name}: {describe(t)}" for n, t in d.params)
            yield Item(
                d.name,
                "function",
                f"({params})",
                document.comment(d.decl.span.line) if d.decl.span.line < LINES_PER_MODULE else "",
            )


def _module_members(document: Document, at: CursorContext, base: str) -> Iterator[Item]:
    """The completions after `module.`: the names that the module declares."""
    items = [*_procedures(document, at), *(_values(document, at) if document.reading else [])]
    for item in items:
        if item.label.startswith(f"{base}."):
            yield replace(item, label=item.label.removeprefix(f"{base}."))


def _values(document: Document, at: CursorContext) -> Iterator[Item]:
    """Everything that can be part of an expression."""
    assert document.reading is not None
    names = document.reading.names
    own = at.process
    for name, t in local_names(document, at).items():
        yield Item(name, "local", describe(t))
    for v in (
        *(own.vars if own else {}).values(),
        *names.vars.values(),
        *([] if own else names.all_vars()),
    ):
        yield Item(
            v.name, "variable", describe(v.cell if v.process and v.process is own else v.type)
        )
    for d in (*(own.defs if own else {}).values(), *names.defs.values()):
        params = (
            f"({', '.join(f'{n.name}: {describe(t)}' for n, t in d.params)})"
            if d.decl.params is not None
            else ""
        )
        comment = document.comment(d.decl.span.line) if d.decl.span.line < LINES_PER_MODULE else ""
        yield Item(d.name, "function", f"{params}: {describe(d.type)}", comment)
    yield from _globals(names, KIND)
    for name in sorted(BUILT_IN):
        if not names.declares(name):
            rows = CALLS.get(name, [])
            yield Item(
                name, "function", rows[0].call.removeprefix(name) if rows else "", word(name)
            )
    yield from (Item(text, "keyword", documentation=word(text)) for text in EXPRESSION_KEYWORDS)


# ── names that are bound here ──


def local_names(document: Document, at: CursorContext) -> dict[str, Type]:
    """Parameters, names of `let`, `choose` and `for`, and what the line binds before the cursor."""
    assert document.reading is not None
    indent = len(at.before) - len(at.before.lstrip())
    local_types: dict[str, Type] = {}
    for span, bound in document.reading.names.uses.bound.items():
        if at.start <= span.line < at.line:
            line = document.source.line(span.line)
            line_indent = len(line) - len(line.lstrip())
            if line_indent <= indent and (bound.what != "the bound name"):
                local_types[document.source.snippet(span)] = bound.type
        elif span.line == at.line and span.column <= len(at.before):
            local_types[document.source.snippet(span)] = bound.type
    for binder in BINDERS.finditer(at.before):
        names = document.reading.names
        t: Type = names.types.get(binder[2] or "", Unknown())
        if binder[2] in names.quorums:
            t = Set(names.types.get(names.quorums[binder[2]].sort.name, Unknown()))
        elif binder[3]:
            t = element(_type_of(document, at, binder[3].strip(), local_types))
        for name in re.split(r"\s*,\s*", binder[1]):
            local_types.setdefault(name, t)
    return local_types


def _type_of(document: Document, at: CursorContext, text: str, bound: dict[str, Type]) -> Type:
    """The type of the expression `text` in the cursor's scope."""
    assert document.reading is not None
    source = Source("here", text)
    names = replace(document.reading.names, report=Report(source), uses=Uses())
    scope = Scope(
        "process" if at.process else "property",
        at.process,
        self_type=at.process.ident if at.process else None,
    )
    scope.locals = {name: LocalName(ir.Local(t, name), "", NOWHERE) for name, t in bound.items()}
    try:
        return (
            Infer(names, TypeReader(names, document.reading.types.decls), scope)
            .expr(parse_expression(source))
            .type
        )
    except SpecErrors:
        return Unknown()


def _before_dot(before: str) -> str | None:
    """The expression before the dot that was typed last, as in `the(vote[p]).ba`."""
    dot = re.search(r"(?<!\.)\.\w*$", before)
    if not dot:
        return None
    end = at = dot.start()
    depth = 0
    while at > 0:
        char = before[at - 1]
        if char in ")]}":
            depth += 1
        elif char in "([{":
            if depth == 0:
                break
            depth -= 1
        elif depth == 0 and not (char.isalnum() or char in "_.'"):
            break
        at -= 1
    text = before[at:end]
    return text if text and not text[0].isdigit() else None


def _members(document: Document, at: CursorContext, base: str) -> Iterator[Item]:
    """The fields of a record, or what a process declares."""
    assert document.reading is not None
    names = document.reading.names
    bound = local_names(document, at)
    if base in names.processes and base not in bound:
        process = names.processes[base]
        yield from (Item(v.name, "variable", describe(v.type)) for v in process.vars.values())
        yield from (Item(d.name, "function", describe(d.type)) for d in process.defs.values())
        return
    t = _type_of(document, at, base, bound)
    if isinstance(t, Record):
        yield from (Item(n, "field", describe(f)) for n, f in t.fields)


# ── calls ──


@dataclass(frozen=True)
class Signature:
    """A call's signature. active: the index of the parameter at the cursor."""

    name: str
    params: list[str]
    active: int
    documentation: str = ""


def signature(document: Document, place: Place) -> Signature | None:
    """The signature of the call around a position."""
    if document.reading is None:
        return None
    document, at = cursor_context(document, place)
    assert document.reading is not None
    names = document.reading.names
    depth = commas = 0
    for i in range(len(at.before) - 1, -1, -1):
        char = at.before[i]
        if char in ")]}":
            depth += 1
        elif char in "([{" and depth:
            depth -= 1
        elif char == "," and not depth:
            commas += 1
        elif char in "([{":
            called = re.search(r"(\w[\w.]*)$", at.before[:i])
            if char != "(" or called is None:
                return None
            return _signature(names, at.process, called[1], commas)
    return None


def _signature(names: Names, own: Process | None, name: str, active: int) -> Signature | None:
    definition = (own.defs.get(name) if own else None) or names.defs.get(name)
    block = (own.procedures if own else names.procedures).get(name)
    if block:
        return Signature(name, [f"{n.name}: {describe(t)}" for n, t in block.params], active)
    if definition:
        return Signature(name, [f"{n.name}: {describe(t)}" for n, t in definition.params], active)
    fields = (
        names.messages[name].fields
        if name in names.messages
        else getattr(names.types.get(name), "fields", None)
    )
    if fields:
        return Signature(name, [f"{n}: {describe(t)}" for n, t in fields], active)
    rows = CALLS.get(name, [])
    row = next((r for r in rows if len(r.params) > active), None)
    return Signature(name, row.params, active, row.doc) if row else None


__all__ = ["Item", "Signature", "complete", "signature"]
